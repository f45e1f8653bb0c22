package distsys.run.sim;

import distsys.model.Node;
import distsys.model.NodeId;
import distsys.run.Fault;
import distsys.run.Minimal;
import distsys.run.Outcome;
import distsys.run.Settings;
import distsys.run.Supervision;
import distsys.trace.ClientCalls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Makes a failing run small: 1-minimal in its faults, its nodes and its messages, that is, with any one of those that are left
 * taken away as well, the run passes or grows, or one of its faults is no longer needed. It works because draws are keyed by causal history ({@link distsys.run.world.Purpose}): what is taken away
 * changes nothing but what it caused.
 *
 * <p>A long run is mostly timers and heartbeats. Losing its messages one by one takes thousands of runs and only fills the picture with
 * losses, so it is shortened in time instead, and is not 1-minimal in its messages.
 */
public final class Shrinker<N extends Node<?>> {

    /** A node that joins then never does. */
    static final Duration NEVER = Duration.ofDays(10_000);
    /** A run with more events than this is long. */
    private static final int LONG = 500;
    /** How many earlier times are tried for a fault. */
    private static final int PLACES = 24;
    /** How many runs are spent on finding out whether lost messages can halve a long run. */
    private static final int TRIES = 100;

    private final List<NodeId> ids;
    private final List<? extends Supplier<? extends N>> factories;
    private final Settings settings;
    private final Supervision<N> wanted;
    private final Function<Simulation<N>, Outcome<N>> runner;
    private final Predicate<Outcome<N>> fails;
    private long runs;

    public Shrinker(List<NodeId> ids, List<? extends Supplier<? extends N>> factories, Settings settings, Supervision<N> wanted,
                    Function<Simulation<N>, Outcome<N>> runner, Predicate<Outcome<N>> fails) {
        this.ids = ids;
        this.factories = factories;
        this.settings = settings;
        this.wanted = wanted;
        this.runner = runner;
        this.fails = fails;
    }

    /** What is left: run it with {@link #run(Kept)}. */
    public record Kept(List<Fault> faults, List<Integer> nodes, Set<Long> lost, Duration until) {
        Kept withFaults(List<Fault> others) {
            return new Kept(others, nodes, lost, until);
        }

        Kept withNodes(List<Integer> others) {
            return new Kept(faults, others, lost, until);
        }

        Kept withUntil(Duration end) {
            return new Kept(faults, nodes, lost, end);
        }
    }

    /**
     * The smallest run found.
     *
     * @throws IllegalArgumentException if the run does not fail to begin with
     */
    public Kept shrink() {
        var kept = new Kept(settings.faults(), IntStream.range(0, ids.size()).boxed().toList(), Set.of(), settings.until());
        if (!fails.test(run(kept))) {
            throw new IllegalArgumentException("there is nothing to shrink: on seed " + settings.seed() + " the run does not fail;"
                    + " choose a failing seed with .seed(sweep.first(fails).seed())");
        }
        kept = fewerNodes(fewerFaults(kept));
        boolean isLong = events(kept) > LONG;
        while (true) {
            Kept before = kept;
            kept = isLong ? earlierFaults(earlierEnd(kept)) : fewerMessages(kept);
            if (isLong && kept.equals(before)) kept = farFewerMessages(kept);
            kept = fewerNodes(fewerFaults(kept));
            if (kept.equals(before)) return kept;
        }
    }

    private Kept fewerFaults(Kept kept) {
        return kept.withFaults(Minimal.of(kept.faults(), f -> fails(kept.withFaults(f))));
    }

    private Kept fewerNodes(Kept kept) {
        Predicate<Kept> improves = improving(kept);
        return kept.withNodes(Minimal.of(kept.nodes(), n -> improves.test(kept.withNodes(n))));
    }

    /** Accepts a failing run unless it is longer than the last one accepted: where nodes retry, taking something away adds events. */
    private Predicate<Kept> improving(Kept start) {
        long[] fewest = {events(start)};
        return kept -> {
            if (!needsAll(kept)) return false;
            long events = events(kept);
            fewest[0] = Math.min(fewest[0], events);
            return events == fewest[0];
        };
    }

    /** Bisects, in milliseconds. A test that is true from the start, such as "there is no leader", says nothing about a shorter run. */
    private Kept earlierEnd(Kept kept) {
        if (failsAtEnd(kept.withUntil(Duration.ofMillis(1)))) return kept;
        Kept best = kept;
        long passing = 1, failing = Math.ceilDiv(run(kept).end(), 1_000_000) + 1;
        if (kept.until() != null) failing = Math.min(failing, kept.until().toMillis());
        while (failing - passing > 1) {
            long middle = (passing + failing) / 2;
            Kept shorter = kept.withUntil(Duration.ofMillis(middle));
            if (failsAtEnd(shorter)) {
                best = shorter;
                failing = middle;
            } else {
                passing = middle;
            }
        }
        return needsAll(best) ? best : kept;
    }

