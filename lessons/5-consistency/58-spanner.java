// %% [markdown] tags=["edition:6"]
// # 58 · Spanner
//
// **Can clocks that are never exactly right put transactions in the right order?**
//
// Dynamo accepts conflicting writes, and leaves them to the programmer. Google's Spanner makes the opposite choice. It spreads a database
// over continents, yet its transactions behave as if they ran one at a time on a single machine. Spanner orders them by clock time, which
// is easy to get wrong. Here Ann buys a gift card in shop A and telephones Bob, who pays with it in shop B. Each shop gives its sale a
// timestamp from its own clock, marked @.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.ClockBars.*;
import static distsys.figures.SpannerFigures.*;
import static distsys.figures.TrueTimeFigures.*;
import distsys.algo.spanner.*;
import distsys.algo.spanner.GroupLeader.*;
import distsys.algo.spanner.Spanserver.Places;
import distsys.run.Fault;

lesson("58-spanner")

// %% jupyter={"source_hidden": true}
// Drawing: a gift card is spent before it is sold
spentBeforeSold()

// %% [markdown]
// The card is sold first, but its receipt says 17 ms, while the payment's says 14. No server has failed and no message was lost. Shop A's
// clock is just 6 ms fast.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 40–80 min · the paper 75 min |
// | **Needs** | [15](../1-the-problem/15-time-and-clocks.ipynb): clocks · [41](../4-consensus/41-commit-protocols.ipynb): two-phase commit · [45](../4-consensus/45-raft-log.ipynb): replicated logs · [50b](50b-isolation-levels.ipynb): snapshots and locks |
// | **Goals** | prove that Spanner's timestamps follow real time; trace a transaction across shards; say when a replica may answer a read; write a leader that does all this |
// | **Assumptions** | network: delays, no loss · processes: no crashes · timing: clock error has a known bound · transactions: in our runs, no two write the same row |

// %% [markdown]
// ## 1 · A gift card is spent before it is sold
//
// Why do the timestamps matter? Because reports depend on them. To see all shops as they were at one moment, you ask each for its sales up
// to the same timestamp. Such a report needs no locks, so no shop has to stop selling.
//
// Bob tries that at the end of the picture. His receipt says 14, so he asks shop A for its sales up to 14, and finds nothing. According to
// the database, he has paid with a card that had not been sold.
//
// Every message takes 1 ms, even the phone call. Can one slow message make the report right? Click a message to delay it.
//
// <details><summary>Answer</summary>
//
// Yes. If Ann's receipt, the phone call or Bob's payment takes 5 ms longer, shop B's clock has passed 17 when he pays. Of these three,
// the database controls the receipt. Remember that: it is Spanner's whole trick.
// </details>
//
// Timestamps do put the transactions in one order. But that is not enough, because "payment, then sale" is an order too. We also want
// **external consistency**: if one transaction ends before another begins in real time, the first has the smaller timestamp. The two
// together give us the strict serializability of [lesson 50b](50b-isolation-levels.ipynb).
//
// Could a Lamport clock ([lesson 15](../1-the-problem/15-time-and-clocks.ipynb)) do that? It could if Ann paid herself, because her program
// could pass A's timestamp on to B, which would pick a larger one. But the phone call is outside the system. No server sees it, so as far
// as the database can tell, Ann and Bob have nothing to do with each other.
//
// One central server could hand out all timestamps, but then every transaction on earth would need a round trip to it. Spanner uses the
// one thing that Ann and Bob already share: real time.
//
// ## 2 · How long is the commit wait?
//
// Shop A's mistake was to treat its clock as exact. Suppose that it knew its clock to be at most 4 ms fast or slow. When the clock shows
// 14, it could then say two things for certain: *it is not later than 18*, and *anything before 10 has passed*.
//
// Spanner's clock, **TrueTime**, answers in just this way. It returns an interval, `[earliest, latest]`, and guarantees that the true time
// is inside it. Half its width, here 4 ms, is the uncertainty **ε** (epsilon). Google keeps ε small, typically between 1 and 7 ms in the
// 2012 paper, with time servers that have GPS receivers or atomic clocks.
//
// Which time in the interval should a sale get? Let's take `latest`, so that Bob's timestamp can never be too early. But then Ann's may
// lie in the future, and Bob might pay before that time has come. So the shop also holds back her receipt for a while.

// %%
class Shop extends Node<Object> {
    final int errorMs, waitMs;         // a real machine would not know its error
    final TreeMap<Long, String> sold = new TreeMap<>();      // by timestamp, in µs
    record WaitOver(NodeId client, String sale, long stamp) {}
    Shop(int errorMs, int waitMs) { this.errorMs = errorMs; this.waitMs = waitMs; }

    long clock() { return now().plusMillis(errorMs).toNanos() / 1_000; }
    long latest() { return clock() + 4_000; }                // ε = 4 ms

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Commit request -> after(ms(waitMs),
                    new WaitOver(from, request.transaction(), latest()));
            case WaitOver(NodeId client, String sale, long stamp) -> {
                sold.put(stamp, sale);                       // visible from now on
                send(client, new Committed(sale, stamp));    // the receipt
            }
            case ReadAt(long at) ->    // a report: all sales up to this timestamp
                send(from, new Found(at, List.copyOf(sold.headMap(at, true).values())));
            default -> {}
        }
    }
}

// %% [markdown]
// How long is "a while"? It has to be enough for any two clocks that are at most 4 ms off, however fast the messages travel.

// %%
var question = "After assigning a timestamp, how long must a shop wait to be safe "
        + "whatever the clocks show?";
predict(question, "", "4 ms", "8 ms", "16 ms")

// %% [markdown]
// Here are Ann and Bob at two such shops. Drag the clocks' intervals, and watch the timestamps move with them. Then turn on each wait, and
// try to get the wrong order again.

// %% jupyter={"source_hidden": true}
// Drawing: two clocks to drag, and a run of the two shops for each position
dragTheClocks(Shop::new)

// %% [markdown]
// As the picture starts, the card's timestamp lies beyond the end of Ann's bar. That leaves time for Bob to pay, and to get a smaller one.
// Waiting stretches her bar, and so pushes his payment later.

// %% jupyter={"source_hidden": true}
// The answer to the prediction: the shortest wait with no wrong order
reveal(question, shortestSafeWait(Shop::new))

// %% [markdown]
// A shop must wait for 8 ms, which is 2ε. Why twice? Suppose that A's clock is the full 4 ms fast. A adds another 4 ms to get `latest`,
// so the card's timestamp is 8 ms in the future. If B's clock is the full 4 ms slow, its `latest` is exactly the true time, and needs those
// 8 ms to catch up. A cannot tell whether this is the case, so it must always wait as if it were.
//
// <!-- end of reveal -->
//
// A real ε varies, so Spanner does not wait for a fixed time. It watches the clock until the timestamp has certainly passed. That gives us
// its two rules:
//
// 1. **Start rule.** After the commit request has arrived, the server reads TrueTime and picks a **commit timestamp** s of at least
//    `latest`. So s is never earlier than the true time at which the request arrived.
// 2. **Commit wait.** No client may see the transaction's receipt or its writes until the server's `earliest` is greater than s. So s is
//    always in the past when a client learns of it.
//
// Why hide the writes as well as the receipt? If they were visible, Bob could learn of the card from a report instead of from Ann, and pay
// while s is still in the future.
//
// ### Why are the two rules enough?
//
// Here are Ann and Bob again, now with both rules. Look at where each timestamp falls.

// %% jupyter={"source_hidden": true}
// Drawing: the same shops with commit wait, and clocks that can leave their bounds
dragTheClocksFurther(Shop::new)

// %% [markdown]
// The start rule keeps a timestamp from falling before its transaction's bar, and commit wait keeps it from falling after. So **every
// timestamp is a true time within its own transaction**, like a linearization point in [lesson 50](50-consistency-models.ipynb). If one
// transaction ends before another begins, their timestamps must therefore be in that order too:
//
// > Ann's timestamp (18) < her transaction ends (20) < Bob's begins (21) ≤ his timestamp (23)
//
// The shops have exchanged no message, and never compared their clocks. The proof needs only that each interval contains the true time. If
// ε is large but honest, it still holds, and commits only get slower.
//
// The real danger is a clock that is further off than it admits. *Try it:* drag A's interval all the way to the right and B's to the left,
// so that both miss the true time. The timestamps are now in the wrong order, and neither shop reports an error.

