class Villain implements Adversary {
    final Protocol protocol;
    final int[] waited = new int[3];            // by process, moves since its last

    Villain(Protocol protocol) { this.protocol = protocol; }

    public List<Integer> valence(int configuration) {
        // A TreeSet keeps each value once, in increasing order.
        var values = new TreeSet<Integer>();
        var seen = new boolean[protocol.configurations().size()];
        var open = new ArrayDeque<Integer>();
        open.add(configuration);
        // There are only two values, so the search can stop once it has both.
        while (!open.isEmpty() && values.size() < 2) {
            int c = open.removeLast();
            if (seen[c]) continue;              // moves can form cycles
            seen[c] = true;
            if (protocol.at(c).decided() >= 0) values.add(protocol.at(c).decided());
            // Go on after a decision too: the other value may still be reachable.
            for (Protocol.Move m : protocol.at(c).moves()) open.add(m.to());
        }
        return List.copyOf(values);
    }

    public int next(int configuration) {
        List<Protocol.Move> moves = protocol.at(configuration).moves();
        for (int i = 0; i < moves.size(); i++) {
            // Undecided is not enough: with one value left, the outcome is settled.
            if (valence(moves.get(i).to()).size() == 2) return i;
        }
        return -1;                              // every move settles the outcome
    }
}
