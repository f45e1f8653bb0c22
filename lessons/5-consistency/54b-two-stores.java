// %% [markdown] tags=["edition:4"]
// # 54b · Two stores, one truth
//
// A shop keeps its prices in a database, and a copy in a search index so that customers can find things. Almost every application has such
// a pair. The obvious way to keep them in step, writing to both, can go wrong permanently without a single error. Here you will find out
// why, and build what works instead.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 40–80 min · the assigned reading 35 min |
// | **Needs** | [13](../1-the-problem/13-rpc-and-threads.ipynb): what `sync` does · [54](54-life-beyond-distributed-transactions.ipynb): entities that exchange messages |
// | **Goals** | explain how dual writes fail; keep a copy in step through a log or an outbox; spot the polling trap |
// | **Assumptions** | network: delays, reorders, loses, duplicates · processes: crash, even inside a handler, and restart with their disk · timing: matters only for how far the copy lags |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.TwoStoresFigures.*;
import distsys.algo.outbox.*;
import distsys.run.Fault;
import distsys.run.explore.*;

lesson("54b-two-stores", "0.1")

// %% [markdown]
// ## 1 · Every call succeeded
//
// Our shop sells one lamp, for 20. To change that price, a web server writes it to the database, waits for `Ok`, and then writes it to the
// index. This is a **dual write**.

// %%
abstract class Part extends Node<Object> {
    static final int DATABASE = 0, INDEX = 1;          // the first two nodes
    record Put(int price) {}
    record Ok() {}
    void sendTo(int node, Object msg) { send(members().get(node), msg); }
}
class Register extends Part {                          // either store
    int price = 20;
    @Override protected void receive(NodeId from, Object msg) {
        price = ((Put) msg).price();
        send(from, new Ok());
    }
}
class WebServer extends Part implements ClientNode {    // writes to the database
    final Put put;
    WebServer(int price) { put = new Put(price); }
    @Override protected void start() { sendTo(DATABASE, put); }
    @Override protected void receive(NodeId from, Object ok) {}
}
class DualWriter extends WebServer {                   // and then to the index
    DualWriter(int price) { super(price); }
    @Override protected void receive(NodeId from, Object ok) {
        if (from.index() == DATABASE) sendTo(INDEX, put);
    }
}

// %% [markdown]
// Ann sets the price to 10, and Bob to 12. Ann's web server pauses for a few milliseconds, as it might for a garbage collection.

// %%
int pause = 9;                                         // ms
var race = cluster(2, Register::new)
        .with(1, () -> new DualWriter(10)).with(1, () -> new DualWriter(12))
        .names("database", "index", "Ann", "Bob")
        .latency(constant(ms(2))).distance(ms(1), 3)   // Bob is a little further away
        .fault(new Fault.Pause(ms(3), ms(3 + pause), 2)).run();
stores(race).rows("database", "Ann", "Bob", "index")

// %% [markdown]
// The database receives 10 and then 12; the index receives 12 and then 10. All four calls succeed, so there
// is nothing to retry and nothing to report. Search advertises a price that the checkout will not honour, and waiting does not help: it
// stays wrong until someone happens to change the lamp again.
//
// Was that bad luck? Each web server writes to the database first, so the four writes can happen in six orders.

// %%
var howMany = "In how many of the six orders do the two stores end up different?";
predict(howMany, "", "1", "2", "3", "4")

// %% [markdown]
// ### Count the orders
//
// The model checker `explore` delivers the messages in every possible order. We list the different orders of the four writes.
//
// <!-- reveal -->

// %%
int price(Node<?> store) { return ((Register) store).price; }
var everyOrder = explore(2, Register::new)
        .with(1, () -> new DualWriter(10)).with(1, () -> new DualWriter(12))
        .names("db", "index", "Ann", "Bob");
ordersTable(everyOrder, store -> price(store))

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from that search
reveal(howMany, String.valueOf(differing(endings(everyOrder, store -> price(store)))))

