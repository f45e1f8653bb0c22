// %% [markdown] tags=["edition:6"]
// # 41 · Commit protocols
//
// **How can several machines make a change together, so that either all of them make it or none does?**
//
// Ann buys a lamp from Bob through a shop. Her bank (`bankA`) must take 30 euros from her account, his bank (`bankB`) must add them to
// his, and the shop must record the sale.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.CommitFigures.*;
import distsys.algo.commit.*;
import distsys.run.explore.State;

lesson("41-commit-protocols")

// %% jupyter={"source_hidden": true}
// Drawing: a sale in which the shop decides without asking
tornSale()

// %% [markdown]
// The shop records the sale and tells both banks to *commit*: to make the change for good. Bob's bank does. But Ann has only 10 euros, so
// her bank must refuse, or *abort*. We call such a sale *torn*. No node crashed and no message was lost: the shop simply decided before it
// knew enough.
//
// The nodes cannot put this right later, because Bob may already have spent the money. So they must agree first. The simplest way is to let
// one node decide for all, although the others then depend on it. ([Lesson 40](40-consensus-and-flp.ipynb), which you don't need here,
// does without such a node.) We will repair this sale one failure at a time, and then see what that choice costs.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 40–75 min · optional: the reading 30 min |
// | **Needs** | [13](../1-the-problem/13-rpc-and-threads.ipynb): disks and duplicates · [14](../1-the-problem/14-failure-modes.ipynb): crashed or slow |
// | **Goals** | write a two-phase commit that survives lost messages and crashes; argue why it is safe; explain what a coordinator's crash does to the other nodes |
// | **Assumptions** | *network:* may lose, delay and duplicate messages · *nodes:* crash and come back with their disks · *timing:* no bound on delays |

// %% [markdown]
// ## 1 · Ask first
//
// The three changes of our sale must take effect together or not at all. Such a group of changes is a **transaction**, and getting all its
// nodes to end it in the same way is the problem of **atomic commit**.
//
// Our shop just assumed that both banks could commit, so the obvious repair is to ask them first. But suppose that Ann's bank answers,
// "Yes, she has the money", and a moment later she spends it elsewhere. To prevent that, a bank makes its change provisionally before it
// answers, and locks the account against other sales. Later it either commits, which makes the change permanent, or aborts, which undoes
// it. Either way it unlocks the account, and there is no going back.
//
// So the shop, as the **coordinator**, sends `Prepare` to the banks, the **participants**. Each answers with a `Vote`. The shop commits if
// every vote is yes, aborts at the first no, and sends out its `Decision`. All three nodes run the class below. Like every node of our
// sales, it is a `Party`, which hands each message to the method of the same name.

// %%
class AskFirst extends Blank {                   // Blank: a Party with empty methods
    final Set<NodeId> yes = new TreeSet<>();     // a set: a vote may arrive twice

    @Override protected void begin() { tell(new Prepare()); }  // shop to both banks

    @Override protected void prepare() {         // at a bank
        // finished() is the outcome: null (none yet), true (commit) or false (abort)
        if (finished() == null && !possible()) finish(false);  // no money: abort
        boolean aborted = Boolean.FALSE.equals(finished());
        send(coordinator(), new Vote(!aborted));
    }
    @Override protected void vote(NodeId from, boolean vote) { // at the shop
        if (finished() != null) return;          // decide only once
        if (!vote) { decide(false); return; }
        yes.add(from);
        if (yes.size() == participants().size()) decide(true);
    }
    void decide(boolean commit) {
        finish(commit);                          // commit or abort our part, on disk
        tell(new Decision(commit));
    }
    @Override protected void decision(boolean commit) {        // at a bank
        if (finished() == null) finish(commit);
    }
}
drawSale(overdrawnSale(AskFirst::new).run(ms(40)))     // Ann still has only 10 euros
    .mark(sends("bankB", "Vote"), "a yes is a promise")

// %% [markdown]
// This time Ann's bank votes no, so all three abort and no money moves. This is **two-phase commit** (2PC): one phase collects the votes,
// and the other announces the decision. Unlike in [lesson 14](../1-the-problem/14-failure-modes.ipynb), a majority is not enough, because
// these nodes are not replicas: Bob's bank cannot do the work of Ann's.
//
// Now look at the amber bar. The shop must be able to rely on a yes, so Bob's bank has made a promise: "I can commit, and I will if you
// tell me to." A bank that has promised this is **prepared**. Until it hears the outcome, it is **in doubt**, and Bob's account stays
// locked. Here that lasts 10 ms, but it can get much longer.

// %% [markdown]
// ### Your turn: two-phase commit that survives crashes
//
// You will build the whole protocol in four stages. Your class, `MyCommit`, runs on every node, and there may be one participant or many.
// The coordinator has a part of its own to finish, but it does not vote.
//
// **Stage 1: no faults.** Write `begin`, which starts the coordinator off, and then `prepare`, `vote` and `decision`, from memory if you
// can. (You do not inherit `decide`.) All nodes must commit if every part is possible, and otherwise all must abort. No node may commit
// before all participants have voted yes. Any message may arrive twice, even after the decision. A participant that has committed never
// votes no.
//
// | you can call | to |
// |---|---|
// | `possible()` | find out whether this participant's part can be done |
// | `finish(commit)`, `finished()` | commit or abort this node's part, on disk; read that outcome, or `null` if there is none |
// | `coordinator()`, `participants()` | get the coordinator, or the list of all other nodes |
// | `send(to, message)`, `tell(message)` | send a `Prepare()`, `Vote(yes)` or `Decision(commit)` to one node, or to all participants except this node |
//
// <details><summary>Reading a failed run</summary>
//
// The coordinator is `n0`. You may also see a `client`, which is no part of the protocol: the check uses it to make `possible()` false at a
// participant.
// </details>

// %%
class MyCommit extends Party {
    final Set<NodeId> yes = new TreeSet<>();     // who has voted yes

    @Override protected void begin() {
        // BEGIN SOLUTION
        tell(new Prepare());
        // A lost Prepare or vote must not keep the transaction open forever.
        patience(ms(100));
        // END SOLUTION
    }

    @Override protected void prepare() {
        // BEGIN SOLUTION
        // One no decides the outcome, so this node need not wait to abort.
        if (finished() == null && !possible()) finish(false);
        if (finished() == null) {
            disk().write("prepared", true);
            // A yes is binding even after a crash, which erases unsynced writes.
            disk().sync();
            patience(ms(50));
        }
        // Prepare may be late or repeated, so the vote must agree with any outcome.
        send(coordinator(), new Vote(finished() == null || finished()));
        // END SOLUTION
    }

