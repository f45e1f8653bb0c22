// %% [markdown] tags=["edition:5"]
// # 59b · Chain replication
//
// Raft needs five servers to survive two crashes, and its leader handles every request. Put three servers in a line instead, and they
// survive two crashes, share the leader's work and never vote. The price is a separate service that must know which servers have crashed.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 30–60 min · the paper 60 min |
// | **Needs** | [50 · consistency models](50-consistency-models.ipynb): linearizability · [26 · replication and failover](../2-filesystems/26-replication-and-failover.ipynb): primary and backups |
// | **Goals** | explain why a chain is linearizable; repair it after any crash; say what a false suspicion breaks |
// | **Assumptions** | network: delivers every message, in order · processes: fail-stop, and the master never fails · timing: none, until section 4 |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.ChainFigures.*;
import distsys.algo.chain.ChainServer;
import distsys.algo.chain.ChainServer.*;
import distsys.judge.check.txn.Model;

lesson("59b-chain-replication")

// %% [markdown]
// ## 1 · The newest copy gives the wrong answer
//
// Three servers, n0, n1 and n2, each keep a copy of `x`. Ann sends a write to n0, which passes it to n1, which passes it to n2. So n0 is
// always the most up to date, and n2 the least. Where should we read? Bob asks n0, and a little later Cat asks n2. Nothing fails.

// %%
History race(Supplier<ChainServer> server, int bobAsks) {
    return calls(cluster(3, server).fifo().latency(constant(ms(2)))
            .distance(ms(20), 1)                       // the links of n1 are slow
            .client("Ann", writes(0, 0, "x", 1))       // when (ms), to which server
            .client("Bob", reads(5, bobAsks, "x"))
            .client("Cat", reads(20, 2, "x")).run().orThrow());
}
timeline(race(Relay::new, 0), Model.LINEARIZABLE)      // a Relay answers any read

// %% [markdown]
// Each bar lasts from a request to its reply. Bob sees 1, and *afterwards* Cat finds nothing. No single copy could behave like that, so the
// store is not linearizable. Sending all reads to n0 is no cure: if n0 crashes before it passes the write on, Bob has seen a value that no
// longer exists. Change the `0` in the last line to `2`. The right server to ask is the one that **hears of every write last**.
//
// ## 2 · How it works
//
// The servers that hold an object form a **chain**. The first is the **head** and the last is the **tail**; each server has a *predecessor*
// and a *successor*, except at the ends. Neighbours are connected by reliable FIFO links, which lose nothing and keep messages in order.
// The paper calls writes *updates* and reads *queries*.

// %% jupyter={"source_hidden": true}
// Drawing: a write and a read
writeAndRead()

// %% [markdown]
// 1. The head gives a write the next **sequence number** and computes the new value. Only the result travels on, so the computation
//    happens once, and may even be non-deterministic.
// 2. Each server applies the update and forwards it. It also keeps it in its **sent list**: the updates that the tail may not have yet.
// 3. The tail applies the update and replies to the client. The write is now *committed*.
// 4. The tail sends an acknowledgement, `Ack`, back along the chain. Each server removes the update from its sent list. No client waits
//    for this step; it only keeps the lists short.
// 5. A read goes to the tail, which answers without consulting any other server.
//
// A separate service, the **master**, detects crashes, removes crashed servers from the chain, and tells servers and clients the new order.
// The paper's master is replicated with Paxos; a [coordination service](../4-consensus/49-coordination-services.ipynb) can do the job.
// So consensus has not vanished, but it is needed only when the chain changes, not for every write.
//
// ### The protocol in Java
//
// `ChainServer` supplies the messages, the list `chain`, and methods such as `successor()` that consult it. Like the paper, we keep each
// server's whole **history**, the list of updates that it has applied, to simplify the argument. A real server keeps only current values.

