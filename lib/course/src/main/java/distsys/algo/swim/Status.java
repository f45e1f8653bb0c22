package distsys.algo.swim;

/** What one member holds another for. Of two beliefs of one incarnation the later in this list wins (SWIM, §4.2). */
public enum Status {
    ALIVE,
    /** It has not answered, neither directly nor through others, and has not yet had the time to object. */
    SUSPECT,
    DEAD,
    /** It said itself that it goes. */
    LEFT;

    /** Whether such a member counts as one no longer. */
    public boolean isGone() {
        return this == DEAD || this == LEFT;
    }
}