    @Override protected void vote(NodeId from, boolean vote) {
        // BEGIN SOLUTION
        if (finished() != null) return;
        if (vote) yes.add(from);
        // Commit takes every yes, but a single no is enough to abort.
        if (vote && yes.size() < participants().size()) return;
        // Save the decision first, so that a crash cannot erase what others have heard.
        finish(vote);
        tell(new Decision(vote));
        // END SOLUTION
    }

    @Override protected void decision(boolean commit) {
        // BEGIN SOLUTION
        // The decision may arrive more than once.
        if (finished() == null) finish(commit);
        // END SOLUTION
    }

    @Override protected void question(NodeId from) {
        // BEGIN SOLUTION
        // No node can have committed without this participant's yes.
        boolean free = !coordinates() && !disk().read("prepared", false);
        if (finished() == null && free) finish(false);
        // An undecided node stays silent, because a guess could be wrong.
        if (finished() != null) send(from, new Decision(finished()));
        // END SOLUTION
    }

    @Override protected void late() {
        // BEGIN SOLUTION
        // An undecided coordinator is free to abort. A participant that voted yes can
        // only ask, again and again, since questions and answers may be lost.
        if (coordinates()) {
            finish(false);
            tell(new Decision(false));
        } else {
            send(coordinator(), new Question());
            // The coordinator may be gone, and another participant may know.
            tell(new Question());
            patience(ms(50));
        }
        // END SOLUTION
    }

    @Override protected void recover() {
        // BEGIN SOLUTION
        // The crash may have cut the announcement short, so repeat it. It also erased
        // the timer, so a node that was waiting acts as if that had expired.
        if (coordinates() && finished() != null) tell(new Decision(finished()));
        else if (coordinates() || finished() == null && disk().read("prepared", false)) late();
        // END SOLUTION
    }
}

// %%
grade("41-two-phase-commit", MyCommit.class)

// %% [markdown]
// ## 2 · A message is lost
//
// From now on, Ann has enough money, but the network is unreliable. Suppose that a partition swallows the vote of Bob's bank. The shop
// waits for that vote, and both banks wait for the shop. The sale is not torn, but it never ends, even after the partition has healed.
//
// Who can safely stop waiting? The shop can: it has not told any bank to commit, so it is still free to abort after a timeout. But that
// decision may be lost too, and a bank in doubt is bound by its promise. So the bank sends the shop a `Question`, and repeats it until it
// gets an answer. Here is that partition, with both repairs in place.

// %%
class AskAgain extends AskFirst {
    // patience sets a timer, which calls late() unless the node has finished
    @Override protected void begin()   { super.begin();   patience(ms(50)); }
    @Override protected void prepare() { super.prepare(); patience(ms(100)); }

    @Override protected void late() {
        if (coordinates()) { decide(false); return; }    // the shop gives up
        send(coordinator(), new Question());             // a bank asks
        patience(ms(100));
    }
    @Override protected void question(NodeId from) {
        if (finished() != null) send(from, new Decision(finished()));
    }
}
var cutOff = sale(AskAgain::new).partition(ms(17), ms(177), BANK_B).run(ms(300));
drawSale(cutOff).mark(sends("bankB", "Question"), "still in doubt, so it asks")

// %% [markdown]
// The shop gives up at 60 ms. Follow Bob's bank along the last lane: it misses the decision, and its first question is lost, but its
// second is answered. Ann will have to order again, but both accounts are unlocked and the money adds up.
//
// What if a bank never receives `Prepare`? It has promised nothing, and no node can commit without its vote. So it may abort whenever it
// likes, provided that it votes no if it is asked later. A real bank sets a timer for this, which our model leaves out.

// %% [markdown]
// ### Stage 2: timeouts
//
// Messages may now be lost or late, so set timers, and write `late` and `question`. `patience(ms(50))` calls `late` once, and
// `coordinates()` says whether this node is the coordinator. A coordinator that times out aborts. A participant that has voted yes sends it
// `Question()` until a `Decision` arrives, and never gives up, because an outage can last for minutes. Once the network works again, the
// coordinator and every participant in doubt must finish within three seconds.

// %%
grade("41-two-phase-commit", MyCommit.class)

// %% [markdown]
// ## 3 · A bank restarts
//
// What should a bank do if it crashes in the middle of a sale? When it restarts, its fields and timers are gone, and only its disk is left.
// A database that works alone simply undoes any unfinished work. Let's try that, and crash Bob's bank while the decision is on its way.

// %%
class CleanSlate extends AskAgain {
    @Override protected void recover() {         // runs after a restart
        if (finished() == null) finish(false);
    }
}
Run<Party> bankRestarts(Supplier<Party> protocol) {
    return sale(protocol).crash(BANK_B, ms(22), ms(46)).run(ms(70));
}
drawSale(bankRestarts(CleanSlate::new))

// %% [markdown]
// The sale is torn again: Ann has paid, and Bob has nothing. His bank broke its promise because it did not remember making one. A promise
// must therefore be on disk *before* it is sent. A real bank saves its provisional changes and its locks, so that it can still commit after
// a crash. Ours have no real accounts, so they just save a flag, "prepared".
//
// Here is the same crash with that repair. This time, Bob's bank wakes up knowing that it is in doubt.

// %%
drawSale(bankRestarts(TwoPhase::new))            // TwoPhase saves the flag
    .mark(sends("bankB", "Question"), "remembers its promise, and asks")

// %% [markdown]
// ### Does the shop need the same care?
//
// Our shop saves its decision and then announces it. If it restarts and finds no decision, it cannot have announced one, so it safely
// aborts. But a disk write is slow, and the banks could unlock their accounts sooner if the shop told them first. What could go wrong? Find
// out in this optional puzzle, or read on.

// %% tags=["recorded"]
// Level: Tell first, save later
distsys.levels.Levels.named("tell-first")

// %%
class TellsFirst extends TwoPhase {
    @Override protected void decide(boolean commit) {
        tell(new Decision(commit));              // the two lines, swapped
        finish(commit);
    }
}
// From 19 ms on, the shop sends 1 more message, and then crashes.
drawSale(sale(TellsFirst::new).crash(SHOP, ms(19), ms(40), 1).run(ms(70)))

// %% [markdown]
// The shop tells Ann's bank to commit, and crashes before it has told Bob's or saved anything. When it restarts, it finds no decision, so
// it aborts a sale that Ann has already paid for. Ordinary tests would hardly ever crash it at just that moment, but [the model
// checker](#Let-the-model-checker-look) finds the bug.

