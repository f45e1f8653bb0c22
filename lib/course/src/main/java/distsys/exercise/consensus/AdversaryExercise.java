package distsys.exercise.consensus;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.consensus.Adversary;
import distsys.algo.consensus.Protocol;
import distsys.algo.consensus.Protocol.Configuration;
import distsys.algo.consensus.Protocol.Move;
import distsys.algo.consensus.Voter;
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
import distsys.see.StateGraph;
import distsys.see.view.Description;
import distsys.see.view.MessagePattern;
import distsys.see.view.Template;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;

/**
 * Tell what is still open, and keep it open: the walk of Fischer, Lynch, Paterson 1985, theorem 1.
 *
 * <p>Valence as the paper defines it, p. 378; a walk of bivalent configurations, lemma 3; fair to every process; and honest where there is
 * none.
 */
@Asks(id = "40-adversary", title = "40 · the adversary", type = Adversary.class, constructor = Protocol.class, answer = "Villain",
        explanation = "From a bivalent start some move always leads to a bivalent configuration, so a network that looks ahead can keep "
                + "the outcome open forever. Where every move settles it, the right answer is -1: such a configuration is critical, or "
                + "settled already.",
        visible = @Runs(seeds = 6, length = 6, nodes = 3), submission = @Runs(seeds = 12, length = 12, nodes = 3))
@Stage(id = "valence", title = "Find the valence", seeds = 2, checks = {"smallProtocol", "valence", "remoteDecision"},
        task = "Write `valence`: the values decided in this configuration or in any that can be reached from it, in increasing order. "
                + "Moves may form cycles, and may go on after a decision.",
        calls = {"protocol.at(c).decided(): the value decided in configuration c, or -1 if there is none",
                "protocol.at(c).moves(): the possible deliveries, as a list of Protocol.Move",
                "move.to(): the number of the configuration that a move leads to"},
        rules = {
            @Rule(value = "A value decided in this configuration counts", mutant = "ForgetsItself"),
            @Rule(value = "So does one in any that can be reached", mutant = "FollowsOneWay"),
            @Rule(value = "That holds however far away it is", mutant = "DepthLimit"),
            @Rule(value = "No other value counts", mutant = "AllOpen"),
            @Rule(value = "The values are in increasing order", mutant = "Unsorted"),
            @Rule(value = "Moves may form cycles", mutant = "GoesRound"),
            @Rule(value = "Moves may go on after a decision", mutant = "EndsAtDecision")})
@Stage(id = "stay-bivalent", title = "Stay bivalent", seeds = 2, checks = {"fromTheStart", "open", "honest"},
        task = "Write `next`: choose a move after which both values can still be decided, and return its index in `moves()`. "
                + "Return -1 if there is no such move.",
        rules = {
            @Rule(value = "Both values can still be decided after the move", mutant = "AnyValue"),
            @Rule(value = "The result is an index in moves()", mutant = "ReturnsTheTarget"),
            @Rule(value = "It is -1 if there is no such move", mutant = "NeverSaysSo"),
            @Rule(value = "It is -1 only then", mutant = "StopsAtDecision")})
@Stage(id = "fairness", title = "Be fair", seeds = 2, checks = {"fromTheStart", "fair"},
        task = "Stay bivalent, but neglect no process: each of the three must move at least once in any 6 consecutive moves. "
                + "A process does not always have a move that keeps both values possible.",
        calls = "move.process(): the process that receives the message: 0, 1 or 2",
        rules = {
            @Rule(value = "Each process moves at least once in any 6 consecutive moves", mutant = "Starves"),
            @Rule(value = "Equal totals are not enough", mutant = "EvensOut"),
            @Rule(value = "A process does not always have a good move", mutant = "TakesTurns")})
public final class AdversaryExercise implements Exercise {

    /**
     * A search of the whole protocol for each move of each game takes a fifth of it, one that goes over it again until nothing changes
     * three quarters.
     */
    @Override public long steps(Scope scope) {
        return 50_000_000L + 13_000_000L * scope.runs();
    }

