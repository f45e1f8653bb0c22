// %% [markdown] tags=["edition:3"]
// # 19b · Overload and metastable failure
//
// Most outages end when their cause is repaired. Some carry on for hours, although every machine is healthy and no more users arrive than
// before. In this lesson you cause one with a single line of well-meant code, and find out which of the usual remedies can end it.
//
// | | |
// |---|---|
// | **Time** | core 60 min: sections 1 to 7 with the exercise · further 10 min: the questions · the readings 45 min |
// | **Needs** | [13 · RPC and threads](13-rpc-and-threads.ipynb): timeouts and retries · [19 · Queues and tails](19-queues-and-tails.ipynb): why queues grow |
// | **You can then** | tell an outage's trigger from what sustains it; calculate the demand at which a system recovers on its own; explain what backoff can and cannot do; write a retry budget and an admission rule |
// | **Its model** | network: holds messages back for a while · processes: none crashes, but capacity is limited · timing: a late response is worthless |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.overload.*;
import distsys.run.Distribution;
import distsys.run.Fault;

lesson("19b-overload", "0.1")

// %% [markdown]
// ## 1 · The network is repaired, and the site stays down
//
// A web server sends one query to a database for each user's request. The database has a **capacity** of 300 queries a second, and serves
// them in order of arrival.

// %%
record Query(int request, int attempt, Duration deadline) {}
record Reply(Query query) {}

class Database extends Node<Object> {
    record Done(NodeId client, Query query) {}
    int capacity = 300;                            // queries per second
    Deque<Done> queue = new ArrayDeque<>();
    boolean busy;

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Query query && admits()) queue.add(new Done(from, query));
        if (msg instanceof Done(NodeId client, Query query)) {
            send(client, new Reply(query));
            busy = false;
        }
        Done job = busy ? null : next();
        if (job == null) return;
        busy = true;
        after(seconds(1).dividedBy(capacity), job);
    }
    boolean admits() { return true; }              // the queue has no limit
    Done next() { return queue.pollFirst(); }      // the oldest, or null
}

// %% [markdown]
// Users make 280 requests a second: the **demand**. If a query gets no reply within a second, the web server tries once more.

// %%
class Web extends Node<Object> {
    record Arrival() {}
    record Timeout(Query query) {}
    record Retry(int request, int attempt) {}
    int demand, attempts = 2;                      // per second; per request
    int requests, sent, replies, inTime;           // counts, for the charts

    Web(int demand) { this.demand = demand; }

    @Override protected void start() { after(ms(0), new Arrival()); }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Arrival _ -> {                    // whether the site works or not
                ask(++requests, 1);
                after(seconds(1).dividedBy(demand), msg);
            }
            case Reply(Query query) -> {
                replies++;
                if (now().compareTo(query.deadline()) < 0) inTime++;
                cancel(new Timeout(query));
            }
            case Timeout(Query query) when query.attempt() < attempts -> {
                var retry = new Retry(query.request(), query.attempt() + 1);
                after(pause(query.attempt()), retry);          // RULE 1: try again
            }
            case Retry(int request, int attempt) -> ask(request, attempt);
            default -> {}                          // the last timeout: give up
        }
    }
    void ask(int request, int attempt) {
        var query = new Query(request, attempt, now().plusSeconds(1));
        send(peers().getFirst(), query);
        sent++;
        after(seconds(1), new Timeout(query));
    }
    Duration pause(int failures) { return ms(0); }
}

