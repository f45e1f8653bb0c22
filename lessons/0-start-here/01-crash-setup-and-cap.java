// %% [markdown] tags=["edition:6"]
// # 01 · Set-up, and the CAP theorem
//
// **What should a server tell a customer when it cannot reach the other servers?**
//
// A service that must survive the loss of a machine keeps its data on several. One day the network between them fails, and a customer is
// waiting. Today you will build such a store, and find out how much it can promise her.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 5–15 min · the assigned reading 30 min |
// | **Needs** | [00 · start here](00-start-here.ipynb) (sections 1 to 4 are enough): how to run a cell, what nodes and seeds are, and how to read a picture of a run |
// | **Goals** | explain what a replica can do when a partition isolates it, and what each choice costs; state and prove the CAP theorem; write the rule that a correct store follows |
// | **Assumptions** | network: partitioned for a while, otherwise reliable · processes: none crashes (in the exercise one may crash, and then it stays down) · timing: delays of 1 to 10 ms, a bound that the replicas know |
//
// **This is session 1 of the crash course**, which runs for two weeks, with three two-hour sessions a week. By the end you will have built,
// broken, measured and defended two components.
//
// | week 1: names that never clash | week 2: news that reaches every node |
// |---|---|
// | **01** set-up, and what a partition forces on you | **04** one node that keeps what it hears |
// | **02** the workbench: protocol, load, reading results | **05** many nodes: which links to use |
// | **03** ids that no two machines give out | **06** partitions, and a page of your results |
//
// <!-- in a notebook -->
//
// <details><summary><b>One-time set-up: is your machine ready?</b> Unfold this section if this is your first lesson.</summary>
//
// You need Linux, macOS or WSL, JDK 25, Python 3.15 or newer, and this repository. You don't need any plotting software, because the course
// library draws its own pictures. Open a terminal in the course folder:
//
// | you type | what happens |
// |---|---|
// | `./course lab` | sets up what is missing (only the first time), then opens JupyterLab |
// | `./course doctor` | checks your machine and tells you what to do if something is wrong |
// | `./course help` | lists the rest |
//
// Click in a grey cell and press **Shift-Enter**: it runs, and the next one is selected. Run the cells from top to bottom, because each
// depends on those above it. The ■ button stops a cell that takes too long. Change whatever you like: *Restart* in the *Kernel* menu gives
// you a fresh start. Ctrl-S saves your answers in this file. The Java you need fits on
// [half a page](../../docs/java-you-need.md); the [glossary](../../docs/glossary.md) explains the terms.
// </details>
//
// <!-- on the page: The Java you need fits on [half a page](../../docs/java-you-need.md); the [glossary](../../docs/glossary.md) explains
// the terms. -->

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.PartitionPolicyFigures.*;
import distsys.algo.cap.*;
import distsys.algo.cap.Replica.*;
import distsys.algo.failure.View;
import java.time.Duration;

lesson("01-crash-setup-and-cap")

// %% [markdown]
// ## 1 · One seat, sold twice
//
// A theatre has one seat left. Its three servers, `r0` to `r2`, each keep a copy of one value: the name of the person who has the seat.
// Servers that keep copies of the same data are called **replicas**. Ann contacts `r0`, and a little later Bob contacts `r2` in another
// city. Each asks whether the seat is free and, if so, books it.
//
// That evening a digger cuts the cable between the cities. This causes a **partition**: until it *heals*, no message passes between Ann and
// `r0` on one side, and Bob, `r1` and `r2` on the other.

// %%
var evening = boxOffice(ms(100),        // Ann comes
                        ms(340),        // Bob comes
                        ms(550));       // how long the partition lasts
drawSale(evening)

// %% [markdown]
// Both get the seat, although no replica crashed and Ann had her ticket before Bob even asked. To see why, follow Bob's request. Before
// `r2` responds, it asks the other replicas for their copies. `r1` replies that the seat is free, but `r0`, whose copy says "Ann", never
// hears the question. So `r2` waits a while, trusts the copies that it has, and sells the seat. When each side carries on as if the other
// did not exist, operators call it *split brain*.
//
// These replicas always answer, however few of the others they can reach. Can you think of a better rule?

// %%
var question = "Which rule sells the seat only once and turns no one away "
        + "while the cable is cut?";
predict(question, "", "ask a majority", "ask one fixed replica", "ask all",
        "there is none")

// %% [markdown]
// ## 2 · How it works
//
// Let's take the first of those rules, *ask a majority*, and build a store that follows it. Once we have seen what it can and cannot do,
// section 5 will settle your prediction.
//
// ### What we want: many copies that behave like one
//
// Our store holds a single value, which a client can *read* or *write*. Such a store is called a **register**. What exactly did ours do
// wrong? Ann had been told that her write was done: it was *acknowledged*. Bob began his read after that, and still got the value from
// before. Such a read is **stale**, and it could never happen if there were only one copy.
//
// So that is our goal: clients should not be able to tell that there are several copies. Every operation must seem to take effect at one
// moment between its request and its response, as if on a single copy. A store that guarantees this is **linearizable**. Had Bob asked
// while Ann was still waiting for her response, either answer would have been allowed. But once she has it, he must read "Ann".
//
// ### Two phases
//
// Suppose that a replica asks two others for their copies, and hears "free" from one and "Ann" from the other. Which is newer? To make that
// clear, each copy carries a **version**, a number that goes up with every write. The free seat has version 0, and Ann's booking has
// version 1. (If two writes get the same version, their replicas' numbers break the tie, so `r2` beats `r0`.)
//
// A client may send its request to any replica, which becomes the **coordinator** of that request and works in two phases:
//
// 1. **Query.** It asks the other replicas for their copies, and keeps the one with the highest version.
// 2. **Store.** For a write, it gives the new value the next higher version. For a read, it takes the newest copy as it is. It sends this
//    copy to the others, and each keeps it unless it already has a newer one.
//
// Only then does it respond to the client.

