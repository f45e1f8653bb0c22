// %% [markdown] tags=["edition:3"]
// # 49u · Wrap-up: consensus with Raft
//
// **How do machines agree when some of them crash?**

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.ConsensusReviewFigures.*;
import static tech.tablesaw.aggregate.AggregateFunctions.*;
import distsys.algo.commit.TwoPhase;
import distsys.algo.consensus.Coin;
import distsys.algo.consensus.Voter;
import distsys.algo.paxos.Decree;
import distsys.algo.raft.Options;
import distsys.algo.raft.Raft;
import distsys.experiment.*;
import distsys.run.Fault;
import org.knowm.xchart.*;
import tech.tablesaw.api.Table;

lesson("49u-wrap-up")

// %% [markdown]
// You have seen that delays can keep a safe protocol from deciding, that two-phase commit waits for its coordinator, and that Raft
// replaces its leader. Now we put the last two beside Paxos.
//
// | | |
// |---|---|
// | **Time** | @reading · exercises 35–45 min · optional: the figure (30 min), the puzzle, other questions, and the reading (90 min) |
// | **Needs** | [40](40-consensus-and-flp.ipynb): FLP · [41](41-commit-protocols.ipynb): two-phase commit · [44](44-raft-election.ipynb), [45](45-raft-log.ipynb), [46](46-lab-raft.ipynb): Raft |
// | **Goals** | compare Raft, Paxos and two-phase commit; work out the past and future of Raft logs; tell a safety bug from a liveness bug |
// | **Assumptions** | network: loses, delays, duplicates, reorders · processes: crash and restart with their disk · timing: matters only for progress |

// %% [markdown]
// ## 1 · Side by side
//
// **Paxos**, Raft's predecessor, needs only a sketch here. Five servers must choose a single value, say tea or coffee. Any of them may act
// as a *proposer* and make an attempt, which gets a unique number, its **ballot**, much like a term in Raft. A value is *chosen* once a
// majority has accepted it in the same ballot.
//
// The danger is that one attempt succeeds unnoticed, and a later one chooses something else. So a proposer asks before it proposes:
//
// 1. **Ask.** It sends its ballot to the servers. Each one that has seen no higher ballot promises to refuse lower ones, and reports what
//    it last accepted, and in which ballot.
// 2. **Propose.** Once a majority has answered, it proposes the reported value with the highest ballot, or its own if none was reported. A
//    server accepts, unless it has already seen a higher ballot, in either step.
//
// Here are three attempts, on a network that loses many messages:
//
// | ballot | answered by | what they report | so it proposes | accepted by |
// |---|---|---|---|---|
// | 1 | S1, S2, S3 | nothing | its own value, coffee | only S1 |
// | 2 | S3, S4, S5 | nothing | its own value, tea | S3, S4, S5: **tea is chosen** |
// | 3 | S1, S2, S3 | S1: coffee, in ballot 1; S3: tea, in ballot 2 | tea, since 2 is higher | S1, S2, S3: tea again |
//
// Ballot 3 could not miss the tea, because any majority includes one of S3, S4 and S5. And it can safely ignore the coffee: S3, S4 and S5
// had not accepted it, and promised to refuse ballot 1, so coffee can never be chosen in that ballot.
//
// **Multi-Paxos** builds a log by choosing one value per index, in any order, so there may be gaps. One proposer stays on as leader and
// does step 1 only once, for all indices, so each command takes one round trip, as in Raft.
//
// Now let's crash each protocol's first node, n0, while the first replies are on their way to it.

// %%
boolean n0Crashes = true;          // the coordinator, proposer or candidate
int others = 0;                    // how many of the other four nodes crash
int crashAt = 18, downFor = 600;   // ms; n0 starts at 10, and a message takes 5
compareProtocols(n0Crashes, others, crashAt, crashAt + downFor)

// %% tags=["check"]
{
    for (var outcome : List.of(outcomes(n0Crashes, others, crashAt, crashAt + downFor), outcomes(true, 1, 18, 618))) {
        assert outcome.getFirst().equals(new Decided("2PC", "aborted", ms(618))) : outcome;
        assert outcome.stream().skip(1).allMatch(d -> d.at().toMillis() > 150 && d.at().toMillis() < 350) : outcome;
    }
    String drawn = compareProtocols(n0Crashes, others, crashAt, crashAt + downFor).text();
    assert drawn.contains("aborted at 618 ms from 618 ms") && drawn.contains("Only two-phase commit waits") : drawn;
    var noMajority = outcomes(true, 2, 18, 618);
    assert noMajority.stream().allMatch(d -> d.at().toMillis() >= 618 && !d.what().isEmpty()) : noMajority;
    var noVote = outcomes(false, 1, 12, 612);
    assert noVote.getFirst().what().equals("aborted") : noVote;
    assert noVote.subList(1, 3).equals(outcomes(false, 0, 12, 612).subList(1, 3)) : noVote;
}

