class MyCommit extends Party {
    final Set<NodeId> yes = new TreeSet<>();    // a set: a repeated vote counts once

    @Override protected void begin() {
        tell(new Prepare());
    }

    @Override protected void prepare() {
        // One no decides the outcome, so this node need not wait to abort.
        if (finished() == null && !possible()) finish(false);
        // Prepare may be late or repeated, so the vote must agree with any outcome.
        send(coordinator(), new Vote(finished() == null || finished()));
    }

    @Override protected void vote(NodeId from, boolean vote) {
        if (finished() != null) return;         // a decision is final
        if (vote) yes.add(from);
        // Commit takes every yes, but a single no is enough to abort.
        if (vote && yes.size() < participants().size()) return;
        // Save the decision first, so that a crash cannot erase what others have heard.
        finish(vote);
        tell(new Decision(vote));
    }

    @Override protected void decision(boolean commit) {
        // The decision may arrive more than once.
        if (finished() == null) finish(commit);
    }

    @Override protected void question(NodeId from) {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    @Override protected void late() {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    @Override protected void recover() {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }
}
