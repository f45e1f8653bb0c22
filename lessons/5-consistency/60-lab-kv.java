// %% [markdown] tags=["edition:6"]
// # 60 · Lab: a key-value store on your own Raft
//
// **How does a replicated log become a store that clients can trust?**
//
// Stores such as etcd and Google's Spanner are built on replicated logs. Yet a perfectly correct Raft can still charge a customer twice, or
// show her a value that has already been overwritten. In this lab you write the layer that prevents both. At the end you can run it as
// three real processes, and kill them.
//
// This is the last lab of the main route, but you can take it at any time after lesson 50.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.KeyValueLabFigures.*;
import static distsys.figures.StoreLogs.*;
import static org.junit.jupiter.api.Assertions.*;
import distsys.algo.replica.*;
import distsys.algo.replica.Calls.*;
import distsys.algo.rigs.StoreRequest;
import distsys.algo.rigs.StoreRig;
import distsys.run.Fault;
import distsys.serve.*;
import distsys.testing.GradedTests;
import org.junit.jupiter.api.Test;

lesson("60-lab-kv")

// %% tags=["recorded"]
// Recorded: the logs of three servers after one order
class Listing extends Naive {
    record Line(String words) {}
    final List<Line> executed = new ArrayList<>();
    @Override ClientReply execute(Wanted command) {
        executed.add(new Line(command.what() instanceof Get ? "read the order" : "add a coffee"));
        return super.execute(command);
    }
}
loseFirstReply(cafe(Listing::new).latency(constant(ms(5))).seed(78).run()).logs("executed").asBlocks().at(seconds(1))
        .label("{words}").title("Ann ordered one coffee, and all three servers agree on two")

// %% [markdown]
// Each row is one server's log, recorded from the first store that we will try. (The picture's *offsets* count positions from 0.) The logs
// are identical, so Raft has done its job. But Ann ordered only once.
//
// | | |
// |---|---|
// | **Time** | @reading · exercises 65–110 min · the assigned reading 15 min · optional: running it for real, 15 min |
// | **Needs** | [46](../4-consensus/46-lab-raft.ipynb): a Raft, yours or ours · [50](50-consistency-models.ipynb): linearizability |
// | **Goals** | turn a replicated log into a service; explain why a request that is sent twice is executed once; tell a safe read from a stale one; test a store |
// | **Assumptions** | network: delays, loses, reorders and duplicates messages, and may be partitioned · processes: crash, and restart with their disk · timing: safety does not depend on it |

// %% [markdown]
// ## 1 · One coffee, two coffees
//
// Our café keeps its orders in a key-value store, a map that clients use over a network. `Put` replaces a key's value, `Get` reads it, and
// `Append` adds text to its end. So Ann orders by appending "coffee" to the key `order`.
//
// To survive a crash, we keep the map on three servers, as a replicated state machine
// ([lesson 26](../2-filesystems/26-replication-and-failover.ipynb)). Raft puts all commands into one log, and once a command is committed,
// every server *applies* it to its own map. The same commands in the same order give the same map.
//
// But it is not enough that the servers agree. Clients should be unable to tell them from a single map, on which each operation takes
// effect once, at some instant between its call and its return. That is the linearizability of [lesson 50](50-consistency-models.ipynb).

// %% jupyter={"source_hidden": true}
// Drawing: the architecture
storeOnRaft()

// %% [markdown]
// Your store will be a subclass of a Raft. We start with ours, `RaftReplica`, so that any bug you meet is in the store. Arrows 1, 2 and 5
// are the three methods that you need:
//
// | method | meaning |
// |---|---|
// | you override `request(client, request)` | a client's message has arrived at this server |
// | you call `propose(command)` | on the leader, appends the command to the log and returns its index, counted from 1; elsewhere does nothing and returns 0 |
// | you override `applied(index, command)` | the command is committed. Every server gets these calls in log order, and gets them again after a restart |
//
// Here is a first attempt. It proposes each request, and executes it when Raft hands it back.

// %%
class Naive extends RaftReplica {
    // A command for the log. Its Call is a Put, an Append or a Get.
    record Wanted(NodeId client, int number, Call what) {}

    final Map<String, String> data = new TreeMap<>();  // the same on every server
    final List<Wanted> pending = new ArrayList<>();    // what this server proposed

    @Override protected void request(NodeId client, Object msg) {
        if (!(msg instanceof ClientRequest(int number, Call what))) return;
        var command = new Wanted(client, number, what);
        boolean isLeader = propose(command) > 0;       // its index, or 0 if refused
        if (isLeader) pending.add(command);
        else send(client, new NotLeader(number));      // RULE 1: refuse promptly
    }
    @Override protected void applied(int index, Object entry) {
        if (!(entry instanceof Wanted command)) return;
        ClientReply reply = execute(command);
        if (!pending.remove(command)) return;          // optional: saves extra replies
        send(command.client(), reply);
    }
    ClientReply execute(Wanted command) {
        Answer answer = new Done();
        switch (command.what()) {
            case Get(String key) -> answer = new Value(data.getOrDefault(key, ""));
            case Put(String key, String value) -> data.put(key, value);
            case Append(String key, String end) -> data.merge(key, end, String::concat);
        }
        return new ClientReply(command.number(), answer);
    }
}

// %% [markdown]
// Why not reply as soon as `propose` returns? Suppose that Ann's order gets index 12, and the leader is replaced before it is committed.
// The new leader may put Bob's command there, and Ann's order is gone. So we must wait and see which command is applied at index 12. If it
// is Bob's, the "done" belongs to him, and not to Ann. **Reply only when a command is applied, and to the client that it names.**
//
// A client does not know which server leads, and any message may be lost. So it numbers each request, and sends it to one server after
// another until a reply with that number arrives.

// %%
Answer ask(Client client, int number, Call what) {
    var request = new ClientRequest(number, what);     // the same in every attempt
    int server = 0;                                    // client.node(0) is n0
    while (true) {
        try {
            Object heard = client.call(client.node(server), request, ms(100));
            if (heard instanceof ClientReply reply && reply.number() == number)
                return reply.answer();
            client.pause(ms(20));                      // refused, or an old reply
        } catch (Client.TimedOut silence) {}           // executed or not? Unknown
        server = (server + 1) % 3;                     // RULE 2: try the next server
    }
}

// %%
void ann(Client client) {
    client.pause(ms(400));                             // time to elect a leader
    ask(client, 1, new Append("order", "coffee "));
    ask(client, 2, new Get("order"));
}
Cluster<Node<?>> cafe(Supplier<? extends Node<?>> store) {
    return cluster(3, store).client("Ann", client -> ann(client)).until(seconds(2));
}

// %% [markdown]
// Ann orders one coffee, and then reads her order. No server crashes, but the network loses a single message.

