// %% [markdown] tags=["edition:5"]
// # 55 · Eventual consistency, and apologies
//
// **If replicas make promises without asking each other, what do we do when they have promised too much?**
//
// In lesson 54 each stock had a single home, so a buyer who could not reach it had to wait. Now imagine an airline with ticket desks in
// Paris and Tokyo. Each desk answers from its own copy of the bookings, and tells the other later. One seat is left on tonight's flight.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.EventualConsistencyFigures.*;
import static distsys.figures.SeatSales.*;
import distsys.algo.quicksand.*;

lesson("55-eventual-consistency")

// %% jupyter={"source_hidden": true}
// Drawing: two desks each sell the last seat
lastSeatSoldTwice()

// %% [markdown]
// A desk's bar shows the sales that it knows of. Paris sells the seat to Ann. Tokyo has not heard of that, and sells it to Bob. Then the
// desks exchange reports, and their bars turn red.
//
// The store has done all that *eventual consistency* promises: once the updates stop, the replicas agree. Yet two people are packing for
// one seat. We will build desks that notice such a mistake and make up for it, and then work out how many mistakes the airline can
// afford.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 20–40 min · the assigned reading 45 min |
// | **Needs** | [30](../3-gossip/30-epidemics.ipynb): eventual consistency · [33](../3-gossip/33-lab-global-counter.ipynb): merging replicas |
// | **Goals** | record operations so that they can arrive late, twice and in any order; make replicas agree on who gets an apology; choose between guessing, coordination and escrow by what each costs |
// | **Assumptions** | *network:* may lose, delay and duplicate messages, and partition · *nodes:* do not crash · *clocks:* not needed |

// %% [markdown]
// ## 1 · Remember what happened
//
// Why doesn't Tokyo ask Paris first? Every sale would wait for a round trip across the world, and during a partition Tokyo could sell
// nothing. Our airline would rather keep selling. In *Building on Quicksand*, Pat Helland and David Campbell describe such a system in
// three words:
//
// - A replica has **memories**: the operations that it has seen so far.
// - Whatever it does on that basis is a **guess**. "There is a seat for you" really means "as far as I know".
// - When memories meet and a guess proves wrong, the business makes an **apology**, such as a refund or a later flight.
//
// What should a desk remember? It could keep just its *state*, a count of the seats sold, and merge by taking the higher count. Or it could
// keep the *operations* that led there, the bookings themselves. Below, two seats are left. While the link was cut, Paris sold one to Ann,
// and Tokyo sold one to Bob. Then the link healed, and the desks merged their counts.

// %% tags=["recorded"]
// Recorded: two desks that sell seats, lose their link and merge
class CountingDesk extends TicketDesk {
    CountingDesk(int seats) { super(seats, 100); }
    // Numbers in place of IDs: the union of two such sets is the higher count.
    @Override public boolean sell(String booking) { return super.sell("" + (sold.size() + 1)); }
}
var selling = countsOrBookings(CountingDesk::new, seats -> new TicketDesk(seats, 100));
var states = selling.states();
String pressing(String... buttons) {
    int at = states.start();
    for (String button : buttons) {
        at = states.controls(at).stream().filter(c -> c.name().equals(button)).findFirst().orElseThrow().targets().getFirst();
    }
    return states.caption(at).text();
}
assert pressing().contains("agree on 1 sale, but 2 passengers") && pressing("Switch design").startsWith("✓");
assert pressing("Sell in Paris").contains("3 tickets for 2 seats, and neither desk knows");
assert pressing("Sell in Paris", "Switch design").matches("✓.*tells Cat that it is sold out.*");
assert pressing("Empty the plane", "Sell in Paris", "Ann retries in Tokyo").contains("counted twice");
assert pressing("Empty the plane", "Switch design", "Sell in Paris", "Ann retries in Tokyo").startsWith("✓");
assert pressing("Empty the plane", "Switch design", "Cut the link", "Sell in Paris", "Ann retries in Tokyo", "Heal and merge").startsWith("✓");
assert pressing("Empty the plane", "Switch design", "Cut the link", "Sell in Paris", "Sell in Tokyo", "Sell in Paris", "Heal and merge")
        .contains("3 tickets for 2 seats, and both desks know");
selling

