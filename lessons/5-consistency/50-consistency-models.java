// %% [markdown]
// # 50 · Consistency models
//
// | | |
// |---|---|
// | **Time** | core 80 min: sections 1–6 and both exercises · further 10 min: section 7 · the reading 45 min |
// | **Needs** | lesson 00: how a cell runs, what a seed and a partition are |
// | **You can then** | state what a store guarantees by naming a consistency model; judge a history by hand and by machine; tell which of two models is stronger, and distinguish them with a history of a few operations; decode the names of anomalies |
// | **Its model** | *network:* delays, partitions, and lost messages in some sections · *processes:* do not crash · *clocks:* may differ, where a section says so |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.consistency.*;
import distsys.algo.store.*;
import distsys.algo.store.Customer.Habit;
import distsys.judge.check.Verdict;
import distsys.judge.check.map.ModelMap;
import distsys.judge.check.txn.Isolation;
import distsys.judge.check.txn.Model;
import distsys.model.Node;
import distsys.trace.History;
import java.util.*;
import java.util.function.Supplier;

lesson("50-consistency-models", "0.1")

// %% [markdown]
// ## 1 · Is this store broken?
//
// Ann writes a post (x), then a comment on it (y). Bob reads the comment, then looks for the post and finds nothing.

// %%
var post = Story.of("""
        ann: write x 1
        ann: write y 2
        bob: read y 2
        bob: read x nothing
        """);
modelMap(post)

// %% [markdown]
// Whether the store is broken depends on what it promised. The map shows sixteen such promises, called *consistency models*. A green tick
// means that these four operations satisfy the model, and a red cross means that they violate it. A dashed question mark means that the
// checker cannot tell from these operations. **Select a red model** (click it, or use Tab and the arrow keys) and the operations that
// violate it appear below the map.
//
// An arrow means *implies*: a *history* (a record of operations, like the four above) that satisfies the upper model also satisfies the
// lower one. So red spreads upwards and green downwards. Red proves that the store does not guarantee that model; green says only that this
// one history satisfies it.

// %% [markdown]
// ## 2 · Predict
//
// A store has three servers. A write goes to a majority of them; a read asks a majority and returns the latest version that it finds. Any
// two majorities share a server, so every read sees every completed write. Is that enough for **linearizability**, where each operation
// seems to take effect at a single moment between its call and its return?

// %%
var question = "Majority writes, majority reads. Linearizable?";
predict(question, "", "yes, always", "yes, unless the network is partitioned", "no, even if no server ever fails")

// %% [markdown]
// ## 3 · A history is all there is
//
// We never look inside the store. Clients send requests and get responses. A recorder outside the system notes each call, its result, and
// when it began and ended. That list is a *history*, and a model is simply the set of histories that it allows. (A client that gets no
// response within 150 ms does not know whether its operation took effect. The history shows that operation as open forever, and lists the
// client's later operations under a new process name.)

// %%
/** The history of four clients. If {@code cut} is true, a partition isolates one server from 150 to 400 ms. */
History record(Supplier<? extends Node<?>> server, Habit habit, int skewMillis, double loss, boolean cut, long seed) {
    var recorder = History.recorder();
    var servers = cluster(3, (Supplier<Node<?>>) server::get).with(4, () -> new Customer(recorder, habit, 3, 15)).seed(seed)
            .latency(exponential(ms(1), ms(10))).skew(ms(skewMillis)).loss(loss);
    if (cut) servers = servers.partition(ms(150), ms(400), (int) (seed % 3));
    servers.until(seconds(3)).seeds(seed, seed).map(run -> run.seed());
    return recorder.history();
}

History quorum(long seed) { return record(() -> new Quorum(3), Habit.REGISTERS, 0, 0.15, false, seed); }

var first = quorum(1);
System.out.println(first.toString().lines().limit(12).reduce("", (a, b) -> a + b + "\n") + "… " + first.size() + " operations");

// %% [markdown]
// Sixty operations are too many to judge by eye, but easy for a program. We look for the first seed whose history is not linearizable.

// %%
long bad = 1;
while (ModelMap.of(quorum(bad)).verdict(Model.LINEARIZABLE) != Verdict.FAIL) bad++;
System.out.println("seed " + bad);
modelMap(quorum(bad))

