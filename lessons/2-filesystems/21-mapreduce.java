// %% [markdown]
// # 21 · MapReduce
//
// | | |
// |---|---|
// | **Time** | core 80 min: sections 1 to 6 with the exercise · further 15 min: the questions · the reading 90 min: a paper of thirteen pages |
// | **Needs** | lesson 10 or 19: machines with limited capacity |
// | **You can then** | write a program for a thousand machines as if there were only one; explain why its tasks may be repeated anywhere, and for which programs that is unsafe; explain why a few slow machines made a sort take 44% longer |
// | **Its model** | network: delays messages, keeps their order on each link, loses none · processes: workers crash and restart without their data; the master does not crash · timing: a machine may be slow without being dead |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.mapreduce.*;
import distsys.run.Fault;

lesson("21-mapreduce", "0.1")

// %% [markdown]
// ## 1 · The last five tasks
//
// In 2004 two engineers at Google published a paper on **MapReduce**, their library for large computations. It reports how they sorted a
// terabyte on about 1,700 machines. The second phase of the job was split into 4,000 tasks. In one run all but five of them were done after
// 960 seconds. Those five took another 300 seconds, while nearly all the machines were idle.
//
// Here is the same sort on a smaller scale: 60 machines, each with as much to do as in the paper. One of them is five times slower than the others. `Master`, `Worker` and `Sort` come from the library; `UserProgram` submits the job and waits for the result.

// %%
Cluster<Node<?>> sorters(boolean hasBackups) {
    var cluster = cluster(1, () -> new Master(hasBackups)).with(1, () -> new UserProgram(515, 137)).machine(Machine.PLAIN)
            .with(60, () -> new Worker<>(new Sort(), Sort.input(515))).machine(Sort.MACHINE).fifo()
            .fault(new Fault.Straggler(ms(0), null, 30, 5));                // node 30 is five times slower
    for (int i = 0; i < 60; i++) cluster = cluster.fault(new Fault.Join(seconds(i), 2 + i));    // all have joined after a minute
    return cluster;
}

/** Runs the sort to completion, and records every 20 s how many bytes have been read, sent to other machines, and written. */
Run<Node<?>> sort(Cluster<Node<?>> sorters) {
    return sorters.probe("input", seconds(20), nodes -> nodes.stream().mapToDouble(n -> n instanceof Worker<?> w ? w.read() : 0).sum())
            .probe("shuffle", seconds(20), nodes -> nodes.stream().mapToDouble(n -> n instanceof Worker<?> w ? w.copied() : 0).sum())
            .probe("output", seconds(20), nodes -> nodes.get(1) instanceof UserProgram user ? user.written() : 0)
            .until(nodes -> nodes.get(1) instanceof UserProgram user && user.finished() != null)
            .seeds(1, 1).map(run -> run).getFirst();                        // a sweep over one seed records less, so it is faster
}

double took(Run<Node<?>> run) { return UserProgram.in(run.nodes()).finished().toMillis() / 1e3; }

// %%
var alone = sort(sorters(false));

assert UserProgram.in(alone.nodes()).result().equals(Sequential.run(new Sort(), Sort.input(515), 137));
"sorted after %,.0f s".formatted(took(alone))

// %% [markdown]
// This chart shows when the bytes moved. Each machine reads its share of the **input**. Then the machines exchange records, so that related
// records end up on the same machine: this is the **shuffle**. Finally, each machine sorts what it has received, and writes the **output**.

// %%
Chart rates(String finding, Run<Node<?>> run) {
    var chart = chart(finding).subtitle("60 machines, one of them five times slower, 33 GB; one point per 20 s, seed 1").x("time (s)").xFrom(0).xTo(1_400)
            .y("total rate (MB/s)").yTo(500);
    for (String what : List.of("input", "shuffle", "output")) {
        double[] bytes = run.series(what).values(), rate = new double[bytes.length];
        for (int i = 0; i < rate.length; i++) rate[i] = (bytes[i] - (i == 0 ? 0 : bytes[i - 1])) / 20e6;
        chart = chart.line(what, Arrays.stream(run.series(what).times()).mapToDouble(t -> t / 1e9).toArray(), rate);
    }
    return chart;
}
rates("Almost nothing happens in the last minutes of the sort", alone)

