package distsys.incident;

import distsys.see.Card;
import distsys.see.Shown;
import distsys.see.canvas.Tokens;
import distsys.see.canvas.Tone;
import distsys.see.text.Markup;
import java.util.List;

/** Builds a card's text and its HTML together, so that they say the same. Its styles are inline, because a notebook may strip others. */
final class Page implements Shown {

    private static final String PRE = "margin:4px 0;padding:8px;overflow:auto;background:" + Tokens.SURFACE + ";color:" + Tokens.INK
            + ";font-size:12.5px;"
            + "line-height:1.4;white-space:pre-wrap;border:0";

    private final StringBuilder text = new StringBuilder(), html = new StringBuilder();

    /** For what has no common form. The HTML is trusted. */
    Page add(String plain, String markup) {
        text.append(plain);
        html.append(markup);
        return this;
    }

    Page title(String words) {
        return add(words + "\n", "<div style=\"" + Card.TITLE + "\">" + Markup.xml(words) + "</div>");
    }

    Page heading(String words) {
        return add("\n" + words + "\n", "<div style=\"margin:14px 0 2px;font-weight:600\">" + Markup.xml(words) + "</div>");
    }

    Page say(String words) {
        return add(words + "\n", "<p style=\"margin:4px 0\">" + Markup.xml(words) + "</p>");
    }

    Page link(String words, String address) {
        return add(words + ": " + address + "\n", "<p style=\"margin:4px 0\"><a style=\"color:" + Tone.LEAD.strong()
                + ";text-decoration:underline\" href=\""
                + Markup.xml(address) + "\">" + Markup.xml(words) + "</a></p>");
    }

    /** Lines in a fixed font. The script finds them by {@code kind}. */
    Page lines(String kind, List<String> lines) {
        String all = String.join("\n", lines);
        return add(all + "\n", "<pre class=\"ds-" + kind + "\" tabindex=\"0\" style=\"" + PRE + "\">" + Markup.xml(all) + "</pre>");
    }

    /** A part that is folded in HTML. The script finds it by {@code kind}. */
    Page fold(String kind, String summary, Page inside) {
        return add("\n" + summary + "\n" + inside.text, "<details class=\"ds-" + kind + "\" style=\"margin:6px 0;padding:0;border:0\">"
                + "<summary style=\"cursor:pointer;font-weight:600;min-height:24px\">" + Markup.xml(summary) + "</summary>" + inside.html
                + "</details>");
    }

    @Override public String text() {
        return text.toString().strip();
    }

    @Override public String html() {
        return "<div class=\"ds-room tex2jax_ignore mathjax_ignore\" style=\"" + Card.STYLE + ";overflow-wrap:anywhere\">" + html
                + "</div>";
    }

    @Override public String toString() {
        return text();
    }
}
