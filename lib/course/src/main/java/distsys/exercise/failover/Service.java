package distsys.exercise.failover;

import static distsys.exercise.failover.Plan.CONTROLLER;
import static distsys.exercise.failover.Plan.CUSTOMER;
import static distsys.exercise.failover.Plan.ms;
import static distsys.run.FaultModel.Failure.DELAY;
import static distsys.run.FaultModel.Failure.LOSS;

import distsys.algo.failover.Controller;
import distsys.algo.failover.Customer;
import distsys.algo.failover.Server;
import distsys.exercise.Find;
import distsys.exercise.failover.Plan.Outage;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Fault;
import distsys.run.FaultModel;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Three servers under a controller of the learner's class, and a customer who writes all the time. */
final class Service {

    /** A server became the primary. */
    record Lead(Event event, int epoch) {
        int server() {
            return event.node().index();
        }

        boolean isLike(Lead other) {
            return server() == other.server() && event.time() == other.event.time();
        }
    }

    private static final String LEADS = "leads epoch ";
    /** Enough for the longest run, even if the controller sends fences after every heartbeat. */
    private static final int EVENTS = 200_000;
    /** In milliseconds. Such replies leave time to finish a failover within a second. */
    static final int SLOWEST_REPLY = 800;

    private static final Distribution LATENCY = Distribution.uniform(ms(1), ms(10));
    /** After the search's last fault: by then any failover that it causes has begun, and by then the service must be back. */
    static final Duration SETTLED = Controller.PATIENCE.plus(ms(100)), RECOVERY = ms(3_000);

    final Trace trace;
    /** When the search's last fault ended; null in a scripted run. */
    Duration healed;
    /** A sentence for a report, after a space; empty unless replies stay slow even after the faults. */
    String slowReplies = "";
    /** Each server and epoch once: a controller may repeat a promotion. */
    final List<Lead> leads = new ArrayList<>();
    final List<Outage> outages;
    /** Acknowledged writes that the primary of the latest epoch does not have. */
    final List<String> lost = new ArrayList<>();
    /** The fences and promotions that the controller sent, and the heartbeats that it received. */
    final List<Event> orders, beats;

    private Service(Outcome<Node<?>> outcome, List<Outage> outages) {
        this.outages = outages;
        trace = outcome.trace();
        orders = atController(Kind.SEND).filter(e -> e.type().equals("Fence") || e.type().equals("Promote")).toList();
        beats = atController(Kind.DELIVER).filter(e -> e.type().equals("Beat")).toList();
        for (Lead lead : promotions(trace).toList()) {
            if (leads.stream().noneMatch(old -> old.epoch() == lead.epoch() && old.server() == lead.server())) leads.add(lead);
        }
        if (leads.isEmpty() || !(outcome.nodes().get(latest().server()) instanceof Server primary)) return;
        lost.addAll(((Customer) outcome.nodes().get(CUSTOMER)).confirmed());
        lost.removeAll(primary.log());
        // A chatty answer can overflow the trace. A write beyond its end may belong to an epoch whose promotion it does not show either.
        for (Node<?> node : outcome.nodes()) {
            if (!(node instanceof Server server) || server.epoch() <= latest().epoch()) continue;
            lost.removeIf(write -> server.log().contains(write) && acknowledgement(write) == null);
        }
    }

    private static Service in(Trial<Controller> trial, Weather weather) {
        var plan = new Plan(weather, trial.draws(weather.ordinal()));
        Outcome<Node<?>> outcome = run(trial, weather, plan);
        var planned = List.copyOf(plan.outages);
        Lead first = weather == Weather.SUCCESSOR ? promotions(outcome.trace()).findFirst().orElse(null) : null;
        if (first == null) return new Service(outcome, planned);
        // That was a rehearsal. The second run counts only if it repeats the promotion, or the cut would be unfair.
        plan.isolateSuccessor(first);
        Outcome<Node<?>> second = run(trial, weather, plan);
        boolean isRepeated = promotions(second.trace()).limit(1).anyMatch(first::isLike);
        return isRepeated ? new Service(second, plan.outages) : new Service(outcome, planned);
    }

    /** A run of the fault search. The servers have no disks, so instead of crashing they are cut off. */
    static Service searched(Trial<Controller> trial) {
        boolean[] isFailingOver = {false}, isServed = {false};
        FaultModel model = FaultModel.among(CUSTOMER).only(LOSS, DELAY).timingOutAfter(SETTLED).recoveringWithin(RECOVERY);
        trial.underFaults(model).endingWhen(Kind.SEND, e -> {
            if (e.node().index() == CONTROLLER) isFailingOver[0] = e.type().equals("Fence");
            boolean isSettled = !isFailingOver[0] && e.time() > trial.healed().plus(SETTLED).toNanos();
            if (e.to().index() == CUSTOMER) isServed[0] = isSettled;
            return isSettled && isServed[0] && e.node().index() == CUSTOMER;        // by its next write, the reply has arrived
        });
        Draws draws = trial.draws(0);
        Duration every = ms(draws.pick(List.of(50, 100, 150)));
        Duration delay = draws.chance(0.15) ? ms(SLOWEST_REPLY - draws.nextInt(SLOWEST_REPLY - 50)) : null;
        Settings settings = trial.settings().withLatency(LATENCY);
        if (delay != null) settings = settings.withFaults(List.of(new Fault.Late(Duration.ZERO, null, "Fenced", delay)));
        var run = new Service(trial.run(settings, nodes(trial, every)), List.of());
        if (delay != null) run.slowReplies = " Throughout this run, each reply to a fence was " + Times.text(delay) + " late.";
        run.healed = trial.healed();
        return run;
    }

