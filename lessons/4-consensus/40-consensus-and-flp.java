// %% [markdown] tags=["edition:6"]
// # 40 · Consensus and FLP
//
// **Can servers always agree on one answer, if one of them might crash?**
//
// Three servers sell the last seat on a flight. Server A has heard from Ann first, while B and C have heard from Bob. Either may have the
// seat, as long as all three give the same answer and never take it back. Write 0 for Ann and 1 for Bob, and let the servers talk.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.FlpFigures.*;
import distsys.algo.consensus.*;
import distsys.algo.paxos.Paxos;
import distsys.algo.register.RegisterClient;
import distsys.run.Fault;
import distsys.run.explore.*;
import java.time.Duration;

lesson("40-consensus-and-flp")

// %% jupyter={"source_hidden": true}
// The opening picture: a sketch of the run in section 3
zeroGoesRound()

// %% [markdown]
// Each box shows which value the servers favour, and each arrow is a round of messages. After three rounds, the 0 is back where it began.
// All three are healthy and the network loses nothing, yet the seat stays unsold *forever*. (Why doesn't Bob win two to one? A server
// cannot wait for both of the others, since one might have crashed. So it hears only one of them, and may see a tie.)
//
// That looks like a bug. But in 1985, Fischer, Lynch and Paterson (**FLP**) proved that every protocol that never disagrees and tolerates a
// crash has such an endless run, unless it relies on timing or on chance. You will first build a protocol that nearly always works. Then
// you will play the network that defeats it, and see why no fix exists. That tells us what to ask of the rest of this unit's protocols.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 30–60 min · optional: *A Brief Tour* 20 min, the paper 90 min |
// | **Needs** | [14](../1-the-problem/14-failure-modes.ipynb): timing models, safety and liveness |
// | **Goals** | say what consensus requires; state the FLP theorem and outline its proof; keep a safe protocol undecided forever; name the assumption that each way around it changes |
// | **Assumptions** | *network:* every message arrives, but may take any length of time · *processes:* three, of which one may crash · *timing:* no clocks |

// %% [markdown]
// ## 1 · The problem
//
// Why not let the copies differ for a while, and merge them later, as in the unit on gossip? Because by then Ann and Bob may both hold a
// ticket. Why not let one server choose? Because it may crash, and then the others must agree on who takes over, which is the same problem
// again. [Lesson 26](../2-filesystems/26-replication-and-failover.ipynb) left that choice to a controller, and assumed that it never fails.
//
// Making one final choice together, without relying on any single server, is called **consensus**. Who gets the seat, which server leads
// and which write comes next are all cases of it. We take the smallest case, a single bit: if that is impossible, so are the others.
//
// Like the paper, we call the servers *processes*. Each starts with an **input**, 0 or 1. They exchange messages, and then each must
// **decide** a value, once and for all. We ask for three properties:
//
// | property | meaning | without it, a protocol could |
// |---|---|---|
// | agreement | no two processes decide differently | let each process decide its own input |
// | validity | the decided value is some process's input | always decide 0 |
// | termination | every process that does not crash eventually decides | do nothing |
//
// The first two are about safety (nothing bad happens), and we will manage both. The trouble is termination, which is about liveness
// (something good eventually happens).
//
// ### The model
//
// To prove that something is impossible, we must say exactly what a protocol can count on. FLP allows very few faults, but promises nothing
// about time.
//
// - **The network is reliable.** Every message to a process that keeps running eventually arrives, intact and exactly once.
// - **At most one process crashes.** It stops for good, at any moment and without warning. No process lies.
// - **The system is asynchronous.** There is no bound on how long a message takes or how slowly a process runs, and messages may overtake
//   each other. Processes have no clocks, so they have no timeouts.
// - **Processes are deterministic.** In one *step*, a process receives a message, changes its state and may send messages. What it does
//   depends only on its state and on that message.
//
// Now suppose that A has heard nothing from C. If A waits, it may wait forever. If it goes ahead, C may turn out to be alive. The whole
// difficulty is that **a crashed process cannot be told from a slow one**.
//
// ## 2 · Four attempts
//
// Let's try anyway. A has the input 0, while B and C have 1, and each sends its input to the others.
//
// **First attempt: wait for all inputs, and decide the smallest.** If C crashes before it sends anything, A and B wait forever. So a
// process can afford to wait for only *one* of the other two.
//
// **Second: wait for just one of the other inputs, and decide the smaller of that and your own.** A hears from B and decides 0, while B
// hears from C and decides 1. A acted on a single 0, which is too little evidence. Two equal values would be a majority, and only one value
// can have that.
//
// **Third: decide if the two values are equal; otherwise take the smaller, and try again.** C hears from B, sees 1 and 1, and decides 1.
// But A and B hear from each other, so both take 0, and on their next try they decide 0.

// %% jupyter={"source_hidden": true}
// Drawing: how the third attempt fails
onlyOneKnewTheMajority()

// %% [markdown]
// **Fourth: before you decide, make sure that the others will find out.** C's mistake was to act on something that only it knew. So let's
// add a second exchange, in which each process tells the others what it saw. A process that saw a majority *proposes* that value, and it
// decides only once two of the three have proposed it. Say that B and C both propose 1, and C decides. Whichever of them A hears from, it
// finds out about the 1, and can switch to it. This attempt never disagrees, so let's write it down.
//
// ### A protocol that never disagrees
//
// We call our processes *voters*. They work in **rounds**, and vote twice in each: first with a report, then with a proposal. Each time, a
// voter counts its own vote and the first that it gets from another voter.
//
// 1. **Report.** Send your value, which at first is your input. Wait for another voter's report.
// 2. **Propose.** If the two reports are equal, propose that value. Otherwise propose a dash (–), which means "I saw no majority". Wait for
//    another voter's proposal.
// 3. **Conclude.** If both proposals are the value v, *decide* v and tell the others, who then decide v too. If only one is v, another
//    voter may have decided it, so *adopt* v as your value. If both are dashes, take the smaller of the two reports. Unless you have
//    decided, begin the next round.
//
// Suppose that A is down from the start. B and C both report 1, so both propose 1, so both decide 1. They never needed A.
//
// This is Ben-Or's protocol of 1983, except that he tosses a coin where we take the smaller report. Here it is in Java. A vote that comes
// early is saved for later, and one that comes late is discarded.

// %%
class MyVoter extends VoterBase {                // which sends and collects the votes
    int reported, heard;                         // the two reports of this round

    MyVoter(int... inputs) { super(inputs); }    // of A, B and C; each takes its own

