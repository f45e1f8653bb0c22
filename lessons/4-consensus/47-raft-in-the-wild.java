// %% [markdown]
// # 47 · Raft in the wild
//
// | | |
// |---|---|
// | **Time** | core 85 min: sections 1 to 6, with the exercise · further 20 min: section 7 · the reading 60 min |
// | **Needs** | [lesson 45](45-raft-log.ipynb): committed entries, majorities, ways to read |
// | **You can then** | explain why Consul and etcd use consensus to store their data; choose how to read from them; decide where to put five servers, and explain why five is a good number |
// | **Its model** | network: delays and loses messages, and some links break · processes: crash and come back · timing: none for safety; sections 3 and 4 measure it |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.placement.*;
import distsys.algo.raft.*;
import distsys.run.Fault;
import distsys.wild.*;

lesson("47-raft-in-the-wild", "0.1")

// %% [markdown]
// ## 1 · Two file servers
//
// One server is active and accepts the writes. The other is the *standby*. Every 20 ms the active server sends it a heartbeat that contains
// all the files. If the standby hears nothing for 100 ms, it takes over.

// %%
class FileServer extends Node<FileServer.Msg> {
    sealed interface Msg {}
    record Write(String file) implements Msg {}
    record Written() implements Msg {}
    record Alive(List<String> files) implements Msg {}
    record Beat() implements Msg {}
    record Silence() implements Msg {}
    enum Role { STANDBY, ACTIVE }

    Role role = id().index() == 0 ? Role.ACTIVE : Role.STANDBY;
    List<String> files = new ArrayList<>();

    @Override protected void start() { after(ms(20), new Beat()); after(ms(100), new Silence()); }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Write(String file) when role == Role.ACTIVE -> { files.add(file); send(from, new Written()); }
            case Beat() -> {
                if (role == Role.ACTIVE) for (NodeId server : group()) if (!server.equals(id())) send(server, new Alive(List.copyOf(files)));
                after(ms(20), new Beat());
            }
            // If both are active, the first server stays active.
            case Alive(var theirs) when role == Role.STANDBY || from.compareTo(id()) < 0 -> {
                role = Role.STANDBY;
                files = new ArrayList<>(theirs);
                after(ms(100), new Silence());
            }
            case Silence() -> role = Role.ACTIVE;
            case Write _, Written _, Alive _ -> {}
        }
    }
}

// %% [markdown]
// Ann writes ten files to the first server, and Bob writes ten to the second. Ann and her server are in one half of a building, Bob and his
// server in the other. From 150 to 350 ms, the cable between the two halves is broken.

// %%
Consumer<Client> writes(String who, int server) {
    return c -> {
        for (int i = 1; i <= 10; i++) {
            try { c.call(c.node(server), new FileServer.Write(who + i), ms(40)); } catch (Client.TimedOut refused) { }
            c.pause(ms(40));
        }
    };
}
var pair = cluster(2, FileServer::new).client("Ann", writes("a", 0)).client("Bob", writes("b", 1))
        .latency(constant(ms(2))).partition(ms(150), ms(350), 0, 2).run(ms(600));

List<Object> written = pair.history().operations().stream().filter(Operation::isOk).map(Operation::input).toList();
List<Object> lost = written.stream().filter(file -> !((FileServer) pair.node(0)).files.contains(file)).toList();

assert lost.equals(List.of("b4", "b5", "b6")) && ((FileServer) pair.node(1)).files.equals(((FileServer) pair.node(0)).files);
var picture = pair.spaceTime().rows("n0", "n1", "Bob").without(e -> e.isMessage() && e.type().equals("Alive") && e.time() < ms(355).toNanos())
        .story().between(ms(140), ms(375)).fields();
for (Object file : lost) picture = picture.mark(e -> e.kind() == Kind.DELIVER && e.payload().contains("" + file), "stores " + file);
picture.violation(e -> e.kind() == Kind.DELIVER && e.type().equals("Alive"), "loses b4, b5 and b6")
        .subtitle("Ann and the heartbeats before 350 ms are not drawn")
        .title("Both servers are active during the partition, and three of Bob’s files are lost afterwards")

