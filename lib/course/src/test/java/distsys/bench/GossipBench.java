package distsys.bench;

import distsys.algo.swim.Options;
import distsys.algo.swim.Swim;
import distsys.bench.Main.Row;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Outcome;
import distsys.run.Probe;
import distsys.run.Settings;
import distsys.run.Supervision;
import distsys.run.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * SWIM in the simulator: every member pings another once a second, and one message in 10,000 is lost. Ten virtual minutes for 1,000 and
 * 10,000 members, one for 100,000; the median of three runs, after one to warm up. The memory is what is in use in the middle of a run,
 * after a collection.
 */
final class GossipBench {

    private static final int RUNS = 3;

    private GossipBench() {}

    static List<Row> rows() {
        var rows = new ArrayList<Row>();
        rows.addAll(measured(1_000, Duration.ofMinutes(10)));
        rows.addAll(measured(10_000, Duration.ofMinutes(10)));
        rows.addAll(measured(100_000, Duration.ofMinutes(1)));
        return rows;
    }

    private static List<Row> measured(int members, Duration time) {
        String workload = String.format(Locale.ROOT, "swim %,d", members);
        System.err.println(workload + " …");
        var seconds = new ArrayList<Double>();
        long events = 0;
        for (int run = 0; run <= RUNS; run++) {
            long from = System.nanoTime();
            events = run(members, time, Supervision.none()).handled();
            if (run > 0) seconds.add((System.nanoTime() - from) / 1e9);
        }
        seconds.sort(null);
        double typical = seconds.get(RUNS / 2);
        return List.of(new Row("gossip", workload, "virtual-seconds", time.toSeconds(), "s", 1),
                new Row("gossip", workload, "seconds", Main.round(typical), "s", 1),
                new Row("gossip", workload, "events-per-second", Main.round(events / typical), "1/s", 1),
                new Row("gossip", workload, "peak-mb", Main.round(memory(members)), "MB", 1));
    }

    private static Outcome<Swim> run(int members, Duration time, Supervision<Swim> watched) {
        Settings s = Settings.DEFAULT.withLatency(Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(10))).withLoss(1e-4)
                .withUntil(time)
                .withEvents(Long.MAX_VALUE).withKeep(0, false);
        List<NodeId> ids = IntStream.range(0, members).mapToObj(NodeId::of).toList();
        Options options = Options.PAPER.withMembers(members);
        return new Simulation<Swim>(s, ids, Collections.nCopies(members, () -> new Swim(options)), watched).run();
    }

    /** Megabytes in use after 15 s of a run, when news of false alarms is on its way. */
    private static double memory(int members) {
        var probe = new Probe<Swim>("mb", Duration.ofSeconds(15), nodes -> {
            System.gc();
            Runtime now = Runtime.getRuntime();
            return (now.totalMemory() - now.freeMemory()) / 1e6;
        });
        double[] used = run(members, Duration.ofSeconds(16), Supervision.<Swim>none().with(probe)).series().get("mb").values();
        return used[used.length - 1];
    }
}
