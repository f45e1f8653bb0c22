// %% [markdown] tags=["edition:5"]
// # 54 · Life beyond distributed transactions
//
// **How can data on different machines stay in agreement if no transaction may span them?**
//
// A rule such as "never below zero" is easy to enforce if its data has a single home. While a furniture shop fits into one database, one
// transaction can record an order and take the goods from stock. Now orders and stock have their homes on different machines, which
// exchange messages instead. Ann reserves three of the shop's 20 tables, then changes her mind and cancels.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.EntityFigures.*;
import distsys.algo.commit.TwoPhase;
import distsys.algo.entity.*;

lesson("54-life-beyond-distributed-transactions")

// %% tags=["recorded"]
// Recorded: a Cancel overtakes its Reserve
var overtaken = cluster(1, Simple::new).names("shop").latency(constant(ms(5))).client("Ann", ann -> {
    ann.tell(ann.node(0), new Stock.Reserve("Ann-1", 3));
    ann.pause(ms(12));
    ann.tell(ann.node(0), new Stock.Cancel("Ann-1"));
}).fault(new distsys.run.Fault.Late(ms(0), ms(10), "Reserve", ms(35))).run();
assert free(overtaken.node(0)) == 17;
overtaken.timeline().rows("Ann", "shop").states("{free} free, {reserved.Ann-1} held for Ann | {free} free")
        .afterSending("Reserve", "wants 3 tables").afterSending("Cancel", "has cancelled")
        .message("Reserve", "Reserve 3").message("Cancel", "Cancel").tone("harm", "17 free").tone("good", "20 free").tone("wait", "wants")
        .between(ms(0), ms(65)).title("Ann has cancelled, but three tables stay reserved").subtitle("no message is lost or duplicated")

// %% [markdown]
// Her `Cancel` overtakes her `Reserve`, so when it arrives, there is nothing to cancel. The shop then sets three tables aside for a buyer
// who has left, and the red bar never ends.
//
// Pat Helland collected the patterns with which large systems avoid such errors. You have met one of them if a card payment of yours was
// ever "pending".
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 25–50 min · the assigned reading 45 min |
// | **Needs** | [13](../1-the-problem/13-rpc-and-threads.ipynb): retries and duplicates · [41](../4-consensus/41-commit-protocols.ipynb): two-phase commit |
// | **Goals** | explain why a system that has to scale avoids distributed transactions; keep a count correct even when messages are lost, duplicated or late; use reservations that are confirmed or cancelled |
// | **Assumptions** | *network:* loses, duplicates and delays messages · *processes:* an entity may move to another machine, with its disk |

// %% [markdown]
// ## 1 · Where a transaction ends
//
// If the order and the stock changed in one transaction, they could never disagree. Across machines, that takes the two-phase commit of
// [lesson 41](../4-consensus/41-commit-protocols.ipynb), which has two costs. A machine that has voted yes keeps its data locked until it
// hears the decision, so other buyers queue behind it. And a transaction can commit only if *all* its machines are up. If each is up 99% of
// the time, a hundred are all up only 37% of the time. In 2007 Helland observed that builders of very large systems therefore avoided such
// transactions.
//
// What do they do instead? A growing shop keeps adding machines and moving data onto them, so it must declare which data belongs together.
// An **entity** is a collection of data with a unique key: one order, one customer, the *stock* of one product. It lives on one machine at
// a time, and moves only as a whole.
//
// **A transaction may touch only one entity.** Two entities that share a machine today may be separated tomorrow, and code that updated
// both together would then break. So an entity receives a message, changes its own data in one local transaction, and sends messages to
// other entities.

// %% jupyter={"source_hidden": true}
// Drawing: entities, and the layer that routes messages between them
entitiesAndRouting()

// %% [markdown]
// An order sends `Reserve` to have some pieces set aside, and later sends `Confirm` or `Cancel`. The stock's base class, `Stock`, calls one
// method for each request, and sends the response: `Reserved` or `Refused` to a `Reserve`, otherwise `Done`.
//
// ### Your turn: a stock entity that remembers its orders
//
// You will build `MyStock` in four stages. It starts with `PIECES` pieces, and its methods are called when a message arrives. The map
// `orders` starts empty; its disk matters only in the last stage.
//
// **Stage 1: no faults.** Each message arrives once, and in order. Write these methods:
//
// - `reserve(order, pieces)`: returns whether that many pieces (at least one) are reserved for the order. If fewer pieces are free than
//   the order asks for, it gets none.
// - `confirm(order)`: the order takes what was reserved for it. `cancel(order)`: the order takes nothing. A buyer sends only one of the
//   two, and confirms only after a yes.
// - `free()`: the number of pieces that are neither reserved nor sold. Compute it from `orders`, so that you have only one thing to save
//   later.