// %% [markdown]
// Bob was told that three files had been written, but they are on neither server.
//
// Neither server did anything wrong. The standby cannot tell a dead partner from a broken cable, and either guess may be wrong. When
// both servers are active, the pair is said to have a **split brain**. To prevent that, a server in such a pair often cuts its silent
// partner's power before it takes over. The technique is called *STONITH*, short for "shoot the other node in the head". It is safe only if
// the survivor waits for confirmation that the power is off. If the power switch cannot be reached either, no server may take over, and the
// service is down. The reading for this lesson describes such a pair.

// %%
boolean isSafe(Run<?> run) {
    return run.sent("Written") == 0 || run.nodes().stream()
            .noneMatch(n -> n instanceof FileServer s && s.role == FileServer.Role.ACTIVE && !s.files.contains("a1"));
}
var oneFile = cluster(2, FileServer::new).client("Ann", c -> { c.pause(ms(25)); c.tell(c.node(0), new FileServer.Write("a1")); })
        .latency(constant(ms(2))).run(ms(250));

oneFile.touch().between(ms(0), ms(130)).hide("Beat").fields("role", "files").title("Can Ann lose her file without a split brain?")
        .check("if the file is acknowledged, every active server has it", r -> isSafe(r))

// %% jupyter={"source_hidden": true}
// Spoiler: this cell checks the answer.
assert isSafe(oneFile) && !isSafe(oneFile.crashing("n0", ms(35), null)) && isSafe(oneFile.crashing("n0", ms(45), null));

// %% [markdown]
// <details><summary>Answer</summary>
//
// Yes, if n0 crashes after its response and before its next heartbeat. It acknowledges a write that the standby doesn't have yet, and
// STONITH cannot fix that.
// </details>
//
// The question *which server is active?* must have only one answer at a time. The same is true of the questions that applications send to
// **etcd** and **Consul**, two widely used stores for configuration and coordination:
//
// | asked of | the question | if there are two answers |
// |---|---|---|
// | etcd, by Kubernetes | which machine runs this container? what is the desired state of the cluster? | two copies of something that must run only once |
// | Consul | where does this service run? who holds this lock? | requests to a dead machine; two owners |
//
// Both systems keep the answers in a log that is replicated by Raft. So a server that is cut off from the majority accepts no writes;
// whether it still answers reads depends on how you ask (section 3). The rest of this lesson is about what these systems had to add to
// Raft, and what you have to decide when you run one.

// %% [markdown]
// ## 2 · A loose cable
//
// There are five servers, and a client that writes all the time. One follower, n0, has a loose cable, which fails for 600 ms of every
// second. The other four servers do not need n0 at all.

// %%
Run<Node<?>> loose(Options options) {
    List<Fault> cable = IntStream.range(1, 10).mapToObj(s -> (Fault) new Fault.Partition(seconds(s), seconds(s).plusMillis(600), List.of(0))).toList();
    return cluster(5, () -> new Raft(options)).faults(cable).seed(1).client("client", c -> {
        c.pause(ms(900));
        var store = new RaftClient(c, 5);
        for (int i = 1; true; i++) { store.put("x", i); c.pause(ms(10)); }
    }).probe("term", ms(100), nodes -> nodes.stream().filter(Raft.class::isInstance).mapToInt(n -> ((Raft) n).term()).max().getAsInt()).run(seconds(10));
}
/** The longest time for which the client went without a response, in ms. */
double longest(Run<Node<?>> run) {
    double[] answers = run.history(Raft.NotLeader.class).operations().stream().filter(Operation::isOk).mapToDouble(o -> o.returnedAt() / 1e6).toArray();
    return IntStream.range(1, answers.length).mapToDouble(i -> answers[i] - answers[i - 1]).max().getAsDouble();
}
var bother = "How often must the other servers elect a new leader during these 9 seconds?";
predict(bother, "", "never: n0 is not needed", "once", "about once each time n0 comes back")

// %%
List<String> leaders(Run<?> run) { return run.logBook().lines().stream().filter(line -> line.text().startsWith("leader of term")).map(line -> line.node()).toList(); }
int elections(Run<?> run) { return leaders(run).size() - 1; }
double[] times(Run<?> run) { return Arrays.stream(run.series("term").times()).mapToDouble(t -> t / 1e9).toArray(); }
var plain = loose(Options.PAPER);
var quorum = loose(Options.PAPER.withCheckQuorum(true));
var polite = loose(Options.PAPER.withPreVote(true));

