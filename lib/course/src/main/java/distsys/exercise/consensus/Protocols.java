package distsys.exercise.consensus;

import distsys.algo.consensus.Ballot;
import distsys.algo.consensus.Consensus;
import distsys.algo.consensus.Protocol;
import distsys.algo.consensus.Protocol.Configuration;
import distsys.algo.consensus.Protocol.Move;
import distsys.algo.consensus.Voter;
import distsys.algo.consensus.WaitForAll;
import distsys.exercise.EveryOrder;
import distsys.model.Keyed;
import distsys.model.Node;
import distsys.run.explore.State;
import distsys.run.explore.StateSpace;
import distsys.run.explore.Valence;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Protocols for adversaries to play: two real ones, explored, and any number of made-up ones. */
final class Protocols {

    /** Explored once; class initialisation makes it safe to share. */
    private static final class Explored {
        static final StateSpace<Voter> OF_VOTERS = rounds();
        static final Protocol ALL_OF_VOTERS = protocol(OF_VOTERS, OF_VOTERS.valence(Protocols::decision), false);
        static final Protocol VOTERS = protocol(OF_VOTERS, OF_VOTERS.valence(Protocols::decision), true), WAITERS = waiters();
        static final int[] TRUTH_OF_ALL = worked(ALL_OF_VOTERS);
    }

    private Protocols() {}

    /** Three voters from inputs 0, 1, 1. What comes after an outcome is settled is left out: there the settled value counts as decided. */
    static Protocol voters() {
        return Explored.VOTERS;
    }

    /** The same, whole. */
    static Protocol allOfVoters() {
        return Explored.ALL_OF_VOTERS;
    }

    /** The voters' states. A state's steps are in the same order as its moves in {@link #voters}. */
    static StateSpace<Voter> spaceOfVoters() {
        return Explored.OF_VOTERS;
    }

    /** Three that wait for all, from 0, 1, 1: settled from the start. */
    static Protocol waiting() {
        return Explored.WAITERS;
    }

    private static Protocol waiters() {
        StateSpace<WaitForAll> space = explored(() -> new WaitForAll(0, 1, 1), null, null);
        return protocol(space, space.valence(Protocols::decision), false);
    }

    private static StateSpace<Voter> rounds() {
        return explored(() -> new Voter(0, 1, 1), s -> decision(s) == null && Ballot.lead(s.nodes()) <= 1 && Ballot.slowest(s.nodes()) < 3,
                (node, msg) -> ((Ballot) node).ignores((Ballot.Msg) msg)).folded(Protocols::words, s -> Ballot.lead(s.nodes()) <= 1);
    }

    private static <N extends Node<?>> StateSpace<N> explored(Supplier<N> process, Predicate<State<N>> within,
            BiPredicate<Node<?>, Object> ignored) {
        return EveryOrder.explored(3, process, p -> p.withWithin(within).withIgnored(ignored)).space();
    }

    private static List<String> words(State<Voter> s) {
        int slowest = Ballot.slowest(s.nodes());
        var words = new ArrayList<String>();
        for (Voter v : s.nodes()) words.add(v.words(slowest));
        var mail = new TreeSet<String>();
        s.messages().forEach(e -> mail.add(e.from() + ">" + e.to() + " " + Ballot.words(e.message(), slowest)));
        words.addAll(mail);
        return words;
    }

    private static Integer decision(State<? extends Consensus<?>> s) {
        for (Consensus<?> p : s.nodes()) if (p.decided() != null) return p.decided();
        return null;
    }

    /** @param cut whether to stop where the outcome is settled */
    private static <N extends Consensus<?>> Protocol protocol(StateSpace<N> space, Valence<N, Integer> valence, boolean cut) {
        var numbers = new int[space.size()];
        var order = new ArrayList<Integer>(List.of(0));
        numbers[0] = 1;
        var all = new ArrayList<Configuration>();
        for (int i = 0; i < order.size(); i++) {
            int c = order.get(i);
            Integer decided = decision(space.state(c));
            if (cut && !valence.isBivalent(c)) decided = valence.of(c).iterator().next();
            var moves = new ArrayList<Move>();
            for (StateSpace.Edge e : decided == null ? space.steps(c) : List.<StateSpace.Edge>of()) {
                if (numbers[e.to()] == 0) {
                    order.add(e.to());
                    numbers[e.to()] = order.size();
                }
                moves.add(new Move(e.label().node().index(), numbers[e.to()] - 1));
            }
            all.add(new Configuration(decided == null ? -1 : decided, List.copyOf(moves)));
        }
        return new Protocol(all);
    }

