// %% [markdown] tags=["edition:6"]
// # 52 · CAP and PACELC
//
// **What does it cost to make many copies behave like one?**
//
// So far, every strong guarantee has made some client wait. Is that unavoidable? A booking site keeps copies of its data in several parts
// of the world, or *regions*. One day, the cable between Europe and Asia is cut.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.CapFigures.*;
import distsys.algo.store.*;
import distsys.algo.store.Customer.Habit;
import distsys.judge.check.Verdict;
import distsys.judge.check.map.ModelMap;
import distsys.judge.check.txn.Model;
import distsys.trace.History;

lesson("52-cap-and-pacelc")

// %% jupyter={"source_hidden": true}
// Drawing: Asia's dilemma
answerOrWait()

// %% [markdown]
// Put yourself in Asia's place. If you answer from your own copy, you may offer Bob a room that is gone. If you wait until you have heard
// from Europe, he may never get an answer. We will prove that no protocol escapes this choice, and then find that it is there even when no
// cable is cut.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 15–30 min · the assigned readings 90 min |
// | **Needs** | [26](../2-filesystems/26-replication-and-failover.ipynb): primaries and logs · [50](50-consistency-models.ipynb): linearizability |
// | **Goals** | state and prove the CAP theorem; explain what its labels miss; predict which requests are slow, and which fail in a partition; place a store in PACELC |
// | **Assumptions** | network: delays, distances, partitions · processes: do not crash · clocks: agree |
//
// ## 1 · Why can no store be both consistent and available?
//
// What does Bob want from the store? First, he wants the answer that a single copy would give him. That is **consistency** (C), which here
// means [lesson 50](50-consistency-models.ipynb)'s linearizability: each operation appears to take effect at one instant between its call
// and its return. So a read is never stale: it cannot miss a write that was acknowledged before it began.
//
// Second, he wants an answer at all. That is **availability** (A): every request to a server that is up eventually gets a response that is
// not a refusal. *Every* request counts, including those on the small side of a partition.
//
// And he wants both even while the cable is cut. That is **partition tolerance** (P): the guarantees must hold even if the network loses
// all messages between two groups of nodes, for any length of time.
//
// > **The CAP theorem** (conjectured by Brewer in 2000, proved by Gilbert and Lynch in 2002). If the network can be partitioned, no
// > replicated store can guarantee both linearizability and availability.
//
// To see why, suppose that some store does guarantee both. Cut off Asia for good while the room is empty, and compare two runs.

// %% jupyter={"source_hidden": true}
// Drawing: the two runs of the proof
twoRunsOfTheProof()

// %% [markdown]
// 1. **In the first run nothing is written, and Bob reads.** The store is available, so Asia answers. It is linearizable, so the answer is
//    "empty".
// 2. **In the second run Ann books the room.** The store is available, so Europe acknowledges her write without hearing from Asia. Then Bob
//    reads, at the same time as in the first run.
// 3. **Asia cannot tell the runs apart.** Cover Ann and Europe, and the two runs look alike. A server acts only on its own state,
//    its timers and the messages that it receives. No message crosses the partition, so all of these can be the same in both runs, and Asia
//    answers "empty" again.
// 4. **That answer is stale.** Ann's write returned before Bob's read began, so the history is not linearizable. This contradicts our
//    assumption.
//
// The proof uses nothing about the protocol, so it covers every store. It leaves only three ways out: Europe does not acknowledge, or Asia
// does not answer, or Bob gets old data. A timeout does not help, because it tells Asia that it may be cut off, but not what Ann wrote.
//
// The theorem is often quoted as "pick two of three". That misleads, because you cannot choose to have no partitions: "CA" only describes a
// store that promises nothing when one happens. On a healthy network you can have both C and A. The choice is which to give up *while a
// partition lasts*, and stores are labelled **CP** or **AP** after the one that they keep.
//
// ## 2 · Neither CP nor AP
//
// Let's try these labels on a very common design, the asynchronous primary-backup replication of
// [lesson 26](../2-filesystems/26-replication-and-failover.ipynb). The primary, in Europe, acknowledges writes immediately, and every 40 ms
// it sends its log to the backups in Asia and America. The backups forward writes to the primary, but answer reads from their own copies.
// So a read may be answered by the primary or by any other replica, and we call this the *primary and replicas* store.
//
// Ann books the room during a partition. Then Bob looks it up, and tries to book it too.

// %%
int delay = 10;                                // ms between regions, one way
var cutOff = regions(() -> primaryAndReplicas(), delay, EUROPE, ASIA)    // Ann, Bob
        .client("Ann", c -> {                  // tell: send, without waiting
            c.pause(ms(10)); c.tell(c.node(EUROPE), write("room", "Ann"));
        }).client("Bob", c -> {
            c.pause(ms(55)); c.tell(c.node(ASIA), read("room"));
            c.pause(ms(8));  c.tell(c.node(ASIA), write("room", "Bob"));
        }).partition(ms(5), seconds(1), ASIA, BOB).run(ms(79));
draw(cutOff, "Ann", "Europe", "Asia", "Bob")

// %% [markdown]
// Look at the two messages that end in the partition. The first is the log with Ann's booking. Without it Bob's read is stale, so the store
// is not consistent. The second is Bob's write, which gets no answer however long the partition lasts, so the store is not available
// either.
//
// It is **neither CP nor AP**: giving up one property does not earn you the other. Yet countless applications run well on this design. To
// see why, let's find out what it would cost to do better.

// %% [markdown]
// ## 3 · The replica in Java
//
// The *primary and replicas* store can surprise Bob even without a partition. Suppose that he books the room, and reloads the page. His
// write was applied in Europe, but his read is answered in Asia, which may not have it yet. There are two ways to fix that, and both make
// him wait.
//
// - **Rule 1: reads go to the primary too.** There are still three copies, but clients only ever see one, so we call this the *single copy*
//   store.
// - **Rule 2: acknowledge a write only when the client's own replica has applied it.** Reads stay local, but a write waits for its turn in
//   the log, so we call this the *ordered writes* store.
//
// One class, `Replica`, implements all three stores, without retries or failover. It extends `LogCopy`, in which the primary sends its log
// to the others every 40 ms. For rule 2, the primary reports each write's `position` in its log, so that the replica can tell when its own
// `log` has caught up.

