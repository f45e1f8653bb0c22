// %% [markdown]
// # 18 · Consistent hashing
//
// | | |
// |---|---|
// | **Time** | core 75 min: sections 1 to 5 with the exercise · further 15 min: section 6 and the questions · the reading 60 min |
// | **Needs** | lesson 00: how a cell runs, what a node and a seed are |
// | **You can then** | spread keys over servers so that adding or removing one server moves few of them; estimate how evenly the keys are spread; choose a remedy for a hot key |
// | **Its model** | no network: clients calculate which server has which key · processes: servers come and go, and every client knows which ones are there · timing: the database does one read at a time |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.hashing.*;

lesson("18-consistent-hashing", "0.1")

// %% [markdown]
// ## 1 · One more server
//
// In April 2007 a developer of the music site Last.fm
// [wrote to other users of memcached](https://lists.danga.com/pipermail/memcached/2007-April/003834.html): each time the site added cache
// servers, its database was overwhelmed until the caches had filled up again. A cache server keeps items in memory so that they need not be
// read from the database. How can adding one do any harm?
//
// Let's simulate such a site. It has ten cache servers, and each item belongs to one of them: server number `hash mod 10`, where `hash` is
// the hash of the item's key. There are 250 requests a second. Nearly all of them are for one of 2,500 popular items, which are in the
// caches. One request in twenty is for a rare item, which the database has to read; each read takes 20 ms. So the database is idle for
// three quarters of the time. After 10 seconds an eleventh cache server is added, and from then on an item belongs to server number
// `hash mod 11`.

// %%
class Site extends Node<Object> {
    interface Rule { int server(long hash, int servers); }                  // to which server does an item belong?
    record Request() {}
    record Read(int number, int item, int server) {}
    record OneMore() {}

    static final int POPULAR = 2_500;
    final transient Rule rule;
    final transient int[] cachedAt = new int[POPULAR];                      // by item: the server that has it
    int servers = 10, reads, waiting;

    Site(Rule rule) { this.rule = rule; }

    @Override protected void start() {
        for (int item = 0; item < POPULAR; item++) cachedAt[item] = rule.server(Keyed.mix(item), servers);
        after(random().exponential(ms(4)), new Request());
        after(seconds(10), new OneMore());
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Request next -> {
                // POPULAR itself stands for every rare item
                int item = random().chance(0.05) ? POPULAR : random().nextInt(POPULAR);
                int server = rule.server(Keyed.mix(item), servers);
                if (item == POPULAR || cachedAt[item] != server) {
                    waiting++;
                    after(Work.disk(0), new Read(reads++, item, server));       // arrives once the disk has read it
                }
                after(random().exponential(ms(4)), next);
            }
            case Read(int number, int item, int server) -> {
                waiting--;
                if (item < POPULAR) cachedAt[item] = server;
            }
            case OneMore() -> servers++;
            default -> { }
        }
    }
}

// %%
Run<Site> grow(Site.Rule rule) {
    return cluster(1, () -> new Site(rule)).machine(Machine.PLAIN.withDisks(1, ms(20), 1e9)).events(1_000_000)
            .probe("waiting", seconds(1), nodes -> nodes.getFirst().waiting).run(seconds(300));
}

Chart waiting(String finding, Map<String, Run<Site>> runs) {
    var chart = chart(finding).subtitle("10 cache servers, an 11th after 10 s; 250 requests a second, 20 ms per read, seed 1")
            .x("time (s)").y("reads waiting for the database").yFrom(0);
    for (var run : runs.entrySet()) {
        var series = run.getValue().series("waiting");
        chart.line(run.getKey(), Arrays.stream(series.times()).mapToDouble(t -> t / 1e9).toArray(), series.values());
    }
    return chart;
}
var byRemainder = grow((hash, servers) -> (int) Long.remainderUnsigned(hash, servers));
double most = Arrays.stream(byRemainder.series("waiting").values()).max().getAsDouble();

