// %% [markdown] tags=["edition:6"]
// # 26 · Replication and failover
//
// **How can a backup take over without losing a write, even if the server that it replaces is still alive?**
//
// A server is easy to replace if its data is in a shared file system, where another can pick it up. But a typical database has one server
// that takes the writes, and others that keep their own copies, ready to take over when it dies. Making the copies is the easy part; the
// takeover is where writes get lost.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.FailoverFigures.*;
import distsys.algo.failover.*;
import distsys.figures.FenceGroups;
import distsys.run.Fault;
import distsys.stores.Store;
import distsys.stores.StoreTable;
import distsys.trace.MessageText;
import distsys.wild.Redis;
import distsys.wild.Wild;

lesson("26-replication-and-failover")

// %% jupyter={"source_hidden": true}
// Drawing: a failover that loses a write
lostInFailover()

// %% [markdown]
// Follow Ann's write B. She sends it to n1, the **primary**, which copies every write to the other two servers, its **backups**. Once a
// backup has B, n1 *acknowledges* the write: it promises Ann that B is safe.
//
// But a separate node, the *controller*, has heard nothing from n1 for a while. It concludes that n1 is dead, and *promotes* n2 to be the
// new primary. Such a takeover is called a **failover**, and this one erases B, although B was on two servers and neither crashed.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 35–60 min · the reading 10 min |
// | **Needs** | [13](../1-the-problem/13-rpc-and-threads.ipynb): retries · [14](../1-the-problem/14-failure-modes.ipynb): heartbeats and quorums |
// | **Goals** | keep copies identical with a log; explain how a failover loses writes; build a controller that loses none |
// | **Assumptions** | messages may be late or lost · one server at a time fails, but never the controller · timeouts may be wrong |
//
// ## 1 · How do the copies stay identical?
//
// Take an account with 100 euros, and two writes: "add 10" and "double it". A copy that applies them in this order has 220 euros, and one
// that swaps them has 210. So the copies, or *replicas*, need the same writes *in the same order*.
//
// As in Google's file system GFS ([lesson 20](20-google-file-system.ipynb)), we let one server choose the order. The primary appends each
// write to a list, its **log**, and ships the log to the backups, which apply the writes in that order. This is **primary-backup
// replication**, also known as *leader-follower* replication.
//
// Is the same log enough? Not if it says "add a random bonus", because each replica would draw a different number. So the primary has to
// draw the number, and log "add 7". Then every command is *deterministic*: from the same state, it always leads to the same new state. A
// program that works like this is a *state machine*, and replicas that start alike and apply the same log form a **replicated state
// machine**. They stay alike, whether they hold accounts, files or anything else.
//
// That leaves us just one job, which is to keep the logs equal, so our writes will simply be letters. One write takes four kinds of
// message. (You can ignore their `epoch` until section 3.)

// %%
interface WriteMessages {
    interface Stamped { int epoch(); }
    record Write(String value) {}                                  // from the client
    record Ship(int epoch, List<String> log) implements Stamped {} // to a backup
    record Have(int epoch, int length) implements Stamped {}       // "I stored it"
    record Done(String value) {}                                   // to the client
}

// %% [markdown]
// Ann sends a `Write` at each of the given times, first A, then B, and so on. She remembers which of them were acknowledged.

// %%
class Ann extends LetterWriter implements WriteMessages {
    List<String> acknowledged = new ArrayList<>();
    Ann(int... times) { super(times); }    // in ms
    @Override protected Object request(String letter) { return new Write(letter); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Done(String value)) acknowledged.add(value);
        else super.receive(from, msg);
    }
}

// %% [markdown]
// All three servers run the same class, and differ only in their `Role`. The method `receive` begins with the work of a backup, which
// stores the log that it is sent and replies `Have`. The rest is for the primary, which ships its whole log after each `Write`, and
// acknowledges the write as soon as a backup has it.

// %%
class LogServer extends Member implements WriteMessages {  // a Member knows the others
    Role role = id().index() == 1 ? Role.PRIMARY : Role.BACKUP;    // n1 is the primary
    int epoch = 1;                         // the highest that I have seen
    List<String> log = new ArrayList<>();  // the writes, in order
    int backedUpCount;                     // as primary: entries that a backup has
    int ackedCount;                        // as primary: entries already answered

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Ship copy) {    // an older, shorter copy may arrive late
            if (copy.log().size() > log.size()) log = new ArrayList<>(copy.log());
            send(from, new Have(copy.epoch(), copy.log().size()));
        }
        if (role != Role.PRIMARY) return;
        if (msg instanceof Write write) { log.add(write.value()); ship(); }
        if (msg instanceof Have h) backedUpCount = Math.max(backedUpCount, h.length());
        while (ackedCount < log.size()) {
            if (ackedCount >= backedUpCount) return;   // RULE 1: wait for a backup
            send(client(), new Done(log.get(ackedCount++)));
        }
    }
    void ship() { toOtherServers(new Ship(epoch, List.copyOf(log))); }
}

// %%
Cluster<Node<?>> oneWrite(Supplier<Member> server) {   // with an idle controller
    return fiveNodes(Member::new, server, () -> new Ann(0)).latency(constant(ms(10)));
}
// Ann sends one write; messages from n1 to n3 take 7 ms longer than the others
drawWrite(oneWrite(LogServer::new).fault(slowLink(ms(7))).run())

// %% [markdown]
// Look at the two `Have` replies. n1 tells Ann `Done` after the first, so the slower backup does not hold her up.
//
// ## 2 · When is a write safe?
//
// Ann still waits for a round trip from n1 to a backup, because of the line marked `RULE 1`. She would get her answer sooner without it, so
// is the wait worth it? Let's cut off both backups, and crash n1 soon after the write.

// %%
ruleSwitch(1, () -> oneWrite(LogServer::new)
        .partition(ms(0), ms(40), 2, 3).crash(1, ms(30)).run(ms(45)))
        .check("every acknowledged write is on a backup",
                run -> run.sent("Done") <= run.sent("Have"))   // counts messages
        .show(run -> drawWrite(run))

// %% [markdown]
// In both runs, the only copy of the write dies with n1. The difference is in what Ann believes. Without the rule, she has been told
// `Done`, so she will never send the write again. With it, she has been promised nothing, and can retry.
//
// So the more backups a primary waits for, the safer a write is, but the more easily it is held up. The three usual choices have names,
// which have nothing to do with lesson 14's timing models:
//
// | replication | the primary waits for | if the primary dies | if one backup is slow or down |
// |---|---|---|---|
// | **asynchronous** | no backup | acknowledged writes may exist nowhere else | writes continue |
// | **semi-synchronous** | any one backup | one backup has every acknowledged write, but we must find out which | writes continue |
// | **synchronous** | every backup | every backup has every acknowledged write | all writes wait |
//
// Asynchronous replication is the fastest, and a common default. Ours is semi-synchronous, so any one server can fail without taking an
// acknowledged write with it. But the other backup may be behind, by a delay called its **replication lag**. If Ann reads from that backup,
// she may not see her own write until it has caught up. And if we promote that backup, her write is in danger.
//
// ## 3 · Which primary should a backup obey?
//
// Suppose that n1 freezes for a minute, and the controller promotes n2. Then n1 wakes up and carries on, since it knows nothing of the
// failover. Now n3 receives logs from two primaries. How can it tell which one is out of date?
//
// We number the primaries. The time in which n1 is in charge is **epoch** 1, its successor's is epoch 2, and so on. Every message between
// servers carries an epoch. Once n3 has seen epoch 2, it adopts that number, and refuses anything from epoch 1. Its refusal carries the new
// epoch too, so n1 learns that it has been replaced, and *steps down* to become a backup.

