// %% [markdown] tags=["edition:5"]
// # 51 · Consistency explained by baseball
//
// **How much consistency does a reader really need?**
//
// A database holds just two numbers, the score of a baseball game. The visitors have 2 and the home team has 5, which we write as 2-5. A
// fan reads the two numbers, and his requests happen to go to different replicas, A and B.

// %% tags=["setup"]
import static distsys.Lab.*;
import static distsys.figures.BaseballFigures.*;
import distsys.algo.session.*;
import distsys.run.Fault;

lesson("51-baseball")

// %% jupyter={"source_hidden": true}
// Drawing: a fan reads from two replicas
neverTheScore()

// %% [markdown]
// A is up to date, but B has received no updates yet. So the fan reads 2-0 and thinks that the visitors are winning, although they never
// led at any point in the game. No server is broken, and each gave a value that was once true. It is the *combination* that never
// existed.
//
// We could make every read wait for the latest data, but that is slow. Doug Terry uses this game to explain six guarantees that a read
// can ask for, and shows that six people who follow it need all six.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 20–40 min · the assigned reading 30 min |
// | **Needs** | [50](50-consistency-models.ipynb): consistency models |
// | **Goals** | name six guarantees that a read can offer; decide which of them your own program needs, and what a stronger one would cost; build session guarantees from two numbers |
// | **Assumptions** | *network:* delays, and a partition where a section says so · *processes:* do not crash; one server takes all writes · *clocks:* agree |

// %% [markdown]
// ## 1 · The game and the store
//
// You need very little baseball. Two teams, the *visitors* and the *home* team, score *runs* (points) during nine *innings* (rounds). A
// score of 2-5 means two runs for the visitors and five for the home team. Our database has two keys, `visitors` and `home`, and each run
// is one write. Terry's sample game has reached 2-5 in the seventh inning, and we will stop it there, after seven writes:
//
// | write number | | 1 | 2 | 3 | 4 | 5 | 6 | 7 |
// |---|---|---|---|---|---|---|---|---|
// | **the inning** | | 1st | 3rd | 3rd | 4th | 5th | 6th | 6th |
// | **the write** | | home = 1 | visitors = 1 | home = 2 | home = 3 | visitors = 2 | home = 4 | home = 5 |
// | **the score** | 0-0 | 0-1 | 1-1 | 1-2 | 1-3 | 2-3 | 2-4 | 2-5 |
//
// All writes go to the **primary**, which numbers them 1, 2, 3 and so on. It acknowledges each write immediately, and sends it to the
// other replicas, the **secondaries** A and B, in the background. They apply the writes in the same order.
//
// So the state of a server is described by one number, its **version**: how many writes it has applied. A server at version 4 has the
// score 1-3. A secondary is never wrong, only behind.
//
// Suppose that each of the fan's two requests may reach a server at any stage of catching up.

// %%
var question = "How many different scores can a fan read after the game?";
predict(question, "", "1", "8", "18")

// %%
var real = Game.PAPER.scores();                // the score at each version, 0 to 7
List<Score> mixtures(int version) {            // each key from this version or later
    var recent = real.stream().skip(version).toList();
    return recent.stream()
            .flatMap(a -> recent.stream().map(b -> new Score(a.visitors(), b.home())))
            .distinct().toList();
}
reveal(question, "" + mixtures(0).size())

// %% [markdown]
// Any of 3 values for the visitors can meet any of 6 for the home team. That makes 18 scores, of which 10 never occurred.
//
// <!-- end of reveal -->

// %% [markdown]
// ## 2 · Six guarantees
//
// A **consistency guarantee** is a promise about which of the earlier writes a read will see. Terry defines six, without reference to any
// implementation, so that a programmer can use them without knowing how the store works. Two are the extremes:
//
// - **Strong consistency:** a read sees all writes that took effect before it began, as if there were a single server. The fan reads 2-5.
// - **Eventual consistency** ([lesson 30](../3-gossip/30-epidemics.ipynb)): a read sees any subset of the writes. The fan may read 2-0. The
//   only promise is that if writing stops, reads will eventually see all the writes.
//
// The four in between allow stale values, but each rules out one kind of surprise:
//
// | the surprise | the guarantee against it | a read sees |
// |---|---|---|
// | a score that never existed, such as 2-0 | **consistent prefix** | the first n writes, for some n, and no others |
// | a score that is hours old | **bounded staleness** | at least all writes older than a limit, such as five minutes |
// | a score that goes backwards: 2-5, and then 1-3 | **monotonic reads** | at least the writes that this client's earlier reads saw |
// | you record a run, read the score, and the run is missing | **read my writes** | at least all writes that this client has made |
//
// Here are the scores that each guarantee allows in our game. For bounded staleness the limit is one inning, so a read may miss only
// writes 6 and 7. The monotonic reader has already seen 1-3, at version 4. The client that reads its own writes has made all seven.

