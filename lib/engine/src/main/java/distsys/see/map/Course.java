package distsys.see.map;

import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What {@code ./course progress --json} says; docs/progress.md describes each field. */
public record Course(Place where, Place next, List<Lesson> lessons, Route route) {

    /** {@code route} is null if the course declares none. */
    public Course {
        route = route == null || route.implicit() ? null : route;
    }

    /** The reader's route; {@code done} counts its stops. */
    public record Route(String title, boolean implicit, int done, List<String> stops, List<Unit> units) {}

    record Unit(String title, List<String> stops) {}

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

    record Lesson(String lesson, String title, String part, String notebook, String state, boolean done, int guessed, int predictions,
                  List<Exercise> exercises, List<Task> remaining) {
        Lesson {
            remaining = remaining == null ? List.of() : remaining;
        }

        boolean isNew() {
            return state.equals("new");
        }

        boolean isDone() {
            return done || state.equals("done");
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

    /** Says how much is done. */
    public String title() {
        if (route != null) return route.title() + ": " + route.done() + " of " + Plural.of(route.stops().size(), "stop") + " done";
        return "Your progress: " + lessons.stream().filter(Lesson::isDone).count() + " of " + lessons.size() + " lessons done";
    }

    String finished() {
        return route == null ? "All lessons are done." : "You have finished this route.";
    }

    List<Lesson> named(List<String> names) {
        return names.stream().flatMap(name -> lessons.stream().filter(l -> name.equals(l.lesson()))).toList();
    }

    List<Lesson> offRoute() {
        return lessons.stream().filter(l -> route == null || !route.stops().contains(l.lesson())).toList();
    }

    /** The lessons that were begun or done, the route's first. */
    List<Lesson> begun() {
        List<Lesson> stops = route == null ? List.of() : named(route.stops());
        return Stream.concat(stops.stream(), offRoute().stream()).filter(l -> !l.isNew()).toList();
    }

    /** Where the learner was, what comes next, and a line for each lesson that was begun. */
    public String text() {
        var out = new StringBuilder();
        if (where != null) out.append("You were in ").append(where.title()).append(where.at()).append(".\n");
        out.append(next == null ? finished() : "Next: " + next.title() + next.task() + ".").append('\n');
        for (Lesson l : begun()) {
            out.append(l.isDone() ? "✓ " : "… ").append(l.title()).append(": ").append(l.guesses());
            for (Exercise e : l.exercises()) out.append("; ").append(e.exercise()).append(' ').append(e.result());
            out.append('\n');
        }
        return out.toString().stripTrailing();
    }
}
