class MyStub implements Stub {
    final Map<String, TreeMap<Integer, Object>> answers = new TreeMap<>();  // by client, by number
    final Map<String, Integer> forgotten = new TreeMap<>();                 // by client: all up to this number

    @Override public Object handle(String client, int number, int heard, Supplier<Object> work) {
        if (!answers.containsKey(client)) answers.put(client, new TreeMap<>());
        var saved = answers.get(client);
        if (!saved.containsKey(number)) saved.put(number, work.get());
        return saved.get(number);
    }

    @Override public int remembered() {
        throw new UnsupportedOperationException("not written yet");
    }
}
