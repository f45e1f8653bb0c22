class MyReading implements Reading {
    public String failed(Results results, Targets asked) {
        double share = (double) results.ok() / (results.ok() + results.fail() + results.info());
        if (results.lost() > 0) return "lost";
        if (results.stable() == 0) return "unknown";
        if (share < asked.okFraction()) return "availability";
        if (results.messagesPerOp() >= asked.messagesPerOp()) return "messages";
        if (results.medianMillis() >= asked.medianMillis()) return "latency";
        if (results.slowestMillis() >= asked.slowestMillis()) return "latency";
        return "nothing";
    }
}
