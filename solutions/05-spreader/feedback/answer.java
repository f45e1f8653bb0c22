class Spreader extends Node<Talk> {
    final Set<Integer> seen = new TreeSet<>();
    List<NodeId> neighbours = List.of();                                // whom this node tells
    final Map<Integer, NodeId> fresh = new TreeMap<>();                 // stage 2: unsent value → its sender

    @Override protected void receive(NodeId from, Talk msg) {
        switch (msg) {
            case Topology(int number, var all) -> { neighbours = choose(all.get(id())); send(from, new TopologyOk(number)); }
            case Broadcast(int number, int value) -> { spread(value, from); send(from, new BroadcastOk(number)); }
            case Read(int number) -> send(from, new ReadOk(number, List.copyOf(seen)));
            case Gossip(List<Integer> values) -> { for (int value : values) spread(value, from); }
            case Alarm _ -> sendBatches();
            case GossipOk _, Digest _ -> { }
        }
    }

    /** Whom this node tells; {@code told}: its neighbours in the topology that it is told. */
    List<NodeId> choose(List<NodeId> told) {
        // A star: any two nodes are at most two hops apart, and each hears a value
        // only once. Two hops of 100 ms and two waits of 50 ms stay below 400 ms.
        return id().index() == 0 ? peers() : List.of(members().getFirst());
    }

    /** Takes in a value from a client or a node, and passes it on. */
    void spread(int value, NodeId from) {
        // Passing on only new values is what ends the flood, even in a cycle.
        if (!seen.add(value)) return;
        // Only the first value of a batch sets the alarm. Setting it again would
        // restart the wait, and a steady stream of values would never leave.
        if (fresh.isEmpty()) after(ms(50), new Alarm(0));
        fresh.put(value, from);
    }

    /** Stage 2: sends the values that have been collected. */
    void sendBatches() {
        for (NodeId neighbour : neighbours) {
            var values = new ArrayList<>(fresh.keySet());
            // A neighbour already has the values that it sent us.
            values.removeIf(value -> fresh.get(value).equals(neighbour));
            if (!values.isEmpty()) send(neighbour, new Gossip(List.copyOf(values)));
        }
        // Nothing is lost, so once is enough. The next value sets a new alarm.
        fresh.clear();
    }
}
