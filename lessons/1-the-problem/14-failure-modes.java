// %% [markdown] tags=["edition:6"]
// # 14 · Failure modes
//
// **What can we do if a dead server and a slow one look alike?**
//
// Servers A and B keep telling a watcher that they are alive. Then both fall silent.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.FailureModeFigures.*;
import static distsys.figures.QuorumGroups.*;
import distsys.algo.detect.*;
import distsys.algo.failure.*;
import distsys.run.Distribution;
import distsys.run.Fault;
import java.time.Duration;

lesson("14-failure-modes")

// %% jupyter={"source_hidden": true}
// Drawing: a crash and a delay, as a third node sees them
theSameSilence()

// %% [markdown]
// A has crashed, so the watcher should give its work to another server. B's messages are only delayed, so the watcher should wait. We can
// see that from outside, but the watcher hears the same silence from both.
//
// There are two ways to live with that. In sections 1 to 3, you will learn to guess well. In sections 4 to 6, which make a good second
// sitting, we build a store that does not have to guess.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 25–40 min · the reading 20 min |
// | **Needs** | [00](../0-start-here/00-start-here.ipynb): nodes, timers and partitions · [13](13-rpc-and-threads.ipynb): retries and disks |
// | **Goals** | choose a timeout; name a protocol's failure and timing models; tell safety from liveness; size a quorum |
// | **Assumptions** | every kind: this lesson explains what other lessons list here |
//
// ## 1 · Three silences
//
// A's "I am alive", sent every 100 ms, is called a **heartbeat**. Let's write a watcher that *suspects* A of having crashed when it has
// heard no heartbeat for 200 ms. Such a program is a **failure detector**.

// %%
class HeartbeatWatcher extends Node<Object> {
    record Timeout() {}
    Duration timeout;
    boolean suspects;

    HeartbeatWatcher(Duration timeout) { this.timeout = timeout; }

    @Override protected void start() { after(timeout, new Timeout()); }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Timeout) { suspects = true; log("A is dead"); return; }
        if (suspects) falseAlarm();                // a heartbeat: A is alive after all
        suspects = false;
        after(timeout, new Timeout());             // restarts the timer
    }
    void falseAlarm() { log("false alarm"); }      // log: a note for us to read
}

// %% [markdown]
// Does it work? We try it three times, and each time something different goes wrong at 350 ms: A crashes, or its messages become a minute
// late, or a partition cuts it off.

// %%
var watch = cluster(1, () -> new HeartbeatWatcher(ms(200)))
        .with(1, Heart::new)                       // node 1 sends the heartbeats
        .names("watcher", "A").seed(7).until(seconds(1));   // each run lasts 1 s
var crashed = watch.crash(1, ms(350)).run();
// From 350 ms on, with no end (null), node 1's messages take 60 s longer.
var slow = watch.fault(new Fault.Slow(ms(350), null, 1, seconds(60))).run();
var cutOff = watch.partition(ms(350), seconds(60), 1).run();
whatTheWatcherSees(crashed, slow, cutOff)

// %% [markdown]
// The watcher hears the same heartbeats at the same moments, and says the same thing. But in two of the runs, A is alive. Suspecting a live
// node is a **false alarm**, or *false positive*, and it is the reason why a detector must be able to take its suspicion back.
//
// Could a cleverer watcher do better? No, because a program can act only on what it has observed. The three runs are **indistinguishable**
// to the watcher, so whatever it does in one, it also does in the others.
//
// ### Your turn: a failure detector
//
// In three stages, you will write a detector that finds its own timeout. It needs no timer, because we call `heartbeat(now)` when a
// heartbeat arrives, and `suspects(now)` whenever we want its opinion.
//
// Don't measure a silence with `now.wall()`, the time of day, because that clock can be reset in the middle of it. Use `now.steady()`, a
// *monotonic clock*, which counts milliseconds and only goes forward.
//
// **Stage 1.** In `heartbeat`, add the *gap* since the previous heartbeat, if there was one, to `gaps`, and update `last`. In `suspects`,
// return `false` until ten gaps are known. From then on, suspect the node whenever it has been silent for over 300 ms. Ignore `budget` for
// now.

// %%
class MyDetector implements Detector {
    final double budget;
    final List<Long> gaps = new ArrayList<>();      // in milliseconds
    long last = -1;                                 // latest heartbeat; -1: none yet

    MyDetector(double budget) { this.budget = budget; }

    public void heartbeat(Clocks now) {
        // BEGIN SOLUTION
        // The first heartbeat ends no gap. Use steady(), since wall() can jump.
        if (last >= 0) gaps.add(now.steady() - last);
        if (gaps.size() > 200) gaps.removeFirst();  // networks change
        // Only now: the gap above needs the old value.
        last = now.steady();
        // END SOLUTION
    }

    public boolean suspects(Clocks now) {
        // BEGIN SOLUTION
        // A few gaps say too little about the network.
        if (gaps.size() < 10) return false;
        // Each gap above the timeout is a false alarm. Allowing as many as the budget
        // permits gives the shortest timeout. Sort a copy, to keep the oldest first.
        List<Long> sorted = gaps.stream().sorted().toList();
        int exceeding = (int) (budget * sorted.size());   // gaps that may be longer
        long timeout = sorted.get(sorted.size() - 1 - exceeding);
        // Not >=: on a regular network, most gaps are exactly as long as the timeout.
        return now.steady() - last > timeout;
        // END SOLUTION
    }
}

// %%
grade("14-detector", MyDetector.class)

// %% [markdown]
// ## 2 · What silence proves
//
// Perhaps our watcher was just impatient. How long must it wait before it can say that a node (or *process*, as papers call it) is dead,
// and *never* be wrong?

// %%
var question = "After how much silence can you be certain that a process is dead?";
predict(question, "", "after 200 ms", "after a second", "after an hour",
        "it depends on what you may assume")

// %% [markdown]
// Let's time 10,000 *round trips* to a live node, from request to response. Each one that outlasts the timeout is a false alarm. We try two
// networks. On the first, no message takes over 50 ms. On the second, half take under 10 ms, but one in a hundred takes over half a second,
// and there is no upper limit.

// %%
double[] bounded = roundTrips(uniform(ms(1), ms(50)));
// Pareto: 5 ms or more, and now and then far more; the 1 sets how rarely.
double[] unbounded = roundTrips(Distribution.pareto(ms(5), 1));
compareNetworks(bounded, unbounded)

// %% jupyter={"source_hidden": true}
// The answer to the prediction: a timeout that is never wrong on one network is wrong on the other
reveal(question, whenCertain(bounded, unbounded))

