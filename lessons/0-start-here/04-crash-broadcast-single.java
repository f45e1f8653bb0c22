// %% [markdown] tags=["edition:6"]
// # 04 · Broadcast, one node
//
// **What must a server have done before it says *ok*?**
//
// Ann gives a server the number 7. It says *ok*, so she closes her laptop and relies on it. Then the server's power fails for a moment.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.SingleNodeBroadcastFigures.*;
import distsys.algo.broadcast.*;
import distsys.algo.broadcast.Talk.*;
import distsys.algo.broadcast.Talk.Digest;          // this one: a trace has a Digest, too
import distsys.run.Fault;
import java.time.Duration;

lesson("04-crash-broadcast-single")

// %% jupyter={"source_hidden": true}
// Drawing: Ann's value does not survive a power cut
serverForgets()

// %% [markdown]
// When Ann comes back, she reads an empty list. The 7 is gone, although she did everything right. This week you will build a service that
// spreads data over a whole cluster. Today you lay its foundation: one node whose *ok* holds despite retries and crashes.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 20–40 min |
// | **Needs** | [00](00-start-here.ipynb): cells, nodes and seeds |
// | **Goals** | explain what an acknowledgement promises, and to whom; write a node that copes with duplicates; put `sync()` in the right place, and predict what leaving it out costs; pass challenge 3a, and name what 3a does not test |
// | **Assumptions** | network: delays and duplicates messages, loses only those sent to a crashed node · processes: crash and restart with their disk · timing: messages may take any time |
//
// *Week 2, session 4 of the two-week crash course.*
//
// ## 1 · Valid until the power goes off
//
// Think of a chat room that runs on many servers. You post to *one* of them, and eventually *every* server has your message. Such a service
// is called **broadcast**. Challenge 3a of fly.io's [Gossip Glomers](https://fly.io/dist-sys/3a/) starts with the easiest case, a cluster
// of one node, to which clients send integers and from which they read them back.
//
// Ann's server runs the library's `SimpleFlood`. Let's test it twice: first as the challenge says, and then while the *nemesis*, the part
// of a test that causes faults, switches its machine off and on.

// %%
var oneNode = workload("broadcast", SimpleFlood::new).nodes(1).rate(10);
var calm = oneNode.run();
var killed = oneNode.nemesis(seconds(5), "kill").run();
int lostValues = (int) killed.number("workload", "lost-count");
System.out.println("valid without faults: " + calm.isValid());
System.out.println("valid with crashes:   " + killed.isValid());
System.out.println("values lost:          " + lostValues);

// %% [markdown]
// The node passes the challenge. Yet in the second test it said *ok* to 52 values, and lost every one of them, because it kept them in a
// field, and fields do not survive a crash. So what should that *ok* have meant?
//
// ## 2 · How it works
//
// An *ok* is like a receipt for a parcel: from then on, the parcel is the post office's problem. Until Ann has her receipt, she keeps her
// value and sends it again. Once she has it, she stops, and may throw her own copy away. A response that passes on the responsibility like
// this is an **acknowledgement**.
//
// ### The messages and the promise
//
// Our node must answer three requests. As in lesson 02, `msgId` numbers a request, and the response repeats that number in `inReplyTo`.
//
// | request | meaning | response |
// |---|---|---|
// | `Broadcast(msgId, message)` | store this value | `BroadcastOk(inReplyTo)`, the acknowledgement |
// | `Read(msgId)` | which values do you have? | `ReadOk(inReplyTo, messages)`, in any order |
// | `Topology(msgId, topology)` | these are each node's *neighbours*, the nodes that it talks to (today: none) | `TopologyOk(inReplyTo)` |
//
// And this is what its receipt promises:
//
// > **Once a value has been acknowledged, every later read returns it, however often the node crashes.** A read returns each value only
// > once, and only values that a client has sent.
//
// The promise says nothing about a value that was sent but *not* acknowledged. That value may or may not appear, which is why the client
// must send it again.
//
// ### The node's state is a set
//
// Leave crashes aside for a moment. Then the node only has to collect the values in a set, and answer each read with a copy of it. Sections
// 3 and 4 show why it must be a *set*, and why a *copy*.

// %%
class OnSet extends Node<Request> {
    Collection<Integer> values = new TreeSet<>();

