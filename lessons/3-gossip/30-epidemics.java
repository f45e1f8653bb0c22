// %% [markdown] tags=["edition:6"]
// # 30 · Epidemics
//
// **How can news reach every node when no node is in charge of spreading it?**

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.EpidemicFigures.*;
import static distsys.figures.TwoReplicas.*;
import distsys.algo.gossip.*;
import distsys.algo.gossip.Sync.*;
import distsys.algo.gossip.Sync.Digest;
import distsys.algo.raft.*;
import distsys.run.Fault;

lesson("30-epidemics")

// %% jupyter={"source_hidden": true}
// Drawing: news spreads among a thousand nodes
newsSpreads()

// %% [markdown]
// Each dot is a node, and at first only one of them has the news. Press **Play**, and watch it spread like an infection, until the curve of
// nodes that have not heard it drops to zero.
//
// GFS and MapReduce relied on a master that tells every node what to do. Here there is none. The nodes simply **gossip**: again and again,
// each talks to a partner chosen at random. This is how the nodes of the Cassandra database learn that a new one has joined.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 30–50 min · the readings 60 min |
// | **Needs** | [15](../1-the-problem/15-time-and-clocks.ipynb): Lamport clocks; [14](../1-the-problem/14-failure-modes.ipynb): quorums |
// | **Goals** | make replicas converge without a master; estimate how long that takes; delete safely; decide when gossip fits |
// | **Assumptions** | network: delays and loses messages, and is partitioned · processes: crash · timing: messages take far less than a second |
//
// ## 1 · No node is in charge, yet every node hears the news
//
// Random calls seem a careless way to deliver news. Why shouldn't the first node simply send it to all the others, by **direct mail**?
// Let's try both methods on a bad day, when the network loses a third of all messages, and a hundred of the thousand nodes are down.

// %%
class Gossiping extends Node<String> {
    boolean knows = id().index() == 0;           // node number 0 has the news

    @Override protected void start() { after(seconds(1), "next round"); }

    @Override protected void receive(NodeId from, String msg) {
        if (msg.equals("news")) { knows = true; return; }
        if (knows) send(anyPeer(), "news");      // one other node, at random
        after(seconds(1), "next round");
    }
}
class Mailing extends Gossiping {
    @Override protected void start() {           // peers(): all the other nodes
        if (knows) peers().forEach(peer -> send(peer, "news"));
    }
}
Run<Gossiping> badDay(Supplier<Gossiping> node) {
    int n = 1_000;
    return cluster(n, node).loss(0.333).faults(crashLast(100, n)).run(seconds(32));
}
showWhoHears(badDay(Mailing::new), badDay(Gossiping::new))

// %% [markdown]
// Look at the rings under *Direct mail*. It is fast, but each node gets only one chance, so a third of them never hear the news. The
// sender could collect acknowledgements and retry, but it would do all the work alone, and the news would stop if it crashed.
//
// With gossip, every running node hears the news within half a minute, although the code does nothing about failures. No single message
// matters, because a node that misses one will soon be sent another. And once the news is out, no single node matters either, because every
// node that has heard it helps to spread it.
//
// ## 2 · How it works
//
// So far there was only one piece of news, but real data keeps changing. In the 1980s, Xerox kept its directory of names and addresses on
// several hundred servers. Each held a replica, and any of them could accept a write. Alan Demers and his colleagues
// studied how gossip could keep such replicas equal. (Their paper calls a node a *site*, as do our class below and some questions.)
//
// Suppose that node A calls node B. If A has an update that B lacks, it can hand it over, which is called **push**. If B is the one with
// the update, A can fetch it, which is called **pull**. With *push-pull*, one call does both.
//
// Each node makes one such call per *round*, here once a second, and it never stops. This is **anti-entropy**, so called because it keeps
// removing the disorder between replicas.
//
// But if A says *milk* and B says *tea*, which is the news? As in lesson 14, each value needs a version. If *milk* has version number 1,
// then a node that overwrites it gives *tea* the number 2, and the higher number is newer. Two nodes may pick the same number, so a version
// also names the node that wrote the value. The higher node id then wins the tie, as with the Lamport clocks of
// [lesson 15](../1-the-problem/15-time-and-clocks.ipynb).
//
// Here is push-pull for a database with a single key. An `Item.Version` holds a number and a node id.

// %%
class Site extends Node<Object> {
    record Round() {}
    record Write(String value) {}
    record Call(String value, Item.Version version) {}
    record Reply(String value, Item.Version version) {}

    String value = "none";
    Item.Version version = new Item.Version(0, NodeId.of(0));   // number 0, by n0
    // group() is like members(), but leaves out the clients
    final List<NodeId> partners = new ArrayList<>(group());

    @Override protected void start() {             // begin at a random moment
        partners.remove(id());
        after(random().delay(ms(0), seconds(1)), new Round());
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Write(String written) -> {
                merge(written, new Item.Version(version.number() + 1, id()));
                send(from, "ok");                  // without asking any other node
            }
            case Round() -> {
                send(random().pick(partners), new Call(value, version));   // push
                after(seconds(1), new Round());
            }
            case Call(String theirs, var v) -> {
                merge(theirs, v);
                if (version.compareTo(v) > 0)
                    send(from, new Reply(value, version));                 // pull
            }
            case Reply(String theirs, var v) -> merge(theirs, v);
            default -> {}
        }
    }
    void merge(String theirs, Item.Version v) {
        if (v.compareTo(version) <= 0) return;     // RULE 1: the newer wins
        value = theirs;
        version = v;
    }
}

// %% [markdown]
// Here `merge` runs on two nodes. Both held *milk* when their link was cut, and Ann has since written *tea*. Reconnect them. Then cut the
// link again, and write on both sides. Can they still disagree after a merge?

// %%
writeAndMerge(Site::new, Site::merge, site -> site.version)

// %% [markdown]
// No, because both nodes pick the same winner. But if both sides wrote, they agree by throwing one write away.
//
// Do we really need the versions? Without the line marked `RULE 1`, a node simply believes whatever it heard last. In a cluster of four,
// let Ann write *milk*, and replace it with *tea* five seconds later.

// %%
void writeAt(Client client, Duration time, int node, String value) {
    if (client.now().compareTo(time) < 0) client.pause(time.minus(client.now()));
    client.tell(client.node(node), new Site.Write(value));
}
Run<?> twoWrites() {
    return cluster(4, Site::new).seed(1).client("Ann", ann -> {
        writeAt(ann, seconds(0), 0, "milk");       // at node n0
        writeAt(ann, seconds(5), 1, "tea");        // at node n1
    }).run(seconds(10));
}
ruleSwitch(1, () -> twoWrites()).show(run -> showWrites(run))
    .check("all end with tea", run -> finalValues(run).equals(List.of("tea")))

