package distsys.exercise.spanner;

import distsys.exercise.Find;
import distsys.exercise.spanner.Market.Report;
import distsys.exercise.spanner.Market.Sale;
import distsys.judge.grade.Violation;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.util.Comparator;

/** Adds to a violation the steps at which leaders chose timestamps, released transactions and answered reads. */
final class MarketStory {

    private final Market market;
    private final Trace trace;
    private Violation violation;

    MarketStory(Market market, Violation violation) {
        this.market = market;
        this.trace = market.trace;
        this.violation = violation;
    }

    Violation told() {
        return violation;
    }

    /** Where the coordinator's {@code commit} was called. */
    MarketStory stamp(Sale sale) {
        if (sale.answered == null) return step(sale.ready, "");
        return step(sale.ready, sale.name + " gets the timestamp " + sale.stamp + trueTime(sale.ready, sale.stamp));
    }

    MarketStory promise(Sale sale, int group) {
        Long least = sale.least.get(group);
        if (least == null) return this;
        Event asked = sale.asks.get(group);
        return step(asked, "The promise for " + sale.name + " is " + least + trueTime(asked, least));
    }

    MarketStory largestPromise(Sale sale) {
        return sale.least.keySet().stream().max(Comparator.comparing(sale.least::get)).map(group -> promise(sale, group)).orElse(this);
    }

    /** The transaction that this read may have waited for: one that was released at the moment of the answer. */
    MarketStory releasedWith(Report report) {
        Event answer = origin(trace, report.answered());
        for (Sale sale : market.sales.values()) {
            Event release = sale.released.get(report.group());
            if (answer == null || release == null || release.time() != answer.time()) continue;
            return promise(sale, report.group()).stamp(sale).outcome(sale, report.group());
        }
        return this;
    }

    /** Where a participant's {@code committed} was called. */
    MarketStory outcome(Sale sale, int group) {
        return step(sale.told.get(group), "The participant learns that " + sale.name + " has committed.");
    }

    MarketStory release(Sale sale, int group) {
        Event release = sale.released.get(group);
        return step(release, sale.name + " becomes visible here. Its timestamp is " + sale.stamp + trueTime(release, sale.stamp));
    }

    MarketStory reply(Sale sale) {
        Event reply = origin(trace, sale.answered);
        return step(reply, sale.name + " is acknowledged with " + sale.stamp + trueTime(reply, sale.stamp)).step(sale.answered, "");
    }

    MarketStory read(Report report) {
        String read = report.at() == null ? "The read of the newest state" : "The read at " + report.at();
        return step(arrival(report.asked()), "")
                .step(origin(trace, report.answered()), read + " is answered with " + report.found() + ".")
                .step(report.answered(), "");
    }

    /** The first transaction whose promise could hold this read back. */
    MarketStory promiseBelow(Event read) {
        if (!read.message().has("at")) return this;
        int group = read.to().index();
        long at = read.message().number("at");
        return market.sales.values().stream().filter(sale -> sale.least.getOrDefault(group, Long.MAX_VALUE) <= at).findFirst()
                .map(sale -> promise(sale, group).outcome(sale, group)).orElse(this);
    }

    /** A request that was never answered, and its leader's last chance to do so. */
    MarketStory unanswered(Event request, String missing) {
        Event arrival = arrival(request);
        Event last = Find.last(trace, e -> e.kind().runsHandler() && request.to().equals(e.node()));
        // A run in which nothing is left to do stops before its time is up.
        long until = Math.max(trace.end(), Day.END.toNanos());
        violation = violation.overdue(last == null ? request.time() : last.time(), until, missing);
        return step(request, "").step(arrival, "This request is never answered.")
                .step(last, "This is the last step of " + request.to() + ", so look() is not called again.");
    }

    /** The step that sent this message; null if the trace does not have it. */
    static Event origin(Trace trace, Event delivery) {
        return delivery != null && trace.has(delivery.cause()) ? trace.event(delivery.cause()) : null;
    }

    private Event arrival(Event send) {
        return Find.first(trace, e -> e.kind() == Kind.DELIVER && e.cause() == send.seq());
    }

    private MarketStory step(Event event, String remark) {
        violation = violation.because(event, remark);
        return this;
    }

    /** A story rounds its times to milliseconds, but here a microsecond can decide. */
    private static String trueTime(Event event, long stamp) {
        if (event == null) return ".";
        long now = event.time() / 1_000;
        if (stamp == now) return ", which is the true time.";
        return ", which is in the " + (stamp > now ? "future" : "past") + ": the true time is " + now + " µs.";
    }
}
