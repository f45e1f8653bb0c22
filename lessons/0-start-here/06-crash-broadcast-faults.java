// %% [markdown] tags=["edition:5"]
// # 06 · Broadcast when the network breaks
//
// **After a partition, how do the nodes get the values that they missed?**
//
// A switch restarts, and for a moment your servers cannot reach each other. When it is back, everything looks healthy, but the servers hold
// different data.

// %% tags=["setup"]
import static distsys.figures.BroadcastExitTestFigures.*;
import static distsys.figures.ReliableBroadcastFigures.*;
import distsys.algo.broadcast.*;
import distsys.algo.broadcast.Talk.*;
import distsys.algo.broadcast.Talk.Digest;          // this one: a trace has a Digest, too
import distsys.algo.broadcast.Teller.Telling;
import distsys.algo.glomers.BatchingHub;
import distsys.algo.glomers.Hub;
import distsys.run.Fault;
import java.time.Duration;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

lesson("06-crash-broadcast-faults")

// %% jupyter={"source_hidden": true}
// Drawing: a flood meets a short partition
sevenNeverArrives()

// %% [markdown]
// These nodes flood, as in lesson 05. n0 passes Ann's value on just once, and that message is lost. In this last session of the crash
// course, you will learn the two standard repairs, why each works, and how to choose between them.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 25–50 min · the exit test and your page 50–80 min |
// | **Needs** | lessons 04 and 05: a node that keeps values, and flooding: *a node passes a new value to every neighbour except the one it came from* |
// | **Goals** | repair the damage from a partition in two ways; predict the cost and speed of each; use a trace to find out why a value was lost; choose a configuration and defend it |
// | **Assumptions** | network: split in two for a while; every message between the two sides is lost · processes: one may be gone forever · timing: messages may take any time; 50–100 ms where we measure |

// %% [markdown]
// ## 1 · The network heals, but values are still missing
//
// How much damage can a partition do? In fly.io's challenge [3c](https://fly.io/dist-sys/3c/), five nodes get ten requests a second. From
// second 10 to second 20, the nemesis splits them into two groups, and loses every message between those. Then the partition **heals**, and
// after ten quiet seconds, every node is asked for its values.

// %%
var plain = workload("broadcast", SimpleFlood::new)          // lesson 05's flood
        .nodes(5).rate(10).nemesis(seconds(10), "partition").run();
"Clients sent %.0f values. The nodes hold %s of them.".formatted(
        plain.number("workload", "attempt-count"), finalCounts(plain))

// %% [markdown]
// The network has been perfect for ten seconds, yet *no* node has all 91 values. The partition cut off one node, which missed 32 values,
// while the other four missed the 9 that it received. Clients were told `BroadcastOk` for all 41. Waiting longer will not help, because no
// node is still *trying* to deliver them. And the spare paths of lesson 05 are no use when a partition cuts them all.
//
// So suppose that a node resends each value once a second, until its neighbour confirms it. Take the 5 × 5 grid, whose furthest nodes are
// eight hops of 100 ms apart. We cut it roughly in half for ten seconds, while clients on both sides keep sending values.

// %%
var question = "How soon after the partition heals "
        + "does every node have every value?";
predict(question, "", "immediately", "within 2 s",
        "about 10 s, as long as the partition lasted", "that depends on luck")

// %% [markdown]
// ## 2 · How it works
//
// ### What we can promise
//
// No protocol can get Ann's 7 across a partition. So n0 faces the choice of lesson 01: refuse her request, or accept it and let Bob's reads
// be stale for a while. We choose to stay *available*. A node responds immediately, and spreads the value in the background, although the
// value is then lost if that node crashes too soon.
//
// What if Bob adds an 8 on his side in the meantime? Values are only ever added, so the two sides cannot conflict, and both should simply
// end up with 7 and 8. Crashes aside, we therefore still promise *eventual consistency*: once writes stop and the network has healed, every
// node eventually gets every accepted value.
//
// To keep that promise, some node has to notice that a value is missing. Either the sender keeps track of what has arrived, or the receiver
// asks what it has missed. We begin with the sender, and turn to the receiver in section 6.
//
// ### One lost message
//
// A sender cannot see that a message was lost. It can only learn that one *arrived*, if the receiver sends an acknowledgement. So it sets a
// timer, and if it has heard nothing by then, it **retries**. Here the 7 travels along a line of three nodes.

// %% jupyter={"source_hidden": true}
// Drawing: a value is lost once, and sent again
oneRetry()

// %% [markdown]
// n0's job is done at step 2, long before the value is everywhere. No node has to watch over the whole journey, as long as each looks after
// its own neighbours.
//
// ### State and messages
//
// To do that, a node needs a list of its debts. `unacked` holds, for each value, the neighbours that have yet to acknowledge it. When a
// neighbour says "I have it", with the new message `GossipOk`, it is crossed off for that value. Each value also has its own timer, an
// `Alarm`, on which the node resends it to the neighbours that are left.

// %%
class Resender extends Node<Talk> {
    final Duration interval;                                    // between two attempts
    List<NodeId> neighbours = List.of();
    final Set<Integer> seen = new TreeSet<>();
    final Map<Integer, Set<NodeId>> unacked = new TreeMap<>();  // by value

    Resender(Duration interval) { this.interval = interval; }

