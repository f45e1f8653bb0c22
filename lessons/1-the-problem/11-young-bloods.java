// %% [markdown]
// # 11 · Notes for young bloods
//
// | | |
// |---|---|
// | **Time** | core 65 min: sections 1 to 6 with the exercise · the readings 180 min; Hodges's post (15 min) is enough for the next lessons |
// | **Needs** | lesson 00: how a cell runs |
// | **You can then** | measure a service the way its users experience it; explain what happens when requests arrive faster than they are served; make a back-of-the-envelope estimate of what a design costs; say what must never happen and what must eventually happen |
// | **Its model** | *network:* delays · *processes:* occasionally slow; do not crash, except where a section says so |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.latency.*;
import distsys.run.Distribution;

lesson("11-young-bloods", "0.1")

// %% [markdown]
// ## 1 · "It takes 30 ms"
//
// A team reports that its service responds in 30 ms. That figure is the rounded mean of 10,000 response times, and it is perfectly true.
// But what do the service's users see?

// %%
var service = Distribution.mixture(0.98, exponential(ms(1), ms(9)), exponential(ms(500), ms(500)));

double[] answers(Distribution times, int n) {
    var draws = distsys.model.Keyed.stream(1, 2, 3);
    return IntStream.range(0, n).mapToDouble(i -> times.nanos(draws.nextLong()) / 1e6).toArray();
}
double[] seen = answers(service, 10_000);
double mean = Arrays.stream(seen).average().getAsDouble();

System.out.printf("mean %.0f ms, median %.0f ms%n", mean, Arrays.stream(seen).sorted().skip(5_000).findFirst().getAsDouble());
Chart.tail("One request in fifty takes more than half a second").subtitle("10,000 requests").y("response time (ms)").yFrom(0).tail("requests", seen)

// %% [markdown]
// The mean describes almost none of these requests: half of them are answered within 7 ms, and one in fifty takes a second or so. If a page
// calls this service thirty times, almost half of all page loads include a slow response. That is why engineers use **percentiles**. For
// example, *p99* is the time within which 99 of 100 requests are answered. This lesson follows Jeff Hodges's notes for new engineers
// ("young bloods"), which sum it up in one line: "Use percentiles, not averages."
//
// ## 2 · Predict
//
// There are ten servers. Nine of them respond in 10 ms on average. The tenth is struggling and takes fifty times as long.

// %%
var question = "Each server reports its p99, and someone averages the ten numbers. How does the average compare with the p99 of all requests together?";
predict(question, "", "it is the same", "it is far too low", "it is far too high")

// %%
double p99(double... times) { return Arrays.stream(times).sorted().toArray()[(int) Math.ceil(0.99 * times.length) - 1]; }

var healthy = exponential(ms(1), ms(9));
var ill = exponential(ms(50), ms(450));
double[][] servers = IntStream.range(0, 10).mapToObj(i -> answers(i == 0 ? ill : healthy, 10_000)).toArray(double[][]::new);
double meanOfAll = Arrays.stream(servers).mapToDouble(times -> p99(times)).average().getAsDouble();
double together = p99(Arrays.stream(servers).flatMapToDouble(Arrays::stream).toArray());

assert together > 3 * meanOfAll;
System.out.printf("mean of the ten p99s: %.0f ms; p99 of all requests: %.0f ms%n", meanOfAll, together);
reveal(question, "it is far too low")

// %% [markdown]
// You cannot combine percentiles by adding or averaging them. Use a *histogram* instead: it counts how many response times fall into each
// range, or *bucket*, and counts from different servers can simply be added. You will write a histogram in section 6.
//
// ## 3 · A load test that misses the pauses
//
// Now we measure a server that freezes for one second in every ten. A test program sends a request, waits for the response, records how
// long it took, and then sends the next request. Real users do not wait for each other, so we also simulate users who send a new request
// every 20 ms, no matter what.

// %%
class Server extends Node<Object> {
    @Override protected void receive(NodeId from, Object message) { send(from, message); }
}
class Tester extends Node<Object> {
    record Ask(long at) {}
    final boolean waits;
    final List<Double> times = new ArrayList<>();

