// %% [markdown] tags=["edition:6"]
// # 13 · RPC and threads
//
// **How can a client safely retry a request that may already have been carried out?**
//
// Ann and Bob each click a *like* button once, hear nothing, and try again.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.RpcFigures.*;
import static org.junit.jupiter.api.Assertions.*;
import distsys.algo.rigs.LikesRig;
import distsys.algo.rpc.*;
import distsys.run.Fault;
import distsys.testing.GradedTests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;

lesson("13-rpc-and-threads")

// %% jupyter={"source_hidden": true}
// Drawing: a lost request and a lost response
twoClicksThreeLikes()

// %% [markdown]
// Ann's request was lost, so her retry saves her like. Bob's request arrived and only the response was lost, so his retry counts again.
// Both saw the same silence and did the same thing. If this were a payment, Bob would have paid twice.
//
// You know the client's half of the cure from lesson 00: retry with the same ticket. Now we build the server's half.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 1: 20–30 min, 2: 25–45 min · the readings 40 min |
// | **Needs** | [00](../0-start-here/00-start-here.ipynb): nodes, clients and timeouts |
// | **Goals** | explain how a remote call works and fails; tell *at least once* from *at most once*; test and write a duplicate filter; make a write survive a crash |
// | **Assumptions** | The network loses, delays and duplicates messages. In section 5, the server also crashes and restarts, but its disk survives. |
//
// ## 1 · One click, two likes
//
// The server counts every request that reaches it, and responds.

// %%
class Counter extends Node<Object> {
    record Add() {}
    record Done() {}
    int likes;

    @Override protected void receive(NodeId from, Object request) {
        likes++;
        log("+1 for " + from);
        send(from, new Done());
    }
}
int likesIn(Run<Node<?>> run) { return ((Counter) run.node(0)).likes; }

// %% [markdown]
// Here is Bob's click again, this time on a healthy network. He sends his request up to twenty times, and waits 50 ms for a response each
// time. Can his click count twice even if *nothing* is lost? Click a message in the picture, and see what else a network can do to it.

// %%
Cluster<Node<?>> click(double loss) {      // loss: the share of messages lost
    return cluster(1, Counter::new).names("server").loss(loss)
        .client("Bob", bob -> bob.retry(20, bob.node(0), new Counter.Add(), ms(50)));
}
var calm = click(0).latency(constant(ms(10))).run();
calm.touch().title("Can one click count twice even if no message is lost?")
        .measure("likes", run -> likesIn(run))     // show this number after each change

// %% [markdown]
// <details><summary>Answer</summary>
//
// Yes. The network may duplicate the request. Or it may delay either message until Bob's timeout has passed, so that he retries.
// </details>
//
// Now let the network lose messages at random. How often does a click count twice?

// %%
var question = "A thousand such clicks, and one message in ten is lost. "
        + "How many likes are there?";
predict(question, "", "1,000", "about 1,010", "about 1,110", "about 1,230")

// %%
var clicks = click(0.1).seeds(1, 1_000).map(run -> likesIn(run));
int total = clicks.stream().mapToInt(likes -> likes).sum();
"%,d clicks became %,d likes".formatted(clicks.size(), total)

// %% jupyter={"source_hidden": true}
// The answer: the option that is nearest to what we measured
reveal(question, nearestOption(total, clicks.size()))

// %% [markdown]
// A lost request only costs time: Bob retries until one gets through. It is the lost *responses* that do harm. One in ten is lost, so about
// 100 of the 1,000 clicks are counted a second time. One in ten of those responses is lost too, which adds about 10 more likes, and so on.
// That makes about 1,110 on average, and any one sample is a little above or below.
//
// <!-- end of reveal -->

// %% tags=["check"]
{
    assert unluckyLikes() == 3 && unluckyClicks().lost() == 2 : unluckyClicks().text();
    long request = calm.events().stream().filter(e -> e.kind() == Kind.SEND && e.type().equals("Add")).findFirst().get().seq();
    long response = calm.events().stream().filter(e -> e.kind() == Kind.SEND && e.type().equals("Done")).findFirst().get().seq();
    assert likesIn(calm) == 1 && likesIn(calm.duplicating(request, ms(5))) == 2 : "a duplicate";
    assert likesIn(calm.delaying(request, ms(40))) == 2 && likesIn(calm.delaying(response, ms(40))) == 2 : "a delay";
    assert Math.abs(total - 1_111) < 30 && nearestOption(total, 1_000).equals("about 1,110") : total;
}

// %% [markdown]
// ## 2 · How it works
//
// Most programmers never see these messages. They write `likes.add("cat")`, as if `likes` were an ordinary object, although the likes are
// on another machine. This is a **remote procedure call** (RPC).
//
// The object `likes` is only a proxy, called a **stub**. It has the same methods as the real service, but all that they do is send a
// request and wait for the response. On the server, a **dispatcher** reads each request and calls the procedure that it names, the
// **handler**.
//
// A network carries only bytes, so the stub has to turn the call into bytes, and the dispatcher has to turn them back. These steps are
// **marshalling** (or *serialization*) and **unmarshalling**. It follows that the handler gets a *copy* of each argument: an address in the
// client's memory would mean nothing on another machine.

// %% jupyter={"source_hidden": true}
// Drawing: the four layers of one remote call
oneRemoteCall()