// %%
interface FailoverMessages extends WriteMessages {
    record Beat() {}                                   // a heartbeat: "I am alive"
    record Promote(int epoch) implements Stamped {}    // "you are the primary"
    record Refused(int epoch) implements Stamped {}    // "your epoch is over"
    record Fence(int epoch) implements Stamped {}      // for section 5
    record Fenced(int end) {}                          // the reply: where my log ends
    record Timeout() {}                                // a timer
}

// %% [markdown]
// Our server now compares epochs before it does anything else. Notice also what a backup does when it first hears from a new primary: since
// the logs must be equal, it throws its own away.

// %%
class Replica extends LogServer implements FailoverMessages {
    int logEpoch = 1;                      // of the primary that my log came from

    @Override protected void start() { after(ms(50), new Timeout()); }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Stamped m) {
            if (m.epoch() < epoch) { refuse(from); return; }   // RULE 2: old epoch
            if (m.epoch() > epoch) { epoch = m.epoch(); role = Role.BACKUP; }
        }
        if (msg instanceof Promote) takeOver();
        if (msg instanceof Ship copy && copy.epoch() > logEpoch) {
            log.clear();                   // a new primary's log replaces mine
            logEpoch = copy.epoch();
        }
        if (msg instanceof Fence) send(from, new Fenced(log.size()));
        if (msg instanceof Timeout) {
            if (role == Role.PRIMARY) send(controller(), new Beat());
            after(ms(50), msg);
        }
        super.receive(from, msg);
    }
    void takeOver() {
        role = Role.PRIMARY;
        logEpoch = epoch;
        backedUpCount = 0;
        ackedCount = log.size();                       // answer only new writes
        ship();
    }
    void refuse(NodeId sender) { send(sender, new Refused(epoch)); }
}

// %% [markdown]
// Why can't a backup simply promote itself? Because it cannot tell a dead primary from a broken link, so we could end up with two
// primaries. So a single node chooses the primary, and here that is the controller. The simplest one waits until the primary's heartbeats
// stop, and then promotes the next server. `BaseController` does the waiting, and `Hasty` the choosing.

// %%
abstract class BaseController extends Member implements FailoverMessages {
    int timeout;                           // in ms
    boolean suspects;                      // that n1 is dead

    BaseController(int timeout) { this.timeout = timeout; }
    abstract void failOver();

    @Override protected void start() { after(ms(timeout), new Timeout()); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Beat && !suspects) start();     // restarts the timer
        if (msg instanceof Timeout) { suspects = true; failOver(); }
    }
    void promote(NodeId server, int epoch) {
        send(server, new Promote(epoch));
        send(client(), new NewPrimary(server));
    }
}

// %%
class Hasty extends BaseController {       // calls failOver after timeout ms of silence
    Hasty(int timeout) { super(timeout); }
    @Override void failOver() { promote(servers().get(1), 2); }    // n2, in epoch 2
}

// %%
Cluster<Node<?>> database(Supplier<BaseController> controller, int... times) {
    return fiveNodes(controller, Replica::new, () -> new Ann(times));
}
var usual = database(() -> new Hasty(300), 0, 450)     // Ann writes at 0 and 450 ms
        .latency(constant(ms(10))).crash(1, ms(70)).run(ms(600));
drawRoles(usual)

// %% [markdown]
// After 300 ms without a heartbeat, the controller promotes n2, and both of Ann's writes survive. But look at n3: it learns of epoch 2 only
// when n2 first ships its log. That small delay will matter.
//
// ### Your turn: the controller
//
// You will build a controller in three stages. Its three servers work much like our `Replica`, but send heartbeats even as backups.
// `servers()` lists them, and the first is the primary of epoch 1.
//
// **Stage 1** replaces a primary that has crashed. Write two methods:
//
// - `alive(server)` is called for each heartbeat. If it is the primary's, save the time, `now()`, in `heard`.
// - `look()` is called every 50 ms. If the primary has been silent for longer than `PATIENCE`, which is 300 ms, pick another server and the
//   next epoch, and call `promote(server, epoch)`. From then on watch that server, and count its silence from its promotion.
//
// Times are `Duration`s, so use `minus` and `compareTo`. Never replace a primary before `PATIENCE` has run out. Leave `fenced`,
// `fencing` and `ends` for stage 2.

// %%
class MyController extends Controller {
    NodeId primary = servers().getFirst();
    java.time.Duration heard = ms(0);   // when the primary's last heartbeat arrived
    int epoch = 1;
    boolean fencing;   // true until the new epoch has a primary
    final Map<NodeId, Integer> ends = new TreeMap<>();   // this epoch's replies

    @Override protected void alive(NodeId server) {
        // BEGIN SOLUTION
        // Backups send heartbeats too, but those say nothing about the primary.
        if (server.equals(primary)) heard = now();
        // END SOLUTION
    }

    @Override protected void look() {
        // BEGIN SOLUTION
        // One epoch per failover: a new one would make the replies in flight useless.
        if (!fencing) {
            if (now().minus(heard).compareTo(PATIENCE) <= 0) return;
            fencing = true;
            epoch++;
        }
        // Repeat the fences, since they or their replies may be lost. Go on even if
        // the primary returns: a fenced backup no longer accepts its writes.
        for (NodeId server : servers()) if (!server.equals(primary)) fence(server, epoch);
        // END SOLUTION
    }

    @Override protected void fenced(NodeId server, int of, int end) {
        // BEGIN SOLUTION
        // A late reply describes an old log, or would make us choose a second time.
        if (!fencing || of != epoch || server.equals(primary)) return;
        ends.put(server, end);
        // Either backup may be the only one with an acknowledged write.
        if (ends.size() < 2) return;
        // Every acknowledged write is in the more up-to-date of the two logs.
        primary = Collections.max(ends.entrySet(), Map.Entry.comparingByValue()).getKey();
        ends.clear();    // the logs will have grown by the next failover
        fencing = false;
        heard = now();   // the new primary gets a full timeout of its own
        promote(primary, epoch);
        // END SOLUTION
    }
}

// %%
grade("59-failover", MyController.class)

