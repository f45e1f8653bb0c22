// %% [markdown]
// # 30 · Epidemics
//
// | | |
// |---|---|
// | **Time** | core 85 min: sections 1 to 6 and the exercise · further 15 min: section 7, the questions · the readings 60 min |
// | **Needs** | [06 · broadcast with faults](../0-start-here/06-crash-broadcast-faults.ipynb) or lesson 12: why messages must be sent again; what Raft guarantees, from [44](../4-consensus/44-raft-election.ipynb) (in short: a majority of its servers agree on one log) |
// | **You can then** | estimate how long a rumour takes to reach n nodes; choose when nodes should stop spreading it, and how to reach the nodes it missed; explain, with numbers, when gossip is better than a central store or consensus |
// | **Its model** | network: delays and loses messages, and is partitioned · processes: crash · timing: a round is a second, and messages take far less |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.gossip.*;
import distsys.algo.gossip.Sync.*;
import distsys.algo.gossip.Sync.Digest;
import distsys.algo.raft.*;
import distsys.run.Fault;

lesson("30-epidemics", "0.1")

// %% [markdown]
// ## 1 · No node is in charge, yet every node hears the news
//
// There are a thousand nodes, and one of them has news. Once a second, each node that knows the news passes it on to *one* other node,
// chosen at random. That is the whole program.
//
// A third of all messages are lost, and a hundred nodes are down. Which nodes hear the news?

// %%
class Gossiping extends Node<String> {
    boolean knows = id().index() == 0;

    @Override protected void start() { after(seconds(1), "a second is over"); }

    @Override protected void receive(NodeId from, String msg) {
        if (msg.equals("news")) { knows = true; return; }
        if (knows) send(anyPeer(), "news");
        after(seconds(1), "a second is over");
    }
}
var down = IntStream.range(900, 1_000).mapToObj(i -> new Fault.Crash(ms(1), null, i)).toList();
var rumour = cluster(1_000, Gossiping::new).loss(1 / 3.0).faults(down)
        .probe("know", seconds(1), nodes -> nodes.stream().filter(n -> n.knows).count()).run(seconds(32));
double[] know = rumour.series("know").values();
int done = 1 + (int) Arrays.stream(know).filter(k -> k < 900).count();

assert know[know.length - 1] == 900 && rumour.lost() > rumour.sent() / 3;
chart("After %d s all 900 running nodes know the news, though %.0f%% of the messages never arrived".formatted(done, 100.0 * rumour.lost() / rumour.sent()))
        .subtitle("1,000 nodes, 100 of them down; each node that knows the news tells one random node per second; seed 1")
        .x("time (s)").y("nodes that know the news").line("informed", IntStream.rangeClosed(1, know.length).asDoubleStream().toArray(), know)

// %% [markdown]
// More than a third of the messages never arrived: the network lost a third, and some of the rest were sent to nodes that were down.
// Broadcasting along a tree or a ring would require acknowledgements and retries on every link. Here no single message matters: a node that
// misses one will soon be sent another.
//
// **Vote.** Call each second a *round*. Without losses, the news takes 18 rounds on average to reach all of a thousand nodes. How many
// rounds does it take to reach *ten* thousand?

// %%
var tenfold = "Ten times as many nodes: how many rounds instead of 18?";
predict(tenfold, "", "180", "36", "24", "18")

// %% [markdown]
// ## 2 · Push, pull, or both
//
// Telling another node the news is called **push**. A node can also *ask* another node for news, which is called **pull**. In *push-pull*,
// two nodes do both in a single exchange, or *call*. `Rounds.spread` simulates all three methods without sending messages, so it easily
// handles 100,000 nodes.

// %%
double[] sizes = {10, 30, 100, 300, 1_000, 3_000, 10_000, 30_000, 100_000};

double rounds(Exchange how, int n) {
    return IntStream.range(0, 20).map(seed -> Rounds.untilAllKnow(how, n, Keyed.stream(seed, n, 0))).average().getAsDouble();
}
var needed = new EnumMap<Exchange, double[]>(Exchange.class);
for (var how : Exchange.values()) needed.put(how, Arrays.stream(sizes).map(n -> rounds(how, (int) n)).toArray());
double more = needed.get(Exchange.PUSH)[6] - needed.get(Exchange.PUSH)[4];