// %%
class LogCopy extends Node<Object> {
    record Replicate(List<Step> log) {}
    record Tick() {}
    List<Step> log = new ArrayList<>();            // the writes applied here

    NodeId primary() { return group().getFirst(); }
    boolean isPrimary() { return id().equals(primary()); }
    boolean isRead(Ask ask) { return ask.steps().getFirst().isRead(); }

    @Override protected void start() { if (isPrimary()) after(ms(40), new Tick()); }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Replicate(var writes) && writes.size() > log.size()) {
            log = new ArrayList<>(writes);
        } else if (msg instanceof Tick) {
            var update = new Replicate(List.copyOf(log));
            for (NodeId s : group()) if (!s.equals(id())) send(s, update);
            after(ms(40), new Tick());
        }
    }
    Answer execute(Ask ask) {                      // on this server's own copy
        Step step = ask.steps().getFirst();
        if (!step.isRead()) log.add(step);
        Object latest = null;
        for (Step write : log) if (write.concerns(step.key())) latest = write.value();
        return new Answer(ask.ticket(), true, List.of(step.seeing(latest)));
    }
}

// %%
enum Store { SINGLE_COPY, ORDERED_WRITES, PRIMARY_AND_REPLICAS }

class Replica extends LogCopy {                    // clients Ask, and get an Answer
    record Forward(NodeId client, Ask ask) {}
    record Done(NodeId client, Answer answer, int position) {}   // in the log
    final Store store;
    List<Done> waiting = new ArrayList<>();        // responses not yet passed on
    Replica(Store store) { this.store = store; }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Ask ask when isPrimary() || canAnswer(ask) -> send(from, execute(ask));
            case Ask ask -> send(primary(), new Forward(from, ask));
            case Forward(NodeId client, Ask ask) -> {            // at the primary
                Answer answer = execute(ask);
                send(from, new Done(client, answer, log.size()));
            }
            case Done done -> waiting.add(done);
            default -> super.receive(from, msg);                 // copies the log
        }
        for (Done done : List.copyOf(waiting)) respond(done);
    }
    boolean canAnswer(Ask ask) {                   // without asking the primary?
        if (store == Store.SINGLE_COPY) return false;     // RULE 1: no local reads
        return isRead(ask);
    }
    void respond(Done done) {
        boolean ordered = store == Store.ORDERED_WRITES;
        boolean applied = log.size() >= done.position();
        if (ordered && !applied) return;                  // RULE 2: apply, then ack
        waiting.remove(done);
        send(done.client(), done.answer());
    }
}

// %% [markdown]
// Here is Bob's booking in *ordered writes*, first without rule 2 and then with it.

// %%
Run<?> ownWrite() {
    return regions(() -> new Replica(Store.ORDERED_WRITES), 10, ASIA)
            .client("Bob", c -> {
                c.call(c.node(ASIA), write("room", "Bob"), seconds(1));
                c.call(c.node(ASIA), read("room"), seconds(1));
            }).run(ms(75));
}
ruleSwitch(2, () -> ownWrite()).check("Bob's read is not stale", run -> !staleRead(run))
        .show(run -> draw(run, "Europe", "Asia", "Bob"))

// %% [markdown]
// Watch the "ok". With the rule, Asia holds it back until the log has arrived, so Bob gets lesson 50's *read your writes*. He can still
// miss one of *Ann's* writes, but then it is as if his read had come first. Take the writes in the order of the log, and put each read just
// after the last write that its replica had applied. That one order explains every read, so the store is sequentially consistent as long as
// each client stays with one replica.
//
// Rule 1 buys full linearizability, because every operation is executed on one copy, between its call and its return.
//
// ## 4 · Five stores in a partition
//
// Let's add two stores without a primary. In *quorum*, every operation asks a majority twice: first for the newest version, and then to
// store one. That is lesson 50's ABD, with a write-back in every read.
//
// *Last writer wins* never waits at all. Each server accepts writes on its own, and tells the others later. If Ann and Bob both book the
// room, every server ends up keeping the write with the later timestamp, as in lesson 15, and silently discards the other.
//
// | store | Bob's read waits for | Bob's write waits for |
// |---|---|---|
// | single copy | the primary | the primary |
// | quorum | a majority, twice | a majority, twice |
// | ordered writes | only Asia | the primary, and then Asia's copy of the log |
// | primary and replicas | only Asia | the primary |
// | last writer wins | only Asia | only Asia |

// %%
Map<String, Supplier<Node<?>>> stores() {
    var all = new LinkedHashMap<String, Supplier<Node<?>>>();
    all.put("single copy", () -> new Replica(Store.SINGLE_COPY));
    all.put("quorum", () -> new Quorum(SERVERS, true));          // with write-back
    all.put("ordered writes", () -> new Replica(Store.ORDERED_WRITES));
    all.put("primary and replicas", () -> new Replica(Store.PRIMARY_AND_REPLICAS));
    all.put("last writer wins", () -> new LastWriter(SERVERS));
    return all;
}

// %%
var question = "How many of the five are CP or AP?";
predict(question, "", "1", "3", "5")

// %% [markdown]
// To find out, we let a client in each region send random reads and writes, giving up on a request after 150 ms. From 200 ms to 600 ms, a
// partition isolates Asia.
//
// <!-- reveal -->

// %%
int apart = 10;                                // ms between regions, one way
Observed sample(Supplier<Node<?>> store, int runs) {
    return observePartition(regions(store, apart, EUROPE, ASIA, AMERICA), runs);
}
int runs = 12;                                 // per store, each with its own seed
var results = new LinkedHashMap<String, Observed>();
stores().forEach((name, store) -> results.put(name, sample(store, runs)));
partitionTable(results)

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from those runs
reveal(question, howManyCpOrAp(results))

