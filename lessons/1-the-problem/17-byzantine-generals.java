// %% [markdown] tags=["edition:5"]
// # 17 · Byzantine generals
//
// **How can nodes agree when some of them lie?**
//
// So far, our nodes have trusted each other. So do these generals: a commander sends an order to his three lieutenants,
// and each does as he is told. But the commander is a traitor.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.ByzantineFigures.*;
import static distsys.figures.GeneralsBoard.*;
import static distsys.figures.GeneralsBoard.Order.*;
import distsys.algo.byzantine.*;
import distsys.figures.GeneralsBoard;
import distsys.see.Grid;
import distsys.see.StateTimeline;

lesson("17-byzantine-generals")

// %% tags=["recorded"]
// Recorded: lieutenants who do as they are told
draw(cluster(4, () -> (Scripted) new Scripted(RETREAT, Map.of("commander to L1", ATTACK)) {
    @Override void accept(Order order) { values.putIfAbsent(commander(), order); }
    @Override void decide() { decision = values.get(commander()); }
}).names("commander", "L1", "L2", "L3").latency(constant(ms(5))).run()).title("One lie, and L1 attacks alone")
        .subtitle("violet: the traitor and his lie")

// %% [markdown]
// Each lane is a general. No node crashed and no message was lost, yet the army is split. The same can happen
// in an aircraft, when a faulty sensor gives each flight computer a different reading. You will play the traitor, and find out how
// many nodes it takes to stop you.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 30–60 min · the paper 75 min |
// | **Needs** | [14](14-failure-modes.ipynb): Byzantine faults |
// | **Goals** | calculate how many nodes you need when some of them lie; make the honest nodes agree despite the lies; explain what signatures change |
// | **Assumptions** | *network:* loses nothing, and the receiver of a message knows who sent it · *processes:* some can tell arbitrary lies (Byzantine faults) · *timing:* synchronous rounds |

// %% [markdown]
// ## 1 · One of us is lying
//
// Lamport, Shostak and Pease tell the problem as a story. Several generals besiege a city and can communicate only by messenger. One, the
// **commander**, sends an order, *attack* or *retreat*, to the others, his **lieutenants**. Some generals may be **traitors**, and the
// commander may be one of them. The rest are **loyal**: they follow the algorithm, but do not know who else does.
//
// A traitor is a node with the worst of lesson 14's failure modes, a **Byzantine failure**. He can do anything: stay silent, lie, or
// conspire with other traitors. In particular, he can **equivocate**, which means telling different generals different things. We want two
// conditions to hold, which together are called **interactive consistency** (IC):
//
// - **IC1, agreement.** All loyal lieutenants decide on the same order.
// - **IC2, validity.** If the commander is loyal, they decide on the order that he sent.
//
// Either is easy alone: "always retreat" gives agreement, and "do as you are told" gives validity. Nothing is demanded of traitors, nor do
// we have to unmask them.

// %%
var oneTraitor = "One general may be a traitor. How many generals must there be, "
        + "including the commander, to guarantee agreement and validity?";
predict(oneTraitor, "", "3", "4", "5", "no number is enough")

// %% [markdown]
// ### Relay, then vote
//
// The lieutenants cannot trust the commander, so they compare notes. Their messages are **oral**: you know who is speaking, but you cannot
// check what he claims to have heard. The algorithm is called **OM(1)**, for oral messages and one traitor:
//
// 1. In round 1 the commander sends his order to every lieutenant.
// 2. In round 2 each lieutenant **relays** the order that he received to every other lieutenant.
// 3. Each lieutenant now holds one value per lieutenant: the order that he received himself, and the others' relays. He decides on their
//    **majority**, the value that more than half of them have. A tie means *retreat*.
//
// Here is a loyal general. An `Order` is `ATTACK` or `RETREAT`, and travels in a `Command` or a `Relay`. `peers()` lists the other
// generals, and `size()` counts them all, so there are `size() - 1` lieutenants.

// %%
class General extends Node<Object> {
    final Map<NodeId, Order> values = new TreeMap<>();         // by sender
    Order decision;

    NodeId commander() { return members().getFirst(); }

    @Override protected void start() {
        if (id().equals(commander())) broadcast(new Command(ATTACK));
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Command(Order order)) accept(order);
        if (msg instanceof Relay(Order order)) values.putIfAbsent(from, order);
        if (values.size() == size() - 1) decide();
    }
    void accept(Order order) {
        if (values.containsKey(commander())) return;
        values.put(commander(), order);
        for (NodeId to : peers()) {
            if (to.equals(commander())) continue;
            relay(to, order);                          // RULE 1: relay the order
        }
    }
    void relay(NodeId to, Order order) { send(to, new Relay(order)); }
    void decide() {
        int attacks = Collections.frequency(values.values(), ATTACK);
        Order majority = 2 * attacks > size() - 1 ? ATTACK : RETREAT;
        decision = values.get(commander());            // without rule 2: just obey
        decision = majority;                           // RULE 2: the majority decides
    }
}

// %% jupyter={"source_hidden": true}
// The boards below show what each general has heard and decided
var boards = new GeneralsBoard<General>(g -> g.values, g -> g.decision);

// %% [markdown]
// ## 2 · Three generals
//
// Two loyal generals against one traitor should be enough. On the first evening, the traitor is the lieutenant L2, and you play him. Choose
// what to tell L1, deliver the messages, and watch L1's card.

// %% jupyter={"source_hidden": true}
// Level: Three generals, and you are L2
boards.misquote(General::new)

