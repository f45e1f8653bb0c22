// %% [markdown]
// # 01 · Set-up, and the CAP theorem
//
// | | |
// |---|---|
// | **Time** | core 75 min: set-up 5, sections 1–7 50, the exercise 20 · further 15 min: section 8 and the questions · the reading 30 min |
// | **Needs** | [00 · start here](00-start-here.ipynb) (parts 1 to 4 are enough, ten minutes): how to run a cell, what nodes and seeds are, and how to read a picture of a run |
// | **You can then** | explain what a replica can do when a partition isolates it, and what each choice costs; prove that there is no third choice; write the rule that a correct store follows |
// | **Its model** | network: partitioned for a while, otherwise reliable · processes: none crashes (in the exercise one may crash, and then it stays down) · timing: delays of 1 to 10 ms, a bound that the replicas know |
//
// **This is session 1 of the crash course**, which runs for two weeks, with three two-hour sessions a week. By the end you will have built,
// broken, measured and defended two components.
//
// | week 1: names that never clash | week 2: news that reaches every node |
// |---|---|
// | **01** set-up, and what a partition forces on you | **04** one node that keeps what it hears |
// | **02** the workbench: protocol, load, reading results | **05** many nodes: which links to use |
// | **03** ids that no two machines give out | **06** partitions, and a page of your results |
//
// <details><summary><b>One-time set-up: is your machine ready?</b> Unfold this section if this is your first lesson.</summary>
//
// You need Linux, macOS or WSL, JDK 25, Python 3.11 or newer, and this repository. You don't need any plotting software, because the course
// library draws its own pictures. Open a terminal in the course folder:
//
// | you type | what happens |
// |---|---|
// | `./course lab` | sets up what is missing (only the first time), then opens JupyterLab |
// | `./course doctor` | checks your machine and tells you what to do if something is wrong |
// | `./course help` | lists the rest |
//
// Click in a grey cell and press **Shift-Enter**: it runs, and the next one is selected. Run the cells from top to bottom, because each
// depends on those above it. The ■ button stops a cell that takes too long. Change whatever you like: *Restart* in the *Kernel* menu gives
// you a fresh start. Ctrl-S saves your answers in this file. The Java you need is in part 3 of lesson 00 and on
// [half a page](../../docs/java-you-need.md); the [glossary](../../docs/glossary.md) explains the terms.
// </details>

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.cap.*;
import distsys.algo.failure.View;
import java.time.Duration;

lesson("01-crash-setup-and-cap", "0.1")

// %% [markdown]
// ## 1 · One seat
//
// A theatre has one seat left. Three servers, the *replicas* `r0` to `r2`, each keep a copy of the same value: the name of the person who
// has the seat. Ann contacts `r0`; a little later, Bob contacts `r2` in another city. Each of them first asks who has the seat and, if it
// is free, books it. That evening, however, a digger has cut the cable between the cities.

// %%
Policy answerAlways = (op, reachable) -> true;          // remember this line
var evening = cluster(3, () -> new Replica(3, answerAlways))
        .with(1, () -> new Buyer(0, ms(100))).with(1, () -> new Buyer(2, ms(340)))      // whom they ask, and when
        .names("r0", "r1", "r2", "Ann", "Bob")
        .partition(ms(50), ms(600), 0, 3).seed(1);
evening.run().logBook()

// %% [markdown]
// Both of them get the seat. No replica crashed, and every request got a normal response. All that happened is that from 50 ms to 600 ms no
// message passed between {`r0`, Ann} and {`r1`, `r2`, Bob}. This is called a **partition**; `partition(from, until, 0, 3)` cuts nodes 0 and
// 3 (here `r0` and Ann) off from the others. When both sides carry on as if the other did not exist, operators call it *split brain*. Here
// is a picture of that evening, which leaves out most messages between the replicas: it shows only the first question that `r0` and `r2`
// ask the others. (Drag the slider, or click the picture and use the arrow keys.)

