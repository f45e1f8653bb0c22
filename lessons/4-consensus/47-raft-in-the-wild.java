// %% [markdown] tags=["edition:6"]
// # 47 · Raft in the wild
//
// **Raft needs a majority for every step. What does that buy a real service, and what does it cost?**
//
// A shop keeps the address of its database under the key `db`, in a small store that runs Raft. When Ann moves the database from the
// machine `old` to the machine `new`, she updates the key. Every web server looks it up before it can take an order.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.PlacementGroups.*;
import static distsys.figures.RealRaftFigures.*;
import distsys.algo.placement.*;
import distsys.algo.raft.*;
import distsys.run.Fault;
import distsys.wild.*;

lesson("47-raft-in-the-wild")

// %% jupyter={"source_hidden": true}
// Drawing: the shop's programs depend on a small store
everyoneAsksTheStore()

// %% [markdown]
// If the store is down, the web servers cannot start. If it gives two answers, they save their orders in different databases. You run the
// store, and must decide how many servers it needs, where to put them, and which of them may answer. All three decisions turn on the
// majority, which we will call a *quorum*, as in lesson 14.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 30–60 min · optional: the readings 80 min |
// | **Needs** | [45](45-raft-log.ipynb): committed entries |
// | **Goals** | explain why Consul and etcd use consensus; work out how long a write takes; decide where to put five servers; choose a read mode |
// | **Assumptions** | *network:* may lose and delay messages, and links may break · *nodes:* may crash · *timing:* no bound on delays, except for leader leases |

// %% [markdown]
// ## 1 · What a quorum buys
//
// Few programmers implement Raft. Most use it through **etcd** or **Consul**, two key-value stores for the small facts on which a whole
// data centre must agree. Kubernetes records in etcd which machine should run each program. Applications ask Consul where a service runs,
// or who holds a lock. Everything else depends on such a store, so it must survive a crash. And it must not give two answers, or a lock
// would have two owners.
//
// A single server cannot survive a crash. A pair in which each takes over when the other falls silent gives two answers as soon as the
// cable between them breaks. Consensus meets both demands: any quorum can carry on, and since any two quorums overlap, the next one knows
// what the last one decided. No human has to choose the right copy, so a leader's crash costs only an election.
//
// How many servers does the shop need? Three tolerate one failure, and so do four, whose quorum is three. But servers also go down on
// purpose, for upgrades. With **five, one can be down for its upgrade when another crashes**. More servers would add no storage, since each
// holds all the data, and would give the leader more copies to send. So we take five.
//
// ## 2 · What a write costs
//
// The price is that every write waits for a quorum. How long is that? Suppose that the five servers are in five cities, A to E. These are
// the round-trip times in ms (if you change one, change it in both directions):

// %%
int[][] trips = {{  0,  30,  75, 100, 150},         // from A
                 { 30,   0,  60,  90, 140},         // from B
                 { 75,  60,   0,  70, 160},         // from C
                 {100,  90,  70,   0, 110},         // from D
                 {150, 140, 160, 110,   0}};        // from E

// %%
var slowest = "The leader is in A. How long does a write from a client in A take?";
predict(slowest, "", "30", "75", "89, the mean", "150")

// %%
// waitFor times a request, here from a client in A to the server in A.
var update = new Raft.Put("db", "new");
reveal(slowest, "%.0f".formatted(waitFor(trips, update, Server::new, 'A', 'A')))

// %% [markdown]
// The leader in A counts itself and needs two more servers. B's reply arrives after 30 ms and C's after 75 ms, so it does not wait for D
// and E.
//
// <!-- end of reveal -->
//
// **A leader waits for its fastest quorum**, not for the slowest server. So a distant server does no harm until a nearer one fails: without
// C, the leader must wait 100 ms for D. (Our model leaves out the time that disks take, and any delay within a city.)

// %% [markdown]
// ### Your turn: place the servers
//
// You will write a planner for the shop, in two stages. Cities are numbered from 0 to `sites.count() - 1`. `sites.roundTrip(a, b)` is the
// round-trip time between two of them in ms, and 0 from a city to itself. The check uses five to seven cities, and three to five servers.
//
// **Stage 1: the fastest quorum.** Write `commit`. The servers are in the city `leader` and in the cities `followers`. How long after the
// leader has received a write does it know that the write is committed?

// %%
class MyPlacement implements Placement {
    public int commit(Sites sites, int leader, List<Integer> followers) {
        // BEGIN SOLUTION
        List<Integer> trips = followers.stream().map(f -> sites.roundTrip(leader, f)).sorted().toList();
        int majority = (followers.size() + 1) / 2 + 1;
        return trips.get(majority - 2);                    // the leader is one of the majority, and the list begins at 0
        // END SOLUTION
    }

    public Plan place(Sites sites, int servers) {
        // BEGIN SOLUTION
        Plan best = null;
        long least = Long.MAX_VALUE;
        for (int place = 0; place < sites.count(); place++) {
            int leader = place;
            List<Integer> nearest = IntStream.range(0, sites.count()).filter(p -> p != leader).boxed()
                    .sorted(Comparator.comparing(p -> sites.roundTrip(leader, p))).limit(servers - 1).toList();
            int commit = commit(sites, leader, nearest);
            long wait = IntStream.range(0, sites.count())
                    .mapToLong(c -> (long) sites.writes(c) * (sites.roundTrip(c, leader) + commit)).sum();
            if (wait < least) {
                least = wait;
                best = new Plan(leader, nearest);
            }
        }
        return best;
        // END SOLUTION
    }
}

// %%
grade("47-placement", MyPlacement.class)

// %% [markdown]
// ## 3 · Where should the servers go?
//
// Five servers in one rack would make a very fast quorum, and would all fail with the rack's power supply. A **failure domain** is whatever
// a single fault can take out: a rack, a data centre, a city. The shop wants to survive the loss of a whole city, but would rather not rent
// space in five.

// %%
var fewest = "Five servers must keep working if any one city is lost. "
        + "How many cities do they need?";
predict(fewest, "", "2", "3", "4", "5")

// %% [markdown]
// Here you play both the fault and the leader. Writes go on as long as some quorum has no lost server in it. Try this for each placement:
//
// 1. Lose nothing, and find the fastest quorum.
// 2. Take out each city in turn, and find a quorum among the servers that are left.

// %%
loseAndCommit(trips, "A A B B C", "A A A B B")   // two placements; try your own

