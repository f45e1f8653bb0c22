package distsys.room;

import distsys.Run;
import distsys.judge.question.OwnRun;
import distsys.judge.question.QuestionSheet;
import distsys.judge.question.Questions;
import distsys.see.Shown;
import java.util.Arrays;

/** Questions about a run of one's own, whatever it is: which message made a field what it was, who sent it, what came first. */
public final class Quiz {

    private final OwnRun own;

    private Quiz(OwnRun own) {
        this.own = own;
    }

    /** Asks about this run. Equal runs are asked the same. */
    public static Quiz about(Run<?> run) {
        return new Quiz(new OwnRun("", "you", run.trace(), Questions.of(run.trace(), run.seed())));
    }

    /** The questions, with the run. */
    public Shown questions() {
        return QuestionSheet.of(own);
    }

    /** What became of the answers, in the order of the questions. */
    public Shown answers(Object... answers) {
        return QuestionSheet.marked(own, Arrays.stream(answers).map(String::valueOf).toList());
    }
}
