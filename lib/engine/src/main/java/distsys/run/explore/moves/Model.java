package distsys.run.explore.moves;

import distsys.model.Keyed;
import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Script;
import distsys.run.explore.Asker;
import distsys.run.explore.Label;
import distsys.run.explore.Monitor;
import distsys.run.explore.Refused;
import distsys.run.explore.Scope;
import distsys.run.explore.Used;
import distsys.run.explore.handlers.Cause;
import distsys.run.explore.handlers.Delta;
import distsys.run.explore.handlers.Journal;
import distsys.run.explore.handlers.Local;
import distsys.run.explore.handlers.Outcome;
import distsys.run.explore.handlers.Parcel;
import distsys.run.explore.handlers.Stage;
import distsys.run.explore.handlers.Watchman;
import distsys.run.explore.values.Encoder;
import distsys.trace.Canon;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * The program as a table. Each distinct state of a node, message, place and world has a number, and what follows from a place or a
 * world is worked out once: a system with a million states may have a few thousand (state of a node, event) pairs, and only for
 * those the learner's code runs. That is sound exactly when a handler depends on its node's state and its message only, which is
 * checked by running it twice.
 *
 * <p>Lookups take no lock and may miss what another thread just added; then the one with the lock looks again and adds.
 */
public final class Model {

    private static final int[] EMPTY = {};

    public final Scope scope;
    public final List<NodeId> ids;
    final Stage stage;
    private final Encoder encoder = new Encoder();
    private final Watchman watchman = new Watchman(encoder);

    /** Where between its shortest (0) and its longest (1) a drawn delay is tried again. The inner values are not round on purpose. */
    private static final double[] STRETCHES = {0.382, 0.618, 1};

    /** By index, the nodes in which a drawn delay changes more than a timer, and those in which it may change the order of timers. */
    private final BitSet actsOnDelay = new BitSet(), ordersByDelay = new BitSet();

    private final Parcels parcels;
    private final Interner<Local> locals = new Interner<>();
    /** By node, what comes of its start; null until somebody asks. */
    private final List<List<Outcome>> started = new ArrayList<>();
    private final Interner<Label> labels = new Interner<>();
    private final Places places;
    private final Worlds worlds;
    private final Moves moving;
    /** By place and label: what the handler that broke says. */
    private final Map<Long, String> broken = new LinkedHashMap<>();
    /** By sentence, what was thrown in a handler. */
    private final Map<String, Throwable> thrown = new HashMap<>();

    private static final VarHandle ROW = MethodHandles.arrayElementVarHandle(int[][].class);

    /** By place, what can happen there, see {@link Move}; null until somebody asks. Read without the lock. */
    private volatile int[][] moves = new int[64][];
    /** By place and slot, which of {@link #rows} says what comes of the message where it is the next to arrive; for {@code Settling}. */
    private final Additions arrivals = new Additions();
    private volatile int[][] rows = new int[64][];
    private int rowCount;
    /** The number of what it takes to cut links for a step. */
    public final int cutting;
    /** The classes whose nodes are taken for interchangeable; empty: all; null: every node is itself. */
    private final List<Class<?>> symmetric;
    private Symmetry symmetry;
    /** How often handlers ran, not counting the second run that compares. */
    public long calls;

    @SuppressWarnings("unchecked")
    public Model(Scope scope, List<NodeId> ids, List<? extends Supplier<? extends Node<?>>> factories, Monitor<?, ?> monitor,
          BiPredicate<Node<?>, Object> ignored, List<Class<?>> symmetric) {
        this.symmetric = symmetric;
        if (symmetric != null) encoder.ignoreOrder();
        this.scope = scope;
        this.ids = List.copyOf(ids);
        stage = new Stage(scope, this.ids, factories, encoder, watchman);
        parcels = new Parcels(ids.size(), encoder, stage.copier());
        places = new Places(scope, parcels, ignored);
        worlds = new Worlds(scope, encoder, monitor == null ? null : new Observer((Monitor<Object, Object>) monitor, encoder));
        moving = new Moves(this, locals, parcels, places, broken);
        cutting = worlds.delta(Delta.CUT);
        for (int i = 0; i < ids.size(); i++) started.add(null);
    }

    // ------------------------------------------------------------------ the start

    /** A state as it begins: a place for each node, and the world. */
    public record Start(int[] vector, List<Outcome> started) {}

