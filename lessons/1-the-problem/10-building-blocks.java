// %% [markdown] tags=["edition:5"]
// # 10 · Building blocks
//
// **When one machine can no longer keep up, what should we add?**
//
// Our site for cat pictures runs on one machine, like the store in lesson 00. Yesterday it got 100 requests a second, and answered them
// all promptly. Today it gets 150.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.BuildingBlockFigures.*;
import static distsys.figures.SiteLoads.*;
import distsys.algo.proxy.*;
import distsys.model.Machine;
import distsys.model.Work;

lesson("10-building-blocks")

// %% jupyter={"source_hidden": true}
// Drawing: the requests that wait for an overloaded server
everyPictureTooLate()

// %% [markdown]
// The dots stand for waiting requests, and the bars above them for how long they have waited. A cross means that the visitor has given
// up. The strip below shows the server's work over time. It works as hard as ever, but soon only for visitors who have left. There is no
// bug, and no message was lost.
//
// Next month we expect 500 requests a second. Large sites get there with the same few *building blocks*, and we will add them one at a
// time. Some will help a lot, and some not at all. By the end, you will be able to tell which before you pay for them.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 20–40 min · the reading 60 min |
// | **Needs** | [00](../0-start-here/00-start-here.ipynb): nodes, messages and timers |
// | **Goals** | find a site's bottleneck and calculate its capacity; say when shards, a cache or a queue will help, and what they cost; write a proxy that spares the bottleneck repeated work |
// | **Assumptions** | *network:* fast, and loses nothing · *nodes:* each has one disk of limited speed · nothing fails, except where a section says so |

// %% [markdown]
// ## 1 · How much can one machine do?
//
// The site has 1,000 pictures, and a few popular ones get many of the reads. A visitor sends `Request(id, picture, upload)` and gets a
// `Response(id)`. Nine requests in ten read a picture, which takes the disk 7 ms. The tenth uploads one, which takes 25 ms.
// One node plays all the visitors.

// %%
record Request(int id, int picture, boolean upload) {}
record Response(int id) {}

class Visitors extends Node<Object> {
    final int perSecond;
    final ToIntFunction<Request> route;          // picks the machine to ask
    final Random dice = new Random(1);           // the same requests in every run
    int sent;

    Visitors(int perSecond, ToIntFunction<Request> route) {
        this.perSecond = perSecond;
        this.route = route;
    }
    @Override protected void start() { after(micros(1_000_000 / perSecond), "next"); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Response) return;
        int picture = (int) (1_000 * Math.pow(dice.nextDouble(), 3));  // often low
        var request = new Request(++sent, picture, sent % 10 == 0);
        send(members().get(route.applyAsInt(request)), request);
        start();
    }
}

// %% [markdown]
// Here is the server. In lesson 00, `after` delivered a message after a fixed time. Given `Work.disk(bytes)`, it delivers the message
// when the disk has done that work. A disk does one job at a time, so the others wait in line.

// %%
class ImageServer extends Node<Object> {
    record DiskDone(NodeId visitor, Request request) {}

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Request r) handle(from, r);
        if (msg instanceof DiskDone(NodeId visitor, Request r)) finish(visitor, r);
    }
    void handle(NodeId visitor, Request r) {
        int bytes = r.upload() ? 2_000_000 : 200_000;        // 25 ms or 7 ms
        after(Work.disk(bytes), new DiskDone(visitor, r));
    }
    void finish(NodeId visitor, Request r) { send(visitor, new Response(r.id())); }
}

// %% [markdown]
// An average request gives the disk 0.9 × 7 ms of reading and 0.1 × 25 ms of storing: 6.3 + 2.5 = 8.8 ms. A second has 1,000 ms, so the
// disk can handle 1,000 / 8.8 ≈ 114 requests a second. That is the site's **capacity**: the highest rate that it can keep up with.
//
// This explains the sudden collapse. At 100 requests a second, the disk was busy 88% of the time, which is called its **utilization**. At
// 150, it falls behind by 36 requests every second. The site does not just become a little slower: the wait keeps growing for as long as
// the rush lasts.
//
// We could buy a faster machine, which is **scaling vertically**. The program stays the same, so it is often the best first step, but
// machines only get so fast. We will **scale horizontally**, by adding more of them.
//
// ## 2 · Divide the work
//
// Reads and uploads are different jobs, so let's make them separate **services**: parts of the system that each do one job, on their own
// machines. We buy a second machine, just like the first. (To keep the model small, visitors read only the 1,000 old pictures.) Choose
// the closest answer; "half as many again" means 1.5 times as many.

