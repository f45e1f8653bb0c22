// %% [markdown] tags=["edition:4"]
// # 07 · Gossip Glomers: six challenges, fourteen targets
//
// An id generator, a broadcast, a counter, a log and a transactional store are each a few lines on one machine. On several machines, each
// raises the same question: when must a node wait for another, and what does it give up if it doesn't?
//
// | | |
// |---|---|
// | **Time** | @reading |
// | **Needs** | [02](02-crash-workbench.ipynb): the workbench · [06](06-crash-broadcast-faults.ipynb): broadcast with faults |
// | **Goals** | explain what each challenge at [fly.io/dist-sys](https://fly.io/dist-sys/) asks for, what its target measures and which idea meets that target; name the price of each idea; explain why a reader must write before it can be sure of a fresh value from `seq-kv`; run your own node against every target |
// | **Assumptions** | network: partitions, and a fixed delay · processes: none crashes · timing: timeouts, no shared clock |
//
// *Gossip Glomers* is a series of six challenges by Fly.io and Kyle Kingsbury, built on *Maelstrom*, Kingsbury's workbench for testing
// distributed systems. Our workbench speaks the same protocol and sets the same targets. Some challenges have several parts, which makes
// fourteen in all. This lesson derives a solution to each. Challenges 1 to 3 recap the crash course; 4 to 6 are new. The solutions are in
// [`distsys.algo.glomers`](../../lib/course/src/main/java/distsys/algo/glomers/package-info.java).

// %% tags=["setup"]
import static distsys.figures.GlomersFigures.*;
import distsys.algo.glomers.*;
import java.time.Duration;

lesson("07-gossip-glomers")

// %% [markdown]
// ## 1 · Correct, but with nearly twice as many messages as allowed
//
// In challenge 3d, a value that a client gives to one of 25 nodes must reach them all. The nodes form a 5 × 5 grid, and a message takes
// 100 ms. Our first solution, `Flood`, passes each value to its neighbours and resends it until they acknowledge it. It loses nothing.
// But the challenge also asks for fewer than **30 messages per request**.

// %%
var flood = workload("broadcast", Flood::new).nodes(25).latency(ms(100))
        .rate(100).run();                      // client requests per second
flood

// %% [markdown]
// The run is correct, but it takes 56 messages per request. Half of the requests are reads, which need no messages, so each value costs
// 112. How far could a better design go? A value must reach 24 other nodes, and each delivery is acknowledged by a separate message.

// %%
predict("With 25 nodes, one value and every delivery acknowledged, "
        + "what is the minimum number of messages?", "", "24", "48", "56", "112")

// %% [markdown]
// ## 2 · How it works
//
// You write one program, the **node**. The workbench starts several copies, and plays everything else: the clients, the network, and
// two key-value stores that nodes may use. Of these, `lin-kv` always returns the latest value, while `seq-kv` may return an older one.
// A **workload** says which requests the clients send and how the responses are judged.

// %% jupyter={"source_hidden": true}
// Drawing: the parts of a test
partsOfTest()

// %% [markdown]
// A test has four steps:
//
// 1. The workbench sends each node an `init` message with its own name and the names of all nodes.
// 2. Clients send requests. Meanwhile the **nemesis**, the workbench's troublemaker, may create **partitions**: for a while, all messages
//    between two groups of nodes are lost.
// 3. The network heals. For broadcasts and counters, ten quiet seconds follow, and then a final read at every node.
// 4. The **checker** examines the **history**, the list of all requests and responses with their times. It never looks inside a node.
//
// | word | what it means in a target |
// |---|---|
// | valid | the history keeps the workload's promise: for example, no acknowledged value is lost |
// | messages per request | messages among nodes and stores, divided by **all** client requests. Half of a broadcast workload's requests are reads, which cost nothing, so one value may cost twice the target |
// | stable latency | how long after a value was acknowledged a read at some node still missed it; targets limit the median and the maximum |
// | total availability | every request succeeds, even during a partition |
//
// One argument shapes all the solutions. A partition can last longer than any client will wait. So **a totally available node must
// respond without hearing from any other node**, and can promise only what it can ensure alone. There are two ways to live with that:
//
// | idea | why no waiting is needed | challenges | price |
// |---|---|---|---|
// | divide the work in advance | no two nodes ever decide the same thing | 2, 4 | no common order |
// | respond first, tell the others later | updates can be merged in any order | 3, 4, 6 | stale reads |
//
// When neither works, as in challenge 5, one place must decide and the nodes must wait for it. They then have no service to offer while
// that place is unreachable.
//
// **What our model leaves out.** No node crashes, and the stores never fail. We run in simulated time, where computing takes no time, so
// the latencies are those of the protocol alone; section 8 uses real processes. To keep the page quick, tests at 1,000 requests a second
// are cut short here; the commands run them in full. Unless a test sets a latency, messages take 1 ms on average, which lets requests
// overlap. And a valid run shows only that *this* history had no error.

