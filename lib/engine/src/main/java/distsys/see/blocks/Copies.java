package distsys.see.blocks;

import distsys.see.blocks.Row.Part;
import distsys.see.blocks.Row.Status;
import distsys.see.canvas.Tone;
import distsys.see.scene.Caption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * The copies of a log at one moment, and how they differ. Positions count from 0, and a range excludes its end.
 *
 * @param messages those that have just arrived, or were lost
 */
public record Copies(String clock, List<Row> rows, List<Remark> remarks, List<Message> messages, Caption caption) {

    /**
     * @param label all that is said about it; {@code words} is what stands beside its term
     * @param term  negative if it has none
     * @param write the event that stored it; equal blocks of one write are one record, and those of two writes are duplicates
     * @param tone  null to let the picture choose
     */
    public record Block(String value, String label, String words, long term, long write, Tone tone) {
        static final Block SNAPSHOT = new Block("", "snapshot", "", -1, -1, null);

        /** An entry of a term, which gives it its colour. The words may be empty. */
        public static Block of(long term, String words) {
            String label = words.isEmpty() ? "term " + term : term + ": " + words;
            return new Block(label, label, words, term, 0, null);
        }

        public static Block of(String words, Tone tone) {
            return new Block(words, words, words, -1, 0, tone);
        }
    }

    /** An arrow from one row to another, by their names. Its words stand beside the receiver, unless that has a note. */
    public record Message(String from, String to, String words, boolean isLost) {}

    public Copies(String clock, List<Row> rows, Caption caption, Message... messages) {
        this(clock, rows, List.of(), List.of(messages), caption);
    }

    /** Words below a range of positions. */
    public record Remark(int from, int to, String tone, String words) {}

    enum Mark { NONE, MISSING, GAP, DIFFERENT, EXTRA, DUPLICATE }

    /** Neighbouring blocks that are drawn as one. */
    record Piece(int from, int to, Block block, Mark mark) {
        String label() {
            return block != null ? block.label() : mark == Mark.GAP ? "gap" : "missing";
        }
    }

    int length() {
        return rows.stream().mapToInt(row -> row.blocks().size()).max().orElse(0);
    }

    /** The same, or further if a frame lies beyond the end of the logs. */
    int extent() {
        return Math.max(length(), rows.stream().flatMap(row -> row.markers().stream())
                .mapToInt(marker -> marker.position() + (marker.shape() == Marker.Shape.AFTER ? 0 : 1)).max().orElse(0));
    }

    boolean hasTerms() {
        return rows.stream().flatMap(row -> row.blocks().stream()).anyMatch(block -> block != null && block.term() >= 0);
    }

    Row.Note noteOf(Row row) {
        return messages.stream().filter(one -> one.to().equals(row.name()) && row.note().words().isEmpty()).findFirst()
                .map(one -> new Row.Note(one.words(), one.isLost() ? Tone.FAULT : Tone.INK)).orElse(row.note());
    }

    /** The value that the leader has at a position or, without a leader, the commonest one; null if there is none. */
    private String expected(int position) {
        List<Row> leaders = rows.stream().filter(row -> row.status() == Status.LEADS).toList();
        List<String> values = (leaders.isEmpty() ? rows : leaders).stream().filter(row -> row.part() != Part.OTHER)
                .map(row -> row.at(position)).filter(Objects::nonNull).map(Block::value).toList();
        return values.stream().distinct().max(Comparator.comparingInt(value -> Collections.frequency(values, value))).orElse(null);
    }

    /** @param needsLeader whether an entry with a term can differ only from a leader's */
    List<List<Piece>> pieces(boolean needsLeader) {
        boolean isCompared = !needsLeader || !hasTerms() || rows.stream().anyMatch(row -> row.status() == Status.LEADS);
        var expected = new ArrayList<String>();
        for (int i = 0, end = length(); i < end; i++) expected.add(isCompared ? expected(i) : "");
        return rows.stream().map(row -> pieces(row, expected)).toList();
    }

    private List<Piece> pieces(Row row, List<String> expected) {
        var all = new ArrayList<Piece>();
        // A log with terms is expected to lag behind.
        boolean mayEndEarly = hasTerms();
        for (int i = 0; i < expected.size(); i++) {
            Block block = row.at(i);
            if (block == null && (row.part() != Part.REPLICA || i >= row.blocks().size() && (mayEndEarly || expected.get(i) == null))) {
                continue;
            }
            var piece = new Piece(i, i + 1, block, mark(row, i, expected.get(i)));
            Piece last = all.isEmpty() ? null : all.getLast();
            boolean joins = last != null && last.to() == i && last.mark() == piece.mark() && last.label().equals(piece.label())
                    && row.part() != Part.OTHER && (block == null || block.write() == last.block().write());
            all.add(joins ? new Piece(all.removeLast().from(), i + 1, block, piece.mark()) : piece);
        }
        return all;
    }

    private Mark mark(Row row, int position, String expected) {
        Block block = row.at(position);
        if (block == null) return position < row.blocks().size() ? Mark.GAP : Mark.MISSING;
        if (row.part() == Part.READER) return remarks.stream().anyMatch(one -> one.from() == position) ? Mark.DUPLICATE : Mark.NONE;
        if (block == Block.SNAPSHOT || row.part() == Part.OTHER) return Mark.NONE;
        if (expected != null && !expected.isEmpty() && !expected.equals(block.value())) return Mark.DIFFERENT;
        if (rows.stream().anyMatch(other -> other.status() == Status.LEADS && position >= other.blocks().size())) return Mark.EXTRA;
        for (Block other : row.blocks()) {
            if (other != null && other.write() != block.write() && other.value().equals(block.value())) return Mark.DUPLICATE;
        }
        return Mark.NONE;
    }
}