// %% [markdown]
// ### Stage 3: restarts
//
// Any node may now crash, more than once, and even between two lines of your code. So save a yes vote before you send it, with
// `disk().write("prepared", true)` and `disk().sync()`, and call `finish` before you announce a decision. Then write `recover`, where
// `disk().read("prepared", false)` reads the flag back. Remember that a restarted node has no timer running.
//
// | its disk says | so the node | because |
// |---|---|---|
// | I have finished | keeps that outcome, and repeats it when asked | others may have acted on it |
// | I am the coordinator, and have not decided | aborts, and tells the participants | it has told no node to commit |
// | I am a participant, and not prepared | is free to abort | it has promised nothing |
// | I am prepared, and have not finished | starts asking again | its promise still holds |

// %%
grade("41-two-phase-commit", MyCommit.class)

// %% [markdown]
// ## 4 · The whole protocol
//
// 1. **Phase 1, voting.** The coordinator sends `Prepare` to every participant.
// 2. A participant that cannot do its part aborts and votes no. Otherwise it saves its part to disk, keeps its locks and votes yes.
// 3. **Phase 2, the decision.** With a yes from *every* participant, the coordinator decides to commit. After a single no, or a timeout, it
//    decides to abort. It saves the decision to disk. That write settles the outcome, and is called the **commit point**.
// 4. The coordinator sends the `Decision` to every participant, which obeys and releases its locks.
// 5. A participant in doubt keeps asking for the decision, even after a restart. It never decides alone.
//
// ### Why a sale is never torn
//
// Before we prove anything, what exactly do we want? It is not enough to avoid torn sales, because a shop could do that by aborting every
// sale, or by never deciding. So atomic commit has three goals. They have the same names as those of *consensus*, the problem of getting
// nodes to settle on one of the values proposed, but here validity gives every node a veto:
//
// - **Agreement:** no node commits while another aborts.
// - **Validity:** the outcome is commit only if every node can do its part. If all can, and nothing fails or is late, it is commit.
// - **Termination:** every node that stays up eventually commits or aborts.
//
// Steps 2 and 3 give us validity. For agreement, suppose that Ann's bank commits. Could another node abort? Her bank commits only when told
// to, so the shop has decided to commit. The shop saved that decision before announcing it, so not even a crash can change its mind. It
// also needed a yes from Bob's bank, which saved that promise before voting, and so will never abort on its own. That leaves no node that
// could abort, and the same holds if we start from any other node.
//
// This argument assumes that disks survive and that nodes do not lie. But it never mentions time, so lost, late and duplicate messages
// cannot break it. We will come back to termination in section 5.
//
// ### What it costs
//
// Even without faults, the protocol needs three messages per participant: prepare, vote and decision. A participant learns the outcome only
// after those three trips and two disk syncs in a row, first for its promise and then for the decision. All that time it holds its locks.
// And since every vote is needed, the slowest participant sets the pace, and one that fails before it votes forces an abort.

// %% [markdown]
// ## 5 · The shop falls silent
//
// Both banks have voted yes, and now the shop stops answering. The banks are healthy, and can talk to each other and compare their votes.

// %%
var question = "What may the two banks do without the shop?";
predict(question, "", "commit: both have voted yes",
        "abort: neither has heard of a commit", "only wait")

// %% [markdown]
// Here are two runs in which the shop saves a decision and crashes before it can announce it. Cover the shop's lane with your hand, and
// compare what the banks receive.
//
// <!-- reveal -->

// %% jupyter={"source_hidden": true}
// The shop crashes just after it has saved "commit"
silentAfterCommit()

// %% jupyter={"source_hidden": true}
// The shop crashes just after it has saved "abort"
silentAfterAbort()

// %% jupyter={"source_hidden": true}
// The answer to the prediction
reveal(question, BANKS_MAY)

// %% [markdown]
// The banks can only wait, because either guess could tear the sale.
//
// In both runs, each bank receives `Prepare`, votes yes, and hears nothing more. The banks cannot tell the runs apart, so whatever rule
// they follow, they will do the same in both. If they abort, they tear the first sale, and if they commit, they tear the second. A longer
// timeout cannot help, and nor can a new coordinator, which would know only what the banks know.
//
// <!-- end of reveal -->
//
// Guessing is dangerous even if the shop never crashes. The *fearful* banks below abort when they time out. Click a message and lose it:
// can you tear their sale?

// %%
class Fearful extends TwoPhase {
    @Override protected void late() {
        // TwoPhase's isPrepared(): this bank has voted yes, and is still in doubt
        if (isPrepared()) finish(false);         // abort instead of asking
        else super.late();
    }
}
var fearful = sale(Fearful::new).run(ms(300));
fearful.touch().check("all or nothing", run -> !torn(run.nodes()))
    .title("The banks are fearful. Can a single lost message tear the sale?")

// %% [markdown]
// <details><summary>The answer</summary>
//
// Yes: lose either `Decision`. The shop has committed, and the bank that misses the news aborts.
// </details>
//
// ### How long must the banks wait?
//
// Below, the banks keep their promise, and the shop comes back after 180 ms. Move the crash with the slider. How late must it come for the
// banks to finish without waiting?

// %%
knob("the shop crashes at (ms)", 11, 29, at ->
    drawSale(sale(TwoPhase::new).crash(SHOP, ms(at), ms(at + 180)).run(ms(260)))
        .mark(sends("bankB", "Question"), "can only ask, and wait")
        .title("The shop crashes at " + at + " ms. Must the banks wait?")).at(18)

// %% [markdown]
// Once the decision has left the shop, just after 20 ms, the banks no longer need it. If it crashes before that, they stay in doubt for the
// whole outage. If the shop is down until Monday, Ann and Bob cannot use their accounts until Monday.
//
// We say that two-phase commit is **blocking**: one crash can make healthy nodes wait until the crashed node is back. It guarantees
// agreement and validity, but not our third goal, termination. Some waiting is unavoidable if messages can take arbitrarily long, but these
// banks wait even on a perfect network.
//
// ### Can the banks help each other?
//
// Sometimes they can. Suppose that the shop crashes for good between its two `Decision` messages. Then Ann's bank knows the outcome, and
// Bob's bank only has to ask it.

// %% tags=["recorded"]
// Recorded: Bob's bank learns the outcome from Ann's
var helped = sale(MyCommit::new).crash(SHOP, ms(19), null, 2).run(ms(100));
assert helped.node(BANK_B).finished();
drawSale(helped).mark(sends("bankA", "Decision"), "passes the decision on").title("Bob's bank learns the outcome from Ann's")

