// %% [markdown] tags=["edition:5"]
// # 23 · Bigtable
//
// **How can a table that changes all the time be kept in files that we never overwrite?**
//
// Google kept billions of web pages in GFS, which is built for appending to huge files. But pages change one at a time, and programs want
// to look up just one. So Google built **Bigtable** on top of GFS: a table of rows, sorted by key, in which any row can be read or changed
// in milliseconds. Our table is smaller. It holds the prices in Ann's shop.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.BigtableFigures.*;
import static distsys.figures.TabletButtons.*;
import distsys.algo.bigtable.*;
import distsys.run.Fault;

lesson("23-bigtable")

// %% jupyter={"source_hidden": true}
// Drawing: the architecture, and one write
wholeTable()

// %% [markdown]
// Bigtable shards the table into **tablets**, which are ranges of neighbouring rows. A **master** assigns each tablet to one *tablet
// server*, and a tablet that grows too large is split in two. Clients [look up a row's server](#Finding-a-row) without the
// master, and talk to that server directly.
//
// The servers keep all their files in GFS. So how does s2 change the price of one lamp, if all it can do is append?
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 35–70 min · the assigned reading 90 min |
// | **Needs** | [13](../1-the-problem/13-rpc-and-threads.ipynb): disks and `sync` · [20](20-google-file-system.ipynb): GFS, shards and leases |
// | **Goals** | write a log-structured store that survives a crash at any moment; explain how Bigtable reads, deletes and replaces a server |
// | **Assumptions** | *nodes:* crash, even in the middle of a method · *files:* each unsynced record may or may not survive · *network:* may partition · *timing:* clocks run at the same rate |

// %% [markdown]
// ## 1 · Inside a tablet
//
// The server could keep the prices in memory, but a crash would erase them. It could write a new file for every change, but there would
// soon be millions. So it combines three places:
//
// - It appends each change to one file, the **commit log**, before it acknowledges it. The log is read only after a failure.
// - It also puts the change into the **memtable**, a sorted map in memory, where reads can find it quickly.
// - When the memtable is full, it **flushes** it to a new file, and starts again with an empty memtable and log. Such a file is an
//   **SSTable**: it is sorted by key, and never changes.
//
// A key can now be in several places. So a read searches from the newest to the oldest, and stops at the first record that it finds.
//
// That takes care of changing a price. But how would you delete one? Suppose that the server flushes after some writes, and again after
// deleting them.

// %%
var question = "A thousand values are written, then all are deleted. "
        + "How many records are on the disk?";
predict(question, "", "none", "1,000", "2,000")

// %% [markdown]
// Here is Ann's tablet after two flushes. File 1 still says that the lamp costs 30, but the read never gets that far. Try three things:
//
// 1. Press **put lamp**, **crash** and **restart**. Where does the new price survive?
// 2. Press **delete lamp** and **flush**, and count the lamp's records.
// 3. Press **merge**, which rewrites everything as one new file.

// %% tags=["recorded"]
// Recorded: every state of the server that we build below
var tablet = oneTablet(Merging::new);
{
    var states = tablet.states();
    Function<String, String> after = presses -> {
        int state = states.start();
        for (String press : presses.split(", ")) {
            state = states.controls(state).stream().filter(c -> c.name().equals(press)).findFirst().orElseThrow().targets().getFirst();
        }
        return states.description(state) + " " + states.caption(state).text();
    };
    assert states.caption(states.start()).text().matches("✓ The lamp costs 45.*file 2.*");
    assert after.apply("put lamp, crash").matches("log: rug 80, lamp 50. memtable .crashed.: nothing.*") : after.apply("put lamp, crash");
    assert after.apply("put lamp, crash, restart").contains("✓ The lamp costs 50");
    assert after.apply("delete lamp, flush").matches(".*file 3: lamp ×.*lamp 45.*lamp 30.*✓ The lamp is not for sale.*");
    assert after.apply("put lamp, crash, restart, delete lamp, flush, merge").matches(".*file 4: mug 5, rug 80; no lamp here. ✓ The lamp is not for sale.*");
}
tablet

// %% [markdown]
// Was your guess right?

// %% jupyter={"source_hidden": true}
// The answer to the prediction: two records for each key
reveal(question, "2,000")

// %% [markdown]
// Deleting *adds* a record for each key.
//
// <!-- end of reveal -->
//
// The old prices are in files that we cannot edit, so the server can only hide them. It writes a record that says "deleted", called a
// **tombstone**, which the read finds first. The space comes back only with a merge.
//
// A store made of a log, a memtable and merged SSTables is a **log-structured merge tree**, or **LSM tree**. The databases Cassandra,
// LevelDB and RocksDB store their data this way too. Let's build it, one button at a time.
//
// ## 2 · Put, crash and restart
//
// The library's `Tablet` is a node that turns requests into calls of `write` and `read`, and calls `recover` whenever it starts. Our
// `Blank` adds the memtable, a `TreeMap` named `memory`. A `Version` is one change: a key and its new value. The node's disk, `files()`,
// plays the part of GFS.

