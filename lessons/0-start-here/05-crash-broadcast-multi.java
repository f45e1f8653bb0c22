// %% [markdown]
// # 05 · Broadcast, many nodes
//
// | | |
// |---|---|
// | **Time** | core 85 min: sections 1–7 and the exercise · further 20 min: section 8, the questions · the reading 30 min |
// | **Needs** | lesson 04: the messages `Topology`, `Broadcast`, `Read`, and why a node keeps values in a set; each is briefly recapped |
// | **You can then** | write a broadcast that terminates; predict its exact cost on any network before it runs; weigh message count against latency and the load on a single node; meet fly.io's two efficiency targets, and use a table to explain why |
// | **Its model** | network: delays messages, loses none · processes: none fails · timing: asynchronous; where latency is measured, 100 ms per hop |
//
// *Week 2, session 5 of the two-week crash course.*

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.broadcast.*;
import distsys.algo.broadcast.Talk.*;
import distsys.algo.broadcast.Talk.Digest;          // this one: a trace has a Digest, too
import distsys.algo.glomers.BatchingHub;
import distsys.algo.glomers.Hub;
import java.time.Duration;

lesson("05-crash-broadcast-multi", "0.1")

// %% [markdown]
// ## 1 · One value, a million messages
//
// Five nodes form a grid. A client sends *one* value to one of them. Whenever a node receives a value, it passes that value on to its
// neighbours. How many messages does it take until all five have the value?

// %%
class Chatterbox extends Node<Talk> {
    List<NodeId> neighbours = List.of();
    final Set<Integer> seen = new TreeSet<>();

    @Override protected void receive(NodeId from, Talk msg) {
        switch (msg) {
            case Topology(int number, var all) -> { neighbours = all.get(id()); send(from, new TopologyOk(number)); }
            case Broadcast(int number, int value) -> { tell(value); send(from, new BroadcastOk(number)); }
            case Read(int number) -> send(from, new ReadOk(number, List.copyOf(seen)));
            case Gossip(List<Integer> values) -> tell(values.getFirst());
            case GossipOk _, Digest _, Alarm _ -> { }                   // not used in this lesson
        }
    }

    void tell(int value) {
        seen.add(value);
        for (NodeId neighbour : neighbours) send(neighbour, new Gossip(List.of(value)));
    }
}

// %%
/** A client tells every node its neighbours, then sends one value to the first node. */
Cluster<Node<?>> broadcast(Overlay overlay, int first, Supplier<? extends Node<?>> node) {
    return cluster(overlay.size(), node).client("client", c -> {
        for (int i = 0; i < overlay.size(); i++) c.call(c.node(i), new Topology(i, overlay.topology()), seconds(9));
        c.call(c.node(first), new Broadcast(99, 7), seconds(9));
    }).latency(constant(ms(100)));
}
var storm = broadcast(Overlay.grid(5), 0, Chatterbox::new).events(1_000_000).run();

var news = Spread.of(storm.trace(), 5);

assert news.everywhere(7).minus(news.told(7)).equals(ms(200)) && storm.sent() > 1_000_000;
storm

// %% [markdown]
// All five had the value 200 ms (two hops) after the first node received it. But the messages did not stop, because each node kept passing
// on everything it received. Each message triggers one, two or three new ones, on average a little more than two. After a few seconds of
// virtual time, the run had used up its budget of a million events. On real machines this is called a **broadcast storm**, and it can bring
// down the whole network.
//
// (`Overlay.grid(5)` defines which nodes are neighbours: it is Maelstrom's five-node grid, with two rows and five links. An *overlay* is
// the set of links that a protocol uses, out of all those that the underlying network offers. `Gossip(messages)` is the message in which
// one node passes values to another.)
//
// ## 2 · Predict
//
// One line of code ends the storm: a node passes a value on only if it has *not seen it before*. A second line saves more messages: a node
// does not send a value back to the neighbour it came from. With both changes, how many messages does one value take in the five-node grid?

// %%
var question = "One value, five nodes, five links: how many messages?";
predict(question, "", "4", "5", "6", "10")

