// %% [markdown] tags=["edition:6"]
// # 18 · Consistent hashing
//
// **When data is spread over many servers, how do you find it, and what happens when you add a server?**
//
// A shop has more customers than one database server can handle, so it divides them among three.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.HashRingFigures.*;
import static distsys.figures.ShardPictures.*;
import distsys.algo.hashing.*;
import distsys.figures.RingLoads;

lesson("18-consistent-hashing")

// %% jupyter={"source_hidden": true}
// Drawing: nine customers on three servers
threeShards()

// %% [markdown]
// Each server stores a third of the data and does a third of the work. A client needs no directory, because it can calculate whom to ask.
// This works well until the shop needs a fourth server. We will see what goes wrong then, and find a better rule.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 25–50 min · the reading 60 min |
// | **Needs** | [00](../0-start-here/00-start-here.ipynb): how a cell runs |
// | **Goals** | choose a shard key; spread keys over servers so that adding or removing one moves few of them; estimate how evenly the keys are spread; choose a remedy for a hot key |
// | **Assumptions** | no network: clients calculate which server has which key · processes: servers come and go; every client knows which ones are there, except in section 6 · timing: the database does one read at a time |
//
// ## 1 · Sharding
//
// Dividing data among servers is called **sharding**, and each part is a **shard**. Many products say *partition* instead, which has
// nothing to do with a network partition. Sharding is not replication: replicas hold the *same* data, so that it survives a crash, whereas
// shards hold *different* data, so that there is room for more. Large systems do both.
//
// The field that decides where an item goes is the **shard key**, or just the *key*, and the server that it picks is the key's **owner**.
// Choose the key by what you read and change together. If the shop shards its orders by customer, one server can list all of Ann's orders.
// But to find everyone who ordered a lamp, it must ask every server.
//
// How should a key pick its owner? We could give each server a *range*, such as the names from A to H, which keeps neighbouring keys
// together. But ranges fill unevenly: if the key is the time of an order, every new order goes to the last server.
//
// So we scatter the keys with a **hash function**, which turns a key into a number that looks random but is the same on every machine. Ours
// uses the library's `Keyed.mix`, which scrambles a number's bits. With n servers, numbered from 0, the obvious owner is number
// `hash mod n`, the remainder of dividing the hash by n. We will call such a rule a *scheme*.

// %%
long hash(String name) { return Keyed.mix(name.hashCode()) >>> 1; }    // 0 to 2^63 - 1

// Given a list of servers, a scheme returns a function from a hash to its owner.
interface Scheme extends Function<List<String>, LongFunction<String>> {}

Scheme modN = servers -> hash -> servers.get((int) (hash % servers.size()));

// %% [markdown]
// ## 2 · One more server
//
// In April 2007 a developer of the music site Last.fm
// [wrote to other users of memcached](https://lists.danga.com/pipermail/memcached/2007-April/003834.html), a cache server: each time the
// site added caches, its database was overwhelmed until they had filled up again. How can adding a server do any harm?
//
// A **cache** keeps copies of items in memory, to spare the database. If it lacks an item, a **miss**, the item is read from the database,
// and the cache keeps it for next time. Caches are sharded too: a client asks only the one that owns the key.
//
// Our model of such a site has ten caches, which hold 2,500 popular items. One request in twenty is for a rare item and always misses. At
// 250 requests a second, that makes 12.5 reads a second for a database that can do 50. After 10 s we add an eleventh cache.

// %% jupyter={"source_hidden": true}
// Helper: site, a model of the caches and the database that uses our hash
var site = new CacheSite(name -> hash(name));

// %%
site.addCache(250, Map.of("hash mod n", modN))     // requests a second

// %% [markdown]
// The database is swamped for minutes. At the peak, a request that misses waits for more than a minute. The problem feeds on itself: while
// an item waits to be read, other requests for it miss too, and each adds another read. This is a **cache stampede**, or *thundering herd*.

// %%
var question = "An eleventh server joins. "
        + "How many of the keys now belong to a different server?";
predict(question, "", "one in 11", "one in 10", "half of them", "10 in 11")

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from 50,000 keys
reveal(question, howManyMove(site.moved(modN)))

