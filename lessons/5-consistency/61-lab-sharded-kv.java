// %% [markdown] tags=["edition:4"]
// # 61 · Lab: a store in shards
//
// A replicated store survives crashes, but every request still passes through one leader. Large databases get past that limit by dividing
// their keys among many groups of servers. Dividing is easy. The hard part, which you build in this lab, is moving keys to another group
// while clients keep using them.
//
// | | |
// |---|---|
// | **Time** | @reading · exercises 100–200 min |
// | **Needs** | [lesson 60](60-lab-kv.ipynb): why a request has a number, and what a server remembers about it |
// | **Goals** | make a store faster by adding groups, not servers; rebalance its keys without moving more than necessary; hand a shard over so that no key is ever served by two groups |
// | **Assumptions** | network: delays, loses, reorders and duplicates messages · processes: servers may crash, but each group keeps running · timing: no assumptions for safety |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.ShardingLabFigures.*;
import distsys.algo.replica.Calls.*;
import distsys.algo.shard.*;
import distsys.algo.shard.Controller.Change;

lesson("61-lab-sharded-kv")

// %% [markdown]
// ## 1 · Two ways to use nine servers
//
// The key-value store of lesson 60 runs on three servers, which use Raft to agree on the order of requests. Suppose that its leader needs 2
// ms for each request, and cannot keep up. You buy six more servers. Should all nine form one Raft group, or should three groups of three
// each take a third of the keys? Let's measure both, with 48 clients that send requests as fast as they are answered.

// %%
speedChart(ms(2),                          // the leader's time per request
        new Layout(1, 3), new Layout(1, 9), new Layout(3, 3))   // groups, their size

// %% [markdown]
// Three times the servers, and no gain at all: one group of nine answers about 500 requests per second, just as one group of three does. It
// survives more crashes, but its one leader still handles every request. (A real one would tend to be slower, since its leader has more
// followers to feed; our model does not charge for that.) Three groups have three leaders that work in parallel, and answer three times as
// many. **Replication buys fault tolerance; dividing the keys buys throughput.**
//
// ## 2 · How it works
//
// ### Shards, groups and configurations
//
// We want many groups to look like the single store of lesson 60. That store is *linearizable*: each request takes effect exactly once, at
// one instant between its call and its reply. This must stay true while groups join and leave.
//
// Which group should hold a key? We could use group `hash(key) mod n`, where n is the number of groups. But going from three groups to four
// would then move three quarters of the keys, although the new group needs only one quarter. So we map keys to groups in two steps:
//
// 1. **From key to shard.** A *shard* ([lesson 20](../2-filesystems/20-google-file-system.ipynb)) is a subset of the keys that is stored
//    and moved as a unit. We have twelve, and a key belongs to shard `hash(key) mod 12`. This never changes.
// 2. **From shard to group.** A table names each shard's owner, a **replica group**: a few servers that run Raft among themselves. This
//    table can change. Each version of it is a **configuration**, and configurations are numbered 1, 2, 3, ….
//
// There are more shards than groups, so that load can be shifted in small pieces. One service, the **controller**, makes a new
// configuration whenever groups join or leave, and keeps all the old ones. Because it alone does so, "configuration 2" means the same table
// everywhere.

// %% jupyter={"source_hidden": true}
// Drawing: the architecture
controllerAndGroups()

// %% [markdown]
// A client uses the latest configuration that it has seen, which may be out of date. So the group, not the client, decides whether it
// serves a key. If it does not, it replies `NotHere` and encloses its own configuration, and the client retries with the same request
// number.
//
// No request and no data pass through the controller, so it is no bottleneck. If it is down, the groups keep serving the shards that they
// hold, but no move can begin, and one that has begun may stall.
//
// ### Why a new table is not enough
//
// What must happen when a shard changes hands? Ann, a customer, keeps her order under the key `"Ann"`. That key is in shard 9, which moves
// from group 1 to group 2. If the groups merely obey the new table, group 2 starts with an empty shard, and her order stays behind. So the
// data has to move.
//
// But there is a second problem, which shows even when there is no data to move. The store `Hasty` just obeys the table, and in this run
// shard 9 is still empty when it changes hands. The controller sends both groups the new `Config`. Ann orders a cake at group 1, is
// refused, and succeeds at group 2. Then Bob reads her order from group 2. Click a message to lose it.

// %%
var empty = oneMove(Hasty::new, null, ms(140)).run();      // no tea; cake at 140 ms
empty.touch().title("Shard 9 changes hands. Can Hasty lose Ann's cake?")
        .between(ms(115), ms(315)).hide("Tick", "Latest", "Which", "Wake")
        .check("Bob sees the cake", run -> bobReads(run).contains("cake"))

