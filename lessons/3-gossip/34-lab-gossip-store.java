// %% [markdown] tags=["edition:5"]
// # 34 · Lab: a store that gossips
//
// A store without a leader can take a write at any server, even while the network is broken. But when two people write at the same time,
// no server is there to decide who came last. In this lab you build such a store, and learn what it takes for its servers to agree.
//
// | | |
// |---|---|
// | **Time** | @reading · exercises 80–160 min · the assigned reading 20 min |
// | **Needs** | [lesson 30](30-epidemics.ipynb): how gossip spreads; for part B also lesson 31: how members find out who is alive |
// | **Goals** | build a last-writer-wins register on Lamport timestamps, and explain which writes it loses and how version vectors would keep them; or shard a cache among members that come and go, and explain what a crash, a join and a partition cost |
// | **Assumptions** | network: delays messages, and loses them while a link is cut · processes: crash, and come back with nothing in memory · timing: clocks may be a minute apart |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.GossipStoreFigures.*;
import distsys.algo.cache.*;
import distsys.algo.cache.Asked.*;
import distsys.algo.hashing.Ring;
import distsys.algo.store.OneValue;
import distsys.algo.store.OneValue.*;
import distsys.algo.swim.Memberlist;
import distsys.algo.swim.Options;

lesson("34-lab-gossip-store")

// %% [markdown]
// ## 1 · Servers that disagree forever
//
// Here is a database for a single number, modelled on the Go program in the reading for part A. Every server has a copy, a *replica*. A
// write increments a counter that is stored with the value, its `timestamp`. Every two seconds each server *gossips*
// ([lesson 30](30-epidemics.ipynb)): it sends both to two others, chosen at random. A server that receives a higher timestamp than its own
// adopts it, along with the value.

// %%
class OneNumber extends Node<Object> {
    record Version(int timestamp, int value) {}
    record Tick() {}                                  // a timer
    int timestamp, value;

    @Override protected void start() { after(seconds(2), new Tick()); }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Write write -> {
                value = write.value();
                timestamp++;                          // RULE 1: count each write
            }
            case Version theirs when wins(theirs) -> {
                value = theirs.value();
                timestamp = theirs.timestamp();       // RULE 2: catch up
            }
            case Tick _ -> { gossip(); after(seconds(2), new Tick()); }
            default -> {}
        }
    }
    boolean wins(Version theirs) { return theirs.timestamp() > timestamp; }

    void gossip() {
        var others = new ArrayList<>(group());        // all servers, without clients
        others.remove(id());
        for (int i = 0; i < 2 && !others.isEmpty(); i++) {
            NodeId peer = others.remove(random().nextInt(others.size()));
            send(peer, new Version(timestamp, value));
        }
    }
}

// %% [markdown]
// Ann writes 7 at one of ten servers. At the same instant Bob writes 8 at another. We come back an hour later.

// %%
var hour = cluster(10, OneNumber::new).withoutFields()
        .client("Ann", write(7, 0, 0))                // value, server, second
        .client("Bob", write(8, 1, 0))
        .run(Duration.ofMinutes(60));
"the servers show " + values(hour)

// %% [markdown]
// Not one message was lost, and each server has sent its value thousands of times. But both values have timestamp 1, so neither replaces
// the other. Here is the same conflict among three servers: the two writes, and then two rounds of gossip that do not settle it. Click a
// message to change what happens to it.

// %%
var clash = cluster(3, OneNumber::new)
        .client("Ann", write(7, 0, 0)).client("Bob", write(8, 2, 0)).run(seconds(5));
