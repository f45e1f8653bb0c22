package distsys.exercise.memcache;

import distsys.algo.memcache.Cache;
import distsys.algo.memcache.Database;
import distsys.algo.memcache.Web;
import distsys.judge.grade.Trial;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.MessageText;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * Web servers read and change a few keys through one cache of the learner's class. Everything is read off the trace, in the order in which
 * it happened.
 */
final class Traffic {

    /** So long an ordinary run lasts. */
    static final Duration END = Duration.ofSeconds(3);

    /** A message that the cache got or sent, and the web server at the other end. What it has no number for is 0. */
    record Said(Event event, String type, NodeId other, int key, long value, long token) {
        Map.Entry<Integer, Long> entry() {
            return Map.entry(key, value);
        }
    }

    private record Next() {}

    /** Reads and writes now and then, and reads once more when all is quiet. */
    private static final class Visitor extends Web {
        private final int keys, actions, pace;
        private int done;

        Visitor(int keys, int actions, int pace) {
            this.keys = keys;
            this.actions = actions;
            this.pace = pace;
        }

        @Override protected void start() {
            boolean first = id().index() == 2;                              // it may get a lease, and then crash
            after(random().delay(Duration.ofMillis(1), Duration.ofMillis(first ? 2 : 40)).dividedBy(pace), new Next());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Next)) {
                super.receive(from, message);
                return;
            }
            if (done > 0 && done < actions && random().nextInt(4) == 0) write(random().nextInt(keys));
            else read(random().nextInt(keys));
            if (++done < actions) after(random().delay(Duration.ZERO, Duration.ofMillis(30)).dividedBy(pace), new Next());
            else if (done == actions) after(Cache.LEASE.multipliedBy(2), new Next());
        }
    }

    final Trace trace;
    /** What the cache got and sent, in order. */
    final List<Said> all = new ArrayList<>();

    private Traffic(Trial<Cache> trial, Script script, Settings settings) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>(List.of(trial.nodes()));
        IntStream.range(0, Script.SERVERS).forEach(server -> nodes.add(() -> script.actor(server)));
        trace = trial.run(settings.withUntil(script.end()).withLatency(Distribution.constant(Script.LINK)), nodes).trace();
        var deletions = new HashMap<Long, Long>();
        read(trace.nodes().getFirst(), deletion -> Script.FIRST + deletions.merge(deletion.message().number("key"), 1L, Long::sum));
    }

    private Traffic(Trial<Cache> trial) {
        Keyed draws = trial.draws(1);
        int keys = 1 + draws.nextInt(2), webs = 2 + draws.nextInt(3);
        int pace = trial.draws(2).chance(0.15) ? 200 : 1;                   // a hot key has several leases within a millisecond
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(() -> new Database(Duration.ZERO));
        nodes.add(trial.nodes());
        for (int i = 0; i < webs; i++) nodes.add(() -> new Visitor(keys, trial.length(), pace));
        var faults = new ArrayList<Fault>();
        if (draws.nextInt(2) == 0) faults.add(new Fault.Crash(Duration.ofMillis(5 + draws.nextInt(12)), null, 2));
        if (draws.nextInt(3) == 0) {
            // What a server has asked for comes only when its lease is over.
            Duration at = Duration.ofMillis(5 + draws.nextInt(30));
            faults.add(new Fault.Clog(at, at.plus(Cache.LEASE).plusMillis(draws.nextInt(60)), List.of(0), List.of(3)));
        }
        var latency = Distribution.exponential(Duration.ofMillis(1).dividedBy(pace), Duration.ofMillis(8).dividedBy(pace));
        trace = trial.run(trial.settings().withUntil(END).withFaults(faults).withLatency(latency), nodes).trace();
        read(trace.nodes().get(1), this::written);
    }

    static Traffic of(Trial<Cache> trial) {
        return trial.once("traffic", () -> new Traffic(trial));
    }

    static Traffic scripted(Trial<Cache> trial) {
        return trial.once("scripted", () -> new Traffic(trial, Script.drawn(trial), trial.settings()));
    }

    static Traffic crowded(Trial<Cache> trial) {
        // With a thousand leases, recording the cache's fields would take most of the time.
        return new Traffic(trial, Script.crowded(), trial.settings().withEvents(Settings.KEEP).withKeep(Settings.KEEP, false));
    }

    /** @param written the value whose writing led to a deletion; it is asked once for each, in order */
    private void read(NodeId cache, ToLongFunction<Event> written) {
        for (Event e : trace.events()) {
            boolean got = e.kind() == Kind.DELIVER && cache.equals(e.to()), sent = e.kind() == Kind.SEND && cache.equals(e.from());
            if (!got && !sent) continue;
            MessageText message = e.message();
            if (!message.has("key")) continue;
            long value = e.type().equals("Delete") ? written.applyAsLong(e) : number(message, "value");
            all.add(new Said(e, e.type(), got ? e.from() : e.to(), (int) message.number("key"), value, number(message, "token")));
        }
    }

    private static long number(MessageText message, String field) {
        return message.has(field) ? message.number(field) : 0;
    }

    /** The value whose writing led to this deletion: the web server had just heard it from the database. */
    private long written(Event deletion) {
        for (long seq = deletion.cause(); ; seq--) {
            Event e = trace.event(seq);
            if (e.node() == null || !e.node().equals(deletion.from()) || !e.kind().runsHandler()) continue;
            return e.message().number("value");
        }
    }
}
