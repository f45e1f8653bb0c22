package distsys.exercise.gossip;

import distsys.algo.gossip.Item;
import distsys.algo.gossip.Item.Version;
import distsys.algo.gossip.Sync;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Distribution;
import distsys.run.Outcome;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** One node under test and one of ours, each with something that the other lacks. They talk once. */
final class Encounter {

    /**
     * A key is with one of the two only, the same with both, or newer with one. Or it is newer with us until clients write it at the node
     * under test, while our answer is on its way. Or clients have deleted it there, and we have the old value.
     */
    private enum Place { THEIRS, OURS, SAME, THEIRS_IS_NEWER, OURS_IS_NEWER, OVERTAKEN, DELETED }

    /** What our node does: writes to the other as a client would, waits until it is called, and then answers, or calls itself. */
    private static final class Peer extends Node<Object> {
        private record Ask() {}

        private static final NodeId OTHER = NodeId.of(0);

        private final transient TreeMap<String, Place> places;
        private final transient boolean calls;
        private final TreeMap<String, Item> items = new TreeMap<>();
        private final TreeMap<String, Object> expected = new TreeMap<>(), read = new TreeMap<>();
        private final List<String> asked = new ArrayList<>();
        /** What the node under test ought to send, and has not yet. */
        private final TreeSet<String> owed = new TreeSet<>();
        /** What the node under test sent, though ours had the same or something newer. */
        private final TreeSet<String> surplus = new TreeSet<>();
        /** What clients have written while our answer was on its way. */
        private final TreeSet<String> overtaken = new TreeSet<>();
        private boolean met, asking;

        Peer(TreeMap<String, Place> places, boolean calls) {
            this.places = places;
            this.calls = calls;
        }

        @Override protected void start() {
            places.forEach((key, place) -> {
                if (place == Place.OURS) return;
                send(OTHER, new Sync.Write(key, key + "-1"));
                if (place == Place.THEIRS_IS_NEWER) send(OTHER, new Sync.Write(key, key + "-2"));
                if (place == Place.DELETED) send(OTHER, new Sync.Write(key, null));
            });
        }

        @Override protected void receive(NodeId from, Object msg) {
            switch (msg) {
                case Sync.Digest(var versions) when !met -> meet(versions);
                case Sync.Items(var theirs, var wanted) when !asking -> take(theirs, wanted);
                case Ask _ -> {
                    asking = true;
                    for (String key : places.keySet()) {
                        asked.add(key);
                        send(OTHER, new Sync.Read(key));
                    }
                }
                case Sync.Answer(Object value) when asking -> read.put(asked.get(read.size()), value);
                case Sync _ -> { }                              // answers to writes, and further calls
                default -> { }
            }
        }

        private void meet(SortedMap<String, Version> versions) {
            met = true;
            places.forEach((key, place) -> {
                Version v = versions.get(key);
                if (v == null && place == Place.DELETED) return;                    // another property judges lost deletions
                if (v == null && place != Place.OURS) v = new Version(1, OTHER);    // it says nothing of a key that it has
                switch (place) {
                    case OURS -> items.put(key, new Item(key + "-ours", 1, id()));
                    case SAME -> items.put(key, new Item(key + "-1", v.number(), v.by()));
                    case OURS_IS_NEWER, OVERTAKEN -> items.put(key, new Item(key + "-ours", v.number() + 1, id()));
                    case THEIRS_IS_NEWER, DELETED -> items.put(key, new Item(key + "-1", v.number() - 1, v.by()));
                    case THEIRS -> { }
                }
                boolean isOwed = place == Place.THEIRS || place == Place.THEIRS_IS_NEWER || place == Place.DELETED;
                if (isOwed) owed.add(key);
                if (place == Place.DELETED) expected.put(key, null);
                else expected.put(key, isOwed ? key + (place == Place.THEIRS ? "-1" : "-2") : items.get(key).value());
            });
            var mine = new TreeMap<String, Version>();
            items.forEach((key, item) -> mine.put(key, item.version()));
            if (calls) send(OTHER, new Sync.Digest(mine));
            else answer(only(Place.OURS, Place.OURS_IS_NEWER, Place.OVERTAKEN), List.copyOf(owed));
            after(Duration.ofMillis(400), new Ask());
        }

