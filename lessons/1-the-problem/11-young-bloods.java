// %% [markdown] tags=["edition:5"]
// # 11 · Notes for young bloods
//
// **Some part of a large service is always slow or broken. How do we notice, and keep it from spoiling the rest?**
//
// A team reports that its service responds in about 30 ms on average, which is perfectly true. Ann opens ten pages. Each page makes
// thirty calls to that service at the same time, and waits for them all.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.YoungBloodsFigures.*;
import distsys.algo.latency.*;
import distsys.run.Distribution;

lesson("11-young-bloods")

// %% jupyter={"source_hidden": true}
// Drawing: how long ten pages take to load
annKeepsWaiting()

// %% [markdown]
// Each bar is the time that one page takes to load. Nothing has crashed, and the team's dashboard says that all is well. This lesson
// follows Jeff Hodges's advice to new engineers ("young bloods") on how to see such trouble, and how to keep it from spreading.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 20–40 min · the assigned reading 15 min |
// | **Needs** | [14](14-failure-modes.ipynb): crashed or slow · [19b](19b-overload.ipynb): deadlines and load shedding |
// | **Goals** | measure a service the way its users experience it; return partial results when a part fails; combine the response times of many servers; make a back-of-the-envelope estimate of what a design costs |
// | **Assumptions** | *network:* delays · *processes:* occasionally slow; do not crash, except where a section says so |

// %% [markdown]
// ## 1 · "It takes 30 ms"
//
// To see what the mean hides, sort the response times and read off **percentiles**. As in lesson 19b, *p99* is the time within which 99%
// of the requests are answered, and *p50* is the median.
//
// In our made-up service, a request takes 1 ms plus a random 9 ms on average, unless it runs into a long pause. Our helper `sample` draws
// 10,000 such times. The chart lines them up from the median to the slowest, and stretches the slow end.

// %%
double slowShare = 0.02;                   // these requests run into a long pause
var slow = exponential(ms(500), ms(500));  // at least, plus on average
var usual = exponential(ms(1), ms(9));
// A mixture draws from usual with the given probability, and otherwise from slow.
double[] seen = sample(Distribution.mixture(1.0 - slowShare, usual, slow), 10_000);
Chart.tail("The mean is %.0f ms, and p99 is %,.0f ms"
                .formatted(mean(seen), percentileOf(99, seen)))
        .subtitle("%,d requests".formatted(seen.length)).y("response time (ms)").logY()
        .tail("requests", seen)

// %% [markdown]
// The mean describes almost none of these requests. Half are answered within about 7 ms, and one in fifty takes more than half a second.
// These slowest few, beyond the jump, are the **tail**.
// One in fifty sounds harmless, but suppose that a page makes thirty independent calls and waits for
// them all. It avoids the tail with probability 0.98³⁰ ≈ 55%, so **almost half of all page loads are slow**. For Ann it was six of ten.

// %% tags=["check"]
{
    assert Math.round(mean(seen) / 10) == 3 && Math.round(percentileOf(50, seen)) == 7 : mean(seen) + " " + percentileOf(50, seen);
    double[] calls = annsCalls();
    assert IntStream.range(0, 300).filter(i -> calls[i] >= 500).map(i -> i / 30).distinct().count() == 6;
    long late = Arrays.stream(seen).filter(t -> t > 500).count();
    assert late > 170 && late < 230 && Math.round(100 * Math.pow(0.98, 30)) == 55 : late;
    assert Math.round(100 * (1 - Math.pow(0.99, 100))) == 63 && Math.round(Math.log(1e6) / Math.log(1.04)) == 352;
}

// %% [markdown]
// ## 2 · Return what you have
//
// Most of Hodges's advice follows from one fact: at any moment, some part of a large system is broken or slow.
//
// | because | you should | section |
// |---|---|--:|
// | a part may never respond | set a deadline, and return what you have | 2 |
// | a part may get more work than it can do | refuse some work, early | 3 |
// | such trouble hides in averages | measure percentiles | 4 |
// | a machine that waits for another shares its troubles | use few machines, and keep them independent | 6 |
//
// If a machine fails once in three years, a thousand machines have about one failure a day. So **partial failure**, in which some parts
// stop or slow down while the rest carry on, is the normal state. Lesson 14 showed that a caller cannot tell a dead server from a slow
// one. It needs a plan that works for both.
//
// Our example is a search service. Its documents are divided into three parts, or *shards*
// ([lesson 10](10-building-blocks.ipynb)), each on its own server. A **front end** asks all three and combines their
// *hits*, the documents that match. Two rules, marked in the code, protect it: each search has a **deadline** (rule 1), and each queue has
// a limit (rule 2). A search takes four steps:
//
// 1. A user sends `Search` to the front end. It notes the search as open, sends `Query` to every shard, and sets a timer for the deadline.
// 2. A shard works on one query at a time, for 10 ms, and replies `Hits`. Other queries wait in its queue.
// 3. If its queue is full, the shard replies `Rejected` immediately instead.
// 4. When all shards have replied, *or the deadline has come*, the front end sends `Results` with whatever it has. It ignores later
//    replies.