// %%
var words = Map.of("Read", "free?", "Value", "yes", "Write", "book", "Written", "booked", "Ask", "question", "Have", "answer");
evening.run().spaceTime().title("The cable is cut, and each side sells the same seat").rows("Ann", "r0", "r1", "r2", "Bob")
        .without(e -> e.isMessage() ? e.type().startsWith("Store") : e.kind().atNode())
        .without(e -> Set.of("Ask", "Have").contains(e.type()) && e.time() > ms(e.from().name().equals("r0") ? 200 : 400).toNanos())
        .violation(e -> e.kind() == Kind.DELIVER && e.type().equals("Written"), "sold to Ann")
        .violation(e -> e.kind() == Kind.DELIVER && e.type().equals("Written") && e.node().name().equals("Bob"), "sold to Bob too")
        .saying(message -> words.get(MessageText.of(message).type())).withoutFields()
        .subtitle("three replicas, two buyers; cut from 50 ms to 600 ms")

// %% [markdown]
// Look at what happens when Bob asks (at 340 ms). Before it responds, `r2` asks the other two replicas for their copies. `r1` replies, but
// its copy has no name in it. `r0`, whose copy says "Ann", is cut off: `r2` *cannot* learn about her. So `r2` waits for a while, trusts the
// copies it has, and sells the seat.
//
// ## 2 · Guess: is there a better rule?
//
// The replicas followed the rule `answerAlways`, defined in section 1. Clearly, it is a bad rule. Which rule sells the
// seat at most once **and** never turns anyone away, on either side of the partition?

// %%
var question = "Which rule sells the seat only once and turns no one away while the cable is cut?";
predict(question, "", "ask a majority", "ask one fixed replica", "ask all", "there is none")

// %% [markdown]
// ## 3 · One line of code decides who is served
//
// In this lesson we call a client a *visitor*, and its request a *visit*. A replica handles each request in four steps:
//
// 1. **Ask.** The replica sends `Ask` to all the other replicas, and waits until all have replied with their copies or 50 ms have passed.
//    (A round trip takes 20 ms at most, so a replica that has not replied by then is unreachable.)
// 2. **Check.** It consults its rule, or *policy*, passing in the kind of request and the replicas that have replied (including itself). If
//    the policy says no, the visitor gets `Refused`.
// 3. **Store.** For a write it creates a newer version; for a read it takes the newest copy it has received. It sends that copy to all
//    replicas, and waits for their replies as in step 1. (So even a read *writes back* what it found. Otherwise the next reader might see
//    an older value.)
// 4. **Check again.** It asks the policy once more, this time with the replicas that have stored the copy. If the policy says no, the
//    visitor gets `Refused`; otherwise the response is `Written` for a write or `Value` for a read. (For a write, this second `Refused`
//    does not mean "no". Some replicas have stored the value, and it may still take effect: the visitor knows no more than if no response
//    had come. Lesson 02 calls such an error *indefinite*.)
//
// These steps are the same under every rule; only the **policy** differs, and it is one line of code. Here are three policies for the
// *five* replicas that we use from now on. `Op` is `READ` or `WRITE`.

// %%
var policies = new LinkedHashMap<String, Policy>();
policies.put("majority", (op, reachable) -> reachable.size() > 5 / 2);
policies.put("answer always", (op, reachable) -> true);
policies.put("reads only", (op, reachable) -> op == Op.READ || reachable.size() > 5 / 2);

// %%
/** A theatre with this policy and two buyers. The caller adds the partition. */
Cluster<Node<?>> theatre(Policy policy, Duration annComes, Duration bobComes) {
    return cluster(5, () -> new Replica(5, policy))
            .with(1, () -> new Buyer(0, annComes)).with(1, () -> new Buyer(4, bobComes))
            .names("r0", "r1", "r2", "r3", "r4", "Ann", "Bob");
}
policies.forEach((name, policy) -> {
    var run = theatre(policy, ms(100), ms(400)).partition(ms(50), ms(900), 0, 1, 5).run();
    System.out.println(name);
    for (var line : run.logBook().lines()) System.out.println("    " + line.node() + " " + line.text());
});

// %% [markdown]
// (This time {`r0`, `r1`, Ann} are on one side, {`r2`, `r3`, `r4`, Bob} on the other.) The majority rule sells the seat only once, but it
// turns Ann away although the seat was free when she came. Under *reads only*, which serves every read but needs a majority for a write,
// she is refused one step later. First she is told that the seat is free, and then that she cannot have it. Every rule so far disappoints
// someone.
//
// ### What if the buyers arrive together?
//
// So far Bob has arrived long after Ann. Now consider a *good* day: no cable is cut, the rule is *majority*, and Bob arrives at the same
// moment as Ann, or a little later. We simulate 200 evenings for each of three gaps between their arrivals:

// %%
/** The number of evenings, out of 200 without a partition, on which both get the seat. */
long soldTwice(Duration later) {
    return theatre(policies.get("majority"), ms(100), ms(100).plus(later)).seeds(1, 200)
            .map(run -> Visits.of(run.nodes()).only(visit -> visit.op() == Op.WRITE && visit.served()).count())
            .stream().filter(sold -> sold == 2).count();
}
long together = soldTwice(ms(0)), halfway = soldTwice(ms(50)), apart = soldTwice(ms(100));

assert together == 200 && halfway > 0 && apart == 0;
"sold twice if Bob arrives at the same moment: " + together + " of 200; 50 ms later: " + halfway + "; 100 ms later: " + apart

// %% [markdown]
// No cable is cut, no answer is stale, and yet both get the seat: both read that it is free, then both write. This is the lost update of
// lesson 00. Under the majority rule five replicas behave like *one* copy, and even a single copy does not prevent lost updates. To prevent
// them we need the remedy from lesson 00, compare-and-set: "give me the seat if it is still free". Part 4 of the course shows how several
// servers can provide that operation together. Here we ask something simpler: may a replica answer at all?
//
// ## 4 · Measuring the three rules
//
// One evening is an anecdote. For better evidence, we use five regular visitors, called *shoppers*, one at each replica. Each shopper makes
// two visits a second for thirty seconds; two visits in three are reads, and the rest are writes. The cable is cut from 10 s to 20 s, with
// `r0` and `r1` on the smaller side. We run every rule with twenty seeds.

// %%
Cluster<Node<?>> shop(Policy policy) {
    return cluster(5, () -> new Replica(5, policy)).with(5, () -> new Shopper(5, 60))
            .partition(seconds(10), seconds(20), 0, 1, 5, 6);
}
var seen = new LinkedHashMap<String, List<Visits>>();          // for each policy: the shoppers' visits, one entry per seed
policies.forEach((name, policy) -> seen.put(name, shop(policy).seeds(1, 20).map(run -> Visits.of(run.nodes()))));

seen.get("majority").getFirst().all().stream().limit(3).forEach(System.out::println);

// %% [markdown]
// A `Visit` records the visitor, the replica it went to (its `desk`), the request, the time and the outcome. Now we plot, second by second,
// the share of visits that are served on the smaller side.

// %%
Visits small(Visits all) { return all.only(visit -> visit.desk() <= 1); }           // those at r0 and r1

/** For each second, the mean over all seeds. */
double[] eachSecond(String policy, ToDoubleFunction<Visits> value) {
    return IntStream.range(0, 30).mapToDouble(s -> seen.get(policy).stream()
            .mapToDouble(all -> value.applyAsDouble(all.between(seconds(s), seconds(s + 1)))).average().orElseThrow()).toArray();
}
double[] second = IntStream.rangeClosed(0, 30).asDoubleStream().toArray();

var served = chart("On the smaller side the rule decides who is served: everyone, readers only, or no one")
        .subtitle("5 replicas, cut {2 | 3} from 10 s to 20 s; 4 visits a second there, two in three are reads; mean of seeds 1–20")
        .x("time (s)").y("visits served on the smaller side (%)").yFrom(0).yTo(105).xFrom(0).xTo(30)
        .mark(10, "cut").mark(20, "healed");
for (String policy : seen.keySet()) served.steps(policy, second, eachSecond(policy, all -> small(all).servedPercent()));
served

// %% [markdown]
// But are the answers correct? A read is **stale** if the value it returns had been replaced *before the read began*. More precisely, three
// things happened in this order: the write of that value was acknowledged, a second write began and was acknowledged, and then the read
// began.

// %%
/** How many of a run's stale reads began in each second; the mean over all seeds. */
double[] staleEachSecond(String policy) {
    double[] count = new double[30];
    for (Visits all : seen.get(policy)) for (var visit : all.stale()) count[(int) visit.at().toSeconds()] += 1.0 / 20;
    return count;
}
var old = chart("Replicas that answer without a majority return stale values")
        .subtitle("stale reads of all five shoppers, 10 visits a second; same runs")
        .x("time (s)").y("stale reads a second").yFrom(0).xFrom(0).xTo(30)
        .mark(10, "cut").mark(20, "healed");
for (String policy : seen.keySet()) old.steps(policy, second, staleEachSecond(policy));
old

