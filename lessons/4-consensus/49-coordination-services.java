// %% [markdown] tags=["edition:5"]
// # 49 · Coordination services
//
// **Can a lock keep two machines from changing the same data at once?**
//
// Your service runs on several machines, and some job must be done by only one of them at a time. So you take a lock in Redis, or in a
// *coordination service* such as ZooKeeper or etcd. This lesson shows what such a lock promises, and what you have to add yourself.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 30–60 min · the assigned readings 110 min |
// | **Needs** | [13b](../1-the-problem/13b-your-own-service.ipynb): the design checker · [26](../2-filesystems/26-replication-and-failover.ipynb): failover and fencing · [45](45-raft-log.ipynb): a replicated log |
// | **Goals** | say what a lock with a time limit guarantees; protect data with fencing tokens; judge both sides of the dispute over Redlock; build a lock on top of a coordination service |
// | **Assumptions** | *network:* delays or loses messages · *processes:* clients pause or crash; the lock service and the storage stay up, except where a section says otherwise · *timing:* locks expire after a timeout |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.CoordinationFigures.*;
import distsys.algo.coordination.*;
import distsys.model.Work;
import distsys.run.Fault;
import distsys.service.Cache;
import distsys.service.Data;
import distsys.service.Design;
import distsys.service.Playground;
import distsys.service.Retry;
import distsys.service.ServicePart;

lesson("49-coordination-services")

// %% [markdown]
// ## 1 · A lock with a time limit
//
// Ann and Bob are two programs that share a shopping list, a file on a storage server. The file says "milk". Ann wants to add eggs, and
// Bob wants to add tea. Each reads the file, adds an item and writes the whole file back. If both read before either writes, the second
// write erases the first one's item. They need **mutual exclusion**: only one of them may work on the file at a time.
//
// So they ask a lock service. But a holder may crash, and the service cannot tell a crashed client from a slow one. If it waited for a
// release, it might wait forever. It therefore grants the lock for a limited time. Such a grant is called a **lease**.
//
// Here is the lock service, as a part for the design checker of lesson 13b. Each `call` or `read` is one indivisible step on its `data`.
// To keep things short, nobody releases the lock: it passes on when the lease expires. Each grant has a number, its *token*. A second
// part, `Storage`, loads and saves the file, and ignores the token for now.

// %%
class LockService extends ServicePart {
    LockService() { super("lock service"); }

    int acquire(String client) {
        return call("acquire", data -> {
            data.await(data.get("lease") == null);   // wait until the lock is free
            data.putExpiring("lease", client, null); // null: nobody, once it expires
            return data.next("token");               // RULE 1: tokens grow
        });
    }
    boolean isHeldBy(String client) {
        return read("still mine?", data -> client.equals(data.get("lease")));
    }
}

// %% jupyter={"source_hidden": true}
// Helpers: Storage keeps one file, with load(token) and save(text, token)
class Storage extends ServicePart {
    Storage() { super("storage"); }

    String load(int token) { return read("read", data -> data.get("file")); }
    boolean save(String text, int token) {
        return call("write “" + text + "”", data -> store(data, text));
    }
    boolean store(Data data, String text) { data.put("file", text); return true; }
}

// %% [markdown]
// Our clients are careful. Just before it writes, each asks the service whether the lock is still its own, and starts again if it is not.

// %%
void addItem(String client, String item, Storage storage) {
    var locks = new LockService();
    int token = locks.acquire(client);
    String text = storage.load(token) + ", " + item;
    if (!locks.isHeldBy(client)) throw new Retry("lease lost");
    if (!storage.save(text, token)) throw new Retry("rejected");
}

// %%
Design shopping(Runnable ann, Runnable bob) {
    var file = new Storage();
    return new Design().given(() -> file.save("milk", 0))
        .request("Ann", ann).request("Bob", bob)
        .atRest("the list has both eggs and tea",
                () -> file.load(0).contains("eggs") && file.load(0).contains("tea"));
}
Design withLease(Storage storage) {
    return shopping(() -> addItem("Ann", "eggs", storage),
                    () -> addItem("Bob", "tea", storage));
}

// %%
var canLose = "The lock service never makes a mistake, and each client checks its "
        + "lease just before it writes. Can an item get lost?";
predict(canLose, "", "no", "only if a client crashes", "yes, even without a crash")

// %% [markdown]
// Any program can *pause*: a garbage collector stops it, or its virtual machine is moved to another host. It does not notice, and
// afterwards it carries on from the same line. Below, Ann has taken the lock, read the file and checked her lease. Then she paused, the
// lease expired, and Bob took the lock. You decide who moves next.

// %%
Playground byHand(Storage storage) {
    return twoHolders(withLease(storage)
            .faults(1).withoutCrashes().withoutTimeouts().play());
}
var plainPlay = byHand(new Storage())
    .title("Can you make an item disappear from the list?")
    .subtitle("The lock passes on when the lease expires, even if its holder is only "
            + "paused. Press a client’s button to make its next call.");
plainPlay

// %% [markdown]
// The upper cards list each client's calls and their replies, and the lower ones show what the servers hold. Let Bob finish, and then wake
// Ann. Next, press **Rewind**, and let the lease expire *before* Ann checks it. Which pauses does her check catch?