assert more > 4.5 && more < 7;
chart("Ten times as many nodes need only %.0f more rounds with push, and %.0f more with push-pull".formatted(more, needed.get(Exchange.PUSH_PULL)[6] - needed.get(Exchange.PUSH_PULL)[4]))
        .subtitle("Rounds until every node knows the news; 20 trials per point, seeds 0–19").x("nodes").logX().y("rounds")
        .line("push", sizes, needed.get(Exchange.PUSH)).line("pull", sizes, needed.get(Exchange.PULL)).line("push-pull", sizes, needed.get(Exchange.PUSH_PULL))
        .paper("log₂ n + ln n (Pittel 1987)", sizes, Arrays.stream(sizes).map(n -> Rounds.law(Exchange.PUSH, (int) n)).toArray())

// %%
reveal(tenfold, "24")

// %% [markdown]
// Why does the number of rounds grow only logarithmically? Look at one run of each method.

// %%
knob("nodes", List.of(100, 300, 1_000, 3_000, 10_000, 30_000), n -> {
    Function<Exchange, double[]> known = how -> Arrays.stream(Rounds.spread(how, n, Keyed.stream(1, 0, 0))).asDoubleStream().toArray();
    int pushing = known.apply(Exchange.PUSH).length - 1, pulling = known.apply(Exchange.PULL).length - 1;
    Chart curves = chart("Pushing reaches every node in %d rounds, and pulling in %d".formatted(pushing, pulling))
            .subtitle("%,d nodes, seed 1".formatted(n)).x("round").xFrom(0).xTo(30).y("nodes that know the news");
    for (var how : Exchange.values()) {
        double[] ys = known.apply(how);
        curves = curves.line(how.name().toLowerCase().replace('_', '-'), IntStream.range(0, ys.length).asDoubleStream().toArray(), ys);
    }
    return curves;
}).at(1_000)

// %% [markdown]
// **At the beginning,** few nodes know the news, so hardly any node hears it twice. In each round, an informed node tells one node (push),
// or is asked by one node on average (pull), so the number of informed nodes doubles. With push-pull it triples.
//
// **Towards the end,** few nodes are still uninformed. With push, each of them has a 1/e chance of receiving no call in a round, so only
// about a third of them remain uninformed after each round. With pull, the uninformed nodes make the calls, and nearly every node they call
// has the news. If one node in ten is uninformed, only one in ten of those calls another uninformed node, which leaves one in a hundred.
// The uninformed fraction is *squared* in every round.
//
// ## 3 · When should a node stop?
//
// `Gossiping` never stops talking. In their 1987 paper, Demers et al. let a node lose interest after *k* wasted calls in a row, that is,
// calls to nodes that already knew the news. As a result, some nodes may never hear the news. The fraction that never hears it is called
// the **residue**. Here is Table 1 of their paper, next to our results.

// %%
double[] gossip(Exchange how, int k) {      // residue, messages per node, round in which the last node is informed: means of 12 runs
    var runs = cluster(1_000, () -> new Rumour(how).until(Rumour.Interest.COUNTER, k)).until(seconds(25)).seeds(1, 12)
            .map(r -> new double[] {Rumour.residue(r.nodes()), Rumour.traffic(r.nodes()), Rumour.lastCycle(r.nodes())});
    return IntStream.range(0, 3).mapToDouble(i -> runs.stream().mapToDouble(r -> r[i]).average().getAsDouble()).toArray();
}
double[][] paper = {{0.18, 1.7, 16.8}, {0.037, 3.3, 16.9}, {0.011, 4.5, 17.4}, {0.0036, 5.6, 17.5}, {0.0012, 6.7, 17.7}}, push = new double[5][];
var table = comparison("Residue, traffic and delay: 1,000 nodes, push");
for (int k = 1; k <= 5; k++) {
    double[] theirs = paper[k - 1], ours = push[k - 1] = gossip(Exchange.PUSH, k);
    String form = "%.2g%% missed · %.1f messages per node · done in round %.1f";
    boolean agrees = Math.abs(ours[0] - theirs[0]) < 0.1 * theirs[0] + 0.0006 && Math.abs(ours[1] - theirs[1]) < 0.1 && Math.abs(ours[2] - theirs[2]) < 1;
    table = table.check(agrees, "k = " + k, form.formatted(100 * theirs[0], theirs[1], theirs[2]), form.formatted(100 * ours[0], ours[1], ours[2]), "");
}

assert table.agrees();
table

// %% [markdown]
// A larger *k* costs more messages, but hardly any more time. One formula explains all five rows: with *m* messages per node, a fraction
// e<sup>−m</sup> of the nodes never hears the news. Each message goes to a random node, and e<sup>−m</sup> is the probability that all of
// them happen to miss a given node.

