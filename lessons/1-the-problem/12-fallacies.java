// %% [markdown] tags=["edition:5"]
// # 12 · Eight fallacies
//
// **Why does a program that passes every test on your laptop fail on a real network?**
//
// Ann, Bob and Cem each buy something from the same shop, with the same code. A purchase takes ten calls to the server, one after another:
// look up the price, reserve, pay, and so on. Only their networks differ.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.FallacyFigures.*;
import static distsys.figures.TillBoard.*;
import distsys.algo.fallacies.*;
import distsys.algo.fallacies.Report.*;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;

lesson("12-fallacies")

// %% jupyter={"source_hidden": true}
// Drawing: the same purchase on three networks
threePurchases()

// %% [markdown]
// The developer only ever saw Ann's case. The code assumes that messages take no time and always arrive, although no line says so. There
// are eight such assumptions. You will play the network and break them, and then write a client that survives them all.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 30–60 min · the reading 30 min |
// | **Needs** | [00](../0-start-here/00-start-here.ipynb): timeouts and tickets |
// | **Goals** | name eight false beliefs about networks; show how they break a program; write a client that keeps working when all eight are false |
// | **Assumptions** | network: loses, delays, duplicates and forges messages, as stated in each section · nodes: work correctly, but get replaced · timing: no limit on delays |

// %% [markdown]
// ## 1 · You are the network
//
// At the end of the day, the shop's *till* (cash register) reports its sales to the head office. Today there were two, of €5 and €7. The
// till sends each as a `Sale` with a number and an amount, and then `Close`, which asks the office to close its books. The office adds up
// the amounts and responds with `Closed`.

// %%
class SimpleTill extends Node<Object> {
    boolean done;

    @Override protected void start() { report(); }
    void report() {
        NodeId office = members().get(1);
        send(office, new Sale(1, 5));
        send(office, new Sale(2, 7));
        send(office, new Close(2));
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Closed) done = true;
    }
}
class SimpleOffice extends Node<Object> {
    long cents;                            // the total in the books
    boolean closed;

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Sale sale && !closed) book(sale);
        if (msg instanceof Close request) close(from, request);
    }
    void book(Sale sale) { cents += centsIn(sale); }
    long centsIn(Sale sale) { return 100 * sale.amount(); }
    void close(NodeId till, Close request) {
        closed = true;
        send(till, new Closed());
    }
}

// %% [markdown]
// If these were method calls, the books would say €12 every time. But they are messages, and each takes its own time to arrive.

// %%
var orders = "A till sends two sales and then “close the books”. All three arrive. "
        + "In how many of the six possible orders is the total right?";
predict(orders, "", "1", "2", "3", "6")

// %% [markdown]
// On this board, nothing arrives until you deliver it. First be a kind network: deliver €5, €7, “close the books” and the response. Then
// press **Reset**, and try to spoil the books. Can you do it without losing anything?

// %% jupyter={"source_hidden": true}
// Level: A till that trusts the network
trustingDay(SimpleTill::new, SimpleOffice::new)

// %% [markdown]
// A real network can make each of your moves:
//
// - **It loses a message** when a cable is unplugged, or a device on the way fails or runs out of memory. Lose the €7, and the books say
//   €5.
// - **It delays a message** that waits in a queue or takes a longer route. If “close the books” overtakes a sale, that sale comes too late.
// - **It duplicates a message** when something on the way resends one that it believes lost. Deliver the €7 twice, and the books say €19.
//
// None of these raises an exception. The till hears “closed”, just as it does on a good day.

// %%
reveal(orders, "" + rightOrders(SimpleTill::new, SimpleOffice::new))

// %% [markdown]
// The total is right only in the two orders in which “close the books” arrives last.
//
// <!-- end of reveal -->
//
// ## 2 · Three rules
//
// Better hardware makes your three moves rarer, but never impossible. And a risk that is small for one message becomes large over many: if
// one message in a hundred is lost, nearly one purchase in five hangs as Cem's did. So the program needs an answer to each move.
//
// 1. **Against loss, retry.** If the till hears nothing in time, it sends everything again.
// 2. **Against duplicates, number.** The office books each sale's number only once, as the store in lesson 00 did with tickets.
// 3. **Against delay, say what must come first.** `Close` says how many sales there were, and the office refuses it until it has them all.

// %%
class CarefulTill extends SimpleTill {
    @Override void report() {
        super.report();
        after(ms(100), new Alarm());                   // RULE 1: time out and retry
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Alarm && !done) report();
        else super.receive(from, msg);
    }
}
class CarefulOffice extends SimpleOffice {
    final Set<Integer> booked = new TreeSet<>();

    @Override void book(Sale sale) {
        if (booked.contains(sale.number())) return;    // RULE 2: each number once
        booked.add(sale.number());
        super.book(sale);
    }
    @Override void close(NodeId till, Close request) {
        if (booked.size() < request.sales()) return;   // RULE 3: all sales first
        super.close(till, request);
    }
}

// %% [markdown]
// Repeat your three attacks. After a loss, press **Time out** on the till, and deliver what it resends.

// %% jupyter={"source_hidden": true}
// Level: The same day, with three rules
carefulDay(CarefulTill::new, CarefulOffice::new)

// %% [markdown]
// You can make the till wait, but you cannot spoil the books. Notice that rule 1 needs rule 2. The till cannot tell which message was lost,
// so it also resends sales that have arrived: retrying makes duplicates even on a network that makes none.
//
// Doesn't TCP, the protocol beneath most calls, do all this? It cuts the data into small *packets*, which it numbers, resends and puts in
// order, but only within one connection. When the connection breaks, you are back to not knowing what has arrived.