// %%
abstract class SearchNode extends Node<Object> {       // the messages
    record Search(int id) {}
    record Query(int id) {}
    record Hits(int id) {}
    record Rejected(int id) {}
    record Results(int id, int shards) {}  // how many shards contributed
}
class Shard extends SearchNode {
    record Finished(NodeId frontEnd, int id) {}
    final int limit;
    int queued;                            // including the query in progress

    Shard(int limit) { this.limit = limit; }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Query(int id)) {
            if (queued >= limit) { reject(from, id); return; }  // RULE 2: shed load
            queued++;
            // Like a disk, the processor does one job at a time.
            after(Work.compute(ms(10)), new Finished(from, id));
        } else if (msg instanceof Finished(NodeId frontEnd, int id)) {
            queued--;
            send(frontEnd, new Hits(id));
        }
    }
    void reject(NodeId frontEnd, int id) { send(frontEnd, new Rejected(id)); }
}

// %%
class FrontEnd extends SearchNode {
    record Deadline(int id) {}
    record Open(NodeId user, int replies, int hits) {}
    final List<NodeId> shards = members().subList(0, id().index());
    final Map<Integer, Open> open = new TreeMap<>();    // by search id
    final Duration deadline;

    FrontEnd(Duration deadline) { this.deadline = deadline; }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Search(int id) -> {
                open.put(id, new Open(from, 0, 0));
                for (NodeId shard : shards) send(shard, new Query(id));
                after(deadline, new Deadline(id));      // RULE 1: don't wait forever
            }
            case Hits(int id) when open.containsKey(id) -> count(id, 1);
            case Rejected(int id) when open.containsKey(id) -> count(id, 0);
            case Deadline(int id) when open.containsKey(id) -> respond(id);
            default -> {}                               // already answered
        }
    }
    void count(int id, int hits) {
        Open was = open.get(id);
        open.put(id, new Open(was.user(), was.replies() + 1, was.hits() + hits));
        if (open.get(id).replies() == shards.size()) respond(id);
    }
    void respond(int id) {
        Open done = open.remove(id);
        send(done.user(), new Results(id, done.hits()));
    }
}

// %%
Cluster<Node<?>> oneSearch(Duration deadline) {         // Ann searches once
    return cluster(3, () -> new Shard(10)).with(1, () -> new FrontEnd(deadline))
            .names("shard0", "shard1", "shard2", "front")
            .client("Ann", ann -> ann.tell(ann.node(3), new SearchNode.Search(1)))
            .latency(constant(ms(2)));
}

// %% jupyter={"source_hidden": true}
// Drawing: Ann searches once, and nothing fails
closeUp(oneSearch(ms(200)).run())

// %% [markdown]
// That is the normal run. Now a shard crashes while it is working on the query. We run this without the deadline, and with it.

// %%
Run<?> shardCrashes() {
    return oneSearch(ms(200))              // the deadline
            .crash(0, ms(8)).run();        // which shard, and when
}
ruleSwitch(1, () -> shardCrashes())
        // sent counts the messages of a type.
        .check("Ann gets a response", run -> run.sent("Results") > 0)
        .show(run -> drawn(run).between(ms(0), ms(280)))    // the time to show

// %% [markdown]
// Without rule 1, Ann waits forever, and so would every other user: the failure of one shard has become the failure of the whole service.
// With it, she gets hits from two shards. The failure has made the response worse, but has not prevented it. This is called **partial
// availability**, or *graceful degradation*.
//
// **Why it works.** The timer runs on the front end and needs no message from a shard. So as long as the front end keeps running, each
// search ends by its deadline, either with the last reply or with the timer. The front end never needs to know *why* a shard is silent: a
// crash, a long pause and a broken cable all give Ann the same response. The price is completeness, and a short deadline cuts off even
// healthy shards.
//
// Which part to give up is a design decision. For search, a few missing hits are tolerable. For private messages, users would rather see
// the feature down for a few people than have messages missing for everyone. And trouble with messages should not break picture uploads:
// keep unrelated features in separate **failure domains**, so that they share no part whose failure stops both.
//
// **What our model leaves out.** There are no documents, no message is duplicated, and the front end never fails. A real service has
// several front ends, and its clients need a timeout of their own.

// %% tags=["check"]
{
    assert outcome(oneSearch(ms(200)).run()).contains("3 of 3 shards after 18 ms") : outcome(oneSearch(ms(200)).run());
    var crashed = shardCrashes();
    assert outcome(crashed).contains("2 of 3 shards after 204 ms") : outcome(crashed);
    var whole = oneSearch(ms(200)).run();
    assert outcome(whole.pausing("shard0", ms(8), ms(900))).equals(outcome(crashed)) : "a pause";
    assert outcome(whole.isolating("shard0", ms(8), ms(900))).equals(outcome(crashed)) : "a partition";
    assert outcome(oneSearch(ms(5)).run()).contains("0 of 3") : "a short deadline";
}

