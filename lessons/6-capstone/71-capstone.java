// %% [markdown]
// # 71 · Capstone
//
// | | |
// |---|---|
// | **Time** | core 90 min: sections 1 to 5 with the exercise · your own project, as long as you like: two evenings, or two weeks |
// | **Needs** | lesson 00; for your own project the lessons that it builds on, such as 46 or 56 |
// | **You can then** | write a test that finds faults you have not thought of; state what a system promises, against which faults, and what that costs; build one |
// | **Its model** | *network:* delays, loses and duplicates messages · *processes:* crash and come back with their disk · *clocks:* not synchronized; from section 5 on, they may run too fast or too slow |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.hunt.*;
import java.time.Duration;

lesson("71-capstone", "0.1")

// %% [markdown]
// ## 1 · A thousand tests, all green
//
// A server grants a lock for 200 ms at a time; such a grant is called a *lease*. A client that holds the lock works for a while and then releases it. Someone has changed one line of the server, and has tested the change on a thousand seeds: in each run, one client acquires and releases the lock three times.

// %%
class Hasty extends LockService {
    @Override protected Duration lease() { return ms(120); }        // clients count on 200 ms, but the server frees the lock after 120
}
boolean twoInside(Run<?> run) {
    List<Stay> stays = Stay.in(run.trace());
    return IntStream.range(1, stays.size()).anyMatch(i -> stays.get(i - 1).to() > stays.get(i).from());
}
double wrongRuns(int clients) {
    var runs = cluster(1, Hasty::new).with(clients, Worker::new).seeds(1, 1_000);
    return Arrays.stream(runs.measure("wrong", run -> twoInside(run) ? 1 : 0).values("wrong")).sum();
}
double[] wrong = IntStream.rangeClosed(1, 5).mapToDouble(n -> wrongRuns(n)).toArray();

assert wrong[0] == 0 && wrong[1] > 500;
Chart.of("A thousand runs with one client never expose the bug; with two clients, most runs do").subtitle("a server that frees the lock too early; 1,000 seeds for each number of clients")
        .bars("runs in which two clients hold the lock", new String[] {"1 client", "2", "3", "4", "5"}, wrong).y("failing runs out of 1,000")

// %% [markdown]
// The thousand runs all tested the same situation: a single client with no competition for the lock. A test cannot find a bug in a
// situation that it never creates, no matter how many seeds it runs on. So before you build something of your own, you will learn to break
// what others have built. Checking a general promise against many generated runs, as we do here, is called *property-based testing*.
//
// ## 2 · What the server promises
//
// 1. **Mutual exclusion.** No two clients ever hold the lock at the same time.
// 2. **Fencing tokens.** Each grant of the lock comes with a number, its **token**, which is greater than all earlier ones. A storage service can then reject a client that presents an old token.
// 3. **Progress.** A client that wants the lock eventually gets it, even if other clients crash. A client that gets no answer asks again.
//
// The first two are *safety* properties: something bad never happens. The third is a *liveness* property: something good eventually does.
// The server may crash, but its disk survives. Here is what happened in one run of the correct server:

// %%
var correct = cluster(1, LockService::new).with(3, Worker::new).crash(0, ms(55), ms(75)).run(seconds(6));
Stay.in(correct.trace()).forEach(System.out::println);

correct.touch().title("The server's crash does no harm. Can another fault let two clients hold the lock?").between(ms(38), ms(110))
        .check("mutual exclusion", run -> !twoInside(run))

// %% jupyter={"source_hidden": true}
// Spoiler: this cell checks the answer.
var frozen = correct.pausing("n1", ms(60), ms(400));
assert !twoInside(correct) && twoInside(frozen);
assert correct.events().stream().filter(e -> e.kind() == Kind.SEND).noneMatch(e -> twoInside(correct.losing(e.seq())));

// %% [markdown]
// The server, n0, crashed while n1 held the lock. No other client got the lock until n1 had released it, and the tokens kept growing.
//
// <details><summary>Answer</summary>
//
// No single lost message can, but a pause can. If n1 freezes from 60 to 400 ms, its lease expires before it has finished its work, and the
// server grants the lock to another client.
//
// </details>
//
// Five colleagues have each written such a server, and each of those servers has a bug. You will hunt for these bugs in section 4.
//
// ## 3 · Predict

// %%
var question = "A server keeps its tokens on disk, but the holder of the lock only in memory. It is down for 300 ms. What can go wrong?";
predict(question, "", "two have the lock", "nothing: the lease has expired", "a token is issued twice")

// %%
reveal(question, "nothing: the lease has expired")