// %% [markdown]
// On the first network, the false alarms end at 100 ms, which is 50 ms each way. On the second, waiting ten times as long cuts them to
// about a tenth, but they never end.
//
// <!-- end of reveal -->
//
// Suppose you know that your network is like the first one and loses nothing, and that A responds instantly. Then 100 ms without a response
// *proves* that A has failed. A system is **synchronous** if it has such known bounds: on how long messages and computing take, and on how
// much faster one clock runs than another.
//
// Now suppose that there are no bounds, so that a message may take any time at all. Such a system is **asynchronous**. Let A crash, and say
// that a very patient watcher declares it dead after an hour. Then replay that run with A alive, but with its messages delayed by two
// hours. For the first hour, the two runs are indistinguishable, so the watcher declares A dead again, and this time it is wrong.
//
// The same trick works however long the watcher waits. We would like it to suspect every crashed node, eventually and for good, which is
// called **completeness**. We would also like it never to suspect a live one, which is **accuracy**. In an asynchronous system, no detector
// can promise both.
//
// Most real networks are in between: they are quick most of the time, but have bad spells of unknown length. So we call a system
// **partially synchronous** if there are bounds, but we don't know them, or they hold only from some unknown moment on. Here a detector can
// learn from its mistakes. If it doubles its timeout after each false alarm, it eventually passes the bound. Provided that heartbeats also
// stop getting lost, its false alarms then end, although it never knows which was the last.
//
// These three assumptions about delays are the **timing models**, and a protocol's designer has to choose one.

// %% tags=["check"]
String seenBy(Run<?> run) {                // everything that the watcher observes
    return run.events().stream().filter(e -> e.node() != null && e.node().index() == 0)
            .filter(e -> e.kind() == Kind.DELIVER || e.kind() == Kind.FIRE)
            .map(e -> (e.kind() == Kind.FIRE ? "dead " : "heartbeat ") + Times.text(e.time())).toList().toString();
}
{
    var view = View.of(crashed.trace(), crashed.trace().nodes().getFirst());
    for (var run : List.of(slow, cutOff)) assert View.of(run.trace(), run.trace().nodes().getFirst()).equals(view) : seenBy(run);
    assert seenBy(crashed).contains("dead") && !seenBy(watch.run()).contains("dead") : seenBy(crashed);
    String verdicts = whatTheWatcherSees(crashed, slow, cutOff).text();
    assert verdicts.matches("(?s).*crashes.*right.*slow.*wrong.*cut off.*wrong.*") : verdicts;
    assert bounded.length == 10_000 && unbounded.length == 10_000 : unbounded.length;
    assert percentOver(bounded, 100) == 0 && percentOver(bounded, 95) > 0 && percentOver(unbounded, 10_000) > 0 : "the bound";
    double gain = percentOver(unbounded, 100) / percentOver(unbounded, 1000);
    assert gain > 7 && gain < 15 : gain;
}

// %% [markdown]
// ### Stage 2: learn the timeout
//
// Your detector must learn too. Heartbeats may now be sent every 10 ms or only once a second, and they can be late or lost, so no fixed
// timeout will do. Still wait for ten gaps, but replace the 300 ms with the longest gap that you have seen.

// %%
grade("14-detector", MyDetector.class)

// %% [markdown]
// ## 3 · The price of a timeout
//
// Why not simply choose a huge timeout? Because until a crash is noticed, requests keep going to the dead server. If A crashes 50 ms after
// its last heartbeat arrived, a timeout of 200 ms leaves the crash unnoticed for 150 ms. This is the **detection time**, and whatever we
// add to the timeout is added to it.
//
// What do we get for that price? Let's count the false alarms when A sends a heartbeat every 100 ms, and one in fifty is lost.

// %%
var question2 = "The timeout is raised from 150 to 180 ms. "
        + "How many false alarms does that avoid?";
predict(question2, "", "hardly any", "about half", "nine in ten")

// %% [markdown]
// Here are 50 runs, each judged with every timeout.

// %%
var delay = exponential(ms(5), ms(8));     // 5 ms plus a random 8 ms on average
var runLength = seconds(60);
var recorded = watch.latency(delay).loss(0.02).withoutFields().until(runLength)
        .seeds(1, 50).map(run -> Arrivals.of(run.trace()));    // when heartbeats arrive
falseAlarmsByTimeout(watch, recorded, runLength)

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from those runs
reveal(question2, howManyAvoided(recorded))

// %% [markdown]
// Why a staircase? A false alarm happens whenever a gap between heartbeats is longer than the timeout. Most gaps are close to 100 ms, but a
// lost heartbeat leaves one of about 200 ms, and that happens 12 times a minute. Such a gap fools a timeout of 180 ms as easily as one of
// 150. Only around 200 ms does the curve drop to the next step, where it takes two losses in a row.
//
// <!-- end of reveal -->
//
// So a good timeout depends on the gaps. But your detector takes the longest gap ever, so one long partition makes it slow forever. It
// would do better to ignore the few longest, and accept an occasional false alarm. Below, A is cut off for a while, and later crashes.
// Compare when the last two detectors notice the crash.

// %% tags=["recorded"]
// Recorded: three detectors hear the same heartbeats
Object threeDetectors() {
    var run = cluster(1, () -> new Watcher(seconds(60))).with(1, () -> new Heart(ms(500))).names("watcher", "A")
            .latency(constant(ms(10))).partition(ms(6200), ms(8800), 1).crash(1, ms(11_200)).run(seconds(16));
    var beats = Arrivals.events(run.trace()).stream().map(e -> e.time() / 1_000_000).toList();
    var picture = run.timeline().bar("A", seconds(5), ms(6200), "running").bar("A", ms(6200), ms(8800), "running, but cut off")
            .bar("A", ms(8800), ms(11_200), "running");
    var ours = new MyDetector(0.1);
    var lanes = List.of("fixed 300 ms", "longest gap", "ignores a few");
    for (int i = 0; i < beats.size(); i++) {
        boolean isLast = i + 1 == beats.size();
        long at = beats.get(i), next = isLast ? 16_000 : beats.get(i + 1);
        ours.heartbeat(new Clocks(at, at));
        if (i < 10) continue;
        long learned = LongStream.iterate(0, t -> t + 10).filter(t -> ours.suspects(new Clocks(0, at + t + 1))).findFirst().orElseThrow();
        long[] timeouts = {300, Collections.max(ours.gaps), learned};
        assert !isLast || timeouts[1] == 3000 && learned == 500 : Arrays.toString(timeouts);
        for (int lane = 0; lane < 3; lane++) {
            if (at + timeouts[lane] >= next) continue;
            picture = picture.bar(lanes.get(lane), ms(at + timeouts[lane]), ms(next), isLast ? "crash detected" : "false alarm");
        }
    }
    return picture.rows("A", "fixed 300 ms", "longest gap", "ignores a few").between(seconds(5), seconds(16))
            .tone("harm", "false").tone("good", "crash detected").tone("work", "running")
            .title("Ignoring the longest gaps finds the crash 2.5 s sooner")
            .subtitle("a heartbeat every 500 ms; a detector has a bar while it suspects A, in red if it is wrong");
}
threeDetectors()

// %% [markdown]
// ### Stage 3: a detector with a budget
//
// How many gaps should you ignore? That is set by `budget`, the share of gaps that may cause a false alarm, which is between 0.02 and 0.4.
// With 100 gaps and a budget of 0.05, skip the five longest, and take the sixth as your timeout. (Such a value is called a *quantile*.) If
// the number to skip is a fraction, round it down.
//
// <details><summary>If a check fails: how much it tolerates</summary>
//
// You need not implement any of these limits, which only leave room for chance. After the first 40 gaps, the check allows twice as many
// false alarms as the budget does, plus ten. It calls the quantile of the whole run the *ideal timeout*. Detecting a crash may take twice
// that long, plus half a heartbeat interval.
// </details>
//
// <details><summary>What a real detector does differently</summary>
//
// This detector's false alarms never end, so real budgets are far smaller. It also misses a crash during the first ten gaps, when a real
// one would use a fixed timeout.
// </details>

