// %% [markdown] tags=["edition:6"]
// # 22 · Lab: the master of MapReduce
//
// **How does a job outlive the workers that run it?**
//
// Every system that spreads a job over many machines needs a *scheduler*, a node that hands out tasks and keeps going when machines crash,
// restart or slow down. In this lab you write one, the master of MapReduce, in five stages.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.MapReduceLabFigures.*;
import distsys.algo.mapreduce.*;
import distsys.algo.mapreduce.Protocol.*;
import distsys.run.Fault;

lesson("22-lab-mapreduce")

// %% tags=["recorded"]
// Recorded: the finished master, when w1 crashes at 22 s
var survived = job(MyMaster::new, crash(w1, 22));
assert isRight(survived, 6) && survived.sent("MapTask") == 8 && survived.sent("ReduceTask") == 4 : outcome(survived);
assert survived.trace().ofKind(Kind.FIRE).stream().anyMatch(e -> e.type().equals("Silent") && e.time() / 1_000_000_000 == 40);
lanes(survived).title("w1 crashes during one task, and three tasks are redone")
        .mark(e -> e.kind() == Kind.FIRE && e.type().equals("Silent"), "The master declares w1 dead")

// %% [markdown]
// Here is our finished master at work, with three workers. Each bar is one *execution* of a task. When w1 crashes, it is running just one
// task, yet there are three green bars of repeated work, because the two map tasks that it had completed die with it. **Finished work can
// be lost**, and that is what makes this master harder than a to-do list.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 75–130 min |
// | **Needs** | [14](../1-the-problem/14-failure-modes.ipynb): detecting failures · [21](21-mapreduce.ipynb): map and reduce tasks |
// | **Goals** | assign work to machines that die, restart or slow down; make sure that repeating a task does not change the result |
// | **Assumptions** | messages keep their order on each link, and are lost only in a network partition · workers crash, restart without their data, or slow down · the master does not crash |
//
// ## 1 · A first master
//
// Recall from [lesson 21](21-mapreduce.ipynb) how data moves through a job. Each of the M map tasks leaves its output on its worker's own
// disk, as one *region* for each of the R parts of the result. The reduce task for a part then fetches its region from every map task, and
// writes one file to the shared file system.
//
// We provide the workers, and a node called `user`, which submits the job and also plays the shared file system. So all that a master has
// to do is decide who runs what, and when. The simplest way is to deal out the tasks in advance, like cards.

// %%
class SimpleMaster extends Node<Object> {
    NodeId user;
    int maps, parts;                                         // M and R
    Map<Integer, NodeId> mapped = new TreeMap<>();           // map task → its worker
    Set<Integer> reduced = new TreeSet<>();                  // completed parts

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Submit job -> {                             // the user's request
                user = from; maps = job.maps(); parts = job.parts();
                for (int m = 0; m < maps; m++) send(worker(m), new MapTask(m, parts));
            }
            case Done(MapTask task) -> {                     // a worker's report
                mapped.put(task.number(), from);
                if (mapped.size() < maps) return;  // RULE 1: wait for all map tasks
                for (int part = 0; part < parts; part++) startReduce(part, part);
            }
            case Done(ReduceTask task) -> {
                reduced.add(task.part());
                if (reduced.size() == parts) send(user, new Finished());
            }
            default -> {}
        }
    }
    void startReduce(int part, int n) {            // gives this part to worker(n)
        send(worker(n), new ReduceTask(part, mapped, "out-" + part));  // file to write
    }
    // members() lists all size() nodes: the master, the user, and then the workers.
    NodeId worker(int n) { return members().get(2 + n % (size() - 2)); }
}

// %% [markdown]
// Why does the line marked `RULE 1` wait? Any map task may have pairs for any part, so a reduce task that started sooner would miss
// records. Such a point, where one phase must end before the next can begin, is called a **barrier**.
//
// Dealing is fair if all workers are equally fast. Let's sort a small file with three workers, and make one of them slower.

// %%
var dealt = job(SimpleMaster::new, slow(w1, 0, 2.5));    // from 0 s, 2.5 times slower
picture(dealt)

// %% [markdown]
// Each worker is dealt two map tasks, and runs them side by side. Now look at the gap before the barrier opens: w2 and w3 have nothing to
// do, while w1 is still working through its share. They could have helped, but the master divided the work before it knew their speeds.
//
// So it should decide as late as it can: give a worker one task, and the next only when that one is done. Here is our solution doing that,
// with the same slow worker.

