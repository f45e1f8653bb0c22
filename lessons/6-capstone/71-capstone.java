// %% [markdown] tags=["edition:5"]
// # 71 · Capstone
//
// Until now, our checks have told you whether your code was right. For a system of your own, you must write the check yourself. This
// lesson has two parts, for separate sittings. Sections 1 to 6 show how distributed systems are tested, and end with a hunt for five bugs.
// Section 7 starts you on your own project.
//
// **Coming from the crash course?** Read [lesson 50](../5-consistency/50-consistency-models.ipynb) first, up to *Going further*. It is not
// on your route, and we use its histories and its definition of linearizability. Lesson 50 in turn needs lessons 13 and 14.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 40–80 min · your own project, as long as you like: two evenings, or two weeks |
// | **Needs** | [50](../5-consistency/50-consistency-models.ipynb): histories and their checkers |
// | **Goals** | write a test that finds bugs you have not thought of, and explain what it cannot find; state what a system promises, against which faults, and what that costs; build one |
// | **Assumptions** | *network:* delays, loses and duplicates messages · *processes:* crash and come back with their disk · *clocks:* not synchronized; in section 8, they may run too fast or too slow |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.CapstoneFigures.*;
import distsys.algo.hunt.*;
import distsys.run.Fault;
import java.time.Duration;

lesson("71-capstone")

// %% [markdown]
// ## 1 · A thousand tests, all green
//
// A server grants a lock for 200 ms at a time; a grant that expires like this is called a *lease*
// ([lesson 20](../2-filesystems/20-google-file-system.ipynb)). A client that holds the lock works for a while and then releases it. Someone
// has changed one line, so that the server frees the lock after 120 ms while clients still count on 200. They have tested the change in a
// thousand different runs, each with one client, and all have passed. Let's repeat that test, and then add a second client.

// %%
class Hasty extends LockService {
    @Override protected Duration lease() { return ms(120); }    // should be 200
}
int runs = 1_000;
failingRuns(Hasty::new, runs, 1, 2)                             // numbers of clients

// %% [markdown]
// With one client the bug never shows; with two, it shows in most runs. The thousand runs all tested the same situation: a lock for which
// there was no competition. A test finds a bug only if it *creates* the situation that triggers it, and then *notices* that something is
// wrong. Repeating the same situation helps with neither.
//
// ## 2 · How it works
//
// ### What a tester consists of
//
// How can a test create situations that you have not thought of? An ordinary unit test supplies one input and expects one output. A
// distributed system has a second, hidden input: the order in which messages arrive, timers fire and nodes crash. Five messages can reach
// a node in 120 orders, so three such nodes can see 120 × 120 × 120 combinations, about 1.7 million. You cannot write those cases by hand,
// and many different outputs are correct.
//
// So we generate the runs, with a random number generator. Its starting value, the **seed**, determines all the numbers that it draws, so
// each seed gives one test. And instead of an expected output we state a **property**, something that must be true of every run, such as
// "no two clients hold the lock". This is called *property-based testing*. A tester has these parts:

// %% jupyter={"source_hidden": true}
// Drawing: the parts of a tester
partsOfATester()

// %% [markdown]
// For this to work, we must be able to repeat a run, to provoke rare situations, and to judge the result. We take these in turn.
//
// ### Deterministic simulation: how do we repeat a failure?
//
// Suppose that a test on real machines fails once in a thousand runs. You add a log line and run it again, and it passes, because the
// operating system scheduled the threads differently. You have lost the only run that could show you the bug.
//
// A **deterministic simulator** therefore runs all nodes in one thread, and replaces the network, the clocks and the disks with its own.
// It keeps a queue of future events, sorted by time, and repeats three steps:
//
// 1. Take the earliest event, such as the arrival of a message, and set the simulated clock to its time.
// 2. Call the handler of the node concerned, and let it finish.
// 3. For each message that the handler sent, draw a random delay and add the arrival to the queue. Add its timers, too.
//
// All random draws derive from the seed. The same code with the same seed starts in the same state, picks the same event and makes the
// same draws, so it reaches the same next state, and so on to the end. A bug report is then just a seed and a version of the code. And
// since the clock jumps from event to event, waiting an hour for a timeout costs nothing.
//
// The price is discipline: one call to the real clock, or one thread of a node's own, can destroy the repeatability. That is why our nodes
// use `now()`, `after` and `random()`. The database FoundationDB was built this way from the start.
//
// ### Fault injection: how do we provoke rare situations?
//
// The code that recovers from a crash runs rarely, so it is the code that has been tested least. **Fault injection** makes it run all the
// time, by causing failures on purpose: it crashes nodes, delays messages, or *partitions* the network, so that some nodes cannot reach
// the others. A **fault plan** says what goes wrong in a run, and when. Good plans follow three rules.
//
// - **Strike while work is in progress.** Many bugs need a fault within a short window, such as after a server has acknowledged a write
//   but before the write is on its disk. So keep the clients busy, and vary the time and the length of each fault.
// - **Vary the kinds of fault.** Faults can hide each other: if most messages are lost, no write completes, so a crash has nothing to
//   lose. Give some runs only one kind, and others several.
// - **Stop before the end.** Suppose that a client is still waiting for the lock when the run ends. Is the server stuck, or was it merely
//   cut off? To tell, we end the faults early, wait generously, and only then demand that the work is done.
//
// The third rule is needed for a *liveness* property, which says that something good eventually happens. A *safety* property says that
// something bad never happens, such as two clients holding the lock, and we can check it at any moment.
//
// ### History checking: how do we judge a run?
//
// We judge what the clients saw. The **history** lists each operation with the time of its request, the time of its response, and its
// result. For a storage system, a common promise is *linearizability* ([lesson 50](../5-consistency/50-consistency-models.ipynb)): every
// operation seems to take effect at one moment between its request and its response, as if there were a single copy of the data.
//
// Here is a history. Ann writes 1. She then writes 2, but gets no response. Later, Bob reads 1, and then he reads 2. Is that a bug?

