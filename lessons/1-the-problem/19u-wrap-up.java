// %% [markdown] tags=["edition:3"]
// # 19u · Wrap-up: the problem
//
// **What goes wrong when programs talk over a network?**

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.FoundationsReviewFigures.*;
import static tech.tablesaw.aggregate.AggregateFunctions.*;
import distsys.algo.clock.LamportClock;
import distsys.algo.clock.Stamps;
import distsys.algo.clock.Traffic;
import distsys.algo.clock.VectorTraffic;
import distsys.algo.rpc.*;
import distsys.run.Fault;
import tech.tablesaw.api.Table;

lesson("19u-wrap-up")

// %% [markdown]
// Messages get lost, a slow server looks like a dead one, clocks disagree, and even a retry can do harm. Let's see how the remedies fit
// together.
//
// | | |
// |---|---|
// | **Time** | @reading · exercises 30–35 min · optional: the puzzle, other questions, and the reading (60 min) |
// | **Needs** | [00](../0-start-here/00-start-here.ipynb): lost updates · [13](13-rpc-and-threads.ipynb): retries · [14](14-failure-modes.ipynb): timeouts and quorums · [15](15-time-and-clocks.ipynb): clocks · [19b](19b-overload.ipynb): overload |
// | **Goals** | match a remedy to a fault; build a run that breaks a duplicate filter; work out a timeout and an event's stamps by hand |
// | **Assumptions** | *network:* loses, delays and duplicates messages · *nodes:* crash, and lie only where we say so · *clocks:* drift |
//
// ## 1 · Side by side
//
// Once more, Bob clicks *like*. He should eventually get a confirmation, however late (liveness), and no server should count his click
// twice (safety). What does it take to keep both promises under three kinds of fault? We start with a single attempt, and change one thing
// at a time.
//
// A *sweep* runs one cluster on many seeds. `Sweep.table` collects sweeps in a [Tablesaw](https://github.com/jtablesaw/tablesaw) table,
// with a row for each run and a column for each setting and measure. We then count what went wrong, for each design and fault.

// %%
Sweep<?> clicks(Design design, String fault, Cluster<Node<?>> setup) {
    return setup.seeds(1, 20).setting("design", design).setting("fault", fault)
            .measure("overcounted", run -> isOvercounted(run))
            .measure("unconfirmed", run -> !isConfirmed(run));
}
Table tryAll(double loss, Duration delay, Design... designs) {
    var sweeps = new ArrayList<Sweep<?>>();
    for (Design it : designs) sweeps.addAll(List.of(
            clicks(it, "lost messages", oneClick(it).loss(loss)),
            clicks(it, "a slow server",
                    oneClick(it).fault(new Fault.Slow(ms(0), null, 0, delay))),
            clicks(it, "a crashed server", oneClick(it).crash(0, ms(5)))));
    return Sweep.table(sweeps).summarize("overcounted", "unconfirmed", countTrue)
            .by("design", "fault");
}

// %%
Table counts = tryAll(0.2,             // the share of messages that are lost
        ms(80),                        // added to the slow server's responses
        // attempts (50 ms apart), duplicate filter?, replicas, how many must answer
        new Design(1, false, 1, 1),
        new Design(10, false, 1, 1),
        new Design(10, true, 1, 1),
        new Design(10, true, 3, 3),
        new Design(10, true, 3, 2));
scorecard(counts)                      // or just: counts

// %% [markdown]
// Read the table from the top. Retries overcome lost messages, but now clicks count twice, even on a server that is merely slow. The
// duplicate filter cures that, but it cannot revive a crashed server. For that we need replicas, and even they help only once Bob stops
// waiting for all of them.
//
// *Try it:* switch off the last design's filter. Does a quorum make it unnecessary? Then switch it back on and raise the loss to 0.7. Which
// promise survives? Or ask a question of your own: measure `run.sent()`, and summarize it with `mean`.

