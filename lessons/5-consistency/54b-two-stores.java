// %% [markdown] tags=["edition:5"]
// # 54b · Two stores, one truth
//
// **How do you keep two stores in step, when no transaction covers both?**
//
// A shop keeps its prices in a database, and a copy in a search index so that customers can find things. Almost every service has such a
// pair: a database and a cache, a queue, or another team's service. The obvious way to keep them in step is to write to both.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.TwoStoresFigures.*;
import distsys.algo.outbox.*;
import distsys.run.Fault;
import distsys.run.explore.*;
import distsys.service.Database;
import distsys.service.Design;
import distsys.service.Rows;
import distsys.service.Timeout;
import java.util.function.*;

lesson("54b-two-stores")

// %% jupyter={"source_hidden": true}
// Drawing: a web server writes a new price to both stores
oneChangeTwoWrites()

// %% [markdown]
// This is a **dual write**, and it can leave the stores different for good without a single error. We will find out why, and build what
// works instead. Then we will meet a second store that can say no.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 40–80 min · optional: the reading 35 min |
// | **Needs** | [13](../1-the-problem/13-rpc-and-threads.ipynb): retries, and what `sync` does · [13b](../1-the-problem/13b-your-own-service.ipynb): the design checker · [41](../4-consensus/41-commit-protocols.ipynb): transactions and two-phase commit |
// | **Goals** | explain why no order of a dual write is safe; keep a copy in step with an outbox and an idempotent consumer; write a saga, and explain what it does not isolate |
// | **Assumptions** | *network:* may lose, delay and reorder requests · *nodes:* servers crash and forget everything, but stores keep what they have committed · *timing:* matters only for how far the copy lags |

// %% [markdown]
// ## 1 · No order works
//
// Our shop sells a lamp for 20. Ann changes the price to 10, and at the same time Bob changes it to 12, each through a different web
// server. Either price may win, as long as it wins in both stores.
//
// We describe this to the design checker of lesson 13b. A `once` handler is not repeated after a crash, and an `atRest` claim must hold
// when all work is done.

// %%
Database db = new Database("database"), index = new Database("index");
Rows<Integer> prices = db.table("price"), listed = index.table("price");

Design shop() {
    return new Design()
            .given(() -> { prices.insert("lamp", 20); listed.insert("lamp", 20); })
            .atRest("the prices end up equal",
                    () -> prices.get("lamp").equals(listed.get("lamp")));
}
Design annAndBob(IntConsumer write) {
    return shop().once("Ann", () -> write.accept(10))
            .once("Bob", () -> write.accept(12));
}

// %% [markdown]
// A server can write to the database first, or to the index first. Or it can write to the index inside a database **transaction**. For
// this lesson, you need three facts about a transaction:
//
// - Its writes take effect together, when it *commits*. Until then no one else sees them, and a crash discards them.
// - A row that it writes stays *locked* until it ends, so another writer of that row has to wait.
// - It covers only its own database.

// %%
void databaseFirst(int p) { prices.set("lamp", p); listed.set("lamp", p); }
void indexFirst(int p)    { listed.set("lamp", p); prices.set("lamp", p); }
void inTransaction(int p) { db.transaction(() -> databaseFirst(p)); }

// %% [markdown]
// Start with `databaseFirst`, and suppose that nothing crashes. Each server makes its two writes in turn, so the four writes can happen in
// six orders.

// %%
var howMany = "In how many of the six orders do the two stores end up different?";
predict(howMany, "", "1", "2", "3", "4")

// %% [markdown]
// The picture opens at the end of one such order. Read downwards under each store to see what it received. Then press **Rewind**, and
// choose each step yourself.

// %%
Design toPlay(IntConsumer write) {
    return annAndBob(write).faults(1).withoutTimeouts();
}
var dual = writeOrders("database first", toPlay(p -> databaseFirst(p)))
        .or("index first", toPlay(p -> indexFirst(p)))
        .or("in a transaction", toPlay(p -> inTransaction(p)));
