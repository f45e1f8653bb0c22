// %% [markdown] tags=["edition:6"]
// # 15 · Time and clocks
//
// **When two events happen on different machines, how can we tell which came first?**
//
// In lesson 14, a single writer numbered the versions. With two writers, could we use the time of day instead? Ann asks Bob where the cat
// is, and he answers. Each notes the time on their own watch.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.ClockFigures.*;
import distsys.algo.clock.*;
import distsys.run.Fault;

lesson("15-time-and-clocks")

// %% jupyter={"source_hidden": true}
// Drawing: a question and its answer, with the time that each speaker's watch shows
whereIsTheCat()

// %% [markdown]
// Ann's watch is fast, so anyone who trusts these times will conclude that the effect came before its cause. Computers have the same
// trouble. Leslie Lamport showed in 1978 how to get the order right without any watch.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 10–15 min · optional: the vector clock, 15–30 min · the paper 60 min |
// | **Needs** | [00](../0-start-here/00-start-here.ipynb): nodes, messages and seeds |
// | **Goals** | choose the right clock for a job; tell which events could have caused which; build a Lamport clock; read vector clocks |
// | **Assumptions** | messages arrive, after any delay and in any order · no node crashes · clocks may be wrong |
//
// ## 1 · The answer comes before the question
//
// Suppose that you are hunting a bug, and have one log from each machine. Every line has a **timestamp** from that machine's clock, so you
// merge the logs and sort them by it. Here is the result for Ann and Bob. Move the slider to try other watches.

// %%
var talk = cluster(2, AskAndAnswer::new).names("Ann", "Bob")
        .latency(exponential(ms(5), ms(2)))    // a message takes 5 ms or a bit more
        .skew(ms(40));                         // the watches differ by up to 40 ms
knob("seed", 1, 20, seed -> talk.seed(seed).run()
        .logBook().sortedByClock()).at(7)      // all log lines, sorted by timestamp

// %% [markdown]
// In most runs the order is right, which is how such bugs survive testing. And more than logs are at stake. Suppose that Ann saves a wrong
// address, and Bob sees it and corrects it. Many databases keep whichever write has the larger timestamp, a rule called **last writer
// wins**. With our two watches that is Ann's, so Bob's correction is silently thrown away.
//
// Why not just set both watches correctly? Because they would not stay that way. A computer keeps time by counting the vibrations of a
// quartz crystal, and no two crystals run at quite the same rate. This **drift** is tiny, but it adds up: a clock that is fast by 20 parts
// per million gains 1.7 seconds a day. So two clocks always differ by some amount, their **skew**. How much of it can we afford?

// %%
var question = "How much skew is harmless when a message takes at least 5 ms?";
predict(question, "", "40 ms", "10 ms", "5 ms", "none")

// %%
double percentBobFirst(double skewMillis) {
    var runs = talk.skew(micros((long) (1000 * skewMillis))).seeds(1, 500);
    return 100 * runs.count("Bob first", run -> run.logBook().sortedByClock()
            .lines().getFirst().node().equals("Bob")).share();
}
double[] skews = {0, 5, 8, 10, 15, 20, 30, 40};        // in ms
wrongOrderChart(skews, skew -> percentBobFirst(skew))

// %% jupyter={"source_hidden": true}
// The answer: the largest option at which no run is in the wrong order
reveal(question, harmlessSkew(skew -> percentBobFirst(skew)))

// %% [markdown]
// While the question travels, Bob's watch advances by at least 5 ms. His answer can be sorted first only if his watch was even further
// behind Ann's. So we are safe as long as the skew stays below the delay of the fastest message.
// <!-- end of reveal -->
//
// Can we synchronize clocks that well? Computers try, by asking a time server with **NTP**, the Network Time Protocol. Suppose that the
// reply says 500 ms. That was true when it left, but how long ago was that? The client can only time the whole round trip. If that took
// 20 ms, not counting the time that the server held the request, the client assumes 10 ms each way, and sets its clock to 510.
//
// But the reply may have taken almost none of those 20 ms, or almost all, so the clock can still be wrong by half the round trip. (If every
// message takes at least 3 ms, the reply took 3 to 17, so the error is at most 7.) Over the internet, errors of milliseconds remain, while
// a message within a *data centre*, a building full of servers, can take just 0.05 ms.
//
// ## 2 · A clock that goes backwards
//
// Correcting a clock brings a danger of its own. If it is far ahead, NTP simply sets it back, even while a program is using it. This node
// times a job of 30 ms in the obvious way: it reads the time of day, `now()`, before and after, and subtracts.

// %%
class Stopwatch extends Node<String> {
    Duration began;

    @Override protected void start() { after(ms(500), "begin"); }

    @Override protected void receive(NodeId from, String timer) {
        if (timer.equals("begin")) { began = now(); after(ms(30), "end"); }
        else log("the job took " + now().minus(began).toMillis() + " ms");
    }
}
var stepped = cluster(1, Stopwatch::new)   // at 510 ms, node 0's clock goes back 100 ms
        .fault(new Fault.ClockJump(ms(510), 0, ms(-100))).run();
stepped.logBook().lines().forEach(line -> System.out.println(line.text()));

// %% [markdown]
// This happened to Cloudflare on 1 January 2017. A *leap second*, added to keep official time in step with the Earth's rotation, set its
// clocks back. A measured duration came out negative, and some of its customers' websites could not be found.
//
// Yet our timer did fire after 30 ms, because timers use a different clock, which is never set. That is why your failure detector in
// [lesson 14](14-failure-modes.ipynb) read `now.steady()` rather than `now.wall()`. Every computer has both of these *physical clocks*:
//
// | clock | in Java | counts from | can go backwards | use it for |
// |---|---|---|---|---|
// | wall clock, or time-of-day clock | `System.currentTimeMillis()` | 1970 | yes | dates and times of day |
// | monotonic clock | `System.nanoTime()` | an arbitrary moment, such as start-up | no | durations and timeouts |
//
// Could Ann and Bob use their monotonic clocks, then? No: each counts from its own starting point, so comparing readings from two machines
// is meaningless.
//
// ## 3 · Happened before
//
// Let's put the watches away. How do *we* know that Bob's answer came after Ann's question? Because he had *heard* it.
//
// Lamport calls a node a *process*, and each thing that it does an **event**: sending a message, receiving one, or taking a local step such
// as a write. Ann sent her question before Bob received it, and Bob received it before he sent his answer. In the same way, we say that an
// event *a* **happened before** an event *b*, and write a → b, in exactly three cases:
//
// 1. Both are events of the same process, and *a* comes first.
// 2. *a* is the sending of a message, and *b* is its receipt.
// 3. A chain of such steps leads from *a* to *b*.
//
// In a diagram, this means that you can walk from *a* to *b* along lines and arrows, forwards in time, turning only at dots. Information
// has no other way to travel within the system, so a → b says that *a* could have influenced *b*. That is why the relation is also called
// *causality*, even if *a* had no actual effect.
//
// Three processes say hello to each other now and then. Call A's first receipt *y*. Which events could have influenced it?

