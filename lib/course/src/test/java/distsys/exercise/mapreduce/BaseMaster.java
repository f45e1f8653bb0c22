package distsys.exercise.mapreduce;

import distsys.algo.mapreduce.Protocol.Alive;
import distsys.algo.mapreduce.Protocol.Done;
import distsys.algo.mapreduce.Protocol.Failed;
import distsys.algo.mapreduce.Protocol.Finished;
import distsys.algo.mapreduce.Protocol.MapTask;
import distsys.algo.mapreduce.Protocol.ReduceTask;
import distsys.algo.mapreduce.Protocol.Rename;
import distsys.algo.mapreduce.Protocol.Started;
import distsys.algo.mapreduce.Protocol.Submit;
import distsys.algo.mapreduce.Protocol.Task;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Right, in steps of which each mutant takes one wrongly. */
abstract class BaseMaster extends Node<Object> {
    record Silent(NodeId worker) {}
    record Late(NodeId worker) {}

    NodeId user;
    int maps, parts, files;
    final TreeSet<NodeId> free = new TreeSet<>();
    final Map<NodeId, Task> busy = new TreeMap<>();
    final Set<NodeId> late = new TreeSet<>();
    final Map<Integer, NodeId> mapped = new TreeMap<>();
    final Set<Integer> reduced = new TreeSet<>();

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Submit(int m, int p) -> {
                user = from;
                maps = m;
                parts = p;
            }
            case Started() -> started(from);
            case Alive() -> alive(from);
            case Silent(NodeId worker) -> lost(worker);
            case Late(NodeId worker) -> late.add(worker);
            case Failed _ -> failed(from);
            case Done(MapTask task) -> {
                done(from);
                mapped.putIfAbsent(task.number(), from);
            }
            case Done(ReduceTask task) -> {
                done(from);
                if (reduced.add(task.part())) reduced(task);
            }
            default -> { }
        }
        if (message instanceof Done || message instanceof Failed) reported(from);
        while (mayGive() && !free.isEmpty() && next() instanceof Task task) {
            NodeId worker = pick();
            busy.put(worker, task);
            send(worker, task);
            after(patience(), new Late(worker));
        }
    }

    void started(NodeId worker) {
        lost(worker);
        free.add(worker);
        after(silence(), new Silent(worker));
    }

    void alive(NodeId worker) {
        if (!busy.containsKey(worker)) free.add(worker);
        after(silence(), new Silent(worker));
    }

    void reported(NodeId worker) {
        after(silence(), new Silent(worker));
    }

    Duration silence() {
        return seconds(20);
    }

    Duration patience() {
        return seconds(60);
    }

    NodeId pick() {
        return free.pollFirst();
    }

    void failed(NodeId worker) {
        done(worker);
    }

    void reduced(ReduceTask task) {
        send(user, new Rename(task.file(), "out-" + task.part()));
        if (reduced.size() == parts) send(user, new Finished());
    }

    boolean mayGive() {
        return reduced.size() < parts;
    }

    void done(NodeId worker) {
        busy.remove(worker);
        late.remove(worker);
        cancel(new Late(worker));
        free.add(worker);
    }

    void lost(NodeId worker) {
        done(worker);
        free.remove(worker);
        mapped.values().removeIf(worker::equals);
    }

    boolean isTaken(NodeId worker) {
        return !late.contains(worker);
    }

    boolean mayReduce() {
        return mapped.size() == maps;
    }

    String file(int part) {
        return "file-" + files++;
    }

    Task next() {
        var mapping = new TreeSet<Integer>();
        var reducing = new TreeSet<Integer>();
        for (NodeId worker : busy.keySet()) {
            if (!isTaken(worker)) continue;
            switch (busy.get(worker)) {
                case MapTask map -> mapping.add(map.number());
                case ReduceTask reduce -> reducing.add(reduce.part());
            }
        }
        for (int map = 0; map < maps; map++) if (!mapped.containsKey(map) && !mapping.contains(map)) return new MapTask(map, parts);
        if (!mayReduce()) return null;
        for (int part = 0; part < parts; part++) {
            if (!reduced.contains(part) && !reducing.contains(part)) return new ReduceTask(part, mapped, file(part));
        }
        return null;
    }
}
