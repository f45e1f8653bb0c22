//: stages of 14-detector: silence learn

class MyDetector implements Detector {
    final double budget;
    final List<Long> gaps = new ArrayList<>();      // in milliseconds
    long last = -1;                                 // latest heartbeat; -1: none yet

    MyDetector(double budget) { this.budget = budget; }

    public void heartbeat(Clocks now) {
        if (last >= 0) gaps.add(now.steady() - last);
        last = now.steady();
    }

    public boolean suspects(Clocks now) {
        if (gaps.size() < 10) return false;
        return now.steady() - last > 300;                //: before learn
        return now.steady() - last > Collections.max(gaps);  //: from learn before reference
    }
}
