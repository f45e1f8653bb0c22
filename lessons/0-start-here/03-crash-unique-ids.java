// %% [markdown] tags=["edition:6"]
// # 03 · Ids that no two machines give out
//
// **How can many machines give out ids, and be sure that no two are the same?**
//
// Every order, payment and chat message needs an *id*, a label that nothing else has. If two orders share one, the second may overwrite the
// first. A single database can simply count, but today you will build an id generator that runs on many machines and survives their
// failures.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 20–40 min |
// | **Needs** | [00](00-start-here.ipynb): cells and seeds · [02](02-crash-workbench.ipynb): the workbench |
// | **Goals** | explain when machines must agree and when they need not; compute how many random ids you can give out safely; build a generator that survives partitions, restarts and a clock that is set back; run a load test and read its result |
// | **Assumptions** | network: may isolate every machine from every other · processes: crash, and restart with what is on their disk · timing: clocks may be set back |
//
// **Session 3 of the crash course** (week 1). It solves [challenge 2](https://fly.io/dist-sys/2/) of fly.io's series *Gossip Glomers*.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.UniqueIdFigures.*;
import distsys.algo.ids.*;
import distsys.run.Fault;
import java.time.Duration;

lesson("03-crash-unique-ids")

// %% [markdown]
// ## 1 · Order numbers
//
// A shop has three tills, the nodes n0, n1 and n2, and each must give every order a number. Someone has a simple idea: use *the time, in
// milliseconds*. After all, how often can two orders come in the very same millisecond?
//
// A till is an `Issuer`, a node that answers each request with the result of its `nextId()`. Ann, Bob and Cem stand at one till each, and
// place orders at random moments.

// %%
class ByClock extends Issuer {
    @Override protected Object nextId() { return now().toMillis(); }
}
var morning = threeTills(ByClock::new, ms(10), 10).run();    // mean gap, orders each
var from = ms(29);                                           // zoom in here
drawIds(morning).between(from, from.plusMillis(19)).rows("Bob", "n1", "n2", "Cem")
        .arriving().title("Can two orders get the same id?").subtitle(tally(morning))

// %% [markdown]
// In this close-up, follow the coloured arrows. Two orders reach n1 and n2 in the same millisecond, so both get the number 39. This is a
// **collision**, and thirty orders were enough to cause four.
//
// A quieter shop would only make collisions rarer: at one order a second per till, more than one id in a thousand is still a duplicate.
// Such a bug passes a short test, and then strikes in production. A finer clock would make it rarer still, but nothing stops two clocks
// from showing the same time.
//
// So how much must the tills talk to each other to be *certain*?

// %%
var messages = "What is the minimum number of messages between machines for each id?";
predict(messages, "", "none", "one, to the server that counts",
        "two: a request and a response",
        "four: a request to each of a majority, and their responses")

// %% [markdown]
// ## 2 · How it works
//
// ### The promise and the messages
//
// A client sends `Generate` to any node, and the node responds with `GenerateOk`, which carries the id. The shop wants two things. The ids
// must be **unique**, so that no id is ever given out twice. And the tills must keep selling: every request to a running node must get an
// id, even during a partition. This is the availability of lesson 01, also called **total availability**.
//
// Notice what the shop does *not* need. The ids don't have to be consecutive, or even to grow. So if a response is lost, the client can
// simply ask again. The lost id leaves a gap, which does no harm.
//
// ### First design: ask one node
//
// The obvious solution is to keep just one counter, on n0. When Bob orders at n1, that till asks n0 for the next number, and passes it on.
// A node that must hear from another before it can respond is said to **coordinate** with it.
//
// Here Ann and Bob each order twice, and in between, the cable between their tills is cut.

// %%
var central = cutCable(Central::new,        // n0 keeps the only counter
                       ms(32), ms(40));     // when the cable is cut, and for how long
drawIds(central).title("One counter: who gets an id once the cable is cut?")

// %% [markdown]
// The ids are unique, as long as n0 remembers its counter. But Bob's first id costs a round trip to n0, and his second never comes,
// although his own till is running. So n0 limits the speed of the whole cluster, and while it is down or out of reach, no other till can
// sell anything. It is a **single point of failure**.
//
// We could keep copies of the counter and ask a majority, as in lesson 01. That would survive a crash, but a till that is cut off from the
// majority would still be stuck.
//
// ### Second design: divide the ids in advance
//
// Why does n1 have to ask at all? Only to avoid the ids that the others have used. But each node already has a name of its own. So suppose
// that all ids that begin with `n1-` are reserved for n1, all that begin with `n0-` for n0, and so on. Then each till can simply count on
// its own. The set of all possible ids is called the **name space**, and we have divided it into one part per node.

