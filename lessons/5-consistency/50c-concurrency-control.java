// %% [markdown] tags=["edition:5"]
// # 50c · Concurrency control
//
// Two transactions want the same row. A database can make one of them wait, let both run and abort one, or show one of them an older
// version. That choice, its **concurrency control**, decides what happens on the day when all your customers want the same thing.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 70–130 min · the assigned readings 60 min |
// | **Needs** | [41 · commit protocols](../4-consensus/41-commit-protocols.ipynb): two-phase commit · [50b · isolation levels](50b-isolation-levels.ipynb): serializability, write skew, the dependency graph |
// | **Goals** | build locking, optimistic control and snapshot isolation across shards; prevent a deadlock that no server can see; say what a conflict costs under each scheme |
// | **Assumptions** | network: delays but loses nothing · processes: shards crash only in the exercise, clients never · timing: perfect clocks, on which only snapshots depend |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.ConcurrencyControlFigures.*;
import distsys.algo.locking.*;
import distsys.algo.locking.Shard.*;
import distsys.judge.check.Verdict;
import distsys.judge.check.txn.Isolation;
import distsys.judge.check.txn.Model;

lesson("50c-concurrency-control")

// %% [markdown]
// ## 1 · Two healthy servers, and nothing moves
//
// A bank keeps account x on server A and account y on server B. Ann transfers money from x to y, while Bob transfers some from y to x.
// Each **locks** an account before using it, which makes other transactions wait until the lock is released.

// %% jupyter={"source_hidden": true}
// Drawing: two transfers in opposite directions
oppositeTransfers()

// %% [markdown]
// This is a **deadlock**: transactions wait for each other in a cycle. No message is lost, both servers are idle, and every health check
// passes. Worse, neither server can tell. On each, one client is waiting for another, as happens all day. We will build this database,
// watch it hang, and then find a rule with which each server prevents the cycle without ever seeing it.
//
// ## 2 · How it works
//
// We want transactions to be *serializable* ([lesson 50b](50b-isolation-levels.ipynb)): to have the same results as if they had run one at
// a time. The keys are divided among servers, the *shards* ([lesson 20](../2-filesystems/20-google-file-system.ipynb)). Each client runs
// its own transaction, and coordinates its two-phase commit.

// %% jupyter={"source_hidden": true}
// Drawing: the path of one transaction
readPrepareCommit()

// %% [markdown]
// Two transactions **conflict** if they use the same key and at least one writes it. A shard has two chances to intervene: it can delay a
// read, and it can vote no. The three classic schemes differ in how they use them.
//
// | scheme | a read | the vote | a conflict costs |
// |---|---|---|---|
// | **two-phase locking**, or *pessimistic* control | waits for a lock | yes, if it still holds its locks | waiting, perhaps a deadlock |
// | **optimistic control** | never waits | no, if a key that was *read* has changed | a wasted attempt |
// | **snapshot isolation** | gets the version from the attempt's start | no, if a key that is *written* has changed | a wasted attempt, or write skew |
//
// ### Why locks make transactions serializable
//
// In *two-phase locking* (2PL, [lesson 50b](50b-isolation-levels.ipynb)), a plain read takes a **shared lock**, which other readers may
// hold too. A read for update, SQL's `SELECT … FOR UPDATE`, takes an **exclusive lock**, which keeps all others out. A reader that later
// wants to write must *upgrade* its lock. The two phases, unrelated to those of two-phase commit, are growing and shrinking: once a
// transaction has released a lock, it may take no more.
//
// So every transaction has a moment at which it holds all its locks. If two conflict, one can take its lock only after the other has
// released it, and therefore reaches that moment later. Sort the transactions by these moments, and you have the serial order. Our shards
// keep all locks until the commit or abort, which is called *strong strict* 2PL. No transaction can then see a value that is later undone.
//
// ### The protocol in Java
//
// `Store` is what the schemes share. After each message, it serves every waiting read that may now proceed. A `Txn` names one **attempt**
// at a transaction, and `conflictsWith` tests whether two attempts want the same key, at least one of them for update.

// %%
abstract class Store extends Shard {
    Map<String, TreeMap<Long, Long>> data = new TreeMap<>();  // commit time -> value
    List<Read> waiting = new ArrayList<>();
    Map<Read, Long> served = new LinkedHashMap<>();     // with the version it saw
    Map<Txn, Prepare> prepared = new TreeMap<>();

