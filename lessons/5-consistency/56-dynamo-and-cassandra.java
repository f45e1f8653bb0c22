// %% [markdown] tags=["edition:6"]
// # 56 · Dynamo and Cassandra
//
// **Can both sides of a partition accept writes, without losing any?**
//
// Lesson 52's *last writer wins* discards one of two conflicting writes. Keeping both is possible if each operation is designed to be
// merged (lesson 55). Amazon needed a store for any kind of value, and a rejected "add to cart" was a lost sale. So it built Dynamo, a
// store without a leader, which accepts writes first and sorts out the conflicts later.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.CartGroups.*;
import static distsys.figures.DynamoFigures.*;
import static distsys.figures.DynamoShop.*;
import distsys.Sketch;
import distsys.algo.dynamo.*;
import distsys.algo.dynamo.Server.*;
import distsys.see.Timeline;

lesson("56-dynamo-and-cassandra")

// %% jupyter={"source_hidden": true}
// Drawing: a cart forks, and is merged again
bookComesBack()

// %% [markdown]
// A log puts all writes in one order, but this cart's history forks and joins again. Amazon's carts really behaved like this: an added item
// was never lost, but a deleted one could reappear. How does the store know that it must keep both branches? You will write that part
// yourself.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 25–45 min · the assigned reading 60 min |
// | **Needs** | [14](../1-the-problem/14-failure-modes.ipynb): quorums · [15](../1-the-problem/15-time-and-clocks.ipynb): vector clocks · [30](../3-gossip/30-epidemics.ipynb): anti-entropy · [50](50-consistency-models.ipynb): linearizability · [52](52-cap-and-pacelc.ipynb): CAP |
// | **Goals** | find a key's replicas; tell whether two versions conflict; choose R and W, or Cassandra's consistency levels, and explain what they guarantee; explain how replicas catch up |
// | **Assumptions** | network: delays, losses, partitions · processes: may be unreachable, but keep their data · timing: timeouts, which may be wrong |
//
// ## 1 · The book comes back
//
// Dynamo is a key-value store, and Ann's cart is the value of one key. Three servers, A, B and C, each keep a replica of it. Since there is
// no leader, Ann may send a request to any of them. As in [lesson 50](50-consistency-models.ipynb), that server becomes the request's
// coordinator, and passes it on to the others.
//
// How many replicas should the coordinator wait for? Dynamo lets you choose. Of a key's **N** replicas, a read waits for **R** and a write
// for **W**, counting the coordinator itself. Let's run Ann's story with R = W = 1, so that any server can answer alone.

// %%
var cart = three(() -> new Server(3, 1, 1))        // Dynamo with N, R, W
        .client("phone", c -> {
            change(c, A, "+book");                 // through A: read, edit, write
            c.pause(ms(200));
            change(c, A, "-book");
            c.pause(seconds(2));
            look(c, A);                            // only read
        }).client("laptop", c -> {
            c.pause(ms(250));
            change(c, B, "+lamp");
            c.pause(seconds(1));
            look(c, B);
        }).partition(ms(100), ms(600), A, PHONE).run(seconds(5));  // cuts these off
cart.logBook()

// %% [markdown]
// The second and third writes happen on opposite sides of the partition, and both succeed. Dynamo is *always writeable*: it puts
// availability and low latency before consistency, which [lesson 52](52-cap-and-pacelc.ipynb) called PA/EL. The last line shows the price,
// which you may have foreseen: the book is back, even on the phone that removed it.
//
// ## 2 · Which version wins: version vectors
//
// Each write creates a new *version* of the cart, so when the partition heals, the servers have two. Which one should they keep?
//
// The obvious answer is the later one. But suppose that the phone had written just after the laptop. Its empty cart would win, and the lamp
// would vanish, although the phone had never heard of any lamp. What matters is not when a client wrote, but what it had *seen*. If it read
// a version and then changed it, the old version can go. If it never saw that version, we must keep both.
//
// So each version has to say which writes it builds on. To name them, each coordinator numbers the writes to the cart that it handles.
// Adding the book was A's first write, so that version is labelled `[A,1]`. Removing it was A's second, and `[A,2]` means "includes A's
// writes up to number 2". Such a label, with one counter per coordinator, is a **version vector**. It is
// [lesson 15](../1-the-problem/15-time-and-clocks.ipynb)'s vector clock, but counts only the writes to one key.
//
// Now the laptop writes through B. How does B know what it had seen? The laptop's read returned the vector `[A,1]`, and it sends that back
// with its write, as the **context**. B copies the context and sets its own entry to its next number, which gives `[A,1][B,1]`. Here is the
// cart's whole history; `clock()` returns a version's vector.

// %%
// value, coordinator, its number for this write, context
var book = new Version("book", "A", 1, Seen.NONE);         // had seen nothing
var phone = new Version("empty", "A", 2, book.clock());
var laptop = new Version("book, lamp", "B", 1, book.clock());
var merged = new Version("book, lamp", "A", 3, phone.clock().and(laptop.clock()));
versionGraph("Which versions are concurrent?", book, phone, laptop, merged)

// %% [markdown]
// Along the arrows, no counter ever goes down. But compare the two carts in the middle. The phone's, v2, is ahead in A's entry, while the
// laptop's, v3, is ahead in B's. So the vectors alone reveal that each cart includes a write that the other lacks. The two are concurrent
// in lesson 15's sense, even if they were written hours apart.
//
// > **To compare two vectors,** go through them entry by entry, counting a missing entry as 0. If X is at least as large as Y in every
// > entry, and larger in one, X **supersedes** Y, and Y can be discarded. If each is larger than the other somewhere, they are concurrent:
// > keep both.
//
// Concurrent versions are called **siblings**. The store cannot merge them, because it does not know what the bytes mean, so it hands them
// all to the next reader. Our shop then takes every item that is in either cart. It cannot tell whether the phone removed the book or the
// laptop added it, and that is why the book comes back. Lesson 55's cure would work here too: let the cart hold its changes, each with an
// ID, instead of its contents. But that is up to the shop. The store's job is to lose neither sibling.
//
// This reader has seen both siblings, so its context takes the larger value of each entry, `[A,2][B,1]`. When it writes the merged cart
// back through A, the new version, v4, supersedes both, and the conflict is over.
//
// *Try it:* give the laptop `phone.clock()` as its context, as if it had seen the removal. Does the history still fork?
//
// <details><summary>Don't the vectors grow forever?</summary>
//
// A vector has one entry for each server that has coordinated a write to the key. Usually those are only its N replicas, but failures bring
// in others. When a vector reaches a limit, such as ten entries, Dynamo drops the least recently updated one. It may then fail to recognize
// that one version supersedes another, and return them as siblings.
// </details>
//
// ### Your turn: versions that are never lost
//
// `MyVersions` holds what one server stores for one key, and its field `server` is that server's name. When a client (the check says
// "customer") writes through it, `write(value, seen)` is called, and `seen` is the context. Readers get `versions()`.
//
// Create a version as we did above, with `new Version(value, server, number, seen)`. The `int` `number` says which of this server's writes
// it is, counting from 1. Pass the context unchanged, because `Version` works out the new vector itself.
//
// In stage 1 there is one server, and one client who always reads before writing. Implement `write` so that each version replaces the
// previous one. You may add fields, and can leave `merge` for later. The initial list is immutable, so assign a new one.

// %%
class MyVersions implements Versions {
    final String server;
    List<Version> versions = List.of();

    MyVersions(String server) { this.server = server; }

    @Override public void write(Object value, Seen seen) {
        // BEGIN SOLUTION
        // Two writes can have the same context, so the number cannot come from there.
        // Seen.of(versions) also covers our writes that have been replaced.
        int number = Seen.of(versions).of(server) + 1;
        // A new version replaces old ones by the same rule as one that arrives.
        merge(List.of(new Version(value, server, number, seen)));
        // END SOLUTION
    }