// %%
class Logged extends Blank {
    @Override protected void write(Version version) {
        files().append("log", version);
        files().sync();                          // durable before Ann is told
        memory.put(version.key(), version);
    }
    @Override protected Version read(String key) { return memory.get(key); }

    @Override protected void recover() { memory.putAll(load("log")); }

    Map<String, Version> load(String file) {     // later records replace earlier ones
        var found = new TreeMap<String, Version>();
        for (Version version : files().<Version>read(file)) {
            if (version != null) found.put(version.key(), version);
        }
        return found;
    }
}

// %% [markdown]
// After a crash, `recover` *replays* the log. Why does `load` test for `null`? A crash before a `sync` can leave a hole: the file has
// grown, but the record never arrived. That write was not acknowledged, so we can skip it.

// %% [markdown]
// ### Your turn: the files of a tablet
//
// You will build a server's storage in `MyTablet`, in four stages.
//
// **Stage 1: the log.** Write `write` and `recover`, and let `newest` return `memory` for now. Once `write` returns, its version must
// survive any crash, even one during `recover`. A `Version` has a `key()`, a `value()` and a `time()`, which increases with each write. If
// `deletes()` is true, its value is `null`; store it like any other.
//
// | you can call | to |
// |---|---|
// | `files().append("log", version)` | append a record, creating the file if necessary |
// | `files().<Version>read("log")` | list its records, with `null` for each hole; the list is empty if there is no such file |
// | `files().sync()` | make everything done so far durable |
//
// In the check's runs, `n0` is your server and `disk.files` is its directory. There, `"log": [1, 2]` means that the log is file number 1
// and has two records, `disk.1[0]` and `disk.1[1]`.

// %%
class MyTablet extends Tablet {
    // the newest version of each key in the log
    final Map<String, Version> memory = new TreeMap<>();

    @Override protected void recover() {
        // BEGIN SOLUTION
        for (Version version : files().<Version>read("log")) if (version != null) memory.put(version.key(), version);
        // END SOLUTION
    }

    @Override protected void write(Version version) {
        // BEGIN SOLUTION
        files().append("log", version);
        files().sync();
        memory.put(version.key(), version);
        // END SOLUTION
    }

    /** The newest version of each key, in memory or in any file. */
    Map<String, Version> newest() {
        // BEGIN SOLUTION
        var all = new TreeMap<String, Version>();
        // Oldest first. The log is out of order here, but memory repeats it below.
        for (String file : files().names()) {
            for (Version version : files().<Version>read(file)) if (version != null) all.put(version.key(), version);
        }
        all.putAll(memory);
        return all;
        // END SOLUTION
    }

    @Override protected Version read(String key) { return newest().get(key); }

    /** Puts these versions into a new file, and then deletes the old ones. */
    void replace(List<String> old, Collection<Version> versions) {
        // BEGIN SOLUTION
        // Names sort as text, so the number is padded.
        String table = "table %015d".formatted(now().toNanos());
        for (Version version : versions) files().append(table, version);
        // The new file must be durable before anything is deleted.
        files().sync();
        for (String file : old) files().delete(file);
        files().sync();
        memory.clear();
        // END SOLUTION
    }

    @Override protected void minor() {
        // BEGIN SOLUTION
        replace(List.of("log"), memory.values());
        // END SOLUTION
    }

    @Override protected void major() {
        // BEGIN SOLUTION
        var old = new ArrayList<>(files().names());
        old.remove("log");
        // The log goes last, so that its tombstones outlive what they hide.
        old.add("log");
        replace(old, newest().values().stream().filter(version -> !version.deletes()).toList());
        // END SOLUTION
    }
}

// %%
grade("23-tablet", MyTablet.class)

// %% [markdown]
// ## 3 · Flush and delete
//
// As the shop grows, the table no longer fits in memory, and replaying the log takes ever longer. A flush cures both. The paper calls it a
// **minor compaction**, so our method is `minor`. And `read` now descends through the files, as it did in the picture.

// %%
class Flushing extends Logged {
    @Override protected void minor() { replace(List.of("log"), memory.values()); }