clash.touch().hide("Tick").fields("timestamp", "value")
        .measure("values", run -> values(run))
        .check("the servers agree", run -> Set.copyOf(values(run)).size() == 1)
        .title("Can you make the servers agree without losing a message?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// Delay Bob's write by 3 s. His server then has Ann's 7 already, so his 8 gets timestamp 2 and wins everywhere.
// </details>
//
// Now Ann and Bob write 100 times each, about once a second, at two of the ten servers. Each write builds on its server's current version,
// as a commit in Git builds on its parent, so the versions can form branches. A timestamp is the length of a branch, and the longer branch
// wins. Let's call a write *lost* if it is not on the winning branch, so that the final value does not build on it.

// %%
var question = "Two people make 200 writes, one per second each. How many are lost?";
predict(question, "", "1 or 2", "about 10", "about 40", "more than 80")

// %%
int servers = 10, repeats = 3;
double lostWrites(int pause) {                        // 200 minus the winning branch
    var runs = cluster(servers, OneNumber::new).withoutFields()
            .client("Ann", writer(0, pause)).client("Bob", writer(servers - 1, pause))
            .until(ms(130L * pause)).seeds(1, repeats)
            .measure("lost", run -> 200 - run.nodesOf(OneNumber.class).stream()
                    .mapToInt(server -> server.timestamp).max().orElse(0));
    return Arrays.stream(runs.values("lost")).average().orElseThrow();
}
var pauses = List.of(100, 300, 1_000, 3_000, 10_000, 30_000);     // means, in ms
double toReachAll = spreadTime(OneNumber::new, servers, 40);      // 40 runs
lostChart(pauses, pause -> lostWrites(pause), toReachAll)
        .subtitle("%d servers, 2 writers, 100 writes each; mean of %d runs"
                .formatted(servers, repeats))

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from those runs
reveal(question, closestOption(lostWrites(1_000)))

// %% tags=["check"]
{
    assert hour.lost() == 0 && Set.copyOf(values(hour)).equals(Set.of(7, 8)) && hour.sent() > 30_000 : values(hour);
    long bobs = clash.trace().ofKind(Kind.SEND).stream().filter(e -> e.from().name().equals("Bob")).findFirst().orElseThrow().seq();
    assert Set.copyOf(values(clash)).equals(Set.of(7, 8)) : values(clash);
    assert values(clash.delaying(bobs, seconds(3))).equals(List.of(8, 8, 8)) : "delayed";
    double lost = lostWrites(1_000);
    assert lost > 80 && lost < 100 && lostWrites(30_000) < 30 : lost + " " + lostWrites(30_000);
    assert toReachAll > 5 && toReachAll < 7 : toReachAll;
}

// %% [markdown]
// A value takes about six seconds to reach all ten servers. People who write much faster than that mostly build separate branches, so up
// to half of all writes are lost. We have two problems, then: servers may disagree forever, and writes vanish. The first is easy to fix.
//
// ## 2 · How it works
//
// ### Which write is later?
//
// Lesson 33's counter kept every update, because additions can be merged. A **register**, a variable that is simply overwritten, has room
// for only one of two values. The usual rule is **last-writer-wins (LWW)**: give every write a timestamp, and keep the *version*, the pair
// of timestamp and value, whose timestamp is highest.
//
// Where do timestamps come from? The server's clock is the obvious source, but clocks differ. Suppose that n0's clock is a minute ahead.
// Ann writes at n0; ten seconds later Bob reads her value at n1 and corrects it. His write has the lower timestamp, so it is discarded.
//
// So `OneNumber` uses a counter instead. A write increments it (rule 1), and on receiving a version the server takes the maximum of the two
// counters (rule 2). This is a *Lamport timestamp* ([lesson 15](../1-the-problem/15-time-and-clocks.ipynb)), with writes as the only events
// that are counted. The reading and the exercise call it the *generation*. Unless a crash erases it, a server's counter is at least as high
// as that of every version it has seen, and a write goes one higher. Therefore:
//
// > If a server has seen write A when it accepts write B, then B has the higher timestamp.
//
// Bob's correction now wins, whatever the clocks say. Two writes are **concurrent** if neither was made at a server that had heard of the
// other, directly or through later versions. They need not be simultaneous: during a partition they can be minutes apart. Their timestamps
// say nothing about which came first, and may be equal.
//
// ### Breaking ties
//
// Equal timestamps caused the disagreement in section 1. If each server keeps its own value in a tie, both values stay. If each takes the
// other's, two servers that gossip at the same moment just swap. We need a **tie-break** that picks the *same* winner at every server, so
// it must depend only on the two versions, not on who holds them or which arrived first.
//
// The textbook choice is to include the writer's id in the version. But a server that restarts with empty memory can use the same id and
// timestamp again for a different value. We compare the values themselves: if those are equal too, there is nothing to decide.

// %%
class LastWriterWins extends OneNumber {
    @Override boolean wins(Version theirs) {
        boolean isTie = theirs.timestamp() == timestamp;
        if (isTie) return theirs.value() > value;     // RULE 3: break ties
        return theirs.timestamp() > timestamp;
    }
}

// %% jupyter={"source_hidden": true}
// Drawing: two concurrent writes, and one round of gossip
sameWinner(concurrentWrites(LastWriterWins::new))

// %% [markdown]
// Every server now ends up with (1, 8). This is a *last-writer-wins register*.
//
// ### Why the servers converge
//
// 1. Comparing timestamps, and then values, puts all versions in one **total order**: of any two, one is greater, and all servers agree
//    which.
// 2. A running server's version only moves up in that order. It is the greatest that the server has seen, however messages were delayed,
//    reordered or duplicated.
// 3. Suppose that writes and crashes stop. Some server holds the greatest version of all, and nothing can replace it.
// 4. Every server that holds it keeps sending it to random servers, each of which adopts it. So if the network eventually delivers
//    messages, it reaches every server, with probability 1.
//
// Once writes stop, all replicas eventually agree. This is *eventual consistency* ([lesson 30](30-epidemics.ipynb)). It promises neither
// that a read returns the latest write, nor that a write survives. Let's test that: Ann writes 8 at n0, and Bob writes 7 at n2 some seconds
// later.

// %%
List<Integer> outcome(int bobWaits) {
    return values(cluster(3, LastWriterWins::new).client("Ann", write(8, 0, 0))
            .client("Bob", write(7, 2, bobWaits)).run(seconds(bobWaits + 9)));
}
"Bob writes soon after Ann: " + outcome(1) + "; after a longer wait: " + outcome(3)

// %% [markdown]
// After 1 s, Bob's server has not yet heard of the 8. The writes are concurrent, and his loses although it was later by the clock. After
// 3 s it has heard, and his write wins. *Try it:* delete one `RULE` line, and run its cell and this one again.
//
// <details><summary>What goes wrong without each rule</summary>
//
// 1. Every timestamp stays 0, so the tie-break decides everything: a 7 can never replace an 8.
// 2. n2 takes Ann's value but not her timestamp. Bob's write gets timestamp 1 and loses, even though his server had seen the 8.
// 3. The concurrent writes both stay, as in section 1.
// </details>

// %% [markdown]
// ### Choose part A or part B
//
// | | A · the one-value database | B · the distributed cache |
// |---|---|---|
// | where the data is | **replicated**: every server has a copy | **sharded**: each key is stored at one member |
// | what gossip spreads | the value | which members are alive |
// | the hard part | removing the value | moving keys while members come and go |
// | Lamport timestamps decide between | any two versions | a new value and one that is handed over |
// | builds on | lesson 33 | lessons 31 and 32 |
//
// Do one of the two parts. Neither depends on the other.
//
// ## A · The one-value database
//
// ### What a partition costs
//
// Four `LastWriterWins` servers agree on the value 10. From 10 s to 30 s, a partition separates n0 and n1 from n2 and n3. During that time
// Bob writes twice at n2, and then Ann writes once at n0.

// %%
var annWrites = write(10, 0, 0).andThen(write(40, 0, 25));    // value, server, second
var bobWrites = write(20, 2, 13).andThen(write(30, 2, 21));
var split = partitioned(LastWriterWins::new, annWrites, bobWrites);
sidesChart(split)

// %% [markdown]
// Both sides keep accepting writes. After the partition heals, Ann's 40 disappears although it was written last: it has timestamp 2, and
// Bob's 30 has timestamp 3. This is last-writer-wins with logical timestamps, so "last" does not mean last by the clock. The side that has
// built the longer branch wins.
//
// ### What we leave out
//
// Our servers know each other from the start. The Go program gets the list of live members from Serf, a gossip-based membership library,
// and a new server joins by contacting any member.
//
// There is no disk: a server that restarts relearns the value by gossip, and a write is lost if its server crashes before passing it on. A
// restarted server has also forgotten its Lamport timestamp. If it accepts a write before it has caught up, that write gets timestamp 1,
// and loses to any higher one.
//
// ### Your turn: the one-value database
//
// Clients send `Write(number, value)`, `Remove(number)` and `Read(number)`. They expect `WriteOk(number)` in response to the first two, and
// `ReadOk(number, value)` in response to the last. `number` identifies the request, and `value` is `null` if the database holds no value,
// as is the case at the start.
//
// - Every request is answered immediately.
// - Fifteen seconds after the last write, all servers show the same value, even in a cluster of a hundred. If each write had reached every
//   server before the next one was made, they show the value written last, whichever server accepted it. After two writes at the same
//   moment, or a write and a removal, they show the result of one of the two.
// - A partition may last for minutes. When it has healed, all servers agree again, and their value is the last one written on one of the
//   two sides. A removed value stays removed.
// - When nothing is new, a server sends at most 8 messages a second, however many servers there are.
// - Clocks may be a minute apart.
//
// `group()` returns all servers, including this one. The check does not look at what your servers send each other, and the fields and
// records are only a suggestion: change them as you like.
//
// **Before you write,** try to answer these questions.
//
// 1. Two servers accept a write at the same moment, and both versions have generation 5. What property must your rule for the winner have?
// 2. The value was removed while one server was cut off. What does that server tell the others when it is back, and why does its version not win?
//
// **The design** is a last-writer-wins register. Each server holds one version: a value and its *generation*, a Lamport timestamp. A write
// raises the generation by one. In every round of gossip, a server sends its version to two others. The receiver adopts it if its
// generation is higher; between equal generations, the greater value wins. Three things are new:
//
// - **Responses.** A server acknowledges a write as soon as it has changed its own version, and answers a read from that version. It never
//   waits for another server, so it stays available in a partition, and its reads may be stale.
// - **Removal.** A server cannot remove the value by forgetting it: the next gossip would restore it. So a removal is a write of "no
//   value", with a new generation, called a **tombstone**. It is gossiped like any version. It must stay until a later write replaces it,
//   because a server may return with the old value at any time. A removal can also tie with a write, so your tie-break must rank "no value"
//   too.
// - **A deadline.** A hundred servers must agree within 15 s. The number that know can at most triple in a round, so reaching 100 takes at
//   least five rounds. Random choices overlap, which makes it about seven, and more in an unlucky run. So use rounds of one second, not
//   two.
//
// Keep gossiping when nothing is new, and draw the recipients afresh from all servers. That is what repairs a partition, and the load per
// server stays constant however large the cluster is.
//
// **Milestones.** Run the check after each one. Begin by replacing every line that throws.
//
// | milestone | what you write | what should work afterwards |
// |---|---|---|
// | 1 · one server | `Write`, `Remove` and `Read`, with their responses | it compiles and answers, but the servers disagree |
// | 2 · gossip | the timer, and `isAfter` by generation alone | writes and removals that are far apart; the limit on messages |
// | 3 · the total order | the tie-break, including tombstones | also concurrent writes and partitions: the whole check |
// %%
class MyValue extends Node<Object> {
    record Version(int generation, Integer value) {}                                        // no value: removed, or never written
    record Tick() {}

    Version now = new Version(0, null);

    @Override protected void start() {
        // BEGIN SOLUTION
        after(seconds(1), new Tick());
        // END SOLUTION
    }

    @Override protected void receive(NodeId from, Object message) {
        // BEGIN SOLUTION
        switch (message) {
            case Write(int number, int value) -> {
                now = new Version(now.generation + 1, value);
                send(from, new WriteOk(number));
            }
            case Remove(int number) -> {
                now = new Version(now.generation + 1, null);
                send(from, new WriteOk(number));
            }
            case Read(int number) -> send(from, new ReadOk(number, now.value));
            case Version theirs -> { if (isAfter(theirs, now)) now = theirs; }
            case Tick tick -> {
                var others = new ArrayList<>(group());
                others.remove(id());
                for (int i = 0; i < 2 && !others.isEmpty(); i++) send(others.remove(random().nextInt(others.size())), now);
                after(seconds(1), tick);
            }
            default -> { }
        }
        // END SOLUTION
    }

    /** Whether a server that has b should take over a. */
    boolean isAfter(Version a, Version b) {
        // BEGIN SOLUTION
        if (a.generation != b.generation) return a.generation > b.generation;
        return a.value != null && (b.value == null || a.value > b.value);                   // the greater value wins, and any value over none
        // END SOLUTION
    }
}

// %%
grade("34-one-value", MyValue.class)

// %% [markdown]
// <details><summary>Our answers to the two questions</summary>
//
// 1. It must pick the same winner at every server, in whichever order the two versions arrive: the greater value, for instance. It must
//    also pick a winner when one of the two is a removal.
// 2. It tells them the old value. That version loses because the removal is a version too, and has a higher generation.
// </details>

// %% tags=["check"]
{
    assert values(split).equals(List.of(30, 30, 30, 30)) && split.nodesOf(OneNumber.class).getFirst().timestamp == 3 : values(split);
    assert split.series("n0, Ann's side").values()[140] == 40 : "Ann's write was accepted";
    double rounds = (spreadTime(OneNumber::new, 100, 10) + 1) / 2;
    assert rounds > 6.4 && rounds < 7.9 : rounds;
}

// %% [markdown]
// ## B · The distributed cache
//
// ### One owner per key
//
// A cache keeps recently used values in memory, in front of a slow database. A client asks the cache first. After a *miss* it asks the
// database, and puts the value into the cache. So a cache may forget an entry, but it should not return an outdated one.
//
// One machine's memory is soon full, so we divide the keys among the *members* of a cluster. Each key has one **owner**, which stores it.
// Any member takes requests, works out the owner without asking, and forwards the request. The simplest rule is the key's hash modulo the
// number of members. Here is that cache, for members that never change.

// %%
class ModuloCache extends Node<Object> {
    record Forward(NodeId client, Asked request) {}   // Asked is a Put or a Get
    record Reply(NodeId client, Object response) {}
    final Map<String, Integer> entries = new TreeMap<>();

    NodeId owner(String key) {
        return group().get(Math.floorMod(key.hashCode(), group().size()));
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Asked asked -> send(owner(asked.key()), new Forward(from, asked));
            case Forward f -> send(from, new Reply(f.client(), apply(f.request())));
            case Reply reply -> send(reply.client(), reply.response());
            default -> {}
        }
    }
    Object apply(Asked request) {
        return switch (request) {
            case Get get -> new GetOk(get.number(), entries.get(get.key()));
            case Put put -> {
                entries.put(put.key(), put.value());
                yield new PutOk(put.number());
            }
        };
    }
}

