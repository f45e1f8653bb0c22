// %% [markdown] tags=["edition:6"]
// # 02 · The workbench and an echo server
//
// **How do you test a program whose bugs appear only when requests overlap or the network fails?**
//
// A unit test rarely arranges either. Today you will meet a tool that arranges both, write your first server for it, and learn when to
// distrust a test that passes.
//
// | | |
// |---|---|
// | **Time** | @reading · exercises 20–35 min |
// | **Needs** | [00](00-start-here.ipynb): cells, nodes, seeds and virtual time |
// | **Goals** | explain what goes over the wire in Maelstrom's protocol; write a node that speaks it; test it under load; tell what a test shows and what it had no chance to show |
// | **Assumptions** | network: loses messages where a section says so · processes: none fails, except in section 7 · timing: messages may take any time, so clients use timeouts |
//
// **Session 2 of the crash course** (week 1).

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.WorkbenchFigures.*;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.*;
import distsys.algo.echo.*;
import distsys.algo.glomers.*;
import java.time.Duration;

lesson("02-crash-workbench")

// %% [markdown]
// ## 1 · The same program, tested twice
//
// A colleague has written `Hasty`, a *key-value store*: each key holds a number, which clients can read or write. They can also
// compare-and-set it, as in lesson 00: "set this key to 2, but only if it holds 0". We call that a `cas` for short. Is the store correct?
//
// Let's start two `Hasty` nodes, and send them random requests for 20 seconds of virtual time. `workload` sets up such a test, and
// `"lin-kv"` names the one for key-value stores.

// %%
var kvTest = workload("lin-kv", Hasty::new).nodes(2).latency(ms(5));
kvTest.rate(2).run()                    // 2 requests a second

// %% [markdown]
// The line that matters is `valid`, and it has no complaint. (About a quarter of the requests did not succeed, but that is no bug: most
// were a `cas` that found another number.) Now we test exactly the same program again, and only send the requests faster.

// %%
kvTest.rate(200).run()

// %% [markdown]
// This time client 1 (*process 1* to the checker) has read key 0 and got 2, when the key should have held 1. The bug was there all along,
// but the first test gave it almost no chance to appear. We will track it down in section 8. First there is a more basic puzzle: the
// requests were random, so how did the test know what the read should return?
//
// ## 2 · How it works
//
// A unit test compares an answer with the expected one. But if two clients write at the same time, either may win, so there is no single
// expected answer. A **workbench** therefore works the other way round. It sends many random requests, records everything that the clients
// saw, and asks afterwards: *could a correct program have given these answers?*
//
// Ours follows [Maelstrom](https://github.com/jepsen-io/maelstrom), Kyle Kingsbury's workbench for learning about distributed systems, on
// which the challenges at [fly.io/dist-sys](https://fly.io/dist-sys/) are built. The nodes that you write in this course run on both.
//
// ### One test
//
// You supply only the node. The workbench starts several copies of it, and plays all the other parts. Follow one request through the
// picture.

// %% jupyter={"source_hidden": true}
// Drawing: the path of one request through the workbench
pathOfRequest()

// %% [markdown]
// At one end, the **generator** decides which client sends which request, and when. Each client waits for its response before it asks
// again, but there are several clients, so their requests can overlap. Every request goes into the **history**, with its outcome.
//
// At the other end, the **checker** reads that history and gives the verdict. It never looks inside a node, so your program can be written
// in any language. A generator and a checker that belong together make up a **workload**, such as `lin-kv`.
//
// In between, the nodes do their work. They share no memory, but they can send each other messages, or use a **service**: a ready-made
// store that never fails, like one rented from a cloud provider. `Hasty` keeps its numbers in such a service, which is also called
// `lin-kv`.
//
// Because the workbench plays the network too, it can make trouble. The part that does so is the **nemesis**. If you ask it to, it causes
// partitions, pauses nodes, or kills and restarts them.
//
// ### Three outcomes
//
// Suppose that a client sends a write, and hears nothing. What should the history say? As you saw in lesson 00, the request may have been
// lost, or only the response, or the server may be slow. So "succeeded" and "failed" are not enough, and the history needs a third outcome,
// which Maelstrom calls *info*:
//
// | outcome | what the client got | did the operation take effect? |
// |---|---|---|
// | *ok* | a normal response | yes |
// | *fail* | a **definite** error, such as "the value is not what you expected" | no, and it never will |
// | *info* | no response in time, or an **indefinite** error, such as "I crashed" | perhaps already, perhaps later, perhaps never |
//
// ### How a checker decides
//
// The `lin-kv` checker demands that the store be *linearizable*, as in lesson 01: it must behave like a single copy that handles one
// operation at a time. Play the checker yourself, on this history of one key. Each bar runs from a request to its response. Could a correct
// store have given Ann her 2?

// %% jupyter={"source_hidden": true}
// Drawing: a history written by hand, with times in ms
unansweredWrite()

// %% [markdown]
// It could. Bob never got a response, but his write may have taken effect, and the order "write 1, write 2, read" explains everything. So
// the history is *valid*. Had Ann read 1, it would be valid too, because Bob's write may just as well have been lost. The checker searches
// for such an order, under three rules:
//
// - An operation that ended before another began comes first. Operations that overlap may go in either order.
// - Every *ok* operation is included, and no *fail*.
// - An *info* may go anywhere after its request, or be left out.
//
// Now suppose that the server had answered Bob with a definite error. Then his write must be left out, nothing explains the 2, and the
// history is invalid. So **a node that does not know what happened must say so**, with an indefinite error.
//
// ### What a verdict proves
//
// If no order works, the program has broken its promise, and the history is the evidence. A valid history proves much less, as `Hasty` has
// shown: only that *this* run was correct. Other requests, timings or faults may still break the program.

// %% tags=["check"]
{
    var gentle = kvTest.rate(2).run();
    var busy = kvTest.rate(200).run();
    assert gentle.isValid() && !busy.isValid() && busy.why().contains("read 0 → 2") && busy.why().contains("expected 1") : busy.why();
    for (var test : List.of(gentle, busy)) {
        double ok = test.number("availability", "ok-fraction");
        assert ok > 0.7 && ok < 0.8 && 2 * test.coverage().functions().get("cas").fail() > test.number("stats", "fail-count") : ok;
    }
    BiPredicate<Operation, Long> valid = (second, read) -> check(History.of(List.of(Operation.ok("c1", "write", 1L, null, 0, 10), second,
            Operation.ok("c1", "read", null, read, 40, 50))), linearizable(register())).passes();
    var info = Operation.pending("c2", "write", 2L, 20);
    assert valid.test(info, 2L) && valid.test(info, 1L) && !valid.test(Operation.failed("c2", "write", 2L, 20, 30), 2L) : "by hand";
}

