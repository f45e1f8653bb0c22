// %% [markdown] tags=["edition:4"]
// # 47 · Raft in the wild
//
// Few programmers implement Raft. Most use it through **etcd** or **Consul**, two stores for the small facts on which a whole data centre
// must agree: the holder of a lock, the address of a service. This lesson shows how they are built, and then takes the three decisions that
// they leave to you: where to put the servers, how to read, and how to keep a leader in place.
//
// The surprise: a store that is built on consensus can still give you an outdated answer, and Consul allows that by default.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 30–60 min · the assigned reading 60 min |
// | **Needs** | [lesson 45](45-raft-log.ipynb): committed entries, majorities, ways to read |
// | **You can then** | explain why Consul and etcd use consensus to store their data; choose how to read from them; decide where to put five servers, and explain why five is a good number |
// | **Its model** | network: delays and loses messages, and some links break · processes: crash and come back · timing: none for safety, except in Consul's default reads; sections 3 to 5 measure it |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.placement.*;
import distsys.algo.raft.*;
import distsys.run.Fault;
import distsys.wild.*;

lesson("47-raft-in-the-wild", "0.1")

// %% [markdown]
// ## 1 · A store that gives one answer
//
// ### A session with etcd
//
// This was recorded with etcd 3.4 and its command-line client. At first sight, it is just a map from keys to values:
//
// ```text
// $ etcdctl put /config/colour blue
// OK
// $ etcdctl get /config/colour
// /config/colour
// blue
// ```
//
// A web server announces its address under a *lease* ([lesson 20](../2-filesystems/20-google-file-system.ipynb)), which expires after 10 s
// unless it is renewed. A load balancer **watches** the key, and so is told of every change. Our web server never renews its lease, as if
// it had crashed:
//
// ```text
// $ etcdctl lease grant 10
// lease 416ba2bbb591ba07 granted with TTL(10s)
// $ etcdctl put /services/web 10.0.0.7 --lease=416ba2bbb591ba07
// OK
// $ etcdctl watch /services/web          # prints nothing until the lease expires
// DELETE
// /services/web
// ```
//
// A **lock** is built from the same parts. Each contender creates a key under a lease, the oldest key holds the lock, and the others watch
// and wait. If ten machines run this command, they take turns:
//
// ```text
// $ etcdctl lock backup echo "my turn"
// my turn
// ```
//
// One machine could offer all this. But everything else depends on the store, so it must survive a crash, and it must *never give two
// answers* to the question of who holds the lock.
//
// ### Why not just add a standby?
//
// Here is the obvious way to survive a crash, shown on a store for files. One server is *active* and accepts writes. Every 20 ms it sends
// the other, the *standby*, a heartbeat that contains all its files. If the standby hears nothing for 100 ms, it takes over.

// %%
class FileServer extends Node<Object> {
    record Write(String file) {}
    record Written() {}
    record Heartbeat(List<String> files) {}
    record Tick() {}
    record Silence() {}
    enum Role { STANDBY, ACTIVE }

    Role role = id().index() == 0 ? Role.ACTIVE : Role.STANDBY;
    List<String> files = new ArrayList<>();

    @Override protected void start() {
        after(ms(20), new Tick());
        after(ms(100), new Silence());
    }
    @Override protected void receive(NodeId from, Object msg) {
        boolean active = role == Role.ACTIVE;
        switch (msg) {
            case Write(String file) when active -> {
                files.add(file);
                send(from, new Written());
            }
            case Tick _ -> {
                for (NodeId s : group())
                    if (active && !s.equals(id()))
                        send(s, new Heartbeat(List.copyOf(files)));
                after(ms(20), new Tick());
            }
            case Heartbeat(var theirs) when !active || from.index() == 0 -> {
                role = Role.STANDBY;               // if both are active, n0 wins
                files = new ArrayList<>(theirs);
                after(ms(100), new Silence());
            }
            case Silence _ -> role = Role.ACTIVE;
            default -> {}
        }
    }
}

// %% [markdown]
// Ann writes files a1, a2, … to n0, and Bob tries to write b1, b2, … to n1. Then a cable breaks for a while, with Ann and n0 on one side
// and Bob and n1 on the other. Collapsed cells only script clients, measure and draw: run them, but you need not read them.

// %% jupyter={"source_hidden": true}
// Helpers: ask(…), pairWithAnnAndBob(), lostFiles(run), fileStory(run), keepsFile(run)
Object ask(Client c, int server, Object request, Duration timeout) {
    try { return c.call(c.node(server), request, timeout); } catch (Client.TimedOut silence) { return null; }
}
Consumer<Client> writes(String prefix, int server) {
    return c -> {
        for (int i = 1; i <= 10; i++) { ask(c, server, new FileServer.Write(prefix + i), ms(40)); c.pause(ms(40)); }
    };
}
int[] annAndN0 = {0, 2};
Cluster<Node<?>> pairWithAnnAndBob() { return cluster(2, FileServer::new).client("Ann", writes("a", 0)).client("Bob", writes("b", 1)); }
List<String> lostFiles(Run<?> run) {
    return run.history().operations().stream().filter(Operation::isOk).map(write -> "" + write.input())
            .filter(file -> run.nodes().stream().noneMatch(n -> n instanceof FileServer s && s.files.contains(file))).toList();
}
RunStory fileStory(Run<?> run) {
    var lost = lostFiles(run);
    var story = run.spaceTime().rows("n0", "n1", "Bob").without(e -> e.isMessage() && e.type().equals("Heartbeat")).story();
    for (String file : lost) story = story.mark(e -> e.kind() == Kind.DELIVER && e.payload().contains(file + "\""), "stores " + file);
    return story.fields().withoutNumbers().subtitle("Ann and the heartbeats are not drawn")
            .title(lost.isEmpty() ? "No acknowledged file is lost" : "Acknowledged, then lost: " + String.join(", ", lost));
}
boolean keepsFile(Run<?> run) {
    return run.sent("Written") == 0 || run.nodes().stream()
            .noneMatch(n -> n instanceof FileServer s && s.role == FileServer.Role.ACTIVE && !s.files.contains("a1"));
}

// %%
var pair = pairWithAnnAndBob().latency(constant(ms(2)))
        .partition(ms(150), ms(350), annAndN0)
        .run(ms(600));
fileStory(pair)