// %%
afterTimeout(1, 2)                         // the values that Bob reads, in order

// %% [markdown]
// No. Each bar runs from a request to its response. The second write continues as a dashed line, because a write that timed out may take
// effect at any later moment, or never. A tester that recorded it as a *failed* write would accuse a correct system.
//
// The checker reaches this verdict by searching for an order of the operations. If one operation ended before another began, it must come
// first; if they overlap, either may. The checker tries out each order on its own copy of the value:
//
// 1. *Write 1* ended before everything else began, so it comes first. The copy is now 1.
// 2. *Write 2* and *read 1* overlap. Try the write first: the copy becomes 2, but Bob read 1. That is a dead end, so undo the write.
// 3. Try *read 1* first: it matches the copy. Then *write 2* and *read 2* fit as well, so the history is linearizable.
//
// If every choice leads to a dead end, the history is proof of a bug. *Try it:* let Bob read `2, 1`. His first read proves that the write
// has happened, so his second is *stale*: it returns a value that has been overwritten.
//
// The checker never looks inside the system, so this also works without a simulator. The testing tool **Jepsen** installs a real database
// on several machines, sends it random operations from concurrent clients, injects faults, and then checks the history against what the
// database's documentation promises.
//
// <details><summary>How to keep the search fast</summary>
//
// The search can take exponential time, so checkers remember their dead ends, and testers keep histories short. If each operation touches
// one key, check each key separately: the whole history is linearizable exactly when each key's history is. And give each write a
// different value, so that a read reveals which write it saw.
// </details>
//
// ## 3 · A tester in Java
//
// What do these parts look like in code? We will build each of them for a very small system.
//
// ### The system under test
//
// Our server stores one number. Its client gives each request an increasing `id`, and repeats a request that gets no response within 50
// ms. The server has two rules:
//
// - **Rule 1.** It applies a write only if the `id` is higher than that of the last write applied. Otherwise a late copy of an old write
//   could overwrite a newer value. It still acknowledges the copy, since the client may be waiting for that.
// - **Rule 2.** It forces a write to disk, with `sync`, before it acknowledges it. A crash can erase what has not been synced.

// %%
class Store extends Node<Object> {
    record Put(int id, int value) {}
    record Get(int id) {}
    record Reply(int id, Integer value) {} // the value read; null for a write
    Put latest;                            // on disk: the last write applied

    @Override protected void start() { latest = disk().read("latest", new Put(0, 0)); }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Put put) {
            apply(put);
            send(from, new Reply(put.id(), null));
        } else if (msg instanceof Get(int id)) {
            send(from, new Reply(id, latest.value()));
        }
    }
    void apply(Put put) {
        if (isOld(put)) return;            // RULE 1: ignore old requests
        latest = put;
        disk().write("latest", put);
        sync();                            // RULE 2: sync before replying
    }
    boolean isOld(Put put) { return put.id() <= latest.id(); }
    void sync() { disk().sync(); }
}

// %% [markdown]
// ### The workload and the checker
//
// Our workload is the same in every run: the client writes 1, reads, writes 2, reads, and so on, and records each completed operation. Its
// operations never overlap, so the checker needs no search: every read must return the value of the write before it.

// %%
class User extends Node<Object> implements ClientNode {
    record Done(boolean isWrite, int value) {}
    record Timeout() {}
    final List<Done> history = new ArrayList<>();
    final int requests;                    // how many to make
    int id = 1;                            // the number of the current request

    User(int requests) { this.requests = requests; }

    @Override protected void start() { sendRequest(); }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Timeout) sendRequest();
        if (msg instanceof Store.Reply reply && reply.id() == id) {
            cancel(new Timeout());
            history.add(new Done(isWrite(), isWrite() ? toWrite() : reply.value()));
            id++;
            if (id <= requests) sendRequest();
        }
    }
    boolean isWrite() { return id % 2 == 1; }
    int toWrite() { return id / 2 + 1; }
    void sendRequest() {
        NodeId store = members().getFirst();
        send(store, isWrite() ? new Store.Put(id, toWrite()) : new Store.Get(id));
        after(ms(50), new Timeout());
    }
    boolean readsAreFresh() {              // the checker
        int written = 0;
        for (Done operation : history) {
            if (operation.isWrite()) written = operation.value();
            else if (operation.value() != written) return false;
        }
        return true;
    }
}

// %% [markdown]
// Here is a run without faults. Press **Play** to follow it.

// %%
var calm = cluster(1, Store::new).with(1, () -> new User(4))    // requests
        .names("store", "user").run();
inWords(calm.view()).title("The client writes, and reads back what it wrote")

// %% [markdown]
// ### The generator and the shrinker
//
// `plan` is the generator. It draws six faults, all of which end within the first half second, and the simulator acts as the nemesis.
// `fails` runs a plan for three seconds, and checks both safety (no stale read) and liveness (all requests completed).
//
// If a run fails, which of its six faults matter? **Shrinking** finds out by removing one fault and repeating the run. If the run still
// fails, the fault stays out; otherwise it goes back in. `shrink` continues until no single fault can be removed. This needs repeatable
// runs: on real machines, a run might pass by luck, whatever we had removed.