// %%
class Server extends ChainServer {
    List<Update> history = new ArrayList<>();   // applied here, in order
    List<Update> sent = new ArrayList<>();      // forwarded, not yet acknowledged

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Write(int request, String key, int value) ->
                    apply(new Update(history.size() + 1, from, request, key, value));
            case Update update -> apply(update);
            case Ack(int seq) -> acknowledge(seq);
            case Read read -> {
                if (!isTail()) return;          // RULE 1: only the tail serves reads
                answer(from, read);
            }
            case NewChain news -> chain = news.servers();   // no repair yet
            default -> {}
        }
    }
    void apply(Update update) {
        history.add(update);
        if (!isTail()) {
            sent.add(update);
            send(successor(), update);
            return;                             // RULE 2: only the tail commits
        }
        send(update.client(), new Reply(update.request(), update.value()));
        acknowledge(update.seq());
    }
    void acknowledge(int seq) {
        sent.removeIf(u -> u.seq() <= seq);     // RULE 3: forget what the tail has
        if (!isHead()) send(predecessor(), new Ack(seq));
    }
    void answer(NodeId client, Read read) {
        int value = history.reversed().stream().filter(u -> u.key().equals(read.key()))
                .findFirst().map(Update::value).orElse(0);
        send(client, new Reply(read.request(), value));
    }
}

// %%
Run<?> twoWrites() {
    return cluster(3, Server::new).fifo().latency(constant(ms(10)))
            .client("Ann", writes(0, 0, "x", 1))
            .client("Bob", writes(5, 0, "y", 2)).run();
}
chainView(twoWrites()).title("Two writes travel down the chain")

// %% [markdown]
// Press **Play** and watch the histories. The head does not wait for one write to commit before it starts the next: the chain is a
// *pipeline*. *Try it:* delete rule 2, so that the head replies immediately, and run the cell of section 1 with `race(Server::new, 2)`.
// Without rule 1, `race(Server::new, 0)` fails as before, and without rule 3 the sent lists only grow.
//
// ### Why it is linearizable
//
// Here are the three histories during that run.

// %%
histories(twoWrites()).at(ms(22)).title("No server is ahead of its predecessor")

// %% [markdown]
// Stop the animation anywhere. A server gets updates only from its predecessor, in order and without loss. That gives us two invariants:
//
// > **Update propagation invariant.** Each server's history is a prefix of its predecessor's.
// >
// > **In-process requests invariant.** Each server's history is that of any later server, merged with its own sent list.
//
// By the first, whatever the tail has, *every* server has. By the second, whatever a later server lacks is still in the sent list.
//
// Now define the state of the object as the tail's history, and call a request *pending* if it has reached the chain but the tail has not
// processed it. The tail handles all reads and writes one at a time, each between its request and its reply. That moment is the
// linearization point: to clients, the chain looks like a single server.
//
// ## 3 · When a server crashes
//
// The protocol assumes [fail-stop](../1-the-problem/14-failure-modes.ipynb) servers: a faulty server halts, and the master can tell
// that it has. Because every server has every committed write, a chain of *t* servers survives *t* − 1 crashes. Unlike in
// [Raft](../4-consensus/45-raft-log.ipynb), there is no election and no comparing of logs: a server's position says how up to date it is.
//
// **The head crashes.** Its successor becomes the head. Updates that only the old head had are gone, but they were pending, so no client
// has seen them. Their clients time out and retry. A lost reply looks just the same to a client, though, so the write may already have
// taken effect. Servers must then [recognize the retry](../1-the-problem/13-rpc-and-threads.ipynb) by its request id; ours do not.
//
// **The tail crashes.** Its predecessor becomes the tail. It has everything that the old tail had, and perhaps more. Those extra
// updates are thereby committed. It must not undo anything in its sent list, which the old tail may already have shown to a client.
//
// **A middle server crashes.** Can the master simply join its neighbours? Here n1 crashes while Ann's update is on its way to it.

// %%
boolean isPrefix(Run<?> run) {                  // the update propagation invariant
    if (!(run.node(0) instanceof Server head && run.node(2) instanceof Server tail))
        return true;
    return Collections.indexOfSubList(head.history, tail.history) == 0;
}
int crashAt = 15;                               // ms; try 25
var spliced = cluster(3, Server::new).fifo().latency(constant(ms(10)))
        .client("Ann", writes(0, 0, "x", 1))
        .client("Bob", writes(50, 0, "y", 2))
        .client("master", removes(crashAt + 10, 1)).crash(1, ms(crashAt)).run();
