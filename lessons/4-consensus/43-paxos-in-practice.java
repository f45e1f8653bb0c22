// %% [markdown] tags=["edition:5"]
// # 43 · Paxos in practice
//
// Paxos fits on a page and has a proof. When engineers at Google built a database on it, they needed several thousand lines, and had to
// invent protocols that had no proof. Their report, *Paxos Made Live*, is about that gap. You will run their main ideas, and break one.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 20–40 min · the assigned readings 100 min |
// | **Needs** | [lesson 42](42-paxos.ipynb): Paxos for one value, and what each rule is for |
// | **Goals** | describe what separates a proven algorithm from a database; deal with a lost disk; give a master a safe lease |
// | **Assumptions** | *network:* loses and delays messages · *processes:* crash; a disk may be corrupted · *clocks:* run fast or slow |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.MultiPaxosFigures.*;
import distsys.algo.paxos.*;
import distsys.model.Machine;
import distsys.model.Work;
import distsys.run.Fault;
import distsys.see.Grid;
import distsys.see.Shown;
import distsys.stores.Store;
import distsys.stores.StoreTable;

lesson("43-paxos-in-practice")

// %% [markdown]
// ## 1 · A proven algorithm goes wrong
//
// Recall Paxos. In phase 1, a proposer collects *promises* for its ballot from a majority of acceptors, who also report their votes. In
// phase 2 it asks them to *accept* the reported value with the highest ballot, or its own if none was reported. A value that a majority
// accepts is *chosen*.
//
// P wants tea and has ballot 1; Q wants coffee and has ballot 2. Each step below names the acceptors that a request reaches. All of them
// follow the rules, but one letter changes on B's disk, a fault called *bit rot*.

// %%
var rotten = new Board("A B C")
        .prepare("P", "A B").accept("P", "A B")
        .rot("B", "sea")                                  // try it without this line
        .prepare("Q", "B C").accept("Q", "B C");
rotten

// %% [markdown]
// Two values are chosen, and no proposer wanted the second. The proof is not wrong: it assumes that a disk returns what was written. A real
// system has to make such assumptions true, and to supply what the algorithm leaves out:
//
// | the algorithm | the real system | Google's answer | section |
// |---|---|---|---|
// | chooses one value | needs thousands of updates, quickly | a master, and batching | 2 |
// | trusts its disks | has disks that fail | checksums, and a rule for rejoining | 3 |
// | says nothing about reads | must make them cheap | master leases | 4 |
//
// We take these three in turn. Snapshots, atomic updates and testing are under [Going further](#Going-further), in sections 6 to 8.
//
// ## 2 · How it works
//
// **Chubby** is Google's service for locks and small files. Other systems use it to elect their leaders and to store their settings, so
// when it stops, they stop. A Chubby *cell* typically has five **replicas**, and works as long as three are up. One replica, the
// **master**, serves all requests. Each replica has three layers:
//
// ```text
//                 clients
//                    │ "lock this file"
//                    ▼
//                 master                 replica                replica
//            ┌───────────────┐      ┌───────────────┐      ┌───────────────┐
// Chubby     │ locks, files  │      │ locks, files  │      │ locks, files  │
//            ├───────────────┤      ├───────────────┤      ├───────────────┤
// database   │ keys, values  │      │ keys, values  │      │ keys, values  │
//            ├─submit─apply──┤      ├────────apply──┤      ├────────apply──┤
//            │   ▼      ▲    │      │          ▲    │      │          ▲    │
// log        │ [1] [2] [3]   │      │ [1] [2] [3]   │      │ [1] [2] [3]   │
//            └───────┬───────┘      └───────┬───────┘      └───────┬───────┘
//                    └──────────────────────┴──── Paxos ───────────┘
// ```
//
// Chubby stores each lock and file as an entry in the **database**. The database never changes an entry directly. It *submits* the update
// to the **log**, which runs one **instance** of Paxos for each position, or **slot**. Once a slot's value is chosen, the log hands it to
// the database on every replica, in slot order. So the copies stay equal: they start equal, and apply the same deterministic updates in the
// same order.
//
// ### One write
//
// A full instance has five steps: prepare, promise, accept, accepted and commit. Before each, the sender *flushes* its state: it writes it
// and waits until it is really on the disk. That makes five disk delays in a row. But phase 1 does not depend on the value, so it can be
// done in advance. In **multi-Paxos**, the master does it once, for all future slots. A write then needs only phase 2:
//
// 1. A client sends an update to the master.
// 2. The master puts it in the next slot and sends `Accept` to the other replicas.
// 3. All replicas write it to disk, in parallel, and reply `Accepted`. That is one disk delay instead of five.
// 4. Once a majority has replied, the value is chosen. The master sends `Commit`, and every replica applies the update. One that has
//    missed earlier slots first fetches them from its peers, which is called **catch-up**.
// 5. The master responds to the client.
//
// Here are those steps in Java, and then as a picture. Our three replicas already have a master and nothing fails, so we leave out ballots
// and catch-up. `after(Work.disk(…), m)` delivers `m` when a simulated disk write has finished.

