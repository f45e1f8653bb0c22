package distsys.judge.grade;

import distsys.run.FaultModel;
import distsys.run.search.Chains;
import distsys.run.search.FaultScript;
import distsys.run.search.FaultWords;
import distsys.run.search.Searcher;
import distsys.run.search.Searcher.Attempt;
import distsys.run.search.Searcher.Failed;
import distsys.run.search.Searcher.Passed;
import distsys.run.search.Searcher.Result;
import distsys.run.search.Searcher.Unrepeatable;
import distsys.trace.Event;
import distsys.trace.Kind;
import distsys.trace.Plural;
import distsys.trace.Trace;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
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

    private static final String DID_NOT_REPEAT = "The same faults did not cause this a second time,"
            + " so your code depends on something that the seed does not control.";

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
        return CODE_PER_STEP * (steps * seeds + Searcher.SHRINKING_BUDGET);
    }

    /** The results by property, and the model whose faults they were found under. */
    private record Found(Map<String, Result<Error>> results, FaultModel model) {}

    @Override public void accept(Trial<T> trial) {
        if (leftOut.contains(trial.seed())) return;
        Found found = trial.once(Search.class, () -> find(trial));
        switch (found.results().get(property)) {
            case Passed<Error> _ -> { }
            case Failed<Error> failed -> {
                trial.failsInSearch();
                if (trial.isShown()) showShrunk(trial, failed, found.model());
                else report(failed.failure(), failed.script());
            }
            case Unrepeatable<Error> once -> {
                trial.failsInSearch();
                throw once.failure() instanceof Violation broken
                        ? told(broken, once.script()).adding(DID_NOT_REPEAT) : once.failure();
            }
        }
    }

    private void showShrunk(Trial<T> trial, Failed<Error> failed, FaultModel model) {
        var searcher = new Searcher<Error>(
                (faults, claims) -> attempt(trial.within(faults), claims), Outcomes::idOf);
        FaultScript script = searcher.shrink(property, failed, model.longest());
        Error failure = replay(trial.shownWithin(script));
        // A learner's field may be of a kind that cannot be shown.
        if (!searcher.isAlike(failed.failure(), failure) && !trial.isIllustrated()) {
            failure = replay(trial.within(script));
        }
        report(failure, script);
    }

    /** Judges a run that has been found before, to which a learner may have added faults. */
    void show(Trial<T> trial, FaultScript found) {
        report(replay(trial.shownWithin(found)), found);
    }

    private static void report(Error failure, FaultScript found) {
        if (failure instanceof Violation broken) throw told(broken, found).foundBy(found);
        if (failure != null) throw failure;
    }

    private Found find(Trial<T> trial) {
        var model = new AtomicReference<FaultModel>();
        var searcher = new Searcher<Error>((faults, claims) -> {
            Trial<T> one = trial.within(faults);
            try {
                return attempt(one, claims);
            } finally {
                model.set(one.searched().model);
                trial.count(one);
            }
        }, Outcomes::idOf);
        // A share of each seed's steps would be too small for a long outage, so a few get them all.
        boolean hasOutage = trial.seed() % PER_OUTAGE == 0;
        var chains = new Chains(trial.seed(), steps, hasOutage ? steps * 9 / 10 : 0);
        Set<String> all = search.claims.keySet();
        return new Found(searcher.search(chains, all, trial.isShown() ? Set.of(property) : all),
                model.get());
    }

    /** Makes that trial's run, and judges these properties on it. */
    private Attempt<Error> attempt(Trial<T> trial, Set<String> properties) {
        var failures = new LinkedHashMap<String, Error>();
        try {
            R run = make(trial);
            for (String key : search.isFair.test(run) ? properties : Set.<String>of()) {
                try {
                    search.claims.get(key).accept(trial, run);
                } catch (Violation broken) {
                    failures.put(key, broken);
                }
            }
        } catch (Violation | LearnersFault stopped) {
            if (!trial.searched().isMade()) throw stopped;
            if (stopped instanceof LearnersFault fault && fault.isHopeless()) throw fault;
            properties.forEach(key -> failures.putIfAbsent(key, stopped));
        }
        return new Attempt<>(failures, trial.events());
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
        return attempt(trial, Set.of(property)).failures().get(property);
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
