// %% [markdown] tags=["edition:6"]
// # 31 · SWIM
//
// **How can every node know which of the others are alive, without asking them all?**
//
// One node asks another, "Are you there?", and hears nothing. Before it concludes anything, it asks a third node to try.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.SwimFigures.*;
import distsys.algo.swim.*;
import distsys.figures.SuspicionBars;
import distsys.run.Fault;
import distsys.run.explore.State;
import distsys.see.StateTimeline;
import distsys.trace.Span;

lesson("31-swim")

// %% jupyter={"source_hidden": true}
// Drawing: one probe, whose direct ping is lost
helperFindsAnotherPath()

// %% [markdown]
// The question is called a **ping**, and the response an **ack**, short for acknowledgement. Had the first node trusted the silence, it
// would have declared a healthy node dead.
//
// This exchange is the heart of SWIM (Das, Gupta and Motivala, 2002), with which Consul and Nomad, HashiCorp's tools for running clusters,
// keep track of their machines. We will start with the ping alone, and add a rule each time a healthy node is declared dead.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 15–30 min · the paper 45 min |
// | **Needs** | [14](../1-the-problem/14-failure-modes.ipynb): failure detectors; [30](30-epidemics.ipynb): gossip |
// | **Goals** | maintain a list of live nodes at a constant cost per node; explain indirect probes, suspicion and incarnation numbers |
// | **Assumptions** | The network delays and loses messages, but most responses come within a fifth of a second. Nodes may pause, or crash and come back without their memory. |
//
// ## 1 · Who is still there?
//
// To gossip, a node picks a partner from its list of the cluster's *members*. So far that list was fixed, but real machines crash, and new
// ones are added. Keeping every node's list up to date is the job of a **membership protocol**.
//
// The obvious way is for every node to send every other node a heartbeat each second. For ten nodes that makes 90 messages a second, but
// for 10,000 it makes about 100 million. We could send them less often, but then crashes would go unnoticed for longer. Or we could send
// them all to one monitor, which would become a bottleneck.
//
// SWIM is far more frugal: each node sends just one ping a second, to a single other node. In a cluster of ten, a crash is then noticed
// after about two seconds. How long does it take in a cluster of 10,000?

// %%
var big = "Each of 10,000 machines sends one ping per second. "
        + "How long does it take until one of them notices a crash?";
predict(big, "", "about 2 s", "about 8 s", "about 20 s", "more than an hour")

// %%
double[] sizes = {10, 100, 1_000, 10_000};
// For each size, the mean over about 100 simulated crashes
double[] times = Arrays.stream(sizes).map(n -> detectionTime((int) n)).toArray();
detectionChart(sizes, times)

// %% jupyter={"source_hidden": true}
// The answer to the prediction: the option closest to the measured mean
reveal(big, closestOption(times[times.length - 1]))

// %% [markdown]
// The size of the cluster makes almost no difference.
//
// To see why, look at it from the crashed node's side. In a larger cluster, each of the others is less likely to pick it, but there are
// more of them: 9,999 nodes, each with a chance of 1 in 9,999, still send it one ping a second on average. So it takes about a second until
// the crashed node is pinged, and another until the sender gives up.
//
// <!-- end of reveal -->
//
// At that point only one node knows of the crash, but it can tell the others. This is SWIM's main idea. Heartbeats are expensive because
// they make *every* node discover each crash for itself, whereas SWIM treats noticing and telling as separate jobs. We begin with noticing.
//
// ## 2 · The failure detector in Java
//
// Each node divides its time into **protocol periods**, here one second long. In each period it *probes* one member, the target: it sends a
// ping, and waits for the ack until the period ends. If none has come by then, our first version simply considers the target dead.
//
// Which member should it probe? A random choice could overlook one for a long time. So the node goes through its list in turn, or
// **round-robin**, and shuffles the list after each pass.

// %%
class Pinger extends Node<Object> {
    record Ping(int seq, NodeId prober) {}      // prober: who wants to know
    record Ack(int seq, NodeId prober) {}
    record Period() {}

    int seq;                                    // a request id, to spot late acks
    NodeId target;                              // null once an ack has arrived
    List<NodeId> pass = new ArrayList<>();      // still to probe in this pass
    Set<NodeId> dead = new TreeSet<>();

    @Override protected void start() {          // begin at a random moment
        after(ms(random().nextInt(1000)), new Period());
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Period _ -> nextProbe();
            case Ping ping -> post(from, new Ack(ping.seq(), ping.prober()));
            case Ack ack when ack.seq() == seq -> target = null;
            default -> {}
        }
    }
    void nextProbe() {
        if (target != null) probeFailed(target);    // the last ping got no ack
        after(seconds(1), new Period());
        pass.removeAll(dead);
        if (pass.isEmpty()) pass = shuffledMembers();
        target = pass.isEmpty() ? null : pass.removeLast();
        if (target != null) post(target, new Ping(++seq, id()));
    }
    List<NodeId> shuffledMembers() {            // the live peers, in random order
        var others = new ArrayList<>(random().shuffled(peers()));
        others.removeAll(dead);
        return others;
    }
    void probeFailed(NodeId who) { dead.add(who); }
    void post(NodeId to, Object msg) { send(to, msg); }   // a subclass can add news
}

// %% [markdown]
// Now take three healthy nodes, and break only the link between n0 and n2.

// %%
Run<Pinger> brokenLink(Supplier<Pinger> node) {
    return cluster(3, node).seed(1).latency(constant(ms(20)))
            .fault(new Fault.Cut(ms(0), null, List.of(0), List.of(2), false))
            .run(seconds(4));
}
firstVerdict(brokenLink(Pinger::new))

// %% [markdown]
// n0 declares n2 dead, while in the next lane, n2 is busy exchanging pings with n1. This is what lesson 14 called a false alarm, or *false
// positive*. Pinging again would not help, because every ping would take the same broken link.
//
// But n1 can reach both, so n0 could ask n1 to try, as in our opening picture. If no ack has come after 200 ms, the prober sends a
// **ping-req** (ping request) to k random members, typically three. Each of these *helpers* pings the target and relays its ack. This is an
// **indirect probe**. The direct attempt takes one round trip and the detour two more, so a period must last at least three round trips.

