class Repair implements BrokerSoftware {
    public String record() {
        return "Reference | merge log-2; rebuild log-2 | power, sync, leader";
    }

    @Override public int acknowledged(int written, int synced) {
        return synced;     // promise only what would survive a power cut
    }

    @Override public long syncInterval() {
        return 0;          // sync immediately, because a customer is waiting
    }

    // That repairs lost orders. If your outage had garbled entries,
    // make keeps(entries, intact) return intact instead.
}
