// %% [markdown]
// # 54 · Life beyond distributed transactions
//
// | | |
// |---|---|
// | **Time** | core 55 min: sections 1 to 4 with the exercise · the reading 45 min |
// | **Needs** | lesson 00: how a cell runs, what a node and a seed are; two-phase commit, from lesson 41 or the summary in section 2 |
// | **You can then** | explain why a system that has to scale avoids distributed transactions; keep a count correct even when messages are lost, duplicated or late; use reservations that are confirmed or cancelled |
// | **Its model** | *network:* loses, duplicates and delays messages · *processes:* an entity may move to another machine, with its disk |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.commit.TwoPhase;
import distsys.algo.entity.*;

lesson("54-life-beyond-distributed-transactions", "0.1")

// %% [markdown]
// ## 1 · Three pieces of furniture that will never be sold
//
// A shop has 20 identical pieces of furniture in stock. An order reserves some of them and is later either confirmed or cancelled. A buyer
// who gets no response may retry, so the shop remembers which orders it has received and never counts the same order twice.

// %%
class Simple extends Stock {
    int free = PIECES;
    final Set<String> heard = new TreeSet<>();                              // orders
    final Map<String, Integer> reserved = new TreeMap<>();

    @Override protected boolean reserve(String order, int pieces) {
        if (!heard.add(order)) return reserved.containsKey(order);
        if (pieces > free) return false;
        free -= pieces;
        reserved.put(order, pieces);
        return true;
    }
    @Override protected void confirm(String order) { reserved.remove(order); }
    @Override protected void cancel(String order) {
        free += reserved.getOrDefault(order, 0);
        reserved.remove(order);
    }
    @Override protected int free() { return free; }
}

// %% [markdown]
// Ann reserves three pieces, then changes her mind. No message is lost, and none is duplicated. Can anything go wrong?

// %%
class Ann extends Node<Object> {
    int answers;

    @Override protected void start() {
        send(members().getFirst(), new Stock.Reserve("Ann-1", 3));
        send(members().getFirst(), new Stock.Cancel("Ann-1"));
    }
    @Override protected void receive(NodeId from, Object answer) { answers++; }
}

explore(1, Simple::new).with(1, Ann::new).names("shop", "Ann")
        .sometimes("three pieces are stuck", s -> ((Ann) s.node(1)).answers == 2 && ((Simple) s.node(0)).free == 17)
        .spaceTime("three pieces are stuck").title("The Cancel overtakes the Reserve, and three pieces stay reserved forever")
        .subtitle("Ann sends Reserve, then Cancel; the network may reorder them").fields("free", "reserved")
        .relabel("no longer wants them").mark(4, "nothing to cancel").violation(6, "reserves 3 pieces")

// %% [markdown]
// The Cancel overtook the Reserve. When the Cancel arrived, there was nothing to cancel. The shop then reserved three pieces for a buyer
// who no longer wanted them. Those pieces will never be sold. To see how often this happens, we let three buyers place four orders each. A
// buyer who gets no response within 30 ms retries or cancels.

// %%
int bought(Run<? extends Node<?>> run) {
    return run.nodes().stream().filter(node -> node instanceof Buyer).mapToInt(node -> ((Buyer) node).bought().values().stream().mapToInt(n -> n).sum()).sum();
}
Cluster<Node<?>> market(Supplier<Stock> stock, int buyers) { return cluster(1, stock).with(buyers, () -> new Buyer(4)).latency(exponential(ms(1), ms(16))).until(seconds(5)); }

var wrong = market(Simple::new, 3).seeds(1, 300).count("runs in which the stock does not add up", r -> bought(r) + ((Simple) r.node(0)).free != Stock.PIECES);

assert wrong.hits() > 30;
wrong

// %%
var oneOrder = cluster(1, Simple::new).with(1, () -> new Buyer(1)).names("shop", "buyer").latency(constant(ms(5))).run(ms(300));
boolean addsUp(Run<Node<?>> r) { return bought(r) + ((Simple) r.node(0)).free == Stock.PIECES; }

assert addsUp(oneOrder) && addsUp(oneOrder.losing(2)) && !addsUp(oneOrder.delaying(2, ms(50)));
assert oneOrder.losing(2).sent("Cancel") > 0 && oneOrder.delaying(2, ms(50)).sent("Cancel") > 0;
oneOrder.touch().title("Which does more harm: a Reserve that is lost, or one that is 50 ms late?").fields("free", "reserved")
        .check("the stock adds up", r -> addsUp(r))