// %% [markdown]
// To survive the loss of any one domain, the others must hold a quorum. So no domain may hold a quorum by itself, and **every write has to
// wait for another domain**. `A A A B B` can commit within city A, and is fast for the very reason that it is fragile.

// %%
// The most even placements in two, three, four and five cities
var cities = Stream.of("A A A B B", "A A B B C", "A A B C D", "A B C D E")
        .takeWhile(placement -> !survivesAnyCity(trips, placement)).count() + 2;
reveal(fewest, "" + cities)

// %% [markdown]
// Two cities are never enough, because one of them has at least three of the five servers. With 2 + 2 + 1, any city's loss leaves a quorum.
//
// <!-- end of reveal -->
//
// So some waiting is unavoidable, but we can still choose where the leader is. A client pays its own round trip to the leader, on top of
// the leader's wait for a quorum. Go back to one server in each of the five cities, and suppose that half of the shop's writes come from A,
// and half from E:
//
// | leader in | its quorum takes | a write from A | a write from E | mean |
// |---|---|---|---|---|
// | A | 75 ms | 0 + 75 | 150 + 75 | 150 ms |
// | B | 60 ms | 30 + 60 | 140 + 60 | **145 ms** |
// | E | 140 ms | 150 + 140 | 0 + 140 | 215 ms |
//
// The best place is B, where no writes come from at all.

// %% [markdown]
// ### Stage 2: the best plan
//
// Write `place`. Choose a different city for each of the `servers`, and return `new Plan(leader, followers)`. A write waits for its round
// trip to the leader, plus the time for `commit`. Make that wait as short as possible, averaged over all writes. `sites.writes(a)` is the
// number of writes per second from city `a`, which may be in the millions, so calculate with `long`. There may be several best plans.

// %%
grade("47-placement", MyPlacement.class)

// %% [markdown]
// ## 4 · What a read costs
//
// An address changes once a month, but is looked up all day. Must a read pay for a quorum too? Let's try without, on just three servers.
// Ann moves the database. Once her write is acknowledged, Bob starts a web server, and asks for the address. The server that he asks
// answers from its own copy.

// %% jupyter={"source_hidden": true}
// Drawing: Bob asks a leader that has been replaced
bobReadsTheOldAddress()

// %% [markdown]
// A server's bar is amber while its copy says `old`, and green once it says `new`. A partition has cut off the leader, n0, so the others
// elect n2, which commits Ann's write. But n0 has heard none of this, and sends Bob to a database that the shop has abandoned.
//
// This is a *stale read*, as in lesson 14: it misses a write that was acknowledged before the read began. No rule of Raft was broken,
// because those rules protect the log, and the read never entered it. A follower would be no safer to ask, since even a healthy one lags.
//
// We could put each read in the log, but then every lookup would be written to every disk. It is enough to ask a quorum, without storing
// anything. This way of reading is known as **ReadIndex**:
//
// 1. *After* the read has arrived, the leader starts a numbered **round**, in which it asks the others to confirm its term. Earlier replies
//    will not do, because there may have been an election since they were sent.
// 2. It waits until a quorum, counting itself, has confirmed that round. A successor would have been elected by a quorum too, and a
//    server in both would refuse. So n0 never answers, and Bob must try another server.
// 3. A new leader may not know which of its entries are committed, so it also waits until it has committed one of its own term
//    ([lesson 45](45-raft-log.ipynb)). Then it answers from its own copy.
//
// The result is a **linearizable read**: it seems to take effect at one moment between its request and its reply, so it is never stale.
// You can [build it one failure at a time](#Building-a-safe-read) below. Here is its price, with the leader in city A and Bob in E:

// %%
double[] costs = readTimes(trips, 'E');          // Bob is in E
chart("How long Bob waits for the address").x("who answers").y("time (ms)")
    .bars("read", new String[] {"local server", "leader", "confirmed leader"}, costs)

// %% [markdown]
// The local server answers immediately. The leader is a 150 ms round trip away, and its quorum adds 75 ms, just as for a write. No choice
// suits every read, so real stores let the client choose:
//
// | who answers | Consul's mode | in etcd | can it be stale? | without a quorum |
// |---|---|---|---|---|
// | the local server | `stale` | on request | yes, without limit | answers |
// | the leader, which steps down if it hears from no quorum for a while | `default` | not offered | briefly, when the leader is replaced | soon stops answering |
// | a confirmed leader | `consistent` | the default | no | does not answer |
//
// Choose by what a stale answer would cost. Bob's orders need `consistent`, and so does *who holds the lock?* An outdated address for one
// of many web servers usually means one failed connection, which is better than no address at all. That is why Consul's DNS interface,
// which looks up services by name, uses `stale` reads by default.
//
// A fourth way, the [leader lease](#Reads-that-bet-on-timing), saves the round by relying on clocks.

// %% [markdown]
// ### Your turn (optional): share rounds safely
//
// A round for every read is a lot of messages, so a busy leader lets reads share one. But a read must not join a round that is already
// running, whose confirmations may be older than the read. This exercise takes about ten minutes.
//
// `MyReads` is just the reading part of a leader of three servers, which has already committed an entry of its own term. Its copy always
// says `old`, which becomes stale if another leader takes over and commits Ann's write.
// Write `read` and `confirmed` so that:
//
// - no read is stale, however late a confirmation arrives;
// - at most one round is running at a time;
// - while the others keep confirming, every read gets one answer, within two rounds. No message is lost.

// %%
class MyReads extends Node<Raft.Msg> {
    final List<NodeId> thisRound = new ArrayList<>(), nextRound = new ArrayList<>();
    boolean running;                             // is a round waiting for its quorum?
    int round;

    void read(NodeId client) {                   // a read has arrived
        // BEGIN SOLUTION
        if (running) {
            // This round's confirmations may have been sent before the read began.
            nextRound.add(client);
        } else {
            thisRound.add(client);
            startRound();
        }
        // END SOLUTION
    }
    void confirmed() {                           // a quorum has confirmed the round
        // BEGIN SOLUTION
        for (NodeId client : thisRound) answer(client);
        thisRound.clear();
        // One new round serves all the reads that arrived in the meantime.
        thisRound.addAll(nextRound);
        nextRound.clear();
        if (!thisRound.isEmpty()) startRound();
        // END SOLUTION
    }

