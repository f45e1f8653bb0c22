// %% [markdown]
// # 43 · Paxos in practice
//
// | | |
// |---|---|
// | **Time** | core 65 min: sections 1 to 6 with the exercise · the readings 100 min |
// | **Needs** | [lesson 42](42-paxos.ipynb): Paxos for one value, and what each rule is for |
// | **You can then** | describe what separates a proven algorithm from a database: corrupt disks, slow disks, reads, and tests; give a master a lease that stays safe despite clock drift |
// | **Its model** | *network:* loses and delays messages · *processes:* crash; a disk may change what was written · *clocks:* run up to 1% too fast or too slow |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.paxos.*;
import distsys.model.Machine;
import distsys.model.Work;
import distsys.run.Fault;
import distsys.stores.Store;
import distsys.stores.StoreTable;

lesson("43-paxos-in-practice", "0.1")

// %% [markdown]
// ## 1 · A proven algorithm goes wrong
//
// In lesson 42, the explorer checked every run in which three Paxos servers make up to two attempts to choose a value, and the servers
// never chose two values. Paxos also tolerates the lost messages and the crash in the runs below. But these runs also contain a fault that
// Paxos was not designed for: on one server's disk, a single bit or letter changes. This is called *bit rot*.
// %%
Cluster<Decree> rotten(Supplier<Decree> member) {
    return cluster(3, member).loss(0.1).faults(seed -> List.of(new Fault.BitRot(ms(20 + seed % 150), 2), new Fault.Crash(ms(20 + seed % 150), ms(230), 0))).until(seconds(3));
}
/** Whether two values were chosen, or one that was never proposed. */
boolean isWrong(Run<Decree> run) {
    var choices = run.nodes().stream().map(m -> m.choice()).filter(c -> c != null).distinct().toList();
    return choices.size() > 1 || choices.stream().anyMatch(c -> !Set.of("n0", "n1").contains(c));
}
var rot = rotten(Decree::new).seeds(1, 2_000).count("a wrong choice", run -> isWrong(run));

assert rot.hits() > 0;
rot

// %%
var odd = rotten(Decree::new).seeds(1, 2_000).first(run -> isWrong(run));

System.out.println("the value that each server considers chosen: " + odd.nodes().stream().map(m -> m.choice()).toList())

// %% [markdown]
// One of these values was never proposed by any server. Engineers at Google built a database on Paxos, to replace the database underneath
// their lock service, Chubby. Their report, *Paxos Made Live*, says that the algorithm fits on a page, while their implementation runs to
// several thousand lines. This lesson is about those lines.
//
// ## 2 · Predict
//
// Suppose that a checksum reveals that a record on the disk is corrupt. What should the server do then? The simplest plan is to wipe the
// record and carry on under the same name, as if it were a new server.
// %%
var question = "The server's record of its promises and votes is corrupt. May it delete the record and take part again?";
predict(question, "", "yes, the majority remembers", "only if it does not vote for a while", "never again")

// %%
class Sealed extends Decree {
    boolean rotten;
    final boolean votesOn;                                                  // whether it forgets a corrupt record and keeps voting

    Sealed(boolean votesOn) { this.votesOn = votesOn; }

    int sum(Object value) { return value.toString().hashCode(); }

    @Override protected void save(String key, Object value) {
        super.save(key, value);
        super.save(key + "'s sum", sum(value));
    }
    @Override protected <T> T saved(String key, T otherwise) {
        T value = super.saved(key, null);
        if (value != null && super.saved(key + "'s sum", 0) != sum(value)) rotten = true;
        return value == null || rotten && !votesOn ? otherwise : super.saved(key + "'s sum", 0) == sum(value) ? value : otherwise;
    }
    boolean mayVote() { saved("promised", null); saved("vote", null); return votesOn || !rotten; }

    @Override protected void prepare(NodeId from, Ballot ballot) { if (mayVote()) super.prepare(from, ballot); }
    @Override protected void accept(NodeId from, Ballot ballot, String value) { if (mayVote()) super.accept(from, ballot, value); }
}
var votes = rotten(() -> new Sealed(true)).seeds(1, 10_000).count("wrong choices if it forgets and keeps voting", run -> isWrong(run));
var silent = rotten(() -> new Sealed(false)).seeds(1, 10_000).count("wrong choices if it never votes again", run -> isWrong(run));

