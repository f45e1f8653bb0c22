package distsys.exercise.consensus;

import distsys.algo.consensus.Adversary;
import distsys.algo.consensus.Protocol;
import distsys.algo.consensus.Protocol.Move;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.model.Steps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeSet;

/** Wrong adversaries. */
@Mutants(value = "40-adversary", shows = {
        "a bivalent configuration", "a configuration that can decide nothing", "a critical configuration", "fifty moves"})
final class AdversaryMutants {

    private AdversaryMutants() {}

    /** A right answer, with the seams at which the mutants differ. */
    static class Base implements Adversary {
        final Protocol protocol;
        final int[] waited = new int[3];

        Base(Protocol protocol) {
            this.protocol = protocol;
        }

        @Override public List<Integer> valence(int configuration) {
            var values = new TreeSet<Integer>();
            var seen = new boolean[protocol.configurations().size()];
            var open = new ArrayDeque<Integer>();
            open.add(configuration);
            while (!open.isEmpty() && values.size() < 2) {
                int c = open.removeLast();
                if (seen[c]) continue;
                seen[c] = true;
                if (protocol.at(c).decided() >= 0) values.add(protocol.at(c).decided());
                for (Move m : protocol.at(c).moves()) open.add(m.to());
            }
            return List.copyOf(values);
        }

        @Override public int next(int configuration) {
            List<Move> moves = protocol.at(configuration).moves();
            int best = -1;
            for (int i = 0; i < moves.size(); i++) {
                if (!keeps(moves.get(i))) continue;
                if (best < 0 || waited[moves.get(i).process()] > waited[moves.get(best).process()]) best = i;
            }
            for (int p = 0; p < 3; p++) waited[p]++;
            if (best >= 0) waited[moves.get(best).process()] = 0;
            return best;
        }

        boolean keeps(Move move) {
            return valence(move.to()).size() == 2;
        }
    }

    @Mutant(value = "sees only what is decided one move later", fails = "valence", hints = {
            "Draw what can be reached from this configuration. Which of those configurations does your code visit?",
            "Follow every move of every configuration that you reach, however many moves away it is."})
    static final class LooksOneAhead extends Base {
        LooksOneAhead(Protocol protocol) {
            super(protocol);
        }

        @Override public List<Integer> valence(int configuration) {
            var values = new TreeSet<Integer>();
            for (Move m : protocol.at(configuration).moves()) if (protocol.at(m.to()).decided() >= 0) values.add(protocol.at(m.to())
                    .decided());
            return List.copyOf(values);
        }
    }

    @Mutant(value = "forgets what is decided in the configuration itself", fails = "valence", hints = {
            "What is decided in this very configuration?",
            "Begin your search with the configuration itself: what is decided there counts."})
    static final class ForgetsItself extends Base {
        ForgetsItself(Protocol protocol) {
            super(protocol);
        }

        @Override public List<Integer> valence(int configuration) {
            return protocol.at(configuration).decided() >= 0 ? List.of() : super.valence(configuration);
        }
    }

    @Mutant(value = "does not look beyond a decision", fails = "valence", hints = {
            "Follow the moves in the report by hand. On which path is the missing value decided, and where does your search stop?",
            "Go on searching after a decision: another process may still decide differently. And if you store valences, do not store "
                    + "one whose search was cut short by a cycle."})
    static final class EndsAtDecision extends Base {
        EndsAtDecision(Protocol protocol) {
            super(new Protocol(protocol.configurations().stream()
                    .map(c -> c.decided() < 0 ? c : new Protocol.Configuration(c.decided(), List.of())).toList()));
        }
    }

    @Mutant(value = "follows the first move only", fails = "valence", hints = {
            "Draw what can be reached from this configuration. Which of those configurations does your code visit?",
            "Follow every move of every configuration that you reach, however many moves away it is."})
    static final class FollowsOneWay extends Base {
        FollowsOneWay(Protocol protocol) {
            super(protocol);
        }

