// %% [markdown] tags=["edition:6"]
// # 50b · Isolation levels
//
// **Do transactions act as if each ran alone?**
//
// Lesson 50 judged single reads and writes. When several belong together, you wrap them in a transaction so that you need not think about
// other clients. But with their default settings, the most widely used databases let two transactions interfere in ways that lose money.
// Here an account holds 100. Ann deposits 10, and at the same time Bob deposits 20. Each reads the balance, adds to it, and writes the
// result.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.IsolationFigures.*;
import static distsys.figures.TransactionBars.*;
import static distsys.figures.TransactionExample.*;
import distsys.algo.consistency.*;
import distsys.algo.store.*;
import distsys.algo.store.Customer.Habit;
import distsys.judge.check.Verdict;
import distsys.judge.check.map.ModelMap;
import distsys.judge.check.txn.Isolation;
import distsys.judge.check.txn.Model;
import distsys.model.Node;
import distsys.see.Timeline;
import distsys.trace.History;
import java.util.*;
import java.util.function.Supplier;

lesson("50b-isolation-levels")

// %% jupyter={"source_hidden": true}
// Drawing: a lost update
twoDeposits()

// %% [markdown]
// The database tells both that they have committed, so the balance should be 130. But Bob computed his 120 from a balance that was out of
// date by the time he wrote it. This is the lost update of lesson 00, and the transactions did not prevent it.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 35–60 min · the assigned reading 20 min |
// | **Needs** | [41](../4-consensus/41-commit-protocols.ipynb): transactions · [50](50-consistency-models.ipynb): histories and consistency models |
// | **Goals** | recognize how transactions interfere, and choose a setting that prevents it; explain how databases keep them apart; tell two models apart with a short history |
// | **Assumptions** | one database, whose clients' steps interleave in any order · no crashes, no network faults |
//
// ## 1 · Two deposits, and one disappears
//
// Did the database break its promise? In [lesson 41](../4-consensus/41-commit-protocols.ipynb), a transaction promised that all its writes
// take effect if it commits, and none if it aborts. Both deposits did that. Their trouble is that they got in each other's way, and keeping
// concurrent transactions apart is a separate promise, called **isolation**.
//
// What would perfect isolation look like? Had Ann gone first, Bob would have read 110. Had Bob gone first, Ann would have read 120. We
// would be happy with either order. But in our history, the record of what each client did and saw, both read 100, and no order explains
// that. So here is what we want:
//
// > A history is **serializable** if its committed transactions have the same results as if they had run one at a time, in some order.
//
// You can then think about one transaction at a time: if each keeps your data correct when it runs alone, so does any serializable
// history.
//
// The price is that the database has to make some transactions wait or abort, so databases also offer weaker **isolation levels**. A
// pattern such as the lost update, which could not occur if transactions ran one at a time, is called an **anomaly**. Each level is defined
// by the anomalies that it forbids.
//
// ## 2 · Which transaction must come first?
//
// With two transactions we could try both orders, but with a thousand we need a better test. A second story will lead us to one. Accounts
// a and b hold 50 each. Ann moves 10 from a to b, while Bob adds up the two balances. He reads a before her transfer, and b after it.

// %% jupyter={"source_hidden": true}
// Drawing: Bob's count, to drag across Ann's transfer
dragBob(List.of(TRANSFER), LATEST_COMMIT)

// %% [markdown]
// To the database, each account is a key (in SQL, a row). Bob has seen one key from before Ann's commit and another from after it, an
// anomaly called **read skew** (which has nothing to do with *clock skew*, the difference between two clocks). *Try it:* drag him to where
// his total is right, and see which arrow disappears.
//
// The arrows come from trying to put the two transactions in order. When Bob counts 110, he has seen the 60 that Ann wrote, so he must come
// *after* her. But his first read saw a 50 that she then replaced, so he must come *before* her. Each such constraint is a **dependency**.
// If we think of every committed write as creating a new **version** of its key, there are three kinds:
//
// | what happened | why A must come before B | name |
// |---|---|---|
// | A wrote a version, and B read it | otherwise that version would not exist yet | `wr` (write, read) |
// | A wrote a version, and B wrote the next one | otherwise A's would be the later version | `ww` (write, write) |
// | A read a version, and B wrote the next one | otherwise A would have seen B's version | `rw` (read, write) |
//
// The third kind, also called an *anti-dependency*, is easy to overlook, because it comes from what A did *not* see. Let's draw each
// committed transaction as a box, and each dependency as an arrow.

// %%
// Commas separate a transaction's steps, and | separates concurrent transactions.
var audit = Story.of("""
        bank: write a 50, write b 50
        Ann: read a 50, read b 50, write a 40, write b 60 | Bob: read a 50, read b 60
        """);
dependencies(audit, Model.SERIALIZABLE)

// %% [markdown]
// The grey arrows only say that the bank opened the accounts first. The red ones are the two that we found, and they form a *cycle*: a path
// that returns to its start. No order can respect all the arrows of a cycle.
//
// And if there is no cycle? Then some box has no incoming arrow. Run that transaction first, remove its box, and repeat, and every read
// will get the same version as before. That gives us our test: **if the graph has no cycle, the history is serializable**, provided that
// all reads returned committed versions.
//
// The two deposits fail this test too. Bob overwrote Ann's version, so he comes after her (`ww`). But he read the version that she
// replaced, so he comes before her (`rw`).
//
// ### Serializable does not mean recent
//
// Does a serializable database always show the latest commit? Ann pays a bill of 80. After her commit, Bob in customer support looks it up
// on a lagging replica, and finds no payment.

// %%
var unpaid = Story.of("""
        Ann: write paid 80
        Bob: read paid nothing
        """);
dependencies(unpaid, Model.STRICT_SERIALIZABLE, Model.SERIALIZABLE)

// %% [markdown]
// Ann would call this a bug, yet it is serializable. The definition asks only for *some* order, and "Bob, then Ann" explains everything.
//
// To rule it out, we need the upper arrow, `realtime`: if A finished before B began, A must come first. Serializability with this extra
// rule is **strict serializability**. It is lesson 50's linearizability, with the whole database in place of one register, and transactions
// as the operations.
//
// ### Your turn: tell two models apart
//
// We will call any rule about which histories are allowed a *model*, be it an isolation level or one of lesson 50's. The unpaid bill proves
// that two models differ, because it *keeps* (satisfies) one and *breaks* (violates) the other.
//
// Your method `history` gets the names of two models, `keeps` and `breaks`, and returns such a history as text. The first name is enough to
// tell the pairs apart, so begin with `return switch (keeps) { case "serializable" -> "…"; default -> ""; };` and add cases as you go.
//
// Use the notation of `Story.of` above, in which a transaction looks like `ann: read x nothing, write y 1`. Each line begins after the
// previous line has finished, so put concurrent transactions on one line, with `|` between them. Every key starts as `nothing`, and values
// are whole numbers. Never write the same value twice to a key, so that each read identifies its write. Use at most forty transactions.
//
// <details><summary>Optional: aborts, lists, and a way to test a history</summary>
//
// A `!` at the end of a transaction aborts it.
//
// You may make all keys lists. Then `append x 1` adds an element, and `read x [1, 2]` returns the whole list, which reveals the order of
// the writes.
//
// `modelMap(Story.of("…"))` shows which models a history satisfies. Ignore those that you have not met.
// </details>
//
// In stage 1, keep `serializable` and break `strict-serializable`. Work from the definitions, without looking back.

