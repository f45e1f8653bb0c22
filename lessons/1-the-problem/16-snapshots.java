// %% [markdown]
// # 16 · Snapshots
//
// | | |
// |---|---|
// | **Time** | core 55 min: sections 1 to 6 with the exercise · the reading 50 min |
// | **Needs** | lesson 00: how a cell runs, what a node and a seed are. Lesson 15 explains why machines have no common *now* |
// | **You can then** | take a snapshot of a system that you cannot stop; explain what it shows, and why that may be a state that never occurred |
// | **Its model** | *network:* delays messages; each channel keeps their order and loses none, except where a section says so · *processes:* do not fail · *timing:* no assumptions |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.snapshot.*;

lesson("16-snapshots", "0.1")

// %% [markdown]
// ## 1 · How much money is in the bank?
//
// A bank has four branches, each holding 100 crowns (the local currency), and the branches keep sending each other money. The first branch
// wants to know how much money there is, so it asks the others and adds up their answers.

// %%
class Asking extends Branch {
    record HowMuch() {}
    record Crowns(int n) {}
    int sum;

    @Override protected void begin() {
        sum = balance();
        for (NodeId other : others()) send(other, new HowMuch());
    }
    @Override protected void heard(NodeId from, Object message) {
        if (message instanceof Crowns(int n)) sum += n;
        else send(from, new Crowns(balance()));
    }
    @Override protected void marker(NodeId from) { }
    @Override protected void money(NodeId from, int crowns) { }
}

Cluster<Branch> bank(Supplier<Branch> branch) { return cluster(4, branch).latency(uniform(ms(1), ms(40))).fifo(); }

var sums = bank(Asking::new).seeds(1, 1_000).measure("crowns", run -> ((Asking) run.node(0)).sum);

assert Arrays.stream(sums.values("crowns")).filter(sum -> sum == 400).count() < 100;
Chart.histogram("The bank has 400 crowns, but asking each branch gives almost any total", sums.values("crowns"), 20).subtitle("1,000 seeds").x("crowns counted").y("runs")
        .mark(400, "400 in the bank")

// %% [markdown]
// The bank has 400 crowns in every run, but the first branch hardly ever arrives at that total. Some crowns left the sender before it was
// asked and reached the receiver after it had answered, so neither branch counted them. Others were counted twice: they left the sender
// after it had answered and reached the receiver before it was asked.
//
// To get the right total, the bank could stop all transfers for a minute. Or every branch could count at exactly noon, but that would
// require all the clocks to agree, and lesson 15 shows how little clocks can be trusted.
//
// ## 2 · Predict
//
// What the first branch needs is a **distributed snapshot**: one consistent picture of the whole system. K. Mani Chandy and Leslie Lamport
// found a way to take one without clocks and without stopping anything. Their method is now called the **Chandy–Lamport algorithm**. It
// costs one short message, a **marker**, per channel. A channel is a one-way connection from one branch to another.

// %%
var question = "How many markers does a snapshot of the four branches take?";
predict(question, "", "3", "4", "6", "12")

// %% [markdown]
// ## 3 · Markers
//
// - The branch that starts the snapshot records its balance and immediately sends a marker over each of its outgoing channels, before it
//   sends anything else.
// - A branch that receives its first marker does the same.
// - Money that arrives over a channel after the branch has recorded its balance, but before that channel's marker, counts as in flight. The
//   branch records this money, too.
//
// The library's class `Bank` is a branch that follows these rules. The log below shows what each branch records. (In the log, the snapshot
// is called *the picture*.)

// %%
var run = bank(() -> new Bank(100, 20)).seed(7).run();

assert Branch.total(run.nodes()) == 400;
System.out.println("branches: " + Branch.balances(run.nodes()) + " crowns; including those in flight: " + Branch.total(run.nodes()));
run.logBook()

// %%
var totals = bank(() -> new Bank(100, 20)).seeds(1, 1_000).measure("crowns", r -> Branch.total(r.nodes())).measure("markers", r -> r.sent("Marker"));

