// %% [markdown] tags=["edition:4"]
// # 19 · Queues and tails
//
// A service can be unusable although none of its servers has crashed. It is enough for them to be a little too busy, or for each to be slow
// once in a while. In this lesson you derive three short formulas that predict when this happens, and build a front end that is fast even
// when its servers are not.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 35–70 min · the assigned reading 90 min |
// | **Needs** | lesson 00: how a cell runs, what a node and a seed are |
// | **Goals** | estimate how busy a server can get before its response times explode; calculate how many users are affected by a server that is only occasionally slow; write a front end that stays fast even when its servers do not |
// | **Assumptions** | network: delays messages a little, loses none · processes: none crashes, but each is busy with something else now and then · timing: no upper bound, but most requests are quick |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.QueueFigures.*;
import distsys.algo.tail.*;
import distsys.algo.tail.FrontEnd.*;
import distsys.run.Distribution;

lesson("19-queues-and-tails")

// %% [markdown]
// ## 1 · A few servers go offline
//
// On 1 September 2009 some of Gmail's servers were offline for an upgrade. The *request routers*, which direct each request to its server,
// had slightly more work than expected. A few became too slow and refused further traffic. It went to the others, which soon did the same.
// For [about 100 minutes](https://techmonitor.ai/data-centres/google_apologises_for_email_service_failure_090901), people around the world
// could not read their mail in a browser.
//
// Suppose there are ten routers, all equally loaded, so we need to simulate only one. Requests arrive at random, and each takes 1 ms of
// processor time on average. `after(Work.compute(…), message)` gives the processor some work: the work waits its turn, and the message
// arrives when it is done. For now the queue has no limit.

// %%
int serviceMs = 1;                             // the mean work per request
class Router extends Node<Object> {
    record Arrival() {}
    record Done(int number, Duration arrived) {}

    final Duration meanGap;                    // between two arrivals
    int limit = Integer.MAX_VALUE;             // on the requests inside
    int arrivals, inside, completed;           // inside: waiting or being served
    double totalMs;                            // the sum of all response times

    Router(double perMs) { meanGap = micros(Math.round(1_000 / perMs)); }
    Router(double perMs, int limit) { this(perMs); this.limit = limit; }

    @Override protected void start() { awaitArrival(); }

    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Arrival) { admit(); awaitArrival(); }
        if (message instanceof Done done) {
            inside--;
            completed++;
            totalMs += now().minus(done.arrived()).toNanos() / 1e6;
        }
    }
    void awaitArrival() { after(random().exponential(meanGap), new Arrival()); }
    void admit() {
        arrivals++;
        if (inside >= limit) return;           // RULE 1: reject when full
        inside++;
        var work = random().exponential(ms(serviceMs));
        after(Work.compute(work), new Done(arrivals, now()));
    }
    double meanMs() { return totalMs / completed; }
}

// %% [markdown]
// The ten routers receive 8.5 requests per millisecond in all, so each is busy for 85% of the time. We take one away, and then another.

// %%
Router simulate(Supplier<Router> router) {     // for a minute
    return cluster(1, router).withoutFields().run(seconds(60)).orThrow().node(0);
}
var meanWith = new TreeMap<Integer, Double>();
for (int routers : List.of(10, 9, 8)) {
    meanWith.put(routers, simulate(() -> new Router(8.5 / routers)).meanMs());
    System.out.println("%2d routers: a request takes %,.0f ms on average"
            .formatted(routers, meanWith.get(routers)));
}

// %% [markdown]
// With eight routers, a request takes almost two seconds, and the delay keeps growing. That is no surprise, since they receive 106% of what
// they can handle. The surprise is the middle line. Nine routers are still idle for 6% of the time, yet requests take about three times as
// long as with ten. Why should a request have to wait for a server that has time to spare?
//
// ## 2 · How it works
//
// ### Where the time goes
//
// A server is like a supermarket checkout. Even on a quiet day, three customers sometimes turn up together, and two have to wait. The queue
// shrinks again only because the cashier works faster than customers arrive. The smaller that margin, the longer each queue lasts.
//
// Here is one of the ten routers. A request joins the queue on the left, waits until all earlier ones are finished, and is then served.
// Press **Play** to watch the queue come and go.

// %%
int percentBusy = 85;
cluster(1, () -> new Router(percentBusy / 100.0 / serviceMs)).names("router")
        .run(ms(120)).queues()
        .subtitle("the router is " + percentBusy + "% busy in the long run, "
                + "but requests arrive at random")