    void replace(List<String> old, Collection<Version> versions) {
        String table = "table %015d".formatted(now().toNanos());    // sorts by age
        for (Version version : versions) files().append(table, version);
        files().sync();                          // RULE 1: sync before you delete
        for (String file : old) {
            files().delete(file);
            files().sync();
        }
        memory.clear();
    }
    List<String> tables() {                      // the SSTables, oldest first
        return files().names().stream().filter(name -> !name.equals("log")).toList();
    }
    @Override protected Version read(String key) {
        if (memory.containsKey(key)) return memory.get(key);
        for (String table : tables().reversed()) {
            Version found = load(table).get(key);
            if (found != null) return found;
        }
        return null;
    }
}

// %% [markdown]
// `Flushing` needs no code for deleting, because a tombstone is a `Version` like any other. But why keep it in the memtable? It seems
// tidier to remove the key. Our helper `play` takes any steps that you give it, so let's try.

// %%
class Removing extends Flushing {
    @Override protected void write(Version version) {
        super.write(version);
        if (version.deletes()) memory.remove(version.key());
    }
}
play(Removing::new, "set lamp 30", "flush", "delete lamp", "read lamp").picture()

// %% [markdown]
// The lamp is still for sale. The log has the deletion, but the read finds nothing in memory, so it goes on to file 1. Change `Removing` to
// `Flushing` in the last line, and the read stops in time. **A tombstone must stay for as long as an older value exists.**

// %% [markdown]
// ### Stage 2: flush
//
// Write `minor` and its helper `replace`: save all of memory in one new file, including tombstones, then delete the log and clear memory.
// Older files stay as they are. Extend `newest` to return the newest version of each key, from memory or any file.
//
// `files().names()` lists all files, including the log, sorted as text. `files().delete(name)` deletes one.
// `"table %015d".formatted(now().toNanos())`
// gives a name that no earlier request has used, and that sorts by age.

// %%
grade("23-tablet", MyTablet.class)

// %% [markdown]
// ## 4 · Merge
//
// Every flush adds a file for reads to search, and old prices take up space forever. So from time to time the server merges everything
// into one new file, keeping only the newest version of each key. This is a **major compaction**. Afterwards no older value is left to
// hide, so it can drop the tombstones too.

// %%
class Merging extends Flushing {
    @Override protected void major() {
        var all = new TreeMap<String, Version>();
        for (String table : tables()) all.putAll(load(table));   // newer replaces older
        all.putAll(memory);
        all.values().removeIf(Version::deletes);
        replace(files().names(), all.values());
    }
}

// %% [markdown]
// ### Stage 3: merge
//
// Write `major`. It leaves a single file with the newest version of each key, unless that version is a tombstone. All other files go,
// including the log. You can build it from `newest` and `replace`.

// %%
grade("23-tablet", MyTablet.class)

// %% [markdown]
// ## 5 · A crash in the middle
//
// A compaction takes many disk operations, and the power can fail after any of them. The step `"flush 3"` stops after three. Appending
// the price takes two: one writes the record, and one updates the directory. The third is the `sync` of rule 1 or, without that rule, the
// log's removal from the directory.

// %%
ruleSwitch(1, () -> play(Flushing::new, "set lamp 30", "flush 3", "crash", "read lamp"))
        .check("the price survives", played -> played.correct())
        .show(played -> played.picture())

// %% [markdown]
// Unsynced changes reach the disk in any order. Without the rule, the log's deletion got there and the new record did not, so both copies
// are gone. With it, the crash leaves the price in two places, which does no harm.
//
// `Merging` obeys that rule, yet it has a bug. Move the slider, and watch which files survive. Can you see the cause?

// %%
Played cutMerge(Supplier<Blank> server, int operations) {
    return play(server, "set mug 5", "set lamp 30", "flush", "delete lamp",
            "merge " + operations, "crash", "read lamp");
}
knob("disk operations before the crash", 2, 10,
        n -> cutMerge(Merging::new, n).picture()).at(6)

// %% [markdown]
// The lamp is back. The name "log" sorts before "table", so the log was deleted first, and it held the only tombstone. The merged file
// says nothing about the lamp, so the read goes on to file 1.
//
// The repair is to **delete the oldest file first, and the log last**. Each tombstone then outlives the values that it hides.

// %% [markdown]
// ### Stage 4: crash anywhere
//
// The power may now fail between any two file operations of `minor` or `major`. No read may change because of that. Check where you sync
// and in which order you delete, and expect holes in a half-written SSTable. (In the check's runs, the directory lists deleted files
// under the name `""`.)
//
// <details><summary>Do I need a sync after each deletion?</summary>
//
// Not here: our disk stores the whole directory as one record, so deletions cannot overtake each other. `Flushing` syncs anyway, to be
// safe on a disk where they can.
// </details>

// %%
grade("23-tablet", MyTablet.class)