    // The rest is complete.
    void startRound() {
        running = true;
        broadcast(new Raft.ConfirmLeader(1, ++round));
    }
    void answer(NodeId client) { send(client, new Raft.Value("old")); }

    @Override protected void receive(NodeId from, Raft.Msg msg) {
        if (msg instanceof Raft.Get) read(from);
        if (running && msg.equals(new Raft.LeaderConfirmed(1, round))) {
            running = false;                     // with our own, that is two of three
            confirmed();
        }
    }
}

// %% tags=["optional"]
grade("47-reads", MyReads.class)

// %% [markdown]
// ## What to remember
//
// 1. **A quorum buys one answer, despite failures.** Five servers carry on without any two, and no human has to step in.
// 2. **It costs a round trip to the fastest quorum,** and there is no answer without one.
// 3. **Surviving the loss of any one site takes at least three sites.** None may hold a quorum, so every write pays for distance.
// 4. **A safe read pays the same price.** The leader asks a quorum after the read arrives. Cheaper reads bet on timing, or may be stale.
//
// Test yourself:
//
// 1. Any server may answer reads from its own copy. A client reads a new value, and then an older one. How is that possible?
// 2. A quorum's replies to a heartbeat reached the leader 1 ms before a read. May it answer without asking a quorum again?
// 3. A leader's round trips to its four followers take 10, 20, 200 and 200 ms. How long does it wait for a quorum while the nearest
//    follower is down?
// 4. Six Raft servers are split evenly between two data centres. Do they survive the loss of one?
//
// <details><summary>Answers</summary>
//
// 1. The second read went to another server, which was further behind.
// 2. Not without an assumption about timing. The replies may have been in flight during a whole election.
// 3. 200 ms instead of 20, because the leader needs two replies.
// 4. No. A quorum of six is four, and only three are left.
// </details>
//
// Below, you can also see [a session with etcd](#A-session-with-etcd) and [how Consul is built](#How-Consul-is-built).

// %% [markdown]
// ## The readings
//
// These are optional. Google's advice on running such stores is L. Nolan,
// [*Managing Critical State: Distributed Consensus for Reliability*](https://sre.google/sre-book/managing-critical-state/), chapter 23 of
// *Site Reliability Engineering*, O'Reilly 2016. After it, spend ten minutes each on
// [how Consul uses Raft](https://developer.hashicorp.com/consul/docs/concept/consensus) and
// [what etcd guarantees](https://etcd.io/docs/v3.5/learning/api_guarantees/). Look for three things in the chapter:
//
// 1. In its three case studies: what was used in place of consensus, and how did it fail?
// 2. Which ways does it offer to get an up-to-date read, and which of them have you met here?
// 3. What decides how many replicas to run, and where?

// %% [markdown] tags=["written:47-use-cases"]
// **Why do Consul's and etcd's use cases require distributed consensus?** Four to six sentences. Name one use case for each, and say
// what goes wrong if there are two answers.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// Applications ask Consul who holds a lock and where a service runs; they ask etcd what the state of a Kubernetes cluster should be. All
// clients must get the same answer; otherwise two of them own one lock, or something that must run once runs twice. A single machine would
// give one answer, but it can fail. Several machines that monitor each other with heartbeats can give two answers as soon as a cable
// breaks, because they cannot tell a dead partner from one that is cut off. So a majority must agree on every change, and a server that
// cannot reach a majority must not decide anything. That is consensus.
//
// **Score yourself**, one point for each of these:
//
// 1. A use case for each system, such as locks, the location of services or the state of a cluster.
// 2. All clients must get the same answer; you also say what goes wrong if they do not.
// 3. One machine is not enough, because it can fail.
// 4. Heartbeats cannot tell a dead server from one that is cut off; a majority can decide.
// </details>

// %% [markdown] tags=["written:47-reliability"]
// **Explain why consensus leads to improved reliability.** Four to six sentences, with a number that you measured above.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// With consensus, the service needs only a majority of its servers to be up and connected: any two of five may fail. No human
// has to decide which copy is the right one, so an outage ends after an election, usually within seconds, rather than when someone wakes
// up. And acknowledged writes survive, because every later majority includes a server that has them. The price is that a minority gives
// no answer, and that each write waits for a round trip to a majority: 75 ms for our leader in A.
//
// **Score yourself**, one point for each of these:
//
// 1. The service needs only a majority of its servers to be up and connected.
// 2. The change of leader needs no human, and is safe even if the old leader is alive.
// 3. Acknowledged writes are not lost.
// 4. Consensus has costs (name one): there are no answers without a majority, and each write has to wait for a majority to confirm it.
// </details>

// %% [markdown]
// ## The next problem
//
// Raft has given us a practical store, which carries on as long as a leader can reach a quorum in time. But many of Google's stores run an
// older protocol, Paxos. **How does Raft compare with Paxos, and how do both differ from two-phase commit?**
// [The unit's wrap-up](49u-wrap-up.ipynb) runs all three through the same crash.
//
// For a shift on call, try [incident 84](../7-incident-room/84-cannot-connect.ipynb), in which clients cannot connect to their database.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Building a safe read
//
// Let's repair Bob's read from section 4, one failure at a time. The cheapest way to read is to let any server answer. Our `Server` is the
// library's `Raft` with two more methods: `read` is called when a client asks for `db`, and `answer` sends it this server's value. This
// time Bob asks n1, which is healthy and follows the right leader.

// %%
class AnyServer extends Server {
    @Override protected void read(NodeId client) { answer(client); }
}
// move replays Ann's move. Here Bob asks server 1, at 335 ms.
// bars draws the run, without Raft's own messages.
bars(move(AnyServer::new, 1, 335)).rows("Bob", "n1", "n2", "Ann", "n0")

// %% [markdown]
// The read is stale again. n1 has Ann's entry in its log, but must not apply it before it learns that the entry is committed. In our Raft,
// that news comes with the next heartbeat, 40 ms after Ann has heard "done". **Even a healthy follower lags.**
// *Try it:* let Bob ask at 360 ms.
//
// A leader applies a write before acknowledging it, so let's allow only leaders to answer. Move the slider to choose the server that Bob
// asks.

// %%
class LeaderOnly extends Server {
    @Override protected void read(NodeId client) {
        if (role() == Role.LEADER) readAsLeader(client);
        else send(client, new NotLeader(leader()));      // try there instead
    }
    void readAsLeader(NodeId client) { answer(client); }
}
knob("Bob asks server", 0, 2, asked ->
    bars(move(LeaderOnly::new, asked, 335))).at(0)