// %% [markdown]
// ## 3 · A flood that ends

// %%
class Flood extends Node<Talk> {
    final boolean echoes;
    List<NodeId> neighbours = List.of();
    final Set<Integer> seen = new TreeSet<>();

    Flood(boolean echoes) { this.echoes = echoes; }

    @Override protected void receive(NodeId from, Talk msg) {
        switch (msg) {
            case Topology(int number, var all) -> { neighbours = all.get(id()); send(from, new TopologyOk(number)); }
            case Broadcast(int number, int value) -> { spread(value, from); send(from, new BroadcastOk(number)); }
            case Read(int number) -> send(from, new ReadOk(number, List.copyOf(seen)));
            case Gossip(List<Integer> values) -> { for (int value : values) spread(value, from); }
            case GossipOk _, Digest _, Alarm _ -> { }
        }
    }

    void spread(int value, NodeId from) {
        if (!seen.add(value)) return;                                   // the first line: old news goes no further
        for (NodeId neighbour : neighbours) {
            if (echoes || !neighbour.equals(from)) send(neighbour, new Gossip(List.of(value)));     // the second line
        }
    }
}

// %%
var flood = broadcast(Overlay.grid(5), 0, () -> new Flood(false)).names("n0", "n1", "n2", "n3", "n4").run();
long withEcho = Spread.of(broadcast(Overlay.grid(5), 0, () -> new Flood(true)).run().trace(), 5).messages();
long without = Spread.of(flood.trace(), 5).messages();

assert withEcho == 10 && without == 6;
System.out.println("sending to all neighbours: " + withEcho + " messages; to all but the sender: " + without);
flood.spaceTime().between(ms(1_050), ms(1_450)).title("The flood takes six Gossip messages: four are needed, two are wasted")
        .mark(52, "wasted: n4 has it").mark(53, "wasted: n3 has it").fields("seen")

// %%
reveal(question, "6")

// %% [markdown]
// (The picture begins just over a second into the run, by which time all nodes know their neighbours and the client has sent its value.)
// Four nodes had yet to learn the value, so four messages were necessary. The other two were wasted. Both n1 and n3 sent the value to n4,
// and n1's message was handled first, so n3's was redundant. Then n4 passed the value on to n3, which already had it.
//
// The count is no accident. Suppose the overlay has n nodes and |E| links. If every node tells **all** its neighbours once, each link is
// used once in each direction, which makes **2|E|** messages. If no node sends the value back where it came from, every node but the first
// saves one message, which leaves **2|E| − (n − 1)**. Nothing in that argument depends on delays. For the five-node grid, the two formulas
// give 2·5 = 10 and 10 − 4 = 6. So we know what a flood will cost on any overlay before it runs. Does the formula hold? We test it on a
// grid of 25 nodes with fifty seeds. Each message has a random delay, which averages about 100 ms but can be as short as 1 ms or as long as
// several hundred:

// %%
var counts = new TreeSet<Long>();
for (long seed = 1; seed <= 50; seed++) {
    var wild = broadcast(Overlay.grid(25), (int) seed % 25, () -> new Flood(false)).latency(exponential(ms(1), ms(100))).seed(seed).run();
    counts.add(Spread.of(wild.trace(), 25).messages());
}

assert counts.equals(Set.of(56L)) && Overlay.grid(25).messages() == 56;
"25 nodes in a grid, 50 seeds, any first node: " + counts + " messages"

// %% [markdown]
// Back in the five-node grid, are the two wasted messages good for anything?

// %%
boolean reachesAll(Run<Node<?>> run) { return run.nodes().stream().limit(5).allMatch(node -> ((Flood) node).seen.contains(7)); }

flood.touch().title("Which of the six Gossip messages must not be lost?").between(ms(1_050), ms(1_650)).hide("Topology", "TopologyOk")
        .check("all five nodes have the value", r -> reachesAll(r))

// %% jupyter={"source_hidden": true}
// Spoiler: this cell checks the answer.
assert !reachesAll(flood.losing(43)) && Stream.of(39, 40, 44, 46, 51).allMatch(gossip -> reachesAll(flood.losing(gossip)));

