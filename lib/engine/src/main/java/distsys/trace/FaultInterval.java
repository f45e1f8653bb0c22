package distsys.trace;

/**
 * One fault of a run, from the event at which it struck to the one that ended it.
 *
 * @param begin a crash, a pause, a cut or a {@link Kind#FAULT}
 * @param end   null if no event that was kept ends it; the same event if it takes no time
 * @see Trace#faults
 */
public record FaultInterval(Event begin, Event end) {

    public Kind kind() {
        return begin.kind();
    }

    /** Whether a node does not run meanwhile. */
    public boolean isOutage() {
        return kind() == Kind.CRASH || kind() == Kind.PAUSE;
    }

    /** When it ended, in nanoseconds, or else this time. */
    public long endOr(long time) {
        return end == null ? time : end.time();
    }
}