// %%
var question = "All uploads go to the new machine, and all reads stay on the old one. "
        + "Compared with one machine, how many requests per second can the two handle?";
predict(question, "", "half as many again", "twice as many", "more than twice as many")

// %% [markdown]
// The method `route` picks the machine for each request. The read machines are numbered first, and then come the upload machines, which
// take turns. `trial` builds such a site, and sends it 3,000 requests, slowly enough for it to serve them all.

// %%
int route(Request r, int readers, int uploaders) {
    int turn = r.id() / 10;                      // uploads have the ids 10, 20, 30, …
    if (r.upload() && uploaders > 0) return readers + turn % uploaders;
    return r.picture() % readers;
}
Cluster<?> site(int readers, int uploaders, Supplier<ImageServer> server, int rate) {
    return cluster(readers + uploaders, server)
            .names(machineNames(readers, uploaders)).machine(oneDisk())
            .with(1, () -> new Visitors(rate, r -> route(r, readers, uploaders)))
            .latency(constant(ms(1))).withoutFields();
}
Run<?> trial(int readers, int uploaders, Supplier<ImageServer> server) {
    return site(readers, uploaders, server, 10).run(ms(300_090));
}

// %% [markdown]
// The picture uses these trials to work out each disk's utilization at the rate that you choose. Remove the upload machine, and add it
// again. How much does the read disk gain?

// %%
addMachines((readers, uploaders) -> trial(readers, uploaders, ImageServer::new))

// %% [markdown]
// If the busiest disk works for 10 seconds on those 3,000 requests, the site can handle 300 a second. Let's check your guess in that way.

// %%
long capacity(int readers, int uploaders, Supplier<ImageServer> server) {
    var run = trial(readers, uploaders, server);
    return Math.round(run.sent("Request") / busiestDiskSeconds(run));
}
long one = capacity(1, 0, ImageServer::new);     // read machines, upload machines
long split = capacity(1, 1, ImageServer::new);
System.out.println("Requests a second: " + one + " before, " + split + " after.");
reveal(question, split < 1.75 * one ? "half as many again"
        : split < 2.25 * one ? "twice as many" : "more than twice as many")

// %% [markdown]
// Twice the hardware gives us only 1.4 times the capacity.
//
// <!-- end of reveal -->
//
// We moved only 2.5 of the 8.8 ms. The upload disk could keep up until the site gets 1,000 / 2.5 = 400 requests a second, but the read disk
// only until 1,000 / 6.3 ≈ 159. The part that reaches its limit first is the **bottleneck**, and its limit is the capacity of the whole
// site. Spare time elsewhere is of no use.
//
// ### Shards
//
// So the reads need more disks. We divide the pictures into **shards**, and put each shard on its own machine. `route` already has the
// rule: with four read machines, picture 7 is on machine 7 % 4 = 3. No shard has to consult another, so they all work at the same time.
//
// In the picture above, choose 500 requests a second, and add read machines one by one. The read bars shrink, but the fourth machine does
// not raise the capacity beyond 400. **The bottleneck has moved** to the upload disk, which had time to spare a moment ago.
//
// Notice also that the shards are not equally busy. Each has 250 pictures, but `read0` has the most popular cat, which alone gets a tenth
// of all reads. That piece of its bar never shrinks. More shards cannot divide such a **hot spot**, since one picture is still on one
// machine.
//
// ## 3 · Avoid the work
//
// "The site is slow, so let's add a cache," says a colleague. A **cache** keeps copies of recently used items in memory, which is far
// faster than a disk. A read that finds its picture there is a **hit**, and any other is a **miss**. Memory is small, so a full cache
// must **evict** a picture to make room. Ours holds 60 pictures, and evicts the *least recently used* one: `addLast` moves each picture
// that is read to the end of the line.

// %%
class CachingServer extends ImageServer {
    final LinkedHashSet<Integer> cache = new LinkedHashSet<>();

