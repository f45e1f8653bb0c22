package distsys.algo.commit;

import distsys.model.NodeId;
import java.util.Set;
import java.util.TreeSet;

/**
 * Two-phase commit: who has voted yes does as the coordinator says, however long that takes. Gray 1978, §5.8.3.3. Three messages for each
 * participant.
 *
 * <p>Two things are durable before they are said: that a participant is prepared, and how the coordinator's own part has ended. A
 * coordinator that comes back and finds its part still open aborts, for it cannot have told anybody to commit.
 */
public class TwoPhase extends Party {

    private final Set<NodeId> yes = new TreeSet<>();
    private boolean prepared = disk().read("prepared", false);

    /** Whether it has voted yes, and no longer may decide alone. */
    public final boolean isPrepared() {
        return prepared && finished() == null;
    }

    @Override protected void begin() {
        tell(new Prepare());
        patience(ms(50));
    }

    @Override protected void prepare() {
        if (finished() == null && possible()) {
            prepared = true;
            disk().write("prepared", true);
            disk().sync();
            patience(ms(100));
        } else if (finished() == null) {
            finish(false);
        }
        send(coordinator(), new Vote(isPrepared()));
    }

    @Override protected void vote(NodeId from, boolean vote) {
        if (finished() != null) return;
        if (vote) yes.add(from);
        if (!vote || yes.size() == participants().size()) decide(vote);
    }

    /** The coordinator ends the transaction, here and everywhere. */
    protected void decide(boolean commit) {
        finish(commit);
        tell(new Decision(commit));
    }

    @Override protected void decision(boolean commit) {
        if (finished() == null) finish(commit);
    }

    @Override protected void late() {
        if (coordinates() && finished() == null) decide(false);
        if (!isPrepared()) return;
        send(coordinator(), new Question());
        patience(ms(100));
    }

    @Override protected void question(NodeId from) {
        if (finished() != null) send(from, new Decision(finished()));
    }

    @Override protected void recover() {
        if (!coordinates()) late();
        else if (finished() == null) decide(false);
        else tell(new Decision(finished()));
    }
}