// %% [markdown]
// If you report *retreat*, L1 sees a tie and disobeys a loyal commander, which violates validity. The repair seems obvious: in a tie,
// believe the commander. With only two values, that means that a lieutenant always follows his own order.

// %%
class Trusting extends General {
    @Override void decide() { decision = values.get(commander()); }
}

// %% [markdown]
// So on the second evening, play the commander. When you have won, compare L1's card with his card on the board above.

// %% jupyter={"source_hidden": true}
// Level: Three generals, and you are the commander
boards.equivocate(Trusting::new)

// %% [markdown]
// L1 receives exactly the same messages on both evenings: they are **indistinguishable** to him, so whatever his rule is, he must decide
// the same on both. Add a third evening, on which a loyal commander orders a retreat and L1 lies about it. L2 cannot tell that one from the
// second.
//
// | evening | traitor | L1 hears (order, relay) | L2 hears (order, relay) | consequence |
// |---|---|---|---|---|
// | 1 | L2 | **attack, retreat** | | L1 must attack, by IC2 |
// | 3 | L1 | | **retreat, attack** | L2 must retreat, by IC2 |
// | 2 | commander | **attack, retreat** | **retreat, attack** | L1 attacks as on evening 1, L2 retreats as on evening 3 |
//
// On evening 2 both lieutenants are loyal and they disagree, which violates IC1.
//
// More messages would not help. Whatever the algorithm, the traitorous commander of evening 2 can treat L1 exactly as on evening 1, and L2
// exactly as on evening 3. And on those evenings, the traitorous lieutenant can send exactly what he sends on evening 2, when he is loyal.
// So neither lieutenant ever sees a difference.
//
// **With three generals and one traitor there is no solution**, as long as a lieutenant cannot prove what he was told.

// %% [markdown]
// ## 3 · Four generals
//
// With three generals, L1 had one word against another. A fourth general breaks the tie. Go back to the majority vote of `General`, and try
// your trick again. L1 and L2 already hold different orders, so choose one for L3, deliver everything, and compare the three cards.

// %% jupyter={"source_hidden": true}
// Level: Four generals, and you are the commander
boards.outvoted(General::new)

// %% [markdown]
// **If the commander is the traitor,** all lieutenants are loyal and relay truthfully. So each ends up with *the same three values*, and
// computes the same majority. Tell L3 to retreat, and L1 retreats too, although you told him to attack. That gives agreement, and
// validity demands nothing when the commander is a traitor.
//
// **If a lieutenant is the traitor,** two of a loyal lieutenant's three values come from loyal generals, and they outvote any lie. That
// gives validity, and with it agreement. Here L3 tries what worked for you on the first evening:

// %% tags=["recorded"]
// Recorded: a lieutenant lies, and is outvoted
draw(siege(4, ATTACK, Map.of("L3 to L1", RETREAT, "L3 to L2", RETREAT)))

// %% [markdown]
// The lieutenants need not know which of the two cases they are in. To settle your guess, let's try every lie and every order of delivery,
// with either kind of traitor.

// %%
reveal(oneTraitor, "" + boards.smallestSafeArmy(General::new))

// %% [markdown]
// ### What we have assumed
//
// The network is honest: every message is delivered unchanged (the paper's assumption **A1**), and its receiver knows who sent it (**A2**).
// Otherwise, one traitor could pose as all the other generals.
//
// And a missing message can be detected (**A3**). On the board, a message that never arrives leaves a lieutenant waiting forever. So the
// full algorithm works in **synchronous rounds**: each round has a deadline by which all its messages have arrived. A missing message
// counts as *retreat*, which makes silence just one more lie.

// %% tags=["check"]
{
    var first = boards.misquote(General::new).replay("L2 Tell(L1,RETREAT); commander>L1 Command(ATTACK); L2>L1 Relay(RETREAT)");
    var second = boards.equivocate(Trusting::new).replay("commander Tell(L2,RETREAT); commander>L1 Command(ATTACK); "
            + "commander>L2 Command(RETREAT); L2>L1 Relay(RETREAT); L1>L2 Relay(ATTACK)");
    General misled = (General) first.node(1), l1 = (General) second.node(1), l2 = (General) second.node(2);
    assert misled.values.equals(l1.values) && words(l1.values.values()).equals("attack, retreat") : "indistinguishable";
    assert words(l2.values.values()).equals("retreat, attack") : l2.values;
    assert misled.decision == RETREAT && l1.decision == ATTACK && l2.decision == RETREAT;
    assert boards.army(3, 2, Trusting::new).solution().isEmpty() : "the repair does stop L2";
    assert boards.outvoted(General::new).solution().isEmpty() && !boards.outvoted(Trusting::new).solution().isEmpty();
    assert boards.smallestSafeArmy(General::new) == 4;
    var twoRetreats = siege(4, ATTACK, Map.of("commander to L2", RETREAT, "commander to L3", RETREAT));
    assert decisions(twoRetreats).equals(List.of(RETREAT, RETREAT, RETREAT)) : decisions(twoRetreats);
    assert decisions(siege(4, ATTACK, Map.of("L3 to L1", RETREAT, "L3 to L2", RETREAT))).equals(List.of(ATTACK, ATTACK));
}