assert most > 3_000;
waiting("Adding one cache server swamps the database for minutes", Map.of("hash mod n", byRemainder))

// %% [markdown]
// Thousands of reads are waiting, at 20 ms each: at the peak, a request that misses the cache waits for more than a minute. And the problem feeds on itself. While an item waits to be read, other requests for it miss the cache, too, and each of them adds another read of the same item. This is a **cache stampede**, also called a *thundering herd*.
//
// ## 2 · Which keys have to move?

// %%
var question = "An eleventh server joins. How many of the keys now belong to a different server?";
predict(question, "", "one in 11", "one in 10", "half of them", "10 in 11")

// %%
/** The share of 100,000 items, in percent, that belong to a different server when there are eleven instead of ten. */
double moved(Site.Rule rule) {
    return LongStream.range(0, 100_000).map(Keyed::mix).filter(hash -> rule.server(hash, 10) != rule.server(hash, 11)).count() / 1_000.0;
}
double movedByRemainder = moved((hash, servers) -> (int) Long.remainderUnsigned(hash, servers));

assert Math.abs(movedByRemainder - 1_000 / 11.0) < 0.5;
"items that now belong to a different server: %.1f%%".formatted(movedByRemainder)

// %%
reveal(question, "10 in 11")

// %% [markdown]
// An item stays only if its hash leaves the same remainder when divided by 10 and by 11, which is true of one item in 11. All the others
// are still in memory somewhere, but on a server that is no longer asked for them.
//
// The new server should get its fair share, one item in 11, and nothing else should move. To achieve this, picture all hashes as places on
// a circle. Each server also has a place on the circle, given by the hash of its number. An item belongs to the first server clockwise from
// the item's hash. In the chart below, a server's name marks its place:

// %%
List<NodeId> servers(int count) { return IntStream.range(0, count).mapToObj(NodeId::of).toList(); }

/** Where a hash is on a circle around (middle, 0). The circle starts at the top and runs clockwise. */
double[] place(long hash, double radius, double middle) {
    double angle = 2 * Math.PI * (hash >>> 11) * 0x1.0p-53;
    return new double[] {middle + radius * Math.sin(angle), radius * Math.cos(angle)};
}

// %%
var hashes = Ring.random(6);                                                // of the servers' numbers
Chart circles(int after) {
    var circles = chart("Server n%d takes items from one neighbour, and nothing else moves".formatted(after - 1))
            .subtitle("60 items; %d servers on the left, %d on the right; seed 6".formatted(after - 1, after)).withoutAxes();
    for (NodeId server : servers(after)) {
        var items = new ArrayList<double[]>();
        for (int count : new int[] {after - 1, after}) {
            double middle = count < after ? -1.5 : 1.5;
            var ring = Ring.of(servers(count), 1, hashes);                  // one place for each
            LongStream.range(0, 60).map(Keyed::mix).filter(hash -> ring.owner(hash).equals(server))
                    .forEach(hash -> items.add(place(hash, 1, middle)));
            double[] name = place(hashes.place(server, 0), 0.8, middle);
            if (server.index() < count) circles.label(name[0], name[1], server.name());
        }
        circles.points("belongs to " + server, items.stream().mapToDouble(xy -> xy[0]).toArray(),
                items.stream().mapToDouble(xy -> xy[1]).toArray());
    }
    return circles;
}
knob("servers", 3, 6, count -> circles(count)).at(4)

// %% [markdown]
// A new server takes over the items between its predecessor on the circle and itself. For every other item, the next server is the same as
// before. This circle is a **hash ring**, and the idea is called **consistent hashing**. In the library,
// `Ring.of(servers, 100, Ring.random(1))` is a ring on which each server has 100 places instead of one; section 3 explains why.

