// %% [markdown] tags=["edition:6"]
// # 20 · The Google File System
//
// **How can hundreds of clients append to one file that is too large for any machine?**
//
// By 2003 Google kept hundreds of terabytes on cheap machines, some of which were always broken. Its file system made them look like one
// huge disk, with one surprising difference.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.AppendSteps.*;
import static distsys.figures.GfsFigures.*;
import distsys.Sketch;
import distsys.algo.gfs.*;
import distsys.run.Fault;
import distsys.run.explore.State;
import distsys.wild.*;

lesson("20-google-file-system")

// %% jupyter={"source_hidden": true}
// Drawing: the three replicas as rows of blocks, here after one failed disk write
threeCopiesDiffer()

// %% [markdown]
// Three servers each hold a copy of the same file, to which Ann and Bob have each added one entry, or *record*. Bob's first attempt failed
// on the third server, so he tried again. Now two servers have his record twice, while the third has it once, after a gap. What you read
// depends on which server you ask, and the difference is never repaired.
//
// This is not a bug: the *Google File System*, GFS for short, allows it. To see why, let's build its append one step at a time.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 30–55 min · the paper 75 min |
// | **Needs** | [13](../1-the-problem/13-rpc-and-threads.ipynb): retries · [14](../1-the-problem/14-failure-modes.ipynb): replicas, and dead or slow |
// | **Goals** | trace a read and an append; predict what a reader may find; explain leases; implement record append |
// | **Assumptions** | network: delays, partitions · disks: a write may fail · timing: clocks run at about the same rate |

// %% [markdown]
// ## 1 · Cut the file into chunks
//
// Think of a *web crawler*, a program that downloads web pages. It appends one record per page to a file, which other programs later read
// from beginning to end. Most of Google's data was like that: a modest number of huge files, for which bytes per second mattered more than
// a quick response.
//
// Where do you keep a file that is larger than any disk? Replication alone does not help, because every replica would have to hold all of
// it. So, as in lesson 10, we cut the data into parts, or *shards*, and put them on different machines. With **sharding**, each added
// machine brings more space and more speed.
//
// GFS cuts a file into **chunks** of up to 64 MB, and stores each chunk on three machines, called **chunkservers**. A chunk takes only as
// much disk as its data, so a small file does not waste 64 MB.
//
// But now a client has to find the chunk that it needs. It asks the **master**, a single node that knows the names of the files, their
// chunks, and where those are stored. This is the **metadata**.

// %% jupyter={"source_hidden": true}
// Drawing: the architecture, and one read
oneRead()

// %% [markdown]
// This client wants to read from 200 MB into the file. Such a position is called an *offset*. The first three chunks hold 192 MB, so the
// client needs the fourth, D, from 8 MB onwards. It remembers, or *caches*, where D is, so that further reads there need no lookup.
//
// Won't hundreds of clients overwhelm a single master? Look at the thick arrow: **file data never passes through the master**. And because
// chunks are so large, it has little else to do: reading a gigabyte takes only 16 lookups. A chunk needs less than 64 bytes of metadata, so
// even for a million gigabytes of files, the master keeps only about one gigabyte in its memory.
//
// ## 2 · Record append
//
// Now Ann and Bob both want to add a record. If each looked up the file's length and wrote there, they would choose the same offset, and
// one would overwrite the other. So GFS offers **record append**: the client supplies only the data, and the file system chooses the
// offset.
//
// But which of the three replicas should choose? The simplest idea is to send the record to all of them, and let each put it at the end of
// its own copy. That is `EachAlone`. Our chunkservers, cs1 to cs3, count offsets in *blocks* of 1 MB, and for now every record takes one.
//
// Or one replica, the **primary**, could choose for all. It forwards each write to the other two, which are called *backups*, or in GFS,
// **secondaries**. One of them can take over if the primary fails. This second idea is `NoWaiting`, with cs1 as the primary.

// %%
class EachAlone extends BasicChunkserver {
    @Override protected void append(NodeId client, int chunk, Data data) {
        put(chunk, length(chunk), data);           // write at the end of this replica
    }
}
class NoWaiting extends BasicChunkserver {
    @Override protected void append(NodeId client, int chunk, Data data) {
        int offset = length(chunk);
        put(chunk, offset, data);
        forward(chunk, offset, data);              // "secondaries, write it here too"
        send(client, new Done(data, offset));      // "your record is at this offset"
    }
}

// %%
var unordered = gfsWith(EachAlone::new, appends("Ann", ms(10)).to(1, 2, 3),
                appends("Bob", ms(10)).to(1, 2, 3))
        .latency(uniform(ms(1), ms(9))).seed(1).run();
var early = gfsWith(NoWaiting::new, appends("Ann", ms(10)), appends("Bob", ms(10)),
        appends("Cy", ms(40))).partition(ms(35), ms(100), 3).run();    // cuts off cs3
twoAttempts(unordered, early)

// %% [markdown]
// When each replica chooses, Bob's request reaches cs1 first, while Ann's is first at the other two. Nothing has failed, yet there is no
// single offset that we could tell her. Replicas stay alike only if they make the same changes *in the same order*.
//
// The master could choose that order, but then it would have to take part in every write, so it appoints a primary for each chunk. GFS
// calls a change to a chunk a **mutation**. The primary numbers its mutations, so that the secondaries can apply them in the same order
// even if one overtakes another.
//
// Now switch the picture to the primary. The order is the same everywhere, but cs3 is cut off before Cy's turn. Cy is told "done", and a
// reader who asks cs3 won't find his record. Waiting for a majority would not help, because a GFS reader asks only *one* replica, and it
// might be the one that was left out. So the primary must wait for **all** of them.
//
// ### Your turn: record append on the primary
//
// You will write the primary's side of an append in four stages. In the first, nothing fails. When a client's request arrives, `append` is
// called. Write the record at the end of your replica, and at the same offset on the two secondaries. Once both have answered, however long
// that takes, send the client one `Done(data, offset)`.
//
// | call | what it does |
// |---|---|
// | `length(chunk)` | says how many blocks your replica has |
// | `put(chunk, offset, data)` | writes to your replica |
// | `forward(chunk, offset, data)` | tells the secondaries to write, and returns a `Mutation` that identifies this write. Each time one answers, `stored` is called with that `Mutation` |
//
// While you wait for the answers, other appends may begin, so remember each one as an `Open` in the map. Its `missing` counts the answers
// still to come; leave `ok` true for now. An `Open` is immutable, so to update one, put a new one in its place. In the check's runs, n0 is
// the master, n1 to n3 run your class, and the others are clients.

// %%
class MyPrimary extends Primary {
    record Open(NodeId client, Data data, int offset, int missing, boolean ok) {}

    final Map<Mutation, Open> open = new LinkedHashMap<>();    // appends in progress

    @Override protected void append(NodeId client, int chunk, Data data) {
        // BEGIN SOLUTION
        // The primary alone picks the offset, so all replicas use the same one.
        int offset = length(chunk), left = Chunk.BLOCKS - offset;
        // Without the lease, another primary may be handing out the same offsets.
        if (!leads(chunk)) {
            send(client, new Failed(data));
        } else if (data.blocks() > left) {
            // A record never spans two chunks. Padding closes this one on every
            // replica, so that no later record lands in it.
            if (left > 0) {
                put(chunk, offset, Data.padding(left));
                forward(chunk, offset, Data.padding(left));
            }
            // Padding holds no data, so the client need not wait for it.
            send(client, new NextChunk(data));
        } else if (put(chunk, offset, data)) {
            // Appends overlap, so each counts its own two missing answers.
            open.put(forward(chunk, offset, data),
                    new Open(client, data, offset, 2, true));
        } else {
            send(client, new Failed(data));
        }
        // END SOLUTION
    }

