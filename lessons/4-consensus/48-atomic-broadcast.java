// %% [markdown] tags=["edition:5"]
// # 48 · Atomic broadcast
//
// Copies of a database stay identical only if they apply the same changes in the same order. Atomic broadcast provides that order. You will
// see why it is exactly as hard as consensus, and run Zab, the version inside the coordination service ZooKeeper.
//
// The surprise: Paxos can get every server to agree on an order that would corrupt ZooKeeper's data.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 30–60 min · the assigned readings 60 min |
// | **Needs** | [42](42-paxos.ipynb): Paxos |
// | **Goals** | keep the replicas of a program identical by delivering messages to them in one order; build such an order from consensus, and consensus from such an order; explain what ZooKeeper's protocol adds |
// | **Assumptions** | *network:* delays messages, and loses none; Zab needs links that keep their order · *processes:* crash, except the one that provides consensus in the exercise · *timing:* none for safety |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.AtomicBroadcastFigures.*;
import distsys.algo.order.*;
import distsys.run.Fault;

lesson("48-atomic-broadcast")

// %% [markdown]
// ## 1 · Two replicas, two balances
//
// Two servers, A and B, each keep a copy, or *replica*, of an account with 100 crowns. A is asked to pay in 10 crowns, and B to add 5%
// interest. Each applies its change and sends it to the other, and no message is lost.

// %%
class Account extends Node<Object> {
    record Request(String change) {}                   // a timer plays the customer
    double crowns = 100;

    @Override protected void start() {
        if (id().index() == 0) after(ms(2), new Request("pay in 10"));
        else after(ms(6), new Request("add 5%"));
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Request(String change)) { apply(change); broadcast(change); }
        if (msg instanceof String change) apply(change);
    }
    void apply(String change) {
        crowns = change.equals("pay in 10") ? crowns + 10 : crowns * 1.05;
        log("balance " + crowns);
    }
}

// %%
var naive = cluster(2, Account::new).names("A", "B").latency(constant(ms(10))).run();
accountChart(naive)

// %% [markdown]
// A computes (100 + 10) × 1.05, and B computes 100 × 1.05 + 10. The same changes in a different order: the replicas
// have *diverged*, and nothing will bring them back together.

// %%
var question = "Both changes are payments, one of 10 crowns and one of 5. "
        + "Do the replicas diverge?";
predict(question, "", "yes", "no", "only if a message is late")

// %%
class Payments extends Account {
    @Override void apply(String change) { crowns += change.contains("10") ? 10 : 5; }
}
var paid = balances(cluster(2, Payments::new).run());
reveal(question, paid.getFirst().equals(paid.getLast()) ? "no" : "yes")

// %% [markdown]
// Payments can be made in any order: they *commute*. Lesson 55 builds on such operations. Operations that do not commute need an agreed
// order.
//
// ## 2 · How it works
//
// If replicas start in the same state, and apply the same *deterministic* commands in the same order, they stay identical. This is **state
// machine replication**. We cannot control the order in which messages arrive, so we put a layer between the network and the program:
//
// ```text
//                  receive                                deliver
// network ───────────────────────▶ broadcast layer ───────────────────────▶ program
//           in any order: 2, 1     holds 2 back until     in the agreed
//                                  it has delivered 1     order: 1, 2
// ```
//
// A server *receives* a message when it arrives, but **delivers** it to the program only when its position in the order, its **slot**, is
// certain. Even a server's own messages must wait for their turn.
//
// ### The simplest way: a sequencer
//
// Let one server, the **sequencer**, hand out the slots. The others send it their changes. It numbers them as they arrive and sends them to
// every replica, and the replicas deliver them by number.

// %%
class Sequencer extends Node<Object> {
    record Numbered(int slot, Object change) {}
    int slots;
    @Override protected void receive(NodeId from, Object change) {
        broadcast(new Numbered(++slots, change));
    }
}
class OrderedAccount extends Account {
    Map<Integer, Object> heldBack = new TreeMap<>();
    int next = 1;                                      // the slot to deliver next

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Request(String change)) send(members().getLast(), change);
        if (msg instanceof Sequencer.Numbered(int slot, Object change)) {
            heldBack.put(slot, change);
            if (slot > next) log("holds back slot " + slot);
            while (heldBack.containsKey(next)) apply((String) heldBack.remove(next++));
        }
    }
}

// %%
var sequenced = withSequencer(OrderedAccount::new, Sequencer::new,
        ms(16)).run();                           // the extra delay of slot 1 to B
accountChart(sequenced).rows("A", "sequencer", "B")