// %% [markdown]
// <details><summary>Answer</summary>
//
// Yes. Lose the `Config` for group 1. That group will fetch it again, but until then it believes that it owns the shard. It accepts the
// cake, and Bob finds nothing at group 2.
// </details>
//
// We cannot make two groups learn of a configuration at the same instant. If the new owner learns first, both serve the shard: Ann writes
// at group 1 and is told "done", and Bob reads at group 2 and finds nothing. It does not help if the new owner waits a while, because the
// old owner's news can be delayed for even longer. The new owner has to *hear from the old one* that it has stopped.
//
// So the old owner sends it a message with the shard's contents, which we call a **parcel**. The parcel has two jobs: it carries the data,
// and it passes on the right to serve. Even an empty shard needs one.
//
// ### One handover
//
// Configuration 2 moves shard 9 from group 1 to group 2. The **handover**, also called a *shard migration*, has four steps:
//
// 1. When group 1 adopts the configuration, it **stops serving** the shard. In the same step it packs the shard's contents into a parcel,
//    which it keeps sending to group 2.
// 2. When group 2 adopts the configuration, it notes that it is waiting for shard 9, and **does not serve it yet**. Steps 1 and 2 can
//    happen in either order.
// 3. Group 2 **installs** the parcel, starts serving the shard, and acknowledges with `Taken`.
// 4. Only when it gets `Taken` may group 1 **discard** the parcel. If it did so earlier and the parcel were lost on the way, no group would
//    have the data.

// %% jupyter={"source_hidden": true}
// Drawing: one handover
oneHandover()

// %% [markdown]
// We have now met all the state and all the messages:
//
// | who | keeps | sends |
// |---|---|---|
// | controller | all configurations | `Config`, to a group that asks for its next one |
// | group | its current configuration, the data of its shards, and which shards are on their way in or out | `ClientReply` or `NotHere` to clients; `Parcel` or `Taken` to other groups |
// | client | the latest configuration that it has seen, and its request number | `ClientRequest` |
//
// ### Every step goes through the group's log
//
// A group is several servers, so when exactly does it "stop serving"? If each server switched configurations when it happened to hear the
// news, one would execute a write that another refuses, and their data would differ. So a configuration is a command in the group's Raft
// log, like a client's request. So are an arriving parcel and an acknowledgement. Suppose that Ann orders tea before the move, and cake
// during it. Here is group 1's log:
//
// | index | command | what every server of group 1 does when it applies it |
// |---|---|---|
// | 7 | Ann appends "tea" | executes it |
// | 8 | configuration 2 | stops serving shard 9, and packs a parcel with the tea |
// | 9 | Ann appends "cake" | refuses it: `NotHere` |
// | 10 | group 2 has taken shard 9 | discards the parcel |
//
// The cake may have reached the leader while entry 8 was not yet committed, when the group still seemed to own the shard. That is why
// **ownership is checked when a request is applied**, not when it arrives. The same goes for reads: a `Get` that lands behind entry 8 is
// refused, even if the server that received it had not yet heard of the move.
//
// The log also makes the handover survive crashes. Every server of group 1 packs the same parcel, so any of them can send it. Group 2
// acknowledges only after the parcel is committed in its own log, so a crash of its leader cannot lose what group 1 is about to discard.
//
// ### Why no write is lost
//
// Follow shard 9 through its move:
//
// 1. Entry 8 cuts group 1's log in two. Every write to the shard before it is in the parcel, and every request for the shard after it is
//    refused.
// 2. Group 2 executes nothing on the shard until it has installed the parcel, which cannot happen before entry 8 is committed.
// 3. So **at most one group serves the shard at a time, and the new one starts exactly where the old one stopped.**
//
// Each group on its own is linearizable, like the store of lesson 60. And everything that group 1 does to the shard takes effect before
// anything that group 2 does to it. So clients see one store for that shard, as if it had never moved. Every request touches only one
// shard, so the whole store is linearizable too. This argument assumes that each parcel is installed once, and that a retried request is
// recognized; section 5 shows how to ensure both.
//
// ### What a move costs
//
// The price is a gap. From the packing of the parcel to its installation, *no* group serves the shard, and its clients have to retry. If
// the two groups cannot reach each other, the gap lasts until they can: we give up availability to keep consistency.
//
// The gap should affect only that shard. So a group never stops applying its log to wait for a parcel. It keeps a state for each shard, and
// serves one shard even while it waits for another:
//
// | state of the shard | its requests are | what ends this state | next state |
// |---|---|---|---|
// | not ours | refused | a configuration gives it to us | awaited |
// | awaited | refused | we install its parcel | served |
// | served | executed | a configuration takes it away | leaving |
// | leaving | refused | the new owner acknowledges the parcel | not ours |
//
// ### What our model leaves out
//
// - Our controller is one machine that never fails, and follows a script of joins and leaves. A real one is itself replicated with Raft,
//   and takes those commands from an administrator.
// - A group that leaves keeps running, and redirects its old clients. A real one is switched off once it has handed everything over, so a
//   real client that hears nothing must ask the controller for the latest configuration.
// - Our groups take no snapshots, a parcel is one message however large it is, and shards are never split.
// - In the small runs, a single node plays the part of each group.
//
// ## 3 · The handover in Java
//
// What do the four steps look like in code? `Simple` is a group's state machine for a network that delivers every message once, and
// promptly. The library runs Raft, and calls one method for each kind of command in the log:
//
// - `request` for a client's request. (`keyOf` gives its key, and `execute` performs it on a map.)
// - `configure` for a configuration: steps 1 and 2.
// - `receive` for a parcel: step 3.
// - `delivered` for an acknowledgement: step 4.
//
// Every 50 ms, the library also sends whatever `parcels` returns. To stay short, `Simple` does not recognize retries, and never deletes the
// data of a shard that has left.

