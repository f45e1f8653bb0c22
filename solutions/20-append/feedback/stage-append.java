class MyPrimary extends Primary {
    record Open(NodeId client, Data data, int offset, int missing, boolean ok) {}

    final Map<Mutation, Open> open = new LinkedHashMap<>();    // appends in progress

    @Override protected void append(NodeId client, int chunk, Data data) {
        // The primary alone picks the offset, so all replicas use the same one.
        int offset = length(chunk);                // read it before put changes it
        put(chunk, offset, data);
        // Appends overlap, so each counts its own two missing answers.
        Mutation mutation = forward(chunk, offset, data);
        open.put(mutation, new Open(client, data, offset, 2, true));
    }

    @Override protected void stored(Mutation mutation, boolean ok) {
        Open was = open.remove(mutation);
        var now = new Open(was.client, was.data, was.offset, was.missing - 1, true);
        // Wait for both secondaries, because a reader may use any replica.
        if (now.missing > 0) open.put(mutation, now);
        else send(now.client, new Done(now.data, now.offset));
    }
}
