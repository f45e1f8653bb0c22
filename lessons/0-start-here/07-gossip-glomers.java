// %% [markdown]
// # 07 · Gossip Glomers: six challenges, fourteen targets
//
// | | |
// |---|---|
// | **Time** | core 70 min: sections 1–7 (60) and the first run of section 8 (10) · further 20 min: the questions |
// | **Needs** | [00 · start here](00-start-here.ipynb); lesson 02 introduces the workbench, and lessons 03 to 06 build the nodes used in sections 3 and 4 |
// | **You can then** | explain what each challenge at [fly.io/dist-sys](https://fly.io/dist-sys/) asks for, what its target measures and which idea meets that target; name the price of each idea; explain why a reader must write before it can be sure of a fresh value from `seq-kv`; run your own node against every target |
// | **Its model** | network: partitions, and a fixed delay · processes: none crashes · timing: timeouts, no shared clock |
//
// This lesson covers all six challenges. Challenges 4 to 6 are for readers who want more after the crash course.
//
// *Gossip Glomers* is a series of six exercises by Fly.io and Kyle Kingsbury, built on *Maelstrom*, Kingsbury's workbench for testing
// distributed systems. Our workbench speaks the same protocol and sets the same targets. Our library has an easy-to-read solution for each
// challenge: [`distsys.algo.glomers`](../../lib/src/main/java/distsys/algo/glomers/package-info.java). None is longer than a page or two.
// The Java you need for them fits on [half a page](../../docs/java-you-need.md).

// %% tags=["setup"]
import distsys.algo.glomers.*;
import java.time.Duration;

lesson("07-gossip-glomers", "0.1")

// %% [markdown]
// ## 1 · Correct, but with nearly twice as many messages as allowed
//
// In challenge 3d, 25 nodes form a grid with 100 ms of latency per link. Clients send 100 requests a second, half of them broadcasts and
// half reads. Our first solution is reliable: it floods each value along the grid and resends whatever has not been acknowledged. It loses
// nothing, even during partitions. But the challenge asks for fewer than **30 messages per request**.

// %%
var flood = workload("broadcast", Flood::new).nodes(25).rate(100).latency(ms(100)).run();
flood

// %% [markdown]
// The run is valid (it passes the correctness check), but it uses 56 messages per request. A value must reach 24 other nodes, and each
// delivery is acknowledged by a separate message, so that the sender knows the value has arrived. What is the smallest possible number of
// messages for one value, including acknowledgements?

// %%
predict("With 25 nodes, one value and every delivery acknowledged, what is the minimum number of messages?",
        "", "24", "48", "56", "112")

// %% [markdown]
// ## 2 · How to read a target
//
// | word | what is counted |
// |---|---|
// | valid | the workload's own check passes: nothing is lost or invented, and no forbidden anomaly occurs |
// | messages per request | the number of messages between nodes and to the workbench's key-value stores, divided by the number of **all** client requests. Half of the requests in a broadcast workload are reads, so 24 messages per value means 12 per request |
// | stable latency | how long a read at some node could still miss a value after its broadcast was acknowledged; we report the median and the maximum |
// | availability | the share of requests that succeeded. "Total" means all of them, even during partitions |
//
// Every table below shows the target first and then what we measured in virtual time. Computation takes no virtual time, so the latencies are those of the protocol alone. Section 8 repeats the
// measurements with real processes. If a target had been missed, this page could not have been built: the code that produces each table asserts that its targets are met.

// %%
String n(double number) { return String.format(Locale.ROOT, number == Math.rint(number) ? "%.0f" : "%.2f", number); }

/** A row: the workload's own check holds. */
void valid(Comparison table, String what, String target, LoadResult run) {
    table.check(run.isValid(), what, target, run.verdict(), run.why());
}

/** A row: the measured value is below the target. */
void below(Comparison table, String what, double target, double measured, String remark) {
    table.check(measured < target, what, "< " + n(target), n(measured), remark);
}

/** A row: every request was answered. */
void answered(Comparison table, LoadResult run) {
    double share = run.number("availability", "ok-fraction");
    table.check(share == 1, "share of requests answered", "1", n(share), n(run.number("stats", "count")) + " requests");
}

