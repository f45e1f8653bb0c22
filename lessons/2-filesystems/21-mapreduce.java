// %% [markdown] tags=["edition:6"]
// # 21 · MapReduce
//
// **How can a thousand machines share one job, when some of them are slow and others die?**
//
// GFS can store terabytes of web pages, and now we want to count their words. On one machine that takes a few lines of code, but doing it
// within minutes takes a distributed system. Google's MapReduce was that system, written once for all such jobs.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.MapReduceFigures.*;
import distsys.algo.mapreduce.*;
import distsys.run.Fault;

lesson("21-mapreduce")

// %% jupyter={"source_hidden": true}
// The opening picture: one machine among sixty is five times slower
oneStraggler()

// %% [markdown]
// Here sixty machines are sorting a large file. Each row is one machine, and its bars are the pieces of work, or **tasks**, that it runs.
// Look at the violet row. That machine is five times slower than the others, and the job is not done until every task is. So from the
// dashed line on, 59 machines wait for this one **straggler**.
//
// MapReduce has one remedy for both slow machines and dead ones: run the task again somewhere else. Much of its design serves to make that
// safe, beginning with the way you write a program.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 20–35 min · the paper 60 min |
// | **Needs** | [14](../1-the-problem/14-failure-modes.ipynb): dead or slow · [20](20-google-file-system.ipynb): GFS |
// | **Goals** | write a job as a map and a reduce; follow its data across machines; explain when a task may safely run twice |
// | **Assumptions** | messages are delayed, but not lost or reordered · machines that run tasks may crash or slow down · the one that assigns them does not |
//
// ## 1 · The user writes two functions
//
// How would a hundred people count the words in a library? Each takes a shelf, and writes a slip for every word on it. The slips are sorted
// into piles, one pile per word. Then each person takes some piles and counts them. Only the sorting needs any cooperation, and if someone
// goes home, another can redo their shelf.
//
// MapReduce takes the same three steps. Suppose that a shelf holds just the text "tea egg tea".
//
// 1. **Map** writes the slips: ("tea", 1), ("egg", 1) and ("tea", 1). In each of these pairs, the word is the *key*, which decides the
//    pile, and the 1 is the *value*.
// 2. The **shuffle** makes the piles, by bringing together all the values that have the same key.
// 3. **Reduce** turns one pile into a result. Given "tea" and the values [1, 1], it returns 2.
//
// You write only `map` and `reduce`, and neither needs to know that there is more than one machine. So we can try them on just one. Our
// input comes in two pieces, or **splits**, which are like two shelves.

// %%
class Count implements Job<Integer> {
    public List<Pair<Integer>> map(String name, String text) {
        return Stream.of(text.split(" ")).map(word -> new Pair<>(word, 1)).toList();
    }
    public List<Integer> reduce(String word, List<Integer> ones) {
        return List.of(ones.stream().mapToInt(one -> one).sum());
    }
}
var twoSplits = List.of(new Split("a", "tea egg tea rice"),
        new Split("b", "egg tea egg egg"));
Sequential.run(new Count(), twoSplits, 1)          // 1: the number of output files

// %% [markdown]
// To make the same machinery do another job, ask what has to come together, and make that the key. To count words, equal words had to meet.
// Here are three more examples:
//
// | job | map emits | reduce emits |
// |---|---|---|
// | who links to each page? | (target, source) for each link | the target and its list of sources |
// | match orders with customers (a *join*) | (customer number, record) for each order and each customer | each order with its customer's details |
// | sort | (sort key, record) | its input, unchanged, because keys are reduced in order |
//
// ### Your turn: an index
//
// A search engine needs an *inverted index*, which lists the documents in which each word occurs. You will build one in three stages. For
// stage 1, write `map` and `reduce`, and leave the other two methods for later.
//
// - `map` gets the name of one document and its text, whose words are in lower case and separated by single spaces. It returns a list of
//   pairs, each made with `new Pair<>(key, value)`.
// - `reduce` returns the names of a word's documents in alphabetical order, each once. Its values may arrive in any order; a `TreeSet`
//   sorts them and drops duplicates.
// - A word that occurs in only one document is left out, however often it occurs there: `reduce` returns `List.of()` for it.

// %%
class Index implements Job<String> {
    public List<Pair<String>> map(String name, String text) {
        // BEGIN SOLUTION
        // The word is the key, so all of its documents meet in one call of reduce.
        return Arrays.stream(text.split(" "))
                .map(word -> new Pair<>(word, name)).toList();
        // END SOLUTION
    }

    public List<String> reduce(String word, List<String> documents) {
        // BEGIN SOLUTION
        // Names come in any order, once per occurrence. Count documents, not values.
        var each = new TreeSet<>(documents);
        return each.size() > 1 ? List.copyOf(each) : List.of();
        // END SOLUTION
    }

    public List<String> combine(String word, List<String> documents) {
        // BEGIN SOLUTION
        // Unlike reduce, keep a single name: another document may have the word.
        return List.copyOf(new TreeSet<>(documents));
        // END SOLUTION
    }

    public int partition(String word, int parts) {
        // BEGIN SOLUTION
        // Every worker must choose the same part, so use nothing but the arguments. A
        // char is never negative, and so neither is the remainder.
        return word.charAt(0) % parts;
        // END SOLUTION
    }
}

// %%
grade("21-index", Index.class)

