// %% [markdown] tags=["edition:4"]
// # 24 · After GFS
//
// GFS and MapReduce were built for huge files and for jobs that run for hours. Then Google needed countless small files, and answers in
// seconds. This lesson shows where the two designs broke, and what came next: Colossus for files, and Percolator for the search index.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 25–50 min · the assigned reading 45 min |
// | **Needs** | [20](20-google-file-system.ipynb): masters and chunks · [21](21-mapreduce.ipynb): MapReduce |
// | **You can then** | calculate the file size at which a single master becomes the bottleneck; explain how Colossus removes that limit; change rows on two servers atomically, even if the client crashes; keep a result up to date while its input changes |
// | **Its model** | network: delays messages, loses some in the exercise · processes: clients pause or crash; in section 7, masters crash and come back with their disks · machines: processors do one thing at a time |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.incremental.*;
import distsys.algo.metadata.*;
import distsys.run.Fault;
import distsys.run.explore.State;

lesson("24-after-gfs", "0.1")

// %% [markdown]
// ## 1 · The same data in smaller files
//
// A hundred tasks read the files of a directory, each through a 1 Gbit/s network card. Before reading a file, a task asks the master of the
// Google File System (GFS) where the file's chunks are. The master never sees the data, so why should the size of the files matter?
// Collapsed cells only set up, draw and measure: run them, but you need not read them.

// %% jupyter={"source_hidden": true}
// Helpers: the total GB/s at which a hundred tasks read files of a given size, and a chart of it
List<Node<?>> readers(double megabytes, int masters, Division names) {
    return cluster(masters, () -> new MetadataMaster(0)).with(100, () -> new ReadTask(masters, names, megabytes))
            .latency(constant(micros(100))).until(ms(1000 + (long) (16 * megabytes))).seeds(1, 1).map(run -> run.nodes()).getFirst();
}
double throughput(double megabytes, int masters, Division names) { return ReadTask.rate(readers(megabytes, masters, names)); }
Chart byFileSize(double... megabytes) {
    double[] sizes = Arrays.stream(megabytes).sorted().distinct().toArray();
    double[] rates = Arrays.stream(sizes).map(size -> throughput(size, 1, Division.HASH)).toArray();
    return chart("The same readers get between %.1f and %.1f GB/s, depending on the file size".formatted(rates[0], rates[rates.length - 1]))
            .subtitle("1 master, 100 tasks with 1 Gbit/s each").x("size of each file (MB)").logX().y("total throughput (GB/s)").yFrom(0)
            .line("read", sizes, rates);
}

// %%
byFileSize(0.5, 1, 2, 3, 4, 16, 64)                          // in MB

// %% [markdown]
// With 1 MB files, two thirds of the throughput is gone. The cards can carry 100 × 125 MB/s = 12,500 MB/s. Our master answers 4,000
// requests a second, and each file needs one. So **below 12,500 / 4,000 ≈ 3 MB per file, the master is the bottleneck**. We chose its speed
// to match the "few thousand" requests a second that the real master managed before it was tuned.
//
// ## 2 · How it works: from GFS to Colossus
//
// ### What GFS outgrew
//
// The single master was a deliberate choice. One place to decide about replication and garbage collection was far simpler than many, and
// three engineers had GFS ready in under a year. They planned for hundreds of terabytes in a few million files. It grew to tens of
// petabytes, and in a 2009 interview Sean Quinlan, who had led the work on GFS, described four problems.
//
// **1. Too many requests.** Every client asks the master when it opens a file, and a MapReduce job may start a thousand tasks that each
// open several. The master's own scans, such as the search for chunks to repair, also grow with the data. Tuning raised its capacity to
// tens of thousands of requests a second, which only bought time.
//
// **2. Too many files.** The master keeps all **metadata** in memory: up to 64 bytes for each file's name, and as much for each chunk. A
// 1 MB file takes only 1 MB of disk, but it needs both entries, just like a 64 MB file. So a petabyte needs up to 2 GB of memory in 64 MB
// files, and 128 GB in 1 MB files. Gmail's data came in small pieces, and ever more servers each wrote their own log files. Google set
// quotas on both bytes and files, and users hit the quota on files far more often.
//
// **3. Long pauses.** GFS was designed for *throughput*, the amount of work per second, and not for *latency*, the time that one request
// takes. A job that runs for an hour hardly notices a one-minute stall. Someone who is using Gmail does. There were several causes:
//
// - If a chunkserver failed during a write, the writer waited while the chunk was copied: 64 MB at 5 to 10 MB/s is about 10 seconds.
// - Requests could wait for seconds in long queues, which had been built to keep throughput high.
// - The master was a single point of failure. At first a person had to replace it, which could take an hour. Automatic replacement, or
//   *failover*, took minutes, and later tens of seconds. Even in 2003, a restarted master loaded its checkpoint and operation log in
//   seconds, but needed another 30 to 60 seconds to learn from the chunkservers where the chunks were.
//
// **4. Loose consistency.** A client that crashed during a write could leave replicas of different lengths. Record append could store a
// record twice, and readers could see records in a different order, depending on the replica. Users did not expect this of a file system.
// In hindsight Quinlan would allow **one writer per file**, and have many producers send their records through a single process.
//
// ### Workarounds
//
// GFS lasted about ten years, largely because Google also wrote the applications and could move a problem into them. To save files,
// applications packed small objects into large files, which makes it hard to delete just one. Others stored them in **Bigtable** (lesson
// 23), a sorted table that runs on GFS and spreads its rows over many servers. To hide stalls, Bigtable kept two logs open and switched
// when one got stuck, and Gmail could move an account to another data centre.
//
// Google also ran several masters, say eight, over one pool of chunkservers. Each master was a separate file system, so applications had to
// divide their files among them, or use a static table that did so. Dividing data like this is called *sharding*
// ([lesson 20](20-google-file-system.ipynb)). One can divide by a hash of the name (**hash partitioning**), or give the first master the
// names from a to c, the next those from d to g, and so on (**range partitioning**). Let's try that on the job of section 1.