// %%
enum Trouble { CRASH, PARTITION, DELAY }

record Tester(Supplier<Store> store, Trouble... kinds) {
    List<Fault> plan(int seed) {
        var random = new SplittableRandom(seed);
        var plan = new ArrayList<Fault>();
        while (kinds.length > 0 && plan.size() < 6) {
            Duration from = ms(random.nextInt(1, 400));
            Duration to = from.plusMillis(random.nextInt(10, 60));
            plan.add(switch (kinds[random.nextInt(kinds.length)]) {
                case CRASH -> new Fault.Crash(from, to, 0);     // node 0: the store
                case PARTITION -> new Fault.Partition(from, to, List.of(0));
                case DELAY -> new Fault.Slow(from, to, 0, ms(100));
            });
        }
        return plan;
    }
    Cluster<Node<?>> setUp(int seed, List<Fault> plan) {
        return cluster(1, store).with(1, () -> new User(40)).names("store", "user")
                .seed(seed).faults(plan).until(seconds(3));
    }
    boolean fails(int seed, List<Fault> plan) {
        User user = (User) setUp(seed, plan).run().orThrow().node(1);
        return !user.readsAreFresh() || user.history.size() < user.requests;
    }
    IntStream failingSeeds(int runs) {
        return IntStream.rangeClosed(1, runs).filter(seed -> fails(seed, plan(seed)));
    }
    List<Fault> shrink(int seed, List<Fault> plan) {
        for (int i = 0; i < plan.size(); i++) {
            var smaller = new ArrayList<>(plan);
            smaller.remove(i);
            if (fails(seed, smaller)) return shrink(seed, smaller);
        }
        return plan;
    }
}

// %% [markdown]
// ## 4 · Test the tester
//
// Would this tester notice a bug? Passing runs cannot tell us, as section 1 showed. So we plant a bug on purpose; the broken version is
// called a **mutant**. Here are two, each without one of the store's rules. We run the first under crashes and partitions, shrink every
// plan that fails, and look at the smallest result.

// %%
class Unsynced extends Store {             // without rule 2
    @Override void sync() {}
}
class Gullible extends Store {             // without rule 1
    @Override boolean isOld(Put put) { return false; }
}

// %%
boolean fresh(List<? extends Node<?>> nodes) {         // the checker's verdict so far
    return nodes.stream().allMatch(n -> !(n instanceof User u) || u.readsAreFresh());
}
int simplestSeed(Tester tester, int runs) {            // 0 if no run fails
    return tester.failingSeeds(runs).boxed()
            .map(seed -> Map.entry(seed, tester.shrink(seed, tester.plan(seed)).size()))
            .min(Map.Entry.comparingByValue()).map(Map.Entry::getKey).orElse(0);
}
Object smallestFailure(Tester tester, int runs) {
    int seed = simplestSeed(tester, runs);
    if (seed == 0) return "None of " + runs + " runs fails.";
    List<Fault> plan = tester.plan(seed), needed = tester.shrink(seed, plan);
    var shrunk = tester.setUp(seed, needed);
    return showFailure(seed, plan, needed, shrunk, nodes -> fresh(nodes));
}

// %%
var tester = new Tester(Unsynced::new, Trouble.CRASH, Trouble.PARTITION);
smallestFailure(tester, 25)                // runs

// %% [markdown]
// The shrinker has removed four of the six faults, and the picture shows the bug. The store acknowledges `put 8` and then crashes. It has
// never synced, so it restarts with its initial 0, which the next read returns. Run the cell again, and you get exactly the same failure.
//
// Why did the early partition stay in, when one well-placed crash is enough? Without it, the rest of the run has different timing, and
// this particular crash does no harm. Shrinking finds only a *local* minimum, which is why we tried several failing plans.
//
// Does this tester catch the other mutant, too? Let's try all three stores against three generators.

// %%
int tries = 25;                            // runs for each entry
List<Grid.Cell> failures(Supplier<Store> store) {
    return Stream.of(new Tester(store),
                    new Tester(store, Trouble.CRASH, Trouble.PARTITION),
                    new Tester(store, Trouble.values()))
            .map(each -> Grid.Cell.of("" + each.failingSeeds(tries).count())).toList();
}
scoreboard(tries).row("Store", failures(Store::new))
        .row("Unsynced", failures(Unsynced::new))
        .row("Gullible", failures(Gullible::new))

// %% [markdown]
// Without faults, all three stores look correct. Crashes expose `Unsynced`. But crashes and partitions never expose `Gullible`, and more
// runs would not help. That bug needs a copy of an old write to arrive after a newer write. Our messages take at most 10 ms, so no copy is
// still in flight when the client repeats a request after 50 ms, and none can be overtaken by a later write. The bug appears only once the
// generator can *delay* messages.
//
// ### Model checking: can we try every order?
//
// Our generator missed a bug because we had not thought of delays. Random runs can also miss one by bad luck: if it shows in one run out
// of 1,000, then 1,000 runs miss it with probability 0.999¹⁰⁰⁰, or 37%.
//
// A *model checker* ([lesson 00](../0-start-here/00-start-here.ipynb)) draws no delays. From the initial state, it tries *each* event that
// could come next: any message in flight may arrive, and any timer may fire. Then it tries each event that could follow those, and so on.
// It remembers the states that it has seen, so it continues from each only once. If it runs out of new states without finding a bad one,
// the safety property is proved for that configuration. If it searches breadth first, the first violation that it finds is a shortest one.
//
// The price is that the number of states grows exponentially with the nodes and messages, so the configuration must be tiny. We give our
// model checker, `explore`, four requests and two timeouts.

