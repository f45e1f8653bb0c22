// %% [markdown] tags=["edition:4"]
// # 16 · Snapshots
//
// Is the job finished? Is the system deadlocked? From where can we restart after a crash? Each answer needs the state of all machines
// together, but no machine can see it, and the system will not hold still. One extra kind of message solves the problem.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 25–50 min · the assigned reading 50 min |
// | **Needs** | [15](15-time-and-clocks.ipynb): why machines have no common *now* |
// | **Goals** | take a snapshot of a system that you cannot stop; explain what it shows, and why that may be a state that never occurred |
// | **Assumptions** | *network:* delays messages; each channel keeps their order and loses none, except where a section says so · *processes:* do not fail · *timing:* no assumptions |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.SnapshotFigures.*;
import distsys.algo.snapshot.*;

lesson("16-snapshots")

// %% [markdown]
// ## 1 · How much money is in the bank?
//
// A bank has four branches, each holding 100 crowns (the local currency), and the branches keep sending each other money. The first branch
// wants to know how much money there is, so it asks the others and adds up their answers. (The library's class `Branch` makes the
// transfers, and `Asking` is a branch that counts in this way.)

// %%
double[] sums = bank(Asking::new).fifo().seeds(1, 500)
        .measure("crowns", run -> run.node(0).sum).values("crowns");
Chart.histogram("What the first branch counts by asking the others", sums, 20)
        .subtitle(sums.length + " runs").x("crowns counted").y("runs")
        .mark(moneyInBank(), "in the bank")

// %% [markdown]
// The bank has 400 crowns in every run, but the first branch hardly ever arrives at that total. Some crowns left the sender before it was
// asked and reached the receiver after it had answered, so neither branch counted them. A few were counted twice: they left the sender
// after it had answered and reached the receiver before it was asked.
//
// To get the right total, the bank could stop all transfers for a minute. Or every branch could count at exactly noon, but clocks do not
// agree (lesson 15), and even with perfect clocks the balances would lack the money that is on its way at noon.
//
// What we need is a **distributed snapshot**: one consistent record of the whole system. The **Chandy–Lamport algorithm** takes one without
// clocks and without stopping anything. All it adds is a short message called a **marker**. Markers travel like the money, on **channels**:
// each branch has such a one-way connection to each of the others.

// %%
var question = "How many markers does a snapshot of the four branches take?";
predict(question, "", "3", "4", "6", "12")

// %% [markdown]
// ## 2 · How it works
//
// Think of the divider on a supermarket's conveyor belt. The belt keeps moving, yet the cashier knows exactly where your shopping ends and
// the next customer's begins. A marker is such a divider in a stream of messages. It tells the receiver: "I have just counted my money.
// Whatever came ahead of this had already left my account; whatever comes behind it is included in my count."
//
// ### What must be recorded
//
// A system consists of **processes**, here the branches, joined by channels. Processes share no memory and no clock. A channel has room for
// any number of messages and delivers each one after an arbitrary but finite delay, in the order of sending: it is **FIFO** (first in,
// first out). An **event** is one indivisible step of one process, which may change its state and send or receive a message.
//
// The **state of a channel** is the sequence of messages *in flight* on it: sent, but not yet received. A **global state** consists of the
// state of every process *and* of every channel. A process can record only its own state and the messages that it sends or receives, and
// the processes cannot all do so at the same instant. So we must assemble the global state from parts recorded at different moments.
//
// ### Deriving the marker
//
// Follow one transfer of 30 crowns from A to B. Each branch records its balance once, which gives four cases:
//
// | A sends it | B receives it | the 30 crowns are in | so we must |
// |---|---|---|---|
// | before recording | before recording | B's recorded balance | do nothing |
// | after recording | after recording | A's recorded balance | do nothing |
// | before recording | after recording | **neither** | record the transfer as the state of the channel |
// | after recording | before recording | **both** | make this case impossible |
//
// For the last two rows, B needs to know which messages A sent before it recorded. So at the moment it records, A puts a marker into the
// channel. The channel is FIFO, so everything that arrives ahead of the marker was sent before, and everything behind it was sent after.
//
// That settles both rows. To prevent the fourth, B must record *at the latest when the marker arrives*. To handle the third, B writes down
// whatever arrives *between its own recording and the marker*. This is the whole algorithm.