// %% [markdown]
// ## 4 · The old primary is still alive
//
// So far, the silent primary really was dead. But as [lesson 14](../1-the-problem/14-failure-modes.ipynb) showed, a crashed server, a slow
// server and a broken link all look the same from outside.
//
// This time n1 stays alive, and can still reach Ann and n3, but neither the controller nor n2. Ann writes A early on, and B just before
// `Hasty` times out. A write is *lost* if it was acknowledged, but the newest primary lacks it.

// %%
List<String> lost(List<Node<?>> nodes) {
    var newest = nodes.stream().map(node -> node instanceof Replica r ? r : null)
            .filter(r -> r != null && r.role == Replica.Role.PRIMARY)
            .max(Comparator.comparing(r -> r.epoch)).orElse(null);
    if (newest == null || !(nodes.getLast() instanceof Ann ann)) return List.of();
    return ann.acknowledged.stream().filter(w -> !newest.log.contains(w)).toList();
}

// %%
Run<Node<?>> cutOff(Supplier<BaseController> controller, int... times) {
    // for 2 s, cut n1 off from nodes 0 (the controller) and 2; false means both ways
    var cut = new Fault.Cut(ms(0), seconds(2), List.of(1), List.of(0, 2), false);
    return database(controller, times).fault(cut)
            .latency(constant(ms(10))).run(seconds(1));
}
var unfenced = cutOff(() -> new Hasty(300), 100, 295); // A at 100 ms, B at 295 ms
drawFailover(unfenced, lost(unfenced.nodes()))

// %% [markdown]
// Follow n3's log: it has A, then A and B, and a moment later nothing. Both writes are acknowledged and both are lost, but for different
// reasons.
//
// **A is lost because the controller chose a backup that was behind.** n2 never received A, so its log is empty, and that empty log
// replaces n3's.
//
// **B is lost because the old primary kept working.** When B reaches n3, n2 is already the primary. But n3 has not yet heard of epoch 2, so
// it helps n1 to acknowledge a write that n2 knows nothing about. Two servers are acting as the primary, which is called *split brain*.
//
// Promoting n3 would have saved this run, but a better choice does not cure split brain. If n1 could still reach n2, it would go on
// acknowledging writes that n3 never sees. We have to stop the old primary first.
//
// ## 5 · With the fence
//
// How do we stop a server that we cannot reach? We could give it a *lease*, a permission that expires, and wait until that has run out, as
// the file system of lesson 20 does. But that relies on clocks, and no write succeeds during the wait.
//
// There is a quicker way. By rule 1, n1 cannot acknowledge a write without help from n2 or n3, and we *can* reach those. So the controller
// tells both about epoch 2 before it promotes either. From then on, n1 can run for as long as it likes, but no backup will store its
// writes. Making a server harmless without its cooperation is called **fencing**, and we say that a backup is *fenced* once it has adopted
// the new epoch.
//
// Here is the whole failover:
//
// 1. The controller times out, picks the next epoch, and sends it to both backups in a `Fence` message.
// 2. Each backup adopts that epoch, so from now on it refuses the old primary. It replies `Fenced`, and says how up to date its log is.
// 3. The controller waits for **both** replies.
// 4. It promotes the backup with the **more up-to-date log**, which in the first failover is simply the longer one, and tells the clients.
// 5. The new primary ships its log, which replaces the logs of the others.
//
// Let's repeat the run with a controller that follows these steps.

// %% jupyter={"source_hidden": true}
// Helper: Supervisor, a controller that fences, for one failover. Spoiler: this is part of the exercise
class Supervisor extends BaseController {
    int replies, longest = -1;
    NodeId best;
    List<Integer> backups;                 // to be fenced
    Supervisor(int timeout) { this(timeout, List.of(2, 3)); }
    Supervisor(int timeout, List<Integer> backups) { super(timeout); this.backups = backups; }
    @Override void failOver() { for (int backup : backups) send(members().get(backup), new Fence(2)); }
    @Override protected void receive(NodeId from, Object msg) {
        if (!(msg instanceof Fenced(int length))) { super.receive(from, msg); return; }
        if (length > longest) { best = from; longest = length; }
        if (++replies == backups.size()) promote(best, 2);
    }
}

// %%
var fenced = cutOff(() -> new Supervisor(300), 100, 295);    // fences, then promotes
drawFailover(fenced, lost(fenced.nodes()))

// %% [markdown]
// Follow n3 again. This time the fence arrives before B, so n3 refuses n1, and Ann is never told that B is safe. And because n3 reports one
// entry and n2 none, it is n3 that is promoted, and passes A on to n2. Write B is gone, but no promise was broken.
//
// Couldn't n1 just check before each write that it is still the primary, or still holds a lease? No: it might pause between the check and
// the write, say for garbage collection, and wake up after the failover. The check belongs where the write *arrives*. A growing number that
// the receiver checks, like our epoch, is called a **fencing token**. It can protect any shared resource, such as a disk, from a former
// owner.
//
// In this optional puzzle, the controller chooses well, but there is no fence.

// %% tags=["recorded"]
// Level: The longer log
distsys.levels.Levels.named("the-longer-log")

// %% [markdown]
// ### How many must be fenced?
//
// Let's give n1 four backups, and have it wait for several of them. A `Replica` acknowledges a write at the first `Have`, so our
// subclass `Patient` ignores each `Have` until `needed` backups have sent the same one.

// %%
class Patient extends Replica {
    final int needed;                      // backups to wait for
    Map<Have, Integer> copies = new HashMap<>();   // how many have sent each reply
    Patient(int needed) { this.needed = needed; }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Have h && copies.merge(h, 1, Integer::sum) < needed) return;
        super.receive(from, msg);
    }
}

// %%
var howMany = "n1 acknowledges a write once two of its four backups have it. "
        + "How many backups must a failover fence?";
predict(howMany, "", "1", "2", "3", "4")

// %% [markdown]
// Ann writes A before the failover, and sends B to n1 afterwards. First get A to survive, and then see whether that is enough. What if n1
// waits for one backup, or for all four?

// %% jupyter={"source_hidden": true}
// Drawing: a failover among five servers, for any choice of backups to fence
new FenceGroups(Patient::new, Supervisor::new, Ann::new, nodes -> lost(nodes)).picture()

// %% [markdown]
// The fenced backups must overlap *every* group of backups that could acknowledge a write, like lesson 14's quorums.

// %% jupyter={"source_hidden": true}
// The answer: the smallest fence that loses no write
reveal(howMany, "" + new FenceGroups(Patient::new, Supervisor::new, Ann::new, nodes -> lost(nodes))
        .fewestToFence(2))

