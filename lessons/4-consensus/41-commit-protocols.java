// %% [markdown] tags=["edition:3"]
// # 41 · Commit protocols
//
// A payment changes two databases, and either of them can crash halfway through. Two-phase commit makes sure that both changes happen or
// neither does. You will derive it, run it, and find the one moment at which a crash really hurts.
//
// The surprise: the textbook repair, a third phase, can lose money although no node crashes at all.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 45–90 min · the assigned reading 30 min |
// | **Needs** | [13](../1-the-problem/13-rpc-and-threads.ipynb): disks and duplicates · [14](../1-the-problem/14-failure-modes.ipynb): crashed or slow |
// | **You can then** | explain what a coordinator's crash does to a transaction over two databases; write a two-phase commit that survives crashes; explain what a third phase gains, and what it costs when the network is partitioned |
// | **Its model** | *network:* delays, partitions and losses where a section says so · *processes:* crash and come back with their disks; in three-phase commit they stay down · *timing:* two-phase commit needs none to be safe; three-phase commit does |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.commit.*;
import distsys.run.explore.State;

lesson("41-commit-protocols", "0.1")

// %% [markdown]
// ## 1 · How it works
//
// Ann buys something from Bob through a shop. Ann's bank (`bankA`) takes the money from her account, Bob's bank (`bankB`) adds it to his,
// and the shop records the sale. Together these three parts are a **transaction**. Each node does its part provisionally and *locks* the
// data, so that no other transaction can use it. Then it either **commits**, making its part permanent, or **aborts**, undoing it. Both
// release the locks, and both are final. An **atomic commit** protocol has three goals:
//
// - **Agreement:** no node commits while another aborts. We call a sale that violates this *torn*.
// - **Validity:** the outcome is commit only if every node can do its part. If all can, and nothing fails or is late, it is commit. Other
//   problems have validity rules of their own.
// - **Termination:** every node that stays up eventually commits or aborts.
//
// Why can't the shop simply send "commit"? Because bankA may refuse, if Ann has too little money, when bankB has already paid Bob. So the
// shop must *ask first*. And an answer is useful only if it is binding: a bank that says yes must remain able to commit, even after a
// crash. That gives **two-phase commit** (2PC). The node that asks is the **coordinator**, and the others are the **participants**
// (databases call them the *transaction manager* and the *resource managers*). A majority of yes votes would not be enough: each
// participant has a different part, which no other can do for it, so each must have a veto.
//
// 1. **Phase 1, voting.** The coordinator sends `Prepare` to every participant.
// 2. A participant that cannot do its part aborts and votes no. Otherwise it saves its part to disk, keeps its locks and votes yes. It is
//    now **prepared**: it has promised to do whatever the coordinator decides.
// 3. **Phase 2, the decision.** With a yes from *every* participant, the coordinator decides to commit. After a single no, or if it tires
//    of waiting, it decides to abort. It saves the decision to disk. That write is the **commit point**: it settles the outcome.
// 4. The coordinator sends the `Decision` to every participant, which obeys and releases its locks.

// %%
String[] names = {"shop", "bankA", "bankB"};
cluster(names.length, TwoPhase::new).names(names).latency(constant(ms(5)))
    .run(ms(500)).view(Views.TWO_PHASE).title("One sale in two phases")
    .note("Prepare", "The coordinator asks whether each participant can commit.")
    .note("Vote yes=true", "Each saves its promise to disk, then votes yes.")
    .note("Decision", "The coordinator saves its decision, then announces it.")
    .diagram()

// %% [markdown]
// Here is the same sale from one bank's side, with time running downwards. Each node writes to its disk *before* it speaks.
//
// ```text
// shop (coordinator)                   bankA (participant)
//  |                                    | does its part, locks the account
//  |------------- Prepare ------------->|
//  |                                    | DISK: prepared            -+
//  |<------------ Vote: yes ------------|                            |
//  | has a yes from every bank          |                            | in doubt
//  | DISK: committed (the commit point) |                            |
//  |--------- Decision: commit -------->|                           -+
//  |                                    | DISK: committed; unlocks the account
// ```
//
// Between its yes and the decision, a participant is **in doubt**: it holds its locks and does not know the outcome. Now suppose that both
// banks have voted yes, and the shop falls silent. The banks are healthy and can talk to each other.

// %%
var question = "What may the two banks do without the shop?";
predict(question, "", "commit: both have voted yes",
        "abort: neither has heard of a commit", "only wait")

