// %% [markdown] tags=["edition:6"]
// # 00 · Start here
//
// **How can programs that are each correct lose an update when they work together?**
//
// Ann and Bob share a counter, which is kept on a third machine, the *store*. To add one, each sends it a message to read the number, and
// then another to write it back one higher.

// %% tags=["setup"]
import static distsys.figures.LostUpdateFigures.*;
import distsys.algo.counter.*;
import distsys.algo.counter.Store.*;
import java.time.Duration;

lesson("00-start-here")

// %% jupyter={"source_hidden": true}
// Drawing: two clients take turns
takingTurns()

// %% [markdown]
// Each line in this **space-time diagram** is a machine, and each arrow is a message. Time runs to the right (downwards on a phone). As
// long as Ann and Bob take turns, all is well.
//
// A program that is spread over several machines like this is a **distributed system**. You are about to break one, and then repair it.
//
// <details><summary>Why use several machines?</summary>
//
// To survive the failure of one, to handle more work than one can, or to be close to users far apart. If one machine is enough, use one:
// separate machines share neither memory nor a clock, and even counting becomes hard.
// </details>
//
// | | |
// |---|---|
// | **Time** | @reading · exercises 20–35 min |
// | **Needs** | ordinary Java, and nothing else |
// | **Goals** | explain a lost update; run, break and check a cluster; explain what a timeout tells a client; write a client that never loses or repeats an update |
// | **Assumptions** | Messages take time, and later in the lesson they get lost or arrive twice. Machines crash only where the text says so. |
//
// ## 1 · Break it
//
// Ann and Bob don't know about each other, so they cannot agree to take turns. The network decides when each message arrives, and in this
// puzzle *you* are the network. Deliver the messages in an order that makes one and one add up to one.

// %% tags=["recorded"]
// Level: One and one make one
distsys.levels.Levels.named("lost-update")

// %% [markdown]
// If both read before either writes, both see 0 and both write 1. The second write wipes out the first addition. This is a **lost update**,
// and in a booking system it sells the last seat twice. Notice that nothing crashed and no message went missing. Each program is correct on
// its own, and only the timing was unlucky.
//
// ## 2 · How bad can it get?
//
// Now let Ann and Bob each add one **ten times**, both working at the same time. Again nothing crashes, and no message is lost. When both
// have finished, what is the *smallest* number the store can hold?

// %%
predict("Two clients add one, ten times each. The smallest possible number?",
        "", "20", "11", "10", "2")

// %% [markdown]
// Here is the worst run that can happen.
//
// <!-- reveal -->

// %% jupyter={"source_hidden": true}
// Drawing: the worst possible run, in which each client takes one nap between reading and writing
writesIn(worstRun())

// %% jupyter={"source_hidden": true}
// The answer: where that run ends
reveal("Two clients add one, ten times each. The smallest possible number?",
        "" + Store.in(worstRun().nodes()).value())

// %% [markdown]
// Twenty additions should give 20, and it seems that at least one client's ten must survive. But a client can stall between reading and
// writing, and its late write then wipes out any amount of work. If both do that, the store can end at 2.
//
// 1. Ann reads 0 and stalls. Bob counts up to 9.
// 2. Ann wakes up and writes 0 + 1, which wipes out Bob's nine additions.
// 3. Bob reads that 1 for his last addition, and stalls. Ann counts up to 10, and is done.
// 4. Bob wakes up and writes 1 + 1, which wipes out her other nine.
//
// <!-- end of reveal -->
//
// ## 3 · How it works
//
// The program on one machine is a **node**, and the nodes together are a **cluster**. The store answers requests, so it is a
// *server*. Ann and Bob send them, so they are *clients*.
//
// A node sleeps until a message arrives, handles it without interruption, and goes back to sleep. In Java, that takes a class with two
// methods: `start` runs once, and `receive` runs for each message. A node can call `send`, which puts a message on its way and does not
// wait for a response. Our messages are records such as `Write(int value)`, and `case Write(int value)` recognizes one and unpacks it.

// %%
record Add() {}                                    // for section 4

class CounterStore extends Node<Object> {
    int number = 0;

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Read() -> send(from, new Value(number));
            case Write(int value) -> { number = value; send(from, new Written()); }
            case Add() -> { number++; send(from, new Written()); }
            default -> {}
        }
    }
}

class CounterClient extends Node<Object> implements ClientNode {
    int left;                                      // additions still to make
    CounterClient(int additions) { left = additions; }

    @Override protected void start() { beginAddition(); }

    void beginAddition() {                         // the store is the first member
        send(members().getFirst(), new Read());
    }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Value(int seen) -> send(from, new Write(seen + 1));
            case Written() -> { left--; if (left > 0) beginAddition(); }
            default -> {}
        }
    }
}

