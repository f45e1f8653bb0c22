// %% [markdown]
// # 34 · Lab: a store that gossips
//
// | | |
// |---|---|
// | **Time** | core 90 min: sections 1 and 2, then **one** of the two parts with its exercise, and the questions · further: the other part, 60 min · the reading 20 min |
// | **Needs** | [lesson 30](30-epidemics.ipynb): how gossip spreads; for part B also lesson 31: how members find out who is alive |
// | **You can then** | predict what happens when two people write at the same time and no server is in charge; define a total order on versions; or shard keys among members that come and go, and explain what a crash, a join and a partition cost |
// | **Its model** | network: delays messages, and loses them while a link is cut · processes: crash, and come back with nothing in memory · timing: clocks may be a minute apart |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.cache.*;
import distsys.algo.cache.Asked.*;
import distsys.algo.hashing.Ring;
import distsys.algo.store.OneValue;
import distsys.algo.store.OneValue.*;
import distsys.algo.swim.Memberlist;
import distsys.algo.swim.Options;

lesson("34-lab-gossip-store", "0.1")

// %% [markdown]
// ## 1 · Servers that disagree forever
//
// Here is a database for a single number, on ten servers. It is a 20-line Java version of the program in the reading for part A, which is
// 200 lines of Go, including HTTP and membership. Every write increments a counter called the *generation*. Every two seconds, each server
// sends its value and generation to two others. A server that receives a higher generation than its own adopts that generation and its
// value.
//
// Ann writes 7 at one server. At the same instant Bob writes 8 at another. Here is what the servers show an hour later:
// %%
class OneNumber extends Node<Object> {
    record Notify(int generation, int value) {}
    record Tick() {}
    int generation, value = 42;

    @Override protected void start() { after(seconds(2), new Tick()); }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Write(int number, int wanted) -> { value = wanted; generation++; }
            case Notify(int theirs, int news) when theirs > generation -> { value = news; generation = theirs; }
            case Tick tick -> {
                var others = new ArrayList<>(group());                                      // all servers; peers() has the clients, too
                others.remove(id());
                for (int i = 0; i < 2; i++) send(others.remove(random().nextInt(others.size())), new Notify(generation, value));
                after(seconds(2), tick);
            }
            default -> { }
        }
    }
}
var ten = cluster(10, OneNumber::new);
var hour = ten.client("Ann", c -> c.tell(c.node(0), new Write(1, 7))).client("Bob", c -> c.tell(c.node(9), new Write(1, 8))).run(Duration.ofHours(1));
var shown = hour.nodes().stream().limit(10).map(s -> ((OneNumber) s).value).toList();

assert hour.lost() == 0 && Set.copyOf(shown).equals(Set.of(7, 8));
"what the ten servers show after an hour: " + shown

// %% [markdown]
// Not one message was lost, and each server has sent its value 3,600 times. But both values have generation 1, so neither replaces the
// other. The next write resolves the conflict, but only until two people write at the same time again.
//
// Now Ann and Bob write 100 times each, about once a second, and at different servers. Each write builds on its server’s current version,
// as a commit in Git builds on its parent, so the versions can form branches. When a server compares two branches, it keeps the longer one.
//
// **Vote.** How many of the 200 writes are lost?

// %%
var question = "Two people make 200 writes, one per second each. How many are lost?";
predict(question, "", "1 or 2", "about 10", "about 40", "more than 80")

// %% [markdown]
// To count the lost writes, we look at the highest generation, which is the length of the branch that survives. If nothing were lost, it
// would be 200.
// %%
Consumer<Client> writer(int server, Duration pause) {
    return client -> {
        for (int i = 1; i <= 100; i++) {
            client.pause(ms(client.random().nextInt(2 * (int) pause.toMillis())));
            client.tell(client.node(server), new Write(i, 1_000 * server + i));
        }
    };
}