// %% jupyter={"source_hidden": true}
// Drawing: a put through one member, and a get through another
routedToOwner(putThenGet(ModuloCache::new))

// %% [markdown]
// One member handles all requests for a key, one at a time, so there are no conflicts. The trouble starts when the members change. Suppose
// that one of five leaves, and the rule becomes modulo 4.

// %%
var moving = "From modulo 5 to modulo 4: "
        + "how many of 10,000 keys move to another server?";
predict(moving, "", "2,000", "4,000", "5,000", "8,000")

// %%
int membersBefore = 5, membersAfter = 4;
"keys that move: " + movedByModulo(membersBefore, membersAfter) + " with modulo, "
        + movedByRing(membersBefore, membersAfter) + " with a hash ring"

// %% jupyter={"source_hidden": true}
// The answer to the prediction, to the nearest thousand
reveal(moving, Math.round(movedByModulo(5, 4) / 1000.0) + ",000")

// %% [markdown]
// A key stays only if its hash has the same remainder modulo 5 and modulo 4, which is true of 4 in every 20 numbers. So four fifths of the
// keys are suddenly looked for in the wrong place, and all those misses go to the database.
//
// <!-- end of reveal -->
//
// *Consistent hashing* ([lesson 18](../1-the-problem/18-consistent-hashing.ipynb), or more briefly
// [lesson 56](../5-consistency/56-dynamo-and-cassandra.ipynb)) moves only the fifth that has to move. Picture the hash values as a circle,
// the **hash ring**, and give each member a position on it. A key belongs to the next member along the circle. With members at 10, 40 and
// 70 on a circle of 100, a key at 25 belongs to the member at 40. If that member leaves, its keys go to the one at 70, and no other key
// moves. In practice each member has many positions, its *virtual nodes* (ours have 100), so that shares are nearly equal and a leaver's
// keys are spread over the others.
//
// ### When members come and go
//
// Three rules keep each key at its owner. The exercise gives the details.
//
// 1. **The ring follows the membership.** Each member builds the ring from the members that it considers alive. When n3 crashes, its keys
//    get new owners; when it comes back, empty, they are its keys again.
// 2. **Entries are handed over.** The values that were put in the meantime are now at the wrong members, and only those members know it. So
//    once a second, each member sends the entries that it does not own to their owners.
// 3. **Timestamps settle conflicts.** An entry that is handed over may meet one that the owner already has. Either may be the newer one, so
//    we use last-writer-wins, with Lamport timestamps.
//
// **Why each key ends up with one value.** Once the members agree on who is alive, they agree on every owner. Within a second, each has
// handed over whatever it does not own, and the owner has kept one entry per key. From then on, every request goes to that entry.
//
// **Limits.** Until then, a get can miss or return a stale value. And of two concurrent puts the earlier may win; it then stays until it is
// replaced or evicted, because our entries never expire. There are no replicas, so a crash loses the member's entries, and a lost handover
// loses one.
//
// Memory is limited too, so a full member evicts its **least recently used (LRU)** entry, the one that has gone unused for longest. The
// reading, freecache, shows how a real cache does that. It approximates LRU, supports expiry times, and packs its entries into 256 byte
// arrays that are allocated in advance, so that Go's garbage collector has few pointers to follow.
//
// ### What a crash, a join and a partition cost
//
// The library's `CacheNode` implements this design; it can also leave politely, handing over all its entries first. A client keeps asking
// n0 for one of 200 keys, and puts the key back after each miss. The share of requests that find a value is the **hit ratio**.

