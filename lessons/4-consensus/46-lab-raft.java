// %% [markdown]
// # 46 · Lab: Raft, built by you
//
// | | |
// |---|---|
// | **Time** | core 90 min: sections 1 to 3, with part A · further 6 hours: parts B to D, spread over as many evenings as you like · the paper 60 min for §5, 20 min for §7 |
// | **Needs** | [lesson 44](44-raft-election.ipynb): terms and votes; for part B also [lesson 45](45-raft-log.ipynb): which entries of a log may vanish |
// | **You can then** | write Raft, and explain for each of its rules what goes wrong without it; find a mistake from a ten-line description of the run that shows it |
// | **Its model** | network: delays, loses, reorders and duplicates messages, and can be partitioned · processes: crash, from part C on they come back with their disk · timing: none for safety, timeouts for progress |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.replica.Replica;
import distsys.algo.replica.Replica.*;

lesson("46-lab-raft", "0.1")

// %% [markdown]
// ## 1 · Tea, then coffee
//
// Three servers keep a list of notes. Here is an attempt to keep their lists identical, in about forty lines of code. A server that has
// heard nothing for a while asks the others for their votes; each server has one vote per term. The winner sends its list to every other
// server every 50 ms. As soon as a second server has the list, a majority (two of three) holds it, so the leader applies the new notes and
// tells the client. Read the code as a reviewer would. What is wrong?

// %%
class Plausible extends Replica<Plausible.Msg> {
    sealed interface Msg {}
    record Patience() implements Msg {}
    record Ask(int term) implements Msg {}
    record Yes(int term) implements Msg {}
    record All(int term, List<Object> log, int done) implements Msg {}
    record Have(int term, int length) implements Msg {}

    int term, done;
    boolean leads;
    List<Object> log = new ArrayList<>();

    @Override protected void begin() { rest(); }

    void rest() { after(ms(leads ? 50 : 150 + random().nextInt(150)), new Patience()); }

    @Override protected int propose(Object command) {
        if (!leads) return 0;
        log.add(command);
        return log.size();
    }

    @Override protected void hear(NodeId from, Msg msg) {
        switch (msg) {
            case Patience() -> {
                if (!leads) term++;
                for (NodeId other : others()) send(other, leads ? new All(term, List.copyOf(log), done) : new Ask(term));
                rest();
            }
            case Ask(int theirs) when theirs > term -> { term = theirs; leads = false; rest(); send(from, new Yes(term)); }
            case Yes(int theirs) when theirs == term && !leads -> { leads = true; leads(term); hear(id(), new Patience()); }
            case All(int theirs, var list, int upTo) when theirs >= term -> {
                term = theirs; leads = false; rest();
                log = new ArrayList<>(list);
                carryOut(upTo);
                send(from, new Have(term, log.size()));
            }
            case Have(int theirs, int length) when theirs == term && leads -> carryOut(length);
            default -> { }
        }
    }

    void carryOut(int upTo) { while (done < upTo) commit(++done, log.get(done - 1)); }
}

// %% [markdown]
// Ann adds the note *tea*, and later the note *coffee*. In the meantime one server is isolated for a while, and then the leader crashes.
// That can happen to any cluster. We simulate two hundred such days in the life of the cluster, one per seed, and keep the shortest run in
// which two servers disagree:

// %%
/** Whether, of any two lists, one is a prefix of the other. */
boolean isOneStory(List<? extends Node<?>> nodes) {
    var lists = nodes.stream().filter(n -> n instanceof Replica<?>).map(n -> ((Replica<?>) n).notes()).sorted(Comparator.comparing(List::size)).toList();
    for (int i = 1; i < lists.size(); i++) if (!lists.get(i).subList(0, lists.get(i - 1).size()).equals(lists.get(i - 1))) return false;
    return true;
}

Consumer<Client> ann(int servers) {
    return client -> {
        for (String drink : List.of("tea", "coffee")) {
            client.pause(ms(400));
            for (int i = 0; i < servers; i++) client.tell(client.node(i), new Note(1, drink));          // only the leader acts on it
        }
    };
}
<N extends Replica<?>> Cluster<?> day(Supplier<N> server, Predicate<N> leads) {
    return cluster(3, server).partition(ms(300), ms(500), 0).crash(leads, ms(500)).client("Ann", ann(3))
            .always("all servers have the same notes", nodes -> isOneStory(nodes)).until(seconds(2));
}
var bad = day(Plausible::new, s -> s.leads).seeds(1, 200).shortest(run -> run.failed());