// %%
class MySeparations implements Separations {
    public String history(String keeps, String breaks) {
        // BEGIN SOLUTION
        return switch (keeps + ", not " + breaks) {
            // The stale read can be ordered first, but only against real time.
            case "sequential, not linearizable" -> "a: write x 1\nb: read x nothing\nb: read x 1";
            // Neither write depends on the other, so clients may disagree about
            // their order. No single order explains all the reads.
            case "causal, not sequential" -> "a: write x 1\nb: write x 2\nc: read x 1\nc: read x 2\nd: read x 2\nd: read x 1";
            // c sees an effect without its cause. PRAM allows that, because the
            // two writes come from different clients.
            case "pram, not causal" -> "a: write x 1\nb: read x 1\nb: write y 2\nc: read y 2\nc: read x nothing";
            // b reads no key twice, but sees a's writes out of order.
            case "monotonic-reads, not pram" -> "a: write x 1\na: write y 2\nb: read y 2\nb: read x nothing";
            // b goes back in time, but has no writes of its own to miss.
            case "read-your-writes, not monotonic-reads" -> "a: write x 1\nb: read x 1\nb: read x nothing";
            // The order b, a explains the read, but contradicts real time.
            case "serializable, not strict-serializable" -> "a: append x 1\nb: read x []";
            // Write skew: the writes do not conflict, so both commit. In a serial
            // order, one of the two would have seen the other.
            case "snapshot-isolation, not serializable" -> "a: read x [], append y 1 | b: read y [], append x 2\nc: read x [2], read y [1]";
            // b sees only committed data, but no snapshot has half of a's writes.
            case "read-committed, not snapshot-isolation" -> "a: append x 1, append y 2 | b: read x [], read y [2]";
            default -> "";
        };
        // END SOLUTION
    }
}

// %%
grade("50-separations", MySeparations.class)

// %% [markdown]
// ## 3 · The weak levels, one anomaly at a time
//
// How does a database prevent anomalies? Let's start with one that does nothing at all, and improve it. Ann and Bob both book the last
// seat, by writing their name to `seat` and then to `bill`. If both of Bob's writes fall between Ann's two, he gets the seat and she gets
// the bill. The trouble began when Bob overwrote a value that Ann had not yet committed, a **dirty write**.
//
// The traditional remedy is a lock on each key. Before Ann writes `seat`, she takes its *write lock* and holds it until her transaction
// ends, so Bob has to wait. That gives us the weakest level, **read uncommitted**. Its name is a warning: readers take no locks, so they
// can see a write that is later undone.

// %% jupyter={"source_hidden": true}
// Drawing: a dirty read
dirtyRead()

// %% [markdown]
// Bob has made a **dirty read**, which the next level, **read committed**, prevents too. Either a reader is shown the last committed value,
// or it takes a *read lock* for the moment of the read. Many readers can share that lock, but a reader and a writer must wait for each
// other.
//
// Is that enough? In the lost update and in the read skew, every value that was read had been committed, so read committed allows both.
// Its weakness is that a key can still change *after* you have read it. You can even read one key twice in a transaction and get two
// answers, a **non-repeatable read**.
//
// **Repeatable read** prevents lost updates, read skew and non-repeatable reads, by holding the read locks to the end too. Ann's transfer
// must now wait until Bob has his total. And the two deposits? Both hold a read lock on `cash`, so each must wait for the other before it
// can write. This is a **deadlock**. The database resolves it by aborting one of them, which can then try again, and no update is lost.
//
// ## 4 · Snapshot isolation
//
// Those read locks are costly. If Bob adds up a million accounts, no account that he has read can change until he has finished. Can we give
// him a correct total without making Ann wait?
//
// We can, if the database keeps old versions, which is called *multi-version concurrency control* (MVCC). It uses a counter as its clock,
// and labels each version with the time of its commit. After Ann's transfer, it holds this:
//
// | key | version of time 1 | version of time 2 |
// |---|---|---|
// | a | 50 | 40 |
// | b | 50 | 60 |
//
// Bob began at time 1, so he reads only from that column, however long he takes. The database as it was at that moment is his **snapshot**.
// Unlike the snapshot with which Raft shortens its log (lesson 45), it is not a saved copy, only a choice of versions. Add a rule for
// writers, and we have **snapshot isolation**:
//
// 1. **Begin.** The transaction notes the current time as its snapshot.
// 2. **Write.** The value goes into a private buffer. No other transaction can see it, so there are no dirty reads or writes.
// 3. **Read.** The transaction gets its own buffered write if there is one, and otherwise the newest version that is not later
//    than its snapshot.
// 4. **Commit.** If a key in the buffer has a version later than the snapshot, a concurrent transaction has written it first. The *first
//    committer wins*, so this one aborts. Otherwise the clock advances, and all buffered writes become versions with that same time.
//
// Here is such a database. It executes one step at a time, so nothing can interrupt a commit. The two lines that matter most are marked
// `RULE`.

// %%
class Database {
    static class Txn {
        int snapshot;                                  // the time at which it began
        Set<String> reads = new TreeSet<>();           // needed in section 6
        Map<String, Long> writes = new TreeMap<>();    // private until it commits
    }
    int clock;                                         // the time of the last commit
    // For each key, its versions: commit time -> value
    Map<String, TreeMap<Integer, Long>> versions = new TreeMap<>();

    Txn begin() {
        var txn = new Txn();
        txn.snapshot = clock;
        return txn;
    }
    void write(Txn txn, String key, long value) { txn.writes.put(key, value); }

