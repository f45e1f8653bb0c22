package distsys.problems.variants;

import distsys.problems.kinds.Generator;
import distsys.see.html.Sizes;
import distsys.see.problem.Argued;
import distsys.see.problem.Figure;
import distsys.see.problem.Problem;
import distsys.see.view.Description;
import distsys.see.view.Evidence;
import distsys.see.view.PrintedRun;
import distsys.see.view.View;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A proposed change to a protocol, with its key. It is a form of problem with a single instance.
 *
 * @param change    who proposes what, and why; it must not hint at the verdict
 * @param harm      what has gone wrong at the end of the run, as a sentence; null if it is safe
 * @param reasoning why that can happen; or an argument that holds for any number of steps and
 *                  faults, since a search covers only a few
 * @param rubric    three things that any right answer shows, whichever run or argument it gives
 * @param changed   searches the changed protocol
 * @param control   the same search of a neighbour with the opposite verdict: the baseline, or, for
 *                  a safe change, similar changes that are unsafe
 */
record Variant(String id, Baseline baseline, String change, String harm, String reasoning,
               List<String> rubric, VariantSearch changed, VariantSearch control)
        implements Generator<String> {

    /** A change that breaks the guarantee. */
    static Variant unsafe(String id, Baseline baseline, String change, String harm,
            String reasoning, List<String> rubric, VariantSearch changed, VariantSearch original) {
        return new Variant(id, baseline, change, harm, reasoning, rubric, changed, original);
    }

    /** A change that keeps it. */
    static Variant safe(String id, Baseline baseline, String change, String argument,
            List<String> rubric, VariantSearch changed, VariantSearch broken) {
        return new Variant(id, baseline, change, null, argument, rubric, changed, broken);
    }

    boolean isSafe() {
        return harm == null;
    }

    @Override public String draw(Random random) {
        return id;
    }

    @Override public Optional<Problem> pose(String instance) {
        Figure figure = null;
        if (!isSafe()) {
            PrintedRun run = run();
            figure = new Figure(run.html(), run.text());
        }
        return Optional.of(new Problem().tell(baseline.setting())
                .show(Figure.steps(baseline.rules())).tell(baseline.faults())
                .tell("The guarantee:", baseline.guarantee()).tell("The change:", change)
                .ask(new Argued(reasoning, figure, rubric)));
    }

    /** Every step of the run that breaks the guarantee. */
    PrintedRun run() {
        Trace trace = changed.violation()
                .orElseThrow(() -> new IllegalStateException("No run breaks " + id + "."));
        List<Event> steps = trace.events().stream().filter(e -> isStep(e, trace)).toList();
        Map<Long, String> all = steps.stream().collect(Collectors.toMap(Event::seq, _ -> ""));
        var end = new Description.Mark(steps.getLast()::equals, harm, true);
        return new View(trace, Description.NONE.headed(null, null, List.of(end)))
                .explaining(new Evidence(Evidence.EVERY_NODE, Set.of(), harm, true, all, null,
                        List.of()))
                .printed(Sizes.MIDDLE, _ -> false);
    }

    /** A start counts only if the node sends something. */
    private static boolean isStep(Event e, Trace trace) {
        if (e.kind() != Kind.START) return e.kind().runsHandler() || e.kind() == Kind.CRASH;
        return trace.events().stream().dropWhile(other -> other.seq() <= e.seq())
                .takeWhile(other -> !other.kind().runsHandler())
                .anyMatch(other -> other.kind() == Kind.SEND);
    }
}
