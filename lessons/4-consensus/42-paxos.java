// %% [markdown] tags=["edition:5"]
// # 42 · Paxos
//
// **How can servers choose one value for good, when several of them propose values and any of them may crash?**
//
// An office must order one drink for everyone. Server P proposes tea, and Q proposes coffee. Three other servers, A, B and C, vote, and two
// votes win.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.PaxosFigures.*;
import distsys.algo.paxos.*;
import distsys.figures.PaxosWhiteboard;
import distsys.run.explore.State;

lesson("42-paxos")

// %% jupyter={"source_hidden": true}
// The opening picture: a plain majority vote
twoWinners()

// %% [markdown]
// Each lane is a server. A and B vote for tea, so P orders tea. Then B and C vote for coffee, so Q orders
// coffee. Had the question been "Who holds the lock?", the lock would now have two owners.
//
// Google's Chubby and Spanner settle such questions with Leslie Lamport's **Paxos**. It has a reputation for being hard, so we will invent
// it ourselves, by repairing this vote one failure at a time.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 45–90 min · the assigned reading 45 min |
// | **Needs** | [40](40-consensus-and-flp.ipynb): consensus, and why it cannot always terminate |
// | **Goals** | derive Paxos, and prove that a chosen value stays chosen; explain which failure each rule prevents, and why progress needs a leader |
// | **Assumptions** | *network:* messages are lost, delayed or duplicated · *processes:* crash, and come back with their disk · *timing:* none for safety |

// %% [markdown]
// ## 1 · A majority is not enough
//
// The problem is *consensus* ([lesson 40](40-consensus-and-flp.ipynb)): servers must choose one of the proposed values, and never a second.
// **Proposers** suggest values and **acceptors** vote on them; a real server usually plays both roles. Messages may be lost, duplicated or
// delayed, and servers may crash and restart, but no server lies.
//
// A single acceptor could just take the first value it receives, but its crash would stop everything. So we use three, and let a
// **majority** decide. Any two majorities have an acceptor in common, and a majority can still answer when a minority has crashed.
//
// Each try has a unique number, its **ballot**: P uses 1, and Q uses 2. A **proposal** is a ballot with one value, written `1: tea`, and an
// acceptor's **vote** is the last proposal that it accepted. A value is **chosen** as soon as a majority has accepted it in the same
// ballot, whether or not any server knows that.
//
// The opening picture was **attempt 1: accept every proposal.** The majorities do overlap, in B, but B said yes to both. Nor can coffee
// simply replace tea, because P may already have placed the order.
//
// ### Attempt 2: accept only the first proposal
//
// What if an acceptor votes only once? We play the network by hand: `accept("P", "A")` means that P's proposal reaches only A. A third
// proposer, R, wants juice, and uses ballot 3.

// %%
var attempt2 = whiteboard().votingOnce()
        .accept("P", "A").accept("Q", "B").accept("R", "C").accept("P", "B");
attempt2

// %% [markdown]
// This is safe, but stuck forever: every vote is spent and no value has a majority. So acceptors must be able to accept again. Guess how
// the finished protocol deals with that.

// %%
var question = "A server has won a majority for its value. "
        + "What can a server that proposes later still get chosen?";
predict(question, "", "its own value, if it is quick",
        "its own value, if all servers restart from their disks",
        "only the value that was chosen")

// %% [markdown]
// ## 2 · How it works
//
// ### Attempt 3: ask first
//
// If A and B chose tea while C heard nothing, C has no reason to refuse coffee. So the duty falls on the proposers. Before proposing, a
// proposer sends `Prepare` to ask the acceptors for their votes. It cannot wait for all of them, as one may have crashed. But it can **wait
// for a majority (rule 1)**, which includes a member of any majority that has chosen a value. If it hears of a vote, that value *may* have
// been chosen, so it must **adopt the reported value in place of its own (rule 2)**. Then it sends its proposal in an `Accept`.
//
// Is asking enough? On this board, you deliver the messages. The acceptors call their reply a *promise*, but so far it binds them to
// nothing. First deliver P's tea to two acceptors, then let Q ask, and watch what Q proposes. Then press **Reset**, and try to get both
// drinks chosen.