// %% [markdown]
// It goes wrong when one server's two writes both fall between the other's. Two of six is a count, not a probability: the race can be rare
// enough to pass your tests, and still hit a busy shop.
//
// <!-- end of reveal -->
//
// Dual writes have a second, independent flaw, which needs only one writer.

// %%
int crashAt = 3;                                       // ms; try 5
var halfDone = cluster(2, Register::new).with(1, () -> new DualWriter(10))
        .names("database", "index", "Ann").latency(constant(ms(2)))
        .crash(2, ms(crashAt)).run();
stores(halfDone).rows("database", "Ann", "index")

// %% [markdown]
// Only Ann's server knew that a second write was due, and it has crashed. Writing to the index first would merely turn the problem round:
// search would show a price that the database never accepted. So would writing to it inside the database's open transaction: that may
// still abort, and the index takes no part in it.
//
// ## 2 · How it works
//
// We need two things: **one order** of the writes for both stores, and **atomicity**, so that a write reaches both stores or neither.
// [Two-phase commit](../4-consensus/41-commit-protocols.ipynb) with locks gives both. But most indexes and caches cannot take part in it,
// and the shop could not change a price while search was down.
//
// Instead, we make one store the leader and the other its follower. The database is the **system of record**: what it has committed is, by
// definition, true. The index holds **derived data**, which can be rebuilt from the database at any time. Web servers write only to the
// database.
//
// A database already keeps a **log**, a file to which it appends every change, so that it can recover from a crash and feed its replicas.
// Reading a database's changes and passing them to other systems is called **change data capture** (CDC). The process that does it is the
// **relay**, and each system that applies the changes is a **consumer**.

// %% jupyter={"source_hidden": true}
// Drawing: the path of one change
pathOfOneChange()

// %% [markdown]
// ### Why the stores end up equal
//
// - **The order is decided once.** Ann and Bob still race, but only to the database. Their positions in its log settle who was last.
// - **The index learns only what is true.** The relay sees only committed entries.
// - **Nothing is skipped.** The log entry *is* the commit, so no crash can separate the two. The relay passes a position only when the
//   index has saved it. It cannot send a change and record that in one atomic step, so it must risk either a loss or a repeat. It chooses
//   the repeat: delivery is *at least once*.
// - **Repeats do no harm.** The index saves price and position in one write, and ignores positions that it has passed. So it is
//   *idempotent*: a change takes effect once, however often it arrives, and never overwrites a newer one.
//
// So the index always shows a state that the database once had. If the writes stop, crashed nodes restart and messages get through, it
// reaches the last one. The guarantee does not say when. It also needs a single ordered stream, in which each transaction is applied as a
// whole. If the stream is partitioned by key, it holds only for each key separately.
//
// ## 3 · The protocol in Java
//
// Our model has one item, one consumer, and a database that never loses its disk or trims its log. A real relay sends many changes at a
// time, usually to a *broker* such as [Kafka](../2-filesystems/25-kafka.ipynb), which stores them for any number of consumers.

// %%
record Fetch(int position) {}                          // the log starts at 1
record Change(int position, int price) {}
record Applied(int position) {}

class Database extends Register {
    List<Change> log;
    @Override protected void start() {
        log = new ArrayList<>(disk().read("log", List.<Change>of()));
        if (!log.isEmpty()) price = log.getLast().price();
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Put put) {
            price = put.price();
            log.add(new Change(log.size() + 1, price));
            disk().write("log", List.copyOf(log));
            disk().sync();                             // RULE 1: commit, then tell
            send(from, new Ok());
        } else if (msg instanceof Fetch(int position) && position <= log.size()) {
            send(from, log.get(position - 1));
        }
    }
}