    @Override protected void counted(List<Integer> votes) {      // mine, then theirs
        if (isReport()) propose(votes.get(0), votes.get(1));
        else conclude(votes.get(0), votes.get(1));
    }
    void propose(int mine, int theirs) {         // given two reports
        reported = mine; heard = theirs;
        int proposal = mine;
        if (mine != theirs) proposal = NONE;     // RULE 1: propose only a majority
        vote(proposal);
    }
    void conclude(int mine, int theirs) {        // given two proposals
        int proposed = Math.max(mine, theirs);   // NONE, the dash, is -1
        boolean certain = proposed != NONE;
        if (mine != theirs) certain = false;     // RULE 2: decide only on two
        if (certain) { decide(proposed); return; }
        int next = otherwise(reported, heard);
        if (proposed != NONE) next = proposed;   // RULE 3: adopt what was proposed
        vote(next);                              // the next round's report
    }
    int otherwise(int mine, int theirs) { return Math.min(mine, theirs); }
}

// %% [markdown]
// Why can two voters never disagree? A proposed value was reported by two of the three voters, and each reports only once per round. So 0
// and 1 are never both proposed in one round (`RULE 1`).
//
// Now take the earliest round in which a voter decides, and say that its value is 1. It has seen two proposals of 1 (`RULE 2`), so there is
// at most one dash. Every voter that finishes this round therefore sees a 1, and decides or adopts it (`RULE 3`). From then on only 1 is
// reported, so only 1 can be decided. Validity holds too, because voters only pass on values that they have seen.
//
// ## 3 · A thousand runs decide, one does not
//
// That leaves termination. Let's give every message a random delay, and try a thousand runs.

// %%
var byLuck = countRounds(voters(() -> new MyVoter(0, 1, 1))    // inputs of A, B, C
        .latency(exponential(ms(1), ms(10))), 1_000);
byLuck

// %% [markdown]
// All of them decide, and most need only two or three rounds. But termination is a promise about *every* run, so let's choose the delays
// ourselves. We put the voters in a ring: the links A→B, B→C and C→A take 1 ms, and the opposite ones take 2 ms. Each voter then always
// hears the same neighbour first, and the other's vote comes too late to count.

// %%
var extraDelay = ms(1);                          // on the three slow links
var endless = ring(() -> new MyVoter(0, 1, 1), extraDelay).run(seconds(1));
drawFirstRounds(endless)

// %% [markdown]
// Reports go out at 0, 2 and 4 ms, and proposals in between. Follow the two coloured arrows of the first round. A's report of 0 reaches B,
// which then sees only dashes and takes 0. Meanwhile C's proposal of 1 reaches A, which adopts 1. Here is that round in full:
//
// | voter | reports | hears the report | proposes | hears the proposal | reports next |
// |---|---|---|---|---|---|
// | A | **0** | 1 from C | – | 1 from C | 1 |
// | B | 1 | 0 from A | – | – from A | **0** |
// | C | 1 | 1 from B | 1 | – from B | 1 |
//
// So the voters are where they began, except that the 0 has moved from A to B. It goes on to C, then back to A, and circles forever,
// although no process crashes and no message is lost. Could better rules prevent this? To answer that for *all* protocols, we have to see
// things from the network's side.
//
// ## 4 · You are the network
//
// Since processes are deterministic, once their inputs are fixed, the only freedom left is which message arrives next. Imagine an
// **adversary** that makes this choice, and wants to prevent a decision. Here are two of its first choices: whose report does B hear first,
// and whose does C? (A has the only 0, so it will propose a dash either way.)

// %%
var votes = allConfigurations(() -> new MyVoter(0, 1, 1));
drawFirstChoices(votes)

// %% [markdown]
// Each box stands for the state of every process, together with all messages in flight. Lesson 00 called that a state of the system, and
// FLP calls it a **configuration**. Look at the four that are reached after two deliveries.
//
// - In the box marked 0, B and C have both heard A. All three will see only dashes and take 0, so 0 is bound to win.
// - In the box marked 1, B and C have heard each other. Every voter will see a proposal of 1, so 1 is bound to win.
// - In the middle two, there is a single proposal of 1. The adversary can still choose who sees it, so either value can win.
//
// What matters about a configuration, then, is which values can still be decided from it. That set is its **valence**. If it holds both
// values, as in the middle, the configuration is **bivalent**.
//
// The other two configurations are **univalent**: the one marked 0 is *0-valent*, and the one marked 1 is *1-valent*. No voter has decided
// there yet, but the outcome is settled, and nothing that happens later can change it.
//
// This gives the adversary a plan. Once a process has decided, agreement rules out the other value. So *in a bivalent configuration, no
// process has decided*, and all that the adversary has to do is stay bivalent. Think of it as a game whose positions are the
// configurations. How often will it have a good move?

// %%
var held = "Both values are still possible. In how many such positions "
        + "is there a delivery that keeps both possible?";
predict(held, "", "about half", "nine in ten", "all but a few", "all")

// %% [markdown]
// Now play the adversary yourself. Each message waits below its receiver until you click it. Beside the board, your path grows through the
// configurations, and you lose when it reaches a univalent one. Can you get back to the start in six deliveries? (The game shows no round
// numbers, since the same situation in a later round offers the same choices. It also hides votes that can no longer count.)

// %% jupyter={"source_hidden": true}
// The game
keepBothPossible(votes)

// %% [markdown]
// <details><summary>Six deliveries that lead back to the start</summary>
//
// A hears B's report; B hears A's report; A hears B's proposal; C hears A's proposal; C hears B's report; B hears C's proposal. The six
// votes that are left over come too late to matter, so you can deliver them too and repeat the loop forever.
// </details>
//
// The voters could beat you only by leading you into a position from which *every* delivery settles the outcome. Such a bivalent
// configuration is called **critical**. Let's count them.

// %% jupyter={"source_hidden": true}
// The answer: count the bivalent configurations, and the critical ones among them
reveal(held, countCritical(votes))

// %% [markdown]
// There are none, so you always have a good move. Section 5 shows why.
//
// <!-- end of reveal -->

// %% [markdown]
// ### Your turn: the adversary
//
// Now let a program play the game, and keep three processes, numbered 0, 1 and 2, from ever deciding. It gets their `Protocol` as a graph.
// The vertices are the configurations, numbered from 0, and the edges are *moves*, each of which delivers one message.
//
// | call | gives |
// |---|---|
// | `protocol.configurations().size()` | the number of configurations |
// | `protocol.at(c).decided()` | the value that has been decided in configuration c, or −1 if none has |
// | `protocol.at(c).moves()` | the possible moves, as a list of `Protocol.Move` |
// | `move.to()`, `move.process()` | the configuration that the move leads to; the process that receives the message |
//
// **Stage 1: find the valence.** `valence(c)` returns every value that is decided in c or can still be decided from it, in increasing
// order. Search the graph, and remember which configurations you have visited, since moves may form cycles. The check also uses made-up
// protocols, which may have thousands of configurations, never decide, or go on after a decision and even contradict it.

// %%
class Villain implements Adversary {
    final Protocol protocol;
    final int[] waited = new int[3];            // by process, moves since its last

    Villain(Protocol protocol) { this.protocol = protocol; }

