class MyLeader extends GroupLeader {
    final Map<String, Long> coming = new TreeMap<>();
    final Set<String> mine = new TreeSet<>();
    final List<Read> reads = new ArrayList<>();

    @Override protected long prepare(String transaction) {
        long promise = latest();
        coming.put(transaction, promise);
        return promise;
    }

    @Override protected void commit(String transaction, List<Long> prepared) {
        long stamp = latest();
        for (long promise : prepared) stamp = Math.max(stamp, promise);
        coming.put(transaction, stamp);
        mine.add(transaction);
        lookAgain(stamp - earliest());
    }

    @Override protected void committed(String transaction, long stamp) {
        release(transaction, stamp);
        coming.remove(transaction);
    }

    @Override protected void read(Read read) {
        reads.add(read);
        lookAgain(read.at() - earliest());
    }

    @Override protected void look() {
        for (String transaction : List.copyOf(mine)) {
            long stamp = coming.get(transaction);
            if (earliest() <= stamp) continue;
            release(transaction, stamp);
            reply(transaction, stamp);
            mine.remove(transaction);
            coming.remove(transaction);
        }
        long limit = earliest();
        for (long stamp : coming.values()) limit = Math.min(limit, stamp);
        for (Read read : List.copyOf(reads)) {
            if (read.at() >= limit) continue;
            answer(read);
            reads.remove(read);
        }
    }
}
