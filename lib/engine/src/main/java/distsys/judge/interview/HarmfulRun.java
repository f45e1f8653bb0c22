package distsys.judge.interview;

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
    private static final int EVENTS_PER_FAULT = 40, MOST_MILESTONES = 5;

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
     * The story, in which the decisive step is marked: if the original method takes over after that
     * step, the guarantee still breaks, and if it takes over before it, it holds. A line that merely
     * runs need not matter. Repeats the run O(log n) times for n calls of the method.
     *
     * @return empty if the original breaks the guarantee too, or no such step is found
     */
    Optional<PrintedRun> printed(Predicate<Event> isMilestone) {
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
        if (events.isEmpty() || !changedUntil(Long.MIN_VALUE).hasPassed()) return Optional.empty();
        if (!breaksIfChangedUntil(events.getLast())) return Optional.empty();
        int holds = -1, breaks = events.size() - 1;
        while (breaks - holds > 1) {
            int middle = (holds + breaks) / 2;
            if (breaksIfChangedUntil(events.get(middle))) breaks = middle;
            else holds = middle;
        }
        long step = LoneTrial.handlerOf(events.get(breaks), trace).seq();
        var told = new ArrayList<>(List.of(step));
        trace.events().reversed().stream().filter(isMilestone).limit(MOST_MILESTONES)
                .forEach(e -> told.add(e.seq()));
        return Optional.of(shown.explaining(told).printed(Sizes.MIDDLE, event -> event == step))
                .filter(story -> story.lines().stream().anyMatch(PrintedRun.Line::isMarked));
    }

    private boolean breaksIfChangedUntil(long event) {
        Violation found = changedUntil(event).violation();
        return found != null && found.id().equals(violation.id());
    }

    private LoneTrial changedUntil(long event) {
        var trial = new LoneTrial(exercise, changed);
        ChangeGate.whileOpenIf(() -> trial.latestEvent() <= event,
                () -> trial.run(scenario, run, false));
        return trial;
    }
}