assert Stream.of(plain, quorum, polite).noneMatch(run -> leaders(run).contains("n0"));
assert elections(plain) >= 9 && elections(quorum) >= 9 && elections(polite) == 0 && longest(plain) > 250 && longest(polite) < 60;
System.out.println(reveal(bother, "about once each time n0 comes back"));
System.out.printf("as in the paper:   %2d more elections; the longest wait for a response was %3.0f ms%n", elections(plain), longest(plain));
System.out.printf("with check quorum: %2d more elections; %3.0f ms%n", elections(quorum), longest(quorum));
System.out.printf("with pre-votes:    %2d more elections; %3.0f ms%n", elections(polite), longest(polite));
chart("An isolated server burns through %d terms in 9 s; with pre-votes, none".formatted((int) Arrays.stream(plain.series("term").values()).max().getAsDouble() - 1))
        .subtitle("5 servers; n0 is isolated for 600 ms of every second; seed 1").x("time (s)").y("latest term")
        .line("as in the paper", times(plain), plain.series("term").values())
        .line("with pre-votes", times(polite), polite.series("term").values())

// %% [markdown]
// [Lesson 44](44-raft-election.ipynb) showed how a returning server forces an election. It also showed the solution, pre-votes: a server
// that wants to stand for election first asks whether it would win, and any server that is still hearing from a leader says no.
//
// The second line of the output may surprise you. With the option called **check quorum**, the other servers ignore a candidate as long as
// they hear from their leader. But n0 needs no votes to do harm: the leader's next message reaches it, n0 replies with its later term, and
// the leader has to step down. etcd uses check quorum; its pre-votes are optional, and have been on by default only since version 3.5.
//
// ### The same experiment with etcd
//
// If etcd is installed, the cell below starts three etcd servers on your machine and isolates one of them, n3, for two seconds. Watch the
// term: it is 2 at first. (To repeat the experiment with pre-votes, use `Etcd.of(3).withPreVote()`.)

// %% tags=["live"]
var real = Wild.start(Etcd.of(3));
real.cut("n3").run(ms(2200)).heal().run(seconds(2))

// %% [markdown]
// If n3 happened to be the leader, you saw an ordinary election instead: run the cell again.
//
// And what if the leader is killed? etcd's servers wait 1 to 2 s before they stand for election, whereas ours wait 150 to 300 ms. So expect
// an outage six or seven times as long as in [lesson 44](44-raft-election.ipynb). It is rarely longer than that, because one election is
// normally enough.

// %% tags=["live"]
var etcd = Etcd.of(3);
var killed = Wild.start(etcd);
etcd.put("n1", "x", "1");
killed.kill(etcd.leader()).run(seconds(3))

// %%
Run<Raft> ours = cluster(3, () -> new Raft(Options.PAPER.withElectionTimeout(ms(1000), ms(2000)).withHeartbeat(ms(100))))
        .crash(s -> s.role() == Role.LEADER, seconds(4)).seed(1).run(seconds(8));

assert elections(ours) == 1 && ours.nodes().stream().mapToInt(s -> s.term()).max().getAsInt() == 2;
ours.story().title("With etcd’s timeouts, our Raft takes almost two seconds to replace a crashed leader")

// %% [markdown]
// ## 3 · Three ways to read
//
// Consul lets a client choose how each read is answered:
//
// | mode in Consul | which server answers | in etcd | in our Raft |
// |---|---|---|---|
// | `default` | the leader, from memory, for as long as it can assume that it still leads | – | `LEASE` |
// | `consistent` | the leader, after a majority has confirmed that it still leads; in etcd any server, once the leader has that confirmation | linearizable, the default | `READ_INDEX` |
// | `stale` | any server, from its own copy | serializable | a server that answers although it does not lead |
//
// (In etcd a *linearizable* read sees every write that was acknowledged before it, and a *serializable* one may be stale. Elsewhere
// *serializable* refers to transactions; see lesson 50.)
//
// We put five servers in five cities, A to E. The next cell lists the round-trip times between them, in ms. The leader is in A, where a
// client writes all the time; you are in E.

// %%
int[][] trips = {{0, 30, 75, 100, 150}, {30, 0, 60, 90, 140}, {75, 60, 0, 70, 160}, {100, 90, 70, 0, 110}, {150, 140, 160, 110, 0}};

