package distsys.algo.gossip;

/** The share of nodes that never hear a rumour whose tellers lose interest. Demers et al. 1987, section 1.4, for very many nodes. */
public final class Residue {

    private Residue() {}

    /** With feedback and coin: the root s &lt; 1 of s = e^(−(k+1)(1−s)). */
    public static double ofCoin(int k) {
        return root(k + 1);
    }

    /** Blind, with coin: the root s &lt; 1 of s = e^(−k(1−s)); all of them for k = 1. */
    public static double ofBlindCoin(int k) {
        return root(k);
    }

    /** Whatever the rule, if the news is pushed {@code traffic} times a node on average: e^−m. */
    public static double after(double traffic) {
        return StrictMath.exp(-traffic);
    }

    private static double root(int contacts) {
        if (contacts < 1) throw new IllegalArgumentException("k is at least 1");
        if (contacts == 1) return 1;
        double s = 0;                                               // below the root, and every step goes up to it
        for (int i = 0; i < 200; i++) s = StrictMath.exp(-contacts * (1 - s));
        return s;
    }
}