// %% [markdown]
// n1 needs two backups, so at most one of the four may stay unfenced, and 4 − 1 = 3. Two unfenced backups might be the only ones with A,
// and could go on to store B.
//
// <!-- end of reveal -->
//
// In general, if the primary waits for *w* of its *n* backups, at most *w* − 1 may stay unfenced, so **fence at least *n* − *w* + 1**.
//
// ### Why is no acknowledged write lost?
//
// Take any write that n1 acknowledges. Because of the overlap, a fenced backup has stored it. It must have done so *before* it was fenced,
// so the write is in the log that it reported. All these logs are copies of n1's, which only ever grows, so the longest contains the
// others, and that is the one that the controller chooses. The argument never mentions time, or whether n1 is really dead.
//
// ### Stage 2: fence first
//
// Back to three servers. Now the silent primary may be alive, and either backup may be behind. No acknowledged write may be lost.
//
// Instead of promoting, `look()` now begins a failover: it picks the next epoch, and calls `fence(server, epoch)` for the other two
// servers. Set `fencing`, so that the next `look()` does not begin another one. Fencing also stops a healthy primary, so don't send a fence
// until `PATIENCE` has run out.
//
// Each reply arrives as a call to `fenced(server, of, end)`: this server has accepted the fence of epoch `of`. A larger `end` means a more
// up-to-date log, which for now is a longer one. Collect the replies in `ends`. When you have both, promote the right server, reset
// `fencing` and `ends`, and watch the new primary as in stage 1.

// %%
grade("59-failover", MyController.class)

// %% [markdown]
// ## 6 · Does the longer log always win?
//
// Our argument assumed that both logs came from the same primary. In a second failover, that need not be true. Suppose that n1 is cut off
// in epoch 1, and keeps appending writes that it cannot acknowledge. Meanwhile its successor, n3, acknowledges D with n2's help. Now n3
// dies, and n1 is reachable again. Which server should take over?
//
// | candidate | its log | came from the primary of | acknowledged writes in it |
// |---|---|---|---|
// | n1 | `A B C` | epoch 1 | A |
// | n2 | `A D` | epoch 2 | A and D |
//
// Choosing the longer log would lose D. So **the log from the later epoch is more up to date**, and length only breaks a tie. This is safe
// because, as we have just shown, the primary of epoch 2 started with every write that was acknowledged in epoch 1. A log copied from it
// has all those writes too, and the same reasoning carries them on to epoch 3.
//
// That is why the exercise's `end` is really the log's epoch × 100,000 + its length, so that your controller can still just take the larger
// one.
//
// ### Stage 3: fail over again and again
//
// Now any primary may fail, and a fence or its reply may be lost or very late. So repeat the fence in every `look()` until both servers
// have replied. Count only the replies to the failover in progress, and choose only one primary per epoch. A failover must finish within a
// second once the other two servers can be reached. You may assume that `promote` arrives; a real controller would repeat that too.
//
// **Before you write any code**, try to answer these questions:
//
// - Both of the other servers must be fenced. What if one of them does not answer?
// - You have started fencing, and then you hear from the old primary again. Can you stop?
// - An answer for epoch 2 arrives while you are fencing for epoch 3. Can you count it?

// %%
grade("59-failover", MyController.class)

// %% [markdown]
// <details><summary>Our answers</summary>
//
// - Ask again, and wait: the old primary may be acknowledging writes with that server's help.
// - No: the fenced servers no longer obey it, so it may be unable to acknowledge any more writes.
// - No: the server may still obey the primary of epoch 2, and its log may have grown since.
// </details>
//
// ## 7 · What does the fence not do?
//
// The fence leaves four problems open.
//
// **Ann may not know what became of a write.** B survives if it reaches n3 just before the fence, and vanishes if it comes just after. If
// Ann gets no answer, she cannot tell which happened, so she retries. The servers therefore need the duplicate filter of
// [lesson 13](../1-the-problem/13-rpc-and-threads.ipynb), with the request ids in the log, so that the new primary knows them too.
//
// **Reads can be stale.** Suppose that Ann reads from n1 after the failover. No backup is involved, so none can object, and she gets old
// data. To prevent that, a primary can check before each answer that its epoch is still current, by asking as many backups as a write
// needs. It should also show only writes that a backup has, since the others may still vanish.
//
// **The timeout is still a guess.** A long one prolongs every real outage, and a short one replaces healthy primaries whenever they are
// slow.
//
// **The service can still stop.** If a backup is unreachable as well as the primary, the controller has to wait. And if the controller
// itself is down, there is no failover at all, which is why [lesson 44](../4-consensus/44-raft-election.ipynb) does without one.
//
// Our model also leaves out restarts. A server that forgot its epoch would obey the old primary again, so a real one must sync its epoch
// and its log to disk before it replies.
//
// ## What to remember
//
// 1. **The same log gives the same state.** The primary chooses the order, and every replica applies it.
// 2. **A write outlives its primary only if a backup has it.** Waiting for that costs a round trip.
// 3. **Fence, compare, then promote.** The timeout decides how quick a failover is; the fence decides whether it is correct.
//
// Test yourself:
//
// 1. A paused primary wakes up a minute after its backups were fenced and one was promoted. What happens to its next write, which needs a
//    backup to store it?
// 2. A primary has six backups, and acknowledges a write once two of them have it. How many backups must a failover fence?
// 3. Does fencing the backups prevent lost writes if replication is asynchronous?
// 4. In a failover, why can't the controller compare the backups' logs first, and fence them afterwards?
//
// <details><summary>Answers</summary>
//
// 1. The others refuse its old epoch, so the write is never acknowledged. The refusal makes it step down.
// 2. Five: 6 − 2 + 1. With two unfenced backups, the old primary could still acknowledge a write.
// 3. No. The old primary needs no backup's help to acknowledge a write.
// 4. In between, the old primary could get a write acknowledged through the backup that was not chosen.
// </details>
//
// [An optional reading](#The-reading) asks whose job failover should be.

// %% [markdown]
// ## The next problem
//
// There are three ways, then, to replace a silent server: wait for its lease to expire, as GFS does; run its tasks again, as Google's
// batch-processing system MapReduce does; or fence it. What does each way cost? [The unit's wrap-up](29u-wrap-up.ipynb) puts them side by
// side.
//
// Before that, you can go on call for a website with a replicated database, in the elective
// [incident 83](../7-incident-room/83-slow-pages.ipynb).
//
// The route `production` goes on with [lesson 44](../4-consensus/44-raft-election.ipynb), in which the servers choose the successor
// themselves.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Acknowledged, and gone
//
// Here are the logs of a run like the one in the opening picture. Move the slider back: B was on both n1 and n3 when n1 acknowledged it.

// %% jupyter={"source_hidden": true}
// Drawing: a failover that loses a write, on the library's servers
acknowledgedAndGone()

// %% [markdown]
// Discarding B does harm beyond the database, since what B created may be in an email or another store by now. In 2012, GitHub promoted a
// backup that lacked recent writes. It reused row numbers that another store still referred to, and some users saw other users' private
// data.
//
// Why doesn't the new primary just add the missing writes afterwards?
// The two primaries may have made conflicting decisions. If B created order number 17, n2 may already have given that number to another
// customer. So our servers simply discard such writes. In practice, someone has to recover them and settle the conflicts by hand.
//
// ### Would a test notice?
//
// We give `Hasty` a milder fault than in section 4, and break only the link between the controller and n1. Ann writes every 10 ms, and each
// message takes 1 to 10 ms.