// %% jupyter={"source_hidden": true}
// The answer: the checker tries every order of the calls
reveal(canLose, whenAnItemIsLost(withLease(new Storage())))

// %% [markdown]
// Bob's write succeeds, and then Ann overwrites it with a list that she read before he started. Her check catches only a pause that comes
// before it, and there is always a gap between the last check and the write.
// <!-- end of reveal -->
//
// A longer lease makes such accidents rarer, but everyone waits longer after a real crash. Renewing the lease from a background thread
// helps with slow work, but that thread pauses with the rest of the program.
//
// What if programs never paused? We forbid pauses and crashes, and leave the checker only the network.

// %%
var lateWrite = withLease(new Storage()).withoutPauses().withoutCrashes().check();
lateWrite

// %% [markdown]
// Ann's first write times out, so she starts again. But that write is still on its way, and in the last step it erases Bob's tea, although
// she sent it while she held the lock. **A lease cannot by itself guarantee mutual exclusion,** because a client cannot know when its
// request will arrive.
//
// ## 2 · Let the storage decide
//
// Only the receiver knows when a request arrives, so the receiver has to check. In lesson 26, backups refused a replaced primary because
// its epoch was too old. The same idea works here, and the grant's number becomes a **fencing token**:
//
// 1. The lock service gives each holder a higher token than the last. The holder sends it with every request.
// 2. The storage remembers the highest token that it has seen, in reads as well as in writes.
// 3. It rejects a write with a lower token.

// %%
class FencedStorage extends Storage {
    int highest(Data data) {
        return data.get("highest token") instanceof Integer seen ? seen : 0;
    }
    void note(Data data, int token) {
        data.put("highest token", Math.max(highest(data), token));
    }
    @Override String load(int token) {
        return call("read, token " + token, data -> {
            note(data, token);                       // RULE 2: reads count too
            return data.get("file");
        });
    }
    @Override boolean save(String text, int token) {
        return call("write “" + text + "”, token " + token, data -> {
            if (token < highest(data)) return false; // RULE 3: reject old holders
            note(data, token);
            return store(data, text);
        });
    }
}

// %% [markdown]
// Here is the same moment again, with the same clients. Try the order that lost the tea, and watch the storage's highest token.

// %%
var fencedPlay = byHand(new FencedStorage())
    .title("Can you still lose an item if the storage checks tokens?")
    .subtitle("The storage rejects a write whose token is lower than the highest "
            + "that it has seen. Press a client’s button to make its next call.");
fencedPlay

// %% [markdown]
// Ann still believes that she holds the lock, but her belief does no harm. Once Bob has shown token 2, her write with token 1 is rejected.
// She takes the lock again and reads the new list. The checker tries all the other orders, with crashes and late requests too:

// %%
withLease(new FencedStorage()).check()

// %% [markdown]
// **Why no item is lost.** Take a client with token *t* whose write is accepted. Could another write have been accepted between its read
// and its write? Not one with a lower token, because the read had raised the highest token to at least *t*. Not one with a higher token,
// because then our client's write would have been rejected. And no other client has token *t*. So the file had not changed since the read.
//
// The argument never mentions time, so no pause or delay can break it. It does need the storage to check and write in one step, and to
// remember the highest token after a crash. In SQL, rule 3 is one statement:
// `UPDATE lists SET text = :text, token = :t WHERE id = :id AND token <= :t`. Fencing does not stop a client that retries from adding its
// item twice; that is a job for idempotence (lesson 13).
//
// *Try it:* why does a mere read need rule 2? Delete its line, then run its cell and the check again.
//
// <details><summary>The answer</summary>
//
// Both clients read. The old holder's late write is accepted, because no higher token has been recorded yet, and the new holder's write
// erases it.
// </details>
//
// ## 3 · What is your lock for?
//
// Not every lock needs a fence. Martin Kleppmann suggests asking what would happen if two clients did hold it at once.
//
// | | a lock for **efficiency** | a lock for **correctness** |
// |---|---|---|
// | it guards | rebuilding a cache entry, resizing an image | a balance, a file that is read and rewritten |
// | two holders mean | some work is done twice | data is lost or wrong |
// | you need | a key that expires, on one Redis server | a check by whatever receives the writes |
//
// If the data is all in one database, that database can do the locking too, with a transaction and `SELECT … FOR UPDATE`. A client that
// loses such a lock also loses its transaction, so its writes cannot take effect later. And if the receiver checks no tokens, as with a
// payment provider, no lock can rule out a second request. Send an idempotency key, so that the second one does nothing.
//
// ## 4 · The dispute over Redlock
//
// One Redis server can fail. A backup does not solve that, because Redis replicates asynchronously: after a failover, the new primary may
// never have heard of your lock. So Salvatore Sanfilippo, the author of Redis, proposed
// [**Redlock**](https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/), which uses several independent servers, usually
// five. A client tries to set the same expiring key on each, with a random value of its own. It holds the lock if a majority agree, and
// if its clock shows that asking them took less time than the keys live. Any two majorities overlap, so a second client should be refused.
//
// Our model has three servers and no timeouts, and fixed numbers stand in for the random values. The checker has no clock, so we leave out
// the time check. `SET … NX EX` sets an expiring key, but only if it is absent.

