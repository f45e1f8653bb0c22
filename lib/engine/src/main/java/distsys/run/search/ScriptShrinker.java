package distsys.run.search;

import distsys.run.Fault;
import distsys.run.Minimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Takes from a failing {@link FaultScript} the faults, requests and time that it does not need. */
public final class ScriptShrinker {

    private static final long MILLISECOND = 1_000_000;
    /** No more runs are tried after about this many steps. */
    private static final long BUDGET = 400_000;
    /** What a run costs besides the steps before its recovery. */
    private static final long RECOVERY = 200;

    private final Predicate<FaultScript> fails;
    private FaultScript best;
    private long spent;

    private ScriptShrinker(FaultScript failing, Predicate<FaultScript> fails) {
        this.fails = fails;
        best = failing;
    }

    /**
     * Unless the budget runs out, no single fault or request can be removed from the result.
     *
     * @param fails makes the run, and says whether it fails in the same way
     */
    public static FaultScript shrink(FaultScript failing, Predicate<FaultScript> fails) {
        var shrinker = new ScriptShrinker(failing, fails);
        FaultScript before;
        do {
            before = shrinker.best;
            shrinker.healEarlier();
            shrinker.removeFaults();
            shrinker.removeRequests();
        } while (!shrinker.best.equals(before));
        shrinker.shortenFaults();
        shrinker.removeFaults();
        return shrinker.best;
    }

    private boolean accepts(FaultScript smaller) {
        if (spent > BUDGET) return false;
        spent += RECOVERY + (long) (smaller.steps() * Math.min(1, smaller.healed() / (double) best.healed()));
        if (!fails.test(smaller)) return false;
        best = smaller;
        return true;
    }

    private void removeFaults() {
        FaultScript from = best;
        if (from.faults().isEmpty()) return;
        Minimal.of(from.faults(), some -> accepts(with(from, some, from.requests())));
    }

    private void removeRequests() {
        FaultScript from = best;
        if (from.requests().isEmpty()) return;
        Minimal.of(from.requests(), some -> accepts(with(from, from.faults(), some)));
    }

    /** Bisects, until less than a tenth is left to gain. */
    private void healEarlier() {
        long passing = 0;
        while (best.healed() - passing > Math.max(MILLISECOND, best.healed() / 10)) {
            long middle = (passing + best.healed()) / 2;
            if (!accepts(healedAt(middle))) passing = middle;
        }
    }

    private FaultScript healedAt(long time) {
        Duration end = Duration.ofNanos(time - 1);
        List<Fault> faults = best.faults().stream().filter(f -> f.at().compareTo(end) < 0)
                .map(f -> f.until().compareTo(end) > 0 ? ending(f, end) : f).toList();
        List<Long> requests = best.requests().stream().filter(at -> at < time).toList();
        return new FaultScript(best.seed(), faults, requests, time, best.steps());
    }

    /** A reader would take a fault's whole length to matter. */
    private void shortenFaults() {
        for (int i = 0; i < best.faults().size(); i++) {
            while (true) {
                Fault fault = best.faults().get(i);
                Duration half = fault.until().minus(fault.at()).dividedBy(2);
                var faults = new ArrayList<>(best.faults());
                if (half.toNanos() < MILLISECOND) break;
                faults.set(i, ending(fault, fault.at().plus(half)));
                if (!accepts(with(best, faults, best.requests()))) break;
            }
        }
    }

    private static FaultScript with(FaultScript script, List<Fault> faults, List<Long> requests) {
        return new FaultScript(script.seed(), faults, requests, script.healed(), script.steps());
    }

    private static Fault ending(Fault fault, Duration until) {
        return switch (fault) {
            case Fault.Cut f -> new Fault.Cut(f.at(), until, f.from(), f.to(), f.oneWay());
            case Fault.Drop f -> new Fault.Drop(f.at(), until, f.from(), f.to(), f.type());
            case Fault.Hold f -> new Fault.Hold(f.at(), until, f.from(), f.to(), f.type());
            case Fault.Repeat f -> new Fault.Repeat(f.at(), until, f.from(), f.to(), f.type());
            case Fault.Crash f -> new Fault.Crash(f.at(), until, f.node());
            case Fault.CrashInside f -> new Fault.CrashInside(f.at(), until, f.node(), f.effects());
            case Fault.Pause f -> new Fault.Pause(f.at(), until, f.node());
            case Fault.LateTimers f -> new Fault.LateTimers(f.at(), until, f.nodes());
            default -> throw new IllegalArgumentException("not a fault of the search: " + fault);
        };
    }
}