// %% [markdown]
// ## 2 · Predict
//
// A machine that takes unusually long is a **straggler**. The cause may be a bad disk, or another program on the machine. A straggler is
// not dead, so its tasks are not reassigned in the way a crashed machine's tasks are.
//
// Near the end of a job, however, other machines are idle. The paper puts them to use: the *master* (the node that assigns tasks to the
// *workers*) starts a second copy of each unfinished task on another machine. This copy is a **backup task**, and the master uses whichever
// result arrives first. Our master starts a backup only if a task is taking longer than usual. The hedged requests of lesson 19 use the
// same idea.

// %%
var question = "Without backup tasks, the paper's sort took 44 % longer. How many extra tasks do our machines run to avoid that?";
predict(question, "", "less than 1 %", "about 10 %", "about 44 %", "100 %: each task is done twice")

// %%
var normal = sort(sorters(true));
long tasks = normal.uses().stream().filter(use -> List.of("Read", "Sorted").contains(use.what())).count(), needed = 515 + 137;

assert took(alone) > 1.25 * took(normal) && tasks > needed && tasks < 1.01 * needed;
rates("With backup tasks, the sort takes %,.0f s instead of %,.0f s".formatted(took(normal), took(alone)), normal)
        .mark(took(normal), "done with backups: %d tasks".formatted(tasks)).mark(took(alone), "done without: %d tasks".formatted(needed))

// %%
reveal(question, "less than 1 %")

// %% [markdown]
// Only one task is done twice, yet the sort takes about a third less time. The machine that repeated the task had nothing else to do.
//
// ## 3 · Two functions: map and reduce
//
// Now look at what the user has to write. The paper's example counts words. `map` takes a piece of the input and emits **key–value pairs**.
// `reduce` takes a key and all its values, and merges them into a result. Neither function knows that there is more than one machine.

// %%
class Count implements Job<Integer> {
    public List<Pair<Integer>> map(String name, String text) {
        return Arrays.stream(text.split(" ")).map(word -> new Pair<>(word, 1)).toList();
    }

    public List<Integer> reduce(String word, List<Integer> ones) {
        return List.of(ones.stream().mapToInt(one -> one).sum());
    }
}
var texts = List.of(new Split("a", "to be or not to be"), new Split("b", "that is the question"), new Split("c", "to do is to be"), new Split("d", "do be do be do"));

Sequential.run(new Count(), texts, 2)

// %% [markdown]
// That job ran on a single machine. The result has two parts, or *partitions*, and a word's hash determines which part it belongs to. Now
// we use three workers. We treat each of the four texts as if it were 64 MB, so that the tasks last long enough to show up in the picture:

// %%
/** Runs a job on three workers; the first crashes at the given time and stays down. */
<V> Run<Node<?>> run(Supplier<Job<V>> job, List<Split> input, int parts, Duration crash) {
    return cluster(1, Master::new).with(1, () -> new UserProgram(input.size(), parts)).with(3, () -> new Worker<>(job.get(), input))
            .fifo().crash(2, crash).run(seconds(200));
}
var counted = run(Count::new, texts, 2, seconds(100));

assert UserProgram.in(counted.nodes()).result().equals(Sequential.run(new Count(), texts, 2));
counted.busy().between(ms(0), seconds(30)).title("First the map tasks read and store, then the reduce tasks sort and write")
        .naming("Read", "read").naming("Kept", "store").naming("Sorted", "sort").naming("HalfWritten", "write")

// %% [markdown]
// `n2` to `n4` are the workers. A **map task** reads its text and stores its pairs on the worker's local disk, grouped by part. A
// **reduce task** fetches its part from each worker. Once it has the pairs from every map task, it sorts them, calls `reduce` for each key,
// and writes the result to the shared file system, in two halves. The reduce task on `n4` takes longer because its part is the larger of
// the two.
//
// ### Sending less data with a combiner
//
// A worker that has mapped "do be do be do" would send the pair `do: 1` three times. It can add up the three values first: a third
// function, `combine`, merges the values of one key within one map task. For counting words, `combine` is the same function as `reduce`.
// Can `reduce` always be used in this way?