// %% [markdown]
// If Bob asks n1, it now refuses, and n2 gives him the new address. But n0 passes the test too, as the picture shows. Raft allows one
// leader *per term*, and n0 is still the leader of term 1. Its role says that it once won an election, not that
// there has been no election since.
//
// ### Ask a quorum first
//
// A write at n0 would do no harm, because n0 could not get a quorum (a majority) to store it. We can give reads the same protection
// without storing anything. For each read, the leader starts a numbered **round**: it sends `ConfirmLeader` to the other servers. A server
// replies `LeaderConfirmed` unless it has moved on to a later term; `Raft` already does that part. The leader answers only once a quorum
// has confirmed (rule 1).

// %%
class Confirming extends LeaderOnly {
    record Pending(NodeId client, int round, Set<NodeId> confirmedBy) {}
    final List<Pending> pending = new ArrayList<>();
    int round;

    @Override void readAsLeader(NodeId client) {
        round++;
        pending.add(new Pending(client, round, new TreeSet<>(Set.of(id()))));
        for (NodeId server : group())                    // all the servers
            if (!server.equals(id())) send(server, new ConfirmLeader(term(), round));
    }
    @Override protected void receive(NodeId from, Msg msg) {
        super.receive(from, msg);
        if (role() != Role.LEADER) pending.clear();      // those clients must retry
        for (Pending read : List.copyOf(pending)) {
            if (msg.equals(new LeaderConfirmed(term(), read.round())))
                read.confirmedBy().add(from);
            if (mayAnswer(read)) { pending.remove(read); answer(read.client()); }
        }
    }
    boolean mayAnswer(Pending read) {
        boolean quorum = read.confirmedBy().size() > group().size() / 2;
        if (!quorum) return false;               // RULE 1: a quorum must confirm
        return true;
    }
}
knob("Bob asks server", 0, 2, asked ->
    bars(move(Confirming::new, asked, 335))).at(0)

// %% [markdown]
// n0's requests are lost, so it never answers. That is the best it can do, since it cannot learn the address. Bob must time out and
// try another server. Move the slider to n2, which gets n1's confirmation and answers `new`, one round trip later than before.
//
// ### The right leader, the wrong value
//
// Is a confirmed leader always up to date? Let's replay the move with different faults. n0 commits Ann's write on itself and n2, while n1
// misses it. n0 tells Ann "done", and crashes before its next heartbeat. Bob's read reaches n2 just after n2 has won the election.
//
// A new leader has every committed entry in its log, but may not know *which* entries are committed. It finds out by committing a *no-op*,
// an empty entry of its own term, because that commits all earlier entries too ([lesson 45](45-raft-log.ipynb)). Rule 2 makes reads wait
// for this. Here is the run without that line, and with it.

// %%
class Consistent extends Confirming {
    @Override boolean mayAnswer(Pending read) {
        // log() is Raft's log. Is its last committed entry from this term?
        boolean caughtUp = log().termAt(commitIndex()) == term();
        if (!caughtUp) return false;             // RULE 2: first commit in my own term
        return super.mayAnswer(read);
    }
}

// %%
Run<?> takeover() {                              // shop: three servers, with db = old
    return shop(Consistent::new).crash(0, ms(115))
        .split(ms(85), ms(130), 1)               // cuts n1 off from the servers
        .client("Ann", sends(82, 0, new Raft.Put("db", "new")))    // at 82 ms, to n0
        .client("Bob", sends(267, 2, new Raft.Get("db"))).run(ms(380));
}
ruleSwitch(2, () -> takeover())
    .check("Bob avoids the old database", run -> !ending(run).contains("old"))
    .show(run -> bars(run).rows("Ann", "n0", "n1", "n2", "Bob")
        .subtitle("a new leader applies old writes once its no-op (not drawn) commits")
        .between(ms(80), ms(380)).byStep())      // spaces the events evenly

// %% [markdown]
// n1 confirms after one round trip. The no-op takes two, because n1 must first get the entry that it missed. In between, n2 is the true
// leader and its bar is still amber. With rule 2, Bob's read waits 15 ms more, until the bar turns green, and gets the
// new address.
//
// ### Can reads share a round?
//
// A round for every read is a lot of messages. Here is a tempting shortcut: if a round is already running when a read arrives, let that
// round count for the new read too. You are the network. Can you fool Bob again?

// %% tags=["recorded"]
// Level: One round for two reads
record Lookup(int number) {}
record OldAddress(int number) {}
record Confirm(int round) {}
record Confirmed(int round) {}
record TakeOver() {}
record NewTerm() {}
record Stored() {}
record Moved() {}
class OldLeader extends Node<Object> {
    Map<Integer, Integer> roundOf = new TreeMap<>();
    int round;

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Lookup m) on(m);
        if (msg instanceof Confirmed m) on(m);
    }
    void on(Lookup read) {
        startRound();
        roundOf.put(read.number(), round);
    }
    void on(Confirmed reply) {
        // With n0 itself, one reply is a quorum.
        for (int read : List.copyOf(roundOf.keySet()))
            if (roundOf.remove(read, reply.round()))
                answer(read);
    }
    void startRound() {
        round++;
        for (NodeId server : members().subList(1, 3)) send(server, new Confirm(round));
    }
    void answer(int read) { send(members().getLast(), new OldAddress(read)); }
}
class SharingLeader extends OldLeader {
    @Override void on(Lookup read) {
        if (roundOf.isEmpty()) startRound();
        roundOf.put(read.number(), round);
    }
}
class OtherServer extends Node<Object> {
    int term = 1;

    @Override protected void start() { if (id().index() == 2) after(ms(150), new TakeOver()); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Confirm m) on(from, m);
        if (msg instanceof TakeOver) { term = 2; send(members().get(1), new NewTerm()); }
        if (msg instanceof NewTerm) { term = 2; send(from, new Stored()); }
        if (msg instanceof Stored) send(members().getLast(), new Moved());
    }
    void on(NodeId from, Confirm request) {
        if (term > 1) return;
        send(from, new Confirmed(request.round()));
    }
}
class WebServer extends Node<Object> implements ClientNode {
    boolean told, fooled;

