package distsys.exercise.byzantine;

import static distsys.exercise.byzantine.OralExercise.word;
import static distsys.judge.grade.Violation.broken;

import distsys.algo.byzantine.Council;
import distsys.algo.byzantine.Council.Traitor;
import distsys.algo.byzantine.Letter;
import distsys.algo.byzantine.Lieutenant;
import distsys.algo.byzantine.OralMessages;
import distsys.algo.byzantine.Post;
import distsys.judge.grade.Property;
import distsys.judge.grade.Property.Kind;
import distsys.judge.grade.Trial;
import distsys.judge.grade.Trials;
import distsys.see.Grid;
import distsys.see.Grid.Cell;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;

/** The stages' own checks for {@link OralExercise}. They test one lieutenant at a time, so a failure shows only his letters. */
final class OralStages {

    private record Desk(int me, int generals, int traitors, List<String> sent) implements Post {
        Desk(int me, int generals, int traitors) {
            this(me, generals, traitors, new ArrayList<>());
        }

        @Override public void send(int to, Letter letter) {
            sent.add(letter + " to " + to);
        }
    }

    /** A correct lieutenant who keeps his letters. */
    private record Witness(Lieutenant loyal, List<Letter> inbox) implements Lieutenant {
        @Override public void heard(Letter letter) {
            inbox.add(letter);
            loyal.heard(letter);
        }

