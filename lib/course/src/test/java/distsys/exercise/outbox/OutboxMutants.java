package distsys.exercise.outbox;

import distsys.algo.outbox.Store;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Wrong answers to 54b-outbox. */
@Mutants(value = "54b-outbox", shows = {"a sale that a crash interrupts", "a crash of the index"})
final class OutboxMutants {

    private OutboxMutants() {}

    private static final String UNSAVED = "The shop crashed while it handled a sale. Which of its writes and sends had happened by then?",
            ONE_SYNC = "Write the row and the event, sync once, and send the event only after that.",
            OUTAGE = "The index was down for a long time. What did the relay do when it came back?",
            KEEP_TRYING = "Never give up on an event, and keep the pauses between attempts well below a second.",
            LATE = "A duplicate arrived very late. Did the index still know it?",
            KEEP_ID = "Forget an ID only if something else proves that it is old.",
            FORGOT = "The index restarted, and then an older event arrived. What did it know about the item's version?",
            SAVE_VERSION = "Save the item's version in the same transaction as its row.";

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends Store {
        @Override protected void sell(NodeId customer, Sale sale) {
            count(sale, true);
            enqueue(sale);
            disk().sync();
            send(customer, new Committed(sale.id()));
        }

        void count(Sale sale, boolean newest) {
            Row row = row(sale.item());
            disk().write("row/" + sale.item(), new Row(sale.item(), row.pieces() + sale.pieces(), newest ? sale.price() : row.price()));
        }

        Sold enqueue(Sale sale) {
            var event = new Sold(sale, nextVersion(sale));
            disk().write("out/" + sale.id(), event);
            return event;
        }

        long nextVersion(Sale sale) {
            long version = disk().read("version", 0L) + 1;
            disk().write("version", version);
            return version;
        }

        /** Oldest first, so that only the network can reorder them. */
        List<Sold> outbox() {
            return disk().keys().stream().filter(key -> key.startsWith("out/")).map(key -> disk().<Sold>read(key, null))
                    .sorted(Comparator.comparingLong(Sold::version)).toList();
        }

        @Override protected void poll() {
            for (Sold event : outbox()) send(index(), event);
        }

        @Override protected void acknowledged(long id) {
            disk().delete("out/" + id);
        }

        @Override protected void consume(Sold event) {
            if (isNew(event)) apply(event);
            disk().sync();
            send(shop(), new Ack(event.sale().id()));
        }

        boolean isNew(Sold event) {
            return !disk().read("seen/" + event.sale().id(), false);
        }

        void apply(Sold event) {
            count(event.sale(), isNewest(event));
            remember(event);
        }

        void remember(Sold event) {
            disk().write("seen/" + event.sale().id(), true);
        }

        boolean isNewest(Sold event) {
            return raises("version/" + event.sale().item(), event.version());
        }

        boolean raises(String key, long number) {
            if (number <= disk().read(key, Long.MIN_VALUE)) return false;
            disk().write(key, number);
            return true;
        }

        @Override protected Row row(String item) {
            return disk().read("row/" + item, new Row(item, 0, 0));
        }
    }

    @Mutant(value = "confirms a sale only when the index has it", fails = "commits", hints = {
            "What was the shop waiting for? Does the customer need that?",
            "Reply as soon as the sale and its event are on the shop's disk. The relay does the rest later."})
    static final class WaitsForIndex extends Base {
        @Override protected void sell(NodeId customer, Sale sale) {
            count(sale, true);
            enqueue(sale);
            disk().sync();
        }

        @Override protected void acknowledged(long id) {
            super.acknowledged(id);
            send(members().getLast(), new Committed(id));
        }
    }

    @Mutant(value = "confirms before the sync", fails = "commits", hints = {
            "The shop crashed just after its reply. What was on its disk?", "Call disk().sync() before you send Committed."})
    static final class ConfirmsFirst extends Base {
        @Override protected void sell(NodeId customer, Sale sale) {
            send(customer, new Committed(sale.id()));
            count(sale, true);
            enqueue(sale);
            disk().sync();
        }
    }

