class MyCache extends Cache {
    record Lease(long token, java.time.Duration until) {}

    final Map<Integer, Long> values = new TreeMap<>();
    final Map<Integer, Lease> leases = new TreeMap<>();
    long last;

    @Override protected void get(NodeId from, int key) {
        Lease lease = leases.get(key);
        if (values.containsKey(key)) {
            send(from, new Hit(key, values.get(key)));
        } else if (lease != null && now().compareTo(lease.until()) < 0) {
            send(from, new Wait(key));
        } else {
            leases.put(key, new Lease(++last, now().plus(LEASE)));
            send(from, new Miss(key, last));
        }
    }

    @Override protected void put(int key, long value, long token) {
        Lease lease = leases.get(key);
        if (lease == null || lease.token() != token) return;
        values.put(key, value);
        leases.remove(key);
    }

    @Override protected void delete(int key) {
        values.remove(key);
        leases.remove(key);
    }
}
