// %% [markdown] tags=["edition:6"]
// # 05 · Broadcast, many nodes
//
// **How do you get one piece of news to every machine, without drowning the network in messages?**
//
// A new password, a configuration change or a Bitcoin transaction arrives at one machine and must reach all the others. In this session you
// build that service, prove that it works, and calculate what it costs before you run it.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 30–60 min · the assigned reading 30 min |
// | **Needs** | lesson 04: the messages `Topology`, `Broadcast`, `Read`, and why a node keeps values in a set |
// | **Goals** | write a broadcast that terminates; predict its exact cost on any network before it runs; weigh message count against latency and the load on a single node; meet fly.io's two efficiency targets, and use a table to explain why |
// | **Assumptions** | network: delays messages, loses none · processes: none fails · timing: messages may take any time; 100 ms where we measure |
//
// *Week 2, session 5 of the two-week crash course.*

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.MultiNodeBroadcastFigures.*;
import distsys.algo.broadcast.*;
import distsys.algo.broadcast.Talk.*;
import distsys.algo.broadcast.Talk.Digest;          // this one: a trace has a Digest, too
import distsys.algo.glomers.BatchingHub;
import distsys.algo.glomers.Hub;
import java.time.Duration;

lesson("05-crash-broadcast-multi")

// %% [markdown]
// ## 1 · One value, a million messages
//
// Here are five nodes and five links. A node talks only to its *neighbours*, with which it shares a link, and each message takes 100 ms.
//
// ```
// n0 ── n1 ── n2
// │     │
// n3 ── n4
// ```
//
// As in lesson 04, a client first tells each node its neighbours, in `Topology`. Then it gives a single value, 7, to n0 in a `Broadcast`.
// How does the 7 reach the others? The obvious plan is in the method `tell`: whenever a node receives a value, it stores it and sends it to
// all its neighbours, in a message called `Gossip`.

// %%
class Chatterbox extends Node<Talk> {
    List<NodeId> neighbours = List.of();
    final Set<Integer> seen = new TreeSet<>();

    @Override protected void receive(NodeId from, Talk msg) {
        switch (msg) {
            case Topology(int number, var all) -> {
                neighbours = all.get(id());
                send(from, new TopologyOk(number));
            }
            case Broadcast(int number, int value) -> {
                tell(value);
                send(from, new BroadcastOk(number));
            }
            case Gossip(List<Integer> values) -> tell(values.getFirst());
            default -> {}
        }
    }
    void tell(int value) {
        seen.add(value);
        for (NodeId to : neighbours) send(to, new Gossip(List.of(value)));
    }
}

// %%
var storm = oneValue(Overlay.grid(5), 0, Chatterbox::new)    // five nodes; n0 gets 7
        .withoutFields().events(1_000_000).run();            // give up after this many
firstWaves(storm)

// %% [markdown]
// The job was done after 200 ms, but no node knew when to stop. When n0 tells n1 and n3, they tell all their neighbours, including n0,
// which starts again. So a wave of 2 messages triggers 5, then 9, then 23: on average, the traffic more than doubles every 100 ms. This is
// a **broadcast storm**, and on real machines it can bring down the whole network.
//
// Think of how news spreads in an office. You pass it on only the *first time* you hear it, and you don't tell *the person who told you*.
// No one is in charge, yet everyone finds out, and the talk dies down. If our nodes follow these two rules, how many `Gossip` messages will
// they send?

// %%
var question = "One value, five nodes, five links: how many messages?";
predict(question, "", "4", "5", "6", "10")

// %% [markdown]
// ## 2 · How it works
//
// ### The promise
//
// First, what may a client expect of such a service? It can give a value to any node, and send `Read` to any node. Each node is a replica
// with its own set of values, `seen`, and responds without asking the others. That is fast, but watch what happens when Bob reads just
// after Ann has written.

// %% jupyter={"source_hidden": true}
// Drawing: a read that comes too early, and one that does not
bobReadsTooEarly()

// %% [markdown]
// Ann has her acknowledgement while the 7 is still on its way, so Bob's first read is *stale*. His second one finds the value. All that we
// promise, then, is that **every acknowledged value eventually reaches every node**, and that no node invents one. There is no deadline and
// no order, but once writes stop, all replicas end up with the same set. This is the *eventual consistency* of lesson 01.
//
// ### Flooding
//
// The office's two rules are enough to keep that promise. The protocol is called **flooding**, and you will find its rules in `learn`.
// Unlike the `Flood` of lesson 02, this one never resends anything.

