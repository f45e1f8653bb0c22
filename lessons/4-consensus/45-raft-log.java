// %% [markdown] tags=["edition:6"]
// # 45 · The Raft log
//
// **When may a leader tell a client that its write is final?**
//
// Lesson 44 gave us a leader. Now a client, Ann, wants to write something. Let's first watch a write during which nothing goes wrong.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.FigureEight.*;
import static distsys.figures.RaftLogFigures.*;
import static distsys.figures.RaftWrites.*;
import distsys.algo.raft.*;
import distsys.figures.FigureEight;
import distsys.figures.LogPicture;
import distsys.figures.LogPicture.*;
import distsys.run.Fault;
import distsys.run.explore.State;

lesson("45-raft-log")

// %% jupyter={"source_hidden": true}
// Drawing: one write, from Ann’s request to the followers’ commit
oneWrite()

// %% [markdown]
// Each row is one server's **log**: a list of entries, each of which holds a client's command and the term of the leader that received it.
// An entry's position is its *index*. The picture opens at the decisive moment, when the leader learns that two of the three servers have
// entry 3. From then on, Ann's write must survive every crash and election. This lesson shows why it does, although other entries may not.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 25–45 min · optional: the paper 60 min |
// | **Needs** | [44](44-raft-election.ipynb): terms, votes, leaders |
// | **Goals** | explain how a leader repairs logs; tell which entries may vanish; state the commit rule, and why it is needed |
// | **Assumptions** | network: loses, delays, reorders, partitions · processes: crash and restart with their disk · timing: matters only for progress |

// %% [markdown]
// ## 1 · One write
//
// Our servers run a key-value store, so each one's state machine is a map with `put` and `get`. When Ann writes `x = 1`, her command first
// goes into the logs, and the maps stay as they are. Only later does a server **apply** the entry, which means that it executes the command
// on its map. If all servers apply the same entries in the same order, any of them can take over.
//
// Why wait? Because an entry can be deleted from a log, but applying it cannot be undone: a client may have seen the result. So a server
// applies an entry only once it is **committed**, which means that no later leader can lack it.
//
// Entries flow only from the leader to the followers, and for as long as a server leads, it only appends to its own log. (A follower would
// have redirected Ann to the leader.) Step through the picture above, and find these five steps in it.
//
// 1. The leader appends the command to its log, at index 3, together with its current term.
// 2. It sends the entry to all followers, in a request called `AppendEntries`. Each saves the entry to disk, and then acknowledges it.
// 3. For each follower, the leader keeps a `matchIndex`, which says how far that log is known to equal its own. An acknowledgement raises
//    it to 3.
// 4. Once a majority of all servers, counting the leader, has entry 3, that entry is committed, and so are all before it. The leader raises
//    its **commit index**, the highest index that it knows to be committed, to 3.
// 5. It applies the entry, and replies to Ann.
//
// The followers do not know yet that entry 3 is committed. They find out from the next `AppendEntries`, which carries the leader's commit
// index, and then they apply the entry too. They need not wait for another write, because a heartbeat is simply an `AppendEntries` without
// entries.
//
// So a write costs one round trip from the leader to the fastest majority. A slow or crashed minority does not delay it, although the
// leader keeps retrying until those followers have every entry too.
//
// What if the leader itself crashes halfway? Before you try it, guess: can Ann's entry survive although she gets no reply?

// %% jupyter={"source_hidden": true}
// Drawing: the same write, with a crash of your choice
oneWriteWithCrashes()

// %% [markdown]
// If the leader has sent even one copy, the entry can survive in the next leader's log. If it has not, the entry vanishes. Ann gets no
// reply in either case. (Section 4 explains why the new leader does not commit the entry right away.)
//
// As in [lesson 13](../1-the-problem/13-rpc-and-threads.ipynb), silence does not tell Ann whether her write will take effect. She has to
// retry, so the state machine needs a duplicate filter.

// %% [markdown]
// ### Your turn: the commit rule
//
// Our servers elect leaders, replicate entries and apply them, but *you* decide what is committed. Both methods return the server's new
// commit index, which must never fall below the present one, `now.commitIndex()`. There are three stages, and our code fills in for those
// that you have not reached.
//
// **Stage 1: count copies.** Try it by hand first: five servers have the leader's log up to entries 9, 7, 7, 4 and 2. How much of it does a
// majority have?
//
// Now write `leader`, which is called whenever the leader learns that a server has stored an entry. Commit whatever a majority has stored.
// The leader has `now.lastIndex()` entries, and for now it created them all itself. `now.matchIndex()` is a read-only list with one number
// for each **other** server. Clusters have three to five servers.

// %%
class MyCommit implements CommitRule {
    public int leader(Leader now) {
        // BEGIN SOLUTION
        var stored = new ArrayList<>(now.matchIndex());
        // matchIndex leaves out the leader, which has its whole log.
        stored.add(now.lastIndex());
        Collections.sort(stored);
        // This server and those after it are a majority, and all have this much.
        int onMajority = stored.get((stored.size() - 1) / 2);
        // An inherited entry can be overwritten even if a majority has it. It is
        // safe only once a later entry of this term is committed.
        return now.termAt(onMajority) == now.currentTerm() ? Math.max(now.commitIndex(), onMajority) : now.commitIndex();
        // END SOLUTION
    }

    public int follower(Follower now) {
        // BEGIN SOLUTION
        // Entries beyond lastNewEntry may be another leader's, and those beyond
        // leaderCommit may still be overwritten.
        // A late request must not undo a commit.
        return Math.max(now.commitIndex(), Math.min(now.leaderCommit(), now.lastNewEntry()));
        // END SOLUTION
    }
}

// %%
grade("45-commit", MyCommit.class)

// %% [markdown]
// <details><summary>The example's answer</summary>
//
// Up to entry 7, the third of the five numbers in sorted order. Three servers have at least that much.
// </details>
//
// ## 2 · Thirteen entries vanish
//
// Crashes leave logs unequal. These seven servers, from figure 7 of the Raft paper, have had a bad week, in which one leader after another
// crashed while it was copying entries. Server f, for example, led terms 2 and 3, and both times it crashed before it had copied its new
// entries. Now the top server has won an election. From here on, we show only each entry's term.

// %% jupyter={"source_hidden": true}
// Drawing: the seven logs of figure 7 in the Raft paper
thirteenEntriesVanish()

