class MyLease implements Lease {
    final int replicas;

    MyLease(int replicas) { this.replicas = replicas; }

    final Map<Integer, java.time.Duration> asked = new TreeMap<>();
    final Map<Integer, Set<Integer>> granted = new TreeMap<>();
    java.time.Duration until = ms(0);

    @Override public void asked(int number, java.time.Duration now) {
        asked.put(number, now);
    }

    @Override public void granted(int number, int replica, java.time.Duration now) {
        var all = granted.computeIfAbsent(number, _ -> new TreeSet<>());
        all.add(replica);
        if (all.size() < replicas / 2) return;                              // with the master itself that is a majority
        var end = asked.get(number).plusNanos((long) (TERM.toNanos() * (1 - DRIFT) / (1 + DRIFT)));
        if (end.compareTo(until) > 0) until = end;
    }

    @Override public boolean holds(java.time.Duration now) {
        return replicas == 1 || now.compareTo(until) < 0;
    }
}