// %% [markdown]
// Ten keys in eleven move. Their items are still in memory, but in a cache that is no longer asked for them. Misses jump from 12.5 a second
// to about 228, and the database can serve 50.
//
// <!-- end of reveal -->
//
// The trouble is that n enters into every key's calculation. The hash 57 picks server 7 out of ten, but server 2 out of eleven. A key stays
// only if both divisions leave the same remainder. Of the hashes 0 to 109, that is true only of 0 to 9, and then the pattern repeats. So
// the more servers you have, the larger the share of keys that move. The same happens when a server is removed.
//
// For a cache, a key that moves costs a miss. For a database, it means copying the item to another machine.
//
// ## 3 · The ring
//
// A new server needs its fair share of the keys, and no other key has a reason to move. So we want a rule that does not mention n.
//
// The trick is to **hash the servers too**, into the same range as the keys. Bend that range into a circle, the **hash ring**, so that the
// largest hash is followed by 0. The hash of a server's name is its **point** on the ring, and **a key belongs to the first point clockwise
// from its hash**. This is **consistent hashing**.
//
// A client needs only its **view**, the list of servers that it knows of. From that it builds a sorted map of points, and a lookup is one
// search in the map. For now each server has a single point, so the inner loop does nothing.

// %%
class HashRing {
    final TreeMap<Long, String> points = new TreeMap<>();      // position -> server

    HashRing(List<String> view, int pointsPerServer) {
        for (String server : view) {
            points.put(hash(server), server);
            for (int i = 1; i < pointsPerServer; i++) {
                points.put(hash(server + "#" + i), server);    // RULE 1: virtual nodes
            }
        }
    }
    String owner(long hash) {
        var next = points.ceilingEntry(hash);          // the first point from here on
        if (next == null) next = points.firstEntry();  // past the end: wrap around
        return next.getValue();
    }
}

// %% [markdown]
// Here is this class at work, with the hashes scaled to run from 0 at the top to 99. Each key is labelled with its hash, and the grid
// shows which server stores its one copy. Server E has just joined.

// %% jupyter={"source_hidden": true}
// Drawing: twelve keys on a ring; click a server to add or remove it
addAndRemoveServers(name -> hash(name), view -> new HashRing(view, 1)::owner, modN)

// %% [markdown]
// E takes keys 17 and 21 from A, because a clockwise walk from them now meets E first. The other ten keys stay where they were. Try this:
//
// 1. **Switch to `hash mod n`.** The same newcomer now moves ten of the twelve keys, mostly between servers that were there all along.
//    Key 17, for example, goes from B to C, because 17 mod 4 is 1 and 17 mod 5 is 2.
// 2. **Switch back, and add F.** Before you click, work out which key will move.
// 3. **Remove D.** Where do its keys go? Can you find any click that moves a key between two servers that you did not touch?
//
// There is no such click, because **a server's point depends only on its own name**. When a server joins, all other points stay where they
// are. A key's walk either meets the new point first, or ends where it did before. When a server leaves, only the walks that ended at its
// point go further. The order in which servers joined plays no part, so clients with the same view agree on every key.
//
// How many keys move? Points are as good as random, so each of eleven servers is equally likely to be the first on a key's walk. On
// average, the newcomer takes one key in eleven, and no scheme that gives it a fair share can move fewer. Let's give our site a ring, with
// 100 points per server for a reason that the next section explains.

// %%
Scheme ring = view -> new HashRing(view, 100)::owner;      // points per server
System.out.printf("Keys that move: %.1f%% with hash mod n, %.1f%% on the ring%n",
        site.moved(modN), site.moved(ring));
site.addCache(250, Map.of("hash mod n", modN, "ring", ring))

// %% [markdown]
// Misses now rise only to about 34 a second. That is below the database's 50, so no long queue forms.
//
// ## 4 · Virtual nodes
//
// You may have noticed that D had four of the twelve keys, twice as many as any other server. A server owns the whole arc before its point,
// and random points are not evenly spaced. Suppose that ten servers have one point each.

// %%
var fair = "Averaged over many rings, "
        + "how does the largest share compare with a fair tenth?";
predict(fair, "", "1.1 times as much", "1.5 times", "2 times", "3 times")