// %% [markdown]
// The late one. In both cases this buyer times out and cancels, but only the late Reserve still arrives and takes pieces from the stock.
//
// ## 2 · Why not one transaction?
//
// We could update the order and the stock in one transaction, using two-phase commit (lesson 41): one machine asks all the others, and
// nothing changes unless every one of them says yes. Then the order and the stock could never disagree. But such a transaction can commit
// only if *all* its machines are up.

// %%
/** The percentage of 200 transactions that commit, if each machine has a 1% chance of being down. */
double commits(int machines) {
    return 0.5 * cluster(machines, TwoPhase::new).faults(seed -> {
        var draws = new SplittableRandom(seed);
        return IntStream.range(0, machines).filter(i -> draws.nextInt(100) == 0).<distsys.run.Fault>mapToObj(i -> new distsys.run.Fault.Crash(ms(1), seconds(3), i)).toList();
    }).until(seconds(1)).seeds(1, 200).measure("commits", r -> Boolean.TRUE.equals(r.node(0).finished()) ? 1 : 0).table().doubleColumn("commits").sum();
}

double[] machines = {2, 10, 25, 50, 100};
double[] share = Arrays.stream(machines).map(n -> commits((int) n)).toArray(), formula = Arrays.stream(machines).map(n -> 100 * Math.pow(0.99, n)).toArray();

assert share[4] < 50;
chart("The more machines a transaction needs, the less often all of them are up").subtitle("each machine is down 1% of the time; 200 transactions per point").x("machines in the transaction, n").y("transactions that commit (%)").yFrom(0).yTo(100).xFrom(0)
        .paper("0.99 to the power of n", machines, formula).points("measured", machines, share)

// %% [markdown]
// In addition, one slow machine keeps the data locked on all the others. Pat Helland, who had spent most of his career working on
// transactions, wrote in 2007 that very large systems avoid distributed transactions as too expensive and too fragile.
//
// His alternative rests on two concepts:
//
// - An **entity** is data that stays together under one key: a customer, an order, the stock of one product. It lives on one machine at a time, and changes its own data atomically. No transaction ever spans two entities.
// - An **activity** is what an entity remembers about its dealings with another entity, its *partner*: everything that the two have agreed on so far.
//
// ## 3 · Predict
//
// Messages between entities may be lost, duplicated or reordered. So Ann's Cancel can arrive first, and the Reserve may never arrive.

// %%
var question = "What can the shop do, so that no pieces are lost and Ann is always answered?";
predict(question, "", "wait for the Reserve, then answer both", "note the Cancel, and refuse the Reserve", "nothing")

// %%
reveal(question, "note the Cancel, and refuse the Reserve")

// %% [markdown]
// The shop has to record that an order is over, even if its Reserve has not arrived yet. If the shop waited for a Reserve that was lost,
// Ann would wait forever. If the shop ignored the early Cancel, she would have to cancel again when the *Reserved* response arrived, and by
// then she might have left.
//
// A reservation is a **tentative** operation. For a while the shop does not know who will get the pieces, and it has agreed to live with
// that uncertainty. The uncertainty ends with a confirmation or a cancellation, so one of the two must eventually arrive. The pattern is
// also known as *Try-Confirm/Cancel* (TCC). A related pattern, the *saga*, reserves nothing: each step takes effect immediately, and if a
// later step fails, *compensating transactions* undo the effects of the earlier steps.
//
// Here is a shop that also remembers cancelled orders. We test it on a network that loses one message in ten and duplicates one in ten:

// %%
var remembers = market(Shelf::new, 3).loss(0.1).duplication(0.1).seeds(1, 300)
        .count("runs in which the stock does not add up", r -> r.nodes().stream().allMatch(node -> !(node instanceof Buyer b) || b.isContent()) && bought(r) + ((Shelf) r.node(0)).pieces() != Stock.PIECES);

assert remembers.hits() == 0;
remembers

// %% [markdown]
// ## 4 · Your turn: a stock entity that remembers its orders (25 min)
//
// `MyStock` starts with `PIECES` pieces. Its methods are called when a message arrives. Messages may be lost, duplicated, delayed or
// reordered.
//
// - `reserve(order, pieces)`: returns whether that many pieces (at least one) are reserved for the order. If fewer pieces are free than the order asks for, it gets none. If the request for an order is repeated, give the same answer as before, whether it was yes or no. After a cancellation, however, the answer is always no.
// - `confirm(order)`: the order takes what was reserved for it. `cancel(order)`: the order takes nothing, now or later. A buyer sends only one of the two, perhaps several times, and confirms only after a yes.
// - `free()`: the number of pieces that are neither reserved nor sold.
//
// When its machine is full or fails, an entity moves to a different machine, possibly in the middle of a method call. Your fields are then
// reset, but `disk()` keeps whatever was synced. You can use `disk().write("key", value)`, `disk().sync()` and
// `disk().read("key", defaultValue)`. If a move interrupts a method, all writes since the last `sync()` are lost together.

