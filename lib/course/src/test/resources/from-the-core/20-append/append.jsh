class MyPrimary extends Primary {
    record Open(NodeId client, Data data, int offset, int missing, boolean ok) {}

    final Map<Mutation, Open> open = new LinkedHashMap<>();    // appends in progress

    @Override protected void append(NodeId client, int chunk, Data data) {
        int offset = length(chunk);
        put(chunk, offset, data);
        open.put(forward(chunk, offset, data), new Open(client, data, offset, 2, true));
    }

    @Override protected void stored(Mutation mutation, boolean ok) {
        Open o = open.remove(mutation);
        if (o.missing() > 1) open.put(mutation, new Open(o.client(), o.data(), o.offset(), o.missing() - 1, true));
        else send(o.client(), new Done(o.data(), o.offset()));
    }
}