// %% [markdown]
// ## 2 · How it works
//
// How do we spread the word count over many machines? The first step is easy, because no split depends on another. A real input is cut into
// M splits of typically 16 to 64 MB, and each becomes one **map task**.
//
// The counting has to be divided up too. We group the keys into R **parts**, and each part becomes one **reduce task**. But "tea" occurs in
// both of our splits, and if the two map tasks sent it to different reduce tasks, we would get two partial counts. How can they agree
// without talking to each other? Both compute a number from the key, a *hash* like Java's `hashCode()`, and choose part `hash(key) mod R`.
// Follow "tea" through the shuffle:

// %%
shuffle(new Count(), twoSplits, 2).follow("tea")   // R = 2; try 3

// %% [markdown]
// Both map tasks send "tea" to `reduce0`, which therefore sees all three occurrences and can add them up. Each arrow carries everything
// that one map task has for one part. Such a bundle of pairs is called a **region**. So the data is cut up in three ways:
//
// | piece | what it is | how many |
// |---|---|---|
// | split | the input of one map task | M |
// | part | the keys of one reduce task | R |
// | region | the pairs that one map task has for one part | M × R |
//
// ### One job, step by step
//
// Something has to decide which machine runs which task. As in GFS, the file system of [lesson 20](20-google-file-system.ipynb), a single
// **master** gives the directions and never touches the data. The machines that run the tasks are its **workers**. As you follow the steps,
// notice where each result is stored, because that decides what a crash can destroy.
//
// 1. The master gives each free worker a map task.
// 2. The worker reads its split from GFS, calls `map`, and stores the R regions **on its own disk**. Then it reports to the master.
// 3. The master assigns the reduce tasks, and tells their workers where the regions are.
// 4. Each reduce worker fetches its region from every map task. It cannot call `reduce` until all map tasks have finished, because the last
//    one could still emit any of its keys.
// 5. It sorts the pairs by key, calls `reduce` for each key, and writes one file to GFS. When all R files exist, the job is done.

// %% jupyter={"source_hidden": true}
// Drawing: where the data of a job is stored
whereTheDataIs()

// %% [markdown]
// GFS keeps copies on several machines, so why not store the regions there too? Because the copies would have to cross the network, which
// was the bottleneck when MapReduce was published in 2004. A region is needed only briefly, and can be computed again if it is lost.
//
// The master even avoids moving the input. Its workers are the same machines that store the GFS files, so it tries to run each map task on
// a machine that already holds the split, or else on one nearby. This is called **locality**.
//
// It also pays to have many more tasks than workers: Google often ran 200,000 map tasks on 2,000 machines. A fast worker then simply takes
// more tasks than a slow one, and a dead worker's tasks can be spread over all the others.
//
// ## 3 · The last five tasks
//
// Small tasks keep every machine busy until there are none left to hand out, but then the job has to wait for the slowest. The MapReduce
// paper reports a sort of one terabyte on about 1,700 machines. In one run, all but five of the 4,000 reduce tasks were done after 960
// seconds. Those five needed about 300 more, and the whole run took 1,283 seconds. A bad disk, or another program on the same machine, is
// enough to make such a straggler.
//
// Our opening picture is a small model of that run, with speeds that we chose to match. Its amber rows suggest the cure. Near the end, most
// machines have nothing to do, so one of them can start the straggler's task from the beginning. The task then has two *executions*, and
// whichever finishes first counts. The second is called a **backup task**, and the technique is also known as *speculative execution*.
//
// With backup tasks, the paper's sort took only 891 seconds. But how much work do they waste? To find out, let's repeat our sort with a
// master that backs up any task that is taking longer than usual.

// %%
var question = "Without backup tasks, the paper's sort took 44 % longer. "
        + "How many extra tasks do our machines run to avoid that?";
predict(question, "", "less than 1 %", "about 10 %", "about 44 %",
        "100 %: each task is done twice")

// %%
boolean backups = true;
int slowdown = 5;                                  // of the straggler
var opening = sort(sorters(false, slowdown));      // the run in our first picture
var normal = sort(sorters(backups, slowdown));     // the same machines again
compareSorts(backups ? "With backup tasks" : "Without backups", normal, opening)

// %% jupyter={"source_hidden": true}
// The tasks of this run
System.out.println(taskCount(normal));

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from this run
reveal(question, extraWork(normal))

// %% [markdown]
// Only the straggler's task was late enough to be repeated, and that one extra execution saves about a third of the time. You can find it
// below the violet row: it is the blue bar that ends last.
//
// Google's master simply backs up all the tasks that are still running near the end. Since few remain by then, this costs only a few
// percent of a job's resources.
//
// <!-- end of reveal -->
//
// Does a backup task always help? Suppose that we count the words in English books. Every pair for "the" goes to the same reduce task, so
// that task is far larger than the others, and it is just as large on a second machine. This imbalance is called **data skew**, and one
// cure is to divide the work differently. We could count "the-0" to "the-9" as ten separate keys, and add up their totals in a second job.
//
// ## 4 · Why repeating a task is safe
//
// Running a task again also handles crashes. If a worker has been silent for too long, the master declares it dead, and has its work
// **re-executed** by others. How much work is that? It depends on where the results are:
//
// | the dead worker's task | its output is | so the task |
// |---|---|---|
// | still in progress | incomplete | runs again |
// | a completed map task | on that worker's disk, out of reach | runs again, and reduce workers are told the new location |
// | a completed reduce task | in GFS | stays completed |
//
// But a silent worker may only be slow, as we saw in [lesson 14](../1-the-problem/14-failure-modes.ipynb), so two executions of a task may
// both finish. If they appended to the same file, it would contain records twice. So each execution writes to temporary files of its own,
// and its output counts only after one final, atomic step:
//
// - For a map task, the master records where the output is. It ignores a second report for a completed task.
// - For a reduce task, the finished file is renamed to its final name. That name therefore always refers to the complete file of one
//   execution.
//
// Is that enough? Let's hold a raffle. Each of eight prizes is a split, and `map` draws one of twenty tickets as its winner. As in any
// raffle, drawing again may give a different ticket. We run the job 18 times, each with a different crash, and check that every prize has
// exactly one winner.