// %% [markdown]
// As the theorem demands, no row has a tick in every column. *Single copy* and *quorum* are CP: they stay linearizable, and the client in
// Asia gets no answer at all. *Last writer wins* is AP: that client always gets an answer, which may be stale, although it does see its own
// writes. The other two answer all its reads and none of its writes, so they are neither.
//
// Don't rank the stores by how often they fail. *Last writer wins* is not sequentially consistent either, but it takes concurrent writes in
// different regions to expose that, and our clients mostly read.
//
// <!-- end of reveal -->
//
// One violation refutes a guarantee, whereas "holds" means only that these runs showed none. *Try it:* delete the line marked `RULE 1`,
// and run the cells again. Which store does *single copy* now match?
//
// ### What do the labels miss?
//
// Martin Kleppmann argues that CAP's definitions are too narrow to describe real systems, and our table shows why. The *primary and
// replicas* store can hide Bob's own booking from him, whereas *ordered writes* is sequentially consistent. That matters to a programmer,
// but CAP calls both "not consistent".
//
// Nor is CAP's availability what operators mean by the word. They mean *uptime*, the share of requests that succeed in time. Our quorum
// store keeps serving two of three regions, and if Asia's users can be routed there, they may notice no outage. Yet CAP calls it
// unavailable.
//
// Finally, the theorem is about a single key and one kind of fault. It says nothing about transactions, crashes or latency: an answer after
// an hour counts as available.
//
// ## 5 · Latency when there is no partition
//
// Partitions are rare, but distance slows down requests every day. A message between regions takes tens of milliseconds, and the speed of
// light limits what better hardware can do. Call this one-way delay **d**, and add 1 ms for every message, local or not. How long does Bob
// wait on a healthy network?

// %%
knob("one-way delay d (ms)", 0, 80, d -> latencyChart(stores(), d)).at(20)

// %% [markdown]
// Move the slider. The short bars stay at 2 ms, because those requests never leave Asia. The others grow by 2d for a trip to the primary
// and back, or by 4d for the quorum's two rounds. Writes in *ordered writes* also wait for the next copy of the log.
//
// Now look back at the table. **The operations that grow with d are exactly those that went unanswered in the partition.** That is no
// coincidence: to a waiting server, a partition is just a very long delay.
//
// Could a cleverer protocol avoid the wait? Recall lesson 50's printer: Ann and Bob each raise a flag, and then read the other's. If all
// that takes less than d, no message can cross in time, so both miss the other's flag, and no single order explains that. So even
// sequential consistency [makes reads or writes wait](#The-lower-bound). Only weaker guarantees come without waiting, such as eventual
// consistency and, if each client stays with one server, causal consistency and read your writes.
//
// ## 6 · PACELC: four quadrants
//
// Now we can see why anyone would build the *primary and replicas* store. On a healthy network, *single copy* is both linearizable and
// available, so CAP gives no reason to allow stale reads there. But with d = 20 ms, Bob's reads take 44 ms if they go to Europe, and only 2
// ms if they stay in Asia. By keeping them there, *primary and replicas* gives up consistency for **low latency**, which CAP never
// mentions.
//
// The whole lesson thus comes down to one decision. When Bob's request arrives, does Asia ask Europe first?

// %% jupyter={"source_hidden": true}
// Drawing: one decision, and what it means with and without a partition
askEuropeOrNot()

// %% [markdown]
// Neither branch is free. If Asia uses its own copy, it pays with consistency. If it asks Europe, it pays twice: with availability during a
// partition, and with latency the rest of the time. CAP describes only the arrows marked "partition", so Daniel Abadi added the others to
// the acronym:
//
// > **PACELC.** If there is a **P**artition, a store chooses between **A**vailability and **C**onsistency.
// > **E**lse, it chooses between **L**atency and **C**onsistency.
//
// The second choice has a price even when nothing fails, so it often shapes a design more than the first. A store's label names both
// choices, PA or PC and then EL or EC, which makes four *quadrants*.
//
// Beware that **PC is not CP**. A CP store must be linearizable. A PC store may have a weak guarantee, but it keeps that guarantee during a
// partition, even if some requests must go unanswered.
//
// The picture follows a read, but a store may treat writes differently. The *primary and replicas* store, which was neither CP nor AP, is
// PC/EL. It keeps reads fast at the risk of stale answers, which is EL. In a partition it leaves Bob's write unanswered rather than let it
// conflict with Ann's, which is PC. Abadi's 2012 paper gives that label to Yahoo's PNUTS, and finds [real
// databases](#Real-databases-in-PACELC) for the other three quadrants too, in their default configurations of that time:
//
// | | else latency (EL) | else consistency (EC) |
// |---|---|---|
// | **partition: available (PA)** | Dynamo, Cassandra, Riak | MongoDB |
// | **partition: consistent (PC)** | PNUTS | VoltDB, Megastore, Bigtable, HBase |
//
// Many stores let each request choose, so a quadrant describes a configuration rather than a product. To choose, ask what a wrong answer
// costs. Selling the last room twice is worse than making Bob wait, so bookings call for PC/EC. (They also need compare-and-set, because
// even on a single copy, Bob's plain write would replace Ann's.) A count of likes can be briefly wrong and repaired later, so PA/EL will
// do.

// %% [markdown]
// ### Your turn: which quadrant?
//
// Write a classifier that finds a store's quadrant from its requests. Stage 1 is the first half of the label: does the store answer during
// a partition?
//
// - `PA`: every request sent during the partition was answered, however late. If none was sent, that counts as `PA` too.
// - `PC`: at least one was never answered. We assume that the store kept silent to protect its everyday guarantee.
//
// Each `Asked` is one request. `at()` says when it was sent, and `took()` how long the response took, or `null` if none came. The
// partition, which the check calls "the cut", lasts from `cut`, inclusive, to `healed`, exclusive. All these are `Duration`s: compare them
// with `compareTo` or `toNanos()`. A request sent outside that time may lack a response too, but it doesn't count.
//
// Latency and the parameter `far` can wait for stage 2, so for now return `"PA/EL"` or `"PC/EL"`.

