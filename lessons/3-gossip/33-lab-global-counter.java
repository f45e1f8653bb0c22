// %% [markdown]
// # 33 · Lab: a global counter
//
// | | |
// |---|---|
// | **Time** | core 85 min: sections 1 to 7 with both exercises · further 15 min: the questions · the reading 20 min |
// | **Needs** | lesson 30: how gossip spreads; lesson 31: how members find out who is alive |
// | **You can then** | write a counter that every server can change immediately, without asking the others; explain when two copies of a value can be merged; build the counter on a membership library; explain why no server can simply set it to 0 |
// | **Its model** | network: delays messages, and loses them while a link is cut · processes: crash, and come back with their disk · timing: affects how soon the result is reached, not the result |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.crdt.*;
import distsys.algo.crdt.Asked.*;
import distsys.algo.swim.Memberlist;
import distsys.algo.swim.Options;

lesson("33-lab-global-counter", "0.1")

// %% [markdown]
// ## 1 · A thousand visitors
//
// Ten servers count visitors. Each keeps the total in memory. When a visitor arrives, the server adds 1 and sends the new total to all the others, which adopt it. Every server gets one visitor per second for 100 seconds: a thousand in all.
// %%
class Shared extends Node<Object> {
    record Visitor() {}
    record Now(int number) {}
    int number, visitors;

    @Override protected void start() { after(seconds(1), new Visitor()); }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Visitor() -> {
                number++;
                broadcast(new Now(number));
                if (++visitors < 100) after(seconds(1), new Visitor());
            }
            case Now(int theirs) -> number = theirs;
            default -> { }
        }
    }
}
var naive = cluster(10, Shared::new).run();

assert naive.lost() == 0 && naive.nodes().stream().allMatch(s -> s.visitors == 100);
"what the ten servers show: " + naive.nodes().stream().map(s -> s.number).toList()

// %% [markdown]
// No message was lost and all ten servers agree, yet 900 visitors are missing from the count. Each second, all ten servers add 1 to the
// same number and send each other the same result. Such an overwritten change is called a **lost update**. When k servers add at the same
// time, k − 1 of the k additions vanish:
// %%
var vanished = new TreeMap<Integer, String>();
for (int k : new int[] {1, 2, 4, 5, 10}) {
    double share = 1 - cluster(k, Shared::new).run().node(0).number / (100.0 * k);
    vanished.put(k, Math.round(100 * share) + "%");
    assert Math.abs(share - (k - 1.0) / k) < 1e-9;
}
"additions lost, by number of servers: " + vanished

// %% [markdown]
// Lesson 00 solved this problem with a single store and compare-and-set. But then every visitor waits for that store, and while it cannot
// be reached, no server can count. In this lab, a server must count each visitor immediately, even when it is cut off, and no visitor may
// be missing from the final total.
//
// ## 2 · Predict: how do two counts merge?
//
// Two servers showed the same number. Then they lost contact for a while, and each went on counting on its own. Now one shows 5 and the other 3. What should both show once they have exchanged what they know?
// %%
var question = "One replica shows 5, the other 3. What should both show after a merge?";
predict(question, "", "3", "5", "8", "the two numbers are not enough to tell")

// %%
var right = IntStream.rangeClosed(0, 3).boxed().collect(Collectors.toMap(s -> s, s -> s + (5 - s) + (3 - s)));

assert right.equals(Map.of(0, 8, 1, 7, 2, 6, 3, 5));
"true total for each possible starting number: " + right

// %%
reveal(question, "the two numbers are not enough to tell")

// %% [markdown]
// So the number alone is not enough: each copy of the counter must also remember something about its history. The library's `GCounter` does
// just that; the *G* stands for *grow-only*. It is immutable: `add` and `merge` return a new counter. In the next cell, both copies start
// at 2, and then one counts up to 5 and the other to 3:
// %%
var a = NodeId.of(0);
var b = NodeId.of(1);
var before = GCounter.ZERO.add(a, 1).add(b, 1);
var five = before.add(a, 3);
var three = before.add(b, 1);