    boolean mayRead(Read read) { return true; }
    boolean isValid(Read read) { return true; }         // asked before the vote
    long versionFor(Read read) { return versions(read.key()).lastKey(); }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Read read -> waiting.add(read);
            case Prepare p when p.reads().stream().allMatch(this::isValid) -> {
                prepared.put(p.txn(), p);
                send(from, new Prepared(p.txn()));
            }
            case Prepare p -> send(from, new Aborted(p.txn()));
            case Commit(Txn txn, long time) -> {
                for (Write w : prepared.get(txn).writes()) {
                    versions(w.key()).put(time, w.value());
                }
                forget(txn);
            }
            case Abort(Txn txn) -> forget(txn);
            default -> {}
        }
        for (Read read : List.copyOf(waiting)) if (mayRead(read)) serve(read);
    }
    void serve(Read read) {
        waiting.remove(read);
        served.put(read, versionFor(read));
        long value = versions(read.key()).get(served.get(read));
        send(read.txn().client(), new Value(read.txn(), read.key(), value));
    }
    void forget(Txn txn) {
        waiting.removeIf(read -> read.txn().equals(txn));
        served.keySet().removeIf(read -> read.txn().equals(txn));
        prepared.remove(txn);
    }
    TreeMap<Long, Long> versions(String key) {
        return data.computeIfAbsent(key, _ -> new TreeMap<>(Map.of(0L, 0L)));
    }
}

// %% [markdown]
// A read that has been served stays in `served` until its attempt ends, so that map is already a lock table. Locking needs one rule.

// %%
class Locking extends Store {
    @Override boolean mayRead(Read read) {
        for (Read lock : served.keySet()) {
            if (lock.conflictsWith(read)) return false;   // RULE 1: wait for the lock
        }
        return true;
    }
}

// %% [markdown]
// The client follows the steps of the diagram, and retries immediately after an abort. Its base class picks the values to write, and keeps
// records for our pictures.

// %%
class Teller extends Bookkeeper {
    final transient Iterator<String> plans;             // such as "update x, read y"
    final transient Map<NodeId, List<Read>> reads = new TreeMap<>();    // by shard
    transient String[] plan;
    transient Txn txn;
    transient int step, votes;

    Teller(Iterator<String> plans) { this.plans = plans; }

    @Override protected void start() {                  // begins the next transaction
        txn = null;
        if (!plans.hasNext()) return;
        plan = plans.next().strip().split(" *, *");
        attempt(time());
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Value reply when reply.txn().equals(txn) -> {
                noteRead(reply);
                if (step < plan.length) read(); else reads.forEach(this::prepare);
            }
            case Prepared yes when yes.txn().equals(txn) -> {
                votes++;
                if (votes < reads.size()) return;
                reads.keySet().forEach(shard -> send(shard, new Commit(txn, time())));
                noteCommit(txn);
                start();
            }
            case Aborted no when no.txn().equals(txn) -> {
                reads.keySet().forEach(shard -> send(shard, new Abort(txn)));
                attempt(txn.born());
            }
            default -> {}                               // meant for an earlier attempt
        }
    }
    void attempt(long born) {
        txn = new Txn(id(), born, time());
        step = votes = 0;
        reads.clear();
        noteAttempt();
        read();
    }
    void read() {
        String[] word = plan[step++].split(" +");
        var read = new Read(txn, word[1], word[0].equals("update"));
        reads.computeIfAbsent(shardOf(read.key()), _ -> new ArrayList<>()).add(read);
        send(shardOf(read.key()), read);
    }
    void prepare(NodeId shard, List<Read> there) {
        send(shard, new Prepare(txn, List.copyOf(there), newValues(there)));
    }
}

// %% [markdown]
// `bank` builds two shards and one client per plan. Press **Play**, and watch Bob wait for Ann.

// %%
Cluster<Node<?>> bank(Supplier<Store> scheme, String... plans) {
    return withTellers(twoShards(scheme), Teller::new, plans);
}
var queue = bank(Locking::new,
        "update x, update y",              // Ann
        "update x, update y")              // Bob
        .run(ms(100));
locks(queue)

// %% [markdown]
// Bob waits for x until Ann's `Commit` releases her locks. Our model leaves out replication, disks and crashed clients, and its links keep
// messages in order. Reads name their keys, so there are no searches and no phantoms.
//
// ## 3 · The deadlock that no server can see
//
// Now Bob starts with y. We ask each shard for its **wait-for graph**, which has an arrow from each waiting transaction to each holder of a
// conflicting lock. A deadlock is a cycle in this graph.