// %%
double[][] pull = {gossip(Exchange.PULL, 1), gossip(Exchange.PULL, 2)}, both = {gossip(Exchange.PUSH_PULL, 1)};
double[] column(double[][] rows, int i) { return Arrays.stream(rows).mapToDouble(row -> i == 0 ? 100 * row[0] : row[i]).toArray(); }
double[] traffic = IntStream.rangeClosed(10, 70).mapToDouble(m -> m / 10.0).toArray();

assert pull[1][0] < Math.exp(-pull[1][1]) / 5;
chart("For the same number of copies sent, pulling misses fewer nodes than pushing")
        .subtitle("1,000 nodes lose interest after k = 1, 2, … wasted calls in a row; seeds 1–12").x("copies of the news sent per node").y("nodes that never hear it (%)").logY()
        .points("push, k = 1 to 5", column(push, 1), column(push, 0)).points("pull, k = 1, 2", column(pull, 1), column(pull, 0)).points("push-pull, k = 1", column(both, 1), column(both, 0))
        .paper("e^−m", traffic, Arrays.stream(traffic).map(m -> 100 * Math.exp(-m)).toArray())

// %% [markdown]
// This chart counts only the copies of the news. It leaves out the extra cost of pull: nodes keep asking even when there is no news. In
// these 25 rounds, each node asks about 22 times. Pull pays off when updates are frequent, so that few requests are wasted.
//
// ## 4 · Anti-entropy as a backstop
//
// Whatever *k* is, a node may miss the news, and once the others have lost interest, none of them will tell it. So from time to time two
// nodes compare **everything** they have, old or new. This is called **anti-entropy**. It is slow but thorough, whereas spreading a rumour
// (*rumour mongering*) is fast but can miss nodes. Together they provide **eventual consistency**: once the changes stop, all copies become
// identical. The next chart shows a rumour with k = 1, with and without anti-entropy.

// %%
var careless = cluster(1_000, () -> new Rumour().until(Rumour.Interest.COUNTER, 1)).run(seconds(50)).nodes();
var repaired = cluster(1_000, () -> new Rumour().until(Rumour.Interest.COUNTER, 1).repairing(20)).run(seconds(50)).nodes();

double[] until50(double[] known) { return IntStream.range(0, 50).mapToDouble(i -> known[Math.min(i, known.length - 1)]).toArray(); }
double[] time = IntStream.range(0, 50).asDoubleStream().toArray();

assert Rumour.residue(careless) > 0.1 && Rumour.residue(repaired) == 0;
chart("The rumour misses %.0f%% of the nodes, and two rounds of anti-entropy reach them all".formatted(100 * Rumour.residue(careless)))
        .subtitle("1,000 nodes, push, k = 1; anti-entropy every 20 rounds; seed 1").x("round").y("nodes that know the news")
        .line("rumour and anti-entropy", time, until50(Rumour.spread(repaired))).line("rumour alone", time, until50(Rumour.spread(careless)))

// %% [markdown]
// Two nodes can compare their databases without sending all the data. We try three methods on two copies of a database of 1,000 items, some
// of which differ:
//
// - **whole**: a node sends everything it has.
// - **digest**: a node sends only the *versions* of its items. The other node replies with the items that are newer on its side, and asks
//   for those that are missing or out of date.
// - **Merkle tree**: the nodes compare a hash of all their data. If the hashes differ, they split the data into 16 parts and compare the
//   hash of each, and so on, down to parts of about four items. They compare versions only in the parts that differ.

// %%
double[] differing = {1, 3, 10, 30, 100, 300, 1_000};

double kilobytes(Reconciliation how, int changes) {
    var one = new Database();
    for (int i = 0; i < 1_000; i++) one.put("key" + i, "value" + i, NodeId.of(0));
    var other = one.copy();
    for (int i = 0; i < changes; i++) (i % 2 == 0 ? one : other).put("key" + i, "new" + i, NodeId.of(i % 2));
    double bytes = how.reconcile(one, other).bytes();
    assert one.items().equals(other.items());
    return bytes / 1_000;
}
Chart costs = chart("A Merkle tree is cheapest when few items differ, and most expensive when all do").subtitle("Two copies of 1,000 items; half of the changes were made to each")
        .x("items that differ").logX().y("data sent in both directions (kB)").logY();