    @Override protected void stored(Mutation mutation, boolean ok) {
        // BEGIN SOLUTION
        Open was = open.remove(mutation);
        if (was == null) return;                   // padding: no client waits for it
        // One refusal fails the attempt. Nothing is undone: a retry gets a new offset.
        var now = new Open(was.client, was.data, was.offset,
                was.missing - 1, was.ok && ok);
        // Wait for both secondaries, because a reader may use any replica.
        if (now.missing > 0) open.put(mutation, now);
        else send(now.client,
                now.ok ? new Done(now.data, now.offset) : new Failed(now.data));
        // END SOLUTION
    }
}

// %%
grade("20-append", MyPrimary.class)

// %% [markdown]
// ## 3 · One file, two versions
//
// But what if one replica cannot write? Suppose that cs3's disk refuses Bob's record, which the other two have already stored. The primary
// could try to remove it, but that might fail too, and by now other records may follow it. So GFS **undoes nothing**. The primary answers
// `Failed`, and Bob tries again.

// %% jupyter={"source_hidden": true}
// Drawing: Ann, Bob and Cy append to the finished chunkserver, with a choice of failures
appendsWithFailures(Chunkserver::new)

// %% [markdown]
// Step through the run, and follow cs3's row. It misses Bob's record at offset 1, but it must still write Cy's at offset 2, where the
// primary put it, and that leaves a gap. To the primary, Bob's retry is just another append, so it goes to offset 3. That is how cs1 and
// cs2 come to have his record twice.
//
// So what is "done" worth? Try the other failures, and look at the columns that are marked with it: in each, all the replicas agree. GFS
// guarantees that a successful record is in the file **at least once, in one piece, at the same offset on all replicas**. A secondary that
// takes over will not append over it, because it has that record too. About the places in between, GFS promises nothing.
//
// Why not filter out the retry, as in [lesson 13](../1-the-problem/13-rpc-and-threads.ipynb)? The filter would have to survive a change of
// primary, and the half-done write would still have to be finished. Since Google also wrote the applications, it was simpler to let the
// readers cope. Each record carries a **checksum**, a number computed from its bytes, and a reader skips anything whose checksum does not
// match. Where duplicates matter, each record also carries a unique ID, so that the reader can skip the second copy.
//
// ### Stage 2: a disk refuses
//
// If any disk refuses the write, answer `Failed(data)` instead of `Done`. When your own disk refuses, `put` returns false, and you need not
// tell the secondaries. A secondary's refusal arrives as `ok == false` in `stored`. Each attempt must get exactly one answer, so use the
// `ok` in `Open` to remember a refusal until the other secondary has answered. Treat a retry like any other record, even if the first
// attempt succeeded or is still in progress.

// %%
grade("20-append", MyPrimary.class)

// %% [markdown]
// ## 4 · The chunk is full
//
// Earlier records take up 56 of a chunk's 64 blocks, and Eve's needs 12. Could we put 8 of them here, and the other 4 in the next chunk?
// That chunk has a primary of its own, so one part might fail, or another record might land between the two. Either way, Eve's record would
// no longer be in one piece.

// %%
var padded = gfsWith(() -> nearlyFull(),                 // 56 of 64 blocks are used
        appends("Eve", ms(10)).size(12)).run();          // in blocks; try 8
drawChunks(padded)

// %% [markdown]
// So the primary fills the rest of the chunk with **padding**, which readers skip, and tells Eve to try the next chunk. Unlike a gap,
// padding is deliberate, and goes to all replicas. GFS limits a record to a quarter of a chunk, so padding wastes less than that.
//
// ### Stage 3: padding
//
// A chunk holds `Chunk.BLOCKS` blocks, and a record has `data.blocks()`. If the record fits, append it as before; we don't enforce GFS's
// size limit. Otherwise, fill the `n` blocks that are left: `put` and `forward` `Data.padding(n)`, unless `n` is 0. Then answer
// `NextChunk(data)` immediately, even if a disk refuses the padding. The secondaries will confirm the padding too, so `stored` must ignore
// a mutation for which no client is waiting.

// %%
grade("20-append", MyPrimary.class)

// %% [markdown]
// ## 5 · A write needs one order: the lease
//
// So far, cs1 has always been the primary. Now suppose that at 10 s its heartbeats stop reaching the master. As
// [lesson 14](../1-the-problem/14-failure-modes.ipynb) showed, the master cannot tell whether it has crashed or is only cut off. Let's
// replace it anyway: at 30 s, the master makes cs2 the primary, with cs3 as its only secondary. Such a takeover is called a *failover*.
// But cs1 is alive, and Ann can still reach it.

// %%
// cs1 may act as the primary for validFor; the master appoints cs2 at cs2From
Run<?> failover(Duration validFor, Duration cs2From) {
    return gfsWithMaster(() -> new Appointer(validFor, cs2From), Chunkserver::new,
                    appends("Cy", seconds(5)),
                    appends("Ann", seconds(70)),         // has cached: cs1 is primary
                    appends("Bob", seconds(80)).to(2))   // has heard of cs2
            .partition(seconds(10), seconds(100), 1, 5)  // cuts off cs1 and Ann
            .run(seconds(90));
}
var twoPrimaries = failover(seconds(3600), seconds(30));
drawReplicas(twoPrimaries).title("Whose record is at offset 1?").roles("gets cut off")

// %% [markdown]
// Two primaries have given offset 1 to different records. Ann is never told "done", because cs1 cannot reach its secondaries. But cs1 has
// already written its own copy, so anyone who reads there finds her record where Bob was promised his. Telling the secondaries to ignore
// cs1 would not prevent that. The master needs cs1 itself to stop, and cannot reach it to say so.
//
// The way out is to agree on the end in advance. In our model, cs1 asks to be the primary, and the master replies, "Yes, for 60 seconds." A
// permission that expires like this is a **lease**. While all is well, the master keeps extending it in its replies to the heartbeats. But
// if the two lose touch, cs1 stops on its own when the time is up, so the master only has to wait that long before it appoints cs2.

// %%
var leased = failover(seconds(60), seconds(61));   // a lease of 60 s; cs2 from 61 s
drawLeases(leased)

// %% [markdown]
// When Ann's request arrives at 70 s, cs1 knows that its lease is over, and refuses. The bars don't overlap, so **there is at most one
// primary at a time**. The price is that no append to this chunk can succeed from the partition at 10 s until 61 s. A shorter lease would
// shorten that outage, but would have to be extended more often.
//
// When exactly do the 60 seconds begin? Suppose that the master's reply takes 20 seconds to arrive. If cs1 started counting only then, its
// lease would outlast the master's wait. So cs1 **counts from when it asked**. The master counts from when it granted the lease, which is
// later, however slow the network is. The two clocks need not show the same time, but they must run at about the same rate, and the master
// must leave a margin for error.
//
// ### When the old primary comes back
//
// After the partition, cs1 lacks Bob's record: it is a *stale replica*. How can the master tell? With every new lease, it raises the
// chunk's **version number**. The master and the replicas that it can reach save that number on disk before any client may write. So cs1
// returns with version 1 when the others have 2, and the master stops sending readers there and has that replica deleted. The number also
// keeps a late message from cs1 from doing harm, since our secondaries reject mutations from an older lease.
//
// One hole remains. A client that has cached cs1's location does not ask the master, so it can
// [still read there](#A-stale-replica-comes-back) and miss Bob's record, until its cache entry expires. GFS accepts that.
//
// ### Stage 4: the lease
//
// When a request arrives, ask `leads(chunk)` whether you hold a valid lease. If you don't, write nothing, forward nothing and answer
// `Failed(data)`, even if the chunk is full. An append that began under the lease finishes as usual. If a secondary has heard of a newer
// lease by then, it refuses the write, and `stored` gets `ok == false`, as after a disk error.

// %%
grade("20-append", MyPrimary.class)