// %% [markdown]
// ## 3 · Challenges 1 and 2: echo and unique ids
//
// **1 · Echo.** A node sends back whatever it receives. Messages are lines of JSON, which a node reads from standard input and writes to
// standard output. Each has a `src`, a `dest` and a `body` with a `type`. A request carries a number, `msg_id`, and the response repeats it
// as `in_reply_to`, so that the client can match the two. Our library turns bodies into Java records:
//
// ```java
// case Echo(int msgId, Object echo) -> send(from, new EchoOk(msgId, echo));
// ```
//
// **2 · Unique ids.** Three nodes must generate 1,000 ids a second, all different and with total availability. A counter at each node would
// give the id 1 three times. A shared counter would make nodes wait for each other. So we divide up the possible ids in advance: an id
// consists of the node's name, its *incarnation number* (`life`: how many times it has started) and a counter.
//
// ```java
// case Generate(int msgId) -> send(from, new GenerateOk(msgId, id() + "-" + life + "-" + ++made));
// ```
//
// Take any two ids, such as `n0-1-7` and `n2-1-7`. If they come from different nodes, the names differ. If they come from different lives
// of one node, `life` differs, because the node raises it on disk before it gives out an id. Otherwise the counter differs. *The price:*
// ids do not tell you which was made first. ([Echoer](../../lib/course/src/main/java/distsys/algo/glomers/Echoer.java),
// [IdMaker](../../lib/course/src/main/java/distsys/algo/glomers/IdMaker.java))

// %%
var echo = workload("echo", Echoer::new).nodes(1).time(seconds(10)).run();
var ids = workload("unique-ids", IdMaker::new).nodes(3).rate(1000).time(seconds(6))
        .nemesis(seconds(2), "partition").run();       // alternately calm and cut
var firstTwo = new Targets("Challenges 1 and 2").valid("1, echo", echo)
        .valid("2, all ids differ", ids).available("2", ids).table();
firstTwo

// %% [markdown]
// ```
// ./course maelstrom test -w echo --node distsys.algo.glomers.Echoer --node-count 1 --time-limit 10
// ./course maelstrom test -w unique-ids --node distsys.algo.glomers.IdMaker --node-count 3 --rate 1000 --time-limit 30 --availability total --nemesis partition
// ```
//
// These commands run the same tests in a terminal. To test your own node, put its file after `--node`: either a notebook
// (`desk/0-start-here/03-crash-unique-ids.ipynb`) or a `.java` file. A single run can be lucky with its partitions, so also try
// `--virtual --seeds 20`.
//
// ## 4 · Challenge 3: broadcast
//
// ### 3a to 3c: lose nothing
//
// Clients send `broadcast` with a value, and `read` to get all the values that a node has. Every acknowledged value must eventually reach
// every node. On one node (**3a**), a set is enough. With five (**3b**), a `topology` message suggests each node's neighbours. A node
// passes a *new* value to every neighbour except the one it came from. Ignoring known values is what stops them from circling forever.
//
// With partitions (**3c**), a message may be lost, and the sender cannot tell. So it sets a timer, and sends again until it is
// acknowledged:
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
//
// The receiver acknowledges duplicates too, since its first acknowledgement may have been lost. A duplicate does no harm, because adding
// a value to a set twice changes nothing: the operation is **idempotent**.
//
// Why is nothing lost? The links connect all the nodes. So if some nodes have a value and others lack it, then somewhere a node that has it
// is the neighbour of one that lacks it. The first has had no acknowledgement, so it keeps retrying, and succeeds once the partition heals.
//
// Challenge 3b also wants each value everywhere within a few seconds, which we take to mean five. Its links are fast.

// %%
var small = workload("broadcast", Flood::new).rate(10);
var faulty = small.nodes(5).nemesis(seconds(10), "partition").run();
var multi = small.nodes(5).run();
var reliable = new Targets("Challenges 3a to 3c").valid("3a", small.nodes(1).run())
        .valid("3b", multi)
        .below("3b, maximum latency (ms)", 5_000, multi.slowestLatency())
        .valid("3c, with a partition", faulty).table();
reliable

// %% [markdown]
// ### 3d: fewer messages, and sooner
//
// With 25 nodes and 100 ms per message, the targets are fewer than 30 messages per request, a median latency below 400 ms, and a maximum
// below 600 ms. The solution must also stay correct under partitions.
//
// First count the messages for one value. The grid has 40 links, and flooding uses each from both ends, which would make 80. But 24 nodes
// skip the link on which the value came. Every message is acknowledged, so a value costs 2 · (80 − 24) = 112, as we measured.
//
// The grid is also too slow, since opposite corners are 8 hops, or 800 ms, apart. But the topology is only a suggestion, and we may choose
// our own.
//
// - The waste comes from cycles, which bring a value to a node twice. A **tree** has none: its 24 links take 24 messages and 24
//   acknowledgements, so 48 per value and 24 per request. With every delivery acknowledged separately, that is the minimum.
// - The latency comes from the longest path. A **star** is the tree with the shortest paths: one hop to the central node, the **hub**, and
//   one more to every other node, so 200 ms. In `Hub`, node 0 is the centre:
//
// ```java
// private final List<NodeId> neighbours = id().index() == 0 ? peers() : List.of(members().getFirst());
// ```
//
// Press **Play** to follow one value through a small star. Notice that n1 responds to the client without waiting for the hub.

// %%
var star = starOfFive(100);                    // ms per hop
star.view().tiers("client", "n1", "hub", "n2 n3 n4").rows("seen")
        .label("GossipOk", "ack").label("BroadcastOk", "ok").label("Broadcast", "7")
        .at("Broadcast").request("Broadcast").title("One value crosses a star")