    Tester(boolean waits) { this.waits = waits; }

    void ask() {
        send(members().getFirst(), new Ask(now().toNanos()));
        if (!waits) after(ms(20), "next");
    }
    @Override protected void start() { ask(); }
    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Ask(long at)) times.add((now().toNanos() - at) / 1e6);
        if (message.equals("next")) ask();
        else if (waits) after(ms(10), "next");
    }
}
double[] measured(boolean waits) {
    Cluster<Node<?>> all = cluster(1, Server::new).with(1, () -> new Tester(waits)).latency(constant(ms(2)));
    for (int i = 1; i < 10; i++) all = all.fault(new distsys.run.Fault.Pause(seconds(10 * i), seconds(10 * i + 1), 0));
    return ((Tester) all.withoutFields().run(seconds(100)).node(1)).times.stream().mapToDouble(t -> t).toArray();
}
double[] tester = measured(true), users = measured(false);

assert p99(tester) < 10 && p99(users) > 500;
System.out.println("p99 for the test program: %.0f ms; for the users: %.0f ms".formatted(p99(tester), p99(users)))

// %% [markdown]
// Each pause delayed just one of the test program's requests, but fifty of the users' requests. A load test that sends fewer requests while
// the server is slow suffers from *coordinated omission*, and many load-testing tools have this flaw.
//
// ## 4 · A queue without a limit
//
// A request arrives every 8 ms, and each takes 10 ms to serve. The queue grows by 25 requests a second, forever, unless the server turns
// some requests away. Refusing requests in this way is called **load shedding**. We compare two servers: one accepts every request, and the
// other refuses new requests whenever ten are waiting.

// %%
class Counter extends Node<Object> {
    final int room;
    int waiting, refused;
    boolean busy;

    Counter(int room) { this.room = room; }

    @Override protected void start() { after(ms(8), "customer"); }
    @Override protected void receive(NodeId from, Object message) {
        if (message.equals("customer")) {
            after(ms(8), "customer");
            if (waiting < room) waiting++; else refused++;
        } else busy = false;
        if (!busy && waiting > 0) { waiting--; busy = true; after(ms(10), "done"); }
    }
}
var queues = chart("A server that accepts everything gets slower and slower").subtitle("a request every 8 ms, each takes 10 ms").x("time (s)").y("requests waiting").yFrom(0);
for (int room : new int[] {1_000_000, 10}) {
    var waiting = cluster(1, () -> new Counter(room)).probe("waiting", ms(100), nodes -> nodes.getFirst().waiting).run(seconds(20)).series("waiting");
    queues.line(room == 10 ? "sheds load at ten" : "accepts everything", Arrays.stream(waiting.times()).mapToDouble(t -> t / 1e9).toArray(), waiting.values());
}
queues

// %% [markdown]
// Both servers do the same amount of work: a hundred requests a second. The one that sheds load answers within 0.11 s and refuses a fifth
// of the requests. The other refuses none, and after a minute a new request has to wait 15 s. By then the user who sent it has given up.
//
// ## 5 · On the back of an envelope
//
// How many writes a second are possible if two out of three servers must agree on each write before the next one starts? That depends on
// how far apart the servers are.

// %%
class Agreeing extends Node<Object> {
    record Ask(int round) {}
    record Yes(int round) {}
    int round;

    @Override protected void start() { if (id().index() == 0) broadcast(new Ask(round)); }
    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Ask(int n)) send(from, new Yes(n));
        if (message instanceof Yes(int n) && n == round) broadcast(new Ask(++round));       // the second yes comes too late, and is not needed
    }
}
System.out.printf("%-26s%12s%12s%n", "agreements a second", "estimated", "measured");
for (double apart : new double[] {0.1, 1, 35}) {                            // ms, one way: same room, same city, different regions
    int rounds = cluster(3, Agreeing::new).latency(constant(micros((long) (1_000 * apart)))).withoutFields().run(seconds(2)).node(0).round;
    assert Math.abs(rounds / 2.0 - 500 / apart) <= 1;
    System.out.printf("servers %4.1f ms apart%17.0f%12.0f%n", apart, 500 / apart, rounds / 2.0);
}