// %%
void addWithRedlock(int mine, String item, Storage storage) {
    int granted = 0;
    for (String name : List.of("redis 1", "redis 2", "redis 3")) {
        if (new Cache(name).setNxEx("lock", mine)) granted++;
    }
    if (granted < 2) throw new Retry("no majority");
    String text = storage.load(mine) + ", " + item;
    if (!storage.save(text, mine)) throw new Retry("rejected");
}
Design withRedlock(Storage storage) {
    return shopping(() -> addWithRedlock(83, "eggs", storage),
                    () -> addWithRedlock(17, "tea", storage)).withoutTimeouts();
}

// %% [markdown]
// This time no client pauses or crashes. Instead, server 3's clock jumps forward once, so that its key expires early. We script the jump
// as a `reliable` handler, one that runs once and meets no fault, so the checker counts none.

// %%
var third = new Cache("redis 3");
Runnable jump = () -> third.atomically("jumps: key expires", () -> third.del("lock"));
var redlocked = withRedlock(new Storage()).reliable("clock 3", jump).faults(0).check();
redlocked

// %% [markdown]
// Ann gets servers 1 and 3. The clock jumps, and Bob gets 2 and 3. Neither client is slow, so the time check would pass.
//
// **Kleppmann's criticism,** in
// [*How to do distributed locking*](https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html)
// (2016), has two parts. Redlock is safe only while clock errors, pauses and delays stay small, whereas a protocol like Raft stays safe
// whatever the timing. And its random values do not grow, so they cannot serve as fencing tokens. He concludes that it is needlessly
// heavy for efficiency, and not safe enough for correctness.
//
// **Sanfilippo's reply,** in [*Is Redlock safe?*](http://antirez.com/news/101), is that the servers need only measure intervals roughly,
// which is realistic if nobody lets their clocks jump. He agrees that Redis should use a *monotonic* clock, one that cannot be set. Delays
// while a client acquires the lock are caught by the time check, and a pause after that defeats every lock that expires.
// Nor does a token have to grow. The holder can mark the data with its random value, and the storage can accept a
// write only if that mark is still there. Let's check that:

// %%
class MarkedStorage extends Storage {
    @Override String load(int mine) {
        return call("mark and read", data -> {
            data.put("mark", mine);
            return data.get("file");
        });
    }
    @Override boolean save(String text, int mine) {
        return call("write “" + text + "” if marked " + mine,
                data -> data.get("mark").equals(mine) && store(data, text));
    }
}
withRedlock(new MarkedStorage()).check()

// %% [markdown]
// It works. But change `granted < 2` to `granted < 0`, so that nobody needs the lock, and it still works. The mark protects the data, and
// the lock only keeps clients from spoiling each other's attempts. Sanfilippo makes this point against fencing too: storage that can
// check a token hardly needs a strong lock. And where a lock is needed most, as with an outside API, often nothing can check one.
//
// So the two disagree about clocks, and about how often a check is possible. But in both designs that survive a pause, **the storage has
// the last word**. Redis's own page on Redlock now advises fencing tokens, and warns that keys expire by a clock that can jump.
//
// ## 5 · What ZooKeeper and etcd give you
//
// Fencing needs tokens that keep growing even when a lock server fails. A **coordination service** provides them. It is a small store,
// usually on three or five servers, that puts every change into one replicated log. etcd uses Raft for this, and ZooKeeper a similar
// protocol. A committed change survives a failover, so the service forgets neither a holder nor a number. You build a lock from three
// features:
//
// | feature | in [ZooKeeper](https://zookeeper.apache.org/doc/current/zookeeperProgrammers.html) | in [etcd](https://etcd.io/docs/v3.5/learning/api/) |
// |---|---|---|
// | A **session** is a lease that the client keeps renewing. When it ends, the client's **ephemeral** entries are removed. | a session, and ephemeral *znodes* (entries) | a lease, and keys attached to it |
// | **Ordered numbers** tell which entry was created first. | a *sequential* entry gets a growing number in its name | each key records the *revision*, a count of all changes, at which it was created |
// | A **watch** notifies a client of a change, so that it need not keep asking. | an ordinary watch fires once | a watch is a stream of changes |
//
// The lock works like a queue with numbered tickets:
//
// 1. Each client creates an ephemeral, numbered entry. Say that Ann gets `lock-007` and Bob gets `lock-008`.
// 2. It lists the entries. The lowest number holds the lock, so Ann goes ahead, with 7 as her fencing token.
// 3. Any other client watches an entry, and waits.
// 4. Ann removes her entry when she is done. If she crashes, her session ends and the service removes it. Bob is notified, and has token 8.
//
// A session also ends if Ann merely pauses for too long. So section 1 applies to these services too, and the storage must still check the
// token, as [etcd's own example](https://github.com/etcd-io/etcd/tree/main/contrib/lock) shows.
//
// Which entry should a waiting client watch? The obvious choice is the holder's. Let's compare that with `InLine`, our library's client,
// which chooses differently. `Registry` is our simplified ZooKeeper, and `Gone` is its notification.