// %% [markdown]
// <details><summary>Answer</summary>
//
// Only the one from n1 to n2, because n2 has no other link. The other four nodes form a cycle, so the value can go round the other way.
//
// </details>

// %% [markdown]
// ## 4 · Vote: which overlay is cheapest?
//
// Here are five ways to link 25 nodes: a line, a grid, a tree, a star and the complete graph, which links every pair of nodes. **Which
// needs the fewest messages to spread one value?** Say your answer aloud, or write it down, before you go on. If you are in a group, vote,
// talk for a minute with someone who voted differently, and then vote again.

// %%
var overlays = List.of(Overlay.line(25), Overlay.grid(25), Overlay.tree(25, 4), Overlay.star(25), Overlay.complete(25));
int corner(Overlay o) { return o.name().equals("line") || o.name().equals("grid") ? 0 : 24; }           // the most remote node

var picture = Topologies.of("Five ways to link 25 nodes").subtitle("the value starts at the filled node; each number shows how many hops it takes to reach that node");
for (var o : overlays) picture.add(o.name(), o.links() + " links", o.places(), o.edges(), o.hops(corner(o)));
picture

// %% [markdown]
// ## 5 · Measuring the five overlays
//
// We run the flood on each of the five overlays, with 100 ms per hop. We try each node in turn as the starting point, and report the worst
// result.

// %%
record Cost(String name, long messages, double worstMillis, int load) {}
Cost measured(Overlay o) {
    long messages = 0;
    double worst = 0;
    for (int first = 0; first < o.size(); first++) {
        var spread = Spread.of(broadcast(o, first, () -> new Flood(false)).run().trace(), o.size());
        messages = spread.messages();
        assert messages == o.messages() : o + " from n" + first;
        worst = Math.max(worst, spread.everywhere(7).minus(spread.told(7)).toNanos() / 1e6);
    }
    return new Cost(o.name(), messages, worst, o.degree());
}
var costs = overlays.stream().map(o -> measured(o)).toList();

// %%
assert costs.stream().map(Cost::messages).toList().equals(List.of(24L, 56L, 24L, 24L, 576L));
assert costs.stream().map(c -> c.worstMillis() / 100).toList().equals(List.of(24.0, 8.0, 5.0, 2.0, 1.0));
var plot = chart("Every tree takes 24 messages; only the latency differs")
        .subtitle("25 nodes, one value, 100 ms per hop; worst of the 25 starting nodes; flooding, never back to the sender")
        .x("messages per broadcast").y("time to reach the last node (ms)").logX().logY().xFrom(15).xTo(1_000).yFrom(60).yTo(4_000);
for (var c : costs) plot.points(c.name(), new double[] {c.messages()}, new double[] {c.worstMillis()}).number(c.name(), c.messages() + " messages, " + (int) c.worstMillis() + " ms");
plot.mark(24, "24: the minimum for 25 nodes")

// %% [markdown]
// So the line, the tree and the star tie. **Every tree takes n − 1 = 24 messages**, because a tree has n − 1 links, and 2(n − 1) − (n − 1)
// is n − 1. No overlay can use fewer, since each of the other 24 nodes must receive the value. Each extra link costs two extra messages,
// because it is used in both directions: the grid has 16 more links and takes 32 more messages.
//
// The three trees differ in latency: the line needs up to 24 hops, the balanced tree 5 and the star 2. Is the star simply the best? Look at
// what it demands of *one* node:

// %%
var table = Matrix.of("No overlay combines few messages, low latency and a light load per node", "overlay").subtitle("25 nodes; ✓: 24 messages; at most 200 ms; at most 4 neighbours");
for (var c : costs) {
    table.cell(c.name(), "messages", c.messages() == 24, c.messages() + "").cell(c.name(), "worst latency", c.worstMillis() <= 200, (int) c.worstMillis() + " ms")
            .cell(c.name(), "neighbours of the busiest node", c.load() <= 4, c.load() + "");
}
table

