// %% [markdown] tags=["edition:3"]
// # 51 · Consistency explained by baseball
//
// Cloud databases ask you to choose a consistency level for your reads. The strongest is slow and the weakest can return nonsense, so it
// pays to know what is in between. Doug Terry explains six choices with a database of just two numbers, the score of a baseball game, and
// shows that six people who read it need all six.
//
// | | |
// |---|---|
// | **Time** | @reading · exercise 20–40 min · the assigned reading 30 min |
// | **Needs** | [50](50-consistency-models.ipynb): consistency models |
// | **You can then** | name six guarantees that a read can offer; decide which of them your own program needs, and what a stronger one would cost; build session guarantees from two numbers |
// | **Its model** | *network:* delays, and a partition where a section says so · *processes:* do not crash; one server takes all writes · *clocks:* agree |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.session.*;
import distsys.run.Fault;

lesson("51-baseball", "0.1")

// %% [markdown]
// ## 1 · A score that never existed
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
// One server, the *primary*, has recorded all seven and sends them to two others, A and B. The link to B is slow. A fan reads the two
// keys, and the two requests happen to go to different servers. (Collapsed cells only draw and measure: run them, but you need not read
// them.)

// %% jupyter={"source_hidden": true}
// Helpers: slowLink(to, millis), a slow link from the primary; ask(client, server), one read; fanPicture(run)
Fault slowLink(int to, int millis) { return new Fault.Lag(ms(0), null, List.of(0), List.of(to), ms(millis)); }
Score ask(Client c, int server) {
    return ((Board.Answer) c.call(c.node(server), new Board.Ask(server, Need.NOTHING), seconds(1))).score();
}
String verdict(Score score) {
    if (score == null) return "The fan has not read a score yet";
    return "The fan reads " + score + (Game.PAPER.scores().contains(score) ? ", which really occurred" : ", which was never the score");
}
SpaceTime fanPicture(Run<?> run) {
    var read = Pattern.compile("reads (\\d)-(\\d)").matcher(run.logBook().toString());
    return run.spaceTime().without(e -> !e.isMessage() || e.type().equals("Copy") && e.message().number("version") < 7)
            .rows("A", "fan", "B", "primary").withoutFields().subtitle("an arrow from the primary represents all seven updates")
            .title(verdict(read.find() ? new Score(Integer.parseInt(read.group(1)), Integer.parseInt(read.group(2))) : null))
            .saying(m -> m.startsWith("Copy") ? "updates 1 to 7"
                    : m.startsWith("Ask") ? (m.contains("question=1") ? "visitors?" : "home?")
                    : m.replaceAll(m.contains("question=1") ? ".*(visitors)=(\\d).*" : ".*(home)=(\\d).*", "$1 = $2"));
}

// %%
int lag = 16;                                  // extra ms from the primary to B
var glance = cluster(3, () -> new Board(Game.PAPER, ms(0)))
        .names("primary", "A", "B").latency(constant(ms(2))).fault(slowLink(2, lag))
        .client("fan", c -> {
            c.pause(ms(4));
            c.log("reads " + new Score(ask(c, 1).visitors(), ask(c, 2).home()));
        }).run();
fanPicture(glance)

// %% [markdown]
// Time runs from left to right. A has all seven writes and reports two runs for the visitors. B has none yet and reports zero for the home
// team. So the fan reads 2-0 and thinks that the visitors are winning, although they never led at any point in the game. No server is
// broken, and each gave a value that was once true. It is the *combination* that never existed.
//
// Suppose that each of the two requests may reach a server at any stage of catching up. Make a guess; section 4 has the answer.

// %%
var question = "How many different scores can a fan read after the game?";
predict(question, "", "1", "8", "18")

