// %% [markdown] tags=["edition:4"]
// # 19c · Load balancing
//
// "Send each request to the least busy server" sounds impossible to improve on. Yet it can turn one broken server into an outage, and
// with old information it does worse than picking at random. In this lesson you see why, and build a balancer that copes.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 50–100 min · the assigned reading 10 min |
// | **Needs** | [10 · building blocks](10-building-blocks.ipynb): what a balancer is · [19 · queues and tails](19-queues-and-tails.ipynb): load, Little's law, p99 |
// | **Goals** | explain why two random choices beat the least loaded server when load figures are stale or wrong; recognize a herd and a black hole; take failing servers out of service without causing an outage |
// | **Assumptions** | network: fast, loses nothing · processes: servers may be slow, return errors or fall silent; balancers do not fail · timing: load figures are out of date |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.LoadBalancingFigures.*;
import distsys.algo.routing.*;
import distsys.model.Draws;
import distsys.model.Keyed;

lesson("19c-load-balancing")

// %% [markdown]
// ## 1 · The most popular server is the broken one
//
// Ten servers share 400 requests a second. A request takes 100 ms on average, and each server can work on several at a time. The balancer
// sends each request to the server with the fewest *open* requests, those that it has not yet responded to. This is the **least loaded**
// rule, which lesson 10 called least connections.
//
// Now a bug makes server 0 respond to every request with an immediate error. One server in ten is broken, so you might expect one request
// in ten to fail.

// %%
oneBroken(10, 400)                             // servers, requests per second

// %% [markdown]
// Four requests in five fail, while nine healthy servers have little to do. Failing is quicker than working, so server 0 never has an open
// request and is always among the least loaded. A healthy server gets a request only when it is completely idle. Such a **black hole**
// (Google says *sinkhole*) swallows more as traffic grows. *Try it:* 100 requests a second, and then 2,000.
//
// ## 2 · How it works
//
// ### Many balancers, each with a partial view
//
// A single balancer sees every request, so it knows how many each server has. But it adds a network hop and cost, and if it fails,
// everything fails. Large systems therefore run many balancers, often one inside each client. Each has two sources of **load figures**:
//
// | source | advantage | drawback |
// |---|---|---|
// | its own count of open requests | always current, and free | misses the other balancers' requests |
// | queue lengths that the servers report | covers all requests | **stale**: constant updates would cost too much, so a copy is reused for a while |

// %% jupyter={"source_hidden": true}
// Drawing: two balancers that act on the same report
twoBalancers()

// %% [markdown]
// A balancer could pick at random, so that no figure can mislead it. But chance then queues requests at one server while another sits
// idle. Even taking turns (round robin) evens out only the *number* of requests. Their costs and the servers' speeds differ, so the busiest
// server reaches its limit while the others' capacity goes unused. The usual compromise is **two random choices**, also called *the power
// of two choices*:
//
// 1. A request arrives. The balancer draws two different servers at random.
// 2. It compares their load figures, and sends the request to the one with the lower figure. Chance breaks a tie.
// 3. If it keeps its own count, it adds one for that server.
// 4. The response arrives. The balancer subtracts one, and notes whether the request succeeded.
//
// In general this is **best of k**. With *k* = 1 it is random choice, and with all servers it is least loaded.
//
// ### Why two choices are much better than one
//
// Suppose that there are many servers, the figures are fresh, and one server in ten has a long queue. One random choice joins a long queue
// one time in ten. Two choices do so only if *both* are long: one time in a hundred. So few queues grow any longer, and that
// small fraction is squared again at the next length. For lesson 19's queues at 90% load, theory says that 0.9⁶ = 53% of the servers hold
// six or more requests with one choice, and 0.9⁶³ = 0.13% with two. The exponent is 1 + 2 + 4 + … + 32. A third choice helps far less:
// the second has already removed nearly all the long queues.
//
// ### Why two choices are safer than all
//
// A server can win only if it is drawn, and it is in a random pair of *n* servers with probability 2/*n*. So **however wrong the figures
// are, no server can expect more than twice its fair share**. Least loaded has no such limit: one attractive figure draws all the traffic.
//
// ### The balancer in Java

// %%
int bestOf(int k, List<Integer> servers, int[] load, Draws random) {
    List<Integer> drawn = random.shuffled(servers);
    drawn = drawn.subList(0, Math.min(k, drawn.size()));   // RULE 1: look at only k
    return Collections.min(drawn, Comparator.comparing(server -> load[server]));
}