assert votes.hits() > 0 && silent.hits() == 0;
System.out.println(votes + "\n" + silent);
reveal(question, "never again")

// %% [markdown]
// A server that has forgotten its promise may break it. But isn't it too strict to bar that server from ever voting again?
//
// ### Break it: Google's recovery rule
//
// In Google's system, a replica that has lost its record stays silent only for a while. It catches up without voting until it has seen one
// complete *instance* of Paxos that began after it came back. (An instance chooses the value for one place in the log.) After that, the
// replica votes again. The report says that by then the replica can no longer break an earlier promise. Let's test that claim on five
// replicas, A to E. As in multi-Paxos, a promise covers all places. We deliver the messages by hand; any message that we leave out counts
// as delayed.
// %%
class Acceptor {
    int promised;
    final Map<Integer, String> votes = new TreeMap<>();                     // for each place of the log

    boolean promises(int ballot) {
        promised = Math.max(promised, ballot);
        return promised == ballot;
    }
    boolean accepts(int ballot, int place, String value) {
        if (!promises(ballot)) return false;
        votes.put(place, value);
        return true;
    }
}
boolean allPromise(int ballot, Acceptor... quorum) { return Stream.of(quorum).allMatch(one -> one.promises(ballot)); }
boolean allAccept(int ballot, int place, String value, Acceptor... quorum) { return Stream.of(quorum).allMatch(one -> one.accepts(ballot, place, value)); }

/** The values that are chosen for place 2. */
List<String> secondPlace(boolean diskRots) {
    Acceptor a = new Acceptor(), b = new Acceptor(), c = new Acceptor(), d = new Acceptor(), e = new Acceptor();
    var chosen = new ArrayList<String>();

    allPromise(3, b, c);                                                    // 1. B starts ballot 3, and needs one more promise
    if (diskRots) c = new Acceptor();                                       // 2. C loses its record, and stops voting
    if (allPromise(2, a, d, e) && allAccept(2, 1, "water", a, d, e)) {      // 3. A runs a complete instance, with ballot 2
        c.accepts(2, 1, "water");                                           //    C catches up, and may vote again
    }
    if (allAccept(2, 2, "tea", a, c, d)) chosen.add("tea");                 // 4. A proposes tea for place 2
    boolean free = allPromise(3, e) && !e.votes.containsKey(2);             // 5. B gets its third promise, and hears of no tea
    if (free && allAccept(3, 2, "coffee", b, c, e)) chosen.add("coffee");   // 6. B proposes coffee for place 2
    return chosen;
}

assert secondPlace(false).equals(List.of("coffee")) && secondPlace(true).equals(List.of("tea", "coffee"));
System.out.println("chosen if C keeps its record:               " + secondPlace(false));
System.out.println("chosen if C loses it and follows the rule:  " + secondPlace(true))

// %% [markdown]
// **The rule is not safe.** If C had kept its record, it would have refused the value *tea* in step 4, because it had promised ballot 3.
// Without the record, C accepts the value, while B is still counting on C's old promise. Waiting did not help: the instance that C saw was
// run by a majority that had never heard of ballot 3. Ellis Michael and colleagues analyse mistakes of this kind in *Recovering Shared
// Objects Without Stable Storage* (2017).
//
// There are two safe options. The replica can rejoin under a *different* name, through a membership change, so that its old promises and
// its new votes are not attributed to the same server. Or it can stay silent for good, like `Sealed`, which is simpler but leaves the
// cluster one server short. Here is a server that does neither: n1 forgets its corrupt record and keeps voting.
// %%
class Forgets extends Sealed {
    Forgets() { super(true); }
    @Override protected java.time.Duration pause() { return ms(1 + 30 * id().index()); }       // n1 proposes 30 ms after n0
}
long choices(Run<?> run) { return run.logBook().lines().stream().map(line -> line.text()).distinct().count(); }
var amnesia = cluster(3, Forgets::new).latency(constant(ms(5))).fault(new Fault.BitRot(ms(25), 1)).crash(0, ms(25)).run(ms(200));

