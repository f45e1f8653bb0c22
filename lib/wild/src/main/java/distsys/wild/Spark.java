package distsys.wild;

import distsys.algo.mapreduce.Job;
import distsys.algo.mapreduce.Pair;
import distsys.algo.mapreduce.Split;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Spark in its standalone mode: a master and workers, each a process of this machine. A worker starts an executor for whoever has work: a
 * JVM that does its tasks. It does the lab's jobs, and its address is one for {@link distsys.Sweep#onSpark}.
 *
 * {@snippet :
 * var spark = Spark.of(2);
 * spark.kill("n2").run(new Count(), texts, 2)
 * }
 *
 * <p>It starts when it is first needed, and runs until {@link #stop()}, until another one starts, or until the notebook's kernel ends.
 *
 * <p>It accepts connections only from this machine, and requires a secret that is new each time.
 * Its jars and ours have separate class loaders, so their versions cannot clash.
 *
 * <p>For a job or a sweep, Spark receives the lambdas, and only those classes and variables of the
 * cells that the code uses. Objects of any class are sent field by field. An open file cannot be
 * sent, and the error names its variable. A sweep's {@code first}, {@code firsts} and
 * {@code shortest} search on Spark, and then run what they find in the notebook.
 */
public final class Spark {

    private static final int MOST = 8, SECRET_BYTES = 16, TO_BEGIN_SECONDS = 60, HEAP = 192;
    /** How long a map task waits before it begins: the lab's texts are short, and stand for long ones. */
    private static final long PAUSE_MILLIS = 1_000;

    private static volatile Spark running;

    private final int workers;
    /** The master, then the workers. */
    private final List<Member> members = new CopyOnWriteArrayList<>();
    private List<Integer> ports = List.of();
    private String secret = "", victim = "";
    private SparkHome home;
    private Leftovers leftovers;

    private Spark(int workers) {
        if (workers < 1 || workers > MOST) throw new IllegalArgumentException("Spark has 1 to " + MOST + " workers here, not " + workers);
        this.workers = workers;
    }

    /** A master and so many workers, n1, n2, …, of which each does one task at a time. */
    public static Spark of(int workers) {
        return new Spark(workers);
    }

    // ------------------------------------------------------------------ what it does

    /** In the next job this worker's executor is killed, as soon as it has done a task; the worker then starts another one. */
    public Spark kill(String worker) {
        number(worker);
        victim = worker;
        return this;
    }

    /** Does a job of the lab's: a map task for each text, which waits a second before it begins, and {@code parts} reduce tasks. */
    public <V> SparkRun<V> run(Job<V> job, List<Split> input, int parts) {
        return run(Store.here(), job, input, parts);
    }

    <V> SparkRun<V> run(Store store, Job<V> job, List<Split> input, int parts) {
        if (input.isEmpty() || parts < 1) throw new IllegalArgumentException("a job has at least one text and one part");
        SparkParcel.Sent sent = SparkParcel.of(new SparkTask.Counting<>(job, List.copyOf(input), parts, PAUSE_MILLIS));
        String toKill = victim;
        victim = "";
        SparkJobs driver = null;
        try {
            start(this, store);
            SparkSweep.leave(address(ports));                               // a worker has one executor's worth of memory
            var log = new SparkLog(names(), System::nanoTime);
            driver = new SparkJobs(home, settings(), leftovers, line -> {
                SparkLog.Row row = log.hear(line);
                if (row != null && row.does().equals(SparkLog.DONE) && row.who().equals(toKill) && log.kill(toKill)) killExecutor(toKill);
            });
            var result = new ArrayList<List<Pair<V>>>();
            for (byte[] part : driver.mapReduce(sent.bytes(), input.size(), parts)) result.add(pairs(part, sent.cells()));
            return SparkRun.of(log, result);
        } catch (Missing | IOException missing) {
            return SparkRun.none(missing.getMessage());
        } catch (InterruptedException stopped) {
            throw Stop.pressed();
        } finally {
            if (driver != null) driver.stop();
        }
    }

    private Path settings() throws IOException {
        var settings = new HashMap<>(access(address(ports)));
        settings.putAll(Map.of("spark.master", address(ports), "spark.app.name", "job",
                // Nobody begins before all are there: else who comes last would find all the work done.
                "spark.scheduler.minRegisteredResourcesRatio", "1.0", "spark.scheduler.maxRegisteredResourcesWaitingTime", TO_BEGIN_SECONDS
                        + "s"));
        return home.settings(settings);
    }

    @SuppressWarnings("unchecked")
    private static <V> List<Pair<V>> pairs(byte[] part, ClassLoader cells) {
        return (List<Pair<V>>) SparkArrival.home(part, cells);
    }

    /** An executor is the only process that a worker starts. */
    private void killExecutor(String worker) {
        members.get(1 + number(worker)).process.children().forEach(ProcessHandle::destroyForcibly);
    }

    /** The workers' names by their ports. */
    private Map<Integer, String> names() {
        var names = new HashMap<Integer, String>();
        for (int i = 1; i <= workers; i++) names.put(ports.get(i), "n" + i);
        return names;
    }

    private int number(String worker) {
        for (int i = 0; i < workers; i++) if (worker.equals("n" + (i + 1))) return i;
        throw new IllegalArgumentException("there is no worker " + worker + "; there is " + (workers == 1 ? "n1" : "n1 to n" + workers));
    }

    // ------------------------------------------------------------------ where it is

    /** Its master's address, for {@link distsys.Sweep#onSpark}, which says so if there is no Spark here. */
    public String address() {
        return address(Store.here());
    }

    String address(Store store) {
        try {
            start(this, store);
            return address(ports);
        } catch (Missing | IOException missing) {
            return SparkSweep.nowhere(missing.getMessage());
        }
    }

    private static String address(List<Integer> ports) {
        return "spark://" + SparkHome.HOST + ":" + ports.getFirst();
    }

    /** What somebody must know to be let in at this address; nothing if that Spark was not started here. */
    static Map<String, String> access(String address) {
        Spark here = running;
        boolean ours = here != null && !here.ports.isEmpty() && address.equals(address(here.ports));
        return ours ? Map.of("spark.authenticate", "true", "spark.authenticate.secret", here.secret) : Map.of();
    }

    // ------------------------------------------------------------------ its processes

    private static synchronized void start(Spark spark, Store store) throws Missing, IOException {
        if (running == spark && !spark.members.isEmpty() && spark.members.stream().allMatch(Member::isAlive)) return;
        if (running != null) running.stop();
        boolean complete = false;
        try {
            spark.leftovers = new Leftovers(store.folder().resolve("processes"));
            spark.leftovers.end();
            spark.home = SparkHome.in(store, 2 + 2 * spark.workers);      // master and driver; each worker has an executor
            running = spark;
            Ending.once();
            spark.begin();
            complete = true;
        } catch (InterruptedException stopped) {
            throw Stop.pressed();
        } finally {
            if (!complete) spark.stop();
        }
    }

    private void begin() throws IOException, InterruptedException, Missing {
        secret = HexFormat.of().formatHex(SecureRandom.getSeed(SECRET_BYTES));
        ports = Wires.free(workers + 1);
        String settings = home.settings(access(address(ports))).toString();
        // core/deploy/master/Master.scala, receive; core/deploy/worker/Worker.scala, handleRegisterResponse
        begin("Master: I have been elected leader", "master.Master", ports.getFirst(), settings);
        for (int i = 1; i <= workers; i++) {
            begin("Worker: Successfully registered", "worker.Worker", ports.get(i), settings, "--cores", "1", "--memory", "600m",
                    address(ports));
        }
    }

    private void begin(String ready, String type, int port, String settings, String... more) throws IOException, InterruptedException,
            Missing {
        var said = new CountDownLatch(1);
        var program = new ArrayList<>(List.of("distsys.wild.spark.SparkDaemon", "org.apache.spark.deploy." + type, "--host", SparkHome.HOST,
                "--port", Integer.toString(port), "--webui-port", "0", "--properties-file", settings));
        program.addAll(List.of(more));
        var member = new Member(home.command(HEAP, program), leftovers, line -> {
            if (line.startsWith(ready)) said.countDown();
        });
        members.add(member);
        member.process.onExit().thenRun(said::countDown);
        String name = "its " + type.replaceFirst("\\..*", "");
        if (!said.await(TO_BEGIN_SECONDS, TimeUnit.SECONDS)) throw new Missing(name + " is not ready after " + TO_BEGIN_SECONDS + " s");
        if (!member.isAlive()) throw new Missing(name + " ended at once: " + member.lastWords());
    }

    /** Ends its processes, executors included. */
    public void stop() {
        if (!ports.isEmpty()) SparkSweep.leave(address(ports));
        for (Member member : members) {
            try {
                member.kill();
            } catch (IOException kept) {
                // Its note stays on disk; the next start finds that the process is gone.
            }
        }
        members.clear();
        if (home != null) home.close();
        home = null;
    }

    /** Ends it with the JVM; a killed one cannot, but then its processes' input ends, and so do they. */
    private static final class Ending {
        static {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                Spark last = running;
                if (last != null) last.stop();
            }));
        }

        static void once() {}
    }

    @Override public String toString() {
        return "Spark " + SparkHome.VERSION + " with " + distsys.trace.Plural.of(workers, "worker")
                + (members.isEmpty() ? "; it starts when it is needed" : "");
    }
}