// %% [markdown]
// We have delayed the first message to B, so B *receives* slot 2 first. It holds that back, and *delivers* 1 and then 2, just as A does.
// Both end with 115.5 crowns.
//
// ### What exactly is promised
//
// **Atomic broadcast**, also called *total order broadcast*, is such a layer that keeps working when servers crash. It has four guarantees:
//
// - **Validity:** a message that is broadcast by a server that stays up is eventually delivered. (In consensus, the same word means that
//   the decided value was proposed.)
// - **Agreement:** if one server delivers a message, even just before it crashes, so does every server that stays up.
// - **Integrity:** a server delivers a message at most once, and only if it was broadcast.
// - **Total order:** all servers deliver their messages in the same order.
//
// The first three alone are called *reliable broadcast*. There are also other kinds of order. Suppose that Ann posts twice in a chat, and
// Bob replies to her first post before he has seen her second:
//
// ```text
// Ann ──── "Lunch?" ─────────── "I'll pay" ─────▶
//              └───────┐
// Bob ─────────────────▼─────── "Yes" ──────────▶
// ```
//
// | order | the rule | one server may deliver | while another delivers |
// |---|---|---|---|
// | **FIFO** (first in, first out) | each sender's messages stay in order | Lunch? · I'll pay · Yes | **Yes · Lunch?** · I'll pay |
// | **causal** | and a message comes after all that its sender had delivered | Lunch? · I'll pay · Yes | Lunch? · **Yes · I'll pay** |
// | **total** | all servers use the same order, whichever it is | Lunch? · I'll pay · Yes | Lunch? · I'll pay · Yes |
//
// "I'll pay" and "Yes" are *concurrent*: neither sender knew of the other's message. FIFO and causal order let replicas deliver concurrent
// messages in different orders. Our account's two changes are concurrent too, so only total order saves it.
// Total order alone implies neither of the others: all servers might deliver "Yes" first.
//
// ### It is as hard as consensus
//
// Our sequencer has one flaw: it may crash. Suppose that it told only A what is in slot 3. A successor that gives slot 3 to another message
// makes the replicas diverge. So the servers must *agree* on each slot although some of them fail. That is *consensus*
// ([lesson 40](40-consensus-and-flp.ipynb)): servers propose values, and must all decide on the same one of them.
//
// **Atomic broadcast from consensus.** Run one instance of consensus per slot (the exercise says *place*). Servers share their messages by
// reliable broadcast, propose those that are still undelivered, and deliver the decisions in slot order:
//
// | slot | A proposes | B proposes | consensus decides, and both deliver |
// |---|---|---|---|
// | 1 | pay in 10 | add 5% | add 5% |
// | 2 | pay in 10 | pay in 10 | pay in 10 |
//
// To save rounds, an instance can decide on a whole batch of messages, which every server delivers in the same fixed order.
//
// **Consensus from atomic broadcast.** Each server broadcasts its value, and decides on the first that it delivers. Total order and
// agreement make that the same value everywhere.
//
// So the two problems are equivalent, and the FLP result of lesson 40 applies to both: no deterministic protocol can guarantee progress if
// messages may be delayed arbitrarily and one server may crash.
//
// ## 3 · Why ZooKeeper needs more than total order
//
// ZooKeeper is a **primary-backup** system. One server, the primary or **leader**, executes each request and broadcasts the *resulting
// change*, called a **transaction**, to the **followers**. For example, "set x to 1" and "increment x" become `x = 1` and `x = 2`. Such
// changes can safely be replayed after a crash. But each is computed from the state that the previous ones produce: `x = 2` makes sense
// only after `x = 1`. And for speed, the leader sends many without waiting for the earlier ones to be acknowledged; this is *pipelining*.
//
// Paxos (lesson 42) [decides every slot of a log separately](42-paxos.ipynb#From-one-value-to-a-log): a new leader asks a majority, and for
// each slot takes the value of the latest leader. Watch what that permits:
//
// | what happens | the leader's slot 1 | its slot 2 |
// |---|---|---|
// | n0 leads, but its messages are delayed | `x = 1` | `x = 2` |
// | n1 takes over, finds nothing at n2, and stores its own change there | `y = 7` | |
// | n2 takes over, asks n0, and merges slot by slot | `y = 7` | `x = 2` |
//
// All servers agree, but on an increment of a value that x never had. The cure is to recover whole sequences, or **histories**, instead
// of single slots: a new leader continues one server's history, and never merges two. Call a leader's period of office an **epoch**. Zab
// guarantees **primary order**:
//
// - Within an epoch, transactions are delivered in the order in which the leader sent them, without gaps (*local* primary order).
// - Transactions of an earlier epoch are delivered before those of a later one, or never (*global* primary order).
//
// Also, a leader must compute its changes from the right state. So before it broadcasts, it has delivered every transaction of earlier
// epochs that will ever be delivered (*primary integrity*).
//
// ## 4 · Zab: a sequencer that can be replaced
//
// Zab's leader is our sequencer, with two additions. It lets no server deliver a transaction until a *quorum*
// ([lesson 14](../1-the-problem/14-failure-modes.ipynb)), here a majority of the servers, has stored it. And a new leader asks a quorum for
// their histories before it starts. Any two quorums share a server, so the new leader finds everything that has been delivered.
//
// ```text
//  election ──▶ 1 discovery ─────▶ 2 synchronization ─────▶ 3 broadcast
//  suggests     find the most      copy it to a quorum,     propose and commit
//  a leader     recent history     and commit it            new transactions
//     ▲                                                          │
//     └─────────── the leader fails or loses its quorum ─────────┘
// ```
//
// ### While the leader lasts: broadcast
//
// The leader labels each transaction with a **zxid**: the epoch, and a counter that restarts with each epoch. We write 2.1 for the first
// transaction of epoch 2. Zxids are compared by epoch first, so 2.1 is later than 1.3.
//
// 1. The leader sends the transaction in `Propose`, without waiting for earlier ones to finish.
// 2. Each follower appends it to its history on disk, and replies `Ack`.
// 3. When a quorum has it, it is *committed*. The leader sends `Commit`, and the servers deliver it, in zxid order.
//
// All messages travel on FIFO links, in practice TCP connections, so a follower that has a proposal has all the leader's earlier ones too.
// A follower that loses its connection or restarts must synchronize again before it accepts more.
//
// ### When the leader changes: discovery and synchronization
//
// Servers exchange heartbeats, and silence starts an **election**. That only suggests a *prospective* leader, and may even suggest two.
// Safety comes from what follows. Besides its history, each server keeps two numbers on disk:
//
// - `acceptedEpoch`: the latest epoch that it has *promised* to follow. It ignores messages from earlier ones, which shuts out old leaders.
// - `currentEpoch`: the epoch of the latest leader whose history it has *adopted*.
//
// **Discovery.** The prospective leader picks an epoch above every `acceptedEpoch` in a quorum, and sends it in `NewEpoch`. A follower
// promises, unless it has already promised that epoch or a later one, and reports its `currentEpoch` and history in `AckEpoch`. From a
// quorum of reports the leader picks the most recent **whole history**: highest `currentEpoch`, then highest last zxid.
//
// Take five servers, A to E. A led epoch 1 until it was cut off, and B led epoch 2 until it crashed. Now D starts epoch 3, and has three
// reports, including its own:
//
// | server | `currentEpoch` | history | D's choice |
// |---|---|---|---|
// | A | 1 | 1.1 · 1.2 · 1.3 | the longest, but from an older epoch |
// | C | 2 | 1.1 · 2.1 | **the most recent** |
// | D | 2 | 1.1 | the same epoch, but a lower last zxid |
//
// D must keep 2.1: for all it knows, B, C and E stored it, and B delivered it. And D can drop 1.2 and 1.3: epoch 2 began without them, so
// they were never committed.
//
// **Synchronization.** The leader sends the chosen history, here 1.1 · 2.1, in `NewLeader`. Each follower replaces its own, sets
// `currentEpoch`, and replies `Ack`. Once a quorum has done so, the leader is *established*. It sends `Commit`, and the servers deliver
// this initial history. Only then does it propose 3.1, which builds on a settled state.
//
// So an old leader's unfinished proposals are committed if they are in the chosen history, and dropped otherwise, even if that leader is
// still up. (Zab thus promises validity only while a leader stays in office.)
//
// ### Why a delivered transaction is never lost
//
// An epoch has at most one established leader, because each server promises it only once and two quorums overlap. Thanks to FIFO links,
// every server with that `currentEpoch` holds the leader's initial history plus a prefix of its proposals.
//
// Suppose that transaction *t* is committed in epoch *e*, and take the first later leader that completes discovery.
//
// 1. A quorum has stored *t* with `currentEpoch` = *e*. The new leader's quorum shares a server with that one.
// 2. This server stored *t* *before* it promised the new epoch, since afterwards it would have ignored *e*. So its report contains *t*.
// 3. The chosen history is at least as recent as this report. If it is from epoch *e*, it is at least as long, so it contains *t* and
//    everything before it.
// 4. For the leaders after that, the chosen history may also be from an epoch later than *e*. But by the same argument, that epoch began
//    with *t* in its history.
//
// So whatever is committed stays at the front of every later leader's history. That gives total order, and agreement once the servers have
// synchronized with a leader. Primary order holds because histories are only ever copied whole, or extended in order by the current leader.
// Primary integrity holds because a leader commits its initial history before it proposes: a quorum then has the new `currentEpoch`, so an
// older history can never win a discovery again. None of this depends on timing. Progress does: it needs a quorum that stays in touch with
// one leader for long enough.
//
// ### If you know Raft
//
// Raft (lessons 44 and 45) is an atomic broadcast too, and also never mixes two leaders' logs slot by slot. The two differ mainly in how
// they change leaders:
//
// | | Zab | Raft |
// |---|---|---|
// | a leader's period of office | epoch | term |
// | the sequence, and a position in it | history; zxid | log; term and index |
// | normal operation | `Propose`, `Ack`, `Commit` | `AppendEntries` and its reply; a later one carries the commit index |
// | who may lead | any server, since it fetches the most recent history | only a server whose log is at least as up to date as its voters' |
// | repairing the followers | a phase of its own, before any new proposal | entry by entry, during normal operation |
// | an old leader's entries are committed | when a quorum has adopted the initial history | together with the first committed entry of the new term |
// | no gaps, because | links are FIFO | each request names the entry before it |
//
// ## 5 · What if a new leader merges histories?
//
// Let's run the three leaders of section 3, with only the steps that choose a history. Each new leader asks one other server, which makes a
// quorum of two. It takes the more recent history, adds its own changes, and sends the result back. With `merges`, it also fills empty
// slots from the older history, as Paxos would. The leaders take turns here, so we leave out promises and commits. (Zab itself
// waits until a quorum has adopted the history before it adds a change.)

