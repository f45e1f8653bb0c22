package distsys.exercise.crdt;

import static distsys.exercise.crdt.CounterCards.readable;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.crdt.Asked.Add;
import distsys.algo.crdt.Asked.Read;
import distsys.algo.crdt.Asked.ReadOk;
import distsys.exercise.Find;
import distsys.exercise.Interview;
import distsys.exercise.Interview.Question;
import distsys.exercise.crdt.Counted.Addition;
import distsys.exercise.crdt.Counted.Shown;
import distsys.exercise.crdt.Counted.World;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Search;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.see.view.Description;
import distsys.trace.Event;
import distsys.trace.MessageText;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write a global counter on top of membership, as with hashicorp/memberlist.
 *
 * <p>What is asked of an application that gossips: nothing lost, nothing twice, and silence when there is nothing new.
 */
@Asks(id = "33-global-counter", title = "33 · the global counter", type = Node.class, answer = "GlobalCounter",
        explanation = "News travels in two ways. Gossip is fast and forgets: a server repeats it only a few times. Push-pull is slow and "
                + "forgets nothing, so it brings what gossip has missed. Either may bring the same news again, which is harmless only "
                + "because merging is idempotent. What is left open here: a server that leaves for good leaves its total behind, forever.",
        visible = @Runs(seeds = 12, length = 5, nodes = {2, 3}), submission = @Runs(seeds = 40, length = 8, nodes = {2, 3, 4}))
@Stage(id = "rumours", title = "Rumours", in = GlobalCounterStages.class, seeds = 1,
        checks = {"twoDoors", "manyDoors", "anyClient", "diesOut", "quiet"},
        shows = "Two servers add 4, 3 and 2, and both show 9",
        task = "Write `hear` and `learn`. Answer every `Add` and `Read` immediately. Merge and spread whatever is news, and "
                + "nothing else. For now, empty `begin` and `merge`, and return `null` from `localState`.",
        calls = {"case Add(int msgId, int delta): answer with send(from, new AddOk(msgId))",
                "case Read(int msgId): answer with send(from, new ReadOk(msgId, counter.value()))",
                "counter.addDelta(id(), delta): the delta state for an addition, which may be negative or 0",
                "counter.merge(news): returns the merged counter",
                "counter.includes(news): whether merging would change nothing",
                "spread(news): queues a PnCounter for a few servers, where it arrives in hear"},
        rules = {@Rule(value = "Every Add is answered", mutant = "AnswersOnlyNews"),
                @Rule(value = "An amount may be negative", mutant = "OneMapForBoth"),
                @Rule(value = "News that arrives twice counts once", mutant = "SpreadsOperations"),
                @Rule(value = "An addition is spread", mutant = "OnlyExchanges"),
                @Rule(value = "So is news from another server", mutant = "KeepsNewsToItself"),
                @Rule(value = "Nothing else is spread", mutant = "PassesOnForEver")})
@Stage(id = "push-pull", title = "Push-pull", in = GlobalCounterStages.class, seeds = 1,
        checks = {"heals", "cut", "settles"},
        shows = "The rumours are lost, and both servers still reach 7",
        task = "A server may be cut off for a few seconds, and must still answer immediately. Write `localState` and `merge`, "
                + "so that every server eventually shows the sum. Spread only what is news.",
        calls = {"localState(join): the library calls it to get your whole state",
                "merge(theirs, join): the library calls it with the partner's state"},
        rules = {@Rule(value = "A server that is cut off answers immediately", mutant = "WaitsForOthers"),
                @Rule(value = "Push-pull carries the counter", mutant = "OnlySpreads"),
                @Rule(value = "Both sides keep what they knew", mutant = "ReplacesInExchange"),
                @Rule(value = "Additions that cancel out are news", mutant = "ComparesValues"),
                @Rule(value = "Only news is spread", mutant = "SpreadsAllItMerges")})
