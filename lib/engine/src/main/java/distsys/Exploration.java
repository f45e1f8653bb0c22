package distsys;

import distsys.model.Client;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.results.OwnCode;
import distsys.run.Fault;
import distsys.run.Prints;
import distsys.run.Script;
import distsys.run.explore.Asker;
import distsys.run.explore.Claim;
import distsys.run.explore.Explored;
import distsys.run.explore.Explorer;
import distsys.run.explore.Finding;
import distsys.run.explore.Monitor;
import distsys.run.explore.Network;
import distsys.run.explore.Program;
import distsys.run.explore.Scope;
import distsys.run.explore.State;
import distsys.run.explore.StateSpace;
import distsys.run.explore.Valence;
import distsys.run.explore.search.Retracing;
import distsys.running.Patience;
import distsys.see.Listing;
import distsys.see.Shown;
import distsys.see.SpaceTime;
import distsys.see.touch.ErrorViews;
import distsys.see.touch.Experiment;
import distsys.trace.Canon;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Orders;
import distsys.trace.Plural;
import distsys.trace.Trace;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Every run that a system can have, as a value: what may happen is set by the first half of the methods, each of which gives a new
 * exploration; the second half says what was found, and explores when it is first asked. Without settings every message arrives
 * once, in any order, nobody crashes, and timers fire in any order.
 *
 * <p>Each draw from {@code random()} takes every possible value, except {@code random().delay(least, most)}. A handler with more than
 * 100,000 combinations or more than 1,000 draws is rejected. Work for a disk or a processor ends in the order in which it was requested,
 * however long it takes. A message to a node that is down may wait for the restart, or arrive earlier and be lost. The iteration order of a
 * hash set or a heap is part of a node's state, as it is in a run.
 *
 * @param <N> the class of its nodes
 */
public final class Exploration<N extends Node<?>> implements Shown {

    private final Program<N> program;
    private Explored<N> explored;
    /** Repeats each run that was found. The simulator cannot: its events and digest differ from the explorer's. */
    private Map<Trace, Runnable> repeats;

    /** Whether {@link #crashes} was called, even with 0. */
    private final boolean hasCrashBudget;

    private Exploration(Program<N> program, boolean hasCrashBudget) {
        this.program = program;
        this.hasCrashBudget = hasCrashBudget;
    }

    static <N extends Node<?>> Exploration<N> of(int n, Supplier<? extends N> factory) {
        if (n < 1) throw new IllegalArgumentException("a system needs at least one node, not " + n);
        return new Exploration<>(Program.of(Scope.DEFAULT, ids(n, List.of()), Collections.nCopies(n, factory)), false);
    }

    private static List<NodeId> ids(int n, List<String> names) {
        var ids = new ArrayList<NodeId>();
        for (int i = 0; i < n; i++) ids.add(i < names.size() ? new NodeId(i, names.get(i)) : NodeId.of(i));
        return ids;
    }

    // ------------------------------------------------------------------ what is explored

    /** Adds {@code n} more nodes, which may be of another class. They come after those already there, and every claim sees them. */
    @SuppressWarnings("unchecked")
    public Exploration<Node<?>> with(int n, Supplier<? extends Node<?>> factory) {
        if (program.factories().getLast() instanceof Asker.Maker) throw new IllegalStateException("call commands(…) once, after with(…) and client(…): it may ask any node that is there");
        return set(((Program<Node<?>>) program).withMore(n, factory));
    }

    /** Adds a client that runs {@code script}, again and again from its beginning; so it may use nothing that changes. See {@link Script} for crashes. */
    public Exploration<Node<?>> client(String name, Consumer<? super Client> script) {
        var grown = with(1, () -> new Script(script));
        var names = new ArrayList<>(grown.program.ids().stream().map(NodeId::name).toList());
        names.set(names.size() - 1, name);
        return grown.names(names.toArray(String[]::new));
    }

    /** Names the nodes, from the first on; the others keep their names. */
    public Exploration<N> names(String... names) {
        Cluster<N> checked = cluster().names(names);                // says what is wrong with a name
        return set(program.withIds(checked.ids()));
    }