// %% [markdown]
// ## 3 · What goes over the wire
//
// How can one workbench test programs in any language? It asks very little of them. A node is an ordinary program, with no networking code,
// that reads messages from its standard input (*stdin*) and writes messages to its standard output (*stdout*). The workbench delivers them.
//
// Each message is one line of JSON. Here are the first four lines in the life of a node:
//
// ```text
// in   {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0","n1"]}}
// out  {"src":"n0","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}
// in   {"src":"c1","dest":"n0","body":{"type":"echo","msg_id":7,"echo":"Please echo 35"}}
// out  {"src":"n0","dest":"c1","body":{"type":"echo_ok","in_reply_to":7,"echo":"Please echo 35"}}
// ```
//
// The outer part of each line is the **envelope**: `src` is the sender and `dest` the receiver. Nodes are called `n0`, `n1` and so on, and
// clients `c0`, `c1` and so on. Inside is the **body**, whose `type` says what kind of message it is.
//
// Every node runs the same program, so how does it know which node it is? The first message, `init`, tells it its own name and the names of
// all nodes. It replies `init_ok`, and from then on uses that name as `src`.
//
// In the third line, a client asks the node to echo some text, and gives its request a number, `msg_id`. The response repeats that 7 as
// `in_reply_to`, so that the client can match the two even if responses arrive late or out of order. Each sender does its own numbering, so
// another client may use 7 too.
//
// A node that cannot do what was asked responds with the type `error`, a `text` and a `code`. The code tells the client whether the error
// is definite, like 22 (a `cas` found another value), or indefinite, like 0 (timeout) and 13 (crash). It must be truthful, because after a
// definite error a client may try again, trusting that nothing has happened. The optional material lists
// [all the codes](#Error-codes-and-bad-input).
//
// There is one trap. Since stdout *is* the network, a stray `println` there ends the test. Send debugging output to the standard error
// stream, *stderr*.
//
// ### Optional exercise: the envelope, with Jackson
//
// In Java, the usual tool for JSON is Jackson's `ObjectMapper`. Take a quarter of an hour to turn a line into a
// `Letter(String src, String dest, Map<String, Object> body)`, and back:
//
// - `read` returns `null` unless the line is exactly one JSON object, in which `src` and `dest` are strings and `body` is an object. It ignores any
//   other keys of the envelope, but keeps everything in the body, even a `null`.
// - `write` returns one line with those three keys.
//
// | to | call |
// |---|---|
// | parse a line into a tree, or throw `JsonProcessingException` | `JsonNode tree = json.readTree(line)` |
// | look at a key, which may be missing | `tree.path("src")`, and then `isTextual()`, `isObject()` or `asText()` |
// | turn a tree into maps and lists | `json.convertValue(tree, Map.class)` |
// | reject whatever follows the first value | `json.enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)` |
// | write a map or a record | `json.writeValueAsString(value)` |

// %%
class MyCodec implements LetterCodec {
    final ObjectMapper json = new ObjectMapper();

    public Letter read(String line) {
        // BEGIN SOLUTION
        // Otherwise Jackson stops after the first object, and a second one is lost.
        json.enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        try {
            JsonNode tree = json.readTree(line);
            JsonNode src = tree.path("src"), dest = tree.path("dest"), body = tree.path("body");
            // asText() would turn a number, or even null, into a name.
            if (!src.isTextual() || !dest.isTextual() || !body.isObject()) return null;
            return new Letter(src.asText(), dest.asText(), json.convertValue(body, Map.class));
        } catch (JsonProcessingException notJson) {
            return null;
        }
        // END SOLUTION
    }

    public String write(Letter letter) throws JsonProcessingException {
        // BEGIN SOLUTION
        // A record's components become keys, and line breaks in texts are escaped.
        return json.writeValueAsString(letter);
        // END SOLUTION
    }
}

// %% tags=["optional"]
grade("02-envelope", MyCodec.class)

// %% [markdown]
// ## 4 · A first server
//
// In Java you will rarely write that JSON by hand, because the library turns a record into a message body: `EchoOk` becomes the type
// `echo_ok`, and its component `inReplyTo` becomes the key `in_reply_to`. The library also answers `init` for you. You only have to list
// the messages that your node receives, by letting them implement a `sealed interface`, which is an interface whose implementations are all
// known to the compiler.
//
// The simplest workload is `echo`: whatever a client sends must come back unchanged. Here is a server that gets even that wrong.

// %%
class Shouter extends Node<Shouter.Msg> {
    sealed interface Msg {}
    record Echo(int msgId, String echo) implements Msg {}       // what it receives
    record EchoOk(int inReplyTo, String echo) {}                // what it sends

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Echo(int msgId, String echo) ->
                    send(from, new EchoOk(msgId, echo.toUpperCase(Locale.ROOT)));
        }
    }
}

workload("echo", Shouter::new).nodes(1).run()

// %% [markdown]
// All the requests "succeeded", because each got a response, and yet the test is invalid. Only the checker looks at what the responses say.
// So whenever you get a report, read the checker's explanation first; the numbers can wait.
//
// ### Exercise: the echo server
//
// Now write your own echo server. This is [challenge 1](https://fly.io/dist-sys/1/) at fly.io/dist-sys. The two message types are provided:
// a client sends `new Echo(msgId, echo)`, where `echo` is anything that JSON can hold, and expects `new EchoOk(inReplyTo, echo)`.
//
// The server must send exactly one response for each request that arrives. The response must go to the client that sent the request, and
// must carry the request's number and the unchanged `echo` value. There may be several clients, and each numbers its own requests from 1. A
// client that gets no response resends its request with the same number, and the server must answer it again.

// %%
class MyEcho extends Node<Echo> {
    @Override protected void receive(NodeId from, Echo ask) {
        // BEGIN SOLUTION
        // The client matches the response by its own number. A repeated request is
        // answered again, because the first response may have been lost.
        send(from, new EchoOk(ask.msgId(), ask.echo()));
        // END SOLUTION
    }
}

// %%
grade("02-echo", MyEcho.class)

// %% [markdown]
// ## 5 · A network that loses one message in five
//
// Sending a request and waiting for its response is like calling a method on another machine, so it is known as a **remote procedure call**
// (RPC). But unlike a local call, it can get lost in either direction. Suppose that the network loses one message in five, and that the
// client retries until it gets a response.

// %%
var question = "One message in five is lost. "
        + "How many attempts does a call take on average?";
predict(question, "", "1.20", "1.25", "1.56", "2.50")

// %% [markdown]
// ### The client's side of the protocol
//
// Let's write such a client, and measure it. It makes its calls one after another, and sets a timer with each attempt. If the timer goes
// off before the response arrives, it sends **the same request with the same number**, so a response to any attempt completes the call.

// %%
class RpcClient extends Node<Object> implements ClientNode {
    record Timeout() {}
    final int calls;
    final Duration timeout;
    int msgId = 0;                                     // of the current call
    List<Object> results = new ArrayList<>();

    RpcClient(int n, Duration wait) { calls = n; timeout = wait; }

    @Override protected void start() { nextCall(); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Timeout) attempt();         // RULE 1: retry
        if (msg instanceof EchoOk ok && msgId <= calls) {
            if (ok.inReplyTo() != msgId) return;       // RULE 2: match the number
            cancel(new Timeout());
            results.add(ok.echo());
            nextCall();
        }
    }
    void nextCall() { if (++msgId <= calls) attempt(); }
    void attempt() {
        send(members().getFirst(), new Echo(msgId, "call " + msgId));
        after(timeout, new Timeout());
    }
}

// %%
Cluster<Node<?>> echoCalls(int calls, Duration timeout) {
    return cluster(1, EchoServer::new).names("server")
            .with("client", () -> new RpcClient(calls, timeout))
            .latency(constant(ms(10)));
}
List<Object> resultsOf(Run<?> run) {
    return ((RpcClient) run.nodes().getLast()).results;
}