    @Override protected void receive(NodeId from, Talk msg) {
        switch (msg) {
            case Topology(int number, var all) -> {
                neighbours = all.get(id());
                send(from, new TopologyOk(number));
            }
            case Broadcast(int number, int value) -> {
                learn(value, from);
                send(from, new BroadcastOk(number));
            }
            case Read(int number) -> send(from, new ReadOk(number, List.copyOf(seen)));
            case Gossip(List<Integer> values) -> {
                values.forEach(value -> learn(value, from));
                send(from, new GossipOk(values));   // RULE 1: acknowledge every copy
            }
            case GossipOk(var values) -> values.forEach(v -> crossOff(v, from));
            case Alarm(int value) -> transmit(value);
            default -> {}
        }
    }
    void learn(int value, NodeId from) {
        if (seen.contains(value)) return;           // RULE 2: drop duplicates
        seen.add(value);
        unacked.put(value, new TreeSet<>(neighbours));
        crossOff(value, from);                      // the sender has it already
        transmit(value);
    }
    void crossOff(int value, NodeId neighbour) {
        if (unacked.containsKey(value)) unacked.get(value).remove(neighbour);
    }
    void transmit(int value) {
        if (unacked.get(value).isEmpty()) { unacked.remove(value); return; }
        for (NodeId to : unacked.get(value)) send(to, new Gossip(List.of(value)));
        after(interval, new Alarm(value));          // RULE 3: retry until acknowledged
    }
}

// %% [markdown]
// ### Why every node gets every value
//
// Let's run the same five steps on this class, with an outage between n1 and n2. Make it longer, and n1 simply keeps its debt for longer.

// %%
var retried = lineWithOutage(() -> new Resender(ms(400)),    // the retry interval
        ms(350));                                            // the length of the outage
retried.timeline().rows("n0", "n1", "n2").between(ms(300), ms(1_400))
        .states("owes the 7 to {unacked.7} | has the {seen}, owes nothing | empty")
        .tone("wait", "owes").tone("good", "has")
        .message("Gossip", "Gossip").message("GossipOk", "GossipOk")
        .title(reachesAll(retried) ? "The debt is handed on until n2 has the 7"
                : "The run ends before n2 has the 7")

// %% [markdown]
// Notice that the debt is never dropped, only handed on. n0 crosses n1 off only when n1 has the 7, and by then n1 owes it to n2. The same
// is true of every node at every moment, whichever messages are lost, so it is an *invariant*:
//
// > **If a node has a value, each of its neighbours either has it too, or is listed in `unacked` and will be sent it again.**
//
// It holds when a node learns a value, because the node lists every neighbour except the sender. And it keeps holding, because a neighbour
// is crossed off only by its own acknowledgement, which it sends after it has stored the value.
//
// Now we can argue as in lesson 05, provided that the links connect all nodes, no node crashes, and the network eventually stops losing
// messages. If some node never got the value, there would be a node A that has it, next to a node B that never gets it. But by the
// invariant, A keeps sending it to B, and once the network works, one of those attempts arrives. So does B's acknowledgement, and so the
// retries also end.
//
// ### What our model leaves out
//
// We keep the debts in memory, where they can pile up without limit during a partition, and where a crash erases them (section 4). And if a
// neighbour is gone for good, we retry forever (section 5).
//
// ## 3 · How long does the repair take?
//
// Back to your guess. The partition separates 12 nodes of the grid, the *west*, from 13, the *east*. We follow one value that is sent
// before it begins, and one from each side while it lasts. Watch how soon the lines reach the top once it has healed.

// %%
healing(() -> new Resender(seconds(1)),     // the retry interval
        seconds(10))                        // the length of the partition

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from that run
reveal(question, howSoon(() -> new Resender(seconds(1))))

// %% [markdown]
// During the partition, a value reaches the nodes on its own side, and then its line stays flat. But the nodes at the border keep retrying,
// so within one retry interval of the healing, they have sent everything that they owe. From there the values flood as usual, and no node
// is more than a diameter away. This gives a bound on the **time to heal**, from the end of the partition until every node has caught up.
// If nothing else is lost,
//
// > **time to heal ≤ retry interval + diameter × delay per hop**, here 1 s + 8 × 0.1 s = 1.8 s.
//
// Notice that the length of the partition does not appear. *Try it* with a partition of a minute. (On a real network, a long partition also
// leaves a backlog, which takes time to send.)
//
// ## 4 · What retries need
//
// `Resender` has three lines marked `RULE`. To see what they are for, let the five nodes of lesson 05 spread one value while n1 is cut off
// for a while. The cell runs without rule 1, and then with it. Change its last line to try the other two.

// %%
String trial() {
    var run = oneValue(Overlay.grid(5), () -> new Resender(ms(400)))
            .partition(ms(200), ms(1_000), 1).run(seconds(10));      // cuts off n1
    long informed = run.nodes().stream()
            .filter(node -> node instanceof Resender r && r.seen.contains(7)).count();
    return informed + " nodes have the value; Gossip messages: " + run.sent("Gossip");
}
ruleSwitch(1, () -> trial())

// %% [markdown]
// Without rule 1, every node gets the value, but the retries never stop. The rule says to acknowledge *every* copy, even of a value that
// you already have. Why bother? Because the first acknowledgement may have been lost, and then only a second one will stop the sender.
//
// So with retries, a value arrives *at least once*, and duplicates must do no harm. Storing a duplicate is safe, because adding to a set is
// idempotent. But passing it on is not safe: without rule 2, the value circles forever. Don't confuse a duplicate with a value that is
// merely *late*, though. Even if it first arrives on the tenth attempt, it is news to the nodes further along, and must be passed on.
//
// Without rule 3, we are back to a plain flood, and only three nodes get the value. Having sent it proves nothing. A node owes a value
// until an acknowledgement from *that neighbour* names *that value*.
//
// So is the 7 safe now? Here is the line of three from section 2. Click the retry or its acknowledgement, and lose it. Then undo that, and
// click n1's line to crash it briefly before it retries.

