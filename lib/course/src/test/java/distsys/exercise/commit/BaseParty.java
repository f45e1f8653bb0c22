package distsys.exercise.commit;

import distsys.algo.commit.Party;
import distsys.model.NodeId;
import java.util.Set;
import java.util.TreeSet;

/** Right, in steps of which each mutant takes one wrongly. */
abstract class BaseParty extends Party {
    final Set<NodeId> yes = new TreeSet<>();

    boolean prepared() {
        return disk().read("prepared", false);
    }

    void note(String key, boolean value) {
        disk().write(key, value);
        disk().sync();
    }

    @Override protected void begin() {
        tell(new Prepare());
        patience(ms(100));
    }

    @Override protected void prepare() {
        if (finished() == null && !prepared()) {
            if (possible()) promise();
            else finish(false);
        }
        send(coordinator(), new Vote(finished() == null || finished()));
    }

    void promise() {
        note("prepared", true);
        patience(ms(50));
    }

    @Override protected void vote(NodeId from, boolean vote) {
        if (finished() == null) count(from, vote);
    }

    void count(NodeId from, boolean vote) {
        if (vote) yes.add(from);
        if (!vote) decide(false);
        else if (yes.size() == participants().size()) decide(true);
    }

    void decide(boolean commit) {
        finish(commit);
        tell(new Decision(commit));
    }

    @Override protected void decision(boolean commit) {
        if (finished() == null) finish(commit);
    }

    @Override protected void question(NodeId from) {
        Boolean known = finished();
        if (known == null && !coordinates() && !prepared()) {
            finish(false);
            known = false;
        }
        if (known != null) send(from, new Decision(known));
    }

    @Override protected void late() {
        if (finished() != null) return;
        if (coordinates()) {
            decide(false);
        } else {
            ask();
            patience(ms(50));
        }
    }

    void ask() {
        send(coordinator(), new Question());
        tell(new Question());
    }

    @Override protected void recover() {
        if (!coordinates()) wake();
        else if (finished() == null) resume();
        else tell(new Decision(finished()));
    }

    void resume() {
        decide(onReturn());
    }

    void wake() {
        if (prepared()) late();
    }

    boolean onReturn() {
        return false;
    }
}