// %%
class MyStock extends Stock {
    // By order: the pieces set aside for it
    final Map<String, Integer> orders = disk().read("orders", new TreeMap<>());

    @Override protected boolean reserve(String order, int pieces) {
        // BEGIN SOLUTION
        if (!orders.containsKey(order)) {
            // Record a refusal too: the buyer has heard it, and will not cancel.
            orders.put(order, pieces <= free() ? pieces : 0);
            disk().write("orders", orders);
            // The buyer acts on our answer, so it must survive a move.
            disk().sync();
        }
        return orders.getOrDefault(order, 0) > 0;
        // END SOLUTION
    }

    @Override protected void confirm(String order) {
        // BEGIN SOLUTION
        // The pieces are already set aside, and a confirmed order is never cancelled.
        // END SOLUTION
    }

    @Override protected void cancel(String order) {
        // BEGIN SOLUTION
        // Even for an unknown order: its Reserve may still be on its way.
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
// ## 2 · A message may arrive twice
//
// When should an order send its `Reserve`? If it sends before its transaction commits, the transaction may abort, and the stock acts on an
// order that does not exist. If it sends afterwards, it may crash in between, and the stock never hears of the order.
//
// So one commit writes both "order 7 wants three tables" and "still to send: `Reserve`". A background task then transmits the message,
// again and again until it is acknowledged. This is the **transactional outbox**. It delivers **at least once**: if the acknowledgement is
// lost, the message comes again.

// %% jupyter={"source_hidden": true}
// Drawing: the outbox repeats a request, and the receiver recognizes it
requestArrivesTwice()

// %% [markdown]
// The second `Reserve` must not take three more tables. We need processing to be *idempotent*
// ([lesson 13](../1-the-problem/13-rpc-and-threads.ipynb)): doing it twice has the same effect as doing it once. So each request has an ID,
// and the stock records the ID *in the same transaction* as the change. If a crash kept only the change, the retry would repeat it. If it
// kept only the ID, the retry would be ignored, and no tables would be set aside.
//
// Here is the stock from the opening picture. It records IDs, so it never counts a `Reserve` twice. But it can forget its answer: `confirm`
// removes the reservation, and a `Reserve` that is repeated after that gets a no instead of a yes. Your stock must do better.

// %%
class Simple extends Stock {
    int free = PIECES;                                   // 20
    Set<String> heard = new TreeSet<>();                 // IDs of orders
    Map<String, Integer> reserved = new TreeMap<>();     // pieces, by order

    @Override protected boolean reserve(String order, int pieces) {
        boolean isRepeat = !heard.add(order);
        if (isRepeat) return reserved.containsKey(order);  // RULE 1: count it once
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
// ### Stage 2: duplicates
//
// Any request may now arrive several times, and must take effect only once. Give a repeated `reserve` the same answer as before, whether
// it was yes or no, even if pieces have become free since then. After a cancellation, however, the answer is always no.

// %%
grade("54-stock", MyStock.class)

// %% [markdown]
// ## 3 · A message may arrive late
//
// Recognizing duplicates did not help Ann, because each of her messages arrived only once. They arrived in the wrong order, as they easily
// can when one is retried, or forwarded to an entity that has moved. When a `Cancel` comes first, the shop cannot tell whether the
// `Reserve` is late or lost.

// %%
var question = "What can the shop do, so that no pieces are lost "
        + "and Ann is always answered?";
predict(question, "", "wait for the Reserve, then answer both",
        "note the Cancel, and refuse the Reserve", "nothing")

// %% [markdown]
// The shop on this board tries a repair. It keeps a note of each `Cancel`. When the matching `Reserve` arrives, it refuses, and throws the
// note away, since it has done its job.
//
// You are the network. First replay the opening: deliver `Cancel`, then `Reserve`, and see that all 20 tables stay free. Then press
// **Reset**, and look for a way to make the shop lose tables after all. **+1** duplicates a message.

// %% tags=["recorded"]
// Level: The tables that no one wants
class Hesitant extends Node<Object> implements distsys.model.ClientNode {
    String answer;
    boolean isDone;

    @Override protected void start() {
        send(members().get(1), new Stock.Reserve("Ann-1", 3));
        send(members().get(1), new Stock.Cancel("Ann-1"));
    }
    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Stock.Done) isDone = true;
        else answer = message instanceof Stock.Reserved ? "reserved" : "refused";
    }
}
class Noting extends Simple {
    Set<String> notes = new TreeSet<>();

    @Override protected boolean reserve(String order, int pieces) {
        if (notes.contains(order)) return false;
        boolean isRepeat = !heard.add(order);
        if (isRepeat) return reserved.containsKey(order);
        if (pieces > free) return false;
        free -= pieces;
        reserved.put(order, pieces);
        return true;
    }
    @Override protected void cancel(String order) {
        notes.add(order);
        free += reserved.getOrDefault(order, 0);
        reserved.remove(order);
    }
}
class Tidy extends Noting {
    @Override protected boolean reserve(String order, int pieces) {
        if (notes.remove(order)) return false;
        boolean isRepeat = !heard.add(order);
        if (isRepeat) return reserved.containsKey(order);
        if (pieces > free) return false;
        free -= pieces;
        reserved.put(order, pieces);
        return true;
    }
}
Exploration<Node<?>> secondThoughts(Supplier<Stock> stock, int duplicates) {
    return explore(1, Hesitant::new).with(1, stock).names("Ann", "shop").duplicates(duplicates)
            .always("a cancelled order holds nothing", s -> !((Hesitant) s.node(0)).isDone || free(s.node(1)) == Stock.PIECES);
}
var unwanted = secondThoughts(Tidy::new, 2).play().original(secondThoughts(Noting::new, 2))
        .named("unwanted-tables", "The tables that no one wants")
        .story("Ann has sent Reserve for three tables, and then Cancel. The shop ignores a Reserve that it has already counted. It also "
                + "notes each Cancel, and uses up that note to refuse a late Reserve. You may deliver the messages in any order, and "
                + "duplicate them with +1.")
        .goal("Can Ann hear “Done” while tables stay reserved for her?").code("reserve", "cancel")
        .nudge("The note stops one Reserve. What does the shop know about Ann's order after that?")
        .reasons("The shop recognizes every duplicate.", "The note stops any late Reserve.", "Ann sent Cancel after Reserve.")
        .moral("The first Reserve used up the note, so its duplicate looked like a new order. The shop must keep the note for as long "
                + "as any message about the order can still arrive.")
        .cards((node, card) -> {
            if (node instanceof Hesitant ann) {
                card.status(ann.isDone ? "has left" : "cancelling", ann.isDone ? "green" : "gray")
                        .row("Reserve", ann.answer).row("Cancel", ann.isDone ? "done" : null);
            }
            if (node instanceof Noting stock) {
                card.status(stock.free + " tables free", stock.reserved.isEmpty() ? "green" : "orange")
                        .row("held for Ann", stock.reserved.isEmpty() ? null : "■ ".repeat(stock.reserved.get("Ann-1")).strip())
                        .row("Reserve counted", stock.heard.isEmpty() ? "no" : "yes")
                        .row("note", stock.notes.isEmpty() ? null : "“Ann cancelled”");
            }
        })
        .label(Stock.Reserve.class, "orange", m -> "Reserve " + m.pieces()).label(Stock.Cancel.class, "blue", _ -> "Cancel")
        .label(Stock.Reserved.class, "gray", _ -> "Reserved").label(Stock.Refused.class, "gray", _ -> "Refused")
        .label(Stock.Done.class, "green", _ -> "Done");
assert unwanted.solution().split("; ").length == 5 && free(unwanted.replay(unwanted.solution()).node(1)) == 17 : unwanted.solution();
assert secondThoughts(Simple::new, 0).hasViolation() && !secondThoughts(Tidy::new, 0).hasViolation() : "the note repairs the opening";
assert !secondThoughts(Tidy::new, 2).fifo().hasViolation() : "duplicates alone do no harm";
assert !secondThoughts(Noting::new, 2).hasViolation() : "a note that is kept";
unwanted

// %% [markdown]
// This shop survives overtaking, and it survives duplicates, but not both together. When you have won, press **Try it with the rule**: the
// shop then keeps its note, and no order of deliveries can fool it.

// %% jupyter={"source_hidden": true}
// The answer to the prediction
reveal(question, "note the Cancel, and refuse the Reserve")

// %% [markdown]
// Waiting for the `Reserve` would not work, because it may have been lost, and Ann would then never get a response.
//
// <!-- end of reveal -->
//
// So a stock should not ask "have I seen this message before?" but "what has happened to this order so far?" Helland calls the answer an
// **activity**: the state that an entity keeps about its dealings with one *partner* entity. A stock has one for each order, even for an
// order that it knows only from a `Cancel`.
//
// Could the network sort this out for us, as TCP does? Only within one connection. When an entity moves, a retry reaches a machine that has
// never seen the original. So the activity must be part of the entity, and move with it.

// %% [markdown]
// ### Stage 3: overtaking
//
// Messages may now be lost, or arrive in any order and after any delay. A cancelled order takes nothing, now or later, even if `cancel`
// is the first message about it.

// %%
grade("54-stock", MyStock.class)

// %% [markdown]
// ## 4 · Agreement without locks
//
// Ann now wants tables *and* chairs, or neither. How can two stocks agree without a shared transaction? If the order simply bought the
// tables, it might then find the chairs sold out. So it first asks each stock only for a promise.
//
// Such a request is a **tentative operation**: the receiver promises to carry it out, and the sender keeps the right to cancel. To
// **confirm** is to give up that right. Every tentative operation must eventually be confirmed or cancelled. The pattern is also known as
// *Try-Confirm/Cancel*:
//
// 1. The order sends `Reserve` to each stock, and repeats it while it waits for the response.
// 2. Each stock, in a transaction of its own, sets the pieces aside and responds `Reserved`. If it has too few, it responds `Refused`.
// 3. If all have reserved, the order decides to confirm. If one refuses, or a deadline passes first, it decides to cancel. It saves the
//    decision on its disk.
// 4. It sends `Confirm` or `Cancel` to every stock, and repeats it until that stock responds `Done`.

// %% tags=["recorded"]
// Recorded: an order reserves at two stocks, and then confirms
cards(sale.view()).row("set aside", "{orders.order-7}").row("tables", "{activities.tables}").row("chairs", "{activities.chairs}")
        .title(outcome(sale))

// %% [markdown]
// Press **Play** to follow the four steps. The order's card shows its two activities, one for each stock. (`Shelf` is our version of
// your `MyStock`.)
//
// **Why does Ann get both or neither?** Only one entity decides, in one local transaction, and it never changes a saved decision. It
// confirms only when it holds every promise, so confirming cannot fail. Cancelling cannot fail either, whether the `Reserve` came earlier,
// comes later or never comes. Retries bring the decision to every stock, provided that machines and network eventually recover, and
// idempotence makes the retries harmless.
//
// ### Isn't this two-phase commit again?
//
// The messages are much the same, but watch what happens in a crash. Ann's order, `order-7`, goes down just after the stocks have said yes,
// and then Bob asks for ten tables. First, the stock acts like a participant in two-phase commit. It does not know whether its count is 20
// or 17, so it locks the record until it hears the decision.

// %% tags=["recorded"]
// Recorded: a stock that is locked between its yes and the decision
class Locking extends Node<Object> {
    String holder;
    final Map<NodeId, Object> waiting = new TreeMap<>();
    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Stock.Reserve(String order, int pieces)) {
            if (holder == null) holder = order;
            if (holder.equals(order)) send(from, new Stock.Reserved(order));
            else waiting.put(from, message);
            return;
        }
        send(from, new Stock.Done(holder));
        holder = null;
        for (NodeId buyer : List.copyOf(waiting.keySet())) receive(buyer, waiting.remove(buyer));
    }
}
assert bars(outage(Locking::new, 10)).text().contains("waits 160 ms");
bars(outage(Locking::new, 10)).states("all locked for {holder}").subtitle("with a lock")