// %% [markdown]
// ### 3e: trade latency for messages
//
// Now the limit is 20 messages per request, but the median latency may be up to 1 s and the maximum up to 2 s. To go below 24, several
// values must share a message. So a node collects new values for each neighbour, and sends them together 400 ms after the first. This is
// **batching**. Below, `fresh` holds the waiting values, `wait` is the 400 ms, and `flushing` says that the timer is already set:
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
// Each of the 24 links now carries at most one batch and one acknowledgement in each direction every 400 ms. That is at most
// 24 · 4 / 0.4 = 240 messages a second, *however many values there are*, or 2.4 per request at our rate. A value waits and travels twice,
// so it needs at most 2 · (400 + 100) = 1,000 ms.
// ([Flood](../../lib/course/src/main/java/distsys/algo/glomers/Flood.java), [Hub](../../lib/course/src/main/java/distsys/algo/glomers/Hub.java),
// [BatchingHub](../../lib/course/src/main/java/distsys/algo/glomers/BatchingHub.java))

// %%
LoadTest efficient(Supplier<Node<?>> node) {
    return workload("broadcast", node).nodes(25).rate(100).latency(ms(100));
}
var hub = efficient(Hub::new).run();
var batched = efficient(BatchingHub::new).run();
var cheap = new Targets("Challenge 3d with a hub, and 3e with batching")
        .valid("3d", hub).valid("3e", batched)
        .below("3d, messages per request", 30, hub.messagesPerRequest())
        .below("3d, median latency (ms)", 400, hub.medianLatency())
        .below("3d, maximum latency (ms)", 600, hub.slowestLatency())
        .below("3e, messages per request", 20, batched.messagesPerRequest())
        .below("3e, median latency (ms)", 1_000, batched.medianLatency())
        .below("3e, maximum latency (ms)", 2_000, batched.slowestLatency()).table();
cheap

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from the hub's run
reveal("With 25 nodes, one value and every delivery acknowledged, "
        + "what is the minimum number of messages?", "" + messagesPerValue(hub))

// %% jupyter={"source_hidden": true}
// Drawing: the four designs against the targets of 3d
fourDesigns(flood, efficient(Flood::new).topology("tree4").run(), hub, batched)

// %% [markdown]
// Removing cycles moves us left, shortening paths moves us down, and batching pays for a further move left with latency. *The price:*
// the hub carries all the traffic, 1,200 messages a second in each direction. And a tree has no second route. Click a node to cut it off.

// %%
star.touch().between(ms(190), ms(900)).hide("Topology", "TopologyOk")
        .measure("nodes that have the value in time", run -> inTime(run))
        .title("How many nodes miss the target if n2 is cut off? And if the hub is?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// If n2 is cut off before the value reaches it, only n2 misses the target. If the same happens to the hub, every node but n1 misses it.
// Nothing is lost, though: the retries deliver the value when the partition heals.
// </details>
//
// ```
// ./course maelstrom test -w broadcast --node distsys.algo.glomers.Flood --node-count 5 --rate 10 --time-limit 20 --nemesis partition
// ./course maelstrom test -w broadcast --node distsys.algo.glomers.Hub --node-count 25 --rate 100 --time-limit 20 --latency 100
// ./course maelstrom test -w broadcast --node distsys.algo.glomers.BatchingHub --node-count 25 --rate 100 --time-limit 20 --latency 100
// ```
//
// ## 5 · Challenge 4: a counter that only grows
//
// Clients send `add` and `read` to three nodes. A read may lag behind, but the final reads must return the exact sum. The nodes share a
// key-value store, `seq-kv`.
//
// Keeping the total under one key invites a **lost update**: two nodes read 10, one writes 10 + 2, the other writes 10 + 3, and the 2 is
// gone. So we divide the work again. **Each node has its own key, which holds the sum of the additions that it received.** The counter is
// the sum of all keys: with n0 = 7, n1 = 5 and n2 = 3, it is 15. Each key has one writer, so no node overwrites another's additions. This
// design is called a **grow-only counter**, or *G-counter*.
//
// `GCounter` responds to clients from memory, and talks to the store in the background. Every few seconds, in a *round*, it writes its own
// sum, `mine`, and reads the others' into `sums`. The map `reading` remembers which key each read asked for.

// %%
class GCounter extends Node<GCounter.Msg> {
    sealed interface Msg {}
    record Add(int msgId, int delta) implements Msg {}             // from clients
    record Read(int msgId) implements Msg {}
    record AddOk(int inReplyTo) {}
    record ReadOk(int inReplyTo, int value) implements Msg {}      // from the store
    record WriteOk(int inReplyTo) implements Msg {}
    record Error(int inReplyTo, int code, String text) implements Msg {}
    record Round() implements Msg {}                               // a timer

    final NodeId store = service("seq-kv");
    final int pause;                                       // seconds between rounds
    int mine, calls;                                       // my sum; my last msg_id
    final Map<NodeId, Integer> sums = new TreeMap<>();     // the others' sums
    final Map<Integer, NodeId> reading = new TreeMap<>();  // msg_id → whose key

    GCounter(int pause) { this.pause = pause; }

    @Override protected void start() { after(seconds(pause), new Round()); }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Add(int id, int delta) -> { mine += delta; send(from, new AddOk(id)); }
            case Read(int id) -> send(from, new ReadOk(id, total()));
            case Round() -> {
                send(store, new Kv.Write(++calls, id().name(), mine));
                refresh();
                after(seconds(pause), new Round());
            }
            case ReadOk(int call, int sum) -> sums.put(reading.remove(call), sum);
            case Error(int call, _, _) -> reading.remove(call);    // no such key yet
            case WriteOk _ -> {}
        }
    }
    void refresh() {
        for (NodeId peer : peers()) {
            reading.put(++calls, peer);
            send(store, new Kv.Read(calls, peer.name()));
        }
    }
    int total() { return mine + sums.values().stream().mapToInt(sum -> sum).sum(); }
}