// %%
lineWithOutage(() -> new Resender(ms(400)), ms(350)).touch()
        .between(ms(290), ms(1_400)).hide("Topology", "TopologyOk", "BroadcastOk")
        .saying(text -> MessageText.of(text).type())
        .check("n2 gets the 7", run -> reachesAll(run))
        .title("Which is worse for the 7: another lost message, or a restart of n1?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// The restart. After a lost message, n1 simply tries again. After a restart at 600 ms, n2 never gets the 7.
// </details>
//
// Remember that an acknowledgement hands over responsibility. Once n1 has acknowledged the value, n0 will never send it again, so n1's
// memory holds the only record that n2 still needs it. To survive a crash, n1 would have to save the value to disk *before* it acknowledges
// it, and resume its retries after the restart.

// %% tags=["check"]
{
    var missed = shortPartition();
    var lastRead = missed.trace().ofKind(Kind.DELIVER).stream().filter(e -> e.type().equals("ReadOk")).toList().getLast();
    assert lastRead.time() > ms(480).toNanos() && lastRead.message().list("messages").isEmpty() : lastRead;
    assert missed.sent("Gossip") == 1 && Spread.of(missed.trace(), 2).lost().equals(List.of(7)) : "the 7 is sent once, and lost";
    assert !plain.isValid() && plain.number("workload", "lost-count") == 9 && plain.number("workload", "attempt-count") == 91 : plain.why();
    assert finalCounts(plain).equals(List.of(59, 82, 82, 82, 82)) : finalCounts(plain);
    var sends = retried.events().stream().filter(e -> e.kind() == Kind.SEND && e.type().startsWith("Gossip")).toList();
    var moments = sends.stream().map(e -> e.time() / 1_000_000).toList();
    assert moments.equals(List.of(350L, 400L, 400L, 800L, 850L)) && retried.lost() == 1 : moments;
    for (var e : sends.subList(3, 5)) assert Spread.of(retried.losing(e.seq()).trace(), 3).complete().isPositive() : e;
    assert Spread.of(retried.crashing("n1", ms(600), ms(650)).trace(), 3).complete().isZero() : "a restart loses the 7";
    for (var length : List.of(seconds(10), ms(10_450), seconds(60))) {
        var s = threeValues(() -> new Resender(seconds(1)), length);
        assert GRID.worstHops() == 8 && timeToHeal(s, length.plusSeconds(5)) <= 1.8 : length;
        for (int t = 11; t < 15; t++) assert s.share(3, seconds(t)) == 12 / 25.0 && s.share(2, seconds(t)) == 13 / 25.0 : t;
    }
    assert threeValues(SimpleFlood::new, seconds(10)).lost().size() == 2 : "a plain flood never heals";
    assert retried.timeline().states("owes {unacked.7} | none").text().matches("(?s).*owes n1.*owes n2.*") : "debts";
    assert trial().matches("5 nodes.*: 1?\\d") : trial();
}

// %% tags=["check"] without="RULE 1"
assert trial().startsWith("5 nodes") && Integer.parseInt(trial().split(": ")[1]) > 100 : trial();

// %% tags=["check"] without="RULE 2"
assert Integer.parseInt(trial().split(": ")[1]) > 100 : trial();

// %% tags=["check"] without="RULE 3"
assert trial().startsWith("3 nodes") : trial();

// %% [markdown]
// ## 5 · The neighbour that never comes back
//
// Suppose that a neighbour has died, and that we owe it 1,000 values. `Resender` sends it 1,000 messages per interval, forever. In the
// exercise, you will make two changes that cut this waste.
//
// The first is to keep *one timer per neighbour*, instead of one per value. When it goes off, send everything that you owe this neighbour
// in one message. Take care that a new value does not restart a running timer, or on a busy node it would never go off.
//
// The second is to retry less and less often. Wait 0.25 s before the first retry, then 0.5 s, then 1 s, and so on. This is **exponential
// back-off**. The doubling usually stops at a longest wait, the **cap**. In the chart, a node has one value for a dead neighbour, and each
// point is a retry.

// %%
knob("cap (s)", 1, 16, cap -> backOff(ms(250), seconds(cap))).at(4)

// %% [markdown]
// In about a minute, back-off cuts 232 messages to 18, or to 8 without a cap. So why have a cap? Look at the highest point, at 31.75 s. If
// the neighbour comes back just after that retry, it has to wait another 32 s for the next. With a cap, the time to heal has a bound again,
// *cap + diameter × delay per hop*.
//
// Once the neighbour has acknowledged everything, go back to the short wait, so that the next short outage is repaired quickly. That wait
// must still be longer than a round trip, or healthy links would carry every value twice. Real systems also vary each wait at random, which
// is called *jitter*. Otherwise, nodes that lost their messages together would retry together, and could overwhelm a node that has just
// come back.
//
// Couldn't we just give up after a few attempts? No, because a dead neighbour and a long partition look exactly alike, so giving up would
// break our promise. Removing a node for good is a separate job, for a *membership* protocol.
//
// ## 6 · Anti-entropy: ask what you have missed
//
// Retries work only as long as the sender remembers its debts. So let's turn things round, and have the receiver ask. Of course, it cannot
// ask for a value that it has never heard of. But it can say what it *has*, and let another node work out the difference.

// %% jupyter={"source_hidden": true}
// Drawing: one node asks another what it has missed
oneDigest()

// %% [markdown]
// Such a summary of what a node has is a **digest**. Every node sends one at regular intervals, the *period*, to a partner that it picks at
// random from *all* other nodes. This is **anti-entropy** (Demers and others, 1987). In `Reconciler`, the case `Alarm` asks, and the case
// `Digest` responds. The class can also flood new values, but we leave that switched off at first.

// %%
class Reconciler extends Node<Talk> {
    final Duration period;
    final boolean floods;                           // as well as anti-entropy?
    List<NodeId> neighbours = List.of();
    final Set<Integer> seen = new TreeSet<>();

    Reconciler(Duration period, boolean floods) {
        this.period = period;
        this.floods = floods;
    }
    @Override protected void start() {              // not all at the same moment
        after(random().delay(ms(0), period), new Alarm(0));
    }
    @Override protected void receive(NodeId from, Talk msg) {
        switch (msg) {
            case Topology(int number, var all) -> {
                neighbours = all.get(id());
                send(from, new TopologyOk(number));
            }
            case Broadcast(int number, int value) -> {
                learn(List.of(value), from);
                send(from, new BroadcastOk(number));
            }
            case Read(int number) -> send(from, new ReadOk(number, List.copyOf(seen)));
            case Alarm _ -> { askPartner(); after(period, new Alarm(0)); }
            case Digest(List<Integer> theirs) -> {
                var missing = new TreeSet<>(seen);
                theirs.forEach(missing::remove);
                if (!missing.isEmpty()) send(from, new Gossip(List.copyOf(missing)));
            }
            case Gossip(List<Integer> values) -> learn(values, from);
            default -> {}
        }
    }
    void askPartner() {
        var others = group().stream().filter(node -> !node.equals(id())).toList();
        if (others.isEmpty()) return;
        NodeId partner = others.get(random().nextInt(others.size()));
        send(partner, new Digest(List.copyOf(seen)));
    }
    void learn(List<Integer> values, NodeId from) {
        var news = values.stream().filter(value -> !seen.contains(value)).toList();
        seen.addAll(news);
        if (!floods || news.isEmpty()) return;
        for (NodeId to : neighbours) if (!to.equals(from)) send(to, new Gossip(news));
    }
}

// %% [markdown]
// Why does this work? Suppose that just one of our 25 nodes has a value, and keeps running. Once the network works, a node that lacks the
// value picks that one with a chance of 1 in 24 in every period, so sooner or later it does. A lost digest needs no retry, because the next
// period brings another, and late or repeated responses do no harm to a set.
//
// Notice that we never asked *why* the value was missing. So anti-entropy also repairs the restart that defeated our retries. Only a value
// that no running node has is beyond repair.
//
// One chance in 24 sounds slow, but every node that gets the value can hand it on, like an infection. At first, each such node is asked
// about once per period, so their number roughly doubles. Towards the end, a node stays without the value only if its partner lacks it too,
// so the share of nodes without it is squared in each period: from 1/2 to about 1/4, and then 1/16. On average, n nodes need on the order
// of log n periods, although with random partners there is no fixed bound. Here is the partition of section 3 again.

// %%
healing(() -> new Reconciler(seconds(1), false),     // the period; flood as well?
        seconds(10))

// %% [markdown]
// The nodes do catch up, but the lines climb far more slowly than with retries. Even the first value takes many seconds. It had reached
// both sides before the partition, so it keeps spreading, but half of the digests are now lost.
//
// *Change `false` to `true`,* and the two methods work together. The flood delivers most values quickly, without acknowledgements, and
// anti-entropy catches the rest. As soon as one digest fetches a value from the other side, that value starts a new flood.
//
// ## 7 · What each repair costs
//
// Which repair should you choose? Partitions are rare, so what you pay nearly all the time is the traffic on a healthy network. We measure
// that in one run, and the time to heal in a second run with a ten-second partition.

// %%
var repairs = List.of(
        repair("flood only", SimpleFlood::new),
        repair("retries", () -> new Resender(seconds(1))),
        repair("anti-entropy alone", () -> new Reconciler(ms(500), false)),
        repair("flood + anti-entropy", () -> new Reconciler(seconds(2), true)));
repairTable(repairs)

// %% [markdown]
// Retries pay *per value*. The flood takes 56 messages on this grid, and acknowledging each one makes 112, even if nothing is ever lost. In
// return, the time to heal has a bound, and an idle cluster is silent.
//
// Anti-entropy pays *per period*, because the nodes send their digests whether many values arrive or none. Here it needs the fewest
// messages, but look at their length, in the column of characters. Our digest lists *all* values, so it keeps growing; many systems
// [use shorter ones](#Shorter-digests). A longer period would cost less, but spread values even more slowly.
//
// Behind a flood, we can afford that longer period, since anti-entropy has only the gaps to fill. In the last row, each node asks only
// every 2 s. Yet together they send about 12 digests a second, and half of those cross the former border. So healing is usually quick,
// though that is not guaranteed.
//
// Many systems use such a combination. Xerox's name servers, which Demers and others studied, mailed each update to every site, and ran
// anti-entropy to catch what the mail missed. The databases Dynamo and Cassandra also use both kinds of repair.
//
// ## 8 · Challenges 3c, 3d and 3e
//
// Can one design pass all three challenges? 3c is a **logical test**, which asks whether the system keeps its promise: no value may be lost
// in a partition. The other two are the **load tests** of lesson 05, which ask what it costs, with 25 nodes, 100 ms per hop and 100
// requests a second.
//
// | challenge | messages per request | median latency | maximum latency |
// |---|---|---|---|
// | 3d | under 30 | under 400 ms | under 600 ms |
// | 3e | under 20 | under 1 s | under 2 s |
//
// Five designs compete. `Hub` and `BatchingHub` are the two stars from lesson 05, and both retry. Under load, the others use that lesson's
// `tree4`. The last column adds a partition to the load test, since 3d demands that too.

// %%
var entrants = List.of(
        enter("flood only", SimpleFlood::new),
        enter("retries", () -> new Resender(seconds(1))),
        enter("Hub", Hub::new),
        enter("BatchingHub", BatchingHub::new),
        enter("flood + anti-entropy", () -> new Reconciler(seconds(2), true)));
scoreboard(entrants)

// %% [markdown]
// The plain flood is cheap, at 12 messages per request, but it loses values. (The checker counts only 9 of the 41 from section 1, because
// like Maelstrom's, it judges by the very last read, which goes to just one node.) Retries lose nothing, but their acknowledgements double
// the cost to 24, which is too much for 3e. Batching brings the cost down, but is too slow for 3d. Of these five, only the flood with
// anti-entropy passes everything, because 12 or so digests a second add little to the flood's 1,200 messages a second.
//
// If a node of your own loses values, work backwards from one of them. Find two neighbours of which one has it and the other does not, and
// follow the messages on their link. Then look for the first event that breaks the invariant of section 2. It will not be a lost message,
// because those never break it.

// %% tags=["check"]
{
    double[] capped = attempts(ms(250), seconds(4)), uncapped = attempts(ms(250), seconds(3_600));
    assert attempts(ms(250), ms(250)).length == 232 && capped.length == 18 && uncapped.length == 8 : capped.length;
    assert Math.abs(capped[5] - capped[0] - 7.75) < 1e-6 && Math.abs(uncapped[7] - uncapped[0] - 31.75) < 1e-6 : Arrays.toString(uncapped);
    assert timeToHeal(threeValues(() -> new Retrying(ms(250), seconds(4)), seconds(10)), seconds(15)) <= 4.8 : "cap + diameter × delay";
    var restarted = lineWithOutage(() -> new Reconciler(ms(400), true), ms(350)).crashing("n1", ms(600), ms(650));
    assert restarted.nodes().stream().filter(n -> n instanceof Reconciler r && r.seen.contains(7)).count() == 3 : "repairs a restart";
    Spread pulled = threeValues(() -> new Reconciler(seconds(1), false), seconds(10));
    Spread both = threeValues(() -> new Reconciler(seconds(1), true), seconds(10));
    assert pulled.lost().isEmpty() && pulled.share(1, seconds(5)) < 1 && both.share(1, seconds(4)) == 1 : "alone it is slow";
    assert pulled.share(1, ms(14_999)) == 1 && pulled.share(2, seconds(15)) < 0.53 && pulled.share(3, seconds(15)) < 0.5 : "who waits";
    assert timeToHeal(both, seconds(15)) < timeToHeal(pulled, seconds(15)) : "a flood speeds up the repair";
    var cost = repairs.stream().map(r -> r.healthy().messages() / 80.0).toList();
    assert cost.get(0) == 56 && cost.get(1) == 112 && cost.get(2) < 56 && cost.get(3) < 0.6 * 112 : cost;
    for (int i = 0; i < 4; i++) assert repairs.get(i).healthy().lost().isEmpty() && repairs.get(i).parted().lost().isEmpty() == (i > 0) : i;
    assert timeToHeal(repairs.get(1).parted(), seconds(15)) <= 1.8 && timeToHeal(repairs.get(3).parted(), seconds(15)) < 2 : "quick";
    assert repairs.get(2).healthy().bytes() > 2 * repairs.get(1).healthy().bytes() : "digests are long";
    var marks = entrants.stream().map(e -> Stream.of(e.small().isValid(), meets(e.large(), 30, 400, 600),
            meets(e.large(), 20, 1_000, 2_000), e.largeParted().isValid()).map(ok -> ok ? "+" : "-")
            .collect(Collectors.joining())).toList();
    assert marks.equals(List.of("-++-", "++-+", "++-+", "+-++", "++++")) : marks;
    var perRequest = entrants.stream().map(e -> Math.round(e.large().messagesPerRequest())).toList();
    assert perRequest.equals(List.of(12L, 24L, 24L, 2L, 12L)) : perRequest;
}

// %% [markdown]
// ## 9 · Exercise: a broadcast that loses nothing
//
// Write `Steadfast`, the node that sections 4 and 5 describe, but without a disk, since no node restarts here. It keeps its debts by
// neighbour: `owed` holds the values that a neighbour has been sent but has not acknowledged, and `wait` holds the current wait between
// retries to it.
//
// Each neighbour has its own alarm, `new Alarm(neighbour.index())`. When one goes off, `members().get(number)` tells you whose it is. You
// set an alarm with `after(duration, alarm)`, which restarts it if it is already set, and stop it with `cancel(alarm)`.
//
// A round trip takes at most 40 ms here. Fill in the four gaps, in three stages:
//
// 1. **Retry** every 250 ms, and make the `GossipOk` case empty. Whichever messages are lost or duplicated, every node eventually has
//    every value that was acknowledged to a client.
// 2. **Acknowledge,** so that the retries stop.
//    - Ten seconds after the last fault, no node is still sending values.
//    - On a healthy network, a value crosses each link at most once in each direction, with one acknowledgement. (If you use digests, each
//      node may send at most two per second.)
// 3. **Back off.** For example, start at 250 ms in each outage, and double the wait after every retry, up to 4 s.
//    - In a one-minute run, clients send values only in the first ten seconds. In its second half, a node sends at most ten messages to
//      a neighbour that is gone forever.
//    - Everything is repaired within 1.5 s after an outage of half a second, and within 5 s after one of twelve seconds. You may assume
//      that all earlier values have been acknowledged when an outage begins.
//    - A repair must not be delayed by new values or by a neighbour that is gone, so each neighbour needs its own wait.

// %%
class Steadfast extends Node<Talk> {
    List<NodeId> neighbours = List.of();
    final TreeSet<Integer> seen = new TreeSet<>();
    final Map<NodeId, TreeSet<Integer>> owed = new TreeMap<>();     // told, not acknowledged
    final Map<NodeId, Duration> wait = new TreeMap<>();             // until it is told again

    @Override protected void receive(NodeId from, Talk msg) {
        switch (msg) {
            case Topology(int msgId, var topology) -> {
                neighbours = topology.get(id());
                for (NodeId neighbour : neighbours) owed.put(neighbour, new TreeSet<>());
                send(from, new TopologyOk(msgId));
            }
            case Broadcast(int msgId, int value) -> {
                spread(List.of(value), from);
                send(from, new BroadcastOk(msgId));
            }
            case Read(int msgId) -> send(from, new ReadOk(msgId, List.copyOf(seen)));
            case Gossip(List<Integer> values) -> {
                // BEGIN SOLUTION
                spread(values, from);
                // Acknowledge known values too: the last GossipOk may have been lost.
                send(from, new GossipOk(values));
                // END SOLUTION
            }
            case GossipOk(List<Integer> values) -> {
                // BEGIN SOLUTION
                // Only the named values have arrived. Others may have been lost.
                owed.get(from).removeAll(values);
                if (owed.get(from).isEmpty()) cancel(new Alarm(from.index()));
                // END SOLUTION
            }
            case Alarm(int number) -> {
                // BEGIN SOLUTION
                NodeId neighbour = members().get(number);
                // One message carries the whole backlog, however large it is.
                send(neighbour, new Gossip(List.copyOf(owed.get(neighbour))));
                // Doubling spares a dead neighbour. The cap bounds how long a repair
                // takes once the neighbour is back.
                Duration doubled = wait.get(neighbour).multipliedBy(2);
                wait.put(neighbour, doubled.compareTo(seconds(4)) > 0 ? seconds(4) : doubled);
                // Never give up: a long outage looks just like a dead neighbour.
                after(wait.get(neighbour), msg);
                // END SOLUTION
            }
            case Digest _ -> { }                                    // for those who prefer anti-entropy
        }
    }

    /** Keeps what is new and tells every neighbour but the one it came from. */
    void spread(List<Integer> values, NodeId from) {
        for (int value : values) {
            if (!seen.add(value)) continue;
            for (NodeId neighbour : neighbours) {
                if (neighbour.equals(from)) continue;
                send(neighbour, new Gossip(List.of(value)));
                // BEGIN SOLUTION
                // If something is owed, an alarm is already set, and setting it again
                // would postpone the retry. A new debt starts with a short wait.
                if (owed.get(neighbour).isEmpty()) {
                    wait.put(neighbour, ms(250));
                    after(ms(250), new Alarm(neighbour.index()));
                }
                // Sending proves nothing: the value is owed until it is acknowledged.
                owed.get(neighbour).add(value);
                // END SOLUTION
            }
        }
    }
}

// %%
grade("06-steadfast", Steadfast.class)

// %% [markdown]
// <details><summary>Run your nodes as real processes</summary>
//
// Once you have done the exercise, you can run your nodes as real processes, in real time. Pass your notebook to `--node`:
//
// ```
// ./course maelstrom test -w broadcast --node desk/0-start-here/06-crash-broadcast-faults.ipynb --class Steadfast --node-count 5 --rate 10 --time-limit 20 --nemesis partition
// ./course maelstrom glomers --only 3c,3d,3e
// ```
//
// One passing run proves little: its partitions may leave a way around, and then even a flood without retries passes. Add
// `--seed 2` to the first command for other partitions, or `--virtual --seeds 100` to try many in the simulator.
// </details>
//
// <details><summary>This session in Go</summary>
//
// Continue with `desk/broadcast` from lesson 05 ([manual](../../docs/lock-step.md)). To get an acknowledgement, send with
// `n.Call(ctx, peer, body, nil)` (`SyncRPC` in Maelstrom's library), and have the peer's handler return a response. `Call` does not retry.
// If a message is lost, it waits until its context ends, so give each attempt a new `context.WithTimeout`. Don't hold a mutex while you
// wait, or one unreachable neighbour will block every handler that needs it.
//
// ```sh
// ./course maelstrom test -w broadcast --node desk/broadcast --node-count 5 --rate 10 \
//     --time-limit 20 --nemesis partition --availability total --virtual --seeds 100
// ```
//
// This runs challenge 3c with 100 seeds, each with its own partitions and small message delays. If one fails, you get the command that
// repeats it, and a page with the run's messages and your log lines. Once all pass, make your node give up after a few retries, and see
// which seed catches it. Finally, restore the retries and repeat lesson 05's second command, since acknowledgements count as messages too.
// With `--nemesis partition`, that run must still be valid, though it may miss the targets.
//
// One seed is not enough, because some of these partitions cut only a few links, and a flood finds a way around them. And since the
// simulator hides a missing lock, also run the race detector, as in lesson 03.
// </details>
//
// ## What to remember
//
// 1. **The end of a partition does not repair the data.** Some node has to notice what is missing.
// 2. **With retries, the sender owes a value until it is acknowledged.** Back off to spare a dead neighbour, and cap the wait to bound the
//    time to heal.
// 3. **With anti-entropy, the receiver asks.** That repairs a gap whatever its cause, but slowly, so it works best behind a flood.
//
// That completes the six sessions. To finish the crash course, set aside another hour for [the exit test](#10-·-The-exit-test), and then
// build [your page](#11-·-Your-page) of results.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 10 · The exit test
//
// A colleague has written `Courier`: it floods, asks for acknowledgements, and retries every second. It has passed one run of challenge 3c.
// Should it go live? Do not read its code; that would spoil the test.
//
// **Load test.** Run the `broadcast` workload on five `Courier` nodes at 20 requests a second for 20 s, with a latency of 50 ms and seed 6.
// How many messages does one request cost?
//
// **Logical test.** Run the same test with a partition in every other five-second interval: `.nemesis(seconds(5), "partition")`. How many
// values are lost? (Try ten-second intervals as well, and explain the result.)

// %%
// your tests: workload("broadcast", Courier::new)…

// %% [markdown]
// **Incident.** Someone recorded a run and sent you the trace. From 1 s to 3.4 s, a partition separates n0 and n1 from n2 and n3. (The
// picture leaves out the quiet first second. Where events are crowded together, step through them, or zoom in under **Inspect**.)
// At the end, one value has still not reached every node. Which value is it? *Which event* ends all attempts to send it? Give the event's
// number, which **Inspect** shows when you step to it. And which of these bugs does the program have?
//
// - `acknowledgement-lost`: an acknowledgement was lost in the partition and is never repeated
// - `acknowledged-on-send`: a value counts as acknowledged as soon as it is sent
// - `one-settles-all`: an acknowledgement of one value is treated as an acknowledgement of all
// - `no-retry`: a lost message is not sent again
// - `not-passed-on`: a value that arrives late is stored, but not passed on

// %% jupyter={"source_hidden": true} tags=["helper"]
// Drawing: the recorded run
theIncident()

// %% [markdown]
// **Configurations.** The two tables below compare six configurations of the same 25 nodes, on a healthy day and on a day with a ten-second
// partition (a *cut*). The last column of the second table is the time to heal. A and B retry with one timer per neighbour, not one
// per value, so A's time differs from that of *retries* in the lesson.
// Which configuration suits each of these two applications?
//
// - `chat`: on a healthy day, *even the slowest* value must reach every node within 1 s; after a partition, the time to heal must be at
//   most 2 s. Among the configurations that achieve this, choose the one with the fewest messages.
// - `sensors`, which run on batteries: on a healthy day, the *median* time for a value to reach every node must be at most 10 s; after a
//   partition, the time to heal must be at most 10 s. Again, choose the configuration with the fewest messages.

// %% jupyter={"source_hidden": true} tags=["helper"]
// Table: the six configurations on a healthy day
healthyDayTable()

// %% jupyter={"source_hidden": true} tags=["helper"]
// Table: the same configurations on a day with a cut
cutDayTable()

// %% [markdown]
// Put your answers in the next cell. Round fractional results to two decimal places. Identify the cause by its name and each configuration
// by its letter. Give the number of the event in which the message arrives, not that of any action the node takes in response.

// %%
class MyExitTest implements ExitTest {
    public double messagesARequest() {
        // BEGIN SOLUTION
        return 5.62;
        // END SOLUTION
    }

    public int valuesLost() {
        // BEGIN SOLUTION
        return 8;
        // END SOLUTION
    }

    public int lostValue() {                  // the value that is not everywhere
        // BEGIN SOLUTION
        return 13;
        // END SOLUTION
    }

    public long fatalEvent() {                  // the number of the event
        // BEGIN SOLUTION
        return 118;
        // END SOLUTION
    }

    public String cause() {                  // one of the five names
        // BEGIN SOLUTION
        return "one-settles-all";
        // END SOLUTION
    }

    public String configuration(String need) {                  // a letter, for "chat" and for "sensors"
        // BEGIN SOLUTION
        return need.equals("chat") ? "F" : "D";
        // END SOLUTION
    }
}

// %%
grade("06-exit", MyExitTest.class)

// %% [markdown]
// Still looking for the event? The last half second of the incident is crowded in the first picture. Here it is, enlarged.

// %% jupyter={"source_hidden": true}
// Drawing: the end of the incident
endOfIncident()

// %% [markdown]
// #### In writing: the root cause
//
// "The network was cut" is not a root cause: networks get cut. A root cause is the flaw without which the service would have kept its
// promise.

// %% [markdown] tags=["written:06-root-cause"]
// **Write up the root cause of the incident** for colleagues who were not there. In at most 120 words, explain what was promised, what
// happened, which event made the loss final and why, and what has to change. Refer to events by their numbers.
//
// <details><summary>Our report, and five points yours should cover. Write yours first.</summary>
//
// At #69 n0 told the client that value 13 was safe. n1 forwarded it to n2 at #72 and #83; both messages were lost in the
// partition. That was harmless: the value was still owed. After the network healed, n1 received value 14 (#102) and sent it to n2; n2
// acknowledged *14* (#113). When that acknowledgement arrived, at #118, n1 crossed off *everything* it owed n2, including 13, and cancelled
// the alarm. No node sends 13 any more, so n2 and n3 will never have it. A test without load misses this bug: if nothing new arrives after
// healing, the retry delivers 13. The fix: let an acknowledgement settle only the values it names, and test with load *after* healing.
//
// **Score yourself**, one point for each of these:
//
// 1. The promise: value 13 was acknowledged to the client, but two of the four nodes never receive it.
// 2. The messages lost in the partition are not the cause: the value was still owed, and would have been sent again.
// 3. The fatal event, #118: n1 receives an acknowledgement of 14 and forgets that it owes 13.
// 4. The bug: an acknowledgement of one value settles all the values owed to that neighbour.
// 5. What to change: an acknowledgement must settle only the values it names, and the tests must keep up the load while the network heals.
// </details>

// %% [markdown]
// #### In writing: the defence
//
// You have chosen a configuration for the chat application. Now someone in the room asks: why not choose the one that heals fastest?

// %% [markdown] tags=["written:06-defence"]
// **Defend your configuration for the chat application** in at most 120 words, using numbers from both tables. Explain what it must do,
// what it costs, which rival comes closest and why you rejected it, what you give up, and when you would change your mind.
//
// <details><summary>Our defence, and five points yours should cover. Write yours first.</summary>
//
// We choose F, a flood with anti-entropy every 4 s. A value is everywhere within 0.6 s on a healthy day, and within 0.7 s after a
// ten-second partition, so F meets both requirements. It costs 60 messages per value, compared with 112 for A, which acknowledges each
// message and heals in half a second. Nobody asked for that speed, and it nearly doubles the daily traffic for the sake of a rare
// partition. E heals 0.14 s sooner, but costs 87 messages. F has two drawbacks: repair must wait for a digest, and digests grow with the
// number of values. If 2 s had to be guaranteed after *every* partition, we would choose A, whose bound is 1.8 s.
//
// **Score yourself**, one point for each of these:
//
// 1. The requirements, and the two numbers that show that your choice meets them.
// 2. The cost on a healthy day, in messages per value, from the first table.
// 3. A named rival, its numbers, and why its advantage is not worth its price here.
// 4. What you give up: repair waits for a digest, and digests grow with the number of values.
// 5. A change of requirements that would make another configuration win.
// </details>

// %% tags=["check"]
{
    var healthyDays = healthyDays();
    var cost = healthyDays.stream().map(day -> Math.round(day.messages() / 80.0)).toList();
    assert cost.get(0) == 112 && cost.get(4) == 87 && cost.get(5) == 60 && delays(healthyDays.get(5))[79] <= 0.6 : cost;
    var heal = cutDays().stream().map(day -> timeToHeal(day, seconds(15))).toList();
    assert Math.abs(heal.get(0) - 0.5) < 0.05 && Math.abs(heal.get(5) - 0.7) < 0.01 : heal;
    assert Math.abs(heal.get(5) - heal.get(4) - 0.14) < 0.01 : heal;
}

// %% [markdown]
// ### 11 · Your page
//
// After six sessions, you have something to show for your work. The last cell builds a single HTML file with your numbers, a chart, your
// explanation and a run that readers can step through. It works offline, so you can send it to anyone. Put your name between the empty
// quotes, and rewrite the explanations in your own words. If you have written `Steadfast`, set `mine` to `Steadfast::new`. Because it
// acknowledges each message, it misses the target of 3e, and the page will say so.

// %%
Supplier<Node<?>> mine = () -> new Reconciler(seconds(2), true);
var page = showpiece("", "My broadcast service, tested under load and partitions")
        .words("What I built", """
                Every node floods new values to its neighbours and never retries. \
                At regular intervals it tells a random node what it has, and gets \
                back what it lacks, so values missed in a partition are filled in.""")
        .words("Why this design", """
                Acknowledgements would double the everyday traffic for the sake of a \
                rare partition. Digests add few messages and need no bookkeeping.""");
publish(withResults(page, mine), "my-broadcast.html")

// %% tags=["check"]
assert Spread.of(smallStory(mine).trace(), 5).lost().isEmpty() : "a value is missing at the end of the run on the page";

// %% [markdown]
// The file is in the same folder as this notebook. Open it in a browser, and step through your run there.
//
// ### Shorter digests
//
// Our digest lists all values. Many systems first compare a hash of the whole set. If the hashes differ, they compare hashes of its parts
// to find the difference (a *Merkle tree*).
//
// Another way to save space is to send each peer only the values that it is not *known* to have. A value counts as known only once the peer
// has acknowledged that very value, or has sent it to you. If you mark it too late, you merely send a duplicate. If you mark it too early,
// for example when you send it, the peer may never get it.
//
// `Reconciler` only fetches what it lacks, which is called *pull*. Sending the partner what it lacks is *push*, and many systems do both in
// one exchange.
//
// ### Fewer messages
//
// Lesson 05 gave us two ways to meet the limits of 3d and 3e, and both still apply when messages are acknowledged.
//
// - **Choose the overlay.** A flood's messages follow the number of links, and its delay follows the diameter. With n nodes, a line takes
//   n − 1 messages and up to n − 1 hops, a grid up to 3n messages and 2√n hops, and the complete graph about n² messages and one hop.
//   A shallow *tree* combines the minimum of n − 1 messages with about log n hops. But it has no spare paths, so one cut link or dead
//   parent stalls a whole branch, and a parent with many children carries much of the load.
// - **Batch.** Send each neighbour one message per interval, with all the values collected, and get one acknowledgement. The number of
//   messages then depends on the links and the interval, not on the number of values. But each hop adds up to one interval of delay.
//
// ### Eight questions
//
// 1. A node resends every 2 s, the latency is 50 ms, and the diameter is 10. What is the longest possible time to heal? What if the
//    partition lasted an hour?
// 2. Why must a node acknowledge a value that it already has?
// 3. Suppose a node gives up after three attempts. Which outages can cause a value to be lost? How would you have to change the promise to
//    the client?
// 4. Retries make messages arrive twice. Why is that harmless for a broadcast of values, and what kind of service would it harm?
// 5. A thousand nodes retry at the same moment when a link comes back. What does back-off do about that, and what would randomizing the
//    wait (*jitter*) add?
// 6. Anti-entropy compares all values. What could a node send instead of the full list, so that one short message shows whether two nodes
//    agree?
// 7. A crash wipes a node's memory. Which method, retries or anti-entropy, still delivers the values that the node had not yet passed on?
//    What must be stored on disk?
// 8. Your service passes a test with partitions. What else has to happen during the test for the result to mean anything?
//
// <details><summary>Short answers</summary>
//
// 1. 2 s + 10 × 50 ms = 2.5 s, however long the partition lasted. · 2. The first acknowledgement may have been lost; without another, the
//    sender retries forever. · 3. Any outage that outlasts the three attempts. The promise becomes "the value will reach every node, unless
//    an outage lasts too long". · 4. A set stores a value only once; a counter or a payment would count it twice. · 5. Back-off makes the
//    bursts rarer, but all nodes double their waits in step, so they stay together; jitter spreads them out. · 6. A hash of the set, or a
//    tree of hashes of its parts (a Merkle tree): if the roots are equal, there is nothing to do. · 7. Anti-entropy, if some other node has
//    the value. A value that only this node has must be on disk before `BroadcastOk` is sent (lesson 04). The node must either store its
//    debts too, or work them out again after the restart. · 8. Clients must send values both during the partition and *after* it; `Courier`
//    worked until a new value arrived just after the network had healed.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | partition | for a while some nodes cannot reach some others: the network is cut |
// | to heal | a partition heals when all nodes can reach each other again |
// | acknowledgement | the receiver's confirmation that it has something; how much this promises depends on the service |
// | retry | to send again what has not been acknowledged |
// | back-off | waiting longer after each failed attempt |
// | cap | the longest wait between two attempts |
// | anti-entropy | two nodes regularly compare what they have, and each sends what the other lacks |
// | digest | a summary of what a node has |
// | idempotent | doing it twice is the same as doing it once |
// | load test, logical test | can the system handle this much traffic? does it keep its promises? |
// | root cause | the flaw without which the failure would not have happened |
//
// The [glossary](../../docs/glossary.md) lists all the terms used in the course. The Java you need fits on
// [half a page](../../docs/java-you-need.md).
//
// ### Further
//
// - A. Demers and others, [*Epidemic algorithms for replicated database maintenance*](https://doi.org/10.1145/41840.41841), PODC 1987:
//   direct mail, anti-entropy, rumours.
// - fly.io and Kyle Kingsbury, [*Gossip Glomers*](https://fly.io/dist-sys/): challenge 4 is about a counter, 5 about a log, and 6 about
//   transactions. You now know everything you need to go on.
// - Maelstrom's guide, [chapter 3](https://github.com/jepsen-io/maelstrom/blob/main/doc/03-broadcast/02-performance.md): the flood, its 56
//   messages, and how to add retries.
// - M. Brooker, [*Exponential backoff and jitter*](https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/), 2015:
//   measurements that answer question 5.
// - Open-ended exercise: make `Steadfast` survive a crash and restart. What must go to disk, and when must it be synced? Challenge 3c with
//   `.nemesis(seconds(5), "kill")` shows what is missing.