// %% [markdown]
// ## 3 · Challenges 1 and 2: echo and unique ids
//
// **1 · Echo.** One node sends back whatever it receives. *What to look at:* the response's `in_reply_to` field must hold the id of the
// request. Little else can go wrong, so this challenge mainly tests your setup.
//
// ```java
// case Echo(int msgId, Object echo) -> send(from, new EchoOk(msgId, echo));
// ```
//
// **2 · Unique ids.** Three nodes generate 1,000 ids a second while partitions come and go. *What to look at:* no id may appear twice, and
// the service must have **total availability**, which means that every request is answered. A node cannot consult the others, because they
// may be unreachable. The nodes must therefore divide up the possible ids before the first request. In our solution, an id consists of the
// node's name, its incarnation number (`life`: how many times it has started) and a counter.
//
// ```java
// case Generate(int msgId) -> send(from, new GenerateOk(msgId, id() + "-" + life + "-" + ++made));
// ```
//
// The node writes its incarnation number to disk before it gives out the first id, so it does not reuse old ids after a crash. *The price:* the ids are strings of varying length, are not ordered by time, and reveal which node made them. ([Echoer](../../lib/src/main/java/distsys/algo/glomers/Echoer.java), [IdMaker](../../lib/src/main/java/distsys/algo/glomers/IdMaker.java))

// %%
var echo = workload("echo", Echoer::new).nodes(1).time(seconds(10)).run();
var ids = workload("unique-ids", IdMaker::new).nodes(3).rate(1000).time(seconds(30))
        .availability(1).nemesis(seconds(10), "partition").run();
var one = Comparison.targets("Challenges 1 and 2");
valid(one, "1, one node", "every response matches its request", echo);
valid(one, "2, three nodes, partitions", "all ids differ", ids);
answered(one, ids);

assert one.agrees();
one

// %% [markdown]
// ```
// ./course maelstrom test -w echo --node distsys.algo.glomers.Echoer --node-count 1 --time-limit 10
// ./course maelstrom test -w unique-ids --node distsys.algo.glomers.IdMaker --node-count 3 --rate 1000 --time-limit 30 --availability total --nemesis partition
// ```
//
// Replace `distsys.algo.glomers.IdMaker` with the file that contains your own node: either a notebook (`desk/0-start-here/03-crash-unique-ids.ipynb`) or a `.java` file.
//
// ## 4 · Challenge 3: broadcast
//
// **3a–3c.** Challenge 3a uses one node, 3b uses five, and 3c adds a partition. *What to look at:* `lost`, the number of
// values that were acknowledged or read but are missing from the last read. The final reads come ten seconds after the last partition has
// healed. Lessons 04 to 06 build the solution step by step: a node sends each new value to every neighbour except the one it came from, and
// resends it to each neighbour that has not acknowledged it.
//
// ```java
// private void spread(Object message, NodeId from) {
//     if (!seen.add(message)) return;
//     for (NodeId neighbour : neighbours) if (!neighbour.equals(from)) tell(neighbour, message);
// }
//
// private void tell(NodeId neighbour, Object message) {
//     send(neighbour, new Gossip(message));
//     after(RETRY, new Retry(neighbour, message));
// }
// ```

// %%
var single = workload("broadcast", Flood::new).nodes(1).rate(10).run();
var multi = workload("broadcast", Flood::new).nodes(5).rate(10).run();
var faulty = workload("broadcast", Flood::new).nodes(5).rate(10).nemesis(seconds(10), "partition").run();
var three = Comparison.targets("Challenges 3a to 3c");
valid(three, "3a, one node", "nothing lost", single);
valid(three, "3b, five nodes", "nothing lost", multi);
below(three, "3b, maximum latency (ms)", 5_000, multi.slowestLatency(), "\"within a few seconds\"; these links have no delay");
valid(three, "3c, five nodes, a partition", "nothing lost", faulty);

assert three.agrees() && faulty.slowestLatency() > 5_000;      // the partition delays values, but loses none
three

// %% [markdown]
// **3d, 3e · Efficient broadcast.** The task is the same, but now there are numerical targets. A grid of 25 nodes has 40 links, so a flood
// sends 2 · 40 − 24 = 56 messages (lesson 05), and each of them is acknowledged. That makes 112 messages per value, or 56 per request. The
// topology (the list of each node's neighbours) that the workload provides is only a *suggestion*. You are free to choose another.
//
// - A **tree** has n − 1 = 24 links, the fewest that connect all nodes, so it needs 24 messages and 24 acknowledgements: 48 per value, 24
//   per request. If every delivery is acknowledged, that is the minimum: each of the other 24 nodes must receive the value and acknowledge
//   it. (The scheme in question 10 needs fewer messages, because it does not acknowledge each delivery.)
// - A **star** is the tree with the shortest paths: a value takes one hop to the central node, the *hub*, and one more to every other node.
// - **Waiting** before sending makes a broadcast cheaper still, because values that cross the same link can share a message. The traffic
//   then depends mainly on the number of nodes, and very little on the number of values. This is *batching*.
//
// ```java
// for (NodeId neighbour : neighbours) {
//     if (!neighbour.equals(from)) fresh.computeIfAbsent(neighbour, _ -> new ArrayList<>()).add(message);
// }
// if (wait.isZero()) {
//     flush();
// } else if (!flushing) {
//     flushing = true;
//     after(wait, new Flush());
// }
// ```
//
// ([Flood](../../lib/src/main/java/distsys/algo/glomers/Flood.java), [Hub](../../lib/src/main/java/distsys/algo/glomers/Hub.java),
// [BatchingHub](../../lib/src/main/java/distsys/algo/glomers/BatchingHub.java): a hub that waits up to 400 ms)

