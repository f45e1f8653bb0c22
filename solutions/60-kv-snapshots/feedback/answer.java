class MyStore extends RaftReplica {
    record Wanted(NodeId client, int number, Call what) {}
    final Map<String, String> data = new TreeMap<>();

    @Override protected void request(NodeId client, Object request) {
        if (!(request instanceof ClientRequest(int number, Call what))) return;
        // Only propose: the entry may still be lost with its leader. Reads go through
        // the log too, because a leader may have been deposed without knowing it.
        if (propose(new Wanted(client, number, what)) == 0) send(client, new NotLeader(number));
    }

    @Override protected void applied(int index, Object command) {
        if (!(command instanceof Wanted(NodeId client, int number, Call what))) return;
        // A retry can put a request into the log twice. Filtering here gives every
        // server the same sessions. A lower number is a late copy.
        ClientReply before = last.get(client);
        if (before == null || before.number() < number) last.put(client, new ClientReply(number, carryOut(what)));
        // A duplicate needs a reply too, because the first one may have been lost.
        send(client, last.get(client));                                     // an old answer does no harm: its number says so
    }

    /** By client: the answer to the latest of its requests that was carried out. */
    final Map<NodeId, ClientReply> last = new TreeMap<>();

    Answer carryOut(Call what) {
        return switch (what) {
            case Put(String key, String value) -> { data.put(key, value); yield new Done(); }
            case Append(String key, String text) -> { data.merge(key, text, String::concat); yield new Done(); }
            case Get(String key) -> new Value(data.getOrDefault(key, ""));
        };
    }

    // ---------------------------------------------------------------- part C

    // Without the sessions, a restored server would execute a late copy again.
    record All(Map<String, String> data, Map<NodeId, ClientReply> last) {}

    @Override protected Object snapshot() { return new All(Map.copyOf(data), Map.copyOf(last)); }

    @Override protected void restore(Object snapshot) {
        var all = (All) snapshot;
        data.clear();
        data.putAll(all.data());
        last.clear();
        last.putAll(all.last());
    }
}
