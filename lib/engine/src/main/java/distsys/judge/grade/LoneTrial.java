package distsys.judge.grade;

import distsys.model.Steps;
import distsys.run.Prints;
import distsys.see.view.Description;
import distsys.see.view.Evidence;
import distsys.see.view.Extras;
import distsys.see.view.View;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** One trial of an answer outside of any check, in this process. No points come of it. */
public final class LoneTrial {

    private final Exercise exercise;
    private final Class<?> answer;
    private final LocalSubject<?> subject;
    private final Tap tap;
    private Violation violation;
    private boolean hasPassed;

    /** @throws LearnersFault if the class cannot be an answer to this exercise */
    public LoneTrial(Exercise exercise, Class<?> answer) {
        this.exercise = exercise;
        this.answer = answer;
        subject = LocalSubject.of(exercise, answer);
        subject.log = new CallLog(_ -> false);
        tap = new Tap(subject, -1, List.of());
    }

    /**
     * Call it once.
     *
     * @param isShown whether its runs keep the nodes' fields, which a story needs
     */
    @SuppressWarnings("unchecked")      // the exercise's own scenarios know its type
    public <T> LoneTrial run(Consumer<Trial<T>> scenario, Told run, boolean isShown) {
        subject.open(exercise.steps(exercise.visible().withRuns(1)));
        try (Prints _ = Prints.leftOut()) {
            scenario.accept(new Trial<>((Subject<T>) subject, new HashMap<>(), new TreeMap<>(),
                    run.seed(), run.size(), run.length(), isShown).through(tap));
            hasPassed = subject.shared().isEmpty();
        } catch (Violation found) {
            violation = found;
        } catch (LearnersFault | Steps.StepsExhausted thrownOrEndless) {
            hasPassed = false;
        } finally {
            subject.close();
        }
        return this;
    }

    /** False if the scenario found a violation, or the answer threw an exception or looped. */
    public boolean hasPassed() {
        return hasPassed;
    }

    /** Null if there is none. */
    public Violation violation() {
        return violation;
    }

    /** The simulations that have ended so far. A scenario may plan its run with several. */
    public List<Trace> simulations() {
        return tap.traces;
    }

    /** The names of the fields that the answer has from the library. */
    public Set<String> inheritedFields() {
        return CheckedRun.inheritedFields(answer);
    }

    /** The number of the running simulation's latest event. */
    public long latestEvent() {
        return subject.log.event.getAsLong();
    }

    /**
     * The violation's run. Its story has the steps of these events and of those that the violation
     * names, and for each of them the step that sent its message.
     */
    public View explaining(List<Long> events) {
        Trace trace = violation.trace();
        Clues clues = violation.clues();
        for (long event : events) clues = clues.withEvent(event, "");
        for (long event : List.copyOf(clues.events().keySet())) {
            Event trigger = trace.has(event) ? handlerOf(event, trace) : null;
            boolean isMessage = trigger != null && trigger.kind() == Kind.DELIVER
                    && trigger.node().equals(trace.event(event).node());
            if (isMessage) clues = clues.withEvent(trigger.cause(), "");
        }
        long last = violation.marked().getLast();
        var end = new Description.Mark(e -> e.seq() == last, violation.headline(), true);
        Description look = exercise.view().headed(null, null, List.of(end));
        return new View(clues.completing(trace), look, Extras.NONE)
                .explaining(new Evidence(answer.getSimpleName(), inheritedFields(),
                        violation.headline(), true, clues.events(), null, List.of()));
    }

    /** The latest event up to this one that ran a handler; null if there is none. */
    public static Event handlerOf(long event, Trace trace) {
        return trace.events().reversed().stream()
                .filter(e -> e.seq() <= event && e.kind().runsHandler()).findFirst().orElse(null);
    }
}
