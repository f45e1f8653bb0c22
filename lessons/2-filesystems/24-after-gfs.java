// %% [markdown] tags=["edition:6"]
// # 24 · After GFS
//
// **GFS and MapReduce were built for huge files and long jobs. What must change when the work comes in millions of small pieces?**
//
// We run a search engine, and want a changed web page to show up in its results within seconds. So we stop collecting pages into huge
// files, and save them in small ones as they arrive. Here are four of the hundred tasks that read these files.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.StorageFigures.*;
import distsys.algo.incremental.*;
import distsys.algo.metadata.*;
import distsys.run.Fault;
import distsys.run.explore.State;

lesson("24-after-gfs")

// %% tags=["recorded"]
// Recorded: tasks that read small files from GFS
tasks(oneMaster).title("With small files, each task spends two thirds of its time waiting")

// %% [markdown]
// Each lane is a task. It reads a file (green), and then waits (amber) for the master to say where the next one is. No machine has failed,
// and the network is mostly idle.
//
// Google outgrew its own designs in much the same way. We will remove two obstacles between a changed page and the search results: first
// the single master, which leads to *Colossus*, and then the job that reads everything, which leads to *Percolator*.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 25–50 min · the assigned readings 45 min |
// | **Needs** | [13](../1-the-problem/13-rpc-and-threads.ipynb): duplicates · [20](20-google-file-system.ipynb): the master · [21](21-mapreduce.ipynb): word count · [23](23-bigtable.ipynb): tablets |
// | **Goals** | calculate the file size at which a single master becomes the bottleneck; explain how Colossus removes that limit; keep a result up to date while its input changes |
// | **Assumptions** | *network:* delays messages, and loses some from section 6 on · *nodes:* do one thing at a time, and do not crash |

// %% [markdown]
// ## 1 · Every file costs a request
//
// The master never touches a file's data, so why should the size matter? Because it holds the *metadata*, the names and locations, and a
// task must ask for that once per file, however small the file is. Here is the task. We will soon have several masters, so it takes a
// function that says which one to ask.

// %%
class FileTask extends Node<Object> {
    record Done() {}
    final ToIntFunction<String> masterOf;
    final double megabytes;                          // per file
    final List<String> opened = new ArrayList<>();
    String state;

    FileTask(double megabytes, ToIntFunction<String> masterOf) {
        this.megabytes = megabytes;
        this.masterOf = masterOf;
    }
    @Override protected void start() { openNext(); }
    void openNext() {
        String name = "pages/" + id() + "-" + opened.size();
        opened.add(name);
        send(members().get(masterOf.applyAsInt(name)), new MetadataMaster.Open(name));
        state = "waits";
    }
    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Done) { openNext(); return; }
        state = "reads";                             // the master has answered
        after(micros((long) (8_000 * megabytes)), new Done());     // 8 ms per MB
    }
}

// %% [markdown]
// `job` runs a hundred such tasks. Our helper `rate` measures how fast they read in total, and `tasks` draws the opening picture.

// %%
Run<Node<?>> job(int masters, double megabytes, ToIntFunction<String> masterOf) {
    return cluster(masters, () -> new MetadataMaster(0))
            .with(100, () -> new FileTask(megabytes, masterOf))
            .latency(constant(micros(100)))
            .run(ms(Math.max(100, (long) (32 * megabytes))));
}
double small = 1, large = 64;                        // MB per file
var oneMaster = job(1, small, name -> 0);            // one master: number 0
var largeFiles = job(1, large, name -> 0);
System.out.println("files of %s MB: %.1f GB/s".formatted(large, rate(largeFiles)));
System.out.println("files of %s MB: %.1f GB/s".formatted(small, rate(oneMaster)));

// %% [markdown]
// Each task's network card carries 125 MB/s, so together they could read 12,500 MB/s. But our master answers only 4,000 requests a second,
// about as many as the real one did before it was tuned. With 1 MB files, that makes 4,000 MB/s. **Below 12,500 / 4,000 ≈ 3 MB per file,
// the master is the bottleneck.** *Try it:* set `small` to 2, and then to 4.
//
// A faster master would hit a second limit. It keeps all metadata in memory, up to 128 bytes for a file with one chunk. A petabyte in 64 MB
// files needs 2 GB of memory, but in 1 MB files it needs 128 GB. And whenever this one machine is down, no client can open a file. A job
// that runs all night hardly notices a minute's pause, but someone who is waiting for a web page does.
//
// ## 2 · More masters
//
// GFS shards its data, so let's shard the metadata too. The first of eight masters gets the names from a to d, the next those from e to g,
// and so on. This is **range partitioning**. Our job still reads the directory `pages/`.

// %%
var eight = "We use eight masters instead of one, each responsible for a range of "
        + "names. With 1 MB files, how much more do the hundred tasks read?";
predict(eight, "", "nothing", "about 3 times as much", "8 times as much")

// %%
int masters = 8;
// RANGE.master gives the number of the master whose range holds this name
var byRange = job(masters, small, name -> Division.RANGE.master(name, masters));
byRange.queues().at(ms(60)).title("Requests that wait at each master")
        .subtitle("the tasks read %.1f GB/s".formatted(rate(byRange)))

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from these runs
reveal(eight, howMuchMore(rate(byRange) / rate(oneMaster)))

