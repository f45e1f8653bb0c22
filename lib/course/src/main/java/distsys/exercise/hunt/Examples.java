package distsys.exercise.hunt;

import distsys.algo.hunt.Stay;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Short runs that are written by hand. A faulty service breaks its promise in many runs and many ways, and one of them is enough to find
 * it. These break one promise once, barely, and at each place in the list.
 */
final class Examples {

    record Example(List<Stay> stays, List<String> waiting) {}

    /** Tokens leap and are large, a client has two turns in a row, and one stay follows the last within a millisecond. */
    private static final List<Stay> KEPT = List.of(new Stay("n1", 7, 20.5, 60.2), new Stay("n2", 8, 60.7, 240.6),
            new Stay("n2", 130, 290.3, 310.7), new Stay("n3", 1_000, 1_900.4, 1_930.8), new Stay("n1", 1_001, 1_950.1, 1_990.5));

    /**
     * As many stays as a plan can bring about: three for each of eight clients. They follow each other within a microsecond, up to the end
     * of the run, and their tokens are too large for a float to tell apart.
     */
    private static final List<Stay> FULL = IntStream.range(0, 24).mapToObj(i -> new Stay("n" + (1 + i % 8), Integer.MAX_VALUE - 23 + i,
            1_680.001 + 180 * i, 1_860 + 180 * i)).toList();

    private Examples() {}

    /** Runs in which all promises are kept. */
    static List<Example> kept() {
        var all = new ArrayList<Example>();
        for (int size = 0; size <= KEPT.size(); size++) all.add(new Example(KEPT.subList(0, size), List.of()));
        all.add(with(KEPT, 2, new Stay("n4", 130, 290.3, 290.301)));
        all.add(new Example(FULL, List.of()));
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
        all.add(with(KEPT, 3, new Stay("n3", 1, 1_900.4, 1_930.8)));        // as after a restart
        all.add(with(KEPT, 1, new Stay("n2", 8, 20.5, 60.2)));
        for (int i = 1; i < FULL.size(); i++) {
            Stay before = FULL.get(i - 1), stay = FULL.get(i);
            all.add(with(FULL, i, new Stay(stay.client(), stay.token(), before.to() - 0.001, stay.to())));
            all.add(with(FULL, i, new Stay(stay.client(), before.token(), stay.from(), stay.to())));
        }
        all.add(new Example(FULL.subList(0, FULL.size() - 1), List.of("n8")));
        all.add(new Example(List.of(), FULL.stream().map(Stay::client).distinct().toList()));
        return all;
    }

    private static Example with(List<Stay> stays, int index, Stay stay) {
        var changed = new ArrayList<>(stays);
        changed.set(index, stay);
        return new Example(List.copyOf(changed), List.of());
    }
}
