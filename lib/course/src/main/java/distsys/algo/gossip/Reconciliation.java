package distsys.algo.gossip;

import distsys.algo.gossip.Item.Version;
import distsys.trace.Canon;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Anti-entropy between two copies of a database, both ways: a conversation after which both have the newest of each item. Demers et al.
 * 1987, section 1.3. What differs is how they find out where they differ.
 *
 * <pre>
 * WHOLE    a: here is all I have        b: here is what is newer with me DIGEST   a: these versions I have     b: here is what is newer
 * with me, and I want those     a: here they are MERKLE   a: my hash of all            b: mine differs; the hashes of its parts are
 * these     …down to the leaves, then as DIGEST </pre>
 */
public enum Reconciliation {
    WHOLE, DIGEST, MERKLE;

    /** What is said. Who gets one answers it, until there is nothing more to say. */
    public sealed interface Word {}

    /** Merge these. @param wanted keys whose items I lack, or have older */
    public record Items(SortedMap<String, Item> items, List<String> wanted, boolean whole) implements Word {}

    /** Of the keys in these parts of a level of the tree I have these, in these versions. Level 0 has one part: everything. */
    public record Digest(int level, List<Integer> parts, SortedMap<String, Version> versions) implements Word {}

    /** These parts of a level of my tree have these hashes. */
    public record Hashes(int level, SortedMap<Integer, Long> hashes) implements Word {}

    /** What one sends to begin. */
    public Word open(Database mine) {
        return switch (this) {
            case WHOLE -> new Items(copy(mine.items()), List.of(), true);
            case DIGEST -> digest(mine, 0, List.of(0));
            case MERKLE -> new Hashes(0, hashes(new Merkle(mine.items()), 0, 0, 1));
        };
    }

    /** Takes in what the other said; the answer, or null if there is nothing more to say. */
    public static Word answer(Database mine, Word said) {
        return switch (said) {
            case Items(var items, var wanted, boolean whole) -> {
                var newer = new TreeMap<String, Item>();
                // Before merging: afterwards their news would look like mine.
                if (whole) mine.items().forEach((key, item) -> { if (item.isNewerThan(items.get(key))) newer.put(key, item); });
                for (String key : wanted) newer.put(key, mine.items().get(key));
                mine.merge(items);
                yield newer.isEmpty() ? null : new Items(newer, List.of(), false);
            }
            case Digest(int level, var parts, var versions) -> compare(mine, level, parts, versions);
            case Hashes(int level, var hashes) -> descend(mine, level, hashes);
        };
    }

    private static Word compare(Database mine, int level, List<Integer> parts, SortedMap<String, Version> theirs) {
        var newer = new TreeMap<String, Item>();
        var wanted = new ArrayList<String>();
        mine.items().forEach((key, item) -> {
            if (!parts.contains(Merkle.part(key, level))) return;
            Version other = theirs.get(key);
            if (other == null || item.version().compareTo(other) > 0) newer.put(key, item);
        });
        theirs.forEach((key, version) -> {
            Item item = mine.items().get(key);
            if (item == null || version.compareTo(item.version()) > 0) wanted.add(key);
        });
        return newer.isEmpty() && wanted.isEmpty() ? null : new Items(newer, List.copyOf(wanted), false);
    }

    private static Word descend(Database mine, int level, SortedMap<Integer, Long> theirs) {
        var tree = new Merkle(mine.items());
        List<Integer> differing = theirs.keySet().stream().filter(part -> tree.hash(level, part) != theirs.get(part)).toList();
        if (differing.isEmpty()) return null;
        if (level == Merkle.LEAVES) return digest(mine, level, differing);
        var below = new TreeMap<Integer, Long>();
        for (int part : differing) below.putAll(hashes(tree, level + 1, Merkle.firstChild(part), Merkle.fanOut()));
        return new Hashes(level + 1, below);
    }

    private static SortedMap<Integer, Long> hashes(Merkle tree, int level, int first, int count) {
        var hashes = new TreeMap<Integer, Long>();
        for (int part = first; part < first + count; part++) hashes.put(part, tree.hash(level, part));
        return hashes;
    }

    private static Word digest(Database mine, int level, List<Integer> parts) {
        var versions = new TreeMap<String, Version>();
        mine.items().forEach((key, item) -> { if (parts.contains(Merkle.part(key, level))) versions.put(key, item.version()); });
        return new Digest(level, parts, versions);
    }

    private static SortedMap<String, Item> copy(SortedMap<String, Item> items) {
        return new TreeMap<>(items);
    }

    /**
     * What a conversation took.
     *
     * @param hashes   how many hashes were sent; {@code versions} and {@code items} likewise
     * @param bytes    as the simulator counts them for a link's bandwidth: the length of each message, written out
     */
    public record Cost(int messages, int hashes, int versions, int items, int bytes) {
        private Cost plus(Word said) {
            int length = Canon.text(said).length();
            return switch (said) {
                case Items i -> new Cost(messages + 1, hashes, versions, items + i.items().size(), bytes + length);
                case Digest d -> new Cost(messages + 1, hashes, versions + d.versions().size(), items, bytes + length);
                case Hashes h -> new Cost(messages + 1, hashes + h.hashes().size(), versions, items, bytes + length);
            };
        }
    }

    /** Lets two copies talk until both have the newest of each item. */
    public Cost reconcile(Database a, Database b) {
        Cost cost = new Cost(0, 0, 0, 0, 0);
        Word said = open(a);
        for (Database hearer = b; said != null; hearer = hearer == a ? b : a) {
            cost = cost.plus(said);
            said = answer(hearer, said);
        }
        return cost;
    }
}
