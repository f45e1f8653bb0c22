package distsys.classroom.interview;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.classroom.interview.InterviewPapers.Source;
import distsys.classroom.sandbox.Sandbox;
import distsys.judge.edits.AnswerCode;
import distsys.judge.grade.Exercises;
import distsys.judge.interview.Interviewed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Finds the questions about one answer, in the grader's {@link Sandbox}. A node's
 * fields cannot leave its process, so the runs are made in there too. Code that takes it over can
 * change the text of its own paper and key, and nothing else.
 */
final class InterviewProcess {

    /** Of processor time and time spent blocked: over ten times what an answer usually takes. */
    private static final Duration BUDGET = Duration.ofMinutes(4);
    /** Characters. A reply usually has 50,000, and those of a whole class are kept. */
    private static final int LONGEST_REPLY = 1_000_000;
    /** A submission can write the reply itself, so nothing in it may be missing. */
    private static final ObjectMapper JSON = new ObjectMapper()
            .setDefaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES);

    /**
     * What the process is asked.
     *
     * @param earlier the student's questions so far, which must not be repeated
     * @param seed    one student's own, from which the class's cannot be computed
     */
    record Request(String exercise, List<String> cells, String className,
                   List<InterviewQuestion> earlier, long seed) {}

    /** @param problem why there are too few questions, as a clause; empty if there are enough */
    record Reply(Source source, String problem) {}

    private InterviewProcess() {}

    /** @throws IOException only if no process can be started */
    static Reply ask(Request request) throws IOException {
        try {
            String json = JSON.writeValueAsString(request);
            return read(Sandbox.ask(InterviewProcess.class, json, BUDGET));
        } catch (Sandbox.NoReply ended) {
            return new Reply(Source.NONE, ended.getMessage());
        }
    }

    /** Takes any text. */
    static Reply read(String json) {
        try {
            Reply reply = json.length() > LONGEST_REPLY ? null : JSON.readValue(json, Reply.class);
            if (reply != null) return reply;
        } catch (JsonProcessingException forged) {
            // it has the same result as one that is too long
        }
        return new Reply(Source.NONE, "it is too long, or interferes with its process");
    }

    /** Answers one request. */
    public static void main(String[] args) throws IOException {
        Sandbox.serve(json -> JSON.writeValueAsString(reply(JSON.readValue(json, Request.class))));
    }

    private static Reply reply(Request request) {
        var exercise = (Interviewed) Exercises.named(request.exercise());
        try {
            AnswerCode code = BareAnswer.of(request.cells(), request.className(), exercise);
            var found = QuestionFinder.find(exercise, code, request.earlier(), request.seed());
            String listing = code.text() + BareAnswer.helpersIn(code);
            return new Reply(new Source(listing, found.questions()), found.problem());
        } catch (IllegalArgumentException unusable) {
            return new Reply(Source.NONE, unusable.getMessage());
        } catch (RuntimeException ours) {       // the answer's own exceptions only fail its runs
            return new Reply(Source.NONE, "our search for questions failed with " + ours);
        }
    }
}