// %% jupyter={"source_hidden": true}
// Drawing: the path of one write, with the messages named as in section 3
twoPhases()

// %% [markdown]
// ### The one decision: who is enough?
//
// In the picture every replica replies, but during a partition some never will. So the coordinator ends a phase after a timeout of 50 ms at
// the latest. That is ample, because a *round trip*, there and back, takes at most 20 ms here. The replicas that have replied by then,
// including the coordinator itself, count as *reachable*.
//
// And the silent ones? They may have crashed, or they may be selling the seat behind a cut cable. The coordinator cannot tell, and yet it
// must decide whether to go on or to refuse the request. We call its rule for that decision a **policy**. The policy of section 1 always
// went on. The *majority policy* goes on only if it has reached a **majority**: more than half of all replicas.
//
// ### Why the majority policy is never stale
//
// Take five replicas. Ann's write is acknowledged when at least three have stored it, and later Bob's coordinator must hear from at least
// three. Three plus three is more than five, so some replica is in both groups. Here it is `r2`:
//
// | | r0 | r1 | r2 | r3 | r4 |
// |---|---|---|---|---|---|
// | Ann's write is stored at | ● | ● | ● | | |
// | Bob's query hears | | | **"Ann", version 1** | free, version 0 | free, version 0 |
//
// Two of Bob's three replies are out of date, but this is not a vote. The highest version wins, so the one reply from `r2` is enough for
// him to read "Ann". Groups that are sure to overlap like this are called **quorums**.
//
// Notice that the argument never mentions the timeout. If that is too short, the store refuses requests needlessly, but it never gives a
// stale answer. The optional material extends the argument to
// [a proof that the store is linearizable](#Why-the-majority-policy-is-linearizable).
//
// ## 3 · The protocol in Java
//
// Here are the messages, and what a replica remembers. Every phase gets its own number, which the replies repeat, so that a late reply is
// never counted for the wrong phase. The copy is kept only in memory, so we assume that a crashed replica stays down, and that no new ones
// join.

// %%
abstract class ServerBase extends Node<Object> {
    record Query(int phase) {}
    record QueryReply(int phase, Copy copy) {}
    record Store(int phase, Copy copy) {}
    record StoreAck(int phase) {}
    record Timeout(int phase) {}
    // A phase in progress. In a query phase, `storing` is null.
    record Phase(NodeId client, Request request, Copy storing, Set<NodeId> replied) {}

    Copy copy = Copy.EMPTY;                        // a version and a value
    Map<Integer, Phase> open = new TreeMap<>();    // by number
    int phases = 0;
    Duration timeout = ms(50);

    void keepIfNewer(Copy other) {
        if (other.version().compareTo(copy.version()) > 0) copy = other;
    }
    Version nextVersion() {
        return new Version(copy.version().number() + 1, id().index());
    }
}

// %% [markdown]
// To read the next class, follow one phase through three methods. `begin` sends the phase's message to the other replicas in the `group()`
// and sets a timer, `count` notes who has replied, and `end` asks the policy whether they are enough. If so, it goes on to the store phase
// or, after that, responds. A real coordinator would go on as soon as it had a majority; ours waits for all replicas or the timeout, so
// that it can run any policy.

// %%
class Server extends ServerBase {
    final transient Policy policy;
    Server(Policy policy) { this.policy = policy; }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Request request -> begin(from, request, null);    // from a client
            case Query(int n) -> send(from, new QueryReply(n, copy));
            case QueryReply(int n, Copy theirs) -> {
                keepIfNewer(theirs);                   // RULE 1: take the newest copy
                count(n, from);
            }
            case Store(int n, Copy theirs) -> {
                keepIfNewer(theirs);
                send(from, new StoreAck(n));
            }
            case StoreAck(int n) -> count(n, from);
            case Timeout(int n) -> end(n);
            default -> {}
        }
    }
    void begin(NodeId client, Request request, Copy storing) {
        int n = ++phases;
        open.put(n, new Phase(client, request, storing, new TreeSet<>()));
        Object msg = storing == null ? new Query(n) : new Store(n, storing);
        for (NodeId other : group()) if (!other.equals(id())) send(other, msg);
        after(timeout, new Timeout(n));                // comes back as a message
        count(n, id());                                // it always reaches itself
    }
    void count(int n, NodeId replica) {
        if (!open.containsKey(n)) return;              // the reply came too late
        open.get(n).replied().add(replica);
        if (open.get(n).replied().size() == group().size()) end(n);
    }
    void end(int n) {
        cancel(new Timeout(n));
        Phase p = open.remove(n);
        boolean enough = policy.mayServe(p.request().op(), List.copyOf(p.replied()));
        if (!enough) { refuse(p); return; }            // RULE 2: obey the policy
        if (p.storing() != null) { respond(p, p.storing()); return; }  // stored: done
        if (p.request() instanceof Write(String value)) {
            copy = new Copy(nextVersion(), value);
            store(p);
            return;
        }
        if (p.request() instanceof Read) { store(p); return; }   // RULE 3: write back
        respond(p, copy);                              // a Browse: see section 9
    }
    void store(Phase p) { begin(p.client(), p.request(), copy); }
    void refuse(Phase p) { send(p.client(), new Refused("too few replicas")); }
    void respond(Phase p, Copy result) {
        boolean isWrite = p.request() instanceof Write;
        send(p.client(), isWrite ? new Written() : new Value(result.value()));
    }
}