    Long read(Txn txn, String key) {
        if (txn.writes.containsKey(key)) return txn.writes.get(key);
        txn.reads.add(key);
        var version = versionsOf(key).floorEntry(readTime(txn));   // at or before
        return version == null ? null : version.getValue();
    }
    int readTime(Txn txn) {
        int time = clock;                              // used only if you delete rule 1
        time = txn.snapshot;                           // RULE 1: read the snapshot
        return time;
    }
    boolean commit(Txn txn) {
        if (!mayCommit(txn)) return false;             // abort: drop the buffer
        clock++;
        txn.writes.forEach((key, value) -> versionsOf(key).put(clock, value));
        return true;
    }
    boolean mayCommit(Txn txn) {
        boolean conflict = changedSince(txn.snapshot, txn.writes.keySet());
        if (conflict) return false;                    // RULE 2: first committer wins
        return true;
    }
    boolean changedSince(int time, Set<String> keys) {
        return keys.stream().anyMatch(key -> versionsOf(key).higherKey(time) != null);
    }
    TreeMap<Integer, Long> versionsOf(String key) {
        return versions.computeIfAbsent(key, _ -> new TreeMap<>());
    }
}

// %% [markdown]
// Let's run Bob's count on it. You choose only when his steps happen. The database decides what each read returns, and who commits.

// %%
Driver<?> driver(Database db) {                        // calls db for each step
    return new Driver<>(db::begin, db::read, db::write, db::commit);
}
var snapshots = new IsolationLevel("snapshot isolation", () -> driver(new Database()));
dragBob(List.of(TRANSFER, DEPOSITS), LATEST_COMMIT, snapshots)

// %% [markdown]
// Look at Bob's second read. Ann has already committed 60, but he gets the 50 from his snapshot, so his total is right and neither of them
// had to wait. Wherever you drag him, there is no read skew, because all of Ann's writes share one commit time: a snapshot contains all of
// them or none.
//
// Now switch to the deposits. A snapshot alone would not save them, since both still read 100. That is what rule 2 is for: Bob's commit
// finds a version of `cash` that is later than his snapshot, so he aborts. His application must run the whole transaction again. Drag him
// past Ann's commit, and you see that second attempt read 110 and write 130.
//
// *Try it:* delete one `RULE` line, and run the cells from `Database` onwards. Which anomaly returns?
//
// <details><summary>Answer</summary>
//
// Without rule 1, read skew returns. Without rule 2, the lost update does.
// </details>
//
// ### Stage 2: snapshots
//
// Add a history that keeps `read-committed` and breaks `snapshot-isolation`. What can a transaction that sees only committed values still
// get wrong? The pictures interleave steps, but our notation does not. As in stage 1, write each transaction in one piece, with a result
// for every read and no `commit`. Two that overlap look like this: `Ann: read x nothing | Bob: write y 1`.

// %%
grade("50-separations", MySeparations.class)

// %% [markdown]
// ## A good place for a break
//
// You can now find the cycle behind an anomaly, and have seen locks and snapshots prevent several. The second sitting asks what it takes
// to prevent them all, and what real databases provide.
//
// ## 5 · Two careful operators
//
// Snapshot isolation has stopped every anomaly so far. Is it serializable, then?
//
// Two servers are up, and at least one must stay up. Ann wants to take s1 down for maintenance, and Bob s2. The database holds a 1 for each
// server that is up. Both operators are careful: in one transaction, each reads the state of both servers, sees that the other server is
// up, and only then writes 0.

// %%
var question = "Snapshot isolation: each operator checks both servers, "
        + "then takes a different one down. How many commit?";
predict(question, "", "neither", "only the first", "both")

// %% [markdown]
// ### The operators, on our database
//
// Each operator reads s1 and s2, and writes 0 only if the other's server is up. As the picture starts, both read before either commits.

// %% jupyter={"source_hidden": true}
// Drawing: the two operators, under snapshot isolation
dragBob(List.of(OPERATORS), snapshots)

// %% [markdown]
// Drag Bob to either side, until one of the operators notices the other. Then return to our question: if both read before either commits,
// how many of them commit?

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from that history
reveal(question, whoCommits(overlapping(OPERATORS, snapshots)))

// %% [markdown]
// Unless one commits before the other reads, both take their servers down. Rule 2 sees no conflict, because it compares only the keys that
// transactions *write*, and these differ. But look at the red arrows: each operator changed the very value on which the other had based the
// decision. So snapshot isolation is not serializable.
//
// <!-- end of reveal -->
//
// When two transactions write different keys, and each overwrites a value that the other has read, we get a cycle of two `rw` arrows. This
// is **write skew**. It threatens any rule that spans several keys, such as "the sum of these accounts must not be negative".
//
// ### Stage 3: beyond snapshots
//
// Add a history that keeps `snapshot-isolation` and breaks `serializable`. Every read must fit its transaction's snapshot, and no two
// concurrent transactions may write the same key. Can you do it in four steps?

// %%
grade("50-separations", MySeparations.class)

// %% [markdown]
// ## 6 · How to be serializable
//
// The simplest way to prevent write skew is really to run one transaction at a time, which works if all of them are short. But suppose that
// they must overlap, and Ann wants to change a key that Bob has read. The database can let her go ahead and perhaps abort Bob later, or
// make her wait.
//
// ### Validate the reads
//
// Bob took his server down on the strength of a read that was out of date by the time he committed. So let's check a transaction's reads at
// its commit, just as we check its writes. This is called *optimistic concurrency control*, because it lets everyone go ahead in the hope
// that there will be no conflict.

// %%
class Validating extends Database {
    @Override boolean mayCommit(Txn txn) {
        if (txn.writes.isEmpty()) return true;         // it has only read
        boolean outdated = changedSince(txn.snapshot, txn.reads);
        if (outdated) return false;                    // RULE 3: validate the reads
        return super.mayCommit(txn);
    }
}

// %%
var validated = new IsolationLevel("serializable", () -> driver(new Validating()));
dragBob(List.of(OPERATORS, TRANSFER, DEPOSITS), LATEST_COMMIT, snapshots, validated)

// %% [markdown]
// Bob aborts, because s1 has changed since he read it, and so s2 stays up. *Try it:* at each level, which stories can you drag into a
// cycle?
//
// With validation, there are none. A writer that passes the test would have read the same values at the moment of its commit, so it might
// as well have run entirely at that moment. A transaction that only reads has in effect run at the moment of its snapshot. Sort the
// transactions by those moments, and you have the one-at-a-time order.
//
// No reader has to wait, but frequent conflicts mean many retries. Some of them are needless, because we abort for a single `rw` arrow,
// which is not yet a cycle. A refinement, [serializable snapshot isolation](#Serializable-snapshot-isolation) (SSI), has fewer needless
// aborts, though still some.
//
// ### The catch: phantoms
//
// Our argument assumed that every read names its key, but real queries also *search*. Ann and Bob each look for bookings of a meeting room,
// find none, and insert one under a new key.

// %% jupyter={"source_hidden": true}
// Drawing: a phantom
roomBookedTwice()

