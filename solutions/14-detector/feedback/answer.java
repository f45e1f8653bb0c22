class MyDetector implements Detector {
    final double budget;
    final List<Long> gaps = new ArrayList<>();      // in milliseconds
    long last = -1;                                 // latest heartbeat; -1: none yet

    MyDetector(double budget) { this.budget = budget; }

    public void heartbeat(Clocks now) {
        // The first heartbeat ends no gap. Use steady(), since wall() can jump.
        if (last >= 0) gaps.add(now.steady() - last);
        if (gaps.size() > 200) gaps.removeFirst();  // networks change
        // Only now: the gap above needs the old value.
        last = now.steady();
    }

    public boolean suspects(Clocks now) {
        // A few gaps say too little about the network.
        if (gaps.size() < 10) return false;
        // Each gap above the timeout is a false alarm. Allowing as many as the budget
        // permits gives the shortest timeout. Sort a copy, to keep the oldest first.
        List<Long> sorted = gaps.stream().sorted().toList();
        int exceeding = (int) (budget * sorted.size());   // gaps that may be longer
        long timeout = sorted.get(sorted.size() - 1 - exceeding);
        // Not >=: on a regular network, most gaps are exactly as long as the timeout.
        return now.steady() - last > timeout;
    }
}
