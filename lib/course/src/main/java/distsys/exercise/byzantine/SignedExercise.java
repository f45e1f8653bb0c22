package distsys.exercise.byzantine;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.byzantine.Council.Outcome;
import distsys.algo.byzantine.Seal;
import distsys.algo.byzantine.SignedCouncil;
import distsys.algo.byzantine.Signer;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.model.Keyed;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** SM(m). Lamport, Shostak and Pease 1982, section 4. */
@Asks(id = "17-signed", title = "17 · signed orders", type = Signer.class, constructor = Seal.class, answer = "MySigner",
        explanation = "In the last round an order has one signature more than there are traitors. So one of them is that of a loyal "
                + "general, who has shown the order to all the others.",
        visible = @Runs(seeds = 150, length = 1, nodes = {3, 4, 5}), submission = @Runs(seeds = 1_500, length = 1, nodes = {3, 4, 5, 6}))
@Stage(id = "forgeries", title = "Forgeries", in = SignedStages.class, checks = "forgeries", seeds = 1,
        task = "The commander is loyal. In `heard`, ignore forged orders and record the others in `seen`. In "
                + "`attacks`, obey the order that you have seen.",
        calls = {"order.genuine(): whether all its signatures are genuine", "order.attack(): whether it says attack"},
        rules = {@Rule(value = "A forged order does not count", mutant = "Believes"),
                @Rule(value = "It does not block a genuine one", mutant = "ForgeryBlocks")},
        shows = "Forgeries change nothing")
@Stage(id = "two-orders", title = "Two signed orders", in = SignedStages.class, checks = {"twoOrders", "once"},
        task = "The commander may sign both orders. Pass on each genuine order the first time that you see it, except "
                + "in the last round. If you have seen both, decide by a fixed rule, such as retreat.",
        calls = {"seal.passOn(order): signs it, and sends it to all who have not signed",
                "seal.traitors(): m, the maximum number of traitors; there are m + 1 rounds"},
        rules = {@Rule(value = "Each new order is passed on", mutant = "PassesOne"),
                @Rule(value = "That includes round m", mutant = "StopsEarly"),
                @Rule(value = "It is passed on only once", mutant = "PassesAll"),
                @Rule(value = "It does not matter which order came first", mutant = "FirstWins")},
        shows = "Both lieutenants see both orders, and agree")
@Stage(id = "held-back", title = "Held-back orders", in = SignedStages.class, checks = {"heldBack", "unite"},
        task = "Traitors may hold an order back until it is too late to share. Recognize such an order by its "
                + "signatures, and ignore it, in any round.",
        calls = "order.hands(): how many different generals have signed",
        rules = {@Rule(value = "An order in round r needs r signatures", mutant = "TooFew"),
                @Rule(value = "They must be from different generals", mutant = "CountsTwice")},
        shows = "A late order does not split the lieutenants")
public final class SignedExercise implements Exercise {

    private record Story(TreeSet<Integer> traitors, boolean order, Outcome outcome, List<String> heard) {}

    private static final int MOST = 16;

