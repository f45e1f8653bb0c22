class MyPolicy implements OverloadPolicy {
    int savings;                                   // change or add fields as you like

    @Override public void succeeded() {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }
    @Override public long failed(int attempt, double random) {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }
    @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
        // A late reply helps no client, and delays every query behind it. The + 1 is
        // this query's own service time.
        return (ahead + 1) * serviceTime <= timeLeft;
    }
}
