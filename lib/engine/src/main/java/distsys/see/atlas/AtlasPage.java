package distsys.see.atlas;

import distsys.see.atlas.AtlasContent.Evidence;
import distsys.see.atlas.AtlasContent.Place;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.SvgCanvas;
import distsys.see.canvas.Tokens;
import distsys.see.canvas.Tone;
import distsys.see.html.HtmlCard;
import distsys.see.html.Sizes;
import distsys.see.text.Hash;
import distsys.see.text.Markup;
import distsys.trace.Plural;
import java.util.List;
import java.util.Map;

/**
 * An atlas as HTML. What everyone gets, script or no script: the map with its alternative text, every piece of evidence to be
 * unfolded, all places in words. Where scripts run, {@code atlas.js} makes the places of the map buttons.
 */
public final class AtlasPage {

    private static final String SCRIPT = Sheet.resource("atlas.js").replaceAll("(?m)^\\s*(//.*)?\\n|(?m)^\\s+", "");

    private final AtlasContent atlas;
    private final List<Place> places;
    private final List<Evidence> evidence;
    private final Map<Integer, List<String>> brokenBy;

    public AtlasPage(AtlasContent atlas) {
        this.atlas = atlas;
        places = atlas.places();
        evidence = atlas.evidence();
        brokenBy = atlas.brokenBy();
    }

    public String html() {
        var sizes = new Sizes(Sheet.ATLAS, atlas.title(), atlas.description(), width -> {
            var figure = new AtlasFigure(atlas, width, false);
            return new Sizes.Fitted(figure.width(), figure::draw);
        });
        String id = "da" + Hash.of(atlas.text());
        var card = new HtmlCard("ds-atlas " + id).title(atlas.title()).subtitle(atlas.subtitle());
        var out = new StringBuilder("<div class=\"ds-picture\" role=\"group\" aria-label=\"the map\">").append(sizes.html(atlas.text()))
                .append("</div>");
        if (!brokenBy.isEmpty()) out.append("<p class=\"ds-still\" style=\"margin:8px 0 0\">What breaks the models, to be unfolded:</p>");
        brokenBy.forEach((which, broken) -> evidence(out, which, broken));
        words(out);
        script(out, id);
        return card.add(out.toString()).html();
    }

    private void evidence(StringBuilder out, int which, List<String> broken) {
        Evidence one = evidence.get(which);
        out.append("<details class=\"ds-evidence\" data-e=\"").append(which).append("\" style=\"margin-top:8px\"><summary style=\"cursor:pointer\"><span style=\"color:" + Tone.HARM.strong() + ";font-weight:600\">✗ ")
                .append(Markup.xml(String.join(", ", broken))).append("</span></summary><p style=\"margin:8px 0;padding:8px 12px;border-radius:6px;background:" + Tone.HARM.tint() + ";color:" + Tokens.INK + "\">")
                .append(Markup.xml(one.sentence())).append("</p>");
        if (!one.spans().isEmpty()) {
            var canvas = new SvgCanvas(Sheet.ATLAS);
            int[] size = EvidenceFigure.draw(canvas, one);
            String words = "timeline of " + Plural.of(one.spans().size(), "operation") + ": " + one.sentence();
            String svg = canvas.themed(0, size[0], size[1], "timeline", words);
            out.append("<div style=\"overflow-x:auto\" tabindex=\"0\" role=\"group\" aria-label=\"timeline\"><img alt=\"").append(Markup.xml(words)).append("\" width=\"").append(size[0]).append("\" height=\"").append(size[1])
                    .append("\" style=\"display:block;max-width:100%;height:auto;min-width:").append(Sizes.least(size[0]))
                    .append("px\" src=\"").append(Markup.dataUri(svg)).append("\"></div>");
        }
        out.append("</details>");
    }

    private void words(StringBuilder out) {
        out.append("<details style=\"margin-top:10px\"><summary style=\"cursor:pointer\">All ").append(Plural.of(places.size(), "model"))
                .append(" in words</summary><ul>");
        for (Place p : places) {
            out.append("<li>").append(switch (p.mark()) {
                case KEPT -> "✓ kept: ";
                case BROKEN -> "✗ broken: ";
                case OPEN -> "? open: ";
            }).append(Markup.xml(p.title())).append("</li>");
        }
        out.append("</ul></details>");
    }

    private void script(StringBuilder out, String id) {
        var why = new StringBuilder();
        var names = new StringBuilder();
        var which = new StringBuilder();
        for (Place p : atlas.drawn()) {
            String comma = why.isEmpty() ? "" : ",";
            Markup.json(why.append(comma), p.why());
            Markup.json(names.append(comma), p.title() + ": " + p.mark().word);
            which.append(comma).append(p.evidence());
        }
        out.append("<script>(").append(SCRIPT.strip()).append(")(\"").append(id).append("\",[").append(why).append("],[").append(names).append("],[").append(which).append("]);</script>");
    }
}
