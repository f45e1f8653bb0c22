// %% [markdown] tags=["edition:6"]
// # 19b · Overload and metastable failure
//
// **Why does an outage go on after its cause has been repaired?**

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.OverloadFigures.*;
import static distsys.figures.StormLoads.*;
import distsys.algo.overload.*;
import distsys.run.Distribution;
import distsys.run.Fault;

lesson("19b-overload")

// %% tags=["recorded"]
// Recorded: a database's queue, six seconds after the network was repaired
queueOf(miniature(Database::new)).subtitle(inMiniature)
        .title("The network was repaired at 5 s, yet every query expires before its turn")

// %% [markdown]
// This database can answer five queries a second, and its users ask for only four. Yet since a short network outage, its queue has kept
// growing. Each query *expires* before it reaches the front: its sender has stopped waiting, so the work is wasted. Press **Play** to see
// how that began.
//
// No machine here lies or has crashed. You will cause this failure with one line of well-meant code, and then find out which remedies can
// end it.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 25–40 min · the readings 45 min |
// | **Needs** | [13](13-rpc-and-threads.ipynb): timeouts and retries · [14](14-failure-modes.ipynb): slow looks like dead |
// | **Goals** | tell an outage's trigger from what sustains it; calculate the demand at which a system recovers on its own; explain what backoff can and cannot do; write a retry budget and an admission rule |
// | **Assumptions** | network: holds messages back for a while · processes: none crashes, but capacity is limited · timing: a late response is worthless |
//
// ## 1 · A server and its queue
//
// Let's build that database at full size. It executes one query at a time, and each takes 1/300 of a second. So however hard we push, it
// finishes at most 300 queries a second. As in lesson 10, we call that limit its **capacity**. A query that arrives while it is busy has to
// wait in a queue.
//
// The sender will not wait forever, so each query carries a **deadline**, the time at which its sender will give up. For now, the database
// ignores it.

// %%
record Query(int request, int attempt, Duration deadline) {}
record Reply(Query query) {}

class Database extends Node<Object> {
    record Job(NodeId client, Query query) {}
    int capacity = 300;                            // queries per second
    Deque<Job> queue = new ArrayDeque<>();
    boolean busy;

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Query query && admits()) queue.add(new Job(from, query));
        if (msg instanceof Job finished) {         // the timer below has gone off
            send(finished.client(), new Reply(finished.query()));
            busy = false;
        }
        Job job = busy ? null : next();
        if (job == null) return;
        busy = true;
        after(seconds(1).dividedBy(capacity), job);    // a timer stands for the work
    }
    boolean admits() { return true; }              // the queue has no limit
    Job next() { return queue.pollFirst(); }       // the oldest, or null
}

// %% [markdown]
// Our users give each query one second. The library's `LoadGenerator` calls `ask` for each of their requests, and keeps the counts.

// %%
class Users extends LoadGenerator {
    Users(int demand) { super(demand); }           // requests per second

    @Override protected void ask(int request, int attempt) {
        sendToDatabase(new Query(request, attempt, now().plusSeconds(1)));
    }
    @Override protected void receive(NodeId from, Object msg) {
        super.receive(from, msg);
        if (msg instanceof Reply(Query query)) countReply(query, query.deadline());
    }
}

// %% [markdown]
// How long a query takes depends on how many requests the users make each second, the **demand**. You might expect no waiting as long as
// the demand is below the capacity. But real users arrive at random, sometimes in bunches.

// %%
var demands = List.of(50, 150, 200, 240, 280);     // requests per second
latencyAt(demands, Users::new, Database::new).mark(new Database().capacity, "capacity")

// %% [markdown]
// Each bunch leaves a *backlog* in the queue, and only spare capacity can clear it. At a demand of 280, the database gains just 20 queries
// a second on its backlog, so the waits grow steeply. You see it first in the upper line, the time within which 99% of queries finish,
// known as the 99th **percentile** or *p99*. Beyond 300 there is nothing to spare: the server is **overloaded**, and its queue grows
// without limit.
//
// ## 2 · The network is repaired, and the site stays down
//
// Now put a web server in front of the database, to send one query for each user's request. At a demand of 280, nearly all queries take
// under a tenth of a second, so a timeout of one second looks generous. And if a query does time out, the web server does what lesson 13
// taught us: it tries again, just once.

// %%
class Web extends Users {                          // requests come at even intervals
    record Timeout(Query query) {}
    record Retry(int request, int attempt) {}
    int attempts = 2;                              // per request, at most
    Web(int demand) { super(demand); }
    Web trying(int times) { attempts = times; return this; }

    @Override protected void ask(int request, int attempt) {
        var query = new Query(request, attempt, now().plusSeconds(1));  // its deadline
        sendToDatabase(query);
        after(seconds(1), new Timeout(query));
    }
    @Override protected void receive(NodeId from, Object msg) {
        super.receive(from, msg);
        if (msg instanceof Reply(Query q)) cancel(new Timeout(q));  // stops that timer
        if (msg instanceof Timeout(Query q) && q.attempt() < attempts) {
            var retry = new Retry(q.request(), q.attempt() + 1);
            after(pause(q.attempt()), retry);      // RULE 1: try again
        }
        if (msg instanceof Retry(int request, int attempt)) ask(request, attempt);
    }
    Duration pause(int failures) { return ms(0); } // retry immediately
}