    @Override void handle(NodeId visitor, Request r) {
        if (!r.upload() && cache.contains(r.picture())) finish(visitor, r);  // a hit
        else super.handle(visitor, r);
    }
    @Override void finish(NodeId visitor, Request r) {
        super.finish(visitor, r);
        if (!r.upload()) cache.addLast(r.picture());     // keep what was read
        if (cache.size() > 60) cache.removeFirst();      // the least recently used
    }
}
addCache((readers, uploaders) -> trial(readers, uploaders, ImageServer::new),
        (readers, uploaders) -> trial(readers, uploaders, CachingServer::new))

// %% [markdown]
// Switch the cache off and on. It works well: all four read disks have less to do, and the hot spot is gone. But the upload bar does not
// move. An upload must reach the disk, so the capacity is still 400. **We have sped up a part that was not the bottleneck.**
//
// "Then don't make the visitors wait for that disk," says our colleague. With a **queue**, a server accepts a task immediately, and does it
// when it has time. But that would not shorten the bar either. The site would accept 50 uploads a second and store only 40, so after an
// hour [36,000 pictures would be waiting](#A-queue-for-uploads). **A queue postpones work, and does not reduce it.** It is the right tool
// for a short burst, if a quiet period follows in which the disk can catch up.
//
// ## 4 · Relieve the bottleneck
//
// What does help is a second upload machine. Add it in the picture: with a capacity of 800, we are ready for next month. Was the cache a
// waste, then? Choose 700 requests a second, and switch it off.
//
// Without the cache, the bottleneck is back at the read disks, and `read0` holds the site to about 500. To reach 800, we need the very
// cache that gained us nothing before. So there is no best building block, but there is a method:
//
// 1. For each part, work out how many milliseconds of work it gets per request *to the site*, on average.
// 2. Find the part with the most. It is the bottleneck, and the capacity is 1,000 divided by its milliseconds.
// 3. Relieve that part: divide its work (services, shards), avoid its work (a cache), or make it faster.
// 4. Start again, because the bottleneck may have moved.
//
// **Why it works.** No disk can do more than a second of work per second. A change that leaves the busiest disk's work as it was also
// leaves that limit as it was.
//
// **What our model leaves out.** Only disks take time here; a real bottleneck may be a processor or a network link. New pictures are never
// copied to the read machines, which would give their disks more work. And our visitors arrive at even intervals. Real ones come in
// bunches, so long waits begin well below 100% utilization, and a real site needs capacity to spare.

// %% tags=["check"]
{
    var capacities = List.of(one, split, capacity(4, 1, ImageServer::new), capacity(4, 1, CachingServer::new),
            capacity(4, 1, QueuingServer::new), capacity(4, 2, CachingServer::new));
    assert capacities.equals(List.of(114L, 159L, 400L, 400L, 400L, 800L)) : capacities;
    java.util.function.BiFunction<distsys.see.interactive.States, List<String>, Integer> press = (states, names) -> {
        int state = states.start();
        for (String name : names) {                  // a machine's row, or an option of a choice
            var control = states.controls(state).stream().filter(c -> c.name().equals(name) || c.labels().contains(name)).findFirst();
            state = control.orElseThrow().targets().get(Math.max(0, control.orElseThrow().labels().indexOf(name)));
        }
        return state;
    };
    Site plain = (readers, uploaders) -> trial(readers, uploaders, ImageServer::new);
    var grown = addMachines(plain).states();
    assert grown.caption(grown.start()).text().matches("✗.*read0.* 159 .*") : grown.caption(grown.start());
    assert grown.caption(press.apply(grown, List.of("100"))).text().matches("✓.*read0 would fill first, at 159 .*");
    assert grown.caption(press.apply(grown, List.of("500", "read machines: number 2"))).text().contains("most popular cat") : "hot spot";
    assert grown.caption(press.apply(grown, List.of("500", "read machines: number 4"))).text().matches("✗.*upload0.* 400 .*");
    var cached = addCache(plain, (readers, uploaders) -> trial(readers, uploaders, CachingServer::new)).states();
    String second = "upload machines: number 2";
    assert cached.caption(cached.start()).equals(cached.caption(press.apply(cached, List.of("off")))) : "the cache gains nothing";
    assert cached.caption(press.apply(cached, List.of(second, "700"))).text().matches("✓.* 800 .*");
    assert cached.caption(press.apply(cached, List.of(second, "700", "off"))).text().matches("✗.*read0, which holds.*");
    String before = cached.description(cached.start()), after = cached.description(press.apply(cached, List.of(second)));
    assert before.split("upload0")[0].equals(after.split("upload0")[0]) : "an upload machine leaves the reads alone: " + after;
    long favourite = plain.run(1, 0).trace().ofKind(Kind.SEND, "Request").stream().filter(e -> e.message().number("picture") == 0).count();
    assert Math.abs(favourite - 300) < 40 : favourite;
    long uncached = capacity(4, 2, ImageServer::new);
    assert Math.abs(uncached - 500) < 25 : uncached;
    assert Math.abs(accepted[5] - 250) <= 1 && Math.abs(stored[5] - 200) <= 1 : accepted[5] + " " + stored[5];
    assert site(1, 0, ImageServer::new, 100).run(seconds(2)).uses().stream().allMatch(job -> job.ends() - job.asked() < 50e6);
    assert site(1, 0, ImageServer::new, 150).run(seconds(2)).uses().stream()
            .filter(job -> job.ends() > 1e9 && job.ends() < 1.5e9).allMatch(job -> job.ends() - job.asked() > 200e6);
}