    @Override protected void start() { send(members().getFirst(), new Lookup(1)); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Moved) { told = true; send(members().getFirst(), new Lookup(2)); }
        if (msg.equals(new OldAddress(2))) fooled = true;
    }
}
Exploration<Node<?>> twoReads(Supplier<OldLeader> leader) {
    return explore(1, leader).with(2, OtherServer::new).with(1, WebServer::new).names("n0", "n1", "n2", "Bob").timeouts(1)
            .always("no stale read", s -> !((WebServer) s.node(3)).fooled);
}
assert twoReads(SharingLeader::new).hasViolation() && twoReads(OldLeader::new).holds("no stale read");
twoReads(SharingLeader::new).play().original(twoReads(OldLeader::new)).named("shared-round", "One round for two reads")
        .story("n0 leads term 1, and lets a new read join a running round. n2 may take over and commit Ann's write. Bob reads once now, "
                + "and again when he hears that the write is done.")
        .goal("Can Bob's second read return the old address?")
        .smallPrint("One exchange between n2 and n1 stands for both the election and the write. n0 hears of neither.")
        .nudge("A confirmation is true when it is sent. When does it have to arrive?")
        .reasons("Any two quorums share a server.", "A server in term 2 never confirms n0.", "The second read begins after the write.")
        .moral("The confirmation was sent before the takeover, and arrived after the second read. A round counts only for reads that "
                + "arrived before it began.")
        .code("on").cards((node, card) -> {
            if (node instanceof OldLeader n) card.status("leads term 1", "blue").row("db", "old").row("reads waiting", n.roundOf.size());
            if (node instanceof OtherServer n) card.status("term " + n.term, n.term == 1 ? "gray" : "green");
            if (node instanceof WebServer n) card.row("write done", n.told ? "yes" : "not yet").row("read 2", n.fooled ? "old" : "none");
        })
        .label(Lookup.class, "blue", m -> "db? | read " + m.number())
        .label(OldAddress.class, "orange", m -> "it is old | read " + m.number())
        .label(Confirm.class, "gray", m -> "confirm? | round " + m.round()).label(Confirmed.class, "gray", m -> "yes | round " + m.round())
        .label(TakeOver.class, "green", m -> "Take over").label(NewTerm.class, "green", m -> "db = new | term 2")
        .label(Stored.class, "green", m -> "stored").label(Moved.class, "green", m -> "write done")

// %% [markdown]
// <details><summary>What goes wrong</summary>
//
// Let n1 confirm the first round, but hold back its reply. Let n2 take over and commit the write. Deliver Bob's second read, and only then
// the reply. n0 answers on evidence that is older than the read. Reads may share a round only if they all arrived before it began.
// </details>
//
// ### The whole protocol
//
// Here is ReadIndex in full.
//
// 1. A server that is not the leader refers the client to the leader.
// 2. *After* the read has arrived, the leader starts a round, in which it asks the others to confirm its term.
// 3. It waits until a quorum, counting itself, has confirmed that round (rule 1). If it steps down first, it drops the read.
// 4. It also waits until it has committed an entry of its own term (rule 2).
// 5. It answers from its own copy, to which it has applied every entry that it knows to be committed.
//
// ### Why such a read is never stale
//
// A read reaches the leader of term 5. Take any write that was acknowledged before then. In which term was it committed?
//
// - **In term 5.** Then this leader applied it before acknowledging it.
// - **In an earlier term.** Then it is in this leader's log, before the no-op, so step 4 waits for it.
// - **In a later term.** Then a quorum had left term 5 before the round began. Step 3 needs a quorum that is still in term 5. Any two
//   quorums share a server, so the read is never answered.
//
// The argument uses no clock. A write that overlaps the read may or may not be seen.

// %% [markdown]
// ### Reads that bet on timing
//
// In Consul's default mode, a leader steps down if it has not heard from a quorum for a while. This is called **check quorum**. Consul's
// leader waits half the shortest election timeout, [by default 2.5 s against 5
// s](https://github.com/hashicorp/consul/blob/005adac4624d934ee46b99aeb7250ad1f1611009/website/content/docs/install/performance.mdx). With
// that ratio, our n0 would have stepped down before n2 was elected. But this only limits the harm. If n0 freezes, it may wake up and answer
// Bob before it notices that its time is up.
//
// Consul calls that mechanism a "leader lease", but the term usually means something stronger. With a true **leader lease** (see the
// optional part of [lesson 45](45-raft-log.ipynb)), the followers promise not to elect another server for a certain time, and the leader
// checks on every read that this time has not run out. Such reads are linearizable, as long as the clocks run at nearly the same speed.
// Neither mechanism replaces rule 2.
//
// Even a linearizable answer can be out of date a moment later. A web server that is already running must still be told about the move,
// and the old database should refuse its orders.
//
// Our model leaves out the time that disks take, which makes real writes slower than confirmed reads. Real servers also apply entries
// in the background, so step 5 of ReadIndex may have to wait. And a real follower contacts the leader for you, instead of refusing.

// %% [markdown]
// ### The same experiment with etcd
//
// If etcd is installed, this cell starts three members on your machine and isolates the leader. Otherwise, read the recorded sample.
// etcd calls a read from the local copy *serializable*, a word that lesson 50b will use differently.

// %% tags=["live"] sample="47-reads"
var store = Etcd.of(3);
var members = Wild.start(store);
String old = store.leader(), other = old.equals("n1") ? "n2" : "n1";
System.out.println("write x = 1:                   " + store.put(old, "x", "1"));
members.cut(old).run(seconds(4));
System.out.println("write x = 2, majority's side:  " + store.put(other, "x", "2"));
System.out.println("linearizable, majority's side: " + store.get(other, "x"));
System.out.println("linearizable, old leader:      " + store.get(old, "x"));
System.out.println("serializable, old leader:      " + store.getSerializable(old, "x"));
members.stop();

