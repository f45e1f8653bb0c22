// %% [markdown]
// # 32 · memberlist and Serf
//
// | | |
// |---|---|
// | **Time** | core 90 min: sections 1 to 5 and the exercise · further 25 min: sections 6 and 7, the questions · the readings 60 min |
// | **Needs** | [31 · SWIM](31-swim.ipynb): ping, suspect, incarnation; Lamport’s clock, from lesson 15, for section 6 |
// | **You can then** | explain what a membership library tells you and what it does not; read its source with a question in mind; build an application on top of it |
// | **Its model** | network: delays and loses messages, and is partitioned · processes: slow, overloaded, crashed for a while · timing: timeouts may be wrong at any moment |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.raft.Raft;
import distsys.algo.raft.RaftClient;
import distsys.algo.schema.*;
import distsys.algo.swim.*;
import distsys.run.Fault;

lesson("32-memberlist-and-serf", "0.1")

// %% [markdown]
// ## 1 · The network heals, but the cluster does not
//
// Ten servers run [hashicorp/memberlist](https://github.com/hashicorp/memberlist) with its default settings. This library is the
// implementation of SWIM inside Consul, Nomad and many other systems. (Consul and Nomad use it through another library, Serf; section 2
// shows why that matters.) At 10 s someone pulls out a cable, and the servers are split into two halves. A minute later the cable is
// plugged back in. From then on no message is lost.

// %%
var cut = cluster(10, () -> new Swim(Options.MEMBERLIST)).seed(1).partition(seconds(10), seconds(70), 0, 1, 2, 3, 4).run(seconds(180));

assert cut.nodes().stream().allMatch(server -> server.alive().size() == 5);
cut.beliefs().title("Almost two minutes after the partition healed, each half still considers the other dead")

// %% [markdown]
// At the top of the picture, each row follows one server through the whole run, and shows how many of the others suspect it or consider it
// dead. The grid below shows what each server believes about the others at the time selected with the slider. Click any cell marked *dead*,
// or reach it with Tab and press Enter, to jump to the moment when that server was first accused. A caption then explains how the news
// arrived.
//
// **Vote.** All ten servers are running, and all links work. Why does no server notice that the other half is reachable again?

// %%
var silence = "The partition has healed. Why do the two halves not find each other?";
predict(silence, "", "a server that was declared dead may not send anything", "no server contacts one that it considers dead", "they need a majority to agree", "they do, after some minutes")

// %% [markdown]
// ## 2 · Reconnecting to dead servers
//
// We count the messages that pass between the two halves after the partition has healed.

// %%
boolean crosses(Event e) { return (e.from().index() < 5) != (e.to().index() < 5); }

long calls = cut.events().stream().filter(e -> e.kind() == Kind.SEND && e.time() > seconds(70).toNanos() && crosses(e)).count();

assert calls == 0;
"%d of %,d messages go from one half to the other".formatted(calls, cut.events().stream().filter(e -> e.kind() == Kind.SEND && e.time() > seconds(70).toNanos()).count())

// %%
reveal(silence, "no server contacts one that it considers dead")

// %% [markdown]
// A dead server is no longer pinged, because that would waste pings forever. Gossip goes to live servers and, for 30 s, to servers that
// have just been declared dead, so that they can refute the verdict. But gossip is sent only when there is news. So each half is a
// healthy cluster of five, and has no reason to look further.
//
// **Serf**, which HashiCorp built on memberlist, has a remedy: each server remembers which others it considers dead and tries to
// *reconnect*. By default, each dead server is contacted about once every 30 s, for up to 24 hours. One successful attempt is enough: the
// two servers exchange everything they know, and each learns that it is considered dead and refutes the claim. Gossip does the rest.

// %%
var serf = cluster(10, () -> new Swim(Options.MEMBERLIST.withReconnect(seconds(30)))).seed(1).partition(seconds(10), seconds(70), 0, 1, 2, 3, 4).run(seconds(180));

assert serf.nodes().stream().allMatch(server -> server.alive().size() == 10);
serf.beliefs().title("One server contacts a server that it considers dead, and the two halves are reunited")