// %% [markdown]
// ### When a message does not come
//
// A node cannot tell a crashed node from a slow one or from a lost message. All it has is a *timeout*, and what it may do then depends on
// its own state. A node that restarts reads that state from its disk and follows the same table; if it has
// already decided, it keeps that decision and repeats it when asked.
//
// | state | waits for | after a timeout | because |
// |---|---|---|---|
// | participant, `WORKING` | `Prepare` | aborts, and votes no if asked | without its yes, no node can commit |
// | coordinator, `COLLECTING` | votes | aborts | it has told no node to commit |
// | participant, `PREPARED` | `Decision` | sends the coordinator a `Question`, again and again | it has promised to obey |
//
// The last row is the cautious choice. Section 3 asks whether the banks could do better, and settles your prediction.
//
// ### Why a sale is never torn
//
// Suppose that some node commits. A participant commits only when told to, so the coordinator has decided to commit. It saved that decision
// before telling any node, so even after a crash it never says anything else. It decided so only with a yes from every participant. Each of
// them saved its promise before voting, so none has aborted on its own or ever will, even after a crash. Hence no node aborts.
//
// The argument never mentions time: lost, late and duplicate messages cannot break it. It does assume that disks survive and that nodes do
// not lie. And it says nothing about termination.
//
// ## 2 · The protocol in Java
//
// The diagram used the library's version; here is ours. A crash erases a node's fields but not what it has synced to disk, and a restart
// calls `start` again. `after` sets a timer: a message that the node sends to itself.

// %%
abstract class Site extends Node<Object> {
    enum Phase { WORKING, COLLECTING, PREPARED, PRECOMMITTED, COMMITTED, ABORTED }
    record Prepare() {}
    record Vote(boolean yes) {}
    record Decision(boolean commit) {}
    record Question() {}
    record Begin() {}                                  // two timers
    record Timeout() {}

