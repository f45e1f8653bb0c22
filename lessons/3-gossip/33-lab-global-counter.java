// %% [markdown] tags=["edition:7"]
// # 33 · Lab: a global counter
//
// **How can many servers count together, without waiting for each other and without losing a single addition?**
//
// A museum has a server at each of its doors, `north` and `south`, that shows how many visitors are inside. Each server counts those who
// enter there, and sends its new number to the other, which keeps the greater one.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.CounterFigures.*;
import static distsys.figures.TwoDoors.*;
import distsys.algo.crdt.*;
import distsys.algo.crdt.Asked.*;
import distsys.algo.swim.Memberlist;
import distsys.algo.swim.Options;
import distsys.see.StateTimeline;

lesson("33-lab-global-counter")

// %% jupyter={"source_hidden": true}
// Drawing: two servers that each keep the greater number
visitorsVanish()

// %% [markdown]
// Four visitors enter at the north door, and before that news arrives, three enter at the south door. No message is lost, and the servers
// agree, yet three visitors have vanished. As in all our gossip so far, only one of two concurrent writes survives.
//
// We could keep the number in one central store, but a server that cannot reach it could not count. In this lab you build a counter that
// keeps counting when the network fails, and still ends up exact.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 1: 10–15 min, 2: 30–65 min · the reading 20 min |
// | **Needs** | [30](30-epidemics.ipynb): rumours and anti-entropy · [31](31-swim.ipynb): membership and piggybacking |
// | **Goals** | write a counter that every server can change without asking the others; explain when two replicas can be merged; build on a membership library; explain why such a counter cannot enforce a limit |
// | **Assumptions** | Messages between servers may be lost, delayed or duplicated, and partitions are short. Servers crash, and come back with their disks. Timing affects only how soon the result is reached. |

// %% [markdown]
// ## 1 · What should a merge do?
//
// If the servers don't wait for each other, their replicas of the counter will differ, so we need a rule to **merge** two replicas into
// one. Can any rule do better than keeping the greater number? Suppose that two replicas showed the same number, lost
// contact, and went on counting.

// %%
var question = "One replica shows 5, the other 3. "
        + "What should both show after a merge?";
predict(question, "", "3", "5", "8", "the two numbers are not enough to tell")

// %% jupyter={"source_hidden": true}
// The answer to the prediction
reveal(question, MERGE_ANSWER)

// %% [markdown]
// It depends on what they showed when they lost contact. If that was 0, there are 8 visitors, and if it was 3, there are only 5. The
// trouble is that a single number does not say *which* visitors it includes. If we add the two numbers, those that both replicas know about
// are counted twice. If we keep the greater, we drop those that only the smaller one includes.
//
// <!-- end of reveal -->
//
// ## 2 · One total per server
//
// Keeping the greater *would* be right if the museum had just one door. That door's total only grows, so if you hear both "4" and "6", you
// know that the 6 is the later report, and that it includes the 4.
//
// So let's keep a separate total for each door, and write [4, 1] for "4 have entered in the north, and 1 in the south". A server adds only
// to its own total, and shows the sum of all of them. To merge, it keeps the greater total *for each door*, so that [4, 1] and [2, 3] give
// [4, 3]. This is the **G-counter**, or *grow-only* counter.

// %%
record Totals(int north, int south) {
    Totals add(int door, int people) {
        return door == NORTH ? new Totals(north + people, south)
                             : new Totals(north, south + people);
    }
    int value() { return north + south; }
    Totals merge(Totals other) {
        return new Totals(Math.max(north, other.north), Math.max(south, other.south));
    }
}
var gCounter = new Counter<>(Totals::new, Totals::north, Totals::south, Totals::merge);
enterAndMerge(gCounter)

// %% [markdown]
// Here are our replicas that show 5 and 3, and this time we can see which visitors each includes. Both know of the first two in the south,
// and the merged row takes the longer line of blocks for each door. Let more visitors in on both sides, and try to make the merge miscount.
// You can't: the two servers change different totals, so neither write has to lose.
//
// Why send totals, and not simply "add 4"? Because gossip delivers the same news many times, by many routes and in any order. A second "add
// 4" would count four more visitors, while a second [4, 0] changes nothing. A merge can cope with all that if it has three properties, and
// taking the maximum has all three:
//
// | it does not matter | because the merge is | that is |
// |---|---|---|
// | how often a state arrives | **idempotent** | merge(a, a) = a |
// | in which order states arrive | **commutative** | merge(a, b) = merge(b, a) |
// | whether a state arrives directly, or merged into another server's | **associative** | merge(merge(a, b), c) = merge(a, merge(b, c)) |

