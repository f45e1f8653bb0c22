package distsys.exercise.order;

import distsys.algo.order.Agreement;
import distsys.algo.order.Orderer;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The runs on which an orderer is judged. */
final class Scenes {

    static final Duration END = Duration.ofSeconds(5);

    /** Servers have no timers, so a long delay costs no events. */
    private static final Duration LATEST = Duration.ofHours(1);
    /** By then every server has wanted its texts, and the first place is usually decided. */
    private static final Duration EARLY = Duration.ofMillis(120);
    /** Each server wants three texts, so these need more than 128 places. */
    private static final int CROWD = 44;

    private Scenes() {}

    /** One server may crash. */
    static Deliveries usual(Trial<Orderer> trial) {
        return trial.once("run", () -> {
            Draws draws = trial.draws(1);
            var faults = new ArrayList<Fault>();
            if (trial.size() > 2 && draws.nextInt(2) == 0) {
                int crashes = draws.nextInt(trial.size());
                faults.add(new Fault.Crash(Duration.ofMillis(5 + draws.nextInt(120)), null, crashes));
                // The others hear of its texts only when no decision is still to come that would make them propose.
                if (draws.chance(0.4)) faults.add(new Fault.Late(Duration.ZERO, END, "Told", Duration.ofSeconds(1)));
            }
            return run(trial, trial.size(), trial.settings().withUntil(END).withFaults(faults), "");
        });
    }

    /**
     * One server hears the first decisions long after the later ones. It may also be told of texts long after they were delivered, want
     * its own long after the others, be the only one to stay up, or be the only one there is.
     */
    static Deliveries uneven(Trial<Orderer> trial) {
        return trial.once("uneven", () -> {
            Draws draws = trial.draws(2);
            int servers = draws.chance(0.08) ? 1 : trial.size(), behind = draws.nextInt(servers);
            List<Integer> others = IntStream.range(0, servers).filter(server -> server != behind).boxed().toList();
            var faults = new ArrayList<Fault>();
            faults.add(new Fault.Lag(Duration.ZERO, EARLY, List.of(servers), List.of(behind), delay(trial, "decisions")));
            if (draws.chance(0.3)) faults.add(new Fault.Lag(Duration.ZERO, EARLY, others, List.of(behind), delay(trial, "texts")));
            if (draws.chance(0.2)) faults.add(new Fault.ClockDrift(Duration.ZERO, behind, -0.999));
            if (draws.chance(0.2)) {
                for (int other : others) faults.add(new Fault.Crash(Duration.ofMillis(5 + draws.nextInt(400)), null, other));
            }
            return run(trial, servers, trial.settings().withUntil(LATEST.multipliedBy(4)).withEvents(3_000).withFaults(faults), "");
        });
    }

    /**
     * Many servers want their texts and crash, which takes far fewer events than if they stayed up. Of the three that remain, n1 is told
     * of the texts when it has delivered them all, and n2 hears the first decisions last.
     */
    static Deliveries crowded(Trial<Orderer> trial) {
        List<Integer> all = IntStream.rangeClosed(0, CROWD).boxed().toList(), doomed = all.subList(3, CROWD);
        var faults = new ArrayList<Fault>(List.of(new Fault.Cut(Duration.ZERO, null, all, doomed, true),
                new Fault.Lag(Duration.ZERO, EARLY, doomed, List.of(1), LATEST),
                new Fault.Lag(Duration.ZERO, EARLY, List.of(CROWD), List.of(2), LATEST)));
        for (int server : doomed) faults.add(new Fault.Crash(EARLY, null, server));
        // Without the nodes' fields: reading them after each event would take most of the time.
        Settings settings = trial.settings().withKeep(Settings.KEEP, false).withUntil(LATEST.multipliedBy(4)).withEvents(60_000);
        return run(trial, CROWD, settings.withFaults(faults),
                " In this run, " + CROWD + " servers want three texts each, and all but n0, n1 and n2 crash. Some texts reach n1 an "
                + "hour late, and so do the first decisions for n2.");
    }

    private static Duration delay(Trial<Orderer> trial, String name) {
        return trial.ranges().between(name, Duration.ofMillis(500), LATEST);
    }

    private static Deliveries run(Trial<Orderer> trial, int servers, Settings settings, String setting) {
        List<Supplier<? extends Node<?>>> nodes = new ArrayList<>(Collections.nCopies(servers, trial.nodes()));
        nodes.add(Agreement::new);
        Distribution latency = Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(40));
        return new Deliveries(trial.run(settings.withLatency(latency), nodes), setting);
    }
}