for (var how : Reconciliation.values()) costs = costs.line(how.name().toLowerCase(), differing, Arrays.stream(differing).map(d -> kilobytes(how, (int) d)).toArray());

assert kilobytes(Reconciliation.MERKLE, 1) < 2 && kilobytes(Reconciliation.DIGEST, 1) > 30;
costs

// %% [markdown]
// ## 5 · Two clusters that never meet
//
// Gossip copes with lost messages, dead nodes and nodes that stop spreading a rumour too soon. But there is one problem that it cannot
// solve. We start four nodes and give each the name of a single peer: A and B are told about each other, and so are C and D. Once a second,
// each node sends its list of known names to a node on that list.

// %%
class Newcomer extends Node<Object> {
    final TreeSet<NodeId> known = new TreeSet<>(List.of(members().get(id().index() ^ 1)));      // A and B, C and D

    @Override protected void start() { after(seconds(1), "a second is over"); }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof List<?> theirs) {
            for (Object one : theirs) if (!one.equals(id())) known.add((NodeId) one);
            known.add(from);
            return;
        }
        send(random().pick(List.copyOf(known)), List.copyOf(known));
        after(seconds(1), "a second is over");
    }
}
var islands = cluster(4, Newcomer::new).names("A", "B", "C", "D").run(seconds(3_600));

assert islands.lost() == 0 && islands.nodes().stream().allMatch(n -> n.known.size() == 1);
IntStream.range(0, 4).mapToObj(i -> "ABCD".charAt(i) + " knows " + islands.node(i).known).collect(Collectors.joining(", ", "After an hour: ", "."))

// %% [markdown]
// No message was lost, no node failed, and no error was reported. Yet neither pair has ever heard of the other. Gossip can spread only what
// some reachable node already knows. The remedy is simple: start every node with the names of the same two or three nodes, called *seed
// nodes*.
//
// ## 6 · Gossip, one store, or consensus?
//
// *When is a gossip-based solution better than a centralized database or a distributed consensus algorithm?* To find out, we give all three
// the same job: every node must keep up with a configuration value that an admin can change.
//
// - **Gossip**: each node has a copy, and once a second it compares digests with another node, chosen at random.
// - **One store**: each node asks the store once a second. The store is a Raft cluster with just *one* server, which keeps the comparison
//   with consensus fair.
// - **Consensus**: as before, but the store has five Raft servers. Their leader holds a *lease*, a period during which no other leader can
//   be elected, so it can answer reads on its own. These are the cheapest reads that Raft offers.
//
// In short, gossip wins on load and availability, and loses on freshness and agreement. The next two cells only set up the experiment; you
// can skip to the four charts of the results.

// %%
class Reader extends Node<Object> {
    record Look() {}

    final int servers;                          // they are the first members
    int asks = 0, unanswered = 0;
    Object value = "";

    Reader(int servers) { this.servers = servers; }

    @Override protected void start() { after(random().delay(ms(0), seconds(1)), new Look()); }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Look _ -> {
                if (unanswered++ > 0) asks = (asks + 1) % servers;
                send(members().get(asks), new Raft.Get("config"));
                after(seconds(1), new Look());
            }
            case Raft.Value(Object now) -> { value = now; unanswered = 0; }
            case Raft.NotLeader(NodeId leader) when leader != null -> { asks = leader.index(); send(leader, new Raft.Get("config")); }
            default -> { }
        }
    }
}

// %%
var systems = new LinkedHashMap<String, Integer>();                             // the name, and how many servers it has
systems.put("gossip", 0);
systems.put("one store", 1);
systems.put("consensus", 5);
var calm = Options.ALL.withReads(Options.Reads.LEASE).withHeartbeat(ms(250)).withElectionTimeout(seconds(1), seconds(2));

Cluster<Node<?>> system(int servers, int n, Consumer<Client> admin) {
    if (servers == 0) return cluster(n, () -> new Replica(Reconciliation.DIGEST, seconds(1))).client("admin", admin);
    return cluster(servers, () -> new Raft(calm)).with(n, () -> new Reader(servers)).client("admin", admin);
}

boolean hasNew(Node<?> node) {
    return node instanceof Reader r && r.value.equals("new") || node instanceof Replica copy && "new".equals(copy.database().get("config"));
}

