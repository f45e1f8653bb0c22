package distsys.exercise.ids;

import static distsys.classroom.Submissions.STUB;

import distsys.classroom.Submissions;
import distsys.classroom.Submissions.Expected;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("grading")
@DisplayName("Submissions of lesson 03: right, wrong, a stub, endless, throwing, not compiling, of another type")
class IdsSubmissionsTest {

    @TempDir Path place;

    @Test @DisplayName("the id generator, whose disk outlives its crashes here as well")
    void ids() throws Exception {
        String life = "life = disk().read(\"life\", 0) + 1; disk().write(\"life\", life);";
        var t = new LinkedHashMap<String, Expected>();
        t.put("right", new Expected(10, "", ids(life + " disk().sync();", "return id().name() + \"-\" + life + \"-\" + ++made;")));
        t.put("not-synced", new Expected(7, "given out twice", ids(life, "return id().name() + \"-\" + life + \"-\" + ++made;")));
        t.put("stub", new Expected(0, "not written yet", ids(STUB, STUB)));
        t.put("endless", new Expected(0, "a loop in it does not end", ids("", "while (true) { made++; }")));
        t.put("throws", new Expected(0, "ArithmeticException", ids("", "return made / life;")));
        t.put("broken", new Expected(0, "does not compile", ids("", "return made +;")));
        t.put("other", new Expected(0, "not of type Issuer", "class MyIds { Object nextId() { return 1; } }"));
        Submissions.sample(place, "03-unique-ids", "import distsys.algo.ids.*;", "MyIds", t, "not-synced");
    }

    private static String ids(String start, String next) {
        return "class MyIds extends Issuer {\n int life = 0, made = 0;\n @Override protected void start() { " + start
                + " }\n @Override protected Object nextId() { " + next + " }\n}";
    }
}