// %% [markdown]
// Let's see what uneven arcs do to the six servers of our ring, if all keys are equally popular. Each bar is the work that one server is
// given. Four servers would be enough if the work were shared equally.

// %% jupyter={"source_hidden": true}
// Drawing: each server's work; add servers, or give each more points
new RingLoads(site, (view, points) -> new HashRing(view, points)::owner).evenTraffic()

// %% [markdown]
// D is overloaded, while three servers are idle more than half of the time. Add two servers: neither lands in D's arc, so D gets no relief.
//
// That is just one ring. Your guess was about the largest share among ten servers with one point each, averaged over many rings:

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from 1,000 rings
reveal(fair, new Shares((view, points) -> new HashRing(view, points).points).howUneven())

// %% [markdown]
// With one point each, the busiest of ten servers has on average 2.9 times its fair share.
//
// <!-- end of reveal -->
//
// Now set the picture back to six servers, and give each of them 100 points.
//
// A server's many points are called **virtual nodes**. Rule 1 in `HashRing` makes them by hashing `A#1`, `A#2` and so on. The server's
// share is now a sum of many small arcs, and the long ones make up for the short ones. How many points are enough? The library's `Shares`
// measures the typical error, or standard deviation, on twenty rings of ten servers.

// %%
var shares = new Shares((view, points) -> new HashRing(view, points).points);
for (int points : List.of(1, 10, 100, 1_000)) {
    System.out.printf("%5d per server: shares deviate from the fair one by %3.0f%%%n",
            points, shares.deviation(points));
}

// %% [markdown]
// With v points per server, **shares deviate by about 1/√v**. So 100 points give 10%, and it takes four times as many to halve that. If you
// delete rule 1 and run the cells again, the number of points makes no difference. Restore it afterwards.
//
// Virtual nodes have two more benefits. When you removed D from the ring, a single neighbour inherited all its keys, which might overload
// that neighbour in turn. With many points, a server's keys go to many successors. And a machine with twice the capacity can be given twice
// the points. The price is memory: 1,000 servers with 100 points each make 100,000 entries in every client.
//
// ## 5 · Hot keys
//
// A ring balances *keys*, not requests. Suppose that the shop announces a sale, and a single item, with the key `sale`, gets 30% of all
// requests. That is a **hot key**. We keep the six servers, their 100 points and the total traffic.

// %% jupyter={"source_hidden": true}
// Drawing: each server's work with a hot key; add servers, or give the key more names
new RingLoads(site, (view, points) -> new HashRing(view, points)::owner).hotKey(0.3)

// %% [markdown]
// Add servers, and the hot key may move, but it moves in one piece. **A key has one owner, however many servers and points there are.**
// This key alone needs 1,200 requests a second, and a server can handle 1,000.
//
// The way out is to turn one key into several. Store the item under the names `sale/0`, `sale/1` and so on, and let each request pick one
// at random. The names have different hashes, so they are scattered over the ring. Try it with six servers: four names are not enough,
// because they are shared out by chance, but twenty are.
//
// Every remedy has a price, and the right one depends on what makes the key hot:
//
// | the key is mostly | remedy | price |
// |---|---|---|
// | read, like the sale's page | keep a copy under each name, and read any one | a write must update every copy, and until then the copies disagree |
// | read, and may be a second old | let each client remember the value for a second | readers may miss the latest write |
// | written, like a count of visits | keep a part of the count under each name, and add to any one | a read must fetch all the parts and add them up |
//
// Amazon's guide to its database DynamoDB describes such random suffixes for writes, and calls them
// [write sharding](https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/bp-partition-key-sharding.html). To spot a hot key,
// watch your busiest server: the average load in this picture is the same with and without one.
//
// ## 6 · Moving data that must not be lost
//
// The ring only says where a key belongs. It does not detect failures, tell clients who has joined, or copy data. A cache can live with
// that, because a new owner fetches what it lacks from the database. Even so, a key that moves away, is changed, and later moves back may
// find an outdated copy.
//
// A database has nowhere else to fetch from, so it must hand the data over. Meanwhile, clients learn of the new server at different times.
// If one still writes to the old owner while another reads from the new one, the write seems to have vanished. So **the servers must check
// who owns a key, and not rely on the client's view**.
//
// [Redis Cluster](https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/) shows how, and it does not even need a ring.
// It uses `hash mod 16384` to put each key into a **slot**. That divisor never changes, so no key ever changes its slot. A table says which
// server owns each slot, and a new server is given some slots from the others.

