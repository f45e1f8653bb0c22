package distsys.exercise.spanner;

import static distsys.judge.grade.Violation.broken;

import distsys.exercise.EarlierRule;
import distsys.exercise.spanner.Market.Sale;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Times;

/** Compares one transaction with the true time. A stage has too few runs to count on a client noticing these mistakes. */
final class Timing {

    private Timing() {}

    /** Only for a transaction that was answered. */
    static void check(Market market, Sale sale) {
        startRule(market, sale);
        commitWait(market, sale, MarketStory.origin(market.trace, sale.answered), "acknowledged");
        for (int group : sale.released.keySet()) {
            commitWait(market, sale, sale.released.get(group), "released");
            noSecondWait(market, sale, group);
        }
    }

    private static void startRule(Market market, Sale sale) {
        long now = micros(sale.ready);
        if (sale.stamp >= now) return;
        Violation wrong = broken("timestamp-breaks-start-rule", "A timestamp breaks the start rule.",
                "The timestamp of " + sale.name + " was already in the past when commit(…) was called."
                + note(sale, "Choose a timestamp that cannot be in the past"))
                .expected("at least " + now, sale.stamp).upTo(market.trace, sale.answered);
        throw new MarketStory(market, wrong).largestPromise(sale).stamp(sale).reply(sale).told();
    }

    private static void commitWait(Market market, Sale sale, Event end, String done) {
        if (end == null || micros(end) >= sale.stamp) return;
        Violation wrong = broken("commit-wait-too-short", "The commit wait is too short.",
                end.node() + " " + done + " " + sale.name + " while its timestamp was still in the future."
                + note(sale, "Release and reply once the timestamp has certainly passed"))
                .expected("a wait until " + sale.stamp + " µs", "one until " + micros(end) + " µs")
                .upTo(market.trace, end).because(sale.asked, "")
                .because(end, sale.name + " is " + done + " " + (sale.stamp - micros(end)) + " µs before its timestamp.");
        throw new MarketStory(market, wrong).stamp(sale).told();
    }

    private static void noSecondWait(Market market, Sale sale, int group) {
        Event told = sale.told.get(group), release = sale.released.get(group);
        if (told == null || release.time() <= told.time() + CommitWaitExercise.SLACK.toNanos()) return;
        Violation wrong = broken("participant-waited-nothing", "A participant waited for nothing.",
                release.node() + " knew that " + sale.name + " had committed, but kept its locks.")
                .expected("a release at " + Times.text(told.time()), "one at " + Times.text(release.time()))
                .upTo(market.trace, release).overdue(told.time(), release.time(), release.node() + " did not release " + sale.name);
        throw new MarketStory(market, wrong).stamp(sale).reply(sale).outcome(sale, group).release(sale, group).told();
    }

    /** Only the second stage has transactions of several groups. */
    private static String note(Sale sale, String ruleOfFirstStage) {
        return EarlierRule.note(sale.groups.size() > 1 ? 2 : 1, 1, ruleOfFirstStage);
    }

    private static long micros(Event event) {
        return event.time() / 1_000;
    }
}