// %% tags=["recorded"]
// Level: Tea and coffee
class Rival extends Proposer {
    Rival(int ballot) { super(0); this.ballot = ballot; }
    @Override protected void start() { value = drink(ballot); tellAcceptors(new Prepare(ballot)); }
    @Override int majority() { return 2; }
    @Override void tellAcceptors(Object message) { for (NodeId acceptor : members().subList(1, 4)) send(acceptor, message); }
}
class Unbound extends Acceptor {
    @Override void onAccept(NodeId from, Accept request) {
        Proposal p = request.proposal();
        vote = p;
        history.add(p);
    }
}
class Bound extends Acceptor {
    @Override void onAccept(NodeId from, Accept request) {
        Proposal p = request.proposal();
        if (p.ballot() < promised) return; // keep the promise
        vote = p;
        history.add(p);
    }
}
Exploration<Node<?>> office(Supplier<Acceptor> acceptor) {
    return explore(1, () -> new Rival(1)).with(3, acceptor).with(1, () -> new Rival(2)).names("P", "A", "B", "C", "Q")
            .always("at most one value is chosen", s -> chosenValues(s.nodes()).size() <= 1);
}
String colourOf(String drink) { return drink.equals("tea") ? "id1" : "id2"; }
String teaProposed = "P>A Prepare(1); P>B Prepare(1); lose P>C Prepare(1); A>P Promise(1,null); B>P Promise(1,null)";
var teaAndCoffee = office(Unbound::new).play().original(office(Bound::new)).after(teaProposed).named("tea-and-coffee", "Tea and coffee")
        .story("P has asked A and B, heard of no vote, and proposed tea. Now Q is asking. After two replies it will propose a value that "
                + "they report, or else coffee. A drink is chosen once two acceptors have accepted it. One rule is missing: acceptors "
                + "promise to refuse lower ballots, but accept them anyway.")
        .goal("Can you get both tea and coffee chosen?").smallPrint("Replies to Accept are left out.").code("onPrepare", "onAccept")
        .nudge("Q adopts tea only if it hears of a vote. What if Q asks while the tea is still on its way?")
        .reasons("Any two majorities share an acceptor.", "Q adopts any vote that it hears of.", "Ballot 2 is higher than ballot 1.")
        .moral("Q's replies were true when they were sent. But then an acceptor that had promised ballot 2 accepted tea in ballot 1. "
                + "Asking reveals only the past; a promise that is kept also settles the future.")
        .cards((node, card) -> {
            if (node instanceof Acceptor a) {
                card.status(a.vote == null ? "no vote" : a.vote.value(), a.vote == null ? "gray" : colourOf(a.vote.value()))
                        .row("promised", a.promised == 0 ? null : a.promised).row("accepted", a.history);
            }
            if (node instanceof Proposer p) {
                card.status(p.proposed ? p.value + "?" : "asks", p.proposed ? colourOf(p.value) : "gray")
                        .row("ballot", p.ballot).row("wants", drink(p.ballot)).row("heard of", p.highest);
            }
        })
        .label(Agent.Prepare.class, "gray", m -> "prepare " + m.ballot())
        .label(Agent.Promise.class, "gray", m -> m.vote() == null ? "promise " + m.ballot() + " | no vote" : null)
        .label(Agent.Promise.class, "id1", m -> m.vote().value().equals("tea") ? "promise " + m.ballot() + " | voted tea" : null)
        .label(Agent.Promise.class, "id2", m -> "promise " + m.ballot() + " | voted coffee")
        .label(Agent.Accept.class, "id1", m -> m.proposal().value().equals("tea") ? m.proposal() + "?" : null)
        .label(Agent.Accept.class, "id2", m -> m.proposal() + "?");
assert teaAndCoffee.solution().split("; ").length == 8 : teaAndCoffee.solution();
assert chosenValues(teaAndCoffee.replay(teaAndCoffee.solution()).nodes()).equals(Set.of("tea", "coffee"));
String teaChosen = Arrays.stream(teaAndCoffee.solution().split("; ")).filter(move -> move.startsWith("P>"))
        .collect(Collectors.joining("; ", teaProposed + "; ", ""));
assert office(Unbound::new).play().after(teaChosen).solution().isEmpty() : "once tea is chosen, Q proposes tea";
teaAndCoffee

// %% [markdown]
// When Q asks after tea has been chosen, at least one of any two replies reports it. That settles your guess.

// %% jupyter={"source_hidden": true}
// The answer to the prediction
reveal(question, whiteboard(1, 2).prepare("P", "A B").accept("P", "A B")
        .prepare("Q", "B C").accept("Q", "B C").chosen().contains("coffee")
        ? "its own value, if it is quick" : "only the value that was chosen")

// %% [markdown]
// ### Attempt 4: keep a promise
//
// Both drinks can be chosen if Q asks while P's tea is still in flight. Q would need to know what lower ballots will achieve in the future.
// It cannot predict that, but it can prevent it: an acceptor that answers `Prepare` **promises never to accept a lower ballot (rule 3)**.
// Once you have won on the board, press **Try it with the rule** to replay your moves. Here is one such race, with rules 1 to 3.

// %%
var race = whiteboard(1, 2, 3).prepare("P", "A B").prepare("Q", "B C")
        .accept("P", "A B").accept("Q", "B C");
race

// %% [markdown]
// Tea needs a vote from at least one member of the majority that promised Q. Either that member has already voted for tea, and tells Q so,
// or it never will. Two ballots are now safe, so let's add a third.

// %%
PaxosWhiteboard threeBallots(int... rules) {
    return whiteboard(rules).prepare("P", "A B").accept("P", "A")
            .prepare("Q", "B C").accept("Q", "B C")
            .prepare("R", "B A").accept("R", "A B");
}
threeBallots(1, 2, 3)

// %% [markdown]
// B and C have chosen coffee, but R does not hear from C. It hears of one vote for each drink, so counting does not help, and it picks tea.
//
// ### Attempt 5: take the vote with the highest ballot
//
// Yet R can work it out. Q followed the same rules: if tea could have been chosen in ballot 1, Q would have heard of it and proposed tea. Q
// proposed coffee, so ballot 1 has failed for good, while ballot 2 may have succeeded. The highest ballot has already taken all lower ones
// into account. So **among the reported votes, adopt the one with the highest ballot (rule 4)**.

// %%
threeBallots(1, 2, 3, 4)

// %% [markdown]
// One detail remains. An `Accept` may reach an acceptor that missed the `Prepare`. It may accept, but must not let a late, lower ballot
// overwrite that vote, or the next proposer might never find it. So **accepting a ballot also counts as promising it (rule 5)**.
//
// ## 3 · The whole protocol
//
// That is Paxos. An acceptor remembers just two things: the highest ballot it has promised, and its vote. A ballot has two phases:
//
// 1. **Phase 1.** The proposer picks a new ballot *n* and sends `Prepare(n)` to the acceptors.
// 2. An acceptor that has not promised a higher ballot promises *n*, and replies `Promise` with its vote, if it has one.
// 3. **Phase 2.** When a majority has promised *n*, the proposer picks one value and sends `Accept(n, value)`. The value is that of the
//    reported vote with the highest ballot. Only if no vote was reported may it use its own.
// 4. An acceptor that has not promised a higher ballot promises *n*, makes the proposal its vote, and replies `Accepted`.
// 5. When a majority has accepted ballot *n*, its value is chosen. This need not be the majority that promised in phase 1. The proposer
//    *learns* of the choice when their replies arrive.
//
// Here are the same steps as nodes. An acceptor refuses by staying silent.