// %%
class Prober extends Pinger {
    record PingReq(int seq, NodeId target) {}
    record AckTimeout() {}

    final int k;                                // helpers per indirect probe

    Prober(int k) { this.k = k; }

    @Override void nextProbe() {
        super.nextProbe();
        if (target != null) after(ms(200), new AckTimeout());
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case AckTimeout _ when target != null -> probeIndirectly();
            case PingReq req -> post(req.target(), new Ping(req.seq(), from));
            case Ack ack when !ack.prober().equals(id()) ->
                    post(ack.prober(), ack);    // a helper relays the ack
            default -> super.receive(from, msg);
        }
    }
    void probeIndirectly() {
        shuffledMembers().stream().filter(member -> !member.equals(target)).limit(k)
                .forEach(helper -> post(helper, new PingReq(seq, target)));
    }
}
"n0 now considers dead: " + brokenLink(() -> new Prober(1)).node(0).dead

// %% [markdown]
// The list is empty, so one helper is enough to get around the broken link. Can you still fool this detector? In the next picture you are
// the network: click messages to lose them.

// %%
int deadEntries(Run<?> run) {                   // in the lists of all nodes
    return run.nodesOf(Pinger.class).stream().mapToInt(node -> node.dead.size()).sum();
}
var helped = cluster(3, () -> new Prober(1)).seed(1).run(ms(2_500));
helped.touch().label("Ping", "ping").label("Ack", "ack")
        .check("no false positive", run -> deadEntries(run) == 0)
        .title("How many messages must be lost to cause a false positive?")

// %% [markdown]
// <details><summary>Answer, for one helper</summary>
//
// Two, such as a node's first ping and the ping-req that follows it. No single loss is enough.
// </details>
//
// So helpers also protect against random loss, because a probe fails only if *every* attempt does. Suppose that one message in ten is lost.
// A direct attempt needs two messages, and fails 19% of the time. A helper's attempt needs four, and fails 34.4% of the time. But with
// three helpers, the chance that all four attempts fail is only 0.19 · 0.344³, or 0.77%.
//
// ## 3 · Telling the others
//
// When n1 finds that n0 has crashed, it has news for all the others: *n0 is dead*. We call such news about a member an **update**. Gossip
// could spread it by sending messages to random partners, but our nodes are already sending such messages every second. So we let the
// updates ride inside the pings, ping-reqs and acks. This is **piggybacking**, and it costs no extra messages.
//
// From here on we use the library's `Swim`, which probes like `Prober` and also piggybacks. How long does it take to tell a thousand nodes?

// %%
// n0 crashes at 1 s, and we watch for 12 s
whoKnows(cluster(1_000, Swim::new).crash(0, seconds(1)), seconds(12))

// %% [markdown]
// Follow the four small snapshots: at 4 s only a few nodes have heard, at 6 s more than half, and by 8 s all of them. As in any epidemic,
// the time to reach n nodes grows only with log n. So a node can stop repeating an update after a small multiple of log n messages. That
// matters because each message has room for only a few updates.
//
// ## 4 · A slow node needs time to answer
//
// Unfortunately, gossip spreads a mistake just as well as the truth. Our 0.77% of false positives sounds small, but ten nodes make 600
// probes a minute, so four or five of them fail. Worse, a node may be overloaded, and then no helper gets its ack in time either. Let's
// delay every message to and from n3, and see who gives up on whom.

// %%
Run<Swim> slowed(int delay) {                   // one failed probe means death
    return cluster(4, () -> noSecondChance()).seed(1)
            .fault(new Fault.Slow(seconds(2), null, 3, ms(delay))).run(seconds(8));
}
var delays = List.of(100, 400, 600, 1_000);
knob("n3's delay (ms)", delays, delay -> whoGivesUpOnWhom(slowed(delay))).at(1_000)

// %% [markdown]
// Each bar is one node's opinion of the others. The three healthy nodes all declare n3 dead, so a storage system would start copying its
// data. The bar of n3 is worse: n3 gets its own acks late too, so it declares n0 dead, then n1, and then n2. Gossip carries such verdicts
// to the healthy nodes, which believe them and turn red. With a delay of 400 ms, a round trip still fits into the period, and none of this
// happens.
//
// So a failed probe should only make the target a **suspect**. Unlike in lesson 14, that is not yet a verdict: a suspect is still a member,
// and is still probed. The suspicion spreads like any update, so a suspect that is alive will usually learn about it, and can **refute** it
// by spreading *alive*. It is declared dead only if no refutation arrives within a *suspicion timeout*.
//
// ### Your turn: whom to believe
//
// In three stages, you will write the rules that decide what a node believes. `Swim` sends the messages and sets the timers for you.
//
// What one node believes about another is a `new Belief(status, incarnation, by)`. From best to worst, its `status()` is `Status.ALIVE`,
// `SUSPECT`, `DEAD` or `LEFT` (the node said goodbye), and `by()` is the node that made the claim. Its `incarnation()` is a version number,
// which you only need to copy for now.
//
// **Stage 1: suspect.** Make the news of a real crash spread.
//
// - `accuse`: you are the node `me`, and your probe of a node has failed. `known` is what you believed about it. Return a suspicion by you,
//   with the same incarnation number.
// - `overrides`: you believe `known` about a node, and receive the update `heard` about it. Return whether `heard` should replace `known`.
//   It should if its status is strictly worse. For two statuses, `a.compareTo(b)` is positive if `a` is worse.

// %%
class MyBelief implements BeliefRule {
    public Belief accuse(Belief known, NodeId me) {
        // BEGIN SOLUTION
        // Silence may only mean lost messages, so give the node time to refute it. Keep
        // the incarnation: only the node itself may raise that.
        return new Belief(Status.SUSPECT, known.incarnation(), me);
        // END SOLUTION
    }

    public boolean overrides(Belief heard, Belief known) {
        // BEGIN SOLUTION
        // News arrives in any order, and the incarnation says which is later.
        if (heard.incarnation() != known.incarnation()) return heard.incarnation() > known.incarnation();
        // Bad news wins, or a stale ALIVE could hide a crash. The same status is no
        // news, and would be passed on forever.
        return heard.status().compareTo(known.status()) > 0;
        // END SOLUTION
    }