// %% [markdown]
// (Under *answer always*, a few stale reads occur *after* the partition has healed. When the two sides meet again, the value with the
// higher version wins. Versions count writes and have nothing to do with time, so the winner may be the older value.)
//
// The next table gives the exact numbers, all taken from the runs above. The cell after the table checks the claims made in this section,
// and stops with an error if any of them is false.

// %%
/** The percentage of the `wanted` visits that were served during the partition. */
double percent(String policy, Predicate<Visitor.Visit> wanted) {
    int all = 0, good = 0;
    for (Visits run : seen.get(policy)) {
        for (var visit : run.between(seconds(10), seconds(20)).only(wanted).all()) {
            all++;
            if (visit.served()) good++;
        }
    }
    return 100.0 * good / all;
}
int stale(String policy) { return seen.get(policy).stream().mapToInt(all -> all.stale().size()).sum(); }

var table = Matrix.of("During a partition, every rule either refuses visitors or returns stale values", "rule")
        .subtitle("visits served from 10 s to 20 s, and all stale reads; five replicas, cut {2 | 3}; seeds 1–20");
for (String policy : seen.keySet()) {
    double reads = percent(policy, v -> v.desk() <= 1 && v.op() == Op.READ), writes = percent(policy, v -> v.desk() <= 1 && v.op() == Op.WRITE);
    double larger = percent(policy, v -> v.desk() >= 2);
    table.cell(policy, "smaller side reads", reads == 100, String.format(Locale.ROOT, "%.0f%%", reads))
            .cell(policy, "smaller side writes", writes == 100, String.format(Locale.ROOT, "%.0f%%", writes))
            .cell(policy, "larger side", larger == 100, String.format(Locale.ROOT, "%.0f%%", larger))
            .cell(policy, "stale reads", stale(policy) == 0, String.format(Locale.ROOT, "%.1f per run", stale(policy) / 20.0));
}
table

// %%
assert percent("majority", v -> v.desk() <= 1) == 0 && percent("majority", v -> v.desk() >= 2) == 100;
assert stale("majority") == 0;
assert percent("answer always", v -> true) == 100 && stale("answer always") > 0;
assert percent("reads only", v -> v.desk() <= 1 && v.op() == Op.READ) == 100;
assert percent("reads only", v -> v.desk() <= 1 && v.op() == Op.WRITE) == 0 && stale("reads only") > 0;
"majority: 0% and 100% served, 0 stale. answer always: 100% served, " + stale("answer always") + " stale reads in 20 runs."

// %% [markdown]
// Read the table row by row. *Majority* refuses every visitor on the smaller side, but never returns a stale value. *Answer always* serves
// everyone, but some of its answers are wrong. *Reads only* looks like a compromise, but it turns the smaller side into a museum, where
// visitors can look but everything is out of date.
//
// Why does *reads only* have more stale reads than *answer always*? Under *answer always*, the smaller side accepts writes too, so it
// sometimes has the latest value while the larger side is behind. Moreover, when writes on the two sides overlap in time, neither value
// counts as having replaced the other. Under *reads only*, the smaller side cannot catch up until the partition heals.
//
// ### What happens when the partition heals?
//
// How many *different* values do the five replicas hold? We count them every half second, when no visit is in progress.

// %%
long values(List<Node<?>> nodes) {
    return nodes.subList(0, 5).stream().map(node -> ((Replica) node).copy().value()).distinct().count();
}
/** The highest count in [from, until), over 20 seeds. */
double mostValues(Policy policy, double from, double until) {
    return shop(policy).probe("values", ms(500), nodes -> values(nodes)).seeds(1, 20).map(run -> {
        var counted = run.series("values");
        return IntStream.range(0, counted.times().length).filter(i -> counted.times()[i] >= from * 1e9 && counted.times()[i] < until * 1e9)
                .mapToDouble(i -> counted.values()[i]).max().orElseThrow();
    }).stream().mapToDouble(most -> most).max().orElseThrow();
}
double before = mostValues(answerAlways, 0, 10), meanwhile = mostValues(answerAlways, 10, 20.4), afterwards = mostValues(answerAlways, 20.5, 30);

assert before == 1 && meanwhile == 2 && afterwards == 1;
String.format(Locale.ROOT, "answer always: %.0f value before the partition, up to %.0f during it, and %.0f again half a second after it heals", before, meanwhile, afterwards)

