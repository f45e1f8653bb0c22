package distsys.algo.latency;

import java.util.Map;
import java.util.TreeMap;

/**
 * A histogram of response times in which each bucket reaches 4% further than the one before.
 *
 * @deprecated This solves the exercise {@code 11-percentiles}, whose check refuses answers that use it. Write your own {@link Timings}.
 */
@Deprecated
public final class Buckets implements Timings {

    private static final double SHARE = StrictMath.log(1.04);
    private static final int NEVER = Integer.MAX_VALUE;

    private final TreeMap<Integer, Long> counts = new TreeMap<>();

    @Override public void answered(double millis) {
        counts.merge((int) Math.floor(StrictMath.log(millis) / SHARE), 1L, Long::sum);
    }

    @Override public void givenUp() {
        counts.merge(NEVER, 1L, Long::sum);
    }

    @Override public Map<Integer, Long> counts() {
        return new TreeMap<>(counts);
    }

    @Override public void add(Map<Integer, Long> more) {
        more.forEach((time, count) -> counts.merge(time, count, Long::sum));
    }

    @Override public double percentile(double percent) {
        long left = (long) Math.ceil(percent / 100 * counts.values().stream().mapToLong(n -> n).sum());
        for (var entry : counts.entrySet()) {
            left -= entry.getValue();
            if (left <= 0) return entry.getKey() == NEVER ? Double.POSITIVE_INFINITY : StrictMath.exp((entry.getKey() + 0.5) * SHARE);
        }
        return Double.NaN;
    }
}