// %%
var tree = workload("broadcast", Flood::new).nodes(25).rate(100).latency(ms(100)).topology("tree4").run();
var hub = workload("broadcast", Hub::new).nodes(25).rate(100).latency(ms(100)).run();
var patient = workload("broadcast", BatchingHub::new).nodes(25).rate(100).latency(ms(100)).run();

var fourth = Comparison.targets("Challenge 3d: 25 nodes, 100 ms links, one hub");
valid(fourth, "values", "none lost", hub);
below(fourth, "messages per request", 30, hub.messagesPerRequest(), "48 per value, half of the requests are reads");
below(fourth, "median latency (ms)", 400, hub.medianLatency(), "two hops take 200 ms; the last read that misses a value comes slightly before that");
below(fourth, "maximum latency (ms)", 600, hub.slowestLatency(), "no value needs a third hop");

assert fourth.agrees();
fourth

// %%
double each = hub.number("net", "servers", "msg-count") / hub.number("workload", "attempt-count");

assert each == 48;
reveal("With 25 nodes, one value and every delivery acknowledged, what is the minimum number of messages?", n(each))

// %%
var fifth = Comparison.targets("Challenge 3e: the same setup, with batching");
valid(fifth, "values", "none lost", patient);
below(fifth, "messages per request", 20, patient.messagesPerRequest(), "many values share a message");
below(fifth, "median latency (ms)", 1_000, patient.medianLatency(), "two hops, the sender's wait, and part of the hub's");
below(fifth, "maximum latency (ms)", 2_000, patient.slowestLatency(), "two hops and two full waits");

assert fifth.agrees();
fifth

// %%
var four = List.of(flood, tree, hub, patient);
double[] costs = four.stream().mapToDouble(LoadResult::messagesPerRequest).toArray();
double[] slowest = four.stream().mapToDouble(LoadResult::slowestLatency).toArray();
chart("Only the batching hub trades latency for fewer messages")
        .subtitle("25 nodes, 100 ms links, 100 requests a second for 20 s, seed 1; dashed: fly.io's targets")
        .x("messages per request").y("maximum latency (ms)").xFrom(0).xTo(65).yFrom(0).yTo(1_100)
        .points("ways to broadcast", costs, slowest)
        .paper("target 3d: below 600 ms", 600).paperAt("target 3d: below 30", 30)
        .label(costs[0], slowest[0], "flood, grid").label(costs[1], slowest[1], "flood, tree")
        .label(costs[2], slowest[2], "hub").label(costs[3], slowest[3], "batching hub")

// %% [markdown]
// The tree and the hub need the same number of messages, but the hub is faster, since no path has more than two hops. *The price:* the hub
// carries all the traffic, 1,200 messages a second in each direction, and a node that is cut off from it hears nothing until the partition
// heals. In the grid, by contrast, every node has at least two links. Here is a small star of lesson 06's `Retrying` nodes.

// %%
import distsys.algo.broadcast.Overlay;
import distsys.algo.broadcast.Retrying;
import distsys.algo.broadcast.Teller;

var star = cluster(5, Retrying::new).with(1, () -> new Teller(Overlay.star(5), 0, 5, new Teller.Telling(ms(200), 1, 7)))
        .names("hub", "n1", "n2", "n3", "n4", "client").latency(constant(ms(100))).run(ms(900));       // 600 ms after n1 gets the 7
long inTime(Run<Node<?>> run) { return run.nodes().stream().filter(node -> node instanceof Retrying r && r.has(7)).count(); }

assert inTime(star) == 5 && inTime(star.isolating("n2", ms(350), null)) == 4 && inTime(star.isolating("hub", ms(350), null)) == 1;
star.touch().title("How many nodes miss the 600 ms target if n2 is cut off? And if the hub is?").between(ms(190), ms(900))
        .hide("Topology", "TopologyOk").measure("nodes that have the value in time", r -> inTime(r))

