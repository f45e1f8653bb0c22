// %% [markdown] tags=["edition:4"]
// # 57 · Scaling memcache
//
// In 2013, Facebook's caches answered billions of requests a second, far more than its databases could have handled. But a cache is a
// second copy of the data, and two copies can disagree. This lesson shows how Facebook kept them close enough, from one cache server to
// data centres on different continents.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 30–60 min · the assigned reading 75 min |
// | **Needs** | [50](50-consistency-models.ipynb): stale reads |
// | **Goals** | explain how a cache beside a database comes to hold a stale value forever; prevent that with a lease, which also keeps a thousand servers from sending the same query; predict what happens when a cache dies; explain how deletes reach other clusters and regions |
// | **Assumptions** | *network:* delays each message differently; loses none, except in one puzzle · *processes:* a cache or a web server may crash · *database:* a single one, which never fails |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.MemcacheFigures.*;
import distsys.algo.memcache.*;
import distsys.algo.memcache.Cache.*;
import distsys.algo.memcache.Database.*;
import distsys.run.Fault;
import distsys.run.explore.State;

lesson("57-memcache")

// %% [markdown]
// ## 1 · Every server did the right thing
//
// A web server that needs a value asks the cache first. If the value is not there, it queries the database and *sets* the result in the
// cache, for the next reader. To change a value, a web server updates the database and then *deletes* the key from the cache.
//
// That sounds safe: every change is followed by a delete. Let's try it with one reader, one writer and one key, whose value changes from 0
// to 1. Nothing crashes and no message is lost; the reader's set is merely slow.

// %%
int writeAt = 8, setDelay = 10;                     // ms
var slowSet = race(PlainCache::new, writeAt, setDelay);
drawRace(slowSet)

// %% [markdown]
// The reader fetches 0 just before the writer changes it to 1. The writer's delete finds nothing to remove,
// and then the reader's set arrives and stores 0. A value that is out of date is called *stale*, and this is a **stale set**.
//
// The cache is not just a little behind. No further delete is coming, so every reader may get 0 until the next write, which may never
// happen. And at billions of requests a second, even an unlikely order of events occurs regularly. *Try it:* shorten `setDelay` until the
// cache ends up empty.
//
// ## 2 · How it works
//
// ### What is the cache for?
//
// People read far more posts than they write, and one popular Facebook page needed 521 different items on average. **memcached** is a
// simple server that holds such items in a hash table in memory. It offers `get`, `set` and `delete`, and when memory is full it *evicts*
// the least recently used items. Facebook calls the distributed system that it built from these servers **memcache**.
//
// A get that finds its key is a **hit**; one that does not is a **miss**. Suppose that 99 of 100 gets are hits. Then the databases see 1%
// of the reads, and are sized for that load. If the hit rate drops to 98%, their read load *doubles*. So the cache does more than make
// pages fast: it protects the databases. The design therefore has two goals:
//
// - **Keep stale values short-lived.** It does little harm to see a friend's edit a second late, but it must not stay hidden forever.
// - **Avoid bursts of misses**, which could overwhelm the databases.
//
// We will meet both goals for a single cache first (sections 2 to 5). Then we let the site grow to hundreds of caches (section 6), to
// several groups of caches in one location (section 7), and to several continents (section 8).

// %% jupyter={"source_hidden": true}
// Drawing: a read that misses, and a write (after figure 1 of the paper)
lookAsideCache()

// %% [markdown]
// Steps 1 to 5 are a read, and steps 6 and 7 a write. This is a **look-aside cache**, or *cache-aside*: the cache does not fetch anything
// itself, so it needs to know nothing about the database, and can hold the result of any computation. The database has the authoritative
// data. A cache may therefore drop any value at any time, which costs a miss but never gives a wrong answer. Deleting a copy because the
// original has changed is called **invalidation**.
//
// Press **Play** to follow a read and a write through one cache. In our code a set is the message `Put`, keys are numbers, and a key's
// value starts at 0 and grows by one with each update.