// %%
class Simple implements Shards {
    final int me;                                       // this group's number
    Config config = Config.NONE;
    final Map<String, String> data = new TreeMap<>();
    final Set<Integer> awaited = new TreeSet<>();       // mine, but not here yet
    final List<Parcel> outbox = new ArrayList<>();      // not yet acknowledged

    Simple(int me) { this.me = me; }

    public Answer request(NodeId client, int number, Call what) {   // null: NotHere
        int shard = Config.shard(keyOf(what));
        if (config.owner(shard) != me) return null;     // RULE 1: stop serving
        if (awaited.contains(shard)) return null;       // RULE 2: wait for the parcel
        return execute(data, what);
    }
    public void configure(Config next) {
        for (int shard = 0; shard < Config.SHARDS; shard++) {
            int from = config.owner(shard), to = next.owner(shard);
            if (from == to || from == 0) continue;      // 0: it had no owner
            if (to == me) awaited.add(shard);
            if (from == me)
                outbox.add(new Parcel(next.number(), shard, me, to, pack(shard)));
        }
        config = next;
    }
    record Contents(Map<String, String> data) {}

    Contents pack(int shard) {
        var copy = new TreeMap<>(data);
        copy.keySet().removeIf(key -> Config.shard(key) != shard);
        return new Contents(copy);
    }
    public List<Parcel> parcels() { return List.copyOf(outbox); }

    public boolean receive(Parcel parcel) {
        var contents = (Contents) parcel.content();
        data.putAll(contents.data());                   // RULE 3: install the data
        awaited.remove(parcel.shard());
        return true;                                    // acknowledge it
    }
    public void delivered(int configNumber, int shard) {
        outbox.removeIf(parcel -> parcel.shard() == shard);
    }
    public boolean isSettled() { return true; }         // always takes the next config
}

// %% [markdown]
// Ann orders tea before shard 9 moves, and cake while it is moving. At 300 ms, Bob reads her order from group 2. In the picture,
// "+ tea" is a request to append tea.

// %%
var move = oneMove(Simple::new, ms(50), ms(140)).run();    // when: tea, cake
handover(move)

// %% [markdown]
// Ann's cake is refused twice: by group 1, which has stopped, and by group 2, which has not started. That is the gap. Her third attempt
// comes after the parcel, so Bob reads both items.
//
// *Try it:* delete one `RULE` line, and run the class and the experiment again. What will Bob read?
//
// <details><summary>Answers</summary>
//
// - Without rule 1, "tea". Group 1 accepts the cake after it has packed the parcel.
// - Without rule 2, "tea". Group 2 accepts the cake into an empty shard, and then the parcel overwrites it.
// - Without rule 3, "cake". The tea stays behind.
//
// Each time, Ann was told "done" for both orders.
// </details>
//
// ## 4 · Which shards should move?
//
// We can now move a shard, and section 5 will make that work on a bad network. But first the controller has to choose which shards to move.
// Two groups share the twelve shards, six each. A third group joins.

// %%
var question = "How many shards must move so that all three groups "
        + "have the same number?";
predict(question, "", "3", "4", "6", "12")

// %%
int groupsNow = 3;
reveal(question, Config.SHARDS / groupsNow + ", the new group's share. "
        + "Dealing all shards out again like cards moves " + dealtAgain(groupsNow))