// %%
class Successor extends Node<Object> {
    record Elected() {}                                // a timer
    record NewEpoch() {}
    record AckEpoch(int currentEpoch, List<String> history) {}
    record NewLeader(int epoch, List<String> history) {}
    final boolean merges;
    int currentEpoch;
    List<String> history = new ArrayList<>();

    Successor(boolean merges) { this.merges = merges; }

    @Override protected void start() {
        if (id().index() == 0) adopt(1, List.of("x = 1", "x = 2"));   // only at n0
        else after(ms(25 * id().index() - 20), new Elected());
    }
    @Override protected void receive(NodeId from, Object msg) {
        NodeId neighbour = members().get((id().index() + 1) % size());
        var own = new AckEpoch(currentEpoch, List.copyOf(history));
        switch (msg) {
            case Elected _ -> send(neighbour, new NewEpoch());
            case NewEpoch _ -> send(from, own);
            case AckEpoch other -> {
                adopt(id().index() + 1, choose(own, other));
                if (currentEpoch == 2) history.add("y = 7");          // n1's own change
                send(from, new NewLeader(currentEpoch, List.copyOf(history)));
            }
            case NewLeader leader -> adopt(leader.epoch(), leader.history());
            default -> {}
        }
    }
    List<String> choose(AckEpoch a, AckEpoch b) {
        if (a.currentEpoch() < b.currentEpoch()) return choose(b, a);
        var chosen = new ArrayList<>(a.history());     // the more recent one
        if (merges) chosen.addAll(b.history().stream().skip(chosen.size()).toList());
        return chosen;
    }
    void adopt(int epoch, List<String> chosen) {
        currentEpoch = epoch;
        history = new ArrayList<>(chosen);
    }
}

