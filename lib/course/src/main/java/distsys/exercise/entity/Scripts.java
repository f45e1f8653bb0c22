package distsys.exercise.entity;

import distsys.algo.entity.Stock;
import distsys.algo.entity.Stock.Cancel;
import distsys.algo.entity.Stock.Confirm;
import distsys.algo.entity.Stock.HowMany;
import distsys.algo.entity.Stock.Reserve;
import distsys.exercise.entity.Patient.Line;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Settings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Runs that random customers never make: the ends of ranges, very many orders, and duplicates that are a year late. */
final class Scripts {

    private static final Duration GAP = Duration.ofMillis(10), YEAR = Duration.ofDays(366);
    /**
     * Orders that are refused; {@link #SOME} of them are then cancelled. A right stock may write all its orders for each new one, so with
     * a thousand it could exceed what a submission may write in one run.
     */
    private static final int SOME = 130, MANY = 260;
    /** Orders that get a piece and give it back. */
    private static final int RETURNED = 35;

    private final List<Line> lines = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();
    private final boolean moves;
    private Duration time = Duration.ZERO;

    private Scripts(boolean moves) {
        this.moves = moves;
    }

    /** Orders for everything and for too much, names that are easy to confuse, and as many orders as there are pieces. */
    static void extremes(Trial<Stock> trial) {
        var script = new Scripts(false);
        script.say(new HowMany());
        for (int pieces : List.of(Stock.PIECES + 1, 128, 257, 65_537, Integer.MAX_VALUE, Stock.PIECES)) {
            script.say(new Reserve("n1-" + pieces, pieces), new HowMany());
        }
        script.say(new Reserve("n1-1", 1), new Reserve("n1-2", Integer.MAX_VALUE), new Cancel("n1-" + Stock.PIECES), new HowMany());
        var names = new ArrayList<>(List.of("Aa-1", "BB-1", "aa-1", "Aa-10", "Aa-01", "an-order-with-a-rather-long-name-1",
                "an-order-with-a-rather-long-name-2"));
        while (names.size() <= Stock.PIECES) names.add("n2-" + names.size());
        for (String name : names) script.say(new Reserve(name, 1), new HowMany());
        for (String name : names.subList(1, Stock.PIECES)) script.say(new Confirm(name));
        script.say(new Cancel(names.getFirst()));
        for (String name : names) script.say(new Reserve(name, 1), new HowMany());
        script.judge(trial);
    }

    /** Orders in every state ask again after many others have come, and once more a year later. */
    static void remembers(Trial<Stock> trial, boolean moves) {
        var script = new Scripts(moves);
        var sold = new Reserve("old-sold", 2);
        var waiting = new Reserve("old-waiting", 1);
        var returned = new Reserve("old-returned", 1);
        var refused = new Reserve("old-refused", 5);
        var overtaken = new Reserve("old-overtaken", 1);
        Object[] old = {sold, waiting, returned, refused, overtaken, new HowMany()};
        script.say(sold, new Confirm(sold.order()), waiting, returned, new Cancel(returned.order()), new Cancel(overtaken.order()));
        // Until it is cancelled, this order makes the stock refuse others that would fit later.
        script.say(new Reserve("large-1", 15), refused);
        var crowd = new ArrayList<Reserve>();
        for (int i = 0; i < (moves ? MANY : SOME); i++) crowd.add(new Reserve("refused-" + i, 3));
        script.say(crowd.toArray());
        script.say(new Cancel("large-1"));
        script.askAgain(old, crowd);
        for (Reserve order : crowd.subList(0, SOME)) script.say(new Cancel(order.order()));
        for (int i = 0; i < RETURNED; i++) {
            crowd.add(new Reserve("returned-" + i, 1));
            script.say(crowd.getLast(), new Cancel(crowd.getLast().order()));
        }
        script.askAgain(old, crowd);
        script.time = script.time.plus(YEAR);
        // A stock that forgets may do so only when it next writes.
        script.say(new Reserve("new-1", 1), new Cancel("new-1"));
        script.askAgain(old, crowd);
        script.say(new Confirm(sold.order()), new Cancel(returned.order()), new Confirm(waiting.order()), new HowMany());
        script.judge(trial);
    }

    private void askAgain(Object[] old, List<Reserve> crowd) {
        if (moves) {
            faults.add(new Fault.Crash(time, time.plus(Market.AWAY), 0));
            time = time.plus(Market.AWAY).plus(GAP);
        }
        say(old);
        for (int i = 0; i < crowd.size(); i += 9) say(crowd.get(i));
    }

    private void say(Object... messages) {
        for (Object message : messages) {
            lines.add(new Line(time, message));
            time = time.plus(GAP);
        }
    }

    private void judge(Trial<Stock> trial) {
        // Without the nodes' fields: they are large here, and would be read again after each event.
        var settings = trial.settings().withKeep(Settings.KEEP, false).withEvents(Settings.KEEP).withUntil(time).withFaults(faults)
                .withLatency(Distribution.constant(Duration.ofMillis(1)));
        List<Supplier<? extends Node<?>>> nodes = List.of(trial.nodes(), () -> new Patient(lines));
        Violation wrong = Ledger.wrong(trial.run(settings, nodes).trace());
        if (wrong != null) throw wrong;
    }
}
