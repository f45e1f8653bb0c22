// %% [markdown] tags=["edition:3"]
// # 30 · Epidemics
//
// How does every node of a large Cassandra or Consul cluster learn that a new one has joined, when no node is in charge of telling them?
// They gossip: each keeps talking to a few others, chosen at random. News then spreads like an infection, and is as hard to stop.
//
// | | |
// |---|---|
// | **Time** | core 85 min: sections 1 to 6 and the exercise · further 35 min: sections 7 to 10, the questions · the readings 60 min |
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
// chosen at random. That is the whole program. Now let the network lose a third of all messages, and let a hundred nodes be down.

// %%
class Gossiping extends Node<String> {
    boolean knows = id().index() == 0;

    @Override protected void start() { after(seconds(1), "next round"); }

    @Override protected void receive(NodeId from, String msg) {
        if (msg.equals("news")) { knows = true; return; }
        if (knows) send(anyPeer(), "news");
        after(seconds(1), "next round");
    }
}

// %% jupyter={"source_hidden": true}
// Helpers, which you need not read: steps(ys) numbers a chart's values; lastDown(n, count) crashes nodes; growth(run) draws the spread
double[] steps(double[] ys) { return IntStream.range(0, ys.length).asDoubleStream().toArray(); }
List<Fault.Crash> lastDown(int n, int count) {
    return IntStream.range(Math.max(1, n - count), n).mapToObj(i -> new Fault.Crash(ms(1), null, i)).toList();
}
Shown growth(Run<?> run) {
    double[] know = run.series("know").values();
    int running = run.nodes().size() - run.faults().size();
    return run.population("{knows?has heard:has not heard}")
            .title("The news spreads from one node to %,.0f of the %,d that are running".formatted(know[know.length - 1], running))
            .subtitle("%.0f%% of the messages never arrived".formatted(100.0 * run.lost() / Math.max(1, run.sent())));
}

// %%
int population = 1_000;
var lossy = cluster(population, Gossiping::new)
        .loss(0.333).faults(lastDown(population, 100))
        .probe("know", seconds(1), all -> all.stream().filter(n -> n.knows).count())
        .run(seconds(32));
growth(lossy)

// %% [markdown]
// Press **Play** to watch the news spread. The curve counts the nodes that have not heard it, on a scale that keeps the last few visible.
//
// Every running node hears the news within half a minute, although more than a third of the messages were lost or went to a crashed node.
// Passing news along a fixed tree would take acknowledgements, retries, and a new tree after each crash. Here no node even notices a
// failure. No single message matters, because a node that misses one will soon be sent another.
//
// Call each second a **round**. Without failures, the news takes 18 rounds on average to reach all of a thousand nodes. How many rounds
// does it take to reach *ten* thousand? Section 3 has the answer.

// %%
var tenfold = "Ten times as many nodes: how many rounds instead of 18?";
predict(tenfold, "", "180", "36", "24", "18")

// %% [markdown]
// ## 2 · How it works
//
// ### The problem
//
// In the 1980s, Xerox kept its directory of names and addresses, the *Clearinghouse*, on several hundred servers around the world. Each
// server, which the paper calls a **site**, held a copy of the data. An update could enter at any site, and had to reach all the others.
//
// The obvious method is **direct mail**: the site that takes an update sends it to every other site. That is fast, but a message can be
// lost, the sender may not know all the sites, and it does all the work alone. Xerox's servers also compared their copies every night,
// and mailed any missing update to all sites again. With 300 sites, that could make 90,000 messages in a night, and it swamped the network.
//
// Alan Demers and his colleagues saw that the comparisons alone would spread an update, just as chance meetings spread a disease. Their
// paper of 1987 studies two kinds of **gossip**, in which sites talk in random pairs:
//
// | method | what a site does in each round | strength | weakness |
// |---|---|---|---|
// | **anti-entropy** | compares *all* its data with a random partner's, and both keep what is newer | reaches every site | costly comparisons |
// | **rumour mongering** | tells a random partner its *recent* updates, until they seem well known | cheap | can miss sites |
//
// Xerox ran anti-entropy, so called because it removes the disorder between copies. Rumours were proposed to replace direct mail.
//
// ### State and messages
//
// For each key, a site stores a value and a **timestamp**: the time of the write, and the number of the site that took it. Of two
// timestamps the later is greater, and the site's number breaks a tie. The value with the greater timestamp always replaces the other.
// This rule is called **last writer wins**.
//
// When one site calls another, an update can travel in either direction. In **push**, the caller hands over what is newer on its side.
// In **pull**, it fetches what is newer on the partner's side. **Push-pull** does both in one call.

// %% jupyter={"source_hidden": true}
// Drawing: one update reaches B by push and C by pull
sketch("One update reaches B by push, and C by pull", "client", "A B C")
        .subtitle("every site has its own copy; at first, all hold milk with timestamp 3").role("A B C", "site")
        .arrow("client", "A", "Write(tea)", "A client writes at any site. A stores tea, with its clock's time: 8.")
        .arrow("A", "client", "WriteOk", "A acknowledges without asking any other site.")
        .arrow("A", "B", "Call(tea, 8)", "In its next round, A happens to call B. As 8 is greater than 3, B takes tea: a push.")
        .arrow("C", "B", "Call(milk, 3)", "C happens to call B too. As 3 is less than 8, B keeps tea.")
        .arrow("B", "C", "Reply(tea, 8)", "B sends its newer value back, and C takes it: a pull.")

// %% [markdown]
// ### The protocol in Java
//
// Here is push-pull anti-entropy for a database with a single key. Once a second, the timer `Round` makes a site call a random partner.
// Every value that arrives, from a client or a site, goes through `merge`, which keeps the newer one. (`group()` lists the sites.)

// %%
class Site extends Node<Object> {
    record Stamp(long ms, int site) {
        boolean isAfter(Stamp other) {
            if (ms == other.ms) return site > other.site;  // RULE 1: break ties
            return ms > other.ms;
        }
    }
    record Round() {}
    record Write(String value) {}
    record WriteOk() {}
    record Call(String value, Stamp stamp) {}
    record Reply(String value, Stamp stamp) {}

