// %% [markdown] tags=["edition:2"]
// # 47b · A real bug, from a seed
//
// **Raft has been proved correct. How do you find the bug in a library that implements it?**
//
// This is a run of MicroRaft 0.5, an open-source Raft library for Java, exactly as it was released. A client has asked for its strongest
// kind of read, and gets a value that has already been overwritten.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.wild.Recordings.runOrPlay;
import static distsys.wild.figures.RealBugFigures.*;
import distsys.run.Fault;
import distsys.wild.*;

lesson("47b-a-real-bug")

// %% jupyter={"source_hidden": true}
// Drawing: the stale read that this lesson tracks down
runOrPlay("47b-stale-read", () -> overwrittenValueIsRead())

// %% [markdown]
// Each bar runs from a request to its response. The read returns 4, although the write of 16 was acknowledged before it began: it is a
// *stale read*. The library promises reads that are *linearizable*, as if there were only one copy of the data. No server has crashed, and
// afterwards they all agree again. In production, you would have one puzzled user and a bug that you cannot reproduce.
//
// Here it happens whenever you ask for seed 20. We will find that seed, shrink its run, and follow it to one `if` statement. Then we
// reproduce a bug in Kafka's Raft, and a third bug is yours to catch. All three are public and have been fixed.
//
// | | |
// |---|---|
// | **Time** | @reading · puzzle 15–30 min · the FoundationDB paper 20 min |
// | **Needs** | [45](45-raft-log.ipynb): terms, committed entries and the consistency check |
// | **Goals** | test a real library in a simulator; get from a failing seed to its cause; say what a passing test does and does not show |
// | **Assumptions** | network: delays, loses, partitions · processes: crash and restart with their disk, one thread each · timing: virtual |

// %% [markdown]
// ## 1 · Make the library repeat itself
//
// Why does a distributed program behave differently each time? Because it has inputs that its tests don't control: when each message
// arrives, which thread runs next, what the clock says. In **deterministic simulation** testing, the real code gets all of them from a
// simulator, which draws every choice from a random number generator. Start that with the same number, the *seed*, and you get the same
// run.
//
// The simulator is a loop over a queue of future events. It takes the earliest, sets the clock to its time, and calls the node, whose
// messages and timers become new events. Nothing runs concurrently, and waiting costs nothing, because the clock just jumps ahead.
//
// MicroRaft fits into this loop because it asks its user for everything that touches the outside world. Our *adapter*, a node that wraps
// the library, sets it up like this:
//
// ```java
// RaftNode.newBuilder()
//     .setExecutor(new Tasks())         // instead of a thread: the simulator's queue
//     .setClock(clock())                // instead of the system clock: virtual time
//     .setRandom(generator())           // election timeouts come from the seed
//     .setTransport(new Network())      // instead of sockets: simulated messages
//     .setStore(store)                  // instead of files: the simulated disk
//     .setStateMachine(new Register())  // the application: a single number
// ```
//
// The replacements are as unkind as the real things: messages overtake each other, and a crash can lose any write that was not yet
// *synced*, or forced to disk. Elections, replication and reads are all the library's own code. We have only shortened its timers: a
// heartbeat every second, and an election after three seconds of silence.
//
// Our service has four servers. Three are *voters*. The fourth, n3, is a *learner*, which copies the log but has no vote; that is how a new
// server catches up before it becomes a full member. One client writes 1, 2, 3 and so on, and another reads. Each stays with a server until
// that server refuses a request or is silent for a second.

// %%
Release.Servers microRaft(String version) {          // "0.5", "0.7" or "0.9"
    return Release.of("io.microraft:microraft:" + version).servers().voters(3);
}
Cluster<Node<?>> service(int size, Release.Servers servers) {
    return cluster(size, servers).until(seconds(20))
            .client("writer", RaftServer.writer(seconds(20)))
            .client("reader", RaftServer.reader(seconds(20)));
}

// %% [markdown]
// `Release.of` downloads the library from Maven Central. Where that is impossible, as in a browser tab, `runOrPlay` shows a labelled
// recording of the experiment instead. In the installed course, it runs whatever you type.
//
// First, test the test. One forgotten call to the system clock, or a loop over a hash table that is ordered by object identity, can make a
// seed worthless. `repeatable` runs each seed twice and compares all events.