// %%
var calm = cafe(Naive::new).latency(constant(ms(5))).seed(78).run();
var twice = loseFirstReply(calm);
checkedConversation(twice)
        .title("Ann orders one " + drink(twice) + ", and reads " + lastRead(twice))

// %% [markdown]
// Follow request 1. The leader, n0, commits and executes it, but the reply is lost. After 100 ms Ann tries n1 and n2, which refuse, and
// then n0 again. Raft does not look inside commands, so it commits her retry like any other. That is how the logs at the top of this page
// came to hold two coffees.

// %% [markdown]
// ### Your turn: part A, execute each request only once
//
// **Stage 1: serve requests.** Write a store that works when nothing fails: `request` proposes each request as a `Wanted`, and `applied`
// executes it and replies. Try it without looking back at `Naive`. Yours needs no `pending` list: every server may reply, because a client
// ignores extra replies.
//
// | a client sends | the server replies |
// |---|---|
// | `ClientRequest(number, call)`, where the call is `Put(key, value)`, `Append(key, text)` or `Get(key)` | `ClientReply(number, answer)`, where the answer is `Done()`, or `Value(value)` for a `Get`; the value is `""` if the key has none |
// | | or `NotLeader(number)`, and the client then tries another server. A server that is not the leader says so immediately |

// %%
class MyStore extends RaftReplica {
    record Wanted(NodeId client, int number, Call what) {}
    final Map<String, String> data = new TreeMap<>();

    @Override protected void request(NodeId client, Object request) {
        // BEGIN SOLUTION
        if (!(request instanceof ClientRequest(int number, Call what))) return;
        // Only propose: the entry may still be lost with its leader. Reads go through
        // the log too, because a leader may have been deposed without knowing it.
        if (propose(new Wanted(client, number, what)) == 0) send(client, new NotLeader(number));
        // END SOLUTION
    }

    @Override protected void applied(int index, Object command) {
        // BEGIN SOLUTION
        if (!(command instanceof Wanted(NodeId client, int number, Call what))) return;
        // A retry can put a request into the log twice. Filtering here gives every
        // server the same sessions. A lower number is a late copy.
        ClientReply before = last.get(client);
        if (before == null || before.number() < number) last.put(client, new ClientReply(number, carryOut(what)));
        // A duplicate needs a reply too, because the first one may have been lost.
        send(client, last.get(client));                                     // an old answer does no harm: its number says so
    }

    /** By client: the answer to the latest of its requests that was carried out. */
    final Map<NodeId, ClientReply> last = new TreeMap<>();

    Answer carryOut(Call what) {
        return switch (what) {
            case Put(String key, String value) -> { data.put(key, value); yield new Done(); }
            case Append(String key, String text) -> { data.merge(key, text, String::concat); yield new Done(); }
            case Get(String key) -> new Value(data.getOrDefault(key, ""));
        };
    }

    // ---------------------------------------------------------------- part C

    // Without the sessions, a restored server would execute a late copy again.
    record All(Map<String, String> data, Map<NodeId, ClientReply> last) {}

    @Override protected Object snapshot() { return new All(Map.copyOf(data), Map.copyOf(last)); }

    @Override protected void restore(Object snapshot) {
        var all = (All) snapshot;
        data.clear();
        data.putAll(all.data());
        last.clear();
        last.putAll(all.last());
        // END SOLUTION
    }
}

// %%
grade("60-kv-once", MyStore.class)

// %% [markdown]
// ## 2 · Recognizing a duplicate
//
// How do we prevent the second coffee? Ann cannot tell a lost request from a lost reply, so she has to retry, and the store needs a
// duplicate filter, as in [lesson 13](../1-the-problem/13-rpc-and-threads.ipynb). But this time her retry may reach a different server, so
// every server needs the filter.
//
// What must it remember? Not the contents of her requests, since she may really want a second coffee, but their numbers. And because Ann
// sends request 5 only after she has the reply to request 4, her latest number is enough. So for each client, the store keeps the number of
// the latest request that it has executed, and the reply, in case that gets lost. This record is called a **client session**. (In lesson
// 50, a session was a client's sequence of operations; this is what the server remembers about them.)
//
// When should the store consult it? The obvious moment is when a request arrives, so that duplicates stay out of the log:

// %%
class Remembers extends Naive {
    final Map<NodeId, ClientReply> sessions = new TreeMap<>();

    @Override protected void request(NodeId client, Object msg) {
        ClientReply latest = sessions.get(client);
        boolean isRepeated = latest != null && msg instanceof ClientRequest request
                && request.number() == latest.number();
        if (isRepeated) send(client, latest);
        else super.request(client, msg);
    }
    @Override ClientReply execute(Wanted command) {
        ClientReply reply = super.execute(command);
        sessions.put(command.client(), reply);
        return reply;
    }
}

// %% [markdown]
// This cures the lost reply. But what if the leader itself is lost? Let n0 crash 8 ms after Ann has ordered. We try 100 runs, and in some
// of them n0 leads at that moment.

// %%
var question = "Every server remembers requests and checks before it proposes. "
        + "How often does Ann get two coffees, compared with Naive?";
predict(question, "", "never", "less often", "just as often")

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from 100 runs of each store
reveal(question, compared(twoCoffees(cafe(Remembers::new)), twoCoffees(cafe(Naive::new))))

// %% [markdown]
// The sessions did not help at all.
//
// <!-- end of reveal -->
//
// To see why, watch n1 take over. The picture shows two stores in the same crash. It starts with one that works; switch to the second,
// which is `Remembers`, and step to the moment when Ann's retry reaches n1.

// %% tags=["recorded"]
// Recorded: our solution and Remembers, when the leader crashes before it can reply
var filtered = cafe(MyStore::new).latency(constant(ms(5))).seed(78).crash(0, ms(412)).run();
var retried = retriedOrder(filtered, cafe(Remembers::new).latency(constant(ms(5))).seed(78).crash(0, ms(412)).run());
{
    var states = retried.states();
    var ends = states.controls(states.start()).getFirst().targets();
    assert states.caption(ends.get(0)).verdict().equals("✓ Ann reads “coffee”.");
    assert states.description(ends.get(0)).contains("skipped at 2");
    assert states.caption(ends.get(1)).verdict().equals("✗ Ann reads “coffee coffee”.");
    assert states.controls(ends.get(1)).getLast().targets().stream().map(states::description)
            .anyMatch(step -> step.contains("n1: 1: coffee, 2: coffee; no order yet")) : "the retry finds nothing applied";
    assert storePage("", MyStore.class, asker, 1).page().contains("3 of 3 targets met");
}
retried