// %% jupyter={"source_hidden": true}
// Drawing: one channel, with a transfer on each side of the marker
markerDividesChannel()

// %% [markdown]
// ### The rules
//
// Any process may start a snapshot by following rule 1 of its own accord; it is then an **initiator**.
//
// 1. **Record and send markers.** A process records its state. Then, before it sends anything else, it sends a marker on each outgoing
//    channel.
// 2. **The first marker.** A process that receives a marker and has not yet recorded follows rule 1 immediately.
// 3. **Record the channels.** Once a process has recorded its state, it adds each arriving message to the recorded state of its channel.
// 4. **A marker ends the recording of its channel.** So the channel on which the first marker came is recorded as empty.
//
// The paper calls rule 1 the *marker-sending rule* and the rest the *marker-receiving rule*. The application never waits: it handles every
// message as usual, the snapshot keeps only copies, and markers change no balance.
//
// Here are the rules for the simplest network, a ring, in which each branch has one incoming and one outgoing channel. (The general case
// is your exercise.) A timer is a message that a branch sends to itself with `after`.

// %%
record Pay(int crowns, int atMillis) {}    // a timer: pay the next branch

class RingBranch extends Node<Object> {
    record Initiate() {}                   // a timer: start the snapshot
    record Transfer(int crowns) {}
    record Marker() {}

    int balance;
    Integer recorded;                      // my recorded balance; null until then
    boolean recording;                     // am I recording my incoming channel?
    List<Integer> channel = new ArrayList<>();         // its recorded state
    final List<Pay> plan;                  // one payment for each branch

    RingBranch(int crowns, List<Pay> plan) { balance = crowns; this.plan = plan; }

    @Override protected void start() {
        Pay mine = plan.get(id().index());
        after(ms(mine.atMillis()), mine);
        if (id().index() == 0) after(ms(5), new Initiate());
    }
    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Initiate) recordState();
        if (message instanceof Pay pay) {
            balance -= pay.crowns();
            send(next(), new Transfer(pay.crowns()));
        }
        if (message instanceof Transfer(int crowns)) {
            balance += crowns;
            if (recording) recordInFlight(crowns);     // RULE 3: record the channel
        }
        if (message instanceof Marker) {
            if (recorded == null) recordState();       // RULE 2: the first marker
            recording = false;                         // RULE 4: the channel is done
        }
    }
    void recordState() {
        recorded = balance;
        recording = true;
        log("records " + recorded);
        send(next(), new Marker());                    // RULE 1: marker first
    }
    void recordInFlight(int crowns) {
        channel.add(crowns);
        log("records " + crowns + " in flight");
    }
    NodeId next() { return members().get((id().index() + 1) % size()); }
}

// %% [markdown]
// `ring` connects such branches, one for each payment. The other two methods collect what they have recorded.

// %%
Cluster<RingBranch> ring(int balance, Pay... plan) {
    return cluster(plan.length, () -> new RingBranch(balance, List.of(plan)))
            .names(letters(plan.length)).latency(constant(ms(10))).fifo();
}
int total(List<RingBranch> ring) {
    return crownsRecorded(ring, branch -> branch.recorded, branch -> branch.channel);
}
String snapshot(Run<RingBranch> run) {
    return inWords(run.nodes(), branch -> branch.recorded, branch -> branch.channel);
}

// %% [markdown]
// ### One snapshot, by hand
//
// Money goes round the ring from A to B to C and back to A. Each has 100 crowns, and every message takes 10 ms.
//
// 1. At 2 ms, B sends 20 crowns to C.
// 2. At 5 ms, A starts the snapshot. It **records 100**, sends a marker to B, and begins to record the channel from C.
// 3. At 9 ms, A sends 10 crowns to B. They travel *behind* the marker.
// 4. At 15 ms, the marker reaches B. It **records 80**, records the channel from A as empty, and sends a marker to C. A's 10 crowns arrive
//    later and are not recorded, rightly: they are part of A's 100.
// 5. At 18 ms, C, which has received B's 20 crowns, sends 30 to A.
// 6. At 25 ms, B's marker reaches C. It **records 90** and sends a marker to A.
// 7. At 28 ms, the 30 crowns reach A, after its recording but *ahead of* C's marker. A **records 30 in flight**.
// 8. At 35 ms, C's marker reaches A, and the snapshot is complete: 100 + 80 + 90 + 30 = 300.
//
// Press **Play**, and watch the recorded values stay put while the balances change.