// %% [markdown]
// After one more write, every log will equal the leader's, which costs f eight entries and the others five in all. Each of these held some
// client's write. Yet Raft breaks no promise, because none was committed, so no client can have been told that its write had succeeded.
//
// ### The consistency check and log repair
//
// A new leader does not know what its followers have, and sending whole logs to compare them would be expensive. Take server e.
//
// The leader starts by guessing that e has everything, so it sets e's `nextIndex`, the next entry to send, to 11. To test that guess, each
// request names the entry just before the new ones. It says in effect, "These entries follow my entry 10, which is from term 6." A follower
// rejects the request unless it has an entry with that index *and* that term. This is the **consistency check**.

// %% jupyter={"source_hidden": true}
// Drawing: the requests that repair one follower's log
repairs()

// %% [markdown]
// After each rejection, the leader decrements `nextIndex` and tries again, one entry earlier. At entry 5 the terms agree, so e accepts. (At
// worst, the leader goes back to index 0, where all logs agree.) That request carries the leader's entries from 6 on. The first of them
// **conflicts** with an entry of e: it has the same index, but a different term. So e deletes its own entry *and all that follow*, and
// appends the leader's.
//
// So Raft needs no separate recovery protocol, because ordinary requests repair the logs. A follower skips entries that it already has, so
// the leader can also simply retry when a follower crashes or a message is lost. Now try c or d, which accept the very first request. Their
// extra entries stay until a new entry conflicts with them.
//
// <details><summary>For reference: a server's state</summary>
//
// | state | kept by | meaning |
// |---|---|---|
// | `currentTerm`, `votedFor`, `log` | every server, on disk | saved before any reply that depends on them |
// | `commitIndex` | every server, in memory | the **commit index**: the highest index that it *knows* to be committed |
// | `lastApplied` | every server, in memory | the highest index that it has applied |
// | `nextIndex` | the leader, per follower | the next entry to send: a guess, at first just past the leader's last entry |
// | `matchIndex` | the leader, per follower | how far the follower's log is known to equal the leader's: a fact, at first 0 |
//
// A restarted server has forgotten its commit index. It learns it again from a leader, and applies its log again from the start.
//
// </details>
//
// ### Why checking one entry is enough
//
// Server e compared only entry 5, yet the leader concludes that entries 1 to 4 agree too. It relies on **log matching**: *if two logs have
// an entry with the same index and term, they are identical up to and including that entry.* Why should that be true?
//
// First, an index and a term identify one command. Term 4 had only one leader, and since that leader only appended, it created only one
// entry 5. Any entry 5 from term 4, on any server, is a copy of that one.
//
// Second, every copy comes after the same entry as the original. The consistency check sees to that, because a follower appends an entry
// only directly after one that it shares with the sender. Deleting cannot spoil it, since a follower always deletes to the end of its log.
// So two logs that share entry 5 also share entry 4. By the same argument they share entry 3, and so on back to the start. You can see it
// in the seven logs: to the right of its first difference, a log shares no entry with the leader's.
//
// The consistency check also ensures that logs have no gaps. And because no leader holds an entry from a term later than its own, terms
// never decrease along a log: `1 3 2` cannot arise.
//
// ## 3 · The protocol in Java
//
// Here is log replication in a form that is small enough to change. There are no timers or disks, and a request is just a method call, so
// *you* decide who reaches whom. The commit index is left to the exercise. In a request, `prevLogIndex` and `prevLogTerm` name the entry
// for the consistency check.

// %%
abstract class ReplicaState {
    record Entry(int term, String command) {}
    record AppendEntries(int term, int prevLogIndex, int prevLogTerm,
                         List<Entry> entries) {}
    String name;
    List<String> members;                         // the names of all servers
    int currentTerm;
    boolean isLeader;
    List<Entry> log = new ArrayList<>();          // entry i is log.get(i - 1)
    Map<String, Integer> nextIndex = new TreeMap<>(), matchIndex = new TreeMap<>();

    int termAt(int i) { return i < 1 || i > log.size() ? 0 : log.get(i - 1).term(); }
    int lastTerm() { return termAt(log.size()); }
    boolean isMoreUpToDateThan(ReplicaState other) {
        if (lastTerm() != other.lastTerm()) return lastTerm() > other.lastTerm();
        return log.size() > other.log.size();
    }
    boolean adopt(int term) {                     // true if the term is new to me
        if (term <= currentTerm) return false;
        currentTerm = term;
        isLeader = false;
        return true;
    }
}

// %% [markdown]
// The behaviour has three parts. First comes the election of lesson 44, in which a server votes only when it first hears of a term, and
// thus only once. Then comes the leader's side of replication, and finally the follower's side, `accept`. Read that one closely, since it
// has three of this lesson's four rules.

// %%
class Replica extends ReplicaState {
    boolean wouldVoteFor(Replica other) {
        if (isMoreUpToDateThan(other)) return false;  // RULE 1: election restriction
        return true;
    }
    void campaign(int term, Replica... voters) {
        if (!adopt(term)) return;
        int votes = 1;                                // my own
        for (Replica v : voters) if (v.adopt(term) && v.wouldVoteFor(this)) votes++;
        isLeader = votes > members.size() / 2;
        for (String member : members) {
            nextIndex.put(member, log.size() + 1);
            matchIndex.put(member, 0);
        }
    }

    void write(String command) {
        if (isLeader) log.add(new Entry(currentTerm, command));
    }
    AppendEntries requestFor(Replica follower) {
        int prev = nextIndex.get(follower.name) - 1;
        var entries = List.copyOf(log.subList(prev, log.size()));
        return new AppendEntries(currentTerm, prev, termAt(prev), entries);
    }
    boolean sendTo(Replica follower) {                // one request and its reply
        if (follower.accept(requestFor(follower))) {
            matchIndex.put(follower.name, log.size());
            nextIndex.put(follower.name, log.size() + 1);
            return true;
        }
        adopt(follower.currentTerm);                  // a later term deposes me
        if (isLeader) nextIndex.put(follower.name, nextIndex.get(follower.name) - 1);
        return false;
    }
    void replicateTo(Replica... followers) {          // retry until each accepts
        for (Replica follower : followers) while (isLeader && !sendTo(follower)) {}
    }

    boolean accept(AppendEntries m) {
        if (m.term() < currentTerm) return false;     // RULE 2: reject old leaders
        adopt(m.term());
        int i = m.prevLogIndex();
        if (i > log.size()) return false;             // that would leave a gap
        if (termAt(i) != m.prevLogTerm()) return false;   // RULE 3: consistency check
        for (Entry entry : m.entries()) {
            i++;
            if (termAt(i) == entry.term()) continue;  // RULE 4: keep what matches
            log.subList(i - 1, log.size()).clear();   // delete from index i on
            log.add(entry);
        }
        return true;
    }
}

