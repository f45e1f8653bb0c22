package distsys.see.text;

import distsys.trace.Kind;
import java.util.Set;

/** What pictures and stories need to know to show a handler's events as one step. */
public final class Handlers {

    /** The kinds of event that a running handler produces. In a trace, they directly follow the event that started it. */
    public static final Set<Kind> EFFECTS = Set.of(Kind.SEND, Kind.SET, Kind.CANCEL, Kind.LOG, Kind.SYNC);

    private Handlers() {}
}
