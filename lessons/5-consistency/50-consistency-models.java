// %% [markdown] tags=["edition:6"]
// # 50 · Consistency models
//
// **Do the copies of your data act as one?**
//
// Protocols such as Raft (lessons 44 and 45) make servers agree on a log, an ordered list of writes, but a client sees only the answers to
// its requests. You save a change, reload the page, and the change is gone. A replicated store can do that while working exactly as
// designed.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.ConsistencyFigures.*;
import static distsys.figures.ReaderGroups.*;
import static distsys.figures.RegisterBars.*;
import distsys.algo.consistency.*;
import distsys.algo.store.*;
import distsys.algo.store.Customer.Habit;
import distsys.judge.check.Verdict;
import distsys.judge.check.map.ModelMap;
import distsys.judge.check.txn.Isolation;
import distsys.judge.check.txn.Model;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.trace.History;
import java.util.*;
import java.util.function.Supplier;

lesson("50-consistency-models")

// %% jupyter={"source_hidden": true}
// Drawing: Bob is sent to the old gate
sentToTheOldGate()

// %% [markdown]
// Ann works at an airport. She enters gate 12 for a flight, and later changes it to gate 31. The store confirms both writes. Only then does
// Bob look up the flight, and he is sent to gate 12.
//
// Each bar in the picture is one operation, from its call to its return. Bob's bar begins after both of Ann's have ended, so his read is
// *stale*, as in lesson 14. A single copy of the data could never have given him that answer. A store that always acts like a single copy
// is called *linearizable*. We will now make that precise.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 30–50 min · the assigned reading 30 min |
// | **Needs** | [14](../1-the-problem/14-failure-modes.ipynb): replicas and quorums |
// | **Goals** | judge whether copies act as one, by hand and with your own checker; explain how majorities achieve it; tell the weaker promises apart |
// | **Assumptions** | network: delays, loses, partitions · processes: a minority may crash, though none does in our runs · clocks: not used |
//
// ## 1 · Is this store broken?
//
// That depends on what it promised. A write cannot reach all replicas at the same instant, so for a while they are bound to disagree. The
// question is how much of that the clients may notice.
//
// Ann and Bob cannot look inside the store. All that they can observe is in the picture: each operation's caller, when it began and ended,
// and what it returned. Such a record is a **history**. In our histories, each client does one thing at a time. Each key is a **register**,
// a variable that holds `nothing` at first and can only be written or read.
//
// Now a store can put its promise in words: "You will never see a history like Bob's." A rule that says which histories are allowed is a
// **consistency model**, and a store provides the model if *every* history that it can produce is allowed. A *stronger* model allows only
// some of a weaker one's histories, which means fewer surprises for you and more work for the store. We will start with a strong model, and
// then give up one promise at a time.
//
// ### Linearizability: as if there were one copy
//
// What would clients see if there were only one copy? A request would travel to the server and take effect in an instant, and then the
// response would travel back. The client cannot tell when that instant was, only that it lies somewhere within the bar.
//
// Suppose that Ann's second write is slow, and that Bob and Eve both read while it is in progress. Bob gets the old gate, and Eve the new
// one. The bottom lane shows what a single copy would have had to hold.

// %% jupyter={"source_hidden": true}
// Drawing: two reads to drag, and the checker's verdict
dragTheReads()

// %% [markdown]
// A single copy could have done this, and the dots show how. Each marks an instant at which its operation might have taken effect, and
// every read returns what the copy holds at its dot.
//
// > A history is **linearizable** if we can choose one instant within each operation, its *linearization point*, such that every read
// > returns the value of the last write to its key, in the order of these points.
//
// Operations whose bars overlap are **concurrent**. (The word here refers to real time. In lesson 15, it means that neither event could
// have influenced the other.) Their points can come in either order, so a read during a write may return the old value or the new one.
//
// *Try it:* drag Bob's read to the right. The dot of Ann's write gives way, but it cannot leave her bar. Once Bob begins after she has
// returned, you have the stale read from the top of the page. The red lines then show why no instant will do: the gate must change before
// the first, but can change only after the second.
//
// And if a write never gets a response? Then its bar never ends, so the write may take effect at any later time, or never.
//
// The same definition works for other objects, such as locks and queues: each result must be what one copy would give in the order of the
// points.
//
// ### Your turn: a checker for one register
//
// Testers find bugs in real databases by recording histories and giving them to a *checker*. Write one that decides whether the history of
// one register is linearizable.
//
// Take the order "write 12, write 31, read". It **explains** a read of 31, but not a read of 12, because a read must return the last write
// to its key. In stage 1 no calls overlap, so there is only one order to test. Write `explains`: could a register that now holds `value`
// have produced the calls in `left`? If you handle one call and recurse on the rest, you can build on that in stage 2.
//
// Each operation is a `Call`, and the list is in the order in which the calls began. `write()` says whether a call is a write, and
// `value()` is what it wrote or read. The register is empty at first, which is `null` and not 0, so compare values with `Objects.equals`.

// %%
class MyChecker implements RegisterChecker {
    public boolean linearizable(List<Call> calls) {
        return explains(calls, null);
    }

    /** Whether the calls in left can be explained, if the register holds value. */
    boolean explains(List<Call> left, Long value) {
        // BEGIN SOLUTION
        if (left.stream().noneMatch(Call::isAnswered)) return true;             // what is left may never have happened
        // Real time: the next call must have begun before any other has returned.
        long firstReturn = left.stream().mapToLong(Call::returned).min().getAsLong();
        for (Call c : left) {
            if (c.called() > firstReturn) continue;                             // something returned before it was called
            if (!c.write() && !Objects.equals(c.value(), value)) continue;      // the register holds something else
            // A copy, so that the next choice starts from the same calls.
            var rest = new ArrayList<>(left);
            rest.remove(c);
            // One order is enough. If this choice fails, another may still work.
            if (explains(rest, c.write() ? c.value() : value)) return true;
        }
        return false;
        // END SOLUTION
    }
}

// %%
grade("50-register-checker", MyChecker.class)

// %% [markdown]
// ## 2 · A register made of majorities
//
// Let's build a linearizable register from three replicas, without a leader. Any one of them may be down, so an operation cannot wait for
// all three. It waits for a majority instead. Any two majorities share a replica, so a read always meets a replica that the last completed
// write reached.
//
// Suppose that Ann's 31 has reached s1 and s2, and that Bob asks s2 and s3. He hears 31 and 12, but which is newer? To tell, each value
// travels with a **version**: a counter, plus a unique id in case two concurrent writes pick the same counter. We show only the counter, so
// `v2: 31` is the value 31 with version 2.
//
// A new write needs a higher counter than all completed ones, so it must first find out how far they have counted. That makes two phases.
// As in lesson 41, the node that runs them is the *coordinator*, but here it is whichever replica the client asks, and nobody votes.
//
// 1. **Query.** The coordinator asks all replicas for their versions. When a majority has replied, it picks the newest.
// 2. **Store.** It sends the new value to all replicas, with the next higher counter. Each keeps it unless it already has a newer version,
//    and acknowledges it either way. When a majority has done so, the write returns.