// %%
var inTurn = race(PlainCache::new, 12, 0);          // the write starts at 12 ms
inTurn.view().row("value", "{values.1}").title("One read and one write")
        .tiers("cache", "reader writer", "database").role("reader writer", "web server")
        .label("Get", "get").label("Miss", "miss").label("Query", "query")
        .label("Value", "value {value}").label("Put", "set {value}")
        .label("Update", "update").label("Updated", "updated to {value}")
        .label("Delete", "delete").label("Deleted", "deleted")
        .note("Put", "The cache now has a copy: {value}.")
        .note("Update", "The database changes, so any copy is now stale.")
        .note("Delete", "The cache drops its copy, if it has one.")

// %% [markdown]
// ### Why is a write an update followed by a delete?
//
// **Why not set the new value?** Suppose that Ann writes 1 and Bob writes 2. The database applies Ann's update first, but the cache
// receives Bob's set first. Now the database has 2 and the cache keeps 1. Two deletes, in contrast, have the same effect in either order.
// A delete is also *idempotent*: repeating it does no harm, so it can safely be resent.
//
// **Why not delete first?** A reader could then miss between the delete and the update, fetch the old value and set it. No delete would
// follow to remove it.
//
// ### How can the cache recognize a stale set?
//
// Even with the right order, the race of section 1 remains. What makes the late set dangerous is that **a delete arrived between the
// reader's miss and its set**. The cache takes part in all three events, so it can detect this, provided that it can connect the set to
// its miss:
//
// 1. The cache answers a miss with a number, a **token**, which the reader must return with its set.
// 2. A delete invalidates all tokens that have been issued for its key.
// 3. The cache rejects a set whose token is invalid.
//
// The token represents a *lease* ([lesson 20](../2-filesystems/20-google-file-system.ipynb)), a permission that expires. This one permits
// filling one key, and a delete ends it early. We add its time limit later.
//
// Why is that enough? Suppose that a reader has fetched a value, and an update then makes it stale. The reader got its token before it
// sent the query, and the writer sends its delete only after the update. So the order must be:
//
// *token issued → query → update → delete arrives*
//
// The delete always comes after the token. All that is left open is whether it comes before or after the reader's set:
//
// | which arrives first? | what happens to the stale value |
// |---|---|
// | the set | it is stored, and then the delete removes it |
// | the delete | the token is now invalid, so the set is rejected |
//
// Either way, **once an update's delete has arrived, the cache never again holds an older value**. A rejected set costs only another miss.
//
// This does not make every read fresh: between the update and the arrival of its delete, readers can still get the old value. The argument
// also rests on two assumptions, which become hard to meet as the site grows:
//
// - **Every delete arrives** (section 7).
// - **A query sees all earlier updates** (section 8).
//
// **Our model leaves out** eviction and expiry of values, and has a single cache server and a database that never fails.
//
// ## 3 · The protocol in Java
//
// Does the argument survive in code? We need two classes. The first is the web server. It talks to the library's `Database`, which answers
// a `Query` with a `Value`, and an `Update` with `Updated`. The token travels to the database and back, so that the web server need not
// remember it. Ignore `Wait` and `Retry` until section 4.

// %%
class WebServer extends Node<Object> {
    record Retry(int key, int number) {}           // a timer; each has its own number
    int retries;

    NodeId database() { return members().get(0); }
    NodeId cache() { return members().get(1); }

    void read(int key) { send(cache(), new Get(key)); }
    void write(int key) { send(database(), new Update(key)); }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Miss(int key, long token) -> send(database(), new Query(key, token));
            case Value(int key, long value, long token) ->
                    send(cache(), new Put(key, value, token));
            case Updated updated -> {
                send(cache(), new Delete(updated.key()));  // RULE 1: invalidate
            }
            case Wait(int key) -> after(ms(5), new Retry(key, retries++));
            case Retry retry -> read(retry.key());
            default -> {}                          // Hit or Deleted: we are done
        }
    }
}

// %% [markdown]
// The second is a cache with the simplest token that works: the number of deletes that it has seen for the key. If that number is still
// the same when the set arrives, no delete came in between. You will write a cache with complete leases in the exercise.

// %%
class TokenCache extends Cache implements Inspectable {
    Map<Integer, Long> values = new TreeMap<>();
    Map<Integer, Long> deletes = new TreeMap<>();  // how many, for each key

    public Long value(int key) { return values.get(key); }
    long validToken(int key) { return deletes.getOrDefault(key, 0L); }