// %%
class Flood extends Node<Talk> {
    final Set<NodeId> neighbours = new TreeSet<>();
    final Set<Integer> seen = new TreeSet<>();

    @Override protected void receive(NodeId from, Talk msg) {
        switch (msg) {                  // a response repeats its request's number
            case Topology(int number, var all) -> {
                neighbours.addAll(all.get(id()));
                send(from, new TopologyOk(number));
            }
            case Broadcast(int number, int value) -> {
                learn(value, from);
                send(from, new BroadcastOk(number));
            }
            case Read(int number) -> send(from, new ReadOk(number, List.copyOf(seen)));
            case Gossip(List<Integer> values) -> values.forEach(v -> learn(v, from));
            default -> {}
        }
    }
    void learn(int value, NodeId from) {
        if (seen.contains(value)) return;           // RULE 1: drop duplicates
        seen.add(value);
        for (NodeId to : neighbours) {
            if (to.equals(from)) continue;          // RULE 2: skip the sender
            send(to, new Gossip(List.of(value)));
        }
    }
}

// %% [markdown]
// Let's give the 7 to n0 again. Press **Play**, and watch the link between n3 and n4.

// %%
var layout = Overlay.grid(5);
var flood = oneValue(layout, 0, Flood::new).run();
floodView(flood, layout)

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from a run with both rules
reveal(question, "" + oneValue(Overlay.grid(5), 0, SimpleFlood::new).run().sent("Gossip"))

// %% [markdown]
// n0 tells n1 and n3, which makes two messages. Both skip n0 and tell their other neighbours, which makes five. Now n4 gets the 7 twice. It
// handles n1's copy first, and cannot know yet that n3 has the value, so it sends n3 a sixth message. Both n3 and n4 drop their second
// copies, and the network falls silent.
//
// ### Why it reaches every node, and why it stops
//
// Could the flood miss a node? Assume that the links form a path between any two nodes, and suppose that some node never gets the value.
// Walk towards it from the first node. Somewhere you must step from a node A that gets the value to a neighbour B that never does.
//
// But A sent the value to every neighbour except the one it came from, and it cannot have come from B. So A sent it to B, and since no
// message is lost, B gets it after all. The supposition was wrong: every node gets the value.
//
// The flood also ends, because by rule 1 each node passes the value on only once. Yet no node ever learns that it has ended.
//
// ### What it costs
//
// Why six messages? If every node told all its neighbours once, each of the five links would be used from both ends, which makes ten. But
// four nodes got the value from a neighbour, and each skips that one, which leaves six. With n nodes and |E| links (E stands for *edges*),
// the same argument gives exactly
//
// > **2|E| − (n − 1) messages.**
//
// And how long does it take? One message over one link is a **hop**. The value travels along all paths at the same time, so if all hops
// take equally long, it first reaches each node by a shortest path. From n0, no node is more than two hops away, but from n2 it takes three
// to reach n3. That distance, between the two nodes that are furthest apart, is the **diameter**. So in the worst case,
//
// > **time to reach every node = diameter × delay per hop**, here 300 ms.
//
// ### What our model leaves out
//
// Until lesson 06, no message is lost and no node crashes, so we can do without the disk of lesson 04. We also let `seen` grow forever, and
// keep the set of nodes fixed. And since sending and handling a message take no time, our nodes are never overloaded, as real ones can be.
//
// ## 3 · Put it to the test
//
// Our formula mentions neither the delays nor the starting node. Can that be right? A 5 × 5 grid has 40 links, so it should always take
// 80 − 24 = 56 messages. We try twenty runs, each with its own starting node and random delays.

// %%
var square = Overlay.grid(25);
var counts = new TreeSet<Long>();
for (int seed = 1; seed <= 20; seed++) {
    var run = oneValue(square, seed, Flood::new).seed(seed)
            .latency(exponential(ms(1), ms(100))).run();     // mostly short, a few long
    counts.add(run.sent("Gossip"));
}
"formula: " + (2 * square.links() - (square.size() - 1)) + ", measured: " + counts