// %%
abstract class Agent extends Node<Object> {
    record Prepare(int ballot) {}
    record Promise(int ballot, Proposal vote) {}     // vote: null if there is none
    record Accept(Proposal proposal) {}
    record Accepted(int ballot) {}
    record Start() {}                                // a proposer's timer
}

// %%
class Acceptor extends Agent {
    int promised;
    Proposal vote;
    List<Proposal> history = new ArrayList<>();      // only for our checks

    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Prepare request) onPrepare(from, request);
        if (message instanceof Accept request) onAccept(from, request);
    }
    void onPrepare(NodeId from, Prepare request) {
        if (request.ballot() < promised) return;
        promised = request.ballot();
        send(from, new Promise(promised, vote));
    }
    void onAccept(NodeId from, Accept request) {
        Proposal p = request.proposal();
        if (p.ballot() < promised) return;           // RULE 3: keep the promise
        promised = p.ballot();                       // RULE 5: to accept is to promise
        vote = p;
        history.add(p);
        send(from, new Accepted(p.ballot()));
    }
}

// %% [markdown]
// `group()` lists the proposers, which start `gap` milliseconds apart; all other nodes are acceptors.

// %%
class Proposer extends Agent {
    int gap, ballot, promises, accepts;
    String value, learned;
    Proposal highest;                                // of the votes reported so far
    boolean proposed;

    Proposer(int gap) { this.gap = gap; }

    @Override protected void start() {
        ballot = group().indexOf(id()) + 1;          // P: 1, Q: 2, R: 3
        value = drink(ballot);                       // tea, coffee, juice
        after(ms(1 + (ballot - 1) * gap), new Start());
    }
    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Start _ -> tellAcceptors(new Prepare(ballot));
            case Promise p when !proposed -> onPromise(p.vote());
            case Accepted _ -> { if (++accepts == majority()) learned = value; }
            default -> {}
        }
    }
    void onPromise(Proposal vote) {
        promises++;
        if (vote != null) consider(vote);
        if (promises < majority()) return;           // RULE 1: hear from a majority
        if (highest != null) value = highest.value();    // RULE 2: adopt its value
        proposed = true;
        tellAcceptors(new Accept(new Proposal(ballot, value)));
    }
    void consider(Proposal vote) {
        boolean lower = highest != null && vote.ballot() < highest.ballot();
        if (lower) return;                           // RULE 4: highest ballot wins
        highest = vote;
    }
    int majority() { return (size() - group().size()) / 2 + 1; }
    void tellAcceptors(Object message) {
        for (NodeId n : members()) if (!group().contains(n)) send(n, message);
    }
}

// %%
Cluster<Node<?>> paxos(int acceptors, int proposers, Supplier<Proposer> proposer) {
    return cluster(acceptors, Acceptor::new).with(proposers, proposer)
            .names(letters(acceptors, proposers)).latency(constant(ms(5)));
}
var calm = paxos(3, 1, () -> new Proposer(0)).run();
twoPhases(calm)

// %% [markdown]
// ### Your turn: one value, chosen once
//
// You will build Paxos in `MyPaxos`, in four stages. It runs on every server. All servers are acceptors, and the first two, `n0` and `n1`,
// also propose their own names. The library's `Member` calls your methods:
//
// | method | is called when | and sends |
// |---|---|---|
// | `propose(value)` | this server should try to get the value chosen | `Prepare(ballot)` to all |
// | `prepare(from, ballot)` | a `Prepare` arrives | `Promise(ballot, last)` back; `last` is its vote, or `null` |
// | `promised(from, ballot, last)` | a `Promise` arrives | `Accept(ballot, value)` to all, once a majority has promised |
// | `accept(from, ballot, value)` | an `Accept` arrives | `Accepted(ballot)` back |
// | `accepted(from, ballot)` | an `Accepted` arrives | nothing; it calls `chosen(value)` once a majority has accepted |
//
// `tellAll(message)` sends to all servers, including this one, and `send(from, message)` replies. `majority()` says how many servers make a
// majority. So that no two proposers share a ballot, a `Ballot` pairs a counter, the *round*, with the proposer's name.
//
// **Stage 1: one proposer.** Write the five methods for a single attempt, with `new Ballot(1, id())`. There is no rival yet, so acceptors
// can agree to everything and report `null`. A minority of the servers may be down, and never come back.

// %%
class MyPaxos extends Member {
    Ballot mine;             // the ballot of this server's current attempt
    // wish: the value given to propose. asked: the value sent in Accept, which
    // may be another proposer's; null until a majority has promised.
    String wish, asked;
    final Map<NodeId, Vote> promises = new TreeMap<>();  // who promised, and its vote
    final Set<NodeId> accepts = new TreeSet<>();         // who accepted

    @Override protected void propose(String value) {
        // BEGIN SOLUTION
        Ballot last = saved("promised", null);
        mine = new Ballot(last == null ? 1 : last.round() + 1, id());
        // Save the ballot first, or a crash could make this server use it again.
        save("promised", mine);
        wish = value;
        asked = null;
        promises.clear();
        accepts.clear();
        tellAll(new Prepare(mine));
        // END SOLUTION
    }