// %% [markdown]
// The table shows each shard's owner, in bold if it has changed:
//
// | shard | 0 | 1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10 | 11 |
// |---|---|---|---|---|---|---|---|---|---|---|---|---|
// | two groups | 1 | 2 | 1 | 2 | 1 | 2 | 1 | 2 | 1 | 2 | 1 | 2 |
// | dealt out again | 1 | 2 | **3** | **1** | **2** | **3** | 1 | 2 | **3** | **1** | **2** | **3** |
// | fewest moves | **3** | **3** | **3** | **3** | 1 | 2 | 1 | 2 | 1 | 2 | 1 | 2 |
//
// Both results are even, but dealing again also makes groups 1 and 2 swap four shards for nothing. Every move costs a transfer and a gap in
// service, so a good assignment starts from the previous one.
//
// First decide each group's *share*, the number of shards that it should end up with: here, four. Then take shards only from groups that
// have left or are above their share, and give them only to groups that are below it. No plan can reach these shares in fewer moves,
// because every missing shard takes one move, and each of our moves supplies a missing shard. If the shards do not divide evenly, some
// shares are larger by one; the exercise asks which groups should get those.
//
// ### Your turn: part A, assigning shards to groups
//
// The controller knows which groups exist and asks a `Balance` object to divide the shards among them. Redistributing the shards when
// groups join or leave is called **rebalancing**. Implement `Balance` by writing its method `assign(owner, groups)`.
//
// `owner` lists, for each shard, the group that has it now, or 0 if none does. `groups` contains the groups that exist from now on, in no
// particular order; a group's number can be any positive `int`. The result is a list of the same length as `owner`, and must meet these
// requirements:
//
// - Each shard is assigned to an existing group. If there are no groups, every entry is 0.
// - The shard counts of any two groups differ by at most 1.
// - As few shards as possible change hands.
// - The same arguments always give the same result: in a real store the controller is replicated on several servers, and each of them
//   computes the assignment independently. So do not let the iteration order of a `Set` or a `HashMap` break ties.
//
// **Before you write any code**, work through two examples.
//
// 1. There are twelve shards: group 1 has five, group 2 has four and group 3 has three. Group 3 leaves. How many shards does each remaining
//    group get?
// 2. There are ten shards, five in each of two groups, and a third group joins. One group will have four. Does it matter which?

// %%
class MyBalance implements Balance {
    @Override public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
        // BEGIN SOLUTION
        if (groups.isEmpty()) return Collections.nCopies(owner.size(), 0);
        var next = new ArrayList<>(owner);
        next.replaceAll(group -> groups.contains(group) ? group : 0);
        var counts = new TreeMap<Integer, Integer>();
        for (int group : groups) counts.put(group, Collections.frequency(next, group));
        while (true) {
            int poor = Collections.min(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
            int rich = Collections.max(counts.entrySet(), Map.Entry.comparingByValue()).getKey();
            int from = next.contains(0) ? 0 : rich;
            if (from == rich && counts.get(rich) - counts.get(poor) <= 1) return next;
            next.set(next.indexOf(from), poor);
            counts.merge(poor, 1, Integer::sum);
            if (from == rich) counts.merge(rich, -1, Integer::sum);
        }
        // END SOLUTION
    }
}

// %%
grade("61-balance", MyBalance.class)

// %% [markdown]
// <details><summary>Our answers</summary>
//
// 1. Group 1 gets one of group 3's shards, and group 2 gets the other two. Both then have six, and no other shard has moved.
// 2. Yes. If an old group keeps four, three shards move; if the new group gets four, four move. The larger shares should go to the groups
//    that already have the most.
// </details>
//
// ### Do equal shares mean equal load?
//
// Only if the requests are spread evenly. A single very popular key, a **hot key**, can overload its group while the others are idle. The
// dots below are measured with an even load. The dashed line is the calculated limit with a hot key; the slider sets how popular that key
// is.

// %% jupyter={"source_hidden": true}
// Helper: the measured throughput of 1, 2, 4 and 12 groups
double[] speeds = evenSpeeds();

// %%
knob("requests for the most popular key (%)", 0, 100,
        percent -> scaling(speeds, percent)).at(25)

// %% [markdown]
// Twelve busy groups answer about twelve times as many requests as one; a thirteenth would get no shard. But one key lives in one group,
// which can answer 500 requests per second. If that key gets a quarter of all requests, it alone fills its group when the store reaches
// 2,000 per second. No assignment of the shards can do better, and the group's other keys lower the limit further.
//
// ## 5 · A handover on an unreliable network
//
// What goes wrong if the network loses messages? Here is the run of section 3 again. Losing a single message can make Bob miss the cake, or
// see the tea twice, or wait forever. Can you find all three?

// %%
move.touch().title("Which lost message spoils the handover?")
        .between(ms(45), ms(315)).hide("Tick", "Latest", "Which", "Wake")
        .measure("Bob gets", run -> bobReads(run))
        .check("each item is there once", run -> bobReads(run).equals("“tea cake”"))

// %% [markdown]
// <details><summary>Answers</summary>
//
// Lose `Taken`, and the cake vanishes. Lose the first `ClientReply`, and there are two teas. Lose the `Config` for group 2, and Bob is
// never served. The rules below explain why.
// </details>
//
// These are not rare accidents. In the next experiment, four clients each append 1, 2, 3, … to a key of their own and finally read it,
// while the shards are rebalanced four times.

// %%
onNetworks(Simple::new, 0.05, 0.1)         // the shares of lost and duplicated messages

