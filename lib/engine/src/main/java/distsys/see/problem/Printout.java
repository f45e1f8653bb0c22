package distsys.see.problem;

import distsys.see.html.HtmlCard;
import distsys.see.spacetime.Page;
import distsys.trace.Plural;

/** What problem sheets, exams and interviews share: documents to print, without any script. */
public final class Printout {

    private static final String CSS = """
            @page { margin: 16mm; @bottom-center { content: counter(page); font: 8pt sans-serif; } }
            body { max-width: 46rem; margin: auto; color-scheme: light; font: 10pt/1.35 %s; }
            body { overflow-wrap: anywhere; }
            h1 { margin-bottom: 4px; font-size: 16pt; }
            h2 { margin: 10px 0 0; font-size: 12pt; }
            section { margin-top: 14px; border-top: 1px solid; break-inside: avoid; }
            img:not(.ds-run) { width: 340px !important; }
            .ds-run { max-height: 85mm; }
            .points { font-size: 9pt; font-weight: normal; white-space: nowrap; }
            .rule { height: 7mm; border-bottom: 1px solid #bbb; }
            """.formatted(HtmlCard.SANS);

    private Printout() {}

    /** A whole document. The title is text, and the body is HTML. */
    public static String forStudents(String title, String css, String body) {
        return Page.document(title, CSS + css, body);
    }

    /** The same with a mark that makes {@code handout} and {@code site} refuse it. */
    public static String forStaff(String title, String css, String body) {
        // In two pieces, or tools/course/content/markers.py would refuse this source file too.
        return forStudents(title, css, "<!-- BEGIN " + "SOLUTION -->\n" + body);
    }

    /** To follow a question; empty for 0. */
    public static String points(int count) {
        return count == 0 ? ""
                : " <span class=\"points\">(" + Plural.of(count, "point") + ")</span>";
    }

    /** Ruled lines to write on. */
    public static String lines(int count) {
        return "<div class=\"rule\"></div>".repeat(count);
    }
}