// %% [markdown]
// | symbol | name | meaning | one of the ten routers |
// |---|---|---|---|
// | λ (lambda) | **arrival rate** | arrivals per unit of time, on average | 0.85 per ms |
// | *S* | **service time** | the mean time that the work itself takes | 1 ms |
// | ρ (rho) | **load**, or *utilization* | λ × *S*; below 100%, the fraction of the time that the server is busy | 85% |
// | *W* | **response time**, or *request latency* | the mean time from arrival to response: waiting plus service | to be derived |
//
// ### Why a server with time to spare has a queue
//
// Take three requests in 12 ms, each with 2 ms of work. The load is 50%. If they arrive 4 ms apart, none waits. If they come in a burst:
//
// | request | arrives at | served from … to | waits | response time |
// |---|---|---|---|---|
// | A | 0 ms | 0 to 2 ms | 0 ms | 2 ms |
// | B | 1 ms | 2 to 4 ms | 1 ms | 3 ms |
// | C | 2 ms | 4 to 6 ms | 2 ms | 4 ms |
//
// The server is then idle for 6 ms, but that is no help to B and C: **idle time cannot be saved up for a burst**. Random arrivals are full
// of bursts. Here are 60 ms in the life of three routers. Each bar is a request being served, and the shape below it is the queue.

// %%
knob("load (%)", List.of(30, 40, 50, 60, 70, 80, 90), percent -> {
    var run = cluster(3, () -> new Router(percent / 100.0 / serviceMs)).run(ms(60));
    long waited = run.uses().stream().filter(u -> u.begins() > u.asked()).count();
    return run.busy().naming("Done", "serving a request")
            .subtitle("long-run load: " + percent + "%")
            .title(waited + " of " + run.uses().size() + " requests have to wait");
}).at(60)

// %% [markdown]
// ### Little's law
//
// How many requests are *inside* the server, waiting or being served? Imagine that each pays one coin per millisecond inside. In the table,
// A, B and C pay 2 + 3 + 4 = 9 coins. The server therefore collects 9 coins in 12 ms, so on average 9 / 12 = 0.75 requests are inside.
//
// In general, let *L* be the average number inside. Over a long time *T*, the server collects *L* × *T* coins. They come from λ × *T*
// requests, which pay *W* each on average. The two totals are equal, which is **Little's law**:
//
// > **L = λ × W**
//
// In the table, 0.75 = 0.25 per ms × 3 ms. We assumed nothing about bursts, the order of service or the number of processors, so the law
// holds for any system in which requests do not pile up forever. If a service receives 2,000 requests a second and has 500 in progress, the
// average request takes a quarter of a second. Let's count, on routers with one and with four processors:

// %%
double[] little(int cores, double load) {      // L as counted, λ and W
    var time = seconds(10);
    var run = cluster(1, () -> new Router(load * cores)).machine(Machine.cores(cores))
            .probe("L", ms(1), routers -> routers.getFirst().inside).run(time);
    return new double[] {Arrays.stream(run.series("L").values()).average().orElse(0),
            run.node(0).completed / (double) time.toMillis(), run.node(0).meanMs()};
}
for (int cores : List.of(1, 4)) {
    double[] m = little(cores, 0.8);
    System.out.println("%d-core: L = %.2f, λ × W = %.2f per ms × %.2f ms = %.2f"
            .formatted(cores, m[0], m[1], m[2], m[1] * m[2]));
}

// %% [markdown]
// The law holds for both. Notice also that at the same 80% load, four processors respond much sooner than one. They share a queue, so one
// long request no longer holds up all the rest. Such *pooling* keeps a system fast up to a higher load, but gives less warning before 100%.
//
// ### How response time grows with load
//
// Back to one processor. At a load of 90% our requests take 10 ms on average: 1 ms of work and 9 ms in the queue.

// %%
var question = "At 90% load a request takes 10 ms. How long does it take at 99%?";
predict(question, "", "about 11 ms", "about 20 ms", "about 50 ms", "about 100 ms")

// %% jupyter={"source_hidden": true}
// The answer to the prediction; at such a load, the average takes millions of requests to settle
reveal(question, howSlow(meanResponse(0.99, 20_000_000)))

// %% [markdown]
// A tenth more load makes requests ten times as slow.
//
// <!-- end of reveal -->
//
// To see why, we need two properties of our router:
//
// - Requests arrive independently of each other, at a constant average rate (a *Poisson process*). An arrival is thus a look at the queue
//   at a random moment, and on average it finds *L* requests inside.
// - Service times are *exponentially distributed*: however long a request has been served, it still needs *S* more on average.
//
// Both properties are called *memoryless*, so this queue with one server is known as **M/M/1**. Now follow a new request:
//
// 1. It waits *S* for each of the *L* requests that it finds, and then needs *S* itself. So *W* = *L* × *S* + *S*.
// 2. By Little's law, *L* × *S* = λ × *W* × *S*, and λ × *S* is the load. So *W* = ρ × *W* + *S*.
// 3. Solve for *W*:
//
// > **W = S / (1 − ρ)**
//
// The response time is the service time divided by the fraction of the time that the server is *idle*, because only spare capacity can
// clear a backlog. From 90% to 99% load, that fraction falls from 10% to 1%. In section 1 it fell from 15% to 5.6%, hence the factor of
// nearly three.