// %% tags=["recorded"]
// Recorded: tasks assigned on demand, with the same slow worker
var onDemand = job(MyMaster::new, slow(w1, 0, 2.5));
assert isRight(onDemand, 6) && end(onDemand).plusSeconds(10).compareTo(end(dealt)) < 0 : outcome(onDemand);
var mappers = onDemand.trace().ofKind(Kind.DELIVER).stream().filter(e -> e.type().equals("MapTask")).map(e -> e.node().name()).toList();
assert Collections.frequency(mappers, "w1") == 1 && Collections.frequency(mappers, "w2") == 3 : mappers;
lanes(onDemand).between(ms(0), end(dealt)).mark(e -> e.type().equals("ReduceTask"), "The barrier opens sooner")
        .title("With tasks on demand, the job takes " + end(onDemand).toSeconds() + " s instead of " + end(dealt).toSeconds() + " s")

// %% [markdown]
// This time w1 gets only one map task, and w2 takes three. The master never measured anything: a fast worker just comes back for more. That
// balances the load, as long as there are more tasks than workers.
//
// ### Your turn: the master
//
// In stage 1 nothing fails. Write `receive`, `done` and `next`, so that each worker has one task at a time, each task runs once, and no
// worker is idle while there is a task for it.
//
// Your master handles *every* message in two steps. **First, it records what it has learned.** For now, ignore all messages but these:
//
// | message | meaning | what to record |
// |---|---|---|
// | `Submit(maps, parts)` | The user wants a job done. Map tasks and parts are numbered from 0. | `user`, `maps` and `parts` |
// | `Started()` | A worker is ready. This may come before `Submit`, or in the middle of the job. | The worker is `free`. |
// | `Done(task)` | A worker has completed this `Task`, which is a `MapTask` or a `ReduceTask`. | Call `done`, which moves the worker from `busy` to `free`. Add the task to `mapped` or `reduced`. After the last part, send the user `new Finished()`. |
//
// **Second, it hands out tasks,** because any message may have freed a worker or made a task available. End `receive` with this loop, and
// don't skip it by returning early:
//
// ```java
// while (reduced.size() < parts && !free.isEmpty()) {
//     Task task = next();
//     if (task == null) break;
//     NodeId worker = free.pollFirst();      // takes a worker out of free
//     busy.put(worker, task);
//     send(worker, task);
// }
// ```
//
// Where does `next()` find a task? You could keep a queue, but every kind of failure would then have to put the right tasks back into it.
// It is easier to work out the answer on each call: a task is **waiting** if it is neither completed nor in `busy`. Later, to have a task
// done again, your master will only have to forget something. So `next()` returns:
//
// - a waiting map task, `new MapTask(number, parts)`, if there is one;
// - otherwise, once `mapped` has all the map tasks, a waiting reduce task, `new ReduceTask(part, mapped, "out-" + part)`, which keeps its
//   own copy of `mapped`;
// - otherwise `null`.
//
// Recognize a task by its `number()` or `part()`, since its other fields may differ between executions. In the grader's reports, n0 is your
// master, n1 is the user, and the other nodes are workers.

// %%
class MyMaster extends Node<Object> {
    record Silent(NodeId worker) {}                          // a timer, for stage 2
    record Late(NodeId worker) {}                            // a timer, for stage 5

    NodeId user;
    int maps, parts, files;                                  // files: for stage 3
    final TreeSet<NodeId> free = new TreeSet<>();            // workers without a task
    final Map<NodeId, Task> busy = new TreeMap<>();          // worker → its task
    final Set<NodeId> late = new TreeSet<>();                // for stage 5
    final Map<Integer, NodeId> mapped = new TreeMap<>();     // completed map → worker
    final Set<Integer> reduced = new TreeSet<>();            // completed parts