// %% [markdown]
// Each search missed the other's row, so this is write skew again. Yet `Validating` would allow it: the searches found no keys, so there is
// nothing to validate. A row like Ann's, whose insertion, change or deletion alters the result of another transaction's search, is a
// **phantom**.
//
// Repeatable read fails in the same way, since it cannot lock a row that does not exist yet. To be serializable, a database must therefore
// lock or validate the search condition itself, usually as a range of keys: "all keys that begin with `room/`".
//
// ### Two-phase locking
//
// The other choice was to make the writer wait. Take repeatable read, and let it lock the ranges that it searches as well as the keys. A
// transaction then acquires locks while it works, and releases them all when it ends. Because it never acquires a lock after releasing one,
// this is called **two-phase locking** (2PL). Don't confuse it with two-phase commit, which makes several servers agree on whether a
// transaction commits.
//
// Why is it serializable? Every arrow A → B comes from two accesses whose locks conflict, so B could get its lock only after A had
// committed. All arrows therefore point from an earlier commit to a later one, and cannot form a cycle. Since `realtime` arrows point the
// same way, it is even strictly serializable. With two-phase commit, that also holds across shards, without any clocks.
//
// The cost is that readers and writers block each other. Our two operators would both hold read locks on both servers and deadlock, so one
// of them would be aborted.
//
// ## 7 · What does your database provide?
//
// Here are all our levels together. From first to last they mostly get stronger, but compare repeatable read with snapshot isolation. The
// first stops the two operators, and the second does not. On the other hand, if Bob repeats his search after Ann's commit, only a snapshot
// keeps her booking from suddenly appearing. So neither level implies the other.
//
// | anomaly | read uncommitted | read committed | repeatable read (with locks) | snapshot isolation | serializable |
// |---|---|---|---|---|---|
// | dirty write | prevented | prevented | prevented | prevented | prevented |
// | dirty read | **possible** | prevented | prevented | prevented | prevented |
// | non-repeatable read, read skew | **possible** | **possible** | prevented | prevented | prevented |
// | lost update | **possible** | **possible** | prevented | prevented | prevented |
// | write skew on existing keys | **possible** | **possible** | prevented | **possible** | prevented |
// | phantom in a repeated search | **possible** | **possible** | **possible** | prevented | prevented |
// | write skew through phantoms | **possible** | **possible** | **possible** | **possible** | prevented |
//
// Can you just ask for the column that you need? Unfortunately, SQL's names for the levels mean different things in different products.
// Here is what Martin Kleppmann's test suite [Hermitage](https://github.com/ept/hermitage) found. A ★ marks the default, and none of the
// four defaults prevents our lost update.
//
// | you ask for | PostgreSQL | MySQL (InnoDB) | Oracle | SQL Server |
// |---|---|---|---|---|
// | `READ COMMITTED` | ★ read committed | read committed | ★ read committed | ★ read committed |
// | `REPEATABLE READ` | snapshot isolation | ★ snapshot reads, but lost updates are possible | not offered | repeatable read |
// | `SERIALIZABLE` | serializable (SSI) | serializable (2PL) | snapshot isolation | serializable (2PL) |
//
// So look through your code for transactions that read something and then decide what to write. True serializability protects them, if
// every transaction uses it. At a weaker level, each story has its own remedy. Either way, be ready to retry after an abort.
//
// - **The deposits write the key that they read.** Let the database do the arithmetic, with `SET cash = cash + 10`. Or read with
//   `SELECT … FOR UPDATE`, which also takes the row's write lock.
// - **The operators write different keys.** Lock all the rows that they read.
// - **The bookings rely on a search finding nothing.** Add a *unique constraint*, so that the database itself rejects a second row for the
//   same room and hour. Or *update* one agreed row, such as the room's, before searching, so that the two bookings write the same key.
//   Under snapshot isolation, merely locking that row would not do. Bob would wait for the lock, but then search his old snapshot, and
//   since the row has not changed, he would not abort.
//
// ### Stage 4: weaker orders
//
// A replicated database must also say what its copies let you see, so the last two stages return to the models of
// [lesson 50](50-consistency-models.ipynb). Use single reads and writes, without commas. In each model, a read returns the last write to
// its key in some order:
//
// | model | whose order? | what the order must respect |
// |---|---|---|
// | `linearizable` | one for all clients | real time |
// | `sequential` | one for all clients | each client's own sequence |
// | `causal` | one per client, of all writes and its own reads | each client's own sequence, each write before the reads that returned it, and chains of these |
// | `pram` | one per client, of all writes and its own reads | each client's own sequence |
//
// Add three histories:
//
// - Keep `sequential` and break `linearizable`.
// - Keep `causal` and break `sequential`.
// - Keep `pram` and break `causal`.

// %%
grade("50-separations", MySeparations.class)

// %% [markdown]
// ### Stage 5: session guarantees
//
// With *read your writes*, a client never misses its own write. With *monotonic reads*, a client that has read a value never reads an
// older one from that key. `nothing` is the oldest, and of one client's writes the later is newer; writes by different clients may have
// come in either order.
//
// Add a history that keeps `monotonic-reads` and breaks `pram`, and one that keeps `read-your-writes` and breaks `monotonic-reads`.

// %%
grade("50-separations", MySeparations.class)

// %% [markdown]
// ## What to remember
//
// - Serializable means as if one at a time, which holds if reads see only committed data and the dependencies have no cycle. Strict
//   serializability also respects real time.
// - Snapshot isolation prevents read skew and lost updates without making readers wait, but allows write skew.
// - To be serializable, a database must lock or validate what transactions *read*, searches included. Most don't by default.
//
// Test yourself:
//
// 1. Transaction A reads x. B then writes x and commits. A then writes y and asks to commit. Would that be serializable? Does a database
//    allow it if it checks at commit that nothing A read has changed?
// 2. Two transactions each check that two servers are up, and each then marks a different one as down. With only snapshot isolation, how
//    can you keep one server up?
// 3. A report reads every account for an hour. What happens to deposits under two-phase locking, and with snapshots?
//
// <details><summary>Answers</summary>
//
// 1. It is serializable, in the order A, B. The database aborts A anyway, because x has changed.
// 2. Let both also write one common key, so that only the first can commit. This is called *materializing the conflict*.
// 3. With locks, a deposit to an account that the report has read waits until the report ends. With snapshots it goes ahead, and the
//    database keeps the old version.
// </details>

// %% [markdown]
// ## The reading
//
// Jepsen, [*Consistency Models*](https://jepsen.io/consistency/models), again. This is optional. Read the pages for the left half of the map, from
// *strict serializable* downwards, and look for three things:
//
// 1. Where do the two halves of the map meet, and why there?
// 2. Why does no arrow join repeatable read and snapshot isolation?
// 3. Which two levels just above read committed are missing from our table, and what does each add to it?
//
// Add each level to your glossary from lesson 50, in one sentence that uses the word *transaction*.

