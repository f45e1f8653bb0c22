package distsys.bench;

import java.util.PriorityQueue;
import java.util.SplittableRandom;

/**
 * The measure of all speeds: the least that a simulation can be. A {@link PriorityQueue} of records, one virtual call a message; no faults,
 * no trace, no timers that can be stopped. It runs the workloads of {@link SimBench}, so that a figure of the simulator is a share of what
 * the same machine does in the same minute.
 */
final class PlainLoop {

    /** What is due; equal times go by order of insertion. */
    record Due(long time, long order, Actor to, int from, Object what) implements Comparable<Due> {
        @Override public int compareTo(Due other) {
            return time != other.time ? Long.compare(time, other.time) : Long.compare(order, other.order);
        }
    }

    /** A node without an engine around it. */
    abstract static class Actor {
        final PlainLoop loop;
        final int index;

        Actor(PlainLoop loop, int index) {
            this.loop = loop;
            this.index = index;
        }

        void start() {}

        abstract void receive(int from, Object msg);

        final void send(int to, Object msg) {
            loop.messages++;
            loop.add(loop.latency(), loop.actors[to], index, msg);
        }

        final void after(int millis, Object msg) {
            loop.add(millis * 1_000_000L, this, index, msg);
        }

        final int anyPeer() {
            int other = loop.draws.nextInt(loop.actors.length - 1);
            return other < index ? other : other + 1;
        }
    }

    /** Makes the actor with this index. */
    interface Maker {
        Actor make(PlainLoop loop, int index);
    }

    private final PriorityQueue<Due> queue = new PriorityQueue<>();
    final SplittableRandom draws = new SplittableRandom(1);
    private final Actor[] actors;
    private final int leastMillis, mostMillis;
    private long now, order, messages;

    PlainLoop(int n, int leastMillis, int mostMillis, Maker maker) {
        this.leastMillis = leastMillis;
        this.mostMillis = mostMillis;
        actors = new Actor[n];
        for (int i = 0; i < n; i++) actors[i] = maker.make(this, i);
    }

    private long latency() {
        return leastMillis == mostMillis ? leastMillis * 1_000_000L : draws.nextLong(leastMillis * 1_000_000L, mostMillis * 1_000_000L);
    }

    private void add(long delay, Actor to, int from, Object what) {
        queue.add(new Due(now + delay, order++, to, from, what));
    }

    /** Runs until this time or this many events, and returns how many there were. */
    long run(long until, long most) {
        for (Actor a : actors) a.start();
        long events = 0;
        while (events < most && !queue.isEmpty()) {
            Due next = queue.poll();
            if (next.time > until) break;
            now = next.time;
            events++;
            next.to.receive(next.from, next.what);
        }
        return events;
    }
}