// %%
class Prefixed extends Issuer {
    long count = 0;                             // ids that this node has given out

    @Override protected Object nextId() {
        String prefix = "";
        prefix += id().name();                  // RULE 1: begin with my own name
        prefix += "-";                          // RULE 2: keep the parts apart
        count++;
        return prefix + count;
    }
}

// %%
var divided = cutCable(Prefixed::new, ms(32), ms(40));
drawIds(divided).title("A counter each: who gets an id once the cable is cut?")

// %% jupyter={"source_hidden": true}
// The answer to the prediction: the messages of that run that were neither from nor to a client
reveal(messages, messagesBetweenTills(divided))

// %% [markdown]
// This time no arrow runs between the tills, so the partition has nothing to block. Both tills count 1, 2, but their names keep the ids
// apart.
//
// ### Why the ids are unique
//
// Take the ids in any two responses. If different nodes gave them out, their names differ. If the same node gave them out, it raised its
// counter in between, so their counts differ. This argument mentions neither clocks nor messages between nodes, so no wrong clock and no
// partition can break it. And since no till waits for another, more tills can serve more customers.
//
// ### Does this contradict the CAP theorem?
//
// In lesson 01, a replica that was cut off had to choose between a wrong answer and none. How have our tills escaped that choice? Whether a
// seat is free depends on what the *other* nodes have done, and a node that is cut off cannot know that. But whether `n0-7` is free depends
// on n0 alone. **Uniqueness needs no coordination if the name space is divided in advance.**
//
// The theorem still holds, because our tills do not behave like a single counter: Ann can get `n0-900`, and Bob an hour later `n1-3`.
// Suppose that every id had to be larger than all earlier ones. Without perfect clocks, a till would then need to know how far the others
// have counted, and the choice would be back.
//
// ### What the argument assumes
//
// First, no two nodes may have the same name. So the nodes did have to agree after all, but only once, when they were named. If you clone a
// virtual machine, name and all, both copies give out the same ids.
//
// Second, each response must carry a higher count than the last. That can fail if a node handles several requests at the same time, because
// two of them may read the same count. Our nodes never do that, but a server with threads would need a lock. It also fails if a node
// forgets its count, as we will see in section 6.
//
// ## 3 · Put it to the test
//
// The name is clearly needed, but is the dash? Here is a larger shop, with twelve tills, first without the line marked `RULE 2` and then
// with it.

// %%
// shop(tills, their class, mean gap between orders, orders per till)
var dash = ruleSwitch(2, () -> tally(shop(12, Prefixed::new, ms(10), 20).run()));
dash

// %% [markdown]
// Without the dash, the eleventh id of n1 and the first id of n11 are both `n111`. Our argument took it for granted that an id splits into
// a name and a count in only one way, and it is the dash that makes this true, since no name contains one.
//
// **Now you.** Would three tills have revealed this bug? Try it, and then do the same for rule 1.
//
// <details><summary>What you should see</summary>
//
// With three tills, the missing dash does no harm, because no name is the beginning of another. The missing name shows immediately: all
// tills give out the same ids.
// </details>

// %% tags=["check"]
{
    assert idsOf(morning).given() == 30 && idsOf(morning).collisions().size() == 4 : idsOf(morning).collisions();
    assert idsOf(morning).collisions().getFirst().equals("39 from machine 2 and machine 1") : idsOf(morning).collisions();
    var slowShop = quickRun(shop(3, ByClock::new, seconds(1), 2_000));
    assert slowShop.duplicates() * 1_000 > slowShop.given() : slowShop.duplicates();
    Function<Run<?>, List<String>> got = run -> run.trace().ofKind(Kind.SEND).stream().filter(e -> e.type().equals("GenerateOk"))
            .map(e -> e.to().name() + " " + inBrief(e.message())).sorted().toList();
    assert got.apply(central).equals(List.of("Ann 1", "Ann 3", "Bob 2")) && central.lost() == 1 : got.apply(central);
    assert got.apply(divided).equals(List.of("Ann n0-1", "Ann n0-2", "Bob n1-1", "Bob n1-2")) : got.apply(divided);
    assert messagesBetweenTills(divided).startsWith("none") : messagesBetweenTills(divided);
    assert (int) (Long.MAX_VALUE / 1e9 / 3_600 / 24 / 365.25) == 292 : "years";
    Harvest asked = quickRun(isolated(busyShop(Central::new))), counted = quickRun(isolated(busyShop(Prefixed::new)));
    for (var request : asked.between(ms(250), ms(750)).wishes()) assert (request.id() != null) == (request.machine() == 0) : request;
    assert counted.servedPercent() == 100 && asked.duplicates() == 0 && counted.duplicates() == 0 : "both are unique";
    assert dash.text().contains("n111 from") : dash.text();
    assert quickRun(shop(12, Prefixed::new, ms(10), 20)).duplicates() == 0 : "twelve nodes";
}