// %%
int leave = 30, crash = 60, downFor = 40, cut = 130, cutFor = 40;     // seconds
var cache = churn(leave, crash, downFor, cut, cutFor);
hitChart(cache).mark(leave, "n4 leaves")
        .mark(crash, "n3 crashes").mark(crash + downFor, "n3 is back")
        .mark(cut, "partition").mark(cut + cutFor, "healed")

// %% tags=["check"]
{
    assert Math.abs(movedByModulo(5, 4) - 8_000) < 200 && Math.abs(movedByRing(5, 4) - 2_000) < 250 : movedByRing(5, 4);
    var routed = putThenGet(ModuloCache::new);
    assert ((ModuloCache) routed.node(1)).entries.equals(Map.of("k17", 5)) && routed.sent() == 8 : routed.sent();
    double[] hits = share(cache, "hit");
    assert !cache.failed() && Arrays.stream(hits, 9, 19).allMatch(h -> h > 95) && hits[19] < 90 : Arrays.toString(hits);
    assert Arrays.stream(hits, 32, 42).allMatch(h -> h > 90) : Arrays.toString(hits);
    assert Arrays.stream(hits, 42, 55).min().orElseThrow() < Arrays.stream(hits, 19, 32).min().orElseThrow() : Arrays.toString(hits);
    double lastTimeout = cache.logBook().lines().stream().filter(l -> l.text().equals("timeout")).mapToDouble(l -> l.time() / 1e9)
            .filter(t -> t < 100).max().orElseThrow();
    assert lastTimeout > 65 && lastTimeout < 67.5 : lastTimeout;
}

