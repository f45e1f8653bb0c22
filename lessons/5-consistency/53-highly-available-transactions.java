// %% [markdown] tags=["edition:5"]
// # 53 · Highly available transactions
//
// **What can a transaction still promise if no server may wait for another?**
//
// A bank keeps every balance on two servers, one in Europe and one in America. Like lesson 52's AP store, each answers from its own copy,
// so the bank stays open when the link between them fails. Ann and Bob have 100 euros each. Ann pays Bob 30, and then a clerk adds up their
// balances.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.AvailableTransactionFigures.*;
import static distsys.figures.TransferBoard.*;
import distsys.algo.consistency.Story;
import distsys.algo.hat.*;
import distsys.algo.hat.Replica.Rule;
import distsys.algo.hat.Visitor.Habit;
import distsys.algo.store.Step;
import distsys.judge.check.Verdict;
import distsys.judge.check.txn.*;
import distsys.run.Fault;
import distsys.see.Matrix;
import distsys.trace.*;

lesson("53-highly-available-transactions")

// %% tags=["recorded"]
// Recorded: the clerk sees half of a transfer
bars(audit(Eager::new, "Copy", AMERICA, AMERICA)).title("The clerk finds that 30 euros have vanished")

// %% [markdown]
// A server's bar says which balances it shows to readers. Blue arrows are responses to the clerk. Europe
// copies the two new balances to America, but Bob's is slow. During the red bar, Ann has paid and Bob has received nothing. The clerk
// sees one write of a transaction and misses the other. This is a **fractured read**, a form of lesson 50b's read skew.
//
// We want *atomic visibility*: a reader sees the whole transaction or none of it. We could lock both accounts on both servers, but then a
// broken link would close the bank. This lesson has two results. **A store can show whole transactions without making any client wait.
// But it cannot stop two transactions from overwriting each other.**
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 25–50 min · the assigned reading 60 min |
// | **Needs** | [50](50-consistency-models.ipynb): session guarantees · [50b](50b-isolation-levels.ipynb): isolation levels and their anomalies · [52](52-cap-and-pacelc.ipynb): availability |
// | **Goals** | write a store that shows transactions atomically and never makes a client wait; prove that no such store prevents lost updates; tell which guarantees need coordination |
// | **Assumptions** | *network:* delays and reorders; a partition holds messages back until it heals; a client can always reach some server · *nodes:* do not crash · *clocks:* not used |

// %% [markdown]
// ## 1 · What is possible without waiting
//
// A store is **highly available** if every server that a client can reach responds, even during a partition. This is CAP's availability,
// and it forbids **coordination**: waiting for another server before responding. Servers may still talk in the background. They may not
// cheat by aborting everything: a transaction must eventually commit, unless it has a reason of its own to abort, such as an empty
// account. Such transactions are **highly available transactions** (HATs).
//
// Peter Bailis and his colleagues asked which of the known guarantees such a store can give, and this map is their result. Lesson 50b's
// isolation levels are on the left, and lesson 50's models on the right. An arrow leads from a stronger model to a weaker one. Some highly
// available store can keep each green model, but none can guarantee a red one.

// %%
boolean sticky = false;        // true: each client stays with one server
availabilityMap(sticky)

// %% [markdown]
// On the right, even read your writes is red. If Ann pays in Europe and then asks America during a partition, her write is simply not
// there. *Try it:* make the clients sticky. Ann's own server always has her writes, and three more models turn green. They are **sticky
// available**: Ann is served as long as she can reach *her* server.
//
// Our subject is the left side, where green meets red. The highest green box, *monotonic atomic view*, is the form of atomic visibility
// that our clerk needs. We will build it one rule at a time, and then prove that the red boxes above it are out of reach.
//
// ## 2 · Hide instead of waiting
//
// Read committed is easy, because it demands committed values, not recent ones. A client keeps its writes to itself until it commits, so
// servers never hold uncommitted data. At the commit, it gives its transaction a unique number and sends the writes to any server. Ann's
// transfer is transaction 1:
//
// | a `Write` has | `transaction()` | `key()` | `value()` | `keys()`: all that the transaction wrote |
// |---|---|---|---|---|
// | the debit | 1 | Ann | 70 | Ann, Bob |
// | the credit | 1 | Bob | 130 | Ann, Bob |
//
// Why not send both in one message? In a large store, the two accounts would be on different shards. We draw only two servers, but keep
// that difficulty: every write and every read travels alone.
//
// The library's `AtomicServer` sends a `Copy` of each write to all servers, including itself, and calls `arrived` at each. Here is the
// server from the opening picture. Ignore `complete` and `atLeast` for now.