// %% [markdown]
// The first copy is in n1's log, but it has not been applied, because a new leader commits old entries only together with one of its own
// term. (Our Raft omits lesson 45's no-op. Even with it, the retry could arrive before the no-op was committed.) A session knows only about
// requests that have been *applied*, so the retry looks new.
//
// So **let duplicates into the log, and filter them when they are applied**. By then every earlier entry has been applied, so the session
// cannot miss a first copy. Sessions are now replicated just like the map: every server builds the same ones from the same log, and so
// skips the same entries.
//
// In lesson 45, to apply an entry was to execute it. Now the two come apart: an entry is *applied* when Raft hands it to the store, which
// may execute it or skip it. Suppose that Ann's session says "request 4":
//
// | the entry being applied | it is | the store |
// |---|---|---|
// | request 5 | new | executes it, stores the number and the reply in the session, and replies |
// | request 4 | a retry; Ann may still be waiting | sends the stored reply, and executes nothing |
// | request 3 | a late copy; Ann has moved on | executes nothing, and need not reply |
//
// Does a `Put` need the filter too? Writing the same value twice looks harmless. But if Ann puts `x = 1`, Bob reads it and puts `x = 2`,
// and then a copy of Ann's request is applied, Bob's write is undone.
//
// With this filter, Ann gets two coffees in none of the 100 runs.
//
// ### Stage 2: filter duplicates
//
// Now servers crash, and messages are lost, late or duplicated. Add sessions to `MyStore`, so that each request is executed once, however
// late a copy arrives. While a majority is up, every waiting client must get its reply.
//
// Each client numbers its requests 1, 2, 3, … and sends the next one only after it has the reply to the previous one. Identify it by the
// `NodeId` that comes with its request. Your store needs no disk, because Raft applies the log again after a restart.

// %%
grade("60-kv-once", MyStore.class)

// %% [markdown]
// ## 3 · Reads that are never stale
//
// A `Get` changes nothing, yet it costs a log entry, and so a disk write on a majority. It is tempting to let the leader answer from its
// own map. But as lessons 45 and 47 warned, a leader may have been replaced without knowing it. Let's take the shortcut anyway, and have a
// checker judge the history. (`isLeader` tells whether a server believes that it leads.)

// %%
class FromMemory extends Naive {
    @Override protected void request(NodeId client, Object msg) {
        if (msg instanceof ClientRequest(int number, Get get) && isLeader(this))
            send(client, execute(new Wanted(client, number, get)));
        else super.request(client, msg);
    }
}

// %% [markdown]
// Ann orders tea, and later changes her order to coffee. After she has been told "done", Bob reads the order. Between her two writes, a
// partition cuts the leader off from the other servers, although the clients can still reach all three.

// %% jupyter={"source_hidden": true}
// Helper: asker, through which the clients of the next experiments use the method ask
Asker asker = (client, number, what) -> ask(client, number, what);

// %%
var cut = isolateN0(ms(500), ms(1500));                // start, length
var stale = changeOfMind(FromMemory::new, asker).fault(cut).seed(78).run();
bobsRead(stale, changeOfMind(Naive::new, asker).fault(cut).seed(78).run())

// %% [markdown]
// The others have elected n1, but the news cannot reach n0, which still believes that it leads. It cannot commit Ann's coffee, so she
// tries n1. But n0 asks no other server before it answers Bob, and he gets a stale value.
//
// Now switch the picture to **through the log**. Since n0 cannot commit Bob's `Get` either, he moves on to n1, and reads "coffee". Why is a
// read in the log never stale? Ann's write was committed before Bob asked, and a committed entry is never displaced. So his `Get` can be
// committed only at a later index, and is executed after her write.

// %% [markdown]
// ### Part B: reads that are never stale
//
// This part is optional.
// If your `Get` goes through the log, as in part A, there is nothing to write: just run the check. It tests that `MyStore` never returns a
// stale value. The reads and writes of all clients must be linearizable, even while a leader is cut off, for however long. While a majority
// is up, a read must be answered even if no client writes.
//
// If you do have to change your store, run part A's check again too.

// %% tags=["optional"]
grade("60-kv-reads", MyStore.class)

// %% [markdown]
// ## 4 · Why the result is linearizable
//
// Here is the finished protocol.
//
// 1. The client numbers its request, and sends it to one server after another, with the same number, until it gets a reply.
// 2. A follower refuses. The leader proposes the request, even if it is a read or a retry.
// 3. Every server applies the committed entries in order. It executes a request only if its number is higher than the one in the client's
//    session, and stores the reply there.
// 4. The client gets the stored reply.
//
// Why can no client tell this from a single map? We need an instant for each operation, between its call and its return, at which it takes
// effect once. Take Ann's request 5.
//
// 1. **It is executed once.** She sent it after 4 was executed, and cannot send 6 until 5 has been. So when the first copy of 5 is applied,
//    her session still says 4, and that copy is executed. From then on her session says 5 or more, so all later copies are skipped.
// 2. **Its instant is the moment at which that first copy is committed.** This is after the call, because the entry cannot exist before Ann
//    has sent the request. It is before the return, because no server replies until the entry is committed.
// 3. **The stores execute requests in the order of these instants,** because they follow the log, and an entry is never committed before
//    those ahead of it.
//
// So each reply, fresh or stored, is what a single map would have answered at that instant. Notice that the argument uses no clock: a badly
// chosen timeout can cost time, but not correctness.
//
// The price is that every request needs a majority, so a minority serves no new ones, not even reads. Stores such as etcd
// [spare reads the log entry](#What-a-production-store-adds), but their leader still asks a majority whether it leads (lesson 47's
// ReadIndex). And since every server executes every command, more servers tolerate more crashes, but add no throughput.
//
// Our model also simplifies. A client sends one request at a time, and needs a new identity if it forgets its number. And we let the
// sessions and the log grow forever, whereas a real store expires idle sessions, and replaces old entries with a [snapshot](#Snapshots) of
// its state. That snapshot must include the sessions, or a server that restarts from it would execute a retry that the others skip.

// %% [markdown]
// ## 5 · Test someone else's store
//
// So far, our checks have tested your store. At work, you would write them yourself. Here is someone else's, on three servers with a correct
// Raft. It promises:
//
// 1. **It is linearizable, and each request takes effect at most once,** whichever servers get its copies, and however late. A request
//    without an answer may take effect at any later time, or never.
//    A retried `Get` may return its first answer, or a newer value.
// 2. **The leader answers** a client's latest request, even a retry. Any other server may answer or not, and so may the leader if the client
//    has sent a higher number since.
// 3. **Both hold across partitions and power cuts.** The servers replace their logs with a snapshot after every eight entries.
//
// Write JUnit tests, as in [lesson 13](../1-the-problem/13-rpc-and-threads.ipynb). Each gets new servers, 0, 1 and 2, and plays Ann and Bob,
// who each number their requests from 1:
//
// | call | what happens |
// |---|---|
// | `store.leader()` | waits until the servers that are not isolated have a leader, and returns it |
// | `store.ask(server, request)` | one copy arrives there. Returns the `Done` or `Value`, or `null` if none comes within 100 ms |
// | `store.send(server, request)` | the same without waiting, and any answer is lost |
// | `store.read("order")` | a third client reads that key at the leader |
// | `store.isolate(server)`, `store.heal()` | cuts one server off from the other two, but not from clients; and connects it again |
// | `store.restart(server)` | it loses power, and restarts |
// | `store.pause(ms(100))` | time passes; keep it to a few seconds |
//
// All your tests must pass on three right designs. Then you earn points for each of the eight wrong ones that breaks a promise in a test,
// and makes that test fail. Each way in which this lesson has broken a store is worth a test.