// %% [markdown]
// ### Your turn: the counter that only grows
//
// Write a G-counter for any number of servers. Each object is the replica of one server, `me`.
//
// **Stage 1: count.** Write `add(amount)`, for when this server has counted `amount` more visitors (at least 1), and `value()`, the number
// that it shows. A server that is missing from the map has the total 0.

// %%
class MyTally implements Tally {
    final NodeId me;
    final Map<NodeId, Integer> totals = new TreeMap<>();

    MyTally(NodeId me) { this.me = me; }

    public void add(int amount) {
        // BEGIN SOLUTION
        totals.merge(me, amount, Integer::sum);
        // END SOLUTION
    }

    public int value() {
        // BEGIN SOLUTION
        return totals.values().stream().mapToInt(Integer::intValue).sum();
        // END SOLUTION
    }

    public Map<NodeId, Integer> totals() {
        return totals;
    }

    public void merge(Map<NodeId, Integer> theirs) {
        // BEGIN SOLUTION
        // Totals only grow, so the greater is the later.
        theirs.forEach((who, total) -> totals.merge(who, total, Math::max));
        // END SOLUTION
    }
}

// %%
grade("33-tally", MyTally.class)

// %% [markdown]
// ### Stage 2: merge
//
// Write `merge(theirs)`, which takes in another replica's `totals()`. They may be out of date, arrive twice, or name servers that are new
// to you.

// %%
grade("33-tally", MyTally.class)

// %% [markdown]
// ## 3 · Visitors who leave
//
// Visitors also go home. Can we simply add a negative number? Here four have entered at the north door, and one in the south. Then the
// link was cut, and two left in the north.

// %%
leaveAndMerge(gCounter)

// %% [markdown]
// Merge them, and the two who left are back, even at `north`. Our merge relied on the greater total being the later one, and that is no
// longer true once a total can shrink.
//
// But the number of people who have *left* only grows, so we can count them in a second G-counter. This pair is a **PN-counter**: P
// (*positive*) counts the additions, N (*negative*) the subtractions, and the value is sum(P) − sum(N). A merge combines P with P, and N
// with N. Here are the same visitors again:
//
// | what happens | P | N | value |
// |---|---|---|---|
// | four enter in the north | [**4**, 0] | [0, 0] | 4 |
// | one enters in the south | [4, **1**] | [0, 0] | 5 |
// | two leave in the north | [4, 1] | [**2**, 0] | 3 |
//
// The value can now fall, although every total only grows.
//
// The same recipe works for other data. Suppose that the museum collects its visitors' home countries in a set. Servers only add to it, and
// they merge by taking the union, which has our three properties. As with the counter, every update moves *forwards*: merging the old state
// with the new one gives the new one. A type that follows this recipe is a **CRDT**, a conflict-free replicated data type. Two of its
// replicas that have received the same updates are in the same state, whatever the network did on the way.
//
// ## 4 · Many doors
//
// The museum now counts at 50 doors all over the city, and a server should not have to send 49 messages for every visitor. So we let the
// totals travel by gossip. We use lesson 32's `Memberlist`, our Java model of a library that runs SWIM and carries an application's news as
// well.
//
// When a server calls `spread(news)`, the library sends the news to a few random members, partly piggybacked on pings, and then forgets it.
// At each of those members, it calls `hear`. Will that reach all 50? Let's follow just one total, that of n0, where seven visitors enter.

// %%
class OneTotal extends Memberlist<Object, Integer> {   // types: messages, state
    int total;

    @Override protected void begin() {           // called when the server starts
        if (id().index() == 0) after(seconds(2), "visitors");
    }
    @Override protected void hear(NodeId from, Object msg) {     // a timer or a rumour
        if (msg.equals("visitors")) { total += 7; spread(total); }     // only at n0
        if (msg instanceof Integer news && news > total) {       // something new
            total = news;
            spread(news);                        // RULE 1: the others pass it on
        }
    }
}

// %%
Run<OneTotal> city() { return cluster(50, OneTotal::new).seed(1).run(seconds(4)); }
ruleSwitch(1, () -> city())
        .check("all show 7", run -> run.nodes().stream().allMatch(s -> s.total == 7))
        .show(run -> whoHasHeard(run))

