// %% [markdown]
// # 49 · Coordination services
//
// | | |
// |---|---|
// | **Time** | core 80 min: sections 1 to 6 with the exercise · section 7 with a real ZooKeeper 10 min · the readings 110 min |
// | **Needs** | lesson 00: how a cell runs. Lesson 48 explains how several copies of such a service are kept identical |
// | **You can then** | explain why a lock with a timeout cannot guarantee mutual exclusion; build a lock on top of a coordination service; predict when a client notices that the service has failed, and when it reads stale data |
// | **Its model** | *network:* delays messages · *processes:* pause for a while, or crash; the service is up, except where a section says otherwise · *timing:* sessions end after a timeout |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.coordination.*;
import distsys.model.Work;
import distsys.run.Fault;

lesson("49-coordination-services", "0.1")

// %% [markdown]
// ## 1 · A locked file gets overwritten
//
// Ann and Bob write to the same file. To keep out of each other's way, each asks a service for a lock first. The owner of the lock might
// crash, so the service passes the lock on to the next client after one second. In this run Ann gets the lock and reads the file. Then her
// program pauses for 1.5 s for garbage collection.

// %%
class LockService extends Node<Object> {
    record Lock() {}
    record Yours(int number) {}                                             // 1 for the first owner, 2 for the second
    record Over() {}
    final List<NodeId> waiting = new ArrayList<>();
    int number;

    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Over) waiting.removeFirst();
        if (message instanceof Lock) waiting.add(from);
        boolean isNext = message instanceof Lock ? waiting.size() == 1 : !waiting.isEmpty();
        if (isNext) {
            send(waiting.getFirst(), new Yours(++number));
            after(seconds(1), new Over());
        }
    }
}
class Storage extends Node<Object> {
    record Read(int number) {}
    record Write(String all, int number) {}
    final boolean looks;                                                    // whether it checks the numbers
    String file = "";
    int latest;

    Storage(boolean looks) { this.looks = looks; }

    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Read(int number)) {
            latest = Math.max(latest, number);
            send(from, file);
        }
        if (message instanceof Write(String all, int number) && (!looks || number >= latest)) file = all;
    }
}
class Writer extends Node<Object> {
    record Think(String file) {}
    int number;

    @Override protected void start() { after(ms(10 * id().index()), new LockService.Lock()); }
    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case LockService.Lock lock -> send(members().get(0), lock);
            case LockService.Yours(int n) -> { number = n; send(members().get(1), new Storage.Read(n)); }
            case String file -> after(ms(50), new Think(file));
            case Think(String file) -> send(members().get(1), new Storage.Write(file + id().name() + " was here. ", number));
            default -> { }
        }
    }
}
Cluster<Node<?>> office(boolean looks) {
    return cluster(1, LockService::new).with(1, () -> new Storage(looks)).with(2, Writer::new)
        .names("locks", "storage", "Ann", "Bob").latency(constant(ms(1))).until(seconds(4));
}
String stored(Run<?> run) { return ((Storage) run.node(1)).file; }
/** The file at the end of a run in which Ann pauses for 1.5 s between her read and her write. */
String file(boolean looks) { return stored(office(looks).fault(new Fault.Pause(ms(40), ms(1_540), 2)).run()); }

assert file(false).equals("Ann was here. ");
System.out.println("the file: " + file(false))

// %% [markdown]
// Bob wrote a line too, while he held the lock, but that line is gone. Ann held the lock when she read the file, but no longer when she
// wrote it. She could not have known, because her program did not notice the pause. Checking her clock before she writes would not help:
// the pause can come right after the check.
//
// A lock with a timeout is therefore good for *efficiency*: it usually saves two clients from doing the same work. It is not enough for
// *correctness*, because it cannot guarantee *mutual exclusion*: two clients may end up working on the file at the same time. (The
// distinction is from M. Kleppmann, *How to do distributed locking*, 2016.)

// %%
var unpaused = office(false).run();

assert stored(unpaused).equals("Ann was here. Bob was here. ") && stored(unpaused.delaying(21, ms(1_500))).equals("Ann was here. ");
unpaused.touch().between(ms(0), ms(1_600)).fields("file").title("Here no client pauses. Can one late message erase Bob’s line?")
    .check("Bob’s line is in the file", r -> stored(r).contains("Bob"))

