// %% [markdown] tags=["edition:5"]
// # 45b · From Raft's log to a service
//
// **Raft gives every server the same log. What else does it take to keep a service correct for years?**
//
// Three Raft servers store a string, `x`. Ann wants to append one "a" to it. She gets no response, so she asks again.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.RaftServiceFigures.*;
import distsys.algo.commit.*;
import distsys.algo.paxos.Paxos;
import distsys.algo.raft.*;
import distsys.algo.register.Register;
import distsys.algo.replica.RaftReplica;

lesson("45b-raft-as-a-service")

// %% jupyter={"source_hidden": true}
// The opening picture: plain Raft, and one lost response
appendedTwice()

// %% [markdown]
// Each bar is a server's copy of `x`. Only the response was lost, so the retry becomes a second entry in the log, and Raft faithfully
// replicates it. If this were a payment, Ann would have paid twice.
//
// Retries are the first of three things that a long-running service must survive. Its disks also fill up, and its servers have to be
// replaced. We will deal with them in turn, using sessions, snapshots and membership changes.
//
// | | |
// |---|---|
// | **Time** | @reading · the paper 30 min |
// | **Needs** | [45](45-raft-log.ipynb): committed entries |
// | **Goals** | make a retried request take effect only once; keep a log short with snapshots; change a cluster's membership safely |
// | **Assumptions** | network: loses, delays and reorders messages, and can be partitioned · processes: crash and come back with their disks · timing: none for safety |

// %% [markdown]
// ## 1 · Sessions: making a retry harmless
//
// Each server has two layers. Raft, below, agrees on a log of commands; an entry is *committed* once it can no longer be lost. The **state
// machine**, above, *applies* the committed entries in order. It is deterministic, so all servers go through the same states. Ours holds
// one string, `x`, and has one command, which appends some text to it.
//
// Ann had to retry, since she could not tell a lost response from a lost request. [Lesson 13](../1-the-problem/13-rpc-and-threads.ipynb)
// made that safe for one server. Now the cure must also survive a change of leader.
//
// The servers cannot spot the repeat by its content, since a client may really want to append "a" twice. Only the client knows. So it gives
// each request a **sequence number**, 1, 2, 3, …, and *keeps the number when it retries*. For each client, the servers remember a
// **client session**, or session for short: the latest number applied, and the response. A request whose number is no higher is a duplicate
// and is not executed. A repeat of the latest request gets the saved response; a freshly computed one could differ, because the state may
// have changed since. (The client is no longer waiting for any older one.) For example:
//
// | entry in the log | `x` afterwards | Ann's session afterwards |
// |---|---|---|
// | Ann's request 1: append "a" | a | number 1, response "a" |
// | Bob's request 1: append "b" | ab | unchanged |
// | Ann's request 1 again | ab | unchanged, and she gets "a" |
// | Ann's request 2: append "a" | aba | number 2, response "aba" |
//
// Where should the sessions live? Not just in the leader's memory: it may crash, and the retry then reaches its successor. So they are
// *part of the state machine*, and every server builds the same table from the same log. For a similar reason, the test is made when an
// entry is applied, not when the request arrives: the first copy may then be in the log but not applied yet, so the table would not show
// it.
//
// ### The service in Java
//
// `RaftReplica` is the lower layer. We call its `propose` to add a command to the log, and it calls our `applied` for each committed entry.
// `propose` returns the new entry's index, which is positive only at a leader. Sessions take four lines,
// in `execute`. The last two methods are for section 2.

// %%
record Request(int number, String text) {}             // append this text to x
record Response(int number, String x) {}
record Logged(NodeId client, Request request) {}       // a command in the log

class Store extends RaftReplica {
    record StoreSnapshot(String x, Map<NodeId, Response> sessions) {}

    String x = "";                                     // replicated
    Map<NodeId, Response> sessions = new TreeMap<>();  // replicated
    List<Logged> pending = new ArrayList<>();          // local: mine to answer

