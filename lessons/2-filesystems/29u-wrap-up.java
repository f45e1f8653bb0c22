// %% [markdown] tags=["edition:3"]
// # 29u · Wrap-up: file systems and MapReduce
//
// **How do many unreliable machines store and process one data set?**

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.FileSystemsReviewFigures.*;
import static tech.tablesaw.aggregate.AggregateFunctions.*;
import distsys.algo.failover.*;
import distsys.algo.gfs.Chunkserver;
import distsys.algo.gfs.Data;
import distsys.algo.gfs.Primary;
import distsys.algo.mapreduce.*;
import distsys.run.Fault;
import org.knowm.xchart.*;
import tech.tablesaw.api.Table;

lesson("29u-wrap-up")

// %% [markdown]
// Every system in this unit has to replace a silent server that may still be alive. Here you compare what three of them pay for that, and
// then break them in new ways.
//
// | | |
// |---|---|
// | **Time** | @reading · exercises 30–35 min · optional: the puzzle, other questions, and the reading (75 min) |
// | **Needs** | [20](20-google-file-system.ipynb): GFS · [21](21-mapreduce.ipynb): MapReduce · [26](26-replication-and-failover.ipynb): failover |
// | **Goals** | choose between fencing, leases and re-execution; build a run that breaks a failover; work out what a GFS reader sees |
// | **Assumptions** | servers crash, and disks may refuse a write · messages may be late or lost · the controller or master never fails |
//
// ## 1 · Side by side
//
// We give each system three servers, and about one piece of work every two seconds: a write, a record append or a map task. Then we crash
// the same server in all three.

// %%
int victim = 1;                        // 1, 2 or 3; server 1 is the first primary
var crashAt = seconds(26);
var timeout = seconds(5);              // of the primary-backup controller
var lease = seconds(60);               // of the GFS primary
drawCosts(victim, crashAt, timeout, lease)

// %% [markdown]
// Follow each line from the crash onwards. A long flat stretch is an outage, and a drop is lost work.
//
// - **Primary-backup** stops until the controller times out. After that, fencing takes only a round trip. The rest of its wait is just the
//   time between writes.
// - **GFS** accepts no append to this chunk until the lease has expired. The dead server was the primary, and the master cannot take a
//   lease back from a server that it cannot reach.
// - **MapReduce** carries on with two workers. Its line is a staircase, because they finish their six-second tasks together. But it alone
//   loses finished work: it keeps just one copy of map output, since that can be recomputed.
//
// *Try it:* crash server 3 instead. Primary-backup doesn't even pause, since one backup is enough. Our GFS still stops, because an append
// needs every replica, and our simple master drops a dead one only when the lease ends. A real master could ask the primary, which is
// alive, to give the lease up early.

// %% [markdown]
// ### A fairer comparison
//
// We gave the controller 5 seconds and the lease 60, and picked one moment for the crash. Is a lease really slower than a timeout of the same
// length? Let's sweep both, with the crash at ten different times, and average the outages with Tablesaw.

// %%
Sweep<?> outages(String system, int patience, Cluster<Node<?>> servers) {
    return servers.until(seconds(100))
            .faults(seed -> List.of(new Fault.Crash(seconds(4 * seed), null, 1)))
            .seeds(1, 10).setting("system", system).setting("patience", patience)
            .measure("wait", run -> longestWait(run));
}
var sweeps = new ArrayList<Sweep<?>>();
for (int patience : List.of(5, 10, 20, 40)) {      // the timeout or the lease, in s
    sweeps.add(outages("primary-backup", patience, database(seconds(patience))));
    sweeps.add(outages("GFS", patience, chunk(seconds(patience))));
}
Table waits = Sweep.table(sweeps).summarize("wait", mean).by("system", "patience");
waits

// %% [markdown]
// To plot such a table, give [XChart](https://knowm.org/open-source/xchart/) a series for each system.

// %%
XYChart plot = new XYChartBuilder().title("How long does a crash stop the writes?")
        .xAxisTitle("timeout or lease (s)").yAxisTitle("longest wait (s)").build();
for (Table one : waits.splitOn("system").asTableList()) {
    plot.addSeries(one.getString(0, "system"),
            one.numberColumn("patience").asDoubleArray(),
            one.numberColumn("Mean [wait]").asDoubleArray());
}
plot

// %% [markdown]
// On average, the lease even wins. A timeout starts afresh at the last heartbeat, but our master never renews a lease early, so about half of
// it has passed when its holder crashes. GFS waited so long only because its lease was long.
//
// *Try it:* summarize with `max` instead of `mean`, and plot the column `Max [wait]`. Does the lease still win?