assert bad.events().stream().anyMatch(e -> e.kind() == Kind.DELIVER && e.payload().equals("Noted(number=1, index=1)"));     // Ann was told
bad.logBook()

// %% [markdown]
// Here is the same run as a picture, with the three lists side by side. Move the slider, and watch the server with the shortest list win
// the election.

// %%
bad.story().logs("notes").colour("leads").naming("leads", "leader").naming("not leads", "follower")
        .quotes(q -> q.startsWith("leads") ? "" : q).relabel("coffee replaces tea")
        .title("n0 misses the tea, is elected anyway, and commits coffee in its place")

// %%
boolean hasTea(Run<?> run) { return ((Plausible) run.node(1)).log.toString().contains("tea"); }
bad.touch().between(ms(680), ms(850)).hide("Patience").fields("notes").title("Could one more crash have saved the tea?")
        .check("the tea is still in n1’s log", r -> hasTea(r))

// %% jupyter={"source_hidden": true}
// Spoiler: this cell checks the answer.
var lucky = bad.crashing("n0", ms(700), ms(720));
assert !hasTea(bad) && hasTea(lucky) && !lucky.failed() && ((Plausible) lucky.node(1)).leads;

// %% [markdown]
// <details><summary>Answer</summary>
//
// Yes. If n0 is down from 700 to 720 ms, n1 times out first and wins the election. The tea survives, but only by luck.
// </details>
//
// In the original run, Ann was told that her note *tea* had been saved, and then it was lost. Which rule is missing from the forty lines?
// Lock in a guess: we will test it after part B.

// %%
var missing = "Two servers have tea, one does not, and that one leads next. What would have prevented it?";
predict(missing, "", "more than one vote per server and term", "a heartbeat every 10 ms", "votes only for servers whose log is at least as up to date", "a disk")

// %% [markdown]
// Other mistakes are harder to spot. A student on MIT’s distributed systems course [wrote](https://ctsai.me/blog/20240705) about one that
// showed up in 3 of 500 runs and took weeks to find. To expose such mistakes, this lab's checks break links and stop servers at just the
// wrong moments. If any runs go wrong, the checks describe the shortest one in about ten lines. So don't be afraid of mistakes, and run the
// checks early.
//
// ## 2 · Your turn: Raft
//
// You write one class. It grows with each part, and each part requires only what this table lists for it:
//
// | part | asks for | read | takes about |
// |---|---|---|---|
// | A, a leader | elections; `propose` is not called yet | §5.1, §5.2 | 70 min |
// | B, a log | the same commands on every server, even if some servers crash for good | §5.3, §5.4 | 3 hours |
// | C, a memory | servers that come back with their disk | figure 2, *persistent state* | 1 hour |
// | D, a short log | snapshots; you override `compact`, too | §7, figure 13 | 2 hours |
//
// The paper is D. Ongaro, J. Ousterhout,
// [*In search of an understandable consensus algorithm (extended version)*](https://raft.github.io/raft.pdf). Keep its figure 2 to hand: it
// summarizes parts A to C on one page.
//
// Your class extends `Replica`, which takes care of the *service* on top of Raft: it handles the clients' requests, sends the responses,
// and keeps the list of notes.
//
// | you write | it is called |
// |---|---|
// | `begin()` | when this server starts, and again after a crash, on a new object |
// | `hear(from, msg)` | when a message from another server arrives, or when one of your timers fires (then `from` is this server) |
// | `propose(command)` | when a client sends a command. Return the index that the command will have in the log, counting from 1, or 0 if this server does not lead |
// | `compact(index, snapshot)` | in part D, during every eighth call to `commit(…)`, before that call returns. Everything up to `index` is in `snapshot` |
//
// | you call | to say |
// |---|---|
// | `leads(term)` | that this server has won the election of this term |
// | `commit(index, command)` | that the command at this index is committed. Call it once for each index, in order |
// | `install(index, snapshot)` | in part D: that the service is to continue from a snapshot |
//
// You can also call the methods that every node has, such as `send(to, msg)`, `random().nextInt(150)` and `id()`. `after(ms(50), msg)` sets
// a timer, or restarts it if a timer with an equal message is already running; `cancel(msg)` stops it. `log("…")` adds a line to the
// pictures. `servers()` returns all servers, and `others()` all except this one; `members()` and `peers()` would include clients, too. From
// part C on, you also have `disk().write(key, value)`, `disk().sync()` and `disk().read(key, otherwise)`. A disk cannot store `null`; use
// `disk().delete(key)` instead.
//
// The following timings work well with the checks: a server that does not hear from a leader waits 150 to 300 ms, and a leader sends
// heartbeats about every 50 ms. One server’s clock may run twice as fast. Messages mostly take 1 to 10 ms, sometimes 40 ms or more, and
// some arrive twice. What your messages contain is up to you: use records, with `List.copyOf(…)` for lists. `hear` is usually a `switch`
// with a `case` for each message and timer.
//
// The checks use three, four or five servers. From part C on, a server may crash between any two lines of your code. Besides the paper's
// rules, the checks test these requirements:
//
// | part | while a majority can be reached | while there are no new requests |
// |---|---|---|
// | A | there is a leader within 2 s, after the start and after every outage | the leader does not change; at most 50 messages per second for each follower, replies included |
// | B | within 2 s, a note is committed on every reachable server; a server that does not lead, or no longer leads, says so | messages have at most 250 characters on average |
// | C | the same, after any server has crashed and restarted | each server calls `disk().sync()` at most twice per second |
// | D | the same, even for a server that lacks entries that all the others have discarded | after each `compact(…)` the disk holds at most 1,800 characters; our clients write 40 notes of one or two characters each |