// %% [markdown]
// After three quiet seconds, the network fails for ten. It does not lose the queries, but holds them back until it is repaired.

// %%
var storm = outageOf(seconds(10), () -> new Web(280), Database::new);
storm.traffic("Does the site recover when the network does?")

// %% [markdown]
// Look at the right half of the chart, where nothing is broken any more. The database sends 300 replies a second, more than ever, so judged
// by its **throughput** it is doing well. But every reply comes after its deadline. Its **goodput**, the rate of replies that arrive in
// time to be of use, is zero. The same 280 requests a second that it handled before now fail, and they would still be failing next week.
//
// ## 3 · A loop that feeds itself
//
// To see why, suppose that Ann makes a request when 900 queries are waiting. That is three seconds of work, so her query times out after
// one. The web server cannot tell a lost query from one that is still queued, and sends it again. The retry joins the back of the same
// queue, and times out too. Ann gets an error, and the database later executes *both* her queries for nothing.
//
// Whenever over a second's work is waiting, the same happens to every user. So 280 requests become 560 queries a second, of which only 300
// leave the queue. It grows longer still, which ensures that the next user times out as well. This is a **retry storm**:
//
// > long queue → timeouts → retries → longer queue
//
// Notice that the network appears nowhere in this loop. Its outage was only the **trigger**, and the loop is the **sustaining cause**
// (papers say *sustaining effect*).
//
// An overload that outlives its trigger in this way is a **metastable failure**. One that ends with its cause, such as a flood of visitors,
// is not. Ten seconds without a network started ours. Would a shorter outage be enough?

// %%
var edge = "At 280 requests a second, how long an outage starts a lasting storm?";
predict(edge, "", "about 0.1 s", "about 1 s", "about 3 s", "about 8 s")

// %% [markdown]
// The picture shows the loop at three moments. Follow the upper bar of each pair: the users ask for no more than before, but the retries
// double the load. Shorten the outage until the site survives. Then go back to 2,000 ms, and switch off the retries.

// %%
retryStorm(280, (demand, n) -> new Web(demand).trying(n), Database::new)

// %% [markdown]
// Now compare the edge that you found with your guess.

// %% jupyter={"source_hidden": true}
// The answer to the prediction: the shortest of these outages after which goodput is gone
reveal(edge, shortestFatalOutage(() -> new Web(280), Database::new))

// %% [markdown]
// An outage of 1,050 ms brings the site down for good, yet after 950 ms not a single request fails, because no query waits for a whole
// second. Just beyond the timeout, the first retries appear, and with so little capacity to spare they tip the system over.
//
// <!-- end of reveal -->
//
// ### The hidden capacity
//
// Switch the retries on again, and add a second database. Each now gets 140 requests a second, and even with a retry for every one of them,
// its bar stays below the line. So the queue drains, and the storm ends. A system is sure to recover only if
//
// > **demand × attempts per request < capacity**
//
// With two attempts, a database's demand must be below 150. That is its **hidden capacity**, so called because a load test without a
// trigger would report 300. Below 150, the site is *stable*. Between 150 and 300 it is *vulnerable*: all looks well, until a trigger starts
// the loop. Many systems are left vulnerable on purpose, since ours would need nearly twice the hardware to be stable.
//
// Without that hardware, an operator must end each storm by turning users away until the demand is below 150, not just below 300. Even
// then, the next trigger could start it again. So let's **fix the loop** instead.
//
// ## 4 · Cut the loop at the server
//
// In a storm, the database tries to answer every query, and so it answers none in time. It would do better to give up some queries and save
// the rest, which is called **load shedding**. But which ones should it give up?
//
// It could refuse new queries whenever its queue is full. Deciding on arrival like this is **admission control**. It could instead skip the
// queries that are about to miss their deadline. Or it could serve the newest query first, since that one's sender is the most likely to be
// still waiting (*last in, first out*, or **LIFO**).

// %%
class Bounded extends Database {                   // limits its queue
    int limit;
    Bounded(int limit) { this.limit = limit; }
    @Override boolean admits() { return queue.size() < limit; }
}
class Punctual extends Database {                  // respects deadlines
    @Override Job next() {
        Duration soon = now().plusMillis(10);      // time to execute it and reply
        Job job = queue.pollFirst();
        while (job != null && job.query().deadline().compareTo(soon) < 0) {
            job = queue.pollFirst();
        }
        return job;
    }
}
class NewestFirst extends Database {               // LIFO
    @Override Job next() { return queue.pollLast(); }
}

// %% [markdown]
// Try each design in the picture below. Which ones turn the late replies into timely ones?

// %%
var remedies = new LinkedHashMap<String, Supplier<Database>>();
remedies.put("none", Database::new);
for (int limit : List.of(600, 150)) {
    remedies.put("queue of " + limit, () -> new Bounded(limit));
}
remedies.put("deadlines", Punctual::new);
remedies.put("LIFO", NewestFirst::new);
shedLoad(280, (demand, n) -> new Web(demand).trying(n), remedies)