assert five.value() == 5 && three.value() == 3;
assert five.merge(three).value() == 6;
assert five.merge(three).merge(three).merge(before).merge(five).value() == 6;              // duplicates and stale copies change nothing
"5 and 3 merge to " + five.merge(three).value() + ", and to " + GCounter.ZERO.add(a, 5).merge(GCounter.ZERO.add(b, 3)).value() + " if both began at 0"

// %% [markdown]
// Copies can be merged in any order (the merge is *commutative* and *associative*), and merging the same copy again changes nothing (it is
// *idempotent*). A type with such a merge is called a **CRDT**, a conflict-free replicated data type. Ours is *state-based* (a *CvRDT*),
// because the copies send each other their state. It guarantees **strong eventual consistency**: any two copies that have received the same
// updates show the same value.
//
// ## 3 · Your turn: the counter that only grows (20 min)
//
// Write such a counter. Each object is one server's copy; `me` is the server it belongs to.
//
// - `add(amount)`: this server has counted `amount` more visitors, at least 1.
// - `value()`: the sum of everything this copy has added or heard of.
// - `totals()`: what this copy sends to the others, one number for each server. You may leave out any server that, as far as this copy knows, has added nothing.
// - `merge(theirs)`: merges in the totals that another copy has sent. They may be out of date, and may arrive twice.
// %%
class MyTally implements Tally {
    final NodeId me;
    final Map<NodeId, Integer> totals = new TreeMap<>();

    MyTally(NodeId me) { this.me = me; }

    public void add(int amount) {
        // BEGIN SOLUTION
        totals.merge(me, amount, Integer::sum);
        // END SOLUTION
    }

    public int value() {
        // BEGIN SOLUTION
        return totals.values().stream().mapToInt(Integer::intValue).sum();
        // END SOLUTION
    }

    public Map<NodeId, Integer> totals() {
        return totals;
    }

    public void merge(Map<NodeId, Integer> theirs) {
        // BEGIN SOLUTION
        theirs.forEach((who, total) -> totals.merge(who, total, Math::max));        // totals only grow: the greater is the later
        // END SOLUTION
    }
}

// %%
grade("33-tally", MyTally.class)

// %% [markdown]
// ## 4 · Counting through a partition
//
// Four servers receive 100 visitors each, at different rates. From 4 s to 12 s, a partition separates n0 and n1 from n2 and n3.
// `CounterServer` keeps a counter like yours. Every 200 ms each server picks a peer and sends the updates that the peer is missing.
// %%
Consumer<Client> visitors(int server, Duration gap) {
    return client -> {
        for (int n = 1; n <= 100; n++) {
            client.pause(gap);
            client.call(client.node(server), new Add(n, 1), seconds(1));
        }
    };
}
var servers = cluster(4, CounterServer::new)
        .client("c0", visitors(0, ms(50))).client("c1", visitors(1, ms(75)))
        .client("c2", visitors(2, ms(100))).client("c3", visitors(3, ms(150)));
for (int i = 0; i < 4; i++) {
    int server = i;
    servers = servers.probe("n" + i, ms(100), nodes -> ((CounterServer) nodes.get(server)).value());
}
// The clients of n0 and n1 are on their side of the partition.
Run<Node<?>> cutUntil(int healed) { return servers.partition(seconds(4), seconds(healed), 0, 1, 4, 5).withoutFields().run(seconds(20)); }
long least(Run<?> run) { return run.nodes().stream().limit(4).mapToLong(s -> ((CounterServer) s).value()).min().getAsLong(); }

// %%
assert least(cutUntil(12)) == 400;
knob("the partition heals at (s)", 5, 15, healed -> {
    var cut = cutUntil(healed);
    var lines = chart("Both sides keep counting during the partition, and every server reaches " + least(cut))
            .subtitle("4 servers, 100 visitors each, seed 1; partitioned from 4 s to %d s".formatted(healed))
            .x("time (s)").y("value shown");
    for (int i = 0; i < 4; i++) {
        var shown = cut.series("n" + i);
        lines = lines.line("n" + i, Arrays.stream(shown.times()).mapToDouble(t -> t / 1e9).toArray(), shown.values());
    }
    return lines.mark(4, "partition").mark(healed, "healed");
}).at(12)

