package distsys.algo.swim;

import distsys.model.Copyable;
import java.time.Duration;

/**
 * How often members ask, how long they wait, and what they do beyond the paper. Each {@code with…} gives a copy with one thing changed:
 * {@code new Swim(Options.PAPER.withHelpers(3))}.
 */
public final class Options extends Copyable<Options> {

    /**
     * SWIM with suspicion and everything of section 4, as its experiments ran it (§5): one helper, λ = 3, and as many periods for a
     * suspect. A period is a second here, 2 s there.
     */
    public static final Options PAPER = new Options();

    /**
     * {@link #PAPER} with what Lifeguard adds (Dadgar, Phillips, Currey 2018, §IV): members that doubt their own health, suspects whose
     * time shrinks with each accuser, and who are told first.
     */
    public static final Options LIFEGUARD = PAPER.withHelpers(3).withHealth(8).withConfirmations(3, 6).withBuddy(true);

    /** The defaults of hashicorp/memberlist, DefaultLANConfig in config.go. A packet of 1,400 bytes holds about 16 of its messages. */
    public static final Options MEMBERLIST = LIFEGUARD.withTimeout(Duration.ofMillis(500)).withLambda(4).withSuspicion(4).withDecimal(true)
            .withConfirmations(2, 6).withCapacity(16).withGossip(Duration.ofMillis(200), 3).withGossipToTheDead(Duration.ofSeconds(30))
            .withExchange(Duration.ofSeconds(30));

    private int members;
    private Duration period = Duration.ofSeconds(1), timeout = Duration.ofMillis(200);
    private int helpers = 1;
    private boolean roundRobin = true, together, decimal, buddy, finalDeath;
    private int lambda = 3, capacity = 6, suspicion = 3;
    private int confirmations, longest = 1, health = 1, numbers = Integer.MAX_VALUE;
    private Duration gossip = Duration.ZERO, gossipToTheDead = Duration.ZERO, exchange = Duration.ZERO, reconnect = Duration.ZERO;
    private int gossipNodes;

    private Options() {}

    private static int atLeast(int least, int value, String what) {
        if (value < least) throw new IllegalArgumentException(what + " must be at least " + least + ", not " + value);
        return value;
    }

    private static Duration notNegative(Duration value, String what) {
        if (value.isNegative()) throw new IllegalArgumentException(what + " cannot be negative: " + value);
        return value;
    }

    // ------------------------------------------------------------------ who asks whom, and how long

    /** How many nodes are members, from the first on; 0: all that were made in one go, so no clients. */
    public int members() {
        return members;
    }

    public Options withMembers(int members) {
        return with(copy -> copy.members = atLeast(0, members, "the number of members"));
    }

    /** T′: every member pings another once in this time (§3.1). */
    public Duration period() {
        return period;
    }

    public Options withPeriod(Duration period) {
        return with(copy -> {
            copy.period = notNegative(period, "a period");
            if (period.isZero()) throw new IllegalArgumentException("a period takes some time; withPeriod(ms(200)) is short");
        });
    }

    /** After this time without an answer others are asked; less than a period, more than there and back (§3.1). */
    public Duration timeout() {
        return timeout;
    }

    public Options withTimeout(Duration timeout) {
        return with(copy -> copy.timeout = notNegative(timeout, "a time-out"));
    }

    /** k: how many others are asked to ping whoever has not answered (§3.1). */
    public int helpers() {
        return helpers;
    }

    public Options withHelpers(int helpers) {
        return with(copy -> copy.helpers = atLeast(0, helpers, "the number of helpers"));
    }

    /** Whether a member pings all others in turn, each round in another order (§4.3), or each time anybody (§3.1). */
    public boolean roundRobin() {
        return roundRobin;
    }

    public Options withRoundRobin(boolean roundRobin) {
        return with(copy -> copy.roundRobin = roundRobin);
    }

    /** Whether all periods begin in the same instant, as in the paper's formulas, or each member's at a time of its own. */
    public boolean together() {
        return together;
    }

    public Options withTogether(boolean together) {
        return with(copy -> copy.together = together);
    }

    /** How many numbers there are for pings before they are used again: few, where every state counts. */
    public int numbers() {
        return numbers;
    }

    public Options withNumbers(int numbers) {
        return with(copy -> copy.numbers = atLeast(1, numbers, "the number of numbers"));
    }

    // ------------------------------------------------------------------ how news spreads

    /** λ: news is sent λ·log n times by whoever has heard it (§4.1). */
    public int lambda() {
        return lambda;
    }