// %%
Run<Successor> threeLeaders(boolean merges) {
    return cluster(3, () -> new Successor(merges)).latency(constant(ms(5))).run(ms(60));
}
var slotBySlot = threeLeaders(true);
histories(slotBySlot, slotBySlot.node(2).history)

// %% [markdown]
// Follow n2, in the middle. It has `y = 7` in slot 1, and takes `x = 2` for slot 2 from n0's report. The red history is now on a quorum, so
// it will be delivered: an increment without the `x = 1` from which it was computed. Here are the same messages with Zab's rule:

// %%
var keptWhole = threeLeaders(false);
histories(keptWhole, keptWhole.node(2).history)

// %% [markdown]
// n2 keeps the history of epoch 2 whole, so `x = 2` is dropped together with `x = 1`. That is safe, because neither was committed. Under
// *Going further*, section 7 has all three phases in Java, and section 9 tests both rules with the model checker.
//
// ## 6 · Your turn: one order for all
//
// Build atomic broadcast from consensus, as in section 2; you do not need Zab. `MyOrderer` runs on each server. It can use a separate
// instance of consensus for each slot, which its methods and the check call a *place*.
//
// | method | is called when |
// |---|---|
// | `wanted(text)` | this server wants the text delivered on all servers |
// | `told(text)` | another server has sent the text with `tellOthers` |
// | `decided(place, text)` | this text was agreed on for this place. Places are numbered from 1; the decisions may arrive in any order |
//
// | you can call | what happens |
// |---|---|
// | `tellOthers(text)` | the text is sent to all other servers |
// | `propose(place, text)` | the text is proposed for a place. Consensus chooses one of the texts proposed for that place |
// | `deliver(text)` | the text is handed to the program on this server |
//
// All servers must deliver the same texts in the same order, each text once. A server may crash, and then it does not come back. Every text
// that is passed to `wanted` must be delivered on all servers that stay up, even if the server that wanted it crashes right after `wanted`
// has returned.
//
// **Before you write any code:** suppose you propose a text for place 4, and learn that a different text was chosen for that place.
// What do you do?

// %%
class MyOrderer extends Orderer {
    final Set<String> open = new TreeSet<>(), done = new TreeSet<>();
    final Map<Integer, String> places = new TreeMap<>();
    int next = 1;                                                           // the place that is delivered next

    @Override protected void wanted(String text) {
        // BEGIN SOLUTION
        tellOthers(text);
        told(text);
        // END SOLUTION
    }

    @Override protected void told(String text) {
        // BEGIN SOLUTION
        if (done.contains(text)) return;
        open.add(text);
        propose(next, text);
        // END SOLUTION
    }

    @Override protected void decided(int place, String text) {
        // BEGIN SOLUTION
        places.put(place, text);
        while (places.containsKey(next)) {
            String now = places.get(next++);
            open.remove(now);
            if (done.add(now)) deliver(now);
        }
        if (!open.isEmpty()) propose(next, open.iterator().next());
        // END SOLUTION
    }
}

// %%
grade("48-total-order", MyOrderer.class)

