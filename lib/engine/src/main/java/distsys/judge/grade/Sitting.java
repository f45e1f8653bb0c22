package distsys.judge.grade;

import distsys.judge.grade.Judgement.GraderFault;
import distsys.judge.grade.Judgement.NoAnswer;
import distsys.judge.grade.Judgement.Passed;
import distsys.judge.grade.Judgement.Result;
import distsys.judge.grade.Judgement.Violated;
import distsys.model.Steps;
import distsys.run.Prints;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** One answer, examined in this process. No time-out is set anywhere: what does not end runs out of steps. */
final class Sitting {

    private final Exercise exercise;
    private final Subject<?> subject;
    private final Scope scope;
    private final Prints prints;
    private final Map<Object, Object> shared = new HashMap<>();
    /** The only run that is made; null for all that the scope says. */
    private final Told only;

    private Sitting(Exercise exercise, Subject<?> subject, Scope scope, Prints prints, Told only) {
        this.only = only;
        this.prints = prints;
        this.exercise = exercise;
        this.subject = subject;
        this.scope = scope;
    }

    /** What comes of each property, in the order the exercise states them. A brief scope stops at the first that is not passed. */
    static List<Judgement> of(Exercise exercise, Subject<?> subject, Scope scope, Prints prints) {
        var sitting = new Sitting(exercise, subject, scope, prints, null);
        // The visible check has few runs, and keeps them: the search for a shorter failure needs the same ones again.
        if (!scope.isVisible() && !scope.brief()) return sitting.inTurns(Grader.methods(exercise));
        var all = new ArrayList<Judgement>();
        for (Method property : Grader.methods(exercise)) {
            all.add(sitting.judge(property));
            if (scope.brief() && !(all.getLast().result() instanceof Passed)) break;
        }
        return all;
    }

    /**
     * What comes of the property with this {@linkplain Finding#key() key}; the others are not run.
     *
     * @param only the one run to make, whose result is in {@link Finding#outcomes()} and not in the verdict; null for all of the scope
     */
    static Finding of(Exercise exercise, Subject<?> subject, Scope scope, Prints prints, String property, Told only) {
        return judgement(exercise, subject, scope, prints, property, only).finding();
    }

    /** The same before it is flattened. */
    static Judgement judgement(Exercise exercise, Subject<?> subject, Scope scope, Prints prints, String property, Told only) {
        return new Sitting(exercise, subject, scope, prints, only).judge(Grader.method(exercise, property));
    }

    /** @param shared the runs that earlier stages have made for this answer; this stage's are added */
    static List<Judgement> of(Exercise exercise, Subject<?> subject, Scope scope, Prints prints, Stage stage, Map<Object, Object> shared) {
        var sitting = new Sitting(exercise, subject, scope, prints, null);
        sitting.shared.putAll(shared);
        var all = new ArrayList<Judgement>();
        for (String check : stage.checks()) all.add(sitting.judge(Grader.method(exercise, check)));
        shared.putAll(sitting.shared);
        return all;
    }

    /** Makes one run of one property again. What comes of it is known. */
    static void again(Exercise exercise, Subject<?> subject, String property, Told run) {
        new Sitting(exercise, subject, exercise.visible(), null, run).judge(Grader.method(exercise, property));
    }

    private List<Judgement> inTurns(List<Method> properties) {
        var judgements = new HashMap<Method, Judgement>();
        Iterator<Method> remaining = properties.iterator();
        new Runnable() {
            private final PropertyTurns turns = new PropertyTurns(this, shared::clear);

            @Override public void run() {
                while (remaining.hasNext()) {
                    Method property = remaining.next();
                    judgements.put(property, judge(property, turns));
                }
            }
        }.run();
        return properties.stream().map(judgements::get).toList();
    }

    private Judgement judge(Method property) {
        return judge(property, PropertyTurns.alone());
    }

    private Judgement judge(Method property, PropertyTurns turns) {
        var trials = new Trials<>(exercise, property, subject, scope, shared, prints, only).taking(turns);
        var judgement = new Judgement(property, resultOf(property, trials), trials);
        if (!isHeldUp(judgement) || scope.isOfStage() || only != null) return judgement;
        return Stages.finishingEarly(exercise, property.getName()).filter(this::isWritten).isPresent()
                ? despiteUnwritten(judgement) : judgement;
    }

    private static boolean isHeldUp(Judgement judgement) {
        return judgement.result() instanceof NoAnswer(LearnersFault fault) && Unwritten.is(fault);
    }

    /** A stage's own unwritten method must not pass its properties by doing nothing. */
    private boolean isWritten(Stage stage) {
        Scope quick = exercise.visible().ofStage(stage.seeds());
        return of(exercise, subject, quick, prints, stage, new HashMap<>()).stream().noneMatch(Sitting::isHeldUp);
    }

    /** Its pass if the unwritten methods do nothing; otherwise what the learner must do next is still to write them. */
    private Judgement despiteUnwritten(Judgement heldUp) {
        Method property = heldUp.property();
        var trials = new Trials<>(exercise, property, subject, scope, new HashMap<>(), prints, null).excusingUnwritten();
        return resultOf(property, trials) instanceof Passed passed ? new Judgement(property, passed, trials) : heldUp;
    }

    private Result resultOf(Method property, Trials<?> trials) {
        try {
            Judgement.call(exercise, property, trials);
            return trials.runs() > 0 ? new Passed() : new GraderFault(new IllegalStateException("the property judged nothing"));
        } catch (Steps.Stopped pressed) {
            throw pressed;
        } catch (Violation violation) {
            return new Violated(violation);
        } catch (LearnersFault fault) {
            return new NoAnswer(fault);
        } catch (Throwable ours) {
            return new GraderFault(ours);
        } finally {
            Thread.interrupted();           // an answer that interrupts its own thread must not disturb the next property
        }
    }
}