    public List<Integer> valence(int configuration) {
        // BEGIN SOLUTION
        // A TreeSet keeps each value once, in increasing order.
        var values = new TreeSet<Integer>();
        var seen = new boolean[protocol.configurations().size()];
        var open = new ArrayDeque<Integer>();
        open.add(configuration);
        // There are only two values, so the search can stop once it has both.
        while (!open.isEmpty() && values.size() < 2) {
            int c = open.removeLast();
            // Moves can form cycles.
            if (seen[c]) continue;
            seen[c] = true;
            if (protocol.at(c).decided() >= 0) values.add(protocol.at(c).decided());
            // Go on after a decision too: the other value may still be reachable.
            for (Protocol.Move m : protocol.at(c).moves()) open.add(m.to());
        }
        return List.copyOf(values);
        // END SOLUTION
    }

    public int next(int configuration) {
        // BEGIN SOLUTION
        List<Protocol.Move> moves = protocol.at(configuration).moves();
        int best = -1;
        for (int i = 0; i < moves.size(); i++) {
            // Undecided is not enough: with one value left, the outcome is settled.
            if (valence(moves.get(i).to()).size() < 2) continue;
            // Prefer the process that has waited longest. Fixed turns would fail,
            // because a process may have no good move when its turn comes.
            if (best < 0 || waited[moves.get(i).process()] > waited[moves.get(best).process()]) best = i;
        }
        for (int p = 0; p < 3; p++) waited[p]++;
        if (best >= 0) waited[moves.get(best).process()] = 0;
        return best;
        // END SOLUTION
    }
}

// %%
grade("40-adversary", Villain.class)

// %% [markdown]
// ### Stage 2: stay bivalent
//
// `next(c)` returns the index in `moves()` of a move that keeps both values possible, or −1 if there is none. The check makes that move and
// calls `next` again, 50 times in all. You may search the graph afresh for every move.

// %%
grade("40-adversary", Villain.class)

// %% [markdown]
// ## 5 · Why no protocol can escape
//
// An adversary could block any protocol by delivering nothing, but that would be cheating: our model promises that messages arrive. So we
// count only runs in which all processes, except at most one, keep taking steps, and every message to them is eventually delivered. Such a
// run is **admissible**, or *fair*.
//
// > **Theorem (FLP).** In an asynchronous system where one process may crash, no deterministic protocol guarantees agreement and validity,
// > and also reaches a decision in every admissible run.
//
// Here is the idea; [the whole proof](#The-proof) is below. Suppose that some protocol did all this. Then **no process is indispensable**:
// any one of them might crash at any moment, so the others must always be able to decide without it. The adversary uses this to find a
// bivalent start, and then to deliver every message without settling the outcome.
//
// ### Part 1: some start is bivalent
//
// The *start*, or initial configuration, is fixed by the inputs. By validity, the inputs 0, 0, 0 can only lead to 0, and the inputs 1, 1, 1
// only to 1. Let's go from one to the other, changing one input at a time. With our voters, we pass a bivalent start on the way.

// %% jupyter={"source_hidden": true}
// The valence of four initial configurations
starts(valences(inputs -> new MyVoter(inputs)))

// %% [markdown]
// Could another protocol jump straight from 0-valent to 1-valent? Suppose that 0, 0, 1 were 0-valent, and 0, 1, 1 were 1-valent. They
// differ only in B's input, so let B stay silent. From the first start, A and C must decide without it, and they can only decide 0.
//
// Now replay their steps from the second start. A and C cannot tell the difference, so they decide 0 again, although this start was
// supposed to be 1-valent. The same argument rules out a jump anywhere else in the chain. So some start must be bivalent.
//
// ### Part 2: any message can arrive without settling the outcome
//
// The adversary has to deliver every message sooner or later. What if one of them would settle the outcome? There is such a message in
// section 4's tree: once B has heard A, delivering A's report to C would settle on 0. But there is a detour. The adversary lets C hear B
// first, and A's report then comes too late to count.
//
// Is there always a detour? Take a bivalent configuration, and a message *m* on its way to a process *p*. Let's suppose that there is no
// detour, and look for a contradiction. No detour means that whatever the adversary delivers first, the outcome is settled once *m* has
// arrived.
//
// Say that delivering *m* right now settles on 0. The configuration is bivalent, so some other run leads to 1. That run delivers *m* on the
// way, or else we deliver it at the end. Either way, after *m* it is settled on 1. So **an early *m* gives 0, and a late *m* gives 1.**
// Let's follow that run while *m* waits, and ask after each delivery: which value would we get if *m* came now?

// %% jupyter={"source_hidden": true}
// A sketch for the proof: a tree of imagined configurations
tippingPoint()

// %% [markdown]
// The answer starts as 0 and ends as 1, so one particular delivery, *x*, flips it. Call the configuration just before *x* the *tipping
// point*. From there, the order of two messages determines everything: *m* before *x* gives 0, and *x* before *m* gives 1. Can that be? It
// depends on who receives *x*.
//
// **Case 1: another process receives *x*.** Each of the two receivers sees only its own message, so neither can tell which came first.
// Their steps *commute*, as you may have seen in the game: both orders end in the same configuration. But that configuration cannot be
// settled both on 0 and on 1.
//
// **Case 2: *p* receives both.** Then only *p* knows the order, so we can use the trick of part 1. Let *p* fall silent at the tipping
// point. It is not indispensable, so the others decide without it, say 0. That is the path "p falls silent" below.

// %% jupyter={"source_hidden": true}
// A sketch of the second case
othersCannotTell()

// %% [markdown]
// Now rewind, and take the other path: *p* receives *x* and then *m*, which settles on 1, but whatever it sends is delayed. The others
// cannot tell the difference, so they decide 0 again, in a run that is settled on 1. (If they decide 1 on the first path, give *p* just *m*
// on the second, which settles on 0.)
//
// Both cases are impossible, so the detour must exist. None of our voters is indispensable either, which is why we found no critical
// configuration.
//
// ### Part 3: repeat this fairly, forever
//
// The adversary begins at a bivalent start, and serves the processes in turn. Each time, it delivers that process's oldest message, by a
// detour if necessary. No process is neglected and every message eventually arrives, so the run is admissible. Yet it stays bivalent, so no
// process ever decides. The protocol that we supposed cannot exist.
//
// Notice that **no process crashes in this run**. Because a process *might* crash, the others must be prepared to decide without it, and
// the adversary exploits that using delays alone.

// %% [markdown]
// ### Stage 3: be fair
//
// So far, your adversary may win by neglecting a process. Make it fair: it must still keep both values possible, but in any 6 consecutive
// moves, each of the three processes must receive a message. (This stands in for admissibility, which no finite game can test.)
//
// Taking strict turns will not work, because a process does not always have a good move. Among those that do, which is the most urgent? You
// can use the field `waited` to count, for each process, the moves since it last received a message.

// %%
grade("40-adversary", Villain.class)