// %% jupyter={"source_hidden": true}
// Drawing: one write to a register with three replicas
queryThenStore()

// %% [markdown]
// **Predict.** For a read, the obvious plan is to run the query phase and return the newest value. Then every read sees every completed
// write. Is that enough?

// %%
var question = "Majority writes, majority reads. Linearizable?";
predict(question, "", "yes, always", "yes, unless the network is partitioned",
        "no, even if no server ever fails")

// %% [markdown]
// ## 3 · Reading during a write
//
// The overlap of majorities covers writes that have *completed*. What about one that has not? Try it in this optional puzzle.

// %% tags=["recorded"]
// Level: Which gate?
distsys.levels.Levels.named("which-gate")

// %% [markdown]
// Suppose that s1 has stored Ann's 31, but its `Store` messages to s2 and s3 are slow. While Ann is waiting, Bob reads, and when he has
// finished, Eve does. You choose which replicas each of them hears from. Leave the write-back off for now.

// %% jupyter={"source_hidden": true}
// Drawing: two majorities to pick, and a run of the register for each choice
pickTheMajorities()

// %% [markdown]
// Suppose that Bob has read 31. Of the three majorities that Eve could hear from, how many give her the old gate?

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from the run that the picture starts with
reveal(question, areMajoritiesEnough(withoutWriteBack()))

// %% [markdown]
// Only one does, but one is enough. No server has failed, and the history is not linearizable.
//
// <!-- end of reveal -->
//
// Ann's write is still in progress, so why is it wrong for Eve to get 12? Here are the same reads as bars.

// %% jupyter={"source_hidden": true}
// Drawing: Bob gets the new gate, and Eve the old one
newThenOld()

// %% [markdown]
// Bob saw 31, so the write's point must come before his read ends. Eve saw 12, so it must come after hers begins. Drag her to the left, and
// the history becomes linearizable as soon as the two reads overlap.
//
// In a linearizable register, **once any read has returned a value, no read that begins afterwards may return an older one**.
//
// The danger is a value that only a minority has, because the next majority can miss it. The cure is to let the read finish the writer's
// work: before it returns, it stores the value that it found, with its version, on a majority. This is the **write-back**. It can be
// skipped if the whole majority replied with the same version. *Try it:* go back to the three replicas, turn the write-back on, and look
// for a majority that gives Eve an older gate than Bob.
//
// That completes the **ABD** algorithm, named after Attiya, Bar-Noy and Dolev (1995), here in its form for several writers:
//
// 1. **Query** a majority, and pick the newest version.
// 2. **Choose.** A write gives its value the next higher counter. A read keeps the value and version that it found.
// 3. **Store** both on a majority, and only then respond. No replica ever goes back to an older version.
//
// In the code, a `Version` object carries the value too. `stored` is this replica's copy, and `pending` collects the replies and acks for
// each operation that it coordinates. We leave out resending lost messages, clearing away finished operations, and saving `stored` to disk,
// which is necessary if replicas can restart.

// %%
abstract class ReplicaBase extends Node<Object> {
    record Write(long value) {}                      // between client and coordinator
    record Read() {}
    record Value(Long value) {}
    record Query(String op) {}                       // phase 1; op is a unique id
    record Reply(String op, Version version) {}
    record Store(String op, Version version) {}      // phase 2
    record Ack(String op) {}

    record Version(int counter, String op, Long value) {
        static final Comparator<Version> ORDER =
                Comparator.comparing(Version::counter).thenComparing(Version::op);
    }
    static class Pending {                           // an operation that I coordinate
        final NodeId client;
        final Object request;
        Version result;
        Map<NodeId, Version> replies = new TreeMap<>();
        Set<NodeId> acks = new TreeSet<>();
        Pending(NodeId client, Object request) {
            this.client = client;
            this.request = request;
        }
    }
    Version stored = new Version(0, "", null);       // my copy of the register
    Map<String, Pending> pending = new TreeMap<>();

    int majority() { return group().size() / 2 + 1; }
    void sendToAll(Object msg) { for (NodeId replica : group()) send(replica, msg); }
}

// %%
class Replica extends ReplicaBase {
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Read _, Write _ -> begin(from, msg);    // from a client
            case Query(String op) -> send(from, new Reply(op, stored));
            case Reply(String op, Version version) -> onReply(from, op, version);
            case Store(String op, Version v) -> { keep(v); send(from, new Ack(op)); }
            case Ack(String op) -> {
                Pending p = pending.get(op);
                if (p.acks.add(from) && p.acks.size() == majority()) respond(p);
            }
            default -> {}
        }
    }
    void begin(NodeId client, Object request) {
        String op = id() + "-" + pending.size();         // the operation's unique id
        pending.put(op, new Pending(client, request));
        sendToAll(new Query(op));                        // phase 1; includes myself
    }
    void onReply(NodeId from, String op, Version version) {
        Pending p = pending.get(op);
        if (p.replies.size() == majority()) return;      // phase 1 is already over
        p.replies.put(from, version);
        if (p.replies.size() < majority()) return;
        p.result = Collections.max(p.replies.values(), Version.ORDER);
        if (p.request instanceof Write(long value)) {
            p.result = new Version(p.result.counter() + 1, op, value);
            store(op, p);
        } else finishRead(op, p);
    }
    void finishRead(String op, Pending p) {
        boolean agree = p.replies.values().stream().allMatch(p.result::equals);
        if (!agree) { store(op, p); return; }            // RULE 1: write back
        respond(p);
    }
    void keep(Version version) {
        boolean older = Version.ORDER.compare(version, stored) < 0;
        if (older) return;                               // RULE 2: never go back
        stored = version;
    }
    void store(String op, Pending p) { sendToAll(new Store(op, p.result)); }
    void respond(Pending p) { send(p.client, new Value(p.result.value())); }
}

