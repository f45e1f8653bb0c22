// %% [markdown]
// # 03 · Ids that no two machines give out
//
// | | |
// |---|---|
// | **Time** | core 80 min: sections 1–7 45, section 9 10, the exercise 25 · further 10 min: section 8 · questions 15 min |
// | **Needs** | [00](00-start-here.ipynb) (parts 1 to 4): how a cell runs, what a seed is · [01](01-crash-setup-and-cap.ipynb) helps: what a partition does to a store · [02](02-crash-workbench.ipynb) helps in section 9 |
// | **You can then** | explain when machines must agree and when they need not; compute how many random ids you can give out safely; build a generator that survives partitions, restarts and a clock that is set back; run a load test and read its result |
// | **Its model** | network: may isolate every machine from every other · processes: crash, and restart with what is on their disk · timing: clocks may be set back |
//
// **This is session 3 of the crash course**, the last of the first week. By the end of this lesson you will have a complete component,
// tested under load and with injected faults, as [challenge 2 of Gossip Glomers](https://fly.io/dist-sys/2/) demands. (Gossip Glomers is
// Fly.io's series of distributed systems challenges.)

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.ids.*;
import distsys.run.Fault;
import java.time.Duration;

lesson("03-crash-unique-ids", "0.1")

// %% [markdown]
// ## 1 · Order numbers
//
// A shop has three tills. Each till gives every order a number, and no two orders may ever have the same one. Someone has a simple idea:
// use *the time of day, in milliseconds*. We let each till take ten orders, one every 10 ms or so, and list the numbers that clash:

// %%
var morning = cluster(3, WallClock::new).with(3, () -> new Asker(3, ms(10), 10)).seed(1).run();
String.join("\n", Harvest.of(morning.nodes()).collisions())

// %% [markdown]
// In little more than a tenth of a second, four numbers were each given out twice. (Each `Asker(machines, gap, n)` is a customer that asks
// its own machine for `n` ids, with the given mean gap between requests; `Harvest` collects the ids that all the customers received.) How
// bad is the problem at other rates?

// %%
/** The ids that the customers get. A sweep over one seed is quicker than run(), because it records nothing for pictures. */
Harvest harvest(Cluster<Node<?>> cluster) { return cluster.seeds(1, 1).map(run -> Harvest.of(run.nodes())).getFirst(); }

double[] rates = {1, 2, 5, 10, 20, 50, 100, 200};
double[] twice = new double[rates.length], computed = new double[rates.length];
for (int i = 0; i < rates.length; i++) {
    Duration gap = Duration.ofNanos((long) (1e9 / rates[i]));
    var ids = harvest(cluster(3, WallClock::new).with(3, () -> new Asker(3, gap, 2_000)));
    twice[i] = 100.0 * ids.duplicates() / ids.given();
    double lambda = 3 * rates[i] / 1_000;                       // orders per millisecond, over all tills
    computed[i] = 100 * (1 - (1 - Math.exp(-lambda)) / lambda);
}
chart("Clock ids collide at every rate: one in eight at 100 orders a second per till")
        .subtitle("3 tills, 2,000 orders each, gaps uniform from 0 to twice the mean; seed 1; dashed: orders at random times, 1 − (1 − e^−λ)/λ")
        .x("orders a second per till").y("duplicate ids (%)").logX().logY()
        .points("measured", rates, twice).paper("computed", rates, computed)

// %% [markdown]
// On these logarithmic axes the straight line means that the share of duplicates is proportional to the order rate: the share shrinks as
// the rate falls, but never reaches zero. The dashed line assumes that orders arrive at random times, λ per millisecond on average. The
// fraction of milliseconds that contain at least one order is then 1 − e^−λ. So for every λ orders there are only 1 − e^−λ different ids;
// the other orders get duplicates. (The points lie a little below the line because the orders at any *one* till are spaced more evenly than
// purely random arrivals.)
//
// An id generator that fails rarely is worse than one that fails often, because it takes you longer to find out.
//
// So what would work? There are three classic answers: **ask** one machine for every id, **draw** ids at random, or **divide** the possible
// ids among the machines in advance.