// %% [markdown]
// etcd's linearizable read differs from ours in one detail: a follower can answer it. The follower asks the leader how far the log is
// committed, the leader confirms with a quorum, and the follower waits until it has applied that much.
// That index gives ReadIndex its name.
//
// ### A session with etcd
//
// This was recorded with etcd 3.4 and its command-line client. At first sight, it is just a map from keys to values:
//
// ```text
// $ etcdctl put /config/colour blue
// OK
// $ etcdctl get /config/colour
// /config/colour
// blue
// ```
//
// A web server announces its address under a *lease* ([lesson 20](../2-filesystems/20-google-file-system.ipynb)), which expires after 10 s
// unless it is renewed. A load balancer **watches** the key, and so is told of every change. Our web server never renews its lease, as if
// it had crashed:
//
// ```text
// $ etcdctl lease grant 10
// lease 416ba2bbb591ba07 granted with TTL(10s)
// $ etcdctl put /services/web 10.0.0.7 --lease=416ba2bbb591ba07
// OK
// $ etcdctl watch /services/web          # prints nothing until the lease expires
// DELETE
// /services/web
// ```
//
// A **lock** is built from the same parts. Each contender creates a key under a lease, the oldest key holds the lock, and the others watch
// and wait. If ten machines run this command, they take turns:
//
// ```text
// $ etcdctl lock backup echo "my turn"
// my turn
// ```
//
// ### How Consul is built
//
// ```text
// ┌─ data centre 1 ─────────────────────────────────┐     ┌─ data centre 2 ─┐
// │ 3 or 5 servers   follower <─ LEADER ─> follower │     │ its own servers,│
// │ (Raft)              ^          ^          ^     │.....│ leader, log     │
// │                     │ requests │          │     │     │ and agents      │
// │ many agents       agent ~~~~ agent ~~~~ agent   │     └─────────────────┘
// │ (gossip ~~~)        ^          ^          ^     │
// │ applications       web        web      database │   ..... only requests for
// └─────────────────────────────────────────────────┘         the other's data
// ```
//
// Consul may manage thousands of machines, and a quorum of thousands would be slow. So the agents on those machines (Consul calls them
// *client agents*) do not vote or store the log. They check the health of local services and pass requests to a server. They find the
// servers, and notice dead machines, by gossip, as in lesson 32. When gossip reports a machine dead, the leader records that in the
// catalogue, through the log.
//
// Each data centre has its own servers, leader and data, so a local write never waits for a distant network, and an outage in one data
// centre does not stop the others.

// %% [markdown]
// ### Keeping a leader
//
// Every election stops the service for a moment, so we want none that is not needed.
//
// There are five servers, and a client that writes all the time. One follower, n0, has a loose cable, which fails for 600 ms of every
// second, nine times in all. The other four servers do not need n0 for a quorum.

// %%
var bother = "How often must the other servers elect a new leader "
        + "during these 9 seconds?";
predict(bother, "", "never: n0 is not needed", "once",
        "about once each time n0 comes back")

// %%
Run<?> looseCable(Options options) {
    var servers = cluster(5, () -> new Raft(options)).seed(1);
    for (int s = 1; s <= 9; s++)
        servers = servers.partition(seconds(s), seconds(s).plusMillis(600), 0);
    return withWriter(servers).run(seconds(10));
}
var cable = new LinkedHashMap<String, Run<?>>();
cable.put("plain Raft", looseCable(Options.PAPER));
cable.put("pre-vote", looseCable(Options.PAPER.withPreVote(true)));
termChart(cable)

// %%
reveal(bother, howOften(cable.get("plain Raft")))

// %% [markdown]
// While it is isolated, n0 times out again and again, and raises its term each time. When it returns, that higher term forces a healthy
// leader to step down. n0 never wins, because its log is behind, but the client waits through every election. n0 is a **disruptive
// server**.
//
// The cure is the **pre-vote**: before raising its term, a server asks whether it *would* win, and goes ahead only if a quorum says yes.
// While n0 is isolated it gets no answers, and once it is back, servers that still hear from a leader say no.
// So its term never rises.
//
// Here is real etcd without pre-votes. Its term is 2 at first. No client writes, so the returning member's log is not behind, and it may
// even win. *Try it* with `Etcd.of(3).withPreVote()`.

// %% tags=["live"] sample="47-cable"
var trio = Etcd.of(3);
var real = Wild.start(trio);
String follower = trio.leader().equals("n3") ? "n2" : "n3";
real.cut(follower).run(ms(2200)).heal().run(seconds(3))

// %% [markdown]
// ### A leader that is almost cut off
//
// Pre-votes create a problem of their own. Suppose that one of five servers is down, and the leader can reach just one of the other three:
//
// ```text
//                       ┌──── B
// LEADER ────── A ──────┤     │           D (down)
//                       └──── C
// ```
//
// The leader and A are only two, so they cannot commit. A, B and C are a quorum, and could elect a new leader. But A still gets heartbeats,
// so it refuses the pre-votes of B and C, and the cluster is stuck. With check quorum, a leader steps down if it has not heard
// from a quorum for a while, which frees A.

// %%
String almostCutOff(Options options) {           // that network, from 1 s to 4 s
    var calm = cluster(5, () -> new Raft(options)).seed(1).withoutFields();
    var roles = calm.run(seconds(1)).nodes().stream().map(Raft::role).toList();
    int leader = Math.max(0, roles.indexOf(Role.LEADER));
    int b = (leader + 2) % 5, c = (leader + 3) % 5, d = (leader + 4) % 5;
    var cut = new Fault.Cut(seconds(1), seconds(9), List.of(leader), List.of(b, c),
            false);
    var run = calm.fault(cut).crash(d, seconds(1)).run(seconds(4));
    return nextLeader(run, seconds(1));
}

// %%
var asksFirst = Options.PAPER.withPreVote(true).withNoOp(true);
"pre-vote alone:    " + almostCutOff(asksFirst)
    + "\nwith check quorum: " + almostCutOff(asksFirst.withCheckQuorum(true))

// %% [markdown]
// So etcd uses both mechanisms, though pre-votes have been on by default only since version 3.5. (Its check quorum also makes a server that
// still hears its leader ignore requests for votes.)
//
// That leaves the election timeout. A long one means a longer outage after a crash. With a short one, a slow link, a slow disk or a brief
// pause can delay the heartbeats enough to depose a healthy leader. By default, etcd's followers wait 1 to 2 s, where the paper's wait 150
// to 300 ms.

// %% [markdown]
// ### When the leader really dies
//
// First our servers with etcd's timeouts, then etcd itself:

// %%
var patient = Options.PAPER.withCheckQuorum(true).withNoOp(true)
        .withElectionTimeout(ms(1000), ms(2000)).withHeartbeat(ms(100));
var crashed = cluster(3, () -> new Raft(patient)).seed(1)
        .crash(s -> s.role() == Role.LEADER, seconds(4)).run(seconds(8));
crashed.timeline("role", "currentTerm").title("Each server's role and term")

