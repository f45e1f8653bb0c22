// %% [markdown] tags=["edition:6"]
// # 44 · Raft election
//
// **How can servers choose a leader by themselves, when they cannot tell a dead one from a slow one?**
//
// A protocol with one fixed server in charge, such as that of lesson 41, can stall for as long as that server is down. A practical system
// replaces that server. Kubernetes, which runs programs on clusters, keeps its state in a database called etcd. When etcd's leading server
// dies, the others replace it before anyone is alerted. They use a protocol called Raft, whose election fits in about 70 lines. On this
// page you will read those lines, run them and break them.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.ElectionFigures.*;
import static distsys.figures.ElectionGroups.*;
import static org.junit.jupiter.api.Assertions.*;
import distsys.algo.raft.*;
import distsys.algo.raft.VoteRule.Last;
import distsys.algo.rigs.VoterRig;
import distsys.run.Fault;
import distsys.run.explore.*;
import distsys.testing.GradedTests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

lesson("44-raft-election")

// %% jupyter={"source_hidden": true}
// Drawing: five servers replace a crashed leader
leaderIsReplaced()

// %% [markdown]
// Each lane is a server with a copy of the database. One of them, the **leader** (lesson 26's primary), decides the order of all writes. It
// keeps telling the others, its **followers** (the backups), that it is alive. When it crashes, those messages stop.
//
// A follower that has heard from no leader for 150 to 300 ms becomes a *candidate*: it votes for itself, and asks the others for their
// votes. Three of the five votes win. Look for the two thin amber bars. Each is a whole election, which is over in a few milliseconds and
// begins a new numbered *term*.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 20–35 min · optional: writing the vote 20–35 min, the paper 90 min |
// | **Needs** | [14](../1-the-problem/14-failure-modes.ipynb): timeouts and quorums · [26](../2-filesystems/26-replication-and-failover.ipynb): logs and failover |
// | **Goals** | say what a leader is for; write down how Raft elects a leader; explain which rule prevents which disaster; test a voter |
// | **Assumptions** | network: delays, loses, partitions · processes: crash and restart with their disk · timing: matters only for progress |

// %% [markdown]
// ## 1 · Five healthy servers, and no leader
//
// "150 to 300 ms" looks sloppy, so let's make every timeout exactly 150 ms. No server crashes, and every message arrives after 2 ms. Ten
// seconds should be plenty to elect a leader.

// %%
var sameForAll = Options.PAPER                         // the Raft paper's settings
        .withElectionTimeout(ms(150), ms(150));        // least, most
var stuck = cluster(5, () -> new Raft(sameForAll))     // the course's complete Raft
        .latency(constant(ms(2))).run(seconds(10));
firstElections(stuck)

// %% [markdown]
// All five time out at the same instant, so each has voted for itself before any request reaches it. That makes five candidates with one
// vote each. 150 ms later they do it again, and after ten seconds they have held 66 elections without a winner.
//
// An election in which no candidate gets a majority, because the votes are divided like this or 2–2–1, is a **split vote**. Servers that
// behave exactly alike repeat it forever, so Raft makes its timeouts random on purpose. *Try it:* change the second 150 to 300.
//
// ## 2 · How it works
//
// ### What the leader is for
//
// Suppose that Ann writes `x = 1` just as Bob writes `x = 2`. If each of them sent the command to every server, some servers would get
// Ann's first and others Bob's, and the copies would end up different. [Lesson 26](../2-filesystems/26-replication-and-failover.ipynb) gave
// the cure, a replicated state machine: all servers apply the same list of deterministic commands, the log, in the same order. Each item in
// that list is called an **entry**.
//
// So the servers must agree on whose command is entry 1, then on entry 2, and so on. Each of these is a case of *consensus*
// ([lesson 40](40-consensus-and-flp.ipynb)): no two servers may decide differently (*agreement*), they must pick a command that was
// proposed (*validity*), and every server that stays up must eventually decide (*termination*). Either command will do, so no server has a
// veto, and we need not wait for them all.
//
// Raft's solution is to let the leader choose. It appends each command to its own log, and copies the new entry to the followers.

// %% jupyter={"source_hidden": true}
// Drawing: the path of one write through a Raft cluster
pathOfOneWrite()

// %% [markdown]
// Once the leader has stored its new entry on a majority of all servers, the entry is *committed*, which means final. The servers only
// store the command, and do not vote on it. (Lesson 45 adds a condition for entries that a leader inherits.) Because a majority is enough,
// five servers can keep working while two are down. In general, surviving *f* crashes takes 2*f* + 1 servers.
//
// Our question is who takes over when the leader fails. Lesson 26 asked a controller, but a controller can fail too, so Raft's servers
// settle it among themselves.
//
// ### Terms
//
// Suppose that the leader, n1, freezes for a second. To the others that looks just like a crash, so they elect n2. Then n1 wakes up and
// carries on as if nothing had happened. A follower now gets orders from both. Which should it obey?
//
// Raft answers that by numbering its elections, like the epochs of lesson 26. A **term** begins with an election and lasts until the next
// one, so n1 leads term 1, and n2 leads term 2. (If the vote splits, the term has no leader.) Each server remembers the highest term that
// it has seen, and puts it in every message. That makes terms a *logical clock*, a counter that orders events without measuring time. With
// it, a receiver can tell old news from new:
//
// - A message from an *earlier* term is rejected, because its sender is out of date. So the follower refuses n1's orders.
// - A message from a *later* term makes the receiver adopt that term and become a follower, whatever it was before. So n1 steps down as
//   soon as it hears from n2.
//
// ### One election
//
// 1. Every server starts as a follower, and picks a random time between 150 and 300 ms to wait for a leader. This is its **election
//    timeout**.
// 2. The first server to time out increments its term, becomes a candidate and votes for itself. It saves the term and its vote to disk,
//    picks a new timeout, and sends `RequestVote` to all the others.
// 3. Each server has one vote per term, which goes to the first candidate that asks. (Section 5 adds a condition.) It saves the term and
//    its vote to disk, replies `Vote`, and restarts its own timer to give the candidate time to win.
// 4. With votes from a majority of all servers, the candidate becomes the leader. It sends the others a `Heartbeat` immediately, and then
//    every 50 ms.
// 5. Each heartbeat restarts the followers' timers. If the heartbeats stop, we are back at step 2.
//
// Press **Play**, and watch the ring around each server: it is the election timer. When there is a leader, click it to crash it.

