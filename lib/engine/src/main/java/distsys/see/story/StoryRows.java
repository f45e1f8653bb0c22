package distsys.see.story;

import distsys.model.NodeId;
import distsys.see.canvas.Canvas;
import distsys.see.canvas.Palette;
import distsys.see.canvas.Route.Point;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.Tone;
import distsys.see.cast.Cast;
import distsys.see.html.Sizes;
import distsys.see.text.Fields;
import distsys.see.text.Words;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Each server's part, term and log after one step of a {@link Story}: at the end of its lane if that is little, and otherwise in rows. */
final class StoryRows {

    private static final Sheet SHEET = Sheet.LANES;
    /** In pixels: between a lane and its state, and the longest name in a row. */
    private static final int GAP = 16, LONGEST_NAME = 110;
    /** With more lanes than this, they are too close together to have states at their ends. */
    private static final int MOST_LANES = 5;

    private final Story of;
    private final StoryColumns columns;
    private final int right, aside;
    /** Whether a row has the name and the part above the log, and not before it. */
    private final boolean isStacked;

    StoryRows(Story of, int width) {
        this.of = of;
        columns = of.columns();
        right = Sizes.right(width);
        int needed = GAP + Math.max(columns.widestRole, columns.hasLogs ? columns.wholeLog() : columns.widestField);
        boolean fits = needed <= width * 3 / 10 && of.trace().nodes().size() <= MOST_LANES && columns.fields.size() <= 2;
        aside = fits ? Math.max(needed, GAP + SHEET.width("word", "not started")) : 0;
        isStacked = width < Sizes.WIDE && (width <= Sizes.NARROW || columns.wholeLog() > 360 || columns.widestField > 360);
    }

    /** The room that the states take at the ends of the lanes; 0 if they are in rows. */
    int aside() {
        return aside;
    }

    /** @param top of the lanes' picture, from which {@code ends} are measured */
    void drawAtEnds(Canvas canvas, long seq, Function<NodeId, Point> ends, int top) {
        Map<NodeId, Map<String, String>> states = of.statesAfter(seq);
        var logs = new LogCells(of, seq, states, columns.cell(aside), aside - GAP);
        for (NodeId node : columns.servers) {
            Map<String, String> state = states.get(node);
            canvas.open("row", "", ends.apply(node).x() + GAP, top + ends.apply(node).y(), Map.of());
            List<String> fields = state == null ? List.of() : fields(state).toList();
            boolean hasLog = state != null && columns.hasLogs;
            int base = hasLog ? -23 : 5 - 8 * fields.size();
            role(canvas, node, states, 0, base, aside - GAP, hasLog || !fields.isEmpty());
            if (hasLog) log(canvas, logs, node, 0, -LogCells.HEIGHT / 2);
            for (int i = 0; i < fields.size(); i++) canvas.text("key", 0, base + 17 * (i + 1), fields.get(i));
            canvas.close();
        }
    }

    /** Without it, the states at the ends of the lanes would seem to be those at the end of the run. */
    void drawClock(Canvas canvas, String clock, Point endOfAxis, int top) {
        canvas.text("axis", endOfAxis.x() + GAP, top + endOfAxis.y() + 4, SHEET.fit("axis", "at " + clock, aside - GAP));
    }

    /** Returns where the rows end, which is the same after each step. */
    int drawBelow(Canvas canvas, long seq, String clock, int top) {
        if (columns.servers.isEmpty()) return top;
        Map<NodeId, Map<String, String>> states = of.statesAfter(seq);
        int names = columns.servers.stream().mapToInt(node -> SHEET.width("word", name(node))).max().orElse(0);
        int afterName = Canvas.MARGIN + 30 + names + 12, part = Math.min(columns.widestRole, isStacked ? right - afterName : 220);
        int left = isStacked ? Canvas.MARGIN : afterName + Math.max(part, SHEET.width("word", "crashed")) + 16;
        var logs = new LogCells(of, seq, states, columns.cell(right - left), right - left);
        int body = columns.hasLogs ? LogCells.HEIGHT + (columns.forPointer() > 0 ? LogCells.POINTERS : 6)
                : columns.fields.isEmpty() ? 0 : 22;
        int pitch = isStacked ? 28 + body : Math.max(32, body + 2), y = top + (isStacked && columns.hasLogs ? 42 : 28);
        canvas.open("row", "", 0, y - 6, Map.of());
        canvas.text("axis", Canvas.MARGIN, isStacked && columns.hasLogs ? -18 : 0, (columns.hasLogs ? "logs at " : "states at ") + clock);
        canvas.open("indexes", "", left, 0, Map.of());
        if (columns.hasLogs) logs.drawIndexes(canvas);
        canvas.close();
        canvas.close();
        for (NodeId node : columns.servers) {
            canvas.open("row", "", 0, y, Map.of());
            Cast.body(canvas, of.options.cast().casting.body(node.name()), Tone.REST, Canvas.MARGIN + 11, 14, 26);
            canvas.text("word", Canvas.MARGIN + 30, 19, name(node));
            role(canvas, node, states, afterName, 19, isStacked ? right - afterName : left - afterName - 8, false);
            Map<String, String> state = states.get(node);
            if (state != null && !(columns.hasLogs && log(canvas, logs, node, left, isStacked ? 28 : 0))) {
                canvas.text("key", left, isStacked ? 43 : 19, SHEET.fit("key", String.join(" · ", fields(state).toList()), right - left));
            }
            canvas.close();
            y += pitch;
        }
        if (!columns.hasLogs) return y;
        String key = Words.both(logs.hasOpen ? "dashed: not committed" : "", logs.hasDiffering ? "≠: unlike the leader’s" : "");
        canvas.text("axis", Canvas.MARGIN, y + 12, key);
        return y + 16;
    }

    private static String name(NodeId node) {
        return SHEET.fit("word", node.name(), LONGEST_NAME);
    }

    private static boolean log(Canvas canvas, LogCells logs, NodeId node, int x, int y) {
        canvas.open("log", "", x, y, Map.of());
        boolean hasLog = logs.draw(canvas, node);
        canvas.close();
        return hasLog;
    }

    private Stream<String> fields(Map<String, String> state) {
        return columns.hasLogs ? Stream.of()
                : columns.fields.stream().filter(state::containsKey).map(field -> StoryColumns.field(field, state));
    }

    private void role(Canvas canvas, NodeId node, Map<NodeId, Map<String, String>> states, int x, int base, int room, boolean isSmall) {
        Map<String, String> state = states.get(node);
        String value = state == null || of.options.colour() == null ? null : state.get(of.options.colour());
        Tone tone = state == null && states.containsKey(node) ? Tone.FAULT
                : value == null ? Tone.REST : Palette.tone(of.bands().palette.look(Fields.kind(value)));
        String words = state != null ? columns.role(state) : tone == Tone.FAULT ? "crashed" : "not started";
        String look = isSmall ? tone == Tone.REST ? "axis" : "small-word" : tone == Tone.REST ? "lb" : "word";
        canvas.open(tone);
        if (!words.isEmpty()) canvas.text(look, x, base, SHEET.fit(look, words, room));
        canvas.close();
    }
}