// %%
class Herd extends InLine {                          // watches the holder's entry
    @Override protected String watched(List<String> ahead) { return ahead.getFirst(); }
}
double[] clients = DoubleStream.of(2, 5, 10, 20).sorted().toArray();
double[] wakeUps(Supplier<Locker> recipe) {
    return Arrays.stream(clients).map(n -> cluster((int) n, recipe)
            .with(1, Registry::new).withoutFields().run(seconds((long) n + 2)).orThrow()
            .sent("Gone")).toArray();
}
double[] herd = wakeUps(Herd::new), inLine = wakeUps(InLine::new);
chart("Notifications while each client takes the lock three times")
        .x("clients").y("notifications").line("all watch the holder", clients, herd)
        .line("each watches a different entry", clients, inLine)

// %% [markdown]
// If all watch the holder, every release wakes every waiting client, although only one can get the lock. This is the **herd effect**. It
// disappears if each client watches a different entry. Which one? That is your exercise.

// %% tags=["check"]
{
    String ann = "Ann: next call", bob = "Bob: next call", expiry = "lease expires", restart = "Rewind";
    assert plainPlay.pressing().contains("Both clients") && fencedPlay.pressing().contains("Both clients") : plainPlay.pressing();
    assert plainPlay.pressing(bob, bob, bob, ann).matches(".*does not hold.*Ann.*replaces Bob’s “milk, tea”.*") : plainPlay.pressing(bob, bob, bob, ann);
    assert plainPlay.pressing(ann, bob, bob, bob).contains("nothing is broken") : "Ann wakes first";
    assert plainPlay.pressing(restart, ann, ann, expiry, ann).contains("lease lost") : "the check catches an earlier pause";
    assert fencedPlay.pressing(bob, bob, bob, ann).contains("higher token") && fencedPlay.pressing(bob, ann).contains("higher token");
    assert fencedPlay.pressing(bob, bob, bob, ann, expiry, ann, ann, ann, ann).contains("nothing is broken") : "Ann starts again";
    assert whenAnItemIsLost(withLease(new Storage())).startsWith("yes") && whenAnItemIsLost(withLease(new FencedStorage())).equals("no");
    assert withLease(new Storage()).withoutPauses().withoutTimeouts().check().holds() : "crashes alone lose nothing";
    assert lateWrite.fails() && lateWrite.text().contains("Ann → storage: the delayed write") : lateWrite.text();
    assert withLease(new FencedStorage()).check().holds() : "fencing";
    assert withLease(new FencedStorage()).always("once", () -> !new Storage().load(0).contains("eggs, eggs")).check().fails() : "twice";

    assert redlocked.fails() && redlocked.text().contains("and 0 faults") && !redlocked.text().contains("pause") : redlocked.text();
    assert redlocked.text().matches("(?s).*Ann → redis 1[^\\n]*true.*Ann → redis 3[^\\n]*true.*jumps.*Bob → redis 3[^\\n]*true.*")
            && redlocked.text().contains("Bob → redis 2: SET lock 17 NX EX ⇒ true") : redlocked.text();
    assert withRedlock(new MarkedStorage()).reliable("clock 3", jump).faults(0).check().holds() : "the mark survives the jump";
    assert withRedlock(new Storage()).withoutPauses().check().holds() : "Redlock is safe if no key expires early";
    assert withRedlock(new FencedStorage()).check().fails() : "random values are no fencing tokens";
    assert withRedlock(new MarkedStorage()).check().holds() : "the mark";
    BiFunction<Integer, String, Runnable> unlocked = (mine, item) -> () -> {
        var marked = new MarkedStorage();
        if (!marked.save(marked.load(mine) + ", " + item, mine)) throw new Retry("rejected");
    };
    assert shopping(unlocked.apply(83, "eggs"), unlocked.apply(17, "tea")).withoutTimeouts().check().holds() : "the mark alone";
    assert herd[3] > 10 * inLine[3] && inLine[3] > 0 : herd[3];
}

// %% tags=["check"] without="RULE 2"
assert withLease(new FencedStorage()).check().fails() : "rule 2";

// %% tags=["check"] without="RULE 3"
assert withLease(new FencedStorage()).check().fails() : "rule 3";

// %% [markdown]
// ## 6 · Your turn: a line at the door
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
// ### The lock recipe (read after the exercise)
//
// Once you have done the exercise, compare your lock with the ZooKeeper paper's. There, each client watches the entry just before its own,
// so a release wakes one client. A woken client lists the entries again, because its predecessor may have crashed while waiting. Numbers
// only grow, so no new entry can get ahead of the lowest: it stays the holder until it is deleted or its session ends.