// %%
class Relay extends Part {
    record Retry() {}
    int done;                                          // acknowledged up to here
    @Override protected void start() { done = disk().read("done", 0); fetch(); }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Retry _ -> fetch();
            case Change change -> sendTo(INDEX, change);
            case Applied(int position) when position > done -> {
                done = position;
                disk().write("done", done);            // if lost, we only repeat work
                fetch();
            }
            default -> {}
        }
    }
    void fetch() {
        sendTo(DATABASE, new Fetch(done + 1));
        after(ms(20), new Retry());                    // RULE 2: keep trying
    }
}
class Index extends Register {
    int position;                                      // of the price that it shows
    @Override protected void start() { show(disk().read("last", new Change(0, 20))); }
    @Override protected void receive(NodeId from, Object msg) {
        apply((Change) msg);
        disk().sync();                                 // RULE 3: save, then acknowledge
        send(from, new Applied(position));
    }
    void apply(Change change) {
        if (change.position() <= position) return;     // RULE 4: never go back
        show(change);
        disk().write("last", change);
    }
    void show(Change change) { position = change.position(); price = change.price(); }
}

// %% [markdown]
// Here are Ann and Bob again, each with one store to write to. The picture shows change 1 reaching the index. Press **Play** for the
// whole run. Then click a message to lose it, or crash and restart a node.

// %%
Cluster<Node<?>> shop() {
    return cluster(1, Database::new).with(1, Index::new).with(1, Relay::new)
            .with(1, () -> new WebServer(10)).with(1, () -> new WebServer(12))
            .names("database", "index", "relay", "Ann", "Bob")
            .latency(constant(ms(2))).distance(ms(1), 4);
}
var normal = shop().run(ms(100));
normal.view().tiers("Ann Bob", "database relay index").clients("Ann Bob")
        .rows("price", "position", "done").log("log", "{price}", null)
        .request("Change").until("Applied").title("The index follows the log")

// %% [markdown]
// The cost is **lag**. The web server gets its `Ok` before the index has changed, so Bob may search for his lamp and find the old price. A
// page that must show a user's own write should read the database. Let's take the relay down for a while.

// %%
int downFor = 60;                                      // ms
var lagging = shop().crash(2, ms(1), ms(1 + downFor)).run(ms(downFor + 40));
stores(lagging).rows("database", "relay", "index").message("Change", "set {price}")

// %% [markdown]
// Each bar shows a store's price. The database accepts both writes without waiting, and the index catches up when the relay returns. With
// dual writes, a crash left the index wrong; now it only leaves it late.
//
// ## 4 · Break a rule
//
// The model checker tests two claims from our argument in every order, with a retry and a crash that may strike inside a handler.

// %%
boolean onlyCommitted(State<Node<?>> s) {
    if (!s.isUp(0) || !s.isUp(1)) return true;
    var index = (Index) s.node(1);
    var shown = new Change(index.position, index.price);
    return index.position == 0 || ((Database) s.node(0)).log.contains(shown);
}
boolean hasAllAcknowledged(State<Node<?>> s) {
    if (!s.isUp(1) || !s.isUp(2)) return true;
    return ((Index) s.node(1)).position >= ((Relay) s.node(2)).done;
}

// %%
Exploration<Node<?>> search() {
    return explore(1, Database::new).with(1, Index::new).with(1, Relay::new)
            .with(1, () -> new WebServer(10)).with(1, () -> new WebServer(12))
            .names("database", "index", "relay", "Ann", "Bob")
            .timeouts(1).crashes(1).restarts(1)        // at most
            .always("the index shows only committed changes", s -> onlyCommitted(s))
            .always("the index keeps what it acknowledged", s -> hasAllAcknowledged(s));
}
var intact = search();
intact.verdict()

// %% [markdown]
// Rule 4 looks unnecessary: setting a price twice is the same as setting it once, and the relay sends the changes in order. So how could an
// old change arrive last? Comment the rule out, then run that cell and the search again. Do the same for the other rules.
//
// <details><summary>What goes wrong without each rule</summary>
//
// 1. The index shows a price that the database then loses in a crash.
// 2. The search finds nothing, because both claims hold for an index that never moves. But in the run of Ann and Bob, the relay's first
//    `Fetch` comes too early, and it never asks again.
// 3. The index acknowledges a change and loses it in a crash. The relay has moved on.
// 4. A slow copy of change 1 arrives after change 2 and overwrites it. Retries have brought back the race of section 1.
// </details>
//
// ## 5 · The outbox, and the polling trap
//
// You may not have access to the database's log, or may not want other teams to depend on the layout of your tables. Then keep a log of
// your own: the **transactional outbox** of lesson 54. The transaction that changes a row also inserts an **event**, a record of what
// happened, into an outbox table. Both writes go to one database, so they commit together or not at all.
//
// The relay can now *poll* that table. The database numbers its rows, so the obvious query is
// `SELECT * FROM outbox WHERE id > :last ORDER BY id`. But a row gets its ID when it is inserted, and becomes visible only when its
// transaction commits.