// %% [markdown]
// Every name begins with `pages/`, so one master gets the whole queue, while seven have nothing to do.
//
// <!-- end of reveal -->
//
// *Try it:* replace `RANGE` with `HASH`, which picks the master by a hash of the whole name. The long queue disappears, but now a
// directory is scattered, and listing it means asking every master. We would rather keep neighbouring names together.
//
// ### Split where the load is
//
// Our mistake was to fix the boundaries before we knew the load. Instead, begin with one range and watch the requests. When a master is
// too busy, cut its range at the middle request, and give the upper half to a new master. We use the requests of our first run.
// To find a name's range, `floorEntry` looks up the last start that is not after it.

// %%
class NameRanges {
    // the first name of each range → its master
    final TreeMap<String, Integer> starts = new TreeMap<>(Map.of("", 0));

    int masterOf(String name) { return starts.floorEntry(name).getValue(); }

    void splitBusiest(List<String> requests) {
        var byMaster = requests.stream().sorted()
                .collect(Collectors.groupingBy(name -> masterOf(name)));
        var busiest = Collections.max(byMaster.values(),
                Comparator.comparing(List::size));
        int newMaster = starts.size();
        starts.put(busiest.get(busiest.size() / 2), newMaster);
    }
}

// %%
int splits = 3;
var ranges = new NameRanges();
var requests = oneMaster.nodesOf(FileTask.class).stream()
        .flatMap(task -> task.opened.stream()).toList();
for (int i = 0; i < splits; i++) ranges.splitBusiest(requests);
System.out.println("ranges are cut at " + ranges.starts.tailMap("", false).keySet());
var bySplitting = job(splits + 1, small, ranges::masterOf);
tasks(bySplitting).title("The same job with " + (splits + 1) + " ranges")

// %% [markdown]
// Compare this with the opening picture: the waiting has almost gone. All three cuts are inside `pages/`, where the work is. Four masters can
// answer 16,000 requests a second, and the tasks need at most 12,500. Our model makes a split look free, though. A real system must hand
// the range over, and clients must find its new server.
//
// ## 3 · Colossus
//
// You already know a system that does all this. Bigtable keeps sorted rows in ranges, its tablets, which it splits and moves between
// servers. It also holds more than fits into memory, and recovers the tablets of a server that fails. So GFS's successor, **Colossus**,
// **keeps the file system's metadata in Bigtable**.

// %% jupyter={"source_hidden": true}
// Drawing: the architecture of Colossus
colossus()

// %% [markdown]
// The *D servers* store the data, as chunkservers did. The master's work is divided three ways: Bigtable stores the metadata, *curators*
// answer the clients, and *custodians* do the repairs. Each runs on as many machines as the load requires. Google
// [reports](https://cloud.google.com/blog/products/storage-data-transfer/a-peek-behind-colossus-googles-file-system) that Colossus scales
// to over a hundred times the size of the largest GFS clusters. The price is that one simple server has become a distributed database.
//
// But Bigtable keeps its own files in a distributed file system, which has metadata too. Isn't that circular? Not if those files live in a
// separate, much smaller file system. At 128 bytes per 1 MB file, a million terabytes have 128 TB of metadata. Storing that takes 16 GB of
// metadata, and storing that takes 2 MB, which fits on any machine.

// %% [markdown]
// ### Your turn (optional): split a busy range
//
// This takes about ten minutes. Cutting at the middle request works if every file is opened once. But some files are popular, and all
// requests for one name must go to the same master.
//
// You get a read-only list of the names that a master was asked for, in order of arrival and with repeats.
// At least two are different. Return one of them as
// the cut: names that sort before it (by `compareTo`) stay, and the rest move to a new master. **Leave the busier of the two masters as
// few requests as possible.** If two cuts are equally good, either will do. For `a b b b b c c c`, a cut at `b` divides the requests into
// 1 and 7, and a cut at `c` into 5 and 3, so return `c`.

// %%
class MySplit implements Function<List<String>, String> {
    @Override public String apply(List<String> requests) {
        // BEGIN SOLUTION
        String best = null;
        long least = Long.MAX_VALUE;
        for (String cut : new TreeSet<>(requests)) {
            // Count requests, not names: one popular file can outweigh many others.
            long stay = requests.stream().filter(n -> n.compareTo(cut) < 0).count();
            long busier = Math.max(stay, requests.size() - stay);
            if (busier < least) {
                least = busier;
                best = cut;
            }
        }
        return best;
        // END SOLUTION
    }
}

// %% tags=["optional"]
grade("24-split", MySplit.class)

// %% [markdown]
// ## 4 · Every change costs a whole run
//
// Our files now open quickly. Ann edits her page, and our *crawler*, the program that downloads pages, saves the new version. But searches
// use the *index*, which MapReduce computes from all the pages. It cannot run on Ann's page alone, because a result such as a word's count
// depends on the other pages too. So each run reads everything that had been crawled when it began.

// %%
var age = "Runs follow one another, and each takes 20 minutes. How long after a page "
        + "is crawled does it appear in the index, on average?";
predict(age, "", "10 minutes", "20 minutes", "30 minutes", "40 minutes")

// %% jupyter={"source_hidden": true}
// The answer to the prediction, for pages that arrive evenly during a run
reveal(age, Math.round(meanDelay(20)) + " minutes")

// %% jupyter={"source_hidden": true}
// Drawing: a page that is crawled halfway through a run
tooLateForRunOne()

