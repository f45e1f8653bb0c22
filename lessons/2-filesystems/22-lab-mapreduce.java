// %% [markdown]
// # 22 · Lab: the master of MapReduce
//
// | | |
// |---|---|
// | **Time** | core 90 min: sections 1 to 4, most of it the exercise · further 15 min: Spark, the questions |
// | **Needs** | lesson 21: what map tasks and reduce tasks are |
// | **You can then** | hand out work to machines that die, restart without their data, or become slow; decide when work may be done twice, and make sure that repeating it does not affect the result |
// | **Its model** | network: delays messages, keeps their order on each link, loses none, except while a cable is unplugged · processes: workers crash, and may restart without their data; the master does not crash · timing: a worker may be slow without being dead |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.mapreduce.*;
import distsys.algo.mapreduce.Protocol.*;
import distsys.run.Fault;

lesson("22-lab-mapreduce", "0.1")

// %% [markdown]
// ## 1 · A job that survives its workers
//
// In this lab you write the MapReduce master. The workers are provided, and so is the user program, which submits the job. Here is the
// library's master at work. It has three workers, nine map tasks and three reduce tasks. After 12 seconds one worker crashes, and comes
// back two seconds later. At the moment of the crash, another worker becomes ten times slower, and it stays that way.

// %%
Run<Node<?>> job(Supplier<Node<?>> master, Fault... faults) {
    return cluster(1, master).with(1, () -> new UserProgram(9, 3)).with(3, () -> new Worker<>(new Sort(), Sort.input(9))).fifo().fault(faults).run(seconds(300));
}
Run<Node<?>> eventful(int at) {
    return job(Master::new, new Fault.Crash(seconds(at), seconds(at + 2), 2), new Fault.Straggler(seconds(at), null, 3, 10));
}

assert UserProgram.in(eventful(12).nodes()).result().equals(Sequential.run(new Sort(), Sort.input(9), 3));
knob("time of both faults (s)", 1, 20, at -> {
    var run = eventful(at);
    Duration end = UserProgram.in(run.nodes()).finished();
    return run.busy().between(ms(0), end)
            .title("One worker crashes, another becomes slow, and the job still finishes after %d s".formatted(end.toSeconds()))
            .naming("Read", "read").naming("Kept", "store").naming("Sorted", "sort").naming("HalfWritten", "write");
}).at(12)

// %% [markdown]
// If `n2` crashes at 12 s, it is in the middle of sorting, and the output of its map tasks is lost. So part of the input has to be read
// again, and each worker takes a share of that work. The result is still correct.
//
// ## 2 · Predict
//
// A worker has finished three map tasks and reported them to the master. While it is working on a reduce task, its power fails. Which
// message tells the master about the failure?

// %%
var question = "A worker loses power. Which message tells the master?";
predict(question, "", "Failed", "Started", "Done", "none")

// %%
var dead = job(Master::new, new Fault.Crash(seconds(12), null, 2));
var afterwards = dead.events().stream().filter(e -> e.kind() == distsys.trace.Kind.DELIVER && e.node().index() == 0 && e.from().index() == 2 && e.time() > 12_100_000_000L).toList();

assert afterwards.isEmpty();
"messages from n2 that reach the master after the crash: " + afterwards.size()

// %%
reveal(question, "none")