// %% [markdown]
// Our experiments start from servers with given logs. A picture shows each server as a row.

// %%
Replica[] replicas(String[] names, String... logs) {   // "1 1 4" lists a log's terms
    var all = new Replica[names.length];
    for (int s = 0; s < all.length; s++) {
        Replica r = all[s] = new Replica();
        r.name = names[s];
        r.members = List.of(names);
        for (String term : logs[s % logs.length].split(" "))
            r.log.add(new ReplicaState.Entry(Integer.parseInt(term), "old"));
        r.currentTerm = r.lastTerm();
        for (String member : names) r.nextIndex.put(member, 1);
    }
    return all;
}
Replica[] serversWithOneEntry(String... names) { return replicas(names, "1"); }

// %%
Row row(Replica r) {
    return new Row(r.name, r.log.stream().map(entry -> entry.term()).toList());
}
List<Row> rows(Replica[] all) { return Stream.of(all).map(r -> row(r)).toList(); }

// %% [markdown]
// ### Repair a log
//
// The leader wins term 8, appends one entry, and then sends requests to one follower until it accepts. What if followers skipped the
// consistency check? Here is the repair of server f, first without rule 3 and then with it.

// %%
String[] names = sevenNames(), logs = sevenLogs();     // as in section 2
LogPicture repair(int follower) {
    var all = replicas(names, logs);
    all[0].campaign(8, all);
    all[0].write("x = 11");
    all[0].replicateTo(all[follower]);
    return bothLogs("After the repair", row(all[0]), row(all[follower]));
}
var consistency = ruleSwitch(3, () -> repair(6))       // f; try 5 for e
        .check("the logs match", r -> r.isSound());
consistency

// %% [markdown]
// Without the rule, f accepts the first request, because it has *some* entry 10. Both logs now end in the same entry, but they differ from
// index 4 to 10, so log matching is broken. The leader believes that f has its whole log, and f would apply seven wrong commands.
//
// Rules 4 and 2 deal with outdated requests. If a delayed, shorter request arrives after a newer one, it must not cut off entries
// that the follower has already acknowledged. That is why a follower [deletes only on a conflict](#Late-requests). And a leader that has
// been replaced without knowing it keeps sending entries, which may conflict with its successor's committed ones. That is why `accept`
// begins by rejecting any request from an earlier term.

// %% [markdown]
// ### Stage 2: the follower
//
// A follower does not count copies. It learns what is committed from each request that it accepts, in `now.leaderCommit()`. Can it simply
// adopt that number? Requests have a limited size, so the leader may have committed up to entry 9 while its request ends at entry 5. The
// follower's own entries 6 and 7 may then be left over from another leader, like those of e. The request shows only that the two logs match
// up to `now.lastNewEntry()`, which is `prevLogIndex` plus the number of entries sent.
//
// Write `follower` in `MyCommit`, which is called when a follower has accepted a request. Commit every entry that the leader has committed
// and that is known to match the leader's log. The request may be an old one, but the commit index must never decrease.

// %%
grade("45-commit", MyCommit.class)

// %% [markdown]
// ## A good place for a break
//
// You have seen how a leader commits its own entries, and makes every log equal to its own. The second sitting asks what survives when the
// leader changes.
//
// ## 4 · When is an entry committed?
//
// ### Who may lead
//
// Repair makes the leader's log win, so a leader that lacked a committed entry would destroy it. That is why we need leader completeness:
// *an entry committed in one term is in the log of the leader of every later term.*
//
// The election restriction of [lesson 44](44-raft-election.ipynb) is meant to ensure that. A server votes only for a candidate whose log is
// at least as up to date as its own. It compares the terms of the last entries, and if those are equal, the lengths.
//
// ### Who could have won?
//
// Here are the seven logs of section 2 again. Would another server have had a chance?

// %% jupyter={"source_hidden": true}
// Drawing: the seven logs
beforeElection(rows(replicas(names, logs)))

// %%
var whoCould = "Besides the leader, which of the servers a to f "
        + "could have won the election?";
predict(whoCould, "", "only d, which has the latest term",
        "only c and d, which are ahead of the leader", "a, c and d", "any of them")

// %% [markdown]
// ### Count the votes

// %%
var seven = replicas(names, logs);
long votesFor(Replica candidate, Replica[] all) {
    return Stream.of(all).filter(voter -> voter.wouldVoteFor(candidate)).count();
}
var votes = Stream.of(seven).map(r -> votesFor(r, seven)).toList();
System.out.println(reveal(whoCould, rivals(rows(seven), votes)));
whoCouldWin(rows(seven), votes)

// %% [markdown]
// A winner need not have the most up-to-date log of all, only one that a majority accepts. Server a can win with the votes of b, e and f,
// although it lacks entry 10. If it then writes, entry 10 vanishes. That is allowed, because only three of the seven servers had it, so no
// leader can have committed it. The framed entry 9, on the other hand, is in the log of every possible winner, and so are all before it.
//
// <!-- end of reveal -->
//
// ### Figure 8: is a majority enough?
//
// A new leader inherits entries from earlier terms, and may not know whether they are committed. The obvious thing to do is to copy them to
// a majority and then commit them, as it does with its own. After all, every later winner will need a vote from that majority.

// %%
var stored = "A majority of the servers has stored an entry. Can it still vanish?";
predict(stored, "", "no: some server of every later majority has it",
        "only if disks fail", "yes, even if all disks work")

// %% [markdown]
// Test your guess in this optional puzzle.

// %% tags=["recorded"]
// Level: Count the copies
distsys.levels.Levels.named("count-the-copies")

// %% [markdown]
// Figure 8 of the Raft paper tests that idea on five servers, of which S1 and S5 take turns to lead and crash. In (a), S1 creates an entry
// at index 2, and in (b), S5 creates a different one. In (c), S1 returns and copies its old entry to S3, so **three of the five servers
// have it**. The picture opens in (d), when S5 asks for votes again. Read the votes, and then take one more step.

// %%
void elect(FigureEight story, Replica who, int term, Replica... voters) {
    var votes = Stream.of(voters)
            .map(v -> new FigureEight.Vote(v.name, v.wouldVoteFor(who))).toList();
    who.campaign(term, voters);
    story.election(who.name, term, votes, who.isLeader);    // draws the votes
}