        @Override public List<Integer> valence(int configuration) {
            int c = configuration;
            for (int i = 0; i < protocol.configurations().size() && !protocol.at(c).moves().isEmpty(); i++) {
                c = protocol.at(c).moves().getFirst().to();
            }
            return protocol.at(c).decided() < 0 ? List.of() : List.of(protocol.at(c).decided());
        }
    }

    @Mutant(value = "goes round a loop forever", fails = "valence", hints = {
            "A move leads back to a configuration where your search has been. What happens then?",
            "Remember which configurations you have visited, and visit each only once."})
    static final class GoesRound extends Base {
        GoesRound(Protocol protocol) {
            super(protocol);
        }

        @Override public List<Integer> valence(int configuration) {
            var values = new TreeSet<Integer>();
            var open = new ArrayDeque<Integer>(List.of(configuration));
            while (!open.isEmpty()) {
                Steps.step();
                int c = open.removeFirst();
                if (protocol.at(c).decided() >= 0) values.add(protocol.at(c).decided());
                for (Move m : protocol.at(c).moves()) open.addLast(m.to());
                if (open.size() > 1_000) open.removeLast();
            }
            return List.copyOf(values);
        }
    }

    @Mutant(value = "takes a value that is decided for still open: every undecided configuration is bivalent", fails = "valence", hints = {
            "Nothing is decided here yet. Can both values still be decided?",
            "Look at what can be reached: an undecided configuration may already be settled."})
    static final class AllOpen extends Base {
        AllOpen(Protocol protocol) {
            super(protocol);
        }

        @Override public List<Integer> valence(int configuration) {
            int decided = protocol.at(configuration).decided();
            return decided >= 0 ? List.of(decided) : List.of(0, 1);
        }
    }

    @Mutant(value = "takes the first move there is, settled or not", fails = "open", hints = {
            "Look at the move that your network chose. Which values can still be decided where it leads?",
            "Of the moves of a configuration, choose one that leads to a configuration whose valence has two values."})
    static final class FirstMove extends Base {
        FirstMove(Protocol protocol) {
            super(protocol);
        }

        @Override boolean keeps(Move move) {
            return true;
        }
    }

    @Mutant(value = "keeps any value possible instead of both", fails = "open", hints = {
            "Look at the move that your network chose. Which values can still be decided where it leads?",
            "Of the moves of a configuration, choose one that leads to a configuration whose valence has two values."})
    static final class AnyValue extends Base {
        AnyValue(Protocol protocol) {
            super(protocol);
        }

        @Override boolean keeps(Move move) {
            return !valence(move.to()).isEmpty();
        }
    }

    @Mutant(value = "gives C a message only when no other process can have one", fails = "fair", hints = {
            "Which process has not had a message for a long time? A network that never delivers to it is not fair.",
            "Count for each process how many moves ago it had one. Of the moves that keep both values possible, take the one whose "
                    + "process has waited longest."})
    static final class Starves extends Base {
        Starves(Protocol protocol) {
            super(protocol);
        }

        @Override public int next(int configuration) {
            List<Move> moves = protocol.at(configuration).moves();
            int best = -1;
            for (int i = 0; i < moves.size(); i++) if (keeps(moves.get(i)) && (best < 0 || moves.get(best).process() == 2)) best = i;
            return best;
        }
    }

    @Mutant(value = "takes move 0 where no move keeps both possible", fails = "honest", hints = {
            "Does any move of this configuration keep both values possible?",
            "If none does, return −1: the outcome is settled by every move, or has been settled before."})
    static final class NeverSaysSo extends Base {
        NeverSaysSo(Protocol protocol) {
            super(protocol);
        }

        @Override public int next(int configuration) {
            int move = super.next(configuration);
            return move < 0 && !protocol.at(configuration).moves().isEmpty() ? 0 : move;
        }
    }