// %% tags=["check"]
{
    String five = "till>office Sale(1,5)", seven = "till>office Sale(2,7)", close = "till>office Close(2)", closed = "office>till Closed";
    var kind = List.of(five, seven, close, closed);
    var attacks = List.of(List.of("lose " + seven, five, close, closed), List.of(five, close, seven, closed),
            List.of("duplicate " + seven, five, seven, seven, close, closed), kind);
    var trusting = trustingDay(SimpleTill::new, SimpleOffice::new);
    var days = attacks.stream().map(moves -> trusting.replay(String.join("; ", moves))).toList();
    assert days.stream().allMatch(run -> ((SimpleTill) run.node(0)).done) : "the till notices nothing";
    assert days.stream().map(run -> ((SimpleOffice) run.node(1)).cents).toList().equals(List.of(500L, 500L, 1_900L, 1_200L));
    assert rightOrders(SimpleTill::new, SimpleOffice::new) == 2;
    var careful = carefulDay(CarefulTill::new, CarefulOffice::new);
    assert careful.solution().isEmpty() : careful.solution();
    var retried = careful.replay(String.join("; ", "lose " + seven, five, close, "till Alarm", five, seven, close, closed));
    assert ((SimpleTill) retried.node(0)).done && ((SimpleOffice) retried.node(1)).cents == 1_200;
}

// %% tags=["check"] without="RULE 1"
{
    var cutOff = cluster(1, CarefulTill::new).with(1, CarefulOffice::new).partition(ms(0), ms(50), 1).run(seconds(1));
    assert !((SimpleTill) cutOff.node(0)).done : "without retries, the till hangs";
}

// %% tags=["check"] without="RULE 2"
{
    var retried = carefulDay(CarefulTill::new, CarefulOffice::new).replay("till>office Sale(1,5); till Alarm; till>office Sale(1,5)");
    assert ((SimpleOffice) retried.node(1)).cents == 1_000 : "a retry is a duplicate";
}

// %% tags=["check"] without="RULE 3"
{ assert !carefulDay(CarefulTill::new, CarefulOffice::new).solution().isEmpty(); }

// %% [markdown]
// ## 3 · Eight assumptions
//
// A method call cannot get lost, takes nanoseconds, and reaches code that was built together with the caller. A call over a network *looks*
// the same in the source code, so programmers expect the same of it. These expectations are known as the **fallacies of distributed
// computing**. The list grew at Sun Microsystems in the 1990s, and is credited mainly to L. Peter Deutsch.
//
// 1. The network is reliable.
// 2. Latency is zero.
// 3. Bandwidth is infinite.
// 4. The network is secure.
// 5. Topology does not change.
// 6. There is one administrator.
// 7. Transport cost is zero.
// 8. The network is homogeneous.
//
// Nobody would say any of these out loud. They survive because all eight are nearly true on a developer's machine, so the tests pass. You
// disproved the first when you lost a message, and the second when you delayed one. But even a message that arrives safely has a price, in
// time, bytes and money.
//
// **Latency is not zero (2).** A message's *latency* is how long it takes to arrive, and no hardware beats the speed of light. A **round
// trip**, a request and its response, takes about 90 ms across the Atlantic. Calls that are made one after another each pay for a whole
// round trip, which is why Bob's ten calls took 900 ms. So count round trips, and send many items in one message, a **batch**.
//
// **Bandwidth is not infinite (3).** A link's **bandwidth** is how many bytes per second it can carry, and other programs share it. At
// 1 MB/s, a batch of 1 kB adds a millisecond to the latency, but a batch of 1 MB adds a second. So limit what you send.
//
// **Transport is not free (7).** Objects must be encoded as bytes and decoded again, which takes processor time at both ends. And someone
// pays for the links, the devices and the data. So multiply what one message costs by how many you send, and put the result in the budget.

// %% [markdown]
// ### Your turn: a till that survives all eight
//
// Your till has any number of sales to report, and the office confirms them by number, so there is no `Close`. The till sends them to a
// **gate**, a server that passes them on to the office. A **registry**, a server that lists addresses, knows which gate is open. You will
// write the till in four stages, as the network gets worse.
//
// | the till sends | to | what comes back |
// |---|---|---|
// | `new Where()` | the registry | `There(gate, most)`: the open gate, and how many sales a message to it can hold. Longer messages are lost |
// | `new Book(version, sales)`, with a list of `new Sale(number, amount)` | the gate | `Booked` from the office, whose `numbers()` say which sales are booked |
//
// `open` holds the sales that are not booked yet, by number. The office books each of a till's numbers only once, but responds to every
// request. For now, `version` is 1 and amounts are in whole euros.
//
// **Stage 1: batches.** Nothing fails, and a response arrives within 30 ms. Write `report` and the case `Booked`. Ask the registry only
// once, and send the sales in as few messages as possible. `open.keySet().removeAll(numbers)` removes sales, and returns true if it removed
// any. Reset the alarm with each request, as `ask` does. When all sales are booked, `cancel(new Alarm())` and send nothing more.
//
// In the check's runs, `n0` is the registry, `n2` the first gate, and `n6` your till.

// %%
class Till extends Node<Reply> {
    final String secret;
    final TreeMap<Integer, Integer> open = new TreeMap<>();     // number of the sale, whole euros
    NodeId gate;
    int most, version = 1;

    Till(String secret, List<Integer> euros) {
        this.secret = secret;
        for (int amount : euros) open.put(open.size() + 1, amount);
    }

    @Override protected void start() { ask(); }

    /** Asks where the gate is. */
    void ask() {
        send(members().getFirst(), new Where());
        after(ms(100), new Alarm());
    }

    /** Sends the gate as many open sales as a message can hold, if there are any left. */
    void report() {
        // BEGIN SOLUTION
        if (open.isEmpty()) return;                 // a late reply needs no action
        var sales = new ArrayList<Sale>();
        for (var sale : open.entrySet()) {
            if (sales.size() == most) break;
            long amount = sale.getValue();                      // long: cents may not fit into an int
            sales.add(new Sale(sale.getKey(), version == 1 ? amount : 100 * amount));
        }
        send(gate, new Book(version, sales));
        after(ms(100), new Alarm());
        // END SOLUTION
    }

    @Override protected void receive(NodeId from, Reply reply) {
        switch (reply) {
            case There(NodeId open, int limit) -> {
                gate = open;
                most = limit;
                report();
            }
            case Speak(int wanted) -> {
                // BEGIN SOLUTION
                version = wanted;
                report();
                // END SOLUTION
            }
            case Booked letter -> {
                // BEGIN SOLUTION
                if (!letter.isSealedWith(secret)) return;
                if (!open.keySet().removeAll(letter.numbers())) return; // a duplicate
                if (open.isEmpty()) cancel(new Alarm());
                else report();
                // END SOLUTION
            }
            case Alarm() -> {
                // BEGIN SOLUTION
                ask();                                          // the gate may have moved
                // END SOLUTION
            }
        }
    }
}