// %% tags=["check"] without="RULE 1"
assert outcome(shardCrashes()).contains("never gets") : "rule 1 is needed";

// %% [markdown]
// ## 3 · Overload and backpressure
//
// The deadline protects Ann, but not the shard. Let a query arrive every 8 ms, although it takes 10 ms to serve. Rule 2 is the *load
// shedding* of [lesson 19b](19b-overload.ipynb); here is one shard without it, and with it.

// %%
Run<?> overloaded() {
    int limit = 10, gap = 8;               // queries in the shard; ms between two
    return cluster(1, () -> new Shard(limit)).names("shard").client("front", front -> {
        for (int id = 1; id <= 225; id++) {
            front.tell(front.node(0), new SearchNode.Query(id));
            front.pause(ms(gap));
        }
    }).latency(constant(ms(1))).run(ms(1_800));
}
// Draw the queue with room for 45, and cross out the queries older than 200 ms.
ruleSwitch(2, () -> overloaded().queues().expires(ms(200)).upTo(45).at(ms(1_800)))

// %% [markdown]
// Without a limit, everything that the shard computes after the first second misses the deadline. With it, an accepted query has at most
// nine ahead of it, so it is finished within 10 × 10 = 100 ms, however many arrive. Choose the limit so that a full queue is cleared well
// before the deadline.
//
// Shedding is the server's half of what Hodges calls **backpressure**: an overloaded server says so, and its callers ease off. Our front
// end does its half by not retrying a rejected query. (Often, backpressure has the narrower meaning of making the
// sender wait.) Without such limits, requests pile up in the slow server, then in its callers, then in theirs, until each runs out of
// memory or threads. That is a **cascading failure**.

// %% tags=["check"]
{
    var bounded = overloaded();
    assert bounded.sent("Rejected") > 0 && bounded.uses().stream().allMatch(job -> job.ends() - job.asked() <= 100e6);
}

// %% tags=["check"] without="RULE 2"
assert overloaded().uses().stream().filter(job -> job.ends() > 1e9 && job.ends() < 1.7e9)
        .mapToLong(job -> job.ends() - job.asked()).min().orElseThrow() > 200e6 : "rule 2 is needed";

// %% [markdown]
// ## 4 · Measure what users see
//
// "It's slow" is the hardest bug report, because it does not say where to look. A request passes through many machines, any of which may be
// the cause, and since nothing is down, it may show on no dashboard. There are three tools:
//
// - **Metrics** are numbers that the service records all the time: requests, errors, queue lengths, response times. They show what it
//   really does in production, and how today differs from last week.
// - **Logs** describe single events, but mislead about proportions. Successes are rarely logged, so a rare error can fill the file. Check
//   any theory that you take from a log against the metrics, and write log messages for a reader who has not seen the code.
// - **Distributed tracing**, as in Dapper and Zipkin, passes an id along with a request and times each step, to show where the time went.
//
// For response times, use percentiles. A mean is typical of values that form a bell curve around it, but response times have a floor and a
// long tail. Take ten requests, of 4, 5, 5, 6, 7, 7, 8, 9, 9 and 940 ms. The mean is 100 ms, which is nowhere near any of them. p50 is the
// fifth value, 7 ms, and p90 is the ninth, 9 ms. Only the top percentiles show the 940, so report several: p50, p99 and p99.9.
//
// Now there are ten servers, with equal traffic. Nine respond in 10 ms on average. The tenth is struggling and takes fifty times as long.

// %%
var question = "Each server reports its p99, and someone averages the ten numbers. "
        + "How does the average compare with the p99 of all requests together?";
predict(question, "", "it is the same", "it is far too low", "it is far too high")

// %%
var servers = new ArrayList<double[]>();
servers.add(sample(exponential(ms(50), ms(450)), 10_000));        // struggling
while (servers.size() < 10) servers.add(sample(exponential(ms(1), ms(9)), 10_000));

double[] reported = servers.stream().mapToDouble(t -> percentileOf(99, t)).toArray();
double[] allTimes = servers.stream().flatMapToDouble(Arrays::stream).toArray();
double averaged = mean(reported), together = percentileOf(99, allTimes);
System.out.printf("averaged: %.0f ms; all together: %.0f ms%n", averaged, together);
reveal(question, averaged < together / 1.2 ? "it is far too low"
        : averaged > together * 1.2 ? "it is far too high" : "it is the same")

// %% [markdown]
// The struggling server has a tenth of the requests, so the slowest 1% of all requests are its slowest 10%. The true p99 is therefore its
// *p90*, a number that no server reported. **Percentiles cannot be averaged.** In other cases the average is too high, so you cannot even
// treat it as a bound.
//
// Counts, however, can be added. A **histogram** counts how many times fall into each range, or *bucket*:
//
// | requests | up to 100 ms | 100–200 ms | 200–300 ms |
// |---|--:|--:|--:|
// | server A | 99 | 1 | 0 |
// | server B | 90 | 5 | 5 |
// | both | 189 | 6 | 5 |
//
// The last row is exactly the histogram that one server with all 200 requests would have. Its p99 is the 198th request. The first two
// buckets hold only 195, so it lies between 200 and 300 ms. Merging loses nothing; the only error is the width of a bucket.

