package distsys.algo.session;

import java.time.Duration;

/** Two numbers are all that a client has to remember: what it wrote last, and the most that an answer knew. */
public final class Memory implements Session {

    private int written, seen;

    @Override public void wrote(int version) {
        written = Math.max(written, version);
    }

    @Override public void read(int version) {
        seen = Math.max(seen, version);
    }

    @Override public Need need(Guarantee guarantee, Duration now, Duration oldest) {
        return switch (guarantee) {
            case STRONG -> new Need(0, now);
            case BOUNDED_STALENESS -> new Need(0, now.minus(oldest));
            case MONOTONIC_READS -> new Need(seen, Duration.ZERO);
            case READ_MY_WRITES -> new Need(written, Duration.ZERO);
            case CONSISTENT_PREFIX, EVENTUAL -> Need.NOTHING;
        };
    }
}
