//: stages of 60-kv-once: reply duplicates
//: stages of 60-kv-reads: all

class MyStore extends RaftReplica {
    record Wanted(NodeId client, int number, Call what) {}
    final Map<String, String> data = new TreeMap<>();
    final Map<NodeId, ClientReply> sessions = new TreeMap<>();  //: from once/duplicates before reference

    @Override protected void request(NodeId client, Object request) {
        if (!(request instanceof ClientRequest(int number, Call what))) return;
        //: before reference
        int index = propose(new Wanted(client, number, what));
        if (index == 0) send(client, new NotLeader(number));
        //: always
    }

    @Override protected void applied(int index, Object command) {
        if (!(command instanceof Wanted(NodeId client, int number, Call what))) return;
        send(client, new ClientReply(number, execute(what)));  //: before once/duplicates
        //: from once/duplicates before reference
        ClientReply latest = sessions.get(client);
        if (latest == null || number > latest.number()) {
            latest = new ClientReply(number, execute(what));
            sessions.put(client, latest);
        //: from once/duplicates
        }
        if (number == latest.number()) send(client, latest);  //: from once/duplicates before reference
        //: always
    }

    //: before reference
    Answer execute(Call what) {
        switch (what) {
            case Get(String key) -> { return new Value(data.getOrDefault(key, "")); }
            case Put(String key, String value) -> data.put(key, value);
            case Append(String key, String text) ->
                    data.merge(key, text, String::concat);
        }
        return new Done();
    }
    //: always
}