// %% tags=["check"]
{
    double database = waits.numberColumn(2).getDouble(6), chunk = waits.numberColumn(2).getDouble(7);
    assert waits.getString(7, "system").equals("GFS") && database >= 40 && chunk > 15 && chunk < 27 : waits;
}

// %% tags=["check"]
{
    double[] failedOver = writes(1, crashAt, timeout), mapped = mapOutputs(1, crashAt);
    assert failedOver[27] == failedOver[31] && failedOver[34] > failedOver[31] : "the timeout";
    assert writes(3, crashAt, timeout)[89] == 44 : "one backup is enough";
    for (int server : List.of(1, 3)) {
        double[] appended = appends(server, crashAt, lease);
        assert appended[27] == appended[60] && appended[63] > appended[60] : "the lease";
    }
    assert mapped[25] == 12 && mapped[27] == 8 && mapped[33] == 10 : Arrays.toString(mapped);
    assert cost(mapped).equals("loses finished work") && cost(failedOver).equals("longest wait 8 s") : cost(failedOver);
    assert cost(appends(1, crashAt, lease)).equals("longest wait 36 s") : cost(appends(1, crashAt, lease));
    assert cost(appends(1, crashAt, seconds(120))).startsWith("still waits") : "an outage that outlasts the chart";
}

// %% [markdown] tags=["printable"]
// ## 2 · What to remember
//
// We shard data to gain space and speed, and replicate it to survive crashes. In each system, a controller or master directs the servers
// without handling the data itself. Because it cannot tell a dead server from a slow one, **a replacement must be safe even if the old
// server is alive**.
//
// | | GFS | MapReduce | Bigtable | primary-backup |
// |---|---|---|---|---|
// | **done when** | all replicas have the record | the master records where a map task's output is, or a reduce task's file is renamed | the commit log in GFS has the write | one backup has the write (semi-synchronous) |
// | **the old server** | loses its lease, and has an old version number | may finish, but only one output counts | loses its lock when its lease ends | is fenced by a new epoch |
// | **guarantee** | at least once, in one piece, at the same offset everywhere | the sequential result, if the functions are deterministic | a change to one row is atomic | no acknowledged write is lost, if at most one server is lost |
// | **beware of** | gaps, duplicates, stale reads | data skew, side effects | changes across rows, writes to neighbouring keys | stale reads |
//
// **When is a lease safe?** The holder counts from when it asked, and the master from when it granted the lease. So the holder's time runs
// out first, provided that their clocks run at about the same rate.
//
// **Why do GFS replicas differ?** The primary picks an offset, writes the record, and then forwards it. If a secondary misses it, nothing
// is undone: that replica is left with a gap, and the retry gets a new offset. A reader asks any one replica, so during an append it can
// even miss a record that an earlier reader saw.
//
// **Why are small files a problem for GFS?** They waste no disk, because a 64 MB chunk takes only as much as its data. But every file needs
// room in the master's memory.
//
// **What does MapReduce run again?** It repeats a dead worker's unfinished tasks, and its completed map tasks too, because reducing needs
// the output of them all. Completed reduce output is safe in GFS. Backup tasks cure a slow machine, but not a large task: all of a key's
// values go to reduce task hash(key) mod R, so a frequent key makes that task slow wherever it runs.
//
// **How does Bigtable change data without overwriting a file?** A write goes to the commit log and to the memtable, which is later flushed
// to an SSTable, a sorted file that never changes. A read searches from newest to oldest, so a deletion must write a tombstone, which stays
// until compaction has removed every older value. The files are in GFS, so any server can take over a tablet by replaying its log.
//
// **How does a failover keep every acknowledged write?** First the controller fences enough servers that the old primary cannot finish
// another write. If a write needs *w* of *n* servers, that takes *n* − *w* + 1, and each saves the new epoch on disk before it replies.
// Then the controller promotes the one whose log is from the latest epoch; length only breaks a tie. That log must include the request IDs,
// or the new primary cannot recognize a retry.
//
// **Why can reads still be stale?** An old primary that answers on its own can miss a write that was acknowledged before the read began. So
// after a read arrives, the primary should confirm its epoch with as many backups as a write needs. Or we can borrow GFS's idea: the
// primary answers alone while it holds a lease, and no successor is promoted until that expires. But a holder can pause just after
// checking its lease, so its writes still need a fencing token that the receiver checks.

