// %% [markdown]
// # 02 · The workbench and an echo server
//
// | | |
// |---|---|
// | **Time** | core 90 min: sections 1–8 (50) and the exercises 02-echo (10), 02-protocol (20) and 02-results (10) · further 40 min: section 9, Maelstrom's own pages, the questions |
// | **Needs** | [00 · start here](00-start-here.ipynb): how to run a cell; what nodes, seeds and virtual time are. Lesson 01 is not required |
// | **You can then** | explain what goes over the wire in Maelstrom's protocol; write a node that speaks it; test it under load; tell what a test shows and what it had no chance to show |
// | **Its model** | network: loses messages where a section says so · processes: correct, except in section 7 · timing: asynchronous, with timeouts |
//
// **Session 2 of the crash course** (week 1).

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.echo.*;
import distsys.algo.glomers.*;
import java.time.Duration;

lesson("02-crash-workbench", "0.1")

// %% [markdown]
// ## 1 · The same program, tested twice
//
// `Hasty` is a store: each key holds a number, which clients can read, write, or *compare-and-set* ("set it if it is still what I saw").
// Here we test it for 20 seconds of virtual time, first with 2 requests a second, then with 200. The program is exactly the same in both
// tests. (It keeps its numbers in `lin-kv`, a separate store that never fails. Such a store is called a *service*; see section 9.)

// %%
for (int rate : List.of(2, 200))
    System.out.println(workload("lin-kv", Hasty::new).nodes(2).latency(ms(5)).rate(rate).run());

// %% [markdown]
// The first test says that all is well. The second says that a client read a number that could not have been there. Both are right about
// what they saw. `Hasty` implements compare-and-set as a read followed by a write. That goes wrong if another client writes in the 10 ms
// between those steps, which never happened at 2 requests a second. (In the output, `read 0 → 2` means that a client read key 0 and got 2.
// A quarter of the requests did not succeed; most of those were compare-and-sets that found a different number and were rightly refused.
// *Linearizable* means that the store behaves like a single copy that performs one operation at a time, each at some moment between its
// request and its response.)
//
// So a test consists of three things, and you need to know all three: **what was asked** (the *generator*), **what was seen** (the
// *history*), and **what must hold** (the *checker*). A *workbench* is a tool that combines them. Ours speaks the protocol of
// [Maelstrom](https://github.com/jepsen-io/maelstrom), Kyle Kingsbury's workbench for learning about distributed systems. The challenges at
// [fly.io/dist-sys](https://fly.io/dist-sys/) are built on Maelstrom. The code you write in the crash course runs on both workbenches.
//
// ## 2 · Predict
//
// A client calls a server. A call consists of a request and a response, and the network loses **one message in five**. If no response
// comes, the client retries until one does. How many attempts does a call take on average?

// %%
var question = "One message in five is lost. How many attempts does a call take on average?";
predict(question, "", "1.20", "1.25", "1.56", "2.50")

// %% [markdown]
// ## 3 · What goes over the wire
//
// A node is a program that reads lines from its standard input and writes lines to its standard output. Each line is a message, and each
// message is a JSON object. That is almost the whole protocol; all you still need to know is the names of the keys. Here are a request and
// its response:

// %%
var line = Envelope.line("c1", "n0", "type", "echo", "msg_id", 7, "echo", "Please echo 35");
System.out.println(line);
System.out.println(Envelope.line("n0", "c1",
        "type", "echo_ok", "in_reply_to", 7, "echo", "Please echo 35"));

// %% [markdown]
// | key | meaning |
// |---|---|
// | `src`, `dest` | who sends the message, and to whom: nodes are `n0`, `n1`, …, clients `c1`, `c2`, … |
// | `body.type` | what kind of message it is |
// | `body.msg_id` | the sender's own number for this request. Without it, the sender expects no response |
// | `body.in_reply_to` | in a response: the `msg_id` of the request. A client matches a response to its request by this number alone |
// | other keys of `body` | whatever this type of message needs |
//
// - **The first message** a node gets is `init`: `node_id` is the node's name, and `node_ids` lists the names of all nodes. The node
//   replies with `init_ok`, exactly once.
// - **stdout is for messages.** Log output and debugging notes go to stderr. If a node writes anything other than a message to stdout, the
//   test ends.
// - **Errors** are responses of type `error` with a `code` and a `text`. The code tells the client whether the request may have taken
//   effect:
//
// | definite: it has not happened, and never will | | indefinite: it may have happened, or may yet | |
// |---|---|---|---|
// | 1 | node not found | 0 | timeout |
// | 10 | type not supported | 13 | crash |
// | 11 | temporarily unavailable | 1000 and above | your own codes |
// | 12 | malformed request | | |
// | 14 | abort | | |
// | 20, 21, 22 | no such key; key already exists; precondition failed: the value is not what you said | | |
// | 30 | transaction conflict | | |
//
// An indefinite error is like the timeout in part 6 of lesson 00: it means "I do not know". After a definite error, a client can send its
// request again as if for the first time. So if a server reports a definite error for a request that did take effect, the request may take
// effect twice.
//
// **Vote before you run the cell.** Five lines arrive at a node that supports only `echo` requests. Which lines does it answer, and with
// which error codes? The cell tells you only which lines are valid *envelopes*: JSON objects with a sender, a receiver and a body. The rest
// of the answer is in the folded section below the cell.

// %%
var five = List.of(
        "Please echo 35",
        """
        {"src":"c1","dest":"n0"}""",
        Envelope.line("c1", "n0", "msg_id", 8, "echo", "Please echo 35"),
        Envelope.line("c1", "n0", "type", "echo", "msg_id", 9),
        Envelope.line("c1", "n0", "type", "dance", "msg_id", 10));