// %% [markdown]
// ### Your turn: what the others say that he said
//
// `MyLieutenant` is a loyal lieutenant, which you will build in three stages. `heard` is called for each message, or *letter*, and
// `attacks` once all have arrived. No letter is ever missing: if a traitor writes nothing, *retreat* arrives in its place.
//
// **Stage 1: one traitor.** Write OM(1). In `heard`, store each letter in `told`, and relay the commander's letter to every other
// lieutenant. In `attacks`, return the majority of what you were told; a tie means *retreat*. Leave `worth` for later.
//
// | method | meaning |
// |---|---|
// | `letter.path()` | the generals whose hands the letter has passed through: `[0]` is the commander's own letter, `[0, 2]` is what general 2 says the commander told him |
// | `letter.attack()` | whether the letter says *attack* |
// | `post.send(to, letter.by(post.me()))` | passes the letter on; it arrives in the next round |
// | `post.me()`, `post.generals()`, `post.traitors()` | this general's number; the number of generals, including the commander (general 0); the maximum number of traitors |

// %%
class MyLieutenant implements Lieutenant {
    final Post post;

    MyLieutenant(Post post) { this.post = post; }

    final Map<List<Integer>, Boolean> told = new HashMap<>();

    @Override public void heard(Letter letter) {
        // BEGIN SOLUTION
        told.put(letter.path(), letter.attack());
        if (letter.path().size() > post.traitors()) return;
        for (int general = 1; general < post.generals(); general++) {
            if (general != post.me() && !letter.path().contains(general)) post.send(general, letter.by(post.me()));
        }
        // END SOLUTION
    }

    @Override public boolean attacks() {
        // BEGIN SOLUTION
        return worth(new Letter(List.of(0), false));
        // END SOLUTION
    }

    /** What this letter really said, as far as the majority knows. */
    boolean worth(Letter of) {
        // BEGIN SOLUTION
        boolean direct = told.get(of.path());
        if (of.path().size() > post.traitors()) return direct;
        int more = direct ? 1 : -1;
        for (int general = 1; general < post.generals(); general++) {
            if (general != post.me() && !of.path().contains(general)) more += worth(of.by(general)) ? 1 : -1;
        }
        return more > 0;
        // END SOLUTION
    }
}

// %%
grade("17-oral", MyLieutenant.class)

// %% [markdown]
// ## 4 · More traitors
//
// One traitor takes four generals. Before you read on, guess what two take.

// %%
var question = "Two of the generals may be traitors. How many generals must there be?";
predict(question, "", "5", "6", "7", "no number is enough")

// %% [markdown]
// The paper generalizes OM(1) to OM(m), for m traitors. Before we see how, let's test the library's version on armies of several sizes.
// There are too many lies to try them all, so we sample: traitors who always say the opposite, who split the army, or who toss a coin.
//
// <!-- reveal -->

// %% jupyter={"source_hidden": true}
// Table: failed runs by the numbers of traitors and generals
frontier()

// %% jupyter={"source_hidden": true}
// The answer to the prediction: the smallest army for which the sample has no failure
reveal(question, smallestArmy(2) < 0 ? "no number is enough" : "" + smallestArmy(2))

// %% [markdown]
// The failures stop at 4, 7 and 10 generals, which is **3m + 1**: more than two thirds must be loyal.
//
// <!-- end of reveal -->
//
// ### Why one round of relays is not enough
//
// Let the commander and L6 be traitors among seven generals who run OM(1). Both say *attack* to L1, L2 and L3, and *retreat* to L4 and L5.
// The five loyal lieutenants' values are three *attack* and two *retreat*, so L6's relay tips the scales. L1 counts 4 to 2 and attacks; L5
// counts 3 to 3 and retreats.
//
// The lieutenants no longer hold the same values, because L6 equivocates. They must first agree on *what L6 said*. But that is our original
// problem, with L6 as the commander and one general fewer! So we replace each relay by a run of the algorithm itself. **OM(m)** is for at
// most m traitors among n generals, the commander included.
//
// > **OM(0).** The commander sends his value to every lieutenant. Each lieutenant decides on the value that he receives.
// >
// > **OM(m), for m > 0.**
// >
// > 1. The commander sends his value to every lieutenant.
// > 2. Each lieutenant passes on the value that he received by acting as the commander of **OM(m − 1)**. His lieutenants in that call are
// >    the other n − 2 lieutenants; the old commander takes no part.
// > 3. Each lieutenant decides on the majority of n − 1 values: the one that he received in step 1 and, for every other lieutenant, the
// >    one that he *decided on* in that lieutenant's OM(m − 1).
// >
// > A missing value, or a vote without a majority, counts as *retreat*.
//
// A plain relay is OM(0), so for m = 1 this is the algorithm that you have seen. All calls at the same depth run in the same round, which
// makes m + 1 rounds. To keep the calls apart, each message carries its **path**, the generals through whom the value has passed. The
// commander is general 0, so `[0, 6, 1]` means "L1 says that L6 says that the commander said".
//
// ### One lieutenant's tree
//
// A lieutenant files his messages in a tree by their paths. Under the commander's message, the root, he has one branch for each other
// lieutenant. Here is the branch in which L5 works out what L6 said, in OM(2) with the same two traitors. It writes the path `[0, 6, 1]` as
// 0-6-1.

// %%
List<Integer> traitors = List.of(0, 6);                // 0 is the commander
Council.Traitor twoFaced = (truth, to) -> to <= 3;     // true: he says "attack"
branch(5, 6, traitors, twoFaced)                       // whose tree, and which branch?

// %% [markdown]
// Votes go from the leaves to the root: each message is replaced by the majority of itself and its children's results. L6 told L5
// *retreat*, but three others report that he said *attack*, so this branch counts as *attack*, by 3 to 2.
//
// That is what the extra round has bought. Every loyal lieutenant votes here on the same five values, namely what L6 told L1 to L5, so all
// conclude that L6 said *attack*. As on your last board, the liar can choose the result, but cannot split it. At the root, all of them then
// count 4 to 2, and attack. *Try it:* draw L1's branch for L6.

