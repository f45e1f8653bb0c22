package distsys.bench;

import distsys.algo.raft.Storm;
import distsys.bench.Main.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/** Raft servers under random faults, on as many seeds as are asked for: violations, and what these runs have met. */
final class RaftFaults {

    private static final int CHUNK = 200;

    private RaftFaults() {}

    /** @param seeds how many, from 1 on */
    static List<Row> rows(long seeds) {
        var met = new TreeMap<String, Long>();
        var events = new AtomicLong();
        var violations = new AtomicLong();
        long from = System.nanoTime();
        int cores = Runtime.getRuntime().availableProcessors();
        for (long first = 1; first <= seeds; first += (long) CHUNK * cores) {
            long end = Math.min(seeds + 1, first + (long) CHUNK * cores);
            LongStream.range(first, end).parallel().mapToObj(Storm::run).toList().forEach(result -> {
                events.addAndGet(result.events());
                result.met().forEach((what, count) -> met.merge(what, (long) count, Long::sum));
                if (!result.violation().isEmpty()) {
                    violations.incrementAndGet();
                    System.err.println("seed " + result.seed() + ": " + result.violation());
                }
            });
            if (first / 10_000 != (first + (long) CHUNK * cores) / 10_000) System.err.printf(Locale.ROOT, "%,d seeds …%n", first);
        }
        var rows = new ArrayList<Row>();
        rows.add(row("seeds", seeds));
        rows.add(row("violations", violations.get()));
        rows.add(row("events", events.get()));
        met.forEach((what, count) -> rows.add(row(what, count)));
        rows.add(new Row("raft", "faults", "seconds", Main.round((System.nanoTime() - from) / 1e9), "s", cores));
        return rows;
    }

    private static Row row(String metric, long value) {
        return new Row("raft", "faults", metric.replace(' ', '-'), value, "", Runtime.getRuntime().availableProcessors());
    }
}