assert Arrays.stream(totals.values("crowns")).allMatch(total -> total == 400) && Arrays.stream(totals.values("markers")).allMatch(n -> n == 12);
reveal(question, "12")

// %% [markdown]
// In all 1,000 runs, the snapshot contains exactly 400 crowns. It takes twelve markers, because each of the four branches sends three.
//
// The diagram below shows a smaller bank, with three branches, 300 crowns and fewer transfers. The markers are not drawn. The yellow ribbon
// through the points where the branches record their balances is a **cut**. Everything to its left is *before* the snapshot, and everything
// to its right is *after*. Money can cross the cut from before to after, as 7 crowns do here: that money was in flight. No money crosses it
// in the other direction, because a marker always arrives ahead of anything sent after it on the same channel. A cut with this property is
// called **consistent**.

// %%
/** The events at which a node logs this word. */
long[] logged(Run<?> run, String word) {
    return run.trace().ofKind(Kind.LOG).stream().filter(e -> e.payload().contains(word)).mapToLong(Event::seq).toArray();
}
var quiet = cluster(3, () -> new Bank(100, 8)).latency(uniform(ms(5), ms(20))).fifo().seed(585).withoutFields().run();

assert Branch.balances(quiet.nodes()) == 293 && Branch.total(quiet.nodes()) == 300;
quiet.spaceTime().without(e -> e.payload().contains("Marker"))
        .between(ms(93), ms(119)).cut(logged(quiet, "puts")).saying(text -> text.replaceAll("\\D", "") + " crowns in flight")
        .title("The snapshot finds all 300 crowns: 142 + 15 + 136 = 293 in the branches, and 7 in flight")
        .subtitle("the yellow cut joins the moments at which the branches record their crowns; markers are not drawn")

// %% [markdown]
// ## 4 · A state that never occurred
//
// What does the snapshot show? Take two branches, n0 and n1, with one crown each. They give each other their crowns, n0 slightly earlier
// than n1. Before either crown is sent, n0 starts a snapshot.

// %%
class Purse extends Node<Object> {
    record Give() {}
    record Crown() {}
    record Marker() {}
    final Duration gives;                                                   // when it gives its crown away
    int crowns = 1, kept = -1, onItsWay;
    boolean open;                                                           // a crown that arrives now was in flight

    Purse(Duration gives) { this.gives = gives; }

    @Override protected void start() {
        if (id().index() == 0) keep();
        after(gives, new Give());
    }
    void keep() { kept = crowns; open = true; log("records " + kept); broadcast(new Marker()); }

    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Give) { crowns--; broadcast(new Crown()); }
        if (message instanceof Crown) { crowns++; if (open) onItsWay++; }
        if (message instanceof Marker) { if (kept < 0) keep(); open = false; }
    }
}
Run<Node<?>> swap(Duration n0, Duration n1) {
    return cluster(1, () -> new Purse(n0)).with(1, () -> new Purse(n1)).latency(constant(ms(5))).fifo().withoutFields().run();
}
String snapshot(Run<Node<?>> run) {
    Purse n0 = (Purse) run.node(0), n1 = (Purse) run.node(1);
    return "The snapshot: n0 has " + n0.kept + ", n1 has " + n1.kept + ", in flight to n0: " + n0.onItsWay;
}
var two = swap(ms(1), ms(2));

System.out.println(snapshot(two));
two.spaceTime().cut(logged(two, "records")).title("The snapshot says that only n0 has a crown, but n0 gave its crown away before n1 did")
    .mark(e -> e.type().equals("Crown"), "gives its crown away")
    .mark(e -> e.type().equals("Crown") && e.node().index() == 1, "gives its crown away later")
    .mark(e -> e.type().equals("Crown") && e.kind() == Kind.DELIVER && e.node().index() == 1, "gets n0’s crown")

// %% [markdown]
// In the snapshot n0 still has its crown, and n1's crown is in flight. Now look at the run. There, n0 gave its crown away at 1 ms, and n1
// did so at 2 ms. At no moment did n0 have a crown while n1 had none.
//
// Is the snapshot wrong, then? Here is the same run, except that n1 gives its crown away first:

// %%
var quicker = swap(ms(2), ms(1));

assert snapshot(quicker).equals(snapshot(two));
quicker.spaceTime().cut(logged(quicker, "records")).title("If n1 is quicker, the snapshot is the same, and its state really occurs")
    .mark(e -> e.type().equals("Crown"), "now n0 has a crown, and n1 has none")

// %% [markdown]
// Each branch sends and receives the same messages in the same order as before, so neither can tell the two runs apart. But from 1 to 2 ms
// the system is exactly as the snapshot shows it. So the recorded state *could* have occurred in the first run, too. Chandy and Lamport
// prove that this is always so: there is a possible run that leads from the state in which the snapshot began, through the recorded state,
// to the state in which the snapshot ended. A **stable property** is one that stays true once it has become true, such as "the system is
// deadlocked" or "the work is done". Suppose the recorded state has such a property. Then that property still holds when the snapshot ends,
// and at any later time.
//
// ## 5 · Break it: channels that reorder messages
//
// So far the channels have delivered messages in order (*FIFO*: first in, first out), because we called `fifo()`. What if they don't?

// %%
int counted(Run<Node<?>> run) { return run.nodes().stream().map(n -> (Purse) n).mapToInt(p -> Math.max(0, p.kept) + p.onItsWay).sum(); }

assert counted(two) == 2 && counted(two.delaying(2, ms(5))) == 3 && counted(two.delaying(9, ms(5))) == 1;   // n0's marker; n1's crown
two.touch().title("There are two crowns. Can one late message make the snapshot find three? Or only one?")
    .measure("crowns in the snapshot", r -> counted(r))

// %% [markdown]
// If n0's crown overtakes n0's marker, that crown is counted twice. If n1's marker overtakes n1's crown, that crown is not counted at all.
// Here is the bank with four branches, on channels that reorder messages at random:

// %%
var disordered = cluster(4, () -> new Bank(100, 20)).latency(uniform(ms(1), ms(40))).seeds(1, 1_000).measure("crowns", r -> Branch.total(r.nodes()));

assert Arrays.stream(disordered.values("crowns")).anyMatch(total -> total != 400);
Chart.histogram("Without FIFO channels, the snapshot misses money or counts it twice", disordered.values("crowns"), 20).subtitle("1,000 seeds").x("crowns in the snapshot").y("runs")
        .mark(400, "400 in the bank")

// %% [markdown]
// No branch notices the error: the algorithm finishes, but the total is wrong. TCP preserves order within one connection, but not from one
// connection to the next.
//
// ## 6 · Your turn: take the snapshot (25 min)
//
// Write a branch's snapshot logic in the class `MyBranch`. Each branch starts with 100 crowns; the library makes the transfers for you.
//
// | method | is called when |
// |---|---|
// | `begin()` | this branch is asked for a snapshot |
// | `marker(from)` | a marker has arrived from the branch `from` |
// | `money(from, crowns)` | money has arrived from the branch `from`. It has already been added to the balance |
//
// | you can call | effect or result |
// |---|---|
// | `keepBalance()` | the branch's current balance is recorded in the snapshot |
// | `keepUnderWay(from, crowns)` | crowns that were in flight from that branch are recorded in the snapshot |
// | `sendMarkers()` | a marker goes to every other branch |
// | `finish()` | reports that this branch's part of the snapshot is complete; call it once |
// | `others()` | all other branches |
//
// What must hold: every crown appears in the snapshot once, either in a balance or in flight. For each channel, the snapshot records
// exactly the money that was in flight. One marker goes over each channel. A branch finishes when a marker has arrived from every other
// branch. Several branches may be asked for a snapshot at the same time, and a branch may be asked twice; all these requests belong to the
// same snapshot. Between two branches, messages arrive in the order in which they were sent.
//
// **Before you start coding:** suppose your branch's first marker comes from n2. How much money should it record as in flight from n2?

