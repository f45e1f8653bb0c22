package distsys.exercise.gossip;

import distsys.exercise.Find;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.List;
import java.util.function.Predicate;

/** Finds the few messages of a run that explain a failure. Most rounds of gossip have nothing to do with it. */
final class Exchanges {

    private Exchanges() {}

    static Predicate<Event> received(int node, String type) {
        return e -> e.kind() == Kind.DELIVER && e.node().index() == node && e.type().equals(type);
    }

    static Predicate<Event> sent(int node, String type) {
        return e -> e.kind() == Kind.SEND && e.node().index() == node && e.type().equals(type);
    }

    static Predicate<Event> naming(String key) {
        return e -> e.isMessage() && e.payload().contains('"' + key + '"');
    }

    /** Ends the story at the first such event of the violation's trace, if there is one. */
    static Violation endingAt(Violation wrong, Predicate<Event> test, String remark) {
        Event event = Find.first(wrong.trace(), test);
        return event == null ? wrong : wrong.in(wrong.trace(), event).because(event, remark);
    }

    /** Puts the first few such events into the story. */
    static Violation showing(Violation wrong, Predicate<Event> test, int most, String remark) {
        Violation told = wrong;
        for (Event e : wrong.trace().events().stream().filter(test).limit(most).toList()) told = told.because(e, remark);
        return told;
    }

    /** A node's first calls stand for all the others. */
    static Violation calls(Violation wrong, int node, String remark) {
        List<Event> calls = wrong.trace().events().stream().filter(sent(node, "Digest")).limit(6).toList();
        if (calls.isEmpty()) return wrong.overdue(0, wrong.trace().end(), "n" + node + " sent no Digest");
        return endingAt(showing(wrong, calls::contains, calls.size(), ""), calls.getLast()::equals, remark);
    }

    /** A key's writes, the first digest that could have spread the last one, and the read that went wrong. */
    static Violation ofKey(Violation wrong, String key, int reader, String remark) {
        Trace trace = wrong.trace();
        Predicate<Event> writes = naming(key).and(e -> e.kind() == Kind.DELIVER && e.type().equals("Write"));
        Violation told = showing(wrong, writes, 3, "");
        Event write = Find.last(trace, writes);
        if (write != null) {
            Event digest = Find.first(trace, received(write.node().index(), "Digest").and(e -> e.seq() > write.seq()));
            told = told.because(write, "This was the last write of " + key + ".")
                    .because(digest, "This was the first digest to reach " + write.node() + " after that write.");
        }
        told = told.because(Find.last(trace, received(reader, "Items").and(naming(key))), "");
        return endingAt(told, received(reader, "Read").and(naming(key)), remark);
    }
}