// %% [markdown]
// The grey boxes are *cells*: live Java, which you can change without damaging anything. To run one, click in it and press
// **Shift-Enter**.<!-- in a notebook --> (Outside the course's JupyterLab, run all cells in order.)<!-- on the page: Your work is saved in
// this browser. -->
//
// The next cell starts one store and two clients on a simulated network. Every message takes one millisecond, which is the network's
// **latency**. Press **Play**, and watch the store's number. **Code** shows which lines run at each step.

// %%
var race = cluster(1, CounterStore::new).with(2, () -> new CounterClient(1))
        .names("store", "Ann", "Bob").latency(constant(ms(1))).run();
int result = ((CounterStore) race.node(0)).number;
race.view().title("The store starts at 0 and ends at " + result)

// %% [markdown]
// Real networks also lose messages. Step back until one is *in flight* (sent, but not yet received), click it, and choose **Lose it**.
// Anything that goes wrong like this, in the network or in a machine, is a **fault**. What does this one do to the client?
//
// <details><summary>What you should see</summary>
//
// The client waits forever, with `left` still at 1, because nothing tells a node that a message was lost. Section 7 gives it a way out.
// </details>
//
// ### Exercise 0: a first graded cell
//
// This one only shows you how exercises work. How many messages does *one* addition take, counting both requests and responses?

// %% jupyter={"source_hidden": true}
// Drawing: one addition
oneAddition()

// %% [markdown]
// Each exercise is a class with a gap in it. Press **Open the exercise**, put your code in place of the line that throws an exception, and
// press **Check**. If you are stuck, ask for a hint; hints cost no points.
//
// <details><summary>Words in the report</summary>
//
// Each *seed* stands for one random run, and *budget* marks a check of a cost, such as the number of messages. The *submission check* is a
// longer one, used for work that you hand in. *Safety* means that nothing bad happens, and *liveness* that something good eventually does.
// </details>

// %%
class MyCount implements MessageCount {
    public int perAddition() {
        // BEGIN SOLUTION
        // A read and a write, each with a request and a response.
        return 4;
        // END SOLUTION
    }
}

// %%
grade("00-first-cell", MyCount.class)

// %% [markdown]
// ## 4 · Close the gap
//
// Updates get lost in the gap between a `Read` and its `Write`. So let's do without the gap. Our store understands a third request, `Add`,
// for which it reads and writes the number itself.
//
// The cell below tries two clients in a hundred runs with random delays. As it is, they still begin with a `Read`, and lose updates. Make
// them send `Add` instead, and run the cell again.

// %%
int additions = 10;
class YourClient extends CounterClient {
    YourClient() { super(additions); }
    @Override void beginAddition() {
        // Replace Read with Add.
        send(members().getFirst(), new Read());
    }
}
var yours = cluster(1, CounterStore::new).with(2, YourClient::new)
        .latency(exponential(ms(1), ms(10)))       // mostly short, sometimes long
        .seeds(1, 100)                             // a hundred different runs
        .map(run -> ((CounterStore) run.node(0)).number);
"The runs end between " + Collections.min(yours) + " and " + Collections.max(yours)

// %% [markdown]
// Once you have made that change, every run ends at 20. The store handles one message at a time, so nothing can come between its reading
// and its writing. A step that cannot be split like that is called **atomic**.
//
// All the random delays in a run come from one number, its **seed**. The same seed gives the same run, so a bug that you find today will
// still be there tomorrow. The delays pass in **virtual time**: nothing really waits.
//
// ## 5 · Checking every possible order
//
// Go back to clients that read and then write. Would testing have found the worst run of section 2? Here are a thousand runs with random
// delays.

// %% jupyter={"source_hidden": true}
// Drawing: where a thousand runs end
whereRunsEnd()

// %% [markdown]
// None comes close. Ann's steps and Bob's can be mixed in 138 billion different orders, or **interleavings**, and only eight of them end at
// 2. So how do we know that none ends at 1? A random test can show that something is possible, but never that it is impossible.
//
// Luckily, many orders lead to the same **state**: the same fields in the nodes, and the same messages in flight. There are few enough
// states for a program to visit every one, and to test a claim in each. This is **model checking**. Our claim is that once no message is
// left in flight, the number is at least 2. (`Store` and `Adder` work just like our two classes.)

// %%
var every = explore(1, Store::new).with(2, () -> new Adder(10))
        .names("store", "Ann", "Bob")
        .always("never ends below 2",     // s.messages(): those in flight
                s -> !s.messages().isEmpty() || Store.in(s.nodes()).value() >= 2);
every

