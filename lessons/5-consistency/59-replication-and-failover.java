// %% [markdown]
// # 59 · Replication and failover
//
// | | |
// |---|---|
// | **Time** | core 70 min: sections 1 to 6 with the exercise · the reading 10 min |
// | **Needs** | lesson 00: how a cell runs, what a node and a seed are |
// | **You can then** | estimate what automatic failover saves in a year, and explain how it loses data; choose its timeout; make an old primary harmless before you promote a new one |
// | **Its model** | *network:* delays messages, and is partitioned where a section says so · *processes:* one server at a time fails; the controller does not · *timing:* timeouts, which may be wrong |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.failover.*;
import distsys.run.Fault;

lesson("59-replication-and-failover", "0.1")

// %% [markdown]
// ## 1 · Acknowledged, and gone
//
// Three servers store the same data. One is the *primary*: it accepts the writes, and *acknowledges* each one to the client as soon as one
// of the other two servers has stored it (*semi-synchronous replication*). A separate node, the *controller*, receives heartbeats from all
// three servers. If it has not heard from the primary for 300 ms, it promotes the next server to primary. This is called **failover**.

// %%
class Hasty extends Controller {
    NodeId primary = servers().getFirst();
    java.time.Duration heard = ms(0);
    int epoch = 1;                                                          // each primary has a number: its epoch

    @Override protected void alive(NodeId server) { if (server.equals(primary)) heard = now(); }

    @Override protected void look() {
        if (now().minus(heard).compareTo(PATIENCE) <= 0) return;
        primary = servers().get((servers().indexOf(primary) + 1) % 3);
        heard = now();
        promote(primary, ++epoch);
    }

    @Override protected void fenced(NodeId server, int epoch, int end) {}
}

// %%
Cluster<Node<?>> shop(Supplier<Controller> controller) {
    return cluster(1, controller).with(3, Server::new).with(1, () -> new Customer(ms(10))).names("controller", "n1", "n2", "n3", "Ann");
}

/** The writes that were acknowledged to Ann, but are missing from the latest primary's log. */
List<String> lost(Run<Node<?>> run) {
    var latest = run.nodes().stream().filter(node -> node instanceof Server s && s.isPrimary()).map(node -> (Server) node).max(Comparator.comparing(Server::epoch)).orElseThrow();
    return ((Customer) run.nodes().getLast()).confirmed().stream().filter(what -> !latest.log().contains(what)).toList();
}

/** From 0.5 s to 1.5 s the controller is cut off from n1. All other links work. */
Cluster<Node<?>> deaf(Supplier<Controller> controller) { return shop(controller).fault(new Fault.Cut(ms(500), ms(1_500), List.of(0), List.of(1), false)).until(seconds(2)); }

var hasty = deaf(Hasty::new).seeds(1, 100).count("acknowledged writes are lost", run -> !lost(run).isEmpty());

assert hasty.hits() > 5;
hasty

// %% [markdown]
// In these runs no server failed; only the link between the controller and the primary, n1, was down for a second. Yet in about one run in
// ten, a write that had been acknowledged to the client, Ann, was lost. Here is the first such run, at the moment of the failover:

// %%
var bad = deaf(Hasty::new).seeds(1, 100).first(run -> !lost(run).isEmpty());

System.out.println("lost: " + lost(bad));
bad.spaceTime().between(micros(801_800), micros(809_200)).title("n1 acknowledges a write that the new primary, n2, never stored").fields("epoch", "primary")
        .mark(e -> e.kind() == Kind.DELIVER && e.type().equals("Ship") && e.payload().contains("Ann-80"), "stores Ann-80")
        .mark(e -> e.kind() == Kind.DELIVER && e.type().equals("Done") && e.payload().contains("Ann-80"), "Ann-80 is acknowledged")
        .violation(e -> e.kind() == Kind.DELIVER && e.payload().startsWith("Ship(epoch=2") && e.node().name().equals("n3"), "discards Ann-80")
        .saying(message -> message.replaceAll("\\(.*", "")).arriving()

// %% [markdown]
// n1 was alive, so for a moment there were two primaries, n1 and n2. This is called *split brain*. Ann sends each write to all three
// servers, but only a primary accepts it. The primary sends its log to the others with `Ship`, and they reply with `Have`. Because n3 had
// stored Ann's write number 80, n1 acknowledged it. But n2 was promoted before it had received that write. Both n1 and n3 then adopted n2's
// log, and the write was gone.
//
// In the next run there is no split brain: n1 really crashes, just after acknowledging a write.

// %%
var crashed = cluster(1, Hasty::new).with(3, Server::new).with(1, () -> new Customer(ms(250))).names("controller", "n1", "n2", "n3", "Ann")
        .latency(constant(ms(20))).crash(1, ms(340)).run(ms(740));