// %% [markdown]
// ## 2 · How it works
//
// ### Why do servers disagree?
//
// A store keeps copies of its data, called **replicas**, so that it survives failures and has a copy near each reader. In ours, all writes
// go to the **primary**, which numbers them 1, 2, 3 and so on. It acknowledges each write immediately, and sends it to the other replicas,
// the **secondaries**, in the background. They apply the writes in the same order.
//
// So the state of a server is described by one number, its **version**: how many writes it has applied. A server at version 4 has the
// score 1-3. A secondary is never wrong, only behind. A read there may be *stale* ([lesson 50](50-consistency-models.ipynb)): it may miss a
// write that was acknowledged before the read began.
//
// ### What can a store promise?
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
// A consistent prefix is a snapshot of the whole store at some past moment, however old. It matters when you read several keys together.
// If you read just one, even an eventual read returns a value that the key once had.
//
// Bounded staleness spans the range between the extremes. With a limit of zero it is strong, and the longer the limit, the closer it comes
// to eventual.
//
// The last two depend on what this particular client has done before. A client's sequence of operations is its **session**, so they are
// called *session guarantees* ([lesson 50](50-consistency-models.ipynb)). They promise nothing to a client that has not yet read or written
// anything. *Read my writes* is also known as *read your writes*.
//
// ### Who needs which guarantee?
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
// ### How can one store offer all six?
//
// Every guarantee comes down to one question: *which servers may answer this read?* The client attaches a requirement to its read. A
// secondary that meets the requirement answers, and one that does not passes the read on to the primary, which has every write. Here the
// scorekeeper wants to read his own write:

// %% jupyter={"source_hidden": true}
// Drawing: the architecture, with one write and one read
sketch("A secondary answers only if it knows enough; otherwise the primary does", "scorekeeper", "A primary B")
        .subtitle("one write, and then a read that must see it").role("scorekeeper", "client").role("primary", "orders the writes")
        .role("A B", "secondary").holds("primary", "version 1").holds("A", "version 1").holds("B", "still version 0")
        .arrow("scorekeeper", "primary", "home = 1", "The client sends its write to the primary, which applies it as number 1.")
        .arrow("primary", "A", "update 1", "The primary sends it to the secondaries. The update to B is slow, and is not drawn.")
        .arrow("primary", "scorekeeper", "version 1", "Without waiting for them, it returns the write's number to the client.")
        .arrow("scorekeeper", "B", "read, needs 1", "The client reads at a nearby secondary, and requires version 1 or later.")
        .arrow("B", "primary", "pass it on", "B is at version 0, so it passes the read on.")
        .arrow("primary", "scorekeeper", "score 0-1", "The primary responds with the values and its version.")

// %% [markdown]
// ### What must each read require?
//
// **Consistent prefix.** A secondary applies write 5 only after writes 1 to 4, even if the network delivers them in another order. So its
// state is always one that the primary once had. It is enough to read both keys from one server in one request. The fan in section 1 mixed
// two different prefixes.
//
// **Read my writes.** Because there are no gaps, a server at version 5 or later has *every* write up to number 5. So the scorekeeper needs
// no list of his writes. One number covers them all, and his read requires that version, as in the picture.
//
// **Monotonic reads.** In the same way, one number covers all that a client has seen. Suppose that a fan has read 1-3, in a response
// marked "version 4". His next read requires version 4. A server at version 6 may answer it; a server at version 2 would take him back to
// 1-1, so it must pass the read on. The client keeps both numbers itself, so it may switch servers freely.
//
// **Bounded staleness.** This needs a time instead of a version. A secondary that has heard nothing for a minute cannot tell whether there
// were no writes or the network lost them. So the primary regularly sends a **heartbeat**: "at 12:00, I was at version 7". A secondary that
// has reached version 7 then knows that it has every write made until 12:00. With a limit of five minutes, it may answer a read at 12:03.
// At 12:06 it may not, unless a newer heartbeat has arrived. This assumes that the clocks agree; if they can differ, the client must
// tighten its limit by that much.
//
// **Strong consistency** demands every write up to the moment at which the read began. A secondary's latest heartbeat is almost always
// older than that, so in practice only the primary can answer.
//
// **Eventual consistency** demands nothing of a single read, so any server will do. The store must only make sure that every update
// eventually reaches every secondary.
//
// ## 3 · The server in Java
//
// How much code does that take? A secondary follows just three rules, which are marked below:
//
// 1. Apply the updates in order. One that arrives early waits in `inbox`.
// 2. Answer a read only if you meet its requirement; otherwise pass it on.
// 3. Accept a heartbeat only if you have all the writes that it mentions. Then record its time in `completeUntil`.
//
// A read's requirement is a `Need`, which has two parts. The server's `version` must have reached `need.version()`, and its
// `completeUntil` must have reached the time `need.since()`. You will write the client's side, which chooses the `Need`, in the exercise.
// `group()` lists the servers, and `after` sets a timer.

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
// We have simplified three things. The primary never fails. A lost update is not sent again, so a secondary that misses one stays behind; a
// real store must resend it, or it would not even be eventually consistent. And a real client would remember which servers are up to date,
// and send a demanding read straight to one of them.
//
// Press **Play** to watch the write and the read of section 2 on this class.