// %% [markdown]
// No visitor waited, and none was turned away. The price is that, during the partition, every server undercounts and cannot tell by how
// much. Next, three servers have one visitor each, and send each other their counters twice.
// %%
class Door extends Node<Object> {
    GCounter count = GCounter.ZERO.add(id(), 1);
    @Override protected void start() { after(ms(20), "first"); after(ms(60), "second"); }
    @Override protected void receive(NodeId from, Object m) { if (m instanceof GCounter c) count = count.merge(c); else broadcast(count); }
}
var doors = cluster(3, Door::new).run(ms(200));
boolean allShow3(Run<Door> r) { return r.nodes().stream().allMatch(door -> door.count.value() == 3); }

assert !allShow3(doors.isolating("n0", ms(0), null)) && doors.events().stream().filter(e -> e.kind() == Kind.SEND).map(Event::seq)
        .allMatch(m -> allShow3(doors.losing(m)) && allShow3(doors.delaying(m, ms(70))) && allShow3(doors.duplicating(m, ms(70))));
doors.touch().title("Can one lost, late or duplicated message spoil the count?").check("every server shows 3", r -> allShow3(r))

// %% [markdown]
// No: the other round makes up for a lost counter, and a stale one changes nothing. The count remains too low if a server stays isolated.
//
// ## 5 · Two ways to spread an update
//
// The Go program that you will read at the end of this lab builds its counter on
// [hashicorp/memberlist](https://github.com/hashicorp/memberlist), which tracks the live members and also spreads the application's
// updates. Our version of that library is `Memberlist<M, S>`, which has the same default settings. `M` is the type of your messages, and
// `S` is the type of a member's whole state. Implement the methods you need:
//
// | you write | it is called | its name in memberlist |
// |---|---|---|
// | `begin()` | when this member starts, including after a crash | |
// | `hear(from, message)` | when a message from a client or another member arrives, or one of your timers fires | `NotifyMsg` |
// | `localState(join)` | when your whole state is about to be sent to another member: every 30 s, and when either member has just started | `LocalState` |
// | `merge(theirs, join)` | when another member's whole state has arrived | `MergeRemoteState` |
//
// You can also call `spread(news)` to send an update by gossip. The update is *piggybacked* on a few of the membership messages, after
// which this member stops sending it. Here is a complete application, in which each member keeps the highest number that it has heard of.
// At 10 s, n0 receives the number 7.
// %%
class Highest extends Memberlist<Integer, Integer> {
    final boolean spreads, exchanges;
    int highest;

    Highest(boolean spreads, boolean exchanges) {
        super(Options.MEMBERLIST.withExchange(seconds(5)));                                 // instead of 30 s, as in the reading
        this.spreads = spreads;
        this.exchanges = exchanges;
    }

    @Override protected void begin() { if (id().index() == 0) after(seconds(10), 7); }

    @Override protected void hear(NodeId from, Integer number) { learn(number); }

    void learn(int number) {
        if (number <= highest) return;                                                      // nothing new, so nothing to spread
        highest = number;
        if (spreads) spread(number);
    }

    @Override protected Integer localState(boolean join) { return exchanges ? highest : null; }

    @Override protected void merge(Integer theirs, boolean join) { learn(theirs); }
}

