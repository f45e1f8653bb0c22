package distsys.bench;

import java.time.Duration;

/** The workloads of {@link SimBench} for the {@link PlainLoop}. */
final class PlainWorkloads {

    private PlainWorkloads() {}

    /** Runs one of them as long as {@link SimBench} does, B until {@code end}, and returns the number of events. */
    static long run(String workload, Duration end) {
        return switch (workload) {
            case "A" -> new PlainLoop(2, 1, 1, PingPong::new).run(Long.MAX_VALUE, 10_000_000);
            case "C" -> new PlainLoop(1_000, 1, 10, Swim::new).run(Duration.ofSeconds(1_000).toNanos(), Long.MAX_VALUE);
            default -> new PlainLoop(Integer.parseInt(workload.substring(2)), 1, 50, Gossip::new).run(end.toNanos(), Long.MAX_VALUE);
        };
    }

    /** A: two nodes, one message in flight. */
    static final class PingPong extends PlainLoop.Actor {
        private sealed interface Msg {}
        private record Ping(int n) implements Msg {}
        private record Pong(int n) implements Msg {}

        PingPong(PlainLoop loop, int index) {
            super(loop, index);
        }

        @Override void start() {
            if (index == 0) send(1, new Ping(0));
        }

        @Override void receive(int from, Object msg) {
            switch ((Msg) msg) {
                case Ping(int n) -> send(from, new Pong(n));
                case Pong(int n) -> send(from, new Ping(n + 1));
            }
        }
    }

    /** B: an infected node tells three random peers every 200 ms. */
    static final class Gossip extends PlainLoop.Actor {
        private sealed interface Msg {}
        private record Tick() implements Msg {}
        private record Rumour() implements Msg {}

        private boolean infected;

        Gossip(PlainLoop loop, int index) {
            super(loop, index);
        }

        @Override void start() {
            if (index == 0) infect();
        }

        private void infect() {
            infected = true;
            after(1 + loop.draws.nextInt(200), new Tick());
        }

        @Override void receive(int from, Object msg) {
            switch ((Msg) msg) {
                case Tick() -> {
                    for (int i = 0; i < 3; i++) send(anyPeer(), new Rumour());
                    after(200, new Tick());
                }
                case Rumour() -> {
                    if (!infected) infect();
                }
            }
        }
    }

    /** C: every second each node pings a random one; ten are dead. */
    static final class Swim extends PlainLoop.Actor {
        private sealed interface Msg {}
        private record Period() implements Msg {}
        private record Ping(int n) implements Msg {}
        private record Ack(int n) implements Msg {}
        private record TimeOut(int n) implements Msg {}

        private int pings, acked, suspects;

        Swim(PlainLoop loop, int index) {
            super(loop, index);
        }

        @Override void start() {
            if (index >= 10) after(loop.draws.nextInt(1_000), new Period());
        }

        @Override void receive(int from, Object msg) {
            if (index < 10) return;
            switch ((Msg) msg) {
                case Period() -> {
                    send(anyPeer(), new Ping(++pings));
                    after(200, new TimeOut(pings));
                    after(1_000, new Period());
                }
                case Ping(int n) -> send(from, new Ack(n));
                case Ack(int n) -> acked = n;
                case TimeOut(int n) -> {
                    if (acked != n) suspects++;
                }
            }
        }
    }
}