// %% [markdown]
// ### Your turn (optional): find the bottleneck
//
// Calculate a site's capacity without running it; this takes about ten minutes. The site has `readers` read machines (at least one) and
// `uploaders` upload machines, each with one disk. Machines of the same kind share their work evenly. If there are no upload machines,
// the read machines store the uploads too.
//
// A fraction `uploadShare` of all requests are uploads, which take 25 ms. The rest are reads. A fraction `hitRate` of the *reads* hit the
// cache and take no time, and the others take 7 ms. Return the capacity in requests per second, to within 1%. (`DoubleBinaryOperator` is
// Java's interface for a function of two numbers.)

// %%
class MyCapacity implements java.util.function.DoubleBinaryOperator {
    final int readers, uploaders;

    MyCapacity(int readers, int uploaders) {
        this.readers = readers;
        this.uploaders = uploaders;
    }

    @Override public double applyAsDouble(double uploadShare, double hitRate) {
        // BEGIN SOLUTION
        // Milliseconds of disk work per request to the site. Only reads can hit.
        double reading = (1 - uploadShare) * (1 - hitRate) * 7;
        double storing = uploadShare * 25;
        // Work on the same disk adds up. Of separate disks, only the busiest counts.
        if (uploaders == 0) return 1_000 / ((reading + storing) / readers);
        return 1_000 / Math.max(reading / readers, storing / uploaders);
        // END SOLUTION
    }
}

// %% tags=["optional"]
grade("10-bottleneck", MyCapacity.class)

// %% [markdown]
// ## 5 · The load that a cache lets through
//
// Our capacity of 800 now depends on the caches keeping reads away from the disks, above all those of popular pictures. But a picture can
// become popular before it is cached. One day cat 7 is in the news, and six visitors ask for it within a few milliseconds. How much of that
// work does the cache spare the disk?

// %%
// One server with a simulated disk, and a script that sends it six requests.
var rush = cluster(1, CachingServer::new).machine(oneDisk()).client("fans", fans -> {
    for (int id = 1; id <= 6; id++) {
        fans.tell(fans.node(0), new Request(id, 7, false));  // send, and don't wait
        fans.pause(ms(1));                                   // try ms(10)
    }
}).latency(constant(ms(1))).run();
diskJobs(rush)

// %% [markdown]
// None of it. The picture enters the cache only when the first read has *finished*. All the requests that arrive before then miss too, and
// each orders its own read, so the disk does 42 ms of work where 7 would do. This is a **cache stampede**: the hot spot is back, in spite
// of the cache. It is worst at a bottleneck, because the busier the disk, the longer the first read waits, and the more requests join in.
//
// Step 3 of our method gives us three choices. More shards cannot divide one picture, and a faster disk would still read it several times.
// But we can *avoid* the repeated reads, by remembering which pictures are already being fetched. We give that job to a **proxy**, a server
// that passes on requests and responses between the visitors and the machine that stores the pictures:
//
// 1. When a visitor asks for a picture, the proxy adds the visitor to that picture's waiting list.
// 2. Only if the list is new does it fetch the picture from the store.
// 3. When the store responds, the proxy answers everyone on the list, and removes the list.
//
// This is **collapsed forwarding**, or *request coalescing*. A list exists exactly as long as its fetch is in flight, so there are never
// two fetches for one picture at a time. A cache spares the disk the requests that come *after* a fetch, and collapsing spares it those
// that come *during* one.