    @Override protected void prepare(NodeId from, Ballot ballot) {
        // BEGIN SOLUTION
        if (ballot.isBefore(saved("promised", null))) return;
        // The proposer relies on this promise, so it must survive a crash.
        save("promised", ballot);
        send(from, new Promise(ballot, saved("vote", null)));
        // END SOLUTION
    }

    @Override protected void promised(NodeId from, Ballot ballot, Vote last) {
        // BEGIN SOLUTION
        if (!ballot.equals(mine) || asked != null) return;
        promises.put(from, last);
        if (promises.size() < majority()) return;
        // The value of the highest vote may already be chosen.
        Vote latest = null;
        for (Vote vote : promises.values()) if (vote != null && (latest == null || latest.ballot().isBefore(vote.ballot()))) latest = vote;
        asked = latest == null ? wish : latest.value();
        tellAll(new Accept(mine, asked));
        // END SOLUTION
    }

    @Override protected void accept(NodeId from, Ballot ballot, String value) {
        // BEGIN SOLUTION
        if (ballot.isBefore(saved("promised", null))) return;
        // To accept is to promise. Save both before the proposer can count the vote.
        save("promised", ballot);
        save("vote", new Vote(ballot, value));
        send(from, new Accepted(ballot));
        // END SOLUTION
    }

    @Override protected void accepted(NodeId from, Ballot ballot) {
        // BEGIN SOLUTION
        if (!ballot.equals(mine)) return;
        accepts.add(from);
        if (accepts.size() == majority()) chosen(asked);
        // END SOLUTION
    }
}

// %%
grade("42-paxos", MyPaxos.class)

// %% [markdown]
// ## 4 · Why a chosen value stays chosen
//
// A few runs are no proof, so here is one. Suppose that a majority accepts value *v* in ballot *m*. We show that every proposal with a
// higher ballot *n* also has value *v*. We take the ballots in increasing order (a proof by *induction*), so when we reach *n*, we may
// assume that all proposals between *m* and *n* have value *v*.
//
// 1. The proposer of *n* had promises from a majority (rule 1). Two majorities overlap, so some acceptor X both accepted *m* and
//    promised *n*.
// 2. X accepted *m* first, because after promising *n* it would have refused (rule 3).
// 3. The ballot of X's vote never decreases (rules 3 and 5), so X's promise reported a vote with ballot *m* or higher.
// 4. Let *k* be the highest ballot in all the reports. By step 3, *k* is at least *m*. And *k* is below *n*: an acceptor that had voted in
//    a higher ballot would not have promised *n*, and *n* itself had no proposal yet.
// 5. So the value of ballot *k* is *v*. Either *k* is *m*, and a ballot has only one value, or *k* lies between *m* and *n*, where our
//    assumption applies.
// 6. The proposer of *n* adopts the value of ballot *k* (rules 2 and 4). So it proposes *v*.
//
// So **at most one value is chosen**. The proof never mentions time, and does not need any message to arrive. That is why, with rule 3 in
// place, no order of deliveries on the board gets both drinks chosen.

// %% [markdown]
// ### Stage 2: two proposers
//
// Now `n0` and `n1` make one attempt each, and messages may be lost or late. Give the acceptor two fields: the ballot that it has promised,
// and its vote, a `new Vote(ballot, value)`. It refuses ballots below its promise, promises what it accepts, and reports its vote. A
// proposer adopts a reported value, and never changes the value once it has sent `Accept`.
//
// Compare ballots with `a.isBefore(b)`, which is false if `b` is `null`. Rounds are compared first, and names break ties. The check writes
// the round before the name: `1.n0` < `1.n1` < `2.n0`.

// %%
grade("42-paxos", MyPaxos.class)

// %% [markdown]
// ## 5 · Duelling proposers
//
// Paxos is safe, but does it always choose a value? A proposer that gets too few replies tries again, with a higher ballot.

// %%
var duelling = whiteboard(1, 2, 3, 4, 5).prepare("P", "A B")
        .prepare("Q", "B C").accept("P", "B")
        .prepare("P", "A B").accept("Q", "B")
        .prepare("Q", "B C").accept("P", "B");
duelling

// %% [markdown]
// Follow B's lane: every proposal arrives one promise too late. Both proposers are busy and neither gets anywhere, which is a **livelock**.
// A random wait before each retry [usually breaks it](#Backing-off).
//
// The usual cure is to elect a **leader**, and let no other server propose. The election needs timeouts or randomness, as lesson 40 showed,
// but it is allowed to go wrong. Two leaders are just two proposers: they may stall progress, but never break safety.

// %% [markdown]
// ### Stage 3: retries
//
// `propose` is now called again, after a random wait, until this server knows of a choice. Each call starts a fresh attempt, with a ballot
// above any that this server has used or promised; `ballot.round()` gives a ballot's round. Promises can now report different votes, so
// take the one with the highest ballot. Messages may also arrive twice: count servers, not replies as our `Proposer` does.
//
// Before you write: promises for your round 3 arrive when you are already trying round 7. Do they count?
//
// <details><summary>Our answer</summary>
//
// No. Their senders may have voted in round 5 since then. Only replies for your current ballot count, in both phases.
// </details>

// %%
grade("42-paxos", MyPaxos.class)

// %% [markdown]
// ## 6 · An acceptor restarts
//
// So far, promises and votes are in fields, which a crash erases. Here B restarts after it has helped to choose tea.

