class MyPolicy implements OverloadPolicy {
    int savings;                                   // change or add fields as you like

    @Override public void succeeded() {
        // Only successes earn retries, so an outage cannot multiply the load. The cap
        // keeps a long calm from paying for a storm.
        savings = Math.min(100, savings + 1);      // in tenths of a retry
    }
    @Override public long failed(int attempt, double random) {
        // Giving up is free, or an outage would leave a debt that blocks later retries.
        if (attempt >= 3 || savings < 10) return GIVE_UP;
        savings -= 10;
        // Jitter separates clients that failed together. The ceiling is 200 ms, then
        // 400 ms, which gives a struggling server more time.
        return (long) (random * (100 << attempt));
    }
    @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
        // A late reply helps no client, and delays every query behind it. The + 1 is
        // this query's own service time.
        return (ahead + 1) * serviceTime <= timeLeft;
    }
}
