package distsys.exercise.entity;

import distsys.algo.entity.Stock;
import distsys.algo.entity.Stock.Cancel;
import distsys.algo.entity.Stock.Confirm;
import distsys.algo.entity.Stock.HowMany;
import distsys.algo.entity.Stock.Reserve;
import distsys.exercise.entity.Patient.Line;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks: scripts so short that a failure's story can tell all of one. */
final class StockStages {

    private static final Duration STEP = Duration.ofMillis(20);
    private static final Object MOVE = new Object(), COUNT = new HowMany();
    /** The stock has enough for either, but not for both. */
    private static final Reserve ANN = new Reserve("Ann-1", 3), BOB = new Reserve("Bob-1", 18);
    private static final Cancel ANN_CANCELS = new Cancel(ANN.order());

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Add up the pieces that are reserved or sold. What should the stock have answered?",
            "An order gets all its pieces if that many are free, and otherwise none. Only a cancellation frees them again.",
            "In `reserve`, record the pieces in `orders` if they fit. `cancel` sets them to 0, `confirm` leaves them as they are, "
                    + "and `free` subtracts their sum from PIECES."})
    @DisplayName("Reserved and sold pieces are not free, and cancelled ones are")
    void counts(Trials<Stock> trials) {
        trials.each(trial -> {
            play(trial, ANN, BOB, new Confirm(ANN.order()), COUNT);
            play(trial, ANN, COUNT, ANN_CANCELS, COUNT, new Reserve("Bob-1", Stock.PIECES), COUNT);
            play(trial, ANN, new Reserve("Ann-2", 3), COUNT);
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Which request arrived twice? What did the stock still know about its order the second time?",
            "A duplicate changes nothing. It gets the same answer as before, or no if the order has been cancelled.",
            "In `reserve`, decide only if the order is not in `orders`. Keep refused and cancelled orders there, with 0 pieces."})
    @DisplayName("A repeated request takes effect once")
    void repeats(Trials<Stock> trials) {
        trials.each(trial -> {
            var confirm = new Confirm(BOB.order());
            play(trial, ANN, ANN, COUNT);
            play(trial, BOB, confirm, confirm, BOB, COUNT);
            play(trial, ANN, BOB, ANN_CANCELS, BOB, COUNT);
            play(trial, ANN, ANN_CANCELS, ANN_CANCELS, COUNT, ANN, COUNT);
        });
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "The Cancel arrived first. What did it leave in your stock's fields?",
            "A cancelled order takes nothing, even if the stock had never heard of it.",
            "In `cancel`, always put the order into `orders` with 0 pieces, so that `reserve` finds it."})
    @DisplayName("A Reserve that arrives after its Cancel is refused")
    void overtaken(Trials<Stock> trials) {
        trials.each(trial -> play(trial, ANN_CANCELS, ANN, COUNT));
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "The crash is the move. What had the stock answered before it, and what was synced on its disk?",
            "Reservations, refusals and cancellations must all be on the disk before the method returns.",
            "After each change, call `disk().write(\"orders\", orders)` and then `disk().sync()`. Derive all else from that map."})
    @DisplayName("Reservations, refusals and cancellations survive a move")
    void survives(Trials<Stock> trials) {
        trials.each(trial -> {
            play(trial, ANN, MOVE, COUNT);
            play(trial, ANN_CANCELS, MOVE, ANN);
            play(trial, ANN, BOB, MOVE, ANN_CANCELS, BOB);
        });
    }

    private static void play(Trial<Stock> trial, Object... script) {
        var lines = new ArrayList<Line>();
        var faults = new ArrayList<Fault>();
        Duration at = Duration.ZERO;
        for (Object step : script) {
            if (step == MOVE) faults.add(new Fault.Crash(at, at.plus(STEP), 0));
            else lines.add(new Line(at, step));
            at = at.plus(STEP);
        }
        List<Supplier<? extends Node<?>>> nodes = List.of(trial.nodes(), () -> new Patient(lines));
        var settings = trial.settings().withUntil(at).withFaults(faults).withLatency(Distribution.constant(Duration.ofMillis(5)));
        Violation wrong = Ledger.wrong(trial.run(settings, nodes).trace());
        if (wrong != null) throw wrong;
    }
}
