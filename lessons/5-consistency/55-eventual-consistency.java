// %% [markdown]
// # 55 · Eventual consistency, and apologies
//
// | | |
// |---|---|
// | **Time** | core 65 min: sections 1 to 5 with the exercise · the readings 75 min |
// | **Needs** | lesson 00: how a cell runs, what a node and a seed are |
// | **You can then** | estimate how many acknowledged writes a crash loses; explain when a read can be stale, and measure how often it is; weigh the cost of caution against the cost of apologies; write a data type that gives the same result in whatever order its changes arrive |
// | **Its model** | *network:* delays messages, loses none · *processes:* one crashes in section 1 · *clocks:* agree |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.quicksand.*;

lesson("55-eventual-consistency", "0.1")

// %% [markdown]
// ## 1 · Fifty orders that never were
//
// A shop takes a thousand orders a second and confirms each one immediately. Every 100 ms its server, the primary, ships the log of orders
// to a backup in another city, so that the backup can take over if necessary. Then the primary fails for good.

// %%
/** The number of confirmed orders that the backup lacks, averaged over 200 crashes at different times. */
double lost(int everyMillis) {
    return IntStream.range(0, 200).mapToDouble(i -> {
        var run = cluster(2, () -> new Shop(ms(1), ms(everyMillis))).latency(constant(ms(1))).crash(0, micros(500_000 + everyMillis * 5L * i)).run(ms(500 + 2 * everyMillis));
        return run.node(0).orders() - run.node(1).orders();
    }).average().getAsDouble();
}

double[] every = {10, 50, 100, 200};
double[] gone = Arrays.stream(every).map(e -> lost((int) e)).toArray();

assert Math.abs(gone[2] - 50.5) < 1;
chart("On average, a crash loses half an interval's worth of orders").subtitle("1,000 orders a second; mean of 200 crashes per point").x("log shipping interval (ms)").y("orders lost").xFrom(0).yFrom(0).line("lost", every, gone)

// %% [markdown]
// With an interval of 100 ms, a crash leaves about 50 customers holding a confirmation for an order that no server knows about. The shop
// could confirm each order only once the backup has it; this is called *synchronous replication*. The shop then loses no orders, but every
// confirmation has to wait for a round trip, and the shop cannot take orders while the backup is down.
//
// Many shops do not wait for the backup. They use *asynchronous replication* and decide how much data they can afford to lose in a crash, a
// limit known as the *recovery point objective*. Pat Helland and David Campbell point out that, in such a system, whatever a replica tells
// you is only a **guess**. The information may get lost, or another replica may have done something that contradicts it. When a guess turns
// out to be wrong, a program or a person has to make an **apology**.
//
// ## 2 · How often is a read stale?
//
// A value is stored on three replicas. A write goes to all of them and is complete when *W* of them have acknowledged it. A read asks all
// of them and takes the newest value among the first *R* responses. Suppose that a client reads the value as soon as its write is complete.
// The read is *stale* if it returns the old value.

// %%
var question = "W = 1, R = 1. How often is the old value read?";
predict(question, "", "never", "about 1 time in 5", "about 2 times in 3")

// %%
double[] later = {0, 5, 10, 20, 40};

double[] stale(int reads, int writes) {
    return Arrays.stream(later).map(t -> 100 * Arrays.stream(cluster(4, () -> new Copies(reads, writes, ms((long) t))).latency(exponential(ms(1), ms(10))).seeds(1, 1_000)
            .measure("stale", run -> Boolean.TRUE.equals(run.nodes().getLast().stale()) ? 1 : 0).values("stale")).average().getAsDouble()).toArray();
}

var ages = chart("Stale reads become rare soon after a write; with R + W > 3 there are none").subtitle("3 replicas, 1,000 seeds per point; a message takes 1 ms plus a random delay of 10 ms on average").x("time from completed write to read (ms)").y("stale reads (%)").yFrom(0);
double[] oneOne = stale(1, 1), twoTwo = stale(2, 2);

assert oneOne[0] > 15 && oneOne[0] < 25 && oneOne[4] < 1 && Arrays.stream(twoTwo).sum() == 0;
ages.line("R = 1, W = 1", later, oneOne).line("R = 1, W = 2", later, stale(1, 2)).line("R = 2, W = 1", later, stale(2, 1)).line("R = 2, W = 2", later, twoTwo)

// %%
reveal(question, "about 1 time in 5")

// %% [markdown]
// This is what **eventually consistent** means: for a while you may read the old value, but if there are no more writes, eventually every
// read returns the new one. There is no guarantee of how long that takes. With R = W = 1, one read in a thousand is still stale after
// 40 ms. If R + W > N, where N is the number of replicas, then every read reaches a replica that has the write, so no read is stale. An
// example is R = W = 2 with N = 3. This guarantee holds only for writes that are *complete*. While a write is still in progress, one reader
// may see it and the next one may not; lesson 50 shows such a run.