    public int answer(Belief heard, int mine) {
        // BEGIN SOLUTION
        // A claim about an older incarnation has already been refuted.
        boolean isDoubted = heard.status() != Status.ALIVE && heard.incarnation() >= mine;
        // Go above the claim, not just above mine, which a restart resets to 0.
        return isDoubted ? heard.incarnation() + 1 : mine;
        // END SOLUTION
    }
}

// %%
grade("31-belief", MyBelief.class)

// %% [markdown]
// ## 5 · Suspicion and incarnation numbers
//
// Your rule lets bad news win, so no node would ever believe a refutation. The obvious repair is to believe whatever we heard last. Try to
// break that in this optional puzzle. (The numbers that it mentions are the cure, which comes next.)

// %% tags=["recorded"]
// Level: The last word
distsys.levels.Levels.named("last-word")

// %% [markdown]
// The trouble is that copies of a suspicion are still going round after it has been refuted. A node that hears *alive* and then *suspect*
// cannot tell whether this is a late copy or a new suspicion.
//
// As in lesson 30, the cure is a version number. Suppose that the suspicion of n3 says *suspect, 0*. When n3 hears it, it raises the number
// and spreads *alive, 1*. Now any copy of *suspect, 0* is plainly out of date. This number is n3's **incarnation number**, and every update
// about n3 carries one. **Only the member itself may raise its number**, so a higher number proves that it has answered the suspicion.
//
// A higher incarnation therefore overrides a lower one, and within one incarnation the worse status still wins. Here n0 starts with *alive,
// 0* for n3, and receives five updates:
//
// | update | n0's list afterwards | why |
// |---|---|---|
// | suspect, 0 | suspect, 0 | at equal numbers, suspicion wins; n0 starts a suspicion timer |
// | alive, 0 | suspect, 0 | this may date from before the suspicion, so it proves nothing |
// | alive, 1 | alive, 1 | n3's refutation has a higher number |
// | suspect, 0 | alive, 1 | a late copy of the refuted suspicion is ignored |
// | suspect, 1 | suspect, 1 | a new suspicion, which n3 must refute with incarnation 2 |
//
// In effect, all updates are ranked: alive 0 < suspect 0 < alive 1 < suspect 1, and so on. A node keeps the highest that it has seen, so
// the order of arrival no longer matters.
//
// Let's test this on a node that freezes completely, say for a long garbage collection. The suspicion timeout is 6 s.

// %%
var four = cluster(4, () -> new Swim(Options.PAPER.withFinalDeath(true))).seed(1);
SuspicionBars.dragThePause(four)

// %% [markdown]
// Read n0's bar from left to right: *alive, 0*, then *suspect, 0*, then *alive, 1*. The number changes only when n3 wakes up and raises it.
// Now drag the end of the pause past the deadline. n3 gives the same answer, but it has already been declared dead, and in this run a death
// is final.
//
// So how long should a node wait? A longer timeout saves more slow nodes, but it also keeps crashed ones on the list for longer. It
// should grow with log n, because gossip has to carry the suspicion to the suspect, and the refutation back.
//
// ### Stage 2: refute
//
// - `overrides`: let the higher incarnation win, and compare the statuses only if the incarnations are equal.
// - `answer`: you are in incarnation `mine`, and receive the update `heard` *about yourself*. Return your incarnation from now on; if you
//   raise it, `Swim` spreads *alive* with the new number. Raise it if you are suspected in your current incarnation. Neither `ALIVE` nor
//   news about an earlier incarnation needs refuting.

// %%
grade("31-belief", MyBelief.class)

// %% [markdown]
// ## 6 · Coming back from the dead
//
// What if a node really crashes, and is restarted later? In the SWIM paper a death is final, so the node must join under a new identity.
// Consul and our `Swim` are more forgiving, and let a higher incarnation beat even a death. When the restarted node pings a member, the ack
// tells it that it is considered dead, and it can refute that.
//
// But there is a catch. Suppose that n3 has refuted one suspicion before it crashes, so that it is declared *dead, 1*. It then restarts
// with no memory, in incarnation 0. If it just added one, it would announce *alive, 1*, which loses to *dead, 1*. It has to go above the
// number that it *hears*.

// %% jupyter={"source_hidden": true}
// Drawing: n3 refutes a suspicion after a pause, crashes at 10 s, and restarts at 22 s
beliefsAboutN3(pauseCrashAndRestart()).between(seconds(8), seconds(28))
        .title("Can a node that has lost its memory come back?")

// %% [markdown]
// n3 crashes at 10 s. No refutation comes, so *suspect, 1* turns into *dead, 1*. Soon after its restart at 22 s, n3 hears this and jumps
// from incarnation 0 straight to 2, so the others take it back.
//
// ### Stage 3: rejoin
//
// A restarted node begins in incarnation 0, whatever the others have heard about it. Extend `answer` to refute every status except `ALIVE`,
// unless its incarnation is below `mine`. Return a number with which your *alive* will override `heard`. Your `overrides` needs no change
// if a higher incarnation already beats even `DEAD` and `LEFT`.

// %%
grade("31-belief", MyBelief.class)