// %% [markdown]
// There are enough tables for both, but Bob must wait until the order has restarted and decided. Our stock instead *commits* a fact that is
// true either way: "17 are free, and 3 are reserved for order 7". Here is the same crash again.

// %% tags=["recorded"]
// Recorded: the same crash with reservations
bars(outage(Shelf::new, 10)).tone("good", "Ann").subtitle("with reservations")
        .states("Ann holds {orders.order-7}, Bob {orders.Bob-1} | Ann holds {orders.order-7}")

// %% [markdown]
// Bob gets his response while the order is still down. The uncertainty has moved from the database's locks into the business logic.
//
// The price is lesson 50b's isolation: others can see half-finished work. Had Bob asked for 18 tables, he would have been refused, and if
// Ann's order were later cancelled, we would have turned him away for nothing. We must also design a tentative form for each operation
// ourselves.

// %% [markdown]
// ### Stage 4: the entity moves
//
// Like the order, a stock must save before it responds. When its machine is full or fails, it moves to a different one, possibly in the
// middle of a method call. Your fields are then reset, but `disk()` keeps whatever was synced. Make every answer survive a move.
//
// You can use `disk().write("key", value)`, `disk().sync()` and `disk().read("key", defaultValue)`. If a move interrupts a method, all
// writes since the last `sync()` are lost together.