// %% [markdown]
// Let's try it on a good evening, with the cable intact. Watch Ann's booking spread from `r0` to the other copies before she is told
// "booked". When Bob asks, he learns that the seat is taken.

// %%
Policy atLeast(int n) { return (op, reachable) -> reachable.size() >= n; }

var calm = theatre(3, () -> new Server(atLeast(2)),     // two of three are a majority
                   ms(10), ms(130))                     // Ann comes, Bob comes
        .latency(constant(ms(5))).run();
drawCopies(calm)

// %% [markdown]
// ### Break a rule
//
// One step of the protocol looks wasteful. A read changes nothing, so why does it have a store phase? To find out, we need an awkward
// evening. `r0` is cut off in the middle of Ann's write, so only `r0` stores it. The partition heals, and Bob reads at `r0`. Then `r0` is
// cut off again, and Eve reads at `r2`.
//
// Here is that evening without the line marked `RULE 3`, and then with it.

// %%
var writeBack = ruleSwitch(3, () -> awkwardEvening(() -> new Server(atLeast(2))))
    .check("Bob and Eve agree", run -> readersAgree(run))
    .show(run -> drawReaders(run));
writeBack

// %% [markdown]
// Without the rule, Bob hears that the seat is taken, and afterwards Eve hears that it is free. No single copy could do that. The overlap
// of majorities does not help here, because Ann's write never reached one. With the rule, Bob's coordinator stores the value at a majority
// before it lets him see it, so every later reader finds it too. This is called a **write-back**.
//
// Look at Ann as well: she is refused, and yet the seat ends up hers! A refusal in the store phase does not mean "no", because some
// replicas may already have the value. She knows no more than if no response had come.
//
// <details><summary>What goes wrong without the other two rules?</summary>
//
// Without rule 1, the coordinator ignores the copies in the replies. If it missed a write during a partition, it returns a stale value
// afterwards. Without rule 2, every policy behaves like the one in section 1, and the seat is sold twice.
//
// To try either, comment out its line, and run the `Server` cell and then the table of section 6. Redefining the class discards earlier
// runs, so restore the line and run this section again before you go on.
// </details>

// %% tags=["check"]
{
    assert sales(evening).endsWith("twice") && sales(calm).endsWith("once") && oneWrite().sent("Written") == 1 : sales(evening);
    var history = check(Visits.of(evening.nodes()).history(), linearizable(register()));
    assert !history.passes() && Visits.of(evening.nodes()).stale().size() == 1 : history;
    assert split(policies.get("majority"), ms(100), ms(400)).sent("Value") == 1 : "only Bob's read is served";
    assert split(policies.get("read always"), ms(100), ms(400)).sent("Value") == 2 : "Ann's read is served too";
    var awkward = awkwardEvening(() -> new Server(atLeast(2)));
    assert arrivals(awkward, "Refused").size() == 1 && arrivals(awkward, "Refused").getFirst().node().name().equals("Ann") : awkward.text();
    assert arrivals(awkward, "Value").stream().map(e -> e.message().text("value")).toList().equals(List.of("Ann", "Ann")) : awkward.text();
    assert writeBack.text().matches("(?s).*“taken”, and then “free”.*“taken”, and then “taken”.*") : writeBack.text();
    assert readersHear(calm).equals(List.of("free", "taken")) : readersHear(calm);
    assert new Version(1, 2).compareTo(new Version(1, 0)) > 0 : "the higher index wins a tie";
}

// %% tags=["check"] without="RULE 1"
{
    var run = theatre(3, () -> new Server(atLeast(2)), ms(10), ms(500)).partition(ms(0), ms(400), 2).run();
    assert Visits.of(run.nodes()).stale().size() == 1 : "Bob is stale";
}

// %% tags=["check"] without="RULE 2"
assert split(atLeast(3), ms(100), ms(400)).sent("Written") == 2 : "sold twice";

// %% tags=["check"] without="RULE 3"
{
    var heard = readersHear(awkwardEvening(() -> new Server(atLeast(2))));
    assert heard.equals(List.of("taken", "free")) : heard;
}

// %% [markdown]
// ## 4 · Three policies, one partition
//
// Now let the digger come back. This time there are five replicas, and `r0` and `r1` are cut off together with Ann. We have three policies
// to try, each one line of code: the one from section 1, the majority policy, and a compromise that serves every read but needs a majority
// for a write.

// %%
var policies = new LinkedHashMap<String, Policy>();
policies.put("answer always", (op, reachable) -> true);
policies.put("majority", (op, reachable) -> reachable.size() >= 3);
policies.put("read always", (op, reachable) -> op == Op.READ || reachable.size() >= 3);

Run<Node<?>> split(Policy policy, Duration annComes, Duration bobComes) {
    return theatre(5, () -> new Server(policy), annComes, bobComes)
            .partition(ms(0), seconds(60), 0, 1, 5)     // cuts off r0, r1 and Ann
            .run(seconds(2));
}
drawCopies(split(policies.get("majority"), ms(100), ms(400)))   // Ann comes, Bob comes