// %%
grade("14-detector", MyDetector.class)

// %% [markdown]
// ## 4 · Ways to fail
//
// Crashing and being slow are not the only ways in which a server can let us down. Suppose that Ann asks a server for 1², 2², 3² and so on,
// and expects each answer within 50 ms. Only the first question goes well.

// %% jupyter={"source_hidden": true}
// Drawing: five questions to a server that fails in four ways
fourWaysToFail()

// %% [markdown]
// The second answer goes missing, although the server carries on. That is an **omission** failure. The third is right but takes 80 ms,
// which is a **timing** failure. In both cases, Ann can still believe whatever does arrive.
//
// The fourth answer is worse, because it is on time but wrong. A server that may do anything at all, even tell different lies to different
// clients, is called **Byzantine**.
//
// Finally, the server stops for good, and nothing tells Ann so. This is **crash-stop**. If she could find out for certain, as in section
// 2's synchronous system, it would be the milder **fail-stop**.
//
// These ways of going wrong are called **failure modes**, and we can sort them from the mildest to the worst.
//
// | mode | the server may | a typical cause |
// |---|---|---|
// | fail-stop | stop forever, and others can tell | a crash, with a detector that is never wrong |
// | crash-stop | stop forever, without notice | broken hardware |
// | omission | fail to send or receive some messages | a full buffer |
// | timing | give the right answer at the wrong time, or never | overload |
// | Byzantine | do anything, including lying | a bug or an intruder |
//
// Each row includes those above it: a crashed server omits every further message, and an omitted message is infinitely late. So a protocol
// that tolerates one mode also tolerates the milder ones. Then why not always prepare for the worst? Because tolerating lies takes more
// servers and messages, which pays mainly where the servers' owners don't trust each other.
//
// Most distributed databases prepare instead for the server of lesson 13, which crashes and comes back with only what it had synced to its
// disk. That is **crash-recovery**. They also assume partial synchrony, and a network that may lose, duplicate and reorder messages, but
// lets a persistent sender through. Such assumptions together are the **system model**, and outside its model a protocol promises nothing,
// as we are about to see.
//
// ## 5 · Wait forever, or be wrong
//
// Let's store a number, initially 0, so that it survives a crash. We keep copies on three servers, the **replicas** r0, r1 and r2. A writer
// changes the number to 42, and then tells a reader that it is `Done`. From then on, the reader must get 42.
//
// If two replicas disagree, we need to know which is newer, so each value has a *version*: the 0 has version 0, and the 42 has version 1. A
// replica keeps the newest value that it has seen, and acknowledges every `Write` with an `Ack`. All our nodes extend
// `StoreNode`, which declares the messages.

// %%
abstract class StoreNode extends Node<Object> {
    record Write(int version, int value) {}
    record Ack() {}
    record Done() {}
    record Read() {}
    record Value(int version, int value) {}

    // The last two members are the writer and the reader.
    List<NodeId> replicas() { return members().subList(0, size() - 2); }
    void sendToReplicas(Object msg) { for (NodeId r : replicas()) send(r, msg); }
    void sendToReader(Object msg) { send(members().getLast(), msg); }
}

// %%
class StoreReplica extends StoreNode {
    int version, value;

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Write w) {
            if (w.version() > version) { version = w.version(); value = w.value(); }
            send(from, new Ack());
        }
        if (msg instanceof Read) send(from, new Value(version, value));
    }
}
class StoreWriter extends StoreNode implements ClientNode {
    final int needed;                              // how many replicas to wait for
    Set<NodeId> acks = new TreeSet<>();
    boolean done;
    StoreWriter(int needed) { this.needed = needed; }

    @Override protected void start() { after(ms(10), new Write(1, 42)); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Write) { sendToReplicas(msg); return; }  // our own timer
        acks.add(from);
        if (acks.size() < needed) return;          // RULE 1: wait for enough acks
        finish();
    }
    void finish() { if (!done) sendToReader(new Done()); done = true; }
}

// %% [markdown]
// How many acks should the writer wait for? The obvious answer is all three, because then the reader can ask any replica. But see what
// happens if one has crashed.

// %%
Cluster<Node<?>> store(int n, Supplier<Node<?>> writer, Supplier<Node<?>> reader) {
    return cluster(n, StoreReplica::new).with(1, writer).with(1, reader)
            .names(storeNames(n)).until(seconds(1));
}
// 3 replicas, 3 acks. We have no reader yet, so an idle replica stands in.
var waitForAll = store(3, () -> new StoreWriter(3), StoreReplica::new)
        .latency(constant(ms(5)));
showWrite(waitForAll.crash(0, ms(5)).run())

// %% [markdown]
// Now any one of three servers can stop every write, which is worse than having a single server. So let's give the writer a failure
// detector: after 30 ms, it considers the silent replicas dead, and finishes without them. The reader asks all replicas, waits for as many
// responses as it needs, and takes the newest value.

// %%
class TimeoutWriter extends StoreWriter {
    record Timeout() {}
    TimeoutWriter(int replicas) { super(replicas); }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Write) after(ms(30), new Timeout());
        if (!(msg instanceof Timeout)) super.receive(from, msg);
        else if (!done) { log("the rest are dead"); finish(); }
    }
}
class StoreReader extends StoreNode implements ClientNode {
    final int needed;
    Map<NodeId, Value> responses = new TreeMap<>();
    Integer result;                                // null until the read returns
    StoreReader(int needed) { this.needed = needed; }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Done) sendToReplicas(new Read());
        if (!(msg instanceof Value response) || result != null) return;
        responses.put(from, response);
        if (responses.size() < needed) return;     // RULE 2: wait for enough values
        result = newest(responses.values());
    }
    Integer newest(Collection<Value> values) {
        return Collections.max(values, Comparator.comparing(Value::version)).value();
    }
}

// %% [markdown]
// Since the writer waits for every replica that it considers alive, one response should be enough for the reader. This time nothing
// crashes. But the `Write` to r0 is held up for 50 ms, and r0 happens to be the replica nearest to the reader.

// %%
var impatient = store(3, () -> new TimeoutWriter(3), () -> new StoreReader(1));
var stale = lateWrite(impatient, ms(50));
showRead(stale)

// %% [markdown]
// Follow the long arrow. The writer gives up on r0 and reports success, but r0 is alive, and is the first to answer the reader. The result
// is a *stale read*: it misses a write that was complete before the read began. We assumed fail-stop, and got a timing failure.
//
// Both writers have let us down, but in different ways. With the impatient one, you can point at the moment when things went wrong, and
// nothing that happens later can undo it. It breaks the promise that no read is stale. A promise that something bad never happens is a
// **safety** property.
//
// The writer that waits for all never does anything wrong; it just never finishes. There is no moment to point at, because for all it
// knows, the last ack may still come. It breaks the promise that every write completes. A promise that something good eventually happens is
// a **liveness** property.
//
// So one of our protocols is live but not safe, and the other is safe but not live. A good protocol stays safe whatever the delays, and is
// live whenever enough nodes can reach each other in time. A false alarm may cost it time, but never data.
//
// ## 6 · A protocol that needs no timeout
//
// Can we have both? The writer cannot wait for every replica, so one of them may be out of date, and the reader has to ask more than one.
// Let both wait for a **majority**, more than half of all replicas, and repeat the run.