// %% tags=["live"] sample="47-failover"
var etcd = Etcd.of(3);
var killed = Wild.start(etcd);
killed.kill(etcd.leader()).run(seconds(3)).stop();
killed

// %% [markdown]
// Our cluster is without a leader for between one and two seconds, nearly all of it spent waiting for a timeout, and no human is involved.

// %% [markdown]
// ### Testing a third-party Raft library
//
// MicroRaft is a Raft library for Java. The program that embeds it supplies the clock, timers, network, disk and random numbers, so it can
// run in our simulator, as a node like the one that you wrote in lab 46.
//
// One of that lab's scenarios goes like this. The leader is isolated until another server has been elected. The old leader's cable is then
// repaired, and 20 ms later the *new* leader's cable breaks, for good. Two of the three servers can still reach each other, so one of them
// should soon become the leader. First we try the course's `Raft`, with pre-votes:

// %%
// leads gives the term that a server leads, or else 0.
<N extends Node<?>> Cluster<N> isolateInTurn(Supplier<N> server,
        ToIntFunction<N> leads) {
    return cluster(3, server).until(seconds(5))
        .fault(ms(600), all ->
            new Fault.Partition(ms(600), ms(1200), latestLeader(all, leads)))
        .fault(ms(1220), all ->
            new Fault.Partition(ms(1220), seconds(99), latestLeader(all, leads)));
}
boolean noNewLeader(Run<?> run) {
    return run.logBook().lines().stream().noneMatch(line ->
        line.text().startsWith("lead") && line.time() > ms(1220).toNanos());
}

// %%
var turns = isolateInTurn(() -> new Raft(asksFirst),
                s -> s.role() == Role.LEADER ? s.term() : 0).withoutFields()
        .seeds(1, 20).count("runs with no new leader", run -> noNewLeader(run));
turns

// %% [markdown]
// Now we try MicroRaft 0.7, which the cell downloads if necessary (220 KB). Guess first: will it always elect a leader?

// %% tags=["live"] sample="47-microraft"
MicroRaft.tried(() -> {
    var micro = isolateInTurn(MicroRaft::new, s -> s.leads() ? s.term() : 0);
    System.out.println(micro.seeds(1, 10).count("no new leader", r -> noNewLeader(r)));
    return micro.seed(3).run().story().between(ms(900), ms(2000))
            .title("MicroRaft, before and after the second partition");
})

// %% [markdown]
// Some seeds, including seed 3, leave the cluster without a leader. (MicroRaft counts heartbeats in whole seconds, so we run its clock five
// times as fast, which affects how many seeds fail.) With seed 3, this happens:
//
// 1. n0 stands for election, and n2 votes for it.
// 2. Before n2 learns that n0 has won, it notices that it has no leader, and asks for pre-votes itself. A message from n0, the winner, ends
//    that attempt, but n2 does not record that it has stopped asking.
// 3. n0 is isolated. n2 should now ask for pre-votes, but its state says that it is already doing so.
// 4. n1 does ask, again and again. But it lacks an entry that n2 has, so n2 refuses.
//
// In MicroRaft's source code, the culprits are `HeartbeatTask`, which asks for pre-votes only if `preCandidateState` is null, and
// `RaftState`, which resets that field for a new term but not for a new leader. Nothing is lost, and no two servers disagree: *safety*
// holds. What fails is *liveness*: clients get no response until n0 is back. etcd had a related bug in 2017: with pre-votes, a server
// ignored every message from an older term, including replies to its pre-vote requests, [and no server could
// win](https://github.com/etcd-io/etcd/issues/8243).
//
// Both bugs slipped past people who know Raft very well. To find such a bug, you need many seeds, faults at bad moments, and a test that
// asks not only *is anything wrong?* but also *does anything happen?* `grade("46-raft-log", MicroRaft.class)` runs all the checks for part
// B of lab 46 on MicroRaft. [Lesson 47b](47b-a-real-bug.ipynb) follows three other real bugs from a failing run to their fixes.

// %% [markdown]
// ### Appendix · Running such a store, and building on it
//
// **Throughput.** One write at a time, at 10 ms per disk sync, would allow only 100 writes per second. So the leader puts many writes into
// one message and one sync (**batching**), and sends the next batch before the last is acknowledged (**pipelining**). Each write still
// waits for a quorum, and the leader's disk and outgoing bandwidth remain the bottleneck.
//
// **Restarts.** etcd keeps its database in a file; after a restart it opens that file and applies the rest of its log. Consul keeps its
// database in memory, so it first loads a *snapshot*, a saved copy of the state.
//
// **Monitoring.** Because Raft hides failures, you have to look for them. Monitor how many servers are healthy, whether a follower lags,
// whether there is a leader, how often the leader changes, whether the committed index advances, and how long disk syncs take. Three
// healthy servers of five still answer every request, and are one crash away from an outage.
//
// **Disasters.** If a quorum is lost for good, an operator can force the survivors to form a new cluster. That may lose acknowledged
// writes, since the last ones may have reached only the lost servers. So replace failed servers early. And keep backups: Raft faithfully
// replicates a bug or a mistaken delete.
//
// **Quorum leases** are one more way to read. For a limited time, writes to some keys must be confirmed by all of a chosen set of replicas,
// so each of those can answer linearizable reads locally. The price is that if one fails, those writes wait until its lease expires.
//
// Applications build on three operations:
//
// - **Locks and leader election.** A *compare-and-set* writes a key only if the key still has an expected value. If two file servers send
//   "make me active if no server is", the log orders the two requests, and only the first succeeds. The files need not pass through Raft.
//   But the lock only settles who is active: the pair must still copy each file before acknowledging it.
// - **Leases.** An owner that crashes would keep its lock forever. So etcd ties the lock to a *lease*, which expires unless the owner
//   renews it. Consul ties it to a *session*, which by default ends when gossip declares the owner's machine dead, and can also be given a
//   time limit. A paused owner may not notice that it has lost the lock, so the protected resource must fence off former owners, as in
//   lesson 26. Work queues use leases too: a task is lent to a worker, and is handed out again if the worker dies.
// - **Watches.** etcd numbers every change with an increasing *revision*. A client that *watches* keys receives their changes in that
//   order. After a disconnection it can resume from the last revision it saw, unless that history has been discarded. But events can be
//   arbitrarily late: a watch is not a linearizable read.