    @Override protected void receive(NodeId from, Request msg) {
        switch (msg) {
            case Topology(int number, _) -> send(from, new TopologyOk(number));
            case Broadcast(int number, int value) -> {
                values.add(value);
                send(from, new BroadcastOk(number));
            }
            case Read(int number) -> send(from, new ReadOk(number, snapshot()));
        }
    }
    List<Integer> snapshot() { return List.copyOf(values); }
}

// %% [markdown]
// ### Write, sync, respond
//
// A crash would empty that set. We want the values to be **durable**, which means still there after a crash, so they must go to the disk.
//
// You might think that writing them to a file is enough. But disks are slow, so the operating system keeps the write in a part of memory,
// the *page cache*, and copies it to the disk later. In the meantime everything looks fine, and your program can even read the value back,
// yet a power cut could erase it. To be safe, the program must ask for a **sync** (`fsync` on Linux), which waits until the disk really has
// the value.

// %% jupyter={"source_hidden": true}
// Drawing: the path of one value to the disk
writeSyncRespond()

// %% [markdown]
// So the rule is **write, sync, respond**, in that order. Of course, a value on the disk helps only if the node looks there. Whenever it
// starts, it must read its values back before it handles any request, a step that is called **recovery**.
//
// ### Why no acknowledged value is lost
//
// Suppose that the node crashes while it is handling Ann's 7. That can happen at any moment, but there are only three cases.
//
// | the node crashes | is 7 on the disk? | was it acknowledged? | what happens next |
// |---|---|---|---|
// | before the sync has finished | perhaps | no | the client retries, and the node stores 7 |
// | after the sync, before the response | yes | no | the client retries, and adding 7 again changes nothing |
// | after the response | yes | yes | recovery puts 7 back into the set |
//
// In no row is the 7 acknowledged but missing from the disk. And since the node never removes a value, and reloads them all whenever it
// starts, every later read returns the 7. The rest of the promise holds too, because only a client can add a value, and a set holds each
// just once.
//
// Look again at the middle row. Storing and responding are two steps, and whichever comes first, a crash can fall between them. So we
// cannot prevent an accident, but we can choose which one to have. A value that is stored but not acknowledged is repaired by a retry. A
// value that is acknowledged but not stored is lost for good.
//
// ### What our model leaves out
//
// We assume that the disk itself survives, and that a crash never leaves a write half done. If its disk breaks, a single node loses
// everything, and while it is down it serves no one. The remedy is *replication*: keep copies on several nodes, as we will in the next two
// lessons.
//
// ## 3 · Sent twice, stored once
//
// Why keep the values in a set? In the challenge they all differ, so a list looks just as good. Let's try one. Suppose that a round trip
// takes 60 ms today, but that Ann waits only 50 ms before she retries.

// %%
class OnList extends OnSet {
    OnList() { values = new ArrayList<>(); }
}
var retried = cluster(1, OnList::new).names("node").client("Ann", ann -> {
    ann.retry(3, ann.node(0), new Broadcast(1, 7), ms(50));  // up to 3 tries of 50 ms
    ann.pause(ms(100));
    ann.call(ann.node(0), new Read(2), seconds(1));          // waits for the response
}).latency(constant(ms(30))).run();                          // each way
drawRun(retried).title("Ann has one value. What does she read back?")

// %% [markdown]
// At 50 ms the *ok* is still on its way, but Ann cannot know that. As far as she can tell, her request may have been lost, and if she gives
// up, the 7 may never be stored. So she sends it again, and the node appends it again. A longer timeout would make this rarer, but none is
// long enough to rule it out, so it is the node that must cope with duplicates.
//
// Replace `OnList::new` with `OnSet::new`, and the read returns `[7]`, because adding 7 to a set twice has the same effect as adding it
// once. Such an operation is **idempotent**. The retries make sure that the value arrives *at least* once, and the set counts it *at most*
// once, so each acknowledged value takes effect exactly once.
//
// The node must still *acknowledge* the duplicate. Its first *ok* may have been lost, in which case Ann is still waiting for one.
//
// ### The order does not matter either
//
// A set has a second advantage. Let Ann send 1, 2, 3 and Bob 4, 5, 6, without waiting for responses, over a network that delays each
// message at random and duplicates one in five. In how many different states can the node end up in 500 runs?