// %% [markdown]
// <details><summary>Our answer</summary>
//
// Propose your text again, for the next undecided place.
// </details>

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 7 · Zab in Java
//
// We leave out the election, disks and restarts. Instead, a timer elects n0 for epoch 1, then n1 for epoch 2 and n2 for epoch 3, whether or
// not the old leader is alive. `Ack` and `Commit` name a transaction by its slot, which is the length of the history up to it. The first
// cell has the messages and the state, and the second has the three phases.

// %%
abstract class ZabState extends Node<Object> {
    enum Role { FOLLOWER, DISCOVERING, SYNCING, LEADER }
    record Txn(String zxid, String change) {}          // zxid: "epoch.counter"
    interface Message { int epoch(); }
    record Elected(int epoch) implements Message {}    // the timer
    record NewEpoch(int epoch) implements Message {}
    record AckEpoch(int epoch, int current, List<Txn> history) implements Message {}
    record NewLeader(int epoch, List<Txn> history) implements Message {}
    record Propose(int epoch, Txn txn) implements Message {}
    record Ack(int epoch, int length) implements Message {}
    record Commit(int epoch, int length) implements Message {}

    Role role = Role.FOLLOWER;
    int acceptedEpoch, currentEpoch;
    List<Txn> history = new ArrayList<>();
    List<String> delivered = new ArrayList<>();

    @Override protected void start() {
        after(ms(10 + 100 * id().index()), new Elected(id().index() + 1));
    }
    List<String> changes() {                           // what each leader broadcasts
        return currentEpoch == 1 ? List.of("x = 1", "x = 2")
             : currentEpoch == 2 ? List.of("y = 7") : List.of();
    }
    AckEpoch report() {
        return new AckEpoch(acceptedEpoch, currentEpoch, List.copyOf(history));
    }
    void adopt(List<Txn> initial) {
        currentEpoch = acceptedEpoch;
        history = new ArrayList<>(initial);
    }
    void deliverUpTo(int length) {
        while (delivered.size() < Math.min(length, history.size()))
            delivered.add(history.get(delivered.size()).change());
    }
    void toFollowers(Message msg) { broadcast(msg); }
}

// %%
class Zab extends ZabState {
    Set<NodeId> promised = new TreeSet<>();            // a leader's own state
    AckEpoch best;
    Map<NodeId, Integer> stored = new TreeMap<>();     // how much each server has
    int counter;

    @Override protected void receive(NodeId from, Object message) {
        int epoch = ((Message) message).epoch();
        if (epoch < acceptedEpoch) return;             // RULE 1: keep the promise
        if (epoch > acceptedEpoch) { acceptedEpoch = epoch; role = Role.FOLLOWER; }
        switch (message) {
            case Elected _ -> {
                role = Role.DISCOVERING;
                toFollowers(new NewEpoch(epoch));
                best = report();
                discover(id(), best);
            }
            case NewEpoch _ -> send(from, report());
            case AckEpoch r when role == Role.DISCOVERING -> discover(from, r);
            case NewLeader m -> { adopt(m.history()); acknowledge(from); }
            case Propose m -> { history.add(m.txn()); acknowledge(from); }
            case Ack m when role != Role.FOLLOWER -> count(from, m.length());
            case Commit m -> deliverUpTo(m.length());
            default -> {}
        }
    }
    void acknowledge(NodeId to) { send(to, new Ack(currentEpoch, history.size())); }

    void discover(NodeId from, AckEpoch report) {
        promised.add(from);
        best = choose(best, report);                   // RULE 2: the latest history
        if (promised.size() <= size() / 2) return;     // RULE 3: hear a quorum
        role = Role.SYNCING;
        adopt(best.history());
        toFollowers(new NewLeader(currentEpoch, best.history()));
        count(id(), history.size());
    }
    AckEpoch choose(AckEpoch a, AckEpoch b) {
        if (a.current() != b.current()) return a.current() > b.current() ? a : b;
        return a.history().size() >= b.history().size() ? a : b;
    }
    void count(NodeId from, int length) {
        stored.put(from, length);
        long copies = stored.values().stream().filter(n -> n >= length).count();
        if (copies <= size() / 2) return;              // RULE 4: commit on a quorum
        if (role == Role.LEADER && length <= delivered.size()) return;   // old news
        deliverUpTo(length);
        if (length > 0) toFollowers(new Commit(currentEpoch, length));
        if (role == Role.SYNCING) {                    // now it is established
            role = Role.LEADER;
            changes().forEach(this::propose);
        }
    }
    void propose(String change) {
        history.add(new Txn(currentEpoch + "." + ++counter, change));
        toFollowers(new Propose(currentEpoch, history.getLast()));
        count(id(), history.size());
    }
}

// %% [markdown]
// Here is the broadcast phase of epoch 1. The strip on each card is that server's history.

// %%
var zab = cluster(3, Zab::new).fifo().latency(constant(ms(5)));
cards(zab.run(ms(100)).view()).request("Propose").title("Zab's broadcast phase")
    .note("Propose", "The leader proposes {txn.change}, without waiting for replies.")
    .note("Ack", "The followers confirm that they have stored up to slot {length}.")
    .note("Commit", "A quorum has slot {length}, so every server may deliver it.")
    .diagram()