    @Override public void merge(List<Version> theirs) {
        // BEGIN SOLUTION
        var all = new ArrayList<>(versions);
        // The same list may arrive twice.
        for (Version version : theirs) if (!all.contains(version)) all.add(version);
        // a is replaced if the writer of any b had seen it. Filter both sides: theirs
        // may replace ours, but may also be old news. What is left are siblings.
        versions = all.stream().filter(a -> all.stream().noneMatch(b -> b.seen().of(a.server()) >= a.number())).toList();
        // END SOLUTION
    }

    @Override public List<Version> versions() { return versions; }
}

// %%
grade("56-versions", MyVersions.class)

// %% [markdown]
// ## 3 · Two writes through one server: dots
//
// What if the laptop and the phone both read `[A,1]`, and both write through A? Their versions get `[A,2]` and `[A,3]`, so the second seems
// to supersede the first, which its writer never saw.
//
// So a version stores two facts separately: its own server and number, called its *dot*, and its writer's unchanged context. Together they
// are a **dotted version vector**, and **a version is discarded only if the writer of another version had seen its dot**. Here both
// contexts are `[A,1]`, which covers neither write 2 nor write 3, so both versions stay.
//
// ### Stage 2: siblings
//
// Several clients now write through your server, some with old contexts. Make `write` remove exactly the versions that its writer had seen.
// Every write needs its own number, even if two have the same value or context. The order of the list does not matter.
//
// A version's dot is its `server()` and `number()`. If `seen.of("n0")` is 2, the writer had seen writes 1 and 2 of the server n0; 0 means
// none. A counter is enough to number your writes.

// %%
grade("56-versions", MyVersions.class)

// %% [markdown]
// ## 4 · Which servers store a key: the ring and the preference list
//
// Dynamo has hundreds of servers, and no master to ask where a key is, so each server must be able to work that out. The obvious formula is
// `hash(key) % servers`. But when five servers become six, five keys in six get a different remainder, and must move.
//
// Instead, imagine the hash values, say 0 to 99, bent into a circle, the **ring**. Each server gets a position on it. We start at a key's
// hash and walk clockwise, and the order in which we meet the servers is the key's **preference list**. The first N on it are the replicas.
// Below, F has just joined five other servers.

// %%
List<String> preferenceList(int hash, SortedMap<Integer, String> ring) {
    var walk = new ArrayList<>(ring.tailMap(hash).values());   // clockwise to 99,
    walk.addAll(ring.headMap(hash).values());                  // and on from 0
    return walk;
}
growTheRing((hash, ring) -> preferenceList(hash, ring))

// %% [markdown]
// F takes over only the keys just before it, and all the others stay where they are. Switch to `hash % servers`, and keys move even between
// servers that were there all along. Then go back to the ring, choose three copies, and remove a server: which servers take over its keys?
// This way of placing keys is **consistent hashing**, which has nothing to do with CAP's consistency.
//
// One weakness remains. Some servers get much longer stretches of the ring than others, and when a server fails, its whole load falls on
// its few neighbours. So Dynamo gives each server many positions, called **virtual nodes**. The stretches then even out, and a failed
// server's load is shared by many different neighbours.
//
// ## 5 · What R and W guarantee: ONE, QUORUM and ALL
//
// **Cassandra**, a widely used descendant of Dynamo, lets each request choose its own R or W, as a **consistency level**. `ONE` waits for
// one replica, `QUORUM` for a majority of the N, and `ALL` for all of them.
//
// Ann adds the book at `QUORUM`, and Bob then reads at `ONE`. Raise his level to `QUORUM`, and try to make him miss the book again.

// %%
writeThenRead((r, w) -> new Server(3, r, w))       // runs each case on three servers

// %% [markdown]
// You can make a request fail, but you cannot hide an acknowledged write from him. At most N − W replicas lack it, so a read that hears
// from more than that must find it. This gives **R + W > N**, the overlapping quorums of [lesson
// 14](../1-the-problem/14-failure-modes.ipynb).
//
// Writing at `ALL` and reading at `ONE` overlaps too, but then a single unreachable replica makes the write fail. With three replicas, only
// `QUORUM` for both has the overlap and keeps working while one is down, so it is the usual choice. It also never waits for the slowest
// replica.
//
// Even so, Dynamo is not linearizable, because our argument covers only *acknowledged* writes. While a write has reached only A, one
// read may hear from A and B and return it, and a later read may hear from B and C and miss it. Lesson 50's ABD prevents that by writing
// back before it responds, but Dynamo does not.
//
// ## 6 · Cassandra lets the last writer win
//
// Cassandra has no version vectors and no siblings. Each write carries a timestamp, and a replica keeps the value with the highest one, so
// the application never has to merge. Does a quorum make that safe? Here are Ann's laptop and phone again, and both write at `QUORUM`. Try
// to get both writes acknowledged without losing the lamp.

// %% jupyter={"source_hidden": true}
// Drawing: two concurrent writes, on replicas that keep the latest version or siblings
twoWriters()

// %% [markdown]
// No choice of replicas helps. The quorums do overlap, but a replica that gets both carts discards one, and no client sees an error. Switch
// to siblings, and it keeps both. **A quorum finds the latest write; it does not merge concurrent ones.** Cassandra stores rows, and
// compares timestamps for each column of each row. So the cure is to give every item its own row.
//
// ## 7 · Sloppy quorums and hinted handoff
//
// Now suppose that a partition separates A from both B and C. In Cassandra, a write at `QUORUM` through A fails, because its quorums are
// *strict*: only the key's own replicas count. But Amazon wanted to accept every write. So in Dynamo, A goes further down the preference
// list, to the next servers, D and E, and counts the replies of these *substitutes* instead. Reads do the same. This is a
// **sloppy quorum**.
//
// But what if Bob is on the other side of the partition?

// %% jupyter={"source_hidden": true}
// Drawing: a write goes to substitutes, and a read misses it
sloppyQuorum()

// %% [markdown]
// The book is on three servers, but Bob hears from two others, so no server is in both groups. Our overlap argument assumed that the write
// and the read choose from the *same* N servers, and **a sloppy quorum gives that up**.
//
// The book must still get to B and C, where later reads will look for it. That is why A's message to D says "for B", which is called a
// *hint*. D keeps the write apart from its own data, and keeps trying to deliver it. Once the partition heals, it hands the write to B and
// deletes its own copy, and E does the same for C. After this **hinted handoff**, Bob finds the book.
//
// ## 8 · The whole protocol
//
// Here are Dynamo's pieces together, with two more ways for a replica to catch up.
//
// 1. The client sends its request to a reachable server near the top of the key's preference list, which coordinates it.
// 2. For a write, the coordinator creates a version from the client's context and its own next number. It sends all its versions of the key
//    to the other replicas, or with hints to substitutes, and responds when W servers have stored them.
// 3. For a read, it collects R replies, discards superseded versions, and returns the rest with a context. The application merges any
//    siblings in its next write.
// 4. The replies also reveal which replicas are behind, as C was in section 5. So after responding, the coordinator sends them the newest
//    versions. This is **read repair**.
// 5. Some keys are never read, and a substitute can die with its hints. So replicas also exchange versions in the background, with [lesson
//    30](../3-gossip/30-epidemics.ipynb)'s anti-entropy. They find the keys that differ by comparing hashes of ever smaller parts (a Merkle
//    tree).
//
// Can handoff, read repair and anti-entropy get in each other's way? No, because all three just send versions, and what the receiver keeps
// does not depend on their order or on duplicates. So once writes stop and partitions heal, all replicas end up with the same siblings: the
// store is eventually consistent.
//
// ### Stage 3: replicas meet
//
// Write `merge(theirs)`, on which handoff, read repair and anti-entropy all rely. It is called with all of another server's versions, in
// any order. The list may be out of date, or one that you have received before.
//
// Keep each version from either list exactly once, unless the writer of another version had seen it. A version's context is its `seen()`,
// and `equals` recognizes two copies of one version. This merges lists of versions, not carts: combining the values is the application's
// job. And never reuse a number in `write`, even if all your own versions have been replaced.