// %% [markdown]
// ### The dispatcher and the stub
//
// Let's build both, and leave the marshalling to the simulator. The server offers two procedures: one adds a like to a post, and the other
// counts a post's likes.

// %%
record Request(int number, String procedure, String post) {}
record Response(int number, int result) {}

class LikesServer extends Node<Request> {
    final Map<String, Integer> likes = new TreeMap<>();

    @Override protected void receive(NodeId client, Request request) {
        send(client, new Response(request.number(), handle(client, request)));
    }
    int handle(NodeId client, Request request) {
        return switch (request.procedure()) {          // the dispatcher
            case "add" -> add(request.post());
            case "count" -> count(request.post());
            default -> throw new IllegalArgumentException("unknown procedure");
        };
    }
    int count(String post) { return likes.getOrDefault(post, 0); }
    int add(String post) { likes.put(post, count(post) + 1); return count(post); }
}

// %% [markdown]
// The stub sends a request until it gets a response or runs out of attempts. Like Bob above, it runs on a `Client`, which, unlike a node,
// can wait: `call` blocks until a message arrives or time runs out. The stub gives each call a number, its **request id**, like the ticket
// in lesson 00.

// %%
class LikesStub {
    final Client client;
    final int attempts;
    int number;

    LikesStub(Client client, int attempts) {
        this.client = client;
        this.attempts = attempts;
    }
    int add(String post) { return call("add", post); }
    int count(String post) { return call("count", post); }

    int call(String procedure, String post) {
        number++;                          // every retry carries the same number
        var request = new Request(number, procedure, post);
        NodeId server = client.node(0);
        for (int i = 0; i < attempts; i++) {
            try {                          // send, and wait for the next message
                var response = (Response) client.call(server, request, ms(50));
                if (response.number() != number) continue;     // RULE 1: match the id
                return response.result();
            } catch (Client.TimedOut silence) { /* retry */ }
        }
        throw new Client.TimedOut("no response: the outcome is unknown");
    }
}

// %% [markdown]
// Why compare the ids? Because the server's next message may answer an earlier request. Suppose that Bob likes the cat, and then asks how
// many likes the dog has. On a slow network, his stub sends the first request twice, so a second response about the cat is still on its way
// when he asks about the dog.
//
// Here is that story without the line marked `RULE 1`, and then with it.

// %%
var matching = ruleSwitch(1, () -> cluster(1, LikesServer::new).names("server")
        .client("Bob", bob -> {
            var likes = new LikesStub(bob, 20);
            likes.add("cat");                          // a remote call
            bob.log("dog: " + likes.count("dog"));     // and another
        }).latency(constant(ms(40))).run())
    .check("the dog has no likes", run -> lastLog(run).equals("dog: 0"))
    .show(run -> responses(run));
matching

// %% [markdown]
// Without the rule, Bob is told that the dog has two likes, which is really the cat's count. With it, he gets the right response. But look
// at that count: the cat has two likes for one click. That is the problem we came to solve.
//
// ## 3 · Three guarantees
//
// When a call times out, all that the stub has seen is silence. Any of these may have happened:
//
// | what happened | was the call carried out? |
// |---|---|
// | the request was lost, or the server crashed before it ran the handler | no |
// | the server ran the handler and then crashed, or the response was lost | yes |
// | the network or the server is just slow | perhaps already, perhaps later |
//
// The client cannot tell these apart. If it gives up, the call may never be carried out. If it retries, the call may be carried out twice.
// No client can escape that choice without the server's help.
//
// ### Retry: at least once
//
// A client that retries until it gets a response knows that the call was carried out **at least once**. For `count("cat")`, that is all we
// need, since reading twice does no harm. It also seems enough for a call that sets a traffic light to green, because setting it twice is
// the same as setting it once. Such a call is **idempotent**. But watch what a slow network can do:
//
// 1. The client calls `set("green")`. The request is delayed, so the stub retries, and the retry succeeds.
// 2. The client calls `set("red")`, which succeeds too.
// 3. The delayed request arrives. The light is green, although the client's last call made it red.
//
// So *at least once* is enough only if repeating a call does no harm **and** no late copy can undo a newer call.
//
// ### Filter duplicates: at most once
//
// To protect the light and the likes, the server must recognize a request that it has seen before. It cannot go by the contents, because
// Bob may really want to call `add("cat")` twice. The request id is better: it is new for each call, and the same for each retry. But Ann's
// stub counts from 1 too, so the server adds the client's name, as in "Bob #1". Together, they are the request's **idempotency key**.
//
// And what should the server do with a duplicate? If it just ignored it, Bob would retry forever: he is asking again because he has no
// result. So the server saves each result in a table, and sends it again. This is a **duplicate filter**.

// %%
class FilteringServer extends LikesServer {
    final Map<String, Integer> saved = new TreeMap<>();        // results, by key

    @Override int handle(NodeId client, Request request) {
        String key = client + " #" + request.number();
        if (saved.containsKey(key)) return saved.get(key);     // RULE 2: never twice
        int result = super.handle(client, request);
        saved.put(key, result);
        return result;
    }
}

// %% [markdown]
// Let's compare three designs on a network that loses one message in five.