// %% [markdown]
// ## 6 · The whole store
//
// 1. **Write.** Append the version to the log, sync, put it in the memtable, and acknowledge it. A deletion writes a tombstone.
// 2. **Read.** Search the memtable, then the SSTables from newest to oldest. The first version wins.
// 3. **Flush.** Write the memtable to a new SSTable, and sync. Then delete the log and clear the memtable.
// 4. **Merge.** Write each key's newest version, unless it is a tombstone, to a new SSTable, and sync. Then delete the other SSTables,
//    oldest first, and the log last, syncing after each. Clear the memtable.
// 5. **Recover.** Replay the log into the memtable.
//
// **Why it works.** Every acknowledged write starts out in the synced log. A new file holds only copies of newest versions, so even half
// of one cannot mislead a read. And a key's newest version is deleted only when it has a durable copy or, for a tombstone, nothing left to
// hide.
//
// **What it costs.** A write is one append, however large the table is. In return, a read may search several files (*read amplification*),
// and merges write the same data again and again (*write amplification*). Merging more often reduces the first and increases the second.
// Where reads dominate, a B-tree, which keeps each key in one place and overwrites it there, is often faster.
//
// **What we left out.** Our code loads whole files. Because SSTables are sorted, a real server can fetch just one block through an index,
// and merge files in one pass in the background. And our rows hold only a price. Bigtable maps a *row, column and timestamp* to a value,
// so the lamp could also have a photo, a stock count and last week's prices. [That data model](#The-data-model) makes the keys longer, but
// the idea stays the same. A row is never split between servers, so it can be changed all at once; there is no such guarantee across rows.
// Bigtable also [cleans up differently](#Refinements): it records which files, and which part of the log, are still needed, and deletes the
// rest later.
//
// ## 7 · Replace a server
//
// What if s2 never restarts? Here our design pays off. The log and the SSTables are in GFS, which replicates them. So **any other server
// can run `recover`**, and no files have to move.
//
// But a silent server may only be cut off, and go on quoting old prices from its memtable. The master must be sure that it has stopped,
// without being able to ask. It uses **Chubby**, a small replicated service that stores files and locks. A Chubby lock is a lease, as in
// lesson 20: it expires unless its holder keeps renewing it. The server times the lease on its own clock, from when it asked, so it stops
// in time even if it hears nothing more.
//
// 1. Each tablet server locks a file of its own in Chubby, and serves only while it holds that lock.
// 2. If a server stops answering, the master tries to take its lock. Chubby allows this only once the lease has ended.
// 3. The master deletes the file, so that the server can never regain it, and tells another server to load the tablet.
// 4. That server opens the SSTables, replays the log, and begins to serve.

// %% tags=["recorded"]
// Recorded: s2 is cut off from Chubby and the master, and s3 takes over
drawTakeover(takeover()).title("s2 stops serving before s3 takes over")

// %% [markdown]
// From 50 ms on, s2 cannot renew its lease, which ends at 130 ms. Only then does s3 replay the log. It finds the price of 30, although it
// never heard from s2. Ann raises the price, and then asks s2, which stays silent instead of quoting the old one. The cost is waiting:
// had s2 crashed, its rows would have been unavailable until s3 was ready.
//
// A lease cannot stop an append that is already on its way to GFS. Our model assumes that none arrives after the replay; to rule that out,
// the storage itself would have to refuse the old server. You can [run and break the model](#Replacing-a-server) below.
//
// ## What to remember
//
// 1. **To change data, write a newer version.** It goes to the log and the memtable, and later to an SSTable. Even a deletion is a write.
// 2. **Clean up in a safe order.** Sync the new file before you delete the old ones, and keep a tombstone until it has nothing to hide.
// 3. **Keep nothing irreplaceable on a server.** GFS has the data, and a lease decides who may serve it.
//
// Test yourself:
//
// 1. A compaction merges only the three newest of a tablet's ten files. May it drop their tombstones, the markers of deleted keys?
// 2. Which kind of read has to search the most files of a tablet?
// 3. Bigtable's master crashes. Can a client still write to a row?
//
// <details><summary>Answers</summary>
//
// 1. No. One of the seven older files may hold a value that they hide. (The paper calls this a *merging compaction*.)
// 2. A read of a key that was never written: it searches them all. [Bloom filters](#Skipping-files-with-Bloom-filters) avoid most of that
//    work: they are small summaries of each file's keys.
// 3. Yes. Neither lookups nor writes pass through the master. But no failed server is replaced until there is a new master.
// </details>

