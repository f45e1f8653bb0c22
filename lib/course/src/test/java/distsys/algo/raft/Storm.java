package distsys.algo.raft;

import static distsys.Lab.check;
import static distsys.Lab.cluster;
import static distsys.Lab.exponential;
import static distsys.Lab.keyValue;
import static distsys.Lab.linearizable;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;

import distsys.Run;
import distsys.model.Client;
import distsys.model.Draws;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Servers in all weathers. Each seed draws how many there are, 3, 5 or 7; what of {@link Options} is on; and which kinds of fault
 * there are:
 * crashes, pauses, lost and torn writes, cuts both ways and one way, drifting clocks, slow disks, a lossy network. Meanwhile two clients
 * write and read, and an operator changes who the servers are. After three seconds the network is whole and all servers are up: then
 * everybody must come to an end.
 */
public final class Storm {

    private static final int CALLS = 10;
    private static final int[] SIZES = {3, 5, 7};
    private static final Duration CALM = seconds(3), END = seconds(12);

    private final int servers;
    private final Options options;
    private final List<Fault> plan = new ArrayList<>();
    private final long seed;
    private int done;

    private Storm(long seed) {
        this.seed = seed;
        Draws draws = Keyed.stream(seed, 23, 0);
        servers = SIZES[(int) (seed % 3)];
        int[] kinds = IntStream.range(0, 8).filter(kind -> draws.chance(0.4)).toArray();
        for (int at = 100; kinds.length > 0 && at < 2_500; at += 100 + draws.nextInt(200)) {
            plan.addAll(faults(kinds[draws.nextInt(kinds.length)], at, draws));
        }
        for (int i = 0; i < servers; i++) if (draws.chance(0.3)) plan.add(new Fault.TornWrites(ms(1), null, i));
        boolean clocksDrift = plan.stream().anyMatch(f -> f instanceof Fault.ClockDrift);
        options = options(draws, clocksDrift);
    }

    /** A lease is no promise where clocks drift, so there nobody relies on one. */
    private Options options(Draws d, boolean clocksDrift) {
        Options.Reads reads = Options.Reads.values()[d.nextInt(clocksDrift ? 2 : 3)];
        return Options.PAPER.withServers(servers).withPreVote(d.chance(0.5)).withCheckQuorum(d.chance(0.5)).withConflictHints(d.chance(0.5))
                .withNoOp(true).withSingleServerChanges(d.chance(0.5)).withBatching(d.chance(0.3) ? ms(5) : Duration.ZERO)
                .withSnapshotEvery(d.chance(0.5) ? 6 : 0).withReads(reads);
    }

    private List<Fault> faults(int kind, int at, Draws d) {
        int one = d.nextInt(servers);
        Duration begin = ms(at), end = ms(at + 50 + d.nextInt(450));
        List<Integer> others = IntStream.rangeClosed(0, servers).filter(i -> i != one).boxed().toList();
        return switch (kind) {
            case 0 -> List.of(new Fault.Crash(begin, end, one));
            case 1 -> List.of(new Fault.Pause(begin, end, one));
            case 2 -> List.of(new Fault.Cut(begin, end, List.of(one), others, true));
            case 3 -> List.of(new Fault.Cut(begin, end, others, List.of(one), true));
            case 4 -> List.of(new Fault.Cut(begin, end, d.shuffled(others).subList(0, servers / 2), List.of(one), false));
            case 5 -> List.of(new Fault.ClockDrift(begin, one, d.nextDouble() * 0.4 - 0.2));
            case 6 -> List.of(new Fault.DiskSlow(begin, end, one, ms(1 + d.nextInt(30))));
            default -> List.of(new Fault.Weather(begin, end, 0.2, 0.2, ms(d.nextInt(20))));
        };
    }

    private void work(Client c, String name) {
        var store = new RaftClient(c, servers + 1);
        for (int i = 0; i < CALLS; i++) {
            store.append("x", name + i + " ");
            c.pause(ms(c.random().nextInt(250)));
            store.get("x");
        }
        done++;
    }

    /** Replaces one server by the spare one, and that by the one that went. */
    private void operate(Client c) {
        var store = new RaftClient(c, servers + 1);
        var members = new TreeSet<>(IntStream.range(0, servers).boxed().toList());
        int spare = servers;
        for (int i = 0; i < 2; i++) {
            c.pause(ms(300 + c.random().nextInt(700)));
            int leaves = c.random().nextInt(servers + 1);
            members.remove(leaves);
            if (leaves != spare) members.add(spare);
            spare = leaves;
            store.changeServers(members.stream().map(c::node).toArray(NodeId[]::new));
        }
        done++;
    }

    /** What came of one seed. @param violation a sentence; empty if all went well @param met how often what happened */
    public record Result(long seed, String violation, long events, Map<String, Integer> met) {}

    /** Runs one seed, on the thread that asks. */
    public static Result run(long seed) {
        return new Storm(seed).result();
    }

    private Result result() {
        var safety = new Safety();
        var cluster = cluster(servers + 1, () -> new Raft(options))
                .client("a", c -> work(c, "a")).client("b", c -> work(c, "b")).client("operator", this::operate);
        try {
            return cluster.latency(exponential(ms(1), ms(6))).faults(plan).probe("violations", ms(10), nodes -> safety.look(nodes).length())
                    .until(END).until(nodes -> done == 3).events(200_000).seeds(seed, seed).map(run -> result(run, safety)).getFirst();
        } catch (Run.NodeFailure failure) {
            return new Result(seed, failure.getMessage(), 0, Map.of());
        }
    }

    private Result result(Run<Node<?>> run, Safety safety) {
        var met = new TreeMap<String, Integer>();
        for (Fault f : plan) met.merge(f.getClass().getSimpleName(), 1, Integer::sum);
        met.put("servers " + servers, 1);
        var leaders = new TreeSet<String>();
        String twice = "";
        for (var event : run.trace().keptOfKind(Kind.LOG)) {
            String line = LogLine.of(event).text();
            if (line.startsWith("leader of term") && !leaders.add(line)) twice = "two servers were " + line;
        }
        met.put("elections", leaders.size());
        met.put("restarts", run.trace().keptOfKind(Kind.RESTART).size());
        return new Result(seed, twice.isEmpty() ? violation(run, safety) : twice, run.trace().total(), met);
    }

    private String violation(Run<Node<?>> run, Safety safety) {
        if (!safety.look(run.nodes()).isEmpty()) return safety.look(run.nodes());
        if (!run.trace().isWhole()) return "no end after " + run.trace().total() + " events";
        var history = run.history().only(o -> !o.f().equals("changeServers"));
        var checked = check(history, linearizable(keyValue()));
        if (!checked.passes()) return checked.text().lines().findFirst().orElseThrow();
        return done == 3 ? "" : "no progress after " + CALM + ": " + (3 - done) + " of 3 clients still wait";
    }
}