// %%
String waits(Run<?> run) {
    return waitForGraphs(run, Store.class, s -> s.waiting, s -> s.served.keySet());
}
var hung = bank(Locking::new, "update x, update y", "update y, update x")
        .run(seconds(10));
locks(hung).withWaitGraph().subtitle(waits(hung))

// %% [markdown]
// After 3 ms, nothing more happens. Each shard sees only one arrow, and the cycle exists only in their union: a **distributed deadlock**.
// *Try it:* give both clients the plan `"read x, update x"`. Which shard sees a cycle now?

// %% jupyter={"source_hidden": true}
// Drawing: the messages of that run, which you can delay
delayOneMessage(hung)

// %% [markdown]
// With the two opposite transfers, each client's second request gets no reply. Click Bob's first request and delay it by 5 ms, and both
// commit. That dependence on timing is how deadlocks get past tests.
//
// There are four ways out.
//
// **Lock in a fixed order**, as in our first run. A transaction then waits only for a key that comes after all those it holds, so there is
// no cycle. But it must know its keys and lock modes in advance, and often one read determines the next.
//
// **Detect the cycle.** A detector collects the graphs of all shards, and aborts one transaction per cycle. That takes messages and time,
// and arrows collected at different moments can show a cycle that never existed.
//
// **Time out.** Abort any transaction that has waited too long.

// %%
class Impatient extends Locking {
    record Expired(Read read) {}
    final Duration least, most;                // the range of the timeout

    Impatient(int least, int most) { this.least = ms(least); this.most = ms(most); }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Read r) after(random().delay(least, most), new Expired(r));
        if (msg instanceof Expired(Read read) && waiting.remove(read)) {
            send(read.txn().client(), new Aborted(read.txn()));
        }
        super.receive(from, msg);
    }
}

// %%
var restless = bank(() -> new Impatient(20, 20),      // try 10, 30
        "update x, update y", "update y, update x").run(seconds(1));
locks(restless).between(ms(0), ms(70))

// %% [markdown]
// The picture shows the first 70 ms; its title counts the whole second. Both transactions time out together, retry together and collide
// again: a **livelock**, in which all are busy and none finishes. Random timeouts break the tie. But a short timeout still aborts
// transactions that were merely queueing, and a long one leaves the keys blocked.
//
// ## 4 · The fourth way: wound-wait
//
// Give each transaction a timestamp when it first begins, with ties broken by the client's name. Every shard can then tell which of two is
// older, and allows waiting in one direction only. There are two such rules:
//
// | the transaction that asks is | **wound-wait** | **wait-die** |
// |---|---|---|
// | older than the holder | it aborts (*wounds*) the holder | it waits |
// | younger than the holder | it waits | it aborts itself (*dies*) |

// %% jupyter={"source_hidden": true}
// Drawing: the two transfers under wound-wait
woundWait()

// %% [markdown]
// Here are the two transfers that deadlocked in section 3, in a recording of our solution to the exercise. Ann counts as the older one.

// %% tags=["recorded"]
// Recorded: with wound-wait, both transfers commit
class Watched extends MyShard {
    List<Read> queued = List.of();             // the picture needs a list
    @Override protected void receive(NodeId from, Object msg) {
        super.receive(from, msg);
        queued = List.copyOf(waiting.values());
    }
}
var wounded = cluster(2, Watched::new)
        .with(1, () -> new Teller(List.of("update x, update y").iterator()))
        .with(1, () -> new Teller(List.of("update y, update x").iterator()))
        .names("A", "B", "Ann", "Bob").fifo().latency(constant(ms(1))).run(ms(100));
assert commits(wounded) == 2 && tellers(wounded).getLast().attempts() == 2
        && wounded.sent("Aborted") == 1;
wounded.timeline().holds("locks", "txn.client", "key")
        .waits("queued", "txn.client", "key")
        .mark(e -> e.type().equals("Aborted"), "B wounds Bob")
        .title("Ann takes y from Bob, and both transfers commit")
        .subtitle("the locks of both shards: x is on A, y is on B")

