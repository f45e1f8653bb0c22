package distsys.exercise.replica;

import distsys.judge.grade.Exercise;
import distsys.judge.grade.Scope;

/** A part of lab 46. Its {@link Storms} run far more of the answer's code than other checks do. */
interface LabPart extends Exercise {

    @Override default long steps(Scope scope) {
        return Exercise.super.steps(scope) + Storms.STEPS_PER_SEED * scope.runs();
    }
}