// %% [markdown]
// Each lane shows one node's value over time. Without the rule, old values spread just as well as new ones, and here the initial *none*
// wipes out both of Ann's writes. With it, a node can only move on to a newer version, so *tea* takes over. This is lesson 15's *last
// writer wins*, with versions in place of clock times.
//
// ### Why all copies become equal
//
// Was that luck, or would *tea* win in other runs too? Suppose that it has the greatest version anywhere, and that there are no more
// writes.
//
// 1. **A node that has tea keeps it,** because only a greater version could replace it.
// 2. **A node that is sent tea takes it.** No two writes share a version, so any other value loses.
// 3. **Every node is eventually sent tea.** In each round, there is some chance that a node with *tea* calls it, and that the message
//    arrives. It may be unlucky for many rounds, but the chance that its bad luck goes on and on shrinks towards zero.
//
// So once writes stop, all replicas become identical, or *converge*, with probability 1. This guarantee is called **eventual consistency**.
// Lost, late and duplicate messages can only delay it, because the greatest version wins no matter when or how often it arrives.
//
// But "eventually" sets no deadline. While an update is still spreading, a read may return a stale value, and no node is ever told that the
// update has arrived everywhere. We have also assumed that every node knows all the others, that partitions heal, and that no node lies.
// And since our nodes have no disk, an update dies if all its holders crash.
//
// ### Your turn: the copy that repairs itself
//
// You will build anti-entropy for many keys, in three stages. `Gossiper` already has the timer, and answers reads. Its messages have the
// type `Sync`, because they synchronize replicas (no disk is involved). For each key, its map `items` holds an `Item`, which is a value
// together with its version. To make one that is written by this node, call `new Item(value, number, id())`.
//
// **Stage 1: the newer wins.** Write two of the four methods.
//
// - `write`: a client sets a key. Store an item whose number is one above the old item's `number()`, or 1 for a new key. Do so even if the
//   value is unchanged here, because other nodes may hold a different one.
// - `take`: another node has sent you the items `theirs`. Keep those that are newer than yours. `a.isNewerThan(b)` compares two items, and
//   is true if `b` is `null`. Ignore `wanted` for now.

// %%
class Gossiper extends Node<Sync> {
    final TreeMap<String, Item> items = new TreeMap<>();

    @Override protected void start() { after(seconds(1), new Round()); }

    @Override protected void receive(NodeId from, Sync msg) {
        switch (msg) {
            case Round() -> { call(); after(seconds(1), new Round()); }
            case Write(String key, Object value) -> {
                write(key, value);
                send(from, new Answer(read(key)));
            }
            case Read(String key) -> send(from, new Answer(read(key)));
            case Digest(var theirs) -> compare(from, theirs);      // stage 2
            case Items(var theirs, var wanted) -> take(from, theirs, wanted);
            case Answer _ -> { }
        }
    }

    Object read(String key) {
        return items.containsKey(key) ? items.get(key).value() : null;
    }

    void call() {
        // BEGIN SOLUTION
        // Versions are enough to find the differences, and smaller than values. Death
        // certificates count too, or peers would keep sending them.
        var versions = new TreeMap<String, Item.Version>();
        items.forEach((key, item) -> versions.put(key, item.version()));
        // Random calls spread news in about log N rounds, and need no central node.
        send(anyPeer(), new Digest(versions));
        // END SOLUTION
    }

    void write(String key, Object value) {
        // BEGIN SOLUTION
        // One above the old number beats what it replaces, whatever the clocks say. A
        // deletion is stored too, or a peer would bring the old value back.
        Item old = items.get(key);
        items.put(key, new Item(value, old == null ? 1 : old.number() + 1, id()));
        // END SOLUTION
    }

    void compare(NodeId from, SortedMap<String, Item.Version> theirs) {
        // BEGIN SOLUTION
        // Go through our own items: the digest cannot name keys that its sender lacks.
        var newer = new TreeMap<String, Item>();
        // Want every key at first, so that those we have never seen stay on the list.
        var wanted = new ArrayList<>(theirs.keySet());
        items.forEach((key, item) -> {
            int order = theirs.containsKey(key) ? item.version().compareTo(theirs.get(key)) : 1;
            if (order > 0) newer.put(key, item);
            if (order >= 0) wanted.remove(key);
        });
        // Most calls find no difference, and should cost only the digest.
        if (!newer.isEmpty() || !wanted.isEmpty()) send(from, new Items(newer, List.copyOf(wanted)));
        // END SOLUTION
    }

    void take(NodeId from, SortedMap<String, Item> theirs, List<String> wanted) {
        // BEGIN SOLUTION
        // Compare on arrival: a client may have written while these were in flight.
        theirs.forEach((key, item) -> { if (item.isNewerThan(items.get(key))) items.put(key, item); });
        var sent = new TreeMap<>(items);
        sent.keySet().retainAll(wanted);
        // This reply asks for nothing, which ends the exchange.
        if (!sent.isEmpty()) send(from, new Items(sent, List.of()));
        // END SOLUTION
    }
}

// %%
grade("30-anti-entropy", Gossiper.class)

// %% [markdown]
// ## 3 · How fast? Push, pull, or both
//
// "Eventually" could be a long time, so let's measure it. With push alone and no failures, an update takes 18 rounds on average to reach
// all of a thousand nodes. How many does it take to reach *ten* thousand?

// %%
var tenfold = "Ten times as many nodes: how many rounds instead of 18?";
predict(tenfold, "", "180", "36", "24", "18")

// %%
measureRounds(10, 100, 1_000, 10_000)      // for clusters of these sizes

// %% jupyter={"source_hidden": true}
// The answer to the prediction: the option closest to the measured mean
reveal(tenfold, closestOption(rounds(Exchange.PUSH, 10_000)))

