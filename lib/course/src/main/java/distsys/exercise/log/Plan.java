package distsys.exercise.log;

import distsys.algo.log.Broker.Publish;
import distsys.judge.grade.Ranges;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** A topic, its producer, its consumers n2, n3 and so on, and what happens to them. The plans here reach what random ones miss. */
record Plan(int partitions, Supplier<? extends Node<?>> producer, int consumers, List<Fault> faults, Duration end) {

    private static final int FIRST = 2;
    private static final Map<String, Plan> EXTREMES = Map.of("many partitions", manyPartitions(), "large offsets", largeOffsets(),
            "restarts", restarts(), "silence", silence());

    private record Due(long millis, int partition, int messages, int bytes) {}

    private static final class Publisher extends Node<Due> {
        private final transient List<Due> all;

        Publisher(List<Due> all) {
            this.all = all;
        }

        @Override protected void start() {
            for (Due due : all) after(ms(due.millis), due);
        }

        @Override protected void receive(NodeId from, Due due) {
            send(members().getFirst(), new Publish(due.partition, Collections.nCopies(due.messages, "m"), due.bytes));
        }
    }

    /** By name, the extreme plans of this seed. Each comes up with one seed in twenty. */
    static Map<String, Plan> extremes(Ranges ranges) {
        var plans = new TreeMap<String, Plan>();
        EXTREMES.forEach((name, plan) -> {
            if (ranges.volume(name, 0, 1) > 0) plans.put(name, plan);
        });
        return plans;
    }

    /** More partitions than a long has bits, or Java has shared Integer objects. Half of them are revoked while they have a batch. */
    private static Plan manyPartitions() {
        int partitions = 132;
        var all = new ArrayList<Due>();
        for (int p = 0; p < partitions; p++) all.add(new Due(5, p, 1, 100));
        all.add(new Due(400, partitions - 1, 1, 100));
        return new Plan(partitions, () -> new Publisher(all), 2, List.of(new Fault.Join(ms(60), FIRST + 1)), ms(1_000));
    }

    /** One partition for three consumers. It is revoked in a long batch, and assigned again at an offset that no int holds. */
    private static Plan largeOffsets() {
        var all = List.of(new Due(5, 0, 140, 1), new Due(600, 0, 5, 1_000_000_000), new Due(800, 0, 2, 100));
        var faults = List.of(new Fault.Join(ms(10), FIRST + 2), new Fault.Join(ms(20), FIRST), quickRestart(700, FIRST));
        return new Plan(1, () -> new Publisher(all), 3, faults, ms(1_500));
    }

    /** The same partition changes hands again and again, and each time its owner also restarts immediately. */
    private static Plan restarts() {
        var all = new ArrayList<Due>();
        var faults = new ArrayList<Fault>();
        for (int round = 0; round < 5; round++) {
            long begins = 400L * round, back = begins + 380;
            faults.add(new Fault.Crash(ms(begins + 20), ms(back), FIRST + 1));
            // The restart comes after the broker has asked for the partition, and before the batch is done.
            if (round % 2 == 0) faults.add(quickRestart(back + 3, FIRST));
            all.add(new Due(back - 40, 1, 1, 100));
            all.add(new Due(back - 4, 1, 10, 100));
        }
        all.add(new Due(2_100, 1, 1, 100));
        return new Plan(2, () -> new Publisher(all), 2, faults, ms(2_500));
    }

    /** A poll is answered after more than a minute. */
    private static Plan silence() {
        var all = List.of(new Due(5, 0, 1, 100), new Due(61_000, 0, 1, 100), new Due(61_100, 0, 1, 100));
        return new Plan(1, () -> new Publisher(all), 1, List.of(), ms(61_500));
    }

    private static Fault quickRestart(long millis, int node) {
        return new Fault.Crash(ms(millis), ms(millis + 1), node);
    }

    private static Duration ms(long millis) {
        return Duration.ofMillis(millis);
    }
}