    @Override protected void request(NodeId client, Object msg) {
        var command = new Logged(client, (Request) msg);
        if (propose(command) > 0) pending.add(command);
        else send(client, new NotLeader(command.request().number()));
    }
    @Override protected void applied(int index, Object entry) {
        var command = (Logged) entry;
        NodeId client = command.client();
        execute(client, command.request());
        if (pending.remove(command)) send(client, sessions.get(client));
    }
    void execute(NodeId client, Request request) {
        int latest = sessions.containsKey(client) ? sessions.get(client).number() : 0;
        if (request.number() <= latest) return;        // RULE 1: skip duplicates
        x += request.text();
        sessions.put(client, new Response(request.number(), x));
    }
    @Override protected Object snapshot() {
        return new StoreSnapshot(x, new TreeMap<>(sessions));
    }
    @Override protected void restore(Object snapshot) {
        var saved = (StoreSnapshot) snapshot;
        x = saved.x();
        sessions = new TreeMap<>(saved.sessions());    // RULE 2: sessions too
    }
}

// %% [markdown]
// The client's half is a loop over the three servers. (In full Raft, a follower's refusal also names the leader, which saves guessing.)

// %%
class Caller {
    final Client client;
    int number, server;
    Caller(Client client) { this.client = client; }

    void append(String text) {
        var request = new Request(++number, text);     // one number for all attempts
        while (!answered(request)) server = (server + 1) % 3;
    }
    boolean answered(Request request) {
        try {
            Object reply = client.call(client.node(server), request, ms(100));
            return reply instanceof Response r && r.number() == request.number();
        } catch (Client.TimedOut silence) { return false; }
    }
}

// %% [markdown]
// ### Why each request takes effect exactly once
//
// *At least once:* the client retries until it has a response, which it gets if a majority works for long enough, and a response is sent
// only after the request has been committed and applied.
//
// *At most once:* all servers apply the same entries in the same order. The first copy of request *n* raises the session's number
// to *n*, the number never falls, and so rule 1 skips every later copy. A restart or a snapshot changes nothing, because `x` and the
// sessions are always saved and rebuilt together (section 2).
//
// ### Lose a response
//
// Ann appends her "a" again, this time to three `Store` servers. Our helper `loseResponse` repeats a run with its response lost.

// %%
List<String> values(Run<?> run) {                      // each server's x
    return run.nodesOf(Store.class).stream().map(store -> store.x).toList();
}
Run<?> oneAppend(Supplier<Store> store) {
    return cluster(3, store).seed(1).latency(constant(ms(3))).client("Ann", c -> {
        c.pause(ms(400));                              // time to elect a leader
        new Caller(c).append("a");
    }).run(seconds(2));
}
var retried = loseResponse(oneAppend(Store::new));
retryStory(retried, values(retried))

// %% [markdown]
// Ann times out, tries the other servers, and reaches the leader again. The servers' logs, in which the number is an entry's
// term, hold her request twice, yet `x` is "a". Now take servers that forget the sessions, so that rule 1 never applies:

// %%
class NoSessions extends Store {
    @Override void execute(NodeId client, Request request) {
        sessions.clear();
        super.execute(client, request);
    }
}
values(loseResponse(oneAppend(NoSessions::new)))

// %% [markdown]
// The servers agree perfectly, on the wrong value. In the next picture, click a message or a server to change the run.

