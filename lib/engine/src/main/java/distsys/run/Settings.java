package distsys.run;

import distsys.model.Copyable;
import distsys.model.Machine;
import distsys.trace.Plural;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Everything but the program that a simulated run depends on. */
public final class Settings extends Copyable<Settings> {

    /** Ends every run that would not end by itself. */
    public static final long EVENTS = 1_000_000;

    /** More than anybody looks at, little enough for a small machine. */
    public static final int KEEP = 100_000;

    /** A calm network: 1–10 ms, nothing lost, clocks that agree. */
    public static final Settings DEFAULT = new Settings();

    private long seed = 1;
    private Distribution latency = Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(10));
    private double loss, duplication;
    private boolean fifo;
    private double bandwidth;
    private List<Machine> machines = List.of();
    private List<Uplink> uplinks = List.of();
    private List<Distance> distances = List.of();
    private Duration skew = Duration.ZERO;
    private double drift;
    private List<Fault> faults = List.of();
    private Set<Integer> clients = Set.of();
    private Duration until;
    private long events = EVENTS;
    private boolean hasOwnBudget, changing;
    private int keep = KEEP;
    private boolean states = true;
    private boolean strict;

    private Settings() {}

    @Override protected void validate() {
        probability("loss", loss);
        probability("duplication", duplication);
        if (!(bandwidth >= 0)) throw new IllegalArgumentException("bandwidth is in bytes a second, at least 0; not " + bandwidth);
        if (skew.isNegative()) throw new IllegalArgumentException("skew is a distance between clocks, so at least 0");
        if (!(drift >= 0 && drift < 1)) throw new IllegalArgumentException("drift is a share in [0, 1), such as 1e-4; not " + drift);
        if (until != null && until.isNegative()) {
            throw new IllegalArgumentException("a run cannot end before it begins: " + Times.text(until));
        }
        if (events < 1) throw new IllegalArgumentException("a run needs a budget of at least one event");
    }

    /** Of every draw. */
    public long seed() {
        return seed;
    }

    public Settings withSeed(long seed) {
        return with(copy -> copy.seed = seed);
    }

    /** One-way delay of a message. */
    public Distribution latency() {
        return latency;
    }

    public Settings withLatency(Distribution latency) {
        return with(copy -> copy.latency = latency);
    }

    /** Probability that a message is lost. */
    public double loss() {
        return loss;
    }

    public Settings withLoss(double loss) {
        return with(copy -> copy.loss = loss);
    }

    /** Probability that a message arrives twice. */
    public double duplication() {
        return duplication;
    }

    public Settings withDuplication(double duplication) {
        return with(copy -> copy.duplication = duplication);
    }

    /** Whether messages of one link arrive in the order they were sent. */
    public boolean fifo() {
        return fifo;
    }

    public Settings withFifo(boolean fifo) {
        return with(copy -> copy.fifo = fifo);
    }

    /** Whether a message that was changed after it was sent arrives as it is now, for a check that judges this itself; else it ends the run. */
    public boolean changing() {
        return changing;
    }

    public Settings withChanging(boolean changing) {
        return with(copy -> copy.changing = changing);
    }

    /** Bytes a second that a link carries, a message being as long as its canonical text; 0: no limit. */
    public double bandwidth() {
        return bandwidth;
    }

    public Settings withBandwidth(double bandwidth) {
        return with(copy -> copy.bandwidth = bandwidth);
    }

    /** What the nodes run on, by index; those that are not there have a {@link Machine#PLAIN} one. */
    public List<Machine> machines() {
        return machines;
    }

    /** What this node runs on. */
    public Machine machine(int index) {
        return index < machines.size() ? machines.get(index) : Machine.PLAIN;
    }

    public Settings withMachines(List<Machine> machines) {
        return with(copy -> copy.machines = List.copyOf(machines));
    }

    /** Links that many nodes share. */
    public List<Uplink> uplinks() {
        return uplinks;
    }

    public Settings withUplinks(List<Uplink> uplinks) {
        return with(copy -> copy.uplinks = List.copyOf(uplinks));
    }

    /** Which nodes are far from which. */
    public List<Distance> distances() {
        return distances;
    }

    public Settings withDistances(List<Distance> distances) {
        return with(copy -> copy.distances = List.copyOf(distances));
    }

    /** No two clocks start further apart than this. */
    public Duration skew() {
        return skew;
    }

    public Settings withSkew(Duration skew) {
        return with(copy -> copy.skew = skew);
    }

    /** Each clock runs faster or slower than true time by at most this share (Lamport's κ). */
    public double drift() {
        return drift;
    }

    public Settings withDrift(double drift) {
        return with(copy -> copy.drift = drift);
    }

    /** What goes wrong, and when. */
    public List<Fault> faults() {
        return faults;
    }

    public Settings withFaults(List<Fault> faults) {
        return with(copy -> copy.faults = List.copyOf(faults));
    }

    /** With these faults after those it has. */
    public Settings withMore(List<? extends Fault> more) {
        var all = new ArrayList<Fault>(faults);
        all.addAll(more);
        return withFaults(all);
    }

    /** The indices of the nodes that were added as clients. The trace names them; nothing that happens depends on it. */
    public Set<Integer> clients() {
        return clients;
    }

    public Settings withClients(Collection<Integer> clients) {
        return with(copy -> copy.clients = Set.copyOf(clients));
    }

    /** The run ends at this time; null: when nothing is left to happen. */
    public Duration until() {
        return until;
    }

    public Settings withUntil(Duration until) {
        return with(copy -> copy.until = until);
    }

    /** The run ends after this many events. */
    public long events() {
        return events;
    }

    public Settings withEvents(long events) {
        return with(copy -> {
            copy.events = events;
            copy.hasOwnBudget = true;
        });
    }

    /** Whether somebody has chosen the budget of events. */
    public boolean hasOwnBudget() {
        return hasOwnBudget;
    }

    /** How many events the trace keeps, from the start; 0: digest only. */
    public int keep() {
        return keep;
    }

    /** Whether the trace keeps the nodes' fields. */
    public boolean states() {
        return states;
    }

    public Settings withKeep(int keep, boolean states) {
        return with(copy -> {
            copy.keep = keep;
            copy.states = states;
        });
    }

    /** Whether the digest covers payloads. */
    public boolean strict() {
        return strict;
    }

    public Settings withStrict(boolean strict) {
        return with(copy -> copy.strict = strict);
    }

    /** Each kind of machine once, and how many of them there are. */
    private String sizes() {
        var count = new LinkedHashMap<Machine, Integer>();
        for (Machine m : machines) count.merge(m, 1, Integer::sum);
        return String.join("; ", count.entrySet().stream().map(e -> e.getValue() + " × " + words(e.getKey())).toList());
    }

    private static String words(Machine m) {
        return Plural.of(m.cores(), "core") + (m.speed() == 1 ? "" : " of speed " + Times.number(m.speed())) + ", " + Plural.of(m.disks(), "disk")
                + (m.card() == 0 ? "" : ", " + Times.number(m.card()) + " B/s");
    }

    private static void probability(String name, double p) {
        if (!(p >= 0 && p <= 1)) throw new IllegalArgumentException(name + " is a probability, so between 0 and 1; not " + p);
    }

    /** In words, only what is out of the ordinary; what a reader needs to run it again. */
    public Map<String, String> words() {
        var words = new LinkedHashMap<String, String>();
        words.put("seed", Long.toString(seed));
        words.put("latency", latency.toString());
        if (loss > 0) words.put("loss", Double.toString(loss));
        if (duplication > 0) words.put("duplication", Double.toString(duplication));
        if (fifo) words.put("links", "FIFO");
        if (bandwidth > 0) words.put("bandwidth", Times.number(bandwidth) + " B/s");
        if (machines.stream().anyMatch(m -> !m.equals(Machine.PLAIN))) words.put("machines", sizes());
        if (!uplinks.isEmpty()) words.put("uplinks", String.join(", ", uplinks.stream().map(u -> Times.number(u.rate()) + " B/s").toList()));
        if (!distances.isEmpty()) words.put("distances", String.join(", ", distances.stream().map(d -> Times.text(d.by())).distinct().toList()));
        if (!skew.isZero()) words.put("skew", "up to " + Times.text(skew));
        if (drift > 0) words.put("drift", Double.toString(drift));
        if (!faults.isEmpty()) words.put("faults", Integer.toString(faults.size()));
        return words;
    }
}
