package distsys.see.html;

import distsys.see.canvas.Tokens;
import distsys.see.text.Markup;
import java.util.List;

/** A table inside a card: numbers to the right and aligned, words to the left. */
public final class HtmlTable {

    private static final String HEAD = "padding:5px 10px;color:" + Tokens.MUTED
            + ";font-weight:500;font-size:13px;border:0;background:none;";

    /** A column as it is written: its name, its side, its cells. */
    public record Column(String name, boolean number, List<String> cells) {}

    private HtmlTable() {}

    /** @param title names the table for screen readers */
    public static String of(String title, List<Column> columns) {
        var out = new StringBuilder("<div style=\"overflow-x:auto\" tabindex=\"0\" role=\"group\" aria-label=\"the table: "
                + Markup.xml(title) + "\">"
                + "<table style=\"border-collapse:collapse;margin-top:8px;font-size:14px;border:0;background:none;color:inherit;"
                + "font-variant-numeric:tabular-nums\"><thead><tr>");
        for (Column c : columns) {
            out.append("<th scope=\"col\" style=\"").append(HEAD).append(side(c)).append("\">")
                    .append(Markup.xml(c.name())).append("</th>");
        }
        out.append("</tr></thead><tbody>");
        int rows = columns.isEmpty() ? 0 : columns.getFirst().cells().size();
        for (int r = 0; r < rows; r++) {
            out.append("<tr style=\"background:none;border-top:1px solid " + Tokens.RULE + "\">");
            for (Column c : columns) {
                out.append("<td style=\"padding:5px 10px;").append(side(c)).append("\">")
                        .append(Markup.xml(c.cells().get(r))).append("</td>");
            }
            out.append("</tr>");
        }
        return out.append("</tbody></table></div>").toString();
    }

    private static String side(Column c) {
        return c.number() ? "text-align:right" : "text-align:left";
    }
}