// %% [markdown]
// ### Your turn: commit wait
//
// Write `MyLeader`, the server of one shop. In Spanner it would lead a *group* of replicas, hence its base class, `GroupLeader`. That class
// handles messages and locks, while you choose the timestamps and decide when to answer. All times are `long` values in microseconds. You
// are not told ε, which differs from run to run but is constant within one.
//
// **Stage 1.** Follow the start rule and commit wait, and wait no longer than necessary. You need two methods: `commit` is called when a
// transaction is ready for its timestamp, and `look` is called after each of your other methods and whenever you ask for it. Ignore the
// parameter `prepared` and the other three methods for now.
//
// Several transactions may be waiting at the same time, so keep their timestamps in `coming`. Keep their names in `mine`, the transactions
// that your leader *coordinates*. To remove names inside a loop, iterate over `List.copyOf(mine)`.
//
// | you can call | effect |
// |---|---|
// | `earliest()`, `latest()` | the true time is between them; both advance at the rate of the true time |
// | `lookAgain(micros)` | calls `look()` just after this delay, or right away if it is negative; earlier requests still get their calls |
// | `release(transaction, stamp)` | makes the writes visible in this group, and releases the locks; call it once |
// | `reply(transaction, stamp)` | sends the receipt; call it once |

// %%
class MyLeader extends GroupLeader {
    // Transactions not yet released here, each with its smallest possible timestamp
    final Map<String, Long> coming = new TreeMap<>();
    final Set<String> mine = new TreeSet<>();      // those that this leader coordinates
    final List<Read> reads = new ArrayList<>();    // stage 3: not answered yet

    @Override protected long prepare(String transaction) {
        // BEGIN SOLUTION
        // Keep the promise: reads at or after it must wait for the outcome.
        coming.put(transaction, latest());
        return coming.get(transaction);
        // END SOLUTION
    }

    @Override protected void commit(String transaction, List<Long> prepared) {
        // BEGIN SOLUTION
        // The start rule: only latest() is never behind the true time.
        long stamp = latest();
        // Each participant relies on a timestamp no smaller than its promise.
        for (long promise : prepared) stamp = Math.max(stamp, promise);
        coming.put(transaction, stamp);
        mine.add(transaction);
        // Time passing does not call look(), so ask for a call when the wait ends.
        lookAgain(stamp - earliest());
        // END SOLUTION
    }

    @Override protected void committed(String transaction, long stamp) {
        // BEGIN SOLUTION
        coming.remove(transaction);
        // The coordinator has already waited for this timestamp to pass.
        release(transaction, stamp);
        // END SOLUTION
    }

    @Override protected void read(Read read) {
        // BEGIN SOLUTION
        // Until its time has passed, a new transaction could still belong in it.
        reads.add(read);
        lookAgain(read.at() - earliest());
        // END SOLUTION
    }

    @Override protected void look() {
        // BEGIN SOLUTION
        for (String transaction : List.copyOf(mine)) {
            long stamp = coming.get(transaction);
            if (earliest() <= stamp) continue;     // the commit wait
            // The timestamp has certainly passed, so any transaction that begins
            // after a client learns of this one gets a larger timestamp.
            mine.remove(transaction);
            coming.remove(transaction);
            release(transaction, stamp);
            reply(transaction, stamp);
        }
        for (Read read : List.copyOf(reads)) {
            // An answer must stay true: wait while a new or an open transaction
            // could still appear at or before this time.
            if (earliest() <= read.at() || coming.values().stream()
                    .anyMatch(least -> least <= read.at())) continue;
            reads.remove(read);
            answer(read);
        }
        // END SOLUTION
    }
}

// %%
grade("58-commit-wait", MyLeader.class)

// %% [markdown]
// ## 3 · Where is the data? Shards and Paxos groups
//
// Spanner's data is too large for one machine, so its rows are divided into shards. Our two shops stand for two shards, and so far each has
// been a single server. But Spanner must survive the loss of a whole data centre, so it keeps replicas of each shard in several of them.
//
// The replicas of one shard form a **Paxos group**. Paxos is the consensus protocol from the last unit's wrap-up, and here you can think of
// it as Raft ([lesson 45](../4-consensus/45-raft-log.ipynb)): a leader appends an entry to its log and waits until a majority has stored
// it, and all replicas apply the entries in the same order. Here is Ann's purchase again, inside shop A.

// %% jupyter={"source_hidden": true}
// Drawing: one sale in a Paxos group
saleInAGroup()

// %% [markdown]
// Ann now has two things to wait for. But the clock keeps running while the entry travels, so her commit need only take the *longer* of the
// two waits, not their sum. With ε = 4 ms and a round trip of 30 ms to a majority, the commit wait costs nothing extra.
//
// Spanner adds one rule to the log, on which readers will depend: **each entry gets a larger timestamp than the one before**. So once the
// log has reached 18, no sale can turn up with 17. (The exception is a sale that spans groups and is still undecided, which section 5 deals
// with.)
//
// The rule holds even when the leader changes. A leader has a *lease*, a permission to lead for a fixed time ([lesson
// 20](../2-filesystems/20-google-file-system.ipynb)), and assigns only timestamps within that time. The next lease begins only when
// TrueTime says that the old one has certainly ended.
//
// ## A good place for a break
//
// You can now put writes in real-time order without any message between the shops. The second sitting extends that to transactions that
// span shards, and then collects the reward: reads without locks.
//
// ## 4 · What if a transaction spans groups? Two-phase commit
//
// Bob buys a lamp in shop A and its bulb in shop B, and wants both or neither. He reads that each shop has five in stock, and wants to
// write four. For such a **read-write transaction**, Spanner uses two tools that you know. Two-phase locking
// ([lesson 50b](50b-isolation-levels.ipynb)) locks each row that he reads or writes, and keeps the locks until he has finished. Two-phase
// commit ([lesson 41](../4-consensus/41-commit-protocols.ipynb)) makes both groups commit or neither.
//
// The new question is which timestamp the purchase gets. If B chose 15 and A chose 20, a report at 17 would find half a purchase. So the
// coordinator, A, must choose one timestamp for both.
//
// But B needs a say. Suppose that it has used timestamps up to 14, and has answered reports up to then. A purchase at 12 would make those
// answers wrong. So B's vote says, "Yes, but not before 15." This lower limit is its **prepare timestamp**.

// %% jupyter={"source_hidden": true}
// Drawing: two-phase commit across two Paxos groups
purchaseInTwoGroups()

// %% [markdown]
// The coloured arrows show the one timestamp, 20, spreading from the coordinator. Had B prepared at 24, A would have had to pick at least
// 24, and wait longer. Here is the whole protocol:
//
// 1. **Lock.** The client reads from the leaders, which take read locks, and keeps its writes in a buffer. To commit, it sends the writes
//    to the coordinator, which asks the participants to prepare. (The real Spanner saves a hop here: its client asks them directly.) Each
//    leader takes write locks.
// 2. **Prepare.** Each participant picks a prepare timestamp larger than any that it has used, logs it through Paxos, and sends it as its
//    yes vote.
// 3. **Decide.** With all votes in, the coordinator picks the commit timestamp s, and logs it through Paxos. It must be at least every
//    prepare timestamp, at least the coordinator's `latest` when the request arrived (the start rule), and larger than any timestamp that
//    the coordinator has used. If a vote is missing for too long, the coordinator aborts instead.
// 4. **Apply.** After the commit wait, the coordinator applies its writes at s, unlocks, and tells the client and the participants. They
//    log the outcome, apply their writes at the same s, and unlock.
//
// Notice that Bob gets his timestamp while he holds all his locks. If Ann wants a lamp too, she gets the lock only after shop A has used
// his timestamp, so steps 2 and 3 make hers larger. That is why transactions behave as if they had run one at a time, in timestamp order.
//
// And what if the coordinator crashes? In lesson 41, that blocked all who were in doubt. Here every vote and decision is in a replicated
// log, so a new leader reads it and carries on. Only a group that has lost its majority blocks the others for long: in a partition, Spanner
// chooses consistency over availability.
//
// The price of all this logging is that Bob holds his locks through two rounds of Paxos before he hears anything. A transaction within one
// group has no votes to collect, and needs only one round.
//
// ### Stage 2: several groups
//
// Your leader now coordinates some transactions and participates in others. The base class sends the messages of two-phase commit, and no
// transaction aborts.
//
// - `prepare` is called at a participant, and returns its prepare timestamp, which the check calls a *promise*. Just return `latest()`.
//   Unlike Spanner's leader, yours need not exceed every timestamp that it has used, because it keeps no log and no two transactions write
//   the same row.
// - `commit` is called at the coordinator, with all the promises in `prepared`. Its timestamp must respect them. Only the coordinator calls
//   `reply`, which also tells the participants.
// - `committed` is then called at each participant, which must make the writes visible with the same timestamp, without delay. The
//   coordinator has already waited for that time to pass.

