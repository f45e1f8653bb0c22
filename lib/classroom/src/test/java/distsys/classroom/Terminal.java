package distsys.classroom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import distsys.classroom.week.Catalogue;
import distsys.judge.submissions.GradeFolder;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.Set;

/** Runs {@code ./course grade} in this JVM, with the course's written questions. */
final class Terminal {

    /** @param said on standard error and on standard output */
    record Ending(int code, String said) {}

    private Terminal() {}

    /** What the run has said, which must have ended with this exit code. */
    static String of(int code, GradeCommand.Examiner examiner, Object... words) throws Exception {
        Ending ending = run(examiner, words);
        assertEquals(code, ending.code(), ending.said());
        return ending.said();
    }

    /** @param examiner null for the real one */
    static Ending run(GradeCommand.Examiner examiner, Object... words) throws Exception {
        PrintStream out = System.out, err = System.err;
        var said = new ByteArrayOutputStream();
        System.setErr(new PrintStream(said, true, UTF_8));
        System.setOut(System.err);
        System.setProperty(Catalogue.SOLUTIONS, "../../solutions");
        try {
            String[] typed = Arrays.stream(words).map(String::valueOf).toArray(String[]::new);
            var request = (ObjectNode) GradeFolder.request(typed);
            if (examiner == null) request.put("without-isolation", true);       // it is our own code
            return new Ending(GradeCommand.run(request, examiner, Set.of()), said.toString(UTF_8));
        } finally {
            System.clearProperty(Catalogue.SOLUTIONS);
            System.setOut(out);
            System.setErr(err);
        }
    }
}