// %%
var forgotten = whiteboard(1, 2, 3, 4, 5).prepare("P", "A B").accept("P", "A B")
        .restart("B").prepare("Q", "B C").accept("Q", "B C");
forgotten

// %% [markdown]
// B was the only acceptor in both majorities, so Q hears of no vote. A forgotten promise is just as bad, because it lets a lower ballot
// through. So an acceptor **saves its promise and its vote to disk before it replies**. A proposer saves its ballot too, or after a restart
// it might use that ballot for a second value.

// %% [markdown]
// ### Stage 4: restarts
//
// Servers may now crash at any moment, even in the middle of a method, and come back with their fields reset. Keep the promise and the vote
// on disk: `save("vote", vote)` writes and syncs, and `saved("vote", null)` reads it back, or gives `null` if nothing was saved. Save
// before you send. Each attempt needs a ballot of its own, even after a crash.

// %%
grade("42-paxos", MyPaxos.class)

// %% [markdown]
// ## What to remember
//
// 1. **Ask a majority before you propose.** It overlaps every majority that may have chosen a value, so adopt its vote with the highest
//    ballot.
// 2. **A promise shuts out lower ballots.** An acceptor that has reported its vote accepts none of them, even after a restart.
// 3. **Safety needs no leader, but progress needs an undisturbed ballot.** A stable leader provides that.
//
// Test yourself:
//
// 1. A proposer with ballot 9 has promises from three of five acceptors. Two last accepted tea in ballot 2, and one coffee in ballot 5.
//    What does it propose?
// 2. A proposer has promises from a majority, and one of them reports a vote for coffee. Does it know that coffee is chosen?
// 3. An acceptor has promised ballot 4, and is asked to accept juice in ballot 6 and then tea in ballot 5. What does it do?
//
// <details><summary>Answers</summary>
//
// 1. Coffee. The highest ballot counts, not the number of votes.
// 2. No. Coffee may have only that one vote, so the proposer must still complete phase 2.
// 3. It accepts juice, which also promises ballot 6, and so it refuses tea.
// </details>
//
// [The reading](#The-reading) is Lamport's own derivation of these rules.
//
// ## The next problem
//
// A service needs more than one decision, so it runs Paxos once for each position of a log: [multi-Paxos](#From-one-value-to-a-log).
// And our proof assumes that a disk never forgets, but real disks fail. Google's engineers met both problems when they built Chubby, and
// [lesson 43](43-paxos-in-practice.ipynb) follows them. Or go on to [the unit's wrap-up](49u-wrap-up.ipynb), which puts Paxos beside
// Raft and two-phase commit.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### From one value to a log
//
// A service needs more than one decision. If every server starts in the same state and applies the same deterministic commands in the same
// order, all stay identical: a *replicated state machine* ([lesson 26](../2-filesystems/26-replication-and-failover.ipynb)). The commands
// form a **log**, whose numbered positions are called **slots**. We run a separate *instance* of Paxos for each slot, and the value chosen
// in instance *i* is command *i*. A server applies a command only after it has applied all earlier slots.
//
// Two round trips per command would be slow. But `Prepare` contains no value, so it can be sent before the command is known. This gives
// **multi-Paxos**:
//
// 1. A new leader sends one `Prepare`, with one ballot, for *all* slots whose outcome it does not know, including all future ones.
// 2. Each acceptor makes one promise for all of them, and reports its vote in each such slot that has one. The reply is short, since
//    future slots have no votes.
// 3. With promises from a majority, the leader finishes its predecessors' work, as shown below.
// 4. Clients send their commands to the leader. It gives each the next free slot and runs only phase 2: **one round trip per command**,
//    until a higher ballot interrupts it.
//
// #### Gaps and no-ops
//
// A leader need not wait for slot 3 to be chosen before it proposes slot 4. So if the messages for slot 3 are lost and the leader crashes,
// it leaves a **gap**, and no server can apply slot 4. Let's follow two unlucky leaders, P and Q:
//
// | step | slot 1 | slot 2 | slot 3 | slot 4 |
// |---|---|---|---|---|
// | P sends one `Prepare(1)`; A and B promise | no vote | no vote | no vote | no vote |
// | P sends an `Accept` per command, and crashes | tea reaches A and C: **chosen** | coffee reaches A | milk is lost | cake reaches A |
// | Q sends one `Prepare(2)`; B and C promise | C reports `1: tea` | no vote | no vote | no vote |
// | Q sends two `Accept`s, and crashes | tea again, which reaches B | a new command, juice, reaches B | | |
//
// Now R takes over with ballot 3, and A and B promise. R applies rules 2 and 4 to each slot separately. If its majority reports no vote for
// a slot, no lower ballot has chosen a value there or ever will, so it may propose anything. It fills such a gap with a **no-op**, a
// command that does nothing, rather than wait for a client's command.
//
// | | slot 1 | slot 2 | slot 3 | slot 4 |
// |---|---|---|---|---|
// | A reports | `1: tea` | `1: coffee` | no vote | `1: cake` |
// | B reports | `2: tea` | `2: juice` | no vote | no vote |
// | R proposes | **tea** | **juice** | **no-op** | **cake** |
//
// Tea was chosen, and it stays. In slot 2, juice beats coffee because its ballot is higher. Slot 3 is a gap. Cake has only one reported
// vote, but for all R knows, A and C have chosen it, so it stays too. R runs phase 2 for these four slots, no-op included, and new commands
// start at slot 5. The result mixes two leaders' logs; lesson 48 shows when that is harmful.
//
// Raft, in lesson 44, is a close relative of multi-Paxos, and its election plays the part of phase 1. But Raft elects only a server that
// already has every chosen command, so a new leader has nothing to merge.