for (String each : five)
    System.out.println((Envelope.read(each) == null ? "not an envelope   " : "an envelope       ") + each);

// %% [markdown]
// <details><summary>What our nodes do with these lines</summary>
//
// The first line is not JSON, and the second has no body. Neither has a `msg_id` that a response could refer to, so the node does not
// respond; it logs both lines to stderr and moves on. The third has no type and the fourth has nothing to echo, so both get code 12
// (malformed). The fifth is well-formed, but this node does not know its type, so it gets code 10 (not supported). In all five cases the
// node carries on. A program that anyone can kill with a bad line does not stay up for long.
// </details>
//
// ## 4 · A first server
//
// You do not write JSON by hand. **A message body corresponds to a Java record**: `EchoOk` becomes the type `echo_ok`, and its component
// `inReplyTo` becomes the key `in_reply_to`. Here is a complete echo server, with a bug. We test it with the `echo` *workload*, a
// ready-made generator and checker.

// %%
class Shouter extends Node<Shouter.Msg> {
    sealed interface Msg {}
    record Echo(int msgId, String echo) implements Msg {}       // what it receives
    record EchoOk(int inReplyTo, String echo) {}                // what it sends

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Echo(int msgId, String echo) ->
                    send(from, new EchoOk(msgId, echo.toUpperCase(Locale.ROOT)));
        }
    }
}

workload("echo", Shouter::new).nodes(1).run()

// %% [markdown]
// The checker's explanation identifies the request, the client and the time, and shows what was sent and what came back. Always read this
// explanation first; the numbers can wait.
//
// ### Exercise: the echo server (10 min)
//
// Now write your own echo server. This is [challenge 1](https://fly.io/dist-sys/1/) at fly.io/dist-sys. The two message types are provided:
// a client sends `new Echo(msgId, echo)`, where `echo` is anything that JSON can hold, and expects `new EchoOk(inReplyTo, echo)`.
//
// The server must send exactly one response for each request that arrives. The response must go to the client that sent the request, and
// must carry the request's number and the unchanged `echo` value. There may be several clients, and each numbers its own requests from 1. A
// client that gets no response resends its request with the same number, and the server must answer it again.

// %%
class MyEcho extends Node<Echo> {
    @Override protected void receive(NodeId from, Echo ask) {
        // BEGIN SOLUTION
        send(from, new EchoOk(ask.msgId(), ask.echo()));
        // END SOLUTION
    }
}

// %%
grade("02-echo", MyEcho.class)

// %% [markdown]
// From here on the lesson uses the library's `EchoServer`, so you can continue even if your server is not finished. Once yours passes, you
// can replace `EchoServer` with `MyEcho`.
//
// ## 5 · A network that loses one message in five
//
// `Asker` is the client described in section 2: it sends a request and sets an alarm, and when the alarm goes off it sends **the same
// request with the same number**. Here are four calls. The client cannot tell a lost request from a lost response, and the server answers
// one call twice without noticing.

// %%
var four = cluster(1, EchoServer::new).with(1, () -> new Asker(4, ms(30))).names("server", "client")
        .latency(constant(ms(10))).loss(0.2).seed(21).run();

assert four.sent("Echo") == 6 && four.sent("EchoOk") == 5;
four.spaceTime().title("One request and one response are lost, so the client has to retry twice")
        .saying(text -> (text.startsWith("EchoOk") ? "ok " : "call ") + text.replaceAll("\\D", "")).withoutFields()
        .mark(e -> e.kind() == Kind.FIRE, "retries call 2").mark(e -> e.kind() == Kind.FIRE && e.time() > ms(100).toNanos(), "retries call 4")

// %% [markdown]
// Repeating an echo does no harm: the request is *idempotent*. But suppose that each request said "pay".

// %%
var payments = cluster(1, EchoServer::new).with(1, () -> new Asker(3, ms(30))).names("server", "client")
        .latency(constant(ms(10))).run(ms(300));

assert payments.sent("EchoOk") == 3 && payments.losing(8).sent("EchoOk") == 3 && payments.losing(11).sent("EchoOk") == 4;
payments.touch().title("Three calls, three payments: which lost message makes the client pay twice?")
        .check("the server executes at most three requests", r -> r.sent("EchoOk") <= 3).measure("payments", r -> r.sent("EchoOk"))

// %% [markdown]
// A lost request only costs time, but after a lost *response* the server executes the call again. To prevent that, it would have to
// remember which request numbers it had already served.
//
// How many attempts does a call take? Suppose each message is lost with probability p. An attempt succeeds if the request *and* the
// response get through, which happens with probability (1 − p)². Attempts are independent, so the mean number of attempts is 1/(1 − p)². At
// p = 0.2 that is 1/0.64 = **1.5625**. We measure two thousand calls for each p:

// %%
double[] loss = {0, 0.05, 0.1, 0.15, 0.2, 0.25, 0.3, 0.35, 0.4};
double attempts(double p) {
    var run = cluster(1, EchoServer::new).with(1, () -> new Asker(2_000, ms(50))).loss(p).seed(1).run();
    return Asker.in(run.nodes()).attempts().stream().mapToInt(n -> n).average().orElseThrow();
}
double[] mean = Arrays.stream(loss).map(p -> attempts(p)).toArray();
double[] law = Arrays.stream(loss).map(p -> 1 / ((1 - p) * (1 - p))).toArray();
double[] percentLost = Arrays.stream(loss).map(p -> 100 * p).toArray();