        private void take(SortedMap<String, Item> theirs, List<String> wanted) {
            owed.removeIf(key -> theirs.containsKey(key) && Objects.equals(theirs.get(key).value(), expected.get(key)));
            for (String key : theirs.keySet()) {
                if (met && List.of(Place.SAME, Place.OURS, Place.OURS_IS_NEWER).contains(places.get(key))) surplus.add(key);
            }
            if (wanted.isEmpty()) return;
            var sent = only(Place.values());
            sent.keySet().retainAll(wanted);
            answer(sent, List.of());
        }

        /** Links keep the order, so the writes are there first; and they are two, so that the last is newer than our item. */
        private void answer(TreeMap<String, Item> sent, List<String> wanted) {
            for (String key : sent.keySet()) {
                if (places.get(key) != Place.OVERTAKEN) continue;
                send(OTHER, new Sync.Write(key, key + "-between"));
                send(OTHER, new Sync.Write(key, key + "-late"));
                expected.put(key, key + "-late");
                overtaken.add(key);
            }
            send(OTHER, new Sync.Items(sent, wanted));
        }

        private TreeMap<String, Item> only(Place... where) {
            var some = new TreeMap<>(items);
            some.keySet().removeIf(key -> !List.of(where).contains(places.get(key)));
            return some;
        }
    }

    /** Made by the run, as all nodes are. */
    private Peer peer;
    private final Outcome<Node<?>> outcome;

    private Encounter(Trial<Node<?>> trial) {
        Draws draws = trial.draws(2);
        var places = new TreeMap<String, Place>();
        for (int i = 0; i <= trial.length(); i++) places.put("k" + i, Place.values()[draws.nextInt(Place.values().length)]);
        boolean calls = draws.chance(0.5);
        var both = pair(trial, () -> peer = new Peer(places, calls));
        outcome = trial.run(2, trial.settings().withFifo(true).withLatency(Distribution.constant(Duration.ofMillis(10)))
                .withUntil(Duration.ofMillis(2_900)), both);
    }

    /** The node under test, and then ours. One supplier makes both, so that they are one {@code group()}. Neither ever restarts. */
    static List<Supplier<? extends Node<?>>> pair(Trial<Node<?>> trial, Supplier<? extends Node<?>> ours) {
        var next = List.<Supplier<? extends Node<?>>>of(trial.nodes(), ours).iterator();
        Supplier<Node<?>> either = () -> next.next().get();
        return List.of(either, either);
    }

    static Encounter of(Trial<Node<?>> trial) {
        return trial.once(Encounter.class, () -> new Encounter(trial));
    }

    Trace trace() {
        return outcome.trace();
    }

    /** Whether the node under test ever said what it has. */
    boolean happened() {
        return peer.met;
    }

    /** Whether the node under test ever called itself. */
    boolean calledItself() {
        return trace().ofKind(Kind.SEND).stream().anyMatch(e -> e.type().equals("Digest") && e.node().equals(e.to()));
    }

    /** Whether our node began the conversation that is judged. */
    boolean wasCalled() {
        return peer.calls;
    }

    /** Keys of which our node was not sent what it lacked. */
    List<String> owed() {
        return List.copyOf(peer.owed);
    }

    /** Keys whose items our node was sent for nothing. */
    List<String> surplus() {
        return List.copyOf(peer.surplus);
    }

    /** Keys of which the node under test still has something old, or nothing, after the conversation. */
    List<String> missed() {
        return wrong(false);
    }

    /** Keys that were newer at the node under test than in the answer that it got, and are no more. */
    List<String> undone() {
        return wrong(true);
    }

    private List<String> wrong(boolean overtaken) {
        return peer.expected.keySet().stream().filter(key -> overtaken == peer.overtaken.contains(key))
                .filter(key -> !Objects.equals(peer.expected.get(key), peer.read.get(key))).toList();
    }
}