// %% [markdown]
// If n2 is cut off before the value reaches it, only n2 misses the target. If the same happens to the hub, every node but n1 misses it.
//
// These commands run the workloads of challenge 3:
//
// ```
// ./course maelstrom test -w broadcast --node distsys.algo.glomers.Flood --node-count 5 --rate 10 --time-limit 20 --nemesis partition
// ./course maelstrom test -w broadcast --node distsys.algo.glomers.Hub --node-count 25 --rate 100 --time-limit 20 --latency 100
// ./course maelstrom test -w broadcast --node distsys.algo.glomers.BatchingHub --node-count 25 --rate 100 --time-limit 20 --latency 100
// ```
//
// ## 5 · Challenge 4: a counter that only grows
//
// Clients ask three nodes to add numbers to a shared counter, and after a quiet period each node must return the exact sum. The nodes may
// use a store, `seq-kv`, which is **sequentially consistent**: all requests take effect in one order, and the requests of each of its
// clients (here, our nodes) take effect in the order in which they were sent. That sounds like enough. In our first attempt, each node
// writes its own sum to its own key and reads the other nodes' keys. Each key has only one writer, so no update is lost. What can go wrong?
// (`service("seq-kv")` is the store's address. `Kv.Write(number, key, value)` and `Kv.Read(number, key)` are requests to it; it responds
// with `WriteOk`, `ReadOk` or `Error`.)

// %%
class Hasty extends Node<Hasty.Msg> {
    sealed interface Msg {}
    record Add(int msgId, int delta) implements Msg {}
    record Read(int msgId) implements Msg {}
    record ReadOk(int inReplyTo, int value) implements Msg {}
    record WriteOk(int inReplyTo) implements Msg {}
    record Error(int inReplyTo, int code, String text) implements Msg {}
    record Round() implements Msg {}
    record AddOk(int inReplyTo) {}

    final Duration pause;                                   // between two rounds
    int mine, calls;
    Map<NodeId, Integer> sums = new TreeMap<>();            // the other nodes' sums when we last read them
    Map<Integer, NodeId> reading = new TreeMap<>();

    Hasty(Duration pause) { this.pause = pause; }

    @Override protected void start() { after(pause, new Round()); }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Add(int msgId, int delta) -> { mine += delta; send(from, new AddOk(msgId)); }
            case Read(int msgId) -> send(from, new ReadOk(msgId, mine + sums.values().stream().mapToInt(sum -> sum).sum()));
            case Round() -> {
                send(service("seq-kv"), new Kv.Write(++calls, id().name(), mine));
                for (NodeId peer : peers()) {
                    reading.put(++calls, peer);
                    send(service("seq-kv"), new Kv.Read(calls, peer.name()));
                }
                after(pause, new Round());
            }
            case ReadOk(int call, int sum) -> sums.put(reading.remove(call), sum);
            case WriteOk _, Error _ -> {}
        }
    }
}

// %% [markdown]
// In this run, no node crashes, no message is lost and no link is cut. The last addition is at 20 s and the final reads are at 30 s, so
// every node reads the store at least once in between.

// %%
var stale = workload("g-counter", () -> new Hasty(seconds(5))).nodes(3).rate(100).run();

assert !stale.isValid();
stale.why()

// %% [markdown]
// The last time n0 read the store, it got a stale sum. **The store was allowed to do that.** Sequential consistency is about order, not
// about time: a read may be placed anywhere in the order, as long as it comes after everything its client has already seen. It can
// therefore miss a write that another client made long ago. To answer a read, our workbench's store picks one of its last 32 states at
// random, but never a state older than one that the client has already seen. (Maelstrom's store does the same, but leaves out the newest
// state if the client has not seen it.) Each read is a new random pick, so how often the counter is wrong depends on how often the node
// reads the store:

// %%
int[] pauses = {1, 2, 3, 4, 5};
double[] wrong = new double[5];
for (int i = 0; i < 5; i++) {
    int pause = pauses[i];
    for (int seed = 1; seed <= 40; seed++) {
        var run = workload("g-counter", () -> new Hasty(seconds(pause))).nodes(3).rate(100).time(seconds(10)).seed(seed).run();
        if (!run.isValid()) wrong[i]++;
    }
}

assert wrong[0] < wrong[4] && wrong[4] >= 8;
chart("The less often a node reads the store, the more often its final sum is wrong")
        .subtitle("3 nodes, 100 requests a second for 10 s, then 10 s of quiet; seeds 1–40 for each bar")
        .x("time between reads of the store (s)").y("runs that end with a wrong sum (of 40)").yFrom(0)
        .bars("wrong", Arrays.stream(pauses).mapToObj(p -> "" + p).toArray(String[]::new), wrong)

