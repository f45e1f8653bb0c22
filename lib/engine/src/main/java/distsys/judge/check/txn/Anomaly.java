package distsys.judge.check.txn;

import java.util.EnumSet;
import java.util.Set;

/**
 * What can be wrong with a history of transactions, by the names of Adya's thesis (MIT, 1999) and of Elle (Kingsbury and Alvaro,
 * "Elle: Inferring isolation anomalies from experimental observations", PVLDB 14(3), 2020, §4). A stronger anomaly also is a weaker one:
 * {@link #isAlso}. The suffixes say what a cycle needs besides the data: {@code -process} that a client's own order counts,
 * {@code -realtime} that the order of the clock on the wall does.
 */
public enum Anomaly {
    /** A transaction does not see its own earlier reads and writes. */ INTERNAL("internal"),
    /** An aborted write was read. */ G1A("G1a"),
    /** A write was read that its transaction then wrote over. */ G1B("G1b"),
    /** A committed write builds on an aborted one. */ DIRTY_UPDATE("dirty-update"),
    /** One write is in the list more than once. */ DUPLICATE_ELEMENTS("duplicate-elements"),
    /** Two reads put the same writes in different orders. */ INCOMPATIBLE_ORDER("incompatible-order"),
    /** Each version of a key comes before the other. */ CYCLIC_VERSIONS("cyclic-versions"),
    /** A transaction reads what it writes only later. */ FUTURE_READ("future-read"),
    /** Two transactions read one version and both wrote the next. */ LOST_UPDATE("lost-update"),
    /** A value was read that nobody wrote. */ GARBAGE("garbage"),

    /** Writes overtake one another in a circle. */ G0("G0"),
    /** Information flows in a circle. */ G1C("G1c"),
    /** A circle with one read of a version that was written over. */ G_SINGLE("G-single-item"),
    /** A circle of outdated reads, no two of them side by side. */ G_NONADJACENT("G-nonadjacent-item"),
    /** A circle of outdated reads. */ G2("G2-item"),

    /** Writes overtake one another in a circle, a client's own order counted. */ G0_PROCESS("G0-process"),
    /** Information flows in a circle, a client's own order counted. */ G1C_PROCESS("G1c-process"),
    /** A circle with one outdated read, a client's own order counted. */ G_SINGLE_PROCESS("G-single-item-process"),
    /** A circle of outdated reads, no two side by side, a client's own order counted. */ G_NONADJACENT_PROCESS("G-nonadjacent-item-process"),
    /** A circle of outdated reads, a client's own order counted. */ G2_PROCESS("G2-item-process"),

    /** Writes overtake one another in a circle, real time counted. */ G0_REALTIME("G0-realtime"),
    /** Information flows in a circle, real time counted. */ G1C_REALTIME("G1c-realtime"),
    /** A circle with one outdated read, real time counted. */ G_SINGLE_REALTIME("G-single-item-realtime"),
    /** A circle of outdated reads, no two side by side, real time counted. */ G_NONADJACENT_REALTIME("G-nonadjacent-item-realtime"),
    /** A circle of outdated reads, real time counted. */ G2_REALTIME("G2-item-realtime");

    /** What besides the data a cycle counts. */
    enum Orders { DATA, PROCESS, REALTIME }

    /** The cycles, worst first: each is also each later one. */
    static final int CYCLES = 5;

    private static final EnumSet<?>[] ALSO = new EnumSet<?>[values().length];

    static {
        for (Anomaly a : values()) ALSO[a.ordinal()] = closure(a);
    }

    private final String word;

    Anomaly(String word) {
        this.word = word;
    }

    /** Its name in reports, such as {@code G-single-item}. */
    public String word() {
        return word;
    }

    /** Whether every history with this anomaly has {@code other}, too. */
    public boolean isAlso(Anomaly other) {
        return ALSO[ordinal()].contains(other);
    }

    /** Whether it is a cycle between transactions. */
    public boolean isCycle() {
        return ordinal() >= G0.ordinal();
    }

    /** The n-th kind of cycle, 0 for G0 to 4 for G2, with these orders. */
    static Anomaly cycle(int kind, Orders orders) {
        return values()[G0.ordinal() + orders.ordinal() * CYCLES + kind];
    }

    /** Of a cycle: 0 for G0 to 4 for G2. */
    int kind() {
        return (ordinal() - G0.ordinal()) % CYCLES;
    }

    /** Of a cycle: what it counts besides the data. */
    Orders orders() {
        return Orders.values()[(ordinal() - G0.ordinal()) / CYCLES];
    }

    private static EnumSet<Anomaly> closure(Anomaly a) {
        EnumSet<Anomaly> all = EnumSet.of(a);
        for (int before = 0; before < all.size();) {
            before = all.size();
            for (Anomaly known : Set.copyOf(all)) all.addAll(known.directly());
        }
        return all;
    }

    private Set<Anomaly> directly() {
        if (isCycle()) {
            EnumSet<Anomaly> next = EnumSet.noneOf(Anomaly.class);
            if (kind() < CYCLES - 1) next.add(values()[ordinal() + 1]);
            if (ordinal() + CYCLES < values().length) next.add(values()[ordinal() + CYCLES]);
            return next;
        }
        return switch (this) {
            case INCOMPATIBLE_ORDER, DIRTY_UPDATE, GARBAGE -> EnumSet.of(G1A);
            case FUTURE_READ -> EnumSet.of(G1C);
            case LOST_UPDATE -> EnumSet.of(G2);
            default -> EnumSet.noneOf(Anomaly.class);
        };
    }

    @Override public String toString() {
        return word;
    }
}