// %% [markdown]
// In these runs, nothing goes wrong on the reliable network. Lost or duplicated messages lead to repeated writes, which is no surprise
// after lesson 60: it happens even when no shard moves. The lost writes and the stuck clients are new, and they come from the handover
// itself.
//
// ### The five rules that `Simple` lacks
//
// Rule 4 deals with repeated requests. Rules 5 to 7 deal with parcels and acknowledgements that arrive at the wrong time, and rule 8 with
// moves that overlap.
//
// **Rule 4: sessions travel with the shard.** Lesson 60's remedy for repeated requests was a *session*: each client's latest request number
// and the reply to it. Is it enough if each group keeps its own sessions? Group 1 executes Ann's tea, but the reply is lost. The shard
// moves, and she retries at group 2, which has never heard of her and adds a second tea. The retry goes wherever the shard is now, so the
// session must go there too. Keep sessions per shard, and put them in the parcel.
//
// Two details follow. A shard sees only some of a client's requests, so their numbers increase but may have gaps. And a refusal must not be
// recorded in a session, because the refused request still has to be executed.
//
// **Rule 5: install a parcel only once.** Here is the end of the run from section 3, with group 2's acknowledgement lost:

// %%
var start = ms(165);
handover(losingFirst(move, "Taken")).between(start, start.plus(ms(150)))

// %% [markdown]
// Group 2 installs the parcel and executes the cake. But group 1 has heard nothing, so it sends the parcel again, and the old contents
// overwrite the cake. So install a parcel only if you are waiting for it.
//
// But you may be waiting for a different parcel of the same shard. Suppose that shard 9 comes to you in configuration 2, leaves in 3, and
// is due back in 4. While you wait for it, a late copy of the first parcel arrives, which lacks every write since configuration 2. So each
// parcel carries the number of the configuration that moves it. Install it only if that is your current configuration and you are still
// waiting for the shard. Acknowledge a repeated or old parcel all the same, or its sender may never stop.
//
// **Rule 6: do not acknowledge a parcel that is early.** Group 1's parcel may arrive before group 2 has heard of configuration 2. `Simple`
// installs it and acknowledges, so group 1 discards it. Then group 2 adopts the configuration, marks the shard as awaited, and waits
// forever. The easiest remedy is to ignore a parcel from a future configuration. Its sender will try again.
//
// **Rule 7: an acknowledgement counts only for the move that it names.** Suppose that group 1 sends shard 9 away in configuration 2, gets
// it back in 3, and sends it away again in 4. Now a late copy of the first acknowledgement arrives. `Simple` discards the second parcel,
// which may not have arrived yet. So an acknowledgement carries the configuration's number too, and it must match the parcel's.
//
// **Rule 8: take configurations one at a time, and finish each.** Configuration 2 moves a shard from group 1 to group 2, and configuration
// 3 moves it on to group 3. If group 2 skipped configuration 2, it would never know that it has a shard to pass on. If it adopted
// configuration 3 before the parcel arrived, it would pass on a shard without its data.
//
// So a group moves on only when it is **settled**: all its incoming shards have arrived, and all its outgoing ones are acknowledged. Every
// unfinished move then belongs to the group's current configuration, and rules 5 to 7 need to compare with only that one number. This is
// also why it is safe to acknowledge an old parcel: you could not have left its configuration without installing it.
//
// ### Why the groups cannot wait for each other forever
//
// Groups now wait for each other, so could they deadlock? Suppose that two groups swap shards. If each waited for its incoming parcel
// before sending its own, neither would ever send. Ours pack their parcels the moment they adopt the configuration, so sending never waits
// for receiving.
//
// Could rule 8 still block a group forever? Consider the group that is furthest behind, in configuration k. Every other group has reached k
// at least, so:
//
// 1. Its outgoing parcels are not early for any receiver, so they are acknowledged.
// 2. Its incoming parcels have all been packed, and their senders keep sending them until it has installed them.
//
// So this group becomes settled and can advance, and then the same holds for whichever group is now furthest behind. This assumes that the
// controller and every group keep running, and that repeated messages eventually get through.
//
// ### Your turn: part B, shards that move
//
// Your class, `MyShards`, holds the state of a group. Each server in the group has its own instance, and Raft ensures that all the
// instances receive the same commands in the same order. So your code does not have to send messages or read clocks. An assignment of
// shards to groups is called a **configuration**, and a shard travels from one group to another in a *parcel*.
//
// | method | is called when |
// |---|---|
// | `configure(next)` | there is a new configuration. Configurations come in order, 1, 2, 3, …, and only when `isSettled()` is true |
// | `request(client, number, call)` | a client sends a request, as in lesson 60: each client's request numbers increase, and a request may arrive more than once. Answer `Done()` or `Value(text)`, or `null` if this group does not serve the shard now |
// | `parcels()` | the group is about to send parcels, which it does periodically. Return the parcels that it must still send to other groups |
// | `receive(parcel)` | a parcel has arrived, perhaps early, late, or for the second time. Return `true` if its sender may forget it |
// | `delivered(config, shard)` | the receiving group's `receive` has returned `true`. This call, too, may come late, or twice |
// | `isSettled()` | whether this group is ready for the next configuration |
//
// | you can use | meaning |
// |---|---|
// | `Config.shard(key)`, `next.owner(shard)`, `next.number()` | the shard of a key; the group that has a shard in this configuration, 0 for none; the number of the configuration |
// | `new Parcel(config, shard, from, to, content)` | a shard on its way: the number of the configuration that moves it, the old group, the new group, and everything that the new group needs. You choose what `content` is, but it must never change afterwards: use `Map.copyOf(…)` |
//
// A shard that has never been assigned starts empty; once assigned, it always belongs to some group. A group may serve a shard that it
// takes over from another group only after the parcel has arrived.
//
// Work in three steps, and run the check after each. First serve the shards that start empty, executing each request once. Then hand shards
// over, with their sessions. Finally deal with parcels and acknowledgements that are early, late or repeated.
//
// **Before you write any code**, try to answer these questions:
//
// 1. Group 1 must hand shard 5 over to group 2. When must group 1 start refusing requests for the shard: when it learns of the new
//    configuration, or when group 2 has the parcel?
// 2. Group 1 executed Ann's request, but its reply was lost. The shard then moves, and she retries at group 2. What must the parcel
//    contain?
// 3. Shard 5 moved to your group in configuration 3, moved away in configuration 4, and is due back in configuration 5. Now a late copy of
//    the parcel from configuration 3 arrives. How can you tell that it is old?

