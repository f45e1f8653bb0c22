package distsys.algo.byzantine;

/** With this a lieutenant signs. */
public interface Seal {

    /** How many generals are traitors, at most. There are as many rounds, and one more. */
    int traitors();

    /** Signs the order, and sends it to everybody who has not signed it. It arrives in the next round. */
    void passOn(SignedOrder order);
}