/** After a change: the mean time for which a node has the stale value (s), and the messages per second at the busiest node. */
double[] price(int servers, int n) {
    int seeds = servers == 0 ? 5 : 1;           // the seed matters to gossip, and hardly to a store
    var runs = system(servers, n, admin -> {
        admin.pause(seconds(4));
        if (servers == 0) admin.call(admin.node(0), new Write("config", "new"), seconds(1));
        else new RaftClient(admin, servers).put("config", "new");
    }).probe("new", ms(100), nodes -> nodes.stream().filter(node -> hasNew(node)).count()).until(seconds(14)).seeds(1, seeds).map(run -> {
        double late = Arrays.stream(run.series("new").values()).skip(40).map(have -> 0.1 * (1 - have / n)).sum();
        var load = new TreeMap<NodeId, Integer>();
        for (Event e : run.events()) if ((e.kind() == Kind.SEND || e.kind() == Kind.DELIVER) && e.time() >= 4e9) load.merge(e.node(), 1, Integer::sum);
        return new double[] {late, Collections.max(load.values()) / 10.0};
    });
    return IntStream.range(0, 2).mapToDouble(i -> runs.stream().mapToDouble(r -> r[i]).average().getAsDouble()).toArray();
}

// %%
double[] clusterSizes = {10, 30, 100, 300, 1_000};
var prices = new LinkedHashMap<String, double[][]>();
systems.forEach((name, servers) -> prices.put(name, Arrays.stream(clusterSizes).mapToObj(n -> price(servers, (int) n)).toArray(double[][]::new)));

Chart compare(String finding, String y, int i) {
    Chart chart = chart(finding).subtitle("Every node checks once a second; the 10 s after a change; gossip: mean of seeds 1–5, the others: seed 1").x("nodes").logX().y(y);
    for (var p : prices.entrySet()) chart = chart.line(p.getKey(), clusterSizes, Arrays.stream(p.getValue()).mapToDouble(row -> row[i]).toArray());
    return chart;
}
double[] byGossip = prices.get("gossip")[4], byStore = prices.get("one store")[4], byRaft = prices.get("consensus")[4];

assert byGossip[0] > 3 && byStore[0] < 0.6 && byRaft[0] < 0.6;
compare("With 1,000 nodes, a change takes %.0f s to arrive by gossip and half a second from a store".formatted(byGossip[0]), "mean time with the stale value (s)", 0)

// %%
assert byGossip[1] < 5 && byStore[1] > 1_900 && byRaft[1] > 1_900;
compare("With 1,000 nodes, the busiest gossip node handles %.0f messages a second, and a store %,.0f".formatted(byGossip[1], byStore[1]), "messages per second at the busiest node", 1).logY()

// %% [markdown]
// The High Scalability article in the readings says that a central database has "obvious availability and performance issues for large
// distributed clusters", and that Paxos, a protocol for the same purpose as Raft, is "not practical when larger number of nodes are
// involved". The second chart shows that the performance issue affects both designs: the nodes that *read* the value keep the leader of the
// five servers just as busy as the single store.
//
// Two caveats apply. First, a store can notify its readers of a change instead of being polled. The readers then learn of the change within
// milliseconds, but the store must keep track of every reader. Second, we count messages, not bytes: a digest lists every key, so it would
// be much larger in a real database than in ours, which has a single key.
//
// Now for availability. Each machine, servers included, is down with the same probability. How many of the remaining nodes can read and
// change the value? (A node that gets an answer from a leader with a majority can do both.)

// %%
/** The percentage of running nodes that can read and write, if each machine is down (or cut off) with this probability. */
double served(int servers, double share, boolean down) {
    int n = 20;
    Consumer<Client> asksAll = c -> {
        c.pause(seconds(13));
        for (int i = 0; i < n && servers == 0; i++) c.tell(c.node(i), new Write("config", "mine"));
    };
    return system(servers, n, asksAll).client("behind", asksAll).faults(seed -> {
        var draws = Keyed.stream(seed, 30, 0);
        var away = IntStream.range(0, servers + n).filter(i -> draws.chance(share)).boxed().collect(Collectors.toList());
        if (down) return away.stream().map(i -> new Fault.Crash(seconds(3), null, i)).toList();
        away.add(servers + n + 1);              // the side that is cut off has an admin, too
        return List.of(new Fault.Partition(seconds(3), null, away));
    }).until(seconds(14)).seeds(1, 40).map(run -> {
        var crashed = run.faults().stream().filter(f -> f instanceof Fault.Crash).map(f -> ((Fault.Crash) f).node()).toList();
        var up = IntStream.range(servers, servers + n).filter(i -> !crashed.contains(i)).toArray();
        long ok = servers > 0 ? Arrays.stream(up).filter(i -> run.nodes().get(i) instanceof Reader r && r.unanswered <= 1).count()
                : run.events().stream().filter(e -> e.kind() == Kind.DELIVER && e.type().equals("Answer")).map(Event::from).distinct().count();
        return 100.0 * ok / up.length;
    }).stream().mapToDouble(x -> x).average().getAsDouble();
}
double[] shares = {0, 10, 20, 30, 40, 50};