// %%
runOrPlay("47b-repeatable", () ->
        service(4, microRaft("0.5")).loss(0.1).seeds(1, 10).repeatable())

// %% [markdown]
// ## 2 · Search for a failure
//
// A search needs three things. The clients are its *workload*. Faults push the servers into unusual states. And a **test oracle** decides
// whether a run was wrong, since you cannot read thousands of them.
//
// Our oracle knows nothing about Raft. It sees only the *history*, the clients' requests and responses, and checks that it is
// *linearizable*: that a single variable, a *register*, could have given these responses, with each operation taking effect at some instant
// during its bar. (A write that got no response may or may not have taken effect. [Lesson 50](../5-consistency/50-consistency-models.ipynb)
// builds such a checker.)
//
// An oracle can also look inside. A simulator sees all servers at once, so after every event it can check an *invariant*, such as "at most
// one leader per term" or "committed entries never differ". That catches damage when it happens, but only damage that you thought of. Our
// stale read breaks neither rule.
//
// A *sweep* runs one test on many seeds. Our 200 seeds add up to over an hour of virtual time, and take a few seconds. We try two kinds of
// fault plan:
//
// - `randomSplits` only partitions the servers, one to three times. Clients can still reach both sides, since it takes a client on each to
//   *see* them disagree. We call such a partition a *split*.
// - `randomFaults`, with `withSplits`, mixes splits with crashes, pauses, lost messages and wrong clocks.

// %%
var whichPlan = "Which fault plan makes MicroRaft 0.5 fail more often?";
predict(whichPlan, "", "faults of every kind", "only splits", "neither")

// %%
boolean wrong(Run<?> run) {                          // the oracle
    return check(run.history(), linearizable(register())).fails();
}
Count sweep(String name, Cluster<Node<?>> test) {    // how many seeds fail?
    return test.seeds(1, 200).count(name, run -> wrong(run.orThrow()));
}
var plans = runOrPlay("47b-plans", () -> {
    var old = service(4, microRaft("0.5"));          // all faults end by 16 s
    return lines(sweep("every kind", old.randomFaults(seconds(16)).withSplits()),
                 sweep("only splits", old.randomSplits(seconds(16))));
});
plans

// %%
reveal(whichPlan, betterPlan(plans))

// %% [markdown]
// The narrow plan wins, by 33 failures to 2.
// <!-- end of reveal -->
//
// More kinds of fault don't always make a better test. This bug needs a particular split that outlasts an election, while both sides stay
// healthy enough to answer, and the mixed plan rarely produces one. But splits alone would never find a bug in crash recovery. A fault plan
// is a guess about where the bugs are, so use several.
//
// ## 3 · Shrink the run
//
// Seed 20 is one of the failures (`first`, in place of `count`, returns such a run), but most of its run has nothing to do with the bug.
// **Shrinking** tries a simpler run: with a fault or a node removed, with earlier faults, with an earlier end. If the oracle still objects,
// it keeps the change and tries the next. This depends on determinism: otherwise a pass could be mere luck.
//
// Our helper `overview` draws the result.

// %%
Cluster<Node<?>> suspect(String version) {
    return service(4, microRaft(version)).randomSplits(seconds(16)).seed(20);
}
runOrPlay("47b-shrunk", () -> {
    var test = suspect("0.5");
    if (!wrong(test.run())) return "This run passes, so there is nothing to shrink.";
    return overview(test.run(), test.shrink(run -> wrong(run)));
})