// %% jupyter={"source_hidden": true}
// Drawing: a request for a key whose slot has moved
followTheSlot()

// %% [markdown]
// While a slot is being moved, the old owner serves the keys that it still has, and sends clients to the new owner for the rest. So each
// key is served in one place at a time.
//
// Slots are like virtual nodes that you place by hand. You can take a busy slot off a busy server, but the servers now have to agree on a
// table, whereas a ring follows from the list of servers alone. Both designs are common: the database
// [Cassandra](https://cassandra.apache.org/doc/latest/cassandra/architecture/dynamo.html), for example, uses a ring with virtual nodes.

// %% tags=["check"]
{
    double[] swamped = site.backlog(modN, 250);
    assert max(swamped) > 3_000 && Arrays.stream(swamped).filter(w -> w > 100).count() > 120 : max(swamped);
    assert max(site.backlog(ring, 250)) < 100 && max(site.backlog(modN, 20)) < 10 : max(site.backlog(ring, 250)) + " " + max(site.backlog(modN, 20));
    assert Math.abs(site.moved(modN) - 1_000 / 11.0) < 0.5 && Math.abs(site.moved(ring) - 100 / 11.0) < 2 : site.moved(modN) + " " + site.moved(ring);
    assert Math.round(12.5 + 237.5 * 10 / 11) == 228 && Math.round(12.5 + 237.5 / 11) == 34 && max(swamped) / 50 > 60;
    assert IntStream.range(0, 110).filter(h -> h % 10 == h % 11).boxed().toList().equals(IntStream.range(0, 10).boxed().toList());
    assert modN.apply(servers(10)).apply(57).equals("H") && modN.apply(servers(11)).apply(57).equals("C");
    Predicate<Scheme> isMonotone = scheme -> {
        LongFunction<String> ten = scheme.apply(servers(10)), eleven = scheme.apply(servers(11));
        return Arrays.stream(site.keys(5_000)).allMatch(key -> eleven.apply(key).equals("K") || eleven.apply(key).equals(ten.apply(key)));
    };
    assert isMonotone.test(ring) && !isMonotone.test(modN) : "monotonicity";
}

// %% tags=["check"]
{
    class Hand {
        final distsys.see.interactive.States states;
        int at;
        Hand(distsys.see.interactive.Interactive<?> picture) { states = picture.states(); at = states.start(); }
        Hand press(String name, int option) {
            at = states.controls(at).stream().filter(c -> c.name().contains(name)).findFirst().orElseThrow().targets().get(option);
            return this;
        }
        Hand shows(String pattern) {
            String text = states.caption(at).text() + " " + states.description(at);
            assert java.util.regex.Pattern.compile(pattern).matcher(text).find() : pattern + " is not in " + text;
            return this;
        }
    }
    assert modN.apply(servers(4)).apply(17).equals("B");
    new Hand(addAndRemoveServers(name -> hash(name), view -> new HashRing(view, 1)::owner, modN))
            .shows("E has joined: 2 of 12 .*only to E")
            .shows("2 on D, 7 on D, 17 on E, 21 on E, 31 on A, 36 on A, 47 on C, 58 on C, 70 on B, 75 on B, 87 on D, 94 on D")
            .press("placed by", 1).shows("E has joined: 10 of 12").shows("17 on C").shows("keys: (?!(.* on E){5})")
            .press("placed by", 0).press("server F", 0).shows("F has joined: 1 of 12 .*47 on F")
            .press("server D", 0).shows("D has left: 4 of 12 .*only to E")
            .press("server E", 0).shows("17 on A, 21 on A");
    for (int bits = 1; bits < 64; bits++) {
        int present = bits;
        var view = servers(6).stream().filter(name -> (present >> name.charAt(0) - 'A' & 1) == 1).toList();
        var before = new HashRing(view, 1);
        for (String added : servers(6)) {
            var after = new HashRing(Stream.concat(Stream.of(added), view.stream()).toList(), 1);
            assert Arrays.stream(site.keys(200)).allMatch(key -> after.owner(key).equals(added) || after.owner(key).equals(before.owner(key)));
        }
    }
    var loads = new RingLoads(site, (view, points) -> new HashRing(view, points)::owner);
    new Hand(loads.evenTraffic()).shows("✗ D is overloaded.*C 4\\d%, D 129%, E 4\\d%, F 4\\d%")
            .press("number 8", 0).shows("✗ D .*D 129%.*H \\d+%")
            .press("number 7", 0).press("points per server", 2).shows("✓.*F \\d+%\\.");
    new Hand(loads.hotKey(0.3)).shows("✗ F .* 100% of the requests")
            .press("number 8", 0).shows("✗ G .* 100% of the requests")
            .press("number 7", 0).press("names", 1).shows("✗").press("names", 2).shows("✓.*F \\d+%\\.");
    HashRing all = new HashRing(servers(6), 100), rest = new HashRing(List.of("A", "B", "C", "E", "F"), 100);
    assert Arrays.stream(site.keys(5_000)).filter(key -> all.owner(key).equals("D")).mapToObj(rest::owner).distinct().count() == 5;
}