// %%
grade("58-commit-wait", MyLeader.class)

// %% [markdown]
// ## 5 · Reading without locks
//
// You may wonder why Spanner needs clocks at all. As lesson 50b said, two-phase locking and two-phase commit use none, and already make
// transactions strictly serializable, across any number of shards. The catch is that *every* transaction must then take locks at the
// leaders, even one that only reads. What the clocks add is a timestamp for each transaction, in the same order that the locks enforce.
// With it, a transaction that only reads gets the same guarantee without any locks.
//
// To see how, suppose that a report, the *audit*, counts the stock in every shop. With read locks it would stop all sales. Could it just
// read the newest data? It might find 5 lamps just before Bob's purchase, and 4 bulbs just after it, which is lesson 50b's read skew.
//
// The cure is a snapshot, as it was there: keep the old versions for a while, each under its transaction's timestamp. The audit then picks
// **one timestamp t and reads every group at t**, taking each row's newest version up to t.

// %% jupyter={"source_hidden": true}
// Drawing: an audit reads both shops at one timestamp, while Bob buys
auditDuringAPurchase()

// %% [markdown]
// Because the purchase has the same timestamp in both groups, the audit sees all of it or none of it. Bob does not have to wait, and
// neither of them can abort the other.
//
// ### Which timestamp should a read use?
//
// For a report about yesterday, the client simply names the time. That is a **snapshot read**. But usually we want the present: a
// **read-only transaction** must see every transaction that has already ended, and Spanner has to pick t for it.
//
// Would the reader's own clock do? Ann's card has timestamp 18, and she has her receipt at true time 20. If an audit then begins on a clock
// that is 3 ms slow, it reads at 17 and misses the card. So the audit follows the start rule and takes its `latest`, 21. That is always
// late enough, because `latest` is never behind the true time, and commit wait has put every finished transaction's timestamp in the past.
//
// ### Which replica may answer, and when?
//
// A read that needs no locks does not need the leader either, so a follower in the reader's own data centre can answer it. That matters,
// because reads are the common case: in one day, Google's advertising database F1 served over 300 reads per commit.
//
// But a follower may lag. Before it answers a read at t, it must be sure that no write with a timestamp up to t is still to come. The
// timestamp up to which it is sure of that is its **safe time**, and our third rule is that *a read at t waits until t ≤ safe time*.
//
// How can a follower be sure about what it has not received? Remember that timestamps grow along the log, which it applies in order. Once
// it has applied an entry with timestamp 18, all later entries have larger ones. So as long as every sale stays within one group, its safe
// time is simply 18.

// %%
class Follower extends Node<Object> {
    final TreeMap<Long, String> sold = new TreeMap<>();
    final List<Read> reads = new ArrayList<>();      // each: a reader and a timestamp
    long safeTime;

    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Committed(String sale, long stamp)) {   // the next entry
            if (!sale.equals("no-op")) sold.put(stamp, sale);      // a no-op is empty
            safeTime = stamp;
        }
        if (msg instanceof ReadAt(long at)) reads.add(new Read(from, at));
        for (Read read : List.copyOf(reads)) {
            if (read.at() > safeTime) continue;      // RULE 3: safe time
            var sales = List.copyOf(sold.headMap(read.at(), true).values());
            send(read.reader(), new Found(read.at(), sales));
            reads.remove(read);
        }
    }
}

// %% [markdown]
// Let's delay the leader's entries by 20 ms, so that the audit's read at 21 reaches the follower before the card does.

// %%
ruleSwitch(3, () -> lateEntries(Follower::new, ms(20)))
        .check("the audit finds the card", run -> findsCard(run))
        .show(run -> auditLanes(run))

// %% [markdown]
// Without the rule, the read is stale. With it, notice that the follower goes on waiting even after the card has arrived: for all it knows,
// an entry with timestamp 20 is still on its way. Only a later entry can settle that, so an idle leader must tell its followers that time
// has moved on. Ours logs an empty entry, a *no-op*.
//
// ### What if a transaction is prepared but undecided?
//
// Now for the exception. A sale that spans groups *can* turn up with a timestamp that the log has already passed, because another group
// chooses it. In section 4, B prepared Bob's purchase at 15, and A chose 20. Suppose that this outcome is slow to arrive, and B meanwhile
// logs another sale at 40. The outcome then comes later in B's log, but the purchase must still take effect at 20. So having reached 40 did
// not make it safe to answer a read at 30.
//
// Here is a run with such a slow outcome, and with slightly different timestamps. Both leaders overlook the danger, and answer a read as
// soon as its timestamp has certainly passed.

// %% tags=["recorded"]
// Recorded: leaders that ignore prepared transactions when they answer a read
var half = audited(IgnoresPrepared::new, ms(20)).seed(7).run();
assert isHalf(half);
purchase(half).rows("Bob", "shopA", "shopB", "audit").title("At the same timestamp, the audit finds the purchase in A but not in B")
        .violation(e -> e.kind() == Kind.DELIVER && e.type().equals("Found") && e.from().name().equals("shopB"), "half a purchase")

// %% [markdown]
// B answers in the middle of its long bar, and only later learns that the purchase belonged in that answer. It should have waited for the
// outcome.
//
// Must it hold up *all* reads, then? No, because its prepare timestamp is a promise that the purchase will not appear any earlier. Back in
// our example, with its promise of 15, B can still answer a read at 14, while reads at 15 or later must wait. Followers can do the same,
// because prepare timestamps are in the log. So the safe time has two limits, one for new transactions and one for unfinished ones:
//
// > A replica's **safe time** is the highest timestamp that it has applied, or just below the smallest prepare timestamp of any undecided
// > transaction, whichever is lower.
//
// ### Stage 3: safe reads
//
// Write `read`, which is called when a client asks for the state at `read.at()`, and extend `look`. Calling `answer(read)` sends all that
// has been released here with a timestamp up to that time. The answer must be final, so your leader needs the same two limits. It keeps no
// log, but its clock can supply the first. Take a read at 30:
//
// 1. **Could a new transaction still get 30 or less?** Not once `earliest()` has passed 30. From then on `latest()` is above 30 too, and so
//    is every timestamp or promise that you choose.
// 2. **Could an unfinished one?** Yes, if you have promised 25 for it, or it is in its commit wait with timestamp 25. Your map `coming`
//    already holds the second kind. Make `prepare` add the first kind, and `committed` remove it.
//
// So answer a read at t as soon as **`earliest()` > t, and no timestamp in `coming` is at or below t**. Until then, keep it in `reads`. Its
// time may be far in the future, so ask for a `look` when it has passed, and don't let one waiting read hold up another.

// %%
grade("58-commit-wait", MyLeader.class)

// %% [markdown]
// ## What to remember
//
// - A clock that knows its uncertainty can order transactions. Pick a timestamp that cannot be in the past, and hide the result until it
//   certainly is. That takes about 2ε, and is correct only if the bound holds.
// - Writes pay for locks, two-phase commit, Paxos and commit wait. In F1, a commit took 70 to 100 ms on average, and a read 9 ms.
// - Reads at a timestamp take no locks, and any replica whose safe time has reached that timestamp can answer. They may still have to wait.
//
// Our runs left out crashes, aborts and lock conflicts. [The reading](#The-reading) describes the whole system. Test yourself first:
//
// 1. Two transactions overlap in time. What does external consistency say about their timestamps?
// 2. A coordinator's TrueTime interval is [12, 20], in ms, and its participants prepared at 15 and 24. What is the smallest commit
//    timestamp s, and how long is the commit wait?
// 3. A follower has applied its log up to timestamp 50. One transaction, prepared at 42, is undecided. Which reads can it answer?
// 4. The time servers are unreachable, and the clock uncertainty ε grows to a second. What happens to writes, and to a report about
//    yesterday?
//
// <details><summary>Answers</summary>
//
// 1. Nothing: either timestamp may be the smaller one.
// 2. s is 24, unless the coordinator has already used that or more. Its `earliest` must climb from 12 past 24, which takes 12 ms.
// 3. Those at timestamps below 42, because the undecided transaction may still commit at 42 or later.
// 4. Writes stay correct, but each waits about two seconds. The report is far below the safe time, and does not wait.
// </details>

