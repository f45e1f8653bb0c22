// %% [markdown]
// # 19 · Queues and tails
//
// | | |
// |---|---|
// | **Time** | core 80 min: sections 1 to 5 with the exercise · further 15 min: the questions · the reading 90 min: an article of seven pages and a talk |
// | **Needs** | lesson 00: how a cell runs, what a node and a seed are |
// | **You can then** | estimate how busy a server can get before its response times explode; calculate how many users are affected by a server that is only occasionally slow; write a front end that stays fast even when its servers do not |
// | **Its model** | network: delays messages a little, loses none · processes: none crashes, but each is busy with something else now and then · timing: no upper bound, but most requests are quick |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.tail.*;
import distsys.algo.tail.FrontEnd.*;
import distsys.run.Distribution;

lesson("19-queues-and-tails", "0.1")

// %% [markdown]
// ## 1 · A few servers go offline
//
// On 1 September 2009 Google took a small fraction of Gmail's servers offline for routine upgrades. The *request routers*, which direct each request to its server, got slightly more work than expected. A few of them became too slow, and the others had to take over their share. Within minutes nearly all were too slow, and for [about 100 minutes](https://techmonitor.ai/data-centres/google_apologises_for_email_service_failure_090901) people around the world could not read their mail in a browser.
//
// Suppose there are ten routers, all equally loaded, so we need to simulate only one. A request takes 1 ms of processor time on average,
// and requests arrive at random. Together the requests keep the ten routers busy for 85% of the time. Then one router is taken away, and
// then another. How long does a request take?

// %%
class Router extends Node<Object> {
    record Arrives() {}
    record Done(int number, Duration asked) {}

    final Duration gap;                                                     // between two requests, on average
    int asked, done;
    double spent;                                                           // total over all requests, in ms

    Router(double load) { gap = micros(Math.round(1_000 / load)); }

    @Override protected void start() { after(random().exponential(gap), new Arrives()); }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Arrives() -> { after(Work.compute(random().exponential(ms(1))), new Done(asked++, now())); start(); }
            case Done(int number, Duration since) -> { done++; spent += now().minus(since).toNanos() / 1e6; }
            default -> { }
        }
    }

    double mean() { return spent / done; }
}

// %%
double[] takes = IntStream.of(10, 9, 8).mapToDouble(left -> cluster(1, () -> new Router(8.5 / left)).run(seconds(60)).node(0).mean()).toArray();

assert takes[1] > 2.5 * takes[0] && takes[2] > 1_000;
"a request takes, on average: %.0f ms with 10 routers, %.0f ms with 9, %,.0f ms with 8".formatted(takes[0], takes[1], takes[2])

// %% [markdown]
// Take away one router in ten, and a request takes three times as long. Take away two, and it takes almost two seconds. The delay also keeps
// growing, because the remaining eight routers receive 106% of what they can handle.
//
// The second result is no surprise, but the first is. With nine routers, each is still idle for 6% of the time. So why does any request
// have to wait? The next picture shows 60 ms of activity on three routers that, in the long run, are busy for 60% of the time. In the code,
// `after(Work.compute(…), message)` gives the node's processor some work. The work waits its turn, and the message arrives when the work is
// done. `run.busy()` draws the periods of working and waiting.

// %%
knob("time busy (%)", List.of(30, 40, 50, 60, 70, 80, 90), percent -> {
    var run = cluster(3, () -> new Router(percent / 100.0)).run(ms(60));
    long waited = run.uses().stream().filter(use -> use.begins() > use.asked()).count();
    return run.busy().title("The routers have time to spare, yet %d of %d requests wait".formatted(waited, run.uses().size()));
}).at(60)

// %% [markdown]
// Requests come in bursts. A router cannot save up its idle time before a burst and spend it during the burst.
//
// ## 2 · Predict
//
// The fraction of the time that a server is busy is its **load**, also called *utilization*. At a load of 90% our requests take 10 ms on
// average: 1 ms of work and 9 ms in the queue. How long do they take at 99%?

// %%
var question = "At 90% load a request takes 10 ms. How long does it take at 99%?";
predict(question, "", "about 11 ms", "about 20 ms", "about 50 ms", "about 100 ms")