// %%
grade("56-versions", MyVersions.class)

// %% [markdown]
// ## What to remember
//
// 1. **Track what a writer had seen, not when it wrote.** Version vectors detect conflicts; the application resolves them.
// 2. **Consistent hashing places keys without a master,** and moves few of them when servers change.
// 3. **R + W > N rules out stale reads only with strict quorums.** Sloppy quorums trade that for availability, and repair later.
// 4. **Last writer wins loses concurrent writes,** at any consistency level.
//
// Test yourself, and then try [the reading](#The-reading).
//
// 1. A Dynamo write times out, because fewer than the required W replicas have confirmed it. Can a later read return it?
// 2. Why would you not sell the last seat on a flight through Dynamo?
//
// <details><summary>Our answers</summary>
//
// 1. Yes. Nothing is undone, and read repair and anti-entropy spread it.
// 2. Two coordinators could each sell it. The version vectors would reveal the conflict only after both buyers had been told yes.
// </details>
//
// These two problems are optional practice.

// %% tags=["recorded"]
// Problem: Reading from a quorum
distsys.problems.Problems.named("quorum-read", 56)

// %% tags=["recorded"]
// Problem: Versions and siblings
distsys.problems.Problems.named("siblings", 56)

// %% [markdown]
// ## The reading
//
// Giuseppe DeCandia and others,
// [*Dynamo: Amazon's Highly Available Key-value Store*](http://www.read.seas.harvard.edu/~kohler/class/cs239-w08/decandia07dynamo.pdf),
// SOSP 2007. This is optional. Section 4 describes the design that this lesson follows, and section 6 has the measurements. Look for three
// things:
//
// - **Section 2:** what Amazon assumes about its applications, and why it measures the 99.9th percentile.
// - **Sections 4.4 to 4.6:** who resolves a conflict and when, and what a sloppy quorum does to R + W > N.
// - **Section 6.3:** how often a read really returned siblings, and what caused them.

// %% [markdown] tags=["written:56-reading"]
// **Read the Dynamo paper and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and three points yours should cover. Fill in yours first.</summary>
//
// **Claim.** A store can accept every write that reaches any W servers, even while servers and networks fail, if conflicts are resolved
// later: the application merges the versions when it reads, or lets the latest timestamp win. Each service chooses N, R and W to trade
// speed against the chance of an up-to-date read. **Assumption.** Values are small, each operation touches only one key, every node is
// trusted, and the application can merge two versions or afford to lose one. **Evidence.** Two years in production at Amazon, in which
// 99.9995% of requests were answered in time; on one day, 99.94% of the cart service's requests saw exactly one version. Latency is judged
// by the slowest responses, at the 99.9th percentile, and not by the mean. **What would break it.** An application that can neither merge
// two versions nor discard one, such as one that sells the last seat on a flight.
//
// **Score yourself**, one point for each of these:
//
// 1. Dynamo is always writeable, and resolves conflicts later: the application merges versions, or lets the latest timestamp win.
// 2. N, R and W trade speed against the chance that a read is up to date.
// 3. Dynamo is judged by its slowest responses, not by the mean.
// </details>

// %% [markdown]
// ## The next problem
//
// Version vectors notice a conflict only afterwards, and only within one key. But many rules span several keys, and must never be broken:
// the sum of two accounts must not be negative, for example. That takes serializable transactions, which behave as if they ran one at a
// time. Can a database that spans continents put them in order, when its servers' clocks disagree? [Lesson 58](58-spanner.ipynb) shows how
// Google's Spanner does it.
//
// If you would like to be on call first, [incident 82](../7-incident-room/82-app-will-not-load.ipynb) is an optional outage to diagnose.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### One request through its coordinator
//
// The picture shows the three roles that a server can have for one key: coordinator, replica and substitute. Dynamo spreads a key's
// replicas over several data centres, so that it survives the loss of one. The walk round the ring skips a virtual node whose server it
// has already met, so the replicas are different machines. A stronger machine simply gets more virtual nodes.
//
// Values are small, and there are two operations, `Get` and `Put`, each on a single key. Their coordinator only counts replies: unlike in
// two-phase commit, no replica gets to vote no.

// %% jupyter={"source_hidden": true}
// Drawing: Dynamo's parts
partsOfDynamo()

// %% [markdown]
// Let's follow one write with (3, 2, 2). Ann has read her cart and changed it, and its key hashes to 7 on section 4's ring, before F joins.
//
// 1. Her client walks the ring from 7, and gets the preference list A, B, C, D, E. It sends `Put` to A, which becomes the coordinator. (A
//    client that does not know the ring can send it to any server, which forwards it.)
// 2. A creates a new *version* of the cart, stores it, and sends `Store` to the other two replicas, B and C.
// 3. B stores the version and replies `Stored`. C is slow today.
// 4. With A and B, W = 2 replicas have the write, so A responds `PutOk`. C still gets the write, only later.
//
// Now Ann reads, and her `Get` happens to go to C, which still has the old cart. C sends `Fetch` to A and B, and waits until it has R = 2
// replies, counting its own. The new version supersedes the old, so C returns only the new one in `GetOk`.
//
// ### The paper's five versions
//
// Here are the versions D1 to D5 from the Dynamo paper, on running servers. `write` takes a context, and `read` returns a `GetOk` with the
// `versions()` and their context, `seen()`.

// %%
var figure = three(() -> new Server(3, 2, 2)).client("clients", c -> {
    c.log("wrote " + write(c, A, "D1", Seen.NONE));
    c.log("wrote " + write(c, A, "D2", read(c, A).seen()));
    Seen context = read(c, A).seen();                       // both clients read D2
    c.log("wrote " + write(c, B, "D3", context));
    c.log("wrote " + write(c, C, "D4", context));
    GetOk siblings = read(c, A);
    c.log("read  " + siblings.versions());
    c.log("wrote " + write(c, A, "D5", siblings.seen()));
    c.log("read  " + read(c, B).versions());
}).run(seconds(1));
figure.logBook()

// %% [markdown]
// D3 is larger in B's entry and D4 in C's, so the read returns both. D5 is at least as large as either in every entry, so only D5 remains.
// The paper calls such a merge *reconciliation*. *Try it:* write D5 with the old `context`. What does the last read return?
//
// Only the comparison of each entry matters, and not the sum: `[A,9][B,1]` and `[A,1][B,2]` are concurrent too.
//
// ### Why a version needs a dot
//
// Here is section 3's case. The laptop and the phone have both read the cart with the book, and both write through A. The laptop adds a
// lamp, and then the phone adds tea.

// %%
var lamp = new Version("book, lamp", "A", 2, book.clock());
var tea = new Version("book, tea", "A", 3, book.clock());
versionGraph("Does the lamp survive a comparison of vectors?", book, lamp, tea)

// %% [markdown]
// The history forks, but the vectors hide it, and we lose an acknowledged write. One counter is doing two jobs: it says which write this
// is, and what its writer had seen. Dots separate the two. They came after the Dynamo paper; the open-source store Riak uses them, and so
// does our `Server`.
//
// A context, though, is still a plain vector, and cannot say "write 3 but not write 2". A client that read only the tea would get `[A,3]`,
// and its next write would discard the lamp unseen. So a server must always pass on *all* its versions of a key.
//
// ### Every R and W in one run
//
// In this run, only C misses a write, and Ann then reads through C.