// %% [markdown]
// ## The reading
//
// James C. Corbett and 25 others,
// [*Spanner: Google's Globally-Distributed Database*](https://static.googleusercontent.com/media/research.google.com/en//archive/spanner-osdi2012.pdf),
// OSDI 2012, 14 pages. This is optional. Sections 3 and 4 are the heart of the paper. Look for three things:
//
// - **Section 3:** where ε comes from, and what happens to a machine whose clock drifts too fast.
// - **Section 4.1:** the start rule, commit wait and safe time, in the paper's notation.
// - **Section 5.3:** what evidence there is that the bound on clock error holds.
//
// Eric Brewer's [*Spanner, TrueTime and the CAP Theorem*](https://research.google/pubs/spanner-truetime-and-the-cap-theorem/), a reading of
// lesson 52, explains how a system that chooses consistency can still be available almost all the time.

// %% [markdown] tags=["written:58-spanner"]
// **Read *Spanner* and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and four points yours should cover. Fill in yours first.</summary>
//
// **Claim.** A database that spans many data centres can have transactions whose timestamps respect real time, and can read past states
// without locks. **Assumption.** The error of every clock has a small, known bound, and each data centre has time masters with GPS
// receivers and atomic clocks. **Evidence.** Benchmarks on small clusters, measurements of ε on thousands of machines, and one day of
// production data from F1. **What would break it.** A clock that drifts faster than assumed. Spanner evicts such a machine, but until it
// does, timestamps could be in the wrong order without any error being reported. A large ε would break nothing, but would make each commit
// slow.
//
// **Score yourself**, one point for each of these:
//
// 1. TrueTime gives an interval that is guaranteed to contain the true time.
// 2. A commit waits until its timestamp has passed, so timestamps follow real-time order.
// 3. Reads at a timestamp need no locks.
// 4. All these guarantees depend on the bound on clock error.
// </details>

// %% [markdown]
// ## The next problem
//
// We have taken for granted that a group of replicas acts like one server that never fails. You built the log for such a group in lab 46,
// but a log is not yet a store. What if a client loses its receipt and sends the purchase again, or asks a leader that has been replaced?
// In [lab 60](60-lab-kv.ipynb) you close that gap, and put a store of your own on your Raft. If you have already done so, go on to
// [the unit's wrap-up](69u-wrap-up.ipynb).

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Every pair of clocks
//
// How often does a wait that is too short go wrong? We give each shop of section 2 one of nine clock errors, from 4 ms slow to 4 ms fast,
// and let Ann and Bob shop with all 81 combinations. Messages take only 0.1 ms, so that the network cannot do the waiting for us.

// %%
var errors = List.of(-4, -3, -2, -1, 0, 1, 2, 3, 4);         // in ms
long wrongOrders(int wait) {
    long count = 0;
    for (int a : errors) for (int b : errors) {
        var run = twoShops(() -> new Shop(a, wait), () -> new Shop(b, wait))
                .latency(constant(micros(100))).withoutFields().run();
        if (!inOrder(run)) count++;
    }
    return count;
}
double[] wrong = new double[11];                             // waits of 0, 1, … ms
Arrays.setAll(wrong, wait -> wrongOrders(wait));             // of all pairs
waitChart(errors, wrong)

// %% [markdown]
// The line reaches zero at 8 ms. A wait of 7 ms fails for only one combination, so a casual test would miss the bug.
//
// ### How it works
//
// These sections add detail to the core: versions, locks, one transaction with all its numbers, and a whole replica in Java. Like the
// paper, they call a log entry a *record*.
//
// A replica does not overwrite a row. It adds a new *version* under the transaction's timestamp, and keeps the old ones for a while. This
// is *multi-version concurrency control* (MVCC). To **read at timestamp t** is to take each row's newest version with a timestamp up to t.
// If a card's balance became 50 euros at timestamp 10 and 30 euros at timestamp 20, a read at 15 returns 50, even if it arrives much later.
// That holds as long as the old version is kept. Once it has been garbage-collected, a read at 15 fails with an error.
//
// A group's replicas are in several *zones*, each a set of machines in one data centre. That also puts the data close to its readers. In a
// snapshot read, the client need not name a time: it may just say how stale the data may be.
//
// The paper has names for the two limits of section 5. *t_paxos* is the timestamp of the last applied record. *t_TM* is just below the
// smallest prepare timestamp of all undecided transactions, or infinite if there are none. (TM stands for *transaction manager*, the part
// of a leader that runs two-phase commit.) So **safe time = min(t_paxos, t_TM)**.
//
// ### What if two transactions conflict? Two-phase locking
//
// Two transactions each read that a card holds 50 euros, and each spends it. To prevent this, a **read-write transaction** uses
// *two-phase locking* in its usual, strong strict form ([lesson 50b](50b-isolation-levels.ipynb)): it takes a read lock on each row that it
// reads and a write lock on each row that it writes, and releases none until it has committed or aborted. Read locks can be shared; a write
// lock excludes all others. So of two conflicting transactions, one must finish first. The client reads from the leaders, because they have
// the locks, and keeps its writes in a buffer until it commits.
//
// Locks can *deadlock*. In our example both transactions hold the read lock and want the write lock, so each would wait forever for the
// other. Spanner prevents that with **wound-wait**, which favours the older transaction, the one that began first. If it needs a younger
// one's lock, it *wounds* the younger one, which aborts and retries. A younger one that needs an older one's lock *waits*. Waiting only
// goes from younger to older, so there can be no cycle of waiting. Here the older transaction spends the 50 euros, and the younger one
// retries and finds the card empty.
//
// One case needs more care. In two-phase commit, below, a group promises not to abort a transaction on its own. If an older transaction
// then needs that one's lock, simply waiting could deadlock ([lesson 50c](50c-concurrency-control.ipynb), question 3). So the wound must
// go through the younger one's coordinator, which aborts it unless it has already decided to commit.
//
// The timestamps agree with the order that the locks impose. A transaction gets its timestamp while it holds all its locks, and keeps them
// through the commit wait. A conflicting transaction gets the lock only afterwards, and the leader's timestamps only grow, so it gets a
// larger one. Replaying all transactions in timestamp order therefore gives the same results as the real execution: they are serializable.
//
// ### Two-phase commit, millisecond by millisecond
//
// Bob buys a lamp in shop A and its bulb in shop B, and wants both or neither. That takes **two-phase commit** (lesson 41; despite the
// name, it is unrelated to two-phase locking). One group is the **coordinator**, and the others are **participants**.
//
// Each participant first *prepares*: it locks its rows and logs a **prepare record**, a promise to do whatever the coordinator decides.
// That record's timestamp is its **prepare timestamp**. It must be larger than every timestamp that the participant has used. Raising it
// to `latest` is optional, and lets more reads go ahead (section 5).
//
// When all have prepared, the coordinator commits; if one does not answer in time,
// it aborts. To commit, it picks one timestamp s for all groups, which must meet **three conditions**:
//
// 1. s is at least the `latest` that the coordinator read when the commit request arrived. This is the start rule.
// 2. s is larger than every timestamp that the coordinator has used, so that its group's timestamps only grow.
// 3. s is at least every prepare timestamp, so that a participant can answer reads below its own without knowing the outcome (section 5).
//
// Here is Bob's whole transaction, with the same clocks as before. A1 and B1 are the two leaders.
//
// | true time (ms) | Bob | A1, the coordinator | B1, a participant |
// |--:|---|---|---|
// | 10 | reads both stocks | takes a **read lock**; returns 5 lamps | takes a **read lock**; returns 5 bulbs |
// | 12 | **buffers** "4 lamps" and "4 bulbs"; to commit, sends each leader its write and names A as coordinator | | |
// | 13 | | takes the **write lock**; its interval is [12, 20] | takes the **write lock**; its last record has 14, so it logs a prepare record with **prepare timestamp 15** |
// | 15 | | | a majority has the record; tells A1 "prepared at 15" |
// | 16 | | needs s ≥ 20 (`latest` at time 13), s > 12 (its last record) and s ≥ 15 (B1); picks **s = 20** and logs a *commit record* | |
// | 18 | | a majority has the record, but `earliest` is only 17: **commit wait** | still holds its locks |
// | 21 | | `earliest` passes 20; applies "4 lamps" at 20, **unlocks**, tells Bob and B1 | |
// | 22 | has his receipt | | logs the outcome; then applies "4 bulbs" **at the same timestamp 20** and **unlocks** |
//
// Had B1 prepared at 24, condition 3 would have raised s to 24, and A1 would have waited 4 ms longer. Unlike in the sketch of section 4,
// Bob here sends each write directly to its group, as in the paper, so that the data crosses the long-distance network only once.
//
// Ordinary two-phase commit *blocks*: if the coordinator crashes, the prepared participants must keep their locks until it is back. In
// Spanner each party is a whole group, and logs its promise or decision before announcing it. If a leader crashes, another replica takes
// over, normally within about 10 seconds, and reads the log:
//
// - A participant's new leader that finds a prepare record is bound by it, and waits for the outcome.
// - The coordinator's new leader announces the decision that it finds. If the log has none, none was announced, so it can abort.
//
// Only a group that has lost its majority blocks the others for longer. The price is two rounds of Paxos, one after the other, before the
// client hears anything. A transaction within one group, like Ann's, skips the prepare phase and needs only one.
//
// Here is a recording of our solution to the exercise, which has only leaders. B's pause before its vote stands for logging the prepare
// record.

