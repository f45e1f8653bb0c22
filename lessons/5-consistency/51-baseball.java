// %% [markdown]
// # 51 · Consistency explained by baseball
//
// | | |
// |---|---|
// | **Time** | core 60 min: sections 1 to 5 with the exercise · the reading 30 min |
// | **Needs** | lesson 00: how a cell runs, what a node and a seed are |
// | **You can then** | name six guarantees that a read can offer; decide which of them your own program needs, and what a stronger one would cost; build session guarantees from two numbers |
// | **Its model** | *network:* delays, and a partition where a section says so · *processes:* do not crash; one server takes all writes · *clocks:* agree |

// %% tags=["setup"]
import static distsys.Lab.*;
import distsys.algo.session.*;

lesson("51-baseball", "0.1")

// %% [markdown]
// ## 1 · A score that never existed
//
// A game of baseball is over. The visitors have scored two *runs* (baseball's word for points) and the home team five, so the score is 2-5.
// The runs and their order come from the sample game in Doug Terry's article, which is the reading for this lesson. A game normally has
// nine *innings* (rounds), and Terry's is still in progress: it is the middle of the seventh inning, and the score is 2-5. Ending the game
// at that score is our own simplification. The servers and experiments below are ours, too.
//
// Three servers store the score. The first server recorded the runs and has sent updates to the other two. A fan asks for each team's total
// separately, and each request may go to any server.

// %%
Exploration<Node<?>> reads(int version, boolean together) {
    return explore(3, () -> new Board(Game.PAPER, ms(0))).with(1, () -> new Fan(together, new Need(version, ms(0)))).names("first", "second", "third", "fan").fifo();
}
boolean read(distsys.run.explore.State<Node<?>> s, Score score) { return score.equals(((Fan) s.node(3)).score()); }

var fan = reads(0, false).names("fresh-server", "stale-server", "third", "fan").sometimes("2-0", s -> read(s, new Score(2, 0)));

SpaceTime.of(fan.spaceTime("2-0").trace()).without(e -> !List.of("Ask", "Answer").contains(e.type())).withoutFields()
        .rows("fresh-server", "fan", "stale-server")
        .title("The fan combines a fresh answer with a stale one and reads 2-0, a score that never existed")
        .subtitle("the game went " + Game.PAPER.scores().stream().map(Score::toString).collect(Collectors.joining(", ")))
        .violation(25, "reads 2-0: never the score")
        .saying(m -> m.startsWith("Ask") ? (m.contains("question=2") ? "visitors’ runs?" : "home team’s runs?")
                : m.contains("question=2") ? m.replaceAll(".*visitors=(.).*", "visitors: $1") : m.replaceAll(".*home=(.).*", "home team: $1"))

// %% [markdown]
// The fan reads 2-0, but the score was never 2-0: the home team scored first. Yet no server is broken; each knows the game up to some
// point. The visitors' total came from the first server, which is fresh: it knows the final score, 2-5. The home team's total came from the
// second server, which is stale: its updates are still in flight, so it has 0-0. (The picture leaves out those updates and the third
// server.)
//
// ## 2 · Predict
//
// The game went like this:

// %%
System.out.println(Game.PAPER.scores());
var question = "How many different scores can a fan read after the game?";
predict(question, "", "1", "8", "18")

// %% [markdown]
// We let the explorer find every score that the fan can read. In the picture above the fan asked for the two values separately and accepted
// any answer. The method below also offers two stricter options, which we will use in section 3. It can require both values to come in one
// response, and it can require a server to know the game up to a certain run before it answers.

// %%
/** Every score that some order of events lets the fan read. */
List<String> possible(int version, boolean together) {
    var scores = new ArrayList<Score>();
    for (int v = 0; v <= 2; v++) for (int h = 0; h <= 5; h++) scores.add(new Score(v, h));
    var all = reads(version, together);
    for (Score score : scores) all = all.sometimes(score.toString(), s -> read(s, score));
    assert all.isExhaustive();
    return scores.stream().map(Score::toString).filter(all::holds).toList();
}

var eventual = possible(0, false);
reveal(question, "" + eventual.size())

