package distsys.see.blocks;

import distsys.see.blocks.Copies.Mark;
import distsys.see.blocks.Copies.Piece;
import distsys.see.blocks.Copies.Remark;
import distsys.see.blocks.Copies.Row;
import distsys.see.blocks.Copies.Status;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import distsys.see.cast.Casting;
import distsys.see.cast.Hints;
import distsys.see.html.Sizes;
import distsys.see.scene.Scene;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Draws copies of a log as aligned rows of blocks. Of a long log it draws the part around the first difference, or else the end. */
public final class BlocksScene implements Scene {

    public static final Sheet SHEET = Sheet.scene("blocks.css");
    /** In pixels. */
    private static final int NAMES = 76, LEFT = Canvas.MARGIN + NAMES, HEIGHT = 34, LINE = 15, WIDEST = 200;
    /** More blocks would not fit into an output. */
    private static final int MOST_DRAWN = 200, MOST_SPOKEN = 12;

    /** The positions that are drawn, each {@code cell} pixels wide. */
    private record Window(int from, int to, int cell) {
        int x(int position) {
            return LEFT + (Math.clamp(position, from, to) - from) * cell;
        }
    }

    public final Casting casting;

    private final List<Copies> frames;
    /** Of an entry that differs. If a leader will overwrite it, it is only undecided; otherwise the copies stay inconsistent. */
    private final Tone odd;
    private final List<List<List<Piece>>> pieces;
    private final int key, origin, length, pitch, narrowest;
    private final boolean hasDuplicates, hasRemarks;

    /**
     * @param frames all with the same number of rows
     * @param key    the still; -1 for the end if damage remains there, and otherwise the last frame in which the copies differ most
     * @param origin the number of the first position: 0 for offsets, 1 for indices
     * @param clients a block whose label begins with one of these names has that client's colour
     */
    public BlocksScene(List<Copies> frames, int key, int origin, Set<String> clients) {
        this.frames = frames;
        odd = frames.stream().anyMatch(BlocksScene::hasLeader) ? Tone.WAIT : Tone.HARM;
        this.origin = origin;
        pieces = frames.stream().map(Copies::pieces).toList();
        casting = Casting.of(pieces.stream().flatMap(List::stream).flatMap(List::stream)
                .map(piece -> piece.label().strip().split("[ :]", 2)[0]).distinct().toList(), clients, Hints.NONE);
        length = frames.stream().mapToInt(Copies::length).max().orElse(0);
        pitch = HEIGHT + (frames.stream().flatMap(f -> f.rows().stream()).anyMatch(row -> row.committed() > 0) ? 24 : 8);
        hasRemarks = frames.stream().anyMatch(f -> !f.remarks().isEmpty());
        hasDuplicates = IntStream.range(0, frames()).anyMatch(f -> !duplicates(f).isEmpty());
        int last = frames() - 1;
        boolean staysDamaged = marked(last).anyMatch(p -> p.mark() != Mark.MISSING);
        this.key = key >= 0 ? key : staysDamaged ? last : IntStream.rangeClosed(0, last).mapToObj(i -> last - i)
                .max(Comparator.comparingInt(f -> marked(f).mapToInt(p -> p.to() - p.from()).sum())).orElseThrow();
        narrowest = Math.clamp(pieces.get(last).stream().flatMap(List::stream).filter(p -> p.block() != null)
                .mapToInt(p -> (SHEET.width("word", brief(p.label())) + 10) / (p.to() - p.from())).max().orElse(0), 10, 80);
    }

    private Stream<Piece> marked(int frame) {
        return pieces.get(frame).stream().flatMap(List::stream).filter(p -> p.mark() != Mark.NONE);
    }

    /** The first two copies of the first record that a row holds twice. */
    private List<Piece> duplicates(int frame) {
        for (List<Piece> row : pieces.get(frame)) {
            List<Piece> all = row.stream().filter(p -> p.mark() == Mark.DUPLICATE).toList();
            List<Piece> same = all.stream().filter(p -> p.block().value().equals(all.getFirst().block().value())).limit(2).toList();
            if (same.size() == 2) return same;
        }
        return List.of();
    }

    @Override public int frames() { return frames.size(); }

    @Override public int keyFrame() { return key; }

    @Override public String clock(int frame) { return frames.get(frame).clock(); }