amnesia.touch().between(ms(0), ms(55)).hide("Try").fields("choice").check("at most one value is announced", r -> choices(r) <= 1)
    .title("At 25 ms n0 crashes and n1’s disk rots. Which lost message leads to two values?")

// %% jupyter={"source_hidden": true}
// Spoiler: this cell checks the answer.
assert choices(amnesia) == 1 && choices(amnesia.losing(28)) == 2;

// %% [markdown]
// <details><summary>Answer</summary>
//
// n0's `Accept` to n2. Then n1 is the only server that both majorities share, and it has forgotten its vote.
// </details>
//
// ## 3 · The disk is the bottleneck
//
// Within one data centre, the network is fast and the disks are slow. A command is committed once a majority of the servers have it on
// disk. In our simulation a disk write takes 9 ms, almost regardless of its size. So the master (Google's term for the leader) writes all
// waiting commands to disk together. This is called **group commit**, or batching. We repeat one of the report's measurements: each client,
// called a *worker*, writes a small file, waits for the response, and then writes the next file.
// %%
class Master extends Node<Object> {
    record Ask() {}
    record Append(int batch) {}
    record Written(int batch) {}
    final boolean together;                                                 // whether all waiting commands share one disk write
    final List<NodeId> waiting = new ArrayList<>();
    List<NodeId> writing = List.of();
    int batch, have, done;

    Master(boolean together) { this.together = together; }

    void next() {
        if (!writing.isEmpty() || waiting.isEmpty()) return;
        writing = List.copyOf(together ? waiting : waiting.subList(0, 1));
        waiting.subList(0, writing.size()).clear();
        batch++;
        have = 0;
        for (NodeId server : group()) if (!server.equals(id())) send(server, new Append(batch));
        after(Work.disk(100), new Written(batch));
    }
    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Ask ask -> { waiting.add(from); next(); }
            case Append(int n) -> after(Work.disk(100), new Written(n));
            case Written written when id().index() > 0 -> send(group().getFirst(), written);
            case Written(int n) -> {
                if (n != batch || ++have != 2) return;                      // two of the three disks are a majority
                done += writing.size();
                for (NodeId worker : writing) send(worker, "done");
                writing = List.of();
                next();
            }
            default -> { }
        }
    }
}
class Worker extends Node<Object> {
    @Override protected void start() { send(members().getFirst(), new Master.Ask()); }
    @Override protected void receive(NodeId from, Object done) { send(from, new Master.Ask()); }
}
/** Operations per second, if a disk write takes 9 ms. */
double speed(int workers, boolean together) {
    var run = cluster(3, () -> new Master(together)).machine(Machine.PLAIN.withDisks(1, ms(9), 80e6)).with(workers, Worker::new).latency(constant(micros(500))).withoutFields().run(seconds(5));
    return ((Master) run.node(0)).done / 5.0;
}

// %%
double[] workers = {1, 10, 20};
double[] together = Arrays.stream(workers).map(w -> speed((int) w, true)).toArray(), alone = Arrays.stream(workers).map(w -> speed((int) w, false)).toArray();

comparison("Operations per second, with files of 5 bytes")
    .check(Math.abs(together[0] - 91) < 5, "1 worker", "91", "%.0f".formatted(together[0]), "fitted: we chose 9 ms per write to match it")
    .check(Math.abs(together[1] - 490) < 50, "10 workers", "490", "%.0f".formatted(together[1]), "without group commit it would be %.0f".formatted(alone[1]))
    .row("20 workers", "640", "%.0f".formatted(together[2]), "too fast: our servers have nothing else to do")

// %%
knob("workers", 1, 40, n -> {
    double single = speed(n, false), grouped = speed(n, true);
    return chart("With %d %s, group commit is %.1f times as fast".formatted(n, n == 1 ? "worker" : "workers", grouped / single))
        .subtitle("3 servers; a disk write takes 9 ms").y("operations per second").yFrom(0).yTo(2_200)
        .bars("operations per second", new String[] {"one at a time", "group commit"}, new double[] {single, grouped});
}).at(10)