// %% jupyter={"source_hidden": true}
// Drawing: an election among five servers
cluster(5, Raft::new).seed(1).run(seconds(1)).view(Views.RAFT)
        .request("RequestVote").title("The first server to time out wins in one round trip")

// %% [markdown]
// What becomes of a candidate that does not win? If it gets a heartbeat from its own term, a rival has won, so it goes back to being a
// follower. It does the same if it hears of a later term. Otherwise its timer runs out again, and it tries once more in the next term. With
// that, you know every way in which a server changes its role.

// %% jupyter={"source_hidden": true}
// Drawing: how a server changes its role (figure 4 of the Raft paper)
threeRoles()

// %% [markdown]
// ### Your turn: the vote
//
// In this optional exercise you write step 3, what a server does when a candidate asks for its vote. There are three stages, and our code
// fills in for those that you have not reached.
//
// All that a server keeps on disk about elections is its `Ballot`, which you get as `mine`. Its `term()` is the latest term that the server
// has seen, and `votedFor()` is its vote in that term, or null. Return the ballot **as it is after the request**: either `mine` or a
// `new Ballot(term, votedFor)`. The server saves it and then replies.
//
// **Stage 1: terms.** The candidate's term is `asked.term()`. If that is later than the server's, adopt it, and leave the old vote behind,
// since it belongs to the old term. A request from an earlier term changes nothing. You need not grant votes yet, so keep the ballot if the
// terms are equal, and ignore `last`.

// %%
class MyVote implements VoteRule {
    public Ballot vote(Ballot mine, Last last, Request asked) {
        // BEGIN SOLUTION
        // Terms never go back, or the server could vote in one of them twice.
        if (asked.term() < mine.term()) return mine;
        // A vote belongs to its term, so a later term begins without one.
        Ballot now = asked.term() > mine.term() ? new Ballot(asked.term(), null) : mine;
        // A leader needs every committed entry. Terms come first, because a long
        // log may be full of entries that a deposed leader never committed.
        boolean isUpToDate = asked.last().term() > last.term()
                || asked.last().term() == last.term() && asked.last().index() >= last.index();
        // Any two majorities share a server, so one vote per term means at most
        // one leader. A refusal still adopts the later term.
        return now.votedFor() == null && isUpToDate ? new Ballot(now.term(), asked.candidate()) : now;
        // END SOLUTION
    }
}

// %% tags=["optional"]
grade("44-vote", MyVote.class)

// %% [markdown]
// ### Why a term cannot have two leaders
//
// Suppose that n0 and n4 time out together, and both stand in term 1. You are the network, and decide which voters hear from each of them.
// Try to make both win. Then switch off step 3's rule, one vote per term, and try again.

// %% jupyter={"source_hidden": true}
// Drawing: two candidates compete for three voters
twoCandidates()

// %% [markdown]
// With the rule on, it cannot be done. Any two majorities overlap, in a cluster of any size, and a server in both would have to vote twice.
// Not even a crash makes it forget its first vote, which is on disk. So a term has at most one leader, which is called **election safety**.
// Notice that we never mentioned time, so no slow message and no wrong clock can break it.

// %% [markdown]
// ### Stage 2: one vote per term
//
// Now extend `MyVote` to grant votes. The server replies yes if the ballot that you return names `asked.candidate()` and has the term of
// the request. The first candidate to ask in a term gets the vote, which is final for that term. A request from an earlier term gets none.
// Note that a server can be in a term without having voted in it.

// %% tags=["optional"]
grade("44-vote", MyVote.class)

// %% [markdown]
// ### Why there is usually a leader
//
// "At most one" leaves open whether there will be a leader at all. That is a question of liveness, and it does depend on timing. With
// random timeouts, one server usually wakes up first, and its request arrives before the others have voted for themselves. If the vote
// splits anyway, each candidate picks a *new* timeout. As long as timeouts vary by much more than a message takes, they are unlikely to
// collide again.
//
// How long should the timeout be? Suppose that it takes 15 ms to send a request to all servers and get their replies, disk writes included.
// The Raft paper calls this the *broadcast time*. With a timeout of 20 ms, one late heartbeat could depose a healthy leader, and rivals
// could time out before an election is over. With a timeout of a minute, every crash of a leader would stop the service for about that
// long. So we want the following, where ≪ means "is much less than":
//
// > **broadcast time ≪ election timeout ≪ time between failures**
//
// The timeout should be at least ten broadcast times or so. That leaves plenty of room, because a broadcast typically takes 0.5 to 20 ms,
// and a server runs for months. If we choose badly, the cluster is unavailable more often, but never unsafe.
//
// So of the three properties of consensus, Raft always guarantees agreement and validity. What it gives up is the guarantee of termination,
// because unbounded delays can prevent a decision in any deterministic protocol that tolerates a crash (lesson 40). To finish, it needs a
// majority that can communicate in time. It also needs the other servers to leave that majority in peace, because any of them can depose a
// leader just by starting an election with a later term. You can try that in section 3.

// %% [markdown]
// ## 3 · The protocol in Java
//
// Let's write the election ourselves, beginning with the messages and the state. Notice how little has to survive a crash: only `term` and
// `votedFor` go to disk, and `start` reads them back after a restart. As before, a timer is a message that a server sends to itself, and
// `after` sets it or restarts it.

// %%
abstract class ServerBase extends Node<Object> {
    interface Message { int term(); }                  // the sender's term
    record RequestVote(int term) implements Message {}
    record Vote(int term) implements Message {}
    record Heartbeat(int term) implements Message {}
    record ElectionTimeout() {}
    record HeartbeatTimeout() {}
    record Saved(int term, NodeId votedFor) {}

    int term;                              // on disk: the highest term seen
    NodeId votedFor;                       // on disk: my vote in that term, or null
    Role role = Role.FOLLOWER;             // or CANDIDATE, or LEADER
    Set<NodeId> votes = new TreeSet<>();   // who voted for me
    int minTimeout, maxTimeout;            // in ms

    @Override protected void start() {
        Saved saved = disk().read("state", new Saved(0, null));
        term = saved.term();
        votedFor = saved.votedFor();
        resetElectionTimer();
    }
    void save() { disk().write("state", new Saved(term, votedFor)); disk().sync(); }
    void resetElectionTimer() {
        after(random().delay(ms(minTimeout), ms(maxTimeout)), new ElectionTimeout());
    }
}

// %% [markdown]
// Now for the behaviour. Before `receive` looks at what a message says, it compares the terms. The last four methods are steps 2 to 5 of
// the election; in them, `size()` is the number of servers, and `broadcast` sends a message to all the others. Five lines are marked
// `RULE`; rule 3 is the one that you switched off in the picture.