    /** Shortens the wait before one of the faults. Whether a run then fails is partly luck, so this scans instead of bisecting. */
    private Kept earlierFaults(Kept kept) {
        long events = events(kept);
        Duration previous = Duration.ZERO;
        for (Duration at : kept.faults().stream().map(Fault::at).distinct().sorted().toList()) {
            long step = at.minus(previous).toMillis() / PLACES;
            for (int steps = PLACES - 1; steps > 0 && step > 0; steps--) {
                Kept moved = kept.withFaults(EarlierFaults.of(kept.faults(), at, Duration.ofMillis(steps * step)));
                if (!needsAll(moved)) continue;
                Kept shorter = earlierEnd(moved);
                if (!shorter.equals(moved) && events(shorter) < 0.95 * events) return shorter;
            }
            previous = at;
        }
        return kept;
    }

    /** Losses that the failure does not need mislead the reader, so they have to earn their place by halving the run. */
    private Kept farFewerMessages(Kept kept) {
        if (!kept.lost().isEmpty()) return fewerMessages(kept);
        Kept fewer = fewerMessages(kept, TRIES);
        return 2 * events(fewer) <= events(kept) ? fewer : kept;
    }

    private Kept fewerMessages(Kept kept) {
        return fewerMessages(kept, Long.MAX_VALUE);
    }

    private Kept fewerMessages(Kept kept, long tries) {
        Predicate<Kept> improves = improving(kept);
        long before = runs;
        List<Long> delivered = simulation(kept).tracked();
        List<Long> needed = Minimal.of(delivered, some -> runs - before < tries && improves.test(losing(kept, delivered, some)));
        return needed.size() == delivered.size() ? kept : losing(kept, delivered, needed);
    }

    private long events(Kept kept) {
        return simulation(kept).outcome().trace().total();
    }

    private static Kept losing(Kept kept, List<Long> delivered, List<Long> needed) {
        var lost = new HashSet<>(kept.lost());
        lost.addAll(delivered);
        needed.forEach(lost::remove);
        return new Kept(kept.faults(), kept.nodes(), Set.copyOf(lost), kept.until());
    }

    /** It fails, and each of its faults is to blame: a lost message must not stand in for the partition that it would explain. */
    private boolean needsAll(Kept kept) {
        return fails(kept) && IntStream.range(0, kept.faults().size()).noneMatch(i -> {
            var fewer = new ArrayList<>(kept.faults());
            fewer.remove(i);
            return fails(kept.withFaults(fewer));
        });
    }

    /** A run that was cut short must also fail if it goes on, so that a transient state is not taken for the failure. */
    private boolean fails(Kept kept) {
        return failsAtEnd(kept) && (!isCutShort(kept) || failsAtEnd(kept.withUntil(settings.until())));
    }

    private boolean isCutShort(Kept kept) {
        return !Objects.equals(kept.until(), settings.until());
    }

    private boolean failsAtEnd(Kept kept) {
        try {
            return fails.test(run(kept));
        } catch (ClientCalls.NoCalls _) {
            // The test reads the history, so it needs a client that was taken away.
            return false;
        } catch (RuntimeException e) {
            // The test may read a result that a shorter run does not have yet.
            // A claim or a probe may count on a node that was taken away: then that node is needed.
            if (isCutShort(kept) || kept.nodes().size() < ids.size()) return false;
            throw e;
        }
    }

    /** Runs what was kept. */
    public Outcome<N> run(Kept kept) {
        runs++;
        return simulation(kept).outcome();
    }

    /** How many runs it took so far. */
    public long runs() {
        return runs;
    }

    private record Ran<N>(Outcome<N> outcome, List<Long> tracked) {}

    private Ran<N> simulation(Kept kept) {
        var faults = new ArrayList<>(kept.faults());
        for (int i = 0; i < ids.size(); i++) if (!kept.nodes().contains(i)) faults.add(new Fault.Join(NEVER, i));
        Settings changed = settings.withFaults(faults).withUntil(kept.until());
        var simulation = new Simulation<N>(changed, ids, factories, wanted, new CalendarQueue(), kept.lost(), ids.size(), ids.size());
        var losses = (ChosenLosses.Shrinking) simulation.network.chosenLosses;
        return new Ran<>(runner.apply(simulation), losses.deliveredKeys());
    }
}
