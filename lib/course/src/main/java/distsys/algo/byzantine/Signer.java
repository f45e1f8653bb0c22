package distsys.algo.byzantine;

/** A lieutenant whose signature nobody can forge. He is made with his {@link Seal}. */
public interface Signer {

    /** An order has come, in this round; the commander's own come in round 1. */
    void heard(int round, SignedOrder order);

    /** All rounds are over. Whether to attack. */
    boolean attacks();
}