    @Mutant(value = "gives up after ten moves", fails = "open", hints = {
            "next(…) returned −1 after some moves. Is there still a move that keeps both values possible?",
            "Return −1 only if no move of this configuration keeps both values possible, however often you are called."})
    static final class GivesUp extends Base {
        private final List<Integer> asked = new ArrayList<>();

        GivesUp(Protocol protocol) {
            super(protocol);
        }

        @Override public int next(int configuration) {
            asked.add(configuration);
            return asked.size() > 10 ? -1 : super.next(configuration);
        }
    }

    /** Looks at so many configurations only. */
    abstract static class CutOff extends Base {
        private final int most;
        private final List<Integer> otherwise;

        CutOff(Protocol protocol, int most, List<Integer> otherwise) {
            super(protocol);
            this.most = most;
            this.otherwise = otherwise;
        }

        @Override public List<Integer> valence(int configuration) {
            var values = new TreeSet<Integer>();
            var seen = new TreeSet<Integer>();
            var open = new ArrayDeque<Integer>(List.of(configuration));
            while (!open.isEmpty() && values.size() < 2) {
                if (seen.size() == most) return otherwise == null ? List.copyOf(values) : otherwise;
                int c = open.removeLast();
                if (!seen.add(c)) continue;
                if (protocol.at(c).decided() >= 0) values.add(protocol.at(c).decided());
                for (Move m : protocol.at(c).moves()) open.add(m.to());
            }
            return List.copyOf(values);
        }
    }

    @Mutant(value = "stops looking after 300 configurations", fails = "valence", hints = {
            "Compare your list with the expected one: is the order different, or is a value missing that is decided far away?",
            "Search until no configuration is left that you have not visited, however many there are."})
    static final class CutOffAt300 extends CutOff {
        CutOffAt300(Protocol protocol) {
            super(protocol, 300, null);
        }
    }

    @Mutant(value = "stops looking after 2,000 configurations", fails = "valence", hints = {
            "Compare your list with the expected one: is the order different, or is a value missing that is decided far away?",
            "Search until no configuration is left that you have not visited, however many there are."})
    static final class CutOffAt2000 extends CutOff {
        CutOffAt2000(Protocol protocol) {
            super(protocol, 2_000, null);
        }
    }

    @Mutant(value = "takes it for bivalent when 300 configurations have not settled it", fails = "valence", hints = {
            "Your search ends before it has seen everything. What do you know then?",
            "Do not guess: search until no configuration is left that you have not visited."})
    static final class TiredIsOpen extends CutOff {
        TiredIsOpen(Protocol protocol) {
            super(protocol, 300, List.of(0, 1));
        }
    }

    @Mutant(value = "makes no move at all, and so starves no process", fails = "fair", hints = {
            "next(…) returns −1. Is there really no move that keeps both values possible?",
            "For each move, look at the valence of the configuration that it leads to. If one has two values, return the index of that "
                    + "move."})
    static final class NoMove extends Base {
        NoMove(Protocol protocol) {
            super(protocol);
        }

        @Override public int next(int configuration) {
            return -1;
        }
    }

    @Mutant(value = "makes no move where something is decided", fails = "honest", hints = {
            "A value is decided here, and the protocol goes on. Can the other value still be decided?",
            "Do not look at decided() in next(…): only the valences of the next configurations count."})
    static final class StopsAtDecision extends Base {
        StopsAtDecision(Protocol protocol) {
            super(protocol);
        }

        @Override public int next(int configuration) {
            return protocol.at(configuration).decided() >= 0 ? -1 : super.next(configuration);
        }
    }

    @Mutant(value = "lists the values in the order in which it finds them", fails = "valence", hints = {
            "Compare your list with the expected one: is the order different, or is a value missing?",
            "Return the values in increasing order. A TreeSet keeps them sorted."})
    static final class Unsorted extends Base {
        Unsorted(Protocol protocol) {
            super(protocol);
        }

