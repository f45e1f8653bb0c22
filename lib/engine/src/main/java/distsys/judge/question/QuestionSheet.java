package distsys.judge.question;

import distsys.judge.question.Question.Mark;
import distsys.judge.question.Question.Marked;
import distsys.see.Listing;
import distsys.see.Shown;
import distsys.see.SpaceTime;
import distsys.see.canvas.Tokens;
import distsys.see.canvas.Tone;
import distsys.see.html.HtmlCard;
import distsys.see.text.Markup;
import distsys.trace.Event;
import distsys.trace.Plural;
import java.util.List;

/**
 * Questions about one's own run as a cell shows them: with the run, or with what became of the answers. Styles stand in the elements, for a
 * notebook that is not trusted drops style sheets.
 */
public final class QuestionSheet implements Shown {

    private final OwnRun own;
    /** Null while nothing is answered. */
    private final List<Marked> marked;

    private QuestionSheet(OwnRun own, List<Marked> marked) {
        this.own = own;
        this.marked = marked;
    }

    /** The questions, and the run they are about. */
    public static QuestionSheet of(OwnRun own) {
        return new QuestionSheet(own, null);
    }

    /** What became of these answers. */
    public static QuestionSheet marked(OwnRun own, List<String> answers) {
        return new QuestionSheet(own, own.mark(answers));
    }

    private boolean isEmpty() {
        return !own.questions().problem().isEmpty();
    }

    private SpaceTime picture() {
        SpaceTime whole = SpaceTime.of(own.run()).numbered().withArguments().withFields();      // the questions ask about all three
        return whole.title(own.exercise().isEmpty() ? "The run behind these questions" : "The run for " + own.name().strip());
    }

    private String title() {
        int all = own.questions().all().size();
        if (marked == null) return Plural.of(all, "question") + " about your own run";
        if (marked.stream().allMatch(m -> m.mark() == Mark.NONE)) return "No answer yet: write them between the quotes";
        long right = marked.stream().filter(m -> m.mark() == Mark.RIGHT).count();
        return right + " of " + all + (right == all ? ": you can read your run." : right == 1 ? " is right" : " are right");
    }

    /** By the example of a message that answers nothing. */
    private String how() {
        List<Event> answers = own.questions().all().stream().map(Question::answer).toList();
        Event example = Messages.sent(own.run()).stream().filter(e -> !answers.contains(e)).findFirst().orElse(answers.getFirst());
        return "Answer in the next cell with an event's number, “#" + example.seq() + "”, or with the text and the sender, “"
                + Listing.message(example) + " from " + example.from() + "”.";
    }

    private static String sign(Mark mark) {
        return switch (mark) {
            case RIGHT -> "✓ right";
            case WRONG -> "✗ wrong";
            case UNCLEAR -> "? unclear";
            case NONE -> "· open";
        };
    }

    @Override public String text() {
        if (isEmpty()) return own.questions().problem();
        var out = new StringBuilder(title()).append('\n');
        for (int i = 0; i < own.questions().all().size(); i++) {
            out.append(i + 1).append(". ").append(own.questions().all().get(i).text()).append('\n');
            if (marked != null) out.append("   ").append(sign(marked.get(i).mark())).append(": ").append(marked.get(i).said()).append('\n');
        }
        return marked != null ? out.toString().stripTrailing() : out + how() + "\n" + picture().text();
    }

    @Override public String html() {
        var card = new HtmlCard("");
        if (isEmpty()) return card.add(Markup.xml(own.questions().problem())).html();
        var out = new StringBuilder("<ol style='margin:8px 0;padding-left:22px'>");
        for (int i = 0; i < own.questions().all().size(); i++) {
            out.append("<li style='margin:6px 0'>").append(Markup.xml(own.questions().all().get(i).text()));
            if (marked != null) answer(out, marked.get(i));
            out.append("</li>");
        }
        out.append("</ol>");
        if (marked == null) out.append("<div style='color:" + Tokens.MUTED + "'>").append(Markup.xml(how())).append("</div>");
        return card.title(title()).add(out.toString()).html() + (marked == null ? picture().html() : "");
    }

    private static void answer(StringBuilder out, Marked m) {
        String colour = switch (m.mark()) {
            case RIGHT -> Tone.DONE.strong();
            case WRONG -> Tone.HARM.strong();
            case UNCLEAR, NONE -> Tokens.MUTED;
        };
        out.append("<br><span style='font-weight:650;color:").append(colour).append("'>").append(sign(m.mark())).append("</span> ")
                .append(Markup.xml(m.said()));
    }

    @Override public String toString() {
        return text();
    }
}