// %%
List<Integer> valuesOf(Run<Node<?>> run) { return ((OnSet) run.node(0)).snapshot(); }
long finalStates(Supplier<OnSet> node) {
    return cluster(1, node).client("Ann", c -> {
                for (int v : List.of(1, 2, 3)) c.tell(c.node(0), new Broadcast(v, v));
            }).client("Bob", c -> {
                for (int v : List.of(4, 5, 6)) c.tell(c.node(0), new Broadcast(v, v));
            }).latency(exponential(ms(1), ms(10))).duplication(0.2)
            .seeds(1, 500).map(run -> valuesOf(run)).stream().distinct().count();
}
long withList = finalStates(OnList::new);
long withSet = finalStates(OnSet::new);
"different final states: " + withList + " with a list, " + withSet + " with a set"

// %% [markdown]
// With a list, almost every run ends differently, because a list records how often each value arrived and in which order, and both are
// accidents of the network. A set forgets both. Adding 1 and then 4 gives the same set as adding 4 and then 1, so we say that adding is
// **commutative**.
//
// The rest of the week builds on this. Nodes that have received the same values hold the same set, whatever paths the messages took, so
// they never need to agree on an order. But that is true only as long as the set just grows. If clients could also remove values, it would
// matter whether "add 7" or "remove 7" came first.
//
// ## 4 · A response must contain a copy
//
// Copying all the values for every read seems wasteful, so why not put the node's own list into the response? Suppose that Ann reads, and
// that Bob's 8 reaches the node while her response is still in flight.

// %%
class Live extends OnList {
    @Override List<Integer> snapshot() { return (List<Integer>) values; }    // no copy
}
Run<Node<?>> readAndWrite(Supplier<OnSet> node) {
    return cluster(1, node).names("node").latency(constant(ms(20)))
            .client("Ann", c -> c.tell(c.node(0), new Read(1)))
            .client("Bob", c -> {
                c.pause(ms(5));
                c.tell(c.node(0), new Broadcast(1, 8));
            }).run();
}
var live = readAndWrite(Live::new);
drawRun(live).rows("Ann", "node", "Bob").title("Can a response change in flight?")

// %% [markdown]
// At 20 ms the node responds with its list, which is empty. At 25 ms it adds 8 to that same list. So at 40 ms Ann would receive `[8]`, a
// response that the node never sent. She and the node would be sharing memory, which two machines cannot do, and so the simulator stops the
// run instead of delivering the message.
//
// A real network usually hides this bug, because a message is turned into bytes when it is sent. But the bug returns if another thread
// changes the list during that conversion. So **a node sends copies, never its own state.**

// %% tags=["check"]
{
    assert calm.isValid() && !killed.isValid() && killed.number("workload", "lost-count") == 52 : killed;
    assert killed.number("stats", "by-f", "broadcast", "ok-count") == 52 : killed;
    var powerCut = powerCut();
    assert powerCut.sent("BroadcastOk") == 1 && ((SimpleFlood) powerCut.node(0)).values().isEmpty() : powerCut;
    var normal = cluster(1, OnSet::new).client("Ann", c -> {
        for (int value : List.of(7, 7, 8)) c.call(c.node(0), new Broadcast(value, value), seconds(1));
        c.call(c.node(0), new Read(1), seconds(1));
    }).run();
    assert valuesOf(normal).equals(List.of(7, 8)) && normal.sent("ReadOk") == 1 : valuesOf(normal);
    assert valuesOf(retried).equals(List.of(7, 7)) && retried.sent("BroadcastOk") == 2 : valuesOf(retried);
    assert withList > 400 && withSet == 1 : withList;
    assert live.failed() && live.failure().contains("was changed after it was sent") && !readAndWrite(OnSet::new).failed() : live.failure();
}

// %% [markdown]
// ## 5 · A promise needs a disk
//
// Now let's put *write, sync, respond* into code. Each node has a `disk()`, which stores values under keys. After a crash, the node comes
// back as a new object with fresh fields, and `start()` runs again. It still has its disk, but any write that was not synced may be
// missing.
//
// Keeping the whole set safe will be your exercise, so `OnDisk` keeps a smaller promise: it remembers only the *latest* value.

// %%
class OnDisk extends Node<Talk> {                       // Talk: a request or a timer
    int latest = 0;                                     // 0: no value yet

