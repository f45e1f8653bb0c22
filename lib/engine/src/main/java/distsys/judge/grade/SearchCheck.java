package distsys.judge.grade;

import distsys.run.search.FaultScript;
import distsys.run.search.FaultSource;
import distsys.run.search.FaultWords;
import distsys.run.search.ScriptShrinker;
import distsys.run.search.ScriptShrinker.Replayed;
import distsys.run.search.Searcher;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Trace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs a {@link Search} for one property and one seed. All properties share its runs.
 *
 * <p>A check spends its steps on its first few seeds, in equal portions. The check that counts has
 * more portions of the same size, so a seed gives the same search in both.
 */
final class SearchCheck<T, R> implements Consumer<Trial<T>> {

    /** The check that counts searches on up to this many times as many seeds. */
    private static final int LONGER = 6;
    /** The steps of one seed. Far fewer would leave no room for a long outage. */
    private static final long PORTION = 16_000;
    /** On one of this many seeds, the search simulates a long outage. */
    private static final int PER_OUTAGE = 5;
    /** Of the learner's code, for each step of the search: room for a scan of a long log. */
    private static final long CODE_PER_STEP = 2_000;
    /** More faults than this are counted rather than told. */
    private static final int MOST_TOLD = 8;
    private static final Set<Kind> BEGINNINGS =
            Set.of(Kind.CRASH, Kind.CUT, Kind.PAUSE, Kind.FAULT);

    private final Search<T, R> search;
    private final String property;
    /** For each seed that is searched. */
    private final long steps;
    /** The seeds that only have scripted runs. */
    private final Set<Long> leftOut;

    private SearchCheck(Search<T, R> search, String property, long steps, Set<Long> leftOut) {
        this.search = search;
        this.property = property;
        this.steps = steps;
        this.leftOut = leftOut;
    }

    /** Null if the exercise's search has no claim for this property. */
    @SuppressWarnings("unchecked")
    static <T> SearchCheck<T, ?> of(Exercise exercise, String property, Scope scope) {
        var search = (Search<T, ?>) exercise.search();
        if (search == null || scope.isOfStage()) return null;
        search.claims.keySet().forEach(key -> Grader.method(exercise, key));    // refuses a typo
        if (!search.claims.containsKey(property)) return null;
        // Not of this scope's own runs: a seed must give the same search when it is repeated alone.
        long wanted = Math.max(PER_OUTAGE, search.steps / PORTION);
        long portions = Math.min(wanted, exercise.visible().drawn());
        Scope whole = scope.isVisible() ? exercise.visible() : exercise.submission();
        Set<Long> leftOut = IntStream.range(0, whole.drawn())
                .skip(scope.isVisible() ? portions : LONGER * portions)
                .mapToObj(whole.withCohort(scope.cohort())::seed).collect(Collectors.toSet());
        return new SearchCheck<>(search, property, search.steps / portions, leftOut);
    }

    /** The steps that the learner's code may take for it, on this scope's seeds. */
    long budget(Scope scope) {
        long seeds = IntStream.range(0, scope.runs())
                .filter(i -> !leftOut.contains(scope.run(i).seed())).count();
        return CODE_PER_STEP * (steps * seeds + ScriptShrinker.BUDGET);
    }

    @Override public void accept(Trial<T> trial) {
        if (leftOut.contains(trial.seed())) return;
        FaultScript found = trial.once(Search.class, () -> find(trial)).get(property);
        if (found == null) return;
        // A failure counts only if ordinary faults repeat it.
        Trial<T> again = trial.within(found);
        Error failure = replay(again);
        if (failure == null) return;
        trial.failsInSearch();
        if (trial.isShown()) {
            String id = Outcomes.idOf(failure);
            found = ScriptShrinker.shrink(found, again.searched().model.longest(), smaller -> {
                Trial<T> one = trial.within(smaller);
                return new Replayed(isKind(id, replay(one)), one.events());
            });
            failure = replay(trial.shownWithin(found));
            // A learner's field may be of a kind that cannot be shown.
            if (!isKind(id, failure) && !trial.isIllustrated()) {
                failure = replay(trial.within(found));
            }
        }
        report(failure, found);
    }

