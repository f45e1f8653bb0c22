package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import distsys.wild.Said.Word;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lines are ours, in the forms of the source files that {@link HdfsLog} names. */
@DisplayName("A line of HDFS's log")
class HdfsLogTest {

    private final HdfsLog log = new HdfsLog(List.of("namenode", "n1", "n2"), List.of(9000, 9001, 9002));

    @Test @DisplayName("says that a member is there")
    void there() {
        assertEquals(new Said(Word.ALIVE, "namenode", "NameNode RPC up at: a/127.0.0.1:9000."),
                log.read(0, "INFO NameNode - NameNode RPC up at: a/127.0.0.1:9000."));
        assertEquals(Word.READY, log.read(2, "INFO DataNode - Block pool BP-1 (Datanode Uuid a) successfully registered with NN").word());
    }

    @Test @DisplayName("says whom the namenode holds for dead, and who is back")
    void dead() {
        String dead = "BLOCK* removeDeadDatanode: lost heartbeat from 127.0.0.1:9002, removeBlocksFromBlockMap true";
        assertEquals(new Said(Word.DEAD, "n2", dead), log.read(0, "INFO StateChange - " + dead));
        assertEquals(Map.of("n2", "dead"), log.held());
        assertEquals(new Said(Word.ALIVE, "n2", "BLOCK* registerDatanode: from DatanodeRegistration(127.0.0.1:9002, …"),
                log.read(0, "INFO StateChange - BLOCK* registerDatanode: from DatanodeRegistration(127.0.0.1:9002, datanodeUuid=a, b"));
        assertEquals(Map.of("n2", "alive"), log.held());
    }

    @Test @DisplayName("tells of a replica if the namenode had asked for it, else it is an ordinary write")
    void copied() {
        String stored = "DEBUG BlockStateChange - BLOCK* addStoredBlock: 127.0.0.1:9002 is added to blk_7_1 (size=5)";
        assertNull(log.read(0, stored));
        Said asks = log.read(0, "DEBUG BlockStateChange - BLOCK* ask [127.0.0.1:9001] to replicate blk_7_1 to datanode(s) 127.0.0.1:9002");
        assertEquals("asks n1 to copy blk_7 to n2", asks.does() + " " + asks.about());
        assertEquals("blk_7 on n2", log.read(0, stored).about());
        assertNull(log.read(0, stored));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "0 | blk_7 on n1 | BLOCK NameSystem.addToCorruptReplicasMap: blk_7 added as corrupt on 127.0.0.1:9001 by a test",
        "0 |             | BLOCK NameSystem.addToCorruptReplicasMap: duplicate requested for blk_7 to add as corrupt on 127.0.0.1:9001",
        "0 |             | ''",
        "1 |             | BLOCK* removeDeadDatanode: lost heartbeat from 127.0.0.1:9002"})
    @DisplayName("tells of damage once, and what a datanode says of others is passed over")
    void damaged(int member, String about, String line) {
        Said said = log.read(member, line);
        assertEquals(about, said == null ? null : said.about());
    }
}
