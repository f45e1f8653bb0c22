// %% [markdown]
// # 13 · RPC and threads
//
// | | |
// |---|---|
// | **Time** | core 65 min: sections 1 to 6 with the exercise · the readings 40 min |
// | **Needs** | lesson 00: how a cell runs, what a node and a seed are |
// | **You can then** | explain what may have happened when a remote call fails; tell *at least once* from *at most once*; make a server carry out a request once even if it arrives three times; let threads share data without doing the same work twice |
// | **Its model** | *network:* loses, delays and duplicates messages · *processes:* do not crash, except where a section says so |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.rpc.*;

lesson("13-rpc-and-threads", "0.1")

// %% [markdown]
// ## 1 · One click, two likes
//
// A **remote procedure call** (RPC) is designed to look like any other call: `likes.add("Ann's cat")`. Underneath, a request goes out and a
// response comes back. Here Bob clicks a *like* button once, and the network loses one message in ten. A client that gets no response
// within 50 ms retries.

// %%
class Likes extends Node<Object> {
    record Add() {}
    int likes;

    @Override protected void receive(NodeId from, Object message) {
        likes++;
        send(from, "done");
    }
}
/** Bob clicks once. */
Cluster<Node<?>> click(double loss) { return cluster(1, Likes::new).names("server").client("Bob", bob -> bob.retry(20, bob.node(0), new Likes.Add(), ms(50))).loss(loss); }

var two = click(0.1).seeds(1, 200).first(run -> ((Likes) run.node(0)).likes == 2);

assert ((Likes) two.node(0)).likes == 2;
two.spaceTime().title("The response is lost, Bob retries, and one click counts twice").fields("likes")
    .mark(e -> e.type().equals("Add") && e.kind() == Kind.DELIVER, "first like")
    .violation(e -> e.type().equals("Add") && e.kind() == Kind.DELIVER && e.time() > ms(50).toNanos(), "second like")

// %% [markdown]
// To Bob, this looks like a single call that took a little longer than usual. Instead of retrying, his client could have given up and shown
// an error. Bob would then have had no means of knowing whether the server had counted his click.

// %%
var calm = click(0).latency(constant(ms(10))).run();
int likesIn(Run<Node<?>> run) { return ((Likes) run.node(0)).likes; }

assert likesIn(calm) == 1 && likesIn(calm.duplicating(2, ms(5))) == 2;      // 2: the request; 5: the response
assert likesIn(calm.delaying(2, ms(40))) == 2 && likesIn(calm.delaying(5, ms(40))) == 2;
calm.touch().title("Can one click count twice even if no message is lost?").measure("likes", run -> likesIn(run))

// %% [markdown]
// Yes. The network may duplicate the request. Or it may delay either message until Bob's timeout has passed, so that he retries.
//
// ## 2 · Predict

// %%
var question = "A thousand such clicks, and one message in ten is lost. How many likes are there?";
predict(question, "", "1,000", "about 1,010", "about 1,110", "about 1,230")

// %%
double[] losses = {0, 0.05, 0.1, 0.15, 0.2, 0.25, 0.3};
double[] done = Arrays.stream(losses).map(p -> Arrays.stream(click(p).seeds(1, 1_000).measure("likes", run -> ((Likes) run.node(0)).likes).values("likes")).average().getAsDouble()).toArray();

assert Math.abs(done[2] - 1 / 0.9) < 0.03;
chart("The higher the message loss, the more clicks count twice").subtitle("1,000 clicks per point; a client that gets no response retries").x("messages lost (%)").xFrom(0).y("likes per click").yFrom(1)
    .line("measured", Arrays.stream(losses).map(p -> 100 * p).toArray(), done).paper("1 / (1 − loss)", Arrays.stream(losses).map(p -> 100 * p).toArray(), Arrays.stream(losses).map(p -> 1 / (1 - p)).toArray())

// %%
reveal(question, "about 1,110")