// %%
class Eager extends AtomicServer {
    // What readers see, by key. An account with no write yet holds 100 euros.
    final Map<String, Write> shown = new TreeMap<>();

    @Override protected void arrived(Write write) { shown.put(write.key(), write); }

    @Override protected void read(NodeId reader, String key, int atLeast) {
        answer(reader, key, shown.get(key));
    }
    @Override protected void complete(int transaction, NodeId server) {}
}

// %% [markdown]
// America must answer the clerk, but it need not answer with the newest value that it has. The debit's list of keys tells it that a
// second write is on its way. So it can **hide** the debit until the credit is there too.

// %%
class WholeHere extends Eager {
    // All writes that have arrived, hidden or not: by transaction, then by key.
    final Map<Integer, Map<String, Write>> here = new TreeMap<>();

    @Override protected void arrived(Write write) {
        var writes = here.computeIfAbsent(write.transaction(), _ -> new TreeMap<>());
        writes.put(write.key(), write);
        if (writes.size() < write.keys().size()) return;  // RULE 1: all its writes
        haveAll(write.transaction());
    }
    void haveAll(int transaction) { show(transaction); }
    void show(int transaction) { shown.putAll(here.get(transaction)); }
}

// %% [markdown]
// A reader may now get stale balances, but gets them as quickly as before. **The write waits, so that the reader does not have to.**
//
// On the board below, you are the network: a message arrives only when you press it. First let the clerk ask America for both balances,
// and see that they add up. Then press **Reset**, and try to show him half of the transfer.

// %% tags=["recorded"]
// Level: Round 1, hide it until it is whole
firstRound(WholeHere::new, server -> new Memory(server.shown, server.here, null))

// %% [markdown]
// A client may use any server that it can reach, and that is how you win. The clerk reads Ann's 70 in Europe, and then Bob's 100 in
// America. Each server's balances add up at every moment, yet the 30 euros are missing again. America could have done nothing better: it
// did not have the credit, and was not allowed to wait for it. The mistake was Europe's. By showing the debit, it made a promise that
// America could not keep.
//
// ## 3 · Hide until it is everywhere
//
// So a server must hide a transaction until *every* server has all of it. A server reports that it has all the writes with `tellAll`.
// This sends `Complete` to all `servers()`, including itself, and calls `complete` at each.

// %%
class Everywhere extends WholeHere {
    // By transaction: the servers that have reported it.
    final Map<Integer, Set<NodeId>> complete = new TreeMap<>();

    @Override void haveAll(int transaction) { tellAll(transaction); }

    @Override protected void complete(int transaction, NodeId server) {
        var have = complete.computeIfAbsent(transaction, _ -> new TreeSet<>());
        have.add(server);
        if (have.size() < servers().size()) return;       // RULE 2: on all servers
        show(transaction);
    }
}

// %% [markdown]
// Europe now shows the old balances until America's report arrives. The reports may remind you of the votes in two-phase commit. But the
// transfer has already committed, no server can say no, and nothing is locked. A missing report only means that readers see the old
// balances for longer.

// %% [markdown]
// ### Your turn: atomic visibility across servers
//
// You will build `MyServer` in three stages. There may be one server or many, and a transaction may write any number of keys. Each write
// reaches every server exactly once, but messages can overtake each other, or be held back for any length of time.
//
// **Stage 1: hide.** Write all three methods, from memory if you can. Show a transaction's writes once every server has all of them, and
// no earlier. Answer every read exactly once, before `read` returns. You can ignore `atLeast` in this stage.
//
// | you can call | to |
// |---|---|
// | `write.transaction()`, `write.key()`, `write.keys()` | get a write's transaction number, its key, and all the keys that its transaction wrote |
// | `tellAll(transaction)` | report that you have all its writes; this calls `complete` on every server, including yours |
// | `servers()` | list all servers, including yours |
// | `answer(reader, key, write)` | answer a read; `null` means that the key holds nothing yet |