// %% [markdown]
// Now a change of leader. This time n0's proposals reach only n2, and n0 crashes before it learns that a quorum has them. n1 takes over
// with an empty history. We leave out its messages to n0.

// %%
class SkipsOldLeaders extends Zab {
    @Override void toFollowers(Message msg) {
        for (NodeId peer : peers()) if (peer.index() > id().index()) send(peer, msg);
    }
}

// %%
var failover = cluster(3, SkipsOldLeaders::new).fifo().latency(constant(ms(5)))
    .partition(ms(28), ms(90), 1).crash(0, ms(32)).run(ms(200));
cards(failover.view()).tiers("n1", "n0 n2").request("NewEpoch", 2)
    .title("A change of leader")
    .note("NewEpoch", "Discovery: the prospective leader asks for promises.")
    .note("AckEpoch", "A promise, with the history [{history}]. | A promise.")
    .note("NewLeader", "Synchronization: the leader sends the most recent history.")
    .note("Ack", "A follower confirms that it has stored up to slot {length}.")
    .note("Commit", "The leader commits up to slot {length}.")
    .note("Propose", "Broadcast: only now does the leader propose a new change.")
    .diagram()

// %% [markdown]
// n1 learns of 1.1 and 1.2 from n2's report. It cannot know whether n0 delivered them, so it keeps both, ahead of its own 2.1.
//
// ### 8 · Two experiments
//
// #### Atomic broadcast from consensus
//
// Do three servers that run one consensus per slot ever deliver their nine messages in different orders? The cell uses the library's
// solution, `ByPlaces`, and one extra node that provides consensus. Put in `MyOrderer` to test yours.

// %%
var byConsensus = cluster(3, ByPlaces::new).with(1, Agreement::new)
        .latency(uniform(ms(1), ms(40))).seeds(1, 50);
byConsensus.count("different orders, or an error", run -> disagrees(run))

// %% [markdown]
// #### Zab without FIFO links
//
// The leader proposes `x = 1` to each follower, and `x = 2` a little later; we hide their replies. Click a message, or choose it from the
// list below the picture, and delay it.

// %%
class Paced extends Zab {                  // waits 4 ms before its second proposal
    record Later(String change) {}
    @Override void propose(String change) {
        if (counter == 0) super.propose(change);
        else after(ms(4), new Later(change));
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Later(String change)) super.propose(change);
        else super.receive(from, msg);
    }
}

// %%
// Each server has delivered a prefix of epoch 1's changes, then at most epoch 2's.
boolean inPrimaryOrder(List<? extends ZabState> servers) {
    return servers.stream().map(s -> String.join("", s.delivered))
        .allMatch(changes -> changes.matches("(x = 1(x = 2)?)?(y = 7)?"));
}
var unordered = cluster(3, Paced::new).latency(constant(ms(5))).run(ms(100));
unordered.touch().hide("Ack", "Later").fields("delivered").between(ms(28), ms(70))
    .label("Propose", "{txn.change}").label("Commit", "commit slot {length}")
    .check("never the second change without the first", r -> inPrimaryOrder(r.nodes()))
    .title("Can one late message leave n1 with x = 2 but without x = 1?")

// %% [markdown]
// <details><summary>The answer</summary>
//
// Yes: the first `Propose` to n1. The second overtakes it and is delivered in its place. Delaying the second cannot break the order.
// </details>
//
// ### 9 · Is Zab just Paxos over TCP?
//
// `SlotBySlot` keeps the FIFO links, but merges histories as Paxos would. The *model checker*
// ([lesson 00](../0-start-here/00-start-here.ipynb)) `explore` tries every order of messages and elections. To keep the search small, each
// leader reaches only one follower, and the checker tries both.

// %%
class WholeHistory extends Zab {
    NodeId follower;
    @Override void toFollowers(Message msg) {
        if (follower == null) follower = anyPeer();
        send(follower, msg);
    }
}
class SlotBySlot extends WholeHistory {
    @Override AckEpoch choose(AckEpoch a, AckEpoch b) {
        AckEpoch later = super.choose(a, b), other = later.equals(a) ? b : a;
        var merged = new ArrayList<>(later.history());   // then fill its empty slots
        merged.addAll(other.history().stream().skip(merged.size()).toList());
        return new AckEpoch(later.epoch(), later.current(), List.copyOf(merged));
    }
}

// %%
// Of any two servers' deliveries, one list is a prefix of the other.
boolean inTotalOrder(List<? extends ZabState> servers) {
    var lists = servers.stream().map(s -> s.delivered).toList();
    return lists.stream().allMatch(a -> lists.stream()
        .allMatch(b -> a.size() > b.size() || a.equals(b.subList(0, a.size()))));
}
Exploration<Zab> search(Supplier<Zab> server) {
    return explore(3, server).budget(100_000)            // states, at most
        .always("primary order", s -> inPrimaryOrder(s.nodes()))
        .always("total order", s -> inTotalOrder(s.nodes()));
}
var paxos = search(SlotBySlot::new).fifo();
paxos.verdict(view -> cards(view).tiers("n2", "n0 n1").request("NewEpoch", -1)
    .subtitle("the diagram shows only the last change of leader"))

