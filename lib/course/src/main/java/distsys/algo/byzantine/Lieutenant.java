package distsys.algo.byzantine;

/** A general who gets orders. What he may know and do besides is his {@link Post}, which he is made with. */
public interface Lieutenant {

    /** A letter has come. Those of one round come before all of the next. */
    void heard(Letter letter);

    /** All letters have come. Whether to attack. */
    boolean attacks();
}