// %% [markdown]
// ### Words
//
// | word | meaning |
// |---|---|
// | stale read | a read that misses a write that was acknowledged before the read began |
// | check quorum | a leader that has not heard from a majority for a while steps down, and a server that hears from a leader votes for no other |
// | linearizable read | a read that seems to take effect at one moment between its request and its reply |
// | failure domain | the parts of a system that a single fault can take out together, such as a rack or a data centre |
//
// ### Further
//
// - Take a shift in [the incident room](../7-incident-room/80-missing-orders.ipynb). This lesson will help you with one of its outages.
// - [Lesson 45b](45b-raft-as-a-service.ipynb) covers snapshots and changing the set of servers.
// - Open-ended exercise: there are three servers, and the link between just two of them breaks. Which server ends up as the leader, with
//   and without pre-votes? Break the link with `new Fault.Cut(ms(600), seconds(9), List.of(0), List.of(1), false)`.
// - Open-ended exercise: start `Etcd.of(5)` and kill two servers, then a third. Which reads are still answered?
// - K. Kingsbury tests databases like this for a living: [Jepsen's report on etcd 3.4.3](https://jepsen.io/analyses/etcd-3.4.3), 2020.

// %% tags=["check"]
{   // The core, and the safe read.
    var lookup = new Raft.Get("db");
    assert ending(move(Server::new, 0, 380)).contains("old") && ending(move(AnyServer::new, 1, 335)).contains("old") : "stale";
    assert ending(move(AnyServer::new, 1, 349)).contains("old") && ending(move(AnyServer::new, 1, 351)).contains("new") : "n1 at 360 ms";
    assert move(AnyServer::new, 1, 335).history().operations().get(1).returnedAt() == 320e6 : "done at 320 ms";
    for (int asked = 0; asked < 3; asked++) {
        assert ending(move(LeaderOnly::new, asked, 335)).contains(List.of("old", "no address", "new").get(asked)) : asked;
        assert ending(move(Confirming::new, asked, 335)).contains(asked == 2 ? "new" : "no address") : asked;
    }
    assert ending(takeover()).contains("new") && takeover().history().operations().getLast().returnedAt() == 322e6 : "rule 2";
    assert waitFor(trips, update, Consistent::new, 'A', 'A') == 75
            && waitFor(trips, update, Consistent::new, 'A', 'A', 'C') == 100 : "writes";
    assert Arrays.equals(costs, new double[] {0, 150, 225}) : Arrays.toString(costs);
    assert waitFor(trips, lookup, LeaderOnly::new, 'E', 'A') == costs[1] && waitFor(trips, lookup, Consistent::new, 'E', 'A') == costs[2];
    assert waitFor(trips, lookup, AnyServer::new, 'E', 'E', 'A', 'B', 'C', 'D') == 0 : "alone";
    assert Double.isNaN(waitFor(trips, lookup, Consistent::new, 'E', 'A', 'B', 'C', 'D')) : "no quorum";
    var means = Stream.of(trips).map(row -> IntStream.of(row).sorted().toArray()[2] + (row[0] + row[4]) / 2).toList();
    assert means.equals(List.of(150, 145, 187, 195, 215)) : means;
}

// %% tags=["check"]
{   // The picture. Its controls are the placement, then who is lost, then who is needed.
    var states = loseAndCommit(trips, "A A B B C", "A A A B B").states();
    BiFunction<Integer, List<Integer>, String> after = (from, presses) -> {
        int state = from;
        for (int control : presses) state = states.controls(state).get(control).targets().getLast();
        return states.caption(state).text();
    };
    assert after.apply(states.start(), List.of()).contains("commits in 60 ms") : states.caption(states.start());
    assert after.apply(states.start(), List.of(1, 2, 6, 7)).contains("commits in 30 ms") : "nothing is lost, in three cities";
    assert after.apply(states.start(), List.of(0, 1, 2, 6, 7)).contains("commits in 0 ms") : "nothing is lost, in two cities";
    assert after.apply(states.start(), List.of(0, 3)).contains("No write can commit") : "A is lost, with three servers";
    for (int state = 0; state < 2048; state++) {
        var controls = states.controls(state);
        long used = IntStream.rangeClosed(1, 5).filter(i -> controls.get(i).value() == 0 && controls.get(i + 5).value() == 1).count();
        assert states.caption(state).text().contains("The write commits") == (used >= 3) : state;
    }
    assert cities == 3 && survivesAnyCity(trips, "A A B B C") : cities;
    for (String fragile : List.of("A A A A A", "A A A A B", "A A A B B", "A A A B C")) assert !survivesAnyCity(trips, fragile) : fragile;
}

// %% tags=["check"]
{   // Going further.
    Run<?> plain = cable.get("plain Raft"), polite = cable.get("pre-vote");
    assert !winners(plain).contains("n0") && reelections(plain) >= 9 && reelections(polite) == 0 : winners(plain);
    assert longestGap(plain) > 250 && longestGap(polite) < 60 : longestGap(polite);
    assert Arrays.stream(polite.series("term").values()).max().getAsDouble() == 1 : "the term never rises";
    assert almostCutOff(asksFirst).startsWith("no new") && almostCutOff(asksFirst.withCheckQuorum(true)).startsWith("a new") : "stuck";
    long elected = crashed.spans("role", "currentTerm").stream().filter(s -> s.is(Role.LEADER)).toList().getLast().from().toMillis();
    assert reelections(crashed) == 1 && elected > 5000 && elected < 6000 : elected;
    assert turns.hits() == 0 : turns;
}

// %% tags=["check"]
class AsksOnce extends Raft {                      // stops asking for pre-votes once it has seen a second term
    AsksOnce(Options options) { super(options); }
    @Override protected void receive(NodeId from, Msg msg) { if (!(msg instanceof Election && term() >= 2)) super.receive(from, msg); }
}
{
    var options = asksFirst;
    var stuck = isolateInTurn(() -> new AsksOnce(options), s -> s.role() == Role.LEADER ? s.term() : 0).withoutFields();
    assert IntStream.rangeClosed(1, 5).anyMatch(seed -> noNewLeader(stuck.seed(seed).run())) : "a stuck cluster is noticed";
}

// %% tags=["check"] without="RULE 1"
assert ending(move(Confirming::new, 0, 335)).contains("old");

// %% tags=["check"] without="RULE 2"
assert ending(takeover()).contains("old") && takeover().history().operations().getLast().returnedAt() == 307e6;
