package distsys.exercise.placement;

import distsys.algo.placement.Plan;
import distsys.algo.placement.Sites;
import distsys.model.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;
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

    /** The longest round trip of an irregular map is one of these, in ms. */
    private static final List<Integer> LONGEST = List.of(3, 300, 3_000, 70_000);
    /** Writes per second from each city of a close race. A float cannot tell the plans apart, and the total still fits an int. */
    private static final int BUSY = 10_000_000;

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

    /** A map that no geography explains: a detour may be faster, a round trip may take 0 ms, and some cities never write. */
    static Sites irregular(Draws draws, int cities) {
        int longest = draws.pick(LONGEST), writer = draws.nextInt(cities);
        return sites(cities, () -> draws.nextInt(longest + 1),
                city -> city == writer || draws.chance(0.5) ? 1 + draws.nextInt(200) : 0);
    }

    /** All cities are equally far apart, and a few writes among millions decide where the leader should be. */
    static Sites closeRace(Draws draws, int cities) {
        int trip = 200 + draws.nextInt(200);
        return sites(cities, () -> trip, _ -> BUSY + draws.nextInt(4));
    }

    private static Sites sites(int cities, IntSupplier trip, IntUnaryOperator writes) {
        int[][] trips = new int[cities][cities];
        for (int a = 0; a < cities; a++) {
            for (int b = 0; b < a; b++) {
                trips[a][b] = trip.getAsInt();
                trips[b][a] = trips[a][b];
            }
        }
        return new Sites(Stream.of(trips).map(row -> IntStream.of(row).boxed().toList()).toList(),
                IntStream.range(0, cities).map(writes).boxed().toList());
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
        double least = Double.POSITIVE_INFINITY;
        for (int leader = 0; leader < sites.count(); leader++) {
            for (int chosen = 0; chosen < 1 << sites.count(); chosen++) {
                if (Integer.bitCount(chosen) != servers - 1 || (chosen >> leader & 1) == 1) continue;
                int set = chosen;
                var plan = new Plan(leader, IntStream.range(0, sites.count()).filter(i -> (set >> i & 1) == 1).boxed().toList());
                double waiting = waiting(sites, plan);
                if (waiting >= least) continue;
                best = plan;
                least = waiting;
            }
        }
        return best;
    }
}
