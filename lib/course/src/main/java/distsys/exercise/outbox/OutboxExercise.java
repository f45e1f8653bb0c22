package distsys.exercise.outbox;

import static distsys.exercise.outbox.Script.INDEX;
import static distsys.exercise.outbox.Script.ITEMS;
import static distsys.exercise.outbox.Script.SHOP;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.outbox.Store;
import distsys.algo.outbox.Store.Row;
import distsys.algo.outbox.Store.Sale;
import distsys.exercise.outbox.Trading.Report;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Times;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** A transactional outbox, its relay and an idempotent consumer. */
@Asks(id = "54b-outbox", title = "54b · an outbox, its relay and its consumer", type = Store.class, answer = "MyStore",
        explanation = "Two local transactions replace a distributed one. The shop commits the sale together with its event, and the index "
                + "commits the effect together with the fact that it has seen the event. Between them, the relay only has to keep trying.",
        visible = @Runs(seeds = 40, length = 6, nodes = 2), submission = @Runs(seeds = 300, length = 12, nodes = 2))
@Stage(id = "commit", title = "Commit a sale", seeds = 12, checks = {"commits"},
        task = "Write `sell` and `row`, and replace the stub in `poll` with an empty body. A sale adds its pieces to the item's "
                + "row and sets its price. Confirm it only when the row would survive a crash.",
        calls = {"disk().read(\"row/\" + item, new Row(item, 0, 0)): the stored row, or an empty one",
                "disk().write(key, value), disk().sync(): the writes up to a sync are one transaction",
                "send(customer, new Committed(sale.id())): confirms a sale"})
@Stage(id = "relay", title = "Outbox and relay", in = OutboxStages.class, seeds = 12, checks = {"relays", "truthful", "finishes"},
        task = "Store an event in the same transaction as its sale. Every `poll` sends all stored events. `consume` updates the "
                + "index's row, syncs, and acknowledges the event. Only `acknowledged` deletes it from the outbox.",
        calls = {"send(index(), new Sold(sale, version)): sends an event; any version will do for now",
                "send(shop(), new Ack(number)): acknowledges the event that the number identifies",
                "disk().keys(), disk().delete(key): lists the keys, and deletes one"})
@Stage(id = "duplicates", title = "Duplicates", in = OutboxStages.class, seeds = 1, checks = {"countsOnce"},
        task = "If an `Ack` is lost, its event arrives again, perhaps after the index has restarted. Record which events you "
                + "have applied, in the same transaction as the row. Acknowledge a duplicate, but don't apply it.")
@Stage(id = "order", title = "Late events", in = OutboxStages.class, seeds = 1, checks = {"keepsNewest"},
        task = "Events can overtake each other. Take their versions from a counter that is committed with each sale. The index "
                + "stores each item's highest version with its row. An older event adds its pieces, but leaves the price alone.",
        calls = {"disk().read(\"version\", 0L): reads a long, which is 0 at first"})
public final class OutboxExercise implements Exercise {

    private static final Duration PATIENCE = Duration.ofMillis(200);

    @Order(1)
    @Property(kind = Kind.GOAL, points = 2, rules = {
            @Rule(value = "The shop confirms each sale within 200 ms, whatever happens to the index", mutant = "WaitsForIndex"),
            @Rule(value = "A confirmed sale survives every crash", mutant = "ConfirmsFirst"),
            @Rule(value = "The shop commits sales in the order of their arrival", mutant = "HighestIdWins")},
            hints = {
                "Follow the sale or item in the report at the shop. What was synced, when was Committed sent, and what does row(item) "
                        + "return?",
                "The shop confirms a sale as soon as it is durable, without waiting for the index. Only synced writes are sure to "
                        + "survive a crash.",
                "In sell(…), add the pieces to the item's row and take the new price. Write the row, sync(), and then send Committed. "
                        + "Let row(item) read from the disk."})
    @DisplayName("The shop confirms each sale within 200 ms, and its rows include every confirmed sale")
    void commits(Trials<Store> trials) {
        var waits = new LongSummaryStatistics();
        trials.ifNever("did your shop confirm a sale").each(trial -> {
            Trading run = Trading.of(trial);
            if (!run.confirmations.isEmpty()) trial.acted();
            requireConfirmations(trial, run).forEach(waits::accept);
            for (String item : ITEMS) requireConfirmedSales(run, item);
        });
        if (waits.getCount() > 0) {
            trials.note("Your slowest confirmation took " + Times.text(waits.getMax()) + "; the limit is " + Times.text(PATIENCE) + ".");
        }
    }

