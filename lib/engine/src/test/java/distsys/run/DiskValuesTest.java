package distsys.run;

import static distsys.Lab.cluster;
import static distsys.Lab.explore;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.Printed;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.MutableValues.Kinds;
import distsys.run.MutableValues.Pair;
import distsys.run.world.NodeDisk;
import distsys.trace.Canon;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A disk keeps what was written, as it was then. {@code StoredTest} does the same for a process's disk. */
class DiskValuesTest {

    private static final int VALUES = Depth.of(200, 5_000);

    private static Object value(int seed, Kinds kinds) {
        return MutableValues.draw(Keyed.stream(seed, 0, 0), kinds, 1 + seed % 4);
    }

    /** Changes each value after writing it, after syncing it and after reading it. Each life compares the disk with fresh values. */
    static final class Vandal extends Node<Object> {
        final Kinds kinds;
        final int values;
        final List<Integer> differing = new ArrayList<>();
        boolean hasRestarted;

        Vandal(Kinds kinds, int values) {
            this.kinds = kinds;
            this.values = values;
        }

        @Override protected void start() {
            hasRestarted = !disk().keys().isEmpty();
            for (int seed = 0; seed < values; seed++) {
                if (!hasRestarted) write(seed);
                compare(seed);
            }
        }

        private void write(int seed) {
            Object value = value(seed, kinds);
            disk().write("value " + seed, value);
            MutableValues.change(value);
            MutableValues.change(disk().read("value " + seed, null));
            disk().sync();
            MutableValues.change(value);
            MutableValues.change(disk().read("value " + seed, null));
        }

        private void compare(int seed) {
            if (!Canon.text(value(seed, kinds)).equals(Canon.text(disk().read("value " + seed, null)))) differing.add(seed);
        }

        @Override protected void receive(NodeId from, Object message) {}
    }

    @Test void theChangesAreVisible() {
        long changed = IntStream.range(0, 200).filter(seed -> {
            Object value = value(seed, Kinds.ALL);
            String before = Canon.text(value);
            MutableValues.change(value);
            return !before.equals(Canon.text(value));
        }).count();
        assertTrue(changed > 170, changed + " of 200");
    }

    @Test void aRestartInTheSimulatorFindsWhatWasSynced() {
        Vandal node = cluster(1, () -> new Vandal(Kinds.ALL, VALUES)).withoutFields().crash(0, ms(1), ms(2)).run().orThrow().node(0);
        assertTrue(node.hasRestarted);
        assertEquals(List.of(), node.differing);
    }

    /** A crash in real time would race with the node's start. What a restart leaves of this disk is the simulator's code. */
    @Test void aLiveRunReadsWhatWasWritten() {
        assertEquals(List.of(), cluster(1, () -> new Vandal(Kinds.ALL, 40)).live(seconds(60)).orThrow().node(0).differing);
    }

    @Test void aRestartInTheExplorerFindsWhatWasSynced() {
        var search = explore(1, () -> new Vandal(Kinds.COMPARABLE, 40)).crashes(1).restarts(1).crashesBetween()
                .always("same", state -> !state.isUp(0) || state.node(0).differing.isEmpty())
                .sometimes("restarted", state -> state.isUp(0) && state.node(0).hasRestarted);
        assertTrue(search.holds("same") && search.holds("restarted"));
    }

    private static <T> T throughDisk(T value) {
        var disk = new NodeDisk(List.of(), () -> { });
        disk.write("key", value);
        return disk.read("key", null);
    }

    static final class Token {
        final String name = "a";
    }

    @Test void whatCannotChangeIsShared() {
        var fixed = new Pair(List.of(new Token(), UUID.fromString("0-0-0-0-1")), Map.of("a", Set.of(1)));
        assertSame(fixed, throughDisk(fixed));
        Pair mixed = throughDisk(new Pair(fixed, new ArrayList<>()));
        assertSame(fixed, mixed.left());
    }

    @Test void aliasesAndCyclesAreKept() {
        var list = new ArrayList<Object>();
        list.add(list);
        Pair copy = throughDisk(new Pair(list, list));
        assertNotSame(list, copy.left());
        assertSame(copy.left(), copy.right());
        assertSame(copy.left(), ((List<?>) copy.left()).getFirst());
    }

    @Test void collectionsKeepTheirOrder() {
        var roomy = new HashSet<Integer>(1_024);
        roomy.addAll(List.of(17, 2));
        var descending = new TreeSet<Integer>(Comparator.reverseOrder());
        descending.addAll(List.of(1, 2));
        Pair copy = throughDisk(new Pair(roomy, descending));
        assertEquals("[2, 17] [2, 1]", copy.left() + " " + copy.right());
    }