    String value = "none";
    Stamp stamp = new Stamp(-1, -1);                       // older than any write
    final transient List<NodeId> partners = new ArrayList<>(group());

    @Override protected void start() {
        partners.remove(id());
        after(random().delay(ms(0), seconds(1)), new Round());
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Write(String written) -> {
                merge(written, new Stamp(now().toMillis(), id().index()));
                send(from, new WriteOk());
            }
            case Round() -> {
                send(random().pick(partners), new Call(value, stamp));
                after(seconds(1), new Round());
            }
            case Call(String theirs, Stamp when) -> {
                merge(theirs, when);                                          // push
                if (stamp.isAfter(when)) send(from, new Reply(value, stamp)); // pull
            }
            case Reply(String theirs, Stamp when) -> merge(theirs, when);
            default -> {}
        }
    }
    void merge(String theirs, Stamp when) {
        if (!when.isAfter(stamp)) return;                  // RULE 2: the newer wins
        value = theirs;
        stamp = when;
    }
}

// %% [markdown]
// Press **Play** to watch *tea* spread among four sites. A `Call` that carries tea is a push, and a `Reply` is a pull. Calls from sites
// that have no value yet are drawn as dots, and only in the animation.

// %% jupyter={"source_hidden": true}
// Helpers: write(client, second, site, value) writes at that time; ending(run) is a title; exchanges(run) draws the pushes and pulls
void write(Client client, int second, int site, String value) {
    if (client.now().compareTo(seconds(second)) < 0) client.pause(seconds(second).minus(client.now()));
    client.tell(client.node(site), new Site.Write(value));
}
List<String> valuesIn(Run<?> run) {
    return run.nodes().stream().filter(n -> n instanceof Site).map(n -> ((Site) n).value).distinct().sorted().toList();
}
String ending(Run<?> run) {
    var values = valuesIn(run);
    return values.size() == 1 ? "At the end, every site holds “" + values.getFirst() + "”" : "At the end, the sites disagree: " + values;
}
ClusterView exchanges(Run<?> run) {
    return run.view().colour("value").rows().timers("Round").routine("Call none", "WriteOk").title(ending(run))
            .label("Call none", "Call").label("Call", "push {value}").label("Reply", "pull {value}").label("Write", "write {value}")
            .note("Write", "The client writes {value} at one site.").note("Call none", "A site with no value calls a random partner.")
            .note("Call", "A site offers {value} to a random partner.").note("Reply", "A site that called gets {value} in the reply.");
}

// %%
var normal = cluster(4, Site::new).seed(8)
        .client("client", c -> write(c, 0, 0, "tea")).run(seconds(2));
exchanges(normal)

// %% [markdown]
// ### Why all copies become equal
//
// The newest value can never be overwritten, and its holders never stop offering it. So it can only gain ground. To make that precise,
// suppose that the writes stop. One of the stored timestamps is the greatest; call a site *infected* if it holds that one.
//
// 1. **An infected site stays infected.** Only a greater timestamp could replace its value (rule 2), and there is none.
// 2. **A call from an infected site infects its partner.** Any two different timestamps are ordered (rule 1), so the partner's is smaller.
// 3. **Such a call eventually happens.** While some site is not infected, each round brings a chance that an infected site picks it and the
//    message arrives. Even if that chance is only 1%, the chance of failing t times in a row is 0.99ᵗ, which shrinks towards zero.
//
// So the infected sites never become fewer, and keep becoming more until none is left out. Once writes stop, all copies become identical
// with probability 1. This is **eventual consistency**. Lost, late and duplicate messages can only delay it, because `merge` takes a
// maximum, and a maximum depends neither on order nor on repetition. No site has to remember who has been told what.
//
// The guarantee sets no deadline, and no site ever learns that an update has reached all the others. Until it has, a read may return a
// **stale**, or outdated, value.
//
// **What our model leaves out.** Every site knows all the others, a partition eventually heals, and no site lies. Our sites have no disk,
// so an update dies if all its holders crash. And clocks must roughly agree: otherwise the copies still become equal, but a write at a
// site with a slow clock can lose to an earlier one. `Site` also drops a second write in one millisecond. The exercise needs no clocks.
//
// ## 3 · How fast? Push, pull, or both
//
// To count rounds among many sites, we can leave out the messages and keep one bit per site: infected or not. In each round, every site
// calls one of the others, and all calls see the state at the start of the round.

// %%
double[] spread(Exchange how, int n, int seed) {     // infected sites, by round
    var dice = Keyed.stream(seed, n, 0);             // random numbers
    var infected = BitSet.valueOf(new byte[] {1});   // at first, only site 0
    var counts = DoubleStream.builder().add(infected.cardinality());
    while (infected.cardinality() < n) {
        var before = (BitSet) infected.clone();
        for (int caller = 0; caller < n; caller++) {
            int partner = (caller + 1 + dice.nextInt(n - 1)) % n;
            if (how.pushes() && before.get(caller)) infected.set(partner);
            if (how.pulls() && before.get(partner)) infected.set(caller);
        }
        counts.add(infected.cardinality());
    }
    return counts.build().toArray();
}

// %% jupyter={"source_hidden": true}
// Helpers: curves(n) draws one run of each method; rounds(how, n) is the mean of many runs; roundsChart(sizes) draws those means
String nameOf(Exchange how) { return how.name().toLowerCase().replace('_', '-'); }
Chart curves(int n) {
    var chart = chart("One update spreads among %,d sites".formatted(n)).subtitle("each line ends when every site has the update")
            .x("round").xFrom(0).xTo(26).y("infected sites").logY();
    for (var how : Exchange.values()) { double[] ys = spread(how, n, 1); chart.line(nameOf(how), steps(ys), ys); }
    return chart;
}
double rounds(Exchange how, double n) {
    return IntStream.rangeClosed(1, n > 1_000 ? 8 : 40).map(seed -> spread(how, (int) n, seed).length - 1).average().getAsDouble();
}
Chart roundsChart(double... sizes) {
    var chart = chart("Rounds until every site has the update").subtitle("mean of 40 runs per point; of 8 above 1,000 sites")
            .x("sites").logX().y("rounds").yFrom(0);
    for (var how : Exchange.values()) chart.line(nameOf(how), sizes, Arrays.stream(sizes).map(n -> rounds(how, n)).toArray());
    return chart.paper("log₂ n + ln n", sizes, Arrays.stream(sizes).map(n -> Math.log(n) / Math.log(2) + Math.log(n)).toArray());
}