// %% [markdown]
// If you use memberlist without Serf, this job is yours: keep a list of servers that should be in the cluster, and call `Join` with that
// list periodically, not just at startup.
//
// How long can a partition last before the halves lose contact for good? Suspects are still pinged, so the halves keep trying to reach each
// other roughly until the last suspect is declared dead. With ten servers, a suspect is declared dead after 24 s if only one server accuses
// it, and after 4 s if three do. We count the clusters that are still split at the end of a one-minute run:

// %%
double[] lasting = {10, 15, 20, 25, 30}, lost = new double[5];
for (int i = 0; i < 5; i++) {
    var healed = seconds(5 + (long) lasting[i]);
    lost[i] = 10 * cluster(10, () -> new Swim(Options.MEMBERLIST)).partition(seconds(5), healed, 0, 1, 2, 3, 4).until(seconds(60)).seeds(1, 10)
            .map(run -> run.nodes().stream().anyMatch(server -> server.alive().size() < 10)).stream().filter(isApart -> isApart).count();
}
assert lost[0] == 0 && lost[3] == 100 && lost[4] == 100;
chart("After a partition of 25 s or more, every cluster is still split at the end of the run").subtitle("10 servers split into halves at 5 s, memberlist’s defaults, no reconnecting; 10 runs of 60 s per point, seeds 1–10")
        .x("duration of the partition (s)").y("clusters still split (%)").line("at 60 s", lasting, lost)

// %% [markdown]
// ## 3 · One slow server
//
// This time there is no partition. One server of twenty, n0, is overloaded for 40 s: every message to or from it takes 3 s longer. We begin
// with an early version of memberlist, which has no defences against slow servers.

// %%
var bare = Options.MEMBERLIST.withHealth(1).withConfirmations(0, 1).withBuddy(false);
var overloaded = new Fault.Slow(seconds(5), seconds(45), 0, seconds(3));
var before = cluster(20, () -> new Swim(bare)).seed(1).fault(overloaded).run(seconds(60));

assert before.nodes().stream().allMatch(server -> server.incarnation() > 0);
before.beliefs().at(seconds(20)).title("One server is slow, and all twenty come under suspicion")

// %% [markdown]
// n0 pings the others, and their acks come too late. So it accuses them, one after the other, and the others believe it. Each accused
// server has to refute the accusation, and the extra messages are the last thing an overloaded cluster needs.
//
// No server lied, and no rule was broken: a server that receives acks too late simply concludes that the others are silent. **Lifeguard**
// ([Dadgar, Phillips, Currey 2018](https://arxiv.org/abs/1707.00788)) adds three mechanisms, all of which memberlist now includes:
//
// | addition | what it changes | in memberlist |
// |---|---|---|
// | doubt yourself first | a server that gets no acks, or is accused itself, waits longer before it accuses others | `awareness.go` |
// | the timeout shrinks with each accuser | with a single accuser, the suspect has a long time to refute; with a second and a third, much less | `suspicion.go` |
// | tell the suspect first | a server that pings a suspect tells it about the suspicion along with the ping | `state.go` |

// %%
var after = cluster(20, () -> new Swim(Options.MEMBERLIST)).seed(1).fault(overloaded).run(seconds(60));
int objections = after.nodes().stream().skip(1).mapToInt(server -> server.incarnation()).sum();

assert objections < 5 && before.nodes().stream().skip(1).mapToInt(server -> server.incarnation()).sum() > 25;
after.beliefs().at(seconds(20)).title("With Lifeguard, the slow server is suspected, but healthy servers rarely are")

// %% [markdown]
// How long does a suspect have to refute an accusation? Its *suspicion timeout* starts at *max*, and falls to *min* once K more servers
// have accused it. With C accusers besides the first, the timeout is *max − (max − min) · log(C + 1) / log(K + 1)*. The paper uses K = 3;
// memberlist uses `SuspicionMult` − 2, which is 2 by default.