// %% [markdown]
// On average a page waits for half of the current run, and then for the whole of the next: 10 + 20 = 30 minutes.
//
// <!-- end of reveal -->
//
// Until 2010, Google's index came from a chain of about a hundred MapReduce jobs, and a page took two to three days to get through. In
// such *batch processing*, the work is proportional to all the data, however little has changed. We want **incremental processing**: keep
// the result, and do work in proportion to the change.
//
// ## 5 · Send the difference
//
// Take one number from the index: how often "tea" occurs on the web. One machine stores Ann's page, and another keeps the count. Version 1
// of her page says "tea tea tea", and version 2 says "tea milk". Hers is our only page, so **the count must end at 1**.
//
// In lesson 21, we simply added up each page's words. But now the count already includes Ann's old text. Her page's machine must
// remember that text, and send only the difference, a **delta**.
//
// Both machines run the class below. The library's `WordCounter` calls `crawled` when a page arrives. Its `tell` sends a delta to the
// word's machine, where it arrives in `told`. Each delta also carries a name, its *ticket*, which we will need in section 6.

// %%
class TeaCounter extends WordCounter {
    final Map<String, Page> pages = new TreeMap<>();         // by URL
    final Map<String, Integer> counts = new TreeMap<>();     // by word

    Page stored(String url) { return pages.getOrDefault(url, new Page(url, 0, "")); }

    @Override protected void crawled(Page page) {
        int by = page.times("tea");
        by -= stored(page.url()).times("tea");       // RULE 1: subtract the old text
        pages.put(page.url(), page);
        tell("tea", by, page.url() + " " + page.version());
    }
    @Override protected void told(Delta delta) {
        counts.merge(delta.word(), delta.by(), Integer::sum);
    }
    @Override protected int count(String word) { return counts.getOrDefault(word, 0); }
}

// %%
var v1 = new Page("ann.org", 1, "tea tea tea");
var v2 = new Page("ann.org", 2, "tea milk");
int tea(Run<Node<?>> run) { return ((TeaCounter) run.node(0)).count("tea"); }
// Our helper crawl delivers the pages in this order; tea(run) is the final count.
ruleSwitch(1, () -> crawl(TeaCounter::new, v1, v2).run(ms(180)))
        .check("the count is right", run -> tea(run) == v2.times("tea"))
        .show(run -> counting(run, tea(run), v2))

// %% [markdown]
// One lane shows the stored page, and the other the count. Without the rule, Ann deletes two teas and the count goes *up*. With
// it, the delta is 1 − 3 = −2. The edit takes one message, and would take no more if we had a billion other pages.

// %% [markdown]
// ### Your turn: count what has changed
//
// You will keep the counts of *all* words up to date, in three stages. `MyCounter` runs on several machines. Each page belongs to one of
// them, and so does each word.
//
// **Stage 1: deltas.** In `crawled`, send one delta for each word whose count on the page has changed, and none for the others. From
// "tea tea milk" to "tea sugar", that is −1 for tea, −1 for milk and +1 for sugar. An empty text means that the page is gone. Add up the
// deltas in `told`, and return a word's total from `count`. For now, pass `""` as the ticket.
//
// | you can call | to |
// |---|---|
// | `tell(word, by, ticket)` | send a delta to the machine that counts this word, which may be this one |
// | `delta.word()`, `delta.by()`, `delta.ticket()` | read what the sender passed to `tell` |
// | `page.url()`, `page.version()` | get the page's address and its version: 1, 2, 3, … |
// | `page.words()`, `page.times(word)` | get a map from each word to how often it occurs, or that number for one word |

// %%
class MyCounter extends WordCounter {
    final Map<String, Page> pages = new TreeMap<>();         // by URL
    final Map<String, Integer> counts = new TreeMap<>();     // by word
    final Set<String> tickets = new TreeSet<>();             // for stage 3

    @Override protected void crawled(Page page) {
        // BEGIN SOLUTION
        Page old = pages.getOrDefault(page.url(), new Page(page.url(), 0, ""));
        if (page.version() <= old.version()) return;
        pages.put(page.url(), page);
        var words = new TreeSet<>(old.words().keySet());     // these may be gone now
        words.addAll(page.words().keySet());
        for (String word : words) {
            int by = page.times(word) - old.times(word);
            if (by != 0) tell(word, by, page.url() + " " + page.version() + " " + word);
        }
        // END SOLUTION
    }

    @Override protected void told(Delta delta) {
        // BEGIN SOLUTION
        if (tickets.add(delta.ticket())) counts.merge(delta.word(), delta.by(), Integer::sum);
        // END SOLUTION
    }

    @Override protected int count(String word) {
        // BEGIN SOLUTION
        return counts.getOrDefault(word, 0);
        // END SOLUTION
    }
}

// %%
grade("24-word-count", MyCounter.class)

// %% [markdown]
// ## 6 · Mistakes now last forever
//
// A batch job starts from nothing, so each run wipes out the mistakes of the last. We have given that up: after one wrong delta, the count
// stays wrong. And the network has two ways to cause one.
//
// ### An old version arrives late
//
// Suppose that version 1 is held up, and arrives after version 2. `TeaCounter` takes it for another edit. It needs to compare the version
// numbers.

// %%
class NewestOnly extends TeaCounter {
    @Override protected void crawled(Page page) {
        int known = stored(page.url()).version();
        if (page.version() <= known) return;         // RULE 2: only newer versions
        super.crawled(page);
    }
}
ruleSwitch(2, () -> crawl(NewestOnly::new, v2, v1).run(ms(180)))
        .check("the count is right", run -> tea(run) == v2.times("tea"))
        .show(run -> counting(run, tea(run), v2))

// %% [markdown]
// Without the rule, the index goes back to a text that Ann has replaced. With it, version 1 is never counted at all. That does no harm,
// because a delta is the difference from whichever version was stored.