    @Override protected void start() {
        latest = disk().read("latest", 0);              // RULE 1: recover
    }
    @Override protected void receive(NodeId from, Talk msg) {
        switch (msg) {
            case Broadcast(int number, int value) -> {
                latest = value;
                disk().write("latest", latest);         // RULE 2: write
                commit(from, new BroadcastOk(number));
            }
            case Read(int number) -> send(from, new ReadOk(number, List.of(latest)));
            default -> {}
        }
    }
    void commit(NodeId client, BroadcastOk ok) {
        disk().sync();                                  // RULE 3: sync, then respond
        send(client, ok);
    }
}

// %% [markdown]
// How can we test it? If we picked a moment for the crash, we might pick a harmless one. So we use a *model checker*, as in lesson 00, to
// try every possible order of events. A client sends a 7, and there may be up to two crashes. After every step, the checker tests our
// promise: if the client has its *ok* and the node is up, the node has the 7.

// %%
boolean keepsPromise(List<Node<?>> nodes) {
    boolean hasOk = ((Sender) nodes.get(1)).acknowledged();
    return !hasOk || ((OnDisk) nodes.get(0)).latest == 7;
}
Exploration<Node<?>> tryEveryCrash(Supplier<OnDisk> node) {
    return explore(1, node).with(1, Sender::new)        // a Sender sends the 7
            .names("node", "client").crashes(2).restarts(2)
            .always("no acknowledged value is lost",
                    s -> !s.isUp(0) || !s.isUp(1) || keepsPromise(s.nodes()));
}
tryEveryCrash(OnDisk::new).verdict()

// %% [markdown]
// The promise holds in every state. But are all three rules needed? Comment out one `RULE` line, guess where the 7 will be after a crash,
// and run the class and the search again. Then restore the line, and try the next.
//
// <details><summary>What goes wrong without each rule</summary>
//
// 1. The 7 is safe on the disk, but the restarted node never looks there.
// 2. The 7 was only in a field. A sync cannot save what was never written.
// 3. The 7 was only in the page cache, and the crash can lose it.
// </details>
//
// ### Does the order matter within one handler?
//
// `Eager` has the same lines as `OnDisk`, but it syncs right *after* it responds. The two lines are in the same method, so can that really
// make a difference?

// %%
class Eager extends OnDisk {
    @Override void commit(NodeId client, BroadcastOk ok) {
        send(client, ok);
        disk().sync();                                  // one line too late?
    }
}
var tooLate = tryEveryCrash(Eager::new);
!tooLate.hasViolation() ? tooLate.verdict()
        : tooLate.spaceTime("no acknowledged value is lost").withoutFields()
                .title("A crash between two lines loses an acknowledged value")
                .subtitle("a shortest such run").relabel("the 7 is gone")

// %% [markdown]
// It can. The checker crashes the node after the `send` and before the `sync`. The acknowledgement is already in flight, so the client gets
// its *ok*, but the node restarts without the 7. A power cut does not wait for a method to finish, and neither do the crashes in the
// exercise's check.

// %% tags=["check"]
{
    var intact = tryEveryCrash(OnDisk::new);
    assert intact.holds("no acknowledged value is lost") && intact.isExhaustive() && tooLate.hasViolation() : intact;
    var eager = cluster(1, Eager::new).with(1, Sender::new).names("node", "client").latency(constant(ms(10))).run(ms(200));
    Event ok = eager.trace().ofKind(Kind.SEND).getLast();
    assert keepsPromise(eager.nodes()) && keepsPromise(eager.crashing("node", ms(11), ms(30)).nodes()) : "between two handlers";
    assert !keepsPromise(eager.crashingAfter(ok.seq(), ms(20)).nodes()) : ok;
}

// %% tags=["check"] without="RULE 1"
assert tryEveryCrash(OnDisk::new).hasViolation() : "no recovery";

// %% tags=["check"] without="RULE 2"
assert tryEveryCrash(OnDisk::new).hasViolation() : "no write";

// %% tags=["check"] without="RULE 3"
assert tryEveryCrash(OnDisk::new).hasViolation() : "no sync";

// %% [markdown]
// ## 6 · What if the sync comes a little later?
//
// Syncs are slow, so it is tempting to respond immediately, and to sync in the background a little later. `Lazy` sets a timer for that, and
// syncs when its `Alarm` goes off. We know by now that this can lose a value. But does it happen often enough to matter?

// %%
class Lazy extends OnDisk {
    final Duration delay;
    Lazy(int millis) { delay = ms(millis); }

