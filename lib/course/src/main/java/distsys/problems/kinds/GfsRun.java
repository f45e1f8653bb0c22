package distsys.problems.kinds;

import distsys.problems.kinds.GfsAttempt.Fate;
import distsys.see.problem.Figure;
import distsys.see.problem.Ordering;
import distsys.see.problem.Ordering.Verdict;
import distsys.see.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * Build a run of appends after which two GFS readers disagree. The replicas come from
 * {@link distsys.algo.gfs.Chunkserver} in the simulator (Ghemawat et al. 2003, §2.7, §3.1, §3.3).
 */
public final class GfsRun implements Generator<GfsRun.Build> {

    /** Asks for a run that leaves these records on the secondaries, as the key's {@code example} does. */
    record Build(List<GfsAttempt> offered, List<String> onCs2, List<String> onCs3, List<GfsAttempt> example) {}

    private static final int FAILURES = 2, DECOYS = 2;

    @Override public Build draw(Random random) {
        List<GfsAttempt> failures = GfsAttempt.shuffledFailures(random, Fate.REPLY_LOST, Fate.CS2_REFUSES, Fate.CS3_REFUSES);
        List<GfsAttempt> example = GfsAttempt.randomRun(failures.subList(0, FAILURES), random);
        var replicas = GfsReplicas.after(example);
        var steps = new ArrayList<>(example);
        steps.addAll(failures.subList(FAILURES, FAILURES + DECOYS));
        return new Build(Lists.shuffled(steps, random), replicas.records(2), replicas.records(3), example);
    }

    @Override public Optional<Problem> pose(Build build) {
        // The surprise: even readers who drop duplicates disagree about the order.
        if (build.onCs2().stream().distinct().toList().equals(build.onCs3().stream().distinct().toList())) return Optional.empty();
        var views = new LinkedHashMap<String, List<String>>();
        views.put("Ann (cs2)", build.onCs2());
        views.put("Bob (cs3)", build.onCs3());
        return Optional.of(new Problem()
                .tell(GfsAttempt.SETTING + "When all three have received “done”, Ann reads the whole chunk from cs2, and Bob from cs3. "
                        + "Both skip any gaps, and see these records:")
                .show(Figure.blocks("record", 1, views))
                .ask(Ordering.of("Build a run that ends like this. Each step is one attempt.",
                        build.offered(), GfsAttempt::words, run -> judge(build, run), explanation(build.example()))
                        .drawing(build.offered(), GfsRun::chunks)));
    }

    private static SequencedMap<String, List<String>> chunks(List<GfsAttempt> run) {
        var replicas = GfsReplicas.after(run);
        var rows = new LinkedHashMap<String, List<String>>();
        for (int server = 1; server <= 3; server++) rows.put("cs" + server, replicas.blocks(server));
        return rows;
    }

    private static String explanation(List<GfsAttempt> example) {
        var replicas = GfsReplicas.after(example);
        return ("An order must leave these records, and each client’s last attempt must be the one that receives “done”. In such a "
                + "run, cs1 writes %s. A refusal leaves a gap and nothing is undone, so cs2 holds %s, and cs3 holds %s.")
                .formatted(String.join(" ", replicas.blocks(1)), String.join(" ", replicas.blocks(2)),
                        String.join(" ", replicas.blocks(3)));
    }

    private static Verdict judge(Build build, List<GfsAttempt> run) {
        String name = run.getLast().name();
        if (run.subList(0, run.size() - 1).contains(new GfsAttempt(name, Fate.DONE))) {
            return Verdict.refused(name + "’s client has already received “done”, so it doesn’t try again.");
        }
        var replicas = GfsReplicas.after(run);
        boolean isOver = run.stream().filter(GfsAttempt::isDone).count() == GfsAttempt.NAMES.size();
        return Stream.of(mismatch("Ann", replicas.records(2), build.onCs2(), isOver),
                        mismatch("Bob", replicas.records(3), build.onCs3(), isOver))
                .flatMap(Optional::stream).findFirst().map(Verdict::refused).orElse(isOver ? Verdict.SOLVED : Verdict.OPEN);
    }

    private static Optional<String> mismatch(String reader, List<String> held, List<String> wanted, boolean isOver) {
        String records = String.join(" ", held);
        if (Collections.indexOfSubList(wanted, held) != 0) {
            return Optional.of(reader + "’s replica now shows " + records + ". Nothing is undone, so it can never show "
                    + String.join(" ", wanted) + ".");
        }
        if (isOver && !held.equals(wanted)) return Optional.of("All three clients are done, but " + reader + " sees only " + records + ".");
        return Optional.empty();
    }
}
