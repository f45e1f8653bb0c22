// %% [markdown]
// # 52 · CAP and PACELC
//
// | | |
// |---|---|
// | **Time** | core 70 min: sections 1 to 5 with the exercise · the readings 90 min |
// | **Needs** | lesson 50: what a consistency model is; the CAP theorem, from lesson 01 or the summary in section 1 |
// | **You can then** | explain why most databases are neither CP nor AP; measure a store's latency on a healthy network, and what it refuses during a partition; place a store in one of PACELC's four quadrants |
// | **Its model** | *network:* delays, distances, and a partition where a section says so · *processes:* do not crash · *clocks:* agree |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.store.*;
import distsys.algo.store.Customer.Habit;
import distsys.judge.check.Verdict;
import distsys.judge.check.map.ModelMap;
import distsys.judge.check.txn.Model;
import distsys.trace.History;

lesson("52-cap-and-pacelc", "0.1")

// %% [markdown]
// ## 1 · Neither CP nor AP
//
// A database has a primary and two replicas: the primary takes the writes, and every replica answers reads. This setup is common. Databases
// are often labelled *CP* or *AP*, after the CAP theorem. Which label fits this one?
//
// The CAP theorem says that no store can guarantee both *C* and *A* during a network partition, the *P*. The theorem defines these terms
// precisely. *C* is linearizability: every read sees the latest write. *A* is availability: every server that is up answers every request,
// even during a partition. A store is CP if it preserves C through a partition, and AP if it preserves A.

// %%
record Seen(History history, List<Asked> asked) {}

/** Three regions, each with a server and its client. If {@code cut} is true, a partition isolates region 1 from 200 ms to 600 ms. */
Seen watch(Supplier<? extends Node<?>> server, int farMillis, boolean cut, int questions, long seed) {
    var recorder = History.recorder();
    var far = ms(farMillis);
    var all = cluster(3, (Supplier<Node<?>>) server::get).with(3, () -> new Customer(recorder, Habit.REGISTERS, 3, questions)).seed(seed)
            .latency(uniform(micros(500), micros(1_500))).distances(new java.time.Duration[][] {{ms(0), far, far}, {far, ms(0), far}, {far, far, ms(0)}}, 0, 1, 2, 0, 1, 2);
    if (cut) all = all.partition(ms(200), ms(600), 1, 4);
    var asked = all.until(seconds(10)).seeds(seed, seed).map(run -> Asked.of(run.trace())).getFirst();
    return new Seen(recorder.history(), asked);
}

var replicated = watch(() -> new PrimaryBackup(3), 10, true, 15, 1);
boolean answersAll = replicated.asked().stream().allMatch(a -> a.took() != null);
Verdict latest = ModelMap.of(replicated.history()).verdict(Model.LINEARIZABLE);

System.out.println("every read sees the latest write: " + (latest == Verdict.PASS ? "yes" : "no"));
System.out.println("every request is answered:        " + (answersAll ? "yes" : "no"));
assert latest == Verdict.FAIL && !answersAll;

// %% [markdown]
// The database is neither CP nor AP. Its replicas return stale values, so it does not provide C. It does not provide A either, because a
// replica that is cut off cannot forward writes to the primary. Of the theorem's three letters, only *P* applies to this database, and that
// is not a design flaw.

// %%
var healthy = cluster(3, () -> new PrimaryBackup(3)).names("primary", "replica1", "replica2").latency(constant(ms(5))).client("Ann", c -> {
    c.call(c.node(0), new Ask(1, List.of(Step.write("x", 1))), seconds(1));
    c.pause(ms(35));
    c.log("reads " + ((Answer) c.call(c.node(1), new Ask(2, List.of(Step.read("x"))), seconds(1))).steps().getFirst().value());
    c.tell(c.node(1), new Ask(3, List.of(Step.write("x", 2))));
}).run(ms(200));
boolean keepsC(Run<?> r) { return !r.logBook().toString().contains("reads null"); }
boolean keepsA(Run<?> r) { return r.trace().ofKind(Kind.DELIVER).stream().filter(e -> e.node().name().equals("Ann")).count() >= 3; }

assert keepsC(healthy) && keepsA(healthy) && !keepsC(healthy.losing(13)) && !keepsA(healthy.losing(32));
healthy.touch().title("Which lost message between two servers breaks C, and which breaks A?").hide("Wake", "Tick").between(ms(0), ms(75))
        .check("C: the read sees the latest write", r -> keepsC(r)).check("A: every request is answered", r -> keepsA(r))