spliced.touch().hide("Wake").title("Which updates reach n2?")
        .saying(text -> inWords(text))
        .check("n2's history is a prefix of n0's", run -> isPrefix(run))

// %% jupyter={"source_hidden": true}
// Drawing: the histories at the end of that run
finalHistories(spliced, isPrefix(spliced))

// %% [markdown]
// Update 1 is lost with n1, and update 2 goes straight to n2. The tail's history now has a gap, so it is no prefix of the head's. Should
// the tail crash next month, Ann's write will appear from nowhere. This is what the sent list is for: **a server must give a new successor
// the updates that it may have missed, before any new ones.** The paper takes four messages:

// %% jupyter={"source_hidden": true}
// Drawing: the removal of a middle server (figure 3 of the paper)
fillingTheGap()

// %% [markdown]
// The exercise uses a simpler repair, in which the master only announces the new chain. The predecessor resends its *whole* sent list,
// and the successor ignores the updates that it already has. The successor also repeats its last acknowledgement, in case that was lost.
// Here is a recording of our solution. This time, two messages are lost with n1: ack 1 and update 2.

// %% tags=["recorded"]
// Recorded: our solution repairs the chain
var repaired = cluster(3, MyServer::new).fifo().latency(constant(ms(10)))
        .client("Ann", writes(0, 0, "x", 1)).client("Bob", writes(25, 0, "y", 2))
        .client("master", removes(50, 1)).crash(1, ms(33)).run();
assert repaired.sent("Reply") == 2 && repaired.sent("Update") == 5
        && repaired.node(0) instanceof MyServer first && first.sent.isEmpty();
repaired.spaceTime().without(e -> e.type().equals("Wake")).saying(text -> inWords(text))
        .mark(e -> e.kind() == Kind.DELIVER && e.time() == ms(70).toNanos()
                && inWords(e.payload()).equals("update 1"), "ignores update 1")
        .title("n0 resends both updates, and n2 applies only the one that it lacks")

// %% [markdown]
// n0 cannot tell how far its updates got, so it sends both again. n2 ignores update 1, applies update 2 and replies to Bob. Its
// acknowledgements empty n0's sent list. Had the tail crashed instead, replies might have been lost, so a new tail replies to every write
// in its sent list.
//
// A repair takes two to four message delays. Detecting the crash takes far longer, and until then no new write can commit, because a
// write needs every server. Reads stop only if it is the tail that has crashed.
//
// ### Extending the chain
//
// Each crash shortens the chain, so the master adds servers. The easiest place is the end, because a tail's sent list is empty and an empty
// history is a prefix of any other.
//
// 1. The tail copies its state to the newcomer, which may take hours. It keeps serving, and adds each new update to its sent list.
// 2. When the copy is complete, the old tail stops acting as the tail and sends that list.
// 3. With those updates, the newcomer has all that any client has seen. Only now may it answer reads. The master and the clients are told.
//
// ## 4 · What if the tail is not dead?
//
// Real networks offer no fail-stop. A real master hears only silence, and guesses. Ours removes a server that has not pinged it for 100 ms.
// We also give the servers a *lease* ([lesson 20](../2-filesystems/20-google-file-system.ipynb)), which the paper does not have: they serve
// reads only for a limited time after sending a ping that the master has answered.

// %%
class Master extends Node<Object> {
    record Ping(Duration sentAt) {}
    record Pong(Duration sentAt) {}
    record Silent(NodeId server) {}
    List<NodeId> chain = members().subList(0, 3);

    @Override protected void start() {          // a server's first ping may never come
        chain.forEach(server -> after(ms(100), new Silent(server)));
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Ping ping && chain.contains(from)) {
            after(ms(100), new Silent(from));   // restarts this server's timeout
            send(from, new Pong(ping.sentAt()));
        }
        if (msg instanceof Silent(NodeId server) && chain.size() > 1) {
            chain = chain.stream().filter(s -> !s.equals(server)).toList();
            chain.forEach(s -> send(s, new NewChain(chain)));
        }
    }
}
class Leased extends Server {
    record Tick() {}
    Duration lease, validUntil = ms(0);

