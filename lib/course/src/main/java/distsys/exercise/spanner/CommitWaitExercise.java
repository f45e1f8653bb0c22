package distsys.exercise.spanner;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.spanner.GroupLeader;
import distsys.exercise.spanner.Market.Report;
import distsys.exercise.spanner.Market.Sale;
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
import distsys.see.Shown;
import distsys.see.view.Description;
import distsys.trace.Event;
import distsys.trace.Times;
import distsys.trace.Trace;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Timestamps that keep to real time, though clocks do not, and reads at a time without locks.
 *
 * <p>Corbett et al., "Spanner", 2012, §4.1.2, §4.1.3 and §4.2.1.
 */
@Asks(id = "58-commit-wait", title = "58 · commit wait and safe time", type = GroupLeader.class, answer = "MyLeader",
        explanation = "Both waits are for the same kind of moment: the one at which a time is certainly over. A transaction takes the "
                + "latest time that it can be now, and no client sees it before that time is over; so whatever comes after it, "
                + "anywhere, gets a later timestamp. A read waits until its time is over, and for what was promised before that "
                + "time. Then nothing can be added to the past that it has seen.",
        visible = @Runs(seeds = 40, length = 6, nodes = {2, 3}),
        submission = @Runs(seeds = 507, length = Day.CROWDED, nodes = {2, 3, 4}))
@Stage(id = "commit-wait", title = "Commit wait", in = CommitWaitStages.class, seeds = 8,
        checks = {"localCommits", "localOrder", "localTiming"},
        task = "Write `commit` and `look` for transactions within one group. Choose a timestamp that cannot be in the past. Release and "
                + "reply as soon as it has certainly passed. Several transactions may be waiting at the same time.",
        calls = {"earliest(), latest(): the true time is between them, in microseconds",
                "lookAgain(micros): calls look() just after that delay; each request gets its call",
                "release(transaction, stamp): makes the writes visible in this group, and releases the locks",
                "reply(transaction, stamp): tells the client and any participants that the transaction has committed"},
        rules = {
            @Rule(value = "The timestamp cannot be in the past", mutant = "Earliest"),
            @Rule(value = "The release waits until it has certainly passed", mutant = "ReleasesEarly"),
            @Rule(value = "So does the reply", mutant = "RepliesEarly"),
            @Rule(value = "The time that messages take is no part of the wait", mutant = "CountsOnTheNetwork"),
            @Rule(value = "Neither waits any longer", mutant = "WaitsTwice"),
            @Rule(value = "Every transaction is released", mutant = "NeverReleases"),
            @Rule(value = "Every transaction gets a reply", mutant = "Sleeps"),
            @Rule(value = "Several transactions may be waiting", mutant = "KeepsOneTransaction")})
@Stage(id = "several-groups", title = "Several groups", in = CommitWaitStages.class, seeds = 8,
        finishes = "inOrder",
        checks = {"sharedCommits", "sharedOrder", "manyGroups"},
        task = "Write `prepare`, which returns a participant's prepare timestamp (its promise), and `committed`, which applies the "
                + "outcome without waiting. The coordinator's timestamp must respect every promise in `prepared`, and be the same in "
                + "all groups.",
        rules = {
            @Rule(value = "A promise does not prolong the commit wait needlessly", mutant = "FarPromise"),
            @Rule(value = "A participant applies the outcome without waiting", mutant = "ParticipantWaits"),
            @Rule(value = "The timestamp respects a promise", mutant = "BelowPromise"),
            @Rule(value = "It respects every promise", mutant = "FirstPromise"),
            @Rule(value = "It still cannot be in the past", mutant = "OnlyPromises"),
            @Rule(value = "It is the same in all groups", mutant = "OwnStamp")})
