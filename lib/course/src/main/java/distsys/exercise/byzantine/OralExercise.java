package distsys.exercise.byzantine;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.byzantine.Council;
import distsys.algo.byzantine.Council.Flooded;
import distsys.algo.byzantine.Council.Outcome;
import distsys.algo.byzantine.Council.Traitor;
import distsys.algo.byzantine.Letter;
import distsys.algo.byzantine.Lieutenant;
import distsys.algo.byzantine.Post;
import distsys.judge.grade.Asks;
import distsys.judge.grade.Asks.Runs;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Rule;
import distsys.judge.grade.Scope;
import distsys.judge.grade.Stage;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.judge.grade.Violation;
import distsys.model.Keyed;
import distsys.trace.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/** OM(m). Lamport, Shostak and Pease 1982, section 3. */
@Asks(id = "17-oral", title = "17 · what the others say that he said", type = Lieutenant.class, constructor = Post.class,
        answer = "MyLieutenant",
        explanation = "For each traitor there is one more round in which all tell each other what they were told. Each lieutenant is "
                + "then the commander of a smaller council, with one traitor less to fear.",
        visible = @Runs(seeds = 60, length = 1, nodes = {4, 5, 7}),
        submission = @Runs(seeds = 400, length = 1, nodes = {4, 5, 6, 7, 8, 5, 6, 7, 10}))
@Stage(id = "one-traitor", title = "One traitor", in = OralStages.class, checks = "oneTraitor", seeds = 1,
        task = "Write OM(1). In `heard`, store each letter, and relay the commander's to every other lieutenant. In "
                + "`attacks`, return the majority of what you were told. A tie means retreat. Leave `worth` for later.",
        calls = {"letter.path(): [0] for the commander's letter, [0, 2] for general 2's relay of it",
                "letter.attack(): whether it says attack",
                "post.send(to, letter.by(post.me())): relays it",
                "post.generals(): how many there are, including the commander, who is general 0"},
        rules = {@Rule(value = "The commander's letter is relayed", mutant = "OneRoundLess"),
                @Rule(value = "It counts as one vote", mutant = "OthersOnly"),
                @Rule(value = "The majority decides", mutant = "Careful"),
                @Rule(value = "A tie means retreat", mutant = "EvenAttack")},
        shows = "The commander equivocates, and the lieutenants still agree")
@Stage(id = "more-rounds", title = "More rounds", in = OralStages.class, checks = "moreRounds", seeds = 1,
        task = "There may be m traitors. In `heard`, relay every letter whose path lists at most m generals, once to "
                + "each other lieutenant who is not on that path. Send nothing else.",
        calls = "post.traitors(): m, the maximum number of traitors",
        rules = {@Rule(value = "The number of rounds depends on post.traitors()", mutant = "CountsGenerals"),
                @Rule(value = "It can be more than three", mutant = "AtMostThree"),
                @Rule(value = "No letter goes to a general on its path", mutant = "WritesBack")},
        shows = "Each round makes the paths one general longer")
@Stage(id = "recursion", title = "Vote recursively", in = OralStages.class, checks = {"twoTraitors", "obey", "unite"}, seeds = 1,
        task = "Write `worth`, and call it from `attacks`. The longest paths are worth what their letters say. Any "
                + "other is worth the majority of its letter and the results of its extensions. Every tie means retreat.",
        calls = {"new Letter(List.of(0), false): names the commander's path; its false means nothing",
                "told.get(of.path()): what you heard on that path",
                "of.by(general): extends the path by that general"},
        rules = {@Rule(value = "Each relay is settled by a vote", mutant = "AsksOnce"),
                @Rule(value = "Each lieutenant has one vote", mutant = "AllAlike"),
                @Rule(value = "Every tie means retreat", mutant = "InnerTie")},
        shows = "Two traitors equivocate, and the lieutenants still agree")
public final class OralExercise implements Exercise {

    /** Lieutenants who always retreat agree, too. */
    static final String NEVER_ATTACKS = "did a lieutenant attack when ordered to, even with no traitors";
    private static final String TOO_MANY = "There are too many letters.";

