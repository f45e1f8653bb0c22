package distsys.problems.kinds;

import static distsys.problems.kinds.Lists.inWords;

import distsys.see.problem.Figure;
import distsys.see.problem.Ordering;
import distsys.see.problem.Ordering.Verdict;
import distsys.see.problem.Problem;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Build a run in which sloppy quorums return a write and then miss it (DeCandia et al. 2007, §4.6).
 * Simulating every order of every draw would be too slow, so this tracks only who has the write;
 * the test replays every order on {@link distsys.algo.dynamo.Server}.
 */
public final class SloppyRun implements Generator<SloppyRun.Instance> {

    private static final Set<String> REPLICAS = Set.of("A", "B", "C");
    /** A read reaches exactly R servers, so its result does not depend on who replies first. */
    private static final List<String> READ_SIDES = List.of("AB", "AC", "BC", "AD", "AE", "BD", "BE", "CD", "CE");
    private static final List<String> WRITE_SIDES = List.of("AD", "AE", "BD", "BE", "CD", "CE", "ADE", "BDE", "CDE", "ABD", "ACD", "BCD");

    /** A request, and the servers that are reachable while it runs. */
    record Request(boolean isWrite, List<String> servers) {

        @Override public String toString() {
            return (isWrite ? "Ann’s write" : "Bob’s read") + " reaches only " + inWords(servers);
        }
    }

    record Instance(int w, List<Request> requests) {}

    @Override public Instance draw(Random random) {
        return new Instance(random.nextInt(2, 4),
                Stream.concat(some(true, 3, random), some(false, 4, random)).toList());
    }

    private static Stream<Request> some(boolean isWrite, int count, Random random) {
        return Lists.shuffled(isWrite ? WRITE_SIDES : READ_SIDES, random).stream().limit(count)
                .map(side -> new Request(isWrite, List.of(side.split(""))));
    }

    @Override public Optional<Problem> pose(Instance it) {
        List<List<Request>> solutions = solutions(it, true);
        // Someone who forgets read repair should be wrong at least half of the time.
        if (solutions.isEmpty() || solutions.size() > 2 || solutions(it, false).size() < 2 * solutions.size()) return Optional.empty();
        return Optional.of(new Problem()
                .tell("A Dynamo-style store uses sloppy quorums with N = 3, R = 2 and W = " + it.w
                        + ". A key’s replicas all hold its old value.")
                .show(Figure.table(List.of(List.of("servers", "role", "value"),
                        List.of("A, B, C", "replicas", "old"), List.of("D, E", "substitutes", "none"))))
                .tell("Ann writes a new value once, and every server that the write reaches stores it. Substitutes answer reads "
                        + "with what they hold. After each read, read repair updates the replicas that it reached, but no "
                        + "substitute. Each step finishes before the next begins. Hinted handoff and anti-entropy do not run yet.")
                .ask(Ordering.of("Build a run of three steps: Ann’s write is acknowledged, Bob reads the new value, "
                        + "and then he reads the old one.", it.requests, Request::toString, run -> judge(it, run, true),
                        explanation(it, solutions.getFirst()))
                        .drawing(it.requests, SloppyRun::holders)));
    }

    /** The servers that have the new value after these requests, from the write or by read repair. */
    private static Set<String> updatedBy(List<Request> run) {
        var updated = new TreeSet<String>();
        for (Request request : run) {
            boolean repairs = !Collections.disjoint(updated, request.servers);
            request.servers.stream().filter(server -> request.isWrite || repairs && REPLICAS.contains(server)).forEach(updated::add);
        }
        return updated;
    }

    /** Who has which value after these requests. A substitute that no write has reached has none. */
    private static SequencedMap<String, List<String>> holders(List<Request> run) {
        Set<String> updated = updatedBy(run);
        var rows = new LinkedHashMap<String, List<String>>();
        rows.put("new value", List.copyOf(updated));
        rows.put("old value", REPLICAS.stream().filter(server -> !updated.contains(server)).sorted().toList());
        return rows;
    }

    private static List<List<Request>> solutions(Instance it, boolean repairs) {
        List<List<Request>> runs = List.of(List.of());
        for (int length = 1; length <= 3; length++) {
            runs = runs.stream()
                    .flatMap(run -> it.requests.stream().map(next -> Stream.concat(run.stream(), Stream.of(next)).toList()))
                    .filter(run -> judge(it, run, repairs).objection().isEmpty()).toList();
        }
        return runs;
    }

    private static String explanation(Instance it, List<Request> run) {
        List<String> written = run.getFirst().servers;
        List<String> met = run.get(1).servers.stream().filter(written::contains).toList();
        return "Any order works if the write reaches at least " + it.w + " servers, the first read meets one of them, and the second "
                + "avoids all of them and every repaired replica. Here, " + inWords(written) + " store the new value, and Bob gets it "
                + "from " + inWords(met) + ". But " + inWords(run.getLast().servers)
                + " still lack it. Substitutes allow this although R + W > N.";
    }

    private static Verdict judge(Instance it, List<Request> run, boolean repairs) {
        Request last = run.getLast();
        if (run.size() == 1) {
            if (!last.isWrite) return Verdict.refused("Ann has not written yet. The run must begin with her write.");
            return last.servers.size() >= it.w ? Verdict.OPEN
                    : Verdict.refused("Only " + inWords(last.servers) + " store the write. With W = " + it.w + ", it is not acknowledged.");
        }
        if (last.isWrite) return Verdict.refused("Ann writes only once.");
        List<String> written = run.getFirst().servers;
        if (run.size() == 2) {
            return !Collections.disjoint(written, last.servers) ? Verdict.OPEN
                    : Verdict.refused("Only " + inWords(written) + " have the new value, so the first read already returns the old one.");
        }
        for (String server : last.servers) {
            if (written.contains(server)) return Verdict.refused(server + " stored Ann’s write, so this read returns the new value.");
            if (repairs && updatedBy(run.subList(0, 2)).contains(server)) {
                return Verdict.refused("The first read repaired " + server + ", so this read returns the new value.");
            }
        }
        return Verdict.SOLVED;
    }
}