// %% [markdown]
// The checker has found the run of section 5 on its own. Look at n2's card: it has delivered `y = 7` and then `x = 2`, although no link
// has reordered anything. Zab would have taken the history with `y = 7` whole, and dropped `x = 2` together with `x = 1`:

// %%
var complete = search(WholeHistory::new).fifo();
complete.verdict(view -> cards(view))

// %% [markdown]
// Our protocol needs both FIFO links and whole histories: take away `.fifo()`, and this search finds a violation too. (Paxos could also be
// made safe for ZooKeeper, by allowing only one undecided transaction or batch at a time, but that gives up pipelining.) *Try it:* delete a
// `RULE` line of `Zab`, and run its cell and these two again. Which step of the argument has failed?
//
// <details><summary>What goes wrong without each rule</summary>
//
// 1. A follower reports to the new leader and then still acknowledges the old one, so a commit is missing from its report.
// 2. The new leader keeps its own history, which may lack a committed transaction.
// 3. The new leader hears from no other server, so nothing overlaps with the quorum that committed.
// 4. A leader delivers what only it has stored, and the next leader need not find that.
// </details>
//
// ### 10 · Zab in ZooKeeper
//
// Fetching a whole history from a follower is slow. So the implementation, as Medeiros describes it for version 3.3.3, makes the election
// do the work of discovery. In **Fast Leader Election** each server first votes for itself, and switches whenever it hears of a better
// candidate: one with a higher last zxid, with ties broken by server id. When a quorum agrees, the winner has the highest last zxid in that
// quorum. (Later versions compare `currentEpoch` first, as discovery does.)
//
// A single **recovery phase** then replaces discovery and synchronization. Each follower sends its last zxid, and the leader answers with
// one of three messages:
//
// | message | when the follower | so the follower |
// |---|---|---|
// | `DIFF` | is a little behind | appends the missing transactions |
// | `TRUNC` | has proposals beyond the leader's history | discards them |
// | `SNAP` | is too far behind | loads a snapshot of the whole state |
//
// These shortcuts caused two bugs. First, the implementation took the epoch from the last zxid, and did not keep `acceptedEpoch` and
// `currentEpoch` apart. A server that had raised its epoch but failed to become established would reject the real leader's epoch as too
// old, and loop between election and recovery. The fix was to store both variables. Second, `TRUNC` was sent only to a follower whose last
// zxid was *ahead* of the leader's. A follower with an abandoned proposal from an older epoch appeared to be behind, received only a
// `DIFF`, and kept a transaction that the others had dropped. A proof covers the protocol, not its optimizations. Lesson 49 starts a real
// ZooKeeper, where you can see zxids.

// %% tags=["check"]
{
    assert balances(naive).equals(List.of(115.5, 115.0)) && paid.stream().distinct().count() == 1 : balances(naive);
    assert balances(sequenced).equals(List.of(115.5, 115.5)) : balances(sequenced);
    assert sequenced.logBook().lines().stream().anyMatch(line -> line.text().contains("holds back slot 2")) : "nothing held back";
    for (int i : List.of(0, 2)) {
        assert slotBySlot.node(i).history.equals(List.of("y = 7", "x = 2")) : "merged";
        assert keptWhole.node(i).history.equals(List.of("y = 7")) : "kept whole";
    }
    assert zab.run(ms(100)).nodes().stream().allMatch(s -> s.delivered.equals(List.of("x = 1", "x = 2"))) : "broadcast";
    assert failover.node(0).delivered.isEmpty() && failover.node(0).history.size() == 2 : failover.node(0).history;
    assert Stream.of(1, 2).allMatch(i -> failover.node(i).delivered.equals(List.of("x = 1", "x = 2", "y = 7"))) : "failover";
    assert failover.events().stream().noneMatch(e -> e.kind() == Kind.DELIVER && e.type().equals("Propose") && e.node().index() == 1)
            : "a proposal reached n1";

    BiFunction<Integer, String, ZabState.AckEpoch> report = (current, zxids) ->
            new ZabState.AckEpoch(3, current, Stream.of(zxids.split(" ")).map(zxid -> new ZabState.Txn(zxid, "")).toList());
    var reports = List.of(report.apply(1, "1.1 1.2 1.3"), report.apply(2, "1.1 2.1"), report.apply(2, "1.1"));
    assert reports.stream().reduce(failover.node(1)::choose).orElseThrow() == reports.get(1) : "the worked discovery";

    var toN1 = unordered.trace().ofKind(Kind.SEND).stream().filter(e -> e.type().equals("Propose")).toList();   // to n1, n2, n1, n2
    assert inPrimaryOrder(unordered.nodes()) && inPrimaryOrder(unordered.delaying(toN1.get(2).seq(), ms(20)).nodes()) : "harmless";
    assert unordered.delaying(toN1.get(0).seq(), ms(20)).node(1).delivered.equals(List.of("x = 2")) : "overtaken";
    assert complete.isExhaustive() && complete.holds("primary order") && complete.holds("total order") : "Zab";
    assert search(WholeHistory::new).hasViolation() : "without FIFO links";
    assert paxos.replay("primary order").nodes().stream().anyMatch(s -> s.delivered.equals(List.of("y = 7", "x = 2"))) : "Paxos";
    assert explore(3, SlotBySlot::new).fifo().always("total", s -> inTotalOrder(s.nodes())).holds("total") : "Paxos agrees";
    assert byConsensus.map(run -> deliveries(run)).stream()
            .allMatch(all -> all.stream().distinct().count() == 1 && all.getFirst().size() == 9) : "by consensus";
}