// %%
class StoreTest implements GradedTests {
    final StoreRequest tea = new StoreRequest("Ann", 1, new Append("order", "tea "));

    @Test void aWriteCanBeRead(StoreRig store) {
        assertEquals(new Done(), store.ask(store.leader(), tea));
        assertEquals("tea ", store.read("order"));
    }

    @Test void aRetryAtANewLeaderCountsOnce(StoreRig store) {
        // BEGIN SOLUTION
        // Both copies are in the log before the first one is applied.
        store.send(store.leader(), tea);
        store.ask(store.leader(), tea);
        store.isolate(store.leader());
        store.ask(store.leader(), tea);
        assertEquals("tea ", store.read("order"));
    }

    @Test void lateCopiesChangeNothing(StoreRig store) {
        var coffee = new StoreRequest("Ann", 2, new Put("order", "coffee "));
        var cake = new StoreRequest("Bob", 1, new Append("order", "cake "));
        for (StoreRequest each : List.of(tea, coffee, cake, coffee, tea)) {
            store.ask(store.leader(), each);
        }
        assertEquals("coffee cake ", store.read("order"));
    }

    @Test void aReplacedLeaderTellsNoLies(StoreRig store) {
        int old = store.leader();
        store.isolate(old);
        store.ask(store.leader(), tea);
        // It may stay silent. But what it does say must be true.
        Answer read = store.ask(old, new StoreRequest("Bob", 1, new Get("order")));
        if (read != null) assertEquals(new Value("tea "), read);
        Answer written = store.ask(old, new StoreRequest("Bob", 2, new Put("tip", "2")));
        if (written != null) assertEquals("2", store.read("tip"));
    }

    @Test void sessionsSurviveASnapshot(StoreRig store) {
        store.ask(store.leader(), tea);
        for (int n = 1; n <= 10; n++) {
            store.ask(store.leader(), new StoreRequest("Bob", n, new Put("tip", "" + n)));
        }
        for (int server = 0; server < 3; server++) store.restart(server);
        store.ask(store.leader(), tea);
        assertEquals("tea ", store.read("order"));
        // END SOLUTION
    }
}

// %%
grade("60-tests", StoreTest.class)

// %% [markdown]
// ## Your page
//
// Now put your two layers together. The next cell moves your store onto your Raft, if that has passed part C of [lab
// 46](../4-consensus/46-lab-raft.ipynb), and otherwise keeps ours. It tests them against crashes and partitions, and saves the results as a
// page that you can share.

// %%
publish(storePage("", onMyRaft(MyStore.class), asker, 10),  // your name; how many runs
        "my-store.html")

// %% [markdown]
// <!-- in a notebook -->Open the file, which is in this notebook's folder,<!-- on the page: Click **Download my-store.html**, open it, -->
// and step through the run. If a test fails, see the [table of symptoms](#All-the-faults-together).

// %% [markdown]
// ## Run it for real
//
// This last section is optional, and there is nothing left to write. So far, the simulator has played the network, the disks and the
// clocks. But your classes only call methods such as `send` and `disk()`, so they can run unchanged as three processes, with real sockets
// and files. <!-- in a notebook -->Run the cells in order.<!-- on the page: This website cannot start processes, so it shows the output of
// one of our runs. To kill your own, [install the course](../../README.md#install-it). -->
//
// The next cell starts the three servers, and orders a tea. Its `Put` is called `SET`, because the servers take the commands of Redis, a
// popular key-value store. (Until you have written `MyStore`, `Naive` stands in.)

// %%
Class<?> myStoreOrNaive() {
    return isWritten(cafe(MyStore::new)) ? MyStore.class : Naive.class;
}

// %% tags=["live"] sample="60-start"
var service = Service.start(onMyRaft(myStoreOrNaive()));
System.out.println(service);
service.call("SET", "order", "tea")

// %% [markdown]
// Now kill the leader. Its process ends as with `kill -9`, with no chance to save anything or warn the others. Will the order survive?

// %% tags=["live"] sample="60-kill-leader"
service.restart();                         // in case you have killed one before
String victim = service.leader();
service.kill(victim);
System.out.println("killed " + victim + "; now " + service.leader() + " leads");
service.call("GET", "order")

// %% [markdown]
// The write was on a majority before you saw `OK`, so at least one survivor had it, and only a server that had it could win the election.
//
// But those survivors still had the order in memory. What if there are no survivors?

// %% tags=["live"] sample="60-kill-all"
service.kill("n0", "n1", "n2");
System.out.println(service.restart());
service.call("GET", "order")

// %% [markdown]
// The process ids are new, so this tea came from disk. Each server has read back the log that Raft had synced, and the store has applied it
// again.
//
// Did the service behave like a single map throughout? The servers have recorded every message and timer, so we can stop them, replay the
// run, and check the history of calls and replies.

// %% tags=["live"] sample="60-check"
var real = service.stop();
System.out.println(real);
real.check()

// %% [markdown]
// You can also [watch the election](#A-real-election) that your first kill caused, or [try more](#More-about-the-real-service).

// %% [markdown]
// ## What to remember
//
// - Change the state and reply only when a command is applied. A proposal may never be committed.
// - Retries put duplicates into the log. Filter them when they are applied, with sessions that are part of the replicated state.
// - A leader may have been replaced without knowing it, so even a read needs a majority.
//
// Test yourself:
//
// 1. A store's Raft log contains the same client request at indices 7 and 9. Which servers notice the duplicate, and do they all notice at
//    the same index?
// 2. A late copy of a client's request 3 reaches your server after its request 5 has been executed. What do you compare, and what do you
//    reply?
// 3. You are the leader, you put a request at index 12, and then another server replaces you as leader. Which command may end up at index
//    12, and which client would you reply to?
// 4. When a server applies a committed command, may it use its own clock to drop client sessions that have been idle for an hour?
//
// <details><summary>Our answers</summary>
//
// 1. All of them, and all at index 9, provided that each checks the session *when it applies the command*. Sessions are part of the
//    replicated state, just like the data, and are the same on every server.
// 2. When the copy is applied, compare its number with the 5 in the client's session. It is lower, so execute nothing. You need not
//    reply, since the client already has its answer. Only a copy of request 5 needs the stored reply, which may have been lost the first
//    time.
// 3. A command that another leader received from a different client may end up at index 12. A server that looks up the client by log index
//    would then send one client the result of another client's command. Our store replies to the client that is named in the command
//    itself.
// 4. No. Servers would drop a session at different log indices, so one would execute a duplicate that another skips. Applying a command
//    must be deterministic: it may depend only on the command and the replicated state.
//
// </details>

