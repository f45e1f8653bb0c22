package distsys.exercise.ring;

import distsys.algo.hashing.Directory;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.Keyed;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Wrong answers to 18-ring. */
@Mutants(value = "18-ring", shows = {"a key for the new server", "a key of the server that goes"})
final class RingMutants {

    private static final String EXTREME = "The ordinary cases work. What is unusual about this call: the count, or the servers before it?";
    private static final String ANY = "Any count from 0 up, any number of servers and any weight up to 20 must work, after any add(…) or "
            + "remove(…). Return the servers in the order in which the walk finds them.";

    private RingMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements Directory {
        final TreeMap<Long, NodeId> points = new TreeMap<>();

        @Override public void add(NodeId server, int weight) {
            for (int i = 0; i < count(weight); i++) points.put(place(server, i), server);
        }

        @Override public void remove(NodeId server) {
            points.values().removeIf(server::equals);
        }

        @Override public List<NodeId> replicas(long key, int count) {
            var found = found();
            for (NodeId server : walk(key)) if (found.size() < count) found.add(server);
            return List.copyOf(found);
        }

        int count(int weight) {
            return 100 * weight;
        }

        long place(NodeId server, int i) {
            return Keyed.mix(1_000_000L * server.index() + i);
        }

        Collection<NodeId> found() {
            return new LinkedHashSet<>();
        }

        List<NodeId> walk(long key) {
            var walk = new ArrayList<>(points.tailMap(key).values());
            walk.addAll(points.headMap(key).values());
            return walk;
        }
    }

    @Mutant(value = "does not go round: behind the last point there is nobody", fails = "whole", hints = {
            "Is there any point between this key and the end of the numbers? Where does a circle go on there?",
            "Walk from the key to the end of the map, then from its beginning, and take each server once, until there are enough "
                    + "of them."})
    static final class NoWrapAround extends Base {
        @Override List<NodeId> walk(long key) {
            return List.copyOf(points.tailMap(key).values());
        }
    }

    @Mutant(value = "goes round for the owner, but not for the others", fails = "whole", hints = {
            "The first server was found, but not enough others. Where does the walk go on after the last point of the circle?",
            "Walk from the key to the end of the map, then from its beginning, and take each server once, until there are enough "
                    + "of them."})
    static final class OwnerOnlyWraps extends Base {
        @Override List<NodeId> walk(long key) {
            return List.copyOf((points.ceilingKey(key) == null ? points : points.tailMap(key)).values());
        }
    }

    @Mutant(value = "takes two points of one server for two copies", fails = "whole", hints = {
            "The next points on the circle belong to the same server. How many copies does that make?",
            "Walk from the key to the end of the map, then from its beginning, and take each server once, until there are enough "
                    + "of them."})
    static final class SameServerTwice extends Base {
        @Override Collection<NodeId> found() {
            return new ArrayList<>();
        }
    }

    @Mutant(value = "removes as many points as a server of weight 1 has", fails = "whole", hints = {
            "A server has left. How many points did it have, and how many have you removed?",
            "Remove every point that belongs to the server: points.values().removeIf(server::equals)."})
    static final class LeavesPoints extends Base {
        @Override public void remove(NodeId server) {
            for (int i = 0; i < count(1); i++) points.remove(place(server, i));
        }
    }

    @Mutant(value = "compares ids with ==", fails = "whole", hints = {
            "A server has left, and still stores a key. Which of its points did remove(…) find?",
            "Two NodeId objects can be equal and still not be the same object. Compare with equals, never with ==."})
    static final class ByIdentity extends Base {
        @Override public void remove(NodeId server) {
            points.values().removeIf(owner -> owner == server);
        }
    }

    @Mutant(value = "expects a point somewhere", fails = "whole", hints = {
            "All servers have left. What does your walk begin with?",
            "Where no server is, the list is empty."})
    static final class NeverEmpty extends Base {
        @Override List<NodeId> walk(long key) {
            Long next = points.ceilingKey(key);
            var walk = new ArrayList<>(List.of(points.get(next == null ? points.firstKey() : next)));
            walk.addAll(super.walk(key));
            return walk;
        }
    }

    @Mutant(value = "hash modulo the number of servers", fails = "moves", hints = {
            "The number of servers has changed. How many keys does that move in your rule?",
            "Give each server points on a circle. A key belongs to the next point, so a new server takes only the keys right "
                    + "before its own points."})
    static final class Modulo extends Base {
        @Override List<NodeId> walk(long key) {
            var all = new ArrayList<>(points.values().stream().distinct().sorted().toList());
            java.util.Collections.rotate(all, (int) Long.remainderUnsigned(key, all.size()));
            return all;
        }
    }