// %% [markdown]
// This is a different run with the same failure, in less than a third of the events. The split now comes just after the first write, and
// the run stops at the first stale read. (The picture begins at the split, and extends the last bars to fit their labels.) On one
// side are the leader, n0, and the learner, n3. The other voters are on the other side. Those two elect n2, which commits the
// value 2. Then, at the red mark, n0 answers a read with 1.
//
// Two leaders are not yet a bug. Raft allows an old leader to linger, as long as it can neither commit a write nor answer a read. But what
// a shrinker *cannot* remove is a clue. Why does this failure need n3, which doesn't even vote?
//
// ## 4 · Find the cause
//
// A leader can't tell from its own state that it has been replaced. So Raft has a protocol for reads, called *ReadIndex*:
//
// 1. The leader, which must have committed an entry in its own term, notes its commit index.
// 2. It sends a round of heartbeats, and waits until a majority, counting itself, has acknowledged them.
// 3. Once it has applied the log up to the noted index, it answers.
//
// This is safe because majorities overlap. If a newer leader had been elected before the read, one of its voters would be in step 2's
// majority, and would reject the old term. Here is the stale read, drawn message by message by our helper `oneRead`. Which step goes wrong?

// %%
runOrPlay("47b-cause", () -> {
    var test = suspect("0.5");
    if (!wrong(test.run())) return "This run has no stale read.";
    var small = test.shrink(run -> wrong(run));
    return oneRead(small, staleRead(small)).title("Who confirms the stale read?");
})

// %% [markdown]
// The old leader does ask. But it cannot reach the other two voters, so the only acknowledgement comes from n3. The leader counts itself
// and n3, and two is a majority of three. Yet **n3 is not one of the three**. The pair that confirmed the read and the pair that elected
// the new leader have no server in common.
//
// So far this is a hypothesis, and it predicts something: the failures should vanish if we remove the learner, or if we give it a vote.

// %%
runOrPlay("47b-hypothesis", () -> lines(
    sweep("3 voters", service(3, microRaft("0.5")).randomSplits(seconds(16))),
    sweep("4 voters", service(4, microRaft("0.5").voters(4)).randomSplits(seconds(16)))
))

// %% [markdown]
// They do. Notice that the obvious test, with three ordinary servers, would never have found this bug. It lives where two features meet, so
// vary the configuration as well as the faults.
//
// Now we know what to look for in the source. `AppendEntriesSuccessResponseHandler` counts an acknowledgement towards a read by calling
// `tryAck`, without checking its sender. [The fix](https://github.com/MicroRaft/MicroRaft/commit/c76834251fc2c856f0abc126b777cc8a2bab0072)
// adds the missing condition. In outline:
//
// ```java
// if (tryAck(round, follower)) …                                // 0.5
// if (isVotingMember(follower) && tryAck(round, follower)) …    // 0.7
// ```
//
// ## 5 · Change the version
//
// It is tempting to rerun seed 20 on 0.7 and close the ticket. But a seed identifies a run only *for one version of the code*. If the new
// version sends one more message or draws one more random number, another server may be the leader when the split comes, and the test
// passes without going near the bug.
//
// So repeat the whole sweep. Also count the runs that reach the dangerous situation: our helper `atRisk` looks for a read that reaches an
// old leader after a newer one has acknowledged a write.

// %%
runOrPlay("47b-fixed", () -> {
    var test = service(4, microRaft("0.7")).randomSplits(seconds(16));
    return lines(sweep("wrong", test),
                 test.seeds(1, 200).count("at risk", run -> atRisk(run)));
})

// %% [markdown]
// No failures, but only two runs put the fix to the test! The old leader now leaves reads unanswered, so our reader moves on before the
// other side has elected anyone. The fix has changed what the workload does. Let's add a client that keeps coming back, and try it on both
// versions. (A sweep replaces the seed that `suspect` sets.)

// %%
void askEveryVoter(Client c) {
    for (int n = 1; n <= 40; n++) {
        var read = new RaftServer.ClientRequest(n, new RaftServer.Read());
        try { c.ask(c.node(n % 3), read, ms(100)); } catch (Client.TimedOut _) {}
        c.pause(ms(400));
    }
}
runOrPlay("47b-probed", () -> {
    var old = suspect("0.5").client("prober", c -> askEveryVoter(c));
    var fixed = suspect("0.7").client("prober", c -> askEveryVoter(c));
    return lines(sweep("0.5, wrong", old), sweep("0.7, wrong", fixed),
                 fixed.seeds(1, 200).count("0.7, at risk", run -> atRisk(run)));
})