// %%
Exploration<Node<?>> everyOrder(Supplier<Store> store) {
    return explore(1, store).with(1, () -> new User(4)).names("store", "user")
            .timeouts(2).always("reads are fresh", state -> fresh(state.nodes()));
}
outcome(everyOrder(Gullible::new))

// %% [markdown]
// The client times out and sends `put 1` a second time. Follow that long arrow: it reaches the store after
// `put 2` and overwrites the newer value, so the last read returns 1. We did not have to suggest a delay.
//
// *Try it:* with `Store::new`, the search visits every state and finds no violation. But it also passes `Unsynced::new`, because we
// allowed no crash. A model checker, too, finds only what its model permits.
//
// Now add `.crashes(1).restarts(1)` after `.timeouts(2)`, and check the *correct* store. What have our fault plans overlooked?
//
// <details><summary>Answer</summary>
//
// They crash only the store, but the model checker also crashes the client. A restarted client numbers its requests from 1 again, so the
// store can take a new write for an old one, and acknowledge it without applying it. The client would have to keep its number on disk, or
// use a new identity after each restart.
// </details>
//
// <details><summary>More on model checkers: liveness, and TLA+</summary>
//
// To check liveness, a model checker also looks for dead ends and endless loops in which the good thing never happens. It ignores *unfair*
// loops, such as one in which a waiting message is never delivered.
//
// `explore` runs the Java nodes themselves. The widely used TLA+ tools check a separate description of the design, so they cannot find
// mistakes in the code. At Amazon, they found a bug in the design of the database DynamoDB whose shortest example took 35 steps.
// </details>
//
// ### What can each method miss?
//
// | method | what it gives you | what it misses |
// |---|---|---|
// | random faults in a simulator | many fast runs of the real logic, each repeatable | faults that the generator never draws; bugs in what the simulator replaces, such as threads and real disks |
// | random faults on real machines | the whole system, as deployed | rare orders, since runs are slow; and a failure may not repeat |
// | model checking | every order, within bounds | bugs that need more nodes, steps or kinds of fault |
//
// All three miss a promise that you did not state: a store that never answers has no stale reads. So a passing test is evidence, not
// proof. Count how many operations completed in its runs, and check that it catches your mutants.
//
// ## 5 · Back to the lock
//
// In the exercise you will test the lock server of section 1. Which faults are dangerous for a lock? Let's try two by hand.
//
// The server promises that no two clients hold the lock at the same time. It also gives each grant a number, its **token**, which is
// greater than all earlier ones. A client sends `Ask`, receives the lock with `Given`, and releases it with `Back`. In this run the
// server, n0, is correct, and crashes while n1 holds the lock. The cell lists the first three grants and draws the start of the run. Can
// you break the promise with one more fault? To inject it, click a message or the line of a node.

// %%
int crashAt = 55, downFor = 20;            // ms
var correct = cluster(1, LockService::new).with(3, Worker::new)
        .crash(0, ms(crashAt), ms(crashAt + downFor)).run(seconds(6));