// %%
var eight = "We use eight masters instead of one, each responsible for a range of "
        + "names. With 1 MB files, how much more do the hundred tasks read?";
predict(eight, "", "nothing", "about 3 times as much", "8 times as much")

// %%
int few = 1, many = 8;                                       // masters
double fileSize = 1;                                         // MB
double[] sharded = {throughput(fileSize, few, Division.HASH),
        throughput(fileSize, many, Division.RANGE),
        throughput(fileSize, many, Division.HASH)};
String[] setups = {"masters: " + few, many + ", by range", many + ", by hash"};
chart("Reading one directory, with different numbers of masters")
        .subtitle("100 tasks, files of " + fileSize + " MB")
        .y("total throughput (GB/s)").yFrom(0).bars("read", setups, sharded)

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from these runs
reveal(eight, sharded[1] < 1.5 * sharded[0] ? "nothing" : sharded[1] < 5 * sharded[0] ? "about 3 times as much" : "8 times as much")

// %% [markdown]
// The job's files are in one directory, so their names fall into one range, and seven masters are idle. Hashing spreads the load, and
// triples the throughput, at which point the network cards are the limit again. But then listing a directory means asking all eight
// masters. Either way, a fixed division cannot follow the data as it grows.
//
// ### Colossus
//
// What the metadata needs is a store that splits large ranges on its own, moves them between servers, and recovers quickly from a failure.
// Bigtable does all that. So GFS's successor, **Colossus**, **keeps the file system's metadata in Bigtable**. The aim in 2009 was an
// average file size of 1 MB, with hundreds of masters and about 100 million files for each. There is no paper on Colossus; we follow talks
// and [an article](https://cloud.google.com/blog/products/storage-data-transfer/a-peek-behind-colossus-googles-file-system)
// by its engineers.

// %% jupyter={"source_hidden": true}
// Drawing: the architecture of Colossus
sketch("Colossus divides the master’s work among curators, Bigtable and custodians", "client", "curator D1 D2", "Bigtable custodian")
        .subtitle("a sketch of one write, with two of the many D servers")
        .role("client", "a library").role("curator custodian", "one of many").role("Bigtable", "on many servers").role("D1 D2", "disks")
        .arrow("client", "curator", "create", "To create or open a file, the client asks one of many curators.")
        .arrow("curator", "Bigtable", "metadata", "The curator reads and writes the file’s metadata in Bigtable.")
        .arrow("curator", "client", "locations", "It tells the client which D servers to use.")
        .arrow("client", "D1", "data", "The client cuts the data into pieces, and sends each directly to a D server.")
        .arrow("client", "D2", "data", "Other servers get redundant pieces, so that a failed disk loses nothing.")
        .arrow("custodian", "D2", "repair", "In the background, custodians rebuild lost pieces and balance disk space.")