    @Test void aHashTableIsCopiedAlikeAloneAndInARecord() {
        record Holder(Map<Integer, Integer> map) {}
        Map<Integer, Integer> alone = throughDisk(new HashMap<>(Map.of(2, 0)));
        Map<Integer, Integer> held = throughDisk(new Holder(new HashMap<>(Map.of(2, 0)))).map();
        alone.put(1, 0);
        held.put(1, 0);
        assertEquals("[1, 2] [1, 2]", alone.keySet() + " " + held.keySet());
    }

    @Test void aVeryLongChainIsRefused() {
        record Link(Object next) {}
        Object chain = new ArrayList<>();
        for (int i = 0; i < 200_000; i++) chain = new Link(chain);
        Object whole = chain;
        refusal(whole);
    }

    static final class Cell {
        Cell next;
        transient List<Integer> numbers = new ArrayList<>();
    }

    @Test void aLinkedListOfAnyLengthIsCopiedWithItsTransientFields() {
        Cell first = new Cell(), last = first;
        for (int i = 0; i < 50_000; i++) {
            last.next = new Cell();
            last = last.next;
        }
        Cell copy = throughDisk(first);
        for (Cell cell = first; cell != null; cell = cell.next) cell.numbers.add(1);
        for (Cell cell = copy; cell != null; cell = cell.next) assertEquals(List.of(), cell.numbers);
    }

    @SuppressWarnings("serial")
    static final class IndexedLog extends ArrayList<String> {
        final Map<String, Integer> index = new HashMap<>();

        @Override public void clear() {
            super.clear();
            index.clear();
        }
    }

    @Test void writingLeavesTheOriginalAlone() {
        var list = new LinkedList<>(List.of(1, 2));
        assertEquals(List.of(2, 1), throughDisk(list.reversed()));
        assertEquals(List.of(1, 2), list);
        var log = new IndexedLog();
        log.add("a");
        log.index.put("a", 0);
        IndexedLog copy = throughDisk(log);
        assertEquals("[a] {a=0}", log + " " + log.index);
        log.clear();
        assertEquals("[a] {a=0}", copy + " " + copy.index);
    }

    @SuppressWarnings("serial")
    static final class Journaled extends LinkedList<String> {
        final List<String> journal = new ArrayList<>();

        @Override public boolean add(String line) {
            journal.add(line);
            return super.add(line);
        }
    }

    @Test void writingRunsNoOverridingMethod() {
        var log = new Journaled();
        log.add("a");
        assertTrue(refusal(log).contains("cannot copy the Journaled"));
        assertEquals("[a] [a]", log + " " + log.journal);
    }

    @SuppressWarnings("serial")
    @Test void theElementsOfAPlainSubclassAreCopied() {
        class Log extends ArrayList<int[]> {
            public void add(int term, int command) {
                add(new int[] {term, command});
            }
        }
        class Table extends HashMap<String, int[]> {}
        int[] term = {1};
        var log = new Log();
        var table = new Table();
        log.add(term);
        table.put("a", term);
        Pair copy = throughDisk(new Pair(log, table));
        term[0] = 9;
        assertEquals(1, ((Log) copy.left()).getFirst()[0]);
        assertEquals(1, ((Table) copy.right()).get("a")[0]);
    }

    @Test void aRecordMayCopyAnArgumentThatHasNoEquals() {
        record Saved(Deque<String> queue, StringBuilder text) {
            Saved {
                queue = new ArrayDeque<>(queue);
                text = new StringBuilder(text);
            }
        }
        var saved = new Saved(new ArrayDeque<>(List.of("a")), new StringBuilder("b"));
        Saved copy = throughDisk(saved);
        saved.queue().add("x");
        saved.text().append("y");
        assertEquals("[a] b", copy.queue() + " " + copy.text());
    }

    @Test void aRecordMayCopyAListThatIsTooDeepToHaveAText() {
        record Saved(List<Cell> cells) {
            Saved {
                cells = new ArrayList<>(cells);
            }
        }
        Cell first = new Cell(), last = first;
        for (int i = 0; i < 300; i++, last = last.next) last.next = new Cell();
        assertNotSame(first, throughDisk(new Saved(List.of(first))).cells().getFirst());
    }

    record Cons(Object head, Cons tail) {}