// %% tags=["check"]
{
    assert together > 3 * averaged : together + " " + averaged;
    assert Math.abs(together / percentileOf(90, servers.getFirst()) - 1) < 0.01 : together;
    double[] ten = {4, 5, 5, 6, 7, 7, 8, 9, 9, 940};
    assert mean(ten) == 100 && percentileOf(50, ten) == 7 && percentileOf(90, ten) == 9 : mean(ten);
}

// %% [markdown]
// ## 5 · Your turn: histograms that can be merged
//
// `MyTimings` records a server's response times in a histogram of at most 500 buckets. The times range from 0.1 to 100,000 ms, and
// percentiles must be accurate to within 5%.
//
// **Before you write any code:** which is better, buckets of one millisecond each, or buckets that get progressively wider? Consider
// response times of 0.3 ms and of 30 s.
//
// <details><summary>Our answer</summary>
//
// Make each bucket a few per cent wider than the one before. A one-millisecond bucket is too coarse for 0.3 ms and far too fine for 30 s.
// If bucket *k* starts at 1.04 to the power *k*, then a time's bucket is `Math.log(millis) / Math.log(1.04)`, rounded down. About 350
// such buckets cover the whole range.
// </details>
//
// **Stage 1: one server.** Write `answered(millis)`, which counts a request that took this long, and `percentile(percent)`, which returns
// the time within which this percentage (99.9, for example) of the requests was answered. Among *n* requests, sorted by time, that is
// request number *n* × `percent` / 100, rounded up. Find its bucket, and return a time from that bucket.

// %%
class MyTimings implements Timings {
    final TreeMap<Integer, Long> counts = new TreeMap<>();      // by bucket

    @Override public void answered(double millis) {
        // BEGIN SOLUTION
        // Each bucket is 4% wider than the last, so the relative error is the same in all.
        counts.merge((int) Math.floor(Math.log(millis) / Math.log(1.04)), 1L, Long::sum);
        // END SOLUTION
    }

    @Override public void givenUp() {
        // BEGIN SOLUTION
        // Leaving these out would make a failing server look fast.
        counts.merge(Integer.MAX_VALUE, 1L, Long::sum);
        // END SOLUTION
    }

    @Override public Map<Integer, Long> counts() { return counts; }

    @Override public void add(Map<Integer, Long> more) {
        // BEGIN SOLUTION
        // All servers use the same buckets, so adding loses nothing.
        more.forEach((kind, count) -> counts.merge(kind, count, Long::sum));
        // END SOLUTION
    }

    @Override public double percentile(double percent) {
        // BEGIN SOLUTION
        // Walk up to the request with this rank, and return the middle of its bucket.
        double left = Math.ceil(percent / 100 * counts.values().stream().mapToLong(n -> n).sum());
        for (var entry : counts.entrySet()) {
            left -= entry.getValue();
            if (left <= 0) return entry.getKey() == Integer.MAX_VALUE ? Double.POSITIVE_INFINITY : Math.pow(1.04, entry.getKey() + 0.5);
        }
        return 0;
        // END SOLUTION
    }
}

// %%
grade("11-percentiles", MyTimings.class)

// %% [markdown]
// ### Stage 2: requests that never finish
//
// If we count only the answered requests, a server looks *faster* when its slowest requests start to time out. Write `givenUp()`, which
// counts a request that the client gave up on as slower than every answered one. If a percentile falls on such a request, return
// `Double.POSITIVE_INFINITY`.

// %%
grade("11-percentiles", MyTimings.class)

// %% [markdown]
// ### Stage 3: many servers
//
// Write `add(more)`, which merges in the `counts()` of another server. Your percentiles and your own `counts()` must then cover the
// requests of both, including those given up, still in at most 500 buckets. Together, the servers may have billions of requests.

// %%
grade("11-percentiles", MyTimings.class)

// %% [markdown]
// ## 6 · Estimate first, and avoid coordination
//
// A rough calculation, *on the back of an envelope*, tells you whether a design can work and how many machines it needs, before you build
// it.
//
// **Does it fit on one machine?** A server of 2012 had 24 GB of memory. Leave 8 GB for the operating system and for handling requests, and
// 16 GB remain: room for two billion tweet ids of 8 bytes each. A day has 86,400 seconds, so 100 million requests a day are about 1,200 a
// second on average. Even in 2012, one machine could serve thousands of ordinary requests a second. Computers can do more than you may
// think, so profile your program before you distribute it.
//
// If the problem fits into one machine's memory, it is comparatively easy: data is a pointer away, and the textbook algorithms apply.
// Making a distributed system robust costs far more, because some failures appear only with many real machines, real networks and large
// data. Hodges thinks that this is why robust open-source ones were rare: volunteers cannot pay for clusters to test on.
//
// **How often must machines agree?** Making machines agree is called **coordination**. Suppose that two of three servers must have each
// write before the next one starts. One server asks the others and waits for the first reply, which takes a *round trip*: twice the one-way
// delay.