// %% tags=["check"]
class KeepsItsOwn extends WholeHistory {                     // the same as deleting rule 2
    @Override AckEpoch choose(AckEpoch own, AckEpoch other) { return own; }
}
class OnArrival extends Orderer {
    @Override protected void wanted(String text) { tellOthers(text); deliver(text); }
    @Override protected void told(String text) { deliver(text); }
    @Override protected void decided(int place, String text) {}
}
{
    assert search(KeepsItsOwn::new).fifo().hasViolation() : "rule 2";
    assert cluster(3, OnArrival::new).with(1, Agreement::new).latency(uniform(ms(1), ms(40))).seeds(1, 5)
            .map(run -> disagrees(run)).contains(true) : "delivery on arrival";
}

// %% tags=["check"] without="RULE 1"
assert search(WholeHistory::new).fifo().hasViolation() : "rule 1";

// %% tags=["check"] without="RULE 3"
assert search(WholeHistory::new).fifo().hasViolation() : "rule 3";

// %% tags=["check"] without="RULE 4"
assert search(WholeHistory::new).fifo().hasViolation() : "rule 4";

// %% [markdown]
// ### The readings
//
// - Wikipedia: [*Atomic broadcast*](https://en.wikipedia.org/wiki/Atomic_broadcast) and
//   [*State machine replication*](https://en.wikipedia.org/wiki/State_machine_replication). 20 minutes.
// - André Medeiros,
//   [*ZooKeeper's atomic broadcast protocol: Theory and practice*](http://www.tcs.hut.fi/Studies/T-79.5001/reports/2012-deSouzaMedeiros.pdf)
//   (2012). 40 minutes.

// %% [markdown] tags=["written:48-reading"]
// **Read Medeiros's paper and answer these questions.** One or two sentences each.
//
// 1. What does a new leader do before it sends its first change?
// 2. How does the protocol as published differ from the one implemented in ZooKeeper?
// 3. Why are the channels between servers TCP connections?
//
// <details><summary>Our answers, and three points yours should cover. Write yours first.</summary>
//
// **1.** It makes sure that a majority has accepted its epoch and will reject earlier ones. It then takes the most recent history in that
// majority, and makes its followers adopt it. **2.** In ZooKeeper the election already finds the server with the latest history, so nothing
// has to be fetched from a follower; the discovery and synchronization phases are merged. **3.** They keep messages in order, so no server
// receives a change without the one before it.
//
// **Score yourself**, one point for each of these:
//
// 1. A new leader makes its followers adopt the existing history before it sends anything new.
// 2. ZooKeeper elects the server with the latest history.
// 3. TCP keeps the changes in order, without gaps.
// </details>

// %% [markdown]
// ### Eight questions
//
// 1. One server numbers all messages, and every server delivers them in numerical order. Is that atomic broadcast?
// 2. Two replicas of a program get the same messages in the same order, and still diverge. How is that possible?
// 3. Causal order is not enough for the account in section 1. Why not?
// 4. A server delivers a message and crashes immediately afterwards. Must the others deliver it?
// 5. Given consensus, you can build atomic broadcast. Which of the two does Raft's log give you?
// 6. Zab's counter restarts with each epoch. Can two changes have the same zxid?
// 7. Why does Paxos allow `y = 7` in slot 1, although n0 had put `x = 1` there?
// 8. Your program reads the time of day when it handles a message. What happens to the replicas?
//
// <details><summary>Short answers</summary>
//
// 1. Yes, until that server crashes. · 2. The program is not deterministic: it uses random numbers, reads the clock, or iterates over a
//    hash table in a different order. · 3. Neither change caused the other, so they may arrive in either order. · 4. Yes: otherwise a
//    client may have seen the effect of a message that the surviving servers never deliver. · 5. Both. · 6. No, because an epoch has only
//    one leader. · 7. Nothing was chosen for slot 1, so any value is possible. · 8. They diverge. Put the time into the message
//    instead.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | atomic broadcast | broadcast in which all servers deliver the same messages in the same order; also *total order broadcast* |
// | primary order | what one leader has sent is delivered in its order and without gaps, and before anything from later leaders |
// | zxid | the identifier of a transaction in Zab: the epoch of its leader, and a counter that restarts with each epoch |
//
// ### Further
//
// - Change your `MyOrderer` so that the servers agree on all pending texts together instead of one at a time. How many decisions does it
//   need then?
// - Suppose that the leaders broadcast commands such as `x = x + 1` instead of results. Does the run of `SlotBySlot` still do any harm?
// - Let a leader of `Zab` propose before a quorum has acknowledged `NewLeader`. Which sentence of the argument needs another look?
