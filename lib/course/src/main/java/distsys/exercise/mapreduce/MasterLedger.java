package distsys.exercise.mapreduce;

import distsys.exercise.Find;
import distsys.model.NodeId;
import distsys.trace.Event;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What every right master believes, after the messages so far. Masters differ in how often they
 * look at the clock, and in the choices that the task leaves them. So a task may be neither
 * certainly waiting nor certainly taken. Tasks have their {@link Tasks#name}s, and times are in
 * nanoseconds.
 */
final class MasterLedger {

    /** A master that counts seconds may be almost one early. */
    private static final long EARLY = 1_100_000_000L;
    /** After a shorter silence no master has forgotten a worker. */
    static final long ALIVE = MasterExercise.SILENT - EARLY;
    /** After this silence every master has. No worker's silence ends between the two. */
    static final long DEAD = MasterExercise.SILENT + MasterExercise.SLACK;

    /**
     * An assignment that is not reported yet, or a map task's report whose output is not lost.
     *
     * @param isCertain false if a master may have dropped it, or never recorded it
     */
    private record Entry(String task, NodeId worker, Event event, boolean isCertain) {}

    private final List<String> maps, reduces;
    private final Map<NodeId, Long> lastHeard = new TreeMap<>();
    private final List<Entry> executions = new ArrayList<>(), outputs = new ArrayList<>();
    private final TreeSet<String> reduced = new TreeSet<>();

    MasterLedger(int maps, int parts) {
        this.maps = Tasks.mapNames(maps);
        reduces = Tasks.reduceNames(parts);
    }

    /** A worker's message. A master may handle it before it looks at the others' silences. */
    void heard(Event message) {
        NodeId worker = message.from();
        String type = message.type();
        if (type.equals("Started") || isDead(worker, message.time())) forget(worker);
        lastHeard.put(worker, message.time());
        if (type.equals("Done") || type.equals("Failed")) reported(worker, message);
        forgetTheDead(message.time());
    }

    private void reported(NodeId worker, Event report) {
        String execution = report.message().text("task"), task = Tasks.name(report);
        executions.removeIf(e -> e.worker().equals(worker)
                && e.event().payload().equals(execution));
        // If the report is about an older task, a master may free the worker or leave it busy.
        executions.replaceAll(e -> e.worker().equals(worker)
                ? new Entry(e.task(), worker, e.event(), false) : e);
        if (!report.type().equals("Done")) return;
        if (reduces.contains(task)) {
            reduced.add(task);
        } else {
            // A master may keep a second result as a spare.
            outputs.add(new Entry(task, worker, report, isLost(task)));
        }
    }

    void given(Event assignment) {
        executions.add(new Entry(Tasks.name(assignment), assignment.to(), assignment, true));
    }

    void forgetTheDead(long now) {
        for (NodeId worker : lastHeard.keySet()) if (isDead(worker, now)) forget(worker);
    }

    private void forget(NodeId worker) {
        executions.removeIf(e -> e.worker().equals(worker));
        outputs.removeIf(e -> e.worker().equals(worker));
    }

    /** 0 for a worker that has never been heard. */
    long silence(NodeId worker, long now) {
        return now - lastHeard.getOrDefault(worker, now);
    }

    boolean isDead(NodeId worker, long now) {
        return silence(worker, now) >= DEAD;
    }

    private boolean holds(Entry entry, long now) {
        return entry.isCertain() && silence(entry.worker(), now) < ALIVE;
    }

    /** For a worker that has just been heard. */
    boolean isFree(NodeId worker) {
        return executions.stream().noneMatch(e -> e.worker().equals(worker));
    }

    /** The assignment with which this worker is certainly busy, or null. */
    Event occupation(NodeId worker, long now) {
        return eventOf(Find.first(executions, e -> e.worker().equals(worker) && holds(e, now)));
    }

    /** An assignment of this task that is certainly running and not late, or null. */
    Event youngExecution(String task, long now) {
        return eventOf(Find.first(executions, e -> e.task().equals(task) && holds(e, now)
                && now - e.event().time() < MasterExercise.LATE - EARLY));
    }

    /** The report of this map task that certainly still counts, or null. */
    Event result(String map, long now) {
        return eventOf(Find.first(outputs, e -> e.task().equals(map) && holds(e, now)));
    }

    private static Event eventOf(Entry entry) {
        return entry == null ? null : entry.event();
    }

    private boolean isLost(String map) {
        return outputs.stream().noneMatch(e -> e.task().equals(map));
    }

    /** A map task for which no master would name the source that this reduce task has, or null. */
    String unsourced(Event reduce) {
        List<Tasks.Source> sources = Tasks.sources(reduce);
        return Find.first(maps, map -> outputs.stream().noneMatch(e -> e.task().equals(map)
                && sources.contains(new Tasks.Source(map, e.worker().name()))));
    }

    boolean isReduced(String task) {
        return reduced.contains(task);
    }

    boolean isComplete() {
        return reduced.size() == reduces.size();
    }

    boolean isRunning(String task) {
        return executions.stream().anyMatch(e -> e.task().equals(task));
    }

    /** The tasks that certainly wait from one time to the other, unless another message comes. */
    List<String> waiting(long from, long until) {
        if (isComplete()) return List.of();
        boolean areMapped = maps.stream().allMatch(map -> result(map, until) != null);
        return (areMapped ? reduces : maps).stream()
                .filter(task -> areMapped ? !isReduced(task) : isLost(task))
                .filter(task -> executions.stream()
                        .allMatch(e -> !e.task().equals(task) || isLate(e, from)))
                .toList();
    }

    private static boolean isLate(Entry execution, long now) {
        long age = now - execution.event().time();
        return execution.isCertain() && age >= MasterExercise.LATE + MasterExercise.SLACK;
    }
}