// %% [markdown]
// After the partition heals, the first replica to handle a visit finds both values, and stores a single value on every replica. For a read,
// this is the value with the higher version; for a write, it is the new value. The replicas **converge**, which is all that *eventual
// consistency* promises. That sounds like a happy ending. But there were two values, each acknowledged to a visitor, and one of them is
// silently thrown away. In the theatre, someone turns up with a ticket and has no seat.
//
// ## 5 · Why no fourth rule can work
//
// All three rules have failed. Could a cleverer one succeed? Take *any* rule, however clever, and compare two evenings. The cable is cut
// for the whole of both evenings. On the first evening, Bob buys the seat at 100 ms. On the second he stays at home. On both evenings, Ann
// arrives at 600 ms. What do `r0`, `r1` and Ann see of each evening? (`View.of` lists everything that one node sees: the messages it
// receives, its timers and its log.)

// %%
/** Everything the smaller side sees on an evening when the cable is cut throughout. */
List<String> smallSide(Policy policy, Duration bobComes) {
    var run = theatre(policy, ms(600), bobComes).partition(Duration.ZERO, seconds(60), 0, 1, 5).run(seconds(1));
    var all = new ArrayList<String>();
    for (int i : List.of(0, 1, 5)) all.addAll(View.of(run.trace(), run.trace().nodes().get(i)));
    return all;
}
Duration buys = ms(100), staysAtHome = seconds(50);

policies.forEach((name, policy) -> {
    var sold = smallSide(policy, buys);
    var free = smallSide(policy, staysAtHome);
    assert sold.equals(free);
    System.out.println(name + ": " + sold.size() + " observations, identical on both evenings; the last: " + sold.getLast());
});

// %% [markdown]
// For the smaller side, the two evenings are identical down to the nanosecond: they are *indistinguishable*. So Ann must get the same
// answer on both. "The seat is yours" is wrong on the first evening, and "the seat is taken" is wrong on the second. The only way out is to
// tell her nothing: to refuse, or to make her wait until the partition heals.
//
// This is the whole proof of the **CAP theorem** (Gilbert and Lynch, 2002). The argument holds for every rule, although we *ran* only
// three. (Gilbert and Lynch prove the result twice: theorem 1 covers nodes without clocks, and theorem 2 covers nodes that, like ours, have
// timers and know the longest time a message can take. Without clocks the situation is worse, because no node can tell a lost message from
// a slow one. A store that always answers then cannot guarantee consistency even when no message is lost.)

// %%
reveal(question, "there is none")

// %% [markdown]
// ## 6 · What C, A and P mean
//
// | letter | what it means in the theorem | what it is not |
// |---|---|---|
// | **C**, consistency | all replicas together behave like *one* copy: each operation takes effect at one moment between its request and its response (*linearizable*) | the C of "ACID", which is about rules that the data must obey |
// | **A**, availability | every request to a running replica gets a response other than a refusal | "99.99% of the time": the theorem counts *every* request |
// | **P**, partition tolerance | the network may lose any messages between the sides | something you could choose to do without: cables get cut whether you like it or not |
//
// So the popular summary "pick two of three" is misleading, as Eric Brewer, who first proposed CAP, wrote in 2012. Partitions are a given;
// the choice is between C and A. A store has to choose *only during a partition*, and it can choose separately for each operation. Between
// the two extremes lie many weaker guarantees, the subject of part 5 of the course.
//
// A *checker* examines the *history* of a run, the record of all requests and responses. It can tell us that the run in section 1 violated
// C, and which visits were responsible. (A store is linearizable if all its histories are; lesson 50 explains the picture. A read that
// finds the seat free returns `nil`.)

// %%
var verdict = check(Visits.of(evening.run().nodes()).history(), linearizable(register()));

assert !verdict.passes();
verdict

// %% [markdown]
// Ann's write was acknowledged before Bob's read began, and yet he read that the seat was free. These two visits alone prove the violation.
//
// ## 7 · How many replicas?
//
// Suppose that **four** replicas follow the majority rule, and a partition leaves two on each side. Who is served? Vote first, discuss your
// answer with your neighbour, and then run the cell.

// %%
var fourQuestion = "Four replicas are split two and two. Under majority rule, which side is served?";
predict(fourQuestion, "", "both sides", "the side that was faster", "neither side")

