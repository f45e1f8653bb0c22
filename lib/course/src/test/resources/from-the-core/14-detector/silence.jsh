class MyDetector implements Detector {
    final double budget;
    final List<Long> gaps = new ArrayList<>();
    long last = -1;

    MyDetector(double budget) { this.budget = budget; }

    public void heartbeat(Clocks now) {
        if (last != -1) gaps.add(now.steady() - last);
        last = now.steady();
    }

    public boolean suspects(Clocks now) {
        if (gaps.size() < 10) return false;
        return now.steady() - last > 300;
    }
}