// %%
Run<RingBranch> example() {                // the payments of A, B and C: crowns, ms
    return ring(100, new Pay(10, 9), new Pay(20, 2), new Pay(30, 18)).run();
}
cards(example()).title(snapshot(example()))

// %% [markdown]
// Here is the same run as a space-time diagram: each branch is a line, and each message an arrow.

// %%
example().spaceTime().withArguments().toScale().title(snapshot(example()))

// %% [markdown]
// The three transfers are the first three rows of our table. The 20 crowns are sent and received *before* the recordings, so they are in
// C's 90. The 10 are sent and received *after* them, so they are in A's 100. The 30 are sent before and received after: they are in flight.
//
// *Try it:* delete the line of rule 3 and run the cells again. The 30 crowns go missing. Without rule 4, A's 10 crowns are counted twice.
//
// ### Why the snapshot is consistent
//
// The points at which the processes record form a **cut**: they divide each process's events into *pre-recording* and *post-recording*
// events. A cut is **consistent** if no message is sent after it but received before it. Such a message would be an effect without a cause.
//
// - **The cut is consistent.** Suppose P sends a message to Q after recording. By rule 1, P's marker went first, and by FIFO it arrives
//   first. By rule 2, Q has then recorded before the message arrives.
// - **The channel states are exact.** Q records what arrives after its own recording and ahead of P's marker. By FIFO, these are exactly
//   the messages that were sent before the cut and received after it, in their order.
//
// So every transfer falls into one of the first three rows of our table, and every crown is counted once.
//
// ### Why it ends, and who gets the result
//
// Every marker arrives eventually, and makes its receiver record and send markers, unless it has done so already. So the snapshot spreads
// to every process that can be reached along channels from an initiator. If the network is **strongly connected**, which means that every
// process can reach every other, one initiator is enough. Several do no harm: each process still records once, and the argument above never
// asks who began. Exactly one marker crosses each channel, and a process is done when it has one from every incoming channel.
//
// The snapshot now exists, but in pieces. Collecting them is a separate step: each process sends its piece to the initiator, or passes all
// the pieces that it learns of to its neighbours until every process has them all.
//
// **Our model's limits.** We take a single snapshot, and read the pieces straight from the simulator. No process crashes and no message is
// lost; one missing marker would leave the snapshot unfinished forever.
//
// ## 3 · Many channels
//
// In a ring, each branch has only one incoming channel. That channel brings its first marker, so only the initiator can record anything
// in flight. If every branch has a channel to every other, it must keep track of each channel separately. The library's `Bank` does that.

// %%
var three = cluster(3, () -> new Bank(100, 8))         // crowns, transfers
        .latency(uniform(ms(5), ms(20))).fifo().seed(4854).withoutFields().run();
withCut(three)

// %% [markdown]
// n0 starts the snapshot, and each of the others records when its first marker arrives. The broad ribbon through these three points is the
// cut. The two bold transfers cross it from before to after, so they were in flight. Look at n2: it records its balance on n0's marker, but
// keeps recording the channel from n1 until n1's marker arrives. That is how it catches the 40 crowns.
//
// Now back to the four busy branches of section 1, with the same seeds.

// %%
var busy = bank(() -> new Bank(100, 20));              // crowns, transfers
var snapshots = busy.fifo().seeds(1, 500);
var totals = new TreeSet<>(snapshots.map(run -> Branch.total(run.nodes())));
System.out.println("Distinct totals in " + snapshots.size() + " runs: " + totals);
reveal(question, "" + busy.fifo().run().sent("Marker"))

// %% [markdown]
// Every snapshot contains exactly 400 crowns. It takes twelve markers, because each of the four branches sends three.
//
// ## 4 · A state that never occurred
//
// The total is right, but *when* was the bank in the recorded state? Take two branches with one crown each. A starts a snapshot. Then they
// give each other their crowns, A slightly earlier than B.

// %%
var two = ring(1, new Pay(1, 8), new Pay(1, 12)).run();
withPayments(two).title(snapshot(two))

// %% [markdown]
// In the snapshot A still has its crown, and B's crown is in flight. Now look at the run. There, A gave its crown away at 8 ms, and B did
// so at 12 ms. At no moment was B's crown in flight while A still had its own. **The recorded state never occurred.**
//
// Is the snapshot wrong, then? Here is the same run, except that B gives its crown away first:

