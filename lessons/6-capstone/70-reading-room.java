// %% [markdown] tags=["edition:5"]
// # 70 · The reading room
//
// Sooner or later you will have to judge a system that no course has covered, from its paper or its vendor's promises. This page shows how
// the field's main results fit together, how to read a paper against them, and which five texts we would read first.
//
// | | |
// |---|---|
// | **Time** | @reading |
// | **Needs** | lesson 00: how a cell runs |
// | **Goals** | place a result among the field's main results; find a paper's claim, assumptions and evidence; go from a symptom in a real system to its name, its lesson and its paper; choose what to read next |
// | **Assumptions** | none: this lesson is about reading |

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.ReadingRoomFigures.*;
import distsys.room.*;
import distsys.algo.raft.Raft;
import distsys.algo.raft.Role;

lesson("70-reading-room")

// %% [markdown]
// ## 1 · Two famous papers that seem to disagree
//
// *Consensus* is the problem of getting several nodes to agree on one value, although some of them may crash. In 1985, Fischer, Lynch and
// Paterson (FLP) published *Impossibility of Distributed Consensus with One Faulty Process*. In 2014, Ongaro and Ousterhout published
// Raft, a consensus protocol on which Kubernetes clusters rely every day. How can both be right?
//
// Let's watch Raft. It decides nothing until its servers have elected a leader by majority vote. A server starts as a *follower*. If it
// hears from no leader for a random 150 to 300 ms, it becomes a *candidate* and asks the others for their votes. If it has not won after
// another such timeout, it starts a new election. In this run no server crashes and no message is lost. Messages are only slow.

// %%
knob("message delay (ms)", List.of(5, 50, 200, 400),
        delay -> electionPicture(delay)).at(200)