// %%
int inningAgo = 5, seen = 4, latest = real.size() - 1;       // versions
var scores = new LinkedHashMap<String, List<Score>>();
scores.put("strong", mixtures(latest));
scores.put("read my writes", mixtures(latest));
scores.put("bounded staleness", mixtures(inningAgo));
scores.put("monotonic reads", mixtures(seen));
scores.put("consistent prefix", real);
scores.put("eventual", mixtures(0));
grids(scores, mixtures(0), real)

// %% [markdown]
// Each grid has 0-0 at the top left and the true score, 2-5, at the bottom right. A hollow mark is a score that is ruled out.
//
// A consistent prefix follows the path of the game: it is a snapshot of the whole store at some past moment, however old. Bounded
// staleness spans the range between the extremes, and with a limit of zero it is strong. Monotonic reads and read my writes (or *read
// your writes*) are session guarantees, as in lesson 50. They depend on a client's **session**, its own earlier operations, and promise
// nothing to a newcomer.
//
// The grids get fuller, but they are not a ranking. Monotonic reads allows 1-5, which never occurred, and rules out 0-0. Consistent
// prefix does the opposite. In fact, **none of the four middle guarantees implies another**, so a reader may have to combine them.
//
// <details><summary>Isn't bounded staleness stronger than the other three?</summary>
//
// No. Its grid contains only real scores by accident: only the home team scored after write 5. With a longer limit that requires version 4,
// it would allow 1-5, so it does not give a consistent prefix. It lets a fan read 2-5 and then 2-3, so it does not give monotonic reads.
// And it lets the writer miss his last two writes.
// </details>
//
// ## 3 · Who needs which guarantee?
//
// Why not always ask for strong consistency? Because only the primary is sure to have every write, and it may be far away or unreachable.
// A weaker read can often use a nearby secondary. So each reader should ask for the weakest guarantee that does the job. Terry follows six
// people who use the score. Decide for each of them before you read on.
//
// - The **scorekeeper** reads a team's total, adds one, and writes the result. He is the only writer.
// - The **umpire** ends the game in the middle of the ninth inning if the home team is ahead, because the visitors cannot score after
//   that.
// - A **radio reporter** announces the score every half hour.
// - A **sportswriter** goes to dinner, and writes an article an hour after the game.
// - A **statistician** adds today's runs to the team's season total right after the game. Only she updates that total.
// - A **stat watcher** looks at the season's statistics from time to time.

// %% [markdown]
// **The scorekeeper needs read my writes.** He must see the latest total: if he reads 3 when it is 5, he writes 4, and two runs vanish.
// That sounds like a case for strong consistency. But he is the only writer, so the latest write is always his own, and read my writes
// returns the same value. It is cheaper, too. A strong read must allow for a write that any client may have made a moment ago. His read
// needs only a server that has his last write, which is probably minutes old and has reached them all.
//
// **The umpire needs strong consistency.** If the visitors have just drawn level and he misses that one write, he ends the game with the
// wrong winner. He writes nothing, so read my writes would promise him nothing.
//
// **The radio reporter needs a consistent prefix and monotonic reads.** Listeners accept an old score, but not one that never existed, and
// not one that goes backwards. With a prefix alone he could announce 2-5, and half an hour later, from a server that is further behind,
// 1-3. With monotonic reads alone he could announce 1-3 and then 1-5, which was never the score. Bounded staleness could replace monotonic
// reads here. With a limit of 15 minutes, each read includes everything that he announced 30 minutes ago.
//
// **The sportswriter needs bounded staleness.** She needs the final score, but the last write is at least an hour old. So a limit of one
// hour gives the same result as a strong read, and almost any server can meet it. An eventual read would very probably be right too, but
// is not guaranteed to be.
//
// **The statistician needs strong consistency and read my writes.** Someone else wrote today's score, perhaps a moment ago, so that read
// must be strong. She wrote the season total herself, so read my writes is enough for it.
//
// **The stat watcher needs only eventual consistency.** The statistics change once a day, and yesterday's will do.
//
// So all six guarantees are useful, even for a database this small. **The right one depends on who reads and why, not just on the data**,
// which is why a store should let each read choose. If it offered only strong reads, most of these people would wait needlessly. If it
// offered only eventual reads, five of them could go wrong. The price of choosing is that you must know your application: if a second
// scorekeeper takes over, read my writes does not show him the first one's writes.
//
// ## 4 · One store for all six
//
// Every guarantee comes down to one question: *which servers may answer this read?* The client attaches a requirement to its read. A
// secondary that meets the requirement answers, and one that does not passes the read on to the primary, which has every write. Here the
// scorekeeper wants to read his own write:

// %% jupyter={"source_hidden": true}
// Drawing: the architecture, with one write and one read
readPassedOn()

// %% [markdown]
// **Eventual consistency** demands nothing of a single read, so any server will do.
//
// **Consistent prefix.** A secondary applies write 5 only after writes 1 to 4, even if the network delivers them in another order. So its
// state is always one that the primary once had. It is enough to read both keys from one server in one request. Our first fan mixed
// two different prefixes.
//
// **Read my writes.** Because there are no gaps, a server at version 5 or later has *every* write up to number 5. So the scorekeeper needs
// no list of his writes. One number covers them all, and his read requires that version, as in the picture.

// %% [markdown]
// ### Your turn: a session
//
// A `Session` works out what each read must require of a server. One client uses it for all its reads, and each read may ask for a
// different guarantee. Require too little, and the guarantee breaks. Require too much, and the read goes to the distant primary
// unnecessarily.
//
// **Stage 1: read my writes.** Write two methods:
//
// - `wrote(version)` is called when the client's write has become write number `version`. These numbers only increase. Other clients
//   write too.
// - `need(guarantee, now, oldest)` returns the requirement for the next read. `new Need(version, ms(0))` requires all writes up to
//   `version`, and `Need.NOTHING` allows any server.
//
// For now, handle `READ_MY_WRITES`, `CONSISTENT_PREFIX` and `EVENTUAL`, and ignore `now` and `oldest`. This client always reads both keys
// in one request.

// %%
class MySession implements Session {
    int written, seen;

    @Override public void wrote(int version) {
        // BEGIN SOLUTION
        // Servers apply writes without gaps, so the last number covers the earlier ones.
        written = version;
        // END SOLUTION
    }

    @Override public void read(int version) {
        // BEGIN SOLUTION
        // A weaker read may return an older version, which must not lower the mark.
        seen = Math.max(seen, version);
        // END SOLUTION
    }

    @Override public Need need(Guarantee guarantee, java.time.Duration now, java.time.Duration oldest) {
        // BEGIN SOLUTION
        return switch (guarantee) {
            // We cannot know the versions of other clients' writes, so we name a time.
            case STRONG -> new Need(0, now);
            case BOUNDED_STALENESS -> new Need(0, now.minus(oldest));
            case MONOTONIC_READS -> new Need(seen, ms(0));
            case READ_MY_WRITES -> new Need(written, ms(0));
            default -> Need.NOTHING;
        };
        // END SOLUTION
    }
}

// %%
grade("51-session", MySession.class)

// %% [markdown]
// ### Never going backwards
//
// **Monotonic reads.** One number also covers all that a client has seen. Suppose that a fan has read 1-3, in a response
// marked "version 4". His next read requires version 4. A server at version 6 may answer it; a server at version 2 would take him back to
// 1-1, so it must pass the read on. The client itself remembers what it has written and seen, so it may switch servers freely.

// %% [markdown]
// ### Stage 2: monotonic reads
//
// `read(version)` is called after every response, with the version of the server that answered. Write it, and add `MONOTONIC_READS`: the
// server must have everything that any earlier response reflected. Suppose that the client sees version 4, makes an eventual read that
// returns version 3, and then makes write 7. What must a monotonic read require now?

// %%
grade("51-session", MySession.class)

// %% [markdown]
// ### Writes that the client has never heard of
//
// **Bounded staleness.** This needs a time instead of a version. A secondary that has heard nothing for a minute cannot tell whether there
// were no writes or the network lost them. So the primary regularly sends a **heartbeat**: "at 12:00, I was at version 7". A secondary that
// has reached version 7 then knows that it has every write made until 12:00. With a limit of five minutes, it may answer a read at 12:03.
// At 12:06 it may not, unless a newer heartbeat has arrived. This assumes that the clocks agree; if they can differ, the client must
// tighten its limit by that much.
//
// **Strong consistency** demands every write up to the moment at which the read began. A secondary's latest heartbeat is almost always
// older than that, so in practice only the primary can answer.

