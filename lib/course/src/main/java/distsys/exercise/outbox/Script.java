package distsys.exercise.outbox;

import static java.time.Duration.ofMillis;

import distsys.algo.outbox.Store;
import distsys.algo.outbox.Store.Sale;
import distsys.judge.grade.Trial;
import distsys.model.Keyed;
import distsys.run.Fault;
import distsys.run.MessageName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** The sales and faults of one run. Their times are fixed in advance, so that a crash can be aimed at the handler of a sale. */
final class Script {

    static final int SHOP = 0, INDEX = 1;
    static final List<String> ITEMS = List.of("lamp", "desk", "lampshade");

    private static final int MOST_SALES = 300, MINUTE = 60_000;

    record Step(Duration at, Sale sale) {}

    final List<Step> steps = new ArrayList<>();
    final List<Fault> faults = new ArrayList<>();
    /** In ms: when the next sale is sent, and when the last fault has had its effect. */
    private int now = 10, quiet;
    /** In ms: how far the shop's clock has been set back. */
    private int behind;

    private Script() {}

    static Script drawn(Trial<Store> trial) {
        Keyed draws = trial.draws(1);
        if (trial.draws(2).chance(0.15)) return overtaken(draws);
        var script = new Script();
        int items = 1 + draws.nextInt(ITEMS.size());
        double crashes = draws.pick(List.of(0.0, 0.3, 0.6)), trouble = draws.pick(List.of(0.0, 0.3, 0.6));
        int[] backAt = new int[2];
        Sale last = null;
        for (long id : draws.shuffled(LongStream.rangeClosed(1, trial.length() + 2).boxed().toList()).subList(0, trial.length())) {
            int victim = draws.nextInt(2);
            if (draws.chance(crashes) && backAt[victim] < script.now) backAt[victim] = script.crash(victim, draws);
            if (draws.chance(trouble)) script.disturbLink(draws);
            if (draws.chance(0.05)) script.setClockBack();
            // Two sales may differ in nothing but their IDs.
            last = last != null && draws.chance(0.15) ? new Sale(id, last.item(), last.pieces(), last.price())
                    : new Sale(id, ITEMS.get(draws.nextInt(items)), 1 + draws.nextInt(9), 10 + draws.nextInt(90));
            int pause = draws.pick(List.of(3, 30, 130, 250));
            if (draws.chance(trouble)) script.loseSome(pause);
            script.sell(last, pause);
        }
        if (draws.chance(0.3)) script.duplicate("Sold", 1 + draws.nextInt(trial.length()), script.now + 500);
        if (draws.chance(0.3)) script.duplicate("Ack", 1 + draws.nextInt(trial.length()), draws.nextInt(script.now));
        if (crashes > 0) script.restartBoth(Math.max(script.now, script.quiet) + 200);
        return script;
    }

    /**
     * The third event overtakes the second, and the index crashes before the second comes again. The third repeats the price of the first,
     * after which the idle shop may have restarted. Random faults seldom do any of this.
     */
    private static Script overtaken(Keyed draws) {
        var script = new Script();
        int effects = draws.nextInt(4);
        script.faults.add(new Fault.LoseOne(new MessageName("Sold", SHOP, INDEX, 2)));
        if (draws.chance(0.4)) script.add(new Fault.Crash(ofMillis(450), ofMillis(500), SHOP));
        if (effects > 0) script.add(new Fault.CrashInside(ofMillis(501), ofMillis(650), INDEX, effects));
        else script.add(new Fault.Crash(ofMillis(draws.pick(List.of(520, 610))), ofMillis(650), INDEX));
        script.sell(new Sale(1, "lamp", 4, 12), 500);
        script.sell(new Sale(2, "lamp", 1, 10), 3);
        script.sell(new Sale(3, "lamp", 2, 12), 1_000);
        return script;
    }

    /** An Ack is lost, and each store is down for a minute in turn. With so few sales, the deadline leaves a relay no time to doze. */
    static Script outages() {
        var script = new Script();
        script.add(new Fault.Cut(ofMillis(1), ofMillis(MINUTE), List.of(INDEX), List.of(SHOP), true));
        script.add(new Fault.Crash(ofMillis(250), ofMillis(MINUTE), SHOP));
        script.add(new Fault.Crash(ofMillis(MINUTE), ofMillis(2 * MINUTE), INDEX));
        script.sell(new Sale(2, "lamp", 1, 10), MINUTE);
        script.sell(new Sale(1, "desk", 2, 80), 10);
        return script;
    }