// %% [markdown]
// Without rule 1, the news gets stuck. In a cluster of this size the library sends it only eight times, and forwards nothing by itself. So
// each server that learns something new has to spread it in turn, as with any rumour. Here it then reaches all 50, although a
// rumour can miss a server by chance. It also dies out, because no server passes on what it already knew.
//
// Must a rumour carry all 50 totals? If n0 has counted 40 and adds 2, it is enough to say "n0 has counted 42". A counter that holds only
// the changed total is a **delta state**. Unlike "add 2", it is merged like any other state, so it may safely arrive twice.

// %% [markdown]
// ### Your turn: the global counter
//
// You will build the whole server in three stages. The library's `PnCounter` does the arithmetic. It is immutable, so `addDelta` and
// `merge` leave your counter unchanged.
//
// | you can call | to get |
// |---|---|
// | `counter.addDelta(id(), amount)` | the delta state for an addition at this server; the amount may be negative or 0 |
// | `counter.merge(news)` | the merged counter |
// | `counter.includes(news)` | whether merging `news` would change nothing |
// | `counter.value()` | the value, as a `long` |
//
// **Stage 1: rumours.** Nothing fails yet. First write `learn`: if a state contains anything new, merge it and spread it. Then write
// `hear`, which gets three kinds of message:
//
// - A client's `Add(int msgId, int delta)`: its request id, and the amount (a plain number, despite its name). Turn the amount into a delta
//   state, learn that, and send back `AddOk(msgId)` without waiting for any other server.
// - A client's `Read(int msgId)`: send back `ReadOk(msgId, value)`.
// - A `PnCounter` that another server has spread: learn it.
//
// Every server must show the sum within ten seconds of the last addition, and send no updates when there is nothing new. The library
// already calls your class's other three methods, so for now **delete the `throw` in `begin` and in your own `merge`, and return `null`
// from `localState`**.
//
// <details><summary>Reading a failed run</summary>
//
// Look for your rumours in the `news` of `Gossip`, `Ping` and `Ack` messages. A counter is printed with P (`added`) first, and then N
// (`taken`). From stage 2 on, you will also see pairs of `Exchange` messages: each pair is a push-pull, with your state in `application`.
// </details>

// %%
class GlobalCounter extends Memberlist<Object, PnCounter> {
    PnCounter counter = PnCounter.ZERO;

    @Override protected void begin() {           // also after each restart
        // BEGIN SOLUTION
        // From 0, our old total at the other servers would swallow new additions.
        counter = disk().read("counter", PnCounter.ZERO);
        // END SOLUTION
    }

    @Override protected void hear(NodeId from, Object message) {
        // BEGIN SOLUTION
        switch (message) {
            case Add(int number, int delta) -> {
                learn(counter.addDelta(id(), delta));
                send(from, new AddOk(number));
            }
            case Read(int number) -> send(from, new ReadOk(number, counter.value()));
            case PnCounter news -> learn(news);
            default -> { }
        }
        // END SOLUTION
    }

    /** News, whichever way it came. */
    void learn(PnCounter news) {
        // BEGIN SOLUTION
        // Old news ends here, or it would go round forever.
        if (counter.includes(news)) return;
        counter = counter.merge(news);
        // Save first: a total that others have heard of must never shrink.
        disk().write("counter", counter);
        disk().sync();
        spread(news);
        // END SOLUTION
    }

    @Override protected PnCounter localState(boolean join) {
        // BEGIN SOLUTION
        return counter;
        // END SOLUTION
    }

    @Override protected void merge(PnCounter theirs, boolean join) {
        // BEGIN SOLUTION
        learn(theirs);
        // END SOLUTION
    }
}

// %%
grade("33-global-counter", GlobalCounter.class)

// %% [markdown]
// ## 5 · The rumour dies
//
// What if n0 is cut off just when its visitors arrive? It sends its rumour a few times, every copy is lost, and the library forgets it. The
// next addition would make up for that, but these may be the last visitors of the day.
//
// The remedy is again anti-entropy, which never stops. In `Memberlist`, that is **push-pull**: when a server starts, and then at regular
// intervals, it exchanges its whole state with a random member. Whole states can be large, so this is rare: every 30 s for up to 32
// members, and every 60 s for our 50 doors.
//
// We only have to supply our state in `localState`, and take in the partner's in `merge`. Let's try that with three doors, and cut n0 off
// from 1 s to 4 s.