    @Mutant(value = "takes the highest ID for the latest sale", fails = "commits", hints = {
            "Which sale was committed last, and which has the highest ID?",
            "IDs say nothing about the order of commits. Let the shop number the sales as it commits them."})
    static final class HighestIdWins extends Base {
        @Override void count(Sale sale, boolean newest) {
            super.count(sale, raises("highest/" + sale.item(), sale.id()));
        }
    }

    @Mutant(value = "publishes before the commit", fails = "truthful", hints = {UNSAVED, ONE_SYNC})
    static final class PublishesFirst extends Base {
        @Override Sold enqueue(Sale sale) {
            Sold event = super.enqueue(sale);
            send(index(), event);
            return event;
        }
    }

    @Mutant(value = "syncs the event, and then the row", fails = "truthful", hints = {UNSAVED, ONE_SYNC})
    static final class EventThenRow extends Base {
        @Override protected void sell(NodeId customer, Sale sale) {
            enqueue(sale);
            disk().sync();
            count(sale, true);
            disk().sync();
            send(customer, new Committed(sale.id()));
        }
    }

    @Mutant(value = "puts the row's total into the event", fails = "truthful", hints = {
            "Compare the event with what the customer sent.", "An event carries the Sale as it arrived. The index does its own adding."})
    static final class SendsTotals extends Base {
        @Override Sold enqueue(Sale sale) {
            return super.enqueue(new Sale(sale.id(), sale.item(), row(sale.item()).pieces(), sale.price()));
        }

        @Override void apply(Sold event) {
            Sale total = event.sale();
            if (isNewest(event)) disk().write("row/" + total.item(), new Row(total.item(), total.pieces(), total.price()));
        }
    }

    @Mutant(value = "syncs the row, and then the event", fails = "agrees", hints = {
            "The shop crashed while it handled a sale. Is there an event for it?", "Two syncs are a dual write. Sync once, after both."})
    static final class RowThenEvent extends Base {
        @Override Sold enqueue(Sale sale) {
            disk().sync();
            return super.enqueue(sale);
        }
    }

    @Mutant(value = "takes an event for delivered as soon as it is sent", fails = "agrees", hints = {
            "An event never reached the index. Did the relay send it again?", "Keep an event in the outbox until it is acknowledged."})
    static final class SendsOnce extends Base {
        @Override protected void poll() {
            for (Sold event : outbox()) {
                send(index(), event);
                acknowledged(event.sale().id());
            }
        }
    }

    @Mutant(value = "polls for IDs above the highest that was acknowledged", fails = "agrees", hints = {
            "Look at the ID of the sale that the index lacks, and at the IDs before it.",
            "A low ID can commit late. Send whatever has not been acknowledged, whichever ID it has."})
    static final class PollsAboveLastId extends Base {
        @Override protected void poll() {
            for (Sold event : outbox()) if (event.sale().id() > disk().read("last", 0L)) send(index(), event);
        }

        @Override protected void acknowledged(long id) {
            super.acknowledged(id);
            raises("last", id);
        }
    }

    @Mutant(value = "applies an event each time it arrives", fails = "agrees", hints = {
            "How often did the index receive this event?", "Record on disk which events the index has applied, and skip those."})
    static final class AppliesDuplicates extends Base {
        @Override boolean isNew(Sold event) {
            return true;
        }
    }

    @Mutant(value = "syncs the index's row, and then that it has seen the event", fails = "agrees", hints = {
            "The index crashed while it handled an event, which then came again. What did it remember?",
            "The row and the note that the event has been applied must be saved by the same sync."})
    static final class RemembersLater extends Base {
        @Override void remember(Sold event) {
            disk().sync();
            super.remember(event);
        }
    }

    @Mutant(value = "lets a late event overwrite the price", fails = "agrees", hints = {
            "In which order did the shop commit the sales, and in which did the index receive them?",
            "Number the sales as they commit, on disk. Take an event's price only if its number is the item's highest so far."})
    static final class LastArrivalWins extends Base {
        @Override boolean isNewest(Sold event) {
            return true;
        }
    }

