// %% [markdown]
// # 61 · Lab: a store in shards
//
// | | |
// |---|---|
// | **Time** | core 105 min: sections 1 to 5 with both parts · further 15 min: the questions |
// | **Needs** | [lesson 60](60-lab-kv.ipynb): why a request has a number, and what a server remembers about it |
// | **You can then** | make a store faster by adding groups, not servers; rebalance its keys without moving more than necessary; hand a shard over so that no key is ever served by two groups |
// | **Its model** | network: delays, loses, reorders and duplicates messages · processes: servers may crash, but each group keeps running · timing: no assumptions for safety |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.replica.Calls.*;
import distsys.algo.shard.*;
import distsys.algo.shard.Controller.Change;

lesson("61-lab-sharded-kv", "0.1")

// %% [markdown]
// ## 1 · Two ways to use nine servers
//
// A server needs 2 ms for each request. At that rate, the store from lesson 60, which runs on three servers, cannot keep up with its
// clients. You buy six more servers. Should all nine form one Raft group, or three groups of three?
//
// We start with a minimal store that does just enough for us to measure throughput. It has twelve **shards**: each key belongs to one of
// them, depending on the key's hash. Each *group* of servers is assigned some of the shards and serves the keys in them.

// %%
class Still implements Shards {
    final int me;                                                           // the number of this group
    final Map<String, String> data = new TreeMap<>();
    Config config = Config.NONE;                                            // which group has which shard

    Still(int me) { this.me = me; }

    @Override public void configure(Config next) { config = next; }
    @Override public Answer request(NodeId client, int number, Call what) {
        if (!(what instanceof Append(String key, String text)) || config.owner(Config.shard(key)) != me) return null;
        data.put(key, text);
        return new Done();
    }
    @Override public List<Parcel> parcels() { return List.of(); }
    @Override public boolean receive(Parcel parcel) { return true; }
    @Override public void delivered(int config, int shard) { }
    @Override public boolean isSettled() { return true; }
}

/** Deals the shards out to the groups like cards. */
Balance deal = (owner, groups) -> {
    var there = new ArrayList<>(new TreeSet<>(groups));
    return IntStream.range(0, Config.SHARDS).mapToObj(shard -> there.get(shard % there.size())).toList();
};

// %%
/** Finds a key that belongs to this shard. */
String keyOf(int shard, int client) { for (int i = 0; ; i++) if (Config.shard(client + "-" + i) == shard) return client + "-" + i; }

/** Requests per second, with four clients per shard that send one request after another. */
double speed(int groups, int size) {
    var layout = new Layout(groups, size);
    var all = IntStream.rangeClosed(1, groups).boxed().collect(Collectors.toSet());
    Cluster<Node<?>> shop = cluster(1, () -> new Controller(layout, deal, List.of(new Change(ms(10), all)))).with(size, () -> new Group(layout, Still::new, ms(2)));
    for (int group = 2; group <= groups; group++) shop = shop.with(size, () -> new Group(layout, Still::new, ms(2)));
    for (int i = 0; i < 4 * Config.SHARDS; i++) { String key = keyOf(i % Config.SHARDS, i); shop = shop.with(1, () -> new Buyer(layout, key, 1_000_000, ms(0))); }
    var run = shop.latency(constant(ms(1))).withoutFields().run(seconds(2));
    return run.nodes().stream().filter(node -> node instanceof Buyer).mapToLong(node -> ((Buyer) node).answered()).sum() / 2.0;
}

double three = speed(1, 3), nine = speed(1, 9), threeTimesThree = speed(3, 3);

System.out.printf("one group of three servers:    %,5.0f requests a second%none group of nine servers:     %,5.0f%nthree groups of three servers: %,5.0f%n", three, nine, threeTimesThree);
assert nine < 1.1 * three && threeTimesThree > 2.7 * three

// %% [markdown]
// Adding servers to a group makes it more fault-tolerant, not faster, because the leader still handles every request. To make the store
// faster, add groups.