// %% [markdown]
// ### Why it is linearizable
//
// Everything follows from one fact: **when an operation returns, a majority has its version or a newer one, and always will.** A write
// ensures this with its store phase, and a read with its write-back (`RULE 1` in the code). It stays true because no replica goes back to
// an older version (`RULE 2`).
//
// Bob's read returned before Eve's began, and their majorities share a replica, so she had to find his version or a newer one. Had she been
// writing, she would have picked a higher counter still. The same holds whenever one operation returns before another begins.
//
// Now line up the writes by version, and after each write put the reads that returned it, in the order of their calls. With the write-back,
// our story becomes: Ann writes 12, Ann writes 31, Bob reads 31, Eve reads 31. Every read returns the last write before it.
//
// It remains to place the points. Go along the line, and put each just after its own call or the previous point, whichever is later. Eve's
// point could miss her bar only if an operation ahead of hers in the line began after she had finished. But we have just seen that such an
// operation would be behind hers.
//
// ### What it costs
//
// You need linearizability when clients also talk outside the store, as when Ann changes the gate and then phones Bob. You also need it
// when they must agree on a current fact, such as who holds a lock. That is why etcd, a store for such facts, is linearizable by default.
//
// The price is waiting. ABD needs one or two round trips to a majority for every operation, so a replica that is cut off cannot answer.
// Other algorithms save round trips, but none escapes the CAP theorem of [lesson 52](52-cap-and-pacelc.ipynb): if a write completes on one
// side of a partition, the other side must either keep a reader waiting or risk a stale answer. Even a leader may have been replaced
// without knowing it. As in lesson 47, it can answer a read only after checking with a majority, or while it holds a lease: a promise that
// no other leader will be elected for a certain time.
//
// ABD also cannot provide compare-and-set, because two coordinators could both see the expected value and both go ahead. Choosing one
// winner takes consensus, such as [Raft](../4-consensus/45-raft-log.ipynb).
//
// ### Stage 2: concurrent calls
//
// Calls may now overlap, so your checker has to tell a harmless slow write from a new value followed by an old one. `called()` and
// `returned()` give the times of a call, and no two calls begin or return at the same time.
//
// - Each call takes effect at one moment between its call and its return. This gives one order, the same for all clients.
// - A read must return what the register holds at the moment when it takes effect.
// - A write that was never answered may take effect once, at any time after its call, or never. For such a write, `isAnswered()` is false,
//   and `returned()` is later than every other time.
// - The same value may be written more than once. Histories have at most twenty calls.
//
// You need not search for the moments, only for an order that explains every read. Suppose that writes of 12 and 31 overlap, and after
// both have returned, a read returns 12. The read cannot go first, because other calls returned before it began. Try the write of 12
// first: then 31 follows, and the read is not explained. So go back and try 31 first, which works. Make `explains` search like this,
// giving each attempt its own copy of the remaining calls.

// %%
grade("50-register-checker", MyChecker.class)

// %% [markdown]
// Your search may take exponential time, but fortunately testers can check one key at a time. If each key's operations have their points,
// then all those points lie on one time axis, and so the whole history is linearizable too. We say that linearizability is **local**.
//
// ## 4 · Sequential consistency: order without recency
//
// What can we give up in order to wait less? Linearizability makes two promises: all clients see the operations in one *order*, and that
// order agrees with real time, which gives us *recency*. Let's keep only the first.
//
// Go back to Bob's stale read. If real time no longer counts, we may slide his bar back in time, as if he had asked earlier.

// %% jupyter={"source_hidden": true}
// Drawing: Bob's stale read, slid into the past
slidIntoThePast()

// %% [markdown]
// Now the read follows the write of 12, and all is well. We may slide any bar like this, as long as each client's own bars stay in
// sequence.
//
// > A history is **sequentially consistent** if one order of all its operations explains every read, and keeps each client's operations in
// > the order in which that client issued them.
//
// So Bob may live in the past, but he can only move forwards through it. Had he read 31 and *then* 12, no sliding would help.
//
// This makes reads cheap. Let one server put all writes in order, and let every replica apply them in that order. A client can then always
// read from the same replica, however far behind that is. Only its writes must wait until this replica has applied them, or else the client
// could miss its own write.
//
// Could we drop that wait too? Suppose that Ann and Bob share a printer. Each raises a flag, checks the other's flag, and prints only if
// that is not raised. If they are on different sides of a partition and neither has to wait, both print:

// %%
var flags = Story.of("""
        Ann: write annFlag 1 | Bob: write bobFlag 1
        Ann: read bobFlag nothing | Bob: read annFlag nothing
        """);                                        // | means concurrent
timeline(flags, Model.SEQUENTIAL).title("Can one order explain both reads?")

// %% [markdown]
// Slide the bars as you like: one of the two writes comes first. The other client's read then comes after both writes, so it must see the
// flag. No order explains this history, which means that a sequentially consistent store cannot keep answering on both sides of a partition
// either.
//
// ## 5 · Causal consistency: order only what is related
//
// If no client is to wait, we must give up the single order too. Often that does no harm: in a forum, two unrelated posts may appear in
// either order. But suppose that Ann posts a question, Bob reads it and posts an answer, and Eve sees the answer without the question.

// %% jupyter={"source_hidden": true}
// Drawing: Eve sees the answer, but not the question
answerWithoutQuestion()

// %% [markdown]
// Follow the bars in order of time, and you find a chain in which each operation may have *caused* the next. Eve's last read is at the
// end of that chain, so it should not miss the write at its start.
//
// Much as with lesson 15's *happened-before*, which orders events by what could have influenced what, we say that operation A
// **causally precedes** B if
//
// - the same client issued A before B, or
// - B is a read that returned the value written by A, or
// - a chain of such steps leads from A to B.
//
// The two flags have no such chain from one write to the other, so we can let Ann and Bob disagree about which came first. Each tells the
// story as it looked from their side:
//
// - Ann's order: "I raised my flag and saw none of Bob's, so he must have raised his afterwards."
// - Bob's order: "I raised my flag and saw none of Ann's, so she must have raised hers afterwards."
//
// Ann's order has to explain only what *she* saw, so it leaves out other clients' reads. But it contains everybody's writes, because she
// might read any of them. A write that has not reached her yet simply goes at the end.
//
// > A history is **causally consistent** if every client has such an order that explains its reads. No order may put an operation ahead of
// > one that causally precedes it.
//
// So the flags are allowed, but the forum is not: in Eve's order the question must come before her last read, which would then see it.
//
// Because unrelated writes may be seen in any order, a causal store need not wait. A replica confirms a write immediately, and then sends
// it to the others with a list of the writes that it depends on. They hold it back until they have applied those, so the answer never
// appears before the question. This works even in a partition, provided that each client is **sticky**: it stays with one replica.
//
// If those lists cost too much, each replica can simply send its own clients' writes to the others in order, as if through a pipe. Then
// everyone sees one writer's writes in the order in which they were issued, but different writers' writes may arrive in any order. This
// weaker model is called **PRAM** (*pipelined RAM*, because it was designed for shared memory). Had Ann posted both the question and the
// answer, PRAM would keep them in order. But the answer is Bob's, so Eve may see it first.
//
// Where does [eventual consistency](../3-gossip/30-epidemics.ipynb) fit in? It is a separate promise: replicas converge once writes stop,
// whatever you may read until then. Causal consistency alone does not imply it, because replicas that apply two unrelated writes to a key
// in different orders may disagree forever.
//
// ## 6 · The session guarantees
//
// Let's return to the change that vanished when you reloaded the page. Many web applications send all writes to one database server, the
// leader, and spread the reads over followers, which copy its writes a little later. Each read may go to a different server. Here Ann
// uploads a photo, and the follower lags behind.