// %%
var calm = oneAppend(NoSessions::new);
var start = ms(398);
calm.touch().between(start, start.plus(ms(25))).fields("x")
        .hide("LogLine")                               // the servers' debug output
        .measure("x", run -> values(run))
        .title("No sessions. Can you get x = aa without losing a message?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// Duplicate Ann's request to the leader. Or crash the leader just before it responds: the entry survives, and Ann sends the request again,
// to the next leader.
// </details>
//
// ### The limits of sessions
//
// - **A client may have only one request outstanding.** *Try it on paper:* Ann sends request 1, append "a", and request 2, append "b",
//   without waiting, and they reach the log in the order 2, 1, 2. What is `x`?
// - **A client that forgets its number**, in a crash, must come back under a new identity. Its last request may or may not have taken
//   effect.
// - **Only the replicated state is covered.** An email sent from `applied` would go out from every server, and again on every replay.
// - **Real sessions expire**, and all servers must drop one at the same point in the log, for example by timestamps that the leader puts in
//   the entries. If each used its own clock, one could execute a request that another rejects. A request from an expired session gets an
//   error, since it might be a duplicate.
//
// Reads need no session, as repeating one is harmless. Their danger is stale data,
// which [lesson 47](47-raft-in-the-wild.ipynb) deals with.
//
// <details><summary>What is x?</summary>
//
// Just "b". Request 2 raises the session's number to 2, so request 1 is mistaken for a duplicate. To allow several requests at a time, a
// session must remember a set of numbers and their responses.
// </details>
//
// ## 2 · Snapshots: keeping the log short
//
// A log that only grows will fill the disk, and takes ever longer to replay after a restart. But once entries have been applied, only their
// result matters. So a server saves a **snapshot** of its state machine and then discards the entries that led to it. This is **log
// compaction**. Here Ann has appended "a" and Bob ten times "b", and the server takes a snapshot after entry 8:
//
// ```text
// index      1   2   3   4   5   6   7   8   9  10  11
//          ┌───┬───┬───┬───┬───┬───┬───┬───┬───┬───┬───┐
// before   │ a │ b │ b │ b │ b │ b │ b │ b │ b │ b │ b │
//          └───┴───┴───┴───┴───┴───┴───┴───┴───┴───┴───┘
//          ┌───────────────────────────────┬───┬───┬───┐
// after    │ x = abbbbbbb                  │ b │ b │ b │
//          │ sessions: Ann 1, Bob 7        ├───┴───┴───┘
//          │ last entry: index 8, term 1   │
//          │ servers: n0, n1, n2           │
//          └───────────────────────────────┘
// ```
//
// The snapshot must hold everything for which the discarded entries were still needed:
//
// | a snapshot holds | because |
// |---|---|
// | the data, here `x` | the entries can no longer be replayed |
// | the sessions | a duplicate may arrive after the original has been discarded |
// | the index and term of the last entry it covers | a follower accepts a new entry only if the one before it matches the leader's; votes compare last entries too |
// | the list of servers as of that entry | that list is also kept in the log (section 3) |
//
// A snapshot covers only committed entries, since any others may yet be overwritten. So there is nothing left to agree on, and each server
// takes its own. `RaftReplica` calls our `snapshot` after every eighth entry. Real systems wait until the log reaches a given size, since
// frequent snapshots waste disk bandwidth. They write from a frozen view of the state, in the background, so that requests need not wait.
//
// ### A follower that is too far behind
//
// A follower may need entries which the leader has discarded. The leader then sends its snapshot instead, in an `InstallSnapshot` message.
// The follower ignores a snapshot that it has already passed; otherwise it replaces its state with it, by calling `restore`. If its log has
// an entry with the snapshot's last index and term, it keeps the entries after that one. If not, its log is too short or has diverged, and
// it discards all of it.
//
// In this run, n0 is down while Ann and Bob write those eleven entries. Long after n0 is back, a duplicate of Ann's request arrives.

// %%
Run<?> catchUp() {
    return cluster(3, Store::new).seed(1).crash(0, ms(390), ms(1600))
        .client("Ann", c -> {
            c.pause(ms(400)); new Caller(c).append("a");
            c.pause(seconds(2)); new Caller(c).append("a");   // request 1 again
        }).client("Bob", c -> {
            c.pause(ms(700));
            var bob = new Caller(c);
            for (int i = 0; i < 10; i++) bob.append("b");
        }).run(seconds(3));
}
snapshotDiagram(catchUp(), values(catchUp()))

// %% [markdown]
// The cards show the moment after the transfer: n1 and n2 keep only entries 9 to 11, which n0 will get next. n0 has never seen Ann's entry,
// but it has her session. What if `restore` left the sessions out? Here is the arrival of Ann's duplicate, without rule 2 and with it.

// %%
ruleSwitch(2, () -> catchUp())
    .check("the servers agree", run -> Set.copyOf(values(run)).size() == 1)
    .show(run -> run.timeline().states("{x}").between(ms(2200), ms(3000))
        .tone("good", "a").tone("harm", "abbbbbbbbbba")
        .title("Each server’s x").subtitle("near the end of the run"))

// %% [markdown]
// Without the rule, n0 does not recognize the duplicate and appends a second "a", while the others skip it. The servers have the same log
// and yet disagree, and Raft will never notice.

// %% tags=["check"]
{
    assert plainRetry().nodesOf(Plain.class).stream().filter(p -> p.x().equals("x = aa")).count() == 3 : "the opening";
    assert values(retried).equals(List.of("a", "a", "a")) && retried.sent("Response") == 2 : values(retried);
    assert retried.events().stream().filter(e -> String.valueOf(e.payload()).contains("committed 2:")).count() == 3 : "logged twice";
    assert values(loseResponse(calm)).equals(List.of("aa", "aa", "aa")) && values(calm).equals(List.of("a", "a", "a")) : values(calm);
    assert values(calm.duplicating(lastSent(calm, "Request").get().seq(), ms(1))).contains("aa") : "a duplicate";
    assert values(calm.crashingBefore(lastSent(calm, "Response").get().seq(), null)).contains("aa") : "a crash";
    var unharmed = oneAppend(Store::new);
    assert !values(unharmed.crashingBefore(lastSent(unharmed, "Response").get().seq(), null)).contains("aa") : "a crash, with sessions";
    var caughtUp = catchUp();
    assert values(caughtUp).equals(Collections.nCopies(3, "abbbbbbbbbb")) : values(caughtUp);
    String sent = lastSent(caughtUp, "InstallSnapshot").get().payload();
    assert sent.contains("lastIncludedIndex=8") && sent.contains("\"abbbbbbb\"") && sent.contains("number=7") : sent;
}

// %% tags=["check"] without="RULE 2"
assert values(catchUp()).equals(List.of("abbbbbbbbbba", "abbbbbbbbbb", "abbbbbbbbbb"));

// %% [markdown]
// ## 3 · Changing the membership
//
// The set of servers is the cluster's **configuration**. A *quorum* ([lesson 14](../1-the-problem/14-failure-modes.ipynb)) is a group of
// servers large enough to elect a leader or commit an entry; so far, that has meant a majority. Raft is safe because any two quorums share
// a server: that server will not vote twice in a term, nor for a candidate whose log is less up to date than its own.
//
// Suppose that we grow the cluster from three servers to five, without stopping the service. The servers cannot all switch at the same
// instant, so for a while some use the old configuration and some the new:
//
// | | n0 | n1 | n2 | n3 | n4 | |
// |---|---|---|---|---|---|---|
// | at this moment it uses | old | old | new | new | new | |
// | votes for n0 | ● | ● | | | | 2 of the old 3: **elected** |
// | votes for n4 | | | ● | ● | ● | 3 of the new 5: **elected** |
//
// No server has voted twice, and yet one term has two leaders. **Configurations that are in use together must have overlapping quorums.**
//
// ### Joint consensus
//
// The cure is a step in between, whose quorums overlap with both. In the **joint configuration**, a quorum needs a majority of the old
// servers *and* a majority of the new. Entries go to all of them, and any of them may lead. In the table, n2, n3 and n4 would be using the
// joint configuration, and n4 would lose: it has only one vote from the old three. In the library, `servers` are the old and `next` the
// new:
//
// @source algo/raft/Configuration.java isQuorum
//
// A configuration spreads as an entry in the log, and **a server uses the latest configuration in its log, committed or not**. So when the
// entry is committed, the leader knows that a quorum has already switched. If the entry is overwritten, the server falls back to the one
// before. The leader commits the joint configuration and then the new one, serving clients throughout. This is called **joint consensus**.
// Below, our helper `first(k)` lists the first k servers, and `Member(k)` is a Raft server that starts with them as its configuration.

// %%
int founders = 3, added = 2;
var growing = cluster(founders + added, () -> new Member(founders))
        .seed(1).latency(constant(ms(3))).client("admin", c -> {
            c.pause(ms(400));
            var admin = new RaftClient(c, founders);
            admin.put("x", 1);
            admin.changeServers(first(founders + added).toArray(NodeId[]::new));
        }).run(seconds(2));
jointDiagram(growing)

// %% [markdown]
// The picture begins after `admin` has asked for the change and the two added servers have copied the log. Why is this safe, even if the
// leader crashes halfway? The bars show which configurations can elect a leader or commit an entry, and when. **The old and the new never
// can at the same time.**
//
// ```text
//            joint entry       joint entry committed,    new entry
//            appended          new entry appended        committed
//                │                    │                      │
// old     ============================│                      │
// joint          │===========================================│
// new            │                    │==============================> time
// ```
//
// - **Until the joint entry is committed**, servers use the old or the joint configuration. Every quorum of either contains a majority of
//   the old servers, so any two overlap. A new leader that has the entry carries on with the change; one that lacks it abandons the change.
// - **Once it is committed**, a majority of the old servers has it, and they refuse to vote for a server that lacks it. The old
//   configuration can no longer decide anything alone. Only now does the leader append the new one.
// - **From then on**, only servers that use the joint or the new configuration can win. Every quorum of either contains a majority of the
//   new servers, so again any two overlap. When the new entry is committed, removed servers can be switched off.

// %% [markdown]
// ### Three practical problems
//
// - A *new server* has an empty log, and commits that depend on it would stall. So it first joins as a non-voting member, or **learner**,
//   and gets its vote once it has nearly caught up.
// - A *leader that is being removed* manages the change without counting itself in the new majority, and steps down when the new
//   configuration is committed.
// - A *removed server* gets no more heartbeats, so it may start elections whose higher terms depose the leader. Servers therefore ignore
//   vote requests for one minimum election timeout after hearing from a leader.

// %% [markdown]
// ## What to remember
//
// 1. **A log orders requests, but does not remove duplicates.** Clients number their requests, and the state machine skips repeats.
// 2. **A snapshot must replace everything that its entries were needed for:** the data, the sessions, the last index and term, and the
//    configuration.
// 3. **Configurations that are in use together need overlapping quorums.** Joint consensus ensures that by asking both majorities.
//
// Test yourself:
//
// 1. The leader commits a client's numbered request and crashes. How does its successor recognize the client's retry?
// 2. Why don't the servers have to agree on when to take a snapshot?
// 3. A cluster is changing from {a, b, c} to {c, d, e}. Are c, d and e a quorum of the joint configuration?
//
// <details><summary>Answers</summary>
//
// 1. It applies the first copy before the retry, and so has the same record of that client's latest request number.
// 2. A snapshot covers only committed entries, on which they already agree.
// 3. No. They include only one of the three old servers.
// </details>
//
// [The reading](#The-paper) is the last part of the Raft paper's design, §6 to §8.
//
// ## The next problem
//
// Every request so far has gone through the log. But most requests only read, and it seems wasteful to save those on every disk. Can a
// server simply answer from its own copy? That is one of the questions in [lesson 47](47-raft-in-the-wild.ipynb).

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 4 · Raft, Paxos and two-phase commit
//
// All three make several servers agree. In Paxos (lesson 42) a majority chooses one value. In two-phase commit (lesson 41) each server
// holds different data, and either all apply their changes or none does: a coordinator asks, every participant votes, and the coordinator
// decides. We run each on three servers, count what passes between the servers for one decision, and then crash one.

// %% jupyter={"source_hidden": true}
// Table: one decision in each of the three protocols
threeProtocols()

// %% tags=["check"]
{
    assert growing.nodes().stream().filter(n -> n instanceof Raft r && r.configuration().equals(Configuration.of(first(5)))
            && r.commitIndex() == 3 && ((Configuration) r.log().entry(2).command()).isJoint()).count() == 5 : "old, joint, new";
    String splits = overlaps(3, 2);
    assert splits.matches("(?s)old and new: +disjoint quorums .n0, n1. and .n2, n3, n4.(.*all quorums overlap){3}") : splits;
    for (int n = 1; n < 9; n++) assert overlap(Configuration.of(first(n)), Configuration.of(first(n + 1))).startsWith("all") : n;
    var table = threeProtocols().text().replaceAll("[^\\w-]+", " ");
    assert table.contains("Paxos 2 10 succeeds succeeds Raft 1 4 succeeds succeeds two-phase commit 1 6 aborts blocks") : table;
}

// %% [markdown]
// **Cost.** A Paxos proposer asks two questions for each value: *may I propose?* and then *will you accept this value?* Raft asks the first
// only once per term, in the election. Paxos with a stable leader (Multi-Paxos) does the same, and then costs as little as Raft. Paxos and
// two-phase commit also spend two messages here on announcing the decision; a Raft leader includes this news in its next message.
//
// **Failures.** Paxos and Raft need a majority, and any majority will do. Two-phase commit needs *every* participant, because each holds
// different data: if one is down before it has voted, the transaction aborts. If the coordinator crashes after the votes, those who voted
// yes must wait for it, because they have promised to follow its decision. So the protocols solve different problems, and can be combined:
// Spanner makes each participant of a two-phase commit a group of Paxos servers.
//
// **Gaps.** Each slot of a Paxos log is a separate run of Paxos, so a later slot can be filled while an earlier one is still open. Any
// server may become the leader, and must then find out what it has missed. A Raft follower refuses an entry if it lacks the one before, so
// logs have no gaps, and only a server that already has every committed entry can win an election.

// %% [markdown]
// ### Single-server changes
//
// Diego Ongaro, the paper's first author, gives a simpler method in his thesis: add or remove only *one* server at a time, and skip the
// joint step. Going from three servers to four, an old majority has two members and a new one has three. That makes five, and there are
// only four servers, so they share one. In general, majorities of *n* and of *n* + 1 servers add up to *n* + 2. A leader may begin a change
// only when the previous change in its log is committed, and it has committed an entry from its own term. (The appendix shows why.)
//
// Let's test these overlaps and those of section 3, by splitting the servers into two groups in every possible way:

// %%
String overlap(Configuration a, Configuration b) {
    var all = Stream.concat(a.all().stream(), b.all().stream()).distinct().toList();
    for (int bits = 0; bits < 1 << all.size(); bits++) {   // one bit per server
        List<NodeId> left = new ArrayList<>(), right = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            if ((bits >> i & 1) == 1) left.add(all.get(i));
            else right.add(all.get(i));
        }
        if (a.isQuorum(left) && b.isQuorum(right)) {
            return "disjoint quorums " + left + " and " + right;
        }
    }
    return "all quorums overlap";
}