// %% [markdown]
// The search was *exhaustive*, so the claim is proven for these two clients, provided that no message is lost or duplicated. Replace `>= 2`
// with `>= 3`, and you get the shortest run that breaks the claim.
//
// The number of states grows very quickly, so this works only for small clusters. But those are often enough to expose a bug.
//
// ## 6 · Exercise 1: lose nothing
//
// `Add` repaired the counter, but a store cannot have a special request for every calculation. Here is a more general repair. Bob says,
// "Set the number to 1, but only if it is still 0." If Ann got there first, the store refuses and tells him the current number. Then he
// tries again.

// %% tags=["recorded"]
// Recorded: the store refuses an outdated write, and Bob tries again
var refused = cluster(1, Store::new).withClients(2, () -> new Careful(1)).names("store", "Ann", "Bob").latency(constant(ms(10))).run();
assert Store.in(refused.nodes()).value() == 2 && refused.sent("Cas") == 3;
refused.spaceTime().rows("Ann", "store", "Bob").withoutFields().simple().without(e -> e.type().equals("Alarm"))
        .saying(text -> text.replaceAll("\\w+=", "")
                .replaceAll("Cas\\(\\d+, (\\d+), (\\d+)\\)", "if $1, set $2").replaceAll("CasDone\\(\\d+, true.*", "done")
                .replaceAll("CasDone\\(\\d+, false, (\\d+)\\)", "no, it is $1"))
        .mark(e -> e.kind() == Kind.SEND && e.payload().startsWith("no"), "refuses Bob")
        .title("Bob is refused and tries again: the store ends at 2").subtitle("each client adds one with compare-and-set")

// %% [markdown]
// This is **compare-and-set**, which databases also call a *conditional write*. The store compares and writes in one atomic step, so no
// write is ever based on an outdated number. The price is repeated work when many clients compete.
//
// ### Your turn: lose nothing
//
// Write a client, `Careful`, that makes its additions with compare-and-set. It uses two new kinds of message. (Every response from the
// store is a `Reply`.)
//
// - The request `Cas(ticket, expected, value)` sets the number to `value`, but only if the number is still `expected`. The *ticket* just
//   counts this client's attempts: 1, 2, 3 and so on. You will see in section 7 what it is for.
// - The response `CasDone(ticket, set, value)` says whether that attempt `set` the number, and which `value` the number has now.
//
// You will build the client in three *stages*, and the network gets worse in each. If a check fails, it shows you a run that goes wrong, in
// which the store is n0 and the clients are n1, n2 and so on.
//
// **Stage 1: responses.** For now, every message arrives exactly once. The class already sends its first request, and keeps the number of
// additions still to make in `left`. Fill in the first gap, where a response arrives. If the attempt succeeded, subtract one from `left`.
// Either way, if additions remain, call `attempt(value)`. The alarm and the second gap are for stage 3.

// %%
class Careful extends Node<Reply> {
    int left;                       // additions still to make
    Cas attempt;                    // the request that waits for an answer

    Careful(int additions) { left = additions; }

    @Override protected void start() { attempt(0); }    // a guess: the response will correct it

    /** A new attempt, with a new ticket: if the number is still `seen`, add one. */
    void attempt(int seen) {
        attempt = new Cas(attempt == null ? 1 : attempt.ticket() + 1, seen, seen + 1);
        ask();
    }

    /** Sends the attempt to the store, and starts or restarts the alarm. */
    void ask() {
        send(members().getFirst(), attempt);
        after(ms(100), new Alarm());
    }

    @Override protected void receive(NodeId from, Reply reply) {
        switch (reply) {
            case CasDone(int ticket, boolean set, int value) -> {
                // BEGIN SOLUTION
                if (ticket != attempt.ticket() || left == 0) return;    // it came late, or twice
                // A refused request added nothing: another client was faster.
                if (set) left--;
                // Either way, value is the latest number that we know of.
                if (left > 0) attempt(value);
                else cancel(new Alarm());    // or it would keep asking forever
                // END SOLUTION
            }
            case Alarm() -> {
                // BEGIN SOLUTION
                ask();          // the same ticket: right whether request or answer was lost
                // END SOLUTION
            }
            case Value _, Written _ -> {}    // ignore other replies
        }
    }
}

// %%
grade("00-lossless", Careful.class)

// %% [markdown]
// ## 7 · When no answer comes
//
// In section 3, a lost message left a client waiting forever. The way out is a **timeout**: set a timer when you send the request, and stop
// waiting when it goes off. If the answer comes first, cancel the timer. That is what the library's `Caller` does.