// %%
double mean(double... values) { return Arrays.stream(values).average().getAsDouble(); }
int sum(int... values) { return IntStream.of(values).sum(); }

assert sum(sum(1, 2), sum(6)) == sum(1, 2, 6);
"sum of sums: %d, sum: %d; mean of means: %.2f, mean: %.2f".formatted(sum(sum(1, 2), sum(6)), sum(1, 2, 6), mean(mean(1, 2), mean(6)), mean(1, 2, 6))

// %% [markdown]
// Not always: the mean of means is not the overall mean. `reduce` can serve as the **combiner** only if it is *associative*, that is, if
// the grouping of the values does not matter. The paper also requires it to be *commutative*: the order of the values must not matter.
//
// ## 4 · Killing a ninth of the workers
//
// In another run the authors killed 200 of their 1,746 workers, several minutes after the start. New workers were started immediately on
// the same machines, but the work of the old ones was lost. We kill 7 of our 60 workers after 350 seconds.

// %%
var killed = "We kill a ninth of the workers after 350 seconds. How much longer does the sort take?";
predict(killed, "", "less than 10 %", "about 11 %", "about 50 %", "it has to start over")

// %%
var sorters = sorters(true);
for (int i = 0; i < 7; i++) sorters = sorters.crash(5 + 8 * i, seconds(350), seconds(351));
var seven = sort(sorters);

assert UserProgram.in(seven.nodes()).result().equals(UserProgram.in(normal.nodes()).result());
rates("Seven workers are killed, and their input is read again within about a minute", seven).yFrom(-120).mark(350, "7 workers killed")

// %%
reveal(killed, "less than 10 %")

// %% [markdown]
// The input rate dips below zero because the chart, like the paper's, subtracts the work that was lost. The master noticed the crashes and reassigned that work:
//
// | what a dead worker had | what happens to it |
// |---|---|
// | a task in progress | it is done again |
// | a finished map task | it is done again, too: its pairs were on that worker's disk |
// | a finished reduce task | it stays done: its output is in the shared file system |

// %%
var twoTexts = cluster(1, Master::new).with(1, () -> new UserProgram(2, 1)).with(2, () -> new Worker<>(new Count(), texts))
        .names("master", "user", "w1", "w2").fifo().run(seconds(60));
boolean isRight(Run<?> r) { return UserProgram.in(r.nodes()).result().equals(Sequential.run(new Count(), texts.subList(0, 2), 1)); }

assert twoTexts.sent("MapTask") == 2 && twoTexts.crashing("w2", seconds(5), null).sent("MapTask") == 2;
assert twoTexts.crashing("w1", seconds(5), null).sent("MapTask") == 3 && isRight(twoTexts.crashing("w1", seconds(5), null));
twoTexts.touch().title("Both map tasks are done at 5 s. Which worker's crash then makes one run again?").hide("Alive", "Tick", "Silent")
        .between(ms(0), seconds(45)).measure("map tasks handed out", r -> r.sent("MapTask")).check("the result is right", r -> isRight(r))

// %% [markdown]
// A crash of w1 does, and the result is still right. If w2 crashes instead, nothing is repeated: w1 has already fetched w2's
// pairs, and the job ends before the master notices the crash.
//
// The lost work consists of many small map tasks, so it can be spread across all the workers. Here are our three runs beside the paper's
// figure 3. We fitted one number, the speed of the processors, to make the first row agree. We also chose the straggler's speed. The first
// two rows are therefore not independent checks, and we do not mark them as agreeing.

