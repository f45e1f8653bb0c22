package distsys.exercise.fallacies;

import distsys.exercise.Find;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.util.List;

/** Names the events behind the failures that are noticed only at the end of a run. */
final class TillStory {

    /** Enough messages to show a pattern. */
    private static final int SHOWN = 6;

    private TillStory() {}

    static Violation unbooked(Reporting run, Violation violation) {
        NodeId till = run.missing().keySet().iterator().next();
        List<Event> letters = at(run, till, Kind.DELIVER).stream().filter(e -> e.type().equals("Booked")).toList();
        return violation.because(Find.last(at(run, till, Kind.SEND), _ -> true), "This is the till's last message.")
                .because(Find.first(letters, run::isForgery), "This letter is forged.")
                .because(Find.last(letters, e -> !run.isForgery(e)), "This is the last genuine letter that it gets.")
                .because(Find.last(at(run, till, Kind.FIRE), _ -> true), "No alarm goes off after this one.");
    }

    static Violation wasteful(Reporting run, NodeId till, Violation violation) {
        List<Event> sent = at(run, till, Kind.SEND);
        for (Event e : sent.subList(0, Math.min(SHOWN, sent.size()))) violation = violation.because(e, "");
        return violation.because(Find.first(at(run, till, Kind.DELIVER), e -> e.type().equals("Speak")), "")
                .because(Find.first(at(run, till, Kind.FIRE), _ -> true), "The alarm goes off, although the network is calm.");
    }

    private static List<Event> at(Reporting run, NodeId till, Kind kind) {
        return run.trace().keptOfKind(kind).stream().filter(e -> e.node().equals(till)).toList();
    }
}