// %%
double loss = 0.2;
int attempts = 20;                         // the most that a retrying client makes
List<Integer> likesPerClick(Supplier<LikesServer> server, int attempts, double loss) {
    return cluster(1, server).loss(loss).client("Bob", bob -> {
        try { new LikesStub(bob, attempts).add("cat"); }
        catch (Client.TimedOut unknown) { bob.log("gives up"); }
    }).seeds(1, 200).map(run -> ((LikesServer) run.node(0)).count("cat"));
}
timesCounted(likesPerClick(LikesServer::new, 1, loss),
        likesPerClick(LikesServer::new, attempts, loss),
        likesPerClick(FilteringServer::new, attempts, loss))

// %% [markdown]
// Without retries, some clicks never count, and with retries some count twice. Only retries and the filter together count each click once.
// *Try it:* allow just two attempts. Which guarantee survives?
//
// Why does the filter work? All copies of a request have the same key. The server handles one request at a time, so the first copy to
// arrive runs the handler and saves the result before any other is looked at. Every later copy, including the late "green", finds the key
// and runs nothing. So the handler runs **at most once**, even if the client gives up. And if the client does get a response, the handler
// has run **exactly once**.
//
// ### Your turn: test someone else's server
//
// Before you write such a filter, test one. A colleague's server counts the likes of one post, and makes these promises:
//
// 1. **Each request counts once.** Ann and Bob each number their own requests. Copies may arrive in any order, and however late.
// 2. **Every copy gets the same response:** the count just after that like. Only a crash can keep it from coming.
// 3. **Both survive a power cut,** at any moment. Once a response has arrived, its like is never lost. Without a response, the like may or
//    may not have counted.
//
// Write ordinary [JUnit](https://junit.org) tests. Each one gets a new server, and plays the clients, the network and the power supply:
//
// | call | what happens |
// |---|---|
// | `server.like("Ann", 1)` | one copy of Ann's request 1 arrives. Returns the response, or `null` if none comes |
// | `server.likeAndCrash("Ann", 1, steps)` | the same, but the power fails after that many *steps*, and the server restarts. A step is a response, or a wait until the disk has saved something, and a request takes at most three |
// | `server.restart()` | the power fails between two requests |
// | `server.pause(Duration.ofDays(1))` | simulated time passes, at no cost |
// | `server.count()` | returns the number of likes |
//
// We run your tests on thirteen hidden designs. All must pass on the four right ones, or they earn nothing, so assert only what is promised.
// You earn points for each of the nine wrong ones that breaks a promise in a test, and makes that test fail.
//
// Replace the line that throws with a test, and add more methods. To repeat a test for several numbers, mark it
// `@ParameterizedTest @ValueSource(ints = {0, 1, 2})`, and give it an `int` as its first parameter. You may have 100 tests, of 100 calls
// each.

// %%
class LikesTest implements GradedTests {
    @Test void theFirstLikeCounts(LikesRig server) {
        assertEquals(1, server.like("Ann", 1));
    }

    @Test void aRetryGetsTheFirstResponse(LikesRig server) {
        // BEGIN SOLUTION
        assertEquals(1, server.like("Ann", 1));
        // The same number from another client, and a count that has moved on.
        assertEquals(2, server.like("Bob", 1));
        assertEquals(3, server.like("Ann", 2));
        // A table that drops old responses has dropped this one by now.
        server.pause(Duration.ofDays(1));
        assertEquals(1, server.like("Ann", 1));
    }

    @Test void anOvertakenRequestCounts(LikesRig server) {
        server.like("Ann", 2);
        assertEquals(2, server.like("Ann", 1));
    }

    @ParameterizedTest @ValueSource(ints = {0, 1, 2, 3})
    void aCrashAtAnyStep(int steps, LikesRig server) {
        // Silence promises nothing, so the count is known only after a response.
        if (server.likeAndCrash("Ann", 1, steps) != null) assertEquals(1, server.count());
        assertEquals(1, server.like("Ann", 1));
        assertEquals(1, server.count());
        // END SOLUTION
    }
}

// %%
grade("13-tests", LikesTest.class)

// %% [markdown]
// ### Your turn: asked twice, done once
//
// Now write a duplicate filter that works for any service. It sits on the server, between the network and the code that does the work. Such a
// go-between is also called a *server stub*, hence the name `MyStub`.
//
// Its method `handle(client, number, heard, work)` is called whenever a request arrives. Each client numbers its requests 1, 2, 3, …
// Several may be in flight at the same time, and they may overtake each other. To carry out the request, call `work.get()`. It returns the
// response (the *answer*, in the exercise's code), which can be `null`.
//
// **Stage 1: filter duplicates.** Call `work.get()` only once per request, and return the same response for every copy. The class has a
// table for the responses, `answers`, in which each client needs a map of its own. Leave `heard` and the rest of the class for the later
// stages.

// %%
class MyStub implements Stub {
    final Map<String, TreeMap<Integer, Object>> answers = new TreeMap<>();  // by client, by number
    final Map<String, Integer> forgotten = new TreeMap<>();                 // by client: all up to this number

