package distsys.exercise.routing;

/** The situations that the exercise's text lists. Where one server differs from the others, it is called the odd one. */
enum Scenario {
    STALE(40, 1_000),
    SLOW(40, 100),
    BROKEN(1, 100),
    SILENT(1, 100),
    BROKEN_THEN_REPAIRED(1, 100),
    SILENT_THEN_REPAIRED(1, 100),
    DATABASE(1, 100),
    /** Like {@link #BROKEN_THEN_REPAIRED}, but it ends with the repaired server's first second of work. */
    COLD(1, 100);

    static final int REPAIR_MS = 2_000, COLD_MS = 1_000;

    final int balancers, refreshMs;

    Scenario(int balancers, int refreshMs) {
        this.balancers = balancers;
        this.refreshMs = refreshMs;
    }

    /** Whether the odd server responds with an error immediately. */
    boolean isBroken(double now) {
        return this == BROKEN || (this == BROKEN_THEN_REPAIRED || this == COLD) && now < REPAIR_MS;
    }

    /** Whether the odd server discards requests. */
    boolean isSilent(double now) {
        return this == SILENT || this == SILENT_THEN_REPAIRED && now < REPAIR_MS;
    }

    /** The share of the requests that fail on a server, after taking their usual time. */
    double errorRate(double now, boolean odd) {
        if (this != DATABASE || now < 1_000 || now >= 6_000) return 0;
        // One server that looks healthy tempts a balancer to send it everything.
        if (now < 3_000) return odd ? 0 : 1;
        return now < 5_000 ? 0.7 : 1;
    }

    /** How the odd server differs, in words that follow its name. */
    String oddity() {
        return switch (this) {
            case STALE -> "is the only idle one at first";
            case SLOW -> "is ten times as slow as the others";
            case BROKEN -> "returns only errors";
            case SILENT -> "never responds";
            case BROKEN_THEN_REPAIRED, COLD -> "returns errors until it is repaired at 2 s";
            case SILENT_THEN_REPAIRED -> "is silent until it is repaired at 2 s";
            case DATABASE -> "keeps working until 3 s, although the database fails from 1 s to 6 s";
        };
    }
}