    /** Every state in which a run can begin: one for each sequence of draws, and each crash, in the nodes' {@code start()}. */
    public synchronized List<Start> starts() {
        if (symmetric != null && symmetry == null) beginSymmetry();
        var all = new ArrayList<Start>();
        starts(new ArrayList<>(), all);
        return all;
    }

    private void beginSymmetry() {
        var locals = new ArrayList<Local>();
        for (int i = 0; i < ids.size(); i++) {
            Outcome first = react(i, null, new Cause.Start()).getFirst();
            if (first.sentence() != null) throw new Refused(first.sentence());
            locals.add(this.locals.get(first.local()));
        }
        symmetry = new Symmetry(this, encoder, locals, symmetric);
        for (int i = 0; i < ids.size(); i++) symmetry.met(i, null, new Cause.Start(), react(i, null, new Cause.Start()));
        symmetry.settle();
    }

    /** Which states are taken for one, once the starts are known; null if every node is itself. */
    public Symmetry symmetry() {
        return symmetry;
    }

    public boolean isSymmetric() {
        return symmetric != null;
    }

    private void starts(List<Outcome> soFar, List<Start> all) {
        int index = soFar.size();
        if (index < ids.size()) {
            for (Outcome o : react(index, null, new Cause.Start())) {
                if (o.sentence() != null) throw new Refused(o.sentence());
                var more = new ArrayList<>(soFar);
                more.add(o);
                if (crashes(more) <= scope.crashes()) starts(more, all);
            }
            return;
        }
        var vector = new int[ids.size() + 1];
        World world = worlds.first(crashes(soFar));
        for (int i = 0; i < ids.size(); i++) {
            vector[i] = places.of(locals.get(soFar.get(i).local()), EMPTY);
            if (soFar.get(i).observed() != 0) world = worlds.remember(world, soFar.get(i).observed());
        }
        for (Outcome o : soFar) {
            for (int e : o.sends()) {
                Parcel parcel = parcels.get(e);
                vector[parcel.to().index()] = places.add(vector[parcel.to().index()], parcel);
            }
        }
        vector[ids.size()] = worlds.number(world);
        if (all.size() == scope.states()) throw new Refused(String.format(Locale.ROOT, "what the nodes draw in start() makes more than %,d states to start in, the whole budget; draw from smaller ranges", scope.states()));
        all.add(new Start(vector, List.copyOf(soFar)));
    }

    private static int crashes(List<Outcome> started) {
        return (int) started.stream().filter(o -> o.halt() != Label.WHOLE).count();
    }

    // ------------------------------------------------------------------ places

    /** From now on these deliveries are steps although they change nothing, see {@link Early}, and so is every timer. */
    public synchronized void count(Set<Long> early) {
        moving.count(early);
        moves = new int[places.size()][];
    }

    /** What can happen at a place; see {@link Move}. */
    public int[] moves(int place) {
        int[][] known = moves;
        int[] row = place < known.length ? (int[]) ROW.getAcquire(known, place) : null;
        return row != null ? row : slowMoves(place);
    }

    private synchronized int[] slowMoves(int place) {
        if (place >= moves.length) moves = Arrays.copyOf(moves, Math.max(place + 1, 2 * moves.length));
        if (moves[place] == null) {
            int[] all = moving.from(places.get(place));             // which may make more places
            if (symmetry != null) symmetry.settle();
            ROW.setRelease(moves, place, all);
        }
        return moves[place];
    }

    /** What comes of a message at a place to which nothing else is on its way, in the form that {@link Move} describes. */
    public int[] arrival(int place, int slot) {
        int row = arrivals.find(place, slot);
        if (row == Additions.UNKNOWN) row = slowArrival(place, slot);
        return rows[row];                                           // read after the row's number, for it may have grown
    }

    private synchronized int slowArrival(int place, int slot) {
        int known = arrivals.find(place, slot);
        if (known != Additions.UNKNOWN) return known;
        int[] all = moving.arrival(places.get(place), parcels.get(places.get(place).local.index, slot));
        if (symmetry != null) symmetry.settle();
        if (rowCount == rows.length) rows = Arrays.copyOf(rows, 2 * rowCount);
        rows[rowCount] = all;
        arrivals.add(place, slot, rowCount);
        return rowCount++;
    }

    /** The place with one more message on its way. */
    public int with(int place, int slot) {
        int next = places.with(place, slot);
        return next != Places.UNKNOWN ? next : slowWith(place, slot);
    }

    private synchronized int slowWith(int place, int slot) {
        return places.add(place, parcels.get(places.get(place).local.index, slot));
    }

