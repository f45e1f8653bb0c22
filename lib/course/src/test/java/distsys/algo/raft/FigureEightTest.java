package distsys.algo.raft;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.model.Client;
import distsys.run.Fault;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Figure 8 with three servers. n0 leads term 1 and is cut off with its first entry. n1 leads term 2 and is cut off with another. n0 leads
 * term 3 and brings its old entry to n2: a majority has it. Then n1, whose last entry is later, leads term 4 and replaces it.
 */
@DisplayName("Where an old entry gets to a majority and is replaced afterwards (figure 8),")
class FigureEightTest {

    /** No server's own time ever comes: somebody outside tells them when to stand for election. */
    private static final Options PATIENT = Options.PAPER.withElectionTimeout(seconds(60), seconds(61));

    private static void elect(Client director, int server, int times) {
        for (int i = 0; i < times; i++) {
            director.tell(director.node(server), new Raft.Election());
            director.pause(ms(20));
        }
    }

    private static void direct(Client director) {
        elect(director, 0, 1);                                          // term 1
        director.pause(ms(100));
        director.tell(director.node(0), new Raft.Put("x", "of term 1"));
        elect(director, 1, 1);                                          // term 2
        director.pause(ms(100));
        director.tell(director.node(1), new Raft.Put("x", "of term 2"));
        director.pause(ms(100));
        elect(director, 0, 3);                                          // gives up term 1; term 2 is taken; term 3
        director.pause(ms(200));
        elect(director, 1, 3);                                          // gives up term 2; term 3 is taken; term 4
        director.tell(director.node(1), new Raft.Put("x", "of term 4"));
        director.pause(ms(100));
    }

    private static String violation(Function<Options, Raft> server) {
        var safety = new Safety();
        var run = cluster(3, () -> server.apply(PATIENT)).latency(constant(ms(2))).client("director", FigureEightTest::direct)
                .fault(new Fault.Cut(ms(100), ms(330), List.of(0), List.of(1, 2), false),
                        new Fault.Cut(ms(200), ms(610), List.of(1), List.of(0, 2), false),
                        new Fault.Cut(ms(560), null, List.of(0), List.of(1, 2), false))
                .probe("violations", ms(1), nodes -> safety.look(nodes).length()).run(seconds(1)).orThrow();
        assertEquals(4, ((Raft) run.nodes().get(1)).term());
        assertEquals(Role.LEADER, ((Raft) run.nodes().get(1)).role());
        assertEquals("of term 4", ((Raft) run.nodes().get(2)).stateMachine().get("x"));
        return safety.look(run.nodes());
    }

    @Test @DisplayName("nothing is lost, for the old entry was not committed")
    void sound() {
        assertEquals("", violation(Raft::new));
    }

    @Test @DisplayName("a server that counts entries of earlier terms loses one that it had committed (§5.4.2)")
    void counting() {
        assertEquals("leader completeness", violation(Mutants.CountsOldTerms::new).split(" \\(")[0]);
    }
}