var lossy = echoCalls(4, ms(30)).loss(0.2).seed(21).run();
drawCalls(lossy, resultsOf(lossy))

// %% [markdown]
// Compare the two crosses. In call 2 the request is lost, which only costs time. In call 4 the *response* is lost. The client sees the same
// silence and retries, so the server executes that call twice. Retrying until a response arrives guarantees only that each call is executed
// **at least once**.
//
// Repeating an echo does no harm, because doing it twice is the same as doing it once. Such a request is **idempotent**. But if it said
// "pay", the client would have paid twice. To prevent that, a server must remember its response for each client and `msg_id`, even across a
// crash, and resend it instead of doing the work again.
//
// **Now you.** Comment out `RULE 1`, and run the class and the experiment again. Then restore it, set the loss to 0 and the timeout to 15
// ms, which is less than the 20 ms that a call takes. Compare the client's results with and without `RULE 2`.
//
// <details><summary>What goes wrong without each rule</summary>
//
// 1. After the first lost message, the client waits forever.
// 2. The client retries too early, so call 1 is answered twice. It takes the second response for the result of call 2.
// </details>
//
// ### What loss costs
//
// Now for your prediction. Let the client make 2,000 calls on that network, and count its attempts.
//
// <!-- reveal -->

// %%
var manyCalls = echoCalls(2_000, ms(30)).loss(0.2).run();
"%,d calls took %,d attempts"
        .formatted(resultsOf(manyCalls).size(), manyCalls.sent("Echo"))

// %% jupyter={"source_hidden": true}
// The answer to the prediction
reveal(question, MEAN_ATTEMPTS)

// %% [markdown]
// It is tempting to say 1.25, since four messages in five arrive. But an attempt needs *two* messages to arrive, the request and the
// response, and that happens in only 0.8 · 0.8 = 64% of attempts. So a call takes 1/0.64 ≈ 1.56 attempts on average. Our measurement comes
// close.
//
// <!-- end of reveal -->

// %% tags=["check"]
{
    assert five.stream().map(l -> Envelope.read(l) != null).toList().equals(List.of(false, false, true, true, true)) : five;
    var shouted = workload("echo", Shouter::new).nodes(1).run();
    assert !shouted.isValid() && shouted.number("availability", "ok-fraction") == 1 : shouted;
    assert lossy.sent("Echo") == 6 && lossy.sent("EchoOk") == 5 && lossy.lost() == 2 && resultsOf(lossy).size() == 4 : lossy;
    assert lossy.trace().ofKind(Kind.DROP).stream().map(e -> e.type() + " " + e.message().text("echo")).toList()
            .equals(List.of("Echo call 2", "EchoOk call 4")) : lossy.text();
    assert resultsOf(manyCalls).size() == 2_000 : resultsOf(manyCalls).size();
    assert Math.abs(manyCalls.sent("Echo") / 2_000.0 - Double.parseDouble(MEAN_ATTEMPTS)) < 0.03 : manyCalls.sent("Echo");
    assert resultsOf(echoCalls(2, ms(15)).run()).equals(List.of("call 1", "call 2")) : "an early timeout is harmless";
    for (Event e : payments.trace().ofKind(Kind.SEND))
        assert payments.losing(e.seq()).sent("EchoOk") == (e.type().equals("Echo") ? 3 : 4) : e;
    for (double p : List.of(0.1, 0.2, 0.3, 0.4)) assert Math.abs(attempts(p) * (1 - p) * (1 - p) - 1) < 0.05 : p;
}

// %% tags=["check"] without="RULE 1"
assert resultsOf(echoCalls(4, ms(30)).loss(0.2).seed(21).run()).size() < 4 : "the client is stuck";

// %% tags=["check"] without="RULE 2"
assert resultsOf(echoCalls(2, ms(15)).run()).equals(List.of("call 1", "call 1")) : resultsOf(echoCalls(2, ms(15)).run());

// %% [markdown]
// ## 6 · Challenge 1, with a real process
//
// Your echo server is all that fly.io's first challenge asks for: a valid `echo` test with one node, for 10 seconds. Here is that test with
// the library's `EchoServer`. Once your own server passes its check, put `MyEcho` in its place.

// %%
workload("echo", EchoServer::new).nodes(1).time(seconds(10)).run()

// %% [markdown]
// That ran in the simulator, but the same class can run as a real process that reads and writes the JSON lines of section 3. Save the
// notebook, and open a terminal in the course folder. The first command below turns your class into a program, which also runs under the
// original Maelstrom. The second tests it, as it would test a program in any language.
//
// ```sh
// ./course node desk/0-start-here/02-crash-workbench.ipynb --class MyEcho -o ./mynode
// ./course maelstrom test -w echo --bin ./mynode --node-count 1 --time-limit 10
// ```
//
// `-w` names the workload. To make the test harder, add `--rate` (requests per second), `--latency` (the message delay in ms) or
// `--nemesis partition`. Afterwards, look in `store/latest` for the results, the history, the messages and whatever the nodes wrote to
// stderr. `docs/maelstrom.md` has the details.
//
// <details><summary>This session in Go</summary>
//
// You need Go 1.26 or 1.27, and a terminal in the course folder. `examples/go-echo` is a complete echo node, with a small package `node`
// that speaks the protocol. Copy it, and test the copy in the simulator:
//
// ```sh
// mkdir -p desk && cp -R examples/go-echo desk/echo
// ./course maelstrom test -w echo --node desk/echo --node-count 1 --time-limit 10 --virtual
// ```
//
// Then delete the handler in `main.go` and write your own. `node.Handle(n, "echo", handler)` decodes each request into the handler's
// struct, whose field names must be capitalized, and responds with the `node.Body` that you return. It fills in `in_reply_to`, but you must
// set `type`. (The challenges at fly.io use Maelstrom's Go library, where the calls are `n.Handle` and `n.Reply`.) Debug with `log.Printf`,
// which writes to stderr: `fmt.Println` writes to stdout, and stdout is the network.
//
// Without `--virtual`, the same node runs in real time. `grade` and your progress count only Java, so in Go your goal is a valid run.
// [The manual](../../docs/lock-step.md) has the details, and covers Python and JavaScript too.
// </details>

// %% [markdown]
// ## 7 · Reading test results
//
// An echo is simply right or wrong. For a report that takes some reading, let's look at `broadcast`, the workload that you will implement
// next week. A client either gives a node a new value, or reads all the values that the node has. The promise is that every acknowledged
// value eventually appears at every node. So the test ends by repairing all faults, waiting, and reading once more.
//
// The library's `Flood` keeps its values in memory. It passes each new value on to its neighbours, and resends it until they acknowledge
// it. We test five such nodes: **A** without faults, **B** with partitions, and **C** with nodes killed and restarted. In test **D** there
// are no faults, but the node is `Quiet`, which never passes anything on.
//
// **Vote before you look:** which of the four tests will be valid?

// %%
var flood = workload("broadcast", Flood::new).nodes(5).rate(10).latency(ms(10));
var quiet = workload("broadcast", Quiet::new).nodes(5).rate(10).latency(ms(10));
var tests = new LinkedHashMap<String, LoadResult>();
tests.put("A calm", flood.run());
// The nemesis switches its faults on and off every 5 seconds.
tests.put("B partitions", flood.nemesis(seconds(5), "partition").run());
tests.put("C kills", flood.nemesis(seconds(5), "kill").run());
tests.put("D quiet", quiet.run());
report(tests)