// %% [markdown]
// ## 7 · How it works
//
// Here is the whole protocol, which every member runs:
//
// 1. In each period, ping the next member of your shuffled list.
// 2. If no ack comes in time, send a ping-req to k helpers, which ping the target and relay its ack.
// 3. If the period ends without any ack, suspect the target, in the latest incarnation that you know.
// 4. Piggyback recent updates on every message. Accept and pass on those that override your belief.
// 5. If you hear that you are suspected, refute it with a higher incarnation.
// 6. If a suspicion outlasts its timeout, declare the suspect dead, spread that, and stop probing it.
//
// A newcomer joins by contacting any member, and the news of its arrival spreads as an update, as does a goodbye.
//
// ### What SWIM guarantees
//
// **A node's load does not grow with the cluster.** In each period it sends one ping and, on average, answers one. Only a probe that needs
// helpers costs more, at most four messages for each of them. And as we saw in section 1, this is enough to notice a crash in about two
// periods on average, at any size.
//
// **Every live node eventually detects every crash,** which lesson 14 called *completeness*. A crashed node sends neither acks nor
// refutations, so even a node that misses all the gossip will find out when it probes it. Round-robin sets a deadline for that probe.
// Suppose that you have nine other members. At worst, one of them is first in one pass and last in the next, which is 17 periods later.
// With m other members, that makes 2m − 1 periods.
//
// **But a healthy node can still be declared dead.** A node that pauses for longer than the timeout looks exactly like a crashed one, so
// SWIM can only make such mistakes rare. Our figures also assume that nodes do not lie, and that messages are lost independently of each
// other. Real failures need not be independent: an overloaded node handles *all* its acks late, and accuses one healthy member after
// another.
//
// Finally, because news takes time to spread, two nodes may hold different lists at any moment. The lists are only *weakly consistent*, as
// the protocol's full name admits: *Scalable Weakly-consistent Infection-style process group Membership*.
//
// ## What to remember
//
// 1. **Separate noticing from telling.** One probe per period finds a crash, and piggybacked gossip spreads the news, at a constant load
//    per node.
// 2. **Silence is weak evidence.** Helpers get around a bad path, and suspicion gives a slow node time to answer.
// 3. **Only the accused raises its incarnation number.** That orders all updates, and gives a live node the last word.
//
// Test yourself:
//
// 1. A node hears three updates about one member, each with an incarnation number: *suspect, 2*, then *alive, 3*, then *suspect, 2*. What
//    does it believe? What if they arrive in another order?
// 2. When a ping goes unanswered, SWIM asks helpers to ping the target too. Why does it need suspicion as well?
// 3. A cluster grows from 100 nodes to 10,000. What happens to each node's load, the time until a crash is first detected, and the time
//    until all nodes know of it?
// 4. Each node takes the live member with the lowest id in its SWIM list as the primary. What happens in a long partition?
//
// <details><summary>Our answers</summary>
//
// 1. *Alive, 3*, in any order: it has the highest incarnation.
// 2. Helpers only offer other paths. A paused node answers on none of them.
// 3. On average, the first two stay the same. The time for the news to spread grows with log n, so it roughly doubles.
// 4. Each side declares the other dead and picks its own primary, so there are two. SWIM's lists are not an agreement.
// </details>

// %% [markdown]
// ## The reading
//
// A. Das, I. Gupta and A. Motivala, [*SWIM: Scalable Weakly-consistent Infection-style Process Group Membership
// Protocol*](http://www.cs.cornell.edu/info/projects/spinglass/public_pdfs/swim.pdf), DSN 2002. This is optional.
//
// The paper judges a failure detector by its load, speed, completeness and accuracy. SWIM's completeness is called *strong*, because every
// live node detects each crash. Accuracy, the absence of false positives, is what it cannot guarantee. Look for three things:
//
// 1. In section 3: which two jobs does SWIM separate, and which costs don't depend on the size of the group?
// 2. In section 4.2: which update overrides which? Compare the paper's *Confirm* with our *dead*.
// 3. In section 5: how large were the measured groups, and which claims therefore rest on the analysis alone?

// %% [markdown] tags=["written:31-reading"]
// **Read and summarize this paper.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what stays the same as the cluster grows?* | *network, nodes, who knows whom?* | *how is it shown?* | *which rule, if you drop it?* |
//
// <details><summary>Our four boxes, and five points yours should cover. Fill in yours first.</summary>
//
// **Claim.** However large the group is, each member's load and the time until a crash is first detected stay the same on average.
// All-to-all heartbeats cost more with each new member, because they do two jobs in one: detecting a failure and spreading the news.
//
// **Assumption.** Members crash and do not lie. Messages are lost independently of each other. Every member has a list of all members,
// though these lists may differ at any moment.
//
// **Evidence.** Formulas for the time until a crash is noticed, for false positives and for the spread of news; a prototype with up to 55
// members.
//
// **What would break it.** Without helpers, every lost message causes a false positive. Without suspicion, every false positive causes a
// healthy member to be declared dead. Without incarnation numbers, no member can tell whether a suspicion or an *I am alive* is the more
// recent. And a member that is itself slow accuses all the others.
//
// **Score yourself**, one point for each of these:
//
// 1. Detecting a failure is separated from telling the others.
// 2. In each period a member pings a single target, and if necessary asks k helpers to ping it too.
// 3. News is piggybacked on these messages, so it needs no messages of its own.
// 4. A suspect may refute the suspicion by raising its incarnation number, which no other member may do.
// 5. On average, the load and the time until a crash is first noticed do not depend on the size of the group.
// </details>

// %% [markdown]
// ## The next problem
//
// Our faults were mild: a broken link, a slow node, one crash. In production, the cable between two racks may be out for a whole minute,
// and each side then declares the other dead. Do they find each other again when it is back? [Lesson 32](32-memberlist-and-serf.ipynb) puts
// that question to Consul's SWIM library.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### How much do helpers help?
//
// Let each message be lost with probability p = 0.1. The direct attempt needs two messages, so it fails with probability 1 − 0.9² = 0.19.
// At that rate, ten healthy nodes without helpers all declare each other dead within five minutes. A helper's attempt needs four messages,
// and fails with probability 1 − 0.9⁴ = 0.344. The probe fails only if all attempts do: with three helpers, 0.19 · 0.344³ = 0.77%. In
// general,
//
// > probability that a probe of a healthy node fails = [1 − (1−p)²] · [1 − (1−p)⁴]ᵏ
//
// It falls exponentially with k, at a cost that grows only linearly, and it does not depend on n.

// %%
int probers = 100, probes = 20, repeats = 3;    // probes: fewer than probers
double falsePositives(double loss, int k) {     // in percent
    var runs = cluster(probers, () -> new Prober(k)).loss(loss)
            .until(seconds(probes + 1)).seeds(1, repeats);
    return runs.map(run -> 100.0 * deadEntries(run) / (probers * probes)).stream()
            .mapToDouble(percent -> percent).average().orElseThrow();
}
double lossRate = 0.1;
falsePositiveChart(lossRate, List.of(0, 1, 2, 3), k -> falsePositives(lossRate, k))
        .subtitle("%,d nodes, %,d probes per bar"
                .formatted(probers, probers * probes * repeats))