// %% [markdown]
// ### Stage 3: fresh reads
//
// Add `STRONG` and `BOUNDED_STALENESS`. `new Need(0, since)` requires everything that was written up to the time `since`. The read begins
// at `now`. A strong read must miss no earlier write. With bounded staleness it may miss those younger than `oldest`, a limit that may
// differ from read to read. All three are `Duration`s, which have `plus` and `minus`.

// %%
grade("51-session", MySession.class)

// %% [markdown]
// ## 5 · The server in Java
//
// That was the client. A secondary follows just three rules, which are marked below:
//
// 1. Apply the updates in order. One that arrives early waits in `inbox`.
// 2. Answer a read only if you meet its requirement; otherwise pass it on.
// 3. Accept a heartbeat only if you have all the writes that it mentions. Then record its time in `completeUntil`.

// %%
class Server extends Node<Object> {
    record Write(String key, int value) {}                       // client to primary
    record Written(int version) {}
    record Update(int version, Write write) {}                   // to the secondaries
    record Heartbeat(int version, Duration time) {}
    record Read(NodeId client, int id, List<String> keys, Need need) {}
    record Reply(int id, Map<String, Integer> values, int version) {}
    record Tick() {}

    Map<String, Integer> data = new TreeMap<>(Map.of("visitors", 0, "home", 0));
    int version;                                   // the last write applied here
    Duration completeUntil = ms(0);                // I have all writes until then
    TreeMap<Integer, Write> inbox = new TreeMap<>();             // not yet applied

    NodeId primary() { return group().getFirst(); }
    boolean isPrimary() { return id().equals(primary()); }
    @Override protected void start() { if (isPrimary()) after(ms(100), new Tick()); }

    @Override protected void receive(NodeId from, Object msg) {
        switch (msg) {
            case Write write -> { commit(write); send(from, new Written(version)); }
            case Update(int number, Write write) -> {
                if (number > version) inbox.put(number, write);
                applyInbox();
            }
            case Read read -> serve(read);
            case Heartbeat beat -> {
                if (beat.version() > version) return;  // RULE 3: have those writes
                completeUntil = Collections.max(List.of(completeUntil, beat.time()));
            }
            case Tick _ -> {                           // at the primary
                toSecondaries(new Heartbeat(version, now()));
                after(ms(100), new Tick());
            }
            default -> {}
        }
    }
    void commit(Write write) {                         // at the primary
        version++;
        data.put(write.key(), write.value());
        toSecondaries(new Update(version, write));
    }
    void applyInbox() {                                // at a secondary
        while (!inbox.isEmpty()) {
            if (inbox.firstKey() > version + 1) return;          // RULE 1: no gaps
            version = inbox.firstKey();
            Write write = inbox.remove(version);
            data.put(write.key(), write.value());
        }
    }
    void serve(Read read) {
        boolean behind = !isPrimary() && (version < read.need().version()
                || completeUntil.compareTo(read.need().since()) < 0);
        if (behind) { send(primary(), read); return; } // RULE 2: know enough first
        var values = new TreeMap<String, Integer>();
        for (String key : read.keys()) values.put(key, data.get(key));
        send(read.client(), new Reply(read.id(), values, version));
    }
    void toSecondaries(Object msg) {
        for (NodeId server : group()) if (!server.equals(id())) send(server, msg);
    }
}

// %% [markdown]
// We have simplified three things. The primary never fails. An `Update` that the network loses is not sent again, so a secondary that
// misses one stays behind; a real store must resend it, or it would not even be eventually consistent. And a real client would remember
// which servers are up to date, and send a demanding read straight to one of them.
//
// Let's play the game with one run every 4 ms, and delay only the first update. `DuringGame` is a `Server` whose primary makes those
// writes.

// %%
class DuringGame extends Server {
    @Override protected void start() { if (isPrimary()) after(ms(1), "next run"); }
    @Override protected void receive(NodeId from, Object msg) {
        if (!msg.equals("next run")) { super.receive(from, msg); return; }
        String key = Game.PAPER.runs().charAt(version) == 'H' ? "home" : "visitors";
        commit(new Write(key, data.get(key) + 1));
        if (version < Game.PAPER.runs().length()) after(ms(4), "next run");
    }
}

// %%
Run<DuringGame> overtaken() {                  // primary to A: slow at first
    // A Lag takes: from, until, senders, receivers, extra delay.
    var late = new Fault.Lag(ms(0), ms(3), List.of(0), List.of(1), ms(6));
    return cluster(2, DuringGame::new).names("primary", "A")
            .latency(constant(ms(1))).fault(late).run(ms(15));
}
ruleSwitch(1, () -> overtaken())
        .check("A shows only real scores", run -> onlyReal(run))
        .show(run -> run.timeline().states("{data.visitors}-{data.home}")
                // message labels the arrows of one type.
                .message("Update", "write {version}").tone("harm", "1-0")
                .title("The score at each server").subtitle(""))