Stay.in(correct.trace()).stream().limit(3).forEach(System.out::println);
correct.touch().between(ms(38), ms(110))
        .check("mutual exclusion", run -> !twoInside(run))
        .title("Can one more fault let two clients hold the lock?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// No single lost message can, but a pause can. If n1 freezes from 60 to 400 ms, its lease expires before it has finished its work, and the
// server grants the lock to another client. The server cannot prevent that, which is why it issues tokens: a storage service can reject a
// client whose token is older than one that it has already seen.
// </details>
//
// The correct server keeps both the token and the holder on disk. What if it saved only the token?

// %%
var question = "A server keeps its tokens on disk, but the holder of the lock only in "
        + "memory. It is down for 300 ms. What can go wrong?";
predict(question, "", "two have the lock", "nothing: the lease has expired",
        "a token is issued twice")

// %%
reveal(question, afterOutage(300))

// %% [markdown]
// The outage lasts longer than a lease, so any earlier grant has expired by the time the server is back.
//
// <!-- end of reveal -->
//
// If the server were down for only 30 ms, it could grant the lock to a second client while the first still held it. A bigger fault is not
// always a harder test.

// %% [markdown]
// ## 6 · Your turn: find five faults
//
// A lock server grants its lock for 200 ms at a time, and makes three promises:
//
// 1. **Mutual exclusion.** No two clients ever hold the lock at the same time.
// 2. **Fencing tokens.** Each grant of the lock comes with a number, its **token**, which is greater than all earlier ones.
// 3. **Progress.** A client that wants the lock eventually gets it, even if other clients crash. A client that gets no answer asks again.
//
// The server may crash, but its disk survives. Write `MyHunter`, a test for any such server. It is run a hundred times against each of
// seven servers, two correct and five faulty. You cannot see the servers' code. The "faults" to find are the bugs in those five. One
// counts as found if, in some run, the server breaks a promise and your method `keeps` returns `false`.
//
// `plan(run)` is the generator: it says what goes wrong in run 0, 1, 2, and so on. Each run may have a different plan:
//
// | you write | effect |
// |---|---|
// | `Plan.clients(3)` | three clients, each of which wants the lock three times; nothing goes wrong |
// | `.loss(0.1)` | one message in ten is lost; up to 0.3 |
// | `.duplication(0.1)` | one in ten arrives twice; up to 0.5 |
// | `.serverCrashes(150, 180)` | the server is down from 150 to 180 ms |
// | `.clientCrashes(1, 150)` | the first client crashes for good at 150 ms. Most clients are done with the lock after 1,000 ms |
//
// `keeps(stays, waiting)` is the checker: it returns whether the server kept all three promises in a run. A `Stay` is one period during
// which a client held the lock. It has `client()`, `token()`, and the times `from()` and `to()` in milliseconds. The stays are in the
// order in which they began. `waiting` lists the clients that still wanted the lock at the end of the run, after six seconds; clients that
// have crashed are not included. The check also calls `keeps` on some short runs that we have written by hand, each of which keeps all
// promises or breaks just one.
//
// **Before you write any code**, answer two questions. Which promise could a duplicate message break? Which could a crashed client break?

// %%
class MyHunter implements Hunter {
    public Plan plan(int run) {
        // BEGIN SOLUTION
        int at = 10 + 9 * run;
        return switch (run % 4) {
            case 0 -> Plan.clients(3);
            case 1 -> Plan.clients(4).duplication(0.3);
            case 2 -> Plan.clients(4).serverCrashes(at, at + 15);
            default -> Plan.clients(4).clientCrashes(1, at).clientCrashes(2, at + 30);
        };
        // END SOLUTION
    }

    public boolean keeps(List<Stay> stays, List<String> waiting) {
        // BEGIN SOLUTION
        double last = 0;
        int token = 0;
        for (Stay stay : stays) {
            if (stay.from() < last || stay.token() <= token) return false;
            last = stay.to();
            token = stay.token();
        }
        return waiting.isEmpty();
        // END SOLUTION
    }
}

// %%
grade("71-hunt", MyHunter.class)

// %% [markdown]
// <details><summary>Our answers</summary>
//
// A duplicate can break mutual exclusion: a second copy of a release message may arrive while another client holds the lock. A crashed
// client can prevent progress, because it never releases the lock.
// </details>
//
// While we were writing this exercise, our reference solution reported a fault in one of the two servers that we thought were correct. The
// report was right: that server wrote its token to disk without `sync`, and lost it in half of the crashes.

// %% [markdown]
// ## 7 · Your own project
//
// The part on testing ends here, so this is a good place for a break. In the project, you build a system and test it in the same way. A
// finished project has a design note, a node, a property, a fault plan and a figure. Section 8, under *Going further*, is a worked example.
//
// What would you like to build? Here are four suggestions.
//
// | project | builds on | a possible figure |
// |---|---|---|
// | a lock service of three servers | your Raft from lesson 46, and lesson 49 | how long the lock is unavailable after the leader crashes |
// | a Kafka-style log, replicated with Raft | lessons 25 and 46 | records per second for batches of 1, 10 and 100 |
// | a shopping cart on three continents | lessons 55 and 56 | how often versions conflict, as a function of the partition's duration |
// | a paper from [the reading room](70-reading-room.ipynb) | whatever the paper needs | one of the paper's own figures |
//
// Begin with the promise, not with the code. Then write the smallest node that keeps the promise when nothing fails. After that, add
// faults one at a time. The cells below are a starting point. Each node counts the others, and the promise is that it never counts more
// than there are. A restart breaks the promise: the node says hello again, and is counted twice. Fix that first, so that no run with
// random faults fails. Then adapt the cells to your own project.

// %%
class Mine extends Node<Object> {
    record Hello() {}
    int heard;                             // how many other nodes have said hello

    @Override protected void start() { broadcast(new Hello()); }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Hello) heard++;
    }
}

// %%
var mine = cluster(3, Mine::new).until(seconds(4))
        .always("no count is too high",
                nodes -> nodes.stream().allMatch(node -> node.heard < nodes.size()));
System.out.println(mine.randomFaults(seconds(2)).seeds(1, 100)
        .count("random faults break the promise", run -> run.failed()));
mine.crash(0, ms(15), ms(35)).run().spaceTime()
        .title("Does the promise survive a restart?")