// %%
assert Math.abs(law[4] - 1.5625) < 1e-12;
for (int i = 0; i < loss.length; i++)
    assert Math.abs(mean[i] / law[i] - 1) < 0.05 : "the formula does not fit at " + loss[i];
chart("When 20% of the messages are lost, the client sends 56% more requests")
        .subtitle("one client, 2,000 calls per point, each retried every 50 ms until it is answered; seed 1")
        .x("messages lost (%)").y("mean attempts per call").yFrom(1).xFrom(0)
        .points("measured", percentLost, mean).paper("1/(1 − p)²", percentLost, law)
        .number("measured", String.format(Locale.ROOT, "%.3f at 20%%", mean[4]))

// %%
reveal(question, "1.56")

// %% [markdown]
// The answer 1.25 would be right if only requests were lost. But a loss in either direction costs the client another attempt.
//
// ## 6 · One class, three ways to run it
//
// So far, `EchoServer` has run in the simulator. The same class also runs on threads with real clocks, and as a process that reads and
// writes the JSON lines of section 3. We call these three ways of running a node *engines*. On each of them, twenty requests get twenty
// responses:

// %%
var echoes = cluster(1, EchoServer::new).with(1, () -> new Asker(20, seconds(5))).latency(constant(ms(1)));
var load = workload("echo", EchoServer::new).nodes(1).rate(100).requests(20);

assert echoes.run().sent() == 40;
assert load.run().number("net", "all", "msg-count") == 40;
"in the simulator: " + echoes.run().sent() + " messages"

// %% [markdown]
// The next cell is *live*: it takes a second of real time, and its timings vary from run to run. That is why this page shows no output for
// the cell until you run it. The message counts do not vary: 40 in the simulator, 40 on threads, and 42 for the process, which also has to
// receive `init` and reply `init_ok`. In the simulator a node knows its name from the start.

// %% tags=["live"]
long began = System.nanoTime();
var threads = echoes.live();
long then = System.nanoTime();
var process = load.runAsProcesses();
long end = System.nanoTime();

String row = "%-24s %8s %8s   %s%n";
row.formatted("engine", "requests", "messages", "took")
        + row.formatted("simulator", 20, echoes.run().sent(), "nothing: its time is virtual")
        + row.formatted("threads, real clocks", 20, threads.sent(), (then - began) / 1_000_000 + " ms")
        + row.formatted("process, stdin, stdout", (int) process.number("stats", "count"),
                (int) process.number("net", "all", "msg-count"),
                (end - then) / 1_000_000 + " ms, most of it to start Java")

// %% [markdown]
// You can do the same in a terminal: `./course node` turns a node from a notebook into a program, and `./course maelstrom test` tests any
// program, in any language. `docs/maelstrom.md` describes both commands. The program that `./course node` produces also runs under the
// original Maelstrom.
//
// ## 7 · Reading test results
//
// The workbench has ten workloads. Each has its own requests and its own checker, and for each one the library provides a node that passes
// the test:

// %%
var nodes = new LinkedHashMap<String, Supplier<Node<?>>>();
nodes.put("echo", EchoServer::new);                     // what comes back is what was sent
nodes.put("unique-ids", IdMaker::new);                  // no id is given out twice
nodes.put("broadcast", Flood::new);                     // a value sent to one node can be read at every node
nodes.put("g-set", GossipSet::new);                     // a set that only grows
nodes.put("g-counter", StoredCounter::new);             // a sum that only grows
nodes.put("pn-counter", StoredCounter::new);            // a sum
nodes.put("kafka", LocalLog::new);                      // logs that are appended to and polled
nodes.put("lin-kv", StoredRegister::new);               // read, write and compare-and-set, linearizable
nodes.put("txn-list-append", StoredTransactions::new);  // transactions, strictly serializable
nodes.put("txn-rw-register", LocalTransactions::new);   // transactions on one node
nodes.forEach((name, node) -> {
    int n = name.equals("kafka") || name.equals("txn-rw-register") ? 1 : 3;
    var test = workload(name, node).nodes(n).latency(ms(5)).run();
    assert test.isValid() : test.text();
    System.out.printf(Locale.ROOT, "%-16s %s   %5.2f messages per request%n",
            name, test.isValid() ? "valid" : "NOT VALID", test.messagesPerRequest());
});

// %% [markdown]
// Let's look at one workload, `broadcast`, in detail. A client either sends a value to a node or reads all the values that the node has.
// The library's `Flood` passes each new value on to its neighbours, which are listed in the `Topology` message; here five nodes form a
// grid. We run the test four times: without faults (*calm*); with partitions; with nodes killed and restarted; and with `Flood` replaced by
// `Quiet` (below), a node that passes nothing on. The part of the workbench that injects faults is called the *nemesis*; here it switches
// them on and off every 5 s.

// %%
class Quiet extends Node<Quiet.Msg> {
    sealed interface Msg {}
    record Topology(int msgId, Object topology) implements Msg {}
    record Broadcast(int msgId, Object message) implements Msg {}
    record Read(int msgId) implements Msg {}
    record TopologyOk(int inReplyTo) {}
    record BroadcastOk(int inReplyTo) {}
    record ReadOk(int inReplyTo, List<Object> messages) {}

    final List<Object> seen = new ArrayList<>();

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Topology(int msgId, _) -> send(from, new TopologyOk(msgId));
            case Broadcast(int msgId, Object message) -> {
                seen.add(message);
                send(from, new BroadcastOk(msgId));
            }
            case Read(int msgId) -> send(from, new ReadOk(msgId, List.copyOf(seen)));
        }
    }
}

