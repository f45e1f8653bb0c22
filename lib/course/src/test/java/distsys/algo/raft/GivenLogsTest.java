package distsys.algo.raft;

import static distsys.Lab.cluster;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Raft servers that begin in the middle of a story")
class GivenLogsTest {

    private static final Options STORY = Options.PAPER.withLogs("1 1 4", "", "1 1 2 2");

    @Test @DisplayName("have the logs they are given on their disks, know the latest term, and have voted for nobody")
    void start() {
        var servers = cluster(4, () -> new Raft(STORY)).run(ms(1)).nodes();
        assertEquals(List.of(3, 0, 4, 0), servers.stream().map(s -> s.log().lastIndex()).toList());
        assertEquals(List.of(4, 0, 2, 0), servers.stream().map(s -> s.log().lastTerm()).toList());
        assertEquals(List.of(4, 4, 4, 4), servers.stream().map(Raft::term).toList());
        assertNull(servers.getFirst().votedFor());
        assertEquals("", Safety.violation(servers));
    }

    @Test @DisplayName("are given them once: a server that starts again has what it had")
    void restart() {
        var alone = new Alone(3, STORY).copies(5, 1);
        assertEquals(List.of(1, 1, 4), alone.terms());
        alone.hears(1, new Messages.AppendEntries(5, 1, 1, Alone.entries(5), 0));
        assertEquals(List.of(1, 5), alone.restarts().terms());
        assertEquals(5, alone.raft.term());
    }

    @Test @DisplayName("are refused logs that no server can have")
    void impossible() {
        assertThrows(IllegalArgumentException.class, () -> Options.PAPER.withLogs("1 2 1"));
        assertThrows(IllegalArgumentException.class, () -> Options.PAPER.withLogs("0 1"));
        assertThrows(IllegalArgumentException.class, () -> Options.PAPER.withLogs("1, 2"));
    }
}
