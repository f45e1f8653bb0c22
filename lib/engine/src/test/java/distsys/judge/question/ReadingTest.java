package distsys.judge.question;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.judge.question.Question.Mark;
import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Read kindly: what somebody means")
class ReadingTest {

    private static final NodeId N0 = NodeId.of(0), N1 = NodeId.of(1), N2 = NodeId.of(2);

    private static Event event(long seq, NodeId node, Kind kind, long cause, NodeId from, NodeId to, String payload) {
        return new Event(seq, seq * 1_000_000, node, kind, cause, from, to, payload);
    }

    /** n1 asks n2, whose timer then lets it ask n0 and n1, in one broadcast; n0 asks n2, too. */
    private static final List<Event> EVENTS = List.of(
            event(0, N1, Kind.START, Event.NONE, null, null, ""),
            event(1, N1, Kind.SEND, Event.NONE, N1, N2, "Request(stamp=3, by=\"n1\")"),
            event(2, N2, Kind.DELIVER, 1, N1, N2, "Request(stamp=3, by=\"n1\")"),
            event(3, N2, Kind.SET, Event.NONE, null, null, "Wait()"),
            event(4, N2, Kind.FIRE, 3, null, null, "Wait()"),
            event(5, N2, Kind.SEND, Event.NONE, N2, N0, "Ask()"),
            new Event(6, 5_000_000, N2, Kind.SEND, Event.NONE, N2, N1, "Ask()"),
            event(7, N0, Kind.START, Event.NONE, null, null, ""),
            event(8, N0, Kind.SEND, Event.NONE, N0, N2, "Ask()"),
            event(9, N0, Kind.SEND, Event.NONE, N0, N2, "Ask()"),
            event(10, N1, Kind.DELIVER, 6, N2, N1, "Ask()"));
    private static final Trace RUN = new Trace(Map.of(), List.of(N0, N1, N2), EVENTS, Map.of(), 0, 11);

    private static Question.Marked judge(boolean who, int answer, String given) {
        List<Event> among = List.of(EVENTS.get(1), EVENTS.get(6), EVENTS.get(8), EVENTS.get(9));
        return new Question("Which?", who, EVENTS.get(answer), among, "Look again").mark(RUN, given);
    }

    @ParameterizedTest(name = "{0}") @DisplayName("a message")
    @ValueSource(strings = {"#1", "1", " 2 ", "#2.", "message #1", "the event 2", "#1–2", "No. 1", "#1 Request(3, n1)", "#3",
        "Request(3, n1) from n1", "request(3,n1)", "the Request(3, n1) from N1", "N1's Request(3, n1)", "n1: Request(3, n1)",
        "Request(3, n1), n1", "Request(3, n1) from n1 to n2", "n1 → n2 Request(3, n1)", "n1->n2: Request(3, n1)",
        "Request(stamp=3, by=\"n1\")"})
    void message(String given) {
        assertEquals(Mark.RIGHT, judge(false, 1, given).mark(), () -> judge(false, 1, given).said());
    }

    @ParameterizedTest(name = "{0}") @DisplayName("a node")
    @ValueSource(strings = {"n2", "N2 ", "n2’s", "from n2", "the Ask() from n2 to n1", "n2 → n1", "#6", "10", "It was N2."})
    void node(String given) {
        assertEquals(Mark.RIGHT, judge(true, 6, given).mark(), () -> judge(true, 6, given).said());
    }

    @Test @DisplayName("of a broadcast, which leaves at one point of the picture, the message that is asked for")
    void broadcast() {
        for (String given : List.of("#4", "#5", "#6", "#10", "Ask() from n2")) {
            assertEquals(Mark.RIGHT, judge(false, 6, given).mark(), given);
        }
    }

    @ParameterizedTest(name = "{0}: {1}") @DisplayName("and what is no answer is said, and no mistake")
    @CsvSource(delimiter = '|', value = {
        "Ask() from n0   | 2 messages can be meant, #8, #9: give the number.",
        "#99             | There is no #99: the run has events #0 to #10.",
        "#7              | #7 is not a message. Each message has two numbers, one for its sending and one for its arrival; either will do.",
        "#1 or #8        | That is more than one message; one is asked for.",
        "Answer(5)       | No message of this run is called so. Give its number, as in “#1”, or its text and its sender."})
    void unclear(String given, String said) {
        assertEquals(said, judge(false, 6, given).said());
        assertEquals(Mark.UNCLEAR, judge(false, 6, given).mark());
    }

    @Test @DisplayName("an empty answer is none, and a wrong one is told where to look, not what is right")
    void wrong() {
        assertEquals(Mark.NONE, judge(false, 6, "  ").mark());
        assertEquals("Request(3, n1) from n1 to n2. Look again.", judge(false, 6, "#1").said());
        assertEquals("n1. Look again.", judge(true, 6, "n1").said());
        assertTrue(judge(true, 6, "n1 or n2").said().startsWith("That names 2 nodes"));
        assertEquals("No node is called so: there is [n0, n1, n2].", judge(true, 6, "n7").said());
    }
}