// %%
grade("54-stock", MyStock.class)

// %% [markdown]
// ## What to remember
//
// 1. **A transaction stays inside one entity.** Between entities there are only messages, which are saved with the change that causes
//    them and delivered at least once.
// 2. **Remember each partner.** An activity makes duplicates and late messages harmless, and moves with its entity.
// 3. **Reserve instead of locking.** Tentative operations eventually give all or nothing, and other buyers need not wait. The price is
//    isolation.
//
// Test yourself:
//
// 1. Two entities, each with its own key, are on the same machine. Why must one transaction still not update both?
// 2. Why must an entity record a request's ID in the same transaction as the request's effect?
// 3. An order reserves items at several entities, and later confirms or cancels each reservation. Which guarantee of a transaction does
//    that give up, and which does it keep?
//
// <details><summary>Answers</summary>
//
// 1. The system may move one of them at any time. Only data under one key is guaranteed to stay together.
// 2. Otherwise a crash could keep only the effect, so that a retry repeats it, or only the ID, so that the effect never happens.
// 3. It gives up isolation: others may see half-finished work. It keeps "all or nothing", but only eventually, and only if every order is
//    confirmed or cancelled.
// </details>
//
// The optional part has [the order's code](#The-order-in-Java) and [five more questions](#Five-questions).