// %%
var flood = workload("broadcast", Flood::new).nodes(5).rate(10).latency(ms(10));
var tests = new LinkedHashMap<String, LoadResult>();
tests.put("A calm", flood.run());
tests.put("B partitions", flood.nemesis(seconds(5), "partition").run());
tests.put("C kills", flood.nemesis(seconds(5), "kill").run());
tests.put("D quiet", workload("broadcast", Quiet::new).nodes(5).rate(10).latency(ms(10)).run());

String head = "%-13s %6s %5s %5s %5s %7s %6s %5s %11s %9s %8s%n";
System.out.printf(head, "", "valid?", "ok", "fail", "info", "stable", "stale", "lost",
        "msgs-per-op", "median ms", "slowest");
String form = "%-13s %6s %5.0f %5.0f %5.0f %7.0f %6.0f %5.0f %11.2f %9.0f %8.0f%n";
tests.forEach((name, t) -> System.out.printf(Locale.ROOT, form, name, t.isValid(),
        t.number("stats", "ok-count"), t.number("stats", "fail-count"), t.number("stats", "info-count"),
        t.number("workload", "stable-count"), t.number("workload", "stale-count"),
        t.number("workload", "lost-count"),
        t.messagesPerRequest(), t.medianLatency(), t.slowestLatency()));

// %% [markdown]
// | column | meaning | beware |
// |---|---|---|
// | `valid?` | true, false, or unknown if the test showed nothing | *unknown* is not a pass |
// | ok, fail, info | requests that succeeded; that definitely had no effect; that may have had one | *info* is not *fail*: the request may still take effect |
// | ok-fraction | the share of all requests that are ok: Maelstrom's *availability* | a node that always gives a wrong answer is fully available |
// | stable, stale, lost | values that the very last read shows; those among them that some read missed although they were known (acknowledged, or seen by a read); values that were known and are gone | a stale value is merely late; a lost one is a bug |
// | `msgs-per-op` | messages between nodes per client request | reads count as requests, too: if half of them are reads, 6 messages per value are 3 per request |
// | median, slowest | the time until a value was seen everywhere; stable values only | a good median says nothing about the slowest |
//
// **Vote, then open the answer below:** which of the tests A to D are valid? For the others, which column shows what went wrong?
//
// <details><summary>What the four rows show</summary>
//
// **A** is valid. **B** is valid: 43 values were stale, some for as long as the partition lasted. None was lost, however, because `Flood`
// resends anything that has not been acknowledged. **C** is not valid: 67 values were lost. A node that is killed forgets what it keeps in
// memory, and no neighbour resends a value that the node has already acknowledged. In this test 195 of 197 requests succeeded, so the
// availability, 99%, does not reveal the loss. **D** is not valid either: each node shows only what clients told it directly. Yet `Quiet`
// sends the fewest messages, responds immediately and serves every request. (In test D, 17 values count as stable: those held by the node
// that was read last. Their median and maximum latencies, 20 s and 29 s, reflect only when that node was read.)
//
// Test A takes 5.52 messages per request, and we can calculate that figure exactly. On this grid a value is passed on 6 times and
// acknowledged each time, which makes 12 messages. Of the 198 requests, 91 sent a value, so the average is 12 · 91 / 198 = 5.515.
// </details>
//
// Numbers tell you *that* something is wrong. To see *what*, look at the requests themselves, over time. Test B is valid, but its slowest
// value took five seconds to reach every node. Which values were slow? For each value we plot when it was sent, and how long after its
// acknowledgement a read could still miss it.

// %%
/** How long after its acknowledgement a read still missed this value, in ms. */
double missed(Operation add, LoadResult test) {
    return test.history().operations().stream()
            .filter(o -> o.f().equals("read") && o.isOk() && o.called() > add.returned())
            .filter(read -> !((List<?>) read.output()).contains(add.input()))
            .mapToDouble(read -> (read.calledAt() - add.returnedAt()) / 1e6).max().orElse(0);
}

var parted = tests.get("B partitions");
var adds = parted.history().operations().stream()
        .filter(o -> o.f().equals("broadcast") && o.isOk()).toList();
double[] sentAt = adds.stream().mapToDouble(add -> add.calledAt() / 1e9).toArray();
double[] missedFor = adds.stream().mapToDouble(add -> missed(add, parted)).toArray();

assert parted.medianLatency() < 20 && parted.slowestLatency() > 4_000;
chart("Half of the values reach every node immediately; the others wait for the partition to heal")
        .subtitle("test B: broadcast by flooding, 5 nodes, 10 requests/s, partitions of 5 s; one point per value; seed 1")
        .x("when the value was sent (s)").y("how long reads still missed it (ms)").yFrom(0).xFrom(0)
        .points("a value", sentAt, missedFor).mark(5, "cut").mark(10, "healed").mark(15, "cut")

// %% [markdown]
// The median latency is 0 ms and the maximum is 5 s. These numbers describe two very different groups of values, and a mean would describe
// neither. If you look at only one number, look at the maximum (the column *slowest*): it shows the *tail* of the latency distribution.

// %% [markdown]
// ## 8 · Writing a generator
//
// Let's return to `Hasty`, and ask which bugs a test even has a *chance* of finding. Three things define a generator: the **rate**
// (requests a second), the **mix** (the share of requests that only read), and the **contention** (how many requests compete for the same
// data at the same time, which here depends on the number of **keys**). A test's *coverage* report tells you what the test actually
// exercised:

// %%
var hasty = workload("lin-kv", Hasty::new).nodes(2).latency(ms(5)).requests(200).time(seconds(1_000));

hasty.rate(2).run().coverage()

// %%
hasty.rate(200).run().coverage()