// %% [markdown]
// **Start with test B,** which is valid. Clients gave the nodes 91 values, and the last read shows them all, so they count as **stable**.
// But 43 of them were also **stale**: some read missed them after they had been acknowledged, mostly because a partition held them up. They
// were only late, which `broadcast` allows.
//
// **Test C** is not valid, because 67 values are **lost**: they had been acknowledged or read, but the last read does not show them. A
// single one would be enough. Yet 195 of the 197 requests were ok. That share, the **ok-fraction**, is how Maelstrom measures availability,
// and at 99% it gives no hint of the damage.
//
// <details><summary>Why does a kill lose values, when a partition does not? Explain it yourself, then compare.</summary>
//
// During a partition, `Flood` keeps resending, so every value gets through once the network heals. But a killed node forgets its values,
// and no neighbour resends one that it has already acknowledged.
// </details>
//
// The last three rows are costs. *Msgs-per-op* divides the messages between nodes by the clients' requests, reads included, so a test with
// more reads looks cheaper. A value's *latency* is how long reads could still miss it. It reflects only messages and timers, because in
// virtual time a node computes infinitely fast.
//
// **Test D** shows why you must read the verdict before the costs. `Quiet` serves every request and sends no messages to other nodes, so it
// looks perfect on both counts, and it is useless. There is also a third verdict, *unknown*, for a test that showed nothing, for example
// because nothing was read. Don't take that for a pass.
//
// <details><summary>Where do the other numbers come from?</summary>
//
// In test D, each node shows only what clients told it directly. The 17 stable values are those of the node that was read last, and their
// latencies reflect only when that node was read. If no value is stable, the latencies mean nothing at all.
//
// In test A, the five nodes are joined by five links. A value crosses each link in both directions, except that none of the four nodes that
// receive it sends it back where it first came from: 2 · 5 − 4 = 6 messages. Each is acknowledged, which makes 12. Of the 198 requests, 91
// brought a value, so msgs-per-op is 12 · 91 / 198 = 5.52.
// </details>
//
// One thing is still odd about test B. Its median latency is 0 ms, so for at least half of the values, no read came early enough to miss
// them. Yet the slowest took 5 seconds. A summary cannot tell us why, so let's plot every value.

// %%
latencyChart(tests.get("B partitions"))

// %% [markdown]
// The two slopes are the two partitions. A value that is sent during one must wait for it to heal, so the earlier it is sent, the longer it
// waits. All the other values spread almost immediately. A mean would describe neither group, and the median hides the slow one altogether.
// So always look at the slowest values too, the *tail* of the distribution.

// %% tags=["check"]
{
    assert workload("echo", EchoServer::new).nodes(1).time(seconds(10)).run().isValid() : "fly.io's challenge 1";
    assert echoCalls(20, seconds(5)).run().sent() == 40 : "20 calls";
    assert workload("echo", EchoServer::new).nodes(1).rate(100).requests(20).run().number("net", "all", "msg-count") == 40 : "20 requests";
    LoadResult a = tests.get("A calm"), b = tests.get("B partitions"), c = tests.get("C kills"), d = tests.get("D quiet");
    assert a.isValid() && a.number("workload", "stable-count") == 91 && Math.abs(a.messagesPerRequest() - 12.0 * 91 / 198) < 1e-9 : a;
    assert b.isValid() && b.number("workload", "stale-count") == 43 && b.medianLatency() == 0 : b;
    assert b.number("workload", "stable-count") == 91 && b.number("workload", "lost-count") == 0 : b;
    assert b.history().operations().stream().filter(o -> o.f().equals("broadcast")).count() == 91 : b;
    assert b.history().operations().stream().filter(o -> o.f().equals("broadcast") && missed(o, b) > 50).count() > 43 / 2 : "held up";
    assert Math.abs(b.slowestLatency() - 5000) < 99 : b;
    for (Operation add : b.history().operations())
        if (add.f().equals("broadcast")) assert missed(add, b) > 50 == (add.calledAt() / 5_000_000_000L % 2 == 1) : add;
    assert !c.isValid() && c.number("workload", "lost-count") == 67 && c.number("stats", "ok-count") == 195 : c;
    assert c.history().size() == 197 : c;
    assert !d.isValid() && d.number("availability", "ok-fraction") == 1 && d.messagesPerRequest() == 0 : d;
    assert d.number("workload", "stable-count") == 17 && d.number("workload", "lost-count") == 74 : d;
    var passing = Map.<String, Supplier<Node<?>>>of("echo", EchoServer::new, "unique-ids", IdMaker::new, "broadcast", Flood::new,
            "g-set", GossipSet::new, "g-counter", StoredCounter::new, "pn-counter", StoredCounter::new, "kafka", LocalLog::new,
            "lin-kv", StoredRegister::new, "txn-list-append", StoredTransactions::new, "txn-rw-register", LocalTransactions::new);
    new TreeMap<>(passing).forEach((name, node) -> {
        int nodes = name.equals("kafka") || name.equals("txn-rw-register") ? 1 : 3;
        assert workload(name, node).nodes(nodes).latency(ms(5)).run().isValid() : name;
    });
}

// %% [markdown]
// ## 8 · A test that can find the bug
//
// Now we can go back to `Hasty`. To find the cause of a failure, start from the operation that the checker names, and look at what happened
// just before it. In section 1 that was client 1's read at 190.8 ms. Here it is, with the last two operations that changed its key.

// %% jupyter={"source_hidden": true}
// Drawing: three operations from the history of the failed test
unexplainedRead()

// %% [markdown]
// The `cas` and the write overlap, so try both orders. If the write came first, the `cas` should have failed, because the key no longer
// held 0. If the `cas` came first, the write replaced its 2, and the read should have returned 1. It looks as if the write happened in the
// *middle* of the `cas`.
//
// And so it did. `TwoStep` is a copy of `Hasty` that you can edit. It passes reads and writes on to the service, but it carries out a `cas`
// in two steps: it reads the key, and then, if the number is as expected, writes the new one. Find the two marked lines. The rest is
// bookkeeping, in which `waiting` remembers the client that each call is for.

// %%
class TwoStep extends Node<TwoStep.Msg> {
    sealed interface Msg {}
    record Read(int msgId, int key) implements Msg {}                  // from clients
    record Write(int msgId, int key, int value) implements Msg {}
    record Cas(int msgId, int key, int from, int to) implements Msg {}
    record ReadOk(int inReplyTo, int value) implements Msg {}          // from lin-kv
    record WriteOk(int inReplyTo) implements Msg {}
    record CasOk(int inReplyTo) implements Msg {}
    record Error(int inReplyTo, int code, String text) implements Msg {}
    record Caller(NodeId client, int msgId, Cas cas) {}      // cas may be null

