package distsys.exercise.cap;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.cap.Op;
import distsys.algo.cap.Policy;
import distsys.algo.cap.Visitor.End;
import distsys.algo.cap.Visitor.Visit;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.see.view.Description;
import distsys.see.view.Template;
import distsys.trace.Times;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Decide what a replica may serve, given which other replicas it reaches.
 *
 * <p>The row of the table that is asked for: reads and writes as if there were one copy, browsing always.
 */
@Asks(id = "01-policy", title = "01 · the policy", type = Policy.class, constructor = List.class, answer = "MyPolicy",
        explanation = "Any two majorities have a member in common, so at most one side of a partition has a majority. An even number of "
                + "replicas gains nothing: four survive the loss of one, as three do. Letting one member break a tie would "
                + "be just as safe, but it is not the rule that the shop wants.",
        visible = @Runs(seeds = 40, length = 6, nodes = {3, 4, 5, 7}),
        submission = @Runs(seeds = 400, length = 10, nodes = {3, 4, 5, 6, 7}))
public final class PolicyExercise implements Exercise {

    /** A policy that serves everything has decided nothing. */
    private static final String REFUSED = "did your policy refuse a request";

    @Override public Description view() {
        // These are the lesson's cards. The default ones would show a replica's bookkeeping.
        var rows = List.of(new Description.Row("value", Template.of("{copy.value} | none")),
                new Description.Row("version", Template.of("{copy.version.number}")));
        Description plain = Description.NONE;
        return new Description(null, null, new Description.Cards(null, null, null, rows), plain.messages(), plain.places(),
                plain.focus(), List.of());
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 3, rules =
            @Rule(value = "READ is never stale: a replica without a majority refuses it", mutant = "ReadsAnywhere"),
            hints = {
                "How many replicas could the reader's replica reach? How many could the replica reach that accepted the newer value?",
                "A READ sees the latest WRITE only if the two groups of replicas overlap. Any two majorities do.",
                "Serve READ and WRITE on the same condition: reachable.size() is more than half of members.size()."})
    @DisplayName("A READ is never stale: it returns no value that had been replaced before the READ began")
    void noOldRead(Trials<Policy> trials) {
        trials.ifNever("was a READ served").each(trial -> {
            var market = Market.of(trial);
            if (market.serves(Op.READ)) trial.acted();
            if (market.oneIsDown()) trial.saw("a replica that is down");
            if (market.cutFromTheStart()) trial.saw("a cut from the start");
            if (market.visits().stale().isEmpty()) return;
            Visit old = market.visits().stale().getFirst();
            var found = broken("read-stale", "A READ was stale.", old.visitor() + " asked n" + old.desk() + " at " + Times.text(old.at())
                    + " and was told "
                    + told(old.value()) + ", which had been replaced by then.")
                    .expected("the newest value, or a refusal", told(old.value()));
            throw new VisitStory(market).stale(found, old);
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 3, rules = {
            @Rule(value = "A majority is more than half of all members, not of those that can be reached", mutant = "MajorityOfReachable"),
            @Rule(value = "Exactly half is not enough", mutant = "HalfIsEnough"),
            @Rule(value = "A replica without a majority refuses every WRITE", mutant = "WritesAnywhere")},
            hints = {
                "Count the replicas on each side of the partition, and put both numbers into your condition.",
                "Only one side can have more than half of all members. Two sides can each have exactly half.",
                "Serve a WRITE only if twice reachable.size() is greater than members.size(). reachable already includes this replica."})
    @DisplayName("During a partition, at most one side acknowledges a WRITE")
    void oneSideWrites(Trials<Policy> trials) {
        trials.ifNever("was a WRITE served").each(trial -> {
            var market = Market.of(trial);
            if (market.serves(Op.WRITE)) trial.acted();
            if (market.halves()) trial.saw("two halves");
            if (market.bothAsked()) trial.saw("writes on both sides");
            Visit[] first = new Visit[2];
            for (Visit v : market.visits().all()) {
                int side = market.onSide(v) ? 1 : 0;
                if (v.op() == Op.WRITE && v.served() && market.duringCut(v) && first[side] == null) first[side] = v;
            }
            if (first[0] == null || first[1] == null) return;
            var found = broken("both-sides-acknowledged-write", "Both sides acknowledged a WRITE.",
                    "n" + first[0].desk() + " acknowledged \"" + first[0].value() + "\" at "
                    + Times.text(first[0].until()) + ", and n" + first[1].desk()
                    + " acknowledged \"" + first[1].value() + "\" at " + Times.text(first[1].until())
                    + "; all that time a partition separated them.")
                    .expected("a refusal on at least one side", "an acknowledgement on both");
            throw new VisitStory(market).decided(found, first[0], first[1]);
        });
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 1, rules = {
            @Rule(value = "More than half is enough; one replica may be down for good", mutant = "AllOrNothing"),
            @Rule(value = "The replica itself counts", mutant = "ForgetsItself"),
            @Rule(value = "Any majority will do, whoever is in it", mutant = "Primary"),
            @Rule(value = "There may be three replicas, or four, or seven", mutant = "Five"),
            @Rule(value = "A single replica is a majority of one", mutant = "NeverAlone")},
            hints = {
                "The report says how many replicas were reachable. What does your condition return for those numbers?",
                "Any majority is enough: 1 of 1, 2 of 3, 3 of 4. reachable already includes this replica.",
                "Serve READ and WRITE whenever twice reachable.size() is greater than members.size(). Use no fixed sizes, and remember "
                        + "nothing between calls."})
    @DisplayName("A replica that reaches more than half of all members, itself included, serves every READ and WRITE")
    void majorityServes(Trials<Policy> trials) {
        trials.ifNever(REFUSED).andOnce(trial -> Interview.hold(trial, (op, majority) -> op != Op.BROWSE && majority)).each(trial -> {
            var market = Market.of(trial);
            if (market.refuses()) trial.acted();
            for (Visit v : market.visits().all()) {
                if (!isCertain(market, v)) continue;
                int reachable = market.reachable(v);
                if (2 * reachable > market.replicas() && !v.served()) throw refused(market, v, reachable);
            }
        });
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 1, rules = {
            @Rule(value = "A replica that reaches exactly half refuses READ, too", mutant = "HalfReads"),
            @Rule(value = "No member breaks a tie", mutant = "TieBreaker"),
            @Rule(value = "That holds in a cluster of any size", mutant = "AtMostFour")},
            hints = {
                "Put the report's operation and numbers into your code. Which branch returns true?",
                "READ and WRITE both need more than half of all members. Exactly half is not enough, and no member breaks a tie.",
                "Except for BROWSE, return true only if twice reachable.size() is greater than members.size()."})
    @DisplayName("Any other replica refuses every READ and WRITE")
    void othersRefuse(Trials<Policy> trials) {
        trials.andOnce(trial -> Interview.hold(trial, (op, majority) -> op != Op.BROWSE && !majority));
        trials.ifNever("was a READ or a WRITE served").each(trial -> {
            var market = Market.of(trial);
            if (market.serves(Op.READ) || market.serves(Op.WRITE)) trial.acted();
            for (Visit v : market.visits().all()) {
                if (!isCertain(market, v) || 2 * market.reachable(v) > market.replicas()) continue;
                trial.saw("a minority that is asked");
                if (!v.served()) continue;
                var found = broken("served-without-majority", "It was served without a majority.", asked(market, v, market.reachable(v)));
                throw new VisitStory(market).decided(found.expected("refused", "served"), v);
            }
        });
    }

    /** Whether this is a READ or a WRITE at a replica that runs, and the network did not change meanwhile. */
    private static boolean isCertain(Market market, Visit v) {
        return v.op() != Op.BROWSE && market.isUp(v) && (market.duringCut(v) || market.outsideCut(v));
    }

    @Order(5)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "BROWSE is served without a majority", mutant = "StrictBrowsing"),
            @Rule(value = "BROWSE is served even by a replica that reaches no other", mutant = "LonelyBrowsing"),
            @Rule(value = "BROWSE is served however long a partition lasts", mutant = "TiresOfBrowsing")},
            hints = {
                "Follow your code for Op.BROWSE with the numbers in the report. Where does it return false?",
                "A BROWSE may show an old price, so it needs no other replica.",
                "Return true for Op.BROWSE before you count anything."})
    @DisplayName("Every BROWSE is served, even by a replica that reaches no other")
    void browseAlways(Trials<Policy> trials) {
        trials.ifNever(REFUSED).andOnce(trial -> Interview.hold(trial, (op, _) -> op == Op.BROWSE)).each(trial -> {
            var market = Market.of(trial);
            if (market.refuses()) trial.acted();
            for (Visit v : market.visits().all()) {
                if (v.op() != Op.BROWSE || !market.isUp(v)) continue;
                if (market.duringCut(v) && market.reachable(v) == 1) trial.saw("a replica alone");
                if (!v.served()) throw refused(market, v, market.duringCut(v) || market.outsideCut(v) ? market.reachable(v) : 1);
            }
        });
    }

    private static String asked(Market market, Visit v, int reachable) {
        return v.visitor() + " asked n" + v.desk() + " for a " + v.op() + " at " + Times.text(v.at()) + "; n" + v.desk() + " could reach "
                + reachable + " of " + market.replicas() + ", itself included.";
    }

    private static Violation refused(Market market, Visit v, int reachable) {
        var found = broken(v.end() == End.REFUSED ? "refused-although-could-served" : "not-answered",
                v.end() == End.REFUSED ? "It was refused although it could be served." : "It was not answered.",
                asked(market, v, reachable))
                .expected("served", v.end().name().toLowerCase(java.util.Locale.ROOT));
        return new VisitStory(market).decided(found, v);
    }

    private static String told(String value) {
        return value.isEmpty() ? "the first value" : "\"" + value + "\"";
    }
}