// %% [markdown]
// Both tests made 200 requests. In the first, no read overlapped a write, so the test had no chance of revealing what `Hasty` does wrong
// when requests overlap. Now we try five request rates with 1, 4 and 16 keys. Each combination runs with twenty seeds, and each test makes
// 200 requests. The horizontal axis shows how many of the reads overlapped a write to their key; the vertical axis shows how many of the
// twenty tests found the bug.

// %%
int[] keys = {1, 4, 16};
double[] rates = {5, 20, 50, 100, 200};
double[][] overlap = new double[3][5], found = new double[3][5];
for (int k = 0; k < 3; k++) {
    for (int r = 0; r < 5; r++) {
        for (int seed = 1; seed <= 20; seed++) {
            var test = hasty.keys(keys[k]).rate(rates[r]).seed(seed).run();
            // Percentages over 20 seeds: each seed counts for 5%.
            overlap[k][r] += 5.0 * test.coverage().readsDuringWrites() / test.coverage().reads();
            if (test.why().contains("not linearizable")) found[k][r] += 5;
        }
    }
}

// %%
assert found[0][4] >= 75 && found[2][0] <= 5 && overlap[0][4] > 50;
chart("The more requests overlap, the more tests find the bug")
        .subtitle("Hasty, 2 nodes, 200 requests per test; 5, 20, 50, 100, 200 a second; seeds 1–20 per point")
        .x("reads that overlap a write to the same key (%)").xFrom(0)
        .y("tests that find the bug (%)").yFrom(0).yTo(100)
        .line("1 key", overlap[0], found[0]).points("1 key", overlap[0], found[0])
        .line("4 keys", overlap[1], found[1]).points("4 keys", overlap[1], found[1])
        .line("16 keys", overlap[2], found[2]).points("16 keys", overlap[2], found[2])

// %% [markdown]
// What does the bug look like? Here is the failing test of section 1, from 150 to 205 ms. Each bar runs from a request to its response, and
// each client has its own line. `read 0 → 2` means that a read of key 0 returned 2, and `cas 0 1→3` means "set key 0 to 3 if it is 1".

// %%
workload("lin-kv", Hasty::new).nodes(2).latency(ms(5)).rate(200).run().timeline(ms(150), ms(205))

// %% [markdown]
// At 174 ms client 2 sends a compare-and-set to change key 0 from 0 to 2, and the key does indeed hold 0. At 177 ms client 3 writes 1, and
// the write succeeds. Then the second half of client 2's request reaches the store, and overwrites the 1 with 2. At 190 ms a client reads
// 2, which no order of these requests can explain. If the write came after the compare-and-set, the key should hold 1; if it came before,
// the compare-and-set should have failed. This is the lost update of lesson 00, in the very operation that is supposed to prevent it.
//
// This suggests two good habits. **Read the coverage before the verdict**: a test that passes without contention says nothing about races.
// And **write the generator for the bug you fear**: use many clients and few keys to find races, many reads after a few writes to find
// stale data, and network and node faults to test code that should survive them.
//
// One more experiment: `.mix(1)` generates only reads. What can go wrong if no client ever writes? Make a guess, then run the cell. The
// test fails, but not for the reason you might expect. Read the checker's explanation.

// %%
hasty.rate(200).mix(1).run()

// %% [markdown]
// Nothing was ever written, so every read fails with the error "no such key". If one kind of request never succeeds, the workbench declares
// the test invalid. Sometimes a test fails because *the test itself* is bad.
//
// ## 9 · Four services (further)
//
// Alongside your nodes, the workbench runs services that never fail, similar to those you would rent from a cloud provider. A node sends
// a request to a service just as it sends any other message: `send(service("seq-kv"), new Kv.Read(number, key))`.
//
// | service | promises |
// |---|---|
// | `lin-kv` | linearizable: a read sees every write that was acknowledged before the read was sent |
// | `seq-kv` | sequentially consistent: all clients see the same order of writes, and no client moves backwards in that order; but a reader may lag behind, for as long as it only reads |
// | `lww-kv` | last write wins: its copies eventually agree; of two concurrent writes, one is dropped |
// | `lin-tso` | a *timestamp oracle*: it hands out numbers, each greater than all earlier ones |
//
// `Sum` keeps a counter in one of these stores: to add to it, `Sum` reads the value and then tries a compare-and-set, repeating both steps
// until it succeeds. On a linearizable store, this approach is correct. We try `Sum` on each of the three stores, with three nodes and 30
// requests a second, half of them adds:

// %%
class Sum extends Node<Sum.Msg> {
    sealed interface Msg {}
    record Add(int msgId, int delta) implements Msg {}
    record Read(int msgId) implements Msg {}
    record ReadOk(int inReplyTo, int value) implements Msg {}
    record CasOk(int inReplyTo) implements Msg {}
    record Error(int inReplyTo, int code, String text) implements Msg {}
    record AddOk(int inReplyTo) {}

    final NodeId store;
    final Map<Integer, Msg> request = new TreeMap<>();          // keyed by the number of our call
    final Map<Integer, NodeId> client = new TreeMap<>();
    int calls = 0;

