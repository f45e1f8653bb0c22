class MyLeader extends GroupLeader {
    final Map<String, Long> coming = new TreeMap<>();
    final Set<String> mine = new TreeSet<>();
    final List<Read> reads = new ArrayList<>();

    @Override protected long prepare(String transaction) {
        throw new UnsupportedOperationException("not written yet");
    }

    @Override protected void commit(String transaction, List<Long> prepared) {
        long stamp = latest();
        coming.put(transaction, stamp);
        mine.add(transaction);
        lookAgain(stamp - earliest());
    }

    @Override protected void committed(String transaction, long stamp) {
        throw new UnsupportedOperationException("not written yet");
    }

    @Override protected void read(Read read) {
        throw new UnsupportedOperationException("not written yet");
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
    }
}