// %% jupyter={"source_hidden": true}
// Helpers: site(web, database, outage, length), a run whose network fails at 3 s; perSecond(run, count); rates(run, outage), its chart
Cluster<Node<?>> pair(Supplier<Web> web, Supplier<Database> database) {
    return cluster(1, web).with(1, database).names("web", "database").latency(constant(ms(1)));
}
Run<Node<?>> site(Supplier<Web> web, Supplier<Database> database, Duration outage, Duration length) {
    var site = pair(web, database).withoutFields().keeping(1).events(5_000_000)
            .probe("sent", seconds(1), nodes -> ((Web) nodes.getFirst()).sent)
            .probe("replies", seconds(1), nodes -> ((Web) nodes.getFirst()).replies)
            .probe("inTime", seconds(1), nodes -> ((Web) nodes.getFirst()).inTime);
    if (outage.isPositive()) site = site.fault(new Fault.Clog(seconds(3), outage.plusSeconds(3), List.of(0), List.of(1)));
    return site.run(length.plusMillis(1));
}
double[] perSecond(Run<?> run, String count) {
    double[] totals = run.series(count).values();
    return IntStream.range(0, totals.length).mapToDouble(i -> totals[i] - (i == 0 ? 0 : totals[i - 1])).toArray();
}
long atEnd(Run<?> run, String count) { return Math.round(Arrays.stream(perSecond(run, count)).reduce(0, (_, last) -> last)); }
Chart plot(Chart chart, String name, Run<?> run, String count) {
    double[] rates = perSecond(run, count);
    return chart.line(name, IntStream.rangeClosed(1, rates.length).asDoubleStream().toArray(), rates);
}
Chart overTime(String title, Duration outage) {
    return Chart.of(title).x("time (s)").xFrom(0).yFrom(0).mark(3 + outage.toMillis() / 1e3, "network repaired")
            .subtitle("from 3 s on, the network holds queries back for %,d ms; one point per second".formatted(outage.toMillis()));
}
Chart rates(Run<?> run, Duration outage) {
    var chart = overTime("In the last second, %d queries are sent and %d are answered in time"
            .formatted(atEnd(run, "sent"), atEnd(run, "inTime")), outage).y("per second");
    plot(chart, "queries sent", run, "sent");
    plot(chart, "replies", run, "replies");
    return plot(chart, "replies in time", run, "inTime");
}

// %% [markdown]
// Now the network fails for ten seconds. The queries are not lost: as with TCP, they are delivered once it is repaired.

// %%
var outage = seconds(10);
var storm = site(() -> new Web(280), Database::new, outage, seconds(30));
rates(storm, outage)

// %% [markdown]
// From 13 s on, nothing is broken. The database is sending more replies than ever, 300 a second: that is its **throughput**. But its
// **goodput**, the replies that arrive in time to be of use, is zero. The same 280 requests a second that it handled before now fail, and
// they would still be failing next week. The numbers are those of an example by Bronson and others (see the readings).
// *Try it:* shorten the outage to 2 s. Then delete rule 1 as well, and run the cells again.
//
// ## 2 · How it works
//
// ### A loop that feeds itself

// %% jupyter={"source_hidden": true}
// Drawing: one request in an overloaded system
sketch("Two queries, two replies, and the user still sees an error", "users", "web", "database")
        .holds("database", "over 2 s of queued work")
        .arrow("users", "web", "request", "Requests keep arriving, however slow the site is.")
        .arrow("web", "database", "query", "The query joins the end of a long queue.")
        .arrow("web", "database", "retry", "After 1 s the web server times out and retries. The first query is still queued.")
        .arrow("web", "users", "error", "The retry times out too.")
        .arrow("database", "web", "late replies", "The database executes both queries. The web server has stopped waiting for them.")

// %% [markdown]
// On a normal day:
//
// 1. The web server sends a query and starts a timer. The time at which it will stop waiting is the query's **deadline**.
// 2. The database queues the query, executes it and replies, all within milliseconds.
// 3. The web server cancels the timer. In the rare case of a lost message, the timer fires and a retry hides the loss.
//
// Step 3 assumes that failures are rare and independent. Overload makes them common and gives them all one cause. Once more than 300
// queries are queued, each newcomer waits over a second, so *every* request is sent twice. Then 560 queries arrive each second and 300
// leave. The queue grows by 260 a second, which ensures that the next query times out too. This is a **retry storm**.
//
// Here is one in miniature, with a capacity of five queries a second and a demand of four. The outage is long over, but every query
// expires before its turn comes. Press **Play** to see how that began.