// %% tags=["check"]
{
    assert Arrays.stream(times).allMatch(t -> t > 1.7 && t < 2.3) : Arrays.toString(times);
    assert Math.abs(Math.pow(8 / 9.0, 9) - 0.35) < 0.005 && Math.abs(Formulas.falseAlarm(0.1, 3) - 0.0077) < 0.00005 : "arithmetic";
    var bridged = brokenLink(() -> new Prober(1));
    assert deadEntries(bridged) == 0 && bridged.sent("PingReq") > 0 : "the helper bridges the broken link";
    assert deadEntries(cluster(10, () -> new Prober(0)).seed(1).loss(0.1).withoutFields().run(seconds(300))) == 90 : "all are dead";
    double none = falsePositives(0.1, 0), three = falsePositives(0.1, 3);
    assert Math.abs(none - 19) < 1.5 && Math.abs(three - 0.77) < 0.3 : none + " " + three;
    var sends = helped.events().stream().filter(e -> e.kind() == Kind.SEND).toList();
    assert sends.stream().allMatch(e -> deadEntries(helped.losing(e.seq())) == 0) : "one loss is enough";
    var once = helped.losing(sends.getFirst().seq());
    var request = once.events().stream().filter(e -> e.kind() == Kind.SEND && e.type().equals("PingReq")).findFirst().orElseThrow();
    assert deadEntries(once.losing(request.seq())) == 1 : "two losses are not enough";
    var pings = cluster(10, () -> new Prober(1)).withoutFields().run(seconds(90)).events().stream()
            .filter(e -> e.kind() == Kind.SEND && e.type().equals("Ping")).toList();
    var lastProbe = new HashMap<String, Long>();
    for (Event e : pings) {
        Long before = lastProbe.put(e.from() + ">" + e.to(), e.time());
        assert before == null || e.time() - before <= seconds(17).toNanos() : e;
    }
}

// %% [markdown]
// ### The paper's protocol in Java
//
// Let's add suspicion and piggybacking to `Prober`, this time with the paper's rule that a death is final. A refutation travels like
// this:

// %% jupyter={"source_hidden": true}
// Drawing: a suspicion travels to the suspect, and its refutation travels back
suspectRefutes()

// %% [markdown]
// These are the paper's rules for which update overrides which:
//
// | a node hears | and accepts it if its list says | because |
// |---|---|---|
// | alive, i | alive or suspect, j < i | only a new incarnation refutes a suspicion |
// | suspect, i | alive, j ≤ i; or suspect, j < i | the member has not yet answered this suspicion |
// | dead (the paper's *Confirm*) | alive or suspect, with any number | the time to refute is over, and a death is final |
//
// The rules rank all updates in one line: alive 0 < suspect 0 < alive 1 < suspect 1 < … < dead.
//
// `Member` adds steps 3 to 6 of section 7 to `Prober`. Start with `learn`, through which every update passes, and `rank`, which is the
// ranking above. `post` does the piggybacking: it wraps each message in a `Packet` with up to six updates. The next section explains
// `limit`.

// %%
class Member extends Prober {
    record Update(NodeId who, Status status, int incarnation) {}
    record Packet(Object msg, List<Update> updates) {}
    record SuspicionTimeout(Update suspicion) {}

    int incarnation;
    Map<NodeId, Update> list = new TreeMap<>();        // no entry: alive, 0
    Map<NodeId, Integer> timesSent = new TreeMap<>();  // the entries to piggyback
    final int limit = 3 * (int) Math.ceil(Math.log(size() + 1));

    Member(int k) { super(k); }

    Update entry(NodeId who) {
        return list.getOrDefault(who, new Update(who, Status.ALIVE, 0));
    }
    void mark(NodeId who, Status status) {
        learn(new Update(who, status, entry(who).incarnation()));
    }
    @Override void probeFailed(NodeId who) { mark(who, Status.SUSPECT); }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Packet packet) {
            packet.updates().forEach(this::learn);
            super.receive(from, packet.msg());
        } else if (msg instanceof SuspicionTimeout(Update old)) {
            if (entry(old.who()).equals(old)) mark(old.who(), Status.DEAD);
        } else super.receive(from, msg);
    }
    void learn(Update heard) {
        NodeId who = heard.who();
        if (rank(heard) <= rank(entry(who))) return;   // RULE 1: ignore old news
        if (who.equals(id()) && heard.status() == Status.SUSPECT) {
            incarnation++;                             // RULE 2: a new incarnation
            heard = new Update(who, Status.ALIVE, incarnation);
        }
        list.put(who, heard);
        timesSent.put(who, 0);
        if (heard.status() == Status.DEAD) dead.add(who);
        if (heard.status() == Status.SUSPECT)
            after(seconds(limit), new SuspicionTimeout(heard));
    }
    int rank(Update update) {
        return switch (update.status()) {
            case ALIVE -> 2 * update.incarnation();
            case SUSPECT -> 2 * update.incarnation() + 1;
            default -> Integer.MAX_VALUE;              // a death is final
        };
    }
    @Override void post(NodeId to, Object msg) {       // the least sent go first
        var chosen = timesSent.keySet().stream()
                .sorted(Comparator.comparing(timesSent::get)).limit(6).toList();
        send(to, new Packet(msg, chosen.stream().map(list::get).toList()));
        chosen.forEach(who -> timesSent.merge(who, 1, Integer::sum));
        timesSent.values().removeIf(times -> times >= limit);
    }
}

// %% [markdown]
// With four nodes, the suspicion timeout is 6 s. In this run n3 freezes from 2 s to 5 s, and n2 really crashes at 10 s.

// %%
Cluster<Member> freeze() {
    return cluster(4, () -> new Member(1)).seed(1)
            .fault(new Fault.Pause(seconds(2), seconds(5), 3));
}
var pause = freeze().crash(2, seconds(10)).run(seconds(22));
pause.beliefs("list").title("At the end, n0 considers dead: " + pause.node(0).dead)