// %%
String overlaps(int count, int more) {
    var old = Configuration.of(first(count));
    var target = Configuration.of(first(count + more));
    var joint = new Configuration(old.servers(), target.servers());
    var oneMore = Configuration.of(first(Math.incrementExact(count)));
    return "old and new:      " + overlap(old, target)
       + "\nold and joint:    " + overlap(old, joint)
       + "\njoint and new:    " + overlap(joint, target)
       + "\nold and one more: " + overlap(old, oneMore);
}
overlaps(3, 2)

// %% [markdown]
// ### Appendix · Is one server at a time enough?
//
// We have seen that the majorities before and after a single-server change overlap. Now let elections happen in the middle of changes.

// %%
var oneAtATime = "Each change adds or removes one server, and a leader makes "
        + "one change at a time. Can a committed entry be lost?";
predict(oneAtATime, "", "no: the old and the new majorities always overlap",
        "only if a disk fails", "yes, if the leader changes at the wrong moment")

// %% [markdown]
// We ask the *model checker* ([lesson 00](../0-start-here/00-start-here.ipynb)), which tries every sequence of steps within limits that we
// set. In each step a server times out or a request arrives, with or without a partition, and then the messages are delivered in order. To
// keep the search small, we set the stage. There are four servers; n0 leads term 1, and all know that entry 1 is committed. Only n0 and n1
// stand for election, and there are no periodic heartbeats. While it leads, n0 may be asked to remove n3, and n1 to remove n2; a new leader
// may also be sent a write. `Staged` is the library's Raft on this stage.