// %% [markdown]
// Let's freeze the figures of ten servers, all different, and see where the requests go. Move the slider from 1 to 10.

// %%
Chooser rule(int k) {                          // our bestOf, for the charts to call
    return (servers, load, random) -> bestOf(k, servers, load, random);
}
knob("choices (k)", 1, 10, k -> rankChart(k, rule(k))).at(2)

// %% [markdown]
// With two choices, the shares fall gently from 20% to nothing: the server that looks worst loses every comparison.
//
// Now the nodes. A `Server` responds to requests and reports its queue. We can schedule two kinds of outage, for later: server 0 breaks,
// or a database that all servers share goes down. (`TimeSpan` only lets a chart read an outage's times.)

// %%
record Outage(double from, double to) implements TimeSpan {    // in seconds
    static final Outage NONE = new Outage(0, 0);
    boolean at(Duration time) {
        return time.toMillis() >= 1_000 * from && time.toMillis() < 1_000 * to;
    }
}
class Server extends Node<Object> {
    record Request(Duration sent) {}
    record Response(Request request, boolean ok) {}
    record Done(NodeId balancer, Request request) {}
    record Poll() {}
    record Status(int queue, boolean healthy) {}

    final Outage bug, database;
    int queue;                                             // waiting or being served

    Server(Outage bug, Outage database) { this.bug = bug; this.database = database; }
    Server() { this(Outage.NONE, Outage.NONE); }

    @Override protected void receive(NodeId from, Object msg) {
        boolean broken = id().index() == 0 && bug.at(now()), down = database.at(now());
        switch (msg) {
            case Request r when broken -> send(from, new Response(r, false));
            case Request r -> {
                queue++;
                after(Work.compute(random().exponential(ms(100))), new Done(from, r));
            }
            case Done(NodeId balancer, Request r) -> {     // 60% need the database
                queue--;
                send(balancer, new Response(r, !(down && random().chance(0.6))));
            }
            default -> send(from, new Status(queue, !broken && !down));   // a Poll
        }
    }
}

// %% [markdown]
// A `Balancer` follows steps 1 to 4 with its own count. It also makes up the requests, which saves us the clients.

// %%
class Balancer extends Node<Object> {
    record Arrival() {}
    record Result(Duration sent, double ms, boolean ok) {}

    final List<Integer> all =                              // the servers come first
            IntStream.range(0, group().getFirst().index()).boxed().toList();
    final int[] open = new int[all.size()];
    final transient List<Result> results = new ArrayList<>();
    final int k;
    final Duration meanGap;

    Balancer(int k, int perSecond) {
        this.k = k;
        meanGap = seconds(1).dividedBy(perSecond);
    }
    List<Integer> candidates() { return all; }
    int[] figures() { return open; }

    @Override protected void start() { awaitArrival(); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Arrival) { route(candidates()); awaitArrival(); }
        if (msg instanceof Server.Response(var request, boolean ok)) {
            open[from.index()]--;
            finish(request.sent(), ok);
        }
    }
    void route(List<Integer> servers) {
        if (servers.isEmpty()) { finish(now(), false); return; }
        int server = bestOf(k, servers, figures(), random());
        open[server]++;
        send(members().get(server), new Server.Request(now()));
    }
    void awaitArrival() { after(random().exponential(meanGap), new Arrival()); }
    void finish(Duration sent, boolean ok) {
        results.add(new Result(sent, now().minus(sent).toNanos() / 1e6, ok));
    }
}

// %% [markdown]
// Here one balancer keeps three servers 90% busy. Each request joins the shorter of two queues, so no queue gets far ahead. Press **Play**
// to watch them grow and shrink together. *Try it:* give the balancer only one choice: `Balancer(1, 27)`.

// %%
cluster(3, Server::new).with(1, () -> new Balancer(2, 27)).run(seconds(6))
        .queues().subtitle("one balancer, which counts its open requests")

// %% [markdown]
// Our model leaves out servers of different sizes, servers that join or leave, and [retries](19b-overload.ipynb). Timeouts
// come in the exercise.
//
// ## 3 · Stale figures cause a herd
//
// `Polling` uses the servers' reports instead of its own count, and refreshes them at a fixed interval.

// %%
class Polling extends Balancer {
    record Refresh() {}
    final int[] reported = new int[all.size()];
    final Duration interval;