// %%
int perPoint = 75_000;                         // requests, of two events each
double measuredAt(double percent) {
    return cluster(1, () -> new Router(percent / 100 / serviceMs)).withoutFields()
            .events(2 * perPoint).run().node(0).meanMs();
}
double[] loads = {20, 50, 70, 80, 90};         // in percent
loadChart(loads, serviceMs, percent -> measuredAt(percent))
        .subtitle("one router, S = %d ms; %,d requests per point"
                .formatted(serviceMs, perPoint))

// %% [markdown]
// By the formula, going from 80% to 90% load adds 5 ms, more than going all the way from 0 to 80%. This is why operators leave headroom.
//
// **The limits of the model.** More regular arrivals or service times give shorter waits, and burstier ones give longer waits, but the
// sharp rise near 100% remains as long as there is randomness. We also assume an *open* system, in which users keep arriving however slow
// it is. A benchmark whose clients each wait for a response before they ask again is *closed*: it slows down with the server, and hides the
// problem.
//
// ### When too much arrives
//
// Above 100% load, the backlog grows for as long as the overload lasts. A queue can absorb a burst, but it adds no capacity. Nor is an
// "unbounded" queue a way out. It is bounded by memory, so it leaves it to the senders to decide when your process crashes. Choose a bound
// yourself, and one of three things to do when the queue is full:
//
// | policy | what happens | when it fits |
// |---|---|---|
// | **drop** | an item is silently discarded | newer data replaces older data anyway, as with sensor readings |
// | **reject**, or *shed load* | the sender gets an error immediately | the senders are outside your control |
// | **backpressure** | the sender must wait until there is room | between the stages of one system; all of them slow to the pace of the slowest |
//
// Backpressure only moves the problem towards the source, so the edge of the system must still be able to reject. Here is one of the eight
// overloaded routers again, now with room for 20 requests.

// %%
var shedding = simulate(() -> new Router(8.5 / 8, 20));
double rejected = 1 - (double) shedding.completed / shedding.arrivals;
"%.0f%% are rejected; the others take %,.0f ms on average"
        .formatted(100 * rejected, shedding.meanMs())

// %% [markdown]
// An admitted request finds at most 19 others, so its mean response time cannot exceed 20 × 1 ms, whatever the load. A larger bound would
// reject slightly fewer requests and make the others wait longer: a buffer buys throughput with latency, and the delays of buffers in a row
// add up. *Try it:* delete rule 1 from `Router`, and run both cells again.
//
// Rejecting helps only if the rejected work goes away. Our router turns away just the excess, and no client retries. Gmail's overloaded
// routers refused all traffic, which moved to the remaining ones and overloaded them too: a **cascading failure**. One of Google's remedies
// was to have routers slow down, rather than refuse, when many are overloaded together.

// %% tags=["check"]
{
    assert meanWith.get(9) > 2.3 * meanWith.get(10) && meanWith.get(9) < 3.6 * meanWith.get(10) : meanWith;
    assert meanWith.get(8) > 1_500 && meanWith.get(8) < 2_000 : meanWith;
    double[] one = little(1, 0.8), four = little(4, 0.8);
    for (double[] m : List.of(one, four)) assert Math.abs(m[0] / (m[1] * m[2]) - 1) < 0.02 : Arrays.toString(m);
    assert four[2] < one[2] / 2 : four[2];
    double at99 = meanResponse(0.99, 20_000_000);
    assert Math.abs(at99 - 100) < 5 && Math.abs(meanResponse(0.9, 3_000_000) - 10) < 0.5 : at99;
    double[] took = {measuredAt(50), measuredAt(80), measuredAt(90)};
    assert Math.abs(took[0] - 2) < 0.2 && Math.abs(took[1] - 5) < 0.5 && Math.abs(took[2] - 10) < 1.2 : Arrays.toString(took);
    assert shedding.meanMs() < 20 && rejected > 0.06 && rejected < 0.1 : rejected;
}

// %% tags=["check"] without="RULE 1"
assert cluster(1, () -> new Router(8.5 / 8, 20)).withoutFields().run(seconds(20)).node(0).meanMs() > 300 : "without the bound";

// %% [markdown]
// ## 3 · One slow answer in a hundred
//
// So far we have looked at one server. A large service divides its data among many **leaf** servers. A **root** server sends each user's
// request to all of them in parallel, which is called **fan-out**, and combines their responses into a page.

// %% jupyter={"source_hidden": true}
// Drawing: a request fans out to two leaves
slowestLeaf()

// %% [markdown]
// Averages hide rare slow responses, so we describe latency by *percentiles*. The 99th percentile, **p99** for short, is the time within
// which 99 of 100 responses arrive. Likewise, p99.9 covers 999 of 1,000, and p50 is the median. The slowest few responses are the **tail**,
// and their latency is the *tail latency*.
//
// Suppose that a leaf usually responds in 10 ms, but one response in a hundred takes a second. A page needs responses from 100 such leaves.

