package distsys.see.timeline;

import distsys.see.text.Spelling;
import distsys.see.text.Value;
import distsys.see.view.Template;
import distsys.trace.Event;
import distsys.trace.Trace;
import java.util.List;
import java.util.Objects;

/** Refuses misspelled names, which would otherwise just leave bars out. */
public final class LaneNames {

    private LaneNames() {}

    /** @throws IllegalArgumentException if the part names a field that no node has, or misspells a message */
    public static void check(Trace trace, LanePlan.Part part) {
        switch (part) {
            case LanePlan.States states -> states.words().paths().forEach(path -> field(trace, path.field()));
            case LanePlan.Locks locks -> locks(trace, locks);
            case LanePlan.Sent sent -> type(trace, sent.message().type());
            case LanePlan.Timer timer -> type(trace, timer.timer().type());
            case LanePlan.Messages messages when messages.type() != null -> type(trace, messages.type());
            default -> {}
        }
    }

    private static void locks(Trace trace, LanePlan.Locks locks) {
        field(trace, locks.field());
        if (locks.who() == null) return;
        List<Value> some = trace.events().stream().map(e -> trace.changes().get(e.seq())).filter(Objects::nonNull)
                .map(changed -> changed.get(locks.field())).filter(Objects::nonNull)
                .flatMap(text -> Intervals.elements(Value.of(text)).stream()).filter(e -> !e.text().contains("=null")).limit(100).toList();
        if (!some.isEmpty() && some.stream().allMatch(e -> locks.who().sentence(e).isEmpty() || locks.key().sentence(e).isEmpty())) {
            throw new IllegalArgumentException("the elements of \"" + locks.field() + "\" have no such part; choose from "
                    + some.getFirst().parts().stream().map(Value.Part::name).toList());
        }
    }

    private static void field(Trace trace, String field) {
        List<String> known = trace.changes().values().stream().flatMap(changed -> changed.keySet().stream()).distinct().sorted().toList();
        // A key appears on a disk only once it is written.
        if (known.isEmpty() || known.contains(field) || !Template.spelled(field).equals(field)) return;
        throw new IllegalArgumentException("no node has a field \"" + field + "\"; choose from " + String.join(", ", known));
    }

    private static void type(Trace trace, String type) {
        List<String> known = trace.events().stream().map(Event::type).distinct().toList();
        String meant = known.contains(type) ? null : Spelling.nearest(type, known);
        if (meant != null) throw new IllegalArgumentException("this run has no \"" + type + "\"; did you mean \"" + meant + "\"?");
    }
}