// %%
grade("12-till", Till.class)

// %% [markdown]
// ## 4 · Other people
//
// The other four fallacies forget that a network is shared with other people, so let's put two such people on the board. Mallory is an
// attacker who can send messages to the till. The office has an administrator, who can move it to a new address, or upgrade it to a version
// that counts in cents.

// %%
class ManagedOffice extends CarefulOffice {
    boolean upgraded, moved;

    @Override protected void start() {                 // timers: the board's buttons
        after(ms(1), new Upgrade());
        after(ms(1), new Move());
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Upgrade) upgraded = true;
        if (msg instanceof Move) moved = true;
        if (!moved) super.receive(from, msg);          // the old address is dead
    }
    @Override long centsIn(Sale sale) { return (upgraded ? 1 : 100) * sale.amount(); }
}

// %% jupyter={"source_hidden": true}
// Level: The same rules, and other people
sharedDay(CarefulTill::new, ManagedOffice::new)

// %% [markdown]
// Two of the three new buttons spoil the books, and the third leaves the till waiting forever. Try them one at a time, with **Reset** in
// between.
//
// ### Forge: the network is not secure (4)
//
// Press **Forge “closed”** and deliver it: the till is done, and nothing is booked. The board tells you who sent a message, but a real
// sender's address proves nothing, because anyone can write it. Against such a **forgery**, the office adds a *seal*: a value that is
// computed from the message and a secret that only the office and the till know. Its proper name is a **message authentication code**.
//
// A seal does not stop Mallory from resending a genuine message, a **replay**; to stop that, put a number in the sealed text. Nor does it
// hide the message, which takes **encryption**. A firewall, which blocks traffic from outside, replaces none of these: one infected laptop
// is already behind it.

// %% [markdown]
// **Stage 2: forgeries.** Some `Booked` messages are now forged, and a till that believes one stops too early.
// `letter.isSealedWith(secret)` tells you whether a message is genuine; its sender's address does not. Ignore a forgery completely: it may
// come before you even know the gate. You can trust the registry and the gates.

// %%
grade("12-till", Till.class)

// %% [markdown]
// ### Move: the topology changes (5)
//
// Press **Move**, and then **Time out**. Retrying is useless now, because the till resends to an address at which nothing listens. The
// **topology**, which nodes there are and how they are connected, changes whenever an operator adds or replaces a server.
//
// So a client should know a service by its *name*, and let a registry translate the name into the current address, as the Domain Name
// System (DNS) does for websites. Treat that address as a guess that can go stale, and look it up again when it stops working.
//
// **Stage 3: silence.** Messages may now be lost, duplicated and delayed. The gate can also disappear at any time, and its replacement has
// a different address and limit. Write the case `Alarm`. Every sale must be booked exactly once, however long an outage lasts, and then the
// till must fall silent, even if late replies still arrive.
//
// Before you write: what do you know when the alarm goes off? And if only the response was lost, why is the sale not booked twice?
//
// <details><summary>Our answers</summary>
//
// The request or the response may be lost or late, or the gate may have moved. In every case, it is right to ask where the gate is and
// resend the open sales. The office recognizes a repeated sale by its number, so a sale must keep its number forever.
// </details>

// %%
grade("12-till", Till.class)

// %% [markdown]
// ### Upgrade: there are many administrators (6), and machines differ (8)
//
// Press **Upgrade**, and then be a kind network. Every message arrives once and in order, yet the books say €0.12. The till wrote 5 and 7
// and meant euros, but the office read cents. Each program would pass its own tests.
//
// **There is more than one administrator.** The database, the network and a partner's service each have their own. They set quotas, block
// traffic and install upgrades without asking you, and never all at the same moment. So a message whose meaning can change must state its
// version, and a receiver must refuse a version that it does not know. And since no administrator sees the whole system, give them logs and
// monitoring.
//
// **The network is not homogeneous,** which means "the same everywhere". It mixes languages, operating systems and devices, which can read
// the same bytes differently. If a receiver keeps cents in a 32-bit `int`, then 25 million euros **overflow** and become a negative number.
// So use open, standard formats, such as JSON, and specify each field's unit and range.
//
// **Stage 4: versions.** Each gate now understands just one version: in version 1 an amount is in whole euros, and in version 2 in cents. A
// gate that gets the wrong version books nothing, and replies `Speak(version)` with the one it wants. Write that case: resend in that
// version, without asking the registry again. The next gate may want the older version. Amounts go up to 40 million euros, so which Java
// type can hold the cents?

// %%
grade("12-till", Till.class)

// %% tags=["check"]
{
    var shared = sharedDay(CarefulTill::new, ManagedOffice::new);
    String report = "till>office Sale(1,5); till>office Sale(2,7); till>office Close(2)";
    var forged = shared.replay("Mallory Forge; Mallory>till Closed");
    assert ((SimpleTill) forged.node(0)).done && ((SimpleOffice) forged.node(1)).cents == 0;
    var misread = shared.replay("office Upgrade; " + report + "; office>till Closed");
    assert ((SimpleTill) misread.node(0)).done && ((SimpleOffice) misread.node(1)).cents == 12;
    var abandoned = shared.replay("office Move; " + report + "; till Alarm; " + report);
    assert !((SimpleTill) abandoned.node(0)).done && abandoned.sent("Closed") == 0;
}

// %% [markdown]
// ## What to remember
//
// **A test on one machine makes all eight fallacies look true.** Check each remote call against this list instead.
//
// | if you assume that | you get | so |
// |---|---|---|
// | the network is reliable | calls that hang, or run twice | time out, and retry with the same request number |
// | latency is zero | one round trip per item | make fewer, larger calls |
// | bandwidth is infinite | slow transfers and full links | send less; test on a realistic network |
// | the network is secure | forgeries, replays, eavesdropping | seal, number and encrypt messages |
// | topology does not change | calls to a server that has gone | use names, and refresh addresses |
// | there is one administrator | failures during other people's changes | version messages; provide monitoring |
// | transport cost is zero | busy processors and large bills | count bytes and messages |
// | the network is homogeneous | data that is silently misread | use standard, fully specified formats |
//
// Test yourself:
//
// 1. A page becomes a hundred times slower when its database moves to another city, although the link is almost idle. Which fallacy is
//    behind that?
// 2. After a server is replaced, its clients fail until they are restarted. Which fallacy is behind that?
// 3. Calls fail halfway through another team's upgrade, but neither before nor after it. Which fallacy is behind that?
//
// <details><summary>Answers</summary>
//
// 1. "Latency is zero": the page makes many calls, one after another.
// 2. "Topology does not change": the clients looked up the address only once.
// 3. "There is one administrator": old and new versions run side by side, and cannot read each other's messages.
// </details>