// %%
var rings = Map.of(10, Ring.of(servers(10), 100, Ring.random(1)), 11, Ring.of(servers(11), 100, Ring.random(1)));
Site.Rule onRing = (hash, count) -> rings.get(count).owner(hash).index();
double movedByRing = moved(onRing);
var byRing = grow(onRing);
double mostByRing = Arrays.stream(byRing.series("waiting").values()).max().getAsDouble();

assert movedByRing < 12 && mostByRing < 100;
waiting("With a ring the database hardly notices: %.1f%% of the items move, not %.1f%%".formatted(movedByRing, movedByRemainder),
        new TreeMap<>(Map.of("hash mod n", byRemainder, "ring", byRing)))

// %% [markdown]
// ## 3 · Random places give uneven shares
//
// Suppose that ten servers have one place each, chosen by a hash. On average a server owns a tenth of the circle.

// %%
var fair = "Averaged over many rings, how does the largest share compare with a fair tenth?";
predict(fair, "", "1.1 times as much", "1.5 times", "2 times", "3 times")

// %%
/** The largest share among ten servers, as a multiple of a tenth, averaged over the given number of rings. */
double largest(int points, int rings) {
    return IntStream.range(0, rings).mapToObj(seed -> Ring.of(servers(10), points, Ring.random(seed)))
            .mapToDouble(ring -> 10 * Collections.max(ring.shares().values())).average().getAsDouble();
}
double largestOfOne = largest(1, 5_000), largestOfHundred = largest(100, 100);

assert Math.abs(largestOfOne - 2.93) < 0.1 && largestOfHundred < 1.2;
"the largest share: %.2f times a tenth with one place per server, %.2f times with 100".formatted(largestOfOne, largestOfHundred)

// %%
reveal(fair, "3 times")

// %% [markdown]
// With ten servers, the expected largest share is 1 + 1/2 + 1/3 + … + 1/10 = 2.93 times the average share. To reduce this imbalance, each
// server is given many places. It then owns many small parts of the circle instead of one, and their sizes average out. Each of these
// places, or *points*, is called a **virtual node**.

// %%
double[] points = {1, 3, 10, 30, 100, 300, 1_000}, spread = new double[points.length], root = new double[points.length];
for (int i = 0; i < points.length; i++) {
    int each = (int) points[i];
    double squares = IntStream.range(0, 50).mapToObj(seed -> Ring.of(servers(10), each, Ring.random(seed)))
            .flatMap(ring -> ring.shares().values().stream()).mapToDouble(share -> Math.pow(10 * share - 1, 2)).average().getAsDouble();
    spread[i] = 100 * Math.sqrt(squares);
    root[i] = 100 / Math.sqrt(each);
    assert spread[i] > 0.8 * root[i] && spread[i] < 1.1 * root[i];
}
chart("With 100 times as many virtual nodes, the shares vary a tenth as much").subtitle("10 servers, 50 rings per data point, seeds 0–49")
        .x("virtual nodes per server").logX().y("standard deviation of the shares (% of the mean)").logY()
        .paper("1 / √(virtual nodes)", points, root).points("measured", points, spread)

// %% [markdown]
// With 100 places per server, the shares vary by about 10%. More places cost memory: a ring of 1,000 servers with 100 places each has
// 100,000 entries, and every client that looks up keys needs a copy.
//
// ## 4 · Hot keys
//
// A ring spreads *keys* evenly, but not necessarily requests. In July 1994 a comet hit Jupiter, and in that week
// [one page with pictures of it](http://www2.jpl.nasa.gov/sl9/news60.html) was requested 1.1 million times. Such a page is a **hot key**:
// however keys are assigned to servers, all requests for it go to one server, which becomes a *hot spot*. The paper that introduced
// consistent hashing begins with such cases, and its solution is a tree of caches:
//
// - The server that hosts the page is the root of the tree. All other nodes of the tree are caches, and each node has up to *d* children.
// - A client that wants the page asks a randomly chosen leaf of the tree. A cache that does not have the page asks its parent.
// - A cache keeps a copy once it has been asked for the page *q* times.
//
// A hash decides which machine takes which place in the tree. The hash depends on both the place *and the page*, so each page has a tree of
// its own.

