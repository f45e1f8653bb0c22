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

    @Override public int keeps(int entries, int intact) {
        // An entry with a bad checksum must not be served, so cut the log there.
        return intact;     // the leader has a good copy of the rest
    }
}