// %% [markdown]
// So a solution that does not allow for stale reads will often pass, then fail unexpectedly; some Maelstrom users have concluded that the
// store was broken ([issue 39](https://github.com/jepsen-io/maelstrom/issues/39),
// [issue 47](https://github.com/jepsen-io/maelstrom/issues/47)). Reading more often is no cure: it only makes the error rarer. Sequential
// consistency itself offers no way out, because it allows even a write to take effect in the past. But this store, like Maelstrom's, does
// more than the definition demands: a request that *changes* something is applied to the newest state, and afterwards the client never sees
// an older state. So a node that wants a fresh read must first **write** something, even if no node needs the value. Such a write is called
// a *fence*.
//
// ```java
// private void begin() {
//     reading.clear();
//     send(store, new Kv.Write(++calls, id().name(), mine));
//     fence = ++calls;
//     send(store, new Kv.Write(fence, "fence-" + id(), ++round));
// ```
//
// The node reads the other keys once the store has acknowledged the fence. *What to look at:* whether the final reads return the exact sum,
// not how quickly the nodes converge. A node acknowledges an addition without asking the store or another node, so partitions between nodes
// do no harm. *The price:* a node's total may be stale until it next reads the store, and a node that is killed forgets what it has not yet
// written to the store. ([StoredCounter](../../lib/src/main/java/distsys/algo/glomers/StoredCounter.java))

// %%
var counter = workload("g-counter", StoredCounter::new).nodes(3).rate(100).nemesis(seconds(10), "partition").run();
int exact = 0;
for (int seed = 1; seed <= 40; seed++) {
    var run = workload("g-counter", StoredCounter::new).nodes(3).rate(100).time(seconds(10)).seed(seed).run();
    if (run.isValid()) exact++;
}
var fence = Comparison.targets("Challenge 4: three nodes, partitions");
valid(fence, "last reads", "exact", counter);
answered(fence, counter);
fence.check(exact == 40, "exact, with the seeds of the chart", "40 of 40", exact + " of 40", "with a fence");

assert fence.agrees();
fence

// %% [markdown]
// ```
// ./course maelstrom test -w g-counter --node distsys.algo.glomers.StoredCounter --node-count 3 --rate 100 --time-limit 20 --nemesis partition
// ```
//
// ## 6 · Challenge 5: a log like Kafka's
//
// Clients *send* messages to keys; each key is a log, and a message's position in it is its **offset**. Clients *poll* a key for its
// messages from a given offset onwards, and *commit* an offset to record how far they have read. *What to look at:* no acknowledged message
// is lost (`lost-write`), no two messages share an offset (`inconsistent-offsets`), and no poll skips a message (`poll-skip`).
//
// **5a · One node.** An offset is an index into a list, and only one handler runs at a time. There is nothing to solve.
//
// **5b · Two nodes that share a store.** The store, `lin-kv`, is *linearizable*: unlike `seq-kv`, it never returns stale values. Both nodes
// append to the same logs, so they must agree on which message gets each offset. Otherwise we get the lost update of lesson 00. The remedy
// is the same: read the log, replace it with a longer one using **compare-and-set**, and start again if another node got there first. The
// message's index in the list that *was stored* is its offset, so there are no gaps and no duplicates.
//
// ```java
// case Send send -> {
//     var longer = new ArrayList<Object>(value == null ? List.of() : (List<?>) value);
//     longer.add(send.msg());
//     var appended = new Task(task.client(), send, task.keysLeft(), task.found(), longer);
//     send(store, new Kv.Cas(call(appended), "log/" + key, value, longer, true));
// }
// ```
//
// **5c · An efficient log.** There is no numerical target; the aim is fewer messages and lower latency with no loss of availability. The
// idea is to avoid the need for agreement by giving every key **one owner**. Any node can work out the owner from the key itself, and
// forward the request there.
//
// ```java
// private NodeId owner(String key) {
//     // The hash of a string is the same in every JVM.
//     return members().get(Math.floorMod(key.hashCode(), size()));
// }
// ```
//
// ([LocalLog](../../lib/src/main/java/distsys/algo/glomers/LocalLog.java), [StoredLog](../../lib/src/main/java/distsys/algo/glomers/StoredLog.java), [OwnedLog](../../lib/src/main/java/distsys/algo/glomers/OwnedLog.java))

// %%
/** The median response time, in ms. */
double answer(LoadResult run) {
    double[] took = run.history().operations().stream().filter(Operation::isOk)
            .mapToDouble(o -> (o.returnedAt() - o.calledAt()) / 1e6).sorted().toArray();
    return took[took.length / 2];
}