// %% [markdown]
// ### Learning what was chosen
//
// A server that wants to know the result is called a **learner**. In this run Q starts 30 ms after P. Click a message to lose it or to
// crash its sender, and watch which value is learned.

// %%
List<String> learnedValues(Run<?> run) {
    return run.nodesOf(Proposer.class).stream().map(p -> p.learned)
            .filter(Objects::nonNull).distinct().toList();
}
var turns = paxos(3, 2, () -> new Proposer(30)).run();
turns.touch().hide("Start").fields("learned")
    .label("Promise", "voted {vote.value} | no vote")
    .label("Accept", "Accept {proposal.value}")
    .title("How late can P crash, so that Q still gets coffee chosen?")
    .measure("learned", run -> learnedValues(run))

// %% [markdown]
// <details><summary>Answer to the puzzle</summary>
//
// Just before it sends its first `Accept`. Once A has voted for tea, Q hears of that vote and finishes P's work, although one vote has not
// chosen anything. If you also lose A's promise to Q, coffee wins, which is just as safe.
// </details>
//
// Q wants coffee, but the promises that it receives say "voted tea", so it sends `Accept` for tea.
// A proposer cannot count on getting *its* value chosen, only on helping to choose one.
//
// An acceptor does not know whether its vote is for the chosen value, so a learner needs `Accepted` from a majority **for the same
// ballot**. Equal values are not enough. Below, A and C come to hold tea at the same time, but from ballots 1 and 3. Then a fourth
// proposer, S, asks A and B.

// %%
var mixed = whiteboard(1, 2, 3, 4, 5).prepare("P", "A B").accept("P", "A")
        .prepare("Q", "B C").accept("Q", "B")
        .prepare("R", "A C").accept("R", "C")
        .prepare("S", "A B").accept("S", "A B");
mixed

// %% [markdown]
// A learner that had announced tea would now be wrong. The proof protects only a value that won a majority in one ballot.
//
// How do the other servers learn the result? Every acceptor could tell every learner, which is fastest but takes acceptors × learners
// messages. Or the acceptors tell one *distinguished learner*, usually the proposer, which tells the rest. That takes only acceptors +
// learners messages, but adds a message delay and depends on one server; using a few such learners is a compromise. If the news is lost,
// a value may be chosen with no server knowing. A learner that needs to know has a proposer run a new ballot, as Q did: if a value was
// chosen, that ballot can only choose it again.

// %% [markdown]
// ### Searching every run
//
// So far we have picked each run by hand. To judge any run, `chosenValues` collects the values that a majority has accepted in one ballot.

// %%
Set<String> chosenValues(List<? extends Node<?>> nodes) {
    var accepted = new ArrayList<Proposal>();
    int acceptors = 0;
    for (var node : nodes) {
        if (node instanceof Acceptor a) { acceptors++; accepted.addAll(a.history); }
    }
    var values = new TreeSet<String>();
    for (Proposal p : accepted) {                    // has a majority accepted it?
        if (Collections.frequency(accepted, p) > acceptors / 2) values.add(p.value());
    }
    return values;
}

// %% [markdown]
// A *model checker* ([lesson 00](../0-start-here/00-start-here.ipynb)) tries every order in which
// messages can arrive, including those in which some never do. Here it searches all runs of three acceptors and three proposers for a state
// with two chosen values. Each proposer tries one ballot, no server restarts, and no message arrives twice.

// %%
Exploration<Node<?>> search(int proposers, Supplier<Proposer> proposer) {
    return explore(3, Acceptor::new).with(proposers, proposer)
        .names(letters(3, proposers)).budget(100_000)
        .symmetric(Acceptor.class)         // it does not matter which acceptor is which
        .ignoring((node, message) ->       // these cannot affect what is chosen
            message instanceof Agent.Accepted || message instanceof Agent.Promise
                && node instanceof Proposer p && p.proposed)
        .always("at most one value is chosen",
            s -> chosenValues(s.nodes()).size() <= 1);
}
var intact = search(3, () -> new Proposer(0));
byBallot(intact)

// %% [markdown]
// A clean result means little unless the same search can find a bug. So let's break rule 4: `LastHeard` adopts whichever vote arrives last.
// First we search with only two proposers, then with three.

// %%
class LastHeard extends Proposer {
    LastHeard() { super(0); }
    @Override void consider(Proposal vote) { highest = vote; }
}
var tooSmall = search(2, LastHeard::new);
byBallot(tooSmall)

// %%
var largeEnough = search(3, LastHeard::new);
byBallot(largeEnough)

// %% [markdown]
// With two proposers, the broken protocol passes! Rule 4 matters only when a proposer hears of two different votes, which takes two earlier
// ballots. (Two proposers that retry would be enough.)
//
// With three, the checker rediscovers attempt 4. B and C choose coffee in ballot 2. R then hears of coffee from B and of tea from A. It
// adopts tea, which arrived last, and A and B choose that too. A search says nothing about runs beyond its limits, which is why we also
// need the proof.
//
// **Now you.** Comment out one `RULE` line and guess what will go wrong, and how many proposers it takes. Then run that class's cell and
// the `intact` cell again. Restore the line and take the next.
//
// <details><summary>What goes wrong without each rule</summary>
//
// 1. Two proposers: Q hears only from an acceptor that missed the chosen tea, and proposes coffee.
// 2. Two: Q hears of the vote for tea, and proposes coffee anyway.
// 3. Two: the race on the board in section 2.
// 4. Three: the run that you have just seen.
// 5. Three: an acceptor that missed Q's `Prepare` accepts coffee, and then lets P's late tea overwrite it. R hears only of tea.
// </details>