// %% [markdown]
// At 3 ms, where the deadlock began, B wounds Bob and gives y to Ann. Bob aborts, which also ends his wait for x. His second attempt
// waits for y until Ann has committed, and then gets both locks.
//
// **Why is there no deadlock?** Under wound-wait, every arrow of the wait-for graph points to an older transaction. Along a path they get
// older and older, so it cannot return to its start. Clocks need not be accurate for this: it is enough that all shards compare the same
// numbers.
//
// **There is one exception.** A shard must not wound a transaction for which it has voted yes, because the client may already have
// committed it elsewhere. So even an older one waits. That closes no cycle: our clients prepare only when they hold all their locks on all
// shards, so no arrow leaves a prepared transaction.
//
// **Why does every transaction eventually commit?** A retry keeps its original timestamp. Only finitely many transactions are older, so it
// eventually becomes the oldest, which is never wounded, and which younger ones must not overtake in a queue. With a fresh timestamp it
// could lose every time, which is called **starvation**.
//
// The price is that some victims were never part of a cycle. Wait-die aborts only transactions that are still asking for locks, but a young
// one may die again and again at the same lock; under wound-wait, its retry simply queues. You will write wound-wait in the exercise.
//
// ## 5 · Without waiting for locks
//
// **Optimistic concurrency control** (OCC) bets that conflicts are rare. A transaction reads freely and buffers its writes. Before voting,
// each shard **validates** its reads: are the versions that it saw still the newest?

// %%
class Optimistic extends Store {
    boolean isChecked(Read read) { return true; }

    @Override boolean isValid(Read read) {
        if (!isChecked(read)) return true;
        long newest = versions(read.key()).lastKey();
        if (served.get(read) != newest) return false;    // RULE 2: still the newest
        if (isPromised(read)) return false;              // RULE 3: and stays so
        return true;
    }
    boolean isPromised(Read read) {          // to a conflicting, prepared attempt?
        return prepared.values().stream().flatMap(p -> p.reads().stream())
                .filter(this::isChecked).anyMatch(read::conflictsWith);
    }
}

// %% [markdown]
// Rule 3 covers the gap between vote and decision, in which a prepared transaction in effect holds locks. So when the last shard votes yes,
// all the transaction's reads are current, and it is as if it had run entirely at that moment. That gives the serial order. No transaction
// waits, so none deadlocks. But two can each prepare on one shard and be refused on the other, and a long one can starve.
//
// Even an audit that only adds up x and y can fail validation, and rightly: if it reads x before a transfer commits and y afterwards, its
// total is wrong. **Multi-version concurrency control** (MVCC) keeps old versions, so the audit can read the old y while the transfer
// writes a new one. Under *snapshot isolation* ([lesson 50b](50b-isolation-levels.ipynb)), an attempt reads the database as it was at its
// start, and only the keys that it writes are validated. Of two concurrent writers of a key, at most one commits, so no update is lost.

// %%
class Snapshots extends Optimistic {
    @Override long versionFor(Read read) {
        return versions(read.key()).floorKey(read.txn().start());   // at or before
    }
    @Override boolean isChecked(Read read) { return read.forUpdate(); }

    @Override boolean mayRead(Read read) {
        boolean inDoubt = prepared.values().stream().flatMap(p -> p.writes().stream())
                .anyMatch(write -> write.key().equals(read.key()));
        if (inDoubt) return false;                       // RULE 4: await the decision
        return true;
    }
}

// %% [markdown]
// Rule 4 is new compared with lesson 50b's single server. A prepared writer may already have committed, at a time before our snapshot, with
// its `Commit` still in flight. A reader that didn't wait could see its write on one shard and miss it on the other. We also rely on
// perfect clocks; [lesson 58](58-spanner.ipynb) copes with real ones.
//
// What is the price of not validating plain reads? Ann and Bob each check the other's account, and then withdraw from their own.

// %%
var skewed = bank(Snapshots::new,          // try Optimistic::new
        "read y, update x", "read x, update y").run(seconds(1));
readsAndWrites(skewed)

// %% [markdown]
// They write different keys, so both commit, and each has missed the other's write. In a serial order, the second would have seen the
// first one's withdrawal. This is **write skew**: a cycle of two `rw` arrows in the dependency graph. Now let's check random workloads.

// %%
var schemes = new LinkedHashMap<String, Supplier<Store>>();
schemes.put("no control", () -> new Store() {});
schemes.put("locking", Locking::new);
schemes.put("optimistic", Optimistic::new);
schemes.put("snapshots", Snapshots::new);
var checked = verdicts(schemes, Teller::new, 3,          // runs
        Model.SNAPSHOT_ISOLATION, Model.SERIALIZABLE);
checked

// %% [markdown]
// Locking and optimistic control pass both tests; snapshots pass only their own. *Try it:* delete rule 1, 2 or 3, and run the cells from
// there to here again. A ✓ turns into a ✗.