// %% [markdown]
// ## 7 · Your turn: the ring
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
// Any rule that meets these requirements passes. On a ring, the owner is the next server clockwise from `key`, which is already a hash,
// and the other copies are on the servers that follow it.
//
// `Keyed.mix(number)` is a hash. A server's number is `server.index()`. With 100 points per unit of weight, the shares are sufficiently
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
// ## What to remember
//
// 1. **Sharding gives each key one owner.** Choose a shard key that keeps together what you use together.
// 2. **`hash mod n` moves nearly every key when n changes.** On a ring, only the keys of the server that joins or leaves move.
// 3. **Virtual nodes even out the shares,** to about 1/√v with v points per server.
// 4. **No scheme for choosing owners can divide a hot key.** Copy it if it is read, and split it if it is written.
//
// Test yourself:
//
// 1. A site has four cache servers and gets a fifth. What share of the keys moves with `hash mod n`, and what share moves on a hash ring?
// 2. On a hash ring with one point per server, a server fails. Which servers get its keys? What if each server has 100 points?
// 3. A shop shards its orders by the day on which they were placed, and hashes that key. What goes wrong?
// 4. One key gets half of all requests to a sharded cache. How much do more virtual nodes help?
// 5. Redis Cluster puts keys into slots with `hash mod 16384`. Why does adding a server not move nearly all of them?
//
// <details><summary>Answers</summary>
//
// 1. Four in five with `hash mod n`; on average one in five on a ring.
// 2. The next server clockwise gets all of them. With 100 points each, many other servers share them.
// 3. All of today's orders have the same key, so one server gets every new order. Today is a hot key.
// 4. Not at all: a key has one owner. You need copies on several servers, or in the clients.
// 5. The divisor is the number of slots, which never changes. Only the slots that are given to the new server move.
// </details>

// %% [markdown]
// ## The reading
//
// D. Karger, E. Lehman, T. Leighton, R. Panigrahy, M. Levine, D. Lewin,
// [*Consistent Hashing and Random Trees*](https://people.csail.mit.edu/karger/Papers/web.pdf), STOC 1997. Read sections 1, 2 and 3.1, and
// section 4 up to its first theorem; the proofs can wait. This is optional, and takes about an hour. What we call a server is a *cache* or
// a *bucket* in the paper, and our items are its web *pages*. The paper places the buckets on a line, not on a circle, and an item belongs
// to the nearest bucket, not to the next one. Look for its remedy for hot keys, a tree of caches, and for what happens if clients' views
// differ.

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
// ## The next problem
//
// Each key now has an owner, and a client can ask it for the current value. But search, billing and analytics want to hear of every
// *change*, each at its own pace. [Lesson 25](../2-filesystems/25-kafka.ipynb) shows how Kafka shards such a stream of events by key. It uses
// `hash mod n`, which is why [adding shards to a stream](https://kafka.apache.org/44/operations/basic-kafka-operations/) needs care.
//
// If you came here from lesson 20 on the main route, continue with [lesson 21](../2-filesystems/21-mapreduce.ipynb).

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Different views
//
// On the Internet, news of a server's arrival or failure spreads slowly, so clients have different views. Two of them may then send the
// same key to different caches. Both get the item, but it is fetched and stored twice. Two numbers measure the damage, over all the views:
//
// - The **spread** of a key is the number of different caches to which some client sends it. Each of them needs a copy.
// - The **load** of a cache is the number of different keys that some client sends to it. It needs room for all of them.
//
// Take an extreme case, in which each client knows only about half of the caches, chosen at random.