// %% [markdown]
// Each lane is a server, and the numbers count the elections, which Raft calls *terms*. With a delay of 200 ms, a request and the vote that
// answers it take 400 ms, by which time the candidate has given up and started again. *Try it:* at 5 ms, there is a leader just after the
// first timeout. A longer timeout would also rescue this run, but a still slower network would defeat that one too.
//
// So the papers agree. FLP shows that no deterministic protocol can *guarantee a decision* if messages may take *arbitrarily long*. Raft
// makes no such guarantee. It promises that it never decides *wrongly*, and that it makes progress *when a majority is running, its
// messages are fast enough, and no server outside that majority keeps starting elections*. The conflict disappears once you read the
// assumptions, and that is the main skill that this page teaches.
//
// ## 2 · How it works
//
// ### Every result has a model, a guarantee and a cost
//
// Which assumptions should you look for? A result in this field says that some guarantee is possible, or impossible, in some **system
// model**: a list of what may go wrong. A model answers three questions, here with the gentlest answer first:
//
// | question | usual answers |
// |---|---|
// | What may the network do? | deliver every message · lose, duplicate and reorder messages · *partition*: cut groups of nodes off from each other |
// | What may a node do? | crash and stay down · crash and restart with its disk · behave arbitrarily, even lie (*Byzantine*) |
// | How long may things take? | *synchronous*: there is a known bound · *partially synchronous*: a bound holds from some unknown time on · *asynchronous*: there is no bound |
//
// Guarantees come in two kinds ([lesson 14](../1-the-problem/14-failure-modes.ipynb)). *Safety* says that something bad never happens, such
// as two different decisions. *Liveness* says that something good eventually happens, such as a decision. The cost is counted in nodes,
// messages and round trips.
//
// A harsher model allows all the runs of a gentler one, and more. So a *protocol* that copes with lost messages also works on a perfect
// network. An *impossibility* carries over in the opposite direction. FLP finds a run that never decides even though the network loses
// nothing. A network that *may* lose messages can produce that same run, so FLP holds there too. The gentler its assumptions, the stronger
// an impossibility result is.
//
// ### How the results fit together
//
// Why does the field have just these results? Suppose that a shop keeps its stock count on one server, and wants to survive that server's
// crash. We follow that wish through eight steps, each of which raises the next question.
//
// **1. Is the other server dead?** (Lessons 13 and 14.) The shop adds a second server with a copy of the data, a *replica*. One server
// sends the other a request and hears nothing. The request may be lost, the response may be lost, or the other server may be slow or dead.
// All four look the same, so a timeout is only a guess. Everything that follows has to work even if that guess is wrong.
//
// **2. How do the replicas stay equal?** (Lessons 15 and 45.) If one applies "set to 5, then add 1" and the other does the reverse, they
// hold 6 and 5. If all apply the same deterministic commands in the same order, they stay equal: this is *state machine replication*.
// Sorting by timestamp is not enough, because a replica cannot tell whether a command with an earlier timestamp is still on its way.
//
// **3. How do they agree on the order?** (Lessons 44 and 45.) By consensus: they decide the first command, then the second, and so on.
// There is no easier way, because replicas that have an agreed order can solve consensus: each submits a value, and all choose the one
// that comes first. So whatever limits consensus also limits ordering. Lesson 48 shows both directions.
//
// **4. Will they always reach a decision?** (Lesson 40.) Not in the asynchronous model. A node that waits for a silent peer may wait
// forever. If it goes ahead instead, the peer may only have been slow, and its late message may undo the attempt. FLP proves that this can
// go on forever: every safe, deterministic protocol that tolerates one crash has a run that never decides. So Raft and its predecessor
// Paxos assume partial synchrony: once messages are timely, timeouts stop guessing wrong, and an attempt can finish. Until then, they may
// be stuck, as in section 1, but they stay safe.
//
// **5. What keeps them safe when a timeout guesses wrong?** (Lessons 14 and 44.) Two servers are not enough. If each may carry on when
// the other is silent, then during a partition both do, and they may decide differently. If neither may, one crash stops the shop. So the
// shop buys a third server, and requires two for each decision. Now one may crash. And any two pairs share a server, so a later decision
// always involves a server that knows of the earlier one.
//
// Such a group is called a *quorum* ([lesson 14](../1-the-problem/14-failure-modes.ipynb)). To survive *f* crashes among *n* nodes, a
// quorum can have only *n − f* members, since the rest may never answer. Each quorum leaves out *f* nodes, so two quorums share at least *n
// − 2f*. To share one, we need *n ≥ 2f + 1*. If *f* nodes can lie, one shared node is not enough: it could tell each quorum something
// different. The quorums must share *f + 1* nodes, so that at least one is honest, and that requires *n ≥ 3f + 1*.
//
// **6. What does this cost?** (Lessons 50 and 52.) The shop's replicas can now act like a single server: each operation seems to take
// effect at one moment between its request and its response. Such a store is called *linearizable*. But a replica that is cut off cannot
// know whether the other two have sold the last item. It must either refuse to answer or risk a stale answer. That is the *CAP theorem*
// ([lesson 52](../5-consistency/52-cap-and-pacelc.ipynb)): you cannot guarantee both **c**onsistency (linearizability) and **a**vailability
// (every running replica answers) during a **p**artition. Even without a partition, asking the others takes time. Note how this differs
// from FLP, which holds even if every message arrives.
//
// **7. What if the shop will not wait?** (Lessons 33, 51, 53, 55 and 56.) Then each replica answers immediately, and they exchange updates
// later. That works well if updates can be merged in any order, like additions to a wish list. It fails for the last item in stock, which
// two replicas can each sell before hearing from the other. To prevent that, they must agree first, or let only one of them sell it. So
// ask of each *operation*, not of each database, whether it needs agreement.
//
// The picture sums up these seven steps.

// %% jupyter={"source_hidden": true}
// Drawing: how one problem leads to the next
twoRoads()