// %% [markdown]
// Without the first `Ship` to replica1, Ann reads a stale value. Without the `PassedOn`, her second write is never answered.
//
// ## 2 · Predict
//
// We compare five stores, each with three servers. The servers are in three regions, with one client per region, and a partition isolates
// region 1 for 400 ms.
//
// | store | what it does |
// |---|---|
// | single copy | one server has the data; the others forward requests to it |
// | quorum | every write and every read needs a majority, and a read writes back what it returns |
// | ordered writes | one server puts all writes in order; the nearest server answers reads |
// | primary and replicas | the database from section 1 |
// | last writer wins | every server answers on its own, and tells the others later |

// %%
var question = "How many of the five are CP or AP?";
predict(question, "", "1", "3", "5")

// %%
var stores = new LinkedHashMap<String, Supplier<Node<?>>>();
stores.put("single copy", SingleCopy::new);
stores.put("quorum", () -> new Quorum(3, true));
stores.put("ordered writes", () -> new Ordered(3));
stores.put("primary and replicas", () -> new PrimaryBackup(3));
stores.put("last writer wins", () -> new LastWriter(3));

var models = List.of(Model.LINEARIZABLE, Model.SEQUENTIAL, Model.CAUSAL, Model.READ_YOUR_WRITES);

/** The percentage of reads, or of writes, that the client in region 1 sent during the partition and that were answered. */
long answered(List<Asked> asked, boolean reads) {
    var cutOff = asked.stream().filter(a -> a.client().index() == 4 && a.read() == reads && a.at().toMillis() >= 200 && a.at().toMillis() < 600).toList();
    return 100 * cutOff.stream().filter(a -> a.took() != null).count() / Math.max(1, cutOff.size());
}

int[] seeds = IntStream.rangeClosed(1, 12).toArray();
var broken = new LinkedHashMap<String, List<Long>>();
var open = new LinkedHashMap<String, long[]>();
stores.forEach((name, store) -> {
    var runs = IntStream.of(seeds).mapToObj(seed -> watch(store, 10, true, 15, seed)).toList();
    var maps = runs.stream().map(run -> ModelMap.of(run.history())).toList();
    broken.put(name, models.stream().map(m -> maps.stream().filter(map -> map.verdict(m) == Verdict.FAIL).count()).toList());
    var asked = runs.stream().flatMap(run -> run.asked().stream()).toList();
    open.put(name, new long[] {answered(asked, true), answered(asked, false)});
});

System.out.printf("%-22s%14s%12s%9s%18s%9s%9s%n", "violated, of 12 runs", "linearizable", "sequential", "causal", "read your writes", "reads", "writes");
broken.forEach((name, n) -> System.out.printf("%-22s%14d%12d%9d%18d%8d%%%8d%%%n", name, n.get(0), n.get(1), n.get(2), n.get(3), open.get(name)[0], open.get(name)[1]));

// %%
long cpOrAp = stores.keySet().stream().filter(name -> broken.get(name).getFirst() == 0 || open.get(name)[0] == 100 && open.get(name)[1] == 100).count();
reveal(question, "" + cpOrAp)

// %% [markdown]
// The two columns on the right show what share of the isolated client's requests were answered. The single-copy and quorum stores are CP:
// they stay linearizable, and that client gets no answer at all. The last-writer-wins store is AP: the client always gets an answer, though
// it may be stale. The other two stores are neither: the client reads stale values and cannot write.
//
// Such a store is good enough for many applications. Martin Kleppmann's advice is to stop calling databases CP or AP. Neither label
// describes a store that answers reads but refuses writes, or one that is linearizable for only some requests.
//
// ## 3 · Latency when there is no partition
//
// Partitions are rare, but distance slows down requests every day. We move the three regions apart and measure how long the client in region 1 waits.

// %%
double[] far = {0, 5, 10, 15, 20};                                          // ms, one way

double waits(Supplier<Node<?>> store, double farMillis, boolean reads) {
    return watch(store, (int) farMillis, false, 80, 1).asked().stream().filter(a -> a.client().index() == 4 && a.read() == reads && a.took() != null).mapToDouble(a -> a.took().toNanos() / 1e6).average().orElseThrow();
}