// %% [markdown]
// In a cluster of ten, how long does it take for every member to learn this number? We try gossip alone, then exchanges of whole states
// alone (the anti-entropy of lesson 30), then both. We then repeat all three experiments with n0 isolated for three seconds, just as it
// receives the number.
// %%
/** Seconds until all ten have the 7, for each of 50 seeds; 30 if they do not have it by then. */
double[] untilAllKnow(boolean spreads, boolean exchanges, boolean isCut) {
    var members = cluster(10, () -> new Highest(spreads, exchanges));
    if (isCut) members = members.partition(seconds(9), seconds(12), 0);
    return members.until(all -> all.stream().allMatch(m -> m.highest == 7)).until(seconds(40)).seeds(1, 50)
            .measure("s", run -> run.nodes().stream().allMatch(m -> m.highest == 7) ? run.events().getLast().time() / 1e9 - 10 : 30).values("s");
}

String median(double[] seconds) {
    double median = Arrays.stream(seconds).sorted().skip(seconds.length / 2).findFirst().getAsDouble();
    return median < 30 ? "median %.1f s".formatted(median) : "never";
}

var times = new LinkedHashMap<String, double[]>();
for (boolean isCut : new boolean[] {false, true}) {
    times.put("gossip" + (isCut ? ", isolated" : ""), untilAllKnow(true, false, isCut));
    times.put("exchanges" + (isCut ? ", isolated" : ""), untilAllKnow(false, true, isCut));
    times.put("both" + (isCut ? ", isolated" : ""), untilAllKnow(true, true, isCut));
}

// %%
assert Arrays.stream(times.get("gossip, isolated")).allMatch(s -> s == 30) && Arrays.stream(times.get("both, isolated")).allMatch(s -> s < 15);
var spreading = Chart.cdf("Gossip alone never delivers what a partition blocked, but state exchanges do")
        .subtitle("10 members, whole states every 5 s; isolated: n0 is cut off from 9 s to 12 s; seeds 1–50").x("time until all ten have the 7 (s)").xFrom(0).xTo(25);
for (String how : times.keySet()) spreading = spreading.cdf(how, times.get(how)).number(how, median(times.get(how)));
for (String how : List.of("gossip", "exchanges", "both")) spreading = spreading.variant(how + ", isolated", how);
spreading.label(20, 0, "gossip, isolated: no run gets there")

// %% [markdown]
// Gossip is fast, but it soon stops repeating an update. State exchanges are slow, but they miss nothing. Together they are fast when the
// network is healthy, and still correct after a partition. The same update may arrive by both routes, so receiving it twice must do no
// harm.
//
// ## 6 · Visitors who leave
//
// Now the counter should show how many visitors are *present*, so it must also be able to go down. Why not simply let a server's total
// decrease? Suppose that a server adds 5 and then subtracts 2, and another server merges both updates:
// %%
var totals = new TreeMap<NodeId, Integer>();
for (int news : new int[] {5, 5 - 2}) totals.merge(a, news, Math::max);
long both = PnCounter.ZERO.merge(PnCounter.ZERO.add(a, 5)).merge(PnCounter.ZERO.add(a, 5).add(a, -2)).value();

assert totals.get(a) == 5 && both == 3;
"one map, the greater total wins: " + totals.get(a) + "; a PnCounter: " + both

// %% [markdown]
// The subtraction is lost. Keeping the greater total worked only *because totals never decreased*, so the greater was always the more
// recent. A **PN-counter** supports subtraction without ever decreasing a total. It consists of two grow-only counters, one for additions
// (*positive*) and one for subtractions (*negative*), and its value is the difference between them.
//
// ### Your turn: the global counter (35 min)
//
// Write the counter on top of `Memberlist`. Clients send `Add(number, delta)`, where `delta` may also be negative or 0, and `Read(number)`.
// They expect `AddOk(number)` and `ReadOk(number, value)`, where `number` identifies the request; each client numbers its own requests.
// `value` is a `long`, because a sum can be too large for an `int`.
//
// - An addition is answered immediately, whether or not any other server is alive.
// - When there are no faults, every server shows the sum of all additions within ten seconds of the last one.
// - After a partition or a crash, every server eventually shows that sum too: no acknowledged addition is lost. A partition lasts only a
//   few seconds here: after a long one, the two sides would consider each other dead and stop contacting each other, as lesson 32 shows. A
//   server that crashes comes back under its old name, with its disk intact. To use the disk, call `disk().read(key, otherwise)`,
//   `disk().write(key, value)` and `disk().sync()`.
// - When there is nothing new, the servers send only the messages that the membership protocol needs.
//
// You may use the library's `PnCounter`. It starts as `PnCounter.ZERO`; `add(who, amount)` and `merge(other)` return a new counter;
// `value()` is the number it shows. Two more methods help you reduce traffic. `addDelta(who, amount)` returns a small counter that you can
// merge into any copy to apply this addition; `includes(news)` tells you whether merging `news` would change nothing. Or write your own
// counter: the check looks at when your servers send messages and how much they send, not at how an update is represented.
//
// **Before you write,** try to answer these questions.
//
// 1. A server crashes right after sending `AddOk`. What must it have done first?
// 2. The same update arrives twice. What should it contain, so that this does no harm?
// 3. When does a server stop passing on an addition?