// %%
var nearby = cluster(4, () -> new Copies(1, 1, ms(0))).names("near", "far1", "far2", "client")
        .latency(constant(ms(1))).distance(ms(1), 1, 2).run(ms(100));

assert !nearby.node(3).stale() && nearby.delaying(4, ms(10)).node(3).stale();
nearby.touch().title("R = W = 1. Which late message makes the read stale?")
        .check("the read is not stale", r -> !Boolean.TRUE.equals(r.node(3).stale()))

// %% [markdown]
// If the `Write` to the near replica is 10 ms late, a far replica completes the write, but the near one still answers the read first.
//
// ## 3 · What does a wrong guess cost?
//
// Four ticket desks sell the 100 seats on one flight. Asking the other desks before each sale would be slow, so each desk keeps selling as
// long as there *seems* to be a free seat, and from time to time tells the others what it has sold. Together they sell about 40 seats a
// second.

// %%
/** The number of seats sold, averaged over 200 flights. */
double sold(int limit, double everyMillis) {
    return Arrays.stream(cluster(4, () -> new Desk(limit, ms(100), ms((long) everyMillis))).latency(constant(ms(20))).seeds(1, 200)
            .measure("sold", run -> run.nodes().stream().mapToInt(Desk::sold).sum()).values("sold")).average().getAsDouble();
}

double[] told = {50, 200, 400, 600, 800, 1_000};
double[] over = Arrays.stream(told).map(t -> sold(100, t) - 100).toArray();

assert over[0] < 3 && over[5] > 10;
chart("The less often the desks exchange updates, the more passengers are left without a seat").subtitle("4 desks, 100 seats; mean of 200 flights per point").x("time between updates (ms)").y("passengers without a seat").xFrom(0).yFrom(0).line("oversold", told, over)

// %% [markdown]
// What can the airline do? The desks can exchange updates more often. Or they can stop selling earlier: if they sell as if the plane had
// fewer seats, there are fewer apologies and more empty seats. Suppose that an apology costs as much as ten empty seats, and that the desks
// exchange updates once a second.

// %%
double[] limits = {55, 60, 65, 70, 75, 80, 85, 90, 95, 100};
var flights = Arrays.stream(limits).mapToObj(limit -> cluster(4, () -> new Desk((int) limit, ms(100), seconds(1))).latency(constant(ms(20)))
        .seeds(1, 200).measure("sold", run -> run.nodes().stream().mapToInt(Desk::sold).sum()).values("sold")).toList();
double[] costs(int apology) {
    return flights.stream().mapToDouble(f -> Arrays.stream(f).map(n -> n > 100 ? apology * (n - 100) : 100 - n).sum() / f.length).toArray();
}
int cheapest(double[] costs) { return IntStream.range(0, costs.length).boxed().min(Comparator.comparingDouble(i -> costs[i])).get(); }

assert limits[cheapest(costs(10))] == 75;
knob("cost of an apology (empty seats)", List.of(1, 2, 5, 10, 20, 50, 100), apology -> {
    double[] costs = costs(apology);
    int best = cheapest(costs);
    return chart("It is cheapest to sell as if the plane had %.0f seats instead of 100".formatted(limits[best]))
            .subtitle("one update per second; mean of 200 flights per point").x("sales limit that the desks use (seats)")
            .y("cost per flight (empty seats)").logY().yFrom(5).yTo(2_000).line("cost", limits, costs)
            .label(limits[best], costs[best], "cheapest");
}).at(10)

// %% [markdown]
// With a limit of 75 the desks still sell more than 75 seats, because each works with stale numbers, but they rarely sell more than 100.
// The best limit depends on how often the desks exchange updates, and on costs that only the business can estimate. This is the business
// side of consistency: *how much can a wrong guess cost, and how much does it cost to be sure?* Helland and Campbell give an example: a
// bank may let a single replica clear a cheque for less than 10,000 dollars, but require it to consult all the other replicas before
// clearing a larger one.
//
// ## 4 · Your turn: a cart that accepts changes in any order (20 min)
//
// Wrong guesses are easiest to repair if operations can be applied in any order, and more than once. Helland and Campbell ask for
// operations that are **a**ssociative, **c**ommutative, **i**dempotent and **d**istributed, and call this combination *ACID 2.0*. A data
// type with such operations is now called a *conflict-free replicated data type* (CRDT), and you are about to write one.
//
// Several replicas, or *copies*, of a shopping cart are modified independently and exchange their changes later. Write one replica:
//
// - `hear(change)`: a change arrives, from the customer or from another replica. A `Change` has a unique `id()`, an `item()`, and a `count()`: 2 if two units were added, −1 if one was removed. Changes arrive in any order, and may arrive more than once.
// - `known()`: returns all the changes that you must pass on to another replica.
// - `contents()`: returns the items in the cart, each with its quantity. An item's quantity is the sum of all its counts, and the item is in the cart only if that sum is at least 1.

