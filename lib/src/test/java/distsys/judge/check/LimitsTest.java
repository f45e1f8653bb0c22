package distsys.judge.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.trace.History;
import distsys.trace.Shortened;
import distsys.trace.file.HistoryFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A verdict stays short")
class LimitsTest {

    @Test @DisplayName("when a value has a million characters")
    void longValue() {
        History history = HistoryFile.parse("h", """
                {:process 0, :type :invoke, :f :read, :value nil}
                {:process 0, :type :ok, :f :read, :value "%s"}
                """.formatted("x".repeat(1_000_000)), null);
        var ruling = (Ruling) Models.named("linearizable", "register", history).check(history);
        assertEquals(Verdict.FAIL, ruling.verdict());
        assertTrue(ruling.why().length() < 1_500 && ruling.why().contains("(999,600 more characters)"), ruling.why());
        assertTrue(ruling.line(ruling.culprit()).length() < 600);
    }

    @Test @DisplayName("without cutting a character in two")
    void surrogates() {
        for (int most = 0; most < 12; most++) {
            assertTrue(Shortened.of("😀".repeat(20), most).codePoints().noneMatch(c -> Character.getType(c) == Character.SURROGATE));
        }
    }
}
