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
        // Versions are enough to find the differences, and smaller than values. Death
        // certificates count too, or peers would keep sending them.
        var versions = new TreeMap<String, Item.Version>();
        items.forEach((key, item) -> versions.put(key, item.version()));
        // Random calls spread news in about log N rounds, and need no central node.
        send(anyPeer(), new Digest(versions));
    }

    void write(String key, Object value) {
        // One above the old number beats what it replaces, whatever the clocks say. A
        // deletion is stored too, or a peer would bring the old value back.
        Item old = items.get(key);
        items.put(key, new Item(value, old == null ? 1 : old.number() + 1, id()));
    }

    void compare(NodeId from, SortedMap<String, Item.Version> theirs) {
        // Go through our own items: the digest cannot name keys that its sender lacks.
        var newer = new TreeMap<String, Item>();
        // Want every key at first, so that those we have never seen stay on the list.
        var wanted = new ArrayList<>(theirs.keySet());
        items.forEach((key, item) -> {
            int order = theirs.containsKey(key) ? item.version().compareTo(theirs.get(key)) : 1;
            if (order > 0) newer.put(key, item);
            if (order >= 0) wanted.remove(key);
        });
        // Most calls find no difference, and should cost only the digest.
        if (!newer.isEmpty() || !wanted.isEmpty()) send(from, new Items(newer, List.copyOf(wanted)));
    }

    void take(NodeId from, SortedMap<String, Item> theirs, List<String> wanted) {
        // Compare on arrival: a client may have written while these were in flight.
        theirs.forEach((key, item) -> { if (item.isNewerThan(items.get(key))) items.put(key, item); });
        var sent = new TreeMap<>(items);
        sent.keySet().retainAll(wanted);
        // This reply asks for nothing, which ends the exchange.
        if (!sent.isEmpty()) send(from, new Items(sent, List.of()));
    }
}
