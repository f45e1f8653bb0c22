package distsys.exercise.spanner;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.spanner.GroupLeader;
import distsys.algo.spanner.GroupLeader.Commit;
import distsys.algo.spanner.GroupLeader.Committed;
import distsys.algo.spanner.GroupLeader.Found;
import distsys.algo.spanner.GroupLeader.ReadAt;
import distsys.algo.spanner.GroupLeader.ReadNewest;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.run.world.NodeClock;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.MessageText;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Two customers, who buy one thing after another from the leaders to be judged, and somebody who reads what there was at a time. What came
 * of it is read off the trace: a learner's node may live in another process.
 */
final class Market {

    private static final List<Integer> APART = List.of(3, 8, 8, 15);
    /** Before that the earliest time that it can be is 0, the beginning of the run, however long the clock needs. */
    private static final Duration OPENS = Duration.ofMillis(17);
    private static final Duration END = Duration.ofSeconds(2);

    /** So many events of a run without end are shown. */
    private static final int BEGINNING = 60;

    /** A line in a leader's log. */
    private static final Pattern RELEASES = Pattern.compile("releases (\\w+) with -?\\d{1,18}");

    /** A transaction. What has not happened is null; the stamps are in microseconds. */
    static final class Sale {
        final String name;
        final List<Integer> groups;
        final Event asked;
        Event answered;
        long stamp;
        /** When the coordinator could choose the timestamp. */
        Event ready;
        /** By group: when it became visible there, when its participants were asked, and what they promised. */
        final Map<Integer, Event> released = new TreeMap<>(), asks = new TreeMap<>();
        /** By participant: when the coordinator's reply arrived there. */
        final Map<Integer, Event> told = new TreeMap<>();
        final Map<Integer, Long> least = new TreeMap<>();

        Sale(String name, List<Integer> groups, Event asked) {
            this.name = name;
            this.groups = groups;
            this.asked = asked;
        }

        /** The least timestamp that it could get, as this group's leader had to think. A promise before the true time helps nobody. */
        long least(int group) {
            return least.containsKey(group) ? Math.max(least.get(group), asks.get(group).time() / 1_000) : stamp;
        }
    }

    /** What somebody heard of a group: what was there at a time or, if {@code at} is null, what is newest. */
    record Report(int group, Long at, Event asked, Event answered, List<String> found) {}

    /** Buys, and sometimes looks first what others have bought. */
    private static final class Buyer extends Node<Object> {
        record First() {}

        private final int groups, length;
        private int bought, last;

        Buyer(int groups, int length) {
            this.groups = groups;
            this.length = length;
        }

        @Override protected void start() {
            after(OPENS, new First());
        }

        private void buy() {
            String name = (id().index() == groups ? "a" : "b") + ++bought;
            List<Integer> touched = random().shuffled(IntStream.range(0, groups).boxed().toList()).subList(0, 1 + random().nextInt(groups));
            last = touched.getLast();
            send(members().get(touched.getFirst()), new Commit(name, List.copyOf(touched.subList(1, touched.size()))));
        }

        @Override protected void receive(NodeId from, Object message) {
            // A read at the very timestamp may reach a participant before the coordinator's reply does.
            if (message instanceof Committed done) send(members().get(last), new ReadAt(done.stamp()));
            if (bought == length || message instanceof Found) return;
            if (message instanceof Committed && random().nextInt(2) == 0) send(members().get(random().nextInt(groups)), new ReadNewest());
            else buy();
        }
    }

    /** Reads at times that are over, or will be soon. */
    private static final class Reporter extends Node<Object> {
        record Next() {}

        private final int groups;
        private int left;

        Reporter(int groups, int left) {
            this.groups = groups;
            this.left = left;
        }