// %% [markdown]
// It can: if Ann's `Write` spends 1.5 s in the network, it overwrites Bob's line, although she sent it while she held the lock.
//
// So the lock has to be checked where the harm would be done: at the server that stores the file. Each owner of the lock gets a **fencing
// token**, a number higher than the previous owner's, and sends it with every read and write. The storage server rejects a write whose
// token is smaller than one that it has already seen:

// %%
assert file(true).equals("Bob was here. ");
System.out.println("the file: " + file(true))

// %% [markdown]
// Ann's write is rejected, and Bob's line survives. If the storage server told her about the rejection, she could ask for the lock again,
// read the file again, and add her line to Bob's. Lesson 59 uses the same idea, *fencing*, to keep a primary server from writing after it
// has been replaced.
//
// ## 2 · Predict
//
// Google's lock service is called **Chubby**. A client has a *session*, and its locks belong to that session. The session has a *lease*, a
// time limit of 12 s that is continually renewed. If the lease runs out and Chubby has not responded, the client waits another 45 s before
// it gives up. This extra time is the *grace period*.
//
// The Chubby paper reports on a sample of installations, called *cells*, that were observed for a few weeks. The paper records 61 outages,
// 52 of which were shorter than 30 s.

// %%
var question = "In how many of the 61 outages did a client with an open session lose the session?";
predict(question, "", "all 61", "about half", "9 at most")

// %%
class Cell extends Node<Object> {
    @Override protected void receive(NodeId from, Object message) {
        if (message.equals("keep me alive")) after(seconds(11), from);      // it replies late, which keeps requests rare
        else send(message instanceof NodeId client ? client : from, "lease");
    }
}
class Session extends Node<Object> {
    boolean lost;

    @Override protected void start() { after(random().delay(ms(0), seconds(12)), "ask"); after(seconds(57), "give up"); }
    @Override protected void receive(NodeId from, Object message) {
        if (message.equals("give up")) lost = true;
        if (message.equals("ask")) { send(members().getFirst(), "are you there?"); after(seconds(1), "ask"); }
        if (message.equals("lease") && !lost) {
            send(from, "keep me alive");
            after(seconds(12), "ask");                                      // the lease is over: from now on ask every second
            after(seconds(12 + 45), "give up");
        }
    }
}
/** The percentage of 50 sessions that end if Chubby is down for this many seconds. */
double lost(double away) {
    var run = cluster(1, Cell::new).with(50, Session::new).crash(0, seconds(100), seconds(100 + (long) away)).latency(exponential(ms(1), ms(50))).withoutFields().run(seconds(260));
    return 2.0 * run.nodes().stream().filter(node -> node instanceof Session s && s.lost).count();
}
double[] outage = {10, 20, 30, 40, 44, 48, 51, 54, 57, 60, 80};
double[] ended = Arrays.stream(outage).map(seconds -> lost(seconds)).toArray();

assert ended[4] == 0 && ended[10] == 100;
chart("Every session survives an outage that is shorter than the grace period").subtitle("lease 12 s, grace period 45 s; 50 clients").x("length of the outage (s)").xFrom(0).y("sessions that end (%)").yFrom(0).line("sessions", outage, ended)

// %%
reveal(question, "9 at most")

// %% [markdown]
// The paper does not count lost sessions, but 52 of the outages were too short to end a session, which leaves at most nine that could have
// done so. During an outage a client cannot get a *new* lock. Once the client's lease has run out, its requests are blocked, and the
// application is told that the session is in *jeopardy*.
//
// If an outage lasts between 45 and 57 s, a session's fate depends on how much of its lease was left when the outage began. Keeping
// sessions alive is most of what Chubby does: 93% of the requests that it receives are *KeepAlives*, which renew a lease. A shorter lease
// would mean even more KeepAlives.
//
// ## 3 · Entries that vanish
//
// **ZooKeeper**, another coordination service, has no locks; it offers simpler building blocks and leaves the rest to its clients. It
// stores a tree of small entries, called *znodes*. You can build a great deal from two special kinds of entry:
//
// - an **ephemeral** entry is removed when the session of the client that created it ends;
// - a **sequential** entry has a number appended to its name, and that number is greater than all the earlier ones.
//
// A client can also *watch* an entry, which means that the client is notified once, when the entry changes.
//
// That is all you need for a lock. Each client creates an entry that is both ephemeral and sequential, and the client whose entry has the
// lowest number holds the lock. Each of the other clients waits by watching an entry. But which one should it watch?

