package distsys.exercise.entity;

import distsys.algo.entity.Stock;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import java.util.Map;
import java.util.TreeMap;

/** Wrong answers to 54-stock. */
@Mutants(value = "54-stock", shows = {"an order that is cancelled", "a stock that moves"})
final class StockMutants {

    private StockMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base extends Stock {
        final Map<String, Integer> orders = disk().read("orders", new TreeMap<>());

        @Override protected boolean reserve(String order, int pieces) {
            String key = key(order, pieces);
            if (!orders.containsKey(key)) note(key, fits(pieces) ? pieces : 0);
            return orders.getOrDefault(key, 0) > 0;
        }

        String key(String order, int pieces) {
            return order;
        }

        boolean fits(int pieces) {
            return pieces <= free();
        }

        @Override protected void confirm(String order) {}

        @Override protected void cancel(String order) {
            note(order, 0);
        }

        @Override protected int free() {
            return PIECES - orders.values().stream().mapToInt(pieces -> pieces).sum();
        }

        void note(String order, int pieces) {
            orders.put(order, pieces);
            save();
        }

        void save() {
            disk().write("orders", orders);
            disk().sync();
        }
    }

    @Mutant(value = "never gives away the last piece", fails = "serves", hints = {
            "How many pieces were free, and how many did the order want?",
            "An order that wants exactly as many pieces as are free gets them."})
    static final class KeepsBack extends Base {
        @Override boolean fits(int pieces) {
            return pieces < free();
        }
    }

    @Mutant(value = "gives an order what is left", fails = "serves", hints = {
            "The order wanted more pieces than were free. How many may it get?",
            "All or none: reserve only if pieces <= free()."})
    static final class GivesTheRest extends Base {
        @Override protected boolean reserve(String order, int pieces) {
            return super.reserve(order, orders.containsKey(order) || free() == 0 ? pieces : Math.min(pieces, free()));
        }
    }

    @Mutant(value = "forgets what it has sold", fails = "serves", hints = {
            "The order was confirmed. To whom do its pieces belong now?",
            "A confirmed order keeps its pieces for good. Do not forget it: free() has to leave them out."})
    static final class SoldIsFree extends Base {
        @Override protected void confirm(String order) {
            orders.remove(order);
            save();
        }
    }

    @Mutant(value = "takes the pieces away twice: when they are reserved, and when they are sold", fails = "serves", hints = {
            "An order was reserved and then confirmed. How often did its pieces count?",
            "The pieces are no longer free since they were reserved. A confirmation changes nothing in free()."})
    static final class SoldTwice extends Base {
        final Map<String, Integer> sold = disk().read("sold", new TreeMap<>());

        @Override protected void confirm(String order) {
            sold.put(order, orders.getOrDefault(order, 0));
            disk().write("sold", sold);
            disk().sync();
        }

        @Override protected int free() {
            return super.free() - sold.values().stream().mapToInt(pieces -> pieces).sum();
        }
    }

    @Mutant(value = "takes orders of the same buyer and size for one", fails = "serves", hints = {
            "Two orders may come from the same customer and want the same number of pieces. What tells them apart?",
            "Remember each order under its whole name."})
    static final class LookAlike extends Base {
        @Override String key(String order, int pieces) {
            return order.substring(0, order.indexOf('-')) + pieces;
        }
    }

    @Mutant(value = "reserves again when it is asked again", fails = "conserves", hints = {
            "The same order asked twice. How often did it take its pieces?",
            "Look first whether you know this order. If you do, repeat your answer, and reserve nothing."})
    static final class NoMemory extends Base {
        int free = PIECES;

        @Override protected boolean reserve(String order, int pieces) {
            if (pieces > free) return false;
            free -= pieces;
            note(order, pieces);
            return true;
        }

        @Override protected void cancel(String order) {
            free += orders.getOrDefault(order, 0);
            super.cancel(order);
        }

        @Override protected int free() {
            return free;
        }
    }