// %%
class Server extends ServerBase {
    Server(int min, int max) { minTimeout = min; maxTimeout = max; }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Message m) {
            if (m.term() < term) return;               // RULE 1: ignore old terms
            if (m.term() > term) adoptTerm(m.term());
        }
        switch (msg) {
            case ElectionTimeout _ when role != Role.LEADER -> startElection();
            case RequestVote _ -> grantVote(from);
            case Vote _ when role == Role.CANDIDATE -> countVote(from);
            case HeartbeatTimeout _ when role == Role.LEADER -> sendHeartbeats();
            case Heartbeat _ -> { role = Role.FOLLOWER; resetElectionTimer(); }
            default -> {}                              // meant for an earlier role
        }
    }
    void adoptTerm(int later) {
        if (role == Role.LEADER) resetElectionTimer();
        role = Role.FOLLOWER;                          // RULE 2: step down
        term = later; votedFor = null; save();
    }
    void startElection() {
        role = Role.CANDIDATE;
        term++; votedFor = id(); save();
        resetElectionTimer();                          // to retry if no server wins
        broadcast(new RequestVote(term));
        votes.clear();
        countVote(id());
    }
    void grantVote(NodeId candidate) {
        boolean taken = votedFor != null && !votedFor.equals(candidate);
        if (taken) return;                             // RULE 3: one vote per term
        votedFor = candidate;
        save();                                        // RULE 4: save, then reply
        send(candidate, new Vote(term));
        resetElectionTimer();
    }
    void countVote(NodeId voter) {
        votes.add(voter);
        if (votes.size() <= size() / 2) return;        // RULE 5: wait for a majority
        role = Role.LEADER;
        sendHeartbeats();
    }
    void sendHeartbeats() {
        broadcast(new Heartbeat(term));
        after(ms(minTimeout).dividedBy(3), new HeartbeatTimeout());
    }
}

// %% [markdown]
// Compared with the Raft paper, we have simplified three things. We have no log yet, so `Heartbeat` stands in for `AppendEntries`, the
// message that copies entries. We do not resend a request that gets no reply. And our servers refuse by staying silent, whereas in the
// paper a refusal is a reply with the server's term, from which an outdated sender learns that it must step down.
//
// ### Two leaders at once
//
// You will often read that Raft has one leader at a time. Is that true? Let's keep the leader running, but cut it off from the others for
// 600 ms.

// %%
var cutOff = cluster(5, () -> new Server(150, 300)).seed(1)   // timeouts in ms
        .partition(s -> s.role == Role.LEADER, ms(400), ms(1000))   // from, until
        .run(ms(1300));
whoLeadsWhen(cutOff)

// %% [markdown]
// Look at the two blue bars: for more than 400 ms, both n0 and n1 act as leader. Nothing tells n1 that it has been replaced until the
// partition heals. But they lead different terms, so election safety holds.
//
// Can n1 do any harm in the meantime? With a log, it could still accept writes and append them. But as the leader of term 1, **it cannot
// commit any write that arrives after n0 has won**. That would take a majority, and every majority includes a server that has voted in
// term 2 and now rejects term 1. Late replies could still let it commit an earlier write, if a majority stored that while in term 1. This
// is safe, because section 5's rule ensures that n0 has such a write too.
//
// The real danger is a read: if n1 answers from its own copy, it may miss what n0 has committed. One cure is to check with a majority
// before answering (lesson 47). Once the partition heals, n1 hears of term 2 and becomes a follower. Like any other server, it may lead
// again if it wins a later term.
//
// *Try it:* cut off a `FOLLOWER` instead. It starts one hopeless election after another, so its term climbs, and when it returns, that term
// forces a healthy leader to step down. This is safe, but it interrupts the service. The usual cure is a
// [pre-vote](#The-server-that-comes-back:-pre-vote), in which a server asks whether it could win before it increments its term.

// %% [markdown]
// ## 4 · Break a rule
//
// A few good runs prove little, because a bug may need one unlucky order of events. So we turn to the model checker of lesson 00, which
// tries *every* order of messages, timeouts and crashes within the limits that we set. After each step, it tests whether two leaders share
// a term.

// %%
boolean oneLeaderPerTerm(List<Server> servers) {
    var leaders = servers.stream().filter(s -> s.role == Role.LEADER).toList();
    return leaders.stream().map(s -> s.term).distinct().count() == leaders.size();
}
Exploration<Server> search(Supplier<Server> server) {
    return explore(3, server).timeouts(2).crashes(1).restarts(1)      // at most
            .always("one leader per term", s -> oneLeaderPerTerm(s.nodes()));
}
var intact = search(() -> new Server(150, 300));
intact.verdict()

// %% [markdown]
// It finds no violation. But does the election need all its rules? Saving each vote to disk is slow, for example. In this optional puzzle
// that rule is gone, and you do the searching: try to elect two leaders in one term.

// %% tags=["recorded"]
// Level: One less disk write
distsys.levels.Levels.named("unsaved-vote")

// %% [markdown]
// <details><summary>One way to win</summary>
//
// Let two servers time out. The third votes for one of them, crashes and forgets that vote, and then votes for the other.
// </details>
//
// A server that forgets its vote can vote twice, as n2 did when you switched off rule 3. That is why the term and the vote must be on disk
// *before* the reply leaves. The role need not be saved, since it is always safe to restart as a follower.
//
// The other rules are needed too, and the model checker can [show you why](#Is-every-rule-needed?).

// %% [markdown]
// ## 5 · Not every server may win
//
// So far, any server could win. But followers make their logs match the leader's, so what if the winner has missed a write? Let's try it
// with the complete `Raft`, changed so that its voters ignore the logs, as ours do. Server n0 is cut off while Ann writes `x = 1`, and
// returns after a second.

// %%
class Blind extends Raft {                 // any candidate's log will do
    @Override protected boolean isUpToDate(int theirLastTerm, int theirLastIndex,
            int myLastTerm, int myLastIndex) { return true; }
}
Run<?> missedWrite(Supplier<Raft> server) {
    return cluster(3, server).seed(1).partition(ms(0), ms(1000), 0)    // isolate n0
            .client("Ann", ann -> new RaftClient(ann, 3).put("x", 1))
            .always("leaders have all committed entries",     // a claim, and its test
                    Safety::leaderCompleteness)
            .run(seconds(2));              // stops as soon as that claim fails
}
var blind = missedWrite(Blind::new);       // try Raft::new
lastElection(blind)