// %% jupyter={"source_hidden": true}
// Drawing: a leader, a lagging follower, and two clients that move between them
missingPhoto()

// %% [markdown]
// Ann's upload is confirmed, but her next read goes to the follower, and her photo is missing. Bob sees the photo at the leader, reloads
// the page, and it is gone. Both notice the trouble within their own sequence of operations, or *session*. So a modest promise to a single
// client, a **session guarantee**, is enough:
//
// - Ann needs **read your writes**: after a client has written a key, its reads of that key return that write or a later one. That would
//   not help Bob, who wrote nothing.
// - Bob needs **monotonic reads**: once a client has seen a write, its later reads of that key never return an older one. That would not
//   help Ann, who read only once.
//
// To get both, a client can remember the highest position in the leader's log that it has written or seen, and read only from a replica
// that has reached it.
//
// Two more session guarantees concern the order of writes. If Ann goes on to post a link to her photo, the link should not appear first.
// **Monotonic writes** ensures that: a client's writes take effect everywhere in the order in which it issued them. And our forum lacked
// **writes follow reads**: a client's write takes effect everywhere only after the writes that it had read. Followers that apply one
// leader's log in order provide both.
//
// Here are the models side by side. Each of the first three implies the next.
//
// | model | what it promises | can both sides of a partition answer? |
// |---|---|---|
// | linearizable | one order, which agrees with real time | no |
// | sequential | one order, which keeps each client's sequence | no |
// | causal | causes before effects; includes all four session guarantees | yes, with sticky clients |
// | PRAM | each writer's writes in order; includes the first three session guarantees | yes, with sticky clients |
// | eventual | only that replicas converge | yes |
//
// ## What to remember
//
// - A consistency model is a set of allowed histories. Linearizability means one order that agrees with real time, as if there were one
//   copy.
// - Overlapping majorities are not enough: a read must also make sure that a majority has the value that it returns.
// - From strong to weak: linearizable, sequential, causal, PRAM. Only the first rules out stale reads, and only the last two let both
//   sides of a partition keep answering sticky clients.
//
// Test yourself:
//
// 1. A register holds 12, and Ann's write of 31 times out. Bob then reads 12, and an hour later 31. Is that linearizable?
// 2. In ABD, the register made of majorities, why does a write first query a majority for its versions?
// 3. Ann and Bob each raise their own flag, and then read the other's as not raised. Is the history of each flag sequentially consistent?
//    Is the whole history?
//
// <details><summary>Answers</summary>
//
// 1. Yes. A write without a response may take effect at any later time.
// 2. Otherwise it might pick a low counter, and lose to a write that had completed earlier.
// 3. Each flag's is: put the read before the write. No order does so for both, so sequential consistency is not local.
// </details>
//
// This problem is optional practice.

// %% tags=["recorded"]
// Problem: What may this read return?
distsys.problems.Problems.named("register-read", 50)

// %% [markdown]
// ## The reading
//
// Jepsen, [*Consistency Models*](https://jepsen.io/consistency/models). This is optional. Read the page with the map, and the page for each model
// from *linearizable* downwards. The other half of the map belongs to lesson 50b. Look for three things:
//
// 1. What does an arrow between two models mean?
// 2. Which models allow a stale read?
// 3. What do the colours say about a partition?
//
// Then make a glossary from the map: for each name, write in one sentence what the model guarantees, using the word *client* or
// *operation*.

// %% [markdown] tags=["written:50-reading"]
// **Read and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what is a model, and what does an arrow mean?* | *about histories, clients and failures?* | *definitions, citations?* | *a store that fits no name? a history that settles nothing?* |
//
// <details><summary>Our four boxes, and four points yours should cover. Fill in yours first.</summary>
//
// - **Claim.** Models are sets of histories, ordered by inclusion. During a partition, each is available to all clients, available only to
//   sticky clients, or unavailable.
// - **Assumption.** Only the clients' histories count, and an operation without a response may or may not have taken effect. Available
//   means that every server that is up answers.
// - **Evidence.** Formal definitions in the cited papers; the availability colours come from Bailis et al. (2014). No measurements.
// - **What would break it.** Names that mean different things to different people: *causal consistency* has several definitions, and
//   "strong consistency" has no agreed one.
//
// **Score yourself**, one point for each of these:
//
// 1. A model is a set of allowed histories; an arrow means that one set is contained in the other.
// 2. Order and recency are different questions: sequential consistency allows stale reads, and linearizability does not.
// 3. Only some models can stay available during a partition, and some of those only for sticky clients.
// 4. People use the same names differently; what counts is the definition.
// </details>

// %% [markdown]
// ## The next problem
//
// You can now say exactly what it means for copies to act as one, and check it. But each of our operations read or wrote a single key. A
// deposit reads a balance and then writes it, and even on a single copy, another client can get in between. Does it help to wrap both steps
// in a transaction? [Lesson 50b](50b-isolation-levels.ipynb) asks **whether transactions act as if each ran alone.**
//
// The elective [lesson 51](51-baseball.ipynb), whose paper the syllabus assigns, uses a baseball game to ask which reader needs which
// guarantee. And if you would like to build a linearizable store on your own Raft now, you can take [lab 60](60-lab-kv.ipynb), the main
// route's finale, right after this lesson.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### The write-back, message by message
//
// Let's replay the story of section 3 on `Replica`. When Bob reads, only s1 has Ann's 31, and afterwards s1 is cut off, so Eve has to rely
// on s2 and s3.

// %%
int S1 = 0, S2 = 1, S3 = 2, BOB = 4;         // clients are numbered after the replicas
void writeAt(Client c, int replica, long value) {
    c.call(c.node(replica), new Replica.Write(value), seconds(10));
}
void readAt(Client c, int replica) {
    c.call(c.node(replica), new Replica.Read(), seconds(10));
}

// %%
var slowStores = slowFromS1(ms(17), ms(2), ms(200));     // start, length, extra delay
var normal = cluster(3, Replica::new).names("s1", "s2", "s3").latency(constant(ms(2)))
        .fault(slowStores).partition(ms(45), ms(200), S1, BOB)
        .client("Ann", c -> { writeAt(c, S1, 12); writeAt(c, S1, 31); })
        .client("Bob", c -> { c.pause(ms(30)); readAt(c, S1); })
        .client("Eve", c -> { c.pause(ms(50)); readAt(c, S3); }).run(ms(100));
