package distsys.exercise.oncall;

import distsys.judge.grade.Exercises;
import distsys.outage.Action;
import distsys.outage.Briefing.Part;
import distsys.outage.Scenario.Culprit;
import distsys.outage.Shift;
import java.util.ArrayList;
import java.util.List;

/** Records of shifts, for mutants. The reference answers use the same name. */
final class Records {

    private static final String NAME = "Reference";

    private Records() {}

    static OnCall<?> exercise(String id) {
        return (OnCall<?>) Exercises.named(id);
    }

    static String right(String id) {
        return shift(id).toString();
    }

    static String idle(String id) {
        return new Shift(NAME, List.of(), shift(id).diagnosis()).toString();
    }

    /** Only the last part is wrong. */
    static String misdiagnosed(String id) {
        var keys = new ArrayList<>(shift(id).diagnosis());
        String right = keys.removeLast();
        var options = exercise(id).scenario().briefing().options(Part.SUSTAINER);
        keys.add(options.firstKey().equals(right) ? options.lastKey() : options.firstKey());
        return new Shift(NAME, shift(id).actions(), keys).toString();
    }

    private static Shift shift(String id) {
        Culprit culprit = exercise(id).scenario().culprit(Marking.seed(exercise(id), NAME));
        return new Shift(NAME, culprit.cure().stream().map(Action::of).toList(), culprit.diagnosis());
    }
}