/** Puts node i in city {@code cities[i]}. */
List<Fault> distances(int... cities) {
    var all = new ArrayList<Fault>();
    for (int a = 0; a < cities.length; a++) for (int b = 0; b < cities.length; b++) {
        if (a != b) all.add(new Fault.Lag(ms(0), null, List.of(a), List.of(b), micros(500 * trips[cities[a]][cities[b]])));
    }
    return all;
}
var wide = Options.PAPER.withElectionTimeout(ms(1500), ms(3000)).withHeartbeat(ms(400));

/** Waits until there is a leader, and transfers leadership to this server. */
void lead(Client c, int leader) {
    c.pause(seconds(9));
    for (int s = 0; s < 5; s++) c.call(c.node(s), new Raft.TransferLeadership(c.node(leader)), seconds(1));
    c.pause(seconds(5));
}
class Anybody extends Raft {
    Anybody() { super(wide); }
    @Override protected void receive(NodeId from, Msg msg) {
        if (msg instanceof Get get) send(from, new Value(stateMachine().get(get.key()))); else super.receive(from, msg);
    }
}

// %%
/** You read from this server 25 times, and once more when only A and E are up. */
Run<Node<?>> asking(Supplier<Raft> servers, int server) {
    Cluster<Node<?>> cities = cluster(5, servers).latency(constant(ms(0))).faults(distances(0, 1, 2, 3, 4, 0, 4)).seed(1)
            .client("writer", c -> { lead(c, 0); for (int i = 1; i <= 100; i++) c.call(c.node(0), new Raft.Put("x", i), seconds(1)); })
            .client("you", c -> {
                c.pause(seconds(16));
                for (int i = 0; i < 25; i++) { c.call(c.node(server), new Raft.Get("x"), seconds(1)); c.pause(ms(7)); }
                c.pause(seconds(10));
                try { c.call(c.node(server), new Raft.Get("x"), seconds(3)); } catch (Client.TimedOut silence) { }
            });
    for (int s = 1; s <= 3; s++) cities = cities.crash(s, seconds(24));
    return cities.run(seconds(36));
}
String measured(Run<Node<?>> run) {
    List<Operation> all = run.history(Raft.NotLeader.class).operations(), gets = all.stream().filter(o -> o.f().equals("get")).toList();
    var done = new HashMap<Integer, Long>();
    for (Operation o : all) if (o.f().equals("put") && o.isOk()) done.put(((Number) ((List<?>) o.input()).get(1)).intValue(), o.returnedAt());
    double age = 0;                                                      // how long the value had been stale when you asked
    for (Operation o : gets) if (o.isOk()) age = Math.max(age, o.calledAt() - done.getOrDefault(((Number) o.output()).intValue() + 1, Long.MAX_VALUE));
    return "%3.0f ms, and %2.0f ms out of date at worst; without a majority: %s".formatted(
            (gets.getFirst().returnedAt() - gets.getFirst().calledAt()) / 1e6, age / 1e6, gets.getLast().isOk() ? "an answer" : "no answer");
}
String byLease = measured(asking(() -> new Raft(wide.withReads(Options.Reads.LEASE)), 0));
String confirmed = measured(asking(() -> new Raft(wide.withReads(Options.Reads.READ_INDEX)), 0));
String nearby = measured(asking(Anybody::new, 4));

assert byLease.startsWith("150 ms, and  0") && confirmed.startsWith("225 ms, and  0") && nearby.startsWith("  0 ms, and 7");
assert byLease.endsWith("no answer") && confirmed.endsWith("no answer") && nearby.endsWith("an answer");
System.out.println("default:    answered in " + byLease + "\nconsistent: answered in " + confirmed + "\nstale:      answered in " + nearby);

// %% [markdown]
// **default** costs a round trip to the leader. **consistent** adds a round trip from the leader to a majority, 75 ms here. **stale** costs
// nothing, but its answer lags behind by the network delay from the leader. If writes are rare, the lag can be up to about one heartbeat
// interval longer, because a follower learns what is committed only from the leader's next message.
//
// When only A and E are left, only a *stale* read gets an answer. Here that answer happens to be the latest value, because no client can
// write any more. But a server answers such reads even when it is cut off and a majority carries on without it. Its answers then become
// increasingly stale.
//
// What is wrong with *default*, then? Very little: between the moment when a leader is replaced and the moment when it notices, it may
// return a stale value. Consul's documentation warns of this, and section 6 of [lesson 45](45-raft-log.ipynb) shows such a run, in which
// the leader's clock is slow. Use *consistent* where a stale answer would do harm, as with the question *who holds the lock?* Use *stale*
// where there are many reads and few changes, as with *where does this service run?*
//
// ### The same experiment with etcd
//
// If you have etcd, the cluster `killed` from section 2 is still running, with two of its three servers up. Now we isolate its leader and
// try to read from it anyway.