// %%
class Chatter extends Node<Chatter.Msg> {      // says hello to someone now and then
    sealed interface Msg {}
    record Tick() implements Msg {}
    record Hello() implements Msg {}

    @Override protected void start() { after(ms(random().nextInt(40)), new Tick()); }

    @Override protected void receive(NodeId from, Msg msg) {
        if (msg instanceof Hello) return;
        send(anyPeer(), new Hello());
        after(ms(20 + random().nextInt(40)), new Tick());
    }
}

// %%
var chat = cluster(3, Chatter::new).names("A", "B", "C")
        .latency(uniform(ms(5), ms(15))).seed(7).run(ms(120));
pastAndFuture(chat)

// %% [markdown]
// From each filled dot you can walk to *y*, so these events are its **past**. The hollow dots, which you can reach from *y*, are its
// **future**. Now try to walk to *y* from *x*, on B's line. B's next message goes to C, but by the time it arrives, C's message to A has
// already left. So although *x* is 35 ms earlier, A cannot know about it yet. Click other events to see their past and future.
//
// ## 4 · Concurrent events
//
// So *x* did not happen before *y*, nor *y* before *x*. Two events like these are **concurrent**. (Every dashed dot is concurrent with
// *y*.) The word does not mean "at the same time". It means that neither could have influenced the other, like the writing of two letters
// that cross in the post. Because it leaves such pairs unordered, happened-before is only a *partial order*.
//
// Try it in the picture. A sends a message at 35 ms, and B sends one at 58 ms. Are those two events concurrent?
//
// <details><summary>Answer</summary>
//
// Yes. They are 23 ms apart, but no message reaches B in between. A's arrow only *crosses* B's line, and you cannot turn there. Both events
// did happen before C's receipt at 73 ms: from A, follow the arrow to C and then C's line; from B, an arrow leads straight there.
// </details>
//
// ## 5 · What we need from a clock
//
// We can see the whole diagram, but a process sees only its own line. Can it still give each of its events a number, or *stamp*, so that
// sorting by stamps never puts an effect before its cause? This is the **clock condition**:
//
// > If a → b, then *a* has a smaller stamp than *b*. Lamport writes that as C(a) < C(b).
//
// That sounds like a lot to ask, since *a* and *b* may be many messages apart. But the walk between them has only two kinds of step. So it
// is enough that stamps grow *along every line*, and *along every arrow*. The clock that was set back failed along a line, and Ann's and
// Bob's watches failed along an arrow.
//
// Nothing here calls for seconds, so what if each process simply counts its events? Let's try that on a run of eight events. B's fourth
// event is called b4, and so on.

// %%
class JustCount implements LogicalClock {      // both methods return the event's stamp
    long time = 0;

    public long tick() { return ++time; }               // a local step or a send
    public long receive(long stamp) { return tick(); }  // a message with this stamp
}
eightEvents(JustCount::new)

// %% [markdown]
// The stamps grow along every line. But follow the arrow from b4 to c2: the message is sent at 4 and received at 2. C has been less busy
// than B, so its counter is behind, just as Bob's watch was.
//
// ## 6 · A clock that counts
//
// C could have noticed. A message with stamp 4 has arrived, so whatever C does next must have a stamp of at least 5. And since a counter
// measures nothing, C is free to jump ahead. That gives Lamport's two *implementation rules*, one for lines and one for arrows:
//
// - **IR1.** Each process has a counter that starts at 0. At every event it adds one, and the result is the event's stamp.
// - **IR2.** A message carries the stamp of its sending. If that is larger than the receiver's counter, the receiver first raises its
//   counter to it. Then it counts the receipt like any other event.
//
// Such a counter is a *logical clock*, and this one is known as a **Lamport clock**. Here are the same eight events again.

// %% tags=["recorded"]
// Recorded: the eight events, stamped by a Lamport clock
var lamportStamps = eightEvents(LamportClock::new).title("With Lamport clocks, the stamps grow along every line and every arrow");
assert stampsIn(lamportStamps).toString().equals("[a1: 1, a2: 2, b1: 1, b2: 2, b3: 3, b4: 4, c1: 1, c2: 5]");
lamportStamps.mark(e -> e.kind() == Kind.LOG && e.payload().contains("c2"), "C catches up: 4 + 1")

// %% [markdown]
// Only c2's stamp has changed. B did not need to jump at b3, because its counter was already ahead of A's stamp. Now take any walk, such as
// a1 → b3 → b4 → c2, and the stamps grow: 1, 3, 4, 5. All this needs no extra messages, and works even if messages overtake each other.
//
// ### Your turn: Lamport's clock
//
// Implement rules IR1 and IR2. Both methods return the stamp of a new event, and nothing but an event may move the clock.
//
// `tick()` is called for each local step or send, and adds one. A message carries the stamp of its sending, and `receive(stamp)` is called
// when it arrives. That arrival is an event too: move the clock to one more than the larger of `time` and `stamp`.

// %%
class LamportClock implements LogicalClock {
    long time = 0;

    public long tick() {
        // BEGIN SOLUTION
        // Count first, so that the stamp is later than every earlier one here.
        return ++time;
        // END SOLUTION
    }

    public long receive(long stamp) {
        // BEGIN SOLUTION
        // An arrival comes after both its sending and our own previous event.
        // Store the result, because the next event must be later still.
        time = Math.max(time, stamp) + 1;
        return time;
        // END SOLUTION
    }
}

// %%
grade("15-lamport-clock", LamportClock.class)

// %% [markdown]
// ## 7 · A total order
//
// Suppose that our eight events are writes to a database, and that every copy of it must apply them in the same order. Sorting by stamp
// nearly settles that, but a1, b1 and c1 all have stamp 1. So we break ties by the name of the process:
//
// | stamp | 1 | 2 | 3 | 4 | 5 |
// |---|---|---|---|---|---|
// | **events, in order** | a1, b1, c1 | a2, b2 | b3 | b4 | c2 |
//
// This is a **total order**: of any two events, it says which is first. Every process that knows the stamps arrives at this same order, in
// which no effect comes before its cause.
//
// It is not the order of true time, though: a2 is sorted before b2, although a2 occurred later. But those two are concurrent, so no process
// could have noticed which came first, and either order will do.
//
// There is a catch. Before a copy applies a write, it must be sure that no smaller stamp is still on its way. For that it must hear from
// *every* other process, so one crash stops them all. Most databases instead let one server choose the order, as lesson 26 will show.
//
// ## 8 · What the clock cannot tell
//
// A cause always has a smaller stamp than its effect. Does that also work backwards? Say that you find two events in the logs, with the
// stamps 2 and 4. Did the first happen before the second?