// %% [markdown]
// Each row is a node, and its colour is its role. Once n1 has timed out, both servers are active, which is called a **split brain**.
// Afterwards one version of the files must win, so three of Bob's acknowledged files vanish. Yet both servers followed the rules: the
// standby cannot tell a dead partner from a broken cable. A longer timeout does not help, because the cable can stay broken for longer
// still.
//
// The lesson's reading, a chapter of Google's book *Site Reliability Engineering*, reports three attempts to manage without consensus:
//
// | the attempt | why it fails |
// |---|---|
// | Cut the silent partner's power, then take over (*STONITH*, "shoot the other node in the head"). | On a bad network that command may be late or lost too. Both servers may end up active, or both switched off. |
// | When in doubt, stop and call a human. | No data is lost, but the service is down, usually during a larger outage that already keeps the humans busy. |
// | Let the nodes that can see each other elect a leader. | In a partition, each side takes itself for the whole group, elects a leader and accepts writes. |
//
// Electing a leader, granting a lock and deciding who belongs to a group are all the same problem, *consensus*
// ([lesson 44](44-raft-election.ipynb)): several nodes must settle on one answer. Timeouts alone cannot solve it. Our pair has a second
// flaw, too. Click a server's line to crash it at that moment.

// %%
var oneFile = cluster(2, FileServer::new).latency(constant(ms(2))).client("Ann", c -> {
    c.pause(ms(25));
    c.tell(c.node(0), new FileServer.Write("a1"));
}).run(ms(250));
oneFile.touch().between(ms(0), ms(130)).hide("Tick").fields("role", "files")
        .title("Can Ann lose her file without a split brain?")
        .check("every active server has the acknowledged file", r -> keepsFile(r))

// %% [markdown]
// <details><summary>Answer</summary>
//
// Yes, if n0 crashes after its response and before its next heartbeat. It acknowledges a write that the standby doesn't have yet, and
// STONITH cannot fix that.
// </details>
//
// ## 2 · How it works
//
// ### Consensus as a service
//
// The pair has two flaws: both servers can be active at once, and a write is acknowledged while it has only one copy. Raft repairs both
// with a *quorum* ([lesson 14](../1-the-problem/14-failure-modes.ipynb)), here a majority of a fixed list of servers. A leader needs the
// votes of a quorum, and it acknowledges a write only when the write is *committed*: stored on the disks of a quorum. Any two quorums share
// a server. So at most one side of a partition can commit, and every new leader has every committed write (lesson 45 has the proof). The
// price is that without a quorum, no write succeeds.
//
// Each server applies the committed commands, in order, to its own copy of a database, so all copies pass through the same states. This is
// a *replicated state machine* ([lesson 59](../5-consistency/59-replication-and-failover.ipynb)). Running it as a separate service means
// that applications need not embed Raft. They just send requests.
//
// | | etcd | Consul |
// |---|---|---|
// | a typical question | from Kubernetes: which machine should run this container? | where does this service run? who holds this lock? |
// | if two clients got different answers | two machines would both run the container | requests would go astray; a lock would have two owners |
// | the database holds | keys and values with their earlier versions, leases, access rules | a catalogue of services and their health, keys and values, sessions (its leases), access rules |
// | who runs Raft | every member, usually three or five | only the *servers*, usually three or five per data centre |
// | applications talk to | any member | usually an **agent** on their own machine |
//
// Both are meant for small, critical data. Every server holds a full copy, and every write passes through one leader and a quorum's disks,
// so more servers add no room. Keep bulk data elsewhere, and store only its location here.
//
// ### Servers, agents and data centres
//
// ```text
// ┌─ data centre 1 ─────────────────────────────────┐     ┌─ data centre 2 ─┐
// │ 3 or 5 servers   follower <─ LEADER ─> follower │     │ its own servers,│
// │ (Raft)              ^          ^          ^     │.....│ leader, log     │
// │                     │ requests │          │     │     │ and agents      │
// │ many agents       agent ~~~~ agent ~~~~ agent   │     └─────────────────┘
// │ (gossip ~~~)        ^          ^          ^     │
// │ applications       web        web      database │   ..... only requests for
// └─────────────────────────────────────────────────┘         the other's data
// ```
//
// Consul may manage thousands of machines, and a quorum of thousands would be slow. So the agents on those machines (Consul calls them
// *client agents*) do not vote or store the log. They check the health of local services and pass requests to a server. They find the
// servers, and notice dead machines, by *gossip*: each regularly exchanges news with a few random others. When gossip reports a machine
// dead, the leader records that in the catalogue, through the log.
//
// Each data centre has its own servers, leader and data, so a local write never waits for a distant network, and an outage in one data
// centre does not stop the others.
//
// ### One write
//
// An agent may send a write to any server. A server that is not the leader **forwards** it, and relays the response. Our `Server` adds this
// to the library's `Raft`, which elects leaders and replicates the log. A request carries a unique number, which its response repeats.

// %%
class Server extends Raft {
    Map<Integer, NodeId> callers = new TreeMap<>();    // of forwarded requests

    Server(Options options) { super(options); }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case LinKv.Request r when role() != Role.LEADER -> forward(from, r);
            case LinKv.ReadOk ok -> relay(ok.inReplyTo(), ok);
            case LinKv.WriteOk ok -> relay(ok.inReplyTo(), ok);
            default -> super.receive(from, msg);       // writes, and Raft's messages
        }
    }
    void forward(NodeId caller, LinKv.Request request) {
        if (leader() == null) return;                  // the caller will time out
        callers.put(request.msgId(), caller);
        send(leader(), request);
    }
    void relay(int request, Msg response) {
        if (callers.remove(request) instanceof NodeId caller) send(caller, response);
    }
}

// %% jupyter={"source_hidden": true}
// Helpers: the options `usual`, sizeOf(servers), architecture(run)
var usual = Options.PAPER.withCheckQuorum(true).withNoOp(true);        // check quorum: see section 4
int sizeOf(Cluster<? extends Server> servers) { return servers.run(ms(1)).nodes().size(); }
Shown architecture(Run<?> run) {
    long done = run.trace().ofKind(Kind.DELIVER).stream().filter(e -> e.type().equals("WriteOk")).mapToLong(Event::time).max().orElse(0);
    if (done == 0) return run.view().title("The write gets no response in this run");
    return run.view().between(ms(0), Duration.ofNanos(done)).colour("role")
            .badge("term {currentTerm}").log("log", "{command.key} | no-op", "commitIndex")
            .row("knows as leader", "leader").timers("Election").routine("AppendEntries entries=[]")
            .label("Write", "write").label("WriteOk", "done")
            .label("AppendEntries entries=[]", "heartbeat").label("AppendEntries", "append").label("AppendEntriesReply", "stored")
            .note("AppendEntries", "The leader appends it to its log and sends it to the followers.")
            .note("AppendEntriesReply", "They save it to disk and reply. A quorum commits it.")
            .request("Write").title("The path of a write").subtitle("an agent registers a service").diagram();
}