// %%
var swapped = ring(1, new Pay(1, 12), new Pay(1, 8)).run();
withPayments(swapped).title(snapshot(swapped))

// %% [markdown]
// Each branch sends and receives the same messages in the same order as before, so neither can tell the two runs apart, and the snapshot
// is the same. But from 8 to 12 ms, the system is exactly as the snapshot shows it. So the recorded state *could* have occurred.
//
// ### Why it always could have occurred
//
// Call the global state in which the snapshot begins *Start*, the recorded one *Snap*, and the one in which the snapshot ends *End*. Chandy
// and Lamport's theorem says that **Snap is reachable from Start, and End is reachable from Snap**: some possible run leads through all
// three. The proof repeats the swap that we have just made.
//
// 1. List the application's events in the order in which they occurred. Before Start all are pre-recording, and after End all are
//    post-recording. In between, the two kinds may be mixed.
// 2. Find a post-recording event *x* that is directly followed by a pre-recording event *y*. Above, *x* is A's payment and *y* is B's.
// 3. They are at different processes, because within one process all pre-recording events come first.
// 4. Nor does *y* receive a message that *x* sent, because the cut is consistent.
// 5. So *y* needs nothing from *x*, and *x* nothing from the later *y*. Swap them: the result is a possible run, and after the pair the
//    global state is the same as before.
// 6. Repeat until all pre-recording events come first. No event before Start or after End has moved, so the new run still passes through
//    both.
// 7. Stop the new run after its last pre-recording event. Each process is in the state that it recorded. Each channel holds what was sent
//    before the cut and not received before it, which is what was recorded. This state is Snap.
//
// ### What such a state is good for
//
// A **stable property** is one that stays true once it has become true. "The computation has terminated" is stable: all processes are idle
// and no message is in flight to wake one. So is **deadlock**, in which processes wait for each other in a cycle and no message that could
// free them is in flight. Both depend on the channels: all processes may look idle while a message with more work is on its way.
//
// To detect a stable property, take a snapshot and test the property on it.
//
// | in the snapshot, it is | so | because |
// |---|---|---|
// | true | it is true when the snapshot ends, and forever after | End is reachable from Snap |
// | false | it was false when the snapshot began | Snap is reachable from Start: if true there, it would be true in Snap |
//
// A "false" says nothing about the present, since the property may have become true during the snapshot. So repeat: the first snapshot that
// begins after it has become true will find it. For a property that is not stable, such as "A has a crown", the snapshot tells you only
// what could have been.
//
// A snapshot also serves as a **checkpoint**. After a crash, restore every process's recorded state and deliver the recorded messages
// again. The system continues from a state that it could have reached anyway.
//
// ## 5 · Break it: channels that reorder messages
//
// Both halves of the argument for consistency used FIFO. Click a message in the run with two crowns, and delay it so that another overtakes
// it. (The picture says "links FIFO", but a message that you delay is exempt.)