// %%
class MyStock extends Stock {
    final Map<String, Integer> orders = disk().read("orders", new TreeMap<>());       // by order, how many pieces are its own

    @Override protected boolean reserve(String order, int pieces) {
        // BEGIN SOLUTION
        if (!orders.containsKey(order)) {
            orders.put(order, pieces <= free() ? pieces : 0);               // a refusal, too: the buyer has heard it, and will not cancel
            disk().write("orders", orders);
            disk().sync();
        }
        return orders.getOrDefault(order, 0) > 0;
        // END SOLUTION
    }

    @Override protected void confirm(String order) {
        // BEGIN SOLUTION
        // The pieces are not free since they were reserved, and nobody cancels what he has confirmed.
        // END SOLUTION
    }

    @Override protected void cancel(String order) {
        // BEGIN SOLUTION
        orders.put(order, 0);
        disk().write("orders", orders);
        disk().sync();
        // END SOLUTION
    }

    @Override protected int free() {
        // BEGIN SOLUTION
        return PIECES - orders.values().stream().mapToInt(n -> n).sum();
        // END SOLUTION
    }
}

// %%
grade("54-stock", MyStock.class)

// %% [markdown]
// ## The reading
//
// Pat Helland, [*Life beyond Distributed Transactions: an Apostate's Opinion*](https://www.ics.uci.edu/~cs223/papers/cidr07p15.pdf), CIDR 2007, 10 pages.

// %% [markdown] tags=["written:54-reading"]
// **Read the paper and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and four points yours should cover. Fill in yours first.</summary>
//
// **Claim.** A system that has to scale almost without limit must keep its data in entities with unique keys. The entities communicate
// through messages, which may be duplicated, and no transaction spans two entities. **Assumption.** One entity fits on one machine;
// messages arrive at least once; the business can live with some uncertainty for a while. **Evidence.** The author's experience; there are
// no measurements. He acknowledges that he states his assumptions without justifying them. **What would break it.** A partner that neither
// confirms nor cancels, or a rule that must hold across many entities at every moment, such as a limit on a sum.
//
// **Score yourself**, one point for each of these:
//
// 1. An entity has a key and lives on one machine; a transaction never spans two entities.
// 2. Messages may be repeated, so an entity remembers what it has agreed on with each partner.
// 3. Work between entities uses tentative operations, which are then confirmed or cancelled.
// 4. The paper argues from experience, not from measurements.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. In section 1 the shop kept a list of the orders that it had received. Why did that not help?
// 2. Would it help if buyers waited longer before retrying?
// 3. Why must the shop ask "what have we agreed on?", and not just "have I seen this message before?"
// 4. A buyer makes a reservation, and then the buyer's machine fails permanently. What happens to the pieces?
// 5. Can you guarantee that an order for two products gets either both or neither?
// 6. A buyer places two identical orders at the same time. How can the shop distinguish them from one order that was duplicated?
// 7. When may the shop forget a cancelled order?
// 8. Which guarantee of a transaction is given up here, and which is kept?
//
// <details><summary>Short answers</summary>
//
// 1. The shop recorded an order when its Reserve arrived, but not when its Cancel did. · 2. Only partly: the error would be rarer, but still possible. · 3. A Reserve may arrive for the first time after its order has been cancelled. · 4. They stay reserved, unless reservations expire. · 5. Yes: reserve both, and confirm only when both reservations have succeeded. Others may see the intermediate state. · 6. By the order's unique ID, which the buyer chooses. · 7. When no more messages about that order can arrive. The shop can never be sure of that, so in practice it waits a long time, perhaps days. · 8. Isolation is given up: others may see half-finished work. Atomicity is kept: the work is eventually done completely or not at all, provided that every buyer confirms or cancels.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | entity | data that stays together under one key, on one machine at a time |
// | activity | what an entity remembers of its dealings with one partner |
// | tentative operation | an operation that is promised first, and confirmed or cancelled later |
//
// ## Further
//
// - Let reservations expire after a second. What must a buyer do if the confirmation comes too late?
// - Write a buyer that orders two products: it reserves pieces from two stocks and confirms either both reservations or neither.
// - In section 2, let each machine be down 0.1% of the time. How many machines can a transaction involve if 99% of transactions must commit?