// %% tags=["recorded"]
// Recorded: two events with stamp 2, of which only one happened before b4
var twoTwos = eightEvents(LamportClock::new).title("b2 and a2 have the same stamp, but only b2 happened before b4");
var logged = new TreeMap<String, Event>();
for (Event e : twoTwos.trace().ofKind(Kind.LOG)) logged.put(distsys.trace.LogLine.of(e).text(), e);
var truth = distsys.trace.Causality.of(twoTwos.trace());
assert truth.before(logged.get("b2: 2"), logged.get("b4: 4")) && truth.concurrent(logged.get("a2: 2"), logged.get("b4: 4"));
assert truth.concurrent(logged.get("a2: 2"), logged.get("b2: 2")) && logged.get("a2: 2").time() > logged.get("b2: 2").time();
twoTwos.mark(logged.get("b2: 2").seq(), "happened before b4").mark(logged.get("a2: 2").seq(), "concurrent with b4")

// %% [markdown]
// You cannot tell: b2 did, but a2 did not, and both have stamp 2. So **a smaller stamp does not prove that an event happened before
// another.** It only rules out the opposite order. No clock with [a single number](#Why-one-number-is-not-enough) can do better.
//
// ## 9 · A clock that captures causality
//
// Sometimes we do need to know. Suppose that Ann and Bob edit the same document on different servers. If Bob had seen Ann's edit, his
// version can replace hers. But if the edits were concurrent, keeping only the one with the larger stamp silently loses the other.
//
// So let a stamp say how much of the run its event knows about. At b4, process B knows of one event at A, four of its own, and none at C,
// which we can write as [1, 4, 0]. A clock that keeps such a list, with one counter per process, is a **vector clock**.

// %% tags=["recorded"]
// Recorded: the eight events, stamped by a vector clock, with the past of b4 filled
var vectorStamps = eightVectors(me -> new VectorClock(3, me));
assert stampsIn(vectorStamps).containsAll(
        List.of("a1: [1, 0, 0]", "a2: [2, 0, 0]", "b2: [0, 2, 0]", "b4: [1, 4, 0]", "c1: [0, 0, 1]", "c2: [1, 4, 2]"));
vectorStamps.select(vectorStamps.trace().ofKind(Kind.SEND).getLast().seq())
        .title("A vector counts an event's past: b4 knows of one event at A, four at B and none at C")
        .subtitle("the entries are in the order A, B, C; count b4 and the filled dots")

// %% [markdown]
// To get these counts right, each process starts with all entries at 0, and follows three rules:
//
// 1. At each event, it adds one to its own entry.
// 2. It sends its whole vector with every message.
// 3. On a receipt, it learns all that the sender knew: entry by entry, it takes the larger of its own value and the message's. Then it
//    counts the receipt, by rule 1.
//
// Take c2. C has [0, 0, 1], and the message brings [1, 4, 0]. The larger entries are [1, 4, 1], and C adds one to its own: [1, 4, 2].
// Notice that C has never heard from A, yet it knows of a1, through B.
//
// ### Your turn: the vector clock
//
// This exercise is optional.
// Write the clock of process number `me`, counting from 0, among `size` processes. **Stage 1** is `tick()`, for a local step or a send, and
// `receive(stamp)`, for a receipt. Each event adds one to the process's own entry, and a receipt first takes the larger value of each
// entry.
//
// Both methods keep the new vector in `known`, and return it as the event's stamp. A stamp must never change afterwards, so work on a copy,
// `new ArrayList<>(known)`. Leave `before` for stage 2.

// %%
class VectorClock implements CausalClock {
    final int me;
    List<Integer> known;

    VectorClock(int size, int me) {
        this.me = me;
        known = Collections.nCopies(size, 0);
    }

    public List<Integer> tick() {
        // BEGIN SOLUTION
        // Work on a copy: the old list is a stamp that a message may still carry.
        var now = new ArrayList<>(known);
        now.set(me, now.get(me) + 1);
        return known = List.copyOf(now);
        // END SOLUTION
    }

    public List<Integer> receive(List<Integer> stamp) {
        // BEGIN SOLUTION
        // We now know of every event that we or the sender knew of.
        var now = new ArrayList<Integer>();
        for (int i = 0; i < stamp.size(); i++) now.add(Math.max(known.get(i), stamp.get(i)));
        known = now;
        // A receipt is an event, too.
        return tick();
        // END SOLUTION
    }

    public boolean before(List<Integer> a, List<Integer> b) {
        // BEGIN SOLUTION
        // If a led to b, then b knows of every event that a knew of.
        for (int i = 0; i < a.size(); i++) if (a.get(i) > b.get(i)) return false;
        // Equal stamps belong to the same event, which did not precede itself.
        return !a.equals(b);
        // END SOLUTION
    }
}

// %% tags=["optional"]
grade("15-vector-clock", VectorClock.class)

// %% [markdown]
// ## 10 · Comparing vectors
//
// Can vectors tell apart the two cases that looked alike in section 8? Compare each with b4's [1, 4, 0], entry by entry:
//
// | event | its vector | compared with b4 | so it |
// |---|---|---|---|
// | b2 | [0, 2, 0] | knows of nothing that b4 doesn't | happened before b4 |
// | a2 | [2, 0, 0] | knows more about A, but less about B | is concurrent with b4 |
//
// If a2 and b4 were edits, we would keep both and merge them.
//
// The comparison always works: **a → b exactly when *a*'s vector is smaller than *b*'s**, meaning that the two differ and no entry of *a*'s
// is larger. Here is why:
//
// - If *a* happened before *b*, then *b* knows all that *a* knew, and more.
// - Otherwise, *b* has not heard of *a*, so in the entry for *a*'s process, *a* is ahead. Take a2 and b4: a2 counts two events of A, but b4
//   knows of only one.
//
// The price is size. A Lamport stamp always takes 8 bytes, but a vector of 4-byte counters takes 4 kB for 1,000 processes. And both clocks
// see only the system's own messages. If Ann makes an edit and then *telephones* Bob, his edit can still count as concurrent with hers.
//
// ### Stage 2: compare two stamps
//
// Write `before(a, b)`. It is given the stamps of two events, which the checks call V(a) and V(b), and returns whether the first happened
// before the second. So it must return `false` for concurrent events, and for two equal stamps.

// %% tags=["optional"]
grade("15-vector-clock", VectorClock.class)

// %% [markdown]
// ## What to remember
//
// 1. **Physical clocks cannot order events that are close together on different machines.** Use the wall clock to tell people roughly when,
//    and the monotonic clock for durations.
// 2. **A Lamport clock never puts an effect before its cause.** With a tie-break, it gives one order that all processes share. But a
//    smaller stamp does not imply a cause.
// 3. **A vector clock captures happened-before exactly,** so it detects concurrent writes. It costs one entry per process.
//
// Test yourself:
//
// 1. Two different events have the same Lamport stamp. What does that tell you?
// 2. How are the events with the vector stamps [2, 1, 0], [2, 3, 1] and [3, 1, 0] related?
// 3. A client puts the deadline `System.nanoTime() + timeout` into a request, for the server to check. What is wrong?
//
// <details><summary>Answers</summary>
//
// 1. They are concurrent: if either had happened before the other, its stamp would be smaller.
// 2. The first happened before both of the others, which are concurrent.
// 3. The server's monotonic clock has a different starting point. The client should send the time that remains instead.
// </details>
//
// For optional practice, stamp a diagram by hand.