// %% [markdown]
// Every request that arrives is carried out. Once a request has been carried out, the client repeats it only if the *response* is lost. So
// each time the server counts a like, the probability that it will count the same click again equals the probability of losing a response.
//
// ## 3 · Three guarantees
//
// | a call is carried out | if the client | and the server |
// |---|---|---|
// | **at least once** | retries until it gets a response | does whatever it is asked |
// | **at most once** | sends the request only once, or retries with the same request number | remembers the numbers, even after a crash, and does nothing twice |
// | **exactly once** | retries with the same request number until it gets a response | remembers the numbers, even after a crash, and does nothing twice |
//
// If carrying out a call twice does no harm, as with "set the light to green", the call is **idempotent**. Then *at least once* is enough,
// provided that no old copy of a request can arrive after a newer request: a late "green" would undo the "red" that followed it. If either
// condition does not hold, the client must number its requests, and the server must keep a table of request numbers and responses. When can
// the server safely forget an entry? The exercise shows one answer.
//
// ## 4 · Your turn: asked twice, done once (30 min)
//
// `MyStub` sits between the network and the code that does the work, and filters out duplicate requests. (In the code and in the grading
// report, a response is called an *answer*.)
//
// - `handle(client, number, heard, work)`: called when a request arrives. `work.get()` carries out the request and returns the response,
//   which can be `null`. Call `work.get()` only once per request, however many identical copies arrive, and return the same response for
//   every copy.
// - Each client numbers its requests 1, 2, 3, … Several requests may be in flight at the same time, and they may overtake each other.
// - `heard`: when the client sent this request, it had received the responses to all its requests up to this number. The client will never
//   need those responses again, so forget them right away. But late copies of those requests may still arrive. For such a copy, do nothing
//   and return `null`.
// - `remembered()`: returns the number of responses that you are currently storing.
//
// **Before you write any code:** request 7 arrives from a client called Ann, and you have no response stored for it. Name two possible
// reasons.

// %%
class MyStub implements Stub {
    final Map<String, TreeMap<Integer, Object>> answers = new TreeMap<>();  // by client, by number
    final Map<String, Integer> forgotten = new TreeMap<>();                 // by client: all up to this number

    @Override public Object handle(String client, int number, int heard, Supplier<Object> work) {
        // BEGIN SOLUTION
        var mine = answers.computeIfAbsent(client, _ -> new TreeMap<>());
        int upTo = forgotten.merge(client, heard, Math::max);
        mine.headMap(upTo, true).clear();
        if (number <= upTo) return null;
        if (!mine.containsKey(number)) mine.put(number, work.get());
        return mine.get(number);
        // END SOLUTION
    }

    @Override public int remembered() {
        // BEGIN SOLUTION
        return answers.values().stream().mapToInt(all -> all.size()).sum();
        // END SOLUTION
    }
}

// %%
grade("13-once", MyStub.class)

// %% [markdown]
// <details><summary>Our answers</summary>
//
// Either the request is new, and you must carry it out, or it has already been carried out and its response has been forgotten. In the
// second case, its number is no greater than the largest `heard` that you have seen from Ann.
// </details>
//
// The table in `MyStub` is lost when the server crashes, and a retry after the crash is carried out a second time. So if the server can
// crash, `MyStub` does not even guarantee *at most once*. Lesson 60 stores the table together with the data, which gives *exactly once*.
//
// ## 5 · Threads
//
// A server that is waiting for another server should do something useful in the meantime. That is what threads are for. MIT's distributed
// systems course demonstrates threads with a web crawler: a program that fetches a page, then follows each link on that page. Two threads
// may find the same link. Each checks whether the page has been fetched and, if not, fetches it:

// %%
class Shared extends Node<Object> {
    record Look() {}
    record Fetching() {}
    boolean fetched;
    int times;

    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Look) send(from, fetched);
        if (message instanceof Fetching) { fetched = true; times++; }
    }
}
class Fetcher extends Node<Object> {
    @Override protected void start() { send(members().getFirst(), new Shared.Look()); }
    @Override protected void receive(NodeId from, Object fetched) { if (fetched.equals(false)) send(from, new Shared.Fetching()); }
}
var race = explore(1, Shared::new).with(2, Fetcher::new).names("memory", "thread1", "thread2").always("fetched once", s -> ((Shared) s.node(0)).times < 2);

assert !race.holds("fetched once");
race.spaceTime("fetched once").title("Both threads check before either writes, so the page is fetched twice").relabel("fetched twice")

// %% [markdown]
// This is a **race condition**, of the kind called *check-then-act*. We have drawn the shared memory as a node because it behaves like one:
// another thread can slip in between one thread's check and its write. The check and the write must happen as *one* indivisible step; that
// is, they must be **atomic**. In Java you can put both under a lock:
//
//     synchronized (seen) { if (seen.contains(page)) return; seen.add(page); }
//
// Alternatively, use a concurrent set, whose `add` method tells you whether the element was new:

// %%
Map<String, List<String>> web = Map.of("/", List.of("/pkg/", "/cmd/"), "/pkg/", List.of("/", "/cmd/", "/pkg/fmt/", "/pkg/os/"), "/pkg/fmt/", List.of("/", "/pkg/"), "/pkg/os/", List.of("/", "/pkg/"));
Set<String> seen = java.util.concurrent.ConcurrentHashMap.newKeySet();
List<String> fetched = Collections.synchronizedList(new ArrayList<>());

void crawl(String page) {
    if (!seen.add(page)) return;                                            // check and write in one step
    fetched.add(page + (web.containsKey(page) ? "" : " is missing"));
    try (var threads = java.util.concurrent.Executors.newVirtualThreadPerTaskExecutor()) {
        for (String link : web.getOrDefault(page, List.of())) threads.submit(() -> crawl(link));
    }                                                                       // waits for all of them
}
crawl("/");

assert fetched.size() == 5 && new TreeSet<>(fetched).size() == 5;
System.out.println(fetched.stream().sorted().toList())

// %% [markdown]
// The crawler found four pages and one broken link, and fetched each address exactly once, regardless of the order in which the threads
// ran. It used ten threads, one for each link. These are *virtual* threads (available since Java 21), which are so cheap that a
// program can have a million of them.
//
// ## 6 · What a remote call hides
//
// The nodes in this course deliberately send messages instead of making remote calls. A remote call hides three things: it takes many
// thousands of times as long as a local one, it may have been carried out even though it reported an error, and the other side may be
// running a different version. When you choose an RPC library, find out how long it waits for a response, whether it retries on its own,
// and how the server recognizes a request that it has already carried out.
//
// ## The readings
//
// - MIT 6.824, [*Lecture 2: Infrastructure: RPC and threads*](https://pdos.csail.mit.edu/6.824/notes/l-rpc.txt), with the
//   [crawler](https://pdos.csail.mit.edu/6.824/notes/crawler.go) and a [key-value server](https://pdos.csail.mit.edu/6.824/notes/kv.go) in
//   Go. 30 minutes. [Lecture 1](https://pdos.csail.mit.edu/6.824/notes/l01.txt) is good preparation for lesson 21.
// - Go's package [net/rpc](https://golang.org/pkg/net/rpc/): the first page of its documentation. 10 minutes.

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
// ## Eight questions
//
// 1. Is "delete file 7" idempotent? What about "delete the oldest file"?
// 2. A client crashes, restarts and numbers its requests from 1 again. What does `MyStub` do?
// 3. Which is worse for a bank: *at least once*, or *at most once* without retries?
// 4. Why can't a server simply keep all responses for ten minutes?
// 5. A call fails after 2 s. Name three things that may have happened.
// 6. Two threads each add 1 to a number a thousand times, without a lock. What can the result be?
// 7. Why does `crawl` use a single `add`, and not `contains` followed by `add`?
// 8. Your library retries on its own, up to three times. What must be true of every call you make with it?
//
// <details><summary>Short answers</summary>
//
// 1. The first is idempotent; the second is not. · 2. It mistakes the new requests for old ones and does not carry them out. Worse, it may return the response to an old request as if the new one had succeeded. So a client needs a new name each time it starts. · 3. Both are bad: the first can make a payment twice, and the second can leave you unsure whether it was made at all. · 4. It can, but then a copy that arrives after eleven minutes is carried out again. · 5. The request was lost; or it was carried out and the response was lost; or it is still on its way and will be carried out later. · 6. Anything from 2 to 2,000. · 7. Another thread could add the same page between the two calls. · 8. Either repeating the call does no harm, or the server recognizes repeated requests.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | remote procedure call (RPC) | a request to another machine, written like an ordinary local call |
// | race | a race condition: two threads or nodes act at the same time, and the result depends on which is first |
//
// ## Further
//
// - In section 1, set Bob's timeout to 5 ms instead of 50. How many likes are there if no message is lost?
// - Add `MyStub` to `Likes`, and repeat the measurement in section 2.
// - [gRPC's page on retries](https://grpc.io/docs/guides/retry/): which calls does gRPC retry on its own?
