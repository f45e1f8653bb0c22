package distsys.judge.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.clock.Lock;
import distsys.algo.clock.MutualExclusion;
import distsys.exercise.clock.LockExercise;
import distsys.model.NodeId;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.HashMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An answer that overflows the trace")
class ChattyAnswerTest {

    static final class Chatty extends Lock<String> {
        @Override protected void request() {
            broadcast("may I?");
        }

        @Override protected void release() {}

        @Override protected void message(NodeId from, String msg) {
            send(from, msg);
        }
    }

    @Test @DisplayName("is judged by the part that was kept, so a check's questions are not refused")
    void judged() {
        var trial = new Trial<>(LocalSubject.of(new LockExercise(), Chatty.class), new HashMap<>(), new TreeMap<>(), 1, 2, 1, false);
        Trace trace = trial.run(trial.settings().withEvents(200).withKeep(50, false), trial.nodes()).trace();
        assertTrue(trace.isCutOff());
        assertEquals(trace.keptOfKind(Kind.SEND), trace.ofKind(Kind.SEND));
        assertEquals(2, MutualExclusion.unserved(trace));
    }
}