// %%
LogPicture figure8(boolean copiesNewEntry) {
    var all = serversWithOneEntry("S1", "S2", "S3", "S4", "S5");
    Replica s1 = all[0], s2 = all[1], s3 = all[2], s4 = all[3], s5 = all[4];
    var story = new FigureEight(() -> rows(all));
    elect(story, s1, 2, s2, s3); s1.write("x = 1"); s1.replicateTo(s2);      // (a)
    story.crash("S1");
    elect(story, s5, 3, s3, s4); s5.write("x = 2"); story.crash("S5");       // (b)
    elect(story, s1, 4, s2, s3); s1.replicateTo(s2, s3); s1.write("x = 3");  // (c)
    if (copiesNewEntry) s1.replicateTo(s2, s3);
    story.crash("S1");
    elect(story, s5, 5, s2, s3, s4); s5.replicateTo(s1, s2, s3, s4);         // (d)
    return story.end();
}
bothEndings(figure8(false), figure8(true))

// %% [markdown]
// Was your guess right?

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from that picture
reveal(stored, canVanish(figure8(false)))

// %% [markdown]
// In (d), S5 wins and overwrites index 2 everywhere. Had S1 committed that entry in (c), it would have applied and acknowledged a write
// that is now gone.
//
// The majorities did overlap: S2 and S3 had the entry. But their logs ended in term 2 and S5's in term 3, so S5 looked more up to date, and
// they voted for it.
//
// <!-- end of reveal -->
//
// The trouble is that voters compare only last entries, and an entry keeps its original term when it is copied. Nothing in S3's log shows
// that its term-2 entry was delivered by the leader of term 4.
//
// An entry *from* term 4 would be different, because voters can see its term. Choose "its new entry too" in the picture, so that S1 gets it
// onto a majority before it crashes. Three logs then end in term 4, and those servers refuse S5, so it cannot win. Every possible winner
// has the new entry and, by log matching, the old one before it. Only now is the old entry safe, which gives us Raft's **commit rule**:
//
// > A leader commits an entry by counting copies only if the entry is from *its own term*. Entries from earlier terms are committed
// > indirectly, when a later entry from the leader's term is.
//
// If no client writes, inherited entries could wait forever. So in practice, a new leader immediately appends and commits a **no-op**, an
// entry that does nothing.

// %% [markdown]
// ### Stage 3: inherited entries
//
// The leader's log may now hold entries from earlier terms. Make `leader` obey the commit rule: counting copies commits only an entry from
// its own term, `now.currentTerm()`, and with it everything before it. `now.termAt(i)` is the term of entry i, or 0 for index 0.

// %%
grade("45-commit", MyCommit.class)

// %% [markdown]
// ### Why the rule is enough
//
// Have we fixed one story, or all of them? Suppose that the leader of term 4 creates an entry E and commits it. If any later leader lacked
// E, one of them would be the first. Say that it is the winner of term 7, so that the leaders of terms 4 to 6 all have E.
//
// A majority stored E and a majority votes for the winner, so some server did both. It stored E first, since after voting it rejects term
// 4. And it still had E when it voted, since the leaders in between all had E. That voter found the winner's log at least as up to date as
// its own, which can happen in two ways:
//
// 1. *Both logs end in the same term,* and the winner's is at least as long. Then both are copies of the start of one leader's log, so the
//    winner has all that the voter has, including E.
// 2. *The winner's log ends in a later term.* The voter has E, so its log ends in term 4 or later, and term 7 has no entries yet. The
//    winner's last entry must therefore come from the leader of term 5 or 6. That leader already had E, so by log matching the winner has E
//    too.
//
// Either way, the winner has E after all. Why does case 2 fail in figure 8? There, the entry was created in term 2, but its copies were
// counted only in term 4. Counting in term 4 says nothing about earlier elections, and S5 had already won term 3 without the entry. The
// commit rule closes this gap, because creating and counting must happen in the same term. [The full
// proof](#The-proof-of-leader-completeness) fills in the details.
//
// So every later leader has E and all that comes before it, and can never commit anything else at those indices. Since servers apply only
// committed entries, *no two servers apply different entries at the same index.* This is **state machine safety**, the guarantee on which
// clients rely.
//
// No step mentions time, so all this holds however late messages are, provided that servers do not lie and disks keep what was saved. Only
// progress needs a majority whose messages take much less than an election timeout.
//
// ### What a real service adds
//
// Reads need care too, because a leader that has been replaced without knowing it would serve stale ones. The simplest cure is to put each
// read in the log, like a write, although there are [two cheaper ways](#Three-ways-to-read). Lesson 47 explains one of them.
//
// A log also cannot grow forever, so databases such as etcd and CockroachDB replace its start with a **snapshot**, a saved copy of the
// state machine. The elective [lesson 45b](45b-raft-as-a-service.ipynb) covers that, and how to add and remove servers.

// %% [markdown]
// ## What to remember
//
// - A follower accepts entries only after one that it shares with the leader, and deletes only on a conflict. That gives log matching.
// - A leader commits an entry from its own term once a majority has it, and with it all earlier entries. Only committed entries are
//   applied.
// - The commit rule and the election restriction together ensure that every later leader has every committed entry.
//
// Test yourself:
//
// 1. A new leader lacks some entries from earlier terms that a follower has. Why can none of them have been committed?
// 2. A new leader has received no client request yet. What does it not know, and what kind of entry lets it find out?
//
// <details><summary>Short answers</summary>
//
// 1. By leader completeness, the new leader has every entry committed in an earlier term.
// 2. It may not know which of its entries are committed. It finds out by committing a no-op in its own term.
// </details>
//
// These two problems are optional practice: find who can win an election, and repair a log by hand.

// %% tags=["recorded"]
// Problem: Who can win?
distsys.problems.Problems.named("who-wins", 45)

// %% tags=["recorded"]
// Problem: Repair this log
distsys.problems.Problems.named("log-repair", 45)

// %% [markdown]
// ## The reading
//
// This is optional. Return to D. Ongaro and J. Ousterhout,
// [*In Search of an Understandable Consensus Algorithm (Extended Version)*](https://raft.github.io/raft.pdf), 2014. Read §5.3 to §5.5, skim
// §9, and look for three things:
//
// 1. In §5.3: which two properties make up log matching, and what ensures each?
// 2. In §5.4.3: which step of the argument would fail without the commit rule?
// 3. In §9.1: how do the authors test their claim that Raft is easier to understand than Paxos?

