// %% [markdown] tags=["edition:7"]
// # 46 · Lab: Raft, built by you
//
// **Can you write a Raft that never loses what it has promised to keep?**
//
// Raft's rules fit on one page, yet a missing comparison can survive hundreds of test runs and then lose data. Here is a simplified Raft
// that looks right. Its three servers keep a list of notes for Ann.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.RaftLabFigures.*;
import distsys.algo.replica.Replica;
import distsys.algo.replica.Replica.*;
import distsys.figures.RaftScripts;

lesson("46-lab-raft")

// %% tags=["recorded"]
// Recorded: a simplified Raft loses a note
notes(day(Plausible::new, s -> s.leads).seed(147).run())
        .title("Ann is told that her tea is saved, but the next leader has never seen it")

// %% [markdown]
// Ann adds *tea*. The leader, n2, copies it to n1 and tells her that it is saved. Then n2 crashes, and the next election goes to n0, which
// was cut off and missed the tea. So n0 commits *coffee* in the same position.
//
// You will build a Raft that keeps the promise that this one breaks: **no two servers ever apply different commands at the same index.**
//
// | | |
// |---|---|
// | **Time** | @reading · exercises 240–480 min · optional: the paper 60 min |
// | **Needs** | [44](44-raft-election.ipynb): terms and votes · [45](45-raft-log.ipynb): the log and the commit rule |
// | **Goals** | write Raft's elections, replication and persistence; say what goes wrong without each rule; trace a failing run to its cause |
// | **Assumptions** | network: delays, loses, reorders and duplicates messages, and can be partitioned · processes: crash, and in part C restart with their disk · timing: none for safety, timeouts for progress |

// %% [markdown]
// ## 1 · The plan
//
// You write one class in twelve stages, while a simulator hunts for your mistakes. Each stage adds at most about 25 lines, but allow 15 to
// 40 minutes for thinking and debugging. Take one part per sitting.
//
// If you would rather design it all yourself, you can [start from the paper](../../docs/raft-from-the-paper.md) instead, with an empty
// class and a one-page contract. The checks and points are the same.
//
// | part | stages | rules | your cluster then |
// |---|---|---|---|
// | A, a leader | 4 | 1–5 | replaces a leader that has crashed or is isolated |
// | B, a log | 5 | 6–12 | applies the same commands on every server |
// | C, a memory | 3 | 13–15 | keeps them even if all servers crash at once |
//
// Each stage starts with something that your Raft still gets wrong, and gives you the rules that fix it. The rules are numbered for this
// lab and its hints, by topic, so you will meet them out of order; here are [all fifteen on one screen](#All-fifteen-rules). When a stage
// passes, press **Play** to watch your servers.
//
// **If you are stuck,** look at the check, which lists the steps for each method, and at the
// [tables of all fields and messages](#State-and-messages). If that is not enough, ask for a hint, and then for a solution, if your copy of
// the course offers them. A solution is the whole class up to that stage, so you can go on from it. <!-- in a notebook -->Paste it over
// your class.<!-- on the page: To skip a part, choose its last stage, then **Show a solution** and **Use this solution**. -->

// %% [markdown]
// ## 2 · Your turn: Raft
//
// You write the protocol, and your superclass, the library's `Replica`, provides the *service*: it talks to the clients and keeps their
// notes. `Replica` uses `start` and `receive` itself, so you override `begin` and `hear` instead. We have written `hear` for you; every
// other method is a placeholder that you can leave alone until its stage.
//
// **Part A, stage 1: candidates.** Your servers all start as followers, and would wait forever for a leader. One of them has to time out
// and ask for votes. But if they all time out together, each votes for itself, and with equal timeouts they can keep doing so.
//
// **Rule 2. When the election timeout expires, become a candidate.** Increment `currentTerm`, forget all earlier `votes`, vote for yourself
// (in `votedFor` and `votes`), and send the others `RequestVote`. If the timeout expires again, repeat. Draw every timeout at random.
//
// Write `resetElectionTimer`, which sets an `ElectionTimeout` for 150 to 300 ms, and call it in `begin`. Then write the rule in
// `startElection`. This stage isolates every server, so you will see their terms climb with no winner.
//
// You will need these calls throughout:
//
// | call | what it does |
// |---|---|
// | `id()`, `others()`, `servers()` | this server, the others, and all of them; avoid `broadcast` and `size()`, which include the clients |
// | `send(to, msg)` | sends a message |
// | `after(ms(50), msg)`, `cancel(msg)` | sets or stops a timer. Setting a timer with an equal message restarts it |
// | `random().nextInt(150)` | draws a number from 0 to 149 |
// | `log("…")` | adds a line to the pictures, not to Raft's log |
//
// The checks use three to five servers. Messages mostly take 1 to 10 ms, but some take 40 ms or more, and some arrive twice. One server's
// clock may run over twice as fast, and timers may fire late while other things go wrong.

// %%
class MyRaft extends Replica<MyRaft.Msg> {
    enum Role { FOLLOWER, CANDIDATE, LEADER }
    record Entry(int term, Object command) {}

    sealed interface Msg {}
    record ElectionTimeout() implements Msg {}           // the two timers
    record Heartbeat() implements Msg {}

    // In part A there is no log: send 0 or List.of() in the fields that describe it.
    sealed interface Rpc extends Msg { int term(); }     // the sender's term
    record RequestVote(int term, int lastLogIndex, int lastLogTerm) implements Rpc {}
    record Vote(int term, boolean granted) implements Rpc {}
    record AppendEntries(int term, int prevLogIndex, int prevLogTerm,
                         List<Entry> entries, int leaderCommit) implements Rpc {}
    record Appended(int term, boolean success, int index) implements Rpc {}

    @Override protected void hear(NodeId from, Msg msg) {
        if (msg instanceof Rpc m && m.term() > currentTerm) adoptTerm(m.term());
        switch (msg) {
            case ElectionTimeout _ -> startElection();
            case RequestVote m -> onRequestVote(from, m);
            case Vote m -> onVote(from, m);
            case Heartbeat _ -> sendHeartbeats();
            case AppendEntries m -> onAppendEntries(from, m);
            case Appended m -> onAppended(from, m);
            case InstallSnapshot m -> onInstallSnapshot(from, m);    // optional part D
        }
    }

    // ---- Part A: a leader

    Role role = Role.FOLLOWER;
    int currentTerm;
    NodeId votedFor;                                     // null: no vote in this term
    final Set<NodeId> votes = new TreeSet<>();

    @Override protected void begin() {                   // stage 1
        // BEGIN SOLUTION
        var saved = disk().read("state", new State(0, null, List.of(), 0, 0, null));
        // What this server promised still binds it after a crash.
        currentTerm = saved.term();
        votedFor = saved.votedFor();
        log.addAll(saved.log());
        snapshotIndex = saved.snapshotIndex();
        snapshotTerm = saved.snapshotTerm();
        snapshot = saved.snapshot();
        // Only the snapshot is known to be committed. The service restarts empty.
        commitIndex = snapshotIndex;
        if (snapshotIndex > 0) install(snapshotIndex, snapshot);
        resetElectionTimer();
        // END SOLUTION
    }

    void resetElectionTimer() {                          // stage 1, rule 2
        // BEGIN SOLUTION
        // A new draw each time, or servers that split a vote would split it again.
        after(ms(150 + random().nextInt(150)), new ElectionTimeout());
        // END SOLUTION
    }

    void startElection() {                               // stage 1, rule 2
        // BEGIN SOLUTION
        role = Role.CANDIDATE;
        // A new term frees everyone to vote again, and makes old votes worthless.
        currentTerm++;
        votedFor = id();
        save();
        votes.clear();
        votes.add(id());
        resetElectionTimer();                            // in case nobody wins
        var request = new RequestVote(currentTerm, lastIndex(), termAt(lastIndex()));
        for (NodeId other : others()) send(other, request);
        // END SOLUTION
    }

    void adoptTerm(int later) {                          // stage 2, rule 1
        // BEGIN SOLUTION
        // A vote or a leadership holds for one term only, so both end here.
        currentTerm = later;
        votedFor = null;
        save();
        if (role == Role.LEADER) resetElectionTimer();   // a leader's timer is off
        role = Role.FOLLOWER;
        // END SOLUTION
    }

    void onRequestVote(NodeId from, RequestVote m) {     // stage 2, rules 1 and 3
        // BEGIN SOLUTION
        // One vote per term: two majorities share a voter, so only one can win.
        boolean canVote = votedFor == null || votedFor.equals(from);
        // Each committed entry is on a majority, which must refuse any log that
        // lacks it. Terms come first, since a long log may be outdated.
        int lastTerm = termAt(lastIndex());
        boolean isUpToDate = m.lastLogTerm() > lastTerm
                || m.lastLogTerm() == lastTerm && m.lastLogIndex() >= lastIndex();
        boolean granted = m.term() == currentTerm && canVote && isUpToDate;
        // A refusal leaves the timer alone, or a loser could delay every election.
        if (granted) {
            votedFor = from;
            save();
            resetElectionTimer();
        }
        send(from, new Vote(currentTerm, granted));
        // END SOLUTION
    }