// %% [markdown]
// Under *majority*, the seat is sold only once, because only one side of a partition can have more than half of the replicas. But look who
// pays for that. Ann came first, the seat was free and her replica was running, and still she is turned away.
//
// Try the other two policies, by changing the name in the cell's last line. *Answer always* serves both buyers, and sells the seat twice
// again. *Read always* tells Ann that the seat is free, and then refuses to book it.
//
// Even *majority* guarantees only that the replicas behave like one copy. Two buyers who arrive *together* can both correctly read "free"
// and then both book, as the optional section 10 shows. That is the lost update of lesson 00, and one copy would have it too.
//
// Every policy so far disappoints someone. Could a cleverer one, or an entirely different protocol, do better?
//
// ## 5 · The CAP theorem
//
// To answer that, we must say exactly what we are asking for. We want three things, whose initials give the theorem its name:
//
// - **Consistency:** the store is linearizable. *Answer always* broke this when it told Bob that a sold seat was free.
// - **Availability:** every request to a running replica eventually gets a response that is not a refusal. There is no deadline, but
//   *every* request counts, so *majority* broke this when it turned Ann away.
// - **Partition tolerance:** these guarantees hold even if the network loses all messages between two groups of nodes.
//
// > **The CAP theorem.** If the network can be partitioned, no replicated register can guarantee both consistency and availability.
//
// Eric Brewer conjectured this in 2000, and Seth Gilbert and Nancy Lynch proved it in 2002. How can anyone prove something about protocols
// that have not been invented yet? The trick is to compare two evenings. Here they are with just two replicas, which always answer. Look
// only at the messages *above* the partition, and try to find a difference.

// %% jupyter={"source_hidden": true}
// Drawing: the first evening of the proof
drawEvening(proofEvening(true))

// %% jupyter={"source_hidden": true}
// Drawing: the second evening of the proof
drawEvening(proofEvening(false))

// %% tags=["check"]
{
    Trace booked = proofEvening(true).trace(), home = proofEvening(false).trace();
    for (int i : List.of(0, 2)) assert View.of(booked, booked.nodes().get(i)).equals(View.of(home, home.nodes().get(i))) : "Ann's side";
    assert booked.ofKind(Kind.DELIVER).getLast().payload().contains("\"\"") : "Ann is told that the seat is free";
}

// %% [markdown]
// There is no difference, so Ann gets the same answer on both evenings, and on the first it is wrong. Nothing in this depends on our
// protocol. Suppose that *any* store guarantees both consistency and availability, and put Ann and Bob on opposite sides of a lasting
// partition:
//
// 1. **On the first evening Bob books the seat.** The store is available, so his side must acknowledge the write without hearing from the
//    other side. Afterwards Ann reads. The store is consistent, so she must get "Bob".
// 2. **On the second evening Bob stays at home.** Ann reads at the same time as before. Nothing has been written, so she must get "free".
// 3. **Ann's side cannot tell the evenings apart.** A node acts only on its state, its timers and the messages that it receives. No message
//    crosses the partition, so all of these can be exactly the same on both evenings. The evenings are *indistinguishable*.
// 4. **So Ann's side does the same on both.** If it answers, the answer is wrong on one evening, which violates consistency. If it refuses,
//    or waits for a partition that may never heal, it violates availability. So no such store exists.
//
// That settles the prediction from section 1.

// %% jupyter={"source_hidden": true}
// The answer to the prediction
reveal(question, RULE_THAT_WORKS)

// %% [markdown]
// Each of the proposed rules turns someone away. *Ask a majority* refuses the smaller side, *ask one fixed replica* refuses the side
// without that replica, and *ask all* refuses both.
//
// <!-- end of reveal -->
//
// ### Why "pick two of three" misleads
//
// The theorem is often told as a menu: of C, A and P, pick any two. A store like *majority* is then called **CP**, and one like *answer
// always* **AP**. But you cannot pick C and A and decline P, because cables get cut whether you like it or not.
//
// Your real choice is between C and A, and it arises **only during a partition**. Partitions are rare, and the rest of the time a store can
// provide both. Nor must you choose once and for all: a shop can refuse payments while it still lets customers browse, much as yours will
// in the exercise.

// %% tags=["check"]
{
    for (var name : policies.keySet()) {
        var run = split(policies.get(name), ms(100), ms(400));
        assert run.sent("Written") == (name.equals("answer always") ? 2 : 1) && run.sent("Written") + run.sent("Refused") == 2 : name;
        assert annsSide(policies.get(name), ms(100)).equals(annsSide(policies.get(name), seconds(50))) : name;
        assert split(policies.get(name), ms(600), ms(100)).logBook().text().contains("Bob: has the seat") : name;
    }
    assert split(policies.get("read always"), ms(100), ms(400)).sent("Value") == 2 : "Ann is told that the seat is free";
    var proposals = Map.<String, Policy>of("ask a majority", atLeast(3), "ask all", atLeast(5),
            "ask one fixed replica", (op, reachable) -> reachable.stream().anyMatch(replica -> replica.index() == 0));
    var servesAll = proposals.keySet().stream().filter(name -> split(proposals.get(name), ms(100), ms(400)).sent("Refused") == 0);
    assert servesAll.findAny().orElse("there is none").equals(RULE_THAT_WORKS) : "each proposal refuses someone";
    assert split(proposals.get("ask all"), ms(100), ms(400)).sent("Refused") == 2 : "both are refused";
    Function<Policy, String> refused = p -> arrivals(split(p, ms(100), ms(400)), "Refused").getFirst().node().name();
    assert refused.apply(atLeast(3)).equals("Ann") && refused.apply(proposals.get("ask one fixed replica")).equals("Bob") : "who";
}

// %% [markdown]
// ## 6 · What each choice costs
//
// The theorem says that we must give up something, but not how much. So let's measure it. Five clients, one at each replica, each send two
// requests a second for thirty seconds, and two requests in three are reads. For the middle ten seconds, two replicas are cut off with
// their clients.

// %%
var measured = loadTest(policies, Server::new,
                        2,          // replicas that are cut off
                        10, 10);    // from which second, and for how many
scoreboard(measured)