// %% [markdown]
// Leaving and coming back cost almost no hits, thanks to the handover. After the crash, requests for n3's keys time out for about six
// seconds, until it is declared dead. Then they miss, and the hit ratio recovers as the client puts them back. The partition costs more,
// because n0 loses two members. Each side becomes a cache of its own, so every key has two owners and may get two values. After the
// partition heals, handovers bring the two together, and the stamps pick one.
//
// ### Your turn: the distributed cache
//
// Clients send `Put(number, key, value)` and `Get(number, key)` to any member, and expect `PutOk(number)` and `GetOk(number, value)`, where
// `value` is `null` if there is no value. Each client numbers its own requests.
//
// - Whichever member a client asks, the client gets the value that was put most recently.
// - A member holds at most 20 entries. When it is full, a new entry replaces an old one. `Lru` is a map that does this by evicting the
//   *least recently used* entry. Its methods are `get(key)`, `put(key, value)`, `remove(key)` and `keys()`.
// - Once the others know that a member has crashed, they take over its keys. Only the entries that it held may be lost.
// - When that member comes back, every key that was put in the meantime is still found. Once it has exchanged state with the others, a new
//   value that it receives must not be replaced by an older one.
// - Forty seconds after a partition has healed, there is one value per key; it is up to you which side’s value survives. A value that is
//   put from then on must not be replaced by an older one.
//
// `Memberlist` implements the membership protocol of lesson 31, and your cache is built on it:
//
// - `begin()` is called when this member starts, and `hear(…)` when a message from a client or another member arrives or one of your timers fires.
// - `alive()` returns the members that this one considers alive, including itself. `joined(who)` and `left(who)` are called when that list
//   changes. Other members may learn of the change seconds earlier or later.
// - `Ring.of(alive(), 100, Ring.random(1))` is the ring, and `ring.owner(Keyed.mix(key.hashCode()))` is the owner of a key.
//
// The fields and records are only a suggestion. The `stamp` field of `Entry` helps a member that has just come back: a client may give it a
// new value before another member hands over the old one. The member should keep the entry with the higher stamp.
//
// Any member may answer the client. But `c.call(…)` waits for an answer from the member that it called. So if you want to try your cache
// with a client of your own, the answer has to go back through that member.
//
// **Before you write,** try to answer these questions.
//
// 1. A member comes back and owns `k17` again. Which member knows where the entry is, and what must that member do?
// 2. For some seconds members disagree about who is alive. What does a member do with an entry that it does not own, and why should it not keep a copy?
//
// **The design** has three parts.
//
// *Routing.* A member forwards a request to the key's owner (`Passed`), and relays the reply (`Answered`) to the client. It rebuilds its
// ring whenever its list of live members changes. For some seconds the members' rings differ, so a member that receives a forwarded request
// answers it itself: forwarding it again could create a loop. If the owner has crashed, the client gets no response and times out.
//
// *Handover.* Once a second (`Tidy`), a member sends each entry that it does not own to the owner (`Yours`). Doing this regularly, not just
// when the ring changes, also moves entries that arrived because of another member's outdated ring. The sender must *remove* the entry. A
// copy that it kept would miss later puts, and reappear as a stale value if the owner crashed.
//
// *Stamps.* Each member keeps one Lamport clock, `latest`. A put increments it and stamps the entry with it. The receiver of a handover
// raises its clock to the entry's stamp if that is higher, and keeps the entry with the higher stamp. In a tie it can keep its own: entries
// move instead of being copied, so only one survives anyway.
//
// A restarted member's clock is 0, so its new values would lose to old ones. Members therefore include their clocks when they exchange
// state, which `Memberlist` does at a start and every 30 s. The skeleton supplies that part. Here it is at work:
//
// | what happens | at n1 | at n3 |
// |---|---|---|
// | n3 is down, so n1 owns `k17`; a client puts 5 | clock 40; 5 with stamp 40 | |
// | n3 restarts and exchanges state with n1 | | clock 0, then 40 |
// | a client puts 6 at n3, the owner again | | clock 41; 6 with stamp 41 |
// | n1 hands over its entry | no entry | 40 < 41, so the 6 stays |
//
// Without the exchange, the 6 would have stamp 1, and the old 5 would replace it. The 5 could also win if n3 had talked only to a member
// whose clock was far behind n1's: Lamport timestamps order only what a member has seen. You need not close that gap to pass the check.
//
// **Milestones.** Run the check after each one. Begin by replacing every line that throws.
//
// | milestone | what you write | what should pass afterwards |
// |---|---|---|
// | 1 · routing | the ring in `begin`, `owner`, forwarding in `hear`, and `answer` | the last value is found; at most 20 entries |
// | 2 · membership | `joined` and `left` | also a crash |
// | 3 · handover | `Tidy` and `Yours`, with stamps | also a comeback and a partition: the whole check |
// %%
class MyCache extends Memberlist<Object, Object> {
    MyCache() { super(Options.MEMBERLIST.withReconnect(seconds(5))); }                      // the dead are called now and then, or a cut would never heal