// %%
double[] groups = IntStream.rangeClosed(1, 12).mapToDouble(g -> g).toArray();
double[] speeds = Arrays.stream(groups).map(g -> speed((int) g, 3)).toArray();

assert speeds[11] > 0.9 * 12 * speeds[0];
knob("requests for the most popular key (%)", List.of(0, 10, 20, 25, 50, 100), hot -> {
    double most = Math.min(12, 100.0 / hot);                                // one group must serve all requests for that key
    return chart(hot == 0 ? "Throughput grows in proportion to the number of groups"
                    : "If one key gets %d%% of the requests, throughput cannot exceed %.0f × that of one group".formatted(hot, most))
            .subtitle("three servers per group; each run lasts 2 s").x("groups").xFrom(0).y("requests per second").yFrom(0)
            .line("measured, even load", groups, speeds).paper(hot == 0 ? "linear scaling" : "limit with that key", groups,
                    Arrays.stream(groups).map(g -> Math.min(g, most) * speeds[0]).toArray());
})

// %% [markdown]
// Throughput stops growing at twelve groups, because a thirteenth would get no shard. Also, the line is this straight only because every
// shard has enough clients of its own to keep a whole group busy. Real load is uneven: a single popular key, a **hot key**, overloads one
// group no matter how you assign the shards.
//
// ## 2 · Predict
//
// Two groups share the twelve shards, six each. A third group joins.

// %%
var question = "How many shards must move so that all three groups have the same number?";
predict(question, "", "3", "4", "6", "12")

// %%
var before = deal.assign(Config.NONE.owner(), Set.of(1, 2));
var after = deal.assign(before, Set.of(1, 2, 3));
long moved = IntStream.range(0, 12).filter(shard -> !before.get(shard).equals(after.get(shard))).count();

assert moved == 8;
reveal(question, "4, the ones that the third group gets. Dealing all the shards out again like cards moves " + moved)

// %% [markdown]
// No client can use a shard while it is moving, so you want to move as few shards as possible.
//
// ## 3 · Your turn: part A, assigning shards to groups (25 min)
//
// A *controller* knows which groups exist and asks a `Balance` object to divide the shards among them. Redistributing the shards when
// groups join or leave is called **rebalancing**. Implement `Balance` by writing its method `assign(owner, groups)`.
//
// `owner` lists, for each shard, the group that has it now, or 0 if none does. `groups` contains the groups that exist from now on, in no
// particular order; a group's number can be any positive `int`. The result is a list of the same length as `owner`, and must meet these
// requirements:
//
// - Each shard is assigned to an existing group. If there are no groups, every entry is 0.
// - The shard counts of any two groups differ by at most 1.
// - As few shards as possible change hands.
// - The same arguments always give the same result: in a real store the controller is replicated on several servers, and each of them computes the assignment independently.
//
// **Before you write any code**, work through an example. There are twelve shards: group 1 has five, group 2 has four and group 3 has
// three. Group 3 leaves. How many shards does each remaining group get?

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
// Group 1 gets one of group 3's shards, and group 2 gets the other two. Both then have six, and no other shard has moved.
// </details>
//
// ## 4 · Your turn: part B, shards that move (60 min)
//
// When a shard moves, its data has to move, too. What if the new group simply starts serving the shard when the controller says so, as our
// minimal store `Still` does? In the next cell, a client appends 1, 2, 3, … to its key while the shards are rebalanced five times.

// %%
class Hasty extends Still {
    Hasty(int me) { super(me); }
    @Override public Answer request(NodeId client, int number, Call what) {
        if (config.owner(Config.shard(what instanceof Append a ? a.key() : ((Get) what).key())) != me) return null;
        return switch (what) {
            case Append(String key, String text) -> { data.merge(key, text, String::concat); yield new Done(); }
            case Get(String key) -> new Value(data.getOrDefault(key, ""));
            case Put(String key, String value) -> { data.put(key, value); yield new Done(); }
        };
    }
}