// %% [markdown]
// This picture has two parts. At the top, a node's bar shows what the *others* believe about it: the bar fills up as more of them suspect
// it or consider it dead. The grid below shows the moment on the slider. A row is the node that believes, a column is the node that the
// belief is about, and an empty cell means *alive*. At the diamond, n3 refutes its suspicion. n2 cannot, and is declared dead.
//
// **Now you.** Delete `RULE 1` or `RULE 2`, guess what will happen, and run `Member` and the last cell again.
//
// <details><summary>What goes wrong</summary>
//
// Without rule 1, every copy of an update counts as news and is passed on again, so the nodes never stop repeating it. Without rule 2, n3
// answers *alive, 0*, which does not override *suspect, 0*. It is declared dead although it is awake and answers every ping.
// </details>
//
// How much does suspicion help? Twenty healthy nodes run for two minutes and lose one message in ten.

// %%
class NoSuspicion extends Member {
    NoSuspicion(int k) { super(k); }
    @Override void probeFailed(NodeId who) { mark(who, Status.DEAD); }
}
long declaredDead(Supplier<Member> member) {
    var run = cluster(20, member).seed(1).loss(0.1).withoutFields()
            .run(seconds(120)).orThrow();
    return run.nodes().stream().flatMap(node -> node.dead.stream()).distinct().count();
}
System.out.println("Healthy nodes declared dead without suspicion: "
        + declaredDead(() -> new NoSuspicion(3))
        + "; with suspicion: " + declaredDead(() -> new Member(3)));

// %% [markdown]
// Probes fail just as often with suspicion, but the suspects refute in time. A longer timeout makes a false death rarer and a real one
// slower to be declared. Suspicion does not remove false positives altogether: a node that pauses for longer than the timeout is declared
// dead, and under the paper's rules it can only rejoin under a new identity.
//
// What if nodes believe whatever they heard last, as in section 5's puzzle? Here is the same pause, with ten nodes. The call to
// `at` opens the picture at 12 s.

// %%
Cluster<Swim> frozen(int size, Supplier<Swim> node) {
    return cluster(size, node).seed(1)
            .fault(new Fault.Pause(seconds(2), seconds(5), 3));    // freezes n3
}
class LastHeard extends Swim {
    @Override protected boolean overrides(Belief heard, Belief known) {
        return heard.status() != known.status();
    }
}
var confused = frozen(10, LastHeard::new).run(seconds(26));
confused.beliefs().at(seconds(12)).title("If the update that arrives last wins")

// %% [markdown]
// n3 wakes up and refutes the suspicion (the diamond). But copies of the suspicion are still going round, and each one undoes the
// refutation. For another ten seconds the nodes keep changing their minds, because they cannot tell an old suspicion from a new one.
//
// Here is the same pause with incarnation numbers, and this time n2 also really crashes, at 10 s.

// %%
var refuted = frozen(10, Swim::new).crash(2, seconds(10)).run(seconds(26));
refuted.beliefs().title("With incarnation numbers: a pause and a crash")

// %% [markdown]
// The refutation takes three seconds to catch up with the suspicion, and no node that has heard it changes its mind again. n2 cannot
// answer, and is declared dead after the suspicion timeout, which is 9 s for ten nodes.

// %% [markdown]
// ### How fast updates spread
//
// The paper calls the job of telling the others *dissemination*. Its basic protocol announced each failure by *multicast*, one message that
// the network delivers to the whole group. But IP multicast is often disabled, and it may lose messages. Piggybacking needs no extra
// packets, and an update reaches a node along many different paths, so a lost packet hardly matters.
//
// A node that knows an update sends about two packets per period, a ping and an ack, to random members. While few nodes know, nearly every
// such packet informs a new node. So the number that know is multiplied by a constant factor in each period, and the time to reach n nodes
// grows with **log n**. How much longer does the news take to spread in a larger cluster?

// %%
// The percentage that know of n0's crash, every 0.2 s from the first suspicion on
double[] informed(int n) {
    double[] counts = cluster(n, () -> new Member(1)).crash(0, seconds(1))
            .probe("know", ms(200), nodes -> nodes.stream()
                    .filter(m -> m != null && m.list.containsKey(NodeId.of(0))).count())
            .events(1_000_000).until(seconds(14)).seeds(1, 1)
            .map(run -> run.series("know").values()).getFirst();
    return Arrays.stream(counts).filter(count -> count > 0)
            .map(count -> 100 * count / (n - 1)).toArray();
}
spreadChart(List.of(10, 100, 1_000), n -> informed(n))

// %% [markdown]
// With ten times as many nodes, it takes only one or two seconds longer until *half* of them know. The last few take longer, because by
// then most packets go to nodes that already know.
//
// That tells us when a node can stop repeating an update: after **λ · log n** packets, for a small constant λ. Our `limit` is
// 3 · ⌈ln(n + 1)⌉, which is 9 for ten nodes and 30 for 10,000. Why is that enough? If all nodes send the update λ · ln n times to random
// members, each node receives λ · ln n copies on average. Its chance of receiving none is about 1/n^λ, so the chance that *any* of the n
// nodes is missed is at most n times that: with λ = 3 and 100 nodes, one in 10,000.
//
// The suspicion timeout also grows with log n: the suspicion needs time to reach the suspect, and the refutation needs time to come back.
// `Member` uses the same number for both purposes, and waits `limit` seconds.
//
// A packet holds a fixed number of updates, six in ours, so its size does not grow with n either. If more are waiting, those that have been
// sent least often go first, so that a burst of changes cannot keep a new update from getting started.
//
// The authors tested a prototype with up to 55 members. Each sent about two messages per period, the time to first detection did not grow
// with the group, and dissemination time grew slowly. With 10% packet loss, the version with suspicion kept far more healthy members in
// the group than those without.