// %% [markdown]
// ## The reading
//
// Pat Helland, [*Life beyond Distributed Transactions: an Apostate's Opinion*](https://www.ics.uci.edu/~cs223/papers/cidr07p15.pdf),
// CIDR 2007, 10 pages. This is optional. Look for three things:
//
// 1. Which assumptions does Helland start from, and how does he support them?
// 2. Why can an *alternate index*, which finds an entity by a second key, be out of date?
// 3. Where does the uncertainty go when there are no locks to hold it?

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
// through messages, which may be duplicated or reordered, and no transaction spans two entities. **Assumption.** One entity fits on one
// machine; messages arrive at least once; the business can live with some uncertainty for a while. **Evidence.** The author's experience;
// there are no measurements. He acknowledges that he states his assumptions without justifying them. **What would break it.** A partner
// that neither confirms nor cancels, or a rule that must hold across many entities at every moment, such as a limit on a sum.
//
// **Score yourself**, one point for each of these:
//
// 1. An entity has a key and lives on one machine; a transaction never spans two entities.
// 2. Messages may be repeated or reordered, so an entity remembers what it has agreed on with each partner.
// 3. Work between entities uses tentative operations, which are then confirmed or cancelled.
// 4. The paper argues from experience, not from measurements.
// </details>

// %% [markdown]
// ## The next problem
//
// Our shop never sells a table twice, because one entity makes every promise about tables. But a buyer who cannot reach that entity cannot
// buy at all. Many businesses would rather keep selling from several replicas, and risk an occasional mistake.
// [Lesson 55](55-eventual-consistency.ipynb) follows Helland there, and asks **what to do when replicas have promised too much.**

// %% [markdown]
// ## Going further

// %% [markdown]
// ### The order in Java
//
// What do the four steps of section 4 look like in code? Rule 1 was the stock's: count each request once. The order adds three rules:
// confirm only with every promise, save the decision before sending it, and repeat a request until it is answered.
//
// In the code, `members().subList(0, 2)` are the two stocks. A restart calls `start` again.

// %%
class Order extends Node<Object> {
    enum Phase { RESERVING, CONFIRMED, CANCELLED }
    enum Activity { WAITING, RESERVED, DONE }
    record Retry() {}
    record Deadline() {}

    final int pieces;                                    // of each product
    Phase phase = disk().read("phase", Phase.RESERVING);
    Map<NodeId, Activity> activities = new TreeMap<>();  // one for each stock

    Order(int pieces) { this.pieces = pieces; }

    @Override protected void start() {
        askAll();
        after(ms(200), new Deadline());
    }
    @Override protected void receive(NodeId from, Object message) {
        boolean undecided = phase == Phase.RESERVING;
        switch (message) {
            case Stock.Reserved _ when undecided -> reservedBy(from);
            case Stock.Refused _ when undecided -> decide(Phase.CANCELLED);
            case Deadline _ when undecided -> decide(Phase.CANCELLED);
            case Stock.Done _ -> activities.put(from, Activity.DONE);
            case Retry _ when isWaiting() -> sendRequests();
            default -> {}                                // no longer matters
        }
    }
    void reservedBy(NodeId stock) {
        activities.put(stock, Activity.RESERVED);
        if (isWaiting()) return;                // RULE 2: collect every promise
        decide(Phase.CONFIRMED);
    }
    void decide(Phase outcome) {
        phase = outcome;
        save();                                 // RULE 3: save, then send
        askAll();
    }
    void askAll() {
        for (NodeId stock : members().subList(0, 2)) {
            activities.put(stock, Activity.WAITING);
        }
        sendRequests();
    }
    void sendRequests() {
        Object request = switch (phase) {
            case RESERVING -> new Stock.Reserve("order-7", pieces);
            case CONFIRMED -> new Stock.Confirm("order-7");
            case CANCELLED -> new Stock.Cancel("order-7");
        };
        for (NodeId stock : activities.keySet()) {
            if (activities.get(stock) == Activity.WAITING) send(stock, request);
        }
        after(ms(30), new Retry());             // RULE 4: repeat until answered
    }
    boolean isWaiting() { return activities.containsValue(Activity.WAITING); }
    void save() { disk().write("phase", phase); disk().sync(); }
}