// %%
knob("sites", List.of(100, 300, 1_000, 3_000, 10_000), n -> curves(n)).at(1_000)

// %% [markdown]
// Each curve has two phases: it climbs, then levels off. On this logarithmic axis, a straight climb means growth by a steady factor.
// A site that lacks the update is called **susceptible**, as in the study of epidemics.
//
// **At the beginning, the infected sites double.** Nearly every site is susceptible, so hardly any call is wasted. Each infected site calls
// one site (push), or is called by one on average (pull). So 1 becomes 2, 4, 8, and ten doublings make about 1,000. In general it takes
// about log₂ n rounds to reach a good part of n sites. With push-pull, the number triples in each round.
// Pull can be slow to start, as it is here with 1,000 sites, because in some rounds no site happens to call the first one.
//
// **At the end, pull beats push.** Imagine you are the last site without the update. If you ask, any partner can give it to you. If you
// wait to be told, about a thousand calls go to random sites, and quite often none comes to you.

// %% jupyter={"source_hidden": true}
// Helpers: Caller, a site that only pushes or only pulls; race(n, seed) draws a run of each kind
class Caller extends Node<String> {
    final boolean pulls;
    boolean knows = id().index() == 0, knew;                 // knew: at the start of this round

    Caller(boolean pulls) { this.pulls = pulls; }

    @Override protected void start() { after(ms(500), "round"); }

    @Override protected void receive(NodeId from, String msg) {
        if (msg.equals("news")) knows = true;
        if (msg.equals("ask") && knew) send(from, "news");
        if (!msg.equals("round")) return;
        knew = knows;
        if (pulls != knew) send(anyPeer(), pulls ? "ask" : "news");
        after(seconds(1), "round");
    }
}
Shown race(int n, int seed) {
    var runs = Stream.of(false, true).map(pulls -> cluster(n, () -> new Caller(pulls)).seed(seed).withoutFields().events(100 * n)
            .probe("left", seconds(1), all -> all.stream().filter(site -> !site.knows).count()).run(seconds(28))).toList();
    double[] push = runs.get(0).series("left").values(), pull = runs.get(1).series("left").values();
    int end = IntStream.range(0, push.length).filter(i -> push[i] == 0 || pull[i] == 0).findFirst().orElse(push.length - 1);
    var dots = runs.stream().map(run -> run.population("{knows?has heard:has not heard}", seconds(1))).toList();
    return dots.get(0).beside(dots.get(1), "Push", "Pull")
            .title("After %d rounds, push has %,.0f of %,d sites left to reach, and pull has %,.0f"
                    .formatted(end + 1, push[end], n, pull[end]))
            .subtitle("one round per second; seed %d; on average, push takes %.0f rounds and pull %.0f"
                    .formatted(seed, rounds(Exchange.PUSH, n), rounds(Exchange.PULL, n)));
}

// %%
var pushAndPull = race(1_000, 1);                    // sites, seed
pushAndPull

// %% [markdown]
// To put numbers on that, let p be the fraction of sites that are still susceptible, and follow one of them through a round.
//
// - With **pull**, it makes a call itself, and stays susceptible only if its partner is susceptible too. That has probability p, so
//   **p becomes p²**.
// - With **push**, each of the nearly n infected sites misses it with probability 1 − 1/n, so all miss it with about (1 − 1/n)ⁿ. For any
//   large n that is close to 0.37, or 1/e, where e = 2.718… is the base of the natural logarithm, ln. So **p only becomes p/e**.
//
// | susceptible sites, of 1,000 | now | after 1 round | 2 | 3 | 4 | 5 |
// |---|---|---|---|---|---|---|
// | push | 100 | 41 | 16 | 6 | 2 | 0.8 |
// | pull | 100 | 10 | 0.1 | | | |
//
// (Push starts with 41 rather than 37, because only 900 sites are calling at first.)
//
// That is why anti-entropy should use pull or push-pull when it has to find the last few sites. For push, dividing n by e until one site
// is left takes ln n rounds. The two phases together take **log₂ n + ln n rounds**, plus a small constant, as Boris Pittel proved in 1987.
// For 1,000 sites, that is 10 + 7, and we measure about one more.

// %%
roundsChart(10, 100, 1_000, 10_000)                  // numbers of sites

// %% jupyter={"source_hidden": true}
// The answer to the prediction: the option closest to the measured mean
double tenThousand = rounds(Exchange.PUSH, 10_000);
reveal(tenfold, "" + Stream.of(180, 36, 24, 18).min(Comparator.comparingDouble(option -> Math.abs(option - tenThousand))).get())

// %% [markdown]
// Ten times as many sites take only five or six more rounds with push. Meanwhile each site still makes one call per round, and receives
// one on average, however large the cluster is. This is why gossip scales.
//
// ## 4 · Rumour mongering: when should a site stop?
//
// Anti-entropy compares whole databases, forever, so a large system cannot afford to run it often. Sending only the recent updates, or
// *hot rumours*, is cheap enough to do in every round. But when is a rumour no longer hot? No site can see how far it has spread.
//
// People have the same problem, and stop telling a story when their listeners keep saying that they know it. So for each update, a site
// is in one of three states:
//
// - **susceptible**: it has not heard the update;
// - **infective**: it has the update, and pushes it to one random site per round;
// - **removed**: it has the update, but has stopped spreading it, because *k* calls in a row reached sites that knew it already.
//
// In `Monger`, the receiver's `Feedback` tells the caller whether the update was news, and `wasted` counts the calls for which it was not.
// A site that hears the update becomes infective at its next round. So does n0, which starts the rumour.

// %%
class Monger extends Node<Object> {
    enum State { SUSCEPTIBLE, INFECTIVE, REMOVED }
    record Round() {}
    record Update() {}
    record Feedback(boolean wasNews) {}