/** How many of 200 writes are lost: the mean of ten seeds. */
double lost(Duration pause) {
    var runs = ten.client("Ann", writer(0, pause)).client("Bob", writer(9, pause)).until(pause.multipliedBy(130)).seeds(1, 10)
            .measure("lost", run -> 200 - run.nodes().stream().limit(10).mapToInt(s -> ((OneNumber) s).generation).max().getAsInt());
    return Arrays.stream(runs.values("lost")).average().getAsDouble();
}
double[] pauses = {0.1, 0.3, 1, 3, 10, 30, 100};
double[] counts = Arrays.stream(pauses).map(s -> lost(ms((long) (1_000 * s)))).toArray();

/** How long one write takes to reach all ten servers, in seconds. */
var travels = ten.client("Ann", c -> { c.pause(seconds(1)); c.tell(c.node(0), new Write(1, 7)); })
        .until(all -> all.stream().limit(10).allMatch(s -> ((OneNumber) s).value == 7)).seeds(1, 100)
        .measure("time", run -> run.trace().events().getLast().time() / 1e9 - 1).values("time");
double news = Arrays.stream(travels).average().getAsDouble();

assert counts[2] > 80 && counts[2] < 100 && counts[6] < 12 && news > 5 && news < 7;
chart("The faster two people write, the more writes are lost: up to half of them")
        .subtitle("10 servers, 2 writers at different servers, 100 writes each, mean of seeds 1–10")
        .x("mean pause between one person’s writes (s)").logX()
        .y("writes lost, out of 200").yFrom(0).line("lost", pauses, counts).mark(news, "time to reach all servers")

// %%
reveal(question, "more than 80")

// %% [markdown]
// A new value takes about six seconds to reach all ten servers. A second write during that time may land on a server that has not yet seen
// the first. Such writes are **concurrent**, and the one that disappears is a **lost update**. A **tie-break**, a rule that picks a winner
// when generations are equal, can make all servers *agree*, but it cannot save both writes. Lesson 33 kept every addition, because
// additions can be merged. Two different values written to the same variable cannot be merged.
// %%
var clash = cluster(3, OneNumber::new).client("Ann", c -> c.tell(c.node(0), new Write(1, 7)))
        .client("Bob", c -> c.tell(c.node(2), new Write(1, 8))).run(seconds(9));
List<Integer> shownBy(Run<?> r) { return r.nodes().stream().limit(3).map(s -> ((OneNumber) s).value).toList(); }

clash.touch().title("Can you make the three servers agree without losing a message?").hide("Tick")
        .measure("values", r -> shownBy(r)).check("the servers agree", r -> Set.copyOf(shownBy(r)).size() == 1)

// %% jupyter={"source_hidden": true}
// Spoiler: this cell checks the answer.
assert shownBy(clash).equals(List.of(7, 7, 8)) && shownBy(clash.delaying(9, seconds(3))).equals(List.of(8, 8, 8));

// %% [markdown]
// <details><summary>Answer</summary>
//
// Delay Bob’s write by 3 s. His server then has Ann’s 7 already, so the writes are no longer concurrent, and his 8 wins everywhere.
//
// </details>
//
// ## 2 · Choose part A or part B
//
// | | A · the one-value database | B · the distributed cache |
// |---|---|---|
// | you write | the whole program above, so that all servers end with one value, and clients can remove it | a cache on `Memberlist`, with its keys divided by a hash ring |
// | it is about | a total order on versions | which member owns a key while members come and go |
// | lines | about 20 | about 30 |
// | builds on | lesson 33 | lessons 31 and 32 |
//
// Do one of the two parts. Neither depends on the other.
//
// ## A · The one-value database
//
// Unlike the servers of section 1, the library’s `OneValue` servers always end up with the same value. In the next run, four of them first
// agree on the value 10. From 10 s to 30 s, a partition separates n0 and n1 from n2 and n3. During the partition, Bob writes 31 at n3;
// twelve seconds later he writes 32. Then, in the last write of the run, Ann writes 20 at n0.
// %%
var servers = cluster(4, OneValue::new)
        .client("Ann", c -> { c.tell(c.node(0), new Write(1, 10)); c.pause(seconds(25)); c.tell(c.node(0), new Write(2, 20)); })
        .client("Bob", c -> { c.pause(seconds(11)); c.tell(c.node(3), new Write(1, 31)); c.pause(seconds(12)); c.tell(c.node(3), new Write(2, 32)); })
        .partition(seconds(10), seconds(30), 0, 1, 4);                                      // Ann is on the side of n0