// %%
class MyClassifier implements Classifier {
    @Override public String letters(List<Asked> all, java.time.Duration cut,
            java.time.Duration healed, java.time.Duration far) {
        // BEGIN SOLUTION
        boolean available = true;
        long sum = 0, answers = 0;
        for (Asked a : all) {
            boolean during = a.at().compareTo(cut) >= 0 && a.at().compareTo(healed) < 0;
            // Available means that every request is answered, so one miss decides.
            if (during && a.took() == null) available = false;
            // The second half is about normal operation, and needs a response time.
            if (during || a.took() == null) continue;
            sum += a.took().toNanos();
            answers++;
        }
        // Multiplying instead of dividing compares the average without rounding.
        return (available ? "PA" : "PC") + (sum < answers * far.toNanos() ? "/EL" : "/EC");
        // END SOLUTION
    }
}

// %%
grade("52-pacelc", MyClassifier.class)

// %% [markdown]
// ### Stage 2: the latency
//
// Now compute the second half. A round trip to another region takes at least `far`. Consider the requests that were sent *outside* the
// partition and got a response; there is always at least one. If they took less than `far` on average, the label ends in `/EL`, and
// otherwise in `/EC`. Don't round to milliseconds.
//
// This simplifies Abadi's scheme, because it sees only the waiting, and not what the waiting buys.

// %%
grade("52-pacelc", MyClassifier.class)

// %% [markdown]
// ## What to remember
//
// 1. **During a partition, no store can guarantee both linearizability and availability,** because a server cannot know what happened on
//    the other side.
// 2. **The rest of the time, consistency costs latency.** A request that waits for another region is slow on a healthy network, and stuck
//    when that region is cut off.
// 3. **Describe operations, not products.** What does each guarantee, what does it wait for, and what happens to it in a partition?
//
// Test yourself. Then try [your classifier on our five stores](#Your-classifier-on-the-five-stores).
//
// 1. A Raft store with linearizable reads is split into three servers and two. Who gets answers, and what are its CAP and PACELC labels?
// 2. An isolated server immediately answers "try again later". Is the store available in CAP's sense?
// 3. A vendor promises linearizability and 99.999% uptime. Does that contradict the CAP theorem?
// 4. A store with majority quorums over three regions is slower than one that sends every request to a fixed primary. Both are
//    linearizable. Why would anyone choose the quorums?
//
// <details><summary>Our answers</summary>
//
// 1. Only clients that can reach the three. It is CP, and PC/EC, since it waits for a majority on a healthy network too.
// 2. No. A refusal does not count, or availability would be trivial.
// 3. No. Partitions may be rare, and most clients may be on the majority's side.
// 4. They keep serving two regions whichever server is cut off. The other store depends on its primary.
// </details>
//
// The problem below is optional practice.

// %% tags=["recorded"]
// Problem: Consistent, available or neither?
distsys.problems.Problems.named("cap", 52)

// %% [markdown]
// ## The readings
//
// These are optional.
//
// - Martin Kleppmann, [*A Critique of the CAP Theorem*](https://arxiv.org/abs/1509.05393), 2015, 14 pages. Start with his post
//   [*Please stop calling databases CP or AP*](https://martin.kleppmann.com/2015/05/11/please-stop-calling-databases-cp-or-ap.html), which
//   takes 15 minutes.
// - Eric Brewer, [*Spanner, TrueTime and the CAP Theorem*](https://research.google/pubs/spanner-truetime-and-the-cap-theorem/), 2017,
//   7 pages. Google's database Spanner, the subject of lesson 58, is CP. Yet it is available more than 99.999% of the time, which means at
//   most about 5 minutes of downtime a year.
//
// Look for three things:
//
// 1. In the critique: how do the definitions in the proof differ from the everyday meanings of the three words?
// 2. What does Kleppmann propose to ask about a store instead?
// 3. In Brewer's paper: why do the users of a CP store hardly ever notice an outage?
//
// Afterwards, you can write down your own verdict on CAP, under the lesson's “Going further”.

// %% [markdown] tags=["written:52-reading"]
// **Read and summarize** *A Critique of the CAP Theorem*. One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what do you know after reading that you did not know before?* | *what must be true of the network and the operations?* | *proof, example, experiment?* | *drop one assumption: what fails?* |
//
// <details><summary>Our four boxes, and five points yours should cover. Fill in yours first.</summary>
//
// **Claim.** CAP is too vague and too narrow to guide a design. Its three words mean different things to different authors, and with the
// definitions that make it provable, it says little about real systems. It is more useful to ask of each operation whether its latency must
// grow with the network's delay.
//
// **Assumption.** A partition can be treated as a very long delay, provided that it ends and that lost messages are sent again. What users
// experience as availability is the share of requests that are answered within some time limit. The bounds are for registers that are read
// and written, with unbounded delays and unsynchronized clocks.
//
// **Evidence.** The paper compares the definitions in the literature, and shows that Gilbert and Lynch's proof needs a partition that never
// ends, which rules out eventual consistency too. It then collects known bounds: for linearizability, both reads and writes must wait for
// the network; for sequential consistency, at least one of the two; and for causal consistency, neither. It measures no system.
//
// **What would break it.** If crashes, bugs or overload cause most outages, then sensitivity to network delay says little about
// availability. If delays are always far below the time limit, even operations that wait for the network are available. And bounds for
// single registers do not settle what transactions cost.
//
// **Score yourself**, one point for each of these:
//
// 1. The proof is about linearizability, and about a response from every working node; everyday "consistency" and "availability" mean other
//    things.
// 2. The formal result fits real systems badly. For example, many with very high uptime count as unavailable, an answer after a week counts
//    as available, and the proof needs a partition that never ends.
// 3. The alternative is to ask which operations must wait for the network, treating a partition as a long delay.
// 4. Stronger consistency makes more operations wait: both reads and writes, one of the two, or neither.
// 5. The evidence is an analysis of definitions, and proofs, but no measurements.
// </details>

