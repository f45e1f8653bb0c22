package distsys.judge.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.glomers.Echoer;
import distsys.algo.glomers.Flood;
import distsys.algo.glomers.GossipSet;
import distsys.algo.glomers.IdMaker;
import distsys.algo.glomers.LocalLog;
import distsys.algo.glomers.LocalTransactions;
import distsys.algo.glomers.StoredCounter;
import distsys.algo.glomers.StoredRegister;
import distsys.algo.glomers.StoredTransactions;
import distsys.judge.check.Checker;
import distsys.judge.check.Models;
import distsys.judge.check.Verdict;
import distsys.model.Node;
import distsys.run.maelstrom.Main;
import distsys.trace.History;
import distsys.trace.file.HistoryFile;
import distsys.trace.file.HistoryFormat;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

@DisplayName("A run's history, saved and checked again")
class SavedRunsTest {

    private record Case(String workload, Class<? extends Node<?>> node, Verdict verdict, String... models) {}

    private static final List<Case> CASES = List.of(
            new Case("echo", Echoer.class, Verdict.PASS), new Case("unique-ids", IdMaker.class, Verdict.PASS),
                    new Case("broadcast", Flood.class, Verdict.PASS),
            new Case("g-set", GossipSet.class, Verdict.PASS), new Case("g-counter", StoredCounter.class, Verdict.PASS),
                    new Case("pn-counter", StoredCounter.class, Verdict.PASS),
            new Case("kafka", LocalLog.class, Verdict.PASS), new Case("lin-kv", StoredRegister.class, Verdict.PASS, "linearizable",
                    "sequential"),
            new Case("txn-list-append", StoredTransactions.class, Verdict.PASS, "strict-serializable"),
            new Case("txn-rw-register", LocalTransactions.class, Verdict.PASS, "strict-serializable"),
            new Case("lin-kv", WrongNodes.LosesEveryFifthWrite.class, Verdict.FAIL, "linearizable"),
            new Case("txn-list-append", WrongNodes.LosesAppends.class, Verdict.FAIL, "strict-serializable"),
            new Case("kafka", WrongNodes.LosesMessages.class, Verdict.FAIL));

    @TestFactory @DisplayName("gets the run's verdict, by the workload's name and by that of the model it demands")
    Stream<DynamicTest> again() {
        return CASES.stream().map(c -> DynamicTest.dynamicTest(c.workload + " by " + c.node.getSimpleName(), () -> {
            Options options = Options.of(c.workload).withNodes(1).withRate(50).withTime(Duration.ofSeconds(4));
            Examination run = InTheSimulator.run(options.withConcurrency(2), Main.factory(c.node));
            assertEquals(c.verdict, run.verdict(), run.why());
            for (HistoryFormat format : List.of(HistoryFormat.JSON, HistoryFormat.EDN)) {
                History saved = HistoryFile.parse("h", HistoryFile.text(run.history(), format), null);
                for (String model : Stream.concat(Stream.of(c.workload), Stream.of(c.models)).toList()) {
                    Checker checker = Models.named(model, "", saved);
                    assertEquals("", checker.unfit(saved), model);
                    assertEquals(c.verdict, checker.check(saved).verdict(), () -> model + ": " + checker.check(saved).why());
                }
            }
        }));
    }

    @Test @DisplayName("is tried for all workloads, and refused where it is another's")
    void all() {
        var tried = new HashSet<String>();
        for (Case c : CASES) tried.add(c.workload);
        assertEquals(new HashSet<>(Workloads.NAMES), tried);
        History h = History.recorder().invoke("0", "echo", "hello").ok("0", "hello").history();
        for (String name : Workloads.NAMES) {
            String unfit = Models.named(name, "", h).unfit(h);
            assertTrue(name.equals("echo") == unfit.isEmpty(), unfit);
        }
    }
}