    @Override void commit(NodeId client, BroadcastOk ok) {
        after(delay, new Alarm(0));
        send(client, ok);
    }
    @Override protected void receive(NodeId from, Talk msg) {
        if (msg instanceof Alarm) disk().sync();
        else super.receive(from, msg);
    }
}

// %% [markdown]
// Suppose that the sync comes 20 ms after the response. A client sends a value every 100 ms, and the node crashes once, at a random moment.
// An unsynced write may have reached the disk anyway, so our simulator tosses a coin to decide whether it survives. How many such runs lose
// an acknowledged value?

// %%
var question = "A value is durable 20 ms after its response, there is one every "
        + "100 ms, and the server crashes once. How often is a value lost?";
predict(question, "", "never: 20 ms is too short", "1 run in 1,000", "1 run in 10",
        "1 run in 2")

// %% [markdown]
// ### One run that loses a value

// %%
// In each of 100 runs, a client sends 1 and 2, and reads after a crash.
boolean losesValue(Run<?> run) { return ((OnDisk) run.node(0)).latest != 2; }
firstRunThatLoses(crashRuns(() -> new Lazy(20), 100),   // delay in ms; try OnDisk::new
        run -> losesValue(run))

// %% [markdown]
// Compare the two values. After the 1, the alarm goes off and the node syncs, so the 1 is safe. After the 2, the crash comes first, and
// that sync never happens. The node therefore recovers the 1, although it has acknowledged the 2.
//
// ### How often?
//
// The latest value is at risk for 20 ms in every 100, so one crash in five falls into that window, and half of those lose the coin toss.
// That should make one run in ten. Let's measure it, for several delays.

// %%
Count losses(Supplier<OnDisk> node) {
    return crashRuns(node, 500).count("a loss", run -> losesValue(run));
}
lossChart(delay -> losses(() -> new Lazy(delay)), 5, 20, 40, 60, 80)   // delays in ms

// %% jupyter={"source_hidden": true}
// The answer to the prediction: the option that is closest to the measurement
reveal(question, howOften(losses(() -> new Lazy(20))))

// %% [markdown]
// The measurements follow the predicted line, so a shorter delay does make losses rarer. But as `Eager` showed, even one line is too late,
// and only syncing *before* the response prevents them. And the busier the node, the more values are inside the window when the crash
// comes.
//
// Real databases face the same choice. By default, PostgreSQL confirms a transaction only when its record is safely on the disk. With the
// setting `synchronous_commit = off` it responds first, like `Lazy`. That is faster, but a crash may lose the latest transactions. It can
// be a fair trade, if the clients know what their *ok* is worth.
//
// Is there a safe way to sync less often? Yes, if the *acknowledgements* wait too. The node collects several writes, syncs once, and only
// then acknowledges them all. This is **group commit**, and the optional section 9 measures what it saves.

// %% tags=["check"]
{
    double lostShare = losses(() -> new Lazy(20)).share();
    assert Math.abs(lostShare - 0.1) < 0.04 && losses(OnDisk::new).hits() == 0 : lostShare;
    for (int delay : List.of(5, 40, 80)) {
        double share = losses(() -> new Lazy(delay)).share();
        assert share > 0 && Math.abs(share - delay / 200.0) < 0.06 : delay + " ms: " + share;
    }
    var lost = crashRuns(() -> new Lazy(20), 100).first(run -> losesValue(run));
    long alarms = lost.trace().ofKind(Kind.FIRE).stream().filter(e -> e.type().equals("Alarm")).count();
    assert lost.sent("BroadcastOk") == 2 && alarms == 1 && ((OnDisk) lost.node(0)).latest == 1 && !lost.failed() : lost;
}

// %% [markdown]
// ## 7 · Challenge 3a, and what it does not test
//
// We now know two ways to get this node wrong, and `OnList` has both flaws: it repeats values, and it has no disk. Will the challenge
// notice? Its test sends ten requests a second for 20 s, about half of them new values and the rest reads. Then it reads once more, and
// checks that no acknowledged value is missing.

// %%
var challenge = workload("broadcast", OnList::new)
        .nodes(1).rate(10).time(seconds(20)).run();
challenge

// %% [markdown]
// The node passes, because the test never provokes either flaw. It sends each value only once, so a list is as good as a set, and it
// crashes no node, so memory is as good as a disk. That is deliberate: 3a checks only that you have got the three requests right, before
// the later challenges add more nodes and network faults.
//
// Our exercise is stricter, because its clients retry and its node crashes. You need not worry about a request that arrives while the node
// is down. It gets no response, so its client has been promised nothing.