// %%
class OutboxTable extends Part {
    record Insert(int openFor) {}                      // ms until its commit
    record Commit(int id, NodeId client) {}
    record Select(int above) {}
    record Rows(List<Integer> ids) {}
    int lastId;
    TreeSet<Integer> visible = new TreeSet<>();
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Insert(int openFor) -> after(ms(openFor), new Commit(++lastId, from));
            case Commit(int id, NodeId to) -> { visible.add(id); send(to, new Ok()); }
            case Select(int above) ->
                    send(from, new Rows(List.copyOf(visible.tailSet(above, false))));
            default -> {}
        }
    }
}
class Poller extends Part {
    record Tick() {}
    TreeSet<Integer> seen = new TreeSet<>();
    @Override protected void start() { after(ms(20), new Tick()); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof OutboxTable.Rows rows) { seen.addAll(rows.ids()); return; }
        sendTo(DATABASE, new OutboxTable.Select(seen.isEmpty() ? 0 : seen.last()));
        start();
    }
}

// %% [markdown]
// Ann inserts a row just before Bob does, and keeps her transaction open for a while. Which rows does the relay miss?

// %%
Run<Node<?>> polling(int openFor) {
    return cluster(1, OutboxTable::new).with(1, Poller::new)
            .names("database", "relay").latency(constant(ms(2)))
            .client("Ann", c -> {
                c.call(c.node(0), new OutboxTable.Insert(openFor), seconds(1));
            }).client("Bob", c -> {
                c.pause(ms(4));
                c.call(c.node(0), new OutboxTable.Insert(4), seconds(1));
            }).run(ms(openFor / 20 * 20 + 50));        // until after a later poll
}
SortedSet<Integer> missed(Run<?> run) {                // committed, but not seen
    var rows = new TreeSet<>(((OutboxTable) run.node(0)).visible);
    rows.removeAll(((Poller) run.node(1)).seen);
    return rows;
}

// %%
knob("Ann's transaction stays open (ms)", List.of(2, 14, 28, 34),
        openFor -> polls(polling(openFor), run -> missed(run))).at(28)

// %% [markdown]
// Ann inserts first, so her row gets ID 1, but Bob's row 2 commits first. The relay sees row 2, and from then
// on asks only for IDs above 2. Move the slider: the row is skipped only if a poll falls between the two commits. **The order of IDs is not
// the order of commits.** A timestamp column has the same flaw. Nor can the relay simply wait at every gap, because an aborted transaction
// leaves a gap that never fills.
//
// There are three common ways out:
//
// - Read the database's log, which records the order of the commits.
// - Take the IDs from a counter row that stays locked until the commit. Writers then have to queue for it.
// - Keep no position: send whatever is in the outbox, and delete each row once it is acknowledged. The consumer must then cope with events
//   that arrive out of order.

