package distsys.see;

import distsys.see.canvas.Tokens;
import distsys.see.html.HtmlCard;
import distsys.see.text.Markup;
import distsys.trace.Plural;
import java.util.List;

/** Questions whose answers are folded, so that one thinks first. It needs no script. */
public final class Quizzes implements Shown {

    /** @param from the lesson's title */
    public record Asked(String from, String question, String answer) {}

    private final List<Asked> all;
    private final String instead;

    private Quizzes(List<Asked> all, String instead) {
        this.all = List.copyOf(all);
        this.instead = instead;
    }

    /** These questions. */
    public static Quizzes of(List<Asked> all) {
        return new Quizzes(all, "");
    }

    /** None, and why. */
    public static Quizzes none(String why) {
        return new Quizzes(List.of(), why);
    }

    @Override public String text() {
        if (all.isEmpty()) return instead;
        var out = new StringBuilder(title()).append("\n\n");
        for (int i = 0; i < all.size(); i++) {
            out.append(i + 1).append(". ").append(all.get(i).question()).append(" (").append(all.get(i).from()).append(")\n");
        }
        out.append("\nAnswers\n\n");
        for (int i = 0; i < all.size(); i++) out.append(i + 1).append(". ").append(all.get(i).answer()).append('\n');
        return out.toString();
    }

    private String title() {
        return Plural.of(all.size(), "question") + " of lessons that you have read";
    }

    @Override public String html() {
        var card = new HtmlCard("");
        if (all.isEmpty()) return card.add(Markup.xml(instead)).html();
        var out = new StringBuilder("<ol style=\"margin:8px 0;padding-left:22px\">");
        for (Asked one : all) {
            out.append("<li style=\"margin:8px 0\">").append(Markup.xml(one.question()))
                    .append("<details><summary style=\"cursor:pointer;color:" + Tokens.MUTED + "\">answer, from ")
                    .append(Markup.xml(one.from())).append("</summary>").append(Markup.xml(one.answer())).append("</details></li>");
        }
        return card.title(title()).add(out + "</ol>").html();
    }

    @Override public String toString() {
        return text();
    }
}