// %% [markdown]
// Asking the other participants is called **cooperative termination**. It also works if Ann's bank has not voted yet, because it can then
// still abort, and tell Bob's bank to do the same. But if all those that answer are in doubt too, they are as stuck as before.

// %% [markdown]
// ### Stage 4: ask the others
//
// Now the coordinator may never come back. Change `late` and `question` so that the participants ask each other as well as the coordinator.
// Those in doubt must finish within three seconds whenever they can reach a participant that knows the outcome or has not voted.
//
// Before you write, think about this case. A participant that has not voted answers a question with "abort". It crashes, restarts, and
// then receives a delayed `Prepare`. What stops it from voting yes?
//
// <details><summary>Our answer</summary>
//
// It must call `finish(false)` before it answers. The abort is then on its disk, and `prepare` will find it there.
// </details>

// %%
grade("41-two-phase-commit", MyCommit.class)

// %% [markdown]
// ## 6 · Can we avoid blocking?
//
// The banks were stuck because the shop might have committed without their knowledge. What if it had to warn them first? In **three-phase
// commit**, the coordinator announces that all votes were yes, and commits only when every running participant has acknowledged this
// *precommit*. Now the survivors of its crash can decide. If none of them has the precommit, no node can have committed, so they abort.
// Otherwise they pass it on and commit.
//
// The catch is that the nodes must treat silence as proof of a crash. Suppose that a partition cuts off Bob's bank before the precommit
// arrives. Each side considers the other dead, so Bob's bank aborts while the others commit. The sale is torn although no node has crashed,
// as you can [watch below](#A-third-phase).
//
// The cure used in practice is to keep the decision on several servers, so that it outlives any one of them. Those servers then need
// lesson 40's *consensus*: they must all settle on one of the values proposed. Consensus needs only a majority to be up, so why not use it
// for the vote too? Because it could settle on *commit* although one bank said no, and every bank must have a veto. Google's database
// Spanner uses both: it runs two-phase commit, but the coordinator and each participant are groups of replicas.

// %% [markdown]
// ## What to remember
//
// 1. **Ask before you decide.** A commit needs a yes from every participant, and a node that says yes gives up the right to abort alone.
// 2. **Save before you speak.** Other nodes act on a vote or a decision, so it must survive a crash of its sender.
// 3. **The price is waiting.** Two-phase commit never tears a sale, but a participant in doubt keeps its locks until it learns the
//    outcome.
//
// Test yourself:
//
// 1. In two-phase commit, the last yes vote has just reached the coordinator. Is the transaction certain to commit?
// 2. In two-phase commit, why may an undecided coordinator abort after a timeout, when a participant that has voted yes must not?
// 3. In two-phase commit, the coordinator and one of five participants are down. The other four have voted yes, and have heard no
//    decision. May they decide, as a majority?
//
// <details><summary>Answers</summary>
//
// 1. No. The commit point is the write of the decision. If the coordinator crashes before that, it aborts when it restarts.
// 2. An undecided coordinator knows that no node has committed. The participant does not.
// 3. No. The fifth may have voted no and aborted, or received the decision and committed.
// </details>
//
// For another account of two-phase and three-phase commit, see [two short posts](#More-readings).
//
// ## The next problem
//
// Two-phase commit blocks because the decision is on a single disk. We could keep it on three servers, and let another take over when the
// one in charge fails. In lesson 26, as in Kafka, a separate service, the controller, chooses the successor, but a controller can crash just as
// the shop did. Can the servers choose a leader themselves, even though they cannot tell a dead one from a slow one? That is the question
// of [lesson 44](44-raft-election.ipynb).
//
// The route `production` first asks what to do if two stores offer no two-phase commit at all, in
// [lesson 54b](../5-consistency/54b-two-stores.ipynb).

// %% [markdown]
// ## Going further

// %% [markdown]
// ### The protocol in Java
//
// Here is the whole protocol in one place, as a state machine on a plain `Node`. Its explicit `phase` will let us add a third phase.
// Unlike the banks above, these also abort if `Prepare` never comes. A restart calls `start` again.

// %%
abstract class Site extends Node<Object> {
    enum Phase { WORKING, COLLECTING, PREPARED, PRECOMMITTED, COMMITTED, ABORTED }
    record Prepare() {}
    record Vote(boolean yes) {}
    record Decision(boolean commit) {}
    record Question() {}
    record Begin() {}                                  // two timers
    record Timeout() {}

    Phase phase = disk().read("phase", Phase.WORKING); // PRECOMMITTED: see below

    void save(Phase next) { disk().write("phase", next); disk().sync(); }
    boolean canDoMyPart() { return true; }             // we have no real accounts
    boolean decided() { return phase == Phase.COMMITTED || phase == Phase.ABORTED; }
    NodeId coordinator() { return members().getFirst(); }
    void startTimer() { after(ms(100 * id().index()), new Timeout()); }
}

// %%
class TwoPC extends Site {
    Set<NodeId> yesVotes = new TreeSet<>();

    @Override protected void start() {
        if (phase != Phase.WORKING) timeout();         // back after a crash
        else if (id().equals(coordinator())) after(ms(10), new Begin());
        else startTimer();
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Begin _ -> begin();
            case Prepare _ -> vote();
            case Vote v when phase == Phase.COLLECTING -> count(from, v.yes());
            case Decision d when !decided() -> finish(d.commit());
            case Question _ when decided() ->
                send(from, new Decision(phase == Phase.COMMITTED));
            case Timeout _ -> timeout();
            default -> {}
        }
    }
    void begin() {                                     // step 1
        save(Phase.COLLECTING);
        phase = Phase.COLLECTING;
        broadcast(new Prepare());
        after(ms(50), new Timeout());
    }
    void vote() {                                      // step 2
        if (phase == Phase.WORKING && !canDoMyPart()) finish(false);
        if (phase == Phase.WORKING) {
            save(Phase.PREPARED);                      // RULE 1: save, then vote
            phase = Phase.PREPARED;
            startTimer();
        }
        send(coordinator(), new Vote(phase != Phase.ABORTED));
    }
    void count(NodeId voter, boolean yes) {            // step 3
        if (!yes) { decide(false); return; }
        yesVotes.add(voter);
        if (yesVotes.size() < peers().size()) return;  // RULE 2: all must say yes
        allVotedYes();
    }
    void allVotedYes() { decide(true); }
    void decide(boolean commit) { finish(commit); broadcast(new Decision(commit)); }
    void finish(boolean commit) {
        Phase outcome = commit ? Phase.COMMITTED : Phase.ABORTED;
        save(outcome);                                 // RULE 3: save the outcome
        phase = outcome;
        cancel(new Timeout());
        log(commit ? "commits" : "aborts");
    }
    void timeout() {
        if (phase == Phase.COLLECTING) decide(false);
        else if (phase == Phase.WORKING) finish(false);
        else if (!decided()) inDoubt();
    }
    void inDoubt() { send(coordinator(), new Question()); startTimer(); }
}

