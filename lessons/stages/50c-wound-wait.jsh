//: stages of 50c-wound-wait: one-at-a-time wait wound late-requests crashes

class MyShard extends Shard {
    final List<Read> locks = new ArrayList<>();
    final Map<Txn, Read> waiting = new TreeMap<>();       // oldest first
    final Map<Txn, Prepare> prepared = new TreeMap<>();
    final Set<Txn> aborted = new TreeSet<>();

    @Override protected void start() {}                  //: before crashes
    //: from crashes
    @Override protected void start() {
        prepared.putAll(disk().read("prepared", Map.<Txn, Prepare>of()));
        for (Prepare promise : prepared.values()) locks.addAll(promise.reads());
    }
    //: always

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Read read -> serve(read);               //: before wait
            case Read read -> waiting.put(read.txn(), read);  //: from wait before late-requests
            //: from late-requests before reference
            case Read read -> {
                if (!aborted.contains(read.txn())) waiting.put(read.txn(), read);
            }
            //: from late-requests before crashes
            case Prepare request when aborted.contains(request.txn()) ->
                send(from, new Aborted(request.txn()));
            //: from crashes before reference
            case Prepare request when !locks.containsAll(request.reads()) ->
                wound(request.txn());                     // it has lost a lock
            //: before reference
            case Prepare request -> {
                //: always
                prepared.put(request.txn(), request);     // Commit needs its writes
                save();                                  //: from crashes
                send(from, new Prepared(request.txn()));
            }
            case Commit commit -> {
                //: before reference
                for (Write write : prepared.get(commit.txn()).writes()) {
                    disk().write("value " + write.key(), write.value());
                }
                //: always
                release(commit.txn());
            }
            case Abort(Txn txn) -> release(txn);         //: before late-requests
            //: from late-requests
            case Abort(Txn txn) -> {
                aborted.add(txn);                         // a Read may still arrive
                release(txn);
            }
            //: always
            default -> {}
        }
        for (Read read : List.copyOf(waiting.values())) serve(read);  //: from wait before wound
        //: from wound before reference
        for (Read read : List.copyOf(waiting.values())) {
            if (waiting.containsKey(read.txn())) serve(read);   // unless just wounded
        }
        //: always
    }

    void serve(Read read) {
        Txn txn = read.txn();
        for (Read lock : List.copyOf(locks)) {           //: from wound
            //: from wound before reference
            if (prepared.containsKey(lock.txn())) continue;     // a yes is a promise
            if (lock.conflictsWith(read) && txn.isOlderThan(lock.txn())) {
                wound(lock.txn());
            }
        //: from wound
        }
        //: from wait
        if (locks.stream().anyMatch(read::conflictsWith)) return;
        //: from wait before reference
        for (Read other : waiting.values()) {             // no overtaking
            if (other.conflictsWith(read) && other.txn().isOlderThan(txn)) return;
        }
        //: from wait
        waiting.remove(txn);
        locks.add(read);
        //: before reference
        long value = disk().read("value " + read.key(), 0L);
        send(txn.client(), new Value(txn, read.key(), value));
        //: always
    }

    void wound(Txn victim) {                             //: from wound
        aborted.add(victim);                             //: from late-requests
        //: from wound
        send(victim.client(), new Aborted(victim));
        release(victim);
    }

    //: always
    void release(Txn txn) {
        //: from wait
        locks.removeIf(lock -> lock.txn().equals(txn));
        waiting.remove(txn);
        //: before crashes
        prepared.remove(txn);
        //: from crashes
        if (prepared.remove(txn) != null) save();         // also syncs new values
    }

    void save() {
        disk().write("prepared", new TreeMap<>(prepared));
        disk().sync();
        //: always
    }
}
