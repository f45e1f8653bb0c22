class VectorClock implements CausalClock {
    final int me;
    List<Integer> known;

    VectorClock(int size, int me) {
        this.me = me;
        known = Collections.nCopies(size, 0);
    }

    public List<Integer> tick() {
        known = new ArrayList<>(known);
        known.set(me, known.get(me) + 1);
        return known;
    }

    public List<Integer> receive(List<Integer> stamp) {
        known = new ArrayList<>(known);
        for (int i = 0; i < known.size(); i++) known.set(i, Math.max(known.get(i), stamp.get(i)));
        return tick();
    }

    public boolean before(List<Integer> a, List<Integer> b) {
        for (int i = 0; i < a.size(); i++) if (a.get(i) > b.get(i)) return false;
        return !a.equals(b);
    }
}