// %%
class MyServer extends AtomicServer {
    // By transaction, then by key: the writes that have arrived
    final Map<Integer, Map<String, Write>> here = new TreeMap<>();
    // By transaction: the servers that have all of it
    final Map<Integer, Set<NodeId>> complete = new TreeMap<>();
    // By key: what every reader may see
    final Map<String, Write> shown = new TreeMap<>();

    @Override protected void arrived(Write write) {
        // BEGIN SOLUTION
        var writes = here.computeIfAbsent(write.transaction(), _ -> new TreeMap<>());
        writes.put(write.key(), write);
        // The other servers rely on this report, so it must wait for the last write.
        if (writes.size() == write.keys().size()) tellAll(write.transaction());
        // END SOLUTION
    }

    @Override protected void complete(int transaction, NodeId server) {
        // BEGIN SOLUTION
        var have = complete.computeIfAbsent(transaction, _ -> new TreeSet<>());
        have.add(server);
        // A reader may go to any server next, so a majority is not enough.
        if (have.size() < servers().size()) return;
        for (Write write : here.get(transaction).values()) {
            // An older transaction may become complete after a newer one.
            shown.merge(write.key(), write, (a, b) -> a.transaction() > b.transaction() ? a : b);
        }
        // END SOLUTION
    }

    @Override protected void read(NodeId reader, String key, int atLeast) {
        // BEGIN SOLUTION
        Write now = shown.get(key);
        boolean isOld = atLeast > 0 && (now == null || now.transaction() < atLeast);
        // Transaction atLeast is known to be everywhere; a newer hidden one may not be.
        answer(reader, key, isOld ? here.get(atLeast).get(key) : now);
        // END SOLUTION
    }
}

// %%
grade("53-atomic-view", MyServer.class)

// %% [markdown]
// ## 4 · Are two rules enough?

// %%
var enough = "No server shows the transfer until both have all of it. "
        + "Can the clerk still count less than 200 euros?";
predict(enough, "", "no", "only if a message is lost",
        "yes, even if no message is lost")

// %% [markdown]
// Test your guess on the board, where both servers now run `Everywhere`. The green messages are their reports. Deliver the credit first,
// and watch what each server hides as the reports arrive.

// %% tags=["recorded"]
// Level: Round 2, hide it until it is everywhere
secondRound(Everywhere::new, server -> new Memory(server.shown, server.here, server.complete))

// %% [markdown]
// Compare your game with this run, in which one report is slow.

// %% jupyter={"source_hidden": true}
// Drawing: Europe's report takes longer to reach America than the clerk's read
bars(audit(Everywhere::new, "Complete", EUROPE, AMERICA))

// %% [markdown]
// Europe has both reports, and shows the transfer. America has both writes, but not Europe's report, so it is still hiding them.

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from a search of every order of the messages
reveal(enough, canHeMissMoney(Everywhere::new))

// %% [markdown]
// Another round of reports would only move the gap, because the last message of that round could be slow too. The servers cannot all
// start showing a transaction at the same moment.
//
// But the clerk knows what America is missing. He has been shown a write of transaction 1, and that happens only when transaction 1 is
// everywhere. **The reader can carry the news.** The debit lists Bob among its keys, so the clerk asks for "Bob, from transaction 1 or
// later". That number is `atLeast`; it is 0 if he has seen no such write. Our clerk has been sending it all along, and now the server
// listens.

// %%
class Atomic extends Everywhere {
    @Override protected void read(NodeId reader, String key, int atLeast) {
        Write write = shown.get(key);
        int number = write == null ? 0 : write.transaction();
        if (number < atLeast) write = here.get(atLeast).get(key);  // RULE 3: unhide
        answer(reader, key, write);
    }
}

// %% [markdown]
// Here is the same run, with the same slow report. Follow the blue arrows.

// %% jupyter={"source_hidden": true}
// Drawing: the clerk's number makes America hand out the hidden credit
carrying(audit(Atomic::new, "Complete", EUROPE, AMERICA))