// %% [markdown]
// The fan can read anything from 0 to 2 runs for the visitors, and from 0 to 5 for the home team. That makes 3 × 6 = 18 scores, and every
// one of them is possible. All that these servers promise is a weak *guarantee* called **eventual consistency**: a read may see any subset
// of the writes, and eventually every read sees them all.
//
// ## 3 · Six guarantees
//
// Terry, then at Microsoft Research, describes five more guarantees. For all six, he lists the scores that a read could return in
// the middle of the seventh inning. (For a single value, his *strong
// consistency* is what lesson 50 calls *linearizable*, and his *read my writes* is usually called *read your writes*.) In our system each
// guarantee comes down to one question: *how many of the game's runs must a server know about before it may answer?*
//
// | guarantee | the reader sees | a server must know |
// |---|---|---|
// | strong consistency | all writes | everything: 7 runs |
// | bounded staleness | at least all writes older than some limit; here, one inning, so the two runs of the sixth inning may be missing | 5 runs |
// | consistent prefix | a score that really occurred | no minimum, but both values come in one response |
// | monotonic reads | nothing older than what this reader has already seen; here, 1-3 | 4 runs |
// | read my writes | everything that this reader has written | for the scorekeeper, who wrote everything: 7 runs |
// | eventual consistency | any subset of the writes | no minimum |

// %%
var prefix = possible(0, true);
var table = comparison("The explorer finds the same possible scores as the paper")
        .check(possible(7, false).equals(List.of("2-5")), "strong consistency", "2-5", String.join(" ", possible(7, false)), "")
        .check(eventual.size() == 18, "eventual consistency", "all 18", eventual.size() + " of 18", "")
        .check(prefix.equals(Game.PAPER.scores().stream().map(Score::toString).toList()), "consistent prefix", "the 8 that occurred", String.join(" ", prefix), "")
        .check(possible(5, false).equals(List.of("2-3", "2-4", "2-5")), "bounded staleness, one inning", "2-3 2-4 2-5", String.join(" ", possible(5, false)), "two runs in the 6th inning")
        .check(possible(4, false).size() == 6, "monotonic reads, after 1-3", "1-3 1-4 1-5 2-3 2-4 2-5", String.join(" ", possible(4, false)), "")
        .check(possible(7, false).size() == 1, "read my writes, for the writer", "2-5", String.join(" ", possible(7, false)), "any other reader can see all 18");

assert table.agrees();
table

// %% [markdown]
// Look at monotonic reads: 1-5 is allowed, although the score was never 1-5. Each guarantee rules out different *anomalies* (surprising
// results), and guarantees
// can be combined.

// %%
var byVersion = IntStream.rangeClosed(0, 7).mapToObj(version -> possible(version, false)).toList();
knob("runs that a server must know", 0, 7, version -> "the fan can read: " + byVersion.get(version)
        + "\nnever the score:  " + byVersion.get(version).stream().filter(score -> !prefix.contains(score)).toList()).at(4)

// %%
Score scoreAt(Client c, int server) { return ((Board.Answer) c.call(c.node(server), new Board.Ask(1, Need.NOTHING), seconds(1))).score(); }
var game = cluster(3, () -> new Board(Game.PAPER, ms(0))).names("first", "second", "third").latency(uniform(ms(1), ms(10)))
        .client("fan", c -> { c.pause(ms(10)); c.log("reads " + new Score(scoreAt(c, 1).visitors(), scoreAt(c, 2).home())); }).run(ms(200));
boolean fanReads(Run<?> r, String score) { return r.logBook().toString().contains("reads " + score); }

assert fanReads(game, "2-5") && fanReads(game.delaying(9, ms(20)), "1-5");
game.touch().title("Can one late update make the fan read 1-5?").hide("Wake").between(ms(0), ms(50))
        .check("the fan does not read 1-5", r -> !fanReads(r, "1-5"))