// %%
class Repairing extends OneTotal {
    @Override protected Integer localState(boolean join) { return total; }

    @Override protected void merge(Integer theirs, boolean join) {
        hear(id(), theirs);                      // RULE 2: treat it like any news
    }
}
Run<Repairing> cutOff() {
    return cluster(3, Repairing::new).seed(1)
            .partition(seconds(1), seconds(4), 0).run(seconds(35));
}

// %%
ruleSwitch(2, () -> cutOff())
        .check("all show 7", run -> run.nodes().stream().allMatch(s -> s.total == 7))
        .show(run -> whatEachShows(run))

// %% [markdown]
// The partition heals at 4 s, but the rumour is already dead, so nothing changes until the next push-pull with n0. (That comes before 30 s,
// because the servers' timers are staggered.) Without rule 2, its state is ignored, and the others show 0 forever. With the rule, n2 learns
// the 7 and starts a new rumour, which reaches n1 a moment later. So we want both routes: rumours are fast but give up, while push-pull is
// rare but keeps trying.

// %% [markdown]
// ### Stage 2: push-pull
//
// A server may now be cut off for a few seconds, and must still answer its clients immediately. Write `localState` and `merge`, so that
// every server eventually shows the sum. You can ignore `join`, which says whether one of the two has just started.
//
// Before you write, think about this case. A server adds 5 and −5 during a partition. Is its counter news to the others?
//
// <details><summary>Our answer</summary>
//
// Yes. The value is the same, but two totals have grown. If it later adds 1, its delta state says only "P is 6". A server that had ignored
// "N is 5" would then show 6 instead of 1. Compare states with `includes`, not values.
// </details>

// %%
grade("33-global-counter", GlobalCounter.class)

// %% [markdown]
// ## 6 · A server restarts
//
// A crash erases a server's totals. But the other servers have copies, so does it need a disk? Before it counts again, it could just ask a
// neighbour for a copy of the total that it has lost. Try to break that in this optional puzzle.

// %% tags=["recorded"]
// Level: The neighbour remembers
class Diskless extends Node<Object> {
    record Ask() {}
    record Yours(int total) {}
    record Visitor() {}
    record Counted(int total) {}
    int total, reports;
    boolean open;

    @Override protected void start() {
        if (id().index() == 0) broadcast(new Ask());
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Ask ask) answer(from, ask);
        if (msg instanceof Yours yours) reopen(yours);
        if (msg instanceof Visitor visitor) count(visitor);
        if (msg instanceof Counted counted) merge(counted);
    }
    void answer(NodeId from, Ask ask) {
        send(from, new Yours(total));
    }
    void reopen(Yours yours) {
        total = Math.max(total, yours.total());
        if (!open) after(ms(10), new Visitor());
        open = true;
    }
    void count(Visitor visitor) {
        total++;
        broadcast(new Counted(total));
    }
    void merge(Counted counted) {
        reports++;
        total = Math.max(total, counted.total());
    }
}
var diskless = explore(2, Diskless::new).names("north", "south").crashes(1).restarts(1)
        .always("south counts every visitor that is reported to it", s -> s.node(1).total >= s.node(1).reports)
        .play().named("neighbour-remembers", "The neighbour remembers").crashing("north").actions(Diskless.Visitor.class)
        .story("north has no disk. Whenever it starts, it asks south for the total it lost, and opens its door only after the answer. "
                + "It reports each visitor to south by sending its new total.")
        .goal("Can south receive reports of two visitors, and count only one?")
        .nudge("What does south know at the moment when it answers?")
        .smallPrint("One visitor enters after each start. No message is duplicated.")
        .reasons("north waits for its old total before it counts.", "south always keeps the greater total.")
        .code("start", "answer", "reopen", "count", "merge")
        .cards((door, card) -> card.row("north's total", door.total).row("reports received", door.reports))
        .moral("south's copy was stale, so north used the total 1 for two different visitors. The merge took them for one.");
assert diskless.solution().contains("crash") : diskless.solution();
diskless

// %% [markdown]
// The neighbour's copy may be stale, because the latest total may still be in flight. So the server should keep its totals on its own disk,
// and sync them before it sends them anywhere. To see why, let's put section 2's `Totals` into a server, which sends them to the other door
// after each `Visit(time in ms, door, people)`. `north` counts five visitors, restarts, and counts two more. Then one enters in the south.

