// %% [markdown]
// # 45b · From Raft's log to a service
//
// | | |
// |---|---|
// | **Time** | core 45 min · the paper 30 min |
// | **Needs** | [lesson 45](45-raft-log.ipynb): committed entries. Section 4 also uses [lesson 41](41-commit-protocols.ipynb) and [lesson 42](42-paxos.ipynb) |
// | **You can then** | make a retried request take effect only once; keep a log short with snapshots; change a cluster's membership safely; compare Raft with Paxos and two-phase commit |
// | **Its model** | network: loses, delays and reorders messages, and can be partitioned · processes: crash and come back with their disks · timing: none for safety |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.commit.*;
import distsys.algo.paxos.Paxos;
import distsys.algo.raft.*;
import distsys.algo.register.Register;

lesson("45b-raft-as-a-service", "0.1")

// %% [markdown]
// ## 1 · One request, applied twice
//
// Raft gives every server the same log. A service needs more than that: its clients retry, its disks fill up, and its servers have to be
// replaced. This lesson takes these problems in turn. (Throughout, § refers to a section of the Raft paper.)
//
// A client appends "a", and the response is lost. What can the client do but try again? We take a run without faults and repeat it with
// just that one message lost:

// %%
Run<Node<?>> appending(boolean session) {
    return cluster(3, Raft::new).seed(1).client("client", c -> {
        c.pause(ms(400));
        var store = session ? new RaftClient(c, 3) : new RaftClient(c, 3).withoutSession();
        store.append("x", "a");
        store.get("x");
    }).run(seconds(1));
}
String unanswered(boolean session) {
    var calm = appending(session);
    Event answer = calm.trace().ofKind(Kind.SEND).stream().filter(e -> e.to().name().equals("client") && e.payload().contains("Ok")).findFirst().get();
    return (String) calm.losing(answer.seq()).history(Raft.NotLeader.class).operations().getLast().output();
}
assert unanswered(false).equals("aa") && unanswered(true).equals("a");
"plain requests:    x = " + unanswered(false) + "\nnumbered requests: x = " + unanswered(true)

// %% [markdown]
// The log is consistent, but it holds the request twice. Consensus makes servers agree on what was requested; only the client can tell them
// that two requests are *the same one*. So the client numbers its requests, and the servers remember the number of each client's
// latest request, together with the response. A duplicate is not applied again; the client gets the saved response. With this
// *deduplication*, each request takes effect *exactly once*. The numbers and responses are part of the replicated state (§8), so every
// server recognizes the same duplicates.

// %%
Object lastRead(Run<?> run) {
    return run.history(Raft.NotLeader.class).operations().stream().filter(o -> o.isOk() && o.output() instanceof String)
            .map(Operation::output).findFirst().orElse("no response");
}
var unnumbered = appending(false);

unnumbered.touch().between(ms(398), ms(440)).fields("commitIndex").measure("x", r -> lastRead(r))
        .title("Plain requests again. Can you get x = aa without losing a message?")

// %% jupyter={"source_hidden": true}
// Spoiler: this cell checks the answer.
assert lastRead(unnumbered).equals("a") && lastRead(unnumbered.duplicating(81, ms(1))).equals("aa");
assert lastRead(unnumbered.crashingBefore(108, null)).equals("aa");

// %% [markdown]
// <details><summary>Answer</summary>
//
// Duplicate the client's request to the leader, n1. Or crash n1 just before it responds: the entry survives, and the client sends
// the request again, to the next leader.
// </details>
//
// ## 2 · Snapshots keep the log short
//
// Logs cannot grow forever. So a server saves a *snapshot* of its state, including the clients' latest request numbers, and discards the
// entries that led to it. This is called **log compaction** (§7). If a follower needs entries that the leader has discarded, the leader
// sends its snapshot instead. Here each server takes a snapshot every 10 entries, and one server is down while a client writes 25 entries.

// %%
List<Raft> servers(Run<?> run) { return run.nodes().stream().filter(Raft.class::isInstance).map(Raft.class::cast).toList(); }

var lagging = cluster(3, () -> new Raft(Options.PAPER.withSnapshotEvery(10))).seed(1)
        .client("client", c -> { c.pause(ms(400)); var store = new RaftClient(c, 3); for (int i = 1; i <= 25; i++) store.put("x", i); })
        .crash(s -> s instanceof Raft r && r.role() != Role.LEADER, ms(390), ms(1000)).run(ms(1100));

boolean caughtUp = servers(lagging).stream().allMatch(s -> s.log().snapshotIndex() == 20 && s.stateMachine().get("x").equals(25));

assert caughtUp;
lagging.logs("log").between(ms(980), ms(1100)).title("n0 catches up: a snapshot replaces the first twenty entries, and five more follow")