// %% tags=["check"]
{
    BiFunction<Double, Design, String> row = (lost, design) -> scorecard(tryAll(lost, ms(80), design)).text();
    var outcomes = java.util.regex.Pattern.compile("none|overcounted|unconfirmed").matcher(scorecard(counts).text());
    assert outcomes.results().map(found -> found.group()).toList().equals(List.of(
            "unconfirmed", "none", "unconfirmed",
            "overcounted", "overcounted", "unconfirmed",
            "none", "none", "unconfirmed",
            "none", "none", "unconfirmed",
            "none", "none", "none")) : counts;
    assert row.apply(0.2, new Design(10, false, 3, 2)).contains("overcounted") : "a quorum needs the filter";
    String lossy = row.apply(0.7, new Design(10, true, 3, 2));
    assert lossy.contains("unconfirmed") && !lossy.contains("overcounted") : lossy;
}

// %% [markdown]
// ### Crashes and lies
//
// Even the last design trusts every response, so it has no defence against a *Byzantine* server, one that may lie. The worse the failure,
// the more nodes it takes:
//
// | a faulty node may | the remedy | nodes to tolerate one | to tolerate *f* |
// |---|---|--:|--:|
// | crash, or be slow | wait for a majority (lesson 14) | 3 | 2*f* + 1 |
// | lie, and messages are not signed | pass on what you heard, and vote (lesson 17) | 4 | 3*f* + 1 |
//
// ### Three clocks
//
// Which clock can tell what caused what? Four nodes exchange messages and stamp their events, and we check each pair of stamps from
// different nodes against what really happened.

// %%
var skew = ms(40);                     // the most by which two physical clocks differ
var latency = ms(5);                   // of every message
var clocks = compareClocks(skew, latency);
clocks

// %% [markdown]
// A physical clock can put an effect before its cause, as Bob's watch did. A Lamport clock never does, but it also orders events that have
// nothing to do with each other. Only a vector clock gets both right.
//
// *Try it:* reduce the skew to 4 ms, less than any message takes. Which answer changes?

// %% tags=["check"]
{
    Function<Matrix, String> answers = table -> java.util.regex.Pattern.compile("\\b(yes|no)\\b").matcher(table.text())
            .results().map(found -> found.group(1)).collect(Collectors.joining(" "));
    assert answers.apply(clocks).equals("no no yes no yes yes") : clocks.text();
    assert answers.apply(compareClocks(ms(4), latency)).equals("yes no yes no yes yes") : compareClocks(ms(4), latency).text();
}