// %%
int broken = 0;
for (long seed = 1; seed <= 200; seed++) if (ModelMap.of(quorum(seed)).verdict(Model.LINEARIZABLE) == Verdict.FAIL) broken++;
reveal(question, "no: " + broken + " of 200 runs are not linearizable. One message in seven is lost here, but no server fails, and none is cut off")

// %% [markdown]
// Select *Linearizable* in the map above to see what went wrong. A write had reached one server, but not yet a majority. One reader's
// majority included that server, so the read returned the new value. A later reader's majority did not, so that read returned the old
// value. Every *completed* write is on a majority, so each reader's majority includes a server that has it. But this write had not yet
// completed when the first read returned the new value. The remedy is a second phase for reads, the *write-back*: before you return a
// value, store it on a majority (Attiya, Bar-Noy and Dolev, 1995).

// %%
Object access(Client c, int server, Step step) {
    return ((Answer) c.call(c.node(server), new Ask(1, List.of(step)), seconds(1))).steps().getFirst().value();
}
var majority = cluster(3, () -> new Quorum(3)).names("s1", "s2", "s3").latency(constant(ms(2))).distance(ms(2), 0)
        .client("Ann", c -> access(c, 0, Step.write("x", 1)))
        .client("Bob", c -> { c.pause(ms(25)); c.log(access(c, 0, Step.read("x")) + ", then " + access(c, 2, Step.read("x"))); })
        .run(ms(200));
boolean goesBack(Run<?> r) { return r.logBook().toString().contains("1, then null"); }

assert !goesBack(majority) && goesBack(majority.losing(22).losing(21));
majority.touch().title("Which two lost messages make Bob read the new value, and then the old one?").hide("Wake", "Stored")
        .between(ms(0), ms(55)).check("Bob's reads never go back in time", r -> !goesBack(r))

// %% [markdown]
// If the `Put` messages to s2 and s3 are lost, only s1 has Ann's write. Bob's first majority includes s1, and his second does not.

// %% [markdown]
// ## 4 · Five stores, one map
//
// | store | what it does |
// |---|---|
// | `SingleCopy` | one server does all the work; the others forward requests to it |
// | `PrimaryBackup` | the primary accepts the writes and sends its log to the backups, which answer reads from the data they have |
// | `Quorum` | reads and writes go to a majority, without the write-back |
// | `LastWriter` | every server answers on its own; if two writes conflict, the one with the later *clock reading* wins; clocks are up to 300 ms apart |
// | `Snapshots` | transactions (several reads and writes that count as one) run on a snapshot; if two of them write the same key, the first to commit wins |
//
// We run each store thirty times, and in every run one server is cut off for a quarter of a second. (For the quorum store, the network also
// loses 15% of the messages, as in section 3.) In how many runs is each model violated?

// %%
interface Runs { History of(long seed); }

var stores = new LinkedHashMap<String, Runs>();
stores.put("single copy", seed -> record(SingleCopy::new, Habit.LISTS, 0, 0, true, seed));
stores.put("primary, backups", seed -> record(() -> new PrimaryBackup(3), Habit.LISTS, 0, 0, true, seed));
stores.put("quorum", seed -> record(() -> new Quorum(3), Habit.REGISTERS, 0, 0.15, true, seed));
stores.put("last writer", seed -> record(() -> new LastWriter(3), Habit.REGISTERS, 300, 0, true, seed));
stores.put("snapshots", seed -> record(Snapshots::new, Habit.TRANSACTIONS, 0, 0, true, seed));

var asked = List.of(Model.STRICT_SERIALIZABLE, Model.SERIALIZABLE, Model.SNAPSHOT_ISOLATION, Model.LINEARIZABLE, Model.SEQUENTIAL, Model.CAUSAL, Model.READ_YOUR_WRITES, Model.MONOTONIC_READS);
String row(Object name, Collection<?> cells) {
    var line = new StringBuilder(String.format("%-20s", name));
    for (Object c : cells) line.append(String.format("%18s", c));
    return line.toString();
}
System.out.println(row("violated, of 30 runs", stores.keySet()));
var counts = new LinkedHashMap<Model, List<Integer>>();
for (Runs store : stores.values()) {
    var maps = new ArrayList<ModelMap>();
    for (long seed = 1; seed <= 30; seed++) maps.add(ModelMap.of(store.of(seed)));
    for (Model m : asked) counts.computeIfAbsent(m, _ -> new ArrayList<>()).add((int) maps.stream().filter(map -> map.verdict(m) == Verdict.FAIL).count());
}
counts.forEach((m, n) -> System.out.println(row(m, n)));