// %% [markdown] tags=["written:45-reading"]
// **Read and summarize this paper.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what does Raft do, and what is new about it?* | *network, servers, disks, time?* | *how is it shown to be correct, and to be understandable?* | *drop a rule: what goes wrong?* |
//
// <details><summary>Our four boxes, and five points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Raft maintains a replicated log. It is as safe as multi-Paxos, an older protocol for the same job, and about as fast, but
// easier to understand: only the leader decides the order of the entries, and the problem is divided into election, replication and safety.
//
// **Assumption.** Messages may be lost, delayed, duplicated or reordered; servers stop and come back with what they saved, and do not lie.
// Safety needs no clock. Progress needs a majority, and messages that are much faster than election timeouts.
//
// **Evidence.** A proof sketch in the paper, with a formal specification and a proof published separately; measured elections;
// a study with 43 students.
//
// **What would break it.** If servers forget their votes, a term can have two leaders. If voters do not compare logs, or if a leader
// commits old entries by counting copies, committed entries can be overwritten.
//
// **Score yourself**, one point for each of these:
//
// 1. Raft maintains a replicated log, through a leader from which all entries flow.
// 2. It is designed to be understood; the parts are election, replication and safety.
// 3. Safety does not depend on timing, but progress does; a majority must be up.
// 4. Only a server whose log is up to date can lead, so leaders have all committed entries.
// 5. The evidence is of two kinds: proof and measurement for the algorithm, and a study with students for the claim that it is
//    understandable.
// </details>

// %% [markdown]
// ## The next problem
//
// You now know Raft's rules, but in `Replica` a request was a method call whose reply came at once. On a network, a reply can arrive two
// elections late, and a server can crash between any two steps. **Can you make the rules work together there?** In
// [lab 46](46-lab-raft.ipynb) you write your own Raft.
//
// The route `production` uses consensus instead of building it. [Lesson 49](49-coordination-services.ipynb) asks whether a lock that is
// kept in such a log is enough to protect your data.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Now you are the network
//
// This optional puzzle changes no rule: try to produce the wanted logs, or say why they cannot arise.

// %% tags=["recorded"]
// Level: One entry each
distsys.levels.Levels.named("one-entry-each")

// %% [markdown]
// ### Faster repair
//
// Repairing all six followers of section 2 takes 19 rejections. As an optimization, a follower can report the term of its
// conflicting entry and the index at which that term begins, or where its log ends, so that the leader skips a whole term at a time. That
// cuts the 19 to 6. The paper's authors doubt that this is needed, because logs seldom differ by much.
//
// ### Late requests
//
// Why does rule 4 bother to keep entries that match? It would be simpler to delete everything after `prevLogIndex`, and append what the
// request carries. But suppose that a request is delayed, and a newer, longer one overtakes it.

// %%
LogPicture lateRequest() {
    var all = serversWithOneEntry("S1", "S2", "S3");
    Replica s1 = all[0], s2 = all[1];
    s1.campaign(2, s2);
    s1.write("x = 1");
    var delayed = s1.requestFor(s2);           // carries entry 2, and is held up
    s1.write("x = 2");
    s1.replicateTo(s2);                        // S2 acknowledges entries 2 and 3
    s2.accept(delayed);
    return bothLogs("After the late request", row(s1), row(s2));
}
ruleSwitch(4, () -> lateRequest()).check("S2 keeps its entries", r -> r.isSound())

// %% [markdown]
// Without rule 4, the late request cuts off entry 3. But S2 has acknowledged that entry, so the leader may already have committed it. That
// is why a follower deletes only on a conflict.
//
// ### A request from a replaced leader
//
// Here is what rule 2 prevents. S2 has won term 3, but S1 does not know that, and tries to replicate an entry from term 2.

// %%
Replica[] replacedLeader() {
    var all = serversWithOneEntry("S1", "S2", "S3");
    Replica s1 = all[0], s2 = all[1], s3 = all[2];
    s1.campaign(2, s2);
    s2.campaign(3, s3);
    s2.write("x = 1");
    s2.replicateTo(s3);                        // two of three: S2 may commit it
    s1.write("x = 2");
    s1.replicateTo(s3);
    return all;
}
ruleSwitch(2, () -> replacedLeader())
        .check("S3 keeps S2’s entry", all -> all[2].log.equals(all[1].log))
        .show(all -> bothLogs("After S1 has tried S3", row(all[1]), row(all[2])))

// %% [markdown]
// Without the rule, S1 overwrites an entry that its successor may have committed. With it, S3 rejects the old term, and S1 steps down.
//
// ### The proof of leader completeness
//
// First, here is the good ending of figure 8, which the paper calls (e), without and with rule 1. S1 gets its new entry onto a majority.

// %%
var restriction = ruleSwitch(1, () -> figure8(true))
        .check("a majority’s entries survive", story -> story.isSound());
restriction

// %% [markdown]
// With the election restriction, S5 cannot win. Without it, S5 wins and erases both of S1's entries. Now for the general proof.
//
// The idea is that every later election includes a voter that has the committed entry, and
// that no log without the entry looks up to date to that voter.
//
// Suppose that the leader of term T creates an entry E and commits it, because a majority has stored and acknowledged E while in
// term T. Suppose also that some later leader lacks E when it is elected. Take the **first** such term, U. Then every
// leader from term T up to, but not including, term U has E. We show that U's leader, the *winner*, must have E after all.
//
// 1. **Some server did both.** A majority stored E, and a majority elected the winner. Any two majorities overlap, so one server, the
//    *voter*, stored E and voted for the winner.
// 2. **It stored E first.** Once it had voted, its term was at least U, and it would have rejected the leader of term T (rule 2).
// 3. **It still had E when it voted.** Its log is on disk, and it deletes entries only on a conflict with a leader (rule 4). Every leader
//    that it obeyed in between was from term T or later, and before U. Each thus had E and, by log matching, the same entries before E.
//    So none of them caused a conflict at or before E.
// 4. **The winner's log was at least as up to date as the voter's** (rule 1). That leaves two cases.
// 5. **Their last entries are from the same term, and the winner's log is at least as long.** One leader created both last entries, so by
//    log matching both logs are prefixes of that leader's log. The longer prefix contains the shorter, so the winner has E.
// 6. **The winner's last entry is from a later term, L.** The voter has E, and terms never decrease along a log, so the voter's last term
//    is at least T. Thus L is after T. It is also before U, since the winner had that entry before its election. So the leader of term L
//    had E, and appended its own entries after E. The winner has one of those, so by log matching it has everything before it, including E.
//
// The two cases in a picture, with E from term T = 4:
//
// ```text
//           step 5: the same last term          step 6: a later last term, L = 6
// voter     1 1 E 5                             1 1 E 4 4
// winner    1 1 E 5 5                           1 1 E 6
//                 ^ in both logs, so all              ^ created by the leader of term 6,
//                   before it is equal too              whose log already held E
// ```
//
// Both cases contradict our assumption, so every later leader has E. By log matching, it also has all entries before E, which covers
// those that were committed indirectly.
//
// Step 6 is where the commit rule is needed. In figure 8 (c), the commit would happen in term T = 4, but the voter's log ends in term 2.
// So L can be 3, and the leader of term 3 was elected *before* the entry was on a majority. Nothing forced it to have the entry.
//
// That completes the five guarantees in figure 3 of the paper: election safety, a leader that only appends, log matching, leader
// completeness and, as section 4 showed, state machine safety.
//
// The commit rule is cautious: a leader does not count copies of an old entry even if every server has it. Raft could instead have let
// leaders restamp old entries with their own term, as some other protocols do. It does not, so that an entry has the same identity in every
// log and a new leader has fewer entries to resend.
//
// ### Let a model checker find it
//
// Would we have thought of figure 8? A model checker tries every order of events within given limits. We give it the library's `Raft`
// with one change. The method below is passed a list of how far each server's log matches, the leader's included, and applies the commit
// rule as if every term were the leader's own.