drawReads(normal).title("What does Bob’s read leave behind for Eve?")

// %% [markdown]
// Follow the colour. The replies from s2 and s3 still say 12, so s1 sends them its 31 before it answers Bob. That is why Eve gets 31,
// although she never hears from s1.
//
// ### Take the write-back away
//
// How much of the write-back do we need? This optional puzzle takes a different shortcut from the one in section 3.

// %% tags=["recorded"]
// Level: Half a write-back
distsys.levels.Levels.named("half-a-write-back")

// %% [markdown]
// For our tests further down, here is a replica with no write-back at all.

// %%
class NoWriteBack extends Replica {
    @Override void finishRead(String op, Pending p) { respond(p); }
}
boolean isLinearizable(Run<?> run) {
    return check(run.history(), linearizable(register())).passes();
}

// %% [markdown]
// ### Causal clients may disagree forever
//
// Unlike in sequential consistency, two clients may have different orders. Here Ann and Bob each set the title of a document. Each write
// then arrives at the other's replica, and replaces the value there.

// %%
var crossed = Story.of("""
        ann: write title 1 | bob: write title 2
        ann: read title 2 | bob: read title 1
        """);
timeline(crossed, Model.CAUSAL, Model.SEQUENTIAL)

// %% [markdown]
// Ann's order is "write 1, write 2, read 2", and Bob's is "write 2, write 1, read 1". No single order explains both reads. But neither
// write causally precedes the other, so the two clients may disagree, even forever. That replicas agree once writes stop is a separate
// promise, *eventual consistency* (lesson 55).
//
// Now no client has to wait. A replica applies a write and answers immediately. It then sends the write to the other replicas, together
// with its **dependencies**: the writes that it had applied before. They hold the write back until they have applied those too. Every
// replica thus applies causes before their effects, and its order explains the reads that it serves. This works even in a partition,
// provided that each client is **sticky**: it stays with one replica.
//
// ### PRAM: each writer's writes in order
//
// Tracking dependencies is costly. What if each replica just sends its own clients' writes to the others, in order?
//
// > A history satisfies **PRAM** (*pipelined RAM*) if each client has its own order, of all writes and its own reads, that explains those
// > reads and keeps every client's operations in the order in which they were issued.
//
// What we lose is the link from a write to another client's read. Here is the chain in the forum of section 5, with Q for the question
// and A for the answer:

// %% jupyter={"source_hidden": true}
// Drawing: the causal chain in the forum
causalChain()

// %% [markdown]
// Causal consistency respects the whole chain, so Eve's last read had to return the question. PRAM ignores the first arrow when it builds
// Eve's order. The two posts have different writers, so her order may be "write A, read A, read Q, write Q".
//
// The guarantee that PRAM lacks is **writes follow reads**: a client's write takes effect everywhere only after the writes that this
// client had read.
//
// ### Providing the session guarantees
//
// Three of the four guarantees follow from PRAM. Here is how applications get them, for Ann and Bob of section 6.
//
// - **Read your writes:** after a client has written a key, its reads of that key return that write or a later one. This protects Ann, but
//   not Bob, who wrote nothing. A common remedy is to read from the leader after a write. Ruby on Rails can do so automatically, by default
//   for two seconds, which fails if a follower lags by more.
// - **Monotonic reads:** once a client has seen a write, its later reads never return an older state. This protects Bob, but not Ann, who
//   read only once. A common remedy is to send each user to the same replica every time, which works until that replica fails.
// - **Monotonic writes:** a client's writes take effect everywhere in the order in which it issued them. Below, Ann stores a file and then
//   a link to it, but the link reaches Bob's replica first. Followers that apply one leader's writes in order prevent this.

// %%
var deadLink = Story.of("""
        ann: write file 1
        ann: write link 2
        bob: read link 2
        bob: read file nothing
        """);
timeline(deadLink, Model.MONOTONIC_WRITES, Model.MONOTONIC_READS, Model.PRAM)

// %% [markdown]
// One mechanism provides all four. The client remembers the writes that it has *made*, and those that it has *seen*: all that a replica
// had when it answered one of the client's reads. It sends both sets with each request, and the replica checks that it is not behind:
//
// | before it serves | the replica must have the writes that the client made | the replica must have the writes that the client has seen |
// |---|---|---|
// | a read | read your writes | monotonic reads |
// | a write | monotonic writes | writes follow reads |
//
// If the replica is behind, the client waits or tries another. For the second row, replicas must also pass writes on in the order in which
// they applied them. In practice the sets are compressed into a small **session token**; with one leader, a position in its log is enough.
// Azure Cosmos DB's default level, *session*, uses such tokens. MongoDB's causally consistent sessions give all four guarantees, if reads
// and writes both use its `majority` setting.
//
// ### The models side by side
//
// Which model should you ask for? The weakest one that rules out the surprises that your program cannot handle.

// %% jupyter={"source_hidden": true}
// Drawing: which model implies which
strongerAndWeaker()

// %% [markdown]
// | model | what it guarantees | a history that violates it | can be available in a partition? |
// |---|---|---|---|
// | linearizable | one order, which agrees with real time | the old gate | no |
// | sequential | one order, which agrees with each client's own | the two flags | no |
// | causal | causes before effects | the answer without its question | to sticky clients |
// | PRAM | each writer's writes in order | the dead link | to sticky clients |
// | read your writes | I see what I wrote | Ann's missing photo | to sticky clients |
// | monotonic reads | what I saw does not vanish | Bob's reload | yes; see below |
// | monotonic writes | my writes appear in order | the dead link | yes; see below |
// | writes follow reads | my writes appear after what I read | the answer without its question | yes; see below |
//
// Only the first row guarantees that you see *other* clients' recent writes.
//
// Don't confuse linearizability with *serializability* ([lesson 50b](50b-isolation-levels.ipynb)). That makes whole transactions, each of
// which may touch many keys, appear to run one at a time, but in an order that may ignore real time.
//
// ### Four loose ends
//
// **Can we check one key at a time?** With linearizability, yes. If each register is linearizable, each operation has a point in real
// time. Sort all the points, and you have one order for the whole history. This property, **locality**, also lets you build a linearizable
// store from independent registers. Sequential consistency lacks it. In section 4, `annFlag` alone is sequentially consistent, since we
// can put the read first, and so is `bobFlag`. But those two orders contradict each other.
//
// **Can ABD provide compare-and-set?** No. *Compare-and-set* means "write 31 only if the value is still 12", as one atomic step. Two
// coordinators could both see 12 in the query phase, and both go ahead. It takes a consensus protocol such as Raft (lessons 44 and 45).
// Locks built from registers alone do exist, such as Peterson's lock and Lamport's bakery lock, but one crashed client can block all the
// others.
//
// **Must a session carry long lists of writes?** No. Each replica numbers the writes that it accepts from clients, and they spread in that
// order, so one number per replica describes a set. This is a *version vector*. Suppose that Bob has seen `{s1: 4, s2: 7}`: the first four
// writes accepted by s1, and the first seven accepted by s2. A replica that has `{s1: 5, s2: 6}` lacks one of these, so it must not answer
// his read yet.
//
// **How can three session guarantees stay available to a client that moves?** A session token would make it wait. Instead, a store
// can hide each write until every replica has it, and all that came before it. Any replica can then show a client whatever that client has
// seen elsewhere. This does not work for *read your writes*: if Ann writes on one side of a partition and then moves to the other, her
// write is not there. The optional part of lesson 53 runs such a store.
//
// ### A causal store
//
// What does the store of section 5 look like in code? Each update lists all the updates that its origin had applied. Real stores compress
// this list, for example into a vector clock (lesson 15).