    Leased(Duration lease) { this.lease = lease; }

    @Override protected void start() {
        send(members().get(3), new Master.Ping(now()));
        after(ms(30), new Tick());
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Tick) start();
        if (msg instanceof Master.Pong pong) validUntil = pong.sentAt().plus(lease);
        boolean lapsed = now().compareTo(validUntil) >= 0;
        if (msg instanceof Read && lapsed) return;   // RULE 4: no lease, no reads
        super.receive(from, msg);
    }
}

// %% [markdown]
// A partition cuts off the tail, together with Bob. The picture omits the pings. We begin with a lease so long that it has no effect.

// %%
Run<?> cutOff(int lease) {                      // ms
    return cluster(3, () -> new Leased(ms(lease))).with(1, Master::new)
            .names("n0", "n1", "n2", "master").fifo().latency(constant(ms(5)))
            .client("Bob", reads(190, 2, "x"))
            .client("Ann", writes(160, 0, "x", 1))
            .partition(ms(50), ms(400), 2, 4)   // n2 and Bob
            .run(ms(220));
}
cutOff(1000).spaceTime().between(ms(125), ms(210))
        .without(e -> e.type().matches("Ping|Pong|Tick|Silent|Wake"))
        .saying(text -> inWords(text)).title("What does Bob read from n2?")

// %% [markdown]
// The master makes n1 the tail, and n1 commits Ann's write. But n2 still believes that it is the tail, and gives Bob the old value *after*
// Ann has had her reply. There are two tails, so the argument of section 2 collapses. How short must the lease be?

// %%
knob("lease (ms)", List.of(1000, 200, 150, 80),
        lease -> timeline(calls(cutOff(lease)), Model.LINEARIZABLE))

// %% [markdown]
// At 150 ms this Bob gets no answer, which is safe, but an earlier one could still be misled. A lease that is **shorter than the master's
// timeout** is safe for every Bob. The tail counts from when it *sent* its last answered ping, and the master from when that ping
// *arrived*, so the tail stops before it can be replaced. This manufactures fail-stop, at the price of trusting clocks to run at nearly the
// same rate.
//
// A wrongly suspected head needs no clock: if servers reject updates from a removed server, it can commit nothing more. That is the
// fencing of [lesson 26](../2-filesystems/26-replication-and-failover.ipynb). Reads are harder to fence because they involve no second
// server.

// %% [markdown]
// ## Your turn: repair the chain
//
// `MyServer` is one server of a chain. Clients send `Write` to the head and `Read` to the tail. The head numbers its updates 1, 2, 3 and so
// on, and a new head continues from the last one that it has. Updates travel down the chain, the tail replies, and `Ack(n)` travels up to
// say that the tail has all updates up to *n*. Write `onUpdate` and `repair`, so that this survives crashes. You may change the rest, too.
//
// **What happens.** A chain has 2 to 5 servers. Any of them may crash between two handlers, even during a repair, until only one is left.
// None comes back, and none is added.
//
// - After a crash, the master sends `NewChain(servers)` to the survivors and the clients. It may remove several servers at once, but never
//   a running one. It reaches each node at a different time. Send nothing to the master, which is c0 in the check's pictures.
// - Each link keeps its order, and loses nothing between running nodes, but may be slow. A crashed server's last messages may arrive
//   however late, or never.
// - Clients keep reading and writing during a repair, and never retry. Up to 300 updates may be pending.
//
// **What must hold.** A *survivor* is a server that never crashes. A run ends one second after its last request or fault.
//
// 1. What clients see is linearizable, so no write that got its reply is lost. A write's `Reply` carries the value written (3 points).
// 2. A request gets a `Reply` if it reached a survivor that knew itself to be the head (a write) or the tail (a read). So does every write
//    that a survivor has forwarded. A client uses the first reply and ignores repeats (3 points).
// 3. A server sends `Ack(n)` only when updates 1 to *n* have reached every running server (2 points).
// 4. Sent lists drain. By the end, each survivor except the tail has received an `Ack` that covers all updates it has forwarded. A server
//    that has received `Ack(n)`, from any server, never again sends an update numbered *n* or lower (2 points).
//
// You inherit the list `chain`, and `isHead()`, `isTail()`, `predecessor()` and `successor()`, which consult it; a missing neighbour is
// null. Servers may send each other `Update`, `Ack` and, if you want to report a server's last update, `Have(seq)`. Timers are allowed, but
// a run may have at most 100,000 events.
//
// **Five stages.** The master only announces the chain, so the servers repeat whatever may have been lost. Extend the same class each
// time, and check it again.
//
// - **A new head.** Nothing is lost yet: `onUpdate` applies the update, and `repair` adopts the new chain.
// - **Lost updates.** In a repair, send your successor your sent list, oldest first. Keep the updates until they are acknowledged.
// - **Duplicates.** Apply each update only once. Go by its number, not its sender, which may have learned of a new chain before you.
// - **A new tail** replies to the clients of the updates in its sent list, and acknowledges those updates.
// - **Lost acknowledgements.** In every repair, acknowledge again all that you know the tail has, and no more.
//
// **Design questions.** Which three kinds of message can be lost with a server, and which server can repeat each? What harm can a repeated
// update do? How much may a server in the middle acknowledge?