// %%
Run<?> readAfterWrite(int r, int w) {
    return three(() -> new Server(3, r, w)).client("Ann", c -> {
        write(c, A, List.of("book"), Seen.NONE);
        c.pause(ms(30));
        look(c, C);
    }).partition(ms(0), ms(10), C).run(ms(200));
}
quorumTable((r, w) -> readAfterWrite(r, w))        // tries each R and W

// %% [markdown]
// With R = 1, C answers alone, and the read is stale. With W = 3, one unreachable replica blocks the write. R = 2 with W = 1 was lucky:
// had B missed the write too, B and C could have answered without it.
//
// In general, writes tolerate N − W unreachable replicas, and reads tolerate N − R.
//
// ### The protocol in Java: reads and writes
//
// So far we have used the library's `Server`. Now we build a smaller one that you can change. We start with plain reads and writes, and
// add a rule whenever a failure calls for one. Our server stores a single key, whose preference list is A, B, C, D, E, and clients contact
// only its replicas. It has no disk, and the set of servers is fixed.
//
// **As a replica,** a server merges the versions that it receives into its own, and returns them on request. The library's `Siblings` does
// the comparing, with dots. We don't show its code, because writing it is your exercise.

// %%
class Replica extends Node<Object> {
    record Store(int request, List<Version> versions) {}
    record Stored(int request) {}
    record Fetch(int request) {}
    record Fetched(int request, List<Version> versions) {}

    List<Version> versions = List.of();            // the key's siblings

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Store(int request, var theirs)) {
            versions = merge(versions, theirs);
            send(from, new Stored(request));
        } else if (msg instanceof Fetch(int request)) {
            send(from, new Fetched(request, versions));
        }
    }
    /** The versions in either list that no other version supersedes. */
    List<Version> merge(List<Version> mine, List<Version> theirs) {
        var siblings = new Siblings(id().name(), mine);
        siblings.merge(theirs);
        return siblings.versions();
    }
}

// %% [markdown]
// **As a coordinator,** it asks the other replicas in `begin`, and responds to the client in `collect`, after R or W replies. `group()` is
// the list of servers. A `Store` carries all the coordinator's versions, not just the new one, so a replica never gets A's write 3 without
// its write 2 or a version that replaced it.

// %%
class Coordinator extends Replica {
    static class Request {
        NodeId client;
        int number;                                // the client's request number
        Version written;                           // null for a read
        Map<NodeId, List<Version>> replies = new LinkedHashMap<>();
        List<Version> newest = List.of();          // all replies, merged
        boolean answered;
    }
    final int n, r, w;
    List<Request> requests = new ArrayList<>();
    Coordinator(int n, int r, int w) { this.n = n; this.r = r; this.w = w; }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Get get -> begin(from, get.number(), null);
            case Put put -> {
                var siblings = new Siblings(id().name(), versions);
                siblings.write(put.value(), put.seen());     // seen: the context
                versions = siblings.versions();
                begin(from, put.number(), versions.getLast());
            }
            case Stored(int i) -> collect(requests.get(i), from, List.of());
            case Fetched(int i, var theirs) -> collect(requests.get(i), from, theirs);
            default -> super.receive(from, msg);
        }
    }
    List<NodeId> replicas() { return group().stream().limit(n).toList(); }

    void begin(NodeId client, int number, Version written) {
        var req = new Request();
        req.client = client; req.number = number; req.written = written;
        int i = requests.size();
        requests.add(req);
        Object msg = written == null ? new Fetch(i) : new Store(i, versions);
        for (NodeId server : replicas()) if (!server.equals(id())) send(server, msg);
        collect(req, id(), versions);              // I am a replica too
    }
    void collect(Request req, NodeId server, List<Version> theirs) {
        req.replies.put(server, theirs);
        req.newest = merge(req.newest, theirs);
        int needed = req.written == null ? r : w;
        if (req.replies.size() < needed) return;   // RULE 1: wait for R or W replies
        if (req.answered) return;
        req.answered = true;
        if (req.written == null) send(req.client, new GetOk(req.number, req.newest));
        else send(req.client, new PutOk(req.number, req.written));
    }
}

// %% [markdown]
// Here is one write with (3, 2, 2). C is far away from the others. Press **Play** to follow it.

// %%
int farAway = 10;                                  // ms
var normal = five(() -> new Coordinator(3, 2, 2)).distance(ms(farAway), C)
        .client("Ann", c -> put(c, A, "book")).run(ms(200));
cards(normal).request("Put").until("PutOk").title("One write through its coordinator")

// %% [markdown]
// A responds as soon as B has confirmed, while the `Store` to C is still in flight. So a slow replica does not slow the request down. D and
// E take no part.
//
// ### One lost message
//
// If waiting for fewer replicas is faster, why not always use (3, 1, 1)? Here is a puzzle with that setting. Ann adds the book and removes
// it through A, then adds a lamp through B. Click a message to lose it.

// %%
boolean bookIsBack(Run<?> run) { return run.logBook().text().contains("book, lamp"); }
var unsplit = three(() -> new Coordinator(3, 1, 1)).client("Ann", c -> {
    change(c, A, "+book");
    change(c, A, "-book");
    change(c, B, "+lamp");
}).run(ms(40));
unsplit.touch().hide("Wake", "Stored", "Fetch", "Fetched")
        .check("the book does not come back", run -> !bookIsBack(run))
        .title("Without a partition, can one lost message bring the book back?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// Yes. Lose the second `Store` from A to B. B misses the removal, and with R = 1 it answers Ann's read alone, so she adds her lamp to a
// cart that still contains the book.
// </details>
//
// ### Why R + W > N is not linearizability
//
// With R + W > N, does the store behave like a single copy? A store that does is called **linearizable** (lesson 50). In such a store, once
// one read has returned a new value, no later read returns the old one. But our overlap argument covered only writes that have been
// *acknowledged*. So let's delay the two `Store` messages of Ann's write, and have Bob read twice in the meantime.

// %%
List<Replies> readsAt(Node<?> node) {              // the replies to each of its reads
    var server = (Coordinator) node;
    return server.requests.stream().filter(req -> req.written == null)
            .map(req -> new Replies(req.replies, server.r)).toList();
}
int storeDelay = 40;                               // ms
var racing = slowStores(three(() -> new Coordinator(3, 2, 2)).distance(ms(1), A)
        .client("Ann", c -> put(c, A, "book"))
        .client("Bob", c -> { c.pause(ms(5)); look(c, A); look(c, B); })
        .run(ms(100)), storeDelay);
whoHadWhat(racing, server -> readsAt(server))

// %% [markdown]
// During both reads, only A has the book. Bob's first read counts A and B, and returns the book. His second counts B and C, because A's
// reply comes last, and returns nothing. Both reads had a proper quorum, yet the cart has gone back in time. To prevent this, a read would
// have to write the value to W replicas *before* returning it, and Dynamo does not.
//
// ### Substitutes in Java
//
// What if fewer than W replicas can be reached? Here a partition separates B and C from the rest.

// %%
var strict = five(() -> new Coordinator(3, 2, 2)).client("Ann", c -> {
    try { put(c, A, "book"); }
    catch (Client.TimedOut e) { c.log("no response"); }
}).partition(ms(0), seconds(2), B, C).run(seconds(2));
strict.logBook()

// %% [markdown]
// Ann's write fails, because `Coordinator` uses strict quorums. Let's add section 7's sloppy quorum and hinted handoff. After 50 ms,
// `followUp` asks one substitute for each replica that has not replied.

// %%
class Sloppy extends Coordinator {
    record Timeout(int request) {}
    record Hinted(int request, List<Version> versions, NodeId hint) {}
    record HandoffTimer() {}
    record Handoff(List<Version> versions) {}
    record HandoffOk(List<Version> versions) {}

    Map<NodeId, List<Version>> hints = new TreeMap<>();    // kept for other servers
    Sloppy(int n, int r, int w) { super(n, r, w); }

    @Override void begin(NodeId client, int number, Version written) {
        super.begin(client, number, written);
        after(ms(50), new Timeout(requests.size() - 1));
    }
    void followUp(int i) {
        Request req = requests.get(i);
        var substitutes = group().stream().skip(n).iterator();
        for (NodeId server : replicas()) {
            if (req.replies.containsKey(server) || !substitutes.hasNext()) continue;
            boolean isRead = req.written == null;
            Object msg = isRead ? new Fetch(i) : new Hinted(i, versions, server);
            send(substitutes.next(), msg);                 // RULE 2: sloppy quorum
        }
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Timeout(int i) -> followUp(i);
            case Hinted(int request, var theirs, NodeId owner) -> {
                if (hints.isEmpty()) after(ms(200), new HandoffTimer());
                hints.merge(owner, theirs, this::merge);
                send(from, new Stored(request));
            }
            case Fetch(int request) -> {                   // reads see hints too
                var all = versions;
                for (var kept : hints.values()) all = merge(all, kept);
                send(from, new Fetched(request, all));
            }
            case HandoffTimer() -> {
                for (NodeId owner : hints.keySet()) {
                    send(owner, new Handoff(hints.get(owner)));  // RULE 3: hand off
                }
                if (!hints.isEmpty()) after(ms(200), new HandoffTimer());
            }
            case Handoff(var theirs) -> {
                versions = merge(versions, theirs);
                send(from, new HandoffOk(theirs));
            }
            case HandoffOk(var delivered) -> hints.remove(from, delivered);
            default -> super.receive(from, msg);
        }
    }
}