// %%
double patience(int accusers, int enough) { return Formulas.suspicionTimeout(accusers, enough, seconds(8), seconds(48)).toMillis() / 1e3; }

assert patience(0, 2) == 48 && patience(1, 2) == 22.762 && patience(2, 2) == 8;
chart("In memberlist, a second accuser halves the suspicion timeout").subtitle("100 servers, one ping per second: min = 8 s, max = 48 s")
        .x("accusers besides the first").y("suspicion timeout (s)").yFrom(0)
        .line("memberlist, K = 2", new double[] {0, 1, 2}, new double[] {patience(0, 2), patience(1, 2), patience(2, 2)})
        .paper("the paper, K = 3", new double[] {0, 1, 2, 3}, new double[] {patience(0, 3), patience(1, 3), patience(2, 3), patience(3, 3)})

// %% [markdown]
// ## 4 · Read the source
//
// [memberlist’s source](https://github.com/hashicorp/memberlist) is small and tidy, with one concern per file. Don’t read it from top to
// bottom: pick a question, find the relevant code, and answer in one sentence. Each question takes about ten minutes, so do the first two
// now and save the others for when you do the readings.
//
// | file | question |
// |---|---|
// | `config.go`, then `util.go` | The comment on `SuspicionMult` gives a formula with log(N+1). What is the base of the logarithm, and is it really N+1? |
// | `suspicion.go` | `newSuspicion` puts the first accuser among the confirmations from the start, but does not count it. What would go wrong otherwise? |
// | `state.go`, `mergeState` | Two servers exchange everything they know, and one says that X is dead. What does the other believe afterwards, and why doesn’t it simply agree? |
// | `awareness.go` | A server has a health score of 7 (0 is best). How long does it now wait for an ack before it accuses another server? |
// | `queue.go` | Two messages are waiting to be passed on. Which goes first: the one that has been sent more often, or the other? If both have been sent equally often, does the longer or the shorter one go first? |
// | `config.go`, `DeadNodeReclaimTime` | A server dies, and a new one with a different address takes its name. What happens by default? |
//
// <details><summary>Our answers. Find yours first.</summary>
//
// 1. The code takes the base-10 logarithm of N, not of N+1, and never uses a value below 1. The next cell compares the two formulas.
// 2. The first accuser’s own accusation would come back by gossip and be counted as if it came from a second accuser.
// 3. It only suspects X, so that X has a chance to refute the claim.
// 4. It waits 8 s instead of 1 s: `ScaleTimeout` multiplies the timeout by the score plus one.
// 5. The one sent less often goes first, so new messages overtake old ones. If both have been sent equally often, the longer one goes
//    first, because short ones can fill the remaining space in the packet.
// 6. The others reject the newcomer for as long as the dead server remains in their lists, which is at least 30 s (`resetNodes` in
//    `state.go`). If `DeadNodeReclaimTime` is set, the name is free once that time has passed.
// </details>

// %%
record Wait(int servers, double comment, double code) {}
var waits = IntStream.of(3, 10, 100, 1_000).mapToObj(n -> new Wait(n, 4 * Math.log(n + 1), Formulas.suspicionTimeout(4, n, seconds(1)).toMillis() / 1e3)).toList();

assert waits.getFirst().code() == 4 && waits.get(2).code() == 8 && waits.get(2).comment() > 18;
waits.stream().map(w -> "%,5d servers: comment %4.1f s, code %4.1f s".formatted(w.servers(), w.comment(), w.code())).collect(Collectors.joining("\n"))

// %% [markdown]
// The first number is what you would compute from the comment, with the natural logarithm; the second is what memberlist actually uses. For
// 100 servers, that is 8 s rather than 18 s. A comment records what its author once intended, but unlike code and tests, it is never run,
// so nothing checks it.
//
// ## 5 · Building an application on memberlist
//
// Membership is rarely an end in itself; you want to build something on it. memberlist carries an application’s messages along with its
// own, and calls the application when one arrives or when two servers exchange everything they know. The application supplies these
// callbacks in an object called the **delegate**. The Pilosa database uses a delegate to share its schema among its servers. Here is a
// small version that shares only the names of tables:

// %%
class Schema extends Memberlist<String, List<String>> {
    final SortedSet<String> tables = new TreeSet<>();

    Schema(Options options) { super(options); }

    @Override protected void hear(NodeId from, String table) { if (tables.add(table)) spread(table); }     // NotifyMsg: a client, or gossip

    @Override protected List<String> localState(boolean join) { return List.copyOf(tables); }              // LocalState: for push-pull

    @Override protected void merge(List<String> remote, boolean join) { tables.addAll(remote); }           // MergeRemoteState
}
var one = cluster(5, () -> new Schema(Options.MEMBERLIST)).seed(1).client("ann", c -> { c.pause(seconds(1)); c.tell(c.node(1), "orders"); }).run(seconds(3));

assert one.nodes().stream().filter(node -> node instanceof Schema server && server.tables.contains("orders")).count() == 5;
one.story().colour("tables").naming("{}", "knows of no table").naming("{orders}", "knows of orders").fields()
        .between(ms(950), ms(1450)).title("Ann tells n1 about a table, and gossip tells the others")

// %% [markdown]
// `spread` uses gossip, which is fast but stops after a few messages. `localState` and `merge` implement **push-pull**: when a server
// starts, and every 30 s after that, it picks another server, and the two exchange everything they know. To see why both are needed, watch
// a server that joins late.

// %%
double[] known(Duration exchange) {
    return cluster(20, () -> new Schema(Options.MEMBERLIST.withExchange(exchange))).seed(1).fault(new Fault.Join(seconds(20), 7))
            .client("ann", c -> { for (int i = 1; i <= 30; i++) { c.pause(seconds(1)); c.tell(c.node(0), "table" + i); } })
            .probe("known", seconds(1), servers -> servers.get(7) instanceof Schema n7 ? n7.tables.size() : 0).until(seconds(40)).run().series("known").values();
}
double[] gossip = known(seconds(0)), both = known(seconds(30)), time = IntStream.range(0, both.length).asDoubleStream().toArray();

assert gossip[gossip.length - 1] < 12 && both[both.length - 1] == 30;
chart("A newcomer learns of new tables by gossip, and of old ones by push-pull").subtitle("20 servers, a new table each second up to 30 s; n7 starts at 20 s; seed 1")
        .x("time (s)").y("tables that n7 knows").steps("gossip and push-pull", time, both).steps("gossip alone", time, gossip)

// %% [markdown]
// ### “Node left” is an opinion
//
// By default, Pilosa kept only one copy of its data. So when memberlist reported that a server had left, the whole cluster stopped
// answering queries. Some queries, however, kept a server so busy that it
// [did not answer pings in time](https://github.com/FeatureBaseDB/featurebase/issues/1969), and a cluster of healthy servers
// [refused to work](https://github.com/FeatureBaseDB/featurebase/pull/1993).
//
// In the next run, n2 is busy from 20 s to 50 s: it ignores the messages of the membership protocol, but answers all other messages.

// %%
class Index extends Memberlist<String, Void> {
    final SortedSet<NodeId> gone = new TreeSet<>();
    boolean isBusy;

    Index() { super(Options.MEMBERLIST.withReconnect(seconds(30))); }

    @Override protected void begin() { if (id().index() == 2) { after(seconds(20), "long query"); after(seconds(50), "query done"); } }

    @Override protected void hear(NodeId from, String message) { isBusy = message.equals("long query"); }

    @Override protected void receive(NodeId from, Object message) {
        if (!isBusy || from.equals(id()) || !(message instanceof Msg)) super.receive(from, message);
    }

    @Override protected void left(NodeId who) { gone.add(who); }

    @Override protected void joined(NodeId who) { gone.remove(who); }
}

double idle(Supplier<Index> server) {
    return Arrays.stream(cluster(3, server).seed(1).probe("serving", ms(100), all -> all.stream().filter(s -> s.gone.isEmpty()).count()).until(seconds(120)).run()
            .series("serving").values()).filter(serving -> serving < 3).count() / 10.0;
}
double refused = idle(Index::new);