dual.title("Is there a safe way to write to both stores?")
        .subtitle("Each store keeps the last price that it commits. "
                + "Rewind, then choose who goes next, or crash a server.")

// %% [markdown]
// Can you make the stores disagree in another order? Can you do it with one crash and no overlap between Ann and Bob? Then try the other
// two versions of the code.

// %% jupyter={"source_hidden": true}
// The answer to the prediction, counted in the picture's runs
reveal(howMany, String.valueOf(dual.failingOrders("database first")))

// %% [markdown]
// Two orders go wrong: those in which one server's two writes both fall between the other's. That is a count, not a probability. The race
// can be rare enough to pass your tests, and still hit a busy shop.
//
// <!-- end of reveal -->
//
// A dual write has two independent flaws. The first is a **race**: each store orders the writes for itself. Every call succeeds, so there
// is nothing to retry and nothing to report. The second is a **gap** between the two commits. Only the server knows that a second write is
// due, and a crash erases that knowledge.
//
// | the code | the race | a crash in the gap |
// |---|---|---|
// | database first | possible | search keeps the old price |
// | index first | possible | search shows a price that the database never received |
// | in a transaction | prevented by the lock | the database discards the price, but search keeps it |
//
// The third version looks safe in a code review, but the index takes no part in the database's transaction. However you arrange two
// commits, one of them comes first, and the server can crash right after it.
//
// Two-phase commit, from lesson 41, would close the gap. But most indexes and caches cannot take part in it, and the shop could not change
// a price while search was down.
//
// ## 2 · Commit once: the outbox
//
// If two commits cannot be made safe, the web server must make only one. We declare the database the **system of record**: what it has
// committed is, by definition, true. The index holds **derived data**, which follows the database and can be rebuilt from it.
//
// The knowledge that a second write is due must survive a crash, so we put it in the database too. The transaction that changes the price
// also inserts an **event**, a record of what happened, into a table called the **outbox**. `append` gives each event the next ID.

// %%
Rows<Integer> outbox = db.table("outbox");

void setPrice(int price) {
    db.transaction(() -> {
        prices.set("lamp", price);
        outbox.append(price);                      // RULE 1: in the same commit
    });
}

// %% [markdown]
// A separate process, the **relay**, reads the outbox again and again, and sends each event to the index. The code that applies it there is
// the **consumer**. The whole arrangement is known as the **transactional outbox**. In the checker, `atomically` stands for one request to
// another service, which handles it in one transaction.

// %%
void relay(Consumer<Rows.Row<Integer>> consumer) {
    for (var event : outbox.all()) {
        try {
            index.atomically("apply event " + event, () -> consumer.accept(event));
            outbox.delete(event.key());            // RULE 2: only after the reply
        } catch (Timeout _) {}                     // it stays for the next round
    }
}
void copy(Rows.Row<Integer> event) { listed.set("lamp", event.value()); }

// %% [markdown]
// The relay is a `worker`, which runs in an endless loop and is restarted after a crash. In the picture, Ann's server has committed and
// gone. The index is still wrong, just as it was in the gap, but this time the database remembers that.

// %%
var relayed = playAfter(shop().once("Ann", () -> setPrice(10))
                .worker("relay", () -> relay(e -> copy(e))).withoutTimeouts(),
        "Ann: next call", "Ann: next call", "Ann: next call", "relay: next call");
relayed.title("Can a crash still leave the index wrong?")
        .subtitle("The price and its event commit together, and the event stays "
                + "until the index has it. You have two crashes to spend.")

// %% [markdown]
// Try the three places where a crash might hurt:
//
// - **Rewind, and crash Ann before her commit.** Neither the price nor the event exists, so the stores still agree.
// - **Crash the relay before it sends the event.** It restarts and finds the event in the outbox.
// - **Crash the relay after it sends the event, but before it deletes it.** It restarts and sends the event *again*.
//
// Sending and deleting are themselves a dual write, so the gap is still there. But we have chosen what a crash in it costs. Deleting first
// could lose the event, while sending first can only repeat it. Delivery is *at least once*, and the consumer has to cope with that.
//
// ## 3 · Apply once: the idempotent consumer
//
// Setting a price twice does no harm, so `copy` may seem good enough. Let's bring Bob back, and allow calls to time out.