// %% [markdown]
// Both desks had counted to 1, so the merge lost a sale. *Try it:*
//
// 1. Sell one more seat. The plane is now overbooked, and neither desk will ever find out. Press **Switch design** to see the same
//    customers at desks that remember who bought.
// 2. Empty the plane, sell to Ann in Paris, and let her retry in Tokyo, as she would if her ticket were lost. Compare the two designs.
// 3. Empty it again, and use bookings. Can you still sell three tickets?
//
// One count per desk, as in lesson 33, would keep both sales. But to any counter, a retry is a second passenger. So a desk remembers the
// bookings. The passenger's app gives each a unique ID, here simply her name, and keeps it on every retry. Even if both desks sell Ann a
// seat, they record the same ID, and the merged set holds one booking. Had the desks chosen the IDs, they would have invented two.
//
// Bookings do not prevent the third ticket: cut the link, and sell at both desks. But after the merge the desks *know*, and can do
// something about it. Here is such a desk. A passenger sends it `Buy` and gets a `Reply`, and desks send each other a `Report`.
// (The interface `Desk` only lets the picture call its methods.)

// %%
class TicketDesk extends Node<Object> implements Desk {
    final Set<String> sold = new LinkedHashSet<>();  // IDs, in order of arrival
    final int limit, interval;                       // seats; ms between reports
    TicketDesk(int limit, int interval) {
        this.limit = limit;
        this.interval = interval;
    }
    @Override public boolean sell(String booking) {
        if (sold.contains(booking)) return true;     // RULE 1: recognize a retry
        if (sold.size() >= limit) return false;
        sold.add(booking);                           // a guess: a seat seems free
        return true;
    }
    @Override public void merge(List<String> theirs) { sold.addAll(theirs); }
    @Override public List<String> known() { return List.copyOf(sold); }

    void report() {                                  // group() lists the desks
        for (NodeId to : group()) if (!to.equals(id())) send(to, new Report(known()));
        after(ms(interval), "report");
    }
    @Override protected void start() { after(ms(interval), "report"); }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Buy(var id) -> send(from, new Reply(sell(id) ? "ticket" : "sold out"));
            case Report(var theirs) -> merge(theirs);
            default -> report();                     // the timer
        }
    }
}

// %% [markdown]
// ### Your turn: the airline's shopping cart
//
// The airline also has a shop, where Ann fills a cart with things for her flight, such as a book. Each desk keeps a replica of that cart,
// and you will write it. It adds one difficulty: a desk's bookings only grow, but Ann can take things out again.
//
// Suppose that she removes the book in Paris, while Tokyo still has it. If the desks merge the cart's *contents*, they cannot tell "removed
// here" from "added there", and the book comes back. Like a count of seats, the contents say too little about what happened. So treat
// every change, even a removal, as a desk treats a booking: remember it under its ID, and compute the contents from what you remember.
//
// A `Change` has a unique `id()`, an `item()` and a `count()`: 2 if two units were added, −1 if one was removed.
//
// **Stage 1: count each change once.** Write two methods:
//
// - `hear(change)` is called when a change arrives. Like Ann's retry, the same change may arrive again, at any time.
// - `contents()` returns the items in the cart, each with its quantity. An item's quantity is the sum of its counts, and the item is in
//   the cart only if that sum is at least 1.

// %%
class MyCart implements Cart {
    final Map<String, Change> changes = new TreeMap<>();                    // by id

    @Override public void hear(Change change) {
        // BEGIN SOLUTION
        // A duplicate has the same ID, so it only replaces itself.
        changes.put(change.id(), change);
        // END SOLUTION
    }

    @Override public List<Change> known() {
        // BEGIN SOLUTION
        // The other replica may lack any change, and needs the IDs to spot duplicates.
        return List.copyOf(changes.values());
        // END SOLUTION
    }

    @Override public Map<String, Integer> contents() {
        // BEGIN SOLUTION
        var contents = new TreeMap<String, Integer>();
        for (Change change : changes.values()) contents.merge(change.item(), change.count(), Integer::sum);
        // Filter only at the end: a removal may have overtaken its addition.
        contents.values().removeIf(count -> count < 1);
        return contents;
        // END SOLUTION
    }
}

// %%
grade("55-cart", MyCart.class)