var alone = workload("kafka", LocalLog::new).nodes(1).clients(2).rate(1000).run();
var stored = workload("kafka", StoredLog::new).nodes(2).clients(4).rate(1000).run();
var owned = workload("kafka", OwnedLog::new).nodes(2).clients(4).rate(1000).run();
var logs = Comparison.targets("Challenges 5a to 5c");
valid(logs, "5a, one node", "nothing lost or skipped", alone);
valid(logs, "5b, two nodes on a store", "nothing lost or skipped", stored);
valid(logs, "5c, an owner for each key", "nothing lost or skipped", owned);
below(logs, "5c, messages per request", stored.messagesPerRequest(), owned.messagesPerRequest(), "the target is 5b's result");

assert logs.agrees();
logs

// %% [markdown]
// Adding 5 ms of latency per link shows what clients gain when each key has an owner; a partition shows what that costs.

// %%
var store5 = workload("kafka", StoredLog::new).nodes(2).clients(4).rate(1000).latency(ms(5)).run();
var owner5 = workload("kafka", OwnedLog::new).nodes(2).clients(4).rate(1000).latency(ms(5)).run();
var storeCut = workload("kafka", StoredLog::new).nodes(2).clients(4).rate(1000).nemesis(seconds(5), "partition").run();
var ownerCut = workload("kafka", OwnedLog::new).nodes(2).clients(4).rate(1000).nemesis(seconds(5), "partition").run();

double storeAsked = storeCut.number("stats", "count"), ownerAsked = ownerCut.number("stats", "count");
double unanswered = ownerAsked - ownerCut.number("stats", "ok-count");
var prices = Comparison.targets("What 5c gains, and what it costs");
below(prices, "links of 5 ms: median response time (ms)", answer(store5), answer(owner5), "the target is 5b's result");
prices.row("a partition, 5b: unanswered", "", n(storeAsked - storeCut.number("stats", "ok-count")), n(storeAsked) + " requests")
        .row("a partition, 5c: unanswered", "", n(unanswered), n(ownerAsked) + " requests");

assert prices.agrees() && unanswered > 0 && ownerAsked < 0.6 * storeAsked;
prices

// %% [markdown]
// Look closely at the last row. Only a few requests went unanswered, so the *share* answered is 99.9%. But half of the requests were
// **never sent**, because a client sends nothing while it is waiting for a response. When the slow part of a system holds up the very
// clients that measure it, the measurement misses the worst moments. This is called **coordinated omission**. (In 5b, every request is
// answered, but only because a partition cuts nodes off from each other and not from the store. The workbench's stores, like Maelstrom's,
// are always reachable. A real store is not.)
//
// ```
// ./course maelstrom test -w kafka --node distsys.algo.glomers.StoredLog --node-count 2 --concurrency 2n --rate 1000 --time-limit 20
// ./course maelstrom test -w kafka --node distsys.algo.glomers.OwnedLog --node-count 2 --concurrency 2n --rate 1000 --time-limit 20
// ```
//
// ## 7 · Challenge 6: transactions that are always available
//
// A transaction reads and writes several keys: `[["r", 1, null], ["w", 1, 6], ["w", 2, 9]]`. There are two nodes, and the target is total
// availability during partitions. So each node must respond **without asking the other**, and both may accept writes to the same key at the
// same moment. Any consistency that we promise must be achieved without coordination.
//
// | challenge | model | what must not happen | how it is avoided |
// |---|---|---|---|
// | 6a, 6b | read uncommitted | G0 (*write cycle*): two transactions' writes are ordered one way on one key and the other way on another | every transaction has one timestamp, made of a Lamport clock (a counter that a node moves past every timestamp it sees: lesson 15) and the node's index; the larger timestamp wins, on every key |
// | 6c | read committed (also forbids G0) | G1a (*aborted read*): a transaction reads a write of a transaction that was aborted | no transaction is ever aborted |
// | | | G1b (*intermediate read*): a transaction reads a value that its writer has overwritten within the same transaction | a node sends out only the final writes of a transaction |
// | | | G1c (*circular information flow*): transactions form a cycle in which each reads or overwrites a write of the previous one | both kinds of dependency lead from smaller timestamps to larger ones, so there is no cycle |
//
// ```java
// boolean isNewerThan(Version other) {
//     return other == null || clock > other.clock || clock == other.clock && node > other.node;
// }
// ```
//
// ([LocalTransactions](../../lib/src/main/java/distsys/algo/glomers/LocalTransactions.java), [ReplicatedTransactions](../../lib/src/main/java/distsys/algo/glomers/ReplicatedTransactions.java))
//
// *What to look at:* the anomalies, and the share of requests answered, which must be 1. (Passing 6b proves less than it seems to. The
// checker sees only the values that were read, and must infer which write came first. When every write replaces the whole value, the order
// can rarely be inferred, so G0 is hardly ever visible. Challenge 6c is more demanding, and our solution passes it too.)

