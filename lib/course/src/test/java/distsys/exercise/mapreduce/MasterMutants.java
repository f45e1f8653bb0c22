package distsys.exercise.mapreduce;

import distsys.algo.mapreduce.Protocol.Done;
import distsys.algo.mapreduce.Protocol.Finished;
import distsys.algo.mapreduce.Protocol.MapTask;
import distsys.algo.mapreduce.Protocol.ReduceTask;
import distsys.algo.mapreduce.Protocol.Rename;
import distsys.algo.mapreduce.Protocol.Started;
import distsys.algo.mapreduce.Protocol.Task;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Wrong answers to 22-master. */
@Mutants(value = "22-master", shows = {"a crash before the end", "a worker that is cut off"}, mechanical = false, seeds = 500,
        more = {MasterRuleMutants.class, MasterDesigns.class})
final class MasterMutants {

    private MasterMutants() {}

    @Mutant(value = "says that all is done before the last file has its name", fails = "alone", hints = {
            "Finished came, and a part had no file with its name yet. In which order do you send the last two messages?",
            "Send the last Rename first, and Finished after it."})
    static final class Hasty extends BaseMaster {
        @Override void reduced(ReduceTask task) {
            if (reduced.size() == parts) send(user, new Finished());
            send(user, new Rename(task.file(), "out-" + task.part()));
        }
    }

    @Mutant(value = "never says that all is done", fails = "alone", hints = {
            "Every part is there, and the user is still waiting. Who tells it?",
            "Send Finished when reduced.size() == parts."})
    static final class NeverDone extends BaseMaster {
        @Override void reduced(ReduceTask task) {
            send(user, new Rename(task.file(), "out-" + task.part()));
        }
    }

    @Mutant(value = "begins to reduce when no map task is left to be given out", fails = "together", hints = {
            "A reduce task needs the output of every map task. Were all of them done?",
            "next() may return a reduce task only if mapped has a worker for each map task."})
    static final class ReducesEarly extends BaseMaster {
        @Override boolean mayReduce() {
            return true;
        }
    }

    @Mutant(value = "gives a task to whoever is free, though somebody works on it", fails = "together", hints = {
            "Two workers had the same task. Where do you note that a task is being worked on?",
            "Skip the tasks of busy workers in next(), unless they are late."})
    static final class Twice extends BaseMaster {
        @Override boolean isTaken(NodeId worker) {
            return false;
        }
    }

    @Mutant(value = "gives out one task after the other", fails = "together", hints = {
            "One worker was busy, and the others waited. For what?",
            "Hand out tasks in a loop, until there is no free worker or no task left."})
    static final class OneAtATime extends BaseMaster {
        @Override boolean mayGive() {
            return super.mayGive() && busy.isEmpty();
        }
    }

    @Mutant(value = "relies on the finished map tasks of a dead worker", fails = "crashes", hints = {
            "A reduce task was waiting for map output. On which disk was that?",
            "When a worker dies, remove its finished map tasks from mapped, so that they are done again."})
    static final class KeepsMaps extends BaseMaster {
        @Override void lost(NodeId worker) {
            done(worker);
            free.remove(worker);
        }
    }

    @Mutant(value = "waits for the task of a dead worker", fails = "crashes", hints = {
            "A worker died while it had a task. Who does that task now?",
            "Remove a dead worker from busy: then next() finds its task again."})
    static final class KeepsTask extends BaseMaster {
        @Override void lost(NodeId worker) {
            free.remove(worker);
            mapped.values().removeIf(worker::equals);
        }

        @Override boolean isTaken(NodeId worker) {
            return true;
        }
    }

    @Mutant(value = "gives nothing to a worker that comes back: it hangs when the last one dies", fails = "crashes", hints = {
            "A worker said Started a second time. Did it get anything to do?",
            "Started always means: this worker has lost what it had, and is free."})
    static final class OnlyOnce extends BaseMaster {
        private final Set<NodeId> known = new TreeSet<>();

        @Override void started(NodeId worker) {
            if (known.add(worker)) super.started(worker);
            else lost(worker);
        }

