package distsys.algo.memcache;

import distsys.model.NodeId;
import java.time.Duration;
import java.util.TreeMap;

/**
 * Gives one lease a key: who misses first may fill it, and others wait (§3.2.1). A deletion voids the lease, so that what was read before
 * the change cannot be put here after it.
 *
 * <p>In the paper a key gets a token only once in 10 s, and it is not said whether a deletion changes that; here a deletion makes room
 * for a new one at once.
 */
public final class LeaseCache extends Cache {

    private record Lease(long token, Duration until) {}

    private final TreeMap<Integer, Long> values = new TreeMap<>();
    private final TreeMap<Integer, Lease> leases = new TreeMap<>();
    private final Duration lasts;
    private long last;

    /** @param lasts after so long somebody else gets the lease: its holder may have crashed. Zero: never */
    public LeaseCache(Duration lasts) {
        this.lasts = lasts;
    }

    @Override protected void get(NodeId from, int key) {
        Long value = values.get(key);
        Lease lease = leases.get(key);
        if (value != null) {
            send(from, new Hit(key, value));
        } else if (lease != null && (lasts.isZero() || now().compareTo(lease.until()) < 0)) {
            send(from, new Wait(key));
        } else {
            leases.put(key, new Lease(++last, lasts.isZero() ? lasts : now().plus(lasts)));
            send(from, new Miss(key, last));
        }
    }

    @Override protected void put(int key, long value, long token) {
        Lease lease = leases.get(key);
        if (lease == null || lease.token() != token) return;
        leases.remove(key);
        values.put(key, value);
    }

    @Override protected void delete(int key) {
        values.remove(key);
        leases.remove(key);
    }

    /** What it has for this key; null if nothing. */
    public Long value(int key) {
        return values.get(key);
    }
}