    @Mutant(value = "forgets an order that is cancelled", fails = "conserves", hints = {
            "The reservation came after the cancellation. What did your stock still know of this order?",
            "Do not remove a cancelled order: note it with 0 pieces, even if its reservation has never come."})
    static final class ForgetsCancelled extends Base {
        @Override protected void cancel(String order) {
            orders.remove(order);
            save();
        }
    }

    @Mutant(value = "does not heed the cancellation of an order that it does not know", fails = "conserves", hints = {
            "The cancellation overtook the reservation. What did your stock do with it?",
            "Note a cancelled order even if you have never heard of it: 0 pieces, now and later."})
    static final class KnownOnly extends Base {
        @Override protected void cancel(String order) {
            if (orders.containsKey(order)) super.cancel(order);
        }
    }

    @Mutant(value = "forgets an order that it has refused", fails = "conserves", hints = {
            "The order had been refused. Why did it get another answer the second time?",
            "Note a refusal like a reservation, with 0 pieces. The customer has heard it and gone on, and will not cancel."})
    static final class ForgetsRefused extends Base {
        @Override void note(String order, int pieces) {
            if (pieces > 0 || orders.containsKey(order) || cancels) super.note(order, pieces);
        }

        private boolean cancels;

        @Override protected void cancel(String order) {
            cancels = true;
            super.cancel(order);
            cancels = false;
        }
    }

    @Mutant(value = "refuses an order that it has served already", fails = "conserves", hints = {
            "The order has its pieces. What does it hear when it asks again?",
            "The first answer may have been lost. Return true again for an order that has pieces."})
    static final class OnlyOnce extends Base {
        @Override protected boolean reserve(String order, int pieces) {
            return !orders.containsKey(order) && super.reserve(order, pieces);
        }
    }

    @Mutant(value = "gives the pieces back with each cancellation", fails = "conserves", hints = {
            "The same order was cancelled twice. How often did its pieces become free?",
            "Set the order's pieces to 0 instead of adding them to a counter: doing that twice changes nothing."})
    static final class GivesBackTwice extends Base {
        final Map<String, Integer> asked = disk().read("asked", new TreeMap<>());
        int back = disk().read("back", 0);

        @Override protected boolean reserve(String order, int pieces) {
            boolean yes = super.reserve(order, pieces);
            if (yes) asked.put(order, pieces);
            disk().write("asked", asked);
            disk().sync();
            return yes;
        }

        @Override protected void cancel(String order) {
            if (orders.getOrDefault(order, 1) == 0) back += asked.getOrDefault(order, 0);
            disk().write("back", back);
            super.cancel(order);
        }

        @Override protected int free() {
            return super.free() + back;
        }
    }

    @Mutant(value = "keeps what it knows in memory", fails = "moves", hints = {
            "The stock moved. Which of your fields came with it?",
            "Write what you remember to disk() whenever it changes, sync, and read it in the field's initializer."})
    static final class InMemory extends Base {
        @Override void save() {}
    }

    @Mutant(value = "writes down only what is sold", fails = "moves", hints = {
            "The stock moved between a reservation and its confirmation. What was on its disk?",
            "Write a reservation to the disk before you return true, not only when it is confirmed."})
    static final class OnlySold extends Base {
        @Override void save() {}

        @Override protected void confirm(String order) {
            Map<String, Integer> sold = disk().read("orders", new TreeMap<>());
            sold.put(order, orders.getOrDefault(order, 0));
            disk().write("orders", sold);
            disk().sync();
        }
    }

    @Mutant(value = "writes, and does not sync", fails = "moves", hints = {
            "write(…) alone does not put anything on the disk for good. What does?",
            "Call disk().sync() after disk().write(…), before the method returns."})
    static final class NoSync extends Base {
        @Override void save() {
            disk().write("orders", orders);
        }
    }

    @Mutant(value = "writes down only what is reserved", fails = "moves", hints = {
            "The order had been refused or cancelled before the stock moved. What did the disk say about it?",
            "Write refused and cancelled orders to the disk, too."})
    static final class SavesYes extends Base {
        @Override void save() {
            var some = new TreeMap<>(orders);
            some.values().removeIf(pieces -> pieces == 0);
            disk().write("orders", some);
            disk().sync();
        }
    }