// %% [markdown]
// In Paxos and Raft, another server times out and finishes the job; which protocol is faster depends on their random timeouts. In two-phase
// commit (2PC), four healthy participants have voted yes and must wait, because n0 might have decided either way. When n0 restarts, it
// finds no decision on its disk, and aborts.
//
// *Try it:* set `others` to 2. Without a majority, consensus waits too. Then spare n0, and crash one other node at 12 ms, before it can
// vote. Only 2PC has to give up.
//
// One run says little about random timeouts, so let's repeat the first crash on 30 seeds, and summarize the times with Tablesaw.

// %%
var sweeps = new ArrayList<Sweep<?>>();
// decidedAt reads the nodes' past states. A sweep drops those, so we replay each seed.
for (String protocol : List.of("2PC", "Paxos", "Raft")) {
    var nodes = fiveNodes(protocol).crash(0, ms(18), ms(618)).until(ms(700));
    sweeps.add(nodes.seeds(1, 30).setting("protocol", protocol)
            .measure("ms", run -> decidedAt(protocol, nodes.seed(run.seed()).run())));
}
Table decisions = Sweep.table(sweeps);
decisions.summarize("ms", min, median, max).by("protocol")

// %% tags=["check"]
{
    Table medians = decisions.summarize("ms", median).by("protocol");
    double[] typical = medians.numberColumn(1).asDoubleArray();
    assert typical[0] == 618 && Math.abs(typical[1] - typical[2]) < 100 && typical[2] < 300 && typical[1] < 350 : medians;
}

// %% [markdown]
// Paxos and Raft both need about one timeout, whereas 2PC always needs the whole outage.
//
// ### FLP: no crash is needed
//
// Raft recovered because the network gave a new leader time to finish. FLP says that a deterministic protocol needs such help to be sure of
// deciding. Raft has timers and chance, which FLP's model lacks, so can it do without that help? Here, for a while, every request for a
// vote takes longer than any election timeout.

// %%
var slowUntil = ms(1_000);
var slowVotes = cluster(3, () -> new Raft(Options.PAPER))  // timeouts: 150 to 300 ms
        .fault(new Fault.Late(ms(0), slowUntil, "RequestVote", ms(300)));
drawElections(slowVotes, slowUntil)

// %% [markdown]
// Each candidate times out and starts again before its requests have even arrived. So although no server crashes and no message is lost,
// Raft has no leader until the delays end. Longer timeouts would cure this run, but unbounded delays can outlast any timeout. Unlike
// Ben-Or's coins, random timeouts are no way around FLP: coins pick *values*, but timeouts pick only *times*, which the network can
// override with delays.
//
// *Try it:* raise `slowUntil`. Does any candidate get lucky?

// %% tags=["check"]
{
    for (Duration until : List.of(slowUntil, seconds(10))) {
        var servers = until.equals(slowUntil) ? slowVotes
                : cluster(3, () -> new Raft(Options.PAPER)).fault(new Fault.Late(ms(0), until, "RequestVote", ms(300)));
        var run = servers.run(until.plus(ms(800)));
        var elected = run.spans("role").stream().filter(span -> span.get("role").equalsIgnoreCase("leader")).map(span -> span.from());
        assert elected.min(Comparator.naturalOrder()).orElseThrow().compareTo(until) > 0 && run.lost() == 0 : until;
    }
    var patient = cluster(3, () -> new Raft(Options.PAPER.withElectionTimeout(seconds(3), seconds(6))))
            .fault(new Fault.Late(ms(0), null, "RequestVote", ms(300))).run(seconds(20));
    assert patient.spans("role").stream().anyMatch(span -> span.get("role").equalsIgnoreCase("leader")) : "longer timeouts";
}

