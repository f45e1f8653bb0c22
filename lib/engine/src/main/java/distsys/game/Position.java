package distsys.game;

import java.util.Arrays;

/**
 * A state of a game. Nobody may change its arrays.
 *
 * @param nodes by node, the number of its state
 * @param mail  the numbers of the messages in flight, sorted
 * @param left  by budget, how much of it is left; negative if it has no limit
 */
public record Position(int[] nodes, int[] mail, int[] left) {

    /** The budgets. */
    static final int TIMEOUTS = 0, CRASHES = 1, DUPLICATES = 2;

    @Override public boolean equals(Object other) {
        return other instanceof Position that
                && Arrays.equals(nodes, that.nodes) && Arrays.equals(mail, that.mail) && Arrays.equals(left, that.left);
    }

    /** The usual factor of 31 would make positions collide, because their numbers are small and close together. */
    @Override public int hashCode() {
        int hash = 0;
        for (int[] part : new int[][] {nodes, mail, left}) {
            for (int number : part) hash = hash * 0x9E3779B1 + number + 1;
        }
        return hash;
    }
}