// %% [markdown]
// Every row has a cross, as the theorem predicts. *Answer always* serves every request, and pays with stale reads. *Majority* has no stale
// reads, and pays with refusals, but only on the smaller side: for clients on the larger side, the store keeps working.
//
// *Read always* is neither consistent nor available, and it has the most stale reads, because the smaller side's value is frozen. Yet it
// can be a sensible choice, since everyone can keep reading, and the two sides never both accept writes.
//
// Does the damage last? The chart shows when the stale reads happen.

// %% jupyter={"source_hidden": true}
// Drawing: stale reads over time, in the runs above
whenReadsAreStale(measured)

// %% [markdown]
// Before the partition, no policy gives a stale read. During it, *answer always* lets the two sides hold different values. After it heals,
// the next request stores one value everywhere, and within half a second the replicas agree again: they **converge**. A store that promises
// only to converge, once writes stop and messages get through, is **eventually consistent**.
//
// That sounds like a happy ending, but both values had been acknowledged, and one is silently discarded. It may even be the more recent
// one, because versions count writes, not time: the busier side wins, even if the other wrote last. Reads then return the older value,
// which explains the small step to the right of "healed" in the chart. In the theatre, someone arrives with a ticket and has no seat.

// %% tags=["check"]
{
    var m = measured;
    assert m.served("majority", v -> v.desk() < 2) == 0 && m.served("majority", v -> v.desk() >= 2) == 100 : "majority";
    assert m.stale("majority") == 0 && m.stale("answer always") > 0 && m.stale("read always") > m.stale("answer always") : scoreboard(m);
    assert m.served("answer always", v -> true) == 100 && m.served("read always", v -> v.op() == Op.READ) == 100 : "served";
    assert m.served("read always", v -> v.desk() < 2 && v.op() == Op.WRITE) == 0 : "read always";
    for (var runs : m.runs().values()) for (Visits run : runs) {
        assert run.between(ms(0), seconds(10)).servedPercent() == 100 : "before the partition";
        assert run.stale().stream().allMatch(v -> v.at().toSeconds() >= 10) : run.stale();
    }
    assert m.runs().get("answer always").stream().flatMap(r -> r.stale().stream()).anyMatch(v -> v.at().toSeconds() >= 20) : "after";
    for (Visits run : m.runs().get("majority")) assert check(run.history(), linearizable(register())).passes() : "linearizable";
    assert !check(m.runs().get("answer always").getFirst().history(), linearizable(register())).passes() : "the checker can fail";
    for (int seed = 1; seed <= 3; seed++) {
        double[] values = shop(5, () -> new Server(atLeast(1)), 2, 10, 20).seed(seed)
                .probe("values", ms(500), nodes -> nodes.stream().limit(5).map(n -> ((Server) n).copy.value()).distinct().count())
                .run().series("values").values();
        assert Arrays.stream(values, 0, 20).allMatch(v -> v == 1) && Arrays.stream(values).max().orElse(0) == 2 : Arrays.toString(values);
        assert Arrays.stream(values).skip(41).allMatch(v -> v == 1) : Arrays.toString(values);
    }
    var hurried = Visits.of(shop(5, () -> new Server(atLeast(3)) {{ timeout = ms(1); }}, 0, 0, 0).run().nodes());
    assert hurried.servedPercent() == 0 : hurried.servedPercent();
    var said = cluster(3, () -> new Server(atLeast(1)) {{ timeout = ms(1); }})
            .client("Ann", c -> c.log("" + c.call(c.node(0), new Write("Ann"), seconds(1))))
            .client("Bob", c -> { c.pause(ms(5)); c.log("" + c.call(c.node(2), new Read(), seconds(1))); })
            .latency(constant(ms(1))).distance(ms(9), 2, 4).run().logBook().lines();
    assert said.get(0).text().startsWith("Written") && said.get(0).time() < ms(5).toNanos() : said;
    assert said.get(1).text().equals("Value[value=]") : said;
}

// %% [markdown]
// ## 7 · How many replicas?
//
// So far we have used three replicas or five. Why not four? Suppose that four follow the majority policy, and a partition leaves two on
// each side. Vote, and discuss it with your neighbour.

// %%
var fourQuestion = "Four replicas are split two and two. "
        + "Under majority rule, which side is served?";
predict(fourQuestion, "", "both sides", "the side that was faster", "neither side")

// %% [markdown]
// ### Two against two

// %% jupyter={"source_hidden": true}
// The answer to the prediction, from a run in which three of the four replicas are needed
reveal(fourQuestion, sidesServed(twoAndTwo(() -> new Server(atLeast(3)))))

// %%
for (int needed : List.of(3, 2)) {
    var requests = twoAndTwo(() -> new Server(atLeast(needed)));
    System.out.printf("%d of 4 needed: %.0f%% served, %d stale reads%n",
            needed, requests.servedPercent(), requests.stale().size());
}

// %% [markdown]
// A majority of four is three, so neither side has one, and the whole store stops although every replica is running.
//
// <!-- end of reveal -->
//
// It is tempting to settle for exactly half. But two halves need not overlap, so both sides carry on, and the stale reads are back. For the
// same reason, a replica must count the unreachable ones in the total: "a majority of those I can reach" is *answer always* in disguise.
//
// | replicas | 1 | 2 | 3 | 4 | 5 | 6 | 7 |
// |---|---|---|---|---|---|---|---|
// | a majority | 1 | 2 | 2 | 3 | 3 | 4 | 4 |
// | can be down or cut off | 0 | 0 | 1 | 1 | 2 | 2 | 3 |
//
// Compare the columns for three and four. Both survive only one failure, so the fourth replica is just one more machine that can fail. To
// tolerate f failures you need 2f + 1 replicas, which is why clusters usually have three, five or seven.
//
// ## 8 · Living with partitions
//
// Our pictures show a partition as a tear across the page, but a replica never sees that. All it sees is a timeout, and a few lost messages
// cause one just as a cut cable does. Try it on Bob's read from the good evening of section 3: click messages to lose them.