// %%
int caches = 64, clients = 64;
double known = 0.5;                        // the chance that a client knows a cache
Damage byModN = site.disagreement(modN, caches, clients, known);
Damage byRing = site.disagreement(ring, caches, clients, known);
System.out.println("hash mod n: " + byModN + "\nring:       " + byRing);

// %% [markdown]
// Walk clockwise from a key, and list all possible caches in the order in which you first meet them. This *ranking* is fixed, whichever
// caches are present, and a client uses the first one that it knows. That explains why the ring does so well.
//
// Of the 64 clients, about 32 know a key's first-ranked cache and use it. About 16 of
// the rest know the second, 8 the third, and so on. After six or seven caches no client is left. Doubling the number of clients adds only
// one more cache, so the spread grows *logarithmically*.
//
// The load is small for the same reason: a cache receives only keys for which it ranks among the first few. Karger's paper proves both in
// general. If there are about as many views as the C caches, and each view contains at least 1/t of the caches, then with high probability
// the spread is at most a multiple of t · log C. So is the load, measured in fair shares. **Clients need not agree on who is there.**

// %% tags=["check"]
{
    assert Math.abs(shares.largest(1, 3_000) - 2.93) < 0.07 && shares.largest(100, 30) < 1.2 : shares.largest(1, 3_000) + " " + shares.largest(100, 30);
    for (int v : List.of(1, 10, 100, 1_000)) {
        double ratio = shares.deviation(v) * Math.sqrt(v) / 100;
        assert ratio > 0.8 && ratio < 1.1 : v + " points: " + ratio;
    }
    assert byRing.spread() > 6 && byRing.spread() < 7 && byModN.spread() > 4 * byRing.spread() : byRing + "; " + byModN;
    assert byModN.load() > 3 * byRing.load() : byRing + "; " + byModN;
    double doubled = site.disagreement(ring, 64, 128, 0.5).spread();
    assert Math.abs(doubled - byRing.spread() - 1) < 0.3 : doubled;
}

// %% tags=["check"] without="RULE 1"
{
    var without = new Shares((view, points) -> new HashRing(view, points).points);
    assert without.deviation(100) == without.deviation(1) && without.deviation(100) > 70 : without.deviation(100);
}

// %% [markdown]
// ### Random trees
//
// In July 1994 a comet hit Jupiter, and in that week [one page with pictures of it](http://www2.jpl.nasa.gov/sl9/news60.html) was requested
// 1.1 million times. Nobody can list such hot keys in advance, so caches need a way to make copies by themselves.
//
// A hot page needs many copies. But if every cache fetched its copy from the page's **home server**, that server would be swamped instead.
// So Karger's paper has a second tool, **random trees**, in which caches fetch from each other and few requests get to the top:
//
// 1. Each page has a balanced tree with as many nodes as there are caches. The root is the home server, and a node has up to *d* children.
// 2. A hash of the page *and* the node's number decides which cache plays each of the other nodes.
// 3. A client picks a random leaf and asks its cache for the page.
// 4. A cache that has a copy, or is already fetching one to keep, answers with that. Otherwise it counts the request and asks its parent.
// 5. Once it has counted *q* requests for the page at this node, it keeps a copy.
//
// Our model only counts requests. A fetch takes no time, and a cache that plays two nodes treats them separately.

// %%
class RandomTrees {
    final int nodes, d, q;
    final HashRing ring;
    final Map<String, Integer> atNode = new HashMap<>();   // requests by page and node
    final Map<String, Integer> atCache = new HashMap<>();  // requests by machine
    int atHome;

