class MyReading implements Reading {
    public String failed(Results results, Targets asked) {
        // A request of unknown fate (info) counts, but not as a success.
        double share = (double) results.ok() / (results.ok() + results.fail() + results.info());
        // The most serious failure wins, so the order of these tests matters.
        if (results.lost() > 0) return "lost";
        // With no stable value, the test has shown nothing, good or bad.
        if (results.stable() == 0) return "unknown";
        if (share < asked.okFraction()) return "availability";
        // These three must stay below their targets, so equality fails too.
        if (results.messagesPerOp() >= asked.messagesPerOp()) return "messages";
        if (results.medianMillis() >= asked.medianMillis()) return "latency";
        if (results.slowestMillis() >= asked.slowestMillis()) return "latency";
        return "nothing";
    }
}
