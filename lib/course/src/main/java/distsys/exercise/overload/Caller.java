package distsys.exercise.overload;

import static distsys.judge.grade.Violation.broken;

import distsys.algo.overload.OverloadPolicy;

/** A client's calls to the learner's policy. It enforces the limits without which a run would not end. */
final class Caller {

    static final int ATTEMPTS = 3, LONGEST_PAUSE = 1_000;

    /** Multiples of this cover the unit interval evenly, so that no answer's pauses bunch up by bad luck. */
    private static final double GOLDEN = 0.6180339887498949;

    private final OverloadPolicy policy;
    private final double[] randoms;

    Caller(OverloadPolicy policy, double random) {
        this.policy = policy;
        randoms = new double[] {random, random * random, random / 2};
    }

    void succeeded() {
        policy.succeeded();
    }

    /** The pause before the next attempt; negative if there is none. */
    long failed(int attempt) {
        randoms[attempt - 1] = (randoms[attempt - 1] + GOLDEN) % 1;
        long pause = policy.failed(attempt, randoms[attempt - 1]);
        if (pause >= 0 && attempt == ATTEMPTS) {
            throw broken("request-gets-too-many-attempts", "A request gets too many attempts.",
                    "Attempt " + attempt + " of a request failed, and your client wanted to "
                    + "try again. The limit is " + ATTEMPTS + " attempts, including the first.").against("budget")
                    .expected("GIVE_UP", pause);
        }
        if (pause > LONGEST_PAUSE) {
            throw broken("pause-too-long", "A pause is too long.", "After attempt " + attempt + " your client wanted to pause for " + pause
                    + " ms. The limit is " + LONGEST_PAUSE + " ms.").against("spreads")
                    .expected("at most " + LONGEST_PAUSE, pause);
        }
        return pause;
    }
}
