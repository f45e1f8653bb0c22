// %% [markdown]
// # 57 · Scaling memcache
//
// | | |
// |---|---|
// | **Time** | core 75 min: sections 1 to 5 with the exercise · the reading 75 min: 14 pages |
// | **Needs** | lesson 00: how a cell runs, what a node and a seed are |
// | **You can then** | explain how a cache beside a database comes to hold a stale value forever; prevent that with a single number, which also keeps a thousand servers from sending the same query; predict what happens when a cache dies |
// | **Its model** | *network:* delays each message differently; loses none, except in section 1 · *processes:* a cache or a web server may crash · *database:* a single one, which never fails |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.memcache.*;
import distsys.run.explore.State;

lesson("57-memcache", "0.1")

// %% [markdown]
// ## 1 · Every server did the right thing
//
// A cache sits beside a database. A web server that needs a value asks the cache first. If the value is not there (a *cache miss*), the web
// server queries the database and puts the result into the cache. To change a value, a web server updates the database and then deletes the
// key from the cache. Many websites work this way; the pattern is called a **look-aside cache**, or *cache-aside*.
//
// We start with one reader, one writer and one key. Can the cache still hold a stale value at the end, when no messages are left in flight?

// %%
class Reader extends Web { @Override protected void start() { read(1); } }
class Writer extends Web { @Override protected void start() { write(1); } }

/** True if a message is still in flight, or if the cache is empty or agrees with the database. */
boolean right(State<Node<?>> s, Long cached) { return !s.messages().isEmpty() || cached == null || cached == ((Database) s.node(0)).value(1); }

var plain = explore(1, () -> new Database(ms(0))).with(1, PlainCache::new).with(1, Reader::new).with(1, Writer::new).names("database", "cache", "reader", "writer")
        .always("no stale value remains", s -> right(s, ((PlainCache) s.node(1)).value(1)));

assert !plain.holds("no stale value remains");
plain.spaceTime("no stale value remains").title("The reader's Put arrives after the Delete, so the old value stays in the cache").relabel("done, but the cache is stale")
        .mark(e -> e.kind() == Kind.DELIVER && e.type().equals("Query"), "reads 0").mark(e -> e.kind() == Kind.DELIVER && e.type().equals("Update"), "writes 1")
        .mark(e -> e.kind() == Kind.DELIVER && e.type().equals("Put"), "stores 0").saying(message -> message.replaceAll("\\(.*", "")).fields("values")

// %% [markdown]
// The reader fetched the old value, 0, before the database changed it to 1, but put it into the cache after the deletion. No server will
// delete that cache entry until the value changes again. That could take an hour or a year, and in the meantime every reader sees the old
// value.
//
// Facebook's caches handle billions of requests a second, so even this unlikely order of events does occur. The paper that describes
// Facebook's cache, memcache, calls the result a **stale set**.

// %%
class LateWriter extends Web {
    @Override protected void start() { after(ms(12), "write"); }
    @Override protected void receive(NodeId from, Object m) { if (m.equals("write")) write(1); else super.receive(from, m); }
}
var inTurn = cluster(1, () -> new Database(ms(0))).with(1, PlainCache::new).with(1, Reader::new).with(1, LateWriter::new)
        .names("database", "cache", "reader", "writer").latency(constant(ms(2))).run(ms(200));
boolean isStale(Run<Node<?>> r) { return ((PlainCache) r.node(1)).value(1) instanceof Long v && v != ((Database) r.node(0)).value(1); }

inTurn.touch().title("Here the reader finishes before the writer starts. Which single lost message leaves a stale value?")
        .fields("values").check("no stale value remains", r -> !isStale(r))

// %% jupyter={"source_hidden": true}
// Spoiler: this cell checks the answer.
assert !isStale(inTurn) && inTurn.trace().ofKind(Kind.SEND).stream().filter(e -> isStale(inTurn.losing(e.seq())))
        .map(e -> e.type()).toList().equals(List.of("Updated", "Delete"));

// %% [markdown]
// <details><summary>Answer</summary>
//
// The `Delete`, or the `Updated` that makes the writer send it. Neither message is ever resent, so the cache keeps the old value.
//
// </details>
//
// ## 2 · Predict
//
// There is a second problem. A post is read 600 times a second, and fetching it from the database takes 20 ms. Someone edits the post, so it is deleted from the cache.

// %%
var question = "How often is the database queried for this post before the post is in the cache again?";
predict(question, "", "once", "about 13 times", "about 600 times")

// %% [markdown]
// Let's measure it. Our site has 26 posts, each read 600 times a second, which makes 15,600 reads a second in total. Between 0.4 s and 1.4 s an editor makes 130 changes, about five per post.

