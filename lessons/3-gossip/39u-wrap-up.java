// %% [markdown] tags=["edition:3"]
// # 39u · Wrap-up: gossip
//
// **How does a cluster stay informed with no node in charge?**

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.GossipReviewFigures.*;
import static tech.tablesaw.aggregate.AggregateFunctions.*;
import distsys.algo.gossip.*;
import distsys.algo.swim.Memberlist;
import distsys.algo.swim.Options;
import org.knowm.xchart.*;
import tech.tablesaw.api.Table;

lesson("39u-wrap-up")

// %% [markdown]
// You have used random calls to spread values, to report crashes and to count. Here you compare those protocols under the same faults,
// and try them on problems that you have not seen.
//
// | | |
// |---|---|
// | **Time** | @reading · exercises 30–35 min · optional: other questions, and the reading (45 min) |
// | **Needs** | [30](30-epidemics.ipynb): epidemics · [31](31-swim.ipynb): SWIM · [33](33-lab-global-counter.ipynb): counters |
// | **Goals** | trace gossip and SWIM by hand; build a run that breaks a faulty merge; decide which data may travel by gossip |
// | **Assumptions** | *network:* loses, delays and duplicates messages, and is partitioned · *nodes:* crash, but do not lie · *timing:* any timeout may be wrong |
//
// ## 1 · Side by side
//
// Suppose that one node has an update, and a quarter of the cluster is cut off for the first 8 seconds. Will those nodes ever get it? We
// try four protocols: a rumour, anti-entropy, piggybacking on SWIM's pings, and memberlist, the library that carried your counter.

// %%
int size = 32, seed = 1;
int healsAt = 8;                       // seconds; 0 for no partition
double loss = 0.05;                    // the fraction of messages that are lost
int k = 1;                             // a rumour stops after k wasted calls in a row
new Race(size, healsAt, loss, k, seed).showAllFour()

// %% [markdown]
// While the partition lasts, no protocol can reach more than 24 of the 32 nodes, so look at what happens after it heals.
//
// Two of the lines never get to 32. The **rumour** dies out before every node has heard it. **SWIM** stalls at 24, because each node
// repeats our update only a limited number of times. Besides, a message holds only a few updates, and the partition's many suspicions crowd
// ours out.
//
// **Anti-entropy** never stops, so it soon reaches the rest. **memberlist** combines both kinds of gossip: it starts fastest because it
// sends rumours five times a second, and its occasional push-pull repairs what they miss.
//
// So only a protocol that keeps trying is sure to finish. *Try it:* see how SWIM does with `healsAt = 0`.

// %% [markdown]
// ### Would a more stubborn rumour do?
//
// That was one run. Let's sweep the rumour's `k` and the length of the partition, on 20 seeds each, and average the results with Tablesaw.

// %%
var sweeps = new ArrayList<Sweep<?>>();
for (int cutFor : List.of(0, 8, 40)) {             // seconds
    for (int stubborn : List.of(1, 2, 4)) {
        sweeps.add(new Race(size, cutFor, loss, stubborn, seed).nodes("rumour")
                .until(seconds(cutFor + 20)).seeds(1, 20)
                .setting("partition", cutFor + " s").setting("k", stubborn)
                .measure("informed", run -> run.nodesOf(Rumour.class).stream()
                        .filter(node -> node.knows()).count()));
    }
}
Table reach = Sweep.table(sweeps).summarize("informed", mean).by("partition", "k");
reach

// %%
var bars = new CategoryChartBuilder().title("How many nodes does the rumour reach?")
        .xAxisTitle("length of the partition").yAxisTitle("nodes, on average").build();
for (Table one : reach.splitOn("k").asTableList()) {       // XChart: a series per k
    bars.addSeries("k = " + one.getString(0, "k"),
            one.stringColumn("partition").asList(),
            one.doubleColumn("Mean [informed]").asList());
}
bars

// %% [markdown]
// A larger `k` outlasts the short partition, but not the long one: whatever `k` you pick, some partition lasts longer.
//
// *Try it:* what does that stubbornness cost? Measure `run.sent()` instead.