// %%
double[] loads = {10, 30, 50, 70, 80, 90}, took = new double[loads.length], theory = new double[91];
for (int i = 0; i < loads.length; i++) {
    double load = loads[i] / 100;
    took[i] = cluster(1, () -> new Router(load)).events(400_000).run().node(0).mean();
    assert Math.abs(took[i] * (1 - load) - 1) < 0.1;
}
for (int i = 0; i < theory.length; i++) theory[i] = 1 / (1 - i / 100.0);
assert took[5] - took[4] > took[4] - 1;
chart("Going from 80% to 90% load adds more delay than going from 0 to 80%").subtitle("one router, 1 ms of work per request; 400,000 events per point, seed 1")
        .x("load (%)").y("mean response time (ms)").yFrom(0).xFrom(0).xTo(100).yTo(10)
        .paper("1 / (1 − load)", IntStream.rangeClosed(0, 90).mapToDouble(i -> i).toArray(), theory).points("measured", loads, took)

// %% [markdown]
// The dashed line is the standard formula for this queue: the mean response time is the mean work per request, divided by the fraction of
// the time that the server is *idle*. The queue is called **M/M/1**. Each M means *memoryless*: requests arrive at random, at a constant
// average rate (a *Poisson process*), and the work per request is *exponentially distributed*. The 1 is the number of servers. If the work
// is distributed differently, the times differ, too.
//
// At 99% load the average converges slowly: it may be 50 ms one minute and 200 ms the next. So we calculate the times of twenty million
// requests directly, without simulating any messages. The only rule we need is that each request waits until the one before it is finished.

// %%
/** The average time of a request, in ms, if its work takes 1 ms on average. */
double queue(double load, int requests) {
    var random = new SplittableRandom(1);
    double wait = 0, sum = 0;
    for (int i = 0; i < requests; i++) {
        double work = -Math.log(1 - random.nextDouble()), gap = -Math.log(1 - random.nextDouble()) / load;
        sum += wait + work;
        wait = Math.max(0, wait + work - gap);                              // for the next one, which comes after the gap
    }
    return sum / requests;
}
double at90 = queue(0.90, 20_000_000), at99 = queue(0.99, 20_000_000);

assert Math.abs(at90 - 10) < 0.5 && Math.abs(at99 - 100) < 5;
"at 90%%: %.1f ms; at 99%%: %.0f ms".formatted(at90, at99)

// %%
reveal(question, "about 100 ms")

// %% [markdown]
// With only a tenth more load, the average request takes ten times as long. Run a server at 100% load, and its queue grows without bound.
//
// ### Little's law
//
// A second useful formula makes no assumptions about how requests arrive. Count how many requests are inside a system, whether they are
// waiting or being worked on. On average, this number is the rate at which requests arrive, times the time that each spends inside. This is
// **Little's law**, and it holds regardless of how the system works. Let's check it on a router with one processor, and on a router with
// four:

// %%
var inside = new ArrayList<String>();
for (int cores : new int[] {1, 4}) {
    var run = cluster(1, () -> new Router(0.8 * cores)).machine(Machine.cores(cores))
            .probe("inside", ms(1), nodes -> nodes.getFirst().asked - nodes.getFirst().done).run(seconds(60));
    double counted = Arrays.stream(run.series("inside").values()).average().getAsDouble();
    double rate = run.node(0).done / 60_000.0, product = rate * run.node(0).mean();
    inside.add("processors: %d; requests inside, counted: %.2f; by the law: %.2f per ms × %.2f ms = %.2f".formatted(cores, counted, rate, run.node(0).mean(), product));
    assert Math.abs(counted / product - 1) < 0.02;
}
String.join("\n", inside)

// %% [markdown]
// So you need to measure only two of the three numbers. If a service receives 2,000 requests a second and has 500 in progress at a time,
// the average request takes a quarter of a second.
//
// ## 3 · One slow answer in a hundred
//
// Averages hide rare slow answers. Suppose a server usually answers in 10 ms, but one answer in a hundred takes a second. A web page needs
// answers from 100 such servers, and is complete only when the last one has arrived.

// %%
var pages = "How many of these pages take a second?";
predict(pages, "", "1 %", "10 %", "37 %", "63 %")

