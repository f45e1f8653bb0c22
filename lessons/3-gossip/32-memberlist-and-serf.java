// %% [markdown] tags=["edition:5"]
// # 32 · memberlist and Serf
//
// **When a partition has healed, how do the two halves become one cluster again?**
//
// Ann runs a database on six servers. They keep track of each other with [memberlist](https://github.com/hashicorp/memberlist), the SWIM
// library inside HashiCorp's Consul and Nomad. At 10 s, someone pulls out the cable between her two racks. A minute later it is back.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.MemberlistFigures.*;
import distsys.algo.raft.Raft;
import distsys.algo.raft.RaftClient;
import distsys.algo.schema.*;
import distsys.algo.swim.*;
import distsys.run.Fault;

lesson("32-memberlist-and-serf")

// %% jupyter={"source_hidden": true}
// Drawing: what each rack says, a minute after the cable is back
twoAnswers(split(Server::new, 60))

// %% [markdown]
// While the cable was out, each half declared the other dead, as it had to. But now no message is lost, and Ann still has two databases
// instead of one. We will first reunite the servers' lists of members, and then their data.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 30–60 min · the readings 60 min |
// | **Needs** | [30](30-epidemics.ipynb): rumours, anti-entropy and versions · [31](31-swim.ipynb): probes, suspicion and incarnations |
// | **Goals** | explain why a partition can outlive its cause; reunite a cluster's lists of members; make an application's data converge on top of a membership library |
// | **Assumptions** | *network:* delays and loses messages, and is partitioned · *nodes:* may be slow, or crash and come back without memory · *timing:* any timeout may be wrong |

// %% [markdown]
// ## 1 · The network heals, but the cluster does not
//
// Our `Server` runs a Java model of memberlist, with the default settings. The library has three loops:
//
// | loop | how often | what it does |
// |---|---|---|
// | **probe** | every second | pings one member, and asks three helpers if no ack comes, as in lesson 31 |
// | **gossip** | every 200 ms | sends recent updates to three members, without waiting for a ping to carry them |
// | **push-pull** | every 30 s | exchanges the *whole* list with one member, and both merge it |
//
// The last two are lesson 30's two kinds of gossip, although memberlist uses that word for only one of them. Its gossip loop spreads
// *rumours*: each update is sent a few times, and then dropped. Its push-pull is *anti-entropy*, which repairs what the rumours have
// missed. That sounds like just what Ann needs.

// %%
var silence = "The partition has healed. Why do the two halves not find each other?";
predict(silence, "", "a server that was declared dead may not send anything",
        "no server contacts one that it considers dead",
        "they need a majority to agree", "they do, after some minutes")

// %% [markdown]
// Pull the cable yourself. The left rack holds n0 to n2, and the right rack n3 to n5. Each bar shows how many servers suspect that one, or
// consider it dead. In the grid, each row is one server's list, and an empty cell means *alive*.

// %%
// split cuts the cable at 10 s, and racks draws the run's beliefs()
knob("the cable is out for (s)", List.of(2, 5, 10, 20, 40, 60),
        length -> racks(split(Server::new, length))).at(60)

// %% [markdown]
// Step back through the run, and watch the two dark blocks form. Then shorten the outage until the cluster recovers on its own. What do the
// servers believe at the moment when the cable comes back, in the runs that recover and in those that don't?

// %% jupyter={"source_hidden": true}
// The answer to the prediction: count the messages between the halves after 70 s
reveal(silence, countAttempts(split(Server::new, 60)))

// %% [markdown]
// Each half is a healthy cluster of three, and has no reason to look further.
//
// <!-- end of reveal -->
//
// ## 2 · Call the dead
//
// Anti-entropy converges only if servers keep choosing each other as partners. But probes and push-pull skip dead members, and the rumours
// soon run out. After an outage of 10 s, some servers are still merely suspects, so they are probed and the halves meet again. After 20 s,
// every suspicion has become a death, and no loop ever crosses the gap.
//
// The repair is to doubt a death now and then. **Serf**, a layer between memberlist and applications such as Consul, remembers failed
// members for 24 hours. Every 30 s it may try a push-pull with one of them. In our Java, the library calls `begin` at the start, and `hear`
// for the application's own timers and messages.

// %%
class Reconnecting extends Server {
    @Override protected void begin() { after(seconds(30), "reconnect"); }

    @Override protected void hear(NodeId from, Object timer) {
        after(seconds(30), "reconnect");
        // status(p) is our belief about p; alive() lists the members we think alive.
        var failed = peers().stream().filter(p -> status(p) == Status.DEAD).toList();
        // chance(x) is true with probability x.
        if (!random().chance((double) failed.size() / alive().size())) return;
        pushPull(random().pick(failed));           // RULE 1: try a failed member
    }
    void pushPull(NodeId partner) {
        // Our belief about each member. The nulls are for the application's data.
        var list = members().stream().map(m -> new News(m, belief(m), null)).toList();
        // An Exchange is one half of a push-pull. join: as if we had just started.
        boolean join = true, isAnswer = false;     // the partner will send its list
        send(partner, new Exchange(list, null, join, isAnswer));
    }
}