// %% tags=["live"]
String leader = etcd.leader();
killed.cut(leader);
System.out.println("the server that was cut off, linearizable: " + etcd.get(leader, "x"));
System.out.println("the same, serializable:                    " + etcd.getSerializable(leader, "x"));
killed.stop();

// %% [markdown]
// ## 4 · Where to put the servers
//
// A write is acknowledged when it is committed. The round trips from the leader in A to the other four servers take 30, 75, 100 and 150 ms.

// %%
var slowest = "The leader is in A. How long does a write from a client in A take?";
predict(slowest, "", "30", "75", "89, the mean", "150")

// %%
/** How long a client in this city waits for a write. */
double waits(int leader, int city) {
    var run = cluster(5, () -> new Raft(wide)).latency(constant(ms(0))).faults(distances(0, 1, 2, 3, 4, city)).seed(1)
            .client("client", c -> { lead(c, leader); c.call(c.node(leader), new Raft.Put("x", 1), seconds(1)); }).run(seconds(20));
    Operation write = run.history(Raft.NotLeader.class).operations().getLast();
    return (write.returnedAt() - write.calledAt()) / 1e6;
}
double[][] wait = IntStream.range(0, 5).mapToObj(leader -> IntStream.range(0, 5).mapToDouble(city -> waits(leader, city)).toArray()).toArray(double[][]::new);

assert wait[0][0] == 75 && IntStream.range(0, 5).allMatch(city -> Arrays.stream(wait).allMatch(leader -> wait[city][city] <= leader[city]));
System.out.println(reveal(slowest, "75"));
System.out.println("ms for a write from     A    B    C    D    E");
for (int leader = 0; leader < 5; leader++) {
    System.out.println("leader in " + "ABCDE".charAt(leader) + "           " + Arrays.stream(wait[leader]).mapToObj("%5.0f"::formatted).collect(Collectors.joining()));
}

// %% [markdown]
// The leader needs replies from two of the other four servers. B's reply arrives after 30 ms and C's after 75 ms, so the leader does not
// wait for D and E. A write takes as long as the third-shortest round trip, counting the leader's own as 0 ms. So the distant servers add
// no delay. They are there for the day when A, B or C fails.
//
// The times in the table also include the round trip between the client and the leader. Each city is best served by a local leader, but one
// leader has to serve them all. Suppose that half of the writes come from A and half from E. Where should the leader be?

// %%
double[] halfAndHalf = IntStream.range(0, 5).mapToDouble(leader -> (wait[leader][0] + wait[leader][4]) / 2).toArray();

assert IntStream.range(0, 5).allMatch(city -> city == 1 || halfAndHalf[1] < halfAndHalf[city]);
chart("The best place for the leader is B, although no writes come from there").subtitle("half of the writes come from A, half from E; seed 1").x("city of the leader").y("mean wait for a write (ms)")
        .bars("mean wait", new String[] {"A", "B", "C", "D", "E"}, halfAndHalf)

// %% [markdown]
// B is a little nearer to E than A is, and a leader in B also reaches a majority sooner: in 60 ms instead of 75.
//
// ## 5 · Why five servers?
//
// How many of n servers can be down while the cluster still acknowledges writes? For each n, we switch off no servers, then one, then two,
// and so on, and try a write each time.

// %%
/** Whether a write is acknowledged while this many servers are down. */
boolean works(int servers, int down) {
    var some = cluster(servers, Raft::new).seed(1).client("client", c -> { c.pause(seconds(1)); new RaftClient(c, servers).put("x", 1); });
    for (int i = 0; i < down; i++) some = some.crash(i, ms(0));
    return some.run(seconds(3)).history(Raft.NotLeader.class).operations().stream().anyMatch(Operation::isOk);
}
int[] spare = IntStream.rangeClosed(1, 7).map(n -> (int) IntStream.range(0, n).filter(down -> works(n, down)).count() - 1).toArray();