    final NodeId store = service("lin-kv");
    final Map<Integer, Caller> waiting = new TreeMap<>();
    int calls = 0;

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Read r -> get(new Caller(from, r.msgId(), null), r.key());
            case Cas c -> get(new Caller(from, c.msgId(), c), c.key());    // step 1
            case Write w -> put(new Caller(from, w.msgId(), null), w.key(), w.value());
            case ReadOk(int n, int value) -> gotValue(waiting.remove(n), value);
            case WriteOk(int n) -> done(waiting.remove(n));
            case CasOk(int n) -> done(waiting.remove(n));
            case Error(int n, int code, _) -> refuse(waiting.remove(n), code);
        }
    }
    void gotValue(Caller c, int value) {
        if (c.cas() == null) send(c.client(), new ReadOk(c.msgId(), value));
        else if (value != c.cas().from()) refuse(c, Kv.NOT_AS_EXPECTED);
        else put(c, c.cas().key(), c.cas().to());                          // step 2
    }
    void get(Caller c, int key) { send(store, new Kv.Read(number(c), "" + key)); }
    void put(Caller c, int key, int value) {
        send(store, new Kv.Write(number(c), "" + key, value));
    }
    int number(Caller c) { waiting.put(++calls, c); return calls; }
    void done(Caller c) {
        int id = c.msgId();
        send(c.client(), c.cas() == null ? new WriteOk(id) : new CasOk(id));
    }
    void refuse(Caller c, int code) {
        send(c.client(), new Error(c.msgId(), code, "refused"));
    }
}

// %% [markdown]
// Each message between a node and the service takes 5 ms, so 10 ms pass between the two steps. This is what the service sees:
//
// | time | what arrives | the key then holds |
// |---|---|---|
// | 179 ms | step 1 of the `cas`: a read, which finds 0, as expected | 0 |
// | 182 ms | client 3's write | 1 |
// | 189 ms | step 2 of the `cas`: a write | 2 |
// | 196 ms | client 1's read | 2 |
//
// Step 2 wipes out a write that step 1 never saw. A bug like this, where the result depends on what slips in between two steps, is a
// **race**. The cure is that of lesson 00: close the gap, by sending the service a `cas` of its own, which compares and writes in one step.
//
// ### Why the first test missed it
//
// The bug shows only if the key changes during that gap of 10 ms. About one request in five is a plain write, so at 2 requests a second, a
// write comes along every 2.5 seconds. Only one gap in 250 contains one, and the whole test has just a few gaps. At 200 requests a second,
// a write comes every 25 ms, and the test has many gaps for it to hit.
//
// So the bug needs **contention**: requests that compete for the same data at the same time. How can you tell whether a test had any? Ask
// for its **coverage**, a report of what it actually exercised. Here are 200 requests, sent slowly and then quickly. Compare the last line
// of each report.

// %%
var racy = workload("lin-kv", TwoStep::new).nodes(2).latency(ms(5));
var hasty = racy.requests(200).time(seconds(1_000));    // ends after the last request
for (int rate : List.of(2, 200))
    System.out.println(rate + " a second: " + hasty.rate(rate).run().coverage());

// %% [markdown]
// In the slow test, not one read overlapped a write, so a pass would say next to nothing about races. In the fast one, three reads in four
// did.
//
// The number of keys should matter too, since requests for different keys don't compete. Let's vary the keys and the rate, with twenty
// seeds for each setting, and count the tests that find the bug.

// %%
foundChart(hasty, List.of(1, 4, 16),           // keys
                  List.of(5, 50, 200))         // requests per second

// %% [markdown]
// Every test makes 200 requests. Aim them at one key in quick succession, and most tests find the bug. Spread the same requests over more
// time or more keys, and few do. (One test is 5%, so the small differences near zero are chance.)
//
// So **read the coverage before you trust a pass**, and **write the generator for the bug you fear**. Races need many clients and few keys,
// stale data needs reads right after writes, and code that is meant to survive faults needs a nemesis.

// %% [markdown]
// ## 9 · Exercise: read the results table
//
// If you run a hundred tests a night, you want a program to read the results for you, in the same order as we did in section 7: correctness
// first, and then cost. It gets the `Results` of one `broadcast` test, and the `Targets` that the test must meet:
//
// ```java
// record Results(int ok, int fail, int info, int stable, int stale, int lost, int neverRead,
//                double messagesPerOp, int medianMillis, int slowestMillis) {}
// record Targets(double okFraction, double messagesPerOp, int medianMillis, int slowestMillis) {}
// ```
//
// Write the method `failed`, which returns the name of the failure, or of the most serious one if there are several. From most to least
// serious, the failures are:
//
// - `"lost"`: a value that had been acknowledged or read has disappeared.
// - `"unknown"`: nothing was lost, but no value became stable, so the test showed nothing.
// - `"availability"`: the share of *all* requests that succeeded is below `okFraction`.
// - `"messages"`: the number of messages per request is not below its target.
// - `"latency"`: the median or the maximum latency is not below its target.
//
// If all is well, the method returns `"nothing"`. (`neverRead` counts the values that are neither stable nor lost, such as one that was
// never acknowledged and that no read shows.)

// %%
class MyReading implements Reading {
    public String failed(Results results, Targets asked) {
        // BEGIN SOLUTION
        // A request of unknown fate (info) counts, but not as a success.
        double share = (double) results.ok() / (results.ok() + results.fail() + results.info());
        // The most serious failure wins, so the order of these tests matters.
        if (results.lost() > 0) return "lost";
        // With no stable value, the test has shown nothing, good or bad.
        if (results.stable() == 0) return "unknown";
        if (share < asked.okFraction()) return "availability";
        // These three must stay below their targets, so equality fails too.
        if (results.messagesPerOp() >= asked.messagesPerOp()) return "messages";
        if (results.medianMillis() >= asked.medianMillis()) return "latency";
        if (results.slowestMillis() >= asked.slowestMillis()) return "latency";
        return "nothing";
        // END SOLUTION
    }
}

// %%
grade("02-results", MyReading.class)

// %% [markdown]
// ## What to remember
//
// 1. **A workbench judges what the clients saw.** It asks whether a correct program could have given those answers.
// 2. **A request has three outcomes, not two.** Without a response, it may or may not have taken effect.
// 3. **A pass covers only what the test tried.** A rare bug needs a test that gives it many chances.
//
// In [the next session](03-crash-unique-ids.ipynb), you will build your first component and put it on this workbench.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Error codes and bad input
//
// These are all the codes that an `error` can carry:
//
// | | codes |
// |---|---|
// | **definite** | 1 node not found · 10 not supported · 11 temporarily unavailable · 12 malformed request · 14 abort · 20 no such key · 21 key already exists · 22 precondition failed (a `cas` found another value) · 30 transaction conflict |
// | **indefinite** | 0 timeout · 13 crash · your own codes, from 1000 up |
//
// After a definite error, a client can safely try again. So a server that reports a definite error for a request that did take effect may
// cause it to take effect twice.
//
// **Vote.** Five lines arrive at a node that supports only `echo`. Which does it answer, and with which error codes? The cell tells you
// only which of them are valid envelopes.

// %%
var five = List.of(
        "Please echo 35",
        "{\"src\":\"c1\",\"dest\":\"n0\"}",
        Envelope.line("c1", "n0", "msg_id", 8, "echo", "Please echo 35"),
        Envelope.line("c1", "n0", "type", "echo", "msg_id", 9),
        Envelope.line("c1", "n0", "type", "dance", "msg_id", 10));
for (String line : five)
    System.out.println((Envelope.read(line) == null ? "no:  " : "yes: ") + line);

// %% [markdown]
// <details><summary>What our nodes do with these lines</summary>
//
// The first line is not JSON, and the second has no body. Neither has a `msg_id` that a response could refer to, so the node does not
// respond; it logs both lines to stderr and moves on. The third has no type and the fourth has nothing to echo, so both get code 12
// (malformed). The fifth is well-formed, but this node does not know its type, so it gets code 10 (not supported). In all five cases the
// node carries on. A program that anyone can kill with a bad line does not stay up for long.
// </details>