// %%
class Agreeing extends Node<Object> {
    record Propose(int n) {}
    record Accept(int n) {}
    int agreed;                            // how many writes so far

    @Override protected void start() {
        if (id().index() == 0) broadcast(new Propose(0));  // to all other nodes
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Propose(int n)) send(from, new Accept(n));
        if (msg instanceof Accept(int n) && n == agreed)   // the sender and I: two
            broadcast(new Propose(++agreed));
    }
}
int writesPerSecond(double oneWayMs) {
    return cluster(3, Agreeing::new).latency(constant(micros((long) (1e3 * oneWayMs))))
            .withoutFields()               // records less, and so runs faster
            .run(seconds(1)).node(0).agreed;
}
// One room, one city, and two regions: distant parts of the world.
for (double apart : List.of(0.1, 1.0, 35.0))
    System.out.printf("%4.1f ms apart: %,5d writes a second%n",
            apart, writesPerSecond(apart));

// %% [markdown]
// You could have worked these rates out on an envelope: 1,000 ms divided by the round trip. Across regions it is 1,000 / 70 ≈ 14. Faster
// processors do not help, because the delay comes from the distance. To reach a thousand writes a second there, we would have to stop
// making each write wait for the one before, and keep seventy in progress at a time.
//
// Coordination also ties machines together: each agreement needs others to be reachable, and its failure cases are notoriously hard to get
// right. So if you want to grow by adding machines (**horizontal scalability**), keep them independent. Our shards never talk to each
// other.

// %% tags=["check"]
for (double apart : List.of(0.1, 1.0, 35.0)) assert Math.abs(writesPerSecond(apart) - 500 / apart) <= 1 : writesPerSecond(apart);

// %% [markdown]
// ## What to remember
//
// 1. **Measure the tail.** A page is as slow as its slowest call. Report percentiles, and combine servers by adding their histograms.
// 2. **Decide what to give up.** A deadline gives up some results, and a queue limit some requests, so that one bad part does not stop
//    the rest.
// 3. **Estimate before you distribute.** One machine may be enough, and each agreement between machines costs at least a round trip.
//
// Test yourself:
//
// 1. A search waits for 100 shards. Each is slow for one query in a hundred, independently. How many searches are slow?
// 2. After 200 ms, a search returns whatever its shards have sent, so response times look fine even if every shard is down. What else must
//    the dashboard show?
// 3. A server runs one query at a time, in 20 ms, and each query's deadline is 200 ms. Is 50 a good limit for the queue?
//
// <details><summary>Answers</summary>
//
// 1. 1 − 0.99¹⁰⁰ ≈ 63% of them.
// 2. How many responses are incomplete. Partial availability hides failures from you as well as from your users.
// 3. No. A full queue takes a second to clear, so under overload the accepted queries are all late. Keep it below ten.
// </details>

// %% [markdown]
// ## The reading
//
// Jeff Hodges,
// [*Notes on Distributed Systems for Young Bloods*](https://www.somethingsimilar.com/2013/01/14/notes-on-distributed-systems-for-young-bloods/), 2013.
// This is optional, and takes about 15 minutes. What he calls *backpressure* includes refusing requests; in this course, backpressure
// means making the sender wait. Look for three things:
//
// - What, in his view, sets distributed systems apart, if not latency?
// - Why does he trust metrics more than log files?
// - How do *feature flags* help to replace a part of a running system?

// %% [markdown] tags=["written:11-reading"]
// **Read Hodges's post and list the challenges it describes.** Write one line for each, starting with those that you have run into
// yourself.
//
// <details><summary>Our list, and three points yours should cover. Write yours first.</summary>
//
// Parts fail while others keep running. Coordination is expensive. A slow component looks like a broken one. A problem is simpler as long
// as it fits on one machine. Bugs show up in production, so you need metrics, logs, and switches to turn features off. Different versions
// run side by side.
//
// **Score yourself**, one point for each of these:
//
// 1. Partial failure.
// 2. Coordination is expensive, so avoid it.
// 3. Measure the system, and use percentiles.
// </details>