// %% [markdown]
// No two columns are alike. The single copy violates nothing. The primary-backup store violates the models that involve real time or a
// client's own writes, and yet it is serializable: its readers see old states, but all those states come from the *same* sequence of
// writes. When a transaction is just one read or one write, *serializable* accepts any order that explains the values. The quorum store and
// the last-writer store therefore satisfy it too, which tells us nothing about them. Only the snapshot store is not serializable. Its 0 in
// the *linearizable* row proves little: this model considers one object at a time, so it cannot reveal a problem that involves two objects.

// %% [markdown]
// ## 5 · Cycles of dependencies
//
// The snapshot store provides *snapshot isolation*. Why is that not serializable? Two doctors, Ann and Bob, are on call, and at least one
// of them must stay. Ann takes herself off call by appending to the list x, and Bob by appending to the list y. Each reads both lists, sees
// that the other is still on call, and leaves. Neither wrote to the other's list, so both transactions commit, and now no doctor is on
// call. This anomaly is called **write skew**.

// %%
var skew = Story.of("""
        ann: read x [], read y [], append x 1 | bob: read x [], read y [], append y 2
        eve: read x [1], read y [2]
        """);
System.out.println(Isolation.of(skew).found().getFirst().why());
modelMap(skew)

// %% [markdown]
// A transaction that reads a version comes *before* the one that writes the next version. This relation is called an **anti-dependency**,
// written `rw`. Here Ann must come before Bob, and Bob before Ann. No order allows both, so the history is not serializable. That is the
// whole method: from what each transaction saw, work out which transactions must come before which. Draw each such dependency as an edge
// from the first transaction to the second, and look for a **cycle**.
//
// | edge | meaning |
// |---|---|
// | `ww` | the second overwrote what the first had written |
// | `wr` | the second read what the first had written |
// | `rw` | the first did not see what the second wrote |
// | `process`, `realtime` | the same client did the first before the second; the first had returned before the second was called |
//
// Anomalies are classified by the kinds of edge in their cycle, with names introduced by Atul Adya. A cycle of `ww` edges alone is called
// G0, and even the weak model *read uncommitted* forbids it. A cycle with at least one `wr` edge and no `rw` edge is G1c, which *read
// committed* forbids. Any cycle with an `rw` edge is G2; if it has exactly one, it is called G-single. An example of G-single is *read
// skew*, in which a reader sees only some of another transaction's writes. Snapshot isolation allows a cycle only if two of its `rw` edges
// are consecutive, as they are for the two doctors. The next cell names the anomalies in four short histories.

// %%
for (String text : List.of(
        "a: append x 1, append y 1 | b: append x 2, append y 2\nc: read x [1, 2], read y [2, 1]",
        "a: append x 1, read y [2] | b: append y 2, read x [1]",
        "a: append x 1, append y 2 | b: read x [1], read y []",
        "a: append x 1, read x [1] | b: append y 2, read y [2] | c: read x [1], read y [] | d: read x [], read y [2]")) {
    var found = Isolation.of(Story.of(text));
    System.out.println(found.anomalies() + " rules out " + found.not());
}

// %% [markdown]
// The last history shows a *long fork*: two readers see two writes in opposite orders.

// %% [markdown]
// ## 6 · Break it: the clock decides
//
// Let's return to the last-writer store. Every server is up and every message arrives. The only trouble is that the clocks are up to 300 ms
// apart.

// %%
History lastWriter(long seed) { return record(() -> new LastWriter(3), Habit.REGISTERS, 300, 0, false, seed); }

long lost = 1;
while (ModelMap.of(lastWriter(lost)).verdict(Model.PRAM) != Verdict.FAIL) lost++;
System.out.println("seed " + lost);
modelMap(lastWriter(lost))

// %% [markdown]
// Select *PRAM*, the model in which every client sees each client's writes in the order in which they were made. A client read y = 9, which
// another client had written after x = 5. The reader then wrote x itself and was told that the write had succeeded, but it still read x = 5
// afterwards. Its server's clock was behind that of the first writer's server, so the new write got an older timestamp and was lost the
// moment it was made. *Monotonic reads* stays green, because no server ever goes back to an earlier timestamp. *Read your writes* stays
// green too: as far as that model can tell, the 5 could have been written after the client's own write.

