package distsys.judge.check.txn;

import distsys.judge.check.Judgement;
import distsys.judge.check.Ruling;
import distsys.judge.check.Verdict;
import distsys.trace.History;
import distsys.trace.Shortened;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which models a history of transactions keeps and which it breaks, as Elle finds it out (Kingsbury and Alvaro, PVLDB 14(3), 2020): from what
 * was read follows who depends on whom; what goes in a circle has no order; the kinds of its edges say which models forbid it.
 */
public final class Isolation {

    /** Enough for every history of 100,000 transactions that was tried, by far. */
    public static final long STEPS = 2_000_000_000L;
    /** Those that care which appends were made at the same time, even if nobody read them. */
    private static final List<Model> SNAPSHOTS = List.of(Model.STRONG_SI, Model.STRONG_SESSION_SI, Model.SNAPSHOT_ISOLATION, Model.PARALLEL_SI,
            Model.CONSISTENT_VIEW);
    /** Steps for all kinds of circles together where versions have no known order: enough for some thousand transactions, a second or two. */
    private static final long AT_FIRST = 100_000_000;

    private final Dependencies of;
    private final Graph graph;
    private final long steps;
    private final Map<Model, Ruled> ruled = new EnumMap<>(Model.class);
    private final List<Found> found;
    private final EnumSet<Anomaly> anomalies = EnumSet.noneOf(Anomaly.class), unresolved;
    private final boolean empty;

    private Isolation(Dependencies of, Graph graph, long steps, EnumSet<Anomaly> unresolved, boolean empty) {
        this.of = of;
        this.graph = graph;
        this.steps = steps;
        this.unresolved = unresolved;
        this.empty = empty;
        found = List.copyOf(of.found);
        for (Found f : found) anomalies.add(f.anomaly());
    }

    /** Checks a history: see {@link Transaction#of}. */
    public static Isolation of(History history) {
        return of(Transaction.of(history), Assume.DEFAULT, STEPS);
    }

    /** Checks transactions that are in the order of their calls. */
    public static Isolation of(List<Transaction> transactions) {
        return of(transactions, Assume.DEFAULT, STEPS);
    }

    /**
     * Checks transactions that are in the order of their calls.
     *
     * @param assume what is granted of registers
     * @param steps  edges that may be looked at; if they do not suffice some models are neither kept nor broken
     * @throws IllegalArgumentException if two writes of one key have one value, or lists and registers are mixed
     */
    public static Isolation of(List<Transaction> transactions, Assume assume, long steps) {
        Dependencies of = Dependencies.of(List.copyOf(transactions), assume);
        Graph graph = of.edges.build();
        boolean empty = true;
        for (int e = 0; e < graph.edges() && empty; e++) empty = graph.kind[e] == Graph.PROCESS;
        var budget = new Budget(steps - graph.nodes - graph.edges());
        var search = new Search(of, graph, budget);
        search.run();
        if (!of.unordered.isEmpty()) {
            var unseen = new Unseen(of, graph, Math.min(steps, AT_FIRST));
            search.unresolved.addAll(of instanceof Lists ? unseen.ofSnapshots() : unseen.run());
        }
        return new Isolation(of, graph, steps, search.unresolved, empty);
    }

    /** The transactions that were checked. */
    public List<Transaction> transactions() {
        return of.log.transactions;
    }

    /**
     * The ww, wr and rw dependencies that the history reveals among these transactions, given by their places in {@link #transactions}.
     * There can be quadratically many, so ask about a few.
     */
    public List<Found.Step> dependencies(Set<Integer> among) {
        var steps = new ArrayList<Found.Step>();
        // A read that fits no order of the writes saw no particular version, so no write can be said to come after it.
        var misfits = new HashSet<Integer>();
        for (Found fault : found) {
            if (fault.anomaly() == Anomaly.GARBAGE || fault.anomaly() == Anomaly.INCOMPATIBLE_ORDER) misfits.addAll(fault.transactions());
        }
        for (int from : new TreeSet<>(among)) {
            for (int first = graph.start[from]; first < graph.start[from + 1]; first++) {
                if (graph.kind[first] == Graph.PROCESS || graph.kind[first] == Graph.RW && misfits.contains(from)) continue;
                var open = new ArrayDeque<>(List.of(first));
                var relays = new HashSet<Integer>();
                while (!open.isEmpty()) {
                    int last = open.remove(), to = graph.to[last];
                    if (to >= graph.transactions && relays.add(to)) {
                        for (int next = graph.start[to]; next < graph.start[to + 1]; next++) open.add(next);
                    } else if (to != from && among.contains(to)) {
                        steps.add(Sentences.step(of, from, to, graph.kind[first], graph.was[first], graph.becomes[last]));
                    }
                }
            }
        }
        return steps;
    }

    /** What is wrong, with examples: first what is wrong by itself, then circles. */
    public List<Found> found() {
        return found;
    }

    /** Which anomalies there are. Of a circle only the worst name is given. */
    public Set<Anomaly> anomalies() {
        return EnumSet.copyOf(anomalies);
    }

    /** True if nobody read what another wrote: then nothing was tested. */
    public boolean isEmpty() {
        return empty;
    }