// %% [markdown]
// ## The next problem
//
// You now have names for what a store can promise, both about its copies and about its transactions. Each time, the strongest promise made
// a client wait or try again. On one machine, that wait is short. But put the copies on different continents, and cut the cable between
// them. Must a client still wait, or could a cleverer protocol answer it? [Lesson 52](52-cap-and-pacelc.ipynb) asks **what it costs to
// make many copies behave like one.**
//
// The route `production` turns instead to a database whose server fails. Who may take over, and how is the old one stopped? That is the
// question of [lesson 26](../2-filesystems/26-replication-and-failover.ipynb).

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Write your own schedule
//
// The order of all transactions' steps is called a *schedule*. Here are the two operators as one. Change it, or add a third client, and the
// database will decide what each read returns and who commits.

// %%
History play(Database db, String schedule) { return driver(db).play(schedule); }
StateTimeline showSchedule(Database db, String schedule) {
    return driver(db).draw(schedule, db.versions);
}

// %%
var maintenance = """
        setup: write s1 1, write s2 1, commit
        Ann: read s1, read s2
        Bob: read s1, read s2
        Ann: write s1 0, commit
        Bob: write s2 0, commit
        """;
var skew = play(new Database(), maintenance);      // the resulting history
showSchedule(new Validating(), maintenance)

// %% [markdown]
// ### More about graphs, snapshots and locks
//
// Textbooks call the graph of section 2 a *precedence graph*, and a history without a cycle *conflict serializable*. The versions of each
// key form a sequence that starts with `nothing`, so a read that finds nothing has an `rw` arrow to the key's first writer. A search
// condition is also called a *predicate*.
//
// Our `Database` always starts a transaction from the newest snapshot, but snapshot isolation also allows an older one. (Unlike Raft's,
// such a snapshot replaces no log.) A real database needs short internal locks to make a commit indivisible, and deletes the versions that
// no snapshot needs.
//
// Two-phase locking demands only that a transaction acquires locks in its first phase, and releases them in its second. The usual variant,
// which holds all locks to the end as in section 6, is called *strong strict* 2PL.
//
// ### Read uncommitted: no dirty writes
//
// Ann and Bob both try to book the last seat. Each writes their number to `seat` and to `bill`. Suppose that a transaction may overwrite a
// value that another has not yet committed. This is a **dirty write**, and steps 2 and 4 are examples.

// %% jupyter={"source_hidden": true}
// Drawing: dirty writes, step by step
dirtyWrites()

// %% [markdown]
// For the graph, the checker needs the order of the versions, so we let each write append to a list. Eve's read then shows all versions of
// a key, and only the last one is its current value.

// %%
var booking = Story.of("""
        ann: append seat 1, append bill 1 | bob: append seat 2, append bill 2
        eve: read seat [1, 2], read bill [2, 1]
        """);
dependencies(booking, Model.READ_UNCOMMITTED)

// %% [markdown]
// Bob wrote the seat last, and Ann the bill: a cycle of `ww` arrows alone.
//
// Dirty writes also break aborts. Many databases undo a write by restoring the value that it replaced, its *before-image*. Suppose that Ann
// aborts after step 2. Restoring her before-image, an empty seat, would erase Bob's write. But if the database leaves the seat alone and
// Bob aborts too, his before-image brings back Ann's aborted 1.
//
// So even the weakest level, **read uncommitted**, forbids dirty writes, by holding each write lock until the transaction ends. Bob must
// then wait at step 2 until Ann has committed or aborted.
//
// ### Read committed: no dirty reads
//
// At read uncommitted, readers take no locks, so they can see a write that has not been committed: the dirty read of section 3.

// %% [markdown]
// **Read committed** adds the rule that a transaction sees only committed data: never an aborted write, or an intermediate value that its
// writer later replaced. A reader either takes a read lock just for the moment of the read, and so waits for the writer to finish, or is
// shown the last committed value.
//
// Now a value can be read or overwritten only after its writer has committed. So `wr` and `ww` arrows point from an earlier commit to a
// later one, and cannot form a cycle by themselves. But a key can still change *after* you have read it, so cycles with `rw` arrows
// remain. All the stronger levels restrict these.
//
// ### Repeatable read: what you have read stays as it is
//
// Read committed allows the lost update of section 1 and the read skew of section 2. It also allows a **non-repeatable read**: Bob finds a
// seat free, looks again in the same transaction, and gets a different answer.

// %% jupyter={"source_hidden": true}
// Drawing: a non-repeatable read, step by step
nonRepeatableRead()

// %% [markdown]
// His first read puts him before Ann (`rw`), and his second after her (`wr`). The cure is to hold the lock on *every* key read until the
// transaction ends. Ann must then wait for Bob, here and in the transfer of section 2, so read skew is gone too. In section 1, both hold a
// read lock on `cash`, so each must wait for the other in order to write. This is a **deadlock**. The database resolves it by aborting one
// of them, which can then try again, and no update is lost.
//
// This level, **repeatable read**, forbids every cycle of dependencies on individual keys. It falls short of serializability only for
// searches, such as "all bookings of this room", as section 6 showed.
//
// All these levels hold write locks to the end. In a database that uses locks, only the read locks differ:
//
// | level | lock on a key that was read | lock on a search |
// |---|---|---|
// | read uncommitted | none | none |
// | read committed | during the read | during the search |
// | repeatable read | to the end | during the search |
// | serializable | to the end | to the end |
//
// ### The double booking, in code
//
// Here is the phantom of section 6 on our validating database.

// %%
long bookings(Database db, Database.Txn txn) {       // search for keys "room/…"
    return db.versions.keySet().stream().filter(key -> key.startsWith("room/"))
            .filter(key -> db.read(txn, key) != null).count();
}
var rooms = new Validating();
Database.Txn ann = rooms.begin(), bob = rooms.begin();
if (bookings(rooms, ann) == 0) rooms.write(ann, "room/ann", 1);
if (bookings(rooms, bob) == 0) rooms.write(bob, "room/bob", 1);
rooms.commit(ann);
rooms.commit(bob);
System.out.println("Bookings of the room: " + bookings(rooms, rooms.begin()));