assert refused > 30;
"No server has failed, yet queries are refused for %.0f s".formatted(refused)

// %% [markdown]
// Pilosa’s remedy takes only a few lines of code: before you believe that a server has left, **ask the server itself**, over the connection
// you will actually use.

// %%
class Careful extends Index {
    @Override protected void left(NodeId who) { send(who, "are you there?"); after(seconds(2), "no answer from " + who); }

    @Override protected void hear(NodeId from, String message) {
        if (message.equals("are you there?")) send(from, "yes");
        else if (message.equals("yes")) cancel("no answer from " + from);
        else if (message.startsWith("no answer from ")) gone.addAll(members().stream().filter(m -> message.endsWith(" " + m)).toList());
        else super.hear(from, message);
    }
}
assert idle(Careful::new) == 0;
"If the server is asked first, queries are refused for %.0f s".formatted(idle(Careful::new))

// %% [markdown]
// ### Gossip is not consensus
//
// Here are two rules that people have built on a membership list: *to be safe, stop if a server is missing*, and *the first server on the
// list is the leader*. What happens if one of three servers crashes, and what if it is only cut off?

// %%
class Trio extends Swim {
    Trio() { super(Options.MEMBERLIST); }

    boolean works() { return alive().size() == 3; }

    boolean leads() { return alive().getFirst().equals(id()); }
}
var crash = cluster(3, Trio::new).seed(1).crash(0, seconds(5)).run(seconds(30));
var apart = cluster(3, Trio::new).seed(1).partition(seconds(5), seconds(60), 0).run(seconds(30));
List<Trio> left = crash.nodes().subList(1, 3), all = apart.nodes();

assert left.stream().noneMatch(Trio::works) && all.stream().noneMatch(Trio::works);
assert left.stream().filter(Trio::leads).count() == 1 && all.stream().filter(Trio::leads).count() == 2;
Matrix.of("A membership list is no substitute for a vote", "rule").subtitle("3 servers; n0 crashes, or is cut off, at 5 s; the state at 30 s")
        .cell("stop if a server is missing", "one crashes", false, "all three are down").cell("stop if a server is missing", "one is cut off", false, "all three are down")
        .cell("the first on the list leads", "one crashes", true, "n1 leads").cell("the first on the list leads", "one is cut off", false, "both n0 and n1 lead")

// %% [markdown]
// Each server has its own list, and the lists differ just when it matters. To have *one* leader, or to carry on with a majority, the
// servers need consensus, the subject of part 4 of this course. A membership list is good for smaller decisions: which server to ask next,
// where to send copies, or which servers to show on a dashboard.
//
// ## Your turn: the shared schema (25 min)
//
// Now tables can change. A client sends `Define(table, columns)` to any server; an example is `Define("orders", "id, price")`. Within a few
// seconds, gossip should bring that definition to nearly every server, and push-pull to the rest. Write the three methods of the delegate.
// You already have `tables`, a map from a table’s name to its `Definition(table, columns,
// version, by)`. Eventually this map must be the same on all servers.
//
// - `hear(from, word)`: `word` is either a client’s `Define` or a `Definition` that another server has spread. Every `Define` makes a new
//   definition. Its version is one higher than that of the definition it replaces, or 1 if there is none. Its `by` field is the server that
//   received the `Define`, that is, `id()`.
// - `localState(join)` and `merge(remote, join)`: the first supplies this server’s state for push-pull, and the second merges in another
//   server’s state. In this exercise, push-pull runs every 5 s.
// - An older definition may arrive after a newer one, and must not replace it.
// - Two servers may define the same table at the same moment. Then all servers must end up with the same definition, one of those two.
// - A server may be cut off or down for some seconds while tables change. Afterwards it must learn what it has missed, and the other
//   servers must learn anything that only it knows. You may assume that no client asks a restarted server for a table before it has caught
//   up.
// - News that every server knows should not be passed on.
//
// Late updates have caused trouble in practice: servers came back with new metadata, which was then overwritten by old metadata that was
// still in flight.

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
// To watch your solution at work, run
// `cluster(5, MySchema::new).client("ann", c -> c.tell(c.node(0), new SharedSchema.Define("orders", "id"))).run(seconds(3)).story()`.
//
// ## 6 · Serf’s user events (further)
//
// Serf adds **user events**, which are broadcast to all servers. An event has a name, such as *deploy*, and optionally some content. Gossip
// delivers the same event many times, so each event carries a Lamport time. A server drops an event if it has already received one with the
// same time, name and content.
//
// Ann and Bob press *deploy* at the same moment, on different servers. Five seconds later Bob presses it again. How many times does each
// server deploy?