// %% [markdown]
// **8. What if the data outgrows one server?** (Lessons 20, 41 and 58.) On either road, the shop then splits it into parts, called
// *shards*. Say that a sale reduces the stock on one shard and charges the customer on another. Both changes must happen or neither: they
// form a *transaction*. A majority is no use here, because each shard holds different data and may have its own reason to refuse. So in
// *two-phase commit*, a coordinator collects a vote from *every* shard, and then announces the result. If it crashes in between, the
// shards that voted yes must wait for it. Google's database Spanner therefore replicates each shard, and the coordinator, by consensus.
//
// ### How to read a systems paper
//
// How do you find the model, the guarantee and the cost in fifteen dense pages? Don't read from front to back. Make three passes, and stop
// as soon as you have what you need. (We have adapted them from S. Keshav's [*How to Read a
// Paper*](http://ccr.sigcomm.org/online/files/p83-keshavA.pdf).)
//
// 1. **Find the claim**, in ten minutes. Read the abstract, the introduction, the headings and the conclusion. What could not be done
//    before, and what did the authors give up to do it?
// 2. **Follow one request**, in an hour. Draw the nodes, write down what each stores, and number the messages of one write and one read.
//    Collect the assumptions as you go: they are often scattered, in phrases such as "in our environment". Skip the proofs.
// 3. **Try to break it**, in an evening. At each arrow of your drawing, lose the message, delay it, or crash its sender. Find the rule
//    that saves the system. If there is none, you have found an assumption, a gap in your understanding, or occasionally a bug.
//
// Write the result in four boxes. Here they are for Dynamo, the store behind Amazon's shopping cart, which takes the road of step 7:
//
// | box | what to ask | Dynamo |
// |---|---|---|
// | **claim** | What is guaranteed, and to whom? | A shopping cart accepts writes even while servers and links fail. |
// | **assumption** | Which model, and which workload? | Nodes do not lie. Each operation touches one small object. The application can merge conflicting versions. |
// | **evidence** | A proof, a benchmark, or experience? | Measurements from production, including the time within which 99.9% of requests finish. There is no proof. |
// | **what would break it** | Which assumption fails first in *my* system? | Data that cannot be merged, such as the owner of a seat. Even in a cart, a deleted item can reappear. |
//
// The last box is the useful one, and authors rarely fill it in for you. Each kind of evidence has its own blind spot. A proof covers the
// model, not the code. A benchmark covers one workload, so check whether writes went to disk, whether anything failed during the run, and
// whether the slowest requests are reported as well as the mean. Experience shows that a design suited its owners.
//
// That is why we also read **Jepsen** reports. Kyle Kingsbury and his colleagues install a real database, inject faults, and compare what
// clients saw with what the documentation promises. In such a report, find the promise, the configuration, and the smallest example that
// violates the promise. Note the version, too: a bug may be long fixed, while a limit of the design remains.
//
// ## 3 · Five texts to read first
//
// Where should you try this method? The first two texts show what goes wrong. The next two take the road of agreement, and the last takes
// the other road. Do each text's lesson first: a paper is much easier once you have seen its protocol run.
//
// 1. Hodges, [*Notes on Distributed Systems for Young
//    Bloods*](https://www.somethingsimilar.com/2013/01/14/notes-on-distributed-systems-for-young-bloods/) (lesson 11). It has no theory,
//    which makes it the right start. Take from it that *partial* failure is what sets these systems apart, and that "it's slow" is the
//    hardest problem to debug.
// 2. Kingsbury, [*Jepsen: Redis*](https://aphyr.com/posts/283-jepsen-redis), 2013 (lesson 26). One server, the *primary*, acknowledges each
//    write before copying it to the others, and is replaced if it falls silent. A partition leaves two primaries accepting writes, and in
//    this test 56% of the acknowledged writes are lost. Take from it that replicas and automatic replacement do not add up to consensus.
// 3. Lamport, [*Time, Clocks, and the Ordering of
//    Events*](https://www.microsoft.com/en-us/research/publication/time-clocks-ordering-events-distributed-system/) (lesson 15). One event
//    comes "before" another if it could have influenced it, and simple counters can number events in that order. Don't miss the second
//    idea, which is our step 2: ordered commands let you replicate any state machine. Its algorithm tolerates no crash; the next text
//    fills that gap. Skip the physical clocks at first.
// 4. Ongaro and Ousterhout, [*In Search of an Understandable Consensus Algorithm*](https://www.usenix.org/node/184041) (lessons 44
//    and 45). The Raft paper tells you what to type. Figure 2 has the rules for elections and for the log on one page. You have
//    understood them when you can explain figure 8, in which a log entry that is stored on a majority is still overwritten.
// 5. DeCandia and others, [*Dynamo*](http://www.read.seas.harvard.edu/~kohler/class/cs239-w08/decandia07dynamo.pdf) (lesson 56). It follows
//    one business decision, never to refuse a write, through a whole design. Table 1 pairs each problem with a technique. Notice how much
//    work lands on the application.
//
// Choose one, and fill in the four boxes for it. *Going further* has fifteen more texts, and a table that leads from a symptom to a paper.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 4 · Fifteen more texts
//
// What should you read after those five? We suggest two books for reference, and fifteen shorter texts in four stages. The number after
// each title is its lesson.
//
// #### Keep two books beside you
//
// - Martin Kleppmann's [*Distributed Systems*](https://www.cl.cam.ac.uk/teaching/2122/ConcDisSys/dist-sys-notes.pdf), the free notes of
//   his Cambridge course. If you want definitions and pseudocode, start here. They go from system models through clocks and broadcast to
//   Raft, in one consistent notation. Sections 4 to 7 are the core.
// - His [*Designing Data-Intensive Applications*](https://dataintensive.net/) (DDIA). If you have to choose or run a database, start here
//   instead. Begin with chapters 5, 7 and 9 of the first edition: replication, transactions, and consistency and
//   consensus. It compares designs better than any single paper can, but it will not teach you to implement one.
//
// #### First, learn what goes wrong
//
// 6. Dean and Barroso, [*The Tail at Scale*](https://www.barroso.org/publications/TheTailAtScale.pdf) (19). If each server is slow once in
//    100 requests, a page that waits for 100 servers is slow 63% of the time. After this you will distrust every average in the papers
//    that follow.
//
// #### Second, learn how nodes agree
//
// As you read, ask: where does each protocol depend on time, and what happens if the timing is wrong?
//
// 7. Robinson, [*Consensus Protocols: Two-Phase
//    Commit*](https://www.the-paper-trail.org/post/2008-11-27-consensus-protocols-two-phase-commit/) (41). Meet the obvious protocol
//    before the clever ones. Find the moment at which a participant has voted yes, the coordinator is gone, and neither commit nor abort
//    is safe.
// 8. Robinson, [*A Brief Tour of FLP Impossibility*](https://www.the-paper-trail.org/post/2008-08-13-a-brief-tour-of-flp-impossibility/)
//    (40). Read this before the original paper. Take from it the exact statement: *some* run never decides. It does not say that such runs
//    are likely.
// 9. Lamport, [*Paxos Made Simple*](http://www.cs.utexas.edu/users/lorenzo/corsi/cs380d/past/03F/notes/paxos-simple.pdf) (42). It derives
//    each rule from the need for safety, so read §2.2 with a pencil. Look for the rule that turns the overlap of step 5 into a protocol:
//    before a node proposes a value, it asks a majority what they have accepted. If they report any proposals, it must adopt the value of
//    the highest-numbered one, because that value may already have been chosen.
// 10. Chandra, Griesemer and Redstone, [*Paxos Made
//     Live*](https://static.googleusercontent.com/media/research.google.com/en//archive/paxos_made_live.pdf) (43). This is the cure for
//     thinking that the protocol is the hard part. List what the authors had to add: handling corrupt disks, leases, snapshots, changes of
//     membership, and a great deal of testing.
// 11. Burrows, [*The Chubby lock service*](http://static.googleusercontent.com/media/research.google.com/en//archive/chubby-osdi06.pdf)
//     (49). Most applications should use consensus through a small service rather than implement it, and §2.1 explains why. Then read how
//     Google's developers really used it: above all, to look up the addresses of other services.
// 12. Kingsbury, [*Jepsen: etcd 3.4.3*](https://jepsen.io/analyses/etcd-3.4.3), 2020 (47, 49). etcd is a similar service, built on Raft.
//     Its reads and writes passed the test, yet two clients could both believe that they held one of its locks, because a client can lose
//     its lock without noticing. The remedy is a *fencing token*: each new holder gets a higher number, and the protected resource rejects
//     numbers lower than one that it has seen.
//
// #### Third, learn what you can do without agreement
//
// Ask: which operations have to wait for a distant server, and what may the others return?
//
// 13. Kingsbury, [*Jepsen: Cassandra*](https://aphyr.com/posts/294-jepsen-cassandra), 2013 (56). Cassandra adopted much of Dynamo, but of
//     two conflicting writes it keeps only the one with the later timestamp. If two clients read a value, change it and write it back, one
//     change disappears, even with quorums. This is a *lost update*. Updates that merge, such as additions to a set, fare much better.
// 14. Terry, [*Replicated Data Consistency Explained Through
//     Baseball*](https://www.microsoft.com/en-us/research/publication/replicated-data-consistency-explained-through-baseball/) (51). It
//     explains six guarantees with one game's score. The umpire and the reporter read the same data and need different ones, so
//     consistency is a choice for each reader.
// 15. Kleppmann, [*A Critique of the CAP Theorem*](https://arxiv.org/abs/1509.05393) (52). Read this instead of anything that says "pick
//     two of three". It offers a better question: does this operation's latency grow with the network's delay?
// 16. Bailis and others, [*Highly Available Transactions*](http://www.bailis.org/papers/hat-vldb2014.pdf) (53). Which guarantees can a
//     replica give to transactions while it is cut off? It can hide the writes of unfinished transactions (*read committed*). It cannot
//     prevent lost updates, so it cannot make transactions behave as if they ran one at a time (*serializability*).
// 17. Kingsbury, [*Jepsen: PostgreSQL 12.3*](https://jepsen.io/analyses/postgresql-12.3), 2020 (50b). With one server and no faults, a
//     mature database still violated serializability, because of a bug that has since been fixed. Learn how the report proves this: if two
//     transactions each miss the other's write, neither can have run first.
//
// #### Last, watch the ideas combine
//
// Ask: which job does each system leave to the application, and how does the next one take it over?
//
// 18. Ghemawat, Gobioff and Leung, [*The Google File System*](https://pdos.csail.mit.edu/6.824/papers/gfs.pdf) (20). It is the best
//     example of designing for one workload: huge files that mostly grow by appending. See how much one master and weak guarantees
//     simplify, then read [*GFS: Evolution on Fast-forward*](https://queue.acm.org/detail.cfm?id=1594206) for what they cost.
// 19. Chang and others, [*Bigtable*](http://static.googleusercontent.com/media/research.google.com/en//archive/bigtable-osdi06.pdf) (23).
//     It builds a table of small records on GFS and Chubby, and so needs no replication protocol of its own within a cluster. Its
//     transactions cover only one row.
// 20. Corbett and others, [*Spanner*](https://static.googleusercontent.com/media/research.google.com/en//archive/spanner-osdi2012.pdf)
//     (58). It comes last because it uses nearly everything: Paxos within a shard, two-phase commit across shards, and clocks with a known
//     error. Take from it *commit wait*: a commit is held back until its timestamp is certainly in the past.
//
// #### What to postpone, and what comes next
//
// Postpone Lamport's first Paxos paper, *The Part-Time Parliament*, whose allegory gets in the way. Postpone three-phase commit, which is
// unsafe under partitions. Postpone Byzantine faults unless your nodes belong to parties that distrust each other.
//
// <details><summary>Seven papers with the theory behind section 2</summary>
//
// Step 4 took one way around FLP, partial synchrony. There are two others. You can assume a *failure detector*, a service that reports
// crashes and eventually stops making mistakes. Or nodes can toss coins to choose between *values*, and settle for a decision with
// probability 1. Raft's random timeouts are not such coins: as section 1 showed, they do not help against slow messages.
//
// These papers are not in the catalogue:
//
// | for step | read | to learn |
// |---|---|---|
// | 2 | Schneider, *Implementing Fault-Tolerant Services Using the State Machine Approach*, 1990 | what replication requires, whichever protocol provides the order |
// | 4 | Dwork, Lynch and Stockmeyer, *Consensus in the Presence of Partial Synchrony*, 1988 | how to be safe always, and live when the network is timely |
// | 4 | Chandra and Toueg, *Unreliable Failure Detectors for Reliable Distributed Systems*, 1996 | how unreliable a detector may be and still allow consensus |
// | 5 | Castro and Liskov, *Practical Byzantine Fault Tolerance*, 1999 | a working protocol with 3*f* + 1 replicas |
// | 6 | Herlihy and Wing, *Linearizability*, 1990 | the definition, and why you can check each object separately |
// | 6 | Attiya, Bar-Noy and Dolev, *Sharing Memory Robustly in Message-Passing Systems*, 1995 | that linearizable reads and writes need only majorities, not consensus; compare-and-set does need it |
// | 7 | Shapiro and others, *Conflict-free Replicated Data Types*, 2011 | the conditions under which replicas converge without coordination |
//
// </details>
//
// ### 5 · If something has gone wrong
//
// What should you read when a real system misbehaves? Most failures have been seen before and have a name. Find your symptom in the table,
// reproduce it in the lesson listed beside it, and then read how others dealt with it. One symptom can have several causes, so treat each
// row only as a first guess.
//
// | what you see | what to search for | lesson | then read |
// |---|---|---|---|
// | A customer is charged twice after a timeout | at-least-once delivery, idempotence | [13](../1-the-problem/13-rpc-and-threads.ipynb), [60](../5-consistency/60-lab-kv.ipynb) | *Life beyond Distributed Transactions* |
// | The logs show a response before its request | clock skew, happened-before | [15](../1-the-problem/15-time-and-clocks.ipynb) | *There is No Now* |
// | After one cache server is added, nearly every lookup misses | consistent hashing | [18](../1-the-problem/18-consistent-hashing.ipynb) | *Consistent Hashing and Random Trees* |
// | Every server is fast on average, but most pages are slow | tail latency, hedged requests | [19](../1-the-problem/19-queues-and-tails.ipynb) | *The Tail at Scale* |
// | The outage goes on although its cause is gone | metastable failure, retry storm | [19b](../1-the-problem/19b-overload.ipynb) | *Metastable Failures in Distributed Systems* |
// | The broken server gets the most traffic | least loaded, outlier ejection | [19c](../1-the-problem/19c-load-balancing.ipynb) | *The power of two random choices* |
// | Healthy nodes keep being declared dead | failure detector, false positive | [31](../3-gossip/31-swim.ipynb) | *SWIM* |
// | Rows stay locked while a third machine is down | two-phase commit, blocking | [41](../4-consensus/41-commit-protocols.ipynb) | *Consensus Protocols: Two-Phase Commit* |
// | The cluster holds one election after another | split vote, election timeout, pre-vote | [44](../4-consensus/44-raft-election.ipynb), [47](../4-consensus/47-raft-in-the-wild.ipynb) | *Managing Critical State* |
// | Two workers hold the same lock | lease, fencing token | [49](../4-consensus/49-coordination-services.ipynb) | *The Chubby lock service* |
// | Transactions hang while every server is idle | distributed deadlock, wound-wait | [50c](../5-consistency/50c-concurrency-control.ipynb) | *Concurrency Control in Distributed Database Systems* |
// | A user saves a change, reloads, and sees the old value | replication lag, read your writes | [51](../5-consistency/51-baseball.ipynb) | *Replicated Data Consistency Explained Through Baseball* |
// | The search index and the database disagree for good | dual write, outbox, change data capture | [54b](../5-consistency/54b-two-stores.ipynb) | *Using logs to build a solid data infrastructure* |
// | Of two concurrent updates, one silently disappears | last writer wins, vector clock | [56](../5-consistency/56-dynamo-and-cassandra.ipynb) | *Dynamo* |
// | The cache stays wrong, or the database is swamped when a key is deleted | stale set, thundering herd | [57](../5-consistency/57-memcache.ipynb) | *Scaling Memcache at Facebook* |
// | Acknowledged writes are missing after a failover | split brain, asynchronous replication, fencing | [26](../2-filesystems/26-replication-and-failover.ipynb) | *Jepsen: Redis* |
//
// The course keeps a catalogue of its texts, printed in appendix B. To get a link from it, call `Readings.about` with some words from the
// title, an author's name or a lesson number.