// %% [markdown]
// ## The reading
//
// Arnon Rotem-Gal-Oz, [*Fallacies of Distributed Computing Explained*](https://arnon.me/wp-content/uploads/Files/fallacies.pdf), 2006,
// eleven pages. This is optional, and takes about half an hour. Look for:
//
// - why he thinks that latency is a harder problem than bandwidth;
// - what he advises for each fallacy, compared with our table;
// - which of his examples have aged, and whether the fallacy has aged with them.

// %% [markdown] tags=["written:12-reading"]
// **Read and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what does the article say about programs that call over a network?* | *about which networks and which programmers?* | *numbers, examples, experience?* | *where would one of the beliefs be true?* |
//
// <details><summary>Our four boxes, and five points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Programmers make eight assumptions about networks, mostly without saying so. These assumptions hold inside one machine, but
// not on a network. Each leads to its own kind of failure or cost, so a design must address every one.
//
// **Assumption.** Networks grow: they come to span longer distances, carry more load, and have more owners and more kinds of machines than
// when the program was tested. To programmers a remote call looks like a local one.
//
// **Evidence.** Practical experience and examples, with figures for distances and for the switches and links of the time. The article
// reports no experiments; those in this lesson are ours.
//
// **What would break it.** A network so small and so closed that an assumption does hold: two boards in one box, one owner, one vendor. A
// better network would not make the assumptions true: the speed of light sets a lower bound on latency, and there would still be many
// owners.
//
// **Score yourself**, one point for each of these:
//
// 1. The assumptions are unspoken: they are hidden in code that treats a remote call like a local one, and tests on one machine confirm
//    them.
// 2. Message loss is normal, so a client must retry, and the receiver must be able to tell a repeated request from a new one.
// 3. Latency and bandwidth are different limits: one calls for fewer round trips, the other for fewer bytes.
// 4. Addresses, versions, owners and machines change while the system runs, so none of them may be hard-coded.
// 5. Better hardware removes none of the fallacies; the article offers experience and examples, not measurements.
// </details>

// %% [markdown]
// ## The next problem
//
// Your till could resend a sale because the office recognized its number, just as the store in lesson 00 recognized a ticket. Both times,
// we wrote that server for you. What must it store, for how long, and what if it crashes? That is the question of
// [lesson 13](13-rpc-and-threads.ipynb).

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Watch your till
//
// Once the check passes, watch your till. It has four sales; the first gate disappears at 30 ms, and its successor speaks version 2 and
// accepts two sales per message. Find the message that reaches no gate, the new gate's refusal (`Speak`), and the sale that is sent several
// times but booked only once. (A gate passes sales on as `Enter`. The office logs each booking with its number and its amount in cents.)

// %%
var move = ms(30);
There first = new There(NodeId.of(2), 3), second = new There(NodeId.of(3), 2);
var day = cluster(1, () -> new Registry(move, first, second))
        .with(1, () -> new Office("pepper"))
        .with(1, () -> new Gate(NodeId.of(1), 1, 3))   // office, version, limit
        .with(1, () -> new Gate(NodeId.of(1), 2, 2))
        .with(1, () -> new Till("pepper", List.of(12, 7, 30_000_000, 55)))
        .names("registry", "office", "gate_1", "gate_2", "till")
        .latency(uniform(ms(4), ms(8))).crash(2, move).loss(0.1).seed(42)
        .run(seconds(1));
day.sent("Book") == 0 ? "Your till sends no sales yet. Finish it, then run this again."
        : day.spaceTime().withArguments().title("Your till reports its sales")

// %% [markdown]
// ### Fallacy 1: one lost message in a hundred
//
// Was Cem just unlucky? The shop's client, `Caller`, has no timeout. It treats each call like a method call: send the request, wait for
// the response, carry on. The network loses **one message in a hundred**, and nothing crashes. Each seed is one purchase, and `count`
// counts the runs that meet a condition. The interval in its output says where the true share probably lies.
// Our helper `purchase(n)` builds a server and a client that makes n calls. Later, `each(xs, f)` applies f to every number in the array xs.

// %%
double loss = 0.01;                        // the share of messages that are lost
Count stuck(int calls, int purchases) {
    return purchase(calls).loss(loss).seeds(1, purchases)
            .count("purchases that never finish", r -> !Caller.in(r.nodes()).isDone());
}
stuck(10, 1_000)

// %% [markdown]
// The machines are up, the network is 99% reliable, and nearly one customer in five is staring at a page that does not load. When a message
// is lost, the response never comes, and `Caller` waits forever.
//
// #### Predict
//
// A call takes two messages: a request and a response. How many calls in a row does it take before the chance that they all succeed drops
// to 50%?

// %%
var question = "How many calls in a row does it take "
        + "for half of the purchases to fail?";
predict(question, "", "about 10", "about 35", "about 70", "about 500")

// %%
double[] lengths = {1, 5, 10, 20, 35, 70};
// share() is the fraction of the runs that got stuck.
double[] finishing = each(lengths, n -> 100 - 100 * stuck((int) n, 200).share());
double[] formula = each(lengths, n -> 100 * Math.pow(1 - loss, 2 * n));
System.out.println(reveal(question, nearestToHalf(n -> stuck(n, 50).share())));
chart("Purchases that finish without retries").subtitle("one purchase per seed")
        .x("calls in a row").y("purchases that finish (%)").xFrom(0).yFrom(0).yTo(100)
        .line("measured", lengths, finishing)
        .paper("calculated", lengths, formula)         // a dashed line