// %%
class MyRaft extends Replica<MyRaft.Msg> {
    enum Role { FOLLOWER, CANDIDATE, LEADER }

    sealed interface Msg {}                                                 // your messages and timers
    record ElectionTimeout() implements Msg {}

    Role role = Role.FOLLOWER;
    int currentTerm;
    NodeId votedFor;

    @Override protected void begin() {
        // BEGIN SOLUTION
        var saved = disk().read("state", new State(0, null, List.of(), 0, 0, null));
        currentTerm = saved.term();
        votedFor = saved.votedFor();
        log.addAll(saved.log());
        snapshotIndex = saved.snapshotIndex();
        snapshotTerm = saved.snapshotTerm();
        snapshot = saved.snapshot();
        commitIndex = snapshotIndex;
        if (snapshotIndex > 0) install(snapshotIndex, snapshot);
        waitForLeader();
        // END SOLUTION
    }

    @Override protected int propose(Object command) {                       // from part B on
        // BEGIN SOLUTION
        if (role != Role.LEADER) return 0;
        log.add(new Entry(currentTerm, command));
        save();
        for (NodeId other : others()) replicate(other);
        return lastIndex();
        // END SOLUTION
    }

    @Override protected void hear(NodeId from, Msg msg) {
        // BEGIN SOLUTION
        if (msg instanceof Rpc rpc && rpc.term() > currentTerm) {           // §5.1, before anything else
            currentTerm = rpc.term();
            votedFor = null;
            save();
            if (role == Role.LEADER) waitForLeader();
            role = Role.FOLLOWER;
        }
        switch (msg) {
            case ElectionTimeout() -> campaign();
            case RequestVote m -> vote(from, m);
            case Vote m -> count(from, m);
            case Heartbeat() -> heartbeat();
            case AppendEntries m -> append(from, m);
            case InstallSnapshot m -> takeOver(from, m);
            case Appended m -> appended(from, m);
        }
    }

    // ---------------------------------------------------------------- part A: a leader

    sealed interface Rpc extends Msg { int term(); }
    record RequestVote(int term, int lastLogIndex, int lastLogTerm) implements Rpc {}
    record Vote(int term, boolean granted) implements Rpc {}
    record Heartbeat() implements Msg {}

    final Set<NodeId> votes = new TreeSet<>();

    void waitForLeader() {
        after(ms(150 + random().nextInt(150)), new ElectionTimeout());
    }