// %% [markdown]
// ## 2 · Two guesses
//
// The first question is about drawing at random. Each id consists of 32 random bits, so there are 4,294,967,296 possible ids. How many ids
// must you draw before it is *more likely than not* that two are equal?

// %%
var birthday = "How many random 32-bit ids does it take before a collision is more likely than not?";
predict(birthday, "", "about 77 thousand", "about 65 million", "about 2 billion")

// %% [markdown]
// Vote on the second question, and discuss it with your neighbour. Three machines must be able to give out unique ids at any time. With the
// best possible method, how many messages between machines does each id take?

// %%
var messages = "What is the minimum number of messages between machines for each id?";
predict(messages, "", "none", "one, to the server that counts", "two: a request and a response", "four: a request to each of a majority, and their responses")

// %% [markdown]
// ## 3 · Ask one machine
//
// In `Central`, the first machine keeps a counter, and the others ask it for each id. As long as that machine does not crash, no id is
// given out twice. Now we partition the network so that *nothing* passes between the machines, and each can reach only its own customers.
// This **total partition** lasts from 2 s to 8 s in a ten-second run. (`partition(from, until, i, j)` cuts nodes `i` and `j`, here a
// machine and its customer, off from all the others.)

// %%
/** Three machines, each with a customer who wants an id every 20 ms. */
Cluster<Node<?>> three(Supplier<? extends Node<?>> machine) {
    return cluster(3, machine).with(3, () -> new Asker(3, ms(20), 500));
}

/** From 2 s to 8 s nothing passes between the machines. */
Cluster<Node<?>> alone(Cluster<Node<?>> cluster) {
    for (int i = 0; i < 3; i++) cluster = cluster.partition(seconds(2), seconds(8), i, i + 3);
    return cluster;
}

/** The percentage of requests that a machine answered while it was isolated. */
double served(Harvest harvest, int machine) {
    // Leave out 50 ms at each end: a request may be in flight when the partition begins or heals.
    var wishes = harvest.between(ms(2_050), ms(7_950)).wishes().stream().filter(wish -> wish.machine() == machine).toList();
    return 100.0 * wishes.stream().filter(wish -> wish.id() != null).count() / wishes.size();
}

// %%
var central = harvest(alone(three(Central::new)));

assert central.duplicates() == 0;
assert served(central, 0) == 100 && served(central, 1) == 0 && served(central, 2) == 0;
central.duplicates() + " duplicates. Served during the partition: "
        + IntStream.range(0, 3).mapToObj(i -> String.format(Locale.ROOT, "machine %d: %.0f%%", i, served(central, i))).collect(Collectors.joining(", "))

// %% [markdown]
// This scheme is consistent, but during the partition it is available on only one machine out of three: the counter is a *single point of
// failure*. (A machine that cannot reach the counter cannot give out an id. This is the trade-off described by the CAP theorem in lesson
// 01.)
//
// ## 4 · Draw at random
//
// A machine can draw random ids without contacting any other machine. How high is the risk of a duplicate? Among n ids there are n(n −
// 1)/2 pairs, and each pair is equal with probability 2⁻³². Here is what that means for 100,000 ids:

// %%
double expected = Birthday.pairs(100_000, 32);
double[] pairs = cluster(1, () -> new Draw(100_000, 32)).seeds(1, 200).map(run -> run.node(0).pairs()).stream().mapToDouble(p -> p).toArray();
double found = Arrays.stream(pairs).average().orElseThrow();
double some = 100.0 * Arrays.stream(pairs).filter(p -> p > 0).count() / pairs.length;