// %% [markdown]
// ## 2 · Agreeing is not the same as being right
//
// Our desks converge: once sales stop, they all end up with the same set. There are two reasons. Every booking eventually reaches every
// desk, because each report repeats them all, so a lost report only delays the news. And desks that have heard of the same bookings have
// the same set. Like the merge of lesson 33's counter, adding to a set is commutative and idempotent, so neither order nor duplicates
// matter.
//
// Let's test that on a whole flight. The method `flight` sets up four `BusyDesk`s, each of which gets about ten customers a second, for
// five seconds. The network loses and duplicates messages, and for three seconds it cuts off Paris and Tokyo from the other two desks.

// %%
class BusyDesk extends TicketDesk {                  // each customer is a timer
    static final int GAP = 100;                      // mean ms between customers
    BusyDesk(int limit, int interval) { super(limit, interval); }
    void await(int customer) { after(random().exponential(ms(GAP)), customer); }
    @Override protected void start() { super.start(); await(1); }
    @Override protected void receive(NodeId from, Object msg) {
        if (!(msg instanceof Integer n)) super.receive(from, msg);
        else if (now().toSeconds() < 5 && sell(id() + "-" + n)) await(n + 1);
    }
}
int deskCount = 4;
Cluster<BusyDesk> flight(int limit, int interval) {
    return cluster(deskCount, () -> new BusyDesk(limit, interval))
            .latency(constant(ms(20))).withoutFields();
}
long issued(List<BusyDesk> desks) {                  // the true total
    return desks.stream().flatMap(desk -> desk.sold.stream()).distinct().count();
}

// %%
int cutAt = 1, healAt = cutAt + 3;                   // in seconds
var rough = flight(100, 200)                         // seats; ms between reports
        .loss(0.2).duplication(0.2).latency(uniform(ms(5), ms(300)))
        .partition(seconds(cutAt), seconds(healAt), PARIS, TOKYO);
var probed = rough.probe("really sold", ms(50), all -> issued(all))
        .probe("known in Paris", ms(50), all -> all.get(PARIS).sold.size())
        .run(seconds(6));
totals(probed, probed.node(PARIS).limit)
        .mark(cutAt, "partition begins").mark(healAt, "partition heals")

// %% [markdown]
// The gap between "really sold" and "known in Paris" is what Paris does not know. The plane is full after about 2.5 s, but Paris still
// sees free seats, and keeps selling. When the partition heals, the lines meet, far above the number of seats.
//
// "At most 100 tickets" is an **invariant**, a condition that must always hold. Each desk checked it before every sale, and together they
// still broke it, as the servers of lesson 33 broke their limit. No cleverer merge can help, because the tickets are issued before any
// merge takes place.
//
// Not every invariant is at risk. If "every booking names a passenger" is true of two sets, it is true of their union. So ask this of
// each rule in your own system: **can two states that both obey it merge into one that does not?** If so, checking that rule at each
// replica is not enough.

// %% [markdown]
// ### Stage 2: replicas meet
//
// Now the desks' replicas of Ann's cart must converge too. Write `known()`, which returns the changes to pass on to another replica's
// `hear`. Like a desk's report, it must be enough for a replica that has missed anything, or everything.
//
// Changes now arrive in any order. If "remove a book" overtakes "add a book", the cart must still end up empty. Does yours?
//
// This cart, too, can converge on a wrong answer. If both desks remove the only book, its count becomes −1, and the next book that is added
// does not appear. An *observed-remove set* cures that by letting a removal cancel only the additions that it has seen. Yours need not.

// %%
grade("55-cart", MyCart.class)

// %% [markdown]
// ## 3 · Who gets the apology?
//
// Back to Ann and Bob, who both have a ticket for the last seat. So far, they find out at the gate. The desks could tell them much sooner,
// by checking the invariant after every merge. They cannot just delete a booking, because its owner has been promised a seat and may have
// booked a hotel. An apology is a new action: "We are sorry. Here is a seat on tomorrow's flight, and a voucher."
//
// Who keeps the last seat? First come, first served sounds fair: a desk goes through its bookings in the order in which it learned of them,
// and apologizes to those that do not fit.

// %%
var whoFlies = "Paris has sold the last seat to Ann, and Tokyo to Bob. After the "
        + "merge, each desk applies first come, first served. How many of them fly?";
predict(whoFlies, "", "both", "one", "neither")

// %% [markdown]
// The class below sorts its bookings before it decides. Switch off rule 2 in the picture, and you get first come, first served.

// %%
class SorryDesk extends TicketDesk {
    List<String> queue;                          // those in front keep their seats
    SorryDesk(int seats, int interval) { super(seats, interval); }