// %%
class Replica extends Node<Object> {
    record Put(String key, int value) {}
    record Accept(int slot, List<Put> batch) {}
    record Written(int slot) {}
    record Accepted(int slot) {}
    record Commit(int slot) {}
    record Done() {}
    record Request(NodeId client, Put put) {}

    Map<Integer, List<Put>> log = new TreeMap<>();            // the lowest layer
    Map<String, Integer> database = new TreeMap<>();          // the layer above it
    int committed, applied;                                   // slots
    List<Request> waiting = new ArrayList<>(), batch = List.of();   // master only
    int accepts, maxBatch;

    Replica(int maxBatch) { this.maxBatch = maxBatch; }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Put put -> waiting.add(new Request(from, put));
            case Accept accept -> store(accept);
            case Written(int slot) -> send(group().getFirst(), new Accepted(slot));
            case Accepted(int slot) when slot > committed -> countAccept(slot);
            case Commit(int slot) -> commit(slot);
            default -> {}
        }
        if (batch.isEmpty() && !waiting.isEmpty()) startInstance();
    }
    void startInstance() {
        batch = waiting.stream().limit(maxBatch).toList();
        waiting.subList(0, batch.size()).clear();
        accepts = 0;
        var accept = new Accept(committed + 1, batch.stream().map(r -> r.put).toList());
        tellOthers(accept);
        store(accept);
    }
    void store(Accept accept) {
        log.put(accept.slot(), accept.batch());
        after(Work.disk(100), new Written(accept.slot()));
    }
    void countAccept(int slot) {
        if (++accepts <= group().size() / 2) return;          // no majority yet
        commit(slot);
        tellOthers(new Commit(slot));
        for (Request request : batch) send(request.client(), new Done());
        batch = List.of();
    }
    void commit(int slot) {
        committed = Math.max(committed, slot);
        while (applied < committed && log.containsKey(applied + 1)) {   // the callback
            for (Put put : log.get(++applied)) database.put(put.key(), put.value());
        }
    }
    void tellOthers(Object msg) {
        for (NodeId replica : group()) if (!replica.equals(id())) send(replica, msg);
    }
}

// %% [markdown]
// A `Worker` is a client that writes in a loop, and `cell` adds some to three replicas with disks.

// %%
class Worker extends Node<Object> implements ClientNode {
    int done;
    @Override protected void start() {
        send(members().getFirst(), new Replica.Put("x", 1));
    }
    @Override protected void receive(NodeId master, Object response) {
        done++;
        send(master, new Replica.Put("x", done + 1));
    }
}
int replicas = 3;
Cluster<Node<?>> cell(int workers, int maxBatch, Duration disk) {
    return cluster(replicas, () -> new Replica(maxBatch))
            .machine(Machine.PLAIN.withDisks(1, disk, 80e6))
            .with(workers, Worker::new).latency(constant(micros(500)));
}

// %% jupyter={"source_hidden": true}
// Drawing: the path of one write
pathOfWrite(oneWrite(cell(1, 1, ms(9))))

// %% [markdown]
// The master is there for speed; safety does not depend on having just one. Any replica may start phase 1 with a higher ballot. Its
// majority overlaps every majority that accepted a value, so it learns of each value that may have been chosen, and proposes it again.
// The same promises stop the old master from getting anything else chosen.
//
// ### Many writes
//
// A flush to a spinning disk takes 9 ms here, and a round trip 1 ms. That is 10 ms per slot, or 100 slots per second, however many clients
// there are. But a flush takes about as long for many small updates as for one. So the master puts all updates that are waiting into a
// single slot, which is called **batching**. Each client below writes, waits for the response, and writes again.

// %%
double speed(int workers, int maxBatch, Duration disk) {      // writes per second
    var run = cell(workers, maxBatch, disk).withoutFields().run(seconds(1));
    return run.nodesOf(Worker.class).stream().mapToInt(worker -> worker.done).sum();
}
var flush = ms(9);
knob("clients", 1, 40, n -> {
    double single = speed(n, 1, flush), batched = speed(n, n, flush);
    return chart("Batching multiplies throughput by %.1f".formatted(batched / single))
            .subtitle(replicas + " replicas; clients: " + n).y("writes per second")
            .bars("writes per second", new String[] {"one update per slot", "batched"},
                    new double[] {single, batched});
}).at(10)

// %% [markdown]
// While one batch is being flushed, the next one collects, so more clients just make larger batches. *Try it:* how much does batching help
// a single client?
//
// ## 3 · A replica loses its disk
//
// Back to the damaged disk. First the replica has to notice. Each file carries a **checksum**, a number computed from its contents, which
// would have exposed "sea". A missing file is harder, because a replica with a wiped disk looks just like a new one. So each new replica
// leaves a marker in another system, Google's file system GFS. An empty disk together with a marker means that the replica has lost its
// state. What should it do then?