// %% [markdown]
// ## Your turn: a shard with wound-wait
//
// Write a shard that uses two-phase locking and wound-wait. Clients run transactions on two such shards. Each attempt at a transaction is a
// `Txn`: replies go to `txn.client()`, and `a.isOlderThan(b)` compares ages. `Txn`s sort oldest first, and a retry keeps its age.
//
// | you receive | you do |
// |---|---|
// | `Read(txn, key, forUpdate)` | grant a lock, now or later, by sending `Value(txn, key, value)` with the last committed value, a `long` that is `0L` at first |
// | `Prepare(txn, reads, writes)` | send `Prepared(txn)` if every `Read` in `reads` has been granted and its lock has been held ever since; otherwise `Aborted(txn)` |
// | `Commit(txn, time)` | apply that attempt's `writes`, each a `Write(key, value)`, and release its locks; ignore `time` |
// | `Abort(txn)` | release its locks, and drop its waiting read and its writes |
//
// An attempt sends one `Read` at a time and never the same one twice, but may read a key both with and without `forUpdate`. It prepares
// after all its reads, and writes only keys that it has read for update. The rules:
//
// 1. **Lock.** `a.conflictsWith(b)` tells whether two reads conflict. Conflicting locks are never held together. Every lock is held until
//    `Commit` or `Abort` arrives, or its attempt is wounded. After a vote of no, you may release its locks immediately.
// 2. **Wait** only while a conflicting lock belongs to an older or a prepared attempt, or an older attempt is waiting with a conflicting
//    read. In that last case a new lock *must* wait. Grant every other read before your handler returns, and use no timers.
// 3. **Wound** the younger, unprepared holders that are in a read's way: release all their locks, drop their waiting reads, and send them
//    `Aborted`. You may put that off while the read has to wait anyway, and you may also wound younger attempts that are waiting with a
//    conflicting read. Abort for no other reason, except a crash.
// 4. **An aborted attempt gets no more locks**, and no vote of yes. Ignore its requests, or answer `Aborted`. Messages take 1 to 10 ms and
//    are never lost or duplicated, but can overtake each other. A client may abort at any time before it commits, or pause for an hour.
// 5. **Shards crash** between handlers, and restart with empty fields in `start()`. Committed values must survive, and so must prepared
//    attempts with all their locks. You may forget everything else: clients give up on reads that were waiting, and no message is in flight
//    across a crash. Use `disk().write(name, value)`, `disk().sync()` and `disk().read(name, otherwise)`; a value may be a list or a map.
//
// The committed transactions must be serializable, and every transaction must commit within 100 attempts.
//
// Take the rules a few at a time, in five stages: **no conflicts** (the four messages, without locks), **lock and wait** (rules 1 and 2),
// **wound** (rule 3), **late requests** (rule 4) and **crashes** (rule 5). `start()` also runs when a shard first starts, so delete its
// `throw` now and leave it empty until the last stage.
//
// **Before you write any code**, try to answer these questions:
//
// - An `Abort` arrives for an attempt that you have never heard of. What must you do?
// - An attempt read x, your shard crashed, and now the attempt reads z and prepares. Why must you vote no?
// - After which messages can a waiting read become ready?

// %%
class MyShard extends Shard {
    final List<Read> locks = new ArrayList<>();
    final Map<Txn, Read> waiting = new TreeMap<>();       // oldest first
    final Map<Txn, Prepare> prepared = new TreeMap<>();
    final Set<Txn> aborted = new TreeSet<>();

    @Override protected void start() {
        // BEGIN SOLUTION
        prepared.putAll(disk().read("prepared", Map.<Txn, Prepare>of()));
        for (Prepare promise : prepared.values()) locks.addAll(promise.reads());
        // END SOLUTION
    }

    @Override protected void receive(NodeId from, Object msg) {
        // BEGIN SOLUTION
        switch (msg) {
            case Read read when !aborted.contains(read.txn()) -> waiting.put(read.txn(), read);
            case Prepare request when locks.containsAll(request.reads()) -> {
                prepared.put(request.txn(), request);
                save();
                send(from, new Prepared(request.txn()));
            }
            case Prepare request -> wound(request.txn());
            case Commit commit -> {
                for (Write write : prepared.get(commit.txn()).writes()) disk().write("value " + write.key(), write.value());
                release(commit.txn());
            }
            case Abort(Txn txn) -> {
                aborted.add(txn);
                release(txn);
            }
            default -> {}
        }
        // One pass is enough: a read wounds only younger attempts, whose turn comes later.
        for (Read read : List.copyOf(waiting.values())) if (waiting.containsKey(read.txn())) serve(read);
    }