    record Entry(int value, int stamp) {}                                                   // a put gets a higher stamp than any its member knows
    record Passed(NodeId client, Asked request) {}
    record Answered(NodeId client, Object answer) {}
    record Yours(String key, Entry entry) {}
    record Tidy() {}

    final Lru<Entry> entries = new Lru<>(20);
    Ring ring;
    int latest;

    NodeId owner(String key) {
        // BEGIN SOLUTION
        return ring.owner(Keyed.mix(key.hashCode()));
        // END SOLUTION
    }

    @Override protected void begin() {
        // BEGIN SOLUTION
        ring = Ring.of(alive(), 100, Ring.random(1));
        after(seconds(1), new Tidy());
        // END SOLUTION
    }

    @Override protected void joined(NodeId who) {
        // BEGIN SOLUTION
        ring = Ring.of(alive(), 100, Ring.random(1));
        // END SOLUTION
    }

    @Override protected void left(NodeId who) {
        // BEGIN SOLUTION
        ring = Ring.of(alive(), 100, Ring.random(1));
        // END SOLUTION
    }

    @Override protected void hear(NodeId from, Object message) {
        // BEGIN SOLUTION
        switch (message) {
            case Asked request when owner(request.key()).equals(id()) -> send(from, answer(request));
            case Asked request -> send(owner(request.key()), new Passed(from, request));
            case Passed(NodeId client, Asked request) -> send(from, new Answered(client, answer(request)));
            case Answered(NodeId client, Object answer) -> send(client, answer);
            case Yours(String key, Entry theirs) -> {
                latest = Math.max(latest, theirs.stamp);
                Entry mine = entries.get(key);
                if (mine == null || theirs.stamp > mine.stamp) entries.put(key, theirs);
            }
            case Tidy tidy -> {
                for (String key : entries.keys()) if (!owner(key).equals(id())) send(owner(key), new Yours(key, entries.remove(key)));
                after(seconds(1), tidy);
            }
            default -> { }
        }
        // END SOLUTION
    }