// %%
two.touch().measure("crowns in the snapshot", run -> total(run.nodes()))
        .title("Can one late message make the snapshot find a crown too many? Too few?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// Delay A's marker by 5 ms, and the snapshot finds three crowns. Delay B's crown by 5 ms, and it finds one.
// </details>
//
// A transfer that overtakes a marker is counted twice: it is still in the sender's recorded balance, and is recorded at the receiver too.
// A transfer that is overtaken by a marker is not counted at all. Here are the four branches, without `fifo()`:

// %%
double[] reordered = busy.seeds(1, 500)
        .measure("crowns", run -> Branch.total(run.nodes())).values("crowns");
Chart.histogram("Snapshots over channels that may reorder messages", reordered, 20)
        .subtitle(reordered.length + " runs").x("crowns in the snapshot").y("runs")
        .mark(totals.first(), "with FIFO")

// %% [markdown]
// No branch notices the error: the algorithm finishes, but the total can be far off. TCP preserves order within a connection, but not from
// one connection to the next. So markers must travel on the same connection as the application's messages.

// %% tags=["check"]
{
    assert Arrays.stream(sums).filter(sum -> sum == 400).count() < 25 : "asking is right too often";
    assert Arrays.stream(sums).anyMatch(sum -> sum > 400) && Arrays.stream(sums).anyMatch(sum -> sum < 400) : "both errors occur";
    assert snapshot(example()).equals("The snapshot: A has 100, B has 80, C has 90, in flight 30; total 300") : snapshot(example());
    var arrivals = example().trace().ofKind(Kind.DELIVER).stream().map(e -> e.time() / 1_000_000).toList();
    assert arrivals.equals(List.of(12L, 15L, 19L, 25L, 28L, 35L)) : arrivals;
    assert Branch.total(three.nodes()) == 300 && three.sent("Marker") == 6 : Branch.total(three.nodes());
    assert three.node(2).part().underWay().toString().equals("{n1=[40]}") : three.node(2).part();
    assert totals.equals(Set.of(400)) && snapshots.map(run -> run.sent("Marker")).stream().allMatch(n -> n == 12) : totals;
    assert snapshot(two).equals("The snapshot: A has 1, B has 0, in flight 1; total 2") : snapshot(two);
    assert snapshot(swapped).equals(snapshot(two)) && two.node(0).channel.equals(List.of(1)) : snapshot(swapped);
    var sends = two.trace().ofKind(Kind.SEND);                     // A's marker, A's crown, B's crown, B's marker
    assert total(two.delaying(sends.get(0).seq(), ms(5)).nodes()) == 3 : "A's marker is late";
    assert total(two.delaying(sends.get(2).seq(), ms(5)).nodes()) == 1 : "B's crown is late";
    assert Arrays.stream(reordered).anyMatch(sum -> sum > 400) && Arrays.stream(reordered).anyMatch(sum -> sum < 400) : "both errors";
    assert bank(() -> new Bank(100, 20)).seeds(1, 50).map(run -> Branch.isComplete(run.nodes())).stream().allMatch(b -> b) : "finishes";
    var anyOrder = explore(3, () -> new RingBranch(100, List.of(new Pay(10, 9), new Pay(20, 2), new Pay(30, 18))))
            .always("300", s -> s.nodes().stream().anyMatch(b -> b.recorded == null || b.recording) || total(s.nodes()) == 300);
    assert anyOrder.fifo().isExhaustive() && anyOrder.fifo().holds("300") && anyOrder.hasViolation() : anyOrder.fifo().text();
}

// %% tags=["check"] without="RULE 3"
assert total(example().nodes()) == 270 : snapshot(example());

// %% tags=["check"] without="RULE 4"
assert total(example().nodes()) == 310 : snapshot(example());

// %% [markdown]
// ## 6 · Your turn: take the snapshot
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

// %% [markdown]
// ## Going further

// %% [markdown]
// ### The reading
//
// K. Mani Chandy and Leslie Lamport,
// [*Distributed Snapshots: Determining Global States of Distributed Systems*](http://research.cs.wisc.edu/areas/os/Qual/papers/snapshots.pdf),
// 1985, 13 pages. 50 minutes. Section 3 presents the algorithm; section 4 explains what the snapshot means; section 5 detects stable
// properties.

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
// ### Eight questions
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
// 1. No. A branch records its balance only once, so the result is one snapshot with two initiators.
// 2. With a channel from each to every other, 10 × 9 = 90.
// 3. Otherwise the transfer is sent after the balance is recorded, yet arrives before the marker: its crowns would be counted at both ends.
// 4. Yes: a deadlock does not go away.
// 5. You cannot tell: being empty is not a stable property.
// 6. None, unless the branches report that they are done.
// 7. To resume from the latest snapshot after a crash.
// 8. Yes, if they also record what was sent before noon and arrives after it; each message has to carry the time at which it was sent.
//    Nothing sent after the sender's noon can arrive before the receiver's, so the cut is consistent.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | marker | a message that splits a channel into before and after a snapshot |
// | global state | the states of all processes, and the messages in flight in all channels |
// | cut | a line through a run that splits the events of each process into before and after |
// | consistent cut | a cut with no message that is received before it but sent after it |
// | stable property | something that stays true once it is true |
//
// ### Further
//
// - Let n2 start a second snapshot 50 ms after the first. What must a marker carry now?
// - Apache Flink uses a variant of this algorithm; its
//   [documentation](https://nightlies.apache.org/flink/flink-docs-stable/docs/learn-flink/fault_tolerance/) calls the markers *barriers*.
// - Friedemann Mattern's algorithm does not need ordered channels: each message says whether it was sent before or after its sender
//   recorded its state. What rule replaces the marker?