    @Override protected void receive(NodeId from, Object message) {
        // BEGIN SOLUTION
        switch (message) {
            case Submit(int maps, int parts) -> {
                user = from;
                this.maps = maps;
                this.parts = parts;
            }
            case Started() -> {
                lost(from);                                                 // it may have restarted
                free.add(from);
                after(seconds(20), new Silent(from));
            }
            case Alive() -> {
                if (!busy.containsKey(from)) free.add(from);                // perhaps it was considered dead, and is back
                after(seconds(20), new Silent(from));
            }
            // A crash sends no message, so silence is the only sign of it.
            case Silent(NodeId worker) -> lost(worker);
            // A slow worker may still finish first, so it stays busy.
            case Late(NodeId worker) -> late.add(worker);
            // The sender is healthy. Once out of busy, its task is waiting again.
            case Failed(Task task) -> done(from);
            case Done(MapTask task) -> {
                done(from);
                // The output stays on the worker's disk, so remember who has it.
                mapped.putIfAbsent(task.number(), from);
            }
            case Done(ReduceTask task) -> {
                done(from);
                if (reduced.add(task.part())) {                             // the first result counts
                    // A rename is atomic, so no reader sees half a file.
                    send(user, new Rename(task.file(), "out-" + task.part()));
                    if (reduced.size() == parts) send(user, new Finished());
                }
            }
            default -> { }
        }
        // A report shows that the worker is alive, even one that was considered dead.
        if (message instanceof Done || message instanceof Failed) after(seconds(20), new Silent(from));
        // Whatever has happened, a worker may be free now, or a task may be waiting.
        while (reduced.size() < parts && !free.isEmpty() && next() instanceof Task task) {
            NodeId worker = free.pollFirst();
            busy.put(worker, task);
            send(worker, task);
            after(seconds(60), new Late(worker));
        }
        // END SOLUTION
    }

    /** This worker's task has ended, so it is free. */
    void done(NodeId worker) {
        // BEGIN SOLUTION
        busy.remove(worker);
        // The minute belonged to the old task, and must not count for the next.
        late.remove(worker);
        cancel(new Late(worker));
        free.add(worker);
        // END SOLUTION
    }

    /** Stage 2: forgets a dead worker, and all that was lost with it. */
    void lost(NodeId worker) {
        // BEGIN SOLUTION
        // Completed reduce tasks stay completed: their files are in shared storage.
        done(worker);
        free.remove(worker);
        mapped.values().removeIf(worker::equals);                           // that was on its disk
        // END SOLUTION
    }

