package distsys.algo.swim;

import java.time.Duration;

/** The formulas of SWIM, Lifeguard and memberlist, each as a function of nothing but its arguments. */
public final class Formulas {

    /** From so many members on exchanges of whole states become rarer. */
    private static final int EXCHANGE_SCALE = 32;

    private Formulas() {}

    /**
     * How many periods pass on average until some member pings one that has crashed, if all {@code n} ping in the same instant and each
     * picks at random: it tends to e/(e − 1) = 1.58 (SWIM, §3.1).
     */
    public static double firstDetection(int n) {
        return 1 / (1 - StrictMath.pow(1 - 1.0 / (n - 1), n - 1));
    }

    /**
     * How likely a probe of a healthy member fails, if each message is lost with probability {@code loss}: there and back directly, and
     * for each of {@code helpers} four messages (SWIM, §3.1, with all members alive and any delay in time).
     */
    public static double falseAlarm(double loss, int helpers) {
        double arrives = 1 - loss;
        return (1 - StrictMath.pow(arrives, 2)) * StrictMath.pow(1 - StrictMath.pow(arrives, 4), helpers);
    }

    /** How often one piece of news is sent: λ·⌈ln(n + 1)⌉ times (SWIM, §4.1 and §5, which does not name the base). */
    public static int piggybacks(int lambda, int n) {
        return lambda * (int) StrictMath.ceil(StrictMath.log(n + 1));
    }

    /** The same in memberlist, util.go: to the base 10. */
    public static int retransmitLimit(int multiplier, int n) {
        return multiplier * (int) StrictMath.ceil(StrictMath.log10(n + 1));
    }

    /**
     * How long memberlist waits for a suspect at least, util.go: the comment in config.go says log(N + 1), the code takes max(1, log₁₀
     * N).
     */
    public static Duration suspicionTimeout(int multiplier, int n, Duration period) {
        double scale = StrictMath.max(1, StrictMath.log10(StrictMath.max(1, n)));
        return period.multipliedBy(multiplier * (long) (scale * 1_000)).dividedBy(1_000);
    }

    /**
     * How long a suspect has, once {@code confirmations} others have accused it, too: from {@code longest} down to {@code shortest},
     * which is reached with {@code enough} of them (Lifeguard, §IV-B). The paper takes 3 for {@code enough}, memberlist's state.go
     * SuspicionMult − 2 = 2.
     */
    public static Duration suspicionTimeout(int confirmations, int enough, Duration shortest, Duration longest) {
        if (enough < 1) return shortest;
        double share = StrictMath.log(confirmations + 1) / StrictMath.log(enough + 1);
        long millis = (long) StrictMath.floor(longest.toMillis() - share * (longest.toMillis() - shortest.toMillis()));
        return Duration.ofMillis(Math.max(shortest.toMillis(), millis));
    }

    /** How long a period is for a member that doubts its own health (Lifeguard, §IV-A; memberlist, awareness.go). */
    public static Duration scaled(Duration period, int health) {
        return period.multipliedBy(health + 1);
    }

    /** How long until the next exchange of whole states (memberlist, util.go): with 33 members twice as long, with 65 three times. */
    public static Duration exchangeInterval(Duration interval, int n) {
        if (n <= EXCHANGE_SCALE) return interval;
        int doublings = 32 - Integer.numberOfLeadingZeros((n - 1) / EXCHANGE_SCALE);          // ⌈log₂(n / 32)⌉, exactly
        return interval.multipliedBy(doublings + 1);
    }
}