// %%
var consul = cluster(3, () -> new Server(usual)).seed(1).latency(constant(ms(2)))
        .client("agent", c -> {
            c.pause(ms(500));                          // time to elect a leader
            c.tell(c.node(0), new LinKv.Write(1, "web", "10.0.0.7"));
        }).run(seconds(1));
architecture(consul)

// %% [markdown]
// The agent happens to ask a follower (1), which forwards the write (2). The leader replicates it (3, 4) and applies it, and the response
// travels back the same way (5, 6). The followers apply it when the leader's next message tells them that it is committed. (The *no-op* is
// an empty entry that each new leader commits.) A client that gets no response cannot tell how far its write got: it may still take effect.
//
// **Our model leaves out** gossip, leases and watches, and its disks take no time. A server that cannot answer stays silent, where a real
// one would wait or return an error. Like the real systems, it assumes that servers crash but never lie.
//
// ## 3 · How many servers, and where?
//
// ### Why five?
//
// To tolerate f failures, the survivors must outnumber the failed, which takes **2f + 1** servers.
//
// | servers | 1 | 2 | **3** | 4 | **5** | 6 | 7 |
// |---|---|---|---|---|---|---|---|
// | quorum | 1 | 2 | 2 | 3 | 3 | 4 | 4 |
// | failures tolerated | 0 | 0 | **1** | 1 | **2** | 2 | 3 |
//
// A fourth server raises the quorum from two to three, so it tolerates nothing more, and is one more machine that can fail. Servers also go
// down on purpose, for upgrades. With three, a crash during an upgrade stops the service. With **five, one can be down for its upgrade when
// another crashes**. Seven would survive more, but the leader must send every write to every follower and wait for more of them, so extra
// servers tend to make writes slower, not faster.
//
// Without a quorum there are no new leaders, no writes and no reads that are guaranteed to be current; only the `stale` (serializable)
// reads of section 4 keep working. The survivors cannot even remove the missing servers from the list, since that is a write too. For all
// they know, those servers are alive and committing on the other side of a partition.
//
// ### Where to put them
//
// Five servers in one rack all fail with its power supply. A **failure domain** is whatever a single fault can take out: a machine, a rack,
// a data centre, a region. To survive the loss of any one domain, the others must hold a quorum. Two sites are never enough, because one of
// them has at least half of the servers. Three will do:
//
// | split | site 1 | site 2 | site 3 | if site 1 is lost |
// |---|---|---|---|---|
// | 3 + 2 | ● ● ● | ● ● | | 2 of 5 are left: **no quorum** |
// | 3 + 1 + 1 | ● ● ● | ● | ● | 2 of 5 are left: **no quorum** |
// | 2 + 2 + 1 | ● ● | ● ● | ● | 3 of 5 are left, and no other site's loss is worse |
//
// But distance costs time. We put five servers in cities A to E, with these round-trip times in ms:

// %%
int[][] trips = {{  0,  30,  75, 100, 150},         // from A
                 { 30,   0,  60,  90, 140},         // from B
                 { 75,  60,   0,  70, 160},         // from C
                 {100,  90,  70,   0, 110},         // from D
                 {150, 140, 160, 110,   0}};        // from E

// %%
var slowest = "The leader is in A. How long does a write from a client in A take?";
predict(slowest, "", "30", "75", "89, the mean", "150")

// %% jupyter={"source_hidden": true}
// Helpers: cities(server, clients' cities), makeLeader(…), writeTime(leader, city), meanChart(…).
String[] cityNames = {"A", "B", "C", "D", "E"};
Chart meanChart(double[][] waits, int percent) {
    int percentFromE = Math.clamp(percent, 0, 100);
    double[] means = Stream.of(waits).mapToDouble(w -> w[0] + (w[4] - w[0]) * percentFromE / 100).toArray();
    return chart("Mean time for a write if %d%% come from E and the rest from A".formatted(percentFromE))
            .x("city of the leader").y("time (ms)").bars("mean", cityNames, means);
}
Cluster<Server> cities(Function<Options, Server> server, int... clientCities) {
    var wide = usual.withElectionTimeout(ms(1500), ms(3000)).withHeartbeat(ms(400));
    var oneWay = IntStream.range(0, 5).mapToObj(a -> IntStream.range(0, 5)      // half of the mean of the table's two entries
            .mapToObj(b -> micros(250L * (trips[a][b] + trips[b][a]))).toArray(Duration[]::new));
    int[] places = IntStream.concat(IntStream.range(0, 5), Arrays.stream(clientCities)).toArray();
    return cluster(5, () -> server.apply(wide)).latency(constant(ms(0))).distances(oneWay.toArray(Duration[][]::new), places)
            .withoutFields().seed(1);
}
void makeLeader(Client c, int leader) {              // waits for an election, then has the winner hand over
    c.pause(seconds(7));
    for (int s = 0; s < 5; s++) ask(c, s, new Raft.TransferLeadership(c.node(leader)), seconds(1));
    c.pause(seconds(2));
}
double millis(Operation o) { return o.isOk() ? (o.returnedAt() - o.calledAt()) / 1e6 : Double.NaN; }
double writeTime(int leader, int city) {
    return millis(cities(Server::new, city).client("client", c -> {
        makeLeader(c, leader);
        ask(c, city, new LinKv.Write(1, "x", 1), seconds(1));
    }).run(seconds(12)).history().operations().getLast());
}

// %%
double[][] waits = new double[trips.length][trips.length];
System.out.print("ms for a write from    A    B    C    D    E");
for (int leader = 0; leader < trips.length; leader++) {
    System.out.printf("%nleader in %s        ", cityNames[leader]);
    for (int city = 0; city < trips.length; city++)
        System.out.printf("%5.0f", waits[leader][city] = writeTime(leader, city));
}

// %%
reveal(slowest, "%.0f".formatted(waits[0][0]))

// %% [markdown]
// The leader in A counts itself and needs two more servers. B's reply arrives after 30 ms and C's after 75 ms, so it does not wait for D
// and E.
//
// <!-- end of reveal -->
//
// **A write waits for the fastest quorum**, not for the slowest server. D and E are there for the day when another server fails, and on
// that day writes get slower: without C, the leader must wait 100 ms for D. A client in another city also pays its round trip to the
// leader.
//
// Each city is best served by a local leader, but one leader has to serve them all. Suppose that half of the writes come from A and half
// from E.

// %%
knob("writes from E (%)", 0, 100, percent -> meanChart(waits, percent)).at(50)