// %% [markdown] tags=["printable"]
// ## 2 · What to remember
//
// **Delays may cost progress, but must never cost safety.** In consensus, the servers must all decide the same proposed value. FLP proves
// that if delays have no bound and one process may crash, no deterministic protocol is both safe and sure to decide. Real protocols
// therefore rely on timing, but only for *liveness*: a bad timeout can stall Raft, whereas a forgotten vote can make it disagree.
//
// **A veto means waiting.** Ann's bank could refuse the sale, so the shop needed a yes from every participant. A bank that had voted yes
// could no longer decide alone, so when the shop crashed, it waited with its data locked.
//
// **Consensus needs only a majority.** No server has a veto, and any two majorities overlap, so five servers can safely carry on while two
// are down.
//
// **A term has at most one leader.** Two winners would need a voter in common, and each server votes once per term. A vote is a promise, so
// it goes to disk before it is sent.
//
// **The leader's log wins.** A follower accepts entries only after one that it shares with the leader, and deletes those that conflict. So
// until an entry is committed, it may be overwritten.
//
// **A committed entry survives every election.** A leader commits an entry from its own term once a majority has it. Any later winner needs
// a vote from that majority, and servers refuse a candidate whose log is behind theirs.
//
// **A read needs fresh evidence.** Raft protects only what goes through the log: a follower may lag, and a leader may have been replaced.
// So a leader answers only once it has committed in its own term, and a majority has confirmed that term since the read arrived. That costs
// a round trip to the fastest majority, which is why etcd and Consul also offer reads that may be stale.
//
// | | two-phase commit | Multi-Paxos | Raft |
// |---|---|---|---|
// | nodes hold | different data | copies of a log | copies of a log |
// | to commit, it needs | every participant's yes | a majority | a majority |
// | if the node in charge crashes | participants in doubt wait, holding locks | a higher ballot takes over | a later term takes over |
// | who may take over | no other node | any server; it learns accepted values from a majority | only a server that has every committed entry |
// | gaps in the log | – | possible | none |
//
// <details><summary>The exact rules, if you want to look one up</summary>
//
// - **In doubt.** A participant that has voted yes may ask the others. It adopts a decision that one knows, and aborts if one has not voted
//   yes (that one then aborts too). If all that it reaches are in doubt, it waits.
// - **Voting.** A server votes once per term, and only for a log at least as up to date as its own: compare last terms, then lengths. A
//   winner needs a majority of *all* servers, counting itself.
// - **Logs.** Terms never decrease along a log. If a log has an entry from term *t*, then up to that entry it equals the log of that
//   term's leader. So two logs with the same term at one index are identical up to there: *log matching*.
// - **Repair.** A follower rejects a request unless it has the entry just before `nextIndex`, with the same term. The leader then steps
//   back. On a conflict, the follower deletes its entry and all that follow.
// - **Commit.** A leader commits an entry from *its own term* once a majority has it, and with it all earlier entries.
// - **Survival.** An entry can be overwritten as long as a server that lacks it can win, even if a majority has it.
//
// In all three protocols, a node saves a promise to disk before sending it. With majorities, 2*f* + 1 servers survive *f* crashes.
// </details>

// %% [markdown]
// ## 3 · Reproduce a figure: split votes
//
// This section is optional. In §9.2 of [his dissertation](https://github.com/ongardie/dissertation), Diego Ongaro works out how often a Raft
// election ends without a winner. Five servers lose their leader, and perhaps one more server. The others start their timers together, and
// each draws its timeout from a *range* of a certain width. A message takes 20 ms. Does our Raft agree with him?

// %%
var paper = PublishedFigure.of("49u-split-votes");
Bench bench = paper.bench();
Table elections = bench.sweep("one down", 100, 2_000)      // a range of 100 ms
        .append(bench.sweep("one down", 200, 2_000))
        .append(bench.sweep("two down", 100, 2_000));
Table shares = elections.summarize("split", mean).by("cluster", "range");
shares.joinOn("cluster", "range").leftOuter(paper.table())

// %% tags=["check"]
{
    double[] ours = shares.numberColumn(2).asDoubleArray(), his = paper.table().numberColumn(2).asDoubleArray();
    for (int i = 0; i < 3; i++) assert Math.abs(ours[i] - his[i]) < 0.03 : Arrays.toString(ours);
}