// %% [markdown]
// Our next server is an office that answers calls. Let's unplug its network cable **from 55 ms to 65 ms**. A fault like this, which
// separates some nodes from the others, is a **partition**. A message is lost if the cable is out when it is sent, or when it is due to
// arrive.
//
// Ann calls the office at 10 ms, Bob at 40 ms and Cem at 70 ms, so no one calls during the partition. Every message takes 10 ms, and each
// caller waits 40 ms for an answer. Who times out?

// %%
predict("Which caller times out?", "", "nobody", "Ann", "Bob", "Cem")

// %%
var cut = cluster(4, Caller::new)                  // the first one only answers
        .names("office", "Ann", "Bob", "Cem").latency(constant(ms(10)))
        .partition(ms(55), ms(65), 0).run();       // from, until, who is cut off
cut.spaceTime().icon("Ann Bob Cem", "person").title("Three calls and a partition")

// %% jupyter={"source_hidden": true}
// The answer: which caller timed out
reveal("Which caller times out?", whoTimesOut(cut))

// %% [markdown]
// Bob's request arrives at 50 ms, just before the partition, and the office answers it. But the answer is due at 60 ms, so it is lost. Bob
// gives up at 80 ms, although the office has done what he asked.
//
// <!-- end of reveal -->
//
// Compare that with a server that **crashes**: it stops, and loses its fields and timers, while the other nodes carry on.

// %% jupyter={"source_hidden": true}
// Drawing: Bob calls a store that crashes
bobCallsInVain(CounterStore::new, new Add())

// %% [markdown]
// Here the request had no effect, yet Bob sees exactly the same silence. He would also see it if the store were merely slow, and then his
// request could take effect *after* he has given up. A longer timeout makes that rarer, but unless delays have a known limit, no timeout is
// long enough to rule it out.
//
// So a timeout doesn't mean "it failed". It means **"I don't know"**, and much of this course is about living with that. It spoils even the
// repair of section 4: if Bob sends `Add` again, he may add twice, and if he doesn't, he may not add at all.
//
// ### Stage 2: duplicates
//
// This is what the ticket is for. The store remembers each client's latest ticket. If that ticket arrives again, the store changes nothing
// and repeats its response, and it ignores older tickets altogether. So after a timeout, Bob can safely send the same request again.

// %% tags=["recorded"]
// Recorded: a response is lost, and Bob repeats his request with the same ticket
var repeated = cluster(1, Store::new).withClients(1, () -> new Careful(1)).names("store", "Bob").latency(constant(ms(30)))
        .partition(ms(55), ms(65), 0).run();
assert Store.in(repeated.nodes()).value() == 1 && repeated.sent("Cas") == 2;
repeated.spaceTime().withoutFields().simple()
        .saying(text -> text.replaceAll("\\w+=", "")
                .replaceAll("Cas\\((\\d+), (\\d+), (\\d+)\\)", "#$1: if $2, set $3").replaceAll("CasDone\\((\\d+), true.*", "#$1: done"))
        .mark(e -> e.kind() == Kind.DELIVER && e.node().index() == 0 && e.time() > ms(100).toNanos(), "seen before: nothing changes")
        .title("Bob asks twice, but the store adds only once")
        .subtitle("#1 is the ticket; without it, Bob would hear “no, it is 1”, and add again")

// %% [markdown]
// Your client must be just as careful, because responses can now arrive twice, and in any order. Ignore a response unless you are still
// waiting for it: it must have the current ticket, `attempt.ticket()`, and there must be additions left.

// %%
grade("00-lossless", Careful.class)

// %% [markdown]
// ### Stage 3: lost messages
//
// Now the network also loses messages. With each request, `Careful` already sets a timer: `after(ms(100), new Alarm())`. So 100 ms later,
// it receives an `Alarm` like any other message. In the second gap, where that alarm arrives, send the request again with the *same*
// ticket. After the last addition, turn the timer off with `cancel(new Alarm())`.
//
// Your client must now make each of its additions exactly once, however many other clients there are, and however many messages are lost,
// as long as some get through. Then it must fall silent. You may assume that the store never crashes.

// %%
grade("00-lossless", Careful.class)

