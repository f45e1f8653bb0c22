package distsys.judge.workload;

import distsys.model.Copyable;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.maelstrom.Nemesis;
import distsys.run.maelstrom.Plan;
import distsys.run.maelstrom.Topologies;
import java.time.Duration;
import java.util.List;

/** How a workload is run; Maelstrom's options, and their defaults. */
public final class Options extends Copyable<Options> {

    /** A rate without a pause: each client asks again as soon as it is answered. */
    public static final double AS_FAST_AS_ANSWERS_COME = Double.POSITIVE_INFINITY;

    /** A simulated mean delay: far below any timeout, but enough for other requests to slip between a read and a write. */
    private static final Duration SIMULATED_LATENCY = Duration.ofMillis(1);

    private String workload;
    private List<String> names = Plan.names(5);
    private double rate = 5;
    private Duration time = Duration.ofSeconds(60);
    private int concurrency;
    private Duration latency = Duration.ZERO;
    private String latencyDist = "constant";
    private boolean latencyGiven, rateGiven;
    private String topology = "grid";
    private List<String> nemesis = List.of();
    private Duration interval = Duration.ofSeconds(10);
    private Nemesis.Rhythm rhythm = Nemesis.Rhythm.STEADY;
    private double availability = -1;
    private String models = "strict-serializable";
    private int keyCount;
    private int maxTxnLength = 4;
    private int maxWritesPerKey;
    private long seed = 1;
    private double reads = -1;
    private int requests;

    private Options(String workload) {
        this.workload = workload;
    }

    /** Maelstrom's defaults. */
    public static Options of(String workload) {
        var options = new Options(workload);
        options.validate();
        return options;
    }

    @Override protected void validate() {
        Workloads.require(workload);
        if (!(rate >= 0)) throw new IllegalArgumentException("rate is in operations a second, at least 0; not " + rate);
        if (time.isNegative() || time.isZero()) throw new IllegalArgumentException("the time limit is more than 0 s");
        if (latency.isNegative()) throw new IllegalArgumentException("latency is at least 0 ms");
        if (interval.isNegative() || interval.isZero()) throw new IllegalArgumentException("the nemesis interval is more than 0 s");
        if (availability > 1) throw new IllegalArgumentException("availability is total or a share from 0 to 1, not " + availability);
        if (!(reads <= 1)) throw new IllegalArgumentException("the mix is a share of requests that only look, from 0 to 1; not " + reads);
        if (reads >= 0 && !Workloads.isMixed(workload)) {
            throw new IllegalArgumentException(workload + " has one kind of request only, so there is nothing to mix");
        }
        if (requests < 0) {
            throw new IllegalArgumentException("the load ends after some requests, or with 0 only by time; not after " + requests);
        }
        if (!Topologies.NAMES.contains(topology)) {
            throw new IllegalArgumentException("there is no topology \"" + topology + "\"; there is "
                    + String.join(", ", Topologies.NAMES));
        }
        distribution(latencyDist, latency);
        Consistency.models(models);
    }

    /** Its name. */
    public String workload() {
        return workload;
    }

    /** How many. */
    public int nodes() {
        return names.size();
    }

    /** So many, called {@code n0}, {@code n1}, and so on. */
    public Options withNodes(int nodes) {
        if (nodes < 1) throw new IllegalArgumentException("a test needs at least one node, not " + nodes);
        return withNames(Plan.names(nodes));
    }

    /** What they are called. */
    public List<String> names() {
        return names;
    }

    /** @throws IllegalArgumentException if nodes cannot be called so */
    public Options withNames(List<String> names) {
        return with(copy -> copy.names = Plan.checked(names));
    }

    /** Operations a second, all clients together; 0: none, {@link #AS_FAST_AS_ANSWERS_COME}: no client pauses. */
    public double rate() {
        return rate;
    }

    public Options withRate(double rate) {
        return with(copy -> {
            copy.rate = rate;
            copy.rateGiven = true;
        });
    }

    boolean isRateGiven() {
        return rateGiven;
    }

    /** How long there is load. */
    public Duration time() {
        return time;
    }

    public Options withTime(Duration time) {
        return with(copy -> copy.time = time);
    }

    public Options withConcurrency(int concurrency) {
        return with(copy -> copy.concurrency = concurrency);
    }

    /** Of a message between nodes: its mean. */
    public Duration latency() {
        return latency;
    }