// %% [markdown] tags=["written:71-project"]
// **Your capstone.** Write a design note of at most one page, with links to your cells.
//
// | part | yours |
// |---|---|
// | what it promises, which faults it tolerates, and which it does not | |
// | the node, and what it leaves out | |
// | the properties, as cells that run | |
// | the fault plan, and the worst failure that it found | |
// | the figure, and what it shows | |
//
// <details><summary>What a good capstone contains. Read this before you begin.</summary>
//
// Section 8 of the lesson, under *Going further*, is a small example.
//
// **Score yourself**, one point for each item that your project satisfies:
//
// 1. The promise is a statement that a run could prove false, and the note says which faults the system tolerates and which it does not.
// 2. A cell checks a property on at least a hundred seeds. Another shows the property failing: on a node that you have broken on purpose,
//    or under a fault that the promise excludes.
// 3. There are runs with crashes alone, with partitions alone, and with both, all while clients are sending requests.
// 4. The figure has units on both axes, its title is a sentence that states the finding, and running its cell reproduces the figure.
// 5. The note names something that is left out, and what would have to change to include it.
// </details>

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 8 · A capstone in miniature
//
// What does a finished project look like? Our example is based on the 1989 paper in which Cary Gray and David Cheriton introduced leases.
//
// #### The design note
//
// **The problem.** A file server stores one file, and readers get it through four caches. How does a cache know that its copy is current?
// It could ask the server before every read, but then it would save no requests. Or the server could promise not to change the file until
// every cache has dropped its copy, but then one unreachable cache would block writes indefinitely. A lease is that promise with a time
// limit, called its **term**. When the term is over, the server knows that the cache has stopped using its copy, without having to hear
// from it.
//
// **The protocol.** A cache without a valid lease fetches the file, and receives a lease with it. Until that expires, it answers reads
// from its copy. Every write goes to the server. There are three rules (numbers 1 and 2 belong to the store in section 3):
//
// - **Rule 3.** The server delays a write until all leases have expired.
// - **Rule 4.** While a write waits, the server grants no new leases. Otherwise a stream of readers could delay the write forever.
// - **Rule 5.** A cache counts its lease from the moment at which it sent the request.
//
// **Why no read is stale.** Suppose that a cache asks for a 1,000 ms lease, and the response is slow:
//
// | who counts | from | until |
// |---|---|---|
// | the server | the grant, at 5 ms | 1,005 ms; then it may change the file |
// | a cache without rule 5 | the response, at 300 ms | 1,300 ms: too late |
// | a cache with rule 5 | its request, at 0 ms | 1,000 ms |
//
// A request is always sent before it is granted, so with rule 5 the lease always ends at the cache first. By rule 3, the file therefore
// changes only when no cache is using a copy. The clocks need not show the same time, but they must run at the same rate. Real clocks
// *drift*, running slightly fast or slow, so a real cache shortens its term a little.
//
// - **Promise:** to its clients, the system looks as if there were no caches.
// - **Tolerates:** caches that crash or are cut off, and slow responses from the server.
// - **Does not tolerate:** a crash of the server, or clock drift. Nor may a response be so late that the reader has already asked again:
//   without request numbers, the reader could take it for the answer to a newer read.
//
// **Left out.** The paper's server does not simply wait. It records which caches hold leases, and asks them to approve a write, whereupon
// they discard their copies. It waits for expiry only if a holder does not answer. It also survives crashes: it remembers the longest term
// that it has granted, and after a restart delays all writes for that long.
//
// #### The nodes

// %%
record Read() {}
record Write(int value) {}
record Value(Integer value) {}             // null until the first write
record Written() {}
record Fetch(NodeId reader, Duration sentAt) {}
record Copy(Fetch fetch, Integer value, Duration lease) {}

// %%
class FileServer extends Node<Object> {
    record WaitingWrite(NodeId writer, int value) {}            // also a timer
    final Duration term;
    Duration leasedUntil = ms(0);          // when the last lease expires
    Integer value;
    int waitingWrites;

    FileServer(Duration term) { this.term = term; }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Fetch fetch -> grant(from, fetch);
            case Write(int next) -> {
                waitingWrites++;
                tryWrite(new WaitingWrite(from, next));
            }
            case WaitingWrite write -> tryWrite(write);
            default -> {}
        }
    }
    void grant(NodeId cache, Fetch fetch) {
        Duration lease = term;
        if (waitingWrites > 0) lease = ms(0);          // RULE 4: writers go first
        if (lease.isPositive()) leasedUntil = now().plus(lease);
        send(cache, new Copy(fetch, value, lease));
    }
    void tryWrite(WaitingWrite write) {
        Duration left = leasedUntil.minus(now());
        if (left.isPositive()) {
            after(left.plusMillis(1), write); return;  // RULE 3: wait for expiry
        }
        waitingWrites--;
        value = write.value();
        send(write.writer(), new Written());
    }
}

// %%
class Cache extends Node<Object> {
    Integer value;
    Duration validUntil = ms(0);

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Read && now().compareTo(validUntil) < 0) {
            send(from, new Value(value));
        } else if (msg instanceof Read) {
            send(members().getFirst(), new Fetch(from, now()));
        } else if (msg instanceof Copy copy) {
            Duration start = now();
            start = copy.fetch().sentAt();             // RULE 5: count from request
            validUntil = start.plus(copy.lease());
            value = copy.value();
            send(copy.fetch().reader(), new Value(value));
        }
    }
}

// %% [markdown]
// #### The property and the fault plan
//
// "As if there were no caches" is linearizability, so we run a writer and four readers, one for each cache, and check their history. The
// lease lasts one second. We include faults that the design does *not* tolerate, to see that the test can fail. The partition cuts
// off a cache together with its reader.

// %%
int caches = 4;
int SERVER = 0, CACHE = 1, OTHER_CACHE = 2, READER = caches + 1;  // READER uses CACHE
Cluster<Node<?>> readers(Duration term, Duration pause) {
    var all = cluster(1, () -> new FileServer(term)).with(caches, Cache::new);
    for (int cache : IntStream.rangeClosed(1, caches).toArray()) {
        all = all.client("reader" + cache, c -> {
            while (true) {
                c.pause(c.random().exponential(pause));
                c.retry(60, c.node(cache), new Read(), seconds(1));
            }
        });
    }
    return all.withoutFields();
}

// %%
Cluster<Node<?>> office(Duration term) {   // the readers, and a writer
    return readers(term, ms(100)).client("writer", c -> {
        for (int i = 1; ; i++) {
            c.call(c.node(SERVER), new Write(i), seconds(600));
            c.pause(ms(300));
        }
    });
}

// %%
int runsPerTrial = 10;
long staleRuns(Fault... faults) {
    return IntStream.rangeClosed(1, runsPerTrial)
        .mapToObj(seed -> office(seconds(1)).fault(faults).seed(seed))
        .map(test -> check(test.run(seconds(4)).history(), linearizable(register())))
        .filter(verdict -> !verdict.passes()).count();
}
String trial(String name, Fault... faults) {
    return "%-26s %2d of %d runs have a stale read"
        .formatted(name, staleRuns(faults), runsPerTrial);
}