    // The winner must call leads(currentTerm): that is how the checks know who won.
    void onVote(NodeId from, Vote m) {                   // stage 2, rules 1 and 3
        // BEGIN SOLUTION
        // Votes can arrive late: after the win, or in a later election.
        if (role != Role.CANDIDATE || m.term() != currentTerm || !m.granted()) return;
        votes.add(from);                                 // a duplicate counts once
        if (votes.size() <= servers().size() / 2) return;
        role = Role.LEADER;
        leads(currentTerm);
        cancel(new ElectionTimeout());
        for (NodeId other : others()) {
            // Start afresh: another leader may have overwritten what we knew.
            nextIndex.put(other, lastIndex() + 1);
            matchIndex.put(other, 0);
        }
        sendHeartbeats();
        // END SOLUTION
    }

    void sendHeartbeats() {                              // stage 3, rule 4
        // BEGIN SOLUTION
        // The timer may fire once more after this server has stepped down.
        if (role != Role.LEADER) return;
        for (NodeId other : others()) replicate(other);
        // Well below the election timeout, so one lost heartbeat does no harm.
        after(ms(50), new Heartbeat());
        // END SOLUTION
    }

    void onAppendEntries(NodeId from, AppendEntries m) { // stage 3, rules 1, 4 and 5
        // BEGIN SOLUTION
        if (m.term() < currentTerm) {                    // tell the old leader
            send(from, new Appended(currentTerm, false, 0));
            return;
        }
        // This term has a leader. Keep votedFor, or we could vote twice in it.
        role = Role.FOLLOWER;
        resetElectionTimer();
        int index = m.prevLogIndex();
        if (index > lastIndex()
                || index >= snapshotIndex && termAt(index) != m.prevLogTerm()) {
            // The logs differ here, so tell the leader where to try next. Even a
            // heartbeat is refused: it could make us commit the wrong entries.
            int mayMatch = Math.min(index - 1, lastIndex());
            send(from, new Appended(currentTerm, false, mayMatch));
            return;
        }
        for (Entry entry : m.entries()) {
            index++;
            if (index <= snapshotIndex) continue;        // committed, so it matches
            // A late message must not delete entries that we have acknowledged.
            if (index <= lastIndex() && termAt(index) == entry.term()) continue;
            while (lastIndex() >= index) log.removeLast();       // only on a conflict
            log.add(entry);
        }
        // The reply promises that the entries are safe. A heartbeat adds none.
        if (!m.entries().isEmpty()) save();
        // This message says nothing about our entries beyond index.
        commitUpTo(Math.min(m.leaderCommit(), index));
        send(from, new Appended(currentTerm, true, index));
        // END SOLUTION
    }

    void onAppended(NodeId from, Appended m) {           // stage 4: empty until part B
        // BEGIN SOLUTION
        // A reply of an earlier term describes a log that may have changed since.
        if (role != Role.LEADER || m.term() != currentTerm) return;
        if (m.success()) {                               // a late reply lowers nothing
            matchIndex.merge(from, m.index(), Math::max);
            nextIndex.merge(from, m.index() + 1, Math::max);
            advanceCommitIndex();
        } else {
            // Refusals can be late too, so never go back over what is acknowledged.
            int lowered = Math.min(nextIndex.get(from), m.index() + 1);
            nextIndex.put(from, Math.max(matchIndex.get(from) + 1, lowered));
            replicate(from);
        }
        // END SOLUTION
    }

    // ---- Part B: a log. Nothing below this line is needed for part A.

    final List<Entry> log = new ArrayList<>();
    int commitIndex;
    final Map<NodeId, Integer> nextIndex = new TreeMap<>();
    final Map<NodeId, Integer> matchIndex = new TreeMap<>();

    int lastIndex() {                                    // stage 1: 0 at first
        // BEGIN SOLUTION
        return snapshotIndex + log.size();
        // END SOLUTION
    }

    Entry entry(int index) {                             // stage 1: the first is 1
        // BEGIN SOLUTION
        return log.get(index - snapshotIndex - 1);
        // END SOLUTION
    }

    int termAt(int index) {                              // stage 1: 0 for index 0
        // BEGIN SOLUTION
        return index == snapshotIndex ? snapshotTerm : entry(index).term();
        // END SOLUTION
    }

    @Override protected int propose(Object command) {    // stage 1, rule 6
        // BEGIN SOLUTION
        // Only the leader appends, so one server decides the order of commands.
        if (role != Role.LEADER) return 0;
        log.add(new Entry(currentTerm, command));
        save();
        for (NodeId other : others()) replicate(other);
        return lastIndex();
        // END SOLUTION
    }

    void replicate(NodeId to) {                          // stage 1, rule 6
        // BEGIN SOLUTION
        // Send all that is unacknowledged, so that a heartbeat repairs any loss.
        int prev = nextIndex.get(to) - 1;
        if (prev < snapshotIndex) {                      // those entries are gone
            send(to, new InstallSnapshot(currentTerm, snapshotIndex, snapshotTerm,
                    snapshot));
            return;
        }
        var entries = List.copyOf(log.subList(prev - snapshotIndex, log.size()));
        send(to, new AppendEntries(currentTerm, prev, termAt(prev), entries,
                commitIndex));
        // END SOLUTION
    }

    void advanceCommitIndex() {                          // stage 2, rule 11
        // BEGIN SOLUTION
        for (int index = lastIndex(); index > commitIndex; index--) {
            // An older entry can be overwritten even on a majority. It is safe
            // only once an entry of this term is committed after it.
            if (termAt(index) != currentTerm) return;    // figure 8
            int copies = 1;                              // the leader's own
            for (int match : matchIndex.values()) if (match >= index) copies++;
            if (copies > servers().size() / 2) commitUpTo(index);
        }
        // END SOLUTION
    }

    void commitUpTo(int index) {                         // stage 2, rule 12
        // BEGIN SOLUTION
        // One at a time: the service needs every command once, and in order.
        while (commitIndex < index) {
            commitIndex++;
            commit(commitIndex, entry(commitIndex).command());
        }
        // END SOLUTION
    }

    // ---- Part C: a memory

    void save() {                                        // stage 1, rules 13 and 14
        // BEGIN SOLUTION
        disk().write("state", new State(currentTerm, votedFor, List.copyOf(log),
                snapshotIndex, snapshotTerm, snapshot));
        // Until the sync, a crash may erase the write. So save first, then send.
        disk().sync();
    }

    // One record, so that a crash cannot separate these values.
    record State(int term, NodeId votedFor, List<Entry> log,
                 int snapshotIndex, int snapshotTerm, Object snapshot) {
        // END SOLUTION
    }

    // ---- Part D (optional): a short log

    record InstallSnapshot(int term, int index, int lastTerm, Object snapshot)
            implements Rpc {}

    void onInstallSnapshot(NodeId from, InstallSnapshot m) {     // stage 3, rule 18
        // BEGIN SOLUTION
        if (m.term() < currentTerm) {
            send(from, new Appended(currentTerm, false, 0));
            return;
        }
        role = Role.FOLLOWER;
        resetElectionTimer();
        int index = m.index();
        if (index > commitIndex) {                       // never move backwards
            // If the logs match, the leader may have counted our later entries.
            boolean matches = index <= lastIndex() && termAt(index) == m.lastTerm();
            log.subList(0, matches ? index - snapshotIndex : log.size()).clear();
            snapshotIndex = index;
            snapshotTerm = m.lastTerm();
            snapshot = m.snapshot();
            commitIndex = index;
            save();
            install(index, snapshot);
        }
        send(from, new Appended(currentTerm, true, index));
    }

    int snapshotIndex, snapshotTerm;                     // of the last entry covered
    Object snapshot;

    @Override protected void compact(int index, Object newer) {
        // Votes and the consistency check still need the last dropped term.
        snapshotTerm = termAt(index);                    // while the entry is there
        log.subList(0, index - snapshotIndex).clear();
        snapshotIndex = index;
        snapshot = newer;
        save();
        // END SOLUTION
    }
}

// %%
grade("46-raft-election", MyRaft.class)