    void campaign() {
        role = Role.CANDIDATE;
        currentTerm++;
        votedFor = id();
        save();
        votes.clear();
        votes.add(id());
        waitForLeader();                                                    // nobody may win: then it asks again
        for (NodeId other : others()) send(other, new RequestVote(currentTerm, lastIndex(), termAt(lastIndex())));
    }

    void vote(NodeId candidate, RequestVote m) {
        int lastTerm = termAt(lastIndex());                                 // §5.4.1: the later term wins, then the longer log
        boolean isUpToDate = m.lastLogTerm() > lastTerm || m.lastLogTerm() == lastTerm && m.lastLogIndex() >= lastIndex();
        boolean granted = m.term() == currentTerm && (votedFor == null || votedFor.equals(candidate)) && isUpToDate;
        if (granted) {
            votedFor = candidate;
            save();
            waitForLeader();
        }
        send(candidate, new Vote(currentTerm, granted));
    }

    void count(NodeId from, Vote m) {
        if (role != Role.CANDIDATE || m.term() != currentTerm || !m.granted()) return;
        votes.add(from);                                                    // a set: a vote that comes twice is one
        if (votes.size() <= servers().size() / 2) return;
        role = Role.LEADER;
        leads(currentTerm);
        cancel(new ElectionTimeout());
        for (NodeId other : others()) {
            nextIndex.put(other, lastIndex() + 1);
            matchIndex.put(other, 0);
        }
        heartbeat();
    }

    void heartbeat() {
        if (role != Role.LEADER) return;
        for (NodeId other : others()) replicate(other);
        after(ms(50), new Heartbeat());
    }

    // ---------------------------------------------------------------- part B: a log

    record Entry(int term, Object command) {}
    record AppendEntries(int term, int prevLogIndex, int prevLogTerm, List<Entry> entries, int leaderCommit) implements Rpc {}
    /** {@code index}: up to where the logs agree; if refused, up to where they may. */
    record Appended(int term, boolean success, int index) implements Rpc {}

    final List<Entry> log = new ArrayList<>();                              // what comes after the snapshot
    int commitIndex;
    final Map<NodeId, Integer> nextIndex = new TreeMap<>(), matchIndex = new TreeMap<>();

    int lastIndex() { return snapshotIndex + log.size(); }

    Entry entry(int index) { return log.get(index - snapshotIndex - 1); }

    int termAt(int index) { return index == snapshotIndex ? snapshotTerm : entry(index).term(); }

    void replicate(NodeId to) {
        int prev = nextIndex.get(to) - 1;
        if (prev < snapshotIndex) {
            send(to, new InstallSnapshot(currentTerm, snapshotIndex, snapshotTerm, snapshot));
        } else {
            var entries = List.copyOf(log.subList(prev - snapshotIndex, log.size()));
            send(to, new AppendEntries(currentTerm, prev, termAt(prev), entries, commitIndex));
        }
    }

    /** Whether this is the leader of this term; one of an earlier term hears which term it is. */
    boolean isLed(NodeId leader, int term) {
        if (term < currentTerm) {
            send(leader, new Appended(currentTerm, false, 0));
            return false;
        }
        role = Role.FOLLOWER;
        waitForLeader();
        return true;
    }

    void append(NodeId leader, AppendEntries m) {
        if (!isLed(leader, m.term())) return;
        int index = m.prevLogIndex();
        if (index > lastIndex() || index >= snapshotIndex && termAt(index) != m.prevLogTerm()) {
            send(leader, new Appended(currentTerm, false, Math.min(index - 1, lastIndex())));
            return;
        }
        for (Entry entry : m.entries()) {
            index++;
            if (index <= snapshotIndex || index <= lastIndex() && termAt(index) == entry.term()) continue;     // it is there
            log.subList(index - snapshotIndex - 1, log.size()).clear();     // only where something conflicts
            log.add(entry);
        }
        if (!m.entries().isEmpty()) save();
        commitUpTo(Math.min(m.leaderCommit(), index));
        send(leader, new Appended(currentTerm, true, index));
    }

