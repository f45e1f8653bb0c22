class Keeper extends Node<Request> {
    final Set<Integer> values = new TreeSet<>();

    @Override protected void start() {                                  // also after each restart, in a new object
        // A crash empties the set, but every acknowledged value is on the disk.
        values.addAll(disk().read("values", List.<Integer>of()));
    }

    @Override protected void receive(NodeId from, Request msg) {
        switch (msg) {
            case Topology(int number, _) -> send(from, new TopologyOk(number));
            case Broadcast(int number, int value) -> {
                // A known value is already on the disk, so it needs no second sync.
                if (values.add(value)) {
                    disk().write("values", List.copyOf(values));
                    disk().sync();
                }
                // Only after the sync can no crash break this promise. A repeat is
                // acknowledged too, since the first response may have been lost.
                send(from, new BroadcastOk(number));
            }
            // A copy, so that later values cannot change a response in flight.
            case Read(int number) -> send(from, new ReadOk(number, List.copyOf(values)));
        }
    }
}