// %% [markdown]
// ## 3 · Changing membership one server at a time
//
// The list of servers is itself stored as a log entry, and each server uses the latest list in its log, even if that entry is not yet
// committed. While some servers still use the old list and others use the new one, two majorities may have no server in common. The paper's
// solution is *joint consensus*: during a change, the servers use a joint configuration, in which every decision needs a majority of both
// the old list and the new one (§6). The PhD thesis of Diego Ongaro, the paper's first author, offers a simpler method: add or remove only
// *one* server at a time, so that every majority of the old list overlaps every majority of the new one. A leader may begin a change only
// when the previous change in its log is committed.

// %%
var oneAtATime = "Each change adds or removes one server, and a leader makes one change at a time. Can a committed entry be lost?";
predict(oneAtATime, "", "no: the old and the new majorities always overlap", "only if a disk fails", "yes, if the leader changes at the wrong moment")

// %% [markdown]
// Let us ask the explorer. We start with four servers and request two changes, each of which removes one server. As in lesson 45,
// one timer fires or one request arrives in each step, and the network may be partitioned during up to two of the steps.

// %%
class AsPublished extends Raft {
    AsPublished() { super(Options.PAPER.withSingleServerChanges(true)); }
    @Override protected boolean mayChangeServers(int configurationIndex, int commitIndex, int committedTerm, int currentTerm) { return configurationIndex <= commitIndex; }
}
Raft.ChangeServers only(int... left) { return new Raft.ChangeServers(Arrays.stream(left).mapToObj(NodeId::of).toList()); }

/** Four servers, with up to two of these requests, two partitions and three timeouts, in every order. */
<N extends Raft> Exploration<N> changes(Supplier<N> server, Object... requests) {
    return explore(4, server).settling().cuts(2).timeouts(3).commands(2, requests)
            .always("safe", s -> Safety.violation(s.nodes()).isEmpty());
}
var published = changes(AsPublished::new, only(0, 1, 2), only(0, 1, 3));

assert published.finding("safe").steps() == 5;
System.out.println(reveal(oneAtATime, "yes, if the leader changes at the wrong moment"));
// The numbers of the events to draw: the two changes, and one round trip for each majority.
var decisive = Set.of(99, 127, 130, 133, 136, 137, 145, 152, 156, 158);
SpaceTime.of(published.spaceTime("safe").trace()).without(e -> !decisive.contains((int) e.seq())).withoutFields().rows("n0", "n2", "n1", "n3")
        .between(ms(3), ms(6)).saying(text -> text.contains("Reply") ? "Yes" : text.replaceAll("\\(.*", ""))
        .mark(99, "its list: n0, n1, n2").mark(127, "its list: n0, n1, n3")
        .violation(137, "majority: n1 + n3").violation(158, "majority: n0 + n2")
        .title("Two majorities have no server in common: n1 + n3, and n0 + n2")
        .subtitle("n0 and n1 each list only 3 of the 4 servers, so 2 servers are a majority")

// %% [markdown]
// The explorer finds a violation in five steps; the picture shows the decisive events of the last three.
//
// 1. n0 is elected.
// 2. While n0 is isolated, the others elect n1.
// 3. n0 still believes that it is the leader, and removes n3 from its list. No other server accepts this change.
// 4. While a partition separates n1 and n3 from n0 and n2, n1 removes n2. Its list is now n0, n1 and n3, so n1 and n3 are a majority, and
//    the change is committed.
// 5. n0 stands for election. *Its* list is n0, n1 and n2, so its own vote and n2's are enough, although it lacks the committed change. As
//    the leader, it will overwrite that entry.
//
// Each change removed only one server. But both started from the same list of four, so the two resulting lists differ by two servers.
//
// The method had already been published and built into products when Ongaro announced this bug on the Raft mailing list in 2015. The fix is
// that a leader must not change the list until it has committed an entry from its own term. Then a majority of the original four servers
// has an entry that n0 lacks, and n0 can no longer be elected. This is the same idea as in section 4 of lesson 45: *first commit an entry
// from your own term*. Our `Raft` has this rule. We search again, and now also allow a write, so that a leader can have an entry of its own
// to commit:

// %%
var corrected = changes(() -> new Raft(Options.PAPER.withSingleServerChanges(true)), only(0, 1, 2), only(0, 1, 3),
                new Raft.Put("x", 1))
        .sometimes("a server is removed", s -> any(s, server -> server.configuration().servers().size() < 4));

assert corrected.holds("safe") && corrected.holds("a server is removed") && corrected.isExhaustive();
corrected