// %%
class MyServer extends ChainServer {
    Map<String, Integer> data = new TreeMap<>();
    List<Update> sent = new ArrayList<>();      // forwarded, not yet acknowledged
    int last;                                   // seq of the last update applied

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Write(int request, String key, int value) ->
                    apply(new Update(last + 1, from, request, key, value));
            case Read(int request, String key) ->
                    send(from, new Reply(request, data.getOrDefault(key, 0)));
            case Update update -> onUpdate(from, update);
            case Ack(int seq) -> acknowledge(seq);
            case NewChain news -> repair(news.servers());
            default -> {}
        }
    }
    void apply(Update update) {
        data.put(update.key(), update.value());
        last = update.seq();
        if (isTail()) {
            reply(update);
            acknowledge(last);
        } else {
            sent.add(update);
            send(successor(), update);
        }
    }
    void reply(Update u) { send(u.client(), new Reply(u.request(), u.value())); }
    void acknowledge(int seq) {
        sent.removeIf(u -> u.seq() <= seq);
        if (!isHead()) send(predecessor(), new Ack(seq));
    }
    void onUpdate(NodeId from, Update update) {
        // BEGIN SOLUTION
        if (update.seq() > last) apply(update);
        // END SOLUTION
    }
    void repair(List<NodeId> servers) {         // `chain` is still the old one
        // BEGIN SOLUTION
        chain = servers;
        for (Update update : sent) {
            if (isTail()) reply(update);
            else send(successor(), update);
        }
        acknowledge(isTail() ? last : last - sent.size());
        // END SOLUTION
    }
}

// %%
grade("59b-chain-repair", MyServer.class)

// %% [markdown]
// <details><summary>Answers to the design questions</summary>
//
// Updates, which the predecessor repeats from its sent list; acknowledgements, which the successor repeats; and replies, which a new tail
// sends for its sent list. A repeated update can overwrite a newer value, so a server must recognize it by its number. A server in the
// middle may acknowledge only what has been acknowledged to it. Otherwise its predecessor forgets an update that a second crash could
// keep from ever reaching the tail.
// </details>

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 5 · How fast is it?
//
// In **primary-backup** replication, the primary computes each write, sends the result to all backups in parallel, and replies when all
// have acknowledged. It also serves every read, and must hold the answer until earlier writes are acknowledged. A chain splits that job:
// the head orders the writes, and the tail slots the reads in between.
//
// We take the paper's parameters. A message takes 1 ms, a read 5 ms, computing a write 50 ms, and applying its result on another server
// 20 ms. Each of 25 clients has one request outstanding. The paper adds a *weak* chain, which gives up linearizability and sends each read
// to a random server.

// %%
class Timed extends Server {                    // a Server whose work takes time
    record Job(NodeId from, Object msg) {}

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Read _ -> after(Work.compute(ms(5)), new Job(from, msg));
            case Write _ -> after(Work.compute(ms(50)), new Job(from, msg));
            case Update _ -> after(Work.compute(ms(20)), new Job(from, msg));
            case Job(NodeId client, Read read) -> answer(client, read);  // anywhere
            case Job job -> super.receive(job.from(), job.msg());
            default -> super.receive(from, msg);
        }
    }
}

