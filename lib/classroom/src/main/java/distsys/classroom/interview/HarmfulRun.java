package distsys.classroom.interview;

import distsys.judge.grade.Exercise;
import distsys.judge.grade.LoneTrial;
import distsys.judge.grade.Told;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Violation;
import distsys.see.html.Sizes;
import distsys.see.view.PrintedRun;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A run in which a changed answer breaks a guarantee.
 *
 * @param changed has a {@link ChangeGate}
 */
record HarmfulRun<T>(Exercise exercise, Class<?> changed, Consumer<Trial<T>> scenario, Told run,
                     Violation violation) {

    private static final Set<Kind> FAULTS =
            EnumSet.of(Kind.DROP, Kind.CUT, Kind.CRASH, Kind.PAUSE, Kind.FAULT);
    private static final int EVENTS_PER_FAULT = 40;

    /** @param original how the unchanged code differs in the story's marked step */
    record Account(PrintedRun story, String original) {}

    /** The changed method was called after this event of this simulation. */
    private record Call(int simulation, long event) {}

    boolean hasFault() {
        return violation.trace().events().stream().anyMatch(e -> FAULTS.contains(e.kind()));
    }

    /** How hard it is to follow. Heartbeats make a run long, but faults make it confusing. */
    long difficulty() {
        Trace trace = violation.trace();
        long faults = trace.events().stream()
                .filter(e -> e.kind() != Kind.DROP && FAULTS.contains(e.kind())).count();
        return (trace.total() + EVENTS_PER_FAULT * faults) * trace.nodes().size();
    }

    /**
     * The story, in which the decisive step is marked: if the original method takes over after
     * that step, this failure still occurs, and if it takes over before it, it does not. A line
     * that merely runs need not matter. Repeats the run O(log n) times for the method's n calls.
     *
     * @return empty if the original breaks the guarantee too, or no such step is found
     */
    Optional<Account> account(Predicate<Event> isMilestone) {
        var shown = new LoneTrial(exercise, changed);
        var calls = new ArrayList<Call>();
        ChangeGate.whileOpenIf(
                () -> calls.add(new Call(shown.simulations().size(), shown.latestEvent())),
                () -> shown.run(scenario, run, true));
        if (shown.violation() == null) return Optional.empty();
        Trace trace = shown.violation().trace();
        int simulation = shown.simulations().stream().map(Trace::digest).toList()
                .indexOf(trace.digest());
        List<Long> events = calls.stream().filter(call -> call.simulation() == simulation)
                .map(Call::event).filter(event -> event <= trace.events().getLast().seq())
                .distinct().toList();
        if (events.isEmpty() || !changedUntil(Long.MIN_VALUE, false).hasPassed()) {
            return Optional.empty();
        }
        if (!breaksIfChangedUntil(events.getLast())) return Optional.empty();
        int holds = -1, breaks = events.size() - 1;
        while (breaks - holds > 1) {
            int middle = (holds + breaks) / 2;
            if (breaksIfChangedUntil(events.get(middle))) breaks = middle;
            else holds = middle;
        }
        Event step = LoneTrial.handlerOf(events.get(breaks), trace);
        List<Event> clashing = shown.violation().marked().stream().map(trace::event).toList();
        PrintedRun told = shown.explaining(TellingSteps.of(trace, step, clashing, isMilestone))
                .printed(Sizes.WIDE, event -> event == step.seq());
        String clash = violation.detail().lines().findFirst().orElse("");     // a timeline follows
        var story = new PrintedRun(told.lines(), violation.headline() + " " + clash, told.svg());
        if (story.lines().stream().noneMatch(PrintedRun.Line::isMarked)) return Optional.empty();
        return changedUntil(step.seq() - 1, true).simulations().reversed().stream()
                .filter(other -> other.has(step.seq()) && other.event(step.seq()).equals(step))
                .findFirst()
                .map(original -> StepContrast.of(step, original,
                        shown.simulations().get(simulation), shown.inheritedFields()))
                .filter(contrast -> !contrast.isEmpty()).map(text -> new Account(story, text));
    }

    private boolean breaksIfChangedUntil(long event) {
        Violation found = changedUntil(event, false).violation();
        return found != null && outline(found).equals(outline(violation));
    }

    /** The same guarantee may break at another node too, in a run that the key does not show. */
    private static List<?> outline(Violation one) {
        return List.of(one.id(), one.headline(),
                one.marked().stream().map(event -> one.trace().event(event).node()).toList());
    }

    private LoneTrial changedUntil(long event, boolean isShown) {
        var trial = new LoneTrial(exercise, changed);
        ChangeGate.whileOpenIf(() -> trial.latestEvent() <= event,
                () -> trial.run(scenario, run, isShown));
        return trial;
    }
}