// %% [markdown]
// A worker that has crashed cannot report its own crash. So each worker sends a **heartbeat** every five seconds, and the master notices
// when the heartbeats stop.
//
// ## 3 · The messages
//
// | from | message | meaning |
// |---|---|---|
// | user | `Submit(maps, parts)` | do this job. Map tasks are numbered from 0 to `maps - 1`, parts from 0 to `parts - 1` |
// | worker | `Started()` | I am running and hold no data. A worker also sends this after a crash |
// | worker | `Alive()` | the heartbeat, every five seconds |
// | worker | `Done(task)` | this task is done |
// | worker | `Failed(task)` | I gave up on this reduce task: a worker that holds some of its input did not answer for 30 seconds, or has lost its data |
//
// | to | you send | effect |
// |---|---|---|
// | worker | `new MapTask(number, parts)` | the worker maps this piece of the input, and keeps the output on its own disk |
// | worker | `new ReduceTask(part, sources, file)` | the worker reduces this part. `sources`, a `Map<Integer, NodeId>`, must list *every* map task and the worker that did it. The reducing worker appends its result to the shared file named `file`, in two steps |
// | user | `new Rename(file, "out-" + part)` | this file is the result for this part. Renaming is atomic |
// | user | `new Finished()` | all parts are complete |
//
// ## 4 · Your turn: the master (60 min)
//
// The check has five steps. No step depends on a later one, so work through them in order.
//
// 1. **One worker.** Give the worker one task after another: first all map tasks, then the reduce tasks. Then send `Finished`.
// 2. **Several workers.** No worker should be idle while there is a task for it, and no task should be handed out twice.
// 3. **Crashes.** A worker that has been silent for 20 seconds is considered dead: it has crashed, or its network cable is unplugged and
//    its messages are being lost. Any work that is lost must be done again. A dead worker that sends `Started` or `Alive` counts as alive
//    again and is given new tasks. All workers may be dead for a while; at least one comes back.
// 4. **Complete files.** Whenever a reader looks at `out-0`, it must see either the complete file or no file at all.
// 5. **A slow worker.** A task that has been running for a minute is given to one more worker, as soon as one is free. In this case the
//    task may be done twice.
//
// `after(seconds(20), new Silent(worker))` sets a timer; when it expires, its message arrives in `receive` like any other. If you call
// `after` again with an equal message, the timer restarts.
//
// **Before you write,** try to answer these questions.
//
// 1. When is `next()` allowed to return a reduce task? (The fields and methods below are only a suggestion; change them as you like.)
// 2. A worker dies. Which of its tasks are done again: the one it was working on, finished map tasks, finished reduce tasks?
// 3. Two workers do the same reduce task. How do you make sure that the result contains that task's output only once?

// %%
class MyMaster extends Node<Object> {
    record Silent(NodeId worker) {}                                         // your timers are records of yours
    record Late(NodeId worker) {}

    NodeId user;
    int maps, parts, files;
    final TreeSet<NodeId> free = new TreeSet<>();                           // workers that have nothing to do
    final Map<NodeId, Task> busy = new TreeMap<>();                         // by worker: what it does
    final Set<NodeId> late = new TreeSet<>();                               // those of the busy whose task takes long
    final Map<Integer, NodeId> mapped = new TreeMap<>();                    // by finished map task: who has what came of it
    final Set<Integer> reduced = new TreeSet<>();                           // parts of which the result is there

    @Override protected void receive(NodeId from, Object message) {
        // BEGIN SOLUTION
        switch (message) {
            case Submit(int maps, int parts) -> {
                user = from;
                this.maps = maps;
                this.parts = parts;
            }
            case Started() -> {
                lost(from);                                                 // it may have been here before
                free.add(from);
                after(seconds(20), new Silent(from));
            }
            case Alive() -> {
                if (!busy.containsKey(from)) free.add(from);                // perhaps it was considered dead, and is back
                after(seconds(20), new Silent(from));
            }
            case Silent(NodeId worker) -> lost(worker);
            case Late(NodeId worker) -> late.add(worker);
            case Failed(Task task) -> done(from);
            case Done(MapTask task) -> {
                done(from);
                mapped.putIfAbsent(task.number(), from);
            }
            case Done(ReduceTask task) -> {
                done(from);
                if (reduced.add(task.part())) {                             // of two that did it the first one counts
                    send(user, new Rename(task.file(), "out-" + task.part()));
                    if (reduced.size() == parts) send(user, new Finished());
                }
            }
            default -> { }
        }
        // Whatever has happened: somebody may be free now, or something to be done.
        while (reduced.size() < parts && !free.isEmpty() && next() instanceof Task task) {
            NodeId worker = free.pollFirst();
            busy.put(worker, task);
            send(worker, task);
            after(seconds(60), new Late(worker));
        }
        // END SOLUTION
    }

    /** This worker no longer does what it did, and is free. */
    void done(NodeId worker) {
        // BEGIN SOLUTION
        busy.remove(worker);
        late.remove(worker);
        cancel(new Late(worker));
        free.add(worker);
        // END SOLUTION
    }