// %% [markdown]
// At 50%, the best place is B, where no writes come from: it is a little nearer to E than A is, and reaches a quorum in 60 ms instead of
// 75.
//
// A real write also waits for a quorum's disks, because a server must not forget in a crash what it has confirmed. So slow disks hurt as
// much as slow links.
//
// ## 4 · Three ways to read
//
// Reads usually far outnumber writes, and change nothing, so both systems keep them out of the log. But which copy may answer? A follower
// may be behind. Even a leader may have been replaced without knowing it. A read is *stale*
// ([lesson 50](../5-consistency/50-consistency-models.ipynb)) if it misses a write that was acknowledged before the read began. A
// **linearizable read** seems to take effect at one moment between its request and its reply, so it is never stale. The client chooses:
//
// | Consul's mode | etcd's name | who answers | can it be stale? |
// |---|---|---|---|
// | `stale` | serializable | any server, from its own copy | yes, without limit |
// | `default` | not offered | the leader, without asking any other server | briefly, when the leader is replaced |
// | `consistent` | linearizable, the default | the leader, after a quorum has confirmed that it still leads | no |
//
// The `default` mode relies on a **leader lease**: a leader that has recently heard from a quorum assumes that it still leads. If it has
// not heard from one for a while, it steps down, a rule that etcd calls **check quorum**. This is a bet on timing, namely that the old
// leader steps down before a new one commits anything. Consul leaves a margin: its leader waits only half the shortest election timeout,
// [by default 2.5 s against 5 s](https://github.com/hashicorp/consul/blob/005adac4624d934ee46b99aeb7250ad1f1611009/website/content/docs/install/performance.mdx).
// Our leader waits at least a full election timeout.
//
// etcd's linearizable read differs in one detail from the table: a follower can answer it. The follower asks the leader how far the log is
// committed, the leader confirms with a quorum, and the follower waits until it has applied that much.
//
// Here are Consul's three modes, which for simplicity we set per server, not per request. Later you will delete the lines marked `RULE`.

// %%
enum ReadMode { STALE, DEFAULT, CONSISTENT }

// %%
class ReadServer extends Server {
    record Pending(NodeId caller, LinKv.Read read, Set<NodeId> confirmedBy) {}
    final ReadMode mode;
    Map<Integer, Pending> pending = new TreeMap<>();   // reads, by their round
    int round;

    ReadServer(Options options, ReadMode mode) { super(options); this.mode = mode; }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case LinKv.Read r when mode == ReadMode.STALE -> answer(from, r);
            case LinKv.Read r when role() == Role.LEADER -> readAsLeader(from, r);
            case LeaderConfirmed m when m.term() == term() -> confirm(from, m.round());
            default -> super.receive(from, msg);       // a follower forwards reads
        }
    }
    void readAsLeader(NodeId caller, LinKv.Read read) {
        boolean caughtUp = log().termAt(commitIndex()) == term();
        if (!caughtUp) return;                // RULE 1: first commit in my own term
        if (mode == ReadMode.DEFAULT) { answer(caller, read); return; }
        pending.put(++round, new Pending(caller, read, new TreeSet<>()));
        for (NodeId server : group())         // a server in a later term will refuse
            if (!server.equals(id())) send(server, new ConfirmLeader(term(), round));
        confirm(id(), round);
    }
    void confirm(NodeId server, int round) {
        if (!(pending.get(round) instanceof Pending p)) return;
        p.confirmedBy().add(server);
        boolean quorum = p.confirmedBy().size() > group().size() / 2;
        if (!quorum) return;                  // RULE 2: wait for a quorum to confirm
        pending.remove(round);
        answer(p.caller(), p.read());
    }
    void answer(NodeId caller, LinKv.Read read) {
        Object value = stateMachine().get(read.key().toString());
        send(caller, new LinKv.ReadOk(read.msgId(), value));
    }
}

// %% [markdown]
// ### Why a consistent read is never stale
//
// A read reaches the leader of term 5. Take any write that was acknowledged before then. There are three cases.
//
// - **It was committed in term 5.** Then this leader committed it, and applied it before acknowledging it.
// - **It was committed in an earlier term.** Then it is in this leader's log, but a new leader may not yet know that it is committed, and
//   so may not have applied it. Committing an entry commits all entries before it. So the leader answers no reads until it has committed an
//   entry of its own term (rule 1).
// - **It was committed in a later term.** Then a quorum had already left term 5 when the read arrived, and terms never decrease. The leader
//   asks for confirmations only *after* the read arrives, and needs a quorum that is still in term 5 (rule 2). Those two quorums would
//   share a server, so it cannot get one, and does not answer.
//
// So if the read is answered at all, the answer reflects the write. The argument uses no clock. Against the third case, a `default` read
// has only a timeout. (Ours obeys rule 1; Consul applies that rule only to `consistent` reads.) A `stale` read can fail in all three cases.
//
// ### What each mode costs
//
// The leader is in A, where a client keeps writing. You are in E and ask your local server. Later B, C and D crash, and you ask once more.

// %% jupyter={"source_hidden": true}
// Helpers: staleness(run), readFrom(city, mode). Each write stores the next number, which is also its request's number.
long part(Object fields, int i) { return ((List<?>) fields).get(i) instanceof Number n ? n.longValue() : 0; }
List<Operation> answered(Run<?> run, String kind) {  // a late response to an earlier request does not count
    return run.history().operations().stream().filter(o -> o.f().equals(kind) && o.isOk()
            && part(o.input(), 0) == (o.output() instanceof Number n ? n.longValue() : part(o.output(), 0))).toList();
}
double[] staleness(Run<?> run) {                     // for each read: how long before it began was a newer value acknowledged, in ms?
    var writes = answered(run, "write");
    return answered(run, "read").stream().mapToDouble(read -> writes.stream().filter(w -> part(w.input(), 0) > part(read.output(), 1))
            .mapToDouble(w -> Math.max(0, read.calledAt() - w.returnedAt()) / 1e6).max().orElse(0)).toArray();
}
record ReadCost(double time, double staleBy, boolean withoutQuorum) {}
ReadCost readFrom(String cityName, ReadMode mode) {
    int city = List.of(cityNames).indexOf(cityName);
    var run = cities(options -> new ReadServer(options, mode), 0, city).client("writer", c -> {
        makeLeader(c, 0);
        for (int i = 1; i <= 100; i++) ask(c, 0, new LinKv.Write(i, "x", i), seconds(1));
    }).client("you", c -> {
        c.pause(seconds(11));
        for (int i = 1; i <= 25; i++) { ask(c, city, new LinKv.Read(-i, "x"), seconds(1)); c.pause(ms(7)); }
        c.pause(seconds(15));
        ask(c, city, new LinKv.Read(0, "x"), seconds(1));
    }).crash(1, seconds(18)).crash(2, seconds(18)).crash(3, seconds(18)).run(seconds(35));
    var reads = run.history().only(o -> o.f().equals("read")).operations();
    return new ReadCost(millis(reads.getFirst()), Arrays.stream(staleness(run)).max().orElse(Double.NaN), reads.getLast().isOk());
}