    @Test void aRecordThatHoldsItsOwnTypeIsCopiedBeyondItsFirstLink() {
        var list = new ArrayList<>();
        assertNotSame(list, throughDisk(new Cons("a", new Cons(list, null))).tail().head());
    }

    @Test void aLongImmutableChainDoesNotKeepItsNeighborFromBeingCopied() {
        Object chain = "end";
        for (int i = 0; i < 200_000; i++) chain = new Pair(i, chain);
        var whole = new Pair(chain, new ArrayList<>());
        assertEquals("", Printed.by(() -> assertNotSame(whole.right(), throughDisk(whole).right())));
    }

    @Test void aSavedObjectStillRefersToTheRealDisk() {
        var disk = new NodeDisk(List.of(), () -> { });
        disk.write("state", new Pair(disk, new ArrayList<>()));
        assertSame(disk, disk.<Pair>read("state", null).left());
    }

    @Test void aRecordThatChangesItsMapInPlaceIsRefused() {
        record Bumped(Map<String, Integer> versions) {
            Bumped {
                versions.merge("a", 1, Integer::sum);
            }
        }
        var saved = new Bumped(new TreeMap<>());
        assertTrue(refusal(saved).contains("its constructor"));
    }

    @Test void whatACopyWouldAlterIsRefused() {
        record Framed(List<String> lines) {
            Framed {
                lines.addFirst("header");
            }
        }
        record Counted(int[] counts) {
            Counted {
                counts[0]++;
            }
        }
        record Reversed(List<Integer> numbers) {
            Reversed {
                Collections.reverse(numbers);
            }
        }
        Set<Object> twins = Collections.newSetFromMap(new IdentityHashMap<>());
        twins.addAll(List.of(new ArrayList<>(), new ArrayList<>()));
        for (Object value : List.of(new Framed(new ArrayList<>()), new Counted(new int[1]), new Reversed(new ArrayList<>(List.of(1, 2))),
                twins)) {
            refusal(value);
        }
    }

    static final class Peer {
        final Set<Peer> friends = new HashSet<>();
        final String name;

        Peer(String name) {
            this.name = name;
        }

        @Override public boolean equals(Object other) {
            return other instanceof Peer peer && name.equals(peer.name);
        }

        @Override public int hashCode() {
            return name.hashCode();
        }
    }

    @Test void aCycleMayPassThroughAHashSet() {
        Peer one = new Peer("a"), other = new Peer("b");
        one.friends.add(other);
        other.friends.add(one);
        Peer copy = throughDisk(one);
        assertNotSame(one, copy);
        assertTrue(copy.friends.iterator().next().friends.contains(copy));
    }

    static final class Board {
        final Map<String, Integer> score = new HashMap<>();
        final TreeSet<String> order = new TreeSet<>(Comparator.comparing((String name) -> score.get(name)).thenComparing(name -> name));

        void add(String name, int points) {
            score.put(name, points);
            order.add(name);
        }
    }

    static final class Scorer extends Node<Object> {
        String seen = "";

        @Override protected void start() {
            Board board = disk().read("board", new Board());
            board.add(board.order.isEmpty() ? "tea" : "jam", 2 - board.order.size());
            disk().write("board", board);
            disk().sync();
            seen = board.order.toString();
        }

        @Override protected void receive(NodeId from, Object message) {}
    }

    private static String refusal(Object value) {
        return assertThrows(IllegalArgumentException.class, () -> throughDisk(value)).getMessage();
    }

    @Test void aSetThatIsSortedByItsOwnersFieldFailsTheRun() {
        String failure = cluster(1, Scorer::new).run().failure();
        assertTrue(failure.contains("disk().write(\"board\", …) cannot copy the comparator in its value; use a comparator that reads only"),
                failure);
    }

    @Test void aViewThatWouldNoLongerShowItsCollectionIsRefused() {
        var log = new ArrayList<>(List.of("a", "b"));
        var sorted = new TreeSet<>(log);
        var map = new TreeMap<>(Map.of("a", 1));
        for (Pair both : List.of(new Pair(log, log.subList(1, 2)), new Pair(Collections.unmodifiableList(log.subList(0, 1)), log),
                new Pair(sorted, sorted.descendingSet()), new Pair(sorted, sorted.headSet("b")),
                new Pair(map, map.entrySet().iterator().next()))) {
            assertTrue(refusal(both).contains("cannot copy the view of another collection"), both::toString);
        }
    }