assert Math.round(100 * expected) == 116;                       // n²/2³³ = 1.16
assert Math.abs(found - expected) < 0.31;                       // four standard errors: 4 √(1.16/200)
String.format(Locale.ROOT, "equal pairs among 100,000 ids of 32 bits: expected %.2f, found %.2f on average over 200 seeds; at least one: expected %.0f%%, found in %.0f%%",
        expected, found, 100 * Birthday.probability(100_000, 32), some)

// %% [markdown]
// A busy shop gives out a hundred thousand ids in an afternoon. Now consider the general case: how likely is at least one equal pair, a
// *collision*?

// %%
double[] measuredAt = {20_000, 50_000, 77_000, 150_000};
double[] measured = Arrays.stream(measuredAt).map(n -> cluster(1, () -> new Draw((int) n, 32)).seeds(1, 60)
        .count("a pair", run -> run.node(0).pairs() > 0).share() * 100).toArray();

Chart curves(int chosen) {
    var curves = chart("Collisions become likely at about the square root of the number of possible ids")
            .subtitle("dashed: probability that two of n random ids are equal, 1 − e^−n(n−1)/2^(bits+1); points: measured, 60 seeds each")
            .x("ids given out").y("probability of a collision (%)").logX().xFrom(1e3).xTo(1e20).yFrom(0).yTo(100)
            .points("32 bits", measuredAt, measured);
    for (int bits : new TreeSet<>(List.of(32, chosen, 122))) {
        double[] n = IntStream.rangeClosed(0, 170).mapToDouble(i -> Math.pow(10, 3 + i / 10.0)).toArray();
        double[] percent = Arrays.stream(n).map(ids -> 100 * Birthday.probability(ids, bits)).toArray();
        if (bits == 32) curves.formula("32 bits", n, percent);
        else curves.paper(bits + " bits", n, percent);
    }
    return curves;
}
knob("random bits per id", 24, 128, bits -> curves(bits)).at(64)

// %%
assert Math.abs(Birthday.half(32) - 77_163) <= 1;
reveal(birthday, "about 77 thousand") + String.format(Locale.ROOT, " The probability reaches one half at %,d ids with 32 bits, and at %,d with 64 bits.", Birthday.half(32), Birthday.half(64))

// %% [markdown]
// For ids of b bits, the curve rises steeply at around 2^(b/2) ids, the *square root* of the number of possible ids. This is the **birthday
// paradox**. So 32 bits are too few for a busy shop, and the 122 random bits of a UUID (version 4, RFC 9562) are enough for almost anyone.
// You can calculate how many bits you need, but the calculation holds only if the bits are really random.
//
// ## 5 · Divide the ids in advance
//
// The third approach needs neither messages nor luck. Each machine has a *name* that no other machine has, and keeps its own counter. This
// is the whole program:

// %%
class Prefixed extends Issuer {
    int made = 0;

    @Override protected Object nextId() { return id().name() + "-" + ++made; }
}

// %% [markdown]
// (`Issuer` is a machine that answers each request with `nextId()`.) We put it through the same total partition:

// %%
var prefixed = harvest(alone(three(Prefixed::new)));

assert prefixed.duplicates() == 0;
assert served(prefixed, 0) == 100 && served(prefixed, 1) == 100 && served(prefixed, 2) == 100;
reveal(messages, "none") + "\n" + prefixed.given() + " ids, " + prefixed.duplicates() + " duplicates, 100% served on every machine despite the partition"

// %% [markdown]
// **Uniqueness needs no agreement if the possible ids (the *name space*) are divided up in advance.** Street numbers, telephone numbers and
// the addresses of network cards all work this way. Compare lesson 01: whether a seat is free depends on what the *others* have done;
// whether "n0-7" is free depends on `n0` alone.
//
// The catch is in the words *in advance*: the machines' names had to be agreed on at some point.
//
// ## 6 · Break it: a restart
//
// The next run has one `Prefixed` machine and one customer. The machine crashes at 25 ms and is back at 30 ms. (The call is
// `crash(node, at, restart)`. A node that restarts is a new object, so its fields have their initial values again.)