// %% [markdown]
// Three of the four remedies work, because they spend the capacity on replies that will arrive in time. Goodput even exceeds the demand
// while the database catches up. So why does the queue of 600 fail? When it is full, it holds two seconds of work, so every query that it
// admits expires there. A queue of 150 holds only half a second, as long as the database keeps its speed. **A limit helps only if a full
// queue is served within the timeout.**
//
// LIFO needs no such limit, but it may never serve the old queries. Deadlines need none either, but they do need a margin. *Try it:* change
// the 10 ms in `Punctual` to 0. The database then picks queries that are just about to expire, and finishes them just too late.
//
// We can also combine admission control with deadlines. If two seconds of work are waiting and a new query has only one second left, the
// database can refuse it right away. You will now write that rule.

// %% [markdown]
// ### Your turn: a retry budget and an admission rule
//
// You will write a policy against overload in three stages. The first decides which queries the server admits, and the other two decide
// when its client retries. Server and client each get their own object of your class, and all times are in milliseconds.
//
// **Stage 1.** Write only `admit`, which the server calls when a query arrives. The server must first finish `ahead` other queries. Each of
// them, and the new one, takes `serviceTime`. The deadline is `timeLeft` away, which is negative if it has passed.
//
// Return `false` if the query would finish after its deadline. Otherwise, return `true`.
//
// <details><summary>If you want to keep a margin</summary>
//
// You need none, because the rule counts the query's own `serviceTime`. The checks allow one, as long as you admit every query that needs
// at most half of `timeLeft`.
// </details>

// %%
class MyPolicy implements OverloadPolicy {
    int savings;                                   // change or add fields as you like

    @Override public void succeeded() {
        // BEGIN SOLUTION
        // Only successes earn retries, so an outage cannot multiply the load. The cap
        // keeps a long calm from paying for a storm.
        savings = Math.min(100, savings + 1);      // in tenths of a retry
        // END SOLUTION
    }
    @Override public long failed(int attempt, double random) {
        // BEGIN SOLUTION
        // Giving up is free, or an outage would leave a debt that blocks later retries.
        if (attempt >= 3 || savings < 10) return GIVE_UP;
        savings -= 10;
        // Jitter separates clients that failed together. The ceiling is 200 ms, then
        // 400 ms, which gives a struggling server more time.
        return (long) (random * (100 << attempt));
        // END SOLUTION
    }
    @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
        // BEGIN SOLUTION
        // A late reply helps no client, and delays every query behind it. The + 1 is
        // this query's own service time.
        return (ahead + 1) * serviceTime <= timeLeft;
        // END SOLUTION
    }
}

// %%
grade("19b-retry-budget", MyPolicy.class)

// %% [markdown]
// ## 5 · Cut the loop at the client
//
// Our database drops queries for free, but a real one must receive and parse them first, so a large enough storm still overwhelms it.
// Clients could help by never retrying, but then every lost message would become an error for a user. How can a client retry when failures
// are rare, and hold back when everything fails?
//
// Suppose that it allows itself one retry for every ten requests. Rare failures fit easily within that allowance, while a storm can add
// only 10% to the traffic. The factor in our inequality falls from 2 to 1.1, so the hidden capacity rises from 150 to 272. Such a limit
// across *all* of a client's requests is a **retry budget**.
//
// But 272 is still below our demand of 280, so let's make the client *earn* its retries. A thrifty client might get 1 token per success,
// pay 50 for a retry, and save up at most 150, enough for three retries in a row. This counter is called a **token bucket**. Whatever
// numbers you choose, it runs out in a storm, because nothing succeeds. The retries then stop, and the factor falls to 1. Here is a web
// server with such a bucket, in front of the original database, which sheds nothing.

// %% tags=["recorded"]
// Recorded: a web server with a retry budget
Chart withBudget() {
    var run = site(() -> new Web(280) {
        final MyPolicy policy = new MyPolicy();
        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Reply(Query query) && now().compareTo(query.deadline()) < 0) policy.succeeded();
            if (!(msg instanceof Timeout(Query query))) { super.receive(from, msg); return; }
            long pause = policy.failed(query.attempt(), random().nextDouble());
            if (pause >= 0) after(ms(pause), new Retry(query.request(), query.attempt() + 1));
        }
    }, Database::new, seconds(2), seconds(24));
    double[] goodput = run.perSecond("replies in time");
    assert Arrays.stream(run.perSecond("queries sent")).allMatch(sent -> sent < 295) : "no storm";
    assert goodput[15] == 0 && run.atEnd("replies in time") >= 280 : "a slow recovery";
    assert goodput[18] == 0 && goodput[20] >= 280 : "late for about 15 s";
    return run.traffic("With a retry budget there is no storm, but recovery is slow").yTo(600).label(10, 0, "working off the backlog");
}
withBudget()

