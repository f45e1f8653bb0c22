package distsys.algo.gossip;

import distsys.model.Draws;
import java.util.Arrays;

/**
 * Gossip in rounds, as a function: in every round each node calls one other, drawn at random, and the two exchange the rumour. All
 * calls of a round happen at once, so who hears it in a round passes it on only from the next. A. Demers et al. 1987, section 1.3.
 */
public final class Rounds {

    private Rounds() {}

    /**
     * How many of {@code n} nodes know the rumour after 0, 1, 2, … rounds, until all do: one node in the beginning, {@code n} in the
     * end. It takes O(n log n) draws.
     *
     * @throws IllegalArgumentException if there is no node
     */
    public static int[] spread(Exchange how, int n, Draws draws) {
        if (n < 1) throw new IllegalArgumentException("a rumour needs at least one node to know it, not " + n);
        int[] heardIn = new int[n];                                 // in which round, counted from 1; 0 if not yet
        int[] known = new int[16];
        heardIn[0] = -1;
        known[0] = 1;
        int round = 0;
        while (known[round] < n) {
            if (++round == known.length) known = Arrays.copyOf(known, 2 * round);
            known[round] = known[round - 1];
            for (int caller = 0; caller < n; caller++) {
                boolean knew = heardIn[caller] != 0 && heardIn[caller] < round;
                if (knew ? !how.pushes() : !how.pulls()) continue;  // it has nothing to tell, or does not ask
                int other = draws.nextInt(n - 1);
                if (other >= caller) other++;                       // never itself
                int hearer = knew ? other : caller;
                if (heardIn[hearer] != 0 || !knew && (heardIn[other] == 0 || heardIn[other] == round)) continue;
                heardIn[hearer] = round;
                known[round]++;
            }
        }
        return Arrays.copyOf(known, round + 1);
    }

    /** How many rounds until all {@code n} know what one of them knew in the beginning. */
    public static int untilAllKnow(Exchange how, int n, Draws draws) {
        return spread(how, n, draws).length - 1;
    }

    /**
     * How many rounds it takes, but for a constant. As long as few know the rumour, their number doubles in a round by pushing or by
     * asking, and triples by both. In the end few do not know it: pushing leaves one in e of them a round, which takes ln n rounds
     * (Pittel 1987); asking squares their share, which takes log₂ ln n. The constant is between 0 and 1.2 from 100 nodes to 10,000.
     */
    public static double law(Exchange how, int n) {
        double ln = StrictMath.log(n), log2 = ln / StrictMath.log(2), squarings = StrictMath.log(ln) / StrictMath.log(2);
        return switch (how) {
            case PUSH -> log2 + ln;
            case PULL -> log2 + squarings;
            case PUSH_PULL -> ln / StrictMath.log(3) + squarings;
        };
    }
}