crashed.touch().title("Which one lost message makes the acknowledged write disappear?").hide("Beat", "Tick", "Next")
        .between(ms(240), ms(740)).check("no acknowledged write is lost", run -> lost(run).isEmpty())

// %% jupyter={"source_hidden": true}
// Spoiler: this cell checks the answer.
assert lost(crashed).isEmpty() && lost(crashed.losing(83)).equals(List.of("Ann-1"));

// %% [markdown]
// <details><summary>Answer</summary>
//
// The `Ship` from n1 to n2. Only n3 then has the write, but the controller promotes n2 without comparing the logs.
//
// </details>
//
// ## 2 · Is automatic failover worth it?
//
// We could leave failover to an engineer on call. Suppose the primary fails once a month. A person needs half an hour to replace it,
// whereas a program needs ten seconds.

// %%
double month = 30 * 24 * 60;                                                // minutes
double person = 100 * (1 - 30 / month), program = 100 * (1 - 10 / 60.0 / month);

System.out.printf("person:  available %.2f%% of the time, down for %.0f minutes a year%n", person, 12 * 30.0);
System.out.println("program: available %.4f%% of the time, down for %.0f minutes a year".formatted(program, 12 * 10 / 60.0))

// %% [markdown]
// So we do want automatic failover, but with a controller that does not lose writes.
//
// ## 3 · Predict
//
// The shorter the controller's timeout, the less time clients spend waiting after a crash. So why not use 100 ms instead of 300 ms?
// Heartbeats are sent every 50 ms, and a message takes 31 ms on average, but occasionally much longer.

// %%
var question = "No server ever fails. With a timeout of 100 ms, how often does the controller appoint a new primary within an hour?";
predict(question, "", "never", "about 10 times", "a few hundred times")

// %%
/** Failovers per hour with this timeout, when no server fails. */
double needless(int patience) {
    return 60 * Arrays.stream(cluster(1, () -> new Watchman(ms(patience))).with(3, Server::new).latency(exponential(ms(1), ms(30))).until(seconds(60)).seeds(1, 20)
            .measure("changes", run -> ((Watchman) run.nodes().getFirst()).changes()).values("changes")).average().getAsDouble();
}

double[] patience = {100, 125, 150, 200, 250, 300};
double[] needless = Arrays.stream(patience).map(p -> needless((int) p)).toArray();

assert needless[0] > 150 && needless[0] < 900 && needless[5] < 10;
chart("The shorter the timeout, the more often a healthy primary is replaced").subtitle("no server fails; 20 runs of a minute each").x("timeout (ms)").y("needless failovers per hour").yFrom(0).line("failovers", patience, needless)

// %%
reveal(question, "a few hundred times")

// %% [markdown]
// Each needless failover stops the service for a moment. If the servers are slow because they are overloaded, a failover gives them even
// more to do, which triggers the next failover. This is called **flapping**. So a controller has to be patient, and it must restart its
// timeout after each failover.
//
// However patient the controller is, it will sometimes be wrong: a primary that it considers dead may be alive. We need a way to make such
// a mistake harmless.
//
// ## 4 · Fencing off the old primary
//
// Each primary has a number, its *epoch*: n1 is the primary of epoch 1, and its successor will be the primary of epoch 2. Recall that n1
// acknowledges a write only if n2 or n3 has stored it. So before promoting the successor, the controller tells both n2 and n3:
// *ignore the primary of any epoch before 2*. This is called **fencing**. From then on n1 can add whatever it likes to its own log, but no
// other server will store its writes, so it cannot acknowledge them. And every write that it acknowledged earlier is in the log of n2 or
// n3, so the more up-to-date of these two logs has them all. The controller promotes the server with that log.
//
// *More up to date* does not mean longer. An old primary that comes back may bring a long log of writes that were never acknowledged. So
// the controller first checks which primary last updated each log, and prefers the log with the more recent one. Length matters only if the
// same primary last updated both logs. Our controller `Watchman` follows these rules, and we now test it on the same broken link as in
// section 1:

// %%
var careful = deaf(() -> new Watchman(ms(300))).seeds(1, 100).count("acknowledged writes are lost", run -> !lost(run).isEmpty());

assert careful.hits() == 0;
careful

// %% [markdown]
// How long does Ann have to wait when n1 really crashes? She writes 100 times a second.

// %%
double[] gaps = Arrays.stream(patience).map(p -> Arrays.stream(shop(() -> new Watchman(ms((long) p))).latency(exponential(ms(1), ms(3))).crash(1, ms(500)).until(seconds(2)).seeds(1, 20)
        .measure("open", run -> 10 * (((Customer) run.nodes().getLast()).written() - ((Customer) run.nodes().getLast()).confirmed().size())).values("open")).average().getAsDouble()).toArray();