// %% [markdown]
// Round 3 starts before the slow report arrives. Ask Europe and then America, and watch `atLeast`. Then reset, and ask America twice.

// %% tags=["recorded"]
// Level: Round 3, the reader carries the news
thirdRound(Atomic::new, Everywhere::new, server -> new Memory(server.shown, server.here, server.complete))

// %% [markdown]
// The clerk sees both writes the first time, and neither the second. Rule 2 makes sure that the credit is there, and rule 3 hands it out,
// so no order makes him miss money. If he asks America and then Europe, he counts too *much*; section 6 returns to that.

// %% [markdown]
// ### Stage 2: the reader's number
//
// Now use `atLeast` in `read`. If it is not 0, the reader has seen another write of that transaction, and needs its write of this key, or
// a later one. You must still answer immediately.
//
// Suppose that your server is hiding this key's writes from transactions 1 and 2, and `atLeast` is 1. May it return the newer one?
//
// <details><summary>Our answer</summary>
//
// No. The reader has proved only that transaction 1 is everywhere. If it saw a write of transaction 2, it might ask another server for
// the rest, which may not have arrived there.
// </details>

// %%
grade("53-atomic-view", MyServer.class)

// %% [markdown]
// ## 5 · Two transfers
//
// While Ann pays Bob 30 in Europe, Bob pays Ann 10 in America. Both start from balances of 100. His transfer is transaction 2, and writes
// Ann = 110 and Bob = 90. Both servers run `Atomic`, and Europe's report of transaction 1 is slow.

// %% jupyter={"source_hidden": true}
// Drawing: two transfers become complete in a different order on each side
reports(twoTransfers(Atomic::new)).title("Do the servers end with the same balances?")

// %% [markdown]
// The servers now disagree forever. Our `show` overwrites whatever was there, and the two transactions became complete in a different
// order on each side. The cure is last writer wins, with the transaction's number as its timestamp: **for each key, the higher number
// wins.**
//
// All the writes of a transaction have the same number. So if Bob's transfer beats Ann's on one account, it does so on the other too, and
// on every server. That rules out the mixed result of a dirty write. Unique numbers need no coordination either: a client can use a
// Lamport clock, with its own ID to break ties. Making the higher number win is your last stage.

// %% [markdown]
// ### Stage 3: many transactions
//
// Transactions now overlap, and become complete in any order. "Later" means a higher number, and some numbers are skipped. Eventually
// every server must show the latest write of each key. Take care: a transaction can lose on one key and still be the latest on another.

// %%
grade("53-atomic-view", MyServer.class)

// %% [markdown]
// ## 6 · The whole protocol
//
// 1. A client sends its writes only when it commits. Each carries the transaction's number and its list of keys, and is copied to all
//    servers.
// 2. A server hides arriving writes. When it has all the writes of a transaction, it reports that to all servers (`arrived`).
// 3. When all servers have reported, it shows each write, unless that key already shows a higher number (`complete`).
// 4. With each read, a client sends the highest number among the writes that it has seen and that list this key (`atLeast`).
// 5. The server answers with the write that it shows. If that is too old, it answers with the hidden write that has the requested number
//    (`read`).
//
// **Why it works.** Suppose that a reader has seen a write of transaction T. The first server to show T had reports from all servers, so
// every server has all of T. Wherever the reader goes next, step 5 therefore finds T's write or a later one. It uses only the server's
// own memory, so no partition can block it.
//
// This guarantee is **monotonic atomic view**: once a transaction has seen one write of another, it sees all of them *from then on*. It
// does not repair earlier reads. The clerk could read Ann's old 100 and then Bob's new 130. But the credit's list of keys gives that
// away, so he can read Ann's balance again before he adds up. If he repeats this until no list reveals a missed write, he avoids all
// fractured reads. That level is called *read atomic*.
//
// **What it costs.** Each write carries a list of keys, and *n* servers send *n*² reports per transaction. Above all, data gets stale:
// while one server is cut off, no new transaction becomes visible anywhere, even to its own writer.
//
// **What we left out.** A real server saves writes to disk before it reports them, repeats lost messages, and discards old versions. With
// shards, only the servers that store a transaction's keys take part.
//
// ## 7 · What hiding cannot do
//
// Here are the two transfers again, on our finished server.