// %% [markdown]
// This time the traffic stays almost flat, and the site recovers on its own. But that takes about 15 s, because the database still executes
// its expired backlog, and gains only 20 queries a second on it. So we need both halves: a budget at the client, and load shedding at the
// server.
//
// ### Stage 2: a retry budget
//
// The client calls `succeeded()` when an attempt succeeds, and `failed(attempt, random)` when one times out or is refused. `attempt` counts
// from 1 within each request. From `failed`, return either `GIVE_UP` or the pause before the retry, which can be 100 for now.
//
// Keep a token bucket in `savings`, which may start empty, and give up if it cannot pay for a retry. Choose the cost of a retry and the
// bucket's maximum so that these rules hold:
//
// - A request gets at most three attempts, including the first.
// - Any *n* requests in a row get at most 20 + *n* / 5 retries: a burst of 20, and then one per five requests.
// - Rare failures are retried, even if a long outage came earlier. The check gives you 200 successes, and then fails 10 of the next 250
//   requests once, sometimes two in a row. You must retry at least nine of the ten.

// %%
grade("19b-retry-budget", MyPolicy.class)

// %% [markdown]
// ## 6 · What backoff can and cannot do
//
// How long should a client pause before it retries? A struggling server needs time, so the client might wait 200 ms after the first
// failure, 400 ms after the second, and keep doubling up to a cap. This is **exponential backoff**.
//
// But suppose that a hundred clients fail at the same moment. They all pause equally long, so they all return together, as a *thundering
// herd*. The cure is randomness, or **jitter**. With *full jitter*, the 200 or 400 ms are only a *ceiling*, and each client picks a random
// pause between zero and that ceiling.

// %% tags=["recorded"]
// Recorded: when 100 clients retry, with and without jitter
Chart herd() {
    double[] fixed = new double[35], spread = new double[35];
    var random = new Random(1);
    for (int client = 0; client < 100; client++) {
        var policy = new MyPolicy();
        for (int i = 0; i < 200; i++) policy.succeeded();
        for (int attempt = 1, plain = 0, jittered = 0; attempt <= 2; attempt++) {
            plain += 100 << attempt;
            jittered += (int) policy.failed(attempt, random.nextDouble());
            fixed[plain / 20]++;
            spread[jittered / 20]++;
        }
    }
    assert Arrays.stream(spread).allMatch(retries -> retries < 25) : Arrays.toString(spread);
    double[] edges = IntStream.rangeClosed(0, 35).mapToDouble(i -> 20 * i).toArray();
    return Chart.of("Jitter turns two spikes of retries into a trickle").x("time since the first failure (ms)").y("retries per 20 ms")
            .subtitle("100 clients are refused together, and again when they retry; ceilings of 200 and 400 ms")
            .steps("backoff alone", edges, fixed).steps("full jitter", edges, spread);
}
herd()

// %% [markdown]
// Without jitter, the server is hit by all hundred retries at 200 ms, and again at 600 ms. With it, the same retries arrive a few at a
// time. Could that replace the budget? Let's give the original web server full jitter, with a generous ceiling of 4 s.

// %%
class Patient extends Web {
    Patient(int demand) { super(demand); }
    @Override Duration pause(int failures) {       // ceilings: 4 s, 8 s, 16 s, …
        return random().delay(ms(0), seconds(2L << failures));
    }
}
var patient = outageOf(seconds(2), () -> new Patient(280), Database::new);
patient.traffic("Can backoff with jitter prevent the storm?")

// %% [markdown]
// The storm builds more slowly, but it still settles at around 560 queries a second. Why doesn't all that waiting help?
//
// It would help if the clients were, say, ten programs that each finish one request before they make the next. A program that pauses sends
// nothing, so the traffic falls. That pattern is called a **closed loop** (no relation to our feedback loop). But a website's users form an
// **open loop**: new ones keep arriving, however many are already waiting. Each still causes two queries, and the retries postponed from
// this second are replaced by those postponed from earlier ones.
//
// So **in an open loop, backoff only postpones retries**. That can bridge a short spike, but it cannot end a storm, because the pause does
// not appear in our inequality.
//
// ### Stage 3: spread the retries
//
// Replace your fixed pause with backoff and full jitter. The parameter `random` is a fresh number from 0 up to 1. Keep the ceiling between
// 100 and 1,000 ms. We check that no 10 ms interval holds more than half of the pauses after a given attempt.
//
// Then your client and server face an outage of 5 s together, at 80% of capacity. Of the requests that begin 2 to 5 s after the repair, 90%
// must succeed.

// %%
grade("19b-retry-budget", MyPolicy.class)