Map<String, double[]> serving(boolean down) {
    var all = new LinkedHashMap<String, double[]>();
    systems.forEach((name, servers) -> all.put(name, Arrays.stream(shares).map(share -> served(servers, share / 100, down)).toArray()));
    return all;
}

Chart draw(String finding, String x, Map<String, double[]> served) {
    Chart chart = chart(finding).subtitle("20 nodes plus the servers; 40 runs per point, seeds 1–40").x(x).y("nodes that can read and change the value (%)").yFrom(0);
    for (var s : served.entrySet()) chart = chart.line(s.getKey(), shares, s.getValue());
    return chart;
}
var whenDown = serving(true);

assert Arrays.stream(whenDown.get("gossip")).allMatch(x -> x == 100) && whenDown.get("consensus")[2] > whenDown.get("one store")[2];
draw("Gossip serves every running node, and five servers tolerate more failures than one", "machines that are down (%)", whenDown)

// %%
var whenCut = serving(false);

assert Arrays.stream(whenCut.get("gossip")).allMatch(x -> x == 100) && whenCut.get("consensus")[5] < 70 && whenCut.get("one store")[5] < 70;
draw("Only gossip serves both sides of a partition", "machines that are cut off from the others (%)", whenCut)

// %% [markdown]
// So gossip always answers. What is such an answer worth? Two admins, one on each side of a partition, change the value.

// %%
var torn = cluster(10, () -> new Replica(Reconciliation.DIGEST, seconds(1)))
        .client("west", c -> { c.pause(seconds(3)); c.log("acknowledged: " + c.call(c.node(0), new Write("config", "blue"), seconds(1))); })
        .client("east", c -> { c.pause(seconds(3)); c.log("acknowledged: " + c.call(c.node(9), new Write("config", "green"), seconds(1))); })
        .partition(seconds(1), seconds(10), 0, 1, 2, 3, 4, 10).run(seconds(25));
var values = IntStream.range(0, 10).mapToObj(i -> ((Replica) torn.nodes().get(i)).database().get("config")).distinct().toList();

assert values.equals(List.of("green"));
torn.logBook()

// %% [markdown]
// Both admins were told that their change had succeeded. After the partition heals, all ten nodes have *green*, and the admin in the west
// is never told that *blue* was lost. With Raft, an admin on a side without a majority would have received no answer.
//
// **So when is gossip better?**
//
// - **Choose gossip** when there are many nodes, each must be able to carry on alone, and a value that is a few seconds old does no harm.
//   Typical examples are membership lists, load figures and feature flags.
// - **Choose one store** when it can serve all its readers, and they can afford to wait while it is down or unreachable. No reader is much
//   more than a second behind, and this is the simplest system to build.
// - **Choose consensus** when two nodes must never both believe that they have won, as with locks, leader election and payments. Our
//   cluster survives the loss of two of its five servers, and it refuses a write rather than risk losing it.
//
// ## Your turn: the copy that repairs itself (25 min)
//
// Write push-pull anti-entropy with digests. The class already has a timer that fires once a second, the code that answers clients’ reads,
// and the map `items`. An `Item` has three fields: its `value`, a version `number`, and `by`, the node that wrote it. `item.version()`
// combines the last two into a version that can be compared with others. A deleted key has the value `null`: such an item is a **death
// certificate**, elsewhere called a tombstone.
//
// - `call`: send a `Digest` of your versions to another node, chosen at random.
// - `write`: a client sets a key, or deletes it with the value `null`. The new version must be newer than the one you have, even though any
//   clock may be wrong. Every write counts, even one that does not change the value at your node, because other nodes may have a different
//   value.
// - `compare`: another node has sent you its versions. Answer with an `Items` message that holds the items that are newer on your side. In
//   its `wanted` field, list the keys that are newer on the other side. If both are empty, send nothing.
// - `take`: another node has sent you `Items`. Keep those that are newer than your own, and send back the items that the other node asked
//   for.

// %%
class Gossiper extends Node<Sync> {
    final TreeMap<String, Item> items = new TreeMap<>();