chart("The longer the timeout, the longer the outage after a real crash").subtitle("n1 crashes; mean of 20 runs").x("timeout (ms)").y("time without writes (ms)").xFrom(0).yFrom(0).line("outage", patience, gaps)

// %% [markdown]
// The controller checks for silence only every 50 ms, which is why timeouts of 100 ms and 125 ms give the same outage.
//
// With its default settings, Redis promises less than the store in section 1: the primary acknowledges a write before any replica has it
// (*asynchronous replication*). Redis does not use fencing, either. If Redis is installed on your machine, the next cell shows it losing an
// acknowledged write.

// %% tags=["live"]
import distsys.wild.*;

var redis = Redis.of(2);
var real = Wild.start(redis);
System.out.println("add a book:            " + redis.set("n1", "cart", "book"));
real.run(ms(300)).cut("n2");
System.out.println("add a lamp:            " + redis.set("n1", "cart", "book, lamp"));
System.out.println("n2 becomes primary:    " + redis.promote("n2"));
real.heal();
System.out.println("n1 follows n2:         " + redis.follow("n1", "n2"));
real.run(seconds(3));
System.out.println("the cart on n1:        " + redis.get("n1", "cart"));
real.stop();

// %% [markdown]
// Redis's own failover tools, Sentinel and Cluster, behave the same way in this case, and their manuals say that acknowledged writes can be
// lost. A client can reduce the risk: after a write, `WAIT 1 100` blocks until one replica has the write, but for at most 100 ms.
//
// ## 5 · Your turn: the controller (35 min)
//
// `MyController` watches three servers. `servers()` lists them; the first one is the primary of epoch 1.
//
// | method | is called |
// |---|---|
// | `alive(server)` | for each heartbeat, 20 times a second from each server |
// | `look()` | 20 times a second |
// | `fenced(server, epoch, end)` | when a server has answered `fence`: it no longer obeys any epoch before this one. `end` says how up to date its log is: a larger value means more up to date |
//
// | you can call | effect |
// |---|---|
// | `fence(server, epoch)` | tells the server to obey no epoch before this one. The message or its answer may be lost, or arrive late |
// | `promote(server, epoch)` | the server becomes the primary of this epoch, unless it has heard of a later one |
// | `now()`, `PATIENCE` | the time, and how long a primary may be silent |
//
// Whenever `look()` finds that the primary has been silent for longer than `PATIENCE`, your controller must replace it, and must do so
// within a second if the other two servers can be reached. It must not lose an acknowledged write, give an epoch two primaries, or replace
// a primary that was never silent for too long.
//
// **Before you write any code**, try to answer these questions:
//
// - Both of the other servers must be fenced. What if one of them does not answer?
// - You have started fencing, and then you hear from the old primary again. Can you stop?
// - An answer for epoch 2 arrives while you are fencing for epoch 3. Can you count it?

// %%
class MyController extends Controller {
    NodeId primary = servers().getFirst();
    java.time.Duration heard = ms(0);                                       // when the primary's last heartbeat arrived
    int epoch = 1;
    boolean fencing;                                                        // has begun, and the new epoch has no primary yet
    final Map<NodeId, Integer> ends = new TreeMap<>();                      // of the servers that are fenced for this epoch

    @Override protected void alive(NodeId server) {
        // BEGIN SOLUTION
        if (server.equals(primary)) heard = now();
        // END SOLUTION
    }

    @Override protected void look() {
        // BEGIN SOLUTION
        if (!fencing) {
            if (now().minus(heard).compareTo(PATIENCE) <= 0) return;
            fencing = true;
            epoch++;
        }
        for (NodeId server : servers()) if (!server.equals(primary)) fence(server, epoch);
        // END SOLUTION
    }

    @Override protected void fenced(NodeId server, int of, int end) {
        // BEGIN SOLUTION
        if (!fencing || of != epoch || server.equals(primary)) return;
        ends.put(server, end);
        if (ends.size() < 2) return;
        primary = Collections.max(ends.entrySet(), Map.Entry.comparingByValue()).getKey();
        ends.clear();
        fencing = false;
        heard = now();
        promote(primary, epoch);
        // END SOLUTION
    }
}

// %%
grade("59-failover", MyController.class)