// %% tags=["check"] without="RULE 1"
assert quickRun(shop(3, Prefixed::new, ms(10), 20)).duplicates() == 40 : "all nodes give out the same ids";

// %% tags=["check"] without="RULE 2"
{
    var glued = quickRun(shop(12, Prefixed::new, ms(10), 20)).collisions();
    assert glued.stream().anyMatch(line -> line.startsWith("n111 from")) : glued;
    assert quickRun(shop(3, Prefixed::new, ms(10), 20)).duplicates() == 0 : "three nodes hide it";
}

// %% [markdown]
// ## 4 · Draw at random
//
// Suppose that millions of phones create ids while they are offline, and that there is no one to give each a name. Our third design needs
// neither names nor counters: each id is simply a random number. With 32 random bits there are 4,294,967,296 possible ids, which sounds
// like plenty. How many can you draw before it is *more likely than not* that two are equal?

// %%
var birthday = "How many random 32-bit ids does it take "
        + "before a collision is more likely than not?";
predict(birthday, "", "about 77 thousand", "about 65 million", "about 2 billion")

// %% [markdown]
// ### Measure it
//
// Let's draw ids until one repeats, and do that fifty times. With so few trials, the median can easily be off by 15%.
//
// <!-- reveal -->

// %%
int drawsUntilCollision(int seed) {
    var random = new SplittableRandom(seed);
    var seen = new HashSet<Integer>();
    while (seen.add(random.nextInt())) {}               // an int has 32 bits
    return seen.size() + 1;
}
int[] draws = IntStream.range(0, 50).map(seed -> drawsUntilCollision(seed))
        .sorted().toArray();
int medianDraws = draws[(draws.length - 1) / 2];
"In half of the trials, an id repeats within %,d draws".formatted(medianDraws)

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from the median of those trials
reveal(birthday, roughly(medianDraws))

// %% [markdown]
// ## 5 · How many bits are enough?
//
// Why so few? We tend to picture one particular id that must be drawn again. But *any two* ids may collide, and the number of pairs grows
// much faster than the number of ids. Ten ids form 45 pairs, but 100,000 ids form 5 billion. With 32 bits, each pair has a chance of one in
// 4.3 billion of being equal, so among those 5 billion pairs we should expect a collision.
//
// This is the **birthday paradox**, so called because, for the same reason, among just 23 people two probably share a birthday. In general,
// n ids form about n²/2 pairs. If there are N possible ids, one pair in N is equal, so we expect **n²/(2N) equal pairs**. While that number
// is small, it is also roughly the probability of a collision. A collision becomes more likely than not at about 1.18 √N ids, which for 32
// bits is 77,000.
//
// <details><summary>Where the 1.18 comes from</summary>
//
// Call the expected number of equal pairs x. One pair differs with probability 1 − 1/N, which is very nearly e^(−1/N). The pairs are almost
// independent, so we multiply: *all* of them differ with probability about e^(−x). **The probability of a collision is therefore about 1 −
// e^(−x).** It reaches one half at x = ln 2, that is, at n ≈ 1.18 √N. For 100,000 ids of 32 bits, x is 1.16 and the probability is 69%.
// </details>
//
// Because of the square root, only half of the bits count: 32 bits last for about 2¹⁶ ids, not 2³². So to give out twice as many ids at the
// same risk, you need two more bits. Move the slider, and watch where the curve shoots up.

// %%
knob("random bits per id", 24, 128, bits -> collisionChart(bits, medianDraws)).at(64)

// %% [markdown]
// Even 64 bits last for only 5 billion ids, and a large service can use those up. That is why Java's `UUID.randomUUID()` returns ids as
// long as `3f9c1b7e-52a4-4d08-9e61-c07a5d2b84f3`. Such a **UUID** (universally unique identifier) has 128 bits, of which 122 are random.
// Among a trillion of them, the probability of any collision is about 10⁻¹³.
//
// So random ids are never certain to be unique, but you can make the risk as small as you like, provided that the bits are really random.
// Two nodes whose random number generators start from the same seed draw the very same ids.