// %%
class Raffle implements Job<String> {
    int draws;                                     // how often this worker has drawn
    long seed(String prize) { return prize.hashCode() + draws++; }

    public List<Pair<String>> map(String prize, String text) {
        int ticket = 1 + new SplittableRandom(seed(prize)).nextInt(20);
        return List.of(new Pair<>("ticket " + ticket, prize));
    }
    public List<String> reduce(String ticket, List<String> won) { return won; }
}
underCrashes(Raffle::new)

// %% [markdown]
// On one machine that could never happen, whichever tickets were drawn. So how does a crash make it possible? Here is what happens to one
// of the prizes, a ball, in one of those runs.

// %% jupyter={"source_hidden": true}
// Drawing: two executions of one map task feed different reduce tasks
oneBallWonTwice()

// %% [markdown]
// The ticket is the key, so different tickets can go to different reduce tasks. Both did their job correctly, but `reduce2` read the first
// draw, and `reduce5` the second. It could also go the other way. `reduce2` fetches only its own part, which includes ticket 4 but not 12,
// so it would find nothing in the second draw. If `reduce5` likewise read the first, the ball would have no winner.
//
// So the executions must not differ: `map` has to be deterministic, always giving the same output for the same input.

// %%
class FairRaffle extends Raffle {
    @Override long seed(String prize) { return prize.hashCode(); }
}
underCrashes(FairRaffle::new)

// %% [markdown]
// This works for any crashes and backup tasks, provided that both functions are deterministic:
//
// 1. All executions of a map task read the same split, so they produce the same regions.
// 2. A reduce task takes exactly one complete region per map task. By step 1, it does not matter which executions they come from. (They may
//    arrive in any order, so your `reduce` must not depend on the order of its values.)
// 3. So all executions of a reduce task produce the same file, and the final name refers to one complete copy of it.
//
// **The result is therefore the same as that of a run on one machine, without failures.** As with the retries of lesson 13, a function may
// be *called* many times, but its output *counts* once. That covers only the output: a `map` that sends an e-mail may send it twice.
//
// ## 5 · Two more functions: combine and partition
//
// Our shuffle wastes the scarce network: `map1` sends ("egg", 1) three times, when it could have sent ("egg", 3) once. A job can arrange
// that with a **combiner**, a function that runs on the map worker and merges the values of one key before they are sent. `reduce` then
// adds up these subtotals.

// %%
class CombinedCount extends Count {
    public List<Integer> combine(String word, List<Integer> ones) {
        return reduce(word, ones);                 // a subtotal for this split
    }
}
shuffle(new CombinedCount(), twoSplits, 2).follow("egg")

// %% [markdown]
// The totals are the same, from five pairs instead of eight. On real text, a split's thousands of pairs for "the" become one.
//
// We could reuse `reduce` as the combiner, because a sum is the same however you group and order its terms. Be careful, though, because
// that is not true of a mean. The mean of 1, 2 and 6 is 3, but combining 1 and 2 first gives the mean of 1.5 and 6, which is 3.75. To
// compute a mean, the combiner has to send a sum and a count.
//
// ### Stage 2: a combiner
//
// Write `combine` in your `Index`. It gets all the values that *one* document produced for a word, and returns those to send. No pair may
// be sent twice, and the index must stay the same. First decide whether your `reduce` could serve as the combiner.
//
// Remember the raffle: any worker may repeat any call, so all your methods must depend only on their arguments.

// %%
grade("21-index", Index.class)

// %% [markdown]
// ### Choosing the parts
//
// Hashing spreads the keys evenly, but it scatters neighbouring keys over all the output files, and that is no good for a sort. So a job
// can choose each key's part itself, with a **partitioning function**. (*Partition* is the usual name for a part, and has nothing to do
// with a network partition.)
//
// A sort might put the words from "a" to "lemon" in part 0, and the rest in part 1. Since each reduce task handles its keys in order, the
// two files, one after the other, are the sorted result. The ranges need care, though: if most of the words come after "lemon", we have
// caused data skew.
//
// ### Stage 3: choose the part
//
// Write `partition`, so that a word's first letter tells a reader which file to open. It returns a number from 0 to `parts - 1`. Words with
// the same first letter must get the same number on every worker, even if that letter is é. (In Java, `word.charAt(0)` can be used as a
// number.) If there are several parts, don't put all the words in one.

// %%
grade("21-index", Index.class)