// %% [markdown]
// ## What to remember
//
// 1. **Correct parts can make a wrong whole.** Another node can act between your read and your write. Make them one atomic step.
// 2. **Random tests miss rare orders.** A model checker tries them all, on a small cluster.
// 3. **A timeout means "I don't know".** After a refusal, make a new attempt with a new ticket. After silence, repeat the old one.
//
// Test yourself:
//
// 1. A stored number starts at 0. Ann adds one to it once and Bob twice, each time by reading it and then writing it back. What is the
//    smallest possible final number?
// 2. Clients lose additions to a shared counter because they read and write it in separate steps. Does a random wait between additions fix
//    that?
// 3. To add one, a client asks a store to "write 6 if the number is still 5", and times out. Why is it wrong to resend that with a new
//    ticket (request id), even though the store compares the values?
//
// <details><summary>Answers</summary>
//
// 1. It is 1: Ann reads 0, Bob makes both his additions, and then Ann writes 1.
// 2. No. Fewer additions are lost on average, but every bad interleaving can still occur.
// 3. If only the response was lost, the first request has already changed the number. The new one is then refused, the client tries again
//    with the new number, and the addition is made twice.
// </details>
//
// The optional material below has [a guide to the course](#Using-the-course) and [further reading](#Where-next).
//
// ## The next problem
//
// Your client loses no update, but every addition still goes through one store. That is fine for Ann and Bob, but a popular website has
// thousands of clients. When one machine can no longer keep up, what should we add? That is the question of
// [lesson 10](../1-the-problem/10-building-blocks.ipynb), the next stop on the *main route*, which follows our *syllabus*, a list of
// assigned readings. If you build services for a living and have less time, [choose the route](#Choosing-a-route) `production`: it goes
// on with [lesson 13](../1-the-problem/13-rpc-and-threads.ipynb), and then finds a bug in a design of your own. There is also a two-week
// [crash course](01-crash-setup-and-cap.ipynb).

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Your client at work
//
// Once you have passed all three stages, watch your client on a network that loses one message in five. Can you find the request that is
// sent twice, but counted only once?

// %%
cluster(1, Store::new).withClients(2, () -> new Careful(2)).names("store", "Ann", "Bob")
        .latency(uniform(ms(5), ms(30))).loss(0.2).seed(27).run()
        .spaceTime().withArguments().title("Your clients on a lossy network")

// %% [markdown]
// ### The worst run, message by message
//
// This is the run of section 2. Ann naps during her first addition, and Bob during his last. Try other lengths for their naps.

// %%
var naps = napping(ms(33), ms(40));    // Ann's nap, Bob's nap
writesIn(naps)

// %% [markdown]
// Here is the same story with only two additions per client. `Sleepy` is the napping client: it takes the number of additions, how many are
// left when it naps, and the length of the nap. Drag the slider to step through the run, and watch the fields below the picture.

// %%
var small = cluster(1, Store::new)
        .with(1, () -> new Sleepy(2, 2, ms(1)))
        .with(1, () -> new Sleepy(2, 1, ms(4)))
        .names("store", "Ann", "Bob").latency(constant(ms(1))).run();
small.spaceTime().withArguments().simple().fields("value", "seen", "left")
        .title("The store ends at " + Store.in(small.nodes()).value())

// %% [markdown]
// Ann's `Write(1)` arrives at 4 ms, when Bob has already made the number 1. Bob's `Write(2)` arrives at 11 ms, when Ann has made it 2.
//
// Timing can also save an update. In the next picture, **click a message and delay it**: the same program runs again, and you see what has
// changed.

// %%
var once = cluster(1, Store::new).with(2, () -> new Adder(1))
        .names("store", "Ann", "Bob").latency(constant(ms(1))).run();
once.touch().title("Can one slow message save both additions?")
        .check("the store ends at 2", run -> Store.in(run.nodes()).value() == 2)

// %% [markdown]
// <details><summary>The answer</summary>
//
// It can. If Bob's `Read` takes 3 ms longer, it arrives after Ann's `Write`, so Bob reads 1 and writes 2.
// </details>
//
// ### Counting the orders
//
// An addition takes two steps at the store, a read and a write. With one addition each, there are six interleavings:
//
// | order | ends at |
// |---|--:|
// | Ann reads and writes, then Bob reads and writes; or the other way round (2 orders) | 2 |
// | both read, in either order; then both write, in either order (4 orders) | 1 |
//
// We can draw all the orders together as a graph of states. A **state** is everything that determines what can happen next: the number in
// the store, how far each client has got, and the value that a client has read but not yet used.

// %% jupyter={"source_hidden": true}
// Drawing: the states of two clients and a store
allStates()

// %% [markdown]
// These twelve states are the whole system: nothing else can ever happen. Follow the arrows from the start to one of the two final states,
// and you have traced one of the six orders. Look at the state in the middle: both clients have read 0, and neither has written. Nothing is
// wrong yet, but it is already too late.
//
// With ten additions each, there are 137,846,528,820 orders. We don't have to list them: many orders lead to the same state, so it is
// enough to count, for each state, the ways to reach it.

// %%
endings(10)                                        // additions per client

