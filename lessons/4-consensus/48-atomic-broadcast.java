// %% [markdown]
// # 48 · Atomic broadcast
//
// | | |
// |---|---|
// | **Time** | core 60 min: sections 1 to 6 with the exercise · the readings 60 min |
// | **Needs** | lesson 00: how a cell runs. Lesson 40 explains what consensus is |
// | **You can then** | keep copies of a program identical by giving them one order of messages; build such an order from consensus, and consensus from such an order; explain what ZooKeeper's protocol adds |
// | **Its model** | *network:* delays messages, and loses none · *processes:* crash, except the one that provides consensus · *timing:* none |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.order.*;

lesson("48-atomic-broadcast", "0.1")

// %% [markdown]
// ## 1 · Two copies, two sums
//
// An account with 100 crowns is kept on two servers. One receives a payment of 10 crowns, the other adds 5% interest. Each tells the other immediately, and no message is lost.

// %%
class Account extends Node<String> {
    double crowns = 100;

    void change(String what) { crowns = what.equals("pay in 10") ? crowns + 10 : crowns * 1.05; }

    @Override protected void start() {
        String mine = id().index() == 0 ? "pay in 10" : "add 5 %";
        change(mine);
        broadcast(mine);
    }
    @Override protected void receive(NodeId from, String what) { change(what); }
}
var account = cluster(2, Account::new).run();

assert account.node(0).crowns != account.node(1).crowns;
System.out.println("n0 has %.2f crowns, n1 has %.2f".formatted(account.node(0).crowns, account.node(1).crowns))

// %% [markdown]
// Both servers have made the same changes, in a different order. They will never agree again.
//
// ## 2 · Predict

// %%
var question = "Both changes are payments, one of 10 crowns and one of 5. Do the replicas diverge?";
predict(question, "", "yes", "no", "only if a message is late")

// %%
reveal(question, "no")

// %% [markdown]
// Payments can be made in any order: they *commute*. Lesson 55 builds on such operations. For everything else, all copies must do the same things in the same order. A program that is copied in this way
// is a *replicated state machine*. What it needs is **atomic broadcast**, also called *total order broadcast*:
//
// - all servers deliver the same messages in the same order;
// - what one server delivers, every server that stays up delivers.
//
// ## 3 · As hard as consensus
//
// Suppose that you are given an atomic broadcast. Then consensus takes one line: every server broadcasts its proposed value, and all choose the first one that is delivered.

// %%
List<List<String>> delivered(Run<Node<?>> run) { return run.nodes().stream().filter(node -> node instanceof Orderer).map(node -> ((Orderer) node).delivered()).toList(); }

var ordered = cluster(3, ByPlaces::new).with(1, Agreement::new).latency(uniform(ms(1), ms(40))).seeds(1, 1_000).map(run -> delivered(run));

assert ordered.stream().allMatch(lists -> lists.stream().distinct().count() == 1 && lists.getFirst().size() == 9);
System.out.println("seed 1: " + ordered.getFirst().getFirst() + ", on all three servers");
System.out.println("so all choose " + ordered.getFirst().getFirst().getFirst())

// %% [markdown]
// And the other way round? That is how `ByPlaces` works: it is given a consensus, and uses it again and again. Which message is at place 1? Which one is at place 2? So neither problem is harder than
// the other. Whatever lesson 40 says about consensus holds for atomic broadcast, too: no deterministic program can guarantee it if messages may take any time and one server may crash.
//
// ## 4 · The change before it
//
// ZooKeeper has a protocol of its own, **Zab**. Why not run Paxos for each place? ZooKeeper's leader sends *changes*, and each is computed from the result of the one before: first `x = 1`, then
// `x = x + 1` as `x = 2`. The leader does not wait for the first before it sends the second. Now it crashes, and n1 takes over. As in Paxos, n1 asks a majority what may have been agreed on, place by place, and
// fills an empty place with a change of its own.

// %%
class Pipeline extends Node<Object> {
    record Put(int place, String change) {}
    record TakeOver() {}
    record Ask() {}
    record Have(TreeMap<Integer, String> log) {}
    final TreeMap<Integer, String> log = new TreeMap<>();
    List<String> result = List.of();

    @Override protected void start() {
        if (id().index() == 0) for (var put : List.of(new Put(1, "x = 1"), new Put(2, "x = 2"))) send(members().get(2), put);
        if (id().index() == 1) after(ms(50), new TakeOver());
    }
    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Put(int place, String change) -> log.put(place, change);
            case TakeOver t -> send(members().get(2), new Ask());
            case Ask ask -> send(from, new Have(new TreeMap<>(log)));
            case Have(TreeMap<Integer, String> theirs) -> {
                int last = theirs.keySet().stream().mapToInt(place -> place).max().orElse(0);
                result = IntStream.rangeClosed(1, last).mapToObj(place -> theirs.getOrDefault(place, "y = 7")).toList();
            }
            default -> { }
        }
    }
}
boolean isTorn(distsys.run.explore.State<Pipeline> s) { return s.node(1).result.equals(List.of("y = 7", "x = 2")); }

var paxos = explore(3, Pipeline::new).sometimes("the second change without the first", s -> isTorn(s));

assert paxos.holds("the second change without the first");
paxos.spaceTime("the second change without the first")

// %% [markdown]
// Each place has one value, as Paxos guarantees. But `x = 2` was computed after `x = 1`, and now something else is in the first place. If the messages are *commands*, that does no harm; if they are
// results, as here, it does.
//
// Zab guarantees more, **primary order**: what one leader has sent is delivered in its order, and without gaps. To begin with, that takes links that keep messages in order (*FIFO*, first in, first
// out), as TCP does. A server that has the second change then has the first one, too. Here is the same takeover on such links:

// %%
var zab = explore(3, Pipeline::new).fifo().always("never the second without the first", s -> !isTorn(s));

assert zab.isExhaustive() && zab.holds("never the second without the first");
zab

// %% [markdown]
// This accident is gone. But the run is not Zab yet, whatever its variable is called: n1 still takes over as in Paxos, place by place. **FIFO links are necessary, and not sufficient.** All it takes to
// bring the accident back is a third leader:
//
// 1. n0 stores `x = 1` and `x = 2`, and crashes before either change reaches another server.
// 2. n1 takes over with the votes of n1 and n2, finds nothing, and stores `y = 7` at place 1. Before that reaches another server, n1 is replaced, too.
// 3. n0 is back, and n2 takes over: it asks n0 and n1. For place 1 Paxos prefers the value of the later leader, `y = 7`. For place 2 there is only `x = 2`.
//
// Every link has kept its order, and the second change is there without the first. What prevents this is the other half of Zab. A new leader does not pick the best value for each place: it takes over
// **one server's whole history**, the latest that it finds in a majority. It brings the other servers to that history before it sends anything of its own. Here the latest history is n1's, so `x = 2`
// goes when `x = 1` goes.
//
// Each change has a number of two parts, the **zxid**: the *epoch*, which grows with each leader, and a counter that restarts with each epoch. Lesson 49 starts a real ZooKeeper, where you can see them.
//
// ## 5 · Your turn: one order for all (30 min)
//
// `MyOrderer` runs on each server. It can use consensus, separately for each place.
//
// | method | is called when |
// |---|---|
// | `wanted(text)` | this server wants the text delivered on all servers |
// | `told(text)` | another server has sent the text with `tellOthers` |
// | `decided(place, text)` | this text was agreed on for this place. Places count from 1; the decisions may arrive in any order |
//
// | you can call | and |
// |---|---|
// | `tellOthers(text)` | the text is sent to all other servers |
// | `propose(place, text)` | the text is proposed for a place. One of the texts proposed for a place is decided |
// | `deliver(text)` | the text is handed to the program on this server |
//
// All servers deliver the same texts in the same order, each text once. A server may crash, and then it does not come back. Every text that a server has wanted is delivered on all servers that stay up, even if the server that wanted it crashes right after `wanted` has returned.
//
// **Before you write:** you propose a text for place 4, and learn that a different one was decided there. What do you do?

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
// <details><summary>What we would have said before writing it</summary>
//
// Propose it again, for the next place that is not decided.
// </details>
//
// ## 6 · Keep the account
//
// With such an order the two copies of section 1 stay identical, whatever the changes are. With how many of 1,000 seeds do three servers end up with different orders? The cell uses the library's
// class; put yours in its place.

// %%
cluster(3, ByPlaces::new).with(1, Agreement::new).latency(uniform(ms(1), ms(40))).seeds(1, 1_000).count("two orders", run -> run.failed() || delivered(run).stream().distinct().count() > 1)

// %% [markdown]
// ## The readings
//
// - Wikipedia: [*Atomic broadcast*](https://en.wikipedia.org/wiki/Atomic_broadcast) and [*State machine replication*](https://en.wikipedia.org/wiki/State_machine_replication). 20 minutes.
// - André Medeiros, [*ZooKeeper's atomic broadcast protocol: Theory and practice*](http://www.tcs.hut.fi/Studies/T-79.5001/reports/2012-deSouzaMedeiros.pdf), 2012. 40 minutes.

// %% [markdown] tags=["written:48-reading"]
// **Read Medeiros and answer.** One or two sentences each.
//
// 1. What does a new leader do before it sends its first change?
// 2. What is the difference between the protocol as published and the one in ZooKeeper?
// 3. Why are the channels between servers TCP connections?
//
// <details><summary>Our answers, and three points yours should cover. Write yours first.</summary>
//
// **1.** It makes sure that a majority follows its epoch and no earlier one, takes the latest history in that majority, and brings all servers to it. **2.** In ZooKeeper the election already finds the
// server with the latest history, so nothing has to be fetched from a follower; the phases of discovery and synchronization become one. **3.** They keep messages in order, so no server has a change
// without the one before it.
//
// **Score yourself**, one point for each of these:
//
// 1. First the old history, then something new.
// 2. The leader is elected for its history.
// 3. Order without gaps.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. One server numbers all messages, and every server delivers them by number. Is that atomic broadcast?
// 2. Two copies of a program get the same messages in the same order, and still end up different. How?
// 3. Causal order (lesson 15) is not enough for the account. Why?
// 4. A server delivers a message and crashes immediately afterwards. Must the others deliver it?
// 5. Given consensus, you can build atomic broadcast. Which of the two does Raft's log give you?
// 6. Zab's counter restarts with each epoch. Can two changes have the same zxid?
// 7. Why does Paxos allow `y = 7` in section 4?
// 8. Your program asks for the time of day when it handles a message. What happens to the copies?
//
// <details><summary>Short answers</summary>
//
// 1. Yes, until that server crashes. · 2. The program uses random numbers, asks for the time, or goes through a hash table in a different order. · 3. Neither change caused the other, so they may arrive
//    in either order. · 4. Yes: otherwise a client may have seen something that never happened. · 5. Both. · 6. No, because an epoch has only one leader. · 7. Nothing was agreed on for place 1, so any
//    value is possible. · 8. They diverge: put the time into the message.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | atomic broadcast | broadcast in which all servers deliver the same messages in the same order; also *total order broadcast* |
// | primary order | what one leader has sent is delivered in its order and without gaps, and before anything from later leaders |
//
// ## Further
//
// - Let `ByPlaces` agree on all open texts together instead of one at a time. How many decisions does it need then?
// - In `Pipeline`, send commands, `x = x + 1`, instead of results. Does the accident still do harm?