// %% tags=["check"]
{
    assert Math.abs(medianDraws - 77_000) < 20_000 && Math.abs(Birthday.half(32) - 77_163) <= 1 : medianDraws;
    assert Math.round(100 * Birthday.pairs(100_000, 32)) == 116 && Math.round(100 * Birthday.probability(100_000, 32)) == 69 : "100,000";
    assert Math.abs(2 * Arrays.stream(draws).filter(d -> d <= 100_000).count() - 69) < 20 : "three standard errors";
    double pairs = cluster(1, () -> new Draw(100_000, 32)).seeds(1, 25).map(run -> run.node(0).pairs()).stream().mapToLong(p -> p).sum();
    assert Math.abs(pairs / 25 - 1.16) < 0.65 : pairs;
    assert Math.round(Birthday.half(32) / 655.36) == 118 && Math.round(Birthday.half(64) / 1e9) == 5 : Birthday.half(64);
    assert Math.round(1e13 * Birthday.probability(1e12, 122)) == 1 : "a trillion UUIDs";
    assert IntStream.range(0, 23).mapToDouble(i -> 1 - i / 365.0).reduce(1, (a, b) -> a * b) < 0.5 : "23 people";
}

// %% [markdown]
// ## 6 · Break it: a restart
//
// Let's go back to `Prefixed`, whose argument assumed that a node never forgets its count. But a crash erases a node's memory, so it
// restarts as a new object, with its old name and `count = 0`.

// %%
var downAt = ms(25);
var restarted = oneTill(Prefixed::new)
        .crash(0, downAt, downAt.plusMillis(5))        // down, then back
        .run();
drawIds(restarted).title("Ann orders five times. Does a restart repeat an id?")

// %% [markdown]
// After the restart, n0 counts from 1 again, and Ann gets `n0-1` and `n0-2` a second time. Only the disk survives a crash, so the counter
// must go there.
//
// But there is a catch. To save time, the operating system keeps a write in memory for a while, and a power cut may lose it. So the till
// must ask for a **sync**, which waits until the write is really on the disk, and only then respond.

// %%
class Saved extends Issuer {
    @Override protected Object nextId() {
        int count = disk().read("count", 0) + 1;    // 0 if it was never written
        disk().write("count", count);
        disk().sync();                              // RULE 3: sync, then respond
        return id().name() + "-" + count;
    }
}

// %% [markdown]
// Is that safe wherever the crash strikes? Suppose that the till is working on `n0-3`.
//
// | the crash comes | count on disk | has `n0-3` been sent? | next id after the restart |
// |---|---|---|---|
// | before the sync | 2 or 3 | no | `n0-3` or `n0-4`, both unused |
// | after the sync, before the response | 3 | no | `n0-4`, which leaves a gap |
// | after the response | 3 | yes | `n0-4` |
//
// The one dangerous combination would be a 2 on the disk when `n0-3` has already been sent, and the sync rules it out. To see how much that
// matters, let's crash the till in a hundred runs, without the sync and with it.

// %%
long runsWithDuplicates(Supplier<Issuer> till) {
    var crash = ms(20);
    return oneTill(till).crash(0, crash, crash.plusMillis(1)).seeds(1, 100)
            .count("a duplicate", run -> idsOf(run).duplicates() > 0).hits();
}
ruleSwitch(3, () -> runsWithDuplicates(Saved::new) + " runs repeat an id")

// %% [markdown]
// Without the sync, about half of the runs repeat an id. With it, `Saved` is correct, but slow. A sync takes about 10 ms on a spinning
// disk, and often under 1 ms on an SSD, according to [etcd's manual](https://etcd.io/docs/v3.5/op-guide/performance/). At 10 ms per id, a
// till gives out at most 100 ids a second, however fast its processor is.
//
// Does the disk really have to record every id? It only has to let the restarted till *avoid* the old ones, and gaps are allowed. Keep that
// in mind for the exercise.

