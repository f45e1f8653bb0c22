package distsys.wild;

import java.util.List;

/** Who hears whom: members on one side of all cuts do. */
final class Sides {

    /** By member; replaced as a whole, so that a reader needs no lock. */
    private volatile int[] side;

    Sides(int members) {
        side = new int[members];
    }

    /** From now on these members hear only each other, and the others do not hear them. */
    synchronized void cut(List<Integer> members) {
        int[] now = side.clone();
        int fresh = java.util.Arrays.stream(now).max().orElse(0) + 1;
        for (int member : members) now[member] = fresh;
        side = now;
    }

    /** Everybody hears everybody. */
    synchronized void heal() {
        side = new int[side.length];
    }

    boolean together(int one, int other) {
        int[] now = side;
        return now[one] == now[other];
    }

    /** Whether nobody is cut off. */
    boolean whole() {
        int[] now = side;
        return java.util.Arrays.stream(now).allMatch(s -> s == now[0]);
    }
}
