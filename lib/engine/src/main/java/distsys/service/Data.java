package distsys.service;

import distsys.service.Store.Key;
import distsys.service.Store.Lease;
import distsys.trace.Immutable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** A part's data during one call: immutable values under names. See {@link ServicePart}. */
public final class Data {

    final Workspace work;
    private final String part, group;

    Data(Workspace work, String part, String group) {
        this.work = work;
        this.part = part;
        this.group = group;
    }

    /** Null if there is no such key. */
    @SuppressWarnings("unchecked")
    public <T> T get(String key) {
        return (T) unwrapped(work.read(key(key)));
    }

    /** All keys and values, the shorter keys first. */
    @SuppressWarnings("unchecked")
    public <T> SequencedMap<String, T> all() {
        var all = new LinkedHashMap<String, T>();
        work.store.group(part, group).forEach((key, value) -> {
            if (value instanceof Lease) work.onRead.accept(key);
            all.put(key.name(), (T) unwrapped(value));
        });
        return all;
    }

    /** Stores a value that never expires, or removes the key if the value is null. */
    public void put(String key, Object value) {
        set(key, immutable(value));
    }

    /**
     * Stores a value that can expire at any time. If it does so before the caller's attempt is
     * over, that counts as a pause.
     *
     * @param afterwards takes its place then; null to remove the key
     */
    public void putExpiring(String key, Object value, Object afterwards) {
        set(key, new Lease(immutable(value), work.caller, immutable(afterwards)));
    }

    /** Returns one of the options. The search tries each of them. */
    public <T> T choose(List<T> options) {
        if (options.isEmpty()) throw new Refusal("there is nothing to choose", "add an option");
        return options.get(work.choose(options.size()));
    }

    /** If the condition is false, the caller waits, and the call is tried again later. */
    public void await(boolean condition) {
        if (!condition) throw new Workspace.Blocked();
    }

    /** Counts from 1, separately for each name. */
    public int next(String counter) {
        Data hidden = in(Key.PRIVATE);
        int next = hidden.get(counter) instanceof Integer last ? last + 1 : 1;
        hidden.set(counter, next);
        return next;
    }

    Data in(String other) {
        return new Data(work, part, other);
    }

    Key key(String name) {
        return new Key(part, group, name);
    }

    /** For values that are known to be immutable. */
    void set(String key, Object value) {
        work.store = work.store.with(key(key), value);
    }

    /** Null if the key is absent, or never expires. */
    Lease lease(String key) {
        return work.read(key(key)) instanceof Lease lease ? lease : null;
    }

    private static Object unwrapped(Object value) {
        return value instanceof Lease lease ? lease.value() : value;
    }

    static <T> T immutable(T value) {
        if (Immutable.is(value)) return value;
        throw new Refusal("a part cannot hold this " + value.getClass().getSimpleName(),
                "use strings, numbers, records of those, and List.copyOf(…)");
    }
}
