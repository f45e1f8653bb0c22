// %% [markdown]
// # 60 · Lab: a key-value store on your own Raft
//
// | | |
// |---|---|
// | **Time** | core 85 min: sections 1 to 6 with all three parts · further 15 min: the questions · the reading 15 min |
// | **Needs** | [lesson 45](../4-consensus/45-raft-log.ipynb): when an entry is committed. Lab 46, parts A to D, if you want to build on your own Raft; otherwise use ours |
// | **You can then** | turn a replicated log into a service; explain why a request that is sent twice is executed once; tell a safe read from a stale one; decide what belongs in a snapshot |
// | **Its model** | network: delays, loses, reorders and duplicates messages, and may be partitioned · processes: crash, and restart with their disk · timing: safety does not depend on it |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.replica.*;
import distsys.algo.replica.Calls.*;

lesson("60-lab-kv", "0.1")

// %% [markdown]
// ## 1 · One coffee, two coffees
//
// Three servers use Raft to agree on the order of commands. Each server applies the commands to its own map, so all the maps end up the
// same. This makes them a **replicated state machine**, which seems to be all that a key-value store needs:

// %%
class Naive extends RaftReplica {
    record Wanted(NodeId client, int number, Call what) {}
    final Map<String, String> data = new TreeMap<>();

    @Override protected void request(NodeId client, Object request) {       // a client's request has arrived
        if (!(request instanceof ClientRequest(int number, Call what))) return;
        if (propose(new Wanted(client, number, what)) == 0) send(client, new NotLeader(number));
    }

    @Override protected void applied(int index, Object command) {           // this command is committed
        if (command instanceof Wanted(NodeId client, int number, Call what)) send(client, new ClientReply(number, carryOut(what)));
    }

    Answer carryOut(Call what) {
        return switch (what) {
            case Put(String key, String value) -> { data.put(key, value); yield new Done(); }
            case Append(String key, String text) -> { data.merge(key, text, String::concat); yield new Done(); }
            case Get(String key) -> new Value(data.getOrDefault(key, ""));
        };
    }
}

// %% [markdown]
// A client does not know which server is the leader. It tries each server in turn until one confirms that the command has been executed.
// Ann orders a coffee and then checks her order. One message in ten is lost.

// %%
/** Asks each of three servers in turn, always with the same request number, until one replies. */
Answer ask(Client client, int number, Call what) {
    for (int server = 0; ; server = (server + 1) % 3) {
        try {
            Object heard = client.call(client.node(server), new ClientRequest(number, what), ms(100));
            if (heard instanceof ClientReply(int n, Answer answer) && n == number) return answer;
            client.pause(ms(20));                                           // this server is not the leader
        } catch (Client.TimedOut silence) { }                               // executed or not? The client can't tell, so it tries the next server
    }
}
Consumer<Client> ann = client -> {
    client.pause(ms(400));
    ask(client, 1, new Append("Ann", "coffee "));
    ask(client, 2, new Get("Ann"));
};
boolean hasTwo(Run<?> run) { return run.history().toString().contains("coffee coffee"); }

var bar = cluster(3, Naive::new).client("Ann", ann).loss(0.1).until(seconds(2));
var twice = bar.seeds(1, 100).shortest(run -> hasTwo(run));

System.out.println(bar.seeds(1, 300).count("two coffees", run -> hasTwo(run)));
twice.history()

// %% [markdown]
// Raft has done everything it promises. It was given the command twice, so all three logs contain two coffees. Here are the messages
// between Ann and the leader, n0, in that run. (The picture leaves out her exchanges with n1 and n2. Those two servers also reply when they
// apply her
// first request, but she accepts a reply only from the server that she asked. After the timeout, she tries both of them before she returns
// to n0.)