// %% [markdown]
// The saved `phase` serves as the outbox, because it determines which request to send. The order need not save its activities: after a
// restart it asks both stocks again, and they repeat their responses.
//
// Our model leaves out the routing layer, and imitates a move by a crash and a restart with the same disk. It also assumes that the order's
// ID and size are already saved.
//
// The stocks run `Shelf`, the library's finished version of your `MyStock`.

// %%
int free(Node<?> stock) {                // for both kinds of stock
    return stock instanceof Shelf shelf ? shelf.pieces() : ((Simple) stock).free;
}
Cluster<Node<?>> shop(Supplier<Node<?>> stock, int pieces) {
    return cluster(2, stock).with(1, () -> new Order(pieces))
            .names("tables", "chairs", "order");
}
String outcome(Run<?> run) {                             // a title
    var order = (Order) run.node(2);
    return saleInWords(order.phase, free(run.node(0)), free(run.node(1)));
}

// %%
var sale = shop(Shelf::new, 3).latency(constant(ms(5))).run(ms(100));   // 3 pieces
// A row adds a line to the cards; {map.key} shows that entry of a node's map.
cards(sale.view()).row("set aside", "{orders.order-7}")
        .row("tables", "{activities.tables}").row("chairs", "{activities.chairs}")
        .title(outcome(sale))

// %% [markdown]
// Each stock gets two requests and sends two responses. *Try it:* order 30 pieces; or click a message to lose it, and watch the retry.
//
// Here is the crash of section 4. *Try it:* let Bob ask for 18 tables.

// %%
Run<Node<?>> outage(Supplier<Node<?>> stock, int wanted) {
    return shop(stock, 3).latency(constant(ms(10)))
        .crash(2, ms(15), ms(200))                 // node 2 is the order
        .client("Bob", bob -> {
            bob.pause(ms(80));
            bob.call(bob.node(0), new Stock.Reserve("Bob-1", wanted), seconds(1));
        }).run(seconds(1));
}
bars(outage(Shelf::new, 10))                       // Bob wants 10 tables

// %% [markdown]
// ### Break a rule
//
// Does Ann get both or neither in *every* run? The model checker tries every
// sequence in which the messages can arrive, with at most one timeout and one crash. Its network delivers each message at most once, but
// the order's own retries create duplicates. After each step it tests that the stocks match the order:
//
// - If the order is confirmed, both stocks have set its pieces aside.
// - If it is cancelled and both have said `Done`, neither stock holds pieces for it.

// %%
boolean matches(List<? extends Node<?>> nodes) {
    var order = (Order) nodes.get(2);
    long holding = nodes.subList(0, 2).stream()
            .filter(stock -> free(stock) < Stock.PIECES).count();
    if (order.phase == Order.Phase.CONFIRMED) return holding == 2;
    return order.phase == Order.Phase.RESERVING || order.isWaiting() || holding == 0;
}
Exploration<Node<?>> search(Supplier<Stock> stock) {
    return explore(2, stock).with(1, () -> new Order(3))
            .names("tables", "chairs", "order").timeouts(1)
            .always("the stocks match the order", s -> matches(s.nodes()));
}

// %%
var safety = search(Shelf::new).crashes(1).restarts(1);
drawn(safety, run -> outcome(run))

// %% [markdown]
// Would this search notice a bug? Give it the stock of section 2, and it needs no crash to find one:

// %%
drawn(search(Simple::new), run -> outcome(run))

// %% [markdown]
// The checker counts each step as 1 ms, and lets the deadline pass at any step. Here it passes first, so the order cancels. As in the
// opening, the `Cancel` overtakes the `Reserve`, and three tables stay reserved. So a correct order is not enough: the stock needs a proper
// activity too.
//
// With `Shelf`, the search found no order that ends wrongly. But does every order end? Let's give 100 orders five seconds each, and
// lose one message in five, with and without rule 4:

// %%
long unfinished(double loss) {
    return shop(Shelf::new, 3).loss(loss).until(seconds(5)).seeds(1, 100)
        .count("waiting", run -> ((Order) run.node(2)).isWaiting()).hits();
}
ruleSwitch(4, () -> unfinished(0.2)).check("every order ends", count -> count == 0)
    .show(count -> count + " orders are still waiting")