// %% [markdown]
// ## The reading
//
// Fay Chang, Jeffrey Dean, Sanjay Ghemawat and six others,
// [*Bigtable: A Distributed Storage System for Structured Data*](http://static.googleusercontent.com/media/research.google.com/en//archive/bigtable-osdi06.pdf),
// OSDI 2006, 14 pages. This is optional. Look for three things:
//
// - **Section 2** describes the data model. Why are the host names in its row keys reversed?
// - **Section 5** is the heart of the paper. Which jobs does Bigtable leave to GFS, and which to Chubby?
// - **Section 7 and figure 6** measure reads and writes. Why are random reads the slowest?

// %% [markdown] tags=["written:23-reading"]
// **Read the paper and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and four points yours should cover. Fill in yours first.</summary>
//
// **Claim.** One simple kind of table, a sorted map split into ranges of rows, meets the needs of very different applications, on a few
// servers or on thousands. **Assumption.** Applications can do without transactions that change several rows atomically. They choose their
// row names so that data that is read together is stored together. **Evidence.** Figure 6, and the more than sixty Google products that
// used Bigtable. **What would break it.** Many writes to neighbouring rows, because they all go to one server; and changes that must update
// two rows atomically.
//
// **Score yourself**, one point for each of these:
//
// 1. A table is a sorted map, and is split into tablets by ranges of rows.
// 2. Files are written once and never changed; new data is in a log and in memory.
// 3. Bigtable builds on a file system and a lock service that already exist.
// 4. Only changes to a single row are atomic.
// </details>

// %% [markdown]
// ## The next problem
//
// Any server can take over a tablet, because GFS has the data. But most databases have no GFS beneath them: each server keeps its own copy,
// and some copies are behind. Which one should take over, and how can it refuse a late write from the old server?
// [Lesson 26](26-replication-and-failover.ipynb) answers both questions.
//
// Before that, you can take the elective [lesson 24](24-after-gfs.ipynb), on what Google built when it outgrew GFS and MapReduce.

// %% tags=["check"]
{
    assert play(Logged::new, "set lamp 30", "set lamp 45", "crash", "read lamp").correct();
    assert !play(Removing::new, "set lamp 30", "flush", "delete lamp", "read lamp").correct();
    assert play(Flushing::new, "set lamp 30", "flush", "delete lamp", "read lamp").correct();
    var removed = play(Removing::new, "set lamp 30", "delete lamp").picture().scene().caption(1).text();
    var kept = play(Flushing::new, "set lamp 30", "delete lamp").picture().scene().caption(1).text();
    assert removed.contains("keeps no record") && kept.contains("like any other");
    var deleted = (Flushing) shop(Flushing::new, "set lamp 30", "flush", "delete lamp", "flush").run().node(0);
    assert List.copyOf(deleted.contents().values()).equals(List.of("", "lamp 30", "lamp deleted")) : deleted.contents();
    assert play(Flushing::new, "set lamp 30", "flush 3", "crash", "read lamp").correct();
    assert !cutMerge(Merging::new, 6).correct() && cutMerge(Merging::new, 2).correct() && cutMerge(Merging::new, 10).correct();
    assert Math.round(Math.pow((128 << 20) / 1024, 2) / 1e9) == 17 : "tablets of 128 MB, and 1 KB per location";
}

// %% tags=["check"]
class OldestFirst extends Merging {
    @Override void replace(List<String> old, Collection<Version> versions) {
        super.replace(old.stream().sorted(Comparator.comparing(name -> name.equals("log"))).toList(), versions);
    }
}
assert IntStream.of(2, 4, 6, 10, 14).allMatch(n -> cutMerge(OldestFirst::new, n).correct());

// %% tags=["check"] without="RULE 1"
{
    assert !play(Flushing::new, "set lamp 30", "flush 3", "crash", "read lamp").correct();
}

// %% [markdown]
// ## Going further