// %% [markdown]
// ### Pay twice
//
// Suppose that each call of section 5 were a payment. Click a message to lose it. Which kind of loss only costs time, and which costs
// money?

// %%
var payments = echoCalls(3, ms(30)).run();
payments.touch().title("Can you make the client pay twice?")
        .check("one payment per call", r -> r.sent("EchoOk") == resultsOf(r).size())
        .measure("payments", r -> r.sent("EchoOk"))

// %% [markdown]
// ### Other loss rates
//
// If each message is lost with probability p, an attempt succeeds with probability (1 − p)², so a call takes 1/(1 − p)² attempts on
// average.

// %%
int sampleSize = 2_000;
double attempts(double p) {                 // the mean per call
    var run = echoCalls(sampleSize, ms(30)).loss(p).seed(1).withoutFields().run();
    return run.sent("Echo") / (double) sampleSize;
}
attemptsChart(p -> attempts(p),
        0, 0.1, 0.2, 0.3, 0.4)              // the share of messages that are lost
        .subtitle("%,d calls per point".formatted(sampleSize))

// %% [markdown]
// ### Watch a short test
//
// Here is a short test with one node and two clients. Press **Play** to follow its requests. In the diagram, `cas 4→0` means "if the key
// holds 4, set it to 0" (the numbers are random). The key holds 3, so the node rightly refuses.

// %%
var shortTest = kvTest.nodes(1).rate(5).requests(4).seed(3).run();
view(shortTest.trace()).title("Clients, their node and the service behind it")
        .subtitle("n0 runs Hasty; lin-kv is the service that holds its keys")
        .label("Write", "write {value}").label("WriteOk", "ok")
        .label("Read", "read").label("ReadOk", "it is {value}")
        .label("Cas", "cas {from}→{to}").request("Cas").until("Error")

// %% tags=["check"]
{
    var made = shortTest.history().operations();
    assert made.getFirst().input().toString().equals("[0, 3]") && made.getFirst().isOk() : made;
    assert made.get(2).input().toString().equals("[0, [4, 0]]") && !made.get(2).isOk() : made;
}

// %% [markdown]
// To see any part of a test's history as bars, call `timeline` on its result, as in `racy.rate(200).run().timeline(ms(170), ms(195))`.
// Three settings of the generator decide how much contention there is: the `rate` of requests, the number of `keys`, and the `mix` of reads
// and writes.

// %% [markdown]
// ### One class, three ways to run it
//
// The same class runs in the simulator, on threads with real clocks, and as a process that reads and writes the JSON lines of section 3.
// Twenty calls take 40 messages each time, and the process needs two more. The next cell is *live*: it uses real time, so this page shows
// no output until you run it.

// %% tags=["live"]
var echoes = echoCalls(20, seconds(5));
var process = workload("echo", EchoServer::new).nodes(1).rate(100).requests(20)
        .runAsProcesses();
"messages in the simulator: " + echoes.run().sent()
        + "; on threads: " + echoes.live().sent()
        + "; with a process: " + (int) process.number("net", "all", "msg-count")

// %% [markdown]
// ### A test without writes
//
// `.mix(…)` sets the share of reads, from 0 to 1, and we turn it all the way up. What can go wrong if no client ever writes?

// %%
var onlyReads = hasty.rate(200).mix(1).run();   // the share of requests that are reads
onlyReads

// %% [markdown]
// Nothing was ever written, so every read gets error 20, "no such key". That answers the question, so the read counts as a success. But a
// test in which no client reads what another wrote cannot pass, because otherwise a node could pass by storing nothing. These answers are
// correct, so the verdict is "cannot tell" rather than "not valid". Sometimes it is the test that needs fixing.

// %% tags=["check"]
{
    var failing = racy.rate(200).run();
    assert failing.why().equals(kvTest.rate(200).run().why()) && failing.why().contains("client 1 at 190.8 ms") : failing.why();
    var calls = failing.history().operations().stream().map(o -> o.f() + o.input() + o.calledAt() / 1_000_000).toList();
    assert calls.containsAll(List.of("cas[0, [0, 2]]174", "write[0, 1]177")) : calls.subList(20, 45);
    var spans = failing.history().operations().stream()
            .map(o -> o.process() + " " + o.f() + " " + Math.round(o.calledAt() / 1e6) + " " + Math.round(o.returnedAt() / 1e6)).toList();
    assert spans.containsAll(List.of("2 cas 174 194", "3 write 177 187", "1 read 191 201")) : spans.subList(20, 45);
    double writes = failing.coverage().functions().get("write").all() / (double) failing.history().size();
    assert writes > 0.15 && writes < 0.25 && racy.rate(2).run().coverage().functions().get("cas").ok() < 8 : writes;
    var fast = hasty.rate(200).run().coverage();
    assert hasty.rate(2).run().coverage().readsDuringWrites() == 0 && Math.abs(fast.readsDuringWrites() - 0.75 * fast.reads()) < 5 : fast;
    double contended = found(hasty.keys(1).rate(200));
    assert contended >= 75 && found(hasty.keys(16).rate(200)) <= 10 && found(hasty.keys(1).rate(5)) <= 10 : contended;
    assert onlyReads.why().contains("nothing was tested") && onlyReads.verdict().equals("unknown") : "only reads";
    assert onlyReads.text().contains("?      valid") : "neither yes nor no";
    Supplier<TwoStep> fixed = () -> new TwoStep() {
        @Override void put(Caller c, int key, int value) {
            if (c.cas() == null) super.put(c, key, value);
            else send(store, new Kv.Cas(number(c), "" + key, c.cas().from(), value, false));
        }
    };
    assert workload("lin-kv", fixed).nodes(2).latency(ms(5)).rate(200).run().isValid() : "the fix";
}

// %% [markdown]
// ### 10 · Four services
//
// Services let you build on a store instead of writing one. A node calls a service as it would call any other node. The three key-value
// stores all offer `read`, `write` and `cas`, but they promise different things:
//
// | service | promise |
// |---|---|
// | `lin-kv` | *linearizable*: all operations fit one order, which respects real time. A read never returns a value whose replacement was acknowledged before the read began |
// | `seq-kv` | *sequentially consistent*: all operations fit one order, which respects each client's own order but not real time. A client never moves backwards, but its reads may lag behind other clients' writes |
// | `lww-kv` | *last write wins*: several copies accept writes independently, and eventually agree on the one with the latest timestamp. The others are dropped |
// | `lin-tso` | a *timestamp oracle*: it hands out numbers, each greater than all earlier ones |
//
// Does the difference matter? `Sum` keeps a counter in a store. To add to it, `Sum` reads the value and tries a `cas`. If another add got
// there first, the `cas` fails and `Sum` starts again.

// %%
class Sum extends Node<Sum.Msg> {
    sealed interface Msg {}
    record Add(int msgId, int delta) implements Msg {}
    record Read(int msgId) implements Msg {}
    record ReadOk(int inReplyTo, int value) implements Msg {}
    record CasOk(int inReplyTo) implements Msg {}
    record Error(int inReplyTo, int code, String text) implements Msg {}
    record AddOk(int inReplyTo) {}
    record Job(NodeId client, int msgId, Add add) {}       // add is null for a read

