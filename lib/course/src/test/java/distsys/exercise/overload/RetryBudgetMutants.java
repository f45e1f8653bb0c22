package distsys.exercise.overload;

import distsys.algo.overload.OverloadPolicy;
import distsys.exercise.Mutant;
import distsys.exercise.Mutants;
import distsys.exercise.Right;

/** Wrong answers to 19b-retry-budget. The reference is a heuristic whose constants are free, so it is not changed mechanically. */
@Mutants(value = "19b-retry-budget", mechanical = false)
final class RetryBudgetMutants {

    private RetryBudgetMutants() {}

    /** Right, in steps of which each mutant takes one wrongly. */
    abstract static class Base implements OverloadPolicy {
        double tokens = 10;

        @Override public void succeeded() {
            tokens = Math.min(10, tokens + 0.1);
        }

        @Override public long failed(int attempt, double random) {
            return attempt < 3 && pay() ? pause(attempt, random) : GIVE_UP;
        }

        boolean pay() {
            if (tokens < 1) return false;
            tokens--;
            return true;
        }

        long pause(int attempt, double random) {
            return (long) (random * 100 * attempt);
        }

        @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
            return (ahead + 1) * serviceTime <= timeLeft;
        }
    }

    @Mutant(value = "never retries", fails = "hides", hints = {
            "The server was healthy, and a second attempt would have succeeded.",
            "Retry while failures are rare: let successes earn tokens, and let each retry spend one."})
    static final class NeverRetries extends Base {
        @Override boolean pay() {
            return false;
        }
    }

    @Mutant(value = "saves up for only one retry", fails = "hides", hints = {
            "Two requests in a row failed. What was left for the second?",
            "Let the client save up for several retries, such as ten."})
    static final class OneToken extends Base {
        @Override public void succeeded() {
            tokens = Math.min(1, tokens + 0.1);
        }
    }

    @Mutant(value = "has a breaker that never closes again", fails = "hides", hints = {
            "The outage is long over. What would make your client retry again?",
            "Let successes restore the budget, and do not let failures push it below zero."})
    static final class StaysOpen extends Base {
        private boolean open;

        @Override boolean pay() {
            open |= tokens < 1;
            return !open && super.pay();
        }
    }

    @Mutant(value = "pays for retries that it does not make", fails = "hides", hints = {
            "The outage is long over. What would make your client retry again?",
            "Let successes restore the budget, and do not let failures push it below zero."})
    static final class InDebt extends Base {
        @Override boolean pay() {
            tokens--;
            return tokens >= 0;
        }
    }

    @Mutant(value = "limits only the attempts of each request", fails = "budget", hints = {
            "All goes well for a long time, and then every attempt fails. When does your client stop retrying?",
            "Pauses and a limit per request are not enough. Keep one budget for all requests, with a ceiling of 20 at most."})
    static final class PerRequest extends Base {
        @Override boolean pay() {
            return true;
        }
    }

    @Mutant(value = "retries once, after a long random pause", fails = "budget", hints = {
            "All goes well for a long time, and then every attempt fails. When does your client stop retrying?",
            "Pauses and a limit per request are not enough. Keep one budget for all requests, with a ceiling of 20 at most."})
    static final class BackoffOnly extends Base {
        @Override public long failed(int attempt, double random) {
            return attempt == 1 ? (long) (random * 1_000) : GIVE_UP;
        }
    }

    @Mutant(value = "saves tokens without limit", fails = "budget", hints = {
            "All goes well for a long time, and then every attempt fails. When does your client stop retrying?",
            "Pauses and a limit per request are not enough. Keep one budget for all requests, with a ceiling of 20 at most."})
    static final class Hoards extends Base {
        @Override public void succeeded() {
            tokens += 0.1;
        }
    }

    @Mutant(value = "earns 0.21 of a retry per success", fails = "budget", hints = {
            "Some attempts still succeeded. How many retries did each success pay for?",
            "A success may earn a fifth of a retry at most. It must not refill the whole budget."})
    static final class Generous extends Base {
        @Override public void succeeded() {
            tokens = Math.min(10, tokens + 0.21);
        }
    }

    @Mutant(value = "refills the budget at each success", fails = "budget", hints = {
            "Some attempts still succeeded. How many retries did each success pay for?",
            "A success may earn a fifth of a retry at most. It must not refill the whole budget."})
    static final class ResetsOnSuccess extends Base {
        @Override public void succeeded() {
            tokens = 10;
        }
    }

    @Mutant(value = "refills the budget after 50 successes in a row", fails = "budget", hints = {
            "Some attempts still succeeded. How many retries did each success pay for?",
            "A success may earn a fifth of a retry at most. It must not refill the whole budget."})
    static final class ResetsOnStreak extends Base {
        private int streak;

        @Override public void succeeded() {
            streak++;
            if (streak >= 50) tokens = 15;
        }

        @Override public long failed(int attempt, double random) {
            streak = 0;
            return super.failed(attempt, random);
        }
    }

    @Mutant(value = "allows three retries instead of three attempts", fails = "budget", hints = {
            "The first attempt counts, too.",
            "Give up when attempt 3 has failed."})
    static final class FourAttempts extends Base {
        @Override public long failed(int attempt, double random) {
            return attempt <= 3 && pay() ? pause(attempt, random) : GIVE_UP;
        }
    }

    @Mutant(value = "retries immediately, even after a refusal", fails = "spreads", hints = {
            "A thousand clients are refused at the same instant. When does each come back?",
            "Multiply random by 100 ms or more, and only then convert the result to a long."})
    static final class Immediately extends Base {
        @Override long pause(int attempt, double random) {
            return 0;
        }
    }

    @Mutant(value = "backs off without jitter", fails = "spreads", hints = {
            "A thousand clients are refused at the same instant. When does each come back?",
            "Multiply random by 100 ms or more, and only then convert the result to a long."})
    static final class NoJitter extends Base {
        @Override long pause(int attempt, double random) {
            return 100L << attempt;
        }
    }

    @Mutant(value = "adds only a few milliseconds of jitter", fails = "spreads", hints = {
            "A thousand clients are refused at the same instant. When does each come back?",
            "Multiply random by 100 ms or more, and only then convert the result to a long."})
    static final class TinyJitter extends Base {
        @Override long pause(int attempt, double random) {
            return 100L * attempt + (long) (random * 8);
        }
    }

    @Mutant(value = "caps the pause after adding jitter", fails = "spreads", hints = {
            "Many attempts in a row have failed. How much randomness is left in your pause?",
            "Cap the pause at 1,000 ms before you multiply it by random."})
    static final class CapsLast extends Base {
        private int failures;

        @Override public void succeeded() {
            failures = 0;
            super.succeeded();
        }

        @Override public long failed(int attempt, double random) {
            failures = Math.min(20, failures + 1);
            return super.failed(attempt, random);
        }

        @Override long pause(int attempt, double random) {
            return Math.min(1_000, (long) ((1 + random) * (50L << failures)));
        }
    }

    @Mutant(value = "pauses for seconds", fails = "spreads", hints = {
            "A user is waiting. How long can your pause get?",
            "Cap the pause at 1,000 ms before you multiply it by random."})
    static final class LongPause extends Base {
        @Override long pause(int attempt, double random) {
            return (long) (random * (1_000 << attempt));
        }
    }

    @Mutant(value = "refuses only what has already expired", fails = "admits", hints = {
            "When would this query be finished, and would its client still be waiting?",
            "Compare timeLeft with the time for all the queries ahead, plus the time for this one."})
    static final class OnlyExpired extends Base {
        @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
            return timeLeft > 0;
        }
    }

    @Mutant(value = "counts only the wait", fails = "admits", hints = {
            "When would this query be finished, and would its client still be waiting?",
            "Compare timeLeft with the time for all the queries ahead, plus the time for this one."})
    static final class ForgetsItself extends Base {
        @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
            return ahead * serviceTime < timeLeft;
        }
    }

    @Mutant(value = "bounds the queue at a fixed length", fails = "admits", hints = {
            "When would this query be finished, and would its client still be waiting?",
            "Compare timeLeft with the time for all the queries ahead, plus the time for this one."})
    static final class FixedBound extends Base {
        @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
            return ahead < 50 && timeLeft > 0;
        }
    }

    @Mutant(value = "serves expired queries when it is idle", fails = "admits", hints = {
            "When would this query be finished, and would its client still be waiting?",
            "Compare timeLeft with the time for all the queries ahead, plus the time for this one."})
    static final class IdleTakesAll extends Base {
        @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
            return ahead == 0 || super.admit(ahead, serviceTime, timeLeft);
        }
    }

    @Mutant(value = "refuses whenever ten queries are ahead", fails = "admits", hints = {
            "This query had plenty of time. Why was it refused?",
            "A long queue does no harm if the deadline is far enough away. Compare times, not lengths."})
    static final class Timid extends Base {
        @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
            return ahead < 10 && super.admit(ahead, serviceTime, timeLeft);
        }
    }

    @Mutant(value = "serves everything, even after its deadline", fails = "recovers", hints = {
            "Five seconds of queries arrive together. How many of their clients are still waiting?",
            "A budget does not remove the backlog. Refuse the queries that cannot be finished in time."})
    static final class AdmitsAll extends Base {
        @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
            return true;
        }
    }

    @Right("charges for failures, as gRPC does, and admits only with half of the time to spare")
    static final class Throttles extends Base {
        @Override boolean pay() {
            tokens = Math.max(0, tokens - 1);
            return tokens > 5;
        }

        @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
            return 2 * (ahead + 1) * serviceTime <= timeLeft;
        }
    }

    @Right("retries once, and only while at most four of the last 32 attempts have failed")
    static final class Breaker extends Base {
        private int failures;

        @Override public void succeeded() {
            failures <<= 1;
        }

        @Override public long failed(int attempt, double random) {
            failures = failures << 1 | 1;
            return attempt == 1 && Integer.bitCount(failures) <= 4 ? 900 + (long) (random * 100) : GIVE_UP;
        }
    }

    @Right("earns by requests, not by successes, and takes all that the text allows")
    static final class AtTheLimit extends Base {
        private int fifths;
        private boolean retrying;

        @Override public void succeeded() {
            if (!retrying) fifths = Math.min(100, fifths + 1);
            retrying = false;
        }

        @Override public long failed(int attempt, double random) {
            if (attempt == 1) fifths = Math.min(100, fifths + 1);
            retrying = attempt < 3 && fifths >= 5;
            if (!retrying) return GIVE_UP;
            fifths -= 5;
            return Math.round(random * 1_000);
        }
    }

    // Each of the following breaks one rule of a stage.

    static final class IgnoresQueue extends Base {
        @Override public boolean admit(int ahead, long serviceTime, long timeLeft) {
            return serviceTime <= timeLeft;
        }
    }

    static final class LowCeiling extends Base {
        @Override long pause(int attempt, double random) {
            return (long) (random * (20 << attempt));
        }
    }

    static final class EqualJitter extends Base {
        @Override long pause(int attempt, double random) {
            return (long) ((1 + random) * (50 << attempt));
        }
    }

    static final class FixedCeiling extends Base {
        @Override long pause(int attempt, double random) {
            return (long) (random * 200);
        }
    }
}