    /**
     * Every order of faults instead of every order of messages: a step is one timer, command, crash or restart, perhaps while links are
     * cut, and then the network settles, which is to say that all messages arrive in the order in which they were sent, answers
     * included, until none is left. So long stories are found that are out of reach otherwise, but none in which a message overtakes
     * another. Claims are judged after every message.
     *
     * <p>Each step tries:
     * <ul>
     * <li>every pending timer, within {@link #timeouts} and {@link #timersInOrder}, and every one of the {@link #commands}
     * <li>every cut, which lasts until the network has settled. With up to five servers, that is every partition into two groups. With
     *     more, it is every partition that isolates one server. There are also one-way cuts, in which a server can send but receives
     *     nothing. {@link #cuts} limits them.
     * <li>with {@link #crashes}, a crash of an idle node, or at most one crash while the network settles, after any handler but never
     *     inside one
     * <li>with {@link #restarts}, the restart of any crashed node, as a separate step
     * </ul>
     *
     * <p>{@link #alwaysPossibly} is checked only in settled states, and {@link #eventually} is rejected. If a step takes more than 10,000
     * messages, the explorer assumes that the network never settles, and the result shows how that step began.
     *
     * <p>The messages of one handler arrive in the order of their receivers' indices. With {@link #symmetric}, those are the indices in one
     * of the states that count as the same. Draw delays with {@code random().delay(least, most)}. Any other draw that changes only a delay
     * adds no states, but its handler runs once for each value.
     *
     * <p>To start in the middle of a story, give the nodes their state in the constructor, or through messages that they handle in
     * {@code start()}. The messages that nodes send when they start arrive in a separate step.
     */
    public Exploration<N> settling() {
        return scope(program.scope().withSettling(true));
    }

    /** With {@link #settling()}, links are cut in up to {@code n} steps of a run; without this in any of them. */
    public Exploration<N> cuts(int n) {
        return scope(program.scope().withCuts(n));
    }

    /**
     * A client that asks any node for any of these, whenever it likes, up to {@code times} times in a run, and heeds no answer. It is the
     * last of the nodes' {@code members()}, but is not in a server's {@code group()}. Claims do not see it.
     *
     * @param times {@link Scope#ANY} for no limit
     */
    @SuppressWarnings("unchecked")
    public Exploration<N> commands(int times, Object... commands) {
        if (commands.length == 0) throw new IllegalArgumentException("commands(" + times + ", …) needs the messages that the client may send, such as new Put(\"x\", 1)");
        if (times < Scope.ANY) throw new IllegalArgumentException("a client asks at least 0 times, or " + Scope.ANY + " for no limit, not " + times);
        int servers = program.ids().size();
        var asker = new Asker.Maker(servers, times, List.of(commands));
        var grown = (Exploration<N>) (Exploration<?>) with(1, asker);
        var names = new ArrayList<>(grown.program.ids().stream().map(NodeId::name).toList());
        names.set(servers, "client");
        return grown.names(names.toArray(String[]::new));
    }

    /** Messages of one link arrive in the order they were sent. */
    public Exploration<N> fifo() {
        return network(Network.FIFO);
    }

    /** Every message may arrive any number of times: what was ever sent stays on its way. */
    public Exploration<N> duplicating() {
        return network(Network.DUPLICATING);
    }

    private Exploration<N> network(Network network) {
        if (program.scope().network() != Network.UNORDERED && program.scope().network() != network) {
            throw new IllegalStateException("a network is either fifo() or duplicating(); to double messages on FIFO links, use duplicates(n)");
        }
        return scope(program.scope().withNetwork(network));
    }

    /**
     * Up to {@code n} crashes in a run: between two handlers, where each unsynced write may be lost or not, and inside a handler, after any of
     * its sends and syncs, where all unsynced writes are lost. That includes {@code start()}, so a node may crash before it sends anything.
     *
     * <p>Each write or deletion is atomic: only the simulator has torn writes. {@link #crashesBetween}, {@link #settling} and
     * {@link #symmetric} leave out the crashes inside handlers.
     */
    public Exploration<N> crashes(int n) {
        return new Exploration<>(program.withScope(program.scope().withCrashes(n)), true);
    }

    /**
     * Only the nodes with these indices may crash, as in {@link distsys.run.FaultModel#crashing}; {@link #crashes} still says how often.
     *
     * @throws IllegalArgumentException if there are none
     */
    public Exploration<N> crashing(List<Integer> nodes) {
        if (nodes.isEmpty()) throw new IllegalArgumentException("crashing(…) needs at least one node; for no crash, leave out crashes(n)");
        return scope(program.scope().withCrashing(nodes));
    }

