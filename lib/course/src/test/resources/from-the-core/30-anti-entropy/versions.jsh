class Gossiper extends Node<Sync> {
    final TreeMap<String, Item> items = new TreeMap<>();

    @Override protected void start() { after(seconds(1), new Round()); }

    @Override protected void receive(NodeId from, Sync msg) {
        switch (msg) {
            case Round() -> { call(); after(seconds(1), new Round()); }
            case Write(String key, Object value) -> {
                write(key, value);
                send(from, new Answer(read(key)));
            }
            case Read(String key) -> send(from, new Answer(read(key)));
            case Digest(var theirs) -> compare(from, theirs);      // stage 2
            case Items(var theirs, var wanted) -> take(from, theirs, wanted);
            case Answer _ -> { }
        }
    }

    Object read(String key) {
        return items.containsKey(key) ? items.get(key).value() : null;
    }

    void call() {
        throw new UnsupportedOperationException("not written yet");
    }

    void write(String key, Object value) {
        Item old = items.get(key);
        items.put(key, new Item(value, old == null ? 1 : old.number() + 1, id()));
    }

    void compare(NodeId from, SortedMap<String, Item.Version> theirs) {
        throw new UnsupportedOperationException("not written yet");
    }

    void take(NodeId from, SortedMap<String, Item> theirs, List<String> wanted) {
        for (String key : theirs.keySet()) {
            if (theirs.get(key).isNewerThan(items.get(key))) items.put(key, theirs.get(key));
        }
    }
}
