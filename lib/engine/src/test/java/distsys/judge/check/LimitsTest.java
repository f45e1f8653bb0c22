package distsys.judge.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.judge.workload.ObjectHistories;
import distsys.trace.History;
import distsys.trace.Shortened;
import distsys.trace.file.HistoryFile;
import distsys.trace.type.Counter;
import distsys.trace.type.Register;
import java.util.List;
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

    @Test @DisplayName("when a transaction has read such a value")
    void longValueInATransaction() {
        History history = HistoryFile.parse("h", """
                {:process 0, :type :invoke, :f :txn, :value [[:r 1 nil]]}
                {:process 0, :type :ok, :f :txn, :value [[:r 1 ["%s"]]]}
                """.formatted("x".repeat(1_000_000)), null);
        Judgement judgement = Models.named("serializable", "list-append", history).check(history);
        assertEquals(Verdict.FAIL, judgement.verdict());
        assertTrue(judgement.why().length() < Ruling.LONGEST + 100, () -> judgement.why().length() + " characters");
    }

    @Test @DisplayName("when a checker gives up, and then names its limit and advice that needs no option")
    void advice() {
        var text = new StringBuilder();
        for (int i = 0; i < 20_001; i++) {
            text.append("{:process 0, :type :invoke, :f :write, :value %d}\n{:process 0, :type :ok, :f :write, :value %<d}\n".formatted(i));
        }
        text.append("{:process 1, :type :invoke, :f :read, :value nil}\n{:process 1, :type :ok, :f :read, :value 0}\n");
        History history = HistoryFile.parse("h", text.toString(), null);
        Judgement causal = Models.named("causal", "register", history).check(history);
        assertTrue(causal.why().contains("more than the 20,000") && causal.why().contains("check a shorter history"), causal::why);
        String sequential = Sequential.of(((Ruling) causal).type()).budget(10).check(history).why();
        assertTrue(sequential.contains("gave up after 10 states; check a shorter history"), sequential);
    }

    @Test @DisplayName("when the causal checker runs out of steps, and then says how many it had")
    void steps() {
        History history = HistoryFile.parse("h", """
                {:process 0, :type :invoke, :f :write, :value 1}
                {:process 0, :type :ok, :f :write, :value 1}
                {:process 1, :type :invoke, :f :read, :value nil}
                {:process 1, :type :ok, :f :read, :value nil}
                """, null);
        var passed = (Ruling) Models.named("causal", "register", history).check(history);
        String why = Views.causal(passed.type()).budget(0).check(history).why();
        assertTrue(why.contains("2 operations gave up after 0 steps") && why.endsWith("check a shorter history."), why);
    }

    @Test @DisplayName("when a linearizable history is too long for the search of a weaker model")
    void strongerModel() {
        History history = ObjectHistories.withTimeouts(new Register(false), 10, 2_500, 1, 0.02, false);
        for (String model : List.of("sequential", "causal", "pram")) {
            assertEquals(Verdict.PASS, Models.named(model, "register", history).verdict(history), model);
        }
    }

    @Test @DisplayName("when the states are so wide that the bytes run out first")
    void bytes() throws Exception {
        String whys = distsys.FreshJvm.lastLine(LimitsTest.class, "-Xmx400m", "-XX:+UseSerialGC");
        assertEquals(2, whys.split("gave up at its limit of 200 MB", -1).length - 1, whys);
    }

    /** For {@link #bytes}, with the heap that a kernel has on a machine with 1 GB. */
    public static void main(String[] arguments) {
        var recorder = History.recorder();
        for (int i = 0; i < 3_000; i++) recorder.invoke("" + i, "add", 2L + 2 * i);
        History history = recorder.invoke("x", "read", null).ok("x", 1L).history();
        System.out.println(Linearizable.of(new Counter()).check(history).why()
                + Sequential.of(new Counter()).budget(1_000_000).check(history).why());
    }

    @Test @DisplayName("without cutting a character in two")
    void surrogates() {
        for (int most = 0; most < 12; most++) {
            assertTrue(Shortened.of("😀".repeat(20), most).codePoints().noneMatch(c -> Character.getType(c) == Character.SURROGATE));
        }
    }
}
