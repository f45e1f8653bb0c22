package distsys.exercise.entity;

import distsys.algo.entity.Stock;
import distsys.exercise.entity.Market.Weather;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.trace.Trace;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** An entity with tentative operations. Helland, "Life beyond distributed transactions", 2007, §4 and §5. */
@Asks(id = "54-stock", title = "54 · an entity that remembers its partners", type = Stock.class, answer = "MyStock",
        explanation = "One note per order is enough, and it must be on the disk before the answer is sent. A cancelled order needs one, "
                + "too, because its reservation may still be on its way. One question is left open: when may such a note be thrown away?",
        visible = @Runs(seeds = 40, length = 5, nodes = {2, 4}), submission = @Runs(seeds = 400, length = 6, nodes = {2, 3, 5}))
@Stage(id = "no-faults", title = "No faults", in = StockStages.class, seeds = 1, checks = "counts",
        shows = "Ann buys 3 pieces, and Bob cannot have 18",
        task = "Write `reserve`, `confirm`, `cancel` and `free`. An order gets all its pieces if that many are free, and otherwise none. "
                + "Only cancelling frees them again. Each message arrives once, and in order.",
        calls = "PIECES: how many pieces the stock starts with",
        rules = {@Rule(value = "An order gets its pieces if that many are free", mutant = "KeepsBack"),
                @Rule(value = "Otherwise it gets none", mutant = "GivesTheRest"),
                @Rule(value = "Sold pieces are not free", mutant = "SoldIsFree"),
                @Rule(value = "They count only once", mutant = "SoldTwice")})
@Stage(id = "duplicates", title = "Duplicates", in = StockStages.class, seeds = 1, checks = "repeats",
        shows = "Ann's Reserve arrives twice, and 17 pieces are free",
        task = "Any request may arrive again, and must take effect only once. A repeated `reserve` gets the same answer as before, "
                + "yes or no. After a cancellation, the answer is always no.",
        rules = {@Rule(value = "A reservation takes effect once", mutant = "NoMemory"),
                @Rule(value = "So does a cancellation", mutant = "GivesBackTwice"),
                @Rule(value = "Yes remains yes", mutant = "OnlyOnce"),
                @Rule(value = "No remains no", mutant = "ForgetsRefused"),
                @Rule(value = "After a cancellation the answer is no", mutant = "ForgetsCancelled")})
@Stage(id = "overtaking", title = "Overtaking", in = StockStages.class, seeds = 2, checks = {"overtaken", "conserves"},
        shows = "The Cancel arrives first, and all 20 pieces stay free",
        task = "Messages may be lost, or arrive in any order. A cancelled order takes nothing, even if `cancel` is the first that you "
                + "hear of it.",
        rules = @Rule(value = "A cancellation counts even if it comes first", mutant = "KnownOnly"))
@Stage(id = "moves", title = "The entity moves", in = StockStages.class, checks = {"survives", "moves"},
        shows = "The stock moves, and still holds Ann's 3 pieces",
        task = "The stock may move, even in the middle of a method, and may lose what it has not synced. Save each reservation, "
                + "refusal and cancellation before you return, with a single `sync`.",
        calls = {"disk().write(\"orders\", orders): writes a value, which a move can still erase",
                "disk().sync(): makes all writes so far survive, together"},
        rules = {@Rule(value = "Reservations are saved", mutant = "InMemory"),
                @Rule(value = "They are synced", mutant = "NoSync"),
                @Rule(value = "Refusals are saved", mutant = "RefusesInMemory"),
                @Rule(value = "Cancellations are saved", mutant = "CancelsInMemory"),
                @Rule(value = "One change takes a single sync", mutant = "SyncsTwice")})
public final class StockExercise implements Exercise {

