package distsys.exercise.kv;

import distsys.algo.replica.Calls.Append;
import distsys.algo.replica.Calls.Call;
import distsys.algo.replica.Calls.Get;
import distsys.algo.replica.Calls.Put;
import distsys.algo.replica.Replica;
import distsys.exercise.kv.Customer.Errand;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Runs in which snapshots take the place of the log. */
final class Snapshots {

    /** So many writes of each customer are a few snapshots. */
    static final int MANY = 12;
    private static final int VERY_MANY = 160, SINGLY = 16;
    /** Until followers hear what the leader has committed: some heartbeats. */
    private static final Duration SHARED = Duration.ofMillis(120);
    /** Common separators, each with some that a store might take to be too rare to occur, or use as an escape. */
    private static final List<String> ODD = List.of(",|", ";\t", "=#&", ":\0", " \\", "/\"§", "\n\1\37");

    private Snapshots() {}

    /** How much is on a server's disk after it was given a snapshot; -1 if this is something else. */
    static int onDisk(Event e) {
        return e.kind() == Kind.LOG ? Replica.onDisk(LogLine.of(e).text()) : -1;
    }

    /**
     * When the leader has a snapshot, its last answer is lost, and customers reach nobody. When all have that snapshot, all crash. So they
     * are asked once more for something that is in there, and nowhere else. To know when that is, the run is made twice.
     */
    static Serving unheard(Trial<Node<?>> trial) {
        return trial.once("unheard", () -> {
            List<List<Errand>> errands = Serving.writing(trial.draws(20), MANY, ODD);
            var before = new Serving(trial, trial.size(), trial.settings(), errands);
            List<Event> snapshots = before.trace().events().stream().filter(e -> onDisk(e) >= 0).toList();
            if (snapshots.isEmpty()) return before;
            Event one = snapshots.get(Math.min(snapshots.size() - 1, trial.length() - 1));
            Duration at = Duration.ofNanos(one.time() + 1_000);
            List<Integer> servers = IntStream.range(0, trial.size()).boxed().toList();
            List<Integer> customers = Serving.customers(trial.size());
            var faults = new ArrayList<Fault>(List.of(new Fault.Cut(at, at.plus(SHARED).plusMillis(20), servers, customers, false)));
            for (int server : servers) faults.add(new Fault.Crash(at.plus(SHARED), at.plus(SHARED).plusMillis(10), server));
            return new Serving(trial, trial.size(), trial.settings().withFaults(faults), errands);
        });
    }

    /**
     * n0 is cut off while a request is executed, and catches up from a snapshot. Then late copies of that request arrive at every server,
     * so n0 must know from the snapshot that it is old.
     */
    static Serving behind(Trial<Node<?>> trial) {
        var slow = List.of(new Errand(ms(500), new Append("a", "a0")), new Errand(ms(750), new Append("a", "a1")),
                new Errand(ms(2_900), new Get("a")));
        var busy = new ArrayList<Errand>();
        for (int i = 0; i < MANY; i++) busy.add(new Errand(ms(1_300), new Append("b", "b" + i)));
        busy.add(new Errand(ms(2_900), new Get("b")));
        List<Integer> others = IntStream.range(1, trial.size()).boxed().toList();
        List<Fault> faults = List.of(new Fault.Cut(ms(700), ms(1_800), List.of(0), others, false),
                new Fault.Late(ms(750), ms(1_200), "ClientRequest", ms(1_600)));
        return new Serving(trial, trial.size(), trial.settings().withFaults(faults), List.of(slow, busy));
    }

    private static Duration ms(int millis) {
        return Duration.ofMillis(millis);
    }

    /**
     * Customers put, append and read in turn, so that the store never has more than a few short texts. The first and the last requests
     * come one at a time: then hardly anything but the snapshot is on a disk.
     */
    static Serving endless(Trial<Node<?>> trial) {
        return trial.once("endless", () -> {
            var errands = new ArrayList<List<Errand>>();
            for (int customer = 0; customer < Serving.CUSTOMERS; customer++) errands.add(new ArrayList<>());
            Duration at = Weather.BEGIN;
            for (int i = 0; i < VERY_MANY; i++) {
                int customer = i % Serving.CUSTOMERS;
                at = at.plusMillis(i < SINGLY || i >= VERY_MANY - SINGLY ? 50 : 7);
                String key = Serving.key(customer), text = "v" + i % 10;
                Call what = switch (i / Serving.CUSTOMERS % 3) {
                    case 0 -> new Put(key, text);
                    case 1 -> new Append(key, text);
                    default -> new Get(key);
                };
                errands.get(customer).add(new Errand(at, what));
            }
            return new Serving(trial, trial.size(), trial.settings(), errands);
        });
    }
}
