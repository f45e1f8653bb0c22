package distsys.exercise.hunt;

import distsys.algo.hunt.LockService;
import distsys.model.NodeId;
import java.time.Duration;

/** Lock services, of which some break a promise. */
final class Suspects {

    private Suspects() {}

    /** Right, in another manner: after a restart it lends nothing for a lease, and its tokens leap. */
    static final class Cautious extends LockService {
        private record Open() {}
        private boolean closed;

        @Override protected void start() {
            int last = disk().read("last", 0);
            lent = new Lent(null, Duration.ZERO, last, Duration.ZERO);
            closed = last > 0;
            if (closed) after(LEASE, new Open());
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Open) closed = false; else super.receive(from, message);
        }

        @Override protected boolean isFree() {
            return !closed && super.isFree();
        }

        @Override protected void keep(Lent next) {
            lent = next.to() == null ? next : new Lent(next.to(), next.asked(), next.token() + 9, next.until());
            disk().write("last", lent.token());
            disk().sync();
        }
    }

    /** A timer ends the lease, whoever has the lock by then. */
    static final class OldTimer extends LockService {
        private record Over(int token) {}

        @Override protected void lend(NodeId to, Duration asked) {
            super.lend(to, asked);
            after(LEASE, new Over(lent.token()));
        }

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Over) free(); else super.receive(from, message);
        }
    }

    /** Who gives the lock back need not have it. */
    static final class AnyoneGivesBack extends LockService {
        @Override protected void back(NodeId from, int token) {
            free();
        }
    }

    /** Counts its tokens in memory. */
    static final class CountsAnew extends LockService {
        @Override protected void start() {
            super.start();
            lent = new Lent(lent.to(), lent.asked(), 0, lent.until());
        }
    }

    /** Writes its tokens to the disk, and not to whom. */
    static final class ForgetsWho extends LockService {
        @Override protected void start() {
            super.start();
            lent = new Lent(null, Duration.ZERO, lent.token(), Duration.ZERO);
        }
    }

    /** Waits until the lock is given back. */
    static final class WaitsForever extends LockService {
        @Override protected boolean isFree() {
            return lent.to() == null;
        }
    }
}