// %% [markdown]
// ## What to remember
//
// - A lock that must survive its holder's crash is a lease, and a lease can expire while its holder is still at work.
// - No check by the client closes that gap, because the client can pause after the check, and its request can arrive late.
// - A lock for efficiency can live with that. For correctness, the storage must reject old holders, for example by their fencing tokens.
// - ZooKeeper and etcd give you sessions, ordered numbers and watches. They supply the token, but checking it is still your job.
//
// **Test yourself.**
//
// 1. A client holds a lease on a file. Why is it not enough to check the lease just before writing?
// 2. A storage server has seen fencing token 8, and a write arrives with token 7. What does it do, and does it need a clock for that?
// 3. A lock keeps two workers from resizing the same image. Does it need fencing tokens?
// 4. Redlock takes a lock on a majority of Redis servers. How can two clients both get a majority?
// 5. What happens to a ZooKeeper client's ephemeral entry if the client freezes for longer than its session's timeout?
//
// <details><summary>Short answers</summary>
//
// 1. The client can pause between the check and the write, or the write can be delayed.
// 2. It rejects the write. It only compares two numbers, so it needs no clock.
// 3. No, if both would produce the same image. The lock is for efficiency, and a second holder only wastes some work.
// 4. The first client's keys expire while it is paused, or a key expires early because a server's clock jumps.
// 5. It is removed, and the client does not find out until it reconnects.
// </details>
//
// ## The next problem
//
// Here you knew where to look. In production, you see only the symptoms. **Can you recognize a failure from the outside?** Take a shift in
// [the incident room](../../docs/incidents.md), where this lesson will help you with one of the outages.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 7 · Chubby, Google's lock service
//
// ZooKeeper and etcd both follow Google's **Chubby**. A Chubby installation, or *cell*, usually has five replicas, which elect a *master*
// to serve all requests. The data is a tree of small files, and every file is also a lock. A typical use is to choose a primary: the
// server that gets the lock writes its address into the file, for clients to find. Such locks are *coarse-grained*, held for hours or
// days, so the load hardly depends on how busy the applications are.
//
// Why a service, and not a consensus library? Adding a lock to an existing program takes a few lines, while rebuilding it around consensus
// does not. And the service supplies the majority, so one surviving application server can carry on.
//
// Chubby's fencing token is called a *sequencer*. For servers that cannot check it, there is the *lock-delay*: if a holder fails without
// releasing its lock, Chubby keeps the lock unavailable for up to a minute, so that late requests can drain. That makes the accident
// rarer, but a request that arrives even later still causes it.
//
// #### Sessions
//
// A Chubby session's lease lasts 12 s, and the client renews it with **KeepAlive** requests. If the lease runs out at the master, the
// master ends the session and frees its locks.
//
// But the silence may be the master's fault. When a master crashes, the replicas elect another in a **failover**. If every
// client gave up its locks in the meantime, every application would have to elect a new primary. So a client whose lease runs out does not
// give up yet:
//
// ```text
// last renewal
//      ├── lease, 12 s ──┼────────── grace period, 45 s ──────────┼──────────▶
//             safe                       jeopardy                   expired
// ```
//
// In **jeopardy**, the client does not know whether its session still exists. So it empties its cache of files and blocks the application's
// calls. It keeps sending KeepAlives for a **grace period** of 45 s. If a master renews the lease in that time, the session is *safe*
// again; otherwise it has *expired*.
//
// The new master does its part. Sessions and locks are in the replicated database, but the lease timers were only in the old master's
// memory. So it assumes that every lease had just been renewed, and starts them all afresh.
//
// The Chubby paper records 61 outages in a sample of cells over a few weeks; 52 of them were shorter than 30 s.

// %%
var question = "In how many of the 61 outages did a client with an open session "
        + "lose the session?";
predict(question, "", "all 61", "about half", "9 at most")

// %% [markdown]
// Here is our model of Chubby, in which a failover is a restart of the master. Each client's application reads one file every second. You
// can skip the lines about that file until we come to caches.

// %%
interface Chubby {
    enum Status { MASTER, SAFE, JEOPARDY, EXPIRED }
    Duration LEASE = seconds(12), GRACE = seconds(45);
    record KeepAlive(Duration sent) {}  record Renewed(Duration sent) {}
    record Get() {}                     record Value(String text, boolean cacheable) {}
    record Put(String text) {}          record Stored() {}
    record Invalidate() {}              record Dropped() {}
    record LeaseOver(NodeId client) {}  record Expired() {}       record Renew() {}
}
class ChubbyMaster extends Node<Object> implements Chubby {
    Set<NodeId> sessions, cachers = new TreeSet<>();
    String file, pending;                            // pending: a write that waits
    NodeId writer;
    Status status = Status.MASTER;

    @Override protected void start() {               // runs again after a crash
        file = disk().read("file", "old");
        sessions = new TreeSet<>(disk().read("sessions", peers()));
        for (NodeId client : sessions) after(LEASE, new LeaseOver(client));
        cachers.addAll(sessions);                    // assume the worst
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case LeaseOver(var c) -> { sessions.remove(c); cachers.remove(c); save(); }
            case Object _ when !sessions.contains(from) -> send(from, new Expired());
            case KeepAlive _ when pending != null && cachers.contains(from) ->
                send(from, new Invalidate());        // no renewal until it complies
            case KeepAlive(Duration sent) -> {
                after(LEASE, new LeaseOver(from));   // restarts this timer
                send(from, new Renewed(sent));
            }
            case Get _ -> {
                if (pending == null) cachers.add(from);
                send(from, new Value(file, pending == null));
            }
            case Put(String text) -> {
                pending = text; writer = from;
                for (NodeId client : cachers) send(client, new Invalidate());
            }
            case Dropped _ when pending != null -> cachers.remove(from);
            default -> {}
        }
        if (!cachers.isEmpty()) return;              // wait for every cache
        if (pending == null) return;
        file = pending; pending = null; save();
        send(writer, new Stored());
    }
    void save() {
        disk().write("file", file);
        disk().write("sessions", List.copyOf(sessions));
        disk().sync();
    }
}