    /** Nodes crash between handlers only: fewer states, but an answer that is sent before it is saved is not found out. */
    public Exploration<N> crashesBetween() {
        return scope(program.scope().withCrashesBetween(true));
    }

    /** Up to {@code n} crashed nodes start again: a new instance, the old disk. */
    public Exploration<N> restarts(int n) {
        return scope(program.scope().withRestarts(n));
    }

    /** Up to {@code n} messages are lost in a run. */
    public Exploration<N> losses(int n) {
        return scope(program.scope().withLosses(n));
    }

    /** Up to {@code n} messages of a run are doubled. */
    public Exploration<N> duplicates(int n) {
        return scope(program.scope().withDuplicates(n));
    }

    /** Up to {@code n} timers fire in a run; without this any number. What would come about by a further one is then not known. */
    public Exploration<N> timeouts(int n) {
        return scope(program.scope().withTimeouts(n));
    }

    /** A node's timer waits for those that were set before it and for no longer; without this timers fire in any order. */
    public Exploration<N> timersInOrder() {
        return scope(program.scope().withTimersFifo(true));
    }

    /**
     * Each node's clock stands at 0 and advances up to {@code steps} times by a millisecond; without this {@code now()} is refused.
     *
     * <p>A verdict that depends on the number of steps says so.
     */
    public Exploration<N> clock(int steps) {
        return scope(program.scope().withClock(steps));
    }

    /** Runs of up to {@code steps} steps. If none can be longer, that changes nothing. */
    public Exploration<N> depth(int steps) {
        return scope(program.scope().withDepth(steps));
    }

    /**
     * A delivery or timer that changes nothing and sends nothing is a step, too. Without this such a message stays in flight.
     *
     * <p>Even without this setting, such a step counts in four cases. If a claim is the reason, the first line of the result says so.
     * <ul>
     * <li>If a claim or {@link #within} reads {@link State#messages}, all of them count.
     * <li>If the {@link #monitor} observes it, it counts.
     * <li>If a handler draws a random number, its step counts if a different draw would have an effect.
     * <li>With {@link #eventually} or {@link #alwaysPossibly}, timers count, and so do messages that may come too early. Such a message
     *     might have had an effect later, but it is consumed when it arrives.
     * </ul>
     */
    public Exploration<N> noOps() {
        return scope(program.scope().withNoOps(true));
    }

    /**
     * After so many states no deeper level is begun. If not set: {@value Scope#STATES}, or fewer if the heap has less than 1.2 GB.
     *
     * <p>With a smaller heap, the default is one state per 400 bytes.
     *
     * <p>A level that was begun is finished, so the count can end up above the budget. However, a level is dropped if it would go beyond
     * both three times the budget and a million states. If large states fill the heap first, the exploration stops there and says so.
     */
    public Exploration<N> budget(long states) {
        return scope(program.scope().withStates(states));
    }

    /** If the budget does not suffice, {@code runs} random runs go on from the start: they may find something and prove nothing. */
    public Exploration<N> sample(int runs) {
        return scope(program.scope().withSamples(runs));
    }

    /** How many threads; what is found does not depend on it. */
    public Exploration<N> threads(int n) {
        return scope(program.scope().withThreads(n));
    }

    /** Remembers of the past what a claim needs, as part of the state. */
    public Exploration<N> monitor(Monitor<?, ?> monitor) {
        if (program.monitor() != null) throw new IllegalStateException("an exploration has one monitor; let it remember what all claims need");
        return set(program.withMonitor(monitor));
    }

    /**
     * Does not go on from states in which {@code goOn} is false; they are counted. Where there are such, nothing is exhaustive: claims
     * for every state are answered for those inside and those a step outside, and what must come about often cannot be.
     */
    public Exploration<N> within(Predicate<State<N>> goOn) {
        return set(program.withWithin(goOn));
    }

    /**
     * Throws away messages that their receiver will never look at again, such as those of a round that is over for it. What is left
     * is the same system with fewer states; {@code ignores} must be right, now and for ever after.
     *
     * @param <M> what the nodes say to each other
     */
    @SuppressWarnings("unchecked")
    public <M> Exploration<N> ignoring(BiPredicate<? super N, ? super M> ignores) {
        BiPredicate<Node<?>, Object> ignored = (node, message) -> ignores.test((N) node, (M) message);
        return set(program.withIgnored(ignored));
    }