// %% [markdown]
// ### The data model
//
// A table is a sorted map, **(row key, column key, timestamp) → bytes**. There are no joins and no SQL: a client reads, writes or deletes
// the cells of a row, or *scans* a range of rows. Here are three rows of a table of web pages, with timestamps after the @:
//
// | row key | `contents:` | `anchor:blog.net` | `anchor:news.org` |
// |---|---|---|---|
// | `com.shop.www/` | "‹html›Sale…" @9, "‹html›Hello…" @4 | "my shop" @7 | |
// | `com.shop.www/cart` | "‹html›Cart…" @5 | | |
// | `org.zoo.www/` | "‹html›Lions…" @8 | | "the zoo" @6 |
//
// - **Rows** are sorted by key, so the choice of keys decides what is stored together. With the host name reversed, all pages of a domain
//   are neighbours, and one short scan reads them. A read or write of one row is **atomic**, however many columns it touches: no reader
//   sees half of a write. A client can also read, modify and write one row atomically, but there are no transactions across rows.
// - **Columns** are named `family:qualifier`. A **column family**, such as `anchor`, is declared in advance, and a table has few of them.
//   It is the unit for access rights and storage settings. Qualifiers are invented freely: here each linking site gets its own column, with
//   the link's text. Millions of columns are affordable because the table is *sparse*: an empty cell takes no space.
// - **Timestamps** let a cell hold several versions, newest first. The server or the client chooses them. A family can be set to keep only
//   the last *n* versions, or only recent ones.
//
// Ann must choose her keys with care, too. With keys such as `lamp/desk` and `lamp/floor`, one short scan lists all of her lamps. But if
// she keyed her orders by their time, every new order would go to the last tablet, and one server would do all the work.
//
// ### Finding a row
//
// Which server has the lamp? Asking the master would make it a bottleneck.
// Instead, the tablets' locations are rows of another table, **METADATA**. That table has
// tablets too, which are listed in one *root tablet*. The root's location is in Chubby.

// %% jupyter={"source_hidden": true}
// Drawing: the lookup tree
lookupTree()

// %% [markdown]
// A METADATA tablet holds about 130,000 locations, so this tree can list 130,000², or 17 billion, tablets. Clients cache what they learn,
// and most requests need no lookup. A stale location is harmless: a server refuses rows that it does not serve, and the client looks
// again.
//
// ### Skipping files with Bloom filters
//
// An SSTable consists of 64 KB blocks and an index of them, which the server keeps in memory. So searching a file costs one disk read, even
// if the key is not in it. An optional **Bloom filter** avoids most such wasted reads. It is an array of bits in memory, one per file.
// Adding a key sets *k* bits, at positions computed by hashing the key.
//
// Say that ann sets bits 1 and 4, and bob sets 4 and 6. A key with positions 2 and 4 is *definitely absent*, because bit 2 is not set. A
// key with positions 1 and 6 looks present although it is not. This *false positive* wastes a disk read, but the result is still correct.
// There are no false negatives, because bits are never cleared.

// %%
class BloomFilter {
    final BitSet bits = new BitSet();
    final int size, k;

    BloomFilter(int keys, int bitsPerKey) {
        size = keys * bitsPerKey;
        k = (int) Math.round(0.69 * bitsPerKey);
    }
    IntStream positions(String key) {          // look random, but depend only on key
        return new SplittableRandom(key.hashCode()).ints(k, 0, size);
    }
    void add(String key) { positions(key).forEach(bits::set); }
    boolean mayContain(String key) { return positions(key).allMatch(bits::get); }
}

// %%
var filter = new BloomFilter(1_000, 10);       // keys, bits per key
for (int i = 0; i < 1_000; i++) filter.add("key " + i);
long falsePositives = IntStream.range(0, 10_000)
        .filter(i -> filter.mayContain("absent " + i)).count();
"absent keys that look present: " + falsePositives

// %% [markdown]
// With *b* bits per key, the best choice is k = 0.69 b, which sets about half of all bits. For b = 10 that gives 7 positions, and an
// absent key finds all seven set with a probability of about (½)⁷, or 0.8%.
//
// ### Replacing a server
//
// This is the model of section 7. It has one tablet, which never flushes, so s3 replays the whole log. A real server starts at the **redo
// point**, up to which the writes are already in SSTables. One request takes the lock and deletes the file. Leases last 100 ms.
//
// First come the messages, the nodes' addresses, and GFS, which stores the commit log.

// %%
interface Bigtable {
    record Write(String row, int value) {}           // client and server
    record Ok() {}
    record Read(String row) {}
    record Value(Integer value) {}
    record Append(NodeId client, Write write) {}     // server and GFS
    record Appended(NodeId client, Write write) {}
    record ReadLog() {}
    record LogRecords(List<Write> writes) {}
    record Renew(long askedAt) {}                    // server and Chubby
    record Renewed(long until) {}
    record TakeLock(NodeId server) {}                // master and Chubby
    record FileDeleted(NodeId server) {}
    record Ping() {}                                 // master and server
    record HaveLock() {}
    record LoadTablet() {}
    record Tick() {}                                 // a timer

    NodeId CHUBBY = new NodeId(0, "Chubby"), GFS = new NodeId(1, "GFS");
    NodeId MASTER = new NodeId(2, "master");
    NodeId S2 = new NodeId(3, "s2"), S3 = new NodeId(4, "s3");
}
class Gfs extends Node<Object> implements Bigtable {
    List<Write> log = new ArrayList<>();

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Append(NodeId client, Write write)) {
            log.add(write);
            send(from, new Appended(client, write));
        }
        if (msg instanceof ReadLog) send(from, new LogRecords(List.copyOf(log)));
    }
}