// %%
var cutOff = new Fault.Partition(ms(1000), ms(2200), List.of(CACHE, READER));
var crash = new Fault.Crash(ms(1100), ms(2500), OTHER_CACHE);
var slow = new Fault.Lag(ms(0), ms(4000), List.of(SERVER), List.of(CACHE), ms(300));
double drift = 0.2;                        // a clock gains or loses this fraction
List.of(trial("no faults"),
        trial("a cache is cut off", cutOff),
        trial("a cache crashes", crash),
        trial("both", cutOff, crash),
        trial("slow responses to a cache", slow),
        trial("slow clock at the server", new Fault.ClockDrift(ms(0), SERVER, -drift)),
        trial("fast clock at the server", new Fault.ClockDrift(ms(0), SERVER, drift)),
        trial("slow clock at a cache", new Fault.ClockDrift(ms(0), CACHE, -drift)),
        trial("fast clock at a cache", new Fault.ClockDrift(ms(0), CACHE, drift)))
        .forEach(System.out::println)

// %% [markdown]
// Crashes, partitions and slow responses cause delays, but no stale reads. Two of the four clock faults break the promise, exactly the two
// that the paper names. A fast clock at the server ends the lease there too early, and a slow clock at a cache ends it there too late.
// Either way, the file changes while a cache still uses its copy. The opposite errors only cost time or messages.
//
// *Try it:* delete one of rules 3 to 5, and run the nodes and the trials again. Which deletion does this test miss?
//
// <details><summary>Answer</summary>
//
// Without rule 3, reads are stale even without faults. Without rule 5, the slow responses expose the bug. Without rule 4, no read is
// stale, but writes starve. Our property is only about safety, so it cannot notice; we would need a second one, that writes complete.
// </details>
//
// #### The figure
//
// What does a longer lease save? Suppose that a cache is read *R* times a second, at random moments, and that its leases last *t* seconds.
// One read goes to the server, and on average the next *R × t* are answered from the copy. So one read in 1 + *R × t* should reach the
// server.

// %%
int readEvery = 1, runSeconds = 300;       // both in seconds
double serverShare(double term) {          // in % of all reads
    var run = readers(ms((long) (1_000 * term)), seconds(readEvery))
            .run(seconds(runSeconds));
    return 100.0 * run.sent("Fetch") / run.sent("Read");
}
savings(readEvery, term -> serverShare(term), 0, 1, 2, 5, 10, 20, 30)  // terms, in s
        .subtitle(readOnlyLoad(caches, readEvery, runSeconds))

// %% [markdown]
// The measured points follow the formula, and most of the benefit comes from the first few seconds. The paper reaches the same conclusion:
// for its workload, a term of 10 s cuts this traffic to 10% of that without leases. (Our number is close because we chose a similar read
// rate.)
//
// The costs, however, keep growing with the term. An unreachable cache can delay a write by a whole term, and so can a restart of the
// server. Our simple server always waits: with 10-second leases, a write can take over 9 s even without a fault. The paper's server asks
// for approval instead, but with long leases it must ask caches that stopped using the file long ago; the paper calls this *false
// sharing*. So it recommends short terms, and a term of zero for files that are heavily shared and written.
//
// That is a complete capstone: about 60 lines of node code, one promise with stated limits, a fault plan that tries to break the promise,
// and one figure that answers a question. We used only ten seeds per trial to keep this page fast; use at least a hundred in yours.
//
// ### The reading
//
// - Cary G. Gray, David R. Cheriton, [*Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache
//   Consistency*](https://doi.org/10.1145/74850.74870), 1989, 9 pages. 40 minutes. Section 8 above covers its §2, §3 and §5.
// - D. Yuan and others, [*Simple Testing Can Prevent Most Critical
//   Failures*](https://www.usenix.org/conference/osdi14/technical-sessions/presentation/yuan), 2014. Why a small test cluster is usually
//   enough: of 198 failures in five widely used systems, 98% could be reproduced on at most three nodes.
// - The 35-step bug: C. Newcombe and others, [*Use of Formal Methods at Amazon Web
//   Services*](https://lamport.azurewebsites.net/tla/formal-methods-amazon.pdf), 2014.
//
// ### Eight questions
//
// 1. A test runs on a million seeds, and each run has one client. What have you learned?
// 2. A write times out, and a later read returns its value. Your test reports a bug. Where do you look first?
// 3. Why does shrinking need repeatable runs?
// 4. A model checker has visited every state and found no violation. How can the system still be wrong?
// 5. You have broken your node on purpose, but all tests still pass. What should you do?
// 6. A client that has the lock freezes for a second, and then continues. Which of the three promises is broken, and what helps?
// 7. Why does a cache measure its lease from the moment it sent the request?
// 8. What do you save by extending the lease from 10 s to 30 s, and what can it cost?
//
// <details><summary>Short answers</summary>
//
// 1. Only that the service works in those runs with a single client.
// 2. At the test. A timeout means that the outcome is unknown, not that the write failed.
// 3. Otherwise you cannot tell whether a run passed because you removed a fault, or by chance.
// 4. The bug may need more nodes, steps or kinds of fault than the search allowed, or violate a property that you did not state.
// 5. Find out whether the tests never trigger the bug or fail to notice it, and improve them before you repair the node.
// 6. Mutual exclusion. It helps to have a storage service that checks the fencing token.
// 7. The server starts counting later, so the lease expires at the cache first, however long the response took.
// 8. It saves about six requests per 100 reads; a write may wait 20 s longer.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | deterministic simulation | running all nodes with a simulated network, clock and disk, so that a seed determines the whole run |
// | fault injection | causing failures on purpose, to test how a system copes with them |
// | fault plan | what goes wrong in a run, and when |
// | shrinking | removing parts of a failing test for as long as it still fails |
//
// ### Further
//
// - Run your hunter from section 6 against your own lock service from section 7.
// - Write a sixth faulty server, one that your own hunter does not catch. Then improve the hunter.
// - Make `Tester.shrink` also try to halve each fault's duration. How short a crash still exposes `Unsynced`?

