class MyDetector implements Detector {
    final double budget;
    final List<Long> gaps = new ArrayList<>();      // in milliseconds
    long last = -1;                                 // latest heartbeat; -1: none yet

    MyDetector(double budget) { this.budget = budget; }

    public void heartbeat(Clocks now) {
        // The first heartbeat ends no gap. Use steady(), since wall() can jump.
        if (last >= 0) gaps.add(now.steady() - last);
        // Only now: the gap above needs the old value.
        last = now.steady();
    }

    public boolean suspects(Clocks now) {
        // A few gaps say too little about the network.
        if (gaps.size() < 10) return false;
        // No verdict is stored, so the next heartbeat ends any suspicion.
        return now.steady() - last > 300;
    }
}