// %% [markdown]
// Here is the same partition again, with Bob on the side of B and C. He reads after Ann's write has been acknowledged, and again later.

// %%
int healsAt = 200;                                 // ms
Run<Node<?>> sloppy(int heal) {
    return five(() -> new Sloppy(3, 2, 2)).distance(ms(1), A)
            .client("Ann", c -> put(c, A, "book"))
            .client("Bob", c -> {
                c.pause(ms(100)); look(c, B);
                c.pause(ms(300)); look(c, B);
            }).partition(ms(0), ms(heal), B, C, BOB).run(seconds(1));
}
var away = sloppy(healsAt);
cards(away).row("kept for B", "{hints.B.last.value}")
        .row("kept for C", "{hints.C.last.value}")
        .label("Hinted", "Hinted for {hint}")
        .request("Put").until("PutOk").title("A write during a partition")

// %% [markdown]
// A's messages to B and C are lost. After 50 ms it turns to D and E, which keep the book for B and for C. The write is acknowledged, and it
// is on three machines as usual. But what does Bob read? The next diagram leaves out `Fetch` requests and the confirmations between
// servers.

// %%
messages(away).title(whatBobSaw(away))

// %% [markdown]
// Bob's first read is stale, although R + W > N and the write was complete. The write is on A, D and E, and the read heard from B and C.
// The overlap argument assumed that both choose from the *same* N servers, and a sloppy quorum gives that up. W now tells us how many
// machines hold the write, but not that a reader will find it. After the partition heals, D and E hand the write to B and C. Bob's second
// read again hears from B and C first, and this time they have the book.
//
// **Now you.** Delete rule 2, run the `Sloppy` cell and these two again, and see what Ann and Bob get. Then restore it, and do the same
// with rule 3.
//
// <details><summary>What happens</summary>
//
// Without rule 2 the quorums are strict. Ann's write is never acknowledged, so Bob's read is not stale: we have given up availability to
// keep the overlap. Without rule 3 the write is acknowledged, but B and C stay behind, and Bob's second read is stale too.
// </details>
//
// ### How replicas catch up
//
// How does a replica get a write that it has missed? Hints cover short outages, but a substitute can die before it delivers them, and a
// replica can lose its disk. So Dynamo has two more ways to repair a replica: during a read, and in the background.
//
// ### Read repair
//
// A read already collects versions from several replicas, so the coordinator can see which of them are behind. After responding to the
// client, it waits briefly for the remaining replies, and sends the newest versions to every replica that returned older ones. This is
// **read repair**, the last rule that we add.

// %%
class Dynamo extends Sloppy {
    record Repair(List<Version> versions) {}
    Dynamo(int n, int r, int w) { super(n, r, w); }

    @Override void followUp(int i) {
        super.followUp(i);
        Request req = requests.get(i);
        if (req.written != null) return;           // only after a read
        for (NodeId server : replicas()) {
            List<Version> reply = req.replies.get(server);
            if (reply != null && !reply.containsAll(req.newest)) {
                send(server, new Repair(req.newest));      // RULE 4: read repair
            }
        }
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Repair(var theirs)) versions = merge(versions, theirs);
        else super.receive(from, msg);
    }
}

// %% [markdown]
// Here C misses a write, and there is no substitute to keep it.

// %%
Run<Node<?>> missed(int readAt) {
    return three(() -> new Dynamo(3, 2, 2)).partition(ms(0), ms(20), C)
            .client("Ann", c -> put(c, A, "book"))
            .client("Bob", c -> { c.pause(ms(readAt)); look(c, A); }).run(seconds(1));
}
var repaired = missed(100);
messages(repaired).title("What does a read do for a replica that missed a write?")

// %% [markdown]
// C replies that it has nothing, and A sends it a `Repair`. Without rule 4, or without Bob, C would stay behind until the next write. So
// read repair helps only keys that are read.
//
// ### Anti-entropy with Merkle trees
//
// For all other keys, replicas compare their data in the background, which is called **anti-entropy**. Sending a list of all keys would be
// wasteful, because nearly all of them agree. Sending one hash of everything is cheap, but tells us only *whether* something differs. A
// **Merkle tree** also tells us *where*. Each leaf is a hash of a few keys and their versions, and each parent is a hash of its children:
//
// ```text
//                 root ≠                 1. The roots differ, so compare the children.
//           ┌───────┴───────┐
//         left =         right ≠         2. The left halves are equal: skip them.
//        ┌──┴──┐         ┌──┴──┐
//       k1     k2      k3 ≠   k4 =       3. Only k3 differs, so only k3 is exchanged.
// ```
//
// A server keeps one tree for each range of the ring that it stores, so that it can compare it with the other replicas of that range. Let's
// count the bytes for 10,000 keys, in a tree with 16 children per parent and 256 leaves (lesson 30 builds it).

// %%
for (int differ : new int[] {0, 1, 10, 100, 1_000}) {
    System.out.printf("differing keys: %,5d   tree: %,7d bytes   list: 240,000%n",
            differ, compared(differ));
}

// %% [markdown]
// The tree pays off when few keys differ. When a tenth of them do, nearly every leaf is affected, and it saves almost nothing.
//
// What happens to the trees when a server joins? If ranges end at the servers' positions, the newcomer splits some of them. Its neighbours
// must scan their data for the keys to hand over, and rebuild their trees. So Dynamo later cut the ring into **fixed, equal-sized ranges**
// (the paper says *partitions*), many more than there are servers. A joining server takes over whole ranges from the others. Each range can
// then move as one file, and its tree stays valid.
//
// ### Two questions about the exercise
//
// - Two customers who have seen nothing write through n0, one after the other. Which numbers do their versions get?
// - n1 sends a version that was replaced here long ago. How can you tell?

// <details><summary>Our answers to the two questions</summary>
//
// They get the numbers 1 and 2. If both got 1, a client that had seen one of them would seem to have seen both. · You can tell because this
// server holds a version `b` whose writer had seen the incoming version `a`, or a later version that replaced `a`:
// `b.seen().of(a.server()) >= a.number()`.
// </details>

// %% [markdown]
// ### Dynamo in operation
//
// ### What waiting for a quorum costs
//
// How much slower do larger R and W make a request? In this experiment two clients keep reading and updating the cart, and one message in
// fifty takes ten times as long as usual.

