package distsys.see.spacetime;

import distsys.model.NodeId;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.Tokens;
import distsys.see.cast.Heading;
import distsys.see.html.HtmlCard;
import distsys.see.html.Scripts;
import distsys.see.html.Sizes;
import distsys.see.scene.Frames;
import distsys.see.text.Hash;
import distsys.see.text.Json;
import distsys.see.text.Markup;
import distsys.see.text.Note;
import distsys.see.text.Words;
import distsys.trace.Event;
import distsys.trace.Plural;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A diagram as HTML. What everyone gets, script or no script: the picture with its alternative text, the states as a table that opens, the
 * events as a list. Where scripts run, {@link Scripts} puts live pieces in their place, from the trace that the page carries.
 *
 * <p>The container is {@code .ds-trace}. It holds the player, whose slider has {@code aria-valuetext}, the event marks {@code [data-seq]}
 * and the state panel {@code .ds-state}. The script, from {@code live/}, shows the library's drawing until the reader zooms or asks for
 * other details. A step veils what comes later; while Inspect is open, it shades the event's causal past and future instead.
 *
 * <p>{@code tools/browser/widgets/trace.spec.mjs} checks the widget with axe, by keyboard, at 320 pixels and with hostile text.
 * {@code ./course bench trace} measures how long a step in a run of 10,000 events takes to paint.
 */
public final class Page {

    /** What an output may hold is bounded; the trace takes this much of it at most. */
    private static final int TRACE_IN_OUTPUT = 22_000;
    /** A line of causes is highlighted this far back: an output does not carry more events than that. */
    private static final int CAUSES = 2_000;
    /** Of two that share an output. */
    public static final int HALF = 12_000;

    /** In bytes: the stills, and the drawings that the script puts in their place. */
    private static final int STILLS = 50_000, DRAWINGS = 24_000;

    private final Diagram diagram;
    private final DiagramContent of;
    private final List<Event> events;

    public Page(Diagram diagram) {
        this.diagram = diagram;
        of = diagram.content();
        this.events = of.window().events();
    }

    /** As the output of a cell. */
    public String html() {
        return html(TRACE_IN_OUTPUT);
    }

    public String html(int mostBytesOfTrace) {
        return card(Excerpt.of(of, mostBytesOfTrace), false);
    }

    /** As a part of a document, with the whole run. */
    public String whole() {
        return card(Excerpt.of(of, Integer.MAX_VALUE), false);
    }

    /** As a document of its own, with the whole run, that needs nothing else and reaches out to nothing. */
    public String document() {
        return document(of.title(), """
                :root { color-scheme: light dark; }
                body { margin: 0; padding: 12px; }
                main { max-width: 1600px; margin: 0 auto; }
                .ds-trace { max-width: none !important; }
                """, card(Excerpt.of(of, Integer.MAX_VALUE), true));
    }

    /** A document that needs nothing else: its policy lets it load nothing from anywhere. */
    public static String document(String title, String css, String body) {
        return """
                <!doctype html>
                <html lang="en">
                <head>
                <meta charset="utf-8">
                <meta name="viewport" content="width=device-width, initial-scale=1">
                <meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'; script-src 'unsafe-inline'">
                <title>%s</title>
                <style>
                %s</style>
                </head>
                <body>
                <main>
                %s
                </main>
                </body>
                </html>
                """.formatted(Markup.xml(title), css, body);
    }

    private String card(Excerpt excerpt, boolean alone) {
        // Older releases began it with "ds" alone. Their script would take over this run's picture in the same page.
        String id = "dsl" + Hash.of(of.text());
        var card = new HtmlCard("ds-trace " + id);
        Heading heading = of.heading();
        if (!alone) card.heading(heading);
        else card.add("<h1 style=\"" + HtmlCard.TITLE + "\">" + heading.html(of.title()) + "</h1>").subtitle(heading.subtitle());
        if (of.reason() != null) {
            card.add("<p class=\"ds-still\" style=\"margin:6px 0\">" + Markup.xml(Words.because(of.trace(), of.reason())) + "</p>");
        }
        card.add("<div class=\"ds-picture\">" + stills() + "</div>");
        if (of.detail().states()) card.add(states());
        String note = excerpt.note().isEmpty() ? "" : "<p style=\"" + HtmlCard.SUBTITLE + "\">" + excerpt.note() + "</p>";
        card.inspect(heading, (of.detail().states() ? "" : states()) + inWords() + note);
        if (!events.isEmpty()) card.add(Scripts.start(id, excerpt.word(), options(excerpt, alone)));
        return card.html();
    }

    private String stills() {
        return Sizes.untilLive(Sheet.LANES, of.title(), of.description(), STILLS,
                width -> new Sizes.Fitted(diagram.width(width), canvas -> diagram.backdrop(canvas, width, 4) + 4)).html(of.text());
    }

