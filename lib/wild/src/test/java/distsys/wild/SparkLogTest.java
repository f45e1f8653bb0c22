package distsys.wild;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.wild.SparkLog.Row;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The lines are ours, in the forms of the source files that {@link SparkLog} names. */
@DisplayName("The log of Spark's driver")
class SparkLogTest {

    private final SparkLog log = new SparkLog(Map.of(4001, "n1", 4002, "n2"), () -> 0);

    private void hear(String... lines) {
        for (String line : lines) log.hear(line);
    }

    private void begin() {
        hear("Client: Executor added: app-1/0 on worker-1-127.0.0.1-4002 (127.0.0.1:4002) with 1 core(s)",
                "DAGScheduler: Submitting 2 missing tasks from ShuffleMapStage 0 (RDD) (first 15 tasks are for partitions Vector(0, 1))",
                "TaskSetManager: Starting task 0.0 in stage 0.0 (TID 5) (127.0.0.1,executor 0, partition 1, PROCESS_LOCAL, 9 bytes)",
                "TaskSetManager: Finished task 0.0 in stage 0.0 (TID 5) in 9 ms on 127.0.0.1 (executor 0) (1/2)");
    }

    @Test @DisplayName("tells which worker has done which task")
    void done() {
        begin();
        Row row = log.rows().getFirst();
        assertEquals(List.of("n2", "has done", "map 1"), List.of(row.who(), row.does(), row.task()));
        assertEquals("each task was done once", log.finding());
    }

    @Test @DisplayName("tells that a finished map task must be done again when its executor is dead")
    void again() {
        begin();
        assertTrue(log.kill("n2"));
        assertFalse(log.kill("n2"), "once is enough");
        hear("DAGScheduler: Resubmitted ShuffleMapTask(0, 1), so marking it as still running.",
                "TaskSetManager: Starting task 0.1 in stage 0.0 (TID 6) (127.0.0.1,executor 0, partition 1, PROCESS_LOCAL, 9 bytes)",
                "TaskSetManager: Finished task 0.1 in stage 0.0 (TID 6) in 9 ms on 127.0.0.1 (executor 0) (2/2)");
        assertEquals(List.of("has done", "is killed", "must repeat", "has done again"), log.rows().stream().map(Row::does).toList());
        assertEquals("n2 was killed; done again: map 1", log.finding());
    }
}