    void serve(Read read) {
        Txn txn = read.txn();
        for (Read lock : List.copyOf(locks)) {
            if (lock.conflictsWith(read) && txn.isOlderThan(lock.txn()) && !prepared.containsKey(lock.txn())) wound(lock.txn());
        }
        if (locks.stream().anyMatch(read::conflictsWith)) return;
        if (waiting.values().stream().anyMatch(other -> other.conflictsWith(read) && other.txn().isOlderThan(txn))) return;
        waiting.remove(txn);
        locks.add(read);
        send(txn.client(), new Value(txn, read.key(), disk().read("value " + read.key(), 0L)));
    }

    void wound(Txn victim) {
        aborted.add(victim);
        send(victim.client(), new Aborted(victim));
        release(victim);
    }

    void release(Txn txn) {
        locks.removeIf(lock -> lock.txn().equals(txn));
        waiting.remove(txn);
        if (prepared.remove(txn) != null) save();
    }

    void save() {
        disk().write("prepared", new TreeMap<>(prepared));
        disk().sync();
        // END SOLUTION
    }
}

// %%
grade("50c-wound-wait", MyShard.class)

// %% [markdown]
// <details><summary>Our answers</summary>
//
// - Remember it. It has overtaken a `Read`, and if you granted that, no message would ever release the lock.
// - The crash erased its lock on x, so another transaction may have changed x since. Knowing the attempt is not enough: check every read.
// - After `Commit`, after `Abort`, and after a `Read` that wounds, since the victim loses its locks on other keys too. The simplest
//   design goes through all waiting reads, oldest first, after every message.
// </details>

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 6 · What contention costs
//
// **Contention** means that transactions compete for the same data. In the extreme, every client wants to update one row, once.

// %%
var herd = "10 optimistic clients need 55 attempts to update one row once each. "
        + "How many do 40 need?";
predict(herd, "", "about 100", "about 200", "about 800", "they never finish")

// %%
int hotRow(Supplier<Store> scheme, int clients) {
    return attempts(twoShards(scheme)
            .with(clients, () -> new Teller(List.of("update x").iterator()))
            .withoutFields().run(seconds(10)).orThrow());
}
hotRowChart(n -> hotRow(Optimistic::new, n), n -> hotRow(Locking::new, n),
        1, 5, 10, 20, 40)              // numbers of clients

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from a run with 40 clients
reveal(herd, roughly(hotRow(Optimistic::new, 40)))

// %% [markdown]
// In each round all the remaining clients read the same version, and only one wins. That makes N + (N − 1) + … + 1 attempts: 820 for 40
// clients.
//
// <!-- end of reveal -->
//
// With a lock, each client queues and runs once. Either way the time grows with N, but optimistic **work grows with N²**. The exact formula
// needs clients in lockstep. [Lesson 19b](../1-the-problem/19b-overload.ipynb) finds the same growth with random delays, and reduces the
// work with backoff and jitter.
//
// Most workloads lie between that and no conflict at all. Here eight clients run one transaction after another, each on three random keys.
// The fewer keys there are, the higher the contention.

// %%
int runMillis = 125;
double rate(Supplier<Store> scheme, boolean sorted, double keys, int updates) {
    var plans = new RandomPlans((int) keys, updates, sorted);
    var run = busy(scheme, Teller::new, plans, 1).run(ms(runMillis));
    return 1000.0 * commits(run) / runMillis;          // per second
}
Chart throughput(int updates, double... keys) {        // at least 3 keys, ascending
    return contentionChart(updates, runMillis)
        .line("snapshots", keys, k -> rate(Snapshots::new, false, k, updates))
        .line("optimistic", keys, k -> rate(Optimistic::new, false, k, updates))
        .line("locks in key order", keys, k -> rate(Locking::new, true, k, updates))
        .line("locks, 5–15 ms timeout", keys,
                k -> rate(() -> new Impatient(5, 15), false, k, updates));
}

// %%
knob("keys updated per transaction", 0, 3,
        updates -> throughput(updates, 4, 16, 64, 1000)).at(1)