    public Options withLambda(int lambda) {
        return with(copy -> copy.lambda = atLeast(1, lambda, "λ"));
    }

    /** Whether logarithms are memberlist's, to the base 10, or the paper's. */
    public boolean decimal() {
        return decimal;
    }

    public Options withDecimal(boolean decimal) {
        return with(copy -> copy.decimal = decimal);
    }

    /** How much news a message carries at most (§5). */
    public int capacity() {
        return capacity;
    }

    public Options withCapacity(int capacity) {
        return with(copy -> copy.capacity = atLeast(1, capacity, "what a message can carry"));
    }

    /** How often news goes to {@link #gossipNodes()} others without waiting for a ping; zero: never (memberlist, GossipInterval). */
    public Duration gossip() {
        return gossip;
    }

    public int gossipNodes() {
        return gossipNodes;
    }

    public Options withGossip(Duration interval, int nodes) {
        return with(copy -> {
            copy.gossip = notNegative(interval, "the time between gossip");
            copy.gossipNodes = atLeast(0, nodes, "the number of those who get gossip");
        });
    }

    /** For so long the dead still get gossip, to be able to object (memberlist, GossipToTheDeadTime). */
    public Duration gossipToTheDead() {
        return gossipToTheDead;
    }

    public Options withGossipToTheDead(Duration time) {
        return with(copy -> copy.gossipToTheDead = notNegative(time, "the time for which the dead get gossip"));
    }

    /** How often a member exchanges all it knows with another, in clusters of up to 32; zero: never (memberlist, PushPullInterval). */
    public Duration exchange() {
        return exchange;
    }

    public Options withExchange(Duration interval) {
        return with(copy -> copy.exchange = notNegative(interval, "the time between exchanges"));
    }

    /** How often a member may call one that it holds for dead; zero: nobody calls the dead (Serf, ReconnectInterval: 30 s). */
    public Duration reconnect() {
        return reconnect;
    }

    public Options withReconnect(Duration interval) {
        return with(copy -> copy.reconnect = notNegative(interval, "the time between calls to the dead"));
    }

    // ------------------------------------------------------------------ suspicion

    /** A suspect has so many periods, times log n, to object; 0: whoever does not answer is dead at once (§4.2). */
    public int suspicion() {
        return suspicion;
    }

    public Options withSuspicion(int periods) {
        return with(copy -> copy.suspicion = atLeast(0, periods, "the time for a suspect"));
    }

    /** How many times the shortest time a suspect has that only one accuses (memberlist, SuspicionMaxTimeoutMult). */
    public int longest() {
        return longest;
    }

    public Options withConfirmations(int enough, int longest) {
        return with(copy -> {
            copy.confirmations = atLeast(0, enough, "the number of confirmations");
            copy.longest = atLeast(1, longest, "the longest time over the shortest");
        });
    }

    /** How many times longer than normal the periods of a member become that doubts its own health; 1: it never does (Lifeguard, §IV-A). */
    public int health() {
        return health;
    }

    public Options withHealth(int most) {
        return with(copy -> copy.health = atLeast(1, most, "the longest period over the normal one"));
    }

    /** Whether a suspect is told of it by whoever speaks to it next, before all other news (Lifeguard, §IV-C). */
    public boolean buddy() {
        return buddy;
    }

    public Options withBuddy(boolean buddy) {
        return with(copy -> copy.buddy = buddy);
    }

    /** Whether nothing overrides a death, as in the paper (§4.2). memberlist lets a later incarnation do so. */
    public boolean finalDeath() {
        return finalDeath;
    }

    public Options withFinalDeath(boolean finalDeath) {
        return with(copy -> copy.finalDeath = finalDeath);
    }

    // ------------------------------------------------------------------ what follows for n members

    /** How often each piece of news is sent. */
    int transmissions(int n) {
        return decimal ? Formulas.retransmitLimit(lambda, n) : Formulas.piggybacks(lambda, n);
    }

    /** How long a suspect has that so many others have accused, too. */
    Duration patience(int confirmed, int n) {
        Duration shortest = decimal ? Formulas.suspicionTimeout(suspicion, n, period)
                : period.multipliedBy(Formulas.piggybacks(suspicion, n));
        return Formulas.suspicionTimeout(confirmed, enough(n), shortest, shortest.multipliedBy(longest));
    }

    /** K, or 0 where there are not enough members besides this one and the suspect (memberlist, state.go). */
    int enough(int n) {
        return n - 2 < confirmations ? 0 : confirmations;
    }
}
