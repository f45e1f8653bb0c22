// %% [markdown]
// # 70 · The reading room
//
// | | |
// |---|---|
// | **Time** | core 20 min, and then whenever you come back |
// | **Needs** | lesson 00: how a cell runs |
// | **You can then** | go from a symptom in a real system to its name, its lesson and its paper; choose what to read next, and in what order; test yourself on what you have read, and on your own runs |
// | **Its model** | none: this lesson is about reading |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.room.*;

lesson("70-reading-room", "0.1")

// %% [markdown]
// ## 1 · What to read next
//
// Come back to this page when one of your systems misbehaves, when you want to study one subject in depth, or when you have a free evening.
//
// ### If something has gone wrong
//
// Most failures have been seen before and have a name. Find your symptom in the table, reproduce it in the lesson listed beside it, and
// then read how others dealt with it. One symptom can have several causes, so treat each row only as a first guess.
//
// | what you see | what to search for | lesson | then read |
// |---|---|---|---|
// | A customer is charged twice after a timeout | at-least-once delivery, idempotence | [13](../1-the-problem/13-rpc-and-threads.ipynb), [60](../5-consistency/60-lab-kv.ipynb) | *Life beyond Distributed Transactions* |
// | The logs show a response before its request | clock skew, happened-before | [15](../1-the-problem/15-time-and-clocks.ipynb) | *There is No Now* |
// | After one cache server is added, nearly every lookup misses | consistent hashing | [18](../1-the-problem/18-consistent-hashing.ipynb) | *Consistent Hashing and Random Trees* |
// | Every server is fast on average, but most pages are slow | tail latency, hedged requests | [19](../1-the-problem/19-queues-and-tails.ipynb) | *The Tail at Scale* |
// | Healthy nodes keep being declared dead | failure detector, false positive | [31](../3-gossip/31-swim.ipynb) | *SWIM* |
// | Rows stay locked while a third machine is down | two-phase commit, blocking | [41](../4-consensus/41-commit-protocols.ipynb) | *Consensus Protocols: Two-Phase Commit* |
// | The cluster holds one election after another | split vote, election timeout, pre-vote | [44](../4-consensus/44-raft-election.ipynb), [47](../4-consensus/47-raft-in-the-wild.ipynb) | *Managing Critical State* |
// | Two workers hold the same lock | lease, fencing token | [49](../4-consensus/49-coordination-services.ipynb) | *The Chubby lock service* |
// | A user saves a change, reloads, and sees the old value | replication lag, read your writes | [51](../5-consistency/51-baseball.ipynb) | *Replicated Data Consistency Explained Through Baseball* |
// | Of two concurrent updates, one silently disappears | last writer wins, vector clock | [56](../5-consistency/56-dynamo-and-cassandra.ipynb) | *Dynamo* |
// | The cache stays wrong, or the database is swamped when a key is deleted | stale set, thundering herd | [57](../5-consistency/57-memcache.ipynb) | *Scaling Memcache at Facebook* |
// | Acknowledged writes are missing after a failover | split brain, asynchronous replication, fencing | [59](../5-consistency/59-replication-and-failover.ipynb) | *In Search of an Understandable Consensus Algorithm* |
//
// To get a link to one of these texts, call `Readings.about`. It searches each text's title, authors, year, lesson number and learning
// goal, and lists the texts that match all the words you give it.

// %%
Readings.about("tail at scale")

// %% [markdown]
// ### If you want to follow one subject
//
// Papers are easier to understand if you read them in a sequence in which each answers a question that the previous one left open. Here are
// three paths, with the lesson numbers in parentheses.
//
// **Storage at Google.** *The Google File System* (20) stores huge files, but handles small records poorly. *Bigtable* (23) builds a table
// of small records on top of such files, but its transactions cover only one row. *Spanner* (58) provides transactions across rows and
// continents. As you read, ask: which job does each system leave to the application, and how does the next system take that job over?
//
// **Consensus.** *A Brief Tour of FLP Impossibility* (40) explains why no deterministic protocol can guarantee a decision in an
// asynchronous system if one process may crash. *Paxos Made Simple* (42) describes a protocol that does not guarantee a decision, but never
// decides inconsistently. *Paxos Made Live* (43) reports how much more work it took to turn Paxos into a real system, and
// *In Search of an Understandable Consensus Algorithm* (44) designs a new protocol, Raft, with the implementer in mind. Ask: where does
// each protocol depend on time, and what happens if the timing is wrong?
//
// **Doing without coordination.** *Dynamo* (56) accepts conflicting writes and leaves the application to merge them. *Replicated Data Consistency Explained Through Baseball* (51) shows that different readers of the same data need different guarantees. *Highly Available Transactions* (53) works out which guarantees can survive a partition, and *A Critique of the CAP Theorem* (52) recasts the question in terms of latency. Ask: which operations have to wait for a distant server?
//
// For each paper, fill in the four boxes that the lessons use: its *claim*, its *assumption*, its *evidence*, and *what would break it*.
//
// ### If you have two hours
//
// The next cell plans an evening's reading: it picks unread texts from the lessons that you have finished, shortest first. Edit its first
// two lines whenever you come back.

// %%
var finished = List.of("15", "19", "20", "41");                             // lessons
var alreadyRead = List.of("There is No Now");                               // titles

knob("minutes", List.of(30, 60, 90, 120, 180, 240), evening -> {
    var plan = new StringBuilder();
    int left = evening;
    for (var text : Readings.all().stream().sorted(Comparator.comparing(text -> text.minutes())).toList()) {
        if (!finished.contains(text.lesson()) || alreadyRead.contains(text.title()) || text.minutes() > left) continue;
        left -= text.minutes();
        plan.append("%3d min  %s%n         %s%n".formatted(text.minutes(), text.title(), text.address()));
    }
    return plan.isEmpty() ? "No unread text is that short." : plan;
}).at(120)