// %%
knob("the cable is out for (s)", List.of(2, 5, 10, 20, 40, 60),
        length -> racks(split(Reconnecting::new, length))).at(60)

// %% [markdown]
// Now the racks reunite at every position of the slider. After the one-minute outage, the first attempt with the cable back, at 90 s, is
// enough. Each server tries with probability *failed / alive*, or always if half or more have failed, as here. That keeps the usual case
// cheap: if one of 101 servers is really down, the other 100 make about one attempt per 30 s between them.
//
// Why does every server refute something at 90 s (the diamonds)? Suppose that n0 calls n3, whose list says that n0's neighbour n1 is dead.
// By lesson 31's rule the worse status wins, so n0 would expel a healthy server from its own half. memberlist is more careful:
//
// 1. n0 treats a death that it learns by push-pull as a mere *suspicion*, and spreads that.
// 2. n1 hears the suspicion, and refutes it with a higher incarnation number.
// 3. That number also overrides *dead* in the other half, which takes n1 back.
//
// If you use memberlist without Serf, reconnecting is your job: call its `Join` with the known addresses periodically, not just at startup.
//
// ## 3 · The data has split too
//
// Ann's servers agree again on who is there. But her database kept working while the cable was out, and its *schema* may have changed on
// either side: which tables exist, and with which columns. Pilosa, a real distributed database, let memberlist carry its schema, and Ann
// does the same.
//
// An application gives the library a few methods to call, its **delegate**. In Java, we extend `Memberlist`. We call `spread` to start a
// rumour, and the library calls `hear` wherever it arrives. To the library, our news is just bytes: it does not forward it, order it or
// drop duplicates. So the delegate needs versions, as in lesson 30. Here is one for a single table.

// %%
record Columns(int version, String names) {}

class OneTable extends Memberlist<Object, Columns> {   // types of news and of state
    Columns table = new Columns(0, "no table");

    OneTable() { super(Options.MEMBERLIST.withReconnect(seconds(30))); }   // as above

    @Override protected void hear(NodeId from, Object msg) {
        if (msg instanceof String names) {             // from a client
            learn(new Columns(table.version() + 1, names));
        }
        if (msg instanceof Columns rumour) learn(rumour);
    }
    void learn(Columns heard) {
        if (heard.version() <= table.version()) return;    // old news ends here
        table = heard;
        spread(heard);
    }
}

// %% [markdown]
// ### Your turn: the shared schema
//
// You will write the delegate for any number of tables, in three stages. You inherit `tables`, a map from a table's name to its
// `Definition(table, columns, version, by)`. Eventually this map must be the same on all servers.
//
// **Stage 1: rumours.** Write `hear`, whose `word` is one of two things:
//
// - A client's `Define(table, columns)`, such as `Define("orders", "id, price")`. It always makes a new definition, whose version is one
//   higher than that of the definition it replaces, or 1 if there is none. Its `by` is this server, `id()`.
// - A `Definition` that another server has spread. It may be older than yours.
//
// Store and `spread` a definition only if it is news, so that it reaches nearly every server within seconds, and then dies out. The library
// already calls the other two methods, so **empty `merge`, and return `null` from `localState`** for now.

// %%
class MySchema extends SharedSchema {
    @Override protected void hear(NodeId from, Word word) {
        // BEGIN SOLUTION
        switch (word) {
            case Define(String table, String columns) -> {
                int version = tables.containsKey(table) ? tables.get(table).version() + 1 : 1;
                learn(new Definition(table, columns, version, id()));
            }
            case Definition news -> learn(news);
        }
        // END SOLUTION
    }

    @Override protected List<Definition> localState(boolean join) {
        // BEGIN SOLUTION
        return List.copyOf(tables.values());
        // END SOLUTION
    }

    @Override protected void merge(List<Definition> remote, boolean join) {
        // BEGIN SOLUTION
        // The partner may be behind, so its definitions pass the same test as rumours.
        remote.forEach(this::learn);
    }

    void learn(Definition heard) {
        Definition known = tables.get(heard.table());
        boolean isNews = known == null || heard.version() > known.version()
                || heard.version() == known.version() && heard.by().compareTo(known.by()) > 0;
        if (!isNews) return;
        tables.put(heard.table(), heard);
        spread(heard);
        // END SOLUTION
    }
}

// %%
grade("32-schema", MySchema.class)

// %% [markdown]
// ### Both racks change the table
//
// Suppose that the cable is out for only 300 ms. In that time Ann defines the table in the left rack, and her colleague Bob defines it in
// the right one. Both rumours are still going round when the cable comes back.