    /** This worker is dead. */
    void lost(NodeId worker) {
        // BEGIN SOLUTION
        done(worker);
        free.remove(worker);
        mapped.values().removeIf(worker::equals);                           // that was on its disk
        // END SOLUTION
    }

    /** Something that a free worker can do now; null if there is nothing. */
    Task next() {
        // BEGIN SOLUTION
        var taken = new TreeSet<String>();
        busy.forEach((worker, task) -> {
            if (late.contains(worker)) return;                              // somebody else may try, too
            taken.add(switch (task) {
                case MapTask map -> "map " + map.number();
                case ReduceTask reduce -> "reduce " + reduce.part();
            });
        });
        for (int map = 0; map < maps; map++) {
            if (!mapped.containsKey(map) && !taken.contains("map " + map)) return new MapTask(map, parts);
        }
        if (mapped.size() < maps) return null;
        for (int part = 0; part < parts; part++) {
            // Its own file, also if the same worker tries again.
            if (!reduced.contains(part) && !taken.contains("reduce " + part)) return new ReduceTask(part, mapped, "file-" + files++);
        }
        return null;
        // END SOLUTION
    }
}

// %%
grade("22-master", MyMaster.class)

// %% [markdown]
// `job(MyMaster::new).busy()` shows what the workers do under your master. Add a crash and a straggler to the call, as in section 1.
//
// <details><summary>Our answers to the three questions</summary>
//
// 1. When `mapped` has a worker for every map task. A crash can make this condition false again.
// 2. The task it was working on, and its finished map tasks, because their output was on its disk. Finished reduce tasks are not repeated,
//    because their output is in shared files.
// 3. Each worker writes to a file of its own, and the master renames only the file of the worker that finishes first.
// </details>

// %%
var onePart = cluster(1, Master::new).with(1, () -> new UserProgram(2, 1)).with(2, () -> new Worker<>(new Sort(), Sort.input(2)))
        .names("master", "user", "w1", "w2").fifo().run(seconds(80));
boolean isRight(Run<?> r) { return UserProgram.in(r.nodes()).result().equals(Sequential.run(new Sort(), Sort.input(2), 1)); }
onePart.touch().title("Can you make both workers write the whole result, without crashing either?").hide("Alive", "Tick", "Silent")
        .measure("halves written", r -> r.sent("Write")).check("the result is right", r -> isRight(r))

// %% jupyter={"source_hidden": true}
// Spoiler: this cell checks the answer.
var paused = onePart.pausing("w1", seconds(8), seconds(38));
assert onePart.sent("Write") == 2 && paused.sent("Write") == 4 && paused.sent("Rename") == 1 && isRight(paused);

// %% [markdown]
// <details><summary>Answer</summary>
//
// Pause w1 at 8 s for 30 s. The library's master declares it dead and gives its tasks to w2, but w1 wakes up and finishes, too. Only one
// of the two files is renamed, so the result is right.
//
// </details>

// %% [markdown]
// ## How hard is the exercise?
//
// Our solution has about 80 lines, half of them bookkeeping for the five steps. We have not yet timed any learners, so 60 minutes is only
// an estimate. Steps 1 and 2 need little more than a list and a loop. Most of the time goes into step 3, because after a crash even a task
// that was reported as done may have to be done again. Once step 3 is right, steps 4 and 5 take three lines each.
//
// ## Losing a worker in Spark
//
// Spark is a widely used system that also runs jobs of this kind. Its *driver* hands out the tasks; its workers start **executors**, the
// processes that run the tasks. The next cells start Spark with two workers on your machine and have it count words. As soon as worker n2
// has finished a map task, its executor is killed. Which tasks would your master do again?
//
// This takes about a minute. The first run also downloads Spark (100 MB). If Spark is not available, the cells say so, and you can skip them.

// %%
class Count implements Job<Integer> {
    public List<Pair<Integer>> map(String name, String text) { return Arrays.stream(text.split(" ")).map(word -> new Pair<>(word, 1)).toList(); }