// %% [markdown]
// ## 6 · What the theorem says, and the ways around it
//
// One crash, on a network that loses nothing, is a very mild fault, and that makes the theorem strong. Allowing more crashes, lost messages
// or lies only gives the adversary more to choose from. More processes do not help either.
//
// Why, then, does consensus work in practice? Because the theorem says only that an endless run *exists*, not that it is likely. To
// *guarantee* termination, though, we must change the model. Here are the two usual ways, both of which need a majority of the processes to
// be up.
//
// ### Toss a coin
//
// The proof needs deterministic processes. So let a voter that sees two dashes toss a coin, as Ben-Or did. Agreement still holds, because
// our argument never used the rule "take the smaller report". So does validity, because no coin is tossed if all inputs are equal. Here are
// such voters, on the ring that kept ours undecided.

// %%
class Tosser extends MyVoter {                   // nextInt(2) is 0 or 1
    Tosser(int... inputs) { super(inputs); }
    @Override int otherwise(int mine, int theirs) { return random().nextInt(2); }
}
var byCoin = countRounds(ring(() -> new Tosser(0, 1, 1), ms(1)), 500);
byCoin

// %% [markdown]
// The adversary chooses the order of deliveries, but not how the coins fall. In every round, luck may leave all voters with the same value,
// and then no order can prevent a decision. Long runs thus become ever rarer, although there is no longest one. This **randomization**
// gives termination with probability 1, but no deadline.
//
// ### Rely on timing
//
// The proof also needs to postpone a message for as long as it likes. Most real systems assume instead that from some unknown time on,
// delays are bounded: the *partial synchrony* of lesson 14. They let one process, the **leader**, propose the value, so that no rival value
// goes round, and they replace it when it stays silent past a timeout. Unlike section 1's lone server, a leader needs a majority to accept
// its value, and its successor must first consult a majority. So a mistaken replacement costs only time. If the timeout is well above the
// bound, they eventually keep a live leader, which has time to finish. Raft (lesson 44) works this way.
//
// It takes both the bound and a protocol that uses it. No message in our ring took over 2 ms, but our voters never wait for a slow one. And
// without the bound, a timeout can expire on a healthy process every time. That is why a good protocol never lets *safety* depend on
// timing: in a bad period it stalls, but it does not disagree.

// %% [markdown]
// ## What to remember
//
// 1. **A safe protocol cannot also guarantee a decision,** if it is deterministic, the system is asynchronous, and one process may crash.
// 2. **Delays are enough.** A protocol that can do without a crashed process can be kept bivalent by a slow one.
// 3. **Real protocols are safe in every run,** and rely on timing or on chance to terminate.
//
// Test yourself:
//
// 1. In a run of a consensus protocol, no process has decided yet. Must the configuration be bivalent, with both decisions still possible?
// 2. No process crashes in the endless run that the FLP proof builds. Why does the proof still need the possibility of a crash?
// 3. A protocol lets one fixed process decide for all, so it waits forever if that process crashes. How does that differ from FLP's
//    endless run of a protocol that tolerates a crash?
// 4. A vendor promises that its cluster never disagrees and always decides within a second. What must it be assuming?
//
// <details><summary>Answers</summary>
//
// 1. No. The outcome can be settled before any process knows it, as when all processes propose 0.
// 2. Because of it, the others must be able to decide without a silent process. The proof uses that to find a start in which both
//    decisions are possible, and to keep both possible.
// 3. That process is indispensable: one crash can leave the others unable to decide. In FLP's run, a decision remains possible at every
//    point: only the order of deliveries prevents it.
// 4. A bound on the delays of messages and processes, and a limit on crashes. Coins alone give no deadline.
// </details>
//
// The problem below is optional practice.

// %% tags=["recorded"]
// Problem: Is the outcome still open?
distsys.problems.Problems.named("flp", 40)

// %% [markdown]
// ## The readings
//
// These are optional. For the problem itself, read the Wikipedia article
// [Consensus (computer science)](https://en.wikipedia.org/wiki/Consensus_(computer_science)). Then take Henry Robinson's
// [*A Brief Tour of FLP Impossibility*](https://www.the-paper-trail.org/post/2008-08-13-a-brief-tour-of-flp-impossibility/) (2008) as a
// guide to the nine-page paper: M. J. Fischer, N. A. Lynch and M. S. Paterson,
// [*Impossibility of Distributed Consensus with One Faulty Process*](http://groups.csail.mit.edu/tds/papers/Lynch/jacm85.pdf), Journal of
// the ACM 32(2), 1985 ([doi:10.1145/3149.214121](https://doi.org/10.1145/3149.214121)). Look for three things in the paper:
//
// 1. In section 2: how little does it ask of a protocol, and why does that make the result stronger?
// 2. In section 3: which lemmas are our parts 1 and 2, and where does each use the crash that might happen?
// 3. In section 4: what becomes possible if processes can fail only before the protocol starts?

// %% [markdown] tags=["written:40-consensus"]
// **Consensus, in your words.** Read the article on consensus. Summarize the basic idea in three or four sentences, and name the
// properties that a protocol for it must satisfy.
//
// <details><summary>Our summary, and five points yours should cover. Write yours first.</summary>
//
// Several processes each propose a value, and although some processes may fail, all the others must choose the same one of these values.
// *Termination*: every correct process decides. *Agreement*: no two processes decide differently. *Validity*: the decided value was
// proposed by some process. The article's *integrity* is a weaker condition, also known as unanimity: if all correct processes propose v,
// they decide v. And each process decides only once. Without validity, always deciding the same constant would do; without agreement, each
// process could decide its own value; without termination, a protocol could simply never decide.
//
// **Score yourself**, one point for each of these:
//
// 1. Several processes propose values and choose one, though some of them may fail.
// 2. Termination: every process that does not fail eventually decides.
// 3. Agreement: no two processes decide differently.
// 4. Validity, or integrity in the article's sense: what is decided is tied to what was proposed.
// 5. Why each is needed: if any one of them is missing, a useless protocol satisfies the rest.
// </details>

// %% [markdown] tags=["written:40-reading"]
// **Read and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what is impossible, exactly?* | *network, processes, faults, time?* | *how is it shown?* | *drop one assumption: what becomes possible?* |
//
// <details><summary>Our four boxes, and five points yours should cover. Fill in yours first.</summary>
//
// **Claim.** No deterministic protocol for consensus is both always safe and guaranteed to terminate if one process may stop. The paper
// does not claim that consensus is unattainable.
//
// **Assumption.** Delays have no bound, and no process has a clock, so a stopped process cannot be distinguished from a slow one. Every
// message arrives, exactly once. At most one process stops, and none lies. Processes are deterministic.
//
// **Evidence.** A proof: there is a bivalent start, and from any bivalent configuration another can be reached in which any given message
// has been delivered. Together these give a fair run that never decides.
//
// **What would break it.** With coin tosses, a protocol can terminate with probability 1. If delays are eventually bounded, it can
// terminate once the bound holds. If no process can fail, it can simply wait for all of them.
//
// **Score yourself**, one point for each of these:
//
// 1. What fails is termination, not agreement: a protocol can always be safe.
// 2. The protocol must be deterministic, and delays unbounded; a stopped process looks like a slow one.
// 3. One fault that *may* happen is enough; in the run that the proof constructs, no process need stop.
// 4. The proof keeps the system bivalent: there is a bivalent start, and from each bivalent configuration another can be reached in which
//    any given message has been delivered.
// 5. Each way out gives up an assumption: determinism (coins), unbounded delays (timing assumptions), or the worst-case network (random
//    delays).
// </details>