// %% [markdown]
// `PrimaryBackup` has the same costs. Its first server is the primary, and holds each reply until all servers have the writes before it.

// %%
class PrimaryBackup extends Timed {
    record Held(int afterSeq, NodeId client, Reply reply) {}
    Deque<Held> held = new ArrayDeque<>();
    int[] stored = new int[chain.size()];       // updates that each is known to have

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Ack(int seq)) stored[from.index()] = seq;
        else super.receive(from, msg);
        int everywhere = Arrays.stream(stored).min().orElseThrow();
        while (!held.isEmpty() && held.peek().afterSeq() <= everywhere) {
            Held next = held.remove();
            send(next.client(), next.reply());
        }
    }
    @Override void apply(Update update) {
        history.add(update);
        if (!isHead()) {                        // a backup
            send(chain.getFirst(), new Ack(update.seq()));
            return;
        }
        stored[0] = update.seq();
        chain.stream().skip(1).forEach(backup -> send(backup, update));
        var reply = new Reply(update.request(), update.value());
        held.add(new Held(update.seq(), update.client(), reply));
    }
    @Override void answer(NodeId client, Read read) {
        int value = history.isEmpty() ? 0 : history.getLast().value();
        held.add(new Held(history.size(), client, new Reply(read.request(), value)));
    }
}

// %% [markdown]
// An `Eager` client sends its next request as soon as it has a reply. We count the replies from 2 s to 7 s.

// %%
Cluster<Node<?>> machines(String design, int servers) {
    Supplier<Server> server =
            design.equals("primary-backup") ? PrimaryBackup::new : Timed::new;
    return Lab.<Node<?>>cluster(servers, server).machine(Machine.cores(1))
            .fifo().latency(constant(ms(1))).withoutFields();
}
int clientCount = 25, measuredFor = 5;          // seconds, after 2 s of warming up
double throughput(String design, int servers, int percent) {       // % of writes
    return machines(design, servers)
            .with(clientCount, () -> new Eager(design, servers, percent))
            .run(seconds(2 + measuredFor)).nodesOf(Eager.class).stream()
            .mapToDouble(Eager::counted).sum() / measuredFor;
}

// %%
int chainLength = 3;                            // the paper has 2, 3 and 10
figure4((design, percent) -> throughput(design, chainLength, percent))
        .subtitle("servers: " + chainLength + "; " + clientCount + " clients; "
                + measuredFor + " s measured for each point")

// %% [markdown]
// As in the paper's figure 4, the chain's throughput is never below that of primary-backup. The busiest server sets
// the pace. Of ten requests, let one be a write. A primary works 50 + 9 × 5 = 95 ms for them. In a chain, the head works 50 ms and the tail
// 20 + 9 × 5 = 65 ms. That allows 105 and 154 requests per second, which is what we measure. With reads only, one server does everything in
// both designs. With many writes, the 50 ms dominate in both.
//
// The weak chain wins when nearly all requests are reads. With more writes it *loses* to the linearizable chain, because the head
// becomes the bottleneck and reads take up its time. Our lines cross at 10%, where the weak head works 50 + 3 × 5 = 65 ms too. The same
// calculation gives 8% for a chain of 2 and 13% for a chain of 10. That agrees with the paper, in which the weak chain loses at all three
// lengths once writes exceed 15%. Our short runs can be off by a few per cent.
//
// Now make the chain longer.

// %%
var longer = "With 25% writes, a chain of 3 handles 80 requests a second. One of 10?";
predict(longer, "", "about 25", "about 50", "about 80", "about 250")

// %%
double writeLatency(String design, int servers) {          // in ms, without load
    var run = machines(design, servers).client("Ann", writes(0, 0, "x", 1)).run();
    return calls(run).get(0).returnedAt() / 1e6;
}
lengths(List.of(2, 3, 10),                                 // numbers of servers
        (design, servers) -> throughput(design, servers, 25),      // % of writes
        (design, servers) -> writeLatency(design, servers));

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from a run
reveal(longer, roughly(throughput("chain", 10, 25)))