    public List<Integer> reduce(String word, List<Integer> ones) { return List.of(ones.size()); }
}
var texts = List.of(new Split("a", "to be or not to be"), new Split("b", "that is the question"), new Split("c", "to do is to be"), new Split("d", "do be do be do"));

Sequential.run(new Count(), texts, 2)

// %% tags=["live"]
var spark = distsys.wild.Spark.of(2);
var counted = spark.kill("n2").run(new Count(), texts, 2);
counted

// %% tags=["live"]
counted.comparedWith(Sequential.run(new Count(), texts, 2))

// %% [markdown]
// Look for `Resubmitted ShuffleMapTask` in the output. That map task had already *finished*, but its output was on the disk of n2's
// executor, and the reduce tasks had not fetched it yet. So Spark does the task again, as your master does in step 3. The task that n2 was
// working on is lost as well.
//
// ### Running a sweep over seeds on Spark
//
// Simulating one seed is like a map task: it does not depend on the other seeds, and it can safely be done twice. So a *sweep*, which runs
// the same simulation with many seeds, can run on Spark. The executors receive the classes, lambdas and variables that you have defined in
// the notebook. In run number *s* below, a worker crashes permanently after *s* × 100 ms.

// %%
var expected = Sequential.run(new Sort(), Sort.input(9), 3);
var crashes = cluster(1, Master::new).with(1, () -> new UserProgram(9, 3)).with(3, () -> new Worker<>(new Sort(), Sort.input(9))).fifo()
        .faults(seed -> List.of(new Fault.Crash(ms(100 * seed), null, 2))).until(seconds(300)).seeds(1, 600);

crashes.count("right results", run -> UserProgram.in(run.nodes()).result().equals(expected))

// %% tags=["live"]
crashes.onSpark(spark.address()).count("right results", run -> UserProgram.in(run.nodes()).result().equals(expected))

// %% [markdown]
// The counts are equal, because a seed gives the same run everywhere. On a single machine, Spark is slower than running the sweep in the
// notebook: it takes seconds to start, and it has no extra cores to use.
//
// ## The reading
//
// For years, MIT's course on distributed systems has opened with this lab, in Go:
// [*Lab 1: MapReduce*](http://css.csail.mit.edu/6.824/2014/labs/lab-1.html). In the 2014 version, as here, the workers are provided, and
// you write a master that hands out tasks and handles workers that fail.
//
// ## Six questions
//
// 1. All map tasks are done, and two reduce tasks are left. A worker that did three of the map tasks dies. Which tasks does your master
//    hand out next?
// 2. The same worker dies, but this time all reduce tasks are done as well. Which tasks does your master hand out?
// 3. A worker's network cable is unplugged for a minute. Then the worker reconnects and sends `Done`. Does that do any harm?
// 4. Why must two workers never write to the same file, even though both write the same data?
// 5. What would be lost if the master crashed? What would it have to write to its disk so that another master could continue?
// 6. Why wait a minute before giving a task to a second worker? Why not give every task to two workers from the start?
//
// <details><summary>Short answers</summary>
//
// 1. The three map tasks; the reduce tasks need them. · 2. None: the results are in shared files. · 3. No: the worker's result is correct,
//    whether or not another worker has done the same task. But the `Done` may have been lost while the cable was unplugged. The worker,
//    which has been declared dead, then sends only `Alive`. Unless the master then considers it alive again, the worker never gets another
//    task. · 4. Both append to the file, so it would contain every record twice. · 5. The whole job. The master would have to record which
//    tasks are done, by which worker, and in which file. · 6. Every task would be done twice, and with the same number of machines the job
//    would take twice as long.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | master | the single node that coordinates the others: it hands out the tasks of a job, or keeps track of the chunks of files |
// | executor | in Spark, a process that a worker starts to run the tasks of one program |
//
// ## Further
//
// - The library's master sends `new Copy(part, sources)` to workers that will reduce a part, while map tasks are still running. Those
//   workers then fetch whatever map output is already available. Add this to your master: how much sooner does `job(MyMaster::new)` end?
// - Let the master crash and restart, too. Anything that it has written to `disk()` and synced survives the crash. The next heartbeats tell
//   the restarted master which workers are alive.
