package distsys.see.view;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.model.NodeId;
import distsys.run.tape.Recording;
import distsys.run.tape.Recording.Coverage;
import distsys.run.tape.Recording.Handler;
import distsys.run.tape.Recording.Visit;
import distsys.run.tape.Replay;
import distsys.see.touch.ChangeableView;
import distsys.see.touch.Responders;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a view does with a recording. The recordings are made up, so that their size can be chosen. */
class CodeTest {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Trace TRACE = ViewPages.chatter(3, 400).trace();
    private static final Event LAST = TRACE.ofKind(Kind.DELIVER).getLast();
    private static final View PLAIN = new View(TRACE,
            Description.NONE.headed(null, null, List.of(new Description.Mark(LAST::equals, "Wrong.", true))));

    /** Text that cannot be compressed to fewer bytes than these. */
    private static String noise(long seed, int bytes) {
        var noise = new byte[bytes];
        new Random(seed).nextBytes(noise);
        return Base64.getEncoder().encodeToString(noise);
    }

    private static Handler handler(long event, int visits) {
        return new Handler(event, IntStream.range(0, visits)
                .mapToObj(i -> new Visit(0, 1, 0, false, List.of(new Recording.Printed(noise(event * visits + i, 60))))).toList(), 0, 0);
    }

    private static Recording recording(String source, List<Handler> handlers, Coverage coverage) {
        return new Recording(List.of(new Recording.File("Chatter", source, 1, List.of(), List.of(1))), handlers, coverage, "");
    }

    private static List<Handler> handlers(long first, long last, int visits) {
        return TRACE.ofKind(Kind.DELIVER).stream().filter(e -> first <= e.seq() && e.seq() <= last).map(e -> handler(e.seq(), visits))
                .toList();
    }

    private static Replay printing(int visits) {
        return (first, last) -> recording("print();", handlers(first, last, visits), Coverage.PART);
    }

    private static void fitsAndSays(View view, String words) {
        int bytes = (view.html() + view.text()).getBytes(UTF_8).length + view.png().length * 4 / 3;
        assertTrue(bytes < 200_000, bytes + " bytes");
        assertTrue(view.text().contains(words) && view.text().contains("Wrong."), view.text());
    }

    @Test void offeringTheCodeRecordsNothingAndAddsOnlyAClass() {
        View offering = PLAIN.offering((_, _) -> fail("nobody has asked for the code"));
        assertEquals(PLAIN.text(), offering.text());
        assertEquals(PLAIN.html(), offering.html().replace(" ds-has-code", ""));
    }

    @Test void theScriptFitsItsShareOfAnOutput() {
        int bytes = CodePane.element("", "").length();
        assertTrue(bytes <= CodePane.SCRIPT_BYTES, bytes + " bytes");
    }

    @Test void recordedValuesDoNotChangeTheText() {
        assertEquals(PLAIN.debugging(printing(1)).text(), PLAIN.debugging(printing(2)).text());
    }

    @Test void aLargeRecordingShrinksTheWindowAroundTheViolation() {
        fitsAndSays(PLAIN.debugging(printing(40)), "between(from, to) chooses others");
    }

    @Test @Tag("slow") void aHandlerThatDoesNotFitLosesItsMiddle() {
        Recording large = recording("print();", List.of(handler(LAST.seq(), 4_000)), Coverage.WHOLE_RUN), small = Code.shortened(large);
        Handler kept = small.handlers().getFirst();
        assertEquals(4_000, kept.visits().size() + kept.omitted());
        assertEquals(large.handlers().getFirst().visits().getLast(), kept.visits().getLast());
        assertEquals(Coverage.CUT, small.coverage());
        fitsAndSays(PLAIN.debugging((_, _) -> large), "Some lines are left out");
    }

    @Test @Tag("slow") void aSourceThatDoesNotFitIsRefused() {
        Recording large = recording(noise(1, 300_000), List.of(), Coverage.WHOLE_RUN);
        fitsAndSays(PLAIN.debugging((_, _) -> large), Code.TOO_LARGE.notice());
        assertTrue(new Calls("Calls", "", (_, _) -> large).html().contains(Code.TOO_LARGE.notice()));
    }

    @Test void manyCallsFitIntoAnOutput() {
        String html = new Calls("Calls", "", printing(40)).html();
        assertTrue(html.contains("ds-calls") && html.length() < 200_000, html.length() + " bytes");
    }

    @Test void aRecordingThatFillsUpEarlyIsRepeatedNearTheViolation() throws IOException {
        JsonNode code = JSON.readTree(PLAIN.code((first, _) -> recording("print();", handlers(first, first + 250, 1), Coverage.CUT)));
        long event = 0;
        for (JsonNode later : code.at("/handlers/0")) event += later.asLong();
        assertEquals(LAST.seq(), event);
    }

    @Test void aRunThatCannotBeChangedStillOffersItsCode() throws IOException {
        String name = new ChangeableView(PLAIN.offering(printing(1)), null, null).offer("unchangeable").split("\"")[1];
        JsonNode hello = JSON.readTree(Responders.answer(JSON.writeValueAsString(Map.of("name", name, "hello", true))));
        assertTrue(hello.get("hasCode").asBoolean());
        assertFalse(hello.get("isChangeable").asBoolean());
        assertFalse(hello.get("script").asText().contains("function Pane"));
        JsonNode answer = JSON.readTree(Responders.answer(JSON.writeValueAsString(Map.of("name", name, "code", true, "script", true))));
        assertTrue(answer.get("script").asText().contains("function Pane"));
        assertEquals("print();", JSON.readTree(answer.get("code").asText()).at("/files/0/1").asText());
    }

    @Test void aViewDoesNotOpenBeforeItsNodesHaveStarted() throws IOException {
        NodeId a = NodeId.of(0), b = NodeId.of(1);
        var trace = new Trace(Map.of(), List.of(a, b), List.of(new Event(0, 0, null, Kind.FAULT, Event.NONE, null, null, "Slow()"),
                new Event(1, 5, a, Kind.START, Event.NONE, null, null, ""), new Event(2, 9, b, Kind.START, Event.NONE, null, null, "")),
                Map.of(), Map.of(), 0, 3);
        assertEquals(3, JSON.readTree(new View(trace, Description.NONE).film()).get("opening").asInt());
    }
}