// %% tags=["recorded"]
// Recorded: the servers agree, and a transfer is lost
var agreed = twoTransfers(MyServer::new);
for (int i = 0; i < 2; i++) assert ((MyServer) agreed.node(i)).shown.get("Ann").value() == 110;
reports(agreed).tone("harm", "Ann 110")
        .title("The servers agree, but Ann's payment is gone").subtitle("after both transfers, Ann should have 80 and Bob 120")

// %% [markdown]
// The servers agree, and the balances add up to 200. But Ann has paid 30 and received 10, so she should have 80. Bob's transfer overwrote
// hers without having seen it: a lost update. Could one more rule prevent that? Suppose that both transfers happen during a partition.
//
// 1. Europe sees exactly what it would see if Ann were the only client.
// 2. If she were the only client, a highly available store would have to let her read 100, write 70 and commit.
// 3. Europe cannot tell the two situations apart, so it must commit her transfer here too.
// 4. By the same argument, America must let Bob read the same 100, write 110 and commit.
//
// We assumed nothing about the servers' code, so **no highly available store can prevent lost updates**. The same argument works for
// write skew. Snapshot isolation, repeatable read and serializability all forbid lost updates, so they all need coordination.
// That is why they are red on the map.
//
// The bank could store "subtract 30" instead of "70", and add up the changes later. Then no payment would be lost. But Ann could still
// withdraw her 100 euros on both continents, since each withdrawal is fine alone. A server can hide a write that it has, but it cannot
// take account of one that has not reached it.
//
// ## What to remember
//
// 1. **Hide instead of waiting.** A server that may not delay a reader can still delay a write. The price is stale data.
// 2. **Show a transaction only when it is everywhere,** and let readers carry that news. This gives atomic visibility without locks.
// 3. **Preventing a conflict takes coordination.** No highly available store prevents lost updates or write skew.
//
// Test yourself:
//
// 1. A highly available store makes a transaction's writes visible together, once all five servers report having them. Would three reports
//    be enough?
// 2. A highly available store shows a transaction only when every server has it. One server is cut off for an hour. What do the clients of
//    the others notice?
// 3. Which needs coordination: adding an account together with its entry in an index, or making sure that no two customers choose the
//    same user name?
//
// <details><summary>Answers</summary>
//
// 1. No. The reader may go on to one of the other two, which must answer and may lack the write.
// 2. Every request is answered, but nothing that was written during that hour is visible.
// 3. The user name: each side of a partition would find it free and give it away. The index needs only atomic visibility.
// </details>

// %% [markdown]
// ## The reading
//
// Peter Bailis, Aaron Davidson, Alan Fekete, Ali Ghodsi, Joseph Hellerstein and Ion Stoica,
// [*Highly Available Transactions: Virtues and Limitations*](http://www.bailis.org/papers/hat-vldb2014.pdf), VLDB 2014, twelve pages. This
// is optional. Look for three things:
//
// 1. What evidence do the authors give that partitions and latency matter in practice?
// 2. In table 3: which models are unavailable, and for what reasons?
// 3. How much faster is their prototype without coordination, within one data centre and across regions?

// %% [markdown] tags=["written:53-reading"]
// **Read the paper and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and four points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Many isolation levels and session guarantees can be provided by servers that answer without coordination, and such a store is
// faster by orders of magnitude across regions. **Assumption.** Clients can reach at least one server for each key, and the program can
// live with lost updates and stale data. **Evidence.** For each level, the authors give an algorithm or argue that none exists. They also
// measure a prototype, both within a region and across regions. **What would break it.** A program that has to enforce a limit, such as a
// balance that must not fall below zero: to enforce it, concurrent transactions have to coordinate.
//
// **Score yourself**, one point for each of these:
//
// 1. Highly available means that every server that can be reached answers, whatever the network does.
// 2. Atomic visibility and read committed are possible in such a store; lost updates and write skew cannot be prevented.
// 3. Some guarantees require each client to keep using the same server.
// 4. Avoiding coordination pays off even when nothing is broken: no client waits for distant regions.
// </details>