// %%
class Door extends Node<Object> {
    Totals totals = new Totals(0, 0);
    int shown;                                   // the number above the door

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Visit visit) {
            keep(totals.add(id().index(), visit.people()));
            send(peers().getFirst(), totals);    // to the other server
        }
        if (msg instanceof Totals theirs) keep(totals.merge(theirs));
    }
    void keep(Totals next) { totals = next; shown = next.value(); }
}
class SavingDoor extends Door {
    @Override protected void start() { super.keep(disk().read("totals", totals)); }

    @Override void keep(Totals next) {           // Door calls this before it sends
        super.keep(next);
        disk().write("totals", totals);
        disk().sync();                           // RULE 3: save before you tell
    }
}
Run<?> powerCut() {
    return museum(SavingDoor::new, new Visit(5, NORTH, 5), new Visit(65, NORTH, 2),
            new Visit(100, SOUTH, 1)).crash(NORTH, ms(45), ms(55)).run();
}

// %%
int entered = 8;
ruleSwitch(3, () -> powerCut())
        .check("south shows " + entered,
                run -> ((Door) run.node(SOUTH)).shown == entered)
        .show(run -> totalsOverTime(run))

// %% [markdown]
// *Which* visitors are lost without rule 3? You might expect the five from before the crash, but they are safe at `south`. It is
// the two who came *afterwards*: `north` has started again from 0, so its new total of 2 loses to its old 5 in every merge. The crash has
// made a total shrink, just as the subtraction did.

// %% [markdown]
// ### Stage 3: restarts
//
// A server may now crash, even between two lines of your code, and comes back under its old name. No acknowledged addition may be lost.
// Save the whole counter with `disk().write("counter", counter)` and `disk().sync()` before a client or another server hears of a change.
// Load it in `begin`, with `disk().read("counter", PnCounter.ZERO)`. Push-pull will bring what the server missed while it was down.

// %%
grade("33-global-counter", GlobalCounter.class)

// %% [markdown]
// ## 7 · The whole protocol
//
// 1. A server turns an `Add` into a delta state for its own total, learns it, and then acknowledges it.
// 2. To *learn* a state, it first checks whether its counter already includes it. If not, it merges it, syncs the counter to disk, and
//    spreads that state as a rumour.
// 3. It learns every state that arrives, whether as a rumour or by push-pull.
// 4. It answers a `Read` from its own counter, which it loads from disk after a restart.
//
// ### Why the count ends up exact
//
// Could a visitor be counted twice? No, because an addition goes into exactly one total, and a merge only copies totals. Could one be
// overwritten? No, because each total has one writer and never shrinks, even in a crash, so the greater copy includes the smaller. Could
// the news fail to arrive? Only for a while, because push-pull keeps trying. So once additions stop, crashed servers are back and the
// network works, every replica gets every final total. We needed neither clocks nor a majority.
//
// ### What it costs
//
// An addition waits for one disk sync, and for no other server. The price is that a read may be stale, and the server cannot tell by how
// much. It may even be negative, if news of a departure overtakes news of the arrival. The state also grows, by up to two totals for every
// server that has ever counted.
//
// Our protocol also leaves three problems open. An `Add` that arrives twice is counted twice, because only the merge is idempotent. A
// server that loses its disk must take a new name, or its total would shrink. And after a long partition, the two sides consider each other
// dead and stop exchanging states, so the application must reconnect them, as in lesson 32.
//
// ### What it cannot do
//
// Fire regulations allow 100 visitors, and 99 are inside. One more arrives at each door. Each server checks the limit, sees 99, and lets
// its visitor in.

// %%
int limit = 100;
class StrictDoor extends Door {
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Visit visit && visit.people() > 0
                && shown + visit.people() > limit) return;     // turn them away
        super.receive(from, msg);
    }
}
var full = museum(StrictDoor::new, new Visit(5, NORTH, 99),
        new Visit(30, NORTH, 1), new Visit(32, SOUTH, 1)).run();
admissions(full, limit)

// %% [markdown]
// Both servers end up at 101, so the counter is exact, and yet the limit is broken. A CRDT guarantees that replicas converge, but not that
// they converge on a legal value. To give away the last place safely, the servers must settle who gets it *before* either opens its door.