@Stage(id = "restarts", title = "Restarts", in = GlobalCounterStages.class, seeds = 1,
        checks = {"restarts"},
        shows = "n0 restarts, and still counts its next visitors",
        task = "A server may crash between any two lines. Save the whole counter before a client or another server hears of a "
                + "change, and load it in `begin`.",
        calls = {"disk().write(\"counter\", counter), then disk().sync(): saves the counter",
                "disk().read(\"counter\", PnCounter.ZERO): the saved counter, or ZERO if there is none"},
        rules = {@Rule(value = "The counter survives a crash", mutant = "NeverSyncs"),
                @Rule(value = "All of it does", mutant = "SavesOnlyNews"),
                @Rule(value = "It is saved before a client hears of a change", mutant = "SaysFirst"),
                @Rule(value = "And before another server does", mutant = "TellsBeforeItSyncs")})
public final class GlobalCounterExercise implements Exercise {

    /** What a server may send from {@link Counted#SETTLED} to {@link Counted#END}: membership alone sends about 42 messages. */
    private static final int BUDGET = 55;
    /** More servers than one server's own gossip reaches. */
    private static final int MANY = 16;
    private static final Set<String> MEMBERSHIP = Set.of("Ping", "Ack", "PingReq", "Nack", "Gossip", "Exchange");
    /** So many events of a storm are shown. */
    private static final int BEGINNING = 60;

    @Override public Description view() {
        return CounterCards.VIEW;
    }

