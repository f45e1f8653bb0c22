package distsys;

import distsys.run.sim.Simulation;
import distsys.see.Shown;
import distsys.see.text.Words;
import distsys.trace.Divergence;
import distsys.trace.Event;
import distsys.trace.Plural;
import distsys.trace.Times;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Whether each seed gave the same run twice, and if not, the first event that differs: see {@link Sweep#repeatable}.
 *
 * <p>It compares every event's time and contents, but not the nodes' fields. Like a history, it ignores your own {@code transient} fields,
 * and it either compares values of the JDK and of libraries by their content or refuses them: see {@link distsys.model}.
 *
 * <p>Both runs share a JVM, so it cannot reveal what is fixed for a JVM's lifetime: the order of a {@code Set.of}, an enum's hash code, or
 * a random number in a static field. To catch those, compare {@code strict().run().digest()} from two JVMs.
 */
public final class Repeatability implements Shown {

    /** How many characters of a long event are shown on each side of the difference. */
    private static final int CONTEXT = 80;

    /** Two runs of one seed. {@code difference} is null if they are equal. */
    record Pair(long seed, String difference, List<String> escapes, String failure) {}

    private final int seeds;
    private final List<Pair> differing;
    private final List<String> warnings;
    /** The first seed on which a claim is violated; null if there is none. */
    private final Pair violating;

    Repeatability(List<Pair> pairs) {
        seeds = pairs.size();
        violating = pairs.stream().filter(pair -> !pair.failure.isEmpty()).findFirst().orElse(null);
        differing = pairs.stream().filter(pair -> pair.difference != null).toList();
        warnings = pairs.stream().map(Pair::escapes).filter(some -> !some.isEmpty()).findFirst().orElse(List.of());
    }

    static Pair runTwice(Cluster<?> strict, long seed) {
        var ended = new ArrayList<Simulation<?>>();
        Run<?> first = strict.runQuietly(seed, ended::add), second = strict.runQuietly(seed);
        boolean isSame = first.digest().equals(second.digest());
        if (isSame) ended.getFirst().requireKnownContent();
        if (isSame && !first.isViolation()) first.unlessFailed();           // a run that broke off early proves little
        List<String> escapes = first.escapes().sentences();
        if (escapes.isEmpty()) escapes = isSame ? second.escapes().withUnseededDraws() : second.escapes().sentences();
        return new Pair(seed, isSame ? null : difference(first, second), escapes, first.failure());
    }

    private static String difference(Run<?> first, Run<?> second) {
        Divergence at = Divergence.of(first.trace().asFarAsKept(), second.trace().asFarAsKept());
        if (at == null && !first.trace().isCutOff() && !second.trace().isCutOff()) {
            return "the events look the same, but the digests differ. Was a message or timer changed after it was sent or set?";
        }
        if (at == null) {
            return "the runs differ after the " + Plural.of(first.events().size(), "event") + " that the trace keeps. To see where, add"
                    + " .keeping(" + Math.max(first.trace().total(), second.trace().total()) + ") to the cluster.";
        }
        boolean looksSame = describe(at.a(), false).equals(describe(at.b(), false));
        String a = describe(at.a(), looksSame), b = describe(at.b(), looksSame);
        int column = Arrays.mismatch(a.toCharArray(), b.toCharArray());
        return "the runs first differ at event #" + at.place() + ".\n  first run:  " + around(a, column) + "\n  second run: "
                + around(b, column) + "\nLikely causes: " + (at.timeOnly() ? "a delay that depends on " : "")
                + "unseeded random numbers (such as jitter), the system clock, identity hash codes, another thread,"
                + " or state left over from an earlier run.";
    }

    private static String describe(Event e, boolean exactly) {
        if (e == null) return "(the run has ended)";
        return exactly ? e.time() + " ns  " + Words.deed(e) + ": " + e.payload() : Times.text(e.time()) + "  " + Words.deed(e);
    }

    private static String around(String text, int column) {
        int from = column - CONTEXT / 2, to = Math.min(text.length(), column + CONTEXT);
        String shown = from > CONTEXT ? text.substring(0, CONTEXT) + "…" + text.substring(from, to) : text.substring(0, to);
        return to < text.length() ? shown + "…" : shown;
    }

    /** Whether both runs of every seed had the same events, and there are no {@link #warnings}. */
    public boolean passes() {
        return differing.isEmpty() && warnings.isEmpty();
    }

    /**
     * Why equal runs would prove nothing: one sentence for each place where a constructor or handler created a thread, even inside a jar,
     * or else where a node's own code uses real time or unseeded random numbers.
     * Threads that take turns through {@link distsys.model.Lifecycle#handOver} don't count.
     *
     * <p>It misses work for a thread that already exists. A static pool, or the JDK's scheduler behind {@code orTimeout}, is noticed only
     * if a run of the same {@link distsys.hosting.HostNode} class has created its thread.
     *
     * <p>It also misses threads that don't inherit thread-locals, such as the common pool's workers behind {@code supplyAsync} and parallel
     * streams. If one of those uses the node during the run, the run fails. Nor does it see the threads that {@code stop(…)} creates,
     * or any in live runs.
     */
    public List<String> warnings() {
        return warnings;
    }

    /**
     * This result, if it {@linkplain #passes passes} and no claim of the cluster is violated.
     *
     * @throws Run.NodeFailure with the first seed that does not repeat, and both versions of the first event that differs; or with
     *                         "Cannot tell"
     */
    public Repeatability orThrow() {
        if (!passes()) throw new Run.NodeFailure(text(), null);
        if (violating != null) throw new Run.NodeFailure(violating.seed, violating.failure, null);
        return this;
    }

    @Override public String text() {
        String same = Plural.of(seeds, "seed") + " ran twice, with the same events and contents";
        if (passes()) return "Repeatable in this JVM: " + same + ".";
        String verdict = differing.isEmpty() ? "Cannot tell: " + same + ", but not everything was simulated."
                : "Not repeatable on " + Plural.number(differing.size()) + " of " + Plural.of(seeds, "seed") + ". On seed "
                        + differing.getFirst().seed + ", " + differing.getFirst().difference;
        return verdict + warnings.stream().map(warning -> "\n  " + warning).collect(Collectors.joining());
    }

    @Override public String toString() {
        return text();
    }
}