// %%
class ChubbyClient extends Node<Object> implements Chubby, ClientNode {
    Status status;
    String file = "none";                            // the cached copy

    @Override protected void start() {
        renewed(now());
        after(random().delay(ms(0), LEASE.minusSeconds(1)), new Renew());
        after(ms(500), new Get());
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (status == Status.EXPIRED) return;
        NodeId master = members().getFirst();
        boolean safe = status == Status.SAFE;
        switch (msg) {
            case Get get -> {                        // the application's reads
                if (safe && file.equals("none")) send(master, get);
                after(seconds(1), get);
            }
            case Value v when safe && v.cacheable() -> file = v.text();
            case Put put when safe -> send(master, put);
            case Invalidate _ -> { file = "none"; send(master, new Dropped()); }
            case Renew retry -> {
                send(master, new KeepAlive(now()));
                after(seconds(1), retry);
            }
            case Renewed(Duration sent) -> renewed(sent);
            case LeaseOver _ -> {
                status = Status.JEOPARDY;
                file = "none";                       // no lease, no cache
            }
            case Expired _ -> { status = Status.EXPIRED; file = "none"; }
            default -> {}
        }
    }
    void renewed(Duration sent) {                    // counts from when we asked
        Duration left = sent.plus(LEASE).minus(now());
        if (left.isNegative()) return;
        status = Status.SAFE;
        after(LEASE.minusSeconds(1), new Renew());
        after(left, new LeaseOver(id()));
        after(left.plus(GRACE), new Expired());
    }
}

// %% [markdown]
// Let's crash the master and watch three sessions.

// %%
Run<Node<?>> outage(int clients, int length) {       // seconds without a master
    return cluster(1, ChubbyMaster::new).with(clients, ChubbyClient::new)
            .names("cell", "Ann", "Bob", "Cy").fifo()
            .crash(0, seconds(20), seconds(20 + length))
            .run(seconds(Math.max(90, 35 + length)));
}
long expired(Run<?> run) {
    return run.nodesOf(ChubbyClient.class).stream()
            .filter(client -> client.status == Chubby.Status.EXPIRED).count();
}
knob("time without a master (s)", List.of(5, 30, 45, 51, 57), length -> {
    var run = outage(3, length);
    return sessionChart(run, expired(run));
}).at(30)

// %% jupyter={"source_hidden": true}
// The answer to the prediction: can an outage of 30 s end a session?
reveal(question, outagesThatEndASession(length -> expired(outage(8, length))))

// %% [markdown]
// Each client enters jeopardy when its own lease ends. Move the slider to lengthen the outage. An outage of up to 45 s fits into the
// grace period: applications see a delay, and keep their locks. Between 45 and 57 s, a session's fate depends on how much of its lease was
// left. The paper does not count lost sessions, but by our model 52 outages were too short to end one, which leaves at most nine.
//
// The grace period does not help a client that is cut off from a *working* master. That master ends the session when the lease runs out.
//
// #### Caches that are never stale
//
// One master serves tens of thousands of clients, which keep reading the same files. So clients **cache** what they read. A copy must not
// go *stale* ([lesson 47](47-raft-in-the-wild.ipynb)), that is, miss a write that has been acknowledged. So the master
// remembers who may be caching each file, and a write takes three steps:
//
// 1. The master tells those clients to *invalidate* (drop) their copies. It does not send the new value, or a client that once read a file
//    would receive updates forever.
// 2. It waits until each of them has acknowledged this, or has lost its lease. Reads are still answered, but must not be cached.
// 3. Only then does the write take effect.
//
// Ann and Bob both cache a file. We cut Ann off with a network *partition*, and a second later Bob writes.

// %%
Cluster<Node<?>> cellWithWrite(Duration at) {
    class Publisher extends ChubbyClient {
        @Override protected void start() { super.start(); after(at, new Put("new")); }
    }
    return cluster(1, ChubbyMaster::new).with(1, ChubbyClient::new)
            .with(1, Publisher::new).names("master", "Ann", "Bob").fifo();
}
var cutOff = cellWithWrite(seconds(16)).seed(2)
        .partition(seconds(15), seconds(33), 1)      // node 1 is Ann
        .run(seconds(35));
copies(cutOff)

// %% [markdown]
// Each bar is one node's copy. Bob drops his immediately, but Ann never hears the invalidation, so the write waits for her lease to end.
// Remove the partition, and the write takes milliseconds. Cached reads are free and current, and the writers pay for it.
//
// **Why no cache is stale.** A client that acknowledged has dropped its copy, and cannot cache another until the write is done. What about
// a client whose lease has ended at the master? Our client counts its 12 s from *sending* the KeepAlive, and the master from *receiving*
// it, which is later. So the client's lease ended first: it is in jeopardy, and has dropped its copy too.
//
// Unlike fencing, this argument needs clocks. They may show different times, but the master's must not run faster than the client has
// allowed for. And a client that was paused must look at its clock before it trusts its cache again. *Try it:* make the master's clock 5%
// fast by adding `.fault(new Fault.ClockDrift(ms(0), 0, 0.05))`, and Ann's cache goes stale.

