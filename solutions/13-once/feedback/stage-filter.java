class MyStub implements Stub {
    final Map<String, TreeMap<Integer, Object>> answers = new TreeMap<>();  // by client, by number
    final Map<String, Integer> forgotten = new TreeMap<>();                 // by client: all up to this number

    @Override public Object handle(String client, int number, int heard, Supplier<Object> work) {
        // Each client numbers its own requests, so each needs its own table.
        var mine = answers.computeIfAbsent(client, _ -> new TreeMap<>());
        // containsKey, because a stored response can be null
        if (!mine.containsKey(number)) mine.put(number, work.get());
        // A retry needs the response too: the first one may have been lost.
        return mine.get(number);
    }

    @Override public int remembered() {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }
}