    Sum(String service) { store = service(service); }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Add _, Read _ -> look(from, msg);
            case ReadOk(int call, int value) -> seen(client.remove(call), request.remove(call), value);
            case CasOk(int call) -> {
                if (request.remove(call) instanceof Add a) send(client.remove(call), new AddOk(a.msgId()));
            }
            case Error(int call, int code, _) -> {
                if (code == Kv.NO_SUCH_KEY) seen(client.remove(call), request.remove(call), 0);
                else look(client.remove(call), request.remove(call));   // another add was faster
            }
        }
    }

    void look(NodeId from, Msg msg) {
        client.put(++calls, from);
        request.put(calls, msg);
        send(store, new Kv.Read(calls, "sum"));
    }

    void seen(NodeId from, Msg msg, int value) {
        switch (msg) {
            case Add(_, int delta) -> {
                client.put(++calls, from);
                request.put(calls, msg);
                send(store, new Kv.Cas(calls, "sum", value, value + delta, true));
            }
            case Read(int msgId) -> send(from, new ReadOk(msgId, value));
            default -> throw new IllegalStateException("no request: " + msg);
        }
    }
}

// %%
var behindBy = chart("lin-kv is never stale, seq-kv sometimes is, and lww-kv loses adds for good")
        .subtitle("a counter on a service, 3 nodes, 30 requests/s, half of them adds; one point per read; seed 1")
        .x("time (s)").y("acknowledged sum minus the sum read").xFrom(0);
var verdicts = new LinkedHashMap<String, Boolean>();
for (String service : List.of("lww-kv", "seq-kv", "lin-kv")) {
    var test = workload("g-counter", () -> new Sum(service))
            .nodes(3).rate(30).latency(ms(5)).time(seconds(8)).run();
    verdicts.put(service, test.isValid());
    System.out.println(service + ": " + (test.isValid() ? "valid. " : "not valid. ") + test.why());
    var reads = test.history().operations().stream()
            .filter(o -> o.f().equals("read") && o.isOk() && o.calledAt() < 8e9).toList();
    // The sum that was acknowledged before the read began, minus the sum it returned.
    double[] behind = reads.stream().mapToDouble(read -> test.history().operations().stream()
            .filter(o -> o.f().equals("add") && o.isOk() && o.returned() < read.called())
            .mapToLong(o -> (Long) o.input()).sum() - (Long) read.output()).toArray();
    double[] when = reads.stream().mapToDouble(read -> read.calledAt() / 1e9).toArray();
    behindBy.points(service, when, behind);
}
assert verdicts.equals(Map.of("lww-kv", false, "seq-kv", false, "lin-kv", true));
behindBy

// %% [markdown]
// (A point below zero means that a read saw an add that had not yet been acknowledged.) On `lww-kv` two concurrent adds both succeed, and
// one of them is dropped: the longer the test runs, the more adds go missing, and no amount of waiting brings them back. On `seq-kv` no add
// is lost, because a compare-and-set that changes something acts on the newest state. But any read, even the very last one, may be answered
// from an older state. So the checker declares the test invalid, and yet neither the store nor the checker is wrong: sequential consistency
// never promised more. To read the newest state from `seq-kv`, first write a *new* value. Rewriting an old value is not enough, because any
// operation that changes nothing may act on an old state. (This behaviour has surprised some Maelstrom users; see issues
// [#39](https://github.com/jepsen-io/maelstrom/issues/39) and [#47](https://github.com/jepsen-io/maelstrom/issues/47).) The fourth service,
// `lin-tso`, needs no picture: its numbers simply keep increasing.
//
// ## 10 · Exercise: the protocol, by hand (20 min)
//
// Everyone should implement the protocol by hand once. A `Speaker` receives one line of input and returns the lines to be written to
// stdout. It supports `init`, `echo` and `cas`. It passes a compare-and-set on to the service `lin-kv` (that part is already written). It
// answers the client when the store responds, or when `late(msgId)` is called. That call signals a timeout: the speaker sent the store a
// request numbered `msgId`, and no response came in time.
//
// | input | required output |
// |---|---|
// | the first `init` | `init_ok`; from then on `me` is the node's name, as given by `node_id`. Any later `init` is malformed and changes nothing: error 12 |
// | `echo` | `echo_ok` with the same `echo`, which may be `null`; if the key is missing, the request is malformed: error 12 |
// | a request with an unknown type or no type | error 10 for an unknown type, error 12 for no type |
// | a line that is not an envelope, or a request without `msg_id` | nothing |
// | the store's `cas_ok`, or its error | to the client: `cas_ok`, or an error with the store's code |
// | `late(msgId)` | to the client: an error whose code is truthful. The codes 0 and 13 say "it may or may not have happened", whereas 11, 12, 20 and 22 say "it definitely did not" |
// | any other response (such as a late or duplicate one from the store, which no client is waiting for any more) | nothing |
//
// Every line that you return is a message from `me`, so do not return debugging notes; print those to `System.err`. A line with
// `in_reply_to` is a response, even if it has a `msg_id` of its own. You may assume that any response to a request you sent to the store
// really comes from the store.
//
// `Envelope.read(line)` returns an object with the methods `src()`, `dest()`, `body()`, `type()` (empty if there is none), `msgId()` and
// `inReplyTo()` (null if there is none). It returns null if the line is not an envelope. You have five gaps to fill.

// %%
class MySpeaker implements Speaker {
    String me;                                              // the node's name; null until init has come
    long calls = 0;                                         // our requests to lin-kv: 1, 2, 3, …
    final Map<Long, Envelope> serving = new TreeMap<>();    // by that number: the client's request

    /** A line that answers a request: `reply(e, "echo_ok", "echo", "hi")`. */
    List<String> reply(Envelope request, String type, Object... more) {
        var body = new ArrayList<Object>(List.of("type", type, "in_reply_to", request.msgId()));
        body.addAll(Arrays.asList(more));
        return List.of(Envelope.line(me, request.src(), body.toArray()));
    }

    List<String> error(Envelope request, Object code, String text) {
        return reply(request, "error", "code", code, "text", text);
    }

