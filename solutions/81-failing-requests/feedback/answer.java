class Repair implements CellSoftware {
    public String record() {
        return "Reference | pause cell-1; add-capacity meta-1; resume cell-1 | "
                + "network, timeout, retries";
    }

    @Override public int next(List<Renewal> waiting) {
        return waiting.size() - 1;     // the newest request can still be on time
    }
}