// %%
var rivals = cluster(6, OneTable::new).seed(6)
        .partition(ms(0), ms(300), 0, 1, 2, 6)         // the left rack, and Ann
        .client("Ann", c -> c.tell(c.node(0), "id, price"))
        .client("Bob", c -> c.tell(c.node(5), "id, date")).run(seconds(1));
schemas(rivals)

// %% [markdown]
// Both rumours cross the cable, and still the racks disagree. Both definitions have version 1, so each server keeps the one that it heard
// first, and takes the other for old news. More gossip would not help. The delegate must pick the same winner everywhere, in any order of
// arrival.

// %% [markdown]
// ### Stage 2: ties
//
// If two servers define a table at the same moment, all must end up with the same `Definition`, one of those two. That holds even if both
// chose the same columns. You can compare two servers' ids with `compareTo`.

// %%
grade("32-schema", MySchema.class)

// %% [markdown]
// ### One rack misses the news
//
// Now the cable is out for the whole minute again, and only Ann defines the table, at 20 s. Her rumour has died out long before the right
// rack could hear it. But the racks will reconnect by push-pull, and the delegate can add its own state to every push-pull: on both sides,
// the library sends what `localState` returns, and hands the partner's state to `merge`.

// %%
class CatchingUp extends OneTable {
    @Override protected Columns localState(boolean join) { return table; }

    @Override protected void merge(Columns remote, boolean join) {
        learn(remote);                             // RULE 2: merge the partner's state
    }
}
Run<?> missed() {
    return cluster(6, CatchingUp::new).seed(1)
            .partition(seconds(10), seconds(70), 3, 4, 5).client("Ann", c -> {
                c.pause(seconds(20));
                c.tell(c.node(0), "id, price");
            }).run(seconds(130));
}

// %%
ruleSwitch(2, () -> missed())
        .check("n5 has the table", run -> ((OneTable) run.node(5)).table.version() > 0)
        .show(run -> schemas(run).rows("n0", "n5"))

// %% [markdown]
// Without rule 2, n5 is back on every list, but never learns of Ann's table. With it, the exchange that reunites the lists also brings the
// table. A server that restarts without its memory catches up in the same way. Note that `merge` goes through `learn`: the left rack also
// receives the right rack's empty state, and must not adopt it.

// %% [markdown]
// ### Stage 3: push-pull
//
// A server may now be cut off or down for some seconds while tables change. Write `localState`, which returns a copy of all your
// definitions, and `merge`. The server must learn what it has missed, and the others must learn what only it knows. Push-pull runs every
// 5 s here. You can ignore `join`, which says whether one of the two has just started, and assume that no client uses a restarted server
// before it has caught up. In the check's runs, a push-pull is a pair of `Exchange` messages.

// %%
grade("32-schema", MySchema.class)

// %% [markdown]
// ## 4 · Who does what
//
// 1. **memberlist probes** one member at a time, and declares a silent one dead.
// 2. **memberlist spreads** each update, its own or the application's, a few times.
// 3. **memberlist exchanges** whole states with a live member, at the start and then every 30 s.
// 4. **Serf reconnects:** now and then it tries such an exchange with a dead member.
// 5. **The delegate decides** what is news, keeps it, and spreads it again.
//
// **Why it works.** Beliefs and definitions each have one order on which all servers agree, and a running server only moves up in it. Steps
// 3 and 4 keep every server in touch, whether it is considered alive or dead. So once faults and changes stop, the highest entry reaches
// them all. (A death that comes by push-pull must first time out as a suspicion.) Rumours only make that faster.
//
// **What it costs.** Probes and rumours take a bounded number of small packets per server per second. A push-pull grows with the cluster
// and the schema, so memberlist runs it less often above 32 members.
//
// **What our model omits.** The real library sends probes and rumours by UDP, whose small packets may be lost, and whole states over TCP
// connections. Our servers use one transport for all messages, know each other from the start, and never delete an entry.
//
// ### “Dead” is still an opinion
//
// None of this makes the list *true*. A server that is merely overloaded misses its pings, and also accuses healthy servers, whose acks it
// handles too late. memberlist limits the damage with rules called [Lifeguard](#One-slow-server-accuses-the-rest): a server waits longer if
// it seems slow itself, or is the only accuser.
//
// Nor is the list an agreement. Suppose that Ann lets the first live server on the list act as the primary. With the cable out, both n0 and
// n3 would accept writes, and reconnecting later would not undo that. Use the list for decisions that may safely be wrong, such as which
// server to ask next.