// %% jupyter={"source_hidden": true}
// Drawing: Bob's read, in which messages can be lost with a click
bobsRead(calm)

// %% [markdown]
// <details><summary>Answer</summary>
//
// Two, such as both of `r2`'s `Query` messages. If only one is lost, `r2` and the remaining replica are still a majority. (If you lose
// Bob's own request or its response, he is not refused: he hears nothing.)
// </details>
//
// So the choice between C and A is really made at every timeout. The replica can give up on the operation, which costs availability, or go
// ahead, which risks consistency. (Retrying forever is the first choice in disguise.)
//
// What do real systems do? Looking back in 2012, Brewer gave the example of a cash machine that cannot reach the bank. The bank has a rule
// that must always hold, an **invariant**: no balance is negative. Deposits cannot break it, so they go ahead. Withdrawals can, but
// refusing them all would lose business, so the machine pays out up to a limit, say 200 dollars.
//
// Suppose that an account holds 150, and its owner takes 200. When the machine is connected again and reports what it did, the bank finds a
// balance of −50, and asks for the money back, with a fee. The bank has chosen availability, and has put a limit on what that can cost.
// Brewer advises every designer to plan the same three steps:
//
// 1. **Detect** the partition, by a timeout.
// 2. **Limit** what may happen during it, and record what does. An operation that cannot break an invariant may go ahead. One that can must
//    be refused, postponed ("your order is being processed"), or accepted as a known risk, if the damage can be repaired afterwards.
// 3. **Recover** when it heals. *Merge* what the two sides have done, and *compensate* for any invariant that was broken.
//
// Merging alone is not enough, because it only makes the replicas agree. In the theatre, they would agree that Ann and Bob both have the
// seat, and someone still has to call one of them with a refund and an apology.

// %% tags=["check"]
{
    String sides = sidesServed(twoAndTwo(() -> new Server(atLeast(3))));
    Visits byHalves = twoAndTwo(() -> new Server(atLeast(2)));
    assert sides.equals("neither side") && byHalves.servedPercent() == 100 && !byHalves.stale().isEmpty() : sides;
    assert IntStream.rangeClosed(1, 7).map(n -> n - (n / 2 + 1)).boxed().toList().equals(List.of(0, 0, 1, 1, 2, 2, 3)) : "the table";
    var sends = calm.trace().ofKind(Kind.SEND);
    assert sends.stream().allMatch(e -> calm.losing(e.seq()).sent("Refused") == 0) : "one lost message";
    var queries = sends.stream().filter(e -> e.type().equals("Query") && e.from().name().equals("r2")).toList();
    var both = calm.losing(queries.get(1).seq()).losing(queries.get(0).seq());
    assert both.sent("Refused") == 1 && both.sent("Written") == 1 : both.logBook();
}

// %% [markdown]
// ## 9 · Your turn: a rule for a real shop
//
// Now make that choice yourself, for a shop whose replicas store a price. A `WRITE` sets a new price. A `READ` comes from a customer at the
// till, who needs the *current* price. A `BROWSE` comes from a customer who is only looking, so an older price will do. The shop requires
// the following:
//
// | | a replica that reaches more than half of all members | any other replica |
// |---|---|---|
// | `READ` | served, and never stale | refused |
// | `WRITE` | served | refused; the two sides of a partition never both acknowledge writes |
// | `BROWSE` | served | served |
//
// Write the policy that every replica will use. `mayServe` gets the kind of request (`Op.READ`, `Op.WRITE` or `Op.BROWSE`) and the list
// `reachable`: the replicas that have just replied, including the one that is asking. `members` lists all replicas. Their number varies (it
// may be three, four or seven, for example), one of them may be down for good, and the network is partitioned at unpredictable times.
//
// Put your code in place of the line that throws an exception, and run the check.

// %%
class MyPolicy implements Policy {
    final List<NodeId> members;

    MyPolicy(List<NodeId> members) { this.members = members; }

    public boolean mayServe(Op op, List<NodeId> reachable) {
        // BEGIN SOLUTION
        // A BROWSE may be stale, so it needs no other replica. The rest need more
        // than half: any two such groups overlap, so a READ meets the latest WRITE.
        // Exactly half is too few, since both sides of a partition could have that.
        return op == Op.BROWSE || 2 * reachable.size() > members.size();
        // END SOLUTION
    }
}

// %%
grade("01-policy", MyPolicy.class)

// %% [markdown]
// ## What to remember
//
// 1. **Any two majorities overlap.** So the replicas can behave like one copy, even though some of them miss a write.
// 2. **During a partition, a store must refuse some requests or risk stale answers,** because one side cannot know what the other has done.
// 3. **You can choose for each operation.** If you choose to answer, plan how to repair the damage.
//
// In [the next session](02-crash-workbench.ipynb), you will meet a tool that tests whether a store keeps its promises.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### 10 · Even without a partition
//
// #### Consistency takes time
//
// Under the majority policy, how long does a client wait for a successful request? These are the runs of section 6.

// %%
"median before the partition: " + measured.waited("majority", 0, measured.from())
        + "; during it: "
        + measured.waited("majority", measured.from(), measured.until())