// %% [markdown]
// **Now you.** Delete rule 2, 3 or 4, guess what will go wrong, and run `Order` and the first search again.
//
// <details><summary>What goes wrong without each rule</summary>
//
// - **Rule 2.** The order is confirmed while one stock has promised nothing, and may yet refuse.
// - **Rule 3.** The order cancels, crashes and forgets its decision. It reserves again and confirms. Then its old `Cancel` arrives.
// - **Rule 4.** The search finds nothing, but many orders never finish: one lost `Confirm`, `Cancel` or `Done` is enough.
// </details>

// %% [markdown]
// ### What a stock must survive
//
// Which faults hurt a stock? Here is one buyer at the `Simple` shop. Click the `Reserve` to lose, delay or
// duplicate it. Then delete rule 1 and try again.

// %%
boolean addsUp(Run<?> run) { return free(run.node(0)) + sold(run) == Stock.PIECES; }

Run<Node<?>> oneOrder() {
    return cluster(1, Simple::new).with(1, () -> new Buyer(1))
            .names("shop", "buyer").latency(constant(ms(5))).run(ms(300));
}
oneOrder().touch().fields("free", "reserved")
        .check("the stock adds up", run -> addsUp(run))
        .title("Which does more harm: a Reserve that is lost, "
                + "or one that is 50 ms late?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// The late one. In both cases this buyer times out and cancels, but only the late `Reserve` still arrives and takes pieces from the stock.
// A duplicate is harmless with rule 1; without it, the pieces are taken twice.
// </details>
//
// How often does a `Cancel` overtake by chance? Below, each buyer places four orders over a network with uneven delays. A buyer who gets no
// response within 30 ms retries or cancels. At the end, the free pieces and the sold pieces should add up to 20.

// %%
Cluster<Node<?>> market(Supplier<Stock> stock, int buyers) {
    return cluster(1, stock).with(buyers, () -> new Buyer(4))
            .latency(exponential(ms(1), ms(16))).until(seconds(30));
}

// %%
var wrong = market(Simple::new, 3).seeds(1, 300)               // three buyers
        .count("runs in which the stock does not add up", run -> !addsUp(run));
wrong

// %% [markdown]
// About one run in six goes wrong. Here is `Shelf` in the same market, on a worse network:

// %%
var remembers = market(Shelf::new, 3).loss(0.1).duplication(0.1).seeds(1, 300)
        .count("runs in which the stock does not add up", run -> !addsUp(run));
remembers

// %% [markdown]
// ### What else follows from entities
//
// What else changes in an application when no transaction can span two entities?
//
// **Choosing the entities is the main design decision.** If the whole warehouse is one entity, a transaction can reserve tables and chairs
// together, but the warehouse can never outgrow one machine. Helland tests a design with a thought experiment, **almost-infinite scaling**:
// one order does not get much bigger, but there are ever more of them. Within one entity, transactions are still serializable, as in lesson
// 50b, so he calls it a *scope of serializability*.
//
// **The code has two layers.** The entities' code is **scale-agnostic**: it addresses messages to keys, never to machines, so it needs no
// change when machines are added. The lower layer is **scale-aware**: it knows which machine has which key, moves entities, and routes
// messages to them.
//
// **A second index can be out of date.** Suppose that customers are stored under their number, and we also want to find them by email
// address. The index entry has a different key, so it may be on a different machine: it is another entity. We cannot change the customer
// and the entry in one transaction, and must update the entry by a message. In the meantime, a lookup may miss the customer, or find one
// whose address has changed. Helland calls this an *alternate index*, and the application has to tolerate its lag.
//
// **Large agreements are built from pairs.** When a house is sold, the buyer, the seller and the banks do not all negotiate together. Each
// makes an agreement with one escrow company, which confirms them all or cancels them all. Our order plays that role. A partner can in turn
// make tentative requests of its own partners, so a workflow of any size needs only activities between two entities.
//
// **Promises need an end.** If an order disappears for good, its pieces stay reserved. Real reservations therefore often expire, as a
// hotel's does. But then a late `Confirm` can fail, and the business needs a rule for that case, such as a refund.
//
// **Some steps cannot be reserved.** A related pattern, the *saga* (Garcia-Molina and Salem, 1987), lets each step take effect immediately.
// If a later step fails, *compensating transactions* make up for the earlier ones: instead of holding a payment, we charge and then refund.

// %% [markdown]
// ### Five questions
//
// 1. In section 2 the shop kept a list of the orders that it had received. Why did that not help?
// 2. Would it help if buyers waited longer before retrying or cancelling?
// 3. A buyer makes a reservation, and then the buyer's machine fails permanently. What happens to the pieces?
// 4. A buyer places two identical orders at the same time. How can the shop distinguish them from one order that was duplicated?
// 5. When may the shop forget a cancelled order?
//
// <details><summary>Short answers</summary>
//
// 1. The shop recorded an order when its `Reserve` arrived, but not when its `Cancel` did.
// 2. Only partly: the error would be rarer, but still possible.
// 3. They stay reserved, unless reservations expire. The other pieces can still be sold.
// 4. By the order's unique ID, which the buyer chooses.
// 5. When no more messages about that order can arrive. The shop can never be sure of that, so in practice it waits a long time.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | entity | data that stays together under one key, on one machine at a time |
// | activity | what an entity remembers of its dealings with one partner |
// | tentative operation | an operation that is promised first, and confirmed or cancelled later |
// | transactional outbox | outgoing messages that are stored in the same transaction as the change that causes them, and sent after it commits |
// | saga | a sequence of local transactions; if one fails, compensating transactions make up for the earlier ones |
//
// ### Further
//
// - Let reservations expire after a second. What must `Order` do if its confirmation comes too late?
// - Give each `Order` its own ID, and let two of them compete for 15 tables and 15 chairs each. Can both be cancelled?
// - In the appendix, let each machine be down 0.1% of the time. How many machines can a transaction involve if 99% of transactions must
//   commit?
//
// ### Appendix: how often does two-phase commit succeed?
//
// A transaction commits only if all its machines are up. If each is up 99% of the time, independently of the others, the chance for *n*
// machines is 0.99ⁿ. The line shows this formula. The dots come from simulated transactions, so they scatter around it.

// %%
double percentDown = 1.0;
commitChart(percentDown, 4, 10, 25, 50, 100)     // machines per transaction

// %% tags=["check"]
{
    assert wrong.hits() > 42 && wrong.hits() < 60 && remembers.hits() == 0 : wrong + " " + remembers;
    assert commits(100, 1) < 50 && commits(2, 1) > 90 && Math.round(100 * Math.pow(0.99, 100)) == 37 : "two-phase commit";
    assert Math.round(100 * Math.pow(0.99, 3)) == 97 : "three machines";
    assert outcome(sale).equals("The order is confirmed; 17 tables and 17 chairs are free") && sale.sent() == 8 : outcome(sale);
    assert outcome(shop(Shelf::new, 30).run(ms(300))).equals("The order is cancelled; 20 tables and 20 chairs are free") : "too many";
    assert outcome(outage(Shelf::new, 10)).equals("The order is confirmed; 7 tables and 17 chairs are free");
    assert bars(outage(Shelf::new, 10)).text().contains("waits 20 ms");
    assert outage(Shelf::new, 18).sent("Refused") == 1 : "no isolation";
    assert safety.holds("the stocks match the order") && search(Simple::new).hasViolation() : safety;
    assert unfinished(0.2) == 0 : unfinished(0.2);
    var one = oneOrder();
    long reserve = one.trace().ofKind(Kind.SEND).getFirst().seq();
    assert addsUp(one) && addsUp(one.losing(reserve)) && !addsUp(one.delaying(reserve, ms(50))) : "lost or late";
    assert one.losing(reserve).sent("Cancel") > 0 && one.delaying(reserve, ms(50)).sent("Cancel") > 0 : "the buyer cancels";
    assert addsUp(one.duplicating(reserve, ms(1))) : "a duplicate";
    var repeated = cluster(1, Simple::new).latency(constant(ms(5))).client("Ann", ann -> {
        for (Object request : List.of(new Stock.Reserve("Ann-1", 3), new Stock.Confirm("Ann-1"), new Stock.Reserve("Ann-1", 3))) {
            ann.tell(ann.node(0), request);
            ann.pause(ms(20));
        }
    }).run();
    assert free(repeated.node(0)) == 17 && repeated.sent("Reserved") == 1 && repeated.sent("Refused") == 1 : "counted once, but yes, then no";
}

// %% tags=["check"] without="RULE 1"
{
    assert !addsUp(oneOrder().duplicating(oneOrder().trace().ofKind(Kind.SEND).getFirst().seq(), ms(1))) : "rule 1";
}

// %% tags=["check"] without="RULE 2"
{
    assert search(Shelf::new).hasViolation() : "rule 2";
    assert drawn(search(Shelf::new).crashes(1).restarts(1), run -> outcome(run)).text().contains("is confirmed") : "its picture";
}

// %% tags=["check"] without="RULE 3"
{
    assert !search(Shelf::new).hasViolation() && search(Shelf::new).crashes(1).restarts(1).hasViolation() : "rule 3";
    assert drawn(search(Shelf::new).crashes(1).restarts(1), run -> outcome(run)).text().contains("is confirmed") : "its picture";
}

// %% tags=["check"] without="RULE 4"
{
    assert !search(Shelf::new).crashes(1).restarts(1).hasViolation() : "rule 4 is not needed for safety";
    assert unfinished(0.2) > 30 : unfinished(0.2);
}