// %% [markdown]
// ### Try it in PostgreSQL
//
// You can lose Ann's deposit in PostgreSQL with two `psql` sessions. First run
// `CREATE TABLE account AS SELECT 100 AS cash;` to get a table with one row.
//
// | step | Ann's session | Bob's session |
// |---|---|---|
// | 1 | `BEGIN;` | `BEGIN;` |
// | 2 | `SELECT cash FROM account;` returns 100 | |
// | 3 | | `SELECT cash FROM account;` returns 100 |
// | 4 | `UPDATE account SET cash = 110;` | |
// | 5 | | `UPDATE account SET cash = 120;` waits for Ann's write lock |
// | 6 | `COMMIT;` | the update goes ahead |
// | 7 | | `COMMIT;` leaves a balance of 120 |
//
// Reset the balance, and start both sessions with `BEGIN ISOLATION LEVEL REPEATABLE READ;`. At step 6, Bob now gets the error
// `could not serialize access due to concurrent update`. That is our rule 2, which PostgreSQL checks at the write rather than the commit.
//
// ### The map of models
//
// Here are all sixteen models of both lessons, with the write skew of section 5 marked on them.

// %%
modelMap(skew)

// %% [markdown]
// An arrow means *implies*, so violations (red crosses) spread upwards. The isolation levels are on the left, and the models of lesson 50
// on the right. The two question marks mean that this history cannot tell: our checker tests those models only on single operations.
// The next section explains the two levels just above read committed.
//
// ### Two levels between read committed and repeatable read
//
// #### Monotonic atomic view: no half-visible commits
//
// In one transaction, Ann stores an order and its bill. They are on different servers, and her commit reaches the order's server first.
// Bob finds the order, and *afterwards* finds no bill.
//
// The read locks of section 3 make this impossible: Ann's write lock stays on the bill until her commit arrives there, so Bob would wait.
// It happens if readers take no locks, and each server shows them the last value that it knows to be committed.

// %% jupyter={"source_hidden": true}
// Drawing: a half-visible commit, step by step
halfVisibleCommit()

// %%
var halfSeen = Story.of("""
        ann: write order 1, write bill 80 | bob: read order 1, read bill nothing
        """);
dependencies(halfSeen, Model.MONOTONIC_ATOMIC_VIEW, Model.READ_COMMITTED)

// %% [markdown]
// Bob read nothing uncommitted, but he saw half of a commit. **Monotonic atomic view** is read committed with one more rule: once a
// transaction has seen one write of another, it sees all of them from then on.
//
// *Try it:* swap Bob's two reads. The verdict changes to "yes", because Ann may simply have committed between them. The wrong total in
// section 2 is of that kind, so this level prevents only some read skew.
//
// In Hermitage's tests, `READ COMMITTED` provides this level in all four products of section 7.
//
// #### Cursor stability: no lost update on the current row
//
// Here are the two deposits of section 1 as a graph. The list holds the successive *balances*, and only the last one counts:
// it is 120, and should have been 130.

// %%
var lostUpdate = Story.of("""
        bank: append cash 100
        ann: read cash [100], append cash 110 | bob: read cash [100], append cash 120
        eve: read cash [100, 110, 120]
        """);
dependencies(lostUpdate, Model.CURSOR_STABILITY, Model.READ_COMMITTED)

// %% [markdown]
// Bob missed Ann's write (`rw`), and then overwrote it (`ww`). **Cursor stability** is read committed with a different extra rule: the row
// that you are working on cannot change between your read and your write. A *cursor* is SQL's pointer to that row, and the read lock stays
// until the cursor moves on. Our checker treats every read followed by a write of the same key in this way; a real database protects only
// reads made through a cursor.
//
// Neither of these two levels implies the other. Monotonic atomic view allows the lost update, in which no commit is half visible. Cursor
// stability allows the missing bill, because Bob wrote nothing.
//
// Both allow the non-repeatable read of section 3, which repeatable read and snapshot isolation forbid.

// %%
var twice = Story.of("""
        ann: append seat 1 | bob: read seat [], read seat [1]
        """);
dependencies(twice, Model.REPEATABLE_READ, Model.CURSOR_STABILITY,
        Model.MONOTONIC_ATOMIC_VIEW)

// %% [markdown]
// ### Serializable snapshot isolation
//
// Validation aborts a writer for a single `rw` arrow to a committed transaction, although one arrow is no cycle. Can we abort less often?
// We can, because under snapshot isolation **every cycle contains two `rw` arrows in a row**. To see why, look at what an arrow from A to
// B says about time:
//
// - `wr` or `ww`: A committed before B began. Otherwise B's snapshot would not contain A's write, or rule 2 would have aborted B.
// - `rw`: A began before B committed. Otherwise A's snapshot would have contained B's write.
//
// Now take any cycle. Let C be its first transaction to commit, and look at the two arrows that lead to it: A → B → C. (In write skew, A
// and C are both Ann.)
//
// 1. B → C cannot be `wr` or `ww`, because B would then have committed before C. So it is `rw`, and B began before C committed.
// 2. If A → B were `wr` or `ww`, A would have committed before B began, and so before C committed. But C was the first. So A → B is `rw`
//    too.
//
// **Serializable snapshot isolation** (SSI) uses this fact. It runs snapshot isolation, and records which keys and ranges each transaction
// reads, without blocking any writer. From these records it finds the `rw` arrows between concurrent transactions. If a transaction has
// both an incoming and an outgoing one, SSI aborts one of the transactions involved.
//
// Every cycle needs two such arrows in a row, so no cycle can form. Two arrows are not always part of a cycle, so some aborts are still
// unnecessary. As with all optimistic methods, frequent conflicts mean many retries. PostgreSQL's serializable level works this way.
//
// The same fact shows that snapshot isolation forbids the **long fork**, in which two readers see two independent writes in opposite
// orders. It can happen if each reader takes its snapshot at a different replica.

// %%
var longFork = Story.of("""
        ann: write x 1 | bob: write y 2
        eve: read x 1, read y nothing | dan: read x nothing, read y 2
        """);
dependencies(longFork, Model.SNAPSHOT_ISOLATION, Model.MONOTONIC_ATOMIC_VIEW)

// %% [markdown]
// The cycle has two `rw` arrows, but not in a row. Our database cannot produce it: all snapshots come from one sequence of commits, so a
// later snapshot contains everything that an earlier one does.
//
// ### Testing our databases
//
// Do our arguments hold beyond the schedules that we chose? In these random schedules, three clients each run four transactions on two
// keys. The first column is `Database` without rules 1 and 2: it reads the latest commit and never aborts, much like PostgreSQL's read
// committed.

// %%
class NoRules extends Database {
    @Override int readTime(Txn txn) { return clock; }
    @Override boolean mayCommit(Txn txn) { return true; }
}

// %%
var databases = new LinkedHashMap<String, Function<String, History>>();
databases.put("no rules", schedule -> play(new NoRules(), schedule));
databases.put("Database", schedule -> play(new Database(), schedule));
databases.put("Validating", schedule -> play(new Validating(), schedule));
var tested = compared(databases, 30, Model.READ_COMMITTED, Model.MONOTONIC_ATOMIC_VIEW,
        Model.CURSOR_STABILITY, Model.SNAPSHOT_ISOLATION, Model.SERIALIZABLE);