    /** Has the servers in a list, and makes all points anew after each change. */
    abstract static class Anew extends Base {
        final Map<NodeId, Integer> weights = new TreeMap<>();

        @Override public void add(NodeId server, int weight) {
            weights.put(server, weight);
            anew();
        }

        @Override public void remove(NodeId server) {
            weights.remove(server);
            anew();
        }

        void anew() {
            points.clear();
            weights.forEach(super::add);
        }
    }

    @Mutant(value = "a removal re-hashes those that stay: a point's place depends on the server's place in the list", fails = "moves",
            hints = {
            "A server has left. Which points of the others have changed their place, and why?",
            "The place of a point may depend on its server and on its number among that server's points, and on nothing else."})
    static final class Renumbers extends Anew {
        @Override long place(NodeId server, int i) {
            return Keyed.mix(1_000L * List.copyOf(weights.keySet()).indexOf(server) + i);
        }
    }

    @Mutant(value = "a point's place depends on how many servers there are", fails = "moves", hints = {
            "The number of servers has changed. Which points of the others have moved with it?",
            "The place of a point may depend on its server and on its number among that server's points, and on nothing else."})
    static final class Recounts extends Anew {
        @Override long place(NodeId server, int i) {
            return super.place(server, i) + Keyed.mix(weights.size());
        }
    }

    @Mutant(value = "puts the copies on the next servers by name, not on the circle", fails = "moves", hints = {
            "The first server of the key is right. How do you choose the second one?",
            "The other copies are on the servers that follow on the circle from the key's own place, not on the first server's "
                    + "neighbours in a list."})
    static final class NextByName extends Base {
        @Override List<NodeId> walk(long key) {
            var all = new ArrayList<>(points.values().stream().distinct().sorted().toList());
            java.util.Collections.rotate(all, -all.indexOf(super.walk(key).getFirst()));
            return all;
        }
    }

    @Mutant(value = "numbers the servers as they come", fails = "agrees", hints = {
            "Two clients know the same servers, but learned about them in a different order. What in your ring depends on the order?",
            "The place of a point may depend on its server and on its number among that server's points, and on nothing else."})
    static final class ByArrival extends Base {
        private int came;

        @Override public void add(NodeId server, int weight) {
            came++;
            super.add(server, weight);
        }

        @Override long place(NodeId server, int i) {
            return Keyed.mix(1_000L * came + i);
        }
    }

    @Mutant(value = "a circle of 1,000 places, where the later of two points takes the place of the earlier", fails = "agrees", hints = {
            "Two servers have a point at the same place. Which of them gets it, and does every client say so?",
            "Use all 64 bits of the hash as the place. Then two points practically never meet."})
    static final class FewPlaces extends Base {
        @Override long place(NodeId server, int i) {
            return (super.place(server, i) >> 54) << 54;
        }
    }

    @Mutant(value = "gives some points of a heavy server the same numbers as those of the next one", fails = "agrees", hints = {
            "Two servers have a point at the same place, and the later one has taken it over. Which numbers do you hash for them?",
            "A server can have several hundred points, so 100 * server.index() + i is the same number for two servers. Leave more "
                    + "room: 1_000_000L * server.index() + i."})
    static final class Overlaps extends Base {
        @Override long place(NodeId server, int i) {
            return Keyed.mix(100L * server.index() + i);
        }
    }

    @Mutant(value = "leaves room for 1,000 points per server", fails = "agrees", hints = {
            "One server is much heavier than the others. Which numbers do you hash for its points, and which for the next server's?",
            "A server can have 2,000 points, so 1_000 * server.index() + i is the same number for two servers. Leave more room: "
                    + "1_000_000L * server.index() + i."})
    static final class OverlapsIfHeavy extends Base {
        @Override long place(NodeId server, int i) {
            return Keyed.mix(1_000L * server.index() + i);
        }
    }

    @Mutant(value = "remembers its answers, and forgets them only when a server leaves", fails = "agrees", hints = {
            "This key was looked up before and after a server joined. What does your ring keep from the first lookup?",
            "Whatever you compute from the points is out of date after add(…), just as after remove(…)."})
    static final class Remembers extends Base {
        private final Map<Long, List<NodeId>> walks = new HashMap<>();

        @Override public void remove(NodeId server) {
            walks.clear();
            super.remove(server);
        }

        @Override List<NodeId> walk(long key) {
            return walks.computeIfAbsent(key, super::walk);
        }
    }