    @Override public Object handle(String client, int number, int heard, Supplier<Object> work) {
        // BEGIN SOLUTION
        // Each client numbers its own requests, so each needs its own table.
        var mine = answers.computeIfAbsent(client, _ -> new TreeMap<>());
        // Keep the highest heard, because a late copy carries an old one.
        int upTo = forgotten.merge(client, heard, Math::max);
        // The client has these responses, and will never need them again.
        mine.headMap(upTo, true).clear();
        // Without this, a late copy of a forgotten request would look new.
        if (number <= upTo) return null;
        // containsKey, because a stored response can be null
        if (!mine.containsKey(number)) mine.put(number, work.get());
        // A retry needs the response too: the first one may have been lost.
        return mine.get(number);
        // END SOLUTION
    }

    @Override public int remembered() {
        // BEGIN SOLUTION
        // answers.size() would count the clients, not their responses.
        return answers.values().stream().mapToInt(all -> all.size()).sum();
        // END SOLUTION
    }
}

// %%
grade("13-once", MyStub.class)

// %% [markdown]
// ## 4 · When can the server forget?
//
// Your table grows with every request, until the server runs out of memory. It could drop responses after ten minutes, but then a retry
// after eleven would be carried out again. Only the client knows when it will stop asking, so the client has to say so.
//
// When Ann sends request 2, she adds, "I have heard the response to request 1." The server can then forget that response. A confirmation
// like this, that something has been received or done, is an **acknowledgement**. Ours is just a number, `heard`, that travels with each
// request.

// %% tags=["check"]
// For the recordings: Ann sends numbered requests to a server stub; the first copy can be held up
record Numbered(int number, int heard) {}
class StubServer extends Node<Numbered> {
    final transient Stub stub;
    int done;

    StubServer(Stub stub) { this.stub = stub; }

    @Override protected void receive(NodeId client, Numbered request) {
        int before = done;
        Object result = stub.handle(client.name(), request.number(), request.heard(), () -> ++done);
        log((done > before ? "runs #" : "skips #") + request.number() + ", table size " + stub.remembered());
        if (result != null) send(client, new Counter.Done());
    }
    static Run<Node<?>> serve(Supplier<Stub> stub, int requests, Fault... faults) {
        return cluster(1, () -> new StubServer(stub.get())).names("server").client("Ann", ann -> {
            for (int n = 1; n <= requests; n++) ann.retry(20, ann.node(0), new Numbered(n, n - 1), ms(50));
        }).latency(constant(ms(10))).fault(faults).run();
    }
}

// %% tags=["recorded"]
// Recorded: each request lets the server forget the response before it
var tidy = StubServer.serve(MyStub::new, 3);
assert lastLog(tidy).equals("runs #3, table size 1") : lastLog(tidy);
calls(tidy).title("Three requests, but the table never holds more than one response").subtitle("#1 to #3 are request ids")

// %% [markdown]
// ### Stage 2: forget
//
// `heard` means: "I have received the responses to all my requests up to and including this number." Forget those
// responses right away, and keep all others. On a `TreeMap`, `headMap(n, true).clear()` removes all keys up to `n`.
//
// Also write `remembered()`, which returns the number of responses that you are storing, for all clients together.

// %%
grade("13-once", MyStub.class)

// %% [markdown]
// Forgetting has opened a hole. Ann will never *send* request 1 again, but a copy of it may still be in flight. When it arrives, a server
// that has passed stage 2 finds nothing in its table, and takes it for a new request.

// %% tags=["recorded"]
// Recorded: a late copy fools a stub that only forgets
var fooled = StubServer.serve(() -> new MyStub() {
    @Override public Object handle(String client, int number, int heard, Supplier<Object> work) {
        forgotten.clear();
        return super.handle(client, number, heard, work);
    }
}, 2, new Fault.Late(ms(0), ms(1), "Numbered", ms(100)));
assert ((StubServer) fooled.node(0)).done == 3 && lastLog(fooled).startsWith("runs #1") : lastLog(fooled);
calls(fooled).violation(lastBeforeLog(fooled, Kind.DELIVER, "Numbered").seq(), "request 1 is carried out again")
        .title("The server forgets request 1, and then runs its late copy").subtitle("#1 and #2 are request ids")

// %% [markdown]
// ### Stage 3: late copies
//
// If you have no response stored for a request, it is either new or forgotten. To tell which, you only need to know how far you have
// forgotten, and that is one number per client. Keep it in `forgotten`. For a late copy of a forgotten request, do no work, store nothing,
// and return `null`. Beware: a late copy carries an old `heard`, from the time when it was sent.

// %%
grade("13-once", MyStub.class)

// %% [markdown]
// ## 5 · The server crashes
//
// So far, the likes and the table are only in memory. Let Bob like the cat and get his response. Then the server loses power at 30 ms, and
// **restarts** at 50 ms as a new object with empty fields. Finally, Bob asks for the count.

// %%
Run<Node<?>> powerCut(Supplier<LikesServer> server) {
    return cluster(1, server).names("server").client("Bob", bob -> {
        var likes = new LikesStub(bob, 20);
        bob.log("cat: " + likes.add("cat"));
        bob.pause(ms(40));                             // wait for 40 ms
        bob.log("cat: " + likes.count("cat"));
    }).latency(constant(ms(10))).crash(0, ms(30), ms(50)).seed(2).run();
}
survival(powerCut(FilteringServer::new))