// %% jupyter={"source_hidden": true}
// Drawing: three visitors and the library's proxy
threeRequestsOneFetch()

// %% [markdown]
// ### Your turn: one fetch for many readers
//
// Protect the bottleneck from a stampede: write `MyProxy`, a proxy between visitors, here called *readers*, and a store. Each picture has a
// name, its *key*. The library's `Forwarder` is a node that turns each message into a call of one of your methods.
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
// **Stage 1: share a fetch.** For each key, have at most one request to the store in flight. When the store responds, answer every reader
// that waits for that key. A reader may be waiting for several pictures at the same time. In the check's runs, `n0` is your proxy and
// `n1` is the store.

// %%
class MyProxy extends Forwarder {
    final Map<String, List<NodeId>> waiting = new TreeMap<>();              // by key; none, if nobody waits

    @Override protected void asked(NodeId reader, String key) {
        // BEGIN SOLUTION
        // A key has a list exactly while its fetch is in flight.
        boolean isFirst = !waiting.containsKey(key);
        waiting.computeIfAbsent(key, _ -> new ArrayList<>()).add(reader);
        if (isFirst) fetch(key);
        // END SOLUTION
    }

    @Override protected void fetched(String key, String value) {
        // BEGIN SOLUTION
        // Remove the list, even after a failure, so that the next reader fetches again.
        for (NodeId reader : waiting.remove(key)) answer(reader, key, value);
        // END SOLUTION
    }
}

// %%
grade("10-proxy", MyProxy.class)

// %% [markdown]
// ### Sharing a fetch means sharing its failure
//
// So far, nothing has failed. Here is the run of our three visitors again. Click a message to lose it.

// %%
// A Run is what run() returns. How many Answer messages arrived in it?
long served(Run<?> run) {
    return run.trace().ofKind(Kind.DELIVER).stream()
            .filter(event -> event.type().equals("Answer")).count();
}
var trio = threeVisitors();
trio.touch().measure("visitors served", run -> served(run))  // shown after each click
        .title("Can one lost message leave all three visitors without the picture?")

// %% tags=["check"]
{
    assert rush.uses().stream().mapToLong(job -> job.ends() - job.begins()).sum() == 42_000_000 : rush.uses();
    assert rush.uses().size() == 6 && trio.sent("Fetch") == 1 && served(trio) == 3 : served(trio);
    for (String type : List.of("Fetch", "Fetched")) {
        long sent = trio.trace().ofKind(Kind.SEND).stream().filter(e -> e.type().equals(type)).findFirst().orElseThrow().seq();
        assert served(trio.losing(sent)) == 0 : type;
    }
    assert Math.round(1000 * Math.pow(0.999, 10)) == 990 && Math.round(1000 * Math.pow(0.999, 30)) == 970 : "availability";
}

// %% [markdown]
// <details><summary>The answer</summary>
//
// Yes: lose the fetch or the store's response. Worse, the list is never removed, so every later visitor joins it and waits forever too. A
// real proxy sets a timeout on its fetch, and treats silence as a failure.
// </details>
//
// ### Stage 2: failures and latecomers
//
// In this exercise the store always responds, but it may now report a failure, as `null`. Pass that on to all the readers that are
// waiting, without trying again. A reader may also ask after a response has arrived. Your proxy caches neither pictures nor failures, so
// it must then ask the store again.

// %%
grade("10-proxy", MyProxy.class)

// %% [markdown]
// ## 6 · What we have built, and what it costs
//
// Our visitors called `route` themselves, but a browser knows only the site's address. At that address, a real site has a **load
// balancer**, which passes each request to one of many *application servers*. These run the site's code, including `route`. They are
// **stateless**: they keep nothing between requests, so any of them can serve any visitor, and adding one is easy. The cache often gets
// machines of its own.

// %% jupyter={"source_hidden": true}
// Drawing: one read through a large site
readThroughLargeSite()

