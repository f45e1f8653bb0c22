package distsys.algo.mapreduce;

import distsys.algo.mapreduce.Protocol.Alive;
import distsys.algo.mapreduce.Protocol.Copy;
import distsys.algo.mapreduce.Protocol.Done;
import distsys.algo.mapreduce.Protocol.Failed;
import distsys.algo.mapreduce.Protocol.Fetch;
import distsys.algo.mapreduce.Protocol.MapTask;
import distsys.algo.mapreduce.Protocol.Pieces;
import distsys.algo.mapreduce.Protocol.ReduceTask;
import distsys.algo.mapreduce.Protocol.Started;
import distsys.algo.mapreduce.Protocol.Stop;
import distsys.algo.mapreduce.Protocol.Write;
import distsys.algo.mapreduce.Protocol.Written;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.model.Work;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Does what the master, node 0, tells it to: several tasks at a time if it must, which then share its machine. Its input is on its own
 * disk (§3.4). What its map tasks leave is there, too, so it is gone for the others when the worker crashes (§3.3).
 *
 * @param <V> the values of its job
 */
public final class Worker<V> extends Node<Object> {

    /** The input of a map task has been read. */
    private record Read(MapTask task) {}

    /** What a map task leaves is on the disk. */
    private record Kept(MapTask task) {}

    /** The pairs of a part are in order. */
    private record Sorted(int part) {}

    /** So much of a part's result is ready to be written: a first or a second half. */
    private record HalfWritten(int part, int which) {}

    /** This worker has not answered. */
    private record Silent(int part, NodeId source) {}

    private static final Duration HEARTBEAT = Duration.ofSeconds(5);
    /** A source that has a long queue before its network card needs a while. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    /** To sort and to reduce a megabyte, on a processor of speed 1. Reading and writing take the disk's time, and no processor's. */
    private static final Duration SORT = Duration.ofMillis(100);

    private final transient Job<V> job;
    private final transient List<Split> input;

    /** By map task, what it left for each part. */
    private final TreeMap<Integer, List<List<Pair<V>>>> regions = new TreeMap<>();
    /** How many bytes a pair of this map task stands for. */
    private final TreeMap<Integer, Double> bytesEach = new TreeMap<>();
    private final List<MapTask> mapping = new ArrayList<>();
    private final TreeMap<Integer, Gathering<V>> reducing = new TreeMap<>();
    /** The files of its unconfirmed writes. A confirmation can also be meant for this worker's previous life. */
    private final transient List<String> writing = new ArrayList<>();
    private long read, copied;

    public Worker(Job<V> job, List<Split> input) {
        this.job = job;
        this.input = List.copyOf(input);
    }

    /** How many bytes of input went into what its map tasks left. It begins at 0 again after a crash: then that is lost. */
    public long read() {
        return read;
    }

    /** How many bytes it has got for its reduce tasks, since it started. */
    public long copied() {
        return copied;
    }

    @Override protected void start() {
        tell(new Started());
        after(HEARTBEAT, new Alive());
    }

    private void tell(Protocol message) {
        send(members().getFirst(), message);
    }