// %%
Readings.about("tail at scale")

// %% [markdown]
// ### 6 · Plan your reading
//
// #### If you have two hours
//
// What fits into one evening? The next cell picks unread texts from the lessons that you have finished, shortest first, by our estimate of
// their reading time. Edit its first two lines whenever you come back.

// %%
var finished = List.of("11", "15", "19", "20");          // lessons
var alreadyRead = List.of("There is No Now");            // titles
knob("minutes", List.of(30, 60, 90, 120, 180, 240),
        minutes -> evening(minutes, finished, alreadyRead)).at(120)

// %% [markdown]
// #### Which lessons come first
//
// Choose a lesson to see what leads up to it. The arrows come from the *Needs* row at the top of each lesson. They suggest an order of
// study and include some optional background; they do not say that one protocol is built on another. Every lesson is drawn after
// all that it needs; arrows that would skip a step are left out.

// %%
knob("lesson", List.of("23", "33", "46", "49", "56", "58", "60", "61"),
        number -> Lessons.before(number).title("What to study before lesson " + number)
                .subtitle("read along the arrows; lesson 00 is left out")).at("61")

// %% [markdown]
// You can also look forwards from a lesson that you have just finished. Some of the later lessons have other prerequisites, too.

// %%
var justFinished = "45";
Lessons.after(justFinished).title("Where lesson " + justFinished + " leads")
        .subtitle("each arrow leads to a lesson that uses the one before it")