// %%
Design withRelay(Consumer<Rows.Row<Integer>> consumer) {
    return annAndBob(p -> setPrice(p)).worker("relay", () -> relay(consumer));
}
var late = withRelay(e -> copy(e)).check();
late

// %% [markdown]
// Follow the relay's three arrows to the index, steps 8, 9 and 12. The first applies event 1, but its reply is lost. The second applies
// Bob's 12. The third repeats event 1, so Ann's older 10 overwrites it. Retries have brought the race back. Stopping at the first timeout
// would not be enough, because a request that has timed out may still arrive later.
//
// Unlike in section 1, though, there is now one true order, and the events carry it. `setPrice` locks the lamp's row before it takes an
// ID, so a later change of that row always has a higher ID. The consumer can use the ID as the row's **version**, and refuse to go back.
//
// Other effects are not harmless to repeat. Suppose that the index also counts the changes of price: a duplicate would count twice. So the
// consumer records the ID of each event that it applies, in a table called the *inbox*, and skips any that it finds there. This makes it an
// **idempotent consumer**: an event takes effect once, however often it arrives.

// %%
Rows<String> inbox = index.table("inbox");
Rows<Integer> counts = index.table("changes"), versions = index.table("version");

void applyOnce(Rows.Row<Integer> event) {          // insert is false if the key exists
    if (!inbox.insert(event.key(), "seen")) return;    // RULE 3: skip duplicates
    counts.update("lamp", n -> n + 1);
    if (event.id() < versions.get("lamp")) return;     // RULE 4: never go back
    versions.set("lamp", event.id());
    listed.set("lamp", event.value());
}

// %%
Design finished() {
    return withRelay(e -> applyOnce(e))
            .given(() -> { counts.insert("lamp", 0); versions.insert("lamp", 0); })
            .always("at most two changes are counted", () -> counts.get("lamp") <= 2);
}
var intact = finished().check();
intact

// %% [markdown]
// The inbox row and the effect must commit in **one transaction** at the index. As two commits, they would be yet another dual write. If
// the effect is outside your database, such as a payment, pass the event's ID along as an idempotency key.
//
// Comment out rule 3, and run both cells again. Do the same for rule 4. Then swap the two writes in `setPrice`: why does their order
// matter, inside one transaction?
//
// <details><summary>What goes wrong</summary>
//
// - Without rule 3, the relay repeats an event, and the index counts three changes.
// - Without rule 4, a late event overwrites a newer price. The inbox does not help, because that event has never arrived before.
// - With the writes swapped, a server takes its ID before it has the lock. The change with ID 1 can then commit last, and the index
//   rejects the true price as old.
// </details>
//
// The cost of this design is **lag**. Bob's request returns before the index has changed, so he may search for the lamp and find the old
// price. A page that must show a user's own write should read the database. With a dual write, a crash left the index wrong; now it only
// leaves it late.
//
// In production, the relay usually sends to a log such as [Kafka](../2-filesystems/25-kafka.ipynb), which keeps the events for any number
// of consumers. And instead of querying the outbox, it may follow the log in which the database records its commits. That is called
// **change data capture**, and [Debezium](https://debezium.io/documentation/reference/stable/transformations/outbox-event-router.html) does
// it for outbox tables. Events can still arrive twice, so the consumer still has to be idempotent.
//
// ## 4 · When the second store can say no: sagas
//
// An index has to accept whatever the database has committed. Selling the lamp is different: the warehouse must reserve it, and the bank
// must charge the customer's card. Each is a system of record, and each may refuse. No amount of retrying gets a declined card accepted.
//
// A **saga** is a sequence of steps, each of which commits on its own. If a step is refused, the saga runs a **compensating transaction**
// for each earlier step, latest first, to make up for it. Ours reserves the last lamp and then charges the card. If the card is declined,
// it releases the lamp.
//
// Both services are idempotent: they save their first answer under the order's ID, here the customer's name, and repeat it.