// %% [markdown]
// While n0 was alone, its term climbed, so on its return it deposes the leader and is elected. Now look for the entry `x=1`. Both followers
// have it, and Ann has been told that it is committed, but the new leader's log is empty. If we let the run go on, n0 would overwrite her
// write on the other servers.
//
// Raft could make the winner fetch what it lacks, but it does something simpler: it does not let n0 win. A candidate says in `RequestVote`
// where its log ends, and a server refuses a candidate whose log is behind its own. This is the **election restriction**.
//
// When is a log behind? Length alone would mislead us, because a leader that is cut off can pile up entries that will never be committed.
// Terms are a better guide, and every entry carries the term of the leader that created it. Take a voter whose three entries have the terms
// `1 1 2`:
//
// | the candidate's log | may it get the vote? |
// |---|---|
// | `1 1 1 1 1` | no: it is longer, but ends in an earlier term |
// | `1 3` | yes: it is shorter, but ends in a later term |
// | `1 1 2` | yes: it ends in the same term, and is just as long |
//
// In general, of two logs, the one whose last entry has the later term is more **up to date**. If those terms are equal, the longer one is.
//
// ### Why the winner has every committed entry
//
// Replay the election with this rule. Ann's write is committed, so a majority holds it, namely n1 and n2. A winner needs a majority too, so
// n0 needs one of those two, and both refuse.
//
// In general, every majority of voters includes a server that holds the committed entry, and that server refuses a candidate whose log is
// behind its own. So every later leader has every committed entry, which is called **leader completeness**. Lesson 45 shows when comparing
// only the *last* entries is enough for this.

// %% [markdown]
// ### Stage 3: compare logs
//
// Add the election restriction to `MyVote`. The server's last entry is `last`, and the candidate's is `asked.last()`. Each has a `term()`
// and an `index()`, which is its position in the log, counted from 1. For an empty log, both are 0.
//
// Refuse a candidate whose log is less up to date than the server's: it ends in an earlier term, or it ends in the same term but is
// shorter. Adopt a later term whether or not the candidate gets the vote.

// %% tags=["optional"]
grade("44-vote", MyVote.class)

// %% [markdown]
// ## 6 · Test someone else's voter
//
// A voter's bug may take a cluster months to expose. With one server and a few well-chosen messages, you can expose it every time. This
// server, n0, begins in term 0 with an empty log, and promises:
//
// 1. **Terms only rise.** It adopts any later term that it hears of, even from a candidate that it refuses. An earlier term gets no vote.
// 2. **One vote per term,** for the first candidate whose log is at least as up to date as its own. If that candidate asks again, it may get
//    the vote again, or not.
// 3. **Term, vote and log survive a power cut,** at any moment. If the power fails during a request and no vote arrives, the request may or
//    may not have had its effect.
// 4. **It starts an election 150 to 300 ms** after it last started up, granted a vote, heard from a current leader or started an
//    election. It then moves to the next term, and votes for itself.
//
// Write JUnit tests, as in [lesson 13](../1-the-problem/13-rpc-and-threads.ipynb). Each gets a new voter, and plays n1 and n2:
//
// | call | what happens |
// |---|---|
// | `voter.ask("n1", 3, new Last(2, 5))` | n1 asks for the vote in term 3, and its log ends with an entry of term 2 at index 5. Returns whether the vote arrives |
// | `voter.askAndCrash("n1", 3, last, steps)` | the same, but the power fails after that many steps, and the voter restarts. A step is a sync or a reply, and a request takes at most three |
// | `voter.append(new Last(2, 5))` | the leader of term 2 makes the voter's log end there, unless the voter is in a later term |
// | `voter.restart()` | the power fails between two messages |
// | `voter.pause(ms(100))` | time passes; keep it to a few seconds. Any other call takes less than a millisecond |
// | `voter.elections()` | returns how many elections it has started |
//
// All your tests must pass on three right designs. Then you earn points for each of the eight wrong ones that breaks a promise in a test,
// and makes that test fail. To try each number of steps, use `@ParameterizedTest @ValueSource(ints = {0, 1, 2, 3})` and a first parameter `int steps`.

// %%
class VoterTest implements GradedTests {
    final Last empty = new Last(0, 0);

    @Test void theFirstCandidateGetsTheVote(VoterRig voter) {
        assertTrue(voter.ask("n1", 1, empty));
    }

    @Test void oneVotePerTerm(VoterRig voter) {
        // BEGIN SOLUTION
        assertTrue(voter.ask("n1", 2, empty));
        assertFalse(voter.ask("n2", 2, empty));
        assertFalse(voter.ask("n2", 1, empty));
    }

    @Test void aLogThatIsBehindIsRefused(VoterRig voter) {
        voter.append(new Last(2, 5));
        assertFalse(voter.ask("n1", 3, new Last(1, 9)));
        assertFalse(voter.ask("n1", 5, new Last(2, 4)));
        // The refused request has still raised the term to 5.
        assertFalse(voter.ask("n2", 4, new Last(2, 5)));
    }

    @ParameterizedTest @ValueSource(ints = {0, 1, 2, 3})
    void aVoteSurvivesACrash(int steps, VoterRig voter) {
        // Without a vote for n1, either answer to n2 would be right.
        if (voter.askAndCrash("n1", 1, empty, steps)) assertFalse(voter.ask("n2", 1, empty));
    }

    @Test void refusedRequestsDoNotPutOffAnElection(VoterRig voter) {
        voter.append(new Last(2, 5));
        for (int i = 0; i < 4; i++) {
            voter.pause(ms(100));
            voter.ask("n1", 1, empty);
        }
        assertTrue(voter.elections() > 0);
        // END SOLUTION
    }
}

// %%
grade("44-tests", VoterTest.class)

// %% [markdown]
// ## What to remember
//
// - A term has at most one leader, because each server votes once per term, saves that vote, and any two majorities overlap.
// - A later term overrules an earlier one. A replaced leader may keep running, but it cannot commit writes that arrive after its
//   successor has won.
// - Voters refuse a candidate whose log is behind theirs, so the winner has every committed entry.
// - Safety assumes that servers follow the protocol and that disks keep what was synced. Only progress depends on timing.
//
// Test yourself:
//
// 1. Two of five servers are down. How many votes does a candidate need?
// 2. Does a cluster of four survive more crashes than a cluster of three?
// 3. A server refuses a candidate from a later term because the candidate's log is behind. What has changed for the voter?
// 4. One server's log has nine entries and ends in term 2; another's has four and ends in term 3. Which may vote for the other?
//
// <details><summary>Short answers</summary>
//
// 1. Three: a majority of all servers, not of those that are up.
// 2. No. A majority of four is three, so both survive one crash.
// 3. It has adopted the later term, in which it has not yet voted. If it was a candidate or the leader, it is now a follower.
// 4. The first may vote for the second, but not the other way round: the last term counts before the length.
// </details>