    @Override protected void get(NodeId from, int key) {
        if (values.containsKey(key)) send(from, new Hit(key, values.get(key)));
        else send(from, new Miss(key, validToken(key)));
    }
    @Override protected void put(int key, long value, long token) {
        if (token != validToken(key)) return;      // RULE 2: check the token
        values.put(key, value);
    }
    @Override protected void delete(int key) {
        values.remove(key);                        // RULE 3: drop the value
        deletes.put(key, validToken(key) + 1);     // RULE 4: invalidate its tokens
    }
}

// %%
var guarded = race(TokenCache::new, 8, 10);         // the race of section 1
drawRace(guarded)

// %% [markdown]
// The messages arrive in the same order as before. But the delete has made token 0 invalid, so the cache stays empty, and the next reader
// will fetch 1.
//
// That was one order of messages. The *model checker* ([lesson 00](../0-start-here/00-start-here.ipynb)) `explore` tries every order, here
// for two readers and two writers. Whenever no message is left in flight, the cache must be empty or agree with the database.

// %%
class Reader extends WebServer implements ClientNode {
    @Override protected void start() { read(1); }
}
class Writer extends WebServer implements ClientNode {
    @Override protected void start() { write(1); }
}

Exploration<Node<?>> search(Supplier<Cache> cache, int readers, int writers) {
    return explore(1, () -> new Database(ms(0))).with(1, cache)
            .with(readers, Reader::new).with(writers, Writer::new)
            .names("database", "cache").timeouts(2)           // retries, at most
            .always("no stale value remains",
                    state -> !state.messages().isEmpty() || !isStale(state.nodes()));
}
var everyOrder = search(TokenCache::new, 2, 2);
everyOrder.verdict(view -> view.rows("values"))

// %% [markdown]
// **Now you.** Replace `TokenCache` with `PlainCache`, which ignores tokens, and the same search finds a stale value. Then comment out one
// `RULE` line at a time, and run that class's cell and the search again. How does the stale value survive in each case?
//
// <details><summary>Answer</summary>
//
// Without rule 1, no delete is sent. Without rule 3, a value that was set before the delete stays. Without rule 2 or rule 4, a set that
// arrives after the delete is accepted, as in section 1.
// </details>
//
// ## 4 · Many readers miss at the same time
//
// Tokens serve our first goal. What about the second, avoiding bursts of misses? Every delete causes some. Suppose that a post is read 600
// times a second, and fetching it from the database takes 20 ms. Someone edits the post, so it is deleted from the cache.

// %%
var question = "How often is the database queried for this post "
        + "before the post is in the cache again?";
predict(question, "", "once", "about 13 times", "about 600 times")

// %% [markdown]
// ### Measure it
//
// A `Crowd` of readers arrives at random times. An `Editor` edits the post again and again, and we count the queries that each refill
// takes.
//
// <!-- reveal -->

// %%
class Crowd extends WebServer {
    final int perSecond, posts;
    Crowd(int perSecond, int posts) { this.perSecond = perSecond; this.posts = posts; }
    @Override protected void start() {
        after(random().exponential(seconds(1).dividedBy(perSecond)), "next");
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg.equals("next")) { read(random().nextInt(posts)); start(); }
        else super.receive(from, msg);
    }
}
class Editor extends WebServer {
    final int every;                               // ms
    Editor(int every) { this.every = every; }
    @Override protected void start() { after(ms(every), "next"); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg.equals("next")) { write(0); start(); }
        else super.receive(from, msg);
    }
}

// %%
int refills = 15;
double queriesPerRefill(Supplier<Cache> cache, int perSecond, int queryMs) {
    int every = 60 + 2 * queryMs, cores = 1_000;
    var run = cluster(1, () -> new Database(ms(queryMs))).with(1, cache)
            .with(1, () -> new Crowd(perSecond, 1)).with(1, () -> new Editor(every))
            .machine(0, Machine.cores(cores)).latency(constant(micros(200)))
            .withoutFields().events(10_000_000).run(ms(refills * every)).orThrow();
    return ((Database) run.node(0)).queries() / (double) refills;
}
int readsPerSecond = 600, queryMs = 20;
double herd = queriesPerRefill(TokenCache::new, readsPerSecond, queryMs);
System.out.println("%.1f queries per refill, on average".formatted(herd));

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from that measurement with its original numbers
reveal(question, herdInWords(queriesPerRefill(TokenCache::new, 600, 20)))