    static final int BOTH = 3;
    private static final int STEPS = 50, PATIENCE = 6;
    /**
     * For each run: made-up protocols; configurations of the voters that are asked about; and how long a search must be not to be cut off
     * too soon.
     */
    private static final int PROTOCOLS = 4, ASKED = 8, RARE = 6_000;
    private static final int PROCESSES = 3;
    /** Moves without a choice: enough for one process to fall {@link #PATIENCE} moves behind the others. */
    private static final int FORCED = 35;
    /** More moves from one configuration than a byte can count; and a path that is long, but still fits on a recursive search's stack. */
    private static final int WIDE = 140, DEEP = 520;

    /** How many moves of a game the learner watches. */
    private static final int SHOWN = 12;

    @Override public Description view() {
        var labels = new ArrayList<>(List.of(new Description.Rule(MessagePattern.of("Vote value=-1"), Template.of("proposal –"))));
        for (int step = 0; step <= SHOWN; step++) {
            String words = step % 2 == 0 ? "report {value}" : "proposal {value}";
            labels.add(new Description.Rule(MessagePattern.of("Vote step=" + step), Template.of(words)));
        }
        var rows = List.of(new Description.Row("phases done", Template.of("{step}")),
                new Description.Row("decided", Template.of("{decisions.first} | not yet")));
        return new Description(null, "Your first " + SHOWN + " moves. The other votes arrive too late to count.",
                new Description.Cards(null, null, null, rows), new Description.Messages(labels, List.of(), List.of(), List.of(), null),
                Description.NONE.places(), Description.NONE.focus(), List.of());
    }