// %% [markdown]
// The like is gone, and no retry will bring it back, because Bob was told that it had counted. Once a server has acknowledged a write, that
// write should be **durable**: still there after a crash.
//
// So the server writes its state to its `disk()`, and reads it back when it starts. On our disk, each `write` happens completely or not at
// all. But there is a catch, and real computers have it too. To save time, the operating system keeps writes in memory, and moves them to
// the disk later. A power cut in between loses them. Only **`sync()`**, known as `fsync` on Linux, waits until they are really there.

// %%
class DurableServer extends FilteringServer {
    record State(Map<String, Integer> likes, Map<String, Integer> saved) {}

    @Override protected void start() {
        var empty = new State(Map.of(), Map.of());     // for the very first start
        State state = disk().read("state", empty);
        likes.putAll(state.likes());
        saved.putAll(state.saved());
    }
    @Override int handle(NodeId client, Request request) {
        int result = super.handle(client, request);
        disk().write("state", new State(new TreeMap<>(likes), new TreeMap<>(saved)));
        disk().sync();                                 // RULE 3: sync, then respond
        return result;
    }
}

// %%
var syncing = ruleSwitch(3, () -> powerCut(DurableServer::new))
    .check("the like survives", run -> lastLog(run).equals("cat: 1"))
    .show(run -> diskWrites(run));
syncing

// %% [markdown]
// Without the sync, a write may or may not survive, and in this run it does not. With it, whatever Bob has been told is on disk.
//
// <details><summary>What a sync costs</summary>
//
// A real sync takes roughly 0.1 to 10 ms, so busy servers batch several requests into one sync.
// </details>
//
// Notice that the likes and the table go to disk in *one* write. Would two be just as good? Find out in this optional puzzle.

// %% tags=["recorded"]
// Level: Extra safe
distsys.levels.Levels.named("extra-safe")

// %% [markdown]
// <details><summary>What goes wrong</summary>
//
// A crash between two writes keeps only one of them, so a retry either counts again or confirms a like that no longer exists.
// </details>
//
// ## 6 · What a remote call hides
//
// Here is our whole design, step by step. Such an agreement between machines is a **protocol**.
//
// 1. The client gives each call a new request id, and resends it with that id until the matching response arrives.
// 2. If the server finds the id in its table, it resends the saved response. If it has forgotten it (step 4), it ignores the late copy.
// 3. Otherwise it runs the handler, saves the data, the table and `forgotten` in one atomic step, syncs, and only then responds.
// 4. The client acknowledges responses in later requests, and the server forgets them.
//
// | a call is carried out | if the client | and the server |
// |---|---|---|
// | **at least once** | retries until it gets a response | does whatever it is asked |
// | **at most once** | may give up, and keeps the request id if it retries | filters duplicates, even after a crash |
// | **exactly once** | retries with the same request id until it gets a response | filters duplicates, even after a crash, and eventually responds |
//
// So *exactly once* describes the effect: the message itself may arrive many times. The guarantee also has limits. If the server never
// comes back, no protocol can tell the client what happened. And two calls must never share a key, so a client that restarts and counts
// from 1 again needs a new name.
//
// We also relied on a server that handles one request at a time. A real one usually handles many, each in a **thread** of its own, and all
// its threads share the table. Two copies of a request could then both look there, both find nothing, and both run the handler. The cure is
// a **lock**, which only one thread can hold at a time. While it holds the lock, the first thread looks up the key and marks it as
// *pending*. The second finds that mark, and waits for the result. The optional [section on threads](#Threads) has the details.
//
// In short, a remote call only looks like a local one. It takes thousands of times as long, and it may have been carried out even though it
// reported an error.
//
// <details><summary>What libraries do about that</summary>
//
// Go's RPC package gets *at most once* cheaply: it never retries, and TCP, the Internet's usual protocol for connections, discards the
// network's duplicates. Payment services such as Stripe let the caller supply an idempotency key. Find out what your library does.
// </details>
//
// ## What to remember
//
// 1. **A retry may repeat the work.** A client cannot tell a lost request from a lost response.
// 2. **Exactly once takes both sides.** The client retries with the same key, and the server filters duplicates.
// 3. **Sync before you respond.** Save the filter's table together with the data.
//
// Test yourself, and then try [the readings](#The-readings):
//
// 1. Is "delete file 7" idempotent? What about "delete the oldest file"?
// 2. A client crashes, restarts and numbers its requests from 1 again. What does a server do that filters duplicates by client name and
//    request id?
// 3. A server counts a like, and syncs the count together with its duplicate filter's table. It crashes before it responds, and restarts.
//    What happens to the client's retry?
// 4. Does a duplicate filter that never writes to disk guarantee *at most once* if its server can restart?
//
// <details><summary>Answers</summary>
//
// 1. The first is idempotent; the second is not.
// 2. It mistakes the new requests for old ones and does not carry them out. Worse, it may return the response to an old request as if the
//    new one had succeeded. So a client needs a new name each time it starts.
// 3. The restarted server reads its table, finds the key, and returns the saved result. The like counts once.
// 4. No. Its table is only in memory, so a retry after the crash is carried out again.
// </details>
//
// ## The next problem
//
// Our client retries until the server responds. If the server is dead, the client should try another server; if it is only slow, both
// servers might then do the work. What can we do if dead and slow look alike? That is the question of [lesson 14](14-failure-modes.ipynb).
//
// To try today's ideas on a service of your own first, take [lesson 13b](13b-your-own-service.ipynb), the next stop on the route
// `production`.