// %%
class Herd extends InLine {
    @Override protected String watched(List<String> before) { return before.getFirst(); }       // the entry of the lock's owner
}
long woken(int clients, Supplier<Locker> locker) { return cluster(clients, locker).with(1, Registry::new).withoutFields().run(seconds(60)).sent("Gone"); }

double[] clients = {2, 5, 10, 20, 40};
double[] herd = Arrays.stream(clients).map(n -> woken((int) n, Herd::new)).toArray(), line = Arrays.stream(clients).map(n -> woken((int) n, InLine::new)).toArray();

assert herd[3] > 10 * line[3];
chart("If every client watches the owner, each release wakes them all").subtitle("each client takes the lock three times").x("clients").y("wake-ups in total").yFrom(0).line("all watch the owner", clients, herd).line("each watches one entry", clients, line)

// %% [markdown]
// Every waiting client wakes up, although only one can get the lock. This is the **herd effect**. It disappears if each client watches a
// different entry; you will work out which one in section 6.
//
// The lock is one of several *recipes* that clients build from the same building blocks. For *leader election*, the owner of the lock is
// the leader. For *group membership*, each member creates an ephemeral entry, and the list of these entries is the group. For
// *configuration*, clients read an entry and watch it for changes.
//
// ## 4 · Reads are cheap, but may be stale
//
// Each of ZooKeeper's servers keeps a copy of this tree, replicated with the protocol of lesson 48. A write goes through the leader to all
// the servers. A read is answered by the server that the client is connected to, from its own copy. So with more servers, ZooKeeper handles
// more reads per second, but fewer writes.

// %%
class Zoo extends Node<Object> {
    record Write() {}
    record Read() {}
    record Change(int n) {}
    record Ok(int n) {}
    record Worked(NodeId client, Object what) {}
    final Map<Integer, Integer> oks = new TreeMap<>();
    final Map<Integer, NodeId> writers = new TreeMap<>();
    int last;

    /** All work takes a hundred times as long as on the real machines, so we simulate a hundredth of the requests. */
    Work cost(Object what) { return Work.compute(micros(what instanceof Read ? 3_450 : 3_200 + 770 * (group().size() - 1))); }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Worked(NodeId client, Read read) -> send(client, "value");
            case Worked(NodeId client, Object write) -> { writers.put(++last, client); for (NodeId server : group()) if (!server.equals(id())) send(server, new Change(last)); }
            case Change(int n) -> send(from, new Ok(n));
            case Ok(int n) -> { if (oks.merge(n, 1, Integer::sum) == group().size() / 2) send(writers.get(n), "done"); }
            default -> after(cost(message), new Worked(from, message));
        }
    }
}
class Caller extends Node<Object> {
    final int servers;
    final boolean writes;
    int answered;

    Caller(int servers, boolean writes) { this.servers = servers; this.writes = writes; }
    void ask() { send(members().get(writes ? 0 : id().index() % servers), writes ? new Zoo.Write() : new Zoo.Read()); }
    @Override protected void start() { ask(); }
    @Override protected void receive(NodeId from, Object answer) { answered++; ask(); }
}
/** Thousands of requests per second, scaled back to the real machines. */
long speed(int servers, boolean writes) {
    var run = cluster(servers, Zoo::new).with(4 * servers, () -> new Caller(servers, writes)).latency(constant(micros(100))).withoutFields().run(seconds(10));
    return Math.round(run.nodes().stream().filter(node -> node instanceof Caller).mapToInt(node -> ((Caller) node).answered).sum() / 100.0);
}
var table = comparison("Table 1 of the ZooKeeper paper: reads and writes per second, in thousands");
int[][] printed = {{3, 87, 21}, {5, 165, 18}, {7, 257, 14}, {9, 296, 12}, {13, 460, 8}};
for (int[] row : printed) {
    long reads = speed(row[0], false), writes = speed(row[0], true);
    table = table.check(Math.abs(reads - row[1]) < 0.25 * row[1] && Math.abs(writes - row[2]) <= 2, row[0] + " servers", row[1] + " and " + row[2], reads + " and " + writes, row[0] == 3 ? "three constants fitted to this row and to the last row's writes" : "");
}
assert table.agrees();
table