// %% tags=["check"]
{
    var raffles = IntStream.range(0, 18).mapToObj(crash -> awards(Raffle::new, crash)).toList();
    assert underCrashes(Raffle::new).startsWith("15 of 18") && underCrashes(FairRaffle::new).startsWith("All 18") : raffles;
    assert raffles.stream().anyMatch(won -> won.containsAll(List.of(new Pair<>("ticket 4", "ball"), new Pair<>("ticket 12", "ball"))));
    assert raffles.stream().anyMatch(won -> !won.stream().map(Pair::value).toList().containsAll(PRIZES)) : "a prize without a winner";
    assert new Raffle().map("ball", "").getFirst().key().equals("ticket 4") : "the first draw";
    assert new Raffle().partition("ticket 4", 6) == 2 && new Raffle().partition("ticket 12", 6) == 5 : "the sketch's reduce tasks";
    assert Sequential.run(new Count(), twoSplits, 2).getFirst().equals(List.of(new Pair<>("tea", 3))) : "tea meets at reduce0";
    assert shuffle(new Count(), twoSplits, 2).text().contains("8 pairs") : "without a combiner";
    assert shuffle(new CombinedCount(), twoSplits, 2).text().contains("5 pairs") : "with a combiner";
    assert Sequential.run(new CombinedCount(), twoSplits, 2).equals(Sequential.run(new Count(), twoSplits, 2)) : "the totals";
    long extra = extraExecutions(normal);
    assert took(opening) / took(normal) > 1.35 && took(opening) / took(normal) < 1.65 && extra == 1 : took(opening) + ", " + extra;
}

// %% [markdown]
// ## 6 · What it costs
//
// Tasks can be repeated so freely because they share no state, and exchange data only through the shuffle. But that also limits what they
// can do. Suppose that one document changes: to bring your index up to date, the job has to read all the documents again. Working through a
// whole input like this is called **batch processing**, and it suits neither small updates nor quick answers. Likewise, an algorithm with
// many rounds needs a job for each, and writes all its data to GFS in between.
//
// Even so, Google built its search index this way, and Hadoop is an open-source version of the design. Its successor Spark can keep data in
// memory between rounds, but still shuffles by key and recomputes what a crash has lost.
//
// And what if the master itself fails? Ours never does. In the paper, the job is aborted and the user can retry. The master could save its
// state, but the authors did not bother: among thousands of machines some will fail, but one particular machine rarely does.
//
// ## What to remember
//
// 1. **Choose the key, and the system does the rest.** `map` emits pairs, the shuffle brings equal keys together, and `reduce` merges them.
// 2. **Dead or slow, run it again.** Deterministic functions and atomic output make the result that of a run without failures.
// 3. **Spare the network.** Run tasks where their input is, and combine values before sending them.
//
// Test yourself:
//
// 1. Each input record is a sale, with a shop and an amount. How would you find each shop's mean sale, using a combiner?
// 2. Why must a dead worker's completed map tasks run again, but not its completed reduce tasks?
// 3. A job joins orders with customers by customer number, and one customer placed half of all orders. Will backup tasks speed it up?
// 4. A `map` uses the current time as its key. What can a crash do to the result?
//
// <details><summary>Answers</summary>
//
// 1. `map` emits the shop as the key, with the value (amount, 1). The combiner adds up both numbers; `reduce` does the same, and divides.
// 2. Map output is on that worker's disk, while reduce output is in GFS.
// 3. Hardly. That key's reduce task is just as large on another machine.
// 4. A second execution of the map task may send a record to a different reduce task, so it can appear twice or not at all.
// </details>
//
// The problem below is optional practice.

// %% tags=["recorded"]
// Problem: A worker crashes
distsys.problems.Problems.named("map-reduce", 21)

// %% [markdown]
// ## The reading
//
// Jeffrey Dean and Sanjay Ghemawat,
// [*MapReduce: Simplified Data Processing on Large Clusters*](https://pdos.csail.mit.edu/6.824/papers/mapreduce.pdf), OSDI 2004, thirteen
// pages. This is optional. The lesson has covered most of sections 2 to 5. Look for three things:
//
// - **Section 2.3** lists more jobs. What is the key in each?
// - **Section 3.3** is about failures. What is still guaranteed if `map` is not deterministic, as in our raffle?
// - **Section 5 and figure 3** show the sort that we imitated. Where can you see the stragglers, and where the killed workers?

// %% [markdown] tags=["written:21-reading"]
// **Read the paper and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and three points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Many large computations can be written as a map and a reduce. A library can then spread them over thousands of machines, and
// handle failures and slow machines without the user's help. **Assumption.** The master does not fail, and there is a file system that all
// machines can see. For the whole output to match one sequential run, both functions must be deterministic. **Evidence.** A terabyte was
// sorted in 891 s, or in 933 s with a ninth of the workers killed and immediately restarted. Hundreds of programs at Google use the
// library. **What would break it.** A `map` that returns a different result the second time, because the output files may then match
// different runs; a computation that needs many rounds, because each round writes all its data to disk.
//
// **Score yourself**, one point for each of these:
//
// 1. The user writes two functions, and the library takes care of running them on many machines.
// 2. Failures are handled by doing the task again. With deterministic functions, that does not change the result.
// 3. The last few slow tasks are also given to a second machine.
// </details>

// %% [markdown]
// ## The next problem
//
// Your index contains no code for failures, because the master handles them all. But how does it know what has been lost? A worker may die
// with a file half written, restart before the master notices, or return after being declared dead.
// [Lesson 22](22-lab-mapreduce.ipynb) is a *lab*, one long exercise, in which you write that master.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Details of the design
//
// **Records and jobs.** Our `map` gets a whole split, while Google's is called once per record, such as a line. The simplest job is a
// search for a pattern (grep): `map` emits each matching line, and `reduce` passes it on unchanged. In a join, `map` marks each record as
// an order or a customer, so that `reduce` can tell them apart. One job's R output files are often the input of the next.
//
// **The master's tables.** The master of a job is separate from that of GFS. For every task it records the worker and the state: *idle*
// (not assigned), *in progress* or *completed*. It has to make M + R assignments and track M × R regions in memory, and that limits their
// number. R is usually a small multiple of the number of workers, since each part becomes a file: with M = 200,000 on 2,000 machines,
// Google used R = 5,000.
//
// **Our model of the sort.** Without backup tasks our sort takes 56% longer, and the paper's took 44% longer. We fitted the processors'
// speed to the paper's and chose the straggler's speed, so the similar times do not independently confirm its results. Our model also
// leaves out locality, since every worker has all the input.
//
// **Spreading a frequent key** over several keys works only if their results can be merged. Compute the suffix from the input, not at
// random, or you have built another raffle. A join must also copy the customer's record to each of those keys.
//
// **What is guaranteed.** If the functions are not deterministic, each output file still matches *some* sequential run, but different files
// may match different runs. A `reduce` that depends on the order of its values is safe only if the worker fixes that order. Ours orders
// them by map task, but your job should not rely on that. A `reduce` that merges values can be its own combiner if, like addition, it is
// *associative* and *commutative*: neither the grouping nor the order matters.
//
// **A careless partitioning function.** This one keeps words of the same length together:

// %%
class ByLength extends CombinedCount {
    public int partition(String word, int parts) { return word.length() % parts; }
}
shuffle(new ByLength(), twoSplits, 2)

// %% [markdown]
// All the three-letter words now share a file, and `reduce1` gets four of the five pairs, which is data skew.

// %% tags=["check"]
{
    assert Sequential.run(new ByLength(), twoSplits, 2).toString().equals("[[rice: 1], [egg: 4, tea: 3]]") : "by length";
    assert Math.round(100 * took(opening) / took(normal)) == 156 : took(opening) / took(normal);
}

// %% [markdown]
// ### The protocol in Java
//
// Here is a whole MapReduce in three cells, with rules that you can delete. It follows this diagram.

// %% jupyter={"source_hidden": true}
// Drawing: the architecture
architecture()

// %% [markdown]
// **First, the messages and the file system,** which is a single reliable node here. `m` numbers the map tasks and `r` the reduce tasks.

// %%
abstract class JobNode extends Node<Object> {
    record MapTask(int m) {}                                 // master and worker
    record MapDone(int m) {}
    record ReduceTask(int r, Map<Integer, NodeId> locations) {}
    record ReduceDone(int r) {}
    record Ping() {}
    record Pong() {}
    record Fetch(int m, int r) {}                            // the shuffle
    record Region(int m, int r, List<Pair<Object>> pairs) {}
    record Append(String file, Pair<Object> line) {}         // worker and GFS
    record Rename(String from, String to) {}
    record Renamed() {}

    NodeId master() { return members().get(0); }
    NodeId gfs() { return members().get(1); }
}
class SharedFiles extends JobNode {
    Map<String, List<Pair<Object>>> files = new TreeMap<>();

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Append(String file, Pair<Object> line))
            files.computeIfAbsent(file, _ -> new ArrayList<>()).add(line);
        if (msg instanceof Rename(String old, String name)) {
            var lines = files.remove(old);
            files.put(name, lines == null ? new ArrayList<>() : lines);
            send(from, new Renamed());
        }
    }
}

// %% [markdown]
// **Second, the master.** It is a bookkeeper: each message updates its tables, and then `assign` hands idle tasks to free workers. A map
// task moves from `idleMaps` to `mapping` to `locations`; a reduce task from `idleReduces` to `reducing` to `reduced`. When a worker dies,
// rules 1 and 2 move its tasks back to the start. Later you will delete these rules to see what breaks.
//
// `after` sets a timer, or restarts it, so `Silent` arrives only after ten seconds without a `Pong`. A worker can hold one map task and one
// reduce task, so that lost map tasks can run while reduce tasks wait for them.

// %%
class MiniMaster extends JobNode {
    record Tick() {}
    record Silent(NodeId worker) {}
    final int maps, reduces;                                 // M and R
    Set<NodeId> workers = new TreeSet<>();                   // those considered alive
    TreeSet<Integer> idleMaps = new TreeSet<>(), idleReduces = new TreeSet<>();
    Map<NodeId, Integer> mapping = new TreeMap<>(), reducing = new TreeMap<>();
    Map<Integer, NodeId> locations = new TreeMap<>();        // completed map tasks
    Set<Integer> reduced = new TreeSet<>();                  // completed reduce tasks

    MiniMaster(int maps, int reduces) { this.maps = maps; this.reduces = reduces; }

    @Override protected void start() {
        for (int m = 0; m < maps; m++) idleMaps.add(m);
        for (int r = 0; r < reduces; r++) idleReduces.add(r);
        workers.addAll(members().subList(2, size()));
        for (NodeId worker : workers) after(seconds(10), new Silent(worker));
        after(seconds(3), new Tick());
        assign();
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (reduced.size() == reduces) return;               // the job is over
        switch (msg) {
            case Tick _ -> {
                for (NodeId worker : workers) send(worker, new Ping());
                after(seconds(3), new Tick());
            }
            case Pong _ -> after(seconds(10), new Silent(from));
            case MapDone(int m) when workers.contains(from) -> {
                mapping.remove(from);
                locations.putIfAbsent(m, from);              // the map task commits
                if (locations.size() == maps) reducing.forEach(this::sendReduceTask);
            }
            case ReduceDone(int r) -> { reducing.remove(from); reduced.add(r); }
            case Silent(NodeId worker) -> {
                workers.remove(worker);
                resetRunningTasks(worker);         // RULE 1: redo unfinished tasks
                resetCompletedMaps(worker);        // RULE 2: redo lost map output
            }
            default -> {}
        }
        assign();
    }
    void assign() {
        for (NodeId worker : workers) {
            if (!mapping.containsKey(worker) && !idleMaps.isEmpty()) {
                mapping.put(worker, idleMaps.pollFirst());
                send(worker, new MapTask(mapping.get(worker)));
            }
            boolean allMapped = locations.size() == maps;
            if (allMapped && !reducing.containsKey(worker) && !idleReduces.isEmpty()) {
                reducing.put(worker, idleReduces.pollFirst());
                sendReduceTask(worker, reducing.get(worker));
            }
        }
    }
    void sendReduceTask(NodeId worker, int r) {
        send(worker, new ReduceTask(r, new TreeMap<>(locations)));
    }
    void resetRunningTasks(NodeId worker) {
        if (mapping.containsKey(worker)) idleMaps.add(mapping.remove(worker));
        if (reducing.containsKey(worker)) idleReduces.add(reducing.remove(worker));
    }
    void resetCompletedMaps(NodeId worker) {
        for (int m = 0; m < maps; m++) if (locations.remove(m, worker)) idleMaps.add(m);
    }
}