// %% [markdown]
// It does, within the error of 2,000 runs. (His words for the last number are "about half".)
//
// ### Your turn: how wide must the range be?
//
// Cluster X has one of its five servers down, and Y has two. Their latencies differ, and are unknown. For each, find the range at which 10% of
// the elections split. It lies between 10 and 4,000 ms, and you have 12,000 runs in all.
//
// A sweep's table has a row for each run, with the columns `cluster`, `range` (in ms) and `split` (1 or 0).
//
// - `measure` returns one row for each cluster and range that you have tried, with the share of split votes as a third column. That share must
//   be the mean of all its runs, and there must be at least 400 runs. Each cluster needs a share that is neither 0 nor 1.
// - For each cluster, two neighbouring rows must enclose the answer: at least 10% at one range, and at most 10% at a range that is at most
//   25% wider.
// - `plot` draws that table: one series for each cluster, under its name, with rising ranges as x and shares as y. Give both axes a title.
//
// | to | call |
// |---|---|
// | get the names, and an empty table | `bench.systems()`, `bench.noRuns()` |
// | make runs, and keep them | `Table some = bench.sweep(name, range, 400)`, `runs.append(some)` |
// | get one sweep's share | `some.numberColumn("split").mean()` |
// | get a row for each cluster and range | `runs.summarize("split", mean).by("cluster", "range")` |
// | get a sorted table for each cluster | `summary.sortOn("range").splitOn("cluster").asTableList()` |
// | read such a table | `one.getString(0, "cluster")`, `one.numberColumn("range").asDoubleArray()`; the share is in `numberColumn(2)` |
// | begin a chart, and add a line | `new XYChartBuilder().xAxisTitle("…").yAxisTitle("…").build()`, `chart.addSeries(name, xs, ys)` |

// %%
class SplitVotes implements Experiment {
    public Table measure(Bench bench) {
        // BEGIN SOLUTION
        Table runs = bench.noRuns();
        for (String cluster : bench.systems()) {
            int narrow = 10, wide = 4_000;
            // The answer may be anywhere on a scale of ratios, so halve the ratio.
            while (wide > 1.25 * narrow) {
                int middle = (int) Math.sqrt((double) narrow * wide);
                Table some = bench.sweep(cluster, middle, 400);
                runs.append(some);
                if (some.numberColumn("split").mean() > 0.1) narrow = middle;
                else wide = middle;
            }
            // Both ends make the curve complete, and may be among the enclosing rows.
            for (int end : List.of(10, 4_000)) runs.append(bench.sweep(cluster, end, 400));
        }
        return runs.summarize("split", mean).by("cluster", "range");
        // END SOLUTION
    }

    public XYChart plot(Table summary) {
        // BEGIN SOLUTION
        XYChart chart = new XYChartBuilder().title("A wider range makes split votes rare")
                .xAxisTitle("range of the timeouts (ms)").yAxisTitle("share of split votes").build();
        // A line joins its points in the order in which they are given.
        for (Table one : summary.sortOn("range").splitOn("cluster").asTableList()) {
            chart.addSeries(one.getString(0, "cluster"), one.numberColumn("range").asDoubleArray(),
                    one.numberColumn(2).asDoubleArray());
        }
        chart.getStyler().setXAxisLogarithmic(true);
        return chart;
        // END SOLUTION
    }
}

// %% tags=["optional"]
grade("49u-split-votes", SplitVotes.class)

// %% [markdown]
// Now your experiment runs on Ongaro's clusters. His numbers are the hollow points. Do your curves head for them? To find out, make
// `measure` try the ranges 100 and 200 as well. If the points crowd into a corner, call `chart.getStyler().setXAxisLogarithmic(true)`.

// %%
paper.beside(new SplitVotes())

// %% [markdown]
// ## 4 · Problems
//
// These problems carry no points, and you may skip any of them. What you miss comes back in your review.
// This wrap-up counts as done once you
// have <!-- in a notebook -->tried them all. To skip them, click the last one's
// title and press Shift-Enter.<!-- on the page: tried them all. -->

// %% tags=["recorded"]
// Problem: Commit, abort or wait?
distsys.problems.Problems.named("two-phase", 50)

// %% tags=["recorded"]
// Problem: How did these logs arise?
distsys.problems.Problems.named("log-run", 49)

// %% tags=["recorded"]
// Problem: Lose a committed entry
distsys.problems.Problems.named("broken-raft", 49)

// %% tags=["recorded", "optional"]
// Problem: Chosen or not?
distsys.problems.Problems.named("paxos", 49)

// %% tags=["recorded", "optional"]
// Problem: What does this change cost?
distsys.problems.Problems.consequence(4)

