class Keeper extends Node<Request> {
    final Set<Integer> values = new TreeSet<>();

    @Override protected void start() {                                  // also after each restart, in a new object
        values.addAll(disk().read("values", List.<Integer>of()));
    }

    @Override protected void receive(NodeId from, Request msg) {
        switch (msg) {
            case Topology(int number, _) -> send(from, new TopologyOk(number));
            case Broadcast(int number, int value) -> {
                if (values.add(value)) {
                    disk().write("values", List.copyOf(values));
                    disk().sync();
                }
                send(from, new BroadcastOk(number));
            }
            case Read(int number) -> send(from, new ReadOk(number, List.copyOf(values)));
        }
    }
}