// %%
Database warehouse = new Database("warehouse"), bank = new Database("bank");
Rows<String> holder = warehouse.table("holder of");
Rows<String> answers = warehouse.table("told"), payments = bank.table("card of");

String reserve(String who) {
    return warehouse.atomically("reserve for " + who, () -> {
        if (answers.get(who) != null) return answers.get(who);
        boolean wasFree = holder.update("lamp", "none"::equals, _ -> who);
        answers.put(who, wasFree ? "reserved" : "sold out");
        return answers.get(who);
    });
}

// %% [markdown]
// `Design.oneOf` makes the checker try both of the bank's answers.

// %%
String charge(String who) {
    return bank.atomically("charge " + who, () -> {
        payments.insert(who, Design.oneOf("paid", "declined"));
        return payments.get(who);
    });
}
void release(String who) {                         // only if it is still theirs
    warehouse.atomically("release for " + who,
            () -> { holder.update("lamp", who::equals, _ -> "none"); });
}
void buy(String who) {                             // the saga
    if (reserve(who).equals("sold out")) return;
    if (charge(who).equals("declined")) release(who);
}

// %% [markdown]
// A saga must not be forgotten halfway, so we make it a `request`, which is repeated until it returns. In a real shop, the order and an
// outbox event commit together, and the relay provides the repeats. Ann and Bob both want the lamp.

// %%
boolean isFair(String who) {
    return who.equals(holder.get("lamp")) == "paid".equals(payments.get(who));
}
var sagas = new Design().given(() -> holder.insert("lamp", "none"))
        .request("Ann", () -> buy("Ann")).request("Bob", () -> buy("Bob"))
        .atRest("a customer has both paid and got the lamp, or neither",
                () -> isFair("Ann") && isFair("Bob"));
sagas.check()

// %% [markdown]
// So each sale ends up complete or compensated, despite crashes and timeouts. Is that as good as a transaction? If the two sales ran one
// after the other, a customer would hear "sold out" only if the lamp had really been sold. Let's claim that too.

// %%
boolean isRefusedForNothing() {
    return holder.get("lamp").equals("none")
            && answers.all().stream().anyMatch(a -> a.value().equals("sold out"));
}
var turnedAway = sagas.atRest("no one is refused a lamp that stays unsold",
        () -> !isRefusedForNothing());
turnedAway.check()

// %% [markdown]
// It fails without any fault. Ann reserves the lamp, and her card is declined. Bob asks before the compensation has run, and is turned
// away from a lamp that goes straight back on the shelf. A transaction would have kept the row locked, and Bob would have waited.
//
// **A saga is not isolated:** others see its intermediate states, and no compensation takes back what they did as a result. The usual
// remedy is to mark the reservation as *pending* until the saga ends, so that Bob can be told to try again shortly.
//
// For the same reason, a compensation is not a rollback. If `release` simply restored the old value, a repeat of it could erase a
// reservation that Bob had made in between. Nor may a compensation refuse: it is retried until it succeeds, or a person steps in. And some
// steps, such as shipping the parcel, cannot be undone, so they belong after every step that may be refused.

