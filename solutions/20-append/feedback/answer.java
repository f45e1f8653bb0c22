class MyPrimary extends Primary {
    record Open(NodeId client, Data data, int offset, int missing, boolean ok) {}

    final Map<Mutation, Open> open = new LinkedHashMap<>();    // appends in progress

    @Override protected void append(NodeId client, int chunk, Data data) {
        int offset = length(chunk), left = Chunk.BLOCKS - offset;
        if (!leads(chunk)) {
            send(client, new Failed(data));
        } else if (data.blocks() > left) {
            if (left > 0) {
                put(chunk, offset, Data.padding(left));
                forward(chunk, offset, Data.padding(left));
            }
            send(client, new NextChunk(data));
        } else if (put(chunk, offset, data)) {
            open.put(forward(chunk, offset, data),
                    new Open(client, data, offset, 2, true));
        } else {
            send(client, new Failed(data));
        }
    }

    @Override protected void stored(Mutation mutation, boolean ok) {
        Open was = open.remove(mutation);
        if (was == null) return;                   // padding: no client waits for it
        var now = new Open(was.client, was.data, was.offset,
                was.missing - 1, was.ok && ok);
        if (now.missing > 0) open.put(mutation, now);
        else send(now.client,
                now.ok ? new Done(now.data, now.offset) : new Failed(now.data));
    }
}