    private String inWords() {
        String which = events.size() == 1 ? "The event"
                : "The " + Plural.of(events.size(), "event") + (events.size() < of.trace().events().size() ? " shown, " : "");
        return "<details class=\"ds-text\" style=\"margin-top:10px\"><summary style=\"cursor:pointer\">" + which + " in words</summary>"
                + EventList.html(of.trace(), events) + "</details>";
    }

    private String states() {
        Event instant = States.instant(of);
        if (instant == null) return "";
        Map<NodeId, Map<String, String>> states = States.of(diagram);
        var out = new StringBuilder("<table class=\"ds-state\" style=\"border-collapse:collapse;margin-top:6px;font-size:13px\"><caption style=\"caption-side:top;text-align:left;white-space:nowrap;color:" + Tokens.MUTED + ";padding:2px 0\">state at #")
                .append(instant.seq()).append(", ").append(of.trace().moment(instant.time())).append("</caption><tbody>");
        for (NodeId node : states.keySet()) {
            out.append("<tr style=\"background:none\"><th scope=\"row\" style=\"text-align:left;padding:2px 12px 2px 0;font-weight:600\">").append(Markup.xml(node.name()))
                    .append("</th><td style=\"text-align:left;padding:2px 0;font-family:").append(HtmlCard.MONO)
                            .append("\">");
            Map<String, String> state = states.get(node);
            out.append(state.isEmpty() ? "–" : "");
            state.forEach((field, value) -> out.append("<span style=\"margin-right:14px\">").append(Markup.xml(field + "=" + value))
                    .append("</span>"));
            out.append("</td></tr>");
        }
        return "<details class=\"ds-states\" style=\"margin-top:6px\"" + (of.detail().states() ? " open" : "")
                + "><summary style=\"cursor:pointer\">The state of each node</summary>" + out + "</tbody></table></details>";
    }

    /** What the author of the picture asked for, as JSON. */
    private String options(Excerpt excerpt, boolean linked) {
        var out = new StringBuilder("{\"selected\":").append(of.selected() == null ? -1 : of.selected().seq()).append(",\"from\":")
                .append(of.drawn().from()).append(",\"to\":").append(of.drawn().to()).append(",\"linked\":").append(linked)
                .append(of.simple() ? ",\"simple\":true" : "")
                .append(",\"numbered\":").append(of.detail().numbers()).append(",\"withArguments\":").append(of.detail().arguments())
                .append(",\"withFields\":").append(of.detail().states())
                .append(",\"knots\":").append(numbers(of.warp().knots().stream().flatMap(k -> Stream.of(k.time(), Math.round(k.place())))))
                .append(",\"lines\":").append(numbers(diagram.nodes().stream().map(NodeId::index)))
                .append(",\"cut\":").append(numbers(of.cut().stream())).append(",\"title\":");
        Markup.json(out, of.title());
        out.append(",\"cast\":").append(Json.of(of.cast().json(of.trace().nodes(), events)))
                .append(",\"faults\":").append(Json.of(excerpt.faults()))
                .append(",\"isAboutEvents\":").append(of.isAboutEvents())
                .append(",\"drawings\":").append(Json.of(new Frames(diagram, Sheet.LANES).packed(DRAWINGS)));
        out.append(",\"fields\":");
        Markup.json(out, String.join(" ", of.chosenFields()));
        out.append(",\"notes\":[");
        for (int i = 0; i < of.notes().size(); i++) {
            Note note = of.notes().get(i);
            out.append(i == 0 ? "[" : ",[").append(note.seq()).append(',');
            Markup.json(out, note.label());
            out.append(',').append(note.violation()).append(']');
        }
        out.append("],\"path\":").append(of.reason() == null ? "[]" : numbers(of.reason().path().stream().limit(CAUSES).map(Event::seq)))
                .append(",\"reason\":");
        Markup.json(out, of.reason() == null ? "" : Words.because(of.trace(), of.reason()));
        out.append(",\"before\":[");
        for (int i = 0; i < excerpt.before().size(); i++) {
            if (i > 0) out.append(',');
            fields(out, excerpt.before().get(i));
        }
        return out.append("]}").toString();
    }

    private static String numbers(Stream<? extends Number> all) {
        return all.toList().toString().replace(" ", "");
    }

    private static void fields(StringBuilder out, Map<String, String> fields) {
        out.append('{');
        boolean first = true;
        for (var f : fields.entrySet()) {
            if (!first) out.append(',');
            first = false;
            Markup.json(out, f.getKey());
            out.append(':');
            Markup.json(out, f.getValue());
        }
        out.append('}');
    }
}
