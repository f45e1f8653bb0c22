package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import distsys.wild.Said.Word;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lines are ours, in the forms of memberlist's state.go and Serf's serf.go. */
@DisplayName("A line of a Serf agent's log")
class SerfLogTest {

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', value = {
        "SUSPECT | n4 | [INFO] memberlist: Suspect n4 has failed, no acks received",
        "DEAD    | n4 | [INFO] memberlist: Marking n4 as failed, suspect timeout reached (2 peer confirmations)",
        "DEAD    | n4 | [INFO] serf: EventMemberFailed: n4 127.0.0.1",
        "LEFT    | n4 | [INFO] serf: EventMemberLeave: n4 127.0.0.1",
        "ALIVE   | n4 | [INFO] serf: EventMemberJoin: n4 127.0.0.1",
        "REFUTED |    | [WARN] memberlist: Refuting a suspect message (from: n1)",
        "REFUTED |    | [WARN] memberlist: Refuting a dead message (from: n1)"})
    @DisplayName("says in the lesson's words what its member holds another for")
    void words(Word word, String about, String line) {
        assertEquals(new Said(word, about, line), SerfLog.read("    2026/01/02 03:04:05 " + line));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "==> Serf agent running!", "    2026/01/02 03:04:05 [DEBUG] memberlist: Failed ping: n4 (timeout reached)",
        "    2026/01/02 03:04:05 [INFO] agent: Received event: member-failed", "Suspect n4 has failed, no acks received"})
    @DisplayName("is passed over if it is about something else")
    void others(String line) {
        assertNull(SerfLog.read(line));
    }
}