// %% tags=["check"]
{
    double[] means = reach.numberColumn(2).asDoubleArray();
    assert means[3] < 29 && means[5] > 31.5 && means[8] <= 24 : reach;
}

// %% tags=["check"]
{
    var race = new Race(size, healsAt, loss, k, seed);
    ToDoubleFunction<double[]> last = values -> values[values.length - 1];
    double[] stopped = race.informed("rumour"), entropy = race.informed("anti-entropy");
    double[] swim = race.informed("SWIM"), library = race.informed("memberlist");
    assert last.applyAsDouble(stopped) < 32 && last.applyAsDouble(stopped) == stopped[60];      // four samples per second
    assert entropy[30] == 24 && entropy[40] == 32 && last.applyAsDouble(swim) == 24;
    assert library[4] == 24 && swim[4] + entropy[4] + stopped[4] < 24 && last.applyAsDouble(library) == 32;
    assert last.applyAsDouble(new Race(size, healsAt, loss, 4, seed).informed("rumour")) == 32 : "k = 4";
    assert last.applyAsDouble(new Race(size, 40, loss, 4, seed).informed("rumour")) <= 24 : "a long partition";
    assert last.applyAsDouble(new Race(size, 0, loss, k, seed).informed("SWIM")) == 32 : "no partition";
}

// %% [markdown] tags=["printable"]
// ## 2 · What to remember
//
// **Random calls spread news quickly.** Each node keeps calling a random partner, to hand over its news (*push*), to fetch the partner's
// (*pull*), or both. At first, push or pull doubles the number of nodes that know in each round, so even a huge cluster needs few rounds.
// But the last nodes are hard to find by chance, and each round of push misses about 37% of them. Pull does better, because those nodes ask
// for themselves: if one node in ten lacks the news, only one in a hundred does a round later.
//
// **A rumour is cheap because it stops,** but for the same reason it can miss nodes. So real systems back it up with *anti-entropy*, in
// which nodes go on comparing their replicas forever.
//
// **Versions decide which value is the news.** When *tea* meets *milk*, the higher version number wins, and the higher node id breaks a
// tie. So one of two concurrent writes is silently lost. A deletion needs a version too, and if that *death certificate* is discarded too
// soon, the old value comes back.
//
// **One node notices a crash, and gossip tells the rest.** A SWIM node pings just one member per period, however large the cluster is, and
// yet some node notices a crash after about two periods on average. A node takes its m fellow members in turn and shuffles them after each
// pass, so at worst a member comes first in one pass and last in the next, 2m − 1 periods later. If no ack arrives, even through helpers,
// the node suspects the member, and declares it dead unless it answers within a timeout. That can happen to a member that is only slow.
//
// **Only the suspect can clear its name.** It does so by raising its *incarnation number* above the one in the suspicion. The higher number
// wins, and at equal numbers the worse news does: dead beats suspect, and suspect beats alive. In memberlist, a node can refute even its
// death; in the SWIM paper, death is final.
//
// **A library carries the news, and the application merges it.** memberlist adds faster rumours and an occasional push-pull to SWIM. Even
// so, two racks stayed apart after a long partition, until *Serf*, a layer on top, called the members that were considered dead. With the
// *Lifeguard* rules, a server waits longer if it seems slow itself, or is the only accuser. Which of two updates wins is left to you.
//
// **To count together, give each server its own total.** If each door of the museum writes only its own total, and never lowers it, then
// the greater of two copies is the later one. So a *G-counter* keeps the greater total for each door, and adds them up. A *PN-counter*
// counts departures separately, and subtracts them. Neither can enforce a limit, because two doors may both give away the last place.
//
// **All of this rests on a merge** that gives the same result however often, in whatever order and by whichever route the news arrives: it
// is *idempotent*, *commutative* and *associative*. Once updates stop, replicas that keep exchanging states therefore become equal. That is
// *eventual consistency*: there is no deadline, and in the meantime any read may be stale.

