package distsys.exercise.overload;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.overload.OverloadPolicy;
import distsys.judge.grade.Trial;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A policy's pauses after a request's first and second attempts, over the range of {@code random}. Each list is shortest first. */
record Backoff(List<Pause> first, List<Pause> second) {

    record Pause(int attempt, long millis, long call) {}

    /** A share of the ceiling, which allows for rounding to slots of 10 ms. */
    private static final double TOLERANCE = 0.1;

    /** Empty if the policy does not retry twice: the task allows that, and there is then no backoff to judge. */
    static Optional<Backoff> of(Trial<OverloadPolicy> trial) {
        var pauses = new ArrayList<Pause>();
        for (double random : new double[] {0.001, 0.5, 0.999}) {
            OverloadPolicy policy = trial.make();
            for (int i = 0; i < Spells.CALM; i++) policy.succeeded();
            for (int attempt = 1; attempt < Caller.ATTEMPTS; attempt++) {
                long millis = policy.failed(attempt, random);
                if (millis < 0) return Optional.empty();
                pauses.add(new Pause(attempt, millis, trial.lastCall()));
            }
        }
        return Optional.of(new Backoff(after(1, pauses), after(2, pauses)));
    }

    private static List<Pause> after(int attempt, List<Pause> all) {
        return all.stream().filter(pause -> pause.attempt() == attempt).sorted(Comparator.comparingLong(Pause::millis)).toList();
    }

    void beginsAtZero() {
        for (List<Pause> pauses : List.of(first, second)) {
            Pause shortest = pauses.getFirst(), longest = pauses.getLast();
            if (shortest.millis() <= Math.ceil(TOLERANCE * longest.millis())) continue;
            throw broken("pauses-not-begin-zero", "The pauses do not begin at zero.",
                    "With random near 0, at 0.5 and near 1, the pauses after attempt "
                    + shortest.attempt() + " ranged from " + shortest.millis() + " to " + longest.millis() + " ms.")
                    .expected("a shortest pause of about 0 ms", shortest.millis() + " ms")
                    .becauseOfCall(shortest.call(), "With random at 0.001, 0.5 and 0.999, this attempt got no shorter pause.");
        }
    }

    void doubles() {
        Pause before = first.getLast(), after = second.getLast();
        long doubled = Math.min(Caller.LONGEST_PAUSE, 2 * before.millis());
        if (Math.abs(after.millis() - doubled) <= TOLERANCE * doubled) return;
        throw broken("ceiling-not-double", "The ceiling does not double.",
                "The longest pause was " + before.millis() + " ms after attempt 1, and "
                + after.millis() + " ms after attempt 2.").expected("about " + doubled + " ms", after.millis() + " ms")
                .becauseOfCall(before.call(), "This was the longest pause after attempt 1.")
                .becauseOfCall(after.call(), "This was the longest pause after attempt 2.");
    }
}