// %% tags=["check"]
{
    assert pause.node(3).incarnation == 1 && pause.node(0).limit == 6 : pause.node(3).incarnation;
    assert IntStream.of(0, 1, 3).allMatch(i -> pause.node(i).dead.equals(Set.of(NodeId.of(2)))) : pause.node(0).dead;
    assert freeze().run(seconds(30)).nodes().stream().allMatch(m -> m.timesSent.isEmpty() && m.dead.isEmpty()) : "the news dies down";
    assert freeze().fault(new Fault.Pause(seconds(6), seconds(20), 3)).run(seconds(30)).node(0).dead.size() == 1 : "a long pause";
    assert declaredDead(() -> new NoSuspicion(3)) > 5 && declaredDead(() -> new Member(3)) == 0 : "suspicion helps";
    double[] half = IntStream.of(10, 100, 1_000).mapToDouble(n -> 0.2 * Arrays.stream(informed(n)).filter(s -> s < 50).count()).toArray();
    assert IntStream.of(1, 2).allMatch(i -> half[i] - half[i - 1] > 0.9 && half[i] - half[i - 1] < 2.1) : Arrays.toString(half);
    assert Formulas.piggybacks(3, 10) == 9 && Formulas.piggybacks(3, 10_000) == 30 : "limit";
    for (int n : new int[] {10, 300}) {
        double load = cluster(n, () -> new Member(1)).until(seconds(10)).seeds(1, 1).map(run -> run.sent() / (n * 10.0)).getFirst();
        assert Math.abs(load - 2) < 0.1 : load;
    }
}

// %% tags=["check"] without="RULE 1"
assert freeze().run(seconds(30)).nodes().stream().anyMatch(m -> !m.timesSent.isEmpty()) : "the news dies down";

// %% tags=["check"] without="RULE 2"
assert freeze().run(seconds(22)).node(0).dead.contains(NodeId.of(3)) : "n3 survives";

// %% tags=["check"]
{
    NodeId n2 = NodeId.of(2), n3 = NodeId.of(3);
    var back = pauseCrashAndRestart();
    assert brokenLink(Pinger::new).node(0).dead.contains(n2) : "n2 survives without helpers";
    for (int i = 0; i < 2; i++) {
        assert refuted.node(i).belief(n3).equals(new Belief(Status.ALIVE, 1, n3)) && refuted.node(i).status(n2) == Status.DEAD : i;
        assert back.node(i).belief(n3).equals(new Belief(Status.ALIVE, 2, n3)) : back.node(i).beliefs();
    }
    for (int i = 0; i < 3; i++) {
        assert frozen(4, Swim::new).run(ms(4_999)).node(i).status(n3) == Status.SUSPECT : "only suspected";
        assert frozen(4, Swim::new).run(seconds(8)).node(i).belief(n3).equals(new Belief(Status.ALIVE, 1, n3)) : "refuted";
    }
    for (int delay : delays) {                     // every position of the knob
        var harsh = slowed(delay);
        assert IntStream.range(0, 3).allMatch(i -> harsh.node(i).status(n3) == Status.DEAD) == delay > 500 : delay;
        assert harsh.node(3).alive().size() < 3 == delay > 500 : "n3 gives up on healthy nodes at " + delay;
        assert harsh.node(2).status(NodeId.of(0)) == Status.DEAD == delay > 500 : "and is believed at " + delay;
        assert whoGivesUpOnWhom(harsh).text().contains(delay < 500 ? "no node is accused" : "are declared dead") : delay;
        assert harsh.nodes().stream().allMatch(node -> node.incarnation() == 0) : "nothing is refuted yet";
    }
    var slowest = slowed(1_000);
    assert IntStream.range(0, 3).allMatch(i -> slowest.node(3).status(NodeId.of(i)) == Status.DEAD) : "the bar of n3";
    assert whoGivesUpOnWhom(slowest).text().matches("(?s).*n0 dead.*n0, n1 dead.*n0, n1, n2 dead.*") : whoGivesUpOnWhom(slowest).text();
    assert IntStream.of(1, 2).allMatch(i -> slowest.node(i).belief(NodeId.of(0)).equals(new Belief(Status.DEAD, 0, n3))) : "n3 accuses n0";
    var states = SuspicionBars.dragThePause(four).states();
    assert states.description(states.start()).matches(".*n0: ALIVE 0.*n0: SUSPECT 0.*n0: ALIVE 1.*waits 6 s.*") : "n0's bar";
    var ends = states.controls(states.start()).getFirst().targets();
    for (int i = 0; i < ends.size(); i++) {        // the pause ends at 5 s, 6 s, and so on
        String caption = states.caption(ends.get(i)).text();
        assert caption.contains(5 + i <= 9 ? "Refuted in time" : "Too late") && caption.contains("answers ALIVE 1") : caption;
    }
    assert beliefsAboutN3(back).text().contains("answers: alive, 2") : "the callout";
    assert back.spans("incarnation").stream().filter(span -> span.node().equals(n3)).map(span -> span.get("incarnation")).toList()
            .equals(List.of("0", "1", "0", "2")) : "from 0 straight to 2";
    long[] timeouts = Stream.of(back, refuted).mapToLong(run -> run.trace().ofKind(Kind.FIRE).stream()
            .filter(e -> e.type().equals("GiveUp")).mapToLong(e -> e.time() - run.trace().event(e.cause()).time())
            .max().orElse(0)).toArray();
    assert timeouts[0] == 6e9 && timeouts[1] == 9e9 : Arrays.toString(timeouts);
    long[] heard = IntStream.of(4, 6, 8).mapToLong(s -> cluster(1_000, Swim::new).crash(0, seconds(1)).withoutFields().run(seconds(s))
            .nodes().stream().filter(node -> node != null && node.status(NodeId.of(0)) != Status.ALIVE).count()).toArray();
    assert heard[0] > 0 && heard[0] < 100 && heard[1] > 500 && heard[2] == 999 : Arrays.toString(heard);
    assert back.events().stream().anyMatch(e -> e.isMessage() && e.payload().contains("DEAD, incarnation=1")) : "n3 was declared dead";
    assert confused.events().stream().anyMatch(e -> e.isMessage() && e.time() > 15e9 && e.payload().contains("SUSPECT, incarnation=0"))
            : "the old suspicion keeps going round";
}

