class Repair implements BrokerSoftware {
    public String record() {
        return "Reference | merge log-2; rebuild log-2 | power, sync, leader";
    }

    @Override public int acknowledged(int written, int synced) {
        // Replicas can lose power together, so even three copies in memory can vanish.
        return synced;     // promise only what would survive a power cut
    }

    @Override public long syncInterval() {
        // Acknowledgements now wait for the sync, so rare syncs would cause timeouts.
        return 0;          // sync immediately, because a customer is waiting
    }

    // That repairs lost orders. If your outage had garbled entries,
    // make keeps(entries, intact) return intact instead.
}