    @Override public void merge(List<String> theirs) {
        super.merge(theirs);
        queue = new ArrayList<>(sold);
        Collections.sort(queue);                 // RULE 2: one order at every desk
        queue.stream().skip(limit).forEach(this::apologize);
    }
    void apologize(String booking) {
        for (NodeId node : members()) {          // find the passenger
            if (node.name().equals(booking)) send(node, new Reply("apology"));
        }
    }
}

// %%
Run<?> lastSeat() { return annAndBob(() -> new SorryDesk(1, 100)).run(ms(195)); }
long flying(Run<?> run) {
    return run.nodes().stream()
            .filter(n -> n instanceof Passenger p && "ticket".equals(p.has())).count();
}
ruleSwitch(2, () -> lastSeat()).check("one passenger flies", run -> flying(run) == 1)
        .show(run -> whoIsSorry(run).title("Passengers who fly: " + flying(run)))

// %% [markdown]
// With the rule, both desks sort by ID, and both apologize to Bob. The alphabet is hardly fair, but any order will do if all desks compute
// it from the bookings alone. They could sort by fare, for example, and break ties by ID.
//
// Our question was about the desks *without* the rule. Under first come, first served, how many of the two passengers fly?

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from the order of the bookings at two desks
reveal(whoFlies, flyingIfFirstComeFirstServed(seats -> new TicketDesk(seats, 100)))

// %% [markdown]
// Without the rule, Paris heard of Ann first, and apologizes to Bob. Tokyo heard of Bob first, and apologizes to Ann. The airline pays
// for two vouchers, and the seat stays empty! The desks had the same bookings, but their decision depended on the order of arrival.
//
// <!-- end of reveal -->
//
// Notice that Bob hears from both desks, and will hear again after every report. That makes up for lost messages, but he must get only
// one voucher. So the apology has to be idempotent too: a real airline would use the booking's ID as the voucher's number.
//
// ### The whole protocol
//
// 1. The passenger gives her booking an ID, and sends it to any desk. She retries with the same ID.
// 2. **Guess.** A desk that already has the ID replies with the ticket. Otherwise it records the booking and issues a ticket if it knows
//    of fewer bookings than the limit, and refuses if not.
// 3. **Share memories.** At regular intervals, each desk reports all its bookings to the others, which add them to their own.
// 4. **Apologize.** After each merge, a desk sorts its bookings by ID, and apologizes for those that do not fit. The passenger's app
//    treats an apology as final, and ignores any ticket that arrives after it.
//
// Could a desk have to take an apology back when it learns of more bookings? No. On a plane with 100 seats, a desk apologizes
// to Bob only if it knows of 100 bookings that sort before his. Further news can only push him further back. And once the desks converge,
// they all have the same queue, so exactly its first 100 bookings keep their seats.
//
// A refusal, however, is a guess too. If Ann's ticket is lost, and she retries in Tokyo while it knows only of Bob, she hears "sold
// out". Yet her booking in Paris wins the seat. So a real airline would write to those who keep their seats as well.
//
// Our model leaves out cancellations. A desk could record one as your cart records a removal, but it might free a seat after Bob has been
// sent away. We also leave out crashes, so a real desk must save a booking before it replies. And memories take space: a desk must keep
// each ID for as long as a duplicate might arrive.

// %% [markdown]
// ## 4 · How many apologies can we afford?
//
// Even on a healthy network, a desk does not know what the others have sold since their last report. **The error is roughly the rate of
// sales elsewhere, times the age of the news.** The other three desks together sell 30 seats a second. If they report once a second, their
// news is on average half a second old, so we should expect about 15 tickets too many. ([We measure about 18](#Measuring-the-error).)
//
// The airline can leave a safety margin, and lower the desks' `limit` to, say, 70 bookings for the plane's 100 seats. That means fewer
// apologies and more empty seats. Suppose that an empty seat costs 100 dollars, and an apology 500. Which limit is cheapest?