// %%
class GlobalCounter extends Memberlist<Object, PnCounter> {
    PnCounter counter = PnCounter.ZERO;

    @Override protected void begin() {                                      // also after each restart, in a new object
        // BEGIN SOLUTION
        counter = disk().read("counter", PnCounter.ZERO);
        // END SOLUTION
    }

    @Override protected void hear(NodeId from, Object message) {            // what clients ask, and what members spread
        // BEGIN SOLUTION
        switch (message) {
            case Add(int number, int delta) -> {
                learn(counter.addDelta(id(), delta));
                send(from, new AddOk(number));
            }
            case Read(int number) -> send(from, new ReadOk(number, counter.value()));
            case PnCounter news -> learn(news);
            default -> { }
        }
        // END SOLUTION
    }

    /** News, whichever way it came. */
    void learn(PnCounter news) {
        // BEGIN SOLUTION
        if (counter.includes(news)) return;                                 // old news ends here, or it would go round for ever
        counter = counter.merge(news);
        disk().write("counter", counter);
        disk().sync();
        spread(news);
        // END SOLUTION
    }

    @Override protected PnCounter localState(boolean join) {
        // BEGIN SOLUTION
        return counter;
        // END SOLUTION
    }

    @Override protected void merge(PnCounter theirs, boolean join) {
        // BEGIN SOLUTION
        learn(theirs);
        // END SOLUTION
    }
}

// %%
grade("33-global-counter", GlobalCounter.class)

// %% [markdown]
// <details><summary>Our answers to the three questions</summary>
//
// 1. It must have written the addition to its disk and synced it. Otherwise the server forgets an addition that the client believes has been counted.
// 2. It should contain the server's running total, not the increment. The greater total wins, however often it arrives.
// 3. When the update contains nothing that the server did not already know. A server that the gossip did not reach gets the addition with the next exchange of whole states.
// </details>

// %% [markdown]
// ## 7 · Resetting the counter to zero
//
// It is a new day, and the counter should start again from 0. Here are two attempts to reset a counter that shows 10 everywhere:
// %%
var ten = PnCounter.ZERO.add(a, 10);
long emptied = PnCounter.ZERO.merge(ten).value();                                           // one server starts afresh; then the next message comes
long takenAway = ten.add(a, -ten.value()).merge(ten.add(b, -ten.value())).value();          // two servers take away what they see

assert emptied == 10 && takenAway == -10;
"one server starts afresh: " + emptied + "; two servers subtract what they see: " + takenAway