// %%
class MyShards implements Shards {
    final int me;
    Config config = Config.NONE;

    MyShards(int me) { this.me = me; }

    /** A shard's data, and its sessions: the latest reply to each client. */
    record Shard(Map<String, String> data, Map<NodeId, ClientReply> last) {
        Shard copy() { return new Shard(new TreeMap<>(data), new TreeMap<>(last)); }
    }

    final Map<Integer, Shard> here = new TreeMap<>();
    final Set<Integer> coming = new TreeSet<>();
    final Map<Integer, Parcel> leaving = new TreeMap<>();

    @Override public void configure(Config next) {
        // BEGIN SOLUTION
        for (int shard = 0; shard < Config.SHARDS; shard++) {
            int was = config.owner(shard), will = next.owner(shard);
            if (was == will) continue;
            if (was == me) leaving.put(shard, new Parcel(next.number(), shard, me, will, here.remove(shard)));
            if (will == me && was == 0) here.put(shard, new Shard(new TreeMap<>(), new TreeMap<>()));
            if (will == me && was != 0) coming.add(shard);
        }
        config = next;
        // END SOLUTION
    }

    @Override public Answer request(NodeId client, int number, Call what) {
        // BEGIN SOLUTION
        Shard shard = here.get(Config.shard(switch (what) {
            case Put(String key, String _) -> key;
            case Append(String key, String _) -> key;
            case Get(String key) -> key;
        }));
        if (shard == null) return null;
        ClientReply before = shard.last().get(client);
        if (before == null || before.number() < number) shard.last().put(client, new ClientReply(number, carryOut(shard.data(), what)));
        return shard.last().get(client).answer();
        // END SOLUTION
    }

    Answer carryOut(Map<String, String> data, Call what) {
        // BEGIN SOLUTION
        return switch (what) {
            case Put(String key, String value) -> { data.put(key, value); yield new Done(); }
            case Append(String key, String text) -> { data.merge(key, text, String::concat); yield new Done(); }
            case Get(String key) -> new Value(data.getOrDefault(key, ""));
        };
        // END SOLUTION
    }

    @Override public List<Parcel> parcels() {
        // BEGIN SOLUTION
        return List.copyOf(leaving.values());
        // END SOLUTION
    }

    @Override public boolean receive(Parcel parcel) {
        // BEGIN SOLUTION
        if (parcel.config() > config.number()) return false;                // this group does not know that configuration yet
        if (parcel.config() == config.number() && coming.remove(parcel.shard())) here.put(parcel.shard(), ((Shard) parcel.content()).copy());
        return true;
        // END SOLUTION
    }

    @Override public void delivered(int number, int shard) {
        // BEGIN SOLUTION
        if (number == config.number()) leaving.remove(shard);
        // END SOLUTION
    }

    @Override public boolean isSettled() {
        // BEGIN SOLUTION
        return coming.isEmpty() && leaving.isEmpty();
        // END SOLUTION
    }
}

// %%
grade("61-shards", MyShards.class)

// %% [markdown]
// <details><summary>Our answers</summary>
//
// 1. When it learns of the new configuration. Any write that it accepted after that would be missing from the parcel.
// 2. The data, and the last reply to each client, like the snapshot in lesson 60. Otherwise Ann's request is executed twice.
// 3. The parcel carries the number of the configuration that moved the shard. You are waiting only for a parcel that carries your current
//    configuration's number.
// </details>
//
// ## 6 · Both parts together
//
// Do your two classes work together? We run them with the four clients of section 5, over a network that loses, duplicates and delays
// messages. A run fails if a client does not read back exactly what it wrote. At first each group is a single node, so the runs are quick.
// In these runs we also check that the old owner never serves a shard after the new owner has started.