// %%
class Counting extends Raft {
    @Override protected int leaderCommitIndex(int commit, int currentTerm,
                                              List<Integer> matchIndex, Log log) {
        for (int term = 1; term <= currentTerm; term++)
            commit = super.leaderCommitIndex(commit, term, matchIndex, log);
        return commit;
    }
}

// %% [markdown]
// The search starts with three empty logs. In each step one timer fires or one write arrives, possibly during a partition, and then
// messages are delivered until none is in flight. `Safety.violation` tests the guarantees in each state. If you raise the limits, the
// search gives up after about 100,000 states and says so.

// %%
<N extends Raft> Exploration<N> everything(Supplier<N> server) {
    return explore(3, server).settling().budget(100_000)
            .timeouts(4).cuts(2)                      // cuts: partitions
            .commands(2, new Raft.Put("x", 1))
            .always("safe", s -> Safety.violation(s.nodes()).isEmpty());
}
var counting = everything(Counting::new);
stepByStep(counting)

// %% [markdown]
// It finds figure 8 with only three servers:
//
// - **Steps 1 and 2.** n0 wins term 1. Then, unknown to n0, n1 wins term 2.
// - **Step 3.** n0 appends an entry. Its attempt to copy it is rejected, so it learns of term 2 and steps down.
// - **Step 4.** n0 wins term 3, copies that old entry to n2, counts two copies and commits it.
// - **Step 5.** n1, which has missed that election, appends an entry from term 2. It too is rejected and steps down.
// - **Step 6.** That entry wins n1 an election, with n0's vote. The new leader lacks a committed entry.
//
// Now the same search with the real rule:

// %%
var correct = everything(Raft::new);
stepByStep(correct)

// %% [markdown]
// This covers three servers, two writes, two partitions and four timeouts, with no crash and no message that overtakes another. The
// proof above needs no such limits.

// %% [markdown]
// ### Three ways to read
//
// A read should be **linearizable**: it should seem to take effect at one moment between its request and its reply. In particular, it must
// reflect every write that was acknowledged before it began; otherwise it is a **stale read**. The simplest way is to read **through the
// log**, as an entry like any other. But that costs disk writes for a command that changes nothing.
//
// A leader has every committed entry, so why not answer from its state machine? There are three obstacles. A new leader may not know
// *which* of its entries are committed: its predecessor may have committed one, replied, and crashed before telling any follower. It may
// not have applied them yet. And it may have been replaced without knowing it, so that another leader is accepting writes that it never
// sees. **ReadIndex** removes all three:
//
// 1. The leader waits until it has committed an entry from its own term, which brings its commit index up to date. So that it need not
//    wait for a client's write, every new leader appends a no-op.
// 2. It records its current commit index as this read's **read index**.
// 3. It sends a new round of heartbeats, and waits until a majority has acknowledged them in its term.
// 4. It waits until its state machine has applied the log **at least up to the read index**.
// 5. It answers from the state machine.
//
// Why is that enough? A later leader needs votes from a majority, which overlaps the majority of step 3. A server that had already voted
// in a later term would have rejected the heartbeat. So step 3 shows that no later leader had been elected when the read arrived. Every
// write acknowledged by then is therefore at or below the read index, and step 4 ensures that the answer includes it.
// One round of heartbeats can serve many waiting reads.
//
// A **leader lease** saves step 3. It needs one more rule: a server that has heard from a leader votes for no candidate, not even itself,
// until the minimum election timeout, here 150 ms, has passed. (A restarted server has forgotten when that was, so it must wait too.) If a
// majority acknowledges a heartbeat, no rival can be elected in the 150 ms after the heartbeat was *sent*. That period is the lease, and
// during it the leader answers without asking. We measure one read on five servers.

// %%
Duration messageDelay = ms(5), diskWrite = ms(10);
Run<?> reading(Options.Reads how, int reads) {         // one write, then the reads
    var five = cluster(5, () -> new Raft(Options.PAPER.withNoOp(true).withReads(how)));
    for (int s = 0; s < 5; s++)
        five = five.fault(new Fault.DiskSlow(ms(0), seconds(9), s, diskWrite));
    return five.latency(constant(messageDelay)).seed(3).client("client", c -> {
        c.pause(ms(625));
        var store = new RaftClient(c, 5);
        store.put("x", 1);
        for (int i = 0; i < reads; i++) store.get("x");
    }).run(seconds(1));
}
for (var how : Options.Reads.values())
    System.out.println(how + ": " + costOfRead(reading(how, 0), reading(how, 1)));

// %% [markdown]
// ReadIndex needs as many messages as a read through the log, but no disk writes. With a lease, only the client's request and the reply
// remain; the lease is renewed with each heartbeat, whether or not any client reads. (Our servers apply entries as soon as they are
// committed, so step 4 never waits. They use separate messages for step 3 and for renewals.)
//
// The price of a lease is that safety now depends on clocks, because each server measures the 150 ms on its own. Real systems shorten the
// lease to allow for some drift. In the next run the leader's clock slows to 30% of the correct speed. Then a partition isolates the leader
// and a reader, while a writer changes x from 1 to 2.