    Phase phase = disk().read("phase", Phase.WORKING); // PRECOMMITTED: section 4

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
// Our nodes handle a single transaction. Let's run one in which Ann has too little money. (Collapsed cells are helpers: run them, but you
// need not read them.)

// %% jupyter={"source_hidden": true}
// Helpers: torn(nodes), sale(protocol), outcome(run), cards(view), messages(run)
boolean torn(List<? extends Site> nodes) {
    var phases = nodes.stream().map(node -> node.phase).toList();
    return phases.contains(Site.Phase.COMMITTED) && phases.contains(Site.Phase.ABORTED);
}
Cluster<Site> sale(Supplier<? extends Site> protocol) {
    Cluster<Site> nodes = cluster(3, protocol);
    return nodes.names("shop", "bankA", "bankB").latency(constant(ms(5)));
}
String outcome(Run<Site> run) {
    var banks = run.nodes().stream().skip(1)
            .map(bank -> (bank.decided() ? "has " : "is still ") + bank.phase.name().toLowerCase()).toList();
    if (banks.getFirst().equals(banks.getLast())) return "At the end, each bank " + banks.getFirst();
    return "At the end, bankA " + banks.getFirst() + " and bankB " + banks.getLast();
}
distsys.ClusterView cards(distsys.ClusterView view) {
    return view.colour("phase").rows().label("PreCommit", "precommit").label("Ack", "ack").label("StateRequest", "your state?")
            .label("Prepare", "prepare").label("Vote", "{yes?yes:no}").label("Decision", "{commit?commit:abort}")
            .label("Question", "decided yet?");
}
distsys.see.SpaceTime messages(Run<Site> run) {
    return run.spaceTime().byStep().fields("phase").title(outcome(run)).saying(m -> switch (m) {
        case "Vote(yes=true)" -> "yes";
        case "Vote(yes=false)" -> "no";
        case "Decision(commit=true)" -> "commit";
        case "Decision(commit=false)" -> "abort";
        default -> m.replace("()", "").replace("phase=", "");
    });
}

// %%
class Overdrawn extends TwoPC {
    @Override boolean canDoMyPart() { return !id().name().equals("bankA"); }
}
var refused = sale(Overdrawn::new).run(ms(200));
messages(refused)

// %% [markdown]
// Time runs to the right. Ann's bank aborts as soon as it is asked, since without its yes no node can commit. Bob's has voted yes, so it
// has to wait for the shop's decision. One no is enough: every node aborts, and no money moves.
//
// One run proves little. The **model checker** `explore` tries every order of messages and timeouts, with duplicates, and with a crash at
// any moment, even between two lines of a method. After each step it checks that the sale is not torn.

// %%
Exploration<TwoPC> search(Supplier<TwoPC> protocol) {
    return explore(names.length, protocol).names(names)
        .duplicating().crashes(1).restarts(1)                   // at most
        .always("all or nothing", s -> !torn(s.nodes()));
}
search(TwoPC::new).verdict(view -> cards(view))

// %% [markdown]
// Would this search notice a bug? This coordinator announces its decision first and saves it afterwards.

// %%
class TellsFirst extends TwoPC {
    @Override void decide(boolean commit) {
        broadcast(new Decision(commit));
        finish(commit);
    }
}
search(TellsFirst::new).verdict(view -> cards(view))

// %% [markdown]
// Follow the numbers: the shop says "commit", crashes, finds no decision on its disk, and aborts.
//
// Each line marked `RULE` matters just as much. `ruleSwitch` runs a scenario twice: with one of those lines removed from `TwoPC`, and with
// the class as it is. Here bankA crashes just after it has voted yes.

// %%
var promise = ruleSwitch(1,
        () -> sale(TwoPC::new).crash(1, ms(22), ms(60)).run(ms(240)))
    .check("all or nothing", run -> !torn(run.nodes()))
    .show(run -> run.timeline("phase").between(ms(0), ms(240)).title(outcome(run)));
promise

// %% [markdown]
// Without rule 1, bankA forgets its promise and aborts a sale that the others have committed. With it, bankA restarts as prepared and asks
// the shop. For the other rules, we let the model checker find a run that goes wrong. *Try it:* guess what goes wrong without rule 3, and
// then change the 2 below to 3.

// %%
var anyFault = ruleSwitch(2, () -> search(TwoPC::new))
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
// ## 3 · Two healthy banks are stuck
//
// The shop crashes just before the votes arrive, and restarts at 400 ms.

// %%
var stuck = sale(TwoPC::new).crash(0, ms(18), ms(400)).run(ms(500));
stuck.timeline("phase").between(ms(0), ms(500))

// %% [markdown]
// Each bar shows a node's state. For nearly 400 ms both banks are in doubt, and both accounts stay locked.
// If the shop is down until Monday, they are locked until Monday. Must they really wait? A `Hopeful` bank commits
// when it times out, and a `Fearful` one aborts.

// %%
class Hopeful extends TwoPC { @Override void inDoubt() { finish(true); } }
class Fearful extends TwoPC { @Override void inDoubt() { finish(false); } }

var fearful = sale(Fearful::new).run(ms(300));
fearful.touch().fields("phase").check("all or nothing", run -> !torn(run.nodes()))
    .title("The banks are fearful. Can a single lost message break the sale?")

// %% [markdown]
// <details><summary>The answer</summary>
//
// Either `Decision`. The shop has committed, and the bank that misses the news aborts.
// </details>
//
// The model checker tries both strategies, which settles your prediction:

// %%
boolean mayCommit = !search(Hopeful::new).hasViolation();
boolean mayAbort = !search(Fearful::new).hasViolation();
reveal(question, mayCommit ? "commit: both have voted yes"
        : mayAbort ? "abort: neither has heard of a commit" : "only wait")

// %% [markdown]
// A bank in doubt must wait, because either decision may have been made. No cleverer strategy exists.
// Compare two runs. In one, the shop receives both votes, commits, and crashes before it tells the banks. In
// the other, a vote is late, so the shop aborts, and crashes before it tells them. The banks have seen *exactly the same messages* in both
// runs, so whatever they decide is wrong in one. Two-phase commit is therefore **blocking**: a single crash can make healthy nodes wait
// until the crashed node is back. It guarantees agreement, but not termination.
//
// Asking the other participants often helps. If one of them knows the decision, it can pass it on. If one has not voted yet, it can still
// abort, and then so can the rest. This is **cooperative termination**, which you will write in the exercise. It fails when every
// participant that answers is in doubt.
//
// Could a *backup coordinator* take over, poll the participants and decide afresh? Not while the old coordinator may have committed a part
// of its own, as our shop may. And even if the coordinator has no part, one silent participant can block the backup. Suppose that the
// coordinator and bankA have both crashed. The backup hears only "prepared" from bankB. Perhaps bankA has voted yes and committed; perhaps
// it has voted no and aborted. The backup is as stuck as bankB.
//
// ## 4 · A third phase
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
knob("the shop crashes at (ms)", 11, 29, at ->
    messages(sale(ThreePC::new).crash(0, ms(at)).run(ms(300)))).at(18)

// %% [markdown]
// If the shop lives long enough to receive the votes, at 20 ms, it sends `PreCommit`, and the banks commit without it. Either way they
// finish. For a harder test we add a third bank, and crash the shop *and* its first backup for good, each before any one of its sends or
// disk writes.

// %% jupyter={"source_hidden": true}
// Helper: everyCrash(protocol)
record Tally(int runs, int torn, int blocked) {
    @Override public String toString() { return "%d runs, %d torn, %d with a blocked survivor".formatted(runs, torn, blocked); }
}
Tally everyCrash(Supplier<? extends Site> protocol) {
    int runs = 0, torn = 0, blocked = 0, most = 16;   // no node makes more sends and writes than this
    for (int shop = 0; shop <= most; shop++) for (int backup = 0; backup <= most; backup++) {
        Cluster<Site> nodes = cluster(4, protocol);
        var run = nodes.latency(constant(ms(5))).withoutFields().crash(0, ms(1), null, shop).crash(1, ms(1), null, backup).run(ms(600));
        var down = run.orThrow().trace().ofKind(Kind.CRASH).stream().map(e -> e.node().index()).toList();
        runs++;
        if (torn(run.nodes())) torn++;
        if (IntStream.range(0, 4).anyMatch(i -> !down.contains(i) && !run.node(i).decided())) blocked++;
        if (!down.contains(1)) break;                 // the backup has no later moment at which to crash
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
// ## 5 · Break it: a partition
//
// This time no node crashes. A network **partition** merely cuts Bob's bank off from the others for a while.

// %%
var cut = sale(ThreePC::new).run(ms(350)).isolating("bankB", ms(23), ms(300));
messages(cut)

// %% [markdown]
// Ann has paid, but Bob has received nothing. The `PreCommit` to bankB was lost. The shop considered bankB dead and committed. Then bankB
// considered the others dead, found no precommitted node, and aborted. Each side followed the rules, but silence did not mean a crash.
// Let's start the partition at every millisecond, and isolate each node in turn.

// %% jupyter={"source_hidden": true}
// Helper: tornSales(protocol, starts)
double[] tornSales(Supplier<? extends Site> protocol, double[] starts) {
    return DoubleStream.of(starts).map(at -> IntStream.range(0, 3)
            .mapToObj(node -> sale(protocol).withoutFields().partition(ms((long) at), ms(300), node).run(ms(600)))
            .filter(run -> torn(run.nodes())).count()).toArray();
}

// %%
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
// ### The real cure: replicate the decision
//
// Two-phase commit blocks because the decision is stored on one disk. To store it on several, the nodes that hold it must agree on it,
// which is the problem of **consensus**. A consensus protocol such as Paxos (lesson 42) or Raft (lesson 44) with 2*F* + 1 servers keeps
// working when *F* of them are down, provided that the network is eventually timely. Every choice needs a majority, and any two majorities
// overlap, so the two sides of a partition cannot choose differently. Consensus does not replace the vote, though. It may choose *any*
// proposed value, whereas commit needs a yes from *every* participant.
//
// So real systems combine the two. Spanner (lesson 58) runs two-phase commit, but its coordinator and each participant are a *group* of
// servers, replicated with Paxos. If one server crashes, its group still knows the decision. The appendix describes a leaner combination,
// Paxos Commit.
//
// ## 6 · What the two protocols cost (further)
//
// When nothing fails, two-phase commit takes three message delays, and 3*n* messages for *n* participants. Three-phase commit takes five
// delays and 5*n* messages. Real systems add *n* acknowledgements, so that the coordinator can forget the transaction. A real coordinator
// also skips the first disk write that ours makes: if it has no record of a transaction, it answers "abort" (*presumed abort*). The larger
// cost is often the locks:

// %% jupyter={"source_hidden": true}
// Helper: lockedFor(protocol, outages)
double inDoubtMillis(Run<Site> run) {
    return run.spans("phase").stream().filter(span -> span.node().index() == 1)
            .filter(span -> span.is(Site.Phase.PREPARED) || span.is(Site.Phase.PRECOMMITTED))
            .mapToDouble(span -> span.length().toMillis()).sum();
}
double[] lockedFor(Supplier<? extends Site> protocol, double[] outages) {
    return DoubleStream.of(outages).mapToLong(t -> 18 + (long) t)
            .mapToDouble(back -> inDoubtMillis(sale(protocol).crash(0, ms(18), ms(back)).run(ms(back + 500)))).toArray();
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
// ## 7 · Your turn: two-phase commit that survives crashes (40 min)
//
// `MyCommit` runs on every node. The first node is the coordinator. Like the others, it has its own part of the transaction to commit or
// abort, but it does not vote. Messages may be lost, delayed or duplicated. A node may crash at any moment, even in the middle of one of
// your methods. When it comes back, its fields have their initial values, and its disk still has everything that was synced.
//
// | method | is called |
// |---|---|
// | `begin()` | at the coordinator, when all nodes have done their work and are waiting to commit it |
// | `prepare()` | at a participant that has received `Prepare()` |
// | `vote(from, yes)` | at the coordinator, for each `Vote(yes)` |
// | `decision(commit)` | at any node that receives `Decision(commit)`, from the coordinator or from a participant |
// | `question(from)` | at any node that receives `Question()`: the sender wants to know the outcome |
// | `late()` | when the timeout that you set with `patience(…)` expires |
// | `recover()` | at a node that has crashed and is up again |
//
// | you can call | what it does |
// |---|---|
// | `possible()` | tells you whether this participant's part can be done |
// | `finish(true)`, `finish(false)` | commits this node's part, or aborts it; the result survives a crash |
// | `finished()` | tells you how this node's part ended: `true`, `false`, or `null` if it is still open |
// | `coordinates()`, `coordinator()`, `participants()` | tells you which node has which role; the coordinator is not among the participants |
// | `send(to, message)`, `tell(message)` | sends a message to one node, or to all participants except this node |
// | `patience(ms(50))` | calls `late()` on this node after that time, if it has not finished by then |
// | `disk().write("key", value)`, `disk().sync()`, `disk().read("key", otherwise)` | stores and retrieves what must survive a crash |
//
// Your protocol must meet four requirements:
//
// 1. As long as nothing fails, all nodes commit if every part can be done, and otherwise all abort.
// 2. The transaction is all or nothing, whatever happens, and no node commits before all participants have voted yes.
// 3. When all nodes are up again, the coordinator finishes, and so does every participant that has voted yes.
// 4. If the coordinator never comes back, the participants finish as soon as one of them either knows the outcome or has not yet voted.
//
// A node that can finish must do so within three seconds. Build the protocol in four stages:
//
// 1. **No faults.** Write `begin`, `prepare`, `vote` and `decision`. Messages may already arrive twice.
// 2. **Timeouts.** Messages are lost or late. Set timers with `patience`, and write `late` and `question`.
// 3. **Restarts.** A crash erases fields and timers. Save what a node has promised, and write `recover`.
// 4. **Ask the others.** The coordinator may be gone for good. Extend `late` and `question` so that the participants help each other.
//
// In the check's runs, `n0` is the coordinator. The `client` is outside the protocol: it only makes `possible()` false at a participant.
//
// **Before you write,** try to answer these questions.
//
// - What must be on a participant's disk before it votes yes?
// - The coordinator comes back, and its own part is still unfinished. Can any participant have committed?
// - A participant that has not voted is asked for the outcome. What may it do, and what must it not do afterwards?
// %%
class MyCommit extends Party {
    final Set<NodeId> yes = new TreeSet<>();                                // who has voted yes, as the coordinator knows

    @Override protected void begin() {
        // BEGIN SOLUTION
        tell(new Prepare());
        patience(ms(100));
        // END SOLUTION
    }

    @Override protected void prepare() {
        // BEGIN SOLUTION
        if (finished() == null && !possible()) finish(false);
        if (finished() == null) {
            disk().write("prepared", true);
            disk().sync();
            patience(ms(50));
        }
        send(coordinator(), new Vote(finished() == null));
        // END SOLUTION
    }

    @Override protected void vote(NodeId from, boolean vote) {
        // BEGIN SOLUTION
        if (finished() != null) return;
        if (vote) yes.add(from);
        if (vote && yes.size() < participants().size()) return;
        finish(vote);
        tell(new Decision(vote));
        // END SOLUTION
    }

    @Override protected void decision(boolean commit) {
        // BEGIN SOLUTION
        if (finished() == null) finish(commit);
        // END SOLUTION
    }

    @Override protected void question(NodeId from) {
        // BEGIN SOLUTION
        boolean free = !coordinates() && !disk().read("prepared", false);
        if (finished() == null && free) finish(false);
        if (finished() != null) send(from, new Decision(finished()));
        // END SOLUTION
    }

    @Override protected void late() {
        // BEGIN SOLUTION
        if (coordinates()) {
            finish(false);
            tell(new Decision(false));
        } else {
            send(coordinator(), new Question());
            tell(new Question());
            patience(ms(50));
        }
        // END SOLUTION
    }

    @Override protected void recover() {
        // BEGIN SOLUTION
        if (coordinates() && finished() != null) tell(new Decision(finished()));
        else if (coordinates() || finished() == null && disk().read("prepared", false)) late();
        // END SOLUTION
    }
}

// %%
grade("41-two-phase-commit", MyCommit.class)

// %% [markdown]
// <details><summary>Our answers</summary>
//
// A record that it is prepared. Otherwise, after a crash, it would consider itself free to choose, and might abort what others have
// committed. · No: the coordinator finishes its own part before it announces the decision. So it can safely abort. · The participant may
// abort and reply that the outcome is an abort. Then it must not vote yes if `Prepare()` arrives later.
// </details>
//
// ## The reading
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
// ## Eight questions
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
// from *every* participant, so a single participant that is down and cannot vote forces an abort.
// Consensus needs only a majority, and does not
// wait for the rest. · 8. Not if it is acceptable for others to see the intermediate state. In that case it is enough to undo the calls
// with *compensating transactions*, as a **saga** does. Lesson 54 is about such patterns.
// </details>
//
// ## Words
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
// ## Further
//
// - Let two nodes crash: use `crashes(2).restarts(2)` in `search`. Is it still all or nothing?
// - Write a class `Helpful extends TwoPC` with cooperative termination, and pass it to `everyCrash`. How many runs still block, and why?
// - Let the backup of `ThreePC` commit as soon as it finds a precommitted node. Which two crashes tear the sale?
// - In the chart of section 6, two-phase commit keeps the account locked for slightly longer than the coordinator is down. By how much, and
//   why?
//
// ## Appendix: Paxos Commit, and Gray and Lamport's specification (optional)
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
    var intact = search(TwoPC::new);
    assert intact.isExhaustive() && intact.holds("all or nothing") : intact;
    assert search(TellsFirst::new).hasViolation() && !mayCommit && !mayAbort : "a broken variant passes";
    for (var both : List.of(promise, anyFault, thirdPhase)) assert both.text().contains("holds; without the rule, it fails") : both;
    assert promise.text().contains("bankA has aborted and bankB has committed") : promise;
    for (int rule : List.of(1, 3)) assert ruleSwitch(rule, () -> search(TwoPC::new)).text().contains("Rule off: ✗ “") : rule;
    assert refused.nodes().stream().allMatch(node -> node.phase == Site.Phase.ABORTED) : outcome(refused);
    assert stuck.nodes().stream().allMatch(node -> node.phase == Site.Phase.ABORTED) : outcome(stuck);
    assert inDoubtMillis(stuck) > 380 && inDoubtMillis(stuck) < 400 : inDoubtMillis(stuck);
    assert !torn(fearful.nodes()) : outcome(fearful);
    for (Event sent : fearful.trace().ofKind(Kind.SEND))
        assert torn(fearful.losing(sent.seq()).nodes()) == sent.type().equals("Decision") : sent;
    assert explore(3, TwoPC::new).duplicating().crashes(1).alwaysPossibly("no participant waits",
            s -> IntStream.range(1, 3).noneMatch(i -> s.isUp(i) && s.node(i).phase == Site.Phase.PREPARED)).hasViolation() : "blocking";

    for (int at = 11; at <= 29; at++) {
        var ended = sale(ThreePC::new).crash(0, ms(at)).run(ms(300));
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
    assert torn(sale(ThreePC::new).fault(lag).run(seconds(1)).nodes()) : "a slow network";

    for (int n = 1; n <= 8; n++) assert cluster(n + 1, TwoPC::new).latency(constant(ms(5))).run(ms(200)).sent() == 3 * n
            && cluster(n + 1, ThreePC::new).latency(constant(ms(5))).run(ms(200)).sent() == 5 * n : n;
    assert inDoubtMillis(sale(TwoPC::new).run(ms(99))) == 2 * 5 && inDoubtMillis(sale(ThreePC::new).run(ms(99))) == 4 * 5 : "delays";
    assert lockedFor(TwoPC::new, outages)[4] > 1000 && lockedFor(ThreePC::new, outages)[4] < 150 : "locks";
    assert specification.states() == 288 : specification.states();
}
