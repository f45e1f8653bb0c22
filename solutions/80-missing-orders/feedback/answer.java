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

    @Override public int keeps(int entries, int intact) {
        return intact;     // the leader has a good copy of the rest
    }
}