// %% tags=["check"]
{
    var cut = split(Server::new, 60);
    var reunited = split(Reconnecting::new, 60);
    assert cut.nodes().stream().allMatch(s -> s.alive().size() == 3) && attempts(cut) == 0 : attempts(cut);
    assert twoAnswers(cut).text().contains("two clusters") : "the opening";
    for (int length : List.of(2, 5, 10, 20, 40, 60)) {      // every position of both knobs
        assert racks(split(Server::new, length)).text().contains(length <= 10 ? "find each other" : "still considered dead") : length;
        assert racks(split(Reconnecting::new, length)).text().contains("find each other") : length;
    }
    for (int length : List.of(10, 20)) {
        var atRepair = cluster(6, Server::new).seed(1).partition(seconds(10), seconds(70), 0, 1, 2).run(seconds(10 + length));
        assert atRepair.nodes().stream().anyMatch(s -> IntStream.range(0, 6).anyMatch(i -> s.status(NodeId.of(i)) == Status.SUSPECT))
                == (length == 10) : "suspects are left after " + length;
    }
    assert cut.node(0).alive().getFirst().index() == 0 && cut.node(3).alive().getFirst().index() == 3 : "two primaries";
    assert reunited.nodes().stream().allMatch(s -> s.alive().size() == 6 && s.incarnation() > 0) : "all refute, and are reunited";
    assert reunited.trace().ofKind(Kind.DELIVER).stream().filter(e -> e.time() > 70e9 && e.from().index() < 3 != e.to().index() < 3)
            .findFirst().orElseThrow().time() / 1_000_000_000 == 90 : "90 s";
    assert Formulas.exchangeInterval(seconds(30), 100).equals(seconds(90)) : "push-pull with 100 servers";
    assert !((OneTable) rivals.node(0)).table.equals(((OneTable) rivals.node(5)).table) : "a tie";
    assert Stream.of("id, price", "id, date").allMatch(names -> rivals.trace().ofKind(Kind.DELIVER).stream()
            .anyMatch(e -> e.from().index() < 6 && e.from().index() < 3 != e.to().index() < 3 && e.payload().contains(names))) : "both cross";
    assert missed().nodesOf(OneTable.class).stream().allMatch(s -> s.table.version() == 1) : "the right rack catches up";
    var restarted = cluster(6, CatchingUp::new).seed(1).crash(5, seconds(3), seconds(5))
            .client("Ann", c -> c.tell(c.node(0), "id, price")).run(seconds(10));
    assert ((OneTable) restarted.node(5)).table.version() == 1 : "so does a restarted server";
    assert outage(Trusting::new) > 30 && outage(Careful::new) == 0 : "Pilosa";
}

// %% tags=["check"] without="RULE 1"
assert split(Reconnecting::new, 60).node(0).alive().size() == 3 : "reunited";

// %% tags=["check"] without="RULE 2"
assert missed().node(5) instanceof OneTable s && s.table.version() == 0 && s.alive().size() == 6 : "the table arrives without push-pull";

// %% [markdown]
// ## What to remember
//
// 1. **Keep calling the dead.** Otherwise a partition can outlive its cause, because anti-entropy repairs only servers that still talk.
// 2. **Rumours are fast, but they die out.** What a server missed during a partition reaches it only by an exchange of whole states.
// 3. **The library carries, and the application merges.** Rumours and push-pull converge only if every server picks the same winner.
//
// Test yourself:
//
// 1. A partition splits a memberlist cluster for only 10 s. Why do the halves reunite, even without Serf's calls to failed members?
// 2. During a partition, each side gives the same table a different version 2. Why does gossip alone not settle which one stays?
// 3. An application shares its state through memberlist's push-pull, but never starts a rumour. What do its users notice?
//
// <details><summary>Answers</summary>
//
// 1. Some servers are still only suspects, and suspects are still probed. So the halves talk again, and the accused refute the claims.
// 2. Each server takes the other definition for old news. The application must break the tie in the same way everywhere, say by server id.
// 3. Their changes still arrive everywhere, but only by push-pull, so they take tens of seconds instead of less than one.
// </details>

// %% [markdown]
// ## The readings
//
// These are optional. The first two are programs in Go.
//
// - [hashicorp/memberlist](https://github.com/hashicorp/memberlist): find its three loops in `state.go`. The lesson's “Going further”
//   has six more questions about the source.
// - [Pilosa’s use of
//   memberlist](https://github.com/FeatureBaseDB/featurebase/blob/10eea2db4cca35dd6b173377edf36790a5f164e6/gossip/gossip.go):
//   find `NotifyMsg`, `LocalState` and `MergeRemoteState`. What do their counterparts in your `MySchema` do?
// - Two short pages on Serf, [its gossip protocol](https://github.com/hashicorp/serf/blob/master/docs/internals/gossip.html.markdown) and
//   [Serf vs. Consul](https://github.com/hashicorp/serf/blob/master/docs/intro/vs-consul.html.markdown): what does Serf add to SWIM, and
//   why does Consul need central servers as well?

