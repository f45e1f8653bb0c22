package distsys.exercise.mapreduce;

import distsys.algo.mapreduce.Protocol.Done;
import distsys.algo.mapreduce.Protocol.Failed;
import distsys.algo.mapreduce.Protocol.Finished;
import distsys.algo.mapreduce.Protocol.MapTask;
import distsys.algo.mapreduce.Protocol.ReduceTask;
import distsys.algo.mapreduce.Protocol.Rename;
import distsys.algo.mapreduce.Protocol.Task;
import distsys.exercise.Mutant;
import distsys.model.NodeId;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong answers to 22-master that break a stated rule, and mostly still finish the job. */
final class MasterRuleMutants {

    private MasterRuleMutants() {}

    @Mutant(value = "restarts a worker's timer only on heartbeats",
            fails = "together", hints = {
            "A worker lost its task after less than 20 seconds of silence. What was its last "
                    + "message?",
            "Restart the Silent timer on every message from a worker, including Done and Failed."})
    static final class OnlyHeartbeats extends BaseMaster {
        @Override void reported(NodeId worker) {}
    }

    @Mutant(value = "starts reduce tasks with the old locations while lost map tasks are redone",
            fails = "crashes", hints = {
            "A reduce task names a worker whose output is lost. Had that map task been redone "
                    + "yet?",
            "Remove a lost worker's entries from mapped, and start no reduce task until mapped is "
                    + "complete again."})
    static final class ReducesAnyway extends BaseMaster {
        private final Map<Integer, NodeId> everMapped = new TreeMap<>();

        @Override boolean mayReduce() {
            everMapped.putAll(mapped);
            return everMapped.size() == maps;
        }

        @Override Task next() {
            Task task = super.next();
            return task instanceof ReduceTask reduce
                    ? new ReduceTask(reduce.part(), everMapped, reduce.file()) : task;
        }
    }