    /** Judges a run that has been found before, to which a learner may have added faults. */
    void show(Trial<T> trial, FaultScript found) {
        report(replay(trial.shownWithin(found)), found);
    }

    private static boolean isKind(String id, Error failure) {
        return failure != null && Outcomes.idOf(failure).equals(id);
    }

    private static void report(Error failure, FaultScript found) {
        if (failure instanceof Violation broken) throw told(broken, found).foundBy(found);
        if (failure != null) throw failure;
    }

    /** By property, the first run that fails it. */
    private Map<String, FaultScript> find(Trial<T> trial) {
        var found = new HashMap<String, FaultScript>();
        Searcher searcher = searcher(trial, steps);
        while (found.size() < search.claims.size()
                && !(trial.isShown() && found.containsKey(property))) {
            FaultSource faults = searcher.next();
            if (faults == null) break;
            Trial<T> one = trial.within(faults);
            try {
                R run = make(one);
                if (!search.isFair.test(run)) continue;
                search.claims.forEach((key, claim) -> {
                    if (found.containsKey(key) || failure(claim, one, run) == null) return;
                    found.put(key, faults.script());
                });
            } catch (Violation | LearnersFault stopped) {
                if (!one.searched().isMade()) throw stopped;
                if (stopped instanceof LearnersFault fault && fault.isHopeless()) throw fault;
                search.claims.keySet().forEach(key -> found.putIfAbsent(key, faults.script()));
            } finally {
                trial.count(one);
            }
        }
        return found;
    }

    static Searcher searcher(Trial<?> trial, long steps) {
        // A share of each seed's steps would be too small for a long outage, so a few get them all.
        boolean hasOutage = trial.seed() % PER_OUTAGE == 0;
        return new Searcher(trial.seed(), steps, hasOutage ? steps * 9 / 10 : 0);
    }

    /** An answer may throw on what the task rules out, so that counts only in a fair run. */
    private R make(Trial<T> trial) {
        trial.searched().keepsFault = search.isFair != Search.ANY_RUN;
        try {
            R run = search.scenario.apply(trial);
            if (!trial.searched().isMade()) {
                throw new IllegalStateException(
                        "a search's scenario calls underFaults(…), then run(…)");
            }
            if (trial.searched().fault == null || !search.isFair.test(run)) return run;
        } catch (RuntimeException | Violation confused) {
            // The scenario may count on a whole run.
            if (trial.searched().fault == null) throw confused;
        }
        throw trial.searched().fault;
    }

    /** Null if the property holds on that trial's run. */
    private Error replay(Trial<T> trial) {
        try {
            R run = make(trial);
            if (!search.isFair.test(run)) return null;
            return failure(search.claims.get(property), trial, run);
        } catch (Violation | LearnersFault stopped) {
            if (stopped instanceof LearnersFault fault && fault.isHopeless()) throw fault;
            return stopped;
        }
    }

    private Violation failure(BiConsumer<Trial<T>, R> claim, Trial<T> trial, R run) {
        try {
            claim.accept(trial, run);
            return null;
        } catch (Violation broken) {
            return broken;
        }
    }

    /** Names the faults, and puts their beginnings into the story. */
    private static Violation told(Violation broken, FaultScript script) {
        Trace trace = broken.trace();
        if (trace == null) return broken;
        List<String> sentences = FaultWords.of(script, trace.end(), trace.nodes());
        if (sentences.isEmpty()) return broken;
        String count = "The check's fault search found this run by injecting "
                + Plural.of(sentences.size(), "fault");
        if (sentences.size() > MOST_TOLD) return broken.adding(count + ".");
        Violation told = broken.adding(count + ":\n  " + String.join("\n  ", sentences));
        for (Event e : trace.events()) {
            boolean isNamed = broken.clues().events().containsKey(e.seq());
            if (BEGINNINGS.contains(e.kind()) && !e.type().equals("CrashInside") && !isNamed) {
                told = told.because(e, "");
            }
        }
        return told;
    }
}