// %% [markdown]
// ### Stage 2: old versions
//
// Versions may now arrive twice, out of order, or not at all. Only one that is newer than the stored version may change anything. Think
// about a page that is gone: what must you remember, so that a late copy cannot bring it back?

// %%
grade("24-word-count", MyCounter.class)

// %% [markdown]
// ### A delta arrives twice
//
// We cannot afford to lose a delta, so `tell` resends it until it is acknowledged. Let's lose the acknowledgement of the −2. Adding is not
// idempotent, so we need lesson 13's cure: the ticket serves as an idempotency key.

// %%
class AddsOnce extends NewestOnly {
    final Set<String> tickets = new TreeSet<>();

    @Override protected void told(Delta delta) {
        if (!tickets.add(delta.ticket())) return;    // RULE 3: each ticket once
        super.told(delta);
    }
}
Run<Node<?>> ackLost() {                             // cuts off the count's machine
    return crawl(AddsOnce::new, v1, v2).partition(ms(105), ms(115), 0).run(ms(180));
}
ruleSwitch(3, () -> ackLost())
        .check("the count is right", run -> tea(run) == v2.times("tea"))
        .show(run -> counting(run, tea(run), v2))

// %% [markdown]
// Without the rule, "tea" occurs −1 times on the web. Could we reuse rule 2 here, and ignore any delta that is not the newest? No: a new
// page *replaces* the old one, but a delta *builds on* the others. If the −2 overtakes the +3, we still need both.

// %% [markdown]
// ### Stage 3: duplicates
//
// Messages may now be lost and resent, so a delta can arrive twice, very late, or after a later one. Add each exactly once. No two deltas
// may share a ticket, and one version of a page can now cause several.

// %%
grade("24-word-count", MyCounter.class)

// %% [markdown]
// ### The whole protocol
//
// 1. The page's machine ignores a version unless it is newer than the stored one.
// 2. It subtracts the stored version's counts from the new ones, and stores the new version.
// 3. It sends each difference under a ticket of its own, until that is acknowledged.
// 4. The word's machine adds a delta if its ticket is new.
//
// **Why it works.** Suppose that the stored versions of a page have 3, then 1, then 5 teas. The deltas are (3 − 0) + (1 − 3) + (5 − 1).
// Every number cancels except the last, which by step 1 belongs to the newest version. Steps 3 and 4 add each delta exactly once, and the
// order of a sum does not matter. So the count is right once all deltas have arrived. Until then it may be wrong, or even negative.
//
// ## 7 · Percolator
//
// Our machines never crash. Imagine one that saves Ann's new page to disk in step 2, and crashes before step 3. When the page comes again,
// step 1 ignores it, so the −2 is lost for good. The page and the work that it causes must be saved *together or not at all*.
//
// Google's **Percolator** keeps the pages and the results in Bigtable, which updates only a single row atomically. It adds two things:
//
// - A *transaction* changes several rows together or not at all. Lesson 41 will show how that is possible.
// - An **observer** is a function, like our `crawled`, that runs after a given column has changed. The write leaves a mark in the table,
//   which stays until the observer's transaction has succeeded. If a worker crashes, another finds the mark. What one observer writes can
//   trigger the next, so a change percolates through to the index.
//
// With Percolator, the median page reached Google's index over a hundred times faster. **The cost** was about twice the resources: a page
// takes some 50 scattered Bigtable operations, whereas MapReduce gets many pages from one sequential read. So batch processing still wins
// if enough of the data changes. In one experiment, Percolator needed only 2 seconds per page, but could not keep up once 40% of the pages
// were crawled per hour. MapReduce could.

// %% [markdown]
// ## What to remember
//
// 1. **A master pays per file, not per byte.** Small files exhaust its processor and its memory. Colossus shards the metadata by keeping
//    it in Bigtable.
// 2. **A batch job pays for all the data, however small the change.** For fresh results, remember the old input and apply the difference.
// 3. **An incremental result keeps its mistakes.** Each change must take effect exactly once, despite delays, retries and crashes.
//
// Test yourself, and then try [the readings](#The-readings):
//
// 1. Each of 1,000 tasks can read 125 MB/s. Every file takes one request to the master, which answers 4,000 a second.
//    Below which file size is the master the bottleneck?
// 2. File names are sharded over several masters, and every task opens the same file. Does splitting ranges of names help? Does hashing?
// 3. Word counts are updated by adding the difference between a page's old and new versions. A bug, now fixed, added some differences
//    twice. Will crawling every page again repair the counts?
//
// <details><summary>Answers</summary>
//
// 1. 125,000 MB/s divided by 4,000 requests a second is about 31 MB.
// 2. Neither helps, because one name has one master. Its metadata must be cached or replicated.
// 3. No. An unchanged page changes no count. You must count again from nothing, which is a batch job.
// </details>

// %% [markdown]
// ## The readings
//
// These are optional.
//
// Kirk McKusick and Sean Quinlan, [*GFS: Evolution on Fast-forward*](https://queue.acm.org/detail.cfm?id=1594206), ACM Queue 2009, eleven
// pages. McKusick wrote BSD's Fast File System; Quinlan led the work on GFS.
//
// Todd Hoff, [*Google's Colossus Makes Search Real-time by Dumping MapReduce*](https://highscalability.com/googles-colossus-makes-search-real-time-by-dumping-mapreduce/),
// High Scalability 2010, a short article. Despite its title, Colossus is the file system; what replaced MapReduce in indexing is
// Percolator.
//
// Look for three things:
//
// 1. In the interview: why did the designers choose a single master, and which limits did it reach?
// 2. What surprised the users of record append, and what would Quinlan do instead?
// 3. In the article: why did a changed page take so long to reach the search results?