    @Override protected void start() { after(seconds(1), new Round()); }

    @Override protected void receive(NodeId from, Sync msg) {
        switch (msg) {
            case Round() -> { call(); after(seconds(1), new Round()); }
            case Write(String key, Object value) -> { write(key, value); send(from, new Answer(read(key))); }
            case Read(String key) -> send(from, new Answer(read(key)));
            case Digest(var theirs) -> compare(from, theirs);
            case Items(var theirs, var wanted) -> take(from, theirs, wanted);
            case Answer _ -> { }
        }
    }

    Object read(String key) { return items.containsKey(key) ? items.get(key).value() : null; }

    void call() {
        // BEGIN SOLUTION
        var versions = new TreeMap<String, Item.Version>();
        items.forEach((key, item) -> versions.put(key, item.version()));
        send(anyPeer(), new Digest(versions));
        // END SOLUTION
    }

    void write(String key, Object value) {
        // BEGIN SOLUTION
        Item old = items.get(key);
        items.put(key, new Item(value, old == null ? 1 : old.number() + 1, id()));
        // END SOLUTION
    }

    void compare(NodeId from, SortedMap<String, Item.Version> theirs) {
        // BEGIN SOLUTION
        var newer = new TreeMap<String, Item>();
        var wanted = new ArrayList<>(theirs.keySet());
        items.forEach((key, item) -> {
            int order = theirs.containsKey(key) ? item.version().compareTo(theirs.get(key)) : 1;
            if (order > 0) newer.put(key, item);
            if (order >= 0) wanted.remove(key);
        });
        if (!newer.isEmpty() || !wanted.isEmpty()) send(from, new Items(newer, List.copyOf(wanted)));
        // END SOLUTION
    }

    void take(NodeId from, SortedMap<String, Item> theirs, List<String> wanted) {
        // BEGIN SOLUTION
        theirs.forEach((key, item) -> { if (item.isNewerThan(items.get(key))) items.put(key, item); });
        var sent = new TreeMap<>(items);
        sent.keySet().retainAll(wanted);
        if (!sent.isEmpty()) send(from, new Items(sent, List.of()));
        // END SOLUTION
    }
}

// %%
grade("30-anti-entropy", Gossiper.class)

// %% [markdown]
// ## 7 · Computing an average by gossip (further)
//
// Gossip can spread more than news. Suppose that each node measures something, and we want the *average*. In **push-sum** each node has a
// sum, initially its measurement, and a weight, initially 1. Every second it keeps half of both and gives the other half to a random node.
// The total sum and the total weight never change, so at every node the ratio of sum to weight converges to the average.

// %%
var average = cluster(1_000, () -> new PushSum(id -> id.index()))
        .probe("off", seconds(1), nodes -> nodes.stream().mapToDouble(n -> 100 * Math.abs(n.estimate() / 499.5 - 1)).max().getAsDouble()).run(seconds(40));
double[] off = average.series("off").values();
long counted = Math.round(cluster(1_000, PushSum::count).run(seconds(45)).node(7).estimate());

assert off[39] < 1e-2 && counted == 1_000;
chart("Every node estimates the average of 1,000 numbers, and the error shrinks tenfold every %.0f s".formatted(30 / Math.log10(off[9] / off[39])))
        .subtitle("Push-sum of 0, 1, …, 999; seed 1").x("time (s)").y("error of the worst node (%)").logY()
        .line("worst node", IntStream.rangeClosed(1, 40).asDoubleStream().toArray(), off)

// %% [markdown]
// The same program can count the nodes: start every sum at 1, and the weight at 1 on one node and at 0 on all the others. The cell above
// does this too, and its result, `counted`, is 1,000. No node needs to know the whole cluster; it only has to be able to pick a random
// peer.

// %%
var trio = cluster(3, PushSum::count).run(ms(12_500));
List<String> counts(Run<PushSum> r) { return r.nodes().stream().map(n -> "%.1f".formatted(n.estimate())).toList(); }

assert counts(trio).equals(List.of("3.0", "3.0", "3.0")) && counts(trio.losing(7)).equals(List.of("5.0", "5.0", "5.0"));
trio.touch().title("Three nodes count themselves. Does one lost message matter?").hide("Round").measure("estimates", r -> counts(r))

// %% [markdown]
// It does: a lost message takes its sum and weight with it. Without n0's first message, all three nodes agree that there are five.

