class MyLeader extends GroupLeader {
    // Transactions not yet released here, each with its smallest possible timestamp
    final Map<String, Long> coming = new TreeMap<>();
    final Set<String> mine = new TreeSet<>();      // those that this leader coordinates
    final List<Read> reads = new ArrayList<>();    // stage 3: not answered yet

    @Override protected long prepare(String transaction) {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    @Override protected void commit(String transaction, List<Long> prepared) {
        // The start rule: only latest() is never behind the true time.
        long stamp = latest();
        coming.put(transaction, stamp);
        mine.add(transaction);
        // Time passing does not call look(), so ask for a call when the wait ends.
        lookAgain(stamp - earliest());
    }

    @Override protected void committed(String transaction, long stamp) {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    @Override protected void read(Read read) {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }

    @Override protected void look() {
        for (String transaction : List.copyOf(mine)) {
            long stamp = coming.get(transaction);
            if (earliest() <= stamp) continue;     // the commit wait
            // The timestamp has certainly passed, so any transaction that begins
            // after a client learns of this one gets a larger timestamp.
            mine.remove(transaction);
            coming.remove(transaction);
            release(transaction, stamp);
            reply(transaction, stamp);
        }
    }
}