// %% [markdown]
// ## The next problem
//
// A bank does need rules such as "never below zero". It can enforce this one by giving each account a single home, which decides alone.
// But then a transfer involves two homes. Can they work together without the locks of two-phase commit? That is the question of [lesson
// 54](54-life-beyond-distributed-transactions.ipynb).

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Let the model checker play
//
// The method `search` has the model checker try every order of the messages, while the clerk reads Ann's balance in Europe and Bob's in
// America. It looks for a total below 200, with and without rule 3.

// %%
Exploration<Node<?>> search(Supplier<AtomicServer> server) {
    return explore(2, server).with(1, () -> new Payer(EUROPE, 1, 30))
        .with(1, () -> new Clerk(EUROPE, AMERICA))
        .names("Europe", "America", "Ann", "clerk")
        .always("no money is missing",                 // null: he is still reading
            s -> total(s.node(3)) == null || total(s.node(3)) >= 200);
}

// %%
var everyOrder = ruleSwitch(3, () -> search(Atomic::new))
    .show(found -> found.hasViolation() ? "Some order hides money from the clerk."
            : "No order does, in " + found.states() + " states.");
everyOrder

// %% [markdown]
// ### All twenty models
//
// The map in section 1 shows the models that you have met. The paper's table 3 classifies twenty.

// %%
var question = "How many of the twenty models are possible "
        + "if every server has to respond on its own?";
predict(question, "", "none", "3", "8", "17")

// %% jupyter={"source_hidden": true}
// The answer, from the paper's table 3
reveal(question, "8")

// %% [markdown]
// Eight are highly available, and three more are sticky available.
//
// <!-- end of reveal -->
//
// | group | models |
// |---|---|
// | highly available | read uncommitted, read committed, item cut isolation, predicate cut isolation, monotonic atomic view, monotonic reads, monotonic writes, writes follow reads |
// | sticky available | read your writes, PRAM, causal |
// | unavailable | cursor stability, snapshot isolation, repeatable read, serializable, strict serializable, recency, safe, regular, linearizable |
//
// Six of these are new:
//
// - **Item cut isolation** forbids non-repeatable reads, and **predicate cut isolation** does the same for searches. The client just
//   caches what its transaction has read.
// - **Cursor stability** is read committed, plus the promise that a key does not change between a transaction's read and its write of
//   that key. That would prevent lost updates.
// - **Recency** limits how stale a read may be. A **safe** register returns the latest completed write, unless the read overlaps a write.
//   A **regular** one must then return either that value or an overlapping write. A long partition defeats all three, as in lesson 52.
//
// In the paper's algorithm for monotonic atomic view, the hidden writes are called `pending`, the shown ones `good`, and the reader's
// numbers `required`. Its name for the ban on needless aborts is *transactional availability*.
//
// ### Guarantees for a session
//
// The same two ideas, hiding and a reader who carries the news, work across transactions. If a server shows a write only when every
// server has it, a client's reads never need to go backwards: monotonic reads. If it also hides the write until it can show everything
// that the writer had written or read before, we get monotonic writes and writes follow reads.
//
// In place of `atLeast`, the client carries a version vector: for each server, the number of writes made there that it has been shown.
// The library's `Replica` is such a *hiding store*. Below, the link between n1 and n2 is cut, so n1 cannot learn that a write is
// everywhere. Ann writes at n0 and reads there twice. Then she reads at n1, first without her vector and then with it.

// %%
int n0 = 0, n1 = 1;
var roaming = n1CutFromN2().client("Ann", c -> {
    var readX = Step.read("x");
    ask(c, n0, Step.write("x", 1), NO_PAST);
    c.log("n0, just after her write: " + valueOf(ask(c, n0, readX, NO_PAST)));
    c.pause(ms(100));
    var later = ask(c, n0, readX, NO_PAST);
    c.log("n0, later: " + valueOf(later) + ", vector " + later.past().seen());
    c.log("n1, without the vector: " + valueOf(ask(c, n1, readX, NO_PAST)));
    c.log("n1, with the vector: " + valueOf(ask(c, n1, readX, later.past())));
}).run(ms(400));
roaming.logBook()