// %%
Measured measure(int r, int w, int seconds) {
    var network = distsys.run.Distribution.mixture(
            0.98, exponential(ms(1), ms(4)), exponential(ms(10), ms(40)));
    var run = three(() -> new Coordinator(3, r, w))
            .with(2, () -> new Shopper(3, "cart"))
            .latency(network).withoutFields().run(seconds(seconds));
    return Measured.of("(3, " + r + ", " + w + ")", run.nodesOf(Shopper.class));
}

// %%
int duration = 100;                                // seconds
var settings = List.of(measure(1, 1, duration), measure(2, 2, duration),   // R, W
        measure(3, 1, duration), measure(1, 3, duration));
settings.forEach(System.out::println);
var tail = Chart.tail("How slow are the slowest reads?").y("read latency (ms)")
        .subtitle("one line per setting of (N, R, W)").yFrom(0);
for (Measured m : settings.subList(0, settings.size() - 1)) {
    if (m.reads().length > 0) tail.tail(m.setting(), m.reads());
}
tail

// %% [markdown]
// Only (3, 1, 1) has stale reads. The other settings differ in who waits: readers, writers, or both a little.
//
// The chart shows the slowest reads: p99 is the time that only one read in a hundred exceeds, and p99.9 one in a thousand. At p99, R = 3 is
// far slower than the other two settings, because a slow message to or from any replica delays the read. With R = 2, the coordinator can do
// without the slower replica. Amazon cared about this end of the chart. It wanted nearly all customers to be served quickly, so it set its
// targets for p99.9 instead of the mean.
//
// *Try it:* delete rule 1 in `Coordinator`, and run the cells again. Every setting now behaves like (3, 1, 1). Restore the line afterwards.
//
// ### When a server is gone for good: gossip
//
// Repair assumes that a silent server will come back. Most do, and moving a server's data away and back would be expensive. So silence
// never removes a server from the ring. Each coordinator merely notes which servers do not respond, uses substitutes for them, and tries
// them again from time to time.
//
// To add a server or remove one for good, an administrator tells any one server. The news spreads by **gossip**: every second, each server
// picks another at random, and the two merge what they know about the ring. Every informed server informs others, so the news spreads
// exponentially (lesson 30), without a central registry.
//
// A server can gossip only with servers that it knows, so two newcomers could form separate rings for a while. To prevent that, all servers
// are given the addresses of the same few *seed nodes*, and gossip with those too.
//
// ### Where do conflicts come from?
//
// Two clients share a cart. Each reads it, writes it, and pauses for 100 ms on average. For 5 s in every 30 s, a partition separates them,
// and both go on writing. We count the reads that return siblings, with and without the partitions, and repeat this with slower clients.

// %%
var question = "What creates more versions of a cart: unreachable servers, "
        + "or clients that change one cart at the same time?";
predict(question, "", "servers", "clients", "about the same")

// %%
int cutSeconds = 5;                                // in every 30 s
conflictChart(Dynamo::new, cutSeconds, 100, 5_000) // the clients' pauses, in ms

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from the first pair of bars
reveal(question, mainCause(Dynamo::new, 100, 5))

// %% [markdown]
// Siblings arise when two clients write without either having seen the other's write. On a healthy network, that takes two updates within
// milliseconds of each other, which happens often to busy clients (left) and rarely to slow ones (right). A partition stretches that window
// to seconds, so it causes most of the slow clients' conflicts. For busy clients it even lowers the rate. While they are separated, they
// cannot see each other's versions, and each write supersedes the same client's previous one, so a whole partition typically ends in a
// single conflict.
//
// At Amazon, 99.94% of the cart service's requests on one day saw exactly one version. The authors attribute increases in siblings to
// concurrent writers, usually programs rather than people, and not to failures. That is a finding about their workload, not a law.
//
// ### Cassandra, simulated and real
//
// Cassandra, first built for searching Facebook's inboxes, took Dynamo's ring, replication and gossip. Its values are rows with named
// columns, as in Bigtable (lesson 23). Its coordinator keeps hints for unreachable replicas too, but a hint does not count towards W,
// except at the special level `ANY`.
//
// In section 6, last writer wins lost one of two concurrent writes. It can even lose a write that really was the last, because "last"
// depends on clocks. Here Ann writes 1, waits for the acknowledgement, and writes 2 through a server with a different clock.

// %%
int skew = 50;                                     // ms by which clocks may differ
var late = twoClocks(skew).client("Ann", c -> {
    setX(c, A, FIRST);
    setX(c, B, SECOND);
    c.pause(ms(200));
    c.log("x is " + getX(c, B));
}).seeds(1, 200).count("the second write is lost",
        run -> run.logBook().text().contains("x is " + FIRST));
late

// %% [markdown]
// In about a third of the runs, her second write gets the lower timestamp and disappears without any error. To be safe, clocks must differ
// by less than the time between two writes. In Cassandra the timestamp usually comes from the client, so it is the clients' clocks that
// must agree.
//
// ### Two errors that mean different things
//
// With strict quorums, a write can fail. Has it then not happened? That depends on the error.
//
// | error | when the coordinator reports it | was the value written? |
// |---|---|---|
// | **unavailable** | it already considers too many replicas dead, so it does not try | no, nowhere |
// | **write timeout** | it sent the write, but too few replicas confirmed in time | unknown: any number of replicas may have it |
//
// A crash typically produces timeouts first, and "unavailable" once the other nodes have noticed the silence. After a timeout nothing is
// rolled back: a replica that has the write will return it, and repair will spread it. So a client must treat a timeout as "perhaps", and
// retry only operations that are safe to apply twice.
//
// Our server never considers a server dead, so it can show only the timeout. Here W = 3 and C has crashed: the write fails, yet Ann then
// reads it.

// %%
var timedOut = three(() -> new Dynamo(3, 2, 3)).crash(C, ms(0)).client("Ann", c -> {
    try { put(c, A, "book"); }
    catch (Client.TimedOut e) { c.log("write timeout"); }
    look(c, A);
}).run(seconds(3));
timedOut.logBook()

// %% [markdown]
// Now the same with the real Cassandra: three nodes on your machine, with every key stored on all three. This takes a minute or two and 2
// GB of memory, and the first run downloads it. If Cassandra is not available, read the recorded samples. When a request fails, our
// client prints a line that begins with `timeout:` or `unavailable:`.

// %% tags=["live"] sample="56-timeout"
import distsys.wild.Cassandra;
import distsys.wild.Wild;

var cassandra = Cassandra.of(3);
var real = Wild.start(cassandra);
System.out.println(cassandra.write("n1", "ALL", "cart", "book"));
real.kill("n3");
System.out.println(cassandra.write("n1", "QUORUM", "cart", "book, lamp"));
System.out.println(cassandra.write("n1", "ALL", "cart", "book, lamp, tea"));
System.out.println(cassandra.read("n1", "QUORUM", "cart"))

// %% [markdown]
// With n3 dead, the `QUORUM` write succeeds and the `ALL` write fails. Directly after the kill, n1 normally still considers n3 alive, so
// the failure is a write timeout, and the last read returns the tea that the "failed" write added. Had n1 already noticed, it would have
// reported "unavailable", and there would be no tea. Next, we restart n3 and pause the other two nodes.

// %% tags=["live"] sample="56-levels"
real.restart("n3");
real.pause("n1", seconds(15)).pause("n2", seconds(15));
System.out.println("ONE:    " + cassandra.read("n3", "ONE", "cart"));
System.out.println("QUORUM: " + cassandra.read("n3", "QUORUM", "cart"));
real.run(seconds(16));
System.out.println("later:  " + cassandra.read("n3", "QUORUM", "cart"));
real.stop();