// %% [markdown]
// As in GFS, file data bypasses the metadata service. What has changed is that no single machine has to know every file:
//
// | job | in GFS | in Colossus |
// |---|---|---|
// | store the metadata | one master's memory | Bigtable, which shards it automatically |
// | answer metadata requests | the master | **curators**, as many as the load requires |
// | repair and rebalance | the master | background processes, the **custodians** |
// | store the data | chunkservers | **D servers**, little more than disks on the network |
// | survive a failed disk | three replicas: 3 times the space | replicas or an erasure code, typically about 1.5 times the space |
//
// An **erasure code** adds computed pieces instead of copies. To store the numbers 5 and 7, put 5, 7 and their sum 12 on three disks. Any
// two give you the third, as in 12 − 7 = 5. That survives one failure in 1.5 times the space, and codes with more pieces survive more. The
// price is that rebuilding one piece means reading several others.
//
// But Bigtable keeps its own files in a distributed file system, which has metadata too. Isn't that circular? Not if those files live in a
// separate, much smaller file system. At 128 bytes per 1 MB file, metadata is about 8,000 times smaller than the data that it describes. An
// exabyte (a million terabytes) has 128 TB of metadata. Storing that takes 16 GB of metadata, and storing that takes 2 MB, which needs no
// distributed file system at all. Google reports that Colossus scales to over a hundred times the size of the largest GFS clusters.

// %% tags=["check"]
{
    double large = throughput(64, 1, Division.HASH);
    assert Math.abs(large - 12.5) < 0.2 && Math.abs(sharded[0] - 4) < 0.15 : large + ", " + sharded[0];
    assert throughput(4, 1, Division.HASH) > 0.95 * large && throughput(2, 1, Division.HASH) < 0.7 * large : "the knee";
    assert Math.abs(sharded[1] / sharded[0] - 1) < 0.01 && sharded[2] > 2.8 * sharded[0] : Arrays.toString(sharded);
    assert 1e15 / 64e6 * 128 == 2e9 && 1e15 / 1e6 * 128 == 128e9 : "memory";
    assert Math.round(1e18 * Math.pow(128e-6, 2) / 1e9) == 16 && Math.round(1e18 * Math.pow(128e-6, 3) / 1e6) == 2 : "levels";
}

// %% [markdown]
// ## 3 · From MapReduce to Percolator
//
// MapReduce had a latency problem too. Until 2010, Google built its search index with a chain of about a hundred MapReduce jobs. It could
// not run them on the newly *crawled* (downloaded) pages alone, because pages affect each other: a new page may link to an old one, or be a
// duplicate of it. So each run read the whole **repository** of pages. In one of Google's experiments, such a run took 20 minutes.

// %%
var age = "Runs follow one another, and each takes 20 minutes. How long after a page "
        + "is crawled does it appear in the index, on average?";
predict(age, "", "10 minutes", "20 minutes", "30 minutes", "40 minutes")

// %% jupyter={"source_hidden": true}
// Helper: an indexer for 9,000 pages, which works either in runs of 20 minutes or more, or page by page at 2 s each
class Indexer extends Node<Object> {
    record Crawled() {}
    record Indexed(List<Duration> crawledAt) {}
    final boolean inRuns;
    final Duration gap;                                                     // between two pages, on average
    List<Duration> waiting = new ArrayList<>();
    double minutes, pages;

    Indexer(boolean inRuns, double percent) { this.inRuns = inRuns; gap = ms(Math.round(3_600_000 / (90 * percent))); }
    void process(Duration time) { after(Work.compute(time), new Indexed(List.copyOf(waiting))); waiting.clear(); }
    void startRun() { if (inRuns) process(seconds(1_200).multipliedBy(9_000 + waiting.size()).dividedBy(9_000)); }

    @Override protected void start() { after(random().exponential(gap), new Crawled()); startRun(); }
    @Override protected void receive(NodeId from, Object message) {
        if (message instanceof Indexed(var crawledAt)) {
            for (Duration at : crawledAt) { minutes += now().minus(at).toMillis() / 60e3; pages++; }
            startRun();
        } else {
            waiting.add(now());
            if (!inRuns) process(seconds(2));
            after(random().exponential(gap), new Crawled());
        }
    }
}

// %% jupyter={"source_hidden": true}
// The answer to the prediction; delay(…) is the mean time in minutes from crawling to indexing, over four hours
double capacity = 100.0 * 3_600 / 9_000;                                    // page by page: one per second, in % per hour
double delay(boolean inRuns, double percentPerHour) {
    return cluster(1, () -> new Indexer(inRuns, percentPerHour)).machine(Machine.cores(2)).until(seconds(4 * 3_600)).seeds(1, 1)
            .map(run -> run.node(0).minutes / run.node(0).pages).getFirst();
}
reveal(age, 10 * Math.round(delay(true, 1) / 10) + " minutes")