// %%
int flightCount = 40;
double[] sales(int limit, int interval) {        // tickets sold on each flight
    return flight(limit, interval).until(seconds(4)).seeds(1, flightCount)
            .measure("sold", run -> issued(run.nodes())).values("sold");  // one per run
}
int reportEvery = 1_000;                         // ms
var flights = new TreeMap<Integer, double[]>();  // tickets sold, by limit
for (int limit : List.of(65, 70, 75, 80, 85)) {
    flights.put(limit, sales(limit, reportEvery));
}
int emptySeat = 100;                             // dollars
knob("an apology costs (dollars)", List.of(100, 500, 2_000, 10_000, 100_000),
        apology -> costChart(flights, reportEvery, emptySeat, apology)).at(500)

// %% [markdown]
// With a low limit the airline pays for empty seats, and with a high one for apologies. The cheapest limit is 80. The desks then sell
// about 90 tickets, and now and then more than 100. (That is less than 80 + 15, because the second round of reports comes at about 80
// sales, so their news is often fresh when they stop.) The best policy accepts *some* apologies. Move the slider: how many it accepts
// depends on their price, which only the business can name.
//
// ## 5 · When an apology is too expensive
//
// A voucher can make up for a missed flight, but nothing makes up for a drug that was given twice. A margin only makes mistakes rarer.
// There are two ways to rule them out.
//
// The desks can **coordinate**, for example by leaving every decision to Paris. That brings back the waiting. Or they can divide the
// seats in advance, so that each desk has a share that only it may sell. Such a share is held in **escrow**. The shares add up to the
// number of seats, so the invariant holds whatever the network does. Here are our last two seats again, and each desk owns one. This time
// Ann and Bob both come to Paris, while the link is cut.

// %%
class EscrowDesk extends TicketDesk {
    EscrowDesk(int share) { super(share, 100); }
    @Override public void merge(List<String> theirs) {}  // only its own sales count
}
var shares = escrowOrGuesses(EscrowDesk::new, seats -> new TicketDesk(seats, 100));
shares

// %% [markdown]
// Bob is turned away while Tokyo's seat stays empty. *Try it:* sell to Cat in Tokyo, and switch between the designs. Guessing gives Bob
// a ticket, but overbooks the plane. With escrow, no order of sales can do that.
//
// Paris could ask Tokyo to hand over its seat. It would then coordinate only when its share runs out, instead of on every sale. And since
// these desks share no memories, a passenger must retry at the same desk, or she may take a seat from each share.
//
// Each of the three designs pays in a different way:
//
// | design | does a sale wait for another desk? | in a partition, Tokyo | the price |
// |---|---|---|---|
// | guess | no | sells every seat that seems free | apologies |
// | escrow | no | sells its own share | customers are refused while seats are free |
// | coordinate in Paris | yes, except in Paris | sells nothing | slow sales, and lost ones |
//
// You can choose per operation: coordinate when the chance of a wrong guess, times the cost of the apology, exceeds the cost of waiting.
// In the paper's example, a bank lets one replica clear a cheque for less than 10,000 dollars, and coordinates for larger ones.
//
// No design abolishes apologies. Ann's seat can be correctly reserved on a plane that then breaks down. A business needs a way to
// apologize anyway, so the question is how often to use it.

// %% [markdown]
// ## What to remember
//
// 1. **Record operations, each with an ID from its source.** Replicas can then merge them late, twice and in any order.
// 2. **Converging is not the same as being right.** An answer from local data is a guess. Check the invariant after merging, and choose
//    the apology in the same way at every replica.
// 3. **Put a price on a wrong guess.** Guess where mistakes are rare and can be repaired. Elsewhere, use escrow or coordinate.
//
// Test yourself, and then try [the reading](#The-reading):
//
// 1. For which of these rules is it enough that each replica checks its own copy: "no user name is longer than 20 letters", or "no two
//    users have the same name"?
// 2. Replicas merge flight bookings, and sort them by a timestamp from the passenger's phone, and then by ID. Can wrong clocks make the
//    replicas disagree on who gets a seat?
// 3. Two cash machines serve an account that holds 100 euros. How can both pay out during a partition, with no risk of an overdraft?
//
// <details><summary>Answers</summary>
//
// 1. Only the first. Two replicas can each register a different Ann, and the merged state has both.
// 2. No. The order may be unfair, but it is the same at every replica, provided that a retry keeps its timestamp.
// 3. With escrow: each may pay out 50 euros. A customer who wants 80 is refused, although she has the money.
// </details>

