package distsys.see.problem;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** One question of a problem, with its answer and the reasons against other answers. All texts are plain text. */
public abstract sealed class Part permits Choice, Typed, Ordering, Argued {

    private final String question;

    Part(String question) {
        this.question = question;
    }

    /** The right options, the values to type, or one right order of steps. */
    public abstract List<String> answer();

    /** How the answer is worked out. */
    abstract String explanation();

    /** What a learner picks from; empty if the answer is typed. */
    abstract List<String> offered();

    /** How to answer; empty if that is obvious. */
    abstract String instruction();

    /** Adds what {@code problem/marking.js} needs for this form of answer. */
    abstract void describe(ObjectNode part);

    /** What there is to pick from on paper. */
    List<String> printed() {
        return offered();
    }

    /** Its share of a problem's points, relative to the other parts. */
    int weight() {
        return 2;
    }

    /** An exam's rule for parts of this form, which must reveal no more than its instruction; empty if they are all or nothing. */
    public String partialCredit() {
        return "";
    }

    String answerText() {
        return answer().isEmpty() ? "none" : String.join("; ", answer());
    }

    final String question() {
        return question;
    }

    final ObjectNode json() {
        ObjectNode part = JsonNodeFactory.instance.objectNode().put("question", question).put("instruction", instruction())
                .put("solution", answerText()).put("explanation", explanation());
        offered().forEach(part.putArray("offered")::add);
        answer().forEach(part.putArray("answer")::add);
        describe(part);
        return part;
    }
}