// %%
var twoOfThree = store(3, () -> new StoreWriter(2), () -> new StoreReader(2));
showRead(lateWrite(twoOfThree, ms(50)))

// %% [markdown]
// Again r0 answers 0, but now the reader waits for a second response, and r1 has the 42. Neither client needs to know what is wrong with
// r0. This is the whole protocol:
//
// 1. The writer sends the value and its version to all replicas.
// 2. A replica stores the value if the version is higher than its own. Either way, it acknowledges.
// 3. When a majority has acknowledged, the write is complete.
// 4. The reader asks all replicas for their versions and values.
// 5. When a majority has responded, the reader takes the value with the highest version.
//
// ### Why the reader gets 42
//
// Was that luck? Take five replicas, and be the network yourself: you choose which of them each client hears from. Try to keep the two
// groups apart, so that the reader gets 0. Then make two replicas enough for each client, and try again.

// %%
twoGroups((w, r) -> store(5, () -> new StoreWriter(w), () -> new StoreReader(r)))

// %% [markdown]
// With three each, the groups must share a replica, and its version wins. Groups that are large enough to be sure of overlapping are called
// **quorums**. Majorities are the usual choice, but not the only one. If the writer waits for *w* of *n* replicas and the reader for *r*,
// **safety needs *w* + *r* > *n*.**
//
// How many replicas may fail? With two replicas, of which one may crash, neither client can wait for more than one, so they might miss each
// other. In general, after *f* crashes only *n* − *f* replicas answer, so *w* and *r* can be no larger. Two such groups are sure to overlap
// only if 2(*n* − *f*) > *n*, so we need **n ≥ 2f + 1**: three replicas tolerate one failure, and five tolerate two.
//
// *Try it:* add `.crash(1, ms(5))` after `twoOfThree` in the last line of this section's first cell, and then crash replica 2 as well.
//
// With too many replicas down, the store stops, but it gives no wrong answer. The same happens on the smaller side of a partition, since
// only one side can have a majority. That is the price of quorums, along with the extra copies and a round trip to a majority for every
// read and write.
//
// **What our model leaves out.** The argument never mentions time, so it covers crash-stop, omission and timing failures alike. But it
// relies on the shared replica: if that one lies, or restarts with an empty memory, the reader can get 0. Lies take
// [more replicas](#Replicas-that-lie), and restarts mean that a replica must sync to disk *before* it acknowledges.
//
// We also assumed that clients don't fail, and that the read begins after the only write. *During* a write, one read could return 42, and a
// later one 0. Above all, we assumed that at most *f* replicas fail. If each of three is down 1% of the time, two are down together only
// about 3 × 1% × 1% = 0.03% of the time, provided that they fail independently. But replicas with the same bug or power supply fail
// together.

// %% tags=["check"]
{
    var stuck = waitForAll.crash(0, ms(5)).run();
    assert showWrite(waitForAll.run()).text().contains("finishes") : "no crash";
    assert stuck.node(3) instanceof StoreWriter writer && !writer.done && writer.acks.size() == 2 : "waiting for all blocks";
    var repaired = lateWrite(twoOfThree, ms(50));
    assert outcome(repaired).equals("gets 42") : outcome(repaired);
    assert ((StoreReader) repaired.node(4)).responses.containsValue(new StoreNode.Value(0, 0)) : "r0 still answers 0";
    assert ((StoreReader) repaired.node(4)).responses.get(repaired.trace().nodes().get(1)).value() == 42 : "r1 has the 42";
    assert showRead(lateWrite(twoOfThree.crash(1, ms(5)), ms(50))).text().contains("gets 42") : "one crash";
    assert showRead(lateWrite(twoOfThree.crash(1, ms(5)).crash(2, ms(5)), ms(50))).text().contains("waits forever") : "two crashes";
    var got = ((Examiner) fiveQuestions().node(0)).answers();
    assert got.equals(List.of(new Answer(1, 30, true), new Answer(3, 80, true), new Answer(4, 30, false))) : got;
}

// %% [markdown]
// ## What to remember
//
// 1. **A timeout is a guess,** unless delays have a known bound and no message is lost. It trades false alarms against detection time.
// 2. **A protocol is correct only within its model** of network, processes and timing. Keep its safety independent of timeouts.
// 3. **Quorums overlap,** so 2*f* + 1 replicas can do without any *f*, and need not know whether those are dead or slow.
//
// Test yourself:
//
// 1. Is a failure detector's completeness a safety or a liveness property? And its accuracy?
// 2. With majority quorums, do four replicas tolerate more crashes than three?
// 3. Writes wait for four of five replicas. How many must a read wait for, and what happens if two crash?
// 4. Java's garbage collector freezes a server for 20 s. Which failure mode is that, and why is it risky to give its job to another server?
//
// <details><summary>Answers</summary>
//
// 1. Completeness is liveness: the suspicion may still come. Accuracy is safety: one false alarm violates it.
// 2. No. A majority of four is three, so only one may crash.
// 3. Two, since 4 + 2 > 5. After two crashes, reads still work, but writes wait forever.
// 4. A timing failure. The server wakes up and carries on, so two servers now do the same job.
// </details>

// %% [markdown]
// ## The reading
//
// Alvaro Videla, [*Failure Modes in Distributed Systems*](http://alvaro-videla.com/2013/12/failure-modes-in-distributed-systems.html),
// 2013, is the source of our failure modes. Read it together with the Wikipedia article
// [*Failure semantics*](https://en.wikipedia.org/wiki/Failure_semantics). This is optional, and takes about 20 minutes. Look for:
//
// - the sixth mode, which comes from splitting Byzantine failures in two;
// - the two ways in which he groups the modes;
// - what it means for a server to have a certain *failure semantics*.

// %% [markdown] tags=["written:14-reading"]
// **Read and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what does the article say about failures, and how are the classes ordered?* | *about components and their observers?* | *proof, example, citation?* | *a failure that fits in no class? a class that cannot be told from another?* |
//
// <details><summary>Our four boxes, and five points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Failures fall into classes, according to what a failed component may still do: fail-stop, crash, omission, performance
// (timing), Byzantine. Each contains the one before, so an algorithm that tolerates a class tolerates all smaller ones.
//
// **Assumption.** There is a specification of the right answer and of its deadline. Without a deadline, "late" has no meaning, and neither
// a crash nor an omission can be distinguished from slowness.
//
// **Evidence.** Definitions, examples and citations; the order follows from the definitions. The article has no measurements.
//
// **What would break it.** A component that fails outside its assumed class: a crashed process that comes back with old state, a disk that
// returns data that was never written. Correlated failures would also break it: the classes describe a single component, but five replicas
// with the same bug fail together.
//
// **Score yourself**, one point for each of these:
//
// 1. Classes differ in what a failed component may still do, and they are nested: crash, omission, timing, Byzantine.
// 2. An algorithm is correct for a class, and therefore for all smaller ones; for larger ones nothing is promised.
// 3. Fail-stop means that others can *detect* the failure; after a plain crash they cannot be sure.
// 4. "Late" needs a bound: in an asynchronous system a timing failure cannot even be defined, and a crash cannot be told from a delay.
// 5. A larger class costs more: more replicas, more answers to wait for.
// </details>