    Polling(int k, int perSecond, Duration interval) {
        super(k, perSecond);
        this.interval = interval;
    }
    @Override int[] figures() { return reported; }
    @Override protected void start() { super.start(); after(interval, new Refresh()); }
    @Override protected void receive(NodeId from, Object msg) {
        super.receive(from, msg);
        if (msg instanceof Server.Status s) reported[from.index()] = s.queue();
        if (msg instanceof Refresh) {
            for (int server : all) send(members().get(server), new Server.Poll());
            after(interval, msg);
        }
    }
}

// %% [markdown]
// Our `site` has ten healthy servers with eight cores each. Five balancers keep them 75% busy.

// %%
int cores = 8;                                         // per server
Cluster<?> site(Supplier<Server> server, int balancers, Supplier<Balancer> balancer) {
    return cluster(10, server).machine(Machine.cores(cores))
            .probe("queue", ms(20), nodes -> nodes.getFirst().queue)
            .with(balancers, balancer).latency(constant(micros(100))).withoutFields();
}
Stream<Balancer.Result> results(Run<?> run) {
    return run.nodesOf(Balancer.class).stream().flatMap(b -> b.results.stream());
}
double meanMs(Run<?> run) {
    return results(run).mapToDouble(r -> r.ms()).average().orElse(Double.NaN);
}

// %%
var refresh = ms(200);
var herds = new TreeMap<Integer, Run<?>>();
for (int k : List.of(2, 10)) {
    herds.put(k, site(Server::new, 5, () -> new Polling(k, 120, refresh))
            .run(seconds(6)));
}
queuesOf(herds, 10, cores, run -> meanMs(run))

// %% [markdown]
// With best of 10, one server looks quiet in some report, and every balancer sends it requests until the next one, long after it has
// stopped being quiet. Then it looks busy and gets nothing, while the crowd moves on to another server. Press **Play** to follow it. This
// is **herding**. Each figure was true when it was measured; acting on it made it false. Here is best of 2, with equally stale figures:

// %%
queuesOf(herds, 2, cores, run -> meanMs(run))

// %% [markdown]
// The queues stay short, and requests take a third of the time. *Try it:* refresh every 5 ms, and the herd disappears. Then go back to
// 200 ms, delete rule 1, and run the cells again.
//
// ## 4 · How useful is old information?
//
// Michael Mitzenmacher asked this in a paper of 2000, and Marc Brooker illustrated the answer with a small simulation, which we now
// repeat. One request arrives each second at a pool of ten servers. Every 8 s, each server removes its oldest request, so the load is 80%.
// (A lucky request can therefore take less than 8 s.) The balancer's copy of the queue lengths is refreshed at a fixed interval.

// %%
var oldNews = "The figures are refreshed every 100 s. Which rule is fastest?";
predict(oldNews, "", "random", "best of 2", "best of 3", "least loaded")

// %% [markdown]
// ### Measure it
//
// <!-- reveal -->

// %%
staleChart(k -> rule(k), 1, 3, 7, 12, 20, 50, 100)     // refresh intervals in s

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from those runs
reveal(oldNews, fastestRule(k -> rule(k), 100))

// %% [markdown]
// The lowest line wins. With fresh figures that is least loaded, at 4.5 s; two choices take 7 s and random about 18 s. As the figures
// age, the lead passes to best of 3, then to best of 2, and finally to random, which ignores them. By 20 s, least loaded is the worst.
//
// <!-- end of reveal -->
//
// Brooker found the same order, with best of 2 leading from 10 s to an estimated 70 s. Ours takes the lead at about 10 s too, and loses it
// between 60 and 70 s.
//
// **The older the figures, the less you should let them decide.** Even two choices lose to random in the end, because twice the fair
// share of an 80% load is 160%, and the favourite server gets that until the next refresh. What counts is the interval compared with the
// service time: for requests of 8 ms instead of 8 s, read the chart in milliseconds. A herd also needs *agreement*. If each request sees
// figures of a widely varying age, they point to different servers, and least loaded does much better at the same mean age.
//
// ## 5 · Take failing servers out
//
// Back to the black hole of section 1, now with our own classes.