// %% [markdown]
// ## 4 · Raft, Paxos and two-phase commit
//
// All three protocols make several servers agree. In Paxos (lesson 42) a majority chooses one value. In two-phase commit (lesson 41) each
// participant holds different data, and either all of them apply their changes or none does: a coordinator asks, every participant votes,
// and the coordinator decides. We run three servers of each kind (for two-phase commit: three resource managers and their coordinator),
// each 10 ms from every other. We try three cases: nothing fails; one server is down; and the server in charge crashes halfway through.

// %%
<N extends Node<?>> Cluster<N> even(Cluster<N> cluster) { return cluster.latency(constant(ms(10))).seed(1).until(seconds(20)); }

/** One value for one place of a log. The client proposes it to one server after another until one answers, {@code tries} at most. */
Cluster<Node<?>> paxos(int tries) {
    return even(cluster(3, () -> new Paxos(3)).client("client", c -> {
        for (int i = 0; i < tries; i++) {
            try {
                c.call(c.node(i), new Register.Put(1, 'A'), ms(300));
                return;
            } catch (Client.TimedOut silence) { }
        }
    }));
}
/** Two writes; the first one finds the leader. Heartbeats are rare, so that they do not get counted. */
var calmRaft = Options.PAPER.withElectionTimeout(ms(300), ms(600)).withHeartbeat(ms(150));
var raftServers = even(cluster(3, () -> new Raft(calmRaft)).client("client", c -> {
    c.pause(ms(1_000));
    var store = new RaftClient(c, 3);
    store.put("x", 1);
    c.pause(ms(50));
    store.put("x", 2);
}));
/** The coordinator is node 0. */
var transaction = even(cluster(1, Coordinator::new).with(3, ResourceManager::new));

// %%
/** The messages sent between the client's last request and its response, and the time that this took, in message delays. */
String cost(Run<?> run) {
    Operation last = run.history(Raft.NotLeader.class).operations().getLast();
    long sent = run.trace().ofKind(Kind.SEND).stream().filter(e -> e.time() >= last.calledAt() && e.time() <= last.returnedAt()).count();
    return "%d / %d".formatted(sent, (last.returnedAt() - last.calledAt()) / 10_000_000);
}
String end(Run<?> run) { return run.history(Raft.NotLeader.class).operations().getLast().outcome() == Operation.Outcome.OK ? "goes on" : "blocks"; }
boolean decided(Run<?> run) { return run.nodes().stream().anyMatch(s -> s instanceof Paxos p && p.decided() != null); }
String phase(Run<Node<?>> run) { return ((ResourceManager) run.node(1)).phase().name().toLowerCase(); }

var calm = transaction.run();
long crossings = calm.trace().ofKind(Kind.DELIVER).getLast().time() / 10_000_000 - 1;           // the managers prepare for 10 ms first
// Two places of one log: each is a run of its own, and the second does not wait for the first.
boolean first = decided(paxos(1).crash(0, ms(25)).run()), second = decided(paxos(1).run());
String[][] rows = {
        {"", "messages / delays", "one is down", "the one in charge crashes", "gaps in the log"},
        {"Paxos, one value", cost(paxos(3).run()), end(paxos(3).crash(2, ms(0)).run()), end(paxos(3).crash(0, ms(25)).run()), !first && second ? "allowed" : "none"},
        {"Raft, one entry", cost(raftServers.run()), end(raftServers.crash(2, ms(0)).run()), end(raftServers.crash(s -> s instanceof Raft r && r.role() == Role.LEADER, ms(1_125)).run()), "refused"},
        {"two-phase commit", calm.sent() + " / " + crossings, phase(transaction.crash(3, ms(5)).run()), phase(transaction.crash(0, ms(15)).run()) + ", forever", "no log"}};
assert Arrays.deepToString(rows).endsWith("""
        [Paxos, one value, 12 / 6, goes on, goes on, allowed], \
        [Raft, one entry, 6 / 4, goes on, goes on, refused], \
        [two-phase commit, 6 / 2, aborted, prepared, forever, no log]]""");
for (String[] row : rows) System.out.printf("%-18s %-22s %-13s %-26s %s%n", (Object[]) row);