// %% jupyter={"source_hidden": true}
// Helpers: miniature(database), a run with a capacity of 5 and a demand of 4; queueOf(run), its picture
Run<Node<?>> miniature(Supplier<Database> database) {
    return pair(() -> new Web(4), () -> { var slow = database.get(); slow.capacity = 5; return slow; })
            .fault(new Fault.Clog(seconds(3), seconds(5), List.of(0), List.of(1))).run(seconds(12));
}
distsys.see.Queues queueOf(Run<?> run) {
    return run.queues("queue").expires("{query.deadline}").retry("{query.attempt}").at(ms(10_900)).upTo(36)
            .subtitle("4 new requests a second, and the database can serve 5; the network holds queries back from 3 s to 5 s");
}

// %%
var smallStorm = miniature(Database::new);
queueOf(smallStorm)

// %% [markdown]
// ### Three states
//
// A **metastable failure** is an overload that persists after its **trigger** has gone, because a **sustaining effect** keeps it going.
// That effect is a feedback loop in which overload either creates extra work, called **work amplification**, or makes work less efficient.
// An overload that ends with its cause, such as a flood of visitors, is not metastable.
//
// | state | in our system | what a trigger does |
// |---|---|---|
// | **stable** | demand below 150: even doubled, it fits | builds a backlog, which drains on its own |
// | **vulnerable** | demand from 150 to 300, and all looks well | if it is strong enough, starts the loop |
// | **metastable** | the same demand, but no goodput | none is needed any more |
//
// The argument is one comparison. At worst every attempt fails, so the queue is certain to drain only if
//
// > **demand × attempts per request < capacity**
//
// A load test without a trigger finds the *advertised capacity* of 300. The **hidden capacity**, below which the system heals itself, is
// 150. Many systems run between the two for years, on purpose: ours would need nearly twice the hardware to be stable.
//
// The **root cause is the loop, not the trigger**. Repair the network, and next time a deployment or a burst of traffic will start
// the same storm. The loop usually comes from a feature that improves the ordinary day, as the paper's other cases show:
//
// - **A cache.** With 90% hits, our database supports 3,000 requests a second. If the cache is emptied, it gets ten times its capacity.
//   The web server fills the cache from replies that arrive in time, so the cache stays empty. Even without retries, the hidden capacity
//   is only 300.
// - **Failover.** Sending an overloaded replica's queries to the others can overload them too: a *cascading failure*.
// - **Error handling.** If a failure costs more than a success, say for a stack trace and a log entry, failures consume the capacity
//   whose lack causes them.
// - **A connection pool** that reuses the most recently returned connection. Replies on a congested link return last, so the next burst
//   of queries prefers that very link. At Facebook this went unexplained for over two years; the cure was to reuse the oldest instead.
//
// **What our model leaves out.** Requests are evenly spaced and equally expensive, users never press *reload*, and clocks agree. Our
// database keeps its speed under overload, whereas real ones often slow down. Retries are assumed safe to repeat (lesson 13).
//
// ## 3 · Easy to enter, hard to leave

// %%
var edge = "At 280 requests a second, how long an outage starts a lasting storm?";
predict(edge, "", "about 0.1 s", "about 1 s", "about 3 s", "about 8 s")

// %% [markdown]
// ### The edge
//
// <!-- reveal -->

// %%
Run<?> afterOutage(int demand, int millis) {
    return site(() -> new Web(demand), Database::new, ms(millis), seconds(12));
}
knob("outage (ms)", List.of(100, 500, 950, 1050, 3000),
        millis -> rates(afterOutage(280, millis), ms(millis))).at(1050)

// %% jupyter={"source_hidden": true}
// The answer to the prediction: the shortest of these outages after which goodput is gone
reveal(edge, IntStream.of(100, 1050, 3000).filter(millis -> atEnd(afterOutage(280, millis), "inTime") == 0)
        .mapToObj(millis -> millis == 100 ? "about 0.1 s" : "about " + millis / 1000 + " s").findFirst().orElse("about 8 s"))

// %% [markdown]
// Move the slider one step to the left. After 950 ms not a single request fails; after 1,050 ms the site is down for good.
//
// <!-- end of reveal -->
//
// With only 20 queries a second to spare, the backlog hardly shrinks, so a few retries are enough to tip it over. With more headroom it
// takes a stronger trigger. Real systems have such an edge too: in an experiment by Huang and others, a database survived losing 78% of its
// CPU time for ten seconds, but not 80%.
//
// ### The way back
//
// Next we raise the demand in steps until the site collapses, and lower it again. To shorten the wait, this database queues at most 330
// queries, or 1.1 s of work, and drops the rest.

