// %% [markdown]
// # 48 · Atomic broadcast
//
// | | |
// |---|---|
// | **Time** | core 60 min: sections 1 to 6 with the exercise · the readings 60 min |
// | **Needs** | lesson 00: how a cell runs. Lesson 40 explains what consensus is |
// | **You can then** | keep the replicas of a program identical by delivering messages to them in one order; build such an order from consensus, and consensus from such an order; explain what ZooKeeper's protocol adds |
// | **Its model** | *network:* delays messages, and loses none · *processes:* crash, except the one that provides consensus · *timing:* none |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.order.*;

lesson("48-atomic-broadcast", "0.1")

// %% [markdown]
// ## 1 · Two replicas, two balances
//
// A bank account with a balance of 100 crowns is replicated on two servers. One server receives a payment of 10 crowns into the account,
// while the other adds 5% interest. Each immediately sends its change to the other, and no message is lost.

// %%
class Account extends Node<String> {
    double crowns = 100;

    void change(String what) { crowns = what.equals("pay in 10") ? crowns + 10 : crowns * 1.05; }

    @Override protected void start() {
        String mine = id().index() == 0 ? "pay in 10" : "add 5%";
        change(mine);
        broadcast(mine);
    }
    @Override protected void receive(NodeId from, String what) { change(what); }
}
var account = cluster(2, Account::new).run();

assert account.node(0).crowns != account.node(1).crowns;
System.out.println("n0 has %.2f crowns, n1 has %.2f".formatted(account.node(0).crowns, account.node(1).crowns))

// %% [markdown]
// Both servers have made the same changes, but in a different order. The replicas have *diverged*, and nothing will bring them back into
// agreement.
//
// ## 2 · Predict

// %%
var question = "Both changes are payments, one of 10 crowns and one of 5. Do the replicas diverge?";
predict(question, "", "yes", "no", "only if a message is late")

// %%
class Payments extends Account {
    @Override void change(String what) { crowns += what.equals("pay in 10") ? 10 : 5; }     // 5 crowns instead of 5%
}
var paid = cluster(2, Payments::new).run();

assert paid.node(0).crowns == paid.node(1).crowns;
System.out.println("n0 has %.2f crowns, n1 has %.2f".formatted(paid.node(0).crowns, paid.node(1).crowns));
reveal(question, "no")

// %% [markdown]
// Payments can be made in any order: they *commute*. Lesson 55 builds on such operations. If operations do not commute, all replicas must
// apply the same changes in the same order. A program that is replicated in this way is a *replicated state machine*. It needs **atomic
// broadcast**, also called *total order broadcast*. We say that a server *delivers* a message when it hands the message to the program.
// Atomic broadcast has four properties:
//
// - *validity*: a message that is broadcast by a server that stays up is eventually delivered;
// - *agreement*: if one server delivers a message, so does every server that stays up;
// - *integrity*: a server delivers a message at most once, and only if it was broadcast;
// - *total order*: all servers deliver their messages in the same order.
//
// ## 3 · Atomic broadcast is as hard as consensus
//
// If you have atomic broadcast, consensus takes only one line: every server broadcasts its proposed value, and they all choose the first
// value that is delivered. The next cell uses the library's atomic broadcast, `ByPlaces`.

// %%
List<List<String>> delivered(Run<Node<?>> run) { return run.nodes().stream().filter(node -> node instanceof Orderer).map(node -> ((Orderer) node).delivered()).toList(); }

var ordered = cluster(3, ByPlaces::new).with(1, Agreement::new).latency(uniform(ms(1), ms(40))).seeds(1, 1_000).map(run -> delivered(run));

assert ordered.stream().allMatch(lists -> lists.stream().distinct().count() == 1 && lists.getFirst().size() == 9);
System.out.println("seed 1: " + ordered.getFirst().getFirst() + ", on all three servers");
System.out.println("so all choose " + ordered.getFirst().getFirst().getFirst())

// %% [markdown]
// The reverse works too: `ByPlaces` builds atomic broadcast from consensus. It runs consensus once to decide which message comes first
// (*place* 1 in the order), again for place 2, and so on. So neither problem is harder than the other. Whatever lesson 40 says about
// consensus holds for atomic broadcast, too: no deterministic protocol can guarantee all four properties if messages may be delayed
// arbitrarily and one server may crash.
//
// ## 4 · Why Zab is not Paxos
//
// The coordination service ZooKeeper has an atomic broadcast protocol of its own, **Zab**. Why doesn't it just run Paxos for each place?
// ZooKeeper's leader sends state *changes*, and each is computed from the result of the one before: first `x = 1`, then `x = x + 1`, which
// is sent as `x = 2`. The leader does not wait for the first change to be acknowledged before it sends the second; this is called
// *pipelining*.
//
// Now suppose that the leader, n0, falls silent, and another server takes over with a higher *epoch*, Zab's word for a ballot. As in
// multi-Paxos (lesson 42), the new leader collects the logs of a majority: here, its own log and that of a second server, its *partner*.
// For each place, the new leader picks the change with the highest epoch. If place 1 is empty, it puts a change of its own there, `y = 7`.
// At first we allow only one takeover.

