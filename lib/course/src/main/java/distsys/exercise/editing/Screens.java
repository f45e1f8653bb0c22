package distsys.exercise.editing;

import distsys.see.Grid;
import java.util.ArrayList;
import java.util.List;

/** What the learner's copies showed, step by step. */
final class Screens {

    private static final int ROWS = 24;

    private record Step(String name, String action, String text) {}

    private final List<Step> steps = new ArrayList<>();

    /** Notes the copy's text after an action, such as "inserts a". */
    void add(Copy copy, String action) {
        steps.add(new Step(copy.name, action, copy.text()));
    }

    /** A column for each copy, and a row for each of the last steps. */
    Grid picture() {
        List<Step> shown = steps.subList(Math.max(0, steps.size() - ROWS), steps.size());
        List<String> names = shown.stream().map(Step::name).distinct().sorted().toList();
        Grid grid = Grid.of("What your copies showed", steps.size() > ROWS ? "the last " + ROWS + " steps" : "after each step")
                .heads("step", names);
        for (Step step : shown) {
            grid = grid.row(step.name() + " " + step.action(),
                    names.stream().map(name -> Grid.Cell.of(name.equals(step.name()) ? "“" + step.text() + "”" : "")).toList());
        }
        return grid;
    }
}