// %% [markdown]
// ## 7 · The whole defence
//
// 1. The client sends each query with a deadline.
// 2. The server refuses a query that it cannot finish by then.
// 3. After a failure, the client retries only if the request has attempts left and the budget allows it. Successes refill the budget.
// 4. Before a retry, the client pauses for a random time, whose ceiling doubles with each failure.
//
// The price is that some users get an error where one more attempt would have worked. As always, queries must be [safe to
// repeat](13-rpc-and-threads.ipynb).
//
// **What our model leaves out.** Requests are evenly spaced and equally expensive, and users never press *reload*. Our clocks agree, but
// real ones don't (lesson 15), so a real query carries the time that remains. Our database keeps its speed under overload, whereas real
// ones often slow down. And retries are not [the only loop](#Other-loops).
//
// ## What to remember
//
// 1. **Watch goodput, not throughput.** A server can be fully busy with work that no client is waiting for.
// 2. **Fix the loop, not only the trigger.** A system that sheds no load is sure to recover only if its demand, with all retries, fits its
//    capacity.
// 3. **Do less work.** Load shedding and retry budgets can end a storm. In an open loop, backoff and jitter only spread it out.
//
// Test yourself:
//
// 1. A service has a capacity of 900 queries a second, and its clients make up to three attempts. What is its hidden capacity?
// 2. In a retry storm, 280 requests a second are each sent twice to a database that can serve 300. You add 50% more capacity. Does the
//    storm end?
// 3. A retry storm outlasted a network outage by hours. The report says: "Root cause: a faulty network switch. Action: replaced it." What
//    is missing?
// 4. Twenty workers each fetch a job, finish it and fetch the next. Does backoff relieve their server?
// 5. A database can serve 300 queries a second, and its client has a budget of one retry per ten *requests*. At 280 requests a second, is
//    it sure to recover from an overload?
//
// <details><summary>Short answers</summary>
//
// 1. 300 requests a second.
// 2. No. 450 is still less than 560, so the queue keeps growing.
// 3. The sustaining cause. The switch was only the trigger, and the next one will have the same result.
// 4. Yes. They form a closed loop, so a worker that pauses also delays its later requests.
// 5. No: 280 × 1.1 = 308. A budget that only *successes* refill does better, because it allows no more retries once goodput is zero.
// </details>
//
// Our storm and its numbers come from a paper by Bronson and others, the first of [the readings](#The-readings).
//
// ## The next problem
//
// Retries cured lost messages in lesson 13, and here they kept a site down. Each remedy in this unit helps against one fault, and may do
// nothing against another, or even do harm. Which ones does a system need together? [The wrap-up](19u-wrap-up.ipynb) puts them side by
// side.
//
// If you would like to be on call first, try [incident 81](../7-incident-room/81-failing-requests.ipynb), in which half of all requests
// fail in a system that you have never seen. You are also ready for [lesson 11](11-young-bloods.ipynb), an elective that the syllabus
// assigns, with an engineer's advice to newcomers.
//
// The route `production` turns from calls to data. When one machine cannot hold it all, which one should get each key? That is the
// question of [lesson 18](18-consistent-hashing.ipynb).

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Other loops
//
// Here is our loop once more, as a single request meets it.

// %% jupyter={"source_hidden": true}
// Drawing: one request in an overloaded system
oneDoomedRequest()

// %% [markdown]
// Here the overload creates extra work, which is called *work amplification*; in other loops it makes work less efficient. Such a loop
// usually comes from a feature that improves the ordinary day, as the paper's other cases show:
//
// - **A cache** keeps recent replies to spare the database. With 90% hits, our database supports 3,000 requests a second. If the cache is
//   emptied, it gets ten times its capacity. The web server fills the cache from replies that arrive in time, so the cache stays empty.
//   Even without retries, the hidden capacity is only 300.
// - **Failover.** Sending an overloaded replica's queries to the others can overload them too: a *cascading failure*.
// - **Error handling.** If a failure costs more than a success, say for a stack trace and a log entry, failures consume the capacity
//   whose lack causes them.
// - **A connection pool** that reuses the most recently returned connection. Replies on a congested link return last, so the next burst
//   of queries prefers that very link. At Facebook this went unexplained for over two years; the cure was to reuse the oldest instead.
//
// ### Easy to enter, hard to leave
//
// With more spare capacity, it takes a stronger trigger to start a storm. Real systems have an edge like the one in section 3: in an
// experiment by Huang and others, a database survived losing 78% of its CPU time for ten seconds, but not 80%.
//
// #### The way back
//
// Next we raise the demand in steps until the site collapses, which finds its *advertised capacity*, and lower it again. To shorten the
// wait, this database queues at most 330 queries, or 1.1 s of work, and drops the rest.

// %%
var thereAndBack = loop(Web::new, () -> new Bounded(330),
        List.of(100, 140, 160, 220, 295, 360),     // the demands
        new Database().capacity, new Web(1).attempts);
thereAndBack

// %% [markdown]
// Follow one line to the right and the other back. At 160, 220 and 295 the site either works perfectly or not at all, depending on its
// past. This is **hysteresis**. It recovers between 160 and 140, in agreement with the paper's 150. The cliff is drawn at 300, between
// two measured steps, because any demand above the capacity fills the queue sooner or later, and then goodput is zero.
//
// So an operator must push hard: turn away about half of the users or switch off retries, let the queue drain, and readmit traffic
// gradually. A restart empties the queue, but leaves the system vulnerable, and with cold caches. New servers may come too late: copying
// data to them costs capacity at first.
//
// Switching off retries is slow on its own. Even with none at all, an outage of 2 s leaves a backlog that shrinks by only 20 queries a
// second, so replies stay late for about 14 s.
//
// ### Backoff in a closed loop
//
// Marc Brooker tested exponential backoff on a fixed number of clients that
// all want to update one row. Each reads the row's version and then writes, but a write fails if another has got in between.