// %% [markdown]
// ## 5 · Your turn: an outbox, its relay and its consumer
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
// Your class must meet four requirements:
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
// - **Commit a sale** (requirement 1). Write `sell` and `row`, and confirm a sale only when its row would survive a crash. `poll()` is
//   already being called, so delete its `throw` and leave it empty.
// - **Outbox and relay** (requirements 2 and 4). Store an event in the same transaction as its sale, and send it at every poll until it
//   is acknowledged. The index updates its row and syncs before it acknowledges. Any `version` will do for now.
// - **Duplicates** (the pieces in requirement 3). The index records which events it has applied, in the same transaction as the row. It
//   acknowledges a duplicate, but does not apply it.
// - **Late events** (the price in requirement 3). Take the versions from a counter that is committed with each sale. The index stores
//   each item's highest version with its row, and takes the price only from a higher one.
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
// ## What to remember
//
// 1. **No order of a dual write is safe.** Two writers can race, and one writer can crash between the commits.
// 2. **Commit the change and its event together.** A relay sends the event, and deletes it only after the reply, so it arrives at least
//    once.
// 3. **Commit the effect and the event's ID together.** The ID exposes a duplicate, and a version exposes a late event.
// 4. **If the other store can refuse, use a saga.** It ends complete or compensated, but others can see it halfway.
//
// Test yourself:
//
// 1. A server writes to a database and then to an index, and retries each write until it succeeds. Which flaw of dual writes does that fix?
// 2. A consumer adds 2 to a total, commits, and then records the event's ID in a second transaction. What can go wrong? What if it records
//    the ID first?
// 3. A saga credits one account and then debits another, which is refused. Why might the compensation be impossible?
//
// <details><summary>Answers</summary>
//
// 1. Neither. In the race every write succeeds, and a crashed server does not retry.
// 2. After a crash between the two, the event arrives again and adds 2 again. With the ID first, the repeat is skipped and the 2 is lost.
// 3. The credit was visible, so the money may have been spent. Debit first and credit last.
// </details>
//
// ## The reading
//
// Martin Kleppmann, [*Using logs to build a solid data infrastructure (or: why dual writes are a bad
// idea)*](https://martin.kleppmann.com/2015/05/27/logs-for-data-infrastructure.html), 2015. This is optional. Look for the two flaws of
// section 1, and for what takes the place of our outbox.
//
// ## The next problem
//
// The index now ends up right, but for a while Bob can read a price that he has already replaced. Is that a bug? It depends on what the
// shop has promised, and "the copies eventually agree" promises very little. [Lesson 50](50-consistency-models.ipynb) asks **what a
// reader of a copy may see.** [Lesson 50b](50b-isolation-levels.ipynb) then asks how well real transactions provide the isolation that
// our saga gave up.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### The polling trap
//
// Our relay deletes each event. It is tempting to keep the events instead, and remember how far the relay has got:
// `SELECT * FROM outbox WHERE id > :last ORDER BY id`. Here Ann and Bob change different items, so no lock makes them take turns.

// %%
Rows<Integer> cursor = db.table("cursor");
Design polling(IntConsumer write) {
    return new Design().given(() -> cursor.insert("last", 0)).faults(0)
            .once("Ann", () -> write.accept(10)).once("Bob", () -> write.accept(12))
            .worker("relay", () -> {
                int last = cursor.get("last");
                for (var event : outbox.select(row -> row.id() > last)) {
                    inbox.insert(event.key(), "seen");
                    cursor.set("last", event.id());
                }
            }).atRest("all arrive", () -> inbox.all().size() == outbox.all().size());
}
var trap = polling(p -> db.transaction(() -> { outbox.append(p); })).check();
trap

