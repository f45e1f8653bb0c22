class MyCommit extends Party {
    final Set<NodeId> yes = new TreeSet<>();    // a set: a repeated vote counts once

    @Override protected void begin() {
        tell(new Prepare());
    }

    @Override protected void prepare() {
        if (finished() == null && !possible()) finish(false);
        send(coordinator(), new Vote(finished() == null || finished()));
    }

    @Override protected void vote(NodeId from, boolean vote) {
        if (finished() != null) return;         // a decision is final
        if (vote) yes.add(from);
        if (vote && yes.size() < participants().size()) return;
        finish(vote);
        tell(new Decision(vote));
    }

    @Override protected void decision(boolean commit) {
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