// %%
var costs = new TreeMap<ReadMode, ReadCost>();
for (var mode : ReadMode.values()) costs.put(mode, readFrom("E", mode));
System.out.println("mode        a read takes   stale by up to   without a quorum");
costs.forEach((mode, cost) -> System.out.printf("%-10s %10.0f ms %13.0f ms   %s%n",
    mode, cost.time(), cost.staleBy(), cost.withoutQuorum() ? "answer" : "no answer"));

// %% [markdown]
// A `stale` read is local, so it is fast, every added server adds capacity, and it works even without a quorum. But it lags by the time
// that news of a commit takes to arrive. (Consul's documentation gives 50 ms as typical; our leader is 75 ms away.) A `default` read costs
// the 150 ms round trip to the leader, and a `consistent` read adds the leader's 75 ms round trip to a quorum.
//
// ### A leader that has been replaced
//
// So far `default` looks as good as `consistent`, and cheaper. Now we cut the leader off from the other servers, while clients can still
// reach all three. One client writes 1, 2, 3, … to whichever server responds, and each server has a client that reads. Move the slider to
// change the mode.

// %% jupyter={"source_hidden": true}
// Helpers: withClients(servers), cutOffLeader(cluster, at), readChart(run, mode)
Cluster<Node<?>> withClients(Cluster<? extends Server> servers) {
    int size = sizeOf(servers);
    var all = servers.withoutFields().client("writer", c -> {
        c.pause(ms(400));
        for (int i = 1, s = 0; true; i++) if (ask(c, s, new LinKv.Write(i, "x", i), ms(60)) == null) s = (s + 1) % size;
    });
    for (int s : IntStream.range(0, size).toArray()) all = all.client("reader" + s, c -> {
        c.pause(ms(500));
        for (int i = 1; true; i++) { ask(c, s, new LinKv.Read(-size * i - s, "x"), ms(40)); c.pause(ms(5)); }
    });
    return all;
}
Cluster<Node<?>> cutOffLeader(Cluster<Node<?>> cluster, Duration at) {
    return cluster.fault(at, nodes -> {
        var leads = IntStream.range(0, nodes.size()).boxed().filter(i -> nodes.get(i) instanceof Server)
                .collect(Collectors.partitioningBy(i -> ((Server) nodes.get(i)).role() == Role.LEADER));
        return leads.containsValue(List.of()) ? null : new Fault.Cut(at, seconds(999), leads.get(true), leads.get(false), false);
    });
}
long staleReads(Run<?> run) { return Arrays.stream(staleness(run)).filter(age -> age > 0).count(); }
Chart readChart(Run<?> run, ReadMode mode) {
    List<Operation> reads = answered(run, "read"), writes = answered(run, "write");
    double[] ages = staleness(run);
    var chart = chart("%s mode: %d of %d answered reads are stale".formatted(mode, staleReads(run), reads.size()))
            .x("time (ms)").xFrom(400).y("value");
    if (!writes.isEmpty()) chart.steps("latest acknowledged write", writes.stream().mapToDouble(w -> w.returnedAt() / 1e6).toArray(),
            writes.stream().mapToDouble(w -> part(w.input(), 0)).toArray());
    for (boolean stale : List.of(true, false)) {
        var some = IntStream.range(0, ages.length).filter(i -> ages[i] > 0 == stale).mapToObj(reads::get).toList();
        if (!some.isEmpty()) chart.points(stale ? "stale read" : "fresh read", some.stream().mapToDouble(r -> r.calledAt() / 1e6).toArray(),
                some.stream().mapToDouble(r -> part(r.output(), 1)).toArray());
    }
    for (Event e : run.events()) if (e.kind() == Kind.CUT) chart.mark(e.time() / 1e6, "the leader is cut off");
    return chart;
}

// %%
Cluster<Node<?>> failover(ReadMode mode) {
    var servers = cluster(3, () -> new ReadServer(usual, mode));
    return cutOffLeader(withClients(servers), ms(600)).until(ms(1200));
}
knob("read mode", List.of(ReadMode.values()), mode ->
        readChart(failover(mode).seed(4).run(), mode)).at(ReadMode.DEFAULT)

// %% [markdown]
// The line is the latest acknowledged write, and each point is a read, drawn at the time when it began. Points below the line are stale; a
// point above it saw a write whose response had not arrived. After the cut, the line is flat until a new leader is elected. Then it rises,
// but the old leader still answers with its last value until its lease runs out and it steps down. It cannot commit, so only reads are
// affected. With Consul's margin, the old leader is normally gone before the election begins, so such reads are rare, but still possible.
// In `stale` mode, the isolated server never stops answering. (The line jumps because the writer skips a number whenever a write times
// out.)
//
// One run proves little, so let's try ten seeds.

// %%
long runsWithStaleRead(ReadMode mode) {
    return failover(mode).seeds(1, 10).count("stale", r -> staleReads(r) > 0).hits();
}
var staleRuns = new TreeMap<ReadMode, Long>();
for (var mode : ReadMode.values()) staleRuns.put(mode, runsWithStaleRead(mode));
"runs with a stale read: " + staleRuns

// %% [markdown]
// **Now you.** Delete one `RULE` line, run the `ReadServer` cell and this one again, and watch the count for `CONSISTENT`. One deletion
// seems harmless. Is that rule unnecessary?
//
// <details><summary>Answer</summary>
//
// Without rule 2, `consistent` becomes `default`. Without rule 1, these ten seeds show nothing, but try 100: seed 80 fails. It takes a rare
// race, in which a new leader's confirmations overtake the replies to its first entry, so that it answers before applying its predecessor's
// last write.
// </details>
//
// Choose by what a stale answer would cost. *Who holds the lock?* needs `consistent`. For *where does this service run?*, an outdated
// address usually means one failed connection, which is better than no address at all. That is why Consul's DNS interface uses `stale`
// reads by default.
//
// ### The same experiment with etcd
//
// If etcd is installed, this cell starts three members on your machine and isolates the leader. Otherwise, read the recorded sample.

// %% tags=["live"] sample="47-reads"
var store = Etcd.of(3);
var members = Wild.start(store);
String old = store.leader(), other = old.equals("n1") ? "n2" : "n1";
System.out.println("write x = 1:                   " + store.put(old, "x", "1"));
members.cut(old).run(seconds(4));
System.out.println("write x = 2, majority's side:  " + store.put(other, "x", "2"));
System.out.println("linearizable, majority's side: " + store.get(other, "x"));
System.out.println("linearizable, old leader:      " + store.get(old, "x"));
System.out.println("serializable, old leader:      " + store.getSerializable(old, "x"));
members.stop();

