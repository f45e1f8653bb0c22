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
import distsys.exercise.Right;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Right answers to 22-master that share no code with the reference answer. */
final class MasterDesigns {

    private MasterDesigns() {}

    /** Numbers the map tasks from 0, and the reduce tasks after them. */
    abstract static class Table extends Node<Object> {
        record Attempt(int number, Task task, Duration since) {}

        NodeId user;
        int maps, parts, files;
        /** The live workers. */
        final Map<NodeId, Duration> heard = new TreeMap<>();
        final Map<NodeId, Attempt> attempts = new TreeMap<>();
        /** By map task, the workers that have its output, in the order of their reports. */
        final Map<Integer, List<NodeId>> holders = new TreeMap<>();
        final Set<Integer> published = new TreeSet<>();

        void record(NodeId from, Object message) {
            if (message instanceof Submit job) {
                user = from;
                maps = job.maps();
                parts = job.parts();
                return;
            }
            heard.put(from, now());
            switch (message) {
                case Started _ -> drop(from);
                case Failed(Task task) -> release(from, task);
                case Done(Task task) -> {
                    release(from, task);
                    accept(from, task);
                }
                default -> { }
            }
        }

        abstract void release(NodeId worker, Task task);

        void accept(NodeId worker, Task task) {
            if (task instanceof MapTask map) {
                holders.computeIfAbsent(map.number(), _ -> new ArrayList<>()).add(worker);
            } else if (task instanceof ReduceTask reduce && published.add(reduce.part())) {
                send(user, new Rename(reduce.file(), "out-" + reduce.part()));
                if (published.size() == parts) send(user, new Finished());
            }
        }

        void drop(NodeId worker) {
            attempts.remove(worker);
            holders.values().forEach(all -> all.removeIf(worker::equals));
            holders.values().removeIf(List::isEmpty);
        }

        void sweep() {
            for (NodeId worker : List.copyOf(heard.keySet())) {
                if (now().minus(heard.get(worker)).toSeconds() < 20) continue;
                drop(worker);
                heard.remove(worker);
            }
        }

        /** From the last task to the first, and to the workers in random order. */
        void assign() {
            if (published.size() == parts) return;
            var free = new ArrayList<>(random().shuffled(List.copyOf(heard.keySet())));
            free.removeAll(attempts.keySet());
            for (int number = maps + parts - 1; number >= 0 && !free.isEmpty(); number--) {
                if (!isWaiting(number)) continue;
                NodeId worker = free.removeLast();
                attempts.put(worker, new Attempt(number, task(number), now()));
                send(worker, attempts.get(worker).task());
            }
        }

        private boolean isWaiting(int number) {
            boolean isOpen = number < maps ? !holders.containsKey(number)
                    : holders.size() == maps && !published.contains(number - maps);
            return isOpen && attempts.values().stream().noneMatch(attempt ->
                    attempt.number() == number && now().minus(attempt.since()).toSeconds() < 60);
        }

        private Task task(int number) {
            if (number < maps) return new MapTask(number, parts);
            var sources = new TreeMap<Integer, NodeId>();
            holders.forEach((map, all) -> sources.put(map, all.getFirst()));
            return new ReduceTask(number - maps, sources, "tmp/part " + number + ", #" + files++);
        }
    }

    @Right("sets no timer, keeps spare map outputs, and frees a worker only for its current task")
    static final class Timerless extends Table {
        @Override protected void receive(NodeId from, Object message) {
            sweep();
            record(from, message);
            assign();
        }

        @Override void release(NodeId worker, Task task) {
            Attempt current = attempts.get(worker);
            if (current != null && isSame(current.task(), task)) attempts.remove(worker);
        }

        private static boolean isSame(Task one, Task other) {
            return one instanceof ReduceTask a && other instanceof ReduceTask b
                    ? a.part() == b.part() : one.equals(other);
        }
    }

    @Right("works in rounds, and sends messages of its own to itself, the workers and the user")
    static final class Chatty extends Table {
        record Round() {}
        record Assign() {}
        record Thanks(Task task) {}
        record Progress(int parts) {}

        @Override protected void start() {
            after(ms(700), new Round());
        }

        @Override protected void receive(NodeId from, Object message) {
            switch (message) {
                case Round _ -> {
                    if (user == null || published.size() < parts) start();
                    sweep();
                    send(id(), new Assign());
                }
                case Assign _ -> assign();
                case Alive _, Started _, Submit _, Done _, Failed _ -> record(from, message);
                default -> { }
            }
        }

        @Override void release(NodeId worker, Task task) {
            attempts.remove(worker);
            send(worker, new Thanks(task));
            send(user, new Progress(published.size()));
        }
    }
}