// %% [markdown]
// ## 3 · Elections
//
// ### Part A, stage 2: a first leader
//
// Your candidates ask for votes, but get no replies. A server cannot simply say yes, though. Suppose that n0 and n1 are both candidates in
// term 1, and n2 votes for both. Each now has two votes of three, so the term has two leaders.
//
// **Rule 3. Vote for at most one candidate per term.** A candidate with votes from a majority becomes the leader. Count voters, not
// messages, because a vote can arrive twice.
//
// Any two majorities share a server, so now only one candidate can win. But suppose that n2's vote is delayed until n0 has given up and
// begun term 2. It must not count there, since n2 is free to vote for n1 in that term.
//
// **Rule 1. Compare terms first, in every request and every reply.** On seeing a later term, adopt it, clear `votedFor`, become a follower,
// and then handle the message. Refuse a request from an earlier term, and drop a reply from one.
//
// Write three methods:
//
// - `adoptTerm`, which `hear` already calls when it sees a later term.
// - `onRequestVote`, which always replies with a `Vote`, and resets the election timer if it grants one.
// - `onVote`, in which a candidate wins once it has more than half of *all* servers, up or not. The winner must **call
//   `leads(currentTerm)`**, because that is how the checks know who won.

// %%
grade("46-raft-election", MyRaft.class)

// %% [markdown]
// ### From a failure report to a fix
//
// Sooner or later a check will fail, so let's practise on someone else's mistake. Here is the report that they got:
//
// ```text
// A server leads without a majority.
// At 652 ms n0 won term 3. Of five servers, n0 and n1 could hear each other at first,
// and n0 and n2 after 600 ms: never three.
//     0 ms  cut: n0 n1 / n2 / n3 / n4
//   600 ms  cut: n0 n2 / n1 / n3 / n4
//   652 ms  n0 leads term 3, after n2 said Vote(term=3)
// ```
//
// The report makes a claim, and then lists the run that shows it. In a `cut` line, slashes separate servers that cannot reach each other,
// and all other links work. Read it backwards:
//
// 1. **Start at the last line.** n0 won on receiving n2's vote, so its count had reached three of five.
// 2. **Work out what the count should have been.** Since 600 ms, n0 could hear only n2. With its own vote, that makes two.
// 3. **Look for the difference in the earlier lines.** The third vote can only be n1's, from an election before 600 ms.
// 4. **Find the rule, and then the code.** Rule 2 says to forget all earlier votes, but nothing ever empties `votes`.
//
// If you keep our names for fields and messages, your reports will often name the broken rule, which may be from an earlier stage.
// Otherwise, look up [the symptom](#From-a-symptom-to-a-rule), or add `log("votes " + votes)` to your class and step through the failed
// check's picture.

// %% [markdown]
// ### Part A, stage 3: heartbeats
//
// Your leader wins, and then says nothing. Its followers cannot tell that from a crash, so they soon replace it. To stay in office, it must
// keep sending them a heartbeat, which is an `AppendEntries` without entries.
//
// **Rule 4. A leader sends heartbeats**, immediately and then at intervals well below the election timeout. Its election timer is off until
// it steps down. A candidate that hears from the leader of its own term becomes a follower, but keeps `votedFor`, or it could vote twice in
// that term.
//
// A heartbeat puts off the next election, but not every message should. If a refused request for a vote did so too, a server that cannot
// win could keep the others from ever trying.
//
// **Rule 5. Reset a running election timer on three occasions only:** you begin an election, you grant a vote, or you hear from the leader
// of the current term, even if you refuse its entries.
//
// - Write `sendHeartbeats`, which repeats every 50 ms for as long as the server leads. Its timer is the record `Heartbeat`, which is never
//   sent to another server.
// - In `onVote`, make the winner stop its election timer and send its first heartbeats.
// - Write `onAppendEntries`, the receiver's side of both rules. It ignores earlier terms, and need not reply yet.
//
// Your leader will now stay until the check crashes it, and then another will take over.

// %%
grade("46-raft-election", MyRaft.class)

// %% [markdown]
// ### Part A, stage 4: stepping down
//
// Suppose that the leader, n0, is cut off, and the others elect n1. Later n0 can reach n2 again, but not n1. Your n2 silently ignores the
// outdated heartbeats, so n0 carries on as if it still led. A refusal would tell it the new term, so finish rules 1 and 4:
//
// - In `onAppendEntries`, refuse a message from an earlier term with an `Appended` whose `success` is false.
// - Make `onAppended` empty, because `hear` already adopts the reply's term.
// - When a leader steps down, its heartbeats must stop, and `adoptTerm` must start its election timer again.
//
// **Part A requires** at most one leader per term, and a leader within 2 s whenever a majority can be reached. While nothing goes wrong,
// the leader stays, and there are at most 50 messages per second for each follower, replies included.

// %%
grade("46-raft-election", MyRaft.class)

// %% [markdown]
// ### Watch your own servers
//
// Here is your class on five servers, whose leader crashes at 500 ms. Watch another take over, and then slow the network down by adding
// `.latency(uniform(ms(200), ms(400)))`. Which do slow messages cost you, safety or liveness?

// %%
boolean oneLeaderPerTerm(List<MyRaft> servers) {
    var terms = servers.stream().filter(s -> s != null && s.role == MyRaft.Role.LEADER)
            .map(s -> s.currentTerm).toList();
    return new HashSet<>(terms).size() == terms.size();
}
var five = cluster(5, MyRaft::new).seed(1)
        .always("one leader per term", servers -> oneLeaderPerTerm(servers))
        .crash(s -> s.role == MyRaft.Role.LEADER, ms(500));
titled(five.run(seconds(1)), "In this run, no term has two leaders")

// %% [markdown]
// <details><summary>Answer</summary>
//
// Liveness. A candidate times out before its votes return, so nobody wins. No delay can give a term two leaders.
// </details>
//
// ## 4 · Replication and commitment
//
// ### Part B, stage 1: send entries
//
// Ann sends *tea* to your leader, but the note goes no further. To Raft, a note is just a *command*. The leader must put it in an *entry*
// with the current term, append that to its log, and send it to the followers.
//
// Suppose that the tea is entry 5, and the leader thinks that a follower has only three entries. It then sends entries 4 and 5, and names
// the one before them in `prevLogIndex` and `prevLogTerm`. The 4 is that follower's `nextIndex`. It is only a *guess*, and may be too high,
// so the leader also keeps a `matchIndex`: how far it *knows* that the two logs are equal.
//
// **Rule 6. A leader only appends to its log.** It sends each follower the entries from `nextIndex` on, and repeats them with every
// heartbeat until they are acknowledged. After *every* election it sets `nextIndex` just past its last entry, and `matchIndex` to 0,
// because what it knew in an earlier term may have been overwritten since.
//
// - Write `lastIndex`, `entry` and `termAt` first, and use them everywhere, because indexes count from 1 but Java's lists from 0. Treat
//   index 0 as an entry of term 0 that every log has.
// - Write `replicate`, which sends one follower its `AppendEntries`, with your `commitIndex`, the last index that you know to be committed,
//   as `leaderCommit`. Send a copy of the entries, `List.copyOf(log.subList(…))`, because your list will change.
// - Use `replicate` for heartbeats too, and set `nextIndex` and `matchIndex` in `onVote`.
// - Write `propose`, which is called when a command arrives. A leader appends the entry, replicates it and returns its index; any other
//   server returns 0.
//
// You will see the note travel to every follower, which can ignore it for now.

// %%
grade("46-raft-log", MyRaft.class)

// %% [markdown]
// ### Part B, stage 2: commit
//
// The tea reaches every follower, but Ann is still waiting, because the leader never hears that it has arrived. Would a plain "OK" do?
// Suppose that the leader appends *coffee* while that reply is in flight. It could not tell whether the OK covers the coffee too, so the
// reply must name an index. And that cannot simply be the follower's last index, since its log may end in entries left over from another
// leader.
//
// **Rule 9. Acknowledge only what this message has verified:** `prevLogIndex` plus the number of its entries. The leader raises
// `matchIndex` to that index and `nextIndex` to the one after; a late acknowledgement lowers neither. Only a leader handles replies, and
// only those of its current term.
//
// Once a majority has the tea, every later election involves a server that has it, so the leader can answer Ann. (Once logs conflict, this
// alone is unsafe; stage 5 adds the rule's other half.)
//
// **Rule 11, first half. A leader commits an index only when a majority, counting itself, has it.** Go by `matchIndex`.
//
// The followers learn of this from `leaderCommit`. But suppose that it is 7, in a message that verifies a follower's log only up to 5. That
// follower's entries 6 and 7 might not be the leader's, so it must not apply them yet.
//
// **Rule 12. A follower that accepts a message commits up to `leaderCommit`, but not beyond the index that it acknowledges.** `commitIndex`
// never falls, and every server applies each index once, in order.
//
// This is the longest stage, and it ends with your first replicated write. For now, you may assume that logs never conflict.
//
// - In `onAppendEntries`, append the entries that you lack, commit, and reply with `Appended`. Entries can arrive twice, so go by their
//   indexes, which begin at `prevLogIndex` + 1. If `prevLogIndex` is 2 and two entries arrive, a follower that already has three appends
//   only the second.
// - Write `onAppended` (rule 9) and `advanceCommitIndex` (rule 11).
// - Write `commitUpTo`, which raises `commitIndex`, on any server. To apply an entry, report it to the service with
//   `commit(index, command)`. The service then adds the note and answers the client.