    final int k;
    State state = State.SUSCEPTIBLE;
    boolean heard = id().index() == 0;         // takes effect in the next round
    int wasted, calls;

    Monger(int k) { this.k = k; }

    @Override protected void start() { after(seconds(1), new Round()); }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Round() -> {
                if (state == State.SUSCEPTIBLE && heard) state = State.INFECTIVE;
                if (state == State.INFECTIVE) {
                    send(anyPeer(), new Update());
                    calls++;
                }
                if (state != State.REMOVED) after(seconds(1), new Round());
            }
            case Update() -> {
                heard = true;
                send(from, new Feedback(state == State.SUSCEPTIBLE));
            }
            case Feedback(boolean wasNews) -> {
                wasted = wasNews ? 0 : wasted + 1;
                if (wasted >= k) state = State.REMOVED;    // RULE 3: lose interest
            }
            default -> {}
        }
    }
}

// %%
var few = cluster(6, () -> new Monger(1)).seed(4)
        .latency(constant(ms(200))).run(seconds(8));
few.timeline("state").title("The rumour has reached "
        + few.nodes().stream().filter(site -> site.heard).count()
        + " of " + few.nodes().size() + " sites")

// %% [markdown]
// Each row is a site. Once none is infective, the epidemic is over, and a site that is still susceptible will never hear the update.
// *Try it:* other seeds, and k = 2. Without rule 3, every site hears the update, but the calls never end.
//
// Three numbers describe a rumour. The **residue** s is the fraction of sites that never hear it. The **traffic** m is the number of
// updates sent, per site. The **delay** is the time until the last site that does hear it has heard it.
//
// ### What a smaller residue costs
//
// Calls go to random sites, so some sites are told many times and others never. Altogether, n · m updates are sent. As in section 3, a
// given site escapes n of them with probability 1/e. To remain susceptible, it must do that m times over. So
//
// > **s ≈ e<sup>−m</sup>**
//
// Each additional update per site divides the residue by e, but no amount of traffic makes it certain to be zero.

// %% jupyter={"source_hidden": true}
// Helpers: measure(n, k) gives residue (%), traffic and delay as means of six runs; residueChart(…) draws them beside the paper's table 1
double[] measure(int n, int k) {
    var runs = cluster(n, () -> new Monger(k)).withoutFields().until(seconds(28))
            .probe("heard", seconds(1), all -> all.stream().filter(site -> site.heard).count()).seeds(1, 6).map(run -> {
        double[] heard = run.series("heard").values();
        double reached = heard[heard.length - 1], calls = run.nodes().stream().mapToInt(site -> site.calls).sum();
        return new double[] {100 * (1 - reached / n), calls / n, Arrays.stream(heard).filter(h -> h < reached).count()};
    });
    return IntStream.range(0, 3).mapToDouble(i -> runs.stream().mapToDouble(run -> run[i]).average().getAsDouble()).toArray();
}
double[] column(List<double[]> rows, int i) { return rows.stream().mapToDouble(row -> row[i]).toArray(); }
Chart residueChart(List<double[]> rows) {
    var missed = rows.stream().filter(row -> row[0] > 0).toList();           // a logarithmic axis has no zero
    return chart("Residue against traffic").subtitle("push; one point for each k, mean of 6 runs; a residue of zero is not drawn")
            .x("traffic m (updates sent per site)").y("residue s (% of sites)").logY()
            .points("Monger", column(missed, 1), column(missed, 0))
            .paperPoints("paper, k = 1 to 5", new double[] {1.7, 3.3, 4.5, 5.6, 6.7}, new double[] {18, 3.7, 1.1, 0.36, 0.12})
            .paper("s = e^−m", new double[] {1, 7}, new double[] {100 * Math.exp(-1), 100 * Math.exp(-7)});
}

// %%
var byK = Stream.of(1, 2, 3, 4, 5).map(k -> measure(1_000, k)).toList();
residueChart(byK)

// %% [markdown]
// From left to right, k rises from 1 to 5. With k = 1, a rumour costs 1.7 updates per site, plus their replies, and misses 18% of the
// sites. With k = 5, it costs 6.7 and misses fewer than 0.2%. The delay is about 17 rounds for every k, so a larger k buys coverage and
// not speed. Section 10 has other rules for stopping.
//
// ### Anti-entropy as the backstop
//
// To get both low cost and the guarantee, **spread updates as rumours, and run anti-entropy now and then to reach the residue**. Here
// each site also pulls from a random partner every 20 rounds. The partner answers even if it has lost interest.

// %%
class Repairing extends Monger {
    record AntiEntropy() {}
    record Compare() {}
    record Repair() {}

    final int every;                           // rounds between two comparisons

    Repairing(int k, int every) { super(k); this.every = every; }

    @Override protected void start() {
        super.start();
        after(seconds(every), new AntiEntropy());
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case AntiEntropy() -> {
                send(anyPeer(), new Compare());
                after(seconds(every), new AntiEntropy());
            }
            case Compare() -> { if (heard) send(from, new Repair()); }
            case Repair() -> { heard = true; state = State.REMOVED; }
            default -> super.receive(from, msg);
        }
    }
}

// %% jupyter={"source_hidden": true}
// Helpers: thousandOf(site) runs 1,000 such sites for 90 rounds; backstop(alone, backed) draws two of those runs
Run<Monger> thousandOf(Supplier<Monger> site) {
    return cluster(1_000, site).withoutFields().probe("lack", seconds(1), all -> all.stream().filter(s -> !s.heard).count())
            .run(seconds(90));
}
long missedIn(Run<Monger> run) { return run.nodes().stream().filter(site -> !site.heard).count(); }
Shown backstop(Run<Monger> alone, Run<Monger> backed) {
    String state = "{heard?has heard:has not heard}";
    return alone.population(state).beside(backed.population(state), "Rumour alone", "With anti-entropy").subtitle("one round per second")
            .title("The rumour alone misses %d sites; with anti-entropy, it misses %d".formatted(missedIn(alone), missedIn(backed)));
}

// %%
var rumourOnly = thousandOf(() -> new Monger(1));
var withRepair = thousandOf(() -> new Repairing(1, 20));   // k, then every
backstop(rumourOnly, withRepair)