// %%
double failedPercent(Run<?> run, double from, double to) {     // in seconds
    var period = new Outage(from, to);
    return results(run).filter(r -> period.at(r.sent()))
            .mapToDouble(r -> r.ok() ? 0 : 100).average().orElse(Double.NaN);
}
var alwaysBroken = new Outage(0, 1_000);
var failing = new TreeMap<Integer, Double>();
for (int k : List.of(10, 2, 1)) {
    var run = site(() -> new Server(alwaysBroken, Outage.NONE),
            1, () -> new Balancer(k, 400)).run(seconds(4));
    failing.put(k, failedPercent(run, 0, 4));
    System.out.println("best of %2d: %.0f%% fail".formatted(k, failing.get(k)));
}

// %% [markdown]
// Two choices keep their promise: the broken server gets about twice its share, and no more. That is still twice as bad as random, so the
// balancer must look at errors as well as load. It can learn about them in two ways.
//
// An active **health check** asks the server at regular intervals. A *shallow* check only tests that the process responds, which our black
// hole does. A *deep* check also tests what the server depends on, such as its disk and its database. It catches more, but if a shared
// dependency fails, every server fails the check together.
//
// **Outlier ejection** is passive: the balancer watches real responses, and stops using a server after, say, five errors in a row. This
// catches failures that no check was written for, at the cost of some users' requests. Only errors that are the server's fault should
// count, or a client with malformed requests could eject healthy servers.
//
// An ejected server gets no requests, so only a check or a trial can reveal its recovery. We **readmit** it when it passes a deep check.

// %%
class Ejecting extends Balancer {
    record Check() {}
    final int[] errorsInARow = new int[all.size()];
    final Set<Integer> ejected = new TreeSet<>();
    final int panicBelow;                                  // healthy servers

    Ejecting(int perSecond, int panicBelow) {
        super(2, perSecond);
        this.panicBelow = panicBelow;
    }
    @Override List<Integer> candidates() {
        var healthy = all.stream().filter(s -> !ejected.contains(s)).toList();
        if (healthy.size() < panicBelow) return all;       // RULE 2: panic
        return healthy;
    }
    @Override protected void start() { super.start(); after(ms(500), new Check()); }
    @Override protected void receive(NodeId from, Object msg) {
        super.receive(from, msg);
        int s = from.index();
        if (msg instanceof Server.Response response) {
            errorsInARow[s] = response.ok() ? 0 : errorsInARow[s] + 1;
            if (errorsInARow[s] >= 5) ejected.add(s);      // RULE 3: eject
        } else if (msg instanceof Server.Status status && status.healthy()) {
            errorsInARow[s] = 0;
            ejected.remove(s);                             // RULE 4: readmit
        } else if (msg instanceof Check) {
            for (int out : ejected) send(members().get(out), new Server.Poll());
            after(ms(500), msg);
        }
    }
}

// %% [markdown]
// We give it a bad day. First server 0 breaks. Later the database goes down, and 60% of the requests fail on *every* server.

// %%
Outage bugTime = new Outage(1, 3), databaseTime = new Outage(4, 8);   // seconds
Run<?> badDay(Supplier<Balancer> balancer) {
    return site(() -> new Server(bugTime, databaseTime), 1, balancer).run(seconds(11));
}
Map<String, Run<?>> days = Map.of(
        "no ejection", badDay(() -> new Balancer(2, 400)),
        "ejection", badDay(() -> new Ejecting(400, 0)),               // never panics
        "ejection and panic", badDay(() -> new Ejecting(400, 5)));
errorChart(days, bugTime, databaseTime, (run, from, to) -> failedPercent(run, from, to))

// %% [markdown]
// When one server is broken, ejection removes the black hole. But when the database is down, it is worse than doing nothing. Every server
// soon has five errors in a row, and the balancer ejects them one after another until none is left. Now *all* requests fail, including the
// 40% that need no database. Overload can start the same spiral: each ejection gives the remaining servers more work, so they fail too.
//
// Ejection assumes that the other servers are better, and have room. Rule 2 drops that assumption when fewer than half look healthy. In
// this **panic mode**, also called *failing open*, the balancer ignores health and uses all servers. It cures nothing, but the balancer no
// longer adds to the damage. The price is that if most servers really are dead, they get requests too. An alternative is to cap the number
// of ejected servers.
//
// ### Coming back
//
// Without health checks, a balancer readmits a server after a fixed time, and ejects it again if it still fails. Either way, a server that
// has just restarted is **cold**: its caches are empty and its code is not yet optimized. Its queue is empty too, so it attracts extra
// traffic just when it can handle least. It may time out, be ejected and return, over and over, which is called *flapping*. With **slow
// start**, its share rises gradually instead. You will add that in the exercise.