// %%
class MyCart implements Cart {
    final Map<String, Change> changes = new TreeMap<>();                    // by id

    @Override public void hear(Change change) {
        // BEGIN SOLUTION
        changes.put(change.id(), change);
        // END SOLUTION
    }

    @Override public List<Change> known() {
        // BEGIN SOLUTION
        return List.copyOf(changes.values());
        // END SOLUTION
    }

    @Override public Map<String, Integer> contents() {
        // BEGIN SOLUTION
        var contents = new TreeMap<String, Integer>();
        for (Change change : changes.values()) contents.merge(change.item(), change.count(), Integer::sum);
        contents.values().removeIf(count -> count < 1);
        return contents;
        // END SOLUTION
    }
}

// %%
grade("55-cart", MyCart.class)

// %% [markdown]
// The price is memory: the cart keeps every change that was ever made to it. It cannot simply add up old changes and forget them, because
// it would then count a late duplicate twice. The counter of lesson 33 needs less memory: each server keeps a running total of its own
// changes, and servers exchange only those totals.
//
// ## The readings
//
// - Pat Helland and David Campbell, [*Building on Quicksand*](https://arxiv.org/abs/0909.1788), CIDR 2009, 9 pages.
// - Werner Vogels, [*Eventually Consistent – Revisited*](https://www.allthingsdistributed.com/2008/12/eventually_consistent.html), 2008, 15 minutes.

// %% [markdown] tags=["written:55-when"]
// **When is eventual consistency appropriate, and when is it potentially dangerous?** Answer in at most 120 words, with at least one number that you have measured in this lesson.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// Eventual consistency is appropriate where a wrong answer is rare, soon corrected, and cheap to repair. After 40 ms one read in a thousand
// was stale, and it was cheapest to apologize to a few passengers now and then. It is dangerous where a wrong answer cannot be taken back:
// a door unlocked, a drug given, a large sum paid out. It is also dangerous where errors go unnoticed: the fifty lost orders had been
// confirmed, and only the customers knew about them. Finally, eventual consistency needs operations that can be applied in any order. Where
// the order matters, as with a balance that must never fall below 0, the replicas have to coordinate first.
//
// **Score yourself**, one point for each of these:
//
// 1. What matters is the cost of a wrong answer, and whether the damage can be repaired.
// 2. You give an example in which the damage cannot be repaired.
// 3. Operations must give the same result when they are reordered or repeated; a rule that depends on their order needs coordination.
// 4. You use a number that you measured as evidence.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. The shop ships its log every 20 ms and takes 3,000 orders a second. How many orders are lost in a crash, on average?
// 2. One of three replicas is down. What stops working with R = 3 and W = 1? What about R = 1 and W = 3?
// 3. Although R + W > N, one read returns the new value and the next returns the old one. How is that possible?
// 4. Each desk gets 25 seats of its own, and never asks the others. What is gained, and what is lost?
// 5. Why are operations like "add 1" commutative, while operations like "set the price to 9" are not?
// 6. Two replicas of a cart are merged by taking the union of their contents. Which items can reappear?
// 7. Can a bank account be stored as a set of operations if it must not go below 0?
// 8. Who apologizes in your system, and how do they find out that they have to?
//
// <details><summary>Short answers</summary>
//
// 1. About 30, plus those in flight. · 2. In the first case no read completes; in the second, no write does. · 3. The write was not complete yet: one read reached the replica that had it, and the next did not. · 4. There are no apologies and no messages, but one desk may turn people away while another still has seats. Splitting a limit in advance like this is called *escrow*. · 5. If two clients set different prices, the last one wins, so the order matters. · 6. Any item that was removed from only one of them. · 7. The balance can be stored that way, but the limit cannot be enforced: two replicas may each allow a payment, and together overdraw the account. · 8. If you do not know, the customers will tell you.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | log shipping | a primary sends its log of changes to a backup |
// | asynchronous replication | the primary acknowledges a write before a backup has it, so a crash can lose acknowledged writes |
// | apology | what makes up for a promise that could not be kept |
// | commutative | describes operations that give the same result in any order |
//
// ## Further
//
// - Use five replicas instead of three. Which pairs of R and W prevent stale reads? Which of them let both reads and writes complete when two replicas are down?
// - For section 3, write a desk that reports after every five seats it sells, instead of at fixed intervals. How many messages does it need if the number of apologies is to stay the same?
