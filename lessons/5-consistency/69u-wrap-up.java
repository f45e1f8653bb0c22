// %% [markdown] tags=["edition:3"]
// # 69u · Wrap-up: consistency and availability
//
// **What can a replicated store promise, and at what cost?**

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.ConsistencyReviewFigures.*;
import static tech.tablesaw.aggregate.AggregateFunctions.*;
import distsys.algo.dynamo.Seen;
import distsys.algo.dynamo.Server;
import distsys.algo.store.*;
import distsys.experiment.*;
import org.knowm.xchart.*;
import tech.tablesaw.api.*;

lesson("69u-wrap-up")

// %% [markdown]
// Every store in this unit, including your own, either waits for distant replicas or answers without knowing what they hold.
//
// | | |
// |---|---|
// | **Time** | @reading · exercises 30–35 min · optional: the figure (30 min), the puzzle, other questions, and the reading (60 min) |
// | **Needs** | [50](50-consistency-models.ipynb): consistency models · [50b](50b-isolation-levels.ipynb): isolation · [52](52-cap-and-pacelc.ipynb): CAP · [56](56-dynamo-and-cassandra.ipynb): Dynamo · [58](58-spanner.ipynb): Spanner · [60](60-lab-kv.ipynb): a store on Raft |
// | **Goals** | build a run with a stale read; list the results that an isolation level allows; compute Spanner's timestamps; choose a guarantee for an application |
// | **Assumptions** | network: delays, partitions · processes: do not crash in the experiment · clocks: agree, except in the Spanner problem |
//
// ## 1 · Side by side
//
// Once more, Ann uses a server in Europe, and Bob one in Asia. A third is in America, and any primary is in Europe. Both have seen that a
// key holds 1. Then a partition cuts off Asia, and while it lasts, Ann writes 2, Bob reads, and Bob writes 3. What will Ann read after it
// heals? Here is that story on five stores.

// %%
var isolated = Region.ASIA;                    // or EUROPE, or AMERICA
int r = 1, w = 1;                              // Dynamo's R and W, from 1 to 3
sideBySide(isolated, r, w)                     // Dynamo's writes have the 1 as context

// %% tags=["check"]
{
    Map<String, Supplier<Node<?>>> stores = Map.of("single copy", SingleCopy::new, "quorum (ABD)", () -> new Quorum(3, true),
            "primary and replicas", () -> new PrimaryBackup(3), "last writer wins", () -> new LastWriter(3),
            "Dynamo", () -> new Server(3, r, w));
    var rows = sideBySide(isolated, r, w).text().lines().toList();
    assert rows.stream().filter(row -> row.contains("stale")).count() == 3 : rows;
    assert rows.stream().filter(row -> row.contains("is lost")).toList().equals(List.of(rows.get(rows.size() - 2))) : rows;
    BiFunction<Supplier<Node<?>>, Region, String> told = (store, cut) -> String.join(", ", story(store, cut)).replaceAll(" \\(.*?\\)", "");
    for (String name : List.of("single copy", "quorum (ABD)")) {
        assert told.apply(stores.get(name), Region.ASIA).equals("1, ok, no response, no response, 2");
        assert !story(stores.get(name), Region.ASIA).getFirst().equals("1 (2 ms)");
    }
    assert told.apply(stores.get("primary and replicas"), Region.ASIA).equals("1, ok, 1, no response, 2");
    assert told.apply(stores.get("last writer wins"), Region.ASIA).equals("1, ok, 1, ok, 3");
    assert told.apply(stores.get("Dynamo"), Region.ASIA).equals("1, ok, 1, ok, 2 and 3");
    assert told.apply(stores.get("quorum (ABD)"), Region.EUROPE).equals("1, no response, 1, ok, 3");
    assert told.apply(() -> new Server(3, 2, 2), Region.ASIA).equals("1, ok, no response, no response, 2 and 3");
}