    void appended(NodeId from, Appended m) {
        if (role != Role.LEADER || m.term() != currentTerm) return;
        if (m.success()) {
            matchIndex.merge(from, m.index(), Math::max);
            nextIndex.merge(from, m.index() + 1, Math::max);
            for (int index = lastIndex(); index > commitIndex && termAt(index) == currentTerm; index--) {      // §5.4.2: its own term only
                int at = index;
                if (1 + matchIndex.values().stream().filter(match -> match >= at).count() > servers().size() / 2) commitUpTo(at);
            }
        } else {
            nextIndex.put(from, Math.max(matchIndex.get(from) + 1, Math.min(nextIndex.get(from), m.index() + 1)));
            replicate(from);
        }
    }

    void commitUpTo(int index) {
        while (commitIndex < index) {
            commitIndex++;
            commit(commitIndex, entry(commitIndex).command());
        }
    }

    // ---------------------------------------------------------------- part C: a memory

    record State(int term, NodeId votedFor, List<Entry> log, int snapshotIndex, int snapshotTerm, Object snapshot) {}

    /** Before anybody hears of it. */
    void save() {
        disk().write("state", new State(currentTerm, votedFor, List.copyOf(log), snapshotIndex, snapshotTerm, snapshot));
        disk().sync();
    }

    // ---------------------------------------------------------------- part D: a short log

    record InstallSnapshot(int term, int index, int lastTerm, Object snapshot) implements Rpc {}

    int snapshotIndex, snapshotTerm;
    Object snapshot;

    @Override protected void compact(int index, Object newer) {
        snapshotTerm = termAt(index);
        log.subList(0, index - snapshotIndex).clear();
        snapshotIndex = index;
        snapshot = newer;
        save();
    }

    void takeOver(NodeId leader, InstallSnapshot m) {
        if (!isLed(leader, m.term())) return;
        if (m.index() > commitIndex) {                                      // else it is an old one
            boolean isMine = m.index() <= lastIndex() && termAt(m.index()) == m.lastTerm();
            log.subList(0, isMine ? m.index() - snapshotIndex : log.size()).clear();
            snapshotIndex = m.index();
            snapshotTerm = m.lastTerm();
            snapshot = m.snapshot();
            commitIndex = m.index();
            save();
            install(m.index(), snapshot);
        }
        send(leader, new Appended(currentTerm, true, m.index()));
        // END SOLUTION
    }
}

// %% [markdown]
// ## 3 · Part A: a leader
//
// Answer these three questions first. Five minutes spent on them can save an hour of debugging.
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
// Begin with the timer, `ElectionTimeout`, and one candidate that asks for votes. Next write the reply to that request, then the leader's
// heartbeats. Run the check as soon as your servers exchange any messages.

// %%
grade("46-raft-election", MyRaft.class)

// %% [markdown]
// ### Watch your own servers
//
// Here is your class on five servers; the server that leads at 500 ms crashes. After every step, the simulator checks that *no two servers
// lead the same term*, and ends the run if that rule is violated. Move the slider to follow the run.

// %%
boolean isOneLeaderATerm(List<MyRaft> servers) {
    var terms = servers.stream().filter(s -> s != null && s.role == MyRaft.Role.LEADER).map(s -> s.currentTerm).toList();
    return new HashSet<>(terms).size() == terms.size();
}
/** The story of a run. One that has failed keeps its own title, which says why. */
RunStory titled(Run<?> run, String title) { return run.failed() ? run.story() : run.story().title(title); }

var five = cluster(5, MyRaft::new).seed(1).always("one leader per term", servers -> isOneLeaderATerm(servers)).crash(s -> s.role == MyRaft.Role.LEADER, ms(500));

titled(five.run(seconds(1)), "Your five servers never have two leaders in one term")

// %% [markdown]
// Other seeds give other elections. Change the seed, the latency or the faults: `.latency(uniform(ms(1), ms(60)))`,
// `.partition(ms(300), ms(600), 0, 1)`. All the options for a cluster are described in [cluster.md](../../docs/cluster.md).
//
// ## 4 · Part B: a log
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
// One way to begin: write `propose` and `AppendEntries` for three healthy servers. Next handle `nextIndex` (the index of the next entry to
// send to each follower) and the followers' refusals, which may arrive late or twice. Then add the rule from question 1. Leave committing
// until last, and look at figure 8 of the paper before you write it.