// %% [markdown]
// ## The reading
//
// D. Ongaro, J. Ousterhout, [*In search of an understandable consensus algorithm (extended version)*](https://raft.github.io/raft.pdf),
// 2014: §8, *Client interaction*. This is optional. The paper covers this whole layer in half a page. Look for its version of your
// sessions, and for the two precautions that let a read skip the log.

// %% [markdown] tags=["written:60-reading"]
// **Read and answer.** A sentence or two each.
//
// 1. A leader crashes after it has committed a command, but before it has replied. What happens then, and what do the authors do about it?
//    Where does your class do the same?
// 2. Reads need not go through the log. What two things must a leader do instead, before it replies from its own state?
// 3. Why might a new leader not know at first which entries are committed?
//
// <details><summary>Our answers, and three points yours should cover. Write yours first.</summary>
//
// **1.** The client asks the next leader, which would execute the command a second time. So clients number their commands, and the state
// machine stores each client's latest number with the
// reply to it. In our class that is the map `last`, which `applied` checks.
// **2.** The leader must know which entries are committed, so it commits an empty entry (a *no-op*) at the start of its term. And it must
// exchange heartbeats with a majority, to be sure that no other
// server has replaced it.
// **3.** The new leader has all committed entries in its log, but the previous leader may have crashed before it passed on its commit
// index.
//
// **Score yourself**, one point for each of these:
//
// 1. Each client's latest request number and the reply to it are kept in the state machine.
// 2. The leader commits an entry of its own term, and exchanges heartbeats with a majority.
// 3. A new leader has the entries, but does not know which of them are committed.
// </details>

// %% [markdown]
// ## The next problem
//
// You now have a store of your own, and [a page](#Your-page) on which it survives a crashed leader and a partition, with its history
// checked. Show it to someone, and explain why no acknowledged write is lost. If you would like to be on call for a store like yours, take
// the optional [incident 86](../7-incident-room/86-wrong-answers.ipynb).
//
// If you came here straight from lesson 50, the main route continues with [lesson 50b](50b-isolation-levels.ipynb), which asks what changes
// when one transaction touches several keys.
//
// Otherwise, look back at how far you have come. You began with a lost update, and learned that a node cannot tell a dead peer from a slow
// one, or trust its own clock. You spread data and work over many machines, and let them find out by gossip what had changed. You saw why
// no deterministic protocol can guarantee consensus if the network is asynchronous and a node may crash, and still made machines agree,
// with two-phase commit and your own Raft. Finally you learned to say exactly what a store guarantees, and what that costs in a partition.
//
// One stop remains. Your store, like Spanner, stays silent without a majority, whereas Dynamo answers anyway. Which would you choose, and
// can you tell what each may return? [The unit's wrap-up](69u-wrap-up.ipynb) puts five stores side by side, and gives you problems to solve
// by hand.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### A real election
//
// Here is a takeover, recorded from our own processes.

// %% tags=["recorded"]
// Recorded: a real election, after the leader's process was killed
RealRun.sample().title("The leader’s process is killed, and the tea survives").follow("tea")
        .log("log", "put {command.what.value} | get", "commitIndex")
        .routine("AppendEntries entries=[]").label("AppendEntries entries=[]", "heartbeat").label("AppendEntries", "entry")
        .label("Appended", "stored").label("RequestVote", "vote for me").label("Vote", "yes")
        .label("ClientRequest", "get").label("ClientReply", "{answer.value}").until("ClientReply")
        .note("ClientRequest", "The read reaches the new leader.").note("ClientReply", "The read is committed, and returns the tea.")

// %% [markdown]
// If you have run the service yourself, watch the election that your first kill caused. It is usually the second in the list.

// %% tags=["live"]
real.election(2)

// %% [markdown]
// <!-- in a notebook -->The view opens as the winner's timer fires.<!-- on the page: Here on the website, use the recording above. --> Step
// forward and back. Whose vote decides the election, and for how long is the service without a leader?
//
// If you are running your own Raft from lab 46, `real.election(2).debug()` also shows the lines of your code that run at each step.

// %% [markdown]
// ### More about the real service
//
// **What if two servers are down?** Run the `Service.start` cell again. Then, in a new cell, kill two servers and send a `SET`. After the
// timeout, call `service.restart()`, wait a few seconds, and read the key. Did the write happen?
//
// <details><summary>What you will see</summary>
//
// After ten seconds, the reply is `TIMEOUT`. Yet the value appears within a few seconds of the restart, because the surviving server kept
// retrying. A timeout tells a client only that the outcome is unknown.
// </details>
//
// **Why did the election take so long?** The gap is longer than your election timeout, because real servers stretch all timers threefold.
// Otherwise a pause of the JVM would look like a crash. A slow machine can still cause extra elections, which then appear in the list.
//
// **Why did the order survive when all three were killed?** Only because Raft had synced its log. On a Raft that never calls `sync()`, the
// last `GET` would answer `(nil)`: no such key.
//
// **How can a real run be replayed?** Handlers are deterministic, so feeding them the recorded inputs, in the recorded order, repeats the
// run exactly. That is also how `.debug()` can show your lines. It does not show those of our Raft, so with ours it may open at another
// step. Click **Hide code**, and follow the roles beside the servers instead.
//
// **Who numbers the requests?** Redis's `SET`, `APPEND` and `GET` become your `Put`, `Append` and `Get`. Any server takes a command,
// numbers it, and retries until the leader has answered, as Ann's client did. (`APPEND` must return the new length, so it sends a `Get`
// first, and you will see two log entries.) If you have `redis-cli`, `service.redisCli()` gives you the line to paste into a terminal.
//
// A Redis library, unlike Ann, does not number its requests. If a server stalls for five seconds, redis-py and go-redis silently send the
// command again, and the server numbers it as a new one. An `APPEND` that the server had already begun is then applied twice, although your
// store is correct: a session can detect a duplicate only if it begins at the client that retries. [The
// manual](../../docs/serve.md#clients-that-resend) says how to turn those retries off.
//
// **Can the service keep running?** These servers end with the kernel. For a service that keeps its data, save this notebook and run
// `./course serve` in a terminal. [The manual](../../docs/serve.md) also shows how to spread it over three machines.

// %% [markdown]
// ### Other ways to get two coffees
//
// Does it take a lost message? The next picture shows section 1's run without the loss: first Ann's order, then her read. Click a message
// to delay or duplicate it.

