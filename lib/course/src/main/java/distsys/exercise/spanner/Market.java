package distsys.exercise.spanner;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.spanner.GroupLeader;
import distsys.algo.spanner.GroupLeader.Commit;
import distsys.algo.spanner.GroupLeader.Committed;
import distsys.algo.spanner.GroupLeader.Found;
import distsys.algo.spanner.GroupLeader.ReadAt;
import distsys.algo.spanner.GroupLeader.ReadNewest;
import distsys.exercise.EarlierRule;
import distsys.exercise.Interview.Question;
import distsys.exercise.spanner.Day.Traffic;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.FaultModel.Failure;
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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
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

    /** So many events of a run without end are shown. */
    private static final int BEGINNING = 60;
    private static final int BUYERS = 2;

    /** A line in a leader's log. */
    static final Pattern RELEASES = Pattern.compile("releases (\\w+) with -?\\d{1,18}");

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
    }

    /** What somebody heard of a group: what was there at a time or, if {@code at} is null, what is newest. */
    record Report(int group, Long at, Event asked, Event answered, List<String> found) {}

    /** Buys, and sometimes looks first what others have bought. */
    private static final class Buyer extends Node<Object> {
        record First() {}

        private final int groups, widest, length;
        private final Duration opens;
        private final boolean readsBack;
        private int bought, last;

        Buyer(Day day) {
            groups = day.groups;
            widest = day.isLocal ? 1 : groups;
            length = day.purchases;
            readsBack = day.reads > 0;
            opens = day.opens;
        }

        @Override protected void start() {
            after(opens, new First());
        }

        private void buy() {
            String name = (id().index() == groups ? "a" : "b") + ++bought;
            List<Integer> touched = random().shuffled(IntStream.range(0, groups).boxed().toList()).subList(0, 1 + random().nextInt(widest));
            last = touched.getLast();
            send(members().get(touched.getFirst()), new Commit(name, List.copyOf(touched.subList(1, touched.size()))));
        }

        @Override protected void receive(NodeId from, Object message) {
            // A read at the very timestamp may reach a participant before the coordinator's reply does.
            if (readsBack && message instanceof Committed done) send(members().get(last), new ReadAt(done.stamp()));
            if (bought == length || message instanceof Found) return;
            if (message instanceof Committed && random().nextInt(2) == 0) send(members().get(random().nextInt(groups)), new ReadNewest());
            else buy();
        }
    }

    /** Reads at times that are over, or will be soon. */
    private static final class Reporter extends Node<Object> {
        record Next() {}

        private final int groups, horizon;
        private final Duration opens;
        private int left;

        Reporter(Day day) {
            groups = day.groups;
            opens = day.opens;
            horizon = day.horizon;
            left = day.reads;
        }

        @Override protected void start() {
            after(opens, new Next());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (!(message instanceof Next)) return;
            long at = trueTime().earliest().toNanos() / 1_000 + random().nextInt(horizon);
            send(members().get(random().nextInt(groups)), new ReadAt(at));
            if (--left > 0) after(random().exponential(Duration.ofNanos(horizon * 1_000L / 6)), new Next());
        }
    }

    /** Sends what is on its list, each request at its time. */
    private static final class Scripted extends Node<Object> {
        record Due(int which) {}

        private final List<Question> script;

        Scripted(Day day) {
            script = List.copyOf(day.script);
        }

        @Override protected void start() {
            for (int i = 0; i < script.size(); i++) after(script.get(i).at(), new Due(i));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Due(int which)) send(members().get(script.get(which).node()), script.get(which).said());
        }
    }

    final Trace trace;
    /** False if the run was cut short, so that a request without an answer proves nothing. */
    final boolean isComplete;
    final Map<String, Sale> sales = new LinkedHashMap<>();
    final List<Report> reports = new ArrayList<>();
    /** Reads that nobody answered. */
    final List<Event> unanswered = new ArrayList<>();
    final int groups;
    /** No two clocks differ by more, and every leader knows it: 2ε. */
    final Duration apart;
    private final Traffic traffic;
    private boolean keepsTime = true;

    private Market(Trial<GroupLeader> trial, Traffic traffic, Day day) {
        this.traffic = traffic;
        groups = day.groups;
        apart = day.apart;
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        for (int i = 0; i < groups; i++) nodes.add(trial.nodes());
        for (int i = 0; i < BUYERS; i++) nodes.add(() -> new Buyer(day));
        if (day.reads > 0) nodes.add(() -> new Reporter(day));
        if (!day.script.isEmpty()) nodes.add(() -> new Scripted(day));
        Settings settings = day.settings(trial.settings());
        var outcome = trial.run(groups, settings.withFaults(extremes(settings, trial.draws(1))).withMore(day.faults), nodes);
        trace = outcome.trace();
        isComplete = outcome.ending() != Outcome.Ending.BUDGET && !trace.isCutOff();
        if (outcome.ending() == Outcome.Ending.BUDGET && day.isOrdinary) {
            String detail = String.format(Locale.ROOT, "After %,d events, at %s, the run was cut. Each lookAgain(…) leads to a look(), so "
                    + "look() should ask for the next one only while somebody waits. Here is how the run begins.", trace.total(),
                    Times.text(trace.end()));
            throw broken("leaders-never-rest", "The leaders never rest.", detail).beginning(trace, BEGINNING);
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
        return of(trial, Traffic.ALL);
    }

    static Market of(Trial<GroupLeader> trial, Traffic traffic) {
        return trial.once(traffic, () -> new Market(trial, traffic, new Day(trial, traffic)));
    }

    /** A run of the fault search. Messages may be late by any time; the task has no other faults. */
    static Market searched(Trial<GroupLeader> trial) {
        Draws draws = trial.draws(3);
        var day = new Day(draws);
        // The buyers come after the leaders, and the reporter comes last.
        int hit = draws.chance(0.6) ? day.groups : day.groups + BUYERS + 1;
        // In a longer outage the search would make timers late, which the task rules out.
        trial.underFaults(FaultModel.among(hit).only(Failure.DELAY).lastingAtMost(Duration.ofMinutes(1)).recoveringWithin(Day.END));
        var market = new Market(trial, Traffic.ALL, day);
        // The shrinker tries other seeds, which the jumps of the clocks do not fit.
        market.keepsTime = market.trace.settings().get("seed").equals(Long.toString(trial.seed()));
        return market;
    }

    /** Whether each clock kept to its bound, as the task promises. */
    boolean keepsTime() {
        return keepsTime;
    }

    /** Empty before the third stage, which is the only one with all kinds of traffic. */
    String earlierRule(int statedIn, String rule) {
        return traffic == Traffic.ALL ? EarlierRule.note(3, statedIn, rule) : "";
    }

    /**
     * The least timestamp (µs) that this group's leader had to expect for the sale. A promise excuses a waiting read only if it is at
     * least the true time or, which is all that §4.2.1 of the paper asks, above the timestamps that the leader has assigned.
     */
    long least(Sale sale, int group) {
        if (!sale.least.containsKey(group)) return sale.stamp;
        Event asked = sale.asks.get(group);
        long promise = sale.least.get(group), trueTime = asked.time() / 1_000;
        return promise >= trueTime || promise > assignedBefore(asked, group) ? promise : trueTime;
    }

    /** The largest timestamp or promise (µs) that this group's leader had chosen before the event; -1 if there is none. */
    private long assignedBefore(Event event, int group) {
        long largest = -1;
        for (Sale sale : sales.values()) {
            boolean coordinated = sale.groups.getFirst() == group && sale.answered != null && sale.ready.seq() < event.seq();
            if (coordinated) largest = Math.max(largest, sale.stamp);
            boolean promised = sale.least.containsKey(group) && sale.asks.get(group).seq() < event.seq();
            if (promised) largest = Math.max(largest, sale.least.get(group));
        }
        return largest;
    }

    /** The largest time (µs) of a read that any leader had answered before the event. Promises carry it from group to group. */
    long readBefore(Event event) {
        return reports.stream().filter(report -> report.at() != null && report.answered().cause() < event.seq()).mapToLong(Report::at)
                .max().orElse(0);
    }

    private void read() {
        var asked = new LinkedHashMap<String, Deque<Event>>();          // open reads, by reader, leader and time
        for (Event e : trace.events()) {
            if (e.kind() == Kind.LOG) released(e);
            else if (e.kind() == Kind.SEND && e.from().index() >= groups) asked(e, asked);
            else if (e.kind() == Kind.DELIVER && e.to().index() >= groups) heard(e, asked);
            else if (e.kind() == Kind.DELIVER) ready(e);
        }
        asked.values().forEach(unanswered::addAll);
    }

    private void released(Event e) {
        Matcher m = RELEASES.matcher(LogLine.of(e).text());
        if (m.matches() && sales.containsKey(m.group(1))) sales.get(m.group(1)).released.put(e.node().index(), e);
    }

    private void asked(Event e, Map<String, Deque<Event>> asked) {
        MessageText message = e.message();
        if (message.type().equals("Commit")) {
            var groups = new ArrayList<>(List.of(e.to().index()));
            for (String other : message.list("others")) groups.add(Integer.parseInt(other));
            sales.put(message.text("transaction"), new Sale(message.text("transaction"), groups, e));
        } else {
            asked.computeIfAbsent(question(e.from(), e.to(), message), _ -> new ArrayDeque<>()).add(e);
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

    private void heard(Event e, Map<String, Deque<Event>> asked) {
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
                    Event question = asked.getOrDefault(question(e.to(), e.from(), message), new ArrayDeque<>()).poll();
                    if (question != null) reports.add(new Report(e.from().index(), at, question, e, found));
                }
                default -> { }
            }
        } catch (IllegalArgumentException odd) {
            // A learner may send messages of another kind under the same name. They answer nothing.
        }
    }
}