// %% [markdown]
// Length costs latency, not throughput, as long as there are enough requests to fill the pipeline. A write waits for the *sum* of the
// servers' delays: with three, 50 + 2 × 20 + 4 × 1 = 94 ms, the paper's figure. With primary-backup it waits only for the *slowest* backup.
// In both, one slow server delays every write, whereas Raft's majority can leave it behind.
//
// ### 6 · In real systems
//
// **Many chains.** Our model has one chain, no disks and no restarts. A large store hashes its objects into *volumes*, each with its own
// chain, so that every machine is the head of some chains and the tail of others. That evens out the load; with 5,000 volumes, the paper
// finds little difference between the designs. Placing chains at random creates more combinations of crashes that destroy some chain, but
// lets many machines rebuild a lost one in parallel. With enough machines, that beats placing them on neighbours in a ring.
//
// **CRAQ** (chain replication with apportioned queries) lets every server answer reads, and stays linearizable. A version is *dirty* until
// its acknowledgement comes back, and then *clean*. If a server's newest version is clean, it answers alone: the tail cannot have a newer
// one, which would have passed through here. If it is dirty, the server asks the tail which version is committed, and returns that one.
//
// **DeepSeek's file system 3FS** [uses a variant of CRAQ](https://github.com/deepseek-ai/3FS/blob/main/docs/design_notes.md), in which a
// dirty server tells the client to retry. It has both defences of section 4. Writes must carry the chain's current version number. The
// manager declares a server dead after *T* seconds of silence, and a server that cannot reach the manager for *T*/2 exits.

// %% [markdown]
// ### The paper
//
// R. van Renesse, F. B. Schneider, [*Chain Replication for Supporting High Throughput and
// Availability*](https://www.usenix.org/conference/osdi-04/chain-replication-supporting-high-throughput-and-availability), OSDI 2004.
// Read §2 to §4 and §5.1. Its proof shows that each step of the chain, and each repair, is one of three things that a single server may do:
// accept a request, ignore a pending one, or process it. Losing the head ignores some requests, and losing the tail processes some.
//
// ### Five questions
//
// 1. The tail has replied to Ann. How many servers have her write?
// 2. The head's history has updates 1 to 9, and the tail's has 1 to 6. What can the head's sent list be?
// 3. Three servers survive two crashes, where Raft needs five. What pays for the difference?
// 4. A new tail has the full copy but not yet the old tail's sent list. Why may it not answer reads?
// 5. With the paper's costs, at what share of writes does the bottleneck move from the tail to the head?
//
// <details><summary>Short answers</summary>
//
// 1. All servers of the chain, by the update propagation invariant.
// 2. It has 7 to 9 for certain, and before them any updates whose acknowledgements are still on their way.
// 3. The master, which needs a majority of its own replicas, and the need to wait for it: one crash stops all writes until it acts.
// 4. The old tail has already replied to those writes, so a read would miss committed values.
// 5. At one in seven, about 14%: the head works 50 ms, and the tail 20 + 6 × 5 = 50 ms.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | chain replication | replication along a line of servers: writes enter at the first, and the last replies to them and answers all reads |
// | update propagation invariant | in chain replication, each server's history of updates is a prefix of its predecessor's |
// | sent list | the updates that a server in a chain has forwarded, and that the last server has not yet acknowledged to it |
// | CRAQ | chain replication in which any server answers reads, and asks the last server only if its own newest version may be uncommitted |
// | fail-stop | a crash that other processes can reliably detect |
//
// ### Further
//
// - J. Terrace, M. J. Freedman, [*Object Storage on CRAQ*](https://static.usenix.org/event/usenix09/tech/full_papers/terrace/terrace.pdf),
//   USENIX ATC 2009. Add its reads to `Server`: a key is dirty while it occurs in `sent`. Does `race` become linearizable?
// - Cut off the head instead of the tail in section 4, and heal the partition later. Make `Server` reject the old head's updates.
// - Extend a chain by one server while Ann keeps writing, and check the history.