// %% [markdown]
// ## The next problem
//
// Deadlines and queue limits each deal with one kind of trouble, as do retries, quorums and logical clocks. A real service needs several
// of them at the same time. How do they fit together? Back on the main route, that is the question of
// [the unit's wrap-up](19u-wrap-up.ipynb).

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 7 · Safety and liveness: never and eventually
//
// What does it mean for a system to be correct? There are two kinds of answer.
//
// - A *safety* property ([lesson 14](14-failure-modes.ipynb)) says what *never* happens. If the property is violated, you can point to the
//   moment of the violation.
// - A *liveness* property says what *eventually* happens. You can never point to a moment and say that the property has been violated,
//   because the promised event may still happen.
//
// You need both: a server that does nothing violates no safety property. The exercise checks in this course label each property as safety
// or liveness (or as a *budget*, if it limits a cost). Which kind is each of the following properties?
//
// 1. No two clients hold the same lock at the same time.
// 2. Every request is answered.
// 3. There are never two leaders at the same time.
// 4. A message is delivered at most once.
// 5. After a partition heals, all replicas converge to the same state.
//
// <details><summary>Answers</summary>
//
// Safety, liveness, safety, safety, liveness. The third property is often attributed to the Raft consensus algorithm, but Raft does not
// guarantee it: an old leader that is isolated by a partition does not know that there is a new one. Raft guarantees only that there is at
// most one leader per *term* (a numbered election period). Lesson 44 shows a run with two leaders.
// </details>
//
// ### 8 · Designing for change
//
// #### Replace infrastructure with feature flags
//
// A **feature flag** is a setting that switches a piece of code on for some share of the requests, without a new release. Suppose that we
// are replacing a database. Switching over in one go reveals every bug at the same time, under full traffic. With flags, we take small
// steps:
//
// 1. Send a growing share of the writes to the new store *as well as* the old one, to see whether it keeps up.
// 2. When it gets all writes, copy the older data across. This is the *backfill*.
// 3. Read from the new store too, but discard the results, to test its speed.
// 4. Compare its results with those of the old store, to test its correctness.
// 5. Serve a growing share of the real reads from it.
//
// The old store stays complete throughout, so after a problem we just turn the flag back down. The code has more conditionals, and several
// versions run side by side, which in a distributed system is normal. We accept local complexity to make the whole system safer to change.
//
// #### Extract services
//
// Code that several programs share can be a library or a **service**, a separate program that answers requests. To upgrade a library, every
// team that uses it must deploy again, perhaps in a certain order. A service is deployed once, by its owners, and its narrow interface
// keeps callers from depending on its internals. The classic case is to hide a store that is about to change: only the service sees the
// migration.
//
// #### Choose ids with care
//
// Hodges's example is Twitter's first API, which fetched a tweet by its id alone. That is convenient for callers. But timelines are cheaper
// to build if each user's tweets are on one machine, and the id does not say whose tweet it is. So partitioning by user needs an extra
// service that looks up the owner.
//
// Requiring the user's id as well would have kept that option open; so would embedding it in the tweet's id. Such ids still sort
// roughly by time if the time comes first, as in Instagram's ids, where the shard follows it. With the user first, they do not.
// Each id that you demand is a burden on callers, and one more thing that you can partition by. Ids also leak
// information: if they are consecutive, anyone can count your records and request them one by one.
//
// #### Keep work near its data, and treat caches as copies
//
// Every trip over the network adds delay and a chance to fail. So exploit **data locality**: process and cache data close to where it is
// stored. Closeness in time counts too: requests for the same data at nearly the same moment can be merged into one.
//
// But do not write data that you have read from a cache back to the database. The cached copy may be old:
//
// 1. A cache holds Ann's profile, with her old email address.
// 2. Ann changes her address in the database.
// 3. Another server reads the profile from the cache, changes her photo, and saves the *whole* profile. The old address is back.
//
// The cache would have been stale only for a while; writing it back has destroyed the new value. Update only the field that changed, in the
// database itself.
//
// #### Use CAP to criticize a design
//
// A *partition* ([lesson 00](../0-start-here/00-start-here.ipynb)) is a network failure that separates some nodes from others. A node that
// is cut off cannot know about writes on the other side, so it must either refuse a read or risk returning old data. That is the *CAP
// theorem* ([lesson 52](../5-consistency/52-cap-and-pacelc.ipynb)): during a partition, a store cannot be both *consistent*, behaving like
// one copy, and *available*, answering every request. You cannot opt out of partitions, so "consistent and available" is not a choice. The
// theorem is too general to tell you what to build. Use it to question each part of a design: what does this do when it is cut off?
//
// ### 9 · A load test that misses the pauses
//
// Percentiles are only as good as the requests that you measure. Our next server freezes for one second in every ten. A test program sends
// a request, waits for the response, pauses for 10 ms and sends the next. Real users do not wait for each other: they send one every 20 ms.
// Both kinds of client extend `Tester`, which times its requests. The server just echoes them.

// %%
class Echo extends Node<Object> {
    @Override protected void receive(NodeId from, Object msg) { send(from, msg); }
}
record Ping(Duration sentAt) {}
abstract class Tester extends Node<Object> {
    final List<Double> millis = new ArrayList<>();     // the response times
    abstract void sent();
    abstract void answered();

    @Override protected void start() {
        send(members().getFirst(), new Ping(now()));
        sent();
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Ping(Duration sentAt)) {
            millis.add(now().minus(sentAt).toNanos() / 1e6);
            answered();
        } else start();                                // a timer: the next request
    }
}