    public synchronized int place(Local local, int[] inbox) {
        return places.of(local, inbox);
    }

    public Place placeOf(int number) {
        Place place = places.get(number);
        return place != null ? place : slowPlaceOf(number);
    }

    private synchronized Place slowPlaceOf(int number) {
        return places.get(number);
    }

    public int placeCount() {
        return places.size();
    }

    /** The world after a step that takes {@code delta}; {@link Worlds#NONE} if a budget does not allow it. */
    public int after(int world, int delta) {
        int next = worlds.after(world, delta);
        return next != Worlds.UNKNOWN ? next : slowAfter(world, delta);
    }

    private synchronized int slowAfter(int world, int delta) {
        return worlds.step(world, delta);
    }

    /** Whether this node is the client that may ask for commands, and need not. */
    public synchronized boolean isAsker(int index) {
        return locals.get(started.get(index).getFirst().local()).node instanceof Asker;
    }

    /** Remembers what a handler says that breaks in the step with this label. */
    public synchronized void breaks(int place, int label, String sentence) {
        broken.put((long) place << 32 | label, sentence);
    }

    // ------------------------------------------------------------------ handlers

    /** What comes of a message: asked at every place that holds it, so it is kept with the node's state. */
    List<Outcome> arrival(Local local, Parcel e) {
        List<Outcome> known = local.arrival(e.slot);
        if (known == null) local.arrival(e.slot, known = run(local.index, local, new Cause.Arrival(e)));
        return known;
    }

    synchronized List<Outcome> react(int index, Local local, Cause cause) {
        if (cause instanceof Cause.Arrival(Parcel e)) return arrival(local, e);
        List<Outcome> known = local == null ? started.get(index) : local.others.get(cause);
        if (known != null) return known;
        known = run(index, local, cause);
        if (local == null) started.set(index, known); else local.others.put(cause, known);
        return known;
    }

    private List<Outcome> run(int index, Local local, Cause cause) {
        calls++;
        var all = new ArrayList<Outcome>();
        var different = new HashSet<List<Object>>();
        var withDelays = new ArrayList<Runnable>();
        stage.run(index, local, cause, (one, two) -> {
            int delays = stage.delaysDrawn();
            if (delays > 0) withDelays.add(() -> compareDelays(index, local, cause, one, delays));
            // Draws that make no difference, such as how long a timer waits, are one outcome: the first that gives it.
            Outcome o = outcome(index, local, cause, one, two);
            if (o.draws().isEmpty() || different.add(o.effect())) all.add(o);
            if (o.sentence() != null || one.node() instanceof Asker) return;
            for (Stage.Gap gap : one.gaps()) {
                Outcome halted = halted(index, local, cause, o, gap);
                if (different.add(halted.effect())) all.add(halted);
            }
        });
        if (all.stream().allMatch(o -> o.sentence() == null)) withDelays.forEach(Runnable::run);
        if (symmetry != null) symmetry.met(index, local, cause, all);
        return all;
    }

    /** Only the shortest delays are explored, which is sound if only timers depend on them. This stretches each alone, and all. */
    private void compareDelays(int index, Local local, Cause cause, Stage.Result shortest, int delays) {
        // A script can keep the value in a local variable, where no comparison sees it.
        if (shortest.node() instanceof Script) actsOnDelay.set(index);
        if (actsOnDelay.get(index)) return;
        byte[] key = key(index, shortest), timeless = key(index, shortest.with(withoutDelays(shortest.timers())));
        for (int i = delays == 1 ? 0 : -1; i < delays; i++) {
            for (double stretch : STRETCHES) {
                int chosen = i;
                Stage.Result other = stage.stretched(delay -> chosen < 0 || delay == chosen ? stretch : 0, index, local, cause,
                        shortest.answers());
                boolean isSame = other.sentence() == null && other.drawn().equals(shortest.drawn())
                        && Watchman.sameMessages(shortest, other)
                        && encode(index, other.with(withoutDelays(other.timers()))).wrote(timeless);
                if (!isSame) actsOnDelay.set(index);
                else if (!encode(index, other).wrote(key)) ordersByDelay.set(index);
            }
        }
    }

    private static List<Local.Timer> withoutDelays(List<Local.Timer> timers) {
        return timers.stream().map(timer -> timer.isWork() ? timer : new Local.Timer(timer.message(), 0, timer.frozen())).toList();
    }