// %% [markdown]
// In the first attempt, one server replaces its counter with an empty one, and the next merge brings everything back. In the second, two
// servers each subtract the same 10, so 20 is subtracted in all. The merge is not to blame. "Set it to 0" means *discard everything before
// this moment and nothing after it*, and servers that do not coordinate cannot agree on what came before. There are three ways out:
//
// - Only one server may reset the counter, and it does so by subtracting the value it sees. Anything that the others add in the meantime is
//   kept.
// - Each day gets a new counter, with the date in its name. No server resets anything, and a late addition counts towards the day on which
//   it was made.
// - All servers agree on the moment of the reset. That is consensus, the subject of part 4, and it brings back the waiting that this lab
//   set out to avoid.
//
// ## The reading
//
// nphase, *go-clustering-example*: [final/main.go](https://github.com/nphase/go-clustering-example/blob/master/final/main.go) and
// `handlers.go` beside it, some 250 lines of Go. It is a global counter on hashicorp/memberlist, with a G-counter inside; `counter.Merge`
// is your `merge`. From [hashicorp/memberlist](https://github.com/hashicorp/memberlist) itself, you need only `delegate.go`.
// %% [markdown] tags=["written:33-reading"]
// **Read the program and answer.** A sentence or two each.
//
// 1. A visitor is counted at one server. Trace the update: when, and through which function, do the other servers learn about it? (In
//    `handlers.go`, the function `incHandler` has a line that matters because it does *not* run.)
// 2. The server stops and is started again. Under which name does it come back, and why is that a good choice here?
// 3. What is lost if the server crashes right after it has answered the visitor?
//
// <details><summary>Our answers, and three points yours should cover. Write yours first.</summary>
//
// **1.** They learn about it only when whole states are exchanged, which each server does with one random member every 5 seconds
// (`PushPullInterval`). The update passes through `LocalState` on the sender and `MergeRemoteState` on the receiver. `BroadcastState` would
// put the update into the gossip queue, but the call is commented out. This is the *exchanges* case of section 5.
// **2.** Under a new name: the member's name ends in a fresh UUID, and the counter keeps a separate total for each name. The program stores
// nothing on disk. Under its old name it would start again from 0, below the total that the others have recorded for it. Its additions
// would not count until it had passed that total, or had learned that total from another member.
// **3.** Everything it has added since the last exchange, although those visitors were told that they had been counted.
//
// **Score yourself**, one point for each of these:
//
// 1. The update travels with the exchange of whole states, not by gossip.
// 2. The server takes a new name, because it has lost its old total.
// 3. What was added since the last exchange is lost.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. Suppose that in section 1 the visitors reach the ten servers 50 ms apart instead of at the same instant. How many additions are lost?
// 2. Why may a server change its own total and no other?
// 3. A message with totals arrives twice, and again a day later. What does it change?
// 4. Why does the rule *the greater total wins* fail once totals can decrease?
// 5. A server comes back under its old name, but without its disk. Are the visitors who arrive there afterwards counted?
// 6. In section 5, gossip reached every server in half a second. Why exchange whole states at all?
// 7. Three servers left for good last year. Can their totals be deleted?
// 8. Can you use such a counter to sell exactly 100 tickets?
//
// <details><summary>Short answers</summary>
//
// 1. None: each server has heard of the previous visitor before its own arrives. · 2. So that each total has a single writer, and the
// greater of two values is always the more recent. · 3. Nothing. · 4. The greater total may then be the older one. · 5. They are not
// counted until the server's new total has passed the old one, or another server tells it the old one. · 6. Gossip repeats an update only a
// few times, so a server that could not be reached during that time would never receive it. · 7. Not by one server alone: any server that
// still has them brings them back with the next merge, so all must agree. · 8. No: two servers that have lost contact may both sell the
// last ticket.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | CRDT | a replicated data type whose copies can be changed concurrently, and merged in any order and any number of times, and still end up equal |
// | G-counter | a grow-only counter: one total per server, merged by taking the greater |
// | PN-counter | two G-counters, one for what is added and one for what is taken away |
//
// ## Further
//
// - M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski, [*A comprehensive study of Convergent and Commutative Replicated Data Types*](https://inria.hal.science/inria-00555588), 2011. Section 3 has counters, registers and sets; `distsys.algo.crdt` has most of them, so you can try each in a cell.
// - `workload("pn-counter", CounterServer::new).nodes(5).nemesis(seconds(5), "partition", "kill").run()` tests the counter of section 4 on the workbench of lesson 02.
// - Implement a reset that only n0 may perform. What must the other servers show until they learn about the reset?