// Every node passes the outcome on. A node in doubt backs off, and notes the questions that it cannot answer yet.
import distsys.algo.commit.Party;

class SpreadsTheNews extends Party {
    final Set<NodeId> voters = new TreeSet<>();
    final Set<NodeId> askers = new TreeSet<>();
    int yes;
    int pause = 30;

    boolean isDone() {
        return finished() != null;
    }

    boolean isBound() {
        return disk().read("bound", false);
    }

    void settle(boolean commit, List<NodeId> audience) {
        if (isDone()) return;
        finish(commit);
        for (NodeId node : audience) send(node, new Decision(commit));
    }

    @Override protected void begin() {
        if (isDone()) return;
        tell(new Prepare());
        patience(ms(1_000));
    }

    @Override protected void prepare() {
        if (isDone() || isBound()) return;
        if (!possible()) {
            settle(false, peers());
            send(coordinator(), new Vote(false));
            return;
        }
        disk().write("bound", true);
        disk().sync();
        send(coordinator(), new Vote(true));
        patience(ms(pause));
    }

    @Override protected void vote(NodeId from, boolean vote) {
        if (!voters.add(from)) return;
        if (vote) yes++;
        if (!vote || voters.size() == participants().size()) settle(yes == participants().size(), participants());
    }

    @Override protected void decision(boolean commit) {
        settle(commit, coordinates() ? participants() : List.copyOf(askers));
    }

    @Override protected void question(NodeId from) {
        if (isDone()) send(from, new Decision(finished()));
        else if (isBound() || coordinates()) askers.add(from);
        else settle(false, peers());
    }

    @Override protected void late() {
        if (!isBound()) {
            settle(false, peers());
            return;
        }
        for (NodeId node : peers()) send(node, new Question());
        pause = Math.min(2 * pause, 1_000);
        patience(ms(pause));
    }

    @Override protected void recover() {
        if (isDone()) broadcast(new Decision(finished()));
        else patience(ms(pause));
    }
}
