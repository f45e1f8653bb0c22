class Villain implements Adversary {
    final Protocol protocol;
    final int[] waited = new int[3];

    Villain(Protocol protocol) { this.protocol = protocol; }

    public List<Integer> valence(int configuration) {
        Set<Integer> values = new TreeSet<>();
        Set<Integer> seen = new HashSet<>(List.of(configuration));
        Deque<Integer> todo = new ArrayDeque<>(seen);
        while (!todo.isEmpty()) {
            var here = protocol.at(todo.poll());
            if (here.decided() != -1) values.add(here.decided());
            for (var move : here.moves()) {
                if (seen.add(move.to())) todo.add(move.to());
            }
        }
        return new ArrayList<>(values);
    }

    public int next(int configuration) {
        throw new UnsupportedOperationException("not written yet");
    }
}