// %% [markdown]
// To test it, we need to recognize a torn sale, to run the three sites, and to let the model checker search their runs.

// %%
boolean disagree(List<? extends Site> nodes) {
    return nodes.stream().anyMatch(node -> node.phase == Site.Phase.COMMITTED)
        && nodes.stream().anyMatch(node -> node.phase == Site.Phase.ABORTED);
}
Cluster<Site> sites(Supplier<? extends Site> protocol) {
    Cluster<Site> nodes = cluster(3, protocol);
    return nodes.names("shop", "bankA", "bankB").latency(constant(ms(5)));
}
Exploration<TwoPC> searchSites(Supplier<TwoPC> protocol) {
    return explore(3, protocol).names("shop", "bankA", "bankB")
        .duplicating().crashes(1).restarts(1)                   // at most
        .always("all or nothing", s -> !disagree(s.nodes()));
}

// %% [markdown]
// Each line marked `RULE` matters. `ruleSwitch` runs a scenario twice: with one of those lines removed from `TwoPC`, and with
// the class as it is. Here bankA crashes just after it has voted yes.

// %%
var promise = ruleSwitch(1,
        () -> sites(TwoPC::new).crash(1, ms(22), ms(60)).run(ms(240)))
    .check("all or nothing", run -> !disagree(run.nodes()))
    .show(run -> run.timeline("phase").between(ms(0), ms(240)).title(outcome(run)));
promise

// %% [markdown]
// Without rule 1, bankA forgets its promise and aborts a sale that the others have committed. With it, bankA restarts as prepared and asks
// the shop. For the other rules, we let the model checker find a run that goes wrong. *Try it:* guess what goes wrong without rule 3, and
// then change the 2 below to 3.

// %%
var anyFault = ruleSwitch(2, () -> searchSites(TwoPC::new))
    .show(found -> found.verdict(view -> cards(view)));
anyFault

// %% [markdown]
// <details><summary>What goes wrong without each rule</summary>
//
// 1. A bank votes yes, restarts as `WORKING`, times out and aborts, while the shop commits.
// 2. The shop commits on the first yes, although the other bank has aborted.
// 3. The shop commits, restarts as `COLLECTING`, and aborts.
// </details>
//
// ### Now you are the network
//
// In this optional puzzle, try a shop that counts its votes differently.

// %% tags=["recorded"]
// Level: A list of votes
distsys.levels.Levels.named("vote-list")

// %% [markdown]
// In another optional puzzle, try a shop that announces only its aborts before saving them.

// %% tags=["recorded"]
// Level: Bad news first
distsys.levels.Levels.named("bad-news-first")

// %% [markdown]
// ### Let the model checker look
//
// In section 3, we chose the moment at which to crash the shop that tells first. The model checker needs no such help. It tries every order
// of messages and timeouts, with duplicates and at most one crash and restart. With the shop's two lines in their original order, it finds
// no torn sale. With the lines swapped, it finds this one.

// %%
Exploration<Party> search(Supplier<Party> protocol) {
    return explore(3, protocol).names("shop", "bankA", "bankB")
        .duplicating().crashes(1).restarts(1)                   // at most
        .always("all or nothing", s -> !torn(s.nodes()));
}
counterexample(search(TellsFirst::new))

// %% [markdown]
// It also confirms that the banks of section 5 must not guess, whether they are fearful and abort, or hopeful and commit. In real systems,
// an operator can force the outcome of a blocked transaction, but such a *heuristic decision* runs the same risk.

// %%
class Hopeful extends TwoPhase {
    @Override protected void late() {
        if (isPrepared()) finish(true);          // in doubt: commit instead of asking
        else super.late();
    }
}
boolean mayCommit = !search(Hopeful::new).hasViolation();    // violation: a torn sale
boolean mayAbort = !search(Fearful::new).hasViolation();
"safe to commit: " + mayCommit + ", safe to abort: " + mayAbort

// %% [markdown]
// ### A third phase
//
// Could a *backup coordinator* take over, poll the participants and decide afresh? Not while the old coordinator may have committed a part
// of its own, as our shop may. And even if the coordinator has no part, one silent participant can block the backup. Suppose that the
// coordinator and bankA have both crashed. The backup hears only "prepared" from bankB. Perhaps bankA has voted yes and committed; perhaps
// it has voted no and aborted. The backup is as stuck as bankB.
//
// The trouble is that one node may have committed while another does not even know how the vote went. **Three-phase commit** (3PC)
// separates the two. If all votes are yes, the coordinator first spreads that news in a `PreCommit` message (also called *prepare to
// commit*). A participant becomes **precommitted** and acknowledges, but does nothing that it cannot undo. The coordinator commits only
// when every participant has acknowledged or timed out.
//
// ```text
// shop                        bankA           what bankA knows
//  |-------- Prepare --------->|
//  |<------- Vote: yes --------| PREPARED      only its own vote
//  |-------- PreCommit ------->|
//  |<------- Ack --------------| PRECOMMITTED  that every vote was yes
//  |---- Decision: commit ---->| COMMITTED     the outcome
// ```
//
// 3PC makes two strong assumptions. Messages between running nodes arrive within a known time (a *synchronous* network), so silence proves
// a crash. And a crashed node stays down (*crash-stop*). They give us an invariant: **no node commits until every running node is
// precommitted.**
//
// If the coordinator falls silent, one participant takes over as the backup and asks the others for their state:
//
// | the backup finds | it knows | so it |
// |---|---|---|
// | a node that has committed or aborted | the outcome | announces that outcome |
// | no precommitted node | by the invariant, no node has committed, not even a crashed one | aborts |
// | a precommitted node | all votes were yes, and no node has aborted | repeats the `PreCommit` round, then commits |
//
// In the last row, why has no crashed node aborted? The first coordinator never aborts once it has sent `PreCommit`. And an earlier backup
// would have decided to abort only if no running node was precommitted, which would have left no node to send `PreCommit` again. The backup
// repeats that round to preserve the invariant, in case it crashes too. Every row ends in a decision, so the survivors never block.

// %%
class ThreePC extends TwoPC {
    record PreCommit() {}
    record Ack() {}
    record StateRequest() {}
    record StateReply(Phase phase) {}
    record AcksDue() {}                                // two timers
    record RepliesDue() {}
    Set<NodeId> acks = new TreeSet<>();
    Set<Phase> found = new TreeSet<>();

