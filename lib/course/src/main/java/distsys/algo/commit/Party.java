package distsys.algo.commit;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * A machine that takes part in one transaction. Each has done a part of the work, and can make it permanent or take it back, but only once.
 * Until then what it has touched is locked. The first of them is the coordinator, the others are the participants.
 *
 * <p>A subclass says what coordinator and participants do. All it keeps in fields is gone after a crash; what it writes to {@link #disk()}
 * and syncs is not.
 */
public abstract class Party extends Node<Object> {

    /** The coordinator's own time to begin. */
    public record Begin() {}

    /** Can you make your part permanent? */
    public record Prepare() {}

    public record Vote(boolean yes) {}

    public record Decision(boolean commit) {}

    /** What was decided? */
    public record Question() {}

    /** The account has not enough money, for instance: this part cannot be done. */
    public record Impossible() {}

    private record Late() {}

    /** What a machine logs when it comes to its end. */
    public static final String COMMITS = "commits", ABORTS = "aborts";

    private Boolean finished = disk().read("finished", null);

    @Override protected final void start() {
        if (disk().read("started", false)) {
            recover();
            return;
        }
        disk().write("started", true);
        disk().sync();
        if (coordinates()) after(ms(10), new Begin());
    }

    @Override protected final void receive(NodeId from, Object message) {
        switch (message) {
            case Begin begin -> begin();
            case Prepare prepare -> prepare();
            case Vote vote -> vote(from, vote.yes());
            case Decision decision -> decision(decision.commit());
            case Question question -> question(from);
            case Late late -> {
                if (finished == null) late();
            }
            case Impossible impossible -> {
                disk().write("impossible", true);
                disk().sync();
            }
            default -> other(from, message);
        }
    }

    /** The coordinator begins: it asks all participants. */
    protected abstract void begin();

    /** A participant is asked whether it can make its part permanent. */
    protected abstract void prepare();

    /** The coordinator hears what a participant says. */
    protected abstract void vote(NodeId from, boolean yes);

    /** A participant hears what was decided. */
    protected abstract void decision(boolean commit);

    /** Somebody asks what was decided. */
    protected abstract void question(NodeId from);

    /** The time is over for which this machine wanted to wait. */
    protected abstract void late();

    /** This machine was down, and is up again. */
    protected abstract void recover();

    /** Messages of the subclass's own. */
    protected void other(NodeId from, Object message) {
        throw new IllegalArgumentException("a " + getClass().getSimpleName() + " does not understand " + message);
    }

    /** Whether this machine is the coordinator. */
    protected final boolean coordinates() {
        return id().equals(coordinator());
    }

    protected final NodeId coordinator() {
        return members().getFirst();
    }

    protected final List<NodeId> participants() {
        return members().subList(1, members().size());
    }

    /** Sends {@code message} to all participants but this machine. */
    protected final void tell(Object message) {
        for (NodeId other : participants()) if (!other.equals(id())) send(other, message);
    }

    /** {@link #late()} is called after so long, by this machine's clock, if it has not finished by then. To call it again begins anew. */
    protected final void patience(Duration time) {
        after(time, new Late());
    }

    /** Whether this machine's part can be done. */
    protected final boolean possible() {
        return !disk().read("impossible", false);
    }

    /** Makes the part permanent or takes it back, durably, and unlocks what it has touched. */
    protected final void finish(boolean commit) {
        disk().write("finished", commit);
        disk().sync();
        finished = commit;
        log(commit ? COMMITS : ABORTS);
        cancel(new Late());
    }

    /** Whether the part was made permanent; null while the part is open. */
    public final Boolean finished() {
        return finished;
    }
}