// %% [markdown]
// ## 7 · What it costs to check a history
//
// To check linearizability, we search for an order of the operations that explains what they returned. Suppose n clients write
// concurrently, and a later read returns a value that no order of the writes explains. Whichever write we put first, we face the same
// question for the remaining ones. So the number of steps for n writes is S(n) = 1 + n · S(n − 1).

// %%
/** The steps of a search with this many writes left to order: this step, plus a search for each write that can come next. */
long places(int left) {
    return left == 0 ? 1 : 1 + left * places(left - 1);
}

var clients = new double[8];
var needed = new double[8];
for (int n = 1; n <= 8; n++) {
    clients[n - 1] = n;
    needed[n - 1] = places(n);
}
chart("With eight concurrent writes, the search already takes over 100,000 steps").subtitle("calculated for n concurrent writes, then a read that no order explains").x("concurrent writes").y("search steps").logY().paper("trying every order", clients, needed)

// %% [markdown]
// The number of steps grows like n factorial. A search that remembers where it has already been visits only about n · 2ⁿ states. But no
// known method avoids exponential growth altogether: the problem is NP-complete (Gibbons and Korach, 1997). The library's checkers avoid
// the search where they can. If all values written to a register are distinct, sorting is enough; for transactions, one pass over the graph
// finds any cycle.

// %% [markdown]
// ## 8 · Claims and measurements

// %%
int maj = counts.get(Model.LINEARIZABLE).get(2), writeSkew = counts.get(Model.SERIALIZABLE).get(4), siBroken = counts.get(Model.SNAPSHOT_ISOLATION).get(4);
int backwards = counts.get(Model.MONOTONIC_READS).get(3), forgotten = counts.get(Model.READ_YOUR_WRITES).get(3);
comparison("Four claims, and our thirty runs of each store")
    .check(maj > 0, "a read must write back what it returns (ABD 1995)", "or reads go back in time", maj + " of 30 not linearizable", "rare without loss, but a write that is merely slow is a partial write, too")
    .check(writeSkew > 0 && siBroken == 0, "snapshot isolation is not serializable (Berenson et al. 1995)", "write skew", writeSkew + " of 30 with write skew, " + siBroken + " with anything worse", "two keys and four clients: far more contention than a real load")
    .check(counts.get(Model.SERIALIZABLE).get(1) == 0 && counts.get(Model.LINEARIZABLE).get(1) > 0, "serializable does not mean recent (Jepsen's map)", "no arrow between the two", counts.get(Model.LINEARIZABLE).get(1) + " of 30 stale, 0 not serializable", "same statement")
    .check(backwards == 0 && forgotten == 0, "monotonic reads survives a partition; for sticky clients, so does read your writes (Bailis et al. 2014)", "yes", "violated in " + backwards + " and " + forgotten + " of 30", "last writer; our clients never switch servers")

// %% [markdown]
// ## Exercises
//
// ### Exercise 1 · A checker for one register (30 min)
//
// Write a `RegisterChecker`. A *register* holds a single value that clients can read and write. Your checker receives the calls to one
// register in the order in which they were made; `called()` and `returned()` give the times, and no two times are equal. The register is
// empty at first, which is not the same as holding 0.
//
// - Each call takes effect at one moment between its call and its return. This gives one order, the same for all clients.
// - A read must return what the register holds at the moment when it takes effect.
// - A write that was never answered may take effect once, at any time after its call, or never. For such a write, `isAnswered()` is false,
//   and `returned()` is later than every other time.
// - The same value may be written more than once. Histories have at most twenty calls.
//
// Hint: ask which call can come first. It must be one that was made before any call had returned. Remove that call, and ask the same
// question about the rest.

// %%
class MyChecker implements RegisterChecker {
    public boolean linearizable(List<Call> calls) {
        return explains(calls, null);
    }