// %% tags=["check"]
{
    var seven = museum(Door::new, new Visit(0, NORTH, 4), new Visit(2, SOUTH, 3)).run();
    var trueTotals = new TreeMap<Integer, Integer>();          // by the number at which the replicas lost contact
    for (int start = 0; start <= 3; start++) {
        var story = museum(Door::new, new Visit(0, NORTH, start), new Visit(30, NORTH, 5 - start), new Visit(30, SOUTH, 3 - start));
        var beforeMerge = story.run(ms(45));
        assert ((Door) beforeMerge.node(NORTH)).shown == 5 && ((Door) beforeMerge.node(SOUTH)).shown == 3 : start;
        trueTotals.put(start, ((Door) story.run().node(SOUTH)).shown);
    }
    assert trueTotals.equals(Map.of(0, 8, 1, 7, 2, 6, 3, 5)) : trueTotals;
    boolean isAmbiguous = Set.copyOf(trueTotals.values()).size() > 1;
    assert MERGE_ANSWER.equals(isAmbiguous ? "the two numbers are not enough to tell" : "" + trueTotals.get(0)) : MERGE_ANSWER;
    for (int door : new int[] {NORTH, SOUTH}) {
        assert shownAt(opening(), door) == 4 : "the opening";
        assert ((Door) seven.node(door)).totals.equals(new Totals(4, 3)) : "the merge";
        assert ((Door) powerCut().node(door)).shown == 8 && ((Door) full.node(door)).shown == 101 : "restart and limit";
    }
    var four = PnCounter.ZERO.add(NodeId.of(0), 4);
    assert four.add(NodeId.of(0), -2).merge(four.add(NodeId.of(1), 1)).value() == 3 : "the table";
    assert PnCounter.ZERO.add(NodeId.of(0), 40).addDelta(NodeId.of(0), 2).value() == 42 : "delta state";
    assert distsys.algo.swim.Formulas.retransmitLimit(Options.MEMBERLIST.lambda(), 50) == 8 : "transmissions";
    assert city().nodes().stream().allMatch(s -> s.total == 7) : "the rumour reaches all";
    assert cutOff().nodes().stream().allMatch(s -> s.total == 7) : "push-pull repairs";
}

// %% tags=["check"]
{
    assert new Totals(4, 1).merge(new Totals(2, 3)).equals(new Totals(4, 3)) : "the example";
    java.util.function.BiFunction<distsys.see.interactive.States, List<String>, String> press = (states, buttons) -> {
        int state = states.start();
        for (String button : buttons) {
            state = states.controls(state).stream().filter(c -> c.name().equals(button)).findFirst().orElseThrow().targets().getFirst();
        }
        return states.caption(state).text();
    };
    var entering = enterAndMerge(gCounter).states();
    assert press.apply(entering, List.of()).matches("✓ A merge shows 6.* 5 and 3.*") : press.apply(entering, List.of());
    var reached = new ArrayList<>(List.of(entering.start()));
    for (int i = 0; i < reached.size(); i++) {
        assert entering.caption(reached.get(i)).text().startsWith("✓") : "no merge miscounts";
        entering.controls(reached.get(i)).stream().flatMap(c -> c.targets().stream())
                .filter(s -> !reached.contains(s)).forEach(reached::add);
    }
    assert reached.size() > 10 : reached;
    String undone = press.apply(leaveAndMerge(gCounter).states(), List.of("reconnect and merge"));
    assert undone.startsWith("✗ A merge shows 5, but the true count is 3") : undone;
    var learnt = cutOff().spans("total").stream().filter(span -> span.is(7)).sorted(Comparator.comparing(span -> span.from())).toList();
    assert learnt.get(1).node().index() == 2 && learnt.get(2).from().minus(learnt.get(1).from()).toMillis() < 1_000 : learnt;
    assert learnt.get(1).from().toSeconds() > 4 && learnt.get(2).from().toSeconds() < 30 : learnt;
    for (int members : new int[] {32, 33, 50}) {
        var interval = distsys.algo.swim.Formulas.exchangeInterval(Options.MEMBERLIST.exchange(), members);
        assert interval.equals(seconds(members == 32 ? 30 : 60)) : members + " members: " + interval;
    }
}

// %% tags=["check"] without="RULE 1"
assert city().nodes().stream().filter(s -> s.total == 7).count() <= 1 + 8 : "forwarded";

// %% tags=["check"] without="RULE 2"
assert cutOff().nodes().stream().skip(1).allMatch(s -> s.total == 0) : "the rumour got through";

// %% tags=["check"] without="RULE 3"
assert ((Door) powerCut().node(NORTH)).totals.equals(new Totals(5, 1)) : "the two are counted";

