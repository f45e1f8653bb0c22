package distsys;

import static distsys.Lab.cluster;
import static distsys.Lab.explore;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.algo.raft.Raft;
import distsys.judge.grade.Report;
import distsys.model.Node;
import distsys.results.OwnCode;
import distsys.run.tape.ProbedCode;
import distsys.see.Shown;
import distsys.see.touch.ErrorViews;
import distsys.see.touch.Responders;
import distsys.see.view.Description;
import distsys.see.view.View;
import distsys.trace.Kind;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Every way into the debugger. */
class DebugTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ProbedCode CODE = ProbedCode.of("""
            import distsys.algo.broadcast.Talk;
            class Greeter extends Node<Integer> {
                record Heard(NodeId by, int number) {}
                Heard last;
                protected void start() { broadcast(0); }
                protected void receive(NodeId from, Integer n) { last = new Heard(from, n); }
            }
            class Divider extends Greeter {
                protected void receive(NodeId from, Integer n) { send(from, 1 / n); }
            }
            class Count implements distsys.algo.counter.MessageCount {
                public int perAddition() { return 3; }
            }
            class Deaf implements distsys.algo.clock.LogicalClock {
                long time;
                public long tick() { return ++time; }
                public long receive(long stamp) { System.out.println("heard " + stamp); return ++time; }
            }
            class Reflexive implements distsys.algo.clock.CausalClock {
                final distsys.algo.clock.CausalClock clock;
                Reflexive(int own, int size) { clock = new distsys.algo.clock.VectorClock(own, size); }
                public List<Integer> tick() { return clock.tick(); }
                public List<Integer> receive(List<Integer> stamp) { return clock.receive(stamp); }
                public boolean before(List<Integer> a, List<Integer> b) { return a.equals(b) || clock.before(a, b); }
            }
            class Hoarder extends Node<Talk> {
                Set<Integer> seen = new TreeSet<>();
                protected void receive(NodeId from, Talk msg) {
                    if (msg instanceof Talk.Topology(int n, var _)) send(from, new Talk.TopologyOk(n));
                    if (msg instanceof Talk.Broadcast(int n, int value) && seen.add(value)) send(from, new Talk.BroadcastOk(n));
                    if (msg instanceof Talk.Read(int n)) send(from, new Talk.ReadOk(n, List.copyOf(seen)));
                }
            }
            """);
    private static final Cluster<Node<?>> GREETERS = cluster(2, CODE.nodes("Greeter"));

    /** A notice, such as that the replay differed, would stand before "data". */
    private static void isRecorded(Shown view) {
        assertTrue(view.text().matches("(?s)debugger: .* Code: \\w+\\. data \\w+"), view.text());
    }

    private static JsonNode pressCode(Shown output, String kind) throws IOException {
        String name = Pattern.compile(kind + "-\\p{XDigit}{8}").matcher(output.html()).results().findFirst().orElseThrow().group();
        return JSON.readTree(Responders.answer(JSON.createObjectNode().put("name", name).put("code", true).toString()));
    }

    private static String recording(Shown output) throws IOException {
        JsonNode code = JSON.readTree(pressCode(output, "view").path("code").asText());
        assertEquals("", code.get("notice").asText());
        assertFalse(code.get("visits").isEmpty());
        return code.toString();
    }

    @Test void everySimulatedRunCanBeDebugged() throws IOException {
        Run<?> plain = GREETERS.run();
        for (Run<?> run : List.of(plain, plain.losing(plain.trace().ofKind(Kind.SEND).getFirst().seq()), GREETERS.replay(plain.trace()),
                GREETERS.shrink(r -> r.delivered() > 0), GREETERS.crash(_ -> true, ms(1), ms(2)).run())) {
            isRecorded(run.debug());
            recording(run.view());
        }
        assertEquals(plain.debug().text(), GREETERS.seeds(1, 1).map(run -> run).getFirst().debug().text());
    }

    @Test void soCanACounterexampleAndItsReplay() {
        var search = explore(2, CODE.nodes("Greeter")).always("busy", s -> !s.messages().isEmpty());
        isRecorded(search.debug("busy"));
        isRecorded(search.replay("busy").debug());
        isRecorded(search.replay("busy").with().debug());
    }

    @Test void soCanAWorkload() {
        isRecorded(Lab.workload("broadcast", CODE.nodes("Hoarder")).nodes(2).requests(4).run().debug());
    }

    @Test void whereItCannotWorkOneSentenceSaysWhy() {
        assertEquals(OwnCode.whyNoSource(),
                assertThrows(IllegalStateException.class, cluster(1, Raft::new).run(ms(1))::debug).getMessage());
        ClusterView saved = Lab.view(GREETERS.run().trace());
        assertEquals(OwnCode.NOT_REPEATABLE, assertThrows(IllegalStateException.class, saved::debug).getMessage());
    }

    @Test void aHandlerThatThrowsOpensIt() {
        var dividers = cluster(2, CODE.nodes("Divider"));
        var search = explore(2, CODE.nodes("Divider")).always("true", _ -> true);
        isRecorded(dividers.run().view());
        assertEquals(search.debug("true").html(), search.verdict().html());
        assertNull(GREETERS.run().html());
        ErrorViews.begin();
        try {
            for (Executable cell : List.<Executable>of(dividers.seeds(1, 2)::orThrow, search::orThrow, search::hasViolation)) {
                isRecorded(ErrorViews.of(assertThrows(RuntimeException.class, cell).getMessage()).get());
            }
        } finally {
            ErrorViews.end();
        }
    }

    @Test void aGuessedCardNamesTheFieldsOfARecord() {
        assertTrue(new View(GREETERS.run().trace(), Description.NONE).film().contains("last.number"));
    }

    @Test void aReportShowsAnAnswerThatIsNoNodeWithWhatItPrinted() throws IOException {
        assertTrue(recording(Lab.grade("15-lamport-clock", CODE.type("Deaf"))).matches(".*\"heard \\d+\".*"));
    }

    @Test void aReportPrintsWithNodeAndTimeUpToTheFailure() {
        Report report = Lab.grade("15-lamport-clock", CODE.type("Deaf"));
        assertEquals(report.trace().ofKind(Kind.DELIVER).size(),
                report.text().lines().filter(line -> line.matches(" +n\\d at .+: heard \\d+")).count(), report::text);
    }

    @Test void aReportOffersTheCallsAfterItsRun() throws IOException {
        Lab.grade("15-vector-clock", CODE.type("Reflexive"));       // the report that first passes a stage shows its working run instead
        Report report = Lab.grade("15-vector-clock", CODE.type("Reflexive"));
        assertTrue(pressCode(report, "view").path("code").asText().contains("also called your code after this run"));
        assertTrue(pressCode(report, "calls").path("html").asText().contains("ds-calls"));
    }

    @Test void aReportWhoseRunNeverCallsTheAnswerShowsTheCalls() throws IOException {
        assertTrue(pressCode(Lab.grade("00-first-cell", CODE.type("Count")), "calls").path("html").asText().contains("ds-calls"));
    }

    @Tag("slow")
    @Test void aReportOfAWorkloadHasFieldsAndCode() throws IOException {
        Report report = Lab.grade("05-spreader", CODE.type("Hoarder"));
        assertFalse(report.trace().changes().isEmpty());
        recording(report);
    }
}
