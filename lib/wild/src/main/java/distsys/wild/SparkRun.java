package distsys.wild;

import distsys.algo.mapreduce.Pair;
import distsys.see.Shown;
import distsys.wild.SparkLog.Row;
import java.util.List;
import tech.tablesaw.api.StringColumn;
import tech.tablesaw.api.Table;

/** A job that Spark has done. Shown, it is Spark's log of the tasks; where there is no Spark, it is the reason. */
public final class SparkRun<V> implements Shown {

    private final SparkLog log;
    private final List<List<Pair<V>>> result;
    private final String missing;

    private SparkRun(SparkLog log, List<List<Pair<V>>> result, String missing) {
        this.log = log;
        this.result = result;
        this.missing = missing;
    }

    static <V> SparkRun<V> of(SparkLog log, List<List<Pair<V>>> result) {
        return new SparkRun<>(log, List.copyOf(result), "");
    }

    static <V> SparkRun<V> none(String why) {
        return new SparkRun<>(null, List.of(), "Spark does not run here, and the lesson goes on without it (" + why + ").");
    }

    /** As {@code Sequential.run} gives it: for each part its keys, with what was made of their values. Empty if there is no Spark. */
    public List<List<Pair<V>>> result() {
        return result;
    }

    /** In words: whether the result is this one. */
    public String comparedWith(List<List<Pair<V>>> expected) {
        if (log == null) return missing;
        return result.equals(expected) ? "Spark's result is the same: " + result : "Spark's result differs: " + result + " instead of "
                + expected;
    }

    private Sheet sheet() {
        List<Row> rows = log.rows();
        return new Sheet(Table.create("Spark " + SparkHome.VERSION + ": " + log.finding(),
                StringColumn.create("after", rows.stream().map(r -> Chronicle.seconds(r.nanos()).replace(' ', '\u00a0')).toList()),
                StringColumn.create("who", rows.stream().map(Row::who).toList()),
                StringColumn.create("does", rows.stream().map(Row::does).toList()),
                StringColumn.create("task", rows.stream().map(Row::task).toList()),
                StringColumn.create("Spark's own line", rows.stream().map(Row::line).toList())));
    }

    @Override public String text() {
        return log == null ? missing : sheet().text();
    }

    @Override public String html() {
        return log == null ? null : sheet().html();
    }

    @Override public String toString() {
        return text();
    }
}
