class MyStore extends RaftReplica {
    record Wanted(NodeId client, int number, Call what) {}
    final Map<String, String> data = new TreeMap<>();
    final Map<NodeId, ClientReply> sessions = new TreeMap<>();

    @Override protected void request(NodeId client, Object request) {
        if (!(request instanceof ClientRequest(int number, Call what))) return;
        if (propose(new Wanted(client, number, what)) == 0) send(client, new NotLeader(number));
    }

    @Override protected void applied(int index, Object command) {
        if (!(command instanceof Wanted wanted)) return;
        ClientReply latest = sessions.get(wanted.client());
        if (latest == null || wanted.number() > latest.number()) {
            latest = execute(wanted);
            sessions.put(wanted.client(), latest);
        }
        if (wanted.number() == latest.number()) send(wanted.client(), latest);
    }

    ClientReply execute(Wanted wanted) {
        Answer answer = new Done();
        switch (wanted.what()) {
            case Get(String key) -> answer = new Value(data.getOrDefault(key, ""));
            case Put(String key, String value) -> data.put(key, value);
            case Append(String key, String text) -> data.merge(key, text, String::concat);
        }
        return new ClientReply(wanted.number(), answer);
    }
}