// %% [markdown]
// On a good day a request takes three round trips: the client's own, and one for each phase. During the partition, our coordinator waits
// out both of its timeouts. A replica that answered from its own copy would need only the first round trip, but it could be stale *even
// without a partition*, because a write may not have reached it yet. Between continents, each round trip saved is worth 100 ms or so.
//
// *Latency* is the time that something takes. Here we mean *request latency*, the time from a request to its response.
// Daniel Abadi summed up both trade-offs as **PACELC**: if there is a **P**artition, choose
// between **A**vailability and **C**onsistency; **E**lse, choose between **L**atency and **C**onsistency.
//
// #### What if the buyers arrive together?
//
// No cable is cut, the policy is *majority*, and Bob arrives at the same moment as Ann, or a little later.

// %%
long soldTwice(int gap) {
    Policy majority = policies.get("majority");
    return theatre(5, () -> new Server(majority), ms(100), ms(100).plus(ms(gap)))
            .seeds(1, 100).map(run -> sales(run))
            .stream().filter(result -> result.endsWith("twice")).count();
}
for (int gap : List.of(0, 50, 100))
    System.out.println(gap + " ms apart: sold twice in " + soldTwice(gap) + " runs");

// %% [markdown]
// Arriving together, they both get the seat in every one of the hundred runs. No read is stale: both read "free", and then both write.
// This is the *lost update* from lesson 00. Linearizability makes five replicas behave like one copy, and one copy has this problem too.
// The cure is a single operation that checks and writes, **compare-and-set**: "give me the seat if it is still free". Our two phases cannot
// provide it. Part 4 of the course shows how replicas can.

// %% tags=["check"]
{
    int before = Integer.parseInt(measured.waited("majority", 0, 10).split(" ")[0]);
    int during = Integer.parseInt(measured.waited("majority", 10, 20).split(" ")[0]);
    assert during > 100 && during > 2 * before : before + " " + during;
    assert soldTwice(0) == 100 && soldTwice(50) > 0 && soldTwice(100) == 0 : soldTwice(0) + " " + soldTwice(100);
    assert Visits.of(theatre(5, () -> new Server(atLeast(3)), ms(100), ms(100)).run().nodes()).stale().isEmpty() : "no read is stale";
}

// %% [markdown]
// ### Why the majority policy is linearizable
//
// Section 2 showed that a read never misses an acknowledged write. The full argument has four steps:
//
// 1. When an operation succeeds, a majority holds its version or a higher one. That stays true, because no replica's version ever falls.
// 2. Any operation that begins later queries a majority, and two majorities overlap. So a later read returns at least that version, and a
//    later write creates a higher one.
// 3. Now line up the operations by version, with each write followed by the reads that returned it, in the order in which they began.
//    (Include an unfinished or refused write if some read returned it.) Every read returns the latest write before it.
// 4. By step 2, no operation is placed before one that had already finished when it began. So a single copy could have produced exactly
//    these responses, and the store is linearizable.
//
// Step 1 must hold for reads too, and that is what the write-back is for. Another word for linearizable is *atomic*.
//
// ### More about the theorem
//
// #### Two evenings, message by message
//
// We can watch step 3 of the proof in section 5 on five replicas. The next cell compares every message and timer that `r0`, `r1` and Ann
// get on the two evenings.

// %%
List<String> annsSide(Policy policy, Duration bobComes) {
    var trace = split(policy, ms(600), bobComes).trace();      // Ann comes at 600 ms
    return Stream.of(0, 1, 5)                                  // r0, r1 and Ann
            .flatMap(i -> View.of(trace, trace.nodes().get(i)).stream()).toList();
}
policies.forEach((name, policy) -> {
    var bobBooks = annsSide(policy, ms(100));
    var bobStaysHome = annsSide(policy, seconds(50));      // after the run has ended
    System.out.println(name + ": " + bobBooks.size() + " observations, "
            + (bobBooks.equals(bobStaysHome) ? "identical" : "different"));
});

// %% [markdown]
// The observations agree to the nanosecond. We ran three policies, but the proof used nothing about the protocol, so it covers every store.
//
// **Do clocks help?** Not during a partition: a timeout tells a replica that the others are silent, not what they have done. But a
// known limit on delays lets a replica *detect* loss. So *answer always* can wait for every reply that is still coming, and is consistent
// as long as nothing is lost. With timers, a store can also limit how long its answers stay stale after a partition has healed.
//
// Without such a limit, a replica cannot tell a lost message from a slow one. A store that must always answer has to do so without the slow
// message. Deliver that message just after the stale answer, and you have a run that loses nothing and is still inconsistent.
//
// #### What the letters do not mean
//
// The C is not the C in a database's "ACID", which is about rules that the data must obey. The A does not mean "up 99.99% of the time", or
// "fast". And C and A are easy to have without P: if every reply always came in time, *ask all* would have both.
//
// In practice, all three come in degrees. A store may serve most requests, an answer may be slightly stale, and a link merely slow. Nodes
// may even disagree about whether there is a partition, and a shorter timeout makes them declare one more often.
//
// #### Merging without loss
//
// Overwriting a value, as our register does, loses one side's work when a partition heals. Some data types, called *CRDTs*, merge
// automatically without loss: for a set that only grows, take the union.

// %% [markdown]
// ### The reading
//
// Eric Brewer,
// [*CAP twelve years later: how the "rules" have changed*](https://www.infoq.com/articles/cap-twelve-years-later-how-the-rules-have-changed/),
// IEEE Computer 45(2), 2012, [doi:10.1109/MC.2012.37](https://doi.org/10.1109/MC.2012.37). He conjectured the theorem in 2000; here he says
// how it should, and should not, be used. Then, if you like proofs, read three pages of Seth Gilbert and Nancy Lynch,
// [*Brewer's conjecture and the feasibility of consistent, available, partition-tolerant web services*](https://www.comp.nus.edu.sg/~gilbert/pubs/BrewersConjecture-SigAct.pdf),
// SIGACT News 33(2), 2002, [doi:10.1145/564585.564601](https://doi.org/10.1145/564585.564601), sections 3.1 and 4.1 to 4.3.
//
// **In our words.** Partitions are rare, so there is little reason to give up either C or A while the network is healthy. When a partition
// does occur, a system should detect it, enter a mode in which it limits some operations, and afterwards *recover*: merge what the two
// sides have written, and compensate for any conflicting promises they made.

