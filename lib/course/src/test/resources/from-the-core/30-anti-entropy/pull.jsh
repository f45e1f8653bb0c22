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
        var versions = new TreeMap<String, Item.Version>();
        for (String key : items.keySet()) versions.put(key, items.get(key).version());
        send(anyPeer(), new Digest(versions));
    }

    void write(String key, Object value) {
        Item old = items.get(key);
        items.put(key, new Item(value, old == null ? 1 : old.number() + 1, id()));
    }

    void compare(NodeId from, SortedMap<String, Item.Version> theirs) {
        var newer = new TreeMap<String, Item>();
        for (String key : items.keySet()) {
            Item mine = items.get(key);
            if (!theirs.containsKey(key) || mine.version().compareTo(theirs.get(key)) > 0) newer.put(key, mine);
        }
        if (!newer.isEmpty()) send(from, new Items(newer, List.of()));
    }

    void take(NodeId from, SortedMap<String, Item> theirs, List<String> wanted) {
        for (String key : theirs.keySet()) {
            if (theirs.get(key).isNewerThan(items.get(key))) items.put(key, theirs.get(key));
        }
    }
}
