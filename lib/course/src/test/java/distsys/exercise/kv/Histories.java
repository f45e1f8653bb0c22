package distsys.exercise.kv;

import static distsys.Lab.cluster;

import distsys.Run;
import distsys.exercise.kv.Customer.Errand;
import distsys.judge.check.Linearizable;
import distsys.judge.check.Ruling;
import distsys.judge.check.Verdict;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.run.Swarm;
import distsys.trace.History;
import distsys.trace.type.KeyValue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * What four clients see of a store while anything goes wrong with its servers: crashes, pauses, cuts both ways and one way, slow disks,
 * wrong clocks, a network that loses, doubles and delays. Each seed draws its own faults, and all are over after 1.6 s.
 */
final class Histories {

    private static final int CALLS = 12;

    /** What came of one seed. @param violation a sentence; empty if all went well @param met how often what happened */
    record Result(long seed, String violation, int operations, Map<String, Integer> met) {}

    private Histories() {}

    /** {@code Histories 10000}: so many seeds, and what they have met. */
    public static void main(String[] arguments) {
        long seeds = Long.parseLong(arguments[0]), from = System.nanoTime();
        List<Result> all = LongStream.rangeClosed(1, seeds).parallel().mapToObj(seed -> of(seed, RightStore::new)).toList();
        List<Result> wrong = all.stream().filter(r -> !r.violation().isEmpty()).toList();
        wrong.stream().limit(10).forEach(System.out::println);
        long operations = all.stream().mapToLong(Result::operations).sum();
        long seconds = (System.nanoTime() - from) / 1_000_000_000;
        System.out.printf("%,d histories, %,d operations, %,d wrong, %d s%nmet: %s%n", seeds, operations, wrong.size(), seconds, met(all));
    }

    static Map<String, Integer> met(List<Result> all) {
        var met = new TreeMap<String, Integer>();
        all.forEach(r -> r.met().forEach((what, count) -> met.merge(what, count, Integer::sum)));
        return met;
    }

    static Result of(long seed, Supplier<Node<?>> store) {
        int servers = seed % 2 == 0 ? 3 : 5;
        List<List<Errand>> errands = Serving.sharing(Keyed.stream(seed, 60, 0), CALLS);
        List<Fault> faults = Swarm.plan(seed, servers, Weather.CALM);
        var recorder = History.recorder();
        var made = new AtomicInteger();
        Supplier<Node<?>> customer = () -> {
            int which = made.getAndIncrement();
            return new Customer(servers, which, Serving.WAITS[which % Serving.WAITS.length], errands.get(which), recorder);
        };
        return cluster(servers, store).with(Serving.CUSTOMERS, customer).faults(faults).until(Weather.CALM.plusSeconds(3)).seeds(seed, seed)
                .map(run -> result(run, seed, servers, recorder.history(), faults)).getFirst();
    }

    private static Result result(Run<Node<?>> run, long seed, int servers, History history, List<Fault> faults) {
        var met = new TreeMap<String, Integer>();
        faults.stream().map(f -> f.getClass().getSimpleName()).distinct().forEach(kind -> met.put(kind, 1));
        met.put("servers " + servers, 1);
        Ruling ruling = Linearizable.of(new KeyValue()).check(history);
        String violation = ruling.verdict() == Verdict.PASS ? "" : ruling.verdict() + ": " + ruling.why();
        boolean isServed = run.nodes().stream().allMatch(n -> !(n instanceof Customer customer) || customer.isServed());
        return new Result(seed, violation.isEmpty() && !isServed ? "a client waits" : violation, history.size(), met);
    }
}
