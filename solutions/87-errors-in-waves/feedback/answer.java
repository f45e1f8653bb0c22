class Repair implements EdgeSoftware {
    public String record() {
        return "Reference | challenge net-c; narrow | attack, delay, disguises";
    }

    @Override public boolean loads(List<Integer> rules, List<Integer> current,
            int room) {
        // If a file has suddenly grown, keep the last good one.
        return rules.size() <= Math.min(room, 2 * current.size());
    }
}