    private NodeId user() {
        return members().get(1);
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Alive _ -> {
                tell(new Alive());
                after(HEARTBEAT, new Alive());
            }
            case Stop _ -> cancel(new Alive());
            case MapTask task -> map(task);
            case Read(MapTask task) -> after(Work.disk(input.get(task.number()).bytes()), new Kept(task));
            case Kept(MapTask task) -> keep(task);
            case Fetch(int part, List<Integer> tasks) -> send(from, pieces(part, tasks));
            case Copy(int part, Map<Integer, NodeId> sources) -> gather(part, sources, null);
            case ReduceTask task -> gather(task.part(), task.sources(), task);
            case Pieces pieces -> take(from, pieces);
            case Silent(int part, NodeId source) -> giveUp(part, source);
            case Sorted(int part) -> {
                reducing.get(part).reduce(job);
                after(Work.disk(reducing.get(part).bytes()), new HalfWritten(part, 0));
            }
            case HalfWritten(int part, int which) -> write(part, which);
            case Written(String file) -> written(file);
            default -> { }
        }
    }

    // Map tasks.

    private void map(MapTask task) {
        if (task.number() < 0 || task.number() >= input.size() || mapping.contains(task)) return;
        mapping.add(task);
        after(Work.disk(input.get(task.number()).bytes()), new Read(task));
    }

    private void keep(MapTask task) {
        Split split = input.get(task.number());
        List<Pair<V>> pairs = job.map(split.name(), split.text());
        regions.put(task.number(), Sequential.regions(job, pairs, task.parts()));
        bytesEach.put(task.number(), (double) split.bytes() / Math.max(1, pairs.size()));
        read += split.bytes();
        mapping.remove(task);
        tell(new Done(task));
    }

    private Pieces pieces(int part, List<Integer> tasks) {
        var found = new TreeMap<Integer, List<Pair<?>>>();
        double bytes = 0;
        for (int task : tasks) {
            if (!regions.containsKey(task)) continue;
            List<Pair<V>> region = regions.get(task).get(part);
            found.put(task, List.copyOf(region));
            bytes += region.size() * bytesEach.get(task);
        }
        return new Pieces(part, found, Math.round(bytes));
    }

    // Reduce tasks.

    private void gather(int part, Map<Integer, NodeId> sources, ReduceTask task) {
        Gathering<V> gathering = reducing.computeIfAbsent(part, _ -> new Gathering<>(id()));
        if (gathering.isComplete()) return;                                 // it is being reduced already
        gathering.from(sources, task);
        next(part);
    }

    /** Asks one source after the other: if all asked everybody at once, the first would get all, and the others nothing for long. */
    private void next(int part) {
        Gathering<V> gathering = reducing.get(part);
        if (gathering.isAsking()) return;
        NodeId source = gathering.next();
        if (source == null) {
            if (gathering.isComplete()) after(Work.compute(SORT.multipliedBy(gathering.bytes()).dividedBy(1_000_000)), new Sorted(part));
        } else if (source.equals(id())) {
            take(source, pieces(part, gathering.ask(source)));              // from its own disk
        } else {
            send(source, new Fetch(part, gathering.ask(source)));
            after(PATIENCE, new Silent(part, source));
        }
    }

    private void take(NodeId from, Pieces pieces) {
        Gathering<V> gathering = reducing.get(pieces.part());
        if (gathering == null || !gathering.isAsking(from)) return;
        cancel(new Silent(pieces.part(), from));
        copied += pieces.bytes();
        // A source that has started anew knows nothing of its old files. If the master heard that at once it might try again at once, for
        // ever.
        if (gathering.take(pieces)) next(pieces.part()); else after(HEARTBEAT, new Silent(pieces.part(), from));
    }

    /** What it has got stays: the master may well give it the same part again. */
    private void giveUp(int part, NodeId source) {
        ReduceTask task = reducing.get(part).without(source);
        if (task != null) tell(new Failed(task)); else next(part);
    }

    private void write(int part, int which) {
        Gathering<V> gathering = reducing.get(part);
        List<Pair<V>> result = gathering.result();
        int half = result.size() / 2;
        List<Pair<V>> lines = which == 0 ? result.subList(0, half) : result.subList(half, result.size());
        writing.add(gathering.file());
        send(user(), new Write(gathering.file(), List.copyOf(lines), gathering.bytes() / 2));
    }

    private void written(String file) {
        if (!writing.remove(file)) return;
        for (int part : reducing.keySet()) {
            Gathering<V> gathering = reducing.get(part);
            if (!file.equals(gathering.file())) continue;
            if (gathering.isHalf()) {
                tell(new Done(gathering.task()));
                reducing.remove(part);
            } else {
                gathering.half();
                // As many bytes again: each machine also keeps the second copy of something that another one has written (§5.3).
                after(Work.disk(gathering.bytes()), new HalfWritten(part, 1));
            }
            return;
        }
    }
}