    @Override void allVotedYes() {
        precommit();
        broadcast(new PreCommit());                    // RULE 4: spread the news
        after(ms(20), new AcksDue());
    }
    @Override void inDoubt() {                         // take over as the backup
        broadcast(new StateRequest());
        after(ms(20), new RepliesDue());
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case PreCommit _ when !decided() -> { precommit(); send(from, new Ack()); }
            case Ack _ when !decided() -> {
                acks.add(from);
                if (acks.size() == peers().size()) decide(true);
            }
            case AcksDue _ when !decided() -> decide(true);    // the rest have crashed
            case StateRequest _ -> send(from, new StateReply(phase));
            case StateReply reply -> found.add(reply.phase());
            case RepliesDue _ when !decided() -> terminate();
            default -> super.receive(from, msg);
        }
    }
    void precommit() { save(Phase.PRECOMMITTED); phase = Phase.PRECOMMITTED; }
    void terminate() {                                 // the table above
        found.add(phase);
        if (found.contains(Phase.COMMITTED)) decide(true);
        else if (found.contains(Phase.ABORTED)) decide(false);
        else if (!found.contains(Phase.PRECOMMITTED)) decide(false);
        else allVotedYes();
    }
}

// %% [markdown]
// The banks' timeouts are 100 ms apart, so only one backup acts at a time. Move the crash: when does the abort turn into a commit?

// %%
knob("the coordinator crashes at (ms)", 11, 29, at ->
    messages(sites(ThreePC::new).crash(0, ms(at)).run(ms(300))))

// %% [markdown]
// If the shop lives long enough to receive the votes, at 20 ms, it sends `PreCommit`, and the banks commit without it. Either way they
// finish. For a harder test we add a third bank, and crash the shop *and* its first backup for good, each before any one of its sends or
// disk writes.

// %%
record Tally(int runs, int torn, int blocked) {
    @Override public String toString() {
        return runs + " runs, " + torn + " torn, " + blocked
            + " with a blocked survivor";
    }
}
Tally everyCrash(Supplier<? extends Site> protocol) {
    Cluster<Site> nodes = cluster(4, protocol);
    int runs = 0, torn = 0, blocked = 0;
    int most = 16;                           // no node makes more sends and writes
    for (int shop = 0; shop <= most; shop++) {
        for (int backup = 0; backup <= most; backup++) {
            var run = nodes.latency(constant(ms(5))).withoutFields()
                .crash(0, ms(1), null, shop).crash(1, ms(1), null, backup)
                .run(ms(600)).orThrow();
            var down = run.trace().ofKind(Kind.CRASH).stream()
                .map(e -> e.node().index()).toList();
            var survivors = IntStream.range(0, 4).filter(i -> !down.contains(i));
            runs++;
            if (disagree(run.nodes())) torn++;
            if (survivors.anyMatch(i -> !run.node(i).decided())) blocked++;
            if (!down.contains(1)) break;    // the backup has no later moment to crash
        }
    }
    return new Tally(runs, torn, blocked);
}

// %%
System.out.println("two phases:   " + everyCrash(TwoPC::new)
        + "\nthree phases: " + everyCrash(ThreePC::new));

// %% [markdown]
// Three-phase commit has more moments at which to crash, but it is never torn here and never blocks. It owes that to the `PreCommit` round:

// %%
var thirdPhase = ruleSwitch(4, () -> everyCrash(ThreePC::new))
    .check("all or nothing", tally -> tally.torn() == 0);
thirdPhase

// %% [markdown]
// So why does hardly any system use three-phase commit?
//
// ### Break it: a partition
//
// This time no node crashes. A network **partition** merely cuts Bob's bank off from the others for a while.

// %%
var cut = sites(ThreePC::new).run(ms(350)).isolating("bankB", ms(23), ms(300));
messages(cut)

// %% [markdown]
// Ann has paid, but Bob has received nothing. The `PreCommit` to bankB was lost. The shop considered bankB dead and committed. Then bankB
// considered the others dead, found no precommitted node, and aborted. Each side followed the rules, but silence did not mean a crash.
// Let's start the partition at every millisecond, and isolate each node in turn.

// %%
double[] tornSales(Supplier<? extends Site> protocol, double[] starts) {
    return DoubleStream.of(starts).map(at -> IntStream.range(0, 3)
        .mapToObj(node -> sites(protocol).withoutFields()
            .partition(ms((long) at), ms(300), node).run(ms(600)).orThrow())
        .filter(run -> disagree(run.nodes())).count()).toArray();
}
double[] starts = IntStream.rangeClosed(10, 35).asDoubleStream().toArray();
chart("Which partitions tear the sale?")
    .x("start of the partition (ms)").y("torn sales, out of three").yFrom(0)
    .line("two phases", starts, tornSales(TwoPC::new, starts))
    .line("three phases", starts, tornSales(ThreePC::new, starts))

// %% [markdown]
// The dangerous window is the flight of `PreCommit`. A network that is merely slow does the same damage, because the coordinator and a
// backup then both decide. A node that *restarts* (the *fail-recover* model) is a danger too: it may be precommitted although the survivors
// have aborted, so it must not decide anything until it has learned the outcome from them. In short, two-phase commit may wait but is never
// wrong; three-phase commit does not wait, but is wrong when its timing assumption fails.
//
// #### The real cure: replicate the decision
//
// Two-phase commit blocks because the decision is stored on one disk. To store it on several, the nodes that hold it must agree on it,
// which is the problem of consensus. A consensus protocol such as Paxos (lesson 42) or Raft (lesson 44) with 2*F* + 1 servers keeps
// working when *F* of them are down, provided that the network is eventually timely. Every choice needs a majority, and any two majorities
// overlap, so the two sides of a partition cannot choose differently. Consensus does not replace the vote, though. It may choose *any*
// proposed value, whereas commit needs a yes from *every* participant.
//
// So real systems combine the two. Spanner (lesson 58) runs two-phase commit, but its coordinator and each participant are a *group* of
// servers, replicated with Paxos. If one server crashes, its group still knows the decision. The appendix describes a leaner combination,
// Paxos Commit.
//
// ### What the two protocols cost
//
// When nothing fails, two-phase commit takes three message delays, and 3*n* messages for *n* participants. Three-phase commit takes five
// delays and 5*n* messages. Real systems add *n* acknowledgements, so that the coordinator can forget the transaction. A real coordinator
// also skips the first disk write that ours makes: if it has no record of a transaction, it answers "abort" (*presumed abort*). The larger
// cost is often the locks:

// %%
double inDoubtMillis(Run<Site> run) {
    return run.spans("phase").stream().filter(span -> span.node().index() == BANK_A)
        .filter(span -> span.is(Site.Phase.PREPARED)
            || span.is(Site.Phase.PRECOMMITTED))
        .mapToDouble(span -> span.length().toMillis()).sum();
}
double[] lockedFor(Supplier<? extends Site> protocol, double[] outages) {
    return DoubleStream.of(outages).map(outage -> {
        Duration back = ms(18 + (long) outage);
        var run = sites(protocol).crash(SHOP, ms(18), back).run(back.plusMillis(500));
        return inDoubtMillis(run.orThrow());
    }).toArray();
}

// %%
double[] outages = {200, 400, 600, 800, 1000};
chart("How long is Ann's account locked if the coordinator crashes after the votes?")
    .x("coordinator down for (ms)").y("bankA in doubt for (ms)").xFrom(0).yFrom(0)
    .line("two phases", outages, lockedFor(TwoPC::new, outages))
    .line("three phases", outages, lockedFor(ThreePC::new, outages))

// %% [markdown]
// With two phases the lock lasts as long as the outage; with three, only as long as the timeouts.
//
// Many databases and message queues offer two-phase commit through a standard interface called XA. Let's crash a real coordinator:
// Narayana, the transaction manager of WildFly and Quarkus, with two H2 databases as the banks. The cell downloads 20 MB the first time.

// %% tags=["live"] sample="41-narayana"
import distsys.wild.*;

var narayana = Narayana.here();
System.out.println(narayana.move(30));
System.out.println(narayana.look());
System.out.println(narayana.moveAndHalt(30));     // halts after the votes
System.out.println(narayana.look());
System.out.println(narayana.move(10));
narayana.stop();

// %% [markdown]
// The first transfer commits. During the second the coordinator halts, and although it is then restarted, both banks remain in doubt.
// (Narayana has a recovery manager that settles such transactions, but it is not running here.) So the accounts stay locked, and the last
// transfer is refused.

// %% [markdown]
// ### More readings
//
// Henry Robinson, *The Paper Trail*, 2008:
// [*Consensus Protocols: Two-Phase Commit*](https://www.the-paper-trail.org/post/2008-11-27-consensus-protocols-two-phase-commit/) and
// [*Consensus Protocols: Three-phase Commit*](https://www.the-paper-trail.org/post/2008-11-29-consensus-protocols-three-phase-commit/), ten
// minutes each. For more, see Jim Gray and Leslie Lamport, [*Consensus on Transaction Commit*](https://arxiv.org/abs/cs/0408036), 2006,
// which presents Paxos Commit, and the specification whose states we count in the appendix.

// %% [markdown] tags=["written:41-reading"]
// **Read both posts and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and four points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Two-phase commit is correct and cheap, but a single crash can block it. A third phase lets the participants go on without the
// coordinator. **Assumption.** Nodes crash and come back with their disks. Three-phase commit also assumes that a node that is silent for
// long enough has crashed. **Evidence.** Arguments about each moment at which a node can crash; no measurements.
// **What would break it.** A partitioned or slow network breaks three-phase commit. No crash or partition can make two-phase commit go
// wrong, but it has to wait for as long as the coordinator stays down.
//
// **Score yourself**, one point for each of these:
//
// 1. A participant that has voted yes may no longer decide alone.
// 2. If the coordinator crashes at that point, the participants may have to wait for it.
// 3. The extra phase tells all participants that every vote was yes, before any of them commits.
// 4. Three-phase commit mistakes silence for a crash, so a partition can make its nodes disagree.
// </details>

// %% [markdown]
// ### Eight questions
//
// 1. A participant has voted yes and hears nothing more. Why must it not abort on its own?
// 2. A participant has voted no. Must it wait?
// 3. The coordinator has received all votes but one. What may it do?
// 4. Why does the coordinator write down its decision before it announces it?
// 5. All participants have voted yes, and the coordinator is gone for good. Who can end the transaction?
// 6. What does a participant in three-phase commit know when it receives `PreCommit`?
// 7. What do two-phase commit and consensus have in common, and how do they differ?
// 8. Your service calls three others, and must undo all the calls if one fails. Each call is idempotent and can be undone.
//    Do you need two-phase commit?
//
// <details><summary>Short answers</summary>
//
// 1. The coordinator may have committed on the strength of its vote. · 2. No: once any participant has voted no, the transaction cannot
// commit. · 3. Wait, or abort. · 4. It may crash right after the announcement, and must give the same decision when it is back. · 5. A
// participant that has heard the decision. If there is none, a person must look at the coordinator's disk, or guess; the guess is called a
// *heuristic decision*. · 6. That all participants have voted yes. · 7. In both, all nodes reach the same decision. Commit needs a yes
// from *every* participant, so a single participant that fails before it votes forces an abort.
// Consensus needs only a majority, and does not
// wait for the rest. · 8. Not if it is acceptable for others to see the intermediate state. In that case it is enough to undo the calls
// with *compensating transactions*, as a **saga** does. Lesson 54 is about such patterns.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | two-phase commit | a protocol by which several nodes either all commit a transaction or all abort it: the coordinator asks, the participants vote, and the coordinator decides |
// | prepared | said of a participant that has voted yes: it is able to commit and to abort, but must not choose on its own |
// | blocking | said of a protocol in which healthy nodes may have to wait until another node is back |
// | cooperative termination | participants ask each other for the decision when the coordinator is silent |
// | in doubt | said of a prepared participant that does not know the decision |
// | three-phase commit | two-phase commit with a round that announces the result of the vote before any node commits; it does not block, but is safe only if silence means a crash |
//
// ### Further
//
// - Let two nodes crash: use `crashes(2).restarts(2)` in `searchSites`. Is it still all or nothing?
// - Write a class `Helpful extends TwoPC` with cooperative termination, and pass it to `everyCrash`. How many runs still block, and why?
// - Let the backup of `ThreePC` commit as soon as it finds a precommitted node. Which two crashes tear the sale?
// - In the second chart, two-phase commit keeps the account locked for slightly longer than the coordinator is down. By how much, and
//   why?
//
// ### Appendix: Paxos Commit, and Gray and Lamport's specification (optional)
//
// This part is easier after lesson 42. Gray and Lamport's **Paxos Commit** merges two-phase commit with Paxos. It runs one instance of
// Paxos for each participant's *vote*, on 2*F* + 1 shared servers called *acceptors*. The transaction commits if and only if every instance
// chooses "prepared".
//
// If the leading node crashes, another takes over the unfinished instances. A majority of acceptors report what they have accepted, and
// promise to refuse votes that arrive late. The new leader proposes each reported vote again, and "aborted" where there is none.
//
// Paxos Commit needs more messages than two-phase commit, and one more message delay unless the acceptors answer the participants directly.
// With *F* = 0 and the coordinator as the only acceptor, it is two-phase commit again.
//
// Their paper also specifies two-phase commit, without crashes or disks. With three participants, it has 288 reachable states.
// The library's `Coordinator` and `ResourceManager` follow it step by step, so our model checker should count the same number.

