package distsys.exercise.replica;

import distsys.model.Draws;
import distsys.run.Fault;
import distsys.run.sim.Steering;
import distsys.trace.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The faults that an {@link Adversary} can cause, each beginning now. Servers are given by their indexes. */
final class Disruptions {

    /** For each link. */
    private static final int MOST_LOST = 16;

    private final Steering simulation;
    private final Draws draws;
    private final List<Integer> all;
    private final List<Fault.Cut> cuts = new ArrayList<>();
    /** In nanoseconds, by server. */
    private final long[] downUntil;
    private final List<Event> sent = new ArrayList<>();
    /** By the number of the send. */
    private final Map<Long, Event> undelivered = new LinkedHashMap<>();

    Disruptions(Steering simulation, Draws draws, int size) {
        this.simulation = simulation;
        this.draws = draws;
        all = IntStream.range(0, size).boxed().toList();
        downUntil = new long[size];
    }

    List<Integer> all() {
        return all;
    }

    List<Integer> allBut(List<Integer> servers) {
        return all.stream().filter(server -> !servers.contains(server)).toList();
    }

    /** Ends all cuts. */
    void heal() {
        cuts.forEach(simulation::heal);
        cuts.clear();
    }

    void cut(List<Integer> from, List<Integer> to, boolean oneWay) {
        if (from.isEmpty() || to.isEmpty()) return;
        var cut = new Fault.Cut(now(), null, from, to, oneWay);
        cuts.add(cut);
        simulation.inject(cut);
    }

    /** Cuts all links between these servers. */
    void isolate(List<Integer> servers) {
        for (int i = 1; i < servers.size(); i++) cut(servers.subList(0, i), servers.subList(i, i + 1), false);
    }

    /** Crashes those of the servers that are up, and restarts them: between two handlers, or {@code inside} their next ones. */
    void reboot(List<Integer> servers, boolean inside) {
        for (int server : servers) {
            if (inside) {
                crashInside(server, 40, draws.nextInt(4));
            } else if (downUntil[server] < simulation.now()) {
                simulation.inject(new Fault.Crash(now(), down(server, 1 + draws.nextInt(5)), server));
            }
        }
    }

    /** The server crashes after this many sends and syncs, if it gets that far within this many milliseconds, and restarts at their end. */
    void crashInside(int server, int millis, int effects) {
        if (downUntil[server] >= simulation.now()) return;
        simulation.inject(new Fault.CrashInside(now(), down(server, millis), server, effects));
    }

    /** Returns when the server will be back. */
    private Duration down(int server, int millis) {
        Duration back = now().plusMillis(millis);
        downUntil[server] = back.toNanos();
        return back;
    }

    /** Notes a message between two servers for {@link #replay}. */
    void remember(Event send) {
        sent.add(send);
        undelivered.put(send.seq(), send);
    }

    void hasArrived(Event delivery) {
        undelivered.remove(delivery.cause());
    }

    /** The latest messages that were lost on these links arrive now, in order, and once. */
    void deliverLost(List<Integer> from, List<Integer> to) {
        List<Event> lost = undelivered.values().stream().filter(e -> from.contains(e.from().index()) && to.contains(e.to().index()))
                .toList();
        for (int i = Math.max(0, lost.size() - MOST_LOST * from.size() * to.size()); i < lost.size(); i++) {
            simulation.duplicate(lost.get(i), Duration.ofNanos(1_000L * (i + 1)));
        }
    }

    /** Duplicates of up to {@code most} earlier messages of these senders reach this server, at random times {@code within} this long. */
    void replay(List<Integer> senders, int server, int most, Duration within) {
        // The first send of each distinct message: heartbeats would otherwise crowd out the rest.
        var distinct = new LinkedHashMap<String, Event>();
        for (Event send : sent) {
            if (send.to().index() != server || !senders.contains(send.from().index())) continue;
            distinct.putIfAbsent(send.from() + simulation.events().get((int) send.seq()).payload(), send);
        }
        List<Event> earlier = draws.shuffled(List.copyOf(distinct.values()));
        for (Event send : earlier.subList(0, Math.min(most, earlier.size()))) {
            simulation.duplicate(send, draws.delay(Duration.ofNanos(1_000), within));
        }
    }

    private Duration now() {
        return Duration.ofNanos(simulation.now());
    }
}