    /** More generals than a long has bits, and numbers beyond 127, up to which {@code ==} works on {@code Integer}s. */
    private static final int MANY = 131;

    /** Ten generals write 3,609 letters, and an answer may look at all of them for each. */
    @Override public long steps(Scope scope) {
        return 5 * Exercise.super.steps(scope);
    }

    /** What happened in one council, and what the traitors wrote. */
    private record Story(int generals, int most, TreeSet<Integer> traitors, boolean order, Outcome outcome, List<String> lies) {}

    private static Story of(Trial<Lieutenant> trial, boolean loyalCommander) {
        return trial.once("council " + loyalCommander, () -> {
            Keyed draws = trial.draws(loyalCommander ? 1 : 2);
            int generals = trial.size(), most = fewer((generals - 1) / 3, loyalCommander, draws);
            int traitors = fewer(most, loyalCommander, draws);
            var who = new TreeSet<Integer>();
            if (!loyalCommander) who.add(0);
            while (who.size() < traitors) who.add(1 + draws.nextInt(generals - 1));
            boolean order = draws.nextInt(2) == 0;
            // the opposite to all; one half this, one half that; as drawn
            int manner = draws.nextInt(5);
            var lies = new ArrayList<String>();
            try {
                Outcome outcome = Council.hold(generals, most, who, order, trial::make, (truth, to) -> {
                    boolean says = switch (manner) {
                        case 0 -> !truth.attack();
                        case 1 -> to % 2 == 0;
                        case 2 -> to > generals / 2;
                        default -> draws.nextInt(2) == 0;
                    };
                    if (says != truth.attack()) {
                        lies.add(truth.path().getLast() + " writes to " + to + ": " + new Letter(truth.path(), says));
                    }
                    return says;
                });
                return new Story(generals, most, who, order, outcome, lies);
            } catch (Flooded flooded) {
                throw broken("too-many-letters", TOO_MANY, generals + " generals have written " + flooded.getMessage() + ".");
            }
        });
    }

    /** Mostly as many traitors as there can be; now and then fewer. */
    private static int fewer(int most, boolean loyalCommander, Keyed draws) {
        int least = loyalCommander ? 0 : 1;
        return draws.nextInt(4) == 0 ? least + draws.nextInt(most - least + 1) : most;
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 4, rules =
            @Rule(value = "If the commander is loyal, the loyal lieutenants do what he ordered", mutant = "OthersOnly"),
            hints = {
                "Take a lieutenant who decided wrongly. List the letters that he got, with the report's lies. Which did your code "
                        + "count?",
                "Loyal votes outnumber lies only if letters are passed on and each lieutenant has one vote. The letter that you got "
                        + "directly is your own vote.",
                "Store each letter by path, and pass it on if the path has at most post.traitors() generals. A longer path is worth "
                        + "what it says. Any other is worth the majority of itself and worth(of.by(g)), for every other lieutenant g "
                        + "not on it."})
    @DisplayName("Loyal lieutenants obey a loyal commander")
    void obey(Trials<Lieutenant> trials) {
        trials.andOnce(trial -> {
            for (boolean order : new boolean[] {true, false}) {
                for (int generals : List.of(2, 3, MANY)) obeyed(scripted(trial, generals, 0, Set.of(), order, (_, _) -> order));
                obeyed(scripted(trial, 14, 2, Set.of(3, 10), order, (_, _) -> !order));
            }
            obeyed(scripted(trial, MANY, 1, Set.of(3), true, (_, _) -> false));
        }).each(trial -> {
            Story story = of(trial, true);
            if (!story.lies().isEmpty()) trial.saw("a lieutenant who lies");
            obeyed(story);
        });
    }

    private static void obeyed(Story story) {
        if (!story.outcome().attacks().containsValue(!story.order())) return;
        throw wrong("loyal-lieutenant-not-obey", "A loyal lieutenant does not obey.",
                story).expected("all loyal lieutenants: " + word(story.order()), told(story));
    }