// %%
var fall = cluster(1, Prefixed::new).with(1, () -> new Asker(1, ms(8), 5)).names("till", "customer")
        .crash(0, ms(25), ms(30)).latency(constant(ms(2))).seed(1).run();

assert Harvest.of(fall.nodes()).duplicates() > 0;
fall.spaceTime().title("After the crash, the till gives out till-1 and till-2 a second time")
        .subtitle("the till is down from 25 ms to 30 ms; seed 1").fields("made")
        .violation(e -> e.kind() == Kind.SEND && e.time() > ms(30).toNanos() && e.payload().contains("till-1"), "counts from 1 again")
        .saying(message -> message.startsWith("GenerateOk") ? MessageText.of(message).text("id") : "Generate")

// %% [markdown]
// Only the **disk** survives a crash. A node accesses it with `disk().write("key", value)` and `disk().read("key", otherwise)`. It must
// also call `disk().sync()`, because a crash may lose whatever was written but not synced. The obvious remedy is to keep the count on disk:

// %%
class Saved extends Issuer {
    @Override protected Object nextId() {
        int made = disk().read("made", 0) + 1;
        disk().write("made", made);
        disk().sync();                          // before the id is given out, or it might be forgotten
        return id().name() + "-" + made;
    }
}

// %%
var saved = cluster(1, Saved::new).with(1, () -> new Asker(1, ms(8), 5)).names("till", "customer").latency(constant(ms(2))).run(ms(100));
List<Object> received(Run<Node<?>> run) {
    return Harvest.of(run.nodes()).wishes().stream().map(wish -> wish.id()).filter(id -> id != null).toList();
}

assert received(saved.crashingBefore(22, ms(5))).equals(List.of("till-1", "till-2", "till-4", "till-5"));
saved.touch().title("Can a crash still make the till repeat an id?").hide("Now")
        .check("no id is repeated", r -> Harvest.of(r.nodes()).duplicates() == 0).measure("ids received", r -> received(r))

// %% [markdown]
// No. If the till crashes after the sync but before its response, that id is skipped, and a gap does no harm. What does the sync cost?

// %%
/** How many of 1,000 requested ids are given out in the first second, if a sync takes this long. */
long inASecond(Duration sync) {
    var run = cluster(1, Saved::new).with(1, () -> new Asker(1, ms(1), 1_000)).fault(new Fault.DiskSlow(Duration.ZERO, null, 0, sync)).run(seconds(1));
    return run.sent("GenerateOk");
}
long quick = inASecond(micros(100)), slow = inASecond(ms(10));

assert slow <= 100 && quick > 900;
"ids in the first second: " + quick + " if a sync takes 0.1 ms, " + slow + " if it takes 10 ms. No program that syncs once per id can beat that."

// %% [markdown]
// `Saved` is correct, but slow: it takes one sync per id. (A sync typically takes about 10 ms on a spinning disk and often under 1 ms on
// an SSD, according to [etcd's manual](https://etcd.io/docs/v3.5/op-guide/performance/); `DiskSlow` simulates this delay.) What is the
// minimum that must be on disk to ensure that no id is ever repeated? Keep that question in mind for the exercise.
//
// ## 7 · Break it: a clock that is set back
//
// Many systems want ids that *sort by time*. Twitter's **Snowflake** (2010) packs three parts into 63 bits:
//
// | 41 bits | 10 bits | 12 bits |
// |---|---|---|
// | milliseconds | machine | sequence number within the millisecond |
//
// The timestamp distinguishes an id from those that the machine gave out in earlier milliseconds. The machine number distinguishes it from
// the ids of other machines. The sequence number distinguishes ids that one machine gives out in the same millisecond.

// %%
double years = Math.pow(2, Snowflake.TIME) / (1_000.0 * 3_600 * 24 * 365.25);
long machines = 1L << Snowflake.MACHINE, perMillisecond = 1L << Snowflake.SEQUENCE;

