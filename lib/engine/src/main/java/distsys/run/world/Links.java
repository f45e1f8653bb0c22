package distsys.run.world;

import distsys.model.Machine;
import distsys.model.Sized;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.run.Uplink;
import distsys.trace.Canon;
import distsys.trace.TraceDetails.Loss;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What the network does to a message: how long it takes, whether it is lost or doubled, which links are cut or clogged. */
public final class Links {

    /** Links from one set of nodes to another, and back unless one-way; for a clog, with the time when they are free again. */
    record Between(boolean[] from, boolean[] to, boolean oneWay, long free) {
        boolean covers(int a, int b) {
            return from[a] && to[b] || !oneWay && from[b] && to[a];
        }
    }

    private final Settings settings;
    /** By directed link, when its last message arrives: for FIFO. Looked up, never iterated; so is the next. */
    private final Map<Long, Long> lastArrivals = new HashMap<>();
    /** By directed link, when the last byte handed to it has left: for bandwidth. */
    private final Map<Long, Long> lastDepartures = new HashMap<>();
    /** By card or shared link, the time that is given away. */
    private final Map<Long, Lane> lanes = new HashMap<>();
    /** By directed link, how much longer it is than others: found once. */
    private final Map<Long, Long> distances = new HashMap<>();
    /** Some machine has a card that takes time, or some link is shared. */
    private final boolean narrow;
    /** When the first byte of the message that is on its way has passed the last place; see {@link #pass}. */
    private long first;
    private final List<Between> cuts = new ArrayList<>();
    private final List<Between> clogs = new ArrayList<>();
    private final List<Fault.Delays> delays = new ArrayList<>();
    private final List<Fault.Weather> weather = new ArrayList<>();
    private final int clients;
    private final Distribution latency;
    /** In nanoseconds; negative if the latency varies. */
    private final long constantLatency;
    /** Nothing but its latency and the weather delays a message: so it is in most runs, and each message asks. */
    private boolean plain;
    private boolean calm;
    private double loss, duplication;
    private long delay;

    public Links(Settings settings) {
        this(settings, Integer.MAX_VALUE);
    }

    /** @param clients from this index on no network lies between a node and the others */
    public Links(Settings settings, int clients) {
        this.settings = settings;
        this.clients = clients;
        this.latency = settings.latency();
        this.constantLatency = latency.isConstant() ? latency.least() : -1;
        this.narrow = !settings.uplinks().isEmpty() || settings.machines().stream().anyMatch(m -> m.card() > 0);
        settings.faults().forEach(this::delay);
        reckon();
        simplify();
    }

    /** Heeds a fault that makes messages late, also one that was chosen while the run went on. Of others it knows nothing. */
    public final void delay(Fault fault) {
        if (fault instanceof Fault.Delays some) delays.add(some);
        simplify();
    }

    /** Whether it loses no message now, doubles none, and no link is cut: so it is in most runs, and then nothing else need be asked of it. */
    public boolean isCalm() {
        return calm;
    }

    /** Whether the message with this key is lost. */
    private boolean loses(long key) {
        return loss > 0 && Distribution.unit(Purpose.LOSS.draw(key)) < loss;
    }

    /** Why the message with this key, which leaves now, will not arrive; null if nothing is against it yet. */
    public Loss lossOnSending(int from, int to, long key) {
        return cut(from, to) ? Loss.PARTITION : loses(key) ? Loss.NETWORK : null;
    }

    /** Whether the message with this key arrives twice. */
    public boolean doubles(long key) {
        return duplication > 0 && Distribution.unit(Purpose.DUPLICATION.draw(key)) < duplication;
    }

    /** Whether no network lies between the two: a node and itself, or a client and anybody. */
    public boolean near(int from, int to) {
        return from == to || from >= clients || to >= clients;
    }

    /** When the message with this key, sent at {@code now}, arrives, if its ends add {@code extra}. */
    public long arrival(int from, int to, long now, long extra, long key, Object msg) {
        if (near(from, to)) return now;
        long takes = constantLatency >= 0 ? constantLatency : latency.nanos(Purpose.LATENCY.draw(key));
        return plain ? Math.addExact(now + extra + delay, takes) : delayed(from, to, now, extra, takes, msg);
    }