// %%
class CausalReplica extends Node<Object> {
    record Write(String key, long value) {}
    record Read(String key) {}
    record Value(String key, Long value) {}
    record Update(String id, Write write, List<String> dependencies) {}

    Map<String, Long> data = new TreeMap<>();
    List<String> applied = new ArrayList<>();        // the ids of updates
    List<Update> waiting = new ArrayList<>();

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Read(String key)) send(from, new Value(key, data.get(key)));
        if (msg instanceof Write write) {
            String updateId = id() + "-" + applied.size();
            var update = new Update(updateId, write, List.copyOf(applied));
            apply(update);
            send(from, new Value(write.key(), write.value()));       // no waiting
            for (NodeId other : group()) if (!other.equals(id())) send(other, update);
        }
        if (msg instanceof Update update) { waiting.add(update); applyNext(); }
    }
    void applyNext() {
        for (Update update : waiting) {
            boolean ready = applied.containsAll(update.dependencies());
            if (!ready) continue;                    // RULE 3: causes first
            waiting.remove(update);
            apply(update);
            applyNext();                             // it may have unblocked another
            return;
        }
    }
    void apply(Update update) {
        data.put(update.write().key(), update.write().value());
        applied.add(update.id());
    }
}

// %% [markdown]
// Ann, Bob and Eve each use their own replica. The link from Ann's replica to Eve's is slow, so the answer arrives there before the
// question.

// %%
void post(Client c, int replica, String key, long value) {
    c.call(c.node(replica), new CausalReplica.Write(key, value), seconds(1));
}
void look(Client c, int replica, String key) {
    c.call(c.node(replica), new CausalReplica.Read(key), seconds(1));
}
History forumRun(int delay) {
    var run = cluster(3, CausalReplica::new).latency(constant(ms(2)))
        .client("ann", c -> post(c, 0, "Q", 1))
        .client("bob", c -> { c.pause(ms(10)); look(c, 1, "Q"); post(c, 1, "A", 2); })
        .client("eve", c -> { c.pause(ms(30)); look(c, 2, "A"); look(c, 2, "Q"); })
        .distances(slowFirstToLast(ms(delay)), 0, 1, 2, 0, 1, 2)   // each node's place
        .run(seconds(1));
    return keyedHistory(run);
}

// %%
int slowLink = 100;                                  // extra delay in ms
timeline(forumRun(slowLink), Model.CAUSAL, Model.LINEARIZABLE)

// %% [markdown]
// Eve's replica holds the answer back, so she sees neither post. Her view is stale, but it makes sense. (Both of her reads are stale. The
// checker highlights only one, which is enough to refute linearizability.) *Try it:* shorten the delay to 10 ms. Then restore it and
// delete rule 3, which gives you the forum history of section 5.
//
// ### Testing stores from the outside
//
// How do you find out what a store really provides? The Jepsen project runs random clients, injects faults, records the history, and
// checks it. We begin with our own register: two clients write and three read, each time at a random replica.

// %%
void ask(Client c, int replica, Object request) {
    try {
        c.call(c.node(replica), request, ms(300));
    } catch (Client.TimedOut noResponse) {
        // The history keeps this operation open.
    }
}
void write(Client c, int at, long value) { ask(c, at, new Replica.Write(value)); }
void read(Client c, int at) { ask(c, at, new Replica.Read()); }

// %%
long violations(Supplier<Replica> replica, double loss, int runs) {
    Cluster<Node<?>> busy = cluster(3, replica);
    for (int client : List.of(1, 2, 3, 4, 5)) {
        busy = busy.client("c" + client, c -> {
            for (int n = 1; n <= 8; n++) {
                if (client <= 2) write(c, c.random().nextInt(3), 100 * client + n);
                else read(c, c.random().nextInt(3));
            }
        });
    }
    return busy.latency(exponential(ms(1), ms(10))).loss(loss).withoutFields()
            .until(seconds(5)).seeds(1, runs)
            .count("not linearizable", run -> !isLinearizable(run)).hits();
}

// %%
int runs = 200;
double loss = 0.15;                                  // of all messages
long without = violations(NoWriteBack::new, loss, runs);
long with = violations(Replica::new, loss, runs);
System.out.println("Not linearizable, of " + runs + " runs: "
        + without + " with NoWriteBack, " + with + " with Replica");

// %% [markdown]
// Without the write-back, fewer than one run in ten fails, so a casual test could miss the bug. *Try it:* delete rule 2, and run the cells
// from `Replica` onwards again. Why does the write-back no longer suffice?
//
// <details><summary>Answer</summary>
//
// A late `Store` now replaces a newer version with an older one. A majority that had a completed write can lose it again.
// </details>
//
// Now for four stores from the library. In each run, four sticky clients use two keys, and one of three servers is cut off for a quarter
// of a second.
//
// | store | what it does |
// |---|---|
// | single copy | one server does all the work; the others forward requests to it |
// | primary, backups | one server, the primary, orders and confirms the writes; its backups receive them later, and answer reads from what they have |
// | quorum | majorities without the write-back; the network also loses 15% of the messages |
// | last writer | every server answers on its own; of two writes, the one with the later *clock reading* wins; clocks are up to 300 ms apart |

// %%
var stores = List.of(          // name, server, the clients' habit, skew in ms, loss
    new TestedStore("single copy", SingleCopy::new, Habit.LISTS, 0, 0),
    new TestedStore("primary, backups", () -> new PrimaryBackup(3), Habit.LISTS, 0, 0),
    new TestedStore("quorum", () -> new Quorum(3), Habit.REGISTERS, 0, 0.15),
    new TestedStore("last writer", () -> new LastWriter(3), Habit.REGISTERS, 300, 0));
