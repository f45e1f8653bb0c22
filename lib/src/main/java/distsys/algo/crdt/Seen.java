package distsys.algo.crdt;

import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which updates are known: a version vector, and what came before its turn. Almeida et al. 2018 call it a causal context. One set of
 * updates has one form, so that equal knowledge is equal.
 *
 * @param upTo   by node, the last of its updates that is known together with all before it
 * @param beyond known updates with a gap before them, in order
 */
record Seen(List<Dot> upTo, List<Dot> beyond) {

    static final Seen NOTHING = new Seen(List.of(), List.of());

    Seen {
        upTo = List.copyOf(upTo);
        beyond = List.copyOf(beyond);
    }

    static Seen of(Collection<Dot> dots) {
        return of(List.of(), dots);
    }

    private static Seen of(Collection<Dot> upTo, Collection<Dot> dots) {
        var last = new TreeMap<NodeId, Long>();
        for (Dot d : upTo) last.merge(d.who(), d.number(), Math::max);
        var beyond = new ArrayList<Dot>();
        for (Dot d : new TreeSet<>(dots)) {
            long before = last.getOrDefault(d.who(), 0L);
            if (d.number() == before + 1) last.put(d.who(), d.number());            // its turn has come
            else if (d.number() > before) beyond.add(d);
        }
        var known = new ArrayList<Dot>();
        last.forEach((who, number) -> known.add(new Dot(who, number)));
        return new Seen(known, beyond);
    }

    boolean contains(Dot dot) {
        return dot.number() <= last(dot.who()) || beyond.contains(dot);
    }

    private long last(NodeId who) {
        for (Dot d : upTo) if (d.who().equals(who)) return d.number();
        return 0;
    }

    /** A name for the next update of {@code who}, who knows all its own. */
    Dot next(NodeId who) {
        long last = last(who);
        for (Dot d : beyond) if (d.who().equals(who)) last = Math.max(last, d.number());
        return new Dot(who, last + 1);
    }

    Seen merge(Seen other) {
        var all = new ArrayList<Dot>(upTo);
        all.addAll(other.upTo);
        var dots = new ArrayList<Dot>(beyond);
        dots.addAll(other.beyond);
        return of(all, dots);
    }
}