// %% [markdown]
// The rumour alone leaves about a sixth of the sites behind. Each time the sites pull, that fraction is roughly squared, as in section 3,
// so three pulls are enough here. A site that gets an update in this way could also make it a hot rumour again. Unlike mailing it to every
// site, that is cheap: if most sites know the update already, the rumour dies out after a few calls.
//
// ## 5 · Deleting takes a death certificate
//
// Suppose that a site deletes a key by simply removing it. It now looks exactly like a site that has never heard of the key, so its next
// partner sends the old value back. **Gossip cannot spread the absence of something.**
//
// A deletion must therefore be a write: a **death certificate**, or *tombstone*, with a timestamp of its own. It spreads like any update
// and replaces older values. But certificates take up space, so we would like to discard them after some time. Below, n0 is cut off while
// the key is deleted.

// %%
class Expiring extends Site {
    final int keepFor;                         // seconds

    Expiring(int keepFor) { this.keepFor = keepFor; }

    @Override protected void receive(NodeId from, Object msg) {
        super.receive(from, msg);
        if (value.equals("deleted") && now().toMillis() > stamp.ms() + keepFor * 1000) {
            value = "none";                    // discard the certificate
            stamp = new Stamp(-1, -1);
        }
    }
}
Run<?> deletion(int keepFor) {
    return cluster(4, () -> new Expiring(keepFor))
            .client("client", c -> {
                write(c, 0, 0, "tea");        // second, site, value
                write(c, 5, 1, "deleted");
            }).partition(seconds(4), seconds(14), 0).run(seconds(20));
}
var deleted = deletion(5);                     // try 15
deleted.timeline("value").title(ending(deleted))

// %% [markdown]
// The other sites learn of the deletion, and discard their certificates at 10 s. When n0 returns, nothing contradicts its old value, and
// the key is **resurrected** everywhere. So a certificate must be kept for longer than any site can stay out of touch. That is a trade
// between storage and the risk of resurrection. Section 10 shows how the paper improves it.
//
// ## 6 · Gossip, one store, or consensus?
//
// *When is a gossip-based solution better than a centralized database or a distributed consensus algorithm?* We give all three the same
// job: n nodes must keep up with a configuration value.
//
// - **Gossip:** each node is a `Site`.
// - **One store:** each node asks a central server once a second.
// - **Consensus:** the same, but the store consists of five Raft servers, whose leader answers the reads.
//
// **Load and freshness.** A store handles a request and a response per node, so 2n messages a second. Our Raft does not spread that load,
// because all reads go to its leader. If stale reads are acceptable, its five servers can share them, but the load still grows with n.
//
// A gossiping site makes one call and receives about one, whatever n is. In return, news takes about log n rounds to reach it, whereas a
// node that polls the store gets it after half a second on average.

// %% jupyter={"source_hidden": true}
// Helper: Poller, a node that asks a Raft cluster for the value once a second
class Poller extends Node<Object> {
    int server = 0;
    Object value = "none";

    @Override protected void start() { after(random().delay(ms(0), seconds(1)), "poll"); }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case String _ -> { send(members().get(server), new Raft.Get("config")); after(seconds(1), "poll"); }
            case Raft.Value(Object latest) -> value = latest;
            case Raft.NotLeader(NodeId leader) when leader != null -> server = leader.index();
            default -> {}
        }
    }
}

// %% jupyter={"source_hidden": true}
// Helpers: system(servers, n), in which the value changes at 5 s (0 servers: gossip); price(…), its mean staleness and its peak load
Cluster<Node<?>> system(int servers, int n) {
    if (servers == 0) return cluster(n, Site::new).client("admin", c -> write(c, 5, 0, "new"));
    var calm = Options.ALL.withReads(Options.Reads.LEASE).withHeartbeat(ms(250)).withElectionTimeout(seconds(1), seconds(2));
    return cluster(servers, () -> new Raft(calm)).with(n, Poller::new)
            .client("admin", c -> { c.pause(seconds(5)); new RaftClient(c, servers).put("config", "new"); });
}
boolean isFresh(Node<?> n) { return n instanceof Poller p && "new".equals(p.value) || n instanceof Site s && s.value.equals("new"); }
double[] price(int servers, int n) {
    var run = system(servers, n).withoutFields().keeping(500_000)
            .probe("fresh", ms(100), all -> all.stream().filter(node -> isFresh(node)).count()).run(seconds(15));
    double stale = Arrays.stream(run.series("fresh").values()).skip(50).map(fresh -> 0.1 * (1 - fresh / n)).sum();
    var messages = run.events().stream().filter(e -> (e.kind() == Kind.SEND || e.kind() == Kind.DELIVER) && e.time() >= 5e9)
            .collect(Collectors.groupingBy(Event::node, Collectors.counting()));
    return new double[] {stale, Collections.max(messages.values()) / 10.0};
}

// %% jupyter={"source_hidden": true}
// Helper: priceList(n), the three systems side by side
String priceList(int n) {
    var text = new StringBuilder("%-14s%20s%34s".formatted(n + " nodes", "stale, on average", "messages/s at the busiest node"));
    for (int servers : List.of(0, 1, 5)) {
        double[] price = price(servers, n);
        String name = servers == 0 ? "gossip" : servers == 1 ? "one store" : "consensus";
        text.append("\n%-14s%18.1f s%,34.0f".formatted(name, price[0], price[1]));
    }
    return text + "\n";
}

// %%
for (int n : List.of(10, 1_000)) System.out.println(priceList(n));

// %% [markdown]
// A store could also notify its readers instead of being polled, but it would then have to keep track of all of them. And we count
// messages, not bytes: with many keys, each gossip call is larger.
//
// **Availability.** Let each machine be down 20% of the time, independently of the others. One store is then up 80% of the time. Raft
// needs three of its five servers, which it has 94% of the time. In a partition, either store serves at most one side. A gossiping site
// needs no other machine to read or write, so it serves as long as it runs.
//
// **Agreement.** What is such a write worth? Two admins change the value at the same instant, on opposite sides of a partition.