// %% [markdown]
// No row has three ticks. The star's centre sends 23 or 24 of the 24 messages, and if it fails, the other nodes cannot communicate at all.
// The complete graph is unaffected by the loss of a node, but sends 576 messages. **No overlay combines the fewest messages, low latency
// and a light load on every node.** Only a tree gets by with 24 messages, and the only tree that needs just two hops is the star. Trees are
// also fragile: lesson 06 shows what failures do to them.
//
// ## 6 · Challenges 3b and 3d: broadcast under load
//
// Two of fly.io's challenges test a broadcast under load. In [3b](https://fly.io/dist-sys/3b/), five nodes get ten requests a second, and
// every value must eventually reach every node. In [3d](https://fly.io/dist-sys/3d/), 25 nodes with 100 ms per hop get 100 requests a
// second, and a solution must meet three targets: **fewer than 30 messages per request, a median latency below 400 ms, and a maximum
// latency below 600 ms**. Half of the *requests* are broadcasts and half are reads, so 24 messages per broadcast come to about 12 per
// request. The *latency* of a value is the time from its acknowledgement until reads no longer miss it. In the tables, the maximum latency
// is labelled *slowest*.

// %%
var b3 = workload("broadcast", () -> new Flood(false)).nodes(5).rate(10).run();

assert b3.isValid();
b3

// %%
LoadTest challenge(Supplier<? extends Node<?>> node) { return workload("broadcast", node).nodes(25).rate(100).latency(ms(100)); }
boolean meets(LoadResult r, double messages, double median, double slowest) {
    return r.isValid() && r.messagesPerRequest() < messages && r.medianLatency() < median && r.slowestLatency() < slowest;
}
var given = new LinkedHashMap<String, LoadResult>();
for (String name : List.of("line", "grid", "tree2", "tree3", "tree4", "total")) given.put(name, challenge(() -> new Flood(false)).topology(name).run());

// %%
void row(Matrix to, String name, LoadResult r, double messages, double median, double slowest) {
    to.cell(name, "messages per request", r.messagesPerRequest() < messages, String.format(Locale.ROOT, "%.1f", r.messagesPerRequest()))
            .cell(name, "median (ms)", r.medianLatency() < median, String.format(Locale.ROOT, "%.0f", r.medianLatency()))
            .cell(name, "slowest (ms)", r.slowestLatency() < slowest, String.format(Locale.ROOT, "%.0f", r.slowestLatency()));
}
var first = Matrix.of("Only one of Maelstrom's topologies meets the targets of 3d", "flooding on").subtitle("target: below 30 messages, 400 ms, 600 ms; 25 nodes, 100 requests a second, 100 ms per hop, 20 s, seed 1");
given.forEach((name, r) -> row(first, name, r, 30, 400, 600));

assert given.values().stream().allMatch(LoadResult::isValid);
assert given.entrySet().stream().filter(e -> meets(e.getValue(), 30, 400, 600)).map(Map.Entry::getKey).toList().equals(List.of("tree4"));
first

// %% [markdown]
// The grid, Maelstrom's default topology (its word for an overlay), only just meets the message target and is too slow. The line is cheap
// but far too slow. The complete graph (`total`) is fast, but sends almost ten times as many messages as allowed. In a tree, more children
// per node mean fewer hops: with two or three children the median latency is too high, but with four (`tree4`) all the targets are met. A
// node may also choose its own overlay: `members()` lists all nodes, and no node has to use the topology it is given. You can make use of
// this in the exercise.
//
// ## 7 · Challenge 3e: trading latency for messages
//
// [3e](https://fly.io/dist-sys/3e/) shifts the balance: **fewer than 20 messages per request, a median latency below 1 s, and a maximum
// below 2 s**. It allows more time but fewer messages. We compare two solutions from the library. `Hub` is a star in which every message is
// acknowledged (although that is unnecessary on a network that loses nothing). `BatchingHub` uses the same star, but holds values back so
// that several can travel in one message, a *batch*. A value waits up to 400 ms at the node that received it from the client, and up to
// 400 ms more at the centre, or *hub*.