// %%
class Bounded extends Database {
    int limit;
    Bounded(int limit) { this.limit = limit; }
    @Override boolean admits() { return queue.size() < limit; }
}

// %% jupyter={"source_hidden": true}
// Helpers: upAndDown(database, demands…), the goodput at the end of each step of one run; loop(…), its chart
double[] upAndDown(Supplier<Database> database, int... demands) {
    int top = demands.length - 1;                      // 2 s per step on the way up, then 7 s per step
    IntUnaryOperator end = step -> step < top ? 2 * (step + 1) : 2 * top + 7 * (step - top + 1);
    int[] bySecond = IntStream.rangeClosed(0, 2 * top)
            .flatMap(step -> IntStream.range(0, step < top ? 2 : 7).map(_ -> demands[Math.min(step, 2 * top - step)])).toArray();
    Supplier<Web> web = () -> new Web(demands[0]) {
        @Override void ask(int request, int attempt) {
            demand = bySecond[(int) Math.min(now().toSeconds(), bySecond.length - 1)];
            super.ask(request, attempt);
        }
    };
    double[] goodput = perSecond(site(web, database, ms(0), seconds(bySecond.length)), "inTime");
    return IntStream.rangeClosed(0, 2 * top).mapToDouble(step -> goodput[end.applyAsInt(step) - 1]).toArray();
}
// Two steps on either side of a collapse are joined by a cliff at the capacity: a slope would suggest goodputs that cannot last.
Chart rising(Chart chart, double[] demands, double[] goodput) {
    DoubleStream.Builder xs = DoubleStream.builder(), ys = DoubleStream.builder();
    for (int i = 0; i < demands.length; i++) {
        if (i > 0 && demands[i - 1] <= 300 && demands[i] > 300 && goodput[i - 1] > 0 && goodput[i] == 0) {
            xs.add(300).add(300);
            ys.add(300).add(0);
            chart = chart.label(300, 150, "↓ collapses");
        }
        xs.add(demands[i]);
        ys.add(goodput[i]);
    }
    return chart.line("demand rising →", xs.build().toArray(), ys.build().toArray());
}
Chart loop(Supplier<Database> database, int... demands) {
    int[] sorted = IntStream.of(demands).sorted().distinct().toArray();
    double[] xs = IntStream.of(sorted).asDoubleStream().toArray(), goodput = upAndDown(database, sorted);
    double[] down = IntStream.range(0, xs.length).mapToDouble(i -> goodput[goodput.length - 1 - i]).toArray();
    var chart = Chart.of("Goodput on the way up, and on the way down").x("demand (requests per second)").y("goodput (per second)").yFrom(0)
            .subtitle("one run without faults; the last second of each step, which lasts 2 s on the way up and 7 s from the top on");
    for (int i = 1; i < xs.length; i++) {
        if (down[i] == 0 && down[i - 1] > 0) chart = chart.label((xs[i - 1] + xs[i]) / 2, down[i - 1] / 2, "↑ recovers");
    }
    return rising(chart, xs, goodput).line("← demand falling", xs, down)
            .paperAt("hidden capacity", 150).paperAt("advertised capacity", 300);
}

// %%
var thereAndBack = loop(() -> new Bounded(330), 100, 140, 160, 220, 295, 360);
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
// ## 4 · What backoff can and cannot do
//
// The usual advice is **exponential backoff**: double the pause after each failure, up to a cap. Marc Brooker tested it on clients that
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