// %%
/** The share of pages, in percent, that wait for a slow answer, if one answer in oneIn is slow. */
double slowPages(int servers, int oneIn) {
    var random = new SplittableRandom(1);
    return IntStream.range(0, 20_000).filter(page -> random.ints(servers, 0, oneIn).anyMatch(draw -> draw == 0)).count() / 200.0;
}
double hundred = slowPages(100, 100), thousands = slowPages(2_000, 10_000);

assert Math.abs(hundred - 100 * (1 - Math.pow(0.99, 100))) < 1;
"slow pages: %.0f%%".formatted(hundred)

// %%
reveal(pages, "63 %")

// %% [markdown]
// A page is quick only if all 100 answers are quick, which has probability 0.99¹⁰⁰ = 37%. A delay that is rare for each server is common
// for the users. The slowest few answers are called the **tail**, and the time they take is the *tail latency*. The 99th percentile,
// **p99** for short, is the time within which 99 of 100 answers have arrived; p50 and p95 are defined in the same way.
//
// This example comes from Dean and Barroso's paper *The Tail at Scale*. Its table 1 gives measurements of a real Google service that sends
// each request to a very large number of *leaf* servers in parallel. In our model the leaves' response times are independent of each other.
// We choose their distribution to match the paper's p50 and p95 for one leaf. Then we choose the number of leaves to match the paper's p50
// for the time until all leaves have answered.

// %%
double percentile(double percent, double... times) {
    return Arrays.stream(times).sorted().skip((long) Math.ceil(times.length * percent / 100) - 1).findFirst().getAsDouble();
}

String three(double... times) {
    return String.join(" / ", DoubleStream.of(50, 95, 99).mapToObj(p -> "%.0f".formatted(percentile(p, times))).toList()) + " ms";
}

int requests = 1_000, leaves = 8_000;
double[] one = new double[requests], most = new double[requests], all = new double[requests];
var leaf = Distribution.logNormal(ms(1), Math.log(5) / 1.645);              // half within 1 ms, 95 % within 5 ms
var random = new SplittableRandom(1);
for (int r = 0; r < requests; r++) {
    double[] times = random.longs(leaves).mapToDouble(bits -> leaf.nanos(bits) / 1e6).sorted().toArray();
    one[r] = times[random.nextInt(leaves)];
    most[r] = times[leaves * 95 / 100 - 1];
    all[r] = times[leaves - 1];
}

// %%
var table = comparison("The Tail at Scale, p50 / p95 / p99")
        .check(Math.round(hundred) == 63, "100 servers, 1 answer in 100 slow", "63%", "%.0f%%".formatted(hundred), "")
        .check(thousands > 17 && thousands < 20, "2,000 servers, 1 in 10,000 slow", "almost one in five", "%.0f%%".formatted(thousands), "")
        .check(Math.abs(percentile(99, one) - 10) < 2, "one leaf", "1 / 5 / 10 ms", three(one), "1 and 5 are fitted")
        .row("all leaves", "40 / 87 / 140 ms", three(all), "40 is fitted, with 8,000 leaves; the paper's slowest are slower")
        .row("95% of the leaves", "12 / 32 / 70 ms", three(most), "Google's leaves may stall together");

assert table.agrees() && Arrays.stream(most).allMatch(ms -> ms < 6);
table

// %% [markdown]
// The last row is the interesting one. Our leaves are independent, so for each of our 1,000 requests, 95% of the leaves answer within about
// 5 ms. At Google, hearing from 95% of the leaves took 12 ms or less for half of the requests, but 70 ms or more for one in a hundred. This
// suggests that many leaves were slow at the same moment.
//
// <details><summary>For careful readers: two rows of the paper's table cannot both describe the same requests</summary>
//
// If 5% of the leaves take 12 ms or more for half of the requests, then at least 2.5% of all answers take that long. But the row for one
// leaf says that only 1% of the answers take more than 10 ms. So the two rows cannot describe the same requests, and the paper does not say
// how the measurements differ.
// </details>
//
// ## 4 · Ask a second server
//
// Why is a server slow now and then? Often because it is busy with something else: it may be collecting garbage, or tidying up its files.
// Our `Replica` spends 1 ms on a request, and once every 20 seconds, on average, it tidies up for 400 ms. That is 2% of its time. Ten
// replicas hold the same data. A front end receives 200 requests a second and sends each to one of them:

