package distsys.see;

import distsys.see.canvas.Tokens;
import distsys.see.canvas.Tone;
import distsys.see.html.HtmlCard;
import distsys.see.text.Markup;
import java.util.ArrayList;
import java.util.List;

/** A table of verdicts. A cell may hold what proves it, and opens when it is clicked; this needs no script. */
public final class Grid implements Shown {

    private enum Look { PLAIN, WIDE, LINK, KEPT, BROKEN }

    /** What stands in a cell, and what proves it; empty if it needs no proof. */
    public static final class Cell {

        private final String text, proof;
        private final Look look;

        private Cell(String text, String proof, Look look) {
            this.text = text;
            this.proof = proof;
            this.look = look;
        }

        /** A value. */
        public static Cell of(String text) {
            return new Cell(text, "", Look.PLAIN);
        }

        /** Words that may take several lines. */
        public static Cell wide(String text) {
            return new Cell(text, "", Look.WIDE);
        }

        /** An address on the web; what is none is shown as it is. */
        public static Cell link(String address) {
            return new Cell(address, "", address.matches("https?://\\S+") ? Look.LINK : Look.WIDE);
        }

        /** Something that was promised and holds. */
        public static Cell kept(String text, String proof) {
            return new Cell(text, proof, Look.KEPT);
        }

        /** Something that was promised and is broken; the proof may have several lines. */
        public static Cell broken(String text, String proof) {
            return new Cell(text, proof, Look.BROKEN);
        }
    }

    private record Row(String name, List<Cell> cells) {}

    private static final String CELL = "padding:5px 6px;border:0;border-top:1px solid "
            + Tone.REST.tint() + ";text-align:left;vertical-align:top;background:none;";

    private final String finding, subtitle;
    private final List<String> heads;
    private final List<Row> rows;

    private Grid(String finding, String subtitle, List<String> heads, List<Row> rows) {
        this.finding = finding;
        this.subtitle = subtitle;
        this.heads = heads;
        this.rows = rows;
    }

    /** An empty one. */
    public static Grid of(String finding, String subtitle) {
        return new Grid(finding, subtitle, List.of(), List.of());
    }

    /** What the columns are called; the first one has the names of the rows. */
    public Grid heads(String names, List<String> others) {
        var all = new ArrayList<>(List.of(names));
        all.addAll(others);
        return new Grid(finding, subtitle, List.copyOf(all), rows);
    }

    /**
     * The same with one more row.
     *
     * @throws IllegalArgumentException if it has not as many cells as there are columns
     */
    public Grid row(String name, List<Cell> cells) {
        if (cells.size() + 1 != heads.size()) {
            throw new IllegalArgumentException("the row \"" + name + "\" has " + cells.size() + " cells; there are " + (heads.size() - 1)
                    + " columns");
        }
        var all = new ArrayList<>(rows);
        all.add(new Row(name, List.copyOf(cells)));
        return new Grid(finding, subtitle, heads, List.copyOf(all));
    }

    @Override public String text() {
        var out = new StringBuilder(finding).append("\n").append(subtitle).append("\n\n| ").append(String.join(" | ", heads))
                .append(" |\n|")
                .append("---|".repeat(heads.size())).append('\n');
        for (Row row : rows) {
            out.append("| ").append(row.name());
            for (Cell cell : row.cells()) out.append(" | ").append(cell.text);
            out.append(" |\n");
        }
        return out.toString();
    }

    @Override public String html() {
        var card = new HtmlCard("ds-table").title(finding).subtitle(subtitle);
        var out = new StringBuilder("<div style=\"overflow-x:auto\" tabindex=\"0\" role=\"group\" aria-label=\"")
                .append(Markup.xml(finding))
                .append("\"><table style=\"border-collapse:collapse;font-size:13px;border:0\"><thead><tr>");
        for (String head : heads) {
            out.append("<th scope=\"col\" style=\"").append(CELL).append("border-top:0;color:" + Tokens.MUTED + ";font-weight:500\">")
                    .append(Markup.xml(head)).append("</th>");
        }
        out.append("</tr></thead><tbody>");
        for (Row row : rows) {
            out.append("<tr style=\"background:none\"><th scope=\"row\" style=\"").append(CELL)
                    .append("min-width:108px;font-weight:500;color:" + Tokens.INK + "\">").append(Markup.xml(row.name()))
                    .append("</th>");
            for (Cell cell : row.cells()) {
                out.append("<td style=\"").append(CELL).append("color:").append(colour(cell.look)).append("\">")
                    .append(html(cell)).append("</td>");
            }
            out.append("</tr>");
        }
        return card.add(out + "</tbody></table></div>").html();
    }

    private static String colour(Look look) {
        return look == Look.KEPT ? Tone.DONE.strong() : look == Look.BROKEN ? Tone.HARM.strong() : Tokens.INK;
    }

    private static String html(Cell cell) {
        String text = Markup.xml(cell.text);
        if (cell.look == Look.WIDE) return text;
        if (cell.look == Look.LINK) {
            return "<a href=\"" + text + "\" target=\"_blank\" rel=\"noopener\">"
                + text.replaceFirst("https?://(www\\.)?([^/]+).*", "$2") + "</a>";
        }
        if (cell.proof.isEmpty()) return "<span style=\"white-space:nowrap\">" + text + "</span>";
        return "<details><summary style=\"cursor:pointer;list-style:none;white-space:nowrap;text-decoration:underline dotted\">" + text
                + "</summary><div style=\"min-width:240px;max-width:420px;white-space:pre-wrap;color:" + Tokens.INK + ";margin-top:4px\">"
                + Markup.xml(cell.proof)
                + "</div></details>";
    }

    @Override public String toString() {
        return text();
    }
}