assert Math.round(10 * years) == 697 && machines == 1_024 && perMillisecond == 4_096;
var some3 = harvest(cluster(3, Snowflake::new).with(3, () -> new Asker(3, ms(20), 1)));
String.format(Locale.ROOT, "%.1f years, %,d machines, %,d ids per millisecond on each.%n", years, machines, perMillisecond)
        + some3.wishes().stream().map(wish -> "machine " + wish.machine() + " gives out " + wish.id()).collect(Collectors.joining("\n"))

// %% [markdown]
// Clocks get adjusted, by people and by time servers, and not always forwards. Five seconds into the next run, the clock of machine 1 is
// set back by one second:

// %%
var setBack = harvest(cluster(3, Snowflake::new).with(3, () -> new Asker(3, ms(2), 4_000))
        .fault(new Fault.ClockJump(seconds(5), 1, seconds(-1))));

assert setBack.duplicates() > 0;
setBack.duplicates() + " of " + setBack.given() + " ids were duplicates. The first: " + setBack.collisions().getFirst()

// %% [markdown]
// Our `Snowflake` resets its sequence number whenever the clock shows a different millisecond from the one in the previous id, even if it
// has already used that millisecond. Twitter's original refuses to give out ids until the clock has caught up: its ids stay unique, but the
// machine is unavailable in the meantime. Can a generator keep its ids unique *and* stay available?
//
// ### Every scheme under every fault

// %%
var schemes = new LinkedHashMap<String, Supplier<? extends Node<?>>>();
schemes.put("ask one", Central::new);
schemes.put("the clock", WallClock::new);
schemes.put("32 random bits", () -> new RandomBits(32));
schemes.put("name and count", Prefixed::new);
schemes.put("Snowflake", Snowflake::new);

var weathers = new LinkedHashMap<String, UnaryOperator<Cluster<Node<?>>>>();
weathers.put("no fault", cluster -> cluster);
weathers.put("total partition", cluster -> alone(cluster));
weathers.put("machine 0 restarts", cluster -> cluster.crash(0, seconds(4), seconds(5)));
weathers.put("a clock is set back", cluster -> cluster.fault(new Fault.ClockJump(seconds(5), 1, seconds(-1))));

// %%
/** Duplicates in five runs of 1,500 requests each. */
int duplicates(String scheme, String weather) {
    return weathers.get(weather).apply(three(schemes.get(scheme))).seeds(1, 5).map(run -> Harvest.of(run.nodes()).duplicates()).stream().mapToInt(d -> d).sum();
}
var duplicates = new TreeMap<String, Integer>();
var answered = new TreeMap<String, Double>();
var table = Matrix.of("Each counter or clock scheme fails in some case; the test is too small for random ids to collide", "scheme").subtitle("duplicate ids in 7,500 requests, seeds 1–5; last column: seed 1");
for (String scheme : schemes.keySet()) {
    for (String weather : weathers.keySet()) {
        int count = duplicates(scheme, weather);
        duplicates.put(scheme + ", " + weather, count);
        table.cell(scheme, weather, count == 0, "" + count);
    }
    var cut = harvest(alone(three(schemes.get(scheme))));
    double share = (served(cut, 0) + served(cut, 1) + served(cut, 2)) / 3;
    answered.put(scheme, share);
    table.cell(scheme, "answered during the partition", share == 100, String.format(Locale.ROOT, "%.0f%%", share));
}
table

// %%
String[] names = schemes.keySet().toArray(String[]::new);
double[] there = Arrays.stream(names).mapToDouble(scheme -> Math.round(10 * answered.get(scheme)) / 10.0).toArray();
double[] clash = Arrays.stream(names).mapToDouble(scheme -> Math.round(10 * duplicates.get(scheme + ", total partition") / 75.0) / 10.0).toArray();