    /** Reaches the limits of the text: a long outage, the most sales, and the latest duplicates. */
    static Script longest() {
        var script = new Script();
        script.add(new Fault.Crash(ofMillis(1), ofMillis(MINUTE), INDEX));
        script.sell(new Sale(7, "desk", 2, 80), 10);
        script.sell(new Sale(5, "desk", 1, 70), MINUTE + 1_000);
        for (int i = 2; i < MOST_SALES; i++) {
            // These IDs are all the same when they are cut down to an int.
            script.sell(new Sale((long) (MOST_SALES - i) << Integer.SIZE, i % 3 == 0 ? "lamp" : "lampshade", 1 + i % 7, 10 + i % 89), 20);
        }
        script.add(new Fault.Lag(ofMillis(MINUTE - 200), ofMillis(MINUTE), List.of(SHOP), List.of(INDEX), ofMillis(MINUTE)));
        script.restartBoth(script.now + 1_000);
        return script;
    }

    /** The shop restarts before its first poll, and its first event is lost. Nothing arrives twice or out of order. */
    static Script lostEvent() {
        var script = new Script();
        script.add(new Fault.Crash(ofMillis(50), ofMillis(80), SHOP));
        script.faults.add(new Fault.LoseOne(new MessageName("Sold", SHOP, INDEX, 1)));
        script.sell(new Sale(2, "lamp", 1, 10), 500);
        script.sell(new Sale(1, "desk", 2, 80), 10);
        return script;
    }

    /** The first Ack is lost, and the index restarts before the next poll. A second sale differs only in its lower ID. */
    static Script lostAck() {
        var script = new Script();
        script.faults.add(new Fault.LoseOne(new MessageName("Ack", INDEX, SHOP, 1)));
        script.add(new Fault.Crash(ofMillis(140), ofMillis(170), INDEX));
        script.sell(new Sale(2, "lamp", 1, 10), 500);
        script.sell(new Sale(1, "lamp", 1, 10), 10);
        return script;
    }

    /** Two sales of one item share a poll. The first or second event is lost, so the other overtakes it. */
    static Script reordered(int lost) {
        var script = new Script();
        script.faults.add(new Fault.LoseOne(new MessageName("Sold", SHOP, INDEX, lost)));
        script.sell(new Sale(2, "lamp", 1, 10), 30);
        script.sell(new Sale(1, "lamp", 2, 12), 10);
        return script;
    }

    /** By then the stores must agree. */
    Duration deadline() {
        return ofMillis(Math.max(now, quiet) + 1_000 + 200L * steps.size());
    }

    private void sell(Sale sale, int pause) {
        steps.add(new Step(ofMillis(now), sale));
        now += pause;
    }

    /** Returns when the node is back. The longer span includes a poll and what follows from it. */
    private int crash(int node, Keyed draws) {
        int back = now + (node == SHOP && draws.chance(0.6) ? 2 : 120);
        add(draws.chance(0.15) ? new Fault.Crash(ofMillis(now).plusNanos(1_500_000), ofMillis(back), node)
                : new Fault.CrashInside(ofMillis(now), ofMillis(back), node, draws.nextInt(draws.chance(0.7) ? 3 : 7)));
        return back;
    }

    private void disturbLink(Keyed draws) {
        int sender = draws.chance(0.6) ? SHOP : INDEX, until = now + draws.pick(List.of(2, 110, 300)), delay = 50 + draws.nextInt(600);
        List<Integer> from = List.of(sender), to = List.of(1 - sender);
        add(draws.chance(0.5) ? new Fault.Cut(ofMillis(now), ofMillis(until), from, to, true)
                : new Fault.Lag(ofMillis(now), ofMillis(until), from, to, ofMillis(delay)));
    }

    /** Unlike a cut, this separates the events of one poll. It spares the instants at which sales are sent. */
    private void loseSome(int pause) {
        add(new Fault.Weather(ofMillis(now).plusNanos(500_000), ofMillis(now + pause - 1), 0.4, 0.2, Duration.ZERO));
    }

    /** By half of what it shows, because a clock cannot go below zero. */
    private void setClockBack() {
        int jump = (now - behind) / 2;
        behind += jump;
        faults.add(new Fault.ClockJump(ofMillis(now), SHOP, ofMillis(-jump)));
    }

    private void duplicate(String type, int nth, int after) {
        int sender = type.equals("Sold") ? SHOP : INDEX;
        faults.add(new Fault.DuplicateOne(new MessageName(type, sender, 1 - sender, nth), ofMillis(after)));
    }

    private void restartBoth(int at) {
        add(new Fault.Crash(ofMillis(at), ofMillis(at + 10), SHOP));
        add(new Fault.Crash(ofMillis(at), ofMillis(at + 10), INDEX));
    }

    private void add(Fault fault) {
        faults.add(fault);
        Duration over = fault instanceof Fault.Lag lag ? lag.until().plus(lag.by()) : fault.until();
        quiet = Math.max(quiet, (int) over.toMillis());
    }
}