// %%
class Server extends Node<Object> implements Bigtable {
    Map<String, Integer> memtable;             // null until the tablet is loaded
    long leaseEnd;                             // in ms

    boolean hasLock() { return now().toMillis() < leaseEnd; }

    @Override protected void start() {
        send(CHUBBY, new Renew(now().toMillis()));
        after(ms(30), new Tick());
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Tick _ -> start();
            case Renewed(long until) -> leaseEnd = until;
            case Ping _ -> { if (hasLock()) send(from, new HaveLock()); }
            case LoadTablet _ -> send(GFS, new ReadLog());
            case LogRecords(List<Write> log) -> {
                memtable = new TreeMap<>();
                log.forEach(this::apply);      // replay the log
            }
            default -> { if (memtable != null) serve(from, msg); }
        }
    }
    void serve(NodeId from, Object msg) {
        if (!hasLock()) return;                // RULE 2: no lock, no service
        switch (msg) {
            case Read(String row) -> send(from, new Value(memtable.get(row)));
            case Write write -> send(GFS, new Append(from, write));
            case Appended(NodeId to, Write w) -> { apply(w); send(to, new Ok()); }
            default -> {}
        }
    }
    void apply(Write write) { memtable.put(write.row(), write.value()); }
}

// %%
class Master extends Node<Object> implements Bigtable {
    NodeId owner = S2;                         // the tablet's server
    int missed;                                // pings without a reply

    @Override protected void start() {
        send(owner, new LoadTablet());
        after(ms(10), new Tick());
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Tick) {
            if (missed++ >= 3) send(CHUBBY, new TakeLock(owner));
            send(owner, new Ping());
            after(ms(10), new Tick());
        }
        if (msg instanceof HaveLock) missed = 0;
        if (msg instanceof FileDeleted(NodeId gone) && !gone.equals(S3)) {
            owner = S3;
            missed = 0;
            send(owner, new LoadTablet());
        }
    }
}
class Chubby extends Node<Object> implements Bigtable {
    Map<NodeId, Long> expiry = new TreeMap<>();    // of each server's lease, in ms
    Set<NodeId> deleted = new TreeSet<>();         // servers whose file is gone

    @Override protected void receive(NodeId from, Object msg) {
        long time = now().toMillis();
        if (msg instanceof Renew(long askedAt) && !deleted.contains(from)) {
            expiry.put(from, time + 100);
            send(from, new Renewed(askedAt + 100));    // ends no later than mine
        }
        if (msg instanceof TakeLock(NodeId server)) {
            boolean held = time < expiry.getOrDefault(server, 0L);
            if (held) return;                  // wait until the lease ends
            if (deleted.add(server)) send(from, new FileDeleted(server));
        }
    }
}

// %% [markdown]
// At 50 ms, we cut s2 off from Chubby and the master. Ann can still reach it.

// %%
Run<Node<?>> takeover() {
    var cutOff = new Fault.Cut(ms(50), seconds(1), List.of(3), List.of(0, 2), false);
    return cluster(1, Chubby::new).with(1, Gfs::new).with(1, Master::new)
            .with(2, Server::new).names("Chubby", "GFS", "master", "s2", "s3")
            .latency(constant(ms(2))).fault(cutOff).client("Ann", ann -> {
                ann.pause(ms(20));
                ann.tell(Bigtable.S2, new Bigtable.Write("lamp", 30));
                ann.pause(ms(165));
                ann.tell(Bigtable.S3, new Bigtable.Write("lamp", 45));
                ann.pause(ms(35));
                ann.tell(Bigtable.S2, new Bigtable.Read("lamp"));
            }).run(ms(250));
}

// %%
ruleSwitch(2, () -> takeover())
        .check("s2 does not return the old price", run -> run.sent("Value") == 0)
        .show(run -> drawTakeover(run))

// %% tags=["check"]
{
    var large = new BloomFilter(10_000, 10);
    for (int i = 0; i < 10_000; i++) large.add("key " + i);
    double percent = IntStream.range(10_000, 110_000).filter(i -> large.mayContain("key " + i)).count() / 1_000.0;
    assert Math.abs(percent - 0.82) < 0.1 && Math.abs(large.bits.cardinality() / 1e5 - 0.5) < 0.02 : percent;
    assert filter.k == 7 && falsePositives > 55 && falsePositives < 110 : falsePositives;
    var run = takeover();
    assert run.sent("Ok") == 2 && run.sent("Value") == 0 && ((Server) run.node(3)).leaseEnd == 130;
    assert drawTakeover(run).text().contains("s3: lamp 30 from 140 ms") : "s3 recovers the price, after the lease";
}