        @Override void alive(NodeId worker) {
            if (busy.containsKey(worker) || free.contains(worker)) super.alive(worker);
        }
    }

    @Mutant(value = "ignores that a reduce task was given up", fails = "crashes", hints = {
            "A worker said Failed. What is it doing now, and who does its task?",
            "After Failed the worker is free, and its task is open again."})
    static final class IgnoresFailed extends BaseMaster {
        @Override void failed(NodeId worker) {}

        @Override boolean isTaken(NodeId worker) {
            return true;
        }
    }

    @Mutant(value = "has the result written under its last name: half of it is seen", fails = "whole", hints = {
            "A reader saw half a file. Under which name did the worker write it?",
            "Let each reduce task write to a file of its own, and send Rename when it is done."})
    static final class NoRename extends BaseMaster {
        @Override String file(int part) {
            return "out-" + part;
        }
    }

    @Mutant(value = "has all who do the same task write to one file: a backup counts double", fails = "whole", hints = {
            "Lines are in the result twice. How many times did you give out a task with this file name?",
            "Give each ReduceTask a new file name, even when the same part is tried again: count the files."})
    static final class OneFile extends BaseMaster {
        @Override String file(int part) {
            return "file-" + part;
        }
    }

    @Mutant(value = "waits for a slow worker", fails = "slow", hints = {
            "One worker is very slow, and its task is not done. How would your master notice?",
            "Set a timer of 60 seconds with each task. When it fires, next() may return this task once more."})
    static final class Patient extends BaseMaster {
        @Override boolean isTaken(NodeId worker) {
            return true;
        }
    }

    @Mutant(value = "gives all tasks that it has to the first worker that is free", fails = "alone", hints = {
            "The worker had a task, and got another one. When is it free again?",
            "Take a worker out of free when you give it a task, and put it back when it says Done."})
    static final class AllAtOnce extends BaseMaster {
        private final Set<Integer> given = new TreeSet<>();

        @Override NodeId pick() {
            return free.getFirst();
        }

        @Override void lost(NodeId worker) {
            super.lost(worker);
            given.clear();
        }

        @Override Task next() {
            for (int map = 0; map < maps; map++) if (!mapped.containsKey(map) && given.add(map)) return new MapTask(map, parts);
            if (!mayReduce()) return null;
            for (int part = 0; part < parts; part++) {
                if (!reduced.contains(part) && given.add(-1 - part)) return new ReduceTask(part, mapped, file(part));
            }
            return null;
        }
    }

    @Mutant(value = "gives each worker a task, and waits until all are done", fails = "together", hints = {
            "A worker had finished, and waited for the others. Why?",
            "Give a worker its next task as soon as it says Done. It need not wait for the other workers."})
    static final class InRounds extends BaseMaster {
        private final Set<NodeId> rests = new TreeSet<>();

        @Override void done(NodeId worker) {
            if (busy.containsKey(worker)) rests.add(worker);
            super.done(worker);
        }

        @Override boolean mayGive() {
            if (busy.isEmpty()) rests.clear();
            return super.mayGive() && !rests.containsAll(free);
        }

        @Override NodeId pick() {
            NodeId worker = free.stream().filter(each -> !rests.contains(each)).findFirst().orElseThrow();
            free.remove(worker);
            return worker;
        }
    }

    @Mutant(value = "considers a worker dead after ten seconds", fails = "together", hints = {
            "A worker was silent for a while, and its task was given to another one. Had it been silent for 20 seconds?",
            "Set the timer to 20 seconds, and restart it on every message from that worker."})
    static final class Nervous extends BaseMaster {
        @Override Duration silence() {
            return seconds(10);
        }
    }

    @Mutant(value = "never takes a worker back that it considers dead, unless it starts again", fails = "crashes", hints = {
            "A worker was silent for long, and then sent Alive. What does your master do with it now?",
            "A worker that sends Alive and is not busy is free: add it to free."})
    static final class NeverTakesBack extends BaseMaster {
        @Override void alive(NodeId worker) {
            after(silence(), new Silent(worker));
        }
    }