        @Override public boolean attacks() {
            return loyal.attacks();
        }
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Read this lieutenant's letters. Which one should he relay, and how many of them say attack?",
            "Only the commander's letter is relayed in OM(1). That letter and each relay count as one vote. Attack "
                    + "needs more than half.",
            "In `heard`, put the letter in `told`. If its path is [0], send `letter.by(post.me())` to every general "
                    + "but 0 and yourself. In `attacks`, compare twice the number of attack votes with the number of "
                    + "lieutenants."})
    @DisplayName("With one traitor, a lieutenant relays the order and follows the majority")
    void oneTraitor(Trials<Lieutenant> trials) {
        trials.each(trial -> {
            for (boolean order : new boolean[] {true, false}) {
                relays(trial, new Desk(2, 4, 1), order);
                votes(trial, 4, Set.of(3), order, (_, _) -> !order);
            }
            votes(trial, 5, Set.of(0), true, (_, to) -> to <= 2);
            votes(trial, 4, Set.of(0), true, (_, to) -> to > 1);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare the length of the last letter's path with `post.traitors()`. Who has not had that letter yet?",
            "With m traitors a path grows to m + 1 generals, and lists none of them twice.",
            "In `heard`, return after storing the letter if its path is longer than `post.traitors()`. Otherwise "
                    + "relay it to each general who is neither you nor on the path."})
    @DisplayName("A letter is relayed until its path lists m + 1 generals")
    void moreRounds(Trials<Lieutenant> trials) {
        trials.each(trial -> {
            for (int traitors : List.of(2, 1, 0)) relays(trial, new Desk(5, 7, traitors), false);
            relays(trial, new Desk(5, 10, 3), true);
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "A traitor tells the lieutenants different things. Does your code believe his letter, or ask what he told "
                    + "the others?",
            "First settle what each other lieutenant said, by a vote on his letter and its relays. Then vote on those "
                    + "results and the commander's letter.",
            "`worth` returns the stored value if the path is longer than `post.traitors()`. Otherwise it counts that "
                    + "value and `worth(of.by(g))` for each other lieutenant g not on the path. Attack needs more than half."})
    @DisplayName("With two traitors, a lieutenant first votes on what each of the others said")
    void twoTraitors(Trials<Lieutenant> trials) {
        trials.each(trial -> {
            votes(trial, 7, Set.of(5, 6), true, (_, _) -> false);
            votes(trial, 7, Set.of(0, 6), true, (_, to) -> to <= 3);
        });
    }

    /** Gives a lieutenant one letter of each round. */
    private static void relays(Trial<Lieutenant> trial, Desk desk, boolean order) {
        trial.illustrate(null);
        Lieutenant answer = trial.make(desk);
        String setting = "There are " + desk.generals + " generals, and post.traitors() is " + desk.traitors + ".";
        Grid grid = Grid.of("What general " + desk.me + " relays", setting).heads("round", List.of("he hears", "he sends"));
        for (int round = 1; round <= desk.traitors + 1; round++) {
            var letter = new Letter(IntStream.range(0, round).boxed().toList(), order);
            List<String> due = round > desk.traitors ? List.of() : IntStream.range(round, desk.generals).filter(to -> to != desk.me)
                    .mapToObj(to -> letter.by(desk.me) + " to " + to).toList();
            desk.sent.clear();
            answer.heard(letter);
            if (!desk.sent.stream().sorted().toList().equals(due)) {
                throw broken("lieutenant-not-send-right-letters", "A lieutenant does not send the right letters.",
                        setting + " General " + desk.me + " hears " + letter + ".")
                        .expected(listed(due), listed(desk.sent));
            }
            grid = grid.row("" + round, List.of(Cell.of(letter.toString()), Cell.wide(listed(due))));
        }
        Grid picture = grid;
        trial.illustrate(() -> picture);
    }

    private static String listed(List<String> letters) {
        return letters.isEmpty() ? "no letter" : String.join("; ", letters.stream().limit(12).toList());
    }

    /** Gives each loyal lieutenant the letters of a correct council. */
    private static void votes(Trial<Lieutenant> trial, int generals, Set<Integer> traitors, boolean order, Traitor lies) {
        trial.illustrate(null);
        Map<Integer, Witness> loyal = new TreeMap<>();
        Council.hold(generals, traitors.size(), traitors, order,
                post -> loyal.computeIfAbsent(post.me(), _ -> new Witness(new OralMessages(post), new ArrayList<>())), lies);
        String who = OralExercise.who(new TreeSet<>(traitors), order);
        Grid grid = Grid.of("What the loyal lieutenants hear and decide", who)
                .heads("general", List.of("rounds 1 and 2", "decision"));
        for (int me : loyal.keySet()) {
            List<Letter> inbox = loyal.get(me).inbox;
            Lieutenant answer = trial.make(new Desk(me, generals, traitors.size()));
            inbox.forEach(answer::heard);
            boolean attacks = answer.attacks();
            if (attacks != loyal.get(me).attacks()) {
                throw broken("lieutenant-miscounts-votes", "A lieutenant miscounts the votes.",
                        who + " General " + me + " has these letters:" + branches(inbox))
                        .expected(word(!attacks), word(attacks));
            }
            String early = listed(inbox.stream().limit(generals - 1L).map(Letter::toString).toList());
            grid = grid.row("" + me, List.of(Cell.wide(early), Cell.kept(word(attacks), "")));
        }
        Grid picture = grid;
        trial.illustrate(() -> picture);
    }

    /** The letters of the first two rounds, with what the third round says about them. Those that are alike share a line. */
    private static String branches(List<Letter> inbox) {
        var paths = new LinkedHashMap<String, List<String>>();
        for (Letter letter : inbox) {
            if (letter.path().size() > 2) continue;
            List<String> reports = inbox.stream().filter(l -> l.path().size() == 3 && l.path().subList(0, 2).equals(letter.path()))
                    .map(l -> word(l.attack())).toList();
            long attacks = reports.stream().filter(word(true)::equals).count();
            String relays = reports.isEmpty() ? "" : ", relayed as " + attacks + " attack, " + (reports.size() - attacks) + " retreat";
            paths.computeIfAbsent(word(letter.attack()) + relays, _ -> new ArrayList<>()).add(letter.path().toString());
        }
        var text = new StringBuilder();
        paths.forEach((said, all) -> text.append("\n" + String.join(" ", all) + (all.size() > 1 ? " each: " : ": ") + said));
        return text.toString();
    }
}