// %%
Run<?> conflict(int n) {
    return cluster(n, Site::new).latency(constant(ms(5)))
            .client("west", c -> write(c, 2, 0, "tea"))
            .client("east", c -> write(c, 2, n - 1, "coffee"))
            .partition(seconds(1), seconds(8), 0, 1, n)     // n0, n1 and west
            .run(seconds(14));
}
var torn = conflict(4);
torn.timeline("value").title(ending(torn))

// %% [markdown]
// Both writes are acknowledged, and for six seconds the two sides disagree. Then *coffee* wins, only because its site has the higher
// number. The admin in the west is never told that *tea* was lost. With Raft, an admin on a side without a majority would have got no
// acknowledgement.
//
// **Now you.** Delete rule 1 or rule 2 from `Site`, guess the outcome, and run that cell and this experiment again.
//
// <details><summary>What goes wrong without each rule</summary>
//
// 1. Neither timestamp is after the other, so no site gives way, and the copies never become equal.
// 2. Every call overwrites the partner's value, so an old value can wipe out a new one. With some seeds, both writes vanish.
// </details>
//
// **So when is gossip better?**
//
// - **Choose gossip** when there are many nodes, each must be able to carry on alone, and a value that is a few seconds old does no harm.
//   Typical examples are membership lists, load figures and feature flags.
// - **Choose one store** when it can serve all its readers, and they can wait while it is unreachable. It is the simplest to build.
// - **Choose consensus** when two nodes must never both believe that they have won, as with locks, leader election and payments. Keep
//   its group of servers small, because every write involves a majority of them.
//
// ### From one key to many
//
// With many keys, a call should not carry all the values. The caller sends a **digest** instead: each key with only its timestamp, or
// *version*. If the digest says "x: 4, y: 1" and the partner has "x: 2, y: 3", the partner sends its y and asks for x. A third message
// delivers x. You will now build this.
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
// ## 7 · Comparing large databases cheaply (further)
//
// Two copies are nearly always nearly equal, yet even a digest lists every key. The paper suggests three ways to send less:
//
// 1. **Checksums.** Each site maintains a *hash* of its database, a short number that almost certainly changes if any item does. If the
//    hashes are equal, the call is over. But in a busy system some update is always on its way, so they rarely are.
// 2. **A list of recent updates.** The sites first exchange all updates younger than some age, and only then compare checksums. The age
//    must exceed the time that an update needs to spread, or the checksums will still differ.
// 3. **Peel back.** The sites exchange updates from the newest to the oldest, and stop as soon as their checksums agree. No age has to be
//    chosen, but each site needs an index by timestamp.
//
// Later systems, such as Dynamo and Cassandra, use a **Merkle tree** of hashes. Ours splits the keys into 16 parts, and each part into 16
// more. Each smallest part has a hash of its items, and each larger part has a hash of the 16 hashes below it. So a changed item changes
// just the hashes on its path to the top.
//
// The sites compare the top hash, and descend only into parts whose hashes differ. To find one changed item among 1,000, they send
// 1 + 16 + 16 hashes, and then a digest of about four keys.

// %% jupyter={"source_hidden": true}
// Helpers: kilobytes(how, changes) reconciles two copies of 1,000 items with the library's three methods; costChart(changes) draws that
double kilobytes(Reconciliation how, double changes) {
    var one = new Database();
    for (int i = 0; i < 1_000; i++) one.put("key" + i, "value" + i, NodeId.of(0));
    var other = one.copy();
    for (int i = 0; i < changes; i++) (i % 2 == 0 ? one : other).put("key" + i, "new" + i, NodeId.of(i % 2));
    return how.reconcile(one, other).bytes() / 1_000.0;
}
Chart costChart(double... changes) {
    var chart = chart("What one anti-entropy call sends").subtitle("two copies of 1,000 small items")
            .x("items that differ").logX().y("data sent (kB)").logY();
    var names = List.of("whole database", "digest", "Merkle tree");
    for (var how : Reconciliation.values()) {
        chart.line(names.get(how.ordinal()), changes, Arrays.stream(changes).map(c -> kilobytes(how, c)).toArray());
    }
    return chart;
}

// %%
costChart(1, 10, 100, 1_000)                   // items that differ

// %% [markdown]
// The tree's cost follows the size of the *difference*, and the others' follows the size of the database. If everything differs, the
// hashes are wasted and the tree costs most. The digest saves little here, because our values are tiny.
//
// ## 8 · Whom to call (further)
//
// ### Two clusters that never meet
//
// We assumed that every site knows all the others. In practice, that list is itself spread by gossip. Here A and B are told about each
// other, and so are C and D. Once a second, each node sends the names that it knows to one of them.

// %%
class Newcomer extends Node<Object> {
    final String name = id().name();
    final TreeSet<NodeId> known = new TreeSet<>();

    Newcomer(String contacts) {                // one letter for each node
        known.add(members().get(contacts.charAt(id().index()) - 'A'));
    }
    @Override protected void start() { after(seconds(1), "next round"); }

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof List<?> names) {
            for (Object name : names) known.add((NodeId) name);
            known.add(from);
            known.remove(id());
        } else {
            send(random().pick(List.copyOf(known)), List.copyOf(known));
            after(seconds(1), "next round");
        }
    }
}
List<String> meet(String contacts) {
    var run = cluster(contacts.length(), () -> new Newcomer(contacts))
            .names("A", "B", "C", "D").run(seconds(60));
    return run.nodes().stream().map(n -> n.name + " knows " + n.known).toList();
}
meet("BADC")                                   // the contacts of A, B, C and D

