package distsys.exercise.cap;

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
@DisplayName("Submissions of lesson 01: right, wrong, a stub, endless, throwing, not compiling, of another type")
class CapSubmissionsTest {

    @TempDir Path place;

    @Test @DisplayName("the policy")
    void policy() throws Exception {
        var t = new LinkedHashMap<String, Expected>();
        t.put("right", new Expected(10, "", policy("return op == Op.BROWSE || 2 * reachable.size() > members.size();")));
        t.put("half", new Expected(3, "served without a majority",
                policy("return op == Op.BROWSE || 2 * reachable.size() >= members.size();")));
        t.put("stub", new Expected(0, "not written yet", policy(STUB)));
        t.put("endless", new Expected(0, "a loop in it does not end", policy("while (true) { }")));
        t.put("throws", new Expected(0, "IndexOutOfBoundsException", policy("return reachable.get(members.size()) == null;")));
        t.put("broken", new Expected(0, "does not compile", policy("return op = ;")));
        t.put("other", new Expected(0, "not of type Policy", "class MyPolicy implements Comparable<String> { public int compareTo(String "
                + "other) { return 0; } }"));
        Submissions.sample(place, "01-policy", "import distsys.algo.cap.*;", "MyPolicy", t, "half");
    }

    private static String policy(String body) {
        return "class MyPolicy implements Policy {\n final List<NodeId> members;\n MyPolicy(List<NodeId> members) { this.members = "
                + "members; }\n"
                + " public boolean mayServe(Op op, List<NodeId> reachable) { " + body + " }\n}";
    }
}
