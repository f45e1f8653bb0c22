package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.every;
import static distsys.Lab.explore;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.sketch;

import distsys.Cluster;
import distsys.ClusterView;
import distsys.Run;
import distsys.Sketch;
import distsys.algo.consensus.Ballot;
import distsys.algo.consensus.Consensus;
import distsys.algo.consensus.Decisions;
import distsys.run.Fault;
import distsys.run.explore.Envelope;
import distsys.run.explore.Label;
import distsys.run.explore.State;
import distsys.run.explore.StateSpace;
import distsys.run.explore.Valence;
import distsys.see.Chart;
import distsys.see.SpaceTime;
import distsys.see.StateGraph;
import distsys.see.Walk;
import distsys.see.play.NodeCard;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The pictures of "Consensus and FLP". */
public final class FlpFigures {

    private FlpFigures() {}

    /** A sketch of the run in which the only 0 goes from voter to voter. */
    public static StateGraph<Integer> zeroGoesRound() {
        return StateGraph.from(0, zero -> Map.of("next round", (zero + 1) % 3))
                .label(zero -> IntStream.range(0, 3)
                        .mapToObj(i -> "ABC".charAt(i) + " favours " + (i == zero ? "0 ←" : "1"))
                        .collect(Collectors.joining("\n")))
                .title("The 0 goes round and round, and no process ever decides")
                .subtitle("three processes; no crash, no lost message");
    }

    /** How the third attempt fails. */
    public static Sketch onlyOneKnewTheMajority() {
        return sketch("There was a majority for 1, but only C knew it", "A", "B", "C")
                .subtitle("the third attempt; all other messages are slow")
                .holds("A", "input 0, decides 0").holds("B", "input 1, decides 0")
                .holds("C", "input 1, decides 1")
                .arrow("B", "C", "I have 1", "C sees 1 and 1, and decides 1.")
                .arrow("B", "A", "I have 1", "A sees 0 and 1, and keeps 0.")
                .arrow("A", "B", "I have 0", "B sees 1 and 0, and takes 0.")
                .arrow("B", "A", "now 0", "A sees 0 and 0, and decides 0.")
                .arrow("A", "B", "still 0", "So does B.")
                .violation("C", "C disagrees with A and B");
    }

    /** A node that sends and collects votes. */
    public abstract static class VoterBase extends Ballot {

        /** Any input but 0 counts as 1. */
        protected VoterBase(int... inputs) {
            super(Arrays.stream(inputs).map(input -> input == 0 ? 0 : 1).toArray());
        }
    }

    /** Three voters, called A, B and C. */
    public static <N extends Ballot> Cluster<N> voters(Supplier<N> voter) {
        return cluster(3, voter).names("A", "B", "C");
    }

    /** The most rounds that a voter took to decide; 0 if none has decided. */
    private static int roundsToDecide(Run<? extends Ballot> run) {
        return run.nodes().stream().filter(voter -> voter.decided() != null)
                .mapToInt(voter -> Math.max(1, voter.round())).max().orElse(0);
    }

    /** How many runs decide, and after how many rounds. */
    public static Chart countRounds(Cluster<? extends Ballot> voters, int runs) {
        double[] rounds = voters.until(seconds(1)).seeds(1, runs).map(FlpFigures::roundsToDecide)
                .stream().filter(n -> n > 0).mapToDouble(n -> n).toArray();
        int most = (int) Arrays.stream(rounds).max().orElse(1);
        return Chart.tally("%,d of %,d runs decide".formatted(rounds.length, runs), rounds, 1, most)
                .subtitle("each run is given one second")
                .x("rounds completed by the fastest voter").y("runs");
    }

    /** Every link takes 1 ms, but A→C, C→B and B→A take longer until a time (null: forever). */
    public static <N extends Ballot> Cluster<N> ringUntil(Supplier<N> voter, Duration extra,
            Duration until) {
        var all = voters(voter).latency(constant(ms(1)));
        for (int i = 0; i < 3; i++) {
            all = all.fault(new Fault.Lag(ms(0), until, List.of(i), List.of((i + 2) % 3), extra));
        }
        return all;
    }

    /** The same, forever. */
    public static <N extends Ballot> Cluster<N> ring(Supplier<N> voter, Duration extra) {
        return ringUntil(voter, extra, null);
    }

    /** The first three rounds on the fast links of the ring. */
    public static SpaceTime drawFirstRounds(Run<? extends Ballot> run) {
        var drawn = run.spaceTime().between(ms(0), ms(6))
                .without(e -> e.isMessage() && e.to().index() != (e.from().index() + 1) % 3)
                .without(e -> e.kind() == Kind.SEND && e.time() >= ms(6).toNanos());
        for (Event e : drawn.trace().keptOfKind(Kind.SEND)) {
            if (Ballot.said(e.payload()).startsWith("report 0")) {
                drawn = drawn.mark(e.seq(), "has 0");
            }
        }
        String finding = Decisions.of(run.trace()).isEmpty()
                ? "After %,d rounds, no voter has decided".formatted(run.node(0).round())
                : "This run reaches a decision";
        return drawn.saying(vote -> Ballot.said(vote).replace("′", "")
                        .replace("proposal –", "–").replace("report 1", "1"))
                .follow("report 0", "proposal 1").withoutFields().simple()
                .subtitle("the first 6 ms, on the links A→B, B→C and C→A").title(finding);
    }

