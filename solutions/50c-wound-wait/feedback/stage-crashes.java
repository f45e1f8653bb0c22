class MyShard extends Shard {
    final List<Read> locks = new ArrayList<>();
    final Map<Txn, Read> waiting = new TreeMap<>();       // oldest first
    final Map<Txn, Prepare> prepared = new TreeMap<>();
    final Set<Txn> aborted = new TreeSet<>();

    @Override protected void start() {
        prepared.putAll(disk().read("prepared", Map.<Txn, Prepare>of()));
        for (Prepare promise : prepared.values()) locks.addAll(promise.reads());
    }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Read read -> {
                if (!aborted.contains(read.txn())) waiting.put(read.txn(), read);
            }
            case Prepare request when !locks.containsAll(request.reads()) ->
                wound(request.txn());                     // it has lost a lock
            case Prepare request -> {
                prepared.put(request.txn(), request);     // Commit needs its writes
                save();
                send(from, new Prepared(request.txn()));
            }
            case Commit commit -> {
                for (Write write : prepared.get(commit.txn()).writes()) {
                    disk().write("value " + write.key(), write.value());
                }
                release(commit.txn());
            }
            case Abort(Txn txn) -> {
                aborted.add(txn);                         // a Read may still arrive
                release(txn);
            }
            default -> {}
        }
        for (Read read : List.copyOf(waiting.values())) {
            if (waiting.containsKey(read.txn())) serve(read);   // unless just wounded
        }
    }

    void serve(Read read) {
        Txn txn = read.txn();
        for (Read lock : List.copyOf(locks)) {
            if (prepared.containsKey(lock.txn())) continue;     // a yes is a promise
            if (lock.conflictsWith(read) && txn.isOlderThan(lock.txn())) {
                wound(lock.txn());
            }
        }
        if (locks.stream().anyMatch(read::conflictsWith)) return;
        for (Read other : waiting.values()) {             // no overtaking
            if (other.conflictsWith(read) && other.txn().isOlderThan(txn)) return;
        }
        waiting.remove(txn);
        locks.add(read);
        long value = disk().read("value " + read.key(), 0L);
        send(txn.client(), new Value(txn, read.key(), value));
    }

    void wound(Txn victim) {
        aborted.add(victim);
        send(victim.client(), new Aborted(victim));
        release(victim);
    }

    void release(Txn txn) {
        locks.removeIf(lock -> lock.txn().equals(txn));
        waiting.remove(txn);
        if (prepared.remove(txn) != null) save();         // also syncs new values
    }

    void save() {
        disk().write("prepared", new TreeMap<>(prepared));
        disk().sync();
    }
}