// %% [markdown] tags=["written:32-reading"]
// **Study how Pilosa uses memberlist, and read the two pages on Serf.** Then answer in five to eight sentences: what does membership by
// gossip provide for a database, and what must the database do itself?
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// Without any central server, memberlist tells each server which others are in the cluster. It also carries the application’s own data:
// single messages by gossip, and whole states by push-pull. So a new table is soon known everywhere, and a server that was
// away catches up. The application must define what a state means and how to merge two states, and merging must give the same result in any
// order. And what memberlist says about a server is an opinion that may be wrong, especially under load: before a database
// moves data or refuses to work, it should ask the server itself. Where all servers must agree, for example on which one may write, gossip
// is not enough. That takes a *consensus* protocol such as Raft, which Consul uses and the next unit explains.
//
// **Score yourself**, one point for each of these:
//
// 1. Membership and failure detection need no central server.
// 2. News travels by gossip, and servers that missed it catch up by exchanging whole states.
// 3. The application does the merging, and the order in which updates arrive must not matter.
// 4. “Dead” and “left” may be wrong: check before you act, and use consensus where all servers must agree.
// </details>

// %% [markdown]
// ## The next problem
//
// When Ann and Bob defined the table at the same moment, we kept one definition and dropped the other. If each had counted a visitor, we
// would need both. Can a merge keep *every* concurrent update? In [lab 33](33-lab-global-counter.ipynb) you build a counter that does, on
// the same library.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### One slow server accuses the rest
//
// A huge query overloads Ann's server n0 from 5 s to 45 s, so that every message to or from it takes 3 s longer. The other five servers
// are fine. memberlist has three defences against this, which we first switch off.

// %%
int slow = 0;                                      // the slow server's number
Cluster<Swim> overloaded(Options options) {
    return cluster(6, () -> new Swim(options)).seed(1)
            .fault(new Fault.Slow(seconds(5), seconds(45), slow, seconds(3)));
}
var plain = Options.MEMBERLIST                     // all three off; explained below
        .withHealth(1).withConfirmations(0, 1).withBuddy(false);
accusations(overloaded(plain))                     // runs and draws it
        .title("n" + slow + " is slow: plain SWIM")

// %% [markdown]
// Each lane is an *accused* server. It turns amber when any other suspects it, and red when any considers it dead, even if only n0
// does. Only n0 is slow, yet the *healthy* servers are accused. Their acks reach n0 too late, so it suspects them. Their refutations come
// too late as well, so it declares them dead. For a database, acting on such a death can mean copying a server's data for nothing.
//
// Longer timeouts everywhere would help, but would delay the detection of every real crash. **Lifeguard**, as the three defences are
// called, waits longer only when the accuser itself may be at fault.
//
// **If no server answers you, doubt yourself.**
// How can n0 tell that it is the slow one? A helper that gets no ack from the target now replies with a **nack**, a negative
// acknowledgement. If the target is dead, the prober receives three nacks. If it receives *nothing* from three different helpers, the
// problem is probably its own.
//
// So each server keeps a score of its own ill health, from 0 to 7. The score rises by one for each missing nack, and whenever the server
// must refute a suspicion. It falls by one with each successful probe. A probe gets *score + 1* seconds, so after three missing nacks, n0
// waits 4 s instead of 1 s. That is still too short for its round trip of 6 s, but after a second failure it waits long enough.

// %%
var doubting = plain.withHealth(8);                // a probe may take up to 8 s
accusations(overloaded(doubting)).title("n" + slow + " is slow, and doubts itself")

// %% [markdown]
// Most accusations are gone. But n0 finds out that it is slow only by failing a probe, and those first suspicions can still end in a
// false death.
//
// **If no server agrees with you, wait.**
// A crashed server fails every server's probes, while n0's victims fail only n0's. So the suspicion timeout starts long, and shrinks as
// other servers **confirm** the suspicion with failed probes of their own. In Ann's cluster:
//
// | confirmations | 0 | 1 | 2 or more |
// |---|---|---|---|
// | suspicion timeout | 24 s | 11.4 s | 4 s, as in the runs above |
//
// A real crash soon collects two confirmations. A lone accuser waits 24 s, which is time enough for a slow refutation.
//
// The third defence is small: **if you suspect a server, tell it.** Every ping to a suspect carries the suspicion, so that it can refute
// sooner. Here are all three together, which is memberlist's default.

// %%
var lifeguard = doubting
        .withConfirmations(2, 6)       // 2 are enough; with none, wait 6 times longer
        .withBuddy(true);              // tell the suspect
accusations(overloaded(lifeguard)).title("n" + slow + " is slow: all of Lifeguard")

// %% [markdown]
// No healthy server is declared dead. Lifeguard does not save n0 itself, which really does miss its deadlines. It keeps one server's
// trouble from spreading to the others.