// %% [markdown]
// A row gets its ID when it is inserted, but becomes visible only when its transaction commits. Row 2 commits first, the relay sees it, and
// from then on it asks only for IDs above 2. **The order of IDs is not the order of commits.** A timestamp column has the same flaw. Nor
// can the relay simply wait at every gap, because an aborted transaction leaves a gap that never fills.
//
// There are three common ways out:
//
// - Keep no position: send whatever is in the outbox, and delete each row once it is acknowledged, as our relay does.
// - Read the database's log, which records the order of the commits.
// - Take the IDs from a counter row that stays locked until the commit. Writers then have to queue for it.
//
// Reading only rows that are at least five seconds old works only until a transaction stays open for longer than that.
//
// ### How real systems do it
//
// **Reading the log.** Debezium reads MySQL's binlog or PostgreSQL's write-ahead log, usually into Kafka. After a crash, PostgreSQL
// [may send changes again](https://www.postgresql.org/docs/current/logicaldecoding-explanation.html). It also keeps the log until the relay
// has confirmed it, so by default a forgotten relay can fill the database's disk. Facebook [invalidates its caches](57-memcache.ipynb) from
// the log too.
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
// **Recovering a saga.** Ours starts again from the top, and relies on the saved answers. A longer one logs each step with its arguments.
// After a crash, it can compensate for the logged steps (*backward recovery*), or resume from its last saved state (*forward recovery*).
// Going only forward needs no compensations, but every step must succeed if it is retried often enough.
//
// ### More readings
//
// The book version of Kleppmann's article is "Keeping Systems in Sync" and "Change Data Capture" in *Designing Data-Intensive
// Applications*: chapter 12 of the second edition, or 11 of the first, whose figure 11-4 is the race of section 1.
//
// For section 4: Hector Garcia-Molina and Kenneth Salem, [*Sagas*](https://doi.org/10.1145/38713.38742), SIGMOD 1987. Their sagas run
// inside one database; the use across services came later. [Lesson 54](54-life-beyond-distributed-transactions.ipynb) builds whole
// applications from local transactions and messages.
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
// - Give the warehouse a third answer, "try again", for a lamp that is reserved but not yet paid for. Let `buy` throw a
//   `distsys.service.Retry` when it gets that answer. Which step must you add to the saga?
// - An inbox that remembers every ID grows forever. Make your index manage with one number, and see what that costs when an event is lost.
// - Oskar Dudycz shows [the polling trap in PostgreSQL](https://event-driven.io/en/ordering_in_postgres_outbox/).
// - If you have not done so yet, go on call for a shop in [incident 80](../7-incident-room/80-missing-orders.ipynb).

// %% tags=["check"]
int afterPressing(distsys.see.interactive.States picture, int from, String... buttons) {
    int state = from;
    for (String name : buttons) {
        state = picture.controls(state).stream().filter(c -> c.name().equals(name)).findFirst().orElseThrow().targets().getFirst();
    }
    return state;
}

// %% tags=["check"]
{
    String ann = "Ann: next call", bob = "Bob: next call", step = "relay: next call";
    assert dual.failures("database first").size() == 6 && dual.failingOrders("database first") == 2;
    assert dual.failingOrders("index first") == 2 && dual.failingOrders("in a transaction") == 0;
    var orders = dual.states();
    assert orders.caption(orders.start()).text().contains("Every call succeeded");
    var openings = orders.controls(orders.start()).getFirst().targets();
    for (var race : List.of(new String[] {"Rewind", ann, bob, bob, ann}, new String[] {"Rewind", bob, ann, ann, bob})) {
        assert orders.caption(afterPressing(orders, orders.start(), race)).text().contains("disagree");
    }
    assert orders.caption(afterPressing(orders, orders.start(), "Rewind", ann, ann, bob, bob)).text().contains("stores agree");
    var crashed = List.of(afterPressing(orders, openings.get(0), "Rewind", bob, bob, ann, "Ann: crash"),
            afterPressing(orders, openings.get(1), "Rewind", bob, bob, ann, "Ann: crash"),
            afterPressing(orders, openings.get(2), "Rewind", bob, bob, bob, ann, ann, "Ann: crash"));
    for (int i = 0; i < 3; i++) {
        String data = "database: price lamp = %d. index: price lamp = %d.".formatted(i == 0 ? 10 : 12, i == 0 ? 12 : 10);
        assert orders.description(crashed.get(i)).endsWith(data) : orders.description(crashed.get(i));
        assert orders.caption(crashed.get(i)).text().contains("crashed");
        assert orders.description(crashed.get(i)).contains("Ann crashes: rolled back") == (i == 2) : orders.description(crashed.get(i));
        assert !orders.description(crashed.get(i)).contains("Bob crashes");
    }

    var play = relayed.states();
    String opened = play.description(play.start());
    assert play.caption(play.start()).text().contains("safe in the outbox");
    assert opened.contains("Ann: has ended") && opened.contains("outbox 1 = 10") && opened.endsWith("index: price lamp = 20.") : opened;
    for (var run : List.of(new String[] {"Rewind", ann, ann, "Ann: crash"}, new String[] {"relay: crash", step, step, step},
            new String[] {step, "relay: crash", step, step, step})) {
        assert play.caption(afterPressing(play, play.start(), run)).text().contains("nothing is broken") : List.of(run);
    }
    withRelay(e -> copy(e)).withoutTimeouts().check().orThrow();
    assert annAndBob(p -> setPrice(p)).worker("relay", () -> outbox.all().forEach(e -> { outbox.delete(e.key()); copy(e); }))
            .withoutTimeouts().check().fails() : "rule 2";
    assert shop().once("Ann", () -> { prices.set("lamp", 10); outbox.append(10); }).worker("relay", () -> relay(e -> copy(e)))
            .withoutTimeouts().check().fails() : "rule 1";
}