// %% [markdown]
// ## The next problem
//
// Our reader could tell which value was newer because a single writer numbered the versions. With two writers, whose value is the newer
// one? Each could use the time of day as its version, but their clocks disagree. When two events happen on different machines, how can we
// tell which came first? That is the question of [lesson 15](15-time-and-clocks.ipynb).
//
// If you would like to diagnose a failure yourself first, try the optional [incident 80](../7-incident-room/80-missing-orders.ipynb), in
// which a shop waits for a majority of three replicas, just as we did, and still loses orders. It is the next stop on the route `production`.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Six ways to fail
//
// Papers call a process that never fails *correct*.
//
// The reading splits Byzantine failures in two, and calls crash-stop simply *crash*. Again, the server should answer "What is 5²?" with 25,
// within 50 ms.
//
// | mode | what the server may do | what you might see | a typical cause |
// |---|---|---|---|
// | **fail-stop** | stop forever, and every correct server can detect that it has | no answer, and proof that none will come | a crash in a synchronous system that loses no messages |
// | **crash** | work correctly, then stop forever, without notice | no answer, now or later | a power cut |
// | **omission** | fail to send or to receive some messages | no answer now, but one to the next question | a full buffer |
// | **timing**, or *performance* | give the right value at the wrong time: too late, or too early | 25, after a second | overload |
// | **authenticated Byzantine** | say anything, except that it cannot lie about what *other* servers have said | 17, while another user is told 25 | a bug or an intruder, where messages are signed |
// | **Byzantine**, or *arbitrary* | anything at all, including forging other servers' messages | "server B says 17", although B said 25 | the same, without signatures |
//
// The first two differ in whether the stop can be detected. Under fail-stop, the others can stop waiting for a server and take over its
// work, with no risk that it is merely slow and still acting. After a plain crash, they may never be sure.
//
// The last two differ in whether a forgery can be detected. If every server puts a *digital signature* on its messages, which anyone can
// check but no other server can produce, a liar can lie only in its own name. That mode is also called *authentication-detectable*
// Byzantine.

// %% jupyter={"source_hidden": true}
// Drawing: what signatures prevent
twoLies()

// %% [markdown]
// ### Why each mode contains the one before
//
// Go down the table, and note that each row only removes a restriction.
//
// 1. A fail-stop failure is a crash that happens to be detectable.
// 2. A crash is an omission of *every* message from some moment on.
// 3. An omission is a response that is *infinitely* late, so it is a timing failure.
// 4. A server that may say anything may also say the right thing at the wrong time.
// 5. A server that is able to forge messages may choose not to.
//
// > **fail-stop ⊂ crash ⊂ omission ⊂ timing ⊂ authenticated Byzantine ⊂ Byzantine**
//
// Read ⊂ as "is a special case of". So a protocol that tolerates one mode tolerates all milder ones. (To tolerate timing failures, it must
// cope with *infinite* delays too; simply waiting does not count.) The converse is false: the worse the mode, the less you may assume.
//
// Two distinctions cut this chain at the same place, between timing and Byzantine failures:
//
// - **Value or time?** The two Byzantine modes are **value failures**: the content of a response can be wrong. The four milder modes are
//   all *timing failures* in a broad sense: whatever does arrive is right, and only its time is wrong.
// - **Consistent or inconsistent?** A failure is **consistent** if all users perceive the same failure, and **inconsistent** if they can
//   perceive different things. The Byzantine modes are inconsistent, since the server can tell one user "yes" and another "no". The classic
//   scheme counts the milder modes as consistent. (That takes a network that treats all users alike. Real ones do not, as section 5
//   showed.)
//
// ### Diagnosing a failure
//
// Because the modes are nested, what you observe never rules out that a process can do worse. The best you can do is name the mildest mode
// that explains it. Here an *examiner* asks A for a square every 100 ms, and expects each answer within 50 ms. It cannot tell
// a fault in A from one in A's network link, so it blames both on A.

// %% jupyter={"source_hidden": true}
// Drawing: six questions to a process that fails in three ways
missingLateAndWrong()

// %% [markdown]
// When question 2 goes unanswered, a crash would explain it. Then A answers question 3, so the failure is at least
// an omission. That answer is also late, which makes it a timing failure. The fifth answer is wrong, which makes it Byzantine. A diagnosis
// of "crash" is never final: a process that omits everything, is an hour late or chooses to be silent looks just the same so far. In
// the next exercise you will automate this reasoning.

// %% tags=["check"]
{
    var got = ((Examiner) sixQuestions().node(0)).answers();
    assert got.stream().map(a -> a.question()).toList().equals(List.of(1, 3, 4, 5, 6)) : got;
    assert got.stream().allMatch(a -> a.millis() > 50 == (a.question() == 3) && a.right() == (a.question() != 5)) : got;
    Predicate<Fault> looksLikeCrash = fault -> seenBy(watch.fault(fault).run()).equals(seenBy(crashed));
    assert Stream.<Fault>of(new Fault.Cut(ms(350), null, List.of(1), List.of(0), true), new Fault.Slow(ms(350), null, 1, seconds(3600)),
            new Fault.Byzantine(ms(350), null, 1, Fault.Lie.SILENT)).allMatch(looksLikeCrash) : "each can imitate a crash";
    assert Stream.<Fault>of(new Fault.Cut(ms(350), ms(450), List.of(1), List.of(0), true), new Fault.Slow(ms(350), ms(450), 1, ms(250)))
            .noneMatch(looksLikeCrash) : "each can do more than a crash";
}

// %% [markdown]
// ### The diagnosis
//
// An examiner has asked a process some questions, numbered from 1, one every 100 ms. You get the list of the process's answers, in the
// order in which they arrived. An `Answer` tells you which `question()` it answers, how many `millis()` after that question it arrived, and
// whether it is `right()`. There is at most one answer to each question, and answers can overtake each other. A process that has not failed
// answers every question correctly within `boundMillis`.
//
// Name the **smallest** class that explains everything you observe: `"none"`, `"crash"`, `"omission"`, `"timing"` or `"byzantine"`. If
// every question from some point onwards is unanswered and nothing else is wrong, then as far as you can tell the process has crashed.

// %%
class MyDiagnosis implements Diagnosis {
    public String of(int questions, int boundMillis, List<Answer> answers) {
        // BEGIN SOLUTION
        boolean wrong = false, late = false;
        int last = 0;                                           // the last question that was answered
        for (Answer a : answers) {
            if (!a.right()) wrong = true;
            if (a.millis() > boundMillis) late = true;
            last = Math.max(last, a.question());
        }
        if (wrong) return "byzantine";
        if (late) return "timing";
        if (answers.size() < last) return "omission";           // some are missing before it
        return last < questions ? "crash" : "none";
        // END SOLUTION
    }
}

// %%
grade("14-diagnosis", MyDiagnosis.class)