// %% [markdown]
// ## 4 · Test what you have proven
//
// How do you test such a system? The authors of *Paxos Made Live* injected random faults, and ran each test in two modes. In **safety
// mode** anything may fail, and the database need not make progress, but it must never be wrong. Then the faults stop, the system gets time
// to recover, and the test switches to **liveness mode**: now every operation must complete, too. Each run is determined by its seed, so it
// can be replayed. To check the test itself, the authors left some known bugs in the code, and the test found them. Some other bugs took
// weeks of simulated time to find.
//
// You already know this method: `seeds(…)` and the checks for your exercises work the same way. The next cell tests our Paxos in both
// modes.
// %%
var storm = cluster(5, Decree::new).faults(seed -> distsys.run.Swarm.plan(seed, 5, seconds(1)));
var safety = storm.until(seconds(1)).seeds(1, 1_000).count("safety mode: two values", run -> run.nodes().stream().filter(m -> m != null && m.choice() != null).map(m -> m.choice()).distinct().count() > 1);
var liveness = storm.until(seconds(5)).seeds(1, 1_000).count("liveness mode: still no value 4 s after the last fault", run -> run.nodes().stream().allMatch(m -> m == null || m.choice() == null));

assert safety.hits() == 0 && liveness.hits() == 0;
System.out.println(safety + "\n" + liveness)

// %% [markdown]
// ## 5 · Reads, and the price of Paxos
//
// A read that goes through the log costs as much as a write. So Google's master has a **lease**: the replicas promise not to vote for any
// other master for a few seconds. While the lease lasts, the master answers reads on its own. You will implement such a lease in the next
// section.
//
// Other researchers have asked whether Paxos is worth its price at all. Spinnaker, a datastore from IBM, runs a separate Paxos group for
// each range of keys. Its authors compared it with Cassandra, which uses quorums and offers weaker guarantees. Spinnaker's reads were as
// fast or faster, and its writes 5 to 10% slower. Here is a similar comparison, using three stores from this course:
// %%
StoreTable.of(Store.RAFT, Store.DYNAMO_2, Store.DYNAMO_1)

// %% [markdown]
// We use Raft (lesson 44) in place of Paxos. With all servers in one data centre, Raft's reads and writes take no longer than those of the
// quorum store, Dynamo (3, 2, 2). The numbers mean that there are three replicas, and that two must answer each read and each write. (In
// our Raft store a read goes through the log, and in our Dynamo store every write begins with a read.) The quorum store passes all eight
// runs in the table, but overlapping quorums alone do not *guarantee* linearizability. Dynamo (3, 1, 1) gives up the overlap as well: one
// replica's answer is enough, so clients get a response even during a partition.
//
// ## 6 · Your turn: a master that knows when to ask (30 min)
//
// `MyLease` is created with the number of replicas, including the master. Its methods are called whenever the master asks for promises and
// whenever a replica gives one. From these calls it works out whether the master may answer a read on its own.
//
// | method | is called when |
// |---|---|
// | `asked(number, now)` | the master asks all the others, for the `number`-th time |
// | `granted(number, replica, now)` | a reply has arrived: that replica gave its promise when request `number` reached it. A reply may be delayed or duplicated |
// | `holds(now)` | a client wants to read |
//
// A replica keeps its promise for `TERM` (5 s), measured on *its own* clock from the moment the request reached it. `now` is the time on
// the *master's* clock. Each clock may run too fast or too slow by up to `DRIFT` (1%). The lease holds as long as a majority of all
// replicas, including the master, is guaranteed to be bound by its promise. It is fine if your lease expires up to 0.1 s early. You may
// count the promises for each request separately. A master that is the only replica is a majority by itself.
//
// **Before you write,** try to answer this question. You asked at 10.0 s, and the reply came at 11.0 s. From which moment can you safely
// start counting the 5 s?
// %%
class MyLease implements Lease {
    final int replicas;

    MyLease(int replicas) { this.replicas = replicas; }

    final Map<Integer, java.time.Duration> asked = new TreeMap<>();
    final Map<Integer, Set<Integer>> granted = new TreeMap<>();
    java.time.Duration until = ms(0);

    @Override public void asked(int number, java.time.Duration now) {
        // BEGIN SOLUTION
        asked.put(number, now);
        // END SOLUTION
    }