    @Mutant(value = "drops every event that has been overtaken", fails = "agrees", hints = {
            "An event arrived after a newer one. Was it a duplicate?",
            "The price of a late event is outdated, but its pieces still count."})
    static final class DropsLateEvents extends Base {
        @Override void apply(Sold event) {
            if (isNewest(event)) count(event.sale(), true);
        }
    }

    @Mutant(value = "counts versions in a field", fails = "agrees", hints = {
            "Which version did the first sale after the shop's restart get?", "Save the counter in the same transaction as the sale."})
    static final class ForgetsVersion extends Base {
        private long version;

        @Override long nextVersion(Sale sale) {
            return ++version;
        }
    }

    @Mutant(value = "keeps the items' versions in a field", fails = "agrees", hints = {FORGOT, SAVE_VERSION})
    static final class IndexForgetsVersion extends Base {
        private final Map<String, Long> versions = new TreeMap<>();

        @Override boolean isNewest(Sold event) {
            return versions.merge(event.sale().item(), event.version(), Math::max) == event.version();
        }
    }

    @Mutant(value = "syncs the index's row, and then its version", fails = "agrees", hints = {FORGOT, SAVE_VERSION})
    static final class VersionLater extends Base {
        @Override void apply(Sold event) {
            count(event.sale(), event.version() > disk().read("version/" + event.sale().item(), 0L));
            remember(event);
            disk().sync();
            isNewest(event);
        }
    }

    @Mutant(value = "acknowledges before the sync", fails = "agrees", hints = {
            "The index crashed just after its Ack. Who still had the event?", "Call disk().sync() before you send the Ack."})
    static final class AcksFirst extends Base {
        @Override protected void consume(Sold event) {
            send(shop(), new Ack(event.sale().id()));
            if (isNew(event)) apply(event);
            disk().sync();
        }
    }

    @Mutant(value = "takes the clock for a version", fails = "agrees", hints = {
            "Did the later sale get the higher version?", "A clock can jump back. Use a counter on the disk."})
    static final class ClockAsVersion extends Base {
        @Override long nextVersion(Sale sale) {
            return now().toNanos();
        }
    }

    @Mutant(value = "gives up after 500 attempts", fails = "agrees", hints = {OUTAGE, KEEP_TRYING})
    static final class GivesUp extends Base {
        private final Map<Long, Integer> attempts = new TreeMap<>();

        @Override protected void poll() {
            for (Sold event : outbox()) {
                if (attempts.merge(event.sale().id(), 1, Integer::sum) <= 500) send(index(), event);
                else acknowledged(event.sale().id());
            }
        }
    }

    @Mutant(value = "doubles the pause between attempts without a limit", fails = "agrees", hints = {OUTAGE, KEEP_TRYING})
    static final class BacksOffForever extends Base {
        private final Map<Long, Integer> polls = new TreeMap<>();

        @Override protected void poll() {
            for (Sold event : outbox()) {
                if (Integer.bitCount(polls.merge(event.sale().id(), 1, Integer::sum)) == 1) send(index(), event);
            }
        }
    }

    @Mutant(value = "saves an event's version only if it changes the price", fails = "agrees", hints = {
            "The newest event had the price that the row already showed. What did the index note about it?",
            "Raise the item's version even if the price stays the same."})
    static final class SkipsSamePrice extends Base {
        @Override boolean isNewest(Sold event) {
            return event.sale().price() != row(event.sale().item()).price() && super.isNewest(event);
        }
    }

    @Mutant(value = "takes the next version from the outbox and from an unsynced note of the last Ack", fails = "agrees", hints = {
            "Which version did the first sale after the shop's restart get?", "Save the counter in the same transaction as the sale."})
    static final class VersionFromOutbox extends Base {
        @Override long nextVersion(Sale sale) {
            return Math.max(disk().read("acked", 0L), outbox().stream().mapToLong(Sold::version).max().orElse(0)) + 1;
        }

        @Override protected void acknowledged(long id) {
            Sold event = disk().read("out/" + id, null);
            if (event != null) raises("acked", event.version());
            super.acknowledged(id);
        }

        @Override boolean isNew(Sold event) {
            return !disk().read("seen/" + event.version(), false);
        }