// %% tags=["check"]
{
    assert idsOf(restarted).collisions().toString().matches(".n0-1 from .*, n0-2 from [^,]*") : received(restarted);
    for (Event e : saved.trace().ofKind(Kind.SEND)) {
        if (!e.type().equals("GenerateOk")) continue;
        Run<Node<?>> before = saved.crashingBefore(e.seq(), ms(5)), after = saved.crashingAfter(e.seq(), ms(5));
        assert idsOf(before).duplicates() == 0 && idsOf(after).duplicates() == 0 : e;
        if (e.payload().contains("n0-3")) assert received(before).equals(List.of("n0-1", "n0-2", "n0-4", "n0-5")) : received(before);
    }
    assert runsWithDuplicates(Saved::new) == 0 && runsWithDuplicates(Prefixed::new) > 70 : runsWithDuplicates(Prefixed::new);
    ToLongFunction<Duration> inASecond = sync -> shop(1, Saved::new, ms(1), 1_000).fault(new Fault.DiskSlow(Duration.ZERO, null, 0, sync))
            .withoutFields().run(seconds(1)).sent("GenerateOk");
    assert inASecond.applyAsLong(ms(10)) <= 100 && inASecond.applyAsLong(micros(100)) > 900 : "the sync is the bottleneck";
}

// %% tags=["check"] without="RULE 3"
assert Math.abs(runsWithDuplicates(Saved::new) - 50) < 15 : runsWithDuplicates(Saved::new);

// %% [markdown]
// ## 7 · Break it: a clock that is set back
//
// Many systems want short ids that *sort by time*, so that the newest posts are simply those with the largest ids. The clock of section 1
// gave us that, but orders in the same millisecond collided. We now know how to keep them apart: append the node's number, and a count that
// starts from 0 in each millisecond. In decimal, "millisecond 5, node 02, count 000" would be 502000, and the next id 502001. Every id of
// millisecond 6 is larger, whichever node makes it.
//
// Twitter's **Snowflake** (2010) does the same in binary, so that the three parts fit into one positive `long`:
//
// | part | bits | enough for |
// |---|---|---|
// | milliseconds since a fixed date | 41 | 69 years |
// | node number | 10 | 1,024 nodes |
// | count, called the *sequence number* | 12 | 4,096 ids per node and millisecond |
//
// The order is only rough, because if one node's clock is 50 ms behind, its ids look 50 ms older than they are. And there is a worse
// problem. Clocks sometimes go *back*, for example when a time server corrects one that has run fast. The node then meets the same
// milliseconds again, and counts from 0 in each. In the code below, `RULE 4` prevents that: the node returns `null`, which refuses the
// request.

// %%
class Flake extends Issuer {
    long last = -1, sequence = 0;               // of the latest id

    @Override protected Object nextId() {
        long time = now().toMillis();
        if (time < last) return null;           // RULE 4: refuse to go back in time
        sequence = time == last ? sequence + 1 : 0;
        last = time;
        if (sequence >= 4096) return null;      // this millisecond is used up
        return (time * 1024 + id().index()) * 4096 + sequence;
    }
}

// %% [markdown]
// Half a second into the next run, n1's clock is set back by 200 ms. Each dot is an id that n1 gives out, and its height is the millisecond
// in that id.

// %%
int jumpAt = 500;
Harvest setBack(Supplier<Issuer> till) {
    var jump = new Fault.ClockJump(ms(jumpAt), 1, ms(-200));    // when, node, by
    return quickRun(busyShop(till).fault(jump));
}
ruleSwitch(4, () -> setBack(Flake::new))
        .show(ids -> millisecondChart(ids).mark(jumpAt, "clock set back"))

// %% [markdown]
// Without the rule, the dots drop back and climb through the same 200 ms again, so some ids repeat. With the rule there is a gap instead,
// because n1 refuses all requests until its clock has caught up, as Twitter's original does. So the rule saves uniqueness, but at the cost
// of availability.
//
// ## 8 · Every design under every fault
//
// Let's put each design through all of today's faults, including a **total partition**, in which no till can reach any other. Before you
// look, work out which designs survive a restart.

// %%
var candidates = new LinkedHashMap<String, Supplier<? extends Node<?>>>();
candidates.put("the clock alone", ByClock::new);
candidates.put("central counter", Central::new);
candidates.put("name and counter", Prefixed::new);
candidates.put("name and counter on disk", Saved::new);
candidates.put("Snowflake, with rule 4", Flake::new);
faultTable(candidates)

