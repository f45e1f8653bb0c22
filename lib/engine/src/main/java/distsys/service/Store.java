package distsys.service;

import distsys.trace.Canon;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** The data of all parts at one moment. It never changes. */
final class Store {

    /** @param group a table, for example; empty for a part's plain keys */
    record Key(String part, String group, String name) implements Comparable<Key> {

        /** What a part knows of a connection, under its caller's name. A crash drops it. */
        static final String SESSION = "(session)";
        /** Counters and the like, which pictures leave out. */
        static final String PRIVATE = "(private)";

        Key named(String other) {
            return new Key(part, group, other);
        }

        boolean isSession() {
            return group.equals(SESSION);
        }

        String text() {
            return group.isEmpty() ? name : group + " " + name;
        }

        /** Shorter names come first, so that numbers are in order. */
        @Override public int compareTo(Key other) {
            int order = part.compareTo(other.part);
            if (order == 0) order = group.compareTo(other.group);
            if (order == 0) order = name.length() - other.name.length();
            return order == 0 ? name.compareTo(other.name) : order;
        }
    }

    /**
     * A value that time replaces with {@code afterwards}, or removes if that is null.
     *
     * @param holder the handler that set it, until its attempt is over; then {@link #NOBODY}
     */
    record Lease(Object value, String holder, Object afterwards) {
        @Override public String toString() {
            return value + (afterwards == null ? " (expiring)" : " (hidden)");
        }
    }

    static final String NOBODY = "";
    static final Store EMPTY = new Store(new TreeMap<>());

    private final TreeMap<Key, Object> values;
    private int hash;
    private String text;

    private Store(TreeMap<Key, Object> values) {
        this.values = values;
    }

    Object get(Key key) {
        return values.get(key);
    }

    /** @param value null to remove the key */
    Store with(Key key, Object value) {
        if (value == null ? get(key) == null : value.equals(get(key))) return this;
        var copy = new TreeMap<>(values);
        copy.compute(key, (_, _) -> value);
        return new Store(copy);
    }

    /** Replaces each value, or removes it if the result is null. */
    Store map(BiFunction<Key, Object, Object> change) {
        Store result = this;
        for (var entry : values.entrySet()) {
            Object value = change.apply(entry.getKey(), entry.getValue());
            if (value != entry.getValue()) result = result.with(entry.getKey(), value);
        }
        return result;
    }

    /** Must not be changed. */
    SortedMap<Key, Object> group(String part, String group) {
        return values.subMap(new Key(part, group, ""), new Key(part, group + '\0', ""));
    }

    /** Must not be changed. */
    Set<Key> keys() {
        return values.keySet();
    }

    List<Key> expiring() {
        var keys = new ArrayList<Key>();
        values.forEach((key, value) -> {
            if (value instanceof Lease) keys.add(key);
        });
        return keys;
    }

    /** An attempt is over, so from now on its leases can expire without a pause. */
    Store released(String caller) {
        return map((_, value) -> value instanceof Lease lease && lease.holder().equals(caller)
                ? new Lease(lease.value(), NOBODY, lease.afterwards()) : value);
    }

    Store disconnected(String caller) {
        return map((key, value) -> key.isSession() && key.name().equals(caller) ? null : value);
    }

    boolean hasSession(String caller, Predicate<Object> test) {
        return values.entrySet().stream().anyMatch(entry -> entry.getKey().isSession()
                && entry.getKey().name().equals(caller) && test.test(entry.getValue()));
    }

    Store withoutSessions() {
        return map((key, value) -> key.isSession() ? null : value);
    }

    Store expired(List<Key> keys) {
        return map((key, value) -> keys.contains(key) ? ((Lease) value).afterwards() : value);
    }

    /** A part's committed data, as {@code orders o1 = paid}. */
    List<String> lines(String part) {
        return values.entrySet().stream()
                .filter(entry -> entry.getKey().part().equals(part) && !entry.getKey().isSession()
                        && !entry.getKey().group().equals(Key.PRIVATE))
                .map(entry -> Ids.shortened(entry.getKey().text() + " = " + entry.getValue()))
                .toList();
    }

    List<String> parts() {
        return values.keySet().stream().map(Key::part).filter(part -> !part.isEmpty()).distinct()
                .toList();
    }

    @Override public boolean equals(Object other) {
        return this == other || other instanceof Store store && hashCode() == store.hashCode()
                && values.equals(store.values);
    }

    /** Not the map's own, a sum in which small numbers cancel out. */
    @Override public int hashCode() {
        if (hash == 0) {
            values.forEach((key, value) ->
                    hash = (hash * 1_000_003 + key.name().hashCode()) * 8_191 + value.hashCode());
        }
        return hash;
    }

    /** All that it holds, even what a record's own toString() would hide. */
    String text() {
        if (text == null) {
            var all = new StringBuilder();
            values.forEach((key, value) -> all.append(key.text()).append(Canon.text(value))
                    .append('\n'));
            text = all.toString();
        }
        return text;
    }
}