// %% [markdown]
// ## The next problem
//
// Every protocol that never disagrees must sometimes keep us waiting. Some wait only while the network misbehaves, or no majority is up.
// Others also wait whenever one particular server is down. Databases have long used a protocol of that second kind, because it is so
// simple. **What does it cost to let one server decide for all?** [Lesson 41](41-commit-protocols.ipynb) finds out.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### The proof
//
// #### The theorem
//
// To make this precise, we treat a protocol as a black box, with any number of processes from two upwards. We need three more terms.
//
// An **event** is one step of one process: it receives a message, changes its state and sends any number of messages, all at one instant. A
// process may also take a step in which it receives nothing. An event that is possible **stays possible** until it happens, because its
// message stays in flight. A **schedule** is a sequence of events, and a *run* is what happens when we apply one.
//
// An adversary could block any protocol by delivering nothing, but that would break the model. A run is **admissible** if all processes,
// except at most one, take infinitely many steps, and every message to them is eventually delivered.
//
// > **Theorem (FLP).** In an asynchronous system where one process may crash, no deterministic protocol guarantees agreement and
// > validity, and also reaches a decision in every admissible run.
//
// Suppose that some protocol did. Then it would have this property, which is the only use that the proof makes of crashes:
//
// > **No process is indispensable.** From any reachable configuration, and for any process p, some finite schedule *without a step of p*
// > leads to a decision.
//
// For p might crash right there. If the others keep running and get their messages, the run is admissible, so they must decide. So some
// decision is always within reach, and a configuration that is not bivalent is univalent. Our voters have this property too, which is why
// we can watch the lemmas at work on them. The plan is to show that the system can start bivalent (Lemma 2), and can stay bivalent while
// any given message is delivered (Lemma 3). Both rest on what a process *cannot see*.
//
// #### Lemma 1: events at different processes commute
//
// *If two schedules are both possible in a configuration, and no process takes a step in both, then applying them in either order gives the
// same configuration.*
//
// An event reads and changes only the state of its own process, and removes only a message addressed to that process. So neither schedule
// changes the states that the other reads, or takes away a message that the other needs. In both orders each process receives the same
// messages in the same sequence and, being deterministic, does the same. In the game, deliver one message to A and one to B: it offers to
// swap them, and you end in the same place.
//
// #### Lemma 2: some initial configuration is bivalent
//
// In the proof, a start has no messages in flight: each process knows its input, and has not yet taken a step. (The game began a moment
// later, with the first reports already sent.)
//
// Suppose that no start is bivalent. By validity, the start in which all inputs are 0 is 0-valent, and the one in which all are 1 is
// 1-valent. Go from the first to the second, changing one input at a time. Somewhere the valence flips, so there are two starts,
// one 0-valent and one 1-valent, that **differ only in the input of one process**, p.
//
// But p is not indispensable. From the 0-valent start, some schedule without p leads to a decision, which must be 0. Apply the same
// schedule to the 1-valent start. The only difference is inside p, which takes no step, so the others do exactly the same and decide 0.
// From a 1-valent start, that is a contradiction. So some start is bivalent. Section 5 shows this chain for our voters.

// %% [markdown]
// #### Lemma 3: any event can be postponed until it settles nothing
//
// *Take a bivalent configuration S and any event e that is possible in it, at process p. Then there is a schedule, ending with e, that
// leads from S to a bivalent configuration.*
//
// An example from the tree: after "B hears A", the event "C hears A" would settle on 0. So the adversary lets C hear B first. Now it can
// deliver A's report, which comes too late to count. The lemma says that some such detour always exists.
//
// To prove it, consider all configurations that can be reached from S while e is held back, including S itself. In each of them e is still
// possible. Suppose that the lemma is false: wherever we apply e, the result is univalent. **Label** each of these configurations 0 or 1,
// according to the value that applying e there would settle.
//
// **Both labels occur.** S is bivalent, so some schedule leads from S to the decision 0. If it contains e, look at the configuration just
// before e. Applying e there settles a value, and 0 is decided in the end, so its label is 0. If the schedule does not contain e, look at
// its last configuration: 0 has been decided, e cannot undo that, and so its label is 0. The same argument gives a configuration with
// label 1.
//
// **So one step flips the label.** Say that S has label 0; the other case is symmetric. Walk from S to a configuration with label 1, still
// holding e back. At some point a single event f takes us from X, with label 0, to Y, with label 1:
//
// ```text
// e is held back:   S ─────> · ─────> X ──f──> Y ─────> ·
//                   │        │        │        │        │
//                   e        e        e        e        e
//                   v        v        v        v        v
// e would settle:   0        0        0        1        1
// ```
//
// From X, *e alone* leads to a 0-valent configuration, but *f and then e* leads to a 1-valent one. Where does f happen? There are two
// cases, and both are impossible.
//
// **Case 1: f is not at p.** By Lemma 1, "f, then e" and "e, then f" end in the same configuration. So a 1-valent configuration follows a
// 0-valent one, which is a contradiction.
//
// ```text
//     X ─────── f ───────> Y
//     │                    │
//     e                    e
//     v                    v
// 0-valent ──── f ────> 1-valent
// ```
//
// **Case 2: f is at p too.** Then the outcome depends on what happens first at p, and only p knows that. So let p fall silent at X. Since p
// is not indispensable, some schedule s without p leads from X to a configuration Z in which a process has decided. But p was only slow,
// and now it wakes up. Since s involves only the others, and e and f involve only p, Lemma 1 lets us swap them:
//
// ```text
// 0-valent <───── e ────── X ─── f, then e ───> 1-valent
//     │                    │                        │
//     s                    s  (no step of p)        s
//     v                    v                        v
// 0-valent <───── e ────── Z ─── f, then e ───> 1-valent
//                     has decided
// ```
//
// - On the left, "s, then e" ends where "e, then s" ends, which is 0-valent. So the decision in Z must be 0.
// - On the right, "s, then f and e" ends where "f and e, then s" ends, which is 1-valent. So the decision in Z must be 1.
//
// It cannot be both. Each case ends in a contradiction, so Lemma 3 holds.
//
// #### The run that never decides
//
// Staying bivalent is not enough: the run must be admissible, so it must not neglect a process or a message. The adversary puts the
// processes in a queue, starts from the bivalent configuration of Lemma 2, and repeats this *stage* forever:
//
// 1. Take the process p at the front of the queue. Let e be the event in which p receives its **oldest** message, or nothing if it has
//    none.
// 2. By Lemma 3, some finite schedule ends with e in a bivalent configuration. Apply it.
// 3. Move p to the back of the queue.
//
// Every process reaches the front again and again, so it takes infinitely many steps. Every message has only finitely many older ones ahead
// of it, so it is eventually delivered. The run is therefore admissible. Yet every stage ends bivalent, so no process ever decides. This
// contradicts our assumption that every admissible run decides, and proves the theorem.
//
// Notice that **no process crashes in this run**. Because a process *might* crash, the others must be prepared to decide without it, and
// the adversary exploits that using delays alone.
//
// The paper proves slightly more. It requires only that *some* process decides. In place of validity, it requires only that 0 and 1 are
// each decided in some run; Lemma 2 then takes its chain between a 0-valent and a 1-valent start. If this weak problem cannot be solved,
// neither can a stricter one, such as agreeing whether to commit a transaction.
//
// **The limits of our experiments.** They cover three voters, which send their first reports at the start and then act only when a message
// arrives. A search can confirm the lemmas for one protocol; only the proof covers them all.