// %%
assert twice.nodes().stream().allMatch(node -> !(node instanceof Naive server) || server.data.get("Ann").equals("coffee coffee "));
twice.spaceTime().rows("n0", "Ann").story().show("ClientReply").marks("commitIndex").between(ms(395), ms(582))
        .title("The reply is lost, so Ann asks again, and her one order becomes two coffees").subtitle("only the messages between Ann and the leader are drawn")
        .quotes(said -> said.startsWith("committed 1") ? "one coffee" : "two coffees")
        .mark(e -> e.type().equals("ClientRequest"), "Ann orders a coffee")
        .mark(e -> e.kind() == Kind.DROP && e.type().equals("ClientReply"), "the leader's reply is lost")
        .mark(e -> e.type().equals("ClientRequest") && e.time() > ms(450).toNanos(), "she asks again")
        .violation(e -> e.payload().contains("committed 2"), "executed twice")

// %%
var calm = bar.loss(0).seed(78).run(seconds(1));

assert !hasTwo(calm) && hasTwo(calm.delaying(99, ms(100))) && hasTwo(calm.duplicating(85, ms(5)));
calm.touch().title("Can Ann get two coffees even if no message is lost?").between(ms(399), ms(442)).hide("LogLine")
        .check("Ann sees at most one coffee", run -> !hasTwo(run))

// %% [markdown]
// Yes: the network can duplicate her order, or delay the leader's reply past her timeout of 100 ms. Loss makes it more likely:

// %%
knob("loss (%)", List.of(0, 5, 10, 20, 30), percent -> {
    var two = bar.loss(percent / 100.0).withoutFields().seeds(1, 50).count("two coffees", run -> hasTwo(run)).hits();
    return chart("With %d%% loss, Ann sees more than one coffee in %d of 50 runs".formatted(percent, two)).y("runs").yFrom(0).yTo(50)
            .bars("runs", new String[] {"at most one coffee", "more than one"}, new double[] {50 - two, two});
}).at(20)

// %% [markdown]
// Ann must retry, because for all she knows her first request never arrived. So the store must recognize an old request when it sees one. That is what the request number is for.
//
// ## 2 · Predict
//
// Now each server keeps a table of its last reply to each client. When a request arrives, the server checks that table first, and proposes
// the request only if it is new. This time no message is lost, but n0 crashes 8 ms
// after Ann has ordered. In some runs n0 is the leader at that moment.

// %%
class Remembers extends Naive {
    final Map<NodeId, ClientReply> last = new TreeMap<>();

    @Override protected void request(NodeId client, Object request) {
        ClientReply before = last.get(client);
        if (before != null && request instanceof ClientRequest(int number, Call _) && number == before.number()) send(client, before);
        else super.request(client, request);
    }

    @Override protected void applied(int index, Object command) {
        if (!(command instanceof Wanted(NodeId client, int number, Call what))) return;
        last.put(client, new ClientReply(number, carryOut(what)));
        send(client, last.get(client));
    }
}
var question = "Every server remembers requests and checks before it proposes. How often does Ann get two coffees, compared with Naive?";
predict(question, "", "never", "less often", "just as often")

// %%
long twoCoffees(Supplier<Naive> store) {
    return cluster(3, store).client("Ann", ann).crash(0, ms(408)).until(seconds(2)).seeds(1, 200).map(run -> hasTwo(run)).stream().filter(two -> two).count();
}
long naive = twoCoffees(Naive::new), remembering = twoCoffees(Remembers::new);

assert naive == remembering && naive > 20;
reveal(question, "just as often: in " + remembering + " of 200 runs, against " + naive + " with Naive")