/** Groups of one machine that never fails: for many quick runs. The shards are rebalanced five times. */
Cluster<Node<?>> moving(IntFunction<Shards> shards) {
    var layout = new Layout(3, 1);
    var changes = List.of(new Change(ms(10), Set.of(1)), new Change(ms(300), Set.of(1, 2)), new Change(ms(500), Set.of(1, 2, 3)), new Change(ms(650), Set.of(2, 3)), new Change(ms(800), Set.of(1, 3)), new Change(ms(1_000), Set.of(1, 2, 3)));
    Cluster<Node<?>> shop = cluster(1, () -> new Controller(layout, deal, changes)).with(3, () -> new Solo(layout, shards));
    for (int i = 0; i < 4; i++) { String key = "cart " + i; shop = shop.with(1, () -> new Buyer(layout, key, 20, ms(50))); }
    return shop.latency(exponential(ms(1), ms(10))).loss(0.05).duplication(0.1).until(seconds(4));
}
List<Buyer> buyers(Run<Node<?>> run) { return run.nodes().stream().filter(node -> node instanceof Buyer).map(node -> (Buyer) node).toList(); }

var sad = buyers(moving(Hasty::new).run()).getFirst();

assert !sad.expected().equals(sad.read());
System.out.println("wrote: " + sad.expected());
System.out.println("read:  " + sad.read())

// %% [markdown]
// Every group did what it was told, yet some numbers are missing: they were left behind in the old group when the shard moved. (Some
// numbers appear twice because their requests arrived twice, and `Hasty` does not detect duplicates.)
//
// Your class, `MyShards`, holds the state of a group. Each server in the group has its own instance, and Raft ensures that all the
// instances receive the same calls in the same order. So your code does not have to send messages or read clocks. An assignment of shards
// to groups is called a **configuration**, and a shard travels from one group to another in a *parcel*.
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
// **Before you write any code**, try to answer these questions:
//
// 1. Group 1 must hand shard 5 over to group 2. When must group 1 start refusing requests for the shard: when it learns of the new configuration, or when group 2 has the parcel?
// 2. Group 1 executed Ann's request, but its reply was lost. The shard then moves, and she retries at group 2. What must the parcel contain?
// 3. Shard 5 moved to your group in configuration 3, moved away in configuration 4, and is due back in configuration 5. Now a late copy of the parcel from configuration 3 arrives. How can you tell that it is old?

// %%
class MyShards implements Shards {
    final int me;
    Config config = Config.NONE;

    MyShards(int me) { this.me = me; }

