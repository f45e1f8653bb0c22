class MyCommit extends Party {
    final Set<NodeId> yes = new TreeSet<>();    // a set: a repeated vote counts once

    @Override protected void begin() {
        tell(new Prepare());
        // A lost Prepare or vote must not keep the transaction open forever.
        patience(ms(100));
    }

    @Override protected void prepare() {
        // One no decides the outcome, so this node need not wait to abort.
        if (finished() == null && !possible()) finish(false);
        if (finished() == null) {
            disk().write("prepared", true);     // save the promise before making it
            // A yes is binding even after a crash, which erases unsynced writes.
            disk().sync();
            patience(ms(50));
        }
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
        // An undecided node stays silent, because a guess could be wrong.
        if (finished() != null) send(from, new Decision(finished()));
    }

    @Override protected void late() {
        if (coordinates()) {                    // undecided, so still free to abort
            finish(false);
            tell(new Decision(false));
        } else {                                // it voted yes, so it can only ask
            send(coordinator(), new Question());
            patience(ms(50));                   // the question or answer may be lost
        }
    }

    @Override protected void recover() {
        if (finished() != null) return;
        // The crash erased the timer, so act as if it had expired.
        if (coordinates() || disk().read("prepared", false)) late();
    }
}