    @Override public Search<?, ?> search() {
        return Search.of(CounterSearch::new).onlyIf(CounterSearch::isFair).steps(CounterSearch.STEPS)
                .checking("cut", CounterSearch::cut).checking("crash", CounterSearch::crash);
    }

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 3, rules = {
            @Rule(value = "Every server shows the sum of all additions, whichever server they were made at", mutant = "NumberedByArrival"),
            @Rule(value = "It does so at most ten seconds after the last one", mutant = "OnlyExchanges"),
            @Rule(value = "It does so in a large cluster, too", mutant = "KeepsNewsToItself"),
            @Rule(value = "There may be any number of servers", mutant = "ThirtyTwoServers"),
            @Rule(value = "A client may read again and again", mutant = "RemembersItsAnswer"),
            @Rule(value = "An update that arrives several times counts once", mutant = "SpreadsOperations"),
            @Rule(value = "Additions by different clients count, even if they have the same number", mutant = "SkipsKnownNumbers"),
            @Rule(value = "The sum may be too large for an int", mutant = "SumsInInt")},
            hints = {
                "Follow one Add. Is it answered, what does its server spread, and how does counter change on the other servers?",
                "Gossip can arrive twice, and one server's gossip doesn't reach everyone. So spread totals that can be merged, and pass "
                        + "on whatever is news to you.",
                "On Add, pass counter.addDelta(id(), delta) to learn and send AddOk. Pass incoming counters to learn, too. Unless "
                        + "counter includes the news, learn assigns the merged counter and spreads the news. Answer Read with "
                        + "counter.value()."})
    @DisplayName("When the network is calm, every server shows the sum of all additions, at most ten seconds after the last one")
    void sum(Trials<Node<?>> trials) {
        trials.andOnce(trial -> {
            reachesMany(trial);
            SameNumber.allCount(trial);
            Extremes.sum(trial);
        }).each(trial -> agree(trial, World.CALM));
    }

    /** Gossip may miss one server of many by chance, so that is allowed. */
    static void reachesMany(Trial<Node<?>> trial) {
        var questions = new ArrayList<>(List.of(new Question(Duration.ofMillis(100), 0, new Add(1, 7))));
        for (int server = 0; server < MANY; server++) questions.add(new Question(Duration.ofMillis(10_200), server, new Read(2 + server)));
        var run = new Interview(trial, MANY, trial.settings().withUntil(Duration.ofMillis(10_400)), questions);
        if (run.isEndless()) return;                                        // the small clusters show a storm better
        long behind = run.answers().stream().filter(a -> a.said() instanceof ReadOk(_, long value) && value == 0).count();
        if (behind <= 1) return;
        Event stale = Find.first(run.answers(), a -> a.said() instanceof ReadOk(_, long value) && value == 0).heard();
        var senders = run.sent(Duration.ZERO).stream().filter(e -> !isMembership(e.message())).map(Event::node).distinct().toList();
        Event deadEnd = Find.first(run.trace().keptOfKind(distsys.trace.Kind.DELIVER),
                e -> e.type().equals("Gossip") && !isMembership(e.message()) && !senders.contains(e.node()));
        throw Script.explained(broken("addition-not-reach-every-server", "An addition does not reach every server.",
                "A client had n0 add 7. Ten seconds later " + behind
                + " of the " + MANY + " servers still show 0. Of all the servers, " + senders.size() + " sent a rumour.").expected(7, 0)
                .in(readable(run.trace()), stale == null ? new Event[0] : new Event[] {stale}), stale)
                .because(deadEnd, "This server heard a rumour, but never sent one.");
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "delta may be negative", mutant = "OneMapForBoth"),
            @Rule(value = "delta may be the smallest int", mutant = "NegatesInInt"),
            @Rule(value = "delta may be 0, and is answered like any other", mutant = "AnswersOnlyNews")},
            hints = {
                "Get positive additions working first. Then follow an Add of 0 or less: is it answered, and does it survive a merge?",
                "Merging keeps the larger total, so totals must never shrink: count increments and decrements separately. Adding 0 is "
                        + "no news, but still needs an answer.",
                "Pass delta unchanged to PnCounter's addDelta, which handles the sign, and send AddOk for every Add. In a counter of "
                        + "your own, convert to long before you negate."})
    @DisplayName("Negative numbers and 0 can be added, too")
    void signed(Trials<Node<?>> trials) {
        trials.andOnce(Extremes::signed).each(trial -> agree(trial, World.SIGNED));
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "An addition is answered immediately, whether or not any other server can be reached", mutant = "WaitsForOthers"),
            @Rule(value = "After a partition every server eventually shows the sum of all additions", mutant = "OnlySpreads"),
            @Rule(value = "Additions that cancel each other out count, too", mutant = "ComparesValues")},
            hints = {
                "Find an Add during the partition. Was it answered at once? Which message could carry it to the other side afterwards?",
                "Gossip stops after a few repeats, so the periodic state exchange must deliver what it missed. Two counters can differ "
                        + "and still show the same value.",
                "Send AddOk without waiting for other servers. Return the whole counter from localState(…), and pass what merge(…) gets "
                        + "to learn. Detect news with includes(…), not value()."})
    @DisplayName("Additions are answered during a partition, and after it every server shows what was added on both sides")
    void cut(Trials<Node<?>> trials) {
        trials.andOnce(trial -> {
            cancelsOut(trial);
            Extremes.cuts(trial);
        }).each(trial -> agree(trial, World.CUT));
    }

    /** An exchange repairs the sum, so there are three attempts, which cover the 30 s between two exchanges. */
    static void cancelsOut(Trial<Node<?>> trial) {
        for (int second = 40; second <= 60; second += 10) {
            // Servers that exchange less often than memberlist get more time to catch up.
            if (afterCancelling(trial, second) != null && afterCancelling(trial, second + 90) instanceof Violation wrong) throw wrong;
        }
    }

    /** Two additions that leave the value as it is are made during a partition, and a third at this second. Null if the sum is right. */
    private static Violation afterCancelling(Trial<Node<?>> trial, int second) {
        Duration third = Duration.ofSeconds(second), asked = third.plusMillis(10_100);
        var questions = List.of(new Question(Duration.ofMillis(2_100), 0, new Add(1, 5)),
                new Question(Duration.ofMillis(2_200), 0, new Add(2, -5)), new Question(third, 0, new Add(3, 1)),
                new Question(asked, 1, new Read(4)));
        var cut = new Fault.Cut(Duration.ofSeconds(2), Duration.ofSeconds(5), List.of(0), List.of(1), false);
        var run = new Interview(trial, 2, trial.settings().withFaults(List.of(cut)).withUntil(asked.plusMillis(200)), questions);
        for (Interview.Answer a : run.answers()) {
            if (!(a.said() instanceof ReadOk(_, long value)) || value == 1) continue;
            return Script.explained(broken("additions-cancel-each-other", "Additions that cancel each other out are not both counted.",
                    "During a partition a client had "
                    + "n0 add 5 and -5, and at " + second + " s, long after it, 1. Ten seconds later n1 shows " + value + ".")
                    .expected(1, value).upTo(readable(run.trace()), a.heard()), a.heard());
        }
        return null;
    }

    @Order(4)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "No acknowledged addition is lost in a crash", mutant = "SaysFirst"),
            @Rule(value = "This holds for what was added and for what was taken away", mutant = "SavesOnlyNews"),
            @Rule(value = "Only what was synced survives a crash", mutant = "NeverSyncs"),
            @Rule(value = "That holds however often a server crashes, and wherever in a method", mutant = "TellsBeforeItSyncs"),
            @Rule(value = "It holds however long a server is down", mutant = "ExchangesOnlyRecent"),
            @Rule(value = "A server that comes back under its old name goes on from its old total", mutant = "Forgets"),
            @Rule(value = "An addition at a server that considers all others dead reaches them when they are back",
                    mutant = "SilentWhenAlone")},
            hints = {
                "Compare a server's counter before its crash and after its restart. What had it acknowledged or spread, and what had it "
                        + "synced?",
                "A total must be durable before it is announced. A server that restarts from a lower total loses additions, and one "
                        + "that was down has to catch up.",
                "In learn, write the whole counter and sync before spread(…) and AddOk. Read it back in begin(). Return all of it from "
                        + "localState(…), and merge what merge(…) gets."})
    @DisplayName("Every acknowledged addition is eventually counted, even if servers crash and others are left alone")
    void crash(Trials<Node<?>> trials) {
        trials.andThen(trial -> RepeatedReads.note(trial).ifPresent(trials::note));
        trials.andOnce(Extremes::crashes).each(trial -> agree(trial, World.CRASH));
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "A server does not pass on what it already knew", mutant = "PassesOnForEver"),
            @Rule(value = "Nor does it pass on an exchanged state that is no news", mutant = "SpreadsAllItMerges"),
            @Rule(value = "A read is nothing new", mutant = "SpreadsWhenRead"),
            @Rule(value = "When there is nothing new, the servers send only what membership needs", mutant = "TellsEverySecond")},
            hints = {
                "Pick a late message that carries an update. Which call of spread(…) or send(…) caused it, and had counter changed?",
                "Gossip dies out only if servers don't pass on what they already knew. A read is no news, and you need no timer of your "
                        + "own.",
                "Call spread(…) only in learn. Return early there if counter.includes(news); otherwise assign the merged counter, so "
                        + "that the same news is old next time."})
    @DisplayName("When there is nothing new, the servers send only what membership needs")
    void quiet(Trials<Node<?>> trials) {
        var messages = new LongSummaryStatistics();
        trials.ifNever("did your server answer a client").andOnce(GlobalCounterExercise::staysQuiet).each(trial -> {
            var run = Counted.of(trial, World.CALM);
            if (run.isEndless()) throw storm(run);
            if (!run.shown().isEmpty()) trial.acted();
            List<Event> sent = run.sentWhenSettled();
            int each = sent.size() / run.size();
            messages.accept(each);
            if (each <= BUDGET) {
                Event extra = sent.stream().filter(e -> !isMembership(e.message())).findFirst().orElse(null);
                if (extra == null) return;
                throw chatter(broken("nothing-new-and-server", "There is nothing new, and a server still sends updates.",
                        "The last addition was before "
                        + Counted.ADDED.toSeconds() + " s. At " + Times.text(extra.time()) + " " + extra.node() + " sends " + extra.to()
                        + " something that membership does not need."), run.trace(), extra);
            }
            throw chatter(broken("nothing-new-and-servers", "There is nothing new, and the servers keep sending.",
                    "The last addition was before "
                    + Counted.ADDED.toSeconds() + " s. From " + Counted.SETTLED.toSeconds() + " s to " + Counted.END.toSeconds()
                    + " s, each of the " + run.size() + " servers sent " + each + " messages on average; membership alone needs about 42.")
                    .expected("at most " + BUDGET, each), run.trace(), sent.getFirst());
        });
        if (messages.getCount() > 0) {
            trials.note("With nothing new, up to " + messages.getMax() + " messages per server in 20 s (limit " + BUDGET + ").");
        }
    }

    /** For updates that are sent only every few minutes, only after a fault, or only when a client reads. */
    static void staysQuiet(Trial<Node<?>> trial) {
        Script script = Extremes.settled();
        Duration settled = script.time();
        Interview run = script.read().pause(Duration.ofMinutes(3)).judge(trial);
        Event extra = run.sent(settled).stream().filter(e -> !isMembership(e.message())).findFirst().orElse(null);
        if (extra == null) return;
        throw chatter(broken("nothing-new-and-server", "There is nothing new, and a server still sends updates.",
                "After some additions, a partition and a "
                + "restart, two minutes passed. At " + Times.text(settled) + " a client read the value. At "
                + Times.text(extra.time()) + " " + extra.node() + " sends " + extra.to()
                + " something that membership does not need."), run.trace(), extra);
    }

    static Violation chatter(Violation wrong, Trace trace, Event needless) {
        return DelegateStory.chatter(wrong, readable(trace), needless, e -> DelegateStory.carriesState(e) || !isMembership(e.message()));
    }

    /** Whether this is one of membership's own messages, with nothing of the application piggybacked on it. */
    static boolean isMembership(MessageText message) {
        if (!MEMBERSHIP.contains(message.type())) return false;
        if (!message.has("news") || !message.text("news").startsWith("[")) return true;
        return message.parts("news").stream().allMatch(news -> news.type().equals("News"));
    }

    /** At the end every server shows the sum of what was acknowledged, and perhaps of what was asked for and never answered. */
    private static void agree(Trial<Node<?>> trial, World world) {
        var run = Counted.of(trial, world);
        if (run.isEndless()) throw storm(run);
        if (world == World.CRASH && run.crashedWithAdditions()) trial.saw("a crash after an answer");
        for (Addition a : run.additions()) if (!run.mayBeLost(a) && !a.isAnsweredAtOnce()) throw waits(run.trace(), a);
        String at = "At " + run.asked().toSeconds() + " s ";
        if (run.shown().size() < run.size()) {
            throw broken("read-not-answered", "A read is not answered.", at + "a client asked each of the " + run.size()
                    + " servers for the value, and not every one answered ReadOk with the number of the request.").in(run.trace());
        }
        long sum = run.sum();
        for (Shown s : run.shown()) {
            if (run.isRight(s)) continue;
            // Where some amounts are negative, too small a sum does not tell what is missing.
            throw broken("wrong-sum", world == World.SIGNED ? "The sum is wrong."
                    : run.hasNegatives() ? "Something is not counted, or is counted twice."
                    : s.value() < sum ? "Something is not counted." : "Something is counted that should not be.",
                    at + s.node() + " shows " + s.value() + "; all that was added comes to " + sum + ".")
                    .expected(sum, s.value()).upTo(readable(run.trace()), s.heard());
        }
    }

    static Violation waits(Trace trace, Addition a) {
        String asked = "A client asked " + a.node() + " at " + Times.text(a.at().toNanos()) + " to add " + a.amount() + ", and heard ";
        return a.isAcknowledged() ? broken("addition-not-answered-immediately", "An addition is not answered immediately.",
                asked + "AddOk " + Times.text(a.took().toNanos())
                + " later.").expected("an answer within 100 ms", Times.text(a.took().toNanos())).in(trace)
                : broken("addition-not-answered", "An addition is not answered.",
                        asked + "no AddOk with the number of its request.").in(trace);
    }

    /** So many messages that the run was ended early. */
    private static Violation storm(Counted run) {
        Trace trace = run.trace();
        return broken("servers-never-stop-sending", "The servers never stop sending.",
                String.format(Locale.ROOT, "The run was ended after %,d events, at %s. "
                + "This is how it begins.", trace.total(), Times.text(trace.end())))
                .expected("at most " + BUDGET + " messages per server in 20 s", "a storm").beginning(trace, BEGINNING);
    }
}
