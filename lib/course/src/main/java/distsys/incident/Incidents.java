package distsys.incident;

import distsys.exercise.oncall.OnCall;
import distsys.judge.grade.Exercises;
import distsys.outage.Shift;
import distsys.progress.Progress;
import java.util.List;

/** Opens the incident room. Cells import these methods statically. */
public final class Incidents {

    private Incidents() {}

    /** The incident on the seed that everyone without a name shares. */
    public static Room incident(String id) {
        return incident(id, "");
    }

    /**
     * Pages you, or resumes your shift. Your name chooses the seed, and with it the cause; another name starts another shift.
     *
     * @throws IllegalArgumentException if there is no such incident, or the name is longer than 100 characters or has one of {@code |"\}
     */
    public static Room incident(String id, String name) {
        return new Room(exercise(id), name, Progress.here());
    }

    /**
     * Someone's shift, from the line that {@link Room#record()} gave them. You can continue it, but nothing is saved.
     *
     * @throws IllegalArgumentException if there is no such incident, or the record cannot be read
     */
    public static Room replay(String id, String record) {
        OnCall<?> exercise = exercise(id);
        Shift shift = Shift.of(record, exercise.scenario().briefing());
        Progress scratch = Progress.nowhere();
        new Journal(exercise.id(), shift.name(), scratch).write(shift);
        return new Room(exercise, shift.name(), scratch);
    }

    private static OnCall<?> exercise(String id) {
        if (Exercises.find(id).orElse(null) instanceof OnCall<?> exact) return exact;
        List<String> all = Exercises.ids().stream().filter(one -> Exercises.named(one) instanceof OnCall).toList();
        for (String one : all) if (one.startsWith(id + "-")) return (OnCall<?>) Exercises.named(one);
        throw new IllegalArgumentException("There is no incident “" + id + "”; choose one of " + String.join(", ", all) + ".");
    }
}