    @Mutant(value = "syncs twice for one order", fails = "moves", hints = {
            "The stock moved in the middle of reserve(…). What was on its disk by then, and what was not?",
            "Write everything that belongs together, and then sync once. Or write less: free() can be computed from the orders."})
    static final class SyncsTwice extends Base {
        int free = disk().read("free", PIECES);

        @Override void note(String order, int pieces) {
            free += orders.getOrDefault(order, 0) - pieces;
            disk().write("free", free);
            disk().sync();
            super.note(order, pieces);
        }

        @Override protected int free() {
            return free;
        }
    }

    @Mutant(value = "leaves a refusal to the next sync", fails = "moves", hints = {
            "The order had its answer before the stock moved. What did the disk say about it?",
            "A refusal is an answer, too: write it to the disk and sync before you return false."})
    static final class RefusesInMemory extends Base {
        @Override protected boolean reserve(String order, int pieces) {
            if (!fits(pieces)) orders.putIfAbsent(order, 0);
            return super.reserve(order, pieces);
        }
    }

    @Mutant(value = "leaves the cancellation of an unknown order to the next sync", fails = "moves", hints = {
            "The order was cancelled before the stock moved. What did the disk say about it?",
            "Write every cancellation to the disk and sync, even if it frees no pieces."})
    static final class CancelsInMemory extends Base {
        @Override protected void cancel(String order) {
            if (orders.put(order, 0) != null) save();
        }
    }

    @Mutant(value = "adds the order to what is taken, which overflows", fails = "serves", hints = {
            "The order wanted a huge number of pieces. What does your code calculate with it?",
            "A sum of two ints can overflow. Compare the number directly: pieces <= free()."})
    static final class SumOverflows extends Base {
        @Override boolean fits(int pieces) {
            return PIECES - free() + pieces <= PIECES;
        }
    }

    @Mutant(value = "forgets the orders without pieces when it has a hundred", fails = "conserves", hints = {
            "Many other orders came before this one asked again. What did your stock still know about it?",
            "A duplicate may arrive after any number of other messages. Keep the note for every order."})
    static final class RecentOrders extends Base {
        @Override void note(String order, int pieces) {
            if (orders.size() >= 100) orders.values().removeIf(own -> own == 0);
            super.note(order, pieces);
        }
    }

    @Mutant(value = "forgets the orders without pieces after a quiet hour", fails = "conserves", hints = {
            "A long time passed before this order asked again. What did your stock still know about it?",
            "A message may be delayed for any length of time. Do not let notes expire."})
    static final class NotesExpire extends Base {
        private long hour;

        @Override void note(String order, int pieces) {
            if (now().toHours() > hour + 1) orders.values().removeIf(own -> own == 0);
            hour = now().toHours();
            super.note(order, pieces);
        }
    }

    @Mutant(value = "leaves the orders without pieces off the disk when it has more than 256", fails = "moves", hints = {
            "The stock had seen very many orders when it moved. Were all of them on its disk?",
            "Any order may ask again after a move, so the disk needs a note for each one."})
    static final class SavesRecent extends Base {
        @Override void save() {
            if (orders.size() > 256) {
                var some = new TreeMap<>(orders);
                some.values().removeIf(pieces -> pieces == 0);
                disk().write("orders", some);
                disk().sync();
            } else {
                super.save();
            }
        }
    }

    @Right("has no fields: each order has its own key on the disk, and free() reads them all")
    static final class KeyPerOrder extends Stock {
        @Override protected boolean reserve(String order, int pieces) {
            if (disk().read(order, -1) < 0) disk().write(order, pieces <= free() ? pieces : 0);
            disk().sync();
            return disk().read(order, 0) > 0;
        }

        @Override protected void confirm(String order) {}

        @Override protected void cancel(String order) {
            disk().write(order, 0);
            disk().sync();
        }

        @Override protected int free() {
            return PIECES - disk().keys().stream().mapToInt(order -> disk().read(order, 0)).sum();
        }
    }
}