assert duplicates.get("name and count, total partition") == 0 && answered.get("name and count") == 100;
assert duplicates.get("name and count, machine 0 restarts") > 0 && duplicates.get("Snowflake, a clock is set back") > 0;
assert Math.round(1e4 * 5 * Birthday.pairs(1_500, 32)) == 13;                // five runs of random ids
assert duplicates.get("the clock, no fault") > 0 && Math.round(answered.get("ask one")) == 33;
chart("In a partition, a central counter answers only a third of the requests; clock ids collide")
        .subtitle("3 machines, a total partition from 2 s to 8 s: requests answered during it (seed 1), duplicates in the whole 10 s (seeds 1–5)")
        .x("scheme").y("requests (%)").yTo(110).bars("answered", names, there).bars("duplicates", names, clash)

// %% [markdown]
// "32 random bits" looks perfect here, but the test is too small to show a collision: in five runs of 1,500 ids each, we expect 0.0013
// equal pairs. Section 4 shows the scale at which the scheme fails.

// %% [markdown]
// ## 8 · How often is "rarely"? (further)
//
// A shop draws a million 32-bit ids a day, and compares each only with those of the same day. On how many days of the year is there a
// collision? And with 64 bits, how many years must pass before a collision is more likely than not?

// %%
double aDay = Birthday.probability(1e6, 32), aDay64 = Birthday.probability(1e6, 64);
double halfLife = Math.log(2) / (aDay64 * 365);
String.format(Locale.ROOT, "32 bits: on %.0f days of 365. 64 bits: after about %,.0f years.", 365 * aDay, halfLife)

// %% [markdown]
// ## 9 · Challenge 2 of Gossip Glomers
//
// In this challenge, three nodes receive 1,000 requests a second for 30 s, while partitions come and go every 10 s. *Every* request must be
// answered: the availability must be 1, or 100%. The cell takes a moment, because it simulates 30 s of virtual time. (As lesson 02
// explained, a *workload* simulates the clients and checks the responses they receive.)

// %%
var challenge = workload("unique-ids", Prefixed::new).nodes(3).rate(1_000).time(seconds(30)).nemesis(seconds(10), "partition").availability(1).run();

assert challenge.isValid() && challenge.number("workload", "duplicated-count") == 0;
assert challenge.number("availability", "ok-fraction") == 1;
challenge

// %% [markdown]
// **That is challenge 2, solved in one line.** Now we run two more tests under the same load. The first uses the clock scheme. The second
// uses `Prefixed`, but *kills* and restarts machines, which goes beyond the challenge:

// %%
var byClock = workload("unique-ids", WallClock::new).nodes(3).rate(1_000).time(seconds(5)).run();
var killed = workload("unique-ids", Prefixed::new).nodes(3).rate(1_000).time(seconds(10)).nemesis(seconds(2), "kill").seed(2).run();

assert !byClock.isValid() && !killed.isValid();
System.out.println("the clock:        " + byClock.verdict() + ", " + byClock.why());
System.out.println("Prefixed, killed: " + killed.verdict() + ", " + killed.why());

// %% [markdown]
// When you read a test result, ask three questions. First, is it *valid*, and if not, why not? Second, how many requests were there, and
// how many of them succeeded? Third, how many messages did the nodes send each other? In challenge 2 they sent none.
//
// Under the same workload, each node can also run as a separate process, in real time, with JSON on its standard input and output. Type
// this in a terminal:
//
// ```
// ./course maelstrom test -w unique-ids --node desk/0-start-here/03-crash-unique-ids.ipynb --class Prefixed \
//     --node-count 3 --rate 1000 --time-limit 30 --availability total --nemesis partition
// ```
//
// (`--class MyIds` runs your own class, once you have written it and saved the notebook; `--virtual` runs the test in the simulator
// instead.)
//
// ## 10 · Comparison with the literature