// %% [markdown]
// No message was lost and no error was reported, yet neither pair will ever hear of the other. Step 3 of our argument fails: the chance of
// a call between them is zero. The remedy is to start every node with the names of the same two or three *seed nodes*.
//
// ### Prefer nearby partners
//
// Choosing uniformly ignores the network. Put 40 sites in Europe and 360 in America, with one cable between them. Nine in ten European
// calls cross it, and one in ten American calls: 36 + 36 = 72 calls per round, although one would be enough to carry an update across.
//
// So Xerox used a **spatial distribution**: the further away a site is, the less likely it is to be called. Calling only neighbours would
// go too far, because news would creep along one hop per round. For sites on a line, the paper recommends a probability proportional
// to 1/d² at distance d. The rare long calls still start new outbreaks far away, while most traffic stays local.
//
// In the paper's simulation of Xerox's network, this idea cut the calls over a transatlantic link from 76 per round to 2.4, and the
// average link's traffic by a factor of four. The delay rose only from 8 rounds to 13. Rumours suffer more than anti-entropy, because
// they can die out in one neighbourhood before any site has made a long call.
//
// ## 9 · Gossip does more than copy data (further)
//
// **Detecting failures.** Each node keeps raising its own *heartbeat counter*, and gossips the highest counter that it has seen for every
// node. If a node's counter has not risen for much longer than gossip takes to spread, the others suspect that it has crashed. News of it
// can come by any route, so one broken link causes no false alarm. Lesson 31 develops failure detection.
//
// **Computing an aggregate.** To find the highest load in the cluster, gossip it and keep the maximum. An average is harder, because a
// number that arrives twice would count twice. **Push-sum** therefore *moves* values instead of copying them. Each node has a sum, at first
// its measurement, and a weight, at first 1. In every round it keeps half of both and sends the other half to a random node:
//
// @source algo/gossip/PushSum.java receive
//
// A node's estimate is its sum divided by its weight. Let A start with (10, 1) and B with (2, 1), and let each send to the other. Both
// then hold (5 + 1, ½ + ½), and estimate 6. In general, the total sum and the total weight never change, while mixing brings the ratios
// together. The only ratio that all nodes can share is total sum ÷ total weight, which is the average.

// %%
int measuring = 200;                           // node i measures the number i
double mean = IntStream.range(0, measuring).average().getAsDouble();
double[] off = cluster(measuring, () -> new PushSum(id -> id.index()))
        .probe("error", seconds(1), all -> all.stream()
                .mapToDouble(n -> Math.abs(n.estimate() - mean)).max().getAsDouble())
        .run(seconds(40)).series("error").values();
chart("Push-sum: the error of the worst estimate").x("round").y("error").logY()
        .line("worst node", steps(off), off)

// %% [markdown]
// On this logarithmic axis, a roughly straight line means that the error shrinks by a steady factor per round.
//
// The same program can count the nodes: start every sum at 1, and give one node the weight 1 and all others 0. Below is the first round
// of such a count. Click a message to lose it.