// %% [markdown]
// **Third, the worker.** It has three duties:
//
// - **Map:** run `map`, keep one region per part, and report `MapDone`. This takes two seconds.
// - **Serve:** respond to another worker's `Fetch` with the region that it asks for.
// - **Reduce:** fetch a region of every map task, group the pairs, and write a temporary file, at one line per second. Then rename it.

// %%
class MiniWorker extends JobNode {
    record Mapped(int m) {}
    record LineReady() {}
    final transient Job<Object> job;
    final transient List<Split> input;
    final int reduces;
    Map<Integer, List<List<Pair<Object>>>> regions = new TreeMap<>();   // local disk
    int partition = -1;                                      // my latest reduce task
    Map<Integer, List<Pair<Object>>> fetched = new TreeMap<>();
    List<Pair<Object>> unwritten = new ArrayList<>();
    String file;

    MiniWorker(Job<Object> job, List<Split> input, int reduces) {
        this.job = job; this.input = input; this.reduces = reduces;
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Ping _ -> send(from, new Pong());
            case MapTask(int m) -> after(Work.compute(seconds(2)), new Mapped(m));
            case Mapped(int m) -> { map(m); send(master(), new MapDone(m)); }
            case ReduceTask(int r, Map<Integer, NodeId> locations) -> {
                if (r != partition) { partition = r; fetched.clear(); }
                locations.forEach((m, worker) -> {
                    if (!fetched.containsKey(m)) send(worker, new Fetch(m, r));
                });
            }
            case Fetch(int m, int r) ->
                    send(from, new Region(m, r, List.copyOf(regions.get(m).get(r))));
            case Region(int m, int r, var pairs) when r == partition -> {
                boolean isNew = fetched.putIfAbsent(m, pairs) == null;
                if (isNew && fetched.size() == input.size()) reduce();
            }
            case LineReady _ -> {
                send(gfs(), new Append(file, unwritten.removeFirst()));
                writeOrCommit();
            }
            case Renamed _ -> send(master(), new ReduceDone(partition));
            default -> {}
        }
    }
    void map(int m) {
        var row = new ArrayList<List<Pair<Object>>>();
        for (int r = 0; r < reduces; r++) row.add(new ArrayList<>());
        for (var pair : job.map(input.get(m).name(), input.get(m).text()))
            row.get(job.partition(pair.key(), reduces)).add(pair);   // hash mod R
        regions.put(m, row);
    }
    void reduce() {
        var byKey = new TreeMap<String, List<Object>>();     // sorts and groups
        for (var region : fetched.values()) for (var pair : region)
            byKey.computeIfAbsent(pair.key(), _ -> new ArrayList<>()).add(pair.value());
        byKey.forEach((key, values) -> {
            for (var v : job.reduce(key, values)) unwritten.add(new Pair<>(key, v));
        });
        file = "out-" + partition;
        file += ".tmp-" + id();                    // RULE 3: write to a private file
        writeOrCommit();
    }
    void writeOrCommit() {
        if (unwritten.isEmpty()) send(gfs(), new Rename(file, "out-" + partition));
        else after(Work.compute(seconds(1)), new LineReady());
    }
}

// %% [markdown]
// `mapReduce` puts these nodes together for a job. To judge a word count, we compare its files with those of a sequential run.

// %%
@SuppressWarnings("unchecked")                     // workers take values of any type
Cluster<Node<?>> mapReduce(Supplier<Job<?>> job, List<Split> input, int reduces,
        int workers) {
    var names = new ArrayList<>(List.of("master", "gfs"));
    for (int i = 1; i <= workers; i++) names.add("w" + i);
    return cluster(1, () -> new MiniMaster(input.size(), reduces))
            .with(1, SharedFiles::new)
            .with(workers, () ->
                    new MiniWorker((Job<Object>) job.get(), input, reduces))
            .names(names.toArray(String[]::new))
            .fifo().latency(constant(ms(5))).until(seconds(90));
}

// %%
var texts = List.of(new Split("a", "that is the question"),
        new Split("b", "to do is to be"), new Split("c", "to be or not to be"),
        new Split("d", "do be do be do"));

// %%
Map<String, List<Pair<Object>>> files(Run<?> run) {
    return ((SharedFiles) run.node(1)).files;
}
void printFiles(Run<?> run) {
    files(run).forEach((name, lines) -> System.out.println(name + "  " + lines));
}
boolean countsAreRight(Run<?> run) {
    var master = (MiniMaster) run.node(0);
    var input = texts.subList(0, master.maps);
    var right = Sequential.run(new Count(), input, master.reduces);
    return IntStream.range(0, master.reduces)
            .allMatch(r -> right.get(r).equals(files(run).get("out-" + r)));
}