// %%
String text(String format, Object... values) { return String.format(Locale.ROOT, format, values); }
var claims = comparison("Unique ids, measured")
        .check(Math.abs(found - expected) < 0.31, "equal pairs among n random ids", "n(n−1)/2 · 2⁻³² = 1.16 for 100,000", text("%.2f, mean of 200 seeds", found), "standard error 0.08")
        .check(Math.abs(some - 100 * Birthday.probability(100_000, 32)) < 14, "at least one equal pair", "1 − e^−1.16 = 69%", text("%.0f%% of 200 seeds", some), "standard error 3.3%")
        .check(challenge.isValid(), "challenge 2: all ids unique, everything answered", "Gossip Glomers 2: required", text("%.0f ids, 0 duplicates, 100%% answered", challenge.number("workload", "acknowledged-count")), "virtual time")
        .check(Math.round(10 * years) == 697, "how long Snowflake's 41 time bits last", "\"69 years\" (Snowflake's README, 2010)", text("%.1f years", years), "years of 365.25 days")
        .check(duplicates.get("Snowflake, a clock is set back") > 0, "a clock that goes back breaks a naive Snowflake", "Twitter's refuses until it catches up", text("%d duplicates in 7,500", duplicates.get("Snowflake, a clock is set back")), "ours does not refuse");

assert claims.agrees();
claims

// %% [markdown]
// ## 11 · Your turn (25 min)
//
// Write a generator that holds up under all these faults. These are the requirements:
//
// - two machines never give out the same id, even though they never hear from each other (there may be thirty of them, `n0` to `n29`);
// - a machine that has crashed and restarted never repeats one of its old ids (it may crash up to 1,000 times, and give out up to 1,200 ids
//   between two crashes);
// - a clock that is set back causes no duplicates, even in combination with a crash;
// - every request is answered immediately, even if two arrive at the same moment;
// - the disk is synced at most twice each time the machine starts, plus once for every ten ids (so `Saved`, although correct, is too slow);
// - each machine generates its ids independently: do not use static fields, or random numbers from any source other than `random()`.
//
// An id may be a number or a string, of any length. You can use `id().name()`, `disk()`, `now()` and `random()`. The method `start()` runs
// every time the machine starts.

// %%
class MyIds extends Issuer {
    int life = 0;               // change the fields as you like
    int made = 0;

    @Override protected void start() {
        // BEGIN SOLUTION
        life = disk().read("life", 0) + 1;      // one more than the last time this machine started
        disk().write("life", life);
        disk().sync();
        // END SOLUTION
    }

    @Override protected Object nextId() {
        // BEGIN SOLUTION
        made++;
        return id().name() + "-" + life + "-" + made;
        // END SOLUTION
    }
}

// %%
grade("03-unique-ids", MyIds.class)

// %% [markdown]
// Once the check passes, run your class through the load test from section 9 that kills machines. Copy the second cell of that section, and
// replace `Prefixed::new` with `MyIds::new`.

// %% [markdown]
// ## 12 · In your own words