// %%
var hub = challenge(Hub::new).run();
var batching = challenge(BatchingHub::new).run();
var second = Matrix.of("Batching cuts the messages per request from 24 to 2, at the price of latency", "star").subtitle("target: below 20 messages, 1 s, 2 s; acknowledgements included; seed 1");
row(second, "Hub: sends immediately", hub, 20, 1_000, 2_000);
row(second, "BatchingHub: waits up to 400 ms, twice", batching, 20, 1_000, 2_000);

assert meets(hub, 30, 400, 600) && !meets(hub, 20, 1_000, 2_000) && meets(batching, 20, 1_000, 2_000) && !meets(batching, 30, 400, 600);
second

// %% [markdown]
// Neither solution meets the targets of both 3d and 3e. Batching is the same idea as group commit in lesson 04: the number of *messages*
// now depends mainly on how often a batch is sent, and very little on the number of *values*. The price is that values arrive later.
//
// The next table compares our numbers with those that the Maelstrom guide
// [reports](https://github.com/jepsen-io/maelstrom/blob/main/doc/03-broadcast/02-performance.md) and with the targets. Every number in the
// *ours* column comes from the cells above; the cell fails if a claim does not hold. (The guide gives the total number of messages for each
// run, but the number of broadcasts, 998, for only one run. Its other totals are exact multiples of our per-broadcast counts: 5,916 = 986 ·
// 6, 56,280 = 1,005 · 56, 24,120 = 1,005 · 24, 24,744 = 1,031 · 24, 587,520 = 1,020 · 576.)

// %%
String text(String format, Object... values) { return String.format(Locale.ROOT, format, values); }
double perBroadcast(LoadResult r) { return r.number("net", "servers", "msg-count") / r.number("stats", "by-f", "broadcast", "count"); }
String loaded(String name) { return text("%.0f per broadcast, %.2f per request", perBroadcast(given.get(name)), given.get(name).messagesPerRequest()); }
String latencies(String name) { return text("%.0f / %.0f ms", given.get(name).medianLatency(), given.get(name).slowestLatency()); }

var claims = comparison("Flooding: the guide's numbers and ours")
        .check(withEcho == 10, "grid of 5, to all neighbours", "9,980 for 998 broadcasts: 10", withEcho + "", "exact: 2|E|")
        .check(without == 6, "grid of 5, not back to the sender", "5,916; 2.94 per request", text("%d; %.2f per request", without, b3.messagesPerRequest()), "exact: 2|E| − (n − 1); reads count as requests, too")
        .check(perBroadcast(given.get("grid")) == 56, "grid of 25", "56,280; 27.81 per request", loaded("grid"), "exact; the share of reads is random")
        .check(perBroadcast(given.get("line")) == 24, "line of 25", "24,120; 12.01 per request", loaded("line"), "exact")
        .check(perBroadcast(given.get("tree4")) == 24, "tree4 of 25", "24,744; 11.99 per request", loaded("tree4"), "exact")
        .check(perBroadcast(given.get("total")) == 576, "complete graph of 25", "587,520, “~580”; 290.56 per request", loaded("total"), "exact: 576")
        .check(given.get("grid").slowestLatency() <= 800, "grid of 25, 100 ms: median / slowest", "452 / 791 ms", latencies("grid"), "8 hops at most; few reads see the end of a wave")
        .check(given.get("tree4").slowestLatency() <= 510, "tree4: median / slowest", "386 / 505 ms", latencies("tree4"), "5 hops")
        .check(given.get("total").slowestLatency() <= 100, "complete graph: median / slowest", "77 / 97 ms", latencies("total"), "one hop")
        .check(meets(hub, 30, 400, 600), "challenge 3d: < 30, < 400 ms, < 600 ms", "target", text("%.1f, %.0f ms, %.0f ms", hub.messagesPerRequest(), hub.medianLatency(), hub.slowestLatency()), "Hub, with acknowledgements")
        .check(meets(batching, 20, 1_000, 2_000), "challenge 3e: < 20, < 1 s, < 2 s", "target", text("%.1f, %.0f ms, %.0f ms", batching.messagesPerRequest(), batching.medianLatency(), batching.slowestLatency()), "BatchingHub");