// %% [markdown]
// Only the round-trip time matters: to get the rate, divide 1,000 ms by twice the one-way delay. A back-of-the-envelope estimate like this
// tells you whether a design can work at all, before anyone has written any code. A system that needs a thousand agreements a second across
// regions must run seventy of them concurrently, because each takes 70 ms.
//
// What do we gain by waiting for a second server? In the next experiment one server, the *primary*, accepts writes and crashes after 1 s.
// In one version, it acknowledges a write only when another server has a copy. In the other, it acknowledges the write immediately and
// forwards it to the other server a millisecond later.

// %%
class Primary extends Node<Object> {
    record Write(int n) {}
    record Later(int n) {}
    record Copy(int n) {}
    final boolean waits;                                                    // for the copy, before it acknowledges
    int copied;

    Primary(boolean waits) { this.waits = waits; }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Write(int n) when waits -> send(members().get(1), new Copy(n));
            case Write(int n) -> { send(from, n); after(ms(1), new Later(n)); }
            case Later(int n) -> send(members().get(1), new Copy(n));
            case Copy(int n) when id().index() == 1 -> { copied = n; send(from, new Copy(n)); }
            case Copy(int n) -> { if (waits) send(members().get(2), n); }
            default -> { }
        }
    }
}
class Author extends Node<Object> {
    int confirmed;
    @Override protected void start() { send(members().getFirst(), new Primary.Write(1)); }
    @Override protected void receive(NodeId from, Object n) { confirmed = (Integer) n; send(from, new Primary.Write(confirmed + 1)); }
}
for (boolean waits : new boolean[] {true, false}) {
    var runs = cluster(2, () -> new Primary(waits)).with(1, Author::new).latency(exponential(ms(1), ms(2))).fifo().crash(0, seconds(1)).seeds(1, 1_000)
        .measure("writes", run -> ((Author) run.node(2)).confirmed).measure("lost", run -> ((Author) run.node(2)).confirmed > ((Primary) run.node(1)).copied ? 1 : 0);
    double lost = Arrays.stream(runs.values("lost")).sum();
    assert waits ? lost == 0 : lost > 50;
    System.out.printf("%-26s%4.0f writes a second; an acknowledged write is lost in %.0f of 1,000 crashes%n", waits ? "waits for the copy:" : "acknowledges immediately:", Arrays.stream(runs.values("writes")).average().getAsDouble(), lost);
}

// %% [markdown]
// Here is a single write to a primary that acknowledges immediately.

// %%
var hasty = cluster(2, () -> new Primary(false)).names("primary", "backup")
    .client("Ann", ann -> ann.tell(ann.node(0), new Primary.Write(1))).latency(constant(ms(2))).run();
boolean kept(Run<Node<?>> run) {
    boolean acknowledged = run.trace().ofKind(Kind.DELIVER).stream().anyMatch(e -> e.node().name().equals("Ann"));
    return !acknowledged || ((Primary) run.node(1)).copied == 1;
}
assert kept(hasty.crashing("primary", ms(1), null)) && kept(hasty.crashing("primary", ms(4), null));
assert kept(hasty) && !kept(hasty.crashingAfter(5, null));                  // 5: the acknowledgement
hasty.touch().title("When is the worst moment for the primary to crash?").check("an acknowledged write is on the backup", run -> kept(run))

// %% [markdown]
// The worst moment is between the acknowledgement and the copy. Any earlier, and Ann is promised nothing; any later, and the copy is sent.
//
// Mikito Takada's book (see the readings) calls it *synchronous* replication if the primary waits for the copy, and *asynchronous* if it
// does not. Lesson 59 compares the guarantees of twelve data stores.
//
// ## 6 · Your turn: histograms that can be merged (30 min)
//
// `MyTimings` records a server's response times in a histogram, which takes little memory and can be merged with other servers' histograms.
//
// | method | meaning |
// |---|---|
// | `answered(millis)` | a request was answered after this many milliseconds, between 0.1 and 100,000 |
// | `givenUp()` | the client gave up on a request. This request counts as slower than every request that was answered |
// | `counts()` | returns the histogram for another server to merge, as at most 500 pairs of numbers, including any counts merged in with `add` |
// | `add(counts)` | adds the counts that another server has reported |
// | `percentile(percent)` | the time within which this percentage (99.9, for example) of the requests was answered, accurate to within 5%; `Double.POSITIVE_INFINITY` if the percentile falls on a request that the client gave up on |
//
// **Before you write any code:** which is better, 500 buckets of one millisecond each, or buckets that get progressively wider? Consider
// response times of 0.3 ms and of 30 s.