// %% [markdown]
// ### Backing off
//
// Can a duel last when no one arranges it? These proposers start 30 ms apart and retry every 60 ms, although a whole ballot takes about
// 100 ms. They can add a random `extra` wait to each retry.

// %%
class Duellist extends Proposer {                    // a proposer that retries
    final int extra;

    Duellist(int extra) { super(30); this.extra = extra; }

    @Override protected void start() { super.start(); ballot -= group().size(); }
    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Promise p && p.ballot() != ballot) return;
        if (message instanceof Accepted a && a.ballot() != ballot) return;
        if (message instanceof Start) {              // P: 1, 3, 5, …; Q: 2, 4, 6, …
            ballot += group().size();
            promises = accepts = 0;
            highest = null;
            proposed = false;
            after(random().delay(ms(60), ms(60 + extra)), new Start());
        }
        super.receive(from, message);
    }
}

// %%
int LIMIT = 1000, fastest = 22, slowest = 28;        // ms
double[] duel(int extra) {                           // for each seed, ms until a choice
    return paxos(3, 2, () -> new Duellist(extra))
        .latency(uniform(ms(fastest), ms(slowest)))
        .withoutFields().until(ms(LIMIT)).seeds(1, 50)
        .timeUntil(ms(0), nodes -> !chosenValues(nodes).isEmpty());
}
double[] lockstep = duel(0);
knob("extra wait (ms)", 1, 80, extra ->
    Chart.cdf("How long two duelling proposers take to get a value chosen")
        .subtitle("%d runs per line; messages take %d–%d ms"
            .formatted(lockstep.length, fastest, slowest))
        .x("time (ms)").xFrom(0).y("runs with a chosen value (%)")
        .cdfUpTo(LIMIT, "up to " + extra + " ms extra", duel(extra))
        .cdfUpTo(LIMIT, "no extra wait", lockstep)).at(20)

// %% [markdown]
// A line's height is the share of runs that have chosen a value by that time. In lockstep, none has. The extra wait, called *random
// back-off*, lets the two drift apart until one's `Accept` reaches a majority before the other's next `Prepare` does. Move the slider to
// 80, and nearly all runs choose a value within 300 ms.
//
// A leader that can reach a majority succeeds once it has raised its ballot far enough. Acceptors can speed this up by telling it which
// ballot they have promised when they refuse.

// %% [markdown]
// ### The reading
//
// Leslie Lamport, [*Paxos Made Simple*](http://www.cs.utexas.edu/users/lorenzo/corsi/cs380d/past/03F/notes/paxos-simple.pdf), 2001. 45
// minutes. Section 2 derives the algorithm from the problem, one rule at a time; section 3 builds the log.
// %% [markdown] tags=["written:42-reading"]
// **Read the paper and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and three points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Servers can choose a value, and they never choose two, whatever the network does and whichever servers crash. **Assumption.**
// No server lies, and what is written to disk stays there. For progress, a majority must eventually be up. **Evidence.** Each rule is
// derived from the one before it, and this derivation amounts to a proof. **What would break it.** A disk that loses a promise breaks
// safety. Two proposers that keep interrupting each other prevent progress.
//
// **Score yourself**, one point for each of these:
//
// 1. Two majorities share a server, which tells the later proposer about earlier votes.
// 2. The later proposer adopts the value that may already be chosen.
// 3. Safety needs no clocks; progress needs a single proposer for a while.
// </details>

// %% [markdown]
// ### Eight questions
//
// 1. Why does a proposer adopt the vote with the *highest* ballot, and not the first one it hears of?
// 2. A majority has accepted a value, and the proposer crashes before it learns this. Is the value chosen?
// 3. There are five servers. How many of them may be silent?
// 4. A server accepts a value in ballot 5 without having promised that ballot before. Is that allowed?
// 5. Two servers both believe that they are the leader. What can go wrong?
// 6. Which of the two phases is Raft's election?
// 7. Why must no two proposers share a ballot?
// 8. A colleague suggests waiting for all servers instead of a majority. What is gained, and what is lost?
//
// <details><summary>Short answers</summary>
//
// 1. Once a value is chosen, the highest vote in any majority is for that value, while a lower vote may be for another.
// 2. Yes, though no server knows it yet. The next proposer to complete phase 1 will propose it again.
// 3. Two.
// 4. Yes, if it has not promised a higher one. By accepting, it also promises ballot 5.
// 5. They may keep interrupting each other, so that no value is chosen. But two different values are never chosen.
// 6. Phase 1.
// 7. They might propose different values in it. Neither's promises would block the other, so both values could be chosen.
// 8. Safety is no better, and now a single silent server is enough to stop all progress.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | ballot | the number of an attempt to get a value chosen; no two servers share one |
// | proposer, acceptor | the node that asks for a value, and a node that says yes or no to it; in Paxos, one server may play both parts |
// | chosen value | in Paxos, a value that a majority of the acceptors has accepted in the same ballot |
// | multi-Paxos | Paxos for each slot of a log, in which a leader does phase 1 only once, for all of them |
//
// ### Further
//
// - Write a proposer that adopts the vote with the *lowest* ballot. How many proposers does `search` need to catch it?
// - Leslie Lamport, [*The Part-Time Parliament*](https://lamport.azurewebsites.net/pubs/lamport-paxos.pdf), 1998: the same algorithm, told
//   as ancient history.
// - Turn `Acceptor` and `Proposer` into multi-Paxos: keep one vote per slot, fill gaps with no-ops, and let the first leader crash.
//
// ### Appendix: changing the servers
//
// The set of acceptors, the *configuration*, can itself be part of the replicated state, changed by an ordinary command. But a leader must
// know a slot's acceptors before it proposes there. So we let it run at most α slots ahead: it may propose in slot *i* + α only when slots
// 1 to *i* are chosen, and the configuration after command *i* is the one that decides slot *i* + α. With α = 3, a change chosen in slot 10
// takes effect in slot 13. Before it proposes there, the leader needs promises from a majority of the new configuration.