// %%
var ordered = ms(399);
calm.touch().title("Can Ann get two " + drink(calm) + "s even if no message is lost?")
        .between(ordered, ordered.plus(ms(43)))
        .hide("LogLine", "AppendEntries", "Appended", "ElectionTimeout")
        .check("Ann sees at most one " + drink(calm), run -> !hasTwo(run))

// %% [markdown]
// <details><summary>Answer</summary>
//
// Yes. The network can duplicate her order, or delay the leader's reply past her timeout of 100 ms.
// </details>
//
// On a network that loses messages at random, it happens regularly:

// %%
int runFor = 2;                                        // seconds
knob("loss (%)", 0, 50, percent -> lossChart(cafe(Naive::new), runFor, percent)).at(20)

// %% [markdown]
// ### How it works
//
// #### The promise
//
// What exactly should the store guarantee? Clients should not be able to tell the three servers from a single map. Suppose that the order
// is "tea", and Ann replaces it with "coffee". She calls at 10 ms, and has her reply at 40 ms. What could a single map tell Bob?
//
// | Bob's `Get` lasts | he may read | because |
// |---|---|---|
// | from 50 to 60 ms | only "coffee" | Ann's write was finished before he asked |
// | from 15 to 20 ms | "tea" or "coffee" | her write may take effect before his read, or after it |
// | from 25 to 30 ms, and he has already read "coffee" | only "coffee" | his earlier read showed that her write had taken effect |
//
// The standard name for this promise is **linearizability**: every operation seems to take effect exactly once, at one instant between the
// client's call and its return. (An operation that never returns may take effect once, or not at all.) `Naive` breaks the promise, because
// no order of one `Append` and one `Get` produces two coffees.
//
// The store must never break this promise, whatever is lost or delayed. It is allowed to make clients wait, but it must answer once a
// majority of the servers are up and can exchange messages promptly with each other and with the client.
//
// #### Two layers on every server
//
// | state | where it is kept | after a crash |
// |---|---|---|
// | the log | in Raft, on disk | read from disk |
// | the map | in every store, in memory | rebuilt by applying the log again |
// | which clients are waiting for this server (`pending`) | in one store, in memory | lost; those clients time out and retry |
// | the number of the current request | in the client | lost; the client must come back under a new identity |
//
// The map is **replicated state**: it must be the same on all servers that have applied the same entries. So it may change only in
// `applied`, and the change must depend only on the command and the previous state. A store that consulted its clock or a random number
// there would drift apart from the others.
//
// #### One request, step by step
//
// When is it safe to reply? Follow one request to the leader. (A follower would reply `NotLeader`, and the client would try the next
// server.)
//
// 1. The client sends `ClientRequest(number, call)`. The leader proposes a command that holds the client's identity, the number and the
//    call. It must not execute it or reply yet: the entry is only in its own log, and would vanish if another server took over now.
// 2. Raft copies the entry to the followers.
// 3. They acknowledge it. Once a majority has stored the entry, it is committed, and the leader's store executes it.
// 4. The leader sends `ClientReply(number, answer)`. The followers execute the command when they learn of the commit.
//
// If the client hears nothing in time, it starts again with the same number. Here are the four steps in a run of `Naive`. The strip on each
// card is that server's log.

// %% jupyter={"source_hidden": true}
// Drawing: one request in a run of Naive
oneRequest(calm)

// %% [markdown]
// <details><summary>Try it: which of the three marked lines in section 1 can we not do without?</summary>
//
// Delete one line marked `RULE` or `optional` from `Naive` or `ask`, and rerun the cells down to the picture of Ann's messages.
//
// Without rule 1, Ann waits out her timeout at each follower, which is only slower. Without the optional line, all three servers reply,
// which only costs messages: they all compute the same answer. Without rule 2 she asks n0 forever. That works in this run, but she is never
// served if n0 is down.
// </details>
//
// <details><summary>Could we rescue the check on arrival?</summary>
//
// *By committing sooner?* Our Raft makes the error likely, because a new leader commits its predecessor's entries only together with one of
// its own. So the first copy waits, unapplied, until Ann retries. Committing it sooner would make the error rarer, but a retry could still
// arrive before the first copy is applied.
//
// *By dropping every request that this server has proposed before?* No. If the server lost its leadership in between, that entry may have
// been overwritten. If it then leads again and drops every retry, Ann waits forever.
// </details>

// %% [markdown]
// ### Snapshots
//
// How do we stop the log from filling the disk? So far it keeps every command forever, and a restarted server has to apply them all again.
// A **snapshot** is a copy of the store's state after some log index. Once it is on disk, Raft can discard the entries up to that index.
// After a restart, the server restores its snapshot and applies only the entries that follow it.
//
// What must it contain? A server that starts from the snapshot must behave exactly like one that applied the discarded entries. So it needs
// **all replicated state: the sessions as well as the data**. Suppose that we saved only the data:
//
// | | n0, which stays up | n1, which restarts |
// |---|---|---|
// | index 8: Ann's request 1 is applied, and a snapshot is taken | coffee; session: request 1 | coffee; session: request 1 |
// | n1 crashes, and restores its snapshot | coffee; session: request 1 | coffee; **no session** |
// | index 9: her retry of request 1 is applied | coffee | **coffee coffee** |
//
// Two servers with the same log now hold different data, and Raft will never notice. A snapshot must also be a *copy*. If it shared a map
// with the running store, later commands would change it, and it would no longer be the state at its index.
//
// A snapshot has a second use. If a follower has fallen so far behind that it needs entries that the leader has discarded, the leader sends
// its snapshot instead. That follower's store is running and already holds data. So restoring a snapshot must *replace* the store's state,
// not add to it.
//
// <details><summary>What Raft does with the snapshot (lesson 45b has more)</summary>
//
// With your snapshot, Raft saves the index and term of the last entry covered, because it needs them to check that the next entry fits. A
// Raft whose servers can change also saves the list of servers.
//
// The leader sends a snapshot in an `InstallSnapshot` message. A follower that has already applied those entries ignores it, so its store
// never moves backwards. Otherwise the follower looks for the snapshot's last entry in its own log. If the entry is there, the follower
// keeps the entries after it. If not, it discards its whole log.
// </details>
//
// #### Part C: saving the store in a snapshot
//
// Every few commands, Raft asks your store for a `snapshot()`: an object that holds the store's entire state and never changes
// afterwards, like the result of `Map.copyOf(…)`. When your store provides one, Raft discards the log entries that the snapshot covers. A
// server that restarts, or has fallen too far behind, receives the snapshot through `restore(snapshot)`. Apart from the data itself, a
// snapshot must not grow with the number of requests. If you encode it as text, remember that a value can contain any character. Override
// both methods:
//
// - `protected Object snapshot()`
// - `protected void restore(Object snapshot)`
//
// **Before you write any code**, try to answer these questions:
//
// 1. Ann's order is recorded in a snapshot, but the reply to her was lost. Then all servers crash and restart, and she asks again. What
//    must `restore` have brought back?
// 2. How many replies must the store keep for each client?
//
// <details><summary>Short answers</summary>
//
// 1. Her coffee, and the fact that the reply to her request 1 was `Done()`. Without that stored reply, she gets another coffee.
// 2. One, because a client sends the next request only after receiving the reply to the previous one.
// </details>