// %% [markdown]
// More machines also mean more crashes, and losing one shard would take a quarter of our cats with it. So real sites keep copies of each
// shard, called **replicas**, on several machines. Shards hold *different* data, and replicas hold the *same* data.
//
// Every block has a price, and much of this course is about paying it.
//
// | building block | helps when | its price |
// |---|---|---|
// | services | different jobs compete for one machine | calls between them cross the network |
// | shards | one machine has too much data or work | hot spots; a search must ask every shard |
// | cache | the same items are read again and again | a copy is *stale* once the original changes |
// | queue | work comes in bursts | accepted does not mean done |
// | collapsing proxy | many want one item at the same time | one failure reaches them all |
// | load balancer | any of several servers can do the job | it can fail too, so it needs a standby |
// | replicas | a machine may fail | the copies can disagree |

// %% [markdown]
// ## What to remember
//
// 1. **The busiest part sets the capacity.** A building block adds capacity only if it relieves that bottleneck, so measure before and
//    after.
// 2. **You can divide work, avoid it or postpone it.** Services and shards divide it. Caches and collapsing avoid it. A queue only
//    postpones it.
// 3. **A site that has grown this way is a distributed system.** Its copies can disagree, and its parts can fail separately.
//
// Test yourself:
//
// 1. Every request takes 2 ms on an application server and 5 ms on a database. What is the capacity? And with a second application
//    server?
// 2. Every request takes 2 ms on a site's only application server and 5 ms on its database. You add a cache that spares the database four
//    requests in five. What is the capacity now?
// 3. Thanks to a cache, a site serves 400 requests a second with a database that can handle 200. The cache restarts, empty. What happens?
//
// <details><summary>Answers</summary>
//
// 1. 1,000 / 5 = 200 requests a second in both cases, because the database is the bottleneck.
// 2. 500 requests a second. The database now gets 1 ms per request on average, so the bottleneck has moved to the application server.
// 3. The database gets twice as much as it can handle, and requests pile up. Unless the site turns some away, it recovers only if the cache
//    fills again. If replies come so late that they are discarded, the cache stays empty, and the overload sustains itself.
// </details>

// %% [markdown]
// ## The reading
//
// Kate Matsudaira, [*Scalable Web Architecture and Distributed Systems*](https://aosabook.org/en/v2/distsys.html), 2012. Our picture site
// is based on her example. This is optional, and takes about an hour. Look for:
//
// - why she gives reads and uploads separate services;
// - the places where a cache can go;
// - what an *index* is for, a building block that our site did without.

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

// %% [markdown]
// ## The next problem
//
// What used to be a method call inside one server is now a message between two. Our code assumed that such messages always arrive, as they
// do on a developer's laptop, so a single lost one made the proxy wait forever. What else do programs assume about the network, without
// saying so? That is the question of [lesson 12](12-fallacies.ipynb).

// %% [markdown]
// ## Going further

// %% [markdown]
// ### A queue for uploads
//
// Section 3 claimed that a queue cannot raise the capacity. This server acknowledges an upload immediately, and its queue is simply the
// line of jobs in front of the disk.

// %%
class QueuingServer extends CachingServer {
    int accepted, stored;                        // uploads so far

    @Override void handle(NodeId visitor, Request r) {
        if (r.upload()) {
            send(visitor, new Response(r.id())); // before the disk has done anything
            accepted++;
        }
        super.handle(visitor, r);
    }
    @Override void finish(NodeId visitor, Request r) {
        if (r.upload()) stored++;
        else super.finish(visitor, r);
    }
}

// %%
int perSecond = 500;                             // try 350
double[] times = {0, 1, 2, 3, 4, 5};
double[] accepted = new double[times.length], stored = new double[times.length];
for (int t = 1; t < times.length; t++) {
    var run = site(4, 1, QueuingServer::new, perSecond).run(ms((int) (1e3 * times[t])));
    var uploader = (QueuingServer) run.node(4);
    accepted[t] = uploader.accepted;
    stored[t] = uploader.stored;
}
chart("Uploads accepted, and uploads really stored").x("time (s)").y("uploads so far")
        .subtitle(perSecond + " requests a second")
        .line("accepted", times, accepted).line("stored", times, stored)

// %% [markdown]
// Every upload now gets a quick response, so the site looks healthy. But it accepts 50 uploads a second and stores only 40. The gap
// between the lines is the queue. After an hour it holds 36,000 pictures, and a new one waits a quarter of an hour, if memory has not run
// out first. A crash loses them all, unless the queue has disks of its own.