// %%
var specification = explore(1, Coordinator::new).with(3, ResourceManager::new)
        .duplicating();
specification.states() + " states"

// %% tags=["check"]
{
    var intact = searchSites(TwoPC::new);
    assert intact.isExhaustive() && intact.holds("all or nothing") : intact;
    for (var both : List.of(promise, anyFault, thirdPhase)) assert both.text().contains("holds; without the rule, it fails") : both;
    assert promise.text().contains("bankA has aborted and bankB has committed") : promise;
    for (int rule : List.of(1, 3)) assert ruleSwitch(rule, () -> searchSites(TwoPC::new)).text().contains("Rule off: ✗ “") : rule;
    assert explore(3, TwoPC::new).duplicating().crashes(1).alwaysPossibly("no participant waits",
            s -> IntStream.range(1, 3).noneMatch(i -> s.isUp(i) && s.node(i).phase == Site.Phase.PREPARED)).hasViolation() : "blocking";

    for (int at = 11; at <= 29; at++) {
        var ended = sites(ThreePC::new).crash(0, ms(at)).run(ms(300));
        var expected = at <= 20 ? Site.Phase.ABORTED : Site.Phase.COMMITTED;
        assert ended.node(1).phase == expected && ended.node(2).phase == expected : at;
    }
    Tally two = everyCrash(TwoPC::new), three = everyCrash(ThreePC::new);
    assert two.torn() == 0 && two.blocked() > 0 && three.torn() == 0 && three.blocked() == 0 : two + "; " + three;
    class Hasty extends ThreePC {   // a backup that does not repeat the PreCommit round
        @Override void allVotedYes() { if (id().equals(coordinator())) super.allVotedYes(); else decide(true); }
    }
    assert everyCrash(Hasty::new).torn() > 0 : "a broken 3PC passes";
    assert cut.node(0).phase == Site.Phase.COMMITTED && outcome(cut).endsWith("bankA has committed and bankB has aborted") : outcome(cut);
    double[] torn2 = tornSales(TwoPC::new, starts), torn3 = tornSales(ThreePC::new, starts);
    assert DoubleStream.of(torn2).sum() == 0 && DoubleStream.of(torn3).sum() > 0 : Arrays.toString(torn3);
    for (int i = 0; i < starts.length; i++) assert torn3[i] == 0 || starts[i] >= 20 && starts[i] <= 25 : starts[i];
    var lag = new distsys.run.Fault.Lag(ms(20), ms(400), List.of(0, 1), List.of(2), ms(300));
    assert disagree(sites(ThreePC::new).fault(lag).run(seconds(1)).nodes()) : "a slow network";

    for (int n = 1; n <= 8; n++) assert cluster(n + 1, TwoPC::new).latency(constant(ms(5))).run(ms(200)).sent() == 3 * n
            && cluster(n + 1, ThreePC::new).latency(constant(ms(5))).run(ms(200)).sent() == 5 * n : n;
    assert inDoubtMillis(sites(TwoPC::new).run(ms(99))) == 2 * 5 && inDoubtMillis(sites(ThreePC::new).run(ms(99))) == 4 * 5 : "delays";
    assert lockedFor(TwoPC::new, outages)[4] > 1000 && lockedFor(ThreePC::new, outages)[4] < 150 : "locks";
    assert specification.states() == 288 : specification.states();

    assert search(TellsFirst::new).hasViolation() && !mayCommit && !mayAbort : "a broken variant passes";
    assert !torn(fearful.nodes()) : ending(fearful);
    for (Event sent : fearful.trace().ofKind(Kind.SEND))
        assert torn(fearful.losing(sent.seq()).nodes()) == sent.type().equals("Decision") : sent;
    var correct = search(TwoPhase::new);
    assert correct.isExhaustive() && !correct.hasViolation() : correct;
    assert ending(overdrawnSale(AskFirst::new).run(ms(40))).equals("All three abort");
    assert drawSale(overdrawnSale(AskFirst::new).run(ms(40))).text().contains("bankB: in doubt from 15 ms; aborted from 25 ms");
    var stuck = sale(AskFirst::new).partition(ms(17), ms(177), BANK_B).run(ms(300));
    assert stuck.nodes().stream().allMatch(node -> node.finished() == null);
    assert ending(cutOff).equals("All three abort") && cutOff.sent("Question") == 2 : cutOff.text();
    assert drawSale(cutOff).text().contains("aborted from 60 ms") : drawSale(cutOff);
    var hasty = sale(TellsFirst::new).crash(SHOP, ms(19), ms(40), 1).run(ms(70));
    assert hasty.nodes().stream().map(Party::finished).toList().equals(List.of(false, true, false)) : hasty.text();
    assert torn(bankRestarts(CleanSlate::new).nodes()) && ending(bankRestarts(TwoPhase::new)).equals("All three commit");
    for (boolean commit : List.of(true, false)) {
        var silent = commit ? silentShop() : silentShop().partition(ms(17), ms(22), BANK_B);
        assert silent.run(ms(90)).nodes().stream().map(Party::finished).toList().equals(Arrays.asList(commit, null, null)) : commit;
    }
    var afterCommit = sale(Fearful::new).crash(SHOP, ms(19), null, 1).run(ms(300));                    // run 1, and the banks abort
    var afterAbort = sale(Hopeful::new).crash(SHOP, ms(19), null, 1).partition(ms(17), ms(22), BANK_B).run(ms(300));    // run 2
    assert BANKS_MAY.equals(!torn(afterAbort.nodes()) ? "commit: both have voted yes"
            : !torn(afterCommit.nodes()) ? "abort: neither has heard of a commit" : "only wait") : BANKS_MAY;
    var inTime = drawSale(sale(TwoPhase::new).crash(SHOP, ms(25), ms(205)).run(ms(260)));
    assert !inTime.mark(sends("bankB", "Question"), "waits").text().contains("waits") : "the slider's callout goes away";
    for (int at = 11; at <= 29; at++) {
        assert (sale(TwoPhase::new).crash(SHOP, ms(at)).run(ms(260)).node(BANK_B).finished() == null) == (at <= 20) : at;
    }
}