// %% tags=["recorded", "optional"]
// Problem: A proposed change
distsys.problems.Problems.named("variants-4", 0)

// %% [markdown]
// **Optional:** in this puzzle, you play the network against a Raft election with one changed rule.

// %% tags=["recorded"]
// Level: Old news
distsys.levels.Levels.named("old-terms")

// %% [markdown]
// The next one uses the counter of lesson 33, whose merge keeps the greater copy of each total. The last is a design choice.

// %% tags=["recorded"]
// Problem: Counting by gossip
distsys.problems.Problems.named("counter-merge", 48)

// %% tags=["recorded"]
// Problem: Moving a phone number
distsys.problems.Problems.design(4)

// %% [markdown]
// ## 5 · Guiding questions
//
// Pick one and answer it yourself; keep the others for revision.
//
// **What is consensus, and why does it need all three of its properties?**
//
// <details><summary>Our answer</summary>
//
// Nodes propose values and must settle on one, although some nodes may crash. Without agreement, each could decide its own value. Without
// validity, all could decide a constant. Without termination, they could do nothing at all.
// </details>
//
// **FLP says that consensus is impossible, yet etcd runs Raft every day. How can both be true?**
//
// <details><summary>Our answer</summary>
//
// FLP says that a safe, deterministic protocol that tolerates a crash has *some* run that never decides, if delays have no bound. It does
// not say that such runs are likely. Raft is safe in every run, and promises progress only while a leader can reach a majority in time and
// is left undisturbed. Real networks allow that nearly always.
// </details>
//
// **How would you write Raft in a few lines of pseudocode?**
//
// <details><summary>Our answer</summary>
//
// - *On any message:* reject an earlier term. Adopt a later one, clear the vote and become a follower.
// - *On an election timeout:* restart the timer, start the next term, vote for yourself and ask the others. With a majority, lead and
//   send heartbeats.
// - *On a request for a vote:* grant it if you have voted for no other server in this term, and the candidate's log is not behind yours.
//   If you grant it, restart the timer.
// - *On a command, as leader:* append it, and send each follower what it lacks. After a rejection, start one entry earlier.
// - *On entries or a heartbeat:* follow the sender, and restart the timer. Reject if the preceding entry does not match. Otherwise delete
//   from the first conflict on, append what is new, and adopt the leader's commit index as far as the logs are known to match, but
//   never lower your own.
// - *When a majority has an entry from your term, as leader:* commit up to it.
// - *Always:* save term, vote and log before sending, and apply committed entries in order.
// </details>
//
// **Why does consensus make a service more reliable?**
//
// <details><summary>Our answer</summary>
//
// The service needs only a majority of its servers, so any two of five may fail. It replaces a leader without waiting for a human, and
// safely even if the old leader is still alive. Acknowledged writes survive, because any two majorities overlap. The price is a round trip
// to a majority for each write, and no progress without one.
// </details>

// %% [markdown]
// The next question is about etcd, which holds the state of Kubernetes, and Consul, which holds locks and the addresses of services. If you
// answered it in lesson 47, you can skip it.
//
// @written 47-use-cases

// %% [markdown]
// **How do Raft, Paxos and two-phase commit compare?** Sections 1 and 2 have what you need.
//
// @written 45-compare

// %% [markdown]
// ## 6 · Readings
//
// @readings 40 41 44 45 47
//
// <details><summary>The electives' readings: Paxos, and consensus in practice</summary>
//
// @readings 42 43 45b 47b 48 49
//
// </details>
//
// ### Read and summarize
//
// Read the Raft paper, [*In Search of an Understandable Consensus Algorithm*](https://raft.github.io/raft.pdf): §1 to §5, and then skim
// §9. If you summarized it in lesson 45, you can skip this. Otherwise, look for three things:
//
// - In §3 and §4: what do the authors find hard about Paxos, and which two techniques make Raft easier to understand?
// - In §5: for each guarantee in figure 3, which rules in figure 2 provide it?
// - In §9: which claims are proved, which are measured, and which rest on a study with students?

// %% [markdown] tags=["written:49u-summary"]
// @written 45-reading

// %% [markdown]
// ## The next problem
//
// Servers can now agree on a log, but a client sees neither votes nor logs. It writes a value, reads it back, perhaps from another
// replica, and expects the system to behave like a single machine. The next unit begins in
// [lesson 50](../5-consistency/50-consistency-models.ipynb) by asking **what exactly that means, and how we could check it.**
