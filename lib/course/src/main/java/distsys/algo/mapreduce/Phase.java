package distsys.algo.mapreduce;

import distsys.model.NodeId;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** All tasks of one kind, as the master sees them: idle, in progress, or completed (§3.2). Times are the master's ticks. */
final class Phase {

    /** A task in progress. */
    record Run(int task, int since) {}

    /** In ticks. */
    private static final int SHORT = 60;

    private final int tasks;
    private final boolean hasBackups;
    private final TreeSet<Integer> idle = new TreeSet<>();
    private final TreeMap<NodeId, Run> running = new TreeMap<>();
    private final TreeMap<Integer, NodeId> done = new TreeMap<>();
    /** How long the tasks took that are done, in all. */
    private int spent, finished;

    Phase(int tasks, boolean hasBackups) {
        this.tasks = tasks;
        this.hasBackups = hasBackups;
        for (int task = 0; task < tasks; task++) idle.add(task);
    }

    /** A task for this worker, which then works on it; null if there is none, or the worker has one. */
    Integer give(NodeId worker, int now) {
        if (running.containsKey(worker)) return null;
        Integer task = idle.isEmpty() ? late(now) : idle.pollFirst();
        if (task != null) running.put(worker, new Run(task, now));
        return task;
    }

    /** Of the tasks in progress the one that has been so for longest, if that is unusual and nobody else works on it (§3.6). */
    private Integer late(int now) {
        if (!hasBackups || finished == 0) return null;
        Run oldest = null;
        for (Run run : running.values()) {
            boolean isAlone = running.values().stream().filter(other -> other.task() == run.task()).count() == 1;
            if (isAlone && !done.containsKey(run.task()) && (oldest == null || run.since() < oldest.since())) oldest = run;
        }
        return oldest != null && isLate(now - oldest.since(), (double) spent / finished) ? oldest.task() : null;
    }

    /** The paper only says that backups are tuned to cost a few percent. Half as long again as usual does that, and for no short task. */
    static boolean isLate(int running, double usual) {
        return running > Math.max(SHORT, 1.5 * usual);
    }

    /** True if this is news: a second worker may have done the same (§3.3). */
    boolean done(int task, NodeId worker, int now) {
        Run run = running.get(worker);
        if (run != null && run.task() == task) {
            running.remove(worker);
            spent += now - run.since();
            finished++;
        }
        idle.remove(task);
        return done.putIfAbsent(task, worker) == null;
    }

    /** This worker no longer works on what it had. */
    void takeBack(NodeId worker) {
        Run run = running.remove(worker);
        if (run != null) again(run.task());
    }

    /** What this worker has done is lost. */
    void lost(NodeId worker) {
        var lost = done.entrySet().stream().filter(e -> e.getValue().equals(worker)).map(Map.Entry::getKey).toList();
        done.keySet().removeAll(lost);
        lost.forEach(this::again);
    }

    private void again(int task) {
        if (!done.containsKey(task) && running.values().stream().noneMatch(run -> run.task() == task)) idle.add(task);
    }

    boolean isOver() {
        return done.size() == tasks;
    }

    /** By task, who has done it. */
    Map<Integer, NodeId> done() {
        return done;
    }

    /** By worker, what it works on. */
    Map<NodeId, Run> running() {
        return running;
    }
}