    /** Every model that an anomaly rules out. */
    public Set<Model> ruledOut() {
        return Lattice.ruledOutBy(anomalies);
    }

    /** The weakest models that are ruled out. */
    public Set<Model> not() {
        return Lattice.weakest(ruledOut());
    }

    /** The other models that are ruled out: each implies one of {@link #not}. */
    public Set<Model> alsoNot() {
        Set<Model> out = ruledOut();
        out.removeAll(not());
        return out;
    }

    /**
     * As a check of this one model answers. It passes only if there is an order of the transactions, or of the versions, as the model
     * asks for it; finding nothing wrong is not enough.
     */
    public Verdict verdict(Model model) {
        Set<Anomaly> forbidden = Lattice.forbiddenBy(model);
        if (anomalies.stream().anyMatch(forbidden::contains)) return Verdict.FAIL;
        return proven().contains(model) ? Verdict.PASS : ruled(model).verdict;
    }

    /** What a search for an order by the model's own rule came to; a model without one is not known to be kept. */
    private record Ruled(Verdict verdict, Found shown) {}

    private Ruled ruled(Model model) {
        return ruled.computeIfAbsent(model, m -> {
            var budget = new Budget(steps / 4);
            Arrangement.Rule rule = empty ? null : switch (m) {
                case MONOTONIC_ATOMIC_VIEW -> new Visible(of, Visible.Whose.READ_EARLIER, budget);
                case READ_ATOMIC, UPDATE_ATOMIC -> new Visible(of, Visible.Whose.READ, budget);
                case CAUSAL_CERONE -> new Visible(of, Visible.Whose.CAUSES, budget);
                case CURSOR_STABILITY -> new Visible(of, Visible.Whose.OVERWRITTEN, budget);
                case PREFIX -> new Prefix(of, budget);
                default -> m.isDefinedByAnomalies() ? NoCircle.of(m, of, budget) : null;
            };
            if (rule == null) return new Ruled(Verdict.UNKNOWN, null);
            var arrangement = new Arrangement(of, graph, rule, budget);
            Verdict verdict = arrangement.exists();
            return new Ruled(verdict, verdict == Verdict.FAIL ? arrangement.last().shown().get() : null);
        });
    }

    /** What shows that the model is broken: what is wrong by itself before circles, short ones before long ones; null if nothing does. */
    public Found shows(Model model) {
        Set<Anomaly> forbidden = Lattice.forbiddenBy(model);
        Found best = null;
        for (Found f : found) if (forbidden.contains(f.anomaly()) && (best == null || f.cycle().size() < best.cycle().size())) best = f;
        return best != null ? best : ruled(model).shown;
    }

    /** The models that the history keeps for certain: those for which an order was shown to exist, and what they imply. */
    public Set<Model> kept() {
        Set<Model> out = proven();
        if (of instanceof Lists) {
            for (Model m : SNAPSHOTS) if (!out.contains(m) && verdict(m) == Verdict.PASS) out.addAll(Lattice.impliedBy(m));
        }
        out.removeAll(ruledOut());
        return out;
    }

    /** Those of them that take no further search. */
    private Set<Model> proven() {
        EnumSet<Model> out = EnumSet.noneOf(Model.class);
        if (empty) return out;
        Set<Model> broken = ruledOut();
        for (Model m : Model.values()) {
            boolean known = m.isDefinedByAnomalies() && Lattice.forbiddenBy(m).stream().noneMatch(unresolved::contains);
            if (known && !broken.contains(m)) out.addAll(Lattice.impliedBy(m));
        }
        out.removeAll(broken);
        return out;
    }

    /** The answer for one model. */
    public Judgement judgement(Model model) {
        Verdict verdict = verdict(model);
        var names = new TreeSet<String>();
        Set<Anomaly> forbidden = Lattice.forbiddenBy(model);
        for (Anomaly a : anomalies) if (forbidden.contains(a)) names.add(a.word());
        if (verdict == Verdict.FAIL && names.isEmpty()) names.add(shows(model).anomaly().word());
        String why = switch (verdict) {
            case FAIL -> shows(model).why();
            case PASS -> "no anomaly that " + name(model) + " forbids in " + transactions().size() + " transactions";
            case UNKNOWN -> empty ? "nobody read what another wrote, so nothing was tested; let transactions read more"
                    : forbidden.isEmpty() ? model.title() + " cannot be told from transactions"
                    : unresolved.stream().anyMatch(forbidden::contains) ? "the budget was spent before it was known whether there is " + words(unresolved)
                            + "; check a shorter history"
                    : "nothing was found that " + name(model) + " forbids, nor that it is kept: that is only known of histories that keep a stronger model";
        };
        return new Answer(verdict, List.copyOf(names), Shortened.of(why, Ruling.LONGEST));
    }

    private static String name(Model model) {
        return model.title().toLowerCase(java.util.Locale.ROOT);
    }

    private static String words(Collection<Anomaly> some) {
        var out = new ArrayList<String>();
        for (Anomaly a : some) out.add(a.word());
        return String.join(" or ", out);
    }

    private record Answer(Verdict verdict, List<String> anomalies, String why) implements Judgement {}
}