// %% jupyter={"source_hidden": true}
// Helpers: contend(clients, backoff), a run until each client has written once; contention(clients…), the chart
Run<?> contend(int clients, Backoff backoff) {
    return cluster(1, Row::new).with(clients, () -> new Writer(backoff)).latency(Distribution.logNormal(ms(10), 0.2))
            .withoutFields().events(5_000_000).seed(1).run();
}
Chart contention(int... clients) {
    int[] sizes = IntStream.of(clients).sorted().distinct().toArray();
    var chart = Chart.of("Writes attempted until every client has succeeded").x("contending clients").y("writes attempted").yFrom(0)
            .subtitle("Brooker's experiment; messages take about 10 ms; one run per point; the numbers are for the last point");
    for (Backoff backoff : Backoff.values()) {
        var runs = IntStream.of(sizes).mapToObj(size -> contend(size, backoff)).toList();
        String name = backoff.name().toLowerCase().replace('_', ' ');
        chart.line(name, IntStream.of(sizes).asDoubleStream().toArray(), runs.stream().mapToDouble(run -> run.sent("Write")).toArray())
                .number(name, "%,d in %.1f s".formatted(runs.getLast().sent("Write"), runs.getLast().trace().end() / 1e9));
    }
    return chart;
}

// %%
var contended = contention(10, 25, 50, 100);       // numbers of clients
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
// Let's give our web server full jitter, with a generous ceiling of 4 s.

// %%
class Patient extends Web {
    Patient(int demand) { super(demand); }
    @Override Duration pause(int failures) {
        return random().delay(ms(0), seconds(2L << failures));
    }
}
var blip = seconds(2);
var patient = site(() -> new Patient(280), Database::new, blip, seconds(16));
rates(patient, blip)

// %% [markdown]
// The storm builds more slowly, but still settles at around 560 queries a second. The difference lies in where requests come from.
// Brooker's writers form a **closed loop**: there is a fixed number of them, and one that pauses sends nothing, so longer pauses mean less
// traffic. Our users form an **open loop**: new ones arrive however many are waiting. Each still causes two queries, and the retries
// postponed from this second are replaced by those postponed from earlier ones.
//
// **In an open loop, backoff only postpones retries.** That can bridge a short spike, but it cannot end a storm: the pause does not appear
// in our inequality.
//
// ## 5 · Cut the loop at the server
//
// The database could give up some queries to save the rest, which is called **load shedding**. It can turn them away on arrival, as
// `Bounded` does: that is **admission control**. It can drop those whose deadline is too close. Or it can leave the old ones waiting and
// serve the newest first (*last in, first out*, or **LIFO**).

// %%
class Punctual extends Database {
    @Override Done next() {
        Duration soon = now().plusMillis(10);      // time to execute it and reply
        Done job = queue.pollFirst();
        while (job != null && job.query().deadline().compareTo(soon) < 0) {
            job = queue.pollFirst();
        }
        return job;
    }
}
class NewestFirst extends Database {
    @Override Done next() { return queue.pollLast(); }
}

// %% jupyter={"source_hidden": true}
// Helpers: remedy(retry, database), 20 s with an outage of 2 s; compare(runs), the chart
Run<?> remedy(boolean retry, Supplier<Database> database) {
    return site(() -> new Web(280) {{ if (!retry) attempts = 1; }}, database, seconds(2), seconds(20));
}
Chart compare(Map<String, Run<?>> runs) {
    var chart = Chart.of("Average goodput in the 15 seconds after the network is repaired").y("replies in time (per second)")
            .subtitle("280 requests a second, and an outage of 2 s");
    return chart.bars("goodput", runs.keySet().toArray(String[]::new), runs.values().stream()
            .mapToDouble(run -> Math.round(Arrays.stream(perSecond(run, "inTime")).skip(5).average().orElse(0))).toArray());
}

// %%
var remedies = new LinkedHashMap<String, Run<?>>();
remedies.put("no retries", remedy(false, Database::new));      // retry?, database
for (int limit : List.of(600, 150)) {
    remedies.put("queue of " + limit, remedy(true, () -> new Bounded(limit)));
}
remedies.put("deadlines", remedy(true, Punctual::new));
remedies.put("LIFO", remedy(true, NewestFirst::new));
compare(remedies)

