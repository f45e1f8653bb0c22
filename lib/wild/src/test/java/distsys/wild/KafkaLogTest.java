package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import distsys.wild.Said.Word;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lines are ours, in the forms of the source files that {@link KafkaLog} names. */
@DisplayName("A line of Kafka's log")
class KafkaLogTest {

    private final KafkaLog log = new KafkaLog(List.of("controller", "n1", "n2", "n3"));

    @ParameterizedTest(name = "{2}")
    @CsvSource(delimiter = '|', value = {
        "READY |    | INFO KafkaRaftServer - [KafkaRaftServer nodeId=0] Kafka Server started",
        "DEAD  | n2 | INFO Manager - [QuorumController id=0] Fencing broker 2 at epoch 9 because its session has timed out.",
        "ALIVE | n3 | INFO Manager - [QuorumController id=0] The request from broker 3 to unfence has been granted by a test"})
    @DisplayName("says who is there, for the controller")
    void brokers(Word word, String about, String line) {
        Said said = log.read(0, line);
        assertEquals(word, said.word());
        assertEquals(about, said.about());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', value = {
        "n2 leads; in sync: n2 n3 | isr: [3, 1, 2] -> [3, 2], leader: 1 -> 2, leaderEpoch: 0 -> 1, partitionEpoch: 0 -> 1",
        "in sync: n1 n2 n3        | isr: [3, 2] -> [3, 2, 1], partitionEpoch: 1 -> 2",
        "nobody leads             | leader: 2 -> -1, leaderEpoch: 1 -> 2, partitionEpoch: 2 -> 3"})
    @DisplayName("says what has changed of a partition")
    void partitions(String change, String difference) {
        Said said = log.read(0, "DEBUG Manager - [QuorumController id=0] partition change for my-jobs-0 with topic ID a: " + difference);
        assertEquals(Said.news("says of my-jobs", change, said.line()), said);
    }

    @Test @DisplayName("is passed over if nothing changes that matters, or if a broker writes it")
    void others() {
        assertNull(log.read(0, "DEBUG Manager - [QuorumController id=0] partition change for a-0: partitionEpoch: 2 -> 3"));
        assertNull(log.read(1, "INFO Manager - [QuorumController id=0] Fencing broker 2 because its session has timed out."));
    }
}
