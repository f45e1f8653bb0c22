package distsys.see.play;

import com.fasterxml.jackson.databind.JsonNode;
import distsys.see.canvas.Icon;
import distsys.see.canvas.Palette;
import distsys.see.canvas.Sheet;
import distsys.see.canvas.Tokens;
import distsys.see.cast.Casting;
import distsys.see.cast.Hints;
import distsys.see.html.HtmlCard;
import distsys.see.html.Scripts;
import distsys.see.spacetime.Page;
import distsys.see.text.Hash;
import distsys.see.text.Json;
import distsys.see.text.Markup;
import distsys.trace.Packed;
import distsys.trace.Plural;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A level's output: a still that can be solved on paper, and the script that replaces it. The still gives no answer away. */
public final class Board {

    private static final Scripts.Script SCRIPT = Scripts.script(Sheet.resource("play/board.css"), "live/elements", "live/attempt",
            "play/rules", "play/words", "play/brief", "play/cards", "play/diagram", "play/tray", "play/coach", "play/sharing",
            "play/level", "play/restoring", "play/start");
    private static final Scripts.Script WALK = Scripts.script(Sheet.resource("play/board.css") + Sheet.resource("play/walk.css"),
            "live/elements", "play/rules", "play/words", "play/cards", "play/diagram", "play/tray", "play/path", "play/walk");
    /** In bytes, which leaves room for the text: docs/outputs.md. */
    private static final int LARGEST = 195_000;
    private static final List<String> BUDGETS = List.of("timeout", "crash", "duplicate");

    private Board() {}

    /** What a reader learns who sees no picture. */
    public static String text(JsonNode level) {
        return "level: " + level.get("title").asText() + ". " + (level.get("story").asText() + " " + level.get("goal").asText()).strip()
                + " data " + Hash.of(level.toString());
    }

    /** @throws IllegalArgumentException if it is too large for an output */
    public static String html(JsonNode level) {
        String data = level.toString(), id = "ds-" + Hash.of(data);
        String html = new HtmlCard("ds-level " + id).add("<div class=\"ds-paper\">").title(level.get("title").asText())
                .add(paragraph(level.get("story").asText())).add("<p><b>" + Markup.xml(level.get("goal").asText()) + "</b></p>")
                .add(cards(level.get("table"))).add(paragraph(budgets(level.get("table")) + " " + level.get("limits").asText()))
                .add(code(level.get("code"))).add("</div>").html() + SCRIPT.element(id, Packed.word("", data), cast(level.get("table")));
        if (html.getBytes(StandardCharsets.UTF_8).length <= LARGEST) return html;
        throw new IllegalArgumentException("This level's table does not fit into an output of 200 KB; give its nodes fewer states.");
    }

    /** The output of a walk, from its {@link WalkTable} and the HTML of its still. */
    public static String walk(JsonNode walk, String still) {
        String data = walk.toString(), id = "ds-" + Hash.of(data);
        return new HtmlCard("ds-level ds-walk " + id).add("<div class=\"ds-paper\">").title(walk.get("title").asText())
                .subtitle(walk.get("goal").asText()).add(still).add("</div>").html() + WALK.element(id, Packed.word("", data), cast(walk));
    }

    /** A document of its own, which follows the browser's theme as the site's pictures do. */
    public static String page(JsonNode level) {
        return Page.document(level.get("title").asText(),
                ":root { color-scheme: light dark; }\nmain { max-width: 1010px; margin: auto; }\n", html(level));
    }

    /** What play/cards.js draws on the cards: each node's body, the states that wear a crown, and the outlines of these icons. */
    private static String cast(JsonNode table) {
        var names = new ArrayList<String>();
        table.get("names").forEach(name -> names.add(name.asText()));
        var clients = new HashSet<String>();
        table.path("clients").forEach(name -> clients.add(name.asText()));
        Casting casting = Casting.of(names, clients, Hints.NONE);
        List<Icon> bodies = names.stream().map(casting::body).toList();
        var outlines = new TreeMap<String, List<String>>();
        Stream.concat(bodies.stream(), Stream.of(Icon.CROWN)).forEach(icon -> outlines.put(icon.key(), icon.layers()));
        List<String> crowned = table.get("cards").findValuesAsText("status").stream().distinct()
                .filter(status -> Palette.isLeader(status.replaceFirst("[ ,].*", "")) && !status.equals("true")).toList();
        return Json.of(List.of(bodies.stream().map(Icon::key).toList(), crowned, outlines));
    }

    private static String cards(JsonNode table) {
        var out = new StringBuilder("<div style=\"display:flex;flex-wrap:wrap\">");
        for (int node = 0; node < table.get("names").size(); node++) {
            JsonNode card = table.get("cards").get(table.get("states").get(table.get("start").get(0).get(node).asText()).get(0).asInt());
            out.append("<div style=\"margin:0 8px 8px 0;padding:8px 12px;border:1px solid " + Tokens.WIRE + ";border-radius:8px\"><b>")
                    .append(Markup.xml(table.get("names").get(node).asText())).append("</b> ")
                    .append(Markup.xml(card.get("status").asText()));
            for (JsonNode row : card.get("rows")) out.append("<br>").append(Markup.xml(row.get(0).asText() + ": " + row.get(1).asText()));
            for (JsonNode number : table.get("start").get(1)) {
                JsonNode message = table.get("messages").get(number.asText());
                if (message.get("to").asInt() != node) continue;
                String sender = table.get("names").get(message.get("from").asInt()).asText();
                out.append("<br><i>").append(Markup.xml("on its way from " + sender + ": " + message.get("text").asText())).append("</i>");
            }
            out.append("</div>");
        }
        return out + "</div>";
    }

    private static String budgets(JsonNode table) {
        var all = new ArrayList<String>();
        for (int budget = 0; budget < BUDGETS.size(); budget++) {
            int left = table.get("start").get(2).get(budget).asInt();
            if (left > 0) all.add(Plural.of(left, BUDGETS.get(budget)));
        }
        return "You decide which messages arrive, and when." + (all.isEmpty() ? "" : " You have " + String.join(" and ", all) + ".");
    }

    private static String code(JsonNode members) {
        var out = new StringBuilder();
        for (JsonNode member : members) member.get("lines").forEach(line -> out.append(Markup.xml(line.asText())).append('\n'));
        return "<pre style=\"margin:0;white-space:pre-wrap;font-size:12px;background:none;color:inherit\">" + out + "</pre>";
    }

    private static String paragraph(String text) {
        return "<p>" + Markup.xml(text) + "</p>";
    }
}