// %% [markdown]
// ## 6 · Your turn: an outbox, its relay and its consumer
//
// A shop records sales, and an index keeps a copy of its figures. Your class runs as both, on two nodes with separate disks: `shop()` is
// n0, and `index()` is n1. For each item, both report a `Row(item, pieces, price)`: the **total** of the pieces sold, and the price of the
// sale that the shop **committed last**. Both numbers start at 0.
//
// | method | runs at | its job |
// |---|---|---|
// | `sell(customer, sale)` | the shop | commit the `Sale(id, item, pieces, price)`, and send `Committed(id)` to the customer |
// | `poll()` | the shop, every 100 ms | the relay: send events, `Sold(sale, version)`, to `index()` |
// | `consume(event)` | the index | apply the event, and send `Ack(number)` to `shop()` |
// | `acknowledged(number)` | the shop | handle that `Ack` |
// | `row(item)` | both | return the item's row |
// | `recover()`, optional | both, at each start | fill your fields, if you have any |
//
// You decide what `version` and `number` mean; both are `long`. Use no other messages, and no timers.
//
// **What can happen.** Each sale arrives at most once, and a run has up to 300. Their IDs are unique positive `long`s, with gaps and in any
// order. Messages between the stores may be lost, duplicated, reordered, or up to a minute late. The shop's clock may jump back. Either
// node may crash before or after any `send` or `sync`, and be down for up to a minute.
//
// **The disk** offers `write(key, value)`, `read(key, otherwise)`, `delete(key)`, `keys()` and `sync()`. A handler's writes up to a
// `sync()` are one transaction: a crash keeps all of them or none. Writes that a handler leaves unsynced may each be lost in a crash, and
// fields always are.
//
// 1. The shop commits sales in the order of their arrival. It confirms each within 200 ms, unless it crashes in that time, and never loses
//    a confirmed sale. (2 points)
// 2. Every event carries, unchanged, a sale that the shop has committed. (2 points)
// 3. At the deadline, the index has the same rows as the shop. The deadline comes after the last sale and the last fault, by 1 s plus
//    200 ms for each sale in the run. (4 points)
// 4. After the deadline, the shop sends no more events. (2 points)
//
// A run is cut off, and fails, after 20,000 deliveries and polls.
//
// Build it in four stages. Extend the same class each time, and check it again.
//
// - **Commit a sale** (rule 1). Write `sell` and `row`, and confirm a sale only when its row would survive a crash. `poll()` is already
//   being called, so delete its `throw` and leave it empty.
// - **Outbox and relay** (rules 2 and 4). Store an event in the same transaction as its sale, and send it at every poll until it is
//   acknowledged. The index updates its row and syncs before it acknowledges. Any `version` will do for now.
// - **Duplicates** (the pieces in rule 3). The index records which events it has applied, in the same transaction as the row. It
//   acknowledges a duplicate, but does not apply it.
// - **Late events** (the price in rule 3). Take the versions from a counter that is committed with each sale. The index stores each
//   item's highest version with its row, and takes the price only from a higher one.
//
// As you go, think about these design questions:
//
// - Which writes must share a transaction at the shop, and which at the index?
// - An event arrives after a newer one for the same item. Which part of it still counts?
// - Why must the index acknowledge a duplicate?

// %%
class MyStore extends Store {
    protected void sell(NodeId customer, Sale sale) {
        // BEGIN SOLUTION
        long version = disk().read("version", 0L) + 1;
        disk().write("version", version);
        disk().write("row/" + sale.item(),
                new Row(sale.item(), row(sale.item()).pieces() + sale.pieces(), sale.price()));
        disk().write("outbox/" + version, new Sold(sale, version));
        disk().sync();
        send(customer, new Committed(sale.id()));
        // END SOLUTION
    }
    protected void poll() {
        // BEGIN SOLUTION
        for (String key : disk().keys()) {
            if (key.startsWith("outbox/")) send(index(), disk().read(key, null));
        }
        // END SOLUTION
    }
    protected void consume(Sold event) {
        // BEGIN SOLUTION
        Sale sale = event.sale();
        if (!disk().read("seen/" + sale.id(), false)) {
            Row row = row(sale.item());
            boolean newest = event.version() > disk().read("version/" + sale.item(), 0L);
            if (newest) disk().write("version/" + sale.item(), event.version());
            disk().write("row/" + sale.item(),
                    new Row(sale.item(), row.pieces() + sale.pieces(), newest ? sale.price() : row.price()));
            disk().write("seen/" + sale.id(), true);
            disk().sync();
        }
        send(shop(), new Ack(event.version()));
        // END SOLUTION
    }
    protected void acknowledged(long number) {
        // BEGIN SOLUTION
        disk().delete("outbox/" + number);             // no sync: if this is lost, the event is only sent again
        // END SOLUTION
    }
    protected Row row(String item) {
        // BEGIN SOLUTION
        return disk().read("row/" + item, new Row(item, 0, 0));
        // END SOLUTION
    }
}