// %%
long runsWithLoss(Supplier<BaseController> controller, int runs) {
    int[] times = IntStream.range(0, 20).map(i -> 200 + 10 * i).toArray();
    // for the first second, the controller (node 0) and n1 cannot reach each other
    var cut = new Fault.Cut(ms(0), seconds(1), List.of(0), List.of(1), false);
    return database(controller, times).fault(cut).withoutFields().until(ms(500))
            .seeds(1, runs).count("loss", run -> !lost(run.nodes()).isEmpty()).hits();
}
int runs = 100;
long hasty = runsWithLoss(() -> new Hasty(300), runs);
long fencing = runsWithLoss(() -> new Supervisor(300), runs);
System.out.println("Of " + runs + " runs, " + hasty + " lose an acknowledged write "
        + "without the fence, and " + fencing + " with it.");

// %% [markdown]
// About nine in ten hasty failovers go well here, which is how such a bug survives testing. To be lost, a write must arrive at just the
// wrong moment. It must reach n2 after the promotion, so that n2 rejects it. But it must reach n3 before n2's first message does, so that
// n3 still stores it and confirms it. That window lasts only a few milliseconds.
//
// ### Is every rule needed?
//
// Let the model checker test the argument of section 5. It tries every order of the messages of one write and one failover, with the
// timeout firing at any moment.

// %%
Exploration<Node<?>> search(Supplier<BaseController> controller) {
    return explore(1, controller).with(3, Replica::new).with(1, () -> new Ann(0))
            .names("controller", "n1", "n2", "n3", "Ann")
            .timeouts(1)                               // at most one timer fires
            .always("no acknowledged write is lost", s -> lost(s.nodes()).isEmpty());
}
var everyOrder = search(() -> new Supervisor(300));    // try Hasty
everyOrder.verdict(view -> labelled(view))             // the result, with our labels

// %% [markdown]
// Now break one thing at a time, and guess what will go wrong before you run the search again.
//
// - Comment out rule 1 in `LogServer` or rule 2 in `Replica`, and run that class's cell.
// - Run the next cell. Then use `new Skipping(3)`, a controller that does not wait for the second reply, or `new Skipping(4)`, which does
//   not compare the logs.

// %%
class Skipping extends Supervisor {        // leaves out step 3 or step 4
    final int step;
    Skipping(int step) {
        super(300);
        if (step != 3 && step != 4)
            throw new IllegalArgumentException("only step 3 or step 4 can be left out");
        this.step = step;
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (!(msg instanceof Fenced)) { super.receive(from, msg); return; }
        if (++replies == 1) best = from;   // whichever backup answers first
        if (replies == (step == 3 ? 1 : 2)) promote(best, 2);
    }
}

// %% [markdown]
// <details><summary>What goes wrong</summary>
//
// - **Rule 1.** This is asynchronous replication. n1 acknowledges a write that neither backup has, and the fence then keeps it from
//   reaching them.
// - **Rule 2.** Both backups report empty logs, and afterwards one of them helps n1 to acknowledge a write. Comparing logs is useless if
//   they can still change.
// - **Step 3.** The controller promotes one backup, while the other, which it has not heard from, helps n1 to acknowledge a write.
// - **Step 4.** The controller promotes the backup that answers first, although only the other one has the write.
// </details>

// %% [markdown]
// ### Two failovers in a row
//
// Our `Replica` reports only the length of its log, which is enough for one failover. Here is a recording of our solution to the exercise,
// whose servers report the log's epoch too. For a while, n1 and n2 both believe that they are the primary, but no backup obeys n1. Later n1
// rejoins as a backup and copies n2's log, so it can take over when n2 crashes.

// %% tags=["recorded"]
// Recorded: two failovers, the first of which has to repeat a lost fence
var twice = cluster(1, MyController::new).with(3, Server::new).with(1, () -> new Customer(ms(50)))
        .names("controller", "n1", "n2", "n3", "Ann").latency(constant(ms(20))).partition(ms(40), ms(560), 1)
        .fault(new Fault.Cut(ms(345), ms(380), List.of(0), List.of(3), true)).crash(2, ms(680)).run(ms(1300));
assert twice.node(1) instanceof Server last && last.isPrimary() && last.epoch() == 3 && twice.sent("Fence") == 6
        && last.log().containsAll(((Customer) twice.node(4)).confirmed());
twice.timeline().states("{primary?primary:backup} {followed?in} epoch {epoch}").rows("controller", "n1", "n2", "n3")
        .tone("work", "primary").tone("down", "backup")
        .message("Fence", "fence {epoch}").message("Promote", "promote").between(ms(150), ms(1300))
        .title("Two servers may both think they are the primary, but never in the same epoch")
        .subtitle("n1 is cut off until 560 ms; the first fence to n3 is lost; n2 crashes at 680 ms")

// %% [markdown]
// ### Electing a primary
//
// Overlapping quorums let the servers **elect** a primary without a controller. A candidate picks the next epoch and needs the votes of a
// majority, and each server votes at most once per epoch. Any two majorities share a server, so an epoch has at most one winner. The old
// primary may not have heard of the election, and may still act as the primary of *its* epoch. But it needs a majority to acknowledge a
// write, and every majority includes a voter, which now rejects it. The votes are the fence. To protect acknowledged writes, a server
// also refuses its vote to a candidate whose log is behind its own. Section 6 says what "behind" means.
//
// ### Couldn't the old primary stop on its own?
//
// We could give n1 a lease, as in lesson 20, and promote a successor only after it has expired. But n1 might check its lease and then
// pause, for example for garbage collection:

// %% jupyter={"source_hidden": true}
// Drawing: a lease, a pause and a fencing token
leaseAndPause()

// %% [markdown]
// n1 wakes up and sends B, although its lease has expired. A delayed message or a slow clock has the same effect. That is why the check
// belongs where the write *arrives*: B carries epoch 1, and n3 has seen epoch 2. The epoch is the fencing
// token. The receiver must check the token and store the write in one atomic step. Otherwise it could pass the check, answer a `Fence`,
// and only then store the write, which would be missing from its report.
//
// A fence stops only a server that is honest but out of date. One that makes up a higher epoch, or confirms a write that it never stored,
// defeats it. Those are the *Byzantine* faults of lesson 17.
//
// ### Choosing the timeout
//
// The fence makes failover safe. How quickly should it happen? Suppose that the primary fails once a month. An engineer on call needs half
// an hour to replace it, whereas a program needs ten seconds.

// %%
String availability(double outage) {               // in seconds, once a month
    return "available %.4f%% of the time, down for %.1f minutes a year"
            .formatted(100 * (1 - outage / (30 * 24 * 3600)), 12 * outage / 60);
}
System.out.println("person:  " + availability(30 * 60));
System.out.println("program: " + availability(10));