// %% [markdown]
// Yes. If the fifth update reaches the second server 20 ms late, the fan gets the visitors' total from a server that is still at 1-3.
//
// ## 4 · Who needs what
//
// Terry's point is that different readers of the same data have different needs. He considers six people who read the data during or after
// a game. Which guarantee does each of them need? Decide before you open the answers.
//
// - The **scorekeeper** reads a team's total, adds one, and writes the result. Nobody else writes.
// - The **umpire** ends the game in the middle of the ninth inning if the home team is ahead at that point.
// - A **radio reporter** announces the score every half hour.
// - A **sportswriter** writes an article an hour after the game.
// - A **statistician** adds today's runs to the team's season total, which only he updates.
// - A **fan** looks at the season's statistics from time to time.
//
// <details><summary>The paper's answers</summary>
//
// | who | guarantee | because |
// |---|---|---|
// | scorekeeper | read my writes | the latest write is always his own |
// | umpire | strong | missing a single run could change his decision |
// | radio reporter | consistent prefix and monotonic reads | the score he announces must have occurred, and must not go backwards |
// | sportswriter | bounded staleness, an hour | he needs the final score, and by then it is an hour old |
// | statistician | strong for today's score, read my writes for the season | someone else wrote today's score, but he wrote the season total himself |
// | fan | eventual | yesterday's numbers will do |
// </details>
//
// ## 5 · What the guarantees cost
//
// Now we add network delays. The first server, which takes all writes, is 40 ms away from the reader. The other two are in the reader's
// town: the second learns of each run after 40 ms, the third only after half a second. The reader is a client that asks for the score five
// times a second, each time picking one of the two nearby servers at random. Now and then it also records a new run. If the server it picks
// is too far behind, the reader
// asks the first server.

// %%
class Reader extends Fan {
    final Guarantee guarantee;
    final Session session = new Memory();                                   // remembers what was read and written
    final List<Double> took = new ArrayList<>();                            // latency of each answered read, in ms
    java.time.Duration asked;
    int questions;

    Reader(Guarantee guarantee) { super(true, Need.NOTHING); this.guarantee = guarantee; }

    @Override protected void start() { after(ms(200), "look"); after(ms(150), "write"); }

    @Override protected NodeId choose() { return members().get(1 + random().nextInt(2)); }       // one of the two nearby

    @Override protected void receive(NodeId from, Object message) {
        if (message.equals("look")) {
            questions++;
            asked = now();
            read(session.need(guarantee, now(), ms(300)));                  // bounded staleness: 300 ms
            after(ms(200), "look");
        } else if (message.equals("write")) {
            send(members().getFirst(), new Board.Scored(true));
            after(random().exponential(seconds(1)), "write");
        } else if (message instanceof Board.Noted noted) {
            session.wrote(noted.version());
        } else {
            super.receive(from, message);
        }
    }

    @Override protected void saw(Score score, int version) { session.read(version); took.add((now().toNanos() - asked.toNanos()) / 1e6); }
}

// %%
Cluster<Node<?>> town(Guarantee guarantee) {
    return cluster(3, Board::new).with(1, () -> new Reader(guarantee)).distance(ms(40), 0).latency(exponential(ms(1), ms(3)))
            .fault(new distsys.run.Fault.Lag(ms(0), null, List.of(0), List.of(2), ms(460)));
}

String[] names = Arrays.stream(Guarantee.values()).map(g -> g.name().toLowerCase().replace('_', ' ')).toArray(String[]::new);
double[] mean = Arrays.stream(Guarantee.values()).mapToDouble(g -> ((Reader) town(g).run(seconds(120)).node(3)).took.stream().mapToDouble(t -> t).average().orElseThrow()).toArray();

assert mean[0] > 80 && mean[5] < 10 && mean[3] < mean[0] / 2 && mean[4] < mean[0] / 2;
chart("Strong reads always pay for the distance; weaker reads often avoid it").subtitle("mean of about 600 reads; the first server is 40 ms away, and the third lags by half a second").y("read latency (ms)").bars("", names, mean)

// %% [markdown]
// Next, a partition isolates the first server for ten seconds. How many of the reads during that time are answered?

// %%
double[] answered = Arrays.stream(Guarantee.values()).mapToDouble(g -> {
    var before = (Reader) town(g).run(seconds(2)).node(3);
    var after = (Reader) town(g).partition(seconds(2), seconds(20), 0).run(seconds(12)).node(3);
    return 100.0 * (after.took.size() - before.took.size()) / (after.questions - before.questions);
}).toArray();

assert answered[0] == 0 && answered[1] < 10 && answered[2] == 100 && answered[5] == 100 && answered[3] > 40 && answered[3] < 100 && answered[4] > 40 && answered[4] < 100;
chart("During a partition, reads that need fresh data go unanswered").subtitle("50 reads per guarantee in 10 s; the first server is isolated").y("reads answered (%)").yFrom(0).yTo(100).bars("", names, answered)