// %%
class Crowd extends Web {
    @Override protected void start() { after(random().exponential(micros(320)), "next"); }
    @Override protected void receive(NodeId from, Object message) {
        if (!message.equals("next")) { super.receive(from, message); return; }
        read(random().nextInt(26));
        after(random().exponential(micros(320)), "next");
    }
}
class Editor extends Web {
    int left = 130;
    @Override protected void start() { after(ms(400), "next"); }
    @Override protected void receive(NodeId from, Object message) {
        if (!message.equals("next")) { super.receive(from, message); return; }
        write(random().nextInt(26));
        if (--left > 0) after(micros(7_700), "next");
    }
}

/** The number of queries that the database has received so far, sampled every 50 ms. */
double[] questions(Supplier<Cache> cache) {
    return cluster(1, () -> new Database(ms(20))).with(1, cache).with(5, Crowd::new).with(1, Editor::new).machine(0, Machine.cores(1_000)).latency(constant(micros(200)))
            .events(10_000_000).until(ms(1_800)).probe("queries", ms(50), nodes -> ((Database) nodes.getFirst()).queries()).seeds(1, 1).map(run -> run.series("queries").values()).getFirst();
}

/** The queries since 0.35 s, by which time every post has been cached. */
double during(double[] questions) { return questions[questions.length - 1] - questions[7]; }

double[] herd = questions(PlainCache::new);

assert during(herd) / 130 > 8 && during(herd) / 130 < 14;
System.out.printf("%.0f queries for 130 changes%n", during(herd));
reveal(question, "about 13 times")

// %% [markdown]
// The first reader gets a cache miss and queries the database, which takes 20 ms. Every reader that arrives in that time does the same,
// which adds 600 × 0.02 = 12 queries. This is called a **thundering herd**, or a *cache stampede*. (We measured 11 queries per change
// rather than 13, because two changes to a post in quick succession share one herd.) The more readers a post has and the slower the
// database is, the larger the herd becomes. A large herd, in turn, slows the database down.
//
// ## 3 · Permission to fill the cache
//
// Facebook's solution to both problems is a **lease**. On a cache miss, the web server is given a number, the *token*, and it needs this
// token to put the value into the cache.
//
// - While one server holds the token, other servers that ask for the same key are told to wait a few milliseconds and ask again.
// - A deletion invalidates the token. A value that later arrives with that token is rejected.

// %%
Exploration<Node<?>> leased(int readers) {
    return explore(1, () -> new Database(ms(0))).with(1, () -> new LeaseCache(ms(0))).with(readers, Reader::new).with(2, Writer::new).timeouts(2)
            .always("no stale value remains", s -> right(s, ((LeaseCache) s.node(1)).value(1)));
}

var safe = leased(2);

assert safe.isExhaustive() && safe.holds("no stale value remains");
safe

// %% [markdown]
// The explorer has tried every order of messages for two readers and two writers, with up to two retries, and no run ends with a stale
// value in the cache. Do leases also prevent the thundering herd?

// %%
double[] tamed = questions(() -> new LeaseCache(seconds(10)));

/** Queries per second, in each tenth of a second. */
double[] rate(double[] questions) { return IntStream.range(0, questions.length / 2 - 1).mapToDouble(i -> (questions[2 * i + 2] - questions[2 * i]) * 10).toArray(); }
double[] time = IntStream.range(0, rate(herd).length).mapToDouble(i -> (i + 1) / 10.0).toArray();

chart("With leases, the database gets one query per change instead of eleven").subtitle("26 posts, 15,600 reads a second, 130 changes from 0.4 s to 1.4 s").x("time (s)").y("database queries per second").yFrom(0)
        .line("without leases", time, rate(herd)).line("with leases", time, rate(tamed))

// %%
double fewer = during(herd) / during(tamed);

assert fewer > 8 && fewer < 14;
comparison("Database queries: the paper's peak rate, and our rate while the posts are being edited")
        .row("without leases", "17,000 a second", "%,.0f a second".formatted(during(herd)), "our site is smaller")
        .row("with leases", "1,300 a second", "%,.0f a second".formatted(during(tamed)), "")
        .row("reduction factor", "13", "%.0f".formatted(fewer), "we tuned our site so that read rate × query time = 12")

// %% [markdown]
// The paper does not say how often the keys that it measured were read. In our model, a reduction by a factor of 13 means that a dozen
// other readers arrive while the first one is fetching the value. Facebook's caches are also stricter than ours: they hand out a token for
// a given key only once every 10 s.
//
// ## 4 · Your turn: a cache that grants leases (30 min)
//
// `MyCache` is used by many web servers. For each message that arrives, one of these methods is called:
//
// - `get(from, key)`: answer with `Hit(key, value)`, `Miss(key, token)` or `Wait(key)`, always exactly one of the three. Only one server at a time holds the lease on a key, and others wait only while that lease is valid. If the holder asks again, you may either tell it to wait or send it the same token again, and in the second case you may renew the lease. A lease expires after `LEASE`, because its holder may have crashed; `now()` gives the time.
// - `put(key, value, token)`: a server has fetched the value. Accept it if its token belongs to a lease that is still valid. Refuse it if the key has been deleted since the token was issued.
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
// No, they must differ. Otherwise a value fetched under the first lease could be stored under the second, although the key may have been
// deleted in between. · No. If the key had been deleted, the lease would be gone, so a lease that is still recorded proves that the value
// is current.
// </details>
//
// ## 5 · A cache dies
//
// A large site has hundreds of caches, and each holds its share of the keys. When one dies, its readers could go straight to the database,
// which might not survive the load. Or its keys could be moved to the other caches, but a single key may be so hot that it takes the next
// cache down, too. So Facebook keeps a few spare caches, the **gutter**: a web server that gets no response from a cache asks the gutter
// instead.