// %%
record Loads(int server, int busiest) {}                                    // requests to the page's own server, and to the busiest cache

/** 10,000 requests, each for a random one of the pages. The tree has 100 places, and the first is the page's server. */
Loads tree(int d, int q, int pages, boolean ownTree) {
    var random = new SplittableRandom(1);
    var asked = new HashMap<List<Integer>, Integer>();                      // by page and place
    int[] machines = new int[100];
    int inner = (98 + d) / d, server = 0;                                   // this many places have others below them
    for (int request = 0; request < 10_000; request++) {
        int page = random.nextInt(pages), place = random.nextInt(inner, 100);
        boolean found = false;
        while (place > 0 && !found) {
            machines[(int) Long.remainderUnsigned(Keyed.key(1, ownTree ? page : 0, place), 100)]++;
            found = asked.merge(List.of(page, place), 1, Integer::sum) > q;
            place = (place - 1) / d;                                        // the one above
        }
        if (!found) server++;
    }
    return new Loads(server, Arrays.stream(machines).max().getAsInt());
}

// %%
double[] ds = {2, 4, 8, 16, 32};
double[] atServer = Arrays.stream(ds).map(d -> tree((int) d, 10, 1, true).server()).toArray();
double[] atBusiest = Arrays.stream(ds).map(d -> tree((int) d, 10, 1, true).busiest()).toArray();

for (int i = 0; i < ds.length; i++) assert atServer[i] == 10 * ds[i] && atBusiest[i] < 1_000;
chart("Only d · q of 10,000 requests reach the page's server, and each cache gets under 1,000")
        .subtitle("100 places in the tree, a copy after q = 10 requests, seed 1")
        .x("d: children per cache").logX().y("requests").logY()
        .line("busiest cache", ds, atBusiest).line("the page's server", ds, atServer)

// %% [markdown]
// Each of the *d* caches directly below the server asks the server for the page *q* times, and from then on serves its own copy. A small
// *d* reduces the load on the server; a large *d* shortens a request's path through the tree.
//
// Why does each page need its own tree? Suppose the 10,000 requests are spread over 10,000 pages, so that caching hardly helps:

// %%
var own = tree(4, 10, 10_000, true);
var same = tree(4, 10, 10_000, false);

assert same.busiest() > 5 * own.busiest();
"requests to the busiest cache: %,d with one tree for all pages, %,d with a tree for each".formatted(same.busiest(), own.busiest())

// %% [markdown]
// With one tree for all pages, nearly every request passes through the same few machines at the top. With a tree per page, each machine is at the top for some pages and at the bottom for most.
//
// | what the paper says | where | here |
// |---|---|---|
// | no more keys move than is necessary to keep the shares equal | section 4, "smoothness" | about 1 key in 11 moves (our section 2) |
// | each server needs several places, in proportion to log(servers) | section 4.2 | one place is not enough (our section 3) |
// | except at the lowest level, no place in the tree is asked for a page more than d · q times | section 3.2.2 | the page's server is asked exactly d · q times |
//
// ## 5 · Your turn: the ring (30 min)
//
// Write a ring that supports servers of different capacities and stores each key on several servers, so that the key survives if one of
// them fails.
//
// - `add(server, weight)`: a server has joined, with a weight between 1 and 20. A server with weight 3 gets three times as many keys as one
//   with weight 1. `remove(server)`: a server has left.
// - `replicas(key, count)` returns the servers that store a key, with its owner first. The list contains `count` *different* servers, or
//   every server if there are fewer (an empty list if there are none).
// - When a server joins or leaves, no key moves between the other servers, and those servers keep their order in each key's list.
// - Two clients that know the same servers get the same list for a key, regardless of the order in which they learned about the servers.
//
// Any rule that meets these requirements passes. On a ring, the owner is the next server clockwise from `key`, which is already a hash, and the other copies are on the servers that follow it.
//
// `Keyed.mix(number)` is a hash. A server's number is `server.index()`. With 100 places per unit of weight, the shares are sufficiently
// even. A `TreeMap` is sorted by its keys: `tailMap(key)` is the part from `key` onwards, and `headMap(key)` is the part before it.
//
// **Before you write,** try to answer these questions.
//
// 1. What is a point's position on the circle allowed to depend on?
// 2. The next three points clockwise from a key belong to servers 4, 4 and 7. Where are the two copies of the key?