    private static Story scripted(Trial<Lieutenant> trial, int generals, int most, Set<Integer> who, boolean order, Traitor traitor) {
        var lies = new ArrayList<String>();
        try {
            Outcome outcome = Sampled.hold(trial, generals, most, who, order, (truth, to) -> {
                boolean says = traitor.attack(truth, to);
                if (says != truth.attack()) lies.add(truth.path().getLast() + " writes to " + to + ": " + new Letter(truth.path(), says));
                return says;
            });
            return new Story(generals, most, new TreeSet<>(who), order, outcome, lies);
        } catch (Flooded flooded) {
            throw broken("too-many-letters", TOO_MANY, generals + " generals have written " + flooded.getMessage() + ".");
        }
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "All loyal lieutenants do the same, even if several generals are traitors", mutant = "AsksOnce"),
            @Rule(value = "A tie means retreat", mutant = "EvenAttack"),
            @Rule(value = "With m traitors a path has up to m + 1 hands", mutant = "AtMostThree"),
            @Rule(value = "A tie about what another general was told means retreat, too", mutant = "InnerTie"),
            @Rule(value = "There can be more than ten generals", mutant = "Digits")},
            hints = {
                "Work out by hand the votes of two loyal lieutenants in the report. Do they count the same value for each general? Is "
                        + "there a tie?",
                "A traitor tells each general something different, so what he said is itself decided by a majority, recursively. At "
                        + "every level, a tie means retreat.",
                "Store letters by path, and pass them on until the path has post.traitors() + 1 generals; there worth returns the "
                        + "stored value. Otherwise it counts that value and worth(of.by(g)) for every other lieutenant g not on the "
                        + "path. Attack needs more than half."})
    @DisplayName("Loyal lieutenants do the same, whatever the commander is")
    void unite(Trials<Lieutenant> trials) {
        trials.ifNever(NEVER_ATTACKS).andOnce(trial -> {
            tie(trial);
            closeVotes(trial);
        }).each(trial -> {
            Story story = of(trial, false);
            trial.saw("a commander who lies");
            united(story);
            if (allLoyal(trial).attacks().containsValue(true)) trial.acted();
        });
    }

    /** A commander orders three lieutenants to attack. Traitors would pass letters on even if the answer does not. */
    private static Outcome allLoyal(Trial<Lieutenant> trial) {
        return scripted(trial, 4, 1, Set.of(), true, (_, _) -> true).outcome();
    }

    private static void united(Story story) {
        if (story.outcome().isUnited()) return;
        throw wrong("loyal-lieutenants-not-same", "Loyal lieutenants do not do the same.",
                story).expected("all loyal lieutenants do the same", told(story));
    }

    /** Random lies seldom make a vote so close that a single letter decides it, least of all among many generals. */
    private static void closeVotes(Trial<Lieutenant> trial) {
        for (int generals : List.of(7, 9, 13)) retreats(scripted(trial, generals, 2, Set.of(0), true, (_, to) -> to % 2 == 0));
        retreats(scripted(trial, 8, 2, Set.of(0, 7), true, (_, to) -> to % 2 == 0));
        retreats(scripted(trial, MANY, 1, Set.of(0), true, (_, to) -> to > MANY / 2));
        for (int generals : List.of(12, 70)) united(scripted(trial, generals, 1, Set.of(0), true, (_, to) -> to % 2 == 1));
        Keyed draws = trial.draws(3);
        for (int council = 0; council < 4; council++) {
            // The loyal lieutenants are split evenly, so all depends on what they conclude about the traitor, who splits them again.
            int traitor = council < 2 ? 12 : 1 + draws.nextInt(13);
            List<Integer> loyal = IntStream.range(1, 14).filter(general -> general != traitor).boxed().toList();
            List<Integer> line = council == 0 ? loyal : council == 1 ? loyal.reversed() : draws.shuffled(loyal);
            List<Integer> byCommander = line.subList(0, 6), byTraitor = line.subList(0, 6 + council % 2);
            united(scripted(trial, 14, 2, Set.of(0, traitor), true, (truth, to) -> switch (truth.path().size()) {
                case 1 -> byCommander.contains(to);
                case 2 -> byTraitor.contains(to);
                default -> draws.chance(0.5);
            }));
        }
    }

    private static void retreats(Story tie) {
        if (!tie.outcome().attacks().containsValue(true)) return;
        throw wrong("tie-means-retreat", "A tie means retreat.", tie).expected("all loyal lieutenants: retreat", told(tie));
    }

    /** Five generals: the commander writes "attack" to two lieutenants and "retreat" to two, and each of them passes on what he heard. */
    private static void tie(Trial<Lieutenant> trial) {
        var lies = new ArrayList<String>();
        Outcome outcome = Council.hold(5, 1, Set.of(0), true, trial::make, (letter, to) -> {
            lies.add("0 writes to " + to + ": " + new Letter(letter.path(), to <= 2));
            return to <= 2;
        });
        retreats(new Story(5, 1, new TreeSet<>(Set.of(0)), true, outcome, lies));
    }

    @Order(3)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "A letter is passed on only to generals whose hands it has not gone through", mutant = "WritesBack"),
            @Rule(value = "With m traitors no path has more than m + 1 hands", mutant = "CountsGenerals")},
            hints = {
                "Take the numbers in the report. To whom does your code send one letter, and how long can a path get?",
                "With m traitors a path lists at most m + 1 generals, and none of them twice.",
                "Pass a letter on only if its path has at most post.traitors() generals. Send letter.by(post.me()) once to each general "
                        + "who is neither you nor on the path."})
    @DisplayName("No letter is sent that is not needed")
    void few(Trials<Lieutenant> trials) {
        trials.ifNever("did a lieutenant pass on a letter").andOnce(trial -> {
            frugal(scripted(trial, 14, 2, Set.of(0), true, (_, to) -> to % 2 == 0));
            frugal(scripted(trial, MANY, 1, Set.of(), true, (_, _) -> true));
        }).each(trial -> {
            frugal(of(trial, true));
            Story story = of(trial, false);
            frugal(story);
            if (allLoyal(trial).letters() > 3) trial.acted();
            trials.note("Last run: " + Plural.of(story.outcome().letters(), "letter") + " among " + story.generals() + " generals.");
        });
    }

    private static void frugal(Story story) {
        int needed = 0, round = 1;
        for (int i = 0; i <= story.most(); i++) {
            round *= story.generals() - 1 - i;
            needed += round;
        }
        if (story.outcome().letters() <= needed) return;
        throw broken("too-many-letters", TOO_MANY,
                "There are " + story.generals() + " generals, and post.traitors() is " + story.most() + ".")
                .expected("at most " + Plural.of(needed, "letter"), Plural.number(story.outcome().letters()));
    }

    private static Violation wrong(String id, String headline, Story story) {
        var told = new StringBuilder("There are " + story.generals() + " generals. " + who(story.traitors(), story.order()));
        story.lies().stream().limit(8).forEach(lie -> told.append('\n').append(lie));
        if (story.lies().size() > 8) told.append("\n… and ").append(story.lies().size() - 8).append(" more lies");
        return broken(id, headline, told.toString());
    }

    /** Who the traitors are, and what the commander does. */
    static String who(TreeSet<Integer> traitors, boolean order) {
        String who = traitors.isEmpty() ? "None is a traitor. " : traitors.size() == 1 ? "General " + traitors.first() + " is a traitor. "
                : "Generals " + traitors.stream().map(String::valueOf).collect(Collectors.joining(", ")) + " are traitors. ";
        if (traitors.equals(Set.of(0))) return "The commander, general 0, is the only traitor.";
        return who + (traitors.contains(0) ? "General 0 is the commander." : "The commander, general 0, orders: " + word(order) + ".");
    }

    private static String told(Story story) {
        var told = new ArrayList<String>();
        story.outcome().attacks().forEach((general, attacks) -> told.add(general + ": " + word(attacks)));
        return String.join(", ", told);
    }

    static String word(boolean attack) {
        return attack ? "attack" : "retreat";
    }
}