// %% [markdown]
// ## The next problem
//
// Only one of our stores answered every request during the partition, and it offered just single reads and writes. But a transfer between
// two accounts needs a transaction, and CAP says nothing about those. Does a store that stays available have to give them up entirely?
// [Lesson 53](53-highly-available-transactions.ipynb) asks **what a transaction can still promise if no server may wait for another.**

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Your classifier on the five stores
//
// Here your classifier gets the requests from Asia and America in section 4's runs. One quadrant stays empty: why?

// %%
quadrants(new MyClassifier(), results, apart)

// %% [markdown]
// <details><summary>Answer</summary>
//
// *Single copy* and *quorum* are PC/EC, *last writer wins* is PA/EL, and the other two are PC/EL, because most requests are local reads.
// PA/EC stays empty. Such a store would wait for other regions on a healthy network, but stop waiting when it suspects a partition. None
// of ours changes its behaviour in that way.
// </details>

// %% [markdown]
// ### Real databases in PACELC
//
// In section 6's table, the PA/EL stores resemble our *last writer wins*, and the PC/EC stores our *single copy* or *quorum*. The two mixed
// quadrants show why we need both halves of the label.
//
// **PNUTS, built at Yahoo, is PC/EL.** It works like our *primary and replicas*: each key's writes go to one primary, and any replica
// answers reads. On a healthy network it allows stale reads to keep latency low, which is EL. During a partition it refuses writes that
// cannot reach the primary, rather than let them conflict, which is PC.
//
// **MongoDB was PA/EC.** On a healthy network, reads and writes went to the primary, as in *single copy*, which is EC. But if the primary
// was cut off, the other servers elected a new one and carried on. They lacked any writes that the old primary had acknowledged but not yet
// replicated. So the store gave up consistency to keep working, and Abadi counts that as PA, even though the minority side was not
// available in CAP's sense.
//
// Your classifier sees only the waiting, so it would label MongoDB `PC` because of that minority side.

// %% [markdown]
// ### How does a write reach the copies?
//
// We keep copies in several regions for two reasons: the data survives the loss of a region, and users have a copy nearby. A message
// within a region takes about a millisecond. Between regions it takes tens of milliseconds, and the speed of light limits what better
// hardware can do about that. We call this one-way delay **d**.
//
// The store maps keys to values. A client talks only to the server in its own region, sends one request at a time, and either reads or
// writes one key. Each server has a copy of the data and a **log**, the list of the writes that it has applied.

// %% jupyter={"source_hidden": true}
// Drawing: three regions, and the path of one write
pathOfOneWrite()

// %% [markdown]
// A read is much shorter: the nearest server answers from its own copy. Because the primary does not wait for the replicas, this is called
// *asynchronous* replication. Between steps 2 and 6 the copies differ, and the question is whether a client can notice.
//
// ### What does the C mean?
//
// "Behaves like a single copy" needs care, because an operation takes time: it begins when the client sends the request and ends when the
// response arrives. A record of these calls and returns is a *history*.
//
// > A history is **linearizable** if we can choose one instant for each operation, between its call and its return, such that every read
// > returns the value of the latest write to its key before that instant.
//
// The C of CAP means that all of a store's histories are linearizable. That rules out stale reads, such as Bob's in section 2. It also
// rules out something subtler. Once any read has returned a value, no later read may return an older one, even while the write is still in
// progress:

// %% jupyter={"source_hidden": true}
// Drawing: a history that is not linearizable
noInstantFits()

// %% [markdown]
// Bob saw the write, so it must take effect before his read ends. Cleo did not see it, so it must take effect after her read begins. But
// her read begins after his has ended, so no instant satisfies both.
//
// ### Late or lost?
//
// Couldn't an available store at least be linearizable whenever no message is lost? Not if messages can take arbitrarily long, which is
// called the *asynchronous model*. Take the second run, and deliver all the missing messages just after Bob has his answer. Now nothing was
// lost, only late. But Asia could not tell the difference when it answered, so Bob's read is still stale.
//
// If we know how long a message can take on a healthy network, timeouts help. Asia sends every request to Europe, waits for the longest
// possible round trip, and uses its own copy only if no reply comes. Such a store always answers, is linearizable as long as all messages
// arrive in time, and can catch up within a known time after a partition heals. But it does not escape the theorem. A timeout tells Asia
// that it is cut off, not what Ann wrote, so during the partition its answers can still be stale.
//
// ### What does the waiting buy?
//
// Press **Play** to watch Asia, in *ordered writes*, hold back an acknowledgement until its own copy has the write.

// %% jupyter={"source_hidden": true}
// Drawing: one write in the cluster view
whenAsiaAcknowledges(() -> new Replica(Store.ORDERED_WRITES))

// %% [markdown]
// Why is this store sequentially consistent? We need one order of all operations that respects each client's own order.
//
// For *ordered writes*, such an order always exists. List the writes as in the primary's log, and put each read just after the last write
// that its replica had applied. Suppose that the log is `x = 1`, `x = 2`, and Asia had applied only the first write when Bob read. Then the
// order is: write 1, Bob reads 1, write 2. This never swaps two of Bob's own operations:
//
// - His reads stay in order, because Asia only moves forward in the log.
// - His write comes after everything that he did before, because it goes to the end of the log.
// - His next read comes after that write, because rule 2 made him wait until Asia had applied it.
//
// ZooKeeper (lesson 48) works much like this. It is usually called CP, but is neither CP nor AP by default: its writes need a majority,
// and its reads are local and can be stale.
//
// In section 4's runs, a client that gives up cannot know whether its request took effect, so the checker treats it as a new client from
// then on.
//
// ### Delay sensitivity
//
// If we divide the growth of a bar in section 5 by the growth of d, we get its *slope*: the number of times that the operation waits for a
// message between regions.