// %% [markdown] tags=["written:24-gfs"]
// **How did GFS hold up over time? In what ways would its engineers have changed the design after several years of use?** Three to six
// sentences, in your own words.
//
// <details><summary>Our answer, and four points yours should cover. Write yours first.</summary>
//
// GFS held up for nearly ten years, and grew far beyond what it was built for: from hundreds of terabytes to tens of petabytes. A single
// master kept the design simple, so the system could be built quickly. But the master's memory limited the number of files, its processor
// limited the number of requests, and its crashes affected every client. In hindsight, its engineers would use several masters from the
// start, and design for files of 1 MB. They would allow only one writer per file, because users were surprised that appends could leave
// duplicate records, and that replicas could differ.
//
// **Score yourself**, one point for each of these:
//
// 1. It worked for years, and at a far larger scale than planned.
// 2. The single master became the weak point: it limited the number of files or the request rate, or its crashes stopped every client.
// 3. It was built for throughput, but interactive applications need low latency.
// 4. Its engineers would make at least one of these changes: many masters, smaller files, one writer for each file.
// </details>

// %% [markdown] tags=["written:24-colossus"]
// **Why did Google eventually move away from GFS and MapReduce?** Two to four sentences, in your own words.
//
// <details><summary>Our answer, and three points yours should cover. Write yours first.</summary>
//
// People expect to find a page soon after it is published. MapReduce reads everything for every result, so even a small change has to wait
// for a full run. The new index is a database in which a crawled page immediately changes whatever depends on it. Its many small reads and
// writes need a file system that answers quickly, which GFS was not built for. MapReduce stayed in use for computations over all of the
// data.
//
// **Score yourself**, one point for each of these:
//
// 1. The index had to reflect changes within seconds, not days.
// 2. MapReduce works on all of the data, however little has changed.
// 3. The new system updates a database page by page.
// </details>

// %% [markdown]
// ## The next problem
//
// Colossus rests on Bigtable, which can replace a server because its files are stored elsewhere. But at the bottom of any such stack, and
// in most databases, each server keeps its own copy. How can one of them take over from another without losing a write? The main route
// goes on with that question, in [lesson 26](26-replication-and-failover.ipynb).

// %% tags=["check"]
{
    assert Math.abs(rate(largeFiles) - 12.5) < 0.1 && Math.abs(rate(oneMaster) - 4) < 0.05 : rate(largeFiles) + ", " + rate(oneMaster);
    assert rate(job(1, 4, name -> 0)) > 12 && rate(job(1, 2, name -> 0)) < 8.1 : "the knee";
    double gain = rate(byRange) / rate(oneMaster);
    assert Math.abs(gain - 1) < 0.01 : gain;
    assert rate(job(8, 1, name -> Division.HASH.master(name, 8))) > 2.8 * rate(oneMaster) : "hashing";
    assert rate(bySplitting) > 11.5 && ranges.starts.subMap("pages/", "pages0").size() == 3 : rate(bySplitting);
    assert 1e15 / 64e6 * 128 == 2e9 && 1e15 / 1e6 * 128 == 128e9 : "memory";
    assert Math.round(1e18 * Math.pow(128e-6, 2) / 1e9) == 16 && Math.round(1e18 * Math.pow(128e-6, 3) / 1e6) == 2 : "levels";
    assert meanDelay(20) == 30 : "the mean delay";
    assert tea(crawl(TeaCounter::new, v1, v2).run(ms(180))) == 1 && tea(ackLost()) == 1 : "with the rules";
    assert tea(crawl(TeaCounter::new, v2, v1).run(ms(180))) == 3 && tea(crawl(NewestOnly::new, v2, v1).run(ms(180))) == 1 : "rule 2";
    assert tea(crawl(NewestOnly::new, v1, v2).partition(ms(105), ms(115), 0).run(ms(180))) == -1 : "rule 3";
}

// %% tags=["check"] without="RULE 1"
assert tea(crawl(TeaCounter::new, v1, v2).run(ms(180))) == 4 : "rule 1";

// %% [markdown]
// ## Going further

// %% [markdown]
// ### What else GFS outgrew
//
// The single master was a deliberate choice: it made the design so simple that three engineers had GFS ready in under a year. They planned for
// hundreds of terabytes, and it grew to tens of petabytes. In a 2009 interview Sean Quinlan, who had led the work, described the limits on
// requests and files, and two more problems.
//
// **Long pauses.** GFS was designed for throughput, but applications such as Gmail need low latency. If a chunkserver failed during a
// write, the writer waited about 10 seconds while the chunk was copied. At first a person had to replace a failed master, which could take
// an hour. Automatic failover took minutes, and later tens of seconds.
//
// **Loose consistency.** A client that crashed during a write could leave replicas of different lengths. Record append could store a
// record twice, and readers could see records in a different order, depending on the replica. Users did not expect this of a file system.
// In hindsight Quinlan would allow **one writer per file**, and have many producers send their records through a single process.
//
// GFS still lasted about ten years, largely because Google could adapt its applications. They packed small objects into large files, or
// kept them in Bigtable, and they divided their files among several masters.
//
// Colossus also saves disk space, because it can use an **erasure code**: computed pieces instead of copies. To store the numbers 5 and 7,
// put 5, 7 and their sum 12 on three disks. Any two give you the third. That survives one failure in 1.5 times the space, and codes with
// more pieces survive more. The price is that rebuilding one piece means reading several others.

