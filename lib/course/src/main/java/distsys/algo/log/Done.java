package distsys.algo.log;

import distsys.model.NodeId;
import distsys.trace.Event;

/**
 * A message that a consumer has done.
 *
 * @param event where the trace says so
 */
public record Done(Event event, int partition, Entry message) {

    /** Who has done it. */
    public NodeId by() {
        return event.node();
    }

    /** What the log says of it: {@code did 2:400–600 seven}, for 200 bytes of partition 2. */
    static String line(int partition, Entry message) {
        return "did " + partition + ":" + message.offset() + "–" + message.next()
                + " " + message.text();
    }
}