// %% [markdown]
// No message is lost in the next run. The additions end at 20 s, and the final reads are at 30 s, so every node writes its sum and reads
// the others' in between. What could go wrong?

// %%
var stale = workload("g-counter", () -> new GCounter(5)).nodes(3).rate(100).run();
stale.why()

// %% [markdown]
// ### Why the store may return an old value
//
// The store gave n0 an outdated sum, and **it was allowed to**. `seq-kv` is **sequentially consistent**: all requests seem to take effect
// in one order, which preserves the order of each client's own requests. (Its clients are our nodes.) Nothing ties that order to real time.
// For example:
//
// | real time | request | place in the store's order |
// |---|---|---|
// | 20 s | n1 writes 5 | first |
// | 21 s | n1 writes 9 | third |
// | 25 s | n0 reads n1's key, and gets **5** | second |
//
// The order "write 5, read, write 9" explains the response and keeps n1's writes in sequence. A client never goes back behind a state that
// it has seen, but it need never move forward. A **linearizable** store also respects real time: a request that begins after another has
// finished comes later in the order, so this read would have to return 9.
//
// Our store answers a read from one of its last 32 states, chosen at random among those that the client has not moved past. Reading again
// therefore makes an error rarer, but does not rule it out. With Maelstrom's own store, users found that no amount of rereading reveals
// the very last write ([issue 47](https://github.com/jepsen-io/maelstrom/issues/47); see also [issue 39](https://github.com/jepsen-io/maelstrom/issues/39)).
//
// ### Write before you read
//
// Sequential consistency alone offers no way out. But this store, like Maelstrom's, does more than the definition demands: it applies a
// request that *changes* something to its newest state. So a node first writes a new value to a key that no node needs, and reads only
// when that write has been acknowledged. Such a write is called a **fence**.

// %%
class Fenced extends GCounter {
    int fence, round;

    Fenced(int pause) { super(pause); }

    @Override void refresh() {
        round++;                               // RULE 1: a fence must change something
        fence = ++calls;
        send(store, new Kv.Write(fence, "fence-" + id(), round));
    }
    @Override protected void receive(NodeId from, Msg msg) {
        if (msg instanceof WriteOk(int call) && call == fence) super.refresh();
        else super.receive(from, msg);
    }
}

// %% [markdown]
// Why is the final sum now exact?
//
// 1. Within a round of the last addition, every node has written its final sum.
// 2. Each node's next fence takes effect on the newest state, so it comes after those writes.
// 3. The node's reads come after its fence, because the store preserves each client's order. So they see every final sum.
//
// That takes up to two rounds, which must fit into the ten quiet seconds before the final reads.

// %%
var fences = fenceTable(GCounter::new, Fenced::new, 1, 4);   // seconds between rounds
fences

// %% [markdown]
// With frequent rounds, the faulty counter passes all 40 tests; only the argument tells the two apart. *Try it:* delete rule 1. A write
// that changes nothing may be placed in an old state, just like a read, so the wrong sums return.
//
// The library's [StoredCounter](../../lib/course/src/main/java/distsys/algo/glomers/StoredCounter.java) is the fenced counter with a round every
// 700 ms. It responds from memory, so partitions do not stop it. *The price:* reads lag behind, and it does not survive a crash, since a
// restarted node would count from 0 again and overwrite its key. The challenge speaks of a *stateless* counter, but its test crashes no
// node. A stateless node would have to store each addition before acknowledging it.

// %%
var counted = workload("g-counter", StoredCounter::new).nodes(3).rate(100)
        .nemesis(seconds(10), "partition").run();
var exact = new Targets("Challenge 4").valid("4, exact final reads", counted)
        .available("4", counted).table();
exact

// %% [markdown]
// ```
// ./course maelstrom test -w g-counter --node distsys.algo.glomers.StoredCounter --node-count 3 --rate 100 --time-limit 20 --nemesis partition
// ```
//
// ## 6 · Challenge 5: a log like Kafka's
//
// A **log** is a list that grows only at its end, and a message's position in it is its **offset**. There is one log per key:
//
// | request | meaning |
// |---|---|
// | `send` | append a message to a log, and return its offset |
// | `poll` | return a log's messages from a given offset onwards |
// | `commit_offsets` | record how far the reader has processed each log |
// | `list_committed_offsets` | return those positions, so that a reader can resume there |
//
// The checker demands that no acknowledged message is lost (`lost-write`), no two messages share an offset (`inconsistent-offsets`), and
// no poll skips a message (`poll-skip`). Offsets must increase, but may have gaps. On one node (**5a**), a list per key does all that.
//
// ### 5b: two nodes share a store
//
// The counter's trick fails here. Sums can be added in any order, but a log *is* an order. Suppose that n0 used the even offsets and n1 the
// odd ones. A reader could pass offset 4 before n1 fills offset 1, and would skip that message. One place has to decide what comes next.
//
// That place can be the linearizable store `lin-kv`. Reading a log and writing it back longer would again lose updates, so we use
// **compare-and-set** (CAS): "replace this value, but only if it is still the one I read". The store checks and writes in one step.

// %% jupyter={"source_hidden": true}
// Drawing: two nodes race for one offset
raceForOffset()