// %%
Fault onLeader(List<? extends Node<?>> nodes, IntFunction<Fault> fault) {
    for (int s = 0; s < 5; s++)
        if (nodes.get(s) instanceof Raft r && r.role() == Role.LEADER)
            return fault.apply(s);
    return null;                                       // no leader, so no fault
}

// %%
Cluster<Node<?>> writerAndReader(Options.Reads how) {
    return cluster(5, () -> new Raft(Options.PAPER.withReads(how)))
            .client("writer", c -> {
                var store = new RaftClient(c, 5);
                store.put("x", 1); c.pause(ms(400)); store.put("x", 2);
            }).client("reader", c -> {
                var store = new RaftClient(c, 5);
                while (true) { store.get("x"); c.pause(ms(20)); }
            });
}

// %%
History cutOff(Options.Reads how, double speed, long seed) {
    return writerAndReader(how).seed(seed)
            .fault(ms(400), nodes -> onLeader(nodes,
                    s -> new Fault.ClockDrift(ms(400), s, speed - 1)))
            .fault(ms(450), nodes -> onLeader(nodes,  // node 6 is the reader
                    s -> new Fault.Partition(ms(450), ms(1200), List.of(s, 6))))
            .run(ms(1500)).history(Raft.NotLeader.class);
}
check(cutOff(Options.Reads.LEASE,
        0.3,                                      // the clock's speed; 1.0 is correct
        1),                                       // the seed
    linearizable(keyValue()))

// %% [markdown]
// Each bar is an operation, from request to reply. The writer has been told that x is 2, yet a later read returns 1, because the old leader
// thinks that its lease is still running. This happens with all five seeds that we tried. *Try it:* set the speed to `1.0`, or use
// `READ_INDEX`, which relies on no clock. With either change, none of the five has a stale read.
//
// ### More readings
//
// §8 of the Raft paper covers reads, and the details of ReadIndex and leases are in §6.4 of Ongaro's thesis.
// [Lesson 45b](45b-raft-as-a-service.ipynb) covers the rest of the paper: retried requests, snapshots and changes of membership.
//
// The authors' main aim was an algorithm that people can understand. So they divided the problem into election, replication and safety,
// and reduced the number of states to think about: logs have no gaps, and entries flow one way. To test the result, 43 students watched a
// lecture on Raft and one on Paxos, and took a quiz on each. Of these, 33 did better on Raft; the mean scores were 25.7 and 20.8 out of 60.

// %% [markdown]
// ### More questions
//
// 1. In the run that breaks `Counting`, n0 votes for n1, although n1 lacks what n0 has committed. Why is it allowed to?
// 2. A follower adopts `leaderCommit` as it is, without limiting it to `lastNewEntry()`. What must be true of the messages for that to go
//    wrong?
// 3. With four servers, how many must store an entry? And with five? What is the fourth server good for?
// 4. "We use leases, and our clocks are synchronised." Which property of the clocks does the lease need?
//
// <details><summary>Short answers</summary>
//
// 1. The last entry of n0 is from term 1 and that of n1 is from term 2, and the log with the later term is more up to date.
// 2. A message must confirm less of the log than the leader has committed, which can happen with an empty heartbeat or a message of
//    limited size. The follower's entries beyond the confirmed part may come from a different leader.
// 3. Three in both cases. Four servers tolerate only one failure, just as three do, so the fourth adds nothing but another copy.
// 4. They must run at nearly the same speed; what time they show does not matter.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | replicated log | one list of commands of which each server keeps a copy; servers that apply equal logs end in equal states |
// | log entry | a command in a replicated log, with its place, the index, and the term in which a leader received it |
// | committed entry | a log entry that no later leader can lack, so that it is safe to apply |
// | commit index | the highest log index that a server knows to be committed |
// | consistency check | a follower accepts a log entry only if it has the one before it |
// | log matching | two logs that have an entry with the same index and term are identical up to that entry |
// | up to date | of two logs, the one whose last entry has the later term is more up to date; if the terms are equal, the longer one is |
// | leader completeness | an entry committed in one term is in the log of the leader of every later term |
// | state machine safety | no two servers apply different entries at the same log index |
// | ReadIndex | a read for which the leader records its commit index, has a majority confirm that it still leads, and answers once it has applied that index |
// | leader lease | a period in which no other server can be elected, provided that clocks run at nearly the same speed |
//
// ### Further
//
// - D. Ongaro, [*Consensus: Bridging Theory and Practice*](https://github.com/ongardie/dissertation), PhD thesis, Stanford 2014:
//   clients and reads (chapter 6).
// - `Options.PAPER.withConflictHints(true)` makes the library's `Raft` skip a whole term after a rejection.
// - Model-check your own commit rule: `stepByStep(everything(() -> new CommitRuledRaft(new MyCommit())))`.
// - Open-ended exercise: the library's class `Rules` has a method for each rule on which Raft's safety rests. Override one, as `Counting`
//   does, and use `everything(…)` to find out what the rule is for. Which rules can you break without a violation within these limits?

