package distsys.desk;

import distsys.judge.grade.Drafts;
import distsys.judge.question.OwnRun;
import distsys.judge.question.QuestionSheet;
import distsys.see.Shown;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The runs that cells have asked about, so that the cell with the answers says neither class nor name again. */
public final class OwnRuns {

    private static final Map<String, Asked> ASKED = new ConcurrentHashMap<>();

    private OwnRuns() {}

    /** A run, and how often its class had been changed by then. */
    private record Asked(OwnRun own, Class<?> answer, int changes) {}

    /** Questions about a run of the learner's class. The run depends on {@code name}. */
    public static Shown ask(String exercise, Class<?> answer, String name) {
        OwnRun own = OwnRun.of(exercise, answer, name);
        ASKED.put(exercise, new Asked(own, answer, Drafts.changes(answer)));
        return QuestionSheet.of(own);
    }

    /** The questions that were last asked for this exercise, with these answers marked. */
    public static Shown mark(String exercise, List<String> answers) {
        Asked asked = ASKED.get(exercise);
        String again = "run the cell questions(\"" + exercise + "\", …)";
        if (asked == null) return new Sentence("There are no questions yet: " + again + " first.");
        if (Drafts.changes(asked.answer) > asked.changes) {
            return new Sentence("The questions are about an earlier version of " + asked.answer.getSimpleName() + ": " + again + " again.");
        }
        if (OwnRun.plain(asked.own.name()).isEmpty()) {
            return new Sentence("There are no questions yet: " + again + " with your name first.");
        }
        return QuestionSheet.marked(asked.own, answers);
    }
}