// %%
Run<Node<?>> serve(Duration patience, Duration time) {
    return cluster(1, () -> new Hedging(patience)).with(10, Replica::new).latency(constant(micros(250))).events(10_000_000).run(time);
}
serve(null, seconds(10)).busy().title("While a replica tidies up, requests queue behind it")

// %% [markdown]
// Other servers have the same data, and they are probably not tidying up. So if the front end has no answer after 10 ms, it sends the same
// request to a second server. It takes the first answer, and tells the slower server to cancel the request. This is a **hedged request**,
// as in hedging a bet.

// %%
var hedge = "Without hedging, p99.9 is about 380 ms. What is it if a second request is sent after 10 ms?";
predict(hedge, "", "about 300 ms", "about 190 ms", "about 60 ms", "about 14 ms")

// %%
record Served(double[] times, int requests) {}

Served measure(Duration patience) {
    var nodes = serve(patience, seconds(300)).nodes();
    return new Served(FrontEnd.in(nodes).readTimes(), Replica.requests(nodes));
}
var never = measure(null);
var after10 = measure(ms(10));
var atOnce = measure(ms(0));

// %%
double more = 100.0 * after10.requests() / never.requests() - 100, twice = 100.0 * atOnce.requests() / never.requests() - 100;
double before = percentile(99.9, never.times()), since = percentile(99.9, after10.times());

assert before > 10 * since && more < 5 && Math.abs(twice - 90) < 2;
Chart.tail("A second request after 10 ms cuts the tail, and adds only %.1f%% more requests".formatted(more))
        .subtitle("1 front end, 10 replicas, 200 requests a second for 300 s, seed 1; reads only").y("time (ms)").logY()
        .tail("one request", never.times()).tail("second after 10 ms", after10.times()).tail("both immediately", atOnce.times())

// %%
reveal(hedge, "about 14 ms")

// %% [markdown]
// The paper reports a similar measurement, in which each request asks for 1,000 values and waits for the last of them. For comparison, we
// simulate pages that need 1,000 reads each, drawing the read times at random from the runs above.

// %%
/** How long 5,000 pages take, in ms, if each waits for 1,000 of these reads. */
double[] pagesOf(double[] reads) {
    var random = new SplittableRandom(1);
    return IntStream.range(0, 5_000)
            .mapToDouble(page -> random.ints(1_000, 0, reads.length).mapToDouble(i -> reads[i]).max().getAsDouble()).toArray();
}
double[] plain = pagesOf(never.times()), hedged = pagesOf(after10.times());

assert percentile(50, plain) > 10 * percentile(50, hedged) && percentile(75, hedged) < 100 && percentile(85, hedged) > 100;
comparison("Hedging after 10 ms, for 1,000 values")
        .row("p50", "not given", "%.0f → %.0f ms".formatted(percentile(50, plain), percentile(50, hedged)), "")
        .row("p99.9", "1,800 → 74 ms", "%.0f → %.0f ms".formatted(percentile(99.9, plain), percentile(99.9, hedged)), "our second replica may be tidying up, too")
        .check(more < 5, "more requests", "2%", "%.1f%%".formatted(more), "our replicas tidy up for 2% of the time")

// %% [markdown]
// With hedging, half of our pages are complete within 14 ms. But one in five still takes more than 100 ms, because one of its thousand
// reads went to two replicas that were both tidying up.
//
// And what if both requests are sent immediately? The tail is shorter still, but the servers receive 90% more requests, because every read
// is sent twice. (One request in ten is a write, and writes are never hedged.) To avoid this cost, the paper suggests waiting until a request has
// taken longer than the p95 latency. Then only about 5% of the requests are sent twice.

// %%
var few = cluster(1, () -> new Hedging(ms(10))).with(2, Replica::new).names("front", "r1", "r2")
        .latency(constant(ms(1))).seed(1276).withoutFields().run(ms(30));