// %% [markdown]
// The first reader misses and queries the database. For the next 20 ms the cache is still empty, so every reader that arrives does the
// same. That makes about 600 × 0.02 = 12 more queries, all for the same value; network delay and chance account for the rest. This is a
// **thundering herd**, or *cache stampede*. It hits keys that are both read and written often. It also feeds itself: the queries slow the
// database down, which keeps the cache empty for longer, which lets more readers miss.
//
// One query would have been enough, and the cache already hands out permission to fill a key. So let it **give the lease to only one
// reader at a time**. It tells the others to `Wait` a few milliseconds and ask again, by which time the value is usually there. But the
// holder might crash before it sets the value, and then the others would wait forever. So **a lease expires**, and the next reader gets a
// new one.
//
// The chart compares our `TokenCache` with the library's `LeaseCache`, which follows these two rules.

// %%
int perQuery = 20;                                 // ms
herdChart(perQuery, refills, List.of(150, 300, 600, 900),   // reads per second
        rate -> queriesPerRefill(TokenCache::new, rate, perQuery),
        rate -> queriesPerRefill(() -> new LeaseCache(seconds(10)), rate, perQuery))

// %% [markdown]
// If every miss gets a token, the herd grows with the key's popularity. With one lease at a time, a refill takes one query, however many
// readers there are. The price is that the other readers wait.
//
// Facebook goes a step further: by default, a cache issues at most one token per key every 10 s. On a set of keys that were prone to
// herds, leases cut the peak from 17,000 queries a second to 1,300. And a reader that can live with old data need not wait: memcached
// keeps a deleted value aside for a short time, and can return it *marked as stale*.

// %% [markdown]
// ## 5 · Your turn: a cache that grants leases
//
// `MyCache` is used by many web servers. For each message that arrives, one of these methods is called:
//
// - `get(from, key)`: answer with `Hit(key, value)`, `Miss(key, token)` or `Wait(key)`, always exactly one of the three. Only one server at
//   a time holds the lease on a key, and others wait only while that lease is valid. If the holder asks again, you may either tell it to
//   wait or send it the same token again, and in the second case you may renew the lease. A lease expires after `LEASE`, because its holder
//   may have crashed; `now()` gives the time.
// - `put(key, value, token)`: a server has fetched the value. Accept it if its token belongs to a lease that is still valid. Refuse it if
//   the key has been deleted since the token was issued.
// - `delete(key)`: the value has changed. From now on you must not return an older value to any server.
//
// **Before you write any code**, try to answer these questions:
//
// - Can two leases for the same key have the same token?
// - A value arrives after its lease has expired, but no other server has been given a lease since. Does it matter whether you accept it?

// %%
class MyCache extends Cache {
    record Lease(long token, java.time.Duration until) {}

    final Map<Integer, Long> values = new TreeMap<>();
    final Map<Integer, Lease> leases = new TreeMap<>();
    long last;

    @Override protected void get(NodeId from, int key) {
        // BEGIN SOLUTION
        Lease lease = leases.get(key);
        if (values.containsKey(key)) {
            send(from, new Hit(key, values.get(key)));
        } else if (lease != null && now().compareTo(lease.until()) < 0) {
            send(from, new Wait(key));
        } else {
            leases.put(key, new Lease(++last, now().plus(LEASE)));
            send(from, new Miss(key, last));
        }
        // END SOLUTION
    }

    @Override protected void put(int key, long value, long token) {
        // BEGIN SOLUTION
        Lease lease = leases.get(key);
        if (lease == null || lease.token() != token) return;
        values.put(key, value);
        leases.remove(key);
        // END SOLUTION
    }

    @Override protected void delete(int key) {
        // BEGIN SOLUTION
        values.remove(key);
        leases.remove(key);
        // END SOLUTION
    }
}

// %%
grade("57-lease", MyCache.class)

// %% [markdown]
// <details><summary>Our answers</summary>
//
// - No, they must differ. Otherwise a value fetched under the first lease could be stored under the second, although the key may have been
//   deleted in between.
// - No. If the key had been deleted, the lease would be gone. A lease that is still recorded proves that no delete has arrived since the
//   miss.
// </details>

