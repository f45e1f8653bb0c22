package distsys.algo.hunt;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;

/** Wants the lock three times, and works for a while when it has it. The first node of the cluster is the {@link LockService}. */
public final class Worker extends Node<Object> {

    private record Want() {}
    private record Again() {}
    private record Done() {}

    static final String WANTS = "wants the lock", ENTERS = "has the lock, token ", LEAVES = "gives it back";

    private static final Duration PATIENCE = Duration.ofMillis(60), MARGIN = Duration.ofMillis(10);

    private int turns = 3, token;
    private boolean wants;
    private Duration since;

    @Override protected void start() {
        after(ms(1 + random().nextInt(100)), new Want());
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Want() -> {
                wants = true;
                since = now();
                log(WANTS);
                ask();
            }
            case Again() -> {
                if (wants) ask();
            }
            case LockService.Given(Duration asked, int token) -> given(from, asked, token);
            case Done() -> {
                log(LEAVES);
                send(members().getFirst(), new LockService.Back(token));
                token = 0;
                if (--turns > 0) after(ms(15 + random().nextInt(45)), new Want());
            }
            default -> throw new IllegalArgumentException("a worker does not understand " + message);
        }
    }

    private void ask() {
        send(members().getFirst(), new LockService.Ask(now()));
        after(PATIENCE.plusMillis(random().nextInt(20)), new Again());
    }

    private void given(NodeId from, Duration asked, int given) {
        if (!wants) {
            if (given != token) send(from, new LockService.Back(given));          // a wish of long ago came late, or twice
            return;
        }
        // an answer to an earlier wish: what it gave may be given back
        if (asked.compareTo(since) < 0) return;
        Duration left = asked.plus(LockService.LEASE).minus(MARGIN).minus(now());
        if (left.compareTo(MARGIN) < 0) return;
        wants = false;
        token = given;
        log(ENTERS + given);
        // One piece of work in four needs longer than the lock is lent: it stops in time, and the rest waits for another turn.
        Duration work = ms(random().nextInt(4) == 0 ? 300 : 5 + random().nextInt(40));
        after(work.compareTo(left) < 0 ? work : left, new Done());
    }
}