    /** Whether the calls that are left can be explained, if the register holds {@code value} now. */
    boolean explains(List<Call> left, Long value) {
        // BEGIN SOLUTION
        if (left.stream().noneMatch(Call::isAnswered)) return true;             // what is left may never have happened
        long firstReturn = left.stream().mapToLong(Call::returned).min().getAsLong();
        for (Call c : left) {
            if (c.called() > firstReturn) continue;                             // something returned before it was called
            if (!c.write() && !Objects.equals(c.value(), value)) continue;      // the register holds something else
            var rest = new ArrayList<>(left);
            rest.remove(c);
            if (explains(rest, c.write() ? c.value() : value)) return true;
        }
        return false;
        // END SOLUTION
    }
}

// %%
grade("50-register-checker", MyChecker.class)

// %% [markdown]
// ### Exercise 2 · Eight separations (30 min)
//
// Show that the models in each of eight pairs differ: for each pair, write a history that **keeps** (satisfies) the first model and
// **breaks** (violates) the second. In seven pairs the second model implies the first, and your history proves that the reverse is not
// true. In the remaining pair, *read your writes* and *monotonic reads*, neither model implies the other.
//
// | keeps | breaks | keeps | breaks |
// |---|---|---|---|
// | `sequential` | `linearizable` | `read-your-writes` | `monotonic-reads` |
// | `causal` | `sequential` | `serializable` | `strict-serializable` |
// | `pram` | `causal` | `snapshot-isolation` | `serializable` |
// | `monotonic-reads` | `pram` | `read-committed` | `snapshot-isolation` |
//
// Use this lesson's notation. Each line is one operation, which comes after the one on the previous line; `|` makes operations concurrent.
// Several steps separated by commas form a transaction, and `!` at the end aborts it. For registers, the steps look like `write x 1`,
// `read x 1` and `read x nothing`; for lists, like `append x 1` and `read x [1, 2]`. Within one history, use either registers or lists, and
// at most forty operations. If one client writes a register twice, the later write is the newer one: a client that reads the newer value
// and then the older one has gone back in time. For *monotonic reads*, writes by different clients may have come in either order. Try your
// histories with `modelMap(Story.of("…"))` first.

// %%
class MySeparations implements Separations {
    public String history(String keeps, String breaks) {
        // BEGIN SOLUTION
        return switch (keeps + ", not " + breaks) {
            case "sequential, not linearizable" -> "a: write x 1\nb: read x nothing\nb: read x 1";
            case "causal, not sequential" -> "a: write x 1\nb: write x 2\nc: read x 1\nc: read x 2\nd: read x 2\nd: read x 1";
            case "pram, not causal" -> "a: write x 1\nb: read x 1\nb: write y 2\nc: read y 2\nc: read x nothing";
            case "monotonic-reads, not pram" -> "a: write x 1\na: write y 2\nb: read y 2\nb: read x nothing";
            case "read-your-writes, not monotonic-reads" -> "a: write x 1\nb: read x 1\nb: read x nothing";
            case "serializable, not strict-serializable" -> "a: append x 1\nb: read x []";
            case "snapshot-isolation, not serializable" -> "a: read x [], append y 1 | b: read y [], append x 2\nc: read x [2], read y [1]";
            case "read-committed, not snapshot-isolation" -> "a: append x 1, append y 2 | b: read x [], read y [2]";
            default -> "";
        };
        // END SOLUTION
    }
}

// %%
grade("50-separations", MySeparations.class)

// %% [markdown]
// ## The reading
//
// Jepsen, [*Consistency Models*](http://jepsen.io/consistency): read the page with the map, and the page for each model. Then make a
// glossary from the map: for each name, write in one sentence what the model guarantees, using the word *client*, *operation* or
// *transaction*.
//
// **In our words.** A consistency model is a set of allowed histories; a stronger model allows fewer. Two families of models meet at the
// top of the map. On the left are models of *isolation* (transactions over many objects, without regard to time); on the right are models
// of *recency* (single objects, and how up to date a client's view is). A store whose servers must talk to each other before they answer
// cannot stay available during a partition. The weaker models can be provided even then, some of them only if each client sticks to one
// server.

