class MyStub implements Stub {
    final Map<String, TreeMap<Integer, Object>> answers = new TreeMap<>();  // by client, by number
    final Map<String, Integer> forgotten = new TreeMap<>();                 // by client: all up to this number

    @Override public Object handle(String client, int number, int heard, Supplier<Object> work) {
        // Each client numbers its own requests, so each needs its own table.
        var mine = answers.computeIfAbsent(client, _ -> new TreeMap<>());
        // Keep the highest heard, because a late copy carries an old one.
        int upTo = forgotten.merge(client, heard, Math::max);
        // The client has these responses, and will never need them again.
        mine.headMap(upTo, true).clear();
        // Without this, a late copy of a forgotten request would look new.
        if (number <= upTo) return null;
        // containsKey, because a stored response can be null
        if (!mine.containsKey(number)) mine.put(number, work.get());
        // A retry needs the response too: the first one may have been lost.
        return mine.get(number);
    }

    @Override public int remembered() {
        // answers.size() would count the clients, not their responses.
        return answers.values().stream().mapToInt(all -> all.size()).sum();
    }
}
