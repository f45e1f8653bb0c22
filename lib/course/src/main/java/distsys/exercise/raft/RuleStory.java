package distsys.exercise.raft;

import distsys.exercise.Find;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The story of a run that ends where a rule gave a wrong result: how the server came by the rule's arguments. */
final class RuleStory {

    private final Trace trace;
    /** The step in which the rule was called. */
    private final Event call;

    private RuleStory(Trace trace, Event call) {
        this.trace = trace;
        this.call = call;
    }

    /** A rule is judged inside a handler, where there is no trace yet, so its story is added on the way out. */
    static <R> R around(Servers servers, Supplier<R> run) {
        try {
            return run.get();
        } catch (Violation wrong) {
            Event call = wrong.trace() == null ? null : Find.last(wrong.trace(), e -> e.kind().runsHandler());
            // A trace that is cut off does not end at the call.
            if (call == null || wrong.trace().keptOfKind(Kind.FAIL).isEmpty()) throw wrong;
            throw new RuleStory(wrong.trace(), call).addedTo(wrong.in(servers.completing(wrong.trace(), call)));
        }
    }

    private Violation addedTo(Violation wrong) {
        Violation told = wrong.because(call, "Your rule gave the wrong result here.")
                .because(call.isMessage() ? origin(call) : null, "")
                .because(Find.last(trace, e -> e.kind() == Kind.CRASH), "");
        if (call.type().equals("RequestVote")) {
            Event vote = lastSent(e -> e.type().equals("RequestVote") || e.payload().contains("voteGranted=true"));
            told = told.because(vote, call.node() + " last voted here.");
        } else {
            Event election = Find.last(trace, e -> e.kind() == Kind.LOG && e.payload().contains("leader of term"));
            told = told.because(election, "").because(lastChange("commitIndex"), call.node() + " last changed its commit index here.");
        }
        return told.because(lastChange("log"), call.node() + " changed its log here.");
    }

    private Event origin(Event delivery) {
        return trace.has(delivery.cause()) ? trace.event(delivery.cause()) : null;
    }

    private Event lastChange(String field) {
        Event change = Find.last(trace, e -> call.node().equals(e.node())
                && trace.changes().getOrDefault(e.seq(), Map.of()).containsKey(field));
        // Starting sets every field.
        return change == null || change.time() == 0 ? null : change;
    }

    private Event lastSent(Predicate<Event> test) {
        return Find.last(trace, e -> e.kind() == Kind.SEND && call.node().equals(e.node()) && test.test(e));
    }
}