// %%
class MyRing implements Directory {
    final TreeMap<Long, NodeId> points = new TreeMap<>();                   // who stands where on the circle

    @Override public void add(NodeId server, int weight) {
        // BEGIN SOLUTION
        for (int i = 0; i < 100 * weight; i++) points.put(Keyed.mix(server.index() * 1_000_000L + i), server);
        // END SOLUTION
    }

    @Override public void remove(NodeId server) {
        // BEGIN SOLUTION
        points.values().removeIf(server::equals);
        // END SOLUTION
    }

    @Override public List<NodeId> replicas(long key, int count) {
        // BEGIN SOLUTION
        var found = new LinkedHashSet<NodeId>();                            // keeps each server once, in the order in which they came
        for (var part : List.of(points.tailMap(key), points.headMap(key))) {
            for (NodeId server : part.values()) {
                if (found.size() == count) return List.copyOf(found);
                found.add(server);
            }
        }
        return List.copyOf(found);
        // END SOLUTION
    }
}

// %%
grade("18-ring", MyRing.class)

// %% [markdown]
// <details><summary>Our answers</summary>
//
// 1. Only on its server and on its number among that server's points. Otherwise the point would move when other servers join or leave.
// 2. On servers 4 and 7. Two copies on one server would be lost together.
// </details>

// %% [markdown]
// ## 6 · Other ways to assign keys
//
// A ring is not the only rule that moves as few keys as possible. Here are two others, each only a line or two of code.
//
// - **Rendezvous hashing** (Thaler and Ravishankar, 1996): for each server, hash the key together with the server. The server with the
//   highest hash owns the key.
// - **Jump hash** ([Lamping and Veach](https://arxiv.org/abs/1406.2294), 2014): when server number *n* joins, each key moves to it with
//   probability 1/*n*. The "random" choice is actually computed from a hash of the key and *n*, so every client gets the same result.

// %%
Site.Rule rendezvous = (hash, count) ->
        IntStream.range(0, count).boxed().max(Comparator.comparing(server -> Keyed.key(hash, 0, server))).get();
Site.Rule jump = (hash, count) ->                                           // the last server that the key moved to; servers count from 0
        IntStream.rangeClosed(1, count).filter(n -> Long.remainderUnsigned(Keyed.key(hash, 0, n), n) == 0).max().getAsInt() - 1;
double byRendezvous = moved(rendezvous), byJump = moved(jump);

assert Math.abs(byRendezvous - 100 / 11.0) < 0.5 && Math.abs(byJump - 100 / 11.0) < 0.5;
"items that move to the eleventh server: %.1f%% by rendezvous hashing, %.1f%% by jump hash".formatted(byRendezvous, byJump)

// %% [markdown]
// Neither method needs a table, and both give even shares without virtual nodes. But each has a price. Rendezvous hashing looks at every
// server for each key. Jump hash requires the servers to be numbered consecutively, so only the last one can leave. (Lamping and Veach's
// code skips the servers to which a key does not move; ours looks at every server.)
//
// What if the owner of a key is overloaded? With **bounded loads** a request moves on along the ring to the next server whose load is not
// far above the average. HAProxy, a load balancer, can do this. The developer who added the feature
// [ran video servers](https://www.mail-archive.com/haproxy@formilux.org/msg23635.html), and one or two popular videos were too much for a
// single server.
//
// ## The reading
//
// D. Karger, E. Lehman, T. Leighton, R. Panigrahy, M. Levine, D. Lewin,
// [*Consistent Hashing and Random Trees*](https://people.csail.mit.edu/karger/Papers/web.pdf), STOC 1997. Read sections 1, 2 and 3.1, and
// section 4 up to its first theorem; the proofs can wait. What we call a server is a *cache* or a *bucket* in the paper, and our items are
// its web *pages*. The paper places the buckets on a line, not on a circle, and an item belongs to the nearest bucket, not to the next one.