// %% jupyter={"source_hidden": true}
// Drawing: one write and one read in the cluster view
var oneRead = cluster(3, Server::new).names("primary", "A", "B").latency(constant(ms(2))).fault(slowLink(2, 14))
        .client("scorekeeper", c -> {
            c.pause(ms(2));
            var written = (Server.Written) c.call(c.node(0), new Server.Write("home", 1), seconds(1));
            c.tell(c.node(2), new Server.Read(c.node(3), 1, List.of("visitors", "home"), new Need(written.version(), ms(0))));
        }).run(ms(30));
oneRead.view().title("Which server answers a read that needs version 1?").between(ms(1), ms(30))
        .role("A B", "secondary").timers()
        .row("score", "{data.visitors}-{data.home}").row("version", "version")
        .label("Write", "home = 1").label("Written", "version {version}").label("Update", "update {version}")
        .label("Read", "read, needs {need.version}").label("Reply", "{values.visitors}-{values.home}")
        .note("Write", "The scorekeeper records a run.").note("Update", "The primary sends the write to the secondaries.")
        .note("Written", "The primary returns the write's number.")
        .note("Reply", "The scorekeeper gets the score.").until("Reply")

// %% [markdown]
// ## 4 · Which scores can you read?
//
// Does this server keep its promises, and what does each promise still allow? We go back to the game at 2-5, and let the *model checker*
// `explore` try every order in which messages can arrive. The helper `possible` uses it to list every score that a fan can read. It takes
// two arguments:
//
// - `version`: the version that the fan requires.
// - `together`: whether he asks for both keys in one request. If not, he sends two requests with the same requirement, which may be
//   answered at different stages of catching up.

// %% jupyter={"source_hidden": true}
// Helpers: AfterGame, a server whose primary begins with the seven writes; Reader, a fan who reads the score once
class AfterGame extends Server {                   // without heartbeats, which would make the search endless
    @Override protected void start() {
        if (isPrimary()) for (char team : Game.PAPER.runs().toCharArray()) {
            String key = team == 'H' ? "home" : "visitors";
            commit(new Write(key, data.get(key) + 1));
        }
    }
}
class Reader extends Node<Object> {                // asks one server for both keys, or two servers for one key each
    final int at;
    final Need need;
    final List<Integer> servers;
    Map<String, Integer> seen = new TreeMap<>();
    Reader(int at, Need need, List<Integer> servers) { this.at = at; this.need = need; this.servers = servers; }
    Score score() { return seen.size() < 2 ? null : new Score(seen.get("visitors"), seen.get("home")); }
    @Override protected void start() { if (at == 0) receive(id(), "look"); else after(ms(at), "look"); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg instanceof Server.Reply reply) { seen.putAll(reply.values()); return; }
        var keys = servers.size() == 1 ? List.of(List.of("visitors", "home")) : List.of(List.of("visitors"), List.of("home"));
        for (int i = 0; i < keys.size(); i++) send(members().get(servers.get(i)), new Server.Read(id(), i, keys.get(i), need));
    }
}

// %% jupyter={"source_hidden": true}
// Helpers: possible(version, together), every score that the fan can read; scoreTable(…); scoreOf(run), what a run's fan has read
List<Score> possible(int version, boolean together) {
    var scores = IntStream.range(0, 18).mapToObj(i -> new Score(i / 6, i % 6)).toList();
    var search = explore(2, AfterGame::new).with(1, () -> new Reader(0, new Need(version, ms(0)), together ? List.of(1) : List.of(1, 1)));
    for (Score score : scores) search = search.sometimes(score.toString(), s -> score.equals(((Reader) s.node(2)).score()));
    var done = search.run();
    if (!done.isExhaustive()) throw new IllegalStateException("the search did not finish: " + done.failure());
    return scores.stream().filter(score -> done.holds(score.toString())).toList();
}
String spaced(Stream<Score> scores) { return scores.map(Score::toString).collect(Collectors.joining("  ")); }
Grid scoreTable(Map<String, List<Score>> rows) {
    var table = Grid.of("The scores that a read can return", "every order of messages; the true score is 2-5")
            .heads("read", List.of("how many", "scores that occurred", "scores that never occurred"));
    for (var row : rows.entrySet()) {
        var real = row.getValue().stream().collect(Collectors.partitioningBy(Game.PAPER.scores()::contains));
        table = table.row(row.getKey(), List.of(Grid.Cell.of("" + row.getValue().size()), Grid.Cell.wide(spaced(real.get(true).stream())),
                Grid.Cell.wide(real.get(false).isEmpty() ? "none" : spaced(real.get(false).stream()))));
    }
    return table;
}
Score scoreOf(Run<?> run) { return run.nodes().getLast() instanceof Reader fan ? fan.score() : null; }