// %% [markdown]
// Without rule 1, A applies write 2 before write 1, so even a single server shows a score that never existed, 1-0. The other guarantees
// suffer too, because version 2 no longer implies write 1. (When write 1 does arrive, A discards it as old.) With the rule, A stays at
// 0-0 until the gap is filled. The optional [appendix](#Every-order-of-messages) has experiments for rules 2 and 3.

// %% [markdown]
// ## 6 · What do the guarantees cost?
//
// The more a read demands, the fewer servers can answer it. That makes it less likely that a suitable server is nearby, or reachable at
// all.
//
// Let's put the primary 40 ms away from a client. Both secondaries are in the client's town: A gets each update after 40 ms, but B only
// after half a second. The client reads five times a second, from A or B at random, and records a run once a second. Its limit for bounded
// staleness is 300 ms. `TimedClient` keeps that timetable, and `Regular` adds the session.

// %%
class Regular extends TimedClient {
    final Session session = new Memory();      // the library's answer to the exercise
    final Guarantee guarantee;
    final boolean sticky;                      // always asks A

    Regular(Guarantee g, boolean sticky) { guarantee = g; this.sticky = sticky; }

    @Override protected NodeId server() {      // A is node 1, and B is node 2
        return members().get(random().nextInt(2) == 0 || sticky ? 1 : 2);
    }
    @Override protected Object read(int readId) {
        Need need = session.need(guarantee, now(), ms(300));
        return new Server.Read(id(), readId, List.of("visitors", "home"), need);
    }
    @Override protected Object write(int n) { return new Server.Write("home", n); }
    @Override protected void onResponse(Object msg) {
        if (msg instanceof Server.Written written) session.wrote(written.version());
        if (msg instanceof Server.Reply reply) {
            session.read(reply.version());
            stopWatch(reply.id());
        }
    }
}

// %%
Cluster<?> town(Guarantee guarantee, int distance, int lagOfB, boolean sticky) {
    return cluster(3, Server::new).with(1, () -> new Regular(guarantee, sticky))
            .latency(constant(ms(2))).distance(ms(distance), 0)
            .fault(slowLink(2, lagOfB)).withoutFields();
}
int distance = 40, lagOfB = 460;               // ms to the primary; extra ms to B
byGuarantee("How long a read takes, by guarantee", "mean latency (ms)",
        guarantee -> meanLatency(town(guarantee, distance, lagOfB, false)))
        .subtitle("the primary is " + distance + " ms away; 30 s of reads")

// %% [markdown]
// A local read takes 4 ms, and one that is passed on to the primary takes 86 ms, so each bar tells you how often that happens:
//
// - Strong reads are always passed on. Eventual and prefix reads never are.
// - With bounded staleness, about half are passed on: all those that go to B, which is always more than 300 ms behind.
// - With the two session guarantees, a read is passed on only if it goes to B shortly after a write.
//
// *Try it:* halve `lagOfB` twice. Which bar drops the most?
//
// Next, a *partition* cuts the primary off from all other nodes for ten seconds. A read that is passed on now gets no answer.

// %%
boolean sticky = false;                        // true: the client always asks A
byGuarantee("Reads that are answered while the primary is cut off", "answered (%)",
        guarantee -> answered(town(guarantee, 40, 460, sticky)))
        .subtitle("50 reads per guarantee").yTo(100)

// %% [markdown]
// Strong reads stop immediately. Bounded staleness stops within 300 ms, when the last heartbeat becomes older than the limit: a secondary
// may well have the current score, but it cannot know that. Eventual and prefix reads carry on, because old data is good enough.
//
// The session guarantees are in between. When the partition began, the latest write had reached A but not B, so only A can answer a client
// that has written or seen it. A client that always uses the same server is called *sticky* (lesson 50). Set `sticky = true`, and our
// client stays with A and gets all those reads answered.
//
// The chart counts only reads. Writes need the primary, so none succeeds during the partition.