// %%
grade("60-kv-snapshots", MyStore.class)

// %% [markdown]
// ### All the faults together
//
// Does your store survive faults that we did not think of? Four clients now make ten calls each, all on one key. For a second and a half,
// each seed brings different faults: crashes, pauses, partitions, slow disks, wrong clocks, and lost or duplicated messages. We record the
// **history**, the list of all calls and replies with their times. A checker then searches for an order of the operations that shows the
// history to be linearizable. The cell shows the first run that fails; a call that ends in `→ ?` never got a reply.

// %%
stress(MyStore::new, asker, 50)            // 50 is the number of seeds

// %% [markdown]
// To see that the test can fail, give it `Naive::new`. Fifty runs will probably miss a bug that shows up once in a thousand, so when your
// store passes, raise the number and let it run for a few minutes.
//
// | symptom, here or in a graded check | likely cause |
// |---|---|
// | a text is appended twice | the session is checked only on arrival, kept only by the leader, or missing from the snapshot |
// | an overwritten value comes back | only the latest number counts as a duplicate, or a `Put` is not filtered |
// | an acknowledged write is missing | the reply is sent before the commit, or is matched by log index |
// | one read misses a write, but later reads have it | a `Get` is answered from memory |
// | a client waits forever | a duplicate is skipped without a reply, or a retry is not proposed again |
// | it fails after about 128 requests | `Integer` objects are compared with `==` |
//
// If a test on [your page](#Your-page) fails, the fault may be in either layer. `onMyRaft` compiles a copy of your store on top of the last
// `MyRaft` that passed part C of lab 46, which it finds in your saved progress. So replace `onMyRaft(MyStore.class)` with `MyStore.class`.
// If the failure goes away, suspect your Raft: fix it in lab 46, pass part C there again, and rerun the page's cell.
//
// ### What a production store adds
//
// Your store is correct, but it has three limits. Every read costs a log entry, a client can send only one request at a time, and sessions
// pile up forever. Chapter 6 of Ongaro's thesis on Raft removes all three.
//
// #### Can a read skip the log?
//
// In section 3, n0 answered from memory after it had been replaced. Even the true leader can be stale just after its election: its log
// holds every committed entry, but it does not yet know which ones are committed, so it may not have applied them. So a leader may answer
// from memory only if **it had not been replaced when the read arrived**, and **its map includes every write that was committed by then**.
// *ReadIndex* (lesson 47) makes sure of both:
//
// 1. The leader waits until it has committed an entry of its own term. That commits all earlier entries too, so it now knows how much of
//    its log is committed. To get there quickly, each new leader appends an empty entry, a *no-op*.
// 2. It notes the index of its last committed entry. This is the *read index*.
// 3. It sends a new round of heartbeats, and waits until a majority has acknowledged them.
// 4. It waits until its store has applied the log up to the read index, and then answers from memory.
//
// Steps 1, 2 and 4 bring the map up to date. Step 3 rules out a newer leader, which would have been elected by a majority. Any two
// majorities share a server, and that server would have rejected the old leader's heartbeat.
//
// The read needs no disk write, and one round of heartbeats can serve many reads. A follower can serve reads too, if it asks the leader for
// a fresh read index and then does step 4 itself.
//
// A *lease* saves even step 3, but it relies on clocks, and on a rule that our Raft lacks. After hearing from a leader, a server refuses to
// vote for a fixed time, say 150 ms. Suppose that the leader sends a heartbeat at 0 ms, and a majority acknowledges it. No rival can be
// elected before 150 ms, so until then the leader can answer reads without asking. It stops a little early, in case its clock runs slower
// than the others. If the clocks differ by more than that margin, reads can be stale.
//
// #### Can a client send several requests at a time?
//
// If a client sends requests 5 and 6 together, 6 may reach the log first, and our store would mistake 5 for a late copy. So the session
// must keep a set of numbers with their replies. To keep that set small, each request also carries the lowest number for which the client
// still awaits a reply. The store discards the replies below that number, and skips any late copies of those requests.
//
// #### When can the store forget a client?
//
// It has to drop sessions that have been idle for a long time, and that raises two problems.
//
// First, all servers must drop a session at the same log index, or one will execute a duplicate that another skips. So no server may use
// its own clock. Instead, the leader writes its time into each entry, and all servers judge by that. An idle client keeps its session by
// sending keep-alive requests through the log.
//
// Second, a request without a session might come from a new client, or it might be a retry from a client that the store has forgotten. To
// tell them apart, a new client first *registers*, with a command that creates its session and returns its identity. Any other request
// without a session gets an error, and its client cannot know whether an earlier copy took effect.
//
// <details><summary>A store without sessions</summary>
//
// MIT's course 6.824 used to set an exercise like ours as its lab 3. The course is now numbered 6.5840, and [its lab
// 4](https://pdos.csail.mit.edu/6.824/labs/lab-kvraft1.html) does without sessions. Each `Put` names the version of the value that it
// replaces, so a repeated `Put` takes effect at most once. The price is that a client whose retry is rejected cannot tell whether its own
// first attempt or another client changed the version.
// </details>

// %% [markdown]
// ### Eight questions
//
// 1. Ann's client crashes, restarts, and numbers its requests from 1 again. What happens to her next order?
// 2. Why doesn't it help to compare the *contents* of a request with those of the previous one?
// 3. Can the sessions differ between two servers that have applied the log up to the same index?
// 4. A client has heard nothing for ten seconds. Was its request executed?
// 5. Suppose that the store filters only writes, so a `Get` that is sent twice may be executed twice. Does that do any harm?
// 6. Suppose that every server replies to every client, as in `Naive` without `pending`. What does that cost, and what does it save?
// 7. A million clients each sent one request and never came back. What is in each snapshot?
// 8. With five servers instead of three, can the store handle more reads per second?
//
// <details><summary>Short answers</summary>
//
// 1. The store mistakes it for an old request and does not execute it. Give the client a new identity each time it starts.
// 2. Two identical requests may both be intended: Ann may want two coffees.
// 3. No: they depend only on the commands that have been applied.
// 4. The client cannot know: perhaps it was, perhaps it will be, perhaps it never will.
// 5. No, as long as the client uses only one of the replies: each value was correct at some moment between the first request and that
//    reply.
// 6. It costs two extra messages per request with three servers, or four with five. In return, no server has to remember which clients are
//    waiting for it.
// 7. A million sessions, unless they expire as in a production store.
// 8. No: every read still goes through the single leader, which now has more followers to copy it to.
// </details>