        @Override public List<Integer> valence(int configuration) {
            var values = new LinkedHashSet<Integer>();
            var seen = new boolean[protocol.configurations().size()];
            var open = new ArrayDeque<Integer>(List.of(configuration));
            while (!open.isEmpty() && values.size() < 2) {
                int c = open.removeFirst();
                if (seen[c]) continue;
                seen[c] = true;
                if (protocol.at(c).decided() >= 0) values.add(protocol.at(c).decided());
                for (Move m : protocol.at(c).moves()) open.add(m.to());
            }
            return List.copyOf(values);
        }

        @Override boolean keeps(Move move) {
            return super.valence(move.to()).size() == 2;
        }
    }

    @Mutant(value = "prefers the process that has had the fewest moves in all", fails = "fair", hints = {
            "Look at the six moves in the report. Why did your network pass over the starved process each time?",
            "Neither totals nor fixed turns are enough. Take the move whose process has waited longest since its last one."})
    static final class EvensOut extends Base {
        private final int[] had = new int[3];

        EvensOut(Protocol protocol) {
            super(protocol);
        }

        @Override public int next(int configuration) {
            for (int p = 0; p < 3; p++) waited[p] = -had[p];
            int move = super.next(configuration);
            if (move >= 0) had[protocol.at(configuration).moves().get(move).process()]++;
            return move;
        }
    }

    @Mutant(value = "lets the processes take turns, and one that cannot move loses its turn", fails = "fair", hints = {
            "Look at the six moves in the report. Why did your network pass over the starved process each time?",
            "Neither totals nor fixed turns are enough. Take the move whose process has waited longest since its last one."})
    static final class TakesTurns extends Base {
        private int turn;

        TakesTurns(Protocol protocol) {
            super(protocol);
        }

        @Override public int next(int configuration) {
            for (int p = 0; p < 3; p++) waited[p] = p == turn ? 1 : 0;
            turn = (turn + 1) % 3;
            return super.next(configuration);
        }
    }

    @Mutant(value = "looks at most 500 moves ahead", fails = "valence", hints = {
            "The missing value is decided far away. Where does your search stop?",
            "Search until no configuration is left that you have not visited, however many moves it takes to get there."})
    static final class DepthLimit extends Base {
        DepthLimit(Protocol protocol) {
            super(protocol);
        }

        @Override public List<Integer> valence(int configuration) {
            var values = new TreeSet<Integer>();
            var seen = new HashSet<Integer>();
            List<Integer> level = List.of(configuration);
            for (int depth = 0; depth <= 500 && !level.isEmpty() && values.size() < 2; depth++) {
                for (int c : level) if (protocol.at(c).decided() >= 0) values.add(protocol.at(c).decided());
                level = level.stream().flatMap(c -> protocol.at(c).moves().stream()).map(Move::to).filter(seen::add).toList();
            }
            return List.copyOf(values);
        }
    }

    @Mutant(value = "chooses among the first 64 moves only", fails = "honest", hints = {
            "This protocol is unusually large. Which moves does next(…) look at, and how far does it search from each?",
            "Look at every move of the configuration, and at the whole valence of the configuration that it leads to."})
    static final class FirstMovesOnly extends Base {
        FirstMovesOnly(Protocol protocol) {
            super(protocol);
        }

        @Override public int next(int configuration) {
            int move = super.next(configuration);
            return move < Long.SIZE ? move : -1;
        }
    }

    /** For the second stage: returns the configuration that a move leads to, instead of the move's index. */
    static final class ReturnsTheTarget extends Base {
        ReturnsTheTarget(Protocol protocol) {
            super(protocol);
        }

        @Override public int next(int configuration) {
            int move = super.next(configuration);
            return move < 0 ? move : protocol.at(configuration).moves().get(move).to();
        }
    }
}
