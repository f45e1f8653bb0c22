//: stages of 80-missing-orders: own both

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

    //: before both
    // That repairs lost orders. If your outage had garbled entries,
    // make keeps(entries, intact) return intact instead.
    //: from both before reference
    @Override public int keeps(int entries, int intact) {
        return intact;     // the leader has a good copy of the rest
    }
    //: always
}
