package distsys.judge.submissions;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.judge.edits.AnswerCode;
import distsys.judge.grade.Exercises;
import distsys.judge.interview.InterviewPapers.Source;
import distsys.judge.interview.Interviewed;
import distsys.judge.interview.QuestionFinder;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;

/**
 * Finds the questions about one answer, in a process with the grader's {@link Walls}. A node's fields
 * cannot leave its process, so the runs are made in there too. Whoever takes it over can change the
 * text of their own paper and key, and nothing else.
 */
final class InterviewProcess {

    /** Over ten times what an answer usually takes. */
    private static final Apart.Patience PATIENCE =
            new Apart.Patience(Duration.ofSeconds(240), 10, Duration.ofMinutes(10));
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * What the process is asked.
     *
     * @param topics see {@link QuestionFinder#find}
     * @param seed   one student's own, from which the class's cannot be computed
     */
    record Request(String exercise, List<String> cells, String className, List<String> topics,
                   long seed) {}

    /** @param problem why the answer cannot be used, as a clause; empty if it can */
    record Reply(Source source, String problem) {}

    private InterviewProcess() {}

    /** @throws IOException only if no process can be started */
    static Reply ask(Request request) throws IOException {
        try (Apart process = Apart.start(InterviewProcess.class)) {
            process.be(PATIENCE);
            try {
                process.wire().string(JSON.writeValueAsString(request));
                process.wire().flush();
                return JSON.readValue(process.wire().string(), Reply.class);
            } catch (IOException ended) {
                return new Reply(Source.NONE, process.cut().isEmpty()
                        ? "it ended its process, or used up its memory" : "it never finished a run");
            }
        }
    }

    /** Answers one request. */
    public static void main(String[] args) throws IOException {
        Wire wire = Wire.ofGrader(
                new DataInputStream(new BufferedInputStream(new FileInputStream(FileDescriptor.in))),
                new DataOutputStream(
                        new BufferedOutputStream(new FileOutputStream(FileDescriptor.out))));
        Silence.install();
        System.setIn(InputStream.nullInputStream());
        try {
            wire.out().writeInt(Child.READY);
            wire.flush();
            wire.string(JSON.writeValueAsString(reply(JSON.readValue(wire.string(), Request.class))));
            wire.flush();
        } finally {
            Runtime.getRuntime().halt(0);       // whatever threads it left; see Apart.KILLED
        }
    }

    private static Reply reply(Request request) {
        var exercise = (Interviewed) Exercises.named(request.exercise());
        try {
            AnswerCode code = BareAnswer.of(request.cells(), request.className(), exercise);
            return new Reply(new Source(code.text() + BareAnswer.helpersIn(code),
                    QuestionFinder.find(exercise, code, request.topics(), request.seed())), "");
        } catch (IllegalArgumentException unusable) {
            return new Reply(Source.NONE, unusable.getMessage());
        }
    }
}
