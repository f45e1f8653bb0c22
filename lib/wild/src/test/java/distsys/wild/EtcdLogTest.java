package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import distsys.wild.Said.Word;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lines are ours, in the forms of etcd's raft.go and node.go. */
@DisplayName("A line of etcd's log")
class EtcdLogTest {

    private final EtcdLog log = new EtcdLog(List.of("n1", "n2"));

    private Said read(int member, String message) {
        return log.read(member, "{\"level\":\"info\",\"ts\":\"2026-01-02T03:04:05.678Z\",\"caller\":\"raft/raft.go:1\",\"msg\":\""
                + message + "\"}");
    }

    @BeforeEach void everybodyTellsItsNumber() {
        assertEquals(new Said(Word.ALIVE, "n1", "a1 became follower at term 0"), read(0, "a1 became follower at term 0"));
        assertEquals(new Said(Word.ALIVE, "n2", "b2 became follower at term 0"), read(1, "b2 became follower at term 0"));
    }

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', value = {
        "LEADS      | term 3       | b2 became leader at term 3",
        "CAMPAIGNS  | term 3       | b2 became candidate at term 3",
        "ASKS       | term 4       | b2 became pre-candidate at term 3",
        "FOLLOWS    | n1 in term 3 | raft.node: b2 elected leader a1 at term 3",
        "FOLLOWS    | n1 in term 3 | raft.node: b2 changed leader from b2 to a1 at term 3",
        "STEPS_DOWN | ''           | b2 stepped down to follower since quorum is not active"})
    @DisplayName("says in the lesson's words what becomes of an election")
    void words(Word word, String about, String message) {
        assertEquals(new Said(word, about, message), read(1, message));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "raft.node: b2 elected leader b2 at term 3", "raft.node: b2 lost leader a1 at term 3",
            "published local member"})
    @DisplayName("is passed over if it is about something else, or says again that its member leads")
    void others(String message) {
        assertNull(read(1, message));
    }

    @Test @DisplayName("tells who has which number, which answers write in decimal")
    void numbers() {
        assertEquals("n1", log.name("161"));
        assertNull(log.name("7"));
        assertNull(log.name(""));
    }
}