    /** A configuration in words, with rounds counted from the slowest voter. */
    private static String words(State<? extends Ballot> s) {
        int slowest = Ballot.slowest(s.nodes());
        var lines = new ArrayList<String>();
        for (int i = 0; i < s.size(); i++) lines.add(s.id(i) + " " + s.node(i).words(slowest));
        for (Envelope e : s.messages()) {
            lines.add(e.from() + "→" + e.to() + " " + Ballot.words(e.message(), slowest));
        }
        Collections.sort(lines.subList(3, lines.size()));
        return String.join("\n", lines);
    }

    /** The vote that a delivery hands over, such as "report 0". */
    private static String vote(State<? extends Ballot> s, StateSpace.Edge e) {
        Label label = e.label();
        return s.messages().stream()
                .filter(m -> m.to().equals(label.node()) && m.from().equals(label.from()))
                .filter(m -> Canon.text(m.message()).equals(label.payload()))
                .map(m -> Ballot.words(m.message(), Ballot.slowest(s.nodes())))
                .findFirst().orElse("");
    }

    /** The words on its envelope. */
    public static String envelope(State<? extends Ballot> s, StateSpace.Edge e) {
        return spelled(vote(s, e));
    }

    /** A delivery in words. */
    public static String step(State<? extends Ballot> s, StateSpace.Edge e) {
        return e.label().node() + " hears " + vote(s, e) + " from " + e.label().from();
    }

    /** The value that some process has decided; null if none has. */
    public static Integer decision(State<? extends Consensus<?>> s) {
        return s.nodes().stream().map(process -> process.decided()).filter(Objects::nonNull)
                .findFirst().orElse(null);
    }

    /**
     * What three voters can reach.
     *
     * @param rounds three rounds, up to the first decision
     * @param all the same, with configurations that differ only in round numbers merged
     * @param valence of the merged ones
     */
    public record Configurations<N extends Ballot>(StateSpace<N> rounds, StateSpace<N> all,
            Valence<N, Integer> valence) {}

    /** Tries every order of deliveries among three such voters. */
    public static <N extends Ballot> Configurations<N> allConfigurations(Supplier<N> voter) {
        StateSpace<N> rounds = explore(3, voter).names("A", "B", "C")
                .ignoring(Ballot::ignores)
                .within(s -> decision(s) == null && Ballot.lead(s.nodes()) <= 2
                        && Ballot.slowest(s.nodes()) < 3)
                .space();
        var all = rounds.folded(s -> words(s), s -> Ballot.lead(s.nodes()) <= 2);
        return new Configurations<>(rounds, all, all.valence(s -> decision(s)));
    }

    /** Where it leads if B, or else C, hears its first report in configuration c. */
    public static Map<String, Integer> firstReports(StateSpace<? extends Ballot> all, int c) {
        int voter = all.state(c).node(1).step() == 0 ? 1 : 2;
        var choices = new TreeMap<String, Integer>();
        for (var e : all.steps(c)) {
            boolean isFirstReport = all.state(c).node(voter).step() == 0
                    && all.state(e.to()).node(voter).step() > 0;
            if (isFirstReport) choices.put(e.label().node() + " hears " + e.label().from(), e.to());
        }
        return choices;
    }

    /** The tree of those first two deliveries, with the valence of each configuration. */
    public static StateGraph<Integer> drawFirstChoices(Configurations<?> found) {
        return StateGraph.from(0, c -> firstReports(found.all(), c))
                .valence(found.valence()::of).goesOn(c -> true)
                .label(c -> words(found.all().state(c)).lines().limit(3)
                        .collect(Collectors.joining("\n")))
                .title("Which values can still be decided after two deliveries?")
                .subtitle("the messages in flight are not drawn");
    }

    /** The game in which the reader chooses what arrives next. */
    public static <N extends Ballot> Walk keepBothPossible(Configurations<N> found) {
        var look = new Walk.Look<N>() {
            @Override public void card(State<N> state, int node, NodeCard card) {
                String[] parts = state.node(node).words(Ballot.slowest(state.nodes()))
                        .split("; holds ");
                card.status(spelled(parts[0]), colorOf(parts[0]))
                        .row("next", nextStep(parts[0]))
                        .row("kept for later", Arrays.stream(parts).skip(1).map(FlpFigures::spelled)
                                .toList());
            }

            @Override public String words(State<N> state, StateSpace.Edge edge) {
                return envelope(state, edge);
            }

            @Override public String color(State<N> state, StateSpace.Edge edge) {
                return colorOf(vote(state, edge));
            }
        };
        return Walk.of(found.all(), 0, s -> words(s), (s, e) -> spelled(step(s, e)),
                        found.valence(), look)
                .title("Your path through the configurations")
                .subtitle("Prevent a decision: deliver messages until your path loops.");
    }