// %%
int near = 10, far = 50;                       // two values of d, in ms
slopeTable(stores(), near, far)

// %% [markdown]
// A trip to the primary and back has slope 2, and the quorum's two rounds have slope 4. In *A Critique of the CAP Theorem*, Kleppmann
// proposes this **delay sensitivity** as a replacement for CAP: ask, for each operation, whether its latency grows with the network's
// delay. That covers partitions too, because to a waiting server a partition is just a very long delay. Look back at the table in section
// 4: in the isolated region, every operation with slope 0 was answered, and no other.
//
// ### The lower bound
//
// #### Could a cleverer store avoid the wait?
//
// Not if it is at least sequentially consistent. To see why, let's take a store that never waits. `LocalReplica` answers every request
// from its own copy, and sends its log to the others every 40 ms.

// %%
class LocalReplica extends Node<Object> {
    record Write(long time, int server, Step step) {
        boolean isOlderThan(Write other) {         // the server's number breaks ties
            return time != other.time ? time < other.time : server < other.server;
        }
    }
    record Replicate(List<Write> log) {}
    record Tick() {}

    final boolean lastWriterWins;
    Map<String, Write> data = new TreeMap<>();
    Set<Write> log = new LinkedHashSet<>();        // in the order of arrival

    LocalReplica(boolean lastWriterWins) { this.lastWriterWins = lastWriterWins; }
    @Override protected void start() { after(ms(40), new Tick()); }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Ask ask -> {                      // answered here, without waiting
                Step step = ask.steps().getFirst();
                long time = now().toNanos();
                if (!step.isRead()) apply(new Write(time, id().index(), step));
                Write held = data.get(step.key());
                Step result = step.seeing(held == null ? null : held.step().value());
                send(from, new Answer(ask.ticket(), true, List.of(result)));
            }
            case Replicate(List<Write> writes) -> writes.forEach(this::apply);
            case Tick _ -> {                       // at every server
                var update = new Replicate(List.copyOf(log));
                for (NodeId s : group()) if (!s.equals(id())) send(s, update);
                after(ms(40), new Tick());
            }
            default -> {}
        }
    }
    void apply(Write write) {
        if (!log.add(write)) return;               // seen before
        Write held = data.get(write.step().key());
        boolean older = held != null && write.isOlderThan(held);
        if (lastWriterWins && older) return;       // RULE 3: keep the latest write
        data.put(write.step().key(), write);
    }
}

// %% [markdown]
// Now suppose that, as in this store, a write and a read together always take less than d. Two keys, `x` and `y`, are empty, and Ann and
// Bob start at the same moment. Each writes one key and then reads the other:

// %% jupyter={"source_hidden": true}
// Drawing: two clients finish before any message can cross
fasterThanAMessage(() -> new LocalReplica(true))

// %% [markdown]
// Both finish before any message can cross, so both read "empty". Now try to put the four operations into one order. It must begin with a
// write, because each client writes first. If it begins with Ann's `x = 1`, Bob's read of `x` comes later and should have returned 1. If it
// begins with Bob's `y = 1`, the same goes for Ann's read. No order works, so for at least one client
// **read latency + write latency ≥ d** (Lipton and Sandberg, 1988).
//
// This is the argument of the CAP proof again, with distance in place of the partition: a server cannot return a write that it has not yet
// heard of. The designer may choose whether reads or writes pay, and rule 2 puts the wait on writes. A stronger model costs more, and a
// weaker one can be free. The appendix explains the first and last rows of this table.
//
// | model | what must wait for another region, at least for some clients |
// |---|---|
// | linearizable | in the worst case, both reads and writes, if delays vary and clocks are imperfect |
// | sequential | either reads or writes |
// | causal (lesson 50): no client sees an effect before its cause | nothing |
//
// Abadi argues that every replicated store faces the choice between latency and consistency, because a write can be sent first to only
// three kinds of place:
//
// - **To all replicas at the same time.** Either they wait to agree on the order of the writes, or they apply them in different orders and
//   diverge.
// - **To one primary.** Either writes wait for the replicas, or reads go to the primary (rule 1), or reads can be stale.
// - **To any replica.** Either it waits for enough others, as in *quorum*, or reads can be stale and writes can conflict, as in *last
//   writer wins*.

// %% [markdown]
// ### More readings
//
// Daniel Abadi,
// [*Consistency Tradeoffs in Modern Distributed Database System Design*](http://www.cs.umd.edu/~abadi/papers/abadi-pacelc.pdf), IEEE
// Computer, 2012, 6 pages, is the paper on PACELC.
//
// ### Your verdict on CAP

// %% [markdown] tags=["written:52-useful"]
// **Is the CAP theorem useful in practice?** Answer in at most 120 words. Use at least two numbers that you have measured in this lesson.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// The theorem is a useful warning but a useless label. Our isolated client got either stale values
// or no answer, and no design can guarantee it an up-to-date answer. But the labels did not tell our stores apart. Only three of
// the five were CP or AP; the other two answered all reads and no writes, which is what many applications want. And partitions are rare,
// whereas Bob's linearizable reads always waited for two or four one-way delays. So I would ask a vendor three things: what may a read
// return, what do reads and writes wait for, and what is refused when a region is cut off?
//
// **Score yourself**, one point for each of these:
//
// 1. A server that is cut off by a partition must either refuse requests or answer without knowing the latest value.
// 2. Many stores are neither CP nor AP in the theorem's terms.
// 3. The theorem says nothing about normal operation, during which the price of consistency is latency.
// 4. You use two of your own measurements as evidence.
// </details>