// %% [markdown]
// - **Without retries** the system heals, but slowly. The backlog shrinks by 20 a second, so replies stay late for about 14 s.
// - **A bound helps only if a full queue is served within the timeout.** A queue of 600 takes 2 s, so everything that it admits is wasted.
//   A queue of 150 takes half a second, as long as the database keeps its speed.
// - **Deadlines** need no such guess, but they do need a margin. *Try it:* change the 10 ms to 0. The database then picks queries that
//   are just about to expire, and finishes them just too late.
// - **LIFO** serves fresh queries while their clients are waiting, and starves the old ones.
//
// Here is the miniature again, with LIFO. Expired queries still fill the queue, but fresh ones overtake them.

// %%
queueOf(miniature(NewestFirst::new))

// %% [markdown]
// The short queue, deadlines and LIFO work for one reason: nearly all the capacity goes into replies that arrive in time.
// Each of those finishes a request, and 300 a second is more than the demand, so the site catches up. But our database drops queries for
// free. A real one must receive and parse them first, so a large enough storm still overwhelms it. The clients have to help.
//
// ## 6 · Cut the loop at the client
//
// **Retry at one layer only.** If a browser, a front end and a back end each make four attempts, one click can become 4 × 4 × 4 = 64
// queries. Let one layer retry, and have the others pass the failure up. Pass the remaining time *down* with each call, so that every layer
// knows when to stop; this is *deadline propagation*.
//
// **Limit retries across requests.** A limit per request still multiplies the traffic when everything fails. A **retry budget** limits a
// client's retries to a share of all its traffic. At 10%, the factor in our inequality falls from 2 to 1.1, and the hidden capacity rises
// from 150 to 272. Rare failures are still hidden, because they fit in the budget. One form is a **token bucket**: a counter with a
// ceiling, to which successes add and from which retries take. When nothing succeeds, retries stop altogether.
//
// **Stop calling.** A **circuit breaker** watches recent calls. If too many fail, it *opens*, and fails further calls immediately, even
// first attempts. Later it lets a few trial calls through.

// %% jupyter={"source_hidden": true}
// Drawing: the states of a circuit breaker
StateGraph.from("closed", (String state) -> new TreeMap<>(switch (state) {
    case "closed" -> Map.of("many failures", "open");
    case "open" -> Map.of("after a pause", "half-open");
    default -> Map.of("trials succeed", "closed", "a trial fails", "open");
})).label(state -> state).title("A circuit breaker must find its way back")
        .subtitle("as in an electric circuit, calls flow while it is closed")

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
// Bronson and others add this advice:
//
// - **Give retries a lower priority,** so that first attempts succeed and need none.
// - **Watch a characteristic metric,** one that the trigger raises and only recovery lowers, such as queueing delay. If even its *minimum*
//   over a window is high, the queue never empties, so this is no passing burst.
// - **Measure the hidden capacity:** apply a trigger under load, remove it, and see whether the system recovers. A loop's strength depends
//   on scale, so a small test may never show it.
// - **Distrust savings on the ordinary day.** A better hit rate tempts you to shrink the database, which lowers the hidden capacity.

// %% [markdown]
// ## 7 · Your turn: a retry budget and an admission rule (25 min)
//
// Write a policy that hides rare failures without feeding an overload. A client and a server each get their own object of your class, and
// it may keep state in fields. All times are in milliseconds.
//
// **The client** calls `succeeded()` when an attempt succeeds, and `failed(attempt, random)` when one times out or is refused. `attempt`
// counts from 1 within each request, and `random` is a fresh number from 0 up to 1. Return the pause before the retry, from 0 to 1,000, or
// `GIVE_UP`. A request gets **at most three attempts**, including the first. For rules 1 to 3, one request ends before the next begins.
//
// 1. **Hide rare failures.** After 200 or more successes in a row, 10 of the next 250 requests fail at the first attempt, singly or two in
//    a row. Retry at least 9 of them. This also applies if an outage of up to 1,000 requests came before the 200 successes.
// 2. **Keep a budget.** Whichever attempts fail, any *n* requests in a row get at most 20 + *n* / 5 retries in total.
// 3. **Spread the retries.** Of the pauses after attempt 1, at most half may fall within any range of 10 ms; likewise after attempt 2.
//    This must hold during outages, too. Spreading them evenly over 100 ms is ample.
//
// **The server** calls `admit(ahead, serviceTime, timeLeft)` when a query arrives. It serves one query at a time, in order, and must first
// finish `ahead` others (0 to 10,000). Each of them, and the new one, takes `serviceTime` (1 to 1,000). The new query's deadline is
// `timeLeft` away, which is negative if it has passed. All three can differ from call to call. Refusals and messages take no time.
//
// 4. **Do only useful work.** Refuse a query that would finish after its deadline. Admit one that would finish within half of `timeLeft`.
//    In between, you choose.
//
// **Together,** they face 80 requests a second, which overlap, with a service time of 10 and a timeout of 1,000. The network holds back all
// queries for 5 s, and then delivers them.
//
// 5. **Recover.** At least 90% of the requests that begin 2 to 5 s after the repair must succeed.
//
// Before you start: what should earn the right to retry? What happens to that right during a week without failures? And why might rule 5
// fail even with a client that never retries?