    RandomTrees(int nodes, int d, int q) {
        this.nodes = nodes; this.d = d; this.q = q;
        ring = new HashRing(servers(nodes), 100);
    }
    String cacheFor(String page, int node) {
        return ring.owner(hash(page + "/" + node));
    }
    int parent(int node) { return (node - 1) / d; }    // numbered level by level
    void request(String page, Draws random) {
        int firstLeaf = parent(nodes - 1) + 1;
        ask(page, firstLeaf + random.nextInt(nodes - firstLeaf));
    }
    void ask(String page, int node) {
        if (node == 0) { atHome++; return; }
        atCache.merge(cacheFor(page, node), 1, Integer::sum);
        int count = atNode.merge(page + "/" + node, 1, Integer::sum);
        if (count > q) return;                         // RULE 2: serve the copy
        ask(page, parent(node));
    }
}

// %%
RandomTrees serve(RandomTrees trees, int requests, int pages) {
    var random = Keyed.stream(1, 0, 0);
    for (int i = 0; i < requests; i++)
        trees.request("page " + random.nextInt(pages), random);
    return trees;
}
var small = new RandomTrees(7, 2, 3);      // nodes, d, q
serve(small, 1_000, 1);                    // requests, pages
drawTree(small.nodes, small.d, small.q, small::parent, small.atHome, small.atNode)

// %% [markdown]
// The four leaves share the 1,000 requests. Each passes on its first three and answers the rest itself. In general, a node asks its parent
// at most q times and a parent has at most d children. So **no inner node, and no home server, gets more than d · q requests for a page**,
// however hot it is, as long as copies are not evicted. The bulk lands on the leaves, which are at least half of the nodes.
//
// *Try it:* without rule 2, all 1,000 requests reach the home server. The two parameters are trade-offs:
//
// - **A larger d** puts more requests on each parent, but makes the tree shallower. With C caches a request climbs about log C / log d
//   levels, and the page comes back the same way. A large page is hardly delayed, as each cache can forward it while still receiving it.
// - **A larger q** sends more requests upwards, but saves memory: rarely requested pages are not stored at all.

// %% [markdown]
// ### Why each page has its own tree
//
// An earlier system, the Harvest cache, used one tree for all pages. That fails when many *different* pages are requested, because the
// first request for each page has to climb to the top. Let's compare the two designs with 100 caches and 10,000 requests.

// %%
class OneTree extends RandomTrees {
    OneTree(int nodes, int d, int q) { super(nodes, d, q); }
    @Override String cacheFor(String page, int n) { return super.cacheFor("all", n); }
}
int busiest(RandomTrees trees) { return Collections.max(trees.atCache.values()); }
for (int pages : List.of(1, 10_000)) {
    int nodes = 100, d = 4, q = 10, requests = 10_000;
    int shared = busiest(serve(new OneTree(nodes, d, q), requests, pages));
    int own = busiest(serve(new RandomTrees(nodes, d, q), requests, pages));
    System.out.printf("pages: %,6d   requests at the busiest cache: ", pages);
    System.out.printf("%,d with one tree, %,d with a tree per page%n", shared, own);
}

// %% [markdown]
// Both designs cope with one hot page. With many pages, the few caches at the top of a shared tree are swamped. With a tree per page, each
// cache is near the root for a few pages and a leaf for most, so the work evens out. If there are enough caches for the total traffic, then
// with high probability none is swamped, whichever pages are requested, provided that they are chosen without knowledge of the hash
// function.
//
// The two tools meet in `cacheFor`, which assigns tree nodes to caches by consistent hashing. When a cache joins or leaves, most of every
// tree stays in place. And because the spread is small, clients with different views still send a node's requests to the same few caches.

// %% tags=["check"]
{
    assert small.atHome == 6 && small.atNode.get("page 0/1") == 6 && small.atNode.size() == 6 : small.atNode;
    for (int d : List.of(2, 4, 8, 16, 32)) {
        var hot = serve(new RandomTrees(100, d, 10), 10_000, 1);
        assert hot.atHome == d * 10 && busiest(hot) < 1_000 : "d = " + d + ": " + hot.atHome + ", " + busiest(hot);
    }
    int shared = busiest(serve(new OneTree(100, 4, 10), 10_000, 10_000)), own = busiest(serve(new RandomTrees(100, 4, 10), 10_000, 10_000));
    assert shared > 5 * own && busiest(serve(new OneTree(100, 4, 10), 10_000, 1)) < 1_000 : shared + " against " + own;
}