// %%
grade("46-raft-log", MyRaft.class)

// %% [markdown]
// ### Part B, stage 3: repair logs
//
// Now an old leader returns with entries that no other server has. When the new leader sends it an entry, your follower finds that index
// filled, acknowledges it, and goes on to apply the wrong notes.
//
// **Rule 7. The consistency check: a follower refuses `AppendEntries` unless its entry at `prevLogIndex` exists and has `prevLogTerm`.**
// This applies to heartbeats too. After a refusal the leader lowers `nextIndex`, never below `matchIndex` + 1, and tries again.
//
// Once the check passes, the logs are identical up to `prevLogIndex`; that is lesson 45's log matching. Can the follower just delete
// everything after that? No, because the message may be an old one. The follower would then delete entries that it has acknowledged since,
// and that the leader has counted.
//
// **Rule 8. A follower deletes only on a conflict**, which is an entry with the same index as a new one but another term. It deletes that
// entry and all after it, and then appends what it lacks.
//
// Lesson 45's leader stepped back one entry per refusal. To skip all missing entries in one step, your refusal names the last index at
// which the logs could still match: the smaller of `prevLogIndex` − 1 and your last index.

// %% tags=["recorded"]
// Recorded: our solution repairs a follower
class Cued extends MyRaft {
    @Override void resetElectionTimer() {}
    @Override void sendHeartbeats() {}
    @Override protected void request(NodeId script, Object cue) {
        switch (cue) {
            case RaftScripts.Hold hold -> { currentTerm = hold.term(); hold.terms().forEach(term -> log.add(new Entry(term, "note"))); }
            case RaftScripts.Campaign _ -> startElection();
            case RaftScripts.Write _ when role == Role.LEADER -> log.add(new Entry(currentTerm, "note"));
            case RaftScripts.Send send when role == Role.LEADER -> replicate(servers().get(send.to()));
            default -> {}
        }
        save();
    }
}
var repairs = RaftScripts.repair(Cued::new);
{
    var states = repairs.states();
    var stories = states.controls(states.start()).getFirst().targets().stream().map(opening -> states.controls(opening).getLast()
            .targets().stream().map(step -> states.caption(step).text()).collect(Collectors.joining(" "))).toList();
    assert stories.stream().allMatch(story -> story.contains("✓ The two logs are equal") && story.endsWith("applied 4 entries.")) : stories;
    assert stories.get(0).matches(".*refused, index 2.*deletes its entries 3–5.*stored up to 4.*refused 1 message.*") : stories;
    assert stories.get(1).matches(".*refused, index 1.*appends entries 2–4.*refused 1 message.*") : stories;
}
repairs

// %% [markdown]
// S2's entry 3 is wrong, not missing, so the leader steps back by only one. Now choose "is too short", and one refusal skips all the
// missing entries. (The marker `match` is `matchIndex`.)
//
// - Put both rules into `onAppendEntries`.
// - When `onAppended` gets a refusal, lower `nextIndex` to just past the index that it names, and replicate again. A duplicate refusal then
//   does no harm.

// %%
grade("46-raft-log", MyRaft.class)

// %% [markdown]
// ### Part B, stage 4: safe elections
//
// Your leaders can now overwrite their followers, and any server can become the leader. So a server that missed Ann's tea can win, and
// erase it from the others. Run the check before you change anything, and watch your own cluster lose a note.
//
// A committed note is on a majority, so every winner has to ask a server that has it. That server must refuse a candidate that is behind.
// It cannot go by length alone, because an isolated leader can pile up entries that no other server has.
//
// **Rule 10. The election restriction: vote only for a candidate whose log is at least as up to date as yours.** The log whose last entry
// has the later term is more up to date; if those terms are equal, the longer one is.
//
// In `startElection`, put the index and term of your last entry into `RequestVote`. In `onRequestVote`, compare them with your own. By rule
// 5, refusing must not reset a running election timer, or your cluster can end up safe, but stuck.

// %%
grade("46-raft-log", MyRaft.class)

// %% [markdown]
// ### Part B, stage 5: figure 8
//
// Your Raft can still lose a committed note, in the way that you saw in [lesson 45](45-raft-log.ipynb) and figure 8 of the paper. S1 and S5
// each append an entry at index 2, in terms 2 and 3, and crash. Then S1 leads again, and gets its old entry onto a majority.

// %% tags=["recorded"]
// Recorded: figure 8, with and without the second half of rule 11
class Scripted extends MyRaft {
    @Override void resetElectionTimer() {}
    @Override void sendHeartbeats() {}
    @Override protected void request(NodeId script, Object cue) {
        switch (cue) {
            case RaftScripts.Hold hold -> { currentTerm = hold.term(); hold.terms().forEach(term -> log.add(new Entry(term, "note"))); }
            case RaftScripts.Campaign _ -> startElection();
            case RaftScripts.Write _ when role == Role.LEADER -> log.add(new Entry(currentTerm, "note"));
            case RaftScripts.Send send when role == Role.LEADER -> replicate(servers().get(send.to()));
            default -> {}
        }
        save();
    }
}
class CountsAny extends Scripted {
    @Override void advanceCommitIndex() {
        commitUpTo(matchIndex.values().stream().sorted(Comparator.reverseOrder()).toList().get(servers().size() / 2 - 1));
    }
}
var eight = RaftScripts.figureEight(CountsAny::new, Scripted::new);
{
    var states = eight.states();
    var ends = states.controls(states.start()).getFirst().targets().stream().map(end -> states.caption(end).verdict()).toList();
    assert ends.equals(List.of("✗ Committed, and then overwritten.", "✓ Overwritten, but never committed.", "✓ Committed, and safe."))
            : ends;
}
eight

// %% [markdown]
// The first choice is what your class does. Step to where S1, now in term 4, commits its entry of term 2, and then watch S5 erase it. Run
// the check before you change anything, and it will steer your cluster into such a run.
//
// Now try the third choice. Once a majority has an entry of the current term, no server that lacks it is up to date enough to win.
//
// **Rule 11, second half. A leader commits an entry by counting copies only if it is from its own term.** Earlier entries are committed
// along with it.
//
// Add this condition to `advanceCommitIndex`. As in the second choice, the old entry then stays uncommitted, so overwriting it breaks no
// promise. The price is that inherited entries may have to wait for the next command. Production systems avoid that by appending a no-op,
// an entry that does nothing, when they win; you need not.
//
// **Part B requires** that all servers commit the same commands, even if some crash for good. While a majority can be reached, a note is
// committed on every reachable server within 2 s, and `propose` returns 0 on a server that does not lead. While there are no new requests,
// part A's limit on messages still holds, and messages average at most 250 characters when printed, so heartbeats cannot carry the whole
// log.

// %%
grade("46-raft-log", MyRaft.class)

// %% [markdown]
// ## 5 · Persistence
//
// ### Part C, stage 1: remember votes
//
// So far, a crashed server stayed down. Now it restarts, as a new object with fresh fields. Suppose that n2 votes for n0, crashes, and is
// back a millisecond later. It has forgotten its vote, so it votes for n1 too, and the term has two leaders. Having forgotten its term, it
// could also accept entries from a replaced leader.
//
// **Rule 13. Save and sync `currentTerm`, `votedFor` and the log before you send anything that depends on them.** A leader saves an entry
// before it counts its own copy.
//
// Could you save the term and the vote separately? A crash between the two writes might leave the old term with a cleared vote, and again
// the server could vote twice.
//
// **Rule 14. Save related values in a single write, and only when they may have changed.** Deleting or replacing an entry is a change too.
//
// - Declare a record for the term and the vote, which may be `null`. The log can wait until stage 2.
// - Write `save`, with `disk().write(key, value)` and `disk().sync()`, and call it wherever either value changes.
// - In `begin`, restore both with `disk().read(key, otherwise)`.

// %%
grade("46-raft-persistence", MyRaft.class)

// %% [markdown]
// ### Part C, stage 2: remember the log
//
// Suppose that two of three servers have Ann's tea, and she is told that it is saved. If one of them restarts with an empty log, that
// majority has become a minority. If all crash at once, every note is gone.
//
// So add a copy of the log to your record, and restore it in `begin`. By rule 13, `propose` must now save before it replicates, and
// `onAppendEntries` before it commits or replies. But don't apply the entries that you read back, because some may never have been
// committed.
//
// **Rule 15. Restart as a follower, with a running election timer and a `commitIndex` of 0.** The leader will say which entries are
// committed, and applying them again rebuilds the list of notes.

// %%
grade("46-raft-persistence", MyRaft.class)

