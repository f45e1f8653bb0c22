package distsys.exercise.swim;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.swim.Belief;
import distsys.algo.swim.BeliefRule;
import distsys.algo.swim.Status;
import distsys.exercise.swim.Rumours.Breach;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.NodeId;
import distsys.see.view.Description;
import distsys.see.view.Template;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Write whom to believe when members contradict each other.
 *
 * <p>The rule is obeyed in a cluster with faults. Each property looks at one side of every answer; what is wrong on another side is put
 * right, so that one mistake is not counted twice.
 */
@Asks(id = "31-belief", title = "31 · whom to believe", type = BeliefRule.class, answer = "MyBelief",
        explanation = "News arrives late, twice and out of order. A number that only the accused node raises restores the order: "
                + "so a node that runs has the last word, and one that has crashed has none.",
        visible = @Runs(seeds = 20, length = 4, nodes = {3, 5}), submission = @Runs(seeds = 200, length = 8, nodes = {3, 5, 4}))
@Stage(id = "suspect", title = "Suspect", in = BeliefStages.class, seeds = 1, checks = {"crash"},
        finishes = "badNews",
        task = "In `accuse`, return a suspicion by `me`, with the incarnation number of `known`. In `overrides`, accept `heard` only if "
                + "its status is strictly worse than that of `known`.",
        calls = {"new Belief(Status.SUSPECT, incarnation, by): a belief; by is the node that makes the claim",
                "belief.status(), belief.incarnation(): its parts",
                "status.compareTo(other): positive if status is worse; the order is ALIVE, SUSPECT, DEAD, LEFT"},
        rules = {@Rule(value = "accuse returns a suspicion", mutant = "Hasty"),
                @Rule(value = "The suspicion is by me", mutant = "Impersonal"),
                @Rule(value = "It has the incarnation number of known", mutant = "Usurper"),
                @Rule(value = "That holds even for a node that has left", mutant = "Revives"),
                @Rule(value = "A worse status is accepted", mutant = "Trusting"),
                @Rule(value = "A better status is not", mutant = "Gullible"),
                @Rule(value = "Nor is the same status", mutant = "Gossip")})
@Stage(id = "refute", title = "Refute", in = BeliefStages.class, seeds = 1, checks = {"pause"},
        task = "In `overrides`, let the higher incarnation win; the status only breaks a tie. In `answer`, return your next incarnation "
                + "if `heard` suspects you in your current one, `mine`. Otherwise keep `mine`.",
        rules = {@Rule(value = "The higher incarnation wins", mutant = "Deaf"),
                @Rule(value = "The status only breaks a tie", mutant = "OneNumber"),
                @Rule(value = "A suspicion in the current incarnation is refuted with the next one", mutant = "Polite"),
                @Rule(value = "ALIVE leaves the incarnation as it is", mutant = "Touchy"),
                @Rule(value = "So does old news", mutant = "Backwards")})
@Stage(id = "rejoin", title = "Rejoin", in = BeliefStages.class, seeds = 1, checks = {"restart"},
        task = "A restarted node begins at incarnation 0. In `answer`, refute every status except `ALIVE`, unless its incarnation is "
                + "below `mine`. Return a number that will override `heard`. In `overrides`, a higher incarnation beats even `DEAD` "
                + "and `LEFT`.",
        rules = {@Rule(value = "Every status except ALIVE is refuted", mutant = "Resigned"),
                @Rule(value = "A claim about an incarnation below mine is not", mutant = "RefutesOldDeaths"),
                @Rule(value = "The new number overrides the claim, even after a restart", mutant = "Forgetful"),
                @Rule(value = "A higher incarnation beats even DEAD and LEFT", mutant = "NoReturn"),
                @Rule(value = "That holds if the death is heard afterwards, too", mutant = "Gravedigger")})
public final class BeliefExercise implements Exercise {

    private static final String REPLACED = "did your rule ever replace a belief";
    /** A rule that believes everything also believes the right news. */
    private static final String CREDULOUS = "your rule never rejected any news";