    @Mutant(value = "gives the running reduce tasks out again when any worker dies",
            fails = "crashes", hints = {
            "A worker died, and the reduce task of another one was given out again. What was "
                    + "wrong with that execution?",
            "Running reduce tasks carry on: they may have their regions already. Forget only the "
                    + "dead worker's task."})
    static final class RestartsReduces extends BaseMaster {
        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Silent) {
                busy.keySet().stream().filter(worker -> busy.get(worker) instanceof ReduceTask)
                        .forEach(late::add);
            }
            super.receive(from, message);
        }
    }

    @Mutant(value = "has all map tasks done again when a reduce task fails",
            fails = "crashes", hints = {
            "After Failed, a completed map task was given out again. Had its worker restarted or "
                    + "timed out?",
            "Failed only frees its sender. Remove entries from mapped only on Started, or after "
                    + "20 s of silence."})
    static final class DistrustsAll extends BaseMaster {
        @Override void failed(NodeId worker) {
            super.failed(worker);
            mapped.clear();
        }
    }

    @Mutant(value = "frees a worker that was once considered dead with each of its heartbeats",
            fails = "crashes", hints = {
            "A worker that had come back got a second task. What did its next heartbeat do to "
                    + "busy?",
            "On Alive, add the worker to free only if it is not in busy."})
    static final class ReturnsAgainAndAgain extends BaseMaster {
        private final Set<NodeId> dead = new TreeSet<>();

        @Override void alive(NodeId worker) {
            if (!busy.containsKey(worker) && !free.contains(worker)) dead.add(worker);
            if (dead.contains(worker)) done(worker);
            super.alive(worker);
        }
    }

    @Mutant(value = "discards the result of a worker that it had considered dead",
            fails = "crashes", hints = {
            "A worker came back with Done, and its task was given out again. What became of its "
                    + "result?",
            "Take the task from the Done message, and record it even if busy has no entry for the "
                    + "sender."})
    static final class IgnoresDeadResults extends BaseMaster {
        @Override protected void receive(NodeId from, Object message) {
            boolean isForgotten = !busy.containsKey(from) && !free.contains(from);
            super.receive(from, message instanceof Done(Task task) && isForgotten ? new Failed(task)
                    : message);
        }
    }

    @Mutant(value = "ignores Failed from a worker that it had considered dead",
            fails = "crashes", hints = {
            "A worker came back with Failed, and got no task. Was it in free afterwards?",
            "On Failed, free the sender even if busy has no entry for it."})
    static final class IgnoresDeadFailure extends BaseMaster {
        @Override void failed(NodeId worker) {
            if (busy.containsKey(worker)) super.failed(worker);
        }
    }

    @Mutant(value = "gives nothing to a worker that has reported two failures, until it restarts",
            fails = "crashes", hints = {
            "The last worker was healthy and free, and got no task. What had it reported earlier?",
            "Failed says nothing against its sender, which only could not fetch a region. Free "
                    + "it every time."})
    static final class BlacklistsFailures extends BaseMaster {
        private final Map<NodeId, Integer> failures = new TreeMap<>();

        @Override void started(NodeId worker) {
            failures.remove(worker);
            super.started(worker);
        }

        @Override void failed(NodeId worker) {
            failures.merge(worker, 1, Integer::sum);
            super.failed(worker);
        }

        @Override boolean mayGive() {
            free.removeIf(worker -> failures.getOrDefault(worker, 0) >= 2);
            return super.mayGive();
        }
    }

    @Mutant(value = "leaves a worker busy if another has completed its map task first",
            fails = "crashes", hints = {
            "A worker reported a task that was already completed. Did it ever get another one?",
            "Every Done frees its sender, even if its result no longer counts."})
    static final class IgnoresLaterMap extends BaseMaster {
        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Done(MapTask task) && mapped.containsKey(task.number())) return;
            super.receive(from, message);
        }
    }

    @Mutant(value = "leaves a worker busy if another has completed its part first",
            fails = "crashes", hints = {
            "A worker reported a task that was already completed. Did it ever get another one?",
            "Every Done frees its sender, even if its result no longer counts."})
    static final class IgnoresLaterReduce extends BaseMaster {
        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Done(ReduceTask task) && reduced.contains(task.part())) return;
            super.receive(from, message);
        }
    }

    @Mutant(value = "uses the file name of a failed execution again",
            fails = "whole", hints = {
            "Two executions of a reduce task got the same file. Where did the second name come "
                    + "from?",
            "Take a new name from the counter for every ReduceTask, however the previous "
                    + "execution ended."})
    static final class ReusesFailedName extends BaseMaster {
        private final Map<Integer, String> unused = new TreeMap<>();

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Failed(ReduceTask task)) unused.put(task.part(), task.file());
            super.receive(from, message);
        }

        @Override String file(int part) {
            return unused.containsKey(part) ? unused.remove(part) : super.file(part);
        }
    }

    @Mutant(value = "renames the files only when all parts are completed",
            fails = "whole", hints = {
            "A part was completed, and its file kept its temporary name. What was your master "
                    + "waiting for?",
            "Send Rename at the first Done for each part. Only Finished waits for the last one."})
    static final class RenamesAtEnd extends BaseMaster {
        private final Map<Integer, String> results = new TreeMap<>();

        @Override void reduced(ReduceTask task) {
            results.put(task.part(), task.file());
            if (results.size() < parts) return;
            results.forEach((part, file) -> send(user, new Rename(file, "out-" + part)));
            send(user, new Finished());
        }
    }

    @Mutant(value = "renames a part's file at every Done",
            fails = "whole", hints = {
            "Two workers reported the same part. What did your master send after the second Done?",
            "Send Rename only if reduced.add(task.part()) returns true. A later Done only frees "
                    + "its worker."})
    static final class RenamesTwice extends BaseMaster {
        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Done(ReduceTask task) && reduced.contains(task.part())) {
                send(user, new Rename(task.file(), "out-" + task.part()));
            }
            super.receive(from, message);
        }
    }

    @Mutant(value = "sends Finished again when a slow worker reports after the end",
            fails = "whole", hints = {
            "A worker reported a part after the job had ended. What did your master send then?",
            "Send Finished only right after the last Rename. A later Done only frees its worker."})
    static final class FinishesTwice extends BaseMaster {
        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Done(ReduceTask _) && reduced.size() == parts) {
                send(user, new Finished());
            }
            super.receive(from, message);
        }
    }

    @Mutant(value = "frees a worker whose task is late",
            fails = "slow", hints = {
            "A task became late. What did your master then do with its worker?",
            "A slow worker stays busy. On Late, only add it to late."})
    static final class FreesTheSlow extends BaseMaster {
        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Late(NodeId worker)) done(worker);
            else super.receive(from, message);
        }
    }

    @Mutant(value = "forgets the map output of a worker whose task is late",
            fails = "slow", hints = {
            "A slow worker's completed map task was given out again. Was its output lost?",
            "A slow worker keeps its entries in mapped. On Late, only add it to late."})
    static final class DropsSlowOutput extends BaseMaster {
        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Late(NodeId worker)) mapped.values().removeIf(worker::equals);
            super.receive(from, message);
        }
    }

    @Mutant(value = "lets the last result of a map task count",
            fails = "slow", hints = {
            "Two workers completed the same map task. Which of them is in mapped?",
            "Record a map task's worker with putIfAbsent, so that the first result counts."})
    static final class LastResult extends BaseMaster {
        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Done(MapTask task)) mapped.remove(task.number());
            super.receive(from, message);
        }
    }

    @Mutant(value = "still counts a worker as late after it has been forgotten",
            fails = "slow", hints = {
            "A task got a backup in less than a minute. Had its worker been late before it "
                    + "restarted or timed out?",
            "When you forget a worker, remove it from late, and cancel its timer."})
    static final class LateAfterRestart extends BaseMaster {
        @Override void lost(NodeId worker) {
            boolean wasLate = late.contains(worker);
            super.lost(worker);
            if (wasLate) late.add(worker);
        }
    }
}
