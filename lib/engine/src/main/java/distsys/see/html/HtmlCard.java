package distsys.see.html;

import distsys.see.canvas.Canvas;
import distsys.see.canvas.Tokens;
import distsys.see.cast.Heading;
import distsys.see.text.Markup;
import distsys.trace.Plural;
import java.util.List;

/**
 * Builds the card around everything that is shown as HTML. Texts are escaped unless a parameter is called {@code html}. Styles are inline,
 * because JupyterLab keeps only those in a notebook that is not trusted.
 */
public final class HtmlCard {

    public static final String SANS = Tokens.of("sans"), MONO = Tokens.of("mono");

    /** It follows the colour scheme of its page. Its padding is less on a phone. */
    public static final String STYLE = Tokens.themed("box-sizing:border-box;max-width:1010px;margin:4px 0;background:var(--ds-paper);"
            + "color:var(--ds-ink);border-radius:var(--ds-radius);padding:clamp(12px,4vw,20px) clamp(12px,4vw,var(--ds-padding));"
            + "font-size:var(--ds-label);line-height:1.45;text-align:left;font-family:var(--ds-sans)");

    public static final String TITLE = Tokens.themed("margin:0;font-size:clamp(var(--ds-name),3.4vw,var(--ds-title));line-height:1.3;"
            + "font-weight:600;color:var(--ds-ink)");
    public static final String SUBTITLE = Tokens.themed("margin:2px 0 8px;font-size:var(--ds-label);color:var(--ds-muted)");

    private final StringBuilder out = new StringBuilder();

    /** @param classes by which scripts and style sheets find it; may be empty */
    public HtmlCard(String classes) {
        out.append("<div class=\"").append(classes).append(classes.isEmpty() ? "" : " ").append("tex2jax_ignore mathjax_ignore\" style=\"")
                .append(STYLE).append("\">");
    }

    /** Adds the title. */
    public HtmlCard title(String text) {
        return add("<div style=\"" + TITLE + "\">" + Markup.xml(text) + "</div>");
    }

    /** Adds the title, and the subtitle if there is one. */
    public HtmlCard heading(Heading heading) {
        return add(html(heading));
    }

    private static String html(Heading heading) {
        return "<div style=\"" + TITLE + "\">" + heading.html(heading.title()) + "</div>"
                + (heading.subtitle().isEmpty() ? "" : "<div style=\"" + SUBTITLE + "\">" + heading.html(heading.subtitle()) + "</div>");
    }

    /** Adds what is behind Inspect: some markup, and the heading's settings. The player takes the place of its summary. */
    public HtmlCard inspect(Heading heading, String html) {
        if (html.isEmpty() && heading.settings().isEmpty()) return this;
        String settings = heading.settings().isEmpty() ? "" : "<p style=\"" + SUBTITLE + "\">" + Markup.xml(heading.settings()) + "</p>";
        return add("<details class=\"ds-inspect\"><summary style=\"cursor:pointer;font-weight:600\">Inspect</summary>" + html + settings
                + "</details>");
    }

    /** A sentence for each step of a picture, to unfold. */
    public static String steps(List<String> steps) {
        var list = new StringBuilder("<details class=\"ds-text\" style=\"margin-top:8px\"><summary style=\"cursor:pointer\">The ")
                .append(Plural.of(steps.size(), "step")).append(" in words</summary>")
                .append("<ol style=\"margin:8px 0 0;padding-left:44px;font-variant-numeric:tabular-nums\">");
        for (String step : steps) list.append("<li>").append(Markup.xml(step)).append("</li>");
        return list.append("</ol></details>").toString();
    }

    /** Adds the line below the title. */
    public HtmlCard subtitle(String text) {
        return subtitleOf(Markup.xml(text));
    }

    /** The same from markup in which all text has been escaped. */
    public HtmlCard subtitleOf(String html) {
        return add("<div style=\"" + SUBTITLE + "\">" + html + "</div>");
    }

    /** Adds markup in which all text has been escaped. */
    public HtmlCard add(String html) {
        out.append(html);
        return this;
    }

    /** The finished card. */
    public String html() {
        return out + "</div>";
    }

    /** A card with nothing but a sentence, where there is nothing to draw. */
    public static String sentence(String text) {
        return new HtmlCard("").title(text).html();
    }

    /** The card of a picture that stands alone, with its title. */
    public static void draw(Canvas canvas, String title, String subtitle, int height) {
        int width = Canvas.WIDTH - 2 * Canvas.MARGIN;
        String look = canvas.sheet().width("title", title) <= width ? "title" : "long-title";
        canvas.rectangle("card", 0, 0, Canvas.WIDTH, height, 16);
        canvas.text(look, Canvas.MARGIN, 38, canvas.sheet().fit(look, title, width));
        if (!subtitle.isEmpty()) canvas.text("sub", Canvas.MARGIN, 60, canvas.sheet().fit("sub", subtitle, width));
    }

    /** A picture under its title, and below it something to unfold. @param picture HTML, such as that of {@link Sizes} */
    public static String figure(String title, String subtitle, String picture, String summary, String unfolded) {
        return figure(Heading.of(title, subtitle), picture, summary, unfolded);
    }

    public static String figure(Heading heading, String picture, String summary, String unfolded) {
        return "<figure class=\"ds-chart tex2jax_ignore mathjax_ignore\" style=\"" + STYLE + "\"><figcaption>" + html(heading)
                + "</figcaption>" + picture + "<details style=\"margin-top:8px\"><summary style=\"cursor:pointer\">" + summary
                + "</summary>" + unfolded + "</details>" + Sizes.inliner(picture) + "</figure>";
    }
}