// %% tags=["check"] without="RULE 2"
{ int atHome = serve(new RandomTrees(7, 2, 3), 1_000, 1).atHome; assert atHome == 1_000 : atHome; }

// %% [markdown]
// ### Other ways to assign keys
//
// On a ring, a key never moves from one old server to another. Karger's paper calls this **monotonicity**. It needs only a fixed ranking of
// the servers for each key, and a ring is not the only way to get one.
//
// - **Rendezvous hashing** (Thaler and Ravishankar, 1996): hash the key together with each server. The highest result wins.
// - **Jump hash** ([Lamping and Veach](https://arxiv.org/abs/1406.2294), 2014): when the n-th server joins, each key jumps to it with
//   probability 1/n. The "random" choice is computed from a hash of the key and n, so every client gets the same result.

// %%
Scheme rendezvous = view -> key ->
        Collections.max(view, Comparator.comparing(s -> Keyed.mix(key ^ hash(s))));
Scheme jump = view -> key -> {
    int owner = 0;
    for (int n = 2; n <= view.size(); n++) {
        if (Math.floorMod(Keyed.mix(key + n), n) == 0) owner = n - 1;
    }
    return view.get(owner);
};
"Keys that move: %.1f%% with rendezvous hashing, %.1f%% with jump hash"
        .formatted(site.moved(rendezvous), site.moved(jump))

// %% tags=["check"]
{ for (Scheme scheme : List.of(rendezvous, jump)) assert Math.abs(site.moved(scheme) - 100 / 11.0) < 0.5 : site.moved(scheme); }

// %% [markdown]
// Neither method needs a map of points, and both give even shares without virtual nodes. But each has a price. Rendezvous hashing looks at
// every server for each key. Jump hash requires the servers to be numbered consecutively, so only the last one can leave. (Lamping and
// Veach's code skips the servers to which a key does not jump; ours looks at every server.)
//
// What if the owner of a key is overloaded? With **bounded loads** a request moves on along the ring to the next server whose load is not
// far above the average. HAProxy, a load balancer, can do this. The developer who added the feature
// [ran video servers](https://www.mail-archive.com/haproxy@formilux.org/msg23635.html), and one or two popular videos were too much for a
// single server.
//
// ### More questions
//
// 1. Why must a server's points not depend on the number of servers?
// 2. How many points per server do you need for the shares to vary by about 3%?
// 3. One of two clients has not yet heard that a server has joined the ring. For which keys do the two clients ask different servers?
// 4. The site of section 2 adds its eleventh server with `hash mod n` at night, when it receives only 20 requests a second. What happens?
// 5. When is `hash mod n` good enough?
//
// <details><summary>Short answers</summary>
//
// 1. Otherwise they would move whenever a server joins or leaves, and keys would move with them.
// 2. About 1,000, because 1/√1,000 ≈ 3%.
// 3. For the keys that belong to the new server.
// 4. The database can do 50 reads a second, so the queue stays short, and the caches fill again.
// 5. When the number of servers does not change, or when it does no harm if nearly all keys move.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | sharding | dividing data into parts, its shards, and putting them on different machines |
// | shard key | the field of an item that decides which shard stores it |
// | hot key | a key whose requests alone overload the server that owns it |
// | hash ring, consistent hashing | members and keys on one circle, each key with the next member onwards: if one leaves, only its keys move |
// | virtual node | one of the many places that a server has on a hash ring |
// | rendezvous hashing | hashing the key together with each server, and assigning the key to the server with the highest result |
//
// ### Further
//
// - `site.addCache(250, Map.of("all on A", view -> key -> "A"))` sends every item to the same cache server. What happens to the database
//   now when the eleventh server joins? Why is this still a bad rule?
// - Bounded loads take only a few lines to add to your ring: call `replicas(key, 10)` and take the first server that has less than 1.1
//   times the average load. How many keys move now when a server joins?
// - G. DeCandia and others, [*Dynamo*](https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf), SOSP 2007, sections 4.2 and
//   4.3, describes a store that uses a ring with virtual nodes and keeps each key on several servers. The list that your `replicas` returns
//   is Dynamo's *preference list*.