    /** {@code constant}, {@code uniform} or {@code exponential}. */
    public String latencyDist() {
        return latencyDist;
    }

    public Options withLatency(Duration latency, String dist) {
        return with(copy -> {
            copy.latency = latency;
            copy.latencyDist = dist;
            copy.latencyGiven = true;
        });
    }

    /**
     * These options with a small random delay, unless a latency was given, even one of 0. Without a delay, each request finishes in
     * virtual time before the next begins, so no race would show.
     */
    public Options simulated() {
        if (latencyGiven) return this;
        return with(copy -> {
            copy.latency = SIMULATED_LATENCY;
            copy.latencyDist = "exponential";
        });
    }

    /** Whether the latency is the one that {@link #simulated} chose. */
    public boolean hasDefaultDelay() {
        return !latencyGiven && !latency.isZero();
    }

    /** What the broadcast workload tells the nodes. */
    public String topology() {
        return topology;
    }

    public Options withTopology(String topology) {
        return with(copy -> copy.topology = topology);
    }

    /** What goes wrong; empty: nothing. */
    public List<String> nemesis() {
        return nemesis;
    }

    /** Between one trouble's beginning and its end, and again; on average, if the rhythm is random. */
    public Duration interval() {
        return interval;
    }

    /** Calm and trouble take equal turns. */
    public Options withNemesis(List<String> nemesis, Duration interval) {
        return withNemesis(nemesis, interval, Nemesis.Rhythm.STEADY);
    }

    public Options withNemesis(List<String> nemesis, Duration interval, Nemesis.Rhythm rhythm) {
        return with(copy -> {
            copy.nemesis = List.copyOf(nemesis);
            copy.interval = interval;
            copy.rhythm = rhythm;
        });
    }

    /** When faults come and go. */
    public Nemesis.Rhythm rhythm() {
        return rhythm;
    }

    /** What goes wrong, as processes and the simulator suffer it. */
    public List<Fault> faults() {
        return Nemesis.plan(nemesis, rhythm, nodes(), interval, time, seed);
    }

    /** The share of operations that must succeed; negative: any. */
    public double availability() {
        return availability;
    }

    public Options withAvailability(double availability) {
        return with(copy -> copy.availability = availability);
    }

    /** The consistency model that transactions must keep to. */
    public String models() {
        return models;
    }

    public Options withModels(String models) {
        return with(copy -> copy.models = models);
    }

    /** Keys in use at a time; 0: the workload's own number. */
    public int keyCount() {
        return keyCount;
    }

    /** Operations of a transaction, at most. */
    public int maxTxnLength() {
        return maxTxnLength;
    }

    /** Before a key is retired; 0: the workload's own number. */
    public int maxWritesPerKey() {
        return maxWritesPerKey;
    }

    public Options withKeys(int keyCount, int maxTxnLength, int maxWritesPerKey) {
        return with(copy -> {
            copy.keyCount = keyCount;
            copy.maxTxnLength = maxTxnLength;
            copy.maxWritesPerKey = maxWritesPerKey;
        });
    }

    /** Of every draw that is ours. */
    public long seed() {
        return seed;
    }

    public Options withSeed(long seed) {
        return with(copy -> copy.seed = seed);
    }

    /** The share of requests, or of the steps of transactions, that only look; negative: the workload's own mix. */
    public double reads() {
        return reads;
    }

    public Options withReads(double reads) {
        return with(copy -> copy.reads = reads);
    }

    /** The load ends after so many, if not before; 0: only time ends it. */
    public int requests() {
        return requests;
    }

    public Options withRequests(int requests) {
        return with(copy -> copy.requests = requests);
    }

    /** The delay of a message. */
    public Distribution distribution() {
        return distribution(latencyDist, latency);
    }

    private static Distribution distribution(String name, Duration mean) {
        return switch (name) {
            case "constant" -> Distribution.constant(mean);
            case "uniform" -> Distribution.uniform(Duration.ZERO, mean.multipliedBy(2));
            case "exponential" -> Distribution.exponential(mean);
            default -> throw new IllegalArgumentException("there is no latency distribution \"" + name
                    + "\"; there is constant, uniform, exponential");
        };
    }

    /** How many clients there are. */
    public int clients() {
        return concurrency > 0 ? concurrency : Workloads.needsTwoClientsPerNode(workload) ? 2 * nodes() : nodes();
    }

    /** The share that only looks. */
    double readsOr(double usual) {
        return reads < 0 ? usual : reads;
    }
}