for (int i : new int[] {0, 1, 2, 3}) servers = servers.probe("n" + i, ms(200), all -> ((OneValue) all.get(i)).value() instanceof Integer v ? v : 0);
var cut = servers.run(seconds(45));

// %%
var values = chart("Ann’s 20 is written last but lost, because the other side has written more often")
        .subtitle("4 servers, seed 1; n0, n1 cut off from n2, n3 from 10 s to 30 s; 0 means no value").x("time (s)").y("value shown");
for (int i = 0; i < 4; i++) {
    var series = cut.series("n" + i);
    values = values.steps("n" + i, Arrays.stream(series.times()).mapToDouble(t -> t / 1e9).toArray(), series.values());
    assert series.values()[series.values().length - 1] == 32;
}
values.mark(10, "partition").mark(30, "healed").label(26, 20, "Ann’s 20, written last")

// %% [markdown]
// A generation counts writes, not time. Ann’s 20 has generation 2, while Bob’s 32 has generation 3. So this is not *last-writer-wins*, the
// rule that keeps the write with the latest timestamp. All servers eventually agree, and that is all that **eventual consistency**
// promises.
//
// ### Three questions before you write
//
// Try to answer each question before you look at our answers.
//
// 1. n0 and n1 are both at generation 5, with different values. n1 sends its version to n0. What should n0 do? Keep its own value? Take the other?
// 2. A client removes the value. What must a server still know afterwards?
// 3. A server receives a new version. Should it tell others immediately, or wait for its next regular round of gossip? Which servers should
//    it tell?
//
// <details><summary>Our answers</summary>
//
// 1. Neither rule is enough. If every server keeps its own value, there are two values forever, as in section 1. If every server takes the
//    other’s, two servers that send at the same moment just swap values. One of the two values must win, and it must be the same one at
//    every server. So the rule has to compare something that both servers know, such as the values themselves.
// 2. It must know the generation in which the value was removed. A record that something is gone is called a **tombstone**. Without it, the
//    next server that still has the old value brings it back.
// 3. The next regular round is soon enough, and waiting for it keeps things simple: the load is the same whatever happens. If a server does
//    tell others immediately, it should do so only when the version is new to it. It should pick the recipients at random each time. If
//    servers contacted only those that had recently contacted them, then after a long partition each side would wait for the other forever.
// </details>
//
// ### Your turn: the one-value database (30 min)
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

// %% [markdown]
// ## B · The distributed cache
//
// Suppose that a database takes 50 ms to answer, and a cache in front of it takes 1 ms. A cache on a single machine soon runs out of
// memory, so the keys are divided among five members of a cluster. Which of them has `k17`? Every member should be able to work that out
// without asking the others. The simplest rule is that a key’s *owner* is given by its hash modulo 5.
//
// **Vote.** One of the five leaves, and the rule is now modulo 4. How many of 10,000 keys get a different owner?
// %%
var moving = "From modulo 5 to modulo 4: how many of 10,000 keys move to another server?";
predict(moving, "", "2,000", "4,000", "5,000", "8,000")

// %%
var five = IntStream.range(0, 5).mapToObj(NodeId::of).toList();
var before = Ring.of(five, 100, Ring.random(1));                                            // 100 positions per member
var after = Ring.of(five.subList(0, 4), 100, Ring.random(1));
int byRemainder = 0, byRing = 0;
for (int i = 0; i < 10_000; i++) {
    long hash = Keyed.mix(("k" + i).hashCode());
    if (Math.floorMod(hash, 5) != Math.floorMod(hash, 4)) byRemainder++;
    if (!before.owner(hash).equals(after.owner(hash))) byRing++;
}