    /** The text does not say that a promotion can be lost or late. */
    boolean deliversPromotions() {
        var arrivals = new HashMap<Long, Long>();
        Find.all(trace, e -> e.kind() == Kind.DELIVER && e.from().index() == CONTROLLER).forEach(e -> arrivals.put(e.cause(), e.time()));
        long longest = ms(10).toNanos();
        return orders.stream().filter(order -> order.type().equals("Promote") && order.time() + longest < trace.end())
                .allMatch(order -> arrivals.getOrDefault(order.seq(), Long.MAX_VALUE) <= order.time() + longest);
    }

    private static List<Supplier<? extends Node<?>>> nodes(Trial<Controller> trial, Duration betweenWrites) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(trial.nodes());
        for (int i = 0; i < 3; i++) nodes.add(Server::new);
        nodes.add(() -> new Customer(betweenWrites));
        return nodes;
    }

    private static Outcome<Node<?>> run(Trial<Controller> trial, Weather weather, Plan plan) {
        List<Supplier<? extends Node<?>>> nodes = nodes(trial, ms(50));
        Distribution latency = weather.isExact() ? Distribution.constant(ms(1)) : LATENCY;
        Settings settings = trial.settings().withUntil(ms(plan.end())).withEvents(60_000).withFaults(plan.faults).withLatency(latency)
                .withStrict(false);
        return trial.run(trial.length() == Weather.LONGEST ? settings.withEvents(EVENTS).withKeep(3 * EVENTS, false) : settings, nodes);
    }

    Stream<Event> atController(Kind kind) {
        return Find.all(trace, e -> e.kind() == kind && e.node().index() == CONTROLLER).stream();
    }

    private static Stream<Lead> promotions(Trace trace) {
        return trace.ofKind(Kind.LOG).stream().filter(e -> e.node().index() != CONTROLLER && LogLine.of(e).text().startsWith(LEADS))
                .map(e -> new Lead(e, Integer.parseInt(LogLine.of(e).text().substring(LEADS.length()))));
    }

    static Service of(Trial<Controller> trial, Weather weather) {
        return trial.once(weather, () -> in(trial, weather));
    }

    // ------------------------------------------------------------------ what came of it

    /** The promotion with the highest epoch; there must be one. */
    Lead latest() {
        return Collections.max(leads, Comparator.comparing(Lead::epoch));
    }

    /** The last promotion before this time; null if n1 still has its first epoch. */
    Lead before(long nanos) {
        return leads.stream().filter(lead -> lead.event().time() < nanos).reduce((_, later) -> later).orElse(null);
    }

    /** When the controller first sent a fence or a promotion for an epoch after this one; there must be such a message. */
    Event firstOrderAfter(int epoch) {
        return orders.stream().filter(order -> epoch(order) > epoch).findFirst().orElseThrow();
    }

    /** When the controller first sent this promotion. */
    long ordered(Lead lead) {
        return orders.stream().filter(order -> order.type().equals("Promote") && order.to().index() == lead.server()
                && epoch(order) == lead.epoch()).findFirst().orElseThrow().time();
    }

    static int epoch(Event orderOrReply) {
        return (int) orderOrReply.message().number("epoch");
    }

    /** The replies to fences that the controller had received by this time. */
    List<Event> repliesBy(long nanos) {
        return atController(Kind.DELIVER).filter(e -> e.type().equals("Fenced") && e.time() <= nanos).toList();
    }

    /** The longest time for which the controller heard no heartbeat from this server, counting only what lies between these times. */
    long silence(int server, long from, long until) {
        long last = from, longest = 0;
        for (Event beat : beats) {
            if (beat.time() > until) break;
            if (beat.time() < from || beat.from().index() != server) continue;
            longest = Math.max(longest, beat.time() - last);
            last = beat.time();
        }
        return Math.max(longest, until - last);
    }

    /** The first of so many looks in a row, between these times, with no heartbeat of this server among them; null if there is none. */
    Event silentSince(int server, long from, long until, int looks) {
        var inRow = new ArrayList<Event>();
        for (Event e : Find.all(trace,
                e -> e.time() > from && e.time() <= until && e.kind().runsHandler() && e.node().index() == CONTROLLER)) {
            if (e.kind() == Kind.DELIVER && e.from().index() == server && e.type().equals("Beat")) inRow.clear();
            if (e.kind() == Kind.FIRE && e.type().equals("Tick")) inRow.add(e);
            if (inRow.size() == looks) return inRow.getFirst();
        }
        return null;
    }

    /** The event with which a primary acknowledged this write; null if the trace does not have it. */
    Event acknowledgement(String write) {
        return trace.ofKind(Kind.SEND).stream().filter(e -> e.type().equals("Done") && mentions(e, write)).findFirst().orElse(null);
    }

    /**
     * The first primary of a later epoch that lacks this lost write, whose acknowledgement must be in the trace. A new primary ships its
     * log immediately, and a trace never shortens a message.
     */
    Lead firstWithout(String write) {
        Event done = acknowledgement(write);
        int epoch = leads.stream().filter(lead -> lead.event().node().equals(done.node()) && lead.event().seq() < done.seq())
                .mapToInt(Lead::epoch).max().orElse(1);
        return leads.stream().filter(lead -> lead.epoch() > epoch && trace.has(lead.event().seq() + 1)
                && !mentions(trace.event(lead.event().seq() + 1), write)).findFirst().orElseGet(this::latest);
    }

    static boolean mentions(Event send, String write) {
        return send.payload().contains('"' + write + '"');
    }

    /** When the customer last got an acknowledgement; 0 if it never did. */
    long acknowledged() {
        return Find.all(trace, e -> e.kind() == Kind.DELIVER && e.node().index() == CUSTOMER).stream()
                .mapToLong(Event::time).max().orElse(0);
    }
}