    @Override public void granted(int number, int replica, java.time.Duration now) {
        // BEGIN SOLUTION
        var all = granted.computeIfAbsent(number, _ -> new TreeSet<>());
        all.add(replica);
        if (all.size() < replicas / 2) return;                              // with the master itself that is a majority
        var end = asked.get(number).plusNanos((long) (TERM.toNanos() * (1 - DRIFT) / (1 + DRIFT)));
        if (end.compareTo(until) > 0) until = end;
        // END SOLUTION
    }

    @Override public boolean holds(java.time.Duration now) {
        // BEGIN SOLUTION
        return replicas == 1 || now.compareTo(until) < 0;
        // END SOLUTION
    }
}

// %%
grade("43-lease", MyLease.class)

// %% [markdown]
// <details><summary>Our answer</summary>
//
// From 10.0 s. The promise began somewhere between 10.0 and 11.0 s, and you do not know exactly when.
// </details>
//
// ## The readings
//
// - Tushar Chandra, Robert Griesemer and Joshua Redstone,
//   [*Paxos Made Live*](https://static.googleusercontent.com/media/research.google.com/en//archive/paxos_made_live.pdf), 2007. 50 minutes.
//   Section 5 covers what the algorithm left open, section 6.3 the tests, and section 7 what still went wrong.
// - Jun Rao, Eugene Shekita and Sandeep Tata, [*Using Paxos to Build a Scalable, Consistent, and Highly Available Datastore*](https://pdos.csail.mit.edu/6.824/papers/spinnaker.pdf), 2011, 12 pages. 50 minutes.

// %% [markdown] tags=["written:43-reading"]
// **Read *Paxos Made Live* and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and three points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Most of the work goes into turning the algorithm into a running database, and the literature covers little of that work.
// **Assumption.** Disks corrupt data, operators make mistakes, and clocks drift a little; machines do not lie on purpose. **Evidence.**
// Experience with a system in production: its failures, and how each was found. **What would break it.** A master whose clock runs much too
// slowly, or an operating-system fault that no test has injected.
//
// **Score yourself**, one point for each of these:
//
// 1. The algorithm is only a small part of the system.
// 2. The authors had to work out a great deal for themselves, such as how to handle corruption, leases, snapshots or membership changes.
// 3. The tests inject random faults and are repeatable.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. A checksum is correct, but the data is stale: a write never reached the disk. How can you detect that?
// 2. Why does Google's replica wait for an instance that *began* after it came back, and not for just any instance?
// 3. Writes take 9 ms. How many commands a second can a hundred workers complete if all waiting commands are written together?
// 4. The master's clock stops. What happens to its lease?
// 5. Why does a master renew its lease before it expires?
// 6. A test in liveness mode fails on one seed in ten thousand. What do you do first?
// 7. What must a snapshot of the database be tied to?
// 8. Spinnaker's writes were 5 to 10% slower. For which of your programs would you pay that price?
//
// <details><summary>Short answers</summary>
//
// 1. By comparing the data with that of the other replicas. Google's replicas do so periodically, using a checksum of the whole database.
//    · 2. In an instance that began earlier, the replica's forgotten vote may still count. Even so, the rule is not safe: a proposer may
//    still be counting a forgotten promise (section 2). · 3. Each command waits for the write in progress, and then for its own: 100
//    commands take 18 ms plus the network delay, so about 5,000 a second. · 4. The master believes that it holds the lease forever, and may
//    serve stale reads. Leases are safe only if the clocks keep running. · 5. Otherwise reads must wait from the end of the lease until the
//    next promises arrive. · 6. Replay that seed, and reduce the run to the shortest one that still fails. · 7. To a place in the log: the
//    snapshot reflects every command up to that place. · 8. For those in which a stale value would do harm.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | master lease | a promise by a majority not to vote for another master for a while, so that the master may answer reads on its own |
//
// ## Further
//
// - In section 1, inject bit rot on two servers. Do servers of the class `Sealed` still choose a value?
// - With `new Fault.TornWrites(…)`, the last part of a write in progress is lost. Does a checksum detect that?
// - Change `speed` to simulate an SSD that takes 0.1 ms per write. How much does group commit help then?