// %% [markdown]
// ## The readings
//
// These are optional. The paper is D. Ongaro and J. Ousterhout,
// [*In Search of an Understandable Consensus Algorithm (Extended Version)*](https://pdos.csail.mit.edu/6.824/papers/raft-extended.pdf),
// 2014 (the short version is [at USENIX](https://www.usenix.org/node/184041)). Its aim was an algorithm that is easier to understand than
// its predecessor, Paxos. For this lesson, read §5.1, §5.2, §5.4.1, §5.6 and §9.3, and look for three things:
//
// 1. In §5.2: what did the authors try before random timeouts, and why did they drop it?
// 2. In §5.4.1: what must other algorithms do because they have no election restriction?
// 3. In §9.3: how much randomness does it take to avoid repeated split votes?

// %% [markdown] tags=["written:44-reading"]
// **Read and summarize this paper.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what is better than before?* | *network, servers, time?* | *how is it shown?* | *which rule, if you drop it?* |
//
// <details><summary>Our four boxes, and five points yours should cover. Fill in yours first.</summary>
//
// - **Claim.** Raft is as safe as Paxos, about as fast, and easier to learn.
// - **Assumption.** Servers crash but do not lie, and messages may be lost or late. Only progress needs timely messages.
// - **Evidence.** A proof of safety, a study with students, and measured elections.
// - **What would break it.** Voting twice, forgetting a vote, or voting without comparing logs.
//
// **Score yourself**, one point for each of these:
//
// 1. The goal is understandability, so the problem is divided into leader election, log replication and safety.
// 2. The leader is strong: entries flow only from the leader to the other servers.
// 3. Time is divided into terms, each with at most one leader, because each server votes once per term.
// 4. Safety does not depend on timing, but having a leader does.
// 5. Random timeouts make split votes rare and short.
// </details>

// %% [markdown]
// Then watch two visualizations of elections: [The Secret Lives of Data](http://thesecretlivesofdata.com/raft/), a guided tour, and the
// [Runway model](https://runway.systems/?model=github.com/ongardie/runway-model-raft), which lets you stop servers yourself.

// %% [markdown] tags=["written:44-pseudocode"]
// **Use these visualizations to create pseudocode of the algorithm.** Draw on the runs above, the puzzles, and
// the two linked visualizations. Leave the log out; write only
// how a leader is elected. Twenty lines are enough. Cover what a server remembers, and what it does *when its timeout elapses*, *when it is
// asked for a vote*, *when a vote arrives*, and *when it hears from a leader*.
//
// <details><summary>Five points yours should cover. Write yours first.</summary>
//
// Our version is the class `Server` in section 3 of the lesson.
//
// **Score yourself**, one point for each of these:
//
// 1. A server that has not heard from a leader for a random time begins a new term and votes for itself.
// 2. Each server has one vote per term, gives it to the first suitable candidate that asks, and remembers it after a crash.
// 3. A candidate needs votes from a majority of all servers, not just a majority of those that reply.
// 4. A server that learns of a later term adopts it and becomes a follower, even if it was a candidate or the leader.
// 5. The leader's heartbeats reset every server's timeout, and each new timeout is random.
// </details>

// %% [markdown]
// ## The next problem
//
// We have a new leader, but the old one may have crashed halfway through copying an entry. After a few such crashes, no two logs need be
// alike. **Which entries must the new leader keep, and when may it tell a client that a write is final?** That is the question of
// [lesson 45](45-raft-log.ipynb).

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Is every rule needed?
//
// Here the model checker of section 4 searches without rule 3, one vote per term, and then with it.

// %%
var switched = ruleSwitch(3, () -> search(() -> new Server(150, 300)))
        .show(found -> votesIn(found));
switched

// %% [markdown]
// Compare the two winners' votes: n0 is in both lists, because it voted for itself and then for n2. *Try it:* choose another rule, guess
// what will go wrong, and run the cell. Removing one of the five seems to do no harm. Is that rule unnecessary?
//
// <details><summary>What goes wrong without each rule</summary>
//
// 1. Nothing, until you allow `timeouts(3)`. Then a late vote from term 1 counts in term 2. A search proves nothing beyond its limits.
// 2. The leader of term 1 adopts term 2 and keeps leading, while another server wins that term.
// 3. A server votes for two candidates in one term, and both win.
// 4. A voter restarts and votes again.
// 5. Every candidate elects itself.
// </details>

// %% [markdown]
// ### The leader crashes
//
// Here is the first picture again, with three of our own servers. We don't know in advance who will lead, so we give `crash` a condition
// that picks the server.

// %%
int crashAt = 400, downFor = 400;                   // ms
var failover = cluster(3, () -> new Server(150, 300))
        .seed(1)                                    // another seed, other timeouts
        .crash(s -> s.role == Role.LEADER, ms(crashAt), ms(crashAt + downFor))
        .run(ms(1000));
failover.timeline("role", "term").title("Who leads after the crash?")

// %% [markdown]
// After the crash, a follower times out and begins term 2. Its candidacy is only a sliver, one round trip long, and two votes of three are
// enough. The old leader restarts as a follower and learns the new term from a heartbeat. *Try it:* add `.crash(0, ms(400))`, so that two
// servers are down. What does the third do? To see the messages, end the cell with `failover.view()`.

// %% [markdown]
// ### Now you are the network
//
// Section 4's puzzle removed one `save()`. Try this optional one, which removes a different one.

// %% tags=["recorded"]
// Level: Another disk write saved
distsys.levels.Levels.named("unsaved-term")

// %% [markdown]
// Would section 4's `search` notice a forgotten vote? Here is a server that never writes to its disk.

// %%
class Forgetful extends Server {
    Forgetful() { super(150, 300); }
    @Override void save() {}
}
search(Forgetful::new).verdict()

// %% [markdown]
// This is a shortest run that goes wrong. The two majorities still overlap, in n1. But n1 votes for n0 (arrow 2), crashes and forgets that
// vote (5 and 6), and then votes for n2 (arrow 7).
//
// Press **Code** to watch it happen line by line. Step back to that server's second vote and click `votedFor` among the fields
// beside it: you get every line that wrote the field, and the crash that erased it.