// %%
var pages = "How many of these pages take a second?";
predict(pages, "", "1 %", "10 %", "37 %", "63 %")

// %%
fanOutChart(100, 1_000, 10_000)                // a leaf is slow once in this many

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from those pages
reveal(pages, howManySlow(slowPages(100, 100)))

// %% [markdown]
// A page is quick only if *all* its leaves are. With two independent leaves, that has probability 0.99 × 0.99 = 98%; with a hundred,
// 0.99¹⁰⁰ = 37%, so 63% of the pages are slow.
//
// If each of *n* leaves is slow with probability *p*, then
//
// > **share of slow pages = 1 − (1 − p)ⁿ**
//
// **What is rare for a server is common for a user.** Better leaves only move the curve to the right: even if just one response in 10,000
// is slow, a fan-out of 2,000 makes 18% of the pages slow.
//
// Dean and Barroso's paper *The Tail at Scale* gives these measurements from a real Google service:
//
// | time until | p50 | p95 | p99 |
// |---|---|---|---|
// | one random leaf has responded | 1 ms | 5 ms | 10 ms |
// | 95% of the leaves have responded | 12 ms | 32 ms | 70 ms |
// | all leaves have responded | 40 ms | 87 ms | 140 ms |
//
// In the last column, half of the 140 ms is spent waiting for the slowest 5% of the leaves. Why are they slow? Usually not because of the
// request, but because something else is in its way:
//
// - **Shared resources.** Other programs compete for the same cores, caches and memory, or for network switches and shared file systems.
// - **Background work.** Daemons wake up, garbage is collected, log files are compacted, lost data is rebuilt.
// - **Hardware.** A hot processor throttles itself, a device wakes from a power-saving mode, or an SSD reorganizes its blocks.
// - **Queues,** in servers and switches, amplify all of these: one pause delays every request behind it.
//
// In a large shared system, removing all these causes is as hopeless as preventing all crashes. So we treat slowness as we treat crashes:
// expect it, and work around it. A system that stays fast although some of its servers are slow is **tail-tolerant**. It can often use the
// spare copies of the data that it already keeps in case of a crash.

// %% tags=["check"]
{
    double slowShare = slowPages(100, 100);
    assert Math.abs(slowShare - 63.4) < 2.5 && Math.abs(slowPages(2_000, 10_000) - 18.1) < 2.5 : slowShare;
    assert Math.round(100 * Math.pow(0.99, 100)) == 37 && Math.round(100 * (1 - Math.pow(0.98, 100))) == 87 : "the arithmetic";
}

// %% [markdown]
// ## 4 · Ask a second server
//
// Ten servers, the *replicas*, hold the same data. A request takes a `Replica` 1 ms on average. At random moments, on average every 20
// seconds, it pauses for 400 ms of background work, which is 2% of its time. A *front end* receives 200 requests a second, nine in ten of
// them reads, and sends each to one replica. (We leave out how a write then reaches the other replicas.)

// %%
Run<Node<?>> serve(Supplier<FrontEnd> front, Supplier<Node<?>> replica, Duration time) {
    return cluster(1, front).with(10, replica).latency(constant(micros(250)))
            .withoutFields().events(10_000_000).run(time);
}
FrontEnd singleRequests() { return new Hedging(null); }    // never asks a second one
serve(() -> singleRequests(), Replica::new, seconds(10)).busy()
        .title("How busy each replica is")
        .subtitle("a full-height block is background work")

// %% [markdown]
// The replicas are nearly idle, but wherever background work begins, a queue builds up under it. At that moment the other replicas are
// free. So the simplest cure is to send every read to two of them and take the first answer. A write goes to only one, or it might be
// applied twice.

// %%
class SendBoth extends FrontEnd {
    final Set<Integer> open = new TreeSet<>();             // not yet answered

    @Override protected void ask(Request request) {        // the application asks
        open.add(request.id());
        send(request.first(), request);
        if (!request.writes()) sendCopy(request);
    }
    void sendCopy(Request request) { send(request.second(), request); }

    @Override protected void hear(NodeId from, Object message) {
        if (message instanceof Answer(Request request) && open.remove(request.id())) {
            finish(request);                               // the first answer wins
        }
    }
}

// %% [markdown]
// Fan-out waits for the slowest of several servers; this waits for the *fastest*, so the multiplication now works in our favour. If the
// replicas pause independently, a read finds both paused with probability 2% × 2% = 0.04%. But we have nearly doubled the load, and section
// 2 showed what that does to a busy server.
//
// Most of those copies are wasted, because the first replica is usually quick. A **hedged request** sends the copy only when it is needed:
//
// 1. Send the read to one replica, and start a timer.
// 2. If the answer arrives first, stop the timer. This is the usual case, and it costs nothing extra.
// 3. Otherwise send the same read to a second replica.
// 4. Take the first answer, and cancel the other request, which would only lengthen a queue.