    final NodeId store;
    final Map<Integer, Job> waiting = new TreeMap<>();
    int calls = 0;

    Sum(String service) { store = service(service); }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Add add -> read(new Job(from, add.msgId(), add));
            case Read(int msgId) -> read(new Job(from, msgId, null));
            case ReadOk(int n, int value) -> gotValue(waiting.remove(n), value);
            case CasOk(int n) -> added(waiting.remove(n));
            case Error(int n, int code, _) -> {
                if (code == Kv.NO_SUCH_KEY) gotValue(waiting.remove(n), 0);
                else read(waiting.remove(n));              // another add was faster
            }
        }
    }
    void read(Job job) { send(store, new Kv.Read(number(job), "sum")); }
    void gotValue(Job job, int sum) {
        if (job.add() == null) send(job.client(), new ReadOk(job.msgId(), sum));
        else cas(job, sum, sum + job.add().delta());
    }
    void cas(Job job, int from, int to) {                  // true: create the key
        send(store, new Kv.Cas(number(job), "sum", from, to, true));
    }
    void added(Job job) { send(job.client(), new AddOk(job.msgId())); }
    int number(Job job) { waiting.put(++calls, job); return calls; }
}

// %%
var counters = new LinkedHashMap<String, LoadResult>();
for (String service : List.of("lww-kv", "seq-kv", "lin-kv"))
    counters.put(service, workload("g-counter", () -> new Sum(service))
            .nodes(3).rate(30).latency(ms(5)).time(seconds(8)).run());
behindChart(counters)

// %% [markdown]
// The load ends at 8 s, and the points at the far right are the final reads, ten quiet seconds later. A point above zero is a read that
// missed an acknowledged add. (Below zero, it saw an add that was still in progress.) On `lin-kv`, no read misses anything. On `lww-kv`,
// two adds can succeed on different copies, and one is then dropped: the gap grows, and waiting does not close it.
//
// On `seq-kv` no add is lost: all operations fit one order, in which each successful `cas` starts from the result of the one before. But
// any read, even the last, may come from an older state. So the test is invalid, although the store has kept its promise: `Sum` assumed a
// stronger one.
//
// The usual workaround is to write a *new* value before reading, which moves the client to the newest state; rewriting an old value does
// not. That is how this service happens to work. Sequential consistency itself never makes it catch up. (It has surprised Maelstrom's
// users too; see issues [#39](https://github.com/jepsen-io/maelstrom/issues/39) and
// [#47](https://github.com/jepsen-io/maelstrom/issues/47).)

// %% tags=["check"]
{
    counters.forEach((service, test) -> {
        var reads = test.history().operations().stream().filter(o -> o.f().equals("read") && o.isOk()).toList();
        assert test.isValid() == service.equals("lin-kv") && reads.getLast().calledAt() / 1_000_000_000 == 18 : test;
        assert reads.stream().allMatch(read -> behind(read, test) <= 0) == service.equals("lin-kv") : service;
        assert behind(reads.getLast(), test) > 30 == service.equals("lww-kv") : service;
    });
}

// %% [markdown]
// ### 11 · Exercise: the protocol, by hand
//
// A `Speaker` receives one line of input and returns the lines to be written to
// stdout. It supports `init`, `echo` and `cas`. It passes a compare-and-set on to the service `lin-kv` (that part is already written). It
// answers the client when the store responds, or when `late(msgId)` is called. That call signals a timeout: the speaker sent the store a
// request numbered `msgId`, and no response came in time.
//
// | input | required output |
// |---|---|
// | the first `init` | `init_ok`; from then on `me` is the node's name, as given by `node_id`. Any later `init` is malformed and changes nothing: error 12 |
// | `echo` | `echo_ok` with the same `echo`, which may be `null`; if the key is missing, the request is malformed: error 12 |
// | a request with an unknown type or no type | error 10 for an unknown type, error 12 for no type |
// | a line that is not an envelope, or a request without `msg_id` | nothing |
// | the store's `cas_ok`, or its error | to the client: `cas_ok`, or an error with the store's code |
// | `late(msgId)` | to the client: an error whose code is truthful. The codes 0 and 13 say "it may or may not have happened", whereas 11, 12, 20 and 22 say "it definitely did not" |
// | any other response (such as a late or duplicate one from the store, which no client is waiting for any more) | nothing |
//
// Every line that you return is a message from `me`, so do not return debugging notes; print those to `System.err`. A line with
// `in_reply_to` is a response, even if it has a `msg_id` of its own. You may assume that any response to a request you sent to the store
// really comes from the store.
//
// `Envelope.read(line)` returns an object with the methods `src()`, `dest()`, `body()`, `type()` (empty if there is none), `msgId()` and
// `inReplyTo()` (null if there is none). It returns null if the line is not an envelope.
//
// Work in four stages: `init` and `echo`, bad requests, the store's responses, and timeouts.

// %%
class MySpeaker implements Speaker {
    String me;                                              // the node's name; null until init has come
    long calls = 0;                                         // our requests to lin-kv: 1, 2, 3, …
    final Map<Long, Envelope> serving = new TreeMap<>();    // by that number: the client's request

    /** A line that answers a request: `reply(e, "echo_ok", "echo", "hi")`. */
    List<String> reply(Envelope request, String type, Object... more) {
        var body = new ArrayList<Object>(List.of("type", type, "in_reply_to", request.msgId()));
        body.addAll(Arrays.asList(more));
        return List.of(Envelope.line(me, request.src(), body.toArray()));
    }

    List<String> error(Envelope request, Object code, String text) {
        return reply(request, "error", "code", code, "text", text);
    }

    public List<String> hear(String line) {
        Envelope e = Envelope.read(line);
        // Which of init, echo, cas, answered and error is to be called with it, if any?
        // BEGIN SOLUTION
        if (e == null) return List.of();
        // A response may or may not have a msg_id, so this test comes first.
        if (e.inReplyTo() != null) return answered(e);
        // Without a number, a response could not name its request.
        if (e.msgId() == null) return List.of();
        return switch (e.type()) {
            case "init" -> init(e);
            case "echo" -> echo(e);
            case "cas" -> cas(e);
            case "" -> error(e, 12, "the body has no type");
            default -> error(e, 10, "what is " + e.type() + "?");
        };
        // END SOLUTION
    }

    List<String> init(Envelope e) {
        // BEGIN SOLUTION
        if (me != null) return error(e, 12, "init came twice");
        // The name comes first, because it is the sender of every reply.
        me = (String) e.body().get("node_id");
        return reply(e, "init_ok");
        // END SOLUTION
    }

    List<String> echo(Envelope e) {
        // BEGIN SOLUTION
        // null is a valid echo, so get() cannot tell whether the key is missing.
        if (!e.body().containsKey("echo")) return error(e, 12, "echo needs an echo");
        return reply(e, "echo_ok", "echo", e.body().get("echo"));
        // END SOLUTION
    }

    List<String> cas(Envelope e) {
        serving.put(++calls, e);
        return List.of(Envelope.line(me, "lin-kv", "type", "cas", "msg_id", calls,
                "key", e.body().get("key"), "from", e.body().get("from"), "to", e.body().get("to")));
    }

