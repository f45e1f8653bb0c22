package distsys.judge.grade;

import distsys.model.Steps;
import distsys.run.Fault;
import distsys.run.Prints;
import distsys.run.Settings;
import distsys.run.tape.Replay;
import distsys.run.tape.Sources;
import distsys.see.touch.ChangeableView;
import distsys.see.touch.Experiment;
import distsys.see.touch.OfferedCalls;
import distsys.see.touch.Touchable;
import distsys.see.view.Calls;
import distsys.see.view.Description;
import distsys.see.view.View;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The run in which one property failed. It is repeated to record the learner's lines, or to judge it again with the learner's changes. No
 * points come of it. Changes work if the property made the run through {@link Trial#run}, but not for the explorer's runs and workloads.
 */
final class FailingRun implements Experiment {

    private final Exercise exercise;
    private final Class<?> answer;
    private final Finding failure;
    /** A property may simulate several runs for one seed; this is the place of the one that is shown. -1 until that is known. */
    private int place = -1;

    private FailingRun(Exercise exercise, Class<?> answer, Finding failure) {
        this.exercise = exercise;
        this.answer = answer;
        this.failure = failure;
    }

    /** Whether a learner may be able to change the run. */
    private static boolean mayChange(Finding f) {
        return f.told() != null && f.told().seed() != 0 && f.trace() != null && !f.trace().isExplored() && f.trace().end() > 0;
    }

    /** Whether an engine made its trace. One that a check has written itself has no digest, and no handlers to record. */
    private static boolean hasHandlers(Finding f) {
        return f.trace() != null && f.trace().digest() != 0 && !f.trace().events().isEmpty();
    }

    private static String identity(String exercise, Finding f) {
        return exercise + f.key() + f.trace().digest();
    }

    /** From now on the buttons of this finding work. */
    static void offer(String exercise, Finding f, Class<?> answer) {
        if (f.told() == null) return;
        var run = new FailingRun(Exercises.named(exercise), answer, f);
        boolean hasSource = Sources.isKnown(answer), showsCalls = hasSource && (!hasHandlers(f) || run.isOnlyIllustration());
        if (showsCalls) {
            var calls = new Calls("The calls that the check made", f.headline() + " " + f.detail(), Replay.ofCalls(run::repeat));
            OfferedCalls.register(exercise + f.signature(), calls);
        }
        if (!hasHandlers(f)) return;
        String identity = identity(exercise, f);
        if (mayChange(f)) {
            var look = new Touchable.Look("Which one change would have saved this run?", 0, f.trace().end(), Set.of(), null,
                    "Change this run");
            new Touchable(run, look).register(identity);
        }
        View view = hasSource && !showsCalls ? view(f).offering(Replay.of(f.trace(), run::repeat)) : view(f);
        new ChangeableView(view, mayChange(f) ? run : null, null).register(identity);
    }

    /** The cluster view of a finding that has a trace, as HTML. It never contains source: the page asks for that. */
    static String picture(String exercise, Finding f) {
        return f.told() != null && hasHandlers(f) ? ChangeableView.element(identity(exercise, f), view(f)) : view(f).html();
    }

    /** The place for the Code button of the calls. It stays empty if the picture has the button. */
    static String calls(String exercise, Finding f) {
        return f.told() == null ? "" : OfferedCalls.element(exercise + f.signature());
    }

    /** The place for the button that changes the run along a time axis. */
    static String opener(String exercise, Finding f) {
        return mayChange(f) ? Touchable.opener(identity(exercise, f)) : "";
    }

    private static View view(Finding f) {
        return new View(f.trace(), Description.NONE.headed("The run that failed", null, DecisiveStep.marks(f)));
    }

    /** Whether the check calls the answer only outside the run that it shows, so that no step has any of the learner's lines. */
    private boolean isOnlyIllustration() {
        if (!exercise.type().isInterface() || failure.trace().isExplored() || !failure.trace().keptOfKind(Kind.FAIL).isEmpty()) {
            return false;
        }
        try {
            return judge(List.of()).withoutCalls.contains(failure.trace().digest());
        } catch (RuntimeException | Violation | LearnersFault | Steps.StepsExhausted e) { // the report stands without this replay
            return false;
        }
    }

    private void repeat() {
        judge(List.of());
    }

    @Override public Result run(List<Fault> changes, boolean withFields) {
        Tap tap = judge(changes);
        if (place < 0) place = tap.traces.stream().map(Trace::digest).toList().indexOf(failure.trace().digest());
        if (place < 0 || place >= tap.traces.size()) return null;
        Trace trace = tap.traces.get(place);
        long last = trace.events().getLast().seq();
        boolean isMarked = tap.fault instanceof Violation v && v.trace() != null && v.trace().digest() == trace.digest()
                && !v.marked().isEmpty();
        return new Result(trace, tap.fault == null ? "" : tap.fault.getMessage(),
                isMarked ? ((Violation) tap.fault).marked().getLast() : Event.NONE, false, Map.of(failure.sentence(), tap.fault == null),
                Map.of(), Experiment.states(trace, index -> trace.state(trace.nodes().get(index), last)));
    }

    private Tap judge(List<Fault> changes) {
        Method property = Grader.method(exercise, failure.key());
        LocalSubject<?> subject = LocalSubject.of(exercise, answer);
        var tap = new Tap(subject, place, changes);
        try (Prints prints = Prints.leftOut()) {
            var trials = new Trials<>(property.getAnnotation(Property.class), subject, exercise.visible(),
                    exercise.steps(exercise.visible()), new HashMap<>(), prints, failure.told());
            Judgement.call(exercise, property, trials.through(tap));
        }
        return tap;
    }

    /** Sees the simulations of one trial, and adds faults to one of them. */
    static final class Tap {

        private final int place;
        private final List<Fault> changes;
        private final List<Trace> traces = new ArrayList<>();
        private final LocalSubject<?> subject;
        /** The digests of the simulations during which the answer was not called. */
        private final List<Long> withoutCalls = new ArrayList<>();
        private long callsBefore;
        private Error fault;

        private Tap(LocalSubject<?> subject, int place, List<Fault> changes) {
            this.subject = subject;
            this.place = place;
            this.changes = changes;
        }

        Settings before(Settings settings) {
            callsBefore = subject.calls();
            return traces.size() == place ? settings.withMore(changes) : settings;
        }

        void after(Trace trace) {
            traces.add(trace);
            if (subject.calls() == callsBefore) withoutCalls.add(trace.digest());
        }

        /** @param found null if the property holds */
        void judged(Error found) {
            fault = found;
        }
    }
}