// %% [markdown]
// ## 5 · Keeping a leader
//
// Every election stops the service for a moment, so we want none that is not needed.
//
// ### A loose cable
//
// There are five servers, and a client that writes all the time. One follower, n0, has a loose cable, which fails for 600 ms of every
// second, nine times in all. The other four servers do not need n0 for a quorum.

// %%
var bother = "How often must the other servers elect a new leader "
        + "during these 9 seconds?";
predict(bother, "", "never: n0 is not needed", "once",
        "about once each time n0 comes back")

// %% jupyter={"source_hidden": true}
// Helpers: withWriter(servers), reelections(run), longestGap(run), termChart(runs), howOften(run)
Cluster<Node<?>> withWriter(Cluster<Server> servers) {
    int size = sizeOf(servers);
    return servers.withoutFields().client("client", c -> {
        c.pause(ms(900));
        var store = new RaftClient(c, size);
        for (int i = 1; true; i++) { store.put("x", i); c.pause(ms(10)); }
    }).probe("term", ms(100), nodes -> nodes.stream().mapToInt(n -> n instanceof Server s ? s.term() : 0).max().orElse(0));
}
List<String> winners(Run<?> run) {
    return run.logBook().lines().stream().filter(line -> line.text().startsWith("leader of term")).map(line -> line.node()).toList();
}
int reelections(Run<?> run) { return Math.max(0, winners(run).size() - 1); }
double longestGap(Run<?> run) {                      // between two acknowledged writes, in ms
    long[] times = run.history().operations().stream().filter(Operation::isOk).mapToLong(Operation::returnedAt).toArray();
    return IntStream.range(1, times.length).mapToDouble(i -> (times[i] - times[i - 1]) / 1e6).max().orElse(Double.NaN);
}
Chart termChart(Map<String, Run<?>> runs) {
    var chart = chart("The highest term while one server's cable is loose").x("time (s)").y("term");
    runs.forEach((name, run) -> chart.line(name, Arrays.stream(run.series("term").times()).mapToDouble(t -> t / 1e9).toArray(),
            run.series("term").values())
            .number(name, "%d re-elections, longest wait %.0f ms".formatted(reelections(run), longestGap(run))));
    return chart;
}
String howOften(Run<?> run) {
    return reelections(run) == 0 ? "never: n0 is not needed" : reelections(run) == 1 ? "once" : "about once each time n0 comes back";
}

// %%
Run<?> looseCable(Options options) {
    var servers = cluster(5, () -> new Server(options)).seed(1);
    for (int s = 1; s <= 9; s++)
        servers = servers.partition(seconds(s), seconds(s).plusMillis(600), 0);
    return withWriter(servers).run(seconds(10));
}
var cable = new LinkedHashMap<String, Run<?>>();
cable.put("plain Raft", looseCable(Options.PAPER));
cable.put("pre-vote", looseCable(Options.PAPER.withPreVote(true)));
termChart(cable)

// %%
reveal(bother, howOften(cable.get("plain Raft")))

// %% [markdown]
// While it is isolated, n0 times out again and again, and raises its term each time. When it returns, that higher term forces a healthy
// leader to step down. n0 never wins, because its log is behind, but the client waits through every election. n0 is a **disruptive
// server**.
//
// The cure is the **pre-vote**: before raising its term, a server asks whether it *would* win, and goes ahead only if a quorum says yes.
// While n0 is isolated it gets no answers, and once it is back, servers that still hear a leader say no. So its term never rises.
//
// Here is real etcd without pre-votes. Its term is 2 at first. No client writes, so the returning member's log is not behind, and it may
// even win. *Try it* with `Etcd.of(3).withPreVote()`.

// %% tags=["live"] sample="47-cable"
var trio = Etcd.of(3);
var real = Wild.start(trio);
String follower = trio.leader().equals("n3") ? "n2" : "n3";
real.cut(follower).run(ms(2200)).heal().run(seconds(3))

// %% [markdown]
// ### A leader that is almost cut off
//
// Pre-votes create a problem of their own. Suppose that one of five servers is down, and the leader can reach just one of the other three:
//
// ```text
//                       ┌──── B
// LEADER ────── A ──────┤     │           D (down)
//                       └──── C
// ```
//
// The leader and A are only two, so they cannot commit. A, B and C are a quorum, and could elect a new leader. But A still gets heartbeats,
// so it refuses the pre-votes of B and C, and the cluster is stuck. **Check quorum** makes this leader step down, which frees A.

// %% jupyter={"source_hidden": true}
// Helper: almostCutOff(options) builds that network after 1 s, and reports on the next 3 s
String almostCutOff(Options options) {
    var calm = cluster(5, () -> new Server(options)).seed(1).withoutFields();
    var nodes = calm.run(seconds(1)).nodes();
    int leader = IntStream.range(0, 5).filter(i -> nodes.get(i).role() == Role.LEADER).findFirst().orElse(0);
    var run = calm.fault(new Fault.Cut(seconds(1), seconds(9), List.of(leader), List.of((leader + 2) % 5, (leader + 3) % 5), false))
            .crash((leader + 4) % 5, seconds(1)).run(seconds(4));
    return run.logBook().lines().stream().filter(line -> line.text().startsWith("leader of term") && line.time() > 1e9).findFirst()
            .map(line -> "a new leader after %.0f ms".formatted(line.time() / 1e6 - 1000)).orElse("no new leader within 3 s");
}

// %%
var asksFirst = Options.PAPER.withPreVote(true).withNoOp(true);
"pre-vote alone:    " + almostCutOff(asksFirst)
    + "\nwith check quorum: " + almostCutOff(asksFirst.withCheckQuorum(true))

// %% [markdown]
// So etcd uses both mechanisms, though pre-votes have been on by default only since version 3.5. (Its check quorum also makes a server that
// still hears its leader ignore requests for votes.)
//
// That leaves the election timeout. A long one means a longer outage after a crash. With a short one, a slow link, a slow disk or a brief
// pause can delay the heartbeats enough to depose a healthy leader. By default, etcd's followers wait 1 to 2 s, where ours wait 150 to 300
// ms.

// %% [markdown]
// ## 6 · Your turn: place the servers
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
// ## Going further

// %% [markdown]
// ### When the leader really dies
//
// First our servers with etcd's timeouts, then etcd itself:

// %%
var patient = usual.withElectionTimeout(ms(1000), ms(2000)).withHeartbeat(ms(100));
var crashed = cluster(3, () -> new Server(patient)).seed(1)
        .crash(s -> s.role() == Role.LEADER, seconds(4)).run(seconds(8));
crashed.timeline("role", "currentTerm").title("Each server's role and term")

// %% tags=["live"] sample="47-failover"
var etcd = Etcd.of(3);
var killed = Wild.start(etcd);
killed.kill(etcd.leader()).run(seconds(3)).stop();
killed

