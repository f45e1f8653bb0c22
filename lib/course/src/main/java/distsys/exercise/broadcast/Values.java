package distsys.exercise.broadcast;

import java.util.List;

/** Values for long runs: no two are equal. */
final class Values {

    /** Those that a program may use for "none", and pairs that are equal as a {@code short}, as a {@code float} or without their sign. */
    private static final List<Integer> ODD = List.of(0, -1, Integer.MAX_VALUE, Integer.MIN_VALUE, 1, 65_536, 128, 1 << 24, (1 << 24) + 1);
    /** Odd, so that its multiples are all different; large, so that they come in no order. */
    private static final int SCATTER = 0x9E37_79B9;

    private Values() {}

    /** Value number {@code i}, from 0. */
    static int nth(int i) {
        return i < ODD.size() ? ODD.get(i) : i * SCATTER;
    }
}