// %%
class Orphan extends Crowd {
    final boolean gutter;
    Orphan(boolean gutter) { this.gutter = gutter; }
    boolean alone() { return now().compareTo(ms(500)) > 0; }                // the cache dies at 0.5 s; for simplicity, readers know immediately
    @Override protected NodeId cache() { return members().get(alone() ? 2 : 1); }
    @Override protected void receive(NodeId from, Object message) {
        if (!alone() || gutter || !message.equals("next")) { super.receive(from, message); return; }
        send(members().getFirst(), new Database.Query(random().nextInt(26), 0));
        after(random().exponential(micros(320)), "next");
    }
}
double[] orphans(boolean gutter) {
    return cluster(1, () -> new Database(ms(20))).with(2, () -> new LeaseCache(seconds(10))).with(1, () -> new Orphan(gutter)).machine(0, Machine.cores(1_000)).latency(constant(micros(200)))
            .crash(1, ms(500)).until(ms(1_500)).events(10_000_000).probe("queries", ms(50), nodes -> ((Database) nodes.getFirst()).queries()).seeds(1, 1).map(run -> run.series("queries").values()).getFirst();
}

double[] without = rate(orphans(false)), with = rate(orphans(true));

assert without[10] > 2_500 && with[10] < 100;
chart("A spare cache takes the load off the database").subtitle("26 posts, 3,100 reads a second; their cache dies at 0.5 s").x("time (s)").y("database queries per second").yFrom(0)
        .line("no gutter", Arrays.copyOf(time, without.length), without).line("gutter", Arrays.copyOf(time, with.length), with)

// %% [markdown]
// The gutter starts out empty, but a single database query per hot key is enough to fill it. At Facebook, values in
// the gutter expire quickly instead of being deleted, so writers don't have to send each deletion to two caches. The price is that a value
// read from the gutter may be slightly stale.
//
// ## The reading
//
// Rajesh Nishtala and others, [*Scaling Memcache at Facebook*](https://www.usenix.org/conference/nsdi13/technical-sessions/presentation/nishtala), NSDI 2013, 14 pages. Section 3.2.1 describes leases, and section 3.3 the gutter. Sections 4 and 5 scale the design from one cluster to a region, and then to the whole world.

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
// ## Eight questions
//
// 1. Why does a writer delete the key from the cache instead of putting the new value there?
// 2. A colleague suggests deleting the key *before* the database is updated. Does that prevent stale sets?
// 3. Suppose that values in the cache expire after a minute. What happens to the stale set of section 1?
// 4. A post is read 6,000 times a second, and a query takes 50 ms. How large is the herd without leases?
// 5. The server that holds the lease crashes. Which server puts the value into the cache, and when?
// 6. Why are the keys of a dead cache not moved to the other caches?
// 7. Which of the guarantees in lesson 51 does such a cache give its readers?
// 8. Two caches hold copies of the same key. What must a writer do, and what if it crashes halfway?
//
// <details><summary>Short answers</summary>
//
// 1. Two writers could update the cache in one order and the database in the opposite order; for deletions the order does not matter. · 2. No: a reader can then fetch the old value after the deletion and before the change. · 3. The stale value disappears after a minute. · 4. About 300 queries, plus the first one. · 5. The first server that asks after the lease has expired. · 6. One very hot key could overload the other caches one after another. · 7. Eventual consistency. With leases, readers really do get the new value eventually, unless a writer crashes before it deletes the key. · 8. The writer must delete the key from both caches; if it crashes halfway, one copy stays
// stale. That is why Facebook derives the deletions from the database's commit log.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | look-aside cache | a cache beside the database: a client that does not find a value in it asks the database itself, then fills the cache |
// | stale set | an old value that is put into a cache after the key was deleted there |
// | thundering herd | many clients that miss the same key at the same time and all ask the database |
// | gutter | spare caches that stand in for a dead one |
//
// ## Further
//
// - Make the writer in section 1 delete the key first and then change the database (override `receive` in `Web`). What does the explorer find?
// - In section 2, give the database 20 cores instead of 1,000. What happens to the two curves in section 3?
// - Use `MyCache` instead of `LeaseCache` in section 3: in the chart, and in the explorer, which needs `.clock(1)` for a cache that reads the time.
