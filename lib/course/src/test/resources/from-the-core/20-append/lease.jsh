class MyPrimary extends Primary {
    record Open(NodeId client, Data data, int offset, int missing, boolean ok) {}

    final Map<Mutation, Open> open = new LinkedHashMap<>();    // appends in progress

    @Override protected void append(NodeId client, int chunk, Data data) {
        if (!leads(chunk)) {
            send(client, new Failed(data));
            return;
        }
        int offset = length(chunk);
        int room = Chunk.BLOCKS - offset;
        if (data.blocks() > room) {
            if (room > 0) {
                put(chunk, offset, Data.padding(room));
                forward(chunk, offset, Data.padding(room));
            }
            send(client, new NextChunk(data));
            return;
        }
        if (!put(chunk, offset, data)) {
            send(client, new Failed(data));
            return;
        }
        open.put(forward(chunk, offset, data), new Open(client, data, offset, 2, true));
    }

    @Override protected void stored(Mutation mutation, boolean ok) {
        Open o = open.remove(mutation);
        if (o == null) return;
        if (o.missing() > 1) open.put(mutation, new Open(o.client(), o.data(), o.offset(), o.missing() - 1, o.ok() && ok));
        else if (o.ok() && ok) send(o.client(), new Done(o.data(), o.offset()));
        else send(o.client(), new Failed(o.data()));
    }
}