// %% [markdown]
// n3 answers the read with `ONE` alone, so the result is stale unless the missed writes have reached it by then. The read with `QUORUM`
// fails, as it should, and succeeds once the others are back.
//
// ### More readings
//
// Avinash Lakshman and Prashant Malik,
// [*Cassandra: A Decentralized Structured Storage System*](http://www.cs.cornell.edu/projects/ladis2009/papers/lakshman-ladis2009.pdf),
// LADIS 2009. 30 minutes. Cassandra uses the φ accrual failure detector, which is listed in the further reading of lesson 14.

// %% [markdown]
// ### Eight questions
//
// 1. (N, R, W) = (3, 1, 3). What is fast, what is slow, and what happens while one server is down and has no substitute?
// 2. A server has a version whose writer had seen [n0,2][n1,1]. It now receives write 3 of n0. May the server discard that write?
// 3. Why can a deleted item come back, while an added one is never lost?
// 4. Although R + W > N, a read returns a stale value. How is that possible?
// 5. Who resolves a conflict in Dynamo, who in Cassandra, and which of the two can lose a write?
// 6. Two servers compare 10,000 keys, and the root hashes are equal. What do they send next?
// 7. Cassandra considers a node dead when its φ is above 8, which means that a live node would stay silent for this long with a probability
//   of only 10⁻⁸. Heartbeats arrive at random times, once a second on average. How long must a node be silent to be considered dead?
//   (A gap is longer than t seconds with probability e^(−t).)
// 8. Which of your own data would you put in such a store, and which would you keep out of it?
//
// <details><summary>Short answers</summary>
//
// 1. Reads are fast and writes are slow. While the server is down, no write is acknowledged.
// 2. No: the version's writer had seen only two of n0's writes.
// 3. Merging takes everything that is in either version, so an item that is missing from one of them does not count as deleted.
// 4. The write went to substitutes for servers that could not be reached, and the read did not ask them.
// 5. In Dynamo the application does, when it reads, unless it chooses to let the latest timestamp win. In Cassandra the timestamps always
//    do. Wherever timestamps decide, the write with the earlier one is lost.
// 6. Nothing.
// 7. With exponentially distributed gaps, as the Cassandra paper assumes, it is 8 × ln 10 ≈ 18 s.
// 8. Such a store suits data whose versions can be merged or are all equally acceptable, such as carts, likes and sensor readings. Keep out
//    anything that can be sold only once or must be counted exactly.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | version vector | for each server, the last of its writes that a client has seen |
// | context (Dynamo) | the version vector that a read returns and the client sends back with its next write, to say which versions it replaces; each stored version carries a vector too |
// | preference list | the servers in the order in which a walk round the hash ring from a key meets them; the first N store the key |
// | dotted version vector | a version vector that also says which write this version is |
// | siblings | concurrent versions of a key: none of their writers had seen any of the other versions |
// | sloppy quorum | R or W responses from the first servers that can be reached, whether they normally store the key or not |
// | hinted handoff | a server stores a write for another server that cannot be reached, and passes it on later |
// | read repair | after a read, the replicas that were behind are sent the newer versions |
//
// ### Further
//
// - Merge the carts without bringing back what was deleted, by storing changes as lesson 55's cart does.
// - In `measure`, give the cart one shopper instead of two. What happens to the share of stale reads with (3, 1, 1)?
// - In `sloppy`, cut off only one of the three replicas. Does Ann still have to wait for a substitute? Which servers have her write?
// - Make a read write its result to W replicas before it responds. Does the cart in `racing` still go back in time?
// - In `late`, reduce the clock skew to 1 ms and add a second client that writes at the same moment as Ann. Which write survives?

