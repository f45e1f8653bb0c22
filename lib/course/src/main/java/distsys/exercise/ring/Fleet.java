package distsys.exercise.ring;

import distsys.algo.hashing.Directory;
import distsys.judge.grade.Trial;
import distsys.model.Draws;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The servers and the keys of one trial, and what a directory says about them. */
final class Fleet {

    private static final int NAMES = 100, KEYS = 25, UNEVEN_KEYS = 60, EARLY = 8;
    /** The greatest weight that the text allows. */
    static final int HEAVIEST = 20;
    /** More servers than a long has bits. */
    private static final int CROWD = 70;

    private final Draws draws;
    private final int copies;
    private final Map<NodeId, Integer> servers = new LinkedHashMap<>();
    private final List<Long> keys = new ArrayList<>();
    private final NodeId another, any;

    Fleet(Trial<?> trial) {
        draws = trial.draws(1);
        copies = trial.length();
        while (servers.size() < trial.size()) servers.putIfAbsent(NodeId.of(draws.nextInt(NAMES)), 1 + draws.nextInt(3));
        any = List.copyOf(servers.keySet()).get(draws.nextInt(servers.size()));
        another = NodeId.of(NAMES + draws.nextInt(NAMES));
        // A circle ends somewhere: with signed numbers at the largest one, with unsigned ones at -1. There it begins again.
        keys.addAll(List.of(Long.MAX_VALUE, Long.MIN_VALUE, -1L, 0L));
        while (keys.size() < KEYS) keys.add(draws.nextLong());
    }

    /**
     * A server of the greatest weight, and two whose points are easily given the same numbers as some of its own. There is only one such
     * trial, so it needs enough points and keys for some key to land on a contested point, whatever the hash.
     */
    static Fleet uneven(Trial<?> trial) {
        var fleet = new Fleet(trial);
        fleet.servers.clear();
        fleet.servers.put(NodeId.of(1), HEAVIEST);
        fleet.servers.put(NodeId.of(2), 5);
        fleet.servers.put(NodeId.of(11), 1);
        while (fleet.keys.size() < UNEVEN_KEYS) fleet.keys.add(fleet.draw());
        return fleet;
    }

    /** Many servers, with numbers of up to four digits, some of which differ by a power of two. */
    static Fleet crowd(Trial<?> trial) {
        var fleet = new Fleet(trial);
        fleet.servers.clear();
        for (int i = 0; i < CROWD; i++) fleet.servers.put(NodeId.of(i % 2 == 0 ? i : 2 * NAMES + 32 * i), 1);
        fleet.keys.subList(EARLY, KEYS).clear();
        return fleet;
    }

    /** By server, its weight: in the order in which they come. */
    Map<NodeId, Integer> servers() {
        return servers;
    }

    /** How many servers are to store a key. */
    int copies() {
        return copies;
    }

    List<Long> keys() {
        return keys;
    }

    /** One more key. */
    long draw() {
        return draws.nextLong();
    }

    /** One of the servers that were drawn: an equal id, as one that has come in a message, but not the same object. */
    NodeId any() {
        return NodeId.of(any.index());
    }

    /** None of the servers. */
    NodeId another() {
        return another;
    }

    /** The server that comes last. */
    NodeId last() {
        return List.copyOf(servers.keySet()).getLast();
    }

    String weights() {
        return servers.entrySet().stream().map(e -> e.getKey() + " with weight " + e.getValue()).collect(Collectors.joining(", "));
    }

    Directory fill(Directory directory) {
        servers.forEach(directory::add);
        return directory;
    }

    /**
     * The same servers by another way: the last one comes first, with a greater weight, and goes; then they come in the opposite order.
     * Some keys are looked up before the ring is complete, since a directory may remember its answers.
     */
    Directory fillOtherwise(Directory directory) {
        directory.add(last(), servers.get(last()) + 1);
        directory.remove(last());
        List<NodeId> all = List.copyOf(servers.keySet());
        for (NodeId server : all.reversed()) {
            if (server.equals(all.getFirst())) keys.subList(0, EARLY).forEach(key -> directory.replicas(key, copies));
            directory.add(NodeId.of(server.index()), servers.get(server));
        }
        return directory;
    }

    /** Which servers store each key; none, if the directory gives no list. */
    Map<Long, List<NodeId>> ask(Directory directory) {
        var found = new LinkedHashMap<Long, List<NodeId>>();
        for (long key : keys) {
            List<NodeId> replicas = directory.replicas(key, copies);
            found.put(key, replicas == null ? List.of() : replicas.stream().filter(Objects::nonNull).toList());
        }
        return found;
    }

    /** Whether the keys have more than one owner: if one server has all of them, or none has any, no key can move. */
    static boolean isDivided(Map<Long, List<NodeId>> found) {
        return found.values().stream().filter(servers -> !servers.isEmpty()).map(List::getFirst).distinct().count() > 1;
    }
}
