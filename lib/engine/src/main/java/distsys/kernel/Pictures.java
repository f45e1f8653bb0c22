package distsys.kernel;

import distsys.desk.CourseProgress;
import distsys.desk.NextStep;
import distsys.judge.grade.ExerciseResponder;
import distsys.model.Steps;
import distsys.progress.Progress;
import distsys.run.Prints;
import distsys.see.touch.Responders;

/** Answers the questions of outputs: a touch, a knob, a guess. Public for the kernel in a browser tab; not for cells. */
public final class Pictures {

    /** The question of web/lab/static/remaining.js, which belongs to no output. */
    private static final String PROGRESS = "{\"name\":\"progress\"}";

    static {
        ExerciseResponder.install(NextStep::after);
    }

    private Pictures() {}

    /** Both texts are JSON. It never throws. Like a cell, the answer has a budget of steps, and the stop button ends it. */
    public static String answer(String question) {
        Steps.beginCell();
        try (Prints _ = Prints.leftOut()) {
            if (PROGRESS.equals(question)) return CourseProgress.json(Progress.here());
            return Responders.answer(question);
        } catch (Throwable thrown) {  // errors too: a learner's recursion must not end the kernel
            return Responders.problem(Explain.other(thrown).getMessage());
        }
    }
}
