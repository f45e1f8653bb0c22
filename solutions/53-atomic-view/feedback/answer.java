class MyServer extends AtomicServer {
    final Map<Integer, Map<String, Write>> here = new TreeMap<>();          // by transaction, then by key: the writes that have arrived
    final Map<Integer, Set<NodeId>> complete = new TreeMap<>();             // by transaction: the servers that have all of it
    final Map<String, Write> shown = new TreeMap<>();                       // by key: what every reader may see

    @Override protected void arrived(Write write) {
        var writes = here.computeIfAbsent(write.transaction(), _ -> new TreeMap<>());
        writes.put(write.key(), write);
        if (writes.size() == write.keys().size()) tellAll(write.transaction());
    }

    @Override protected void complete(int transaction, NodeId server) {
        var have = complete.computeIfAbsent(transaction, _ -> new TreeSet<>());
        have.add(server);
        if (have.size() < servers().size()) return;
        for (Write write : here.get(transaction).values()) {
            shown.merge(write.key(), write, (a, b) -> a.transaction() > b.transaction() ? a : b);       // an older one may come later
        }
    }

    @Override protected void read(NodeId reader, String key, int atLeast) {
        Write now = shown.get(key);
        boolean isOld = atLeast > 0 && (now == null || now.transaction() < atLeast);
        answer(reader, key, isOld ? here.get(atLeast).get(key) : now);
    }
}
