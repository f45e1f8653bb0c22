package distsys.wild;

import distsys.see.Shown;
import distsys.see.Tables;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tech.tablesaw.api.Table;
import tech.tablesaw.columns.Column;

/** A table in the look of the course; its name is the finding. */
record Sheet(Table table) implements Shown {

    @Override public String text() {
        return table.name() + IntStream.range(-1, table.rowCount()).mapToObj(this::line).collect(Collectors.joining("\n", "\n", ""));
    }

    /** A row, or with -1 the head. */
    private String line(int row) {
        return table.columns().stream().map(c -> padded(c, row)).collect(Collectors.joining("  ")).stripTrailing();
    }

    private static String padded(Column<?> column, int row) {
        List<String> cells = IntStream.range(0, column.size()).mapToObj(column::getString).toList();
        int width = Math.max(column.name().length(), cells.stream().mapToInt(String::length).max().orElse(0));
        String cell = row < 0 ? column.name() : cells.get(row);
        return cell + " ".repeat(width - cell.length());
    }

    @Override public String html() {
        return Tables.html(table);
    }

    @Override public String toString() {
        return text();
    }
}