// %%
double first = took(normal);
/** The time in seconds by which this share of all bytes had passed through a phase. */
int when(String what, double share) {
    double[] bytes = normal.series(what).values();
    return 20 * (1 + (int) Arrays.stream(bytes).takeWhile(b -> b < share * 515 * 64e6).count());
}
var table = comparison("Sorting on the paper's 1,746 workers and on our 60")
        .row("normal", "891 s", "%.0f s".formatted(first), "fitted, to within 3%")
        .row("no backup tasks", "1,283 s, +44%",
                "%,.0f s, +%.0f%%".formatted(took(alone), 100 * took(alone) / first - 100), "depends on the straggler's speed, which we chose")
        .check(took(seven) / first > 1 && took(seven) / first < 1.15, "a ninth of the workers killed", "933 s, +5%",
                "%.0f s, +%.0f%%".formatted(took(seven), 100 * took(seven) / first - 100), "depends on when they are killed")
        .check(when("input", 1) <= 200, "all input is read", "before 200 s", "before %d s".formatted(when("input", 1)), "")
        .check(Math.abs(when("output", 1e-9) - 300) <= 60, "the first reduce tasks end", "roughly 300 s", "%d s".formatted(when("output", 1e-9)), "")
        .check(Math.abs(when("shuffle", 0.99) - 600) <= 60, "the shuffle ends", "about 600 s", "%d s".formatted(when("shuffle", 0.99)), "");

assert table.agrees() && took(alone) / first < 1.65;
table

// %% [markdown]
// ## 5 · When a task runs twice
//
// Running a task again (*re-execution*) deals with both crashes and stragglers. It works because `map` and `reduce` are **deterministic**
// and have no side effects: the same input always gives the same result, no matter which machine calls them, when, or how often. And no
// reader ever sees half a result: a reduce task writes to a file of its own, which gets its final name only when it is complete.
//
// What if `map` is not deterministic? Here is a raffle. Each prize is a piece of the input, and `map` draws one of twenty tickets as the
// winner of that prize.

// %%
class Raffle implements Job<String> {
    int drawn;                                                              // counts this worker's draws, so each has its own seed

    public List<Pair<String>> map(String prize, String tickets) {
        return List.of(new Pair<>("ticket " + (1 + new SplittableRandom(prize.hashCode() + drawn++).nextInt(20)), prize));
    }

    public List<String> reduce(String ticket, List<String> prizes) { return prizes; }
}
var prizes = Stream.of("ball", "bell", "book", "cup", "hat", "lamp", "pen", "watch").map(prize -> new Split(prize, "1 to 20")).toList();

/** The winning tickets for each prize, if a worker crashes at the given time. */
Map<String, List<String>> winners(Supplier<Job<String>> raffle, Duration crash) {
    var winners = new TreeMap<String, List<String>>();
    for (Split prize : prizes) winners.put(prize.name(), new ArrayList<>());
    for (var part : UserProgram.in(run(raffle, prizes, 6, crash).nodes()).result()) {
        for (var won : part) winners.get(won.value()).add(won.key());
    }
    return winners;
}

// %%
var odd = new TreeMap<Integer, Map<String, List<String>>>();
for (int second = 1; second <= 60; second++) {
    var all = winners(Raffle::new, seconds(second));
    all.values().removeIf(tickets -> tickets.size() == 1);                  // exactly one winner is correct
    if (!all.isEmpty()) odd.put(second, all);
}

assert Stream.of(0, 2).allMatch(n -> odd.values().stream().anyMatch(all -> all.values().stream().anyMatch(tickets -> tickets.size() == n)));
var oddest = Collections.max(odd.entrySet(), Comparator.comparing(crash -> crash.getValue().size()));
"a crash at second %d: %s\ncrash times that give a wrong result: %d of 60".formatted(oddest.getKey(), oddest.getValue(), odd.size())

// %% [markdown]
// A prize may end up with two winners, or with none. On a single machine no run could end like this, whichever tickets were drawn, because
// `map` would be called once for each prize. Here `map` was called twice for the same prize, and drew two tickets that belong to different
// parts of the result. One part was built from the output of the first call, and the other from the output of the second. So the result can
// contain both tickets, or neither.
//
// The fix is to make the draw depend only on the prize:

// %%
class FairRaffle extends Raffle {
    @Override public List<Pair<String>> map(String prize, String tickets) {
        return List.of(new Pair<>("ticket " + (1 + new SplittableRandom(prize.hashCode()).nextInt(20)), prize));
    }
}
var results = new HashSet<Map<String, List<String>>>();
for (int second = 1; second <= 60; second++) results.add(winners(FairRaffle::new, seconds(second)));

assert results.size() == 1;
"for any crash time: " + results.iterator().next()

