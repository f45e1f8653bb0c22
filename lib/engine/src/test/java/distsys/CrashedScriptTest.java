package distsys;

import static distsys.Lab.cluster;
import static distsys.Lab.explore;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Client;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.FaultModel;
import distsys.run.explore.State;
import distsys.trace.Kind;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A client's script that crashes")
class CrashedScriptTest {

    static final class Server extends Node<Object> {
        final List<Object> seen = new ArrayList<>();

        @Override protected void receive(NodeId from, Object request) {
            seen.add(request);
            send(from, "ok");
        }
    }

    private static List<Object> seen(Node<?> server) {
        return ((Server) server).seen;
    }

    private static List<Object> seen(State<Node<?>> state) {
        return seen(state.node(0));
    }

    private static Cluster<Node<?>> with(Consumer<Client> script) {
        return cluster(1, Server::new).client("pod", script);
    }

    private static Exploration<Node<?>> exploring(Consumer<Client> script) {
        return explore(1, Server::new).client("pod", script).timeouts(0).crashing(List.of(1))
                .crashes(1).restarts(1);
    }

    private static void locked(Client pod) {
        pod.call(pod.node(0), "lock", seconds(1));
        try {
            pod.pause(ms(500));
        } finally {
            pod.tell(pod.node(0), "unlock");
        }
    }

    @Test void keepsItsLock() {
        Run<?> run = with(CrashedScriptTest::locked).crash(1, ms(100), ms(900)).run(ms(800));
        assertEquals(List.of("lock"), seen(run.orThrow().node(0)));
    }

    @Test void keepsItInALiveRunToo() {
        Run<?> run = with(pod -> {
            try {
                pod.pause(seconds(3_600));
            } finally {
                pod.tell(pod.node(0), "unlock");
            }
        }).crash(1, ms(20)).live();
        assertEquals(List.of(), run.orThrow().trace().ofKind(Kind.SEND));
    }

    @Test void runsNoFinallyBlockEvenIfItCrashesInItsOwnSend() {
        var ran = new ArrayList<String>();
        Cluster<Node<?>> cluster = with(pod -> {
            try {
                pod.pause(ms(5));
                pod.tell(pod.node(0), "debit");
                pod.tell(pod.node(0), "credit");
            } finally {
                ran.add("finally");
            }
        });
        assertEquals(List.of(), seen(cluster.crash(1, ms(1)).run().orThrow().node(0)));
        Run<?> inside = cluster.crash(1, ms(1), null, 1).run().orThrow();
        assertEquals(List.of("debit"), seen(inside.node(0)));
        assertEquals(List.of(), ran);
    }

    @Test void leavesNothingBehind() {
        var run = new WeakReference<>(with(CrashedScriptTest::locked).crash(1, ms(100)).run()
                .node(0));
        for (int i = 0; i < 10 && run.get() != null; i++) {
            with(_ -> { }).run();                   // a thread's meter is cached until another's is
            System.gc();
        }
        assertNull(run.get());
    }

    @Test void beginsAgainAfterARestart() {
        Run<?> run = with(CrashedScriptTest::locked).crash(1, ms(100), ms(200)).run();
        assertEquals(List.of("lock", "lock", "unlock"), seen(run.orThrow().node(0)));
    }

    @Test void doesNotBeginAgainIfItHadEnded() {
        var once = with(pod -> pod.tell(pod.node(0), "charge"));
        Run<?> run = once.crash(1, ms(500), ms(600)).crash(1, ms(700), ms(800)).run();
        assertEquals(List.of("charge"), seen(run.orThrow().node(0)));
        once.always("once", nodes -> seen(nodes.getFirst()).size() <= 1)
                .searchFaults("ends", _ -> true).steps(5_000)
                .within(FaultModel.among(2).crashing(List.of(1)).only(FaultModel.Failure.CRASH))
                .orThrow();
        exploring(pod -> pod.tell(pod.node(0), "charge"))
                .always("once", s -> seen(s).size() <= 1).orThrow();
    }

    @Test void isExploredWhileItWaits() {
        var twice = exploring(pod -> pod.call(pod.node(0), "charge", seconds(1)))
                .always("once", s -> Collections.frequency(seen(s), "charge") <= 1);
        assertTrue(twice.hasViolation());
        assertEquals(List.of("charge", "charge"), seen(twice.replay("once").node(0)));
    }

    @Test void isExploredBetweenTwoSends() {
        var transfer = exploring(pod -> {
            pod.call(pod.node(0), "begin", seconds(1));
            pod.tell(pod.node(0), "debit");
            pod.tell(pod.node(0), "credit");
        }).restarts(0).always("both", s -> !s.messages().isEmpty()
                || seen(s).contains("debit") == seen(s).contains("credit"));
        assertEquals(List.of("begin", "debit"), seen(transfer.replay("both").node(0)));
        assertFalse(transfer.crashesBetween().hasViolation());
    }

    @Test void canDrawInTheExplorer() {
        var drawn = exploring(pod -> {
            int id = pod.random().nextInt(2);
            pod.call(pod.node(0), id, seconds(1));
            pod.call(pod.node(0), id, seconds(1));
        }).always("one id", s -> seen(s).stream().distinct().count() <= 1);
        drawn.crashes(0).orThrow();
        assertEquals(2, seen(drawn.replay("one id").node(0)).stream().distinct().count());
    }
}