    /** The store has answered: e.inReplyTo() is the number of our request. */
    List<String> answered(Envelope e) {
        // BEGIN SOLUTION
        // Once the request is removed, a duplicate finds no client waiting.
        Envelope request = serving.remove(e.inReplyTo());
        if (request == null) return List.of();
        if (e.type().equals("error")) return error(request, e.body().get("code"), "the store refused");
        return reply(request, "cas_ok");
        // END SOLUTION
    }

    public List<String> late(long msgId) {
        // BEGIN SOLUTION
        Envelope request = serving.remove(msgId);
        if (request == null) return List.of();
        // The store may have carried it out, so only an indefinite code is true.
        return error(request, 0, "no answer in time");
        // END SOLUTION
    }
}

// %%
grade("02-protocol", MySpeaker.class)

// %% [markdown]
// ### In your own words
//
// A program can tell you that a test failed. It takes a person to find out why.

// %% [markdown] tags=["written:02-root-cause"]
// **The root cause of test C.** Five nodes pass values on by flooding: each sends a new value to its neighbours, and resends it until they
// have acknowledged it; values are kept in memory. In section 7 some of the nodes were killed for five seconds and restarted. By the end,
// 67 of some 90 acknowledged values had disappeared, although 99% of all requests had succeeded. In a test with partitions of the same
// length, no values were lost. In at most 120 words, tell a colleague who has not seen the test what was observed, why it happened (step by
// step), and what would have to change. Say which of the results do *not* reveal the problem.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// With nodes killed for five seconds at a time, 67 of some 90 acknowledged values were missing from the last reads; with partitions, none
// was. A node keeps its values only in memory, so a kill erases them. The other nodes still have them, but the killed node had already
// acknowledged each value, so no neighbour sends it again, and the restarted node does not ask. To fix this, write each value to disk and
// sync before acknowledging it, or let a restarted node ask its neighbours for everything they have. The test's availability, 99%, and its
// latencies show none of this; only the lost count does.
//
// **Score yourself**, one point for each of these:
//
// 1. What was seen: acknowledged values are missing from the last reads after kills, but not after partitions.
// 2. How they were lost: values are kept only in memory, and a kill erases them.
// 3. Why nothing repairs the loss: a value that has been acknowledged is not sent again, and the restarted node does not ask.
// 4. The fix (write to disk before acknowledging, or ask after a restart), and the fact that availability does not show the loss.
// </details>

// %% [markdown]
// ### Questions
//
// 1. A client gets error 11 and sends its request again with a new number. Is that safe? And after error 13?
// 2. Why must a node not answer a second `init` with `init_ok`, even though its first response might have been lost?
// 3. Suppose that responses can be lost, but requests cannot. What is the mean number of attempts at p = 0.2, and how many times, on
//    average, does the server execute each call?
// 4. A test reports 99.9% availability and 0 lost values, and its coverage says that no two requests were ever in progress at the same
//    time. What do you conclude about the program?
// 5. Half of the requests are reads, and each value costs 24 messages. What is `msgs-per-op`? How could you halve it without touching the
//    program, and why is that no improvement?
// 6. In “One class, three ways to run it”, the process needed two more messages than the simulator.
//    Which two, and why does the simulator need neither?
// 7. Someone claims that a program built on `seq-kv` is correct because its test was valid in 100 runs. What has actually been shown?
// 8. `echo` has one kind of request, and its coverage shows no reads at all. What kinds of server bug does this workload miss?
//
// <details><summary>Short answers</summary>
//
// 1. Yes: 11 is definite, so nothing has happened. After error 13 it is not safe, because the first request may have taken effect. The
//    client must reuse the old number, and the server must recognize it.
// 2. The node already has a name, and a second `init` could give it a different one. Besides, the workbench sends `init` only once to each
//    process, and never loses it or its response, so a second one is a mistake.
// 3. 1/0.8 = 1.25 attempts, and the server does the work 1.25 times, once per attempt.
// 4. It served these requests correctly, one at a time. You know nothing about requests that overlap.
// 5. It is 12. To halve it, make three requests in four reads. The program is no better: this number means nothing without the mix.
// 6. `init` and `init_ok`. In the simulator a node is created with its name.
// 7. Only that those 100 histories were valid. Their reads may have happened to be fresh; `seq-kv` does not promise that.
// 8. Any bug that needs two related requests to show up, such as lost data, a wrong order or a race.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | workbench | a tool that runs a program under load and judges what its clients saw |
// | workload | a kind of service, how it is loaded, and how its answers are judged |
// | generator | decides which client sends which request, and when |
// | history | who called what when, and what came back |
// | checker | decides whether a history satisfies what was promised |
// | coverage | what a history had a chance to show |
// | contention | several requests competing for the same data at the same time |
// | envelope, body | who sends a message, and to whom; what it says |
// | `msg_id`, `in_reply_to` | the number of a request; in a response, the number of the request that it answers |
// | definite, indefinite error | the request definitely had no effect; it may or may not have had one |
// | ok-fraction | the share of requests that succeeded; Maelstrom's measure of availability |
// | stale, lost | a value that is seen late; one that was acknowledged or already seen, and is gone |
// | nemesis | the part of a load test that injects faults |
// | service | a store outside the cluster, for the nodes to use; it never fails |
//
// The [glossary](../../docs/glossary.md) lists all the terms used in the course. The Java you need fits on
// [half a page](../../docs/java-you-need.md).
//
// ### Further
//
// - Maelstrom: [protocol](https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md),
//   [workloads](https://github.com/jepsen-io/maelstrom/blob/main/doc/workloads.md),
//   [services](https://github.com/jepsen-io/maelstrom/blob/main/doc/services.md),
//   [results](https://github.com/jepsen-io/maelstrom/blob/main/doc/results.md). All are by Kyle Kingsbury. `docs/maelstrom.md` explains how
//   our workbench differs from Maelstrom.
// - The challenges: [fly.io/dist-sys](https://fly.io/dist-sys/). This lesson covers challenge 1, lesson 03 covers challenge 2, and lessons
//   04 to 06 cover challenge 3.
// - A. Birrell and B. Nelson, *Implementing remote procedure calls*, ACM TOCS 2(1), 1984,
//   [doi 10.1145/2080.357392](https://doi.org/10.1145/2080.357392): numbered requests, and what a client knows when no answer comes.
// - Next session: [03 · ids that no two machines give out](03-crash-unique-ids.ipynb).
// - Open-ended exercise: fix `TwoStep`, so that it sends the store a single `Kv.Cas`, and find the highest rate at which the old version
//   still passes your test.
// - Try the other workloads, as in `workload("g-set", GossipSet::new).run()`. The library has a node that passes each:
//
// | workload | what it tests | node |
// |---|---|---|
// | `echo` | what comes back is what was sent | `EchoServer` |
// | `unique-ids` | no id is given out twice | `IdMaker` |
// | `broadcast` | a value sent to one node reaches every node | `Flood` |
// | `g-set` | a set that only grows | `GossipSet` |
// | `g-counter`, `pn-counter` | a sum that only grows; one that can also shrink | `StoredCounter` |
// | `kafka` | logs that clients append to and read | `LocalLog`, with `.nodes(1)` |
// | `lin-kv` | read, write and `cas`, linearizable | `StoredRegister` |
// | `txn-list-append` | transactions, groups of operations that act as one, on lists | `StoredTransactions` |
// | `txn-rw-register` | transactions on single values | `LocalTransactions`, with `.nodes(1)` |