// %%
class Events extends Memberlist<Events.Event, Void> {
    record Event(int time, String name) {}

    int clock = 1, copies;
    final List<Event> heard = new ArrayList<>();

    @Override protected void hear(NodeId from, Event said) {
        Event event = said.time() > 0 ? said : new Event(clock, said.name());              // a client’s event has no time yet
        copies++;
        if (heard.contains(event)) return;
        clock = Math.max(clock, event.time() + 1);
        heard.add(event);
        spread(event);
    }
}
var press = new Events.Event(0, "deploy");
var pressed = cluster(5, Events::new).seed(1).client("ann", c -> { c.pause(seconds(1)); c.tell(c.node(0), press); })
        .client("bob", c -> { c.pause(seconds(1)); c.tell(c.node(3), press); c.pause(seconds(5)); c.tell(c.node(3), press); }).run(seconds(10));
var heard = pressed.nodes().stream().filter(node -> node instanceof Events).map(node -> (Events) node).toList();

assert heard.size() == 5 && heard.stream().allMatch(server -> server.heard.size() == 2);
"Pressed 3 times, heard %d times by each server; %d copies arrived in all".formatted(heard.getFirst().heard.size(), heard.stream().mapToInt(server -> server.copies).sum())

// %% [markdown]
// Twice. Ann’s event and Bob’s first event have the same Lamport time and the same name, and neither has any content or identifies its
// sender. To Serf they are therefore one event ([serf.go](https://github.com/hashicorp/serf/blob/master/serf/serf.go), `UserEvent` and
// `handleUserEvent`). That is what you want for *deploy*, but not for *add one to the counter*, as lesson 33 shows.

// %%
var twoPresses = cluster(3, Events::new).client("ann", c -> c.tell(c.node(0), press)).client("bob", c -> c.tell(c.node(2), press))
        .run(seconds(2));
List<Integer> deploys(Run<?> r) { return IntStream.range(0, 3).mapToObj(i -> ((Events) r.node(i)).heard.size()).toList(); }

twoPresses.touch().title("Which one change makes Ann’s and Bob’s events count as two?").between(ms(0), ms(700)).hide("Exchange")
        .measure("deploys per server", r -> deploys(r))

// %% jupyter={"source_hidden": true}
// Spoiler: this cell checks the answer.
assert deploys(twoPresses).equals(List.of(1, 1, 1)) && deploys(twoPresses.delaying(15, ms(300))).equals(List.of(2, 2, 2));

// %% [markdown]
// <details><summary>Answer</summary>
//
// Delay Bob’s message by 300 ms. By then gossip has brought Ann’s event to his server, so his event gets a later Lamport time.
//
// </details>
//
// ## 7 · Serf or Consul? (further)
//
// Suppose that a client wants to know where the service *web* is running. With Serf, the client’s local server answers from what it has
// heard by gossip. Consul, which uses Serf inside, has a central catalogue that its servers keep consistent using Raft. In the experiment
// below, we use Consul’s *consistent* reads, which go through the leader. (Its DNS interface is different: by default any server answers,
// even with stale data, much as in Serf.)
//
// The network is partitioned from 10 s to 40 s: Ann is on the side of n0 and n1, and Bob is on the side of the other three servers. At
// first *web* runs on n0; at 15 s it is also started on n3, because no server on Bob’s side can reach n0. From 20 s on, Ann and Bob each
// ask ten times.

