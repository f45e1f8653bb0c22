package distsys.exercise.replica;

import distsys.model.Draws;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/**
 * Steers a Raft of any design through a list of steps, which its methods append before the run begins.
 *
 * <p>Timers fire only when a step lets them, and only the servers that a step names can hear each other. So the director decides who
 * stands for election, and a candidate or a leader stays one for as long as it hears nothing. A group is a list of servers, of which the
 * first acts. A step that an answer does not go along with changes the story, but never the verdict on what does happen.
 */
final class Director extends Adversary {

    /** Milliseconds: for what is in flight to arrive, for all replies too, and for another heartbeat. */
    private static final int IN_FLIGHT = 4, REPLIES = 25, HEARTBEAT = 75;
    /** Milliseconds within which an election timeout expires. */
    static final int TIMEOUT = 350;
    /** Milliseconds within which a crash happens: two round trips. */
    private static final int CRASH = 12;
    private static final int NOBODY = -1;

    /** The events that end a step before its time is up. */
    record Cue(int count, Predicate<Event> counts) {

        static final Cue NEVER = new Cue(1, _ -> false);
        static final Cue WIN = new Cue(1, Adversary::isWin);

        /** When these servers have sent this many messages to the first of them, which do not all arrive. */
        static Cue replies(int count, List<Integer> group) {
            return new Cue(count, e -> e.kind() == Kind.SEND && e.to().index() == group.getFirst() && group.contains(e.from().index()));
        }

        static Cue commit(int server) {
            return new Cue(1, e -> Seen.committedIndex(e) > 0 && e.node().index() == server);
        }

        /** When this server takes or installs one. */
        static Cue snapshot(int server) {
            return new Cue(1, e -> (Seen.onDisk(e) >= 0 || Seen.line(e).startsWith("installed ")) && e.node().index() == server);
        }
    }

    private final Queue<Runnable> steps = new ArrayDeque<>();
    private final IntConsumer ask;
    /** The server that is to crash during the next step. */
    private int victim = NOBODY;
    private int mostEffects;
    /** Their timers may fire once they have received a message. */
    private List<Integer> followers = List.of();
    private List<Integer> connected = List.of();
    private boolean hasWinner;
    private int lastCommitted;

    /** @param ask sends a new note to this server */
    Director(Draws draws, int size, IntConsumer ask) {
        super(draws, size);
        this.ask = ask;
    }

    @Override void begin() {
        next();
    }

    @Override void observe(Event e) {
        hasWinner |= isWin(e);
        lastCommitted = Math.max(lastCommitted, Seen.committedIndex(e));
        // The leader's message has reset the election timer, and some answers need another timer to sync or to reply.
        if (e.kind() == Kind.DELIVER && followers.contains(e.node().index())) simulation.releaseTimers(e.node().index());
    }

    /** The first server stands until it wins, and then reaches nobody. If nobody wins, the run ends. */
    void elect(List<Integer> group) {
        steps.add(() -> campaign(group, () -> {
            // Voters may stay loyal to their leader until their own timeouts have expired, or need a timer to reply.
            connect(List.of());
            disrupt.isolate(disrupt.all());
            group.forEach(simulation::releaseTimers);
            await(TIMEOUT, _ -> false, () -> {
                campaign(group, () -> await(1, _ -> false, null));
                followers = group;
            });
        }));
    }

    private void campaign(List<Integer> group, Runnable otherwise) {
        hasWinner = false;
        connect(group);
        holdTimers();
        simulation.releaseTimers(group.getFirst());
        await(2 * TIMEOUT, Adversary::isWin, () -> {
            if (hasWinner) interrupt(group);
            else otherwise.run();
        });
    }

    /** The first server's timers fire until it sends something, to which the others reply. */
    void timeOut(List<Integer> group, Cue end) {
        steps.add(() -> {
            connect(group);
            fire(group.getFirst(), () -> until(REPLIES, end, group));
        });
    }

    /**
     * The first server's timer fires, and its last round of requests does not arrive.
     *
     * @param rounds 1, or 2 if it is to hear replies first, as with pre-vote or before a leader sends what a follower lacks
     */
    void stand(List<Integer> group, int rounds) {
        int candidate = group.getFirst();
        steps.add(() -> {
            connect(group);
            fire(candidate, () -> {
                if (rounds == 1) interrupt(group);
                else until(REPLIES, new Cue(1, e -> isSendOf(candidate, e)), group);
            });
        });
    }

    /** This server's timers fire for this many milliseconds, in which it hears nobody. A leader may step down. */
    void leaveAlone(int server, int millis) {
        steps.add(() -> {
            connect(List.of(server));
            simulation.releaseTimers(server);
            await(millis, _ -> false, this::next);
        });
    }

    /** The client gives notes to this server while it reaches nobody. */
    void notes(int server, int count) {
        notes(List.of(server), count);
    }

    /** The client gives notes to the first server. */
    void notes(List<Integer> group, int count) {
        if (count > 0) steps.add(() -> give(group, count));
    }