// %% [markdown]
// ### Part C, stage 3: idle disks
//
// Ann has gone home, but the heartbeats go on. If your follower saves on every `AppendEntries`, it now syncs twenty times a second with
// nothing to save, and syncs are slow.
//
// Finish rule 14, so that an ordinary heartbeat causes no sync. Don't go by the log's length, which stays the same when an entry is
// replaced. If you have done this already, the stage passes as it is.
//
// **Part C requires** that the guarantees of parts A and B survive restarts, although a server may crash between any two lines of your
// code. While there are no new requests, each server calls `disk().sync()` at most twice per second.

// %%
grade("46-raft-persistence", MyRaft.class)

// %% [markdown]
// ### Pull the plug
//
// Let's cut the power to the whole cluster. Ann sends *tea* at 400 ms and *coffee* at 800 ms, without retries, and in between all three
// servers crash. Here is our solution.

// %% tags=["recorded"]
// Recorded: our solution in the power cut
var survived = allDown(ms(450), ms(50)).client("Ann", ann(3)).seed(1).run(ms(1400));
{
    var restarted = allDown(ms(450), ms(50)).client("Ann", ann(3)).seed(1).run(ms(501));
    assert restarted.node(2) instanceof MyRaft n2 && n2.notes().isEmpty() && n2.entry(1).toString().contains("tea") : "read from the disk";
    var longer = allDown(ms(450), ms(400)).client("Ann", ann(3)).seed(1).run(ms(1400));
    for (int i = 0; i < 3; i++) {
        assert ((MyRaft) survived.node(i)).notes().equals(List.of("tea", "coffee")) : "both notes";
        assert longer.node(i) instanceof MyRaft s && s.notes().isEmpty() && s.log.size() == 1 : "the tea waits in the log";
    }
    assert cluster(5, MyRaft::new).latency(uniform(ms(200), ms(400))).run(seconds(1)).sent("AppendEntries") == 0 : "nobody wins";
}
outcome(survived).title("All three servers crash, and the tea survives")
        .mark(e -> e.kind() == Kind.RESTART && e.node().name().equals("n2"), "reads the tea from its disk")

// %% [markdown]
// Now try your own Raft, and then make the power cut last 400 ms. The coffee finds no leader, but the tea is missing too. Is it lost?

// %%
Cluster<?> allDown(Duration from, Duration length) {
    Duration back = from.plus(length);
    return cluster(3, MyRaft::new)
            .crash(0, from, back).crash(1, from, back).crash(2, from, back);
}
var powerCut = allDown(ms(450), ms(50))        // when, and for how long
        .client("Ann", ann(3)).seed(1)         // she sends to all three servers
        .always("one order of notes", servers -> sameOrder(servers));
outcome(powerCut.run(ms(1400)))

// %% [markdown]
// <details><summary>Answer</summary>
//
// No, it is in every log. But `commitIndex` restarts at 0, and the tea is from an earlier term, so by rule 11 it is applied again only with
// the next command. A no-op on winning would end that wait.
// </details>

// %% [markdown]
// ## 6 · Why it works
//
// Passing the checks is evidence, not proof, because they see only some of the possible runs. Why do the rules keep the promise in all of
// them?
//
// One vote per term gives each term at most one leader, and log repair makes its followers' logs match its own. The election restriction
// and the commit rule put every committed entry into the log of every later leader, so it is never overwritten, and servers apply nothing
// else. Finally, the disk makes a restarted server no worse than a slow one.
//
// The price of each write is one round trip to a majority, and a sync on each of those servers. Your log also grows forever, which you can
// fix in the optional [part D](#Snapshots).
//
// ## What to remember
//
// - Any message may be late or a duplicate. Check its term first, and believe only what it proves.
// - A vote or an acknowledgement is a promise, so sync before you send it.
// - Raft's safety does not depend on timers, but its liveness does: one reset too many can stall a cluster.
//
// Test yourself:
//
// 1. A follower has entries 1 to 6 when a late message from its leader brings entries 3 and 4. What does it keep, and what does it
//    acknowledge?
// 2. A candidate in term 5 hears from the leader of term 5. Why must it not treat this like the start of a new term?
// 3. Why does a server's vote belong on the disk, but not its commit index?
// 4. A leader has appended a client's command at index 7. Will that command be applied at index 7?
//
// <details><summary>Answers</summary>
//
// 1. It keeps all six, since nothing conflicts. It acknowledges index 4, which is all that this message verifies.
// 2. That would clear its vote, so it could vote a second time in term 5.
// 3. Others rely on the vote, and nobody can tell the server what it was. It learns the commit index again from a leader.
// 4. Not necessarily. If the leader is replaced first, another command may take that index. So the client is answered only after the
//    commit.
// </details>

// %% [markdown]
// ## The reading
//
// This is optional. [The Raft lab](https://pdos.csail.mit.edu/6.824/labs/lab-raft1.html) of MIT’s 6.5840, formerly 6.824, has the same
// parts as ours, in Go. Both rest on D. Ongaro and J. Ousterhout,
// [*In Search of an Understandable Consensus Algorithm (Extended Version)*](https://raft.github.io/raft.pdf). Read §5 with your class
// beside it, and then §7. Look for three things:
//
// 1. Figure 2 summarizes parts A to C on one page. Where is each of its rules in your code?
// 2. In §5.4.2: how do the two endings of figure 8 differ?
// 3. In §7: what must a snapshot record besides the service's state, and why?

// %% [markdown] tags=["written:46-reading"]
// **Read and answer.** One or two sentences each.
//
// 1. In figure 8 (c) an entry is on three of five servers, and yet it may still vanish. Which server can overwrite it, and why does that
//    server win?
// 2. What would the leader have to do first, so that the entry can no longer vanish?
// 3. Each server takes its own snapshots, without asking the leader. Why does that not contradict the idea that only the leader decides?
//
// <details><summary>Our answers, and three points yours should cover. Write yours first.</summary>
//
// **1.** S5: its last entry is of term 3, and S2, S3 and S4 have nothing later than term 2. So they find its log at least as up to
// date as their own, and vote for it.
// **2.** Get an entry of its own term, 4, onto a majority as well. Then S5 can no longer win, and everything before that entry is
// committed with it.
// **3.** Everything in a snapshot is already committed. The decision was made earlier; a snapshot only reorganizes the data.
//
// **Score yourself**, one point for each of these:
//
// 1. S5 wins because its last term is later.
// 2. An entry of the leader’s own term must reach a majority.
// 3. A snapshot contains only what is already committed.
// </details>

// %% [markdown]
// ## The next problem
//
// Your Raft needs a majority for every step. **What does that buy a real service, and what does it cost?**
// [Lesson 47](47-raft-in-the-wild.ipynb) looks at where the stores etcd and Consul put their servers, and how they answer reads.
//
// If you would like to be on call first, [incident 85](../7-incident-room/85-failing-writes.ipynb) hands you a Raft cluster whose users
// cannot save their settings.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### All fifteen rules
//
// | rule | in short | part and stage |
// |--:|---|---|
// | 1 | compare terms first | A2, A4 |
// | 2 | on a timeout, become a candidate | A1 |
// | 3 | one vote per term; a majority wins | A2 |
// | 4 | a leader sends heartbeats | A3, A4 |
// | 5 | reset the election timer on three occasions only | A3 |
// | 6 | a leader only appends, and sends from `nextIndex` on | B1 |
// | 7 | the consistency check | B3 |
// | 8 | delete only on a conflict | B3 |
// | 9 | acknowledge only what the message has verified | B2 |
// | 10 | the election restriction | B4 |
// | 11 | the commit rule: a majority has an entry from the leader's own term | B2, B5 |
// | 12 | a follower commits no further than it acknowledges | B2 |
// | 13 | save before you send | C1, C2 |
// | 14 | save in one write, and only after a change | C1, C3 |
// | 15 | restart as a follower | C2 |

// %% [markdown]
// ### Safe, but stuck
//
// Why is rule 5 so strict? Here is our solution with one harmless-looking change: `adoptTerm` always resets the election timer. n0 was cut
// off and missed the tea, so it cannot win, and its clock runs fast. It returns just as the leader crashes.

// %% tags=["recorded"]
// Recorded: our solution, but every later term resets the election timer
Run<?> outdatedCandidate(Supplier<MyRaft> server) {
    var fastClock = new distsys.run.Fault.ClockDrift(ms(0), 0, 1);
    return cluster(3, server).seed(1).latency(constant(ms(3))).fault(fastClock).partition(ms(0), ms(500), 0)
            .crash(s -> s.role == MyRaft.Role.LEADER, ms(500)).client("Ann", ann(3)).run(seconds(2));
}
class Resetting extends MyRaft {
    @Override void adoptTerm(int later) { super.adoptTerm(later); resetElectionTimer(); }
}
var stalled = outdatedCandidate(Resetting::new);
{
    ToLongFunction<Run<?>> wins = r -> r.events().stream().filter(e -> String.valueOf(e.payload()).contains("leads term")).count();
    assert stalled.sent("Noted") == 1 && wins.applyAsLong(stalled) == 1 : "no second leader";
    assert wins.applyAsLong(outdatedCandidate(MyRaft::new)) > 1 : "rule 5 ends the stall";
}
Predicate<Event> asksForVote = e -> e.kind() == Kind.DELIVER && e.type().equals("RequestVote");
stalled.timeline("role").rows("n0", "n2", "n1").tone("wait", "CANDIDATE").tone("work", "LEADER").between(ms(400), ms(1200))
        .messages(e -> asksForVote.test(e) ? "term " + e.message().number("term") : "")
        .mark(e -> asksForVote.test(e) && e.message().number("term") == 5, "n2 refuses, but resets its timer")
        .subtitle("each arrow is a request for a vote")
        .title("Two of three servers are up and connected, yet neither becomes the leader")