// %% [markdown]
// Only eight of the 138 billion orders end at 2. If we drew orders uniformly at random, one run in seventeen billion would.
//
// Why does none end below 2? The last write of the run is the tenth write of one client, say Bob. He read the number for that write after
// his own ninth write, and once anything has been written, the number is at least 1. So he read at least 1 and wrote at least 2.
//
// ### Why study this?
//
// > Developers _really_ need to know how to deal with concurrency, think in that space, and stop thinking about programs as serial lists of
// > instructions.
// >
// > — a coworker, quoted by Jared Ririe, *Designing a Comprehensive Course in Distributed Systems: Reading List*, backendology.com, 2018
//
// Threads lose updates too, but their gap between reading and writing lasts nanoseconds. Between machines it lasts milliseconds, and there
// are usually more than two clients.

// %%
double percentLost(int clients, int runs) {        // ten additions per client
    return cluster(1, Store::new).with(clients, Adder::new)
            .latency(exponential(ms(1), ms(10))).seeds(1, runs)
            .map(run -> 100 - 10.0 * Store.in(run.nodes()).value() / clients)
            .stream().mapToDouble(lost -> lost).average().orElse(0);
}
lossChart(8, 100,                                  // up to 8 clients; 100 runs each
        (clients, runs) -> percentLost(clients, runs))

// %% [markdown]
// Two clients lose over a third of their work, and eight over three quarters.
//
// ### How checks work
//
// Checks work the same way in all lessons:
//
// - A check tests **properties**. Each property is stated in one sentence and is worth a certain number of points. If a property does not
//   hold, the check names it and shows a run in which it fails.
// - Longer exercises come in **stages**. Each has a short task and a quick check, which also rechecks the stages before it. Leave the gaps
//   of later stages as they are. Stages carry no points.
// - If you are stuck, ask for a **hint**. Every failed property has its own, from a nudge to nearly the answer, and they cost no points.
//   After the last one you can see a worked solution, if your copy of the course includes solutions.
// - A check judges what your code *does*. For example, a method that prints its result instead of returning it fails.
// - Each check is itself tested with **mutants**: wrong answers written on purpose, such as a method that prints its result. If a mutant
//   passes, we fix the check.
// - The **submission check**, `submit("00-first-cell", MyCount.class)`, tests the same properties on a larger set of different seeds. Run
//   it when you think you are done. If you take this course with an instructor, this is the check that counts.
// - Code that never finishes is stopped when it uses up its **step budget**. The budget limits loop iterations and calls, not seconds, so
//   the code stops at the same place on every machine.

// %% [markdown]
// ### In your own words
//
// A program can check your code, but only a person can tell whether you can explain it.

// %% [markdown] tags=["written:00-lost-update"]
// **Explain the lost update** in at most 120 words, to someone who has only ever written sequential programs. Say what goes wrong, why no
// test with a single client finds it, and why the fix in exercise 1 needs *both* the comparison and the ticket.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// A client reads the number, adds one and writes it back. In between, another client may have written; the late write then overwrites the
// newer number, and the other client's addition is lost. A single client never runs into this: the bug lies in the order of *two* clients'
// steps, and a test may never hit a bad order. Compare-and-set lets the store refuse a write that is based on a stale number. But a
// response can be lost. Then the client does not know whether its request took effect. It must retry, and might add twice. The ticket lets
// the store recognize the retry.
//
// **Score yourself**, one point for each of these:
//
// 1. The number may change between reading and writing; the write then overwrites the newer number.
// 2. Each client is correct alone; the bug is in how the steps of several clients interleave, so a test with one client cannot reveal it,
//    and even many runs with several clients may miss it.
// 3. The comparison moves the decision to the store, which alone knows the order of requests and can refuse a write based on a stale
//    number.
// 4. No response means "I do not know"; the client must retry, and the ticket makes retrying harmless.
// </details>