// %%
var question = "The server's record of its promises and votes is corrupt. "
        + "May it delete the record and take part again?";
predict(question, "", "yes, the majority remembers",
        "only if it does not vote for a while",
        "only after a recovery protocol", "never again")

// %% [markdown]
// ### First idea: forget and carry on
//
// Here B starts again with an empty disk, and all goes well: C tells Q about tea. Can you get two values chosen by losing one message?
// To lose it, delete one acceptor's letter from a step.

// %%
var forgetful = new Board("A B C")
        .prepare("P", "A B C").accept("P", "A B C")
        .wipe("B")
        .prepare("Q", "B C").accept("Q", "B C");
forgetful

// %% [markdown]
// <details><summary>Answer</summary>
//
// Change P's `accept` to `"A B"`. Tea is still chosen, but B is now the only acceptor in both majorities, and it has forgotten its vote.
// </details>
//
// Paxos is safe because any two majorities share a replica that *remembers*. They may share only one. If that one forgets a vote or a
// promise, they can choose different values.
//
// ### Google's rule: wait for a while
//
// So the replica first rejoins as a **non-voting member**: it catches up, but sends no promise and no `Accepted`. It votes again only after
// it has seen one complete instance that *began after* its recovery did. The idea is that whatever it took part in is over by then, so it
// can no longer break its word.
//
// But in multi-Paxos a promise covers future slots too, and it may not have been used yet. Take five replicas, and follow C. The
// table shows one slot.

// %%
Board attack(Board board) {
    return board.prepare("Q", "B C")          // Q's other requests are delayed
            .wipe("C")
            .prepare("P", "A D E")
            .rejoin("C", "A D E")             // the complete instance
            .accept("P", "A C D")
            .prepare("Q", "E")                // a delayed request arrives
            .accept("Q", "B C E");
}
attack(new Board("A B C D E"))

// %% jupyter={"source_hidden": true}
// The answer to the prediction: does either simple plan survive? Section 9 runs a protocol that does.
reveal(question, mayRejoin(attack(new Board("A B C D E"))))

// %% [markdown]
// In step 1, C promises Q to refuse ballots below 2. In step 5 it accepts ballot 1, and in step 6 Q still counts the forgotten promise.
// **The rule, as published, is not safe.** It takes unlucky timing to break it, as a paper of 2017 showed.
//
// ### The repair: announce the loss
//
// A safe **recovery protocol** makes sure that Q cannot count a forgotten promise:
//
// 1. Before C votes again, it tells a majority, not counting itself, that it has lost its disk. It copies their highest promise and vote.
// 2. Those replicas pass on the news of C's loss in every later reply.
// 3. A proposer that hears the news discards any reply that C sent before the loss, and asks C again.
//
// C's majority and Q's have a replica in common, here E. If E answers Q first, C gets the promise back from E. If E answers C first, as in
// our run, E warns Q. So **either C remembers its promise, or Q does not count it**. Section 9 runs this protocol, and covers repeated
// losses. Without such a protocol, C must never vote again under its old name, although the others can admit it as a new member.
//
// ## 4 · Reads and the master lease
//
// Why can't the master answer a read from its own database? Because it may have been replaced without knowing. If it is cut off, the
// others can elect a new master and change the data, and the old one would return a *stale* value. Sending each read through the log is
// safe, but makes it as expensive as a write.
//
// A **master lease** rules out the replacement for a while. A replica that grants the lease promises to refuse every other proposer for a
// fixed time. While a majority is bound in this way, a rival cannot get a value chosen, because its majority would have to include one of
// them. So every new value goes through the master. Once it has applied the earlier slots, its database stays current, and it can answer
// reads without sending a single message.
//
// There are two timers, each on its own machine's clock, and **the master's must run out first**:
//
// ```text
// master    ├── lease: answers reads on its own ──┤ margin ┊
// replica   ├── promise: refuses every other proposer ─────┤ may back a new master
//                                                                      time ──▶
// ```
//
// Two things could make the master's timer run out too late. One is **delay**: while a replica's reply is on its way, that replica's
// timer is already running. So the master starts its own timer when it *asks*, not when the replies arrive. The other is **clock drift**:
// the master's clock may run slow while a replica's runs fast. So the master uses a shorter timeout than the replicas.
// The clocks need not show the same time, but the difference between their *rates* must have a known limit.
//
// In our model, n0 and n1 both want to be the master, and keep asking. n0 asks first, and a promise lasts 5 s. (Our nodes do not crash. One
// that restarts would have to keep its promise, for example by waiting 5 s.)

// %%
class Leaser extends Node<Object> {
    enum Status { REPLICA, MASTER }                // a MASTER answers reads on its own
    record Renew() {}
    record Ask(int round) {}
    record Grant(int round) {}
    record LeaseOver(int round) {}
    record PromiseOver() {}
    Status status = Status.REPLICA;
    NodeId backs;                                  // who has my promise, or null
    int round, grants, granted, expired;           // the last two are rounds
    Duration timeout;                              // the master's