var tested = testStores(stores, 30, Model.LINEARIZABLE, Model.SEQUENTIAL, Model.CAUSAL,
        Model.PRAM, Model.READ_YOUR_WRITES, Model.MONOTONIC_READS);
tested

// %% [markdown]
// The primary-backup store has one order of writes, and yet it is not sequential. It confirms a write before the client's own backup has
// it, so the client can miss its own write: it skips the wait that section 4 asked for. The quorum column is a warning about testing. It
// shows no violation of monotonic reads, although the level *Which gate?* has one.
//
// The last-writer store violates PRAM even without a partition. Suppose that Bob has read Ann's write, and overwrites it at a server whose
// clock is behind. His write gets the older timestamp, so it is confirmed and immediately discarded. He then reads Ann's value again. Why
// does the table show no violation of *read your writes*? That guarantee lets him read a write that is later than his own, and by the
// store's timestamps, Ann's is later. PRAM also takes into account that he had read her value *before* he wrote.
//
// Beware that definitions differ here. [Jepsen's page](https://jepsen.io/consistency/models/pram) equates PRAM with read your writes,
// monotonic reads and monotonic writes together. For that to hold, one order must explain all that a client sees. Our table tests each
// session guarantee separately, so a store can pass those tests and still violate PRAM.
//
// ### How long a checker takes
//
// Your search may try every order. For n concurrent writes and a read that no order explains, that takes S(n) = 1 + n · S(n − 1) steps,
// which is over 100,000 for n = 8. Remembering the states that you have visited helps, but the general problem is NP-complete (Gibbons and
// Korach, 1997). Testers therefore keep histories short, check each key separately, and write each value only once, so that every read
// identifies its write.

// %% [markdown]
// ### Eight questions
//
// 1. A history violates PRAM. What do you know about causal consistency, and about monotonic reads?
// 2. Which models does a history without any reads satisfy?
// 3. A store answers every read with `nothing`, forever. Which session guarantees does it provide?
// 4. Can a history be linearizable for x alone and for y alone, and still not be linearizable? What about sequential consistency?
// 5. Why is a write that timed out the hardest operation for a checker?
// 6. Why does an ABD write begin with a query? Could each coordinator just count its own writes?
// 7. Ann changes the gate and phones Bob, who then reads the old gate. Has the store violated causal consistency?
// 8. Ann writes x and Bob writes y. Eve sees x and then no y; Dan sees y and then no x. What is the strongest model that allows this?
//
// <details><summary>Short answers</summary>
//
// 1. It violates causal consistency, which implies PRAM. It may or may not satisfy monotonic reads.
// 2. All of them, because there is nothing to explain.
// 3. All except read your writes. No client ever sees a write, so none sees one vanish or arrive out of order.
// 4. No, because linearizability is local. Sequential consistency is not, as the two flags show.
// 5. It may take effect at any later time or never, so the checker has to consider it until the end of the history.
// 6. No. A coordinator that had handled few writes would pick a low counter, and its write would lose against one that had completed
//    earlier.
// 7. No. The phone call is not in the history, so the write does not causally precede the read. Only linearizability covers this case.
// 8. Causal consistency. The writes are unrelated, so Eve's order may have x first and Dan's y first. No single order explains both.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | history | who called what when, and what came back |
// | consistency model | a set of allowed histories |
// | linearizable | every operation seems to take effect at one moment between its call and its return |
// | write-back | the second phase of a quorum read, which stores the value on a majority before returning it |
// | sequential | all clients see one order of operations, and each client's own operations appear in it in the order in which they were issued |
// | causal, PRAM | each client may see its own order of the writes; PRAM: it preserves the order of each client's writes; causal: it also puts a write after everything that its writer had written or read, and whatever causally precedes those |
// | session guarantee | what a single client can rely on, such as reads that never go back in time, or seeing its own writes |
// | sticky | of a client: it always asks the same server |
//
// ### Further
//
// - M. Herlihy, J. Wing, *Linearizability: a correctness condition for concurrent objects*, TOPLAS 12(3), 1990.
// - H. Attiya, A. Bar-Noy, D. Dolev, *Sharing memory robustly in message-passing systems*, JACM 42(1), 1995.
// - D. Terry and others, *Session guarantees for weakly consistent replicated data*, PDIS 1994.
// - M. Kleppmann, *Designing Data-Intensive Applications*, first edition, chapters 5 and 9.
// - In the list `stores`, `new Quorum(3, true)` adds the write-back. Which violations disappear?

// %% tags=["check"]
{
    BiConsumer<History, String> expect = (history, verdicts) -> {
        var map = ModelMap.of(history);
        for (String word : verdicts.split(" ")) {
            Verdict wanted = word.startsWith("-") ? Verdict.FAIL : Verdict.PASS;
            assert map.verdict(Model.of(word.replaceFirst("^-", ""))) == wanted : word + " in\n" + history;
        }
    };
    expect.accept(staleGate(), "sequential -linearizable");
    expect.accept(Story.of("a: write g 12\na: write g 31\nb: read g 31\nb: read g 12"), "-sequential");
    assert dragTheReads().text().contains("write 12, read 12, write 31, read 31") : dragTheReads().text();
    expect.accept(withoutWriteBack(), "sequential -linearizable");
    expect.accept(flags, "causal -sequential");
    for (String key : List.of("annFlag", "bobFlag")) expect.accept(flags.only(o -> o.input().toString().contains(key)), "sequential");
    var forum = Story.of("a: write q 1\nb: read q 1\nb: write r 2\ne: read r 2\ne: read q nothing");
    expect.accept(forum, "pram -causal -writes-follow-reads monotonic-writes monotonic-reads read-your-writes");
    expect.accept(Story.of("a: write p 1\na: read p nothing"), "monotonic-reads -read-your-writes -pram");
    expect.accept(Story.of("a: write p 1\nb: read p 1\nb: read p nothing"), "read-your-writes -monotonic-reads -pram");
    var lagging = laggingFollower();
    Function<String, String> heardBy = who -> lagging.trace().ofKind(Kind.DELIVER).stream().filter(e -> e.to().name().equals(who))
            .map(e -> e.payload().replace("\"", "")).collect(Collectors.joining(", "));
    assert heardBy.apply("Ann").equals("ok, nothing") && heardBy.apply("Bob").equals("photo, nothing") : lagging.text();
    expect.accept(deadLink, "monotonic-reads read-your-writes -monotonic-writes -pram");
    expect.accept(crossed, "causal -sequential");
    expect.accept(Story.of("a: write x 1 | b: write y 2\ne: read x 1 | d: read y 2\ne: read y nothing | d: read x nothing"),
            "causal -sequential");
    expect.accept(Story.of("a: write x 1\nb: read x 1\nb: write x 2\nb: read x 1"), "read-your-writes -pram");
    expect.accept(forumRun(100), "causal -linearizable");
    expect.accept(forumRun(10), "linearizable");
    assert forumRun(100).byProcess().get("eve").stream().allMatch(o -> ((List<?>) o.output()).get(1) == null) : "Eve sees neither";
}