// %% [markdown]
// ### Percolator's transactions
//
// This section and the next are easier after lessons 41 and 50b. Percolator is a library in each worker, and all lasting state of a
// transaction is in the table. A small server, the **timestamp oracle**, hands out strictly increasing numbers.
//
// Pages A and B have the same text, so exactly one of them must be in the index, as the *canonical* page. We want to pass that role from A
// to B, but their rows are on different servers. If we change A first, a reader may find no canonical page; if B first, two. And a crash
// between the writes would make the error permanent.
//
// The idea is to **write the new values invisibly, and then let one atomic write to one row make them all count**. Think of a contract: you
// leave a draft with A and with B, each with the note "valid once A's copy is signed". Then you sign A's copy. If you vanish at any point,
// anyone who finds a draft can look at A's copy to learn whether the deal was made.
//
// The drafts are extra versions. Bigtable can keep many versions of a *cell*, which is one column of one row, each under a timestamp. For
// each cell, Percolator stores the draft, the note and the signature in three columns:
//
// | column | an entry means |
// |---|---|
// | `data` | a value, stored under the **start timestamp** of the transaction that wrote it; it may not be committed |
// | `lock` | a transaction is in the middle of committing this cell; the lock names that transaction's **primary** cell |
// | `write` | a **write record**: from this **commit timestamp** on, the value is the one stored under that start timestamp |
//
// A transaction collects its writes in memory, and picks any one of the cells as its primary: the copy that decides. (It has nothing to do
// with the primary replica in GFS.) The client, which here is a worker or a crawler, then runs a form of *two-phase commit* (lesson 41):
//
// - **Phase 1.** It **prewrites** each cell, primary first: it stores the value and a lock.
// - **Phase 2.** It gets a commit timestamp and replaces each lock with a write record, again primary first. The primary's write record is
//   the **commit point**: once it exists, the transaction has happened.

// %% jupyter={"source_hidden": true}
// Drawing: one transaction
oneTransaction()

// %% [markdown]
// Here is what each step adds. The old values, A canonical and B duplicate, stay in the table under timestamp 0.
//
// | after step | row A | row B | if the client dies now, the canonical page is |
// |---|---|---|---|
// | 2 | `data` at 1: duplicate; `lock`: primary is A | unchanged | A |
// | 3 and 4 | unchanged | `data` at 1: canonical; `lock`: primary is A | A |
// | **5** | lock removed; **`write` at 2: use the data at 1** | still locked | **B**, because B's lock leads to A's write record |
// | 6 | unchanged | lock removed; `write` at 2: use the data at 1 | B |
//
// Three more rules make this safe:
//
// 4. **A reader waits for earlier locks.** A transaction reads the table as of its start timestamp, its **snapshot**: it follows the
//    latest write record up to that time. But if the cell has a lock from an earlier start, it waits until that lock is gone.
// 5. **A writer aborts on a conflict.** A prewrite fails if the cell is locked, or has a write record later than the writer's start. The
//    transaction then *aborts*: it gives up, and can be tried again.
// 6. **A commit needs its lock.** Step 5 checks for the primary's lock and replaces it in one atomic operation on that row.
//
// #### Why a reader sees all of a transaction or none of it
//
// If the writer's commit timestamp is later than the reader's start, the reader ignores its write records in every cell. If it is earlier,
// then the oracle issued it first. The writer had locked all its cells before it asked, and the reader reads only after it has its own
// timestamp. So in each of these cells the reader finds the write record, or else the lock, and then waits for the record by rule 4.
//
// Nor can an update be lost. Suppose that two transactions overlap in time and write the same cell. Unless the first to prewrite has been
// undone, the second finds its lock or its write record, and aborts by rule 5. So at most one of them commits.
//
// These two guarantees together are called *snapshot isolation* ([lesson 50b](../5-consistency/50b-isolation-levels.ipynb)).
//
// #### When the client crashes
//
// A crashed client leaves its locks behind. Cleanup is *lazy*: it falls to the next transaction that runs into one of them and suspects
// that the owner is dead or stuck. That transaction follows the lock to the primary:
//
// - If the primary has the write record, the owner has committed. The cleaner **rolls forward**: it replaces the lock with a write record.
// - Otherwise it **rolls back**: it erases the primary's lock, if that is still there, and then the lock that it met.
//
// What if the owner was only slow? Its commit and the rollback both need the primary's lock, and both remove it atomically, so only one of
// them can succeed. A wrong suspicion aborts a transaction, but never leaves half of one. Lazy cleanup can hold up other transactions for
// tens of seconds, which is acceptable for an indexer but would not be for a shop.
//
// #### Why a change never takes effect twice
//
// A transaction that writes an observed cell also sets a mark in a `notify` column. Workers scan that column, starting at random places.
// It is stored separately and holds only the marks, so the scan need not read the pages. A mark is removed only after its observer has
// committed, so if a worker crashes, another will find it. But two workers may find the same mark.
//
// So each observed cell has an **acknowledgement** cell, which holds the start timestamp of the observer's last run. A worker runs the
// observer only if the cell was written after that, and it updates the acknowledgement *in the same transaction as the observer's output*.
// A later worker sees the new acknowledgement and does nothing. Two concurrent workers both write it, so by rule 5 they cannot both commit.
// **At most one observer transaction commits for each change.** Several changes may be handled by one run, which saves work and is called
// *message collapsing*.
//
// Unlike a trigger, an observer runs later, in a separate transaction from the write that caused it. So observers organize a computation,
// but cannot enforce a rule such as "exactly one canonical page". The writing transaction itself must do that.

