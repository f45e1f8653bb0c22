package distsys.see.blocks;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** The copies of a log at one moment, and how they differ. Positions count from 0, and a range excludes its end. */
public record Copies(String clock, List<Row> rows, List<Remark> remarks) {

    /** @param write the event that stored it; equal blocks of one write are one record, and those of two writes are duplicates */
    public record Block(String value, String label, long write) {
        static final Block SNAPSHOT = new Block("", "snapshot", -1);
    }

    public enum Status { UP, LEADS, CRASHED }

    /** @param blocks null where there is a gap; a reader has only the blocks that it processed */
    public record Row(String name, String role, Status status, List<Block> blocks, int committed, boolean isReader) {
        Block at(int position) {
            return position < blocks.size() ? blocks.get(position) : null;
        }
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

    /** The value that the leader has at a position or, without a leader, the commonest one; null if there is none. */
    private String expected(int position) {
        List<Row> leaders = rows.stream().filter(row -> row.status() == Status.LEADS).toList();
        List<String> values = (leaders.isEmpty() ? rows : leaders).stream().map(row -> row.at(position))
                .filter(Objects::nonNull).map(Block::value).toList();
        return values.stream().distinct().max(Comparator.comparingInt(value -> Collections.frequency(values, value))).orElse(null);
    }

    /** The pieces of each row. */
    List<List<Piece>> pieces() {
        var expected = new ArrayList<String>();
        for (int i = 0, end = length(); i < end; i++) expected.add(expected(i));
        return rows.stream().map(row -> pieces(row, expected)).toList();
    }

    private List<Piece> pieces(Row row, List<String> expected) {
        var all = new ArrayList<Piece>();
        for (int i = 0; i < expected.size(); i++) {
            Block block = row.at(i);
            if (block == null && (row.isReader() || i >= row.blocks().size() && expected.get(i) == null)) continue;
            var piece = new Piece(i, i + 1, block, mark(row, i, expected.get(i)));
            Piece last = all.isEmpty() ? null : all.getLast();
            boolean joins = last != null && last.to() == i && last.mark() == piece.mark() && last.label().equals(piece.label())
                    && (block == null || block.write() == last.block().write());
            all.add(joins ? new Piece(all.removeLast().from(), i + 1, block, piece.mark()) : piece);
        }
        return all;
    }

    private Mark mark(Row row, int position, String expected) {
        Block block = row.at(position);
        if (block == null) return position < row.blocks().size() ? Mark.GAP : Mark.MISSING;
        if (row.isReader()) return remarks.stream().anyMatch(remark -> remark.from() == position) ? Mark.DUPLICATE : Mark.NONE;
        if (block == Block.SNAPSHOT) return Mark.NONE;
        if (expected != null && !expected.isEmpty() && !expected.equals(block.value())) return Mark.DIFFERENT;
        if (rows.stream().anyMatch(other -> other.status() == Status.LEADS && position >= other.blocks().size())) return Mark.EXTRA;
        for (Block other : row.blocks()) {
            if (other != null && other.write() != block.write() && other.value().equals(block.value())) return Mark.DUPLICATE;
        }
        return Mark.NONE;
    }
}
