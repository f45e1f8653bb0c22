package distsys.see.view;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * What a node's card shows after a step. A node that is down keeps its last values, which are drawn faded.
 *
 * @param word  its state, which gives it its colour; empty if it has none
 * @param badge a few words beside that
 * @param log   null if it has none
 */
record Face(Status status, String word, String badge, List<Line> rows, Entries log) {

    static final Face ABSENT = new Face(Status.ABSENT, "", "", List.of(), null);

    /** Whether a node runs. */
    enum Status {
        UP(""), ABSENT("not started"), PAUSED("paused"), CRASHED("crashed");

        final String word;

        Status(String word) {
            this.word = word;
        }

        boolean isDown() {
            return this == CRASHED || this == ABSENT;
        }
    }

    /**
     * A line of the table.
     *
     * @param shorter what is written if the value does not fit, or an empty string
     * @param named   the value with the names of records' fields, which is written where there is room
     */
    record Line(String label, String value, String shorter, boolean isUnsynced, String named) {

        Line(String label, String value, String shorter, boolean isUnsynced) {
            this(label, value, shorter, isUnsynced, value);
        }
    }

    /**
     * The end of a log.
     *
     * @param total how many entries it has, including those in a snapshot
     */
    record Entries(long total, List<Cell> last) {}

    /**
     * An entry of a log.
     *
     * @param term -1 if it has none
     */
    record Cell(String text, long term, boolean isCommitted) {}

    /** A sentence for each sign on these faces that has no words of its own. */
    static List<String> explanations(Collection<Face> faces) {
        var sentences = new ArrayList<String>();
        if (faces.stream().filter(face -> face.log != null).flatMap(face -> face.log.last().stream())
                .anyMatch(cell -> !cell.isCommitted())) {
            sentences.add("A dashed entry is not known to be committed.");
        }
        if (faces.stream().flatMap(face -> face.rows.stream()).anyMatch(Line::isUnsynced)) {
            sentences.add("A dashed value is not synced to disk.");
        }
        return sentences;
    }

    /** Whether it shows nothing besides its state. */
    boolean isBlank() {
        return badge.isEmpty() && log == null && rows.stream().allMatch(line -> line.label().isEmpty() && line.value().isEmpty());
    }

    Face with(Status other) {
        return new Face(other, word, badge, rows, log);
    }

    /** The line with this number, which is blank before the node has started. */
    Line row(int index) {
        return index < rows.size() ? rows.get(index) : new Line("", "", "", false);
    }

    /** The entry at this position, counted from 1; null if there is none, or if it is not among the last. */
    Cell entry(long position) {
        long index = log == null ? -1 : position - 1 - (log.total() - log.last().size());
        return index < 0 || index >= log.last().size() ? null : log.last().get((int) index);
    }
}