// %% tags=["check"]
{
    double[] once = outcomes(likesPerClick(LikesServer::new, 1, loss)), retried = outcomes(likesPerClick(LikesServer::new, 20, loss));
    assert once[0] > 10 && once[2] == 0 && retried[0] == 0 && retried[2] > 10 : Arrays.toString(once) + Arrays.toString(retried);
    assert outcomes(likesPerClick(FilteringServer::new, 20, loss))[1] == 100 : "the filter";
    double[] impatient = outcomes(likesPerClick(FilteringServer::new, 2, loss));
    assert impatient[0] > 0 && impatient[2] == 0 : "two attempts: at most once, but not at least once";
    assert matching.text().contains("taken for the response to #2") : matching.text();
    assert syncing.text().matches("(?s).*but not synced.*written and synced.*") : syncing.text();
    assert lastLog(powerCut(FilteringServer::new)).equals("cat: 0") : "a like in memory";
    assert matching.text().matches("(?s).*“dog: 2”.*“dog: 0”.*") : matching.text();
    assert syncing.text().matches("(?s).*up with “cat: 0”.*up with “cat: 1”.*") : syncing.text();
    for (int effects = 0; effects < 2; effects++) {    // a crash just before the sync, and one just after it
        var run = cluster(1, DurableServer::new).client("Bob", bob -> bob.log("cat: " + new LikesStub(bob, 20).add("cat")))
                .crash(0, ms(0), ms(30), effects).run();
        assert run.sent("Request") == 2 && lastLog(run).equals("cat: 1") : run.text();
    }
}

// %% tags=["check"] without="RULE 2"
assert outcomes(likesPerClick(FilteringServer::new, 20, 0.2))[2] > 10 : "no duplicates";

// %% [markdown]
// ## Going further

// %% [markdown]
// ### The messages: marshalling
//
// Both sides must agree on a **wire format**. Ours has four bytes for the request id, a number that the stub gives each call. Then come
// the procedure's name and its argument, each as a two-byte length followed by the text in UTF-8. We write bytes in hexadecimal.

// %%
record Call(int id, String procedure, String argument) {
    String marshal() {
        var out = ByteBuffer.allocate(1024).putInt(id);
        for (String text : List.of(procedure, argument)) {
            byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
            out.putShort((short) utf8.length).put(utf8);
        }
        return HexFormat.ofDelimiter(" ").formatHex(out.array(), 0, out.position());
    }
    static Call unmarshal(String bytes) {
        var in = ByteBuffer.wrap(HexFormat.ofDelimiter(" ").parseHex(bytes));
        return new Call(in.getInt(), readText(in), readText(in));
    }
    static String readText(ByteBuffer in) {
        byte[] utf8 = new byte[in.getShort()];
        in.get(utf8);
        return new String(utf8, StandardCharsets.UTF_8);
    }
}
String wire = new Call(1, "add", "cat").marshal();
System.out.println("on the wire:  " + wire + "\nunmarshalled: " + Call.unmarshal(wire));

// %% [markdown]
// | `00 00 00 01` | `00 03` | `61 64 64` | `00 03` | `63 61 74` |
// |---|---|---|---|---|
// | request id 1 | three bytes follow | `add` | three bytes follow | `cat` |
//
// Without the lengths, the server could not tell where `add` ends and `cat` begins.
//
// Notice that the server gets a *copy* of the argument: if the handler changes it, the client's object stays as it was. A reference is only
// an address in the client's memory, so an RPC library sends the data that it points to. A function, a lock or an open file generally
// cannot be passed at all.
//
// Real stubs, with their marshalling, are usually generated from a description of the interface. A real client must also find its server,
// which is called **binding**: it is given a host and port, or asks a name server. That server may be running a different version.
//
// ### Threads
//
// A stub blocks until its response arrives, and the program should do something useful in the meantime. A **thread** is one sequence of
// execution within a program. Each thread has its own stack and its own position in the code, but all threads share the program's memory.
// There are three reasons to use them:
//
// - **I/O concurrency:** while one thread waits for the network or a disk, others run. Ten calls of 100 ms take a second in a row, but
//   about 100 ms in ten threads, even on one processor core.
// - **Parallelism:** threads can compute on several cores at the same time.
// - **Convenience:** a background task, such as checking a server every second, can be a simple loop of its own.
//
// The alternative is **event-driven** code, like this course's nodes: one loop takes the next message or timer and runs a short handler.
// That gives I/O concurrency without the cost of threads. But one loop uses only one core, and each task must be cut into handlers that
// keep its progress in fields.
//
// #### Races and locks
//
// MIT's distributed systems course demonstrates threads with a web **crawler**, which fetches a page and then follows each link on it. It
// should fetch many pages at a time, fetch each page only once although links form cycles, and know when it has finished. So the threads
// share a set of the pages that they have `seen`, and each runs these lines:
//
//     if (seen.contains(page)) return;       // read
//     seen.add(page);                        // write
//     fetch(page);
//
// With one thread, this is correct. With two, the steps can interleave in any order. To see them all, we model the memory for one page as a
// node, and each read or write as a message. `explore` then tries every order, and looks for one in which both threads fetch the page.

// %%
class Memory extends Node<Object> {
    record Read() {}
    record Write() {}
    record TestAndSet() {}                 // read and write in one step
    record Value(boolean seen) {}
    boolean seen;