// %% [markdown]
// ## 6 · Hundreds of caches, and one dies
//
// One machine cannot hold all keys, so Facebook divides them among hundreds of caches, by *consistent hashing* (lesson 56). This is
// *sharding* ([lesson 20](../2-filesystems/20-google-file-system.ipynb)), also called data partitioning. The caches and the web servers
// that use them form a **cluster**. Each key still lives on one cache, so leases work as before. But among hundreds of machines, failures
// are routine. Where should the readers of a dead cache go?
//
// **To the database?** Then every one of their reads becomes a query, which is the burst of misses that we must avoid.
//
// **To the other caches?** They are already busy, and keys are not equally popular. A single **hot key**, one that is read very often, can
// make up 20% of a cache's requests. The cache that inherits this key might collapse too, and then the next.
//
// So the load must go to machines that have nothing else to do. Facebook keeps about 1% of its caches idle, as the **gutter**. A web
// server that gets no response from a cache asks the gutter instead, and fills it after a miss. For simplicity, our `Stranded` readers
// notice the crash immediately.

// %%
class Stranded extends Crowd {
    final int crashAt;                             // ms
    final boolean hasGutter;                       // the gutter is node 2
    Stranded(int perSecond, int posts, int crashAt, boolean hasGutter) {
        super(perSecond, posts);
        this.crashAt = crashAt;
        this.hasGutter = hasGutter;
    }
    boolean cacheIsDead() { return now().toMillis() >= crashAt; }
    @Override NodeId cache() {
        return members().get(cacheIsDead() && hasGutter ? 2 : 1);
    }
    @Override void read(int key) {
        if (cacheIsDead() && !hasGutter) send(database(), new Query(key, 0));
        else super.read(key);
    }
}

// %%
gutterChart(Stranded::new,
        3_000, 26, 400)         // reads per second, posts, time of the crash in ms

// %% [markdown]
// Without the gutter, the database takes the full 3,000 reads a second. With it, each of the 26 posts is fetched just once. Those 26
// queries within 100 ms are the small bump, and the same bump fills the empty cache at the start. This is the best case, because we have
// few keys and they never expire. At Facebook, the gutter's hit rate typically passed 35% within four minutes of a failure.
//
// What about our other goal? Writers do not send their deletes to the gutter, so a value there can become stale. To keep that short-lived,
// values in the gutter expire quickly.
//
// ## 7 · Several clusters: every delete must arrive
//
// Our argument for leases assumed that every delete arrives. What if one does not? Here is the run of section 2 again, in which the reader
// finishes before the writer starts. `InTurn` plays both parts. Click a message to lose it.

// %%
class InTurn extends WebServer implements ClientNode {
    record Edit() {}
    @Override NodeId database() { return members().get(2); }
    @Override protected void start() {
        if (id().index() == 0) read(1); else after(ms(12), new Edit());
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Edit) write(1); else super.receive(from, msg);
    }
}

// %%
var calm = cluster(1, InTurn::new).with(1, TokenCache::new)
        .with(1, () -> new Database(ms(0))).with(1, InTurn::new)
        .names("reader", "cache", "database", "writer")
        .latency(constant(ms(2))).run(ms(200));