// %% [markdown]
// ## 6 · The whole system
//
// Our experiments sent each record to the primary, which sent it on to both secondaries. With records of many megabytes, that is slow,
// because the primary has to send everything twice. Yet it only needs to decide the *offset*. So real GFS first delivers the data to all
// replicas, and only then asks where to put it. Here is a complete append.

// %% jupyter={"source_hidden": true}
// Drawing: the data flow and the control flow of one append
oneAppend()

// %% [markdown]
// The thick arrows are the *data flow*. They need not start at the primary, so they can take the fastest route. Each machine sends the data
// just once, and starts while it is still receiving. That is nearly three times as fast as a client that sends three copies itself. The
// thin arrows, the *control flow*, are tiny messages that settle the order.
//
// **What if a chunkserver dies?** The master has its chunks copied from the surviving replicas, starting with those that have the fewest
// left. It spreads replicas across *racks*, the cabinets that hold the machines, since a whole rack can lose power. Chunkservers also keep
// checksums of their own, so a corrupt replica is noticed, and replaced in the same way.
//
// **What if the master crashes?** Before it confirms a change to a name, a chunk list or a version, it saves the change in its **operation
// log**, on several machines. After a restart, it replays that log. It does not log where the chunks are, because only a chunkserver knows
// for certain what its disks hold, so the master asks.
//
// This simple design has its costs. Every append waits for the slowest replica, and a small, popular file is a single chunk, so three
// servers get all its readers. Above all, there is only one master: no lease is granted while it is down, and its memory limits the number
// of files.

// %% tags=["check"]
List<String> copies(Run<?> run) { return IntStream.of(1, 2, 3).mapToObj(i -> ((Primary) run.node(i)).chunk(0).toString()).toList(); }
{
    var retried = bobRetries();
    assert copies(retried).equals(List.of("Ann Bob Bob", "Ann Bob Bob", "Ann · Bob")) && retried.sent("Done") == 2 : copies(retried);
    assert copies(unordered).equals(List.of("Bob Ann", "Ann Bob", "Ann Bob")) : copies(unordered);
    String third = copies(early).get(2);
    assert copies(early).equals(List.of(third + " Cy", third + " Cy", third)) && early.sent("Done") == 3 : copies(early);
    var states = appendsWithFailures(Chunkserver::new).states();
    var ends = states.controls(states.start()).getFirst().targets().stream()
            .map(end -> states.description(end) + " " + states.caption(end).text()).toList();
    assert ends.size() == 4 && ends.stream().allMatch(end -> end.contains("✓ Every “done” record")) : ends;
    assert ends.get(0).replace(" (duplicate)", "").contains("cs2: Ann, Bob, Cy, Bob. cs3: Ann, gap, Cy, Bob") : ends.get(0);
    assert ends.get(1).contains("identical. Bob had to retry") && ends.get(2).contains("Bob has no reply, yet") : ends;
    assert ends.get(3).endsWith("The copies are identical.") : ends.get(3);
    var attempts = twoAttempts(unordered, early).states();
    assert attempts.controls(attempts.start()).getFirst().targets().stream().allMatch(end -> attempts.caption(end).text().startsWith("✗"));
    String hasty = attempts.description(attempts.controls(attempts.start()).getFirst().targets().getLast());
    assert hasty.contains("missing; cut off") && !attempts.description(attempts.start()).contains("cut off") : hasty;
    assert copies(padded).stream().allMatch(copy -> copy.equals("stock ".repeat(56) + "· ".repeat(7) + "·")) : copies(padded);
    assert padded.node(4) instanceof RecordClient eve && eve.chunk() == 1 && eve.offset() == 0 : "Eve's record opens the next chunk";
    assert drawChunks(padded).text().contains("does not fit") : drawChunks(padded);
    var fitting = gfsWith(() -> nearlyFull(), appends("Eve", ms(10)).size(8)).run();
    assert drawChunks(fitting).text().contains("fits into") && ((RecordClient) fitting.node(4)).offset() == 56 : drawChunks(fitting);
    assert drawLeases(leased).toString().contains("cs1 refuses the record") : drawLeases(leased);
    assert copies(twoPrimaries).equals(List.of("Cy Ann", "Cy Bob", "Cy Bob")) && twoPrimaries.sent("Done") == 2 : copies(twoPrimaries);
    assert copies(leased).equals(List.of("Cy", "Cy Bob", "Cy Bob")) && leased.sent("Failed") > 0 : copies(leased);
}

// %% tags=["check"]
{
    // What the master sends to cs1, or cs1 to the master, takes 20 s. Ann asks cs1 while cs2 is the primary.
    class CountsFromArrival extends Appointer {
        CountsFromArrival() { super(seconds(60), seconds(61)); }
        @Override protected void grant(NodeId server, Primary.Lease lease, Duration askedAt) { send(server, lease); }
    }
    BiFunction<Supplier<Appointer>, Fault, List<String>> outcome = (master, lag) -> copies(gfsWithMaster(master, Chunkserver::new,
            appends("Bob", seconds(85)).to(2), appends("Ann", seconds(90))).fault(lag).run(seconds(95)));
    Supplier<Appointer> ours = () -> new Appointer(seconds(60), seconds(61));
    var toPrimary = new Fault.Lag(ms(0), seconds(30), List.of(0), List.of(1), seconds(20));
    var toMaster = new Fault.Lag(ms(0), seconds(30), List.of(1), List.of(0), seconds(20));
    assert outcome.apply(CountsFromArrival::new, toPrimary).get(0).startsWith("Ann") : outcome.apply(CountsFromArrival::new, toPrimary);
    for (Fault lag : List.of(toPrimary, toMaster)) {
        assert outcome.apply(ours, lag).equals(List.of("", "Bob", "Bob")) : outcome.apply(ours, lag);
    }
}

// %% [markdown]
// ## What to remember
//
// 1. **Shard the data, and keep the master out of its way.** The master gives directions; chunkservers move the bytes.
// 2. **One primary orders each chunk.** Its lease expires on its own, so the master can replace a primary that it cannot reach.
// 3. **Record append is at least once.** GFS stays simple by leaving gaps and duplicates to its readers.
//
// Test yourself:
//
// 1. Which is dangerous for a lease: a primary's clock that is an hour behind, or one that runs at half speed?
// 2. Why can't GFS detect corruption by comparing replicas?
// 3. A client's record append fails, and the client gives up. Can a reader find its record?
//
// <details><summary>Our answers</summary>
//
// 1. The one at half speed: its 60-second lease lasts for 120, and overlaps the next. A constant difference does not change a duration.
// 2. Healthy replicas may differ too, wherever an append has failed.
// 3. Yes, on any replica that wrote it. Nothing is undone.
// </details>
//
// The problem below is optional practice.

// %% tags=["recorded"]
// Problem: What do GFS readers see?
distsys.problems.Problems.named("gfs-read", 20)

// %% [markdown]
// ## The reading
//
// Sanjay Ghemawat, Howard Gobioff and Shun-Tak Leung, [*The Google File System*](https://pdos.csail.mit.edu/6.824/papers/gfs.pdf), SOSP
// 2003, 15 pages. This is optional. Section 3 is the heart of the paper. Look for three things:
//
// - **Section 2.1** lists the assumptions. Which would be false for a mail server?
// - **Section 2.7 and table 1** say what a reader may find. Which work is left to the application?
// - **Section 6.1 and figure 3** measure reads, writes and appends. What limits each?