@Stage(id = "safe-reads", title = "Safe reads", checks = {"answers", "past", "quickly"},
        task = "Write `read`; extend `look`, `prepare` and `committed`. Answer each read as soon as nothing more can appear here at or "
                + "before its timestamp. Consider transactions that are yet to arrive, prepared, or in their commit wait.",
        calls = {"read.at(): the read's timestamp, which may be in the future",
                "answer(read): sends the reader all that has been released here with a timestamp up to read.at()"},
        rules = {
            @Rule(value = "Each read is answered", mutant = "Forgets"),
            @Rule(value = "It is answered as soon as that is safe", mutant = "BlocksReads"),
            @Rule(value = "It waits for transactions that are yet to arrive", mutant = "OnlyOpen"),
            @Rule(value = "It waits for those that are prepared", mutant = "ForgetsPromise"),
            @Rule(value = "It waits for those in their commit wait", mutant = "IgnoresItsOwn"),
            @Rule(value = "That includes one at exactly the read's timestamp", mutant = "ExactPromise")})
public final class CommitWaitExercise implements Exercise {

    /** Between the moment from which a leader may answer and its answer: it need not look at its clock all the time. */
    static final Duration SLACK = Duration.ofMillis(3);
    private static final String ANSWERED = "did your leader answer a client";
    private static final String WRITERS_WAIT = "Your leader answered a read at a future time, so later commits had to wait for that time. "
            + "This costs no points, but it is better to hold such a read until latest() has reached its time.";

    @Override public Shown picture(Trace failing, List<Description.Mark> marks) {
        return WaitsPicture.of(failing, marks);
    }

    @Override public Search<?, ?> search() {
        return Search.of(Market::searched).onlyIf(Market::keepsTime).steps(60_000)
                .checking("answers", CommitWaitExercise::allAnswered).checking("inOrder", CommitWaitExercise::orderedByEnd)
                .checking("inOrderOfSight", CommitWaitExercise::orderedBySight).checking("past", CommitWaitExercise::pastIsFinal);
    }

