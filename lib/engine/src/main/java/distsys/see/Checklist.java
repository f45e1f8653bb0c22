package distsys.see;

import distsys.see.canvas.Tokens;
import distsys.see.canvas.Tone;
import distsys.see.html.HtmlCard;
import distsys.see.text.Markup;
import java.util.ArrayList;
import java.util.List;

/** What was looked at, what was found, and whether that is well: a table with ✓, ✗ and ?, and the same in words. */
public final class Checklist implements Shown {

    private enum Mark {
        YES("✓ yes", Tone.DONE.strong()), NO("✗ no", Tone.HARM.strong()), UNDECIDED("?", Tokens.INK);

        private final String text, colour;

        Mark(String text, String colour) {
            this.text = text;
            this.colour = colour;
        }
    }

    private record Line(String what, Mark mark, String found) {

        boolean well() {
            return mark == Mark.YES;
        }
    }

    private static final int MARK_WIDTH = 7;

    private final String title;
    private final List<Line> lines;

    private Checklist(String title, List<Line> lines) {
        this.title = title;
        this.lines = List.copyOf(lines);
    }

    /** An empty list; {@code title} says what was looked at. */
    public static Checklist of(String title) {
        return new Checklist(title, List.of());
    }

    /**
     * Adds a line.
     *
     * @param found what is so; if that is not well, also what to do about it
     */
    public Checklist check(String what, boolean well, String found) {
        return with(new Line(what, well ? Mark.YES : Mark.NO, found));
    }

    /** Adds a line that has neither passed nor failed; {@code found} says why. */
    public Checklist undecided(String what, String found) {
        return with(new Line(what, Mark.UNDECIDED, found));
    }

    private Checklist with(Line line) {
        var all = new ArrayList<>(lines);
        all.add(line);
        return new Checklist(title, all);
    }

    private String verdict() {
        long well = lines.stream().filter(Line::well).count();
        return well == lines.size() ? "all " + well + " passed" : well + " of " + lines.size() + " passed";
    }

    @Override public String text() {
        int width = lines.stream().mapToInt(l -> l.what().length()).max().orElse(0);
        var out = new StringBuilder(title).append(": ").append(verdict()).append('\n');
        for (Line l : lines) {
            out.append(l.mark().text).append(" ".repeat(MARK_WIDTH - l.mark().text.length()));
            out.append(l.what()).append(" ".repeat(width - l.what().length())).append("  ").append(l.found()).append('\n');
        }
        return out.toString().stripTrailing();
    }

    @Override public String html() {
        String cell = "text-align:left;vertical-align:top;padding:6px 14px 6px 0;border-top:1px solid " + Tokens.RULE
                + ";background:none;color:inherit;white-space:normal";
        var card = new HtmlCard("").title(title + ": " + verdict());
        var out = new StringBuilder("<table style=\"border-collapse:collapse;table-layout:auto;width:100%;margin-top:8px;font-size:14px\"><tbody>");
        for (Line l : lines) {
            out.append("<tr><td style=\"").append(cell).append(";white-space:nowrap;width:1%;font-weight:650;color:")
                    .append(l.mark().colour).append("\">").append(l.mark().text)
                    .append("</td><th scope=\"row\" style=\"").append(cell).append(";width:1%;padding-right:24px;font-weight:600\">").append(Markup.xml(l.what()))
                    .append("</th><td style=\"").append(cell).append("\">").append(Markup.xml(l.found())).append("</td></tr>");
        }
        return card.add(out + "</tbody></table>").html();
    }

    @Override public String toString() {
        return text();
    }
}