// %% tags=["check"]
{
    assert challenge.isValid() && workload("broadcast", OnSet::new).nodes(1).rate(10).run().isValid() : challenge;
    Supplier<OnSet> durable = () -> new OnSet() {
        @Override protected void start() { for (String key : disk().keys()) values.add(Integer.valueOf(key)); }
        @Override protected void receive(NodeId from, Request msg) {
            if (msg instanceof Broadcast b) { disk().write("" + b.message(), true); disk().sync(); }
            super.receive(from, msg);
        }
    };
    var test = workload("broadcast", durable).nodes(1).rate(10);
    var crashed = test.nemesis(seconds(5), "kill").run();
    assert test.run().isValid() && crashed.isValid() && crashed.number("workload", "lost-count") == 0 : crashed;
    assert !workload("broadcast", OnSet::new).nodes(1).rate(10).nemesis(seconds(5), "kill").run().isValid() : "no disk";
}

// %% [markdown]
// ## 8 · Your turn
//
// ### Exercise · The node that keeps its word
//
// Write `Keeper`, a single node that keeps the whole promise of section 2. It answers `Topology`, `Broadcast` and `Read`, and each response
// carries its request's number. A value can be any `int`. You will build it in two stages.
//
// 1. **In memory.** Write `receive`; make `start` empty.
//    - A value that is sent twice appears only once in a read, but is *acknowledged* twice.
//    - A read returns every acknowledged value, and only values that a client has sent.
//    - A response does not change after it has been sent.
// 2. **On disk.** Acknowledged values survive every crash. Use `disk().read(key, otherwise)`, `disk().write(key, value)` and
//    `disk().sync()`.

// %%
class Keeper extends Node<Request> {
    final Set<Integer> values = new TreeSet<>();

    @Override protected void start() {                                  // also after each restart, in a new object
        // BEGIN SOLUTION
        // A crash empties the set, but every acknowledged value is on the disk.
        values.addAll(disk().read("values", List.<Integer>of()));
        // END SOLUTION
    }

    @Override protected void receive(NodeId from, Request msg) {
        // BEGIN SOLUTION
        switch (msg) {
            case Topology(int number, _) -> send(from, new TopologyOk(number));
            case Broadcast(int number, int value) -> {
                // A known value is already on the disk, so it needs no second sync.
                if (values.add(value)) {
                    disk().write("values", List.copyOf(values));
                    disk().sync();
                }
                // Only after the sync can no crash break this promise. A repeat is
                // acknowledged too, since the first response may have been lost.
                send(from, new BroadcastOk(number));
            }
            // A copy, so that later values cannot change a response in flight.
            case Read(int number) -> send(from, new ReadOk(number, List.copyOf(values)));
        }
        // END SOLUTION
    }
}

// %%
grade("04-keeper", Keeper.class)

// %% [markdown]
// Once you have full marks, run the challenge on *your* node with `workload("broadcast", Keeper::new).nodes(1).rate(10).run()`. You can
// also run the node from a terminal, as a separate process that speaks JSON, for 20 seconds of real time (save the notebook first):
//
// ```
// ./course maelstrom test -w broadcast --node desk/0-start-here/04-crash-broadcast-single.ipynb --class Keeper --node-count 1 --time-limit 20 --rate 10
// ```
//
// Add `--nemesis kill --nemesis-interval 5` to test crashes: the process is then killed and restarted with its disk intact.
//
// <details><summary>This session in Go</summary>
//
// Copy `examples/go-echo` to `desk/broadcast` ([manual](../../docs/lock-step.md)). Handle `topology`, `broadcast` (the value is in
// `message`) and `read` (return the values in `messages`). Decode into a struct with an `int` field, because in a `map[string]any` every
// number is a `float64`. Section 4 applies too: your response is encoded after the handler has returned and released its lock, and
// assigning a slice or a map does not copy its elements.
//
// Maelstrom's Go library runs handlers concurrently, so guard the values with a lock, and copy them while you hold it. On the wire, the
// three requests are `{"type":"topology", "msg_id":1, "topology":{"n0":[]}}`, `{"type":"broadcast", "msg_id":2, "message":7}` and
// `{"type":"read", "msg_id":3}`.
//
// ```sh
// ./course maelstrom test -w broadcast --node desk/broadcast --node-count 1 --rate 10 \
//     --time-limit 20 --virtual
// ```
//
// That is challenge 3a. Add `--nemesis kill --nemesis-interval 5` to watch your node lose values. Do the part about the disk in Java: a Go
// node's files are real, and killing a process loses no unsynced write, so no test here would catch a missing `Sync`.
// </details>

