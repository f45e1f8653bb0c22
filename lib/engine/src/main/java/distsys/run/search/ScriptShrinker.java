package distsys.run.search;

import distsys.run.Fault;
import distsys.run.Minimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Takes from a failing {@link FaultScript} the faults, requests and time that it does not need. */
final class ScriptShrinker {

    /** What came of a script's run, and how many events that had. */
    record Replayed(boolean failsAlike, long events) {}

    /** No more runs are tried after this many events. */
    static final long BUDGET = 2_000_000;
    private static final long SHORT_RUN = 10_000;
    private static final int OTHER_SEEDS = 16;
    private static final long MILLISECOND = 1_000_000;

    private final Function<FaultScript, Replayed> replay;
    private final Duration longest;
    private final long mostEvents;
    private FaultScript best;
    private long spent;

    private ScriptShrinker(FaultScript failing, Duration longest,
                           Function<FaultScript, Replayed> replay) {
        this.replay = replay;
        this.longest = longest;
        // Without the fault that skips time, a run may fail alike and be too long to show.
        mostEvents = 2 * replay.apply(failing).events() + SHORT_RUN;
        best = failing;
    }

    /**
     * A script that fails in the same way. It is small, but need not be the smallest.
     *
     * @param longest how long the model lets a fault last
     */
    static FaultScript shrink(FaultScript failing, Duration longest,
                              Function<FaultScript, Replayed> replay) {
        var shrinker = new ScriptShrinker(failing, longest, replay);
        shrinker.removeDeaths();
        shrinker.healEarlier();
        FaultScript before;
        do {
            before = shrinker.best;
            shrinker.removeOutages();
            shrinker.skipBeginning();
            shrinker.removeRequests();
            shrinker.healEarlier();
        } while (size(shrinker.best) < size(before));
        shrinker.removeFaults();
        shrinker.removeDeaths();
        shrinker.shortenOutages();
        return shrinker.best;
    }

    private static int size(FaultScript script) {
        return script.faults().size() + script.requests().size();
    }

    private boolean accepts(FaultScript smaller) {
        if (spent > BUDGET) return false;
        Replayed run = replay.apply(smaller);
        spent += run.events();
        if (!run.failsAlike() || run.events() > mostEvents) return false;
        best = smaller;
        return true;
    }

    /** The latest first, because removing a fault changes only what follows it. */
    private void removeOutages() {
        for (int i = Outages.of(best.faults()).size() - 1; i >= 0; i--) {
            List<List<Fault>> outages = Outages.of(best.faults());
            if (i >= outages.size()) continue;
            List<Fault> gone = outages.get(i);
            var rest = new ArrayList<>(best.faults());
            rest.removeAll(gone);
            if (accepts(best.withFaults(rest))) continue;
            // One split has replaced another. Without it, a neighbour has to fill the gap.
            Duration at = gone.getFirst().at(), until = gone.getFirst().until();
            if (Outages.areClose(at, until)) continue;
            List<Fault> longer = rest.stream().map(f -> Outages.areClose(f.until(), at)
                    ? Outages.during(f, f.at(), until) : f).toList();
            if (acceptsStretched(rest, longer)) continue;
            List<Fault> sooner = rest.stream().map(f -> Outages.areClose(f.at(), until)
                    ? Outages.during(f, at, f.until()) : f).toList();
            acceptsStretched(rest, sooner);
        }
    }

    private boolean acceptsStretched(List<Fault> before, List<Fault> stretched) {
        boolean isInModel = stretched.stream().filter(f -> !before.contains(f))
                .allMatch(f -> length(f).compareTo(longest) <= 0);
        return isInModel && !stretched.equals(before) && accepts(best.withFaults(stretched));
    }

    /**
     * Early faults often matter only because they decide who leads later. Another seed may decide
     * that in the same way.
     */
    private void skipBeginning() {
        for (int kept = 2; kept < Outages.of(best.faults()).size(); kept = kept * 3 / 2) {
            List<List<Fault>> outages = Outages.of(best.faults());
            Duration from = outages.get(outages.size() - kept).getFirst().at();
            List<Fault> late = best.faults().stream().filter(f -> f.at().compareTo(from) >= 0)
                    .toList();
            for (int other = 1; other <= OTHER_SEEDS; other++) {
                if (accepts(best.withFaults(late).withRunSeed(best.runSeed() + other))) return;
            }
        }
    }

    private void removeFaults() {
        if (best.faults().isEmpty()) return;
        Minimal.of(best.faults(), some -> accepts(best.withFaults(some)));
    }

    private void removeDeaths() {
        if (best.dead().isEmpty()) return;
        Minimal.of(best.dead(), some -> accepts(best.withDead(some)));
    }

    private void removeRequests() {
        if (best.requests().isEmpty()) return;
        Minimal.of(best.requests(), some -> accepts(best.withRequests(some)));
    }

    /** Bisects, until less than a tenth is left to gain. */
    private void healEarlier() {
        long passing = 0;
        while (best.healed() - passing > Math.max(MILLISECOND, best.healed() / 10)) {
            long middle = (passing + best.healed()) / 2;
            if (!accepts(best.healedAt(middle))) passing = middle;
        }
    }

    /** A reader would take a fault's whole length to matter. */
    private void shortenOutages() {
        // Outages that become equally long may merge into one, so they are counted each time.
        for (int i = 0; i < Outages.of(best.faults()).size(); ) {
            List<Fault> outage = Outages.of(best.faults()).get(i);
            Duration half = length(outage.getFirst()).dividedBy(2);
            List<Fault> shorter = best.faults().stream().map(f -> outage.contains(f)
                    ? Outages.during(f, f.at(), f.at().plus(half)) : f).toList();
            if (half.toNanos() <= MILLISECOND || !accepts(best.withFaults(shorter))) i++;
        }
    }

    private static Duration length(Fault fault) {
        return fault.until().minus(fault.at());
    }
}