// %%
class Agent extends Memberlist<Agent.Word, Void> {
    sealed interface Word {}
    record Where(String service) implements Word {}
    record Here(NodeId server) implements Word {}
    record Run(String service) implements Word {}

    String service;

    @Override protected void begin() { if (id().index() == 0) service = "web"; }

    @Override protected Object meta() { return service; }                                       // metadata, gossiped to all other servers

    @Override protected void hear(NodeId from, Word word) {
        if (word instanceof Run(String name)) { service = name; update(); }
        if (word instanceof Where(String name)) send(from, new Here(alive().reversed().stream().filter(s -> name.equals(meta(s))).findFirst().orElse(null)));
    }
}
void ask(Client c, int server) {
    c.pause(seconds(20));
    for (int i = 0; i < 10; i++) { c.call(c.node(server), new Agent.Where("web"), ms(500)); c.pause(seconds(1)); }
}
var gossiped = cluster(5, Agent::new).seed(1).partition(seconds(10), seconds(40), 0, 1, 5).client("ann", c -> ask(c, 1)).client("bob", c -> ask(c, 2))
        .client("ops", c -> { c.pause(seconds(15)); c.tell(c.node(3), new Agent.Run("web")); }).run(seconds(60));
gossiped.history()

// %%
void look(Client c) {
    c.pause(seconds(20));
    var catalogue = new RaftClient(c, 5);
    for (int i = 0; i < 10; i++) { catalogue.get("web"); c.pause(seconds(1)); }
}
var central = cluster(5, Raft::new).seed(1).partition(seconds(10), seconds(40), 0, 1, 5).client("ann", c -> look(c)).client("bob", c -> look(c))
        .client("ops", c -> { var catalogue = new RaftClient(c, 5); catalogue.put("web", "n0"); c.pause(seconds(15)); catalogue.put("web", "n3"); }).run(seconds(60));
central.history(Raft.NotLeader.class)

// %%
/** The answers that a client received before the partition healed. */
List<Operation> during(History history, String who) {
    return history.only(o -> o.process().equals(who) && o.returnedAt() < seconds(40).toNanos()).operations();
}
String told(History history, String who) {
    List<Operation> answers = during(history, who);
    return answers.isEmpty() ? "no answer in 20 s" : "%d answers, %s".formatted(answers.size(), answers.stream().map(o -> "" + o.output()).distinct().collect(Collectors.joining(", ")));
}
History near = gossiped.history(), raft = central.history(Raft.NotLeader.class);

assert during(near, "ann").stream().allMatch(o -> o.output().equals("n0")) && during(near, "ann").size() == 10 && during(raft, "ann").isEmpty() && during(raft, "bob").size() == 10;
Matrix.of("On the minority side of a partition: a stale answer, or none", "client").subtitle("web runs on n0, and since 15 s on n3 as well; Ann is with n0 and n1, Bob with the other three; seed 1")
        .cell("Ann", "Serf: gossip", false, told(near, "ann")).cell("Ann", "Consul: consistent read", false, told(raft, "ann"))
        .cell("Bob", "Serf: gossip", true, told(near, "bob")).cell("Bob", "Consul: consistent read", true, told(raft, "bob"))

// %% [markdown]
// Neither design is wrong. If *web* is a web server, the stale address that Ann received may still work, and if not, she tries another
// server. But if *web* is the only database that may accept writes, a stale answer can lose data, and it is better to give no answer at
// all.
//
// ### Running the real Serf
//
// So far, everything has run in virtual time, on the course’s own version of the protocol. Now we run four real Serf agents, each in its
// own process, and kill one of them. The right-hand column shows the agents’ own log; the middle columns say the same in this lesson’s
// terms. If Serf is neither installed nor available for download, the cell runs ScaleCube instead, another SWIM-based cluster library,
// which takes longer to declare a node dead.