    /**
     * Nodes of these classes (none given: of every class) can change places, so states that differ only in which of them is called
     * what are taken for one: fewer states, by up to a factor of 6 for three such nodes and 5,040 for seven. That the program treats
     * them alike is proven on the way, and refused with a sentence where it does not: where it looks at an index, at the order of ids,
     * or hides an id in a number. Claims and valences must name no node: up to five such nodes that is checked for all their orders, of
     * more for every two exchanged and for others that are drawn. The runs that are shown are real runs.
     *
     * <p>Crashes inside handlers are left out, as with {@link #crashesBetween}.
     */
    public Exploration<N> symmetric(Class<?>... kinds) {
        return set(program.withSymmetric(List.of(kinds)));
    }

    /** It holds in every state. */
    public Exploration<N> always(String name, Predicate<State<N>> holds) {
        return claim(name, Claim.Kind.ALWAYS, holds);
    }

    /** It holds in at least one state. */
    public Exploration<N> sometimes(String name, Predicate<State<N>> holds) {
        return claim(name, Claim.Kind.SOMETIMES, holds);
    }

    /**
     * On every fair run it holds sooner or later: fair means that no message and no timer is kept waiting for ever. A timer that is set
     * again before it fires begins to wait anew. Faults and restarts need not happen.
     *
     * <p>This is weak fairness. With {@link #duplicating}, a message must arrive once, but not twice, so a claim that depends on the second
     * arrival is not known. A counterexample may end in a loop. The path to the loop is as short as possible, but the loop itself is not
     * minimized.
     */
    public Exploration<N> eventually(String name, Predicate<State<N>> holds) {
        return claim(name, Claim.Kind.EVENTUALLY, holds);
    }

    /** From every state some run leads to a state in which it holds. */
    public Exploration<N> alwaysPossibly(String name, Predicate<State<N>> holds) {
        return claim(name, Claim.Kind.ALWAYS_POSSIBLY, holds);
    }

    private Exploration<N> claim(String name, Claim.Kind kind, Predicate<State<N>> holds) {
        if (name == null || name.isBlank()) throw new IllegalArgumentException("a claim needs a name, by which its result is asked for");
        if (holds == null) throw new IllegalArgumentException("the claim \"" + name + "\" needs a condition, such as s -> s.messages().isEmpty()");
        if (program.claims().stream().anyMatch(c -> c.name().equals(name))) throw new IllegalArgumentException("there are two claims called \"" + name + "\"");
        var all = new ArrayList<>(program.claims());
        all.add(new Claim<>(name, kind, holds));
        return set(program.withClaims(all));
    }

    /** A level in which the reader is the network, and tries to break this exploration's one claim. */
    public GameLevel<N> play() {
        return new GameLevel<>(program);
    }

    Program<N> program() {
        return program;
    }

    Scope scope() {
        return program.scope();
    }

    /** The same in a scope whose number of crashes is meant as it is. */
    Exploration<N> varied(Scope scope) {
        return new Exploration<>(program.withScope(scope), true);
    }

    private Exploration<N> scope(Scope scope) {
        return set(program.withScope(scope));
    }

    private <M extends Node<?>> Exploration<M> set(Program<M> other) {
        return new Exploration<>(other, hasCrashBudget);
    }

    // ------------------------------------------------------------------ what was found

    /** Explores, unless that was done already. */
    public Exploration<N> run() {
        explored();
        return this;
    }

    /** Everything that was found, as data. */
    public Explored<N> explored() {
        if (explored == null) {
            if (!hasCrashBudget && (scope().restarts() > 0 || scope().crashing() != null)) {
                throw new IllegalStateException((scope().restarts() > 0 ? "restarts(n)" : "crashing(…)") + " has no effect while no node crashes; add crashes(n)");
            }
            var far = new Far();
            try (var _ = Prints.leftOut("while all orders were tried"); var patience = Patience.with(far::words)) {
                explored = Explorer.explore(program, far);
                repeats = far.repeats;
            }
        }
        return explored;
    }

    /** How far an exploration is, and which runs it has found. */
    static final class Far implements Explorer.Listener, Retracing {
        private record Level(int depth, long states, long frontier) {}
        private volatile Level at = new Level(0, 0, 0);
        private final Map<Trace, Runnable> repeats = new IdentityHashMap<>();

        @Override public void traced(Trace run, Runnable again) {
            repeats.put(run, again);
        }

        @Override public void level(int depth, long states, long frontier) {
            at = new Level(depth, states, frontier);
        }