// %% [markdown]
// Read each row from left to right; on a phone, scroll sideways. The first two stores are linearizable, and Bob pays for that twice: his
// read is slow before the partition, and gets no response during it. The other three answer him locally, so he reads a stale 1. The last
// two even accept his write. *Last writer wins* then discards Ann's 2, which Bob never saw, whereas Dynamo keeps both values.
//
// *Try it:* isolate Europe. Which linearizable store now serves Bob? Then isolate Asia again, and set R and W to 2. Bob's write to Dynamo
// gets no response, but is it gone?
//
// Was Asia just unlucky? Let's isolate each region in turn, and use Tablesaw to count how many of the story's five requests get no response.

// %%
Table stories = Table.create("stories", StringColumn.create("store"),
        StringColumn.create("cut off"), IntColumn.create("silent"));
void tryOut(String name, Supplier<Node<?>> store) {
    for (Region cut : Region.values()) {
        Row row = stories.appendRow();
        row.setString("store", name);
        row.setString("cut off", cut.toString());
        row.setInt("silent", Collections.frequency(story(store, cut), "no response"));
    }
}
tryOut("single copy", SingleCopy::new);
tryOut("quorum (ABD)", () -> new Quorum(3, true));
tryOut("primary and replicas", () -> new PrimaryBackup(3));
tryOut("last writer wins", () -> new LastWriter(3));
stories.pivot("store", "cut off", "silent", sum).setName("requests with no response")

// %% [markdown]
// No: isolating Europe hurts too. Only isolating America costs nothing, since neither Ann nor Bob uses it. Of these four stores, only the
// one that may lose a write always answers. *Try it:* add Dynamo, `new Server(3, r, w)`, with quorums of your choice.

// %% tags=["check"]
{
    double[] silent = stories.summarize("silent", sum).by("store").numberColumn(1).asDoubleArray();
    assert silent[0] > 0 && silent[1] > 0 && silent[2] > 0 && silent[3] == 0 : Arrays.toString(silent);
    assert stories.where(stories.stringColumn("cut off").isEqualTo(Region.AMERICA.toString())).intColumn("silent").sum() == 0;
}

// %% [markdown] tags=["printable"]
// ## 2 · What to remember
//
// **Copies can act as one.** Ann changed the gate to 31, yet Bob was then sent to gate 12. A *linearizable* store rules that out, because
// each operation takes effect at one instant between its call and its return. Once a read has returned a value, no read that begins
// afterwards may return an older one. That is why ABD writes the value back to a majority before it responds.
//
// **Transactions don't always act as if they ran alone.** *Read committed* hides uncommitted data, but still lets Bob's deposit overwrite
// Ann's. *Snapshot isolation* stops that, because each transaction reads from one snapshot, and of two concurrent ones that write the same
// key, only the first may commit. Yet Ann and Bob could each take down a different server, counting on the other server to stay up. To rule
// out such *write skew* too, we need *serializability*: the same results as if the transactions had run one at a time.
//
// **Acting as one means waiting.** Cut off from Europe, Asia could not tell whether Ann had written, so it had to keep silent or risk a
// stale answer. That is the CAP theorem, and PACELC adds that on a healthy network we still pay in latency. To answer on both sides, a
// store must promise less, as the table below shows.
//
// **A server that may not wait can still hide.** A clerk saw Ann's debit without Bob's credit. So servers hid the transfer until all of
// them had it, and the clerk got balances that were stale, but added up. No such trick prevents a lost update: that takes coordination.
//
// **Reserve instead of locking.** With orders and stock on different machines, each transaction stayed within one *entity*, such as one
// product's stock. Ann's order reserved tables and chairs, and then confirmed or cancelled both. Each stock remembered every order, so late
// and duplicate messages did no harm.
//
// **Converging is not the same as being right.** Paris and Tokyo each sold the last seat, and later agreed that it was sold twice. An
// answer from local data is a guess, which may need an apology. Where that costs too much, coordinate, or divide the seats in advance
// (*escrow*).
//
// **What matters is what a writer had seen.** Ann's phone and laptop each changed her cart. Their *version vectors* showed that neither had
// seen the other's write, so Dynamo kept both carts for the shop to merge.
//
// **A read finds a write where their quorums overlap.** With R + W > N, some replica is in both groups, provided that both choose from the
// same N. A *sloppy quorum* let substitutes take Ann's write, so Bob missed it until they had handed it off.
//
// **A clock that knows its error can order transactions.** One fast clock made Bob's payment look older than the gift card that he paid
// with. So Spanner's clock returns an interval that contains the true time. A transaction's timestamp is at least the end of that interval,
// and its result stays hidden until that timestamp is certainly in the past. Whatever begins afterwards gets a larger timestamp. A report
// can then read at one timestamp without locks, from any replica that is sure to have all writes up to it.
//
// **Even a leader can be out of date.** One that had been replaced told Bob "tea" after Ann had changed her order to coffee. So your store
// put reads in the log too, where a replaced leader cannot commit them.
//
// | guarantee | what it promises | can both sides of a partition answer? |
// |---|---|---|
// | strictly serializable | one order of transactions, which agrees with real time | no |
// | serializable | some order of transactions | no |
// | snapshot isolation | reads from one snapshot, and a key's first committer wins; allows write skew | no: both might write one key |
// | read committed | no dirty reads or writes | yes, but it allows lost updates |
// | linearizable | each operation takes effect at one instant between call and return | no |
// | sequential | one order, which keeps each client's sequence | no |
// | causal | causes before effects | yes, if clients stay with one replica |
// | eventual | replicas converge once writes stop | yes |