    private static Story of(Trial<Signer> trial, boolean loyalCommander) {
        return trial.once("signed " + loyalCommander, () -> {
            Keyed draws = trial.draws(loyalCommander ? 1 : 2);
            int generals = trial.size(), most = draws.nextInt(4) == 0 ? 1 + draws.nextInt(generals - 2) : generals - 2;
            var who = new TreeSet<Integer>();
            if (!loyalCommander) who.add(0);
            while (who.size() < most) who.add(1 + draws.nextInt(generals - 1));
            boolean order = draws.nextInt(2) == 0;
            var heard = new ArrayList<String>();
            Outcome outcome = SignedCouncil.hold(generals, most, who, order, trial::make, draws, heard::add);
            return new Story(who, order, outcome, heard);
        });
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "If the commander is loyal, the loyal lieutenants do what he ordered: a forged order does not count",
                    mutant = "Believes"),
            @Rule(value = "That also holds if a forgery arrives first", mutant = "ForgeryBlocks")},
            hints = {
                "Read the orders that the disobedient lieutenant received. Which of them ended up in seen?",
                "A loyal commander signs only one order, so the opposite one is forged. A forgery must leave no trace, even if it "
                        + "arrives first.",
                "Test order.genuine() before you add order.attack() to seen. The commander's own order, with one signature in round 1, "
                        + "must count. Attack if attack is the only order seen."})
    @DisplayName("Loyal lieutenants obey a loyal commander")
    void obey(Trials<Signer> trials) {
        trials.andOnce(HeldBack::obey).each(trial -> {
            Story story = of(trial, true);
            if (!story.outcome().attacks().containsValue(!story.order())) return;
            throw broken("loyal-lieutenant-not-obey", "A loyal lieutenant does not obey.", who(story))
                    .expected("all loyal lieutenants: " + OralExercise.word(story.order()), told(story));
        });
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 5, rules = {
            @Rule(value = "An order that was held back does not count: in round r, r different generals must have signed it",
                    mutant = "TooFew"),
            @Rule(value = "This works with any number of traitors", mutant = "ThreeAreEnough"),
            @Rule(value = "A general passes on each order that is new to him", mutant = "PassesOne"),
            @Rule(value = "With m traitors there are m + 1 rounds", mutant = "StopsEarly"),
            @Rule(value = "A general who has seen both orders does not simply follow the first", mutant = "FirstWins"),
            @Rule(value = "That also holds among more than 64 generals", mutant = "Bits"),
            @Rule(value = "An order is passed on however often a traitor has signed it", mutant = "TooLong")},
            hints = {
                "Compare two loyal lieutenants who disagree. Which orders did each accept, in which round, and with how many "
                        + "signatures?",
                "All must end up with the same set of orders and decide from that set alone. An order with fewer than r signers in "
                        + "round r was held back, and may be too late to share.",
                "Ignore an order that is forged or has hands() < round. Record any other, and pass it on if it is new and round <= "
                        + "seal.traitors(). Attack only if attack is the only order seen."})
    @DisplayName("Loyal lieutenants do the same, whatever the commander is")
    void unite(Trials<Signer> trials) {
        trials.untestedIf("no lieutenant retreated when ordered to, even with no traitors");
        trials.ifNever(OralExercise.NEVER_ATTACKS).andOnce(HeldBack::unite).each(trial -> {
            Story story = of(trial, false);
            if (story.outcome().attacks().size() > 1) trial.saw("two who are loyal, and a traitor who commands");
            if (!story.outcome().isUnited()) {
                throw broken("loyal-lieutenants-not-same", "Loyal lieutenants do not do the same.", who(story))
                        .expected("all loyal lieutenants do the same", told(story));
            }
            // Lieutenants who always do the same agree without having heard anything.
            if (isEverObeyed(trial, true)) trial.acted();
            if (isEverObeyed(trial, false)) trial.tested();
        });
    }

    /** Whether any lieutenant follows this order when there are no traitors. */
    private static boolean isEverObeyed(Trial<Signer> trial, boolean order) {
        return SignedCouncil.hold(3, 1, List.of(), order, trial::make, trial.draws(3), _ -> { }).attacks().containsValue(order);
    }

    @Order(3)
    @Property(kind = Kind.BUDGET, points = 1, rules = {
            @Rule(value = "An order is passed on only when it is seen for the first time", mutant = "PassesAll"),
            @Rule(value = "This holds for the second order, too", mutant = "RepeatsTheSecond")},
            hints = {
                "The same order reaches a lieutenant from several generals. How often does your code call passOn for it?",
                "There are only two orders, attack and retreat. Other signatures don't make an order new, and one passOn reaches "
                        + "everyone who needs it.",
                "Call seal.passOn(order) once, when seen.add(order.attack()) returns true for a valid order."})
    @DisplayName("Each general passes on an order once")
    void once(Trials<Signer> trials) {
        trials.ifNever("did a lieutenant pass on an order").andOnce(HeldBack::once).each(trial -> {
            int lieutenants = trial.size() - 1, needed = lieutenants * lieutenants;
            int letters = SignedCouncil.hold(trial.size(), trial.size() - 2, List.of(), true, trial::make, trial.draws(3),
                    _ -> { }).letters();
            if (letters > lieutenants) trial.acted();
            trials.note("Last run: " + Plural.of(letters, "letter") + " among " + trial.size() + " generals (limit " + needed + ").");
            if (letters <= needed) return;
            throw broken("too-many-letters", "There are too many letters.",
                    "None of " + trial.size() + " generals is a traitor. The commander writes to "
                    + lieutenants + " lieutenants, and each of them to the " + (lieutenants - 1) + " others.")
                    .expected("at most " + Plural.of(needed, "letter"), letters);
        });
    }

    private static String who(Story story) {
        return OralExercise.who(story.traitors(), story.order()) + "\n"
                + String.join("\n", story.heard().stream().limit(MOST).toList())
                + (story.heard().size() > MOST ? "\n…" : "");
    }

    private static String told(Story story) {
        var told = new ArrayList<String>();
        story.outcome().attacks().forEach((general, attacks) -> told.add(general + ": " + OralExercise.word(attacks)));
        return String.join(", ", told);
    }
}