// %% jupyter={"source_hidden": true}
// Drawing: one hedged read
aroundBusyReplica()

// %% [markdown]
// You will write this front end in the exercise. Until then, we use the library's `Hedging`.

// %%
var hedge = "Without hedging, p99.9 is about 380 ms. "
        + "What is it if a second request is sent after 10 ms?";
predict(hedge, "", "about 300 ms", "about 190 ms", "about 60 ms", "about 14 ms")

// %%
int duration = 150;                            // in seconds
Measured measure(Supplier<FrontEnd> front) {
    var nodes = serve(front, Replica::new, seconds(duration)).nodes();
    return Measured.of(nodes, Replica.requests(nodes));
}
var single = measure(() -> singleRequests());
var hedging = measure(() -> new Hedging(ms(10)));
var both = measure(SendBoth::new);
tailChart("Hedging adds %.1f%% more requests; sending both adds %.0f%%"
                .formatted(hedging.extraPercent(), both.extraPercent()))
        .subtitle(duration + " s of requests; reads only")
        .tail("one request", single.reads()).tail("hedged", hedging.reads())
        .tail("both immediately", both.reads())

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from those runs
reveal(hedge, hedgedTailOf(hedging))

// %% [markdown]
// The further right, the rarer the response. Without hedging, the line jumps near p98, because 2% of the reads meet background work. With
// hedging, those reads take 10 ms plus an ordinary response time, and only those 2% are sent twice.
//
// **How long should the timer be?** The share of reads that are sent twice is the share that outlast the timer. So the paper suggests the
// p95 latency, which limits the extra load to about 5%; giving the copies a lower priority makes them cheaper still. In a Google benchmark
// that read 1,000 values from 100 Bigtable servers, hedging after 10 ms cut p99.9 for the whole set from 1,800 ms to 74 ms, with 2% more
// requests.
//
// **When does it fail?** Our multiplication needed independent delays. Hedging cannot help if the request itself is expensive, or if one
// cause slows both replicas. Under general overload it even does harm: nearly every read outlasts a fixed timer, and the copies add to the
// load. And a very large fan-out finds even the rare double delay, as the appendix shows.
//
// In this small run, click a request to delay it.

// %%
boolean quick(Run<Node<?>> run) {
    return FrontEnd.in(run.nodes()).asked().stream().allMatch(a -> a.finished()
            .stream().anyMatch(t -> t.minus(a.at()).toMillis() < 15));
}
var few = cluster(1, () -> new Hedging(ms(10))).with(2, Replica::new)
        .names("front", "r1", "r2").latency(constant(ms(1))).seed(1276)
        .withoutFields().run(ms(30));
few.touch().title("Suppose one request is 20 ms late. Does it matter which?")
        .check("every request is answered quickly", run -> quick(run))

// %% [markdown]
// <details><summary>Answer</summary>
//
// It does. Requests 1 and 3 are reads, so the other replica steps in. Request 2 is a write. Its label names a second replica too, but a
// write is never sent there, so the application has to wait.
// </details>

// %% tags=["check"]
{
    double before = percentile(99.9, single.reads()), hedgedTail = percentile(99.9, hedging.reads());
    assert Math.abs(before - 380) < 15 && hedgedTail > 11 && hedgedTail < 17 : before + " " + hedgedTail;
    assert percentile(97, single.reads()) < 10 && percentile(99, single.reads()) > 100 : "the jump near p98";
    assert Math.abs(hedging.extraPercent() - 2) < 0.5 && Math.abs(both.extraPercent() - 90) < 2 : hedging.extraPercent();
    assert percentile(99.9, both.reads()) < hedgedTail : percentile(99.9, both.reads());
    var sends = few.trace().ofKind(Kind.SEND).stream().filter(e -> e.type().equals("Request")).toList();
    var survives = sends.stream().map(e -> quick(few.delaying(e.seq(), ms(20)))).toList();
    assert quick(few) && survives.equals(List.of(true, false, true)) && sends.get(1).payload().contains("writes=true") : survives;
}

// %% [markdown]
// ## 5 · Your turn: a front end that hedges
//
// An application sends its requests to your front end, which passes them on to servers. The servers usually answer within a few
// milliseconds, but now and then one of them is busy with something else.
//
// - `ask(request)` is called when the application makes a request. Send it to the server `request.first()` immediately.
// - A read that has not been answered after 10 ms also goes to `request.second()`. A write does not, however long it takes, because it
//   might be executed twice. `request.writes()` tells you whether a request is a write.
// - When a server is done, it sends `Answer(request)`. When the first answer arrives, call `finish(request)` exactly once to hand the
//   answer to the application.
// - If two servers were asked, send the other one a `Cancel(request)` immediately.
// - A request that has been answered is not sent again.
//
// Messages from servers arrive in `hear(from, message)`, and so do your timers: `after(ms(10), new Late(request))` sets a timer, and
// `cancel(new Late(request))` stops it.