// %% [markdown]
// ## What to remember
//
// 1. **An acknowledgement passes on the responsibility.** Until it arrives, the client retries, so the node must cope with duplicates.
// 2. **A set ignores repetition and order,** which are both accidents of the network.
// 3. **Write, sync, respond.** In any other order, a crash can lose an acknowledged value.
//
// One node now keeps its word. In [lesson 05](05-crash-broadcast-multi.ipynb), it must pass its values on to others.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 9 · What a sync costs
//
// So far, a sync has taken no time. A real one takes about 10 ms on a spinning disk, and often less than 1 ms on an SSD, according to
// [etcd's manual](https://etcd.io/docs/v3.5/op-guide/performance/). Suppose that it takes 10 ms, and that 20 clients have 20 values each. A
// client sends its next value as soon as the previous one is acknowledged. With one sync per value, that takes at least 400 × 10 ms = 4 s.
//
// But one sync makes *all* earlier writes durable. `Group` uses this for group commit (DeWitt and others, 1984). Like `Lazy` it syncs
// later, but the acknowledgements wait for the sync, so no acknowledged value is lost. A read, however, can now show a value that a crash
// then erases. To rule that out too, reads must wait for the sync or leave out unsynced values.

// %%
class Group extends OnDisk {
    final Map<NodeId, BroadcastOk> waiting = new TreeMap<>();   // one per client
    final Duration delay;
    Group(int millis) { delay = ms(millis); }

    @Override void commit(NodeId client, BroadcastOk ok) {
        if (waiting.isEmpty()) after(delay, new Alarm(0));      // a new group
        waiting.put(client, ok);
    }
    @Override protected void receive(NodeId from, Talk msg) {
        if (msg instanceof Alarm) {
            disk().sync();
            waiting.forEach((client, ok) -> send(client, ok));
            waiting.clear();
        } else super.receive(from, msg);
    }
}

// %%
System.out.printf("one sync per value:          %.2f s%n", secondsFor(OnDisk::new));
for (int delay : List.of(1, 10, 50))
    System.out.printf("group commit, waiting %2d ms: %.2f s%n",
            delay, secondsFor(() -> new Group(delay)));

// %% [markdown]
// With a wait of 1 ms, each round takes 1 ms for the requests, 1 ms of waiting, 10 ms for the sync and 1 ms for the responses. Twenty
// rounds of 13 ms make 0.26 s. Waiting longer only costs time here, because all 20 requests are already in the group. The next lesson makes
// a similar trade: a little more latency in return for fewer messages.

// %% tags=["check"]
{
    assert Math.abs(secondsFor(OnDisk::new) - 4) < 0.01 && Math.abs(secondsFor(() -> new Group(1)) - 0.26) < 0.001 : "4 s and 0.26 s";
    assert Math.abs(secondsFor(() -> new Group(50)) - 1.24) < 0.001 : "a longer wait only costs time";
    assert tryEveryCrash(() -> new Group(1)).holds("no acknowledged value is lost") : "Group is safe";
    assert tryEveryCrash(() -> new Lazy(1)).hasViolation() : "Lazy is not";
}

// %% [markdown]
// ### Real disks and real crashes
//
// Storage whose contents survive a crash is called **stable storage**. PostgreSQL's record of a transaction goes there as part of the
// **write-ahead log**, a file to which each change is appended first, and which is replayed after a crash.
//
// A crash in this lesson is a power cut. If only the process dies, the page cache survives, so killing a real process is a weak test of
// syncs. The restarted process may then read back values that are not yet durable, and must sync them before it acknowledges them. A real
// power cut can also leave a write half done, and databases detect such *torn writes* with checksums.
//
// Finally, our node handles one request at a time. If it handled several, a read could slip in between adding a value and syncing it.
//
// ### In your own words
//
// You can tell whether a component keeps its promise only if you can state the promise.