// %% [markdown]
// On average a page waits for half of the current run, and then for the whole of the next: 10 + 20 = 30 minutes.
//
// <!-- end of reveal -->
//
// For the real index it was two to three days, partly because each job had to wait for the slowest task of the one before.
//
// This is **batch processing**: the work is proportional to the size of the repository, however little has changed. In **incremental
// processing** it is proportional to the change. For that, the repository must be a table in which a program can look up and update single
// rows. The databases of the time could not hold tens of petabytes. Bigtable could, but it makes an update atomic only within one row.
// **Percolator** adds two things to Bigtable:
//
// - *Transactions* ([lesson 41](../4-consensus/41-commit-protocols.ipynb)) change several rows atomically, so that thousands of threads can
//   update the repository at the same time.
// - **Observers** are functions that run after a given column has changed, much like a database's *triggers*. What one observer writes can
//   trigger the next, so a change percolates through the stages of indexing.

// %% jupyter={"source_hidden": true}
// Drawing: the architecture of Percolator
sketch("In Percolator, observers pass work to each other through the table", "crawler", "Bigtable", "worker1 worker2", "oracle")
        .subtitle("a sketch of one page’s path").role("crawler", "downloads pages").role("Bigtable", "data, locks, marks")
        .role("oracle", "issues timestamps").role("worker1 worker2", "has all observers")
        .arrow("crawler", "Bigtable", "page", "A transaction stores a crawled page, and marks it as changed.")
        .arrow("Bigtable", "worker1", "mark", "A worker scans for marks, finds this one, and runs the page’s observer.")
        .arrow("oracle", "worker1", "time", "Every observer runs in a transaction, which gets timestamps from the oracle.")
        .arrow("worker1", "Bigtable", "links", "The observer parses the page and writes its links into other rows, which marks them too.")
        .arrow("Bigtable", "worker2", "mark", "Some worker finds these marks, and runs the next observer.")
        .arrow("worker2", "Bigtable", "index", "That observer updates the index, in a transaction of its own.")

// %% [markdown]
// No master assigns tasks or manages transactions. Percolator is a library in each worker, and all lasting state of a transaction is in the
// table. The **timestamp oracle** is a small server that hands out strictly increasing numbers.
//
// The indexing system built on Percolator, *Caffeine*, has about ten observers in place of the hundred jobs. The median page got through
// it over a hundred times faster, and the average age of a page in search results halved. It needs about twice the resources, because a
// page costs some 50 scattered Bigtable operations, whereas MapReduce reads many pages in one sequential read. So **batch processing wins
// if enough of the data changes**: in the experiment, Percolator cut the delay from 30 minutes to 2 seconds, but could not keep up once
// 40% of the repository was crawled per hour. MapReduce remained in use for computations over all the data.
//
// ## 4 · Percolator's transactions and observers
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
sketch("Step 5 alone decides whether the transaction has happened", "oracle", "client", "A B")
        .subtitle("a sketch; each step on a row is atomic, and replies are not shown")
        .role("oracle", "issues timestamps").role("client", "a worker").role("A", "primary").role("B", "secondary")
        .arrow("oracle", "client", "start = 1", "The client gets a start timestamp, and does its reads.")
        .arrow("client", "A", "prewrite", "Phase 1: it stores the new value and a lock in the primary, unless there is a conflict.")
        .arrow("client", "B", "prewrite", "It does the same in every other cell. These locks point to the primary.")
        .arrow("oracle", "client", "commit = 2", "Holding all the locks, it gets a commit timestamp.")
        .arrow("client", "A", "commit", "Phase 2: if the primary’s lock is still there, a write record replaces it: the commit point.")
        .arrow("client", "B", "commit", "Write records replace the other locks.")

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
// Three rules make this safe:
//
// 1. **A reader waits for earlier locks.** A transaction reads the table as of its start timestamp, its **snapshot**: it follows the
//    latest write record up to that time. But if the cell has a lock from an earlier start, it waits until that lock is gone.
// 2. **A writer aborts on a conflict.** A prewrite fails if the cell is locked, or has a write record later than the writer's start. The
//    transaction then *aborts*: it gives up, and can be tried again.
// 3. **A commit needs its lock.** Step 5 checks for the primary's lock and replaces it in one atomic operation on that row.
//
// ### Why a reader sees all of a transaction or none of it
//
// If the writer's commit timestamp is later than the reader's start, the reader ignores its write records in every cell. If it is earlier,
// then the oracle issued it first. The writer had locked all its cells before it asked, and the reader reads only after it has its own
// timestamp. So in each of these cells the reader finds the write record, or else the lock, and then waits for the record by rule 1.
//
// Nor can an update be lost. Suppose that two transactions overlap in time and write the same cell. Unless the first to prewrite has been
// undone, the second finds its lock or its write record, and aborts by rule 2. So at most one of them commits.
//
// These two guarantees together are called *snapshot isolation* ([lesson 50b](../5-consistency/50b-isolation-levels.ipynb)). It is weaker
// than running transactions one at a time. Say that neither page is canonical yet. Two transactions both see that; one then promotes A, and
// the other B. They write different cells, so both commit, and there are two canonical pages. This is *write skew*. The cure is to make
// both write a common cell, so that rule 2 stops one of them.
//
// ### When the client crashes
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
// ### Why a change never takes effect twice
//
// A transaction that writes an observed cell also sets a mark in a `notify` column. Workers scan that column, starting at random places.
// It is stored separately and holds only the marks, so the scan need not read the repository. A mark is removed only after its observer has
// committed, so if a worker crashes, another will find it. But two workers may find the same mark.
//
// So each observed cell has an **acknowledgement** cell, which holds the start timestamp of the observer's last run. A worker runs the
// observer only if the cell was written after that, and it updates the acknowledgement *in the same transaction as the observer's output*.
// A later worker sees the new acknowledgement and does nothing. Two concurrent workers both write it, so by rule 2 they cannot both commit.
// **At most one observer transaction commits for each change.** Several changes may be handled by one run, which saves work and is called
// *message collapsing*.
//
// Unlike a trigger, an observer runs later, in a separate transaction from the write that caused it. So observers organize a computation,
// but cannot enforce a rule such as "exactly one canonical page". The writing transaction itself must do that.

