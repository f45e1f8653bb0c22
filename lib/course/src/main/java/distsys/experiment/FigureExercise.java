package distsys.experiment;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.graded.Runs.Curve;
import distsys.algo.graded.Runs.Findings;
import distsys.algo.graded.Runs.Point;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Draws;
import distsys.see.text.Numbers;
import distsys.trace.Plural;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * The check of an {@link Experiment}. A subclass adds a property of the kind
 * {@link Kind#EXPERIMENT}, with {@code @Order(2)}, which judges the settings that the learner has
 * chosen: see {@link #eachCurve}.
 */
public abstract class FigureExercise implements Exercise {

    /**
     * The names of a sweep's columns.
     *
     * @param least the lowest setting
     */
    public record Columns(String system, String setting, String outcome, int least) {}

    /** A share of this many runs is within 5 points of the truth, at least 19 times out of 20. */
    private static final int FEWEST_RUNS = 400;
    private static final int BUDGET = 12_000;
    /** Means that differ by less are equal, since the order of a sum changes its last digits. */
    protected static final double ROUNDING = 1e-6;

    final Columns columns;

    protected FigureExercise(Columns columns) {
        this.columns = columns;
    }

    /** The check's systems. Draw their parameters, so that the right settings must be found. */
    protected abstract List<Specimen<?>> unknownSystems(Draws draws);

    /** The systems of the published figure. */
    protected abstract List<Specimen<?>> publishedSystems();

    /** The numbers that were published for those. */
    protected abstract List<Point> publishedPoints();

    @Override public boolean showsCalls() {
        return false;
    }

    @Override public Scope visible() {
        return Scope.visible(1, 1, 1);
    }

    @Override public Scope submission() {
        return Scope.submission(3, 1, 1);
    }

    private record Result(ServedRuns runs, Findings findings) {

        List<Point> curve(String system) {
            return findings.rows().stream().filter(row -> row.system().equals(system))
                    .sorted(Comparator.comparingInt(Point::setting)).toList();
        }
    }

    /** Every property begins here, so a table that was not measured earns nothing. */
    private Result measured(Trial<Experiment> trial) {
        Result result = trial.once("experiment", () -> {
            var draws = trial.draws(1);
            var runs = new ServedRuns(columns, unknownSystems(draws), BUDGET,
                    (long) BUDGET * draws.nextInt(1_000_000));
            return new Result(runs, whole(trial.make().carryOut(runs)));
        });
        for (Point row : result.findings().rows()) requireMean(row, result.runs().behind(row));
        for (String system : result.runs().terms().systems()) {
            List<Point> curve = result.curve(system);
            String name = columns.system() + " " + system;
            if (curve.stream().map(Point::setting).distinct().count() < 2) {
                throw broken("no-curve", "A curve is missing.",
                        "The table needs at least two rows for " + name + ".").against("means");
            }
            // The shares at the extremes could be guessed.
            if (curve.stream().allMatch(row -> row.share() < ROUNDING
                    || row.share() > 1 - ROUNDING)) {
                throw broken("no-curve", "A curve has only shares of 0 or 1.", "For " + name
                        + ", " + nextSetting(curve) + ".").against("means");
            }
        }
        return result;
    }

    private String nextSetting(List<Point> curve) {
        int first = curve.getFirst().setting(), last = curve.getLast().setting();
        boolean isFlat = curve.stream().map(row -> Math.round(row.share())).distinct().count() == 1;
        return "try a " + columns.setting() + (isFlat ? " well outside " + first + " to " + last
                : " between a row of 0 and a row of 1");
    }

    /** An answer may have overridden the method that makes them. */
    private static Findings whole(Findings findings) {
        try {
            findings.rows().forEach(row -> Objects.requireNonNull(row.system()));
            for (Curve curve : findings.curves()) {
                Objects.requireNonNull(curve.name());
                Stream.concat(curve.xs().stream(), curve.ys().stream())
                        .forEach(value -> Objects.requireNonNull(Double.class.cast(value)));
            }
            Objects.requireNonNull(findings.chartProblem());
            return findings;
        } catch (NullPointerException | ClassCastException incomplete) {
            throw broken("overridden", "The check cannot read your results.",
                    "Write only measure(…) and plot(…).").against("means");
        }
    }

    private void requireMean(Point row, IntSummaryStatistics runs) {
        if (runs.getCount() == 0) {
            throw broken("not-measured", "A row was not measured.", named(row) + " had no sweep.")
                    .against("means");
        }
        if (!(Math.abs(runs.getAverage() - row.share()) <= ROUNDING)) {
            throw broken("not-the-mean", "A row is not the mean of its runs.",
                    named(row) + " says " + (float) row.share() + ", but the mean of its "
                    + Plural.of(runs.getCount(), "run") + " is " + (float) runs.getAverage()
                    + ". Neither round it nor turn it into a percentage.").against("means");
        }
        if (runs.getCount() < FEWEST_RUNS) {
            throw broken("few-runs", "A row rests on too few runs.", named(row) + " had "
                    + runs.getCount() + ", so it may be off by "
                    + Math.round(100 / Math.sqrt(runs.getCount())) + " percentage points.")
                    .against("means");
        }
    }

    /** Such as "The row for store X and wait 4". */
    protected final String named(Point row) {
        return "The row for " + columns.system() + " " + row.system() + " and " + columns.setting()
                + " " + row.setting();
    }

    /** @param judge gets each system's name and rows, by setting; it throws a violation */
    protected final void eachCurve(Trials<Experiment> trials,
                                   BiConsumer<String, List<Point>> judge) {
        trials.each(trial -> {
            Result result = measured(trial);
            result.runs().terms().systems().forEach(name -> judge.accept(name, result.curve(name)));
        });
    }

    @Order(1)
    @Property(kind = Kind.EXPERIMENT, points = 2, hints = {
        "Where does the row in the report come from? And does each curve have a share that is "
                + "neither 0 nor 1?",
        "Append every sweep to one table, and group that by its first two columns. A share of n "
                + "runs is within 1/√n of the truth, 19 times out of 20.",
        "Give each sweep 400 runs, and return runs.summarize(third, mean).by(first, second), with "
                + "the names of the three columns."})
    @DisplayName("Each row is the mean of enough runs to be within five percentage points")
    void means(Trials<Experiment> trials) {
        trials.each(this::measured);
    }

    @Order(3)
    @Property(kind = Kind.EXPERIMENT, points = 3, hints = {
        "Which rows of the table should the series in the report have?",
        "A line joins its points in the order in which you give them, so sort the rows first.",
        "For each table of summary.sortOn(…).splitOn(…).asTableList(), call addSeries with the "
                + "system’s name and two columns’ asDoubleArray()."})
    @DisplayName("The chart shows the table, with one series for each system")
    void chart(Trials<Experiment> trials) {
        trials.each(trial -> {
            Result result = measured(trial);
            String problem = result.findings().chartProblem();
            if (!problem.isEmpty()) throw broken("no-chart", "The chart is not ready.", problem);
            for (String system : result.runs().terms().systems()) {
                requireSeries(system, result.curve(system), result.findings().curves());
            }
        });
    }

    private void requireSeries(String system, List<Point> rows, List<Curve> curves) {
        Curve curve = curves.stream().filter(one -> one.name().equals(system)).findFirst()
                .orElseThrow(() -> broken("no-series", "A series is missing.",
                        "The chart has none that is called \"" + system + "\"."));
        var expected = new Curve(system, rows.stream().map(row -> (double) row.setting()).toList(),
                rows.stream().map(Point::share).toList());
        if (curve.equals(expected)) return;
        boolean isX = !curve.xs().equals(expected.xs());
        throw broken("other-series", "A series differs from the table.", "The series \"" + system
                + "\" must have " + (isX ? "each " + columns.setting() + " as x, in rising order."
                        : "each share as y."))
                .expected(words(isX ? expected.xs() : expected.ys()),
                        words(isX ? curve.xs() : curve.ys()));
    }

    private static String words(List<Double> values) {
        return String.join("; ", values.stream().limit(20).map(Numbers::text).toList());
    }
}