// %% tags=["check"]
{
    var refutations = new ArrayList<Integer>();
    for (Options options : List.of(plain, doubting, lifeguard)) {
        var run = overloaded(options).withoutFields()
                .probe("healthy", ms(100), all -> all.stream()
                        .filter(s -> s.alive().stream().filter(m -> m.index() > 0).count() < 5).count())
                .probe("slow", ms(100), all -> all.get(1).status(NodeId.of(0)) == Status.DEAD ? 1 : 0).run(seconds(60));
        assert Arrays.stream(run.series("healthy").values()).sum() > 0 == (options != lifeguard) : "false deaths " + refutations;
        assert Arrays.stream(run.series("slow").values()).sum() > 0 : "n0 is declared dead";
        refutations.add(run.nodes().stream().skip(1).mapToInt(s -> s.incarnation()).sum());
    }
    assert refutations.get(1) * 2 < refutations.get(0) : refutations;
    var timeouts = IntStream.of(0, 1, 2).mapToObj(c -> Formulas.suspicionTimeout(c, 2, seconds(4), seconds(24)).toMillis()).toList();
    assert timeouts.equals(List.of(24_000L, 11_381L, 4_000L)) && Formulas.retransmitLimit(4, 100) == 12 : timeouts;
    assert Formulas.suspicionTimeout(4, 6, seconds(1)).equals(seconds(4)) : "min for 6 servers";
}

// %% [markdown]
// ### The real library
//
// An application calls `Create` with a configuration, and then `Join` with the address of any live member. To shut down on purpose it calls
// `Leave`, which spreads its departure, so that no server waits for a timeout. Each update is sent 4 · ⌈log₁₀(n + 1)⌉ times: 12 times with
// 100 servers. An unanswered ping is also retried by TCP, in case a firewall drops UDP. This is the delegate, from
// [`delegate.go`](https://github.com/hashicorp/memberlist/blob/v0.5.1/delegate.go):
//
// | memberlist calls | in our Java | when |
// |---|---|---|
// | `NodeMeta` | `meta` | it needs this server's metadata |
// | `NotifyMsg` | `hear` | an application message has arrived |
// | `GetBroadcasts` | built in: it takes the messages that you have queued with `spread` | a packet has room for messages to gossip |
// | `LocalState` | `localState` | a push-pull needs this server's state |
// | `MergeRemoteState` | `merge` | a push-pull has brought the partner's state |
//
// A second interface, `EventDelegate`, reports changes to the list: `NotifyJoin`, `NotifyLeave` and `NotifyUpdate`. Ours are `joined`,
// `left` and `updated`.
//
// The Lifeguard paper calls its three parts *Local Health Aware Probe* (LHA-Probe), *LHA-Suspicion* and the *Buddy System*, and the score
// the *Local Health Multiplier*. With `c` confirmations out of the `k` that are needed,
// [`suspicion.go`](https://github.com/hashicorp/memberlist/blob/v0.5.1/suspicion.go) computes:
//
//     timeout = max − (max − min) · log(c + 1) / log(k + 1), but at least min
//
// By default k = 2 (the paper uses 3), *min* is 4 s · log₁₀ of the cluster's size but at least 4 s, and *max* = 6 · *min*.
//
// ### When Pilosa trusted the list
//
// By default, Pilosa kept only one copy of its data. So when memberlist reported that a server had left, the whole cluster stopped
// answering queries. Some queries, however, kept a server so busy that it
// [did not answer pings in time](https://github.com/FeatureBaseDB/featurebase/issues/1969), and a cluster of healthy servers
// [refused to work](https://github.com/FeatureBaseDB/featurebase/pull/1993).
//
// In the next run, n2 is busy from 20 s to 50 s: it ignores the messages of the membership protocol, but answers all other messages. A
// server refuses queries unless its set `missing` is empty.

// %%
class BusyServer extends Memberlist<Object, Void> {
    final SortedSet<NodeId> missing = new TreeSet<>();

    BusyServer() { super(Options.MEMBERLIST.withReconnect(seconds(30))); }

    @Override protected void receive(NodeId from, Object message) {
        long second = now().toSeconds();
        boolean isBusy = id().index() == 2 && second >= 20 && second < 50;
        if (isBusy && !from.equals(id()) && message instanceof Msg) return;
        super.receive(from, message);
    }
}
double outage(Supplier<BusyServer> server) {       // seconds in which some refuse
    var run = cluster(3, server).seed(1).withoutFields().until(seconds(120))
            .probe("refusing", ms(100),
                    all -> all.stream().filter(s -> !s.missing.isEmpty()).count())
            .run().orThrow();
    double[] refusing = run.series("refusing").values();
    return Arrays.stream(refusing).filter(count -> count > 0).count() / 10.0;
}

