// %% [markdown]
// # 10 · Building blocks
//
// | | |
// |---|---|
// | **Time** | core 80 min: sections 1 to 7 with the exercise · the readings 100 min |
// | **Needs** | lesson 00: how a cell runs |
// | **You can then** | scale up a service and name the bottleneck at each step; choose the right building block to remove it (another machine, a cache, a queue or a proxy); estimate the cost of splitting a system into many small services |
// | **Its model** | *network:* fast, and loses nothing · *processes:* each has one processor and one disk of limited speed; none fails, except where a section says so |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.proxy.*;
import distsys.model.Machine;
import distsys.model.Work;

lesson("10-building-blocks", "0.1")

// %% [markdown]
// ## 1 · A site for cat pictures
//
// Our site serves cat pictures from one machine with one disk. Reading a picture (200 KB) takes 7 ms; storing a new picture in all its
// sizes (2 MB) takes 25 ms. One request in ten is an upload. To find out how much the machine can handle, we raise the request rate until
// more than one request in a hundred takes longer than 200 ms.

// %%
class Box extends Node<Object> {
    record Get(int picture, long at) {}
    record Put(long at) {}
    record Read(NodeId client, Get get) {}
    record Stored(NodeId client, long at) {}
    final int room;                                                         // how many pictures fit into its memory
    final boolean later;                                                    // whether it acknowledges an upload before storing it
    final LinkedHashMap<Integer, Boolean> cache = new LinkedHashMap<>(16, 0.75f, true);

    Box(int room, boolean later) { this.room = room; this.later = later; }

    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Get get when cache.get(get.picture()) != null -> send(from, get.at());
            case Get get -> after(Work.disk(200_000), new Read(from, get));             // arrives once the disk has read 200 KB
            case Read(NodeId client, Get get) -> {
                cache.put(get.picture(), true);
                if (cache.size() > room) cache.remove(cache.keySet().iterator().next());
                send(client, get.at());
            }
            case Put(long at) -> { if (later) send(from, at); after(Work.disk(2_000_000), new Stored(from, at)); }
            case Stored(NodeId client, long at) -> { if (!later) send(client, at); }
            default -> { }
        }
    }
}

// %%
/** Visitors who arrive at random, at a given rate per second, without waiting for each other. */
class Crowd extends Node<Object> {
    final double rate;
    final IntBinaryOperator way;                                            // picks a box, given the picture and 1 for an upload, 0 for a read
    final List<Double> waited = new ArrayList<>();
    int asked;

    Crowd(double rate, IntBinaryOperator way) { this.rate = rate; this.way = way; }

    @Override protected void start() { after(random().exponential(micros((long) (1e6 / rate))), "next"); }
    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Long at) { waited.add((now().toNanos() - at) / 1e6); return; }
        int picture = (int) (1_000 * Math.pow(random().nextDouble(), 3));   // a few pictures get most of the requests
        boolean upload = random().chance(0.1);
        asked++;
        send(members().get(way.applyAsInt(picture, upload ? 1 : 0)), upload ? new Box.Put(now().toNanos()) : new Box.Get(picture, now().toNanos()));
        start();
    }
}

// %%
/** How many requests a second these boxes can accept before one in a hundred takes longer than 200 ms. */
double bears(int boxes, int room, boolean later, IntBinaryOperator way) {
    for (double rate = 20; ; rate *= 1.1) {
        double now = rate;
        var run = cluster(boxes, () -> new Box(room, later)).machine(Machine.PLAIN.withDisks(1, ms(5), 100e6)).with(1, () -> new Crowd(now, way)).latency(constant(micros(500))).withoutFields().run(seconds(20));
        var crowd = (Crowd) run.nodes().getLast();
        if (crowd.asked - crowd.waited.stream().filter(t -> t <= 200).count() > 0.01 * crowd.asked) return rate / 1.1;
    }
}
double one = bears(1, 0, false, (picture, upload) -> 0);

System.out.println("one machine handles %.0f requests a second".formatted(one))

// %% [markdown]
// On average the disk needs 9 ms per request, so in theory it could handle about 110 requests a second. But visitors arrive at random:
// sometimes several uploads come in together, and everyone who only wants to see a cat has to queue behind them.
//
// ## 2 · Predict
//
// Suppose we buy a second machine. How much does it help?

// %%
var question = "All uploads go to the new machine, and all reads stay on the old one. Compared with one machine, how many requests per second can the two handle?";
predict(question, "", "half as many again", "twice as many", "more than twice as many")

