package distsys.algo.swim;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Run;
import distsys.model.Node;
import distsys.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The members of a cluster")
class SwimTest {

    static Stream<Options> options() {
        return Stream.of(Options.PAPER, Options.LIFEGUARD, Options.MEMBERLIST, Options.PAPER.withRoundRobin(false),
                Options.PAPER.withSuspicion(0));
    }

    private static List<? extends Swim> others(Run<? extends Swim> run, int who) {
        return run.nodes().stream().filter(n -> n != null && n != run.node(who)).toList();
    }

    private static void agreeOn(Status status, int who, Run<? extends Swim> run) {
        for (Swim n : others(run, who)) assertEquals(status, n.status(NodeId.of(who)), n.beliefs()::toString);
    }

    @ParameterizedTest @MethodSource("options") @DisplayName("all hold one for dead that has crashed, and nobody else")
    void crash(Options options) {
        var run = cluster(10, () -> new Swim(options)).seed(1).crash(3, seconds(3)).run(seconds(60));
        for (Swim n : others(run, 3)) assertEquals(List.of(NodeId.of(3)), List.copyOf(n.beliefs().keySet()));
        agreeOn(Status.DEAD, 3, run);
    }

    @ParameterizedTest @MethodSource("options")
    @DisplayName("take one back that crashed and was started again: it begins a new incarnation")
    void restart(Options options) {
        var run = cluster(10, () -> new Swim(options)).seed(1).crash(3, seconds(3), seconds(60)).run(seconds(120));
        agreeOn(Status.ALIVE, 3, run);
        assertTrue(run.node(3).incarnation() > 0);
        assertEquals(10, run.node(0).alive().size());
    }

    @Test @DisplayName("hear an objection: a suspect that was only slow is suspect no longer")
    void refutes() {
        var run = cluster(10, Swim::new).seed(1).fault(new distsys.run.Fault.Pause(seconds(5), seconds(9), 3)).run(seconds(60));
        agreeOn(Status.ALIVE, 3, run);
        assertTrue(run.node(3).incarnation() > 0, "it was never suspected");
    }

    @Test @DisplayName("do not take clients for members")
    void clients() {
        var run = cluster(3, Swim::new).client("c", c -> c.pause(seconds(30))).run(seconds(30));
        assertEquals(List.of(NodeId.of(0), NodeId.of(1), NodeId.of(2)), ((Swim) run.node(0)).alive());
        assertEquals(Map.of(), ((Swim) run.node(0)).beliefs());
    }

    @Test @DisplayName("do the same again on the same seed")
    void repeats() {
        var cluster = cluster(10, () -> new Swim(Options.MEMBERLIST)).crash(3, seconds(3)).loss(0.05).strict();
        assertEquals(cluster.seed(1).run(seconds(40)).digest(), cluster.seed(1).run(seconds(40)).digest());
        assertNotEquals(cluster.seed(1).run(seconds(40)).digest(), cluster.seed(2).run(seconds(40)).digest());
    }

    @Nested @DisplayName("after a cut")
    class Cut {

        private Run<Swim> healed(Options options) {
            return cluster(6, () -> new Swim(options)).seed(1).partition(seconds(5), seconds(125), 0, 1).run(seconds(400));
        }

        @Test @DisplayName("of two minutes hold each other for dead for ever, for nobody calls the dead")
        void forEver() {
            var run = healed(Options.MEMBERLIST);
            assertEquals(List.of(NodeId.of(0), NodeId.of(1)), run.node(0).alive());
            assertEquals(4, run.node(5).alive().size());
        }

        @Test @DisplayName("are one cluster again if somebody does (Serf, reconnect)")
        void reconnect() {
            var run = healed(Options.MEMBERLIST.withReconnect(seconds(30)));
            for (Swim n : run.nodes()) assertEquals(6, n.alive().size());
        }
    }

    /** Says everything it is told to its clients' wishes. */
    static class Talker extends Memberlist<Object, Integer> {
        final List<String> seen = new java.util.ArrayList<>();
        String role = "plain";
        int known;

        Talker() {
            super(Options.MEMBERLIST);
        }

        @Override protected void begin() {
            if (id().index() == 0) after(seconds(10), "go");
        }

        @Override protected void hear(NodeId from, Object message) {
            if (message.equals("go")) {
                role = "chief";
                update();
                spread(7);
            } else if (message.equals("leave")) {
                leave();
            } else if (message.equals("back")) {
                rejoin();
            } else if (message instanceof Integer n && n > known) {
                known = n;
                spread(n);
            }
        }

        @Override protected Object meta() {
            return role;
        }

        @Override protected Integer localState(boolean join) {
            return known;
        }

        @Override protected void merge(Integer remote, boolean join) {
            known = Math.max(known, remote);
        }

        @Override protected void joined(NodeId who) {
            seen.add("joined " + who);
        }

        @Override protected void left(NodeId who) {
            seen.add("left " + who);
        }

        @Override protected void updated(NodeId who, Object meta) {
            if (!meta.equals("plain")) seen.add(who + " is " + meta);
        }
    }

    @Nested @DisplayName("with an application")
    class Application {

        private static Talker talker(Run<? extends Node<?>> run, int index) {
            return (Talker) run.node(index);
        }

        @Test @DisplayName("spread what it has to say, if each passes it on")
        void spread() {
            var run = cluster(20, Talker::new).seed(1).run(seconds(14));
            for (int i = 1; i < 20; i++) assertEquals(7, talker(run, i).known);
        }

        @Test @DisplayName("are told at once that nothing is no news")
        void nothing() {
            class Silent extends Memberlist<String, String> {
                @Override protected void begin() {
                    spread(null);
                }
            }
            assertEquals("n0 at 0 ms, in start(): news cannot be null", cluster(2, Silent::new).run(seconds(1)).failure());
        }

        @Test @DisplayName("know what it says of itself, the latest only")
        void meta() {
            var run = cluster(20, Talker::new).seed(1).run(seconds(14));
            for (int i = 1; i < 20; i++) {
                assertEquals(List.of("n0 is chief"), talker(run, i).seen);
                assertEquals("chief", talker(run, i).meta(NodeId.of(0)));
            }
        }

        @Test @DisplayName("give its state to one that starts again, at once")
        void join() {
            var run = cluster(5, Talker::new).seed(1).crash(3, seconds(20), seconds(22)).run(ms(22_100));
            assertEquals(7, talker(run, 3).known);
        }

        @Test @DisplayName("let one leave without suspicion, and come back")
        void leave() {
            var cluster = cluster(5, Talker::new).client("c", c -> {
                c.pause(seconds(3));
                c.tell(c.node(2), "leave");
                c.pause(seconds(20));
                c.tell(c.node(2), "back");
            }).latency(constant(ms(1)));
            for (int i : List.of(0, 1, 3, 4)) {
                assertEquals(Status.LEFT, talker(cluster.run(seconds(15)), i).status(NodeId.of(2)));
                var later = talker(cluster.run(seconds(30)), i);
                assertEquals(Status.ALIVE, later.status(NodeId.of(2)));
                assertTrue(later.seen.containsAll(List.of("left n2", "joined n2")), later.seen::toString);
            }
        }
    }
}