// %% [markdown]
// At this point in the game, each guarantee translates into a version:
//
// - A strong read needs version 7. So does the scorekeeper with read my writes, because he made all seven writes.
// - A read that may be one inning old can miss writes 6 and 7, which were made in the sixth inning. It needs version 5.
// - A monotonic read by a fan who has seen 1-3 needs version 4.
// - A consistent prefix and an eventual read accept any version, but the prefix asks for both keys together.

// %%
int all = Game.PAPER.runs().length(), old = 5, seen = 4;    // versions
var scores = new LinkedHashMap<String, List<Score>>();
scores.put("strong; or read my writes, for the writer", possible(all, false));
scores.put("bounded staleness, needs version " + old, possible(old, false));
scores.put("monotonic reads, has seen version " + seen, possible(seen, false));
scores.put("consistent prefix", possible(0, true));         // both keys together
scores.put("eventual", possible(0, false));
scoreTable(scores)

// %%
reveal(question, "" + scores.get("eventual").size())

// %% [markdown]
// These are the same lists as in Terry's article. Under eventual consistency, any of 3 values for the visitors can meet any of 6 for the
// home team. That makes 18 scores, of which 10 never occurred. For a reader who has written nothing, read my writes allows the same 18.
//
// The rows get longer, but they are not a ranking. Monotonic reads allows 1-5, which never occurred, and rules out 0-0. Consistent prefix
// does the opposite. So neither is stronger than the other. In fact, **none of the four middle guarantees implies another**, which is why
// a reader such as the radio reporter may have to combine them.
//
// <details><summary>Isn't bounded staleness stronger than the other three?</summary>
//
// No. Its row contains only real scores by accident: only the home team scored after write 5. With a longer limit that requires version 4,
// it would allow 1-5, so it does not give a consistent prefix. It lets a fan read 2-5 and then 2-3, so it does not give monotonic reads.
// And it lets the scorekeeper miss his last two writes.
// </details>
//
// The slider sets a minimum version. The row "keys together" combines it with a consistent prefix, as the reporter does.

// %%
knob("version that the read requires", 0, 7, version -> scoreTable(new TreeMap<>(Map.of(
        "keys one by one", possible(version, false),
        "keys together", possible(version, true))))).at(3)

// %% [markdown]
// *Try it:* delete the line of rule 1, and run the class and the first table again. What happens to the row of consistent prefix? Restore
// the line, and do the same with rule 2.
//
// <details><summary>What goes wrong</summary>
//
// Without rule 1, write 5 can overtake write 1, so even a single server can show 2-0: there is no consistent prefix. The other guarantees
// suffer too, because version 7 no longer implies writes 1 to 6. Without rule 2, the requirement is ignored, and even a strong read can
// return all 18 scores. The appendix has an experiment for rule 3.
// </details>

// %% [markdown]
// ## 5 · What do the guarantees cost?
//
// The more a read demands, the fewer servers can answer it. That makes it less likely that a suitable server is nearby, or reachable at
// all.
//
// Let's put the primary 40 ms away from a client. Both secondaries are in the client's town: A gets each update after 40 ms, but B only
// after half a second. The client reads five times a second, from A or B at random, and records a run once a second. Its limit for bounded
// staleness is 300 ms.