assert byRemainder > 7_800 && byRemainder < 8_200 && byRing < 2_200;
"keys that change owner: " + byRemainder + " with modulo, " + byRing + " with a hash ring"

// %%
reveal(moving, "8,000")

// %% [markdown]
// So when one of five members leaves, a cache that assigns keys by hash modulo the number of members can no longer find four fifths of
// them, and the database has to answer those requests as well. **Consistent hashing** avoids this. A **hash ring** places members and keys
// on one circle, and a key belongs to the next member along the circle. If a member leaves, only its own keys move.
//
// Each member has 100 positions on the ring, called its *virtual nodes*, so that all members get nearly equal shares of the keys. These
// positions are computed from the member’s id, and the ring contains only the members that are considered alive. So members that agree on
// who is alive compute the same ring, and can find a key’s owner without asking.
//
// `CacheNode` is the library’s implementation of such a cache. A client asks n0 for 200 keys, over and over in random order, and after each
// miss it puts the key into the cache. In the meantime one member leaves, another crashes and comes back, and a partition splits the four
// that remain.
// %%
var keys = IntStream.range(0, 200).mapToObj(i -> "k" + i).toList();
Consumer<Client> reader = c -> {
    for (String key : keys) c.call(c.node(0), new Put(0, key, 1), seconds(1));
    while (true) {
        String key = c.random().pick(keys);
        try {
            boolean isFound = c.call(c.node(0), new Get(0, key), ms(100)) instanceof GetOk(int number, Integer value) && value != null;
            c.log(isFound ? "found" : "not there");
            if (!isFound) c.call(c.node(0), new Put(0, key, 1), ms(100));                   // from the database, which has everything
        } catch (Client.TimedOut silence) {
            c.log("no answer");
        }
        c.pause(ms(30));
    }
};
var cache = cluster(5, () -> new CacheNode(100)).client("reader", reader)
        .client("operator", c -> { c.pause(seconds(30)); c.tell(c.node(4), new CacheNode.Leave()); })
        .crash(3, seconds(60), seconds(100))
        .partition(seconds(130), seconds(170), 0, 1, 5)                                     // the reader is on the side of n0
        .run(seconds(200)).orThrow();

// %%
/** The percentage of requests with this outcome in each three-second interval, except the first, in which the cache is filled. */
double[] share(String what) {
    double[] all = new double[65], these = new double[65];
    for (var line : cache.logBook().lines()) {
        int when = (int) (line.time() / 3_000_000_000L) - 1;
        if (when < 0 || when >= 65) continue;
        all[when]++;
        if (line.text().equals(what)) these[when]++;
    }
    return IntStream.range(0, 65).mapToDouble(i -> 100 * these[i] / all[i]).toArray();
}
double[] time = IntStream.range(0, 65).mapToDouble(i -> 3 * i + 4.5).toArray();
double[] found = share("found"), silent = share("no answer");

assert Arrays.stream(found, 9, 19).min().getAsDouble() > 95 && found[19] < 90 && Arrays.stream(found, 32, 42).min().getAsDouble() > 90;
chart("Leaving or rejoining costs almost no hits; a crash costs some, and a partition more")
        .subtitle("5 members, 200 keys, one reader at n0, seed 1; one point per 3 s").x("time (s)").y("share of requests (%)").yFrom(0).yTo(100)
        .line("found", time, found).line("no answer", time, silent)
        .mark(30, "n4 leaves").mark(60, "n3 crashes").mark(100, "n3 is back").mark(130, "partition").mark(170, "healed")