// %% [markdown]
// ### Using the course
//
// <!-- in a notebook -->
//
// - **Where you are.** You work in the folder `desk/`, which holds your copies of the lessons. [The index](../../notebooks/README.md) lists
//   each lesson with its length and goals, and links to a copy with all its output.
// - **Terms and Java.** The [glossary](../../docs/glossary.md) defines the terms used in all the lessons. The Java in this
//   lesson, and a little more, fits on [half a page](../../docs/java-you-need.md), next to its equivalent in Go.
// - **Where your answers live.** They are stored in this notebook file, which is your own copy, so remember to save it (Ctrl-S). `git pull`
//   fetches a new version of the course, and the next `./course lab` brings your copies up to date while keeping what you wrote.
// - **The `./course` command.** In a terminal, `./course lab` opens JupyterLab, and `./course progress` shows what you have done and what
//   comes next. `./course run` executes notebooks without a browser, and `./course jshell` gives you the course library in a plain JShell.
//   `./course doctor` looks for problems, and `./course help` lists the other commands. Once the course is set up, it works offline.
// - **In a browser tab.** If you are running this lesson on the course's website, you have no terminal, and your work is saved only in this
//   browser. [Download it](../../docs/tab.md#your-work) to keep it.
// - **Something went wrong?** Read the first line of the error message: it says where the problem is and how to fix it. *"… is not
//   defined"* means that a cell above has not been run, or that a name is misspelt. *"… is null"* means that a class was redefined; run the
//   cells below it again. If *a cell does not finish*, press ■, fix the loop, and run it again. If nothing else helps, choose *Restart
//   Kernel and Run All Cells* from the *Kernel* menu.
//
// When you run a class's cell again, every variable that holds objects of the old class loses its value, and a note below the cell says
// so. Run the cells that created those variables again.
//
// The next cell checks your installation. Any line marked ✗ also tells you what to do.
//
// <!-- on the page:
// - **Your work** is saved in this browser and nowhere else: guesses, code, written answers and points. The button at the foot of the page
//   [downloads all of it](../../docs/tab.md#your-work). The list of lessons has a tick for each one that you have finished.
// - **Terms and Java.** The [glossary](../../docs/glossary.md) defines the terms used in all the lessons. The Java in this
//   lesson, and a little more, fits on [half a page](../../docs/java-you-need.md), next to its equivalent in Go.
// - **Cells** run in any order: each first runs those above it that it needs. **Reset** brings back the lesson's code, and **Copy link**
//   lets you send a run, with your changes, to someone else.
// - **Something went wrong?** The editor underlines the line, and the first line of the message says what is wrong. If a cell does not
//   finish, press **Stop**.
//
// Run the next cell to check that Java works in your browser.
// -->

// %%
SelfTest.run()

// %% [markdown]
// **Coming back after a break?** Your guesses and solutions are kept. <!-- in a notebook -->In the course panel, **Continue** leads to
// where you left off. The cell below shows what you have done.<!-- on the page: The front page leads to where you left off, and the cell
// below shows what you have done. -->

// %%
progress()

// %% [markdown]
// ### Choosing a route
//
// A route is a list of lessons in order, its *stops*. A stop is done when you have passed the exercises in its core, the part above "Going
// further". This lesson opens every route.
//
// | route | id | what it covers |
// |---|---|---|
// | the main route | `main` | five units: the problem, file systems and MapReduce, gossip, consensus with Raft, and consistency |
// | systems in production | `production` | retries, overload, Kafka, the outbox, isolation and locks, for working engineers |
// | the crash course | `crash` | six hands-on sessions in two weeks |
// | the project semester | `project` | Raft first, then the other units and a project, for a class |
//
// <!-- in a notebook -->Choose your route at the top of the course panel, or with `./course progress --route crash`.<!-- on the page:
// Choose your route on the front page. The list of lessons then follows it. -->
//
// The link under "The next problem", at the end of a lesson's core, follows the main route. On another route, use the **Next** button
// instead.
//
// **Two weeks, six sessions.** The crash course has three two-hour sessions a week. By the end you will have built, broken, measured
// and defended two components, and you will have a web page of your results to show for it. The sessions follow the challenges at
// [fly.io/dist-sys](https://fly.io/dist-sys/).
//
// | session | week 1: names that never clash | session | week 2: news that reaches every node |
// |---|---|---|---|
// | 1 | [01 · set-up, and the CAP theorem](01-crash-setup-and-cap.ipynb) | 4 | [04 · broadcast, one node](04-crash-broadcast-single.ipynb) |
// | 2 | [02 · the workbench and an echo server](02-crash-workbench.ipynb) | 5 | [05 · broadcast, many nodes](05-crash-broadcast-multi.ipynb) |
// | 3 | [03 · ids that no two machines give out](03-crash-unique-ids.ipynb) | 6 | [06 · broadcast when the network breaks](06-crash-broadcast-faults.ipynb) |
//
// If you want more, continue with [07 · all six challenges](07-gossip-glomers.ipynb), which adds counters, logs and transactions.
//
// ### Questions
//
// Answer each question in a sentence or two before you unfold our answers. You can settle question 2 by experiment.
//
// 1. In the graph of twelve states, which states are on no path to a lost update?
// 2. In "The worst run", make Ann nap for 65 ms instead of 33. Does the store still end at 2?
// 3. All thousand runs in section 5 ended at 9 or more. What does that tell you about the smallest possible number, and what does it not
//    tell you?
// 4. In section 7, Bob timed out. Describe two runs that look the same to Bob even though the office did different things.
// 5. The ticket protects against a request being applied twice. Which fault of the *store* does it not protect against?
//
// <details><summary>Answers</summary>
//
// 1. Five states: the two in which one client is done and the other ready, the two in which one is done and the other saw 1,
//    and the correct final state.
// 2. No, it ends at 10. Ann does not wake until 67 ms, so Bob reads 9, not 1, for his last addition. He writes 10 at 79 ms, but Ann is in
//    the middle of her own ten additions, and her writes come last.
// 3. It tells you that numbers below 9 are rare with these delays: with 95% confidence, they occur in fewer than 3 in 1,000 runs (the *rule
//    of three*). It does not tell you whether they are possible.
// 4. In one, his request is lost before it reaches the office; in the other, it arrives and is answered, but the answer is lost.
// 5. A crash, after which the store has forgotten both its number and the tickets it has seen.
// </details>
//
// ### Jargon
//
// | word | meaning |
// |---|---|
// | node | one machine's program: state, and handlers for messages and timers |
// | cluster | a group of nodes and the network between them |
// | seed | the number from which all random draws of a run are derived; the same seed gives the same run |
// | virtual time | the simulator's time; it advances with the events, not with your clock |
// | trace | the record of a run, event by event; every picture is drawn from one |
// | state | everything that determines what can happen next |
// | interleaving | one order in which the steps of several programs happen |
// | lost update | a write that is based on a stale read and wipes out another client's update |
// | compare-and-set | a write that takes effect only if the value is still the one that the client expects |
// | ticket | a number that makes a repeated request recognizable (elsewhere: request id, idempotency key) |
// | partition | for a while some nodes cannot reach some others: the network is cut |
// | timeout | no answer came in time: "I do not know" |
// | step budget | how many loop iterations and calls code may make before it is stopped |
// | property | a statement that must be true of a solution in every run |
// | mutant | a wrong answer written on purpose, to test a check |
// | submission check | a check of the same properties on a larger set of different seeds |
//
// ### Where next
//
// - Further reading: M. Herlihy, *Wait-free synchronization* (ACM TOPLAS 13(1), 1991), on what compare-and-set can do that reads and writes
//   cannot; A. Birrell and B. Nelson, *Implementing remote procedure calls* (ACM TOCS 2(1), 1984), on calls, retries and "at most once"
//   execution.
// - Try this: make the clients of "Why study this?" use `Careful`, and plot the messages per addition.

