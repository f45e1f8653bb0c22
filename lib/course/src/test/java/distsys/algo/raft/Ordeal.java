package distsys.algo.raft;

import static distsys.Lab.check;
import static distsys.Lab.cluster;
import static distsys.Lab.exponential;
import static distsys.Lab.keyValue;
import static distsys.Lab.linearizable;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;

import distsys.Cluster;
import distsys.Run;
import distsys.model.Client;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.run.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Three or five servers that crash and are cut off from each other for three seconds, and are left in peace then; meanwhile three clients
 * write and read.
 */
final class Ordeal {

    private static final int CALLS = 15;

    private Ordeal() {}

    /**
     * Every 150 ms something happens to one server: its messages are lost or held back, one way or both, or it crashes. The clients still
     * reach it.
     */
    private static List<Fault> plan(int servers, long seed) {
        var faults = new ArrayList<Fault>();
        var draws = Keyed.stream(seed, 17, 0);
        for (int at = 200; at < 3_000; at += 150) {
            int one = draws.nextInt(servers);
            List<Integer> others = IntStream.range(0, servers).filter(i -> i != one).boxed().toList();
            var end = ms(at + 100 + draws.nextInt(400));
            switch (draws.nextInt(7)) {
                case 0, 1 -> faults.add(new Fault.Cut(ms(at), end, List.of(one), others, false));
                case 2 -> faults.add(new Fault.Cut(ms(at), end, List.of(one), others, true));
                case 3 -> faults.add(new Fault.Cut(ms(at), end, others, List.of(one), true));
                case 4 -> faults.add(new Fault.Clog(ms(at), end, List.of(one), others));
                case 5 -> faults.add(new Fault.Clog(ms(at), end, others, List.of(one)));
                default -> faults.add(new Fault.Crash(ms(at), ms(at + 10 + draws.nextInt(130)), one));
            }
        }
        return faults;
    }

    private static void write(Client c, int servers, long seed, String name) {
        var store = new RaftClient(c, servers);
        for (int i = 0; i < CALLS; i++) {
            store.append("x", name + i + " ");
            c.pause(ms(c.random().nextInt(seed % 2 == 0 ? 40 : 300)));
            store.get("x");
        }
        c.log("done");
    }

    /** What went wrong with these servers on this seed, in a sentence; empty if nothing did. */
    static String verdict(Supplier<? extends Raft> server, long seed) {
        var safety = new Safety();
        int servers = seed % 3 == 0 ? 5 : 3;
        Cluster<Node<?>> cluster = cluster(servers, server).client("a", c -> write(c, servers, seed, "a"))
                .client("b", c -> write(c, servers, seed, "b"))
                .client("c", c -> write(c, servers, seed, "c"));
        // A sweep, though of one seed, for it keeps no fields: to write down whole logs at every event takes most of the time.
        try {
            return cluster.latency(exponential(ms(1), ms(8))).loss(0.02).duplication(0.05).faults(plan(servers, seed))
                    .probe("violations", ms(10), nodes -> safety.look(nodes).length()).until(seconds(9)).events(150_000).seeds(seed, seed)
                    .map(run -> verdict(run, safety)).getFirst();
        } catch (Run.NodeFailure failure) {
            return failure.getMessage();
        }
    }

    private static String verdict(Run<Node<?>> run, Safety safety) {
        if (!safety.look(run.nodes()).isEmpty()) return safety.look(run.nodes());
        if (!run.trace().isWhole()) return "no progress: " + run.trace().total() + " events";
        var checked = check(run.history(), linearizable(keyValue()));
        if (!checked.passes()) return checked.text().lines().findFirst().orElseThrow();
        long done = run.logBook().lines().stream().filter(line -> line.text().equals("done")).count();
        return done == 3 ? "" : "no progress: " + (3 - done) + " of 3 clients still wait";
    }
}