// %% [markdown]
// ### Words
//
// | word | meaning |
// |---|---|
// | exactly once | a request takes effect once, however often it is sent: the client retries until it gets a reply, and the service recognizes duplicates |
// | client session | what a service remembers about one client, such as the number of its latest request and the reply to it |
//
// ### Further
//
// - Add ReadIndex or a lease to your own Raft. Which method of your store has to change, and what does it need to know from Raft?
// - Let clients send the next request before they have the reply to the previous one. Write the session for that.
// - Read chapter 6 of D. Ongaro's thesis, [*Consensus: bridging theory and practice*](https://github.com/ongardie/dissertation).
// - In [lab 61](61-lab-sharded-kv.ipynb), several stores like this one share the keys.

// %% tags=["check"]
{
    assert lastRead(calm).equals("“coffee”") && hasTwo(twice) && twice.lost() == 1 : lastRead(twice);
    assert verdict(twice).equals("not linearizable") : verdict(twice);
    assert replies(calm).getFirst().node().index() == 0 && twice.sent("NotLeader") >= 2 : "n0 leads";
    assert twice.nodes().stream().allMatch(n -> !(n instanceof Naive s) || s.data.get("order").equals("coffee coffee ")) : "all agree";
    assert hasTwo(calm.delaying(replies(calm).getFirst().seq(), ms(100))) : "a late reply";
    var order = calm.trace().ofKind(Kind.SEND).stream().filter(e -> e.type().equals("ClientRequest")).findFirst().orElseThrow();
    assert hasTwo(calm.duplicating(order.seq(), ms(5))) : "a duplicate";
    assert checkedConversation(twice).text().contains("a second coffee")
            && !checkedConversation(calm).text().contains("second") : "callout";
    assert lossChart(cafe(Naive::new), runFor, 0).text().contains(" in 0 of 50")
            && !lossChart(cafe(Naive::new), runFor, 20).text().contains(" in 0 of 50") : "loss";
    assert calm.sent("ClientReply") == 2 && twice.history().get(0).returnedAt() < ms(600).toNanos() : "with rule 1 and the pending list";
    assert lastRead(cafe(Naive::new).crash(0, ms(100)).run()).equals("“coffee”") : "with rule 2";

    assert lastRead(loseFirstReply(cafe(Remembers::new).latency(constant(ms(5))).seed(78).run())).equals("“coffee”") : "the cure";
    long naive = twoCoffees(cafe(Naive::new));
    assert naive > 10 && naive == twoCoffees(cafe(Remembers::new)) : naive;
    class Filters extends Naive {                      // the rule of section 2
        final Map<NodeId, ClientReply> sessions = new TreeMap<>();
        @Override ClientReply execute(Wanted c) {
            if (!sessions.containsKey(c.client()) || sessions.get(c.client()).number() < c.number())
                sessions.put(c.client(), super.execute(c));
            return sessions.get(c.client());
        }
    }
    assert twoCoffees(cafe(Filters::new)) == 0 : "filtered when applied";
    assert stress(Filters::new, asker, 10).toString().startsWith("All")
            && stress(Naive::new, asker, 10).toString().startsWith("Not lin") : "stress";

    assert lastRead(stale).equals("“tea”") && verdict(stale).equals("not linearizable") : stale.history();
    assert stale.events().stream().anyMatch(e -> e.payload().contains("leads term 2") && e.node().index() == 1) : "n1 leads";
    var logged = changeOfMind(Naive::new, asker).fault(cut).seed(78).run();
    assert lastRead(logged).equals("“coffee”") && verdict(logged).equals("linearizable") : logged.history();
    var reads = bobsRead(stale, logged).states();
    assert reads.controls(reads.start()).getFirst().targets().stream().map(end -> reads.caption(end).verdict()).toList()
            .equals(List.of("✗ Bob reads “tea”.", "✓ Bob reads “coffee”.")) : "the picture";
    assert lastRead(changeOfMind(Naive::new, asker).partition(ms(500), ms(2500), 0, 4).seed(78).run()).equals("nothing")
            : "Bob is with n0";

    assert lastRead(badDay(Filters::new, asker)).equals("“coffee cake”")
            && hasTwo(badDay(Naive::new, asker)) : "the crash causes a duplicate";
    assert !lastRead(badDay(FromMemory::new, asker)).contains("cake") : "the partition exposes a stale read";
    assert storePage("", Naive.class, asker, 1).text().contains("on the course’s Raft, does not pass") : "the page reports a failure";
    class Brittle extends Filters {                    // throws only in the random runs, which use the key x
        @Override ClientReply execute(Wanted c) {
            if (c.what().equals(new Get("x"))) throw new IllegalStateException("brittle");
            return super.execute(c);
        }
    }
    assert storePage("", Brittle.class, asker, 1).page().contains("2 of 3 targets met") : "a random run that throws does not pass";

    class DataOnly extends Filters {                   // the table under "Snapshots"
        @Override protected Object snapshot() { return Map.copyOf(data); }
        @Override protected void restore(Object saved) { ((Map<?, ?>) saved).forEach((k, v) -> data.put((String) k, (String) v)); }
    }
    var split = cluster(3, DataOnly::new).latency(constant(ms(5))).seed(78).crash(1, ms(700), ms(720)).client("Ann", c -> {
        c.pause(ms(400));
        for (int i = 1; i <= 7; i++) ask(c, i, new Get("order"));
        for (int copy = 1; copy <= 2; copy++) { ask(c, 8, new Append("order", "coffee ")); c.pause(ms(300)); }
    }).run(ms(1200));
    assert ((Naive) split.node(0)).data.get("order").equals("coffee ") : "n0";
    assert ((Naive) split.node(1)).data.get("order").equals("coffee coffee ");
}

// %% tags=["check"] without="RULE 1"
{
    var slow = loseFirstReply(cafe(Naive::new).latency(constant(ms(5))).seed(78).run());
    assert hasTwo(slow) && slow.history().get(0).returnedAt() > ms(700).toNanos() : slow.history();
}

// %% tags=["check"] without="optional: saves"
{
    var loud = cafe(Naive::new).latency(constant(ms(5))).seed(78).run();
    assert loud.sent("ClientReply") == 6 && lastRead(loud).equals("“coffee”") : loud.sent("ClientReply");
}

// %% tags=["check"] without="RULE 2"
{
    assert lastRead(cafe(Naive::new).crash(0, ms(100)).run()).equals("nothing") : "n0 is down";
    assert hasTwo(loseFirstReply(cafe(Naive::new).latency(constant(ms(5))).seed(78).run())) : "n0 leads";
}