    /** With all that may delay it: apart, so that the method above stays small enough to become part of its callers. */
    private long delayed(int from, int to, long now, long extra, long takes, Object msg) {
        if (!settings.distances().isEmpty()) extra += distances.computeIfAbsent(link(from, to), any -> distance(from, to));
        long leaves = settings.bandwidth() > 0 ? departure(from, to, now, msg) : now;
        long at = narrow ? carried(from, to, now, leaves, Math.addExact(extra + delay, takes), bytes(msg))
                : Math.addExact(leaves + extra + delay, takes);
        for (Fault.Delays some : delays) at += some.delay(from, to, Canon.name(msg.getClass()), now);
        for (Between clog : clogs) if (clog.covers(from, to)) at = Math.max(at, clog.free());
        return settings.fifo() ? lastArrivals.merge(link(from, to), at, Math::max) : at;
    }

    private long distance(int from, int to) {
        return settings.distances().stream().filter(d -> d.parts(from, to)).mapToLong(d -> d.by().toNanos()).sum();
    }

    /** A link sends one message after the other, each as long as its size takes. */
    private long departure(int from, int to, long now, Object msg) {
        long takes = Machine.nanos(bytes(msg), settings.bandwidth());
        return lastDepartures.merge(link(from, to), now + takes, (busy, fresh) -> Math.max(busy, now) + takes);
    }

    /**
     * Through the sender's card, the links that are shared, and the receiver's card. A message is in several of them at once, so the narrowest
     * says how long it takes.
     */
    private long carried(int from, int to, long now, long leaves, long latency, long bytes) {
        first = leaves;
        long last = pass(from, bytes, settings.machine(from).card(), now, leaves);
        for (int i = 0; i < settings.uplinks().size(); i++) {
            Uplink shared = settings.uplinks().get(i);
            boolean out = shared.side().contains(from);
            if (out != shared.side().contains(to)) last = pass(-1L - 2L * i - (out ? 1 : 0), bytes, shared.rate(), now, last);
        }
        first += latency;
        return pass(link(1, to), bytes, settings.machine(to).card(), now, last + latency);
    }

    /** @param last when the last byte comes there @return when it has passed */
    private long pass(long place, long bytes, double rate, long now, long last) {
        if (rate == 0) return last;
        Lane lane = lanes.computeIfAbsent(place, any -> new Lane());
        lane.forget(now);
        first = lane.free(first);
        return Math.max(last, lane.take(first, Machine.nanos(bytes, rate)));
    }

    private static long link(int from, int to) {
        return ((long) from << 32) | to;
    }

    /** Why the network drops a message that would arrive now; null if it does not. Simulated and live runs both ask only this. */
    public Loss lossOnArrival(int from, int to) {
        return !calm && cut(from, to) ? Loss.PARTITION : null;
    }

    /** Whether a message cannot pass from one node to another now. */
    public boolean cut(int from, int to) {
        if (cuts.isEmpty()) return false;
        for (Between cut : cuts) if (cut.covers(from, to)) return true;
        return false;
    }

    void cut(Between links) {
        cuts.add(links);
        calm = false;
    }

    void heal(Between links) {
        cuts.remove(links);
        reckon();
    }

    private void simplify() {
        plain = settings.bandwidth() == 0 && !narrow && !settings.fifo() && delays.isEmpty() && clogs.isEmpty()
                && settings.distances().isEmpty();
    }

    void clog(Between links) {
        clogs.add(links);
        simplify();
    }

    void unclog(Between links) {
        clogs.remove(links);
        simplify();
    }

    void worsen(Fault.Weather w) {
        weather.add(w);
        reckon();
    }

    void improve(Fault.Weather w) {
        weather.remove(w);
        reckon();
    }

    private void reckon() {
        double kept = 1 - settings.loss(), single = 1 - settings.duplication();
        delay = 0;
        for (Fault.Weather w : weather) {
            kept *= 1 - w.loss();
            single *= 1 - w.duplication();
            delay += w.delay().toNanos();
        }
        // Exactly what was set when the weather is fair: 1 - (1 - p) is not p in floating point.
        loss = weather.isEmpty() ? settings.loss() : 1 - kept;
        duplication = weather.isEmpty() ? settings.duplication() : 1 - single;
        calm = cuts.isEmpty() && loss == 0 && duplication == 0;
    }

    private static long bytes(Object msg) {
        return Sized.bytes(msg, Canon::text);
    }
}