// %%
Visits four(Policy policy) {
    return Visits.of(cluster(4, () -> new Replica(4, policy)).with(4, () -> new Shopper(4, 60))
            .partition(seconds(10), seconds(20), 0, 1, 4, 5).run().nodes());
}
var cut = four((op, reachable) -> reachable.size() > 4 / 2).between(seconds(10), seconds(20));
var half = four((op, reachable) -> reachable.size() >= 4 / 2);          // off by one: >= instead of >

assert cut.servedPercent() == 0;
assert half.servedPercent() == 100 && half.stale().size() > 0;
reveal(fourQuestion, "neither side") + "\nWith >= instead of >, both sides are served, and " + half.stale().size() + " reads are stale."

// %% [markdown]
// A majority is *more than half of all members*. Any two majorities have at least one member in common, and that member still has what the
// earlier majority stored. (Sets of members that are guaranteed to overlap like this are called *quorums*.) Exactly half is not enough.
// Unreachable members also count towards the total: a rule that asks for a majority *of the reachable members* is `answerAlways` in
// disguise.

// %%
var trio = cluster(3, () -> new Replica(3, (op, reachable) -> reachable.size() > 3 / 2))
        .with(1, () -> new Buyer(0, ms(10))).with(1, () -> new Buyer(2, ms(130)))
        .names("r0", "r1", "r2", "Ann", "Bob").latency(constant(ms(5))).run(ms(400));

assert trio.events().stream().filter(Event::isMessage).allMatch(e -> trio.losing(e.seq()).sent("Refused") == 0);
assert trio.losing(64).losing(63).sent("Refused") == 1 && trio.losing(64).losing(63).sent("Written") == 1;
trio.touch().title("Majority of three: how many messages must be lost before Bob is refused?").hide("Enough", "GiveUp", "Come")
        .check("no buyer is refused", r -> r.sent("Refused") == 0).check("the seat is sold at most once", r -> r.sent("Written") <= 1)

// %% [markdown]
// Two, such as both of `r2`'s `Ask` messages. If only one is lost, `r2` and the remaining replica are still a majority.

// %%
var sizes = new StringBuilder("replicas   a majority    can be lost\n");
int[] mayBeLost = new int[8];
for (int n = 1; n <= 7; n++) {
    int majority = n / 2 + 1;
    mayBeLost[n] = n - majority;
    sizes.append(String.format(Locale.ROOT, "%8d %12d %14d%n", n, majority, mayBeLost[n]));
}
assert Arrays.equals(mayBeLost, new int[] {0, 0, 0, 1, 1, 2, 2, 3});
sizes.toString().stripTrailing()

// %% [markdown]
// A cluster of four replicas tolerates only one failure, just like a cluster of three, and the fourth replica is one more machine that can
// fail. That is why clusters usually have three, five or seven members.
//
// ## 8 · What consistency costs without a partition (further)
//
// Even on a good day, a replica has to ask the others to be sure that its value is up to date. How long does a visitor wait when all is
// well, and how long when the cable is cut?

// %%
/** The median duration of the served visits, in milliseconds. */
double waited(Duration from, Duration until) {
    double[] took = seen.get("majority").stream().flatMap(all -> all.between(from, until).all().stream()).filter(visit -> visit.served())
            .mapToDouble(visit -> visit.until().minus(visit.at()).toNanos() / 1e6).sorted().toArray();
    return took[took.length / 2];
}
double calm = waited(Duration.ZERO, seconds(10)), behindTheCut = waited(seconds(10), seconds(20));

assert behindTheCut > 2 * calm;
String.format(Locale.ROOT, "majority rule, median duration of a served visit: %.0f ms when all is well, %.0f ms on the larger side of the partition", calm, behindTheCut)

// %% [markdown]
// A visit takes two round trips on a good day, and two timeouts of 50 ms on a bad one. A replica that answered from its own copy would be
// faster, but it would sometimes be wrong, *even without a partition*. Daniel Abadi (2012) put it like this: if there is a **P**artition,
// choose between **A** and **C**; **E**lse choose between **L**atency and **C**. The initials give this principle its name, *PACELC*.
//
// ## 9 · Comparison with the literature

// %%
String text(String format, Object... values) { return String.format(Locale.ROOT, format, values); }
long linear = seen.get("majority").stream().filter(all -> check(all.history(), linearizable(register())).passes()).count();