// %%
class Staged extends Raft {
    Staged() { super(Options.PAPER.withSingleServerChanges(true)); }

    @Override protected void start() {       // as if n0 had won, and committed entry 1
        super.start();
        NodeId n0 = group().getFirst();
        var write = new Put("x", 0);
        if (!id().equals(n0)) {
            var entries = List.of(new Entry(1, write));
            super.receive(n0, new AppendEntries(1, 0, 0, entries, 1));
            return;
        }
        super.receive(n0, new Election());
        for (NodeId voter : group()) {
            super.receive(voter, new RequestVoteReply(1, true));
        }
        super.receive(members().getLast(), write);
        for (NodeId follower : group()) {
            super.receive(follower, new AppendEntriesReply(1, true, 1, null));
        }
    }
    @Override protected void receive(NodeId from, Msg msg) {
        boolean leads = role() == Role.LEADER;
        boolean isAllowed = switch (msg) {
            case Heartbeat _ -> false;
            case Election _ -> id().index() <= 1;
            case Put _ -> leads && log().lastTerm() != term();
            case ChangeServers change ->     // n0 may remove only n3, and n1 only n2
                leads && !change.servers().contains(NodeId.of(3 - id().index()));
            default -> true;
        };
        if (isAllowed) super.receive(from, msg);
    }
}

