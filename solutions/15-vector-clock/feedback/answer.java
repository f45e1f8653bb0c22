class VectorClock implements CausalClock {
    final int me;
    List<Integer> known;

    VectorClock(int size, int me) {
        this.me = me;
        known = Collections.nCopies(size, 0);
    }

    public List<Integer> tick() {
        // Work on a copy: the old list is a stamp that a message may still carry.
        var now = new ArrayList<>(known);
        now.set(me, now.get(me) + 1);
        return known = List.copyOf(now);
    }

    public List<Integer> receive(List<Integer> stamp) {
        // We now know of every event that we or the sender knew of.
        var now = new ArrayList<Integer>();
        for (int i = 0; i < stamp.size(); i++) now.add(Math.max(known.get(i), stamp.get(i)));
        known = now;
        // A receipt is an event, too.
        return tick();
    }

    public boolean before(List<Integer> a, List<Integer> b) {
        // If a led to b, then b knows of every event that a knew of.
        for (int i = 0; i < a.size(); i++) if (a.get(i) > b.get(i)) return false;
        // Equal stamps belong to the same event, which did not precede itself.
        return !a.equals(b);
    }
}