// %% [markdown]
// ## What to remember
//
// 1. **Give each total one writer, and never let it shrink.** Then the greater copy is the later one, and no concurrent addition is lost.
// 2. **Send states that can be merged.** Late and duplicate messages then do no harm, and push-pull makes up for lost ones.
// 3. **Converging is not deciding together.** Servers that never wait can count exactly, but the count cannot enforce a limit.
//
// Test yourself:
//
// 1. Two replicas of a G-counter hold [4, 1] and [1, 2]. What is the value after a merge? And after an old [1, 1] arrives?
// 2. In a G-counter, why must a server never add to another server's total?
// 3. Several servers share a G-counter. At midnight, one of them resets all its totals to 0. What happens?
//
// <details><summary>Answers</summary>
//
// 1. The merge is [4, 2], so the value is 6. The old message changes nothing.
// 2. Both could raise that total from 4 to 5 at the same time, and the merge would count one addition instead of two.
// 3. The next push-pull brings yesterday's totals back, and they swallow what the server has counted since.
// </details>

// %% [markdown]
// ## The reading
//
// nphase's *go-clustering-example* is a real global counter on hashicorp/memberlist, with a G-counter inside. This is optional. Read
// [final/main.go](https://github.com/nphase/go-clustering-example/blob/c181b156b4603a687d4defecdf02e7a26814928e/final/main.go) and
// `handlers.go` beside it, some 250 lines of Go, and look for the three things that the questions below ask about. `counter.Merge` is your
// `merge`. From [hashicorp/memberlist](https://github.com/hashicorp/memberlist) itself, you need only `delegate.go`. For a second small
// program on that library, see [asim/memberlist](https://github.com/asim/memberlist).
//
// | in this lab | in the Go library |
// |---|---|
// | `spread` | you call `QueueBroadcast`, and the library collects the queue with `GetBroadcasts` |
// | `hear` | `NotifyMsg` |
// | `localState`, `merge` | `LocalState`, `MergeRemoteState` |

// %% [markdown] tags=["written:33-reading"]
// **Read the program and answer.** A sentence or two each.
//
// 1. A visitor is counted at one server. Trace the update: when, and through which function, do the other servers learn about it? (In
//    `handlers.go`, the function `incHandler` has a line that matters because it does *not* run.)
// 2. `NewGCounter` gives the counter a random ID, under which it records its own total. The server stops and is started again. Which ID
//    does it use now, and why is that a good choice here?
// 3. What is lost if the server crashes right after it has answered the visitor?
//
// <details><summary>Our answers, and three points yours should cover. Write yours first.</summary>
//
// **1.** They learn about it only when whole states are exchanged, which each server does with one random member every 10 seconds
// (`PushPullInterval`). The update passes through `LocalState` on the sender and `MergeRemoteState` on the receiver. `BroadcastState` would
// put the update into the gossip queue, but the call is commented out. This is the *push-pull* case of section 5.
// **2.** A new one, because `start` creates a new counter. (The member's name is new too, but the counter does not use it.) The program
// stores nothing on disk. Under its old ID it would start again from 0, below the total that the others have recorded for it. Its additions
// would not count until it had passed that total, or had learned that total from another member.
// **3.** Everything it has added since the last exchange, although those visitors were told that they had been counted.
//
// **Score yourself**, one point for each of these:
//
// 1. The update travels with the exchange of whole states, not by gossip.
// 2. The counter takes a new ID, because it has lost its old total.
// 3. What was added since the last exchange is lost.
// </details>

// %% [markdown]
// ## The next problem
//
// Our servers could act first and tell each other later, because none of them ever refuses an addition. The last place in the museum is
// different: the doors must agree who gets it before either opens, even if a server crashes. The next unit is about such agreement. First,
// [the wrap-up](39u-wrap-up.ipynb) compares this unit's protocols, and helps you decide which data can safely travel by gossip.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### A busy day
//
// In this recording of our solution, two busy doors lose contact for three seconds.