// %% [markdown]
// Error 22 is the store's code for a failed comparison. Below, `value` is the log that the node has just read, and `longer` replaces it:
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
// Every successful CAS extends the current list by exactly one message. So a stored message never moves or disappears, and no two get the
// same offset. A poll reads the whole list, so it cannot skip any. A CAS fails only because another has succeeded, so some node always
// makes progress. Committed offsets are stored in the same way, and are only ever raised.
//
// ### 5c: one owner per key
//
// Challenge 5c sets no number: it asks for fewer messages and lower latency, with no loss of availability, in a test without partitions.
// In 5b an append takes at least four messages (a read, a CAS and their responses), and four more for each lost race.
//
// But only appends to the *same* key need a common order. So we give each key one **owner**, which keeps that log in its memory. Every node
// computes the same owner from the key, and forwards requests to it. Dividing keys among nodes is called *sharding*.
//
// ```java
// private NodeId owner(String key) {
//     // The hash of a string is the same in every JVM.
//     return members().get(Math.floorMod(key.hashCode(), size()));
// }
// ```
//
// The owner handles one request at a time, so it orders appends as the single node of 5a did. An append costs no message between nodes if
// it arrives at the owner, and two otherwise. ([LocalLog](../../lib/course/src/main/java/distsys/algo/glomers/LocalLog.java),
// [StoredLog](../../lib/course/src/main/java/distsys/algo/glomers/StoredLog.java),
// [OwnedLog](../../lib/course/src/main/java/distsys/algo/glomers/OwnedLog.java))

// %%
LoadTest kafka(Supplier<Node<?>> node) {
    return workload("kafka", node).nodes(2).clients(4).rate(1000).time(seconds(2));
}
var stored = kafka(StoredLog::new).run();
var owned = kafka(OwnedLog::new).run();
var logs = new Targets("Challenges 5a to 5c")
        .valid("5a", kafka(LocalLog::new).nodes(1).clients(2).run())
        .valid("5b", stored).valid("5c", owned).available("5c", owned)
        .below("5c, fewer messages per request than 5b",
                stored.messagesPerRequest(), owned.messagesPerRequest()).table();
logs

// %% [markdown]
// What does the owner gain on links with a delay, and what does it cost in a partition?

// %%
LoadResult delayed(Supplier<Node<?>> node) {
    return kafka(node).latency(ms(5)).time(seconds(1)).run();
}
LoadResult cutOff(Supplier<Node<?>> node) {    // cut for the second half of the run
    return kafka(node).latency(ms(0))          // so that only the cut holds clients up
            .nemesis(seconds(5), "partition").time(seconds(10)).run();
}
var storeCut = cutOff(StoredLog::new);
var ownerCut = cutOff(OwnedLog::new);
System.out.println(report("5b, store", delayed(StoredLog::new), storeCut));
System.out.println(report("5c, owner", delayed(OwnedLog::new), ownerCut));

// %% [markdown]
// The owner halves the response time. *The price:* the log dies if its owner crashes, and a node that is cut off from the owner cannot
// serve that key. (5b answers everything only because the workbench's stores are always reachable. A real store is not.)
//
// Then why are 99.9% of the requests answered? Because half of the intended requests were **never sent**: a client sends nothing while it
// waits for a response. When a slow system holds up the very clients that measure it, the measurement misses the worst moments. This is
// **coordinated omission**.
//
// ```
// ./course maelstrom test -w kafka --node distsys.algo.glomers.StoredLog --node-count 2 --concurrency 2n --rate 1000 --time-limit 20
// ./course maelstrom test -w kafka --node distsys.algo.glomers.OwnedLog --node-count 2 --concurrency 2n --rate 1000 --time-limit 20
// ```
//
// ## 7 · Challenge 6: transactions that are always available
//
// A **transaction** is a list of reads and writes that belong together. `[["r", 1, null], ["w", 1, 6]]` reads key 1 and then sets it to 6;
// the response is the same list with the value read filled in. A transaction either *commits* or *aborts*, in which case it must have no
// effect. On one node (**6a**), we simply run transactions one after another.
//
// With two nodes and total availability, each must commit without asking the other, and replicate its writes afterwards. So a transaction
// may miss the other node's latest writes. But we can still promise that it sees only the results of finished transactions, and that the
// writes of any two transactions take effect in the same order on every key.
//
// Such a promise is called an **isolation level**, and is defined by the *anomalies*, or unwanted outcomes, that it forbids. **Read
// uncommitted** (**6b**) forbids only G0 below. **Read committed** (**6c**) forbids all four. T1 and T2 are transactions; x and y are keys.
//
// | anomaly | example |
// |---|---|
// | G0, *write cycle* or *dirty write* | T1 and T2 both write x and y. T2's write comes last on x, but T1's comes last on y |
// | G1a, *aborted read* | T1 writes x = 1 and aborts, but T2 reads that 1 |
// | G1b, *intermediate read* | T1 writes x = 1 and then x = 2, and T2 reads the 1 |
// | G1c, *circular information flow* | T1 reads what T2 wrote to x, while T2 reads what T1 wrote to y. In general: any cycle of transactions in which each reads or overwrites a write of the one before |
//
// G0 and G1c are both cycles, and things that follow one order cannot form a cycle. So we need an order of all transactions that each node
// can work out alone. We give each transaction a **timestamp**: a counter, with the node's index to break ties. A node raises its counter
// for each transaction, and moves it up to any greater counter that it receives. That is a **Lamport clock**. On every key, the write with
// the greater timestamp wins.
//
// In `TxnNode`, `execute` runs a whole transaction in one step. It collects the writes in `writes`, where only its own reads can see them.
// At the end it commits them through `apply`, and sends them to the other node, which calls `apply` too.

