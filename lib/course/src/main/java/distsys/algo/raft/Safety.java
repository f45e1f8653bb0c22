package distsys.algo.raft;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.trace.Canon;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * What Raft guarantees at all times: the five properties of figure 3. Of one state they are asked by the static methods, as in
 * {@code explore(3, Raft::new).always("one leader a term", s -> Safety.electionSafety(s.nodes()))}. Over a whole run one {@code Safety}
 * looks again and again, and remembers what it saw: who led which term, and what was committed. Nodes that are no Raft servers are passed
 * over.
 *
 * <p>A look costs what is new since the last one, and for each new leader the length of the log.
 */
public final class Safety {

    /** An applied entry, who was first seen to have applied it, and in which term that server was then. */
    private record Applied(Entry entry, NodeId by, int term) {}

    /** The end of a leader's log when it was last looked at. */
    private record End(int term, int index, Entry entry) {}

    private final Map<Integer, NodeId> leaders = new TreeMap<>();
    private final Map<Integer, Applied> applied = new TreeMap<>();
    private final Map<Raft, Integer> looked = new HashMap<>();
    private final Map<Raft, End> ends = new HashMap<>();
    /** The terms whose leaders were looked at for completeness. */
    private final Set<Integer> complete = new TreeSet<>();
    private String violation = "";
    /** There will be no second look, so nothing is remembered for one: an exploration looks at a million states once each. */
    private final boolean once;

    /** Looks again and again. */
    public Safety() {
        this(false);
    }

    private Safety(boolean once) {
        this.once = once;
    }

    /** Election safety: at most one leader can be elected in a given term (§5.2). */
    public static boolean electionSafety(List<? extends Node<?>> nodes) {
        return holds(nodes, Safety::elections);
    }

    /** Log matching: if two logs have an entry of the same index and term, they are the same up to there (§5.3). */
    public static boolean logMatching(List<? extends Node<?>> nodes) {
        return holds(nodes, Safety::logs);
    }

    /** Leader completeness: what is committed in one term is in the logs of the leaders of all later ones (§5.4). */
    public static boolean leaderCompleteness(List<? extends Node<?>> nodes) {
        var safety = new Safety(true);
        safety.machines(servers(nodes));
        return safety.completeness(servers(nodes)).isEmpty();
    }

    /** State machine safety: no two servers apply different entries at the same index (§5.4.3). */
    public static boolean stateMachineSafety(List<? extends Node<?>> nodes) {
        return holds(nodes, Safety::machines);
    }

    private static boolean holds(List<? extends Node<?>> nodes, BiFunction<Safety, List<Raft>, String> property) {
        return property.apply(new Safety(true), servers(nodes)).isEmpty();
    }

    /** The first property that does not hold in this state, in a sentence; empty if all do. */
    public static String violation(List<? extends Node<?>> nodes) {
        return new Safety(true).look(nodes);
    }

    /** Looks at the nodes as they are now; the first violation that this or an earlier look has found, in a sentence, or an empty text. */
    public String look(List<? extends Node<?>> nodes) {
        List<Raft> servers = servers(nodes);
        if (violation.isEmpty()) violation = elections(servers);
        if (violation.isEmpty()) violation = appending(servers);
        if (violation.isEmpty()) violation = logs(servers);
        if (violation.isEmpty()) violation = machines(servers);
        if (violation.isEmpty()) violation = completeness(servers);
        return violation;
    }

    private static List<Raft> servers(List<? extends Node<?>> nodes) {
        var servers = new ArrayList<Raft>(nodes.size());                 // without a stream, for an exploration asks a million times
        for (Node<?> node : nodes) if (node instanceof Raft server) servers.add(server);
        return servers;
    }

    private String elections(List<Raft> servers) {
        for (Raft server : servers) {
            if (server.role() != Role.LEADER) continue;
            NodeId other = leaders.putIfAbsent(server.term(), server.self());
            if (other != null && !other.equals(server.self())) {
                return "election safety (§5.2): " + other + " and " + server.self() + " both lead term " + server.term();
            }
        }
        return "";
    }

    /** Leader append-only: a leader never overwrites or deletes entries of its log (§5.3). Only a second look can tell. */
    private String appending(List<Raft> servers) {
        if (once) return "";
        for (Raft server : servers) {
            if (server.role() != Role.LEADER) continue;
            Log log = server.log();
            End before = ends.get(server);
            if (before != null && before.term() == server.term() && before.index() > log.snapshotIndex()
                    && (log.lastIndex() < before.index() || !log.entry(before.index()).equals(before.entry()))) {
                return "leader append-only (§5.3): " + server.self() + " leads term " + server.term() + " and no longer has its entry "
                        + before.index() + ", " + said(before.entry());
            }
            int last = log.lastIndex();
            if (last > log.snapshotIndex()) ends.put(server, new End(server.term(), last, log.entry(last)));
        }
        return "";
    }

    private String logs(List<Raft> servers) {
        for (int i = 0; i < servers.size(); i++) {
            for (int j = 0; j < i; j++) {
                String found = matching(servers.get(j), servers.get(i));
                if (!found.isEmpty()) return found;
            }
        }
        return "";
    }

    /** From behind; what both have applied is the business of {@link #machines}. */
    private static String matching(Raft one, Raft two) {
        Log a = one.log(), b = two.log();
        int from = Math.max(Math.min(one.lastApplied(), two.lastApplied()), Math.max(a.snapshotIndex(), b.snapshotIndex()));
        int same = 0;
        for (int index = Math.min(a.lastIndex(), b.lastIndex()); index > from; index--) {
            if (same == 0 && a.termAt(index) == b.termAt(index)) same = index;
            if (same > 0 && !a.entry(index).equals(b.entry(index))) {
                return "log matching (§5.3): " + one.self() + " and " + two.self() + " both have an entry of term " + a.termAt(same)
                        + " at index " + same + ", and at index " + index + " one has "
                        + said(a.entry(index)) + ", the other " + said(b.entry(index));
            }
        }
        return "";
    }

    private String machines(List<Raft> servers) {
        for (Raft server : servers) {
            Log log = server.log();
            int last = Math.min(server.lastApplied(), log.lastIndex());
            for (int index = Math.max(once ? 0 : looked.getOrDefault(server, 0), log.snapshotIndex()) + 1; index <= last; index++) {
                Entry entry = log.entry(index);
                Applied first = applied.putIfAbsent(index, new Applied(entry, server.self(), server.term()));
                if (first != null && !first.entry().equals(entry)) {
                    return "state machine safety (§5.4.3): at index " + index + " " + first.by() + " has applied "
                            + said(first.entry()) + ", and " + server.self() + " " + said(entry);
                }
            }
            if (!once) looked.put(server, last);
        }
        return "";
    }

    /** Whoever leads a term at least as late as that in which an entry was seen applied must have it. */
    private String completeness(List<Raft> servers) {
        for (Raft server : servers) {
            if (server.role() != Role.LEADER || !complete.add(server.term())) continue;
            for (var e : applied.entrySet()) {
                int index = e.getKey();
                Applied there = e.getValue();
                if (there.term() > server.term() || index <= server.log().snapshotIndex()) continue;
                if (index > server.log().lastIndex() || !server.log().entry(index).equals(there.entry())) {
                    return "leader completeness (§5.4): " + server.self() + " leads term " + server.term() + " without entry " + index
                            + ", " + said(there.entry()) + ", which " + there.by() + " has applied";
                }
            }
        }
        return "";
    }

    private static String said(Entry entry) {
        return Canon.text(entry.command()) + " of term " + entry.term();
    }
}