var slopes = new LinkedHashMap<String, double[]>();
var readTimes = chart("Distance does not slow down reads that the nearest server can answer").subtitle("client in region 1; three equidistant regions").x("one-way delay between regions (ms)").y("read latency (ms)").yFrom(0);
for (var store : stores.entrySet()) {
    double[] reads = Arrays.stream(far).map(d -> waits(store.getValue(), d, true)).toArray();
    slopes.put(store.getKey(), new double[] {(reads[4] - reads[0]) / 20, (waits(store.getValue(), 20, false) - waits(store.getValue(), 0, false)) / 20});
    readTimes = readTimes.line(store.getKey(), far, reads);
}
readTimes.label(10, 2, "three stores: 2 ms at any distance")

// %% [markdown]
// The slope of each line tells us how many one-way delays a read waits for. Kleppmann proposes classifying stores by this **delay
// sensitivity**: how strongly does the latency of their reads and writes depend on network delay? Attiya and Welch proved lower bounds on
// the latency of reads and writes. Under sequential consistency, either reads or writes must wait. Under linearizability both must wait if,
// as in real systems, clocks are imperfect and delays vary. With perfect clocks and a known maximum delay, either reads or writes could be
// immediate even under linearizability.

// %%
String times(double slope) { return "%.0f".formatted(Math.abs(slope)); }
String both(String name) { return times(slopes.get(name)[0]) + " and " + times(slopes.get(name)[1]); }

var sensitivity = comparison("How many one-way delays a read and a write wait for")
        .check(slopes.get("single copy")[0] > 1.8 && slopes.get("single copy")[1] > 1.8, "linearizable: both must wait", "both grow", both("single copy"), "single copy")
        .check(slopes.get("quorum")[0] > 3.8 && slopes.get("quorum")[1] > 3.8, "", "both grow", both("quorum"), "quorum: two rounds")
        .check(Math.abs(slopes.get("ordered writes")[0]) < 0.1 && slopes.get("ordered writes")[1] > 1.8, "sequential: one of the two must wait", "one grows", both("ordered writes"), "ordered writes; a store could instead have fast writes and slow reads")
        .check(Math.abs(slopes.get("last writer wins")[0]) < 0.1 && Math.abs(slopes.get("last writer wins")[1]) < 0.1, "causal: neither has to wait", "neither grows", both("last writer wins"), "last writer wins, which is only nearly causal: even with perfect clocks, a rare run violates causal consistency");

assert sensitivity.agrees();
sensitivity

// %% [markdown]
// A partition is just a very long delay. So for the client in the isolated region, operations with slope 0 carry on, and all the others
// hang, just as the table in section 2 shows.
//
// ## 4 · Four quadrants
//
// Daniel Abadi combined the two trade-offs in one acronym, **PACELC**: if there is a **P**artition, a store must choose between
// **A**vailability and **C**onsistency; **E**lse, it must choose between **L**atency and **C**onsistency. His 2012 paper classifies several
// systems in their default configurations:
//
// | | else latency | else consistency |
// |---|---|---|
// | **partition: available** | PA/EL: Dynamo, Cassandra, Riak | PA/EC: MongoDB |
// | **partition: consistent** | PC/EL: PNUTS | PC/EC: VoltDB, Megastore, Bigtable, HBase; Spanner came later |
//
// PNUTS, a store built at Yahoo, is the odd one out. Its *PC* does not mean that it is consistent during a partition, only that it gives up
// no *more* consistency than in normal operation. Likewise, *PA* describes a tendency, not availability in CAP's strict sense. MongoDB does
// refuse requests on the minority side of a partition, but in Abadi's view it gives up more consistency than availability.
//
// ## 5 · Your turn: which quadrant? (20 min)
//
// You see a store from the outside, as a list of requests. For each request, `at()` says when it was sent, and `took()` says how long the
// response took, or is `null` if none came. Both return a `Duration`. The network was partitioned from time `cut` to time `healed`; a
// request that was sent exactly at `cut` counts as sent during the partition. A round trip to another region takes at least `far`. Return a
// label such as `PA/EL`, made of two parts:
//
// - `PA` if every request that was sent during the partition was answered, otherwise `PC`;
// - `/EL` if the responses to all *other* requests took less than `far` on average, otherwise `/EC`.
//
// Some requests were sent just before the partition, and their responses were lost when it began. For these requests, too, `took()` is
// `null`. (This rule takes *PA* in CAP's strict sense: one unanswered request is enough for `PC`.)

// %%
class MyClassifier implements Classifier {
    @Override public String letters(List<Asked> all, java.time.Duration cut, java.time.Duration healed, java.time.Duration far) {
        // BEGIN SOLUTION
        boolean available = true;
        long sum = 0, answers = 0;
        for (Asked a : all) {
            boolean during = a.at().compareTo(cut) >= 0 && a.at().compareTo(healed) < 0;
            if (during && a.took() == null) available = false;
            if (during || a.took() == null) continue;
            sum += a.took().toNanos();
            answers++;
        }
        return (available ? "PA" : "PC") + (sum < answers * far.toNanos() ? "/EL" : "/EC");
        // END SOLUTION
    }
}