// %% [markdown]
// Ten calls are 20 messages, and all must arrive. If losses are independent, the probability is 0.99²⁰ = 81.8%. For 35 calls it is 0.99⁷⁰ =
// 49.5%.
//
// <!-- end of reveal -->
//
// A risk that is small for one message becomes large over many.

// %% tags=["check"]
{
    Duration annDone = Caller.in(purchase(10).latency(constant(ms(1))).run().nodes()).finished();
    Duration bobDone = Caller.in(purchase(10).latency(constant(ms(45))).run().nodes()).finished();
    assert Stream.of("done after 20 ms", "done after 900 ms").allMatch(threePurchases().text()::contains) : "the first picture";
    assert annDone.equals(ms(20)) && bobDone.equals(ms(900)) : bobDone;
    assert !Caller.in(purchase(10).partition(ms(0), ms(20), 1).run().nodes()).isDone() : "Cem hangs";
    double share = stuck(10, 1_000).share();
    assert share > 0.16 && share < 0.21 : share;
    String nearest = nearestToHalf(n -> stuck(n, 50).share());
    assert nearest.equals("about 35") : nearest;
    for (int i = 0; i < lengths.length; i++)
        assert Math.abs(finishing[i] - 100 * Math.pow(0.99, 2 * lengths[i])) < 7 : Arrays.toString(finishing);
}

// %% [markdown]
// The client must time out and retry, so let's repeat the experiment with a caller that does. (If something never happens in *n* runs, its
// rate is probably below 3/*n*: the output's *rule of three*.)

// %%
Sweep<Node<?>> retrying() {                // one run per seed; retry after 100 ms
    return cluster(1, Server::new).with(1, () -> new Caller(10, ms(100)))
            .loss(0.01).seeds(1, 500);
}
var hanging = retrying().count("purchases that never finish",
        run -> !Caller.in(run.nodes()).isDone());
var repeating = retrying().count("purchases that repeat a step",
        run -> Server.in(run.nodes()).doneTwice() > 0);
System.out.println(hanging + "\n" + repeating);

// %% [markdown]
// No purchase hangs, but nearly one in ten repeats a step because a response was lost. That step may be "pay". The cure is the ticket from
// lesson 00: a request keeps its number in every retry, and the server executes each number only once.
//
// A *message queue* with reliable delivery stores messages and retries for you; its receivers must still expect duplicates, and messages
// that arrive out of order.
//
// **The habit: time out, retry, and make retries harmless.**

// %% tags=["check"]
{
    assert hanging.hits() == 0 && repeating.share() > 0.07 && repeating.share() < 0.10 : repeating;
}

// %% [markdown]
// ### Fallacy 2: latency is zero
//
// You can buy more bandwidth, and it has grown much faster than latency has fallen, because latency has a physical floor. Light in fibre
// covers 200 km per millisecond. Frankfurt is about 6,500 km from Virginia, so a round trip takes at least 65 ms; in practice, about 90.
//
// Calls that are made one after another each pay a whole round trip. So a loop that fetches 100 items is a very different program from one
// that sends a **batch**: a single call that asks for all of them. Let's compare the two, with a round trip of 50 ms.

// %%
long millisFor(int calls) {
    var run = purchase(calls).latency(constant(ms(25))).run();   // one way
    return Caller.in(run.nodes()).finished().toMillis();
}
int items = 100;
for (int perCall : List.of(1, items)) {
    long millis = millisFor(Math.ceilDiv(items, perCall));
    System.out.println(items + " items, " + perCall + " per call: " + millis + " ms");
}

// %% [markdown]
// That is 100 × 50 ms = 5 s against 50 ms, as long as the batch is small enough for its size not to matter. Our server takes no time at
// all, so a faster one would not help. With a round trip of 0.1 ms in a test, the same loop takes 10 ms and looks harmless. This is the
// danger of making remote objects look local: every innocent getter is a round trip, even on a local network.
//
// **The habit: count round trips.** Make few calls that each carry a lot, send independent calls without waiting for each other, and keep
// copies of data near its users.
//
// ### Fallacy 3: bandwidth is infinite
//
// So should we fetch everything that we might ever need? Links have grown, but so has what we send over them, and other programs share
// them. On a link with a latency of 50 ms and a bandwidth of 1 MB/s, a message arrives after 50 ms + size / (1 MB/s).

// %%
int latency = 50, bandwidth = 1_000;       // in ms, and in bytes per ms
double[] sizes = {100, 1_000, 5_000, 20_000, 50_000, 100_000, 300_000, 1_000_000};
double[] took = each(sizes, size -> latency + size / bandwidth);
chart("Small messages pay for latency, large ones for bandwidth")
        .subtitle("latency " + latency + " ms; bandwidth " + bandwidth + " kB/s")
        .x("message size (bytes)").y("time to arrive (ms)").logX().logY().yFrom(10)
        .line("calculated", sizes, took).mark(latency * bandwidth, "bandwidth × delay")

// %% [markdown]
// The two costs are equal at 1 MB/s × 50 ms = 50 kB. This **bandwidth-delay product** is also the number of bytes in flight on a full link.
// (Books on TCP multiply by the round trip instead, and get twice as much.) Well below it, more bytes are almost free, so batch. Above it,
// you pay for bytes, so send less. Fallacies 2 and 3 pull in opposite directions, and this number tells you which one matters.
//
// **The habit: limit what you send, and test with the delay, loss and bandwidth of the production network.**

// %% tags=["check"]
{
    assert millisFor(100) == 5_000 && millisFor(1) == 50 : millisFor(100);
    assert took[0] < 50.2 && took[4] == 100 && took[7] == 1_050 : Arrays.toString(took);
    double megabitsPerByte = 0.7 * 8 / (0.040 * Math.sqrt(0.001)) / 1e6;
    assert Math.abs(1_460 * megabitsPerByte - 6.5) < 0.1 && Math.abs(9_000 * megabitsPerByte - 40) < 1 : megabitsPerByte;
}

// %% [markdown]
// ### Fallacy 4: the network is secure
//
// A door opens when its owner sends it the message "open". The messages pass through a router run by Mallory. He forwards each one, sends
// it a second time (a **replay**), and writes one of his own in the owner's name (a **forgery**).

// %% jupyter={"source_hidden": true}
// Drawing: what Mallory does
whatMalloryDoes()