// %% [markdown]
// Read the chart from right to left, and ignore small gaps: the runs are short. With 1,000 keys conflicts are rare, and every scheme
// commits about 900 transactions a second. With four keys, optimistic control and ordered locks both fall below 200: conflicting
// transactions have to take turns, whether they wait or retry. Snapshots manage about 300, because they ignore conflicts between a read and
// a write. Move the slider to 3, so that every key read is also written, and that advantage is gone.
//
// Locks with timeouts commit nothing at all in our run with four keys. Deadlocked transactions keep their locks while they wait, others
// pile up behind them, and each victim rejoins the jam immediately. Our model is kind to optimistic control, though: its shards compute in
// no time, so wasted attempts are free. On a busy server they take capacity from useful work.
//
// ### 7 · How real systems do it
//
// - **Spanner** uses two-phase locking with wound-wait for transactions that write, and snapshots without locks for those that only read.
// - **FoundationDB** is optimistic. A transaction reads a snapshot, and is rejected at commit if something that it read has changed.
// - **PostgreSQL** uses MVCC, with row locks for writers. After a second of waiting, by default, it looks for a deadlock, but only within
//   one server. Its serializable level is **serializable snapshot isolation** (SSI; see lesson 50b). It records an `rw` arrow when a read
//   skips a newer version, or a write hits a key that was read. Every cycle under snapshot isolation has two such arrows in a row. Even
//   such a pair causes an abort only once the writer at its end has committed, since that writer might still abort. SSI thus spares many
//   transactions that rule 2 would reject.
// - **VoltDB** runs one transaction at a time on each shard, so it needs no locks. That works if the data is in memory and transactions are
//   short *stored procedures*, which never wait for a client. Transactions across shards are much slower.
//
// Real queries also search, and a lock on existing rows does not stop the insertion of a new match, a *phantom*. So a serializable database
// must lock or validate the search condition. Testing such *predicate locks* is expensive, and most use a range of an index that covers it.
//
// All our schemes wait or abort. [Lesson 53](53-highly-available-transactions.ipynb) asks what is left if you may do neither.

// %% [markdown]
// ### The reading
//
// M. Kleppmann and C. Riccomini, [*Designing Data-Intensive Applications*](https://dataintensive.net/), second edition, chapter 8 (chapter
// 7 in the first): from snapshot isolation to serializable snapshot isolation. For each scheme, note who waits and who aborts.
//
// P. Bernstein and N. Goodman, [*Concurrency Control in Distributed Database Systems*](https://doi.org/10.1145/356842.356846), 1981,
// section 3: two-phase locking across sites, and how to prevent or detect its deadlocks.
//
// ### Five questions
//
// 1. Each shard runs a perfect deadlock detector on its own lock table. Which deadlocks remain?
// 2. Under wound-wait, one client's clock is a minute slow. What goes wrong?
// 3. Suppose that clients took their exclusive locks only during `Prepare`. Why would "wait for a prepared holder" be dangerous?
// 4. A report reads every key while short updates keep arriving. What happens under each of the three schemes?
// 5. Ten thousand people try to buy the same concert's tickets, counted in one row. Locking or optimistic control?
//
// <details><summary>Short answers</summary>
//
// 1. Those whose cycle has arrows on more than one shard.
// 2. Only fairness: its transactions look older, and wound others. All shards still agree on the order.
// 3. A younger transaction could be prepared on A and wait for an older one on B, while the older one waits for it on A. A would have to
//    ask the coordinator to abort it.
// 4. With locks, the report blocks the writers. With optimistic control, it may never pass validation. With a snapshot, it finishes and
//    disturbs no writer.
// 5. Locking: the buyers queue instead of repeating their work. They still go one at a time, so to be faster, split the counter.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | concurrency control | the mechanism with which a database isolates transactions that run at the same time |
// | two-phase locking | a transaction locks each key before it uses it, and takes no more locks once it has released one; in the usual variant, it holds all its locks until it commits or aborts |
// | wait-for graph | a graph with an arrow from each waiting transaction to each one that it waits for; a cycle is a deadlock |
// | wound-wait | a rule against deadlock: an older transaction aborts a younger one whose lock it needs, and a younger one waits for an older one |
// | optimistic concurrency control | transactions run without locks, and commit only if what they read has not changed |
// | starvation | one transaction keeps losing to others, and never finishes |
//
// ### Further
//
// - D. Rosenkrantz, R. Stearns, P. Lewis, *System level concurrency control for distributed database systems*, ACM TODS 3(2), 1978: the
//   origin of wound-wait and wait-die.
// - Give `Teller` a random, growing pause before each retry. How many attempts do 40 clients need now?
// - Let `Impatient` give up after 2 ms, and after 200 ms. What happens to its throughput?
// - Write wound-wait and wait-die as subclasses of `Locking`, and add them to the throughput chart. Which aborts more attempts?