calm.touch().fields("values").check("no stale value remains", r -> !isStale(r.nodes()))
        .label("Value", "value {value}").label("Put", "set {value}")
        .saying(message -> Event.typeOf(message).toLowerCase())
        .title("Which single lost message leaves a stale value?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// The `Delete`, or the `Updated` that makes the writer send it. Neither is ever resent, so the cache keeps the old value. Tokens do not
// help. A writer that crashes between the two has the same effect.
// </details>
//
// So it is fragile to leave the delete to the writer, and it gets worse as the site grows. Adding caches to a cluster does not help
// forever: a hot key still lives on one cache, and each web server has ever more caches to talk to. So Facebook runs several clusters in
// front of one set of databases. Together they form a **region**. A popular key is now cached in every cluster, which spreads its load,
// and the failure of one cluster spares the others. But each write must invalidate *all* these copies, and the writer could crash halfway
// through.
//
// The solution is to **let the database remember the deletes**. The writer attaches the affected keys to its update, so they end up in the
// database's **commit log**, its durable record of all changes. A background process on each database server, *mcsqueal*, reads that log
// and sends the deletes to all clusters. If the update was committed, its deletes are on record, whatever happens to the writer.

// %% jupyter={"source_hidden": true}
// Drawing: how a delete reaches every cluster of a region
deletesFromTheLog()

// %% [markdown]
// If deletes are lost, mcsqueal can replay them from the log, because repeating a delete does no harm. It can also pack many deletes into
// one packet, which web servers that each sent their own would do less effectively.
//
// Why does the writer still send a delete of its own, in step 2? The path through the log takes a moment, and a user who saves a change
// and reloads the page expects to see it. Deleting the key in the writer's cluster makes that next read miss and fetch the new value.
//
// ## 8 · Several regions: a query can return a stale value
//
// To be close to its users and to survive the loss of a data centre, Facebook runs several regions. One, the *master region*, has the
// *primary* databases, which take all writes. The *remote* regions have read-only copies, called **replicas**, which receive the updates
// with some delay. A reader that misses queries its local replica.
//
// That breaks our second assumption, that a query sees all earlier updates.
//
// ### Who should send the delete to a remote region?
//
// Suppose that the master region sent its deletes straight to the remote caches:

// %% jupyter={"source_hidden": true}
// Drawing: a delete that overtakes its update
overtakingDelete()

// %% [markdown]
// The lease cannot help. It protects a reader whose token was issued *before* the delete, and this token was issued after it. We need the
// delete to arrive after the *replica* has the update. So **each region's mcsqueal takes the deletes from the log of its local database**.
// Now a delete cannot overtake its update, and the argument of section 2 holds again.
//
// ### How does a remote user see her own write?
//
// Ann, in a remote region, edits her post. Her web server sends the update to the master region and deletes the key in its own cluster, as
// in section 7. Ann reloads the page, and her read misses. But the local replica does not have the update yet, so she gets the old post.
// mcsqueal will remove that stale value later, but for now her edit seems to have vanished.
//
// Her read should have gone to the primary. Sending every miss there would be slow, so we need to know which keys have just been written.
// Before it writes, her web server therefore sets a **remote marker**: a cache entry which says that the local replica may be stale for
// this key. A reader that misses looks for the marker, and if there is one, it queries the primary instead. When the update reaches the
// replica, mcsqueal deletes the marker along with the key.

// %% jupyter={"source_hidden": true}
// Drawing: a write from a remote region
remoteMarker()

// %% [markdown]
// Markers make such stale reads unlikely, not impossible: a marker can be evicted, or be removed by one write while a second is still in
// flight.
//
// ### What does the whole design promise?
//
// Each mechanism serves one of our two goals:
//
// | goal | threat | remedy |
// |---|---|---|
// | stale values are short-lived | a slow set arrives after the delete | the delete invalidates the lease |
// | | the writer crashes, or its delete is lost | deletes come from the commit log |
// | | a delete overtakes its update | each region uses its own database's log |
// | | a user reads her own write from a replica that is behind | a remote marker |
// | no bursts of misses | many readers miss one key | one lease at a time |
// | | a cache dies | the gutter |
//
// None of them guarantees that a read is fresh. The authors call the result *best-effort eventual consistency*: caches should agree with
// the database soon after a write, and nearly always do. Within the master region, 99.99% of deletes took effect within a second; from one
// remote region to another, 99.9% did. That is good enough for a news feed, but not for a bank balance.
//
// The appendix answers three more questions from the paper, including how to start a cluster whose caches are all empty.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### The reading
//
// Rajesh Nishtala and others,
// [*Scaling Memcache at Facebook*](https://www.usenix.org/conference/nsdi13/technical-sessions/presentation/nishtala), NSDI 2013, 14 pages.
// Section 3.2.1 describes leases, and section 3.3 the gutter. Sections 4 and 5 scale the design from one cluster to a region, and then to
// the whole world. Section 6, which we have skipped, makes a single memcached server faster.

// %% [markdown] tags=["written:57-reading"]
// **Read *Scaling Memcache at Facebook* and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and four points yours should cover. Fill in yours first.</summary>
//
// **Claim.** A simple cache server can become the foundation of one of the world's largest sites, provided that clients, leases and
// invalidation are designed well; the cache servers themselves do not talk to each other. **Assumption.** There are far more reads than
// writes, and readers can tolerate a slightly stale value. **Evidence.** Measurements from production. **What would break it.** Data that
// must be up to date at every read, or that is written as often as it is read.
//
// **Score yourself**, one point for each of these:
//
// 1. The cache sits beside the database, and clients fill it.
// 2. A lease prevents both stale sets and thundering herds.
// 3. Reads are much more frequent than writes.
// 4. Values may be stale for a while, a trade-off that the authors made deliberately.
// </details>

// %% [markdown]
// ### Eight questions
//
// 1. Why does a writer delete the key from the cache instead of putting the new value there?
// 2. A colleague suggests deleting the key *before* the database is updated. Does that prevent stale sets? Does it with tokens?
// 3. Suppose that values in the cache expire after a minute. What happens to the stale set of section 1?
// 4. A post is read 6,000 times a second, and a query takes 50 ms. How large is the herd without leases?
// 5. The server that holds the lease crashes. Which server puts the value into the cache, and when?
// 6. Why are the keys of a dead cache not moved to the other caches?
// 7. Which of the guarantees in lesson 51 does such a cache give its readers?
// 8. Two caches hold copies of the same key. What must a writer do, and what if it crashes halfway?
//
// <details><summary>Short answers</summary>
//
// 1. Two writers could update the cache in one order and the database in the opposite order. For deletes, the order does not matter.
// 2. No, in both cases. A reader can miss after the delete, get a valid token, and fetch the old value before the update.
// 3. The stale value disappears after a minute. Expiry limits the damage but does not prevent it.
// 4. About 300 queries, plus the first one.
// 5. The first server that asks after the lease has expired.
// 6. One very hot key could overload the other caches, one after another.
// 7. Eventual consistency, provided that it has leases and that every delete arrives. With a single cache, a writer that waits for
//    `Deleted` before it reads also sees its own write.
// 8. It must delete the key from both; if it crashes halfway, one copy stays stale. That is why Facebook derives the deletes from the
//    database's commit log.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | look-aside cache | a cache beside the database: a client that does not find a value in it asks the database itself, then fills the cache |
// | stale set | an old value that is put into a cache after the key was deleted there |
// | thundering herd | many clients that miss the same key at the same time and all ask the database |
// | gutter | spare caches that stand in for a dead one |
//
// ### Further
//
// - Take a shift in [the incident room](../7-incident-room/80-missing-orders.ipynb). This lesson will help you with one of its outages.
// - Make `WebServer` delete the key first, and update the database when `Deleted` arrives. What does the model checker find?
// - In `queriesPerRefill`, give the database 2 cores instead of 1,000. What happens to the two curves in section 4?
// - Use `MyCache` instead of `LeaseCache` in the call of `herdChart`, and then in `search`. For the search, it must implement
//   `Inspectable`, as `TokenCache` does, and you need `.clock(1)`, because it reads the time.

// %% [markdown]
// ### Appendix: three more questions from the paper
//
// #### How do you start a new cluster?
//
// A new cluster is *cold*: its caches are empty, and its misses would flood the database. So during **warm-up**, a reader that misses
// copies the value from a *warm* cluster's cache instead. That takes a cluster to full capacity in hours instead of days. But the warm
// cache can be behind, just like the replica of section 8, so the same race appears:
//
// 1. A writer updates k from 0 to 1. The deletes reach the cold cluster, but not yet the warm one.
// 2. A reader in the cold cluster misses k, asks the warm cluster, and gets 0.
// 3. The reader stores 0 in the cold cluster. A lease would not stop it, because the miss came after the deletes. So 0 stays.
//
// The remedy is a **hold-off**: for two seconds after a delete, a cold cache refuses to store a copied value for that key. A reader that
// is refused knows that the key has just changed, and queries the database. If the delete takes more than two seconds to reach the warm
// cluster, the race is still possible; Facebook accepts that risk.
//
// #### One copy of a key, or several?
//
// Partitioning stores each value once, so every new cache adds memory. **Replication** stores the same keys on several caches. It adds no
// room for more keys, and each delete must reach every copy, but it spreads the load of a hot key.
//
// Replication also helps when keys are read together. A request for 100 keys costs a cache little more than a request for one, so what
// counts is the number of requests. If we partition those keys over two caches, each request becomes two requests for 50 keys, and each
// cache is as busy as before. With two full copies, each gets half of the requests.
//
// So Facebook divides its caches into **pools**, and treats each differently. Some small, busy pools are replicated within a cluster.
// Large items that are rarely read go into a **regional pool**, which all clusters of a region share, because a copy per cluster would
// waste memory. Other pools keep short-lived keys apart, so that they do not evict stable keys that are expensive to fetch.
//
// #### How does one page fetch hundreds of keys quickly?
//
// A web server asks many caches in parallel, for many keys per request. Gets use UDP, which needs no connection but may lose packets. If a
// reply is lost, the web server queries the database. It does not fill the cache afterwards, since the network or the cache may be
// overloaded. Sets and deletes use TCP, which resends lost packets, through a proxy called *mcrouter*.
//
// Asking in parallel has a catch. If hundreds of caches reply at the same moment, their packets overflow the network switch in front of
// the web server. This is **incast congestion**. So a web server limits how many of its requests may be unanswered, and sends the next one
// when a reply arrives. The limit, a *sliding window*, grows slowly while replies arrive, and shrinks when one does not.

// %% tags=["check"]
{
    assert isStale(slowSet.nodes()) && slowSet.lost() == 0 && cached(race(PlainCache::new, 8, 2).node(1)) == null : "the stale set";
    assert cached(guarded.node(1)) == null && drawRace(guarded).text().contains("rejected") : "the same race with tokens";
    assert !isStale(inTurn.nodes()) && inTurn.sent("Put") == 1 && inTurn.sent("Delete") == 1 : "the normal run";
    assert everyOrder.isExhaustive() && everyOrder.holds("no stale value remains") : everyOrder;
    assert search(PlainCache::new, 2, 2).hasViolation() : "no tokens";
    var leased = search(() -> new LeaseCache(ms(0)), 2, 2);
    assert leased.isExhaustive() && leased.holds("no stale value remains") : leased;

    class Variant extends WebServer {                  // a writer that deletes first, or that sets the new value
        final boolean deletesFirst;
        Variant(boolean deletesFirst) { this.deletesFirst = deletesFirst; }
        @Override protected void start() { if (deletesFirst) send(cache(), new Delete(1)); else write(1); }
        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof Deleted) write(1);
            if (msg instanceof Updated(int key, long value) && !deletesFirst) send(cache(), new Put(key, value, 0));
        }
    }
    Predicate<State<Node<?>>> fresh = s -> !s.messages().isEmpty() || !isStale(s.nodes());
    var base = explore(1, () -> new Database(ms(0))).with(1, TokenCache::new);
    assert base.with(1, Reader::new).with(1, () -> new Variant(true)).always("fresh", fresh).hasViolation() : "delete first";
    assert base.with(2, () -> new Variant(false)).always("fresh", fresh).hasViolation() : "set instead of delete";

    assert herd > 11.5 && herd < 14.5 && queriesPerRefill(TokenCache::new, 600, 20) == herd : herd;
    assert queriesPerRefill(TokenCache::new, 150, 20) < 6 : "a smaller herd";
    for (int rate : List.of(150, 900)) assert queriesPerRefill(() -> new LeaseCache(seconds(10)), rate, 20) == 1 : rate;
    double[] without = queryRates(() -> new Stranded(3_000, 26, 400, false), 400);
    double[] with = queryRates(() -> new Stranded(3_000, 26, 400, true), 400);
    assert without[7] > 2_500 && without[7] < 3_500 && with[7] == 0 && with[4] == 260 && with[0] == 260 : Arrays.toString(with);
    assert !isStale(calm.nodes()) && calm.trace().ofKind(Kind.SEND).stream().filter(e -> isStale(calm.losing(e.seq()).nodes()))
            .map(e -> e.type()).toList().equals(List.of("Updated", "Delete")) : "the puzzle";
}

// %% tags=["check"] without="RULE 2"
{ assert search(TokenCache::new, 2, 2).hasViolation() : "without rule 2"; }

// %% tags=["check"] without="RULE 3"
{ assert search(TokenCache::new, 2, 2).hasViolation() : "without rule 3"; }

// %% tags=["check"] without="RULE 4"
{ assert search(TokenCache::new, 2, 2).hasViolation() : "without rule 4"; }

// %% tags=["check"] without="RULE 1"
{ assert search(TokenCache::new, 2, 2).hasViolation() : "without rule 1"; }
