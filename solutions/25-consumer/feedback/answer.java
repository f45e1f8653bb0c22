class MyConsumer extends LogConsumer {
    final Set<Integer> working = new TreeSet<>();                           // partitions of which it has a batch
    final Set<Integer> leaving = new TreeSet<>();                           // partitions to release after that

    @Override protected void assigned(int partition, long offset) {
        poll(partition, offset);
    }

    @Override protected void polled(int partition, List<Entry> batch) {
        working.add(partition);
        process(partition, batch);
    }

    @Override protected void done(int partition, Entry message, int left) {
        if (left > 0) return;
        working.remove(partition);
        commit(partition, message.next());                                  // after the work: a crash before this line repeats it
        if (leaving.remove(partition)) release(partition);
        else poll(partition, message.next());
    }

    @Override protected void revoked(int partition) {
        if (working.contains(partition)) leaving.add(partition);            // done(…) releases it
        else release(partition);                                            // the answer to the poll may never come
    }
}