// %% [markdown]
// ## 3 · Adding one building block at a time
//
// - A **separate machine** for uploads: slow uploads no longer hold up reads.
// - **Shards**: four machines for reads, each with a quarter of the pictures.
// - A **cache**: each of the four read machines keeps 60 of its 250 pictures in memory.
// - A **queue**: an upload is acknowledged when it arrives, and stored when the disk has time.

// %%
double split = bears(2, 0, false, (picture, upload) -> upload);
double shards = bears(5, 0, false, (picture, upload) -> upload == 1 ? 4 : picture % 4);
double cached = bears(5, 60, false, (picture, upload) -> upload == 1 ? 4 : picture % 4);
double queued = bears(5, 60, true, (picture, upload) -> upload == 1 ? 4 : picture % 4);

assert split > 1.2 * one && split < 1.8 * one && shards > 1.8 * split && cached < 1.1 * shards && queued > 2.5 * cached;
chart("A building block helps only at the bottleneck").subtitle("99 of 100 requests take at most 200 ms; the queue accepts more uploads than the disk can store").y("requests accepted per second").yFrom(0)
    .bars("", new String[] {"one machine", "separate uploads", "four shards", "with a cache", "with a queue"}, new double[] {one, split, shards, cached, queued})

// %%
reveal(question, "half as many again")

// %% [markdown]
// The cache gained us nothing. By then the **bottleneck** was no longer the read machines but the upload machine, which can store only 40
// pictures a second. So measure before you add a building block, and measure again afterwards.
//
// The queue seems to help a lot: uploads are acknowledged immediately, so no visitor has to wait for one. But the last bar shows what
// the site *accepts*, not what it stores. The disk still stores only 40 pictures a second, while more than twice as many arrive, so the
// queue grows all day. A queue only postpones work, so the site needs a quiet period in which to catch up, for example at night. Lesson 19
// is about queues.
//
// ## 4 · A hundred requests, one fetch
//
// A picture is in the news. A hundred people request it at the same moment, and it is not in any cache yet. This is called a **cache
// stampede**, or *thundering herd*. Between the visitors and the picture store sits a **proxy**, a server that forwards their requests. If
// the proxy simply forwards everything, the store receives a hundred requests. If the proxy instead fetches the picture once and makes the
// other requests wait for that response, the store receives only one. This technique is called **collapsed forwarding**, or *request
// coalescing*. (A proxy that spreads requests across several identical machines is a **load balancer**.)

// %%
class PassesOn extends Forwarder {
    final Map<String, List<NodeId>> waiting = new TreeMap<>();

    @Override protected void asked(NodeId reader, String key) {
        waiting.computeIfAbsent(key, _ -> new ArrayList<>()).add(reader);
        fetch(key);
    }
    @Override protected void fetched(String key, String value) { answer(waiting.get(key).removeFirst(), key, value); }
}
int fetches(Supplier<Forwarder> proxy) {
    return ((Backend) cluster(1, proxy).with(100, () -> new Viewer(1, 1, ms(2))).with(1, () -> new Backend(0)).latency(constant(ms(1))).run().nodes().getLast()).fetches();
}
assert fetches(PassesOn::new) == 100 && fetches(Collapsing::new) == 1;
System.out.println("requests that reach the store: " + fetches(PassesOn::new) + " without collapsed forwarding, " + fetches(Collapsing::new) + " with it")

// %% [markdown]
// Sharing one fetch also means sharing its fate.

// %%
var trio = cluster(1, Collapsing::new).with(3, () -> new Viewer(1, 1, ms(2))).with(1, () -> new Backend(0))
    .names("proxy", "Ann", "Bob", "Carol", "store").latency(constant(ms(5))).withoutFields().run();
long served(Run<?> run) {
    return run.trace().ofKind(Kind.DELIVER).stream().filter(e -> e.type().equals("Answer")).map(Event::node).distinct().count();
}

assert served(trio) == 3 && served(trio.losing(15)) == 0 && served(trio.losing(21)) == 0;       // the fetch, and the store's response
trio.touch().title("Can one lost message leave all three visitors without the picture?").measure("visitors served", run -> served(run))

// %% [markdown]
// Yes: if the fetch or the store's response is lost, all three wait forever. A real proxy needs a timeout on its fetch.
//
// ## 5 · Thirty small services
//
// Many companies split a site like ours into small programs that call each other: **microservices**. Each can be changed and deployed
// independently. But calling another service means a call over the network, with all the problems that this course is about. Suppose that
// each service is up 99.9% of the time (its *availability*), and that services fail independently of each other.