    Leaser(Duration timeout) { this.timeout = timeout; }

    @Override protected void start() {
        if (id().index() < 2) after(ms(100 * id().index()), new Renew());
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Renew _ -> {
                round++; grants = 0;
                for (NodeId replica : members()) send(replica, new Ask(round));
                after(timeout, new LeaseOver(round));
                after(ms(250), new Renew());
            }
            case Ask(int r) -> {
                boolean bound = backs != null && !backs.equals(from);
                if (bound) return;                 // RULE 1: keep the promise
                backs = from;
                after(seconds(5), new PromiseOver());
                send(from, new Grant(r));
            }
            case Grant(int r) when r == round -> {
                if (++grants > size() / 2) granted = r;
            }
            case LeaseOver(int r) -> expired = r;
            case PromiseOver _ -> backs = null;
            default -> {}
        }
        status = granted > expired ? Status.MASTER : Status.REPLICA;
    }
}

// %%
Run<Leaser> cutOffMaster(int timeout, double drift) {
    return cluster(3, () -> new Leaser(ms(timeout)))
            .fault(new Fault.ClockDrift(ms(0), 0, drift))         // n0's clock
            .partition(seconds(2), seconds(11), 0).run(seconds(10));
}
knob("the master's timeout (ms)", List.of(3000, 3500, 4000, 4500, 5000),
        timeout -> leaseChart(cutOffMaster(timeout, -0.2))).at(5000)

// %% [markdown]
// n0 is cut off after 2 s. Its last promises run out at about 7 s: you can see n2 switch to backing n1. But n0's clock runs 20% slow, far
// worse than a real one, so its 5 s really last 5 / 0.8 = 6.25 s. During the red bar, it still answers reads although n1 has taken over.
// *Try it:* a timeout of 4 s lasts 4 / 0.8 = 5 s, and the overlap disappears. Then delete rule 1, and no timeout is short enough.
//
// The replicas' clocks can drift too. If any clock may be off by 20%, the worst case is a slow master with fast replicas:
//
// 1. A replica's clock runs 20% fast, so its promise of 5 s really lasts only 5 / 1.2 ≈ 4.17 s.
// 2. In that time, the master's slow clock advances by only 5 / 1.2 × 0.8 ≈ 3.33 s. That is the longest safe timeout.
//
// Leases have a price. When the master crashes, the cell must wait for the promises to run out. And reads now depend on clocks, although
// the log does not: a bad clock can cause a stale read, but never two values in one slot.
//
// ## 5 · Your turn: a master that knows when to ask
//
// `MyLease` is created with the number of replicas, including the master. Its methods are called whenever the master asks for promises and
// whenever a replica gives one. From these calls it works out whether the master may answer a read on its own.
//
// | method | is called when |
// |---|---|
// | `asked(number, now)` | the master asks all the others, for the `number`-th time |
// | `granted(number, replica, now)` | a reply has arrived: that replica gave its promise when request `number` reached it. A reply may be delayed or duplicated |
// | `holds(now)` | a client wants to read |
//
// A replica keeps its promise for `TERM` (5 s), measured on *its own* clock from the moment the request reached it. `now` is the time on
// the *master's* clock. Each clock may run too fast or too slow by up to `DRIFT` (1%). The lease holds as long as a majority of all
// replicas, including the master, is guaranteed to be bound by its promise. It is fine if your lease expires up to 0.1 s early. You may
// count the promises for each request separately. A master that is the only replica is a majority by itself, so its lease holds without
// any reply.
//
// **Before you write,** try to answer this question. You asked at 10.0 s, and the reply came at 11.0 s. From which moment can you safely
// start counting the 5 s?
// %%
class MyLease implements Lease {
    final int replicas;

    MyLease(int replicas) { this.replicas = replicas; }

    final Map<Integer, java.time.Duration> asked = new TreeMap<>();
    final Map<Integer, Set<Integer>> granted = new TreeMap<>();
    java.time.Duration until = ms(0);

    @Override public void asked(int number, java.time.Duration now) {
        // BEGIN SOLUTION
        asked.put(number, now);
        // END SOLUTION
    }

    @Override public void granted(int number, int replica, java.time.Duration now) {
        // BEGIN SOLUTION
        var all = granted.computeIfAbsent(number, _ -> new TreeSet<>());
        all.add(replica);
        if (all.size() < replicas / 2) return;                              // with the master itself that is a majority
        var end = asked.get(number).plusNanos((long) (TERM.toNanos() * (1 - DRIFT) / (1 + DRIFT)));
        if (end.compareTo(until) > 0) until = end;
        // END SOLUTION
    }

    @Override public boolean holds(java.time.Duration now) {
        // BEGIN SOLUTION
        return replicas == 1 || now.compareTo(until) < 0;
        // END SOLUTION
    }
}

// %%
grade("43-lease", MyLease.class)