// %% tags=["recorded"]
// Recorded: our solution commits one purchase in two groups
var spanning = IntStream.rangeClosed(1, 100).mapToObj(seed -> cluster(2, MyLeader::new).client("Bob", bob -> {
    bob.pause(ms(10));
    bob.call(bob.node(0), new Commit("purchase", 1), seconds(1));
}).names("shopA", "shopB").latency(constant(ms(1))).skew(ms(8)).seed(seed).run())
        .filter(run -> firstAt(run, "shopB", Kind.SEND, "Prepared").message().number("stamp")
                == firstAt(run, "shopA", Kind.SEND, "Committed").message().number("stamp")).findFirst().get();
purchase(spanning).rows("Bob", "shopA", "shopB").title("B's clock is ahead, so its prepare timestamp becomes the commit timestamp")

// %% [markdown]
// ### The protocol in Java
//
// What do the two rules look like in code? Our class is one replica of a group. The leader is fixed, and links deliver in order, so Paxos
// shrinks to "send the record and wait for a majority". A transaction is only a name and touches one group, so there are no locks; several
// groups were your exercise. A client sends `Commit` and gets `Committed`, or sends `ReadAt` and gets `Found`.
//
// **First, the clock and the state.** The code counts in microseconds (µs), so Ann's timestamp 18 appears as 18000.

// %%
abstract class ReplicaBase extends Node<Object> {
    record Append(String transaction, long stamp) {}   // leader: store this record
    record Stored(long stamp) {}                       // follower: I have it
    record Apply(long stamp) {}                        // leader: make it visible
    record Advance(long at) {}                         // follower: a reader waits
    record WaitOver(long stamp) {}                     // the leader's timer

    long epsilon, error;           // only the simulation knows the clock's error
    long clock() { return now().toNanos() / 1_000 + error; }
    long earliest() { return clock() - epsilon; }
    long latest() { return clock() + epsilon; }

    final TreeMap<Long, String> records = new TreeMap<>();  // the log, by timestamp
    long safeTime;                 // the timestamp of the last record applied here
    final List<Read> reads = new ArrayList<>();             // not answered yet
    long lastStamp;                // leader: the largest timestamp used so far
    final Map<Long, Integer> copies = new TreeMap<>();      // leader: per record
    final Map<Long, NodeId> clients = new TreeMap<>();      // leader: whom to tell

    NodeId leader() { return group().getFirst(); }
    void toFollowers(Object msg) {
        for (NodeId other : group()) if (!other.equals(id())) send(other, msg);
    }
}

// %% [markdown]
// **Then the behaviour.** Follow a write: `propose` picks the timestamp and sends the record to the followers. `applyRecords` replies to
// the client once the commit wait is over and a majority has the record. We return to `ReadAt`, `Advance` and `tryToAnswer` below.

// %%
class Replica extends ReplicaBase {
    Replica(int epsilonMs, int errorMs) {
        epsilon = 1_000 * epsilonMs;
        error = 1_000 * errorMs;
    }
    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Commit commit -> clients.put(propose(commit.transaction()), from);
            case Append(String transaction, long stamp) -> {
                records.put(stamp, transaction);
                send(from, new Stored(stamp));
            }
            case Stored(long stamp) -> copies.merge(stamp, 1, Integer::sum);
            case Apply(long stamp) -> safeTime = stamp;
            case ReadAt(long at) -> {
                reads.add(new Read(from, at));
                if (at > safeTime) send(leader(), new Advance(at));
            }
            case Advance(long at) when at > latest() ->     // too early: hold it
                    after(micros(at - latest()), msg);
            case Advance(long at) when at > lastStamp -> {
                lastStamp = at;
                propose("no-op");              // an empty record, later than at
            }
            default -> {}                      // WaitOver: just look again, below
        }
        if (id().equals(leader())) applyRecords();
        for (Read read : List.copyOf(reads)) tryToAnswer(read);
    }
    long propose(String transaction) {
        long stamp = lastStamp + 1;            // a group's timestamps only grow
        stamp = Math.max(stamp, latest());     // RULE 1: start
        lastStamp = stamp;
        records.put(stamp, transaction);
        copies.put(stamp, 1);
        toFollowers(new Append(transaction, stamp));
        after(micros(Math.max(1, waitLeft(stamp))), new WaitOver(stamp));
        return stamp;
    }
    long waitLeft(long stamp) { return stamp + 1 - earliest(); }

    void applyRecords() {                      // in timestamp order
        for (long stamp : records.tailMap(safeTime, false).keySet()) {
            if (waitLeft(stamp) > 0) return;                 // RULE 2: commit wait
            if (2 * copies.get(stamp) <= group().size()) return; // RULE 4: majority
            safeTime = stamp;
            toFollowers(new Apply(stamp));
            NodeId client = clients.remove(stamp);
            if (client != null) send(client, new Committed(records.get(stamp), stamp));
        }
    }
    void tryToAnswer(Read read) {
        if (read.at() > safeTime) return;      // SAFE TIME: rule 3
        var found = new ArrayList<>(records.headMap(read.at(), true).values());
        found.removeIf("no-op"::equals);
        send(read.reader(), new Found(read.at(), found));
        reads.remove(read);
    }
}

// %% [markdown]
// Here is Ann's purchase, with ε = 4 ms and a leader whose clock is 3 ms fast. Press **Play**. The ring around A1 is its commit wait.

// %%
var oneSale = oneShop(() -> new Replica(4, 3))                 // ε, clock error
        .latency(constant(ms(1))).run();
explained(oneSale).title("One commit in one group")

// %% [markdown]
// ### The intervals during a commit wait
//
// The next picture shows the commit wait of section 2 as `Replica` does it, with both leaders' intervals at every instant.

// %%
int epsilon = 4, errorA = 3, errorB = -3;                      // all in ms
var waiting = shops(() -> new Replica(epsilon, errorA),
        () -> new Replica(epsilon, errorB)).run();
intervals(waiting)

// %% [markdown]
// The diagonal line is the true time, which no server can see. Each leader sees only its own band, and both bands contain the line. The
// commit wait is the horizontal line from the upper edge of A1's band to its lower edge: `earliest` has to climb from 10 to 18, which
// takes 8 ms, or 2ε.
//
// *Try it:* delete rule 2 from `Replica`, and run its cell and the one above again. Then put it back and delete rule 1.
//
// <details><summary>What happens</summary>
//
// Without commit wait, Ann gets her receipt while 18 is still in the future, and Bob gets 17. Without the start rule, each group just
// counts its records: a logical clock. Both transactions get the timestamp 1 µs, or 0.001 ms, so neither comes first.
// </details>
//
// ### Does the wait add to the time for replication?
//
// Not necessarily. The commit wait begins when the timestamp is chosen, and the clock keeps running while the record travels to the
// followers. So the commit takes **the longer of the two, not their sum**. Move the followers further away:

// %%
Run<Node<?>> withFollowersAway(int oneWayMs) {
    var extra = ms(Math.max(0, oneWayMs - 1));         // every link takes 1 ms anyway
    return shops(() -> new Replica(4, 3), () -> new Replica(4, -3))
            .distance(extra, 1, 2, 4, 5).run();        // the four followers
}
knob("one way to the followers (ms)", 1, 10,
        oneWay -> overlap(withFollowersAway(oneWay))).at(3)