        @Override protected void start() {
            after(OPENS, new Next());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Next)) return;
            long at = trueTime().earliest().toNanos() / 1_000 + random().nextInt(12_000);
            send(members().get(random().nextInt(groups)), new ReadAt(at));
            if (--left > 0) after(random().exponential(Duration.ofMillis(2)), new Next());
        }
    }

    final Trace trace;
    final Map<String, Sale> sales = new LinkedHashMap<>();
    final List<Report> reports = new ArrayList<>();
    /** Reads that nobody answered. */
    final List<Event> unanswered = new ArrayList<>();
    final int groups;
    /** No two clocks differ by more, and every leader knows it: 2ε. */
    final Duration apart;

    private Market(Trial<GroupLeader> trial) {
        groups = trial.size();
        apart = Duration.ofMillis(trial.draws(2).pick(APART));
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        for (int i = 0; i < groups; i++) nodes.add(trial.nodes());
        for (int i = 0; i < 2; i++) nodes.add(() -> new Buyer(groups, trial.length()));
        nodes.add(() -> new Reporter(groups, 6 * trial.length()));
        var near = Distribution.uniform(Duration.ofNanos(100_000), Duration.ofNanos(500_000));
        Settings settings = trial.settings().withUntil(END).withLatency(near).withSkew(apart);
        var outcome = trial.run(groups, settings.withFaults(extremes(settings, trial.draws(1))), nodes);
        trace = outcome.trace();
        if (outcome.ending() == Outcome.Ending.BUDGET) {
            String detail = String.format(Locale.ROOT, "After %,d events, at %s, the run was cut. Each lookAgain(…) leads to a look(), so "
                    + "look() should ask for the next one only while somebody waits. Here is how the run begins.", trace.total(),
                    Times.text(trace.end()));
            throw broken("The leaders never rest.", detail).beginning(trace, BEGINNING);
        }
        read();
    }

    /** Sets two clocks of three as fast or as slow as they may be: chance alone seldom does, and there the mistakes show. */
    private List<Fault> extremes(Settings settings, Draws draws) {
        var jumps = new ArrayList<Fault>();
        for (int i = 0; i < groups; i++) {
            int kind = draws.nextInt(3);
            if (kind == 2) continue;
            Duration shows = Duration.ofNanos(new NodeClock(settings, i).at(0)), extreme = apart.multipliedBy(kind);
            jumps.add(new Fault.ClockJump(Duration.ZERO, i, extreme.minus(shows)));
        }
        return jumps;
    }

    static Market of(Trial<GroupLeader> trial) {
        return trial.once("market", () -> new Market(trial));
    }

    private void read() {
        var asked = new LinkedHashMap<String, Event>();                 // open reads, by reader, leader and time
        for (Event e : trace.events()) {
            if (e.kind() == Kind.LOG) released(e);
            else if (e.kind() == Kind.SEND && e.from().index() >= groups) asked(e, asked);
            else if (e.kind() == Kind.DELIVER && e.to().index() >= groups) heard(e, asked);
            else if (e.kind() == Kind.DELIVER) ready(e);
        }
        unanswered.addAll(asked.values());
    }

    private void released(Event e) {
        Matcher m = RELEASES.matcher(LogLine.of(e).text());
        if (m.matches() && sales.containsKey(m.group(1))) sales.get(m.group(1)).released.put(e.node().index(), e);
    }

    private void asked(Event e, Map<String, Event> asked) {
        MessageText message = e.message();
        if (message.type().equals("Commit")) {
            var groups = new ArrayList<>(List.of(e.to().index()));
            for (String other : message.list("others")) groups.add(Integer.parseInt(other));
            sales.put(message.text("transaction"), new Sale(message.text("transaction"), groups, e));
        } else {
            asked.put(question(e.from(), e.to(), message), e);
        }
    }

    private static String question(NodeId reader, NodeId leader, MessageText message) {
        return reader + " " + leader + " " + (message.has("at") ? message.text("at") : "newest");
    }

    private void ready(Event e) {
        MessageText message = e.message();
        Sale sale = message.has("transaction") ? sales.get(message.text("transaction")) : null;
        if (sale == null) return;
        switch (message.type()) {
            case "Commit" -> sale.ready = e;
            case "Prepare" -> sale.asks.put(e.to().index(), e);
            case "Committed" -> sale.told.put(e.to().index(), e);
            case "Prepared" -> {
                sale.ready = e;
                sale.least.put(e.from().index(), message.number("stamp"));
            }
            default -> { }
        }
    }

    private void heard(Event e, Map<String, Event> asked) {
        MessageText message = e.message();
        try {
            switch (message.type()) {
                case "Committed" -> {
                    Sale sale = sales.get(message.text("transaction"));
                    long stamp = message.number("stamp");
                    if (sale == null || sale.answered != null) return;
                    sale.answered = e;
                    sale.stamp = stamp;
                }
                case "Found", "Newest" -> {
                    List<String> found = message.list("transactions").stream().filter(sales::containsKey).toList();
                    Long at = message.type().equals("Found") ? message.number("at") : null;
                    Event question = asked.remove(question(e.to(), e.from(), message));
                    if (question != null) reports.add(new Report(e.from().index(), at, question, e, found));
                }
                default -> { }
            }
        } catch (IllegalArgumentException odd) {
            // A learner may send messages of another kind under the same name. They answer nothing.
        }
    }
}