// %% jupyter={"source_hidden": true}
// Drawing: what a balancer thinks of one server
statesOfAServer()

// %% [markdown]
// ## 6 · How real systems do it
//
// - **Envoy**'s least-request policy compares two random servers by default, if their weights are equal. NGINX offers the same as
//   `random two least_conn`. Envoy's [outlier detection](https://www.envoyproxy.io/docs/envoy/latest/intro/arch_overview/upstream/outlier),
//   once enabled, ejects a server after five server errors in a row, for 30 s at first and longer if it keeps failing. By default it ejects
//   at most 10% of the servers, and Envoy panics when fewer than 50% are available.
// - **Google**'s [SRE book](https://sre.google/sre-book/load-balancing-datacenter) fills the black hole by counting recent errors as open
//   requests. A server that is about to shut down becomes a *lame duck*: it finishes its requests, but asks clients to send no more.
//   Simply stopping would fail those requests, and the clients' counts would react only after more were stuck.
// - **Amazon**'s Application Load Balancer [fails open](https://aws.amazon.com/builders-library/implementing-health-checks/) when all
//   servers fail their health checks.

// %% [markdown]
// ## Your turn: a balancer for bad days
//
// Write a `Picker`, the part of a balancer that chooses servers. Each balancer has its own object. Use no static fields,
// and draw all random numbers from the seed that the constructor gets. Times are in milliseconds from the start of the run.
//
// - `pick(now, latest)` must always return a server, from 0 to `servers - 1`. `latest.queues().get(s)` is the number of requests, from all
//   balancers, that were at server `s` at the time `latest.at()`. These figures are refreshed every 100 ms, except in situation 1.
// - Each of your requests ends with exactly one call: `succeeded`, `failed` for an error, or `timedOut` after 1,000 ms without a
//   response. A request that fails or times out is *lost*. A server still does the work of a request that has timed out. There are no
//   retries and no health checks.
//
// Ten servers each serve one request at a time, in 20 ms on average. A run lasts 8 s, with 300 requests a second at random times, so a
// server's fair share is 30 a second. Your picker is not told which situation it is in. Every run must meet its target, except
// that target 5 is an average.
//
// | | situation | balancers | target |
// |---|---|---|---|
// | 1 | The figures are refreshed only once a second. At first one server is idle, and the others hold six requests each. | 40 | at most 3% of the requests are lost |
// | 2 | One server is ten times as slow. | 40 | at most 3% are lost |
// | 3 | One server returns errors immediately, or never responds. Its figure stays at 0. | 1 | at most 3% are lost |
// | 4 | As in 3, but the server is repaired at 2 s. | 1 | it gets at least 30 requests between 6 s and 8 s |
// | 5 | As in 4, after errors: the repaired server is cold. | 1 | it gets at most 25 requests in the second that begins with its first request after the repair, averaged over five runs |
// | 6 | The database fails. From 1 s to 3 s, all requests fail, except on one server. From 3 s to 5 s, 70% fail on every server, and from 5 s to 6 s all do. Then it recovers. These errors take as long as a success. | 1 | 99% of all requests get a response, good or bad, within 400 ms |
//
// The check that counts uses other random draws, so aim well inside the targets. For each target that you meet, the report shows your
// worst result.
//
// Meet the targets in five stages. Extend the same class each time, and check it again.
//
// - **Two choices** (situations 1 and 2). Choose the less loaded of two random servers. A server's load is its reported queue plus your
//   own open requests, so all four methods must keep `open` up to date.
// - **Eject** (3). Stop choosing a server after about three errors or timeouts in a row. If that leaves none, choose among all of them.
// - **Readmit** (4). End each ejection after about half a second. If the server fails again before it has had a success, eject it again
//   immediately.
// - **Slow start** (5). Make a returning server a candidate with a probability that rises from 0 to 1 over about four seconds. One second
//   after its ejection ends, it is a candidate in one `pick` out of four; after two seconds, in half of them.
// - **Panic** (6). If too few candidates remain to carry the load, draw your two choices from all servers.
//
// As you go, think about these design questions:
//
// 1. Which load figure reveals the slow server, and which the silent one?
// 2. If you stop using a server (*eject* it), how do you find out that it works again? How do you keep its first second quiet?
// 3. When should you ignore your own ejections? Work out how many servers the load needs.