// %% [markdown]
// Look at the column *restart*. Both counters that live only in memory fail there, while Snowflake survives without a disk, because its
// clock has moved on by the time it is back. But if the clock was also set back, rule 4 cannot notice, since the crash has erased `last`.
// Only the counter on disk has a tick in every column.
//
// A tick means only that there was no duplicate, and the central counter and Snowflake earn some of theirs by not answering. Random ids are
// missing because the test is too small to judge them: even 32 bits would almost certainly pass, although we know that they fail at scale.
//
// So which design should you use?
//
// | if you need | choose | and accept |
// |---|---|---|
// | ids in exact order | a central counter, on disk | a round trip per id, and no ids for a node that is cut off |
// | certain uniqueness, always available | name and counter, on disk | names that must be assigned, syncs, and no order between nodes |
// | no set-up at all | random UUIDs | 128 bits, no order, and a tiny risk |
// | short ids that sort roughly by time | Snowflake | node numbers that must be assigned, and a dependence on clocks |

// %% tags=["check"]
{
    assert (int) (Math.pow(2, Snowflake.TIME) / 1_000 / 3_600 / 24 / 365.25) == 69 : "years";
    assert 1 << Snowflake.MACHINE == 1_024 && 1 << Snowflake.SEQUENCE == 4_096 && (5 * 1_024 + 2) * 4_096 == 20_979_712 : "the layout";
    assert quickRun(busyShop(Flake::new)).wishes().equals(quickRun(busyShop(Snowflake::new)).wishes()) : "they differ only in rule 4";
    assert setBack(Snowflake::new).duplicates() > 0 && setBack(Snowflake::new).servedPercent() == 100 : "without the rule";
    assert setBack(Flake::new).duplicates() == 0 && setBack(Flake::new).servedPercent() < 100 : "with the rule";
    var marks = candidates.values().stream().map(generator -> FAULT_NAMES.stream()
            .map(fault -> duplicatesUnder(fault, generator) == 0 ? "." : "x").collect(Collectors.joining())).toList();
    assert marks.equals(List.of("xxxxx", "..x.x", "..x.x", ".....", "....x")) : marks;
    assert Math.round(1e4 * Birthday.pairs(1_500, 32)) == 3 && duplicatesUnder("no fault", () -> new RandomBits(32)) == 0 : "too small";
}

// %% tags=["check"] without="RULE 4"
assert setBack(Flake::new).wishes().equals(setBack(Snowflake::new).wishes()) : setBack(Flake::new).duplicates();

// %% [markdown]
// ## 9 · Challenge 2 of Gossip Glomers
//
// In the challenge, three nodes receive 1,000 requests a second for 30 s, while the nemesis starts and heals partitions. Every request must
// be answered, and at the end the checker looks for two ids that are equal.

// %%
var challenge = workload("unique-ids", Prefixed::new)
        .nodes(3).rate(1_000).time(seconds(30))
        .nemesis(seconds(10), "partition")
        .availability(1).run();                         // 1: all requests must succeed
challenge

// %% [markdown]
// `Prefixed` solves challenge 2. The three lines say that its ids were unique, that every request succeeded, and that the nodes sent each
// other no messages at all.
//
// But didn't we break this very class in section 6? It passes only because the challenge never restarts a node. So let the nemesis *kill*
// and restart nodes instead.

// %%
var killed = workload("unique-ids", Prefixed::new)
        .nodes(3).rate(1_000).time(seconds(10))
        .nemesis(seconds(2), "kill").seed(2).run();
killed

// %% [markdown]
// The checker's explanation leads straight to the cause. The same node gave out the id both times, seconds apart, and the count in it is 1,
// so that node must have started counting again. **A test vouches only for the faults that it injects.**
//
// <details><summary>This session in Go</summary>
//
// Copy `examples/go-echo` to `desk/ids` ([manual](../../docs/lock-step.md)). Handle `generate`, and respond with a `generate_ok` that has
// an `id`. `n.ID` is the node's name, but it is empty until `init` arrives, so read it inside the handler. If you use Maelstrom's library,
// send large ids as strings: its `Reply` passes every number through a `float64`, so different integers above 2⁵³ can come out equal.
//
// ```sh
// ./course maelstrom test -w unique-ids --node desk/ids --node-count 3 --rate 1000 \
//     --time-limit 5 --availability total --nemesis partition --virtual --seeds 10
// ./course maelstrom test -w unique-ids --node desk/ids --node-count 3 --rate 10 \
//     --time-limit 60 --nemesis kill --nemesis-interval 5 --virtual --seeds 10
// ```
//
// The first command is a shortened challenge 2, and the second tests the restarts of section 10. A Go node has no simulated disk, so choose
// a design that needs none. Neither command sets a clock back, so ids made from the time can pass here and still be unsafe.
//
// Each handler runs in its own goroutine, so protect shared state with `sync.Mutex` or `sync/atomic`. The simulator hides most data races.
// To find them, use Go's race detector in real time, with four clients per node so that handlers overlap:
//
// ```sh
// go build -C desk/ids -race -o racy .
// GORACE=halt_on_error=1 ./course maelstrom test -w unique-ids --bin desk/ids/racy \
//     --node-count 3 --rate 1000 --concurrency 4n --time-limit 10
// ```
// </details>