// %%
Raft.ChangeServers remove(int gone) {
    var rest = first(4).stream().filter(node -> node.index() != gone).toList();
    return new Raft.ChangeServers(rest);
}
boolean rivals(Raft n0, Raft n1) {           // each has its change; n1's is committed
    return n0.configuration().servers().equals(remove(3).servers())
            && n1.configuration().servers().equals(remove(2).servers())
            && n1.commitIndex() == n1.log().lastIndex();
}
Exploration<Staged> changes(Supplier<Staged> server) {
    return explore(4, server).settling().cuts(3).timeouts(2)
            .commands(3, remove(3), remove(2), new Raft.Put("x", 1))
            .always("safe", s -> Safety.violation(s.nodes()).isEmpty())
            .sometimes("both changes", s -> rivals(s.nodes().get(0), s.nodes().get(1)));
}

// %%
class AsPublished extends Staged {
    @Override protected boolean mayChangeServers(
            int lastChangeIndex, int commitIndex, int committedTerm, int currentTerm) {
        return lastChangeIndex <= commitIndex;       // the last change is committed
    }
}
var published = changes(AsPublished::new);
System.out.println(reveal(oneAtATime, published.hasViolation()
        ? "yes, if the leader changes at the wrong moment"
        : "no: the old and the new majorities always overlap"));
