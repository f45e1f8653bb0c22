class MyPrimary extends Primary {
    record Open(NodeId client, Data data, int offset, int missing, boolean ok) {}

    final Map<Mutation, Open> open = new LinkedHashMap<>();    // appends in progress

    @Override protected void append(NodeId client, int chunk, Data data) {
        // The primary alone picks the offset, so all replicas use the same one.
        int offset = length(chunk);                // read it before put changes it
        // Done promises three copies, and this replica is one of them.
        if (!put(chunk, offset, data)) {
            send(client, new Failed(data));
            return;
        }
        // Appends overlap, so each counts its own two missing answers.
        Mutation mutation = forward(chunk, offset, data);
        open.put(mutation, new Open(client, data, offset, 2, true));
    }

    @Override protected void stored(Mutation mutation, boolean ok) {
        Open was = open.remove(mutation);
        boolean allOk = was.ok && ok;              // an earlier refusal still counts
        var now = new Open(was.client, was.data, was.offset, was.missing - 1, allOk);
        // Wait for both secondaries, because a reader may use any replica.
        if (now.missing > 0) open.put(mutation, now);
        // Nothing is undone after a refusal: the retry gets a new offset.
        else if (allOk) send(now.client, new Done(now.data, now.offset));
        else send(now.client, new Failed(now.data));
    }
}
