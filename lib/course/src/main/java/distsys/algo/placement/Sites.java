package distsys.algo.placement;

import java.util.List;

/**
 * Places where servers may stand, numbered from 0, and where clients are.
 *
 * @param roundTrips by place and place: how long a message there and its answer take, in ms; the same both ways, and 0 to the place itself
 * @param writes     by place: how many writes come from its clients, in a second
 */
public record Sites(List<List<Integer>> roundTrips, List<Integer> writes) {

    public Sites {
        roundTrips = roundTrips.stream().map(List::copyOf).toList();
        writes = List.copyOf(writes);
        int count = writes.size();
        if (roundTrips.size() != count || roundTrips.stream().anyMatch(row -> row.size() != count)) {
            throw new IllegalArgumentException(count + " places need " + count + " round trips each, and as many rows");
        }
    }

    /** How many places there are. */
    public int count() {
        return writes.size();
    }

    /** How long a message from one place to the other and its answer take, in ms. */
    public int roundTrip(int one, int other) {
        return roundTrips.get(one).get(other);
    }

    /** How many writes come from this place in a second. */
    public int writes(int place) {
        return writes.get(place);
    }
}