tested

// %% [markdown]
// Without its rules, the database still provides monotonic atomic view. With them it provides snapshot isolation, and only validation
// makes it serializable. Three clients on two keys conflict far more often than a typical application does. There the same
// anomalies are rare, and so they tend to survive testing.
//
// ### The SQL standard, and Adya's names
//
// Why do the products disagree? They take their four names from the ANSI SQL standard, which lists only three anomalies:
//
// | level | dirty read | non-repeatable read | phantom in a repeated search |
// |---|---|---|---|
// | `READ UNCOMMITTED` | allowed | allowed | allowed |
// | `READ COMMITTED` | forbidden | allowed | allowed |
// | `REPEATABLE READ` | forbidden | forbidden | allowed |
// | `SERIALIZABLE` | forbidden | forbidden | forbidden |
//
// Berenson and others showed in 1995 that this list is incomplete and ambiguous. It omits dirty writes. And taken literally, it misses
// lost updates, read skew and write skew, in which no transaction reads anything twice. Snapshot isolation passes the last row, although
// it is not serializable, which the standard separately demands of that level.
//
// They proposed a broader reading, such as "no transaction may write a key that an unfinished transaction has read". But that just
// describes locking. It rejects Bob's snapshot reads in section 4, which were perfectly serializable. So Atul Adya (1999) defined the
// levels by the dependency graph, which depends on what transactions saw and not on how the database works. We have used his method
// throughout, and test reports such as Jepsen's use his names:
//
// | anomaly | what is in the graph | Adya's name | the weakest levels that forbid it |
// |---|---|---|---|
// | writes mixed up by dirty writes | a cycle of `ww` | G0 | read uncommitted |
// | dirty read | a read of an aborted or an intermediate write; a cycle of `ww` and `wr` | G1a, G1b; G1c | read committed |
// | lost update | a cycle of `ww` and one `rw`, on one key | G-single | cursor stability (through a cursor), snapshot isolation |
// | non-repeatable read, read skew | a cycle of `wr` and one `rw` | G-single | repeatable read, snapshot isolation |
// | write skew | a cycle of two `rw` on keys | G2-item | repeatable read |
// | write skew through phantoms | the same, with `rw` on searches | G2 | serializable |
//
// In general, G2 is any cycle with at least one `rw`, G2-item is such a cycle on keys, and G-single has exactly one `rw`. Forbid G0, G1
// and G2, and no cycle is left: that is serializability.
//
// G0 is the harmful outcome of dirty writes, not the dirty write itself. If Bob overwrites both of Ann's uncommitted values and both
// commit, there are dirty writes but no cycle.
//
// ### Six questions
//
// 1. Two transactions each read a counter and write it back, increased by 1. What happens at read committed, and under snapshot isolation?
// 2. Why does a transaction that only reads never abort in `Database`?
// 3. Your database offers only snapshot isolation. How can Ann and Bob keep one server up?
// 4. Why does locking every row that a search returns not prevent a double booking?
// 5. Which isolation levels does the long fork satisfy?
// 6. Your store is serializable. A customer pays, reloads the page, and the bill is still shown as unpaid. Has the store broken its
//    promise?
//
// <details><summary>Short answers</summary>
//
// 1. At read committed, both may commit, and one increment is lost. Under snapshot isolation, if they overlap, the second to commit
//    aborts.
// 2. Its buffer is empty, so rule 2 finds no conflict, and the versions in its snapshot never change.
// 3. Let both transactions also write one common key. Rule 2 then aborts the second. This is called *materializing the conflict*.
// 4. The conflicting row does not exist yet. The lock has to cover the search condition.
// 5. Monotonic atomic view, cursor stability and everything below them; not snapshot isolation, and not repeatable read.
// 6. No. Serializability allows an order in which the reload comes first. The customer wanted strict serializability, or at least read
//    your writes.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | isolation level | a consistency model for transactions, defined by the anomalies that it forbids |
// | serializable | transactions look as if they had run one after another |
// | strict serializable | serializable, in an order that agrees with real time |
// | snapshot isolation | each transaction reads from a snapshot of one moment; if two concurrent transactions write the same key, at most one of them commits |
// | anti-dependency, `rw` | an edge from the transaction that read a version to the one that wrote the next version |
// | G2 | a cycle of transactions with at least one anti-dependency |
// | read skew | a transaction sees one key from before another transaction's commit, and another key from after it |
// | write skew | two concurrent transactions write different keys, and each has read the key that the other writes: a cycle of two anti-dependencies |
// | phantom | a row whose insertion, change or deletion alters the result of another transaction's search |
// | two-phase locking | a transaction locks each key before it uses it, and takes no more locks once it has released one; in the usual variant, it holds all its locks until it commits or aborts |
//
// ### Further
//
// - H. Berenson and others, *A critique of ANSI SQL isolation levels*, SIGMOD 1995.
// - A. Adya, *Weak consistency*, PhD thesis, MIT 1999: where G0, G1 and G2 come from.
// - M. Cahill, U. Röhm, A. Fekete, *Serializable isolation for snapshot databases*, SIGMOD 2008.
// - K. Kingsbury, P. Alvaro, *Elle: inferring isolation anomalies from experimental observations*, PVLDB 14(3), 2020: how a checker finds
//   the cycles in a real database's history.
// - P. Bailis and others, *Highly available transactions: virtues and limitations*, VLDB 2014: which levels stay available in a partition.
//   That is lesson 53.
// - M. Kleppmann, *Designing Data-Intensive Applications*, first edition, chapter 7.
// - Make `Validating` catch the phantom: record the prefix of each search, and check at commit whether any key with that prefix has
//   changed.

// %% tags=["check"]
String auditSteps = """
        setup: write a 50, write b 50, commit
        Bob: read a
        Ann: read a, read b, write a 40, write b 60, commit
        Bob: read b, commit
        """, depositSteps = """
        setup: write cash 100, commit
        Ann: read cash
        Bob: read cash
        Ann: write cash 110, commit
        Bob: write cash 120, commit
        """;