    /** Why other results of {@code random().delay(…)} would lead to other states; empty if they would not. */
    public synchronized Optional<String> dependenceOnDelay() {
        String shortest = " may depend on random().delay(…), of which only the shortest is explored; ";
        if (!actsOnDelay.isEmpty()) {
            return Optional.of("what " + ids.get(actsOnDelay.nextSetBit(0)) + " does" + shortest
                    + "in a node, pass it straight to after(…); otherwise choose with pick(…)");
        }
        return locals().stream().filter(local -> ordersByDelay.get(local.index) && local.timers.size() > 1)
                .map(local -> local.index).min(Integer::compare).map(index -> "the order of " + ids.get(index) + "'s timers" + shortest
                        + "leave out timersInOrder(), or choose with pick(…)");
    }

    private Outcome outcome(int index, Local local, Cause cause, Stage.Result one, Stage.Result two) {
        List<Integer> draws = one.answers().length == 0 ? List.of() : Arrays.stream(one.answers()).boxed().toList();
        String sentence = one.sentence();
        byte[] key = null;
        int known = -1;
        if (sentence == null) {
            try {
                key = key(index, one);                              // refuses fields that cannot be compared
                known = locals.find(key);
                sentence = objection(index, local, cause, one, two, key, known >= 0);
            } catch (Refused refused) {
                sentence = refused.getMessage();
            }
            if (sentence != null) sentence = ids.get(index) + ", in " + (local == null || cause.message(local) == null ? "start()" : "receive(" + Canon.text(cause.message(local)) + ")") + ": " + sentence;
        }
        int label = local == null ? -1 : label(index, local, cause, draws);
        if (sentence != null) {
            Throwable what = one.thrown() != null ? one.thrown() : two.thrown();
            if (what != null) thrown.putIfAbsent(sentence, what);
            return broken(cause, draws, label, sentence);
        }
        var sends = new int[one.sent().size()];
        var sent = new ArrayList<Parcel>();
        for (int i = 0; i < sends.length; i++) {
            Stage.Sent s = one.sent().get(i);
            try {
                sent.add(parcels.of(ids.get(index), s.to(), s.message(), s.frozen()));
            } catch (IllegalArgumentException | IllegalStateException unreadable) {
                return broken(cause, draws, label, ids.get(index) + " sent a " + Canon.name(s.message().getClass()) + " that cannot be written: " + unreadable.getMessage());
            }
            sends[i] = sent.get(i).id;
        }
        int observed = 0;
        if (!(cause instanceof Cause.Crash || cause instanceof Cause.Tick)) {
            try {
                observed = worlds.observed(ids.get(index), cause.from(ids.get(index)), local == null ? null : cause.message(local), sent,
                        local != null && known == local.id && sent.isEmpty());
            } catch (Refused failed) {
                return broken(cause, draws, label, failed.getMessage());
            }
        }
        return new Outcome(known >= 0 ? known : newLocal(index, one, key), sends, observed, draws, label, delta(local != null && local.node instanceof Asker ? Delta.seen(observed) : cause.cost(scope, observed)), null, Label.WHOLE);
    }

    /** The node crashes in the middle of what it does in {@code whole}. */
    private Outcome halted(int index, Local local, Cause cause, Outcome whole, Stage.Gap gap) {
        var left = new Stage.Result(null, gap.node(), false, List.of(), gap.durable(), new TreeMap<>(), local == null ? 0 : local.ticks,
                local == null ? List.of() : local.heard, List.of(), EMPTY, "", null, null, List.of());
        int[] sends = Arrays.copyOf(whole.sends(), gap.sent());
        // The first start is no step, so it has no label of its own; only where it halts is ever read.
        Label step = (local == null ? new Cause.Restart() : cause).label(ids.get(index), local, whole.draws());
        int label = label(step.halted(gap.effects(), gap.before()));
        Object message = cause.message(local);
        int observed;
        try {
            observed = worlds.observed(ids.get(index), cause.from(ids.get(index)), message, Arrays.stream(sends).mapToObj(parcels::get).toList(), false);
        } catch (Refused failed) {
            return broken(cause, whole.draws(), label, failed.getMessage());
        }
        Delta cost = cause.cost(scope, observed);
        int delta = delta(new Delta(cost.crashes() + 1, cost.restarts(), cost.losses(), cost.duplicates(), cost.timeouts(), cost.cuts(), observed));
        return new Outcome(local(index, left), sends, observed, whole.draws(), label, delta, null, gap.effects());
    }