// %% [markdown]
// ## 5 · Your turn: count what has changed
//
// Lesson 21 counts the words in a collection of texts by reading them all. Now the texts change, and the counts must be kept up to date.
// Several machines share the work. Each page belongs to one machine, which stores it. Each word belongs to one machine, which counts it
// across all pages. You write the three methods that each machine runs:
//
// - `crawled(page)`: one of your pages was crawled. You may already have seen this version, or a newer one; in that case nothing changes.
//   An empty text means that the page is gone.
// - `told(delta)`: a machine tells you that one of your words now occurs more often, or less often.
// - `count(word)`: a client asks how often one of your words occurs now.
//
// | call | what it does |
// |---|---|
// | `tell(word, by, ticket)` | sends a *delta* (a change to a count) to the machine that counts this word, which may be the sender itself. `by` is the amount to add to the count, and may be negative |
// | `delta.word()`, `delta.by()`, `delta.ticket()` | the arguments that the sender passed to `tell` |
// | `page.url()`, `page.version()` | where the page was found, and which version it is: 1, 2, 3, …; the crawler may miss some |
// | `page.words()`, `page.times(word)` | a map from each word to how often it occurs; how often this word occurs, which may be 0 |
//
// Messages may be lost, so `tell` resends a delta until it is acknowledged. A delta may therefore arrive twice, or be overtaken by a later
// one. Each delta must be added exactly once. You recognize a delta by its **ticket**, a string that you choose. Send only what has
// changed: one delta for each word whose count on the page is now different.

// %% [markdown]
// For example, if a page changes from "tea tea milk" to "tea sugar", the deltas are −1 for tea, −1 for milk and +1 for sugar. Additions can
// be applied in any order, so only duplicates are a danger. The usual name for a ticket is an *idempotency key* (lesson 12). These machines
// never crash, which is why you can manage without transactions.

// %%
class MyCounter extends WordCounter {
    final Map<String, Page> pages = new TreeMap<>();                        // by URL: the newest version
    final Map<String, Integer> counts = new TreeMap<>();                    // by word: how often it is there
    final Set<String> tickets = new TreeSet<>();                            // of the deltas that are in the counts