// %%
grade("46-raft-log", MyRaft.class)

// %% [markdown]
// Now check your guess from section 1:

// %%
reveal(missing, "votes only for servers whose log is at least as up to date")

// %% [markdown]
// Your class now follows that rule. Here are the two hundred days from section 1 again, first with the forty-line attempt and then with
// your class:

// %%
long wrong(Cluster<?> day) { return IntStream.rangeClosed(1, 200).filter(seed -> day.seed(seed).run().failed()).count(); }

"The forty-line attempt goes wrong on %d of 200 days, your class on %d.".formatted(wrong(day(Plausible::new, s -> s.leads)), wrong(day(MyRaft::new, s -> s.role == MyRaft.Role.LEADER)))

// %% [markdown]
// And here are your five servers with Ann as a client. A second rule is checked, too: *of any two lists of notes, one is a prefix of the
// other*. Your logs are shown side by side below the slider, provided that each log is a list of records with a numeric field `term`.

// %%
var logs = five.always("one order of notes", servers -> isOneStory(servers)).client("Ann", ann(5)).run(ms(1200));

titled(logs, "Your five servers never disagree about Ann’s notes")

// %% [markdown]
// ## 5 · Part C: a memory
//
// In parts A and B, a server that crashed stayed down. Now servers come back: each is a new object, and its `begin()` finds the disk as the
// crash left it.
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

// %%
grade("46-raft-persistence", MyRaft.class)

// %% [markdown]
// ## 6 · Part D: a short log
//
// `Replica` calls `compact(index, snapshot)` after every eighth command. From then on your log may begin after `index`, and `disk()` must
// hold the snapshot instead of the earlier entries. After a restart, call `install(index, snapshot)` so that the service continues from the
// snapshot.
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

// %%
grade("46-raft-snapshots", MyRaft.class)

// %% [markdown]
// ## 7 · What the checks see
//
// Suppose that all four checks pass. Is your Raft correct? A check sees only some of the possible runs. To see what it can find in them,
// remove one rule from your class, run the check, and read its report:
//
// | rule to remove | check | what you will see |
// |---|---|---|
// | votes are kept in a set of voters, not merely counted | A | two leaders, because one vote arrived twice |
// | a leader counts copies only of entries from its own term | B | figure 8 of the paper, in your own program |
// | a follower looks at the term of the entry before the new ones | B | an old leader commits its own notes, which no other server has |
// | a request for a vote resets the timeout only if the vote is granted | B | a server that cannot win but keeps the others from winning |
//
// [The Raft lab](https://pdos.csail.mit.edu/6.824/labs/lab-raft1.html) of MIT’s 6.5840, formerly 6.824, has the same four parts, in Go. In this course, your class becomes the basis of a key-value store in lab 60.
//
// ## The reading
//
// Read §5 of the paper, which you have been working from, and then reread §5.4.2 and §7 slowly.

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
// **1.** S5: its last entry is of term 3, and S2, S3 and S4 have nothing later than term 2. So they find its log at least as up to date as their own, and vote for it.
// **2.** Get an entry of its own term, 4, onto a majority as well. Then S5 can no longer win, and everything before that entry is committed with it.
// **3.** Everything in a snapshot is already committed. The decision was made earlier; a snapshot only reorganizes the data.
//
// **Score yourself**, one point for each of these:
//
// 1. S5 wins because its last term is later.
// 2. An entry of the leader’s own term must reach a majority.
// 3. A snapshot contains only what is already committed.
// </details>

// %% [markdown]
// ## Eight questions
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
// ## Words
//
// | word | meaning |
// |---|---|
// | state machine replication | every server applies the same commands in the same order, so all end in the same state |
// | log compaction | a snapshot of the state replaces the log entries that led to it |
//
// ## Further
//
// - Make the leader skip conflicting entries faster, as described at the end of §5.3. How many messages does that save when twenty entries
//   differ? Count with `.run(…).sent("AppendEntries")`.
// - Add the *pre-vote* of lesson 44, so that a server that was isolated does not disturb the others when it returns.
// - Chapter 4 of D. Ongaro’s thesis, [*Consensus: bridging theory and practice*](https://github.com/ongardie/dissertation), covers what
//   this lab leaves out: how to change the set of servers.