// %%
class MyTimings implements Timings {
    final TreeMap<Integer, Long> counts = new TreeMap<>();                  // by class of times

    @Override public void answered(double millis) {
        // BEGIN SOLUTION
        counts.merge((int) Math.floor(Math.log(millis) / Math.log(1.04)), 1L, Long::sum);
        // END SOLUTION
    }

    @Override public void givenUp() {
        // BEGIN SOLUTION
        counts.merge(Integer.MAX_VALUE, 1L, Long::sum);
        // END SOLUTION
    }

    @Override public Map<Integer, Long> counts() { return counts; }

    @Override public void add(Map<Integer, Long> more) {
        // BEGIN SOLUTION
        more.forEach((kind, count) -> counts.merge(kind, count, Long::sum));
        // END SOLUTION
    }

    @Override public double percentile(double percent) {
        // BEGIN SOLUTION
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
// <details><summary>Our answers</summary>
//
// Make each bucket a few per cent wider than the one before. A one-millisecond bucket is too coarse for 0.3 ms and far too fine for 30 s.
// Besides, 500 such buckets cover only half a second.
// </details>
//
// ## 7 · Safety and liveness: never and eventually
//
// What does it mean for a system to be correct? There are two kinds of answer.
//
// - A **safety** property says what *never* happens. If the property is violated, you can point to the moment of the violation.
// - A **liveness** property says what *eventually* happens. You can never point to a moment and say that the property has been violated,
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
// ## The readings
//
// - Jeff Hodges,
//   [*Notes on Distributed Systems for Young Bloods*](https://www.somethingsimilar.com/2013/01/14/notes-on-distributed-systems-for-young-bloods/), 2013.
//   15 minutes. What he calls *backpressure* includes refusing requests; in this course, backpressure means making the sender wait.
// - Mikito Takada, [*Distributed Systems for Fun and Profit*](http://book.mixu.net/distsys/single-page.html), 2013, a short book. 150 minutes.
// - Kyle Kingsbury, [*An Introduction to Distributed Systems*](https://github.com/aphyr/distsys-class), the outline of his course. 15 minutes. His [talks](http://jepsen.io/talks) show how real databases lose data.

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

// %% [markdown] tags=["written:11-unit"]
// **The problem: why are distributed systems challenging to build correctly?** Answer in at most 120 words. Use two numbers that you have measured in this unit.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// First, one part can fail while the others keep running, and no node can tell *failed* from *slow*: one request in fifty took over half a
// second, although nothing had failed. Second, nodes share no common *now*: the order in which you see events is only one of many possible
// orders. Third, failures depend on timing. An acknowledged write was lost only if the primary crashed before forwarding it. That happened
// in about one crash in seven, so a single manual test will probably miss it. What goes wrong once in a thousand runs goes wrong for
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
// ## Eight questions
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
// 1. The p99: one page load in four includes a call that is at least that slow. · 2. It sends fewer requests while the server is slow. · 3. Only a user who is willing to wait ten seconds. · 4. About 12, because each write takes a round trip of 80 ms. · 5. Liveness. · 6. It is somewhere between the smallest and the largest of the ten values. · 7. A safety violation, because a single moment in the run proves it. · 8. The note on feature flags. A flag lets you undo a mistake in seconds, without a new release.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | percentile | the value that a given percentage of all values do not exceed; *p99* is the 99th |
//
// ## Further
//
// - In section 3, run ten test programs instead of one, each waiting for its own responses. Does their p99 come closer to the users' p99?
// - Change `Counter` in section 4 so that a request arrives every 11 ms. Which of the two servers has the longer queue now?