// %% [markdown]
// Follow the top line. Each time the cluster grows tenfold, push needs only about six more rounds.
//
// <!-- end of reveal -->
//
// Why is gossip so fast? **At the beginning, the number of nodes with the update doubles in each round**. One node tells a second, those
// two tell two more, and hardly any call is wasted on a node that knows already. Ten doublings make a thousand, and twenty make a million.
// In other words, the time to reach n nodes grows only with the logarithm of n.
//
// Then why does push take 18 rounds for a thousand nodes, and not ten? Because the last few nodes are hard to find by chance. Imagine that
// you are one of them. About a thousand calls are made in each round, but each misses you with probability 0.999. The chance that *all* of
// them miss you is 0.999¹⁰⁰⁰, or about 0.37. That number, 1/e, is much the same in any large cluster. So **near the end, each round of push
// misses 37% of the nodes that are still waiting**. A hundred become roughly 37, then 14, then 5, and so on.
//
// With pull, you don't wait to be found. You make a call yourself, and are out of luck only if your partner lacks the update too. If one
// node in ten lacks it, then only one in ten of those picks such a partner, which leaves one node in a hundred. So **each round of pull
// squares the fraction that is still waiting**. Our last hundred nodes become ten, and then most likely none. That is why pull beats push
// in the chart, and push-pull, which gains from both directions, beats them both.
//
// ### Rumours: gossip that stops
//
// However large the cluster is, each node makes one call per round, and receives one on average, so no node becomes a bottleneck. But most
// of those calls bring nothing new, and anti-entropy goes on making them long after every node has the update.
//
// People know better: they stop telling a story when their listeners have already heard it. A node can do the same. It pushes only its
// recent updates, and stops spreading one after a few calls in a row to nodes that knew it already. This is **rumour mongering**.
//
// The catch is that a rumour can die out too early. If nodes give up after one wasted call, about 18% of them never hear it, and if they
// give up after two, about 4% still don't, as we [measure later](#What-a-smaller-residue-costs). So systems combine both kinds of gossip:
// rumours spread updates cheaply, and occasional anti-entropy reaches the nodes that they missed.
//
// ## 4 · Deleting takes a death certificate
//
// Suppose that Ann wants to delete *tea*, and her node simply removes the key. It now looks exactly like a node that has never heard of the
// key, so its next partner helpfully sends *tea* back. Gossip cannot spread the absence of something.
//
// So a deletion must be a write too. The node stores a note that says "deleted", with a newer version than *tea*, and that note spreads
// like any update. It is called a **death certificate**, or *tombstone*, as in lesson 23's store.
//
// But certificates take up space, so can we discard them after a while? Below, Ann deletes the key at 5 s, and the nodes discard the
// certificate at 10 s. One node, n0, is cut off from 4 s to 14 s.

// %%
class Expiring extends Site {
    final int discardAt;                       // in seconds

    Expiring(int discardAt) { this.discardAt = discardAt; }

    @Override protected void receive(NodeId from, Object msg) {
        super.receive(from, msg);
        if (value.equals("deleted") && now().toSeconds() >= discardAt) {
            value = "none";                    // discard the certificate
            version = new Item.Version(0, NodeId.of(0));
        }
    }
}
Run<?> deletion(int discardAt) {
    return cluster(4, () -> new Expiring(discardAt)).client("Ann", ann -> {
        writeAt(ann, seconds(0), 0, "tea");        // at node n0
        writeAt(ann, seconds(5), 1, "deleted");    // at node n1
    }).partition(seconds(4), seconds(14), 0).run(seconds(20));
}
showDeletion(deletion(10))                     // try 18, and 5 for no certificate

// %% [markdown]
// Look at n0, which never hears of the deletion. By the time it returns, the others have discarded the only evidence that *tea* is out of
// date. So they take it for news, and the key is *resurrected* everywhere. To prevent that, a certificate must be kept for longer than any
// node can stay out of touch. Cassandra keeps its tombstones for ten days by default.
//
// ## 5 · From one key to many
//
// Our `Site` sends its value in every call. With many keys that would be wasteful, because two replicas agree on nearly all of them.
// Below, A and B agree on the key *z*, but A has the newer *x*, and B the newer *y*. Only those two values need to travel, and the versions
// alone are enough to find that out. So A begins by sending just its keys and their versions, a summary called a **digest**.

// %% tags=["recorded"]
// Recorded: one exchange between two Gossipers
class Stocked extends Gossiper {
    @Override protected void start() {
        boolean isCaller = id().index() == 0;
        NodeId writer = members().getFirst();
        items.put("x", isCaller ? new Item("tea", 4, writer) : new Item("milk", 2, writer));
        items.put("y", isCaller ? new Item("bun", 1, writer) : new Item("cake", 3, writer));
        items.put("z", new Item("jam", 5, writer));
        if (isCaller) super.start();
    }
}
Shown oneExchange() {
    var run = cluster(2, Stocked::new).names("A", "B").latency(constant(ms(100))).run(ms(1_500));
    assert run.sent() == 3 && run.node(0).items.equals(run.node(1).items) : run.sent();
    return run.view().title("Three messages repair both replicas").subtitle("v4 means version number 4; the value of z is never sent")
            .row("x", "{items.x.value} v{items.x.number}").row("y", "{items.y.value} v{items.y.number}")
            .row("z", "{items.z.value} v{items.z.number}").follow("tea", "cake")
            .label("Digest", "digest: x v4, y v1, z v5").label("Items cake", "y = cake; want x").label("Items tea", "x = tea")
            .note("Digest", "A sends its digest: the versions, without the values.")
            .note("Items cake", "B sees that its y is newer and its x is older. So it sends y, and asks for x.")
            .note("Items tea", "A keeps the new y, and sends the x that B wants.");
}
oneExchange()

// %% [markdown]
// That gives us the finished protocol:
//
// 1. A node stores each write or deletion under a new version, and acknowledges it immediately.
// 2. In every round, each node sends its digest to a random partner.
// 3. The partner replies with its items that are newer or missing from the digest. It also lists the keys that it *wants*: those that it
//    lacks, or holds in an older version. If there is no difference, it stays silent.
// 4. The caller keeps the newer items, and sends the wanted ones.
// 5. The partner keeps those that are still newer than its own.
//
// A digest still lists every key, which is too much for a large database. There, the nodes first compare a hash of all their data, and then
// hashes of ever smaller parts, following only those that differ. These hashes form a [Merkle tree](#Comparing-large-databases-cheaply).
//
// ### Stage 2: pull
//
// Make your nodes fetch each other's news. A client deletes a key by writing `null`. The item with that value is the death certificate:
// store it even for an unknown key, keep it forever, and spread it like any other.
//
// - `call`: send `new Digest(versions)` to `anyPeer()`. Here `versions` is a new `TreeMap` from each of your keys to its
//   `item.version()`. Send it even if it is empty.
// - `compare`: you have received the digest `theirs`. Collect your items that are newer or missing from it in a new `TreeMap`; versions
//   have `compareTo`. If there are any, reply with `new Items(newer, List.of())`.

// %%
grade("30-anti-entropy", Gossiper.class)

// %% [markdown]
// ### Stage 3: push-pull
//
// So far, only the caller learns anything. Make one call repair both nodes.
//
// - `compare`: also list the keys that you lack or that are newer in the digest, and reply with `new Items(newer, wanted)`.
// - `take`: send back the items that `wanted` names in another `Items` message, and ask for nothing in return.
//
// Never send `Items` with both parts empty, or two nodes may answer each other forever.

// %%
grade("30-anti-entropy", Gossiper.class)

// %% [markdown]
// ## 6 · When to use gossip
//
// A node acknowledges a write without asking any other node, so it keeps working even in a partition. But what is that acknowledgement
// worth?

// %% jupyter={"source_hidden": true}
// Drawing: Bob and then Ann write on opposite sides of a partition
showConflict(writesApart(Site::new, Site.Write::new))