// %% tags=["check"]
{
    Function<Run<?>, String> said = run -> run.logBook().text();
    assert said.apply(cart).contains("wrote []") && said.apply(cart).contains("sees [book, lamp]") : said.apply(cart);
    var carts = ((Server) cart.node(B)).versions("cart").stream().map(v -> v.clock().toString()).sorted().toList();
    assert carts.equals(List.of("[A,1][B,1]", "[A,2]")) : carts;
    assert Stream.of(book, phone, laptop, merged, lamp, tea).map(v -> "" + v.clock()).toList()
            .equals(List.of("[A,1]", "[A,2]", "[A,1][B,1]", "[A,3][B,1]", "[A,2]", "[A,3]")) : "the vectors in the text";
    assert merged.seen().toString().equals("[A,2][B,1]") && Seen.of(List.of(lamp, tea)).toString().equals("[A,3]") : "the contexts";
    var forked = three(() -> new Server(3, 2, 2)).client("Ann", c -> {
        write(c, A, "book", Seen.NONE);
        Seen context = read(c, A).seen();
        write(c, A, "empty", context);
        write(c, B, "book, lamp", context);
        write(c, A, "book, lamp", read(c, A).seen());
    }).run(seconds(1));
    assert ((Server) forked.node(C)).versions("cart").equals(List.of(merged)) : "running servers agree with the graph";
    Function<Sketch, String> drawn = picture -> new String(Base64.getDecoder().decode(      // its text() leaves out the callouts
            picture.html().split("xml;base64,")[1].split("[^A-Za-z0-9+/=]")[0]), java.nio.charset.StandardCharsets.UTF_8);
    assert drawn.apply(versionGraph("fork", book, phone, laptop, merged)).contains("Concurrent with v3") : "the fork";
    assert !drawn.apply(versionGraph("line", book, phone, new Version("lamp", "B", 1, phone.clock()))).contains("Concurrent");
    assert drawn.apply(versionGraph("lost", book, lamp, tea)).contains("Discarded") : "the lost lamp";
    var sameServer = three(() -> new Server(3, 2, 2)).client("Ann", c -> {
        write(c, A, "book", Seen.NONE);
        Seen context = read(c, A).seen();
        write(c, A, "book, lamp", context);
        write(c, A, "book, tea", context);
    }).run(seconds(1));
    assert supersedes(tea.clock(), lamp.clock()) : "plain vectors lose the lamp";
    assert ((Server) sameServer.node(A)).versions("cart").equals(List.of(lamp, tea)) : "only dots keep the lamp";
    for (int r = 1; r <= 3; r++) for (int w = 1; w <= 3; w++) {      // the worst case, on running servers
        int readers = r, writers = w;
        var servers = three(() -> new Server(3, readers, writers))
                .client("Ann", c -> put(c, A, "book")).client("Bob", c -> { c.pause(ms(30)); look(c, C); });
        if (w < 3) servers = servers.partition(ms(0), ms(20), IntStream.range(w, 3).toArray());
        if (r < 3) servers = servers.partition(ms(25), ms(45), IntStream.range(0, 3 - r).toArray());
        var worst = servers.run(ms(45));
        assert worst.sent("PutOk") == 1 && whatBobSaw(worst).equals(r + w > 3 ? "Bob reads: book" : "Bob reads: nothing") : r + ", " + w;
    }
    assert IntStream.range(0, 30).filter(hash -> hash % 5 != hash % 6).count() == 25 : "five keys in six";
    for (int r = 1; r <= 3; r++) for (int w = 1; w <= 3; w++) {
        assert outcome(readAfterWrite(r, w)).startsWith(w == 3 ? "write not" : r == 1 ? "STALE" : "sees") : r + ", " + w;
    }
    BiPredicate<Seen, Seen> covers = (x, y) -> supersedes(x, y);
    assert !covers.test(phone.clock(), laptop.clock()) && !covers.test(laptop.clock(), phone.clock()) : "keep both";
    assert !covers.test(phone.clock(), phone.clock()) : "no vector supersedes itself";
    Seen a1 = Seen.NONE.with("A", 1), a2 = a1.with("A", 2), a1b1 = a1.with("B", 1), a9b1 = a1b1.with("A", 9), a1b2 = a1.with("B", 2);
    assert covers.test(a2, a1) && covers.test(a1b1, a1) && !covers.test(a2, a1b1) && !covers.test(a1b1, a2) : "the graph";
    assert !covers.test(a9b1, a1b2) && !covers.test(a1b2, a9b1) : "the sum is irrelevant";
    assert said.apply(figure).contains("D3 [A,2][B,1], D4 [A,2][C,1]") && said.apply(figure).contains("[D5 [A,3][B,1][C,1]]") : "figure 3";
    var dotted = new Siblings("A", List.of(new Version("first", "A", 2, a1)));
    dotted.write("second", a1);
    assert dotted.versions().size() == 2 && covers.test(dotted.versions().get(1).clock(), dotted.versions().get(0).clock()) : "dots";

    var arrivals = normal.trace().ofKind(Kind.DELIVER);
    long atC = arrivals.stream().filter(e -> e.type().equals("Store") && e.node().index() == C).findFirst().get().time();
    assert arrivals.stream().anyMatch(e -> e.type().equals("PutOk") && e.time() < atC) : "A does not wait for C";
    assert arrivals.stream().noneMatch(e -> Set.of("D", "E").contains(e.node().name())) : "D and E";
    var toB = unsplit.trace().ofKind(Kind.SEND).stream().filter(e -> e.type().equals("Store") && e.to().index() == B).toList();
    assert !bookIsBack(unsplit) && bookIsBack(unsplit.losing(toB.get(1).seq())) : "the puzzle";

    for (int r = 1; r <= 3; r++) for (int w = 1; w <= 3; w++) assert (r + w > 3 && r < 3 && w < 3) == (r == 2 && w == 2) : "one down";
    assert settings.get(0).stale() > 0 && settings.stream().skip(1).allMatch(m -> m.stale() == 0) : settings;
    ToDoubleFunction<double[]> p99 = times -> Arrays.stream(times).sorted().toArray()[times.length * 99 / 100];
    ToDoubleFunction<double[]> mean = times -> Arrays.stream(times).average().getAsDouble();
    assert p99.applyAsDouble(settings.get(2).reads()) > p99.applyAsDouble(settings.get(1).reads()) : "the tail";
    assert mean.applyAsDouble(settings.get(3).writes()) > 2 * mean.applyAsDouble(settings.get(0).writes()) : "writers pay";
    assert whatBobSaw(racing).equals("Bob reads: book, then nothing") : whatBobSaw(racing);
    String counted = whoHadWhat(racing, server -> readsAt(server)).text();
    assert counted.contains("A: book, B: nothing") && counted.contains("B: nothing, C: nothing") : counted;
    assert said.apply(strict).contains("no response") : "a strict quorum";

    assert whatBobSaw(away).equals("Bob reads: nothing, then book") : whatBobSaw(away);
    assert away.logBook().lines().getFirst().text().equals("write acknowledged") && away.sent("Handoff") == 2 : "acknowledged first";
    var duringCut = sloppy(2_000);                 // section 7's picture
    for (int i = 0; i < 5; i++) assert duringCut.node(i) instanceof Sloppy s && s.versions.size() == (i == A ? 1 : 0)
            && s.hints.keySet().toString().equals(i == 3 ? "[B]" : i == 4 ? "[C]" : "[]") : i;
    for (int i = 0; i < 5; i++) assert away.node(i) instanceof Sloppy s && s.hints.isEmpty() && s.versions.size() == (i < 3 ? 1 : 0) : i;
    assert repaired.sent("Repair") == 1 && ((Dynamo) repaired.node(C)).versions.size() == 1 : "read repair";
    assert ((Dynamo) missed(2000).node(C)).versions.isEmpty() : "no read, no repair";
    assert compared(1) < 2_000 && compared(1_000) > 200_000 : "Merkle";

    double busy = conflicts(Dynamo::new, 100, 0);
    assert busy > 10 && conflicts(Dynamo::new, 100, 5) < busy : "busy clients";
    assert mainCause(Dynamo::new, 5_000, 5).equals("servers") : "slow clients";
    var alone = three(() -> new Dynamo(3, 2, 2)).with(1, () -> new Updater(A, 100)).withoutFields().run(seconds(10));
    assert alone.node(3) instanceof Updater u && u.reads() > 50 && u.conflicts() == 0 : "one client";
    assert late.hits() > 50 && late.hits() < 85 : late;
    assert said.apply(timedOut).contains("write timeout") && said.apply(timedOut).contains("sees [book]") : said.apply(timedOut);
    assert Math.round(8 * Math.log(10)) == 18;
}

// %% tags=["check"]
{
    class Hand {                                   // drives a picture as a reader does
        final distsys.see.interactive.States states;
        int at;
        Hand(distsys.see.interactive.Interactive<?> picture) { states = picture.states(); at = states.start(); }
        distsys.see.interactive.Control control(String name) {
            return states.controls(at).stream().filter(c -> c.name().contains(name)).findFirst().orElseThrow();
        }
        Hand press(String name, int option) { at = control(name).targets().get(option); return this; }
        void tick(String actor, int bits) {
            for (int i = 0; i < 3; i++) {
                String name = actor + ": " + "ABC".charAt(i);
                if (control(name).value() != (bits >> i & 1)) press(name, 0);
            }
        }
        String says() { return states.caption(at).text(); }
    }
    var ring = new Hand(growTheRing((hash, servers) -> preferenceList(hash, servers)));
    assert ring.says().contains("2 of 12 copies") && ring.says().contains("only to F") : ring.says();
    assert ring.press("placed by", 1).says().matches(".* 10 of 12 .*went to A.*") : ring.says();
    assert ring.press("placed by", 0).press("copies", 1).says().contains("only to F") : ring.says();
    assert ring.press("server B", 0).says().contains("went to C, D and E") : ring.says();

    var levels = new Hand(writeThenRead((r, w) -> new Server(3, r, w)));
    assert levels.says().contains("A stale read") : levels.says();
    for (int r = 1; r <= 3; r++) for (int w = 1; w <= 3; w++) {
        levels.press("(R)", r - 1).press("(W)", w - 1);
        boolean canMiss = false;
        for (int ann = 0; ann < 8; ann++) for (int bob = 0; bob < 8; bob++) {
            levels.tick("Ann", ann);
            levels.tick("Bob", bob);
            canMiss |= levels.says().contains("stale");
            assert levels.says().contains("fails") == (Integer.bitCount(ann) < w || Integer.bitCount(bob) < r) : levels.says();
        }
        assert canMiss == r + w <= 3 : r + ", " + w;
    }

    var writers = new Hand(twoWriters());
    assert writers.says().contains("The lamp is lost") && writers.says().contains("Both writes had a quorum") : writers.says();
    for (int store = 0; store < 2; store++) for (int first : List.of(3, 5, 6, 7)) for (int second : List.of(3, 5, 6, 7)) {
        writers.press("keeps", store).tick("laptop", first);
        writers.tick("phone", second);
        assert writers.says().contains(store == 0 ? "The lamp is lost" : "returns both") : writers.says();
    }
}

// %% tags=["check"] without="RULE 1"
{
    assert measure(2, 2, 30).stale() > 0 && Arrays.equals(measure(3, 3, 10).reads(), measure(1, 1, 10).reads()) : "without rule 1";
}

// %% tags=["check"] without="RULE 2"
{
    assert sloppy(200).sent("PutOk") == 0 : "without rule 2";
}

// %% tags=["check"] without="RULE 4"
{
    assert ((Dynamo) missed(100).node(C)).versions.isEmpty() : "without rule 4";
}

// %% tags=["check"] without="RULE 3"
{
    var kept = sloppy(200);
    assert kept.sent("PutOk") == 1 && whatBobSaw(kept).equals("Bob reads: nothing, then nothing") : whatBobSaw(kept);
}