// %% tags=["check"]
{
    assert whiteboard().accept("P", "A B").accept("Q", "B C").chosen().size() == 2 : "attempt 1";
    assert attempt2.chosen().isEmpty() && attempt2.refusals() == 1 : "attempt 2";
    assert whiteboard(1, 2).prepare("P", "A B").prepare("Q", "B C").accept("P", "A B").accept("Q", "B C").chosen().size() == 2
            : "attempt 3";
    assert race.chosen().equals(List.of("coffee")) && race.refusals() == 1 : race.chosen();
    assert threeBallots(1, 2, 3).chosen().equals(List.of("coffee", "tea")) : "without rule 4";
    assert threeBallots(1, 2, 3, 4).chosen().equals(List.of("coffee")) : "with rule 4";
    assert duelling.chosen().isEmpty() && duelling.refusals() == 3 : "the duel";
    assert forgotten.chosen().size() == 2 : "a forgotten vote";
    assert whiteboard(1, 2, 3, 4, 5).prepare("P", "A B").prepare("Q", "B C").restart("B").accept("P", "A B").accept("Q", "B C")
            .chosen().size() == 2 : "a forgotten promise";
    // Rule 5: C misses Q's Prepare, accepts coffee, and then gets P's late tea.
    UnaryOperator<PaxosWhiteboard> lateTea = rules -> rules.prepare("P", "A B").prepare("Q", "A B").accept("Q", "B C").accept("P", "C")
            .prepare("R", "A C").accept("R", "A C");
    assert lateTea.apply(whiteboard(1, 2, 3, 4)).chosen().equals(List.of("coffee", "tea")) : "without rule 5";
    assert lateTea.apply(whiteboard(1, 2, 3, 4, 5)).chosen().equals(List.of("coffee")) : "with rule 5";

    String safe = "at most one value is chosen";
    assert learnedValues(calm).equals(List.of("tea")) && calm.events().getLast().time() == ms(1 + 4 * 5).toNanos() : "two round trips";
    assert intact.isExhaustive() && intact.holds(safe) : intact;
    assert tooSmall.isExhaustive() && tooSmall.holds(safe) : tooSmall;       // LastHeard is Proposer without rule 4
    String table = byBallot(largeEnough).text();
    assert table.contains("2: coffee | B and C: chosen") && table.contains("B (2: coffee), then A (1: tea) | 3: tea | A and B: chosen")
            : table;
    class WithoutRule1 extends Proposer {
        WithoutRule1() { super(0); }
        @Override void onPromise(Proposal vote) { promises = majority(); super.onPromise(vote); }
    }
    class WithoutRule2 extends Proposer {
        WithoutRule2() { super(0); }
        @Override void consider(Proposal vote) {}
    }
    assert search(2, WithoutRule1::new).hasViolation() && search(2, WithoutRule2::new).hasViolation() : "rules 1 and 2";

    assert learnedValues(turns).equals(List.of("tea")) && ((Proposer) turns.node(4)).learned.equals("tea") : learnedValues(turns);
    long firstAccept = turns.trace().ofKind(Kind.SEND).stream().filter(e -> e.type().equals("Accept")).findFirst().get().seq();
    assert learnedValues(turns.crashingBefore(firstAccept, null)).equals(List.of("coffee")) : "a crash before Accept";
    var oneVote = turns.crashingAfter(firstAccept, null);
    assert learnedValues(oneVote).equals(List.of("tea")) : learnedValues(oneVote);
    long report = oneVote.trace().ofKind(Kind.SEND).stream().filter(e -> e.type().equals("Promise") && e.payload().contains("tea"))
            .findFirst().get().seq();
    assert learnedValues(oneVote.losing(report)).equals(List.of("coffee")) : "a lost report";
    assert mixed.chosen().equals(List.of("coffee")) && mixed.text().contains("1: tea") && mixed.text().contains("3: tea") : mixed;
    // A learner that trusts one acceptor announces two values; one that waits for a majority does not.
    Predicate<Supplier<Proposer>> disagree = p -> explore(3, Acceptor::new).with(2, p).symmetric(Acceptor.class)
            .always("agree", s -> distinct(s, n -> n instanceof Proposer q ? q.learned : null) <= 1).hasViolation();
    class Hasty extends Proposer { Hasty() { super(0); accepts = 1; } }
    assert disagree.test(Hasty::new) && !disagree.test(() -> new Proposer(0)) : "learners";

    var livelock = paxos(1, 2, () -> new Duellist(0)).latency(constant(ms(25))).run(ms(170));
    assert livelock.sent("Accept") >= 3 && livelock.sent("Accepted") == 0 : livelock.text();
    assert lockstep.length == 50 && Arrays.stream(lockstep).allMatch(Double::isInfinite) : Arrays.toString(lockstep);
    assert Arrays.stream(duel(80)).filter(t -> t < 300).count() >= 45 : "back-off";
}

// %% tags=["check"] without="RULE 3"
assert search(2, () -> new Proposer(0)).hasViolation();

// %% tags=["check"] without="RULE 5"
assert !search(2, () -> new Proposer(0)).hasViolation() && search(3, () -> new Proposer(0)).hasViolation();
