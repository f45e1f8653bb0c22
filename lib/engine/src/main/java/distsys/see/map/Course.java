package distsys.see.map;

import distsys.see.text.Titles;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What {@code ./course progress --json} says; its {@code --help} describes each field. */
public record Course(Place where, Place next, List<Lesson> lessons, Route route) {

    /** {@code route} is null if the course declares none. */
    public Course {
        route = route == null || route.implicit() ? null : route;
    }

    /** The reader's route; {@code done} counts its stops. */
    public record Route(String title, boolean implicit, int done, List<String> stops, List<Unit> units) {}

    record Unit(String title, List<String> stops) {}

    record Place(String title, String notebook, String heading, String cell, String exercise) {
        Place {
            title = Titles.withoutNumber(title);
        }

        /** {@code , at “5 · A clock”}; empty if the place has no heading. */
        String at() {
            return heading == null || heading.isEmpty() ? "" : ", at “" + heading + "”";
        }
    }

    record Lesson(String lesson, String title, String part, String notebook, String state, boolean done, int guessed, int predictions,
                  List<Exercise> exercises, List<Task> remaining) {
        Lesson {
            title = Titles.withoutNumber(title);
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
    record Task(String kind, String name, String cell) {}

    record Stage(String title, boolean passed) {}

    /** {@code points} is null as long as nothing was checked. */
    record Exercise(String exercise, String title, Integer points, int of, List<Stage> stages, boolean solutionSeen) {
        Exercise {
            title = title == null ? exercise : Titles.withoutNumber(title);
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

    String text(Task task) {
        return switch (task.kind()) {
            case "guess" -> "Make a guess: " + task.name();
            case "exercise" -> "Solve " + exercise(task.name());
            default -> "Run the last cell";
        };
    }

    /** {@code , the exercise “The lock”}; empty if the lesson itself is next. */
    String nextTask() {
        return next.exercise() == null ? "" : ", " + exercise(next.exercise());
    }

    private String exercise(String id) {
        return "the exercise “" + lessons.stream().flatMap(l -> l.exercises().stream()).filter(e -> e.exercise().equals(id))
                .map(Exercise::title).findAny().orElse(id) + "”";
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
        out.append(next == null ? finished() : "Next: " + next.title() + nextTask() + ".").append('\n');
        for (Lesson l : begun()) {
            out.append(l.isDone() ? "✓ " : "… ").append(l.title()).append(": ").append(l.guesses());
            for (Exercise e : l.exercises()) out.append("; ").append(e.title()).append(": ").append(e.result());
            out.append('\n');
        }
        return out.toString().stripTrailing();
    }
}