    /** As the owner of the key. */
    Object answer(Asked request) {
        // BEGIN SOLUTION
        return switch (request) {
            case Put(int number, String key, int value) -> {
                entries.put(key, new Entry(value, ++latest));
                yield new PutOk(number);
            }
            case Get(int number, String key) -> {
                Entry entry = entries.get(key);
                yield new GetOk(number, entry == null ? null : entry.value);
            }
        };
        // END SOLUTION
    }

    @Override protected Object localState(boolean join) { return latest; }                  // exchanged now and then: a newcomer must not begin at 0

    @Override protected void merge(Object theirs, boolean join) { latest = Math.max(latest, (Integer) theirs); }
}

// %%
grade("34-cache", MyCache.class)

// %% [markdown]
// <details><summary>Our answers to the two questions</summary>
//
// 1. Only the member that holds the entry knows where it is. That member must hand the entry over, because no other member will ask for it.
// 2. It passes the entry on, repeatedly if necessary, until all members agree on the owner. If it kept a copy, that copy could reappear as
//    a stale value should the owner crash.
// </details>

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Keeping both values: version vectors
//
// Last-writer-wins discards one of two concurrent writes, and no one is told. It cannot even detect the conflict: timestamp 3 may have
// overwritten timestamp 2, or may never have heard of it. That is acceptable for a cached page, but not for a shopping cart.
//
// A *version vector* ([lesson 56](../5-consistency/56-dynamo-and-cassandra.ipynb)) can tell. It has one counter per server, which says how
// many of that server's writes the version has seen. A server stamps a write with the entry-by-entry maximum of the vectors that it holds,
// and increments its own entry. One version *supersedes* another if its vector is at least as high in every entry. If neither supersedes
// the other, they are concurrent.
//
// | what happens | value | vector [n0, n1] | compared with the others |
// |---|---|---|---|
// | a write at n0, which both servers learn | 5 | [1, 0] | |
// | Ann writes at n0 | 7 | [2, 0] | supersedes the 5 |
// | Bob writes at n1, which has not heard of the 7 | 8 | [1, 1] | supersedes the 5; concurrent with the 7, so **both are kept** |
// | n0 hears of the 8; a client reads both there, and writes their sum | 15 | [3, 1] | supersedes both |
//
// Concurrent versions that are kept side by side are **siblings**, and the type is a *multi-value register*. A read returns all siblings.
// The price is that vectors take space, and that the application must know how to combine the values, for example by taking the union of
// two carts.
//
// Under our rule, a write still replaces everything that its *server* holds, even a sibling that the client has never read. So Dynamo
// (lesson 56) has the client send back the vector that it read. In this lab we stay with last-writer-wins.

// %% tags=["check"]
{
    var resolved = concurrentWrites(LastWriterWins::new);
    assert values(resolved).equals(List.of(8, 8, 8)) : values(resolved);
    assert outcome(1).equals(List.of(8, 8, 8)) && outcome(3).equals(List.of(7, 7, 7)) : outcome(1) + " " + outcome(3);
}

// %% tags=["check"] without="RULE 1"
assert outcome(3).equals(List.of(8, 8, 8)) : outcome(3);

// %% tags=["check"] without="RULE 2"
assert outcome(3).equals(List.of(8, 8, 8)) : outcome(3);

// %% tags=["check"] without="RULE 3"
assert Set.copyOf(outcome(1)).equals(Set.of(7, 8)) : outcome(1);

