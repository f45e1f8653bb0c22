class MyDetector implements Detector {
    final double budget;
    final List<Long> gaps = new ArrayList<>();      // in milliseconds
    long last = -1;                                 // latest heartbeat; -1: none yet

    MyDetector(double budget) { this.budget = budget; }

    public void heartbeat(Clocks now) {
        if (last >= 0) gaps.add(now.steady() - last);
        if (gaps.size() > 200) gaps.removeFirst();  // networks change
        last = now.steady();
    }

    public boolean suspects(Clocks now) {
        if (gaps.size() < 10) return false;
        List<Long> sorted = gaps.stream().sorted().toList();
        int exceeding = (int) (budget * sorted.size());   // gaps that may be longer
        long timeout = sorted.get(sorted.size() - 1 - exceeding);
        return now.steady() - last > timeout;
    }
}