// %% [markdown]
// <details><summary>Our answer</summary>
//
// From 10.0 s. The promise began somewhere between 10.0 and 11.0 s, and you do not know exactly when.
// </details>

// %% [markdown]
// ## What to remember
//
// 1. **A stable master makes writes cheap.** It runs phase 1 once, and batches many updates into one flush.
// 2. **A replica that has lost its disk has lost its promises.** It may vote again only once no proposer can count a forgotten one.
// 3. **A lease lets the master read on its own, but relies on clocks.** The master counts from when it asked, and allows for drift.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 6 · Snapshots keep the log short
//
// A log that only grows fills the disk, and takes ever longer to replay after a crash. So each replica, on its own schedule, saves a
// **snapshot**, a copy of its database, and deletes the log up to that point. Take this log:
//
// ```text
// slot            1        2        3         4        5
// update       x = 10   x += 5   x *= 2    x += 1   x += 1
// x afterwards   10       15       30        31       32
//              └──── snapshot: x = 30 ───┘└─ stays in the log ─┘
// ```
//
// A snapshot is useless without its exact position. Replay from slot 4, and you get 32; replay from slot 3 by mistake, and you get 62.
// Only the database understands the data, so it must write the snapshot. Only the log knows the position, so it supplies a **snapshot
// handle**, which records the current slot and the set of replicas. The two layers cooperate in three steps, and a crash at any of them
// loses nothing:
//
// | step | slots on disk | snapshot on disk | to recover from a crash now |
// |---|---|---|---|
// | 1. The database asks for a handle, and gets "slot 3" | 1 2 3 | none | replay 1 to 3 |
// | 2. It writes its state as of slot 3, with the handle, while Paxos keeps running | 1 2 3 4 5 | half written | ignore the snapshot; replay 1 to 5 |
// | 3. It hands the handle back. Only now is the log truncated | 4 5 | x = 30, slot 3 | load the snapshot; replay 4 and 5 |
//
// Catch-up changes too. A replica that has only slot 1 may find that the others have deleted slot 2. It then fetches a snapshot from a
// peer, and the slots after its handle.
//
// ### 7 · Check and update in one step
//
// Ann and Bob both want a lock. If each first reads "free" and then writes "mine", both succeed. The test and the update must be *atomic*:
// nothing may come between them. The log gives us that, because a slot is applied as a whole. So put both into one value.
//
// The database's **MultiOp** is such a value. It holds a list of tests on entries, the *guard*; a list of operations to run if all tests
// pass; and another to run if not, which is empty here. Every replica evaluates the guard at the same slot, so all get the same result:
//
// | slot | guard | if it passes | outcome on every replica |
// |---|---|---|---|
// | 6 | `lock` is free | `lock = Ann` | passes: Ann has the lock |
// | 7 | `lock` is free | `lock = Bob` | fails: nothing changes |
//
// Guards solved a second problem. Chubby must abort a request if the master loses its role while handling it, even if it then regains the
// role, because another master may have acted in between. Asking "am I the master?" before and after cannot detect that: both answers are
// yes. So the database holds an **epoch number**, which stays the same exactly as long as one replica is the master without a break. Each
// request notes the epoch when it arrives, and its MultiOp has a guard that the epoch is unchanged:
//
// | what happens | master | epoch |
// |---|---|---|
// | a request arrives at n0, which notes the epoch | n0 | 4 |
// | n0 is cut off, and n1 takes over | n1 | 5 |
// | n0 takes over again | n0 | 6 |
// | n0 submits the request's MultiOp. Its guard, `epoch` is 4, fails | n0 | 6 |
//
// ### 8 · Test what you cannot prove
//
// With all these additions, the proof of Paxos no longer covers the system, and no proof covers bugs or operators' mistakes. So the authors
// ran the log in a simulator that **injects faults**: random outages, crashes and corruptions. While faults strike, a correct system may
// be unavailable. So a test starts in **safety mode**, which checks only that the data stays consistent. Then the faults stop, and after
// time to recover, **liveness mode** also demands progress. That exposes deadlocks.
//
// ```text
// ├──── safety mode ────┼── recovery ──┼──────── liveness mode ────────┤
//  faults strike;         faults stop    every operation must complete
//  operations may fail
// └──────────── the data must stay consistent throughout ──────────────┘
// ```
//
// All random choices come from one number, the *seed*. The log was designed without threads of its own, so the test can run in one thread,
// and a failing seed replays exactly, this time with detailed logging. To test the test, the authors left known bugs in the code. So do we.
// `Decree` is the course's Paxos for one value, in which n0 and n1 each propose their own name. Here are two broken versions:

// %%
class IgnoresVotes extends Decree {            // always proposes its own value
    @Override protected String value(String own, List<Vote> votes) { return own; }
}
class NeverRetries extends Decree {
    boolean tried;
    @Override protected void propose(String value) {
        if (!tried) super.propose(value);
        tried = true;
    }
}