// %% [markdown]
// ### 7 · Test yourself
//
// How do you keep what you have read? Rereading feels like learning, but recalling an answer does more for your memory. Doing so at
// intervals of several days is called **spaced repetition**. The next cell asks six questions from lessons that you read on earlier days;
// those that you miss come back tomorrow, and the others at growing intervals.

// %%
review()

// %% [markdown]
// ### 8 · Treasure hunts
//
// What would other teachers have you read? The next cell lists the texts that belong to no other lesson, among them several reading lists,
// courses and blogs. To help you get to know those, the table below it gives you something to find in most of them.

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
// | Martin Kleppmann's blog | the post that lesson 52 assigns, and the one about locks that lesson 49 discusses |
// | 15-440 and CSEP 552 | a topic that one of them covers and this course does not |
//
// To check whether a text is in the catalogue, call `Readings.has`. The catalogue omits texts that a lesson only mentions, for example
// under *Further*, so check the lessons, too.

// %%
Readings.has("The Google File System")

// %% [markdown]
// <details><summary>Answers to the hunts that have a single right answer</summary>
//
// The heading without a counterpart is "Conflict-free data structures"; lesson 33 builds such a structure and links to a study of them.
// The impossibility results are CAP (lesson 52) and FLP (lesson 40). MIT's labs match lessons 22, 46, 60 and 61. Lesson 55 assigns
// "Eventually Consistent - Revisited", and lesson 52 assigns "Please stop calling databases CP or AP". The post about locks
// is "How to do distributed locking".
// </details>
//
// ### Five questions
//
// 1. FLP assumes that no message is lost. Does it apply to a network that loses messages?
// 2. A vendor says that its database is linearizable and that every replica always answers. Which assumption do you look for?
// 3. Why can consensus go ahead with a majority, while a transaction across shards needs them all?
// 4. How many nodes does consensus need to survive two crashes? And two liars?
// 5. A paper proves its protocol correct, and Jepsen finds lost writes in the product. Can both be right?
//
// <details><summary>Short answers</summary>
//
// 1. Yes. Such a network can also produce all the runs in which nothing is lost, including the one that never decides.
// 2. That the network never partitions. Otherwise the claim contradicts the CAP theorem.
// 3. Replicas hold the same data, so some can speak for the rest. Each shard holds different data and may have its own reason to refuse.
// 4. Five and seven, in the partially synchronous model.
// 5. Yes. The code may differ from the protocol, or the faults may be outside the proof's model.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | spaced repetition | reviewing what you have learned by answering questions about it again after some days |
//
// ### Further
//
// - Take the oldest paper that you have read. Which of its assumptions no longer hold?
// - Add a row to the table in section 5 for a failure that you have seen yourself. Can you reproduce it in a cell?
// - Is a text missing? Adding it takes one line in `lib/course/src/main/resources/distsys/room/readings.txt`, and a link to it in its lesson.