// %%
grade("54b-outbox", MyStore.class)

// %% [markdown]
// <details><summary>Answers to the design questions</summary>
//
// - At the shop: the row, the event, and the counter from which its version comes. At the index: the row, its version, and the note that
//   this event has been applied.
// - Its pieces count, but its price does not. Alternatively, the index can accept events only in the order of their versions.
// - The first `Ack` may have been lost, and the relay keeps sending the event until it gets one.
// </details>

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 7 · When the second store can say no: sagas
//
// An index has to accept whatever the database has committed. But a trip needs a flight, a hotel and a car, and each is a system of record
// that may refuse. One transaction over all three would hold its locks until the slowest had answered.
//
// Garcia-Molina and Salem's **saga** splits a long transaction into steps T1 … Tn, each of which commits on its own. Each step but the last
// has a **compensating transaction**, C1, C2 and so on, that makes up for it. The guarantee is that either T1 … Tn all run, or T1 … Tj run,
// followed by Cj … C1.

// %%
class Supplies extends Part {
    record Book() {}
    record Cancel() {}
    record SoldOut() {}
    int free;
    Supplies(int free) { this.free = free; }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Book && free == 0) { send(from, new SoldOut()); return; }
        free += msg instanceof Book ? -1 : 1;
        send(from, new Ok());
    }
}
class Saga extends Part implements ClientNode {         // books at nodes 0, 1, …
    final int steps;
    int held;
    boolean failed;
    List<String> history = new ArrayList<>();
    Saga(int steps) { this.steps = steps; }
    @Override protected void start() { sendTo(0, new Supplies.Book()); }
    @Override protected void receive(NodeId from, Object reply) {
        if (reply instanceof Supplies.SoldOut) failed = true;
        else if (failed) { history.add("C" + held); held--; }
        else { held++; history.add("T" + held); }
        if (!failed && held < steps) sendTo(held, new Supplies.Book());
        if (failed && held > 0) sendTo(held - 1, new Supplies.Cancel());
    }
}

// %%
String outcome(Run<?> run) {                           // a title
    Saga ann = (Saga) run.node(3), bob = (Saga) run.node(4);
    return tripInWords(ann.history, bob.failed, ((Supplies) run.node(0)).free);
}
int seats = 1, cars = 0, bobIsAway = 4;                // the last in ms; try 20
var trip = cluster(1, () -> new Supplies(seats)).with(1, () -> new Supplies(1))
        .with(1, () -> new Supplies(cars))
        .with(1, () -> new Saga(3)).with(1, () -> new Saga(1))
        .names("flight", "hotel", "car", "Ann", "Bob")
        .latency(constant(ms(2))).distance(ms(bobIsAway), 4).run();
trip.spaceTime().fields("free").title(outcome(trip))