// %% [markdown]
// Both bars begin at the instant at which A1 picks the timestamp, and A1 replies when the longer one ends.
// Once the round trip to a majority exceeds 2ε, as it does across a continent, the commit wait costs nothing extra. With nearby followers
// it is the bottleneck. Locks are held throughout, so with ε = 4 ms at most 125 transactions a second can read and update the same row.
// Transactions on different rows wait in parallel.
//
// ### First reason: the replica is behind
//
// Section 5 gave two reasons why a read may have to wait. Here is the first in a whole group. In `Replica`, t_paxos is `safeTime`, and
// `tryToAnswer` waits for it.
//
// In this run, Bob asks the follower A3 for his report, and the link from A1 to A3 is slow.

// %%
Run<Node<?>> withLaggingFollower(Duration lag) {
    var slowLink = new Fault.Lag(ms(0), seconds(1), List.of(0), List.of(2), lag);
    return shops(() -> new Replica(4, 3), () -> new Replica(4, -3))
            .fault(slowLink).run();
}
var lagging = withLaggingFollower(ms(25));
followerRead(lagging)

// %% [markdown]
// Bob reads at 23, the timestamp of his payment, and the shaded stretch is his wait. The first step is the card, with timestamp 18. That
// is not enough: for all A3 knows, a record with timestamp 20 is on its way. But if shop A sells nothing more, no later record will come.
// So our follower sends `Advance`, and the leader logs an empty record, a *no-op*. That is the second step, to 40, and A3 can answer.
// *Try it:* delete rule 3 from `Replica`, and Bob misses the card.
//
// If t is still in the future, the leader holds the `Advance` until its `latest` has reached t. Otherwise a single read an hour ahead would
// push all later timestamps an hour ahead, and every writer would have an hour of commit wait.
//
// Instead of a no-op, Spanner uses a promise from the leader: "my next record will have at least this timestamp" (the paper's
// `MinNextTS`). A follower that has all earlier records can then raise t_paxos to just below it. The leader renews the promise every 8
// seconds by default, or sooner if a follower asks. The leader itself needs no such message: it assigns the timestamps, so after answering
// a read at t it simply assigns only larger ones. For the writers' sake, it too should hold a read until `latest` has reached t. Or it can
// wait a little longer, until `earliest` has passed t. Then it need not remember the read, provided that it raises every timestamp,
// including prepare timestamps, to at least `latest`.
//
// ### Second reason: a transaction is prepared but undecided
//
// A participant in two-phase commit must apply its writes at the coordinator's timestamp s, and by the time it hears of s, its own log may
// be far ahead. Take Bob's purchase from section 4, which B prepared at 15 and A committed at 20, and let the outcome reach B late.

// %% jupyter={"source_hidden": true}
// Drawing: two reads reach group B while Bob's purchase is undecided there
readsWhileUndecided()

// %% [markdown]
// An unrelated sale raises t_paxos to 40. Yet if B answered the read at 30 then, it would return 5 bulbs while A returns 4 lamps: half a
// purchase. The read at 14 need not wait, because condition 3 guarantees that s is at least the prepare timestamp, 15. Reads that B
// answered *before* it prepared stay correct too: they were at or below its t_paxos, and the prepare record got a larger timestamp.
//
// Here is a recording of our solution to the exercise, with the same clocks and delays as the audit that found half a purchase in
// section 5.

// %% tags=["recorded"]
// Recorded: our solution holds the read until it knows the outcome
var whole = audited(MyLeader::new, ms(20)).seed(7).run();
assert Stream.of("shopA", "shopB").allMatch(shop -> firstAt(whole, shop, Kind.SEND, "Found").payload().contains("purchase"));
purchase(whole).rows("Bob", "shopA", "shopB", "audit")
        .bar("audit", timeAt(whole, "shopB", Kind.DELIVER, "ReadAt"), timeAt(whole, "shopB", Kind.SEND, "Found"), "waits for B")
        .title("B holds the read until the outcome arrives, and the audit finds the whole purchase")

// %% [markdown]
// ### Can a read avoid the wait?
//
// `latest` is usually in the future, so a read at `latest` often has to wait for the safe time to catch up. A read-only transaction that
// touches **only one group** can do better. It goes to that group's leader, which picks **`LastTS()`**, the timestamp of its last
// committed write. That includes every write that has ended there, and the leader does not have to wait for a future time.
//
// This works only if the group has no prepared transactions, since one of them might already have ended at its coordinator. For a read
// across several groups, Spanner would have to ask all their leaders first. It saves that round of messages and uses `latest`. Either
// way, the client must say in advance which keys it may read: the transaction's *scope*.
//
// | operation | locks | timestamp | served by | may wait for |
// |---|---|---|---|---|
// | read-write transaction | yes | at least the coordinator's `latest` | leaders | locks, Paxos, commit wait |
// | read-only, one group, nothing prepared | no | `LastTS()` | the leader | the last write to be applied |
// | read-only, several groups | no | `latest` | any replica | safe time |
// | snapshot read | no | in the past | any replica | safe time, if it is recent |
//
// The client declares a transaction read-only before
// its first read, so that Spanner knows to take no locks. (A transaction that goes on to write commits later than t, and needs locks to
// keep what it has read unchanged until then.)
//
// ### What the guarantees rest on
//
// We have assumed two things: that each clock's interval contains the true time, and that a group's timestamps only grow. How does Spanner
// ensure them on real machines, whose clocks drift and whose leaders crash?
//
// ### How does a machine know its ε?
//
// Each data centre has several **time masters**. Most have GPS receivers, and the rest have atomic clocks, because the two fail in
// unrelated ways. Every 30 seconds each machine polls several masters, and discards answers that disagree with the rest.
//
// Suppose that a master's reply says 1000 ms and the round trip took 2 ms. The reply was in flight for somewhere between 0 and 2 ms, so
// the time is now in [1000, 1002], and ε is 1 ms. Until the next poll, the machine has only its own quartz clock, which *drifts*. Spanner
// assumes that it gains or loses at most 200 µs a second, and moves both ends of the interval outwards at that rate. After 30 seconds
// that adds 6 ms. So ε is a sawtooth from 1 to 7 ms, and 4 ms on average.
//
// Here are a time master and a machine, `Watch`, that polls it and computes its interval.

// %%
class TimeMaster extends Node<Object> {
    @Override protected void receive(NodeId from, Object ask) {
        send(from, now().toNanos() / 1e6);
    }
}
class Watch extends Node<Object> {
    double asked, heard, roundTrip, said;          // in ms; said is the master's time
    double own() { return now().toNanos() / 1e6; }
    double earliest() { return said + (own() - heard) * (1 - 200e-6); }
    double latest() { return said + roundTrip + (own() - heard) * (1 + 200e-6); }

    @Override protected void start() { receive(id(), "poll"); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Double time) {
            said = time;
            heard = own();
            roundTrip = heard - asked;
        } else {
            asked = own();
            send(members().getFirst(), "what time is it?");
            after(seconds(30), "poll");
        }
    }
}

// %%
Run<?> drifting(int gain) {
    return cluster(1, TimeMaster::new).with(1, Watch::new).latency(constant(ms(1)))
            .fault(new Fault.ClockDrift(ms(0), 1, gain / 1e6))
            .probe("earliest", ms(500), nodes -> ((Watch) nodes.get(1)).earliest())
            .probe("latest", ms(500), nodes -> ((Watch) nodes.get(1)).latest())
            .run(seconds(120));
}
knob("the clock gains (µs a second)", List.of(0, 50, 100, 150, 200, 250, 300, 350),
        gain -> sawtooth(drifting(gain), gain)).at(150)