// %%
class Pipeline extends Node<Object> {
    record Put(int epoch, int place, String change) {}
    record TakeOver() {}
    record Ask(int epoch) {}
    record Have(TreeMap<Integer, Put> log) {}
    final TreeMap<Integer, Put> log = new TreeMap<>();
    final int mine = id().index() + 1;                                      // the epoch in which this server leads
    int promised;                                                           // it ignores lower epochs
    List<String> result = List.of();                                        // the log with which it begins to lead

    NodeId partner() { return members().get(mine == 3 ? 0 : 2); }           // the two of them are a majority

    /** Paxos: for each place, the change with the highest epoch. */
    TreeMap<Integer, Put> merged(TreeMap<Integer, Put> theirs) {
        var all = new TreeMap<>(log);
        theirs.forEach((place, put) -> all.merge(place, put, (a, b) -> a.epoch() > b.epoch() ? a : b));
        return all;
    }
    void put(int place, String change) {
        log.put(place, new Put(mine, place, change));
        send(partner(), log.get(place));
    }
    @Override protected void start() {
        if (mine == 1) { put(1, "x = 1"); put(2, "x = 2"); } else after(ms(50 * mine), new TakeOver());
    }
    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Put put when put.epoch() >= promised -> log.put(put.place(), put);
            case TakeOver t -> { promised = mine; send(partner(), new Ask(mine)); }
            case Ask(int epoch) when epoch > promised -> { promised = epoch; send(from, new Have(new TreeMap<>(log))); }
            case Have(var theirs) -> {
                var all = merged(theirs);
                all.putIfAbsent(1, new Put(mine, 1, "y = 7"));
                result = all.values().stream().map(Put::change).toList();
                all.forEach((place, put) -> put(place, put.change()));
            }
            default -> { }
        }
    }
}

// %%
boolean isWhole(Run<Pipeline> run) {
    return run.nodes().stream().noneMatch(s -> s.result.contains("x = 2") && !s.result.contains("x = 1"));
}
var handover = cluster(3, Pipeline::new).latency(constant(ms(10))).run(ms(140));

assert isWhole(handover) && !isWhole(handover.delaying(1, ms(120))) && isWhole(handover.delaying(2, ms(120)));
handover.touch().fields("result").title("Can one late message leave n1 with x = 2 but without x = 1?")
        .check("never the second change without the first", r -> isWhole(r))

// %% [markdown]
// It can: n0's first `Put`, if it reaches n2 after n1's `Ask`. Delaying the second `Put` instead does no harm. The explorer finds the
// same flaw:

// %%
boolean isTorn(distsys.run.explore.State<Pipeline> s) { return any(s, server -> server.result.contains("x = 2") && !server.result.contains("x = 1")); }

var rule = "never the second change without the first";
Exploration<Pipeline> takeovers(int most, Supplier<Pipeline> server) { return explore(3, server).timeouts(most).always(rule, s -> !isTorn(s)); }

/** A message in brief: its type, and the changes in it. */
String brief(String message) {
    var changes = Stream.of("x = 1", "x = 2", "y = 7").filter(message::contains).toList();
    return message.replaceAll("\\(.*", "") + (message.startsWith("Ask") ? "" : " " + changes);
}
SpaceTime accident(Exploration<Pipeline> search) {
    return search.spaceTime(rule).saying(text -> brief(text)).fields("result").relabel("x = 1 is missing").subtitle("the shortest run that goes wrong");
}
var paxos = takeovers(1, Pipeline::new);

assert !paxos.holds(rule);
accident(paxos).title("The second change overtakes the first, so the new leader has x = 2 without x = 1")

// %% [markdown]
// Each place has one value, as Paxos guarantees. But `x = 2` was computed from `x = 1`, and place 1 now holds a different change. That is
// harmless if the messages are *commands*, but not if they are computed results, as they are here.
//
// Zab gives a stronger guarantee, called **primary order**: a leader's changes are delivered in the order in which it sent them, and
// without gaps. Zab's first rule is that links must keep messages in order (*FIFO*, first in, first out), as TCP does. With such links, a
// server that has the second change also has the first, so the run above cannot happen. Is Zab just Paxos over TCP, then? Let's allow a
// second takeover:

// %%
var twice = takeovers(2, Pipeline::new).fifo();

assert takeovers(1, Pipeline::new).fifo().holds(rule) && !twice.holds(rule);
accident(twice).arriving().title("Links keep messages in order, but n2 mixes two leaders’ logs and gets y = 7, x = 2")