// %%
class TxnNode extends Node<TxnNode.Msg> {
    sealed interface Msg {}
    record Txn(int msgId, List<Op> txn) implements Msg {}
    record Replicate(List<Version> writes) implements Msg {}
    record TxnOk(int inReplyTo, List<Op> txn) {}
    record Op(String f, int key, Integer value) {}             // f is "r" or "w"
    record Version(int key, Integer value, int clock, int node) {
        boolean isOlderThan(Version other) {
            return clock < other.clock || clock == other.clock && node < other.node;
        }
    }
    final Map<Integer, Version> data = new TreeMap<>();
    int clock;

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Txn(int id, var ops) -> send(from, new TxnOk(id, execute(ops)));
            case Replicate(var writes) -> writes.forEach(this::apply);
        }
    }
    List<Op> execute(List<Op> ops) {
        clock++;                               // one timestamp for all its writes
        var writes = new TreeMap<Integer, Version>();      // the last one per key
        var results = new ArrayList<Op>();
        for (Op op : ops) {
            if (op.f().equals("w")) {
                var version = new Version(op.key(), op.value(), clock, id().index());
                writes.put(op.key(), version);
            }
            Version seen = writes.getOrDefault(op.key(), data.get(op.key()));
            results.add(new Op(op.f(), op.key(), seen == null ? null : seen.value()));
        }
        writes.values().forEach(this::apply);              // commit
        var update = new Replicate(List.copyOf(writes.values()));
        for (NodeId node : group()) if (!node.equals(id())) send(node, update);
        return results;
    }
    void apply(Version write) {
        clock = Math.max(clock, write.clock());            // RULE 2: catch up
        Version old = data.get(write.key());
        if (old != null && write.isOlderThan(old)) return; // RULE 3: the newer wins
        data.put(write.key(), write);
    }
}

// %% [markdown]
// Follow two concurrent transactions. Ann, at n0, reads key 1 and sets it to 10. Bob, at n1, reads it and sets it to 20.
//
// 1. n0 gives Ann's transaction the timestamp (1, n0), and n1 gives Bob's (1, n1). Both read "empty", commit and respond.
// 2. Each node sends its write to the other.
// 3. The counters are equal, so the higher index wins. n0 replaces 10 with 20, and n1 ignores the 10. The copies agree.

// %%
void readThenWrite(Client client, int node, int value) {
    var ops = List.of(new TxnNode.Op("r", 1, null), new TxnNode.Op("w", 1, value));
    client.call(client.node(node), new TxnNode.Txn(1, ops), seconds(9));
}
List<Integer> valuesIn(Run<?> run) {           // key 1 at each node
    return run.nodesOf(TxnNode.class).stream().map(node -> node.data.get(1))
            .map(version -> version == null ? null : version.value()).toList();
}
Run<?> race(int nodes) {
    return cluster(nodes, TxnNode::new).latency(constant(ms(10)))
            .client("Ann", c -> readThenWrite(c, 0, 10))
            .client("Bob", c -> readThenWrite(c, nodes - 1, 20)).run();
}
var raced = race(2);
drawRace(raced, valuesIn(raced))

// %% [markdown]
// ### Why this is read committed
//
// - **No G1a**, because no transaction ever aborts. (A node that did abort one would just discard `writes`, which no other has seen.)
// - **No G1b**, because a transaction collects its writes privately, and publishes only its last write to each key.
// - **No G0 or G1c.** If T2 overwrites a write of T1, T2 has the greater timestamp, by rule 3. If T2 reads a write of T1, its node had
//   caught up with T1's clock by rule 2 and then raised it, so again T2's timestamp is greater. Along a cycle, timestamps would have to
//   rise at every step and still return to where they began, which is impossible.
//
// *Try it:* without rule 3, the nodes swap values and disagree forever. Without rule 2, a node whose clock is behind discards its own new
// writes as outdated.
//
// `TxnNode` sends each write once. The library's
// [ReplicatedTransactions](../../lib/course/src/main/java/distsys/algo/glomers/ReplicatedTransactions.java) also retries, as in 3c, so that the
// copies agree again after a partition. [LocalTransactions](../../lib/course/src/main/java/distsys/algo/glomers/LocalTransactions.java) solves 6a.

// %%
LoadTest txns(Supplier<Node<?>> node, String level) {
    return workload("txn-rw-register", node).model(level)
            .nodes(2).clients(4).rate(1000).time(seconds(1));
}
LoadResult partitioned(String level) {
    return txns(ReplicatedTransactions::new, level).nemesis(ms(300), "partition").run();
}
var local = txns(LocalTransactions::new, "read-uncommitted").nodes(1).clients(2).run();
var sixB = partitioned("read-uncommitted");
var sixC = partitioned("read-committed");
var isolated = new Targets("Challenges 6a to 6c")
        .valid("6a", local).available("6a", local)
        .valid("6b, read uncommitted", sixB).available("6b", sixB)
        .valid("6c, read committed", sixC).available("6c", sixC).table();
isolated