// %%
class MyPicker implements Picker {
    final int servers;
    final Random random;
    final int[] open, errors;              // per server; change these as you like
    final Map<Integer, Long> backAt = new TreeMap<>();

    MyPicker(int servers, long seed) {
        this.servers = servers;
        random = new Random(seed);
        open = new int[servers];
        errors = new int[servers];
    }
    @Override public int pick(long now, Loads latest) {
        // BEGIN SOLUTION
        int warmUpMs = 4_000;
        var all = IntStream.range(0, servers).boxed().toList();
        var usable = new ArrayList<>(all);
        usable.removeIf(s -> backAt.containsKey(s)
                && now - backAt.get(s) <= random.nextInt(warmUpMs));
        if (usable.size() < 0.7 * servers) usable = new ArrayList<>(all);
        Collections.shuffle(usable, random);
        int best = Collections.min(usable.subList(0, Math.min(2, usable.size())),
                Comparator.comparing(s -> latest.queues().get(s) + open[s]));
        open[best]++;
        return best;
        // END SOLUTION
    }
    @Override public void succeeded(long now, int server, long took) {
        // BEGIN SOLUTION
        open[server]--;
        errors[server] = 0;
        // END SOLUTION
    }
    @Override public void failed(long now, int server) {
        // BEGIN SOLUTION
        open[server]--;
        errors[server]++;                  // stays high, so one more ejects again
        if (errors[server] >= 3) backAt.put(server, now + 500);
        // END SOLUTION
    }
    @Override public void timedOut(long now, int server) {
        // BEGIN SOLUTION
        failed(now, server);
        // END SOLUTION
    }
}

// %%
grade("19c-balancer", MyPicker.class)

// %% [markdown]
// <details><summary>Answers to the design questions</summary>
//
// 1. Only the shared figure reveals the slow server quickly, because each of 40 balancers sends it so little. Only your own open requests
//    and timeouts reveal the silent one. Add the two figures, and compare two random servers. Lower your count however a request ends.
// 2. Let an ejection expire, after half a second for example. Then consider the server with a probability that rises from 0 to 1 over
//    about four seconds. If its next request fails, eject it again immediately.
// 3. When the remaining servers could not carry the load. Six would be fully busy, so use all of them when fewer than seven remain.
// </details>

// %% [markdown]
// ## Going further

// %% [markdown]
// ### The reading
//
// M. Brooker, [*The power of two random choices*](https://brooker.co.za/blog/2012/01/17/two-random.html), 2012: a short article with one
// chart. For the theory, read M. Mitzenmacher, [*How Useful Is Old Information?*](https://doi.org/10.1109/71.824633), IEEE Transactions on
// Parallel and Distributed Systems, 2000. It analyses systems with very many servers, and finds that a little information, used with
// randomness to break the symmetry between decisions, can beat all of it.
//
// The SRE book's chapter adds two ideas for large systems. First, a request that waits for another service is open but uses little CPU, so
// Google weights servers by the utilization that they report. Second, connections cost memory and CPU, so each client uses only a *subset*
// of the servers. Random subsets would give some servers far more clients than others. Instead, a group of clients shuffles the list with
// a common seed and deals it out like cards. Each group has a different seed, so a failed server's load spreads over many others.
//
// ### Five questions
//
// 1. One of 100 busy servers fails fast. Roughly how many requests fail with random choice, and with two choices?
// 2. Why does a server that hangs do less harm than one that fails fast, if a balancer counts its own open requests?
// 3. Would best of 2 prevent a herd if there were only two servers?
// 4. Your health check queries the database that all servers share. What can go wrong?
// 5. Ten servers are 70% busy. Is it safe to panic only when fewer than five are healthy?
//
// <details><summary>Short answers</summary>
//
// 1. 1%, and nearly 2%: the broken server wins almost every comparison that it is in.
// 2. Its requests stay open until they time out, so it looks busy and loses comparisons.
// 3. No. Both are always drawn, so it is the least loaded rule, and twice the fair share is everything.
// 4. When the database fails, all servers are taken out together, and even requests that do not need it fail, unless the balancer panics.
// 5. No. Seven servers would already be fully busy, and five or six would be overloaded. The threshold must fit the spare capacity.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | two random choices | a balancing rule: draw two servers at random, and use the less loaded one |
// | herding | balancers act on the same stale load figures, and so all send their requests to the same server |
// | black hole | a server that fails so quickly that it looks idle and attracts requests |
// | health check | a request that a balancer sends regularly to find out whether a server should get traffic |
// | outlier ejection | taking a server out of service for a while because its responses are worse than the others' |
// | panic mode | a balancer ignores health and uses all servers, because too few look healthy |
// | slow start | raising the share of a new or returning server gradually, so that it can warm up |
//
// ### Further
//
// - Make `Polling` add its own open requests to the reported figures. Does that stop the herd with one balancer? With fifty?
// - Make the health check shallow, so that `Status` is always healthy. What happens to server 0?
// - Make server 0 fail only every second request. Does `Ejecting` notice? What would you count instead?