// %% [markdown]
// ### Failure semantics: which mode should you assume?
//
// Any real server *can* fail in any way; a flipped bit is enough for a wrong answer. So choosing a mode is a bet on probabilities. A server
// has a given **failure semantics** if failures outside that mode are so unlikely that its users can ignore them. "This server has crash
// failure semantics" means that its users need to handle only crashes. How unlikely is enough depends on what is at stake: a photo site and
// an aircraft will draw the line differently.
//
// You can also *build* a milder semantics. A receiver that discards every message with a bad checksum turns nearly all corrupted values
// into omissions. A process that halts when it detects an inconsistency in its data turns a possible wrong answer into a crash. That takes
// work inside the component, but it simplifies every protocol that uses it.
//
// ### A complete model
//
// Real processes restart, and networks fail too. So a model usually takes one entry from each of these columns:
//
// | | network | processes | timing |
// |---|---|---|---|
// | **mild** | *reliable*: every message arrives, once | *crash-stop*: a process works until it stops, and never comes back | *synchronous*: a known bound |
// | **in between** | *fair loss*: messages are lost, duplicated and reordered, but a sender that keeps retrying gets through | *crash-recovery*: a process may come back; its memory is lost, its disk is kept | *partially synchronous*: a bound, unknown or not yet in force |
// | **harsh** | *adversarial*: an attacker reads, drops and forges messages | *Byzantine*: a process may do anything | *asynchronous*: no bound |
//
// A protocol that is correct in one of these 27 models is correct in every milder one. The row *Assumptions* at the top of each lesson
// states that lesson's assumptions. Note what crash-recovery promises: the disk survives. A process that comes back without data that it
// had promised to keep has **amnesia**. It may now give wrong answers, although it never meant to lie. But if a process syncs all that
// matters, others see its crash and restart only as omissions.
//
// The retries and duplicate filter of [lesson 13](13-rpc-and-threads.ipynb) turn a fair-loss network into a reliable one. Under partial
// synchrony, the unknown moment from which the bounds hold is called the *global stabilization time*. Even in an asynchronous system, a
// message that is not lost arrives eventually.
//
// ### Replicas that lie
//
// Let both clients wait for *q* ≤ *n* − *f* replicas, so that their quorums share at least 2*q* − *n*.
//
// **What if replicas lie?** One liar can report "17, version 99". So the reader should believe a response only if *f* + 1 replicas give it,
// since one of those must be honest. The overlap must then hold *f* + 1 honest replicas besides *f* liars: 2*q* − *n* ≥ 2*f* + 1, which
// gives **n ≥ 4f + 1**. For one liar: two groups of four out of five share three replicas, and at least two of those say 42. Such groups
// are called *masking quorums*.
//
// If the *writer* signs its value and version, a liar cannot invent one. A single honest replica in the overlap is then enough again:
// 2*q* − *n* ≥ *f* + 1, which gives *n* ≥ 3*f* + 1.
//
// At the other extreme, under fail-stop, the writer can wait for every replica that has not stopped, and the reader can ask any survivor.
// So here is the price of each assumption, for this kind of store:
//
// | the failures to tolerate | replicas needed | to survive one |
// |---|---|---|
// | fail-stop | *f* + 1 | 2 |
// | crash, omission or timing, with no bound on delays | 2*f* + 1 | 3 |
// | authenticated Byzantine, if the writer signs its values | 3*f* + 1 | 4 |
// | Byzantine | 4*f* + 1 | 5 |
//
// Other protocols have other prices: with more rounds and a synchronous network, lesson 17 tolerates *f* liars among 3*f* + 1 without
// signatures. In this reader, `witnesses` is the number of replicas that must give a response before it counts.

// %%
class MaskingReader extends StoreReader {
    final int witnesses;
    MaskingReader(int needed, int witnesses) {
        super(needed);
        this.witnesses = witnesses;
    }
    @Override Integer newest(Collection<Value> values) {
        var credible = new ArrayList<Value>();
        for (Value v : values) {
            int copies = Collections.frequency(values, v);
            if (copies < witnesses) continue;      // RULE 3: outnumber the liars
            credible.add(v);
        }
        return credible.isEmpty() ? null : super.newest(credible);
    }
}

// %% [markdown]
// ### A protocol is correct for a class of failures
//
// Waiting for three replicas on every read seems wasteful, so let's give the `TimeoutWriter` of section 5 a fair trial. Its cheapest
// partner is a reader that asks one replica at a time. Our replicas keep their data only in memory, so a restart gives them amnesia.

// %%
class TimeoutReader extends StoreReader {
    int asked;
    TimeoutReader() { super(1); }

    @Override protected void receive(NodeId from, Object msg) {
        if (!(msg instanceof Done)) super.receive(from, msg);
        else if (result == null && asked < replicas().size()) {
            send(replicas().get(asked++), new Read());
            after(ms(30), msg);                    // no response: ask the next one
        }
    }
}

// %% [markdown]
// We now have four protocols for five replicas. Before you run the next cells, guess the mildest failure of replica r0 that breaks each.
// (If its messages are lost or late, we count that as its failure; the clients cannot tell the difference.)
//
// | protocol | the writer waits for | the reader takes |
// |---|---|---|
// | **wait for all** | five acknowledgements | the newest of five responses |
// | **timeout** | five acknowledgements, or 30 ms | the first response, asking r0, r1, … in turn |
// | **majority** | three acknowledgements | the newest of three responses |
// | **masking quorum** | four acknowledgements | the newest that two of four responses report |
//
// Here are nine ways for r0 to fail. The temporary ones last for the first 30 ms, and the write begins at 10 ms.

// %%
Duration begin = ms(0), end = ms(30);
List<Integer> r0 = List.of(0), clients = List.of(5, 6);    // node 5 is the writer
var failures = new LinkedHashMap<String, List<Fault>>();
void failure(String name, Fault... faults) { failures.put(name, List.of(faults)); }

failure("none");
failure("crash", new Fault.Crash(begin, null, 0));
failure("omission: sends nothing for a while",
        new Fault.Cut(begin, end, r0, clients, true));
failure("omission: receives nothing for a while",
        new Fault.Cut(begin, end, clients, r0, true));
failure("omission: down during the write", new Fault.Crash(begin, end, 0));

// %%
int late = 200;                                            // ms
failure("timing: paused for a while", new Fault.Pause(begin, end, 0));
failure("timing: " + late + " ms late", new Fault.Slow(begin, end, 0, ms(late)));
failure("amnesia, while r3 and r4 lag", new Fault.Crash(ms(20), ms(21), 0),
        new Fault.Lag(begin, end, List.of(5), List.of(3, 4), ms(100)));
failure("Byzantine: lies", new Fault.Byzantine(begin, null, 0, Fault.Lie.LIE));
failure("Byzantine: lies differently to each",
        new Fault.Byzantine(begin, null, 0, Fault.Lie.EQUIVOCATE));

// %%
Integer result(List<Node<?>> nodes) {              // what the reader got, if anything
    return nodes.getLast() instanceof StoreReader reader ? reader.result : null;
}
String outcome(Run<Node<?>> run) {
    Integer value = result(run.nodes());
    return value == null ? "waits forever" : "gets " + value;
}

// %%
var protocols = new LinkedHashMap<String, Cluster<Node<?>>>();
protocols.put("wait for all",
        store(5, () -> new StoreWriter(5), () -> new StoreReader(5)));
