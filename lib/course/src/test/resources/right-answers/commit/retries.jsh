// The coordinator saves the votes, repeats Prepare before it gives up, and resumes after a restart. Participants repeat their vote.
import distsys.algo.commit.Party;

class Retries extends Party {
    final TreeMap<NodeId, Boolean> votes = disk().read("votes", new TreeMap<>());
    boolean voted = disk().read("voted", false);
    int attempts;

    @Override protected void begin() {
        attempts++;
        for (NodeId node : participants()) {
            if (!votes.containsKey(node)) send(node, new Prepare());
        }
        patience(ms(40));
    }

    @Override protected void prepare() {
        boolean open = finished() == null;
        if (open && !voted) {
            voted = possible();
            disk().write("voted", voted);
            disk().sync();
            if (!voted) finish(false);
        }
        send(coordinator(), new Vote(voted));
        if (open && voted) patience(ms(150));
    }

    @Override protected void vote(NodeId from, boolean yes) {
        if (finished() != null) {
            send(from, new Decision(finished()));
            return;
        }
        votes.put(from, yes);
        disk().write("votes", votes);
        disk().sync();
        if (votes.size() == participants().size()) decide();
    }

    void decide() {
        boolean complete = votes.size() == participants().size();
        boolean commit = complete && !votes.containsValue(false);
        finish(commit);
        tell(new Decision(commit));
    }

    @Override protected void decision(boolean commit) {
        if (finished() != null) return;
        finish(commit);
    }

    @Override protected void question(NodeId from) {
        if (finished() != null) {
            send(from, new Decision(finished()));
        } else if (!voted) {
            finish(false);
            send(from, new Decision(false));
        }
    }

    @Override protected void late() {
        if (!coordinates()) {
            send(coordinator(), new Vote(true));
            tell(new Question());
            patience(ms(150));
        } else if (attempts < 4) {
            begin();
        } else {
            decide();
        }
    }

    @Override protected void recover() {
        if (finished() != null) return;
        if (coordinates()) begin();
        else if (voted) patience(ms(150));
    }
}