// %% tags=["recorded"]
// Problem: Stamp this diagram
distsys.problems.Problems.named("stamps", 15)

// %% [markdown]
// ## The reading
//
// Leslie Lamport, [*Time, Clocks, and the Ordering of Events in a Distributed
// System*](https://www.microsoft.com/en-us/research/publication/time-clocks-ordering-events-distributed-system/), Communications of the ACM
// 21(7), 1978 ([doi:10.1145/359545.359563](https://doi.org/10.1145/359545.359563)). This is optional. The paper is eight pages long, and
// you can skip its appendix. Look for three things:
//
// 1. In "The Partial Ordering" and "Logical Clocks": why does he define *before* without physical time?
// 2. In "Ordering the Events Totally", he builds a lock: a resource that only one process may hold at a time. What does it assume about
//    messages and failures?
// 3. In "Anomalous Behavior" and "Physical Clocks": what does a telephone call break, and how good must clocks be to repair it?

// %% [markdown] tags=["written:15-reading"]
// **Read and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what do you know after reading that you did not know before?* | *what must be true of network, processes, clocks?* | *proof, example, experiment?* | *drop one assumption: what fails?* |
//
// <details><summary>Our four boxes, and five points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Causality gives a partial order of events without any clock, and simple counters extend it to a total order. That is enough to
// keep copies of any deterministic program (a *state machine*) in step without a central server: each applies the same commands in that
// order. Messages can also keep physical clocks close together: the less they drift, and the more frequent and predictable the messages,
// the closer.
//
// **Assumption.** The events of one process happen one after another. For the lock, every process can reach every other, messages between
// two processes arrive in order, and no process fails. For the physical clocks, drift has a limit, every link regularly carries a message,
// and news from each process can reach all the others. A message's shortest delay is known, and its actual delay exceeds that by only a
// limited amount.
//
// **Evidence.** Proofs: short ones in the text, and the bound in the appendix. One worked example, the lock. No implementation and no
// measurement; all measurements in lesson 15 are ours.
//
// **What would break it.** If links reorder messages, two processes can hold the lock at the same time. If one process falls silent, no
// process ever gets the lock again. After a telephone call, the total order can contradict what people saw, unless the physical clocks are
// good enough. And if a clock is set back, the events of one process get out of order.
//
// **Score yourself**, one point for each of these:
//
// 1. Even without clocks there is an order, "could have caused", and it is only partial: it leaves some pairs of events unordered.
// 2. Counters that follow two rules agree with this order, and breaking ties by name makes it total; but a smaller stamp does *not* imply
//    a cause.
// 3. A total order on which all processes agree lets them run one replicated state machine, here a lock, without a central server.
// 4. The lock assumes that messages arrive, in order, and that no process fails: one silent process stops all the others.
// 5. The evidence is proofs and an example, not measurements; for physical clocks, the bound needs bounded drift and bounded variation of
//    delays.
// </details>

// %% [markdown]
// ## The next problem
//
// Both logical clocks believe every stamp that they receive. But suppose that a faulty process tells Ann that its write has stamp 2, and
// tells Bob that it has stamp 9. They could sort the same writes differently, and neither would notice.
// [Lesson 17](17-byzantine-generals.ipynb) asks how nodes can agree when some of them lie.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Lamport's argument in brief
//
// In a system of processes that share nothing but messages, "earlier" is only a partial order: *a* comes before *b* if a
// chain of local steps and messages leads from one to the other. Counters that respect this order are easy to maintain, and with ties
// broken by name they give a total order on which all processes agree. So all processes can apply the same commands in the same order and
// reach the same state: this is *state machine replication*, and the lock is the paper's example of it. The order is partly arbitrary, and
// when people communicate outside the system it can contradict what they saw. Physical clocks, set forward by messages, solve that problem,
// and the paper bounds how far apart they drift.
//
// ### The paper's notation
//
// Lamport names the two halves of the clock condition. **C1** says that within a process, each event has a larger stamp than the one
// before, and **C2** that the receipt of a message has a larger stamp than its sending. Rule IR1 ensures the first, and IR2 the second.
//
// Happened-before is *transitive*: if a → c and c → b, then a → b. It has no cycles, since no event happens before itself. The total order
// of section 7 is written **a ⇒ b**: either C(a) < C(b), or the stamps are equal and *a*'s process comes first. By the clock condition,
// a → b implies a ⇒ b. Other clocks or another tie-break would give another total order, just as valid. Only happened-before is determined
// by the run itself.
//
// ### Why one number is not enough
//
// Section 8 showed that the *converse* of the clock condition is false for a Lamport clock: C(a) < C(b) does not imply a → b. No clock with
// a single number can make it true. If a smaller stamp always meant "happened before", concurrent events would need equal stamps. But a2 is
// concurrent with both b1 and b2, so all three would be equal, although b1 → b2.
//
// Vector clocks (Fidge 1988, Mattern 1989) do make it true, but their size is hard to avoid. In the worst case, no vector with fewer
// entries than processes captures causality exactly (Charron-Bost, 1991).
//
// ### Experiments with Lamport's clock
//
// The rest of this page uses the following clock. It is an answer to the first exercise, so write yours first.

// %%
class Lamport implements LogicalClock {
    long time = 0;

    public long tick() {                   // stamps a local step or a send
        time++;                            // RULE IR1: count every event
        return time;
    }
    public long receive(long stamp) {      // stamps the receipt of a message
        if (stamp > time) time = stamp;    // RULE IR2: catch up with the sender
        return tick();
    }
}

// %% [markdown]
// *Try it:* delete the line of rule IR2, and draw `eightEvents(Lamport::new)`. The clock then behaves like `JustCount`.
//
// **Break it.** Must a receipt add one? The receiver already takes the larger number. Let's search random runs for an effect that is sorted
// before its cause. (`Traffic` is a process that takes local steps, sends messages at random, and logs each stamp, as in `[5]`.)

// %%
class NoPlusOne extends Lamport {
    public long receive(long stamp) { return time = Math.max(time, stamp); }
}
Object searchForInversion(Supplier<LogicalClock> clock, int seeds) {
    var two = cluster(2, Traffic.with(clock, 20))    // 20 messages per second
            .latency(uniform(ms(5), ms(15))).until(ms(60));
    return shortestInversion(two, seeds);
}
searchForInversion(NoPlusOne::new, 700)              // try Lamport::new