// %%
class MyBranch extends Branch {
    boolean kept;
    final Set<NodeId> open = new TreeSet<>();                               // whose marker has not come yet

    @Override protected void begin() {
        // BEGIN SOLUTION
        if (kept) return;
        kept = true;
        keepBalance();
        open.addAll(others());
        sendMarkers();
        // END SOLUTION
    }

    @Override protected void marker(NodeId from) {
        // BEGIN SOLUTION
        begin();
        open.remove(from);
        if (open.isEmpty()) finish();
        // END SOLUTION
    }

    @Override protected void money(NodeId from, int crowns) {
        // BEGIN SOLUTION
        if (open.contains(from)) keepUnderWay(from, crowns);
        // END SOLUTION
    }
}

// %%
grade("16-snapshot", MyBranch.class)

// %% [markdown]
// <details><summary>Our answers</summary>
//
// None. The channel preserves order, so all the money that n2 sent ahead of its marker has already arrived.
// </details>
//
// ## The reading
//
// K. Mani Chandy and Leslie Lamport, [*Distributed Snapshots: Determining Global States of Distributed Systems*](http://research.cs.wisc.edu/areas/os/Qual/papers/snapshots.pdf), 1985, 13 pages. 50 minutes. Section 3 presents the algorithm; section 4 explains what the snapshot means.

// %% [markdown] tags=["written:16-reading"]
// **Read the paper and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and three points yours should cover. Fill in yours first.</summary>
//
// **Claim.** A system can record its own global state while it runs. The system could have been in the recorded state at some point between
// the beginning and the end of the recording. **Assumption.** Channels preserve the order of messages, lose nothing and eventually deliver
// every message; no process fails. **Evidence.** A proof: the events can be reordered so that the recorded state occurs. **What would break
// it.** A message that overtakes a marker, or a process that crashes during the recording.
//
// **Score yourself**, one point for each of these:
//
// 1. The recorded state may never have occurred, but it could have.
// 2. The messages in the channels are part of the state.
// 3. A snapshot is useful for properties that stay true once they are true.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. Two branches start a snapshot at the same time. Is that a problem for `Bank`?
// 2. How many markers do ten branches need?
// 3. Why must a branch send its markers immediately, before its next transfer?
// 4. The snapshot shows a deadlock. Is there one now?
// 5. The snapshot shows an empty queue. Is the queue empty now?
// 6. Which branch knows that the whole snapshot is complete?
// 7. A stream processor writes a snapshot to disk every minute. Why?
// 8. Clocks agree to within 1 ms, and messages take at least 5 ms. Could all branches simply count at noon?
//
// <details><summary>Short answers</summary>
//
// 1. No: a branch that has already recorded its balance does not record it again when another marker arrives, so the result is one snapshot
//    with two initiators. · 2. They need 10 × 9 = 90. · 3. Otherwise the transfer is sent after the balance is recorded, yet arrives before
//    the marker: its crowns would be counted at both ends. · 4. Yes: a deadlock does not go away. · 5. You cannot tell: being empty is not
//    a stable property. · 6. None, unless every branch reports to a designated branch. · 7. To resume from the latest snapshot after a
//    crash. · 8. Yes, if they also record what was sent before noon and arrives after it; each message has to carry the time at which it
//    was sent.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | marker | a message that splits a channel into before and after a snapshot |
// | global state | the states of all processes, and the messages in flight in all channels |
// | cut | a line through a run that splits the events of each process into before and after |
// | consistent cut | a cut with no message that is received before it but sent after it |
// | stable property | something that stays true once it is true |
//
// ## Further
//
// - Let n2 start a second snapshot 50 ms after the first. What must a marker carry now?
// - Apache Flink uses a variant of this algorithm; its
//   [documentation](https://nightlies.apache.org/flink/flink-docs-stable/docs/learn-flink/fault_tolerance/) calls the markers *barriers*.
// - Friedemann Mattern's algorithm does not need ordered channels: each message says whether it was sent before or after its sender
//   recorded its state. What rule replaces the marker?