// %% [markdown]
// 1. n0 stores `x = 1` and `x = 2`, and both messages are delayed.
// 2. n1 takes over, finds n2's log empty, and puts `y = 7` at place 1. n2 stores that change, and ignores n0's two messages, because their
//    epoch is over.
// 3. n2 takes over, and asks for n0's log, which has both `x = 1` and `x = 2`.
// 4. For place 1, Paxos picks the change of the later leader, `y = 7`. For place 2 there is only `x = 2`.
//
// **FIFO links are not enough.** Zab needs a second rule to prevent this run. A new leader does not pick the best value for each place: it
// adopts **one server's whole history** (that server's entire log), choosing the most recent of those it has collected from a majority.
// Here that is the history with `y = 7`, so `x = 2` is dropped together with `x = 1`. We override the method `merged`, and try all four
// combinations of the two rules:

// %%
class WholeHistory extends Pipeline {
    /** A later epoch wins; within an epoch, the longer history does. */
    int rank(TreeMap<Integer, Put> history) { return history.isEmpty() ? 0 : 100 * history.lastEntry().getValue().epoch() + history.lastKey(); }

    @Override TreeMap<Integer, Put> merged(TreeMap<Integer, Put> theirs) { return new TreeMap<>(rank(theirs) > rank(log) ? theirs : log); }
}
String verdict(Exploration<Pipeline> search) { return search.holds(rule) ? "holds" : "FAILS"; }

var byPlace = takeovers(2, Pipeline::new);
var whole = takeovers(2, WholeHistory::new);
var zab = whole.fifo();

assert !byPlace.holds(rule) && !whole.holds(rule) && zab.isExhaustive() && zab.holds(rule);
System.out.println(rule + ":\n                 any order   FIFO links");
System.out.println("place by place   " + verdict(byPlace) + "       " + verdict(twice));
System.out.println("whole history    " + verdict(whole) + "       " + verdict(zab))

// %% [markdown]
// Both rules are needed. (Our model has only these two rules of Zab. Before a real leader sends any change of its own, it also makes a
// majority adopt the chosen history.)
//
// Each change has an identifier, its **zxid**, which consists of two numbers: the epoch, which increases with each new leader, and a
// counter that restarts with each epoch. Lesson 49 starts a real ZooKeeper, where you can see zxids.
//
// ## 5 · Your turn: one order for all (30 min)
//
// `MyOrderer` runs on each server. It can use a separate instance of consensus for each place.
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
//
// ## 6 · Back to the account
//
// With atomic broadcast, the two replicas from section 1 stay identical, whatever the changes are. In how many of 1,000 runs do three
// servers end up with different orders? The cell uses the library's `ByPlaces`; replace it with `MyOrderer` to test your own class.

// %%
cluster(3, ByPlaces::new).with(1, Agreement::new).latency(uniform(ms(1), ms(40))).seeds(1, 1_000).count("two orders", run -> run.failed() || delivered(run).stream().distinct().count() > 1)

// %% [markdown]
// ## The readings
//
// - Wikipedia: [*Atomic broadcast*](https://en.wikipedia.org/wiki/Atomic_broadcast) and [*State machine replication*](https://en.wikipedia.org/wiki/State_machine_replication). 20 minutes.
// - André Medeiros, [*ZooKeeper's atomic broadcast protocol: Theory and practice*](http://www.tcs.hut.fi/Studies/T-79.5001/reports/2012-deSouzaMedeiros.pdf), 2012. 40 minutes.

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
// ## Eight questions
//
// 1. One server numbers all messages, and every server delivers them in numerical order. Is that atomic broadcast?
// 2. Two replicas of a program get the same messages in the same order, and still diverge. How is that possible?
// 3. Causal order (lesson 15) is not enough for the account in section 1. Why not?
// 4. A server delivers a message and crashes immediately afterwards. Must the others deliver it?
// 5. Given consensus, you can build atomic broadcast. Which of the two does Raft's log give you?
// 6. Zab's counter restarts with each epoch. Can two changes have the same zxid?
// 7. Why does Paxos allow `y = 7` in section 4?
// 8. Your program reads the time of day when it handles a message. What happens to the replicas?
//
// <details><summary>Short answers</summary>
//
// 1. Yes, until that server crashes. · 2. The program is not deterministic: it uses random numbers, reads the clock, or iterates over a
//    hash table in a different order. · 3. Neither change caused the other, so they may arrive in either order. · 4. Yes: otherwise a
//    client may have seen the effect of a message that the surviving servers never deliver. · 5. Both. · 6. No, because an epoch has only
//    one leader. · 7. Nothing was agreed on for place 1, so any value is possible. · 8. They diverge. Put the time into the message
//    instead.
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
// - Change `ByPlaces` so that the servers agree on all pending texts together instead of one at a time. How many decisions does it need
//   then?
// - In `Pipeline`, send commands such as `x = x + 1` instead of results. Do the runs in section 4 still do any harm?