// %% [markdown]
// Without the vector, time runs backwards for Ann: she reads 1 and then 0. With it, n1 returns 1. The first line shows the price: she
// cannot see her own write until it is everywhere. With sticky clients, a server need not hide a write from them just because other
// servers lack it. It only has to show causes before their effects, which gives causal consistency.

// %% [markdown]
// ### What coordination costs
//
// Is there a reason to avoid coordination when nothing fails? Yes: distance. We put one server and one client in each region, and compare
// the hiding store with a *primary store*, which forwards every request to its server in California.
// The second region is Oregon, to which the paper measured a
// mean round trip of 22.5 ms. For five regions we add Virginia, Ireland and Singapore, with [measurements from
// 2017](https://acomputerscientistlearnsaws.blogspot.com/2017/04/aws-regions.html).

// %%
responseChart(0.5)                     // the round trip within a region, in ms

// %% [markdown]
// The hiding store takes one local round trip, however many regions there are. With five regions, the primary store is over 100 times
// slower. That ratio depends on our choice of 0.5 ms, and our servers take no time to process a request. The paper's abstract speaks of two
// to three orders of magnitude; in its own experiments across regions, latency differs by a factor of 10 to 100.
//
// ### When you need coordination
//
// Can an application live with HATs? Ask whether two transactions that know nothing of each other can together break one of its rules.
// The authors put this question to TPC-C, a benchmark that models a wholesaler with five kinds of transaction:
//
// | transaction | possible as a HAT? |
// |---|---|
// | look up an order; look up the stock | yes: these two only read |
// | record a payment | yes: it only adds to totals and appends a row |
// | place an order | only if a *unique* order number is enough, which a client can make from its name and a counter. The benchmark demands *consecutive* numbers, and two servers would both hand out the next one |
// | deliver an order | no: two servers could both deliver it, and bill the customer twice |
//
// So use coordination for the few operations that enforce such a rule, and HATs for the rest.

// %% [markdown]
// ### Three more questions
//
// 1. Two people book the last seat concurrently, on different servers. Which anomaly is this, and can a highly available store prevent
//    it?
// 2. Why can a highly available store count visitors correctly if each server has its own counter?
// 3. "Our store is highly available and serializable," says a vendor. What should you ask?
//
// <details><summary>Short answers</summary>
//
// 1. It is a lost update if both change the same count of free seats, and write skew if each writes a separate booking. A highly
//    available store can prevent neither.
// 2. No two servers write to the same counter, so nothing can be lost. The sum may be stale.
// 3. Ask how a server responds while it cannot reach the others. Often "highly available" means that a majority can carry on.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | highly available | of a store: every server that a client can reach answers, even if it reaches no other server |
// | transactional availability | a transaction that can reach a copy of each of its keys eventually commits, unless it aborts for a reason of its own |
// | sticky | of a client: it always asks the same server |
// | item cut isolation | a transaction that reads a key twice gets the same value, unless it has written the key itself |
// | fractured read | a read that shows some writes of a transaction and misses others |
// | monotonic atomic view | a transaction that has seen one write of another transaction sees all of them from then on |
// | dirty read | a read of something that has not been committed, and may never be |
// | cursor stability | an isolation level: read committed, and a key does not change between a transaction's read and its write of that key |
// | safe register | a register whose reads return the latest completed write, unless they overlap a write |
// | regular register | a register whose reads return the latest completed write, or a write that they overlap |
// | version vector | for each server, the last of its writes that a client has seen |
//
// ### Further
//
// - Peter Bailis and others, *Scalable atomic visibility with RAMP transactions*, SIGMOD 2014, develops the idea of reading again. Its
// reader asks for exactly the missed versions, so two rounds are enough.
//
// ### Appendix: what real databases call their levels
//
// Before you look up a database's level in our table, check what its name means there. The SQL standard's wording of *repeatable read* asks
// for little more than item cut isolation, which is highly available. The stricter one of lesson 50b forbids lost updates and write
// skew on the rows read, so it is unavailable.
//
// The next cells start PostgreSQL and H2 on your machine, run two transactions concurrently, and check
// the result. The first run downloads 22 MB. If a database is not available, its cell says so.

// %% tags=["live"] sample="53-postgres"
import distsys.wild.Database;