// %% [markdown] tags=["written:20-gfs"]
// **Read *The Google File System* and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and four points yours should cover. Fill in yours first.</summary>
//
// **Claim.** A file system for huge files can be built from cheap machines that fail all the time, with one master and weak guarantees
// about what a file contains. **Assumption.** Files are large, mostly appended to and then read from beginning to end, and the programs
// that use them can be written with that in mind. **Evidence.** Benchmarks on a small cluster (figure 3), and two clusters of hundreds of
// machines in daily use. **What would break it.** A very large number of small files, because the master keeps all names and chunks in its
// memory; and programs that change files in the middle, or need quick answers.
//
// **Score yourself**, one point for each of these:
//
// 1. Machines fail all the time, and the system repairs itself.
// 2. One master knows where everything is, and the data does not pass through it.
// 3. Replicas may differ, and programs have to cope with gaps and duplicates.
// 4. GFS is designed for large files that are appended to, not for small files or for changes in the middle.
// </details>

// %% [markdown]
// ## The next problem
//
// We can now store a crawl of the whole web. But one machine that reads 100 MB a second would need more than eleven days for 100 terabytes.
// The chunks already sit on a thousand machines, each with a processor of its own. How can they share one job, when some of them are slow
// and others crash? [Lesson 21](21-mapreduce.ipynb) gives Google's answer.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### How it works
//
// The core followed a record append, although its experiments left out the lookup, the chain and the client's timeout. Here we look at
// ordinary writes, at an offset that the client chooses, and at the master's side of leases, versions and recovery. The whole design
// follows from Google's needs:
//
// | Google observed | so GFS |
// |---|---|
// | among a thousand cheap machines, failure is normal | keeps several copies, and detects and repairs losses automatically |
// | files are huge, often many gigabytes, and there are only a few million | manages them in very large pieces |
// | files are mostly appended to and read in long stretches | aims at high throughput rather than quick responses |
// | hundreds of programs append results to one file | offers an append that needs no lock between clients |
// | Google also writes the applications | has its own interface with weak guarantees, and leaves some work to them |
//
// The client is a library inside the application. It caches locations but not data: it streams through too much for that to help. Large
// chunks let it reuse one connection for a long time, and they waste no disk space, since a replica grows only as needed. Each chunk has a
// unique ID, its *handle*.
//
// #### One write, step by step

// %% jupyter={"source_hidden": true}
// Drawing: one write, in the library's GFS
oneWrite()

// %% [markdown]
// A write has three phases:
//
// - **Find the primary (1 to 3).** The client caches the answer, and asks again only if the primary is unreachable or has lost its lease.
// - **Push the data (4).** Every replica keeps it in a buffer in memory. The chunk has not changed yet.
// - **Order the write (5 to 8).** Once all replicas have the data, the client asks the primary to write it. The primary gives the write the
//   next **serial number**. Each secondary applies writes in serial-number order, whatever the order in which they arrive.
//
// All mutations of a chunk are thus ordered, first by lease and then by serial number, and replicas that apply the same mutations in the
// same order end up identical. If any replica fails, the primary reports an error and the client retries. **Nothing is undone** on the
// replicas that succeeded.
//
// **Why is step 4 separate?** The *control flow*, steps 5 to 8, must pass through the primary, but its messages are tiny. The *data flow*
// is large, but buffered data changes nothing, so it can take the fastest route, which need not begin at the primary. Each machine passes
// it to the nearest replica that lacks it, and starts forwarding as soon as the first bytes arrive. This is called **pipelining**. Google's
// network cards could send 12.5 MB/s, and receive as much at the same time:
//
// - A client that sent 1 MB to all three replicas itself would need 3 × 80 ms = 240 ms.
// - In the pipeline, each card sends the megabyte once and all work at the same time: 80 ms, plus a small delay per hop.
//
// #### Missed writes: chunk version numbers
//
// A chunkserver that is down misses mutations, and comes back with a **stale** replica. To recognize it, each chunk has a **version
// number**. Whenever the master grants a new lease, it increments that number, and the master and the up-to-date replicas that it can reach
// all save it to disk. Only then does any client learn of the lease.
//
// That is enough, because a write succeeds only if every replica that takes part in the lease applies it. To miss a successful write, a
// replica must have been left out of some lease, so it lacks that lease's version number. When it reports its lower number, the master
// leaves it out of all answers, and later has it deleted. If a replica reports a *higher* number, the master must have failed while
// granting a lease, and it accepts that number as up to date. As a further safeguard, the master tells clients the version, so that it can
// be checked when they use a replica.
//
// #### When the master crashes: the operation log
//
// A crash erases the master's memory. So the master appends each lasting change of metadata to its **operation log**, and responds only
// once the record is on its own disk and on several other machines. Otherwise a client could be told of a file that a crash then erases.
// The log also defines the order of concurrent changes. To recover, the master replays it. To keep that short, it periodically writes a
// **checkpoint**, a copy of the logged state, in the background, and replays only the records after the last complete one.
//
// | the master's state | in the log? | after a restart |
// |---|---|---|
// | file names, the chunk handles of each file, version numbers | yes | replayed |
// | which chunkservers hold each chunk | no | the chunkservers report what they have |
//
// Locations are not logged because a disk can fail at any time: only a chunkserver knows for certain what it holds. If the master's machine
// dies, a monitor outside GFS starts a new master from a copy of the log. Meanwhile *shadow masters*, which follow the log with a small
// lag, can still answer lookups for reads.
//
// To lift the limits of a single master, Google's successor to GFS, Colossus, shards the metadata too.
//
// ### The protocol in Java
//
// This GFS has a real master, and ordinary writes in place of appends. It has one file of one chunk, so messages need no file name or
// handle. Four lines are marked `RULE`; in the next two sections you delete them to see what breaks.
//
// **First, the messages and the master.** A `Chunk` is a list of 1 MB blocks, and `Data` is a named block. `after` sets a timer, or
// restarts it. A crash erases a node's fields but not what it has synced to disk, and a restart calls `start` again.

// %%
abstract class GfsNode extends Node<Object> {
    record Lookup(boolean forWrite) {}                       // client and master
    record Locations(NodeId primary, List<NodeId> replicas) {}
    record Heartbeat(int version) {}                         // master and chunkserver
    record NewVersion(int version) {}
    record VersionSaved(int version) {}
    record Lease(int version, List<NodeId> secondaries) {}
    record Read() {}                                         // data flow
    record Content(Chunk chunk) {}
    record Push(Data data, List<NodeId> chain, NodeId client) {}
    record Pushed() {}
    record Write(String name, int offset) {}                 // control flow
    record Apply(int version, int serial, Write write) {}
    record Applied(int version, int serial) {}
    record Done(Write write) {}
    record LeaseOver() {}                                    // a timer

    NodeId master() { return members().getFirst(); }
    void save(String key, Object value) { disk().write(key, value); disk().sync(); }
}

// %%
class MiniMaster extends GfsNode {
    record Silent(NodeId server) {}
    List<Integer> operationLog = new ArrayList<>();          // the versions so far
    Set<NodeId> replicas = new TreeSet<>();                  // alive and up to date
    int version, proposed;                                   // in force, and next
    Set<NodeId> asked = new TreeSet<>(), confirmed = new TreeSet<>();
    Set<NodeId> waiting = new TreeSet<>();                   // clients
    NodeId primary;
    boolean leased;                                          // a lease may be running