// %% [markdown]
// The outage lasts longer than a lease, so any earlier grant has expired by the time the server is back. If the server were down for
// only 30 ms, it could grant the lock to a second client while the first still held it. So not every crash reveals this fault: the outage
// has to be short, and it has to come while a client holds the lock.
//
// ## 4 · Your turn: find five faults (40 min)
//
// Write `MyHunter`, a test for any such server. It is run a hundred times against each of seven servers, two correct and five faulty. You
// cannot see the servers' code. A fault counts as found if, in some run, the server breaks a promise and your method `keeps` returns
// `false`.
//
// `plan(run)` says what goes wrong in run 0, 1, 2, and so on. Causing failures on purpose like this is called **fault injection**. Each
// run may have a different plan:
//
// | you write | effect |
// |---|---|
// | `Plan.clients(3)` | three clients, each of which wants the lock three times; nothing goes wrong |
// | `.loss(0.1)` | one message in ten is lost; up to 0.3 |
// | `.duplication(0.1)` | one in ten arrives twice; up to 0.5 |
// | `.serverCrashes(150, 180)` | the server is down from 150 to 180 ms |
// | `.clientCrashes(1, 150)` | the first client crashes for good at 150 ms. Most clients are done with the lock after 1,000 ms |
//
// `keeps(stays, waiting)` returns whether the server kept all three promises in a run. A `Stay` is one period during which a client held
// the lock. It has `client()`, `token()`, and the times `from()` and `to()` in milliseconds. The stays are in the order in which they
// began. `waiting` lists the clients that still wanted the lock at the end of the run, after six seconds; clients that have crashed are not
// included. The check also calls `keeps` on some short runs that we have written by hand, each of which keeps all promises or breaks just
// one.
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
// A duplicate can break mutual exclusion: a second copy of a release message may arrive while another client holds the lock. A crashed client can prevent progress, because it never releases the lock.
// </details>
//
// While we were writing this exercise, our reference solution reported a fault in one of the two servers that we thought were correct. The
// report was right: that server wrote its token to disk without `sync`, and lost it in half of the crashes.
//
// ## 5 · A capstone in miniature
//
// A capstone project has five parts: a design note, a node, a property, a fault plan and a figure. Our example is based on the 1989 paper
// in which Cary Gray and David Cheriton introduced leases.
//
// **The design note.** A file server stores one file. Four caches hold copies of it, and each may answer reads from its copy as long as its
// *lease* lasts. During that time the server does not change the file. A write waits until all leases have expired. *Promise:* to its
// clients, the system looks as if there were no caches. *Tolerates:* caches that crash or are cut off. *Does not tolerate:* a crash of the
// server, clocks that run at different speeds, and responses that arrive after the reader has asked again. (Responses carry no request
// number, so a late one may be mistaken for the response to a later request.) *Left out:* the paper's server asks the caches to give their
// leases back; ours simply waits. To do the same, our server would have to keep track of which caches hold a lease.
//
// **The node.** This project needs two kinds of node, the file server and the cache:

// %%
record Read() {}
record Write(int value) {}
record Value(int value) {}
record Written() {}

class FileServer extends Node<Object> {
    record Get(NodeId reader, Duration asked) {}
    record Copy(Get get, int value, Duration term) {}
    record Due(NodeId writer, int value) {}
    final Duration term;
    Duration lent = ms(0);                                          // until when some cache may answer
    int value, questions, writes;

    FileServer(Duration term) { this.term = term; }

    protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Get get -> {
                questions++;
                Duration lease = writes > 0 ? ms(0) : term;         // none while a write waits, or it might wait forever
                if (writes == 0) lent = now().plus(lease);
                send(from, new Copy(get, value, lease));
            }
            case Write(int next) -> {
                writes++;
                Duration wait = lent.minus(now());
                after(wait.isNegative() ? ms(0) : wait, new Due(from, next));
            }
            case Due(NodeId writer, int next) -> {
                writes--;
                value = next;
                send(writer, new Written());
            }
            default -> throw new IllegalArgumentException("a file server does not understand " + msg);
        }
    }
}

class Cache extends Node<Object> {
    int value;
    Duration until = ms(0);

    protected void receive(NodeId from, Object msg) {
        if (msg instanceof Read && now().compareTo(until) < 0) {
            send(from, new Value(value));
        } else if (msg instanceof Read) {
            send(members().getFirst(), new FileServer.Get(from, now()));
        } else if (msg instanceof FileServer.Copy(FileServer.Get get, int copy, Duration lease)) {
            value = copy;
            until = get.asked().plus(lease);                        // counted from the request, so it ends here before it ends at the server
            send(get.reader(), new Value(value));
        }
    }
}