// %% [markdown]
// <details><summary>Our answers</summary>
//
// Ask again, and wait: the old primary may be acknowledging writes with that server's help. Two of the three servers must obey the new epoch. If the old primary itself answers, it counts as one of them. · No: the fenced servers no longer obey it, so it cannot acknowledge any more writes. · No: the server may still obey the primary of epoch 2, and its log may have grown since.
// </details>
//
// The controller is still a single point of failure. If we run three controllers, they must agree on which of them leads. That is a
// consensus problem, which lesson 44 solves with Raft. There the servers act as their own controllers, an epoch is called a *term*, and a
// vote serves as the fence.
//
// ## 6 · Twelve stores in one table
//
// The table below compares twelve stores from this part of the course. Each store serves the same three clients, one per region, and is
// judged by the same checkers. For part of each run, one region is cut off. The whole table is computed when you run the cell. Click a ✗ to
// see the first run that violates that column's consistency model. A ✓ is not a proof: it says only that eight runs satisfied the model.
// Dynamo (3, 2, 2), for example, does not guarantee linearizability. Nor does the number beside a ✗ tell you how often violations occur: we
// chose three of the eight runs because something rare happens in them.

// %%
import distsys.stores.*;

StoreTable.of()

// %% [markdown]
// Compare three rows first: in the region that is cut off, *Raft* serves neither reads nor writes, *ordered writes* serves only reads, and
// *last writer wins* serves both. Each gain in availability costs a guarantee, and no store that answers all reads and writes during the
// partition is also linearizable. Even Dynamo with W = 2 accepts no writes in that region: *always writeable* means that a write succeeds
// if it reaches W servers, and here a write reaches only one.
//
// Then look at the latencies. A store that does not wait for distant servers takes 2 to 6 ms, however far away they are. Every other store
// pays for the distance even when nothing fails, in return for a guarantee that some programs need. Does your program need it?
//
// ## The reading
//
// Ilya Volodarsky,
// [*Distributed Systems: Take Responsibility for Failover*](http://ilyavolodarsky.com/distributed-systems-take-responsibility-for-failover/),
// 10 minutes. It argues that a data store which advertises high availability must handle failover itself, in its servers and in its client
// library, rather than leave the job to every application. It then ranks several stores by how well they do so. MongoDB, for example, puts
// a local process between the application and the servers, and that process finds the primary.

// %% [markdown] tags=["written:59-reading"]
// **Read the post and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and three points yours should cover. Fill in yours first.</summary>
//
// **Claim.** A system that advertises high availability is responsible for failover, up to and including its client library; its users
// should not have to write their own. **Assumption.** Failures are frequent and similar enough to be handled by rules, and a replica is
// available to take over. **Evidence.** The author's experience with several data stores in production, not measurements.
// **What would break it.** A primary that only appears to have failed: after the failover there are two primaries, unless the old one is
// fenced.
//
// **Score yourself**, one point for each of these:
//
// 1. Failover belongs in the data store and its client library, not in every application.
// 2. Built-in failover saves the store's users work and reduces their downtime.
// 3. If a live primary is declared dead, automatic failover can leave two primaries.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. Why can't a controller simply ask the old primary to stop?
// 2. Suppose the primary acknowledges a write only when *both* other servers have it. How many servers must be fenced before a failover, and what is the price?
// 3. A paused server wakes up after a minute and still acts as the primary. What happens to its next write?
// 4. Why does the epoch have to grow with each failover?
// 5. After a failover the old primary comes back. What happens to writes that it had accepted but not acknowledged?
// 6. How long should the controller's timeout be if servers pause for up to 400 ms for garbage collection?
// 7. A service is available 99.9% of the time. How many minutes a month is it down?
// 8. What is the difference between a fence and a lease?
//
// <details><summary>Short answers</summary>
//
// 1. The primary may not get the message, or may answer too late. · 2. Only one, but then no write is acknowledged while any server is down. · 3. The others refuse it, because they obey a later epoch, and so the server learns that it is no longer the primary. · 4. So that servers can tell the old primary's commands from the new primary's. · 5. They may survive if another server had stored them, or they may be discarded; the client cannot know which. · 6. More than 400 ms. · 7. About 43 minutes. · 8. A fence is enforced by the servers that receive the requests; a lease expires on its own, and needs clocks.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | failover | handing the work of a server that is considered dead to another server |
// | fencing | making a server harmless before another server takes over its work, whether it is dead or not |
// | flapping | replacing the leader again and again, because slow leaders are mistaken for dead ones |
//
// ## Further
//
// - In section 1, pause n1 instead of cutting its link: `new Fault.Pause(ms(500), ms(1_500), 1)`. Why is nothing lost?
// - Suppose there are five servers, and a write is acknowledged when two servers besides the primary have it. How many servers must be fenced?
// - `promote` is sent only once. What happens if that message is lost, and how would you fix it?
// - Use `MyController` instead of `Watchman` in section 4.