// %%
Cluster<Decree> stormy(Supplier<Decree> server) {    // 1 s of faults, then calm
    return cluster(5, server).until(seconds(5))
            .faults(seed -> distsys.run.Swarm.plan(seed, 5, seconds(1)));
}
String test(String name, Supplier<Decree> server) {
    return report(name, stormy(server).seeds(1, 30).map(run -> run));
}
var results = List.of(test("Decree", Decree::new),
        test("IgnoresVotes", IgnoresVotes::new),
        test("NeverRetries", NeverRetries::new));
results.forEach(System.out::println);

// %% [markdown]
// Each mode catches a bug that the other misses. Now replay a failing seed. However often you run this cell, the same two values are
// chosen at the same moments:

// %%
stormy(IgnoresVotes::new).seed(1).run().logBook()

// %% [markdown]
// Google ran its test on hundreds of machines, and some bugs took weeks of simulated time to appear. Others get through, so the system
// also **checks itself at run time**. The master periodically submits a checksum request to the log. Each replica computes a checksum of
// its database when it reaches that slot. All have then applied the same updates, so the results must equal the master's. This caught three
// inconsistencies: an operator's error, and two suspected corruptions of memory.
//
// One problem remained unsolved: **fault tolerance hides faults**. One cell was started with a misspelt replica name. It looked healthy,
// because four replicas are a majority, but it could survive only one failure instead of two.

// %% [markdown]
// ### 9 · Rejoining safely: crash vectors
//
// The attack of section 3 works because Q counts a promise from a C that no longer exists. It would not help if C copied the state of a
// majority: A, D and E know nothing of that promise. Michael, Ports, Sharma and Szekeres (2017) describe this flaw, and a general remedy
// that we adapt to Paxos here. The idea: **C tells a majority that it has crashed, so one of them is bound to tell Q.**
//
// Each life of a replica gets a number, its **incarnation**. Each replica keeps a **crash vector**: the latest incarnation that it knows of
// for every replica, initially 0. If E's vector is `{C: 1}`, then E knows that a promise from incarnation 0 of C may have been forgotten.
//
// 1. A replica that has lost its state picks a higher incarnation than ever before, for example from a clock that never runs backwards.
// 2. It announces that incarnation to the others. Each records it in its crash vector, and then replies with its own state.
// 3. The replica answers no request until a majority has replied, not counting itself. Only replies to *this* announcement count: one
//    that was meant for an earlier life may be out of date. It adopts their highest promise, their vote with the highest ballot for each
//    slot, and their crash vectors. Then it may vote again.
// 4. *Every* reply carries its sender's crash vector. A node that collects a majority, for any purpose, discards a reply as soon as some
//    vector shows a later incarnation of its sender, and asks that sender again. A majority that passes this test is **crash-consistent**.
//
// In the code, a method call stands for a request, and a reply is a copy of the acceptor's state.

// %%
class CrashVectors extends Board {
    int clock;
    CrashVectors(String names) { super(names); }

    @Override public Board rejoin(String name, String majority) {      // steps 1 to 3
        int incarnation = ++clock;
        for (Acceptor other : named(majority)) {
            other.crashVector.put(name, incarnation);    // RULE 2: note the crash
            acceptors.get(name).merge(other);            // promise, vote and vector
        }
        return row(name + " announces its crash", name + " may vote again");
    }
    @Override public List<Acceptor> counted(Collection<Acceptor> replies) {  // step 4
        Acceptor all = merged(replies);
        Predicate<Acceptor> old = r -> r.incarnation(r.name) < all.incarnation(r.name);
        var kept = new ArrayList<>(replies);
        kept.removeIf(old);                              // RULE 3: discard old replies
        return kept;
    }
}

// %%
Board repaired() {                                       // Q asks C a second time
    return attack(new CrashVectors("A B C D E")).prepare("Q", "C").accept("Q", "B C E");
}
repaired()