// %% [markdown]
// Our cluster is without a leader for between one and two seconds, nearly all of it spent waiting for a timeout, and no human is involved.

// %% [markdown]
// ### 7 · Testing a third-party Raft library
//
// MicroRaft is a Raft library for Java. The program that embeds it supplies the clock, timers, network, disk and random numbers, so it can
// run in our simulator, as a node like the one that you write in lab 46.
//
// One of that lab's scenarios goes like this. The leader is isolated until another server has been elected. The old leader's cable is then
// repaired, and 20 ms later the *new* leader's cable breaks, for good. Two of the three servers can still reach each other, so one of them
// should soon become the leader. First we try our own server, with pre-votes:

// %% jupyter={"source_hidden": true}
// Helpers: isolateInTurn(server, the term that a server leads or else 0), noNewLeader(run)
<N extends Node<?>> Cluster<N> isolateInTurn(Supplier<N> server, ToIntFunction<N> leads) {
    Function<List<? extends N>, List<Integer>> leader =
            all -> List.of(IntStream.range(0, 3).boxed().max(Comparator.comparing(i -> leads.applyAsInt(all.get(i)))).get());
    return cluster(3, server).until(seconds(5))
            .fault(ms(600), all -> new Fault.Partition(ms(600), ms(1200), leader.apply(all)))
            .fault(ms(1220), all -> new Fault.Partition(ms(1220), seconds(99), leader.apply(all)));
}
boolean noNewLeader(Run<?> run) {
    return run.logBook().lines().stream().noneMatch(line -> line.text().startsWith("lead") && line.time() > ms(1220).toNanos());
}

// %%
var turns = isolateInTurn(() -> new Server(asksFirst),
                s -> s.role() == Role.LEADER ? s.term() : 0).withoutFields()
        .seeds(1, 20).count("runs with no new leader", run -> noNewLeader(run));
turns

// %% [markdown]
// Now we try MicroRaft 0.7, which the cell downloads if necessary (220 KB). Guess first: will it always elect a leader?

// %% tags=["live"] sample="47-microraft"
MicroRaft.tried(() -> {
    var micro = isolateInTurn(MicroRaft::new, s -> s.leads() ? s.term() : 0);
    System.out.println(micro.seeds(1, 10).count("no new leader", r -> noNewLeader(r)));
    return micro.seed(3).run().story().between(ms(900), ms(2000))
            .title("MicroRaft, before and after the second partition");
})

// %% [markdown]
// Some seeds, including seed 3, leave the cluster without a leader. (MicroRaft counts heartbeats in whole seconds, so we run its clock five
// times as fast, which affects how many seeds fail.) With seed 3, this happens:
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
// ignored every message from an older term, including replies to its pre-vote requests, [and no server could
// win](https://github.com/etcd-io/etcd/issues/8243).
//
// Both bugs slipped past people who know Raft very well. To find such a bug, you need many seeds, faults at bad moments, and a test that
// asks not only *is anything wrong?* but also *does anything happen?* `grade("46-raft-log", MicroRaft.class)` runs all the checks for part
// B of lab 46 on MicroRaft. [Lesson 47b](47b-a-real-bug.ipynb) follows three other real bugs from a failing run to their fixes.

// %% [markdown]
// ### Appendix · Running such a store, and building on it
//
// **Throughput.** One write at a time, at 10 ms per disk sync, would allow only 100 writes per second. So the leader puts many writes into
// one message and one sync (**batching**), and sends the next batch before the last is acknowledged (**pipelining**). Each write still
// waits for a quorum, and the leader's disk and outgoing bandwidth remain the bottleneck.
//
// **Restarts.** etcd keeps its database in a file; after a restart it opens that file and applies the rest of its log. Consul keeps its
// database in memory, so it first loads a *snapshot*, a saved copy of the state.
//
// **Monitoring.** Because Raft hides failures, you have to look for them. Monitor how many servers are healthy, whether a follower lags,
// whether there is a leader, how often the leader changes, whether the committed index advances, and how long disk syncs take. Three
// healthy servers of five still answer every request, and are one crash away from an outage.
//
// **Disasters.** If a quorum is lost for good, an operator can force the survivors to form a new cluster. That may lose acknowledged
// writes, since the last ones may have reached only the lost servers. So replace failed servers early. And keep backups: Raft faithfully
// replicates a bug or a mistaken delete.
//
// **Quorum leases** are a fourth way to read. For a limited time, writes to some keys must be confirmed by all of a chosen set of replicas,
// so each of those can answer linearizable reads locally. The price is that if one fails, those writes wait until its lease expires.
//
// Applications build on three operations:
//
// - **Locks and leader election.** A *compare-and-set* writes a key only if the key still has an expected value. If both file servers send
//   "make me active if no server is", the log orders the two requests, and only the first succeeds. The files need not pass through Raft.
//   But the lock only settles who is active: the pair must still copy each file before acknowledging it.
// - **Leases.** An owner that crashes would keep its lock forever. So etcd ties the lock to a *lease*, which expires unless the owner
//   renews it. Consul ties it to a *session*, which by default ends when gossip declares the owner's machine dead, and can also be given a
//   time limit. A paused owner may not notice that it has lost the lock, so the protected resource must reject former owners, as in
//   lesson 49. Work queues use leases too: a task is lent to a worker, and is handed out again if the worker dies.
// - **Watches.** etcd numbers every change with an increasing *revision*. A client that *watches* keys receives their changes in that
//   order. After a disconnection it can resume from the last revision it saw, unless that history has been discarded. But events can be
//   arbitrarily late: a watch is not a linearizable read.

// %% [markdown]
// ### The reading
//
// L. Nolan, *Managing Critical State: Distributed Consensus for Reliability*, chapter 23 of *Site Reliability Engineering*, O'Reilly 2016:
// [online](https://sre.google/sre-book/managing-critical-state/).
// After reading the chapter, spend ten minutes each on
// [how Consul uses Raft](https://developer.hashicorp.com/consul/docs/architecture/consensus) and
// [what etcd guarantees](https://etcd.io/docs/v3.5/learning/api_guarantees/).
//
// [Lesson 45b](45b-raft-as-a-service.ipynb) covers snapshots and changing the set of servers.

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
// With consensus, the service needs only a majority of its servers to be up and connected: any two of five may fail. No human
// has to decide which copy is the right one, so an outage ends after an election, usually within seconds, rather than when someone wakes
// up. And acknowledged writes survive, because every later majority includes a server that has them. By contrast, our pair of file servers
// lost three acknowledged files to one broken cable. The price is that a minority gives no answer, and that each write waits for a round
// trip to a majority.
//
// **Score yourself**, one point for each of these:
//
// 1. The service needs only a majority of its servers to be up and connected.
// 2. The change of leader needs no human, and is safe even if the old leader is alive.
// 3. Acknowledged writes are not lost.
// 4. Consensus has costs (name one): there are no answers without a majority, and each write has to wait for a majority to confirm it.
// </details>