// %% tags=["check"]
{
    assert late.fails() && late.text().matches("(?s).*event 1: 10 ⇒ OK: reply lost.*apply event 2.*apply event 1.*") : late;
    for (String step : List.of(" 8. relay → index: apply event 1", " 9. relay → index: apply event 2", "12. relay → index: apply event 1"))
        assert late.text().contains(step) : late;
    var stopping = annAndBob(p -> setPrice(p))
            .worker("relay", () -> outbox.all().forEach(e -> { copy(e); outbox.delete(e.key()); })).check();
    assert stopping.fails() && stopping.text().contains("arrives") : stopping;
    intact.orThrow();
    assert finished().always("no lag", () -> prices.get("lamp").equals(listed.get("lamp"))).check().fails();
    Runnable zero = () -> { counts.insert("lamp", 0); versions.insert("lamp", 0); };
    var both = shop().given(zero).reliable("Ann", () -> setPrice(10)).reliable("Bob", () -> setPrice(12))
            .atRest("each counts once", () -> counts.get("lamp") == 2);
    both.worker("relay", () -> relay(e -> applyOnce(e))).check().orThrow();
    assert both.worker("relay", () -> outbox.all().forEach(e -> { applyOnce(e); outbox.delete(e.key()); }))
            .withoutTimeouts().check().fails() : "the inbox and the effect as separate commits";
    assert annAndBob(p -> db.transaction(() -> { outbox.append(p); prices.set("lamp", p); })).given(zero)
            .worker("relay", () -> relay(e -> applyOnce(e))).faults(0).check().fails() : "the ID before the lock";

    sagas.check().orThrow();
    var refused = turnedAway.check();
    assert refused.text().matches("(?s).*0 faults.*Ann ⇒ reserved.*Bob ⇒ sold out.*release for Ann.*") : refused;
    assert refused.text().contains("charge Ann ⇒ declined") : refused;
    var stocked = new Design().given(() -> holder.insert("lamp", "none"));
    stocked.reliable("both", () -> { buy("Ann"); buy("Bob"); }).atRest("serial", () -> !isRefusedForNothing()).check().orThrow();
    Consumer<String> restoring = who -> {
        if (reserve(who).equals("reserved") && charge(who).equals("declined")) holder.set("lamp", "none");
    };
    assert stocked.request("Ann", () -> restoring.accept("Ann")).request("Bob", () -> restoring.accept("Bob"))
            .atRest("fair", () -> isFair("Ann") && isFair("Bob")).check().fails() : "a rollback as the compensation";

    assert trap.fails() && trap.text().contains("inbox 2 = seen") && !trap.text().contains("inbox 1") : trap;
    polling(p -> db.transaction(() -> { cursor.getForUpdate("writers"); outbox.append(p); }))
            .given(() -> cursor.insert("writers", 0)).check().orThrow();
}

// %% tags=["check"] without="RULE 3"
{
    assert finished().check().headline().contains("at most two changes") : "rule 3";
}

// %% tags=["check"] without="RULE 4"
{
    assert finished().check().headline().contains("the prices end up equal") : "rule 4";
}