// %% [markdown]
// ### 8 · ZooKeeper: fast reads that may be stale
//
// In Chubby, one silent client can hold up a write for a whole lease. ZooKeeper's interface is *wait-free*: no request waits for another
// client. So there is no `lock` call, and a write does not wait for those who watch it.
//
// Every ZooKeeper server has a copy of the tree, and a client connects to any one of them. That server forwards *writes* to the **leader**,
// which gives each a number, its **zxid**, and commits it once a majority has logged it. All servers apply the writes in zxid order; this
// protocol is Zab (lesson 48). But a server answers *reads* from its own copy, without asking any other.
//
// So more servers handle more reads, but fewer writes, because the leader sends each write to all of them. From 3 to 13 servers, the
// paper's reads rise from 87,000 to 460,000 per second, and its writes fall from 21,000 to 8,000. There are two ordering guarantees:
//
// - **Linearizable writes.** All writes take effect in one order, each at some moment between its request and its response.
// - **FIFO client order.** Each client's requests take effect in the order in which it sent them, so it can send many without waiting.
//
// Our model leaves out Zab's acknowledgements and all failures. Each *follower*, a server other than the leader, has one client, and links
// keep messages in order, as TCP does.

// %%
interface Zoo {
    record SetData(String path, String value) {}     record Done() {}
    record GetData(String path) {}                   record Found(String value) {}
    record Sync() {}                                 record Synced() {}
    record Forward(Object request) {}
    record Commit(int zxid, SetData write, NodeId origin) {}
}

// %%
class ZooServer extends Node<Object> implements Zoo {
    Map<String, String> tree = new TreeMap<>();
    List<Object> queue = new ArrayList<>();          // my client's requests
    NodeId client;
    boolean waiting;                                 // for the leader
    int zxid;                                        // of the last write applied

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Forward(SetData write) -> {         // only the leader gets these two
                var commit = new Commit(zxid + 1, write, from);
                for (NodeId s : group()) if (!s.equals(id())) send(s, commit);
                apply(commit);
            }
            case Forward(Sync _) -> send(from, new Synced());  // behind earlier commits
            case Commit commit -> apply(commit);
            case Synced _ -> finish();
            default -> { client = from; queue.add(msg); }
        }
        while (!waiting && !queue.isEmpty()) serve(queue.removeFirst());
    }
    void serve(Object request) {
        if (request instanceof GetData(String path)) {
            send(client, new Found(tree.getOrDefault(path, "old")));
        } else {
            send(group().getFirst(), new Forward(request));
            waiting = true;                          // RULE 4: FIFO client order
        }
    }
    void apply(Commit commit) {
        String path = commit.write().path();
        tree.put(path, commit.write().value());
        zxid = commit.zxid();
        if (commit.origin().equals(id())) finish();
    }
    void finish() { waiting = false; send(client, new Done()); }
}

// %% [markdown]
// A client sends all its requests without waiting. `ensemble` gives two such clients and three servers to the model checker.

// %%
class ZooClient extends Node<Object> implements Zoo, ClientNode {
    record PhoneCall() {}
    final String server;
    final List<Object> requests;
    List<String> seen = new ArrayList<>();
    boolean phones, awaitsCall;

    ZooClient(String server, Object... requests) {
        this.server = server;
        this.requests = List.of(requests);
    }
    ZooClient thenPhone() { phones = true; return this; }
    ZooClient afterCall() { awaitsCall = true; return this; }

    @Override protected void start() { if (!awaitsCall) ask(); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof PhoneCall && awaitsCall) ask();
        if (msg instanceof Done && phones) send(members().getLast(), new PhoneCall());
        if (msg instanceof Found(String value)) seen.add(value);
    }
    void ask() {
        var to = members().stream().filter(n -> n.name().equals(server)).findFirst();
        for (Object request : requests) send(to.orElseThrow(), request);
    }
}
Exploration<Node<?>> ensemble(Supplier<ZooClient> ann, Supplier<ZooClient> bob) {
    return explore(3, ZooServer::new).with(1, ann).with(1, bob)
            .names("leader", "n1", "n2", "Ann", "Bob").fifo();
}
List<String> bobSaw(distsys.run.explore.State<Node<?>> state) {
    return ((ZooClient) state.nodes().getLast()).seen;
}

// %% [markdown]
// Ann writes through server n1, waits for the acknowledgement, and phones Bob, who reads from n2. Must he see her write?

// %%
Exploration<Node<?>> phoneCall(Object... bobsRequests) {
    return ensemble(() -> new ZooClient("n1", new Zoo.SetData("/x", "new")).thenPhone(),
                    () -> new ZooClient("n2", bobsRequests).afterCall())
        .always("Bob sees Ann’s write", s -> !bobSaw(s).contains("old"));
}
var read = new Zoo.GetData("/x");
phoneCall(read).verdict(view -> zooCards(view))      // try (new Zoo.Sync(), read)

// %% [markdown]
// No: the commit is still on its way to n2. **Reads are not linearizable, and can be stale.** If that matters, Bob sends `sync` before his
// read. It travels to the leader, whose reply follows all earlier commits down the same ordered link. The read waits behind it (rule 4), so
// n2 has applied Ann's write by then. This is cheaper than a write, since nothing is logged or broadcast. It does assume that the leader
// has not just been replaced without knowing it.