// %% [markdown]
// ## 3 · Problems
//
// These problems carry no points, and you may skip any of them. What you miss comes back in your review.
// This wrap-up counts as done once you
// have <!-- in a notebook -->tried them all. To skip them, click the last one's
// title and press Shift-Enter.<!-- on the page: tried them all. -->

// %% tags=["recorded"]
// Problem: Break the failover
distsys.problems.Problems.named("failover", 29)

// %% tags=["recorded"]
// Problem: Make GFS readers disagree
distsys.problems.Problems.named("gfs-run", 29)

// %% tags=["recorded"]
// Problem: A frequent key
distsys.problems.Problems.named("skew", 29)

// %% tags=["recorded", "optional"]
// Problem: What does this change cost?
distsys.problems.Problems.consequence(2)

// %% tags=["recorded", "optional"]
// Problem: A proposed change
distsys.problems.Problems.named("variants-2", 0)

// %% [markdown]
// **Optional:** in [lesson 20](20-google-file-system.ipynb), an old version number gives a stale replica away. But if a replica doesn't
// confirm the new number, the master cannot know which one it has. So a master should raise the number once more. The one below
// doesn't. Does that matter?

// %% tags=["recorded"]
// Level: The silent server
distsys.levels.Levels.named("silent-server")

// %% [markdown]
// The next one revisits clocks, from the first unit.

// %% tags=["recorded"]
// Problem: How wrong is this clock?
distsys.problems.Problems.named("clock-offset", 29)

// %% [markdown]
// Finally, a design choice.

// %% tags=["recorded"]
// Problem: Billing for a toll road
distsys.problems.Problems.design(2)

// %% [markdown]
// ## 4 · Guiding questions
//
// Pick one and answer it yourself; keep the others for revision.
//
// **Why are distributed file systems the foundation of many other systems?**
//
// <details><summary>Our answer</summary>
//
// They solve sharding, replication and repair once, for everything built on top. A server that keeps its results there is easy to replace,
// because its successor can read the same files. That is why a completed reduce task survives its worker. Bigtable
// ([lesson 23](23-bigtable.ipynb)) replaces its tablet servers in the same way.
// </details>
//
// **Should failover be automatic?**
//
// <details><summary>Our answer</summary>
//
// Yes, if a false positive is harmless. With fencing, and with every acknowledged write on a backup, a needless failover costs only a short
// outage, and a program reacts far sooner than a person. With asynchronous replication, each failover can lose writes, so you must weigh
// that loss against the downtime.
// </details>
//
// **GFS grew far beyond its planned size. Which parts of its design would you expect to hold up worst, and what would you change?**
//
// <details><summary>Our answer</summary>
//
// The single master: its memory limits the number of files, and its crash affects every client. Sharding the metadata over several masters
// lifts that limit. Also, every application has to cope with duplicates and with replicas that differ, which is easier to prevent with one
// writer per file. GFS served for about ten years, and its engineers reached the same conclusions.
// </details>
//
// **Google wanted a changed page to reach its search index within seconds. Why did that mean moving away from MapReduce and GFS?**
//
// <details><summary>Our answer</summary>
//
// A MapReduce job reads all of its input, however little has changed, so each page waits for a full run. Updating the index page by page
// takes many small, quick reads and writes. GFS was built for long ones, and a crash can stall a chunk's writes for a minute.
// [Lesson 24](24-after-gfs.ipynb), an elective, tells what replaced them.
// </details>

// %% [markdown]
// ## 5 · Readings
//
// @readings 20 21 23 24 26
//
// ### Read and summarize
//
// This repeats the form in lesson 20, so skip it if you have filled it in there.
//
// Read [*The Google File System*](https://pdos.csail.mit.edu/6.824/papers/gfs.pdf), above all sections 2 and 3. Look for three things:
//
// - **Section 2.1** lists the assumptions. Which would be false for a mail server?
// - **Section 2.7 and table 1** say what a reader may find. Which work is left to the application?
// - **Section 6.1 and figure 3** measure reads, writes and appends. What limits each?

// %% [markdown] tags=["written:29u-summary"]
// @written 20-gfs

// %% [markdown]
// ## The next problem
//
// Every system in this unit relies on one node that hears all the heartbeats and knows what is going on. Could a thousand nodes keep each
// other informed with no node in charge? The next unit begins with the way a rumour spreads, in
// [lesson 30](../3-gossip/30-epidemics.ipynb).