// %% [markdown]
// ## What to remember
//
// 1. **The right guarantee depends on the reader,** not just on the data. Ask for the weakest one that does the job.
// 2. **The four middle guarantees rule out different surprises.** None implies another, and they can be combined.
// 3. **A guarantee limits which servers may answer.** The fewer there are, the slower the read, and the likelier it is to fail in a
//    partition.
//
// Test yourself, and then try [the reading](#The-reading):
//
// 1. You post a comment, the page reloads, and the comment is not there. Which guarantee was missing?
// 2. A scorekeeper is the only writer of a score, and relies on read my writes. His computer breaks, and he carries on with a different
//    one. What does he lose?
// 3. Can a read that guarantees only a consistent prefix return older data than the same client's previous read?
//
// <details><summary>Answers</summary>
//
// 1. Read my writes.
// 2. He loses the record of which write was his last, and with it read my writes. One strong read gets him started again.
// 3. Yes, if it asks a server that is further behind.
// </details>

// %% [markdown]
// ## The reading
//
// Doug Terry,
// [*Replicated Data Consistency Explained Through Baseball*](https://www.microsoft.com/en-us/research/publication/replicated-data-consistency-explained-through-baseball/),
// Communications of the ACM 56(12), 2013, 8 pages. It argues that strong and eventual consistency are not the only options: there is a
// range of guarantees from which each reader can choose. This is optional. Look for three things:
//
// 1. Why can the scorekeeper do without strong reads, while the umpire cannot?
// 2. Which of the six people need two guarantees at once, and why?
// 3. What decides the guarantee that a read needs: the data, or who is reading it?

// %% [markdown] tags=["written:51-reading"]
// **Read the article and summarize.** One to three sentences per box, in your own words.
//
// | claim | assumption | evidence | what would break it |
// |---|---|---|---|
// | | | | |
//
// <details><summary>Our four boxes, and four points yours should cover. Fill in yours first.</summary>
//
// **Claim.** Between strong and eventual consistency there are guarantees that are useful, cheap and easy to state; a system should offer
// several of them and let each read choose. **Assumption.** All servers apply writes in the same order, and developers know what their
// program can tolerate. **Evidence.** One example, worked through in detail: six people follow the same game, and between them they need
// all six guarantees. There are no measurements.
// **What would break it.** A program whose needs are unknown, for which strong consistency is the only safe choice. Concurrent writes at
// several servers would break it too: without a single order of writes, a prefix is not defined.
//
// **Score yourself**, one point for each of these:
//
// 1. There are guarantees between strong and eventual consistency.
// 2. Different readers of the same data need different guarantees.
// 3. A stronger guarantee makes reads slower, or leaves reads unanswered during a partition.
// 4. The four intermediate guarantees cannot be ranked from weak to strong: they rule out different anomalies, and they can be combined.
// </details>

// %% [markdown]
// ## The next problem
//
// The umpire's strong reads were the slowest, and during the partition they got no answer at all. Is that the fault of our simple store,
// or must every store pay this price? [Lesson 52](52-cap-and-pacelc.ipynb) asks what it costs to make many copies behave like one.
//
// On the main route, [lesson 50b](50b-isolation-levels.ipynb) comes first. Our fan's two reads belonged together, and it asks what a
// database promises when you put them into one transaction.

// %% [markdown]
// ## Going further

// %% [markdown]
// ### Terry's ratings
//
// Terry sums up the trade-off with rough ratings, which are his judgement rather than measurements. No guarantee is best in all three
// columns:
//
// | guarantee | consistency | performance | availability |
// |---|---|---|---|
// | strong consistency | excellent | poor | poor |
// | bounded staleness | good | okay | poor |
// | read my writes | okay | okay | okay |
// | monotonic reads | okay | good | good |
// | consistent prefix | okay | good | excellent |
// | eventual consistency | poor | excellent | excellent |
//
// In our charts a consistent prefix is as cheap as an eventual read, because every server holds both keys and applies writes in order
// anyway. A store that spreads its keys over several servers has to do extra work to read them all as of the same moment.