var claims = comparison("CAP, measured")
        .check(smallSide(answerAlways, buys).equals(smallSide(answerAlways, staysAtHome)), "no store is consistent and available during a partition", "proven: Gilbert and Lynch 2002, theorems 1 and 2",
                "3 of 3 rules: the smaller side cannot tell two evenings apart", "theirs holds for every rule")
        .check(percent("majority", v -> v.desk() <= 1) == 0 && percent("majority", v -> v.desk() >= 2) == 100, "a majority can keep working", "Attiya, Bar-Noy, Dolev 1995: up to f of 2f + 1 can be lost",
                "smaller side 0%, larger side 100%", "20 runs, f = 2")
        .check(linear == 20 && stale("majority") == 0, "… and stays linearizable", "proven in the same paper", text("%d of 20 histories linearizable", linear), "20 runs; theirs holds for all")
        .check(stale("answer always") > 0 && afterwards == 1, "without consistency, reads are stale, but replicas converge", "no figure",
                text("%.1f stale reads per run; one value half a second after healing", stale("answer always") / 20.0), "depends on the load");

assert claims.agrees();
claims

// %% [markdown]
// ## 10 · Your turn: a rule for a real shop (20 min)
//
// A shop gets three kinds of requests. A `READ` comes from a customer at the till, who needs the *current* price. A `WRITE` sets a new
// price. A `BROWSE` comes from a customer who is only looking, so an older price will do. The shop requires the following:
//
// | | a replica that reaches more than half of all members | any other replica |
// |---|---|---|
// | `READ` | served, and never stale | refused |
// | `WRITE` | served | refused; the two sides of a partition never both acknowledge writes |
// | `BROWSE` | served | served |
//
// `members` lists all replicas; `reachable` lists those that have just replied, including the replica that is asking. The number of
// replicas varies (it may be three, four or seven, for example), and one of them may be down for good. In Java the three kinds are
// `Op.READ`, `Op.WRITE` and `Op.BROWSE`.
//
// Every replica uses your class as its policy, and the network is partitioned at unpredictable times. Before you write anything, run the
// class's cell and the check below it: seeing the check fail is part of the exercise. Then put your code in place of the line that throws
// an exception, and run both cells again.

// %%
class MyPolicy implements Policy {
    final List<NodeId> members;

    MyPolicy(List<NodeId> members) { this.members = members; }

    public boolean mayServe(Op op, List<NodeId> reachable) {
        // BEGIN SOLUTION
        return op == Op.BROWSE || 2 * reachable.size() > members.size();
        // END SOLUTION
    }
}

// %%
grade("01-policy", MyPolicy.class)

// %% [markdown]
// ## The reading
//
// Eric Brewer,
// [*CAP twelve years later: how the "rules" have changed*](https://www.infoq.com/articles/cap-twelve-years-later-how-the-rules-have-changed/),
// IEEE Computer 45(2), 2012, [doi:10.1109/MC.2012.37](https://doi.org/10.1109/MC.2012.37). He conjectured the theorem in 2000; here he says
// how it should, and should not, be used. Then, if you like proofs, read three pages of Seth Gilbert and Nancy Lynch,
// [*Brewer's conjecture and the feasibility of consistent, available, partition-tolerant web services*](https://www.comp.nus.edu.sg/~gilbert/pubs/BrewersConjecture-SigAct.pdf),
// SIGACT News 33(2), 2002, [doi:10.1145/564585.564601](https://doi.org/10.1145/564585.564601), sections 3.1 and 4.1 to 4.3.
//
// **In our words.** Partitions are rare, so there is little reason to give up either C or A while the network is healthy. When a partition
// does occur, a system should detect it, enter a mode in which it limits some operations, and afterwards *recover*: merge what the two
// sides have written, and compensate for any conflicting promises they made.