// %% [markdown]
// We simplify in several ways. Every worker has all the input, so locality plays no part. The shuffle starts only after the last map task.
// A worker that is declared dead gets no more tasks, and none restarts or is slow: the master that you write in lesson 22 handles those.
//
// Here are all four texts on three workers. Press **Play**, and watch the temporary files in `gfs` get their final names.

// %%
Cluster<Node<?>> counting() { return mapReduce(Count::new, texts, 2, 3); }    // R = 2
var counted = counting().run();
printFiles(counted);
wordsOnTheMove(counted)

// %% [markdown]
// ### Crashes and stragglers
//
// #### One worker dies
//
// w2 crashes when it has completed map task 1 and is partway through reduce task 1.

// %%
Run<?> oneCrash() { return counting().run().crashing("w2", seconds(7), null); }
var crashed = oneCrash();
printFiles(crashed);
crashed.busy().naming("Mapped", "map").naming("LineReady", "reduce: one line")
        .title(repeated(crashed))

// %% [markdown]
// Nothing more happens until the master's timeout at 16 s. Reduce task 1 must start again, and for that it needs a region that was on w2's
// disk, so map task 1 runs again first. w2's half-written temporary file is left behind, but no reader looks at it. *Try it:* delete one
// rule at a time, and run its class and this cell again.
//
// - Without rule 1, no worker takes over reduce task 1, and `out-1` never appears.
// - Without rule 2, the new reduce worker waits forever for a region from w2.
// - Without rule 3, both executions append to `out-1`, and some words are listed twice.
//
// One run proves little, so let's crash each worker at each second of the job.

// %%
List<Run<?>> everyCrash(Cluster<Node<?>> job) {
    var runs = new ArrayList<Run<?>>();
    for (int worker : List.of(2, 3, 4))            // w1 to w3
        for (int second = 1; second <= 11; second++)
            runs.add(job.crash(worker, seconds(second)).run());
    return runs;
}
var crashes = everyCrash(counting());
crashes.stream().filter(run -> countsAreRight(run)).count() + " of " + crashes.size()
        + " runs give the same output as a sequential run"

// %% [markdown]
// Here are the main steps of a smaller job, with two map tasks and one reduce task. Decide first, and then crash a worker to check.

// %%
var twoTexts = mapReduce(Count::new, texts.stream().limit(2).toList(), 1, 2).run();
inWords(twoTexts.touch())
        .title("Which worker’s crash, after the shuffle, makes a map task run again?")
        .measure("map tasks handed out", r -> r.sent("MapTask"))
        .check("the result is right", r -> countsAreRight(r))

// %% [markdown]
// <details><summary>Answer</summary>
//
// w1's. If it crashes at 5 s, its reduce task starts again on w2 and needs map task 0's region, which was on w1's disk. If w2 crashes
// instead, nothing is repeated: w1 has already fetched w2's pairs, and the job ends before the master notices the crash.
// </details>

// %% tags=["check"]
{
    String byHand = Sequential.run(new Count(), texts.subList(0, 2), 2).toString();
    assert byHand.equals("[[is: 2, question: 1], [be: 1, do: 1, that: 1, the: 1, to: 2]]") : byHand;
    assert countsAreRight(counted) && countsAreRight(crashed) && files(crashed).containsKey("out-1.tmp-w2") : files(crashed);
    assert repeated(crashed).equals("Re-executed: map 1, reduce 1") : repeated(crashed);
    assert crashed.spans("workers").stream().anyMatch(s -> s.node().index() == 0 && s.from().toSeconds() == 16) : crashed.spans("workers");
    assert crashes.stream().allMatch(run -> !run.failed() && countsAreRight(run)) : "a crash changes the output";
    var w1Dies = twoTexts.crashing("w1", seconds(5), null);
    assert twoTexts.sent("MapTask") == 2 && twoTexts.crashing("w2", seconds(5), null).sent("MapTask") == 2 : "w2";
    assert w1Dies.sent("MapTask") == 3 && countsAreRight(w1Dies) : files(w1Dies);
}

// %% tags=["check"] without="RULE 1"
assert !files(oneCrash()).containsKey("out-1") && !repeated(oneCrash()).contains("reduce") : files(oneCrash());

// %% tags=["check"] without="RULE 2"
assert !files(oneCrash()).containsKey("out-1") && repeated(oneCrash()).equals("Re-executed: reduce 1") : files(oneCrash());

// %% tags=["check"] without="RULE 3"
assert files(oneCrash()).get("out-1").size() > 7 && !everyCrash(counting()).stream().allMatch(r -> countsAreRight(r)) : files(oneCrash());

// %% [markdown]
// #### A ninth of the workers die
//
// In one sort, the paper's authors killed 200 of their 1,746 workers, several minutes after the start. New workers started immediately on
// the same machines, but the work of the old ones was lost. We do the same to 7 of our 60.

// %%
var killed = "We kill a ninth of the workers after 350 seconds. "
        + "How much longer does the sort take?";
predict(killed, "", "less than 10 %", "about 11 %", "about 50 %",
        "it has to start over")

// %%
int victims = 7, at = 350;
var unlucky = sorters(backups, slowdown);
for (int i = 0; i < victims; i++)                  // workers are nodes 2 to 61
    unlucky = unlucky.crash(2 + (3 + 8 * i) % 59, seconds(at), seconds(at + 1));
var seven = sort(unlucky.keeping(250_000));        // events, so that crashes show
compareSorts("With " + victims + " workers killed", seven, normal)