        String words(long seconds) {
            Level l = at;
            return String.format(Locale.ROOT, "exploring: %,d states found after %,d s, %,d a second; at depth %d, from which %,d states go on",
                    l.states, seconds, l.states / seconds, l.depth, l.frontier);
        }
    }

    /** How many distinct states there are. */
    public long states() {
        return explored().states();
    }

    /** How many steps, those to known states and the start included. */
    public long generated() {
        return explored().generated();
    }

    /** States on the longest of the shortest ways from the start to a state, the start included. */
    public int depth() {
        return explored().depth();
    }

    /** Whether every state of the scope was found. */
    public boolean isExhaustive() {
        return explored().coverage() == Explored.Coverage.EXHAUSTIVE;
    }

    /** Whether a claim holds in the whole scope; false, too, if that is not known. */
    public boolean holds(String claim) {
        return finding(claim).verdict() == Finding.Verdict.HOLDS;
    }

    /** What became of a claim. */
    public Finding finding(String claim) {
        requireNoError();
        for (Finding f : explored().findings()) if (f.claim().equals(claim)) return f;
        throw new IllegalArgumentException("nothing was claimed as \"" + claim + "\"; there is " + program.claims().stream().map(Claim::name).toList());
    }

    /** Whether a handler or a claim's condition threw an exception or broke a rule, which ends the exploration: see {@link #failure}. */
    public boolean hasError() {
        return explored().failure() != null;
    }

    /**
     * Whether some claim was found to fail. One that is not known, because not every state was explored, does not count.
     *
     * @throws IllegalStateException if it {@linkplain #hasError has an error}
     */
    public boolean hasViolation() {
        requireNoError();
        return first(Finding.Verdict.FAILS) != null;
    }

    private Finding first(Finding.Verdict verdict) {
        return explored().findings().stream().filter(f -> f.verdict() == verdict).findFirst().orElse(null);
    }

    /**
     * This exploration, if it has no error and every claim holds.
     *
     * @throws Run.NodeFailure if it has an error or a claim fails, with the shortest run that shows it; or if a claim is not known.
     *                         Without claims, it throws if the budget has ended the search, or if the code uses real time
     */
    public Exploration<N> orThrow() {
        Explored.Failure error = explored().failure();
        if (error != null) throw withView(new Run.NodeFailure(error.sentence() + shortest(error.trace()), error.cause()));
        Finding fails = first(Finding.Verdict.FAILS), open = first(Finding.Verdict.OPEN);
        if (fails != null) throw new Run.NodeFailure(line(fails) + shortest(fails.trace()), null);
        if (explored().findings().isEmpty() && !explored().doubt().isEmpty()) {
            throw new Run.NodeFailure("Cannot tell whether a handler can fail (" + explored().doubt() + ").", null);
        }
        if (open == null) return this;
        throw new Run.NodeFailure(line(open) + " Explore further, or accept a partial search by asking hasViolation() instead.", null);
    }

    /** The same, and the shortest run is saved in {@code folder} as a page with the cluster view, which the exception's message names. */
    public Exploration<N> orThrow(Path folder) {
        return orThrow(folder, UnaryOperator.identity());
    }

    /** The same with a description of the view: {@code orThrow(folder, view -> view.colour("role"))}. */
    public Exploration<N> orThrow(Path folder, UnaryOperator<ClusterView> description) {
        try {
            return orThrow();
        } catch (Run.NodeFailure failure) {
            Finding fails = first(Finding.Verdict.FAILS);
            Trace run = hasError() ? explored().failure().trace() : fails == null ? null : fails.trace();
            if (run == null) throw failure;
            throw FailurePage.saved(failure, folder, "counterexample",
                    () -> description.apply(hasError() ? errorView() : view(fails.claim())));
        }
    }

    private static String shortest(Trace run) {
        return run == null ? "" : "\nThe shortest run: " + Listing.of(run).text().stripTrailing();
    }

    /** The {@linkplain #hasError error}, in one sentence; empty if there is none, even if a claim is violated. */
    public String failure() {
        return hasError() ? explored().failure().sentence() : "";
    }

    private void requireNoError() {
        if (hasError()) throw withView(new IllegalStateException(failure()));
    }

    private RuntimeException withView(RuntimeException error) {
        return hasFailingLine() ? ErrorViews.attach(error, () -> errorView().debug()) : error;
    }