// %% [markdown]
// ### Stage 2: more rounds
//
// Now `post.traitors()` may be any m. Change `heard` to relay every letter whose path lists at most m generals. It goes once to each other
// lieutenant who is not yet on that path. Send nothing else. This stage checks only the letters, not your decision.

// %%
grade("17-oral", MyLieutenant.class)

// %% [markdown]
// ### Stage 3: vote recursively
//
// Write `worth(of)`, the result of the vote at one place in your tree. The letter `of` only names the path: what you heard on that path
// is in `told`, so ignore `of.attack()`.
//
// 1. If the path lists m + 1 generals, return what you heard.
// 2. Otherwise, take a vote. What you heard counts once, and so does `worth(of.by(g))` for each lieutenant `g` who is neither you nor
//    on the path. A tie means *retreat*.
//
// Then let `attacks` return the result at the root, `worth(new Letter(List.of(0), false))`.
//
// <details><summary>With two traitors, which letters tell you what general 2 said?</summary>
//
// His own letter to you, `[0, 2]`, and the others' reports of what he told them: `[0, 2, 3]`, `[0, 2, 4]` and so on.
// </details>

// %%
grade("17-oral", MyLieutenant.class)

// %% [markdown]
// ## 5 · What agreement costs, and what it is for
//
// **Nodes.** Why are 3m + 1 generals enough? If the commander is loyal, the loyal lieutenants repeat his order and outvote the traitors. If
// he is a traitor, the calls below him have one traitor fewer to cope with, so the traitors run out before the levels do. And no algorithm
// can manage with 3m: three generals could each play a third of that army, and so do what section 2 showed to be impossible. Both proofs
// are under [Going further](#Going-further).
//
// **Messages.** The commander sends n − 1 messages. Each is relayed to n − 2 lieutenants, each of those to n − 3, and so on. That makes 9
// messages for one traitor, 156 for two, and 3,609 for three. Later algorithms need far fewer, but without randomness, none can do with
// fewer than m + 1 rounds in the worst case.
//
// **Why pay this?** Redundant computers can outvote a faulty one only if the good ones compute the same output, and for that they need the
// same input. A faulty sensor can give each a different reading. Even a shared wire does not prevent that: one computer may read a marginal
// voltage as 0 and another as 1. So the sensor is the commander, and the computers are the lieutenants.
//
// **Signatures change the bound.** Three generals fail because L2 can misquote the commander. If orders carry signatures that cannot be
// forged, he can no longer do so, and two different signed orders prove that the commander is a traitor. The algorithm **SM(m)**, for
// signed messages, tolerates m traitors among any number of generals, still in m + 1 rounds. You can build it under [Going
// further](#Going-further).
//
// **Who uses this today?** Mainly safety-critical control systems, and blockchains, whose nodes have owners who do not trust each other.
// Modern protocols are much cheaper than OM(m). Most still need 3m + 1 nodes despite using signatures, because they do not
// rely on synchronous rounds. On your own servers it is usually enough to survive crashes, and to detect damaged data with a
// *checksum*, a number computed from its bytes.

// %% tags=["check"]
{
    assert decisions(twoTraitors).equals(List.of(ATTACK, ATTACK, ATTACK, RETREAT, RETREAT)) : decisions(twoTraitors);
    assert Collections.frequency(twoTraitors.node(1).values.values(), ATTACK) == 4 : twoTraitors.node(1).values;
    assert Collections.frequency(twoTraitors.node(5).values.values(), ATTACK) == 3 : twoTraitors.node(5).values;
    for (int me = 1; me <= 5; me++) {
        assert branch(me, 6, traitors, twoFaced).text().contains("what L6 said: attack, 3 to 2") : me;
        assert tree(me, traitors, twoFaced).toString().contains("decides: attack, 4 to 2") : me;
    }
    String ofL5 = tree(5, traitors, twoFaced).toString();
    assert ofL5.contains("L6 say? | attack | attack | attack | retreat | retreat ! | attack, 3 to 2") : ofL5;
    assert ofL5.lines().filter(row -> row.contains("attack, 4 to 1")).count() == 3 && ofL5.contains("retreat, 5 to 0") : ofL5;
    for (String table : List.of(ofL5, tree(1, traitors, twoFaced).toString())) {
        assert table.contains("decides: attack, 4 to 2") && table.contains("attack, 3 to 2") : table;
    }
    var agreed = Council.hold(7, 2, traitors, true, OralMessages::new, twoFaced).attacks();
    assert agreed.size() == 5 && !agreed.containsValue(false) : agreed;
    for (int m = 1; m <= 3; m++) assert smallestArmy(m) == 3 * m + 1 : m + " traitors: " + smallestArmy(m);
    for (int n = 4; n <= 10; n++) assert failures(n, 1) == 0 && (n < 7 || failures(n, 2) == 0) : n + " generals";
    IntBinaryOperator sent = (n, m) -> Council.hold(n, m, List.of(), true, OralMessages::new, twoFaced).letters();
    var totals = List.of(sent.applyAsInt(4, 0), sent.applyAsInt(4, 1), sent.applyAsInt(7, 1), sent.applyAsInt(7, 2),
            sent.applyAsInt(10, 2), sent.applyAsInt(10, 3));
    assert totals.equals(List.of(3, 9, 36, 156, 585, 3_609)) : totals;
}