    @Mutant(value = "gives a task to a second worker after ten seconds", fails = "slow", hints = {
            "A task was given to a second worker. How long had the first one had it?",
            "Wait for 60 seconds before a task counts as late."})
    static final class Impatient extends BaseMaster {
        @Override Duration patience() {
            return seconds(10);
        }
    }

    @Mutant(value = "gives a late task to all workers that are free", fails = "slow", hints = {
            "How many workers got the late task at the same time? One more is enough.",
            "When another worker has taken over a late task, next() should skip it again."})
    static final class BackupsForAll extends BaseMaster {
        @Override boolean isTaken(NodeId worker) {
            return late.stream().noneMatch(other -> name(busy.get(other)).equals(name(busy.get(worker))));
        }

        private static String name(Task task) {
            return switch (task) {
                case MapTask map -> "map " + map.number();
                case ReduceTask reduce -> "reduce " + reduce.part();
                case null -> "";
            };
        }
    }

    @Mutant(value = "considers a worker dead only after 40 seconds", fails = "crashes", hints = {
            "A worker had been silent for more than 20 seconds, and still had its task. When does your master notice?",
            "Restart a timer of 20 seconds on every message from a worker. When it fires, the worker's task is open again."})
    static final class Sluggish extends BaseMaster {
        @Override Duration silence() {
            return seconds(40);
        }
    }

    @Mutant(value = "leaves a worker that dies without a task among the free ones", fails = "crashes", hints = {
            "A task stayed with a worker that had been silent for more than 20 seconds. Was it already dead when it got the task?",
            "A dead worker is neither busy nor free: remove it from both."})
    static final class DeadStaysFree extends BaseMaster {
        @Override void lost(NodeId worker) {
            boolean wasFree = free.contains(worker);
            super.lost(worker);
            if (wasFree) free.add(worker);
        }
    }

    @Mutant(value = "gives a task to a second worker only after 90 seconds", fails = "slow", hints = {
            "A task had been running for more than a minute, and a worker was free. What was your master waiting for?",
            "Set a timer of 60 seconds with each task, and look for a free worker when it fires."})
    static final class Hesitant extends BaseMaster {
        @Override Duration patience() {
            return seconds(90);
        }
    }

    @Mutant(value = "still counts a worker as late when it has a new task", fails = "slow", hints = {
            "A task was given to a second worker in less than a minute. Had the first one been late with an earlier task?",
            "When a worker is done, remove it from late, and cancel its timer."})
    static final class OnceLateAlwaysLate extends BaseMaster {
        @Override void done(NodeId worker) {
            boolean wasLate = late.contains(worker);
            super.done(worker);
            if (wasLate) late.add(worker);
        }
    }

    @Mutant(value = "has all map tasks done again when one worker dies", fails = "crashes", hints = {
            "A finished map task was handed out again. On whose disk was its output, and which worker had died?",
            "When a worker dies, remove only its own map tasks from mapped."})
    static final class RedoesAllMaps extends BaseMaster {
        @Override void lost(NodeId worker) {
            super.lost(worker);
            mapped.clear();
        }
    }