// %% [markdown]
// Two events are enough: n1 sends a message with stamp 1, and n0 gives the receipt stamp 1 as well. The tie goes to n0, so the receipt is
// sorted before the send. With `Lamport`, the same search finds nothing, as sections 5 and 6 have proved.
//
// ### How much does a smaller stamp tell us?
//
// How often does a smaller stamp mislead? Five processes each take 20 local steps a second, and also send messages. We consider pairs of
// events that are at different processes and at most 100 ms apart. (Events far apart are mostly ordered, because news has had time to
// spread.)

// %%
var guess = "Each process sends one message per second. "
        + "How many pairs with C(a) < C(b) are really ordered?";
predict(guess, "", "nearly all", "about half", "one in twenty")

// %%
double percentOrdered(double messagesPerSecond) {
    var pairs = cluster(5, Traffic.with(Lamport::new, messagesPerSecond))
            .latency(uniform(ms(5), ms(15))).until(seconds(1)).seeds(1, 15)
            .map(run -> Stamps.byClock(run.trace(), ms(100)));
    return 100 * (1 - Stamps.Pairs.sum(pairs).concurrentShare());
}
double[] rates = {1, 5, 20, 80};
System.out.println(reveal(guess, roughly(percentOrdered(1))));
chart("How often a smaller stamp really means “happened before”")
        .x("messages per second per process").y("pairs with a → b (%)")
        .logX().yFrom(0).yTo(100).line("ordered", rates, rate -> percentOrdered(rate))

// %% [markdown]
// The less the processes communicate, the less their stamps tell us.
//
// ### Your own run
//
// What did your clock do? Three processes work at different speeds and send each other `Hello` messages. Each message's stamp is shown in
// brackets. The field `clock` shows the stamp that the clock class returned most recently. The seed is derived from a name, so every
// learner gets a different run, with different answers. Here is the run for a learner called Ada, with the class `Lamport`. Step
// through it and answer the three questions before you read the answers below. If a label is missing or has no stamp, open
// **Inspect** and zoom in with **+**.

// %%
questions("15-lamport-clock", Lamport.class, "Ada")

// %%
var ada = answers("15-lamport-clock", "#51", "Hello(4) from n0", "Hello(27) from n1");
ada

// %% [markdown]
// The second answer is the one to remember: n2 learnt about n1 before any message from n1 reached it.
//
// Now try a run with your own class: put your name between the quotes in the next cell, and your answers in the cell after it. Identify a
// message by the number that appears when you step to it in the picture, or by its text and its sender.

// %%
questions("15-lamport-clock", LamportClock.class, "")

// %%
answers("15-lamport-clock", "", "", "")

// %% [markdown]
// ### What order is good for: a lock without a server
//
// Several processes share a printer. Letting only one at a time use such a resource is called **mutual exclusion**. A process that gets the
// lock *enters*, and is the *owner* until it releases it. We want three things:
//
// - **I.** There are never two owners.
// - **II.** Requests are granted in the order in which they were made: if one happened before another, it is served first.
// - **III.** If every owner eventually releases the lock, every request is eventually granted.
//
// I and II are safety properties: something bad never happens. III is a liveness property: something good eventually happens.
//
// Even a central server that serves requests as they arrive can violate II. A sends its request, and then a message to B. B receives that
// and sends its own request, which may reach the server first.
//
// So we order requests by ⇒ instead, and then no server is needed. It is like a queue with numbered tickets, except that each process
// writes its own ticket, using its Lamport clock, and keeps its own copy of the **request queue**, sorted by ⇒.
//
// We assume that every process can send to every other over a **FIFO link** (first in, first out): messages arrive in the order in which
// they were sent. There are five rules:
//
// 1. **To request,** put a stamped `Request` into your queue, and send it to all others.
// 2. **When a request arrives,** put it into your queue and reply with a stamped `Acknowledge`.
// 3. **To release,** take your request out of your queue, and send a stamped `Release` to all others.
// 4. **When a release arrives,** take that process's request out of your queue.
// 5. **Enter** when (a) your request is the first in your queue, **and** (b) you have received, from every other process, a message stamped
//    later than your request. "Later" is meant in the total order, so ties go by name.
//
// Why (b)? Being first in your own queue is not enough, because an earlier request may still be on its way. But a process's stamps only
// grow, and its messages arrive in order. So once a later stamp from it has reached you, no earlier request from it can follow. The
// acknowledgement exists to make sure that such a message comes, even from a process that has nothing to say.

// %% jupyter={"source_hidden": true}
// Drawing: one process obtains and releases the lock
lockWithoutServer()

// %% [markdown]
// Here is the lock for two processes, whose queue needs only two fields. (Any number of processes is an exercise below.) The library's
// `Lock`
// calls `request()` and `release()` at random times, and logs "request", "enter" and "leave".

// %%
class PairLock extends Lock<PairLock.Msg> {
    interface Msg { long stamp(); }
    record Request(long stamp) implements Msg {}
    record Acknowledge(long stamp) implements Msg {}
    record Release(long stamp) implements Msg {}

    final Lamport clock = new Lamport();
    Long mine, theirs;                     // the queue: each request's stamp, or null
    long heard;                            // the latest stamp from the other process

    PairLock(int requests) { super(requests); }

    protected void request() {
        mine = clock.tick();
        broadcast(new Request(mine));                        // RULE 1
        tryToEnter();
    }
    protected void release() {
        mine = null;
        broadcast(new Release(clock.tick()));                // RULE 3
    }
    protected void message(NodeId from, Msg msg) {
        clock.receive(msg.stamp());
        heard = Math.max(heard, msg.stamp());
        if (msg instanceof Request) {
            theirs = msg.stamp();                            // RULE 2: queue it
            send(from, new Acknowledge(clock.tick()));       // RULE 2: and reply
        }
        if (msg instanceof Release) theirs = null;           // RULE 4
        tryToEnter();
    }
    void tryToEnter() {
        if (!waiting()) return;
        if (theirs != null && !isAfterMine(theirs)) return;  // RULE 5a: am I first?
        if (!isAfterMine(heard)) return;                     // RULE 5b: am I sure?
        enter();
    }
    boolean isAfterMine(long stamp) {      // the total order; ties go by name
        return stamp > mine || stamp == mine && id().index() == 0;
    }
}

// %%
Cluster<PairLock> pair() { return cluster(2, () -> new PairLock(1)).names("A", "B"); }
var duel = pair().latency(constant(ms(10))).fifo().seed(4).run();
lockView(duel)

// %%
lockTimeline(duel)