// %% [markdown]
// ### Four ways around the theorem
//
// Each of these changes to the model works as long as a majority of the processes is up:
//
// | change | what becomes possible | why the proof no longer applies |
// |---|---|---|
// | **randomization**: processes toss coins (Ben-Or) | termination with probability 1, though with no deadline | the adversary chooses the order of deliveries, but not the coins |
// | **partial synchrony**: from some unknown time on, delays are bounded | a decision once timeouts are long enough; Raft relies on this | the adversary can no longer postpone a message for as long as it likes |
// | a **failure detector**, which reports suspected crashes and eventually becomes accurate enough | a decision once all trust the same live process | its hints tell processes something that messages alone cannot |
// | **no crashes during the run**: some processes may be dead from the start | a decision in every run | it is now safe to wait for any process that has spoken |
//
// Raft's random timeouts are no substitute for Ben-Or's coins. They make split votes unlikely, but cannot help while the network delays
// every vote past the next election.
//
// In a fully synchronous system, where a known bound always holds, silence proves a crash. Consensus can then survive any number *f* of
// crashes, in *f* + 1 rounds of passing on all known inputs.
//
// Lesson 52 proves a different limit, which needs a network partition; in FLP's model, every message arrives.

// %% [markdown]
// ### Check the voters' rules
//
// The model checker tests section 2's argument for agreement by trying every order of deliveries, here for three rounds.

// %%
Exploration<MyVoter> search(int... inputs) {
    return explore(inputs.length, () -> new MyVoter(inputs)).names("A", "B", "C")
            .ignoring(Ballot::ignores)                       // drop late votes
            .within(s -> every(s, v -> v.round() < 3))
            .always("agreement", s -> distinct(s, v -> v.decided()) <= 1);
}
var safety = search(0, 1, 1);
safety.verdict(view -> described(view))

// %% [markdown]
// *Try it:* delete one `RULE` line of `MyVoter`, and run it and the search again. One deletion seems harmless; is it? Afterwards, restore
// the class.
//
// <details><summary>What goes wrong without each rule</summary>
//
// 1. Nothing with these inputs, but try 0, 0, 1. Both values are proposed in one round, so one voter decides 0 while two adopt 1.
// 2. A voter decides on a single proposal of 1. The other two see only dashes, take 0, and decide 0.
// 3. A voter decides 1, but the others are not bound by it. In later rounds they can both move to 0, and decide it.
// </details>

// %% [markdown]
// ### Your turn: the checkers
//
// When you test a real system, you cannot look inside its processes; all you have is a log. In a `Logbook`, `processes()` returns the
// number of processes, which are numbered from 0, and `lines()` returns the events in the order in which they happened. There are three
// kinds of line: `Logbook.Proposes(process, value)`, with which a process begins; `Logbook.Decides(process, value)`; and
// `Logbook.Stops(process)`, after which that process logs nothing more. Some processes may not have begun when the log ends. A value can be
// any `int`.
//
// Write four properties of consensus as checks of a log: the three of section 1, and *decide once*, without which a process could change
// its mind after others have acted on its decision. Three of them forbid something, so a single line can violate them: return the index
// (counting from 0) of the **first** line that does, or −1 if there is none. Termination requires something to happen, so it is checked
// when the run is over.
//
// - `agreement(log)`: no two processes decide differently, whether or not one of them stops afterwards. This is *uniform* agreement. Only
//   the first decision of a process counts, so the line you return is the first decision of its process.
// - `validity(log)`: every decided value was proposed earlier by some process.
// - `once(log)`: no process decides a second time, not even on the same value.
// - `termination(log)`: every process that has not stopped decides. Return the numbers of the processes that have neither stopped nor
//   decided, in increasing order.

// %%
class MyCheckers implements Checkers {
    public int agreement(Logbook log) {
        // BEGIN SOLUTION
        var first = new TreeMap<Integer, Integer>();            // by process, what it decided first
        for (int i = 0; i < log.lines().size(); i++) {
            if (!(log.lines().get(i) instanceof Logbook.Decides(int process, int value)) || first.containsKey(process)) continue;
            if (!first.isEmpty() && !first.containsValue(value)) return i;
            first.put(process, value);
        }
        return -1;
        // END SOLUTION
    }

    public int validity(Logbook log) {
        // BEGIN SOLUTION
        var proposed = new TreeSet<Integer>();
        for (int i = 0; i < log.lines().size(); i++) {
            Logbook.Line line = log.lines().get(i);
            if (line instanceof Logbook.Proposes p) proposed.add(p.value());
            if (line instanceof Logbook.Decides d && !proposed.contains(d.value())) return i;
        }
        return -1;
        // END SOLUTION
    }

    public int once(Logbook log) {
        // BEGIN SOLUTION
        var decided = new TreeSet<Integer>();
        for (int i = 0; i < log.lines().size(); i++) {
            if (log.lines().get(i) instanceof Logbook.Decides d && !decided.add(d.process())) return i;
        }
        return -1;
        // END SOLUTION
    }

    public List<Integer> termination(Logbook log) {
        // BEGIN SOLUTION
        var owing = new TreeSet<Integer>();
        for (int p = 0; p < log.processes(); p++) owing.add(p);
        for (Logbook.Line line : log.lines()) if (!(line instanceof Logbook.Proposes)) owing.remove(line.process());
        return List.copyOf(owing);
        // END SOLUTION
    }
}

// %%
grade("40-checkers", MyCheckers.class)

// %% [markdown]
// ### Appendix · Try to escape
//
// #### Stubborn voters
//
// The rule "take the smaller report" looks like the culprit. What if a voter keeps its own value instead?

// %%
class Stubborn extends MyVoter {
    Stubborn(int... inputs) { super(inputs); }
    @Override int otherwise(int mine, int theirs) { return mine; }
}
var ofStubborn = valences(inputs -> new Stubborn(inputs));
starts(ofStubborn)