// %%
stress(shop(new MyBalance(), MyShards::new, 1), 300)    // servers per group; seeds

// %% [markdown]
// To see that the test can fail, give it `Simple::new`; once your classes pass, try ten thousand seeds. Next, each group is three servers
// with Raft, and one server of each group crashes while shards are moving. Your class needs no change, because all its state comes from the
// log.

// %%
var replicated = shop(new MyBalance(), MyShards::new, 3)
        .crash(1, ms(700), ms(1_500))      // node 0 is the controller
        .crash(5, ms(950), ms(1_800))
        .crash(9, ms(1_300), ms(2_000));
stress(replicated, 10)

// %% [markdown]
// At MIT this exercise was [lab 4 of 6.824](http://nil.csail.mit.edu/6.824/2022/labs/lab-shard.html), the course's final lab. In that
// version the controller is replicated on several servers, and the groups also take snapshots. A snapshot must then hold the configuration,
// the awaited shards and the unacknowledged parcels, as well as the data and the sessions.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Eight questions
//
// 1. Why are there twelve shards, and not one per group?
// 2. There are a thousand groups and twelve shards. How many groups have nothing to do?
// 3. A shard is moving between groups. What happens to clients that want one of its keys?
// 4. Two groups have to swap a pair of shards. Each waits for the other's parcel. Do they wait forever?
// 5. All the servers in a group have crashed permanently. What happens to its shards?
// 6. A colleague suggests sending a shard's data while the old group still serves it, and then sending only the latest changes at the
//    handover. What is the benefit?
// 7. A request involves two keys, in two shards. What does our store lack?
// 8. Lesson 18 uses a ring instead of a table of shards. What does a table do better?
//
// <details><summary>Short answers</summary>
//
// 1. So that the load can be rebalanced in small pieces when groups join and leave.
// 2. At least 988.
// 3. No group serves those keys, so the clients retry until the parcel has arrived.
// 4. No: each sends its own parcel without waiting for the other's.
// 5. They are lost; that is why a group has several servers. Assigning them to another group does not help, since it would wait forever for
//    their parcels.
// 6. The time during which no group serves the shard becomes much shorter.
// 7. Transactions across groups. Lesson 41 shows how to commit one, and lesson 58 shows how Spanner does it.
// 8. A table can spread the shards evenly regardless of their hash values, and lets you move a single hot shard by hand.
// </details>

// %% [markdown]
// ### Words
//
// | word | meaning |
// |---|---|
// | shard | a subset of the keys that is stored and moved as a unit |
// | replica group | a set of servers that store the same shards and agree on the order of all operations on them |
//
// ### Further
//
// - Let a group start the next configuration before all the shards from the previous one have arrived. Which of your methods would need
//   more information?
// - `speed(4, 3, ms(2), i -> "" + (char) ('A' + i))` measures four groups of three, and its last argument gives each of the 48 clients a
//   key. Change it so that one key gets as many requests as all the others together. How much do more groups help then?
// - Make a parcel's `content` smaller. Which of the stored replies could you leave out, and which client would notice?