counterexample(published)

// %% [markdown]
// Step 1 sets the stage. Move the slider to watch the logs in the other four:
//
// - **Step 2.** While n0 is isolated, the others elect n1.
// - **Step 3.** n0 still believes that it leads, and appends the configuration {n0, n1, n2}. The others refuse it and n0 steps down, but
//   the entry stays in its log, so n0 uses it.
// - **Step 4.** A partition separates n0 and n2 from n1 and n3. n0 stands for election, and wins with two votes of *its* three servers.
// - **Step 5.** n1 appends {n0, n1, n3} and commits it with two of *its* three servers. The newer leader, n0, lacks this committed entry
//   and will overwrite it when the partition heals.
//
// Each change removed only one server. But both started from the same four, so the results differ from *each other* by two servers, and
// their quorums need not overlap. "One change at a time" failed because n1 could not see the change in n0's log.
//
// Ongaro announced this bug in 2015, after the method had been published. The fix: **a leader may not begin a change until it has committed
// an entry from its own term.** In practice a new leader appends an empty entry, a **no-op**, so that it need not wait for a write.
//
// Why does that work? n1 must now first commit an entry under the old configuration, on three of the four servers. n0's configuration is
// only one server away from that one, so to elect n0 as well, some server would have to both store n1's entry and vote for n0.
//
// - If it stores the entry first, it refuses to vote for n0, whose last entry is from an earlier term.
// - If it votes first, it has moved to a later term and refuses the entry.
//
// So only one of the rival configurations ever decides anything. Let's repeat the search with the fix. Finding nothing means little unless
// it reaches the dangerous situation, so we also ask whether both changes happen, with n1's committed while n0 still uses its own.

// %%
class Fixed extends Staged {
    @Override protected boolean mayChangeServers(
            int lastChangeIndex, int commitIndex, int committedTerm, int currentTerm) {
        if (committedTerm != currentTerm) return false;   // the fix
        return lastChangeIndex <= commitIndex;
    }
}
var fixed = changes(Fixed::new);
summary(fixed)

// %% [markdown]
// The search covers only this stage and these limits; the argument above is the reason to trust the rule elsewhere.

// %% tags=["check"]
{
    assert published.finding("safe").steps() == 5 : published;
    var asked = published.trace("safe").ofKind(Kind.SEND).stream().filter(e -> e.type().equals("ChangeServers")).map(e -> e.to().name());
    assert asked.toList().equals(List.of("n0", "n1")) : "who is asked";
    assert counterexample(published).text().contains("n0: leader, term 3, from step 4") : "n0 wins in step 4";
    assert fixed.holds("safe") && fixed.holds("both changes") && fixed.isExhaustive() : fixed;
}