// %% [markdown]
// Passing 6b proves less than it seems to. The checker sees only the values that were read, so it can rarely tell which of two writes came
// first, and G0 is hardly ever visible to it. Our guarantee rests on the argument above.
//
// ### What we did not promise
//
// Ann and Bob both read "empty", which could not happen if one transaction had run after the other. Had they been adding to a balance,
// Ann's deposit would have vanished: a lost update. Read committed allows that. The stronger level **snapshot isolation** does not: each
// transaction reads the data as of one moment, and of two concurrent transactions that write the same key, at most one commits.

// %%
var snapshot = txns(TxnNode::new, "snapshot-isolation").latency(ms(10)).run();
snapshot.why()

// %% [markdown]
// Could a cleverer node avoid it? Cut the link between n0 and n1. Then n0 cannot tell whether Bob's transaction exists, and it must commit
// Ann's, as it would if Bob had done nothing. For the same reason, n1 must commit Bob's. So **no totally available system can prevent lost
// updates** (Bailis and others, *Highly available transactions*, VLDB 2014).
//
// The same argument applies to **write skew**, in which two transactions read the same two keys and each writes a different one. Two
// doctors are on call; each checks that the other is still there, and signs off. Even snapshot isolation allows that. **Serializability**,
// under which transactions behave as if they ran one at a time, forbids it. Lesson 50 shows how all these levels are related.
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
// The latencies differ from those in simulated time because the nodes compete for a few processors. All 25 JVMs warm up in the first
// second, and any other load on the machine raises the maximum latency. The message counts are close to the simulated ones.
//
// **Your own nodes.** Use the commands above with your node's file in place of ours. In the crash course you write your own nodes for
// challenges 1, 2 and 3a to 3e; challenges 4 to 6 are optional.
//
// <details><summary>The challenges in Go</summary>
//
// Copy `examples/go-echo` for each challenge, and pass the folder to `--node` in the commands above. Add `--virtual` to run it in the
// simulator, and `--seeds` to try many runs ([manual](../../docs/lock-step.md)). Lessons 02 to 06 cover challenges 1 to 3. For 4 and a
// shortened 5b:
//
// ```sh
// ./course maelstrom test -w g-counter --node desk/counter --node-count 3 --rate 100 \
//     --time-limit 20 --nemesis partition --virtual --seeds 10
// ./course maelstrom test -w kafka --node desk/kafka --node-count 2 --concurrency 2n \
//     --rate 1000 --time-limit 2 --virtual --seeds 10
// ```
//
// Keep `--seeds`: each seed gives another order of messages, and a race may show in only a few of them.
//
// **Challenge 4.** Call the store like any node: `n.Call(ctx, "seq-kv", body, &result)`. The types are `read` (with `key`), `write` (`key`,
// `value`) and `cas` (`key`, `from`, `to`). The error is `node.Error(20)` if the key does not exist, and `node.Error(22)` if `from` does
// not match. To create a missing key, add `"create_if_not_exists": true` to the `cas`; a `write` could overwrite another node's first
// addition. After a timeout, the write may still have happened.
//
// **Challenge 5.** `lin-kv` takes the same requests. Maelstrom's library wraps the stores as `NewSeqKV` and `NewLinKV`. It stops with
// `token too long` if it receives a line of more than 64 KB, so keep stored values and forwarded poll responses small.
//
// **Challenge 6.** An operation such as `["r", 1, null]` mixes types, so decode `txn` into a `[][]any`. Its numbers are then `float64`.
// </details>

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Questions
//
// 1. Challenge 2 demands total availability. If the nodes took their ids from `lin-kv`, which of these properties would hold: all ids
//    differ; total availability under the workbench's partitions; total availability under any partition?
// 2. The hub costs 24 messages per request, and so does the flood on a tree of 25 nodes. Name two situations in which you would prefer the
//    tree.
// 3. How long could the batching hub's nodes wait before they send, and still keep the maximum latency below 3e's limit of 2 s?
// 4. Nodes can broadcast by flooding a grid, by flooding a tree, through a hub, or through a hub with one batch per link every 400 ms.
//    Suppose that clients send 1,000 requests a second instead of 100. What happens to the messages per request in each design?
// 5. When `GCounter` reads the store every second, its sum is correct for all 40 seeds. What can you conclude?
// 6. A node writes the *same* value as its fence in every round. Which of its fences are sure to work, and why?
// 7. In 5b, two nodes append to one key at the same time. What is the minimum number of messages for the slower node's append?
// 8. In 5c with a partition, 99.9% of the requests were answered, yet half of the users' work was not done. How would you measure
//    availability instead?
// 9. In 6c, two nodes are cut off from each other, and each runs one transaction. Describe a run that satisfies read committed but loses money.
// 10. Suppose 25 nodes pass a value round a ring: n0 to n1, n1 to n2, …, n24 back to n0. How many messages does that take? What does n0
//     know at the end? Why can't you meet the targets of 3d this way?
//
// <details><summary>Answers</summary>
//
// 1. All ids differ: yes. Total availability under the workbench's partitions: yes, because they leave the stores reachable. Under any
//    partition: no, because a node that is cut off from the store cannot respond.
// 2. When one central node would be overloaded; or when links differ in latency, and the tree can follow the fast ones.
// 3. Just under 900 ms: a value waits and travels twice, and 2 · (900 + 100) = 2,000 ms. The median would miss its target well before that.
// 4. For the grid, the tree and the hub nothing changes, because each value costs the same as before. The batching hub never sends more
//    than 240 messages a second, so it falls from 1.8 messages per request to at most 0.24.
// 5. Only that it is rarely wrong: with 95% confidence, it fails in fewer than 3 out of 40 runs, or 7.5% (the rule of three). You cannot
//    conclude that it never fails.
// 6. Only the first. The others change nothing, so the store may answer them from an old state. Only a request that changes something is
//    guaranteed to reach the newest state.
// 7. Eight: a read and its response, a compare-and-set and its rejection, and then both again.
// 8. Measure it against the requests that *should* have been sent: use clients that do not wait for responses (an *open-loop* load), or
//    measure the share of time in which a request would have been answered.
// 9. Both transactions read a balance of 100 and write 0, each having paid out 100. Both commit and the larger timestamp wins, so 200 has
//    been paid out of an account that held 100: a lost update.
// 10. It takes 25 messages, about half of the tree's 48. At the end n0 knows that every node has the value, because the value has come back
//     to it. But the last node receives the value only after 24 hops (2.4 s), and a single lost message stops the broadcast.
// </details>
//
// ### Words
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
// ### Further
//
// - The challenges themselves, with hints: [fly.io/dist-sys](https://fly.io/dist-sys/). Maelstrom and its guide: [github.com/jepsen-io/maelstrom](https://github.com/jepsen-io/maelstrom).
// - P. Bailis, A. Davidson, A. Fekete, A. Ghodsi, J. Hellerstein, I. Stoica, *Highly available transactions: virtues and limitations*, PVLDB 7(3), 2014, [doi 10.14778/2732232.2732237](https://doi.org/10.14778/2732232.2732237).
// - L. Lamport, *How to make a multiprocessor computer that correctly executes multiprocess programs*, IEEE Transactions on Computers C-28(9), 1979: sequential consistency.
// - Open-ended exercise: add a second hub to your 3d solution, so that cutting off one hub does not stop all broadcasts. What happens to
//   the messages per request, and what happens when the two hubs cannot reach each other?
// - Open-ended exercise: in 5c, store the committed offsets at the log's owner, and allow ownership to move between nodes. Which guarantee
//   breaks first?

