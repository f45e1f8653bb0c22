package distsys;

import static distsys.Lab.check;
import static distsys.Lab.cluster;
import static distsys.Lab.explore;
import static distsys.Lab.linearizable;
import static distsys.Lab.register;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.History;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

@DisplayName("A test of a broken protocol")
class OrThrowTest {

    static class Greeter extends Node<String> {
        int heard;

        @Override protected void start() {
            broadcast("hello");
        }

        @Override protected void receive(NodeId from, String msg) {
            heard++;
        }
    }

    static class Thrower extends Greeter {
        @Override protected void receive(NodeId from, String msg) {
            throw new IllegalStateException("out of order");
        }
    }

    private static void fails(Executable call, String... words) {
        String message = assertThrows(Run.NodeFailure.class, call).getMessage();
        for (String word : words) assertTrue(message.contains(word), message);
    }

    private static Checked reading(long value) {
        return check(History.recorder().invoke("a", "write", 1L).ok("a", 1L).invoke("b", "read", null).ok("b", value).history(),
                linearizable(register()));
    }

    @Test @DisplayName("fails for a violated claim, with the shortest run")
    void violated() {
        var all = explore(2, Greeter::new).always("deaf", s -> s.nodes().getFirst().heard == 0);
        assertTrue(all.hasViolation());
        assertFalse(all.hasError());
        fails(all::orThrow, "always “deaf” fails", "The shortest run", "n0 receives");
        fails(explore(2, Greeter::new).sometimes("twice", s -> s.nodes().getFirst().heard == 2)::orThrow, "sometimes “twice” fails");
    }

    @Test @DisplayName("fails for a handler that throws, whichever question it asks")
    void error() {
        var all = explore(2, Thrower::new).always("true", _ -> true);
        assertTrue(all.hasError());
        assertThrows(IllegalStateException.class, all::hasViolation);
        fails(all::orThrow, "out of order", "The shortest run");
    }

    @Test @DisplayName("passes only if every claim is known to hold")
    void known() {
        var all = explore(3, Greeter::new).always("few", s -> s.nodes().getFirst().heard <= 2);
        assertSame(all, all.orThrow());
        assertFalse(all.depth(1).hasViolation());
        fails(all.depth(1)::orThrow, "not known", "hasViolation()");
    }

    @Test @DisplayName("names the first seed of a sweep that fails")
    void sweep() {
        var sweep = cluster(2, Greeter::new).loss(0.05).always("all", nodes -> nodes.stream().allMatch(n -> n.heard <= 1)).seeds(1, 100);
        assertSame(sweep, sweep.orThrow());
        fails(() -> sweep.orThrow(run -> assertEquals(0, run.lost())), "seed " + sweep.first(run -> run.lost() > 0).seed() + ": expected");
        fails(cluster(2, Greeter::new).always("deaf", nodes -> nodes.getFirst().heard == 0).seeds(7, 100)::orThrow, "seed 7: ", "deaf");
    }

    @Test @DisplayName("shows what is wrong with a history")
    void history() {
        assertTrue(reading(1).orThrow().passes());
        fails(reading(2)::orThrow, "Not linearizable");
        fails(() -> cluster(2, Greeter::new).seeds(3, 9).orThrow(_ -> reading(2).orThrow()), "seed 3: ", "Not linearizable");
    }
}