    /** This server, which has committed its whole log, gets enough notes to reach the next snapshot. */
    void notesUpToSnapshot(int server) {
        steps.add(() -> give(List.of(server), Snapshots.FULL - lastCommitted % Snapshots.FULL));
    }

    private void give(List<Integer> group, int notes) {
        connect(group);
        for (int i = 0; i < notes; i++) ask.accept(group.getFirst());
        simulation.releaseTimers(size);
        await(REPLIES, e -> e.kind() == Kind.DELIVER && !isServer(e.from()), () -> await(2 * IN_FLIGHT, _ -> false, this::next));
    }

    /** The first server sends heartbeats to the others, and hears their replies. */
    void lead(List<Integer> group, Cue end) {
        steps.add(() -> {
            connect(group);
            fire(group.getFirst(), () -> {
                simulation.releaseTimers(group.getFirst());
                followers = draws.chance(0.8) ? group : List.of();
                until(HEARTBEAT, end, group);
            });
        });
    }

    /** The first server's lost messages arrive now, as does its next heartbeat. All replies are lost. */
    void leadUnanswered(List<Integer> group) {
        List<Integer> first = group.subList(0, 1), others = group.subList(1, group.size());
        steps.add(() -> {
            connect(group);
            disrupt.cut(others, first, true);
            disrupt.deliverLost(first, others);
            fire(group.getFirst(), () -> {
                followers = draws.chance(0.75) ? others : List.of();
                until(REPLIES, Cue.NEVER, group);
            });
        });
    }

    /** The replies that the first server has missed arrive now. It reaches nobody. */
    void hearLate(List<Integer> group) {
        List<Integer> first = group.subList(0, 1), others = group.subList(1, group.size());
        steps.add(() -> {
            connect(group);
            disrupt.cut(first, others, true);
            disrupt.deliverLost(others, first);
            until(IN_FLIGHT, Cue.NEVER, group);
        });
    }

    /** What was lost between the first server and the others arrives now, in both directions. */
    void deliverLost(List<Integer> group, Cue end) {
        List<Integer> first = group.subList(0, 1), others = group.subList(1, group.size());
        steps.add(() -> {
            connect(group);
            disrupt.deliverLost(others, first);
            disrupt.deliverLost(first, others);
            until(REPLIES, end, group);
        });
    }

    /** The first server gets duplicates of many earlier messages from the others, in random order. They may not hear its replies. */
    void replay(List<Integer> group) {
        List<Integer> first = group.subList(0, 1), others = group.subList(1, group.size());
        steps.add(() -> {
            connect(group);
            if (draws.chance(0.5)) disrupt.cut(first, others, true);
            disrupt.replay(others, group.getFirst(), 20, Duration.ofMillis(2));
            until(REPLIES, Cue.NEVER, group);
        });
    }

    void restart(int server) {
        steps.add(() -> {
            disrupt.reboot(List.of(server), false);
            await(2 * IN_FLIGHT, _ -> false, this::next);
        });
    }

    /** During the next step this server crashes inside a handler, after at most this many sends and syncs, and restarts. */
    void crashInside(int server, int effects) {
        steps.add(() -> {
            victim = server;
            mostEffects = effects;
            next();
        });
    }

    private void next() {
        holdTimers();
        Runnable step = steps.poll();
        if (step == null) await(1, _ -> false, null);
        else step.run();
    }

    private void fire(int server, Runnable then) {
        simulation.releaseTimers(server);
        await(4 * TIMEOUT, e -> isSendOf(server, e), () -> {
            holdTimers();
            then.run();
        });
    }

    /** A step with a crash ends when the victim is back, before anybody can repair the damage. */
    private void until(int millis, Cue end, List<Integer> group) {
        if (victim != NOBODY) {
            disrupt.crashInside(victim, CRASH, draws.nextInt(mostEffects + 1));
            victim = NOBODY;
            await(CRASH, _ -> false, () -> interrupt(group));
            return;
        }
        int[] left = {end.count()};
        await(millis, e -> end.counts().test(e) && --left[0] == 0, () -> interrupt(group));
    }

    /** Cuts off the first server until the messages in flight are lost. */
    private void interrupt(List<Integer> group) {
        holdTimers();
        connect(group.subList(0, 1));
        await(IN_FLIGHT, _ -> false, this::next);
    }

    private void connect(List<Integer> group) {
        if (group.size() == 1 && group.equals(connected)) return;
        connected = group;
        disrupt.heal();
        disrupt.cut(group, disrupt.allBut(group), false);
    }

    /** Also holds the client's timer, or it would keep polling. */
    private void holdTimers() {
        followers = List.of();
        for (int node = 0; node <= size; node++) simulation.holdTimers(node);
    }

    private boolean isSendOf(int server, Event e) {
        return e.kind() == Kind.SEND && e.node().index() == server && isBetweenServers(e);
    }
}