// %% tags=["check"]
{
    var week = sevenServers();
    var repaired = sevenRepaired();
    BiPredicate<Replica, Replica[]> canWin = (r, all) -> votesFor(r, all) > all.length / 2;
    BiFunction<Panel, Integer, List<Integer>> terms = (panel, row) -> panel.rows().get(row).terms();
    Panel was = logsAt("before", repaired.trace(), 0), is = logsAt("after", repaired.trace(), repaired.trace().end());
    var deleted = IntStream.range(0, 7).mapToObj(s -> IntStream.rangeClosed(1, terms.apply(was, s).size())
            .filter(i -> was.rows().get(s).termAt(i) != is.rows().get(s).termAt(i)).count()).toList();
    assert deleted.equals(List.of(0L, 0L, 0L, 1L, 2L, 2L, 8L)) : deleted;
    assert is.rows().stream().map(Row::terms).distinct().count() == 1 && !terms.apply(is, 6).contains(2) : is;
    assert Safety.logMatching(week.run(ms(1)).nodes()) : "log matching";
    assert servers(week.run(ms(500))).get(4).log().lastIndex() == 12 : "without a write, d keeps its extra entries";
    Run<?> single = threeWrites().run();
    assert servers(single).stream().allMatch(s -> s.lastApplied() == 3) : "every server applies the write";

    Run<?> before = leaderCrashes(false), after = leaderCrashes(true);
    assert isKept(single) && !isKept(before) && isKept(after) && before.sent("Ok") == 2 && after.sent("Ok") == 2 : "the crashes";

    Function<Boolean, Map<String, Long>> rejections = hints ->
            cluster(7, () -> new Raft(Options.PAPER.withLogs(logs).withConflictHints(hints))).names(names).latency(constant(ms(2)))
            .seed(23).run(ms(500)).trace().ofKind(Kind.SEND).stream().filter(e -> e.payload().contains("success=false"))
            .collect(Collectors.groupingBy(e -> e.node().name(), TreeMap::new, Collectors.counting()));
    Map<String, Long> plain = rejections.apply(false), hinted = rejections.apply(true);
    assert plain.equals(Map.of("a", 1L, "b", 6L, "e", 5L, "f", 7L)) : plain;
    assert hinted.equals(Map.of("a", 1L, "b", 1L, "e", 2L, "f", 2L)) : hinted;
    for (int s = 1; s < names.length; s++) {
        assert repair(s).isSound() : names[s];
        String title = repairOf(names[s], repaired.trace()).title();
        assert title.startsWith("After request " + (plain.getOrDefault(names[s], 0L) + 1) + ",") : title;
    }
    assert repairs().text().contains("no at 6; yes at 5") && logs[5].equals("1 1 1 4 4 4 4") : repairs().text();
    assert lateRequest().isSound() && terms.apply(lateRequest().panels()[0], 1).equals(List.of(1, 2, 2)) : lateRequest().text();
    var replaced = replacedLeader();
    assert replaced[2].termAt(2) == 3 && !replaced[0].isLeader : "rule 2";

    assert rivals(rows(seven), votes).equals("a, c and d") && Stream.of(seven).filter(r -> r.termAt(10) == 6).count() == 3 : "the votes";
    assert Stream.of(seven).filter(v -> v.wouldVoteFor(seven[1])).map(v -> v.name).toList().equals(List.of("a", "b", "e", "f")) : "a";
    assert Stream.of(seven).filter(r -> canWin.test(r, seven)).allMatch(r -> r.termAt(9) == 6) : "entry 9";
    var winners = new TreeSet<>(week.until(seconds(2)).always("no leader", all -> all.stream().noneMatch(s -> s.role() == Role.LEADER))
            .seeds(1, 50).map(run -> run.nodes().stream().filter(s -> s.role() == Role.LEADER).findFirst().get().self().name()));
    assert winners.equals(Set.of("leader", "a", "c", "d")) : winners;

    LogPicture lost = figure8(false), kept = figure8(true);
    assert !lost.isSound() && lost.panels()[7].rows().stream().filter(r -> r.termAt(2) == 2).count() == 3
            && terms.apply(lost.panels()[7], 2).equals(List.of(1, 2))
            && lost.panels()[10].rows().stream().allMatch(r -> r.terms().equals(List.of(1, 3))) : lost.text();
    var afterE = replicas(new String[] {"S1", "S2", "S3", "S4", "S5"}, kept.panels()[7].rows().stream()
            .map(r -> r.terms().stream().map(String::valueOf).collect(Collectors.joining(" "))).toArray(String[]::new));
    assert kept.isSound() && Stream.of(afterE).filter(r -> r.lastTerm() == 4).count() == 3
            && Stream.of(afterE).allMatch(r -> canWin.test(r, afterE) == row(r).terms().equals(List.of(1, 2, 4))) : kept.text();
    var endings = bothEndings(lost, kept).states();
    int otherEnding = endings.controls(endings.start()).getFirst().targets().getLast();
    assert endings.caption(endings.start()).text().contains("wins term 5 with 4 of 5 votes")
            && endings.description(endings.start()).contains("S1 (crashed)")
            && lost.panels()[9].rows().get(2).note().equals("votes yes: last term 2 < 3") : lost.text();
    assert endings.caption(otherEnding).text().contains("loses term 5 with 2 of 5 votes")
            && kept.panels()[9].rows().get(2).note().equals("votes no: last term 4 > 3") : kept.text();
    for (var both : List.of(consistency, restriction)) assert both.text().contains("holds; without the rule, it fails") : both;

    var found = (LogPicture) stepByStep(counting);
    Panel[] steps = found.panels();
    assert counting.finding("safe").steps() == 6 && terms.apply(steps[2], 0).equals(List.of(1))
            && terms.apply(steps[4], 1).equals(List.of(2))
            && steps[2].rows().get(0).note().isEmpty() && steps[4].rows().get(1).note().isEmpty()
            && steps[3].rows().get(0).note().equals("leads term 3, commit index 1") && terms.apply(steps[3], 2).equals(List.of(1))
            && steps[5].rows().get(1).note().equals("leads term 4") : found.text();
    assert counting.trace("safe").ofKind(Kind.SEND).stream()
            .anyMatch(e -> e.node().index() == 0 && e.payload().contains("term=4, voteGranted=true")) : "n0's vote";
    assert correct.holds("safe") && correct.isExhaustive() : correct;

    var costs = Stream.of(Options.Reads.values()).map(how -> costOfRead(reading(how, 0), reading(how, 1))).toList();
    assert costs.equals(List.of("10 messages, 40 ms", "10 messages, 20 ms", "2 messages, 10 ms")) : costs;
    for (int s = 1; s <= 5; s++) {
        assert check(cutOff(Options.Reads.LEASE, 0.3, s), linearizable(keyValue())).judgement().verdict().name().equals("FAIL") : s;
        assert check(cutOff(Options.Reads.LEASE, 1, s), linearizable(keyValue())).passes() : s;
        assert check(cutOff(Options.Reads.READ_INDEX, 0.3, s), linearizable(keyValue())).passes() : s;
    }
}

// %% tags=["check"] without="RULE 2"
assert replacedLeader()[1].termAt(2) == 3 && replacedLeader()[2].termAt(2) == 2;

// %% tags=["check"] without="RULE 3"
{
    var all = replicas(names, logs);
    all[0].campaign(8, all);
    all[0].write("x = 11");
    assert all[0].sendTo(all[6]) && !repair(6).isSound() : "f accepts the first request";
    assert IntStream.rangeClosed(1, 11).allMatch(i -> (all[6].termAt(i) != all[0].termAt(i)) == (i >= 4 && i <= 10));
    assert all[0].matchIndex.get("f") == 11;
}

// %% tags=["check"] without="RULE 4"
assert !lateRequest().isSound() && lateRequest().panels()[0].rows().get(1).terms().equals(List.of(1, 2));