    @Override protected void crawled(Page page) {
        // BEGIN SOLUTION
        Page old = pages.getOrDefault(page.url(), new Page(page.url(), 0, ""));
        if (page.version() <= old.version()) return;
        pages.put(page.url(), page);
        var words = new TreeSet<>(old.words().keySet());                    // also those that are no longer there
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
// ## Going further

// %% [markdown]
// ### 6 · Percolator in Java
//
// **First, the servers.** Each of our rows has one cell and its own server. A handler runs without interruption, which gives us Bigtable's
// atomic operation on a row. These servers never fail, since Bigtable would recover them. Later you will delete the lines marked `RULE`.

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
        if (lock != null && lock.start() <= start) return lock;           // RULE 1
        var latest = write.floorEntry(start);                // the last up to start
        return new Value(data.get(latest.getValue()), latest.getKey());
    }
    Object prewrite(Lock wanted, String text) {
        boolean conflict = lock != null || write.lastKey() > wanted.start();
        if (conflict) return new Refused();                               // RULE 2
        data.put(wanted.start(), text);
        lock = wanted;
        return new Ok();
    }
    Object commit(int start, int commit) {
        if (!isLockedBy(start)) return new Refused();                     // RULE 3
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

// %% jupyter={"source_hidden": true}
// Helpers: node numbers; a table with the rows A and B; what the clients logged
int A = 1, B = 2, WRITER = 3, PAGE = 1, ACK = 2, WORDS = 3;
Cluster<Node<?>> twoPages() {
    return cluster(1, Oracle::new).with(1, () -> new RowServer("canonical")).with(1, () -> new RowServer("duplicate"))
            .names("oracle", "A", "B").latency(constant(ms(5)));
}
Cluster<Node<?>> pageAndCount() {
    return cluster(1, Oracle::new).with(1, () -> new RowServer("")).with(2, () -> new RowServer("0"))
            .names("oracle", "page", "ack", "words");
}
List<String> logged(Run<?> run) {
    return run.events().stream().filter(e -> e.kind() == Kind.LOG).map(e -> e.payload().replace("\"", ""))
            .map(line -> line.substring(line.indexOf("text=") + 5, line.length() - 1)).toList();
}

// %% [markdown]
// Press **Play** to run the transaction of section 4. The still picture numbers the messages from the first prewrite to the commit point.
// There, A has its write record, shown as 2:1 (commit timestamp 2, start timestamp 1), and B still has its lock.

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
// Each round trip takes 10 ms. We freeze the writer after each of the six steps in section 4's sketch. To a reader at 200 ms, that looks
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
// *Try it:* delete one rule at a time, and run `RowServer` and this cell again. Without rule 1, the reader at step 5 finds two duplicates.
// Without rule 3, a writer that has been rolled back still reports a commit, although data that it wrote has been erased.
//
// #### Two workers find the same change
//
// This observer counts the words of a page. We leave out the `notify` column, and just send two workers to the page at random times.

// %%
void observe(Client worker) {
    worker.pause(worker.random().delay(ms(100), ms(300)));
    var t = new Transaction(worker);
    var page = t.get(PAGE);
    if (page.committedAt() <= Integer.parseInt(t.get(ACK).text())) {
        worker.log("has nothing to do");
        return;
    }
    t.set(ACK, "" + t.start);
    t.set(WORDS, "" + page.text().split(" ").length);        // the observer's output
    worker.log(t.commit() ? "commits" : "aborts");
}

// %%
Map<String, Long> races() {                                  // outcome → runs
    var table = pageAndCount().client("crawler", c -> {
        var t = new Transaction(c);
        t.set(PAGE, "to be or not to be");
        t.commit();
    }).client("worker1", c -> observe(c)).client("worker2", c -> observe(c));
    return IntStream.rangeClosed(1, 30)
            .mapToObj(seed -> logged(table.seed(seed).run()).stream().sorted().toList())
            .map(ends -> "one " + String.join(", one ", ends))
            .collect(Collectors.groupingBy(outcome -> outcome, TreeMap::new,
                    Collectors.counting()));
}
races()

// %% [markdown]
// Both cases of the argument occur, and in each run exactly one worker commits. *Try it:* without rule 2, both sometimes do.

// %% tags=["check"]
{
    String before = "canonical/duplicate", after = "duplicate/canonical";
    assert Math.abs(delay(true, 1) - 30) < 1 : delay(true, 1);
    assert logged(moved).equals(List.of("commits")) && ((RowServer) moved.node(B)).write.toString().equals("{0=0, 2=1}") : logged(moved);
    assert frozenAt(2).equals(List.of(before, "commits", after)) : frozenAt(2);
    for (int time : List.of(12, 22, 32)) assert frozenAt(time).equals(List.of(before, "aborts", before)) : frozenAt(time);
    for (int time : List.of(42, 52)) assert frozenAt(time).equals(List.of(after, "commits", after)) : frozenAt(time);
    assert races().keySet().equals(Set.of("one aborts, one commits", "one commits, one has nothing to do")) : races();
}

// %% tags=["check"] without="RULE 1"
assert frozenAt(42).getFirst().equals("duplicate/duplicate") : frozenAt(42);

// %% tags=["check"] without="RULE 2"
assert races().containsKey("one commits, one commits") : races();

// %% tags=["check"] without="RULE 3"
assert frozenAt(32).get(1).equals("commits") && frozenAt(32).getLast().contains("null") : frozenAt(32);

// %% [markdown]
// ### 7 · Renaming a file across two masters
//
// Sharding a file system raises the same problem as the canonical page. Ann wants to rename `a/log`, which belongs to master A, to `b/log`,
// which belongs to master B. If B creates its entry first, the file is in two places for a while. If A deletes its entry first, the file is
// in neither, and a crash could lose it for good.
//
// Again we let one entry decide. (This is our own protocol, not one that Google has described.) First, B records that the file is
// *arriving*, which does not move it yet. Then A changes its entry from *here* to *moved*, in a single write. From that moment on, the file
// is at B. As long as B's entry says *arriving*, B has to ask A where the file is.

// %%
enum Entry { NONE, HERE, ARRIVING, MOVED }

class Renamer extends Node<Object> {                         // A is node 0, B node 1
    record Rename() {}
    record Prepare() {}
    record Prepared() {}
    record Finish() {}

    void save(Entry entry) { disk().write("entry", entry); disk().sync(); }
    Entry entry() {
        return disk().read("entry", id().index() == 0 ? Entry.HERE : Entry.NONE);
    }
    @Override protected void start() {                       // resume after a crash
        if (entry() == Entry.ARRIVING) send(members().get(0), new Prepared());
        if (entry() == Entry.MOVED) send(members().get(1), new Finish());
    }
    @Override protected void receive(NodeId from, Object message) {
        switch (message) {
            case Rename() -> send(members().get(1), new Prepare());
            case Prepare() -> { save(Entry.ARRIVING); send(from, new Prepared()); }
            case Prepared() -> { save(Entry.MOVED); send(from, new Finish()); }
            case Finish() -> save(Entry.HERE);
            default -> {}
        }
    }
}

// %% jupyter={"source_hidden": true}
// Helpers: Ann, who asks for the rename; where the file is, according to the two disks
class Ann extends Node<Object> {
    @Override protected void start() { send(members().getFirst(), new Renamer.Rename()); }
    @Override protected void receive(NodeId from, Object message) {}
}
Entry saved(State<Node<?>> s, int i) { return s.onDisk(i, "entry") instanceof Entry entry ? entry : i == 0 ? Entry.HERE : Entry.NONE; }
boolean isAtA(State<Node<?>> s) { return saved(s, 0) == Entry.HERE; }
boolean isFinished(State<Node<?>> s) { return saved(s, 1) == Entry.HERE; }
boolean isAtB(State<Node<?>> s) { return isFinished(s) || saved(s, 1) == Entry.ARRIVING && saved(s, 0) == Entry.MOVED; }
String entries(Run<?> r) { return "A: " + ((Renamer) r.node(0)).entry() + ", B: " + ((Renamer) r.node(1)).entry(); }
Run<Node<?>> oneRename() { return cluster(2, Renamer::new).with(1, Ann::new).names("A", "B", "Ann").run(ms(200)); }
Exploration<Node<?>> renames(Supplier<Renamer> master) { return explore(2, master).with(1, Ann::new).names("A", "B", "Ann"); }

// %%
Exploration<Node<?>> search(Supplier<Renamer> master) {
    return renames(master).crashes(2).restarts(2).duplicating()
            .always("the file is in exactly one place", s -> isAtA(s) != isAtB(s))
            .alwaysPossibly("the rename can be finished", s -> isFinished(s));
}
search(Renamer::new).verdict()

// %% [markdown]
// The explorer (lesson 00) has tried every order of messages, with up to two crashes and two restarts. The rename can always be completed,
// provided that each message is resent until it is answered. We model that by letting it arrive more than once, with `duplicating()`.
// Now click one of A's messages to crash A for good, just before or after it is sent.

// %%
var rename = oneRename();
rename.touch().measure("entries", r -> entries(r))
        .title("If A crashes, can B tell from its own entry where the file is?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// Not always. Whether A crashes just after `Prepare` or just before `Finish`, B's entry says *arriving*, but only in the second case has
// the file moved. No client can find the file until A is back. Percolator depends on its primary in the same way, but Bigtable soon moves a
// failed server's rows to another server. (We ignore other clients that want one of the two names in the meantime.)
// </details>

// %% tags=["check"]
class Unsynced extends Renamer {
    @Override void save(Entry entry) { disk().write("entry", entry); }
}
{
    var intact = search(Renamer::new);
    assert intact.isExhaustive() && intact.holds("the file is in exactly one place") && intact.holds("the rename can be finished") : intact;
    assert search(Unsynced::new).hasViolation() : "the search misses a master that does not sync";
    assert entries(rename.crashingBefore(11, null)).equals("A: MOVED, B: ARRIVING") : rename.listing();
    assert entries(rename.crashingAfter(5, null)).equals("A: HERE, B: ARRIVING") : rename.listing();
    assert entries(rename.crashingBefore(11, ms(50))).equals("A: MOVED, B: HERE") : rename.listing();
}

// %% [markdown]
// ### The readings
//
// Kirk McKusick and Sean Quinlan, [*GFS: Evolution on Fast-forward*](https://queue.acm.org/detail.cfm?id=1594206), ACM Queue 2009, eleven
// pages. McKusick wrote BSD's Fast File System; Quinlan led the work on GFS.
//
// Todd Hoff, [*Google's Colossus Makes Search Real-time by Dumping MapReduce*](http://highscalability.com/blog/2010/9/11/googles-colossus-makes-search-real-time-by-dumping-mapreduce.html),
// High Scalability 2010, a short article. Despite its title, Colossus is the file system; what replaced MapReduce in indexing is
// Percolator.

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
// ### Ten questions
//
// 1. A job reads a terabyte in files of 1 MB. If the master answers 4,000 requests a second, for how long does the job keep it busy?
// 2. Clients cache where the chunks of a file are. Why doesn't that help the job in section 1?
// 3. You pack a thousand small files into a large one. What becomes harder?
// 4. When would you still partition names by range?
// 5. In section 7, A has recorded *moved*, and crashes before it can tell B. Where is the file, and which master knows that?
// 6. A run begins once a day and takes two hours. How old is a page, on average, when it reaches the index?
// 7. Updating one row incrementally costs you 200 times as much as processing it in a batch run. You run once an hour, and 1% of the rows
//    change in that time. Which way is cheaper?
// 8. Your machine from section 5 now keeps its pages on disk. It crashes after it has written a page, but before it has sent the deltas.
//    What is wrong afterwards?
// 9. A Percolator client crashes after it has committed its primary, but no other cell. What does a reader of another of its cells do?
// 10. Why must a transaction get its commit timestamp only after it has locked all its cells?
//
// <details><summary>Short answers</summary>
//
// 1. For 250 seconds: there are a million files, and each needs one request.
// 2. Each task opens each file only once.
// 3. Deleting or finding one of the small files: you now need a table of contents.
// 4. When directories are listed often, and the jobs do not all read the same one.
// 5. At B, but only A knows. B's entry says *arriving*, so B has to ask A, and must wait until A is back.
// 6. 14 hours: 12 + 2.
// 7. The batch run: 1% of the rows at 200 times the cost is twice the work. Incremental processing would still give fresher results.
// 8. The counts are permanently wrong: when the page is crawled again, it looks unchanged. The page and its deltas must be written
//    atomically, which is what Percolator's transactions are for.
// 9. It finds the lock and waits. Then it looks at the primary, finds the write record, and rolls the transaction forward.
// 10. Otherwise a reader with a later start timestamp could read one cell before it is locked, and another after it is committed.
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
// - See your machines at work: `cluster(2, MyCounter::new).with(1, () -> new Crawler(2, List.of(new Page("a.org", 1, "tea tea"), new Page("a.org", 2, "tea")), List.of("tea"))).run(seconds(3)).spaceTime().withArguments()`.
// - The set of tickets grows forever. Which tickets can be forgotten, and what would a machine have to know to forget them safely?
// - An erasure code splits a chunk into 10 parts, and computes 4 more, so that any 10 of the 14 are enough to rebuild it. Compare it with
//   three replicas: how much space does it take, how many failures does it survive, and how many parts must be read to replace a lost one?
// - Daniel Peng and Frank Dabek, *Large-scale Incremental Processing Using Distributed Transactions and Notifications*, OSDI 2010, is the
//   paper on Percolator. Its section 2 has the transactions and observers.
//
// ### Appendix: when batch processing wins
//
// This model of the Percolator paper's figure 7 has 9,000 pages. Its speeds are **fitted** to the paper: a run over the repository takes 20
// minutes, and Percolator handles two pages at a time in 2 seconds each, which is 40% of the repository per hour. We assume that a run
// takes longer in proportion to the new pages. So the chart illustrates the paper's result, but does not confirm it.

// %%
double[] percents = DoubleStream.of(1, 20, 38, 45, 60, 80).sorted().toArray();
double[] batch = Arrays.stream(percents).map(p -> delay(true, p)).toArray();
double[] incremental = Arrays.stream(percents).map(p -> delay(false, p)).toArray();
chart("The delay until a page is indexed, by crawl rate")
        .subtitle("a fitted model; means over the pages indexed in four hours")
        .x("pages crawled per hour (% of the repository)").y("delay (min)").logY()
        .line("MapReduce", percents, batch).line("Percolator", percents, incremental)
        .mark(capacity, "Percolator's capacity")

// %% [markdown]
// Beyond 40%, Percolator's queue grows without limit, so its line would be higher still if we ran for longer. Real crawl rates are a few
// percent per hour, at the far left.

// %% tags=["check"]
{
    assert Math.abs(incremental[0] * 60 - 2) < 0.1 && batch[0] > 800 * incremental[0] : incremental[0];
    assert incremental[2] < 1 && incremental[5] > batch[5] && batch[5] < 60 : Arrays.toString(incremental) + Arrays.toString(batch);
}