// %% [markdown]
// In row 6, E's reply carries `{C: 1}`, so Q stops counting C's old promise. It asks C again, hears of tea, and proposes tea. *Try it:*
// delete either `RULE` line and run both cells again: coffee is back.
//
// **Why it works.** Suppose that Q's majority includes a promise that C gave before it lost its disk. C recovered from a majority too, so
// some other replica, X, is in both. If X answered Q first, it already had the promise when C asked, and C got the promise back. If X
// answered C first, its reply to Q carries C's new incarnation, and Q discards C's promise. So **either C remembers, or Q does not count
// it**. The same goes for votes. If X loses its disk as well, the argument applies again to what X knew, because recovery also uses a
// crash-consistent majority. The price is that a recovery cannot finish unless a majority is up and still has its state.
//
// This restores only promises and votes. A replica that also proposes must never reuse a ballot of an earlier life, so it can make its
// incarnation part of each ballot. The paper's own repair covers everything at once: whatever a replica would write to its disk, it writes
// to a crash-consistent majority instead.
//
// ### 10 · More from practice
//
// **Renewing the lease.** Google's system has no separate lease messages. Each instance implicitly grants the lease to its master, which
// submits a dummy *heartbeat* value from time to time to renew it before it expires.
//
// **Churn** is the needless changing of masters, and leases do not prevent all of it. A disconnected old master may keep raising its ballot
// while the new one's stays fixed, and can then take over again when it returns. So Google's master periodically runs phase 1 again to
// boost its ballot.
//
// **Group membership.** Machines get replaced, so the set of replicas must change, and Paxos itself can choose the next set. The authors
// found no published details or proof for doing this together with multi-Paxos and corrupt disks, and had to work it out themselves.
//
// **Keeping the algorithm readable.** The authors wrote its core as two state machines in a small language of their own, which a compiler
// turns into C++. Kept apart from the rest of the code, it was easy to reason about and to change: a redesign of group membership took one
// hour, although updating the tests took three days. Repeatable tests did not last, though: as the database and the log gained threads,
// repeatability was lost, and Chubby as a whole never had it.
//
// **What still went wrong.** The failures in over 100 machine-years of production came mostly from around the algorithm. Too many worker
// threads starved the others, which caused timeouts and one change of master after another. An operator who rolled back that release used
// an old snapshot, and 15 hours of data were lost; rollouts have since been scripted. The authors conclude that the field lacks what
// compiler writers have: tools and testing methods that turn a theory into routine engineering.
//
// **Is Paxos worth its price?** Spinnaker, a datastore from IBM, splits its keys into ranges and runs a Paxos group of three replicas for
// each. A client can read the latest value from the group's leader, or a possibly stale one from any replica. Leaders are elected with the
// help of ZooKeeper, a service like Chubby. Its authors compared Spinnaker, within one data centre, with Cassandra, which has no leader and
// settles conflicting writes by their timestamps. Spinnaker's reads were as fast or faster: an up-to-date read asks only the leader,
// whereas Cassandra's majority read asks two replicas. Its writes were only 5 to 10% slower than Cassandra's writes to a majority. With a
// stable leader, consensus costs about what any such write costs: one round trip and one flush.

// %% tags=["check"]
{
    assert rotten.chosen.toString().equals("[tea, sea]") && forgetful.chosen.toString().equals("[tea]") : rotten.chosen;
    var lostOne = new Board("A B C").prepare("P", "A B C").accept("P", "A B").wipe("B").prepare("Q", "B C").accept("Q", "B C");
    assert lostOne.chosen.size() == 2 && carriesOn().chosen.size() == 2 : lostOne.chosen;
    assert attack(new Board("A B C D E")).chosen.toString().equals("[tea, coffee]") : "Google's rule";
    assert repaired().chosen.toString().equals("[tea]") && repaired().proposed.get("Q").equals("tea") : repaired().proposed;

    assert oneWrite(cell(1, 1, ms(9))).nodes().stream().limit(3)
            .allMatch(n -> ((Replica) n).database.equals(Map.of("x", 1))) : "one write";
    assert Math.abs(speed(10, 1, flush) - 100) < 10 && Math.abs(speed(40, 1, flush) - 100) < 10 : speed(40, 1, flush);
    assert speed(1, 1, flush) == speed(1, 40, flush) && Math.abs(speed(100, 100, flush) - 5_000) < 500 : speed(100, 100, flush);

    var slow = cutOffMaster(5000, -0.2);
    double takeover = slow.spans("backs").stream().filter(s -> s.node().index() == 2).toList().getLast().from().toMillis();
    assert twoMasters(slow) > 900 && Math.abs(takeover - 7000) < 300 : takeover;
    var safe = cutOffMaster(4000, -0.2);
    assert twoMasters(safe) == 0 && safe.node(1).status == Leaser.Status.MASTER : twoMasters(safe);
    assert twoMasters(cutOffMaster(4500, -0.2)) > 0 && twoMasters(cutOffMaster(5000, 0)) == 0 : "drift is the cause";
    IntFunction<Run<Leaser>> bothDrift = timeout -> cluster(3, () -> new Leaser(ms(timeout))).fault(new Fault.ClockDrift(ms(0), 0, -0.2))
            .fault(new Fault.ClockDrift(ms(0), 1, 0.2)).fault(new Fault.ClockDrift(ms(0), 2, 0.2))
            .partition(seconds(2), seconds(11), 0).run(seconds(10));
    assert twoMasters(bothDrift.apply(3333)) == 0 && twoMasters(bothDrift.apply(3600)) > 0 : "a slow master with fast replicas";

    assert results.get(0).matches(".*safety: no failure.*liveness: no failure") : results;
    assert results.get(1).matches(".*safety: \\d.*seed 1\\).*liveness: no failure") : results;
    assert results.get(2).matches(".*safety: no failure.*liveness: \\d.*") : results;
}

// %% tags=["check"] without="RULE 1"
assert twoMasters(cutOffMaster(3000, -0.2)) > 0 : "no overlap";