// %% [markdown] tags=["written:03-ids"]
// **Explain to a colleague**, in at most 120 words: the seat of lesson 01 cannot safely be sold on both sides of a partition, but ids can
// be given out on both. What is the difference? And what does the claim that ids need "no agreement" leave out?
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// Whether the seat is free depends on what every replica has done so far, and a replica that cannot hear the others cannot know that.
// Whether an id is free can depend on one machine alone, if the set of all ids is divided in advance, one part per machine. Then no machine
// needs to know what the others do. The agreement has not disappeared. It was reached earlier, when the machines were named. The scheme
// breaks if two machines share a name, or if a machine restarts and forgets which ids it has used. Random ids need no such division;
// instead, we accept a small, calculable risk of collision.
//
// **Score yourself**, one point for each of these:
//
// 1. Whether the seat is free depends on what other replicas have done; whether an id is free can depend on one machine alone.
// 2. The possible ids are divided in advance, so that no agreement is needed when a client wants an id.
// 3. The agreement is hidden in the names of the machines: no name may be handed out twice.
// 4. A machine must remember across restarts what it has given out (or use something that never repeats).
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. In section 1, why do two orders at the *same* till sometimes get the same id?
// 2. Would using microseconds instead of milliseconds solve the shop's problem? What about nanoseconds?
// 3. How many random 64-bit ids can you give out while keeping the probability of a collision below one in a million?
// 4. Suppose `Prefixed` left out the "-". Compare `"n1" + 12` and `"n11" + 2`. What goes wrong, and how many machines does it take for that
//    to happen?
// 5. Forty machines each draw their ten-bit Snowflake machine number at random when they are set up. How likely is it that two share a
//    number?
// 6. A generator writes to its disk *after* it has given out the id. Which crash reveals the mistake?
// 7. A virtual machine is cloned, disk and all, and both copies run. Which schemes in the table survive that?
// 8. An id consists of the machine's name, the number of times it has started, and a counter. What does such an id tell your competitors
//    about your business, and which scheme tells them nothing?
//
// <details><summary>Short answers</summary>
//
// 1. The gap between two orders can be close to 0, so both can fall in the same millisecond. · 2. No. Finer units make duplicates a
//    thousand or a million times rarer, so the line in section 1 moves down, but it never reaches zero. Besides, clocks rarely tick that
//    finely. · 3. About 6 million, from n²/2⁶⁵ < 10⁻⁶. · 4. Both are "n112". It takes twelve machines, because then both `n1` and `n11`
//    exist (`n10` is harmless: no count begins with 0). · 5. We expect 40·39/2/1024 = 0.76 equal pairs, so a shared number is more likely
//    than not. · 6. A crash between giving out the id and the sync: after the restart, the same id is given out again. · 7. Random ids
//    survive, unless the state of the random number generator is cloned as well. So does "ask one", unless the cloned machine is the one
//    with the counter. · 8. It reveals how many orders you have and how often your machines restart; random ids reveal nothing.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | total partition | no message gets through between any two machines |
// | birthday paradox | among n values drawn at random from N possible ones, two are more likely equal than not as soon as n is about 1.2 √N |
// | name space | all the names there could be; if it is divided in advance, no agreement is needed later |
// | sync | makes everything written so far durable (on Linux: `fsync`); before it, a crash may lose it |
// | life, epoch, incarnation | the time from one start of a machine to its next crash, with a number of its own |
// | Snowflake id | milliseconds, machine number and a sequence number within the millisecond, in 63 bits |
//
// The [glossary](../../docs/glossary.md) lists all the terms used in the course. The Java you need fits on
// [half a page](../../docs/java-you-need.md).
//
// ## Further
//
// - [Challenge 2](https://fly.io/dist-sys/2/) of Gossip Glomers, by Fly.io and Kyle Kingsbury. The challenges run on Kingsbury's workbench,
//   Maelstrom.
// - Twitter, [*Announcing Snowflake*](https://blog.x.com/engineering/en_us/a/2010/announcing-snowflake), 2010. The bit layout, the 69-year
//   limit and Snowflake's behaviour when the clock goes back are described in its
//   [README](https://github.com/twitter-archive/snowflake/tree/snowflake-2010).
// - K. Davis, B. Peabody, P. Leach, [*Universally Unique IDentifiers (UUIDs)*, RFC 9562](https://www.rfc-editor.org/rfc/rfc9562), 2024:
//   versions 4 (122 random bits) and 7 (milliseconds, then 74 random bits).
// - Read the library's `Birthday` class, which is short. Where does it use approximations?
// - Open-ended exercise: design ids that sort by time *and* hold up under all these faults. What do you give up while the clock is behind?
//
// **The first week is done.** You have seen what a partition forces on a store, how to read a load test, and why unique ids need no
// messages between machines. Next week's component has to spread news to every node:
// [04 · broadcast, one node](04-crash-broadcast-single.ipynb).