    @Override public String words(int frame) {
        if (length == 0) return "No log has any entries in this run.";
        var out = new StringJoiner(". ", "", ".");
        List<Row> rows = frames.get(frame).rows();
        for (int r = 0; r < Math.min(rows.size(), MOST_SPOKEN); r++) {
            Row row = rows.get(r);
            var held = new StringJoiner(", ").setEmptyValue("nothing");
            pieces.get(frame).get(r).stream().limit(MOST_SPOKEN).forEach(p -> held.add(SHEET.fit("word", p.label(), WIDEST)
                    + (p.to() - p.from() > 1 ? " × " + (p.to() - p.from()) : "")
                    + (p.block() == null || p.mark() == Mark.NONE ? "" : " (" + p.mark().name().toLowerCase(Locale.ROOT) + ")")));
            if (pieces.get(frame).get(r).size() > MOST_SPOKEN) held.add("and more");
            out.add(row.name() + (row.status() == Status.CRASHED ? " (crashed)" : "") + (row.isReader() ? " processed " : ": ") + held
                    + (row.committed() > 0 ? "; " + row.committed() + " committed" : ""));
        }
        frames.get(frame).remarks().stream().limit(MOST_SPOKEN).forEach(r -> out.add("At " + (r.from() + origin) + ", " + r.words()));
        return out.toString();
    }

    @Override public int draw(Canvas canvas, int width, int top, int frame) {
        if (length == 0) {
            canvas.text("key", Canvas.MARGIN, top + LINE, words(frame));
            return top + 2 * LINE;
        }
        Copies now = frames.get(frame);
        int room = Sizes.right(width) - LEFT, shown = Math.min(length, Math.min(room / narrowest, MOST_DRAWN / now.rows().size()));
        int focus = marked(frame).min(Comparator.comparing((Piece p) -> p.mark() == Mark.MISSING).thenComparing(Piece::from))
                .map(p -> p.from() - shown / 3).orElse(now.length() - shown);
        int first = Math.clamp(focus, 0, length - shown), y = top + (hasDuplicates ? 44 : 22);
        var window = new Window(first, first + shown, Math.min(WIDEST, room / shown));
        canvas.text("axis", Canvas.MARGIN, y - 7, origin == 0 ? "offset" : "index");
        int step = Math.ceilDiv(SHEET.width("axis", "" + length) + 4, window.cell());
        for (int i = first; i < window.to(); i += step) canvas.text("axis", window.x(i) + 2, y - 7, "" + (i + origin));
        join(canvas, window, duplicates(frame), y, room);
        for (int r = 0; r < now.rows().size(); r++, y += pitch) row(canvas, window, now.rows().get(r), pieces.get(frame).get(r), y);
        int lines = window.cell() < 150 ? 3 : 1;
        for (Remark remark : now.remarks()) {
            // Of several requests for one position, only the latest has room.
            if (now.remarks().reversed().stream().takeWhile(r -> r != remark).anyMatch(r -> r.from() == remark.from())) continue;
            remark(canvas, window, remark, y, lines);
        }
        y += (hasRemarks ? 12 + lines * LINE : 0) + LINE;
        String part = shown == length ? "" : " · " + shown + " of " + length + " entries";
        boolean differs = marked(frame).anyMatch(p -> p.mark() == Mark.DIFFERENT);
        String others = hasLeader(now) ? "the leader" : "another copy";
        String footer = now.clock() + part + (differs ? " · ≠ differs from " + others : "")
                + (marked(frame).anyMatch(p -> p.mark() == Mark.EXTRA) ? " · + extra" : "");
        canvas.text("axis", Canvas.MARGIN, y - 2, SHEET.fit("axis", footer, room + NAMES));
        return y + 2;
    }

    private static void join(Canvas canvas, Window window, List<Piece> pair, int y, int room) {
        if (pair.isEmpty() || pair.getFirst().to() <= window.from() || pair.getLast().from() >= window.to()) return;
        int[] x = pair.stream().mapToInt(p -> (window.x(p.from()) + window.x(p.to())) / 2).toArray();
        String words = "duplicate: stored again";
        int half = SHEET.width("word", words) / 2;
        canvas.open("t", "lead", 0, 0, Map.of());
        bracket(canvas, x[0], x[1], y - 22, y - 2);
        canvas.text("word-mid", Math.min((x[0] + x[1]) / 2, LEFT + room - half), y - 28, words);
        canvas.close();
    }

    private void row(Canvas canvas, Window window, Row row, List<Piece> pieces, int y) {
        boolean isDown = row.status() == Status.CRASHED;
        String role = isDown && !row.isReader() ? "crashed" : row.role().equals(row.name()) ? "" : row.role();
        int icon = role.isEmpty() && SHEET.width("who", row.name()) + 28 <= NAMES ? 25 : 0;
        if (icon > 0) Cast.body(canvas, casting.body(row.name()), Tone.REST, Canvas.MARGIN + 10, y + HEIGHT / 2, 26);
        canvas.text("who", Canvas.MARGIN + icon, y + (role.isEmpty() ? 22 : 14), SHEET.fit("who", row.name(), NAMES - 4));
        canvas.text("axis", Canvas.MARGIN, y + 30, SHEET.fit("axis", role, NAMES - 4));
        int right = window.x(window.to()) - 2, end = window.x(row.blocks().size());
        canvas.rectangle("tint", LEFT, y, right - LEFT, HEIGHT, 5);
        for (int x = LEFT + 4; isDown && x + 20 < right; x += 16) canvas.line("hatch", x, y + HEIGHT - 1, x + 16, y + 1);
        for (Piece piece : pieces) {
            if (!isDown || piece.mark() != Mark.MISSING) piece(canvas, window, piece, isDown && !row.isReader(), y);
        }
        if (right - end > 56 && (isDown || pieces.isEmpty())) canvas.haloed("key", end + 6, y + 22, isDown ? "crashed" : "nothing");
        if (row.committed() <= window.from()) return;
        canvas.open("t", "done", 0, 0, Map.of());
        bracket(canvas, LEFT + 1, window.x(row.committed()) - 3, y + HEIGHT + 5, y + HEIGHT + 1);
        canvas.text("word-end", Math.max(LEFT + 70, window.x(row.committed()) - 3), y + HEIGHT + 19, "committed");
        canvas.close();
    }