// %% [markdown]
// ## The reading
//
// Pat Helland and David Campbell, [*Building on Quicksand*](https://arxiv.org/abs/0909.1788), CIDR 2009, 9 pages. This is optional. Look
// for three things:
//
// - At which step in the history of fault tolerance can a failure no longer be hidden from the application?
// - What are *over-booking* and *over-provisioning*, and which of our designs do they correspond to?
// - What do the letters of *ACID 2.0* stand for, and why does a replica need those properties?

// %% [markdown] tags=["written:55-reading"]
// **Read and summarize** *Building on Quicksand*. One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what do you know after reading that you did not know before?* | *what must be true of the operations and the business?* | *proof, example, experiment?* | *drop one assumption: what fails?* |
//
// <details><summary>Our four boxes, and five points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Once a system acknowledges work before its backup has it, failures can no longer be hidden from the application. Every
// decision is then a guess from local knowledge, and some guesses will need an apology. Applications cope by exchanging uniquely identified
// operations that can be reordered and repeated, instead of reading and writing state.
//
// **Assumption.** Waiting for a distant replica takes too long. Most operations can be made commutative and idempotent. The business can
// tolerate an occasional broken rule, such as an overdrawn account, and can make amends for it.
//
// **Evidence.** The authors argue from experience. They follow fault tolerance from Tandem's process pairs to log shipping, and give
// examples such as Dynamo's shopping cart and the clearing of cheques. There is no proof, and no experiment.
//
// **What would break it.** Some mistakes cannot be made good by an apology, and some operations depend on their order. These need
// coordination, with its latency, or resources that have been divided among the replicas in advance. Without a unique id for each request,
// retries also repeat the work.
//
// **Score yourself**, one point for each of these:
//
// 1. Asynchronous replication saves latency, but a failure can then lose or reorder acknowledged work, and the application sees that.
// 2. A replica acts on what it knows so far, so business rules hold only with some probability: memories, guesses and apologies.
// 3. Replicas converge if they exchange operations that are associative, commutative and idempotent, each with a unique id.
// 4. Whether to coordinate is a business decision, which can differ for each operation, for example by the sum at stake.
// 5. The evidence is history and examples, but no proofs or measurements.
// </details>

// %% [markdown]
// ## The next problem
//
// Our desks and your cart can merge because we designed each operation for it. A general-purpose store has no such help: its clients simply
// read a value and overwrite it. When two replicas hold different values, how can it tell whether one replaces the other, or whether both
// must be kept? [Lesson 56](56-dynamo-and-cassandra.ipynb) shows how Amazon's Dynamo decides.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### A lost ticket, message by message
//
// Let's lose Ann's ticket, with and without rule 1. Our helper `airline` sets up the two desks and Ann, and `bars` draws them.

// %%
Run<?> lostTicket() {
    int from = 25, length = 15;                      // Ann is cut off; in ms
    return airline(() -> new TicketDesk(1, 100))     // one seat
            .partition(ms(from), ms(from + length), ANN).run(ms(195));
}
ruleSwitch(1, () -> lostTicket())
        .check("Ann gets her ticket",
                run -> "ticket".equals(((Passenger) run.node(ANN)).has()))
        .show(run -> bars(run).rows("Paris", "Ann", "Tokyo").between(ms(0), ms(195))
                .title("Ann is the only passenger"))

// %% [markdown]
// Without the rule, Tokyo turns Ann away because the seat is taken, although she is the one who took it. With the rule, it recognizes a
// booking that was made at another desk.

// %% [markdown]
// ### Measuring the error
//
// Section 4 estimated the number of apologies as the rate of sales elsewhere, times the age of the news. Let's test that with a limit of
// 100, and three intervals between reports.

// %%
double apologies(double[] sales) {               // per flight, with 100 seats
    return Arrays.stream(sales).map(n -> Math.max(0, n - 100)).average().orElse(0);
}

// %%
double[] intervals = {200, 500, 1_000};
var excess = Arrays.stream(intervals)
        .map(t -> apologies(sales(100, (int) t))).toArray();
var estimate = Arrays.stream(intervals)
        .map(t -> (deskCount - 1) * (t / 2) / BusyDesk.GAP).toArray();
chart("How many passengers are left without a seat?")
        .subtitle("mean of " + flightCount + " flights")
        .x("time between reports (ms)").y("apologies per flight").xFrom(0).yFrom(0)
        .line("measured", intervals, excess).paper("estimate", intervals, estimate)