// %% [markdown]
// ### Eight questions
//
// 1. What does *available* mean in the CAP theorem, and what does it mean to the people who run a website?
// 2. During a partition a store answers every request, but a minute late. Is it available?
// 3. Why is the database in section 2 not AP, even though its isolated replica answers reads?
// 4. Reads have slope 4 in the quorum store and slope 2 in the single-copy store. Why would anyone choose the quorum store?
// 5. You move the primary to the region with the most writers. Which slopes change?
// 6. Can a sequentially consistent store have slope 0 for both reads and writes?
// 7. Which part of PACELC matters on a day without any failure?
// 8. "We use MongoDB, so we are PA/EC." What would you check?
//
// <details><summary>Short answers</summary>
//
// 1. In the theorem, every server that is up answers. To a website's operators, nearly all users get an answer quickly.
// 2. Yes, according to the theorem, which sets no time limit.
// 3. The replica cannot complete writes, and every request counts.
// 4. The other two regions keep working when any one server is down or cut off. The single-copy store depends on its primary.
// 5. In the three stores with a primary, writes from that region drop to slope 0, and writes from the old region rise to slope 2. In
//    *single copy*, the same happens to reads.
// 6. Not for all clients: a read and a write together must take at least d.
// 7. The *ELC* part: the choice between latency and consistency.
// 8. How it is configured: which server answers reads, and how many servers must acknowledge a write.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | delay sensitivity | how many times an operation must wait for a message to cross the network |
//
// ### Further
//
// - Run the quorum store in five equidistant regions. Do its slopes change? (`regions` makes only three, so build the cluster yourself,
//   with `distances`.)
// - Write the mirror image of *ordered writes*: a write is answered immediately, and a read waits until all writes by this server's
//   clients have been applied. Is it still sequentially consistent?
// - In `sample`, make the clocks differ by 300 ms (`skew`). Which columns of the table in section 4 change for *last writer
//   wins*?

// %% [markdown]
// ### Appendix: a puzzle, and the finer points (optional)
//
// ### One lost message
//
// How little does it take to break *primary and replicas*? In order, the three `Ask` arrows below are Ann's write, Bob's read and
// Bob's write. Bob's read is late enough to see Ann's write, so this history is linearizable, and every request is answered. Click a
// message to lose it.

// %%
var healthy = regions(() -> new Replica(Store.PRIMARY_AND_REPLICAS), 5, EUROPE, ASIA)
        .client("Ann", c -> c.tell(c.node(0), write("x", 1)))
        .client("Bob", c -> {
            c.pause(ms(50)); c.tell(c.node(1), read("x"));
            c.pause(ms(5));  c.tell(c.node(1), write("x", 2));
        }).run(ms(79));