// %%
record Read() {}
record Write(int version) {}

class Row extends Node<Object> {
    int version;
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Read) send(from, version);
        else if (msg.equals(new Write(version))) { version++; send(from, "ok"); }
        else send(from, "conflict");
    }
}
enum Backoff { NONE, EXPONENTIAL, FULL_JITTER }

class Writer extends Node<Object> {
    Backoff backoff;
    double ceiling = 5;                            // ms
    Writer(Backoff backoff) { this.backoff = backoff; }

    @Override protected void start() { send(members().getFirst(), new Read()); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Read) start();          // the pause is over
        if (msg instanceof Integer version) send(from, new Write(version));
        if (!msg.equals("conflict")) return;
        ceiling = Math.min(2000, 2 * ceiling);
        double pause = backoff == Backoff.NONE ? 0 : ceiling;
        boolean jitter = backoff == Backoff.FULL_JITTER;
        if (jitter) pause *= random().nextDouble();    // RULE 2: from 0 to ceiling
        after(micros((long) (1000 * pause)), new Read());
    }
}

// %%
int typicalDelay = 10;                             // of a message, in ms
Run<?> contend(int clients, Backoff backoff) {     // until each has written once
    return cluster(1, Row::new).with(clients, () -> new Writer(backoff))
            .latency(Distribution.logNormal(ms(typicalDelay), 0.2))
            .withoutFields().events(5_000_000).seed(1).run();
}
var contended = contention(List.of(10, 25, 50, 100), Backoff.values(),
        (clients, backoff) -> contend(clients, backoff))
        .subtitle("Brooker's experiment; messages take about " + typicalDelay + " ms; "
                + "one run per point; the numbers are for the last point");
contended

// %% [markdown]
// Without backoff, all remaining clients try in each round, and only one or two win. So *N* clients need time in proportion to *N*, and
// work in proportion to *N*². Backoff alone saves little and takes far longer: clients that fail together pause equally long and collide
// again, and in between the row is idle.
//
// **Jitter**, randomness in the pause, spreads the attempts into those gaps, so clients succeed before their pauses grow long. *Full
// jitter* draws the pause from zero up to the exponential ceiling. As Brooker reports, it more than halves the work for 100 clients. His
// *equal jitter* always waits at least half of the ceiling; that narrows the spread and adds idle time, so it is slower. Retrying
// immediately is fastest here, but our row pays nothing for a failed write. *Try it:* delete rule 2.
//
// ### LIFO, admission and circuit breakers in pictures
//
// Here is the opening run with LIFO. Expired queries still fill the queue, but fresh ones overtake them.

// %%
int asking = 4, serving = 5, fails = 3, works = 5; // rates per second; times in s
Run<Node<?>> miniature(Supplier<Database> design) {
    Supplier<Database> slow = () -> {
        Database database = design.get();
        database.capacity = serving;
        return database;
    };
    var outage = new Fault.Clog(seconds(fails), seconds(works), List.of(0), List.of(1));
    return cluster(1, () -> new Web(asking)).with(1, slow).names("web", "database")
            .latency(constant(ms(1))).fault(outage).run(seconds(12));
}
var inMiniature = "%d new requests a second, and the database can serve %d; "
        .formatted(asking, serving)
        + "the network holds queries back from %d s to %d s".formatted(fails, works);
queueOf(miniature(NewestFirst::new)).subtitle(inMiniature)

// %% [markdown]
// With the admission rule of your exercise, the expired queries never enter the queue.

// %% tags=["recorded"]
// Recorded: the opening run, with an admission rule
Object withAdmission() {
    var run = miniature(() -> new Database() {
        @Override protected void receive(NodeId from, Object msg) {
            boolean refused = msg instanceof Query query
                    && !new MyPolicy().admit(queue.size() + (busy ? 1 : 0), 1000 / capacity, query.deadline().minus(now()).toMillis());
            if (!refused) super.receive(from, msg);
        }
    });
    assert run.node(0) instanceof Web web && web.inTime() == web.replies() && web.inTime() > 40 : "no work is wasted";
    return queueOf(run).at(ms(5_700)).subtitle(inMiniature)
            .title("With an admission rule, the queue stays short and no work is wasted");
}
withAdmission()

// %% [markdown]
// A client can also stop calling altogether. A **circuit breaker** is normally *closed*, and lets calls through. If too many fail, it
// *opens*, and fails all calls immediately, even first attempts. After a pause it is *half-open*: a few trial calls decide whether it
// closes again.

// %% jupyter={"source_hidden": true}
// Drawing: the states of a circuit breaker
circuitBreaker()