// %% tags=["check"]
{
    for (var table : List.of(firstTwo, reliable, cheap, exact, logs, isolated)) assert table.agrees() : table.text();
    assert flood.isValid() && Math.round(flood.messagesPerRequest()) == 56 && flood.slowestLatency() > 700 : flood;
    assert faulty.slowestLatency() > 5_000 : "the partition delays values: " + faulty;
    assert hub.number("net", "servers", "msg-count") == 48 * hub.number("workload", "attempt-count") && messagesPerValue(hub) == 48 : hub;
    var tree = efficient(Flood::new).topology("tree4").run();
    assert tree.isValid() && Math.round(tree.messagesPerRequest()) == 24 : tree;
    assert tree.slowestLatency() > hub.slowestLatency() && hub.slowestLatency() <= 200 : hub;
    assert Math.abs(batched.messagesPerRequest() - 1.8) < 0.05 : batched;
    assert batched.slowestLatency() > 950 && batched.slowestLatency() <= 1_000 : batched;
    for (Supplier<Node<?>> node : List.<Supplier<Node<?>>>of(Hub::new, BatchingHub::new)) {
        assert efficient(node).rate(20).time(seconds(8)).nemesis(seconds(4), "partition").run().isValid() : "a hub under partitions";
    }
    assert inTime(star) == 5 && inTime(star.isolating("n2", ms(350), null)) == 4
            && inTime(star.isolating("hub", ms(350), null)) == 1 : "star";

    assert !stale.isValid() && stale.why().contains("n0") : stale.why();
    assert fences.text().matches("(?s).*1 s +✓ 0 of 40 +✓ 0 of 40\\s+4 s +✗ \\d+ of 40 +✓ 0 of 40") : fences.text();
    assert wrongSums(StoredCounter::new) == 0 : "the library's counter";

    double byStore = responseTime(delayed(StoredLog::new)), byOwner = responseTime(delayed(OwnedLog::new));
    assert Math.abs(byOwner / byStore - 0.5) < 0.05 : byOwner + " against " + byStore;
    double sent = ownerCut.number("stats", "count") / storeCut.number("stats", "count");
    assert sent > 0.45 && sent < 0.55 && storeCut.number("availability", "ok-fraction") == 1 : sent;
    assert Math.round(1_000 * ownerCut.number("availability", "ok-fraction")) == 999 : ownerCut;

    assert valuesIn(race(2)).equals(List.of(20, 20)) : valuesIn(race(2));
    assert txns(TxnNode::new, "read-committed").latency(ms(10)).nemesis(ms(300), "partition").run().isValid() : "6c";
    assert txns(ReplicatedTransactions::new, "read-uncommitted").time(seconds(1)).run().isValid() : "6b without partitions";
    assert !snapshot.isValid() && snapshot.why().contains("lost-update") : snapshot.why();
}

// %% tags=["check"] without="RULE 1"
{
    assert wrongSums(() -> new Fenced(4)) > 0 : "a fence that changes nothing";
}

// %% tags=["check"] without="RULE 2"
{
    var behind = cluster(2, TxnNode::new).client("Ann", c -> {
        for (int value = 1; value <= 3; value++) readThenWrite(c, 0, value);
        c.pause(ms(100));
        readThenWrite(c, 1, 99);
    }).run();
    assert valuesIn(behind).equals(List.of(3, 3)) : valuesIn(behind);
}

// %% tags=["check"] without="RULE 3"
{
    assert valuesIn(race(2)).equals(List.of(20, 10)) : valuesIn(race(2));
}