    @Override protected void start() {
        operationLog.addAll(disk().read("log", List.<Integer>of()));
        for (int logged : operationLog) version = logged;    // replay the log
        if (version > 0) waitOutLease();                     // leases are not logged
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Heartbeat(int held) -> {
                if (held < version) return;        // RULE 2: ignore stale replicas
                proposed = Math.max(proposed, held);
                replicas.add(from);
                after(seconds(15), new Silent(from));
            }
            case Silent(NodeId server) -> replicas.remove(server);
            case Lookup(boolean forWrite) when !replicas.isEmpty() -> {
                boolean hasPrimary = primary != null && replicas.contains(primary);
                if (!forWrite || hasPrimary) answer(from); else proposeVersion(from);
            }
            case VersionSaved(int saved) when saved == proposed -> {
                confirmed.add(from);
                if (confirmed.equals(asked) && asked.equals(replicas)) grantLease();
            }
            case LeaseOver _ -> { leased = false; primary = null; }
            default -> {}
        }
    }
    void proposeVersion(NodeId client) {
        if (leased) return;                        // RULE 1: let the old lease expire
        waiting.add(client);
        asked = new TreeSet<>(replicas);
        confirmed.clear();
        proposed++;
        for (NodeId server : replicas) send(server, new NewVersion(proposed));
    }
    void grantLease() {
        version = proposed;
        operationLog.add(version);
        save("log", List.copyOf(operationLog));    // RULE 3: log, then respond
        var secondaries = new ArrayList<>(replicas);
        primary = secondaries.removeFirst();
        send(primary, new Lease(version, List.copyOf(secondaries)));
        waitOutLease();
        waiting.forEach(this::answer);
        waiting.clear();
    }
    void waitOutLease() { leased = true; after(seconds(60), new LeaseOver()); }
    void answer(NodeId to) { send(to, new Locations(primary, List.copyOf(replicas))); }
}

// %% [markdown]
// **Second, the chunkserver.** Its `VersionSaved` serves as the request of section 5: it starts its 60 seconds when it sends that, before
// the master starts its own. It accepts `Apply` only for its current version.

// %%
class MiniChunkserver extends GfsNode {
    enum Role { IDLE, SECONDARY, PRIMARY }
    record Beat() {}
    record Pending(NodeId client, Write write, Set<NodeId> missing) {}
    Role role = Role.IDLE;
    Chunk chunk;                                             // on disk
    int version;                                             // on disk
    int serial;                                              // the last write applied
    Set<NodeId> secondaries = new TreeSet<>();
    Map<String, Data> buffer = new TreeMap<>();              // pushed data, by name
    Map<Integer, Pending> pending = new TreeMap<>();         // primary: by serial
    TreeMap<Integer, Write> queued = new TreeMap<>();        // secondary: by serial

    @Override protected void start() {
        chunk = disk().read("chunk", Chunk.EMPTY);
        version = disk().read("version", 0);
        heartbeat();
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Beat _ -> heartbeat();
            case Read _ -> send(from, new Content(chunk));
            case NewVersion(int next) when next > version -> {
                version = next; save("version", version);
                role = Role.SECONDARY; serial = 0; pending.clear(); queued.clear();
                after(seconds(60), new LeaseOver());
                send(from, new VersionSaved(version));
            }
            case Lease lease when isSecondaryIn(lease.version()) -> {
                role = Role.PRIMARY; secondaries = new TreeSet<>(lease.secondaries());
            }
            case LeaseOver _ -> role = Role.IDLE;
            case Push(Data data, List<NodeId> chain, NodeId client) -> {
                buffer.put(data.name(), data);
                int next = chain.indexOf(id()) + 1;
                if (next < chain.size()) send(chain.get(next), msg);
                else send(client, new Pushed());
            }
            case Write write when role == Role.PRIMARY && hasData(write) -> {
                apply(write);
                for (NodeId s : secondaries) send(s, new Apply(version, serial, write));
                var missing = new TreeSet<>(secondaries);
                pending.put(serial, new Pending(from, write, missing));
                confirm(id(), pending.get(serial));          // I may be the only one
            }
            case Apply(int v, int n, Write w) when isSecondaryIn(v) && hasData(w) -> {
                queued.put(n, w);
                applyQueued(from);
            }
            case Applied(int v, int n) when v == version && pending.containsKey(n) ->
                    confirm(from, pending.get(n));
            default -> {}                                    // the client will retry
        }
    }
    void applyQueued(NodeId primary) {
        while (!queued.isEmpty()) {
            int first = queued.firstKey();
            if (first != serial + 1) return;       // RULE 4: keep the primary's order
            apply(queued.remove(first));
            send(primary, new Applied(version, first));
        }
    }
    void apply(Write write) {
        chunk = chunk.with(write.offset(), buffer.get(write.name()));
        save("chunk", chunk);
        serial++;
    }
    void confirm(NodeId replica, Pending p) {
        p.missing().remove(replica);
        if (p.missing().isEmpty()) send(p.client(), new Done(p.write()));
    }
    boolean isSecondaryIn(int v) { return role == Role.SECONDARY && v == version; }
    boolean hasData(Write write) { return buffer.containsKey(write.name()); }
    void heartbeat() {
        send(master(), new Heartbeat(version));
        after(seconds(5), new Beat());
    }
}

// %% [markdown]
// **Third, the client.** It works through a list of operations, each due at a given second. Its first write goes to block 0, its second to
// block 1. After two seconds without a response, it forgets its cached locations and tries again.

// %%
class MiniClient extends GfsNode implements ClientNode {
    record Op(int second, Write write) {}                    // write is null for a read
    record Begin() {}
    record Timeout() {}
    List<Op> todo = new ArrayList<>();
    List<String> results = new ArrayList<>();
    Locations cache;

    MiniClient reads(int second) { todo.add(new Op(second, null)); return this; }
    MiniClient writes(int second, String name) {
        int offset = (int) todo.stream().filter(op -> op.write() != null).count();
        todo.add(new Op(second, new Write(name, offset)));
        return this;
    }
    @Override protected void start() {
        if (todo.isEmpty()) return;
        Duration wait = seconds(todo.getFirst().second()).minus(now());
        after(wait.isNegative() ? ms(0) : wait, new Begin());
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (todo.isEmpty()) return;
        Write write = todo.getFirst().write();
        switch (msg) {
            case Begin _ -> attempt(write);
            case Timeout _ -> { cache = null; attempt(write); }
            case Locations found -> { cache = found; attempt(write); }
            case Pushed _ when cache != null -> send(cache.primary(), write);
            case Done(Write w) when w.equals(write) -> finish("wrote " + w.name());
            case Content(Chunk chunk) -> finish("read [" + chunk + "] from " + from);
            default -> {}
        }
    }
    void attempt(Write write) {
        after(seconds(2), new Timeout());
        if (cache == null || write != null && cache.primary() == null) {
            send(master(), new Lookup(write != null));
            return;
        }
        NodeId nearest = cache.replicas().getFirst();
        if (write == null) send(nearest, new Read());
        else send(nearest, new Push(new Data(write.name(), 1), cache.replicas(), id()));
    }
    void finish(String result) {
        results.add("at " + now().toSeconds() + " s " + result);
        cancel(new Timeout());
        todo.removeFirst();
        start();
    }
}

// %% [markdown]
// `gfs` puts a master, three chunkservers and some clients together, and `results` says what the clients saw.

// %%
Cluster<Node<?>> gfs(List<Supplier<MiniClient>> clients) {
    Cluster<Node<?>> all = cluster(1, MiniMaster::new).with(3, MiniChunkserver::new);
    for (var client : clients) all = all.with(1, client);
    String[] names = {"master", "cs1", "cs2", "cs3", "Ann", "Bob", "Cy"};
    return all.names(Arrays.copyOf(names, 4 + clients.size()));
}
String results(Run<?> run) {
    var lines = new ArrayList<String>();
    for (MiniClient client : run.nodesOf(MiniClient.class)) {
        String name = List.of("Ann", "Bob", "Cy").get(lines.size());
        String rest = client.todo.isEmpty() ? "" : " (still waiting)";
        lines.add(name + ": " + String.join("; ", client.results) + rest);
    }
    return String.join("\n", lines);
}

// %% [markdown]
// Ann writes a block and reads it back. Press **Play**, and watch the version reach all three replicas before the lease is granted. The
// data then travels along the chain, but the chunks change only at `Write` and `Apply`. The read needs no lookup.

// %%
var normal = gfs(List.of(() -> new MiniClient().writes(1, "A").reads(2)))
        .latency(constant(ms(2))).run(seconds(4));