// %%
int freeze = 1, period = 10;                           // in seconds
double[] measured(Supplier<Tester> tester) {           // the response times in 100 s
    var test = cluster(1, Echo::new).with(1, tester).latency(constant(ms(2)));
    for (int s = 5; s < 100; s += period) {
        var pause = new distsys.run.Fault.Pause(seconds(s), seconds(s + freeze), 0);
        test = test.fault(pause);
    }
    var run = test.withoutFields().run(seconds(100)).orThrow();
    return ((Tester) run.node(1)).millis.stream().mapToDouble(t -> t).toArray();
}

// %%
class ClosedLoop extends Tester {          // the next request follows a response
    void sent() {}
    void answered() { after(ms(10), "next"); }
}
class OpenLoop extends Tester {            // the next request follows the clock
    void sent() { after(ms(20), "next"); }
    void answered() {}
}
double[] closedLoop = measured(ClosedLoop::new), openLoop = measured(OpenLoop::new);
Chart.tail("The same server, measured in two ways").y("response time (ms)")
        .subtitle("it freezes for " + freeze + " s in every " + period + " s")
        .xTo(100)                          // up to p99
        .tail("test program", closedLoop).tail("users", openLoop)

// %% [markdown]
// The chart sorts the requests from fastest to slowest, and stretches the slow end. The test program reports a p99 of 4 ms; the users get
// about 900 ms. Each freeze delays fifty of the users' requests, but only one of the test program's, because it stops sending exactly when
// the server is slow. This flaw is called **coordinated omission**. To avoid it, send requests on a schedule, and measure from the time at
// which each was due.

// %% tags=["check"]
{
    assert percentileOf(99, closedLoop) == 4 : percentileOf(99, closedLoop);
    assert Math.abs(percentileOf(99, openLoop) - 900) < 30 : percentileOf(99, openLoop);
    assert Arrays.stream(closedLoop).filter(t -> t > 4).count() == 10 : "one per freeze";
    assert Math.abs(Arrays.stream(openLoop).filter(t -> t > 4).count() - 500) <= 10 : "fifty per freeze";
}

// %% [markdown]
// ### 10 · What waiting buys
//
// If coordination is so costly, why wait for a second server at all? Here a **primary** accepts writes and copies them to a **backup**,
// which would take over after a crash. With **synchronous replication**, the primary acknowledges a write only when the backup has it. With
// **asynchronous replication**, it acknowledges immediately, and sends the copy a millisecond later.

// %%
record Write(int n) {}
record Copy(NodeId client, int n) {}
record Copied(NodeId client, int n) {}
record Ack(int n) {}

class Backup extends Node<Object> {
    int stored;
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Copy(NodeId client, int n)) {
            stored = n;
            send(from, new Copied(client, n));
        }
    }
}
class SyncPrimary extends Node<Object> {
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Write(int n)) send(members().get(1), new Copy(from, n));
        if (msg instanceof Copied(NodeId client, int n)) send(client, new Ack(n));
    }
}
class AsyncPrimary extends Node<Object> {
    record Later(Copy copy) {}
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Write(int n)) {
            send(from, new Ack(n));
            after(ms(1), new Later(new Copy(from, n)));
        }
        if (msg instanceof Later(Copy copy)) send(members().get(1), copy);
    }
}

// %% [markdown]
// Ann sends a write whenever the previous one has been acknowledged. We crash the primary, and see what the backup has.

// %%
class Author extends Node<Object> implements ClientNode {
    final int writes;
    int acknowledged;

    Author(int writes) { this.writes = writes; }

    @Override protected void start() {
        if (acknowledged >= writes) return;
        send(members().getFirst(), new Write(acknowledged + 1));
    }
    @Override protected void receive(NodeId from, Object msg) {
        acknowledged = ((Ack) msg).n();
        start();
    }
}
Cluster<Node<?>> replicated(Supplier<Node<Object>> primary, int writes) {
    return cluster(1, primary).with(1, Backup::new).with(1, () -> new Author(writes))
            .names("primary", "backup", "Ann");
}
boolean isSafe(Run<Node<?>> run) {
    return ((Author) run.node(2)).acknowledged <= ((Backup) run.node(1)).stored;
}

// %%
record Crashes(long writesBeforeCrash, long runsThatLoseAWrite) {}

Crashes crashTest(Supplier<Node<Object>> primary, Duration at, int runs) {
    var sweep = replicated(primary, 1_000).latency(exponential(ms(1), ms(2))).fifo()
            .crash(0, at).seeds(1, runs)
            .measure("writes", run -> ((Author) run.node(2)).acknowledged)
            .measure("lost", run -> isSafe(run) ? 0 : 1);
    return new Crashes(Math.round(mean(sweep.values("writes"))),
            Math.round(runs * mean(sweep.values("lost"))));
}

// %%
int runs = 1_000;                          // Ann keeps writing until the crash
var crashAt = ms(120);
var sync = crashTest(SyncPrimary::new, crashAt, runs);
var async = crashTest(AsyncPrimary::new, crashAt, runs);
String report = "%s: %d writes per run; an acknowledged one is lost in %d of %d runs";
System.out.println(report.formatted("synchronous", sync.writesBeforeCrash(),
        sync.runsThatLoseAWrite(), runs));
