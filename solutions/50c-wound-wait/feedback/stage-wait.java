class MyShard extends Shard {
    final List<Read> locks = new ArrayList<>();
    final Map<Txn, Read> waiting = new TreeMap<>();       // oldest first
    final Map<Txn, Prepare> prepared = new TreeMap<>();
    final Set<Txn> aborted = new TreeSet<>();

    @Override protected void start() {}

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Read read -> waiting.put(read.txn(), read);
            case Prepare request -> {
                prepared.put(request.txn(), request);     // Commit needs its writes
                send(from, new Prepared(request.txn()));
            }
            case Commit commit -> {
                for (Write write : prepared.get(commit.txn()).writes()) {
                    disk().write("value " + write.key(), write.value());
                }
                release(commit.txn());
            }
            case Abort(Txn txn) -> release(txn);
            default -> {}
        }
        for (Read read : List.copyOf(waiting.values())) serve(read);
    }

    void serve(Read read) {
        Txn txn = read.txn();
        if (locks.stream().anyMatch(read::conflictsWith)) return;
        for (Read other : waiting.values()) {             // no overtaking
            if (other.conflictsWith(read) && other.txn().isOlderThan(txn)) return;
        }
        waiting.remove(txn);
        locks.add(read);
        long value = disk().read("value " + read.key(), 0L);
        send(txn.client(), new Value(txn, read.key(), value));
    }

    void release(Txn txn) {
        locks.removeIf(lock -> lock.txn().equals(txn));
        waiting.remove(txn);
        prepared.remove(txn);
    }
}