// %% tags=["check"]
{
    var writes = worstRun().trace().ofKind(Kind.DELIVER, "Write").stream()
            .map(e -> "" + e.from().name().charAt(0) + e.message().number("value")).collect(Collectors.joining(" "));
    assert writes.equals("B1 B2 B3 B4 B5 B6 B7 B8 B9 A1 A2 A3 A4 A5 A6 A7 A8 A9 A10 B2") : writes;
    var ends = Arrays.stream(thousandEndings()).summaryStatistics();
    assert ends.getMax() < 20 && ends.getMin() == 9;
    assert ((CounterStore) race.node(0)).number == 1 && Collections.max(yours) < 20;
    long annsRead = race.trace().events().stream().filter(e -> e.kind() == Kind.SEND).findFirst().orElseThrow().seq();
    assert ((CounterClient) race.losing(annsRead).node(1)).left == 1;
    var repaired = cluster(1, CounterStore::new).with(2, () -> new CounterClient(10) {
        @Override void beginAddition() { send(members().getFirst(), new Add()); }
    });
    assert repaired.latency(exponential(ms(1), ms(10))).seeds(1, 100).map(run -> ((CounterStore) run.node(0)).number).stream()
            .allMatch(end -> end == 20);
}

// %% tags=["check"]
{
    assert Store.in(naps.nodes()).value() == 2 && Store.in(small.nodes()).value() == 2;
    assert Store.in(napping(ms(65), ms(40)).nodes()).value() == 10;
    assert Store.in(once.nodes()).value() == 1 && Store.in(once.delaying(4, ms(3)).nodes()).value() == 2;      // event 4: Bob sends Read
    assert allStates().size() == 12 && endings(10).toString().contains("8 of 137,846,528,820 orders end at 2") : endings(10);
    assert every.isExhaustive() && every.holds("never ends below 2");
    assert explore(1, Store::new).with(2, Adder::new)
            .always("never ends below 3", s -> !s.messages().isEmpty() || Store.in(s.nodes()).value() >= 3).hasViolation();
    assert cut.node(0).answered() == 3 && cut.nodes().stream().map(n -> n.status()).toList()
            .equals(List.of("idle", "served", "timed out", "served"));
    var crashed = crashDuringCall(CounterStore::new, new Add());
    assert crashed.delivered() == 0 && crashed.logBook().lines().getFirst().text().equals("no answer");
    assert percentLost(2, 100) > 100 / 3.0 && percentLost(8, 100) > 75;
}