// %% [markdown]
// n2 has the tea and could win. But each of n0's requests brings a later term and resets n2's timer, so n2 never becomes a candidate. No
// note is lost, yet no new one is saved, which is why the checks test liveness as well as safety.

// %% [markdown]
// ### Snapshots
//
// #### Rules 16 to 18
//
// A log cannot grow forever. A **snapshot** is a copy of the service's state after some index, and replaces the entries up to that index
// (**log compaction**). Each server takes its own. That needs no agreement, because a snapshot covers only committed entries. (In
// [lesson 50b](../5-consistency/50b-isolation-levels.ipynb), a snapshot serves another purpose: it is the state that a transaction reads.)
//
// ```text
// index             1 ... 8        9    10    11    12
//               [   snapshot   ] [   ] [   ] [   ] [   ]
// list position                    0     1     2     3
// ```
//
// 16. **Keep the index and term of the last entry that the snapshot covers, and all entries after it.** Save the snapshot with the
//     shortened log, or before it. *Why:* rules 7 and 10 still need that index and term, and a crash must not find the entries gone and no
//     snapshot in their place. After a restart, install the snapshot and start `commitIndex` at its index instead of 0.
// 17. **A leader sends `InstallSnapshot` to a follower whose `nextIndex` points at a discarded entry.** Conversely, a follower treats
//     indexes inside its own snapshot as matching. *Why:* those entries are committed, so the current leader had the same ones.
// 18. **A follower installs a snapshot only if it goes beyond its `commitIndex`.** If its log has the snapshot's last entry, with the same
//     term, it keeps the entries after that one; otherwise it discards the whole log. It saves, hands the snapshot to the service, and
//     raises `commitIndex` to the snapshot's index. Then it acknowledges that index, as it also does for an old snapshot. Rule 1 comes
//     first here too. *Why:* a late snapshot must not move the service backwards, no entry inside a snapshot may be applied again, and
//     entries that follow a matching one may already have been counted by the leader.
//
// For example, a follower has entries 1 to 10 and has committed up to 5, when a snapshot up to index 8 arrives. If its entry 8 has the
// snapshot's term, it keeps entries 9 and 10; otherwise it keeps none. Either way, the next index that it applies is 9.
//
// #### Part D: a short log
//
// `Replica` calls `compact(index, snapshot)` during some calls to `commit(…)`, before they return. It may be any of them, and need not be
// the same on every server. Override it: everything up to `index` is in `snapshot`, so the log and the disk can drop those entries. Call
// `install(index, snapshot)` to make the service continue from a snapshot, whether it comes from the disk or from the leader.
//
// **Part D requires** that the disk holds at most 1,800 characters after each `compact(…)`; our clients write 40 notes of one or two
// characters each. A server must catch up within 2 s, even if it lacks entries that all the others have discarded.
//
// 1. Your list holds entries 9 to 12. At which position in the list is entry 10, and in how many places in your code does that matter?
// 2. A follower needs entry 3, which no server has any more. What does it get, and which entry does it need next?
// 3. Each new entry is checked against the one before it. What must you remember about entry 8 after you have discarded it?
//
// <details><summary>Short answers</summary>
//
// 1. At position 1: index − snapshot’s index − 1. If you put that calculation in a method of its own, it matters in only one place. · 2. It
//    gets the snapshot, which covers entries 1 to 8, and needs entry 9 next. An old snapshot that arrives late must change nothing. · 3.
//    Its index and its term.
// </details>
//
// | stage | you write | your cluster then |
// |---|---|---|
// | 1. Compact the log | `compact`, and indexes that begin after the snapshot (rules 16, 17) | drops old entries as it goes |
// | 2. Restore a snapshot | reading and installing it in `begin` (rule 16) | restarts without the entries that it dropped |
// | 3. Send snapshots | the rest of `replicate`, and `onInstallSnapshot` (rules 17, 18) | updates a lagging follower with one message |

// %%
grade("46-raft-snapshots", MyRaft.class)

// %% [markdown]
// ### Tea, then coffee
//
// Three servers keep a list of notes. Here is an attempt to keep their lists identical, in about fifty lines. A server that has heard
// nothing for a while begins a new *term*, a numbered election, and asks the others for their votes; each server has one vote per term. The
// winner sends its whole list to the others every 50 ms. As soon as a second server has the list, a majority (two of three) holds it, so
// the leader *commits* the new notes, which declares them final, and the client is told. Read the code as a reviewer would. What is wrong?

// %%
class Plausible extends Replica<Object> {
    record Timeout() {}
    record RequestVote(int term) {}
    record Vote(int term) {}
    record Replicate(int term, List<Object> log, int committed) {}
    record Ack(int term, int length) {}

    int term, committed;
    boolean leads;
    List<Object> log = new ArrayList<>();

    @Override protected void begin() { resetTimer(); }

    @Override protected int propose(Object command) {    // a client's note arrives
        if (!leads) return 0;
        log.add(command);
        return log.size();
    }
    @Override protected void hear(NodeId from, Object msg) {
        switch (msg) {
            case Timeout _ when leads -> replicate();
            case Timeout _ -> { term++; sendToOthers(new RequestVote(term)); }
            case RequestVote m when m.term() > term -> {
                follow(m.term());
                send(from, new Vote(term));
            }
            case Vote m when m.term() == term && !leads -> {
                leads = true;                            // its own vote makes two
                leads(term);
                replicate();
            }
            case Replicate m when m.term() >= term -> {
                follow(m.term());
                log = new ArrayList<>(m.log());
                commitUpTo(m.committed());
                send(from, new Ack(term, log.size()));
            }
            case Ack m when m.term() == term && leads -> commitUpTo(m.length());
            default -> {}
        }
    }
    void follow(int newTerm) { term = newTerm; leads = false; resetTimer(); }
    void replicate() { sendToOthers(new Replicate(term, List.copyOf(log), committed)); }
    void sendToOthers(Object msg) {
        for (NodeId other : others()) send(other, msg);
        resetTimer();
    }
    void resetTimer() {
        after(ms(leads ? 50 : 150 + random().nextInt(150)), new Timeout());
    }
    void commitUpTo(int index) {
        while (committed < index) commit(++committed, log.get(committed - 1));
    }
}

// %% [markdown]
// Ann adds the note *tea* at 400 ms, and the note *coffee* at 800 ms. In the meantime one server is isolated for a while, and then the
// leader crashes. Here is one such day in the life of the cluster; each seed gives another.

// %%
<N extends Replica<?>> Cluster<?> day(Supplier<N> server, Predicate<N> leads) {
    Duration cut = ms(300), healed = cut.plus(ms(200));
    return cluster(3, server).partition(cut, healed, 0).crash(leads, healed)
            .client("Ann", ann(3)).until(seconds(2))
            .always("all servers have the same notes", nodes -> sameOrder(nodes));
}
var bad = day(Plausible::new, s -> s.leads).seed(147).run();
notes(bad)

// %% [markdown]
// Each lane is a node, and a server's lane ends with the notes that it has committed. The table follows each server's `log`:
//
// | what happens | n0 | n1 | n2 |
// |---|---|---|---|
// | n2 leads, and copies *tea* while n0 is isolated. It commits, and **Ann is told that the tea is saved** | | tea | tea |
// | n2 crashes. n1 votes for n0, and then copies n0's empty list | | | down |
// | n0 commits *coffee* as the first note, although n1 has committed *tea* there | coffee | coffee | down |
//
// Could one more crash have saved the tea? In the next picture, click a server's line to crash it.

// %%
boolean hasTea(Run<?> run) {
    return run.node(1) instanceof Plausible n1 && n1.log.toString().contains("tea");
}
ending(bad, run -> hasTea(run))

// %% [markdown]
// <details><summary>Answer</summary>
//
// Yes. If n0 is down from 700 to 720 ms, n1 times out first and wins the election. The tea survives, but only by luck.
// </details>
//
// We want a rule instead of luck. Which one is missing? This is a review question: answer it without looking back.

// %%
var missing = "Two servers have tea, one does not, and that one leads next. "
        + "What would have prevented it?";
