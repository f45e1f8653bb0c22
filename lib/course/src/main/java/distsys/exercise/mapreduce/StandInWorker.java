package distsys.exercise.mapreduce;

import distsys.algo.mapreduce.Protocol.Alive;
import distsys.algo.mapreduce.Protocol.Done;
import distsys.algo.mapreduce.Protocol.Failed;
import distsys.algo.mapreduce.Protocol.ReduceTask;
import distsys.algo.mapreduce.Protocol.Started;
import distsys.algo.mapreduce.Protocol.Stop;
import distsys.algo.mapreduce.Protocol.Task;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;

/** A worker that computes nothing: it draws how long each task takes, and whether it fails. */
final class StandInWorker extends Node<Object> {

    /**
     * The probabilities of trouble in one run.
     *
     * @param stall   that the next heartbeat is late, but too early for a timeout
     * @param slow    that a task takes long, often more than the master's minute
     * @param failure that a reduce task fails, if it has to fetch from another worker
     * @param until   from then on, the worker is healthy and quick
     */
    record Habits(double stall, double slow, double failure, Duration until) {}

    static final Duration SLOWEST = seconds(100);
    private static final Duration HEARTBEAT = seconds(5), QUICK = seconds(4), SLOW = seconds(40);
    /** Leaves room for the latency below the shortest silence that the ledger has doubts about. */
    private static final Duration LONGEST_STALL = Duration.ofNanos(MasterLedger.ALIVE)
            .minusMillis(100);

    private final transient Habits habits;

    StandInWorker(Habits habits) {
        this.habits = habits;
    }

    @Override protected void start() {
        tell(new Started());
        awaitHeartbeat();
    }

    @Override protected void receive(NodeId from, Object message) {
        boolean isTimer = from.equals(id());
        switch (message) {
            case Task task -> begin(task);
            case Alive _ when isTimer -> {
                tell(message);
                awaitHeartbeat();
            }
            case Done _, Failed _ when isTimer -> tell(message);
            case Stop _ -> cancel(new Alive());
            default -> { }
        }
    }

    private void begin(Task task) {
        boolean fetches = task instanceof ReduceTask reduce
                && !reduce.sources().values().stream().allMatch(id()::equals);
        if (fetches && happens(habits.failure())) {
            // A real worker, too, waits at least this long before it gives up.
            after(random().delay(HEARTBEAT, seconds(30)), new Failed(task));
        } else {
            after(happens(habits.slow()) ? random().delay(SLOW, SLOWEST)
                    : random().delay(ms(100), QUICK), new Done(task));
        }
    }

    private void awaitHeartbeat() {
        boolean stalls = happens(habits.stall());
        after(stalls ? random().delay(seconds(14), LONGEST_STALL) : HEARTBEAT, new Alive());
    }

    private boolean happens(double probability) {
        return now().compareTo(habits.until()) < 0 && random().chance(probability);
    }

    private void tell(Object message) {
        send(members().getFirst(), message);
    }
}