// %% [markdown]
// ### The paper
//
// D. Ongaro, J. Ousterhout, *In Search of an Understandable Consensus Algorithm (Extended Version)*, 2014:
// [author's copy](https://raft.github.io/raft.pdf). Read §6 (membership changes), §7 (log compaction) and §8 (client interaction).

// %% [markdown] tags=["written:45-compare"]
// **Compare and contrast Raft and Paxos, as well as two-phase commit.** Six to ten sentences.
//
// <details><summary>Our answer, and five points yours should cover. Write yours first.</summary>
//
// Raft and Paxos solve the same problem; two-phase commit solves a different one. Raft and Paxos need only a majority to be up in order
// to decide, and the servers never disagree. Paxos decides one value; a log takes many runs of Paxos, which may finish in any order,
// so the log may have gaps. Raft is designed around a log from the start: entries come from one leader and in order, and only a server with
// every committed entry can lead. With a stable leader both need one round trip among the servers per command. Two-phase commit makes
// *different* participants do all or nothing. It needs a yes from each of them, so the transaction aborts if one of them cannot vote. If
// the coordinator falls silent after the votes, the participants are stuck. Two-phase commit can run on top of Raft or Paxos, so that
// neither the coordinator nor any participant is a single machine.
//
// **Score yourself**, one point for each of these:
//
// 1. Raft and Paxos replicate the same data on every server; two-phase commit makes different participants agree to do all or nothing.
// 2. A majority is enough for Raft and Paxos; two-phase commit needs every participant.
// 3. Two-phase commit blocks if the coordinator fails at the wrong moment; the others replace a leader that fails.
// 4. Paxos may fill the slots of a log in any order; Raft's logs have no gaps, and its leader must have every committed entry.
// 5. With a stable leader Raft and Paxos cost about the same: one round trip among the servers.
// </details>

// %% [markdown]
// ### Five questions
//
// 1. A client retries `put("x", 1)` without numbering its requests. Writing the same value twice looks harmless. When is it not?
// 2. Why must a snapshot hold the clients' latest request numbers?
// 3. Why may a server take a snapshot only of entries that are committed?
// 4. A cluster changes from the servers {a, b, c} to {a, b, c, d, e} in one step. Name two majorities that have no server in common.
// 5. One of three servers is down for good. Which of the three protocols in section 4 can still succeed?
//
// <details><summary>Short answers</summary>
//
// 1. When another client writes x between the two attempts. The retry then overwrites the newer value, so one request has taken effect
//    twice. · 2. Otherwise a server that starts from the snapshot would apply a repeated request again, while the other servers would
//    not. · 3. A later leader may replace an entry that is not committed, and a single entry cannot be taken back out of a snapshot. ·
//    4. For example {a, b} in the old configuration, and {c, d, e} in the new one. · 5. Paxos and Raft, which need only a majority.
//    Two-phase commit needs a yes from every participant, so it has to abort every transaction that involves this server.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | client session | what a service remembers about one client, such as the number of its latest request and the reply to it |
// | log compaction | a snapshot of the state replaces the log entries that led to it |
// | membership change | adding servers to a running cluster, or removing servers from it |
// | joint configuration | two sets of servers that apply at the same time: every decision needs a majority of each; changing servers this way is called *joint consensus* |
//
// ### Further
//
// - Take a shift in [the incident room](../7-incident-room/80-missing-orders.ipynb). This lesson will help you with one of its outages.
// - D. Ongaro, [*Consensus: Bridging Theory and Practice*](https://github.com/ongardie/dissertation), PhD thesis, Stanford 2014:
//   single-server membership changes (chapter 4), log compaction (chapter 5), clients (chapter 6). See also his correction to the
//   membership changes, posted [in 2015](https://groups.google.com/d/msg/raft-dev/t4xj6dJTP6E/d2D9LrWRza8J).
// - In [lab 60](../5-consistency/60-lab-kv.ipynb) you build a key-value store with sessions and snapshots yourself.
// - Open-ended exercise: Ongaro's correction describes two more cases, one in which two servers are added and one in which a server is
//   added and another removed. Adapt `Staged` and `changes`, and let the model checker find them. How many servers and steps does each
//   need?