// %% [markdown]
// There is no car, so Ann's saga cancels the hotel and then the flight. Now look at Bob, who wanted only a flight. He is turned away, yet
// the seat ends up empty. Had the two run one after the other, in either order, he would have flown. **A saga is not isolated:** others see
// its intermediate states, and no compensation takes back what they did as a result. The usual remedy is to mark the seat as *pending*, as
// lesson 54's reservations do, so that Bob can be told to try again.
//
// For the same reason, a compensation is not a rollback. `Cancel` adds one seat. If it restored the number that `Book` had found, it would
// erase every booking made in between. Some steps, such as shipping a parcel, cannot be undone. They belong after every step that may be
// refused.
//
// Our saga assumes that nothing crashes or gets lost. A real one logs each step with its arguments, and its code must survive a crash too.
// It can then compensate for the logged steps (*backward recovery*), or resume from its last saved state, a *save-point* (*forward
// recovery*). Going only forward needs no compensations, but every step must succeed if it is retried often enough.
//
// Logging a step and sending the next request would be a dual write, so a saga uses an outbox, and steps and compensations must be
// idempotent. A compensation is not allowed to refuse: it is retried until it succeeds, or a person steps in.
//
// ### 8 · How real systems do it
//
// **Reading the log.** Debezium reads MySQL's binlog or PostgreSQL's write-ahead log, usually into Kafka. It can also capture just an
// outbox table, which avoids polling. PostgreSQL decodes transactions in commit order, and after a crash it may send changes again. It
// also keeps the log until the relay has confirmed it, so by default a forgotten relay can fill the database's disk. Facebook
// [invalidates its caches](57-memcache.ipynb) from the log too.
//
// **Keeping the order.** Kafka orders messages only within a partition, so all changes to one key go to the same one. One partition may
// lag behind another, so the index can show two values that the database never had at the same time. Elasticsearch offers
// rule 4 as *external versioning*. A deleted key must keep its version for a while, or a late update would bring it back.
//
// **Adding a consumer.** Databases trim their logs, so a new index starts from a *snapshot* that corresponds to a known log position, and
// applies the changes after it. Or the broker *compacts* its log: it keeps the latest change for each key, and eventually drops keys whose
// latest change is a deletion, or *tombstone*. If each change carries the whole row, reading that log from the start rebuilds the data.
//
// **Starting with the log.** In *event sourcing*, the application appends events such as "lamp discounted" to a log, which is the system
// of record, and every table is derived. Such events describe actions and not whole rows, so a later one cannot replace an earlier one.
//
// ### The reading
//
// Martin Kleppmann, [*Using logs to build a solid data infrastructure (or: why dual writes are a bad
// idea)*](https://martin.kleppmann.com/2015/05/27/logs-for-data-infrastructure.html), 2015. The book version is "Keeping Systems in Sync"
// and "Change Data Capture" in *Designing Data-Intensive Applications*: chapter 12 of the second edition, or 11 of the first, whose
// figure 11-4 is the race of section 1.
//
// For section 7: Hector Garcia-Molina and Kenneth Salem, [*Sagas*](https://doi.org/10.1145/38713.38742), SIGMOD 1987. Their sagas run
// inside one database; the use across services came later.
//
// ### Five questions
//
// 1. Ann's server retries each write until it succeeds. Which flaw of dual writes does that fix?
// 2. Suppose that a change said "add 2" instead of "the price is 12". Why must the index save its position together with the price?
// 3. Why may the relay lose its position in a crash, while the index may not?
// 4. A polling relay reads only rows that are at least five seconds old. Is it safe from the trap?
// 5. A saga credits an account, and later has to compensate. Why might that be impossible?
//
// <details><summary>Short answers</summary>
//
// 1. Neither. In the race every write succeeds, and a crashed server does not retry.
// 2. A crash could separate two writes. With only the price saved, the retry adds 2 again; with only the position, the change is lost.
// 3. A relay that goes back only repeats changes. The index needs its position to recognize those repeats.
// 4. Only as long as no transaction stays open for more than five seconds. One that does is skipped, as before.
// 5. The credit was visible, so the money may have been spent. Debit first and credit last.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | dual write | an application writes the same change to two stores, without a transaction that covers both |
// | system of record | the store whose version of the data counts if copies disagree |
// | derived data | data that can be rebuilt from a system of record, such as a search index or a cache |
// | change data capture | reading the changes that a database has committed, and passing them to other systems |
// | relay | the process that takes changes from a log or an outbox and delivers them to consumers |
// | transactional outbox | outgoing messages that are stored in the same transaction as the change that causes them, and sent after it commits |
// | saga | a sequence of local transactions; if one fails, compensating transactions make up for the earlier ones |
// | compensating transaction | a new transaction that makes up for a committed one, without restoring the earlier state |
//
// ### Further
//
// - Let `DualWriter` send both writes without waiting for an `Ok`. How many orders are there now, and how many go wrong?
// - Change `Cancel` to restore the number that `Book` found. With two seats, how many are free after Bob has taken one?
// - An index that remembers every ID grows forever. Make yours manage with one number, and see what that costs when an event is lost.
// - Oskar Dudycz shows [the polling trap in PostgreSQL](https://event-driven.io/en/ordering_in_postgres_outbox/).
// - Go on call for a shop in [incident 80](../7-incident-room/80-missing-orders.ipynb). This time you are not told what can fail.

