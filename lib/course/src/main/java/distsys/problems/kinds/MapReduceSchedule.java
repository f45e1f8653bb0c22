package distsys.problems.kinds;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.micros;

import distsys.algo.mapreduce.Master;
import distsys.algo.mapreduce.Protocol;
import distsys.algo.mapreduce.UserProgram;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Lets the real master schedule tasks of given lengths, in minutes, on three workers. */
record MapReduceSchedule(List<Integer> maps, List<Integer> reduces) {

    static final int WORKERS = 3;
    private static final int FIRST_WORKER = 2;
    /** Scaled down, so that a job ends before the master misses a heartbeat. */
    private static final Duration MINUTE = Duration.ofMillis(10);

    /** Workers are counted from 0. The end is when it would finish without a crash. */
    record Execution(String task, int worker, int start, int end) {
        boolean isMap() {
            return task.startsWith("M");
        }
    }

    private final class TimedWorker extends Node<Object> {
        private final transient List<Execution> executions;

        TimedWorker(List<Execution> executions) {
            this.executions = executions;
        }

        @Override protected void start() {
            send(members().getFirst(), new Protocol.Started());
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Protocol.MapTask task -> execute(task, "M" + task.number(), maps.get(task.number()));
                case Protocol.ReduceTask task -> execute(task, "R" + task.part(), reduces.get(task.part()));
                case Protocol.Done done -> send(members().getFirst(), done);
                default -> { }
            }
        }

        private void execute(Protocol.Task task, String name, int minutes) {
            int start = (int) now().dividedBy(MINUTE);
            executions.add(new Execution(name, id().index() - FIRST_WORKER, start, start + minutes));
            after(MINUTE.multipliedBy(minutes), new Protocol.Done(task));
        }
    }

    /** The worker restarts with nothing, which the master treats like its death, but notices sooner. */
    static Fault crash(int worker, int minute) {
        return new Fault.Crash(MINUTE.multipliedBy(minute), MINUTE.multipliedBy(minute).plusMillis(1), FIRST_WORKER + worker);
    }

    /** All executions, in the order in which they start. */
    List<Execution> run(Fault... faults) {
        var executions = new ArrayList<Execution>();
        cluster(1, Master::new).with(1, () -> new UserProgram(maps.size(), reduces.size()))
                .with(WORKERS, () -> new TimedWorker(executions))
                .latency(constant(micros(1))).fault(faults).withoutFields().keeping(1)
                .run(MINUTE.multipliedBy(100)).orThrow();
        return executions;
    }
}