// %% [markdown] tags=["written:04-promise"]
// **Answer in writing** (at most 120 words): *What does `BroadcastOk` promise, to whom, and what must have happened before it may be sent? Which run of this lesson shows a node that breaks the promise, and what happened in it, event by event?*
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// It promises the client that sent the value (and anyone the client tells) that every later read will show the value, despite any crashes.
// So before the node responds, it must write the value and sync. The run in section 6 breaks this promise. The node
// writes the value, sets an alarm for the sync and sends the acknowledgement. Before the alarm goes off, the node crashes, and the write is
// lost. After the restart, the node's disk lacks the value, so the client's read does not show it. A client that has received *no*
// acknowledgement has been promised nothing and must retry.
//
// **Score yourself**, one point for each of these:
//
// 1. The promise is about later reads: they will show the value, even after a crash.
// 2. Before the acknowledgement the value must be durable: written *and* synced; a write alone is not enough.
// 3. The order of events in the run: acknowledgement, crash (before the sync, which therefore never happens), restart, read without the value.
// 4. Without an acknowledgement nothing is promised; the client must retry, so the node must be idempotent.
// </details>

// %% [markdown]
// ### Six questions
//
// 1. Suppose that each request said "add 7 to the total". Would it be safe to retry? What would the node have to store, and when?
// 2. Suppose `Keeper` syncs only if the value is new. Why can it immediately acknowledge a value that it already has?
// 3. To recognize repeated requests, a node could keep a set of `(client, msgId)` instead of a set of values. When does that fail?
// 4. `Eager` syncs one line too late. Would "sync, write, respond" be any better? Which value would be at risk, and for how long?
// 5. Your node writes the whole set for every new value. What would you do with a million values?
// 6. Every read returns all values. How does the cost of a read grow with the number of values, and what could a client send to reduce
//    that cost?
//
// <details><summary>Short answers</summary>
//
// 1. No: adding to a total is not idempotent. Each request needs an id that stays the same in a retry. The node must store the ids that it
//    has applied, in the same write as the total, and sync before it responds.
// 2. A value in the set is already durable: either recovery read it from the disk, or the handler that added it also synced it. (With group
//    commit that is no longer so, and the duplicate must wait for the sync too.)
// 3. It fails when a client retries with a new `msgId`, as the clients in the exercise do. Besides, a crash wipes out the set of requests
//    unless it is on disk too.
// 4. No. A sync covers only earlier writes, so the newest value is at risk until the next one arrives, which may be never.
// 5. Write each value under its own key, or append to a log and write the whole set now and then.
// 6. The time to copy and the bytes on the wire both grow in proportion to the number of values. The client could say which values it
//    already has and ask only for the rest; lesson 06 calls such a summary a *digest*.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | broadcast | a value is sent to one node and eventually reaches all |
// | acknowledgement | the receiver's confirmation that it has something; how much this promises depends on the service |
// | idempotent | doing it twice is the same as doing it once |
// | durable | still there after a crash |
// | sync | makes everything written so far durable (on Linux: `fsync`); before it, a crash may lose it |
// | stable storage | storage whose contents survive a crash |
// | group commit | one sync for several acknowledgements |
//
// The [glossary](../../docs/glossary.md) lists all the terms used in the course. The Java you need fits on
// [half a page](../../docs/java-you-need.md).
//
// ### Further
//
// - Next session: [05 · broadcast, many nodes](05-crash-broadcast-multi.ipynb).
// - fly.io and K. Kingsbury, [*Gossip Glomers*, challenge 3a](https://fly.io/dist-sys/3a/): the original statement of the challenge.
// - J. Gray, *Notes on data base operating systems*, in: Operating Systems, An Advanced Course, LNCS 60, 1978, [doi 10.1007/3-540-08755-9_9](https://doi.org/10.1007/3-540-08755-9_9): write the log first, respond afterwards.
// - D. DeWitt and others, *Implementation techniques for main memory database systems*, SIGMOD 1984, [doi 10.1145/602259.602261](https://doi.org/10.1145/602259.602261): group commit.
// - T. Pillai and others, *All file systems are not created equal*, OSDI 2014, [usenix.org](https://www.usenix.org/conference/osdi14/technical-sessions/presentation/pillai): what is really on the disk after a crash, and how many programs get it wrong.
// - The set of section 3, a *grow-only set* or G-Set, is one of the simplest *conflict-free replicated data types* (CRDTs): data whose
//   copies agree once they have received the same updates, in any order.
// - Open-ended exercise: add group commit to your `Keeper` and still get full marks.