    private boolean hasFailingLine() {
        return hasError() && OwnCode.showsFailure(explored().failure().trace()) && errorView().hasCode();
    }

    /** The run that leads to the error, which must have one. */
    private ClusterView errorView() {
        return viewOf(explored().failure().trace()).title(failure());
    }

    private ClusterView viewOf(Trace run) {
        StateSpace<N> space = explored().space();
        var view = new ClusterView(run, List.of()).subtitle(explored().scope());
        if (!repeats.containsKey(run)) return view;
        return view.repeatable(OwnCode.isIn(space.starts().isEmpty() ? List.of() : space.state(0).nodes()), repeats.get(run));
    }

    /** The shortest run that shows what became of a claim: a counterexample, or for {@code sometimes} an example. */
    public Trace trace(String claim) {
        Trace trace = finding(claim).trace();
        if (trace == null) throw new IllegalStateException("there is no run to show for \"" + claim + "\": " + finding(claim).sentence());
        return trace;
    }

    /**
     * That run, done by the simulator.
     *
     * @throws IllegalStateException if it ends otherwise there: what time it is, the simulator says and not the run
     */
    public Run<N> replay(String claim) {
        Trace found = trace(claim);
        Run<N> run = cluster().replay(found).refuting(finding(claim).verdict() == Finding.Verdict.FAILS ? line(finding(claim)) : "");
        for (int i = 0; i < run.nodes().size(); i++) {
            if (run.node(i) instanceof Script) continue;                       // how far a script is stands in no field
            Map<String, String> here = fieldsAtEnd(found, found.nodes().get(i)), there = here.isEmpty() ? here : Canon.fields((Node<?>) run.node(i));
            here.forEach((field, value) -> {
                if (there.containsKey(field) && !there.get(field).equals(value)) throw new IllegalStateException("the simulator does not end this run as the explorer does: " + field + " is "
                        + there.get(field) + " there and " + value + " here" + (program.scope().clock() == Scope.ANY ? "" : "; with clock(n) the explorer chooses when a clock advances, and a run says nothing of it"));
            });
        }
        Node<?> last = run.nodes().getLast();
        return run.first(run.nodes().size() - (last instanceof Asker ? 1 : 0), new Counterexample<>(program, claim, found));
    }

    /**
     * The run of {@link #spaceTime}, to be touched: which one change would have saved it? Messages and timers take as long as in the
     * explorer's run, one millisecond for each step; where a change leads beyond that run, the simulator goes on. A claim made with
     * {@code always} is judged again, unless there is a monitor.
     *
     * @throws IllegalStateException if there is no such run, or if the simulator cannot follow it
     */
    public Touch<N> touch(String claim) {
        Run<N> run = replay(claim);
        if (run.with().claims().containsValue(true)) {
            throw new IllegalStateException("“" + claim + "” does not fail when the simulator follows this run, so it cannot be touched;"
                    + " spaceTime(…) shows it");
        }
        return new Touch<>(run, spaceTime(claim), ".replay(" + Canon.text(claim) + ")");
    }

    /** Of a node that is down there are none. */
    private static Map<String, String> fieldsAtEnd(Trace trace, NodeId node) {
        var fields = new TreeMap<String, String>();
        for (Event e : trace.events()) {
            if (!node.equals(e.node())) continue;
            if (e.kind() == Kind.CRASH) fields.clear();
            fields.putAll(trace.changes().getOrDefault(e.seq(), Map.of()));
        }
        return fields;
    }

    /** That run, drawn, with the claim at its last step. */
    public SpaceTime spaceTime(String claim) {
        Finding f = finding(claim);
        Trace trace = trace(claim);
        BigInteger orders = orders(claim);
        SpaceTime picture = SpaceTime.of(trace).title(title(f)).subtitle(explored().scope() + (orders == null ? "" : String.format(Locale.ROOT, "; stands for %,d %s", orders, orders.equals(BigInteger.ONE) ? "order" : "orders")));
        Event last = lastStep(trace);
        if (last == null) return picture;
        return f.verdict() == Finding.Verdict.FAILS ? picture.violation(last.seq(), "fails: " + f.claim())
                : picture.mark(last.seq(), f.claim());
    }