// %% [markdown]
// This is a regression test worth keeping. It fails on the old version, and the new one faces the same danger in 33 runs without giving a
// wrong answer.
//
// Zero is still not a proof. By the *rule of three*, if none of *n* independent runs fails, you can be 95% confident that fewer than 3 in
// *n* would: here 1.5%, and only for this workload, these faults and this oracle.
//
// ## 6 · Kafka's leader that never resigns
//
// Apache Kafka keeps its metadata in its own variant of Raft, *KRaft*, in which followers fetch entries from the leader. We run its
// `KafkaRaftClient` unmodified. Our adapter replaces the clock, random numbers, network and storage, so Kafka's own log files and sockets
// are not tested, nor is the rest of Kafka.
//
// This time we write the fault by hand: at 5 s, split whichever server leads from the other two.

// %%
Release.Servers kraft(String version) {              // "3.6.2" or "3.7.0"
    return Release.of("org.apache.kafka:kafka-raft:" + version).servers();
}
Shown isolateLeader(String version) {
    var run = cluster(3, kraft(version)).seed(1)
            .split(server -> server.leads(), seconds(5), seconds(60)).run(seconds(15));
    long leaders = run.nodes().stream().filter(server -> server.leads()).count();
    return run.timeline("role")
            .title("Kafka " + version + ", leaders at the end: " + leaders);
}
runOrPlay("47b-kafka-before", () -> isolateLeader("3.6.2"))

// %% [markdown]
// The majority elects a new leader, and the old one goes on calling itself the leader for as long as the split lasts. It cannot commit
// anything, so clients whose reads and writes go through the log would never see a wrong value. But a client that trusts that claim is
// stuck with a leader that gets nothing done.
//
// Kafka's design said that a leader must resign if a majority stops fetching, a rule known as *check quorum*. It had never been implemented
// ([KAFKA-15489](https://github.com/apache/kafka/pull/14428)). To catch that, you need an oracle for *liveness*, the promise that something
// good eventually happens. A test must give it a deadline, as the count in our title does: ten seconds into the split, only one server may
// claim to lead. Here is the release with the fix:

// %%
runOrPlay("47b-kafka-after", () -> isolateLeader("3.7.0"))

// %% [markdown]
// Now the old leader gives up, and becomes a candidate that cannot win. That suggests a shortcut. If leaders resign when they are cut off,
// why confirm each read with a majority? With `localReads`, our adapter lets the leader answer straight from memory.

// %%
var shortcut = "With Kafka's fix, can a read from the leader's memory be stale?";
predict(shortcut, "", "yes", "no")

// %%
Count localReads(String version) {
    return sweep(version, service(3, kraft(version).localReads())
            .randomSplits(seconds(16)));
}
var local = runOrPlay("47b-local-reads", () ->
        lines(localReads("3.6.2"), localReads("3.7.0")));
local

// %%
reveal(shortcut, counts(local.text()).getLast() > 0 ? "yes" : "no")

// %% [markdown]
// Yes: the failures drop from 58 to 8, but not to zero. Followers start an election after one fetch timeout, 2 s here, while the leader
// resigns only after 3 s. In the picture above, the election happened to be slow. After a quick one, the new leader can commit a write
// while the old one still answers.
// <!-- end of reveal -->
//
// This bug is in our shortcut, not in Kafka. Check quorum limits how long two leaders overlap, but does not prevent the overlap. When a
// sweep fails, suspect your adapter and your assumptions before you blame the library.
//
// ## 7 · A puzzle: strand a server
//
// MicroRaft 0.7 has another bug, which 0.9 fixes. Suppose that this is all you have been told:
//
// > After some network trouble, one server stopped catching up. The network is fine again, the server answers the leader, and there are no
// new writes. Yet it stays behind.
//
// It involves *snapshots*: from time to time, a server saves its state and discards the log entries that led to it. By default that happens
// every 50,000 entries, which no short test would reach, so we make it every five.
//
// **Write faults that end by 20 s, and leave a server behind at 30 s on 0.7 but not on 0.9.** You can use `split(from, until, servers…)`
// and `crash(server, from, until)`. Our helper `judge` runs both releases, and draws the first 14 s on 0.7. The numbers count committed
// entries, so snapshots are taken at 5 and 10: without faults, at about 2.4 s and 5.6 s. The puzzle is not graded. Trying your own faults
// needs the installed course; without it, work out a plan from the picture and compare it with ours.