// %% [markdown]
// Six hours a year against two minutes is a strong case for automatic failover. Some teams still choose manual failover, especially with
// asynchronous replication, where a needless failover can lose writes. Our fence makes a wrong suspicion safe, so why not use a timeout of
// 100 ms instead of 300 ms? Heartbeats are sent every 50 ms. Let a message take 31 ms on average, but occasionally much longer.

// %%
var question = "No server ever fails. With a timeout of 100 ms, how often does "
        + "the controller appoint a new primary within an hour?";
predict(question, "", "never", "about 10 times", "a few hundred times")

// %% [markdown]
// #### Measure it
//
// `Supervisor` fails over only once, so **the next chart uses the library's classes instead of ours**: the controller `Watchman`, which can
// fail over repeatedly, and `Server`, which follows the same rules as our `Replica`. `Watchman` checks every 50 ms whether the primary has
// been silent for longer than the timeout.
//
// <!-- reveal -->

// %%
int minutes = 4;                       // one run for each
double needless(int timeout) {         // failovers per hour
    return cluster(1, () -> new Watchman(ms(timeout))).with(3, Server::new)
            .latency(exponential(ms(1), ms(30))).withoutFields().until(seconds(60))
            .seeds(1, minutes).map(run -> ((Watchman) run.node(0)).changes())
            .stream().mapToDouble(changes -> changes).sum() * 60 / minutes;
}
needlessChart(timeout -> needless(timeout), 100, 125, 150, 200, 300)   // in ms
        .subtitle("no server fails; estimated from " + minutes + " minutes per timeout")

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from the measurement for 100 ms
reveal(question, howOften(needless(100)))

// %% [markdown]
// With 100 ms, a couple of slow heartbeats are enough to depose a healthy primary. Longer timeouts make that rare, though never impossible:
// a zero in this chart means only that it did not happen in four minutes.
//
// Each needless failover is safe, but it interrupts the service. Worse, if the servers are slow because they are overloaded, a failover
// gives them even more to do, which can trigger the next one. This is called **flapping**. A controller must at least give each new primary
// a full timeout of its own.
//
// So why not choose a very long timeout? We pay for that when n1 really crashes. This chart uses our `Supervisor` and `Replica` again:

// %%
int messageMs = 4, crashAt = 75;       // n1 crashes, then Ann writes every 10 ms
Cluster<Node<?>> crashing(int timeout) {
    int[] times = IntStream.range(0, timeout / 10 + 12)
            .map(i -> crashAt + 5 + 10 * i).toArray();
    return database(() -> new Supervisor(timeout), times)
            .latency(constant(ms(messageMs)))
            .crash(1, ms(crashAt)).withoutFields().until(ms(crashAt + timeout + 175));
}
double outage(int timeout) {           // ms from the crash to the next acknowledgement
    return crashing(timeout).seeds(1, 1)
            .timeUntil(ms(crashAt), nodes -> nodes.getLast() instanceof Ann ann
                    && !ann.acknowledged.isEmpty())[0];
}
outageChart(crashAt, messageMs, timeout -> crashing(timeout),
        timeout -> outage(timeout), 100, 200, 300, 400)                // in ms

// %% [markdown]
// The outage is roughly the timeout, since fencing and promoting take only a few messages. So choose a timeout above the longest silence
// that a healthy primary normally shows, including garbage collection and load peaks, but not far above it. **The timeout decides how
// available the service is; the fence decides whether it is correct.**

// %% [markdown]
// ### In real systems
//
// What does a production system need beyond our model?
//
// **The controller can fail too.** If we run three controllers, they must agree on which of them decides. That is a consensus problem,
// which lesson 44 solves with Raft. There the servers elect their primary, as described above, and an epoch is called a *term*.
//
// **There are other fences.** If the servers share a disk, the storage system can check the fencing token (lesson 49). Or the controller
// can cut the old primary's power, and promote only when that has been confirmed.
//
// **Clients must find the new primary.** Our controller simply tells Ann. In practice, the client library asks the servers which of them is
// the primary, or the client talks to a proxy or to any replica, which **forwards** its writes to the primary. A client with outdated
// information cannot do harm by writing, because the old primary cannot get the write acknowledged.
//
// **Only the new entries are shipped.** Our primary ships its whole log with every write. Real primaries, as in PostgreSQL and MySQL, ship
// only the entries that a backup lacks.
//
// **The names vary.** PostgreSQL says *synchronous* even if it waits for just one backup.
//
// **Check the defaults.** MySQL's semi-synchronous mode falls back to asynchronous replication if no replica answers within a timeout, 10 s
// by default. From then on our argument no longer applies, because the primary needs no backup's help. Redis replicates asynchronously by
// default, so an isolated primary keeps acknowledging writes. If Redis is installed on your machine, the next cell shows it losing one.

// %% tags=["live"] sample="26-redis"
var redis = Redis.of(2);
var real = Wild.start(redis);
System.out.println("add a book:         " + redis.set("n1", "cart", "book"));
real.run(ms(300)).cut("n2");
System.out.println("add a lamp:         " + redis.set("n1", "cart", "book, lamp"));
System.out.println("n2 becomes primary: " + redis.promote("n2"));
real.heal();
System.out.println("n1 follows n2:      " + redis.follow("n1", "n2"));
real.run(seconds(3));
System.out.println("the cart on n1:     " + redis.get("n1", "cart"));
real.stop();

// %% [markdown]
// The lamp was acknowledged while n2 was cut off, and disappeared when n1 became n2's backup. The manuals of Redis's own failover tools,
// Sentinel and Cluster, also say that acknowledged writes can be lost. A client can reduce the risk: after a write, `WAIT 1 100` blocks
// until one replica has the write, but for at most 100 ms, and returns the number of replicas that have it.
//
// ### The reading
//
// Ilya Volodarsky,
// [*Distributed Systems: Take Responsibility for
// Failover*](https://ivolo.me/distributed-systems-take-responsibility-for-failover/), 10 minutes. It argues that a data store
// which advertises high availability must handle failover itself, in its servers and in its client library, rather than leave the job to
// every application. It then ranks several stores by how well they do so. For MongoDB it describes a local process that finds the primary
// for the application. That is `mongos`, the router of a cluster whose data is split over several groups of replicas. With a single group
// there is no such process: the client library finds the primary itself.

// %% [markdown] tags=["written:59-reading"]
// **Read the post and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and three points yours should cover. Fill in yours first.</summary>
//
// **Claim.** A system that advertises high availability is responsible for failover, up to and including its client library; its users
// should not have to write their own. **Assumption.** Failures are frequent and similar enough to be handled by rules, and a replica is
// available to take over. **Evidence.** The author's experience with several data stores in production, not measurements.
// **What would break it.** A primary that only appears to have failed: after the failover there are two primaries, unless the old one is
// fenced.
//
// **Score yourself**, one point for each of these:
//
// 1. Failover belongs in the data store and its client library, not in every application.
// 2. Built-in failover saves the store's users work and reduces their downtime.
// 3. If a live primary is declared dead, automatic failover can leave two primaries.
// </details>