// %%
class Trusting extends BusyServer {        // refuses queries while one is missing
    @Override protected void left(NodeId who) { missing.add(who); }
    @Override protected void joined(NodeId who) { missing.remove(who); }
}
class Careful extends Trusting {
    record NoReply(NodeId who) {}
    @Override protected void left(NodeId who) {
        send(who, "are you there?");
        after(seconds(2), new NoReply(who));
    }
    @Override protected void hear(NodeId from, Object msg) {
        if (msg.equals("are you there?")) send(from, "yes");
        if (msg.equals("yes")) cancel(new NoReply(from));
        if (msg instanceof NoReply(NodeId who)) missing.add(who);
    }
}
"Queries are refused for %.0f s if we trust the list, and %.0f s if we ask first"
        .formatted(outage(Trusting::new), outage(Careful::new))

// %% [markdown]
// `Careful` is Pilosa's remedy: before you act on a death, **ask the server itself**, over the connection that you will actually use.
//
// ### What Serf adds
//
// Serf runs as a program on each server, the *agent*, or as a library. Besides reconnecting, it offers **tags** (key-value metadata such as
// `role=web`), **user events** (one-way broadcasts, such as *deploy*) and **queries** (broadcasts to which members reply). Events and
// queries travel by gossip, so each must fit into one UDP packet.
//
// Gossip reorders messages, so Serf stamps its own with a *Lamport time* ([lesson 15](../1-the-problem/15-time-and-clocks.ipynb)): a
// counter that a server raises above every stamp that it sees. A server that departs on purpose first gossips a *leave intent*, so that the
// others record it as *left*, not *failed*, and do not try to reconnect. A server that joins gossips a *join intent*. Its later stamp keeps
// a delayed leave intent from removing the server again. The stamps need no synchronized clocks. They tell old news from new, but do not
// make all servers deliver events in the same order.
//
// Gossip also delivers the same event many times. Serf drops an event if it has already received one with the same time, name and content.
// Ann and Bob press *deploy* at the same moment, on different servers. How many times does each server deploy?

// %%
class Events extends Memberlist<Object, Void> {
    record UserEvent(int time, String name) {}
    int clock = 1;
    final List<UserEvent> delivered = new ArrayList<>();

    @Override protected void hear(NodeId from, Object msg) {     // a name, or gossip
        var event = msg instanceof UserEvent e ? e : new UserEvent(clock, "" + msg);
        if (delivered.contains(event)) return;
        clock = Math.max(clock, event.time() + 1);
        delivered.add(event);
        spread(event);
    }
}
List<Integer> deploys(Run<?> run) {
    return run.nodes().stream().filter(node -> node instanceof Events)
            .map(node -> ((Events) node).delivered.size()).toList();
}

// %%
var presses = cluster(3, Events::new)
        .client("ann", c -> c.tell(c.node(0), "deploy"))
        .client("bob", c -> c.tell(c.node(2), "deploy")).run(seconds(2));
System.out.println("Deploys per server: " + deploys(presses));
presses.touch().between(ms(0), ms(300)).hide("Exchange", "Ping", "Ack")
        .measure("deploys per server", run -> deploys(run))
        .title("Which one change makes Ann’s and Bob’s events count as two?")

// %% [markdown]
// Once. The two events have the same Lamport time and name, and neither identifies its sender, so to Serf they are one event
// ([serf.go](https://github.com/hashicorp/serf/blob/master/serf/serf.go), `UserEvent` and `handleUserEvent`). That is what you want for
// *deploy*, but not for *add one to the counter*, as lesson 33 shows.
//
// <details><summary>The change that makes them two</summary>
//
// Delay Bob’s message by 300 ms. By then gossip has brought Ann’s event to his server, so his event gets a later Lamport time.
// </details>
//
// ### Serf or Consul?
//
// Both can tell a client where a service runs, which is called *service discovery*. Consul uses Serf for membership and failure detection,
// and adds a few central servers that keep a catalogue consistent with the Raft consensus protocol.
//
// | | Serf | Consul |
// |---|---|---|
// | keeps track of | nodes, with tags | services, several per node; also a key-value store |
// | health checks | whether the agent is alive | also any check of the host or of a service |
// | who answers | the local agent, from gossip | the central servers, from the catalogue |
// | several data centres | one gossip pool, which slows down over long distances | a pool per data centre, and one that links them |
// | in a partition | stays available, may be stale (called *AP*) | stays consistent, needs a majority of its servers (*CP*) |
//
// Let's test the last row. The service *db* is the one database that may accept writes, and starts on n0. From 10 s on, Ann, n0 and n1 are
// cut off from Bob and the other three servers. At 15 s an operator on Bob's side moves *db* to n3, so n0 is now the wrong address. From
// 20 s on, each client asks ten times. We model Consul's *consistent* reads, which go through the Raft leader. (Its DNS interface by
// default lets any server answer, even with stale data.)

// %%
var annsSide = List.of(0, 1, 5);           // n0, n1 and Ann
var minority = new Fault.Partition(seconds(10), seconds(60), annsSide);
History bySerf = withSerf(minority), byConsul = withConsul(minority);
for (String who : List.of("Ann", "Bob")) System.out.println(who
        + ": Serf gives " + told(bySerf, who) + ", Consul " + told(byConsul, who));