    @Override protected void receive(NodeId thread, Object step) {
        if (!(step instanceof Write)) send(thread, new Value(seen));
        if (!(step instanceof Read)) seen = true;
    }
}
class Fetcher extends Node<Memory.Value> {
    final Object check;                    // a Read or a TestAndSet
    boolean fetches;

    Fetcher(Object check) { this.check = check; }

    @Override protected void start() { send(members().getFirst(), check); }
    @Override protected void receive(NodeId memory, Memory.Value value) {
        fetches = !value.seen();
        if (fetches) send(memory, new Memory.Write());
    }
}

// %%
Exploration<Node<?>> twoThreads(Object check) {
    return explore(1, Memory::new).with(2, () -> new Fetcher(check))
        .names("memory", "thread1", "thread2")
        .always("fetched once", state -> state.nodes().stream()
            .filter(node -> node instanceof Fetcher f && f.fetches).count() < 2);
}
drawn(twoThreads(new Memory.Read()))       // try new Memory.TestAndSet()

// %% [markdown]
// Thread 2 reads in the gap between thread 1's read and its write. This is a **race condition**: the result depends on the timing. Even
// `n = n + 1` has such a gap, in which two threads can both read 5 and then both write 6. Races are hard to find by testing, because most
// orders give the right result.
//
// To close the gap, the read and the write must be one indivisible step; that is, they must be **atomic**. *Try it:* with `TestAndSet`,
// whichever thread comes second finds the mark, and the search finds no bad order.
//
// The usual way to make several steps atomic is a **lock**, or *mutex*. Only one thread can hold it at a time, and any other that wants it
// waits. In Java, a `synchronized` block holds a lock:
//
//     synchronized (seen) {
//         if (seen.contains(page)) return;
//         seen.add(page);
//     }
//     fetch(page);                           // outside, or the threads would fetch one at a time
//
// One lock must span both steps; locking each separately leaves the gap open. The lock also protects the set itself, which two simultaneous
// updates could corrupt. Our crawler takes a shortcut: a concurrent set, whose `add` is an atomic test-and-set. It returns whether the
// element was new.

// %%
Map<String, List<String>> web = Map.of(    // each page, and the links on it
        "/", List.of("/pkg/", "/cmd/"),
        "/pkg/", List.of("/", "/cmd/", "/pkg/fmt/", "/pkg/os/"),
        "/pkg/fmt/", List.of("/", "/pkg/"),
        "/pkg/os/", List.of("/", "/pkg/"));
List<String> linksOn(String page) { return web.getOrDefault(page, List.of()); }

class Crawler {
    final Set<String> seen = ConcurrentHashMap.newKeySet();
    final List<String> fetched = Collections.synchronizedList(new ArrayList<>());

    Void crawl(String page, ExecutorService threads) throws Exception {
        if (!seen.add(page)) return null;              // check and write in one step
        fetched.add(page);
        var children = new ArrayList<Future<?>>();
        for (String link : linksOn(page))
            children.add(threads.submit(() -> crawl(link, threads)));  // a new thread
        for (var child : children) child.get();        // wait until it has finished
        return null;
    }
}
var crawler = new Crawler();
try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
    crawler.crawl("/", threads);
}
System.out.println("fetched: " + crawler.fetched.stream().sorted().toList());

// %% [markdown]
// The crawler fetches each address once, in whatever order the threads run: four pages and the broken link `/cmd/`. It starts ten threads,
// one for each link. These are *virtual* threads, which are so cheap that a program can have a million of them.
//
// #### Waiting and deadlock
//
// Threads also need **coordination**: a way to wait for each other without using the processor. Here each call waits for its children, as
// Go's `WaitGroup` would, so the first call returns only when the whole crawl is over.
//
// Waiting brings its own danger, **deadlock**: a cycle of threads, each waiting for the next. One thread holds lock A and wants B, while
// another holds B and wants A. Taking locks in one fixed order prevents this. The cycle can also pass through RPCs, so avoid holding a lock
// during a remote call.
//
// ### Channels instead of locks
//
// The other way to avoid a race is not to share the data. A **channel** passes values from one thread to another. The receiver waits until
// there is a value; with an unbuffered channel, which is Go's default and Java's `SynchronousQueue`, the sender also waits for the
// receiver. Here one coordinator owns `seen`, and each worker fetches one page and sends back its links.

// %%
Set<String> coordinate(ExecutorService threads) throws InterruptedException {
    var channel = new SynchronousQueue<List<String>>();
    var seen = new TreeSet<String>();      // only this thread touches it: no lock
    var links = List.of("/");
    for (int workers = 0; ; workers--) {   // workers that have yet to report
        for (String page : links) {
            if (!seen.add(page)) continue;
            workers++;
            threads.submit(() -> { channel.put(linksOn(page)); return null; });
        }
        if (workers == 0) return seen;
        links = channel.take();            // wait for one worker's report
    }
}

// %%
try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
    System.out.println("fetched: " + coordinate(threads));
}