// %% tags=["check"]
{
    double nine = speed(1, 9, ms(2)), threeGroups = speed(3, 3, ms(2));
    assert Math.abs(speeds[0] - 500) < 15 && Math.abs(nine - 500) < 15 && Math.abs(threeGroups - 1500) < 45 : nine + " " + threeGroups;
    assert speeds[3] > 0.95 * 12 * speeds[0] && scaling(speeds, 25).text().contains("4.0 ×") : Arrays.toString(speeds);
    assert Config.shard("Ann") == 9 && dealtAgain(3) == 8 : "the table";
    assert DEAL.assign(Config.NONE.owner(), Set.of(1, 2, 3)).equals(List.of(1, 2, 3, 1, 2, 3, 1, 2, 3, 1, 2, 3)) : "dealt";

    interface Loser { Run<?> lose(Run<?> run, String start, String to); }
    Loser net = (run, start, to) -> run.losing(run.trace().ofKind(Kind.SEND).stream()
            .filter(e -> e.payload().startsWith(start) && e.to().name().equals(to)).findFirst().get().seq());
    assert bobReads(empty).equals("“cake”") && bobReads(net.lose(empty, "Config(number=2", "group1")).equals("“”") : "the empty shard";
    assert bobReads(oneMove(Hasty::new, ms(50), ms(140)).run()).equals("“cake”") : "left behind";
    assert bobReads(move).equals("“tea cake”") && move.sent("NotHere") == 2 && move.sent("Parcel") == 1 : bobReads(move);
    assert bobReads(losingFirst(move, "Taken")).equals("“tea”") && losingFirst(move, "Taken").sent("Parcel") == 2 : "rule 5";
    assert IntStream.range(0, 12).filter(hash -> hash % 3 != hash % 4).count() == 9 : "three quarters";
    assert bobReads(net.lose(move, "ClientReply", "Ann")).equals("“tea tea cake”") : bobReads(net.lose(move, "ClientReply", "Ann"));
    assert bobReads(net.lose(move, "Config(number=2", "group2")).equals("no reply") : "rule 6";

    Function<Cluster<Node<?>>, Set<String>> seen = shop -> shop.seeds(1, 20).map(run -> problems(run)).stream()
            .flatMap(Set::stream).collect(Collectors.toSet());
    assert seen.apply(shop(DEAL, Simple::new, 1)).isEmpty() : "reliable";
    assert seen.apply(shop(DEAL, Hasty::new, 1)).contains("a write is lost") : "Hasty";
    assert seen.apply(shop(DEAL, Simple::new, 1).loss(0.05)).size() == 3 : "loss";
    Balance noMoves = (owner, groups) -> Collections.nCopies(12, 1);
    assert seen.apply(shop(noMoves, Simple::new, 1).loss(0.05)).equals(Set.of("a write is repeated")) : "without moves";
    assert seen.apply(shop(DEAL, Simple::new, 1).duplication(0.1)).contains("a write is repeated") : "duplicates";

    class Careful extends Simple {                     // with rules 4 to 8
        final Map<Integer, Map<NodeId, ClientReply>> sessions = new TreeMap<>();
        record Both(Object data, Map<NodeId, ClientReply> sessions) {}
        Careful(int me) { super(me); }
        Map<NodeId, ClientReply> of(int shard) { return sessions.computeIfAbsent(shard, _ -> new TreeMap<>()); }
        public Answer request(NodeId client, int number, Call what) {
            int shard = Config.shard(keyOf(what));
            if (config.owner(shard) != me || awaited.contains(shard)) return null;
            if (!of(shard).containsKey(client) || of(shard).get(client).number() < number)
                of(shard).put(client, new ClientReply(number, execute(data, what)));
            return of(shard).get(client).answer();
        }
        public List<Parcel> parcels() {
            return outbox.stream()
                    .map(p -> new Parcel(p.config(), p.shard(), me, p.to(), new Both(p.content(), new TreeMap<>(of(p.shard()))))).toList();
        }
        public boolean receive(Parcel p) {
            if (p.config() == config.number() && awaited.contains(p.shard()) && p.content() instanceof Both both) {
                of(p.shard()).putAll(both.sessions());
                super.receive(new Parcel(p.config(), p.shard(), p.from(), me, both.data()));
            }
            return p.config() <= config.number();
        }
        public void delivered(int number, int shard) { if (number == config.number()) super.delivered(number, shard); }
        public boolean isSettled() { return awaited.isEmpty() && outbox.isEmpty(); }
    }
    BiFunction<Integer, Integer, Config> allAt = (number, group) -> new Config(number, Collections.nCopies(12, group));
    for (Simple group : List.of(new Simple(1), new Careful(1))) {          // a round trip, and then a late acknowledgement
        for (int number = 1; number <= 4; number++) {
            group.configure(allAt.apply(number, 2 - number % 2));
            if (number == 2) group.delivered(2, 9);
        }
        group.delivered(2, 9);
        assert group.parcels().stream().anyMatch(p -> p.shard() == 9 && p.config() == 4) == group instanceof Careful : "rule 7";
    }
    for (Simple group : List.of(new Simple(2), new Careful(2))) {          // ready to pass on a shard that has not arrived?
        for (int number = 1; number <= 2; number++) group.configure(allAt.apply(number, number));
        assert group.awaited.contains(9) && group.isSettled() != group instanceof Careful : "rule 8";
    }
    assert stress(shop(DEAL, Careful::new, 1), 30).toString().contains(": 0 of 30") : "rules 4 to 8 suffice";
    assert stress(shop(DEAL, Simple::new, 1), 10).toString().contains(": 10 of 10") : "the test can fail";
    assert stress(shop(DEAL, Careful::new, 3).crash(1, ms(700), ms(1_500)).crash(5, ms(950), ms(1_800)).crash(9, ms(1_300), ms(2_000)), 2)
            .toString().contains(": 0 of 2") : "with Raft and crashes";
}

// %% tags=["check"] without="RULE 1"
{
    assert bobReads(oneMove(Simple::new, ms(50), ms(140)).run()).equals("“tea”") : "without rule 1";
}

// %% tags=["check"] without="RULE 2"
{
    assert bobReads(oneMove(Simple::new, ms(50), ms(140)).run()).equals("“tea”") : "without rule 2";
}

// %% tags=["check"] without="RULE 3"
{
    assert bobReads(oneMove(Simple::new, ms(50), ms(140)).run()).equals("“cake”") : "without rule 3";
}
