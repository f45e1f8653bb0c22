package distsys.exercise.snapshot;

import distsys.model.NodeId;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.LogLine;
import distsys.trace.MessageText;
import distsys.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What branches have recorded for their snapshot, and what it should be. All is read off the trace: the branches themselves may have run in
 * another process.
 */
final class Picture {

    /** What {@link distsys.algo.snapshot.Branch} logs. */
    private static final Pattern KEPT = Pattern.compile("puts (-?\\d+) into the picture"),
            UNDER_WAY = Pattern.compile("and (-?\\d+) on their way from (.+)");

    /** One branch: what it did, and how far its channels were when it recorded its own crowns, which are -1 before. */
    private static final class Branch {
        private final TreeMap<NodeId, List<Integer>> sent = new TreeMap<>(), underWay = new TreeMap<>();
        private final TreeMap<NodeId, Integer> arrived = new TreeMap<>(), sentThen = new TreeMap<>(), arrivedThen = new TreeMap<>();
        private final TreeSet<NodeId> marked = new TreeSet<>();
        private int crowns = -1, markers, finished;
        private List<NodeId> missing = List.of();

        private void keep(int balance) {
            crowns = balance;
            sentThen.clear();
            sent.forEach((to, all) -> sentThen.put(to, all.size()));
            arrivedThen.clear();
            arrivedThen.putAll(arrived);
        }
    }

    private final Trace trace;
    private final TreeMap<NodeId, Branch> branches = new TreeMap<>();

    /** @param size how many nodes are branches: the first ones */
    Picture(Trace trace, int size) {
        this.trace = trace;
        trace.nodes().subList(0, size).forEach(id -> branches.put(id, new Branch()));
        for (Event e : trace.events()) {
            Branch branch = e.kind().atNode() ? branches.get(e.node()) : null;
            if (branch == null) continue;
            switch (e.kind()) {
                case SEND -> sends(branch, e);
                case DELIVER -> {
                    if (crowns(e) >= 0) branch.arrived.merge(e.from(), 1, Integer::sum);
                    if (e.type().equals("Marker")) branch.marked.add(e.from());
                }
                case LOG -> says(branch, LogLine.of(e).text());
                default -> { }
            }
        }
    }

    private static void sends(Branch branch, Event e) {
        int crowns = crowns(e);
        if (crowns >= 0) branch.sent.computeIfAbsent(e.to(), _ -> new ArrayList<>()).add(crowns);
        if (e.type().equals("Marker")) branch.markers++;
    }

    /** What this message transfers; -1 if it is none of the bank's transfers. */
    private static int crowns(Event e) {
        MessageText message = e.message();
        boolean isTransfer = message.type().equals("Transfer") && message.names().equals(Set.of("crowns"))
                && message.text("crowns").chars().allMatch(Character::isDigit);
        return isTransfer ? (int) message.number("crowns") : -1;
    }

    private void says(Branch branch, String line) {
        Matcher kept = KEPT.matcher(line), underWay = UNDER_WAY.matcher(line);
        if (kept.matches()) branch.keep(Integer.parseInt(kept.group(1)));
        if (underWay.matches()) {
            NodeId from = branches.keySet().stream().filter(id -> id.name().equals(underWay.group(2))).findFirst().orElseThrow();
            branch.underWay.computeIfAbsent(from, _ -> new ArrayList<>()).add(Integer.parseInt(underWay.group(1)));
        }
        if (!line.equals("is ready")) return;
        branch.finished++;
        if (branch.missing.isEmpty()) {
            branch.missing = branches.keySet().stream().filter(id -> branches.get(id) != branch && !branch.marked.contains(id)).toList();
        }
    }

    Trace trace() {
        return trace;
    }

    /** The branches. */
    List<NodeId> nodes() {
        return List.copyOf(branches.keySet());
    }

    /** Whether some branch has recorded its crowns. */
    boolean isBegun() {
        return branches.values().stream().anyMatch(branch -> branch.crowns >= 0);
    }

    /** Whether every branch has said that its part is complete. */
    boolean isComplete() {
        return branches.values().stream().allMatch(branch -> branch.finished > 0);
    }

    /** How often this branch has said so. */
    int finished(NodeId id) {
        return branches.get(id).finished;
    }

    /** The branches whose markers had not come when this one said so; none if it waited for all of them. */
    List<NodeId> missing(NodeId id) {
        return branches.get(id).missing;
    }

    /** How often branches were asked for a snapshot. */
    long asked() {
        return trace.events().stream().filter(e -> e.type().equals("Begin") && (e.kind() == Kind.FIRE || e.kind() == Kind.DELIVER)).count();
    }

    int markers() {
        return branches.values().stream().mapToInt(branch -> branch.markers).sum();
    }

    /** The crowns of the branches alone. */
    int balances() {
        return branches.values().stream().mapToInt(branch -> Math.max(0, branch.crowns)).sum();
    }

    /** All crowns in the snapshot: those of the branches, and those in flight. */
    int total() {
        return balances() + branches.values().stream().flatMap(branch -> branch.underWay.values().stream()).flatMap(List::stream)
                .mapToInt(crowns -> crowns).sum();
    }

    /** What {@code to} has recorded as in flight from {@code from}. */
    List<Integer> underWay(NodeId from, NodeId to) {
        return branches.get(to).underWay.getOrDefault(from, List.of());
    }

    /**
     * What really was in flight when they recorded their crowns: sent before the one did, and not arrived before the other did. Null if
     * more had arrived than was sent: then there is an effect without its cause in the snapshot.
     */
    List<Integer> truth(NodeId from, NodeId to) {
        int sent = branches.get(from).sentThen.getOrDefault(to, 0), arrived = branches.get(to).arrivedThen.getOrDefault(from, 0);
        return arrived > sent ? null : branches.get(from).sent.getOrDefault(to, List.of()).subList(arrived, sent);
    }
}