    /** A made-up protocol of {@code n} configurations: moves forwards, some back, some ends that decide and some that do not. */
    static Protocol random(int n, Keyed draws) {
        var all = new ArrayList<Configuration>();
        for (int c = 0; c < n; c++) {
            boolean end = c > n / 3 && draws.nextInt(3) == 0 || c == n - 1;
            if (end) {
                all.add(new Configuration(draws.nextInt(7) == 0 ? -1 : draws.nextInt(2), List.of()));
                continue;
            }
            var moves = new ArrayList<Move>();
            for (int m = 1 + draws.nextInt(3); m > 0; m--) {
                boolean back = draws.nextInt(4) == 0;
                moves.add(new Move(draws.nextInt(3), back ? draws.nextInt(c + 1) : c + 1 + draws.nextInt(Math.min(4, n - c - 1))));
            }
            all.add(new Configuration(-1, List.copyOf(moves)));
        }
        return new Protocol(all);
    }

    /** The same moves, but something is decided in some of the configurations that have moves: another process may decide otherwise. */
    static Protocol onward(Protocol p, Keyed draws) {
        return new Protocol(p.configurations().stream()
                .map(c -> c.moves().isEmpty() || draws.nextInt(3) > 0 ? c : new Configuration(draws.nextInt(2), c.moves())).toList());
    }

    /**
     * A tree of {@code n} configurations: in one of its leaves 1 is decided, in the others 0. Whoever stops looking early does not see it.
     */
    static Protocol rare(int n, Keyed draws) {
        var moves = new ArrayList<List<Move>>();
        for (int c = 0; c < n; c++) {
            moves.add(new ArrayList<>());
            if (c > 0) moves.get(draws.nextInt(c)).add(new Move(draws.nextInt(3), c));
        }
        var leaves = IntStream.range(0, n).filter(c -> moves.get(c).isEmpty()).boxed().toList();
        int one = draws.pick(leaves);
        return new Protocol(IntStream.range(0, n)
                .mapToObj(c -> new Configuration(!moves.get(c).isEmpty() ? -1 : c == one ? 1 : 0, List.copyOf(moves.get(c)))).toList());
    }

    /**
     * From the start, the last of {@code width} moves leads into a chain of {@code depth} configurations. Only at its end can 1 be decided;
     * all other moves decide 0.
     */
    static Protocol remote(int width, int depth) {
        int zero = depth + 1, one = depth + 2;
        var all = new ArrayList<Configuration>();
        all.add(new Configuration(-1, IntStream.range(0, width).mapToObj(i -> new Move(i % 3, i < width - 1 ? zero : 1)).toList()));
        for (int c = 1; c < depth; c++) all.add(new Configuration(-1, List.of(new Move(c % 3, c + 1))));
        all.add(new Configuration(-1, List.of(new Move(0, zero), new Move(1, one))));
        all.add(new Configuration(0, List.of()));
        all.add(new Configuration(1, List.of()));
        return new Protocol(all);
    }

    /**
     * A chain of {@code length} moves that keep both values possible. In the first {@code forced} there is no choice, and one process has
     * only every fifth; then every process can always move. A network that makes up for the past starves the other two.
     */
    static Protocol uneven(int forced, int length, Keyed draws) {
        int rare = draws.nextInt(3);
        return chain(length, draws, (c, process) -> c >= forced || process == (c % 5 == 4 ? rare : (rare + 1 + c % 5 % 2) % 3));
    }

    /**
     * A chain in which every process can always move, except {@code blocked} at every third move, from number {@code phase} (counted
     * from 0). A network that takes turns, and does not make up for a missed one, starves it in one of the three phases.
     */
    static Protocol periodic(int blocked, int phase, int length, Keyed draws) {
        return chain(length, draws, (c, process) -> process != blocked || c % 3 != phase);
    }

    /** @param keeps by configuration and process, whether that move keeps both values possible */
    private static Protocol chain(int length, Keyed draws, BiPredicate<Integer, Integer> keeps) {
        int first = draws.nextInt(3), zero = length + 1, one = length + 2;
        var all = new ArrayList<Configuration>();
        for (int c = 0; c < length; c++) {
            var moves = new ArrayList<Move>();
            for (int i = 0; i < 3; i++) {
                int process = (first + i) % 3;
                moves.add(new Move(process, keeps.test(c, process) ? c + 1 : zero + draws.nextInt(2)));
            }
            all.add(new Configuration(-1, List.copyOf(moves)));
        }
        all.add(new Configuration(-1, List.of(new Move(0, zero), new Move(1, one))));
        all.add(new Configuration(0, List.of()));
        all.add(new Configuration(1, List.of()));
        return new Protocol(all);
    }

    /** What can be decided, by configuration, a bit for each value: worked out backwards, until nothing changes. */
    static int[] truth(Protocol p) {
        return p == Explored.ALL_OF_VOTERS ? Explored.TRUTH_OF_ALL : worked(p);
    }

    private static int[] worked(Protocol p) {
        int n = p.configurations().size();
        var open = new int[n];
        for (int c = 0; c < n; c++) if (p.at(c).decided() >= 0) open[c] = 1 << p.at(c).decided();
        for (boolean changed = true; changed; ) {
            changed = false;
            for (int c = n - 1; c >= 0; c--) {
                int before = open[c];
                for (Move m : p.at(c).moves()) open[c] |= open[m.to()];
                changed |= open[c] != before;
            }
        }
        return open;
    }
}