protocols.put("timeout", store(5, () -> new TimeoutWriter(5), TimeoutReader::new));
protocols.put("majority", store(5, () -> new StoreWriter(3), () -> new StoreReader(3)));
protocols.put("masking quorum",
        store(5, () -> new StoreWriter(4), () -> new MaskingReader(4, 2)));
var table = trials(protocols, failures, run -> outcome(run));
table

// %% [markdown]
// Read the table column by column. A ✗ is a counterexample; a ✓ says only that 50 runs went well.
//
// - **Wait for all** survives a finite delay, because the response does arrive. But a single missing response blocks it forever.
// - **Timeout** survives the crash, for which it was built, as long as live replicas respond within 30 ms. With an omission or a long
//   delay, it can return a *wrong value*.
// - **Majority** survives crashes, omissions and delays, as we proved. Amnesia and lies break it, because the one replica in the overlap
//   may be the one that forgets or lies.
// - **Masking quorum** survives everything here, with *f* = 1. But it blocks if two replicas crash, which the majority protocol survives.
//
// The timeout protocol fails because its two clients disagree about whether r0 is alive. It would be safe if *every* client stopped using
// r0 before the write completed. Reaching such agreement is the job of *consensus* protocols, in part 4.

// %% tags=["check"]
{
    var rows = table.text().lines().filter(line -> line.contains("✓")).map(line -> line.replaceAll("[^✓✗]", "")).toList();
    assert rows.equals(List.of("✓✓✓✓", "✗✓✓✓", "✗✓✓✓", "✗✗✓✓", "✗✗✓✓", "✓✓✓✓", "✓✗✓✓", "✓✗✗✓", "✗✗✗✓", "✗✗✗✓")) : rows;
    assert table.text().lines().anyMatch(line -> line.matches("crash +✗ blocks in 50.*")) : table;
    assert table.text().lines().anyMatch(line -> line.matches("timing: 200 ms late +✓ right +✗ wrong.*")) : table;
    assert outcome(oneDown).equals("gets 42") && outcome(stale).equals("gets 0") && stale.lost() == 0 : outcome(stale);
    var twoDown = oneDown.crashing("r1", ms(5), null);
    assert outcome(twoDown).equals("gets 42") && outcome(twoDown.crashing("r2", ms(5), null)).equals("waits forever") : outcome(twoDown);
    var masking = store(5, () -> new StoreWriter(4), () -> new MaskingReader(4, 2));
    assert outcome(masking.crash(0, ms(5)).crash(1, ms(5)).run()).equals("waits forever") : "two crashes block masking quorums";
}

// %% [markdown]
// ### Break the majority
//
// Here are five replicas, one of which has crashed. Press **Play**: neither client ever finds out, or needs to. *Try it:* crash a second
// replica, and then a third.

// %%
var oneDown = store(5, () -> new StoreWriter(3), () -> new StoreReader(3))
        .latency(constant(ms(5))).crash(0, ms(5)).run();
oneDown.view().tiers("writer", "StoreReplica", "reader").clients("writer reader")
        .rows("value", "result").request("Write")
        .title("The reader " + outcome(oneDown))

// %% [markdown]
// Our clients do not resend lost messages, as real ones would. Databases such as etcd use quorums to protect their data, and heartbeats to
// decide when to replace the server that coordinates the writes.
//
// Now try to break the store. Click a message to lose it, or a replica's line to crash it.

// %%
var majority = store(5, () -> new StoreWriter(3), () -> new StoreReader(3))
        .latency(constant(ms(5))).run();
majority.touch().title("Can you make the reader get 0?")
        .measure("the reader", run -> outcome(run))

// %% [markdown]
// <details><summary>Answer</summary>
//
// Losing messages is not enough. Lose the `Write` messages to r0 and r1, and let r2 crash and restart just after its `Ack`. It has
// forgotten the 42, so the first three responses all say 0.
// </details>
//
// The *model checker* `explore` tries every order of messages, here with three replicas and one crash. *Try it:* change `restarts(0)` to
// `restarts(1)`, and it finds the amnesia on its own.

// %%
Exploration<Node<?>> search() {
    return explore(3, StoreReplica::new).with(1, () -> new StoreWriter(2))
            .with(1, () -> new StoreReader(2)).crashesBetween()
            .always("no stale read", s -> !Objects.equals(result(s.nodes()), 0));
}
search().crashes(1).restarts(0).verdict()

// %% [markdown]
// **Now you.** Delete one `RULE` line above, run that cell again, and repeat the search. One deletion seems harmless. Why?
//
// <details><summary>What goes wrong without each rule</summary>
//
// 1. The write completes when one replica has it, and the reader can hear from the other two.
// 2. The reader takes the first response, which can come from the replica that the write has not reached.
// 3. Nothing, because no replica lies in this search. In the table above, the masking quorum now believes the liar.
// </details>

// %% tags=["check"]
{
    assert majority.trace().ofKind(Kind.SEND).stream().noneMatch(e -> outcome(majority.losing(e.seq())).equals("gets 0")) : "one loss";
    var forgot = majority.with(new Fault.Cut(ms(0), null, List.of(5), List.of(0, 1), true)).crashing("r2", ms(21), ms(22));
    assert outcome(forgot).equals("gets 0") : outcome(forgot);
    var intact = search().crashes(1).restarts(0);
    assert intact.holds("no stale read") && intact.isExhaustive() : intact;
    assert search().crashes(1).restarts(1).hasViolation() : "amnesia";
}

// %% tags=["check"] without="RULE 1"
assert search().hasViolation() : "without rule 1";

// %% tags=["check"] without="RULE 2"
assert search().hasViolation() : "without rule 2";

// %% tags=["check"] without="RULE 3"
{
    assert search().crashes(1).holds("no stale read") : "without rule 3";
    var fooled = trial(store(5, () -> new StoreWriter(4), () -> new MaskingReader(4, 2)), failures.get("Byzantine: lies"),
            run -> outcome(run));
    assert fooled.startsWith("wrong") : fooled;
}

// %% [markdown]
// ### Partial synchrony: wrong, but not forever
//
// We ask two things of a failure detector: that it suspects crashed processes, and that it does not suspect live ones. Either alone is
// easy and useless: suspect every process, or none. Give each process its own detector, and each demand has a strong and a weak form:
//
// | | strong | weak |
// |---|---|---|
// | **completeness** | each crashed process is eventually suspected for good by *all* correct ones | … by *at least one* correct process |
// | **accuracy** | *no* process is suspected before it crashes | *at least one* correct process is never suspected |
// | **eventual accuracy** | from some unknown time on, correct processes suspect *no* correct process | … all stop suspecting *one* particular correct process |
//
// Weak completeness can be made strong. Each process regularly sends its own detector's suspects to all. A receiver adds them to its list,
// and takes the sender off it. A crashed process ends up on every list, while a wrongly suspected one clears itself with its next message.
//
// A detector with strong completeness and strong accuracy is *perfect*, and turns crashes into fail-stop failures. Section 2 showed that an
// asynchronous system cannot have one. Under partial synchrony we can get close, if we double the timeout after every false alarm.

// %%
class DoublingWatcher extends HeartbeatWatcher {
    DoublingWatcher(Duration timeout) { super(timeout); }
    @Override void falseAlarm() {
        super.falseAlarm();
        timeout = timeout.multipliedBy(2);
    }
}