// %% [markdown]
// **Against forgeries, sign.** The name in a message proves nothing, because anyone can write it. So the owner adds a **signature**: a
// value that is computed from the message and a secret key. Anyone can check it with the matching *public key*, but no one can produce it
// without the secret one. A **message authentication code** (MAC, called a *seal* in the exercise) does the same job with a single secret
// that sender and receiver share.
//
// **Against replays, number.** A replay has a genuine signature too. So the owner puts a sequence number *inside* the signed text, where
// Mallory cannot change it, and the door accepts each number once. In the simulator, a `Signed` message has a `content()` and a
// `signer()`, and `genuine` checks its signature. The owner is node 1.

// %%
record Open(String name, int number) {}

class Door extends Node<Signed<Open>> {
    final Set<Integer> used = new TreeSet<>();
    final List<Signed<Open>> accepted = new ArrayList<>();     // one per opening

    @Override protected void receive(NodeId from, Signed<Open> message) {
        if (!message.content().name().equals("owner")) return;
        if (!isAuthentic(message)) return;             // stops forgeries
        if (!isFresh(message.content())) return;       // stops replays
        accepted.add(message);
    }
    boolean isAuthentic(Signed<Open> message) {        // unchanged, and the owner's
        return genuine(message) && message.signer().equals(members().get(1));
    }
    boolean isFresh(Open open) { return used.add(open.number()); }
}
class SignatureOnly extends Door {
    @Override boolean isFresh(Open open) { return true; }
}
class NameOnly extends SignatureOnly {
    @Override boolean isAuthentic(Signed<Open> message) { return true; }
}

// %% [markdown]
// The owner sends ten messages through Mallory, who can sign only with his own key.

// %%
class Owner extends Node<Object> implements ClientNode {
    @Override protected void start() {
        NodeId mallory = members().get(2);
        for (int i = 1; i <= 10; i++) send(mallory, sign(new Open("owner", i)));
    }
    @Override protected void receive(NodeId from, Object message) {}
}
class Mallory extends Node<Signed<Open>> implements ClientNode {
    @Override protected void receive(NodeId from, Signed<Open> message) {
        NodeId door = members().getFirst();
        var forgery = sign(new Open("owner", message.content().number() + 1_000));
        for (var copy : List.of(message, message, forgery)) send(door, copy);
    }
}

// %%
String openings(Supplier<Door> door) {
    var run = cluster(1, door).with(1, Owner::new).with(1, Mallory::new).run();
    return byOrigin(((Door) run.orThrow().node(0)).accepted);
}
// Each door gets ten messages of each kind.
System.out.println("checks the name:       " + openings(NameOnly::new));
System.out.println("and the signature:     " + openings(SignatureOnly::new));
System.out.println("and the number, too:   " + openings(Door::new));

// %% [markdown]
// The signature stops the forgeries, and the number stops the replays. Neither hides the message, and Mallory can still drop a message or
// hold it back.
//
// **The habit: design for security from the first day.** List who could attack what (*threat modelling*), weigh each risk against the cost
// of a defence, and defend in several layers: network, machines and application.

// %% [markdown]
// ### Fallacy 5: topology does not change
//
// Finding a service's address through a registry is called *service discovery*. (Or the client can send to a go-between, such as a message
// broker, that knows where the service is.)
//
// Asking before every call would add a round trip, so clients cache the address. For how long? Ours asks again when a **time to live**
// (TTL) has elapsed and, optionally, when a call fails. It makes a call every 40 ms; at 1 s its server is switched off and another takes
// over.

// %%
int callGap = 40;                                      // in ms; longer than the timeout
class Visitor extends Node<Object> {
    record NextCall() {}
    record Expired() {}
    record Timeout() {}
    final Duration ttl;
    final boolean asksAfterFailure;
    final List<Long> failedAt = new ArrayList<>();     // in ms
    NodeId server;                                     // the cached address
    int key;

    Visitor(Duration ttl, boolean asks) { this.ttl = ttl; asksAfterFailure = asks; }

    @Override protected void start() { lookUp(); after(ms(callGap), new NextCall()); }
    void lookUp() {
        send(members().getFirst(), new Where());       // to the registry
        after(ttl, new Expired());
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case There there -> server = there.gate(); // the current address
            case Expired _ -> lookUp();
            case NextCall _ -> {
                send(server, new Caller.Ask(++key));
                after(ms(30), new Timeout());
                after(ms(callGap), new NextCall());
            }
            case Timeout _ -> {
                failedAt.add(now().toMillis());    // the time since the run began
                if (asksAfterFailure) lookUp();
            }
            default -> cancel(new Timeout());          // a response
        }
    }
}

// %% [markdown]
// `failures` runs such a client with a registry and the two servers, and counts its failed calls over time.

// %%
var movesAt = ms(1_000);
double[] failures(Duration ttl, boolean asksAfterFailure) {    // so far, at each moment
    There before = new There(NodeId.of(1), 1), after = new There(NodeId.of(2), 1);
    var run = cluster(1, () -> new Registry(movesAt, before, after))
            .with(2, Server::new).with(1, () -> new Visitor(ttl, asksAfterFailure))
            .crash(1, movesAt).run(seconds(2));
    return runningCount(((Visitor) run.node(3)).failedAt);
}

// %%
Duration forever = seconds(3_600), ttl = ms(600);
chart("Failed calls after the server has moved")
        .subtitle("one call every " + callGap + " ms")
        .x("time (s)").y("failed calls so far")
        .mark(movesAt.toMillis() / 1e3, "the move")
        .line("keeps the address", moments(), failures(forever, false))
        .line("TTL of " + ttl.toMillis() + " ms", moments(), failures(ttl, false))
        .line("asks after a failure", moments(), failures(forever, true))

// %% [markdown]
// A line stops rising when its client has recovered. The client that keeps the address fails on every call from then on, as if the address
// were hard-coded. With a TTL, the outage lasts until the cached address expires: up to one TTL, so a shorter TTL buys faster recovery with
// more lookups. The client that asks after a failure loses only two calls here. Our registry notifies no client of the move.
//
// **The habit: treat an address as a guess that can go stale,** and look it up again when it stops working.