// %% [markdown] tags=["written:18-reading"]
// **Read the paper and answer.** A sentence or two each.
//
// 1. An earlier system, the Harvest cache, already had a tree of caches. What goes wrong with it when very many different pages are requested, and what does the paper change?
// 2. In the paper each client knows only some of the caches, and different clients know different ones. What does *spread* count, and why should it be small?
// 3. A cache keeps a copy only after *q* requests. What is the benefit of this rule, and what is the cost?
//
// <details><summary>Our answers, and three points yours should cover. Write yours first.</summary>
//
// **1.** All pages have the same tree, so its root is asked at least once for every page, and is swamped. In the paper each page has a tree of its own, and a hash assigns its places to machines.
// **2.** The number of different caches in which clients look for one item, counted over all clients. Each of these caches needs a copy, which has to be fetched from the page's server and takes up memory.
// **3.** The rule saves memory, because rarely requested pages are not kept. The cost is extra requests: each cache asks its parent up to
// *q* times instead of once.
//
// **Score yourself**, one point for each of these:
//
// 1. One tree for all pages swamps its root; the paper gives each page its own tree.
// 2. Spread is the number of caches in which clients look for one item.
// 3. Waiting for *q* requests saves memory, but sends more requests up the tree.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. A site has 4 cache servers and gets a fifth. What share of the keys moves with `hash mod n`, and what share moves on a ring?
// 2. On a ring with one place per server, a server fails. Which servers get its keys? What if each server has 100 places?
// 3. Why must a server's places not depend on the number of servers?
// 4. How many places per server do you need for the shares to vary by about 3%?
// 5. One key gets half of all requests. How much do more virtual nodes help?
// 6. One of two clients has not yet heard that a server has joined the ring. For which keys do the two clients ask different servers?
// 7. The site of section 1 adds its eleventh server with `hash mod n` at night, when it receives only 20 requests a second. What happens?
// 8. When is `hash mod n` good enough?
//
// <details><summary>Short answers</summary>
//
// 1. Four in five with `hash mod n`; one in five on a ring. · 2. The next server clockwise gets all of them; with 100 places each, up to
//    100 other servers share them. · 3. Otherwise they would move whenever a server joins or leaves, and keys would move with them.
//    · 4. About 1,000. · 5. Not at all: a key has one owner. · 6. For the keys that belong to the new server. · 7. The database can do 50
//    reads a second, so the queue stays short, and the caches fill again. · 8. When the number of servers does not change, or when it does
//    no harm if all keys move.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | hash ring, consistent hashing | members and keys on one circle, each key with the next member onwards: if one leaves, only its keys move |
// | virtual node | one of the many places that a server has on a hash ring |
// | rendezvous hashing | hashing the key together with each server, and assigning the key to the server with the highest result |
//
// ## Further
//
// - `grow((hash, servers) -> 0)` sends every item to the same cache server. What happens to the database now when the eleventh server
//   joins? Why is this still a bad rule?
// - Bounded loads take only a few lines to add to your ring: call `replicas(key, 10)` and take the first server that has less than 1.1
//   times the average load. How many keys move now when a server joins?
// - G. DeCandia and others, [*Dynamo*](https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf), SOSP 2007, sections 4.2 and
//   4.3, describes a store that uses a ring with virtual nodes and keeps each key on several servers. The list that your `replicas` returns
//   is Dynamo's *preference list*.