    /** A waiting task that can start now, or null if there is none. */
    Task next() {
        // BEGIN SOLUTION
        // A task is waiting unless it is completed or taken. So there is no queue to
        // keep up to date.
        var taken = new TreeSet<String>();
        busy.forEach((worker, task) -> {
            if (late.contains(worker)) return;                              // its task needs a backup
            taken.add(switch (task) {
                case MapTask map -> "map " + map.number();
                case ReduceTask reduce -> "reduce " + reduce.part();
            });
        });
        for (int map = 0; map < maps; map++) {
            if (!mapped.containsKey(map) && !taken.contains("map " + map)) return new MapTask(map, parts);
        }
        // A reduce task needs a region of every map task.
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
// After any stage, you can put `MyMaster::new` into one of the experiments, and see what your master does.
//
// ## 2 · A worker dies
//
// Before the master can repair anything, it has to learn that something is wrong. Workers have messages to say that they have `Started`,
// that a task is `Done`, and that a task has `Failed`. Suppose that a worker's power fails during a reduce task, and stays off.

// %%
var question = "A worker loses power. Which message tells the master?";
predict(question, "", "Failed", "Started", "Done", "none")

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from a run in which w1 crashes at 22 s
reveal(question, wordOfTheCrash(SimpleMaster::new))

// %% [markdown]
// A worker cannot report its own crash, so all that the master gets is silence.
//
// <!-- end of reveal -->
//
// The master therefore needs a timer. The obvious repair is a retry: if a reduce task is not done after a minute, the next worker gets it.
// Let's see whether that survives a crash of w1.

// %%
class Retrying extends SimpleMaster {
    record Overdue(int part, int n) {}                       // a timer

    @Override void startReduce(int part, int n) {
        super.startReduce(part, n);
        after(seconds(60), new Overdue(part, n));
    }
    @Override protected void receive(NodeId from, Object message) {
        super.receive(from, message);
        if (message instanceof Overdue(int part, int n) && !reduced.contains(part)) {
            startReduce(part, n + 1);                        // the next worker
        }
    }
}
var stuck = job(Retrying::new, crash(w1, 22));               // at 22 s, for good
picture(stuck)

// %% [markdown]
// The retry goes to w2, a perfectly healthy worker, and still it fails. Reduce task 0 needs a region from every map task, and those of map
// tasks 0 and 3 are on w1's disk. w2 waits 30 seconds for them, and then reports `Failed`. Every later retry has the same problem. So **the
// master must redo the completed map tasks of a dead worker**, as well as the task that it was running. Only completed reduce tasks are
// safe, because their output is in shared files.
//
// This means that it is not enough to notice a late *task*: the master must know which *worker* has died. As in
// [lesson 14](../1-the-problem/14-failure-modes.ipynb), each worker sends a regular heartbeat, and the master declares it dead after 20
// seconds of silence. That explains the pause in the opening picture. w1 sent its last heartbeat at 20 s and crashed at 22 s, so nothing
// was redone until 40 s. A shorter timeout would recover sooner, but it would more often mistake a delay for a crash, and throw away good
// work.
//
// ### Stage 2: dead workers
//
// Workers now crash and stay down, although not yet in the middle of writing a file. A live one sends `Alive()` every five seconds.
//
// - **Notice the silence.** On every message from a worker (`Started`, `Alive`, `Done` or `Failed`), call
//   `after(seconds(20), new Silent(from))`. Setting a timer with an equal message restarts it, so `Silent` arrives only after 20 seconds of
//   silence.
// - **Forget the worker** that `Silent` names, by calling `lost`. Remove it from `free` and `busy`, and remove all its entries from
//   `mapped` with `mapped.values().removeIf(…)`. Its tasks are then waiting, so your loop hands them out again. No new reduce task starts
//   until the map tasks are redone, but running ones carry on, because they may have their regions already.
// - **Handle `Failed(task)`.** Its sender is healthy, and just could not fetch a region. Free it, so that its task is waiting again.

// %%
grade("22-master", MyMaster.class)

// %% [markdown]
// ## 3 · Half a file
//
// Running a task again can do harm if the first execution has left something behind. A large file is not written in one step, and
// our workers append their result in two halves. Suppose that w1 almost grinds to a halt between the two, so that the retry goes to w2.
// Both are now writing `out-0`, and the last lane shows what a reader of that file would see.

// %%
var doubled = job(Retrying::new, slow(w1, 22, 100));     // from 22 s, 100 times slower
withOutputFile(doubled)

// %% [markdown]
// Two things go wrong. For a minute, the file holds half of the records, and a reader could take that for the result. Then w2 appends all
// the records, so the first half is there twice. The job reports success, and its result is wrong.
//
// Couldn't the master empty the file before the retry? That would not help, because w1 is still alive, and may append its second half at
// any moment. Since the master cannot stop the old execution, it has to keep it out of the way. So **every execution writes to a file of
// its own**, as in lesson 21, and the master publishes the first one to finish by renaming it to `out-0`. Renaming is atomic, so the whole
// result appears in one step. Whatever w1 writes later goes into a file that is never read.
//
// ### Stage 3: complete files
//
// A worker can now crash with its file half written. A reader of `out-0` must always see either the complete file or none.
//
// Give every `ReduceTask` a new file name, such as `"tmp-" + files++`. At the first `Done` for a part, send the user
// `new Rename(task.file(), "out-" + task.part())`. A later `Done` for that part only frees its worker. Send `Finished` after the last
// `Rename`.

// %%
grade("22-master", MyMaster.class)

// %% [markdown]
// ## 4 · Back from the dead
//
// So far, your master takes silence to mean death, and heartbeats to mean that all is well. Both can be wrong.
//
// Suppose that w1 crashes, and restarts two seconds later. Its heartbeats resume long before the timeout, so your master notices nothing,
// and keeps relying on a task and on map output that w1 has lost. The only clue is that w1 sends `Started` a second time.
//
// Or suppose that a network partition cuts w3 off from the master. w3 is healthy, but it is declared dead. If the master never took such
// workers back, it could run out of them. Here is how our solution handles both in one run.

// %% tags=["recorded"]
// Recorded: w1 restarts, and w3 is wrongly declared dead
var returned = job(MyMaster::new, restart(w1, 10), new Fault.Cut(seconds(3), seconds(28), List.of(0), List.of(w3), false));
assert isRight(returned, 6) && returned.sent("MapTask") == 9 : returned.sent("MapTask");
lanes(returned).bar("w3", seconds(3), seconds(28), "cut off from the master").tone("fault", "cut")
        .mark(e -> e.kind() == Kind.FIRE && e.type().equals("Silent"), "The master declares w3 dead")
        .title("w1 restarts and w3 is cut off, but both get tasks again")

// %% [markdown]
// Follow w1 first. When it restarts, the master forgets both its map tasks, and immediately puts it back to work. Now follow w3. It
// completes map task 1, but its `Done` and its heartbeats are lost, so at 20 s the master declares it dead and has that task redone. Once
// the partition has healed, a heartbeat brings w3 back in time for a reduce task.
//
// ### Stage 4: workers return
//
// Workers may now restart or be cut off, any number of times. All of them may be away for a while, but at least one comes back. Redo a
// completed map task only if its worker has restarted or timed out.
//
// | message | meaning | what the master does |
// |---|---|---|
// | `Started` from a known worker | It has restarted, without its task or its map output. | It forgets the worker, and then adds it to `free`. |
// | `Alive` from a forgotten worker | It was only cut off. | It adds the worker to `free`. A heartbeat from a *busy* worker must not free it. |
// | `Done` or `Failed` from a forgotten worker | It was cut off, and kept working. | It frees the worker, and accepts a result unless that task is already completed. |
//
// A worker that you took back may report its *old* task after you have given it a new one. You may free it as usual: the new task may then
// run twice, which stage 3 has made harmless.

// %%
grade("22-master", MyMaster.class)

// %% [markdown]
// ## 5 · A slow worker
//
// One kind of trouble still gets past your master. A straggler runs far more slowly than the others, but it keeps sending heartbeats, so it
// is never declared dead. Your master would wait for it just as long as our first one does:

// %%
var heldUp = job(SimpleMaster::new, slow(w1, 15, 10));   // from 15 s, 10 times slower
outcome(heldUp)

// %% [markdown]
// To notice a straggler, we need a second timer, which measures the age of the *task* instead of the silence of the *worker*. After a
// minute, another worker gets the same task as a backup. This is the retry that damaged the file in section 3, but now each execution has
// its own file. Here is our solution with the same straggler.

// %% tags=["recorded"]
// Recorded: a backup task overtakes the same straggler
var backedUp = job(MyMaster::new, slow(w1, 15, 10));
assert isRight(backedUp, 6) && backedUp.sent("ReduceTask") == 4 && end(backedUp).toSeconds() < 110 : outcome(backedUp);
for (var run : List.of(backedUp, job(MyMaster::new, slow(w1, 22, 100)))) {                  // section 3's stall, too
    assert isRight(run, 6) && run.sent("ReduceTask") == 4 && UserProgram.in(run.nodes()).versions().size() == 3 : outcome(run);
}
withOutputFile(backedUp).mark(e -> e.type().equals("Rename") && e.message().text("to").equals("out-0"), "w2’s file is renamed")
        .title("With a backup task, the job takes " + end(backedUp).toSeconds() + " s instead of " + end(heldUp).toSeconds() + " s")

// %% [markdown]
// w2 overtakes w1, and the job ends while w1 is still working. Compare the last lane with that in section 3: this time `out-0` goes from
// no file to the complete one in a single step.
//
// The one-minute rule is our own. Google's master instead backs up the tasks that are still running near the end of the job, when most
// workers are idle anyway.
//
// ### Stage 5: backup tasks
//
// A task that has run for 60 seconds should go to one more worker, as soon as one is free. Set a `Late` timer when you assign a task, and
// add the worker to `late` when it expires. In `next()`, a task whose workers are all late counts as waiting again. The worker that takes
// it is not late yet, so no third worker gets it for another minute.
//
// The straggler is not dead, so it stays busy and keeps its entries in `mapped`. When a worker is freed or forgotten, remove it from
// `late`, and stop its timer with `cancel(new Late(worker))`.

// %%
grade("22-master", MyMaster.class)

// %% tags=["check"]
{
    assert isRight(dealt, 6) && wordOfTheCrash(SimpleMaster::new).equals("none") : outcome(dealt);
    assert lanes(stuck).text().contains("lost map 0") && lanes(stuck).text().contains("lost map 3") : lanes(stuck).text();
    assert end(stuck) == null && stuck.sent("Failed") > 1 : outcome(stuck);
    var records = UserProgram.in(doubled.nodes()).result().getFirst();
    assert end(doubled) != null && new HashSet<>(records).size() < records.size() : outcome(doubled);
    assert isRight(heldUp, 6) && end(heldUp).toSeconds() > 160 : outcome(heldUp);
}

// %% tags=["check"] without="RULE 1"
{
    var early = job(SimpleMaster::new);
    assert end(early) != null && !isRight(early, 6) : outcome(early);
}

// %% [markdown]
// ## 6 · How it works
//
// Your five stages add up to just four rules:
//
// 1. After every message, give waiting tasks to free workers. Reduce tasks wait until all map tasks are completed, and each execution gets
//    a new file name.
// 2. At a map task's first `Done`, record where its output is. At a reduce task's first `Done`, rename its file. After the last part, send
//    `Finished`.
// 3. When a worker falls silent or restarts, forget its task and its map output. Take it back when you hear from it.
// 4. When a task fails or is a minute old, treat it as waiting again.
//
// Tests can try only some of the ways in which workers fail. Why should these rules work for all of them?
//
// ### Why the result is right
//
// We start with safety: whichever workers fail, no wrong result is published. As in lesson 21, we assume that `map` and `reduce` are
// deterministic, because otherwise two reduce tasks could read different executions of one map task, and lose or duplicate a record. Now
// follow one part of the result on its way to the user.
//
// 1. A reduce worker produces output only once it has one region from each map task. All executions of a map task produce the same regions,
//    so it does not matter which ones it fetched. Out-of-date locations can make it fail, but cannot make it wrong.
// 2. It writes to a file that no other execution uses, and sends `Done` only after the file system has confirmed the last write. So that
//    file is the correct part.
// 3. Only such files are renamed, and renaming is atomic. So each `out-` file is either absent, or complete and correct.
// 4. The master sends `Finished` after the last `Rename`. Both go to the user, which is never cut off, and messages keep their order. So
//    when `Finished` arrives, all R files exist.
//
// Notice that **no step assumes that a worker that was declared dead really is dead.** A wrong guess wastes work, but cannot damage the
// result.
//
// ### Why the job finishes
//
// Liveness needs more assumptions, because a job may never finish if its workers keep dying. So suppose that the faults eventually stop,
// with at least one worker up. Suppose too that every partition outlasts the master's timeout, so no lost message goes unnoticed.
//
// The master forgets every dead worker after 20 s, and every restarted one at its `Started`. From then on, `mapped` lists only output that
// really exists. Any unfinished task is either running or waiting, and waiting tasks go to free workers, so the map tasks complete and the
// barrier opens for good. A reduce task that was given old locations may still fail, but its next execution gets the right ones.
//
// ### What our model leaves out
//
// A real partition can be too brief for the timeout, and lose a message unnoticed. If that message was a task or a `Done`, a backup task
// makes up for it, provided that another worker is free. But if it was `Started`, our master never learns of the restart. To close that
// gap, every heartbeat could carry a number that changes with each restart.
//
// The master itself must not crash at all, because its state is only in memory. To resume after a crash, it would have to save the job,
// `mapped`, `reduced` and its file counter.
//
// ## What to remember
//
// 1. **Track where results are, not just that they exist.** Output on a worker's disk dies with that worker.
// 2. **Run at least once, publish once.** Private files and an atomic rename make it harmless to repeat a deterministic task that has no
//    side effects.
// 3. **Let timeouts affect only speed.** The master cannot know whether a worker is dead, so the result must not depend on its guess.
//
// Test yourself:
//
// 1. Why does the master time both each worker's silence and each task's age?
// 2. Why not name a reduce task's temporary file after just the task and its worker?
// 3. A job has R reduce tasks. What goes wrong if the master ends it after counting R reports that a reduce task is done?
// 4. A worker is free, and no task can be assigned right now. Can the master shut that worker down?
//
// <details><summary>Answers</summary>
//
// 1. Silence reveals a dead worker, whose map output is lost too. A task's age reveals a straggler, which is never silent.
// 2. A worker can write half of the file, restart, get the same task again, and append to what it wrote before.
// 3. A task and its backup may both report, so the job can end with an output file missing.
// 4. Not before the job ends. Its map output may still be needed, and the end of the map phase or a failure may release more tasks.
// </details>
//
// Under [Losing a worker in Spark](#Losing-a-worker-in-Spark), you can watch a real scheduler redo a finished map task just as yours does.

// %% [markdown]
// ## The reading
//
// For years, MIT's course on distributed systems has opened with this lab, in Go:
// [*Lab 1: MapReduce*](http://css.csail.mit.edu/6.824/2014/labs/lab-1.html). This is optional. In the 2014 version, as here, the workers
// are provided, and you write a master that hands out tasks and handles workers that fail. Look for two things:
//
// - How does its master learn that a worker has failed, and why may two workers then run the same task?
// - Which of the failures in your five stages does it leave out?

// %% [markdown]
// ## The next problem
//
// Your job survives the loss of any worker. But it works through whole files, and GFS is built for appending to them. What if we want to
// change just one record, and read it back a moment later? [Lesson 23](23-bigtable.ipynb) builds a database for that, on top of GFS.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### The messages of one job
//
// This diagram follows one map task and one reduce task under the finished master. In the paper, the master pings the workers, a worker
// renames its own file, and a reduce worker can fetch regions while other map tasks still run.

// %% jupyter={"source_hidden": true}
// Drawing: the architecture
messagesOfAJob()

// %% [markdown]
// Press **Play** for a small job without faults, and watch `mapped` fill up before the reduce task starts. The small dots are heartbeats.

// %%
var normal = sorting(SimpleMaster::new, 2, 1, 2).run();      // M, R, workers
normal.view().rows("mapped", "reduced").tiers("user", "master", "Worker")
        .routine("Alive", "Started").data("Pieces", "Write").timers("Overdue")
        .label("MapTask", "MapTask").label("Done", "Done")
        .request("Submit").until("ReduceTask").title("From Submit to the reduce phase")

// %% [markdown]
// ### A crash, by hand
//
// Here is a job with M = 2 and R = 1, by hand. Each row shows the state after the master has assigned what it can.
//
// | event | `mapped` | `busy` | `free` |
// |---|---|---|---|
// | the job is submitted, and both workers start | | w1: map 0, w2: map 1 | |
// | w1 reports map 0 | 0 at w1 | w2: map 1 | w1, held up by the barrier |
// | w2 reports map 1 | 0 at w1, 1 at w2 | w1: reduce 0 | w2 |
// | **w1 has been silent for 20 s** | 1 at w2 | w2: map 0 | |
// | w2 reports map 0 | 0 at w2, 1 at w2 | w2: reduce 0 | |
// | w2 reports reduce 0, and the job is finished | 0 at w2, 1 at w2 | | w2 |
//
// ### A master with threads
//
// Our master handles one message at a time, so it needs no locks. With a thread per worker, finding a task and marking it as taken must
// happen under one lock, or two workers could claim it. The same goes for recording a completion. But never hold that lock while waiting
// for a worker: one hung worker would stop all scheduling.
//
// ### A job that survives its workers
//
// The library's `Master` also lets a worker map while it reduces. Here w1 crashes and restarts two seconds later, and at the moment of the
// crash w2 becomes ten times slower. Move the slider: when do these faults cost the most?

// %%
knob("time of both faults (s)", 1, 30,
        at -> lanes(job(Master::new, restart(w1, at), slow(w2, at, 10)))).at(12)

// %% [markdown]
// ### Fool the master
//
// The library's master runs a job with two map tasks and one part. Click a worker's line to add a fault.

// %%
int splits = 2;
var onePart = sorting(Master::new, splits, 1, 2).run(seconds(80));
onePart.touch().hide("Alive", "Tick", "Silent", "Started", "Copy", "Stop")
        .title("Can you make two workers write the whole result, without a crash?")
        .measure("halves written", r -> r.sent("Write"))
        .check("the result is right", r -> isRight(r, splits))

// %% [markdown]
// <details><summary>Answer</summary>
//
// Pause w1 at 8 s for 30 s. The library's master declares it dead and gives its tasks to w2, but w1 wakes up and finishes, too. Only one
// of the two files is renamed, so the result is right.
// </details>
//
// ### Losing a worker in Spark
//
// Spark is a widely used system that also runs jobs of this kind. Its *driver* hands out the tasks; its workers start **executors**, the
// processes that run the tasks. The next cells start Spark with two workers on your machine and have it count words. As soon as worker n2
// has finished a map task, its executor is killed. Which tasks would your master do again?
//
// This takes about a minute. The first run also downloads Spark (100 MB). If Spark is not available, the cells say so and can be skipped.

// %%
class Count implements Job<Integer> {
    public List<Pair<Integer>> map(String name, String text) {
        return Stream.of(text.split(" ")).map(word -> new Pair<>(word, 1)).toList();
    }
    public List<Integer> reduce(String word, List<Integer> ones) {
        return List.of(ones.size());
    }
}
var texts = List.of(new Split("a", "to be or not to be"),
        new Split("b", "that is the question"), new Split("c", "to do is to be"),
        new Split("d", "do be do be do"));
Sequential.run(new Count(), texts, 2)                        // on one machine

// %% tags=["live"] sample="22-spark-kill"
var spark = distsys.wild.Spark.of(2);
var counted = spark.kill("n2").run(new Count(), texts, 2);
counted

// %% tags=["live"] sample="22-spark-result"
counted.comparedWith(Sequential.run(new Count(), texts, 2))

// %% [markdown]
// Look for `Resubmitted ShuffleMapTask` in the output. That map task had already *finished*, but its output was on the disk of n2's
// executor, and the reduce tasks had not fetched it yet. So Spark does the task again, as your master does in stage 2. The task that
// n2 was working on is lost as well.
//
// #### Running a sweep over seeds on Spark
//
// Simulating one seed is like a map task: it does not depend on the other seeds, and it can safely be done twice. So a *sweep*, which runs
// the same simulation with many seeds, can run on Spark. The executors receive the classes, lambdas and variables that you have defined in
// the notebook. In run number *s* below, w1 crashes permanently after *s* × 200 ms.

// %%
int mapTasks = 9, reduceTasks = 3;
var expected = Sequential.run(new Sort(), Sort.input(mapTasks), reduceTasks);
var crashes = cluster(1, Master::new)
        .with(1, () -> new UserProgram(mapTasks, reduceTasks))
        .with(3, () -> new Worker<>(new Sort(), Sort.input(mapTasks)))
        .fifo().until(seconds(300))
        .faults(seed -> List.of(new Fault.Crash(ms(200 * seed), null, w1)))
        .seeds(1, 150);
crashes.count("right results",
        run -> UserProgram.in(run.nodes()).result().equals(expected))

// %% tags=["live"] sample="22-spark-sweep"
crashes.onSpark(spark.address()).count("right results",
        run -> UserProgram.in(run.nodes()).result().equals(expected))

// %% tags=["check"]
{
    var paused = onePart.pausing("w1", seconds(8), seconds(38));
    assert onePart.sent("Write") == 2 && paused.sent("Write") == 4 : paused.sent("Write");
    assert paused.sent("Rename") == 1 && isRight(paused, 2) : paused.sent("Rename");
    assert !crashes.map(run -> isRight(run, 9)).contains(false) && !isRight(stuck, 6) : "a crash changes the result";
}

// %% [markdown]
// The counts are equal, because a seed gives the same run everywhere. On a single machine, Spark is slower than running the sweep in the
// notebook: it takes seconds to start, and it has no extra cores to use.
//
// ### Six questions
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
// 1. The three map tasks, because the remaining reduce tasks may need their output.
// 2. None: the results are in shared files.
// 3. No: the worker's result is correct, whether or not another worker has done the same task. But the `Done` may have been lost while the
//    cable was unplugged. The worker then sends only `Alive`, and the master must take it back, or it never gets another task.
// 4. Both append to the file, so it would contain records twice.
// 5. The whole job. The master would have to record which tasks are done, by which worker, and in which file.
// 6. Every task would be done twice, and with the same number of machines the job would take about twice as long.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | master | the single node that coordinates the others: it hands out the tasks of a job, or keeps track of the chunks of files |
// | executor | in Spark, a process that a worker starts to run the tasks of one program |
//
// ### Further
//
// - The library's master sends `new Copy(part, sources)` to workers that will reduce a part, while map tasks are still running. Those
//   workers then fetch whatever map output is already available. Add this to your master: how much sooner does `job(MyMaster::new)` end?
// - Let the master crash and restart, too. Anything that it has written to `disk()` and synced survives the crash. The next heartbeats tell
//   the restarted master which workers are alive.
