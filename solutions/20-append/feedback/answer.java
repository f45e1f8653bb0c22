class MyPrimary extends Primary {
    record Open(NodeId client, Data data, int offset, int missing, boolean ok) {}

    final Map<Mutation, Open> open = new LinkedHashMap<>();    // appends in progress

    @Override protected void append(NodeId client, int chunk, Data data) {
        // The primary alone picks the offset, so all replicas use the same one.
        int offset = length(chunk), left = Chunk.BLOCKS - offset;
        // Without the lease, another primary may be handing out the same offsets.
        if (!leads(chunk)) {
            send(client, new Failed(data));
        } else if (data.blocks() > left) {
            // A record never spans two chunks. Padding closes this one on every
            // replica, so that no later record lands in it.
            if (left > 0) {
                put(chunk, offset, Data.padding(left));
                forward(chunk, offset, Data.padding(left));
            }
            // Padding holds no data, so the client need not wait for it.
            send(client, new NextChunk(data));
        } else if (put(chunk, offset, data)) {
            // Appends overlap, so each counts its own two missing answers.
            open.put(forward(chunk, offset, data),
                    new Open(client, data, offset, 2, true));
        } else {
            send(client, new Failed(data));
        }
    }

    @Override protected void stored(Mutation mutation, boolean ok) {
        Open was = open.remove(mutation);
        if (was == null) return;                   // padding: no client waits for it
        // One refusal fails the attempt. Nothing is undone: a retry gets a new offset.
        var now = new Open(was.client, was.data, was.offset,
                was.missing - 1, was.ok && ok);
        // Wait for both secondaries, because a reader may use any replica.
        if (now.missing > 0) open.put(mutation, now);
        else send(now.client,
                now.ok ? new Done(now.data, now.offset) : new Failed(now.data));
    }
}