    public List<String> hear(String line) {
        Envelope e = Envelope.read(line);
        // Which of init, echo, cas, answered and error is to be called with it, if any?
        // BEGIN SOLUTION
        if (e == null) return List.of();
        if (e.inReplyTo() != null) return answered(e);
        if (e.msgId() == null) return List.of();
        return switch (e.type()) {
            case "init" -> init(e);
            case "echo" -> echo(e);
            case "cas" -> cas(e);
            case "" -> error(e, 12, "the body has no type");
            default -> error(e, 10, "what is " + e.type() + "?");
        };
        // END SOLUTION
    }

    List<String> init(Envelope e) {
        // BEGIN SOLUTION
        if (me != null) return error(e, 12, "init came twice");
        me = (String) e.body().get("node_id");
        return reply(e, "init_ok");
        // END SOLUTION
    }

    List<String> echo(Envelope e) {
        // BEGIN SOLUTION
        if (!e.body().containsKey("echo")) return error(e, 12, "echo needs an echo");
        return reply(e, "echo_ok", "echo", e.body().get("echo"));
        // END SOLUTION
    }

    List<String> cas(Envelope e) {
        serving.put(++calls, e);
        return List.of(Envelope.line(me, "lin-kv", "type", "cas", "msg_id", calls,
                "key", e.body().get("key"), "from", e.body().get("from"), "to", e.body().get("to")));
    }

    /** The store has answered: e.inReplyTo() is the number of our request. */
    List<String> answered(Envelope e) {
        // BEGIN SOLUTION
        Envelope request = serving.remove(e.inReplyTo());
        if (request == null) return List.of();
        if (e.type().equals("error")) return error(request, e.body().get("code"), "the store refused");
        return reply(request, "cas_ok");
        // END SOLUTION
    }

    public List<String> late(long msgId) {
        // BEGIN SOLUTION
        Envelope request = serving.remove(msgId);
        if (request == null) return List.of();
        return error(request, 0, "no answer in time");
        // END SOLUTION
    }
}

// %%
grade("02-protocol", MySpeaker.class)

// %% [markdown]
// ## 11 · Exercise: read the results table (10 min)
//
// If you run a hundred tests a night, you want a program to read the results for you. In this exercise you write that program. `Results`
// holds the results of one `broadcast` test, as in section 7, and `Targets` holds the targets that the test must meet:
//
// ```java
// record Results(int ok, int fail, int info, int stable, int stale, int lost, int neverRead,
//                double messagesPerOp, int medianMillis, int slowestMillis) {}
// record Targets(double okFraction, double messagesPerOp, int medianMillis, int slowestMillis) {}
// ```
//
// The method `failed` returns the name of the failure, or of the most serious one if there are several. From most to least serious, the
// failures are:
//
// - `"lost"`: a value that had been acknowledged or read has disappeared.
// - `"unknown"`: nothing was lost, but no value became stable, so the test showed nothing.
// - `"availability"`: the share of *all* requests that succeeded is below `okFraction`.
// - `"messages"`: the number of messages per request is not below its target.
// - `"latency"`: the median or the maximum latency is not below its target.
//
// If all is well, the method returns `"nothing"`. (`neverRead` counts the values that are neither stable nor lost.)

// %%
class MyReading implements Reading {
    public String failed(Results results, Targets asked) {
        // BEGIN SOLUTION
        double share = (double) results.ok() / (results.ok() + results.fail() + results.info());
        if (results.lost() > 0) return "lost";
        if (results.stable() == 0) return "unknown";
        if (share < asked.okFraction()) return "availability";
        if (results.messagesPerOp() >= asked.messagesPerOp()) return "messages";
        if (results.medianMillis() >= asked.medianMillis()) return "latency";
        if (results.slowestMillis() >= asked.slowestMillis()) return "latency";
        return "nothing";
        // END SOLUTION
    }
}

// %%
grade("02-results", MyReading.class)

// %% [markdown]
// ## 12 · Comparison with the sources

// %%
var calm = tests.get("A calm");
var ownTest = workload("echo", EchoServer::new).nodes(1).time(seconds(10)).run();
var table = comparison("Lesson 02: what we expected, and what we measured")
        .check(Math.abs(mean[4] / 1.5625 - 1) < 0.05, "attempts per call at 20% loss",
                "1/(1 − 0.2)² = 1.5625", String.format(Locale.ROOT, "%.4f", mean[4]),
                "2,000 calls; tolerance ±5%")
        .check(echoes.run().sent() == 40, "messages for 20 echoes, none lost", "2 · 20 = 40",
                "" + echoes.run().sent(), "exact")
        .check(ownTest.isValid(), "fly.io/dist-sys 1: echo, 1 node, 10 s", "valid", ownTest.verdict(),
                "the same test, in virtual time")
        .check(Math.abs(calm.messagesPerRequest() - 12.0 * 91 / 198) < 1e-9,
                "messages per value, flooding on a grid of 5", "6 (Maelstrom's guide, never back to the sender)",
                String.format(Locale.ROOT, "12, so %.2f per request", calm.messagesPerRequest()),
                "ours are acknowledged; 91 of 198 requests are broadcasts")
        .check(tests.get("D quiet").number("availability", "ok-fraction") == 1,
                "availability of a node that passes nothing on", "says nothing about loss",
                "100%, and 74 values lost", "it responds immediately");

assert table.agrees();
table

// %% [markdown]
// ## In your own words
//
// A program can tell you that a test failed. It takes a person to find out why.

