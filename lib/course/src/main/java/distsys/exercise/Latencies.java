package distsys.exercise;

import distsys.model.Draws;
import distsys.run.Distribution;
import java.time.Duration;
import java.util.List;

/** The networks on which a fault search tries an answer, unless its task promises a faster one. */
public final class Latencies {

    /** Fast enough for several exchanges between two faults; ordinary; and often out of order. */
    private static final List<Distribution> ALL = List.of(upTo(3), upTo(10), upTo(10), upTo(30));

    private Latencies() {}

    public static Distribution draw(Draws draws) {
        return draws.pick(ALL);
    }

    private static Distribution upTo(int millis) {
        return Distribution.uniform(Duration.ofMillis(1), Duration.ofMillis(millis));
    }
}