// %% [markdown]
// Bob writes *coffee* at n3, and Ann later writes *tea* at n0. Both have number 1, so the higher node id wins, and Ann is never told. The
// "last" writer need not be the last in time.
//
// So gossip fits when there are many nodes, each must be able to carry on alone, and a value that is a few seconds old does no harm. Lists
// of live nodes, load figures and settings are typical examples. If one central store can serve all the readers, and they can wait while it
// is unreachable, prefer the store: it is simpler, and its answers are fresher.
//
// Gossip is the wrong choice when two nodes must never both believe that they have won, as in choosing a primary. Then a node should ask a
// majority *before* it acts. Any two majorities overlap ([lesson 14](../1-the-problem/14-failure-modes.ipynb)), so at most one side of a
// partition can go ahead. The next unit builds on that idea.
//
// ## What to remember
//
// 1. **Random calls replace the master.** The time to reach n nodes grows only with log n, at one call per node per round, despite losses
//    and crashes.
// 2. **Versions make replicas converge.** Every node keeps the newest, so a deletion needs a version too.
// 3. **Eventual consistency is a weak promise.** Reads can be stale, and one of two concurrent writes is silently lost.
//
// Test yourself:
//
// 1. One site in a hundred still lacks an update. What fraction lacks it after one more round of push gossip? Of pull?
// 2. Two sites write different values to one key, with the same version number. What would happen if no site id broke the tie?
// 3. Death certificates are kept for ten days. A site has been offline for a month. What should you do before you reconnect it?
// 4. Why does a system that spreads rumours still need anti-entropy?
//
// <details><summary>Our answers</summary>
//
// 1. About 0.37% with push, and 0.01% with pull.
// 2. Neither would be newer, so no site would give way, and the replicas would never converge.
// 3. Erase its data and let it fetch a fresh copy. Otherwise it resurrects the keys whose certificates are gone.
// 4. Every site that spreads a rumour may stop before the last sites have heard it. Anti-entropy never stops.
// </details>

// %% [markdown]
// ## The readings
//
// These are optional. Begin with the two introductions, and then go on to the paper behind this lesson.
//
// - [*Gossip protocol*](https://en.wikipedia.org/wiki/Gossip_protocol), Wikipedia. Which kinds of gossip does it distinguish, and which of
//   them have you built?
// - [*Using Gossip Protocols for Failure Detection, Monitoring, Messaging and Other Good
//   Things*](https://highscalability.com/using-gossip-protocols-for-failure-detection-monitoring-mess/), High Scalability, 2011. What else
//   is gossip used for, and why is stale news good enough there?
// - A. Demers and eight others, [*Epidemic Algorithms for Replicated Database Maintenance*](https://doi.org/10.1145/41840.41841), PODC
//   1987, sections 1 and 2. By which measures do they compare the ways to spread a rumour?

// %% [markdown] tags=["written:30-reading"]
// **Read and summarize these resources.** One to three sentences per box, in your own words, for all three together.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what is gossip good for?* | *network, nodes, freshness?* | *how is it shown?* | *what must hold for it to work?* |
//
// <details><summary>Our four boxes, and five points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Random exchanges between pairs of nodes bring an update to every copy of a database, with no node in charge and about the
// same load for each. The same scheme detects dead nodes and computes sums.
//
// **Assumption.** Messages may be lost, and nodes may be unavailable, but each node can call a peer chosen at random from all the others,
// or from a large enough subset. A copy may be stale for a while.
//
// **Evidence.** Equations from epidemiology, simulations with 1,000 sites, and experience with Xerox's network, whose name servers ran
// anti-entropy.
//
// **What would break it.** Partners that are not chosen at random, groups that never call each other, a rumour that is dropped too soon
// with nothing to back it up, and deletions that leave no trace.
//
// **Score yourself**, one point for each of these:
//
// 1. Nodes meet in pairs, at random, again and again; no node is in charge.
// 2. The number of rounds that an update needs to reach all nodes grows with the logarithm of the number of nodes.
// 3. A rumour may miss some nodes; anti-entropy reaches them, at a higher cost.
// 4. Copies differ for a while, so a read may return a stale value.
// 5. A deletion must be spread like any other change, or the old value comes back.
// </details>

// %% [markdown]
// ## The next problem
//
// Every round began by picking a partner from a list of all nodes. But machines crash, and new ones are added. With no master to maintain
// that list, how does each node know who is still there? [Lesson 31](31-swim.ipynb) lets the nodes maintain it themselves.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Push and pull, call by call
//
// Xerox's directory was called the *Clearinghouse*. At first it used direct mail. Its servers also compared their copies every night, and
// mailed any missing update to all sites again. With 300 sites, that could make 90,000 messages in a night, and it swamped the network.
// Demers and his colleagues saw that the comparisons alone would spread an update.
//
// Passing an update along a tree would share the work as gossip does, but would need a new tree after each crash. Gossip's
// price is redundancy: push sends on the order of n log n messages, where direct mail sends n − 1. More calls per round, a higher
// *fanout*, would trade still more load for speed.
//
// Demers's paper of 1987 uses the time of a write as its version, and calls it a **timestamp**. Clocks must then roughly agree: otherwise
// the copies still become equal, but a write at a site with a slow clock can lose to an earlier one.

// %% jupyter={"source_hidden": true}
// Drawing: one update reaches B by push and C by pull
pushThenPull()

// %% [markdown]
// Press **Play** to watch *tea* spread among four sites. A `Call` that carries tea is a push, and a `Reply` is a pull. Calls from sites
// that have no value yet are drawn as dots, and only in the animation.

// %%
var normal = cluster(4, Site::new).seed(8)
        .client("client", c -> writeAt(c, seconds(0), 0, "tea")).run(seconds(2));
exchanges(normal)

// %% [markdown]
// As in the study of epidemics, call a site **infected** if it has the update, and **susceptible** if it does not. Among many sites, the
// spread has two phases: each curve below climbs, then levels off. On this logarithmic axis, a straight climb means growth by a steady
// factor.

// %%
int usualSize = 1_000;
knob("sites", List.of(usualSize / 10, usualSize, usualSize * 10), n -> curves(n))
        .at(usualSize)

// %% [markdown]
// With push-pull, the number of infected sites triples in each early round.
// Pull can be slow to start, as it is here with 1,000 sites, because in some rounds no site happens to call the first one.
//
// To see the end of the spread, let push and pull race each other.

// %%
var pushAndPull = race(1_000, 1);        // one run of each: the sites, the seed
pushAndPull

