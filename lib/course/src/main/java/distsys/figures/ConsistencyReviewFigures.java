package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;

import distsys.Cluster;
import distsys.algo.dynamo.Seen;
import distsys.algo.dynamo.Server;
import distsys.algo.store.Answer;
import distsys.algo.store.Ask;
import distsys.algo.store.LastWriter;
import distsys.algo.store.PrimaryBackup;
import distsys.algo.store.Quorum;
import distsys.algo.store.SingleCopy;
import distsys.algo.store.Step;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.see.Grid;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The pictures of "Wrap-up: consistency and availability". */
public final class ConsistencyReviewFigures {

    private ConsistencyReviewFigures() {}

    /** The places of the three servers, in their order. */
    public enum Region { EUROPE, ASIA, AMERICA }

    /** @param value what to write; null for a read */
    private record Request(int atMs, Region region, Integer value) {}

    /** Sends one request to its region's server, and notes the result and how long it took. */
    private static final class OneRequest extends Node<Object> {

        private final Request it;
        private final boolean isDynamo;
        private String result = "no response";

        OneRequest(Request it, boolean isDynamo) {
            this.it = it;
            this.isDynamo = isDynamo;
        }

        @Override protected void start() {
            after(ms(it.atMs()), it);
        }

        @Override protected void receive(NodeId from, Object msg) {
            switch (msg) {
                case Request _ -> send(members().get(it.region().ordinal()), message());
                case Answer answer ->
                        note(it.value() == null ? answer.steps().getFirst().value() : "ok");
                case Server.GetOk ok -> note(ok.versions().stream().map(v -> "" + v.value())
                        .sorted().collect(Collectors.joining(" and ")));
                default -> note(msg instanceof Server.PutOk ? "ok" : "refused");
            }
        }

        private Object message() {
            Integer value = it.value();
            if (!isDynamo) {
                return new Ask(0, List.of(value == null ? Step.read("x") : Step.write("x", value)));
            }
            if (value == null) return new Server.Get(0, "x");
            // Later writers have seen only the 1.
            return new Server.Put(0, "x", value, value == 1 ? Seen.NONE : Seen.NONE.with("n0", 1));
        }

        private void note(Object what) {
            result = what + " (" + (now().toMillis() - it.atMs()) + " ms)";
        }
    }

    /** What each request gets, after the first write, if this region is cut off for a while. */
    public static List<String> story(Supplier<Node<?>> store, Region isolated) {
        Region ann = Region.EUROPE;
        Region bob = Region.ASIA;
        var requests = List.of(
                new Request(0, ann, 1),
                new Request(200, bob, null),
                new Request(400, ann, 2), // the partition has begun
                new Request(600, bob, null),
                new Request(800, bob, 3),
                new Request(1500, ann, null)); // it has healed
        Cluster<Node<?>> world = cluster(3, store);
        boolean isDynamo = store.get() instanceof Server;
        for (Request it : requests) world = world.with(1, () -> new OneRequest(it, isDynamo));
        int[] region = IntStream.concat(IntStream.range(0, 3),
                requests.stream().mapToInt(it -> it.region().ordinal())).toArray();
        Duration far = ms(20);
        Duration here = ms(0);
        Duration[][] distances = {{here, far, far}, {far, here, far}, {far, far, here}};
        int[] cutOff = IntStream.range(0, region.length)
                .filter(node -> region[node] == isolated.ordinal()).toArray();
        var run = world.latency(constant(ms(1))).distances(distances, region)
                .partition(ms(390), ms(1000), cutOff).run(ms(1700));
        return run.orThrow().nodesOf(OneRequest.class).stream().skip(1)
                .map(client -> client.result).toList();
    }

    private static List<Grid.Cell> row(Supplier<Node<?>> store, Region isolated) {
        List<String> got = story(store, isolated);
        var cells = new ArrayList<>(got.stream().map(Grid.Cell::of).toList());
        boolean isStale = got.get(1).startsWith("ok") && got.get(2).startsWith("1");
        if (isStale) cells.set(2, Grid.Cell.broken(got.get(2) + ": stale", ""));
        if (isStale && got.get(4).startsWith("3")) {
            cells.set(4, Grid.Cell.broken(got.get(4) + ": her 2 is lost", ""));
        }
        return cells;
    }

    /** That story on five stores, of which Dynamo has this R and W. */
    public static Grid sideBySide(Region isolated, int r, int w) {
        return Grid.of("What do Ann and Bob get from each store?", "regions are 20 ms apart; "
                        + isolated + " is cut off during the three middle requests")
                .heads("store", List.of("before: Bob reads", "Ann writes 2", "Bob reads",
                        "Bob writes 3", "after: Ann reads"))
                .row("single copy", row(SingleCopy::new, isolated))
                .row("quorum (ABD)", row(() -> new Quorum(3, true), isolated))
                .row("primary and replicas", row(() -> new PrimaryBackup(3), isolated))
                .row("last writer wins", row(() -> new LastWriter(3), isolated))
                .row("Dynamo", row(() -> new Server(3, r, w), isolated));
    }
}