// %%
class MyFrontEnd extends FrontEnd {
    record Late(Request request) {}

    final Set<Integer> open = new TreeSet<>();                              // request.id() of each that has no answer
    final Set<Integer> hedged = new TreeSet<>();                            // of those that two servers have

    @Override protected void ask(Request request) {
        // BEGIN SOLUTION
        open.add(request.id());
        send(request.first(), request);
        if (!request.writes()) after(ms(10), new Late(request));
        // END SOLUTION
    }

    @Override protected void hear(NodeId from, Object message) {
        // BEGIN SOLUTION
        switch (message) {
            case Late(Request request) -> {
                hedged.add(request.id());
                send(request.second(), request);
            }
            case Answer(Request request) -> {
                if (!open.remove(request.id())) return;                     // the slower answer was already on its way
                finish(request);
                cancel(new Late(request));
                NodeId other = from.equals(request.first()) ? request.second() : request.first();
                if (hedged.remove(request.id())) send(other, new Cancel(request));
            }
            default -> { }
        }
        // END SOLUTION
    }
}

// %%
grade("19-hedge", MyFrontEnd.class)

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 6 · Tied requests
//
// A hedged request helps only after its timer has elapsed, and a shorter timer means more duplicate work. To have both speed and low cost,
// we must cancel sooner. In many services, most of the variation in latency is time spent in a queue, so the moment that matters is when a
// server *starts* a request.
//
// A **tied request** is put into the queues of two servers, and each copy names the other server. The server that starts on it first sends
// the other a cancellation. The request thus waits in whichever queue turns out to be faster, and is usually executed only once. It cannot
// be lost by both servers cancelling it, because only a server that is already executing it sends a cancellation.

// %%
class TiedReplica extends Node<Object> {
    record Background() {}
    record Finished(Object job) {}
    final Deque<Object> queue = new ArrayDeque<>();
    final Set<Integer> cancelled = new TreeSet<>();    // may arrive before the request
    boolean busy;
    int executed;

    @Override protected void start() {
        after(random().exponential(seconds(20)), new Background());
    }
    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Cancel(Request r) -> cancelled.add(r.id());
            case Finished(Object job) -> {
                busy = false;
                if (job instanceof Request r) send(members().getFirst(), new Answer(r));
                else start();                          // plan more background work
            }
            default -> queue.add(message);
        }
        queue.removeIf(job -> job instanceof Request r && cancelled.contains(r.id()));
        if (!busy && !queue.isEmpty()) begin(queue.remove());
    }
    void begin(Object job) {
        busy = true;
        Duration work = ms(400);
        if (job instanceof Request r) {
            executed++;
            work = random().exponential(ms(1));
            NodeId other = id().equals(r.first()) ? r.second() : r.first();
            send(other, new Cancel(r));                // RULE 2: cancel when starting
        }
        after(Work.compute(work), new Finished(job));
    }
}

// %% [markdown]
// There is a catch. If both queues are empty, both servers start immediately, and the cancellations cross in the network. So the front end
// holds back the second copy for twice the average message delay, which gives the first server's cancellation time to arrive. Our messages
// take 0.25 ms.

// %%
class Staggered extends SendBoth {
    final Duration gap;
    Staggered(Duration gap) { this.gap = gap; }

    @Override void sendCopy(Request request) { after(gap, request); }

    @Override protected void hear(NodeId from, Object message) {
        if (message instanceof Request request) super.sendCopy(request);
        else super.hear(from, message);
    }
}

// %%
Measured tied(Duration gap) {
    var run = serve(() -> new Staggered(gap), TiedReplica::new, seconds(40));
    int executed = 0;
    for (var replica : run.nodesOf(TiedReplica.class)) executed += replica.executed;
    return Measured.of(run.nodes(), executed);
}
var together = tied(micros(0));
var staggered = tied(micros(500));
"tied, sent together: " + summary(together)
        + "\ntied, staggered:     " + summary(staggered)

// %% [markdown]
// With the gap, almost no work is done twice, and p99 is about half of the hedge's 10 ms timer. The cost is more messages. *Try it:* delete
// rule 2, and the gap no longer saves any work.
//
// In Google's file system, tying a second read after 1 ms cut the median by 16% and p99.9 by 38%, for less than 1% more disk work. With
// tied requests, a cluster that was also running a large sorting job responded about as fast as a mostly idle cluster without them. So tail
// tolerance lets you run servers at a higher load, which saves machines.
//
// Why not just ask both servers for their queue lengths, and choose the shorter? That helps, but less, for three reasons. The load can
// change between the probe and the request. A queue's length says little about how long its requests will take. And all clients may pick
// the same idle server at the same moment, which makes it a hot spot.

// %% tags=["check"]
{
    assert together.extraPercent() > 75 && Math.abs(staggered.extraPercent()) < 1 : summary(together) + summary(staggered);
    assert Math.abs(percentile(99, staggered.reads()) - 5) < 1 : summary(staggered);
}

