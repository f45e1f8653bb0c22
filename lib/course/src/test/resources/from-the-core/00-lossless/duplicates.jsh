class Careful extends Node<Reply> {
    int left;                       // additions still to make
    Cas attempt;                    // the request that waits for an answer

    Careful(int additions) { left = additions; }

    @Override protected void start() { attempt(0); }    // a guess: if it is wrong, the answer tells

    /** A new attempt, with a new ticket: if the number still is `seen`, make it one more. */
    void attempt(int seen) {
        attempt = new Cas(attempt == null ? 1 : attempt.ticket() + 1, seen, seen + 1);
        ask();
    }

    /** Sends the attempt to the store, and sets the alarm; an alarm already set is set anew. */
    void ask() {
        send(members().getFirst(), attempt);
        after(ms(100), new Alarm());
    }

    @Override protected void receive(NodeId from, Reply reply) {
        switch (reply) {
            case CasDone(int ticket, boolean set, int value) -> {
                if (ticket != attempt.ticket() || left == 0) return;
                if (set) left--;
                if (left > 0) attempt(value);
            }
            case Alarm() -> {
                throw new UnsupportedOperationException("not written yet");
            }
            case Value _, Written _ -> {}
        }
    }
}
