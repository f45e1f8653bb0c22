class MyCache extends Memberlist<Object, Object> {
    MyCache() { super(Options.MEMBERLIST.withReconnect(seconds(5))); }                      // the dead are called now and then, or a cut would never heal

    record Entry(int value, int stamp) {}                                                   // a put gets a higher stamp than any its member knows
    record Passed(NodeId client, Asked request) {}
    record Answered(NodeId client, Object answer) {}
    record Yours(String key, Entry entry) {}
    record Tidy() {}

    final Lru<Entry> entries = new Lru<>(20);
    Ring ring;
    int latest;

    NodeId owner(String key) {
        return ring.owner(Keyed.mix(key.hashCode()));
    }

    @Override protected void begin() {
        ring = Ring.of(alive(), 100, Ring.random(1));
        after(seconds(1), new Tidy());
    }

    @Override protected void joined(NodeId who) {
        ring = Ring.of(alive(), 100, Ring.random(1));
    }

    @Override protected void left(NodeId who) {
        ring = Ring.of(alive(), 100, Ring.random(1));
    }

    @Override protected void hear(NodeId from, Object message) {
        switch (message) {
            case Asked request when owner(request.key()).equals(id()) -> send(from, answer(request));
            case Asked request -> send(owner(request.key()), new Passed(from, request));
            case Passed(NodeId client, Asked request) -> send(from, new Answered(client, answer(request)));
            case Answered(NodeId client, Object answer) -> send(client, answer);
            case Yours(String key, Entry theirs) -> {
                latest = Math.max(latest, theirs.stamp);
                Entry mine = entries.get(key);
                if (mine == null || theirs.stamp > mine.stamp) entries.put(key, theirs);
            }
            case Tidy tidy -> {
                for (String key : entries.keys()) if (!owner(key).equals(id())) send(owner(key), new Yours(key, entries.remove(key)));
                after(seconds(1), tidy);
            }
            default -> { }
        }
    }

    /** As the owner of the key. */
    Object answer(Asked request) {
        return switch (request) {
            case Put(int number, String key, int value) -> {
                entries.put(key, new Entry(value, ++latest));
                yield new PutOk(number);
            }
            case Get(int number, String key) -> {
                Entry entry = entries.get(key);
                yield new GetOk(number, entry == null ? null : entry.value);
            }
        };
    }

    @Override protected Object localState(boolean join) { return latest; }                  // exchanged now and then: a newcomer must not begin at 0

    @Override protected void merge(Object theirs, boolean join) { latest = Math.max(latest, (Integer) theirs); }
}
