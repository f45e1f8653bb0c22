//: stages of 82-app-will-not-load: recover second-defence

class Repair implements ChatSoftware {
    public String record() {
        return "Reference | pause rollout; throttle 15; wait; throttle 30; wait;"
                + " throttle 60; throttle 100 | rollout, shard, misses";
    }

    @Override public boolean mayQuery(int pending) {
        return pending < 2;     // a few queries finish in time, and refill the caches
    }
    //: from second-defence before reference

    @Override public boolean replaces(long silentFor) {
        return silentFor >= 6_000;     // an agent's restart must not cost a warm cache
    }
    //: always
}
