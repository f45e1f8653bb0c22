package distsys.exercise.hunt;

import distsys.algo.hunt.Stay;
import java.util.ArrayList;
import java.util.List;

/**
 * Short runs that are written by hand. A faulty service breaks its promise in many runs and many ways, and one of them is enough to find
 * it. These break one promise once, barely, and at each place in the list.
 */
final class Examples {

    record Example(List<Stay> stays, List<String> waiting) {}

    /** Tokens leap and are large, a client has two turns in a row, and one stay follows the last within a millisecond. */
    private static final List<Stay> KEPT = List.of(new Stay("n1", 7, 20.5, 60.2), new Stay("n2", 8, 60.7, 240.6),
            new Stay("n2", 130, 290.3, 310.7), new Stay("n3", 1_000, 1_900.4, 1_930.8), new Stay("n1", 1_001, 1_950.1, 1_990.5));

    private Examples() {}

    /** Runs in which all promises are kept. */
    static List<Example> kept() {
        var all = new ArrayList<Example>();
        for (int size = 0; size <= KEPT.size(); size++) all.add(new Example(KEPT.subList(0, size), List.of()));
        return all;
    }

    /** Runs in which exactly one promise is broken, the shortest first. */
    static List<Example> broken() {
        var all = new ArrayList<Example>();
        for (int size = 0; size <= KEPT.size(); size++) {
            List<Stay> stays = KEPT.subList(0, size);
            for (int i = 1; i < size; i++) {
                Stay before = stays.get(i - 1), stay = stays.get(i);
                if (!before.client().equals(stay.client())) {
                    all.add(with(stays, i, new Stay(stay.client(), stay.token(), before.from() + 5, before.to() - 5)));
                    all.add(with(stays, i, new Stay(stay.client(), stay.token(), before.to() - 0.1, before.to() + 30)));
                }
                all.add(with(stays, i, new Stay(stay.client(), before.token() - 1, stay.from(), stay.to())));
                all.add(with(stays, i, new Stay(stay.client(), before.token(), stay.from(), stay.to())));
            }
            all.add(new Example(stays, List.of("n1")));
            all.add(new Example(stays, List.of("n4")));
            all.add(new Example(stays, List.of("n1", "n2", "n3")));
        }
        return all;
    }

    private static Example with(List<Stay> stays, int index, Stay stay) {
        var changed = new ArrayList<>(stays);
        changed.set(index, stay);
        return new Example(List.copyOf(changed), List.of());
    }
}