// %% [markdown]
// Every run takes 56. The delays decide *which* neighbour a node skips, but every node except the first skips exactly one.
//
// ### Lose a message
//
// Back to our five nodes. Only four had to be told, so two of the six messages were redundant. Are they good for anything? Click an arrow,
// and lose it.

// %%
var fragile = oneValue(Overlay.grid(5), 0, Flood::new).run();
fragile.touch().hide("Topology", "TopologyOk", "BroadcastOk")
        .between(requestTime(fragile), requestTime(fragile).plusMillis(700))
        .label("Broadcast", "Broadcast({message})").label("Gossip", "Gossip")
        .check("every running node has the value", run -> run.nodes().stream()
                .noneMatch(node -> node instanceof Flood f && f.seen.isEmpty()))
        .title("Which Gossip messages must not be lost?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// Only the one from n1 to n2, because n2 has no other link. The other four nodes form a ring, so the value can go round the other way.
// </details>
//
// ### Break a rule
//
// If no node ever sends a value straight back, do we still need to drop duplicates? Here is the same flood without the line marked
// `RULE 1`, and then with it.

// %%
var dropping = ruleSwitch(1, () -> oneValue(Overlay.grid(5), 0, Flood::new).run())
        .check("the flood ends", run -> inFlight(run) == 0).show(run -> firstHops(run));
dropping

// %% [markdown]
// Follow the value from n0 through n1, n4 and n3, and back to n0. On such a *cycle* of links, it goes round forever without ever being sent
// straight back. So it is rule 1 that ends the flood; on `Overlay.line(5)`, which has no cycle, we could do without it. Rule 2 is only an
// optimization. Switch that one off instead, and the flood still ends, after 10 messages.

// %% tags=["check"]
{
    assert millisToReachAll(storm) == 200 && storm.sent() > 2_000_000 : storm.sent();
    var waves = new TreeMap<Long, Integer>();
    for (var e : gossip(storm, Kind.SEND)) waves.merge(e.time(), 1, Integer::sum);
    var sizes = List.copyOf(waves.values());
    assert sizes.subList(0, 4).equals(List.of(2, 5, 9, 23)) && sizes.get(10) > 2 << 10 : sizes;
    var earlyRead = earlyRead();
    var told = earlyRead.trace().ofKind(Kind.DELIVER).stream().filter(e -> e.type().equals("BroadcastOk")).toList();
    var reads = earlyRead.trace().ofKind(Kind.SEND).stream().filter(e -> e.type().startsWith("Read")).toList();
    assert told.getFirst().time() < reads.getFirst().time() : "Bob asks after Ann has her acknowledgement";
    assert reads.get(1).message().list("messages").isEmpty() && reads.get(3).message().list("messages").equals(List.of("7")) : reads;
    var gossips = gossip(fragile, Kind.SEND);
    var routes = gossips.stream().map(e -> e.from().name() + e.to().name()).toList();
    assert routes.equals(List.of("n0n1", "n0n3", "n1n2", "n1n4", "n3n4", "n4n3")) && flood.sent("Gossip") == 6 : routes;
    for (var e : gossips) assert Spread.of(fragile.losing(e.seq()).trace(), 5).lost().isEmpty() == !e.to().name().equals("n2") : e;
    assert counts.equals(Set.of(56L)) && square.links() == 40 : counts;
    assert millisToReachAll(flood) == 200 && millisToReachAll(oneValue(Overlay.grid(5), 2, Flood::new).run()) == 300 : "diameter 3";
    assert dropping.text().matches("(?s).*does not end.*the 7 is back.*ends after 6 messages.*") : dropping.text();
}

// %% tags=["check"] without="RULE 1"
{
    assert inFlight(oneValue(Overlay.grid(5), 0, Flood::new).run()) > 0 : "a cycle never ends";
    var onLine = oneValue(Overlay.line(5), 0, Flood::new).run();
    assert inFlight(onLine) == 0 && onLine.sent("Gossip") == 4 : "a line ends";
}

// %% tags=["check"] without="RULE 2"
assert oneValue(Overlay.grid(5), 0, Flood::new).run().sent("Gossip") == 10 : "2E";

// %% [markdown]
// ## 4 · Vote: which overlay is cheapest?
//
// So far we have taken the links as given. But the network lets any node send to any other, so we are free to choose. The links that a
// protocol uses are its **overlay**, which Maelstrom calls the *topology*.
//
// Here are five overlays for 25 nodes, from a simple line to the *complete graph*, which links every pair. *Which needs the fewest messages
// to spread one value?* Write your answer down before you go on. In a group, vote, talk for a minute with someone who voted differently,
// and vote again.

// %%
int nodeCount = 25;
var overlays = List.of(Overlay.line(nodeCount), Overlay.grid(nodeCount),
        Overlay.tree(nodeCount, 4),                // up to four children per parent
        Overlay.star(nodeCount), Overlay.complete(nodeCount));
drawOverlays(overlays)

// %% [markdown]
// Now we flood each one from its filled node, and measure the broadcast's *latency*: the time until the last node has the value.

// %%
costTable(overlays, Flood::new)

// %% [markdown]
// The line, the tree and the star tie, because each connects all nodes without a cycle. Such an overlay is a **spanning tree**, and it
// always has n − 1 links. Our formula then gives n − 1 messages, and no overlay can do better, since n − 1 nodes have to be told. Every
// further link costs two messages, so the grid's 16 extra links add 32.
//
// The three differ greatly in speed, though. The largest number in each drawing is the diameter: 24 hops for the line, but only 5 for the
// tree, because each of its levels can hold four times as many nodes as the one above. With 100 nodes, the line would be four times as slow
// and the grid about twice as slow, while the tree would need just two more hops. Their diameters grow like n, √n and log n.
//
// So why not always use the star, the flattest tree of all? Look at the last column. The number of a node's neighbours, its **degree**,
// decides how much work it does, and the star's centre sends 23 or 24 of the 24 messages. If the centre fails, no value spreads at all.
//
// In fact, every tree is fragile. It has only one path between two nodes, so one lost message cuts off a whole branch. The complete graph
// survives the loss of any node, but takes 576 messages. The redundant messages that a tree saves are the very ones that would have covered
// for a failure.

// %% tags=["check"]
{
    var runs = overlays.stream().map(o -> oneValue(o, mostRemote(o), Flood::new).run()).toList();
    assert runs.stream().map(r -> r.sent("Gossip")).toList().equals(List.of(24L, 56L, 24L, 24L, 576L)) : "messages";
    assert runs.stream().map(r -> millisToReachAll(r)).toList().equals(List.of(2400L, 800L, 500L, 200L, 100L)) : "latencies";
    for (var o : overlays) assert oneValue(o, 12, Flood::new).run().sent("Gossip") == o.messages() : o;
    assert Overlay.tree(100, 4).worstHops() == 7 && Overlay.grid(100).worstHops() == 18 : "four times as many nodes";
    assert Overlay.tree(1000, 4).worstHops() == 10 : "question 1";
}

// %% [markdown]
// ## 5 · Challenges 3b and 3d: broadcast under load
//
// Challenge [3b](https://fly.io/dist-sys/3b/) asks only that the flood works: five nodes get ten requests a second, and every value must
// eventually reach every node. `Flood` passes.

// %%
var small = workload("broadcast", Flood::new).nodes(5).rate(10).run();
small

// %% [markdown]
// Challenge [3d](https://fly.io/dist-sys/3d/) is a *load test*, which also asks what it costs. Now 25 nodes get 100 requests a second, and
// a hop takes 100 ms. The targets are **fewer than 30 messages per request, a median latency below 400 ms, and a maximum latency below
// 600 ms**. So half of the values must be everywhere within 400 ms, and even the slowest within 600.
//
// Can we tell in advance which overlay will pass? Lesson 02's *msgs-per-op* divides the messages between nodes by *all* requests, and about
// half of those are reads, which cause none. So the grid's 56 messages will count as 28 per request, and a tree's 24 as 12. Both are few
// enough. But the grid's eight hops take 800 ms, so we also need a diameter of about five or less.

// %%
LoadTest challenge(Supplier<? extends Node<?>> node) {
    return workload("broadcast", node).nodes(25).rate(100).latency(ms(100));
}
var floods = new LinkedHashMap<String, LoadResult>();
// tree2: two children per parent; total: the complete graph
for (String name : List.of("line", "grid", "tree2", "tree3", "tree4", "total"))
    floods.put(name, challenge(Flood::new).topology(name).run());
scoreboard(floods, 30, 400, 600)                             // the three targets

// %% [markdown]
// Only `tree4` is both cheap and flat enough. Maelstrom offers the grid by default, but that is only a suggestion, and your nodes may build
// an overlay of their own. (3d also demands that no value be lost in a partition, which has to wait for lesson 06.)
//
// Why does the grid show 792 ms rather than 800? The test cannot look inside a node, so it measures for how long after the
// acknowledgement a read still misses the value. This is the **stable latency**. Since each node is read only about twice a second, it can
// lack a value unnoticed, and the figures come out a little low.
//
// ## 6 · Challenge 3e: trading latency for messages
//
// Challenge [3e](https://fly.io/dist-sys/3e/) allows more time but fewer messages: **fewer than 20 per request, a median latency below 1 s,
// and a maximum below 2 s**. `tree2` to `tree4` meet these numbers, but the next lesson's network will lose messages. The usual defence is
// to have every message acknowledged, which doubles a tree's 12 messages per request to 24. How could we afford that?
//
// No overlay beats n − 1 messages for *one* value, but a message can carry *many* values. Suppose that n0 gets a 7, and waits for 400 ms to
// see what else arrives.

// %% jupyter={"source_hidden": true}
// Drawing: three values that share one message
oneBatch()

// %% [markdown]
// This is **batching**. `Ticking` is a flood that batches at every node. A new value waits in `fresh`, together with the name of its
// sender, so that rule 2 can still skip that neighbour when the timer goes off.

// %%
class Ticking extends Flood {
    final Duration tick;                                  // how long a batch waits
    final Map<Integer, NodeId> fresh = new TreeMap<>();   // unsent value → its sender

    Ticking(IntFunction<Overlay> shape, Duration tick) {  // builds its own overlay
        this.tick = tick;
        neighbours.addAll(shape.apply(size()).neighbours(id().index()));
    }
    @Override protected void receive(NodeId from, Talk msg) {
        switch (msg) {
            case Topology(int number, _) -> send(from, new TopologyOk(number));
            case Alarm _ -> sendBatches();
            default -> super.receive(from, msg);
        }
    }
    @Override void learn(int value, NodeId from) {
        if (!seen.add(value)) return;
        if (fresh.isEmpty()) after(tick, new Alarm(0));   // the first of a batch
        fresh.put(value, from);
    }
    void sendBatches() {
        for (NodeId to : neighbours) {
            var batch = fresh.keySet().stream()
                    .filter(value -> !fresh.get(value).equals(to)).toList();
            if (!batch.isEmpty()) send(to, new Gossip(batch));
        }
        fresh.clear();
    }
}

// %% [markdown]
// The price is a wait at every hop, so batching suits an overlay with few hops, such as the star. With a wait of 400 ms, its two hops take
// at most 2 × (400 + 100) = 1,000 ms. In return, each of its 24 links carries at most one batch in each direction per 400 ms. That makes
// 48 / 0.4 = 120 messages a second, or 1.2 per request, and the limit of 120 holds *however many values arrive*.
//
// Does that leave room for acknowledgements? Here is our star beside two from the library that acknowledge every message. `Hub` sends each
// value immediately, while `BatchingHub` waits 400 ms, as ours does.

// %%
var stars = new LinkedHashMap<String, LoadResult>();
stars.put("Ticking: batches",
        challenge(() -> new Ticking(Overlay::star, ms(400))).run());
stars.put("Hub: acknowledgements", challenge(Hub::new).run());
stars.put("BatchingHub: both", challenge(BatchingHub::new).run());
scoreboard(stars, 20, 1_000, 2_000)                          // the targets of 3e

// %% [markdown]
// It does: batching cuts the acknowledging star from 24 messages per request to fewer than 2. It saves no data, though, because every value
// still crosses every link. And none of the three meets *both* challenges, since `Hub` sends too much for 3e, and the other two are too
// slow for 3d. Your exercise is to batch, and still be fast enough for both.

// %% [markdown]
// ## 7 · Your turn
//
// ### Exercise · The efficient broadcast
//
// Write `Spreader`. On 25 nodes, with 100 ms per hop and 100 requests a second, it must meet the targets of **both** challenges:
//
// - challenge 3d: fewer than 30 messages per request, median latency below 400 ms, maximum below 600 ms;
// - challenge 3e: fewer than 20 messages per request (median latency below 1 s, maximum below 2 s);
// - every value eventually reaches every node, in clusters of any size, including a single node;
// - once the last value has reached every node, all nodes stop sending.
//
// The network loses nothing and no node crashes. You may use the topology that the node is given, or build your own from `members()` (all
// nodes, in the same order on every node), `peers()` (all but this one) and `id().index()`. Nodes pass values to each other in messages of
// type `Gossip(List<Integer> messages)`.
//
// Work in three stages, and run the check after each:
//
// 1. **Flood.** Write `choose` and `spread`, using the topology that the node is given.
// 2. **Batches.** One of three nodes gets ten values, 2 ms apart. Spread them with at most ten messages between nodes; sending each value
//    separately takes twenty. Collect values in `spread`, set a timer with `after(ms(…), new Alarm(0))`, and write `sendBatches`. This
//    stage carries no points.
// 3. **Both targets.** Keep batching, and choose an overlay and a wait that meet both challenges. Calculate before you run: how many hops
//    does a value need, and how long can it afford to wait at each?

// %%
class Spreader extends Node<Talk> {
    final Set<Integer> seen = new TreeSet<>();
    List<NodeId> neighbours = List.of();                                // whom this node tells
    final Map<Integer, NodeId> fresh = new TreeMap<>();                 // stage 2: unsent value → its sender

    @Override protected void receive(NodeId from, Talk msg) {
        switch (msg) {
            case Topology(int number, var all) -> { neighbours = choose(all.get(id())); send(from, new TopologyOk(number)); }
            case Broadcast(int number, int value) -> { spread(value, from); send(from, new BroadcastOk(number)); }
            case Read(int number) -> send(from, new ReadOk(number, List.copyOf(seen)));
            case Gossip(List<Integer> values) -> { for (int value : values) spread(value, from); }
            case Alarm _ -> sendBatches();
            case GossipOk _, Digest _ -> { }
        }
    }

    /** Whom this node tells; {@code told}: its neighbours in the topology that it is told. */
    List<NodeId> choose(List<NodeId> told) {
        // BEGIN SOLUTION
        // A star: any two nodes are at most two hops apart, and each hears a value
        // only once. Two hops of 100 ms and two waits of 50 ms stay below 400 ms.
        return id().index() == 0 ? peers() : List.of(members().getFirst());
        // END SOLUTION
    }

    /** Takes in a value from a client or a node, and passes it on. */
    void spread(int value, NodeId from) {
        // BEGIN SOLUTION
        // Passing on only new values is what ends the flood, even in a cycle.
        if (!seen.add(value)) return;
        // Only the first value of a batch sets the alarm. Setting it again would
        // restart the wait, and a steady stream of values would never leave.
        if (fresh.isEmpty()) after(ms(50), new Alarm(0));
        fresh.put(value, from);
        // END SOLUTION
    }

    /** Stage 2: sends the values that have been collected. */
    void sendBatches() {
        // BEGIN SOLUTION
        for (NodeId neighbour : neighbours) {
            var values = new ArrayList<>(fresh.keySet());
            // A neighbour already has the values that it sent us.
            values.removeIf(value -> fresh.get(value).equals(neighbour));
            if (!values.isEmpty()) send(neighbour, new Gossip(List.copyOf(values)));
        }
        // Nothing is lost, so once is enough. The next value sets a new alarm.
        fresh.clear();
        // END SOLUTION
    }
}

// %%
grade("05-spreader", Spreader.class)

// %% [markdown]
// Once you have full marks, look at your own numbers with `challenge(Spreader::new).run()`.
//
// <details><summary>Run your nodes as real processes</summary>
//
// From a terminal, your nodes can run as separate processes that speak JSON, for 20 seconds of real time (save the notebook first):
//
// ```
// ./course maelstrom test -w broadcast --node desk/0-start-here/05-crash-broadcast-multi.ipynb --class Spreader --node-count 25 --time-limit 20 --rate 100 --latency 100
// ./course maelstrom test -w broadcast --node desk/0-start-here/05-crash-broadcast-multi.ipynb --class Spreader --node-count 5 --time-limit 20 --rate 10
// ```
//
// The first command runs the test for 3d and 3e (compare the numbers with the targets); the second runs 3b.
// `./course maelstrom glomers --only 3b,3d,3e` runs the library's solutions.
// </details>
//
// <details><summary>This session in Go</summary>
//
// Continue with `desk/broadcast` from lesson 04 ([manual](../../docs/lock-step.md)). The `topology` field decodes into a
// `map[string][]string`, `n.All` lists all nodes, and a handler's first argument is the sender. Pass values on with `n.Send(peer, body)`,
// under a message type of your own whose handler returns `nil`. (With Maelstrom's library, don't `Reply` to a `Send`: the sender would stop
// with `No handler for …`.) For batches, use `time.AfterFunc` or a goroutine with a `time.Ticker`. Both run concurrently with your
// handlers, so take the batch and reset it under one lock.
//
// ```sh
// ./course maelstrom test -w broadcast --node desk/broadcast --node-count 5 --rate 10 \
//     --time-limit 20 --availability total --virtual --seeds 20
// ./course maelstrom test -w broadcast --node desk/broadcast --node-count 25 --rate 100 \
//     --time-limit 20 --latency 100 --virtual
// ```
//
// The first command runs 3b, with the small message delay that `--seeds` adds, and the second 3d and 3e. A valid run can still miss the
// targets, so compare the numbers yourself.
// </details>

// %% [markdown]
// ## What to remember
//
// 1. **Pass a value on only the first time.** That ends the flood, and still reaches every node.
// 2. **The overlay sets the cost.** Messages follow its links, and latency follows its diameter. A flat tree is cheap and fast, but
//    fragile.
// 3. **Batching trades time for messages.** Many values share one message, but each waits at every hop.
//
// All of this assumed that every message arrives. In [lesson 06](06-crash-broadcast-faults.ipynb), the network breaks.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 8 · How long should a batch wait?
//
// Each point on this line is one load test of the star. Its label says how long a batch waits.

// %%
var waitMillis = Stream.of(0, 25, 50, 100, 200, 400, 800).sorted().toList();
var waits = waitMillis.stream()
        .map(t -> challenge(() -> new Ticking(Overlay::star, ms(t))).run()).toList();
tradeOff(waitMillis, waits)

// %% [markdown]
// A wait of 100 ms already saves more than four messages in five. Waiting longer saves little more, while each extra
// millisecond of waiting adds two to the maximum latency. *Try it:* replace `Overlay::star` with `n -> Overlay.tree(n, 4)`.

// %% tags=["check"]
boolean meets(LoadResult r, double messages, double median, double maximum) {
    return r.isValid() && r.messagesPerRequest() < messages && r.medianLatency() < median && r.slowestLatency() < maximum;
}
{
    assert small.isValid() && floods.values().stream().allMatch(LoadResult::isValid) : "nothing is lost";
    var passing = floods.keySet().stream().filter(name -> meets(floods.get(name), 30, 400, 600)).toList();
    assert passing.equals(List.of("tree4")) : passing;
    new TreeMap<>(Map.of("grid", 56, "line", 24, "tree4", 24, "total", 576)).forEach((name, each) -> {
        var r = floods.get(name);
        assert r.number("net", "servers", "msg-count") == each * r.number("stats", "by-f", "broadcast", "count") : name;
    });
    var ours = Stream.of("grid", "tree4", "total").map(floods::get)
            .map(r -> "%.0f/%.0f".formatted(r.medianLatency(), r.slowestLatency())).toList();
    assert ours.equals(List.of("454/792", "374/499", "87/99")) : ours;
    assert Stream.of("tree2", "tree3", "tree4").allMatch(name -> meets(floods.get(name), 20, 1_000, 2_000)) : "trees pass 3e";
    assert challenge(Flood::new).latency(ms(100), "exponential").run().medianLatency() < 400 : "random delays are faster";
    var s = List.copyOf(stars.values());
    assert s.get(0).messagesPerRequest() <= 1.2 && s.get(0).slowestLatency() <= 1_000 : s.get(0).messagesPerRequest();
    assert Math.round(s.get(1).messagesPerRequest()) == 24 && s.get(2).messagesPerRequest() < 2 : "24, then fewer than 2";
    for (int i = 0; i < 3; i++) assert meets(s.get(i), 30, 400, 600) == (i == 1) && meets(s.get(i), 20, 1_000, 2_000) == (i != 1) : i;
    assert waits.stream().allMatch(LoadResult::isValid) : "batches lose nothing";
    assert waits.get(3).messagesPerRequest() < 0.2 * waits.getFirst().messagesPerRequest() : waits.get(3).messagesPerRequest();
    assert Math.abs(waits.getLast().slowestLatency() - waits.getFirst().slowestLatency() - 1_600) < 10 : "two waits";
}

// %% [markdown]
// ### More on overlays
//
// Section 4's diameters have exact formulas. A line has n − 1 hops from end to end, and a square grid 2(√n − 1) from corner to corner. Our
// tree's longest path climbs three hops from a leaf to the root, and descends two to another leaf. The star is the only tree of 25 nodes
// with a diameter of two. The complete graph needs just one hop, but (n − 1)² messages. In general, more children per parent make a
// tree flatter, but its parents busier.
//
// The challenges loosely call flooding *gossip*. In gossip proper (lesson 30), a node has no fixed neighbours, and picks its partners at
// random.
//
// ### The reading
//
// K. Kingsbury, [*Broadcast performance*](https://github.com/jepsen-io/maelstrom/blob/main/doc/03-broadcast/02-performance.md), chapter 3,
// part 2 of the Maelstrom guide (2021); read up to *Dealing with failure*. The chapter builds the same flood in Ruby, measures it on the
// same topologies, and shows how the messages spread in waves.
//
// One of its results looks odd: with *random* delays of the same mean, the grid gets faster. A node keeps whichever copy arrives first, and
// a grid offers many paths, so one of them is usually quick. *Try it:* `challenge(Flood::new).latency(ms(100), "exponential").run()`.
//
// The guide measured real processes, and its message counts are exact multiples of our formula (without rule 2, of 2|E|):
//
// | overlay | messages in the guide | median / maximum latency in the guide | ours |
// |---|---|---|---|
// | grid of 5, without rule 2 | 9,980 = 998 × **10** | | |
// | grid of 5 | 5,916 = 986 × **6** | | |
// | line of 25 | 24,120 = 1,005 × **24** | | |
// | grid of 25 | 56,280 = 1,005 × **56** | 452 / 791 ms | 454 / 792 ms |
// | `tree4` of 25 | 24,744 = 1,031 × **24** | 386 / 505 ms | 374 / 499 ms |
// | complete graph of 25 | 587,520 = 1,020 × **576** | 77 / 97 ms | 87 / 99 ms |
//
// It states the number of broadcasts only for the first row; we inferred the others by division. Latencies are for 100 ms per hop; the
// grid's come from a separate run.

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
// 3. There is a trade-off: few messages and low latency together, as in a star, put all the load and risk on one node.
// 4. The latencies are measured through reads, so they depend on how often clients read.
// 5. All this assumes a network that loses nothing; redundancy looks like waste here, but it lets a broadcast survive a lost message.
// </details>

// %% [markdown]
// ### Six questions
//
// 1. A balanced tree has 1,000 nodes, each with up to 4 children. How many messages does one broadcast take? About how many hops does it
//    need in the worst case?
// 2. You add one link to a tree. How many more messages does each broadcast take? Why not just one?
// 3. In section 3, the number of messages did not depend on delays. What *did* depend on them?
// 4. A star needs few messages and few hops. Give two reasons not to use it, each with a number from this lesson.
// 5. In the Maelstrom guide, random delays made the grid faster. Would they make a line faster, too?
// 6. The workload counts 12 messages per request for a tree, though a broadcast takes 24. What would it count if only one request in ten
//    were a broadcast? What does that say about *messages per request* as a measure?
//
// <details><summary>Short answers</summary>
//
// 1. It takes 999 messages. The depth is 5 (1 + 4 + 16 + 64 + 256 + 659 nodes), so a value needs up to 10 hops from leaf to leaf.
// 2. Two: 2|E| grows by two and n − 1 stays the same. Each node first receives the value over one link. These links form a tree, and any
//    link outside that tree carries the value in both directions.
// 3. The delays determined when each node first got the value, and from which neighbour.
// 4. Its centre has 24 neighbours and sends nearly all messages; if the centre fails, the other 24 nodes cannot communicate at all.
// 5. No: there is only one path, so delays add up; the mean stays the same and the worst case gets worse.
// 6. It would count 2.4. The measure depends on what the clients ask for as well as on what the protocol does, so compare protocols only
//    under the same mix of requests.
// </details>
//
// ### Words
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
// ### Further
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
// - Open-ended exercise: build the largest tree from `members()` that meets the 600 ms target without giving any node more than six
//   neighbours. How many nodes does it have, and which other targets does it miss?