// %% [markdown]
// ### Eight questions
//
// 1. Why can't a controller simply ask the old primary to stop?
// 2. Suppose the primary acknowledges a write only when *both* other servers have it. How many servers must be fenced before a failover,
//    and what is the price?
// 3. A paused server wakes up after a minute and still acts as the primary. What happens to its next write?
// 4. Why does the epoch have to grow with each failover?
// 5. After a failover the old primary comes back. What happens to writes that it had accepted but not acknowledged?
// 6. How long should the controller's timeout be if servers pause for up to 400 ms for garbage collection?
// 7. A service is available 99.9% of the time. How many minutes a month is it down?
// 8. What is the difference between a fence and a lease?
//
// <details><summary>Short answers</summary>
//
// 1. The primary may not get the message, or may answer too late.
// 2. Only one, but then no write is acknowledged while any server is down.
// 3. The others reject it, because they are in a later epoch. From the rejection, the server learns that it is no longer the primary.
// 4. So that a server can tell which of two primaries is the newer, whatever the order in which their messages arrive.
// 5. They survive if the promoted backup stored them before it was fenced, and are discarded otherwise. The client cannot know which.
// 6. More than 450 ms: the pause, plus the time between two heartbeats, plus a margin for the network.
// 7. About 43 minutes.
// 8. A fence is enforced by the servers that receive the requests. A lease expires on its own, and needs clocks.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | failover | handing the work of a server that is considered dead to another server |
// | state machine replication | every server applies the same commands in the same order, so all end in the same state |
// | semi-synchronous replication | the primary acknowledges a write once at least one backup has it, without waiting for the others |
// | fencing | making a server harmless before another server takes over its work, whether it is dead or not |
// | flapping | replacing the leader again and again, because slow leaders are mistaken for dead ones |
// | epoch (of a primary) | a number that grows with each failover, so that servers can tell the current primary from an earlier one |
// | split brain | two servers, or two parts of a system, each act as if they alone were in charge |
//
// ### Further
//
// - In `runsWithLoss`, pause n1 instead of cutting its link: `new Fault.Pause(ms(0), ms(400), 1)`. Why does `Hasty` lose nothing?
// - Suppose there are four backups, and a write is acknowledged when three of them have it. How many must be fenced?
// - `promote` is sent only once. What happens if that message is lost, and how would you fix it?
// - Use `MyController` instead of `Watchman` in `needless`. You will have to count its failovers; its timeout is always 300 ms.
//
// ### Appendix: one lost message
//
// Split brain is not the only danger with `Hasty`. In the next run n1 really does crash, just after it has acknowledged a write. Click a
// message to lose it.

// %%
var crashed = database(() -> new Hasty(60), 0)
        .latency(constant(ms(10))).crash(1, ms(45)).run(ms(95));