assert claims.agrees();
claims

// %% [markdown]
// ## 8 · How long should a batch wait? (further)
//
// There is no single best waiting time, only a trade-off between messages and latency. Here is a star without acknowledgements, in which
// each node collects new values for a fixed time, one *tick*, before passing them on. We vary the length of the tick.

// %%
class Ticking extends Node<Talk> {
    final Duration tick;
    final List<NodeId> neighbours = id().index() == 0 ? peers() : List.of(members().getFirst());
    final Set<Integer> seen = new TreeSet<>();
    final Map<Integer, NodeId> fresh = new TreeMap<>();                 // values to pass on, and where each came from

    Ticking(Duration tick) { this.tick = tick; }

    @Override protected void receive(NodeId from, Talk msg) {
        switch (msg) {
            case Topology(int number, _) -> send(from, new TopologyOk(number));
            case Broadcast(int number, int value) -> { hear(value, from); send(from, new BroadcastOk(number)); }
            case Read(int number) -> send(from, new ReadOk(number, List.copyOf(seen)));
            case Gossip(List<Integer> values) -> { for (int value : values) hear(value, from); }
            case Alarm _ -> pass();
            case GossipOk _, Digest _ -> { }
        }
    }

    void hear(int value, NodeId from) {
        if (!seen.add(value)) return;
        if (fresh.isEmpty()) after(tick, new Alarm(0));
        fresh.put(value, from);
    }

    void pass() {
        for (NodeId neighbour : neighbours) {
            var news = fresh.keySet().stream().filter(value -> !fresh.get(value).equals(neighbour)).toList();
            if (!news.isEmpty()) send(neighbour, new Gossip(news));
        }
        fresh.clear();
    }
}

// %%
double[] ticks = {0, 25, 50, 100, 200, 400, 800};
var ticking = Arrays.stream(ticks).mapToObj(d -> challenge(() -> new Ticking(ms((long) d))).run()).toList();
double[] eachTick(ToDoubleFunction<LoadResult> number) { return ticking.stream().mapToDouble(number).toArray(); }

assert ticking.stream().allMatch(LoadResult::isValid) && ticking.get(3).messagesPerRequest() < 0.2 * ticking.getFirst().messagesPerRequest();
chart("Waiting 100 ms at each node saves four messages in five; waiting longer saves little more")
        .subtitle("star of 25, 100 ms per hop, 100 requests a second, 20 s, seed 1; ticks of 0, 25, 50, 100, 200, 400, 800 ms")
        .x("latency of the slowest value (ms)").y("messages per request").yFrom(0).xFrom(0).xTo(2_200)
        .line("star with a tick", eachTick(LoadResult::slowestLatency), eachTick(LoadResult::messagesPerRequest))
        .paperAt("target 3d: 600 ms", 600).paperAt("target 3e: 2,000 ms", 2_000)

// %% [markdown]
// ## 9 · Your turn
//
// ### Exercise · The efficient broadcast (25 min)
//
// Write `Spreader`. On 25 nodes, with 100 ms per hop and 100 requests a second, it must meet the targets of **both** challenges. Here are
// all the requirements:
//
// - challenge 3d: fewer than 30 messages per request, median latency below 400 ms, maximum below 600 ms;
// - challenge 3e: fewer than 20 messages per request (median latency below 1 s, maximum below 2 s);
// - every value eventually reaches every node, in clusters of any size, including a single node;
// - once the last value has reached every node, all nodes stop sending.
//
// The network loses nothing and no node crashes. You may use the topology that the node is given, or build your own from `members()` (all
// nodes, in the same order on every node), `peers()` (all but this one) and `id().index()`. Nodes pass values to each other in messages of
// type `Gossip(List<Integer> messages)`.

// %%
class Spreader extends Node<Talk> {
    final Set<Integer> seen = new TreeSet<>();
    List<NodeId> neighbours = List.of();                                // whom this node tells