    @Order(1)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "Every client gets its answers: a read, too, that has waited for a transaction", mutant = "Forgets"),
            @Rule(value = "Two equal reads get two answers", mutant = "MergesReads"),
            @Rule(value = "Any number of reads may wait", mutant = "KeepsFewReads"),
            @Rule(value = "Times may be too large for an int", mutant = "WaitsInInts"),
            @Rule(value = "A leader that waits has to ask for the next look()", mutant = "Sleeps")},
            hints = {
                "Find the unanswered request. Was look() called after its wait was over, and what still held it back?",
                "Time passing does not call look(): you must ask with lookAgain(…). Each waiting request must be kept until it is "
                        + "answered.",
                "In commit(…) and read(…), store the request and ask to look again when earliest() will have passed its time, a long. "
                        + "In look(), serve all that are ready. Remove each released transaction from coming."})
    @DisplayName("Each transaction and each read is answered")
    void answers(Trials<GroupLeader> trials) {
        trials.each(trial -> allAnswered(trial, Market.of(trial)));
    }

    static void allAnswered(Trial<GroupLeader> trial, Market market) {
        if (!market.isComplete) return;
        for (Sale sale : market.sales.values()) {
            if (sale.groups.size() > 1) trial.saw("a transaction over two groups");
            if (sale.answered != null) continue;
            Violation wrong = broken("client-waits-forever", "A client waits forever.",
                    sale.asked.from() + " asked " + sale.asked.to() + " to commit " + sale.name
                    + " at " + at(sale.asked) + ", and heard nothing." + market.earlierRule(1, "Every transaction gets a reply"))
                    .expected("a reply", "none")
                    .in(market.trace, sale.asked);
            throw new MarketStory(market, wrong).stamp(sale).unanswered(sale.asked, sale.name + " still got no reply").told();
        }
        for (Event asked : market.unanswered) {
            Violation wrong = broken("reader-waits-forever", "A reader waits forever.",
                    asked.from() + " sent " + asked.payload() + " to " + asked.to() + " at "
                    + at(asked) + ", and heard nothing.")
                    .expected("an answer", "none")
                    .in(market.trace, asked);
            throw new MarketStory(market, wrong).promiseBelow(asked).unanswered(asked, asked.payload() + " still got no answer").told();
        }
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "A timestamp is not before the true time at which it is chosen", mutant = "Earliest"),
            @Rule(value = "Messages may be very fast, so they are no part of the commit wait", mutant = "CountsOnTheNetwork"),
            @Rule(value = "No client hears of a transaction before its timestamp is certainly over", mutant = "WaitsHalf")},
            hints = {
                "Compare each timestamp with latest() when it was chosen, and with earliest() when the coordinator replied.",
                "A timestamp must not be in the past when it is chosen, and must certainly be in the past when the client gets it.",
                "In commit(…), take the maximum of latest() and all promises. Call reply(…) from look(), only once earliest() is "
                        + "greater than that timestamp."})
    @DisplayName("A transaction that begins after another one has ended gets a later timestamp")
    void inOrder(Trials<GroupLeader> trials) {
        trials.ifNever(ANSWERED).each(trial -> orderedByEnd(trial, Market.of(trial)));
    }

    static void orderedByEnd(Trial<GroupLeader> trial, Market market) {
        for (Sale first : market.sales.values()) {
            for (Sale second : market.sales.values()) {
                if (first.answered == null || second.answered == null || second.asked.seq() < first.answered.seq()) continue;
                trial.acted();
                if (second.stamp > first.stamp) continue;
                Violation wrong = broken("time-runs-backwards", "Time runs backwards.",
                        first.name + " had ended when " + second.name + " began at " + at(second.asked)
                        + ". But the timestamp of " + first.name + " is " + time(first.stamp) + ", that of " + second.name + " "
                        + time(second.stamp) + ".")
                        .expected("a timestamp after " + time(first.stamp), time(second.stamp))
                        .upTo(market.trace, first.answered, second.answered);
                throw new MarketStory(market, wrong).stamp(first).reply(first).stamp(second).reply(second).told();
            }
        }
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules =
            @Rule(value = "No client sees what a transaction wrote before its timestamp is certainly over", mutant = "ReleasesEarly"),
            hints = {
                "Find the release(…) that let the client see the transaction. Had its timestamp certainly passed? How was the next one "
                        + "chosen?",
                "Readers learn of a transaction as soon as it is released, so the commit wait applies to release(…) as well as "
                        + "reply(…).",
                "Choose timestamps of at least latest(). The coordinator releases only once earliest() is greater than the timestamp; a "
                        + "participant releases in committed(…)."})
    @DisplayName("A transaction that begins after a client has seen another one gets a later timestamp")
    void inOrderOfSight(Trials<GroupLeader> trials) {
        trials.ifNever("was a transaction seen before another began").each(trial -> orderedBySight(trial, Market.of(trial)));
    }

    static void orderedBySight(Trial<GroupLeader> trial, Market market) {
        for (Report report : market.reports) {
            if (report.at() != null) continue;
            for (String name : report.found()) {
                for (Sale next : market.sales.values()) {
                    if (next.asked.seq() > report.answered().seq()) follows(trial, market, report, market.sales.get(name), next);
                }
            }
        }
    }

    private static void follows(Trial<GroupLeader> trial, Market market, Report report, Sale seen, Sale next) {
        if (seen.answered == null || next.answered == null) return;
        trial.acted();
        if (next.stamp > seen.stamp) return;
        Violation wrong = broken("client-saw-future", "A client saw the future.",
                report.answered().to() + " saw " + seen.name + " at " + at(report.answered()) + ", and "
                + next.name + " began after that. But the timestamp of " + seen.name + " is " + time(seen.stamp) + ", that of " + next.name
                + " " + time(next.stamp) + ".")
                .expected("a timestamp after " + time(seen.stamp), time(next.stamp))
                .upTo(market.trace, report.answered(), seen.answered, next.answered);
        throw new MarketStory(market, wrong).stamp(seen).release(seen, report.group()).read(report).stamp(next).told();
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "After a read at t has been answered, no new transaction gets a timestamp up to t", mutant = "OnlyOpen"),
            @Rule(value = "While latest() is t, a new transaction can still get the timestamp t", mutant = "AnswersAtLatest"),
            @Rule(value = "It also waits for each transaction that may still get a timestamp up to t", mutant = "OnlyTime"),
            @Rule(value = "It does so however long the coordinator's reply takes", mutant = "PromisesExpire"),
            @Rule(value = "What prepare(…) returns is a promise, and the timestamp is not smaller", mutant = "BelowPromise"),
            @Rule(value = "That is so for the promises of all participants", mutant = "FirstPromise"),
            @Rule(value = "A transaction has the same timestamp in all groups", mutant = "OwnStamp")},
            hints = {
                "Compare the transaction's timestamp with its promises and with the time of any read in the report. When did each group "
                        + "release it?",
                "A read at t is safe once nothing more can appear at or before t. A transaction has one timestamp everywhere, no "
                        + "smaller than any promise.",
                "Keep promises and timestamps in coming until release. Answer when earliest() and all of those are above read.at(). "
                        + "Commit at the maximum of latest() and all promises, and release with that stamp everywhere."})
    @DisplayName("A read at a time finds all transactions whose timestamp is not later")
    void past(Trials<GroupLeader> trials) {
        trials.ifNever("did your leader answer a read").each(trial -> pastIsFinal(trial, Market.of(trial)));
    }

    private static void pastIsFinal(Trial<GroupLeader> trial, Market market) {
        for (Report report : market.reports) {
            if (report.at() == null) continue;
            trial.acted();
            for (Sale sale : market.sales.values()) {
                if (sale.answered != null && sale.groups.contains(report.group())) keeps(trial, market, report, sale);
            }
        }
        for (Sale sale : market.sales.values()) if (sale.answered != null) promised(market, sale);
    }

    /** A broken promise is wrong even if no read happened to rely on it. */
    static void promised(Market market, Sale sale) {
        for (var promise : sale.least.entrySet()) {
            if (sale.stamp >= promise.getValue()) continue;
            Violation wrong = broken("promise-broken", "A promise was broken.",
                    market.trace.nodes().get(promise.getKey()) + " had promised that the timestamp of "
                    + sale.name + " would be at least " + time(promise.getValue()) + ", but " + sale.asked.to() + " chose "
                    + time(sale.stamp) + "." + market.earlierRule(2, "The timestamp respects every promise"))
                    .expected("at least " + time(promise.getValue()), time(sale.stamp))
                    .upTo(market.trace, sale.answered);
            throw new MarketStory(market, wrong).promise(sale, promise.getKey()).stamp(sale).reply(sale).told();
        }
    }

    private static void keeps(Trial<GroupLeader> trial, Market market, Report report, Sale sale) {
        Event told = report.answered();
        if (sale.asked.seq() < told.seq() && told.seq() < sale.answered.seq()) trial.saw("a read while a transaction is open");
        if (report.found().contains(sale.name) == sale.stamp <= report.at()) return;
        Violation wrong = broken("past-changed", "The past has changed.",
                "At " + at(told) + " " + told.from() + " said what there was at " + time(report.at()) + ": "
                + (report.found().isEmpty() ? "nothing" : String.join(", ", report.found())) + ". But " + sale.name + " has the timestamp "
                + time(sale.stamp) + ".")
                .expected("an answer " + (sale.stamp <= report.at() ? "with " : "without ") + sale.name, report.found())
                .upTo(market.trace, told, sale.answered);
        throw new MarketStory(market, wrong).promise(sale, report.group()).stamp(sale).read(report)
                .release(sale, report.group()).told();
    }

    @Order(5)
    @Property(kind = Kind.BUDGET, points = 2, rules = {
            @Rule(value = "A commit wait ends when the timestamp is over", mutant = "WaitsTwice"),
            @Rule(value = "A participant releases its locks as soon as the coordinator has replied", mutant = "ParticipantWaits"),
            @Rule(value = "A read does not wait for a transaction that can only get a later timestamp", mutant = "BlocksReads"),
            @Rule(value = "A read that has to wait does not hold up other reads", mutant = "ReadsInTurn"),
            @Rule(value = "A promise is no later than latest(), or the commit wait is longer", mutant = "FarPromise"),
            @Rule(value = "A promise is latest(), or above all timestamps and promises used, or else reads wait for it",
                    mutant = "WeakPromise")},
            hints = {
                "Go to the time from which the report says that an answer was possible. What was your leader waiting for, and when did "
                        + "look() run next?",
                "Only the coordinator does a commit wait. A read waits only for its own time, and for transactions that could get a "
                        + "timestamp up to it.",
                "Promise latest(), and release immediately in committed(…). Give lookAgain(…) the distance from earliest() to the time "
                        + "that you await. In look(), judge each read separately."})
    @DisplayName("No client waits longer than necessary")
    void quickly(Trials<GroupLeader> trials) {
        trials.ifNever(ANSWERED).each(trial -> prompt(trials, trial, Market.of(trial)));
    }

    static void prompt(Trials<GroupLeader> trials, Trial<GroupLeader> trial, Market market) {
        for (Sale sale : market.sales.values()) {
            if (sale.answered == null) continue;
            trial.acted();
            long ready = sale.ready.time();
            // A timestamp or a promise that is further in the future than any clock is no excuse, unless it has to exceed a read.
            long fastestClock = ready + market.apart.toNanos();
            long stamp = Math.min(1_000 * sale.stamp, Math.max(fastestClock, 1_000 * market.readBefore(sale.ready)));
            if (stamp > fastestClock + SLACK.toNanos()) trials.note(WRITERS_WAIT);
            String rule = market.earlierRule(sale.groups.size() > 1 ? 2 : 1, "The commit wait is no longer than necessary");
            late(market, sale.answered, Math.max(ready, stamp + market.apart.toNanos()), sale.name + " was answered", rule,
                    story -> story.largestPromise(sale).stamp(sale).reply(sale));
        }
        for (Report report : market.reports) {
            if (report.at() == null) {
                unlocked(market, report);
                continue;
            }
            long from = Math.max(report.asked().time(), 1_000 * report.at() + market.apart.toNanos());
            for (Sale sale : market.sales.values()) {
                Event decided = sale.told.getOrDefault(report.group(), sale.released.get(report.group()));
                if (decided == null || decided.seq() > report.answered().seq()) continue;
                if (market.least(sale, report.group()) <= report.at()) from = Math.max(from, decided.time());
            }
            late(market, report.answered(), from, "A read of the state as of " + time(report.at()) + " was answered", "",
                    story -> story.read(report).releasedWith(report));
        }
    }

    /** A read of the newest state waits for locks, and a participant needs none once the coordinator has replied. */
    private static void unlocked(Market market, Report report) {
        for (Sale sale : market.sales.values()) {
            Event told = sale.told.get(report.group()), released = sale.released.get(report.group());
            if (told == null || released == null || released.seq() > report.answered().seq()) continue;
            late(market, released, Math.max(told.time(), report.asked().time()), "While a client waited to read the newest state, "
                    + released.node() + " held the locks of " + sale.name + ". It released them",
                    market.earlierRule(2, "A participant applies the outcome without waiting"),
                    story -> story.outcome(sale, report.group()).release(sale, report.group()).read(report));
        }
    }

    private static void late(Market market, Event answer, long from, String what, String earlierRule, UnaryOperator<MarketStory> steps) {
        if (answer.time() <= from + SLACK.toNanos()) return;
        Violation wrong = broken("client-waited-nothing", "A client waited for nothing.",
                what + " at " + at(answer) + ". That was possible from " + Times.text(from) + " on." + earlierRule)
                .expected("by " + Times.text(from + SLACK.toNanos()), at(answer))
                .upTo(market.trace, answer).overdue(from, answer.time(), "the wait was no longer necessary");
        throw steps.apply(new MarketStory(market, wrong)).told();
    }

    private static String at(Event event) {
        return Times.text(event.time());
    }

    /** From a second on, the usual text would round away the microseconds by which two timestamps differ. */
    private static String time(long micros) {
        return micros < 1_000_000 ? Times.text(1_000 * micros) : BigDecimal.valueOf(micros, 6) + " s";
    }
}
