package distsys.exercise.paxos;

import distsys.exercise.Find;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.List;

/** Names the events that explain a failure: the replies that a proposer acted on, and a crash that may have erased something. */
final class PaxosStory {

    /** More replies than this would crowd the rest out of a story. */
    private static final int REPLIES = 4;

    private PaxosStory() {}

    /** When n0 was to propose for the second time; null if the run ends before that. */
    static Event firstRetry(Trace trace) {
        return trace.keptOfKind(Kind.FIRE).stream().filter(e -> e.node().index() == 0).skip(1).findFirst().orElse(null);
    }

    /** The run up to the last of these events, which is the wrong one. */
    static Violation of(Violation violation, Trace trace, Event... marked) {
        Event first = marked[0], wrong = marked[marked.length - 1];
        Violation told = violation.upTo(trace, marked);
        Event crash = Find.last(trace,
                e -> e.kind() == Kind.CRASH && e.node().equals(first.node()) && e.seq() > first.seq() && e.seq() < wrong.seq());
        told = told.because(crash, "Only what " + first.node() + " had saved survives.");
        String type = wrong.kind() == Kind.LOG ? "Accepted" : wrong.type().equals("Accept") ? "Promise" : "";
        List<Event> replies = trace.keptOfKind(Kind.DELIVER).reversed().stream()
                .filter(e -> e.seq() < wrong.seq() && e.node().equals(wrong.node()) && e.type().equals(type)).limit(REPLIES).toList();
        for (Event reply : replies.reversed()) {
            if (!reply.message().has("ballot")) continue;
            told = told.because(reply, reply.from() + "'s " + type + " is for ballot " + Synod.ballot(reply.message()) + ".");
        }
        return told;
    }
}
