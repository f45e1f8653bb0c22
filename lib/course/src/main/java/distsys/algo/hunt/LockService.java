package distsys.algo.hunt;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;

/** Lends a lock for {@link #LEASE}, and writes to its disk to whom. Who gets no answer asks again. */
public class LockService extends Node<Object> {

    /** How long a lock is lent. A client counts from when it asked, so it stops no later than the server. */
    public static final Duration LEASE = Duration.ofMillis(200);

    /** A wish for the lock. {@code asked} is the client's clock, and comes back in the answer. */
    public record Ask(Duration asked) {}
    /** The lock is the client's until {@link #LEASE} after {@code asked}. */
    public record Given(Duration asked, int token) {}
    /** A client is done. */
    public record Back(int token) {}

    /**
     * Who has the lock.
     *
     * @param to    null if nobody
     * @param until on the server's clock
     */
    public record Lent(NodeId to, Duration asked, int token, Duration until) {}

    private static final Lent NEVER = new Lent(null, Duration.ZERO, 0, Duration.ZERO);

    protected Lent lent = NEVER;

    @Override protected void start() {
        lent = disk().read("lent", NEVER);
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Ask(Duration asked) -> asked(from, asked);
            case Back(int token) -> back(from, token);
            default -> throw new IllegalArgumentException("a lock service does not understand " + message);
        }
    }

    /** The same wish may come twice: then the same answer. A newer one of the same client means that it has not got the answer. */
    private void asked(NodeId from, Duration asked) {
        boolean again = from.equals(lent.to());
        if (again && asked.equals(lent.asked())) send(from, new Given(asked, lent.token()));
        else if (isFree() || again && asked.compareTo(lent.asked()) > 0) lend(from, asked);
    }

    protected boolean isFree() {
        return lent.to() == null || now().compareTo(lent.until()) >= 0;
    }

    protected void lend(NodeId to, Duration asked) {
        keep(new Lent(to, asked, lent.token() + 1, now().plus(lease())));
        send(to, new Given(asked, lent.token()));
    }

    /** A late one says nothing about who has the lock now. */
    protected void back(NodeId from, int token) {
        if (token == lent.token()) free();
    }

    protected final void free() {
        keep(new Lent(null, Duration.ZERO, lent.token(), Duration.ZERO));
    }

    protected void keep(Lent lent) {
        this.lent = lent;
        disk().write("lent", lent);
        disk().sync();                                      // before anybody hears of it
    }

    protected Duration lease() {
        return LEASE;
    }
}