        @Override void remember(Sold event) {
            disk().write("seen/" + event.version(), true);
        }
    }

    @Mutant(value = "cuts IDs down to an int", fails = "agrees", hints = {
            "The index took a new sale for a duplicate. How large can an ID be?", "Use all 64 bits of an ID."})
    static final class IntIds extends Base {
        @Override boolean isNew(Sold event) {
            return !disk().read("seen/" + (int) event.sale().id(), false);
        }

        @Override void remember(Sold event) {
            disk().write("seen/" + (int) event.sale().id(), true);
        }
    }

    @Mutant(value = "forgets an event after 90 seconds", fails = "agrees", hints = {LATE, KEEP_ID})
    static final class MemoryExpires extends Base {
        @Override boolean isNew(Sold event) {
            return now().toMillis() > disk().read("until/" + event.sale().id(), -1L);
        }

        @Override void remember(Sold event) {
            disk().write("until/" + event.sale().id(), now().toMillis() + 90_000);
        }
    }

    @Mutant(value = "remembers only the last 256 events", fails = "agrees", hints = {LATE, KEEP_ID})
    static final class ShortMemory extends Base {
        @Override void remember(Sold event) {
            super.remember(event);
            String slot = "slot/" + event.version() % 256;
            disk().delete("seen/" + disk().read(slot, 0L));
            disk().write(slot, event.sale().id());
        }
    }

    @Mutant(value = "never takes an event out of the outbox", fails = "finishes", hints = {
            "The index has acknowledged this event. Why is it sent again?", "Delete an event from the outbox when its Ack arrives."})
    static final class NeverEmpties extends Base {
        @Override protected void acknowledged(long id) {}
    }

    @Mutant(value = "does not acknowledge a duplicate", fails = "finishes", hints = {
            "The first Ack never reached the shop. Will there be another?", "Acknowledge a duplicate too, without applying it."})
    static final class IgnoresDuplicates extends Base {
        @Override protected void consume(Sold event) {
            if (isNew(event)) super.consume(event);
        }
    }

    @Right("both stores keep only a log; the relay sends one entry per poll, and starts from the beginning after a restart")
    static final class ShipsTheLog extends Base {
        private int shipped;

        private List<Sale> sales() {
            return disk().read("log", List.of());
        }

        private void append(Sale sale) {
            var log = new ArrayList<>(sales());
            log.add(sale);
            disk().write("log", List.copyOf(log));
            disk().sync();
        }

        @Override protected void sell(NodeId customer, Sale sale) {
            append(sale);
            send(customer, new Committed(sale.id()));
        }

        @Override protected void poll() {
            if (shipped < sales().size()) send(index(), new Sold(sales().get(shipped), shipped));
        }

        @Override protected void acknowledged(long length) {
            shipped = Math.max(shipped, (int) length);
        }

        @Override protected void consume(Sold event) {
            if (event.version() == sales().size()) append(event.sale());
            send(shop(), new Ack(sales().size()));
        }

        @Override protected Row row(String item) {
            List<Sale> sales = sales().stream().filter(sale -> sale.item().equals(item)).toList();
            return new Row(item, sales.stream().mapToInt(Sale::pieces).sum(), sales.isEmpty() ? 0 : sales.getLast().price());
        }
    }

    @Right("commits sales in groups at each poll, and sends only the oldest event, so that the index needs no versions")
    static final class OneAtATime extends Base {
        private final List<Sale> waiting = new ArrayList<>();
        private NodeId buyer;

        @Override protected void sell(NodeId customer, Sale sale) {
            buyer = customer;
            waiting.add(sale);
        }

        @Override protected void poll() {
            for (Sale sale : waiting) {
                count(sale, true);
                enqueue(sale);
            }
            disk().sync();
            for (Sale sale : waiting) send(buyer, new Committed(sale.id()));
            waiting.clear();
            outbox().stream().findFirst().ifPresent(oldest -> send(index(), new Sold(oldest.sale(), 0)));
        }

        @Override boolean isNewest(Sold event) {
            return true;
        }
    }
}