// %% [markdown]
// ## What to remember
//
// 1. **A liar can tell each node something different.** So the nodes relay what they heard, and vote.
// 2. **With oral messages, m traitors take 3m + 1 generals and m + 1 rounds.** With fewer generals, a loyal one cannot tell apart two runs
//    that demand different decisions.
// 3. **The bound depends on the model.** With signatures and synchronous rounds, any number of generals will do.
//
// Test yourself:
//
// 1. Four generals, one of them a traitor, run the oral-message algorithm OM(1): the lieutenants pass on the commander's order and take the
//    majority. Afterwards, does a loyal lieutenant know who the traitor is?
// 2. Six generals tolerate how many traitors, without signatures?
//
// <details><summary>Answers</summary>
//
// 1. Not always. If only one lieutenant's value differs, either that lieutenant lied or the commander lied to that lieutenant. The decision
//    is right in both cases.
// 2. One, just as four do. Two traitors take seven.
// </details>

// %% [markdown]
// ## The reading
//
// Leslie Lamport, Robert Shostak and Marshall Pease,
// [*The Byzantine Generals Problem*](http://www.cs.cornell.edu/courses/cs614/2004sp/papers/LSP82.pdf), 1982, 20 pages. This is optional.
// Look for three things:
//
// 1. In section 2: why is it no easier to agree only approximately, say on the time of an attack?
// 2. In section 4: what must a signature guarantee, and where does the algorithm rely on it?
// 3. In section 6: what does it take for real computers to meet the assumptions A1 to A3?

// %% [markdown] tags=["written:17-reading"]
// **Read the paper and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and three points yours should cover. Fill in yours first.</summary>
//
// **Claim.** With unsigned messages loyal generals can agree if and only if more than two thirds of all generals are loyal; with signatures
// they can tolerate any number of traitors. **Assumption.** Every message arrives, its receiver knows who sent it, and the absence of a
// message is noticed. **Evidence.** An impossibility proof, and an algorithm with a correctness proof for each kind of message.
// **What would break it.** A network that loses messages or delays them without limit, or a signature that can be forged.
//
// **Score yourself**, one point for each of these:
//
// 1. With oral messages, tolerating m traitors takes more than 3m generals.
// 2. Signatures remove this bound.
// 3. The algorithms run in rounds, and assume that a missing message can be detected.
// </details>

// %% [markdown]
// ## The next problem
//
// From here on, our nodes do not lie. But honest nodes can also bring a system down: a server slows, its clients retry, and their retries
// slow it further. [Lesson 19b](19b-overload.ipynb) asks why such an outage goes on after its cause has been repaired.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Deadlines, and lost messages
//
// `Scripted` adds the deadlines of assumption A3 to `General`, and takes its lies from a map. Every message passes through `say`, where a
// traitor swaps it. A `case` with `when` matches only if that condition is true; otherwise, the cases below it are tried.

// %%
class Scripted extends General {
    record Deadline(int round) {}

    final Order plan;                      // the commander's order
    final Map<String, Order> lies;         // such as "L3 to L1" -> RETREAT
    boolean traitor;

    Scripted(Order plan, Map<String, Order> lies) {
        this.plan = plan;
        this.lies = lies;
    }
    Order say(Order truth, NodeId to) {
        return lies.getOrDefault(id() + " to " + to, truth);
    }
    @Override protected void start() {
        traitor = peers().stream().anyMatch(to -> lies.containsKey(id() + " to " + to));
        if (id().equals(commander())) {
            for (NodeId to : peers()) send(to, new Command(say(plan, to)));
        } else {
            after(ms(7), new Deadline(1));
            after(ms(14), new Deadline(2));
        }
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Deadline(int round) when round == 1 -> accept(RETREAT);
            case Deadline _ -> decide();
            default -> super.receive(from, msg);
        }
    }
    @Override void relay(NodeId to, Order order) { super.relay(to, say(order, to)); }
}

// %% [markdown]
// `siege` runs an army of such generals, `decisions` lists what its loyal lieutenants decide, and `draw` shows how they got there.

// %%
Run<Scripted> siege(int n, Order order, Map<String, Order> lies) {
    return cluster(n, () -> new Scripted(order, new TreeMap<>(lies))).names(ranks(n))
            .latency(constant(ms(5))).run();
}
List<Order> decisions(Run<Scripted> run) {
    return run.nodesOf(Scripted.class).stream()
            .filter(g -> !g.traitor && g.decision != null)
            .map(g -> g.decision).toList();
}
StateTimeline draw(Run<Scripted> run) {
    return drawArmy(run, g -> new Mind(g.traitor, g.plan, g.values, g.decision));
}

// %%
var lyingCommander = siege(4, ATTACK, Map.of("commander to L1", RETREAT));
draw(lyingCommander)

// %% [markdown]
// With so few messages, we can try everything: either kind of traitor, both orders, and every combination of lies.

// %%
Violations everyLie(int n) {
    return tryEveryLie(n, Order.values(),
            (order, lies) -> decisions(siege(n, order, lies)));
}
for (int n : List.of(3, 4)) System.out.println(n + " generals: " + everyLie(n));

// %% [markdown]
// With three generals OM(1) fails on evening 1: L1 sees a tie and disobeys a loyal commander. With four, no lie does any harm.
// It takes both rules. Without the relays of rule 1, missing values count as *retreat*, so no lieutenant ever attacks. Without the vote of
// rule 2, an equivocating commander splits the army:

// %%
ruleSwitch(2, () -> siege(4, RETREAT, Map.of("commander to L1", ATTACK)))
        .check("the lieutenants agree", run -> agree(decisions(run)))
        .show(run -> draw(run))