// %% [markdown]
// ### Appendix A · Practise following a run
//
// The second pass through a paper asks who learns what from whom. You can practise that on questions generated from a run. Here, four
// bidders at an auction each remember the highest bid they know of. Now and then one raises it and tells a random other bidder.

// %%
class Bidder extends Node<Object> {
    record Bid(int price) {}
    record MyTurn() {}                     // a timer
    int best;                              // the highest bid I know of

    @Override protected void start() {
        after(ms(10 + random().nextInt(200)), new MyTurn());
    }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Bid(int price)) {
            best = Math.max(best, price);
        } else {
            best += 1 + random().nextInt(9);
            send(anyPeer(), new Bid(best));
            after(ms(50 + random().nextInt(200)), new MyTurn());
        }
    }
}

// %%
var quiz = Quiz.about(cluster(4, Bidder::new).seed(3).run(ms(700)));
quiz.questions()

// %% [markdown]
// Write your answers between the quotation marks. Give the number of an event, such as `"#23"`, unless the question asks for something
// else. Then try `Quiz.about(run)` on a run of your own.

// %%
quiz.answers("", "", "")

// %% [markdown]
// ### Appendix B · The whole catalogue

// %%
Readings.about()

// %% tags=["check"]
{
    assert !hasLeader(elections(200)) && !hasLeader(elections(400)) && elections(200).lost() == 0 : "slow messages";
    assert elections(5).spans("role").stream().anyMatch(s -> s.is(Role.LEADER) && s.from().toMillis() < 350) : "fast messages";
    assert hasLeader(cluster(3, () -> new Raft(distsys.algo.raft.Options.PAPER.withElectionTimeout(ms(1500), ms(3000))))
            .latency(constant(ms(200))).run(seconds(10))) : "a longer timeout";
    for (int f = 1; f <= 5; f++) for (int n = f + 1; n <= 20; n++) {
        int shared = 2 * (n - f) - n;                  // what two groups of n - f must have in common
        assert shared >= 1 == n >= 2 * f + 1 && shared >= f + 1 == n >= 3 * f + 1 : n + " nodes, " + f + " faults";
    }
    assert Math.round(100 * (1 - Math.pow(0.99, 100))) == 63 : "the tail";

    var path = List.of("Notes on Distributed", "Jepsen: Redis", "Time, Clocks", "The Tail at Scale", "Consensus Protocols: Two",
            "A Brief Tour", "Paxos Made Simple", "In Search of", "Paxos Made Live", "The Chubby", "Jepsen: etcd", "Dynamo",
            "Jepsen: Cassandra", "Replicated Data", "A Critique", "Highly Available", "Jepsen: PostgreSQL", "The Google File", "Bigtable",
            "Spanner: Google");
    assert path.size() == 20 : path;
    for (var title : path) assert Readings.all().stream().anyMatch(text -> text.title().startsWith(title)) : title;
    for (var title : List.of("Designing Data-Intensive", "lecture notes, University of Cambridge", "Life beyond Distributed",
            "There is No Now", "Consistent Hashing and Random Trees", "SWIM: Scalable", "Managing Critical State", "Scaling Memcache")) {
        assert Readings.has(title).startsWith("It is here") : title;
    }
    var planned = fitting(120, finished, alreadyRead);
    assert !planned.isEmpty() && planned.stream().mapToInt(text -> text.minutes()).sum() <= 120 : planned;
    assert Lessons.before("61").states().containsAll(List.of("44", "45", "46", "60")) : "the map";
    assert Lessons.before("61").states().reversed().subList(0, 3).equals(List.of("13", "14", "26")) : "prerequisites come first";
    assert !Lessons.before("44").states().contains("01") : "Raft does not build on CAP";
    assert Lessons.after("45").states().containsAll(List.of("46", "60", "61")) : "the labs";
}