    private Outcome broken(Cause cause, List<Integer> draws, int label, String sentence) {
        return new Outcome(Move.BROKEN, EMPTY, 0, draws, label, delta(cause.cost(scope, 0)), sentence, Label.WHOLE);
    }

    private int label(int index, Local local, Cause cause, List<Integer> draws) {
        Parcel plain = cause instanceof Cause.Arrival a && draws.isEmpty() ? a.parcel() : null;
        if (plain != null && plain.label >= 0) return plain.label;
        int label = label(cause.label(ids.get(index), local, draws));
        if (plain != null) plain.label = label;
        return label;
    }

    /** What is wrong with what the handler did, or null. @param key of {@code one} @param known whether that is a known state */
    private String objection(int index, Local local, Cause cause, Stage.Result one, Stage.Result two, byte[] key, boolean known) {
        byte[] frozen = cause instanceof Cause.Arrival a ? a.parcel().frozen : null;
        if (local == null) watchman.started(one.node());
        String what = watchman.changedMessage(one, ids.get(index), cause.from(ids.get(index)), frozen);
        if (what == null) what = watchman.changedOutside();
        if (what == null && local != null) what = watchman.changedShared(local.node, one.node());
        if (what == null && local != null && !(cause instanceof Cause.Restart)) what = Watchman.changedTransient(local.node, one.node());
        if (what == null) what = Watchman.saltedMessage(one);
        if (what == null && (two.sentence() != null || !encode(index, two).wrote(key) || !Watchman.sameMessages(one, two))) what = watchman.difference(one, two);
        if (what == null && !known) what = Watchman.salted(one);                        // a state that is known passed
        return what != null ? what : watchman.sharing(one, frozen != null);
    }

    /** The number of this state of a node. */
    synchronized int local(int index, Stage.Result r) {
        byte[] key = key(index, r);
        int known = locals.find(key);
        return known >= 0 ? known : newLocal(index, r, key);
    }

    private int newLocal(int index, Stage.Result r, byte[] key) {
        var local = new Local(locals.size(), index, stage.copier().node(r.node()), r.up(), List.copyOf(sorted(r.timers())), Collections.unmodifiableSortedMap(new TreeMap<>(r.durable())),
                Collections.unmodifiableSortedMap(new TreeMap<>(r.unsynced())), r.ticks(), r.heard());
        return locals.add(key, local);
    }

    private byte[] key(int index, Stage.Result r) {
        return encode(index, r).bytes();
    }

    /** Writes a state of a node: equal ones have equal bytes. */
    private Encoder encode(int index, Stage.Result r) {
        encoder.clear().number(index).number(r.up() ? 1 : 0).number(r.ticks()).put(r.node(), r.node());
        encoder.number(r.timers().size());
        for (var t : sorted(r.timers())) encoder.raw(t.frozen());
        for (var t : sorted(r.timers())) if (scope.timersFifo() || t.isWork()) encoder.number(t.nanos());
        disk(r.durable());
        disk(r.unsynced());
        encoder.number(r.heard().size());
        for (Object h : r.heard()) encoder.put(h);
        return encoder;
    }

    /** In an order of their own where that in which they were set does not count. Work is done in its order. */
    private List<Local.Timer> sorted(List<Local.Timer> timers) {
        if (timers.size() < 2 || scope.timersFifo()) return timers;
        var sorted = new ArrayList<>(timers);
        sorted.sort((a, b) -> a.isWork() || b.isWork() ? Boolean.compare(a.isWork(), b.isWork()) : Arrays.compareUnsigned(a.frozen(), b.frozen()));
        return sorted;
    }

    private void disk(Map<String, Object> disk) {
        encoder.number(disk.size());
        if (!disk.isEmpty()) disk.forEach((k, v) -> encoder.put(k).put("disk(\"" + k + "\")", v));
    }

    public synchronized Parcel parcel(NodeId from, NodeId to, Object message) {
        return parcels.of(from, to, message, encoder.bytes(message));
    }

    // ------------------------------------------------------------------ for walking a path

    /** The message that a label speaks of. */
    public synchronized Parcel find(Label label) {
        return parcels.find(label);
    }

    /** What comes of a cause with these draws, if the node does not crash in the middle. */
    public synchronized Outcome outcome(int index, Local local, Cause cause, List<Integer> draws) {
        return outcome(index, local, cause, draws, Label.WHOLE);
    }