    /** The stock may move in any of its runs, so a stock that does not use its disk yet loses only the points for moves. */
    @Override public Search<?, ?> search() {
        return Search.of(Market::searched).steps(100_000).checking("moves", StockExercise::keepsItsWord);
    }

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "reserve(…) reserves the pieces if as many are free", mutant = "KeepsBack"),
            @Rule(value = "An order for more pieces than are free gets none", mutant = "GivesTheRest"),
            @Rule(value = "An order is known by its name", mutant = "LookAlike"),
            @Rule(value = "An order may want any number of pieces", mutant = "SumOverflows"),
            @Rule(value = "free() leaves out what is reserved, and what is sold", mutant = "SoldIsFree")},
            hints = {
                "Add up the pieces that were reserved or sold before the failing step. What should the stock have answered?",
                "A new order gets all its pieces if that many are free, and otherwise none. Sold pieces never become free.",
                "Record each order's pieces in orders, under its name, if they are at most free(). Compute free() as PIECES minus their "
                        + "sum. Only cancel(…) gives pieces back."})
    @DisplayName("While no message is lost, an order gets its pieces if enough are free")
    void serves(Trials<Stock> trials) {
        check(trials.andOnce(Scripts::extremes), Weather.CALM);
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "If an order asks again, it gets the same answer: yes remains yes", mutant = "OnlyOnce"),
            @Rule(value = "No remains no, even if there are enough pieces by then", mutant = "ForgetsRefused"),
            @Rule(value = "After a cancellation the answer is no", mutant = "ForgetsCancelled"),
            @Rule(value = "That is so even if the cancellation comes first", mutant = "KnownOnly"),
            @Rule(value = "An order may ask again after any number of others", mutant = "RecentOrders"),
            @Rule(value = "It may ask again after any length of time", mutant = "NotesExpire"),
            @Rule(value = "An order that asks twice takes its pieces once", mutant = "NoMemory"),
            @Rule(value = "An order that is cancelled twice gives its pieces back once", mutant = "GivesBackTwice")},
            hints = {
                "Follow the messages of each order up to the failure. Did one arrive twice, or out of order?",
                "A repeated request gets the same answer and changes nothing. After a cancellation the answer is no, even if the "
                        + "cancellation came first.",
                "Decide only for an order that is not yet in orders. Record refusals and cancellations as 0 pieces, never remove an "
                        + "entry, and compute free() from the map."})
    @DisplayName("Whatever is lost, duplicated or late, an order gets the same answer again, and the pieces add up")
    void conserves(Trials<Stock> trials) {
        check(trials.andOnce(trial -> Scripts.remembers(trial, false)), Weather.ROUGH);
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "What the stock has agreed on is on its disk, for its fields start afresh", mutant = "InMemory"),
            @Rule(value = "It is there before the answer is sent: sync() comes after write(…)", mutant = "NoSync"),
            @Rule(value = "Refusals and cancellations are on the disk, too", mutant = "SavesYes"),
            @Rule(value = "All of them are, however many there have been", mutant = "SavesRecent"),
            @Rule(value = "The stock may move in the middle of a method: what was not synced may be lost", mutant = "SyncsTwice")},
            hints = {
                "Compare what the stock had answered before the failure with what was on its disk.",
                "A move may lose any unsynced write. Every decision must be durable before it is answered, including refusals and "
                        + "cancellations.",
                "Load orders from disk(). After each change in reserve(…) or cancel(…), write the whole map and sync once, before you "
                        + "return. Derive all else from that map."})
    @DisplayName("The same holds when the stock moves to another machine")
    void moves(Trials<Stock> trials) {
        check(trials.andOnce(trial -> Scripts.remembers(trial, true)), Weather.MOVES);
    }

    private static void check(Trials<Stock> trials, Weather weather) {
        trials.ifNever("did your stock reserve anything for an order").each(trial -> {
            var run = Market.of(trial, weather);
            if (run.has("Reserved")) trial.acted();
            if (run.has("Cancel")) trial.saw("an order that is cancelled");
            if (run.moved()) trial.saw("a stock that moves");
            keepsItsWord(run.trace);
        });
    }

    private static void keepsItsWord(Trace trace) {
        Violation wrong = Ledger.wrong(trace);
        if (wrong != null) throw wrong;
    }
}