// %% [markdown]
// If you start with the short texts, you can get through half of the list in a quarter of the total reading time:

// %%
int[] minutes = Readings.all().stream().mapToInt(text -> text.minutes()).sorted().toArray();
int hours = Math.round(IntStream.of(minutes).sum() / 60f), n = minutes.length;
double[] read = new double[n + 1];
for (int i = 0; i < n; i++) read[i + 1] = read[i] + minutes[i] / 60.0;
double half = read[n / 2];

assert Math.abs(half / read[n] - 0.25) < 0.03;
Chart.of("Read the shortest texts first, and you finish half the list in a quarter of the time").subtitle(n + " texts, " + hours + " hours").x("texts, shortest first").y("hours")
        .line("total reading time", IntStream.rangeClosed(0, n).mapToDouble(i -> i).toArray(), read).label(n / 2, half, "%d texts, %.0f hours".formatted(n / 2, half))

// %% [markdown]
// Here is the whole reading list:

// %%
Readings.about()

// %% [markdown]
// ## 2 · What you need to know first
//
// The last lab of the course is a sharded store. The graph shows the lessons that you need before you start it:

// %%
knob("lesson", List.of("23", "33", "46", "49", "56", "58", "60", "61"), number -> Lessons.before(number)
        .title(number.equals("61") ? "The sharded store builds on Raft, and Raft on consensus and CAP" : "What lesson " + number + " needs")
        .subtitle("each arrow leads from a lesson to one that builds on it; lesson 00 is left out")).at("61")

// %% [markdown]
// You can also look forwards, to the lessons that build on one you have just finished. Some of them have other prerequisites, too:

// %%
Lessons.after("45").title("The Raft log leads to three labs and the capstone").subtitle("each arrow leads from a lesson to one that builds on it")

// %% [markdown]
// ## 3 · Review questions
//
// You gradually forget what you have read, but answering a question about it refreshes your memory. Reviewing in this way at intervals of
// several days is called **spaced repetition**. The next cell asks six questions from lessons that you read on earlier days; tomorrow it
// will ask different ones. `./course review` does the same in a terminal.

// %%
review()

// %% [markdown]
// ## 4 · Questions about your own run
//
// The questions above were written by hand. The next ones are generated from a run, and any run will do. Here four bidders at an auction
// tell each other the highest bid they know of, and now and then one of them raises the bid:

// %%
class Bidder extends Node<Bidder.Bid> {
    record Bid(int price) {}
    int best;

    protected void start() { after(ms(10 + random().nextInt(200)), new Bid(0)); }

    protected void receive(NodeId from, Bid bid) {
        best = Math.max(best, bid.price());
        if (!from.equals(id())) return;
        best += 1 + random().nextInt(9);
        send(anyPeer(), new Bid(best));
        after(ms(50 + random().nextInt(200)), new Bid(0));
    }
}
var quiz = Quiz.about(cluster(4, Bidder::new).seed(3).run(ms(700)));
quiz.questions()

// %% [markdown]
// Write your answers between the quotation marks. Give the number of an event, such as `"#23"`, unless the question asks for something
// else.

// %%
quiz.answers("", "", "")

// %% [markdown]
// Now try a run of your own: `Quiz.about(run)` works with any run.
//
// ## 5 · Treasure hunts
//
// The following reading lists, courses and blogs are good places to go after this course. To help you get to know them, the table below
// gives you something to find in most of them.

// %%
Readings.about("70")

// %% [markdown]
// | where | find |
// |---|---|
// | Awesome Distributed Systems | three texts that this course lacks, and one that you would add, with the lesson it belongs to |
// | Readings in Distributed Systems | a heading that has no counterpart on this course's reading list, and the lesson that covers the subject anyway |
// | Theory for the engineer | two impossibility results that the author says you should know, and the lessons in which you met them |
// | MIT 6.824, the schedule | the lessons that match its labs: MapReduce, Raft, a store on Raft, a sharded store |
// | MIT's reading group | a paper with a figure that you could reproduce in a cell: your [capstone](71-capstone.ipynb) |
// | All Things Distributed | the post that lesson 55 assigns |
// | Martin Kleppmann's blog | the post that lesson 52 assigns, and one about locks that would fit lesson 49 |
// | 15-440 and CSEP 552 | a topic that one of them covers and this course does not |
//
// To check whether a text is on the reading list, call `Readings.has`. The list omits texts that a lesson only mentions, for example under
// *Further*, so check the lessons, too.

// %%
Readings.has("The Google File System")

// %% [markdown]
// <details><summary>Answers to the hunts that have a single right answer</summary>
//
// The heading without a counterpart is "Conflict-free data structures"; lesson 33 builds such a structure and links to a study of them. The
// impossibility results are CAP (lesson 01) and FLP (lesson 40). MIT's labs match lessons 22, 46, 60 and 61. Lesson 55 assigns "Eventually
// Consistent - Revisited", and lesson 52 assigns "Please stop calling databases CP or AP". The post that would fit lesson 49 is "How to do
// distributed locking".
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | spaced repetition | reviewing what you have learned by answering questions about it again after some days |
//
// ## Further
//
// - Take the oldest paper that you have read. Which of its assumptions no longer hold?
// - Add a row to the table in section 1 for a failure that you have seen yourself. Can you reproduce it in a cell?
// - Is a text missing? Adding it takes one line in `lib/src/main/resources/distsys/room/readings.txt`, and a link to it in its lesson.