// %% [markdown]
// ### The reading
//
// - For part A: [*Practical Golang: Building a simple, distributed one-value database with Hashicorp Serf*](https://jacobmartins.com/2017/01/29/practical-golang-building-a-simple-distributed-one-value-database-with-hashicorp-serf/), jacobmartins.com, 2017.
// - For part B: [coocood/freecache](https://github.com/coocood/freecache), a cache in Go for one machine. Its README is enough, together with the function `evacuate` in `segment.go`.
// %% [markdown] tags=["written:34-reading"]
// **Read the text for your part and answer.** A sentence or two each.
//
// 1. *A:* what does `notifyValue` do with a value of the same generation as its own? *B:* a segment is full. Which entry is evicted?
// 2. *A:* what does the program use Serf for, and what does it do itself? *B:* why are there 256 segments?
// 3. *A:* `notifyOthers` starts two goroutines in a loop, and both use `i`. Which members do they notify, in Go before 1.22? *B:* you use freecache inside each member of your ring. Which of your problems does it solve, and which does it not?
//
// <details><summary>Our answers, and three points yours should cover. Write yours first.</summary>
//
// **A.** 1. Nothing: it adopts only a higher generation, so two values of the same generation both stay. The author points this out at the
// end of the article. 2. Serf reports which members exist and which are alive. The value travels in the program’s own HTTP requests, not by
// Serf’s gossip. 3. Most likely the same member twice: the goroutines share one `i`, which the loop has already incremented to 2 by the
// time they run. Since Go 1.22 each iteration has its own `i`.
//
// **B.** 1. The oldest entry in the ring buffer, unless it was used more recently than the average entry. In that case it is moved behind
// the newest entry, and the next one is examined. After six such moves in a row, the next entry is evicted regardless. So the rule
// approximates *least recently used*. 2. Each segment has its own lock, so threads that want different keys seldom wait for each other. 3.
// It manages the memory within one member. You still have to decide which member owns a key, and what happens to it when members come and
// go.
//
// **Score yourself**, one point for each of these:
//
// 1. A: equal generations change nothing. B: an old entry that has not been used recently is evicted.
// 2. A: Serf is used only for membership. B: each segment has its own lock.
// 3. A: both notify the same member, because `i` is shared. B: freecache manages memory, but not the ownership of keys.
// </details>

// %% [markdown]
// ### Eight questions
//
// 1. Ann writes 7 at one server, and 9 a second later. In between, Bob writes 8 at another. What do the servers of section 1 end up with?
// 2. All servers eventually agree. Does that mean that no write was lost?
// 3. Why not compare the clock times of the writes instead of Lamport timestamps?
// 4. A server crashes and comes back empty, and a client writes there immediately. Which timestamp does the write get, and does it survive?
// 5. Why can’t a server remove a value by simply forgetting it?
// 6. Five members divide the keys by hash modulo 5, and a sixth joins. What fraction of the keys stays with the same owner?
// 7. Two members have different rings for a moment. What might a client observe?
// 8. Which is worse for a cache: to be empty, or to be wrong?
//
// <details><summary>Short answers</summary>
//
// 1. With 9, if Bob's server had not yet received the 7: then 9 has timestamp 2, while 7 and 8 have timestamp 1. If his server had received
//    the 7, but the 8 had not yet reached Ann's server, then 8 and 9 both have timestamp 2, and the servers disagree forever.
// 2. No: of two concurrent writes, last-writer-wins discards one. Version vectors would detect the conflict, so that both can be kept.
// 3. Clocks differ: a write stamped by a slow clock could lose to the very value that it was meant to replace.
// 4. Timestamp 1. If the old value has a higher timestamp, it replaces the new one.
// 5. Another server still has the value, and passes it on.
// 6. One in six.
// 7. A miss for a key that is in the cache, or a stale value.
// 8. To be wrong. After a miss the client asks the database, but a client that finds a stale value uses it.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | last-writer-wins (LWW) | a rule for conflicting writes: keep the one with the highest timestamp, and discard the others |
// | generation of a value | a number that each write raises by one; of two versions, the one with the higher number wins |
// | tie-break | a rule that picks the winner of two versions that would otherwise be equal, and picks the same one at every node |
// | hash ring, consistent hashing | members and keys on one circle, each key with the next member onwards: if one leaves, only its keys move |
// | hit ratio | the share of requests to a cache that find something |
// | least recently used (LRU) | a rule for a full cache: evict the entry that has not been read or written for the longest time |
//
// ### Further
//
// - Do the other part.
// - D. Karger and others, [*Consistent hashing and random trees*](https://dl.acm.org/doi/10.1145/258533.258660), STOC 1997: section 4
//   introduces the idea, but uses a line instead of a circle, and assigns each key to the closest member instead of the next one.
// - Part A: let each server gossip with three others instead of two, or every second instead of every two seconds. How does the curve in
//   section 1 change, and at what cost?
// - Part A: replace the generation with a version vector, keep siblings, and let a read return all of them.
// - Part B: keep each key at its owner and also at the next member on the ring. What does the crash in the chart cost then, and what
//   becomes of the rule *one value per key*?