// %% [markdown]
// The band is the machine's interval, and 0 is its midpoint: the machine's best guess of the time. The dashed line shows how far the true
// time is from that guess. This clock runs fast, so the true time falls further behind until the next poll. The band widens faster than
// that, and so still contains it. Move the slider to 250, and the true time escapes. Keep two kinds of trouble apart:
//
// - **ε is large but honest**, perhaps because the masters are unreachable. The proof still holds. Only the waits get longer.
// - **A clock is outside its interval.** The proof fails. As in section 1, timestamps can be in the wrong order and a read can miss a
//   committed write, without any error being reported. (Set `errorA` to 8 and `errorB` to −8 in the cell that draws the intervals.) Google
//   takes machines out of service if their clocks drift too much, and reports that a bad processor is six times as likely as a bad clock.
//
// ### What if the leader changes? Disjoint leases
//
// Safe time relies on a group's timestamps only growing, and our leader ensures that by remembering `lastStamp`. But suppose that it is cut
// off and replaced. The new leader has another clock, and may not know the largest timestamp that the old one has used or promised. The old
// one may not even know that it has been replaced, and go on answering reads from data that is now stale.
//
// Spanner solves both problems with a **leader lease**: a majority of the replicas vote for a leader for a limited time, 10 seconds by
// default, and keep extending their votes. A leader acts only during its lease, and every timestamp that it assigns or promises is inside
// it. **The leases of a group's leaders are disjoint**: they never overlap. So all timestamps of a new leader are larger than all those of
// the old one.
//
// How can machines with different clocks agree on when a lease ends? They need not agree, as long as each errs in the safe direction:
//
// - The leader reads `earliest` *before it asks* for votes, say 100.000 s. Its lease ends at 110.000, and it stops as soon as its `latest`
//   gets there.
// - A voter reads `latest` *after it is asked*, say 100.009 s. That cannot be less than the leader's reading, which was already in the
//   past. It votes for no other leader until its `earliest` has passed 110.009.
//
// So the leader has stopped before any of its voters is free. Two majorities always share a replica, so a new leader needs one of those
// voters, and its lease can begin only after the old one has ended.
//
// If a leader crashes, its group has no leader until the lease runs out, which takes up to 10 seconds. A healthy leader can *abdicate*
// sooner, by releasing its voters. But first it waits until its `earliest` has passed the largest timestamp that it has used, so that the
// next leader's timestamps are still larger.
//
// ### Three questions about the exercise
//
// - Which two times does the commit wait compare?
// - A participant has promised a timestamp of at least 20,000, and the coordinator's latest time is 18,000. Which timestamp does
//   the transaction get?
// - A read at 15,000 reaches that participant. Does it have to wait for the transaction? What about a read at 21,000?
//
// <details><summary>Our answers to the three questions</summary>
//
// 1. It compares the current *earliest* time with the timestamp, which was at least the *latest* time when it was chosen.
// 2. 20,000. The participant relies on its promise: it may answer a read at 19,000 without the transaction, before it hears the outcome.
// 3. The read at 15,000 does not have to wait for it, because the transaction's timestamp will be later. The one at 21,000 does: the
//    timestamp may turn out to be 20,500.
// </details>

// %% [markdown]
// ### What else is in the paper
//
// We have left out Spanner's data model and how it moves *directories*, sets of related rows, between groups (§2.2, §2.3). It also changes
// a database's schema without stopping it, by giving the change a timestamp in the future: operations before that timestamp proceed, and
// later ones wait for the change (§4.2.3).

// %% [markdown]
// ### Eight questions
//
// 1. Suppose that ε is 4 ms and a Paxos round takes 30 ms. How long does a commit within one group take at the leader?
// 2. All clocks improve, and ε falls to 0.1 ms. What becomes faster, and what does not?
// 3. Ann's purchase and Bob's overlap in time. What does external consistency say about their timestamps?
// 4. A leader takes its *earliest* time as the timestamp, and waits until that has passed. How long does it wait, and what goes wrong?
// 5. Why must the coordinator respect a participant's prepare timestamp, even if the coordinator's clock is more accurate?
// 6. A report about yesterday evening reads from 1,000 machines. How many locks does it take, and how long does it wait?
// 7. A follower has applied its log up to timestamp 50. One transaction, prepared at 42, is undecided. Which reads can it answer?
// 8. A coordinator's leader crashes after all participants have prepared. Why need they not wait until that machine is repaired?
//
// <details><summary>Short answers</summary>
//
// 1. 30 ms. The commit wait of 8 ms is over long before the majority has replied.
// 2. Commits whose Paxos round took less than 8 ms, and reads at `latest`. Commits that wait for distant replicas stay as they are.
// 3. Nothing: either timestamp may be the smaller one.
// 4. It hardly waits at all. Its timestamp may be up to 2ε in the past, and so smaller than that of a transaction that has already ended.
// 5. The participant answers reads below that timestamp without waiting for the outcome. Committing below it would make them wrong.
// 6. None. It does not wait either, unless a replica's safe time is still before yesterday evening.
// 7. Those at timestamps below 42: t_paxos is 50, but t_TM is just below 42.
// 8. Another replica becomes the leader when the lease has run out. If a decision was logged, it finds it; if not, it can abort.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | external consistency | if a transaction has ended before another begins, its timestamp is smaller |
// | Paxos group | the replicas of one shard in Spanner, which keep a common log under one leader |
// | wound-wait | a rule against deadlock: an older transaction aborts a younger one whose lock it needs, and a younger one waits for an older one |
// | TrueTime | a clock that returns two times, and guarantees that the true time is between them |
// | commit wait | the wait from the moment a transaction's timestamp is chosen until it has definitely passed; until then, no client hears of the transaction |
// | prepare timestamp | a participant's lower bound for the timestamp with which a prepared transaction can commit |
// | snapshot read | a read of the state at a given time, without locks |
// | safe time | a time up to which nothing can change any more at a replica, so that it can answer reads at that time |
//
// ### Further
//
// - Run the audit at the end of the appendix with your own class: `halves(MyLeader::new)`.
// - In the list `errors`, make the clocks wrong by up to 5 ms while every shop still assumes 4 ms. How long must the wait be? If the wait
//   stays the same, who would notice?
// - Our no-op goes through the commit wait, although no client ever sees it. Remove that wait. How much sooner does Bob get his report?
//
// ### Appendix: the paper's measurements, and a test of t_TM (optional)
//
// **Table 3: does the wait really overlap?** The paper says that the commit wait is "typically overlapped with Paxos communication"
// (§4.2.1). Yet in its table 3, a write to one replica takes 9.4 ms with commit wait disabled and 14.4 ms with it, and the authors
// conclude that the wait is about 5 ms and Paxos about 9 ms. Let's give our class a Paxos round of 9.4 ms and vary ε.

// %%
double commitTime(int epsilonMs, double paxosMs) {             // at the leader, in ms
    var run = shops(() -> new Replica(epsilonMs, 0), () -> new Replica(epsilonMs, 0))
            .latency(constant(micros(Math.round(500 * paxosMs)))).run();
    var steps = Moments.of(run, 0);                              // A1's, in µs
    return (steps.replied() - steps.chosen()) / 1000.0;
}

// %%
double paxos = 9.4, table3 = 14.4;                             // ms
double[] epsilons = IntStream.rangeClosed(0, 9).asDoubleStream().toArray();
chart("Which ε would explain the " + table3 + " ms of table 3?").yFrom(0)
        .subtitle("a Paxos round of " + paxos + " ms").x("ε (ms)").y("commit (ms)")
        .line("overlapping (our class)", epsilons,
                Arrays.stream(epsilons).map(e -> commitTime((int) e, paxos)).toArray())
        .paper("one after the other", epsilons,
                Arrays.stream(epsilons).map(e -> paxos + 2 * e).toArray())
        .paper("table 3", table3)

// %% [markdown]
// With full overlap and the usual ε of 4 ms, the wait would add nothing. To reach 14.4 ms, ε would have to be 7.2 ms; with no overlap,
// 2.5 ms. The paper does not give ε for this experiment, so **table 3 is no evidence for the overlap**, and its authors read it as a sum.
// The rules themselves allow the overlap, as our class shows.
//
// The same table gives 13.9 ms for three replicas and 14.4 ms for five: they write in parallel, and the leader needs only a majority. A
// read-only transaction takes about 1.4 ms, a tenth of a write.
//
// **Table 4: many groups.** The mean latency of a commit is 17.0 ms with one participant, 24.5 ms with two, 42.7 ms with 50 and 150.5 ms
// with 200. The first step is what we would expect from adding a round of Paxos for the prepare record. Participants prepare in parallel,
// but the coordinator must wait for the slowest.
//
// **Table 6: production.** F1 has three replicas on the east coast of the United States and two on the west coast. In one day it served
// 21.5 billion reads and 63 million commits. Its reads take 8.7 ms on average, its single-site commits 72.3 ms, and its multi-site commits
// 103.0 ms. Spanner accepts slow writes in return for reads that are both fast and consistent.
//
// **Is t_TM really needed?** We run the audit of section 5 with 100 random sets of clocks, and delay the outcome on its way to B. `Replica`
// has no two-phase commit, so we use the library's `TrueTimeLeader`, a solution to the exercise. `IgnoresPrepared` is the same without
// t_TM. The library simplifies one step: the client contacts only the coordinator, which asks the participants to prepare.