// %% [markdown]
// Strong consistency requires the current score, and bounded staleness a very recent one. During the partition, neither nearby server can
// tell whether its score is recent enough. The other four guarantees can be met with old data.
//
// Why, then, do some reads go unanswered under *monotonic reads* and *read my writes*? When the partition began, the third server had not
// yet received the latest score, so it cannot answer a reader that has seen or written that score. The second server had received it, so
// here a reader that *stays* with the second server would always get an answer. A client that stays with one server is called **sticky**;
// lesson 53 shows which guarantees depend on stickiness.
//
// ## 6 · Your turn: a session (20 min)
//
// In section 5, a `Session` worked out what each read had to require of a server. Now write your own. A single client uses the session for
// all its reads, and each read may ask for a different guarantee.
//
// - `wrote(version)`: the client's write has become run number `version`. These numbers only increase.
// - `read(version)`: the client got a response from a server that knew everything up to run `version`.
// - `need(guarantee, now, oldest)`: what must a server know before it may answer the next read? `new Need(version, since)` requires all
//   runs up to number `version`, and everything that was written up to time `since`. With `BOUNDED_STALENESS` a response may be as old as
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
// ## The reading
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
// **Claim.** Between strong and eventual consistency there are guarantees that are useful, cheap and easy to state; a system should offer several of them and let each read choose. **Assumption.** All servers apply writes in the same order, and developers know what their program can tolerate. **Evidence.** One example, worked through in detail: six people follow the same game, and between them they need all six guarantees. There are no measurements.
// **What would break it.** A program whose needs are unknown, for which strong consistency is the only safe choice. Concurrent writes at several servers would break it too: without a single order of writes, a prefix is not defined.
//
// **Score yourself**, one point for each of these:
//
// 1. There are guarantees between strong and eventual consistency.
// 2. Different readers of the same data need different guarantees.
// 3. A stronger guarantee makes reads slower, or leaves reads unanswered during a partition.
// 4. The four intermediate guarantees cannot be ranked from weak to strong: they rule out different anomalies, and they can be combined.
// </details>

// %% [markdown]
// ## Eight questions
//
// 1. Which of the six guarantees rule out 2-0 in section 1, and which do not?
// 2. The scorekeeper's computer breaks, and he carries on with a different one. What does he lose?
// 3. Is a strong read also a monotonic one?
// 4. Can a read that guarantees only a consistent prefix go back to an older score?
// 5. You post a comment, the page reloads, and the comment is not there. Which guarantee was missing?
// 6. A shop shows how many items are left. Which guarantee does the product page need, and which does placing an order need?
// 7. A read asks for bounded staleness of a minute, and the first server has been isolated for an hour. What does the reader in section 5 get?
// 8. "Our database is eventually consistent." What would you ask next?
//
// <details><summary>Short answers</summary>
//
// 1. Strong consistency, bounded staleness of one inning and consistent prefix rule it out. Eventual consistency does not. Neither do
//    monotonic reads and read my writes, because the fan had not read or written anything before. · 2. He loses the record of which write
//    was his last, and with it the guarantee *read my writes*. · 3. Yes: a strong read sees everything that any earlier read has seen. · 4.
//    Yes, if it asks a server that is further behind. · 5. Read my writes. · 6. Eventual consistency is enough for the page; the order must
//    see the latest value, or the shop must be ready to apologize (lesson 55). · 7. No answer, unless it is willing to accept older data. ·
//    8. What can a reader see in the meantime, and for how long?
// </details>
//
// ## Words
//
// | word | meaning |
// |---|---|
// | consistent prefix | a guarantee that a read sees all writes up to some moment and none after it |
// | bounded staleness | a guarantee that a read sees at least all writes that are older than a given time |
//
// ## Further
//
// - Keep the reader in section 5 on one server by making `choose()` return `members().get(1)`. How do the two charts change? (Remove their
//   `assert` lines first, because they describe the original reader.)
// - Combine `MONOTONIC_READS` with a consistent prefix: `possible(4, true)`. Which scores are left?
// - Use `MySession` instead of `Memory`.
