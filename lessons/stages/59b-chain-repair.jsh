//: stages of 59b-chain-repair: new-chain lost-updates duplicates new-tail

class MyServer extends ChainServer {
    Map<String, Integer> data = new TreeMap<>();
    List<Update> sent = new ArrayList<>();      // forwarded, not yet acknowledged
    int last;                                   // seq of the last update applied

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Write(int request, String key, int value) ->
                    apply(new Update(last + 1, from, request, key, value));
            case Read(int request, String key) ->
                    send(from, new Reply(request, data.getOrDefault(key, 0)));
            case Update update -> onUpdate(from, update);
            case Ack(int seq) -> acknowledge(seq);
            case NewChain news -> repair(news.servers());
            default -> {}
        }
    }
    void apply(Update update) {
        data.put(update.key(), update.value());
        last = update.seq();
        if (isTail()) {
            reply(update);
            acknowledge(last);
        } else {
            sent.add(update);
            send(successor(), update);
        }
    }
    void reply(Update u) { send(u.client(), new Reply(u.request(), u.value())); }
    void acknowledge(int seq) {
        sent.removeIf(u -> u.seq() <= seq);
        if (!isHead()) send(predecessor(), new Ack(seq));
    }
    void onUpdate(NodeId from, Update update) {
        apply(update);                                   //: before duplicates
        if (update.seq() > last) apply(update);          //: from duplicates
    }
    void repair(List<NodeId> servers) {         // `chain` is still the old one
        chain = servers;
        //: from lost-updates before new-tail
        if (isTail()) return;
        for (Update update : sent) send(successor(), update);
        //: from new-tail
        for (Update update : sent) {
            if (isTail()) reply(update);
            else send(successor(), update);
        }
        if (isTail()) acknowledge(last);                 //: from new-tail before reference
        //: always
    }
}