// %%
Cluster<Node<?>> puzzle(String version) {
    return cluster(3, microRaft(version).snapshotEvery(5)).seed(1)
            .client("writer", RaftServer.writer(seconds(8)));    // stops at 8 s
}
runOrPlay("47b-puzzle", () -> judge(version -> puzzle(version)
        .split(ms(7000), seconds(12), 0)                         // your faults here
))

// %% [markdown]
// <details><summary>Hint 1: where to look</summary>
//
// In Raft's consistency check, a follower compares the term of the entry just *before* the new ones with the leader's. What if it has
// discarded that entry?
// </details>
//
// <details><summary>Hint 2: which server</summary>
//
// MicroRaft copes if the snapshot is the very end of the log. You need a server that has a snapshot, followed only by entries that no other
// server has. Which server can get such entries, and when?
// </details>
//
// [Our solution](#A-solution-to-the-puzzle) is at the end of the page.
//
// ## 8 · What the simulator cannot see
//
// We had an advantage: we knew of these bugs when we chose the configurations. Teams that hunt unknown bugs, such as those of the databases
// FoundationDB and TigerBeetle, let the seed choose the configuration too, and run new seeds around the clock. Even so, simulation is one
// of three tools:
//
// | method | what it runs | does a failure repeat? | what it misses |
// |---|---|---|---|
// | model checking | every order of events, in a small model | yes | larger cases; differences between model and code |
// | deterministic simulation | the real logic, on sampled faults | yes | whatever the adapter replaces; data races; real performance |
// | fault injection on a real cluster, as with the tool Jepsen | everything, in real time | not reliably | rare timings, since runs are slow |
//
// The main cost is in the design. A library that starts its own threads or opens its own sockets escapes our simulator. If you want to test
// your code this way, pass in its clock, executor, random numbers, network and storage from the first day.
//
// ## What to remember
//
// - Control every input, and a failure becomes a seed that you can replay, shrink and experiment on.
// - A sweep finds a bug only if the configuration, workload and faults reach it, and the oracle recognizes it.
// - To trust a fix, show that the test fails without it, passes with it, and still reaches the dangerous situation.
//
// Four questions:
//
// 1. Five voters and two learners run MicroRaft 0.5. What is the smallest number of voters on a side that can answer a read?
// 2. After you refactor the timers, a failing seed passes. What have you learned?
// 3. A "fix" makes the servers ignore all reads. What does our oracle say?
// 4. Suppose that a simulated disk, unlike ours, never loses a write, synced or not. Which bug will no seed find?
//
// <details><summary>Answers</summary>
//
// 1. One. The old leader and both learners make three, which it takes for a majority of five.
// 2. Almost nothing, because the seed may now give a different run. Sweep again, or aim the fault at the situation.
// 3. It passes: without responses, none is wrong. You also need to check that requests succeed once the faults have ended.
// 4. A missing sync. A simulator tests the code only against the faults that it models.
// </details>
//
// [The reading](#The-reading) describes a database that was built around its simulator.
//
// ## The next problem
//
// Now try it on code that you care about. The course's manual, in `docs/hosting.md`, shows how to run the same sweeps under JUnit, on your
// code or a library that you depend on. [The capstone](../6-capstone/71-capstone.ipynb) shows how to write a fault generator and a
// shrinker.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### A solution to the puzzle
//
// Cut off the leader just after it has taken a snapshot, and before it commits anything else.

// %%
runOrPlay("47b-solution", () -> judge(version -> puzzle(version)
        .split(ms(5700), seconds(12), 1)))