    /** Returns how long each timely confirmation took, in nanoseconds. */
    private static List<Long> requireConfirmations(Trial<Store> trial, Trading run) {
        var waits = new ArrayList<Long>();
        List<Event> crashes = run.crashes(SHOP);
        run.arrivals.forEach((sale, arrival) -> {
            long due = arrival.time() + PATIENCE.toNanos();
            Event confirmation = run.confirmations.get(sale.id());
            if (confirmation != null && confirmation.time() <= due) {
                waits.add(confirmation.time() - arrival.time());
                return;
            }
            if (crashes.stream().noneMatch(crash -> crash.seq() > arrival.seq() && crash.time() <= due)) {
                throw broken("customer-kept-waiting", "A customer is kept waiting.",
                        "Sale " + sale.id() + " reached the shop at " + Times.text(arrival.time())
                        + ". The shop stayed up for the next 200 ms, but did not send Committed to the customer.").in(run.trace, arrival);
            }
            trial.saw("a sale that a crash interrupts");
        });
        return waits;
    }

    private static void requireConfirmedSales(Trading run, String item) {
        Set<Row> possible = Set.of(new Row(item, 0, 0));
        for (Sale sale : run.arrivals.keySet()) {
            if (!sale.item().equals(item)) continue;
            // A sale without a confirmation may or may not have been committed.
            var next = new LinkedHashSet<Row>(run.confirmations.containsKey(sale.id()) ? Set.of() : possible);
            for (Row row : possible) next.add(new Row(item, row.pieces() + sale.pieces(), sale.price()));
            possible = next;
        }
        Report shop = run.report(SHOP, item);
        if (possible.contains(new Row(item, shop.pieces(), shop.price()))) return;
        Row confirmed = possible.iterator().next();
        throw broken("shop-row-wrong", "The shop's row is wrong.", "For the " + item + ", the shop reports " + shop.inWords()
                + ". The sales that it confirmed, in the order of their arrival, make " + confirmed.pieces() + " sold, last price "
                + confirmed.price() + ".").upTo(run.trace, shop.event());
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "An event is sent only after its sale has been committed", mutant = "PublishesFirst"),
            @Rule(value = "No crash leaves an event without its sale", mutant = "EventThenRow"),
            @Rule(value = "An event carries its sale unchanged", mutant = "SendsTotals")},
            hints = {
                "Compare the Sold events, if there are any, with the sales that the shop had synced when it sent them.",
                "An event carries one committed sale, unchanged. No crash may keep the event and lose the sale.",
                "In sell(…), write the row and an outbox entry with the original Sale, and then sync() once. In poll(), send the "
                        + "entries that are on the disk."})
    @DisplayName("Every event describes a sale that the shop has committed")
    void truthful(Trials<Store> trials) {
        trials.ifNever("did your shop send an event").each(trial -> {
            Trading run = Trading.of(trial);
            var announced = new LinkedHashMap<Sale, Event>();
            for (Event sold : run.published) {
                trial.acted();
                Sale sale = run.saleOf(sold);
                if (!run.arrivals.containsKey(sale)) {
                    throw broken("event-describes-unknown-sale", "An event describes an unknown sale.",
                            "At " + Times.text(sold.time()) + " the shop sent " + sold.payload()
                            + ", but it had received no such sale.").upTo(run.trace, sold);
                }
                announced.putIfAbsent(sale, sold);
            }
            for (String item : ITEMS) {
                List<Sale> sales = announced.keySet().stream().filter(sale -> sale.item().equals(item)).toList();
                int pieces = sales.stream().mapToInt(Sale::pieces).sum();
                Report shop = run.report(SHOP, item);
                if (pieces <= shop.pieces()) continue;
                throw broken("event-describes-sale-shop", "An event describes a sale that the shop does not have.",
                        "For the " + item + ", the shop sent events about "
                        + "the sales " + sales.stream().map(Sale::id).toList() + ", which add up to " + pieces + " sold. Its own row ends "
                        + "at " + shop.pieces() + ".").upTo(run.trace, shop.event());
            }
        });
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 4, rules = {
            @Rule(value = "No crash leaves a sale without its event", mutant = "RowThenEvent"),
            @Rule(value = "Messages between the stores may be lost", mutant = "SendsOnce"),
            @Rule(value = "IDs need not arrive in order", mutant = "PollsAboveLastId"),
            @Rule(value = "Messages may arrive twice", mutant = "AppliesDuplicates"),
            @Rule(value = "Messages may overtake each other", mutant = "LastArrivalWins"),
            @Rule(value = "The index may crash inside a handler", mutant = "AcksFirst"),
            @Rule(value = "The shop's clock may jump back", mutant = "ClockAsVersion"),
            @Rule(value = "An outage may last a minute", mutant = "GivesUp"),
            @Rule(value = "The deadline holds after a long outage too", mutant = "BacksOffForever"),
            @Rule(value = "A duplicate may be a minute and 300 sales late", mutant = "ShortMemory")},
            hints = {
                "Follow each sale of the item from sell(…) to consume(…). Was its event missing, repeated or overtaken, or did a node "
                        + "crash?",
                "The relay sends each event until it is acknowledged. The index counts each sale once, and takes the price only from a "
                        + "newer version.",
                "At the shop, sync the row, a version counter and the outbox entry together, and send all entries in each poll(). At "
                        + "the index, sync the row, its highest version and the seen id together, before the Ack."})
    @DisplayName("At the deadline, the index has the same rows as the shop")
    void agrees(Trials<Store> trials) {
        trials.ifNever("did your shop count a sale").andOnce(trial -> {
            requireAgreement(trial, new Trading(trial, Script.outages(), trial.settings()));
            // With hundreds of sales, recording the fields would take most of the time.
            var run = new Trading(trial, Script.longest(), trial.settings().withKeep(Settings.KEEP, false));
            requireAgreement(trial, run);
            requireConfirmations(trial, run);
            for (String item : ITEMS) requireConfirmedSales(run, item);
        }).each(trial -> requireAgreement(trial, Trading.of(trial)));
    }

    static void requireAgreement(Trial<Store> trial, Trading run) {
        if (!run.crashes(INDEX).isEmpty()) trial.saw("a crash of the index");
        for (String item : ITEMS) {
            Report shop = run.report(SHOP, item), index = run.report(INDEX, item);
            if (shop.pieces() > 0) trial.acted();
            if (shop.pieces() == index.pieces() && shop.price() == index.price()) continue;
            String headline = index.pieces() < shop.pieces() ? "The index has counted too little."
                    : index.pieces() > shop.pieces() ? "The index has counted too much." : "The index has the wrong price.";
            throw broken("index-differs", headline,
                    "At the deadline, " + Times.text(run.deadline) + ", the shop (n0) and the index (n1) disagree about the "
                    + item + ".").expected(shop.inWords(), index.inWords()).upTo(run.trace, shop.event(), index.event());
        }
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "After the deadline, the shop sends no more events", mutant = "NeverEmpties"),
            @Rule(value = "That holds even if acknowledgements were lost", mutant = "IgnoresDuplicates")},
            hints = {
                "Find the last Sold, if there is one. Did the index send an Ack for it, and what did acknowledged(…) do with that "
                        + "number?",
                "An event stays in the outbox until it is acknowledged. An Ack can be lost, so a duplicate needs one too.",
                "End every consume(…) with an Ack that identifies the event. In acknowledged(…), delete that entry, so that poll() "
                        + "sends only the others."})
    @DisplayName("After the deadline, the relay is silent")
    void finishes(Trials<Store> trials) {
        trials.ifNever("did your shop send an event").each(trial -> {
            Trading run = Trading.of(trial);
            for (Event sold : run.published) {
                trial.acted();
                if (sold.time() <= run.deadline.toNanos()) continue;
                throw broken("relay-not-stop", "The relay does not stop.", "The deadline was at " + Times.text(run.deadline) + ", and at "
                        + Times.text(sold.time()) + " the shop still sent " + sold.payload() + ".").upTo(run.trace, sold);
            }
        });
    }
}