// %% [markdown]
// ### Can a node always come back?
//
// To run a cluster with your rules, use
// `cluster(5, () -> new RuledSwim(new MyBelief())).crash(3, seconds(2), seconds(30)).run(seconds(40)).beliefs()`.
//
// The model checker `explore` can compare the two treatments of death. It runs three nodes of the course's `Swim`. Any timer may fire at
// any time, and the links may be cut during one step. From every state that this can lead to, is there still a way for all three to
// consider each other alive? To keep the search finite, pings have no sequence numbers, and the network *settles* after each step: all
// messages arrive in order before the next timer fires. So late and reordered messages are not covered.

// %%
// Raising the limits of this search makes it take minutes
var small = Options.PAPER.withNumbers(1).withLambda(1);   // updates are sent twice
Exploration<Swim> recovery(Supplier<Swim> node) {
    return explore(3, node).settling().cuts(1).alwaysPossibly("all alive again",
            s -> s.nodes().stream().allMatch(n -> n.alive().size() == s.size()));
}
var comeBack = recovery(() -> new Swim(small));
comeBack.verdict()

// %% [markdown]
// Within these limits there always is, but that proves nothing about longer faults. (Lesson 32 shows what happens after a long partition.)
// Now take the paper's rule:

// %%
var finalDeath = recovery(() -> new Swim(small.withFinalDeath(true)));
finalDeath.spaceTime("all alive again").beliefs()
        .title("If death is final: the shortest run to a state with no way back")

// %% [markdown]
// Three steps are enough: a ping that is lost, the end of the period, and the suspicion timeout. No continuation undoes the verdict. The
// search finds an equally short dead end if nodes refute without raising their incarnation numbers.

// %% tags=["check"]
{
    assert comeBack.isExhaustive() && comeBack.states() == 29_118 && comeBack.holds("all alive again") : comeBack.states();
    assert finalDeath.finding("all alive again").steps() == 3 : finalDeath;
    var sameNumber = recovery(() -> new Swim(small) {
        @Override protected int incarnationAfter(Belief heard, int incarnation) { return incarnation; }
    });
    assert sameNumber.finding("all alive again").steps() == 3 : sameNumber;
}

// %% [markdown]
// ### Eight questions
//
// 1. In a cluster of 10,000, each node sends one ping a second. How often is a given node pinged, on average?
// 2. Why are helpers better than pinging the silent node three more times?
// 3. A node hears that it is *suspected in incarnation 4*. It is in incarnation 6. What has happened?
// 4. An accuser could raise the suspect’s incarnation number to make sure that the accusation is believed. Why is that forbidden?
// 5. n3 was restarted and is in incarnation 0. The others consider it dead in incarnation 2. In which incarnation does it come back?
// 6. A partition splits a cluster of ten into two halves for several minutes. No node crashes. What does each half come to believe about
//    the other, and why?
// 7. One node is so slow that it handles every ping and every ack too late. Which nodes become suspects, and which nodes accuse them?
// 8. A colleague wants to use SWIM’s membership list to decide which node may write to a database. What do you say?
//
// <details><summary>Short answers</summary>
//
// 1. Once a second, as in a cluster of ten.
// 2. Their pings take different network paths, so one broken link does not make a healthy node look dead.
// 3. This is old news: the node refuted it long ago.
// 4. A higher number would no longer come from the member itself. Two accusers could keep raising it, and the suspect's own refutation
//    would be out of date by the time it arrived.
// 5. In incarnation 3, under the rules of the exercise. Under the paper's rules it needs a new identity.
// 6. Each half first suspects the other and then declares it dead, because no ack or refutation can cross the partition. Lesson 32 begins
//    with what happens when the partition heals.
// 7. The slow node accuses all the others, and they accuse it.
// 8. Don't: two nodes may have different lists at the same moment. That decision needs consensus.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | membership protocol | keeps on each node of a cluster a list of the nodes that are alive |
// | protocol period | the time in which each member of a SWIM cluster pings one other member |
// | ping-req | the request to ping another node, which has not answered |
// | suspect | a member that has not answered and can still refute the suspicion, before it is declared dead |
// | incarnation | a number that a member raises to refute what is said about it; what is said about an earlier one no longer counts |
// | piggybacking | sending news along with messages that are sent anyway |
//
// ### Further
//
// - `Options.LIFEGUARD` makes a node allow for its own slowness before it accuses the others. Slow a node down with
//   `new Fault.Slow(seconds(10), null, 0, seconds(1))` and count its accusations, with and without Lifeguard.
// - With 20 nodes and 10% loss, how long must a suspect be given to refute a suspicion so that no healthy node is declared dead in an hour?
//   Make `declaredDead` simulate an hour, and change the suspicion timeout in `Member.learn`.
// - [Lesson 32](32-memberlist-and-serf.ipynb) shows how this protocol is used in Consul and Nomad, and the problems its users have run
//   into.
//
// ### Appendix: 1.58 periods, or two?
//
// As with push gossip, all of a period's pings miss a given node with probability at most 1/e = 0.37. So, counting from the start of a
// period, it takes at most 1/0.63 ≈ 1.6 periods on average until some probe of a crashed node has failed.
//
// Section 3.1 of the paper gives the probability that a crashed member is probed in a period as 1 − (1 − q/n)ⁿ⁻¹, where q is the fraction
// of members that are up. For large n, the expected time to first detection is then 1/(1 − e^(−q)) periods, or 1.58 for q = 1. We adapted
// the formula by writing q/(n − 1) for q/n, because our nodes never ping themselves. For ten nodes ours gives 1.53, and the paper's 1.63.
//
// Section 1 measured two periods because each node there has its own schedule, so the crash falls at a random point in each prober's
// period. Here all nodes ping at the same instant, at random, and the crash happens just before:

// %%
var inStep = Options.PAPER.withRoundRobin(false).withTogether(true);
int n = 10;
double periods = meanDelay(cluster(n, () -> new Watch(inStep)).crash(0, ms(999)), 400);
"%d nodes in step: %.2f periods measured, %.2f by the adapted formula"
        .formatted(n, periods, Formulas.firstDetection(n))

// %% tags=["check"]
{
    assert Math.abs(periods - 1.53) < 0.1 && Math.abs(Formulas.firstDetection(10) - 1.53) < 0.005 : periods;
    assert Math.abs(1 / (1 - Math.pow(0.9, 9)) - 1.63) < 0.005 : "the paper's formula";
}