    /** What a voter in this state does with the next vote that it hears. */
    private static String nextStep(String state) {
        String value = state.replaceAll("\\D", "");
        if (state.startsWith("reports")) return "proposes " + value + " if it hears " + value;
        if (!state.startsWith("proposes")) return "";
        return value.isEmpty() ? "adopts any value proposed"
                : "decides " + value + " if it hears " + value;
    }

    private static String spelled(String vote) {
        return vote.replace("′′", " (two rounds on)").replace("′", " (next round)");
    }

    /** The colours of the signs for 0-valent and 1-valent. */
    private static String colorOf(String vote) {
        return vote.contains("0") ? "id1" : vote.contains("1") ? "id2" : "gray";
    }

    /** Prints how many configurations are critical, and returns the prediction's option for it. */
    public static String countCritical(Configurations<?> found) {
        int bivalent = found.valence().bivalent();
        int critical = found.valence().critical().size();
        System.out.printf(
                "Of %,d configurations, %,d are bivalent, and %,d of those are critical.%n",
                found.all().size(), bivalent, critical);
        if (critical == 0) return "all";
        return Guesses.nearest(critical / (double) bivalent,
                Map.of(0, "all but a few", 0.1, "nine in ten", 0.5, "about half"));
    }

    /** The inputs of four starts, each of which differs from the last in one input. */
    public static int[][] chain() {
        return new int[][] {{0, 0, 0}, {0, 0, 1}, {0, 1, 1}, {1, 1, 1}};
    }

    /** The values that each of those starts can lead to within three rounds. */
    public static List<Set<Integer>> valences(Function<int[], ? extends Ballot> protocol) {
        return Arrays.stream(chain())
                .map(inputs -> explore(3, () -> (Ballot) protocol.apply(inputs))
                        .ignoring(Ballot::ignores)
                        .within(s -> decision(s) == null && every(s, voter -> voter.round() < 3))
                        .space().valence(s -> decision(s)).of(0))
                .toList();
    }

    /** The four starts, with these valences. */
    public static StateGraph<Integer> starts(List<Set<Integer>> valences) {
        boolean hasBivalent = valences.stream().anyMatch(values -> values.size() > 1);
        return StateGraph.from(0, FlpFigures::nextStart)
                .label(c -> Arrays.stream(chain()[c]).mapToObj(Integer::toString)
                        .collect(Collectors.joining(", ", "inputs ", "")))
                .valence(valences::get).goesOn(c -> true)
                .title(hasBivalent ? "On the way from all 0 to all 1 lies a bivalent start"
                        : "None of these starts is bivalent")
                .subtitle("here an arrow changes one input and is not a delivery; "
                        + "three rounds searched");
    }

    private static Map<String, Integer> nextStart(int start) {
        return start == 3 ? Map.of() : Map.of("change " + "CBA".charAt(start), start + 1);
    }

    /** A configuration that the proof supposes. */
    private record Imagined(String words, Set<Integer> valence, Map<String, Imagined> steps) {}

    private static Imagined settled(String when, int value) {
        return new Imagined("m " + when + ":\nsettled on " + value, Set.of(value), Map.of());
    }

    private static StateGraph<Imagined> drawImagined(Imagined first) {
        return StateGraph.from(first, c -> new TreeMap<>(c.steps())).label(Imagined::words)
                .valence(Imagined::valence).goesOn(c -> true);
    }

    /** If there is no detour, one delivery changes the value on which a message settles. */
    public static StateGraph<?> tippingPoint() {
        var tipping = new Imagined("tipping point", Set.of(0, 1),
                Map.of("m", settled("before x", 0), "x, then m", settled("after x", 1)));
        var first = new Imagined("m is in flight", Set.of(0, 1),
                Map.of("m", settled("at once", 0), "others", tipping));
        return drawImagined(first).title("One delivery, x, changes the value on which m settles")
                .subtitle("a sketch, supposing that there is no detour; the arrows are deliveries");
    }

    /** The second case of the proof, in which one process receives both messages. */
    public static StateGraph<?> othersCannotTell() {
        var withoutP = new Imagined("the others\ndecide 0", Set.of(0), Map.of());
        var replayed = new Imagined("the others\nstill decide 0", Set.of(1), Map.of());
        var withP = new Imagined("settled on 1", Set.of(1),
                Map.of("p’s messages are slow", replayed));
        var tipping = new Imagined("tipping point", Set.of(0, 1),
                Map.of("p falls silent", withoutP, "p gets x, then m", withP));
        return drawImagined(tipping).violation("impossible", replayed::equals)
                .title("The others cannot tell what p has received")
                .subtitle("they hear nothing new from p, "
                        + "so they take the same steps on both paths");
    }

    /** Gives the votes in a picture their names. */
    public static ClusterView described(ClusterView plain) {
        var view = plain.row("input", "input").row("decided", "{decisions.first} | not yet")
                .label("Vote value=-1", "proposal –");
        for (int phase = 0; phase < 8; phase++) {
            String words = phase % 2 == 0 ? "report {value}" : "proposal {value}";
            view = view.label("Vote step=" + phase, words);
        }
        return view.label("Decided", "decided {value}");
    }
}
