package distsys.algo.gossip;

/** Which way news goes when one node calls another. Demers et al. 1987, section 1.3. */
public enum Exchange {
    /** The caller tells what it knows. */ PUSH,
    /** The caller asks what the other knows. */ PULL,
    /** Both. */ PUSH_PULL;

    /** Whether a caller tells. */
    public boolean pushes() {
        return this != PULL;
    }

    /** Whether a caller asks. */
    public boolean pulls() {
        return this != PUSH;
    }
}