// %% tags=["check"] without="RULE 2"
assert tied(micros(500)).extraPercent() > 85 : "without cancellations";

// %% [markdown]
// ### 7 · More ways to shorten the tail
//
// #### Make each server less variable
//
// - **Service classes.** Serve requests for which a user is waiting before batch work. Keep low-level queues, such as the disk's, short,
//   because an urgent request can overtake only in a queue that you control.
// - **Break up long requests.** One expensive request at the front of a queue delays all the cheap ones behind it, which is called
//   *head-of-line blocking*. Cut it into slices, and let other requests run in between.
// - **Manage background work.** Throttle it, divide it, or do it when the load is low. With a large fan-out, *synchronize* it. If 100
//   leaves each pause for 2% of the time independently, 1 − 0.98¹⁰⁰ = 87% of the pages meet a pause. If they all pause together, only 2%
//   do.
//
// A cache is not on this list. It makes the hits faster, but the misses still form the tail, unless all the data in use fits into the
// cache.
//
// #### Adapt across requests
//
// Hedged and tied requests act *within* one request, in tens of milliseconds. Slowness that lasts calls for adaptations *across* requests,
// over tens of seconds to minutes. Giving each machine one equal share of the data is not enough, because machines differ in speed over
// time, and some items suddenly become popular.
//
// - **Micro-partitions.** Divide the data into many more partitions than there are machines, and assign them dynamically. With 20 per
//   machine, a slow machine can shed load in steps of 5%. Recovery is faster too, since many machines each take over one piece of a failed
//   one.
// - **Selective replication.** Detect or predict which items are hot, and make extra copies of those. That spreads their load without
//   moving any partition.
// - **Latency-induced probation.** Stop using a machine that has become slow, but keep sending it *shadow requests*, whose answers no user
//   waits for, to learn when it has recovered. Oddly, removing capacity from a busy system then improves its latency.
//
// #### Do not wait for everything
//
// - **Good-enough results.** A search engine can respond once most leaves have, since any one leaf is very unlikely to hold the best
//   result. It can also skip extras, such as advertisements, that are late. In section 3's table, waiting for only 95% of the leaves would
//   halve p99.
// - **Canary requests.** A request that triggers a bug could crash thousands of leaves simultaneously. So the root tries it on one or two
//   first, and fans out only if they respond in time. This adds little delay, because waiting for one leaf is much quicker than waiting for
//   all.
//
// #### What about writes?
//
// These techniques are mainly for reads, but writes are usually the easier problem. Few of them are urgent, and many can be done after the
// user has had a response. Many services can tolerate replicas that disagree for a while. Those that cannot typically use a quorum protocol
// such as Paxos, which waits only for a majority of three to five replicas, and so never has to wait for the slowest.
//
// ### The reading
//
// Jeffrey Dean and Luiz André Barroso, [*The Tail at Scale*](https://www.barroso.org/publications/TheTailAtScale.pdf), Communications of
// the ACM 56(2), 2013, seven pages. It collects Google's techniques for building a fast service from parts that are not always fast.

// %% [markdown] tags=["written:19-tail"]
// **Read *The Tail at Scale* and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and three points yours should cover. Fill in yours first.</summary>
//
// **Claim.** In a service that asks many servers for each request, rare slow answers are what users notice. They cannot all be prevented,
// but a service can be built to tolerate them, just as it tolerates crashes. **Assumption.** The data is on several servers, and whatever
// slows one of them does not slow the others at the same moment. **Evidence.** Arithmetic (63%), one real service (table 1), and two
// benchmarks on Bigtable: in one, hedging cut p99.9 from 1,800 to 74 ms; in the other, *tied requests* (section 6) cut it by
// about a third. **What would break it.** A cause that hits all replicas together, such as overload: hedged requests only add to the load.
//
// **Score yourself**, one point for each of these:
//
// 1. What is rare for one server is common for a request that needs many.
// 2. Asking a second server helps only if that server is not slow for the same reason as the first.
// 3. The second request is sent late, or cancelled, so that it costs little.
// </details>

// %% [markdown]
// Zach Tellman, [*Everything Will Flow*](https://www.youtube.com/watch?v=1bNOO3xxMc0), a talk from 2015. It is about the queues between the
// parts of a program. The examples are in Clojure, which you do not need to know.

// %% [markdown] tags=["written:19-flow"]
// **Watch *Everything Will Flow* and answer.** A sentence or two each.
//
// 1. What is wrong with an unbounded queue?
// 2. A queue is full, and a new item arrives. What three things can you do with the item, and when is each the right choice?
//
// <details><summary>Our answers, and four points yours should cover. Write yours first.</summary>
//
// **1.** It is still bounded, by the available memory. If you do not choose a bound yourself, the senders decide when your program falls
// over.
// **2.** *Drop* it, or an older item, if newer data replaces old data anyway. *Reject* it, and tell the sender: often this is all that an
// application can do with requests from outside. *Make the sender wait*, which is called backpressure: this is right between the parts of
// one system, and it slows down the whole system.
//
// **Score yourself**, one point for each of these:
//
// 1. Every queue is bounded, by memory if by nothing else.
// 2. Dropping suits data that newer data will replace.
// 3. Rejecting suits senders that cannot be made to wait.
// 4. Backpressure makes the sender wait.
// </details>