// %% [markdown]
// This detector is complete: after the last heartbeat of a crashed process, the timeout stays as it is and must elapse. It is also
// *eventually* accurate. Once delays are bounded and losses have ended, the gaps between heartbeats have some upper limit. The detector
// does not know that limit, but finitely many doublings take the timeout past it, and then there are no more false alarms. Such a detector
// is called **eventually perfect**.
//
// Here delays are at most 120 ms, and for the first 10 s three heartbeats in ten are lost.

// %%
Cluster<Node<?>> badAtFirst(Cluster<Node<?>> nodes) {
    return nodes.latency(uniform(ms(1), ms(120)))
            .fault(new Fault.Weather(ms(0), seconds(10), 0.3, 0, ms(0)));  // losses
}
var alarms = chart("False alarms over time, with a fixed and a doubling timeout");
var fixed = addAlarms(alarms, "fixed",
        () -> new HeartbeatWatcher(ms(150)), nodes -> badAtFirst(nodes));
var doubling = addAlarms(alarms, "doubling",
        () -> new DoublingWatcher(ms(150)), nodes -> badAtFirst(nodes));
alarms

// %% [markdown]
// Both start at 150 ms. The fixed timeout is too short for this network even after the losses end. The doubling one makes a few mistakes
// and then no more. It pays with a longer detection time, and it can never know that its last mistake is behind it.
//
// That is enough to solve *consensus*, agreeing on one value, if a majority is correct. Processes take turns as coordinator. Overlapping
// quorums prevent two different decisions, whatever the detector says. Completeness keeps them from waiting forever for a crashed
// coordinator, and eventual weak accuracy gives some correct coordinator time to finish.
//
// Lesson 40's *FLP result* says that no deterministic protocol can guarantee consensus in an asynchronous system if even one process may
// crash. There is no contradiction: the detector is an extra assumption, and cannot be built in such a system.

// %% tags=["check"]
{
    var untilCrash = Arrivals.of(crashed.trace());
    for (int t = 110; t <= 300; t += 5) {
        assert falseAlarms(recorded, t) <= falseAlarms(recorded, t - 5) : t;
        assert Math.abs(untilCrash.detection(t, 350) - untilCrash.detection(t - 5, 350) - 5) < 1e-6 : "detection grows with the timeout";
    }
    double avoided = shareAvoided(recorded);
    assert avoided < 0.2 && falseAlarms(recorded, 180) > 10 * falseAlarms(recorded, 220) : avoided;
    assert Math.abs(falseAlarms(recorded, 165) - 12) < 1.5 : falseAlarms(recorded, 165);
    assert Math.abs(falseAlarms(recorded, 260) - 0.24) < 0.15 : falseAlarms(recorded, 260);
    assert Arrays.stream(doubling).skip(11).sum() == 0 && Arrays.stream(doubling).sum() < 5 : Arrays.toString(doubling);
    assert Arrays.stream(fixed).skip(11).allMatch(rate -> rate > 0.1) : Arrays.toString(fixed);
}

// %% [markdown]
// ### Eight questions
//
// 1. A has not answered for an hour. Give three explanations, each from a different class. Which could you rule out by asking a neighbour
//    of A?
// 2. A process crashes, restarts, and still has its disk. To an outside observer, which class does this failure belong to if
//    the restart takes a minute? What if the disk is empty after the restart?
// 3. Why does *wait for all* succeed when a replica is slow but block when it has crashed, although no node can tell the two cases apart?
// 4. The timeout protocol gave a wrong answer because the writer and the reader disagreed. Would it help if the reader waited 300 ms
//    instead of 30?
// 5. Five replicas follow the majority rule. How many crashed replicas can the rule tolerate? How many lying ones?
// 6. Your detector raises a false alarm on 2% of heartbeats, and you watch 1,000 processes that each send one every second. If every alarm
//    pages the person on call, how often are they paged? What does that tell you about budgets?
// 7. Why does doubling the timeout not help in the asynchronous model?
// 8. A virtual machine is paused for 20 s and then resumes. By its own clock, no time has passed. Which of its beliefs are wrong now?
//
// <details><summary>Short answers</summary>
//
// 1. Any three of these: it has crashed; its messages are lost (omission); it is very slow (timing); it chooses not to answer you
//    (Byzantine). A neighbour that still hears from A rules out the crash, if you can trust the neighbour.
// 2. Omission, or timing if its answers eventually arrive. With an empty disk it gives wrong answers, which only the Byzantine class
//    allows.
// 3. The protocol never has to decide which case it is in. It simply waits for the response, which arrives from the slow replica and not
//    from the crashed one.
// 4. No: r0 does answer the reader in time, but does not have the new value yet. It would help if the *writer* waited 300 ms, but a longer
//    delay breaks that timeout in the same way.
// 5. Two crashed replicas, but no lying ones.
// 6. Twenty times a second: 1,000 × 0.02. The budget per heartbeat must be far smaller than you might expect.
// 7. There is no bound for the timeout to exceed: delays may grow faster than the timeout.
// 8. Possibly all those that depend on time: that it still holds a lock, that other nodes consider it alive, that what it read a moment ago
//    is up to date.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | model | what we assume about network, processes and timing |
// | synchronous, asynchronous | delays have a known bound; delays have no bound |
// | partially synchronous | a bound exists, but is unknown, or holds only from some unknown time on |
// | crash-stop, crash-recovery | a process stops forever; a process stops, and may come back with its disk |
// | omission failure | some messages are not sent or not received |
// | timing, performance failure | a correct answer comes too late, or too early |
// | authenticated Byzantine failure | a process may say anything, but cannot forge what other processes have said |
// | failure semantics | the class of failures that a component's users must handle, because worse ones are unlikely enough to ignore |
// | Byzantine failure | a process does anything at all, lying included |
// | fail-stop | a crash that other processes can reliably detect |
// | failure detector | reports which processes it suspects of having crashed; it may be wrong and may change its mind |
// | false alarm | a live process is suspected; also called a false positive |
// | detection time | the time from a crash until the process is permanently suspected |
// | quorum | a group of members that is large enough to share at least one with every other such group |
// | amnesia | a process comes back from a crash without the data that it had promised to keep |
// | replica | one of several nodes that keep copies of the same data |
// | safety, liveness | something bad never happens; something good eventually happens |
// | majority | more than half of all members, whether or not they can be reached |
//
// ### Further
//
// - F. Cristian, *Understanding fault-tolerant distributed systems*, Communications of the ACM 34(2), 1991: the classes, carefully defined.
// - C. Dwork, N. Lynch, L. Stockmeyer, *Consensus in the presence of partial synchrony*, Journal of the ACM 35(2), 1988.
// - T. Chandra, S. Toueg, *Unreliable failure detectors for reliable distributed systems*, Journal of the ACM 43(2), 1996: how bad a
//   detector can be and still be useful.
// - N. Hayashibara and others, *The φ accrual failure detector*, SRDS 2004: a detector that reports a level of suspicion instead of yes or
//   no. The library has one, `PhiAccrual`. Open-ended exercise: use it to write `MyDetector`, and find the network on which its assumption
//   fails.
// - Open-ended exercise: let *two* of the five replicas fail in the table of protocols. Which cells change, and which of these changes
//   could you have predicted?
