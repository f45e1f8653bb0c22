package distsys.algo.mapreduce;

import distsys.algo.mapreduce.Protocol.Pieces;
import distsys.algo.mapreduce.Protocol.ReduceTask;
import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a worker has of one part, where the rest is, and what it is to do with it. */
final class Gathering<V> {

    /** By map task, who has the pieces that are not here yet. */
    private final TreeMap<Integer, NodeId> missing = new TreeMap<>();
    private final TreeMap<Integer, List<Pair<V>>> pieces = new TreeMap<>();
    /** Whom it asked last: at first itself, so that each worker begins with another source. */
    private NodeId last;
    private List<Integer> asked = List.of();
    private ReduceTask task;
    private List<Pair<V>> result = List.of();
    private boolean isHalf;
    private long bytes;

    Gathering(NodeId self) {
        last = self;
    }

    /** @param task null if the pieces are only to be there in case they are needed */
    void from(Map<Integer, NodeId> more, ReduceTask task) {
        more.forEach((map, source) -> {
            if (!pieces.containsKey(map)) missing.put(map, source);
        });
        if (task != null) this.task = task;
    }

    /** Who is to be asked next, in a circle; null if there is nobody. */
    NodeId next() {
        NodeId first = null, after = null;
        for (NodeId who : missing.values()) {
            if (first == null || who.compareTo(first) < 0) first = who;
            if (who.compareTo(last) >= 0 && (after == null || who.compareTo(after) < 0)) after = who;
        }
        return after == null ? first : after;
    }

    /** All that this source has and this worker has not. */
    List<Integer> ask(NodeId source) {
        last = source;
        asked = missing.entrySet().stream().filter(piece -> piece.getValue().equals(source)).map(Map.Entry::getKey).toList();
        return asked;
    }

    boolean isAsking() {
        return !asked.isEmpty();
    }

    boolean isAsking(NodeId source) {
        return isAsking() && last.equals(source);
    }

    /** Whether all is there that was asked for. */
    @SuppressWarnings("unchecked")
    boolean take(Pieces answer) {
        boolean isAll = answer.pairs().keySet().containsAll(asked);
        answer.pairs().forEach((map, pairs) -> pieces.put(map, (List<Pair<V>>) (List<?>) pairs));
        missing.keySet().removeAll(answer.pairs().keySet());
        bytes += answer.bytes();
        if (isAll) asked = List.of();
        return isAll;
    }

    /** Forgets this source, and the task that needs it, which is given back; null if there was none. */
    ReduceTask without(NodeId source) {
        asked = List.of();
        missing.values().removeIf(source::equals);
        ReduceTask given = task;
        task = null;
        return given;
    }

    /** Whether all that the task names is here. */
    boolean isComplete() {
        return task != null && pieces.keySet().containsAll(task.sources().keySet());
    }

    /** Makes the result, from pairs in the order of the input, whatever the order in which they came. */
    void reduce(Job<V> job) {
        var all = new ArrayList<Pair<V>>();
        for (int map : task.sources().keySet()) all.addAll(pieces.get(map));
        result = Sequential.reduce(job, all);
    }

    List<Pair<V>> result() {
        return result;
    }

    ReduceTask task() {
        return task;
    }

    String file() {
        return task == null ? null : task.file();
    }

    /** Notes that the first half of the result is written. */
    void half() {
        isHalf = true;
    }

    boolean isHalf() {
        return isHalf;
    }

    long bytes() {
        return bytes;
    }
}