// %% [markdown]
// No start is bivalent: only the majority's input can be decided. Does that refute Lemma 2? Use its proof to find a process that is
// indispensable.
//
// <details><summary>Answer</summary>
//
// The valence flips when B's input changes. With inputs 0, 1, 1 and B silent, A insists on 0 and C on 1, forever. So `Stubborn` does not
// tolerate one crash, and the lemma does not apply to it.
// </details>
//
// #### Timing
//
// The library's `Patient` voter waits up to 10 ms for *both* other votes before it settles for one. Two of three reports are always equal,
// so if all three voters are up, a round in which every vote is on time decides. The timeout affects only how many votes are counted, so it
// cannot break agreement. Here three links take 16 ms until the network recovers.

// %%
String patient(int recovers) {                   // in ms
    var voters = ringUntil(() -> new Patient(ms(10), 0, 1, 1), ms(15), ms(recovers));
    var run = voters.run(ms(recovers + 500));
    var done = Decisions.all(run.trace(), run.nodes().size());
    if (done.isEmpty()) return "Not all voters decide in this run.";
    return "The network recovers at %d ms; all have decided at %.0f ms."
            .formatted(recovers, done.getAsLong() / 1e6);
}
knob("recovery (ms)", List.of(50, 100, 200, 400), time -> patient(time))

// %% [markdown]
// #### Luck
//
// The endless run needs the right order in every round, which is why random delays end it. Click a message and delay it.

// %%
var balanced = ring(() -> new MyVoter(0, 1, 1), ms(1)).run(ms(20));
balanced.touch().between(ms(0), ms(2)).fields("decisions")
        .title("What does one late message change?")
        .check("some voter decides", r -> !Decisions.of(r.trace()).isEmpty())

// %% [markdown]
// <details><summary>Answer</summary>
//
// If A's first vote reaches B 2 ms later, the voters decide 1. If instead B's first vote reaches C 2 ms later, they decide 0.
// </details>

// %% [markdown]
// #### No crashes during the run
//
// This is the paper's second theorem. Some processes may be dead from the start, and the others do not know which, but a majority is alive
// and none dies later. Each live process announces itself and waits until, counting itself, it has heard from a majority. Call those others
// its *parents*. It then broadcasts its input and its list of parents, and waits for the same from all its *ancestors*: its parents, their
// parents, and so on. This wait ends, because each of them has spoken and so is alive for good.
//
// Now each process looks among its ancestors for an *initial clique*: a group whose members are all ancestors of each other, and have no
// parent outside it. Say that A's parent is B, B's is C, and C's is B. Then the clique is B and C, and all three can work that out.
//
// - **Every process finds one.** Keep moving to an ancestor from which no chain of parents leads back. There are only finitely many
//   processes, so you must stop somewhere, and that process and its ancestors are an initial clique.
// - **All find the same one.** A clique contains a member and all its parents, which is a majority. So any two cliques share a member, and
//   each consists of exactly that member's ancestors.
//
// Each process then decides by a fixed rule, such as the smallest input in the clique. So what defeats consensus is not that a process is
// missing, but that it may fail *at any moment*, even after the others have heard from it.

// %% [markdown]
// ### Eight questions
//
// 1. Is a configuration in which no process has decided always bivalent?
// 2. Name a protocol that satisfies agreement, decide-once and termination, and yet is useless. Which property does it violate?
// 3. The order of two events determines which value is decided. Why must both be at the same process?
// 4. No process crashes in the run that the proof constructs. Where does the proof use the fact that one might?
// 5. Why is it not enough to show that every bivalent configuration has *some* step to another bivalent one?
// 6. "Wait for all inputs and decide the smallest" has no bivalent start. Why does that not refute Lemma 2?
// 7. With a coin the protocol terminates with probability 1. Could you name a time by which *every* run has ended?
// 8. A colleague says: "Raft elects leaders with random timeouts, so FLP does not apply." What is right about this, and what is wrong?
//
// <details><summary>Short answers</summary>
//
// 1. No: the outcome can be settled before any process knows it, as with inputs 0, 0, 0.
// 2. "Always decide 0", which violates validity.
// 3. At different processes they would commute, and one configuration would be both 0-valent and 1-valent.
// 4. In Lemma 2 and in case 2 of Lemma 3. Both need a schedule in which the others decide without p.
// 5. Those steps might neglect a process or a message forever, and then the run would not be admissible.
// 6. The lemma assumes that no process is indispensable. In this protocol, every process is.
// 7. No: whatever time you name, some sequence of unlucky coin tosses takes longer.
// 8. Right: FLP's model has neither clocks nor chance, and Raft soon elects a leader if delays are well behaved. Wrong: while they are not,
//    Raft may fail to elect one, although it stays safe.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | configuration | the states of all processes and all messages in flight |
// | valence | the set of values that can still be decided |
// | bivalent, univalent | both values can still be decided; only one can |
// | critical | said of a bivalent configuration from which every step leads to a univalent one |
// | admissible, fair run | a run in which all but at most one process keep taking steps, and every message to them arrives |
// | adversary | an imagined opponent that chooses the order of deliveries |
//
// ### Further
//
// - M. Ben-Or, [*Another Advantage of Free Choice: Completely Asynchronous Agreement Protocols*](https://doi.org/10.1145/800221.806707),
//   PODC 1983, pp. 27–30: the protocol with the coin toss.
// - C. Dwork, N. Lynch, L. Stockmeyer, [*Consensus in the Presence of Partial Synchrony*](https://doi.org/10.1145/42282.42283), JACM
//   35(2), 1988.
// - T. Chandra, S. Toueg, [*Unreliable Failure Detectors for Reliable Distributed Systems*](https://doi.org/10.1145/226643.226647), JACM
//   43(2), 1996: hints about crashes, even if many of them are wrong, are enough to solve consensus as long as a majority is up.
// - Open-ended exercise: find rules `otherwise(mine, theirs)`, a different one for each process (`id()` tells you which it is), with which
//   `MyVoter` has a bivalent start *and* critical configurations. Which process can then block the protocol by staying silent?