System.out.println(report.formatted("asynchronous", async.writesBeforeCrash(),
        async.runsThatLoseAWrite(), runs));

// %% [markdown]
// The synchronous primary is half as fast, because each write takes two round trips instead of one. In return, an acknowledgement proves
// that the backup has the write. The asynchronous primary loses an acknowledged write in about one crash in six. Here is a single write to
// it. Click the primary's line to crash it at different moments.

// %%
var hasty = replicated(AsyncPrimary::new, 1).latency(constant(ms(2))).run();
hasty.touch().title("When is the worst moment for the primary to crash?")
        .check("an acknowledged write is on the backup", run -> isSafe(run))

// %% tags=["check"]
{
    assert sync.runsThatLoseAWrite() == 0 && Math.abs(async.writesBeforeCrash() - 2 * sync.writesBeforeCrash()) <= 1 : sync + " " + async;
    assert Math.abs(1.0 * async.runsThatLoseAWrite() / runs - 1.0 / 6) < 0.02 : async;
    assert isSafe(hasty) && isSafe(hasty.crashing("primary", ms(1), null)) && isSafe(hasty.crashing("primary", ms(4), null)) : "safe";
    assert !isSafe(hasty.crashing("primary", micros(2_500), null)) : "between the acknowledgement and the copy";
}

// %% [markdown]
// <details><summary>Answer</summary>
//
// Between the acknowledgement and the copy. Any earlier, and Ann is promised nothing; any later, and the copy is on its way. That window
// lasts 1 ms, and in the test above a write took 6 ms on average: hence one crash in six.
// </details>
//
// Mikito Takada's book (see below) develops this trade-off, and lesson 26 compares the guarantees of several data stores.

// %% [markdown]
// ### More readings
//
// - Mikito Takada, [*Distributed Systems for Fun and Profit*](http://book.mixu.net/distsys/single-page.html), 2013, a short book. 150 minutes.
// - Kyle Kingsbury, [*An Introduction to Distributed Systems*](https://github.com/aphyr/distsys-class), the outline of his course. 15 minutes. His [talks](http://jepsen.io/talks) show how real databases lose data.

// %% [markdown] tags=["written:11-unit"]
// **The problem: why are distributed systems challenging to build correctly?** Answer in at most 120 words. Use two numbers that you have measured in this unit.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// First, one part can fail while the others keep running, and no node can tell *failed* from *slow*: one request in fifty took over half a
// second, although nothing had failed. Second, nodes share no common *now*: the order in which you see events is only one of many possible
// orders. Third, failures depend on timing. An acknowledged write was lost only if the primary crashed before forwarding it. That happened
// in about one crash in six, so a single manual test will probably miss it. What goes wrong once in a thousand runs goes wrong for
// someone every day. So state what must never happen, and let a program search for violations.
//
// **Score yourself**, one point for each of these:
//
// 1. Partial failure: a slow node and a dead node look alike.
// 2. Order: messages overtake each other, and clocks disagree.
// 3. Rare failures, which manual tests easily miss.
// 4. Two of your own numbers.
// </details>

// %% [markdown]
// ### Eight questions
//
// 1. A service has a mean response time of 30 ms and a p99 of 900 ms. Which figure should you give a colleague whose page calls the service thirty times?
// 2. Why does a test program that waits for each response make a slow server look better than it is?
// 3. A queue holds a thousand requests, and the server handles a hundred a second. If the server accepts one more request, who benefits?
// 4. The one-way delay between servers is 40 ms. How many writes a second can one client make, if the servers must agree on each write before the next one starts?
// 5. "Every write is eventually on two disks." Safety or liveness?
// 6. Each of ten servers sends you its p50 (its median). What can you say about the p50 of all requests?
// 7. Which is easier to find in a test: a violation of safety, or a violation of liveness?
// 8. A feature can be switched off while the service runs. Which of Hodges's notes is about this technique, and what is the technique good for?
//
// <details><summary>Short answers</summary>
//
// 1. The p99: one page load in four includes a call that is at least that slow.
// 2. It sends fewer requests while the server is slow.
// 3. Only a user who is willing to wait ten seconds.
// 4. About 12, because each write takes a round trip of 80 ms.
// 5. Liveness.
// 6. It is somewhere between the smallest and the largest of the ten values.
// 7. A safety violation, because a single moment in the run proves it.
// 8. The note on feature flags. A flag lets you undo a mistake in seconds, without a new release.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | percentile | the value that a given percentage of all values do not exceed; *p99* is the 99th |
// | partial availability | returning some results while parts of the system are failing |
// | feature flag | a setting that switches a piece of code on for some share of the requests, without a new release |
//
// ### Further
//
// - In section 9, run ten test programs instead of one, each waiting for its own responses. Does their p99 come closer to the users' p99?
// - In section 3, let a query arrive every 11 ms. Does rule 2 still make a difference?
// - In section 3, go back to 8 ms and raise the limit from 10 to 30. Why does this limit hardly help?
