package distsys.see.spacetime;

import distsys.see.canvas.Tone;
import distsys.trace.Causality;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;

/** The light cone of one event: the group of each dot and each arrow when it is selected. Without a selection, all are in none. */
public final class Shading {

    public static final String NONE = "", PAST = "p", FUTURE = "f", ELSEWHERE = "x", SELECTED = "s", HOT = "hot";
    static final String NOTICE = "filled: causal past · hollow: causal future · dashed: concurrent";

    private final Event selected;
    private final Causality causality;

    Shading(Trace trace, Event selected) {
        // What happens in the network has no past: there is nothing to shade, but its arrow is heavier.
        this.selected = selected;
        this.causality = selected == null || !selected.kind().atNode() ? null : Causality.of(trace);
    }

    boolean isShaded() {
        return causality != null;
    }

    String of(Event e) {
        if (causality == null) return NONE;
        if (e.seq() == selected.seq()) return SELECTED;
        if (causality.before(e, selected)) return PAST;
        return causality.before(selected, e) ? FUTURE : ELSEWHERE;
    }

    /** A message is of the past when it has arrived there, of the future when it is sent there; else it is elsewhere. */
    String of(Event send, Event end) {
        if (causality == null) return NONE;
        if (end != null && end.kind() == Kind.DELIVER && isOrWas(of(end), PAST)) return PAST;
        return send != null && isOrWas(of(send), FUTURE) ? FUTURE : ELSEWHERE;
    }

    /** Whether the message begins or ends in the selected event. */
    boolean touches(Event send, Event end) {
        return selected != null && (send != null && send.seq() == selected.seq() || end != null && end.seq() == selected.seq());
    }

    static Tone tone(String group, Tone unshaded) {
        return switch (group) {
            case PAST -> Tone.ID1;
            case FUTURE -> Tone.ID2;
            case ELSEWHERE -> Tone.REST;
            default -> unshaded;
        };
    }

    private static boolean isOrWas(String group, String wanted) {
        return group.equals(wanted) || group.equals(SELECTED);
    }
}
