package distsys.judge.source;

import com.sun.management.OperatingSystemMXBean;
import distsys.run.Thrown;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import jdk.jshell.execution.DirectExecutionControl;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionEnv;

/**
 * Runs what JShell compiles in this process, where the agent counts its steps, as the notebook's kernel does. JShell's own local engine
 * would rewrite each class, and of two of the learner's that meet in a variable it knows only one.
 */
public final class Here implements Engine {

    /**
     * Processor time, in seconds: for a statement that only tries the answer out, and for all statements of one kind together. The kernel
     * has run them once, at most for {@link distsys.model.Steps#CELL_BUDGET} steps each.
     */
    private static final long TRIAL = 3, ALL = 90;
    /** So many times as long may somebody wait who does nothing meanwhile. */
    private static final int IDLE = 5;
    private static final long LOOK = 100;

    private final OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    /** Nanoseconds. Experiments have an account of their own, so that slow ones cannot starve the statements that the class needs. */
    private final AtomicLong forTrials = new AtomicLong(TimeUnit.SECONDS.toNanos(ALL)), forOthers = new AtomicLong(forTrials.get());
    private AtomicLong left = forOthers;
    private long allowed = left.get();
    private boolean spent;

    @Override public void allow(boolean trial) {
        left = trial ? forTrials : forOthers;
        allowed = trial ? Math.min(left.get() / 8, TimeUnit.SECONDS.toNanos(TRIAL)) : left.get();
        spent = false;
    }

    @Override public boolean isSpent() {
        return spent;
    }

    @Override public boolean hasTaken() {
        return Arrival.hasTaken();
    }

    @Override public String name() {
        return "here";
    }

    @Override public ExecutionControl generate(ExecutionEnv env, Map<String, String> parameters) {
        return new DirectExecutionControl() {
            @Override protected String invoke(Method statement) throws Exception {
                // A statement takes the meter of its thread for itself; this one's is in use.
                var task = new FutureTask<>(() -> super.invoke(statement));
                var thread = new Thread(null, task, "cell");
                thread.start();
                long began = system.getProcessCpuTime(), worked = 0, idle = 0;
                try {
                    while (true) {
                        try {
                            return task.get(LOOK, TimeUnit.MILLISECONDS);
                        } catch (TimeoutException working) {
                            long before = worked;
                            worked = system.getProcessCpuTime() - began;
                            // On a busy machine it is slow, but it still gets some of the processor between two looks.
                            if (worked == before) idle += TimeUnit.MILLISECONDS.toNanos(LOOK);
                            if (worked < allowed && idle < IDLE * allowed) continue;
                            spent = true;
                            thread.interrupt();         // instrumented code and the library's engines end at their next look
                        }
                    }
                } catch (ExecutionException e) {
                    throw Thrown.again(e.getCause());
                } finally {
                    left.set(Math.max(TimeUnit.SECONDS.toNanos(1), left.get() - (system.getProcessCpuTime() - began)));
                }
            }
        };
    }
}
