class MyPolicy implements OverloadPolicy {
    int savings;

    @Override public void succeeded() {
        throw new UnsupportedOperationException("not written yet");
    }
    @Override public long failed(int attempt, double random) {
        throw new UnsupportedOperationException("not written yet");
    }
    @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
        return (ahead + 1) * serviceTime <= timeLeft;
    }
}