// %% [markdown]
// The price is that reads can be **stale**: a server may lag behind the leader, and then its clients read what was true a moment ago. If
// you need the latest value, call `sync` and wait for it to return before you read. This call makes your server catch up with the leader.
// (Even that may not be enough while a new leader is taking over.)
//
// ## 5 · What is guaranteed?
//
// Lesson 59 has a table that compares several kinds of store; ZooKeeper would belong in its *ordered writes* row. Each server answers reads
// from its own copy, and all clients see the writes in the same order, but no client is guaranteed to see the latest value.
//
// ## 6 · Your turn: a line at the door (30 min)
//
// Clients wait in line for the lock. `MyLocker` is one such client, which wants the lock now and then. It talks to a *registry*, our
// simplified version of ZooKeeper, whose entries are both ephemeral and sequential.
//
// | method | is called when |
// |---|---|
// | `lock()` | the client wants the lock |
// | `unlock()` | the client is done, and releases the lock |
// | `created(name)` | your entry has been created, with this name |
// | `listed(names)` | the names of all entries have arrived, in no particular order |
// | `gone(name)` | an entry that you are watching is gone (even if it was already gone when you called `watch`) |
//
// | you can call | what happens |
// |---|---|
// | `create()` | an entry is created. Names sort by age: `"lock-000007"` comes before `"lock-000012"` |
// | `list()` | you get the names of all entries |
// | `watch(name)` | you are notified once, when that entry is gone |
// | `remove(name)` | your entry is removed |
// | `enter()` | the lock is yours |
//
// A client is *inside* while it holds the lock. Two clients must never be inside at the same time. Every waiting client must get in, even
// if others crash. A client that leaves must wake only one of the waiting clients, and no client may keep polling the registry while it
// waits.
//
// **Before you write:** you are third in line, and the second client's entry disappears. May you go in?

// %%
class MyLocker extends Locker {
    String mine;                                                            // the name of this client's entry

    @Override protected void lock() {
        // BEGIN SOLUTION
        create();
        // END SOLUTION
    }

    @Override protected void unlock() {
        // BEGIN SOLUTION
        remove(mine);
        mine = null;
        // END SOLUTION
    }

    @Override protected void created(String name) {
        // BEGIN SOLUTION
        mine = name;
        list();
        // END SOLUTION
    }

    @Override protected void listed(List<String> names) {
        // BEGIN SOLUTION
        if (mine == null) return;
        String before = null;
        for (String name : names) if (name.compareTo(mine) < 0 && (before == null || name.compareTo(before) > 0)) before = name;
        if (before == null) enter(); else watch(before);
        // END SOLUTION
    }

    @Override protected void gone(String name) {
        // BEGIN SOLUTION
        list();
        // END SOLUTION
    }
}

// %%
grade("49-lock", MyLocker.class)

// %% [markdown]
// <details><summary>Our answers</summary>
//
// Not without checking. The second client may have crashed while it waited, and the first may still be inside.
// </details>
//
// ## 7 · The real ZooKeeper
//
// The next cell starts three ZooKeeper servers on your machine, each in its own process. They need a few seconds to start, and the first
// run downloads 7 MB. If ZooKeeper cannot be downloaded, the cells say so. We delay the messages to one of the followers:

// %% tags=["live"]
import distsys.wild.*;

var zoo = ZooKeeper.of(3);
var real = Wild.start(zoo);
String leader = zoo.leader(), other = leader.equals("n1") ? "n2" : "n1";
System.out.println("write 1:          " + zoo.write(leader, "/x", "1") + "; sync: " + zoo.sync(other, "/x"));
zoo.slow(other);
System.out.println("write 2:          " + zoo.write(leader, "/x", "2"));
System.out.println("read at " + other + ":       " + zoo.read(other, "/x"));
System.out.println("sync at " + other + ":       " + zoo.sync(other, "/x"));
zoo.quick(other);
System.out.println("once more:        " + zoo.sync(other, "/x") + "; read: " + zoo.read(other, "/x"))