    /** A shard with what was answered in it: by client the latest answer. */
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
// 2. The parcel must contain the last reply to each client, like the snapshot in lesson 60. Otherwise Ann's request is executed twice.
// 3. The parcel carries the number of the configuration that moved the shard. You are waiting only for a parcel that carries your current configuration's number.
// </details>

// %%
var twoGroups = new Layout(2, 1);
var joining = List.of(new Change(ms(10), Set.of(1)), new Change(ms(50), Set.of(1, 2)));
var handover = cluster(1, () -> new Controller(twoGroups, deal, joining)).with(2, () -> new Solo(twoGroups, Hasty::new))
        .with(1, () -> new Buyer(twoGroups, keyOf(1, 0), 1, ms(30))).names("controller", "group1", "group2", "Ann")
        .latency(constant(ms(5))).seed(1).run(ms(500));
boolean readsNothing(Run<Node<?>> run) { return buyers(run).stream().anyMatch(buyer -> "".equals(buyer.read())); }

assert !readsNothing(handover) && readsNothing(handover.losing(33));
handover.touch().title("Ann's shard moves while it is still empty. Can Hasty lose her write even so?").between(ms(65), ms(220))
        .hide("Tick").check("Ann's write is not lost", run -> !readsNothing(run))

// %% [markdown]
// Yes. If the new `Config` for group 1 is lost, that group accepts her write after group 2 has taken over. So even an empty shard needs a
// parcel: it tells the new group that the old one has stopped serving the shard.
//
// ## 5 · Both parts together
//
// Now we run `MyBalance` and `MyShards` together, over a network that loses, duplicates and delays messages. In how many of ten thousand
// runs do two groups serve the same shard, or does a client fail to read back what it wrote?

// %% tags=["raises-exception"]
Cluster<Node<?>> yours(int size, Supplier<Node<?>> group) {
    var layout = new Layout(3, size);
    var changes = List.of(new Change(ms(10), Set.of(1)), new Change(ms(600), Set.of(1, 2)), new Change(ms(900), Set.of(1, 2, 3)), new Change(ms(1_200), Set.of(2, 3)), new Change(ms(1_400), Set.of(1, 3)));
    Cluster<Node<?>> shop = cluster(1, () -> new Controller(layout, new MyBalance(), changes)).with(size, group).with(size, group).with(size, group);
    for (int i = 0; i < 4; i++) { String key = "cart " + i; shop = shop.with(1, () -> new Buyer(layout, key, 15, ms(80))); }
    return shop.latency(exponential(ms(1), ms(10))).loss(0.05).duplication(0.1).until(seconds(5));
}
boolean isWrong(Run<Node<?>> run) {
    var served = run.nodes().stream().filter(node -> node instanceof Solo).flatMap(node -> ((Solo) node).served().stream()).toList();
    return run.failed() || Served.tooLate(served) != null || buyers(run).stream().anyMatch(buyer -> !buyer.expected().equals(buyer.read()));
}

yours(1, () -> new Solo(new Layout(3, 1), MyShards::new)).withoutFields().seeds(1, 10_000).count("something is wrong", run -> isWrong(run))

// %% [markdown]
// Those ten thousand runs finish quickly because each group is a single server. Now we use real groups of three servers, replicated with
// Raft. In each group, one server crashes while shards are moving.

// %% tags=["raises-exception"]
yours(3, () -> new Group(new Layout(3, 3), MyShards::new)).crash(1, ms(700), ms(1_500)).crash(5, ms(950), ms(1_800)).crash(9, ms(1_300), ms(2_000)).withoutFields()
    .seeds(1, 50).count("something is wrong", run -> isWrong(run))

// %% [markdown]
// At MIT this exercise was [lab 4 of 6.824](http://nil.csail.mit.edu/6.824/2022/labs/lab-shard.html), the course's final lab. In that
// version the groups also take snapshots, and the controller is replicated on several servers.
//
// ## Eight questions
//
// 1. Why are there twelve shards, and not one per group?
// 2. There are a thousand groups and twelve shards. How many groups have nothing to do?
// 3. A shard is moving between groups. What happens to clients that want one of its keys?
// 4. Two groups have to swap a pair of shards. Each waits for the other's parcel. Do they wait forever?
// 5. All the servers in a group have crashed permanently. What happens to its shards?
// 6. A colleague suggests sending a shard's data while the old group still serves it, and then sending only the latest changes at the handover. What is the benefit?
// 7. A request involves two keys, in two shards. What does our store lack?
// 8. Lesson 18 uses a ring instead of a table of shards. What does a table do better?
//
// <details><summary>Short answers</summary>
//
// 1. So that the load can be rebalanced when groups join and leave. · 2. At least 988. · 3. No group serves those keys, so the clients retry until the parcel has arrived. · 4. No: each sends its own parcel without waiting for the other's. · 5. They are lost; that is why a group has several servers. · 6. The time during which no group serves the shard becomes much shorter. · 7. It lacks transactions across groups. Lesson 41 shows how to commit one, and lesson 58 shows how Spanner does it. · 8. A table can spread the shards evenly regardless of their hash values, and lets you move a single hot shard by hand.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | shard | a subset of the keys that is stored and moved as a unit |
// | replica group | a set of servers that store the same shards and agree on the order of all operations on them |
//
// ## Further
//
// - Let a group start the next configuration before all the shards from the previous one have arrived. Which of your methods would need more information?
// - Change `speed(…)` so that one key gets as many requests as all the others together. How much do more groups help then?
// - Make a parcel's `content` smaller. Which of the stored replies could you leave out, and which client would notice?