// %% [markdown]
// ### Why the timeouts are random
//
// None of the five rules makes sure that any server wins. Here is the tie of section 1 again, with three servers. Click a message to lose
// it, or a server's line to crash it.

// %%
int fixed = 150;                           // every server's timeout, in ms
var tie = cluster(3, () -> new Server(fixed, fixed))
        .latency(constant(ms(2))).run(ms(400));
tie.touch().fields("role", "term").between(ms(fixed - 1), ms(fixed + 6))
        .check("there is a leader", run -> run.nodes().stream()
                .anyMatch(s -> s != null && s.role == Role.LEADER))
        .title("Which single fault changes the outcome?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// No single lost message helps, but a crash can. Crash n0 at 151 ms and restart it 50 ms later. Its timer is now behind the others', so it
// still has its vote when they ask for it in term 2.
// </details>
//
// To break a tie, the servers must differ. Raft's authors first tried ranking them, but a low-ranked server then had to wait for a
// higher-ranked one that might have crashed, and each fix created new corner cases. Random timeouts are simpler: usually one server
// wakes up first, and its request arrives while the others still have their votes. If the vote splits anyway, each candidate draws a *new*
// timeout, so the same collision is unlikely to repeat.
//
// How much randomness does that take? Five servers, whose messages take 2 to 3 ms, now wait 150 ms *plus up to 5 ms*. Their leader crashes.
// Guess the median time without one.

// %%
var outage = "Timeouts of 150 to 155 ms instead of 150 ms: "
        + "how long is the cluster without a leader?";
predict(outage, "", "still over 10 s", "about 3 s", "about 1 s", "about 0.3 s")

// %% [markdown]
// #### Measure it
//
// As in figure 16 of the Raft paper, we crash the leader many times and time each outage.
//
// <!-- reveal -->

// %%
int servers = 5, jitter = 1;                       // jitter: extra delay, at most
double[] outages(int min, int max, int delay) {    // in ms, from crash to new leader
    Supplier<Server> n0Leads = () -> new Server(min, max) {
        @Override protected void start() {
            super.start();
            if (id().index() == 0) startElection();
        }
    };
    var crash = ms(2 * delay + min / 2);           // about midway between heartbeats
    return cluster(servers, n0Leads).latency(uniform(ms(delay), ms(delay + jitter)))
            .withoutFields().crash(0, crash).until(crash.plusSeconds(10)).seeds(1, 100)
            .timeUntil(crash, all -> all.stream().anyMatch(s -> s.role == Role.LEADER));
}

// %%
Chart outageChart(int delay, int... ranges) {
    return linePerRange(servers, delay, jitter, ranges,
            (min, max) -> outages(min, max, delay));
}
var measured = outageChart(2,   // message delay in ms, then ranges of timeouts
        150, 300,
        150, 155,
        150, 150);
measured

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from the median of those trials
reveal(outage, closestOption(median(outages(150, 155, 2))))

// %% [markdown]
// Pick a time and go up to a line: its height is the share of trials that had a new leader by then. Without randomness no trial has one,
// although only because our clocks are perfect; real timers drift apart, which would eventually break the tie. With 5 ms of randomness,
// many first elections still split, and each step in the line is one more attempt. With 150–300 ms, the first attempt nearly always
// succeeds.
//
// A vote can split only if a second server times out before the first one's request reaches it. So **timeouts should vary by much more than
// a message takes**. The paper found the same pattern on real servers, and recommends 150–300 ms. Much shorter timeouts notice a crash
// sooner, but they violate the timing rule: one slow disk write can then depose a healthy leader. The appendix has the numbers.

// %% [markdown]
// ### The server that comes back: pre-vote
//
// This time we cut off a *follower*. The other four still have their leader, so what harm could it do?

// %%
Cluster<Server> oneAway(Supplier<Server> server) {
    return cluster(5, server).until(ms(2200))
            .partition(s -> s.role == Role.FOLLOWER, ms(500), ms(1500));
}
var rejoin = oneAway(() -> new Server(150, 300)).seed(1).run();
rejoin.timeline("role", "term").title(whoLed(rejoin))

// %% [markdown]
// Alone, it starts one hopeless election after another, and its term climbs. When it returns, rule 2 forces a healthy leader to step down.
//
// The fix, from Ongaro's thesis, is the pre-vote. Before a server increments its term, it asks: "*Would* you vote for me?" The real
// election begins only if a majority says yes, so an isolated server's term stays put. That is not enough, though: once it is back, it may
// ask before the next heartbeat reaches it. So a server **refuses if it is the leader, or has heard from one within the minimum election
// timeout**. With a log, it also refuses an asker whose log is less up to date. Answering changes neither its term nor its vote.
//
// One refusal can no longer be silent. Suppose that a server wins the poll and increments its term, but its requests are lost and the old
// leader carries on. The server now ignores that leader's heartbeats, and the others ignore its polls, so it would be shut out for as long
// as that leader lasts. It therefore **answers an outdated heartbeat with its own term**. The leader steps down, and all hold a new
// election.

// %%
class PreVoter extends Server {
    record PreVote(int nextTerm) {}
    record WouldVote(int nextTerm) {}
    record Refusal(int term) implements Message {} // its receiver adopts the term
    Set<NodeId> supporters = new TreeSet<>();      // empty unless I am asking
    Duration loyalUntil = ms(0);

    PreVoter() { super(150, 300); }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Heartbeat beat && beat.term() >= term) {
            loyalUntil = now().plusMillis(minTimeout);
            supporters.clear();
        }
        boolean hasLeader = role == Role.LEADER || now().compareTo(loyalUntil) < 0;
        switch (msg) {
            case ElectionTimeout _ when role != Role.LEADER -> {
                resetElectionTimer();
                broadcast(new PreVote(term + 1));
                supporters.clear();
                support(id());
            }
            case Heartbeat beat when beat.term() < term -> {
                send(from, new Refusal(term));     // RULE 7: tell an old leader
            }
            case PreVote(int next) -> {
                if (hasLeader) return;             // RULE 6: stand by a live leader
                if (next > term) send(from, new WouldVote(next));
            }
            case WouldVote(int next) -> {
                if (next == term + 1 && !supporters.isEmpty()) support(from);
            }
            default -> super.receive(from, msg);
        }
    }
    void support(NodeId server) {
        supporters.add(server);
        if (supporters.size() > size() / 2) { supporters.clear(); startElection(); }
    }
}