// %% tags=["check"]
{
    assert deploys(presses).equals(List.of(1, 1, 1)) : deploys(presses);
    var bobs = presses.events().stream().filter(e -> e.kind() == Kind.SEND && e.from().name().equals("bob")).findFirst().orElseThrow();
    assert deploys(presses.delaying(bobs.seq(), ms(300))).equals(List.of(2, 2, 2)) : "a later press counts";
    assert told(bySerf, "Ann").equals("10 answers [n0]") && told(byConsul, "Ann").equals("no answer") : told(bySerf, "Ann");
    assert told(bySerf, "Bob").equals("10 answers [n3]") && told(byConsul, "Bob").equals("10 answers [n3]") : told(byConsul, "Bob");
}

// %% [markdown]
// On the minority side, Ann gets a stale answer from Serf and none from Consul. Neither design is wrong. A stale address of a web server
// costs a retry. A stale address of the only writable database can lose data, and then no answer is better.
//
// ### Running the real Serf
//
// So far, everything has run in virtual time, on the course’s own version of the protocol. Now we run four real Serf agents, each in its
// own process, and kill one of them. The right-hand column shows the agents’ own log; the middle columns say the same in this lesson’s
// terms. If Serf is neither installed nor available for download, the cell runs ScaleCube instead, another SWIM-based cluster library,
// which takes longer to declare a node dead. Our agents use Serf's `local` profile, whose timeouts are shorter than the defaults.

// %% tags=["live"] sample="32-serf"
var real = distsys.wild.Wild.start(
        distsys.wild.Serf.of(4), distsys.wild.ScaleCube.of(4));
real.kill("n4").run(seconds(6))

// %% [markdown]
// You can also try `real.pause("n3", seconds(6)).run(seconds(8))`, `real.cut("n2").run(seconds(7))`, `real.heal()`, and `real.members()`.
//
// ### Read the source
//
// [memberlist’s source](https://github.com/hashicorp/memberlist) is small, with one concern per file. Don’t read it from top to bottom: pick
// a question, find the relevant code, and answer in one sentence.
//
// | file | question |
// |---|---|
// | `util.go`, `pushPullScale` | How often does a server start a push-pull in a cluster of 100? |
// | `suspicion.go` | `newSuspicion` puts the first accuser among the confirmations from the start, but does not count it. What would go wrong otherwise? |
// | `state.go`, `mergeState` | A death reported by push-pull becomes a suspicion. Does the same happen to a report that a member has *left*? |
// | `state.go`, `probeNode` | A server's Local Health Multiplier is 7. How long does it wait before it asks helpers, and how long before it accuses? |
// | `queue.go` | Two waiting messages have been sent equally often. Does the longer or the shorter one go first? |
// | `config.go`, `DeadNodeReclaimTime` | A server dies, and a new one with a different address takes its name. What happens by default? |
//
// <details><summary>Our answers. Find yours first.</summary>
//
// 1. Every 90 s. The interval grows by 30 s each time that the cluster doubles beyond 32 members.
// 2. The first accuser’s own accusation would come back by gossip and be counted as if it came from a second accuser.
// 3. No, it is accepted as it is. The member announced its own departure, so there is nothing to refute.
// 4. It still asks helpers after 500 ms, but accuses after 8 s instead of 1 s. The Lifeguard paper stretches both waits.
// 5. The longer one, because short ones can fill the remaining space in the packet.
// 6. The others reject the newcomer for as long as the dead server remains in their lists, which is at least 30 s (`resetNodes` in
//    `state.go`). If `DeadNodeReclaimTime` is set, the name is free once that time has passed.
// </details>

// %% [markdown]
// ### Words
//
// | word | meaning |
// |---|---|
// | memberlist | HashiCorp’s library for membership: SWIM with Lifeguard, push-pull, and a way to put an application on top |
// | push-pull | two members tell each other everything they know |
// | Lifeguard | three additions to SWIM that keep a slow member from having healthy ones declared dead: LHA-Probe, LHA-Suspicion and the Buddy System |
// | delegate | the methods that an application gives to a library, which calls them: here what to do with news, what to tell, how to merge |
// | user event | Serf’s message to all members: a name, and optionally some content |
//
// ### Further
//
// - A. Dadgar, J. Phillips, J. Currey,
//   [*Lifeguard: Local Health Awareness for More Accurate Failure Detection*](https://arxiv.org/abs/1707.00788), 2018. Its experiments
//   also make several servers slow together. Do the same in `overloaded`: when do their suspicions confirm each other?
// - In `MySchema`, delete a table from one server’s map. Which server brings it back?
// - Make Ann’s and Bob’s *deploy* events count as two. What must an event carry?