// %% tags=["check"]
{
    var picture = dragBob(List.of(OPERATORS, TRANSFER, DEPOSITS), LATEST_COMMIT, snapshots, validated).states();
    var says = new ArrayList<List<String>>();                // for each story and level, the captions from left to right
    for (int story : picture.controls(picture.start()).get(0).targets()) for (int level : picture.controls(story).get(1).targets()) {
        says.add(picture.controls(level).get(2).targets().stream().map(state -> picture.caption(state).text()).toList());
    }
    var marks = says.stream().map(row -> row.stream().map(text -> text.substring(0, 1)).collect(Collectors.joining())).toList();
    String never = "✓✓✓✓✓✓✓✓✓", ifOverlapping = "✓✓✗✗✗✗✓✓✓";
    assert marks.equals(List.of(ifOverlapping, ifOverlapping, never, "✓✓✓✓✗✗✓✓✓", never, never, ifOverlapping, never, never)) : marks;
    for (var row : says) for (String text : row) assert text.contains(", but ") == text.startsWith("✗") : "a cycle is drawn: " + text;
    assert says.get(1).get(5).contains("both servers are down") && says.get(2).get(5).contains("aborts Bob") : says;
    assert says.get(3).get(5).contains("Bob counts 110") && says.get(4).stream().allMatch(text -> text.contains("Bob counts 100")) : says;
    assert says.get(6).get(5).contains("is 120. Bob overwrote Ann’s write of cash (ww), but Bob missed") : says.get(6);
    assert says.get(7).get(5).contains("aborts Bob") && says.get(7).getLast().contains("the balance is 130") : says.get(7);
    assert whoCommits(overlapping(OPERATORS, snapshots)).equals("both");
}

// %% tags=["check"]
{
    BiConsumer<History, String> expect = (history, levels) -> {
        for (String word : levels.split(" ")) {
            Verdict wanted = word.startsWith("-") ? Verdict.FAIL : Verdict.PASS;
            assert Isolation.of(history).verdict(Model.of(word.replaceFirst("^-", ""))) == wanted : word + " in\n" + history;
        }
    };
    BiConsumer<History, String> named = (history, name) -> {
        assert Isolation.of(history).anomalies().stream().anyMatch(a -> a.word().equals(name)) : name + " in\n" + history;
    };
    History aborted = Story.of("bank: write cash 100\nann: write cash 900 ! | bob: read cash 900\neve: read cash 100");
    History deposits = Story.of("bank: write cash 100\nann: read cash 100, write cash 110 | bob: read cash 100, write cash 120\n"
            + "eve: read cash 120");
    expect.accept(Story.of("a: append s 1, append b 1 | b: append s 2, append b 2\nc: read s [1, 2], read b [1, 2]"), "serializable");
    expect.accept(deposits, "read-committed monotonic-atomic-view -cursor-stability -repeatable-read -snapshot-isolation -serializable");
    expect.accept(audit, "monotonic-atomic-view cursor-stability -repeatable-read -snapshot-isolation -serializable");
    expect.accept(booking, "-read-uncommitted");
    expect.accept(aborted, "read-uncommitted -read-committed");
    expect.accept(halfSeen, "read-committed cursor-stability -monotonic-atomic-view");
    expect.accept(Story.of("a: write order 1, write bill 80 | b: read bill nothing, read order 1"), "monotonic-atomic-view -serializable");
    expect.accept(Story.of("c: write a 50, write b 50\na: read a 50, read b 50, write a 40, write b 60 | b: read a 50, read b 50"),
            "serializable");
    expect.accept(lostUpdate, "monotonic-atomic-view -cursor-stability -snapshot-isolation");
    expect.accept(twice, "monotonic-atomic-view cursor-stability -repeatable-read -snapshot-isolation");
    expect.accept(skew, "snapshot-isolation -repeatable-read -serializable");
    expect.accept(longFork, "monotonic-atomic-view cursor-stability -snapshot-isolation -repeatable-read");
    expect.accept(unpaid, "serializable snapshot-isolation -strict-serializable");
    named.accept(booking, "G0");
    named.accept(aborted, "G1a");
    named.accept(Story.of("a: append x 1, read y [2] | b: append y 2, read x [1]"), "G1c");
    named.accept(audit, "G-single-item");
    named.accept(lostUpdate, "G-single-item");
    named.accept(twice, "G-single-item");
    named.accept(skew, "G2-item");
    for (Model single : List.of(Model.LINEARIZABLE, Model.SEQUENTIAL)) assert ModelMap.of(skew).verdict(single) == Verdict.UNKNOWN;

    Function<History, List<String>> aborts = h -> h.operations().stream().filter(o -> o.isFailed()).map(o -> o.process()).toList();
    History audited = play(new Database(), auditSteps), paid = play(new Database(), depositSteps);
    expect.accept(audited, "serializable");
    assert aborts.apply(audited).isEmpty() && audited.get(1).output().toString().equals("[[read, a, 50], [read, b, 50]]") : audited;
    assert aborts.apply(paid).equals(List.of("Bob")) && aborts.apply(skew).isEmpty() : paid;
    assert aborts.apply(play(new Validating(), maintenance)).equals(List.of("Bob")) : "validation";
    String commonKey = maintenance.replace("s1 0,", "s1 0, write guard 1,").replace("s2 0,", "s2 0, write guard 2,");
    assert aborts.apply(play(new Database(), commonKey)).equals(List.of("Bob")) : "materializing the conflict";
    assert showSchedule(new Validating(), maintenance).text().contains("s1 = 0, s2 = 1") : "s2 stays up";
    assert showSchedule(new Database(), maintenance).text().contains("s1 = 0, s2 = 0") : "both servers are down";
    var withoutRule2 = new Database() { @Override boolean mayCommit(Txn txn) { return true; } };
    assert showSchedule(new Database(), auditSteps).text().contains("not the newest") : "Bob reads from his snapshot";
    assert !showSchedule(withoutRule2, depositSteps).text().contains("not the newest") : "100 was the newest when Bob read it";
    var transferred = new Database();
    play(transferred, auditSteps);
    assert transferred.versions.toString().equals("{a={1=50, 2=40}, b={1=50, 2=60}}") : "the table of versions";
    assert bookings(rooms, rooms.begin()) == 2 : "the phantom";

    var marks = tested.text().lines().skip(4).map(line -> line.replaceAll("[^✓✗]", "")).toList();
    assert marks.equals(List.of("✓✓✓", "✓✓✓", "✗✓✓", "✗✓✓", "✗✗✓")) : tested.text();
}

// %% tags=["check"] without="RULE 1"
{
    assert Isolation.of(play(new Database(), auditSteps)).verdict(Model.SNAPSHOT_ISOLATION) == Verdict.FAIL : "read skew";
    assert play(new Database(), depositSteps).get(2).isFailed() : "still no lost update";
}

// %% tags=["check"] without="RULE 2"
{
    assert Isolation.of(play(new Database(), depositSteps)).verdict(Model.CURSOR_STABILITY) == Verdict.FAIL : "lost update";
    assert Isolation.of(play(new Database(), auditSteps)).verdict(Model.SERIALIZABLE) == Verdict.PASS : "still no read skew";
}

// %% tags=["check"] without="RULE 3"
{ assert Isolation.of(play(new Validating(), maintenance)).verdict(Model.SERIALIZABLE) == Verdict.FAIL : "write skew"; }