// %% tags=["check"] without="RULE 2"
{ assert takeover().sent("Value") == 1; }

// %% [markdown]
// s2 acknowledges a write only when GFS has it, and only while it holds the lock. s3 reads the log after that, so it finds every
// acknowledged write.
//
// A new master takes a *master lock* in Chubby, asks the live servers which tablets they have, and assigns the others that METADATA lists.
// If Chubby is down for long, however, all leases expire and Bigtable stops.

// %% [markdown]
// ### Five hundred servers
//
// The paper's benchmark reads and writes values of 1,000 bytes. To read a randomly chosen value, a tablet server fetches a whole 64 KB
// block from GFS, over the network. A single server reads 1,212 such values a second. In a large cluster, servers share network links of
// 1 Gbit/s. The paper does not say how many share one; assume eight.

// %%
var scaling = "500 servers read random values, all at the same time. "
        + "How many does each server read per second?";
predict(scaling, "", "about 1,200, as before", "about 600", "about 240", "about 24")

// %% [markdown]
// #### The bottleneck
//
// We chose eight to fit the paper's result, so this calculation illustrates the paper's explanation but does not confirm it.
//
// <!-- reveal -->

// %%
double blocksPerLink = 125e6 / 65_536;     // bytes per second / bytes per block
double readsPerServer = blocksPerLink / 8; // servers per link
"at most %.0f random reads per second per server".formatted(readsPerServer)

// %% jupyter={"source_hidden": true}
// The answer to the prediction: the option closest to that limit
reveal(scaling, roughly(readsPerServer))

// %% [markdown]
// Figure 6 of the paper has these measurements, in values per second *per server*:
//
// | workload | 1 server | 500 servers | work per value |
// |---|--:|--:|---|
// | random reads | 1,212 | 241 | fetch 64 KB to use 1 KB |
// | sequential reads | 4,425 | 2,469 | one cached block serves the next 64 reads |
// | random writes | 8,850 | 2,000 | append to the log, whatever the key |
// | sequential writes | 8,547 | 1,905 | the same |
// | random reads from memory | 10,811 | 6,250 | no request to GFS |
// | scans | 15,385 | 7,843 | one response carries many values |
//
// As the LSM design suggests, random writes are as fast as sequential ones, and much faster than random reads. Random reads also scale
// worst, a hundredfold on 500 servers, because their blocks fill the shared links. Even reads from memory gain only about 290-fold: other
// programs compete for the machines, and the load is never perfectly balanced.
//
// ### Refinements
//
// **One commit log per server.** A log per tablet would mean writing to a great many files together. So a server's tablets share one log,
// and many writes share one append (*group commit*). Unlike in the exercise, a flush therefore does not empty the log; it advances one
// tablet's redo point. Sharing complicates recovery: if 100 servers each take over one tablet, each would read the whole log. So the log is
// first sorted by table, row and sequence number, and each server reads only its own contiguous part.
//
// **Planned moves need no replay.** The old server flushes the memtable, stops serving, and flushes the few writes that arrived in between.
//
// **Locality groups.** An application can put column families that it reads together into a *locality group*, which gets its own SSTables.
// A scan of the anchors then skips the pages' contents. A small, busy group can be kept in memory, as METADATA's locations are.
//
// **Compression.** Each block is compressed separately, so that it can be read on its own. Pages of one site are neighbours and share much
// of their text, so the paper's web pages shrank to a tenth of their size.
//
// **Two caches.** The *scan cache* holds key-value pairs, and helps with repeated reads. The *block cache* holds SSTable blocks, and helps
// with reads of neighbouring keys.
//
// **Immutability pays.** SSTables can be read without locks. A split is quick, because both halves share the parent's SSTables; the server
// records the split in METADATA and tells the master. And the master can delete obsolete SSTables by looking for those that METADATA no
// longer lists.
//
// The authors' main lesson is to prefer simple designs, and to add features only when their use is clear. They postponed transactions
// across rows, and then found that most applications did not need them.

// %% tags=["check"]
{ assert Math.round(readsPerServer) == 238 : readsPerServer; }

// %% [markdown]
// ### Words
//
// | word | meaning |
// |---|---|
// | tablet | a range of neighbouring rows of a large table, managed by one server |
// | SSTable | a sorted file of keys and values that never changes once it is written |
// | tombstone | a record that says that a key was deleted, and hides its older values |
// | minor compaction, major compaction | in the Bigtable paper, writing what is in memory to a new SSTable, which others call a flush; merging all SSTables into one, and dropping deleted data |
// | Bloom filter | a compact summary of a set, with a few bits per key, that reports either "definitely not in the set" or "possibly in the set" |
