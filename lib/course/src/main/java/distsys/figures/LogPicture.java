package distsys.figures;

import distsys.see.Card;
import distsys.see.Shown;
import distsys.see.html.HtmlCard;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Raft logs as rows of boxes, in panels side by side. */
public record LogPicture(String title, Panel... panels) implements Shown {

    private static final List<String> TINTS =
            List.of("rest-tint", "id1-tint", "id2-tint", "id3-tint");

    /**
     * One server's log.
     *
     * @param framed the index that has a frame; 0 for none
     * @param note   stands beside it; one that begins with ✗ is a violation, and is red
     */
    public record Row(String name, List<Integer> terms, int framed, String note) {

        /** A server's name and the terms of its entries. */
        public Row(String name, List<Integer> terms) {
            this(name, terms, 0, "");
        }

        /** The term of this entry, or 0 if there is none. */
        public int termAt(int index) {
            return index < 1 || index > terms.size() ? 0 : terms.get(index - 1);
        }

        Row marked(int index, String text) {
            return new Row(name, terms, index, text);
        }

        boolean isViolation() {
            return note.startsWith("✗");
        }

        private String box(int index) {
            return index <= terms.size() ? "" + termAt(index) : " ";
        }

        private String text(int width) {
            String boxes = joined(width, i -> (i == framed ? "[%s]" : " %s ").formatted(box(i)));
            return "  %-10s%s  %s".formatted(name, boxes, note).stripTrailing();
        }

        private String html(int width) {
            String ink = isViolation() ? "harm" : "ink";
            String boxes = joined(width, i -> {
                String tint = i > terms.size() ? "paper" : TINTS.get(termAt(i) % TINTS.size());
                return cell(tint, "ink", "text-align:center;border-radius:6px;border:2px solid "
                        + Card.colour(i == framed ? ink : tint), box(i));
            });
            return "<tr style='background:none'>" + cell("paper", "ink", "font-weight:600", name)
                    + boxes + cell("paper", ink, "", note) + "</tr>";
        }
    }

    /** Rows under a caption. */
    public record Panel(String caption, List<Row> rows) {

        private int width() {
            return rows.stream().mapToInt(row -> Math.max(row.terms().size(), row.framed())).max()
                    .orElse(0);
        }

        private String text() {
            return caption + "\n"
                    + rows.stream().map(row -> row.text(width())).collect(Collectors.joining("\n"));
        }

        private String html() {
            return "<div style='max-width:100%;overflow-x:auto' tabindex='0'><b>" + caption
                    + "</b><table style='border-collapse:separate;border-spacing:2px;"
                    + "table-layout:auto;margin:0;font-size:15px'>"
                    + "<tr style='background:none;font-size:12px'>"
                    + cell("paper", "muted", "", "index")
                    + joined(width(), i -> cell("paper", "muted", "text-align:center", "" + i))
                    + "</tr>"
                    + rows.stream().map(row -> row.html(width())).collect(Collectors.joining())
                    + "</table></div>";
        }
    }

    private static String joined(int width, IntFunction<String> atIndex) {
        return IntStream.rangeClosed(1, width).mapToObj(atIndex).collect(Collectors.joining());
    }

    private static String cell(String fill, String ink, String style, String text) {
        return "<td style='background:" + Card.colour(fill) + ";color:" + Card.colour(ink)
                + ";border:0;padding:2px 6px;text-align:left;white-space:nowrap;" + style + "'>"
                + text + "</td>";
    }

    /** Whether no row shows a violation. */
    public boolean isSound() {
        return Stream.of(panels).flatMap(panel -> panel.rows().stream())
                .noneMatch(Row::isViolation);
    }

    @Override public String text() {
        return title + "\n\n"
                + Stream.of(panels).map(Panel::text).collect(Collectors.joining("\n\n"));
    }

    @Override public String toString() {
        return text();
    }

    @Override public String html() {
        String drawn = Stream.of(panels).map(Panel::html).collect(Collectors.joining());
        return new HtmlCard("ds-strips").title(title)
                .subtitle("a box is a log entry, and its number is the entry's term")
                .add("<div style='display:flex;flex-wrap:wrap;gap:16px 32px;margin-top:8px'>"
                        + drawn + "</div>").html();
    }
}