predict(missing, "", "more than one vote per server and term",
        "a heartbeat every 10 ms",
        "votes only for servers whose log is at least as up to date", "a disk")

// %%
// Plausible, with three of the four changes
class ManyVotes extends Plausible {
    @Override protected void hear(NodeId from, Object msg) {
        if (msg instanceof RequestVote m && m.term() == term) {
            send(from, new Vote(term));
        } else super.hear(from, msg);
    }
}
int fastBeat = 10;                                       // ms
class FastHeartbeats extends Plausible {
    @Override void resetTimer() {
        if (leads) after(ms(fastBeat), new Timeout());
        else super.resetTimer();
    }
}
class UsesDisk extends Plausible {
    @Override protected void begin() {
        log.addAll(disk().read("log", List.of()));
        super.begin();
    }
    @Override protected void hear(NodeId from, Object msg) {
        super.hear(from, msg);
        disk().write("log", List.copyOf(log));
        disk().sync();
    }
}

// %% jupyter={"source_hidden": true}
// Helper: ComparesLogs, the remaining change (it gives away part of the lab)
class ComparesLogs extends Plausible {   // the later last term wins, then the length
    record WithEnd(Object msg, int lastTerm, int length) {}
    int lastTerm;                        // in which my last note was added

    @Override protected int propose(Object command) {
        if (leads) lastTerm = term;
        return super.propose(command);
    }
    @Override void sendToOthers(Object msg) {
        super.sendToOthers(new WithEnd(msg, lastTerm, log.size()));
    }
    @Override protected void hear(NodeId from, Object msg) {
        if (!(msg instanceof WithEnd(Object inner, int theirTerm, int length))) {
            super.hear(from, msg);
            return;
        }
        boolean behind = theirTerm < lastTerm
                || theirTerm == lastTerm && length < log.size();
        if (inner instanceof Replicate m && m.term() >= term) lastTerm = theirTerm;
        if (behind && inner instanceof RequestVote m) {  // refuse, but adopt the term
            if (m.term() > term) { term = m.term(); leads = false; }
        } else super.hear(from, inner);
    }
}

// %%
long badDaysOf(Supplier<Plausible> server) {
    return badDays(day(server, s -> s.leads));
}
var changes = new LinkedHashMap<String, Long>();
changes.put("more than one vote per server and term", badDaysOf(ManyVotes::new));
changes.put("a heartbeat every " + fastBeat + " ms", badDaysOf(FastHeartbeats::new));
changes.put("votes only for servers whose log is at least as up to date",
        badDaysOf(ComparesLogs::new));
changes.put("a disk", badDaysOf(UsesDisk::new));
changes.forEach((change, n) -> System.out.println(n + " bad days of 50: " + change));
reveal(missing,
        Collections.min(changes.entrySet(), Map.Entry.comparingByValue()).getKey())

// %% tags=["check"]
{
    assert bad.events().stream().anyMatch(e -> e.kind() == Kind.DELIVER && e.payload().equals("Noted(number=1, index=1)")) : "Ann is told";
    assert ((Plausible) bad.node(0)).notes().equals(List.of("coffee")) && ((Plausible) bad.node(1)).notes().equals(List.of("tea"))
            : "notes";
    assert ((Plausible) bad.node(1)).log.toString().contains("coffee") : "n1's list";
    assert bad.events().stream().anyMatch(e -> e.kind() == Kind.CRASH && e.node().name().equals("n2")) : "n2 crashes";
    var lucky = bad.crashing("n0", ms(700), ms(720));
    assert !hasTea(bad) && hasTea(lucky) && !lucky.failed() && ((Plausible) lucky.node(1)).leads : "luck";
    changes.forEach((change, n) -> { assert change.startsWith("votes only") ? n == 0 : n > 12 : changes; });
}

// %% [markdown]
// Followers copy the leader's list, so whatever the leader lacks is lost, however quickly or durably the others stored it. The election has
// to keep such a server from winning.
//
// <!-- end of reveal -->
//
// The right rule fixes these runs, but not the class: a late `Replicate`, for one, can still shorten a follower's list after it has
// acknowledged a longer one.
//
// Other mistakes are harder to spot. A student on MIT’s distributed systems course [wrote](https://ctsai.me/blog/20240705) about one that
// showed up in 3 of 500 runs and took weeks to find. To expose such mistakes, this lab's checks break links and stop servers at just the
// wrong moments. If any runs go wrong, the checks describe the shortest one in about ten lines. If none does, they go on to random runs
// that force one election after another and interrupt each leader in the middle of its work. Some of those runs hold timers back, to
// decide which server stands for election.

// %% [markdown]
// Here are the same fifty days, first with `Plausible` and then with your class:

// %%
score("Plausible", day(Plausible::new, s -> s.leads)) + "\n"
        + score("MyRaft", day(MyRaft::new, s -> s.role == MyRaft.Role.LEADER))

// %% [markdown]
// And here are your five servers with Ann as a client. A second rule is checked, too: *of any two lists of notes, one is a prefix of the
// other*. Your logs are shown side by side below the lanes, provided that each log is a list of records with a numeric field `term`.

// %%
var logs = five.always("one order of notes", servers -> sameOrder(servers))
        .client("Ann", ann(5)).run(ms(1200));
titled(logs, "In this run, your servers never disagree about Ann’s notes")

// %% [markdown]
// ### The code behind the failure report
//
// `Plausible` wins with one vote besides its own, which is a majority only of three. Its author now tries to support any number of servers,
// and gets the report that you read in section 3:

// %%
class Counting extends Plausible {
    Set<NodeId> votes = new TreeSet<>();                 // from the other servers

    @Override protected void hear(NodeId from, Object msg) {
        if (msg instanceof Vote m && m.term() == term) {
            votes.add(from);
            if (votes.size() + 1 <= servers().size() / 2) return;    // too few
        }
        super.hear(from, msg);
    }
}
var firstReport = report(Counting.class);
firstReport

// %% [markdown]
// Nothing ever empties `votes`. Here is the fix:

// %%
class Recounting extends Counting {
    @Override protected void hear(NodeId from, Object msg) {
        if (msg instanceof Timeout) votes.clear();       // a new election
        super.hear(from, msg);
    }
}
var secondReport = report(Recounting.class);
secondReport

// %% tags=["check"]
{
    assert firstReport.contains("0 ms  cut: n0 n1 / n2 / n3 / n4") && firstReport.contains("600 ms  cut: n0 n2 / n1 / n3 / n4")
            && firstReport.contains("n0 leads term 3, after n2 said Vote") : firstReport;
    assert secondReport.startsWith("passed") : secondReport;
}

// %% [markdown]
// ### From a symptom to a rule
//
// When a check fails, this table may lead you from the symptom to the rule.
//
// | symptom | likely cause | rule |
// |---|---|---|
// | two leaders in one term | a duplicate or old vote is counted; a vote is cleared within a term, or is not saved | 1–4, 13 |
// | no leader for a long time | one timeout is drawn and reused; refused vote requests reset the timer; a former leader has no timer | 2, 4, 5 |
// | an old leader carries on | terms are compared in requests but not in replies | 1 |
// | an acknowledged note vanishes | logs are compared by length; a late message cuts the log; an old term's entry is committed by counting | 8, 10, 11 |
// | servers apply different notes | heartbeats skip the consistency check; a follower acknowledges or commits its whole log | 7, 9, 12 |
// | it fails only after a restart | the reply is sent before the sync; entries read from disk are taken as committed | 13, 15 |

// %% [markdown]
// ### How it works
//
// Servers that apply the same commands in the same order end in the same state. This is **state machine replication**, and Raft supplies
// the order. Each server keeps a **log** of **entries**, whose positions, the **indexes**, count from 1. One server, the **leader**,
// appends commands to its log and copies them to the others, the **followers**. An entry is **committed** once no failure can remove it,
// and only then is it **applied**: handed to the service. A **majority** is more than half of all servers, whether they are up or not.
//
// Your class must keep one promise: **no two servers ever apply different commands at the same index.** Messages may be lost, late,
// reordered or duplicated, and servers may crash, but they do not lie. Here is the library's Raft handling one command:

// %% jupyter={"source_hidden": true}
// Drawing: one command in the library's Raft, on three servers
oneWrite(3)