assert Arrays.equals(spare, new int[] {0, 0, 1, 1, 2, 2, 3});
chart("Adding a second, fourth or sixth server does not improve fault tolerance").subtitle("a write must still be acknowledged; seed 1").x("servers").y("failures tolerated").bars("failures tolerated", new String[] {"1", "2", "3", "4", "5", "6", "7"}, Arrays.stream(spare).asDoubleStream().toArray())

// %% [markdown]
// Going from three servers to four gains nothing: a majority is now three, so the cluster still tolerates only one failure.
//
// Crashes are not the only reason for a server to be down. Servers are also taken down for upgrades, one after the other. With three
// servers, a crash during an upgrade stops the whole service. With **five, one can be down for its upgrade when another crashes**, and the
// service keeps running. Consul's documentation recommends three or five servers. Seven would survive more failures, but the leader would
// have to send each write to six other servers and wait for the fourth-shortest round trip.
//
// ## 6 · Your turn: place the servers (25 min)
//
// Your company has offices in several cities. `sites.roundTrip(a, b)` is the round-trip time between city a and city b in ms, and 0 from a city to itself; `sites.writes(a)` is how many writes per second
// come from a; `sites.count()` is how many cities there are. The cities are numbered from 0.
//
// - `commit`: the servers are in the city `leader` and in the cities `followers`. How long after the leader has received a write does it know that the write is committed?
// - `place`: choose cities for the given number of `servers`, with no two in the same city, so that the clients' wait, averaged over all
//   writes, is as short as possible. A client's wait is its round trip to the leader plus the time for `commit`. Return
//   `new Plan(leader, followers)`. There may be several best plans.
//
// The check generates maps of five to seven cities, for three to five servers.

// %%
class MyPlacement implements Placement {
    public int commit(Sites sites, int leader, List<Integer> followers) {
        // BEGIN SOLUTION
        List<Integer> trips = followers.stream().map(f -> sites.roundTrip(leader, f)).sorted().toList();
        int majority = (followers.size() + 1) / 2 + 1;
        return trips.get(majority - 2);                    // the leader is one of the majority, and the list begins at 0
        // END SOLUTION
    }

    public Plan place(Sites sites, int servers) {
        // BEGIN SOLUTION
        Plan best = null;
        long least = Long.MAX_VALUE;
        for (int place = 0; place < sites.count(); place++) {
            int leader = place;
            List<Integer> nearest = IntStream.range(0, sites.count()).filter(p -> p != leader).boxed()
                    .sorted(Comparator.comparing(p -> sites.roundTrip(leader, p))).limit(servers - 1).toList();
            int commit = commit(sites, leader, nearest);
            long wait = IntStream.range(0, sites.count()).mapToLong(c -> (long) sites.writes(c) * (sites.roundTrip(c, leader) + commit)).sum();
            if (wait < least) {
                least = wait;
                best = new Plan(leader, nearest);
            }
        }
        return best;
        // END SOLUTION
    }
}

// %%
grade("47-placement", MyPlacement.class)

// %% [markdown]
// ## 7 · Testing a third-party Raft library (further)
//
// MicroRaft is a Raft library for Java, designed to be embedded in other programs. The program that uses it supplies the clock, timers,
// network, disk and random numbers. So we can run the library on our simulated versions of all five. Our wrapper class, `MicroRaft`, is a
// node like the one that you write in lab 46, so any test for your node can be run on it, too.
//
// One of that lab's scenarios goes like this. The leader is isolated until another server has been elected. The old leader's cable is then
// repaired, and 20 ms later the *new* leader's cable breaks, for good. Two of the three servers can still reach each other, so one of them
// should soon become the leader. First we try our own Raft, with pre-votes:

