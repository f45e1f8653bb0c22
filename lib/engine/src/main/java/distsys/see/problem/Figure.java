package distsys.see.problem;

import static distsys.see.text.Markup.xml;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.canvas.Tokens;
import distsys.see.canvas.Tone;
import distsys.see.html.Sizes;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A piece of a problem's situation. Unlike the pictures of a run, it shows only what is given, and has one size, which fits a phone.
 *
 * @param text says all that the HTML does, so that the problem can be solved without seeing it
 */
public record Figure(String html, String text) {

    static final int WIDTH = Sizes.NARROW;
    static final Sheet SHEET = Sheet.scene("blocks.css");
    private static final List<Tone> TONES = List.of(Tone.ID1, Tone.ID2, Tone.ID3, Tone.LEAD, Tone.REST);
    private static final String CELL = "padding:3px 7px;border:1px solid " + Tokens.RULE + ";color:" + Tokens.INK
            + ";text-align:left;background:";

    /** Numbered steps. */
    public static Figure steps(List<String> steps) {
        return new Figure(steps.stream().map(step -> "<li>" + xml(step) + "</li>")
                .collect(Collectors.joining("", "<ol style=\"margin:8px 0;padding-left:26px\">", "</ol>")),
                IntStream.range(0, steps.size()).mapToObj(at -> at + 1 + ". " + steps.get(at)).collect(Collectors.joining("\n")));
    }

    /** A table whose first row is its head. A phone has room for about 40 characters in a row. */
    public static Figure table(List<? extends List<?>> rows) {
        var html = new StringBuilder("<table style=\"margin:8px 0;border-collapse:collapse;font-size:13px;table-layout:auto\">");
        for (int at = 0; at < rows.size(); at++) {
            String cell = at == 0 ? "<th style=\"" + CELL + Tokens.SURFACE + "\">%s</th>" : "<td style=\"" + CELL + Tokens.PAPER
                    + "\">%s</td>";
            html.append(rows.get(at).stream().map(value -> cell.formatted(xml(value.toString())))
                    .collect(Collectors.joining("", "<tr>", "</tr>")));
        }
        return new Figure(html + "</table>", rows.stream().map(row -> joined(row, " | ")).collect(Collectors.joining("\n")));
    }

    /**
     * Named rows of up to about eight blocks, such as logs or the replicas of a chunk. Equal labels have equal colours.
     *
     * @param position what the numbers above the blocks are, such as "index"
     * @param first    the first of those numbers
     */
    public static Figure blocks(String position, int first, SequencedMap<String, ? extends List<?>> rows) {
        int left = margin(List.copyOf(rows.keySet()), position), longest = rows.values().stream().mapToInt(List::size).max().orElse(0);
        int pitch = Math.min(42, (WIDTH - left) / Math.max(1, longest));
        List<String> labels = rows.values().stream().flatMap(List::stream).map(String::valueOf).distinct().sorted().toList();
        String text = rows.entrySet().stream().map(row -> row.getKey() + ": " + (row.getValue().isEmpty() ? "empty"
                : joined(row.getValue(), " ")))
                .collect(Collectors.joining(";\n", "From " + position + " " + first + " on:\n", "."));
        return drawn(text, canvas -> {
            canvas.text("axis", 0, 13, position);
            for (int at = 0; at < longest; at++) canvas.text("axis-mid", left + at * pitch + pitch / 2 - 1, 13, String.valueOf(first + at));
            int y = 20;
            for (var row : rows.entrySet()) {
                canvas.text("who", 0, y + 17, row.getKey());
                for (int at = 0; at < row.getValue().size(); at++) {
                    String label = row.getValue().get(at).toString();
                    canvas.open("block", TONES.get(labels.indexOf(label) % TONES.size()).key(), left + at * pitch, y, Map.of());
                    canvas.rectangle("box", 0, 0, pitch - 3, 24, 3);
                    canvas.text("word-mid", pitch / 2 - 1, 17, label);
                    canvas.close();
                }
                y += 29;
            }
            return y;
        });
    }

    /** The width of the column of names, in pixels. */
    static int margin(List<String> names, String caption) {
        return 10 + Math.max(SHEET.width("axis", caption), names.stream().mapToInt(name -> SHEET.width("who", name)).max().orElse(0));
    }

    /** @param draw draws {@link #WIDTH} pixels wide, and returns the height */
    static Figure drawn(String text, ToIntFunction<Canvas> draw) {
        var canvas = new SvgCanvas(SHEET).keepingWidths();
        int height = draw.applyAsInt(canvas);
        // Not base64, which would hide from the deck's compression how much its drawings have in common.
        String address = URLEncoder.encode(canvas.themed(0, WIDTH, height, "", ""), StandardCharsets.UTF_8).replace("+", "%20");
        return new Figure("<img alt=\"" + xml(text.replace('\n', ' ')) + "\" width=\"" + WIDTH + "\" height=\"" + height
                + "\" style=\"display:block;width:420px;max-width:100%;height:auto;margin:8px 0\" src=\"data:image/svg+xml," + address
                + "\">", text);
    }

    private static String joined(List<?> values, String separator) {
        return values.stream().map(String::valueOf).collect(Collectors.joining(separator));
    }
}
