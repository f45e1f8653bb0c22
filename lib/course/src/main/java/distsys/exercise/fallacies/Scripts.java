package distsys.exercise.fallacies;

import distsys.algo.fallacies.Gate;
import distsys.algo.fallacies.Office;
import distsys.algo.fallacies.Report.There;
import distsys.exercise.fallacies.Reporting.World;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Runs of a single till that go beyond the {@linkplain World worlds}: more sales, more gates, a longer outage, better forgeries. */
final class Scripts {

    private static final String SECRET = "saffron";
    private static final int OFFICE = 1, TILL = Reporting.TILLS;
    /** The ends of the range, and amounts whose euros or cents just exceed a short, a float or an int. */
    private static final List<Integer> AMOUNTS = List.of(40_000_000, 0, 1, 32_768, 167_773, 16_777_217, 21_474_836, 21_474_837, 39_999_999);
    /** The long outage lasts for about this many events, but at most a day. */
    private static final long OUTAGE_EVENTS = 16_000;
    private static final Duration LATENCY = Duration.ofMillis(5), LIFE_OF_GATE = Duration.ofMillis(130);

    private Scripts() {}

    /** A calm network; more sales than a window of 1,024 holds, in large messages. */
    static Reporting busy(Trial<Node<?>> trial, int version) {
        return run(trial, 1_100, version, 260, 1, List.of(), false);
    }

    /** A calm network; so many messages that the run outlasts any alarm that is not reset. */
    static Reporting narrow(Trial<Node<?>> trial) {
        return run(trial, 260, 2, 1, 1, List.of(), false);
    }

    /** One gate after another disappears while there are still sales to report. */
    static Reporting restless(Trial<Node<?>> trial) {
        return run(trial, 200, 1, 3, 20, List.of(), false);
    }

    /** The till's first message is booked. Its next ones are lost, and a {@link Mimic} answers them. */
    static Reporting mimicked(Trial<Node<?>> trial) {
        var lost = new Fault.Cut(Duration.ofMillis(22), Duration.ofSeconds(1), List.of(TILL), List.of(Reporting.GATE), true);
        return run(trial, 7, 1, 3, 1, List.of(lost), true);
    }

    /** As long an outage as this till allows, judging by how busy it was in a shorter one. */
    static Reporting longOutage(Trial<Node<?>> trial, Reporting shorter) {
        Duration length = Reporting.OUTAGE.multipliedBy(OUTAGE_EVENTS).dividedBy(shorter.trace().total());
        long millis = Math.clamp(length.toMillis(), Reporting.OUTAGE.toMillis(), Duration.ofDays(1).toMillis());
        return run(trial, 6, 1, 2, 1, List.of(new Fault.Partition(Duration.ofMillis(12), Duration.ofMillis(millis), List.of(TILL))), false);
    }

    /** The nodes have the same places as in the worlds; gates after the first follow the till. Each differs from the one before. */
    private static Reporting run(Trial<Node<?>> trial, int sales, int version, int most, int gates, List<Fault> given, boolean mimic) {
        List<Integer> euros = IntStream.range(0, sales).mapToObj(i -> AMOUNTS.get(i % AMOUNTS.size())).toList();
        List<There> open = IntStream.range(0, gates).mapToObj(i -> new There(NodeId.of(i == 0 ? Reporting.GATE : TILL + i), most + i % 3))
                .toList();
        List<Duration> moves = IntStream.range(1, gates).mapToObj(LIFE_OF_GATE::multipliedBy).toList();
        var faults = new ArrayList<>(given);
        for (int i = 0; i < moves.size(); i++) faults.add(new Fault.Crash(moves.get(i), null, open.get(i).gate().index()));
        NodeId office = NodeId.of(OFFICE);
        List<Supplier<? extends Node<?>>> nodes = new ArrayList<>();
        nodes.add(() -> new Reporting.Directory(moves, open));
        nodes.add(() -> new Office(SECRET));
        while (nodes.size() < TILL) nodes.add(() -> new Gate(office, version, most));
        if (mimic) nodes.set(TILL - 1, () -> new Mimic(NodeId.of(TILL), SECRET));
        nodes.add(trial.nodes(SECRET, euros));
        IntStream.range(1, gates).forEach(i -> nodes.add(() -> new Gate(office, i % 2 == 0 ? version : 3 - version, open.get(i).most())));
        Settings settings = trial.settings().withLatency(Distribution.constant(LATENCY)).withFaults(faults).withEvents(Settings.KEEP / 2)
                .withKeep(Settings.KEEP, false);
        return new Reporting(trial.run(settings, nodes), euros, version, most);
    }
}
