package distsys.results;

import java.util.Map;
import java.util.stream.LongStream;
import tech.tablesaw.api.DoubleColumn;
import tech.tablesaw.api.LongColumn;
import tech.tablesaw.api.Table;

/** Apart from {@link Sweep}, because the JVM would load Tablesaw to verify that class, and a project need not have it. */
public final class SweepTable {

    private SweepTable() {}

    public static Table of(long first, long last, Map<String, double[]> columns) {
        Table table = Table.create("seeds " + first + "–" + last)
                .addColumns(LongColumn.create("seed", LongStream.rangeClosed(first, last).toArray()));
        columns.forEach((name, values) -> table.addColumns(DoubleColumn.create(name, values)));
        return table;
    }
}