gfsView(normal).request("Lookup").until("Locations")
        .title("A new version and a lease come before the first write")

// %% [markdown]
// Our model refuses by staying silent, pushes a block as one message, and does not check versions on reads. It never extends a lease, so a
// failed secondary blocks writes until the next one. It has no checkpoints, no copies of the log and no repair of lost replicas. The paper
// does not spell out when a lease starts, the exchange that raises the version, or the wait after the master's restart: those details are
// ours. They leave one gap: a master that crashes during that exchange may use the same number again, and so mistake a stale replica for a
// current one.
//
// ### Three failures
//
// #### The primary is cut off
//
// Ann writes A, which makes cs1 the primary. From 10 s to 80 s a network partition isolates cs1, and at 20 s Ann wants to write B. Bob and
// Cy only read; we come to them next.

// %%
Cluster<Node<?>> primaryCutOff() {
    return gfs(List.of(() -> new MiniClient().writes(1, "A").writes(20, "B"),  // Ann
                    () -> new MiniClient().reads(5).reads(90),                 // Bob
                    () -> new MiniClient().reads(90)))                         // Cy
            .partition(seconds(10), seconds(80), 1).until(seconds(110));
}
var cutOff = primaryCutOff().run();
cutOff.timeline("role", "version").title("Who is the primary, and in which version?")

// %% [markdown]
// The master soon misses cs1's heartbeats, but it waits until the lease has expired at 61 s. Then cs2 becomes the primary of version 2,
// while cs1 stays at version 1. Safety costs Ann a wait of about 40 seconds.
//
// *Try it:* delete rule 1, and run the master's cell and this one again. For more than half a minute there are two primaries. (cs1's writes
// still could not succeed, because its secondaries have moved to version 2. But it would go on applying them to its own replica.)
//
// #### A stale replica comes back
//
// From 80 s on, cs1 is reachable again, without B. It is every reader's nearest server.

// %%
results(primaryCutOff().run())

// %% [markdown]
// Cy asks the master, which knows that version 1 is stale, and gets both blocks from cs2. *Try it:* restore rule 1 and delete rule 2. Cy is
// now sent to cs1.
//
// But Bob misses a write that succeeded half a minute earlier! He cached the locations at 5 s and never asked the master again. **Real GFS
// allows this too**, until the cache entry expires or the file is opened again. Since most files are only appended to, such a reader
// usually sees a file that ends too early rather than wrong data.
//
// #### The master restarts
//
// In the same run, the master, cs2 and cs3 now lose power at 70 s. The master restarts at 75 s, but the other two only at 100 s. So for a
// while the only replica that reports is the stale one.

// %%
Cluster<Node<?>> powerCut() {
    Duration off = seconds(70), on = off.plusSeconds(30);
    return primaryCutOff().crash(0, off, off.plusSeconds(5))
            .crash(2, off, on).crash(3, off, on);
}
results(powerCut().run())

// %% [markdown]
// The master has forgotten all locations, but its log says that version 2 exists. So it makes Cy wait until cs2 and cs3 report. *Try it:*
// restore the other rules and delete rule 3. Nothing now tells the master that cs1 is stale, and Cy reads a file without B.

// %% tags=["check"]
long twoPrimariesFor(Run<?> run) {
    var spans = run.spans("role").stream().filter(s -> "PRIMARY".equals(s.get("role"))).toList();
    return spans.get(0).overlap(spans.get(1)).toSeconds();
}
{
    assert results(normal).contains("read [A]") && normal.sent("Lookup") == 1 : results(normal);
    assert !cutOff.failed() && twoPrimariesFor(cutOff) == 0 : cutOff.spans("role");
    assert cutOff.spans("role").stream().anyMatch(s -> "PRIMARY".equals(s.get("role")) && s.to().toSeconds() == 61) : cutOff.spans("role");
    assert ((MiniChunkserver) cutOff.node(1)).version == 1 && ((MiniChunkserver) cutOff.node(2)).version == 2 : "versions";
    assert results(cutOff).contains("at 62 s wrote B") && results(cutOff).contains("; at 90 s read [A] from cs1") : results(cutOff);
    assert results(cutOff).contains("Cy: at 90 s read [A B] from cs2") : results(cutOff);
    assert results(powerCut().run()).matches("(?s).*Cy: at 10\\d s read \\[A B].*") : results(powerCut().run());
}

// %% tags=["check"] without="RULE 1"
assert twoPrimariesFor(primaryCutOff().run()) > 30 : primaryCutOff().run().spans("role");

// %% tags=["check"] without="RULE 2"
assert results(primaryCutOff().run()).contains("Cy: at 90 s read [A] from cs1") : results(primaryCutOff().run());

// %% tags=["check"] without="RULE 3"
assert results(powerCut().run()).contains("Cy: at 90 s read [A] from cs1") : results(powerCut().run());

// %% [markdown]
// ### What a reader may find
//
// A client splits a long write into pieces, each sent in a separate request. Ann and Bob each write two pieces to the beginning of the file
// at the same time. Both are told that their writes succeeded.

// %%
var question = "What may a reader find at the beginning of the file?";
predict(question, "", "Ann's two pieces, or Bob's",
        "or one of each, the same on all replicas",
        "or one of each, depending on the replica")

// %% [markdown]
// The paper has three terms for a *region*, which is a range of bytes in a file:
//
// - **consistent**: every reader sees the same data there, whichever replica it asks;
// - **defined**: consistent, and the data is the whole of what one client wrote;
// - **inconsistent**: what a reader finds depends on the replica.
//
// <!-- reveal -->

// %%
String stateOfChunk(Run<?> run) {                    // at the end of the run
    if (results(run).contains("waiting")) return "unfinished";
    var copies = run.nodesOf(MiniChunkserver.class).stream()
            .map(server -> server.chunk).distinct().toList();
    if (copies.size() > 1) return "inconsistent";
    long writers = copies.getFirst().blocks().stream().distinct().count();
    return writers == 1 ? "defined" : "consistent but undefined";
}

// %%
Map<String, Integer> concurrentWrites() {            // outcome → number of runs
    var both = gfs(List.of(() -> new MiniClient().writes(1, "Ann").writes(1, "Ann"),
            () -> new MiniClient().writes(1, "Bob").writes(1, "Bob")));
    var counts = new TreeMap<String, Integer>();
    for (int seed = 1; seed <= 40; seed++)
        counts.merge(stateOfChunk(both.seed(seed).run(seconds(8))), 1, Integer::sum);
    return counts;
}
var seen = concurrentWrites();
seen

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from these runs
reveal(question, whatAReaderMayFind(seen.keySet()))

// %% [markdown]
// The primary orders single requests, not whole writes. In this order, for example, the file ends up as something that neither client
// wrote. It is consistent, but **undefined**:
//
// | serial number | 1 | 2 | 3 | 4 |
// |---|---|---|---|---|
// | request | Ann's block 0 | Bob's block 0 | Bob's block 1 | Ann's block 1 |
// | every replica afterwards | Ann | Bob | Bob Bob | **Bob Ann** |
//
// *Try it:* delete rule 4. A secondary now applies writes as they arrive, and some runs end inconsistent although every write succeeded.
//
// #### A crash in the middle of an append
//
// The next picture is one record append without a master. `Put` is the message that `forward` sends, and `Stored` is a secondary's answer.
// Each dot is one step, and a crash can interrupt a step. Click a message to crash its sender at that point.

// %%
var once = annAlone().run(ms(200));                  // one append; n0 is the primary
once.touch().title("No disk fails here. Can one crash make the replicas differ?")
        .label("Append", "append").label("Put", "Put: store it")
        .label("Stored", "Stored").label("Done", "Done at {offset}")
        .check("the replicas are equal", r -> identical(r))
        .check("Ann receives Done", r -> acknowledged(r))