    @Override public Description view() {
        var rows = List.of(new Description.Row("suspects", Template.of("{beliefs.keys(SUSPECT)}")),
                new Description.Row("declared dead", Template.of("{beliefs.keys(DEAD)}")));
        var cards = new Description.Cards(Template.of("{beliefs.keys(SUSPECT)?has a suspect}"), Template.of("incarnation {incarnation}"),
                null, rows);
        return new Description(null, null, cards, Description.NONE.messages(), Description.NONE.places(), Description.NONE.focus(),
                List.of());
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A node that does not answer becomes a suspect: it is not declared dead yet", mutant = "Hasty"),
            @Rule(value = "An accusation stays in the incarnation that is known: only the node itself may raise it", mutant = "Usurper"),
            @Rule(value = "It stays in that incarnation even if the node has left", mutant = "Revives"),
            @Rule(value = "The accusation names you as the node that says so", mutant = "Impersonal"),
            @Rule(value = "A node that hears that it is alive stays in its incarnation", mutant = "Touchy"),
            @Rule(value = "A node that hears old news about itself stays in its incarnation", mutant = "Backwards")},
            hints = {
                "Is the report about accuse(…) or answer(…)? Compare what that method was given with what it returned.",
                "Silence justifies only a suspicion. Only the accused node raises its incarnation, and only to refute a claim.",
                "accuse(…) returns SUSPECT in the known incarnation, by me. answer(…) keeps mine, unless heard is not ALIVE and its "
                        + "incarnation is at least mine; then it goes one above heard."})
    @DisplayName("Only the accused node begins a new incarnation, and only when it is contradicted")
    void ownLife(Trials<BeliefRule> trials) {
        judge(trials, new Breach() {
            @Override public Violation ofAccusation(Belief known, NodeId me, Belief said) {
                var right = Rumours.RIGHT.accuse(known, me);
                // A node that is already considered dead, or has left, may stay so: a suspicion would not replace that either.
                boolean staysGone = known.status().compareTo(Status.SUSPECT) > 0 && words(said).equals(words(known));
                return said.equals(right) || staysGone ? null : broken("wrong-accusation", "A wrong accusation.",
                        me + " believed about a node: "
                        + words(known) + ". Then the node did not answer.")
                        .expected(words(right) + ", by " + me, words(said) + ", by " + said.by());
            }

            @Override public Violation ofAnswer(Belief heard, int mine, int next) {
                return next == mine || next > mine && Rumours.isContradicted(heard, mine) ? null
                        : broken("new-incarnation-without-reason", "A new incarnation without a reason.", heardOfItself(heard, mine))
                                .expected("incarnation " + mine, "incarnation " + next);
            }
        });
    }

    @Order(2)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "Within one incarnation a suspicion or a death replaces ALIVE", mutant = "Trusting"),
            @Rule(value = "Within one incarnation LEFT replaces DEAD", mutant = "Undertaker")},
            hints = {
                "What does overrides(…) return when the incarnations are equal and heard has the worse status?",
                "Within one incarnation, the worse status wins. From best to worst, they are ALIVE, SUSPECT, DEAD and LEFT.",
                "For equal incarnations, compare the statuses with compareTo(…), and return true if that of heard comes strictly later."})
    @DisplayName("Within an incarnation bad news wins, or no node would notice a crash")
    void badNews(Trials<BeliefRule> trials) {
        judge(trials.untestedIf(CREDULOUS),
                choice((heard, known) -> heard.incarnation() == known.incarnation() && isWorse(heard, known), true,
                        "Bad news was not believed."));
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "A later incarnation wins, even with a better status", mutant = "Deaf"),
            @Rule(value = "A later incarnation wins, however large its number is", mutant = "Packed"),
            @Rule(value = "A later incarnation wins even over a death", mutant = "FinalDeath")},
            hints = {
                "What does overrides(…) return when heard has the higher incarnation? Does a status affect that?",
                "A node refutes bad news by raising its incarnation. So a later incarnation beats every status, even DEAD and LEFT.",
                "Compare the incarnations first. If they differ, the higher one wins; look at the statuses only if they are equal."})
    @DisplayName("A later incarnation wins, or no suspect could refute a suspicion")
    void objection(Trials<BeliefRule> trials) {
        judge(trials.untestedIf(CREDULOUS),
                choice((heard, known) -> heard.incarnation() > known.incarnation(), true, "A later incarnation was not believed."));
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "An earlier incarnation changes nothing, not even with a worse status", mutant = "Gravedigger"),
            @Rule(value = "Within one incarnation a better status changes nothing", mutant = "Gullible"),
            @Rule(value = "Within one incarnation the same status changes nothing", mutant = "Gossip")},
            hints = {
                "Compare heard with known: first the incarnations, then the statuses. Does heard say anything new?",
                "An earlier incarnation never wins. Within one incarnation, neither does an equal or better status.",
                "Return true from overrides(…) in exactly two cases: a higher incarnation, or the same incarnation with a strictly "
                        + "worse status."})
    @DisplayName("Old news changes nothing")
    void oldNews(Trials<BeliefRule> trials) {
        judge(trials, choice((heard, known) -> heard.incarnation() < known.incarnation()
                || heard.incarnation() == known.incarnation() && !isWorse(heard, known), false, "Old news was believed."));
    }

    @Order(5)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "A node refutes a suspicion in an incarnation after the one in which it is suspected", mutant = "Polite"),
            @Rule(value = "A node that was restarted refutes news about its earlier lives, too", mutant = "Forgetful"),
            @Rule(value = "A node that runs refutes its death as it refutes a suspicion", mutant = "Resigned")},
            hints = {
                "Compare the result of answer(…) with the incarnation in heard. Would ALIVE in your incarnation override that belief?",
                "A refutation needs a later incarnation than the claim. After a restart, mine may be far behind it.",
                "If heard has any status but ALIVE, and its incarnation is at least mine, return one more than the incarnation in "
                        + "heard."})
    @DisplayName("A node that hears of its own death has the last word")
    void lastWord(Trials<BeliefRule> trials) {
        judge(trials, new Breach() {
            @Override public Violation ofAnswer(Belief heard, int mine, int next) {
                // Nodes that consider it alive in a later life need no refutation: there is time for one when they suspect it.
                boolean isDoubted = heard.status() != Status.ALIVE && heard.incarnation() >= mine;
                return next > heard.incarnation() || !isDoubted ? null
                        : broken("refutation-no-node-will-believe", "A refutation that no node will believe.", heardOfItself(heard, mine))
                                .expected("an incarnation after " + heard.incarnation(), "incarnation " + next);
            }
        });
    }

    private static boolean isWorse(Belief heard, Belief known) {
        return heard.status().compareTo(known.status()) > 0;
    }

    private interface Case {
        boolean is(Belief heard, Belief known);
    }

    private static Breach choice(Case judged, boolean right, String headline) {
        return new Breach() {
            @Override public Violation ofChoice(Belief heard, Belief known, boolean overrides) {
                if (overrides == right || !judged.is(heard, known)) return null;
                Violation wrong = broken("wrong-belief", headline, "A node believed about another one: " + words(known)
                        + ". Then it heard: " + words(heard) + ".");
                return words(heard).equals(words(known)) ? wrong.expected("false from overrides(…), for that is no news", "true")
                        : wrong.expected(words(right ? heard : known), words(right ? known : heard));
            }
        };
    }

    private static void judge(Trials<BeliefRule> trials, Breach breach) {
        trials.ifNever(REPLACED).andOnce(trial -> BeliefStory.tell(trial, () -> Rumours.everyCase(trial, breach)))
                .each(trial -> BeliefStory.tell(trial, () -> Rumours.run(trial, breach)));
    }

    static String heardOfItself(Belief heard, int mine) {
        return "A node in incarnation " + mine + " heard about itself: " + words(heard) + ".";
    }

    static String words(Belief belief) {
        return belief.status() + " in incarnation " + belief.incarnation();
    }
}