// %% [markdown]
// #### State and messages
//
// Time is divided into numbered **terms**. Each begins with an election, in which a **candidate** asks for votes, and has at most one
// leader. An entry consists of a command and the term in which a leader created it. Treat index 0 as an entry of term 0 that every log has.
//
// | a server keeps | meaning | on disk? |
// |---|---|---|
// | `currentTerm` | the latest term that it has seen; 0 at first | yes |
// | `votedFor` | its vote in that term, if any | yes |
// | `log` | its entries | yes |
// | `role` | follower, candidate or leader; a server always starts as a follower | no |
// | `votes` | as a candidate: the servers that have voted for it in this term | no |
// | `commitIndex` | the last index that it knows to be committed | no |
// | `nextIndex` | as leader, per follower: where to start sending. A *guess*, which may be too high | no |
// | `matchIndex` | as leader, per follower: how far the two logs are known to be identical. *Knowledge*, never too high | no |
//
// The paper also has `lastApplied`, the last index applied. You can do without it if you apply each entry as `commitIndex` passes it.
//
// Every message, including every reply, carries the sender's term, and:
//
// | message | contents | reply |
// |---|---|---|
// | `RequestVote` | the index and term of the candidate's last entry | granted or refused |
// | `AppendEntries` | entries; the index and term of the entry before them (`prevLogIndex`, `prevLogTerm`); the leader's `commitIndex` (`leaderCommit`) | success or refusal, and an index |
// | `InstallSnapshot` | a snapshot; the index and term of the last entry that it covers | success, and that index |
//
// An `AppendEntries` without entries is a **heartbeat**. The paper's replies have no index, because its remote procedure calls pair each
// reply with its request. Our messages are not paired, so a reply must say what it refers to.
//
// The lab leaves out changes of membership, and the detection of retried requests (see [lesson 45b](45b-raft-as-a-service.ipynb)).
// It also sends a snapshot as one message instead of in chunks. A production Raft, such as the one in the etcd database, appends to a file
// instead of rewriting its log, and syncs many entries at once.

// %% [markdown]
// ### Why the promise holds
//
// Suppose that the leader of term T commits its own entry *e* by rule 11. We show that every later leader has *e* (**leader
// completeness**). Take the leaders in the order of their terms: assume that it holds for all terms between T and U, and consider the
// winner of term U.
//
// - A majority acknowledged *e* in term T, and a majority voted for the winner of U. Some server did both.
// - It acknowledged first, because after voting in U it would have refused term T (rule 1). And it still had *e* when it voted, because
//   only a conflict deletes entries (rule 8), and every leader since T had *e* and the same entries before it.
// - So the voter's last entry is from term T or later, and by rule 10 so is the winner's.
// - If the winner's last entry is from T, so is the voter's, and the winner's log is at least as long. Both logs are beginnings of the log
//   of T's leader, so the winner has *e*.
// - Otherwise its last entry was created by a leader between T and U, which already had *e*. By log matching, the winner has *e* too.
//
// By log matching again, the winner also has everything before *e*. So all later leaders agree on every committed index. A server applies
// only entries that it has verified against a leader's log and that this leader knows to be committed (rule 12), and so no two servers
// apply different commands at one index (**state machine safety**). The argument never mentions time. Timing matters only for progress,
// which needs a majority that can exchange messages in much less than an election timeout.

// %% [markdown]
// ### Questions about each part
//
// **Part A**
//
// 1. Which three events reset the election timeout? And which events look as if they should reset it, but do not?
// 2. A server in term 3 receives a message from term 5. What does it do before it looks at the type of the message?
// 3. A leader comes back after being isolated. Which of its timers must stop, and which must restart?
//
// <details><summary>Short answers</summary>
//
// 1. A message from the leader of *this* term, a vote that your server *grants*, and the start of its own election campaign. A vote request
//    that it refuses does not reset the timeout, nor does a message from a leader of an earlier term. · 2. It adopts term 5, forgets which
//    server it voted for in term 3, and becomes a follower. Only then does it handle the message, as a server in term 5. · 3. Its heartbeat
//    timer stops, and its election timer restarts.
// </details>
//
// **Part B**
//
// 1. Ann’s tea was acknowledged, and then it was gone. Which servers can safely be allowed to lead? Answer in terms of the last
//    entries of two logs.
// 2. A follower receives a heartbeat without entries, and the leader has committed everything up to entry 7. The follower has ten entries.
//    What must it know before it commits the first seven?
// 3. Now a message with entries 3 and 4 arrives late, when the follower already has entries 3 to 6. What happens to entries 5 and 6?
//
// <details><summary>Short answers</summary>
//
// 1. Only those that have *tea*. A voter must say no if the candidate's last entry has an earlier term than the voter's last entry,
//    or if the terms are equal and the candidate's log is shorter. Every majority includes a server that has *tea*, and that server refuses
//    to vote for a candidate without it. · 2. That its own entries up to that point match the leader’s: the entry before the new ones must
//    have the right term, even if there are no new ones. · 3. They stay. A follower deletes entries only from the first *conflict* onwards.
//    Two entries conflict if they have the same index but different terms.
// </details>
//
// **Part C**
//
// 1. A server votes, crashes, and is back within a millisecond. What happens if its vote is not on disk? And if its term is not?
// 2. Must `disk().sync()` be called before the reply is sent, or is it enough to call it soon afterwards?
// 3. Does `commitIndex` belong on the disk? What does the service know after a restart?
//
// <details><summary>Short answers</summary>
//
// 1. The server can give a second vote to another candidate in the same term, so there can be two leaders. If the term is not on disk, the
//    result is the same, because the server votes again in a term in which it has already voted. · 2. Before the reply is sent, because
//    other servers rely on what the reply says. · 3. No. The server learns it again from the leader. The service starts empty, so all
//    commands are committed again, starting at index 1.
// </details>

// %% [markdown]
// ### Break your Raft
//
// To see what the checks can find, remove one rule from your class, run the check, and read its report:
//
// | rule to remove | check | what you will see |
// |---|---|---|
// | votes are kept in a set of voters, not merely counted | A | two leaders, because one vote arrived twice |
// | a leader counts copies only of entries from its own term | B | figure 8 of the paper, in your own program |
// | a follower looks at the term of the entry before the new ones | B | an old leader commits its own notes, which no other server has |
// | a request for a vote resets the timeout only if the vote is granted | B | a server that cannot win but keeps the others from winning |
//
// In lab 60, your class becomes the basis of a key-value store.

// %% [markdown]
// ### Eight questions
//
// 1. Why are election timeouts random, and why does a server pick a new one each time?
// 2. Two out of five servers are candidates in the same term. Can both get three votes?
// 3. A client gets no response for a second. Has its note been saved?
// 4. May a follower reply before it has written to its disk?
// 5. Why does a leader never delete from its own log?
// 6. A leader has committed entry 9. When do the followers find out?
// 7. Three of five servers have lost their disks. What can happen?
// 8. What do you gain by adding a fourth server to a cluster of three?
//
// <details><summary>Short answers</summary>
//
// 1. Servers with equal timeouts ask for votes at the same instant, and none of them wins. · 2. No: one server would have voted twice. · 3.
//    The client cannot know: the note may have been saved, may be saved later, or may never be saved. · 4. No: the leader takes the reply
//    to mean that the entries are on disk. · 5. Its log may hold committed entries; conflicting entries are deleted from the followers'
//    logs instead. · 6. When they next accept a message from the leader. · 7. The three can elect one of their number as leader, and
//    committed entries are then lost. · 8. Only another copy: a majority is then three, so the cluster still tolerates only one failure.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | state machine replication | every server applies the same commands in the same order, so all end in the same state |
// | log compaction | a snapshot of the state replaces the log entries that led to it |
//
// ### Further
//
// - In part B, each conflicting entry costs a round trip. As a shortcut, the follower can name the index just before its first entry of the
//   conflicting term, so that the leader skips that whole term (see the end of §5.3). How many messages does that save when twenty entries
//   differ? Count with `.run(…).sent("AppendEntries")`.
// - Add the *pre-vote* of lesson 44, so that a server that was isolated does not disturb the others when it returns.
// - Chapter 4 of D. Ongaro’s thesis, [*Consensus: bridging theory and practice*](https://github.com/ongardie/dissertation), covers what
//   this lab leaves out: how to change the set of servers.

// %% tags=["check"]
{   // The worked example and figure 8, played on the library's Raft.
    Function<String, String> play = script -> new distsys.algo.raft.Scenario().play(script.replace("; ", "\n"));
    String repair = play.apply("servers 3; log S1 1 1 3; log S2 1 1 2 2 2; log S3 1 1; time out S1; deliver; deliver; put x 1 on S1; "
            + "settle; logs");
    assert repair.matches("(?s).*S2 +1 1 3 4 .*") : repair;
    String overwritten = play.apply("servers 5; log S1 1 2; log S2 1 2; log S3 1 2; log S4 1; log S5 1 3; crash S1; elect S5; "
            + "heartbeat S5; settle; logs");
    assert overwritten.matches("(?s).*S2 +1 3 .*S3 +1 3 .*S4 +1 3 .*") : overwritten;
    String outvoted = play.apply("servers 5; log S1 1 2 4; log S2 1 2 4; log S3 1 2 4; log S4 1; log S5 1 3; crash S1; time out S5; "
            + "settle; logs");
    assert outvoted.contains("stands in term 5") && !outvoted.contains("leads term") : outvoted;
}