// %%
class MyPolicy implements OverloadPolicy {
    int savings;                                   // change or add fields as you like

    @Override public void succeeded() {
        // BEGIN SOLUTION
        savings = Math.min(100, savings + 1);      // in tenths of a retry
        // END SOLUTION
    }
    @Override public long failed(int attempt, double random) {
        // BEGIN SOLUTION
        if (attempt >= 3 || savings < 10) return GIVE_UP;
        savings -= 10;
        return (long) (random * (100 << attempt));
        // END SOLUTION
    }
    @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
        // BEGIN SOLUTION
        return (ahead + 1) * serviceTime <= timeLeft;
        // END SOLUTION
    }
}

// %%
grade("19b-retry-budget", MyPolicy.class)

// %% [markdown]
// <details><summary>Answers to the design questions</summary>
//
// Successes are a good currency, because they dry up when the server is in trouble: a tenth of a retry for each will do. Savings need a
// ceiling, or a quiet week pays for a storm. And even without retries, the outage leaves 400 queries, most of them expired. A server that
// executes them all has only 20 a second to spare, so it stays late for about 15 s.
// </details>

// %% [markdown]
// ## The readings
//
// - N. Bronson, A. Aghayev, A. Charapko, T. Zhu,
//   [*Metastable Failures in Distributed Systems*](https://sigops.org/s/conferences/hotos/2021/papers/hotos21-s11-bronson.pdf), HotOS 2021.
//   Our storm is its §2.1. The paper describes the example in words; the queue that makes our database slow is our choice.
// - M. Brooker, [*Exponential Backoff And Jitter*](https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/), 2015. We use
//   his simulator's pauses, with log-normal instead of normal delays. He also tries *decorrelated jitter*, which draws up to three times
//   the previous pause. Full jitter needs less work than that, but slightly more time.
//
// ## Five questions
//
// 1. A service has a capacity of 900 queries a second, and its clients make up to three attempts. What is its hidden capacity?
// 2. During the storm of section 1, you add 50% more capacity. Does it end?
// 3. A report says: "Root cause: a faulty switch. Action: replaced it." What is missing?
// 4. Twenty workers each fetch a job, finish it and fetch the next. Does backoff relieve their server?
// 5. Our web server gets a budget of one retry per ten *requests*. Is a demand of 280 now stable?
//
// <details><summary>Short answers</summary>
//
// 1. 300 requests a second.
// 2. No. 450 is still less than 560, so the queue keeps growing.
// 3. The sustaining effect. The switch was only the trigger, and the next one will have the same result.
// 4. Yes. They form a closed loop, so a worker that pauses also delays its later requests.
// 5. No: 280 × 1.1 = 308. A budget that only *successes* refill does better, because it allows no more retries once goodput is zero.
// </details>
//
// ## Words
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
// ## Further
//
// - Give `Web` your `MyPolicy`, and repeat section 1. How long does recovery take with only the client's half?
// - Make `Bounded` spend 1 ms on each query that it drops. At what demand does a queue of 150 stop helping?
// - L. Huang and others, [*Metastable Failures in the Wild*](https://www.usenix.org/system/files/osdi22-huang-lexiang.pdf), OSDI 2022,
//   studies 22 such failures at 11 organizations.
// - With several servers, you also have to choose one: [19c · Load balancing](19c-load-balancing.ipynb).
// - When you are ready to be on call, try incidents [81](../7-incident-room/81-failing-requests.ipynb) and
//   [82](../7-incident-room/82-app-will-not-load.ipynb).