// %% [markdown] tags=["written:01-cap"]
// **Read and summarize.** One to three sentences per box, in your own words; at most 120 words in all.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what must a designer choose, and when?* | *what is C, what is A, and what may the network do?* | *a proof, a system, an example?* | *a system that does not have to choose? one whose partition never ends?* |
//
// <details><summary>Our four boxes, and five points yours should cover. Fill in yours first.</summary>
//
// **Claim.** "Two of three" is wrong: partitions are not optional. Only during a partition must each operation choose between consistency
// and availability; otherwise a system can have both.
//
// **Assumption.** C means one up-to-date copy, and A means that every running node answers every request. Messages may be lost, and
// timeouts detect partitions.
//
// **Evidence.** The theorem was proven in 2002: one side cannot tell whether the other has written. In Brewer's example, disconnected cash
// machines pay out small sums, and the bank handles overdrafts later.
//
// **What would break it.** Data that only one side reads and writes stays both consistent and available. Operations that commute merge
// without conflict, although reads can be stale. A permanent partition allows no recovery.
//
// **Score yourself**, one point for each of these:
//
// 1. The network decides whether there is a partition; designers choose between C and A.
// 2. The choice exists only during a partition, and may differ from operation to operation.
// 3. C is linearizability (one copy), not the C of ACID; A means that every request to a running node is answered.
// 4. The proof: a node that cannot hear the other side behaves the same whether or not the other side has written.
// 5. A system that chooses A must recover afterwards: merge what both sides wrote, and compensate for conflicting promises.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. Which of the three rules would you choose for the seats in a theatre? For the number of "likes" on a photograph? For an alarm that
//    must ring?
// 2. In section 1, who gets the seat if the three replicas use the *majority* rule? And who would get it if both `r0` and `r1` were on
//    Ann's side of the partition?
// 3. The majority rule uses a 50 ms timeout. Why does its correctness not depend on an accurate clock?
// 4. A colleague sets the timeout to 5 ms instead of 50. Messages take up to 10 ms. What happens to availability and to consistency under
//    *majority*? And under *answer always*?
// 5. You have two data centres, with three replicas in one and two in the other. Which cable would you least like a digger to cut?
// 6. "We run in one data centre with a very good network, so we have C and A." What is wrong with this claim, and what is right about it?
// 7. A read under *majority* writes back what it found before it answers. Describe a run with two readers and a half-finished write in
//    which this step matters.
// 8. For `BROWSE`, a replica is available but not consistent; for `READ`, it is the other way round. Is the shop in section 10 "CP" (it
//    chooses consistency) or "AP" (it chooses availability)?
//
// <details><summary>Short answers</summary>
//
// 1. For seats, choose *majority* plus compare-and-set (section 3): a double sale costs more than a refusal. For likes, choose *answer
//    always*: no one will notice if a few are lost. For the alarm, choose *answer always* or, better still, make it ring when in doubt.
//    · 2. Bob gets it, because `r0` alone is not a majority. In the second case Ann gets it, even if Bob comes first, because now `r2` is
//    alone. · 3. The timeout only decides which replicas are considered unreachable, and a mistake there can only cause a refusal. · 4.
//    Under *majority*, replicas refuse nearly everything, and stay consistent. Under *answer always*, they serve everything, and now a read
//    can be stale even without a partition. · 5. The power cable of the data centre with three replicas, because cutting it leaves no
//    majority. · 6. Even in one data centre, switches fail, and a paused process has the same effect as a partition. However, partitions
//    may be so rare that refusing requests during one costs little. · 7. A write has reached one replica of five. Reader 1 asks a majority
//    that includes this replica, and returns the new value. If it did not write that value back, reader 2 could later ask a different
//    majority and return the old one. · 8. Neither: the choice is made for each operation.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | replica | one of several nodes that keep copies of the same data |
// | CAP theorem | during a partition, a store cannot both behave like one copy and answer every request |
// | availability | every request to a running node gets a response that is not a refusal |
// | majority | more than half of all members, whether or not they can be reached |
// | stale read | a read of a value that had been replaced before the read began |
// | converge | to hold the same value again on all replicas, some time after a partition has healed |
// | PACELC | if there is a partition, availability or consistency; else, latency or consistency |
//
// ## Further
//
// - H. Attiya, A. Bar-Noy, D. Dolev, *Sharing memory robustly in message-passing systems*, JACM 42(1), 1995,
//   [doi:10.1145/200836.200869](https://doi.org/10.1145/200836.200869): the algorithm that our replicas follow under the majority rule, in
//   a version for a single writer.
// - D. Abadi, *Consistency tradeoffs in modern distributed database system design*, IEEE Computer 45(2), 2012,
//   [doi:10.1109/MC.2012.33](https://doi.org/10.1109/MC.2012.33): PACELC.
// - M. Kleppmann, [*A critique of the CAP theorem*](https://arxiv.org/abs/1509.05393), 2015: what the theorem leaves out, above all network
//   delay.
// - Open-ended exercise: when a replica cannot serve a write, make it *keep* the write and apply it once the partition has healed. What
//   must the visitor be told in the meantime?
//
// **Next session:** [02 · the workbench](02-crash-workbench.ipynb): how to put such a store under load, measure it and check its results,
// and how to run your class as a real process.
