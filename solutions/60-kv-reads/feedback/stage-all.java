class MyStore extends RaftReplica {
    record Wanted(NodeId client, int number, Call what) {}
    final Map<String, String> data = new TreeMap<>();
    final Map<NodeId, ClientReply> sessions = new TreeMap<>();

    @Override protected void request(NodeId client, Object request) {
        if (!(request instanceof ClientRequest(int number, Call what))) return;
        // Only propose: the entry may still be lost with its leader. Reads go through
        // the log too, because a leader may have been deposed without knowing it.
        int index = propose(new Wanted(client, number, what));
        // A refusal lets the client try another server without a timeout.
        if (index == 0) send(client, new NotLeader(number));
    }

    @Override protected void applied(int index, Object command) {
        if (!(command instanceof Wanted(NodeId client, int number, Call what))) return;
        // A retry can put a request into the log twice. Filtering here gives every
        // server the same sessions. A lower number is a late copy.
        ClientReply latest = sessions.get(client);
        if (latest == null || number > latest.number()) {
            latest = new ClientReply(number, execute(what));
            sessions.put(client, latest);
        }
        // A duplicate needs a reply too, because the first one may have been lost.
        if (number == latest.number()) send(client, latest);
    }

    Answer execute(Call what) {
        switch (what) {
            case Get(String key) -> { return new Value(data.getOrDefault(key, "")); }
            case Put(String key, String value) -> data.put(key, value);
            case Append(String key, String text) ->
                    data.merge(key, text, String::concat);
        }
        return new Done();
    }
}