// %% [markdown]
// ## The readings
//
// - A. Demers and eight others, *Epidemic Algorithms for Replicated Database Maintenance*, PODC 1987.
//   [At ACM](https://doi.org/10.1145/41840.41841). Read sections 1 and 2 for this lesson.
// - [*Gossip protocol*](https://en.wikipedia.org/wiki/Gossip_protocol), Wikipedia.
// - [*Using Gossip Protocols for Failure Detection, Monitoring, Messaging and Other Good Things*](http://highscalability.com/blog/2011/11/14/using-gossip-protocols-for-failure-detection-monitoring-mess.html), High Scalability, 2011.

// %% [markdown] tags=["written:30-reading"]
// **Read and summarize these resources.** One to three sentences per box, in your own words, for all three together.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what is gossip good for?* | *network, nodes, freshness?* | *how is it shown?* | *what must hold for it to work?* |
//
// <details><summary>Our four boxes, and five points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Random exchanges between pairs of nodes bring an update to every copy of a database, with no node in charge and about the same load for each. The same scheme detects dead nodes and computes sums.
//
// **Assumption.** Messages may be lost, and nodes may be unavailable, but each node can call a peer chosen at random from all the others,
// or from a large enough subset. A copy may be stale for a while.
//
// **Evidence.** Equations from epidemiology, simulations with 1,000 sites, and experience with Xerox's network, whose name servers ran
// anti-entropy.
//
// **What would break it.** Partners that are not chosen at random, groups that never call each other, a rumour that is dropped too soon with nothing to back it up, and deletions that leave no trace.
//
// **Score yourself**, one point for each of these:
//
// 1. Nodes meet in pairs, at random, again and again; no node is in charge.
// 2. The number of rounds that an update needs to reach all nodes grows with the logarithm of the number of nodes.
// 3. A rumour may miss some nodes; anti-entropy reaches them, at a higher cost.
// 4. Copies differ for a while, so a read may return a stale value.
// 5. A deletion must be spread like any other change, or the old value comes back.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. With push, 1,000 nodes need 18 rounds. About how many do a million nodes need?
// 2. Once most nodes know a rumour, why is pull faster than push?
// 3. A node loses interest after one wasted call. What fraction of the nodes never hears the news? What does it cost to make that fraction
//    ten times smaller?
// 4. Two copies have a million items, and ten differ. Which method would you use to compare them: whole, digest or Merkle tree?
// 5. A message that is lost in section 1 is never sent again. Why not, and why does it not matter?
// 6. A, B, C and D are started as in section 5, but D is told about A instead of C. How many clusters are there after a minute?
// 7. A node deletes a key by removing it. What does it receive from the next node it calls?
// 8. Which of the three systems in section 6 would you use to decide which node may write to a disk?
//
// <details><summary>Short answers</summary>
//
// 1. About 35: log₂ n + ln n is 33.7, and the measured time is about one round more, as with 1,000 nodes. · 2. The nodes that lack the news
// ask, and nearly every node can answer; a push reaches them only by chance. · 3. 18%. By the formula e<sup>−m</sup>, it costs ln 10 = 2.3
// more messages per node: 4 instead of 1.7. · 4. The Merkle tree, because only the parts that differ are examined. · 5. No node knows that
// it was lost; the next call from any informed node does the same job. · 6. One: through the link between D and A, every node learns about
// every other. · 7. The old value, which it accepts as if it were new. · 8. Consensus: with gossip, two nodes may both believe that they
// are allowed to write.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | gossip | a way to spread what nodes know: again and again, each exchanges it with another node, chosen at random |
// | push, pull | telling another node what you know; asking it what it knows |
// | residue | the share of nodes that never hear a rumour |
// | Merkle tree | a tree of hashes over data, each computed from those below it, with which two copies find where they differ |
// | death certificate | an item that says that a key was deleted, and is newer than the value it had |
// | push-sum | gossip by which all nodes learn an average or a sum: each keeps giving away half of its sum and half of its weight |
//
// ## Further
//
// - D. Kempe, A. Dobra, J. Gehrke, *Gossip-Based Computation of Aggregate Information*, FOCS 2003. This paper introduces push-sum and
//   explains how fast its error shrinks.
// - Try other stopping rules for `Rumour`. With `new Rumour().until(Rumour.Interest.BLIND_COIN, 3)`, a node needs no replies to its calls.
//   What does a node gain by using the replies?
// - How long can a node safely stay offline if death certificates are discarded after a week? Section 2 of the paper describes a trick that
//   extends this time.