// %% tags=["check"]
{
    assert overlaps(Hasty::new, 1_000, 1) == 0 && overlaps(Hasty::new, 200, 2) > 100 : "one client, or two";
    assert Math.round(Math.pow(120, 3) / 1e5) == 17 && Math.round(100 * Math.pow(0.999, 1000)) == 37 : "arithmetic";
    assert legal(false, 1, 2) && legal(false, 1, 1) && !legal(true, 1, 2) && !legal(false, 2, 1) : "a write that timed out";
    assert fresh(calm.nodes()) && ((User) calm.node(1)).history.size() == 4 : "the calm run";

    var mild = new Trouble[] {Trouble.CRASH, Trouble.PARTITION};
    ToLongFunction<Tester> caught = each -> each.failingSeeds(25).count();
    for (var store : List.<Supplier<Store>>of(Store::new, Unsynced::new, Gullible::new)) assert caught.applyAsLong(new Tester(store)) == 0;
    assert caught.applyAsLong(new Tester(Store::new, mild)) + caught.applyAsLong(new Tester(Store::new, Trouble.values())) == 0 : "Store";
    assert caught.applyAsLong(tester) > 0 && caught.applyAsLong(new Tester(Gullible::new, mild)) == 0 : "crashes and partitions";
    assert caught.applyAsLong(new Tester(Gullible::new, Trouble.values())) > 0 : "delays";
    int seed = simplestSeed(tester, 25);
    var needed = tester.shrink(seed, tester.plan(seed));
    assert needed.size() == 2 && needed.getFirst() instanceof Fault.Crash && tester.fails(seed, needed) : needed;
    assert needed.getLast() instanceof Fault.Partition && !tester.fails(seed, needed.subList(0, 1)) : "a local minimum";
    assert IntStream.range(1, 60).anyMatch(at -> tester.fails(at, List.of(new Fault.Crash(ms(at), ms(at + 20), 0)))) : "one crash";
    var seen = ((User) tester.setUp(seed, needed).run().node(1)).history;
    assert Collections.indexOfSubList(seen, List.of(new User.Done(true, 8), new User.Done(false, 0))) >= 0 : seen;
    assert tester.setUp(seed, needed).run().digest().equals(tester.setUp(seed, needed).run().digest()) : "the same run";
    assert everyOrder(Gullible::new).hasViolation() && everyOrder(Unsynced::new).holds("reads are fresh") : "the model checker";
    var proved = everyOrder(Store::new);
    assert proved.holds("reads are fresh") && proved.isExhaustive() : proved;
    assert proved.crashes(1).restarts(1).trace("reads are fresh").ofKind(Kind.CRASH).getFirst().node().name().equals("user") : "restart";

    assert !twoInside(correct) && twoInside(correct.pausing("n1", ms(60), ms(400))) : "the pause";
    assert Stay.in(correct.trace()).stream().anyMatch(stay -> stay.client().equals("n1") && stay.from() < 55 && stay.to() > 55) : "n1";
    assert correct.trace().ofKind(Kind.SEND).stream().noneMatch(e -> twoInside(correct.losing(e.seq()))) : "one lost message";
    assert afterOutage(300).startsWith("nothing") && afterOutage(30).equals("two have the lock") : "the prediction";

    assert staleRuns() + staleRuns(cutOff) + staleRuns(crash) + staleRuns(cutOff, crash) + staleRuns(slow) == 0 : "tolerated faults";
    assert staleRuns(new Fault.ClockDrift(ms(0), 0, 0.2)) > 0 && staleRuns(new Fault.ClockDrift(ms(0), 1, -0.2)) > 0 : "harmful drift";
    assert staleRuns(new Fault.ClockDrift(ms(0), 0, -0.2)) + staleRuns(new Fault.ClockDrift(ms(0), 1, 0.2)) == 0 : "harmless drift";
    assert office(seconds(1)).run(seconds(20)).sent("Written") > 10 : "writes complete";
    for (double term : new double[] {0, 1, 10, 30}) assert Math.abs(serverShare(term) - 100 / (1 + term)) < 2.5 : term;
    assert Math.abs(serverShare(10) - serverShare(30) - 6) < 1 : "from 10 s to 30 s";
    assert office(seconds(10)).run(seconds(25)).history().operations().stream()
            .anyMatch(op -> op.f().equals("write") && op.isOk() && op.returnedAt() - op.calledAt() > 9e9) : "a slow write";
    assert mine.crash(0, ms(15), ms(35)).run().failed() && !mine.run().failed() : "the starting point";
}

// %% tags=["check"] without="RULE 4"
{ assert staleRuns() == 0 && office(seconds(1)).run(seconds(20)).sent("Written") < 4 : "writes starve"; }

// %% tags=["check"] without="RULE 3"
{ assert staleRuns() > 0 : "writes do not wait"; }

// %% tags=["check"] without="RULE 5"
{ assert staleRuns(new Fault.Lag(ms(0), ms(4000), List.of(0), List.of(1), ms(300))) > 0 : "counted from the response"; }