// %% [markdown] tags=["written:50-reading"]
// **Read and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what is a model, and what does an arrow mean?* | *about histories, clients and failures?* | *definitions, citations?* | *a store that fits no name? a history that settles nothing?* |
//
// <details><summary>Our four boxes, and four points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Models are sets of histories, ordered by inclusion; during a partition, each is available to all clients, available only to
// *sticky* clients (those that stay with one server), or unavailable.
//
// **Assumption.** Only the clients' histories count, and an operation without a response may or may not have taken effect. Available means that every server that is up answers.
//
// **Evidence.** Formal definitions in the cited papers; the availability colours come from Bailis et al. (2014). No measurements.
//
// **What would break it.** Names that mean different things to different people: *repeatable read* has at least two definitions, and what a vendor calls serializable may be snapshot isolation.
//
// **Score yourself**, one point for each of these:
//
// 1. A model is a set of allowed histories; an arrow means that one set is contained in the other.
// 2. Isolation and recency are different questions: serializable allows stale reads, and linearizable is about a single object.
// 3. Only some models can stay available during a partition, and some of those only for sticky clients.
// 4. People use the same names differently; what counts is the definition.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. Why does red spread upwards on the map, and green downwards?
// 2. Which models does a history without any reads satisfy?
// 3. A store answers every read with the very first version, forever. Which models does it satisfy?
// 4. Can a history be linearizable for x alone and for y alone, and still not be linearizable? And what about sequential consistency?
// 5. Why is a write that timed out the hardest operation for a checker?
// 6. Two transactions read the same two lists, and each sees only the append that the other misses (the long fork at the end of section 5).
//    Which models does this history still satisfy?
// 7. Your store is serializable. A customer pays, reloads the page, and the bill is still shown as unpaid. Who is right: the store, or the
//    customer who complains?
// 8. Which models can a store guarantee if every server must answer during a partition?
//
// <details><summary>Short answers</summary>
//
// 1. An arrow means that one set of histories is contained in the other: a history outside the larger set is outside the smaller one; a
//    history inside the smaller set is inside the larger one. · 2. All of them, because there is nothing to explain. Such a history reveals
//    nothing about the store. · 3. Serializable and everything below it, provided that no transaction both reads and writes: we can put all
//    the readers first. *Monotonic reads*, *monotonic writes* and *writes follow reads* hold too, because no client ever sees a write.
//    *Read your writes* does not. · 4. No. Linearizability is *local*: if it holds for each object, it holds for the whole history (Herlihy
//    and Wing). Sequential consistency is not local, so for that model the answer is yes. · 5. It may take effect at any later time or
//    never, so the checker has to keep considering it until the end of the history. · 6. Cursor stability, monotonic atomic view, causal,
//    and everything below them; not snapshot isolation, and not repeatable read. · 7. Both: serializable allows an order in which the
//    reload comes first. What the customer wanted is strict serializability, or at least read your writes. · 8. Read uncommitted, read
//    committed, monotonic atomic view, writes follow reads, monotonic reads and monotonic writes; with sticky clients, it can also
//    guarantee read your writes, PRAM and causal consistency.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | history | who called what when, and what came back |
// | consistency model | a set of allowed histories |
// | linearizable | every operation seems to take effect at one moment between its call and its return |
// | sequential | all clients see one order of operations, and each client's own operations appear in it in the order in which they were issued |
// | causal, PRAM | each client may see its own order of the writes; PRAM: it preserves the order of each client's writes; causal: it also puts a write after everything its writer could have known |
// | serializable | transactions look as if they had run one after another |
// | strict serializable | serializable, in an order that agrees with real time |
// | snapshot isolation | each transaction reads from a snapshot of one moment; if two concurrent transactions write the same key, at most one of them commits |
// | anti-dependency, `rw` | an edge from the transaction that read a version to the one that wrote the next version |
// | G2 | a cycle of transactions with at least one anti-dependency |
// | write skew | two concurrent transactions write different keys, and each has read the key that the other writes: a cycle of two anti-dependencies |
// | session guarantee | what a single client can rely on, such as reads that never go back in time, or seeing its own writes |
//
// ## Further
//
// - M. Herlihy, J. Wing, *Linearizability: a correctness condition for concurrent objects*, TOPLAS 12(3), 1990.
// - P. Bailis and others, *Highly available transactions: virtues and limitations*, VLDB 2014: the map, and what stays available.
// - K. Kingsbury, P. Alvaro, *Elle: inferring isolation anomalies from experimental observations*, PVLDB 14(3), 2020: the full version of
//   the method in our section 5.
// - A. Adya, *Weak consistency*, MIT 1999: where G0, G1 and G2 come from.
// - Try it: `new Quorum(3, true)` adds the write-back phase. Which violations in section 4 disappear?