// %% tags=["check"]
{
    BiFunction<distsys.see.interactive.States, String, String> dragging = (bars, name) -> bars.controls(bars.start()).stream()
            .filter(control -> control.name().equals(name)).findFirst().get().targets().stream()
            .map(state -> bars.caption(state).verdict().substring(0, 1)).collect(Collectors.joining());
    // A read begins at 5 to 16 and takes 4, and Ann's second write lasts from 9 to 15.
    assert dragging.apply(dragTheReads().states(), "Bob’s read").equals("✓✓✓✓✓✓✓✓✓✓✗✗");
    assert dragging.apply(newThenOld().states(), "Eve’s read").equals("✓✓✓✓✓✓✗✗✗✗✗✗") && newThenOld().text().contains("Not linearizable");

    var groups = pickTheMajorities().states();
    assert groups.caption(groups.start()).text().contains("Not linearizable: first 31, then 12") : groups.caption(groups.start());
    var all = new ArrayList<>(List.of(groups.start()));
    for (int i = 0; i < all.size(); i++) for (var control : groups.controls(all.get(i))) {
        for (int next : control.targets()) if (!all.contains(next)) all.add(next);
    }
    var broken = all.stream().filter(state -> groups.caption(state).verdict().startsWith("✗"))
            .map(state -> groups.controls(state).stream().map(control -> "" + control.value()).collect(Collectors.joining())).sorted();
    // The digits: write-back, Bob's replicas, Eve's replicas
    assert all.size() == 128 && broken.toList().equals(List.of("0101011", "0110011", "0111011"));
    assert all.stream().filter(state -> groups.caption(state).verdict().startsWith("✓")).count() == 2 * 4 * 4 - 3;
}

// %% tags=["check"]
{
    Function<Supplier<Replica>, Cluster<Replica>> threeOf = replica -> cluster(3, replica).names("s1", "s2", "s3");
    Function<Run<?>, List<String>> readsOf = run -> run.history().operations().stream().filter(op -> op.process().startsWith("Bob"))
            .map(op -> op.isOk() ? "" + Objects.requireNonNullElse(op.output(), "nothing") : "no response").toList();
    assert normal.trace().ofKind(Kind.DELIVER).stream().filter(e -> e.to().index() == S1 && e.from().index() != S1)
            .filter(e -> e.time() > ms(30).toNanos() && inWords(e.message()).equals("Reply 12")).count() == 2 : "s2 and s3 still have 12";
    assert readsOf.apply(normal).equals(List.of("31")) && isLinearizable(normal) && normal.sent("Store") == 9 : "one write-back";
    assert normal.history().byProcess().get("Eve").getFirst().output().toString().equals("31");
    assert !isLinearizable(threeOf.apply(NoWriteBack::new).latency(constant(ms(2))).fault(slowStores).partition(ms(45), ms(200), S1, BOB)
            .client("Ann", c -> { write(c, 0, 12); write(c, 0, 31); }).client("Bob", c -> { c.pause(ms(30)); read(c, 0); })
            .client("Eve", c -> { c.pause(ms(50)); read(c, 2); }).run(ms(100))) : "this write-back matters";
    assert drawReads(normal).text().contains("follows Ann’s 31") : "the followed value";
    for (int bobAt : List.of(15, 22, 60)) {            // the write-back may be missing, or outside the picture
        assert !drawReads(threeOf.apply(Replica::new).latency(constant(ms(2))).fault(slowStores)
                .client("Ann", c -> { writeAt(c, S1, 12); writeAt(c, S1, 31); })
                .client("Bob", c -> { c.pause(ms(bobAt)); readAt(c, S1); }).client("Eve", c -> {}).run(ms(100))).html().isEmpty();
    }
    for (Supplier<Replica> kind : List.<Supplier<Replica>>of(NoWriteBack::new, Replica::new)) {
        Run<?> calm = threeOf.apply(kind).latency(constant(ms(2))).distance(ms(2), 0)
                .client("Ann", c -> write(c, 0, 31)).client("Bob", c -> { c.pause(ms(25)); read(c, 0); read(c, 2); }).run(ms(200));
        ToIntBiFunction<Run<?>, Integer> storeTo = (run, to) -> (int) run.trace().ofKind(Kind.SEND).stream()
                .filter(e -> e.type().equals("Store") && e.to().index() == to).findFirst().get().seq();
        Run<?> lost = calm, late = calm;
        for (int to = 1; to <= 2; to++) {
            lost = lost.losing(storeTo.applyAsInt(lost, to));
            late = late.delaying(storeTo.applyAsInt(late, to), ms(100));
        }
        boolean writesBack = !(calm.node(0) instanceof NoWriteBack);
        assert isLinearizable(calm) && isLinearizable(lost) == writesBack && isLinearizable(late) == writesBack : lost.history();
        assert readsOf.apply(lost).equals(List.of("31", writesBack ? "31" : "nothing")) : readsOf.apply(lost);
        assert (ModelMap.of(lost.history()).verdict(Model.MONOTONIC_READS) == Verdict.FAIL) != writesBack : "monotonic reads";
    }
    assert without > 0 && without < runs / 10 && with == 0 : without;

    Function<String, List<Boolean>> violated = model -> Pattern.compile("\\d+").matcher(tested.text().lines()
            .filter(line -> line.startsWith(model)).findFirst().get()).results().map(n -> !n.group().equals("0")).toList();
    assert violated.apply("Linearizable").equals(List.of(false, true, true, true)) : tested.text();
    assert violated.apply("Sequential").equals(List.of(false, true, false, true)) : tested.text();
    assert violated.apply("Read your").equals(List.of(false, true, false, false)) : tested.text();
    assert violated.apply("Monotonic reads").equals(List.of(false, false, false, false)) : tested.text();
    assert ModelMap.of(stores.getLast().history(false, 1)).verdict(Model.PRAM) == Verdict.FAIL;
    long steps = 1;
    for (int n = 1; n <= 8; n++) steps = 1 + n * steps;
    assert steps > 100_000;
}

// %% tags=["check"] without="RULE 1"
{ assert violations(Replica::new, 0.15, 200) > 0 : "rule 1"; }

// %% tags=["check"] without="RULE 2"
{ assert violations(Replica::new, 0.15, 200) > 0 : "rule 2"; }

// %% tags=["check"] without="RULE 3"
{
    var map = ModelMap.of(forumRun(100));
    assert map.verdict(Model.CAUSAL) == Verdict.FAIL && map.verdict(Model.PRAM) == Verdict.PASS : "rule 3";
}