// %% tags=["check"]
{
    assert commits(queue) == 2 && attempts(queue) == 2 : outcome(queue);
    assert commits(hung) == 0 && waits(hung).equals("A sees Bob → Ann (x); B sees Ann → Bob (y)") : waits(hung);
    assert hung.trace().ofKind(Kind.DELIVER).getLast().time() == ms(3).toNanos() : "the last message";
    Event bobsFirst = hung.trace().ofKind(Kind.SEND).stream().filter(e -> e.from().name().equals("Bob")).findFirst().get();
    assert commits(hung.delaying(bobsFirst.seq(), ms(5))) == 2 : "a delay";
    String upgrade = waits(bank(Locking::new, "read x, update x", "read x, update x").run(seconds(1)));
    assert upgrade.equals("A sees Ann → Bob (x), Bob → Ann (x); B sees no waiting") : upgrade;
    assert commits(restless) == 0 && attempts(restless) > 50 : outcome(restless);
    assert commits(bank(() -> new Impatient(10, 30), "update x, update y", "update y, update x").run(seconds(1))) == 2 : "random timeouts";

    assert Isolation.of(history(skewed)).verdict(Model.SERIALIZABLE) == Verdict.FAIL && attempts(skewed) == 2 : history(skewed);
    var validated = bank(Optimistic::new, "read y, update x", "read x, update y").run(seconds(1));
    assert commits(validated) == 2 && Isolation.of(history(validated)).verdict(Model.SERIALIZABLE) == Verdict.PASS : outcome(validated);
    // The first row is also Locking without rule 1.
    var marks = checked.text().lines().map(line -> line.replaceAll("[^✓✗]", "")).filter(line -> line.length() == 2).toList();
    assert marks.equals(List.of("✗✗", "✓✓", "✓✓", "✓✗")) : checked.text();

    var calm = bank(Snapshots::new, "update x, update y", "read a, read b, read c; read x, read y").run(seconds(1));
    Event toB = calm.trace().ofKind(Kind.SEND).stream().filter(e -> e.type().equals("Commit") && e.to().index() == 1).findFirst().get();
    assert Isolation.of(history(calm.delaying(toB.seq(), ms(20)))).verdict(Model.SNAPSHOT_ISOLATION) == Verdict.PASS : "rule 4";

    int forForty = hotRow(Optimistic::new, 40);
    assert hotRow(Optimistic::new, 10) == 55 && forForty == 820 && hotRow(Locking::new, 40) == 40 : forForty;
    double optimistic = rate(Optimistic::new, false, 4, 1), ordered = rate(Locking::new, true, 4, 1);
    assert optimistic < 200 && ordered < 200 && Math.abs(rate(Snapshots::new, false, 4, 1) - 300) < 15 : optimistic + ", " + ordered;
    assert rate(Snapshots::new, false, 4, 3) <= rate(Optimistic::new, false, 4, 3) : "no advantage if every key is written";
    assert rate(() -> new Impatient(5, 15), false, 4, 1) == 0 : "the jam";
    for (Supplier<Store> scheme : List.<Supplier<Store>>of(Snapshots::new, Optimistic::new, () -> new Impatient(5, 15))) {
        assert rate(scheme, false, 1000, 1) > 900 : "little contention";
    }
    assert rate(Locking::new, true, 1000, 1) > 900 : "little contention, with ordered locks";
}

// %% tags=["check"] without="RULE 2"
{
    var runs = judged(Optimistic::new, Teller::new, 2);
    assert runs.stream().anyMatch(run -> run.verdict(Model.SERIALIZABLE) == Verdict.FAIL) : "no validation";
}

// %% tags=["check"] without="RULE 3"
{
    var runs = judged(Optimistic::new, Teller::new, 2);
    assert runs.stream().anyMatch(run -> run.verdict(Model.SERIALIZABLE) == Verdict.FAIL) : "both are prepared";
}

// %% tags=["check"] without="RULE 4"
{
    var calm = bank(Snapshots::new, "update x, update y", "read a, read b, read c; read x, read y").run(seconds(1));
    Event toB = calm.trace().ofKind(Kind.SEND).stream().filter(e -> e.type().equals("Commit") && e.to().index() == 1).findFirst().get();
    var torn = history(calm.delaying(toB.seq(), ms(20)));
    assert Isolation.of(torn).verdict(Model.SNAPSHOT_ISOLATION) == Verdict.FAIL : torn;
}