// %% [markdown]
// ### Eight questions
//
// 1. At what load does a request to an M/M/1 queue take twice as long, on average, as the work itself?
// 2. A service receives 300 requests a second, and each spends 200 ms in it. How many requests are in the service, on average?
// 3. Two routers can have a queue each, or share one queue. In which case do requests wait longer, on average?
// 4. A page needs answers from 100 servers, and at most 1 page in 100 is allowed to be slow. What share of each server's answers can be
//    slow?
// 5. Each of 100 servers pauses for 2% of the time. A page needs an answer from every one of them. Should they pause at the same
//    moment?
// 6. If they do pause at the same moment, what happens to hedging?
// 7. Why must the slower request be cancelled, even though its answer would do no harm?
// 8. All servers are overloaded. What does hedging do?
//
// <details><summary>Short answers</summary>
//
// 1. 50%, because 1 / (1 − 0.5) = 2.
// 2. 300 × 0.2 = 60, by Little's law.
// 3. With two queues: one router may be idle while requests wait at the other.
// 4. About one in 10,000.
// 5. Yes: then it slows 2% of the pages instead of 87%.
// 6. Hedging no longer helps, because the second server is busy too.
// 7. It is still in the slow server's queue, where it would delay the requests behind it.
// 8. Nearly every read is late, so it is sent twice. Cancelling keeps this from doubling the work, but the servers do not complete any more
//    requests than before.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | load | the fraction of the time that a server is busy; also called utilization |
// | M/M/1 | a queue in front of a single server, with random (Poisson) arrivals and exponentially distributed work |
// | Little's law | the average number of requests in a system is the rate at which they arrive, times the average time that each spends there |
// | tail | the slowest few of many answers |
// | p99 | the 99th percentile: the time within which 99 of 100 answers have arrived; likewise p50, p99.9 |
// | hedged request | a request that is also sent to a second server when the first is slow to answer |
// | tied request | a request that is queued at two servers; the one that starts on it first cancels it at the other |
// | tail-tolerant | said of a system that responds quickly although some of its parts are sometimes slow |
// | backpressure | making the sender wait when a queue is full |
//
// ### Further
//
// - Take a shift in [the incident room](../7-incident-room/80-missing-orders.ipynb). This lesson will help you with one of its outages.
// - `serve(MyFrontEnd::new, Replica::new, seconds(10)).busy()` shows your front end at work. Compare it with the picture in section 4.
// - In section 6, how short can the gap be before work is done twice? What changes if message delays vary?
// - You can check the answer to question 3 by experiment: compare two routers, each with load 0.8, with one router that has
//   `Machine.cores(2)` and load 1.6.
//
// ### Appendix: independent leaves, and Google's
//
// Can independent leaves explain the table in section 3? We *fit* a distribution to the paper's p50 and p95 for one leaf, and choose 8,000
// leaves to match its p50 for all leaves. We also build pages of 1,000 reads from section 4's runs, as in the paper's hedging benchmark.

// %% jupyter={"source_hidden": true}
// Table: the paper's percentiles, and those of our models
besideThePaper(single.reads(), hedging.reads())

// %% [markdown]
// In the second row, our independent leaves are utterly predictable: 95% of them respond within about 5 ms, every time. Google's are not,
// which suggests that many of its leaves are slow at the same moment. In the last row, hedging rescues the median page but not the slowest
// ones. A double delay that hits 0.04% of the reads hits 1 − 0.9996¹⁰⁰⁰, or about a third, of such pages.
//
// <details><summary>For careful readers: two rows of the paper's table cannot both describe the same requests</summary>
//
// If 5% of the leaves take 12 ms or more for half of the requests, then at least 2.5% of all answers take that long. But the row for one
// leaf says that only 1% of the answers take more than 10 ms. So the two rows cannot describe the same requests, and the paper does not say
// how the measurements differ.
// </details>

// %% tags=["check"]
{
    double[] allLeaves = leafTimes(1), mostLeaves = leafTimes(0.95);
    double[] plainPages = pagesOf(single.reads()), hedgedPages = pagesOf(hedging.reads());
    assert Arrays.stream(mostLeaves).allMatch(t -> t > 4 && t < 6) && Math.abs(percentile(50, allLeaves) - 40) < 5
            : threePercentiles(allLeaves);
    assert percentile(50, plainPages) > 10 * percentile(50, hedgedPages) && percentile(95, hedgedPages) > 100
            : threePercentiles(hedgedPages);
}