boolean quick(Run<Node<?>> run) {
    return FrontEnd.in(run.nodes()).asked().stream().allMatch(a -> a.finished().stream().anyMatch(t -> t.minus(a.at()).toMillis() < 15));
}
assert quick(few) && quick(few.delaying(9, ms(20))) && quick(few.delaying(22, ms(20))) && !quick(few.delaying(18, ms(20)));
few.touch().title("Suppose one of these three requests is 20 ms late. Does it matter which?")
        .check("every request is answered within 15 ms", run -> quick(run))

// %% [markdown]
// It does. Requests 1 and 3 are reads, so the other replica steps in. Request 2 is a write, and the application has to wait for it.
//
// ## 5 · Your turn: a front end that hedges (25 min)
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
// ## The reading
//
// Jeffrey Dean and Luiz André Barroso, [*The Tail at Scale*](https://www.barroso.org/publications/TheTailAtScale.pdf), Communications of the ACM 56(2), 2013, seven pages. It collects Google's techniques for building a fast service from parts that are not always fast.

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
// benchmarks on Bigtable: in one, hedging cut p99.9 from 1,800 to 74 ms; in the other, *tied requests* (see "Further" below) cut it by
// about a third. **What would break it.** A cause that hits all replicas together, such as overload: hedged requests only add to the load.
//
// **Score yourself**, one point for each of these:
//
// 1. What is rare for one server is common for a request that needs many.
// 2. Asking a second server helps only if that server is not slow for the same reason as the first.
// 3. The second request is sent late, or cancelled, so that it costs little.
// </details>

// %% [markdown]
// Zach Tellman, [*Everything Will Flow*](https://www.youtube.com/watch?v=1bNOO3xxMc0), a talk from 2015. It is about the queues between the parts of a program. The examples are in Clojure, which you do not need to know.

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
// ## Eight questions
//
// 1. At what load does a request to an M/M/1 queue take twice as long, on average, as the work itself?
// 2. A service receives 300 requests a second, and each spends 200 ms in it. How many requests are in the service, on average?
// 3. Two routers can have a queue each, or share one queue. In which case do requests wait longer, on average?
// 4. A page needs answers from 100 servers, and at most 1 page in 100 is allowed to be slow. What share of each server's answers can be
//    slow?
// 5. Each of 100 servers tidies up for 2% of the time. A page needs an answer from every one of them. Should they tidy up at the same
//    moment?
// 6. If they do tidy up at the same moment, what happens to hedging?
// 7. Why must the slower request be cancelled, even though its answer would do no harm?
// 8. All servers are overloaded. What does hedging do?
//
// <details><summary>Short answers</summary>
//
// 1. 50%. · 2. 60. · 3. With two queues: one router may be idle while requests wait at the other. · 4. One in 10,000. · 5. Yes: then the
//    tidying up slows 2% of the pages instead of 87%. · 6. Hedging no longer helps: the second server is tidying up, too. · 7. It is still
//    in the slow server's queue, where it would delay the requests behind it. · 8. Nearly every read is late, so it is sent twice.
//    Cancelling keeps this from doubling the work, but the servers do not complete any more requests than before.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | load | the fraction of the time that a server is busy; also called utilization |
// | M/M/1 | a queue in front of a single server, with random (Poisson) arrivals and exponentially distributed work |
// | Little's law | the average number of requests in a system is the rate at which they arrive, times the average time that each spends there |
// | tail | the slowest few of many answers |
// | p99 | the 99th percentile: the time within which 99 of 100 answers have arrived; likewise p50, p99.9 |
// | hedged request | a request that is also sent to a second server when the first is slow to answer |
// | backpressure | making the sender wait when a queue is full |
//
// ## Further
//
// - `cluster(1, MyFrontEnd::new).with(10, Replica::new).latency(constant(micros(250))).run(seconds(10)).busy()` shows your front end at work. Compare it with the picture in section 4.
// - *Tied requests* are the paper's next idea: two servers get the request at almost the same time, and the one that starts on it first
//   tells the other to drop it. Implement them; the front end and the server each need only a little code.
// - You can check the answer to question 3 by experiment: compare two routers, each with load 0.8, with one router that has
//   `Machine.cores(2)` and load 1.6.