// %% [markdown]
// **Messages.** The second number counts *message delays*: the length of the longest chain of messages in which each has to wait for the
// one before. Each delay takes 10 ms. For Paxos and Raft, two of the messages and delays are the client's request and the response;
// two-phase commit has no client here. Paxos uses another two of its messages to tell the other servers what was decided; a Raft leader
// includes this news in its next message.
//
// A Paxos proposer asks two questions for each value: *may I propose?* and then *will you accept this value?* Raft asks the first one only
// once per term, in the election. Paxos with a stable leader (multi-Paxos) does the same, and then needs as few messages as Raft. Two-phase
// commit needs only six messages here, because every participant prepares without being asked. A coordinator that asked them to prepare
// would send three more.
//
// **Failures.** Paxos and Raft need a majority of the servers, and any majority will do. Two-phase commit needs *every* participant,
// because each holds different data: if one is down before it has voted, no other can take its place, so the transaction is aborted. If the
// coordinator falls silent, the participants that have prepared must wait, because they have promised to follow its decision. The protocols
// solve different problems; systems such as Spanner make each participant of a two-phase commit a group of Paxos servers, so that a single
// crash cannot make a participant unavailable for long.
//
// **Gaps.** Each place of a log is a separate run of Paxos, so a later place can be filled even if the proposer for an earlier one has
// crashed. A Raft follower refuses an entry if it lacks the one before it, as we saw in lesson 45. So Raft's logs have no gaps for a new
// leader to fill, and a single number says how much of the leader's log a server has.

// %% [markdown]
// ## 5 · Measured against the paper

// %%
var table = comparison("Ongaro and Ousterhout 2014, §6 to §8")
        .check(unanswered(false).equals("aa"), "a retried command may be executed twice", "§8", "x = aa; numbered, x = a", "one lost response")
        .check(caughtUp, "a snapshot brings a lagging follower up to date", "§7", "a snapshot of 20 entries, then 5 entries", "one of 3 servers was down")
        .check(!published.holds("safe"), "single-server changes, as first published, are unsafe", "Ongaro, 2015", "unsafe after 5 steps", "4 servers, 2 changes")
        .check(corrected.holds("safe"), "committing an entry first prevents it", "Ongaro, 2015", "no loss in %,d states".formatted(corrected.states()), "2 requests, 2 partitions, 3 timers");

assert table.agrees();
table

// %% [markdown]
// ## The paper
//
// D. Ongaro, J. Ousterhout, *In Search of an Understandable Consensus Algorithm (Extended Version)*, 2014:
// [author's copy](https://raft.github.io/raft.pdf). Read §6 (membership changes), §7 (log compaction) and §8 (client interaction).

// %% [markdown] tags=["written:45-compare"]
// **Compare and contrast Raft and Paxos, as well as two-phase commit.** Six to ten sentences. Use the table in section 4.
//
// <details><summary>Our answer, and five points yours should cover. Write yours first.</summary>
//
// Raft and Paxos solve the same problem; two-phase commit solves a different one. Raft and Paxos let several servers agree as long as any
// majority is up, and the servers never disagree. Paxos decides one value; a log takes many runs of Paxos, which may finish in any order,
// so the log may have gaps. Raft is designed around a log from the start: entries come from one leader and in order, and only a server with
// every committed entry can lead. With a stable leader both need one round trip among the servers per command. Two-phase commit makes
// *different* participants do all or nothing. It needs a yes from each of them, so the transaction aborts if one of them cannot vote. If
// the coordinator falls silent after the votes, the participants are stuck. Two-phase commit can run on top of Raft or Paxos, so that no
// participant is a single machine.
//
// **Score yourself**, one point for each of these:
//
// 1. Raft and Paxos replicate the same data on every server; two-phase commit makes different participants agree to do all or nothing.
// 2. A majority is enough for Raft and Paxos; two-phase commit needs every participant.
// 3. Two-phase commit blocks if the coordinator fails at the wrong moment; the others replace a leader that fails.
// 4. Paxos may fill places of a log in any order; Raft's logs have no gaps, and its leader must have every committed entry.
// 5. With a stable leader Raft and Paxos cost about the same: one round trip among the servers.
// </details>

// %% [markdown]
// ## Five questions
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
//    4. For example {a, b} under the old list, and {c, d, e} under the new one. · 5. Paxos and Raft, which need only a majority.
//    Two-phase commit needs a yes from every participant, so it has to abort every transaction that involves this server.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | log compaction | a snapshot of the state replaces the log entries that led to it |
// | membership change | adding servers to a running cluster, or removing servers from it |
// | joint configuration | two lists of servers that apply at the same time: every decision needs a majority of each; changing servers this way is called *joint consensus* |
//
// ## Further
//
// - D. Ongaro, [*Consensus: Bridging Theory and Practice*](https://github.com/ongardie/dissertation), PhD thesis, Stanford 2014:
//   single-server membership changes (chapter 4), log compaction (chapter 5), clients (chapter 6). See also his correction to the
//   membership changes, posted [in 2015](https://groups.google.com/d/msg/raft-dev/t4xj6dJTP6E/d2D9LrWRza8J).
// - In [lab 60](../5-consistency/60-lab-kv.ipynb) you build deduplication and snapshots yourself.
// - Open-ended exercise: Ongaro's correction describes two more cases, one in which two servers are added and one in which a server is
//   added and another removed. Let the explorer find them. How many servers and steps does each need?