// %%
boolean deposed(Run<Server> run) {         // did a leader step down after 500 ms?
    return run.spans("role").stream().anyMatch(span -> span.is(Role.LEADER)
            && span.to().toMillis() > 500 && span.to().toNanos() < run.trace().end());
}
int trials = 40;
long disruptions(Supplier<Server> server) {
    return IntStream.rangeClosed(1, trials)
            .filter(seed -> deposed(oneAway(server).seed(seed).run().orThrow()))
            .count();
}
System.out.println("Of " + trials + " runs, the leader is deposed in "
        + disruptions(() -> new Server(150, 300)) + " without pre-vote, and in "
        + disruptions(PreVoter::new) + " with it.");

// %% [markdown]
// *Try it:* run `ruleSwitch(6, () -> disruptions(PreVoter::new))`. Without rule 6, the returning server can depose the leader, though
// rarely: it has to ask before the next heartbeat reaches it.

// %% [markdown]
// ### More questions
//
// 1. In section 1 the messages took 2 ms. Would a faster network have prevented the split votes?
// 2. One server leads term 1 while another leads term 2. Which can commit a new write?
// 3. Shorter timeouts detect a crash sooner. Why not use 12 to 24 ms?
// 4. Lesson 40 shows that if messages can take arbitrarily long and one process may crash, no deterministic protocol always reaches
//    a decision. What has Raft given up?
//
// <details><summary>Short answers</summary>
//
// 1. No. All timeouts elapse at the same instant, before any message is sent.
// 2. Only the leader of term 2. A majority has adopted term 2 and rejects term 1.
// 3. A brief pause, such as a garbage collection or a slow disk write, would depose a healthy leader.
// 4. Guaranteed progress. If messages keep taking longer than the timeouts, it may never elect a leader. It never gives up safety.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | term | a numbered period of time in Raft that begins with an election and has at most one leader |
// | follower, candidate, leader | the three roles of a Raft server: it obeys, wants to lead, or leads |
// | split vote | an election whose votes are divided so that no candidate gets a majority |
// | election timeout | how long a server waits to hear from a leader before it stands for election; chosen at random each time |
// | pre-vote | a poll in which a server finds out whether it could win an election, before it begins a new term |
//
// ### Further
//
// - D. Ongaro, [*Consensus: Bridging Theory and Practice*](https://github.com/ongardie/dissertation), PhD thesis, Stanford 2014: chapter 3,
//   and 9.6 for pre-votes.
// - If timeouts range from T to 2T and a broadcast takes 15 ms, which T gives the shortest median outage? `outages` can tell you.
// - In `grantVote`, move `save()` below `send`. Which crash does the model checker find?
// - Run a whole cluster with your rule: `cluster(5, () -> new RuledRaft(new MyVote())).run(seconds(1)).story()`.
//
// ### Appendix: the numbers of figure 16
//
// The paper's five servers have a broadcast time of about 15 ms. Without randomness, its elections took more than 10 s. With 150–155 ms,
// the median outage was 287 ms; with 150–200 ms, the worst of 1,000 trials was 513 ms; and with 12–24 ms, the average was 35 ms.
//
// Our median for 150–155 ms is of that size only because we chose a delay of 2 to 3 ms. If a request took half of the paper's 15 ms, it
// would be over a second. (The paper's servers also had logs of different lengths, so that some could not win.) Short timeouts help until
// they approach a round trip. Move the slider to find that point.

// %%
knob("message delay (ms)", 1, 10,
        delay -> outageChart(delay, 12, 24, 50, 100, 150, 155)).at(7)