// %% [markdown]
// ## 3 · Reproduce a figure: slow writes
//
// This section is optional. With N = 3 and R = W = 1, a read can miss an acknowledged write. But how often does it? Bailis and others ask that
// in §5.3 of [*Probabilistically Bounded Staleness*](https://arxiv.org/abs/1204.6082). A client writes, gets the acknowledgement, waits, and
// reads. All delays are random and exponential, with a mean of 1 ms, except that a write takes 0.25 ms or 10 ms on average to reach a replica.

// %%
var paper = PublishedFigure.of("69u-slow-writes");
Bench bench = paper.bench();
Table reads = bench.sweep("fast writes", 0, 2_000)         // a wait of 0 ms
        .append(bench.sweep("fast writes", 1, 2_000))
        .append(bench.sweep("slow writes", 0, 2_000))
        .append(bench.sweep("slow writes", 65, 2_000));
Table shares = reads.summarize("fresh", mean).by("store", "wait");
shares.joinOn("store", "wait").leftOuter(paper.table())

// %% tags=["check"]
{
    double[] ours = shares.numberColumn(2).asDoubleArray(), theirs = paper.table().numberColumn(2).asDoubleArray();
    for (int i = 0; i < 4; i++) assert Math.abs(ours[i] - theirs[i]) < 0.03 : Arrays.toString(ours);
}

// %% [markdown]
// Our runs are close to their numbers. With slow writes, more than half of the immediate reads are stale.
//
// ### Your turn: how eventual is eventual?
//
// Two such stores, X and Y, have unknown write delays. For each, measure the share of fresh reads as the wait grows. You have 12,000 runs
// in all, and are not told the time scale.
//
// A sweep's table has a row for each run, with the columns `store`, `wait` (in ms) and `fresh` (1 or 0).
//
// - `measure` returns one row for each store and wait that you have tried, with the share of fresh reads as a third column. That share must be
//   the mean of all its runs, and there must be at least 400 runs.
// - Each curve begins with a wait of 0, and reaches 99%. It has no gap: from one row to the next, the wait at most doubles (or goes from 0 to
//   1), or else the share rises by at most 0.25.
// - `plot` draws that table: one series for each store, under its name, with rising waits as x and shares as y. Give both axes a title.
//
// | to | call |
// |---|---|
// | get the names, and an empty table | `bench.systems()`, `bench.noRuns()` |
// | make runs, and keep them | `Table some = bench.sweep(name, wait, 400)`, `runs.append(some)` |
// | get one sweep's share | `some.numberColumn("fresh").mean()` |
// | get a row for each store and wait | `runs.summarize("fresh", mean).by("store", "wait")` |
// | get a sorted table for each store | `summary.sortOn("wait").splitOn("store").asTableList()` |
// | read such a table | `one.getString(0, "store")`, `one.numberColumn("wait").asDoubleArray()`; the share is in `numberColumn(2)` |
// | begin a chart, and add a line | `new XYChartBuilder().xAxisTitle("…").yAxisTitle("…").build()`, `chart.addSeries(name, xs, ys)` |

