package distsys.algo.swim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.algo.swim.Messages.News;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("What a member passes on")
class OutboxTest {

    private final Outbox outbox = new Outbox();

    private static News news(int about, Status status) {
        return new News(NodeId.of(about), new Belief(status, 0, NodeId.of(9)), null);
    }

    private List<Object> message(int capacity, int limit) {
        var message = new ArrayList<Object>();
        outbox.fill(message, capacity, limit);
        return message;
    }

    @Test @DisplayName("is forgotten when it has been sent often enough")
    void limit() {
        outbox.add("a");
        for (int i = 0; i < 3; i++) assertEquals(List.of("a"), message(6, 3));
        assertEquals(List.of(), message(6, 3));
        assertTrue(outbox.isEmpty());
    }

    @Test @DisplayName("goes by how often it was sent: fresh news overtakes old (§4.1)")
    void fresh() {
        outbox.add("old");
        message(1, 9);
        message(1, 9);
        outbox.add("new");
        assertEquals(List.of("new"), message(1, 9));
        assertEquals(List.of("new"), message(1, 9));
        assertEquals(List.of("old"), message(1, 9));
        assertEquals(List.of("new"), message(1, 9));
    }

    @Test @DisplayName("says only the latest of each member")
    void latest() {
        outbox.add(news(1, Status.SUSPECT));
        outbox.add(news(2, Status.SUSPECT));
        outbox.add(news(1, Status.DEAD));
        assertEquals(List.of(news(1, Status.DEAD), news(2, Status.SUSPECT)), message(6, 3));
    }

    @Test @DisplayName("is news of members first, then the application's")
    void members() {
        outbox.add("word");
        outbox.add(news(1, Status.DEAD));
        outbox.add("other word");
        assertEquals(List.of(news(1, Status.DEAD), "other word"), message(2, 3));
    }
}