// %% [markdown]
// Our model has no lost or late messages. What if the network does lose some? In this run all four generals are loyal, but the order to L1
// is lost. At the deadline he relays *retreat*, and is outvoted. Click another message to lose it too.

// %%
var oneLost = lose(siege(4, ATTACK, Map.of()), "commander", "L1");
oneLost.touch().hide("Deadline").measure("decisions", run -> decisions(run))
        .check("the lieutenants agree", run -> agree(decisions(run)))
        .title("How many messages must be lost to split the lieutenants?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// One is never enough: a lost message looks like a lie by its sender, and OM(1) tolerates one liar. Two from different senders can be. If
// L1 hears from neither the commander nor L2, he retreats alone. That amounts to two traitors.
// </details>

// %% tags=["check"]
{
    for (String lie : List.of("L2 to L1", "commander to L2")) {
        assert List.copyOf(siege(3, ATTACK, Map.of(lie, RETREAT)).node(1).values.values()).equals(List.of(ATTACK, RETREAT)) : lie;
    }
    assert words(siege(3, ATTACK, Map.of("commander to L2", RETREAT)).node(2).values.values()).equals("retreat, attack");
    assert decisions(lyingCommander).equals(List.of(ATTACK, ATTACK, ATTACK)) : decisions(lyingCommander);
    assert everyLie(3).validity() > 0 && everyLie(4).equals(new Violations(0, 0, 24)) : everyLie(3) + "; " + everyLie(4);
    var calm = siege(4, ATTACK, Map.of());
    assert calm.trace().ofKind(Kind.SEND).stream().allMatch(e -> !decisions(calm.losing(e.seq())).contains(RETREAT)) : "one loss";
    assert decisions(lose(oneLost, "L2", "L1")).equals(List.of(RETREAT, ATTACK, ATTACK)) : decisions(lose(oneLost, "L2", "L1"));
}

// %% tags=["check"] without="RULE 1"
{ var found = everyLie(4); assert found.validity() > 0 && found.agreement() == 0 : found; }

// %% tags=["check"] without="RULE 2"
{ var found = everyLie(4); assert found.agreement() > 0 && found.validity() == 0 : found; }

// %% [markdown]
// ### Two traitors, in full
//
// Here is the army in which the commander and L6 defeat OM(1). More generals would not help: in a larger army, the commander could arrange
// just as close a vote.

// %%
var twoTraitors = siege(7, ATTACK, Map.of(
        "commander to L4", RETREAT, "commander to L5", RETREAT,
        "L6 to L4", RETREAT, "L6 to L5", RETREAT));
"The loyal lieutenants decide: " + words(decisions(twoTraitors))

// %% [markdown]
// In OM(2), L5 receives 1 message in round 1, 5 in round 2, and 5 · 4 = 20 in round 3. Textbooks call his tree an *exponential information
// gathering* (EIG) tree. This table has a row for each of its branches. Where a lieutenant reports on himself, that is his own message of
// round 2. At the root, L5 adds the *retreat* that the commander sent him to the five results.

// %%
tree(5, traitors, twoFaced)                            // whose tree?

// %% [markdown]
// ### Why 3m + 1?
//
// Section 4's sample of runs proves nothing, so we need two arguments: that 3m + 1 generals are enough, and that fewer are not.
//
// #### Why 3m + 1 are enough
//
// The idea is that of OM(1). If the commander is loyal, the loyal lieutenants all repeat his order and outvote the traitors. If he is a
// traitor, the calls below him have one traitor fewer to cope with. With m levels, the traitors run out before the levels do.
//
// **Lemma: a loyal commander gets his value through.** With at most k traitors and more than 2k + m generals, OM(m) satisfies IC2. We count
// traitors (k) and depth (m) separately, because a call deep in the recursion may still contain all the traitors. Use induction on m.
// That is, prove the claim for m = 0, and then show that if it holds for m − 1, it also holds for m.
//
// 1. In OM(0), every lieutenant simply receives the loyal commander's value v.
// 2. In OM(m), every loyal lieutenant receives v and passes it on with OM(m − 1). That call has one general fewer and one level fewer, so
//    it has more than 2k + (m − 1) generals, and the lemma applies to it.
// 3. So each loyal lieutenant's final vote contains v once for every loyal lieutenant, himself included.
// 4. There are more than 2k lieutenants and at most k traitors, so v has the majority.
//
// **Theorem.** With at most m traitors and more than 3m generals, OM(m) satisfies IC1 and IC2. Again use induction on m. For m = 0 there is
// no traitor and nothing can go wrong. Otherwise there are two cases.
//
// 1. *The commander is loyal.* The lemma with k = m gives IC2; this is where 3m = 2m + m comes from. All obey him, so they also agree.
// 2. *The commander is a traitor.* He takes no part in the recursive calls, so **they contain at most m − 1 traitors**. They also have more
//    than 3(m − 1) generals, so the theorem applies to each of them. Whether the commander of a call is loyal or not, all loyal lieutenants
//    therefore get the same value from it (IC1), and a loyal one's own value is what the others get from his call (IC2). So they all vote
//    on the same list of values, and reach the same decision.
//
// In L5's tree, the rows for L1 to L4 are calls with a loyal commander. In the row for L6, both traitors have been used up as commanders,
// so all the relays are true.
//
// #### Why no algorithm works with 3m or fewer
//
// Suppose that some algorithm for oral messages let nine generals tolerate three traitors. We could then solve the problem of section 2.
//
// 1. Each of our three generals *simulates* three of the nine. Our commander plays their commander and two of their lieutenants.
// 2. Our one traitor controls only three of the nine, so the algorithm works: the simulated loyal lieutenants satisfy IC1 and IC2.
// 3. Each of our lieutenants decides as his three simulated lieutenants do. So ours satisfy IC1 and IC2 as well.
//
// That is impossible, so no such algorithm exists. The same **reduction** works whenever three or more generals can be divided into three
// groups of at most m, that is, for 3 ≤ n ≤ 3m.

// %% [markdown]
// ### Your turn: signed orders
//
// Now suppose that orders are signed, and that signatures cannot be forged. Then a lieutenant cannot lie about the commander's order,
// because he has to show the signed original. A traitorous commander can still sign two different orders. When a general receives an order
// that he has not seen before, he adds his own signature and passes it on. A general who has seen both orders knows that the commander is a
// traitor.
//
// The requirements are the same as before: all loyal lieutenants do the same thing, and they obey a loyal commander. A loyal lieutenant
// passes on each order only once.
//
// | method | meaning |
// |---|---|
// | `heard(round, order)` | an order has arrived. Orders sent by the commander himself arrive in round 1. With m traitors there are m + 1 rounds |
// | `order.genuine()` | whether all its signatures are genuine |
// | `order.hands()` | how many *different* generals have signed |
// | `order.attack()` | whether the order says *attack* |
// | `seal.traitors()` | the maximum number of traitors |
// | `seal.passOn(order)` | signs the order, and sends it to every general who has not yet signed it |
//
// This algorithm works with any number of traitors. (If fewer than two generals are loyal, there is nothing to agree on.)
//
// **Stage 1: forgeries.** The commander is loyal. In `heard`, ignore forged orders and record the others in `seen`. In `attacks`, obey the
// order that you have seen.

// %%
class MySigner implements Signer {
    final Seal seal;

    MySigner(Seal seal) { this.seal = seal; }

    final Set<Boolean> seen = new TreeSet<>();

    @Override public void heard(int round, SignedOrder order) {
        // BEGIN SOLUTION
        if (!order.genuine() || order.hands() < round) return;
        if (seen.add(order.attack()) && round <= seal.traitors()) seal.passOn(order);
        // END SOLUTION
    }

    @Override public boolean attacks() {
        // BEGIN SOLUTION
        return seen.equals(Set.of(true));
        // END SOLUTION
    }
}

// %%
grade("17-signed", MySigner.class)

// %% [markdown]
// #### Stage 2: two signed orders
//
// Now the commander may sign both orders. Pass on each genuine order the first time that you see it, unless this is the last round. A
// lieutenant who has seen both must decide by a fixed rule, such as "always retreat", that does not depend on which came first.

// %%
grade("17-signed", MySigner.class)

// %% [markdown]
// #### Stage 3: held-back orders
//
// In the last round a traitor shows you an order that no other loyal general has seen. It is too late to tell the others. Ignore any order
// that was held back, in whichever round it arrives. How can you recognize one?
//
// <details><summary>Our answer</summary>
//
// In round r an order should carry r signatures. If fewer generals have signed it, someone has held it back. If there are m + 1 signatures,
// at least one belongs to a loyal general, who has already shown the order to everyone.
// </details>

// %%
grade("17-signed", MySigner.class)

// %% [markdown]
// ### Why signed messages work
//
// SM(m) adds an assumption. **A4:** a loyal general's signature cannot be forged, any change to what he signed is detected, and anyone can
// verify a signature. Traitors may sign for one another. Each lieutenant keeps a set V of the orders that he has accepted, at first empty.
//
// 1. In round 1 the commander signs his order and sends it to every lieutenant.
// 2. In round r a lieutenant accepts an order only if it has valid signatures from r different generals, the commander's first.
// 3. If that order is not yet in V, he adds it. Unless this is the last round, m + 1, he also signs it and sends it to every lieutenant who
//    has not signed it.
// 4. After the last round he decides by a fixed rule, *choice(V)*: if V holds exactly one order he obeys it, and otherwise he retreats.
//
// Replay the evenings. On the first, L2 cannot produce *retreat* with the commander's signature, so L1 has V = {attack} and attacks. On the
// second, each lieutenant relays his signed order, so both have V = {attack, retreat} and retreat. L1 can now tell the evenings apart.
//
// **Validity.** A loyal commander's order reaches every lieutenant in round 1, and no other order can bear his signature. So it is the only
// order in each V.
//
// **Agreement.** It is enough that all loyal lieutenants end with the same V. Let the commander be a traitor, and let a loyal lieutenant
// add an order in round r.
//
// 1. If r ≤ m, he relays it. In the next round, every loyal lieutenant either accepts it or has signed it already.
// 2. If r = m + 1, it is too late to relay it. But the order has m + 1 signatures and there are at most m traitors, so a loyal lieutenant
//    signed it in an earlier round. Case 1 applies to him.
//
// This is why signatures are counted. Otherwise the traitors could show a new order to just one lieutenant in the last round. The argument
// never uses a majority, so it needs no minimum share of loyal generals.
//
// ### From generals to computers
//
// #### Meeting the assumptions
//
// - **A1, delivery.** Links do fail. A faulty link looks like a faulty node at one of its ends, so it counts as one of the m traitors. With
//   signatures it cannot forge anything, and acts only as a missing link.
// - **A2, known sender.** This takes a fixed line between each pair of nodes, because a faulty switch could fake the sender. If all
//   messages are signed, A2 is not needed.
// - **A3, detectable absence.** This takes timeouts, and so a known bound on message delay and on how far the clocks differ. Clocks drift,
//   and keeping them synchronized despite traitors is itself a hard agreement problem.
// - **A4, signatures.** Forgery can only be made improbable. Against random faults, a suitable checksum that depends on the sender will do;
//   against an attacker, it takes cryptography. Values need sequence numbers, or a traitor could replay an old signed order.
//
// Agreement makes the computers use the *same* input; it cannot make a broken sensor's input sensible. That takes several sensors. For
// numbers, *majority* and *choice* can be the **median**. If more than half of the values are equal, the median is that value, which is all
// that the proof of OM(m) needs. And as long as most values come from loyal generals, no lie can push the median outside their range.
//
// If every general has an observation of his own, each acts as the commander of one run. All loyal generals then hold the same list, in
// which every loyal general's entry is true. They apply the same rule to it, such as the majority, and so adopt the same plan.
//
// #### Approximate agreement is no easier
//
// Suppose that loyal lieutenants need only attack within ten minutes of each other, and of the time that a loyal commander names. If three
// generals could achieve that despite a traitor, they could also agree exactly. Let 1:00 mean *attack* and 2:00 *retreat*. A lieutenant who
// gets 1:10 or earlier attacks, and one who gets 1:50 or later retreats; their times are too close for one to do each. With a loyal
// commander, that settles it.
//
// A lieutenant with a time in between knows that the commander is the traitor. So he can trust the other lieutenant: he copies that one's
// decision, or retreats if neither has one. This would solve the impossible problem, so approximate agreement is impossible too.
//
// #### Missing links
//
// If not every general can send to every other, messages must be forwarded, perhaps by traitors. The paper extends OM(m) to networks in
// which each general has 3m neighbours from whom every other general can be reached by routes that avoid him and share no general on the
// way. Few networks are so well connected.
//
// Signed orders cannot be altered on the way, only dropped. So it is enough that the loyal generals are connected through loyal generals.
// If that takes at most d hops, SM(m + d − 1) works, with each general sending only to his neighbours: the extra rounds let an order
// spread.
//
// ### Looking back at the unit

// %% [markdown] tags=["written:17-unit"]
// **The problem: what are the failure modes of a distributed system?** Answer in at most 120 words. Illustrate at least two of the failure
// modes with a run of your own from this unit.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// A machine can crash and restart, losing everything it had not written to disk. A message can be lost, late or duplicated. A machine can
// be so slow that it looks dead. It can also behave incorrectly, by storing a flipped bit or by lying. Machine faults form a hierarchy: a
// protocol that tolerates liars also tolerates crashes. Whether messages can be lost is a separate question. Worse faults cost more: three
// servers survive one crash, but surviving one liar takes four. In my run three generals could not agree, because a loyal lieutenant heard
// the same messages whichever of the other two was the traitor.
//
// **Score yourself**, one point for each of these:
//
// 1. Crashes, and what is lost with them.
// 2. Lost, late or duplicate messages.
// 3. A slow machine looks like a dead one.
// 4. Wrong answers, and the cost of tolerating them.
// </details>

// %% [markdown]
// ### Eight questions
//
// 1. There are five generals, and one is a traitor. How many rounds does agreement take, and how many reports does a lieutenant compare?
// 2. Why is there no point in asking the commander twice?
// 3. Four servers vote, and one may lie. How many matching votes prove that at least one of them comes from a loyal server?
// 4. A machine crashes after sending only some of its messages. Is that a Byzantine fault?
// 5. What does OM(1) do if the network loses one message?
// 6. Signed messages tolerate any number of traitors. Why doesn't every system use them?
// 7. Raft with five servers tolerates two crashed servers. How many lying servers does it tolerate?
// 8. Three computers control an aeroplane by majority vote. One of them reads a sensor and passes the reading to the other two. Which
//    sentence of section 2 argues against this design, and what might make it work?
//
// <details><summary>Short answers</summary>
//
// 1. Two rounds, as with four generals. A lieutenant compares four values instead of three.
// 2. A traitor can lie twice.
// 3. Two.
// 4. It is a crash, which is a mild special case of one. If silence means *retreat*, some generals have heard *attack* and some *retreat*,
//    just as if a traitor had equivocated.
// 5. The receiver treats the missing message as *retreat*, so the loss has the same effect as a lie by the sender.
// 6. Every node needs keys that the others know and trust. SM(m) also takes m + 1 synchronous rounds, and without a known bound on delays
//    no node can tell when a round is over.
// 7. None: a single liar can vote twice in one term, so that two leaders are elected.
// 8. "With three generals and one traitor there is no solution." The design could work with signatures, or with a fourth computer. A shared
//    bus helps only if no faulty signal on it can be read in two ways.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | oral message | a message whose content the sender can change at will, though its receiver knows who sent it |
// | interactive consistency | all loyal participants do the same thing, and if the commander is loyal, they do what he ordered |
// | equivocate | to tell different nodes different things where the protocol demands the same message to all |
//
// ### Further
//
// - Keep the commander loyal and choose the traitors at random from among seven generals. How many of the messages that reach your
//   lieutenant contain a lie?
// - Miguel Castro and Barbara Liskov, [*Practical Byzantine Fault Tolerance*](https://pmg.csail.mit.edu/papers/osdi99.pdf), 1999, shows how
//   3m + 1 servers can tolerate m traitors without synchronous rounds.
// - Change `MySigner` so that it attacks if it has seen any *attack* order. Does it still pass the check?