// %% [markdown]
// In the runs that go wrong, the new leader has Ann's request in its log, but the entry is not yet committed. No server has replied to the
// request, so no server remembers it, and Ann's retry goes into the log as a second entry. At what point does a server know for certain
// whether a request is old?
//
// ## 3 · Your turn: part A, execute each request only once (35 min)
//
// Write the store. `Naive` shows which methods you can override; copy whatever you like from it.
//
// You can build your store on our Raft or on your own. To use your own, copy `MyRaft` from lab 46, paste it above your class, and write
// `extends MyRaft`. For parts A and B here, your Raft must pass parts A to C of lab 46; for part C here, it must also pass that lab's part
// D. If a check fails and you can't tell which of your two classes is at fault, run your store on our Raft. If your Raft also has a message
// called `Append`, refer to the client's call as `Calls.Append`.
//
// | a client sends | the server replies |
// |---|---|
// | `ClientRequest(number, call)`, where the call is `Put(key, value)`, `Append(key, text)` or `Get(key)` | `ClientReply(number, answer)`, where the answer is `Done()`, or `Value(value)` for a `Get`; the value is `""` if the key has none |
// | | or `NotLeader(number)`, and the client then tries another server. A server that is not the leader says so immediately |
//
// Each client numbers its requests 1, 2, 3, … and sends the next one only after it has received the reply to the previous one. But messages
// may arrive late, or twice. In the checks, `members()` lists only the servers, so store the `NodeId` that comes with a client's request
// instead of looking it up there.
//
// **Before you write any code**, try to answer these questions:
//
// 1. The log contains the same request at indices 7 and 9. Which servers notice the duplicate, and do they all notice at the same index?
// 2. A late copy of request 3 arrives after request 5 has been executed. What do you compare, and what do you reply?
// 3. You are the leader, you put a request at index 12, and then another server replaces you as leader. Which command may end up at index
//    12, and which client would you reply to?

// %%
class MyStore extends RaftReplica {                                         // or: extends MyRaft
    record Wanted(NodeId client, int number, Call what) {}
    final Map<String, String> data = new TreeMap<>();

    @Override protected void request(NodeId client, Object request) {
        // BEGIN SOLUTION
        if (!(request instanceof ClientRequest(int number, Call what))) return;
        if (propose(new Wanted(client, number, what)) == 0) send(client, new NotLeader(number));
        // END SOLUTION
    }