// %% [markdown]
// Unlike a budget, a breaker can bring traffic below the demand, so a backlog drains quickly. But it is all or nothing: it may block calls
// that would have succeeded, and breakers that close together can trigger the next overload.
//
// ### In real systems
//
// Google's *Site Reliability Engineering* book describes three attempts per request, with retries held below 10% of a client's requests.
// gRPC can throttle retries with a token count per server name. Amazon prefers token buckets to breakers, whose modes are hard to test.
// Facebook's servers switch to LIFO when a queue forms.
//
// Real sites have more layers, and their retries multiply. If a browser and two servers behind it each make four attempts, one click can
// become 4 × 4 × 4 = 64 queries. So retry at one layer only: pass failures up, and pass the deadline down, so that every layer knows when
// to stop.
//
// Bronson and others add this advice:
//
// - **Give retries a lower priority,** so that first attempts succeed and need none.
// - **Watch a characteristic metric,** one that the trigger raises and only recovery lowers, such as queueing delay. If even its *minimum*
//   over a window is high, the queue never empties, so this is no passing burst.
// - **Measure the hidden capacity:** apply a trigger under load, remove it, and see whether the system recovers. A loop's strength depends
//   on scale, so a small test may never show it.
// - **Distrust savings on the ordinary day.** A better hit rate tempts you to shrink the database, which lowers the hidden capacity.

// ### Questions about your policy
//
// What should earn the right to retry? What happens to that right during a week without failures? And why might the outage of stage 3
// defeat even a client that never retries?
//
// <details><summary>Answers to the design questions</summary>
//
// Successes are a good currency, because they dry up when the server is in trouble: a tenth of a retry for each will do. Savings need a
// maximum, or a quiet week pays for a storm. And even without retries, the outage leaves 400 queries, most of them expired. A server that
// executes them all has only 20 a second to spare, so it stays late for about 15 s.
// </details>

// %% [markdown]
// ### The readings
//
// - N. Bronson, A. Aghayev, A. Charapko, T. Zhu,
//   [*Metastable Failures in Distributed Systems*](https://sigops.org/s/conferences/hotos/2021/papers/hotos21-s11-bronson.pdf), HotOS 2021.
//   Our storm is its §2.1. The paper describes the example in words; the queue that makes our database slow is our choice.
// - M. Brooker, [*Exponential Backoff And Jitter*](https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/), 2015. We use
//   his simulator's pauses, with log-normal instead of normal delays. He also tries *decorrelated jitter*, which draws up to three times
//   the previous pause. Full jitter needs less work than that, but slightly more time.
//
// ### Words
//
// | word | meaning |
// |---|---|
// | goodput | the rate of responses that are successful and arrive in time to be of use |
// | metastable failure | an overload that persists after its trigger has gone, because a feedback loop sustains it |
// | sustaining effect | the feedback loop by which an overload creates extra work, or makes work less efficient |
// | retry storm | an overload in which failures cause retries, which cause more failures |
// | hidden capacity | the demand below which a system recovers from an overload on its own |
// | hysteresis | a system's state depends on its past, so undoing a change does not undo its effect |
// | exponential backoff | multiplying the pause before a retry by a constant after each failure, up to a cap |
// | full jitter | drawing the pause before a retry at random, from zero up to the backoff's current ceiling |
// | open loop, closed loop | new requests arrive regardless of responses; or each of a fixed set of clients waits before it sends again |
// | admission control | deciding on arrival whether to accept a request or turn it away |
// | retry budget | a limit on a client's retries across all its requests |
// | circuit breaker | a client's switch that stops calls to a failing service, and later tries a few to see whether it has recovered |
//
// ### Further
//
// - Give `Web` your `MyPolicy`, and repeat section 2. How long does recovery take with only the client's half?
// - Make `Bounded` spend 1 ms on each query that it drops. At what demand does a queue of 150 stop helping?
// - L. Huang and others, [*Metastable Failures in the Wild*](https://www.usenix.org/system/files/osdi22-huang-lexiang.pdf), OSDI 2022,
//   studies 22 such failures at 11 organizations.
// - With several servers, you also have to choose one: [19c · Load balancing](19c-load-balancing.ipynb).
// - When you are ready to be on call, try incident [82](../7-incident-room/82-app-will-not-load.ipynb).

