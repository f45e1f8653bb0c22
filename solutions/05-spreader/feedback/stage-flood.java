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
        // The suggested topology connects all nodes, which is all that a flood needs.
        return told;
    }

    /** Takes in a value from a client or a node, and passes it on. */
    void spread(int value, NodeId from) {
        // Passing on only new values is what ends the flood, even in a cycle.
        if (!seen.add(value)) return;
        for (NodeId neighbour : neighbours) {
            // The sender already has the value.
            if (!neighbour.equals(from)) send(neighbour, new Gossip(List.of(value)));
        }
    }

    /** Stage 2: sends the values that have been collected. */
    void sendBatches() {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }
}