// %% tags=["check"]
{
    assert openings(NameOnly::new).endsWith("10 originals, 10 replays, 10 forgeries") : openings(NameOnly::new);
    assert openings(SignatureOnly::new).endsWith("10 originals, 10 replays, 0 forgeries") : openings(SignatureOnly::new);
    assert openings(Door::new).endsWith("10 originals, 0 replays, 0 forgeries") : openings(Door::new);
    double[] kept = failures(forever, false), expiring = failures(ttl, false), asking = failures(forever, true);
    assert kept[100] == 0 && kept[200] == 25 : kept[200];
    assert expiring[200] > 1 && expiring[200] == expiring[130] && asking[200] == 2 : expiring[200] + " and " + asking[200];
}

// %% [markdown]
// ### Fallacy 6: there is one administrator
//
// Suppose that version 1 of a payment message gives the amount in euros, and version 2 in cents. Here is a payment of five euros:
//
// | written as | read as version 1 | read as version 2 |
// |---|---|---|
// | version 1: `5` | 5 euros | **5 cents** |
// | version 2: `500` | **500 euros** | 5 euros |
//
// Neither version's own tests catch this, because each can read what it writes. Most changes are less dangerous than this one,
// because they only add a field. In formats such as Protocol Buffers, old readers skip fields that they do not know (*forward
// compatibility*), and new readers use a default for a missing one. That is the usual practice, and it needs no version number.
//
// But when a field changes its *meaning*, as here, the message must state its version, and a
// receiver must refuse a version that it does not know. Then no amount is wrong, but calls still fail during a **rolling upgrade**, in
// which servers are replaced one after another. Let's count the refusals if each of 20 servers calls every other.

// %%
record Release(int writes, List<Integer> reads) {}

double refused(double upgraded, Release before, Release after) {       // in percent
    int servers = 20, refusals = 0;
    for (int from = 0; from < servers; from++) {
        for (int to = 0; to < servers; to++) {
            Release sender = from < upgraded ? after : before;
            Release receiver = to < upgraded ? after : before;
            if (from != to && !receiver.reads().contains(sender.writes())) refusals++;
        }
    }
    return 100.0 * refusals / (servers * (servers - 1));
}

// %%
Release v1 = new Release(1, List.of(1)), v2 = new Release(2, List.of(2));
Release v1ReadsBoth = new Release(1, List.of(1, 2));
Release v2ReadsBoth = new Release(2, List.of(1, 2));
double[] done = IntStream.rangeClosed(0, 20).asDoubleStream().toArray();
chart("Calls refused during a rolling upgrade").subtitle("counted over all pairs")
    .x("servers upgraded").y("calls refused (%)")
    .line("each reads its own version", done, each(done, k -> refused(k, v1, v2)))
    .line("new servers read both", done, each(done, k -> refused(k, v1, v2ReadsBoth)))
    .line("all read both first", done,
            each(done, k -> refused(k, v1ReadsBoth, v2ReadsBoth)))

// %% [markdown]
// Halfway through, 10 × 10 calls go from old servers to new ones, and as many from new to old: 200 of all 20 × 19 = 380, or 52.6%. If new
// servers read both versions (*backward compatibility*), the first 100 succeed. The other 100 still fail, because an old server cannot read
// version 2. The cure, shown by the flat line, is to upgrade twice, and to finish the first upgrade before starting the second:
//
// | release | writes version | reads versions |
// |---|---|---|
// | the old one | 1 | 1 |
// | after the first upgrade | 1 | 1 and 2 |
// | after the second upgrade | 2 | 1 and 2 |
//
// Only neighbouring rows ever run at the same time, and each can read what its neighbour writes. So no call is refused.
//
// **The habit: add fields instead of changing them. If a meaning must change, state a version, and upgrade readers before writers.**
//
// ### Fallacy 7: transport cost is zero
//
// This fallacy has two meanings. First, objects must be encoded as bytes and decoded again, which is called **marshalling**. That takes
// processor time at both ends and adds to the latency. Second, the network costs money: routers, leased bandwidth, data charges, and the
// people who run it. A design can work perfectly and still be too expensive.
//
// The encoding affects both. JSON repeats the name of each field and spends a byte per digit. A fixed binary layout omits the names. A
// packed one sends the time since the previous reading, and uses only as many bytes as each number needs, at 7 bits per byte (a *varint*).

// %%
int varintSize(long n) { return n < 128 ? 1 : 1 + varintSize(n >> 7); }

long sensor = 17, millis = 1_700_000_000_000L, tenths = 215, sincePrevious = 1_000;
String json = "{\"sensor\":%d,\"millis\":%d,\"tenths\":%d}"
        .formatted(sensor, millis, tenths);
int fixed = Integer.BYTES + Long.BYTES + Integer.BYTES;
int packed = varintSize(sensor) + varintSize(sincePrevious) + varintSize(tenths);
System.out.println(json + "\nbytes as JSON: " + json.length()
        + ", fixed binary: " + fixed + ", packed: " + packed);

// %% [markdown]
// A million sensors that report every second send 4.2 TB a day as JSON, and 0.43 TB packed, before any headers. That does not make JSON
// wrong: people can read it, and every common language can parse it, which matters for the last fallacy.
//
// **The habit: multiply what one message costs by how many you send, and put the result in the budget.**
//
// ### Fallacy 8: the network is homogeneous
//
// *Homogeneous* means "the same everywhere". Real networks mix operating systems, languages and devices.
// The Internet Protocol (IP) hides most differences between
// links, but nothing hides differences in what the bytes *mean*. Here a receiver keeps cents in a signed 32-bit integer, although the
// sender uses 64 bits. And a sender puts the low byte of a number first, although the receiver expects the high byte first (*endianness*).

// %%
long cents = 100L * 25_000_000;
int stored = (int) cents;                  // keeps only the low 32 bits
byte[] wire = ByteBuffer.allocate(Long.BYTES)
        .order(ByteOrder.LITTLE_ENDIAN).putInt(1).array();
int read = ByteBuffer.wrap(wire).order(ByteOrder.BIG_ENDIAN).getInt();
System.out.println("sent %,.2f euros, stored %,.2f".formatted(cents / 1e2, stored / 1e2)
        + "\nwritten low byte first, read high byte first: %,d".formatted(read));

