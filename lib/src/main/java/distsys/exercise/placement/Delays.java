package distsys.exercise.placement;

import distsys.algo.placement.Plan;
import distsys.algo.placement.Sites;
import distsys.model.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What is right: how long a write takes on a map, and the shortest that any plan can do. */
final class Delays {

    /** The cities are in a square; a round trip from one corner to the next takes so many ms. */
    private static final int SQUARE = 150;
    /** Writes per second; many cities have few. */
    private static final int[] TRAFFIC = {1, 1, 2, 10, 40};
    /** In a large company, so many times as many: then the sum of all waiting is no int. */
    private static final int LARGE = 200_000;

    /** On some maps the round trips are multiples of this, in ms, so that cities are often equally far away. */
    private static final int COARSE = 50;

    private Delays() {}

    /** A map with this number of cities. */
    static Sites map(Draws draws, int cities) {
        int[] x = new int[cities], y = new int[cities];
        var writes = new ArrayList<Integer>();
        int size = draws.nextInt(3) == 0 ? LARGE : 1;
        for (int i = 0; i < cities; i++) {
            x[i] = draws.nextInt(SQUARE);
            y[i] = draws.nextInt(SQUARE);
            writes.add(size * TRAFFIC[draws.nextInt(TRAFFIC.length)]);
        }
        int step = draws.nextInt(3) == 0 ? COARSE : 1;
        return new Sites(IntStream.range(0, cities).mapToObj(a -> IntStream.range(0, cities)
                .mapToObj(b -> a == b ? 0 : step * (1 + (int) Math.round(Math.hypot(x[a] - x[b], y[a] - y[b]) / step)))
                .toList()).toList(), writes);
    }

    /** The round trip to the last server that a majority needs; the leader is one of the majority, at no distance. */
    static int commit(Sites sites, int leader, List<Integer> followers) {
        int majority = (followers.size() + 1) / 2 + 1;
        return Stream.concat(Stream.of(0), followers.stream().map(f -> sites.roundTrip(leader, f))).sorted().toList().get(majority - 1);
    }

    /** How long a client waits for a write, in ms, on the average of all writes. */
    static double waiting(Sites sites, Plan plan) {
        int commit = commit(sites, plan.leader(), plan.followers());
        double sum = 0;
        int writes = 0;
        for (int place = 0; place < sites.count(); place++) {
            sum += sites.writes(place) * (double) (sites.roundTrip(place, plan.leader()) + commit);
            writes += sites.writes(place);
        }
        return sum / writes;
    }

    /** The best of all plans with so many servers. */
    static Plan best(Sites sites, int servers) {
        Plan best = null;
        for (int leader = 0; leader < sites.count(); leader++) {
            for (int chosen = 0; chosen < 1 << sites.count(); chosen++) {
                if (Integer.bitCount(chosen) != servers - 1 || (chosen >> leader & 1) == 1) continue;
                int set = chosen;
                var plan = new Plan(leader, IntStream.range(0, sites.count()).filter(i -> (set >> i & 1) == 1).boxed().toList());
                if (best == null || waiting(sites, plan) < waiting(sites, best)) best = plan;
            }
        }
        return best;
    }
}