// %% [markdown]
// Let p be the fraction of sites that are still susceptible. With pull, a site stays susceptible only if its partner is too, so **p becomes
// p²**. With push, each of the nearly n infected sites misses it with probability 1 − 1/n, so all miss it with about (1 − 1/n)ⁿ. For any
// large n that is close to 1/e, where e = 2.718… is the base of the natural logarithm, ln. So **p only becomes p/e**:
//
// | susceptible sites, of 1,000 | now | after 1 round | 2 | 3 | 4 | 5 |
// |---|---|---|---|---|---|---|
// | push | 100 | 41 | 16 | 6 | 2 | 0.8 |
// | pull | 100 | 10 | 0.1 | | | |
//
// (Push starts with 41 rather than 37, because only 900 sites are calling at first.)
//
// That is why anti-entropy should use pull or push-pull when it has to find the last few sites. For push, the doubling at the beginning
// takes about log₂ n rounds, and dividing n by e until one site is left takes ln n. The two phases together take **log₂ n + ln n rounds**,
// plus a small constant, as Boris Pittel proved in 1987. For 1,000 sites, that is 10 + 7, and we measure about one more.

// %% [markdown]
// ### Rumour mongering: when should a site stop?
//
// Anti-entropy compares whole databases, forever, so a large system cannot afford to run it often. Sending only the recent updates, or
// *hot rumours*, is cheap enough to do in every round. But when is a rumour no longer hot? No site can see how far it has spread.
//
// People have the same problem, and stop telling a story when their listeners keep saying that they know it. So for each update, a site
// is in one of three states:
//
// - **susceptible**: it has not heard the update;
// - **infective**: it has the update, and pushes it to one random site per round;
// - **removed**: it has the update, but has stopped spreading it, because *k* calls in a row reached sites that knew it already.
//
// In `Monger`, the receiver's `Feedback` tells the caller whether the update was news, and `wasted` counts the calls for which it was not.
// A site that hears the update becomes infective at its next round. So does n0, which starts the rumour.

// %%
class Monger extends Node<Object> {
    enum State { SUSCEPTIBLE, INFECTIVE, REMOVED }
    record Round() {}
    record Update() {}
    record Feedback(boolean wasNews) {}

    final int k;
    State state = State.SUSCEPTIBLE;
    boolean heard = id().index() == 0;         // takes effect in the next round
    int wasted, calls;

    Monger(int k) { this.k = k; }

    @Override protected void start() { after(seconds(1), new Round()); }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Round() -> {
                if (state == State.SUSCEPTIBLE && heard) state = State.INFECTIVE;
                if (state == State.INFECTIVE) {
                    send(anyPeer(), new Update());
                    calls++;
                }
                if (state != State.REMOVED) after(seconds(1), new Round());
            }
            case Update() -> {
                heard = true;
                send(from, new Feedback(state == State.SUSCEPTIBLE));
            }
            case Feedback(boolean wasNews) -> {
                wasted = wasNews ? 0 : wasted + 1;
                if (wasted >= k) state = State.REMOVED;    // RULE 2: lose interest
            }
            default -> {}
        }
    }
}

// %%
var few = cluster(6, () -> new Monger(1)).seed(4)
        .latency(constant(ms(200))).run(seconds(8));
few.timeline("state").title("The rumour has reached "
        + few.nodes().stream().filter(site -> site.heard).count()
        + " of " + few.nodes().size() + " sites")

// %% [markdown]
// Each lane is a site. Once none is infective, the epidemic is over, and a site that is still susceptible will never hear the update.
// *Try it:* other seeds, and k = 2. Without rule 2, every site hears the update, but the calls never end.
//
// Three numbers describe a rumour. The **residue** s is the fraction of sites that never hear it. The **traffic** m is the number of
// updates sent, per site. The **delay** is the time until the last site that does hear it has heard it.
//
// #### What a smaller residue costs
//
// Calls go to random sites, so some sites are told many times and others never. Altogether, n · m updates are sent. As in section 3, a
// given site escapes n of them with probability 1/e. To remain susceptible, it must do that m times over. So
//
// > **s ≈ e<sup>−m</sup>**
//
// Each additional update per site divides the residue by e, but no amount of traffic makes it certain to be zero.

// %%
RumourCost measure(int n, int k) {
    var sites = cluster(n, () -> new Monger(k));
    return meanOfSixRuns(sites, site -> site.heard, site -> site.calls);
}
var byK = Stream.of(1, 2, 3, 4, 5).map(k -> measure(1_000, k)).toList();
residueChart(byK)

// %% [markdown]
// From left to right, k rises from 1 to 5. With k = 1, a rumour costs 1.7 updates per site, plus their replies, and misses 18% of the
// sites. With k = 5, it costs 6.7 and misses fewer than 0.2%. The delay is about 17 rounds for every k, so a larger k buys coverage and
// not speed. There are also [other rules for stopping](#Other-ways-to-stop-a-rumour).
//
// #### Anti-entropy as the backstop
//
// To get both low cost and the guarantee, **spread updates as rumours, and run anti-entropy now and then to reach the residue**. Here
// each site also pulls from a random partner every 20 rounds. The partner answers even if it has lost interest.

// %%
class Repairing extends Monger {
    record AntiEntropy() {}
    record Compare() {}
    record Repair() {}

    final int every;                           // rounds between two comparisons

    Repairing(int k, int every) { super(k); this.every = every; }

    @Override protected void start() {
        super.start();
        after(seconds(every), new AntiEntropy());
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case AntiEntropy() -> {
                send(anyPeer(), new Compare());
                after(seconds(every), new AntiEntropy());
            }
            case Compare() -> { if (heard) send(from, new Repair()); }
            case Repair() -> { heard = true; state = State.REMOVED; }
            default -> super.receive(from, msg);
        }
    }
}

// %%
Run<Monger> thousandOf(Supplier<Monger> site) {
    return cluster(1_000, site).withoutFields()
        .probe("lack", seconds(1), all -> all.stream().filter(s -> !s.heard).count())
        .run(seconds(90));
}
var rumourOnly = thousandOf(() -> new Monger(1));
var withRepair = thousandOf(() -> new Repairing(1, 20));   // k, then every
backstop(rumourOnly, withRepair)

// %% [markdown]
// The rumour alone leaves about a sixth of the sites behind. Each time the sites pull, that fraction is roughly squared, as in section 3,
// so three pulls are enough here. A site that gets an update in this way could also make it a hot rumour again. Unlike mailing it to every
// site, that is cheap: if most sites know the update already, the rumour dies out after a few calls.

