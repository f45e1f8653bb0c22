package distsys.exercise.routing;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.routing.Picker;
import distsys.algo.routing.Picker.Loads;
import distsys.model.Keyed;
import distsys.see.Chart;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One run of a scenario. A server works in order of arrival, so a request's fate is known when it is sent, and no simulator is needed.
 * Times are in milliseconds.
 */
final class Site {

    static final int SERVERS = 10, END_MS = 8_000, TIMEOUT_MS = 1_000;
    private static final int PER_SECOND = 300, SERVICE_MS = 20, SLOWDOWN = 10, BACKLOG = 6, BIN_MS = 500;

    enum Ending { SUCCEEDED, FAILED, TIMED_OUT }

    record Request(int balancer, int server, double sent, double took, Ending ending) {
        double ends() {
            return sent + took;
        }

        boolean succeeded() {
            return ending == Ending.SUCCEEDED;
        }
    }

    /** The server that differs from the others, if the scenario has one. */
    final int odd;
    /** In the order in which they were sent. */
    final List<Request> requests = new ArrayList<>();

    private final Scenario scenario;
    private final Keyed draws;
    private final List<Picker> pickers;
    /** For each server, when the requests in its queue will be done. */
    private final List<Deque<Double>> queues = Stream.<Deque<Double>>generate(ArrayDeque::new).limit(SERVERS).toList();
    private final Queue<Request> open = new PriorityQueue<>(Comparator.comparingDouble(Request::ends));
    private double end = END_MS;

    /** @param picker makes a balancer from a seed */
    Site(Scenario scenario, Keyed draws, LongFunction<Picker> picker) {
        this.scenario = scenario;
        this.draws = draws;
        odd = draws.nextInt(SERVERS);
        pickers = Stream.generate(() -> picker.apply(draws.nextLong())).limit(scenario.balancers).toList();
        if (scenario == Scenario.STALE) addBacklog();
        Loads loads = measure(0);
        double gap = 1_000.0 / PER_SECOND;
        for (double now = exponential(gap); now < end; now += exponential(gap)) {
            while (loads.at() + scenario.refreshMs <= now) loads = measure(loads.at() + scenario.refreshMs);
            endRequests(now);
            send(now, loads);
        }
    }

    long count(Predicate<Request> test) {
        return requests.stream().filter(test).count();
    }

    double percent(Predicate<Request> test) {
        return 100.0 * count(test) / requests.size();
    }

    /** If several servers were idle, random ties would hide a herd. */
    private void addBacklog() {
        for (int server = 0; server < SERVERS; server++) {
            if (server == odd) continue;
            for (int i = 0; i < BACKLOG; i++) enqueue(server, 0);
        }
    }

    private Loads measure(long at) {
        for (Deque<Double> queue : queues) queue.removeIf(done -> done <= at);
        return new Loads(at, queues.stream().map(Deque::size).toList());
    }

    private void send(double now, Loads loads) {
        int balancer = draws.nextInt(pickers.size()), server = pickers.get(balancer).pick((long) now, loads);
        if (server < 0 || server >= SERVERS) {
            throw broken("no-such-server", "There is no such server.", "At " + (long) now + " ms, pick returned " + server
                    + ". It must return a number from 0 to " + (SERVERS - 1) + ", even if every server seems to be broken.");
        }
        Request request;
        if (server == odd && scenario.isBroken(now)) {
            request = new Request(balancer, server, now, 0, Ending.FAILED);
        } else {
            double took = server == odd && scenario.isSilent(now) ? Double.POSITIVE_INFINITY : enqueue(server, now) - now;
            Ending response = draws.chance(scenario.errorRate(now, server == odd)) ? Ending.FAILED : Ending.SUCCEEDED;
            request = new Request(balancer, server, now, Math.min(took, TIMEOUT_MS), took > TIMEOUT_MS ? Ending.TIMED_OUT : response);
        }
        requests.add(request);
        open.add(request);
        if (scenario == Scenario.COLD && server == odd && now >= Scenario.REPAIR_MS) end = Math.min(end, now + Scenario.COLD_MS);
    }

    /** Returns the time at which the server will be done with one more request. */
    private double enqueue(int server, double now) {
        Deque<Double> queue = queues.get(server);
        double begins = queue.isEmpty() ? now : Math.max(now, queue.getLast());
        queue.add(begins + exponential(SERVICE_MS) * (scenario == Scenario.SLOW && server == odd ? SLOWDOWN : 1));
        return queue.getLast();
    }

    private void endRequests(double until) {
        while (!open.isEmpty() && open.peek().ends() <= until) {
            Request request = open.remove();
            Picker picker = pickers.get(request.balancer());
            long now = (long) request.ends();
            switch (request.ending()) {
                case SUCCEEDED -> picker.succeeded(now, request.server(), now - (long) request.sent());
                case FAILED -> picker.failed(now, request.server());
                case TIMED_OUT -> picker.timedOut(now, request.server());
            }
        }
    }

    private double exponential(double mean) {
        return -mean * StrictMath.log(1 - draws.nextDouble());
    }

    /** The odd server's traffic over time, beside that of an average other server. */
    Chart picture() {
        int bins = (int) (end / BIN_MS);        // the last one includes any remainder
        double[] edges = IntStream.rangeClosed(0, bins).mapToDouble(i -> (i == bins ? end : i * BIN_MS) / 1_000).toArray();
        double[] toOdd = new double[bins], toOthers = new double[bins];
        for (Request request : requests) {
            int bin = Math.min((int) (request.sent() / BIN_MS), bins - 1);
            double rate = 1 / (edges[bin + 1] - edges[bin]);
            if (request.server() == odd) toOdd[bin] += rate;
            else toOthers[bin] += rate / (SERVERS - 1);
        }
        return Chart.of("Where your balancer sent the requests").subtitle("server " + odd + " " + scenario.oddity())
                .x("time (s)").y("requests per second").yFrom(0)
                .steps("average of the others", edges, toOthers).steps("server " + odd, edges, toOdd);
    }
}