// %% [markdown]
// A member that leaves hands over its keys, and a member that comes back receives its share from the others. When a member crashes, its
// entries are lost, and the others keep sending it requests for about six seconds, until it is declared dead. Then the **hit ratio**, the
// share of requests that find something, recovers as the client puts the missing keys back. During the partition each side becomes a cache
// of its own, with an owner for every key. Each key then has two owners, and may have two values.
//
// ### Three questions before you write
//
// 1. A client asks n2 for a key that n0 owns. n2 considers n0 alive, but n0 has just crashed. If n0 does not answer, should n2 tell the
//    client that the key was *not found*?
// 2. A member comes back with an empty cache, and once again owns a fifth of the keys. Which members know where the entries are?
// 3. After a partition, n1 and n3 both have a value for a key, and n3 owns it. No member asks n1 for that key any more. Why is n1’s value
//    dangerous?
//
// <details><summary>Our answers</summary>
//
// 1. No, it should not answer at all. Only the owner can say *not found*. If n2 gave that answer and remembered it, the key would still
//    seem to be missing long after its new owner had stored it. A client that gets no answer goes to the database.
// 2. Only the members that hold them. Each can see that it holds a key that it no longer owns, and can send the entry to the owner. An
//    entry may have to be passed on more than once, because for some seconds after a change the members disagree about who the owner is.
// 3. If n3 crashes, n1 may become the owner, and its stale value reappears. So a member that hands over a key must not keep it.
// </details>
//
// ### Your turn: the distributed cache (45 min)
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
// ## The reading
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
// ## Eight questions
//
// 1. Ann writes 7 at one server, and 9 a second later. In between, Bob writes 8 at another. What do all ten servers of section 1 show in the end?
// 2. All servers eventually agree. Does that mean that no write was lost?
// 3. Why not compare the times of the writes instead of generations?
// 4. A server crashes and comes back empty, and a client writes there immediately. Which generation does the write get, and what becomes of it?
// 5. Why can’t a server remove a value by simply forgetting it?
// 6. Five members divide the keys by hash modulo 5, and a sixth joins. What fraction of the keys stays with the same owner?
// 7. Two members have different rings for a moment. What might a client observe?
// 8. Which is worse for a cache: to be empty, or to be wrong?
//
// <details><summary>Short answers</summary>
//
// 1. They show 9 if Bob’s server had not yet received the 7: then 9 has generation 2, while 7 and 8 have generation 1. If his server had
// received the 7, but the 8 had not yet reached Ann’s server, then 8 and 9 both have generation 2, and the servers disagree forever. · 2.
// No: if two writes are concurrent, one of them is lost. · 3. Clocks differ: a write stamped by a slow clock would be lost even though it
// came last. · 4. Generation 1, so the old value, whose generation is higher, replaces it. · 5. Another server still has the value, and
// passes it on. · 6. One in six. · 7. A miss for a key that is in the cache, or a stale value. · 8. To be wrong. After a miss the client
// asks the database, but a client that finds a stale value uses it.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | generation of a value | a number that each write raises by one; of two versions, the one with the higher number wins |
// | tie-break | a rule that picks the winner of two versions that would otherwise be equal, and picks the same one at every node |
// | hash ring, consistent hashing | members and keys on one circle, each key with the next member onwards: if one leaves, only its keys move |
// | hit ratio | the share of requests to a cache that find something |
// | least recently used (LRU) | a rule for a full cache: evict the entry that has not been read or written for the longest time |
//
// ## Further
//
// - Do the other part.
// - D. Karger and others, [*Consistent hashing and random trees*](https://dl.acm.org/doi/10.1145/258533.258660), STOC 1997: section 4
//   introduces the idea, but uses a line instead of a circle, and assigns each key to the closest member instead of the next one.
// - Part A: let each server gossip with three others instead of two, or every second instead of every two seconds. How does the curve in
//   section 1 change, and at what cost?
// - Part B: keep each key at its owner and also at the next member on the ring. What does the crash in the chart cost then, and what
//   becomes of the rule *one value per key*?