// %% [markdown]
// ### Seven questions
//
// 1. Would the pair of servers in section 1 be safe if the second server waited 10 s instead of 100 ms?
// 2. Suppose that the loose cable of section 5 is the leader's. Do pre-votes still help?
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
//    the second reply now takes 200 ms. · 7. n1 lacks an entry that n2 has, so n2 must not vote for it, and n0 is out of reach.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | split brain | two servers, or two parts of a system, each act as if they alone were in charge |
// | check quorum | a leader that has not heard from a majority for a while steps down, and a server that hears from a leader votes for no other |
// | linearizable read | a read that seems to take effect at one moment between its request and its reply |
// | failure domain | the parts of a system that a single fault can take out together, such as a rack or a data centre |
//
// ### Further
//
// - Take a shift in [the incident room](../7-incident-room/80-missing-orders.ipynb). This lesson will help you with one of its outages.
// - Open-ended exercise: there are three servers, and the link between just two of them breaks. Which server ends up as the leader, with
//   and without pre-votes? Break the link with `new Fault.Cut(ms(600), seconds(9), List.of(0), List.of(1), false)`.
// - Open-ended exercise: start `Etcd.of(5)` and kill two servers, then a third. Which reads are still answered?
// - K. Kingsbury tests databases like this for a living: [Jepsen's report on etcd 3.4.3](https://jepsen.io/analyses/etcd-3.4.3), 2020.

// %% tags=["check"]
{   // Sections 1 to 3.
    assert lostFiles(pair).equals(List.of("b4", "b5", "b6")) : lostFiles(pair);
    assert ((FileServer) pair.node(1)).files.equals(((FileServer) pair.node(0)).files) : "one version wins";
    assert pair.spans("role").stream().filter(s -> s.is(FileServer.Role.ACTIVE)).count() == 2 : "split brain";
    assert keepsFile(oneFile) && !keepsFile(oneFile.crashing("n0", ms(35), null)) && keepsFile(oneFile.crashing("n0", ms(45), null)) : "a1";
    assert consul.sent("Write") == 2 && consul.sent("WriteOk") == 2 : "forwarded once";
    assert consul.nodes().stream().filter(n -> n instanceof Server s && "10.0.0.7".equals(s.stateMachine().get("web"))).count() == 3
            : "web";
    for (int size : List.of(3, 4, 5)) for (int down : List.of((size - 1) / 2, (size + 1) / 2)) {
        var some = cluster(size, () -> new Server(usual)).withoutFields().client("client", c -> new RaftClient(c, size).put("x", 1));
        for (int i = 0; i < down; i++) some = some.crash(i, ms(0));
        assert some.run(seconds(2)).sent("ClientReply") > 0 == 2 * down < size : down + " of " + size;
    }
    assert waits[0][0] == 75 && waits[1][1] == 60 && waits[0][4] == 225 : Arrays.deepToString(waits);
    assert millis(cities(Server::new, 0).client("client", c -> {
        makeLeader(c, 0);
        c.pause(seconds(2));
        ask(c, 0, new LinKv.Write(1, "x", 1), seconds(1));
    }).crash(2, seconds(11)).run(seconds(14)).history().operations().getLast()) == 100 : "without C";
    assert IntStream.range(0, 5).allMatch(c -> Stream.of(waits).allMatch(row -> waits[c][c] <= row[c])) : "a local leader is best";
    assert IntStream.range(0, 5).allMatch(c -> c == 1 || waits[1][0] + waits[1][4] < waits[c][0] + waits[c][4]) : "B is best";
}

// %% tags=["check"]
{   // Sections 4, 5 and 7.
    assert costs.get(ReadMode.DEFAULT).equals(new ReadCost(150, 0, false)) : costs;
    assert costs.get(ReadMode.CONSISTENT).equals(new ReadCost(225, 0, false)) : costs;
    var local = costs.get(ReadMode.STALE);
    assert local.time() == 0 && local.staleBy() > 65 && local.staleBy() <= 75 && local.withoutQuorum() : local;
    assert staleRuns.get(ReadMode.STALE) == 10 && staleRuns.get(ReadMode.DEFAULT) > 0 && staleRuns.get(ReadMode.CONSISTENT) == 0
            : staleRuns;
    assert staleReads(failover(ReadMode.DEFAULT).seed(4).run()) > 0 : "seed 4";
    assert answered(failover(ReadMode.CONSISTENT).seed(4).run(), "read").stream().anyMatch(r -> r.calledAt() > 1e9) : "reads resume";
    assert staleReads(failover(ReadMode.CONSISTENT).seed(80).run()) == 0 : "seed 80";
    Run<?> plain = cable.get("plain Raft"), polite = cable.get("pre-vote");
    assert !winners(plain).contains("n0") && reelections(plain) >= 9 && reelections(polite) == 0 : winners(plain);
    assert longestGap(plain) > 250 && longestGap(polite) < 60 : longestGap(polite);
    assert Arrays.stream(polite.series("term").values()).max().getAsDouble() == 1 : "the term never rises";
    assert almostCutOff(asksFirst).startsWith("no new") && almostCutOff(asksFirst.withCheckQuorum(true)).startsWith("a new") : "stuck";
    long elected = crashed.spans("role", "currentTerm").stream().filter(s -> s.is(Role.LEADER)).toList().getLast().from().toMillis();
    assert reelections(crashed) == 1 && elected > 5000 && elected < 6000 : elected;
    assert turns.hits() == 0 : turns;
}

// %% tags=["check"]
class AsksOnce extends Server {                      // stops asking for pre-votes once it has seen a second term
    AsksOnce(Options options) { super(options); }
    @Override protected void receive(NodeId from, Msg msg) { if (!(msg instanceof Election && term() >= 2)) super.receive(from, msg); }
}
{
    var options = asksFirst;
    var stuck = isolateInTurn(() -> new AsksOnce(options), s -> s.role() == Role.LEADER ? s.term() : 0).withoutFields();
    assert IntStream.rangeClosed(1, 5).anyMatch(seed -> noNewLeader(stuck.seed(seed).run())) : "a stuck cluster is noticed";
}

// %% tags=["check"] without="RULE 1"
assert runsWithStaleRead(ReadMode.CONSISTENT) == 0 && staleReads(failover(ReadMode.CONSISTENT).seed(80).run()) > 0;

// %% tags=["check"] without="RULE 2"
assert runsWithStaleRead(ReadMode.CONSISTENT) > 0;
