package distsys.exercise.failover;

import static distsys.exercise.failover.Plan.CONTROLLER;
import static distsys.exercise.failover.Plan.CUSTOMER;
import static distsys.exercise.failover.Plan.ms;

import distsys.algo.failover.Controller;
import distsys.algo.failover.Customer;
import distsys.algo.failover.Server;
import distsys.exercise.failover.Plan.Outage;
import distsys.judge.grade.Trial;
import distsys.model.Node;
import distsys.run.Distribution;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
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

    final Trace trace;
    /** Each server and epoch once: a controller may repeat a promotion. */
    final List<Lead> leads = new ArrayList<>();
    final List<Outage> outages = new ArrayList<>();
    /** Acknowledged writes that the primary of the latest epoch does not have. */
    final List<String> lost = new ArrayList<>();

    private Service(Trial<Controller> trial, Weather weather) {
        var plan = new Plan(weather, trial.draws(weather.ordinal()));
        Outcome<Node<?>> outcome = run(trial, weather, plan);
        outages.addAll(plan.outages);
        Lead first = weather == Weather.SUCCESSOR ? promotions(outcome.trace()).findFirst().orElse(null) : null;
        if (first != null) {
            // That was a rehearsal. The second run counts only if it repeats the promotion, or the cut would be unfair.
            plan.isolateSuccessor(first);
            Outcome<Node<?>> second = run(trial, weather, plan);
            if (promotions(second.trace()).limit(1).anyMatch(first::isLike)) {
                outcome = second;
                outages.addAll(plan.outages.subList(outages.size(), plan.outages.size()));
            }
        }
        trace = outcome.trace();
        for (Lead lead : promotions(trace).toList()) {
            if (leads.stream().noneMatch(old -> old.epoch() == lead.epoch() && old.server() == lead.server())) leads.add(lead);
        }
        if (leads.isEmpty() || !(outcome.nodes().get(latest().server()) instanceof Server primary)) return;
        lost.addAll(((Customer) outcome.nodes().get(CUSTOMER)).confirmed());
        lost.removeAll(primary.log());
    }

    private static Outcome<Node<?>> run(Trial<Controller> trial, Weather weather, Plan plan) {
        var nodes = new ArrayList<Supplier<? extends Node<?>>>();
        nodes.add(trial.nodes());
        for (int i = 0; i < 3; i++) nodes.add(Server::new);
        nodes.add(() -> new Customer(ms(50)));
        Distribution latency = weather.isExact() ? Distribution.constant(ms(1)) : Distribution.uniform(ms(1), ms(10));
        Settings settings = trial.settings().withUntil(ms(plan.end())).withEvents(60_000).withFaults(plan.faults).withLatency(latency);
        return trial.run(trial.length() == Weather.LONGEST ? settings.withEvents(EVENTS).withKeep(3 * EVENTS, false) : settings, nodes);
    }

    private static Stream<Lead> promotions(Trace trace) {
        return trace.ofKind(Kind.LOG).stream().filter(e -> e.node().index() != CONTROLLER && LogLine.of(e).text().startsWith(LEADS))
                .map(e -> new Lead(e, Integer.parseInt(LogLine.of(e).text().substring(LEADS.length()))));
    }

    static Service of(Trial<Controller> trial, Weather weather) {
        return trial.once(weather, () -> new Service(trial, weather));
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

    /** For how long at most the controller had heard no heartbeat from this server, at any moment between these times. */
    long silence(int server, long from, long until) {
        long last = 0, longest = 0;
        for (Event e : trace.ofKind(Kind.DELIVER)) {
            if (e.time() > until) break;
            if (e.node().index() != CONTROLLER || e.from().index() != server || !e.payload().startsWith("Beat")) continue;
            if (e.time() >= from) longest = Math.max(longest, e.time() - last);
            last = e.time();
        }
        return Math.max(longest, until - last);
    }

    /** When the customer last got an acknowledgement; 0 if it never did. */
    long acknowledged() {
        return trace.ofKind(Kind.DELIVER).stream().filter(e -> e.node().index() == CUSTOMER).mapToLong(Event::time).max().orElse(0);
    }
}