// %% [markdown]
// ### Gossip, one store, or consensus?
//
// Come back to this comparison after [lesson 45](../4-consensus/45-raft-log.ipynb). It uses Raft, a consensus algorithm in which a
// majority of servers agree on one log of writes.
//
// *When is a gossip-based solution better than a centralized database or a distributed consensus algorithm?* We give all three the same
// job: n nodes must keep up with a configuration value.
//
// - **Gossip:** each node is a `Site`.
// - **One store:** each node asks a central server once a second.
// - **Consensus:** the same, but the store consists of five Raft servers, whose leader answers the reads.
//
// **Load and freshness.** A store handles a request and a response per node, so 2n messages a second. Our Raft does not spread that load,
// because all reads go to its leader. If stale reads are acceptable, its five servers can share them, but the load still grows with n.
//
// A gossiping site makes one call and receives about one, whatever n is. In return, news takes about log n rounds to reach it, whereas a
// node that polls the store gets it after half a second on average.

// %%
Price gossipPrice(int n) {                     // the value changes at 5 s
    var sites = cluster(n, Site::new)
            .client("admin", c -> writeAt(c, seconds(5), 0, "new"));
    return price(sites, n, node -> node instanceof Site s && s.value.equals("new"));
}
for (int n : List.of(10, 1_000)) System.out.println(priceList(n, gossipPrice(n)));

// %% [markdown]
// A store could also notify its readers instead of being polled, but it would then have to keep track of all of them. And we count
// messages, not bytes: with many keys, each gossip call is larger.
//
// **Availability.** Let each machine be down 20% of the time, independently of the others. One store is then up 80% of the time. Raft
// needs three of its five servers, which it has 94% of the time. In a partition, either store serves at most one side. A gossiping site
// needs no other machine to read or write, so it serves as long as it runs.
//
// **Agreement.** In section 6, gossip acknowledged two conflicting writes and lost one. With Raft, a client on a side without a majority
// would have got no acknowledgement. So choose consensus for locks, leader election and payments. Keep its group of servers small,
// because every write involves a majority of them.

// %% [markdown]
// ### Comparing large databases cheaply
//
// Two copies are nearly always nearly equal, yet even a digest lists every key. The paper suggests three ways to send less:
//
// 1. **Checksums.** Each site maintains a *hash* of its database, a short number that almost certainly changes if any item does. If the
//    hashes are equal, the call is over. But in a busy system some update is always on its way, so they rarely are.
// 2. **A list of recent updates.** The sites first exchange all updates younger than some age, and only then compare checksums. The age
//    must exceed the time that an update needs to spread, or the checksums will still differ.
// 3. **Peel back.** The sites exchange updates from the newest to the oldest, and stop as soon as their checksums agree. No age has to be
//    chosen, but each site needs an index by timestamp.
//
// Later systems, such as Dynamo and Cassandra, use a **Merkle tree** of hashes. Ours splits the keys into 16 parts, and each part into 16
// more. Each smallest part has a hash of its items, and each larger part has a hash of the 16 hashes below it. So a changed item changes
// just the hashes on its path to the top.
//
// The sites compare the top hash, and descend only into parts whose hashes differ. To find one changed item among 1,000, they send
// 1 + 16 + 16 hashes, and then a digest of about four keys.

// %%
costChart(1, 10, 100, 1_000)                   // items that differ

// %% [markdown]
// The tree's cost follows the size of the *difference*, and the others' follows the size of the database. If everything differs, the
// hashes are wasted and the tree costs most. The digest saves little here, because our values are tiny.
//
// ### Whom to call
//
// #### Two clusters that never meet
//
// We assumed that every site knows all the others. In practice, that list is itself spread by gossip. Here A and B are told about each
// other, and so are C and D. Once a second, each node sends the names that it knows to one of them.

// %%
class Newcomer extends Node<Object> {
    final String name = id().name();
    final TreeSet<NodeId> known = new TreeSet<>();

    Newcomer(String contacts) {                // one letter for each node
        known.add(members().get(contacts.charAt(id().index()) - 'A'));
    }
    @Override protected void start() { after(seconds(1), "next round"); }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof List<?> names) {
            for (Object name : names) known.add((NodeId) name);
            known.add(from);
            known.remove(id());
        } else {
            send(random().pick(List.copyOf(known)), List.copyOf(known));
            after(seconds(1), "next round");
        }
    }
}
List<String> meet(String contacts) {
    var run = cluster(contacts.length(), () -> new Newcomer(contacts))
            .names("A", "B", "C", "D").run(seconds(60));
    return run.nodes().stream().map(n -> n.name + " knows " + n.known).toList();
}
meet("BADC")                                   // the contacts of A, B, C and D

// %% [markdown]
// No message was lost and no error was reported, yet neither pair will ever hear of the other. Step 3 of our argument fails: the chance of
// a call between them is zero. The remedy is to start every node with the names of the same two or three *seed nodes*.
//
// #### Prefer nearby partners
//
// Choosing uniformly ignores the network. Put 40 sites in Europe and 360 in America, with one cable between them. Nine in ten European
// calls cross it, and one in ten American calls: 36 + 36 = 72 calls per round, although one would be enough to carry an update across.
//
// So Xerox used a **spatial distribution**: the further away a site is, the less likely it is to be called. Calling only neighbours would
// go too far, because news would creep along one hop per round. For sites on a line, the paper recommends a probability proportional
// to 1/d² at distance d. The rare long calls still start new outbreaks far away, while most traffic stays local.
//
// In the paper's simulation of Xerox's network, this idea cut the calls over a transatlantic link from 76 per round to 2.4, and the
// average link's traffic by a factor of four. The delay rose only from 8 rounds to 13. Rumours suffer more than anti-entropy, because
// they can die out in one neighbourhood before any site has made a long call.
//
// ### Gossip does more than copy data
//
// **Detecting failures.** Each node keeps raising its own *heartbeat counter*, and gossips the highest counter that it has seen for every
// node. If a node's counter has not risen for much longer than gossip takes to spread, the others suspect that it has crashed. News of it
// can come by any route, so one broken link causes no false alarm. Lesson 31 develops failure detection.
//
// **Computing an aggregate.** To find the highest load in the cluster, gossip it and keep the maximum. An average is harder, because a
// number that arrives twice would count twice. **Push-sum** therefore *moves* values instead of copying them. Each node has a sum, at first
// its measurement, and a weight, at first 1. In every round it keeps half of both and sends the other half to a random node:
//
// @source algo/gossip/PushSum.java receive
//
// A node's estimate is its sum divided by its weight. Let A start with (10, 1) and B with (2, 1), and let each send to the other. Both
// then hold (5 + 1, ½ + ½), and estimate 6. In general, the total sum and the total weight never change, while mixing brings the ratios
// together. The only ratio that all nodes can share is total sum ÷ total weight, which is the average.

// %%
int measuring = 200;                           // node i measures the number i
double mean = IntStream.range(0, measuring).average().getAsDouble();
double[] off = cluster(measuring, () -> new PushSum(id -> id.index()))
        .probe("error", seconds(1), all -> all.stream()
                .mapToDouble(n -> Math.abs(n.estimate() - mean)).max().getAsDouble())
        .run(seconds(40)).series("error").values();