// %% [markdown]
// <details><summary>Answer</summary>
//
// Yes: if the primary crashes between its two `Put` messages, n1 has the record and n2 doesn't. But then Ann receives no `Done`.
// </details>
//
// To see what each replica is left with, choose how many `Put` messages the primary sends before it crashes.

// %% jupyter={"source_hidden": true}
// Drawing: the replicas after a crash in the middle of the primary's step
knob("Put messages sent", List.of(2, 1), sent -> crashAfterPuts(once, sent))

// %% tags=["check"]
assert crashAfterPuts(once, 1).text().contains("n1: Ann. n2: missing. At 0, Ann has no reply") : crashAfterPuts(once, 1);

// %% [markdown]
// Table 1 of the paper sums up these guarantees:
//
// - A successful **write** leaves a defined region if it ran alone. Concurrent ones leave a consistent region, which may be undefined.
// - A successful **record append** is always defined, but there may be inconsistent regions between the records.
// - A **failed** mutation of either kind leaves an inconsistent region, because some replicas may have applied it and others not.
//
// To test that, the model checker tries every order of events on the library's chunkservers, with one primary, one or two clients,
// and at most one failed disk write.

// %% jupyter={"source_hidden": true}
// Table: every outcome of writes and appends, beside the paper's
guarantees()

// %% [markdown]
// Keeping replicas identical would mean undoing or finishing every failed mutation, even after the primary's crash. GFS stays simple by
// leaving the rest to applications. They append rather than overwrite. Each record carries a **checksum**, a number computed from its
// bytes, so that readers can skip padding and fragments. Where duplicates matter, it also carries a unique ID. And a lone writer can fill a
// file under a temporary name and rename it when it is complete: changes to names are atomic, because the master alone makes them.

// %% tags=["check"]
String contents(Run<?> run) {
    return IntStream.range(0, 3).mapToObj(i -> "n" + i + " has  " + replica(run, i)).collect(Collectors.joining("\n"));
}
{
    assert seen.keySet().equals(Set.of("defined", "consistent but undefined")) : seen;
    var table = guarantees();
    assert table.agrees() : table;
    assert identical(once) && acknowledged(once) : contents(once);
    var torn = once.crashingBefore(7, null);
    assert !identical(torn) && !acknowledged(torn) && replica(torn, 1).length() == 1 && replica(torn, 2).length() == 0 : contents(torn);
}

// %% tags=["check"] without="RULE 4"
assert concurrentWrites().containsKey("inconsistent") : concurrentWrites();

// %% [markdown]
// ### How fast is it?
//
// The paper's test cluster has 16 chunkservers on one switch and 16 clients on another. Each network card carries 12.5 MB/s, and the link
// between the switches 125 MB/s.
//
// - **Reads** all cross that link, so their limit is 125 MB/s. The paper measured 94.
// - **Writes** to separate files are received three times each, so their limit is 16 × 12.5 / 3 = 67 MB/s. The paper measured 35.
//
// That leaves appends. Once you have made your prediction, `throughput` builds this cluster from the library's GFS and measures them.

// %%
var together = "Sixteen clients append to the same file. "
        + "What limit does the network set on their total throughput?";
predict(together, "", "12.5 MB/s", "67 MB/s", "125 MB/s", "200 MB/s")

// %%
double throughput(int clients, Supplier<FileClient> client) {    // in MB/s, over 15 s
    var stock = new HashMap<Integer, Integer>();                 // 40 full chunks
    for (int chunk = 0; chunk < 40; chunk++) stock.put(chunk, Chunk.BLOCKS);
    return cluster(1, Master::new).with(16, () -> new Chunkserver(stock))
            .with(clients, client).machine(paperMachine()).machine(0, Machine.PLAIN)
            .uplink(125e6, IntStream.range(17, 17 + clients).toArray())
            .latency(constant(micros(200))).until(seconds(15)).seeds(1, 1)
            .map(run -> run.nodesOf(FileClient.class).stream()
                    .mapToLong(FileClient::megabytes).sum() / 15.0).getFirst();
}
class Appender extends FileClient {                              // the library's client
    int number;
    Appender() { super(1); }
    protected void next() { append("one file", new Data(id() + "-" + number++, 1)); }
}
double shared = throughput(16, Appender::new);
System.out.println("Our clients append %.1f MB/s in total.".formatted(shared));

// %% jupyter={"source_hidden": true}
// The answer to the prediction: the lowest limit that our run stays under
reveal(together, lowestLimit(shared))

// %% [markdown]
// All appends go to the file's last chunk, so all data passes through the same three cards, however many clients there are. The paper
// measured only 4.8 MB/s, and blames congestion. In practice, applications append to many files at the same time.
//
// <!-- end of reveal -->
//
// ### Keeping the data alive
//
// **Placement.** A whole rack of machines can lose its switch or its power, so the master spreads a chunk's replicas across racks. It
// prefers emptier disks, avoids putting many new chunks on one server, and now and then moves replicas to even out space and load.
//
// **Corruption.** Disks can return wrong bytes silently. Comparing replicas would be expensive, and a difference would prove nothing, since
// healthy replicas may differ. So each chunkserver keeps a 32-bit checksum for every 64 KB, and verifies it before it returns data, and
// when it is idle. On a mismatch it reports an error: the client reads another replica, and the master has the bad one replaced.
//
// **Re-replication.** When a chunk has too few replicas, the master tells a chunkserver to copy it from a surviving one. To leave bandwidth
// for clients, it limits the number of concurrent copies and the speed of each. Which chunks should go first? Here two of 23 chunkservers
// die, each with about 60 chunks of 40 MB. Five chunks were on both. The master allows nine copies at a time, at 6.25 MB/s each.

// %% jupyter={"source_hidden": true}
// Drawing: two of the library's chunkservers die at 10 s, under a master with and without priorities
twoServersDie()

// %% [markdown]
// One more failure could destroy a chunk that has a single replica, so GFS copies the chunks with the fewest replicas first. Here that
// shortens the danger from 120 s to 43 s, of which 30 s pass before the master notices anything. In the paper, a double failure left 266
// chunks with one replica, and all had a second within two minutes. Restoring all 600 GB of one dead server took 23 minutes.
//
// **Deletion is lazy.** A deleted file is only renamed to a hidden name, and can be restored for three days. Then the master forgets it.
// Chunkservers list their chunks in heartbeats, and the master replies with those that belong to no file, which they may erase. This
// **garbage collection** needs no delete messages that could be lost, and it also clears away stale replicas and half-created chunks.
//
// **Snapshots** copy a file or a directory tree almost instantly, by *copy-on-write*. The master revokes the leases on its chunks, logs the
// operation, and copies only the metadata, so both files share the chunks. With no lease, the next writer must ask the master. It sees that
// the chunk is shared, because it counts the files that refer to each chunk (a *reference count*). So it has each replica's server copy the
// chunk locally under a new handle, and grants a lease on the copy.
//
// **Locks on names** let the master run many operations concurrently. It has no directory structures, only a table of full path names. An
// operation takes a read lock on each ancestor of its path, and a read or write lock on the path itself, in a fixed order to avoid
// deadlock. So `/d/a` and `/d/b` can be created at the same time, but not during a snapshot of `/d`, which holds a write lock on `/d`.

// %% tags=["check"]
{
    assert shared > 6 && shared <= 12.5 : shared;
    double[] urgent = atRisk(true), inOrder = atRisk(false);
    assert secondsAtRisk(urgent) == 43 && secondsAtRisk(inOrder) == 120 : secondsAtRisk(urgent) + " and " + secondsAtRisk(inOrder);
    assert Arrays.stream(urgent).max().getAsDouble() == 5 && urgent[405] == 5 : urgent[405];
}