// %% tags=["recorded"]
// Recorded: our solution counts through a partition
PnCounter counterAt(List<Node<?>> all, int door) { return ((GlobalCounter) all.get(door)).counter; }
var busyDay = cluster(2, GlobalCounter::new).seed(1).withoutFields().client("visitors", c -> {
            for (int n = 1; n <= 90; n++) { c.pause(ms(100)); c.tell(c.node(n % 3 == 0 ? SOUTH : NORTH), new Add(n, 1)); }
        }).fault(new distsys.run.Fault.Cut(seconds(3), seconds(6), List.of(NORTH), List.of(SOUTH), false))
        .probe("really inside", ms(100), all -> IntStream.of(0, 1).mapToLong(i -> counterAt(all, i).added().of(NodeId.of(i))).sum())
        .probe("north", ms(100), all -> counterAt(all, NORTH).value())
        .probe("south", ms(100), all -> counterAt(all, SOUTH).value()).run(seconds(11));
var dayChart = chart("Both servers fall behind, keep counting, and end up exact").x("time (s)").y("visitors");
for (String name : List.of("really inside", "north", "south")) {
    double[] values = busyDay.series(name).values();
    assert values[values.length - 1] == 90 : name;
    dayChart.line(name, Arrays.stream(busyDay.series(name).times()).mapToDouble(t -> t / 1e9).toArray(), values);
}
dayChart.mark(3, "partition").mark(6, "healed")

// %% [markdown]
// During the partition, each server sees only its own new visitors, so both lines fall below the true count. Look at the jump just after it
// heals. No lost message has to be sent again, because one new total includes them all.

// %% [markdown]
// ### CRDTs in the literature
//
// Papers say that [4, 2] is *above* [4, 1], because merging the two gives [4, 2]. Neither of [4, 1] and [1, 2] is above the other, and
// their merge, [4, 2], is the lowest state above both: their *least upper bound*. States that can be merged like this form a
// *join-semilattice*. The guarantee that replicas with the same updates are in the same state is called **strong eventual consistency**.
//
// Our counters are *state-based* CRDTs (CvRDTs), because their replicas send states. Those of an *operation-based* one (CmRDT) would send
// just "add 3". That message is smaller, but it must take effect exactly once at every replica: a lost one undercounts, and a duplicate
// overcounts.
//
// ### Resetting the counter to zero
//
// It is a new day, and the counter should start again from 0. Here are two attempts to reset a counter on which all servers agree.

// %%
NodeId n0 = NodeId.of(0), n1 = NodeId.of(1);
var yesterday = PnCounter.ZERO.add(n0, 10);
long emptied = PnCounter.ZERO.merge(yesterday).value();
long subtracted = yesterday.add(n0, -yesterday.value())
        .merge(yesterday.add(n1, -yesterday.value())).value();
"one server starts afresh: " + emptied + "; two subtract what they see: " + subtracted

// %% tags=["check"]
assert emptied == 10 && subtracted == -10 : emptied + " " + subtracted;

// %% [markdown]
// In the first attempt, one server replaces its counter with an empty one. That update moves downwards, so the next merge undoes it. In the
// second, two servers each subtract the same 10, so 20 is subtracted in all. "Set it to 0" means *discard everything before this moment and
// nothing after it*, and servers that do not coordinate cannot agree on what came before. There are three ways out:
//
// - Only one server may reset the counter, and it does so by subtracting the value it sees. Anything that the others add in the meantime is
//   kept.
// - Each day gets a new counter, with the date in its name. No server resets anything, and a late addition counts towards the day on which
//   it was made.
// - All servers agree on the moment of the reset. That is consensus, the subject of part 4, and it brings back the waiting that this lab
//   set out to avoid.
//
// A limit has similar ways out. The servers can coordinate on each visitor, or divide the 100 places among themselves in advance, so that
// each gives away only its own share. The second way is called *escrow*.

// %% [markdown]
// ### Words
//
// | word | meaning |
// |---|---|
// | CRDT | a replicated data type whose copies can be changed concurrently, and merged in any order and any number of times, and still end up equal |
// | G-counter | a grow-only counter: one total per server, merged by taking the greater |
// | PN-counter | two G-counters, one for what is added and one for what is taken away |
//
// ### Further
//
// - M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski, [*A comprehensive study of Convergent and Commutative Replicated Data Types*](https://inria.hal.science/inria-00555588), 2011. Section 3 has counters, registers and sets; `distsys.algo.crdt` has most of them, so you can try each in a cell.
// - `CounterServer` is the library's PN-counter server, which sends each peer only what it lacks. Try it under faults:
//   `workload("pn-counter", CounterServer::new).nodes(5).nemesis(seconds(5), "partition", "kill").run()`.
// - Implement a reset that only n0 may perform. What must the other servers show until they learn about the reset?