    /** That run in the cluster view. A reader can change it wherever {@link #touch} works. */
    public ClusterView view(String claim) {
        Finding f = finding(claim);
        Trace trace = trace(claim);
        var view = viewOf(trace).title(title(f))
                .changeable((changes, withFields) -> followed(claim, changes, withFields), ".replay(" + Canon.text(claim) + ")");
        Event last = lastStep(trace);
        if (last == null) return view;
        return f.verdict() == Finding.Verdict.FAILS ? view.violation(last::equals, "This violates “" + f.claim() + "”.")
                : view.mark(last::equals, f.claim());
    }

    /**
     * That run beside your code, at its last step. If a handler has failed, it is the shortest run to that failure instead.
     *
     * @throws IllegalStateException if there is no run to show, or if the source of the nodes is not known
     */
    public ClusterView debug(String claim) {
        return (hasFailingLine() ? errorView() : view(claim)).debug();
    }

    /** The result as a picture, whatever it is: the first counterexample in the cluster view, or else a table of what was covered. */
    public Shown verdict() {
        return verdict(UnaryOperator.identity());
    }

    /** The same, with a description for the counterexample: {@code verdict(view -> view.colour("role"))}. */
    public Shown verdict(UnaryOperator<ClusterView> description) {
        return SearchResult.of(this, description);
    }

    /** Null if the simulator cannot follow the run, or does not see the claim fail in it. */
    private Experiment.Result followed(String claim, List<Fault> changes, boolean withFields) {
        try {
            Experiment.Result result = replay(claim).result(changes, withFields);
            return changes.isEmpty() && result.claims().containsValue(true) ? null : result;
        } catch (IllegalStateException e) {
            return null;
        }
    }

    private static Event lastStep(Trace trace) {
        return trace.events().reversed().stream().filter(e -> e.kind().runsHandler() || e.kind() == Kind.CRASH).findFirst().orElse(null);
    }

    private static String title(Finding f) {
        String steps = Plural.of(f.steps(), "step");
        if (f.kind() == Claim.Kind.SOMETIMES) return "Found after " + steps + ": " + f.claim();
        return f.kind() == Claim.Kind.ALWAYS && f.steps() > 0 ? "“" + f.claim() + "” fails after " + steps : line(f);
    }

    /**
     * In how many orders the steps of that run can happen, all with the same causes and the same end: its picture stands for them all.
     * Null where that cannot be said: where there are too many to count, where the order itself is judged, and where time or doubled
     * messages play a part.
     */
    public BigInteger orders(String claim) {
        Scope s = program.scope();
        boolean countable = !s.settling() && program.monitor() == null && s.clock() == Scope.ANY && s.duplicates() == 0 && finding(claim).loop() < 0
                && (s.network() == Network.UNORDERED || s.network() == Network.FIFO && s.losses() == 0);
        return countable ? Orders.of(trace(claim)) : null;
    }

    /** The states and the steps between them. */
    public StateSpace<N> space() {
        requireNoError();
        return explored().space();
    }

    /**
     * Which faults does it take? The same claims under every smaller budget of crashes, restarts, losses and doubled messages, from
     * none up to what is set. Timers are no faults but part of the program: as many fire as are set.
     */
    public Listed necessity() {
        var lines = new LinkedHashMap<String, String>();
        necessity(Budget.values(), 0, program.scope(), new ArrayList<>(), lines);
        return new Listed("Which faults does it take?", lines);
    }

    private void necessity(Budget[] kinds, int kind, Scope smaller, List<String> words, Map<String, String> lines) {
        if (kind == kinds.length) {
            if (smaller.restarts() <= smaller.crashes()) lines.put(words.isEmpty() ? "as it is" : String.join(", ", words), varied(smaller).summary());
            return;
        }
        int most = kinds[kind].of(program.scope());
        for (int n = 0; n <= most; n++) {
            var more = new ArrayList<>(words);
            if (most > 0) more.add(kinds[kind].words(n));
            necessity(kinds, kind + 1, most == 0 ? smaller : kinds[kind].in(smaller, n), more, lines);
        }
    }

    /**
     * The same claims under ever larger budgets: nothing goes wrong at first, then one fault, then two, until a claim breaks or the
     * states of all explorations together are as many as {@link #budget} allows. Timers are no faults but part of the program: as many
     * fire as are set; where they make the states endless, set {@link #timeouts}.
     *
     * @param kinds what is raised, from 0 on; all else stays as it is set. None given: crashes, messages lost, messages doubled; with
     *     {@link #settling()} crashes, and steps with links cut
     */
    public Raised<N> raising(Budget... kinds) {
        var some = kinds.length == 0 ? program.scope().settling() ? List.of(Budget.CRASHES, Budget.CUTS)
                : List.of(Budget.CRASHES, Budget.LOSSES, Budget.DUPLICATES) : List.of(kinds);
        if (some.stream().distinct().count() < some.size()) throw new IllegalArgumentException("a budget to raise is named twice: " + some);
        return Raised.of(this, some);
    }