// %% [markdown]
// ### Percolator in Java
//
// **First, the servers.** Each of our rows has one cell and its own server. A handler runs without interruption, which gives us Bigtable's
// atomic operation on a row. These servers never fail, since Bigtable would recover them. The rules are marked `RULE`.

// %%
interface Messages {
    record NextTimestamp() {}
    record Timestamp(int time) {}
    record Get(int start) {}                                 // reply: Value or Lock
    record Value(String text, int committedAt) {}
    record Lock(int start, NodeId primary) {}
    record Prewrite(Lock lock, String text) {}               // reply: Ok or Refused
    record Commit(int start, int commit) {}                  // reply: Ok or Refused
    record RollBack(int start) {}                            // reply: Ok or Committed
    record Ok() {}
    record Refused() {}
    record Committed(int commit) {}
}
class Oracle extends Node<Object> implements Messages {
    int last;
    @Override protected void receive(NodeId from, Object msg) {
        send(from, new Timestamp(++last));
    }
}

// %%
class RowServer extends Node<Object> implements Messages {
    TreeMap<Integer, String> data = new TreeMap<>();         // start → value
    Lock lock;                                               // or null
    TreeMap<Integer, Integer> write = new TreeMap<>();       // commit → start

    RowServer(String initial) { data.put(0, initial); write.put(0, 0); }

    @Override protected void receive(NodeId from, Object msg) {
        send(from, switch (msg) {
            case Get(int start) -> get(start);
            case Prewrite(Lock wanted, String text) -> prewrite(wanted, text);
            case Commit(int start, int commit) -> commit(start, commit);
            case RollBack(int start) -> rollBack(start);
            default -> new Refused();
        });
    }
    Object get(int start) {
        if (lock != null && lock.start() <= start) return lock;           // RULE 4
        var latest = write.floorEntry(start);                // the last up to start
        return new Value(data.get(latest.getValue()), latest.getKey());
    }
    Object prewrite(Lock wanted, String text) {
        boolean conflict = lock != null || write.lastKey() > wanted.start();
        if (conflict) return new Refused();                               // RULE 5
        data.put(wanted.start(), text);
        lock = wanted;
        return new Ok();
    }
    Object commit(int start, int commit) {
        if (!isLockedBy(start)) return new Refused();                     // RULE 6
        write.put(commit, start);
        lock = null;
        return new Ok();
    }
    Object rollBack(int start) {
        for (var record : write.entrySet())                  // too late?
            if (record.getValue() == start) return new Committed(record.getKey());
        if (isLockedBy(start)) { lock = null; data.remove(start); }
        return new Ok();
    }
    boolean isLockedBy(int start) { return lock != null && lock.start() == start; }
}

// %% [markdown]
// **Second, the client library.** `call` sends a request and waits for the reply. Rows are given by their node numbers; the oracle is
// node 0. A reader suspects a lock's owner after 100 ms. (Percolator checks whether the owner is still registered with a lock service, and
// how old the lock is.) An aborted transaction simply leaves its locks to the next reader.

// %%
class Transaction implements Messages {
    final Client client;
    final int start;
    final Map<Integer, String> writes = new LinkedHashMap<>();   // first: the primary

    Transaction(Client client) { this.client = client; start = timestamp(); }

    void set(int row, String text) { writes.put(row, text); }
    Value get(int row) {
        for (int tries = 1; ; tries++) {
            Object reply = call(row, new Get(start));
            if (reply instanceof Value value) return value;
            if (tries <= 2) client.pause(ms(50)); else cleanUp(row, (Lock) reply);
        }
    }
    void cleanUp(int row, Lock lock) {
        Object fate = call(lock.primary().index(), new RollBack(lock.start()));
        if (fate instanceof Committed(int at)) call(row, new Commit(lock.start(), at));
        else call(row, new RollBack(lock.start()));
    }
    boolean commit() {
        var rows = new ArrayList<>(writes.keySet());
        var lock = new Lock(start, client.node(rows.getFirst()));
        for (int row : rows)                                     // phase 1
            if (!ok(row, new Prewrite(lock, writes.get(row)))) return false;
        var commit = new Commit(start, timestamp());
        if (!ok(rows.removeFirst(), commit)) return false;       // the commit point
        for (int row : rows) call(row, commit);
        return true;
    }
    int timestamp() { return ((Timestamp) call(0, new NextTimestamp())).time(); }
    boolean ok(int row, Object request) { return call(row, request) instanceof Ok; }
    Object call(int node, Object request) {
        return client.call(client.node(node), request, seconds(60));
    }
}

// %% [markdown]
// Press **Play** to run the transaction from above. The still picture numbers the messages from the first prewrite to the commit point.
// There, A has its write record, shown as 2:1 (commit timestamp 2, start timestamp 1), and B still has its lock.

// %%
int A = 1, B = 2, WRITER = 3;                                    // node numbers
Cluster<Node<?>> twoPages() {
    return cluster(1, Oracle::new).with(1, () -> new RowServer("canonical"))
            .with(1, () -> new RowServer("duplicate"))
            .names("oracle", "A", "B").latency(constant(ms(5)));
}