// %% tags=["check"] without="RULE 2"
assert repaired().chosen.size() == 2 : repaired().chosen;

// %% tags=["check"] without="RULE 3"
assert repaired().chosen.size() == 2 : repaired().chosen;

// %% [markdown]
// ### The readings
//
// - Tushar Chandra, Robert Griesemer and Joshua Redstone,
//   [*Paxos Made Live*](https://static.googleusercontent.com/media/research.google.com/en//archive/paxos_made_live.pdf), 2007. 50 minutes.
//   Section 5 covers what the algorithm left open, section 6.3 the tests, and section 7 what still went wrong.
// - Jun Rao, Eugene Shekita and Sandeep Tata,
//   [*Using Paxos to Build a Scalable, Consistent, and Highly Available Datastore*](https://pdos.csail.mit.edu/6.824/papers/spinnaker.pdf),
//   2011, 12 pages. 50 minutes.

// %% [markdown] tags=["written:43-reading"]
// **Read *Paxos Made Live* and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and three points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Most of the work goes into turning the algorithm into a running database, and the literature covers little of that work.
// **Assumption.** Disks corrupt data, operators make mistakes, and clocks drift a little; machines do not lie on purpose. **Evidence.**
// Experience with a system in production: its failures, and how each was found. **What would break it.** A master whose clock runs much too
// slowly, or an operating-system fault that no test has injected.
//
// **Score yourself**, one point for each of these:
//
// 1. The algorithm is only a small part of the system.
// 2. The authors had to work out a great deal for themselves, such as how to handle corruption, leases, snapshots or membership changes.
// 3. The tests inject random faults and are repeatable.
// </details>

// %% [markdown]
// ### Eight questions
//
// 1. A checksum is correct, but the data is stale: a write never reached the disk. How can you detect that?
// 2. Why does Google's replica wait for an instance that *began* after it came back, and why is that not enough?
// 3. Writes take 9 ms. How many updates a second can a hundred clients complete if all waiting updates are written together?
// 4. The master's clock stops. What happens to its lease?
// 5. Three of five replicas lose their disks at the same time. What do crash vectors do?
// 6. A test in liveness mode fails on one seed in ten thousand. What do you do first?
// 7. What must a snapshot of the database be tied to?
// 8. Spinnaker's writes were 5 to 10% slower. For which of your programs would you pay that price?
//
// <details><summary>Short answers</summary>
//
// 1. By comparing the data with that of the other replicas, as the periodic checksum of the whole database does.
// 2. In an instance that began earlier, its forgotten vote may still count. But a proposer may also be counting a forgotten promise, which
//    covers later slots.
// 3. Each update waits for the write in progress, and then for its own: 100 updates take about 20 ms, so about 5,000 a second.
// 4. The master considers it valid forever, and may serve stale reads. Leases are safe only if the clocks keep running.
// 5. No recovery finds a majority, so the cell stops. That is right: a chosen value may have been on those three disks only.
// 6. Replay that seed, and reduce the run to the shortest one that still fails.
// 7. To a slot of the log, and the set of replicas at that slot: the snapshot reflects every update up to there.
// 8. For those in which a stale value would do harm.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | master lease | a promise by a majority not to vote for another master for a while, so that the master may answer reads on its own |
// | crash vector | the latest incarnation that a node knows of for each node; it exposes replies whose sender has since lost its state |
// | catch-up | a lagging replica fetches the slots that it has missed from other replicas |
//
// ### Further
//
// - Ellis Michael, Dan Ports, Naveen Sharma and Adriana Szekeres,
//   [*Recovering Shared Objects Without Stable Storage*](https://doi.org/10.4230/LIPIcs.DISC.2017.36), 2017: crash vectors and their proof.
// - Suppose that a replica never votes again after a wrong checksum. Can a cell of three still choose a value if two disks rot? And of
//   five?
// - With `new Fault.TornWrites(…)`, the last part of a write in progress is lost. Does a checksum detect that?
// - In section 2, set `flush` to `micros(100)` to simulate an SSD. Batching still helps: what limits the unbatched master now?
//
// ### Appendix: the report's measurements
//
// The report measured a complete Chubby cell of five replicas, with clients that write files of 5 bytes. With 20 clients it was 3.6 times
// as fast as with the commercial database that Chubby had used before, whose replication was buggy and, as far as anyone knew, unproven.
// We chose 9 ms per flush to match the report's first number, so only the other two rows test our model.

// %% jupyter={"source_hidden": true}
// Table: our throughput beside the report's
besideTheReport(clients -> speed(clients, clients, ms(9)))

// %% tags=["check"]
{
    assert Math.abs(speed(1, 1, ms(9)) - 91) < 5 && Math.abs(speed(10, 10, ms(9)) - 490) < 50 && speed(20, 20, ms(9)) > 640
            : speed(10, 10, ms(9));
    assert speed(4, 4, micros(100)) > 1.5 * speed(4, 1, micros(100)) : speed(4, 4, micros(100));
}
