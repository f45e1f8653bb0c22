package distsys.see.touch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.see.canvas.Tokens;
import distsys.see.html.HtmlCard;
import distsys.see.html.Scripts;
import distsys.see.text.Markup;
import java.util.List;
import java.util.function.UnaryOperator;

/** A question with a button for each answer. */
public final class Poll implements Responders.Responder {

    private static final String OPTION = "display:inline-block;margin:8px 8px 0 0;padding:6px 14px;border:1px solid " + Tokens.WIRE + ";"
            + "border-radius:6px;", CHOSEN = "background:" + Tokens.INK + ";color:" + Tokens.PAPER + ";font-weight:600";

    private final List<String> options;
    private final UnaryOperator<String> lock;

    private Poll(List<String> options, UnaryOperator<String> lock) {
        this.options = options;
        this.lock = lock;
    }

    /**
     * The card. Where nothing answers it has no buttons, and {@code note} says what to do instead.
     *
     * @param chosen empty if there is no guess yet
     * @param lock   is given a guess, or an empty string for none, and returns the guess that counts, or an empty string
     */
    public static String html(String question, List<String> options, String chosen, String note, UnaryOperator<String> lock) {
        String name = Responders.name("poll", question, options);
        Responders.register(name, new Poll(options, lock));
        var out = new StringBuilder("<div class=\"ds-poll tex2jax_ignore mathjax_ignore\" style=\"").append(HtmlCard.STYLE)
                .append("\"><div style=\"").append(HtmlCard.TITLE).append("\">").append(Markup.xml(question)).append("</div>");
        // A list, so that the options stay apart where a code-hosting site removes the styles.
        out.append("<ul style=\"margin:0;padding:0\">");
        for (String option : options) {
            out.append("<li style=\"").append(OPTION).append(option.equals(chosen) ? CHOSEN : "").append("\">").append(Markup.xml(option))
                    .append("</li> ");
        }
        out.append("</ul><p style=\"margin:8px 0 0;color:" + Tokens.MUTED + "\">").append(Markup.xml(note)).append("</p></div>");
        return Responders.element(name, "", out.toString());
    }

    @Override public ObjectNode hello() {
        return locked("").put("script", Scripts.ofControl("poll"));
    }

    @Override public ObjectNode answer(JsonNode question) {
        return locked(options.get(question.path("index").asInt()));
    }

    private ObjectNode locked(String guess) {
        return Responders.object().put("locked", options.indexOf(lock.apply(guess)));
    }
}