// %% [markdown]
// 1. The leader, n1, takes a snapshot at entry 10 and discards its log up to there.
// 2. The split begins. The writer still reaches n1, which appends entries that it cannot commit.
// 3. The other two elect a leader, which commits a different entry 11.
// 4. After the split, that leader sends n1 the entries that follow entry 10. n1 looks for entry 10 to check its term, cannot find it, and
//    refuses, every time.
//
// [The fix](https://github.com/MicroRaft/MicroRaft/pull/54) takes the term from the snapshot when the entry is gone. The Raft paper keeps
// that term in the snapshot for exactly this purpose.
//
// The bug needs a quiet cluster. With more writes, the new leader takes another snapshot and sends that instead, which repairs the
// follower. Let the writer go on until 25 s to see it. So a test that keeps the system busy to the end would miss this bug: stop the
// faults, stop the workload, wait, and then check that the servers agree.
//
// ### The reading
//
// J. Zhou and others, [*FoundationDB: A Distributed Unbundled Transactional Key Value
// Store*](https://www.foundationdb.org/files/fdb-paper.pdf), 2021, section 4. Look for three ideas that go beyond this lesson:
// *buggification*, in which the code itself offers the simulator unusual but legal behaviour; *swarm testing*, in which each run enables a
// different subset of features and faults; and coverage macros, which count the runs that reach a rare state.
//
// We compared whole releases, not single commits, and then confirmed each cause in the source. `docs/wild.md` describes our adapters.
//
// ### Words
//
// | word | meaning |
// |---|---|
// | deterministic simulation | running all nodes with a simulated network, clock and disk, so that a seed determines the whole run |
// | test oracle | the part of a test that decides whether a run was correct |
// | shrinking | removing parts of a failing test for as long as it still fails |

// %% tags=["check"]
{   // The numbers in the prose are those of the recordings.
    new TreeMap<>(Map.of("plans", List.of(2, 33), "hypothesis", List.of(0, 0), "fixed", List.of(0, 2), "probed", List.of(34, 0, 33),
            "local-reads", List.of(58, 8)))
            .forEach((name, hits) -> { assert counts(Recordings.textOf("47b-" + name)).equals(hits) : name; });
    new TreeMap<>(Map.of("stale-read", "4 is not allowed; expected 16", "repeatable", "Repeatable in", "shrunk", "2,076 events to 649",
            "cause", "n3 replied “ack” to n0", "kafka-before", "at the end: 2", "kafka-after", "at the end: 1",
            "puzzle", "every server catches up", "solution", "Solved"))
            .forEach((name, words) -> { assert Recordings.textOf("47b-" + name).contains(words) : name; });
}

// %% tags=["check"]
if (!Recordings.onlyPlays()) {   // Claims that no recording shows.
    var whole = suspect("0.5").run();
    assert check(whole.history(), linearizable(register())).text().equals(Recordings.textOf("47b-stale-read")) : "the opening run";
    assert !stranded(suspect("0.5").run(seconds(30))) : "they agree again";
    for (String version : List.of("3.6.2", "3.7.0")) {
        var run = service(3, kraft(version)).seed(1).split(n -> n instanceof RaftServer s && s.leads(), seconds(5), seconds(60))
                .run(seconds(15));
        long leaders = run.nodesOf(RaftServer.class).stream().filter(RaftServer::leads).count();
        assert !wrong(run) && leaders == (version.equals("3.6.2") ? 2 : 1) : version;
    }
    assert puzzle("0.7").run(seconds(9)).spans("snapshot").stream().filter(s -> s.node().index() == 1)
            .map(s -> Math.round(s.from().toMillis() / 100.0)).toList().equals(List.of(0L, 24L, 56L)) : "the snapshots' times";
    var stuck = puzzle("0.7").split(ms(5700), ms(12_000), 1).run(seconds(30)).nodesOf(RaftServer.class).get(1);
    assert stuck.snapshot == 10 && stuck.committed == 10 && stuck.logEnd > 10 : "a snapshot, then uncommitted entries";
    assert !stranded(cluster(3, microRaft("0.7").snapshotEvery(5)).seed(1).client("writer", RaftServer.writer(seconds(25)))
            .split(ms(5700), ms(12_000), 1).run(seconds(30))) : "more writes repair it";
    assert judge(version -> puzzle(version).crash(0, seconds(1))).text().contains("0.9 is behind too") : "a lasting fault is no solution";
}