// %% [markdown]
// Each worker sends exactly one list, even an empty one, so the coordinator can count the workers that have yet to report. When there are
// none, no new link can turn up, and the crawl is over. The lists need no lock either: a worker touches its list only before sending it,
// and the coordinator only after receiving it. Most problems can be solved in either style. Locks suit shared state, such as a server's
// table; channels suit handing over work and waiting for results.
//
// In either style, test with a *race detector*, such as Go's `-race`. It reports unsynchronized accesses to memory even in a run whose
// output is correct. But it misses a gap between two steps that are each locked separately.

// %% tags=["check"]
{
    assert wire.equals("00 00 00 01 00 03 61 64 64 00 03 63 61 74") && Call.unmarshal(wire).equals(new Call(1, "add", "cat")) : wire;
    assert twoThreads(new Memory.Read()).hasViolation() && twoThreads(new Memory.TestAndSet()).holds("fetched once") : "the race";
    var addresses = List.of("/", "/cmd/", "/pkg/", "/pkg/fmt/", "/pkg/os/");
    assert crawler.fetched.stream().sorted().toList().equals(addresses) : crawler.fetched;
    assert addresses.stream().mapToInt(page -> linksOn(page).size()).sum() == 10 && web.size() == 4 : "ten links, four pages";
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
        assert List.copyOf(coordinate(threads)).equals(addresses) : "with a channel";
    }
}

// %% [markdown]
// ### The readings
//
// - MIT 6.824, [*Lecture 2: Infrastructure: RPC and threads*](https://pdos.csail.mit.edu/6.824/notes/l-rpc.txt), with the
//   [crawler](https://pdos.csail.mit.edu/6.824/notes/crawler.go) and a [key-value server](https://pdos.csail.mit.edu/6.824/notes/kv.go) in
//   Go. 30 minutes. [Lecture 1](https://pdos.csail.mit.edu/6.824/notes/l01.txt) is good preparation for lesson 21.
// - Go's package [net/rpc](https://pkg.go.dev/net/rpc): the first page of its documentation. 10 minutes.

// %% [markdown] tags=["written:13-reading"]
// **Read lecture 2 and answer these questions,** in one or two sentences each.
//
// 1. What does Go's RPC package do if no response arrives?
// 2. When is *at least once* enough?
// 3. The concurrent crawler comes in two versions, one with a lock and one with channels. What does the channel replace?
//
// <details><summary>Our answers, and three points yours should cover. Write yours first.</summary>
//
// **1.** It waits, without a timeout of its own. If the connection breaks, it returns an error and does not retry. This gives *at most
// once*, and the caller does not know whether the request was carried out. **2.** When carrying out a request twice has the same effect as
// carrying it out once and no late copy can undo a newer request, or when the application detects duplicates. **3.** It replaces the lock
// on the shared table of fetched pages: a single thread owns the table, and the others tell that thread what they have found.
//
// **Score yourself**, one point for each of these:
//
// 1. An error does not tell you whether the request was carried out.
// 2. *At least once* is enough for idempotent requests.
// 3. With channels, one thread owns the data, so no lock is needed.
// </details>

// %% [markdown]
// ### More questions
//
// 1. Which is worse for a bank: *at least once*, or *at most once* without retries?
// 2. Why can't a server simply keep all responses for ten minutes?
// 3. A call fails after 2 s. Name three things that may have happened.
// 4. Two threads each add 1 to a number a thousand times, without a lock. What can the result be?
// 5. Why does `crawl` use a single `add`, and not `contains` followed by `add`?
// 6. Your library retries on its own, up to three times. What must be true of every call you make with it?
//
// <details><summary>Short answers</summary>
//
// 1. Both are bad: the first can make a payment twice, and the second can leave you unsure whether it was made at all.
// 2. It can, but then a copy that arrives after eleven minutes is carried out again.
// 3. The request was lost; or it was carried out and the response was lost; or it is still on its way and will be carried out later.
// 4. Anything from 2 to 2,000. A thread that pauses between its read and its write wipes out all that the other adds in the meantime.
// 5. Another thread could add the same page between the two calls.
// 6. Either repeating the call does no harm, or the server recognizes repeated requests.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | remote procedure call (RPC) | a request to another machine, written like an ordinary local call |
// | stub | code that stands in for the other side of a remote call: it turns calls into messages, or messages into calls |
// | marshalling | turning values into bytes that can be sent; also called serialization |
// | idempotent | doing it twice is the same as doing it once |
// | durable | still there after a crash |
// | sync | makes everything written so far durable (on Linux: `fsync`); before it, a crash may lose it |
// | thread | one sequence of execution within a program; it has its own stack and shares memory with the other threads |
// | race | a race condition: two threads or nodes act at the same time, and the result depends on which is first |
// | at least once | no request or message is left out, but after a retry or a crash some are processed again |
// | at most once | no request or message is processed twice, but after a loss or a crash some are left out |
// | exactly once | a request takes effect once, however often it is sent: the client retries until it gets a reply, and the service recognizes duplicates |
// | idempotency key | a number on a request by which a server recognizes a repeated one; it makes any request safe to repeat |
// | acknowledgement | the receiver's confirmation that it has something; how much this promises depends on the service |
//
// ### Further
//
// - In section 1, set Bob's timeout to 5 ms instead of 50. How many likes are there if no message is lost?
// - Use `MyStub` in `FilteringServer`. What must `Request` and the client's stub gain?
// - [gRPC's page on retries](https://grpc.io/docs/guides/retry/): which calls does gRPC retry on its own?