// %%
class SlowWrites implements Experiment {
    public Table measure(Bench bench) {
        // BEGIN SOLUTION
        Table runs = bench.noRuns();
        for (String store : bench.systems()) {
            // Doubling finds any time scale in a dozen steps.
            for (int wait = 0; ; wait = Math.max(1, 2 * wait)) {
                Table some = bench.sweep(store, wait, 400);
                runs.append(some);
                if (some.numberColumn("fresh").mean() >= 0.99) break;
            }
        }
        return runs.summarize("fresh", mean).by("store", "wait");
        // END SOLUTION
    }

    public XYChart plot(Table summary) {
        // BEGIN SOLUTION
        XYChart chart = new XYChartBuilder().title("Slow writes stay invisible for longer")
                .xAxisTitle("wait after the write (ms)").yAxisTitle("share of fresh reads").build();
        // A line joins its points in the order in which they are given.
        for (Table one : summary.sortOn("wait").splitOn("store").asTableList()) {
            chart.addSeries(one.getString(0, "store"), one.numberColumn("wait").asDoubleArray(),
                    one.numberColumn(2).asDoubleArray());
        }
        return chart;
        // END SOLUTION
    }
}

// %% tags=["optional"]
grade("69u-slow-writes", SlowWrites.class)

// %% [markdown]
// Now your experiment runs on the paper's stores, whose numbers are the hollow points. Do your curves pass through them?

// %%
paper.beside(new SlowWrites())

// %% [markdown]
// ## 4 · Problems
//
// These problems carry no points, and you may skip any of them. What you miss comes back in your review.
// This wrap-up counts as done once you
// have <!-- in a notebook -->tried them all. To skip them, click the last one's
// title and press Shift-Enter.<!-- on the page: tried them all. -->
//
// <details><summary>The exact rules, if you want to look one up</summary>
//
// **Partitions.** Two sides that cannot talk could each commit an update to the same key. So no isolation level that forbids lost updates
// lets both answer, as [lesson 53](53-highly-available-transactions.ipynb) shows.
//
// **Reads without the log** (see lesson 47 or [lab 60](60-lab-kv.ipynb#What-a-production-store-adds)). Before a Raft leader answers from
// memory, it must check with a majority that it still leads. It must also have committed an entry of its own term, because until then it
// cannot be sure how much of its log is committed.
//
// **Quorums.** A read returns the newest of R replies. With strict quorums, **R + W > N** ensures that it meets every acknowledged write. A
// sloppy quorum uses the first N *reachable* servers on the preference list, and loses that guarantee. Read repair, hinted handoff and
// anti-entropy spread the write later.
//
// **Version vectors.** A write copies its context, and sets its coordinator's entry to that server's next number. X supersedes Y if it is
// at least as large in every entry, and larger in one. If neither supersedes the other, they are siblings. A read returns all siblings,
// with the maximum of each entry as its context. Plain vectors wrongly order concurrent writes through one server; dotted ones do not.
//
// **Spanner.** The true time is somewhere in `[earliest, latest]`.
//
// - The commit timestamp s is at least the coordinator's `latest` when the request arrived, at least every prepare timestamp, and
//   above any that it has used.
// - Commit wait hides the result until `earliest` > s, so a transaction that begins afterwards gets a larger timestamp.
// - A read-only transaction reads at t = `latest`, and gets each row's newest version up to t.
// - A replica answers once t ≤ its safe time. That is the timestamp of its last applied entry, or just below the smallest undecided prepare
//   timestamp, whichever is lower.
// </details>

// %% tags=["recorded"]
// Problem: A stale read from a sloppy quorum
distsys.problems.Problems.named("sloppy-run", 69)

// %% tags=["recorded"]
// Problem: What can two transactions leave behind?
distsys.problems.Problems.named("isolation", 69)