// %%
grade("52-pacelc", MyClassifier.class)

// %% [markdown]
// Now use your classifier. If a store has a main server, such as a primary, that server is in region 0; we watch the clients in regions 1
// and 2. Which quadrant is each of the five stores in? One quadrant stays empty: why?

// %%
stores.forEach((name, store) -> {
    String letters;
    try {
        letters = new MyClassifier().letters(watch(store, 10, true, 60, 1).asked().stream().filter(a -> a.client().index() > 3).toList(), ms(200), ms(600), ms(20));
    } catch (RuntimeException todo) {
        letters = "(write MyClassifier first)";
    }
    System.out.printf("%-22s%s%n", name, letters);
})

// %% [markdown]
// ## The readings
//
// - Martin Kleppmann, [*A Critique of the CAP Theorem*](https://arxiv.org/abs/1509.05393), 2015, 14 pages, and his post [*Please stop calling databases CP or AP*](https://martin.kleppmann.com/2015/05/11/please-stop-calling-databases-cp-or-ap.html), 15 minutes.
// - Daniel Abadi, [*Consistency Tradeoffs in Modern Distributed Database System Design*](http://www.cs.umd.edu/~abadi/papers/abadi-pacelc.pdf), IEEE Computer, 2012, 6 pages.
// - Eric Brewer, [*Spanner, TrueTime and the CAP Theorem*](https://research.google/pubs/pub45855/), 2017, 7 pages. Spanner is CP, and yet
//   its users hardly ever notice an outage, because Google's own network is rarely partitioned. Spanner is available more than 99.999% of
//   the time, which means at most about 5 minutes of downtime a year.

// %% [markdown] tags=["written:52-useful"]
// **Is the CAP theorem useful in practice?** Answer in at most 120 words. Use at least two numbers that you have measured in this lesson.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// The theorem is a useful warning but a useless label. Our isolated client got either stale values
// or no answer, and no design can guarantee it an up-to-date answer. But the labels did not tell our stores apart. Only three of
// the five were CP or AP; the other two answered all reads and no writes, which is what many applications want. And partitions are rare,
// whereas our linearizable reads always waited for two or four one-way delays. So I would ask a vendor three things: what may a read
// return, what do reads and writes wait for, and what is refused when a region is cut off?
//
// **Score yourself**, one point for each of these:
//
// 1. A server that is cut off by a partition must either refuse requests or answer without knowing the latest value.
// 2. Many stores are neither CP nor AP in the theorem's terms.
// 3. The theorem says nothing about normal operation, during which the price of consistency is latency.
// 4. You use two of your own measurements as evidence.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. What does *available* mean in the CAP theorem, and what does it mean to the people who run a website?
// 2. During a partition a store answers every request, but a minute late. Is it available?
// 3. Why is the database in section 1 not AP, even though its isolated replica answers reads?
// 4. Reads have slope 4 in the quorum store and slope 2 in the single-copy store. Why would anyone choose the quorum store?
// 5. You move the primary to the region with the most writers. Which numbers in section 3 change?
// 6. Can a sequentially consistent store have slope 0 for both reads and writes?
// 7. Which part of PACELC matters on a day without any failure?
// 8. "We use MongoDB, so we are PA/EC." What would you check?
//
// <details><summary>Short answers</summary>
//
// 1. In the theorem, it means that every server that is up answers; to a website's operators, it means that nearly all users get an answer
//    quickly. · 2. Yes, according to the theorem, which sets no time limit. · 3. The replica refuses writes. · 4. The quorum store keeps
//    working when any one server is down or cut off. · 5. Writes from that region drop to slope 0; writes from the old region rise to
//    slope 2. · 6. No: either reads or writes must wait. · 7. The *ELC* part: the choice between latency and consistency. · 8. How it is
//    configured: which server answers reads, and how many servers must acknowledge a write.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | delay sensitivity | how many times an operation must wait for a message to cross the network |
//
// ## Further
//
// - Run the quorum store in five equidistant regions. Do its slopes change?
// - Write the mirror image of `Ordered`: a write is answered immediately, and a read waits until all writes by this server's clients have been applied. Is it still sequentially consistent?
// - Make the clocks of the `LastWriter` servers differ by 300 ms (`skew`). Which columns of the table in section 2 change?
