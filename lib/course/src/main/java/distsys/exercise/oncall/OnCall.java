package distsys.exercise.oncall;

import distsys.algo.oncall.Handover;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Subject;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.outage.Scenario;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * An incident as an exercise. The mitigation and the diagnosis are judged by replaying the answer's record, on the seed that its name
 * chooses. The repair is judged on other seeds.
 *
 * <p>The work is in {@link Marking}, because a browser tab downloads this class and its subclasses before it grades any exercise.
 *
 * @param <S> the code to repair
 */
public abstract class OnCall<S extends Handover> implements Exercise {

    public abstract Scenario<S> scenario();

    /** A further test of the repair, which needs no seed. It throws a {@link distsys.judge.grade.Violation}. */
    void exhaustively(Trial<S> trial) {}

    /** A run asks the answer for thousands of small decisions. */
    @Override public long steps(Scope scope) {
        return 30_000_000L + 5_000_000L * scope.runs();
    }

    @Override public String author(Subject<?> answer) {
        return Marking.author(this, answer);
    }

    /** A shift cannot be played again, so a wrong diagnosis costs points but does not keep the incident open. */
    @Override public String decisiveProperty() {
        return "repair";
    }

    /** This is first because a report explains its first failure, and the other two can no longer be changed. */
    @Order(1)
    @Property(kind = Kind.GOAL, points = 4,
            hints = {
                "Read what the report objects to: the record, a safety rule, damaged data or the goal. Which part of your code decides "
                        + "that?",
                "Your code is tested only once record() has a diagnosis. It then runs without an operator, in other runs than the one "
                        + "you saw.",
                "Use the debriefing to separate what started the incident from what made it harmful. Change the decision in your code "
                        + "that allowed the harm, and check it against each part of the goal."})
    @DisplayName("Repair: your code meets the goal without an operator")
    void repair(Trials<S> trials) {
        trials.andOnce(this::exhaustively).each(trial -> trials.note("Last run: " + Marking.repair(this, trial)));
    }

    @Order(2)
    @Property(kind = Kind.GOAL, points = 4,
            hints = {
                "Does record() return the line that the room gave you after your diagnosis? If so, the report names the first wrong "
                        + "part.",
                "The loudest symptom need not be the cause. A diagnosis must explain what changed first, and all that followed.",
                "Put the evidence in time order, and rule out each choice that contradicts it. Then compare with the debriefing. This "
                        + "mark depends on your record, not on your repair."})
    @DisplayName("Diagnosis: all three parts are right (otherwise, one point for each right part)")
    void diagnosis(Trials<S> trials) {
        trials.each(trial -> Marking.diagnosis(this, trial, trials::partialCredit));
    }

    @Order(3)
    @Property(kind = Kind.GOAL, points = 2,
            hints = {
                "Read what the report objects to, and compare the times of your actions with what the service did next.",
                "The actions in record() are replayed. They must restore the service, soon enough and within the limit on damage.",
                "For each action, ask whether it stopped the harm, did nothing or added to it. Take the helpful ones early and drop the "
                        + "rest. Changing your repair does not change this mark."})
    @DisplayName("Mitigation: your actions restored the service, within the limits on failures and damage")
    void mitigation(Trials<S> trials) {
        trials.each(Marking.mitigation(this, trials::note));
    }
}