// %%
/** {@code leads}: the term that a server leads, or 0. */
<N extends Node<?>> Cluster<N> inTurn(Supplier<N> server, ToIntFunction<N> leads) {
    Function<List<? extends N>, List<Integer>> leader = all -> List.of(IntStream.range(0, 3).boxed().max(Comparator.comparing(i -> leads.applyAsInt(all.get(i)))).get());
    return cluster(3, server).until(seconds(5))
            .fault(ms(600), all -> new Fault.Partition(ms(600), ms(1200), leader.apply(all)))
            .fault(ms(1220), all -> new Fault.Partition(ms(1220), seconds(99), leader.apply(all)));
}
boolean nobodyLeads(Run<?> run) {
    return run.logBook().lines().stream().noneMatch(line -> line.text().contains("lead") && line.time() > ms(1220).toNanos());
}
var asksFirst = Options.PAPER.withPreVote(true).withNoOp(true);
var turns = inTurn(() -> new Raft(asksFirst), s -> s.role() == Role.LEADER ? s.term() : 0).seeds(1, 100).count("runs in which no new leader is elected", run -> nobodyLeads(run));

assert turns.hits() == 0;
turns

// %% [markdown]
// Now we try MicroRaft 0.7, which the cell downloads if necessary (220 KB). Guess first: how often will there be no leader?

// %% tags=["live"]
MicroRaft.tried(() -> inTurn(MicroRaft::new, s -> s.leads() ? s.term() : 0).seeds(1, 5).first(run -> nobodyLeads(run))
        .story().between(ms(900), ms(2000)).title("n1 and n2 can reach each other, but neither becomes the leader"))

// %% [markdown]
// For 11 of the first 100 seeds, including seed 3, the cluster is left without a leader. With that seed there is no leader even a minute
// later. (MicroRaft counts heartbeats in whole seconds, so we run its clock five times as fast. If we speed up the messages by the same
// factor, 3 of the 100 seeds still fail.) All runs with the same seed are identical, so your run will show the same steps as ours:
//
// 1. n0 stands for election, and n2 votes for it.
// 2. Before n2 learns that n0 has won, it notices that it has no leader, and asks for pre-votes itself. A message from n0, the winner, ends
//    that attempt, but n2 does not record that it has stopped asking.
// 3. n0 is isolated. n2 should now ask for pre-votes, but its state says that it is already doing so.
// 4. n1 does ask, again and again. But it lacks an entry that n2 has, so n2 refuses.
//
// In MicroRaft's source code, the culprits are `HeartbeatTask`, which asks for pre-votes only if `preCandidateState` is null, and
// `RaftState`, which resets that field for a new term but not for a new leader. Nothing is lost, and no two servers disagree: *safety*
// holds. What fails is *liveness*: clients get no response until n0 is back. etcd had a related bug in 2017: with pre-votes, a server
// ignored every message from an older term, including replies to its pre-vote requests,
// [and no server could win](https://github.com/etcd-io/etcd/issues/8243).
//
// Both bugs slipped past people who know Raft very well. To find such a bug, you need many seeds, faults at bad moments, and a test that
// asks not only *is anything wrong?* but also *does anything happen?* `grade("46-raft-log", MicroRaft.class)` runs all the checks for part
// B of lab 46 on MicroRaft.

// %% [markdown]
// ## Our measurements compared with the sources

// %%
var table = comparison("What Consul, etcd and the thesis say")
        .check(lost.size() == 3, "heartbeats alone do not decide who is active", "SRE book, chapter 23", "3 acknowledged files lost", "one broken cable")
        .check(elections(polite) == 0, "with pre-votes, a returning server disrupts nothing", "thesis, 9.6", "0 elections instead of " + elections(plain), "n0 never led")
        .check(confirmed.startsWith("225"), "a consistent read takes one more round trip", "Consul: consistency modes", "225 ms instead of 150", "to a majority")
        .row("age of a stale read", "Consul: mostly under 50 ms", "up to 74 ms", "our leader is 75 ms away")
        .check(spare[4] == 2, "five servers survive two failures", "Consul: consensus protocol", "2", "");

assert table.agrees();
table

// %% [markdown]
// ## The reading
//
// L. Nolan, *Managing Critical State: Distributed Consensus for Reliability*, chapter 23 of *Site Reliability Engineering*, O'Reilly 2016: [online](https://sre.google/sre-book/managing-critical-state/).
// After reading the chapter, spend ten minutes each on
// [how Consul uses Raft](https://developer.hashicorp.com/consul/docs/architecture/consensus) and
// [what etcd guarantees](https://etcd.io/docs/v3.5/learning/api_guarantees/).
//
// [Lesson 45b](45b-raft-as-a-service.ipynb), section 4, measures how Raft, Paxos and two-phase commit differ.