// %%
var local = workload("txn-rw-register", LocalTransactions::new).nodes(1).clients(2).rate(1000)
        .availability(1).model("read-uncommitted").run();
var two = workload("txn-rw-register", ReplicatedTransactions::new).nodes(2).clients(4).rate(1000).availability(1);
var calm = two.model("read-uncommitted").run();
var cut = two.model("read-uncommitted").nemesis(seconds(10), "partition").run();
var committed = two.model("read-committed").nemesis(seconds(10), "partition").run();
var transactions = Comparison.targets("Challenges 6a to 6c");
valid(transactions, "6a, one node", "read uncommitted", local);
valid(transactions, "6b, two nodes", "read uncommitted", calm);
valid(transactions, "6b, partitions", "read uncommitted", cut);
answered(transactions, cut);
valid(transactions, "6c, partitions", "read committed", committed);
answered(transactions, committed);

assert transactions.agrees();
transactions

// %% [markdown]
// **What we did not promise.** Now we check the same nodes against a stronger model, *snapshot isolation*. No link is cut, and every
// message takes 10 ms.

// %%
var snapshot = two.model("snapshot-isolation").latency(ms(10)).run();

assert !snapshot.isValid() && snapshot.why().contains("lost-update");
snapshot.why()

// %% [markdown]
// The checker has found a *lost update*, as in lesson 00: two transactions on two nodes read the same version of a key, and both wrote to
// it. Each transaction is correct on its own. To prevent the lost update, one of the two nodes would have to know about the other's
// transaction before responding, which is impossible during a partition. So a system that always responds cannot prevent lost updates
// (Bailis and others, *Highly available transactions*, VLDB 2014).
//
// A related anomaly is **write skew**: two transactions read the same two keys, and each writes a different one of them. For example, two
// doctors are on call. Each checks that the other is still there and then signs off, so no one is left. No key is written twice, so even
// snapshot isolation allows write skew; *repeatable read* (as defined by Atul Adya) and *serializability* forbid it. Lesson 50 shows how
// all these models are related.
//
// ```
// ./course maelstrom test -w txn-rw-register --node distsys.algo.glomers.ReplicatedTransactions --node-count 2 --concurrency 2n --rate 1000 --time-limit 20 --consistency-models read-committed --availability total --nemesis partition
// ```
//
// ## 8 · Running the nodes as real processes
//
// Now we run the same nodes as real processes, up to 25 of them, which exchange JSON over pipes. Each challenge runs three times:
//
// ```
// ./course maelstrom glomers --repeat 3
// ```
//
// The command takes about twenty-five minutes. It prints each target beside the measured value, and reports how busy the machine was
// beforehand. To run just some of the challenges, add an option such as `--only 3d,3e`.
//
// | three runs each, on two processors kept busy by other work (load above 20) | target | median of three | range |
// |---|---|---|---|
// | 3d, messages per request | < 30 | 24.0 | 23.7 to 25.4 |
// | 3d, median latency (ms) | < 400 | 192 | 192 to 193 |
// | 3d, maximum latency (ms) | < 600 | 428 | 428 to 589 |
// | 3e, messages per request | < 20 | 1.75 | 1.74 to 1.76 |
// | 3e, median latency (ms) | < 1,000 | 721 | 718 to 725 |
// | 3e, maximum latency (ms) | < 2,000 | 1,169 | 1,113 to 1,455 |
//
// On the same machine, our nodes passed all the other challenges in all three runs, and answered every request where the challenge requires
// it. These numbers are measurements, not promises, and yours will differ. On an equally busy machine we have also seen the maximum latency
// in 3d exceed 600 ms.
//
// The latencies differ from those in virtual time because the nodes compete for a few processors. All 25 JVMs warm up in the first second,
// and any other load on the machine raises the maximum latency. The message counts match those in virtual time.
//
// **Your own nodes.** Use the commands above with your node's file in place of ours. In the crash course you write your own nodes for
// challenges 1, 2 and 3a to 3e; challenges 4 to 6 are optional.
//
// ## Questions
//
// 1. Challenge 2 demands total availability. If the nodes took their ids from `lin-kv`, which of these properties would hold: all ids differ; total availability under the workbench's partitions; total availability under any partition?
// 2. The hub costs 24 messages per request, and so does the flood on a tree of 25 nodes. Name two situations in which you would prefer the tree.
// 3. With the batching hub, why is the maximum latency just under 1,000 ms?
// 4. Suppose the clients in 3e send ten times as many requests. What happens to the messages per request at each of the four points in the chart?
// 5. When `Hasty` reads the store every second, its sum is correct for all 40 seeds. What can you conclude?
// 6. Why does writing the *same* value again not work as a fence?
// 7. In 5b, two nodes append to one key at the same time. What is the minimum number of messages for the slower node's append?
// 8. In 5c with a partition, 99.9% of the requests were answered, yet half of the users' work was not done. How would you measure
//    availability instead?
// 9. In 6c, two nodes are cut off from each other, and each runs one transaction. Describe a run that satisfies read committed but loses money.
// 10. Suppose 25 nodes pass a value round a ring: n0 to n1, n1 to n2, …, n24 back to n0. How many messages does that take? What does n0 know at the end? Why can't you meet the targets of 3d this way?
//
// <details><summary>Answers</summary>
//
// 1. All ids differ: yes. Total availability under the workbench's partitions: yes, because they leave the stores reachable. Under any partition: no, because a node that is cut off from the store cannot respond.
// 2. When you cannot rely on one central node (it could be overloaded, crash or be cut off); or when links differ in latency and the tree can take that into account.
// 3. A value waits at most 400 ms at the node that received it, travels 100 ms, waits at most 400 ms at the hub, and travels another 100 ms.
// 4. For the grid, the tree and the hub nothing changes, because each value costs the same as before. With the batching hub, messages per request fall to about an eighth (from 1.80 to 0.23); total traffic grows by about 30%, because nearly every node now always has something to send.
// 5. Only that it is rarely wrong: with 95% confidence, it fails in fewer than 3 out of 40 runs, or 7.5% (the rule of three). You cannot conclude that it never fails.
// 6. If a request changes nothing, the store may answer it from an old state. Only a request that changes something is guaranteed to reach the newest state.
// 7. Eight: a read and its response, a compare-and-set and its rejection, and then both again.
// 8. Measure it against the requests that *should* have been sent: use clients that do not wait for responses (an *open-loop* load), or measure the share of time in which a request would have been answered.
// 9. Both transactions read a balance of 100 and write 0, each having paid out 100. Both commit and the larger timestamp wins, so 200 has been paid out of an account that held 100: a lost update.
// 10. It takes 25 messages, about half of the tree's 48. At the end n0 knows that every node has the value, because the value has come back to it. But the last node receives the value only after 24 hops (2.4 s), and a single lost message stops the broadcast.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | workload | a kind of service, how it is loaded, and how its answers are judged |
// | stable latency | how long after it was acknowledged a value could still be missed by a read |
// | total availability | every request is answered, even during a partition |
// | hub, star | one node in the middle that relays every message |
// | batching | sending several values or requests in one message, a batch |
// | sequentially consistent store | all requests take effect in one order, which preserves the order of each client's own requests; stale reads are allowed |
// | fence | a write made only so that later reads cannot return anything older |
// | offset | a message's position in its log |
// | owner, leader of a key | the one node that makes all decisions about this key |
// | coordinated omission | a measuring client waits for the slow system, sends fewer requests in the meantime, and so misses the slowness |
// | read committed | no transaction reads aborted or intermediate writes, and reads and overwrites never form a cycle; lost updates are allowed |
//
// The [glossary](../../docs/glossary.md) lists all the terms used in the course. The Java you need fits on
// [half a page](../../docs/java-you-need.md).
//
// ## Further
//
// - The challenges themselves, with hints: [fly.io/dist-sys](https://fly.io/dist-sys/). Maelstrom and its guide: [github.com/jepsen-io/maelstrom](https://github.com/jepsen-io/maelstrom).
// - P. Bailis, A. Davidson, A. Fekete, A. Ghodsi, J. Hellerstein, I. Stoica, *Highly available transactions: virtues and limitations*, PVLDB 7(3), 2014, [doi 10.14778/2732232.2732237](https://doi.org/10.14778/2732232.2732237).
// - L. Lamport, *How to make a multiprocessor computer that correctly executes multiprocess programs*, IEEE Transactions on Computers C-28(9), 1979: sequential consistency.
// - Open-ended exercise: add a second hub to your 3d solution, so that cutting off one hub does not stop all broadcasts. What happens to
//   the messages per request, and what happens when the two hubs cannot reach each other?
// - Open-ended exercise: in 5c, store the committed offsets at the log's owner, and allow ownership to move between nodes. Which guarantee
//   breaks first?