// %% tags=["check"]
{
    double[] relaxed = p50AndP99(() -> new Users(150), Database::new), busy = p50AndP99(() -> new Users(280), Database::new);
    assert busy[1] > 3 * relaxed[1] && busy[1] > 2 * busy[0] && busy[1] < 250 : Arrays.toString(busy);
    assert busy[1] < 100 : "nearly all within a tenth of a second";
    IntFunction<Outage> afterOutage = millis -> outageOf(ms(millis), () -> new Web(280), Database::new);
    var smallStorm = miniature(Database::new);
    assert storm.atEnd("queries sent") == 560 && storm.atEnd("replies") == 300 && storm.atEnd("replies in time") == 0 : "the storm";
    assert storm.perSecond("replies in time").length == 23 && storm.perSecond("replies in time")[1] == 280 : "healthy at first";
    assert Arrays.stream(storm.perSecond("replies in time")).skip(4).sum() == 0 : "no goodput after the repair";
    assert smallStorm.node(0) instanceof Web small && small.inTime() == 12 && small.replies() > 40 : "the storm in miniature";
    assert miniature(NewestFirst::new).node(0) instanceof Web lifo && lifo.inTime() > 0.85 * lifo.replies() : "LIFO in miniature";
    var below = afterOutage.apply(950).run();
    assert below.node(0) instanceof Web web && web.sent() == web.requests() && web.inTime() == web.replies() : "950 ms are harmless";
    assert afterOutage.apply(1050).atEnd("replies in time") == 0 : "the edge";
    assert outageOf(ms(1050), () -> new Web(200), Database::new).atEnd("replies in time") >= 199 : "headroom";
    double[] steps = upAndDown(Web::new, () -> new Bounded(330), 100, 140, 160, 220, 295, 360);
    double[] expected = {100, 140, 160, 220, 295, 0, 0, 0, 0, 140, 100};
    assert IntStream.range(0, 11).allMatch(i -> Math.abs(steps[i] - expected[i]) <= 2) : Arrays.toString(steps);
    assert site(() -> new Web(320), () -> new Bounded(330), ms(0), seconds(22)).atEnd("replies in time") == 0 : "a cliff, not a slope";

    Run<?> none = contend(100, Backoff.NONE), plain = contend(100, Backoff.EXPONENTIAL), full = contend(100, Backoff.FULL_JITTER);
    assert 2 * full.sent("Write") < plain.sent("Write") && plain.sent("Write") > 0.7 * none.sent("Write") : contended.text();
    Run<?> half = contend(50, Backoff.NONE);
    assert none.sent("Write") > 3 * half.sent("Write") : "about quadratic";
    assert Math.abs((double) none.trace().end() / half.trace().end() - 2) < 0.4 : "about linear";
    assert none.trace().end() < full.trace().end() && 5 * full.trace().end() < plain.trace().end() : contended.text();
    assert Math.abs(patient.atEnd("queries sent") - 560) < 35 && patient.atEnd("replies in time") == 0 : patient.atEnd("queries sent");

    // Whole seconds from the repair until goodput stays above 90% of the demand.
    ToIntFunction<Outage> recovery = outage -> {
        double[] goodput = outage.perSecond("replies in time");
        return IntStream.range(5, goodput.length).filter(i -> goodput[i] < 252).max().orElse(4) - 4;
    };
    Function<String, Outage> remedy = name -> site(() -> new Web(280), remedies.get(name), seconds(2), seconds(20));
    assert recovery.applyAsInt(site(() -> new Web(280) {{ attempts = 1; }}, Database::new, seconds(2), seconds(20))) == 14 : "slowly";
    assert remedy.apply("queue of 600").atEnd("replies in time") == 0 : "never";
    for (String cure : List.of("queue of 150", "deadlines", "LIFO")) {
        var cured = remedy.apply(cure);
        assert recovery.applyAsInt(cured) <= 1 : cure;
        assert Arrays.stream(cured.perSecond("replies in time")).skip(5).max().orElse(0) > 280 : cure + " catches up";
    }
    Supplier<Database> noMargin = () -> new Database() {
        @Override Job next() {
            while (!queue.isEmpty() && queue.peek().query().deadline().compareTo(now()) < 0) queue.poll();
            return queue.poll();
        }
    };
    assert site(() -> new Web(280), noMargin, seconds(2), seconds(10)).atEnd("replies in time") < 30 : "no margin";
}

// %% tags=["check"]
{
    java.util.function.BiFunction<distsys.see.interactive.States, List<String>, Integer> choose = (states, options) -> {
        int state = states.start();
        for (String option : options) {
            var choice = states.controls(state).stream().filter(c -> c.labels().contains(option)).findFirst().orElseThrow();
            state = choice.targets().get(choice.labels().indexOf(option));
        }
        return state;
    };
    var loop = retryStorm(280, (demand, n) -> new Web(demand).trying(n), Database::new).states();
    Function<List<String>, String> said = options -> loop.caption(choose.apply(loop, options)).text();
    assert said.apply(List.of()).matches("✗.* 560 queries.*") && said.apply(List.of("1050")).startsWith("✗") : said.apply(List.of());
    assert said.apply(List.of("950")).startsWith("✓") && said.apply(List.of("off")).contains("recovering") : said.apply(List.of("off"));
    assert said.apply(List.of("2")).startsWith("✓") : said.apply(List.of("2"));
    assert loop.description(choose.apply(loop, List.of("2"))).contains("queries 93%") : "two databases stay below the line";
    var shed = shedLoad(280, (demand, n) -> new Web(demand).trying(n), remedies).states();
    for (String name : remedies.keySet()) {
        String verdict = shed.caption(choose.apply(shed, List.of(name))).text();
        assert verdict.startsWith(name.equals("none") || name.equals("queue of 600") ? "✗" : "✓") : name + verdict;
    }
}

// %% tags=["check"] without="RULE 1"
{
    assert outageOf(ms(1050), () -> new Web(280), Database::new).atEnd("replies in time") >= 280 : "without retries there is no storm";
}

// %% tags=["check"] without="RULE 2"
{
    assert contend(25, Backoff.FULL_JITTER).sent("Write") == contend(25, Backoff.EXPONENTIAL).sent("Write") : "jitter was the difference";
}
