package distsys.see.blocks;

import static distsys.see.blocks.Layout.HEIGHT;
import static distsys.see.blocks.Layout.LINE;
import static distsys.see.blocks.RowPainter.bracket;

import distsys.see.blocks.Copies.Mark;
import distsys.see.blocks.Copies.Piece;
import distsys.see.blocks.Copies.Remark;
import distsys.see.blocks.Row.Status;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Route;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import distsys.see.cast.Casting;
import distsys.see.cast.Hints;
import distsys.see.html.Sizes;
import distsys.see.scene.Caption;
import distsys.see.scene.Scene;
import java.util.Comparator;
import java.util.HashMap;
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
    private static final int WIDEST = 200, NARROWEST_TERM = 19;
    private static final int MOST_SPOKEN = 12;

    public final Casting casting;

    private final List<Copies> frames;
    /** Of an entry that differs. If a leader will overwrite it, it is only undecided; otherwise the copies stay inconsistent. */
    private final Tone odd;
    private final List<List<List<Piece>>> pieces;
    private final int key, origin, length, mostRows, narrowest, widest;
    private final boolean hasDuplicates, hasRemarks, knowsCommit;
    /** By width. */
    private final Map<Integer, Layout> layouts = new HashMap<>();

    /** Frames that a program has described. Without a leader, their entries with terms are not compared. */
    public BlocksScene(List<Copies> frames, int key, int origin, Set<String> clients) {
        this(frames, key, origin, clients, frames.stream().flatMap(f -> f.rows().stream()).anyMatch(row -> row.committed() > 0), true);
    }

    /**
     * @param key    the still; -1 for the end if damage remains there, and otherwise the last frame in which the copies differ most
     * @param origin the number of the first position: 0 for offsets, 1 for indices
     * @param clients a block whose label begins with one of these names has that client's colour
     */
    BlocksScene(List<Copies> frames, int key, int origin, Set<String> clients, boolean knowsCommit, boolean needsLeader) {
        this.frames = frames;
        odd = frames.stream().anyMatch(BlocksScene::hasLeader) ? Tone.WAIT : Tone.HARM;
        this.origin = origin;
        pieces = frames.stream().map(frame -> frame.pieces(needsLeader)).toList();
        casting = Casting.of(pieces.stream().flatMap(List::stream).flatMap(List::stream)
                .map(piece -> piece.label().strip().split("[ :]", 2)[0]).distinct().toList(), clients, Hints.NONE);
        length = frames.stream().mapToInt(Copies::extent).max().orElse(0);
        mostRows = frames.stream().mapToInt(f -> f.rows().size()).max().orElse(0);
        this.knowsCommit = knowsCommit;
        hasRemarks = frames.stream().anyMatch(f -> !f.remarks().isEmpty());
        hasDuplicates = IntStream.range(0, frames()).anyMatch(f -> !duplicates(f).isEmpty());
        int last = frames() - 1;
        boolean staysDamaged = marked(last).anyMatch(p -> p.mark() != Mark.MISSING);
        this.key = key >= 0 ? key : staysDamaged ? last : IntStream.rangeClosed(0, last).mapToObj(i -> last - i)
                .max(Comparator.comparingInt(this::differences)).orElseThrow();
        List<Piece> all = pieces.stream().flatMap(List::stream).flatMap(List::stream).filter(p -> p.block() != null).toList();
        narrowest = Math.clamp(all.stream().mapToInt(p -> p.block().term() >= 0 ? NARROWEST_TERM
                : (SHEET.width("word", RowPainter.brief(p.label())) + 10) / (p.to() - p.from())).max().orElse(0), 10, 80);
        widest = all.stream().noneMatch(p -> p.block().term() >= 0 || p.block().tone() != null) ? WIDEST
                : Math.clamp(all.stream().mapToInt(p -> SHEET.width("word", p.block().words()) + 104).max().orElse(0), 104, WIDEST);
    }

    /** How many entries of the replicas are odd or missing. */
    private int differences(int frame) {
        Copies now = frames.get(frame);
        return marked(frame).filter(p -> p.mark() != Mark.MISSING).mapToInt(p -> p.to() - p.from()).sum() + now.rows().stream()
                .filter(row -> row.part() == Row.Part.REPLICA).mapToInt(row -> now.length() - row.blocks().size()).sum();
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

    @Override public Caption caption(int frame) { return frames.get(frame).caption(); }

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
            String note = frames.get(frame).noteOf(row).words();
            if (row.part() == Row.Part.CLIENT) {
                if (!note.isEmpty()) out.add(row.name() + ": " + note);
                continue;
            }
            out.add(row.name() + (row.status() == Status.CRASHED ? " (crashed)" : "")
                    + (row.part() == Row.Part.READER ? " processed " : ": ") + held
                    + (row.committed() > 0 ? "; " + row.committed() + " committed" : "") + spoken(row.markers())
                    + (note.isEmpty() ? "" : "; " + note));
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
        Layout layout = layouts.computeIfAbsent(width, _ -> Layout.of(frames, width, narrowest, widest));
        int shown = layout.shown();
        int focus = marked(frame).min(Comparator.comparing((Piece p) -> p.mark() == Mark.MISSING).thenComparing(Piece::from))
                .map(p -> p.from() - shown / 3).orElse(now.extent() - shown);
        int first = Math.clamp(focus, 0, length - shown), y = top + (hasDuplicates ? 44 : 22);
        var painter = new RowPainter(canvas, layout, first, casting, odd, knowsCommit);
        if (now.rows().stream().anyMatch(row -> row.part() == Row.Part.REPLICA)) indexes(painter, y - 9);
        join(painter, duplicates(frame), y);
        for (int r = 0; r < now.rows().size(); r++) {
            Row row = now.rows().get(r);
            painter.draw(row, pieces.get(frame).get(r), Layout.noteOf(now, row, layout.isNarrow()), y + r * layout.pitch());
        }
        for (Copies.Message message : now.messages()) message(painter, now, message, y + HEIGHT / 2);
        y += mostRows * layout.pitch();
        int lines = layout.cell() < 150 ? 3 : 1;
        for (Remark remark : now.remarks()) {
            // Of several requests for one position, only the latest has room.
            if (now.remarks().reversed().stream().takeWhile(r -> r != remark).anyMatch(r -> r.from() == remark.from())) continue;
            remark(painter, remark, y, lines);
        }
        y += hasRemarks ? 12 + lines * LINE : 0;
        List<String> footer = SHEET.wrap("axis", footer(frame, shown), layout.right() - Canvas.MARGIN, 3).lines().toList();
        for (int i = 0; i < footer.size(); i++) canvas.text("axis", Canvas.MARGIN, y + (i + 1) * LINE - 4, footer.get(i));
        return y + (layout.isNarrow() ? 3 : width < Sizes.WIDE ? 2 : 1) * LINE;
    }

    private String spoken(List<Marker> markers) {
        return markers.stream().map(one -> "; " + (one.shape() == Marker.Shape.AFTER ? one.words()
                : (one.words().isEmpty() ? "a frame" : one.words()) + " at " + (one.position() + origin))).reduce("", String::concat);
    }

    private String footer(int frame, int shown) {
        Copies now = frames.get(frame);
        boolean hasTerms = now.hasTerms();
        var parts = new StringJoiner(" · ");
        if (!now.clock().isEmpty()) parts.add(now.clock());
        if (shown < length) parts.add(shown + " of " + length + " entries");
        if (hasTerms) parts.add("number and colour: the term");
        if (hasTerms && knowsCommit) parts.add("dashed: not yet committed");
        if (marked(frame).anyMatch(p -> p.mark() == Mark.DIFFERENT)) {
            parts.add("≠ differs from " + (hasLeader(now) ? "the leader" : "another copy"));
        }
        if (marked(frame).anyMatch(p -> p.mark() == Mark.EXTRA)) parts.add("+ beyond the leader’s log");
        if (now.rows().stream().flatMap(row -> row.markers().stream()).anyMatch(marker -> marker.tone() == Tone.LEAD)) {
            parts.add("blue pointers: what the leader knows");
        }
        return parts.toString();
    }

    private void indexes(RowPainter painter, int baseline) {
        Canvas canvas = painter.canvas();
        int cell = painter.layout().cell(), step = Math.ceilDiv(SHEET.width("axis", "" + length) + 3, cell);
        canvas.open(Tone.REST);
        canvas.text("axis", Canvas.MARGIN, baseline, origin == 0 ? "offset" : "index");
        for (int i = painter.first(); i < painter.first() + painter.layout().shown(); i += step) {
            canvas.text("axis-mid", painter.x(i) + cell / 2 - 1, baseline, "" + (i + origin));
        }
        canvas.close();
    }

    /** An arrow to the right of the logs. @param y the middle of the first row */
    private static void message(RowPainter painter, Copies now, Copies.Message message, int y) {
        List<String> names = now.rows().stream().map(Row::name).toList();
        int from = names.indexOf(message.from()), to = names.indexOf(message.to());
        if (from < 0 || to < 0 || from == to) return;
        Canvas canvas = painter.canvas();
        int x = painter.layout().end() + 3, pitch = painter.layout().pitch();
        var route = new Route(x, y + from * pitch, x, y + to * pitch, Layout.ARROWS - 13, 0);
        canvas.open(message.isLost() ? Tone.FAULT : Tone.INK);
        canvas.circle("origin", x, route.y1(), 3);
        if (message.isLost()) Cast.lost(canvas, route);
        else Cast.arrow(canvas, route, 0, false);
        canvas.close();
        Route.Point middle = route.at(0.5);
        Cast.badge(canvas, message.isLost() ? Tone.FAULT : Tone.INK, Icon.MESSAGE, "", middle.x(), middle.y(), 9);
    }

    private static void join(RowPainter painter, List<Piece> pair, int y) {
        int first = painter.first();
        if (pair.isEmpty() || pair.getFirst().to() <= first || pair.getLast().from() >= first + painter.layout().shown()) return;
        int[] x = pair.stream().mapToInt(p -> (painter.x(p.from()) + painter.x(p.to())) / 2).toArray();
        String words = "duplicate: stored again";
        int half = SHEET.width("word", words) / 2;
        Canvas canvas = painter.canvas();
        canvas.open(Tone.LEAD);
        bracket(canvas, x[0], x[1], y - 26, y - 21);
        canvas.text("word-mid", Math.min((x[0] + x[1]) / 2, painter.layout().right() - half), y - 31, words);
        canvas.close();
    }

    private static boolean hasLeader(Copies copies) {
        return copies.rows().stream().anyMatch(row -> row.status() == Status.LEADS);
    }

    private static void remark(RowPainter painter, Remark remark, int y, int lines) {
        int left = painter.x(remark.from()), right = painter.x(remark.to()), baseline = y + 6;
        if (left == right) return;
        Canvas canvas = painter.canvas();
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
}
