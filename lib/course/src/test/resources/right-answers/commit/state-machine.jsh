// Keeps one state in a field and on the disk, counts down the missing votes, and aborts on a restart unless it is prepared.
import distsys.algo.commit.Party;

class StateMachine extends Party {
    enum State { WORKING, PREPARED, COMMITTED, ABORTED }

    State state = load();
    final Set<NodeId> missing = new TreeSet<>(participants());

    State load() {
        if (finished() == null) return disk().read("state", State.WORKING);
        return finished() ? State.COMMITTED : State.ABORTED;
    }

    boolean isOpen() {
        return state == State.WORKING || state == State.PREPARED;
    }

    void end(boolean commit) {
        finish(commit);
        state = commit ? State.COMMITTED : State.ABORTED;
        if (coordinates()) tell(new Decision(commit));
    }

    @Override protected void begin() {
        patience(ms(400));
        for (NodeId node : missing) send(node, new Prepare());
    }

    @Override protected void prepare() {
        if (state == State.WORKING && possible()) {
            state = State.PREPARED;
            disk().write("state", state);
            disk().sync();
        }
        if (state == State.WORKING) end(false);
        if (state == State.PREPARED) {
            send(coordinator(), new Vote(true));
            patience(ms(250));
        }
        if (state == State.ABORTED) send(coordinator(), new Vote(false));
    }

    @Override protected void vote(NodeId from, boolean yes) {
        if (state != State.WORKING) return;
        if (!yes) {
            end(false);
            return;
        }
        missing.remove(from);
        if (missing.isEmpty()) end(true);
    }

    @Override protected void decision(boolean commit) {
        if (isOpen()) end(commit);
    }

    @Override protected void question(NodeId from) {
        if (state == State.WORKING) end(false);
        if (state == State.COMMITTED) send(from, new Decision(true));
        if (state == State.ABORTED) send(from, new Decision(false));
    }

    @Override protected void late() {
        if (state == State.WORKING) end(false);
        if (state == State.PREPARED) ask();
    }

    void ask() {
        broadcast(new Question());
        patience(ms(250));
    }

    @Override protected void recover() {
        if (state == State.PREPARED) ask();
        else if (state == State.WORKING) end(false);
    }
}