// %% [markdown]
// ### Five more questions
//
// 1. Which of the six guarantees rule out 2-0 in the opening, and which do not?
// 2. Is a strong read also a monotonic one?
// 3. A shop shows how many items are left. Which guarantee does the product page need, and which does placing an order need?
// 4. A read asks for bounded staleness of a minute, and the primary has been isolated for an hour. What does the client in section 6 get?
// 5. "Our database is eventually consistent." What would you ask next?
//
// <details><summary>Short answers</summary>
//
// 1. Strong consistency, bounded staleness of one inning and consistent prefix rule it out. Eventual consistency does not, and neither
//    does read my writes, because the fan has written nothing. Monotonic reads does not help if both requests are sent with the same
//    requirement, as in section 2. In our store it does if the fan waits for A's response and then requires that version from B.
// 2. Yes: a strong read sees everything that any earlier read has seen.
// 3. Eventual consistency is enough for the page. The order must check and update the latest value in one step, or the shop must be ready
//    to apologize (lesson 55).
// 4. No answer, unless it is willing to accept older data.
// 5. What can a reader see in the meantime, and for how long?
// </details>
//
// ### Words
//
// | word | meaning |
// |---|---|
// | consistent prefix | a guarantee that a read sees all writes up to some moment and none after it |
// | bounded staleness | a guarantee that a read sees at least all writes that are older than a given time |
//
// ### Further
//
// - Make the client sticky in the first chart of section 6, too. Which bars change? What if it stayed with B instead?
// - In `Regular`, use `MySession` instead of `Memory`. Do the charts stay the same?
// - Suppose that two servers accept writes. Why is one number no longer enough to say what a client has seen?

// %% [markdown]
// ### Appendix: three more experiments
//
// #### Every order of messages
//
// Does our server keep its promises? Our helper `possible(version, together)` has the model checker try every order of messages, and
// lists the scores that a fan can read if he requires that version. He asks for the two keys either together or one by one. It finds
// exactly the scores in the grids of section 2. Here is a read that requires all seven writes. Without rule 2, it can return any of the
// 18 scores. `AfterGame` is a server whose primary begins with the seven writes, and `Reader` is the fan.

// %%
class AfterGame extends Server {       // no heartbeats, or the search would be endless
    @Override protected void start() {
        if (!isPrimary()) return;
        for (char team : Game.PAPER.runs().toCharArray()) {
            String key = team == 'H' ? "home" : "visitors";
            commit(new Write(key, data.get(key) + 1));
        }
    }
}
class Reader extends Node<Object> {
    final int at;                      // when he reads, in ms
    final Need need;
    final List<Integer> servers;       // one for both keys, or one for each
    Map<String, Integer> seen = new TreeMap<>();

    Reader(int at, Need need, List<Integer> servers) {
        this.at = at;
        this.need = need;
        this.servers = servers;
    }
    @Override protected void start() { if (at == 0) ask(); else after(ms(at), "look"); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Server.Reply reply) seen.putAll(reply.values());
        else ask();
    }
    void ask() {
        var keys = servers.size() == 1 ? List.of(List.of("visitors", "home"))
                : List.of(List.of("visitors"), List.of("home"));
        for (int i = 0; i < keys.size(); i++) {
            NodeId server = members().get(servers.get(i));
            send(server, new Server.Read(id(), i, keys.get(i), need));
        }
    }
    Score score() {
        if (seen.size() < 2) return null;
        return new Score(seen.get("visitors"), seen.get("home"));
    }
}

// %%
List<Score> possible(int version, boolean together) {
    var all = IntStream.range(0, 18).mapToObj(i -> new Score(i / 6, i % 6)).toList();
    var servers = together ? List.of(1) : List.of(1, 1);
    var search = explore(2, AfterGame::new)
            .with(1, () -> new Reader(0, new Need(version, ms(0)), servers));
    for (Score score : all) {
        search = search.sometimes(score.toString(),
                state -> score.equals(((Reader) state.node(2)).score()));
    }
    var done = search.run();
    if (!done.isExhaustive()) {
        throw new IllegalStateException("the search did not finish: " + done.failure());
    }
    return all.stream().filter(score -> done.holds(score.toString())).toList();
}

// %%
ruleSwitch(2, () -> possible(7, false)).show(found -> "The fan can read " + found)
        .check("only 2-5", found -> found.equals(List.of(new Score(2, 5))))

// %% [markdown]
// #### One late message
//
// Here the primary makes the seven writes of section 1, and sends each to A and B. In order, the runs are scored by home,
// **visitors**, home, home, **visitors**, home and home. Then the fan asks A for the visitors' runs and B for the home team's. Which write
// must A be missing for him to read 1-5? Click that message to delay it.

// %%
Score scoreOf(Run<?> run) {
    return run.nodes().getLast() instanceof Reader fan ? fan.score() : null;
}
var game = cluster(3, DuringGame::new)
        .with(1, () -> new Reader(30, Need.NOTHING, List.of(1, 2)))
        .names("primary", "A", "B", "fan").latency(constant(ms(2))).run();
game.touch().label("Update", "v{version}").label("Read", "read").label("Reply", "reply")
        .measure("the fan reads", run -> "" + scoreOf(run))
        .check("it is not 1-5", run -> !new Score(1, 5).equals(scoreOf(run)))
        .title("Can one late update make the fan read 1-5?")