// %% [markdown] tags=["written:02-root-cause"]
// **The root cause of test C.** Five nodes pass values on by flooding: each sends a new value to its neighbours, and resends it until they
// have acknowledged it; values are kept in memory. In section 7 some of the nodes were killed for five seconds and restarted. By the end,
// 67 of some 90 acknowledged values had disappeared, although 99% of all requests had succeeded. In a test with partitions of the same
// length, no values were lost. In at most 120 words, tell a colleague who has not seen the test what was observed, why it happened (step by
// step), and what would have to change. Say which of the results do *not* reveal the problem.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// With nodes killed for five seconds at a time, 67 of some 90 acknowledged values were missing from the last reads; with partitions, none
// was. A node keeps its values only in memory, so a kill erases them. The other nodes still have them, but the killed node had already
// acknowledged each value, so no neighbour sends it again, and the restarted node does not ask. To fix this, write each value to disk and
// sync before acknowledging it, or let a restarted node ask its neighbours for everything they have. The test's availability, 99%, and its
// latencies show none of this; only the lost count does.
//
// **Score yourself**, one point for each of these:
//
// 1. What was seen: acknowledged values are missing from the last reads after kills, but not after partitions.
// 2. How they were lost: values are kept only in memory, and a kill erases them.
// 3. Why nothing repairs the loss: a value that has been acknowledged is not sent again, and the restarted node does not ask.
// 4. The fix (write to disk before acknowledging, or ask after a restart), and the fact that availability does not show the loss.
// </details>

// %% [markdown]
// ## Questions
//
// 1. A client gets error 11 and sends its request again with a new number. Is that safe? And after error 13?
// 2. Why must a node not answer a second `init` with `init_ok`, even though its first response might have been lost?
// 3. Suppose that responses can be lost, but requests cannot. What is the mean number of attempts at p = 0.2, and how many times, on
//    average, does the server execute each call?
// 4. A test reports 99.9% availability and 0 lost values, and its coverage says that no two requests were ever in progress at the same
//    time. What do you conclude about the program?
// 5. Half of the requests are reads, and each value costs 24 messages. What is `msgs-per-op`? How could you halve it without touching the
//    program, and why is that no improvement?
// 6. In section 6 the process needed two more messages than the simulator. Which two, and why does the simulator need neither?
// 7. Someone claims that a program built on `seq-kv` is correct because its test was valid in 100 runs. What has actually been shown?
// 8. `echo` has one kind of request, and its coverage shows no reads at all. What kinds of server bug does this workload miss?
//
// <details><summary>Short answers</summary>
//
// 1. Yes: 11 is definite, so nothing has happened. After error 13 it is not safe: the first request may have taken effect. The client must
//    reuse the old number, and the server must recognize it. · 2. The node already has a name. A second `init` means that the sender thinks
//    the node is new, and accepting that message could leave the node with a different name. Besides, the first response cannot be lost:
//    Maelstrom uses a reliable pipe for `init`. · 3. 1/0.8 = 1.25 attempts, and the server does the work 1.25 times, once per attempt. · 4.
//    It serves requests correctly when they come one at a time; you know nothing about requests that overlap. · 5. It is 12. To halve it,
//    increase the share of reads. The program is no better for it: this number means nothing unless you know the mix. · 6. `init` and
//    `init_ok`; in the simulator a node is created with its name. · 7. Only that those 100 runs happened to read fresh values; `seq-kv`
//    promises less than that. · 8. Any bug that needs two related requests to show up, such as lost data, a wrong order or a race.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | workbench | a tool that runs a program under load and judges what its clients saw |
// | workload | a kind of service, how it is loaded, and how its answers are judged |
// | generator | decides which client sends which request, and when |
// | history | who called what when, and what came back |
// | checker | decides whether a history satisfies what was promised |
// | coverage | what a history had a chance to show |
// | contention | several requests competing for the same data at the same time |
// | envelope, body | who sends a message, and to whom; what it says |
// | `msg_id`, `in_reply_to` | the number of a request; in a response, the number of the request that it answers |
// | definite, indefinite error | the request definitely had no effect; it may or may not have had one |
// | ok-fraction | the share of requests that succeeded; Maelstrom's measure of availability |
// | stale, lost | a value that is seen late; one that was acknowledged or already seen, and is gone |
// | nemesis | the part of a load test that injects faults |
// | service | a store outside the cluster, for the nodes to use; it never fails |
//
// The [glossary](../../docs/glossary.md) lists all the terms used in the course. The Java you need fits on
// [half a page](../../docs/java-you-need.md).
//
// ## Further
//
// - Maelstrom: [protocol](https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md),
//   [workloads](https://github.com/jepsen-io/maelstrom/blob/main/doc/workloads.md),
//   [services](https://github.com/jepsen-io/maelstrom/blob/main/doc/services.md),
//   [results](https://github.com/jepsen-io/maelstrom/blob/main/doc/results.md). All are by Kyle Kingsbury. `docs/maelstrom.md` explains how
//   our workbench differs from Maelstrom.
// - The challenges: [fly.io/dist-sys](https://fly.io/dist-sys/). This lesson covers challenge 1, lesson 03 covers challenge 2, and lessons
//   04 to 06 cover challenge 3.
// - A. Birrell and B. Nelson, *Implementing remote procedure calls*, ACM TOCS 2(1), 1984,
//   [doi 10.1145/2080.357392](https://doi.org/10.1145/2080.357392): numbered requests, and what a client knows when no answer comes.
// - Next session: [03 · ids that no two machines give out](03-crash-unique-ids.ipynb).
// - Open-ended exercise: fix `Hasty` (replace its two requests to the store with a single compare-and-set), and find the highest rate at
//   which the old version still passes your test.