// %% jupyter={"source_hidden": true}
// Helper: Regular, a client that keeps reading with one guarantee and writes once a second
class Regular extends Node<Object> {
    final Guarantee guarantee;
    final boolean sticky;                          // always asks A
    final Session session = new Memory();          // the library's answer to the exercise
    final List<Long> sentAt = new ArrayList<>();   // by the read's id, in ms
    final Map<Integer, Long> took = new TreeMap<>();
    int runs;
    Regular(Guarantee guarantee, boolean sticky) { this.guarantee = guarantee; this.sticky = sticky; }
    @Override protected void start() { after(ms(200), "read"); after(ms(750), "write"); }
    @Override protected void receive(NodeId from, Object msg) {
        if (msg.equals("read")) {
            Need need = session.need(guarantee, now(), ms(300));
            NodeId server = members().get(random().nextInt(2) == 0 || sticky ? 1 : 2);
            send(server, new Server.Read(id(), sentAt.size(), List.of("visitors", "home"), need));
            sentAt.add(now().toMillis());
            after(ms(200), "read");
        }
        if (msg.equals("write")) { send(members().getFirst(), new Server.Write("home", ++runs)); after(seconds(1), "write"); }
        if (msg instanceof Server.Written written) session.wrote(written.version());
        if (msg instanceof Server.Reply reply) {
            session.read(reply.version());
            took.put(reply.id(), now().toMillis() - sentAt.get(reply.id()));
        }
    }
}

// %% jupyter={"source_hidden": true}
// Helpers: town(…), the cluster; meanLatency(…) in ms; answered(…), in % of the reads in a partition; byGuarantee(…), a chart
Cluster<Node<?>> town(Guarantee guarantee, int distance, int lagOfB, boolean sticky) {
    return cluster(3, Server::new).with(1, () -> new Regular(guarantee, sticky)).latency(constant(ms(2)))
            .distance(ms(distance), 0).fault(slowLink(2, lagOfB)).withoutFields();
}
double meanLatency(Cluster<Node<?>> town) {
    return ((Regular) town.run(seconds(30)).node(3)).took.values().stream().mapToLong(t -> t).average().orElseThrow();
}
double answered(Cluster<Node<?>> town) {           // reads 10 to 59 are sent in the ten seconds after the partition begins
    var client = (Regular) town.partition(ms(2100), seconds(20), 0).run(ms(12_100)).node(3);
    return 100.0 * IntStream.range(10, 60).filter(client.took::containsKey).count() / 50;
}
Chart byGuarantee(String title, String unit, ToDoubleFunction<Guarantee> measure) {
    String[] names = Stream.of(Guarantee.values()).map(g -> g.name().toLowerCase().replace('_', ' ')).toArray(String[]::new);
    return chart(title).y(unit).yFrom(0).bars("", names, Stream.of(Guarantee.values()).mapToDouble(measure).map(Math::rint).toArray());
}

// %%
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
// that has written or seen it. A client that always uses the same server is called **sticky** (lesson 53). Set `sticky = true`, and our
// client stays with A and gets all those reads answered.
//
// The chart counts only reads. Writes need the primary, so none succeeds during the partition.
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
// ## 6 · Your turn: a session
//
// A `Session` works out what each read must require of a server before it may answer. Write your own. A single client uses the session for
// all its reads, and each read may ask for a different guarantee.
//
// - `wrote(version)`: the client's write has become write number `version`. These numbers only increase.
// - `read(version)`: the client got a response from a server that knew everything up to write `version`.
// - `need(guarantee, now, oldest)`: what must a server know before it may answer the next read? `new Need(version, since)` requires all
//   writes up to number `version`, and everything that was written up to time `since`. With `BOUNDED_STALENESS` a response may be as old as
//   `oldest`, which may differ from read to read. A `since` of `ms(0)` sets no time requirement, and `Need.NOTHING` allows any server.
//
// | guarantee | the server must know |
// |---|---|
// | `STRONG` | everything that has been written so far |
// | `BOUNDED_STALENESS` | everything that was written at least `oldest` ago |
// | `MONOTONIC_READS` | everything that any earlier response reflected |
// | `READ_MY_WRITES` | everything that this client has written |
// | `CONSISTENT_PREFIX`, `EVENTUAL` | nothing in particular: servers send both values in one response |
//
// Ask for no more than the guarantee needs, or the client will be sent to the distant server unnecessarily.

// %%
class MySession implements Session {
    int written, seen;

    @Override public void wrote(int version) {
        // BEGIN SOLUTION
        written = version;
        // END SOLUTION
    }