// %%
double[] services = {1, 5, 10, 20, 30, 50};
var luck = distsys.model.Keyed.stream(10, 1, 1);
double[] there = Arrays.stream(services).map(k -> 100.0 * IntStream.range(0, 100_000).filter(i -> IntStream.range(0, (int) k).noneMatch(s -> luck.chance(0.001))).count() / 100_000).toArray();

assert Math.abs(there[2] - 99.0) < 0.15 && Math.abs(there[4] - 97.0) < 0.2;
chart("A service that needs thirty others is up 97% of the time").subtitle("100,000 requests per point; each service is up 99.9% of the time").x("services that a request needs").y("requests answered (%)").yFrom(94).yTo(100).line("answered", services, there)

// %%
/** How often a service that is down gets called if each of the layers above it tries three times. */
int calls(int layers) { return layers == 0 ? 1 : 3 * calls(layers - 1); }

System.out.println("browser → a → b → c, and c is down. Calls to c: " + calls(2) + " if a and b each try three times, " + calls(3) + " if the browser does too")

// %% [markdown]
// Retries multiply. Suppose the browser calls service *a*, which calls *b*, which calls *c*, and each caller makes up to three attempts. If
// *c* is down, it is called 3 × 3 × 3 = 27 times. So when the last service is struggling, retries make things worse. Let only one layer
// retry, usually the one directly above the failing service. Alternatively, set a *retry budget*: for example, limit retries to a tenth of
// all requests.
//
// ## 6 · Where to do the work
//
// Large sites scale not by finding a faster machine, but by choosing where to do the work. In 2013 Twitter had 150 million active users,
// who together generated 300,000 reads and 6,000 writes a second. Because reads were far more common, Twitter did the work at *write* time:
// it copied each new tweet into the timeline of everyone who followed its author (**fan-out on write**). A read was then a single lookup.
// The catch was that a celebrity could have 31 million followers, and a tweet could take five minutes to reach them all.
//
// What if we copy only the tweets of ordinary users, and fetch the tweets of celebrities when a follower *reads* their timeline (**fan-out
// on read**)? In the model below, most users have few followers, but some have millions. We try four thresholds for who counts as a
// celebrity:

// %%
double users = 150e6;
double[] followers = IntStream.range(0, 150_000).mapToDouble(rank -> Math.min(31e6, 15 * Math.pow((rank + 0.5) / users, -1 / 1.1))).toArray();    // of the most followed users
double copies = 31e6 / 300;                                                 // per second, so that 31 million take five minutes

System.out.printf("%38s%20s%25s%n", "fan-out on read above (followers)", "last copy after", "extra lookups per read");
for (double most : new double[] {31e6, 1e6, 1e5, 1e4}) {
    double looks = Arrays.stream(followers).filter(f -> f >= most && most < 31e6).sum() / users;
    System.out.printf("%,38.0f%,18.1f s%25.1f%n", most, most / copies, looks);
}

// %% [markdown]
// With a threshold of a million followers, a copied tweet reaches its last follower within 10 s, and a read takes about twenty extra
// lookups. In 2013 Twitter was moving to a similar design.
//
// ## 7 · Your turn: one fetch for many readers (25 min)
//
// `MyProxy` is a proxy between readers and a store. It does not cache pictures.
//
// | method | is called when |
// |---|---|
// | `asked(reader, key)` | a reader wants the picture with this key |
// | `fetched(key, value)` | the store has responded; `value` is `null` if the store has failed |
//
// | you can call | what it does |
// |---|---|
// | `fetch(key)` | asks the store for the picture |
// | `answer(reader, key, value)` | sends the reader its answer; `null` means that the picture is not available |
//
// For each key, the proxy must have at most one request to the store in flight. Every reader must get an answer, and a reader may be
// waiting for several pictures at the same time. If the store fails, the proxy reports the failure to the readers that are waiting. If
// another reader asks later, the proxy asks the store again.
//
// **Before you write any code:** suppose a reader asks for a picture just after the store's response for that picture has arrived. Should
// the proxy ask the store again?

// %%
class MyProxy extends Forwarder {
    final Map<String, List<NodeId>> waiting = new TreeMap<>();              // by key; none, if nobody waits

    @Override protected void asked(NodeId reader, String key) {
        // BEGIN SOLUTION
        boolean isFirst = !waiting.containsKey(key);
        waiting.computeIfAbsent(key, _ -> new ArrayList<>()).add(reader);
        if (isFirst) fetch(key);
        // END SOLUTION
    }