// %% [markdown]
// The largest such integer is 2³¹ − 1, or 21,474,836.47 euros; a larger amount **overflows** and becomes another number. And the 1, sent as
// `01 00 00 00`, is read as 2²⁴. Nothing fails and nothing is logged. A test between two of your own machines hides such differences,
// because both ends are identical. Sooner or later your system must work with one that you did not build, and a proprietary protocol, or
// one language's own object format, then gets in the way.
//
// **The habit: use open, standard formats,** such as JSON, XML or Protocol Buffers, and specify each field's unit, range and encoding.

// %% tags=["check"]
{
    assert Math.abs(refused(10, v1, v2) - 52.6) < 0.05 : refused(10, v1, v2);
    for (double k : done) {
        assert Math.abs(refused(k, v1, v2) - 100 * 2 * k * (20 - k) / 380) < 1e-9 : k;
        assert Math.abs(refused(k, v1, v2) - 2 * refused(k, v1, v2ReadsBoth)) < 1e-9 : k;
        assert refused(k, v1, v1ReadsBoth) == 0 && refused(k, v1ReadsBoth, v2ReadsBoth) == 0 : k;
    }
    assert json.length() == 49 && fixed == 16 && packed == 5 : json.length() + ", " + packed;
    assert Math.round(json.length() * 0.864) == 42 && Math.round(packed * 8.64) == 43 : "terabytes a day";
    assert stored < 0 && Integer.MAX_VALUE == 2_147_483_647 && read == 1 << 24 : stored + ", " + read;
}

// %% [markdown]
// ### Loss limits bandwidth
//
// Packet loss lowers the usable bandwidth. Classic TCP takes a loss as a sign of congestion and halves its rate, and then speeds up
// only a little per round trip. Its throughput is therefore limited to roughly 0.7 × packet size / (round-trip time × √loss). In the
// article's example, 1,460 bytes per packet, 40 ms and 0.1% loss allow about 6.5 Mbit/s, however fast the link is. You rarely control
// distance or loss; packets of 9,000 bytes would allow about 40 Mbit/s.

// %% [markdown]
// ### More readings
//
// For the history of the list, see [Wikipedia](https://en.wikipedia.org/wiki/Fallacies_of_distributed_computing). There are also the slides
// [*Why Are Distributed Systems So Hard?*](https://drive.google.com/file/d/15nxAaVXZwNFnJNVvgtKonNbzxNgTUCxP/view).
//
// **The article in short.** Each of the eight beliefs is true on one machine, and nearly true on a small local network. So programs that
// rely on them pass their tests, then fail when distances or load grow, attackers appear, or owners and machines change. The author
// explains how each belief fails, and what a design needs as a result: retries and queues, fewer and larger calls, care over message sizes,
// security from the start, no hard-coded addresses, tolerance of other people's upgrades, an eye on costs, and standard formats.

// %% [markdown]
// ### Eight questions
//
// 1. A call is answered with probability 0.98. You try up to three times. How likely is it that a purchase of ten calls finishes?
// 2. If the call is "pay", why is retrying without a request number worse than not retrying? What if the call is "what time is it"?
// 3. A page needs 30 values from a server that answers after 40 ms, nearly all of it network delay. How much does the page gain from a link
//    with ten times the bandwidth? How much does it gain from sending the requests as one batch?
// 4. Which attacks on the door would HTTPS have stopped: the forgery, the replay, both or neither?
// 5. Clients of a name server cache addresses for 60 s. How long can the outage after a move last, and what does a shorter TTL cost?
// 6. In the rolling upgrade, why do half of the failures remain when new servers read both versions?
// 7. Your messages have no version field, and you do not control all the clients. How do you introduce one?
// 8. "Our network is reliable: TCP retransmits." Which part of fallacy 1 does TCP take care of, and which part remains?
//
// <details><summary>Short answers</summary>
//
// 1. (1 − 0.02³)¹⁰ = 99.99%.
// 2. The customer may be charged twice. Asking for the time again is harmless: that request is naturally *idempotent*.
// 3. More bandwidth gains next to nothing, because the values are small. A batch cuts 30 × 40 ms to 40 ms, if one request can carry all the
//    values.
// 4. Both, within the owner's own connection: HTTPS authenticates and numbers everything it sends. But as a rule only the server proves its
//    identity, so Mallory can open a connection of his own and claim to be the owner. Nor does HTTPS notice a message that your own program
//    sends twice.
// 5. Up to 60 s. A shorter TTL means more requests to the name server, and clients fail sooner when the name server is down.
// 6. New servers still send version 2 to old servers, which cannot read it.
// 7. Treat a message without the field as version 1, and mark new messages as version 2. Old servers must reject messages they do not
//    understand, so build that check in from the start.
// 8. TCP retransmits lost packets as long as both ends and the connection stay up. When the connection breaks, the original problem is
//    back: you do not know whether the last request was carried out.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | fallacy | a belief that seems true but is false |
// | round trip | a message and its answer; the time they take is the round-trip time, RTT |
// | latency | the time that something takes, such as a message, a request or a broadcast |
// | bandwidth | how many bytes a second a link can carry |
// | bandwidth × delay | how many bytes are in flight on a full link |
// | idempotent | doing it twice is the same as doing it once |
// | batching | sending several values or requests in one message, a batch |
// | replay | a genuine message, sent again by an attacker |
// | message authentication code | a seal that only those who share a secret can make and check (MAC) |
// | registry, name server | a service that knows the current address of other services |
// | rolling upgrade | replacing servers one after another while the others keep working |
// | overflow | a number does not fit into its bits, and becomes another number |
//
// ### Further
//
// - J. Waldo, G. Wyant, A. Wollrath, S. Kendall, *A Note on Distributed Computing*, Sun Microsystems Laboratories TR-94-29, 1994: why a
//   remote call must not look like a local one. It comes from the same company as Deutsch's list.
// - A. Birrell, B. Nelson, *Implementing Remote Procedure Calls*, ACM TOCS 2(1), 1984: how numbered requests make retries safe.
// - Deutsch's list is about networks. Open-ended exercise: write down three fallacies about *clocks*. (Lesson 15 will give you ideas.)
// - Open-ended exercise: let the attacker in the exercise forge messages from the registry, too. Which messages need a seal then, and who
//   must share which secret?
