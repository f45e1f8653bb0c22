package distsys.exercise.spanner;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.spanner.GroupLeader;
import distsys.exercise.spanner.Day.Traffic;
import distsys.exercise.spanner.Market.Sale;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.LogLine;
import org.junit.jupiter.api.DisplayName;

/** The early stages' checks: the requirements of {@link CommitWaitExercise}, in runs that never call {@code read}. */
final class CommitWaitStages {

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow the transaction in the report. When did `look` run after `commit`, and what did it do?",
            "Time passing does not call `look`: ask for it with `lookAgain`. Each transaction needs one `release` and one `reply`, with "
                    + "the same timestamp, as soon as that has passed.",
            "In `commit`, store the transaction and its timestamp, and call `lookAgain(stamp - earliest())`. In `look`, loop over a copy "
                    + "of those that you coordinate. Release, reply to and forget each one that is ready."})
    @DisplayName("A transaction within one group is released and answered, without waiting longer than necessary")
    void localCommits(Trials<GroupLeader> trials) {
        commits(trials, Traffic.LOCAL_WRITES);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare the two timestamps with the true time. Was the first still in the future when a client learned of it, or was the "
                    + "second already in the past when it was chosen?",
            "Only `latest()` is never behind the true time, and only `earliest()` is never ahead of it. The commit wait applies to "
                    + "`release` as well as `reply`.",
            "In `commit`, choose a timestamp of at least `latest()`. In `look`, release and reply only once `earliest()` is greater."})
    @DisplayName("Timestamps follow real-time order, although the clocks disagree")
    void localOrder(Trials<GroupLeader> trials) {
        ordered(trials, Traffic.LOCAL_WRITES);
    }

    @Property(kind = Kind.GOAL, points = 0, hints = {
            "Follow Prepare, Prepared and Committed. What does `prepare` promise, and when does each group release the transaction?",
            "A participant releases when it hears the outcome, with the coordinator's timestamp. Only the coordinator waits and replies. "
                    + "A promise can make its wait longer than 2ε.",
            "Return `latest()` from `prepare`, and call `release(transaction, stamp)` in `committed`. In `commit`, compute the delay for "
                    + "`lookAgain` from the final timestamp. In `look`, finish only the transactions that you coordinate."})
    @DisplayName("A transaction is released with one timestamp in all its groups, without waiting longer than necessary")
    void sharedCommits(Trials<GroupLeader> trials) {
        commits(trials, Traffic.WRITES);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare the timestamp with every Prepared message, and with the coordinator's own clock.",
            "A participant's clock may be ahead of the coordinator's. The timestamp must satisfy the start rule and every promise, and no "
                    + "group may release before it has passed.",
            "In `commit`, take the maximum of `latest()` and all of `prepared`, and wait for that. A participant releases in `committed`."})
    @DisplayName("Timestamps respect every promise, and still follow real-time order")
    void sharedOrder(Trials<GroupLeader> trials) {
        ordered(trials, Traffic.WRITES);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare the timestamp with the true time when it was chosen, at the release, and at the reply.",
            "A timestamp must not be in the past when it is chosen. It must be in the past before any client can learn of it.",
            "In `commit`, choose a timestamp of at least `latest()`. In `look`, release and reply only once `earliest()` is greater."})
    @DisplayName("Every transaction follows the start rule and the commit wait")
    void localTiming(Trials<GroupLeader> trials) {
        timed(trials, Traffic.LOCAL_WRITES);
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare the timestamp with each promise and with the true time. When does each group release the transaction?",
            "The start rule and the commit wait of stage 1 still apply, and every promise counts. Only the coordinator waits.",
            "In `commit`, take the maximum of `latest()` and all of `prepared`, and wait for that. A participant releases in `committed`."})
    @DisplayName("With many participants, every promise counts, and only the coordinator waits")
    void manyGroups(Trials<GroupLeader> trials) {
        timed(trials, Traffic.WIDE_WRITES);
    }

    private static void timed(Trials<GroupLeader> trials, Traffic traffic) {
        trials.untestedIf("no transaction was answered").each(trial -> {
            var market = Market.of(trial, traffic);
            for (Sale sale : market.sales.values()) {
                if (sale.answered == null || sale.ready == null) continue;
                trial.tested();
                CommitWaitExercise.promised(market, sale);
                Timing.check(market, sale);
            }
        });
    }

    private static void commits(Trials<GroupLeader> trials, Traffic traffic) {
        trials.each(trial -> {
            var market = Market.of(trial, traffic);
            for (Sale sale : market.sales.values()) if (market.isComplete && sale.answered != null) released(market, sale);
            CommitWaitExercise.allAnswered(trial, market);
            CommitWaitExercise.prompt(trials, trial, market);
        });
    }

    private static void ordered(Trials<GroupLeader> trials, Traffic traffic) {
        trials.untestedIf("no transaction was answered").each(trial -> {
            var market = Market.of(trial, traffic);
            for (Sale sale : market.sales.values()) {
                if (sale.answered == null) continue;
                trial.tested();
                CommitWaitExercise.promised(market, sale);
                // This names the first stage's rule, which a wrong order would only follow from.
                if (sale.groups.size() > 1 && sale.ready != null) Timing.check(market, sale);
            }
            CommitWaitExercise.orderedByEnd(trial, market);
            CommitWaitExercise.orderedBySight(trial, market);
        });
    }

    /** Without reads at a timestamp, only the leaders' log lines show these mistakes. */
    private static void released(Market market, Sale sale) {
        for (int group : sale.groups) {
            Event release = sale.released.get(group);
            String told = "The client was told that " + sale.name + " committed with timestamp " + sale.stamp + ", but "
                    + market.trace.nodes().get(group);
            if (release == null) {
                Violation wrong = broken("write-stays-invisible", "A write stays invisible.",
                        told + " never releases it.")
                        .expected("a release in each of its groups", "none at " + market.trace.nodes().get(group))
                        .in(market.trace, sale.answered);
                throw new MarketStory(market, wrong).stamp(sale).reply(sale).outcome(sale, group).told();
            }
            String line = LogLine.of(release).text();
            if (!line.endsWith(" " + sale.stamp)) {
                Violation wrong = broken("one-transaction-two-timestamps", "One transaction has two timestamps.",
                        told + " " + line + ".")
                        .expected(sale.stamp, line.substring(line.lastIndexOf(' ') + 1))
                        .in(market.trace, release).because(release, "It is released with a different timestamp here.");
                throw new MarketStory(market, wrong).promise(sale, group).stamp(sale).reply(sale).told();
            }
        }
    }
}