// %%
List<String> counts(Run<PushSum> run) {
    return run.nodes().stream().map(n -> "%.1f".formatted(n.estimate())).toList();
}
var trio = cluster(3, PushSum::count).latency(constant(ms(300))).run(ms(20_500));
trio.touch().hide("Round").between(ms(0), ms(1_500))
        .label("Half", "sum {sum}, weight {weight}")
        .measure("final estimates", run -> counts(run))
        .title("The nodes count themselves. Does one lost message matter?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// It does: a lost message takes its sum and weight with it. Without n0's first message, the totals are 2.5 and 0.5, and all three nodes
// agree that there are five.
// </details>
//
// ## 10 · Refinements from the paper (further)
//
// ### Other ways to stop a rumour
//
// `Monger` pushes, gets feedback, and counts its wasted calls. Each choice has an alternative (s is the residue, m the traffic):
//
// - **A coin instead of a counter:** stop with probability 1/k after each wasted call. Each of the n(1 − s) informed sites then costs one
//   useful call and, on average, k wasted ones. So m = (k + 1)(1 − s), and s = e<sup>−(k + 1)(1 − s)</sup>. The solution is 20% for k = 1
//   and 6% for k = 2.
// - **Blind instead of feedback:** count every call as wasted. That saves the replies, but a site may give up while the rumour is still
//   new. With k = 1 it is passed along a single chain, and dies at the first site that knows it.
// - **Pull instead of push:** every site asks a random partner for hot rumours. The last susceptible sites then look for the update
//   themselves, so the residue falls far below e<sup>−m</sup>. But sites keep asking when there is no news, whereas push falls silent.
//   Pull therefore suits a database with frequent updates.
//
// ### Dormant death certificates
//
// After the usual time, most sites discard a death certificate, but a few randomly chosen ones keep it for much longer without spreading
// it. If the old value ever reaches one of them, this **dormant** certificate wakes up and spreads again. If only 4 of 400 sites keep it,
// a hundred days of dormancy take as much storage as one day at every site.
//
// A woken certificate needs a fresh date, or the other sites would discard it immediately. Yet raising its timestamp would also cancel a
// legitimate write made after the deletion. So it carries two: the original timestamp decides which values it cancels, and an
// **activation timestamp** decides when it expires.

// %% [markdown]
// ## The readings
//
// - A. Demers and eight others, *Epidemic Algorithms for Replicated Database Maintenance*, PODC 1987.
//   [At ACM](https://doi.org/10.1145/41840.41841). Read sections 1 and 2 for this lesson; its section 3 covers spatial distributions.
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
// 4. Two copies have a million items, and ten differ. Would you compare them by sending everything, a digest, or a Merkle tree's hashes?
// 5. A message that is lost in section 1 is never sent again. Why not, and why does it not matter?
// 6. A, B, C and D are started as in section 8, but D is told about A instead of C. How many clusters are there after a minute?
// 7. A node deletes a key by removing it. What does it receive from the next node it calls?
// 8. Which of the three systems in section 6 would you use to decide which node may write to a disk?
//
// <details><summary>Short answers</summary>
//
// 1. About 35: log₂ n + ln n is 33.7, and the measured time is about one round more, as with 1,000 nodes.
// 2. The nodes that lack the news ask, and nearly every node can answer; a push reaches them only by chance.
// 3. 18%. By the formula e<sup>−m</sup>, it costs ln 10 = 2.3 more messages per node: 4 instead of 1.7.
// 4. The Merkle tree, because only the parts that differ are examined.
// 5. No node knows that it was lost; the next call from any informed node does the same job.
// 6. One: through the link between D and A, every node learns about every other. Try `meet("BADA")`.
// 7. The old value, which it accepts as if it were new.
// 8. Consensus: with gossip, two nodes may both believe that they are allowed to write.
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
// - Try other stopping rules with the library's `Rumour`. With `new Rumour().until(Rumour.Interest.BLIND_COIN, 3)`, a node needs no replies
//   to its calls. What does a node gain by using the replies?
// - How long can a node safely stay offline if death certificates are discarded after a week? Add the dormant certificates of the paper's
//   section 2 to `Expiring`.

// %% tags=["check"]
{
    double[] alone = rumourOnly.series("lack").values(), backed = withRepair.series("lack").values();
    double[] know = lossy.series("know").values();
    assert know[28] == 900 && lossy.lost() > lossy.sent() / 3 : Arrays.toString(know);
    assert valuesIn(normal).equals(List.of("tea")) && normal.sent("Reply") > 0 : valuesIn(normal);
    double thousand = rounds(Exchange.PUSH, 1_000);
    assert Math.abs(thousand - 18) < 1 && Math.abs(tenThousand - 24) < 1 : thousand + " and " + tenThousand;
    assert rounds(Exchange.PUSH_PULL, 1_000) < rounds(Exchange.PULL, 1_000) && rounds(Exchange.PULL, 1_000) < thousand : "push is slowest";
    assert pushAndPull.text().contains("pull has 0.") && !pushAndPull.text().contains("push has 0 ") : pushAndPull;
    double p = 0.1;
    for (double left : new double[] {41, 16, 6, 2, 0.8}) { p *= Math.exp(p - 1); assert Math.abs(1_000 * p - left) < 0.5 : p; }

    assert few.nodes().stream().noneMatch(s -> s.state == Monger.State.INFECTIVE) && few.nodes().stream().anyMatch(s -> !s.heard) : "few";
    double[][] table1 = {{18, 1.7}, {3.7, 3.3}, {1.1, 4.5}, {0.36, 5.6}, {0.12, 6.7}};
    for (int i = 0; i < 5; i++) {
        double[] ours = byK.get(i);
        assert Math.abs(ours[0] - table1[i][0]) < 0.15 * table1[i][0] + 0.1 && Math.abs(ours[1] - table1[i][1]) < 0.12
                && Math.abs(ours[2] - 17) < 1.6 : byK.stream().map(Arrays::toString).toList();
    }
    for (int k = 1; k <= 2; k++) {
        double s = 0;
        for (int i = 0; i < 50; i++) s = Math.exp(-(k + 1) * (1 - s));
        assert Math.round(100 * s) == (k == 1 ? 20 : 6) : s;
    }
    var pulled = cluster(1_000, () -> new Rumour(Exchange.PULL).until(Rumour.Interest.COUNTER, 2)).withoutFields().run(seconds(25)).nodes();
    assert Rumour.residue(pulled) < Math.exp(-Rumour.traffic(pulled)) / 5 : Rumour.residue(pulled);
    var chain = cluster(300, () -> new Rumour().until(Rumour.Interest.BLIND_COIN, 1)).withoutFields().run(seconds(60)).nodes();
    assert Rumour.residue(chain) > 0.8 : Rumour.residue(chain);
    assert Math.abs(alone[89] - 167) < 30 && backed[65] == 0 : alone[89] + " and " + Arrays.toString(backed);

    assert valuesIn(deleted).equals(List.of("tea")) && valuesIn(deletion(15)).equals(List.of("deleted")) : valuesIn(deleted);
    assert deleted.spans("value").stream().filter(s -> s.get("value").contains("deleted"))
            .map(Span::node).distinct().count() == 3 : "spread";
    double[] gossip = price(0, 1_000), store = price(1, 1_000), raft = price(5, 1_000);
    assert gossip[0] > 3 && gossip[1] < 5 : Arrays.toString(gossip);
    assert store[0] < 0.6 && raft[0] < 0.6 && store[1] > 1_900 && raft[1] > 1_900 : Arrays.toString(store) + Arrays.toString(raft);
    assert Math.round(100 * (Math.pow(0.8, 5) + 5 * Math.pow(0.8, 4) * 0.2 + 10 * Math.pow(0.8, 3) * 0.04)) == 94 : "three of five";
    assert valuesIn(torn).equals(List.of("coffee")) && torn.sent("WriteOk") == 2 : valuesIn(torn);

    assert kilobytes(Reconciliation.MERKLE, 1) < 2 && kilobytes(Reconciliation.DIGEST, 1) > 30 : "one difference";
    assert kilobytes(Reconciliation.MERKLE, 1_000) > kilobytes(Reconciliation.DIGEST, 1_000)
            && kilobytes(Reconciliation.DIGEST, 1_000) > kilobytes(Reconciliation.WHOLE, 1_000) : "all differ";
    assert meet("BADC").toString().equals("[A knows [B], B knows [A], C knows [D], D knows [C]]") : meet("BADC");
    assert meet("BADA").stream().allMatch(line -> line.split(",").length == 3) : meet("BADA");
    assert off[39] < off[19] / 50 && off[19] < off[0] / 50 : Arrays.toString(off);
    long first = trio.trace().ofKind(Kind.SEND).stream().filter(e -> e.node().index() == 0).findFirst().get().seq();
    assert counts(trio).equals(List.of("3.0", "3.0", "3.0"))
            && counts(trio.losing(first)).equals(List.of("5.0", "5.0", "5.0")) : counts(trio);
}

// %% tags=["check"] without="RULE 3"
{
    var endless = cluster(50, () -> new Monger(1)).run(seconds(30)).nodes();
    assert endless.stream().allMatch(s -> s.state == Monger.State.INFECTIVE) : "all hear it, and none stops";
}

// %% tags=["check"] without="RULE 1"
{
    assert valuesIn(conflict(4)).equals(List.of("coffee", "tea")) : valuesIn(conflict(4));
}

// %% tags=["check"] without="RULE 2"
{
    var twoWrites = cluster(4, Site::new).latency(constant(ms(5))).client("west", c -> write(c, 2, 0, "tea"))
            .client("east", c -> write(c, 2, 3, "coffee")).partition(seconds(1), seconds(8), 0, 1, 4).until(seconds(14));
    assert twoWrites.seeds(1, 20).map(run -> valuesIn(run)).contains(List.of("none")) : "both writes vanish";
}
