package distsys.algo.swim;

import distsys.model.Draws;

/**
 * Everybody's turn once a round, each round in another order, without a list (SWIM, §4.3). With m others the next is always one stride
 * further, modulo m: as the two have no common factor, each place is met once. Where it begins and the stride are drawn anew each
 * round. That gives fewer orders than a shuffled list has, but all of them for up to three others.
 */
final class Turns {

    private Turns() {}

    /** Whose turn comes after that of {@code place}. */
    static int after(int place, int stride, int others) {
        int next = place + stride;                              // of at most a million each: no overflow
        return next < others ? next : next - others;
    }

    /** A stride that meets all of so many others. */
    static int stride(int others, Draws draws) {
        if (others < 3) return 1;
        int stride = 1 + draws.nextInt(others - 1);
        while (commonFactor(stride, others) > 1) stride = 1 + stride % (others - 1);
        return stride;
    }

    private static int commonFactor(int a, int b) {
        return b == 0 ? a : commonFactor(b, a % b);
    }
}