// %% tags=["check"]
{
    long some = expired(outage(8, 51));
    assert expired(outage(8, 45)) == 0 && some > 0 && some < 8 && expired(outage(8, 57)) == 8 : some;
    assert outage(3, 30).spans("status").stream().filter(span -> span.is(Chubby.Status.JEOPARDY)).count() == 3 : "jeopardy";
    assert staleSeconds(cutOff) == 0 && writeSeconds(cutOff) > 2 && writeSeconds(cutOff) < 12 : writeSeconds(cutOff);
    assert expired(cutOff) == 1 && ((ChubbyClient) cutOff.node(2)).file.equals("new") : "Ann's session expires";
    var cell = cellWithWrite(seconds(16)).seed(2);
    assert writeSeconds(cell.run(seconds(35))) < 0.05 : "no partition";
    var drifting = cell.partition(seconds(15), seconds(33), 1).fault(new Fault.ClockDrift(ms(0), 0, 0.05)).run(seconds(35));
    assert staleSeconds(drifting) > 0.1 : staleSeconds(drifting);
    class Edited extends ChubbyClient {
        @Override protected void start() { super.start(); after(seconds(16), new Put("edited")); }
    }
    var edited = cluster(1, ChubbyMaster::new).with(1, ChubbyClient::new).with(1, Edited::new).names("master", "Ann", "Bob").fifo()
            .seed(2).partition(seconds(15), seconds(33), 1).fault(new Fault.ClockDrift(ms(0), 0, 0.05)).run(seconds(35));
    assert staleSeconds(edited) > 0.1 : "stale, whatever value is written";
    var failedOver = cell.crash(0, seconds(14), seconds(15)).run(seconds(35));
    assert failedOver.sent("Stored") == 1 && staleSeconds(failedOver) == 0 : "a write after a fail-over";

    assert phoneCall(read).hasViolation() && phoneCall(new Zoo.Sync(), read).holds("Bob sees Ann’s write") : "sync";
    assert phoneCall(new Zoo.Sync(), read).sometimes("he reads", s -> bobSaw(s).contains("new")).holds("he reads") : "no read";
}

// %% tags=["check"] without="RULE 4"
assert phoneCall(new Zoo.Sync(), new Zoo.GetData("/x")).hasViolation() : "rule 4";

// %% [markdown]
// ### 9 · The real ZooKeeper
//
// The next cell starts three ZooKeeper servers on your machine, each in its own process. They need a few seconds to start, and the first
// run downloads 7 MB. If ZooKeeper cannot be downloaded, the cells say so. We hold back the messages to one of the followers:

// %% tags=["live"] sample="49-stale-read"
import distsys.wild.*;

var zoo = ZooKeeper.of(3);
var real = Wild.start(zoo);
String leader = zoo.leader(), other = leader.equals("n1") ? "n2" : "n1";
System.out.println("write 1:    " + zoo.write(leader, "/x", "1"));
System.out.println("sync:       " + zoo.sync(other, "/x"));
System.out.println(zoo.slow(other));
System.out.println("write 2:    " + zoo.write(leader, "/x", "2"));
System.out.println("read there: " + zoo.read(other, "/x"));
System.out.println("sync:       " + zoo.sync(other, "/x"));
System.out.println(zoo.quick(other));
System.out.println("sync:       " + zoo.sync(other, "/x"));
System.out.println("read there: " + zoo.read(other, "/x"))

// %% [markdown]
// The second write is acknowledged, because two of three servers have it, yet the delayed follower still returns 1. There, `sync` cannot
// finish until the held messages arrive; after that, the read returns 2. Next we kill the leader. Look at the zxid, in hexadecimal: its
// last eight digits are a counter that restarts with each new leader, and the digits before them are the *epoch*, which increases.

// %% tags=["live"] sample="49-new-leader"
real.kill(leader).run(seconds(1));
String next = zoo.leader();
System.out.println(next + " leads; write 3: " + zoo.write(next, "/x", "3"));
real.stop();
real

// %% [markdown]
// ### The readings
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
// ### Four more questions
//
// 1. A Chubby session's lease is 12 s and its grace period is 45 s. What is the shortest outage that can end a session?
// 2. Forty clients wait for a lock and watch its owner's entry. How many notifications are sent when the owner releases the lock?
// 3. Ann writes a value through one ZooKeeper server and then phones Bob. He reads the old value from another. Which guarantee is violated?
// 4. A *read lock* admits many clients at the same time if they only read. Which entry must a writer watch, and which must a reader watch?
//
// <details><summary>Short answers</summary>
//
// 1. Just over 45 s.
// 2. Forty, one per waiting client.
// 3. None: ZooKeeper does not guarantee that a read sees the latest write. Bob has to call `sync` first.
// 4. A writer watches the entry just before its own, and a reader the last writer's entry before its own. See section 2.4 of the paper.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | fencing token | a number that grows with each owner of a lock, and that a storage server can check; Chubby's *sequencer* contains one |
// | ephemeral entry | an entry that is removed when the session of the client that created it ends |
// | watch | a client's request to be notified when something changes |
// | herd effect | many clients are woken for something that only one of them can get |
// | grace period | the time for which a Chubby client keeps trying to save its session after its lease has run out |
// | znode | an entry in ZooKeeper's tree of data |