// %% [markdown]
// The second write was acknowledged, yet a read from the delayed follower returned the old value. `sync` does not return until everything
// that was in flight to that server has arrived (except, possibly, while a new leader is taking over). Next we kill the leader. Look at the
// zxid, the hexadecimal number that identifies each change: the last eight digits are a counter that restarts with each new leader, and the
// digits before them are the *epoch*, which increases with each new leader.

// %% tags=["live"]
real.kill(leader).run(seconds(1));
String next = zoo.leader();
System.out.println(next + " leads; write 3: " + zoo.write(next, "/x", "3"));
real.stop();
real

// %% [markdown]
// ## The readings
//
// - Mike Burrows, [*The Chubby lock service for loosely-coupled distributed systems*](http://static.googleusercontent.com/media/research.google.com/en//archive/chubby-osdi06.pdf), 2006, 16 pages. 60 minutes.
// - Patrick Hunt and others, [*ZooKeeper: Wait-free coordination for Internet-scale systems*](https://www.usenix.org/legacy/event/usenix10/tech/full_papers/Hunt.pdf), 2010, 14 pages. 50 minutes.

// %% [markdown] tags=["written:49-reading"]
// **Read the Chubby paper and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and three points yours should cover. Fill in yours first.</summary>
//
// **Claim.** A lock service serves programmers better than a consensus library would. **Assumption.** Locks are held for hours or days, not
// for seconds, and outages of a few seconds are tolerable. **Evidence.** More than a year of use at Google, with statistics on sessions,
// requests and outages. **What would break it.** Locks taken many times a second, or programs that go on writing after their session has
// ended.
//
// **Score yourself**, one point for each of these:
//
// 1. Chubby is a service, not a library.
// 2. Locks are coarse-grained, so there are few requests for them, and short outages are tolerable.
// 3. Sequencers (Chubby's fencing tokens) or a lock-delay protect against clients that have lost their lock without knowing it.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. Why does it not help Ann to look at her clock just before she writes?
// 2. Suppose that a storage server cannot check fencing tokens. What could the lock service do instead?
// 3. A session's lease is 12 s and its grace period is 45 s. What is the shortest outage that can end a session?
// 4. Forty clients wait for a lock and watch its owner's entry. How many notifications are sent when the owner releases the lock?
// 5. What happens to an ephemeral entry if the client that created it freezes for a minute?
// 6. Three of five ZooKeeper servers crash. Can a client still read?
// 7. Ann writes a value through n1 and then phones Bob. He reads from n2 and sees the old value. Which guarantee is violated?
// 8. Which of your programs uses a lock, and what would you see if it lost that lock?
//
// <details><summary>Short answers</summary>
//
// 1. The pause can come between the check and the write. · 2. If the last owner has not released the lock, the service can wait for a while
//    before giving it to the next client. Chubby calls this a lock-delay. · 3. 45 s. · 4. Forty, one per waiting client. · 5. It is
//    removed, and the client does not find out until it reconnects. · 6. No: a server without a majority stops answering, unless read-only
//    mode has been enabled. · 7. None: ZooKeeper does not guarantee that a read sees the latest write. Bob has to call `sync` first. · 8.
//    Only you can answer that.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | fencing token | a number that grows with each owner of a lock, and that a storage server can check; Chubby's *sequencer* contains one |
// | ephemeral entry | an entry that is removed when the session of the client that created it ends |
// | watch | a client's request to be notified once, when something changes |
// | herd effect | many clients are woken for something that only one of them can get |
//
// ## Further
//
// - In section 1, make `LockService` wait an extra second before it passes the lock on. Does Bob's line survive? What does the wait cost
//   when no client was paused?
// - A *read lock* admits many clients at the same time if they only read. Which entry must a writer watch, and which must a reader watch?
//   Section 2.4 of the ZooKeeper paper has the answer.
