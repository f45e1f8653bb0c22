package distsys.exercise.cap;

import distsys.algo.cap.Op;
import distsys.algo.cap.Visitor.Visit;
import distsys.exercise.Find;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Names the steps in which the policy decided a request, and the faults that limited what its replica could reach. */
record VisitStory(Market market) {

    /** Tells of the read, and of the newest write that was acknowledged before it. */
    Violation stale(Violation found, Visit read) {
        List<Visit> writes = market.visits()
                .only(v -> v.op() == Op.WRITE && v.served() && v.until().compareTo(read.at()) < 0).all();
        if (writes.isEmpty()) return decided(found, read);
        Visit newest = writes.getLast();
        return decided(found, newest, read)
                .because(decision(read), "\"" + newest.value() + "\" was acknowledged before this READ began.");
    }

    Violation decided(Violation found, Visit... visits) {
        Event[] decisions = Stream.of(visits).map(this::decision).sorted(Comparator.comparingLong(Event::seq)).toArray(Event[]::new);
        Violation told = found.upTo(market.trace(), decisions);
        for (Visit visit : visits) {
            told = told.because(request(visit), "").because(decision(visit), outcome(visit));
        }
        for (Event e : told.trace().events()) {
            if (e.kind() == Kind.CUT || e.kind() == Kind.CRASH) told = told.because(e, "");
        }
        return told;
    }

    private String outcome(Visit visit) {
        String outcome = "n" + visit.desk() + (visit.served() ? " serves the " : " does not serve the ") + visit.op();
        // If the network changed during the visit, no single count is true.
        if (!market.duringCut(visit) && !market.outsideCut(visit)) return outcome + ".";
        return outcome + ". It reaches " + market.reachable(visit) + " of " + market.replicas() + " replicas, itself included.";
    }

    /** Its arrival at the replica; null if it never arrived. */
    private Event request(Visit visit) {
        return Find.first(market.trace(), e -> e.kind() == Kind.DELIVER && e.from().name().equals(visit.visitor())
                && e.time() >= visit.at().toNanos() && e.time() <= visit.until().toNanos());
    }

    /** The replica responds in the step in which it last asks the policy. */
    private Event decision(Visit visit) {
        Event end = market.end(visit);
        return end.kind() == Kind.DELIVER && market.trace().has(end.cause()) ? market.trace().event(end.cause()) : end;
    }
}