// %% [markdown]
// ### More about the blocks
//
// #### Load balancers
//
// A balancer can take its servers in turn (**round robin**), but then a slow server gets as much work as a fast one. **Least
// connections** picks the server with the fewest unanswered requests instead. The balancer also probes each server regularly, and stops
// using one that fails this **health check**. [Lesson 19c](19c-load-balancing.ipynb) compares such rules.
//
// If a server keeps a user's *session*, such as a shopping basket, it is no longer stateless. **Sticky sessions** send each user to the
// same server every time, but the basket is lost when that server fails. It is safer to keep it in a shared store.
//
// #### Caches
//
// There are three places for a cache inside a site. (Outside it, a *content delivery network*, or CDN, caches files near the visitors.)
//
// | cache | where it is | advantage | drawback |
// |---|---|---|---|
// | **local** | in each application server | needs no network | a balancer scatters requests, so each server misses and stores the same item |
// | **global** | on one node that all servers share | an item fetched once is a hit for all | that node can be overwhelmed |
// | **distributed** | sharded over many nodes by a hash of the key | more nodes hold more items | a lost node's items become misses, and hit the database |
//
// On a miss, either the application fetches the item and fills the cache (**look-aside**, as in Ann's read in section 6), or the cache
// fetches it (**read-through**). Read-through is simpler for the application. Look-aside lets it decide what is worth keeping, such as no
// huge files.
//
// A cache is a copy, so when the original changes, the copy is **stale**. There are three common remedies:
//
// - **Expiry.** Drop each copy after a *time to live* (TTL). This needs no messages, but readers may see the old value for that long.
// - **Write-through.** Send each write through the cache, which updates both itself and the database. No writer may bypass it.
// - **Invalidation.** After a write, tell the cache to drop its copy. The next read misses, and fetches the new value.
//
// [Lesson 57](../5-consistency/57-memcache.ipynb) shows why invalidation is harder than it sounds.
//
// #### Indexes
//
// Finding one picture among a billion by reading them all is hopeless. An **index** is a table of contents: it maps what you search for to
// where the data is. Indexes come in layers: one names the shard, and the shard's own index gives the place on its disk. An **inverted
// index** maps each word to the items that contain it. If it says *ginger → 3, 7, 9* and *asleep → 7, 8*, then picture 7 is the sleeping
// ginger cat, and we have not opened a single picture. Several indexes give several views of one copy of the data. Each makes reads faster,
// but takes space and makes writes slower, because every write must update it.

// %% [markdown]
// ### Thirty small services
//
// A site that is one program is a **monolith**. Many companies split theirs into dozens of **microservices**, so that each team can own,
// deploy and scale its part independently. But that turns function calls into network calls, and the program into a distributed system:
//
// - **Calls take time.** A thousand function calls cost next to nothing; a thousand network calls of 2 ms, one after another, take 2 s.
// - **Failures add up.** Suppose that each service is up 99.9% of the time, and that they fail independently. A request that needs ten of
//   them succeeds with probability 0.999¹⁰ ≈ 99%. With thirty it is 97%: eleven days of failures a year instead of nine hours.
// - **Retries multiply.** The browser calls *a*, which calls *b*, which calls *c*, and each caller makes up to three attempts. If *c* is
//   down, it is called 3 × 3 × 3 = 27 times. So let only one layer retry, or set a *retry budget*, such as a tenth of all requests.
// - **There is more to run.** Services must find each other, stay compatible with each other's versions, and each have their own
//   monitoring.
//
// So microservices are mainly a way for many teams to work without blocking each other. A small team is often better off with a monolith.

// %% [markdown]
// ### Where to do the work
//
// In 2013 Twitter had 150 million active users, who generated 300,000 timeline reads and 6,000 writes a second. A *timeline* shows the
// latest tweets of everyone you follow. Collecting them for each read (**fan-out on read**) takes a lookup per author. Since reads were
// fifty times as common as writes, Twitter did the work in advance: it added each new tweet to an in-memory timeline for each follower
// (**fan-out on write**). A read then fetched one ready-made list. The catch: a tweet could take five minutes to reach a celebrity's 31
// million followers.
//
// What if we fan out on write for ordinary users, and on read for celebrities? We invent a distribution in which most users have few
// followers and some have millions, and try four limits for who counts as ordinary. `extraLookups(limit)` is the number of authors
// above that limit whom the average user follows.