Database.postgres().levels()

// %% tags=["live"] sample="53-h2"
Database.h2().levels()

// %% [markdown]
// PostgreSQL's *repeatable read* is snapshot isolation, so it allows write skew; its manual says so. H2 allows write skew even if you ask
// for *serializable*, and its manual says that, too. The name of a level is a claim, and two transactions can be enough to refute it.

// %% tags=["check"]
{
    assert total(audit(Eager::new, "Copy", AMERICA, AMERICA).node(3)) == 170;
    assert total(audit(WholeHere::new, "Copy", AMERICA, AMERICA).node(3)) == 200;
    assert total(audit(WholeHere::new, "Copy", EUROPE, AMERICA).node(3)) == 170;
    assert total(audit(Everywhere::new, "Copy", EUROPE, AMERICA).node(3)) == 200;
    assert total(audit(Everywhere::new, "Complete", EUROPE, AMERICA).node(3)) == 170;
    var repaired = audit(Atomic::new, "Complete", EUROPE, AMERICA);
    assert total(repaired.node(3)) == 200 && ((Clerk) repaired.node(3)).ann() == 70 && repaired.sent("Complete") == 4;
    var safe = search(Atomic::new);
    assert safe.holds("no money is missing") && safe.isExhaustive() && everyOrder.text().contains("Rule off: ✗") : everyOrder.text();
    assert search(Atomic::new).always("not 230", s -> !Objects.equals(total(s.node(3)), 230)).hasViolation() : "earlier reads";
    var first = firstRound(WholeHere::new, server -> new Memory(server.shown, server.here, null));
    var second = secondRound(Everywhere::new, server -> new Memory(server.shown, server.here, server.complete));
    var third = thirdRound(Atomic::new, Everywhere::new, server -> new Memory(server.shown, server.here, server.complete));
    assert first.solution().split("; ").length == 6 && first.solution().matches(".*>Europe Read.*>America Read.*") : first.solution();
    assert second.solution().split("; ").length == 8 && !second.solution().contains("lose") : second.solution();
    assert third.solution().isEmpty() && canHeMissMoney(Atomic::new).equals("no") && canHeMissMoney(Everywhere::new).startsWith("yes");
    String ann70 = "clerk Ask(Europe); clerk>Europe Read(Ann,0); Europe>clerk Holds(Ann,Write(1,Ann,70,[Ann,Bob])); ";
    String ann100 = "clerk Ask(America); clerk>America Read(Ann,0); America>clerk Holds(Ann,null); ";
    Function<Run<?>, String> lastAnswer = run -> run.trace().ofKind(Kind.SEND).getLast().payload();
    var again = third.replay(ann70 + "clerk Ask(America); clerk>America Read(Bob,1)");
    assert ((Atomic) again.node(AMERICA)).shown.isEmpty() && lastAnswer.apply(again).contains("130") : "both writes";
    assert lastAnswer.apply(third.replay(ann100 + "clerk Ask(America); clerk>America Read(Bob,0)")).contains("null") : "neither";
    assert lastAnswer.apply(third.replay(ann100 + "clerk Ask(Europe); clerk>Europe Read(Bob,0)")).contains("130") : "too much";
    assert carrying(repaired).text().contains("Bob, atLeast 1") && carrying(repaired).text().contains("unhides 130") : carrying(repaired);
    var split = twoTransfers(Atomic::new);
    assert ((Atomic) split.node(EUROPE)).shown.get("Ann").value() == 110 && ((Atomic) split.node(AMERICA)).shown.get("Ann").value() == 70;

    var said = roaming.logBook().lines().stream().map(line -> line.text()).toList();
    assert said.equals(List.of("n0, just after her write: x = 0", "n0, later: x = 1, vector [1, 0, 0]",
            "n1, without the vector: x = 0", "n1, with the vector: x = 1")) : said;

    double alone = responseTime(Rule.WHAT_ALL_HAVE, 5, 0.5);
    assert alone < 0.6 && responseTime(Rule.WHAT_THE_FIRST_HAS, 1, 0.5) < 0.6 : alone;
    assert responseTime(Rule.WHAT_THE_FIRST_HAS, 5, 0.5) > 100 * alone;
}