// %% [markdown]
// ## 10 · Your turn
//
// In two stages, write a generator that is as safe as `Saved`, but rarely needs a sync.
//
// 1. **Separate machines.** Write `nextId`, and make `start` empty.
//    - Up to thirty machines, `n0` to `n29`, never give out the same id, although they never hear from each other.
//    - No id repeats if a clock is set back, or if two requests arrive at the same moment.
//    - Use no static fields, and take random numbers only from `random()`.
// 2. **Survive restarts.** Now write `start`.
//    - A restarted machine never repeats an id. It may crash 1,000 times, and give out 1,200 ids between two crashes.
//    - That holds even if its clock is set back.
//    - Every request is answered immediately.
//    - The disk is synced at most twice per start, plus once for every ten ids (so `Saved`, although correct, is too slow).
//
// An id may be a number or a string, of any length. You can use `id().name()`, `disk()`, `now()` and `random()`. The method `start()` runs
// every time the machine starts. One run of the check asks for 120,000 ids, so if yours are random, give them enough bits (section 5).

// %%
class MyIds extends Issuer {
    int life = 0;               // change the fields as you like
    int made = 0;

    @Override protected void start() {
        // BEGIN SOLUTION
        // A crash resets the fields, and the clock can go back. Only a number on the
        // disk can tell this life from all earlier ones.
        life = disk().read("life", 0) + 1;
        disk().write("life", life);
        // Without the sync, a crash could undo the write and repeat this number.
        disk().sync();
        // END SOLUTION
    }

    @Override protected Object nextId() {
        // BEGIN SOLUTION
        // The count needs no disk: after a crash, the new life keeps the ids apart.
        made++;
        // The name separates the machines without any messages. The dashes keep
        // n1 in life 12 apart from n11 in life 2.
        return id().name() + "-" + life + "-" + made;
        // END SOLUTION
    }
}

// %%
grade("03-unique-ids", MyIds.class)

// %% [markdown]
// Once the check passes, repeat the test of section 9 that kills nodes, with `MyIds::new` in place of `Prefixed::new`. You can also take
// the challenge with real processes, in real time. Save the notebook, and type this in a terminal (or add `--virtual` to use the
// simulator):
//
// ```
// ./course maelstrom test -w unique-ids --node desk/0-start-here/03-crash-unique-ids.ipynb --class MyIds \
//     --node-count 3 --rate 1000 --time-limit 30 --availability total --nemesis partition
// ```
//
// <details><summary>After you have tried: one sync for many ids</summary>
//
// There are two standard solutions, and both apply today's idea again: divide the ids in advance.
//
// - **Number the lives.** A node's **life**, also called its *epoch* or *incarnation*, lasts from one start to the next crash. At each
//   start, before it responds to any request, the node raises a number on its disk and syncs it. An id consists of name, life and count.
//   Two ids from different nodes differ in the name, two from different lives in the life, and two from the same life in the count.
// - **Reserve a block.** The node syncs "the ids up to 1,000 are taken", gives them out from memory, and then reserves the next thousand.
//   After a restart it skips the rest of its block. The same trick relieves a central counter: it hands out blocks, and a node that is cut
//   off carries on until its block is used up.
// </details>

// %% [markdown]
// ## What to remember
//
// 1. **Divide the ids in advance, and nodes need not coordinate.** They only have to agree once, on their names.
// 2. **Random ids collide sooner than you think,** because any pair can be equal. Only half of the bits count.
// 3. **A counter can be forgotten, and a clock can go back.** A generator must survive both, and a test must try both.
//
// Our tills never had to talk to each other. In [lesson 04](04-crash-broadcast-single.ipynb), we begin a service whose nodes must.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Try to break the counter on disk
//
// Click a response, and crash the till just before or just after it is sent. Which row of the table in section 6 have you produced?

