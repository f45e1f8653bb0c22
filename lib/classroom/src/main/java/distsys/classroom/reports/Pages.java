package distsys.classroom.reports;

import distsys.classroom.files.Console;
import distsys.classroom.intake.WrittenAnswer;
import distsys.classroom.marks.Mark;
import distsys.classroom.uploads.Submission;
import distsys.classroom.uploads.UnreadFile;
import distsys.see.canvas.Tokens;
import distsys.see.text.Markup;
import distsys.trace.Plural;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** What the pages for a class, a student and a written question have in common. */
final class Pages {

    static final String END = "</body></html>";

    /** The most that is shown: cells of tables, characters of an address, files of one answer. */
    private static final int TABLE_CELLS = 10_000, ADDRESS = 100, FILES = 5;
    private static final String STYLE = Tokens.light(resource("pages.css"));
    private static final List<org.commonmark.Extension> TABLES = List.of(TablesExtension.create());
    private static final Parser PARSER = Parser.builder().extensions(TABLES).build();
    private static final HtmlRenderer HTML =
            HtmlRenderer.builder().extensions(TABLES).escapeHtml(true).sanitizeUrls(true).build();

    /** Letters that are left out on purpose: numbering, languages, pictures and long addresses. */
    private static final Pattern UNSHOWN = Pattern.compile("(?m)^[\\h>]*\\d+[.)]|(```|~~~)\\h*\\w+"
            + "|\\(data:[^)]*\\)|^\\[contents]: \\w+|(?<=]\\([^)]{" + ADDRESS + "})[^)]+");

    private Pages() {}

    /** @param head more HTML for the head */
    static StringBuilder begin(String title, String head) {
        return new StringBuilder("<!doctype html><html lang='en'><meta charset='utf-8'>")
                .append("<meta name='viewport' content='width=device-width'>").append(head)
                .append("<title>").append(Markup.xml(title)).append("</title><style>").append(STYLE)
                .append("</style><body><h1>").append(Markup.xml(title)).append("</h1>");
    }

    static String resource(String name) {
        try (InputStream in = Pages.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A paragraph of this text. */
    static String line(String style, String text) {
        return "<p class='" + style + "'>" + Markup.xml(text) + "</p>";
    }

    /**
     * A line about a file, without the instructor's and the platform's part of the
     * path.
     */
    static String problem(String line) {
        return line.replaceFirst("^.*?(_assignsubmission_[a-z]+_?/?|_\\d+_\\d+_)", "");
    }

    /** Empty if it was on time. */
    static String late(Mark mark) {
        if (!(mark instanceof Mark.Earned late) || late.daysLate() == 0) return "";
        return "Handed in " + Plural.of(late.daysLate(), "day") + " late"
                + (late.freeDays() == 0 ? "." : ", " + late.freeDays() + " of them free.");
    }

    /**
     * Markdown as HTML. Its own HTML, links and pictures stay text, so nothing runs or is fetched.
     */
    static String prose(String markdown) {
        long widest = markdown.lines().mapToLong(line -> line.chars().filter(c -> c == '|').count())
                .max().orElse(0);
        // A table's short rows are filled up, so a little text can make millions of cells.
        if (widest * markdown.lines().count() > TABLE_CELLS) return line("typed", markdown);
        try {
            Node document = PARSER.parse(markdown);
            document.accept(new AbstractVisitor() {
                @Override public void visit(Link link) {
                    unwrap(link, link.getDestination());
                }

                @Override public void visit(Image image) {
                    unwrap(image, image.getDestination().startsWith("data:") ? "a picture"
                            : image.getDestination());
                }

                private void unwrap(Node node, String address) {
                    visitChildren(node);
                    while (node.getFirstChild() != null) node.insertBefore(node.getFirstChild());
                    String shown = address.substring(0, Math.min(ADDRESS, address.length()));
                    node.insertBefore(new Text(" (" + shown + ")"));
                    node.unlink();
                }
            });
            String html = HTML.render(document);
            // A table drops the cells that its header lacks, as after “a || b”.
            return letters(html.replaceAll("<[^<>]*>", "")) < letters(UNSHOWN.matcher(markdown)
                    .replaceAll("")) ? line("typed", markdown)
                    : "<div class='prose'>" + html + "</div>";
        } catch (StackOverflowError | RuntimeException tooDeep) {
            return line("typed", markdown);
        }
    }

    private static int letters(String text) {
        return text.replaceAll("&#?\\w{1,8};|[^\\p{L}\\p{N}]", "").length();
    }

    /** What the student wrote, file by file. */
    static String answer(WrittenAnswer answer) {
        if (!answer.hasText() && answer.unread().isEmpty()) {
            return line("sub", "The file was handed in, but the answer is empty.");
        }
        var html = new StringBuilder();
        List<Submission> files = answer.hasText() ? answer.files() : List.of();
        for (Submission file : files.subList(0, Math.min(FILES, files.size()))) {
            String from = "From " + file.place().replaceFirst("(?s).*/", "");
            if (answer.isGuess()) html.append(line("sub", from + ", which names no question:"));
            else if (files.size() > 1) html.append(line("sub", from + ":"));
            html.append(prose(answer.text(file)));
        }
        if (files.size() > FILES) {
            html.append(line("sub", "And " + Plural.of(files.size() - FILES, "more file") + "."));
        }
        return html.append(files("Handed in as a file that cannot be shown here: ",
                answer.unread())).toString();
    }

    /** Empty if there are none. */
    static String files(String introduction, List<UnreadFile> files) {
        return files.isEmpty() ? "" : line("sub", introduction
                + Console.some(files.stream().map(file -> problem(file.place())).toList()));
    }
}