// %% [markdown]
// ### A real system: HDFS
//
// Hadoop's file system, HDFS, has the paper's architecture under different names. The master is its *namenode*, chunkservers are
// *datanodes*, chunks are *blocks*. The next cell starts a namenode and four datanodes on your machine, each as a separate process, and
// writes a file of three chunks. This takes at least 10 s, and up to a minute on a busy machine. The first run also downloads Hadoop
// (41 MB). The whole section takes five minutes. If Hadoop is not available, the cells say so; you don't need them to answer the questions.

// %% tags=["live"] sample="20-start"
var hdfs = Hdfs.of(4);
var real = Wild.start(hdfs);
System.out.println(hdfs.write("/f", 3));
hdfs.where("/f")

// %% [markdown]
// **A datanode dies.** A server fails here too: we kill n2 without warning. The right-hand column of the output is the namenode's
// own log. Look for *lost heartbeat*, and for what the namenode then asks the other datanodes to do. By default, HDFS waits ten and a half
// minutes before it declares a datanode dead; here we set this timeout to 11 s. The namenode checks only every few seconds, so it may
// take a little longer to notice.

// %% tags=["live"] sample="20-datanode-dies"
real.kill("n2").run(seconds(16))

// %% [markdown]
// **A disk that lies.** First we restart n2. Then we change a single byte of a chunk on n3's disk, behind the server's back. A client reads
// the file twenty times and verifies the checksums. (In GFS, it is the chunkserver that verifies checksums; see section 5.2 of the paper.)
// The client notices the corrupt replica, reads a different one, and tells the namenode. The output is the whole log so far, so its title
// and first rows are still about n2. In the last rows, look for *added as corrupt*, and for the copy that is made afterwards.

// %% tags=["live"] sample="20-corruption"
real.restart("n2").run(seconds(6));
System.out.println(hdfs.flip("n3", "/f"));
System.out.println(hdfs.read("/f", 20));
real.run(seconds(4))

// %% [markdown]
// **Writes work differently.** In GFS, Ann and Bob append to one file at the same time. HDFS has no such record append, and no writes
// at a chosen offset either: a file has one writer at a time, and that writer can only append. The lease covers the whole file and is held
// by the writer, so Bob has to wait until Ann is done:

// %% tags=["live"] sample="20-one-writer"
System.out.println("Ann: " + hdfs.append("Ann", "/f"));
System.out.println("Bob: " + hdfs.append("Bob", "/f"));
hdfs.close("Ann");
System.out.println("Bob: " + hdfs.append("Bob", "/f"));
real.stop();

// %% [markdown]
// ### Eight questions
//
// 1. An append failed on one replica. Why does the primary not remove the record from the others?
// 2. A program counts the records in a file. What must each record contain for the count to be right?
// 3. The master cannot reach a primary. Why does it wait before it appoints a new one?
// 4. Why doesn't a client send its data to all three chunkservers itself?
// 5. Why does GFS limit a record to a quarter of the chunk size?
// 6. At 64 bytes of metadata per chunk, how much memory would the master need for a petabyte of data if chunks were only 64 KB?
// 7. Sixteen clients need to append at more than 12.5 MB/s in total. What can they do?
// 8. Why doesn't the master record on disk which chunkserver has which chunks?
//
// <details><summary>Short answers</summary>
//
// 1. Removing it could fail, too, and other clients may have appended after it.
// 2. A unique ID, so that it is counted once, and a checksum, to distinguish it from a gap.
// 3. The old primary may still be alive and ordering changes until its lease has expired.
// 4. Its network card would have to send everything three times.
// 5. If a record does not fit, the rest of the chunk is padded: at worst a quarter of each chunk is wasted.
// 6. About a terabyte: 16 billion chunks.
// 7. Append to several files, with a few clients per file.
// 8. Only a chunkserver knows for certain what is on its disks, so the master asks.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | sharding | dividing data into parts, its shards, and putting them on different machines |
// | lease | a permission that expires unless it is extended |
// | chunk | a part of a file, of 64 MB at most, that is stored and replicated as a whole |
// | chunkserver | a machine that stores chunks |
// | record append | adding a record to a file at an offset that the file system chooses |
// | defined | said of a part of a file: all readers see the same data there, and it is the whole of what one client wrote |
// | padding | filler that takes up the rest of a chunk when the next record does not fit |
// | chunk version number | a number that the master increments with each new lease on a chunk, so that it can recognize stale replicas |
// | operation log | the GFS master's record on disk of changes to its metadata, which it replays after a crash |
// | master | the single node that coordinates the others: it hands out the tasks of a job, or keeps track of the chunks of files |
// | metadata | what a file system knows about files, such as names and locations, but not what is in them |
//
// ### Further
//
// - Let `MiniClient` forget its cached locations after 30 seconds. What does Bob read in "Three failures"? Does that rule out stale
//   reads?
// - Run the appendix with `MyPrimary` as the chunkserver: `with(16, MyPrimary::new)` in `throughput`. Are appends as fast as before?
//   `throughput` is under "How fast is it?", above.
// - Let a chunkserver pass on every packet immediately: `super(1)` in `Tester`. What is the throughput with one writer, and with sixteen?
// - According to the paper, Google's applications append to many files at the same time. In `Appending`, name the file
//   `"file " + id().index() % 4`, so that four clients share each file. What throughput do sixteen clients get? What if each client uses
//   the four files in turn, with `number % 4`?
//
// ### Appendix: the numbers of figure 3 (optional)
//
// With perfect pipelining, one writer would get about 11 MB/s in our simulation. The paper reports 6.3 MB/s, and blames its network
// software for delaying data along the chain. We do not know that delay, so we **fitted** it: our chunkservers collect eight packets, half
// a megabyte, before they pass them on. The results for a single writer and appender are therefore not an independent check.
// The delay also makes sixteen appenders slightly slower than in our earlier measurement.

// %%
abstract class Tester extends FileClient {
    int number;
    Tester() { super(8); }                           // packets to collect: fitted
    Data next(int blocks) { return new Data(id() + "-" + number++, blocks); }
}
class Reading extends Tester {                       // 4 MB from a random place
    protected void next() {
        read("stock", random().nextInt(40), random().nextInt(61), 4);
    }
}
class Writing extends Tester {
    protected void next() { write("file of " + id(), number, next(1)); }
}
class Appending extends Tester {
    protected void next() { append("one file", next(1)); }
}

// %%
int few = 1, many = 16;                              // clients
double[] rates(Supplier<FileClient> client) {
    return new double[] {throughput(few, client), throughput(many, client)};
}
double[] reading = rates(Reading::new), writing = rates(Writing::new),
        appending = rates(Appending::new);
comparison("Total MB/s with 1 → 16 clients (figure 3), and with %d → %d (ours)"
        .formatted(few, many))
        .row("reads", "10 → 94", both(reading), "our server reads 4 MB, then sends")
        .row("writes", "6.3 → 35", both(writing), "fitted for one client")
        .row("appends", "6.0 → 4.8", both(appending), "fitted for one client")

// %% [markdown]
// In all three rows, our sixteen clients beat those in the paper. Our network is kinder: all clients are equally fast, and data that cannot
// yet be sent waits in a queue instead of being lost.

// %% tags=["check"]
class Pipelined extends FileClient {
    int number;
    Pipelined() { super(1); }
    @Override protected void next() { write("file", number, new Data("r" + number++, 1)); }
}
{
    assert reading[0] > 8 && reading[0] < 12.5 && reading[1] > 94 && reading[1] < 125 : both(reading);
    assert writing[0] > 5.5 && writing[0] < 7 && writing[1] > 35 && writing[1] < 200 / 3.0 : both(writing);
    assert appending[0] > 5.5 && appending[0] < 7 && appending[1] > 8 && appending[1] < 12 : both(appending);
    assert Math.abs(throughput(1, Pipelined::new) - 11) < 0.7 : throughput(1, Pipelined::new);
}
