package distsys.wild;

import distsys.run.ProcessTree;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** A driver of Spark's, in a JVM of its own, which is given one job after the other. */
final class SparkJobs {

    private static final int PARTS = 1, MAP_REDUCE = 2;
    /** With less than 450 MB Spark refuses to start (core/memory/UnifiedMemoryManager.scala). */
    private static final int HEAP = 640;

    /** Lines of a stack trace: they say less than the one above them. */
    private static final Pattern STACK = Pattern.compile("\\s|\\.\\.\\. |Caused by|Driver stacktrace");

    private final Process driver;
    private final Leftovers leftovers;
    private final DataOutputStream jobs;
    private final DataInputStream answers;
    private volatile String last = "it said nothing";

    /**
     * Starts it, and waits until it is ready.
     *
     * @param settings a file, which names the master, too
     * @param log      gets each line of its log
     */
    SparkJobs(SparkHome home, Path settings, Leftovers leftovers, Consumer<String> log) throws IOException, InterruptedException, Missing {
        this.leftovers = leftovers;
        driver = new ProcessBuilder(home.command(HEAP,
                List.of("distsys.wild.spark.SparkDriver", settings.toString(), System.getProperty("java.class.path")))).start();
        leftovers.remember(driver.toHandle());
        Thread.ofVirtual().start(() -> read(log));
        jobs = new DataOutputStream(new BufferedOutputStream(driver.getOutputStream()));
        answers = new DataInputStream(new BufferedInputStream(driver.getInputStream()));
        awaited(answers::readInt);
    }

    private void read(Consumer<String> log) {
        ProcessTree.readLines(driver.errorReader(), line -> {
            if (!line.isBlank() && !STACK.matcher(line).lookingAt()) last = line.strip();
            log.accept(line);
        });
    }

    boolean isAlive() {
        return driver.isAlive();
    }

    /** What comes of parts 0, 1, … of this job, in their order. */
    List<byte[]> parts(byte[] job, int parts) throws InterruptedException, Missing {
        return awaited(() -> done(PARTS, parts, 0, job));
    }

    /** What comes of the reduce tasks, in their order. */
    List<byte[]> mapReduce(byte[] job, int maps, int reduces) throws InterruptedException, Missing {
        return awaited(() -> done(MAP_REDUCE, maps, reduces, job));
    }

    private List<byte[]> done(int kind, int first, int second, byte[] job) throws IOException {
        jobs.writeInt(kind);
        jobs.writeInt(first);
        jobs.writeInt(second);
        jobs.writeInt(job.length);
        jobs.write(job);
        jobs.flush();
        var all = new ArrayList<byte[]>();
        for (int left = answers.readInt(); left > 0; left--) all.add(answers.readNBytes(answers.readInt()));
        return all;
    }

    /** A pipe cannot be interrupted, so another thread reads it. Whoever is interrupted has no use for the driver any more. */
    private <T> T awaited(Callable<T> answer) throws InterruptedException, Missing {
        var task = new FutureTask<>(answer);
        Thread.ofVirtual().start(task);
        boolean answered = false;
        try {
            T result = task.get();
            answered = true;
            return result;
        } catch (ExecutionException gone) {
            throw new Missing("its driver has ended: " + last);
        } finally {
            if (!answered) stop();
        }
    }

    /** Ends it at once; its executors end when they notice. */
    void stop() {
        ProcessTree.killAndWait(driver);
        try {
            leftovers.forget(driver.toHandle());
        } catch (IOException kept) {
            // Its note stays on disk; the next start finds that the process is gone.
        }
    }
}
