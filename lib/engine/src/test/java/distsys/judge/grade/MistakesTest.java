package distsys.judge.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import distsys.judge.grade.Mistakes.Mistake;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An answer is compared with the known mistakes:")
class MistakesTest {

    private static final Mistake FORGETS = new Mistake("Forgets", "kept", List.of("a hint"), Map.of("kept", ".aBC.aDE")),
            TALKS = new Mistake("Talks", "quiet", List.of("another hint"), Map.of("quiet", "bFG.bHI."));
    private static final Mistakes KNOWN = new Mistakes(List.of(), List.of(FORGETS, TALKS));

    private static Finding finding(String key, String outcomes) {
        return new Finding(key, "", Property.Kind.SAFETY, 1, Verdict.FAIL, 4, 2, "", "", "", "", 1, null, List.of(), Map.of(), 0, "", null,
                outcomes, false, 0);
    }

    @Test @DisplayName("one that fails on the same runs in the same way is like that mistake")
    void same() {
        assertEquals(FORGETS, KNOWN.like(List.of(finding("kept", ".aBC.aDE")), "kept"));
    }

    @Test @DisplayName("one that makes two mistakes is nearest to the one for the property in question")
    void two() {
        List<Finding> both = List.of(finding("kept", ".aBC.aDE"), finding("quiet", "bFG.bHI."));
        assertEquals(FORGETS, KNOWN.like(both, "kept"));
        assertEquals(TALKS, KNOWN.like(both, "quiet"));
    }

    @Test @DisplayName("one that fails on other runs is like none")
    void other() {
        assertNull(KNOWN.like(List.of(finding("kept", "aBC.aDE.")), "kept"));
    }
}