// %% tags=["check"]
{
    assert atEnd(storm, "sent") == 560 && atEnd(storm, "replies") == 300 && atEnd(storm, "inTime") == 0 : rates(storm, outage).text();
    assert perSecond(storm, "inTime").length == 30 && perSecond(storm, "inTime")[1] == 280 : "healthy at first";
    assert Arrays.stream(perSecond(storm, "inTime")).skip(4).sum() == 0 : "no goodput after the repair";
    assert smallStorm.node(0) instanceof Web small && small.inTime == 12 && small.replies > 40 : "the storm in miniature";
    assert miniature(NewestFirst::new).node(0) instanceof Web lifo && lifo.inTime > 0.85 * lifo.replies : "LIFO in miniature";
    var below = afterOutage(280, 950);
    assert below.node(0) instanceof Web web && web.sent == web.requests && web.inTime == web.replies : "950 ms are harmless";
    assert atEnd(afterOutage(280, 1050), "inTime") == 0 && atEnd(afterOutage(200, 1050), "inTime") >= 199 : "the edge, and headroom";
    double[] steps = upAndDown(() -> new Bounded(330), 100, 140, 160, 220, 295, 360);
    double[] expected = {100, 140, 160, 220, 295, 0, 0, 0, 0, 140, 100};
    assert IntStream.range(0, 11).allMatch(i -> Math.abs(steps[i] - expected[i]) <= 2) : Arrays.toString(steps);
    assert atEnd(site(() -> new Web(320), () -> new Bounded(330), ms(0), seconds(22)), "inTime") == 0 : "a cliff, not a slope";

    Run<?> none = contend(100, Backoff.NONE), plain = contend(100, Backoff.EXPONENTIAL), full = contend(100, Backoff.FULL_JITTER);
    assert 2 * full.sent("Write") < plain.sent("Write") && plain.sent("Write") > 0.7 * none.sent("Write") : contended.text();
    Run<?> half = contend(50, Backoff.NONE);
    assert none.sent("Write") > 3 * half.sent("Write") : "about quadratic";
    assert Math.abs((double) none.trace().end() / half.trace().end() - 2) < 0.4 : "about linear";
    assert none.trace().end() < full.trace().end() && 5 * full.trace().end() < plain.trace().end() : contended.text();
    assert Math.abs(atEnd(patient, "sent") - 560) < 35 && atEnd(patient, "inTime") == 0 : atEnd(patient, "sent");

    // Whole seconds from the repair until goodput stays above 90% of the demand.
    ToIntFunction<String> recovery = name -> {
        double[] goodput = perSecond(remedies.get(name), "inTime");
        return IntStream.range(5, goodput.length).filter(i -> goodput[i] < 252).max().orElse(4) - 4;
    };
    assert recovery.applyAsInt("no retries") == 14 && atEnd(remedies.get("queue of 600"), "inTime") == 0 : "slowly, and never";
    for (String cure : List.of("queue of 150", "deadlines", "LIFO")) assert recovery.applyAsInt(cure) <= 1 : cure;
    Supplier<Database> noMargin = () -> new Database() {
        @Override Done next() {
            while (!queue.isEmpty() && queue.peek().query().deadline().compareTo(now()) < 0) queue.poll();
            return queue.poll();
        }
    };
    assert atEnd(site(() -> new Web(280), noMargin, seconds(2), seconds(10)), "inTime") < 30 : "no margin";
}

// %% tags=["check"] without="RULE 1"
{
    assert atEnd(afterOutage(280, 1050), "inTime") >= 280 : "without retries there is no storm";
}

// %% tags=["check"] without="RULE 2"
{
    assert contend(25, Backoff.FULL_JITTER).sent("Write") == contend(25, Backoff.EXPONENTIAL).sent("Write") : "jitter was the difference";
}