// %% tags=["check"]
{   // Sections 2, 3 and 6, and the appendix.
    var waitForAll = explore(3, () -> new WaitForAll(0, 1, 1))
            .eventually("ends", s -> IntStream.range(0, 3).allMatch(i -> !s.isUp(i) || s.node(i).decided() != null));
    assert waitForAll.holds("ends") && waitForAll.crashes(1).hasViolation() : "first attempt";
    assert explore(3, () -> new FirstTwo(0, 1, 1)).always("agrees", s -> distinct(s, p -> p.decided()) <= 1)
            .finding("agrees").steps() == 2 : "second attempt";
    assert explore(3, () -> new Constant(1, 1, 1)).always("valid", s -> every(s, p -> p.decided() == null || p.decided() == 1))
            .hasViolation() : "a constant is not valid";
    class Third extends Ballot {
        Third() { super(0, 1, 1); }
        @Override protected void counted(List<Integer> two) {
            if (two.get(0).equals(two.get(1))) decide(two.get(0));
            else vote(Collections.min(two));
        }
    }
    var third = voters(() -> new Third()).latency(constant(ms(1))).fault(new Fault.Lag(ms(0), null, List.of(2), List.of(0, 1), ms(9)),
            new Fault.Lag(ms(0), null, List.of(0), List.of(2), ms(9))).run(ms(20));
    assert third.nodes().stream().map(v -> v.decided()).toList().equals(List.of(0, 0, 1)) : "third attempt";
    var normal = voters(() -> new MyVoter(0, 1, 1)).latency(constant(ms(2))).fault(new Fault.Join(seconds(1), 0)).run(ms(20));
    assert normal.node(1).decided() == 1 && normal.node(2).decided() == 1 && normal.node(1).round() == 1 : "normal run";
    assert !safety.hasViolation() && !search(0, 0, 1).hasViolation() : "agreement";
    assert byLuck.text().contains("1,000 of 1,000 runs decide") && byCoin.text().contains("500 of 500 runs decide") : byCoin.text();
    assert byLuck.text().contains("521 (2), 253 (3)") : byLuck.text();
    assert Decisions.of(endless.trace()).isEmpty() && endless.nodes().stream().allMatch(v -> v.round() == 500) : "endless";
    var cast = new TreeMap<Integer, int[]>();
    for (var send : endless.trace().ofKind(Kind.SEND)) {
        String[] vote = send.payload().replaceAll("[^0-9,-]", "").split(",");
        cast.computeIfAbsent(Integer.parseInt(vote[0]), s -> new int[3])[send.node().index()] = Integer.parseInt(vote[1]);
    }
    assert Arrays.equals(cast.get(1), new int[] {-1, -1, 1}) : Arrays.toString(cast.get(1));
    assert IntStream.range(0, 500).allMatch(r -> cast.get(2 * r)[r % 3] == 0 && Arrays.stream(cast.get(2 * r)).sum() == 2)
            : "the 0 circles";
    assert ofStubborn.equals(List.of(Set.of(0), Set.of(0), Set.of(1), Set.of(1))) : ofStubborn;
    assert Decisions.of(voters(() -> new Stubborn(0, 1, 1)).fault(new Fault.Join(seconds(2), 1)).run(seconds(1)).trace()).isEmpty() : "B";
    for (int recovery : List.of(50, 100, 200, 400)) {
        var recovered = ringUntil(() -> new Patient(ms(10), 0, 1, 1), ms(15), ms(recovery)).run(seconds(1));
        double lag = Decisions.all(recovered.trace(), 3).getAsLong() / 1e6 - recovery;
        assert lag >= 0 && lag <= 5 : lag;
    }
    assert Decisions.of(balanced.trace()).isEmpty() : "balanced";
    assert balanced.delaying(1, ms(2)).node(0).decided() == 1 && balanced.delaying(5, ms(2)).node(0).decided() == 0 : "one late vote";
}

// %% tags=["check"]
{   // Sections 4 and 5: the limit on rounds cuts off nothing; the tree; the loop of six; the lemmas.
    var all = votes.all();
    assert votes.rounds().states().stream().allMatch(s -> Ballot.lead(s.nodes()) <= 2) : "lead";
    assert all.ends().stream().allMatch(c -> decision(all.state(c)) != null) : "ends";
    int bivalent = votes.valence().bivalent(), critical = votes.valence().critical().size();
    assert all.size() == 8_027 && bivalent == 1_422 && critical == 0 : all.size() + ", " + bivalent + ", " + critical;
    assert countCritical(votes).equals("all") : "the answer to the prediction";
    assert votes.valence().univalent(0) == 5_349 && votes.valence().univalent(1) == 1_256 : votes.valence().counts();
    assert explore(3, () -> new FirstTwo(0, 1, 1)).space().valence(s -> decision(s)).critical().size() == 2 : "critical ones are found";
    var leaves = Stream.of("B hears A", "B hears C").map(firstReports(all, 0)::get)
            .flatMap(c -> Stream.of("C hears A", "C hears B").map(firstReports(all, c)::get)).map(votes.valence()::of).toList();
    assert leaves.equals(List.of(Set.of(0), Set.of(0, 1), Set.of(0, 1), Set.of(1))) : leaves;
    int reached = 0;
    for (String move : List.of("A hears report 1 from B", "B hears report 0 from A", "A hears proposal – from B",
            "C hears proposal – from A", "C hears report 1 from B", "B hears proposal 1 from C")) {
        var here = all.state(reached);
        reached = all.steps(reached).stream().filter(e -> step(here, e).equals(move)).findFirst().get().to();
        assert votes.valence().isBivalent(reached) : move;
    }
    assert reached == 0 : reached;
    var ofVoter = valences(inputs -> new MyVoter(inputs));
    assert ofVoter.equals(List.of(Set.of(0), Set.of(0), Set.of(0, 1), Set.of(1))) : ofVoter;
    assert Arrays.stream(chain()).allMatch(in -> explore(3, () -> new WaitForAll(in)).space().valence(s -> decision(s)).bivalent() == 0)
            : "waiting for all has no bivalent start";

    BiPredicate<StateSpace<? extends Consensus<?>>, Integer> canDoWithout = (space, silent) -> {
        var can = new BitSet();
        for (int c = 0; c < space.size(); c++) can.set(c, decision(space.state(c)) != null);
        for (int before = -1; before < can.cardinality(); ) {
            before = can.cardinality();
            for (int c = can.previousClearBit(space.size() - 1); c >= 0; c = can.previousClearBit(c - 1)) {
                for (var e : space.steps(c)) if (e.label().node().index() != silent && can.get(e.to())) can.set(c);
            }
        }
        return can.cardinality() == space.size();
    };
    var waiting = explore(3, () -> new WaitForAll(0, 1, 1)).space();
    for (int p = 0; p < 3; p++) assert canDoWithout.test(all, p) && !canDoWithout.test(waiting, p) : "indispensable: " + p;

    var unmerged = votes.rounds();                   // Lemma 1, in the first 500 configurations
    BiFunction<Integer, Label, Integer> after =
            (c, event) -> unmerged.steps(c).stream().filter(e -> e.label().equals(event)).findFirst().map(e -> e.to()).orElse(-1);
    for (int c = 0; c < 500; c++) for (var e : unmerged.steps(c)) for (var f : unmerged.steps(c)) {
        if (e.label().node().equals(f.label().node()) || unmerged.steps(e.to()).isEmpty() || unmerged.steps(f.to()).isEmpty()) continue;
        int corner = after.apply(e.to(), f.label());
        assert corner >= 0 && corner == after.apply(f.to(), e.label()) : c;
    }
}

// %% tags=["check"] without="RULE 1"
assert !search(0, 1, 1).hasViolation() && search(0, 0, 1).hasViolation();

// %% tags=["check"] without="RULE 2"
assert search(0, 1, 1).hasViolation();

// %% tags=["check"] without="RULE 3"
assert search(0, 1, 1).hasViolation();
