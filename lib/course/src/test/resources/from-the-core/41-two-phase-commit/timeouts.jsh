class MyCommit extends Party {
    final Set<NodeId> yes = new TreeSet<>();

    @Override protected void begin() {
        tell(new Prepare());
        patience(ms(50));
    }

    @Override protected void prepare() {
        if (finished() == null && !possible()) finish(false);
        boolean aborted = finished() != null && !finished();
        send(coordinator(), new Vote(!aborted));
        patience(ms(100));
    }

    @Override protected void vote(NodeId from, boolean vote) {
        if (finished() != null) return;
        if (!vote) { decide(false); return; }
        yes.add(from);
        if (yes.size() == participants().size()) decide(true);
    }

    void decide(boolean commit) {
        finish(commit);
        tell(new Decision(commit));
    }

    @Override protected void decision(boolean commit) {
        if (finished() == null) finish(commit);
    }

    @Override protected void question(NodeId from) {
        if (finished() != null) send(from, new Decision(finished()));
    }

    @Override protected void late() {
        if (coordinates()) { decide(false); return; }
        send(coordinator(), new Question());
        patience(ms(100));
    }

    @Override protected void recover() {
        throw new UnsupportedOperationException("not written yet");
    }
}