    @Override protected void applied(int index, Object command) {
        // BEGIN SOLUTION
        if (!(command instanceof Wanted(NodeId client, int number, Call what))) return;
        ClientReply before = last.get(client);
        if (before == null || before.number() < number) last.put(client, new ClientReply(number, carryOut(what)));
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
// <details><summary>Our answers</summary>
//
// 1. All of them, and all at index 9, provided that each checks its table *when it applies the command*. So the table is part of the replicated state, just like the data, and is the same on every server.
// 2. Compare the request's number with that of the client's last executed request. If it is not greater, the request is old. Its client is
//    waiting for a different reply by now, so it does not matter what you send, or whether you reply at all. The exception is a copy of the
//    last executed request: send that reply again, because the first one may have been lost.
// 3. A command that another leader received from a different client may end up at index 12. A server that looks up the client by log index
//    would then send one client the result of another client's command. Our store replies to the client that is named in the command
//    itself.
// </details>

// %% [markdown]
// ## 4 · Part B: reads that are never stale (15 min)
//
// A `Get` changes nothing. Must it go through the log? In the next cell, the leader reads its own map and replies immediately. (It still
// calls `propose`, but only to see whether its Raft considers it the leader.)

// %%
class FromMemory extends Naive {
    @Override protected void request(NodeId client, Object request) {
        if (!(request instanceof ClientRequest(int number, Get get))) super.request(client, request);
        else if (propose("do I lead?") == 0) send(client, new NotLeader(number));
        else send(client, new ClientReply(number, carryOut(get)));
    }
}
Consumer<Client> every50ms(IntFunction<Call> what) {
    return client -> {
        client.pause(ms(400));
        for (int i = 1; i <= 9; i++) {
            ask(client, i, what.apply(i));
            client.pause(ms(50));
        }
    };
}
var apart = new distsys.run.Fault.Cut(ms(500), ms(1000), List.of(0), List.of(1, 2), false);   // n0 does not hear the other servers; clients reach all
var old = cluster(3, FromMemory::new).client("writer", every50ms(i -> new Put("x", "" + i))).client("reader", every50ms(i -> new Get("x")))
        .fault(apart).until(seconds(2)).seeds(1, 300).first(run -> !check(run.history(), linearizable(keyValue())).passes());

check(old.history(), linearizable(keyValue()))

// %% [markdown]
// The reader got a **stale** value, one that had already been overwritten by an acknowledged write. The leader, n0, was cut off from the
// other servers. They elected a new leader, but the news could not reach n0. So n0 replied to the read without first checking that a
// majority
// still followed it.
//
// Does your store do better? If your `Get` goes through the log, your store will pass this check as it is. If your store fails, change your
// class above and rerun the checks for parts A and B.

// %%
grade("60-kv-reads", MyStore.class)

// %% [markdown]
// ## 5 · Part C: saving the store in a snapshot (20 min)
//
// So far the log keeps everything, forever. After every eighth command, Raft asks your store for a `snapshot()`: an object that holds the
// store's entire state and never changes afterwards, like the result of `Map.copyOf(…)`. When your store provides one, Raft discards the
// log entries that the snapshot covers. A server that restarts, or has fallen too far behind, receives the snapshot through
// `restore(snapshot)`.
// Apart from the data itself, a snapshot must not grow with the number of requests. If you encode it as text, remember that a value can
// contain any character. Override both methods:
//
// - `protected Object snapshot()`
// - `protected void restore(Object snapshot)`
//
// **Before you write any code**, try to answer these questions:
//
// 1. Ann's order is recorded in a snapshot, but the reply to her was lost. Then all servers crash and restart, and she asks again. What must `restore` have brought back?
// 2. How many replies must the store keep for each client?
//
// <details><summary>Short answers</summary>
//
// 1. It must bring back her coffee and the fact that the reply to her request 1 was `Done()`. Without that stored reply, she gets another coffee. · 2. One, because a client sends the next request only after receiving the reply to the previous one.
// </details>

// %%
grade("60-kv-snapshots", MyStore.class)

// %% [markdown]
// ## 6 · All the faults together
//
// Your store runs on three servers, with four clients that all use one key. For a second and a half, anything can happen to the servers, and each seed brings different faults: crashes, pauses,
// partitions, slow disks, wrong clocks, a network that loses and duplicates messages. Is the history linearizable for each of a hundred seeds, and does every client eventually get its
// replies? If not, the cell shows the first history that fails. A call that ends in `→ ?` never got a reply.

// %%
Consumer<Client> guest(String name) {
    return client -> {
        client.pause(ms(250));
        for (int i = 1; i <= 10; i++) {
            client.pause(ms(client.random().nextInt(200)));
            ask(client, i, client.random().chance(0.5) ? new Get("x") : new Append("x", name + i));
        }
    };
}
var crowd = cluster(3, MyStore::new).client("a", guest("a")).client("b", guest("b")).client("c", guest("c")).client("d", guest("d"))
        .faults(seed -> distsys.run.Swarm.plan(seed, 3, ms(1500))).until(seconds(4));
boolean isServed(Run<?> run) { return run.history().operations().stream().filter(call -> call.isOk()).count() == 40; }

Run<?> wrong = null;
for (int seed = 1; seed <= 100 && wrong == null; seed++) {
    var run = crowd.seed(seed).run();
    if (run.failed() || !isServed(run) || !check(run.history(), linearizable(keyValue())).passes()) wrong = run;
}
wrong == null ? "All 100 histories are linearizable, and each of the 4,000 calls was answered"
        : wrong.failed() ? wrong.failure() : isServed(wrong) ? check(wrong.history(), linearizable(keyValue())) : wrong.history()

// %% [markdown]
// A hundred runs prove little: they will probably miss a bug that shows up once in a thousand. Once your store passes, raise the number of seeds in the loop and let it run for a few
// minutes.
//
// MIT's course 6.824 used to set a similar exercise as its lab 3. The course is now numbered 6.5840, and in
// [its lab 4](https://pdos.csail.mit.edu/6.824/labs/lab-kvraft1.html) each `Put` names the version that it replaces, so a repeated `Put`
// takes effect at most once.
//
// ## The reading
//
// D. Ongaro, J. Ousterhout, [*In search of an understandable consensus algorithm (extended version)*](https://raft.github.io/raft.pdf), 2014: §8, *Client interaction*. Half a page.

// %% [markdown] tags=["written:60-reading"]
// **Read and answer.** A sentence or two each.
//
// 1. A leader crashes after it has committed a command, but before it has replied. What happens then, and what do the authors do about it? Where does your class do the same?
// 2. Reads need not go through the log. What two things must a leader do instead, before it replies from its own state?
// 3. Why might a new leader not know at first which entries are committed?
//
// <details><summary>Our answers, and three points yours should cover. Write yours first.</summary>
//
// **1.** The client asks the next leader, which would execute the command a second time. So clients number their commands, and the state machine stores each client's latest number with the
// reply to it. In our class that is the map `last`, which `applied` checks.
// **2.** The leader must know which entries are committed, so it commits an empty entry (a *no-op*) at the start of its term. And it must exchange heartbeats with a majority, to be sure that no other
// server has replaced it.
// **3.** The new leader has all committed entries in its log, but the previous leader may have crashed before it passed on its commit index.
//
// **Score yourself**, one point for each of these:
//
// 1. Each client's latest request number and the reply to it are kept in the state machine.
// 2. The leader commits an entry of its own term, and exchanges heartbeats with a majority.
// 3. A new leader has the entries, but does not know which of them are committed.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. Ann's client crashes, restarts, and numbers its requests from 1 again. What happens to her next order?
// 2. Why doesn't it help to compare the *contents* of a request with those of the previous one?
// 3. Can the table of replies differ between two servers that have applied the log up to the same index?
// 4. A client has heard nothing for ten seconds. Was its request executed?
// 5. A `Get` that is sent twice may be executed twice. Does that do any harm?
// 6. In our solution, every server replies to every client. What does that cost, and what does it save?
// 7. A million clients each sent one request and never came back. What is in each snapshot?
// 8. With five servers instead of three, can the store handle more reads per second?
//
// <details><summary>Short answers</summary>
//
// 1. The store mistakes it for an old request and does not execute it. Give the client a new name each time it starts. · 2. Two identical
//    requests may both be intended: Ann may want two coffees. · 3. No: the table depends only on the commands that have been applied. · 4.
//    The client cannot know: perhaps it was, perhaps it will be, perhaps it never will. · 5. No, as long as the client uses only one of the
//    replies: each value was correct at some moment between the first request and that reply. · 6. It costs two extra messages per request
//    with three servers, or four with five. In return, no server has to remember which clients are waiting for it. · 7. A million stored
//    replies, one per client. Real systems let idle sessions expire, and document the limit. · 8. No: every read still goes through the
//    single leader. If anything, the store handles fewer reads.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | exactly once | a request takes effect once, however often it is sent: the client retries until it gets a reply, and the service recognizes duplicates |
// | session | what a service remembers about one client, such as the number of its latest request and the reply to it |
//
// ## Further
//
// - Lesson 45 shows two cheaper ways to read: one uses heartbeats, the other a lease. Which method of your store would have to change to use them, and what would that method need to know from Raft?
// - Let clients send the next request before they have the reply to the previous one. Which numbers must the table keep now?
// - D. Ongaro's thesis, [*Consensus: bridging theory and practice*](https://github.com/ongardie/dissertation), explains in chapter 6 how clients register and how their sessions end.