    @Mutant(value = "remembers the weight that a server had at first", fails = "agrees", hints = {
            "A server left, and joined again with a different weight. How many points does it have now?",
            "Forget everything about a server when it leaves. add(server, weight) gives it 100 points per unit of the new weight."})
    static final class OldWeight extends Base {
        private final Map<NodeId, Integer> first = new TreeMap<>();

        @Override public void add(NodeId server, int weight) {
            first.putIfAbsent(server, weight);
            super.add(server, first.get(server));
        }
    }

    @Mutant(value = "hashes the point's number only: all servers have the same points", fails = "shares", hints = {
            "Print the first five points of two servers. Do they differ?",
            "The place of a point may depend on its server and on its number among that server's points, and on nothing else. So "
                    + "hash both together."})
    static final class SamePoints extends Base {
        @Override long place(NodeId server, int i) {
            return Keyed.mix(i);
        }
    }

    @Mutant(value = "takes no notice of weights", fails = "shares", hints = {
            "How many points does each of the two servers have on your circle?",
            "A server with weight 3 has three times as many points as one with weight 1."})
    static final class NoWeights extends Base {
        @Override int count(int weight) {
            return 100;
        }
    }

    @Mutant(value = "one point for each unit of weight", fails = "shares", hints = {
            "How many points do the two servers have together? How evenly can so few of them divide a circle?",
            "Give each server 100 points per unit of weight. Then chance makes little difference."})
    static final class FewPoints extends Base {
        @Override int count(int weight) {
            return weight;
        }
    }

    @Mutant(value = "does not hash: the points of a server lie side by side", fails = "shares", hints = {
            "Print the first five points of a server. How much of the circle is between them?",
            "Pass the numbers through Keyed.mix(…), so that the points of a server are spread all around the circle."})
    static final class SideBySide extends Base {
        @Override long place(NodeId server, int i) {
            return 1_000L * server.index() + i;
        }
    }

    @Mutant(value = "leaves room for 1,000 points per server, and walks anticlockwise", fails = "agrees", hints = {
            "One server is much heavier than the others. Which numbers do you hash for its points, and which for the next server's?",
            "A server can have 2,000 points, so 1_000 * server.index() + i is the same number for two servers. Leave more room: "
                    + "1_000_000L * server.index() + i."})
    static final class OverlapsAnticlockwise extends Base {
        @Override long place(NodeId server, int i) {
            return Keyed.mix(1_000L * server.index() + i);
        }

        @Override List<NodeId> walk(long key) {
            return super.walk(key).reversed();
        }
    }

    @Mutant(value = "looks at the count only when it has found a server", fails = "whole", hints = {EXTREME, ANY})
    static final class NeverNone extends Base {
        @Override public List<NodeId> replicas(long key, int count) {
            return super.replicas(key, count == 0 ? Integer.MAX_VALUE : count);
        }
    }

    @Mutant(value = "returns the servers in the opposite order if all of them are wanted", fails = "whole", hints = {EXTREME, ANY})
    static final class OwnerLast extends Base {
        @Override public List<NodeId> replicas(long key, int count) {
            List<NodeId> found = super.replicas(key, count);
            return found.size() == Set.copyOf(points.values()).size() ? found.reversed() : found;
        }
    }

    @Mutant(value = "removes at most 1,000 points of a server", fails = "whole", hints = {EXTREME, ANY})
    static final class RemovesAThousand extends Base {
        @Override public void remove(NodeId server) {
            for (int i = 0; i < 1_000; i++) points.remove(place(server, i));
        }
    }

    @Mutant(value = "takes the ring for unchanged if it has as many points as at the last lookup", fails = "whole", hints = {EXTREME, ANY})
    static final class WatchesTheSize extends Base {
        private final Base known = new Base() {};

        @Override List<NodeId> walk(long key) {
            if (known.points.size() != points.size()) {
                known.points.clear();
                known.points.putAll(points);
            }
            return known.walk(key);
        }
    }

    @Mutant(value = "has room for 64 servers in a list", fails = "whole", hints = {EXTREME, ANY})
    static final class RoomFor64 extends Base {
        @Override public List<NodeId> replicas(long key, int count) {
            return super.replicas(key, Math.min(count, Long.SIZE));
        }
    }

    @Mutant(value = "gives no server more than 1,600 points", fails = "shares", hints = {
            "How many points does a server with weight 19 have on your circle, and how many one with weight 20?",
            "Give each server 100 points per unit of weight, however great the weight is."})
    static final class CapsTheWeight extends Base {
        @Override int count(int weight) {
            return Math.min(1_600, super.count(weight));
        }
    }
}