// %%
void makeBCanonical(Client client) {
    var t = new Transaction(client);
    t.set(A, "duplicate");
    t.set(B, "canonical");
    client.log(t.commit() ? "commits" : "aborts");
}
var moved = twoPages().client("writer", c -> makeBCanonical(c)).run();
moved.view().row("new data", "{data.last}").row("lock", "primary {lock.primary}")
        .row("write", "write").tiers("oracle", "writer", "A B").routine("Ok")
        .label("Prewrite", "prewrite").label("Commit", "commit")
        .request("Prewrite").until("Commit").title("Up to the commit point")

// %% [markdown]
// #### The writer freezes
//
// Each round trip takes 10 ms. We freeze the writer after each of the six steps in the sketch above. To a reader at 200 ms, that looks
// exactly like a crash. The writer wakes up at 1 s, and a second reader comes at 2 s.

// %%
void readBoth(Client client, Duration at) {
    client.pause(at);
    var t = new Transaction(client);
    client.log(t.get(A).text() + "/" + t.get(B).text());
}
List<String> frozenAt(int time) {
    return logged(twoPages().client("writer", c -> makeBCanonical(c))
            .client("first", c -> readBoth(c, ms(200)))
            .client("second", c -> readBoth(c, seconds(2)))
            .fault(new Fault.Pause(ms(time), seconds(1), WRITER)).run());
}
for (int step = 1; step <= 6; step++)
    System.out.println("frozen at step " + step + ": " + frozenAt(10 * step - 8));

// %% [markdown]
// Each line shows what the first reader saw in A and B, what became of the writer, and what the second reader saw. At step 1 the writer
// holds no lock yet, so it simply commits later. At steps 2 to 4 the first reader rolls it back, and it aborts when it wakes up. At step 5
// it has committed, and the reader rolls B forward; at step 6 nothing is left to do. Every reader finds exactly one canonical page.
//
// *Try it:* delete rule 4 or rule 6, and run `RowServer` and this cell again. Without rule 4, the reader at step 5 finds two duplicates.
// Without rule 6, a writer that has been rolled back still reports a commit, although data that it wrote has been erased.

// %% tags=["check"]
{
    String before = "canonical/duplicate", after = "duplicate/canonical";
    assert logged(moved).equals(List.of("commits")) && ((RowServer) moved.node(B)).write.toString().equals("{0=0, 2=1}") : logged(moved);
    assert frozenAt(2).equals(List.of(before, "commits", after)) : frozenAt(2);
    for (int time : List.of(12, 22, 32)) assert frozenAt(time).equals(List.of(before, "aborts", before)) : frozenAt(time);
    for (int time : List.of(42, 52)) assert frozenAt(time).equals(List.of(after, "commits", after)) : frozenAt(time);
}

// %% tags=["check"]
boolean refusesRival() {
    var row = new RowServer("x");
    row.prewrite(new Messages.Lock(1, NodeId.of(1)), "a");
    return row.prewrite(new Messages.Lock(2, NodeId.of(1)), "b") instanceof Messages.Refused;
}
assert refusesRival() : "rule 5";

// %% tags=["check"] without="RULE 5"
assert !refusesRival() : "rule 5 is not needed";

// %% tags=["check"] without="RULE 4"
assert frozenAt(42).getFirst().equals("duplicate/duplicate") : frozenAt(42);

// %% tags=["check"] without="RULE 6"
assert frozenAt(32).get(1).equals("commits") && frozenAt(32).getLast().contains("null") : frozenAt(32);

// %% [markdown]
// ### Six questions
//
// 1. Clients cache where the chunks of a file are. Why doesn't that help the job in section 1?
// 2. You pack a thousand small files into a large one. What becomes harder?
// 3. A run begins once a day and takes two hours. How old is a page, on average, when it reaches the index?
// 4. Updating one row incrementally costs you 200 times as much as processing it in a batch run. You run once an hour, and 1% of the rows
//    change in that time. Which way is cheaper?
// 5. A Percolator client crashes after it has committed its primary, but no other cell. What does a reader of another of its cells do?
// 6. Why must a transaction get its commit timestamp only after it has locked all its cells?
//
// <details><summary>Short answers</summary>
//
// 1. Each task opens each file only once.
// 2. Deleting or finding one of the small files: you now need a table of contents.
// 3. 14 hours: 12 + 2.
// 4. The batch run: 1% of the rows at 200 times the cost is twice the work. Incremental processing would still give fresher results.
// 5. It finds the lock and waits. Then it looks at the primary, finds the write record, and rolls the transaction forward.
// 6. Otherwise a reader with a later start timestamp could read one cell before it is locked, and another after it is committed.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | metadata | what a file system knows about files, such as names and locations, but not what is in them |
// | range partitioning | giving each machine all the names between two bounds, so that neighbouring names are stored together |
// | batch processing | processing a finite, collected set of data in one run, instead of each record as it arrives |
// | incremental processing | updating a result by processing only the part of the input that has changed |
// | delta | the difference that a change makes, to be added to a sum |
// | timestamp oracle | a server that hands out strictly increasing timestamps |
// | observer | in Percolator, a function that runs in a transaction of its own after a given column has changed |
//
// ### Further
//
// - The set of tickets grows forever. Which tickets can be forgotten, and what would a machine have to know to forget them safely?
// - An erasure code splits a chunk into 10 parts, and computes 4 more, so that any 10 of the 14 are enough to rebuild it. Compare it with
//   three replicas: how much space does it take, how many failures does it survive, and how many parts must be read to replace a lost one?
// - Daniel Peng and Frank Dabek, *Large-scale Incremental Processing Using Distributed Transactions and Notifications*, OSDI 2010, is the
//   paper on Percolator. Its section 2 has the transactions and observers.