// %% [markdown]
// Press **Play** in the first picture, or follow the second from its start:
//
// 1. A and B request the lock concurrently, both with stamp 1. Each is first in its own queue, but rule 5b makes it wait.
// 2. A's request reaches B, which acknowledges it. The tie goes to A, so B is now second in its own queue.
// 3. B's request reaches A, which acknowledges it too. That request is later than A's, so it satisfies 5b, and A enters.
// 4. A's acknowledgement satisfies 5b for B, but 5a still holds B back.
// 5. A releases the lock. When the release reaches B, B's request is first, and B enters.
//
// #### Why it works
//
// Take two requests, by P and by Q, with P's first in the total order. When can Q enter?
//
// 1. By 5b, Q has received a message from P that is stamped later than Q's request, and therefore later than P's.
// 2. P's stamps only grow, so P sent that message after its request. The link is FIFO, so Q has received P's request too.
// 3. That request stays ahead of Q's own in Q's queue until P's release arrives. So by 5a, **Q enters only after P has released the lock.**
//
// This proves I. It also proves II, because requests are granted in the order ⇒, which respects happened-before. For III, take the earliest
// request that is still waiting. Every other process acknowledges it, which satisfies 5b. The requests ahead of it have been granted, so
// their releases will come and satisfy 5a. And only finitely many requests can get ahead of any given one, because a process that has
// received it stamps its own requests later.
//
// With N processes, one entry costs N − 1 requests, as many acknowledgements and as many releases: **3(N − 1) messages**. (A process may
// skip the acknowledgement if it has already sent the requester a later stamp.)
//
// #### From a lock to any service
//
// Little of this is specific to printers. A *state machine* is a program whose next state depends only on its current state and a
// command. Here the state is the queue, and the commands are *request* and *release*.
//
// Let every process run its own copy of any state machine, and apply the commands in the order ⇒. Each command is sent to all over FIFO
// links, and every process acknowledges it to all, so that even an idle one is heard from. Once a process has a later stamp from every
// other, it knows all earlier commands and may apply this one. So the copies go through the same states. This is state machine
// replication, which [lesson 26](../2-filesystems/26-replication-and-failover.ipynb) builds with one server that chooses the order.
//
// The weakness is the word *every*. If one process crashes, all the others wait for its stamp forever. Nor can they decide to go on without
// it: without physical time, a crashed process looks just like a slow one. Part 4 of the course is largely about that problem.
//
// ### Break it: links that lose or reorder messages
//
// Click a message to lose or delay it. A message that you delay can be overtaken, even on these FIFO links.

// %%
boolean oneOwner(Run<?> run) { return MutualExclusion.owners(run.trace()) <= 1; }
boolean allServed(Run<?> run) { return MutualExclusion.unserved(run.trace()) == 0; }
duel.touch().title("Which single lost message breaks the lock? Can a late one, too?")
        .check("never two owners", run -> oneOwner(run))
        .check("every request is granted", run -> allServed(run))

// %% [markdown]
// <details><summary>Answer</summary>
//
// If A's release is lost, B waits forever. If A's request is lost, there are two owners: B gets A's acknowledgement and knows of no
// earlier request. The same happens if the request is merely so late that the acknowledgement overtakes it. In this run, losing any one
// of the other four messages does no harm.
// </details>
//
// Now let delays vary at random, on links that are not FIFO.

// %%
var unordered = pair().latency(uniform(ms(1), ms(40)));        // try adding .fifo()
twoOwners(unordered, 500)

// %% [markdown]
// Both request with stamp 1, and A rightly enters. But A's acknowledgement **overtakes A's request**. So B has a later stamp from A, knows
// of no earlier request, and enters too. Step 2 of the argument has failed.
//
// Random runs can miss a bug. `explore`, a *model checker*, tries every order of events. Here each process wants the lock twice.

// %%
Exploration<? extends Lock<?>> everyOrder() {
    return explore(2, () -> new PairLock(0).untimed(2)).always("one owner",
            s -> s.nodes().stream().filter(p -> p.inside()).count() <= 1);
}
everyOrder().fifo().verdict()

// %% [markdown]
// With FIFO links, no reachable state has two owners. *Try it:* remove `.fifo()`, or delete rule 5b, and the checker shows you one.
//
// ### Physical clocks
//
// #### What logical clocks miss
//
// You change your password and *telephone* your assistant, who logs in on another computer. No message in the system connects the two
// events, so the total order may put the login first. Lamport calls this **anomalous behaviour**. There are two remedies. You can carry the
// timestamp yourself: tell it to your assistant, who asks for a later one. Or the clocks can satisfy the **strong clock condition**:
// C(a) < C(b) whenever *a* could have influenced *b* by any means, inside the system or outside. That takes physical clocks, which are:
//
// - **PC1, nearly right in rate.** Each clock gains or loses at most a small fraction **κ**, about 10⁻⁶ for good quartz.
// - **PC2, close together.** Any two clocks differ by less than **ε**.
//
// How close is close enough? Suppose that no news, not even by telephone, gets from one process to another in less than **μ**. When the
// news leaves, the receiver's clock is less than ε behind the sender's. While it travels, that clock advances by at least (1 − κ)μ. So the
// receipt gets the larger stamp if **ε ≤ (1 − κ)μ**. This is what we saw in section 1: the skew must be less than the shortest delay.
//
// #### Keeping clocks together
//
// NTP corrects a small error by running the clock slightly faster or slower, called *slewing*. It corrects a large one by *stepping* the
// clock to the new time, as in section 2. Lamport's method needs no time server.
//
// Clocks with different rates **drift** apart, so PC2 needs messages. Let a message cross every link at least every **τ** seconds, carrying
// its sender's time T. It takes between a known minimum μ and μ + **ξ**, so on arrival the sender's clock shows at least about T + μ. If
// the receiver's clock shows less, the receiver sets it *forward* to T + μ. It never sets its clock back, which could violate C1. This is
// the paper's rule IR2′.
//
// Just after a message, the receiver is at most ξ behind the sender. Until the next one, the two drift apart by at most 2κτ more. The
// fastest clock's time reaches every other process in at most **d** hops, the network's *diameter*, and each hop can add both errors. That
// is the paper's theorem: after a start-up time of about τd, and if delays are much shorter than τ, the skew is at most about
// **ε = d(2κτ + ξ)**. With poor clocks, κ = 10⁻⁴, and with τ = 60 s, ξ = 10 ms and d = 1, that makes 12 + 10 = 22 ms.

// %%
double kappa = 1e-4;
Duration tau = seconds(60), mu = ms(1), xi = ms(10);
var skew = cluster(5, PhysicalClock.complete(tau, mu)).drift(kappa).seed(1)
        .latency(uniform(mu, mu.plus(xi)))
        .probe("skew", seconds(1), PhysicalClock::spreadMillis)
        .run(seconds(600)).series("skew");
double[] times = Arrays.stream(skew.times()).mapToDouble(t -> t / 1e9).toArray();
chart("The skew between clocks that all send their time to each other")
        .x("time (s)").y("fastest minus slowest clock (ms)").yFrom(0)
        .line("measured", times, skew.values())
        .paper("the paper's bound", PhysicalClock.bound(1, kappa, tau, xi))

// %% [markdown]
// The skew grows with drift, and drops when a message pulls a slow clock forward. It stays under the bound, which assumes the worst drift
// and the longest delay together. More frequent messages shrink only the term 2κτ; ξ remains. And a skew of 22 ms is far above μ = 1 ms, so
// these clocks do not rule out anomalies.
//
// ### Hybrid clocks, and why there is no now
//
// A **hybrid logical clock** (Kulkarni and others, 2014) is a Lamport clock whose stamps stay close to physical time. A stamp has two
// parts. The first is the latest physical time that the process knows of, from its own clock or from a message. The second is a counter
// that orders events whose first parts are equal. Here it is with Ann's and Bob's watches from section 1, in milliseconds:

// %%
record Stamp(long time, int counter) {
    boolean isAfter(Stamp o) {
        return time > o.time || time == o.time && counter > o.counter;
    }
}
class Hybrid {
    Stamp last = new Stamp(0, 0);

    Stamp tick(long now) {
        if (now > last.time()) return last = new Stamp(now, 0);
        return last = new Stamp(last.time(), last.counter() + 1);
    }
    Stamp receive(Stamp stamp, long now) {
        if (stamp.isAfter(last)) last = stamp;
        return tick(now);
    }
}

// %%
var asked = new Hybrid().tick(80);                     // Ann's watch
var answered = new Hybrid().receive(asked, 58);        // Bob's watch
System.out.println("question: " + asked + "\nanswer:   " + answered);

// %% [markdown]
// The answer is now sorted after the question, and both stamps can still be read as times: a stamp never exceeds the reading of the watch
// that is furthest ahead. CockroachDB, MongoDB and YugabyteDB use hybrid clocks.
//
// Even perfect clocks would not give us a shared *now*, because news takes time to travel. In optical fibre, light needs about 5 µs per
// kilometre, so 80 ms for the 16,000 km from Sydney to New York. Whatever happens in Sydney in the 80 ms before a decision in New York
// cannot reach it by fibre. Justin Sheehy (*There is No Now*, 2015) draws the conclusion: either wait for messages, or decide without them
// and repair the damage later.

// %% [markdown]
// ### Exercise: the lock
//
// `Lock` calls `request()` when your process wants the resource and `release()` when it has finished with it. It passes you messages from
// the other processes through `message(from, msg)`. `waiting()` tells you whether you have a request that has not been served yet. You call
// `enter()`, once, when the lock's rule 5 holds. Messages between two processes arrive in the order in which they were sent.
//
// What must hold: there are never two owners. This must not depend on luck: a process enters only after it has been told, directly or
// through others, that the previous owner has left. A request that happened before another is served before it. Every request is served.
// There are N processes, at least two, and an entry costs at most 3(N − 1) messages.

// %%
class QueueLock extends Lock<QueueLock.Msg> {
    sealed interface Msg { long stamp(); }
    record Request(long stamp) implements Msg {}
    record Acknowledge(long stamp) implements Msg {}
    record Release(long stamp) implements Msg {}
    record Asked(long stamp, NodeId by) implements Comparable<Asked> {
        public int compareTo(Asked o) { return stamp != o.stamp ? Long.compare(stamp, o.stamp) : by.compareTo(o.by); }
    }

    long clock = 0;
    TreeSet<Asked> queue = new TreeSet<>();                 // smallest first
    TreeMap<NodeId, Long> heard = new TreeMap<>();          // the latest stamp of each of the others

    protected void request() {                              // rule 1
        // BEGIN SOLUTION
        clock++;
        queue.add(new Asked(clock, id()));
        broadcast(new Request(clock));
        // END SOLUTION
    }

    protected void release() {                              // rule 3
        // BEGIN SOLUTION
        clock++;
        queue.removeIf(asked -> asked.by().equals(id()));
        broadcast(new Release(clock));
        // END SOLUTION
    }

    protected void message(NodeId from, Msg msg) {          // rules 2, 4 and 5
        // BEGIN SOLUTION
        clock = Math.max(clock, msg.stamp()) + 1;
        heard.put(from, msg.stamp());
        switch (msg) {
            case Request(long stamp) -> {
                queue.add(new Asked(stamp, from));
                send(from, new Acknowledge(++clock));
            }
            case Acknowledge(long stamp) -> {}
            case Release(long stamp) -> queue.removeIf(asked -> asked.by().equals(from));
        }
        if (!waiting()) return;
        Asked first = queue.first();
        boolean heardAll = peers().stream()
                .allMatch(peer -> new Asked(heard.getOrDefault(peer, 0L), peer).compareTo(first) > 0);
        if (first.by().equals(id()) && heardAll) enter();
        // END SOLUTION
    }
}

// %%
grade("15-lock", QueueLock.class)

// %% [markdown]
// ### Eight questions
//
// 1. Can two events at one process be concurrent? What about two arrivals of the same broadcast message?
// 2. Two events at different processes have C(a) = C(b). What does that tell you?
// 3. A process has a thousand local events a second. What does that do to the stamps of the processes that communicate with it? And to the
//    fairness of the lock?
// 4. Rule 4 never looks at the stamp of a release. Why must a release still carry one?
// 5. Where exactly does the proof that there are never two owners rely on FIFO links?
// 6. One of three processes never sends anything. What can the other two still do with the lock? What if they *assume* that it is dead, and
//    are wrong?
// 7. You halve τ. When does the bound d(2κτ + ξ) hardly change? Which of its terms could a better network improve, and which a better
//    clock?
// 8. In a system that uses vector clocks, processes join and leave. How long is the vector, and who decides?
//
// <details><summary>Short answers</summary>
//
// 1. No. Two arrivals of one broadcast can be concurrent, and usually are.
// 2. They are concurrent: if either had happened before the other, its stamp would be smaller.
// 3. Their stamps jump with every message from it. Its own requests get larger stamps, so they end up further back in the queue.
// 4. It is a message like any other, so IR2 applies: without its stamp, events that follow its receipt could be stamped earlier than events
//    that came before its sending. It can also serve as the later message of rule 5b.
// 5. In step 2: a process that has received a later message from P has also received P's request.
// 6. Nothing, because each waits for a later stamp from the silent process. If they declare it dead and are wrong, there can be two owners.
// 7. When ξ is much larger than 2κτ. ξ and d depend on the network, κ on the clock.
// 8. It needs an entry for every process that has ever existed, unless all processes agree on the current members, and that takes consensus
//    (part 4).
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | skew | the difference between two clocks at one moment |
// | drift | the rate at which two clocks move apart; κ bounds the rate error of one clock |
// | wall clock | a clock that shows the date and the time of day, and can be set back |
// | monotonic clock | a clock that never goes backwards, and measures durations on one machine |
// | a → b, happened before | information could have flowed from a to b |
// | concurrent | neither a → b nor b → a |
// | clock condition | a → b implies C(a) < C(b) |
// | total order | an order in which one of any two events comes first, and the same one for all processes |
// | vector clock | a stamp with one number per process; V(a) < V(b) if and only if a → b |
// | FIFO link | a link on which messages arrive in the order in which they were sent |
// | safety, liveness | something bad never happens; something good eventually happens |
// | κ, τ, μ, ξ, d | rate error, period, minimum delay, variation of delay, diameter |
//
// ### Further
//
// - C. Fidge, *Timestamps in message-passing systems that preserve the partial ordering*, 1988; F. Mattern, *Virtual time and global states
//   of distributed systems*, 1989: vector clocks, invented twice.
// - S. Kulkarni, M. Demirbas, D. Madappa, B. Avva, M. Leone, *Logical physical clocks*, OPODIS 2014: the hybrid clock.
// - J. Sheehy, [*There is No Now*](https://queue.acm.org/detail.cfm?id=2745385), ACM Queue 13(3), 2015.
// - L. Lamport's own remarks on the paper, on [his page of writings](https://lamport.azurewebsites.net/pubs/pubs.html#time-clocks): the
//   idea came from special relativity, and he is surprised at how many readers miss the state machines.
// - Open-ended exercise: make the lock survive one crashed process *without* ever having two owners. (You will find out why part 4 is
//   long.)