chart("Push-sum: the error of the worst estimate").x("round").y("error").logY()
        .line("worst node", steps(off), off)

// %% [markdown]
// On this logarithmic axis, a roughly straight line means that the error shrinks by a steady factor per round.
//
// The same program can count the nodes: start every sum at 1, and give one node the weight 1 and all others 0. Below is the first round
// of such a count. Click a message to lose it.

// %%
List<String> counts(Run<PushSum> run) {
    return run.nodes().stream().map(n -> "%.1f".formatted(n.estimate())).toList();
}
var trio = cluster(3, PushSum::count).latency(constant(ms(300))).run(ms(20_500));
trio.touch().hide("Round").between(ms(0), ms(1_500))
        .label("Half", "sum {sum}, weight {weight}")
        .measure("final estimates", run -> counts(run))
        .title("The nodes count themselves. Does one lost message matter?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// It does: a lost message takes its sum and weight with it. Without n0's first message, the totals are 2.5 and 0.5, and all three nodes
// agree that there are five.
// </details>
//
// ### Refinements from the paper
//
// #### Other ways to stop a rumour
//
// `Monger` pushes, gets feedback, and counts its wasted calls. Each choice has an alternative (s is the residue, m the traffic):
//
// - **A coin instead of a counter:** stop with probability 1/k after each wasted call. Each of the n(1 − s) informed sites then costs one
//   useful call and, on average, k wasted ones. So m = (k + 1)(1 − s), and s = e<sup>−(k + 1)(1 − s)</sup>. The solution is 20% for k = 1
//   and 6% for k = 2.
// - **Blind instead of feedback:** count every call as wasted. That saves the replies, but a site may give up while the rumour is still
//   new. With k = 1 it is passed along a single chain, and dies at the first site that knows it.
// - **Pull instead of push:** every site asks a random partner for hot rumours. The last susceptible sites then look for the update
//   themselves, so the residue falls far below e<sup>−m</sup>. But sites keep asking when there is no news, whereas push falls silent.
//   Pull therefore suits a database with frequent updates.
//
// #### Dormant death certificates
//
// Before you read the paper's way to save space, try this optional puzzle about a simpler one: wait until every site has the certificate.

// %% tags=["recorded"]
// Level: Tidying up
distsys.levels.Levels.named("tidying-up")

// %% [markdown]
// The paper takes another approach.
// After the usual time, most sites discard a death certificate, but a few randomly chosen ones keep it for much longer without spreading
// it. If the old value ever reaches one of them, this **dormant** certificate wakes up and spreads again. If only 4 of 400 sites keep it,
// a hundred days of dormancy take as much storage as one day at every site.
//
// A woken certificate needs a fresh date, or the other sites would discard it immediately. Yet raising its timestamp would also cancel a
// legitimate write made after the deletion. So it carries two: the original timestamp decides which values it cancels, and an
// **activation timestamp** decides when it expires.

// %% [markdown]
// ### Eight questions
//
// 1. With push, 1,000 nodes need 18 rounds. About how many do a million nodes need?
// 2. Once most nodes know a rumour, why is pull faster than push?
// 3. A node loses interest after one wasted call. What fraction of the nodes never hears the news? What does it cost to make that fraction
//    ten times smaller?
// 4. Two copies have a million items, and ten differ. Would you compare them by sending everything, a digest, or a Merkle tree's hashes?
// 5. A message that is lost in section 1 is never sent again. Why not, and why does it not matter?
// 6. A, B, C and D are started as in "Whom to call", but D is told about A instead of C.
//    How many clusters are there after a minute?
// 7. A node deletes a key by removing it. What does it receive from the next node it calls?
// 8. Would you use gossip, one store or consensus to decide which node may write to a disk?
//
// <details><summary>Short answers</summary>
//
// 1. About 35: log₂ n + ln n is 33.7, and the measured time is about one round more, as with 1,000 nodes.
// 2. The nodes that lack the news ask, and nearly every node can answer; a push reaches them only by chance.
// 3. 18%. By the formula e<sup>−m</sup>, it costs ln 10 = 2.3 more messages per node: 4 instead of 1.7.
// 4. The Merkle tree, because only the parts that differ are examined.
// 5. No node knows that it was lost; the next call from any informed node does the same job.
// 6. One: through the link between D and A, every node learns about every other. Try `meet("BADA")`.
// 7. The old value, which it accepts as if it were new.
// 8. Consensus: with gossip, two nodes may both believe that they are allowed to write.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | gossip | a way to spread what nodes know: again and again, each exchanges it with another node, chosen at random |
// | push, pull | telling another node what you know; asking it what it knows |
// | residue | the share of nodes that never hear a rumour |
// | Merkle tree | a tree of hashes over data, each computed from those below it, with which two copies find where they differ |
// | death certificate | an item that says that a key was deleted, and is newer than the value it had |
// | push-sum | gossip by which all nodes learn an average or a sum: each keeps giving away half of its sum and half of its weight |
// | anti-entropy | two nodes regularly compare what they have, and each sends what the other lacks |
// | digest | a summary of what a node has |
// | eventual consistency | once updates stop, all replicas eventually return the same, up-to-date value; there is no limit on how long that takes |
//
// ### Further
//
// - D. Kempe, A. Dobra, J. Gehrke, *Gossip-Based Computation of Aggregate Information*, FOCS 2003. This paper introduces push-sum and
//   explains how fast its error shrinks.
// - Try other stopping rules with the library's `Rumour`. With `new Rumour().until(Rumour.Interest.BLIND_COIN, 3)`, a node needs no replies
//   to its calls. What does a node gain by using the replies?
// - How long can a node safely stay offline if death certificates are discarded after a week? Add the dormant certificates of the paper's
//   section 2 to `Expiring`.

// %% tags=["check"]
{
    java.util.function.BiFunction<distsys.see.interactive.States, List<String>, String> press = (states, buttons) -> {
        int state = states.start();
        for (String button : buttons) {
            state = states.controls(state).stream().filter(c -> c.name().equals(button)).findFirst().orElseThrow().targets().getFirst();
        }
        return states.caption(state).text();
    };
    var two = writeAndMerge(Site::new, Site::merge, site -> site.version).states();
    assert two.description(two.start()).matches("Ann.*will win.*Bob.*will lose.*") : two.description(two.start());
    String merge = "reconnect and merge";
    assert press.apply(two, List.of(merge)).startsWith("✓ Both hold tea") : press.apply(two, List.of(merge));
    String clash = press.apply(two, List.of(merge, "cut the link", "Bob writes coffee", "Ann writes tea", merge));
    assert clash.contains("tea is lost") && clash.contains("n1 wins the tie") : clash;
    assert press.apply(two, List.of("Ann writes tea", "Bob writes coffee", merge)).contains("coffee is lost") : "the higher number";
}

// %% tags=["check"]
{
    double[] alone = rumourOnly.series("lack").values(), backed = withRepair.series("lack").values();
    Run<?> deleted = deletion(10), torn = writesApart(Site::new, Site.Write::new);
    assert outbreak().nodes().stream().allMatch(Rumour::knows) : "the opening picture";
    assert showDeletion(deleted).text().contains("is back") && !showDeletion(deletion(18)).text().contains("is back") : "resurrection";
    assert showConflict(torn).text().contains("is overwritten") && !showWrites(twoWrites()).text().contains("wipes out") : "callouts";
    assert torn.spans("value").stream().anyMatch(s -> s.is("tea")) && finalValues(torn).equals(List.of("coffee")) : "Ann is later";
    assert ((Site) torn.node(0)).version.equals(new Item.Version(1, NodeId.of(3))) : "a tie, which n3 wins";
    for (int n : List.of(10, 100, 1_000)) assert Math.abs(rounds(Exchange.PUSH, 10 * n) - rounds(Exchange.PUSH, n) - 6) < 1 : n;
    assert Math.round(100 * Math.pow(0.999, 1_000)) == 37 : "all calls miss";
    var lossy = badDay(Gossiping::new);
    assert lossy.nodes().stream().filter(n -> n != null && n.knows).count() == 900 : "gossip reaches all that run";
    assert Math.abs(badDay(Mailing::new).nodes().stream().filter(n -> n != null && n.knows).count() - 600) < 40 : "mail misses a third";
    assert finalValues(twoWrites()).equals(List.of("tea")) : "the newer wins";
    assert finalValues(deletion(5)).equals(List.of("tea")) : "removing is not enough";
    assert torn.trace().ofKind(Kind.SEND).stream().filter(e -> e.to().index() >= 4).count() == 2 : "two acknowledgements";
    assert finalValues(normal).equals(List.of("tea")) && normal.sent("Reply") > 0 : finalValues(normal);
    double thousand = rounds(Exchange.PUSH, 1_000), tenThousand = rounds(Exchange.PUSH, 10_000);
    assert Math.abs(thousand - 18) < 1 && Math.abs(tenThousand - 24) < 1 : thousand + " and " + tenThousand;
    assert rounds(Exchange.PUSH_PULL, 1_000) < rounds(Exchange.PULL, 1_000) && rounds(Exchange.PULL, 1_000) < thousand : "push is slowest";
    assert pushAndPull.text().contains("pull has 0.") && !pushAndPull.text().contains("push has 0 ") : pushAndPull;
    double p = 0.1;
    for (double left : new double[] {41, 16, 6, 2, 0.8}) { p *= Math.exp(p - 1); assert Math.abs(1_000 * p - left) < 0.5 : p; }

    assert few.nodes().stream().noneMatch(s -> s.state == Monger.State.INFECTIVE) && few.nodes().stream().anyMatch(s -> !s.heard) : "few";
    double[][] table1 = {{18, 1.7}, {3.7, 3.3}, {1.1, 4.5}, {0.36, 5.6}, {0.12, 6.7}};
    for (int i = 0; i < 5; i++) {
        RumourCost ours = byK.get(i);
        assert Math.abs(ours.residue() - table1[i][0]) < 0.15 * table1[i][0] + 0.1 && Math.abs(ours.traffic() - table1[i][1]) < 0.12
                && Math.abs(ours.delay() - 17) < 1.6 : byK;
    }
    for (int k = 1; k <= 2; k++) {
        double s = 0;
        for (int i = 0; i < 50; i++) s = Math.exp(-(k + 1) * (1 - s));
        assert Math.round(100 * s) == (k == 1 ? 20 : 6) : s;
    }
    var pulled = cluster(1_000, () -> new Rumour(Exchange.PULL).until(Rumour.Interest.COUNTER, 2)).withoutFields().run(seconds(25)).nodes();
    assert Rumour.residue(pulled) < Math.exp(-Rumour.traffic(pulled)) / 5 : Rumour.residue(pulled);
    var chain = cluster(300, () -> new Rumour().until(Rumour.Interest.BLIND_COIN, 1)).withoutFields().run(seconds(60)).nodes();
    assert Rumour.residue(chain) > 0.8 : Rumour.residue(chain);
    assert Math.abs(alone[89] - 167) < 30 && backed[65] == 0 : alone[89] + " and " + Arrays.toString(backed);

    assert finalValues(deleted).equals(List.of("tea")) && finalValues(deletion(18)).equals(List.of("none")) : finalValues(deleted);
    assert deleted.spans("value").stream().filter(s -> s.get("value").contains("deleted"))
            .map(Span::node).distinct().count() == 3 : "spread";
    Price gossip = gossipPrice(1_000), store = storePrice(1, 1_000), raft = storePrice(5, 1_000);
    assert gossip.stale() > 3 && gossip.load() < 5 : gossip;
    assert store.stale() < 0.6 && raft.stale() < 0.6 && store.load() > 1_900 && raft.load() > 1_900 : store + " and " + raft;
    assert Math.round(100 * (Math.pow(0.8, 5) + 5 * Math.pow(0.8, 4) * 0.2 + 10 * Math.pow(0.8, 3) * 0.04)) == 94 : "three of five";

    assert kilobytes(Reconciliation.MERKLE, 1) < 2 && kilobytes(Reconciliation.DIGEST, 1) > 30 : "one difference";
    assert kilobytes(Reconciliation.MERKLE, 1_000) > kilobytes(Reconciliation.DIGEST, 1_000)
            && kilobytes(Reconciliation.DIGEST, 1_000) > kilobytes(Reconciliation.WHOLE, 1_000) : "all differ";
    assert meet("BADC").toString().equals("[A knows [B], B knows [A], C knows [D], D knows [C]]") : meet("BADC");
    assert meet("BADA").stream().allMatch(line -> line.split(",").length == 3) : meet("BADA");
    assert off[39] < off[19] / 50 && off[19] < off[0] / 50 : Arrays.toString(off);
    long first = trio.trace().ofKind(Kind.SEND).stream().filter(e -> e.node().index() == 0).findFirst().get().seq();
    assert counts(trio).equals(List.of("3.0", "3.0", "3.0"))
            && counts(trio.losing(first)).equals(List.of("5.0", "5.0", "5.0")) : counts(trio);
}

// %% tags=["check"] without="RULE 2"
{
    var endless = cluster(50, () -> new Monger(1)).run(seconds(30)).nodes();
    assert endless.stream().allMatch(s -> s.state == Monger.State.INFECTIVE) : "all hear it, and none stops";
}

// %% tags=["check"] without="RULE 1"
{
    assert finalValues(twoWrites()).equals(List.of("none")) : finalValues(twoWrites());
    assert showWrites(twoWrites()).text().contains("wipes out") : "the callout";
}