// %% [markdown] tags=["written:47-use-cases"]
// **Why do Consul's and etcd's use cases require distributed consensus?** Four to six sentences. Name one use case for each, and say what goes wrong if there are two answers.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// Applications ask Consul who holds a lock and where a service runs; they ask etcd what the state of a Kubernetes cluster should be. All
// clients must get the same answer; otherwise two of them own one lock, or something that must run once runs twice. A single machine would
// give one answer, but it can fail. Several machines that monitor each other with heartbeats can give two answers as soon as a cable
// breaks, because they cannot tell a dead partner from one that is cut off. So a majority must agree on every change, and a server that
// cannot reach a majority must not decide anything. That is consensus.
//
// **Score yourself**, one point for each of these:
//
// 1. A use case for each system, such as locks, the location of services or the state of a cluster.
// 2. All clients must get the same answer; you also say what goes wrong if they do not.
// 3. One machine is not enough, because it can fail.
// 4. Heartbeats cannot tell a dead server from one that is cut off; a majority can decide.
// </details>

// %% [markdown] tags=["written:47-reliability"]
// **Explain why consensus leads to improved reliability.** Four to six sentences, with a number that you measured above.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// With consensus, the service keeps running as long as a majority of its servers are up and connected: any two of five may fail. No human
// has to decide which copy is the right one, so an outage ends after an election, usually within seconds, rather than when someone wakes
// up. And acknowledged writes survive, because every later majority includes a server that has them. By contrast, our pair of file servers
// lost three acknowledged files to one broken cable. The price is that a minority gives no answer, and that each write waits for a round
// trip to a majority.
//
// **Score yourself**, one point for each of these:
//
// 1. The service keeps running as long as any majority of the servers is available.
// 2. The change of leader needs no human, and is safe even if the old leader is alive.
// 3. Acknowledged writes are not lost.
// 4. Consensus has costs (name one): there are no answers without a majority, and each write has to wait for a majority to confirm it.
// </details>

// %% [markdown]
// ## Seven questions
//
// 1. Would the pair of servers in section 1 be safe if the second server waited 10 s instead of 100 ms?
// 2. Suppose that the loose cable of section 2 is the leader's. Do pre-votes still help?
// 3. You read `x` with *stale* and get 7, then read it again from another server and get 6. How is that possible?
// 4. Two of five servers are in one building, and three are in another. Which building can you afford to lose?
// 5. A cluster of five gains a sixth server, located in the leader's city. How does that change the time that a write takes?
// 6. The round trips from the leader are 10, 20, 200 and 200 ms. The server at 20 ms is being upgraded. How long does a write take?
// 7. In section 7, why does it not help that n1 asks for votes?
//
// <details><summary>Short answers</summary>
//
// 1. No: the cable may be broken for longer, and after a real crash there would be no service for 10 s. · 2. Pre-votes do not prevent the
//    first election, which is necessary. When the old leader comes back, it simply follows the new one. With check quorum, however, it
//    steps down while it is isolated and stands for election, and in that case pre-votes do help. · 3. The second server is further behind.
//    Successive *stale* reads from different servers can go back in time. · 4. The one with two servers; if you lose the other building, no
//    majority is left. Moving one of the three servers to a third location would help. · 5. Not at all: a majority is now four instead of
//    three, and the new server, which answers immediately, is the fourth. · 6. 200 ms: the leader needs replies from two other servers, and
//    the second reply now takes 200 ms. · 7. n1 lacks an entry that a majority has, and a server that has this entry must not vote for n1.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | split brain | two parts of a system cannot reach each other, and each believes that it is the only one left |
// | check quorum | a leader that has not heard from a majority for a while steps down, and a server that hears from a leader votes for no other |
// | linearizable read | a read whose answer is at least as new as everything that was acknowledged before the read began |
//
// ## Further
//
// - Open-ended exercise: there are three servers, and the link between just two of them breaks. Which server ends up as the leader, with
//   and without pre-votes? Break the link with `new Fault.Cut(ms(600), seconds(9), List.of(0), List.of(1), false)`.
// - Open-ended exercise: start `Etcd.of(5)` and kill two servers, then a third. Which reads are still answered?
// - K. Kingsbury tests databases like this for a living: [Jepsen's report on etcd 3.4.3](https://jepsen.io/analyses/etcd-3.4.3), 2020.