healthy.touch().hide("Wake", "Tick")
        .check("C: the read is not stale", run -> !staleRead(run))
        .check("A: every request is answered", run -> allAnswered(run))
        .title("Which lost message between two servers breaks C, and which breaks A?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// Without the `Replicate` to Asia, Bob's read is stale. Without the `Forward` or the `Done`, his write is never answered.
// </details>
//
// ### Linearizability: both must wait
//
// A linearizable store is also sequentially consistent, so the lower bound above applies. Could it, too, put all the waiting on writes?
// With perfect clocks and a known maximum delay, it could. The writer's server announces "x becomes 1 at noon", early enough to reach every
// replica, and acknowledges the write after noon. All replicas switch at the same instant, so they can answer reads locally.
//
// But most servers set their clocks by exchanging messages. If a message takes anywhere between 30 and 50 ms, its receiver cannot tell
// exactly when it was sent, so the clocks may differ by a part of that 20 ms uncertainty. Asia then switches a little before America. Bob
// reads 1, and just afterwards Cleo reads "empty": the forbidden history above. To prevent it, reads must wait too. Instant writes
// fail for a similar reason: the servers could not tell which of two writes in quick succession came first.
//
// Attiya and Welch (1994) made this precise. If the longest and the shortest delay differ by u, and clocks are not synchronized by other
// means, some reads take at least u/4 and some writes at least u/2. In real networks, congestion makes the longest delay far greater than
// the shortest, so u is nearly as large as the longest delay.
//
// These bounds are about the slowest case, not about every request. In *single copy*, Ann is next to the primary and never waits for
// another region; Bob does.
//
// ### Causal consistency: neither must wait
//
// This model demands only that every client sees a write after the writes that may have caused it: those that its author had made or seen
// before. Clients may see unrelated writes in different orders, so in the two-key example above, Ann and Bob may both read "empty".
//
// `LocalReplica`, shown under "The lower bound", is a version of *last writer wins* in which the servers exchange their logs. Its rule
// 3 keeps the write with the latest timestamp.
//
// Without that rule it provides causal consistency, and never waits. We call it the *causal* store. A server's log lists each write after
// everything that the server knew at the time, and the others apply the log in that order, so an effect never arrives before its cause.
// (This relies on each client staying with one server.) Let's give its histories, partition included, to the checker, along with those of a
// store that should fail:

// %%
var sixStores = stores();
sixStores.put("causal", () -> new LocalReplica(false));       // without rule 3
for (String name : List.of("causal", "primary and replicas")) {
    var seen = sample(sixStores.get(name), 12);
    System.out.println(name + ": causal consistency " + seen.summary(Model.CAUSAL));
}

// %% [markdown]
// Causal consistency alone does not make the copies agree. Without rule 3, two servers that write the same key at the same time each end up
// with the other's value, until the key is written again. Practical causal stores therefore also resolve such conflicts, often by last
// writer wins.

// %% tags=["check"]
{
    assert staleRead(cutOff) && !allAnswered(cutOff) : "section 2";
    assert cutOff.trace().ofKind(Kind.DROP).stream().filter(e -> !e.to().name().equals("America")).map(e -> inWords(e.message())).toList()
            .equals(List.of("log", "forward")) : "the two lost messages";
    assert !staleRead(ownWrite()) && allAnswered(ownWrite()) : "rule 2";
    var twoKeys = twoKeys(() -> new LocalReplica(true));
    assert allAnswered(twoKeys) && Asked.of(twoKeys.trace()).stream().allMatch(a -> a.at().plus(a.took()).toMillis() < 48) : "within d";
    assert twoKeys.trace().ofKind(Kind.DELIVER).stream().filter(e -> inWords(e.message()).endsWith("is empty")).count() == 2 : "two keys";
    BiFunction<Long, Long, Boolean> fits = (bob, cleo) -> check(History.recorder().invoke("Ann", "write", 1L)
            .invoke("Bob", "read", null).ok("Bob", bob).invoke("Cleo", "read", null).ok("Cleo", cleo).ok("Ann", 1L).history(),
            linearizable(register())).passes();
    assert !fits.apply(1L, null) && fits.apply(null, 1L) : "the history above";

    assert !staleRead(healthy) && allAnswered(healthy) : "the puzzle";
    for (Event e : healthy.trace().ofKind(Kind.SEND)) {
        if (e.from().index() > 2 || e.to().index() > 2) continue;
        var changed = healthy.losing(e.seq());
        assert staleRead(changed) == (e.type().equals("Replicate") && e.to().index() == 1) : e;
        assert allAnswered(changed) == e.type().equals("Replicate") : e;
    }

    assert results.values().stream().map(seen -> seen.label()).toList().equals(List.of("CP", "CP", "neither", "neither", "AP")) : "labels";
    assert results.get("ordered writes").count(Model.SEQUENTIAL, Verdict.PASS) == runs : "ordered writes";
    assert results.get("primary and replicas").count(Model.SEQUENTIAL, Verdict.FAIL) > 0 : "without rule 2";
    assert results.get("primary and replicas").count(Model.READ_YOUR_WRITES, Verdict.FAIL) > 0 : "read your writes";
    for (String name : List.of("ordered writes", "primary and replicas", "last writer wins"))
        assert results.get(name).count(Model.LINEARIZABLE, Verdict.FAIL) > 0 : name;
    assert results.get("last writer wins").count(Model.SEQUENTIAL, Verdict.FAIL) > 0 : "not sequential either";
    assert results.get("last writer wins").count(Model.READ_YOUR_WRITES, Verdict.PASS) == runs : "own writes";
    for (int region : List.of(0, 2)) for (boolean reads : List.of(true, false))
        assert results.get("quorum").percentAnswered(region, reads) == 100 : "the majority side";

    var slopes = new ArrayList<Long>();
    sixStores.forEach((name, store) -> {
        for (boolean reads : List.of(true, false)) {
            Ask request = reads ? read("x") : write("x", 1);
            long slope = slope(store, near, far, request);
            slopes.add(slope);
            assert slope > 0 || latency(store, 80, request) == 2 : name;
            assert name.equals("causal") || results.get(name).percentAnswered(ASIA, reads) == (slope == 0 ? 100 : 0) : name;
        }
    });
    assert slopes.toString().equals("[2, 2, 4, 4, 0, 2, 0, 2, 0, 0, 0, 0]") : slopes;
    var beside = regions(stores().get("single copy"), 80, EUROPE).client("Ann", c -> {
        c.call(c.node(0), write("x", 1), seconds(1));
        c.call(c.node(0), read("x"), seconds(1));
    }).run(ms(200));
    assert Asked.of(beside.trace()).stream().filter(a -> ms(2).equals(a.took())).count() == 2 : "Ann never waits";
    assert latency(stores().get("single copy"), 20, read("x")) == 44 : "section 6";
    assert latency(stores().get("primary and replicas"), 20, read("x")) == 2 : "section 6";
    double tick = latency(stores().get("ordered writes"), 20, write("x", 1)) - latency(stores().get("single copy"), 20, write("x", 1));
    assert Math.abs(tick - 20) <= 5 : tick;

    assert sample(sixStores.get("causal"), 12).count(Model.CAUSAL, Verdict.PASS) == 12 : "causal";
    assert results.get("primary and replicas").count(Model.CAUSAL, Verdict.FAIL) > 0 : "the checker can fail";
    Function<Boolean, String> conflict = wins -> regions(() -> new LocalReplica(wins), 10, EUROPE, ASIA)
            .client("Ann", c -> c.tell(c.node(0), write("x", 1))).client("Bob", c -> c.tell(c.node(1), write("x", 2))).run(ms(300))
            .nodes().stream().limit(2).map(n -> ((LocalReplica) n).data.get("x").step().value()).toList().toString();
    assert conflict.apply(true).equals("[2, 2]") && conflict.apply(false).equals("[2, 1]") : "rule 3";
    var both = regions(stores().get("last writer wins"), 10, EUROPE, ASIA);
    for (int region : List.of(EUROPE, ASIA)) both = both.client("c" + region, c -> {
        c.pause(ms(1 + region));
        c.call(c.node(region), write("room", "guest " + region), seconds(1));
        c.pause(ms(100));
        c.log("" + ((Answer) c.call(c.node(region), read("room"), seconds(1))).steps().getFirst().value());
    });
    assert both.run(ms(200)).logBook().lines().stream().filter(line -> line.text().equals("guest 1")).count() == 2 : "the later booking";

    var quadrants = results.values().stream().map(seen -> {
        var asked = seen.asked().stream().filter(a -> a.client().index() > 3).toList();
        Predicate<Asked> during = a -> a.at().toMillis() >= 200 && a.at().toMillis() < 600;
        double mean = asked.stream().filter(a -> !during.test(a) && a.took() != null)
                .mapToLong(a -> a.took().toMillis()).average().orElseThrow();
        return (asked.stream().filter(during).allMatch(a -> a.took() != null) ? "PA" : "PC") + (mean < 20 ? "/EL" : "/EC");
    }).toList();
    assert quadrants.equals(List.of("PC/EC", "PC/EC", "PC/EL", "PC/EL", "PA/EL")) : quadrants;
}

// %% tags=["check"] without="RULE 1"
{
    var seen = sample(stores().get("single copy"), 12);
    assert seen.label().equals("neither") && seen.count(Model.READ_YOUR_WRITES, Verdict.FAIL) > 0 : "without rule 1";
}

// %% tags=["check"] without="RULE 2"
{
    assert staleRead(ownWrite()) : "without rule 2";
}
