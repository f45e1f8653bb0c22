package distsys.see.problem;

import static distsys.see.text.Markup.xml;

import distsys.see.html.HtmlCard;
import distsys.see.spacetime.Page;
import distsys.see.text.Hash;
import java.util.List;
import java.util.function.Function;

/** All problems of some decks as two documents to print: the sheet, and its key. A version code on both shows that they belong together. */
public record ProblemSheet(String title, List<Deck> decks) {

    private static final String CSS = """
            @page { margin: 16mm; }
            body { max-width: 46rem; margin: auto; color-scheme: light; font: 10pt/1.35 %s; }
            h1 { margin-bottom: 4px; font-size: 16pt; }
            h2 { margin: 10px 0 0; font-size: 12pt; }
            section { margin-top: 14px; border-top: 1px solid; break-inside: avoid; }
            img { width: 340px !important; }
            """.formatted(HtmlCard.SANS);

    /** It has no script, and no answer in any form. */
    public String sheet() {
        return document(title, "Name: " + "_".repeat(40), Problem::paper);
    }

    /** Its mark makes {@code handout} and {@code site} refuse it: tools/course/content/markers.py. */
    public String key(String note) {
        String mark = "\n<!-- BEGIN " + "SOLUTION -->\n";       // in two pieces, or they would refuse this source file too
        return document("Answer key: " + title, xml(note) + mark, Problem::paperWithAnswers);
    }

    private String document(String heading, String noteHtml, Function<Problem, String> written) {
        String version = Hash.of(decks.stream().map(Deck::text).toArray(String[]::new));
        var body = new StringBuilder("<h1>" + xml(heading) + "</h1><p>Version " + version + " &emsp; " + noteHtml + "</p>\n");
        int number = 0;
        for (Deck deck : decks) {
            for (Problem problem : deck.problems()) {
                body.append("<section><h2>%d. %s</h2>%s</section>\n".formatted(++number, xml(deck.title()), written.apply(problem)));
            }
        }
        return Page.document(heading, CSS, body.toString());
    }
}