// %% [markdown]
// ## 3 · Problems
//
// These problems carry no points, and you may skip any of them. What you miss comes back in your review.
// This wrap-up counts as done once you
// have <!-- in a notebook -->tried them all. To skip them, click the last one's
// title and press Shift-Enter.<!-- on the page: tried them all. -->

// %% tags=["recorded"]
// Problem: Follow the gossip
distsys.problems.Problems.named("gossip-rounds", 39)

// %% tags=["recorded"]
// Problem: Alive, suspect or dead?
distsys.problems.Problems.named("swim", 39)

// %% tags=["recorded"]
// Problem: Break the counter
distsys.problems.Problems.named("miscount", 39)

// %% tags=["recorded", "optional"]
// Problem: What does this change cost?
distsys.problems.Problems.consequence(3)

// %% tags=["recorded", "optional"]
// Problem: A proposed change
distsys.problems.Problems.named("variants-3", 0)

// %% [markdown]
// The next one comes from an earlier unit.

// %% tags=["recorded"]
// Problem: What do GFS readers see?
distsys.problems.Problems.named("gfs-read", 39)

// %% [markdown]
// The last problem is a design choice.

// %% tags=["recorded"]
// Problem: A network of charging stations
distsys.problems.Problems.design(3)

// %% [markdown]
// ## 4 · Guiding questions
//
// Pick one and answer it yourself; keep the others for revision.
//
// **How does a cluster stay informed with no node in charge?**
//
// <details><summary>Our answer</summary>
//
// Every node keeps calling random partners, and every node that has an update helps to spread it. That takes on the order of log n
// rounds, and depends on no particular node or message. Updates arrive late, twice and out of order, so the nodes need a merge that gives
// the same result regardless. The list of partners is kept up to date in the same way.
// </details>
//
// **When is gossip a better choice than a central database, or than consensus? When is it the wrong one?** In a *consensus* protocol, the
// nodes agree before they act, usually by asking a majority.
//
// <details><summary>Our answer</summary>
//
// It fits when there are many nodes, each must carry on alone, and stale data does little harm: lists of live nodes, settings, statistics.
// A central database or a majority would have to serve every node, and would be out of reach for some in a partition. Gossip is wrong when
// a later merge cannot repair an action, such as selling the last seat twice or appointing two primaries.
// </details>
//
// **Why does SWIM scale where all-to-all heartbeats don't, and what does its verdict “dead” prove?**
//
// <details><summary>Our answer</summary>
//
// With heartbeats, every node notices every crash for itself, which takes n − 1 messages per node and period. In SWIM one node notices,
// and piggybacked gossip tells the rest, so about two messages per node and period are enough. “Dead” proves only that some node got
// neither an ack nor a refutation in time. The member may be paused or cut off, and may still serve clients.
// </details>
//
// **You build a global counter on memberlist. What does the library do, and what is left to you?**
//
// <details><summary>Our answer</summary>
//
// It tracks the members, sends each rumour a few times, and periodically exchanges whole states. You define the state and its merge,
// pass on what is news, and save a total before you send it. You must also filter duplicate requests from clients, and reconnect
// the two sides after a long partition.
// </details>

// %% [markdown]
// ## 5 · Readings
//
// @readings 30 31 32 33
//
// ### Read and summarize
//
// If you have summarized Das, Gupta and Motivala's SWIM paper in lesson 31, skip this section. Otherwise, read it, above all
// its sections 3 and 4. Look for three things:
//
// - **Section 3:** which two jobs does SWIM separate, and which costs don't depend on the size of the group?
// - **Section 4.2:** which update overrides which? Compare the paper's *Confirm* with our *dead*.
// - **Section 5:** how large were the measured groups, and which claims therefore rest on the analysis alone?

// %% [markdown] tags=["written:39u-summary"]
// @written 31-reading

// %% [markdown]
// ## The next problem
//
// Gossip lets every node act first and merge later, but no merge can take back a seat sold twice or a second primary. For such decisions,
// several servers must choose one value, such as which of them leads, *before* they act, even if one of them crashes. Can any
// protocol always succeed? The next unit begins with that question, in [lesson 40](../4-consensus/40-consensus-and-flp.ipynb).