// %% [markdown]
// ## 6 · Your turn: an index (20 min)
//
// Write a job that builds the index of a small collection of documents. This kind of index, called an *inverted index*, lists the documents
// in which each word occurs. `map` gets the name of one document and its text, whose words are in lower case and separated by single
// spaces.
//
// - A word that occurs in only one document is left out: `reduce` returns `List.of()` for it.
// - For the other words `reduce` returns the names of the documents in alphabetical order, each once.
// - `combine` receives all the values that one document produced for a word. It must remove duplicates, so that no worker sends the same pair twice.
// - `partition` returns the number of a part, from 0 to `parts - 1`. Words with the same first letter must get the same number, on every
//   worker. `partition` must not put all the words in the same part.
// - Any worker may repeat any of these calls, and must get the same result regardless of what it has done before.

// %%
class Index implements Job<String> {
    public List<Pair<String>> map(String name, String text) {
        // BEGIN SOLUTION
        return Arrays.stream(text.split(" ")).map(word -> new Pair<>(word, name)).toList();
        // END SOLUTION
    }

    public List<String> reduce(String word, List<String> documents) {
        // BEGIN SOLUTION
        var each = new TreeSet<>(documents);
        return each.size() > 1 ? List.copyOf(each) : List.of();
        // END SOLUTION
    }

    public List<String> combine(String word, List<String> documents) {
        // BEGIN SOLUTION
        return List.copyOf(new TreeSet<>(documents));                       // not reduce: another machine may have the second document
        // END SOLUTION
    }

    public int partition(String word, int parts) {
        // BEGIN SOLUTION
        return word.charAt(0) % parts;
        // END SOLUTION
    }
}

// %%
grade("21-index", Index.class)

// %% [markdown]
// ## The reading
//
// Jeffrey Dean and Sanjay Ghemawat,
// [*MapReduce: Simplified Data Processing on Large Clusters*](https://pdos.csail.mit.edu/6.824/papers/mapreduce.pdf), OSDI 2004, thirteen
// pages. This lesson covers sections 2 and 3 of the paper, and reproduces its figure 3.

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
// handle failures and slow machines without the user's help. **Assumption.** Both functions are deterministic, the master does not fail,
// and there is a file system that all machines can see. **Evidence.** A terabyte was sorted in 891 s, or in 933 s with a ninth of the
// workers killed. Hundreds of programs at Google use the library. **What would break it.** A `map` that returns a different result the
// second time; a computation that needs many rounds, because each round writes all its data to disk.
//
// **Score yourself**, one point for each of these:
//
// 1. The user writes two functions, and the library takes care of running them on many machines.
// 2. Failures are handled by doing the task again, which requires deterministic functions.
// 3. The last few slow tasks are also given to a second machine.
// </details>

// %% [markdown]
// ## Eight questions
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
// 1. The ten map tasks, because their output was on the worker's disk. · 2. So that a half-written file is never mistaken for the result;
//    besides, two workers may write the same part. · 3. The last map task may still produce a value for any key. · 4. The slow machine
//    would do a smaller share of the work, and its last task would end sooner. · 5. For the maximum, yes. For the median, no: the median of
//    medians usually differs from the overall median. · 6. A word appears in several parts, with some of its values in each. · 7. No: the
//    master takes the first result and ignores the other. · 8. Some people get the e-mail twice.
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | map task | a task that produces key–value pairs from one piece of the input |
// | reduce task | a task that merges all values of each key in one part of the result |
// | shuffle | the step of a job in which machines send each other the pairs that belong together |
// | combiner | a function that merges values of one key before a machine sends them |
// | straggler | a machine that works, but far more slowly than the others |
// | backup task | a task in progress that is also given to a second machine |
//
// ## Further
//
// - Slow down a second machine: add `.fault(new Fault.Straggler(ms(0), null, 31, 5))` in section 1. How much longer does the sort take,
//   with backup tasks and without?
// - Kill the seven workers at a different time. At what time does their loss delay the sort most?
// - The paper's other benchmark is `grep` (section 5.2): `map` returns a line if it contains the pattern, and `reduce` passes its input
//   through unchanged. What do its input, shuffle and output curves look like?
