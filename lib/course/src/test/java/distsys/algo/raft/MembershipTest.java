package distsys.algo.raft;

import static distsys.Lab.check;
import static distsys.Lab.cluster;
import static distsys.Lab.keyValue;
import static distsys.Lab.linearizable;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.Depth;
import distsys.Run;
import distsys.model.Client;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Three of five nodes are servers at first. Then who they are changes six times, while some crash and messages are lost. */
@DisplayName("While its servers change, the store stays one store (§6),")
class MembershipTest {

    private static final int NODES = 5;

    private static void write(Client c) {
        var store = new RaftClient(c, NODES);
        for (int i = 0; i < 30; i++) {
            store.append("x", i + " ");
            store.get("x");
            c.pause(ms(20));
        }
        c.log("done");
    }

    /** Each time one server goes and one comes, or, {@code singly}, only one of the two happens. */
    private static void change(Client c, boolean singly) {
        var admin = new RaftClient(c, NODES);
        int first = 0, count = 3;
        for (int i = 0; i < 6; i++) {
            if (singly) count = 7 - count; else first++;
            int from = first;
            admin.changeServers(IntStream.range(0, count).mapToObj(k -> c.node((from + k) % NODES)).toArray(NodeId[]::new));
            c.pause(ms(c.random().nextInt(200)));
        }
        c.log("done");
    }

    private static String verdict(Options options, boolean singly, long seed) {
        var safety = new Safety();
        int down = (int) (seed % NODES);
        List<Integer> others = IntStream.range(0, NODES).filter(i -> i != down).boxed().toList();
        return cluster(NODES, () -> new Raft(options)).client("writer", MembershipTest::write).client("admin", c -> change(c, singly))
                .loss(0.05).duplication(0.05).crash(down, ms(500), ms(900)).crash((down + 2) % NODES, ms(1_200), ms(1_500))
                .fault(new Fault.Cut(ms(1_700), ms(2_200), List.of(down), others, false))
                .probe("violations", ms(5), nodes -> safety.look(nodes).length()).until(seconds(12)).seeds(seed, seed)
                .map(run -> safety.look(run.nodes()) + unfinished(run)).getFirst();
    }

    private static String unfinished(Run<Node<?>> run) {
        long done = run.logBook().lines().stream().filter(line -> line.text().equals("done")).count();
        var checked = check(run.history().only(o -> !o.f().equals("changeServers")), linearizable(keyValue()));
        return checked.passes() ? done == 2 ? "" : "no progress" : checked.text();
    }

    private static void holds(Options options, boolean singly) {
        assertEquals(List.of(), LongStream.rangeClosed(1, Depth.of(4, 30)).mapToObj(seed -> verdict(options, singly, seed))
                .filter(verdict -> !verdict.isEmpty()).toList());
    }

    @Test @DisplayName("through joint configurations")
    void joint() {
        holds(Options.ALL.withServers(3), false);
    }

    @Test @DisplayName("also where new servers need a snapshot first")
    void snapshots() {
        holds(Options.ALL.withServers(3).withSnapshotEvery(4), false);
    }

    @Test @DisplayName("one by one (thesis, 4.1)")
    void singly() {
        holds(Options.ALL.withServers(3).withSingleServerChanges(true), true);
    }
}