    @Mutant(value = "has the finished reduce tasks of a dead worker done again", fails = "crashes", hints = {
            "A finished reduce task was handed out again. Where is its result, and what does a crash do to it?",
            "The result of a reduce task is in a shared file. When a worker dies, leave reduced as it is."})
    static final class RedoesReduces extends BaseMaster {
        private final Map<Integer, NodeId> reducers = new TreeMap<>();

        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Done(ReduceTask task)) reducers.putIfAbsent(task.part(), from);
            super.receive(from, message);
        }

        @Override void lost(NodeId worker) {
            super.lost(worker);
            if (reduced.size() == parts) return;
            reduced.removeIf(part -> reducers.remove(part, worker));
        }
    }

    @Mutant(value = "keeps at most 64 workers busy", fails = "together", hints = {
            "There are very many workers, and one of them got no task. How many can your master keep track of?",
            "Keep the workers in a set or a map, which grows as needed."})
    static final class FewWorkers extends BaseMaster {
        @Override boolean mayGive() {
            return super.mayGive() && busy.size() < 64;
        }
    }

    @Mutant(value = "compares the numbers of tasks as Integer objects", fails = "together", hints = {
            "Look at the number of the task that was given out twice. How do you compare such numbers?",
            "Above 127, == on two Integer objects compares the objects. Use int, or equals."})
    static final class BoxedNumbers extends BaseMaster {
        @Override boolean isTaken(NodeId worker) {
            if (!(busy.get(worker) instanceof MapTask task)) return super.isTaken(worker);
            Integer running = task.number(), wanted = task.number();
            return super.isTaken(worker) && running == wanted;
        }
    }

    @Mutant(value = "considers a worker dead after 19.5 seconds", fails = "together", hints = {
            "A worker was silent for almost 20 seconds. How long exactly does your master wait?",
            "A worker is dead after a full 20 seconds of silence. Do not round the time."})
    static final class AlmostPatient extends BaseMaster {
        @Override Duration silence() {
            return ms(19_500);
        }
    }

    @Mutant(value = "gives out the reduce task of a dead worker only when it is late", fails = "crashes", hints = {
            "A worker died during a reduce task. When did your master hand that task out again?",
            "Remove a dead worker from busy, whatever kind of task it had."})
    static final class KeepsReduce extends BaseMaster {
        private final Set<NodeId> dead = new TreeSet<>();

        @Override protected void receive(NodeId from, Object message) {
            if (dead.remove(from) || message instanceof Started) done(from);
            super.receive(from, message);
        }

        @Override void lost(NodeId worker) {
            if (busy.get(worker) instanceof ReduceTask) {
                dead.add(worker);
                mapped.values().removeIf(worker::equals);
            } else {
                super.lost(worker);
            }
        }
    }

    @Mutant(value = "gives nothing to a worker that has started more than ten times", fails = "crashes", hints = {
            "The only worker crashed many times, and came back each time. When did your master stop giving it tasks?",
            "Count neither crashes nor attempts: a worker that says Started is free, and a task that is not done is open."})
    static final class Blacklists extends BaseMaster {
        private final Map<NodeId, Integer> starts = new TreeMap<>();

        @Override void started(NodeId worker) {
            starts.merge(worker, 1, Integer::sum);
            super.started(worker);
        }

        @Override boolean mayGive() {
            free.removeIf(worker -> starts.getOrDefault(worker, 0) > 10);
            return super.mayGive();
        }
    }

    @Mutant(value = "counts the reports of reduce tasks, not the parts", fails = "whole", hints = {
            "Two workers reported the same reduce task as done. How many parts were complete then?",
            "Keep the finished parts in a set, and send Finished when it holds all of them."})
    static final class CountsReports extends BaseMaster {
        private int reports;

        @Override void reduced(ReduceTask task) {
            send(user, new Rename(task.file(), "out-" + task.part()));
        }

        @Override protected void receive(NodeId from, Object message) {
            super.receive(from, message);
            if (!(message instanceof Done(ReduceTask _))) return;
            reports++;
            if (reports == parts) send(user, new Finished());
        }
    }

    @Mutant(value = "looks for a second worker only once a minute", fails = "slow", hints = {
            "No worker was free when the task became late. What happened when one arrived?",
            "Remember that the task is late, and hand it out as soon as a worker is free."})
    static final class OneChance extends BaseMaster {
        @Override protected void receive(NodeId from, Object message) {
            if (message instanceof Late && free.isEmpty()) after(patience(), message);
            else super.receive(from, message);
        }
    }

    @Right("acts only on a timer, rounds its timeouts up, and keeps ticking after the job")
    static final class Polls extends BaseMaster {
        private record Tick() {}

        private boolean ticks;

        @Override protected void start() {
            after(ms(900), new Tick());
        }

        @Override protected void receive(NodeId from, Object message) {
            ticks = message instanceof Tick;
            if (ticks) start();
            super.receive(from, message);
        }

        @Override boolean mayGive() {
            return ticks && super.mayGive();
        }

        @Override Duration silence() {
            return seconds(21);
        }

        @Override Duration patience() {
            return seconds(61);
        }
    }
}