// %%
class IgnoresPrepared extends TrueTimeLeader {
    @Override protected boolean isSafe(long at) { return earliest() > at; }
}
long halves(Supplier<GroupLeader> shop) {
    return audited(shop, ms(20)).seeds(1, 100).count("half", run -> isHalf(run)).hits();
}
System.out.println("Audits that find half a purchase: " + halves(IgnoresPrepared::new)
        + " without t_TM, and " + halves(TrueTimeLeader::new) + " with it.");

// %% tags=["check"]
{
    var naive = naiveShops();
    assert card(naive) == 17_000 && payment(naive) == 14_000 && !hasCard(naive) : stamps(naive);
    var sends = naive.events().stream().filter(e -> e.kind() == Kind.SEND).toList();
    for (Event e : sends.subList(1, 4)) assert hasCard(naive.delaying(e.seq(), ms(5))) : e;
    assert sends.get(2).type().equals("PhoneCall") && oneSale.sent("Committed") == 1 && oneSale.sent("Apply") == 2 : sends;

    assert wrong[4] > 0 && wrong[7] == 1 && DoubleStream.of(wrong).skip(8).sum() == 0 : Arrays.toString(wrong);
    assert !inOrder(twoShops(() -> new Shop(4, 7), () -> new Shop(-4, 7)).latency(constant(micros(100))).run()) : "the extremes";
    for (int a = -4; a <= 4; a += 2) for (int b = -4; b <= 4; b += 2) {
        int first = a, second = b;
        var run = shops(() -> new Replica(4, first), () -> new Replica(4, second)).latency(constant(micros(100))).run();
        assert inOrder(run) && hasCard(run) : a + " and " + b;
    }
    Moments steps = Moments.of(waiting, 0);
    assert steps.chosen() == 11_000 && steps.interval(11_000).equals("[10, 18]") && card(waiting) == 18_000 : stamps(waiting);
    assert steps.replied() == 19_001 && inMs(payment(waiting)).equals("23") && hasCard(waiting) : steps;
    assert Math.round(1e6 / (steps.replied() - steps.chosen())) == 125 && Moments.when(waiting, 6, Kind.DELIVER, "Committed") == 20_001;
    for (int oneWay = 1; oneWay <= 10; oneWay++) {
        var run = withFollowersAway(oneWay);
        Moments far = Moments.of(run, 0);
        assert far.replied() - far.chosen() == Math.max(8_001, 2_000 * oneWay) && overlap(run).text().contains("replies") : oneWay;
    }
    var outside = shops(() -> new Replica(4, 8), () -> new Replica(4, -8)).run();
    assert !inOrder(outside) && !hasCard(outside) : "clocks outside their intervals";
    assert inOrder(shops(() -> new Replica(40, 8), () -> new Replica(40, -8)).run()) : "a large, honest ε";
    assert sawtooth(drifting(150), 150).text().contains("from 1 to 7 ms, and the true time stays inside");
    assert sawtooth(drifting(250), 250).text().contains("leaves");

    assert hasCard(lagging) && Moments.when(lagging, 2, Kind.DELIVER, "ReadAt") < Moments.when(lagging, 2, Kind.DELIVER, "Append") : "lag";
    assert Moments.when(lagging, 2, Kind.SEND, "Found") > Moments.when(lagging, 2, Kind.DELIVER, "Apply") && lagging.sent("Advance") == 1;
    var repaired = twoShops(() -> new Shop(3, 8), () -> new Shop(-3, 8)).latency(constant(ms(1))).run();
    assert timeAt(repaired, "Ann", Kind.DELIVER, "Committed").equals(ms(20)) && timeAt(repaired, "Bob", Kind.SEND, "Commit").equals(ms(21));
    assert card(repaired) == 18_000 && inMs(payment(repaired)).equals("23") && hasCard(repaired) : stamps(repaired);
    assert Moments.when(repaired, 0, Kind.SEND, "Committed") == 19_000 && Moments.when(repaired, 3, Kind.DELIVER, "Commit") == 22_000;
    assert !inOrder(twoShops(() -> new Shop(8, 8), () -> new Shop(-8, 8)).latency(constant(ms(1))).run()) : "errors beyond ε";
    var held = lateEntries(Follower::new, ms(20));
    assert findsCard(held) && timeAt(held, "follower", Kind.SEND, "Found").equals(ms(51)) : "the read waits for the no-op";
    assert steps.interval(19_001).equals("[18, 26]") && Moments.of(waiting, 3).interval(22_001).equals("[15, 23]") : "the marks";
    assert steps.interval(13_000).equals("[12, 20]") && steps.earliest(18_000) == 17_000 && steps.earliest(21_000) == 20_000 : "the table";
    var audit = audited(IgnoresPrepared::new, ms(20)).seed(7).run();
    assert isHalf(audit) && Moments.when(audit, 1, Kind.SEND, "Found") < Moments.when(audit, 1, Kind.DELIVER, "Committed") : "the audit";
    assert inMs(((Replica) lagging.nodes().get(2)).safeTime).equals("40") && inMs(payment(lagging)).equals("23") : "the no-op";
    assert halves(IgnoresPrepared::new) > 0 && halves(TrueTimeLeader::new) == 0 : "t_TM";

    assert commitTime(4, 9.4) == 9.4 && commitTime(7, 9.4) < 14.4 && commitTime(8, 9.4) > 14.4 && commitTime(4, 30) == 30 : "overlap";
}

// %% tags=["check"]
{
    for (long at : List.of(0L, 12_000L, 500_000L)) {
        var run = oneShop(() -> new Replica(4, 0)).client("Bob", bob -> bob.call(bob.node(2), new ReadAt(at), seconds(1)))
                .latency(constant(ms(1))).run();
        assert Moments.when(run, 0, Kind.SEND, "Committed") == 19_001 : "a read at " + at + " must not delay a writer";
        assert run.sent("Found") == 1 && Moments.when(run, 2, Kind.SEND, "Found") > at : "only the reader waits";
    }
}

// %% tags=["check"]
{
    assert shortestSafeWait(Shop::new).equals("8 ms");
    var honest = dragTheClocks(Shop::new).states();          // the controls: wait, clock A, clock B
    assert honest.caption(honest.start()).text().contains("Wrong order: card @18, payment @15. Ann has her receipt at 12");
    for (int wait = 0; wait < 3; wait++) {
        var captions = honest.controls(honest.controls(honest.start()).get(0).targets().get(wait)).get(1).targets().stream()
                .flatMap(state -> honest.controls(state).get(2).targets().stream()).map(state -> honest.caption(state).text()).toList();
        assert captions.size() == 81 && captions.stream().anyMatch(text -> text.startsWith("✗")) == (wait < 2) : wait;
        assert wait < 2 || captions.stream().allMatch(text -> text.contains("Each timestamp lies within its own")) : captions;
    }
    var lying = dragTheClocksFurther(Shop::new).states();
    assert lying.caption(lying.start()).text().startsWith("✓ In order: card @18, payment @23.");
    int apart = lying.controls(lying.controls(lying.start()).get(1).targets().getLast()).get(2).targets().getFirst();
    assert lying.caption(apart).text().matches("✗ Wrong order.*Both intervals miss.*") : lying.caption(apart);
}

// %% tags=["check"] without="RULE 1"
{
    var counted = shops(() -> new Replica(4, 3), () -> new Replica(4, -3)).run();
    assert card(counted) == 1 && payment(counted) == 1 && intervals(counted).text().contains("timestamp 0.001 ") : stamps(counted);
}

// %% tags=["check"] without="RULE 2"
{
    var hasty = shops(() -> new Replica(4, 3), () -> new Replica(4, -3)).run();
    assert card(hasty) == 18_000 && payment(hasty) == 17_000 && !intervals(hasty).svg().isEmpty() : stamps(hasty);
    assert overlap(hasty).text().contains("replies");
    assert 21.5e9 / (31.2e6 + 32.1e6) > 300 : "reads per commit, from the counts in the paper's table 6";
}

// %% tags=["check"] without="SAFE TIME"
{
    var stale = withLaggingFollower(ms(25));
    assert inOrder(stale) && !hasCard(stale) && followerRead(stale).text().contains("misses") : stamps(stale);
}

// %% tags=["check"] without="RULE 3"
assert !findsCard(lateEntries(Follower::new, ms(20))) : "a follower that does not wait";
