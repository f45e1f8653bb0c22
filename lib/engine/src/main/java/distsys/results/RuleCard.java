package distsys.results;

import distsys.run.rules.WithoutRule.Line;
import distsys.see.Shown;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.StackedPng;
import distsys.see.html.HtmlCard;
import distsys.see.html.Scripts;
import distsys.see.html.Sizes;
import distsys.see.text.Hash;
import distsys.see.text.Markup;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** The picture of a {@link RuleSwitch}. Its buttons need only a style sheet; a viewer that strips it shows both sides. */
public record RuleCard(int rule, List<Line> lines, Side off, Side on, String note) implements Shown {

    /** Of the 200 KB of an output; the rest is for the text, and for escaping. */
    private static final int MOST_BYTES = 175_000, MOST_CHARACTERS = 2_000;

    /** One outcome. {@code holds} is null if it is unknown, and {@code result} is a picture or any other value. */
    public record Side(Boolean holds, String claim, String words, Object result) {
        public static Side judged(Boolean holds, String claim, Object result) {
            return new Side(holds, claim, "“" + claim + (holds == null ? "” is unknown" : holds ? "” holds" : "” fails"), result);
        }

        String verdict() {
            return (holds == null ? "" : holds ? "✓ " : "✗ ") + words;
        }

        String tone() {
            return holds == null ? "down" : holds ? "good" : "harm";
        }

        String text() {
            String text = result instanceof Shown shown ? shown.text() : Objects.toString(result, "");
            return text.length() <= MOST_CHARACTERS ? text : text.substring(0, text.offsetByCodePoints(MOST_CHARACTERS, -1)) + "…";
        }
    }

    public record Refusal(String text) implements Shown {
        @Override public String html() {
            return HtmlCard.sentence(text);
        }

        @Override public String toString() {
            return text;
        }
    }

    private String title() {
        if (off.holds == null || on.holds == null) return "The same scenario without rule " + rule + " and with it";
        String subject = off.claim.isEmpty() ? "the scenario" : "“" + off.claim + "”", good = off.claim.isEmpty() ? "passes" : "holds";
        if (off.holds && on.holds) return "Here " + subject + " " + good + " even without rule " + rule;
        if (!on.holds) return "The scenario fails with rule " + rule + (off.holds ? ", but not without it" : " as well as without it");
        return "With rule " + rule + ", " + subject + " " + good + "; without the rule, it fails";
    }

    private String subtitle() {
        String name = lines.getFirst().name();
        return ("Rule " + rule + (name.isEmpty() ? "" : ": " + name) + ". Both sides run the same scenario. " + note).strip();
    }

    private String code(String separator) {
        return lines.stream().map(Line::code).collect(Collectors.joining(separator));
    }

    @Override public String text() {
        String text = "rule switch: " + title() + ". " + subtitle() + "\n" + code("\n") + "\n\nRule off: " + off.verdict() + "\n"
                + off.text() + "\n\nRule on: " + on.verdict() + "\n" + on.text();
        return text + "\ndata " + Hash.of(text);
    }

    @Override public String html() {
        String html = html(true);
        return html.getBytes(StandardCharsets.UTF_8).length <= MOST_BYTES ? html : html(false);
    }

    private String html(boolean withPictures) {
        var card = new HtmlCard("ds-rule").title(title()).subtitle(subtitle());
        if (!withPictures) card.subtitle("The two pictures are too large for one output: choose smaller ones with show(…).");
        // Each form has its own group of radio buttons, so that several switches can share a page.
        card.add("<form class=\"dr-switch\" style=\"display:none\"><div role=\"radiogroup\" aria-label=\"Rule " + rule + "\">");
        for (String side : List.of("off", "on", "both")) {
            card.add("<label><input type=\"radio\" name=\"side\" data-lm-suppress-shortcuts=\"true\" value=\"" + side + "\""
                    + (side.equals("both") ? " checked>Both" : ">Rule " + side) + "</label>");
        }
        String sides = Scripts.sharing(pane("off", off, withPictures) + pane("on", on, withPictures));
        return card.add("</div></form><div class=\"dr-sides\">" + sides + "</div>")
                .add("<style>" + Sheet.resource("live/rule.css").replaceAll("(?s)/\\*.*?\\*/|\n", "") + "</style>").html();
    }

    private String pane(String name, Side side, boolean withPicture) {
        String picture = withPicture && side.result instanceof Shown shown ? shown.html() : null, tag = name.equals("off") ? "del" : "span";
        // In half a column, a drawing would turn into the tall one for phones.
        String width = picture == null || Sizes.within(picture).isEmpty() ? "" : "dr-wide ";
        return "<div class=\"dr-side " + width + "dr-" + name + "\"><div class=\"dr-head dr-" + side.tone()
                + "\"><b>Rule " + name + "</b> <b>" + Markup.xml(side.verdict())
                + "</b></div><div class=\"dr-code\" style=\"font-family:" + HtmlCard.MONO + "\"><" + tag + ">"
                + Markup.xml(code("\n")) + "</" + tag + "></div>"
                + (picture != null ? picture : "<div class=\"dr-text\">" + Markup.xml(side.text()) + "</div>") + "</div>";
    }

    @Override public byte[] png() {
        var parts = List.of(part("Rule off", off), part("Rule on", on));
        if (parts.stream().allMatch(part -> part.png() == null)) return null;
        // Beside a large page, an output has no room for a PNG at twice its size.
        return StackedPng.of(title(), subtitle() + " The line: " + code(" "), parts, html().length() <= MOST_BYTES / 2 ? 2 : 1);
    }

    @Override public String toString() {
        return text();
    }

    private static StackedPng.Part part(String name, Side side) {
        return new StackedPng.Part(name + "   " + side.verdict(), side.tone(), side.text().lines().findFirst().orElse(""),
                side.result instanceof Shown shown ? shown.png() : null);
    }
}