// %% tags=["check"]
{
    Function<Run<?>, List<Span>> tenures = run -> run.spans("role", "term").stream().filter(s -> s.is(Role.LEADER)).toList();
    var usual = usualFailover();
    assert whoLed(usual).matches("Elected as leader: n\\d, then n\\d") : whoLed(usual);
    assert stuck.nodes().stream().allMatch(s -> s.role() == Role.CANDIDATE && s.term() == 66) && whoLed(stuck).startsWith("No") : "stuck";
    assert oneWrite().sent("ClientReply") == 1 : "the write";
    var leaders = tenures.apply(failover);
    assert leaders.size() == 2 && failover.nodes().stream().allMatch(s -> s.term == 2) && leaders.getFirst().node().index() != 0 : leaders;
    assert tenures.apply(failover.crashing("n0", ms(400), null)).stream()
            .noneMatch(s -> s.from().toMillis() > 400 && s.from().toMillis() < 800) : "a leader without a majority";
    var two = tenures.apply(cutOff);
    assert two.stream().map(s -> s.get("term")).toList().equals(List.of("1", "2")) && two.get(0).overlap(two.get(1)).toMillis() > 400 : two;
    assert lastElection(blind).text().contains("lacks a committed entry") : lastElection(blind).text();
    assert whoLed(usual).endsWith("then n2") : "the first picture's callout";
    assert two.get(0).node().index() == 1 && two.get(1).node().index() == 0 && two.get(0).to().toMillis() >= 1000 : two;
    assert whoLeadsWhen(cutOff).text().contains("and steps down") : whoLeadsWhen(cutOff).text();
    var followerAway = tenures.apply(cluster(5, () -> new Server(150, 300)).seed(1)
            .partition(s -> s.role == Role.FOLLOWER, ms(400), ms(1000)).run(ms(1300)));
    assert followerAway.getFirst().to().toMillis() >= 1000 && followerAway.getFirst().to().toMillis() < 1250 : followerAway;
    var spread = cluster(5, () -> new Raft(Options.PAPER.withElectionTimeout(ms(150), ms(300)))).latency(constant(ms(2))).run(seconds(1));
    assert firstElections(spread).text().contains("a server wins") && firstElections(stuck).text().contains("no server") : "the titles";

    // The diagram's five arrows are exactly the changes of role that occur in runs.
    var seen = new TreeSet<String>();
    for (int seed = 1; seed <= 15; seed++) {
        var slow = cluster(3, () -> new Server(150, 300)).latency(uniform(ms(1), ms(60))).partition(ms(300), ms(700), 0).seed(seed);
        var roles = new HashMap<NodeId, String>();
        for (Span s : slow.run(ms(900)).spans("role", "term")) {
            String was = roles.put(s.node(), s.get("role"));
            if (was != null) seen.add(was + ">" + s.get("role"));
        }
    }
    seen.remove("FOLLOWER>FOLLOWER");
    var drawn = Stream.of(Role.values()).flatMap(r -> changesFrom(r).values().stream().map(to -> r + ">" + to)).sorted().toList();
    assert drawn.size() == 5 && drawn.equals(List.copyOf(seen)) : seen;

    assert intact.holds("one leader per term") && intact.isExhaustive() && search(Forgetful::new).hasViolation() : intact;
    assert explore(3, () -> new Server(150, 300)).timeouts(2)
            .sometimes("two", s -> s.nodes().stream().filter(n -> n.role == Role.LEADER).count() == 2).holds("two") : "two leaders";
    assert intact.timeouts(3).crashes(0).restarts(0).holds("one leader per term") : "three timeouts";
    class Without extends Server {                     // behaves like Server without rule 2, 4 or 5
        final int rule;
        Without(int rule) { super(150, 300); this.rule = rule; }
        @Override void adoptTerm(int later) { Role was = role; super.adoptTerm(later); if (rule == 2) role = was; }
        @Override void save() { if (rule != 4 || votedFor == null || votedFor.equals(id())) super.save(); }
        @Override void countVote(NodeId voter) { if (rule == 5) votes.addAll(members()); super.countVote(voter); }
    }
    assert switched.text().contains("holds; without the rule, it fails") : switched;
    assert switched.text().contains("n0 replied “yes, in term 1” to n2") : switched;
    for (int rule : List.of(2, 4, 5)) assert search(() -> new Without(rule)).hasViolation() : rule;

    assert tenures.apply(tie).isEmpty() && !tenures.apply(tie.crashing("n0", ms(151), ms(201))).isEmpty() : "the tie";
    for (Event e : tie.trace().ofKind(Kind.SEND)) assert tenures.apply(tie.losing(e.seq())).isEmpty() : e;
    double[] narrow = outages(150, 155, 2);
    assert closestOption(median(narrow)).equals("about 0.3 s") && Arrays.stream(narrow).filter(t -> t > 200).count() > 30 : median(narrow);
    assert measured.text().matches("(?s).*150–150 ms .* to 0% at 10,000 ms.*") : measured.text();
    assert Arrays.stream(outages(150, 300, 2)).filter(t -> t < 280).count() >= 90 : "150 to 300 ms";
    assert !tenures.apply(cluster(5, () -> new Server(150, 150)).latency(constant(ms(2))).drift(1e-3).run(seconds(20))).isEmpty() : "drift";
    assert median(outages(150, 155, 7)) > 1000 && median(outages(12, 24, 2)) < median(outages(50, 100, 2)) : "the appendix";
    assert median(outages(12, 24, 10)) > median(outages(50, 100, 10)) : "timeouts near a round trip";

    assert blind.failed() && blind.sent("ClientReply") == 1 : blind.failure();
    assert blind.node(0) instanceof Blind n0 && n0.role() == Role.LEADER && n0.log().lastIndex() == 0 : "n0 leads with an empty log";
    assert !missedWrite(Raft::new).failed() : "the restriction";

    assert deposed(rejoin) && Integer.parseInt(tenures.apply(rejoin).getLast().get("term")) > 3 : tenures.apply(rejoin);
    assert disruptions(() -> new Server(150, 300)) == trials && disruptions(PreVoter::new) == 0 : "pre-vote";
    assert tenures.apply(cluster(5, PreVoter::new).crash(s -> s.role == Role.LEADER, ms(500)).run(ms(1500))).size() == 2 : "failover";
    class WithoutRule6 extends PreVoter {
        @Override protected void receive(NodeId from, Object msg) {
            if (msg instanceof PreVote(int next) && next > term) send(from, new WouldVote(next)); else super.receive(from, msg);
        }
    }
    assert disruptions(WithoutRule6::new) > 0 : "rule 6";
    class WithoutRule7 extends PreVoter {
        @Override protected void receive(NodeId from, Object msg) { if (!(msg instanceof Refusal)) super.receive(from, msg); }
    }
    // The leader is cut off until a follower has won its poll, and that follower's requests are lost. Do all end up following one leader?
    ToLongFunction<Supplier<Server>> shutOut = server -> IntStream.rangeClosed(1, 8).filter(seed -> {
        var calm = cluster(5, server).latency(constant(ms(2))).seed(seed).until(seconds(2));
        Event ask = calm.partition(s -> s.role == Role.LEADER, ms(500), ms(1000)).run().trace().ofKind(Kind.SEND).stream()
                .filter(e -> e.type().equals("RequestVote") && e.time() > ms(500).toNanos()).findFirst().get();
        var at = Duration.ofNanos(ask.time());
        var end = calm.partition(s -> s.role == Role.LEADER, ms(500), at)
                .partition(at.plusMillis(1), at.plusMillis(3), ask.node().index()).run().nodes();
        return end.stream().map(s -> s.term).distinct().count() > 1 || end.stream().filter(s -> s.role == Role.LEADER).count() != 1;
    }).count();
    long silent = shutOut.applyAsLong(WithoutRule7::new), answering = shutOut.applyAsLong(PreVoter::new);
    assert silent > 0 && answering == 0 : silent + " and " + answering;
}

// %% tags=["check"]
{   // The picture: only the switch allows two leaders, and the lesson's Server gives the same result in every state.
    class Eager extends Server {
        final boolean votesOnce;
        Eager(boolean votesOnce) { super(150, 300); this.votesOnce = votesOnce; }
        @Override protected void start() { super.start(); if (id().index() % 4 == 0) startElection(); }
        @Override void grantVote(NodeId candidate) { if (!votesOnce) votedFor = null; super.grantVote(candidate); }
    }
    var shown = twoCandidates().states();
    var ours = twoCandidates(Eager::new).states();
    assert shown.caption(shown.start()).text().matches(".*One leader: n0.* n2 has already voted.*") : shown.caption(shown.start());
    int switchedOff = shown.controls(shown.start()).getFirst().targets().getLast();
    assert shown.caption(switchedOff).text().matches(".*Two leaders.* n2 has voted twice.*") : shown.caption(switchedOff);
    for (int state = 0; state < 128; state++) {
        boolean isRuleOn = shown.controls(state).getFirst().value() == 0;
        assert !(isRuleOn && shown.caption(state).text().contains("Two leaders")) : state;
        assert shown.caption(state).equals(ours.caption(state)) && shown.description(state).equals(ours.description(state)) : state;
    }
}

// %% tags=["check"] without="RULE 1"
{
    var broken = search(() -> new Server(150, 300));
    assert broken.holds("one leader per term") && broken.timeouts(3).crashes(0).restarts(0).hasViolation() : broken;
}
