package distsys.see.map;

import java.util.ArrayList;
import java.util.List;

/** What {@code ./course progress --json} says; docs/progress.md describes each field. */
public record Course(Place where, Place next, List<Lesson> lessons) {

    record Place(String title, String notebook, String heading, String cell, String exercise) {
        /** {@code , at “5 · A clock”}; empty if the place has no heading. */
        String at() {
            return heading == null || heading.isEmpty() ? "" : ", at “" + heading + "”";
        }

        /** {@code , the exercise 15-lock}; empty if it is the lesson itself. */
        String task() {
            return exercise == null ? "" : ", the exercise " + exercise;
        }
    }

    record Lesson(String title, String part, String notebook, String state, int guessed, int predictions, List<Exercise> exercises,
                  List<Task> remaining) {
        Lesson {
            remaining = remaining == null ? List.of() : remaining;
        }

        boolean isNew() {
            return state.equals("new");
        }

        boolean isDone() {
            return state.equals("done");
        }

        String guesses() {
            return guessed + " of " + predictions + " guessed";
        }
    }

    /** Something that a lesson still needs; {@code cell} is the id of the cell in which to do it. */
    record Task(String kind, String name, String cell) {
        String text() {
            return switch (kind) {
                case "guess" -> "Make a guess: " + name;
                case "exercise" -> "Solve the exercise " + name;
                default -> "Run the last cell";
            };
        }
    }

    record Stage(String title, boolean passed) {}

    /** {@code points} is null as long as nothing was checked. */
    record Exercise(String exercise, Integer points, int of, List<Stage> stages, boolean solutionSeen) {
        Exercise {
            stages = stages == null ? List.of() : stages;
        }

        String result() {
            var facts = new ArrayList<String>();
            if (points != null) facts.add(points + " of " + of + " points");
            if (!stages.isEmpty()) facts.add(stages.stream().filter(Stage::passed).count() + " of " + stages.size() + " stages");
            if (solutionSeen) facts.add("solution seen");
            return facts.isEmpty() ? "not checked yet" : String.join(", ", facts);
        }
    }

    /** How many lessons are done. */
    public long done() {
        return lessons.stream().filter(Lesson::isDone).count();
    }

    /** The lessons that were begun, or done. */
    List<Lesson> begun() {
        return lessons.stream().filter(l -> !l.isNew()).toList();
    }

    /** Where the learner was, what comes next, and a line for each lesson that was begun. */
    public String text() {
        var out = new StringBuilder();
        if (where != null) out.append("You were in ").append(where.title()).append(where.at()).append(".\n");
        out.append(next == null ? "All lessons are done." : "Next: " + next.title() + next.task() + ".").append('\n');
        for (Lesson l : begun()) {
            out.append(l.isDone() ? "✓ " : "… ").append(l.title()).append(": ").append(l.guesses());
            for (Exercise e : l.exercises()) out.append("; ").append(e.exercise()).append(' ').append(e.result());
            out.append('\n');
        }
        return out.toString().stripTrailing();
    }
}
