class MyRing implements Directory {
    final TreeMap<Long, NodeId> points = new TreeMap<>();                   // who stands where on the circle

    @Override public void add(NodeId server, int weight) {
        for (int i = 0; i < 100 * weight; i++) points.put(Keyed.mix(server.index() * 1_000_000L + i), server);
    }

    @Override public void remove(NodeId server) {
        points.values().removeIf(server::equals);
    }

    @Override public List<NodeId> replicas(long key, int count) {
        var found = new LinkedHashSet<NodeId>();                            // keeps each server once, in the order in which they came
        for (var part : List.of(points.tailMap(key), points.headMap(key))) {
            for (NodeId server : part.values()) {
                if (found.size() == count) return List.copyOf(found);
                found.add(server);
            }
        }
        return List.copyOf(found);
    }
}
