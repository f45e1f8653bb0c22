class VectorClock implements CausalClock {
    final int me;
    List<Integer> known;

    VectorClock(int size, int me) {
        this.me = me;
        known = Collections.nCopies(size, 0);
    }

    public List<Integer> tick() {
        var next = new ArrayList<>(known);   // earlier stamps must not change
        // A process counts only its own events; messages tell it about the others.
        next.set(me, next.get(me) + 1);
        known = List.copyOf(next);
        return known;
    }

    public List<Integer> receive(List<Integer> stamp) {
        // We now know of every event that we or the sender knew of.
        var merged = new ArrayList<Integer>();
        for (int i = 0; i < stamp.size(); i++) {
            merged.add(Math.max(known.get(i), stamp.get(i)));
        }
        known = merged;
        return tick();                       // a receipt is an event, too
    }

    public boolean before(List<Integer> a, List<Integer> b) {
        // YOUR CODE HERE
        throw new UnsupportedOperationException("not written yet");
    }
}