// %%
double copiesPerSecond = 31_000_000 / 300.0;       // 31 million in five minutes
for (int limit : List.of(31_000_000, 1_000_000, 100_000, 10_000)) {
    System.out.printf("up to %,10d followers: last copy after %5.1f s, "
            + "%4.1f extra lookups per read%n",
            limit, limit / copiesPerSecond, extraLookups(limit));
}

// %% tags=["check"]
assert 1e6 / copiesPerSecond < 10 && Math.abs(extraLookups(1e6) - 20) < 2 : extraLookups(1e6);

// %% [markdown]
// With a limit of a million, a copied tweet reaches its last follower within 10 s, and a read takes about twenty extra lookups. In 2013
// Twitter was moving to such a mixture.
//
// WhatsApp shows the value of scaling vertically first: it tuned its servers until one could hold two million connections, which left its
// small team few machines to look after.
//
// Flickr sharded by *user*, with each shard handling both reads and writes. Compare the outages: if our upload service fails, no user can
// upload; if such a shard fails, only its own users are affected. In return, anything that concerns all users must visit every shard.
//
// Which design is best? Kate Matsudaira, whose example we follow, names six goals: *availability* (it is up), *performance* (it responds
// quickly), *reliability* (you get back what you stored), *scalability* (more resources let it do more), *manageability* (it is easy to
// operate and repair) and *cost* (machines and people). They conflict: more servers add capacity, but cost money and are more work to run.

// %% [markdown]
// ### More readings
//
// - Jared Ririe, [*Microservices: Are We Making a Huge Mistake?*](https://backendology.com/2018/08/21/microservices-huge-mistake/), 2018.
//   15 minutes.
// - High Scalability on [Twitter](https://highscalability.com/the-architecture-twitter-uses-to-deal-with-150m-active-users/) and on
//   [WhatsApp](https://highscalability.com/the-whatsapp-architecture-facebook-bought-for-19-billion/), which had 450 million users and 32
//   engineers. 25 minutes.

// %% [markdown] tags=["written:10-unit"]
// **The problem: what are the building blocks of distributed systems, and how do web architectures and microservices relate to them?** Answer in at most 120 words. Use two numbers that you have measured in this lesson.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// The building blocks are dedicated machines, replicas, shards, caches, proxies and queues. Each removes one bottleneck and reveals the
// next: a machine for uploads and four shards took our site from 114 to 400 requests a second, but a cache then gained nothing. A site
// built from these blocks is a distributed system, whether you call it that or not: it has copies of data that can disagree, and parts
// that fail independently. Microservices add more of both. If each of thirty services is up 99.9% of the time, all thirty are up at the
// same moment only 97% of the time.
//
// **Score yourself**, one point for each of these:
//
// 1. At least four building blocks.
// 2. The bottleneck that each of them removes.
// 3. A call between services can fail while the rest of the system keeps running.
// 4. Two of your own numbers.
// </details>

// %% [markdown]
// ### Eight questions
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
// 1. What is the bottleneck?
// 2. Each long job delays many short ones in the queue behind it.
// 3. Some pictures are far more popular than others.
// 4. When more uploads arrive in a day than can be stored in a day, or when the user needs to know that the picture is stored.
// 5. Perhaps once for all of them, but not once for each.
// 6. 80 hours, if no two of them are ever down at the same time.
// 7. Each attempt by one layer triggers a full set of attempts by the layer below it.
// 8. Just as much as copying it to followers who do read them.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | proxy | a server between clients and other servers that passes on their requests and responses |
// | collapsed forwarding | sending one request on behalf of all clients that want the same thing at the same time |
// | microservices | a program split into many small ones that call each other over the network |
// | load balancer | a server that gives each request to one of several identical machines |
// | bottleneck | the part of a system that reaches its limit first, and so limits the whole |
// | cache invalidation | making a cache drop its copy because the original has changed |
//
// ### Further
//
// - Use four machines for uploads. Predict the next bottleneck, and then call `capacity(4, 4, CachingServer::new)`.
// - Change `Visitors` so that they request only three pictures. How much do the shards help now, and how much does the cache?
// - Let `Visitors` arrive at random, with `random().exponential(…)` around their interval. How long is the longest wait at 100 requests a
//   second?