// %% tags=["check"]
{
    double fourHundred = shares(10, 400)[0];
    assert Math.abs(fourHundred - 80) < 3 && shares(10, 100)[0] < 50 && shares(10, 2_000)[0] > 90 : fourHundred;
    assert Math.round(100 * StrictMath.pow(0.9, 6)) == 53 && Math.round(10_000 * StrictMath.pow(0.9, 63)) == 13 : "the arithmetic";
    double[] two = byRank(rule(2));
    assert Math.round(two[0]) == 20 && two[9] == 0 && Arrays.stream(two).allMatch(share -> share <= two[0]) : Arrays.toString(two);

    double ratio = meanMs(herds.get(10)) / meanMs(herds.get(2));
    assert Math.round(ratio) == 3 && Arrays.stream(herds.get(2).series("queue").values()).allMatch(queue -> queue < 20) : ratio;
    assert Arrays.stream(herds.get(10).series("queue").values()).anyMatch(queue -> queue > 100) : "the herd";
    assert meanMs(site(Server::new, 5, () -> new Polling(10, 120, ms(5))).run(seconds(1))) < 110 : "fresh figures";

    IntFunction<Chooser> rules = k -> rule(k);
    IntUnaryOperator fastest = interval -> Collections.min(List.of(2, 3, 10), Comparator.comparing(k -> brooker(rules, k, interval)));
    assert IntStream.of(1, 7, 12, 60).map(fastest).boxed().toList().equals(List.of(10, 3, 2, 2)) : "the order";
    assert fastestRule(rules, 100).equals("random") : "the order";
    double random = brooker(rules, 1, 1);
    assert Math.abs(random - 18) < 0.8 && Math.round(brooker(rules, 2, 1)) == 7 && Math.abs(brooker(rules, 10, 1) - 4.5) < 0.05 : random;
    assert brooker(rules, 2, 60) < random && brooker(rules, 2, 70) > random && brooker(rules, 10, 20) > random : random;

    assert Math.abs(failing.get(10) - fourHundred) < 4 && failing.get(2) > 16 && failing.get(2) < 21 : failing;
    assert Math.abs(failing.get(1) - 10) < 2 : failing;
    var ejecting = badDay(() -> new Ejecting(400, 0));
    var panicking = badDay(() -> new Ejecting(400, 5));
    assert failedPercent(ejecting, 1.5, 3) == 0 && failedPercent(ejecting, 6, 8) == 100 && failedPercent(ejecting, 9, 10) == 0 : "ejection";
    assert failedPercent(panicking, 1.5, 3) == 0 && Math.abs(failedPercent(panicking, 5, 7) - 60) < 4 : "panic";
}

// %% tags=["check"] without="RULE 1"
assert meanMs(site(Server::new, 5, () -> new Polling(2, 120, ms(200))).run(seconds(3))) > 200 : "a herd";

// %% tags=["check"] without="RULE 2"
assert failedPercent(site(() -> new Server(Outage.NONE, new Outage(0, 9)), 1, () -> new Ejecting(400, 5)).run(seconds(3)), 2.5, 3) == 100;

// %% tags=["check"] without="RULE 3"
assert failedPercent(site(() -> new Server(new Outage(0, 9), Outage.NONE), 1, () -> new Ejecting(400, 5)).run(seconds(2)), 0.5, 1.5) > 12;

// %% tags=["check"] without="RULE 4"
assert failedPercent(site(() -> new Server(Outage.NONE, new Outage(0, 3)), 1, () -> new Ejecting(400, 0)).run(seconds(5)), 4, 5) == 100;