// %% tags=["live"]
var real = distsys.wild.Wild.start(distsys.wild.Serf.of(4), distsys.wild.ScaleCube.of(4));
real.kill("n4").run(seconds(6))

// %% [markdown]
// You can also try `real.pause("n3", seconds(6)).run(seconds(8))`, `real.cut("n2").run(seconds(7))`, `real.heal()`, and `real.members()`.

// %% [markdown]
// ## The readings
//
// - [hashicorp/memberlist](https://github.com/hashicorp/memberlist): section 4 guides you through it.
// - [Pilosa’s use of memberlist](https://github.com/pilosa/pilosa/blob/10eea2db4cca35dd6b173377edf36790a5f164e6/gossip/gossip.go): find `NotifyMsg`, `LocalState` and `MergeRemoteState`. What do their counterparts in section 5’s `Schema` do?
// - [Serf vs. Consul](https://www.serf.io/intro/vs-consul.html): section 7 of this lesson turns the last paragraph of that page into an
//   experiment.
// - [Serf: gossip protocol](https://www.serf.io/docs/internals/gossip.html): what Serf adds to SWIM, on one page.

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
// moves data or refuses to work, it should ask the server itself. Where all servers must agree, for example on which one may write, gossip is not enough: Consul keeps its catalogue with Raft.
//
// **Score yourself**, one point for each of these:
//
// 1. Membership and failure detection need no central server.
// 2. News travels by gossip, and servers that missed it catch up by exchanging whole states.
// 3. The application does the merging, and the order in which updates arrive must not matter.
// 4. “Dead” and “left” may be wrong: check before you act, and use consensus where all servers must agree.
// </details>

// %% [markdown]
// ## Seven questions
//
// 1. Suppose the cable in section 1 is out for only 10 s. Why does the cluster recover without Serf’s reconnection attempts?
// 2. A partition separates one of ten servers from the other nine. What does each side eventually believe, and which side reaches its
//    verdict first?
// 3. Why does n0 in section 3 accuse healthy servers, though no message is lost?
// 4. Why is it good that a suspect gets *more* time when only one server accuses it?
// 5. Every server that hears about a table for the first time calls `spread`. What if only the first server did?
// 6. After a restart a server asks another for everything it knows. What would it miss with gossip alone?
// 7. Would you use the rule “the first server on the membership list” to choose the one server that may write?
//
// <details><summary>Short answers</summary>
//
// 1. Most servers are still only suspects, and suspects are still pinged. So the halves talk again, and a server that is considered dead
// finds out and refutes the claim. · 2. Each side considers the other dead. The nine reach their verdict after about 7 s. The isolated
// server takes about a minute and a half, because it doubts itself and no other server confirms its suspicions (seeds 1 to 5). · 3. Their
// acks arrive after its timeout, and it cannot tell a late ack from one that will never come. · 4. A single accuser may itself be
// the faulty server, but it is unlikely that three accusers are all faulty. · 5. A server sends news only a few times, so in a large cluster
// most servers would have to wait for push-pull. · 6. All the news that was spread before it came back. · 7. No: in a partition there are
// two lists, and two servers that write.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | memberlist | HashiCorp’s library for membership: SWIM with Lifeguard, push-pull, and a way to put an application on top |
// | push-pull | two members tell each other everything they know |
// | Lifeguard | additions to SWIM for slow members: they doubt themselves first, and a suspect’s time shrinks with each accuser |
// | delegate | the methods that an application gives to a library, which calls them: here what to do with news, what to tell, how to merge |
// | user event | Serf’s message to all members: a name, and optionally some content |
//
// ## Further
//
// - A. Dadgar, J. Phillips, J. Currey,
//   [*Lifeguard: Local Health Awareness for More Accurate Failure Detection*](https://arxiv.org/abs/1707.00788), 2018. Its experiments
//   measure each addition separately. Do the same with `withHealth`, `withConfirmations` and `withBuddy`.
// - In `MySchema`, delete a table from one server’s map. Which server brings it back?
// - Make Ann’s and Bob’s events in section 6 count as two. What must an event carry?