    private String summary() {
        if (hasError()) return failure();
        var broken = new ArrayList<String>();
        for (Finding f : explored().findings()) {
            if (f.verdict() == Finding.Verdict.FAILS) {
                broken.add("“" + f.claim() + "” fails" + (f.steps() < 0 ? "" : " after " + Plural.of(f.steps(), "step")));
            }
            if (f.verdict() == Finding.Verdict.OPEN) broken.add("“" + f.claim() + "” not known");
        }
        return (broken.isEmpty() ? "all holds" : String.join("; ", broken)) + " (" + explored().coverage().word() + ", "
                + Plural.of(states(), "state") + ")";
    }

    /** What makes the states many: each field with how many values it took, each type of message with how many there were. */
    public Listed profile() {
        return new Listed("What makes the states many", space().profile().words());
    }

    /**
     * What can still be decided from each state; {@code decision} gives what is decided in a state, null while nothing is. Where not
     * every state was gone on from, the result says of which states not all is known.
     */
    public <T> Valence<N, T> valence(Function<? super State<N>, T> decision) {
        return space().valence(decision);
    }

    /** The same nodes, to be simulated. The claims are about explored states, so they are left behind. */
    public Cluster<N> cluster() {
        return Cluster.of(program.ids(), program.factories());
    }

    /** A table of two columns. */
    public record Listed(String title, Map<String, String> lines) implements Shown {
        @Override public String text() {
            int width = lines.keySet().stream().mapToInt(String::length).max().orElse(0);
            var out = new StringBuilder(title);
            lines.forEach((name, words) -> out.append('\n').append(name).append(" ".repeat(width - name.length() + 2)).append(words));
            return out.toString();
        }

        @Override public String toString() {
            return text();
        }
    }

    @Override public String text() {
        Explored<N> e = explored();
        var out = new StringBuilder();
        if (hasError()) out.append(failure()).append('\n');
        out.append(e.coverage().word()).append(e.stopped().isEmpty() ? "" : " (" + e.stopped() + ")")
                .append(": " + Plural.of(e.states(), "state") + ", " + Plural.of(e.generated(), "step") + ", depth " + e.depth()
                + symmetric() + ". ")
                .append(Plural.of(program.ids().size(), "node")).append("; ").append(e.scope()).append('.');
        for (Finding f : e.findings()) {
            out.append('\n').append(line(f));
            if (f.kind() == Claim.Kind.SOMETIMES && f.trace() == null && !hasError()) out.append(unmet());
        }
        return out.toString();
    }

    /** The debugger, if a handler of yours has thrown or used up its steps; otherwise null. */
    @Override public String html() {
        return hasFailingLine() ? errorView().debug().html() : null;
    }

    /** What one state stands for. */
    private String symmetric() {
        if (program.symmetric() == null || hasError()) return "";
        return String.format(Locale.ROOT, ", each up to the names of %s (with them %,d states)", explored().space().interchangeable(), explored().space().named());
    }

    /** Where to look when a state that should be there is not: how it begins, how far it gets, and what could go on from there. */
    private String unmet() {
        StateSpace<N> space = explored().space();
        int deepest = space.deepest();
        var possible = space.next(deepest).stream().map(Object::toString).sorted().toList();
        int starts = space.starts().size();
        String nothing = space.state(deepest).messages().isEmpty() ? "nothing" : "nothing that would change anything";
        return "\n  " + (starts == 1 ? "start: " : "one of " + starts + " starts: ") + space.state(0).text() + "\n  deepest, after "
                + Plural.of(space.depth(deepest), "step") + ": " + space.state(deepest).text()
                + "\n  possible there: " + (possible.isEmpty() ? nothing : String.join("; ", possible));
    }

    private static String line(Finding f) {
        String verdict = switch (f.verdict()) {
            case HOLDS -> "holds";
            case FAILS -> "fails";
            case OPEN -> "not known";
        };
        return f.kind().words() + " “" + f.claim() + "” " + verdict + ": " + f.sentence() + ".";
    }

    @Override public String toString() {
        return text();
    }
}