// %% [markdown]
// **The property** and **the fault plan.** The promise that the system looks as if there were no caches has a name: linearizability. So we
// run four readers and a writer, and check their history. In our fault plans, a cache is cut off or crashes, or a clock runs 20% too fast
// or too slow:

// %%
Cluster<Node<?>> office(Duration term, Duration pause) {
    var all = cluster(1, () -> new FileServer(term)).with(4, Cache::new);
    for (int i = 1; i <= 4; i++) {
        int cache = i;
        all = all.client("reader" + i, c -> {
            while (true) {
                c.pause(c.random().exponential(pause));
                c.retry(60, c.node(cache), new Read(), seconds(1));
            }
        });
    }
    return all;
}
Cluster<Node<?>> written(Duration term) {
    return office(term, ms(100)).withoutFields().client("writer", c -> {
        for (int i = 1; ; i++) {
            c.call(c.node(0), new Write(i), seconds(60));
            c.pause(ms(300));
        }
    });
}
long broken(Cluster<Node<?>> all) {
    return IntStream.rangeClosed(1, 100).filter(seed -> !check(all.seed(seed).run(seconds(4)).history(), linearizable(register())).passes()).count();
}
var office = written(seconds(1));
var plans = new LinkedHashMap<String, Cluster<Node<?>>>();
plans.put("no faults", office);
plans.put("a cache is cut off for 1 s", office.partition(seconds(1), seconds(2), 1, 5));
plans.put("a cache crashes", office.crash(1, seconds(1), seconds(2)));
plans.put("both of these faults", office.partition(seconds(1), seconds(2), 1, 5).crash(2, ms(1_500), ms(2_500)));
plans.put("the server's clock is too slow", office.fault(new distsys.run.Fault.ClockDrift(ms(0), 0, -0.2)));
plans.put("the server's clock is too fast", office.fault(new distsys.run.Fault.ClockDrift(ms(0), 0, 0.2)));
plans.put("a cache's clock is too slow", office.fault(new distsys.run.Fault.ClockDrift(ms(0), 1, -0.2)));
plans.put("a cache's clock is too fast", office.fault(new distsys.run.Fault.ClockDrift(ms(0), 1, 0.2)));

var found = new LinkedHashMap<String, Long>();
plans.forEach((what, all) -> found.put(what, broken(all)));
found.forEach((what, runs) -> System.out.printf("%-30s %3d of 100 runs show a stale value%n", what, runs));
assert found.values().stream().filter(runs -> runs > 0).count() == 2 && found.get("the server's clock is too fast") > 0 && found.get("a cache's clock is too slow") > 0;

// %% [markdown]
// A cache that is cut off or crashes causes delays, but no stale reads. Two of the four clock faults are harmless. The other two break the
// promise, and they are exactly the ones that the paper names in its section on fault tolerance.
//
// Our test has its own limitations. The checker models the file as a register that starts empty, but our file initially holds 0. In the
// runs above, the first write arrives before any read. If you add `.loss(0.1)`, that write is sometimes lost, and the checker then reports
// reads of a 0 that no client wrote. Those are false positives: the fault is in the test, not in the caches.
//
// **The figure.** What does a long lease save, and what does it cost?

// %%
double[] terms = {0, 1, 2, 5, 10, 20, 30};
double[] asked = Arrays.stream(terms).map(term -> {
    var run = office(ms((long) (1_000 * term)), seconds(1)).withoutFields().run(seconds(300));
    return 100.0 * ((FileServer) run.node(0)).questions / run.sent("Read");
}).toArray();
double[] slowest = Arrays.stream(terms).map(term -> written(ms((long) (1_000 * term))).run(seconds(70)).history().operations().stream()
        .filter(write -> write.f().equals("write") && write.isOk()).mapToDouble(write -> (write.returnedAt() - write.calledAt()) / 1e9).max().getAsDouble()).toArray();

assert asked[4] < 12 && slowest[4] > 9;
Chart.of("With a 10-second lease, only about one read in ten reaches the server").subtitle("4 caches, each read once a second on average; 300 s").x("lease term (s)").y("reads that reach the server (%)")
        .points("measured", terms, asked).paper("100 / (1 + term)", IntStream.rangeClosed(0, 60).mapToDouble(i -> i / 2.0).toArray(),
                IntStream.rangeClosed(0, 60).mapToDouble(i -> 100 / (1 + i / 2.0)).toArray())