    @Test void aViewWithoutItsCollectionBecomesAValueOfItsOwn() {
        var log = new ArrayList<>(List.of("a", "b"));
        Pair copy = throughDisk(new Pair(log.subList(1, 2), new ArrayList<>(List.of("c"))));
        log.set(1, "changed");
        assertEquals(List.of("b"), copy.left());
        throughDisk(new Pair(Collections.unmodifiableList(new ArrayList<>(log)), log));
        throughDisk(new Pair(Collections.singletonList("a"), log));
        throughDisk(new Pair(new TreeMap<>(Map.of("a", 1)).keySet(), new TreeSet<>(log)));
        throughDisk(new Pair(new TreeSet<>(log), new TreeSet<>(log)));
    }

    @Test void aSetWhoseComparatorReadsWhatIsOutsideTheValueIsRefused() {
        var order = new ArrayList<>(List.of("b", "a"));
        record Names(TreeSet<String> set) {}
        var names = new Names(new TreeSet<>(Comparator.comparingInt(order::indexOf)));
        assertTrue(refusal(names).contains("cannot copy the comparator"));
    }

    @SuppressWarnings("serial")
    @Test void aWrapperWhoseCopyWouldLoseItsRulesIsRefused() {
        Set<Integer> bounded = Collections.newSetFromMap(new LinkedHashMap<>() {
            @Override protected boolean removeEldestEntry(Map.Entry<Integer, Boolean> eldest) {
                return size() > 2;
            }
        });
        record Seen(Set<Integer> ids) {}
        var seen = new Seen(bounded);
        refusal(seen);
    }

    @Test void aViewShowsTheCopyOfItsCollection() {
        record Views(List<Integer> readOnly, List<Integer> locked, Set<Integer> keys, Map<Integer, Integer> recent,
                     List<Integer> asList, Integer[] array) {}
        List<Integer> locked = Collections.synchronizedList(new ArrayList<>());
        Map<Integer, Integer> recent = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true));
        Integer[] array = {0};
        Views copy = throughDisk(new Views(Collections.unmodifiableList(locked), locked, Collections.unmodifiableSet(recent.keySet()),
                recent, Arrays.asList(array), array));
        copy.locked.add(7);
        for (int key : List.of(1, 2, 1)) copy.recent.put(key, 0);
        copy.array[0] = 3;
        assertEquals("[7] [2, 1] [3]", copy.readOnly + " " + copy.keys + " " + copy.asList);
        assertEquals("[] {} 0", locked + " " + recent + " " + array[0]);
    }

    @SuppressWarnings("serial")
    @Test void soDoTheKeysOfASubclassAndAReversedMap() {
        class Recent extends LinkedHashMap<String, Integer> {}
        record Views(Recent map, Set<String> keys, Map<String, Integer> newestFirst) {}
        var map = new Recent();
        Views copy = throughDisk(new Views(map, map.keySet(), map.reversed()));
        for (String key : List.of("a", "b")) copy.map.put(key, 0);
        assertEquals("{} [a, b] {b=0, a=0}", map + " " + copy.keys + " " + copy.newestFirst);
    }

    @Test void aHashTableThatIsReorderedAndRefersToItselfIsRefused() {
        record Group(Map<Integer, Object> members) {}
        var group = new Group(new HashMap<>(1_024));
        for (int key : List.of(17, 2)) group.members.put(key, new Object[] {group.members});
        refusal(group);
    }

    static final class Ranking {
        final TreeSet<Item> order = new TreeSet<>();
        final Map<Item, Integer> rank = new LinkedHashMap<>();

        final class Item implements Comparable<Item> {
            @Override public int compareTo(Item other) {
                return rank.getOrDefault(this, 0) - rank.getOrDefault(other, 0);
            }
        }
    }

    @Test void elementsThatCannotBeComparedUntilTheCopyIsFinishedAreRefused() {
        var ranking = new Ranking();
        for (int rank = 0; rank < 3; rank++) ranking.rank.put(ranking.new Item(), rank);
        ranking.order.addAll(ranking.rank.keySet());
        refusal(ranking);
    }

    @Test void aLambdaThatCapturesOnlyConstantsIsSharedSilently() {
        List<String> order = List.of("b", "a");
        var set = new TreeSet<String>(Comparator.nullsFirst(Comparator.<String>comparingInt(order::indexOf).reversed()));
        IntSupplier size = () -> order.size();
        assertEquals("", Printed.by(() -> assertNotSame(set, throughDisk(new Pair(set, size)).left())));
    }

    @Test void aRandomGeneratorIsRefused() {
        assertTrue(refusal(new Pair(new Random(1), new ArrayList<>())).contains("cannot copy the Random in its value; save records"));
    }
}