// %% [markdown] tags=["printable"]
// ## 2 · What to remember
//
// One idea runs through this unit: a node knows only what it has received.
//
// **Another node can act between your read and your write.** Ann and Bob both read 0 and both wrote 1, so an addition was lost. The cure
// was to read and write in one atomic step.
//
// **The busiest part sets the capacity.** Our picture site grew only when we relieved its *bottleneck*. Separate services and *shards*,
// which each hold part of the data, divide the work. A *cache* avoids work by keeping recent answers, and a *queue* only postpones it. A
// site that has grown this way has copies that can disagree, and parts that fail separately.
//
// **A test on one machine hides the network.** There, eight *fallacies* look true: that the network is reliable, secure and homogeneous;
// that latency and transport cost are zero, and bandwidth is infinite; that the topology never changes, and that there is one
// administrator. Check each remote call against that list.
//
// **A timeout means "I don't know".** Bob's like arrived, but the response was lost, so his retry counted again. A retry is safe if it
// keeps its request id and the server remembers its responses. To survive a crash, the server must sync them to disk, together with the
// data, before it responds.
//
// **Dead and slow look alike.** The watcher heard the same silence from a crashed node as from a slow one. A short timeout raised false
// alarms, and a long one noticed the crash late. So a timeout is only a guess, and a wrong guess should cost only time (*liveness*), never
// data (*safety*).
//
// **A quorum needs no guess.** We wrote 42 to two of three replicas and then read from two, so the reader had to meet one that knew it.
// This works whenever the two groups together outnumber the replicas. With majorities, the store survives as long as most replicas do, but
// the smaller side of a partition must stop and wait.
//
// **Clocks disagree.** By their watches, Bob answered before Ann had asked. Asking a time server leaves an error, because we can only guess
// that its reply took half the round trip, and drift soon adds more. A correction can even set a clock back, so measure durations with the
// monotonic clock.
//
// **Messages reveal the order.** Bob had heard the question, so it *happened before* his answer. Events that could not have influenced each
// other are *concurrent*. A Lamport clock counts events, and catches up with every stamp that it receives, so a cause always has the
// smaller stamp. A vector clock does the same with one counter per process, so it can also tell which events are concurrent. Neither can
// tell how much time has passed.
//
// **A liar can tell each node something different.** One traitor among three generals was enough to prevent agreement, because a loyal
// lieutenant could not tell who was lying. With four, the lieutenants pass on the order and outvote the lie. Signatures lower the number
// of generals needed, as long as messages arrive within a known time.
//
// **Retries can keep an outage alive.** The network was repaired, but 280 requests a second, each timing out and sent twice, still swamped
// a database that could serve 300. The way out is to do less work: shed load, or put retries on a budget. While new users keep arriving,
// backoff only postpones their retries.
//
// <details><summary>The formulas, if you want to look one up</summary>
//
// - **Timeouts.** Every gap between heartbeats that exceeds the timeout is a false alarm. A crash is detected one timeout after the last
//   heartbeat arrived.
// - **Quorums.** With *n* replicas, writes that wait for *w* and reads that wait for *r* overlap if *w* + *r* > *n*. Both finish despite
//   *f* crashes if neither *w* nor *r* exceeds *n* − *f*. That takes *n* ≥ 2*f* + 1.
// - **Physical clocks.** Let *d* be the round trip, minus the time that the server held the request. NTP's estimate is the time at which
//   the reply left, plus *d*/2. It is off by at most *d*/2, or by *d*/2 − *m* if every message takes at least *m*. Each part per million of
//   drift then adds at most 1 ms per 1,000 s.
// - **Lamport clocks.** Every event adds one, and a receipt first takes the larger of the counter and the message's stamp.
// - **Vector clocks.** Every event adds one to its own process's entry, and a receipt first takes the larger value of each entry. Two
//   events are concurrent if each is ahead in some entry.
// - **Traitors.** Without signatures, tolerating *m* traitors takes 3*m* + 1 generals and *m* + 1 rounds.
// - **Overload.** Without load shedding, a backlog is sure to drain only if demand × attempts per request < capacity.
// </details>

// %% [markdown]
// ## 3 · Problems
//
// These problems carry no points, and you may skip any of them. What you miss comes back in your
// [review](../../docs/progress.md#questions-that-come-back), a short quiz that the course offers when you return on a later day. This
// wrap-up counts as done once you have <!-- in a notebook -->tried them all. To skip them, click the last one's
// title and press Shift-Enter.<!-- on the page: tried them all. -->

// %% tags=["recorded"]
// Problem: Break the duplicate filter
distsys.problems.Problems.named("retries", 22)

// %% tags=["recorded"]
// Problem: Dead or slow?
distsys.problems.Problems.named("timeouts", 19)

// %% tags=["recorded"]
// Problem: Stamp this diagram
distsys.problems.Problems.named("stamps", 19)

// %% [markdown]
// In a design review, someone will propose to change a rule. The first such change below loses no data, but it has a price. For the second,
// decide whether it is safe, and convince yourself before you compare. **Another one** has more of that kind; some are safe, and some not.

// %% tags=["recorded", "optional"]
// Problem: What does this change cost?
distsys.problems.Problems.consequence(1)

// %% tags=["recorded", "optional"]
// Problem: A proposed change
distsys.problems.Problems.named("variants-1", 0)

// %% [markdown]
// **Optional:** in this puzzle, try to rebuild the worst run of [lesson 00](../0-start-here/00-start-here.ipynb) from memory.

// %% tags=["recorded"]
// Level: How low can it go?
distsys.levels.Levels.named("how-low")