// %% [markdown] tags=["written:01-cap"]
// **Read and summarize.** One to three sentences per box, in your own words; at most 120 words in all.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | *what must a designer choose, and when?* | *what is C, what is A, and what may the network do?* | *a proof, a system, an example?* | *a system that does not have to choose? one whose partition never ends?* |
//
// <details><summary>Our four boxes, and five points yours should cover. Fill in yours first.</summary>
//
// **Claim.** "Two of three" is wrong: partitions are not optional. Only during a partition must each operation choose between consistency
// and availability; otherwise a system can have both.
//
// **Assumption.** C means one up-to-date copy, and A means that every running node answers every request. Messages may be lost, and
// timeouts detect partitions.
//
// **Evidence.** The theorem was proven in 2002: one side cannot tell whether the other has written. In Brewer's example, disconnected cash
// machines pay out small sums, and the bank handles overdrafts later.
//
// **What would break it.** Data that only one side reads and writes stays both consistent and available. Operations that commute merge
// without conflict, although reads can be stale. A permanent partition allows no recovery.
//
// **Score yourself**, one point for each of these:
//
// 1. The network decides whether there is a partition; designers choose between C and A.
// 2. The choice exists only during a partition, and may differ from operation to operation.
// 3. C is linearizability (one copy), not the C of ACID; A means that every request to a running node is answered.
// 4. The proof: a node that cannot hear the other side behaves the same whether or not the other side has written.
// 5. A system that chooses A must recover afterwards: merge what both sides wrote, and compensate for conflicting promises.
// </details>

// %% [markdown]
// ### Eight questions
//
// 1. Which of the three policies would you choose for the seats in a theatre? For the number of "likes" on a photograph? For an alarm that
//    must ring?
// 2. In section 1, who gets the seat if the three replicas use the *majority* policy? And who would get it if both `r0` and `r1` were on
//    Ann's side of the partition?
// 3. The majority policy uses a 50 ms timeout. Why does its correctness not depend on an accurate clock?
// 4. A colleague sets the timeout to 1 ms instead of 50. Messages take 1 to 10 ms. What happens to availability and to consistency under
//    *majority*? And under *answer always*?
// 5. You have two data centres, with three replicas in one and two in the other. Which cable would you least like a digger to cut?
// 6. "We run in one data centre with a very good network, so we have C and A." What is wrong with this claim, and what is right about it?
// 7. A read under *majority* writes back what it found before it answers. Describe a run with two readers and a half-finished write in
//    which this step matters.
// 8. For `BROWSE`, a replica is available but not consistent; for `READ`, it is the other way round. Is the shop in section 9 "CP" (it
//    chooses consistency) or "AP" (it chooses availability)?
//
// <details><summary>Short answers</summary>
//
// 1. For seats, *majority* plus compare-and-set (section 10): a double sale costs more than a refusal. For likes, *answer always*: no one
//    will notice if a few are lost. For the alarm, *answer always* or, better still, make it ring when in doubt.
// 2. Bob, because `r0` alone is not a majority. In the second case Ann, even if Bob comes first, because now `r2` is alone.
// 3. The timeout only decides which replicas count as reachable, and a mistake there can only cause a refusal.
// 4. Under *majority*, replicas refuse everything, and stay consistent. Under *answer always*, they serve everything, and now a read
//    can be stale even without a partition.
// 5. The power cable of the data centre with three replicas, because cutting it leaves no majority.
// 6. Even in one data centre, switches fail, and a paused process looks like a partition to the others. However, partitions may be so rare
//    that refusing requests during one costs little.
// 7. A write has reached one replica of five. Reader 1 asks a majority that includes this replica, and returns the new value. If it did not
//    write that value back, reader 2 could later ask a different majority and return the old one.
// 8. Neither: the choice is made for each operation.
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | replica | one of several nodes that keep copies of the same data |
// | CAP theorem | during a partition, a store cannot both behave like one copy and answer every request |
// | availability | every request to a running node gets a response that is not a refusal |
// | majority | more than half of all members, whether or not they can be reached |
// | stale read | a read that misses a write that was acknowledged before the read began |
// | converge | to hold the same value again on all replicas, some time after a partition has healed |
// | PACELC | if there is a partition, availability or consistency; else, latency or consistency |
//
// ### Further
//
// - H. Attiya, A. Bar-Noy, D. Dolev, *Sharing memory robustly in message-passing systems*, JACM 42(1), 1995,
//   [doi:10.1145/200836.200869](https://doi.org/10.1145/200836.200869): the algorithm that our replicas follow under the majority rule, in
//   a version for a single writer.
// - D. Abadi, *Consistency tradeoffs in modern distributed database system design*, IEEE Computer 45(2), 2012,
//   [doi:10.1109/MC.2012.33](https://doi.org/10.1109/MC.2012.33): PACELC.
// - M. Kleppmann, [*A critique of the CAP theorem*](https://arxiv.org/abs/1509.05393), 2015: what the theorem leaves out, above all network
//   delay.
// - Open-ended exercise: when a `Server` cannot serve a write, make it *keep* the write and apply it once the partition has healed. What
//   must the client be told in the meantime?
//
// **Next session:** [02 · the workbench](02-crash-workbench.ipynb): how to put such a store under load, measure it and check its results,
// and how to run your class as a real process.