    @Override protected void fetched(String key, String value) {
        // BEGIN SOLUTION
        for (NodeId reader : waiting.remove(key)) answer(reader, key, value);
        // END SOLUTION
    }
}

// %%
grade("10-proxy", MyProxy.class)

// %% [markdown]
// <details><summary>Our answers</summary>
//
// Yes. No reader is waiting for the picture any more, and a proxy that does not cache pictures has no copy to return. Keeping a copy for
// later readers is the job of a cache.
// </details>
//
// ## The readings
//
// - Kate Matsudaira, [*Scalable Web Architecture and Distributed Systems*](http://www.aosabook.org/en/distsys.html), 2012. 60 minutes. Our picture site is based on her example.
// - Jared Ririe, [*Microservices: Are We Making a Huge Mistake?*](https://backendology.com/2018/08/21/microservices-huge-mistake/), 2018. 15 minutes.
// - High Scalability on [Twitter](http://highscalability.com/blog/2013/7/8/the-architecture-twitter-uses-to-deal-with-150m-active-users.html) and on [WhatsApp](http://highscalability.com/blog/2014/2/26/the-whatsapp-architecture-facebook-bought-for-19-billion.html), which had 450 million users and 32 engineers. 25 minutes.

// %% [markdown] tags=["written:10-reading"]
// **Read Matsudaira's chapter and summarize it.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and three points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Most large sites are made of a few building blocks: services, replicas and shards of the data, caches, proxies, indexes, load
// balancers and queues. **Assumption.** Reads far outnumber writes, and some items are requested far more often than others. **Evidence.**
// Examples and experience. **What would break it.** Data that all users want to change at the same time: no cache helps there.
//
// **Score yourself**, one point for each of these:
//
// 1. Tasks with different needs should be separated.
// 2. Caches and proxies take load off the store.
// 3. Queues are for work that can wait.
// </details>

// %% [markdown] tags=["written:10-unit"]
// **The problem: what are the building blocks of distributed systems, and how do web architectures and microservices relate to them?** Answer in at most 120 words. Use two numbers that you have measured in this lesson.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// The building blocks are dedicated machines, replicas, shards, caches, proxies and queues. Each removes one bottleneck and reveals the
// next: a machine for uploads and four shards tripled what our site could handle, but adding a cache then gained nothing. A website built
// from these blocks is a distributed system, whether you call it that or not: it has copies of data that can disagree, and parts that fail
// independently. Microservices add more of both. If each of thirty services is up 99.9% of the time, all thirty are up at the same moment
// only 97% of the time.
//
// **Score yourself**, one point for each of these:
//
// 1. At least four building blocks.
// 2. The bottleneck that each of them removes.
// 3. A call between services can fail while the rest of the system keeps running.
// 4. Two of your own numbers.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. A site responds slowly. What should you ask before you add a cache?
// 2. Why do a few long jobs slow down the short ones more than their share of the total work would suggest?
// 3. A cache holds a tenth of the pictures and answers half of the requests. How is that possible?
// 4. When is a queue for uploads a bad idea?
// 5. A hundred people are waiting for a picture, and the store fails. Should the proxy retry on their behalf?
// 6. A page needs ten services, each of which is down for up to 8 hours a year. What is the page's worst-case downtime per year?
// 7. Why do retries in several layers multiply instead of adding up?
// 8. What does it cost to copy a tweet to followers who never read their timelines?
//
// <details><summary>Short answers</summary>
//
// 1. What is the bottleneck? · 2. Each long job delays many short ones in the queue behind it. · 3. Some pictures are far more popular than others. · 4. When more uploads arrive in a day than can be stored in a day, or when the user needs to know that the picture is stored. · 5. Perhaps once for all of them, but not once for each. · 6. 80 hours, if no two of them are ever down at the same time. · 7. Each attempt by one layer triggers a full set of attempts by the layer below it. · 8. Just as much as copying it to followers who do read them.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | proxy | a server between clients and other servers that passes on their requests and responses |
// | collapsed forwarding | sending one request on behalf of all clients that want the same thing at the same time |
// | microservices | a program split into many small ones that call each other over the network |
// | load balancer | a server that gives each request to one of several identical machines |
//
// ## Further
//
// - Use two machines for uploads, and find the next bottleneck.
// - Change section 3 so that visitors request only the ten newest pictures. How much do the shards help now, and how much does the cache?