// %% tags=["check"]
{
    assert prices(race).equals("The database ends at 12, but the index at 10") && race.sent("Ok") == 4 && race.lost() == 0 : prices(race);
    var six = endings(everyOrder, store -> price(store));
    var wrong = six.keySet().stream().filter(order -> !six.get(order).get(0).equals(six.get(order).get(1))).toList();
    assert everyOrder.isExhaustive() && six.size() == 6 : six;
    assert wrong.equals(List.of("Ann→db, Bob→db, Bob→index, Ann→index", "Bob→db, Ann→db, Ann→index, Bob→index")) : wrong;
    assert prices(halfDone).equals("The database ends at 10, but the index at 20") : prices(halfDone);

    assert prices(normal).equals("Both stores end at 12") && prices(lagging).equals("Both stores end at 12") : prices(lagging);
    assert prices(shop().crash(2, ms(1), ms(61)).run(ms(60))).equals("The database ends at 12, but the index at 20") : "lag";
    for (Event e : normal.trace().ofKind(Kind.SEND)) assert prices(normal.losing(e.seq())).startsWith("Both") : e;
    for (int seed = 1; seed <= 20; seed++) {
        var rough = shop().seed(seed).latency(uniform(ms(1), ms(30))).loss(0.1).duplication(0.2)
                .crash(seed % 3, ms(3 * seed), ms(3 * seed + 40), seed % 2).run(ms(600));
        assert prices(rough).startsWith("Both") : seed;
    }
    assert intact.isExhaustive() && !intact.hasViolation() : intact;

    for (int openFor : List.of(2, 14, 28, 34)) {
        assert missedInWords(missed(polling(openFor))).startsWith(openFor < 20 ? "The relay" : "Row 1") : openFor;
    }

    assert outcome(trip).equals("Ann: T1 T2 C2 C1. Bob is refused. Free seats at the end: 1") : outcome(trip);
    var histories = new TreeSet<String>();
    for (int hired = 0; hired <= 1; hired++) {
        int available = hired;
        var space = explore(2, () -> new Supplies(1)).with(1, () -> new Supplies(available))
                .with(1, () -> new Saga(3)).with(1, () -> new Saga(1)).space();
        for (int end : space.ends()) histories.add(String.join(" ", ((Saga) space.state(end).node(3)).history));
    }
    assert List.copyOf(histories).equals(List.of("", "T1 T2 C2 C1", "T1 T2 T3")) : histories;
    for (int second = 3; second <= 4; second++) {
        var serial = cluster(2, () -> new Supplies(1)).with(1, () -> new Supplies(0)).with(1, () -> new Saga(3)).with(1, () -> new Saga(1))
                .latency(constant(ms(2))).distance(ms(20), second).run();
        assert outcome(serial).contains("Bob flies") : outcome(serial);
    }
}

// %% tags=["check"] without="RULE 1"
{
    assert search().finding("the index shows only committed changes").verdict() == Finding.Verdict.FAILS : "rule 1";
}

// %% tags=["check"] without="RULE 2"
{
    assert !search().hasViolation() && price(shop().run(ms(100)).node(1)) == 20 : "rule 2";
}

// %% tags=["check"] without="RULE 3"
{
    assert search().finding("the index keeps what it acknowledged").verdict() == Finding.Verdict.FAILS : "rule 3";
}

// %% tags=["check"] without="RULE 4"
{
    assert search().crashes(0).restarts(0).finding("the index keeps what it acknowledged").verdict() == Finding.Verdict.FAILS : "rule 4";
}