    @Override protected void receive(NodeId from, Talk msg) {
        switch (msg) {
            case Topology(int number, var all) -> { neighbours = choose(all.get(id())); send(from, new TopologyOk(number)); }
            case Broadcast(int number, int value) -> { spread(value, from); send(from, new BroadcastOk(number)); }
            case Read(int number) -> send(from, new ReadOk(number, List.copyOf(seen)));
            case Gossip(List<Integer> values) -> { for (int value : values) spread(value, from); }
            case GossipOk _, Digest _, Alarm _ -> { }
        }
    }

    /** Whom this node tells; {@code told}: its neighbours in the topology that it is told. */
    List<NodeId> choose(List<NodeId> told) {
        // BEGIN SOLUTION
        return id().index() == 0 ? peers() : List.of(members().getFirst());                     // a star, whatever was said
        // END SOLUTION
    }

    /** Takes in a value from a client or a node, and passes it on. */
    void spread(int value, NodeId from) {
        // BEGIN SOLUTION
        if (!seen.add(value)) return;
        for (NodeId neighbour : neighbours) {
            if (!neighbour.equals(from)) send(neighbour, new Gossip(List.of(value)));
        }
        // END SOLUTION
    }
}

// %%
grade("05-spreader", Spreader.class)

// %% [markdown]
// Once you have full marks, look at your own numbers with `challenge(Spreader::new).run()`. You can also run your nodes from a terminal, as
// separate processes that speak JSON, for 20 seconds of real time (save the notebook first):
//
// ```
// ./course maelstrom test -w broadcast --node desk/0-start-here/05-crash-broadcast-multi.ipynb --class Spreader --node-count 25 --time-limit 20 --rate 100 --latency 100
// ./course maelstrom test -w broadcast --node desk/0-start-here/05-crash-broadcast-multi.ipynb --class Spreader --node-count 5 --time-limit 20 --rate 10
// ```
//
// The first command runs the test for 3d and 3e (compare the numbers with the targets); the second runs 3b.
// `./course maelstrom glomers --only 3b,3d,3e` runs the library's solutions.

// %% [markdown]
// ## The reading
//
// K. Kingsbury, [*Broadcast performance*](https://github.com/jepsen-io/maelstrom/blob/main/doc/03-broadcast/02-performance.md), chapter 3,
// part 2 of the Maelstrom guide (2021); read up to *Dealing with failure*. The chapter builds the same flood in Ruby, measures it on the
// same topologies, and shows how the messages spread in waves.
//
// **In our words.** Count the messages *and* measure how long a read can still miss a value; the topology affects both. On a small grid,
// not sending a value back to its sender saves two messages in five. A line takes the fewest messages and the longest time; the complete
// graph takes the most messages and the shortest time. Balanced trees take as few messages as a line, but their latency grows only
// logarithmically with the number of nodes. A grid is *faster* with random delays than with constant delays of the same mean, because among
// many paths, one is usually quick.

// %% [markdown] tags=["written:05-reading"]
// **Read and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what does the chapter say about topologies?* | *what does it assume about the network, the load and the requests?* | *which numbers, measured how?* | *a setting in which a different topology is best?* |
//
// <details><summary>Our four boxes, and five points yours should cover. Fill in yours first.</summary>
//
// **Claim.** The links between nodes determine what a broadcast costs and how long it takes: a line or any other tree takes n − 1 messages,
// a large grid more than twice as many, and the complete graph about n². The line is the slowest of these, and the complete graph the
// fastest. Balanced trees are a good compromise, since their depth grows with the logarithm of n.
//
// **Assumption.** No message is lost and no node fails; every hop takes the same time whatever the load (except in one run, where delays
// are exponentially distributed); half of the requests are reads and half are broadcasts.
//
// **Evidence.** The chapter reports message counts and latencies from single runs of 20 s, for 5 and 25 nodes. When values are not sent
// back to their sender, the counts are exact multiples of 2|E| − (n − 1). Latencies are observed only through reads, so fast floods look
// even faster than they are.
//
// **What would break it.** If one message is lost in a tree, a whole branch never gets that value. If nodes have limited capacity, they may
// be overloaded: the centre of a star sends nearly all the messages, and every inner node of a tree must forward every value. If links
// differ in latency, the best tree is the one with the shortest paths.
//
// **Score yourself**, one point for each of these:
//
// 1. The message count depends on the links used: n − 1 for any tree (including a line), plus two for every additional link.
// 2. Latency depends on the *diameter*, the distance between the two nodes that are furthest apart. It grows like n for a line, √n for a
//    grid and log n for a balanced tree, and is one hop for the complete graph.
// 3. There is a trade-off: you can have fewer messages or lower latency, but rarely both.
// 4. The latencies are measured through reads, so they depend on how often clients read.
// 5. All this assumes a network that loses nothing; redundancy looks like waste here, but it lets a broadcast survive a lost message.
// </details>