// %% tags=["recorded"]
// Problem: Ticket gates at rush hour
distsys.problems.Problems.design(1)

// %% [markdown]
// ## 4 · Guiding questions
//
// Pick one and answer it yourself; keep the others for revision.
//
// **Why is it so hard to build a correct distributed system?**
//
// <details><summary>Our answer</summary>
//
// One part can fail while the others keep running, and they cannot tell whether it is dead or slow. Nodes share neither memory nor a clock,
// so each acts on old news. Their steps can interleave in very many orders, and tests easily miss the few that go wrong. Even the remedies
// cause failures: a retry can repeat a payment, or keep a server overloaded.
// </details>
//
// **In which ways can such a system fail?**
//
// <details><summary>Our answer</summary>
//
// A node can stop detectably (*fail-stop*), stop without notice (*crash-stop*), drop messages (*omission*), respond at the wrong time
// (*timing*) or do anything at all (*Byzantine*). Each mode includes those before it. A node can also restart with only what it had synced.
// The network can lose, delay, duplicate and reorder messages, or partition the nodes. And in a metastable failure, the whole system stays
// down although every part is healthy. Worse failures cost more: a majority of three survives one crash, but one liar takes four nodes.
// </details>
//
// **Which false assumptions do programmers make about the network?** Pick three of the fallacies, and give a remedy for each.
//
// <details><summary>Our answer</summary>
//
// If you assume that it is *reliable*, a call hangs when a message is lost: time out, retry, and filter duplicates. If you assume that
// *latency is zero*, you pay a round trip for each item: make fewer, larger calls. If you assume that the *topology never changes*, you
// call a server that has gone: use names, and look them up again. [Lesson 12](12-fallacies.ipynb) has all eight.
// </details>
//
// **Which building blocks are distributed systems made of?** Say what each is for.
//
// <details><summary>Our answer</summary>
//
// *Load balancers* spread requests over servers, and *shards* split the data among them. *Caches* spare a database repeated work, and so
// do *proxies* that merge identical requests. *Queues* absorb bursts, and *replicas* keep data available after a crash.
//
// Underneath, *remote calls* connect the nodes, *failure detectors* guess which are down, and *logical clocks* order their events.
// </details>
//
// **What do web architectures and microservices have to do with all this?** *Microservices* divide one application into small programs
// that call each other over a network.
//
// <details><summary>Our answer</summary>
//
// A browser, a web server and a database already form a distributed system. Microservices let teams deploy and scale their parts
// separately, but turn local calls into remote ones, each of which can time out with an unknown outcome. Retries multiply from layer to
// layer, and failures add up. If a request needs thirty services, each independently up 99.9% of the time, it finds them all up only 97% of
// the time.
// </details>

// %% [markdown]
// ## 5 · Readings
//
// @readings 10 12 13 14 15 17 19b
//
// <details><summary>The readings of lesson 11, an elective that the syllabus assigns</summary>
//
// @readings 11
//
// </details>
//
// ### Read and summarize
//
// If you have summarized Lamport's paper in lesson 15, skip this section. Otherwise, read his *Time, Clocks, and the Ordering of Events in
// a Distributed System*, without the appendix. Look for three things:
//
// 1. In "The Partial Ordering" and "Logical Clocks": why does he define *before* without physical time?
// 2. In "Ordering the Events Totally", he builds a lock: a resource that only one process may hold at a time. What does it assume about
//    messages and failures?
// 3. In "Anomalous Behavior" and "Physical Clocks": what does a telephone call break, and how good must clocks be to repair it?

// %% [markdown] tags=["written:19u-summary"]
// @written 15-reading

// %% [markdown]
// ## The next problem
//
// Our replicas only had to count one click. Now suppose that the data fills hundreds of machines, so that some of them are always broken,
// and that many clients write at the same time. Can those machines still look like one huge disk? The next unit begins with Google's
// answer, in [lesson 20](../2-filesystems/20-google-file-system.ipynb).
