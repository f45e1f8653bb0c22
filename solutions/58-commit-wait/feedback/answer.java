class MyLeader extends GroupLeader {
    // Transactions not yet released here, each with its smallest possible timestamp
    final Map<String, Long> coming = new TreeMap<>();
    final Set<String> mine = new TreeSet<>();      // those that this leader coordinates
    final List<Read> reads = new ArrayList<>();    // stage 3: not answered yet

    @Override protected long prepare(String transaction) {
        // Keep the promise: reads at or after it must wait for the outcome.
        coming.put(transaction, latest());
        return coming.get(transaction);
    }

    @Override protected void commit(String transaction, List<Long> prepared) {
        // The start rule: only latest() is never behind the true time.
        long stamp = latest();
        // Each participant relies on a timestamp no smaller than its promise.
        for (long promise : prepared) stamp = Math.max(stamp, promise);
        coming.put(transaction, stamp);
        mine.add(transaction);
        // Time passing does not call look(), so ask for a call when the wait ends.
        lookAgain(stamp - earliest());
    }

    @Override protected void committed(String transaction, long stamp) {
        coming.remove(transaction);
        // The coordinator has already waited for this timestamp to pass.
        release(transaction, stamp);
    }

    @Override protected void read(Read read) {
        // Until its time has passed, a new transaction could still belong in it.
        reads.add(read);
        lookAgain(read.at() - earliest());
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
        for (Read read : List.copyOf(reads)) {
            // An answer must stay true: wait while a new or an open transaction
            // could still appear at or before this time.
            if (earliest() <= read.at() || coming.values().stream()
                    .anyMatch(least -> least <= read.at())) continue;
            reads.remove(read);
            answer(read);
        }
    }
}
