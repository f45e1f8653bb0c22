package distsys.algo.crdt;

import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What {@link OrSet}, {@link MvRegister} and {@link OrMap} have in common: values, each under the name of the update that put it there,
 * and which updates are known. A value that is gone leaves no tombstone: its update is known and its value is not there (Bieniusa et
 * al. 2012).
 *
 * @param entries in the order of their dots
 * @param seen    all updates that are known
 */
record Dotted<V>(List<Entry<V>> entries, Seen seen) implements Crdt<Dotted<V>> {

    /** A value and the update that put it there. */
    record Entry<V>(Dot dot, V value) {}

    Dotted {
        entries = List.copyOf(entries);
    }

    static <V> Dotted<V> empty() {
        return new Dotted<>(List.of(), Seen.NOTHING);
    }

    /** The values, equal ones as often as they were put there. */
    List<V> values() {
        return entries.stream().map(Entry::value).toList();
    }

    /** The news that {@code who} puts {@code value} in the place of all that {@code old} is true of. */
    Dotted<V> replaceDelta(NodeId who, Predicate<V> old, V value) {
        Dot fresh = seen.next(who);
        List<Dot> known = dots(old);
        known.add(fresh);
        return new Dotted<>(List.of(new Entry<>(fresh, value)), Seen.of(known));
    }

    /** The news that all that {@code old} is true of is gone: what others put there meanwhile stays. */
    Dotted<V> removeDelta(Predicate<V> old) {
        return new Dotted<>(List.of(), Seen.of(dots(old)));
    }

    private List<Dot> dots(Predicate<V> of) {
        var dots = new ArrayList<Dot>();
        for (Entry<V> e : entries) if (of.test(e.value())) dots.add(e.dot());
        return dots;
    }

    /** A value stays if both have it, or if one has it and the other has never heard of it. */
    @Override public Dotted<V> merge(Dotted<V> other) {
        var kept = new TreeMap<Dot, Entry<V>>();
        keep(kept, other);
        other.keep(kept, this);
        return new Dotted<>(List.copyOf(kept.values()), seen.merge(other.seen));
    }

    private void keep(TreeMap<Dot, Entry<V>> kept, Dotted<V> other) {
        for (Entry<V> e : entries) if (other.entries.contains(e) || !other.seen.contains(e.dot())) kept.put(e.dot(), e);
    }
}
