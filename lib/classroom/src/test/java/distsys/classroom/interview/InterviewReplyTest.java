package distsys.classroom.interview;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.classroom.interview.InterviewPapers.Source;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A submission shares its process with the code that replies, so the reply may be anything. */
class InterviewReplyTest {

    private static final String WHOLE = """
            {"problem": "", "source": {"listing": "class A {}", "questions": [{"topic": "",
             "method": "", "excerpt": [{"sign": "", "number": 1, "code": "x"}], "guarantee": "",
             "original": "", "run": {"lines": [], "ending": "", "svg": ""}}]}}""";

    @Test void onlyAWholeReplyIsTaken() {
        assertEquals(1, InterviewProcess.read(WHOLE).source().questions().size());
        for (String forged : List.of("", "null", "{}", "[".repeat(5_000),
                WHOLE.replace("\"x\"", "null"), WHOLE.replace("[]", "[null]"),
                WHOLE.replace("\"method\": \"\",", ""),
                WHOLE.replace("A {}", "A".repeat(1_000_000)))) {
            assertEquals(Source.NONE, InterviewProcess.read(forged).source());
        }
    }
}
