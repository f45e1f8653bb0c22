class Careful extends Node<Reply> {
    int left;                       // additions still to make
    Cas attempt;                    // the request that waits for an answer

    Careful(int additions) { left = additions; }

    @Override protected void start() { attempt(0); }    // a guess: the response will correct it

    /** A new attempt, with a new ticket: if the number is still `seen`, add one. */
    void attempt(int seen) {
        attempt = new Cas(attempt == null ? 1 : attempt.ticket() + 1, seen, seen + 1);
        ask();
    }

    /** Sends the attempt to the store, and starts or restarts the alarm. */
    void ask() {
        send(members().getFirst(), attempt);
        after(ms(100), new Alarm());
    }

    @Override protected void receive(NodeId from, Reply reply) {
        switch (reply) {
            case CasDone(int ticket, boolean set, int value) -> {
                if (ticket != attempt.ticket() || left == 0) return;    // it came late, or twice
                // A refused request added nothing: another client was faster.
                if (set) left--;
                // Either way, value is the latest number that we know of.
                if (left > 0) attempt(value);
                else cancel(new Alarm());    // or it would keep asking forever
            }
            case Alarm() -> {
                ask();          // the same ticket: right whether request or answer was lost
            }
            case Value _, Written _ -> {}    // ignore other replies
        }
    }
}