crashed.touch().hide("Timeout", "Beat", "NewPrimary").fields("log")
        .check("no acknowledged write is lost", run -> lost(run.nodes()).isEmpty())
        .title("Can one lost message make an acknowledged write disappear?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// Yes: the `Ship` from n1 to n2. Only n3 then has the write, but the controller promotes n2 without comparing the logs.
// </details>
//
// ### Appendix: more about replication
//
// **What is in the log?** Our entries are just letters. A database could log each SQL *statement*, but one that calls `RAND()` may give a
// different result on each replica. It could ship its *write-ahead log*, which records the bytes that changed on disk. That is exact, but
// all replicas must then use the same storage format, which makes upgrades hard. A *logical log* records the rows that changed and their
// new values, and avoids both problems. Many databases log the changed data in one of these ways, although it can take more space.
//
// **A failed server must be replaced.** After our failover only two servers are left, and one more failure would stop all writes. To add a
// backup while writes continue, copy a *snapshot* of the data as it was at a known position in the log. The new backup then fetches the
// entries after that position until it has caught up.
//
// **Backups often serve reads,** to take load off the primary. Replication lag then becomes visible (lesson 51 has more on these
// guarantees):
//
// | what Ann sees | the missing guarantee | a remedy |
// |---|---|---|
// | She posts a comment and reloads, but it is not there. | read your writes | Read from the primary, or from a backup that has reached the log position of her write. |
// | She sees Bob's comment and reloads, and it is gone: the second backup is further behind. | monotonic reads | Always read from the same backup. |
// | She sees an answer before its question, because the two are in different logs with different lags. | consistent prefix | Put related writes in the same log. |
//
// ### Appendix: stores side by side
//
// Primary-backup replication is one design among many. This table compares four stores from later in the course; each row names the
// lesson that explains its store. Each store has three servers in three regions, with a client in each region. For 400 ms of each run, one
// region is cut off. The first two results say how many of its client's requests are answered during that time, and the next two give
// latencies when nothing fails. Then come five consistency models for single reads and writes (lessons 50 and 51), and three for
// transactions (lessons 50b and 53); a dash means that the store has no transactions.

// %%
var stores = StoreTable.of(Store.RAFT, Store.SNAPSHOTS,
        Store.ORDERED, Store.LAST_WRITER);
stores

// %% [markdown]
// A ✗ is a proof: click it to see the operations that violate that model. A ✓ is not: it says only that eight runs satisfied the model.
// Nor does the number beside a ✗ tell you how common violations are, because three of the runs were chosen for their rare events.
//
// Compare three rows first. In the region that is cut off, *Raft* serves neither reads nor writes, *ordered writes* serves only reads, and
// *last writer wins* serves both. Each gain in availability costs a guarantee, and no store that answers during the partition is also
// linearizable. Transactions are a separate question: *snapshots* passes every check on single operations, yet is not serializable.
//
// Then look at the latencies. An operation that is answered during the partition never waits for another region, and takes about 2 ms.
// Every other operation pays for the distance even when nothing fails. *Try it:* `StoreTable.of()` compares all twelve stores, which takes
// longer.

// %% tags=["check"]
{
    Function<Run<Node<?>>, List<String>> acked = run -> ((Ann) run.node(4)).acknowledged;
    assert acked.apply(usual).equals(List.of("A", "B")) && lost(usual.nodes()).isEmpty() && usual.sent("Promote") == 1 : "the usual run";
    assert hasty > 5 && hasty < 15 && fencing == 0 : hasty + " and " + fencing;
    var fatal = crashed.trace().ofKind(Kind.SEND).stream().filter(e -> !lost(crashed.losing(e.seq()).nodes()).isEmpty())
            .map(e -> e.type() + " " + e.from() + " " + e.to()).toList();
    assert lost(crashed.nodes()).isEmpty() && fatal.equals(List.of("Ship n1 n2")) : fatal;

    assert acked.apply(fenced).equals(List.of("A")) && fenced.sent("Refused") == 1 : "the fence";
    assert fenced.node(3) instanceof Replica n3 && n3.role == Replica.Role.PRIMARY && n3.log.equals(List.of("A")) : "n3 takes over";
    assert ((Replica) fenced.node(2)).log.equals(List.of("A")) && ((Replica) fenced.node(1)).role == Replica.Role.BACKUP : "n1 and n2";
    var early = cutOff(() -> new Supervisor(300), 100, 285);
    assert acked.apply(early).equals(List.of("A", "B")) && lost(early.nodes()).isEmpty() : "B before the fence";
    assert early.trace().ofKind(Kind.DELIVER).stream().filter(e -> e.type().matches("Fence|Done")).map(e -> e.type()).toList()
            .equals(List.of("Done", "Fence", "Fence", "Done")) : "an acknowledgement after the fence";
    assert lost(cutOff(() -> new Hasty(300), 100, 295).nodes()).equals(List.of("A", "B")) : "section 4";
    var split = cutOff(() -> new Hasty(300), 100, 295);
    var arrivals = split.trace().ofKind(Kind.DELIVER).stream().filter(e -> e.type().matches("Promote|Ship"))
            .map(e -> inWords(e.message()) + " at " + e.node()).toList();
    assert arrivals.equals(List.of("Ship [A] at n3", "Promote at n2", "Ship [A, B] at n3", "Ship [] at n3")) : arrivals;
    assert ((Replica) split.node(3)).log.isEmpty() : "n3's log is erased";
    var swapped = database(() -> new Hasty(300) { @Override void failOver() { promote(servers().get(2), 2); } }, 100, 295)
            .fault(new Fault.Cut(ms(0), seconds(2), List.of(1), List.of(0, 2), false)).latency(constant(ms(10))).run(seconds(1));
    assert lost(swapped.nodes()).isEmpty() : "promoting n3 breaks no promise";
    var oneSlow = oneWrite(LogServer::new).fault(slowLink(ms(7))).run();
    assert oneSlow.events().stream().filter(e -> e.type().matches("Have|Done") && e.node().name().equals("n1")).map(e -> e.type()).toList()
            .equals(List.of("Have", "Done", "Have")) : "Done after the first Have";
    assert usual.trace().ofKind(Kind.DELIVER).stream().filter(e -> e.node().name().equals("n3")).map(e -> e.type() + " " + e.from())
            .toList().equals(List.of("Ship n1", "Ship n2", "Ship n2")) : "n3 learns of epoch 2 from n2";
    var opening = carelessFailover();
    assert opening.sent("Done") == 3 && ((Server) opening.node(3)).log().equals(List.of("A", "C")) : "the logs as blocks";
    assert everyOrder.isExhaustive() && everyOrder.holds("no acknowledged write is lost") : everyOrder;
    assert search(() -> new Hasty(300)).hasViolation() : "no fence";
    class Asynchronous extends Replica {               // behaves like Replica without rule 1
        @Override void ship() { backedUpCount = log.size(); super.ship(); }
    }
    assert explore(1, () -> new Supervisor(300)).with(3, Asynchronous::new).with(1, () -> new Ann(0)).timeouts(1)
            .always("nothing is lost", s -> lost(s.nodes()).isEmpty()).hasViolation() : "rule 1";
    for (int step : List.of(3, 4)) assert search(() -> new Skipping(step)).hasViolation() : step;
    assert database(() -> new Hasty(300), IntStream.range(20, 40).map(i -> 10 * i).toArray()).fault(new Fault.Pause(ms(0), ms(400), 1))
            .withoutFields().until(ms(500)).seeds(1, 20).count("loss", run -> !lost(run.nodes()).isEmpty()).hits() == 0 : "a pause";

    assert availability(1800).matches(".*99.93.* 360.0 minutes.*") && availability(10).matches(".*99.9996.* 2.0 minutes.*") : "a year";
    double perHour = needless(100);
    assert perHour > 150 && perHour < 900 && needless(300) == 0 : perHour;
    for (int timeout : List.of(100, 400)) assert Math.abs(outage(timeout) - timeout) < 30 : outage(timeout);

    var rows = stores.text().lines().filter(line -> line.contains(" % | ")).map(line -> line.split(" *\\| *")).toList();
    assert rows.stream().map(row -> row[2] + row[3]).toList()
            .equals(List.of("0 %0 %", "0 %0 %", "100 %0 %", "100 %100 %")) : stores.text();
    assert rows.get(0)[6].equals("✓") && rows.get(2)[7].equals("✓") && rows.get(3)[7].startsWith("✗") : "each gain costs a guarantee";
    assert String.join("", Arrays.copyOfRange(rows.get(1), 6, 12)).startsWith("✓✓✓✓✓✗") : "snapshots";
    assert Store.values().length == 12 : "all twelve stores";
    assert !stores.text().contains("unknown") && stores.text().contains("8 runs") : stores.text();
    for (String[] row : rows) {
        assert row[2].equals("0 %") || row[6].startsWith("✗") : row[1];
        for (int i : List.of(2, 3)) assert row[i].equals("100 %") ? row[i + 2].equals("2") : row[i + 2].contains("–") : row[1];
    }
}

// %% tags=["check"]
{   // The picture. Its controls are the choice, then who stores A, then who is fenced.
    var five = new FenceGroups(Patient::new, Supervisor::new, Ann::new, nodes -> lost(nodes));
    var states = five.picture().states();
    IntBinaryOperator press = (state, control) -> states.controls(state).get(control).targets().getFirst();
    int threeFenced = press.applyAsInt(states.start(), 6), twoFenced = press.applyAsInt(threeFenced, 8);
    assert states.caption(states.start()).text().contains("A and B are lost") : states.caption(states.start());
    assert states.caption(threeFenced).text().matches(".*No acknowledged write is lost.* n3 has A.*") : states.caption(threeFenced);
    assert states.caption(twoFenced).text().contains("A survives, but B is lost") : states.caption(twoFenced);
    assert states.description(states.start()).replace('\u00a0', ' ')
            .endsWith("later stores B; later stores B; new primary; later refuses B.") : states.description(states.start());
    int n2Misses = press.applyAsInt(press.applyAsInt(states.start(), 1), 3);
    assert states.description(n2Misses).replace('\u00a0', ' ')
            .endsWith("later gets A and B; later stores B; new primary; later refuses B.") : states.description(n2Misses);
    for (int state = 0; state < 3 * 256; state++) {
        var controls = states.controls(state);
        int w = List.of(1, 2, 4).get(controls.getFirst().value());
        int holders = controls.subList(1, 5).stream().mapToInt(c -> c.value()).sum();
        int fences = controls.subList(5, 9).stream().mapToInt(c -> c.value()).sum();
        boolean isSafe = states.caption(state).text().contains("No acknowledged write is lost");
        assert isSafe == (holders >= w && fences >= 4 - w + 1) : state + " " + states.caption(state);
    }
    assert five.fewestToFence(1) == 4 && five.fewestToFence(2) == 3 && five.fewestToFence(4) == 1 : "n - w + 1";
}

// %% tags=["check"] without="RULE 2"
{ assert search(() -> new Supervisor(300)).hasViolation() : "without rule 2"; }