// %%
comparison("Gray and Cheriton 1989")
        .row("a lease of 10 s", "cuts the consistency traffic to 10% of that without leases", "only %.0f in 100 reads reach the server".formatted(asked[4]), "the saving depends on the read rate, which we chose")
        .row("clock errors", "a fast server clock or a slow client clock breaks the promise; the opposite errors only cost messages", "the same", "")
        .row("a write", "needs the approval of all lease holders; one that does not answer delays it until its lease expires", "up to %.0f s with a lease of 10 s".formatted(slowest[4]), "our server never asks for approval")

// %% [markdown]
// That is a complete capstone: 50 lines of node code, one promise with stated limits, a fault plan that tries to break the promise, and one
// figure that answers a question.
//
// ## 6 · Your own project
//
// Choose something that you would like to build.
//
// | project | builds on | a possible figure |
// |---|---|---|
// | a lock service of three servers | your Raft from lesson 46, and lesson 49 | how long the lock is unavailable after the leader crashes |
// | a Kafka-style log, replicated with Raft | lessons 25 and 46 | records per second for batches of 1, 10 and 100 |
// | a shopping cart on three continents | lessons 55 and 56 | how often versions conflict, as a function of the partition's duration |
// | a paper from [the reading room](70-reading-room.ipynb) | whatever the paper needs | one of the paper's own figures |
//
// Begin with the promise, not with the code. Then write the smallest node that keeps the promise when nothing fails. After that, add faults
// one at a time. The cell below is a starting point, with one node, one promise and one fault. The fault breaks the promise: a node that
// restarts says hello again, and is counted twice. Fix that first, so that no run with random faults fails. Then adapt the cell to your own
// project.

// %%
class Mine extends Node<Object> {
    record Hello(int n) {}
    int heard;

    protected void start() { broadcast(new Hello(1)); }

    protected void receive(NodeId from, Object msg) {
        if (msg instanceof Hello(int n)) heard += n;
    }
}
var mine = cluster(3, Mine::new).always("at most two hellos", nodes -> nodes.stream().allMatch(node -> node.heard <= 2)).until(seconds(4));

System.out.println(mine.randomFaults(seconds(2)).seeds(1, 100).count("random faults break the promise", run -> run.failed()));
mine.crash(0, ms(15), ms(25)).run().spaceTime().title("n0 restarts and says hello again, so n1 counts three hellos")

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
// Section 5 is a small example.
//
// **Score yourself**, one point for each item that your project satisfies:
//
// 1. The promise is a statement that a run could prove false, and the note says which faults the system tolerates and which it does not.
// 2. A cell checks a property on at least a hundred seeds. Another shows the property failing: on a node that you have broken on purpose, or under a fault that the promise excludes.
// 3. There are runs with crashes alone, with partitions alone, and with both, all while clients are sending requests.
// 4. The figure has units on both axes, its title is a sentence that states the finding, and running its cell reproduces the figure.
// 5. The note names something that is left out, and what would have to change to include it.
// </details>

// %% [markdown]
// ## The reading
//
// - Cary G. Gray, David R. Cheriton, [*Leases: An Efficient Fault-Tolerant Mechanism for Distributed File Cache Consistency*](https://doi.org/10.1145/74850.74870), 1989, 9 pages. 40 minutes.
//
// ## Eight questions
//
// 1. A test runs on a million seeds, and each run has one client. What have you learned?
// 2. Your test reports a fault in a service that is correct. Where do you look first?
// 3. Why does a client measure its lease from the moment it sent the request?
// 4. A client that has the lock freezes for a second, and then continues. Which of the three promises is broken, and what helps?
// 5. You have broken your node on purpose, but all tests still pass. What should you do?
// 6. What do you save by extending the lease from 10 s to 30 s, and what can it cost?
// 7. Why does the file server grant no leases while a write is waiting?
// 8. Your figure has the title "Latency by batch size". What is missing?
//
// <details><summary>Short answers</summary>
//
// 1. Only that the service works with a single client. · 2. Look at the test first: it may check a condition that no promise requires. · 3. The server starts counting later, so the lease expires at the client first, however long the response took. · 4. Mutual exclusion is broken. It helps to have a storage service that checks the fencing token. · 5. The tests are too weak: improve them before you repair the node. · 6. It saves about six requests per 100 reads; a write may wait 20 s longer. · 7. The write waits until all leases have expired. If new ones were granted, that might never happen. · 8. The title does not say what you found.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | fault plan | what goes wrong in a run, and when |
//
// ## Further
//
// - Run your hunter from section 4 against your own lock service from section 6.
// - Write a sixth faulty server, one that your own hunter does not catch. Then improve the hunter.