    public synchronized Outcome outcome(int index, Local local, Cause cause, List<Integer> draws, int halt) {
        for (Outcome o : react(index, local, cause)) if (o.draws().equals(draws) && o.halt() == halt) return o;
        throw new IllegalArgumentException("this does not follow: " + cause);
    }

    /** The node's next state. */
    public Local next(int index, Local local, Cause cause, List<Integer> draws) {
        return localOf(outcome(index, local, cause, draws).local());
    }

    public synchronized Stage.Result rerun(int index, Local local, Cause cause, List<Integer> draws, Journal journal) {
        return stage.rerun(index, local, cause, draws.stream().mapToInt(Integer::intValue).toArray(), journal);
    }

    // ------------------------------------------------------------------ hashes

    /** A place's share of the hash of a state: the hash is the sum of them, so a step changes it by what it changed. */
    public static long mix(int place) {
        return Keyed.mix(place * 0x9E3779B97F4A7C15L + 1);
    }

    public static long mixWorld(int world) {
        return Keyed.mix(world * 0xD6E8FEB86659FD93L - 1);
    }

    // ------------------------------------------------------------------ what is known, by number

    /** What a step takes from the budgets, by number. */
    int delta(Delta d) {
        return worlds.delta(d);
    }

    int label(Label l) {
        encoder.clear().number(l.kind().ordinal()).number(l.node().index()).number(l.from() == null ? -1 : l.from().index());
        encoder.put(l.payload()).put(l.wrong()).number(l.halt());
        for (int draw : l.draws()) encoder.number(draw);
        return labels.number(encoder.bytes(), l);
    }

    /** The number of a label that no handler made. */
    public synchronized int number(Label l) {
        return label(l);
    }

    public synchronized Label labelOf(int number) {
        return labels.get(number);
    }

    synchronized Parcel parcel(int number) {
        return parcels.get(number);
    }

    public synchronized Parcel parcel(int node, int slot) {
        return parcels.get(node, slot);
    }

    public synchronized World worldOf(int number) {
        return worlds.get(number);
    }

    public synchronized Object memoryOf(int world) {
        return worlds.memory(world);
    }

    public boolean hasMonitor() {
        return worlds.memories() > 0;
    }

    /** Whether the monitor has ever failed. */
    public boolean isLost() {
        return worlds.isLost();
    }

    /** Why the monitor does not know what to remember in a state of this world; null if it does. */
    public String lost(int world) {
        return worlds.isLost() && memoryOf(world) instanceof Observer.Lost(String sentence) ? sentence : null;
    }

    public synchronized Local localOf(int number) {
        return locals.get(number);
    }

    public synchronized int localCount() {
        return locals.size();
    }

    public synchronized int parcelCount() {
        return parcels.size();
    }

    public synchronized int memoryCount() {
        return worlds.memories();
    }

    public synchronized String sentence(int place, int label) {
        return broken.get((long) place << 32 | label);
    }

    /** What was thrown in the handler of which this is said; null if nothing. */
    public synchronized Throwable thrown(String sentence) {
        return thrown.get(sentence);
    }

    public synchronized Used used() {
        return worlds.used();
    }

    /** Every state of a single node that was met, by number. */
    public synchronized List<Local> locals() {
        return List.copyOf(locals.all());
    }

    /** Every message that was sent, by number. */
    public synchronized List<Parcel> parcels() {
        return List.copyOf(parcels.all());
    }

    /** Every place that was met, by number. */
    public synchronized List<Place> places() {
        return List.copyOf(places.all());
    }

    /** What a property or a monitor changed though it may only look, or null. */
    public synchronized String disturbed() {
        String who = worlds.memories() == 0 ? "a property" : "a property or the monitor";
        for (int i = 0; i < locals.size(); i++) {
            Local l = locals.get(i);
            var r = new Stage.Result(null, l.node, l.up, l.timers, new TreeMap<>(l.durable), new TreeMap<>(l.unsynced), l.ticks, l.heard, List.of(), EMPTY, "", null, null, List.of());
            if (!Arrays.equals(locals.bytes(i), key(l.index, r))) return who + " changed the state of " + ids.get(l.index) + ", a " + Canon.name(l.node.getClass()) + "; a property only looks";
        }
        for (Parcel e : parcels.all()) if (e.isChanged(encoder)) return who + " changed a message from " + e.from() + " to " + e.to() + ", which is now " + Canon.text(e.message()) + "; a property only looks";
        String changed = worlds.changed();
        return changed == null ? null : who + " changed what the monitor remembers, which is now " + changed + "; a property only looks";
    }
}