// %% jupyter={"source_hidden": true}
// The delay that the dead workers cause
System.out.println("The sort takes %.0f%% longer.".formatted(percentLonger(seven, normal)));

// %% jupyter={"source_hidden": true}
// The answer to the prediction about the dead workers
reveal(killed, howMuchLonger(percentLonger(seven, normal)))

// %% [markdown]
// Each cross is a killed worker, which loses its reduce task and the output of its map tasks. The short bars after the crosses are those
// map tasks, run again. That is quick, because they are small and many workers share them. The paper's sort took 5% longer.
//
// <!-- end of reveal -->

// %% tags=["check"]
{
    var sorted = UserProgram.in(normal.nodes()).result();
    assert sorted.equals(Sequential.run(new Sort(), Sort.input(515), 137)) : "with backups";
    assert sorted.equals(UserProgram.in(opening.nodes()).result()) : "with a straggler";
    assert sorted.equals(UserProgram.in(seven.nodes()).result()) : "with crashes";
    double longer = percentLonger(seven, normal);
    assert longer > 0 && longer < 10 : longer;
}

// %% [markdown]
// ### MapReduce in practice
//
// **Bad records.** Re-execution cannot help if a bug makes `map` crash on the same record every time. So a crashing worker sends the master
// the number of its current record. In an optional mode, a record that has caused more than one failure is skipped from then on.
//
// **Counters.** User code can count events, such as malformed records. Workers send the counts with their responses to pings, and the
// master adds up those of successful tasks, counting each task once even if it ran twice. The master also serves status pages, and a
// sequential version of the library lets programmers debug a job on one machine.
//
// **Results.** The paper's grep scanned a terabyte in about 150 s, including a minute of start-up. Its sort took 891 s. There the input
// rate was highest, thanks to locality; the shuffle had to cross the network; and the output was slowest, because GFS wrote two copies of
// it. When Google rewrote its web indexing as a sequence of MapReduce jobs, one phase shrank from 3,800 lines of C++ to 700, because the
// code for distribution and failures had moved into the library.

// %% [markdown]
// ### Eight questions
//
// 1. A worker has finished ten map tasks and two reduce tasks, and then dies. Which tasks are done again?
// 2. Why does a reduce task first write to a file with a temporary name?
// 3. Why can't `reduce` be called before all map tasks are done?
// 4. A job has 60 workers and 60 reduce tasks. One machine is five times slower. What would change if the job were split into more, smaller
//    tasks?
// 5. A job computes the maximum value for each key. Can `reduce` be the combiner? What if the job computes the median?
// 6. `partition` uses a hash code that differs from process to process. What does the result look like?
// 7. The master gives the last task to a second worker, and both finish. Is anything counted twice?
// 8. A `map` function sends an e-mail for each line of its input. What happens when a worker dies?
//
// <details><summary>Short answers</summary>
//
// 1. The ten map tasks, because their output was on the worker's disk.
// 2. So that a half-written file is never mistaken for the result; besides, two workers may write the same part.
// 3. The last map task may still produce a value for any key.
// 4. The slow machine would do a smaller share of the work, and its last task would end sooner.
// 5. For the maximum, yes. For the median, no: the median of medians usually differs from the overall median.
// 6. A word appears in several parts, with some of its values in each.
// 7. No. Both write the same contents to private files, and the final name refers to only one of them. (For a map task, the master records
//    the first "done" and ignores the other.)
// 8. Some people get the e-mail twice.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | map task | a task that produces key–value pairs from one piece of the input |
// | reduce task | a task that merges all values of each key in one part of the result |
// | shuffle | the step of a job in which machines send each other the pairs that belong together |
// | combiner | a function that merges values of one key before a machine sends them |
// | straggler | a machine that works, but far more slowly than the others |
// | backup task | a task in progress that is also given to a second machine |
// | batch processing | processing a finite, collected set of data in one run, instead of each record as it arrives |
//
// ### Further
//
// - Slow down a second machine: add `.fault(new Fault.Straggler(ms(0), null, 31, 5))` to `sorters(…)` in the core. How much longer
//   does the sort take, with backup tasks and without?
// - Kill the seven workers at a different time. At what time does their loss delay the sort most?
// - The paper's other benchmark is `grep` (section 5.2): `map` returns a line if it contains the pattern, and `reduce` passes its input
//   through unchanged. What do its input, shuffle and output curves look like?
//
// ### Appendix: the numbers of figure 3
//
// We **fitted** one number, the speed of the processors, to make the first row agree, and we chose the straggler's speed. The first two
// rows are therefore not independent checks, and the times in the other rows depend on the fitted speed too. The paper's figure plots
// the rate at which data moves through each phase; here is ours.

// %%
var measured = sort(metered(sorters(backups, slowdown)));    // or: metered(unlucky)
rates(backups ? "With backup tasks" : "Without backups", measured)

// %% jupyter={"source_hidden": true}
// Table: our three sorts beside the paper's
besideThePaper(backups, normal, opening, seven, measured)

// %% tags=["check"]
{
    assert took(measured) == took(normal) : "the probes change the run";
    assert Math.abs(took(normal) / 891 - 1) < 0.03 && passedAt(measured, "input", 1) <= 200 : took(normal) + ", " + passedAt(measured, "input", 1);
    assert Math.abs(passedAt(measured, "output", 1e-9) - 300) <= 60 : passedAt(measured, "output", 1e-9);
    assert Math.abs(passedAt(measured, "shuffle", 0.99) - 600) <= 60 : passedAt(measured, "shuffle", 0.99);
}
