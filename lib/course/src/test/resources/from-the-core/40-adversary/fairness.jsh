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
        var moves = protocol.at(configuration).moves();
        int best = -1;
        for (int i = 0; i < moves.size(); i++) {
            if (valence(moves.get(i).to()).size() != 2) continue;
            if (best == -1 || waited[moves.get(i).process()] > waited[moves.get(best).process()]) best = i;
        }
        if (best == -1) return -1;
        for (int p = 0; p < 3; p++) waited[p]++;
        waited[moves.get(best).process()] = 0;
        return best;
    }
}
