package distsys.algo.mapreduce;

import distsys.algo.mapreduce.Protocol.Alive;
import distsys.algo.mapreduce.Protocol.Copy;
import distsys.algo.mapreduce.Protocol.Done;
import distsys.algo.mapreduce.Protocol.Failed;
import distsys.algo.mapreduce.Protocol.Finished;
import distsys.algo.mapreduce.Protocol.MapTask;
import distsys.algo.mapreduce.Protocol.ReduceTask;
import distsys.algo.mapreduce.Protocol.Rename;
import distsys.algo.mapreduce.Protocol.Started;
import distsys.algo.mapreduce.Protocol.Submit;
import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.TreeSet;

/**
 * Node 0: hands out the tasks of one job, and hands them out again where a worker fails or is slow. A worker has up to one map task and
 * one reduce task at a time; while map tasks are left, it already copies what it will have to reduce.
 *
 * @see "Dean, Ghemawat 2004, §3.1 to §3.3 and §3.6"
 */
public final class Master extends Node<Object> {

    private record Tick() {}
    private record Silent(NodeId worker) {}

    private static final Duration TICK = Duration.ofSeconds(1), PATIENCE = Duration.ofSeconds(20);
    /** So many ticks pass between two lists of where things are: a message for each map task and each worker would be many. */
    private static final int LISTS = 5;

    private final boolean hasBackups;
    private NodeId user;
    private int parts, ticks, files;
    private Phase maps, reduces;
    private final TreeSet<NodeId> workers = new TreeSet<>();
    /** Who has been told to reduce, not only to copy. */
    private final TreeSet<NodeId> told = new TreeSet<>();

    /** @param hasBackups whether a task that takes long is given to a second worker, too */
    public Master(boolean hasBackups) {
        this.hasBackups = hasBackups;
    }

    public Master() {
        this(true);
    }

    @Override protected void receive(NodeId from, Object message) {
        if (user == null && (message instanceof Done || message instanceof Failed)) return;     // §3.3: a restarted master has no job
        switch (message) {
            case Submit(int maps, int parts) -> {
                user = from;
                this.parts = parts;
                this.maps = new Phase(maps, hasBackups);
                reduces = new Phase(parts, hasBackups);
                after(TICK, new Tick());
            }
            case Started _ -> {
                lost(from);
                workers.add(from);
                after(PATIENCE, new Silent(from));
            }
            case Alive _ -> {
                after(PATIENCE, new Silent(from));
                return;                                                     // no news, and the most frequent message
            }
            case Silent(NodeId worker) -> lost(worker);
            case Done(MapTask task) -> maps.done(task.number(), from, ticks);
            case Done(ReduceTask task) -> reduced(task, from);
            case Failed _ -> {
                reduces.takeBack(from);
                told.remove(from);
            }
            case Tick _ -> {
                ticks++;
                if (ticks % LISTS == 0 && !maps.isOver()) reduces.running().forEach((worker, run) -> copy(worker, run.task()));
                if (reduces.done().size() < parts) after(TICK, new Tick());
            }
            default -> { }
        }
        if (user != null && reduces.done().size() < parts) handOut();
    }

    /** §3.3: what a worker has mapped lay on its own disk, so it is done again. What it has reduced is in a shared file, and stays. */
    private void lost(NodeId worker) {
        workers.remove(worker);
        told.remove(worker);
        if (user == null) return;
        maps.takeBack(worker);
        maps.lost(worker);
        reduces.takeBack(worker);
    }

    private void reduced(ReduceTask task, NodeId worker) {
        told.remove(worker);
        // §3.3: the result appears as a whole, and from one of those who made it.
        if (reduces.done(task.part(), worker, ticks)) send(user, new Rename(task.file(), UserProgram.name(task.part())));
        if (reduces.done().size() == parts) send(user, new Finished());
    }

    private void handOut() {
        for (NodeId worker : workers) {
            Integer map = maps.give(worker, ticks);
            if (map != null) send(worker, new MapTask(map, parts));
            Integer part = reduces.give(worker, ticks);
            if (part != null) copy(worker, part);
        }
        if (!maps.isOver()) return;
        reduces.running().forEach((worker, run) -> {
            // Each run of a task writes to a file of its own (§3.3). A worker's name would not do: it may crash half way, and get the task
            // again.
            if (told.add(worker)) send(worker, new ReduceTask(run.task(), maps.done(), "part-" + run.task() + "-run-" + files++));
        });
    }

    private void copy(NodeId worker, int part) {
        if (!told.contains(worker)) send(worker, new Copy(part, maps.done()));
    }
}