    @Override public void read(int version) {
        // BEGIN SOLUTION
        seen = Math.max(seen, version);
        // END SOLUTION
    }

    @Override public Need need(Guarantee guarantee, java.time.Duration now, java.time.Duration oldest) {
        // BEGIN SOLUTION
        return switch (guarantee) {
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
// ## Going further

// %% [markdown]
// ### The reading
//
// Doug Terry,
// [*Replicated Data Consistency Explained Through Baseball*](https://www.microsoft.com/en-us/research/publication/replicated-data-consistency-explained-through-baseball/),
// Communications of the ACM 56(12), 2013, 8 pages. It argues that strong and eventual consistency are not the only options: there is a
// range of guarantees from which each reader can choose.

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
// ### Eight questions
//
// 1. Which of the six guarantees rule out 2-0 in section 1, and which do not?
// 2. The scorekeeper's computer breaks, and he carries on with a different one. What does he lose?
// 3. Is a strong read also a monotonic one?
// 4. Can a read that guarantees only a consistent prefix go back to an older score?
// 5. You post a comment, the page reloads, and the comment is not there. Which guarantee was missing?
// 6. A shop shows how many items are left. Which guarantee does the product page need, and which does placing an order need?
// 7. A read asks for bounded staleness of a minute, and the primary has been isolated for an hour. What does the client in section 5 get?
// 8. "Our database is eventually consistent." What would you ask next?
//
// <details><summary>Short answers</summary>
//
// 1. Strong consistency, bounded staleness of one inning and consistent prefix rule it out. Eventual consistency does not, and neither
//    does read my writes, because the fan has written nothing. Monotonic reads does not help if both requests are sent with the same
//    requirement, as in section 4. In our store it does if the fan waits for A's response and then requires that version from B.
// 2. He loses the record of which write was his last, and with it read my writes. One strong read gets him started again.
// 3. Yes: a strong read sees everything that any earlier read has seen.
// 4. Yes, if it asks a server that is further behind.
// 5. Read my writes.
// 6. Eventual consistency is enough for the page. The order must check and update the latest value in one step, or the shop must be ready
//    to apologize (lesson 55).
// 7. No answer, unless it is willing to accept older data.
// 8. What can a reader see in the meantime, and for how long?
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
// - Make the client sticky in the first chart of section 5, too. Which bars change? What if it stayed with B instead?
// - In the helper `Regular`, use `MySession` instead of `Memory`. Do the charts stay the same?
// - Suppose that two servers accept writes. Why is one number no longer enough to say what a client has seen?

// %% [markdown]
// ### Appendix: two more experiments
//
// #### One late message
//
// Here the primary makes the seven writes of section 1, and sends each to A and B. From left to right, the runs are scored by home,
// **visitors**, home, home, **visitors**, home and home. Then the fan asks A for the visitors' runs and B for the home team's. Which write
// must A be missing for him to read 1-5? Click that message to delay it.

// %% jupyter={"source_hidden": true}
// Helper: DuringGame, a server whose primary makes one of the seven writes every 4 ms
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
System.out.println("The fan reads " + scoreOf(lostUpdates()));

// %% [markdown]
// The heartbeats say "version 7" while A is at version 0, so A ignores them and passes the read on. The fan gets 2-5. Delete rule 3, and A
// takes any heartbeat as proof that it is up to date: it answers 0-0.

// %% tags=["check"]
{
    assert glance.logBook().toString().contains("reads 2-0") : glance.logBook();
    var real = Game.PAPER.scores();
    assert spaced(real.stream()).equals("0-0  0-1  1-1  1-2  1-3  2-3  2-4  2-5") && real.stream().allMatch(s -> s.visitors() <= s.home());
    assert oneRead.sent("Read") == 2 && oneRead.trace().ofKind(Kind.SEND).stream()
            .anyMatch(e -> e.type().equals("Reply") && e.from().index() == 0) : "B passes the read on";
    var rows = scores.values().stream().map(row -> spaced(row.stream())).toList();
    assert rows.subList(0, 3).equals(List.of("2-5", "2-3  2-4  2-5", "1-3  1-4  1-5  2-3  2-4  2-5")) : rows;
    assert scores.get("consistent prefix").equals(real) && scores.get("eventual").size() == 18 && real.size() == 8 : rows;
    assert possible(4, true).equals(real.subList(4, 8)) : "combined";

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