// %% tags=["recorded"]
// Problem: Spanner’s timestamps
distsys.problems.Problems.named("spanner", 69)

// %% tags=["recorded", "optional"]
// Problem: What does this change cost?
distsys.problems.Problems.consequence(5)

// %% tags=["recorded", "optional"]
// Problem: A proposed change
distsys.problems.Problems.named("variants-5", 0)

// %% [markdown]
// **Optional:** in this puzzle, a Raft leader skips the log for reads, and instead asks whether it still leads. Each round of asking has a
// number, so that an old reply does not count.

// %% tags=["recorded"]
// Level: Tea or coffee
distsys.levels.Levels.named("tea-or-coffee")

// %% [markdown]
// The next problem comes from an earlier unit, and the last is a design choice.

// %% tags=["recorded"]
// Problem: Can these logs arise?
distsys.problems.Problems.named("logs-arise", 68)

// %% tags=["recorded"]
// Problem: Design a car-sharing service
distsys.problems.Problems.design(5)

// %% [markdown]
// ## 5 · Guiding questions
//
// Pick one and answer it yourself; keep the others for revision.
//
// **Is the CAP theorem useful in practice?**
//
// <details><summary>Our answer</summary>
//
// It is useful as a warning: in section 1, Bob's read during the partition was either stale or unanswered, and no design can guarantee him
// more. It is a poor label. *Primary and replicas* is neither CP nor AP, and the two AP stores differ in whether Ann's write survives. It
// also ignores latency, which you pay every day. Ask instead what each operation guarantees, what it waits for, and what happens to it in
// a partition.
// </details>
//
// **When is eventual consistency appropriate, and when is it dangerous?**
//
// <details><summary>Our answer</summary>
//
// It fits where a stale answer is cheap to repair and concurrent updates can be merged, as with carts, likes and membership lists. It is
// dangerous where someone acts on the answer and cannot take it back, by unlocking a door or paying out money. It is also dangerous where
// two writes can each be valid but together break a rule, as when both sell the last seat. Replicas that converge can still agree on a
// wrong result.
// </details>
//
// **How do linearizability and serializability differ?**
//
// <details><summary>Our answer</summary>
//
// Linearizability orders single operations, and respects real time. It does not stop another client from writing between your read and
// your write. Serializability orders whole transactions, but may ignore real time, so a report can be stale. Strict serializability
// promises both.
// </details>
//
// **Why did Dynamo and Spanner make opposite choices?**
//
// <details><summary>Our answer</summary>
//
// Their applications had different costs. A rejected cart update loses a sale, and two carts are easy to merge, so Dynamo accepts the write
// and leaves conflicts to the programmer. An advertising database has rules that span many rows, which no simple merge restores. So Spanner
// prevents conflicts, and pays with slower writes, special clocks, and no writes on the minority side of a partition.
// </details>

// %% [markdown]
// ## 6 · Readings
//
// @readings 50 50b 52 53 54 55 56 58
//
// Lab 60's reading is section 8 of the Raft paper. The syllabus also assigns the reading of lesson 51, an elective:
//
// @readings 51
//
// ### Read and summarize
//
// This is lesson 56's form, so skip it if you have filled it in there. Read the Dynamo paper, above all sections 2, 4 and 6. Look for three
// things:
//
// - **Section 2:** what Amazon assumes about its applications, and why it measures the 99.9th percentile.
// - **Sections 4.4 to 4.6:** who resolves a conflict and when, and what a sloppy quorum does to R + W > N.
// - **Section 6.3:** how often a read really returned siblings, and what caused them.

// %% [markdown] tags=["written:69u-summary"]
// @written 56-reading

// %% [markdown]
// ## Where next
//
// This is the end of the route, and the next problem is yours. [The reading room](../6-capstone/70-reading-room.ipynb) shows
// how to judge a system from its paper, and in [the capstone](../6-capstone/71-capstone.ipynb) you design one and write the
// test that tries to break it. Or choose an elective from [the index](../README.md), such as
// [a shared text editor](55b-two-people-one-text.ipynb)
// or [a sharded version of your store](61-lab-sharded-kv.ipynb).