    private void piece(Canvas canvas, Window window, Piece piece, boolean isDown, int y) {
        int x = window.x(piece.from()), width = window.x(piece.to()) - x - 2;
        if (width <= 0) return;
        if (piece.mark() == Mark.DIFFERENT || piece.mark() == Mark.EXTRA) {
            mismatch(canvas, window, piece, y);
            return;
        }
        boolean repeats = piece.mark() == Mark.DUPLICATE;
        String tone = piece.mark() == Mark.MISSING ? "wait" : piece.block() == null || isDown ? "rest" : tone(piece.label()).key();
        canvas.open("t", tone, x, y, Map.of());
        canvas.rectangle(piece.mark() == Mark.MISSING ? "lacking" : piece.block() == null ? "hole"
                : repeats ? "solid" : "tint", 0, 0, width, HEIGHT, 5);
        for (int at = window.cell() - 1; at < width; at += window.cell()) canvas.line("notch", at, HEIGHT - 7, at, HEIGHT - 1);
        String label = piece.label().strip();
        if (SHEET.width("word", label) > width - 2) label = piece.block() == null ? "–" : brief(piece.label());
        canvas.text(repeats ? "white-mid" : "word-mid", width / 2, 22, SHEET.fit("word", label, width));
        canvas.close();
    }

    /** An entry that is named after a person has that person's colour. */
    private Tone tone(String label) {
        return casting.phrases(label).stream().map(Casting.Phrase::tone).filter(tone -> tone != Tone.INK).findFirst().orElse(Tone.LEAD);
    }

    private static boolean hasLeader(Copies copies) {
        return copies.rows().stream().anyMatch(row -> row.status() == Status.LEADS);
    }

    /** One box per entry if the label fits, so that they can be counted. The sign has its own line: before a label it reads as "not". */
    private void mismatch(Canvas canvas, Window window, Piece piece, int y) {
        int step = SHEET.width("word", brief(piece.label())) <= window.cell() - 4 ? 1 : piece.to() - piece.from();
        String verdict = piece.mark() == Mark.EXTRA ? "+ extra" : "≠ differs";
        for (int i = piece.from(); i < piece.to(); i += step) {
            int width = window.x(i + step) - window.x(i) - 2;
            if (width <= 0) continue;
            String label = SHEET.width("word", piece.label()) > width - 2 ? brief(piece.label()) : piece.label();
            canvas.open("t", odd.key(), window.x(i), y, Map.of());
            canvas.rectangle("box", 0, 0, width, HEIGHT, 5);
            canvas.text("word-mid", width / 2, LINE, SHEET.fit("word", label, width));
            canvas.text("word-mid", width / 2, 2 * LINE - 1, SHEET.width("word", verdict) > width - 2 ? verdict.substring(0, 1) : verdict);
            canvas.close();
        }
    }

    /** "4" for "term 4". */
    private static String brief(String label) {
        return label.replaceFirst("^\\p{L}+ (\\d+)$", "$1");
    }

    private static void remark(Canvas canvas, Window window, Remark remark, int y, int lines) {
        int left = window.x(remark.from()), right = window.x(remark.to()), baseline = y + 6;
        if (left == right) return;
        canvas.open("t", remark.tone(), 0, 0, Map.of());
        bracket(canvas, left + 1, right - 3, y + 4, y - 2);
        String sign = remark.tone().equals("done") ? "ok" : remark.tone().equals("wait") ? "?" : "×";
        String words = right - left < 60 ? sign : remark.words();
        for (String line : SHEET.wrap("word", words, Math.max(54, right - left - 6), lines).split("\n")) {
            baseline += LINE;
            canvas.text("word-mid", (left + right) / 2 - 1, baseline, line);
        }
        canvas.close();
    }

    private static void bracket(Canvas canvas, int left, int right, int y, int tips) {
        canvas.line("stroke", left, y, right, y);
        canvas.line("stroke", left, y, left, tips);
        canvas.line("stroke", right, y, right, tips);
    }
}