// %% [markdown]
// <details><summary>Answer</summary>
//
// Yes. Delay the fifth update to A by 30 ms. A stays at version 4, with the score 1-3, and reports one run for the visitors. B reports five
// for the home team. Delaying the third or fourth works too, because rule 1 makes the fifth wait for them.
// </details>
//
// #### A heartbeat is not enough
//
// Rule 3 protects bounded staleness. Below, a brief network fault loses all seven updates to A, but the later heartbeats arrive.
// At 250 ms, a fan asks A for a score that includes all writes made until 100 ms.

// %%
class WithHeartbeats extends AfterGame {
    @Override protected void start() {
        super.start();
        if (isPrimary()) after(ms(100), new Tick());
    }
}
Run<?> lostUpdates() {
    return cluster(2, WithHeartbeats::new).names("primary", "A")
            .with(1, () -> new Reader(250, new Need(0, ms(100)), List.of(1)))
            .partition(ms(0), ms(50), 1).run(ms(600));       // isolates A for 50 ms
}
ruleSwitch(3, () -> scoreOf(lostUpdates())).show(score -> "The fan reads " + score)
        .check("the fan reads 2-5", score -> new Score(2, 5).equals(score))

// %% [markdown]
// The heartbeats say "version 7" while A is at version 0, so A ignores them and passes the read on. The fan gets 2-5. Without rule 3, A
// takes any heartbeat as proof that it is up to date: it answers 0-0.

// %% tags=["check"]
{
    assert glance().logBook().toString().contains("reads 2-0") : glance().logBook();
    assert real.toString().equals("[0-0, 0-1, 1-1, 1-2, 1-3, 2-3, 2-4, 2-5]") : real;
    assert scores.values().stream().map(List::size).toList().equals(List.of(1, 1, 3, 6, 8, 18)) : scores;
    assert mixtures(4).contains(new Score(1, 5)) && possible(0, true).equals(real) : "prefix";
    for (int version : List.of(0, 4, 5, 7)) assert Set.copyOf(possible(version, false)).equals(Set.copyOf(mixtures(version))) : version;
    assert possible(4, true).equals(real.subList(4, 8)) : "combined";

    assert onlyReal(overtaken()) : "rule 1";
    assert scoreOf(game).equals(new Score(2, 5)) : "the puzzle";
    for (Event e : game.trace().ofKind(Kind.SEND)) {
        if (!e.type().equals("Update") || e.to().index() != 1) continue;
        long number = e.message().number("version");
        assert scoreOf(game.delaying(e.seq(), ms(30))).equals(new Score(1, 5)) == (number >= 3 && number <= 5) : e;
    }
    assert scoreOf(lostUpdates()).equals(new Score(2, 5)) : "rule 3";

    // In the order of Guarantee: strong, bounded staleness, consistent prefix, monotonic reads, read my writes, eventual.
    double[] mean = Stream.of(Guarantee.values()).mapToDouble(g -> meanLatency(town(g, 40, 460, false))).toArray();
    assert mean[0] == 86 && mean[2] == 4 && mean[5] == 4 && Math.abs(mean[1] - 45) < 8 : Arrays.toString(mean);
    for (int i : List.of(3, 4)) assert mean[i] > 4 && mean[i] < mean[1] && mean[i] < mean[0] / 2 : Arrays.toString(mean);
    assert meanLatency(town(Guarantee.BOUNDED_STALENESS, 40, 115, false)) < 6 : "a shorter lag";
    double[] share = Stream.of(Guarantee.values()).mapToDouble(g -> answered(town(g, 40, 460, false))).toArray();
    assert share[0] == 0 && share[1] < 10 && share[2] == 100 && share[5] == 100 : Arrays.toString(share);
    for (int i : List.of(3, 4)) {
        assert share[i] > 30 && share[i] < 100 : Arrays.toString(share);
        assert answered(town(Guarantee.values()[i], 40, 460, true)) == 100 : "sticky";
    }
}

// %% tags=["check"] without="RULE 1"
{
    assert !onlyReal(overtaken()) : overtaken().spans("data");
    assert possible(0, true).contains(new Score(2, 0)) && possible(7, true).size() > 1 : "without rule 1";
}

// %% tags=["check"] without="RULE 2"
{
    assert possible(7, false).size() == 18 : "without rule 2";
}

// %% tags=["check"] without="RULE 3"
{
    assert scoreOf(lostUpdates()).equals(new Score(0, 0)) : "without rule 3";
}