// %% [markdown]
// At one report a second we measure about 18, close to the estimate of 15. Frequent reports shrink the error, but cannot remove it, because
// a report takes time to arrive. And eventual consistency puts no limit on the age of the news, as the partition showed.

// %% [markdown]
// ### Why the paper says "quicksand"
//
// Helland and Campbell argue that even a system with a single primary guesses. A shop confirms a thousand orders a second, and sends its
// log to a backup every 100 ms. This **log shipping** is the asynchronous replication of
// [lesson 26](../2-filesystems/26-replication-and-failover.ipynb). On average a crash comes halfway through an interval, so the backup
// takes over without about fifty confirmed orders. When the old primary is repaired, they turn up on its disk, perhaps for goods that have
// been sold since. Like our desks, each server has accepted work that the other did not know about.
//
// The paper starts with Tandem's fault-tolerant computers of 1984, which waited for a backup on every write. By 1986 they waited only at
// the end of a transaction. A crash could now cancel unfinished transactions, but applications had to expect that anyway. Log shipping does
// not wait at all. It is the first of these steps that cannot be hidden from the application, because a crash now loses work that was
// confirmed.
//
// The paper has its own names for our tools. Selling on a guess is *over-booking*, and dividing the seats is *over-provisioning*. A
// booking's ID is a *uniquifier*. The recipe for merging is *ACID 2.0*: associative, commutative, idempotent, distributed. Today we would
// call your cart a CRDT, like the counter of lesson 33.
//
// ### How often is a read stale?
//
// Werner Vogels's *Eventually Consistent* calls the time from an update until every reader is sure to see it the **inconsistency window**.
// Let's measure it in a store with quorums. A client sends a write to three replicas, and waits for W of them. Then it immediately sends a
// read to all three, and takes the newest of the first R responses. Each message takes a random time.

// %%
var question = "W = 1, R = 1. How often is the old value read?";
predict(question, "", "never", "about 1 time in 5", "about 2 times in 3")

// %%
int messageDelay = 10;                             // ms, on average
staleChart(messageDelay)

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from the chart's first point
reveal(question, inWords(stale(1, 1, 0, 10)))

// %% [markdown]
// Follow the line for R = 1, W = 1. Only one replica is *known* to have the write, so you might expect two stale reads in three. But the
// write is already on its way to the other two, and usually gets there before the read. If the client pauses for 40 ms, fewer than one read
// in a hundred is stale. That is why such stores seem consistent in casual tests.
//
// <!-- end of reveal -->
//
// With R = W = 2 no read is stale, because two majorities always overlap. Lesson 56 returns to this choice of R and W. Vogels also lists
// cheaper promises, such as read your writes and monotonic reads, which [lesson 51](51-baseball.ipynb) builds.

// %% [markdown]
// ### More readings
//
// Werner Vogels, [*Eventually Consistent – Revisited*](https://www.allthingsdistributed.com/2008/12/eventually_consistent.html), 2008, 15
// minutes.
//
// ### When is eventual consistency appropriate?

// %% [markdown] tags=["written:55-when"]
// **When is eventual consistency appropriate, and when is it potentially dangerous?** Answer in at most 120 words, with at least one number
//   that you have measured in this lesson.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// Eventual consistency is appropriate where a wrong answer is rare, soon corrected, and cheap to repair. After 40 ms under 1% of reads were
// stale, and it was cheapest to apologize to a few passengers now and then. It is dangerous where a wrong answer cannot be taken back: a
// door unlocked, a drug given, a large sum paid out. It is also dangerous where errors go unnoticed, like the fifty lost orders. Finally,
// replicas that accept writes independently need operations that can be reordered and repeated, or merging may discard work. A rule that
// depends on the order, such as a balance that must never fall below 0, needs coordination or escrow.
//
// **Score yourself**, one point for each of these:
//
// 1. What matters is the cost of a wrong answer, and whether the damage can be repaired.
// 2. You give an example in which the damage cannot be repaired.
// 3. Operations must give the same result when they are reordered or repeated; a rule that depends on their order needs coordination or
//    escrow.
// 4. You use a number that you measured as evidence.
// </details>