// %% tags=["check"]
{
    Predicate<History> fine = history -> check(history, linearizable(register())).passes();
    assert !fine.test(race(Relay::new, 0)) && fine.test(race(Relay::new, 2)) : "the opening";
    assert fine.test(race(Server::new, 0)) && fine.test(race(Server::new, 2)) : "rules 1 and 2";
    assert twoWrites().sent("Reply") == 2 && twoWrites().node(0) instanceof Server head && head.sent.isEmpty() : "the normal run";

    // Both invariants hold after every step on FIFO links, and fail on links that reorder.
    var busy = cluster(4, Server::new).with(3, () -> new Eager("chain", 4, 50)).withoutFields().until(ms(200))
            .always("invariants", nodes -> IntStream.range(0, 4).allMatch(i -> IntStream.range(i, 4).allMatch(j -> {
                Server early = (Server) nodes.get(i), late = (Server) nodes.get(j);
                return Collections.indexOfSubList(early.history, late.history) == 0
                        && Stream.concat(late.history.stream(), early.sent.stream()).distinct().toList().equals(early.history);
            })));
    assert IntStream.rangeClosed(1, 5).noneMatch(seed -> busy.fifo().seed(seed).run().failed()) : "the invariants";
    assert IntStream.rangeClosed(1, 5).anyMatch(seed -> busy.seed(seed).run().failed()) : "they need FIFO links";
    assert !isPrefix(spliced) && spliced.node(2) instanceof Server tail && tail.history.size() == 1 : "the gap";

    assert !fine.test(calls(cutOff(1000))) && !fine.test(calls(cutOff(200))) : "long leases";
    assert cutOff(150).sent("Reply") == 1 && fine.test(calls(cutOff(150))) && fine.test(calls(cutOff(80))) : "short leases";
    IntPredicate misleads = lease -> IntStream.range(0, 12).anyMatch(step -> !fine.test(calls(
            cluster(3, () -> new Leased(ms(lease))).with(1, Master::new).fifo().latency(constant(ms(5)))
                    .client("Bob", reads(120 + 5 * step, 2, "x")).client("Ann", writes(135, 0, "x", 1))
                    .partition(ms(50), ms(400), 2, 4).run(ms(220)))));
    assert misleads.test(150) && !misleads.test(99) : "an earlier Bob";
    for (int from : List.of(0, 50)) {
        var unheard = cluster(3, () -> new Leased(ms(80))).with(1, Master::new).fifo().latency(constant(ms(5)))
                .client("Ann", writes(200, 0, "x", 1)).partition(ms(from), ms(400), 2).run(ms(300));
        assert unheard.sent("NewChain") == 2 && unheard.sent("Reply") == 1 : "the master removes a server that is silent from " + from;
    }

    for (int percent : List.of(5, 10, 25)) {
        double chain = throughput("chain", 3, percent), primary = throughput("primary-backup", 3, percent);
        assert chain >= primary && (percent != 10 || Math.round(chain) == 154 && Math.round(primary) == 105) : chain + ", " + primary;
        assert percent != 25 || Math.round(chain) == 80 : chain;
        double lead = throughput("weak", 3, percent) - chain;
        assert percent < 10 ? lead > 0 : percent > 10 ? lead < 0 : Math.abs(lead) < 3 : percent + "%: " + lead;
    }
    double ofTen = throughput("chain", 10, 25);
    assert Math.abs(ofTen - 80) < 3 : ofTen;
    assert writeLatency("chain", 3) == 94 && writeLatency("primary-backup", 3) == writeLatency("primary-backup", 10) : "latency";
}

// %% tags=["check"] without="RULE 1"
{
    assert !check(race(Server::new, 0), linearizable(register())).passes() : "reads at the head";
}

// %% tags=["check"] without="RULE 2"
{
    assert !check(race(Server::new, 2), linearizable(register())).passes() : "the head replies";
}

// %% tags=["check"] without="RULE 3"
{
    assert twoWrites().node(0) instanceof Server head && head.sent.size() == 2 : "the sent list";
}

// %% tags=["check"] without="RULE 4"
{
    assert !check(calls(cutOff(80)), linearizable(register())).passes() : "the lease";
}
