class VectorClock implements CausalClock {
    final int me;
    List<Integer> known;

    VectorClock(int size, int me) {
        this.me = me;
        known = Collections.nCopies(size, 0);
    }

    public List<Integer> tick() {
        var now = new ArrayList<>(known);
        now.set(me, now.get(me) + 1);
        return known = List.copyOf(now);
    }

    public List<Integer> receive(List<Integer> stamp) {
        var now = new ArrayList<Integer>();
        for (int i = 0; i < stamp.size(); i++) now.add(Math.max(known.get(i), stamp.get(i)));
        known = now;
        return tick();
    }

    public boolean before(List<Integer> a, List<Integer> b) {
        for (int i = 0; i < a.size(); i++) if (a.get(i) > b.get(i)) return false;
        return !a.equals(b);
    }
}