// %% [markdown]
// ## Six questions
//
// 1. A balanced tree has 1,000 nodes, each with up to 4 children. How many messages does one broadcast take? About how many hops does it
//    need in the worst case?
// 2. You add one link to a tree. How many more messages does each broadcast take? Why not just one?
// 3. In section 3 the number of messages did not depend on delays. What *did* depend on them?
// 4. A star without acknowledgements meets the targets of both 3d and 3e. Give two reasons not to use it, each with a number from this
//    lesson.
// 5. In the Maelstrom guide, random delays made the grid faster. Would they make a line faster, too?
// 6. The workload counts 12 messages per request for a tree, though a broadcast takes 24. What would it count if only one request in ten
//    were a broadcast? What does that say about *messages per request* as a measure?
//
// <details><summary>Short answers</summary>
//
// 1. It takes 999 messages. The depth is 5 (1 + 4 + 16 + 64 + 256 + 659 nodes), so a value needs up to 10 hops from leaf to leaf. · 2. Two:
//    2|E| grows by two and n − 1 stays the same. Each node first receives the value over one link. These links form a tree, and any link
//    outside that tree carries the value in both directions. · 3. The delays determined when each node first got the value, and from which
//    neighbour. · 4. Its centre has 24 neighbours and sends nearly all messages; if the centre fails, the other 24 nodes cannot communicate
//    at all. · 5. No: there is only one path, so delays add up; the mean stays the same and the worst case gets worse. · 6. It would count
//    2.4. The measure depends on what the clients ask for as well as on what the protocol does, so compare protocols only under the same
//    mix of requests.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | overlay, topology | the links that a protocol uses, and so which nodes are neighbours |
// | flooding | a node that hears something new tells all its neighbours |
// | broadcast storm | messages that trigger more messages, without end |
// | hop | one message from node to node |
// | degree | how many neighbours a node has |
// | spanning tree | links that connect all nodes without forming a cycle: n − 1 of them |
// | diameter | the number of hops between the two nodes that are furthest apart, by the shortest path |
// | stable latency | how long after it was acknowledged a value could still be missed by a read |
// | batching | sending several values or requests in one message, a batch |
//
// The [glossary](../../docs/glossary.md) lists all the terms used in the course. The Java you need fits on
// [half a page](../../docs/java-you-need.md).
//
// ## Further
//
// - E. Chang, *Echo algorithms: depth parallel operations on general graphs*, IEEE Transactions on Software Engineering SE-8(4), 1982,
//   [doi 10.1109/TSE.1982.235573](https://doi.org/10.1109/TSE.1982.235573): a flood that knows when it has finished, because the replies
//   come back along a tree.
// - S.-Y. Ni and others, *The broadcast storm problem in a mobile ad hoc network*, MobiCom 1999,
//   [doi 10.1145/313451.313525](https://doi.org/10.1145/313451.313525): the storm in radio networks, and five schemes that reduce redundant
//   rebroadcasts.
// - J. Leitão, J. Pereira, L. Rodrigues, *Epidemic broadcast trees*, SRDS 2007,
//   [doi 10.1109/SRDS.2007.27](https://doi.org/10.1109/SRDS.2007.27): values travel along a tree, and the remaining links are used to
//   repair the tree when it breaks.
// - Open-ended exercise: build a tree from `members()` that meets the targets of both challenges without giving any node more than six
//   neighbours. How many nodes could it have before it misses the 600 ms target?