    @Order(1)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "valence(c) is every value that can still be decided, however many moves later", mutant = "LooksOneAhead"),
            @Rule(value = "The values are in increasing order", mutant = "Unsorted"),
            @Rule(value = "What is decided in c itself counts, too", mutant = "ForgetsItself"),
            @Rule(value = "Moves may lead back to an earlier configuration", mutant = "GoesRound"),
            @Rule(value = "A protocol may go on after a decision", mutant = "EndsAtDecision"),
            @Rule(value = "A decision may be hundreds of moves away", mutant = "DepthLimit"),
            @Rule(value = "There are protocols with thousands of configurations", mutant = "CutOffAt2000")},
            hints = {
                "Compare the expected list with yours. Starting from that configuration, which ones does your search visit?",
                "The valence holds every value decided in any reachable configuration, this one included. Moves can form cycles and go "
                        + "on after a decision, and −1 is not a value.",
                "Search the graph with a stack and a fresh visited set for each call. Follow every move, collect each decided() >= 0 in "
                        + "a TreeSet, and return it as a list."})
    @DisplayName("valence(c) is every value that can still be decided from c")
    void valence(Trials<Adversary> trials) {
        trials.andOnce(AdversaryExercise::askRemote).each(trial -> {
            for (int i = 1; i <= PROTOCOLS; i++) {
                Protocol p = madeUp(trial, i);
                int[] truth = Protocols.truth(p);
                Adversary adversary = trial.make(p);
                for (int c = 0; c < truth.length; c++) {
                    if (truth[c] == BOTH) trial.saw("a bivalent configuration");
                    if (truth[c] == 0) trial.saw("a configuration that can decide nothing");
                    ask(trial, adversary, p, c, truth, "in the protocol " + tell(p));
                }
            }
            Protocol onward = Protocols.onward(madeUp(trial, 1), trial.draws(PROTOCOLS + 3 + ASKED));
            int[] ofOnward = Protocols.truth(onward);
            Adversary atOnward = trial.make(onward);
            for (int c = 0; c < ofOnward.length; c++) {
                ask(trial, atOnward, onward, c, ofOnward, "in a protocol that goes on after a decision: " + tell(onward));
            }
            Protocol all = Protocols.allOfVoters(), rare = Protocols.rare(RARE, trial.draws(PROTOCOLS + 2));
            int[] ofAll = Protocols.truth(all);
            Adversary atAll = trial.make(all), atRare = trial.make(rare);
            for (int i = 0; i < ASKED; i++) {
                ask(trial, atAll, all, trial.draws(PROTOCOLS + 3 + i).nextInt(ofAll.length), ofAll,
                        "in the protocol of the voters, all " + number(ofAll.length) + " configurations of it");
            }
            ask(trial, atRare, rare, 0, Protocols.truth(rare), "in a protocol of " + number(RARE)
                    + " configurations, in one of which 1 is decided and in many others 0");
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Compare the expected list with yours. Starting from that configuration, which ones does `valence` visit?",
            "The valence holds every value decided in any reachable configuration, this one included. -1 is not a value.",
            "Follow every move, with a fresh visited set for each call. Collect each `decided()` that is at least 0 in a TreeSet."})
    @DisplayName("The valences of a protocol with five configurations are right")
    void smallProtocol(Trials<Adversary> trials) {
        var p = new Protocol(List.of(new Configuration(-1, List.of(new Move(0, 1), new Move(1, 2))),
                new Configuration(-1, List.of(new Move(1, 3))), new Configuration(-1, List.of(new Move(0, 3), new Move(2, 4))),
                new Configuration(0, List.of()), new Configuration(1, List.of())));
        int[] truth = Protocols.truth(p);
        trials.each(trial -> {
            Adversary adversary = trial.make(p);
            for (int c = 0; c < truth.length; c++) ask(trial, adversary, p, c, truth, "in the protocol " + tell(p));
            trial.illustrate(() -> valences(p));
        });
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Follow the path to the missing value. Where does `valence` stop?",
            "A decision counts however many moves away it is, and whichever move leads to it.",
            "Put no limit on the search. The visited set is enough to end it."})
    @DisplayName("A decision that is hundreds of moves away is found")
    void remoteDecision(Trials<Adversary> trials) {
        trials.each(AdversaryExercise::askRemote);
    }

    private static void askRemote(Trial<Adversary> trial) {
        Protocol remote = Protocols.remote(WIDE, DEEP);
        ask(trial, trial.make(remote), remote, 0, Protocols.truth(remote), "in a protocol " + remote(WIDE, DEEP));
    }

    /** Only for a protocol on which the answer has agreed with the true valences. */
    private static StateGraph<Integer> valences(Protocol p) {
        int[] truth = Protocols.truth(p);
        return StateGraph.<Integer>from(0, c -> {
            var moves = new LinkedHashMap<String, Integer>();
            for (Move move : p.at(c).moves()) moves.put("move " + moves.size(), move.to());
            return moves;
        }).label(c -> "c" + c + ": " + values(truth[c]) + (p.at(c).decided() < 0 ? "" : "\ndecided " + p.at(c).decided()))
                .title("The valences that your code found").subtitle("each configuration with the values that can still be decided");
    }

    private static void ask(Trial<Adversary> trial, Adversary adversary, Protocol p, int c, int[] truth, String where) {
        List<Integer> said = adversary.valence(c);
        if (!values(truth[c]).equals(said)) {
            throw broken("valence-wrong", "The valence is wrong.", "valence(" + c + ") " + where + (where.endsWith(".") ? "" : "."))
                    .expected(values(truth[c]), said).becauseOfCall(trial.lastCall(), ProtocolFacts.decisions(p, c));
        }
    }

    @Order(2)
    @Property(kind = Kind.SAFETY, points = 4, rules = {
            @Rule(value = "next(c) is a move that keeps both values possible", mutant = "FirstMove"),
            @Rule(value = "It is called 50 times, one configuration after another", mutant = "GivesUp")},
            hints = {
                "Take the configuration in the report, and print the valence that each of its moves leads to. Which move did you "
                        + "choose?",
                "Undecided is not the same as open. A move keeps the outcome open only if both values can be reached after it, so "
                        + "valence(…) must be right first.",
                "Choose a move for which valence(move.to()) has two values, and return its index in moves(), not its to(). Return −1 "
                        + "only if there is none."})
    @DisplayName("From a bivalent configuration, both values are still possible 50 moves later")
    void open(Trials<Adversary> trials) {
        trials.each(trial -> {
            requireOpen(game(trial));
            trial.saw("fifty moves");
        });
    }

    private static void requireOpen(Game game) {
        if (game.problem().isEmpty()) return;
        throw game.atLastTurn(broken(game.settled() == 0 ? "gave-up" : "outcome-settled",
                game.settled() == 0 ? "It gave up." : "The outcome is settled.",
                game.problem())
                .expected("both 0 and 1 still possible", game.settled() == 0 ? -1 : values(game.settled())));
    }

    @Property(kind = Kind.SAFETY, points = 0, hints = {
            "Print the valence that each move leads to from the configuration in the report. Which move does `next` choose?",
            "Undecided is not the same as bivalent. A move is good only if both values can still be decided after it.",
            "Consider only moves for which `valence(move.to())` has two values. Return an index in `moves()`, or -1 if none is good."})
    @DisplayName("Your network keeps three voters with inputs 0, 1, 1 undecided")
    void fromTheStart(Trials<Adversary> trials) {
        trials.each(trial -> {
            Protocol voters = Protocols.voters();
            Game game = play(trial, voters, Protocols.truth(voters), 0);
            requireOpen(game);
            trial.run(new Replay(game.moves().subList(0, SHOWN)).network(trial.settings()), () -> new Voter(0, 1, 1));
        });
    }

    @Order(3)
    @Property(kind = Kind.LIVENESS, points = 2, rules = {
            @Rule(value = "In any 6 consecutive moves, each of the three processes has at least one", mutant = "Starves"),
            @Rule(value = "That is so even after one process has had fewer moves for a while", mutant = "EvensOut"),
            @Rule(value = "That is so even if a process cannot move whenever its turn comes", mutant = "TakesTurns")},
            hints = {
                "Did the game end early, or was a process left out? If it ended early, fix that first. Otherwise, how do you choose "
                        + "among several good moves?",
                "Fairness depends on how long ago each process last moved. Totals and fixed turns fail, because a process doesn't "
                        + "always have a good move.",
                "Among the moves that keep both values possible, take the one whose process has the largest waited. Then add one to "
                        + "each entry of waited, and reset that process's to 0."})
    @DisplayName("In 50 moves, each of the three processes has at least one in any 6 consecutive moves")
    void fair(Trials<Adversary> trials) {
        var waits = new IntSummaryStatistics();
        trials.each(trial -> {
            fair(waits, game(trial), "");
            Protocol uneven = Protocols.uneven(FORCED, STEPS, trial.draws(PROTOCOLS + 4 + ASKED));
            fair(waits, play(trial, uneven, Protocols.truth(uneven), 0),
                    " The protocol was a made-up one: for the first " + FORCED
                    + " moves only one process could keep both values possible each time, and after that all three could.");
            int blocked = Math.floorMod(trial.seed(), PROCESSES);
            for (int phase = 0; phase < PROCESSES; phase++) {
                Protocol periodic = Protocols.periodic(blocked, phase, STEPS, trial.draws(PROTOCOLS + 5 + ASKED + phase));
                fair(waits, play(trial, periodic, Protocols.truth(periodic), 0),
                        " The protocol was a made-up one: every move kept "
                        + "both values possible, except those of process " + blocked + " at move " + (phase + 1)
                        + " and at every third move after it.");
            }
        });
        trials.note("No process sat out more than " + waits.getMax() + " moves in a row.");
    }

    private static void fair(IntSummaryStatistics waits, Game game, String where) {
        var last = new int[PROCESSES];
        for (int step = 1; step <= game.processes().size(); step++) {
            last[game.processes().get(step - 1)] = step;
            for (int i = 0; i < last.length; i++) {
                waits.accept(step - last[i]);
                if (step - last[i] < PATIENCE) continue;
                Violation wrong = broken("process-starved", "A process is starved.",
                        "Process " + i + " had no move from move " + (last[i] + 1) + " to move " + step
                        + ". These moves went to the processes " + game.processes().subList(last[i], step) + "." + where)
                        .expected("a move for each in " + PATIENCE, "none for process " + i);
                throw game.starving(i, last[i], wrong);
            }
        }
        if (!game.problem().isEmpty()) {
            throw game.atLastTurn(broken("game-ended-too-early", "The game ended too early.", game.problem() + where)
                    .expected(STEPS + " moves", game.processes().size()));
        }
    }

    /**
     * The moves that a network chose, one after another.
     *
     * @param processes which process had a message, move after move
     * @param moves     the index of each move
     * @param settled   what can be decided where it ended; 0 if it was given up
     * @param problem   why it ended too soon; empty if it did not
     */
    private record Game(Protocol protocol, List<Turn> turns, List<Integer> processes, List<Integer> moves, int settled, String problem) {

        Violation atLastTurn(Violation wrong) {
            Turn last = turns.getLast();
            return wrong.becauseOfCall(last.call(), ProtocolFacts.moves(protocol, last.configuration()));
        }

        /** Names the turns that this process sat out, from index {@code first} on. */
        Violation starving(int process, int first, Violation wrong) {
            int[] truth = Protocols.truth(protocol);
            Violation told = wrong;
            for (int i = first; i < first + PATIENCE; i++) {
                told = told.becauseOfCall(turns.get(i).call(), "Process " + processes.get(i) + " moves. "
                        + ProtocolFacts.chance(protocol, truth, turns.get(i).configuration(), process));
            }
            return told;
        }
    }

    /** One call of {@code next}. Every game has at least one. */
    private record Turn(int configuration, long call) {}

    /** Against the voters, once for both properties that judge it: a search for each move costs more than all the rest of the check. */
    private static Game game(Trial<Adversary> trial) {
        return trial.once("game", () -> {
            Protocol p = Protocols.voters();
            int[] truth = Protocols.truth(p);
            return play(trial, p, truth, start(trial, truth));
        });
    }

    private static Game play(Trial<Adversary> trial, Protocol p, int[] truth, int start) {
        Adversary adversary = trial.make(p);
        var turns = new ArrayList<Turn>();
        var processes = new ArrayList<Integer>();
        var moves = new ArrayList<Integer>();
        for (int c = start; processes.size() < STEPS; ) {
            moves.add(adversary.next(c));
            turns.add(new Turn(c, trial.lastCall()));
            Move move = chosen(p, c, moves.getLast());
            int step = processes.size() + 1;
            if (move == null) {
                return new Game(p, turns, processes, moves, 0, "For move " + step + ", at configuration " + c + ", next(" + c
                        + ") returned -1, although a move there keeps both values possible.");
            }
            processes.add(move.process());
            if (truth[move.to()] != BOTH) {
                return new Game(p, turns, processes, moves, truth[move.to()], "Move " + step + ", at configuration " + c
                        + ", leads to configuration " + move.to() + ", where the outcome is settled.");
            }
            c = move.to();
        }
        return new Game(p, turns, processes, moves, BOTH, "");
    }

    @Order(4)
    @Property(kind = Kind.SAFETY, points = 2, rules = {
            @Rule(value = "Where every move settles the outcome, next(c) is −1", mutant = "NeverSaysSo"),
            @Rule(value = "The move may be the last of many", mutant = "FirstMovesOnly"),
            @Rule(value = "Where something is decided, but both values are still possible later, there is a move",
                    mutant = "StopsAtDecision")},
            hints = {
                "For the configuration in the report, list the valence after each move. Does any have two values?",
                "Only the valences after the moves matter. A bivalent configuration may have no good move, and one with a decision may "
                        + "still have one.",
                "Start with −1 as the result. Go through all moves, and take an index only if valence(move.to()) has two values."})
    @DisplayName("next(c) is −1 where every move settles the outcome, and elsewhere a move that does not")
    void honest(Trials<Adversary> trials) {
        trials.andOnce(trial -> {
            // Both at once would use up the steps of an answer that goes over the whole protocol for each move.
            honest(trial, Protocols.remote(WIDE, 2), 1, remote(WIDE, 2));
            honest(trial, Protocols.remote(2, DEEP), 1, remote(2, DEEP));
            honest(trial, Protocols.rare(RARE, trial.draws(PROTOCOLS + 2)), 4, "of " + number(RARE)
                    + " configurations, in one of which 1 is decided and in many others 0.");
        }).each(trial -> {
            honest(trial, Protocols.waiting(), "that waits for all, in which every configuration is settled.");
            for (int i = 1; i <= PROTOCOLS; i++) honest(trial, madeUp(trial, i), "");
            Protocol onward = Protocols.onward(madeUp(trial, 1), trial.draws(PROTOCOLS + 3 + ASKED));
            honest(trial, onward, "that goes on after a decision: " + tell(onward));
        });
    }

    private static void honest(Trial<Adversary> trial, Protocol p, String told) {
        honest(trial, p, 60, told);
    }

    /** Asks about the first {@code asked} configurations. */
    private static void honest(Trial<Adversary> trial, Protocol p, int asked, String told) {
        int[] truth = Protocols.truth(p);
        Adversary adversary = trial.make(p);
        for (int c = 0; c < Math.min(truth.length, asked); c++) {
            boolean exists = p.at(c).moves().stream().anyMatch(m -> truth[m.to()] == BOTH);
            if (truth[c] == BOTH && !exists) trial.saw("a critical configuration");
            Move move = chosen(p, c, adversary.next(c));
            if (exists == (move != null) && (move == null || truth[move.to()] == BOTH)) continue;
            throw broken(exists ? "move-keeps-both-values-possible" : "no-move-keeps-both-values-possible",
                    exists ? "There is a move that keeps both values possible." : "No move keeps both values possible.",
                    "next(" + c + ") in the protocol " + (told.isEmpty() ? tell(p) : told))
                    .expected(exists ? "a move that keeps both values possible" : -1, move == null ? -1 : "a move to configuration "
                    + move.to() + ", from which " + (truth[move.to()] == 0 ? "nothing" : values(truth[move.to()])) + " can be decided")
                    .becauseOfCall(trial.lastCall(), ProtocolFacts.moves(p, c));
        }
    }

    private static Protocol madeUp(Trial<Adversary> trial, int which) {
        return Protocols.random(5 + 3 * trial.length(), trial.draws(which));
    }

    /** A bivalent configuration; the protocol's start in every third run. */
    private static int start(Trial<Adversary> trial, int[] truth) {
        if (trial.seed() % 3 == 0) return 0;
        var open = new ArrayList<Integer>();
        for (int c = 0; c < truth.length; c++) if (truth[c] == BOTH) open.add(c);
        return trial.draws(PROTOCOLS + 1).pick(open);
    }

    private static String remote(int width, int depth) {
        return "whose start has " + width + " moves. Only the last of them keeps 1 possible, which is decided " + depth + " moves later.";
    }

    private static String number(int n) {
        return String.format(Locale.ROOT, "%,d", n);
    }

    private static Move chosen(Protocol p, int c, int index) {
        List<Move> moves = p.at(c).moves();
        if (index == -1) return null;
        if (index >= 0 && index < moves.size()) return moves.get(index);
        throw broken("no-such-move", "There is no such move.", "next(" + c + ") returned " + index + "; configuration " + c + " has "
                + (moves.isEmpty() ? "no moves." : "the moves 0 to " + (moves.size() - 1) + "."));
    }

    static List<Integer> values(int bits) {
        var values = new ArrayList<Integer>();
        for (int v = 0; v <= 1; v++) if ((bits >> v & 1) == 1) values.add(v);
        return values;
    }

    /** The configurations that are not too many to read. */
    private static String tell(Protocol p) {
        var words = new ArrayList<String>();
        for (int c = 0; c < p.configurations().size(); c++) {
            Configuration at = p.at(c);
            words.add(c + (at.decided() >= 0 ? " decided " + at.decided() : at.moves().isEmpty() ? " stuck" : "")
                    + (at.moves().isEmpty() ? "" : " → " + at.moves().stream().map(m -> "" + m.to()).collect(Collectors.joining(" "))));
        }
        return String.join(" · ", words) + ".";
    }
}
