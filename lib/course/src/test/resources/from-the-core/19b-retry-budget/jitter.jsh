class MyPolicy implements OverloadPolicy {
    int savings;

    @Override public void succeeded() {
        savings = Math.min(100, savings + 1);
    }
    @Override public long failed(int attempt, double random) {
        if (attempt >= 3 || savings < 10) return GIVE_UP;
        savings -= 10;
        long ceiling = attempt == 1 ? 100 : 200;
        return (long) (random * ceiling);
    }
    @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
        return (ahead + 1) * serviceTime <= timeLeft;
    }
}