// %%
List<Object> received(Run<Node<?>> run) {
    return idsOf(run).wishes().stream().map(request -> request.id())
            .filter(id -> id != null).toList();
}
var saved = oneTill(Saved::new).run(ms(100));
saved.touch().title("Can a crash still make the node repeat an id?").hide("Now")
        .label("Generate", "id?").label("GenerateOk", "{id}")
        .check("no id is repeated", run -> idsOf(run).duplicates() == 0)
        .measure("ids received", run -> received(run))

// %% [markdown]
// No crash makes it repeat an id, because the count on disk is always at least as high as every count that has been given out.
//
// ### The designs in numbers
//
// A counter must not overflow, since it would then go back. That is no worry in practice: a `long` lasts for 292 years at a billion ids a
// second.
//
// Snowflake's arithmetic works like the decimal example of section 7. At millisecond 5, node 2 gives out (5 · 1,024 + 2) · 4,096 + 0 =
// 20,979,712, and then 20,979,713.
//
// The test of section 8 cannot judge random ids, because among 1,500 ids of 32 bits we expect only 0.0003 equal pairs. For them, trust the
// calculation and not the test. The random UUIDs of section 5 are known as *version 4*.
//
// ### 11 · How often is "rarely"?
//
// A shop draws a million 32-bit ids a day, and compares each only with those of the same day. On how many days of the year is there a
// collision? And with 64 bits, how many years must pass before a collision is more likely than not?
// Use the formula of section 5, or `Birthday.probability(ids, bits)`.
//
// <details><summary>Answer</summary>
//
// With 32 bits we expect 116 equal pairs a day, so there is a collision on all 365 days. With 64 bits we expect 2.7 · 10⁻⁸ a day, and these
// add up to ln 2 after about 70,000 years.
// </details>

// %% tags=["check"]
{
    assert challenge.isValid() && challenge.number("workload", "duplicated-count") == 0 : challenge;
    assert challenge.number("availability", "ok-fraction") == 1 && challenge.messagesPerRequest() == 0 : challenge;
    assert !killed.isValid() : killed;
    assert killed.why().matches("(?s).*\"(n\\d)-1\" was given out twice.* of \\1 .* ms, .* of \\1 .* s\\s*") : killed.why();
    assert !workload("unique-ids", ByClock::new).nodes(3).rate(1_000).time(seconds(1)).run().isValid() : "the clock fails under load";
    assert Math.round(Birthday.pairs(1e6, 32)) == 116 && Math.round(1e9 * Birthday.pairs(1e6, 64)) == 27 : "pairs a day";
    assert Math.round(Math.log(2) / Birthday.pairs(1e6, 64) / 365 / 1_000) == 70 : "thousands of years";
}

// %% [markdown]
// ### 12 · In your own words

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
// ### Eight questions
//
// 1. Suppose that the shop of section 1 had only *one* till. Could `ByClock` still give out an id twice?
// 2. Node i of three gives out i, i + 3, i + 6, and so on. Are these ids unique? What happens when you add a fourth node?
// 3. How many random 64-bit ids can you give out while keeping the probability of a collision below one in a million?
// 4. Suppose `Prefixed` left out the "-". What is the smallest cluster in which that causes a duplicate?
// 5. Forty machines each draw their ten-bit Snowflake machine number at random when they are set up. How likely is it that two share a
//    number?
// 6. A generator writes to its disk *after* it has given out the id. Which crash reveals the mistake?
// 7. A virtual machine is cloned, disk and all, and both copies run. Which of this lesson's designs survive that?
// 8. An id consists of the machine's name, the number of times it has started, and a counter. What does such an id tell your competitors
//    about your business, and which scheme tells them nothing?
//
// <details><summary>Short answers</summary>
//
// 1. Yes. Two orders can reach the same till in the same millisecond, and its clock can be set back.
// 2. Yes: the remainder after division by 3 names the node. But the three have used up the name space, so it must be divided again, with
//    the agreement of all. Names as prefixes leave room for any number of nodes.
// 3. About 6 million, from n²/2⁶⁵ < 10⁻⁶.
// 4. Twelve nodes, because then both `n1` and `n11` exist. (`n10` is harmless: no count begins with 0.)
// 5. We expect 40·39/2/1024 = 0.76 equal pairs, so the probability is about 53%. Node numbers must be assigned, not drawn.
// 6. A crash between giving out the id and the sync: after the restart, the same id is given out again.
// 7. Random ids survive, unless the state of the random number generator is cloned as well. So does the central counter, unless the cloned
//    machine is the one that counts.
// 8. It reveals how many orders you have and how often your machines restart; random ids reveal neither.
// </details>
//
// ### Words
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
// ### Further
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