// %% [markdown]
// ### Words
//
// | word | meaning |
// |---|---|
// | eventual consistency | once updates stop, all replicas eventually return the same, up-to-date value; there is no limit on how long that takes |
// | log shipping | a primary sends its log of changes to a backup |
// | asynchronous replication | the primary acknowledges a write before a backup has it, so a crash can lose acknowledged writes |
// | apology | what makes up for a promise that could not be kept |
// | commutative | describes operations that give the same result in any order |
//
// ### Further
//
// - Change `TicketDesk` so that it reports after every five seats it sells, instead of at fixed intervals. Do the desks still converge?
// - Let an `EscrowDesk` hand a seat to another desk. Which of the two must change its share first? What if the message is lost, or
//   arrives twice?

// %% tags=["check"]
{
    assert flying(annAndBob(() -> new TicketDesk(1, 100)).run(ms(190))) == 2 : "the opening";
    assert flying(lostTicket()) == 1 && lostTicket().sent("Buy") == 2 : "the retry";
    assert flying(lastSeat()) == 1 && ((Passenger) lastSeat().node(3)).has().equals("apology") && lastSeat().sent("Reply") == 4;
    var refused = annAndBob(() -> new SorryDesk(1, 200)).partition(ms(25), ms(40), ANN).run(ms(300));
    assert ((Passenger) refused.node(ANN)).has().equals("sold out") && flying(refused) == 0 : "a refusal is a guess";
    var escrow = shares.states();
    java.util.function.BiFunction<Integer, String, Integer> press = (at, button) -> escrow.controls(at).stream()
            .filter(control -> control.name().equals(button)).findFirst().orElseThrow().targets().getFirst();
    assert escrow.caption(escrow.start()).text().contains("Bob is refused, although a seat is empty");
    assert escrow.caption(press.apply(escrow.start(), "Heal and merge")).text().contains("Bob is refused") : "the cost stays in view";
    assert escrow.caption(press.apply(escrow.start(), "Sell in Paris")).text().matches(".*Bob and Cat are refused.*No buyers are left.*");
    assert escrow.caption(press.apply(escrow.start(), "Ann retries in Tokyo")).text().contains("counted twice");
    assert escrow.caption(press.apply(press.apply(escrow.start(), "Sell in Tokyo"), "Switch design")).text().contains("3 tickets");
    var reached = new ArrayList<>(List.of(escrow.start()));
    for (int i = 0; i < reached.size(); i++) {
        assert !escrow.caption(reached.get(i)).text().contains("3 tickets") : "escrow never overbooks";
        escrow.controls(reached.get(i)).stream().filter(control -> !control.name().equals("Switch design"))
                .flatMap(control -> control.targets().stream()).filter(next -> !reached.contains(next)).forEach(reached::add);
    }
    assert flyingIfFirstComeFirstServed(seats -> new TicketDesk(seats, 100)).equals("neither") : "as without rule 2";
    assert rough.until(seconds(7)).seeds(1, 5).count("converged, oversold", run -> issued(run.nodes()) > 120
            && run.nodes().stream().allMatch(desk -> desk.sold.size() == issued(run.nodes()))).hits() == 5 : "convergence";
    var full = rough.run(ms(2_600));
    assert issued(rough.run(ms(2_300)).nodes()) < 100 && issued(full.nodes()) >= 100 && full.node(PARIS).sold.size() < 100;
    assert excess[0] > 0 && Math.round(excess[2]) == 18 : Arrays.toString(excess);
    assert costChart(flights, reportEvery, 100, 500).text().contains("cheapest to stop at 80") && apologies(flights.get(80)) > 0;
    assert Math.abs(Arrays.stream(flights.get(80)).average().orElse(0) - 90) < 3 : "tickets at a limit of 80";
    var shop = cluster(2, () -> new Shop(ms(1), ms(100))).latency(constant(ms(1))).withoutFields().crash(0, ms(250)).run(ms(400));
    assert Math.abs(shop.node(0).orders() - shop.node(1).orders() - 50) < 3 : "log shipping";
    double atOnce = stale(1, 1, 0, 10), later = stale(1, 1, 40, 10);
    assert atOnce > 15 && atOnce < 25 && later > 0 && later < 1 : atOnce + " and " + later;
    for (int wait : new int[] {0, 10, 20, 40}) assert stale(2, 2, wait, 10) == 0 : wait;
}

// %% tags=["check"] without="RULE 1"
{
    assert ((Passenger) lostTicket().node(ANN)).has().equals("sold out") : "without rule 1";
}

// %% tags=["check"] without="RULE 2"
{
    assert flying(lastSeat()) == 0 : "without rule 2";
}