// %% tags=["check"]
{
    var readings = talk.seed(7).run().logBook().lines().stream().map(line -> line.clock() / 1_000_000).toList();
    assert readings.equals(List.of(80L, 58L)) && answered.isAfter(asked) : readings;
    assert Stream.of("watch: 80 ms", "watch: 58 ms").allMatch(whereIsTheCat().svg()::contains) : "the watches";
    assert harmlessSkew(ms -> percentBobFirst(ms)).equals("5 ms") && percentBobFirst(40) < 50 : "the harmless skew";
    var timed = stepped.logBook().lines().getFirst();
    assert timed.text().equals("the job took -70 ms") && timed.time() == ms(530).toNanos() : timed;
    assert stampsIn(eightEvents(JustCount::new)).containsAll(List.of("b4: 4", "c2: 2")) : "counting alone";
    assert pastAndFuture(chat).text().contains("x comes 35 ms before y") : pastAndFuture(chat).text();
    assert chat.trace().event(24).cause() < 22 && chat.trace().event(25).cause() == 22 : "C writes to A before B's message arrives";
    Event first = chat.trace().event(15), second = chat.trace().event(22), third = chat.trace().event(25);
    assert chat.causality().before(first, third) && chat.causality().before(second, third) : "C's receipt";
    assert chat.causality().concurrent(first, second) && Math.round((second.time() - first.time()) / 1e6) == 23 : "the two sends";
    assert Stream.of(first, second, third).map(e -> e.node() + " " + Math.round(e.time() / 1e6)).toList()
            .equals(List.of("A 35", "B 58", "C 73")) : "the times in section 4";
    var stamps = stampsIn(eightEvents(Lamport::new));
    assert stamps.toString().equals("[a1: 1, a2: 2, b1: 1, b2: 2, b3: 3, b4: 4, c1: 1, c2: 5]") : stamps;
    try {
        eightEvents(() -> new JustCount() { public long tick() { throw new IllegalStateException("my bug"); } });
        assert false : "a clock that throws";
    } catch (RuntimeException e) {
        assert e.getMessage().contains("my bug") : e;
    }
    assert searchForInversion(Lamport::new, 700) instanceof Count none && none.hits() == 0 : "an inversion";
    var tie = Stamps.totalOrder(((SpaceTime) searchForInversion(NoPlusOne::new, 700)).trace());
    assert tie.size() == 2 && tie.get(1).clock() == 1 && tie.get(0).event().time() > tie.get(1).event().time() : tie;
    assert percentOrdered(1) > 2 && percentOrdered(1) < 8 && percentOrdered(80) > 60 : percentOrdered(1);
    var scalar = Stamps.Pairs.sum(cluster(4, Traffic.with(Lamport::new, 20)).until(ms(250)).seeds(1, 30)
            .map(run -> Stamps.byClock(run.trace(), seconds(1))));
    assert scalar.missed() == 0 && scalar.concurrent() > 0 : scalar;
    var vector = Stamps.Pairs.sum(cluster(5, VectorTraffic.with(distsys.algo.clock.VectorClock::new, 20)).until(ms(400)).seeds(1, 10)
            .map(run -> Stamps.byVector(run.trace(), seconds(1))));
    var clocks = IntStream.range(0, 3).mapToObj(i -> new distsys.algo.clock.VectorClock(3, i)).toList();
    for (int i : List.of(1, 1, 2)) clocks.get(i).tick();
    assert clocks.get(1).receive(clocks.get(0).tick()).equals(List.of(1, 3, 0)) : "b3";
    assert clocks.get(2).receive(clocks.get(1).tick()).equals(List.of(1, 4, 2)) : "c2";
    assert vector.ordered() > 0 && vector.missed() == 0 && vector.concurrent() == 0 : vector;
}

// %% tags=["check"]
{
    assert oneEntry(3).sent() == 6 && oneEntry(5).sent() == 12 : "3(N - 1)";
    assert cluster(5, () -> new LamportLock(1)).latency(uniform(ms(1), ms(20))).fifo().seeds(1, 100).count("bad",
            run -> !oneOwner(run) || !allServed(run) || MutualExclusion.overtakings(run.trace()) > 0).hits() == 0 : "I to III";
    var sparing = cluster(5, () -> new SparingLock(2)).latency(uniform(ms(1), ms(20))).fifo().run();
    assert oneOwner(sparing) && allServed(sparing) && sparing.sent() < 120 : sparing.sent();
    assert oneOwner(duel) && allServed(duel) && duel.sent() == 6 : duel.text();
    for (Event send : duel.trace().ofKind(Kind.SEND)) {
        String what = send.node() + " " + send.type();
        var lost = duel.losing(send.seq());
        assert oneOwner(lost) != what.equals("A Request") && allServed(lost) != what.equals("A Release") : what;
        assert !what.equals("A Request") || !oneOwner(duel.delaying(send.seq(), ms(20))) : "a late request";
    }
    assert twoOwners(unordered, 500) instanceof SpaceTime && twoOwners(unordered.fifo(), 500) instanceof Count : "FIFO";
    var inOrder = everyOrder().fifo();
    assert inOrder.isExhaustive() && inOrder.holds("one owner") && everyOrder().finding("one owner").steps() == 4 : inOrder.text();
    double bound = PhysicalClock.bound(1, kappa, tau, xi);
    assert Math.abs(bound - 22) < 1e-6 && Arrays.stream(skew.values()).allMatch(s -> s <= bound) : bound;
    var onRing = cluster(5, PhysicalClock.ring(tau, mu)).drift(kappa).latency(uniform(mu, mu.plus(xi)))
            .probe("skew", seconds(6), PhysicalClock::spreadMillis).run(seconds(3600)).series("skew");
    assert Arrays.stream(onRing.values()).skip(40).allMatch(s -> s <= 4 * bound) : "a ring, d = 4";
    assert ada.text().startsWith("3 of 3") : ada.text();
}

// %% tags=["check"] without="RULE IR2"
assert stampsIn(eightEvents(Lamport::new)).contains("c2: 2") : "IR2 is not needed";

// %% tags=["check"] without="RULE 5b"
assert everyOrder().fifo().hasViolation() : "5b is not needed";
