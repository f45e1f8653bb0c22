package distsys.algo.gossip;

import distsys.model.Node;
import distsys.model.NodeId;
import java.time.Duration;
import java.util.List;

/**
 * Rumour mongering: node 0 hears some news first, and whoever knows it passes it on to one random peer a cycle, until it loses
 * interest. Demers et al. 1987, section 1.4.
 *
 * <pre>{@code cluster(1_000, Rumour::new).run(seconds(30))
 * cluster(1_000, () -> new Rumour(Exchange.PULL).until(Rumour.Interest.COUNTER, 2)).run(seconds(30))}</pre>
 *
 * <p>A cycle is a second. In lockstep all contacts of a cycle see the state at its start: who hears the news passes it on from the next
 * cycle on, and two who bring it in the same cycle have both brought news. For that all nodes must start together, their clocks must
 * run alike, and three messages must fit into a cycle. One by one, each node has cycles of its own, and only the first brings news.
 */
public final class Rumour extends Node<Rumour.Msg> {

    /** What nodes say, and the timer. */
    public sealed interface Msg {}
    record Cycle() implements Msg {}
    /** The rumour itself. */
    record News() implements Msg {}
    /** Have you any news? */
    record Ask() implements Msg {}
    /** Whether the news was news. */
    record Feedback(boolean needed) implements Msg {}

    /** When a node loses interest. A contact is wasted if the other had the news already; to the blind every contact is. */
    public enum Interest {
        /** Never; so nobody answers. */ FOR_EVER,
        /** After k cycles in a row with wasted contacts only: one who needed it sets the counter back (table 1). */ COUNTER,
        /** After k such cycles in all. */ COUNTER_NEVER_RESET,
        /** With probability 1/k at each wasted contact. */ COIN,
        /** After k cycles with contacts, whatever came of them. */ BLIND_COUNTER,
        /** With probability 1/k at each contact, whatever came of it (table 2). */ BLIND_COIN;

        private boolean hearsFeedback() {
            return this == COUNTER || this == COUNTER_NEVER_RESET || this == COIN;
        }
    }

    private static final Duration CYCLE = Duration.ofSeconds(1);

    // What it was made with, no state.
    private final transient Exchange how;
    private transient Interest interest = Interest.FOR_EVER;
    private transient int k;
    private transient boolean inLockstep = true;

    private int cycle, learned = -1, told, wasted;
    /** Whether it still passes the news on. */
    private boolean hot;
    /** Of the contacts since the last cycle began: whether one needed the news, and how many did not. */
    private boolean needed;
    private int unneeded;

    /** One that pushes for ever, in lockstep. */
    public Rumour() {
        this(Exchange.PUSH);
    }

    /** One that exchanges news in this way, for ever and in lockstep. */
    public Rumour(Exchange how) {
        this.how = how;
    }

    /** The same, but it loses interest; {@code k} is Demers' k. */
    public Rumour until(Interest interest, int k) {
        if (k < 1) throw new IllegalArgumentException("k counts wasted contacts, so it is at least 1, not " + k);
        this.interest = interest;
        this.k = k;
        return this;
    }

    /** The same, with contacts spread over the cycle, as the formula for the coin has it. */
    public Rumour oneByOne() {
        inLockstep = false;
        return this;
    }

    @Override protected void start() {
        if (id().index() == 0) learn();
        after(inLockstep ? CYCLE : random().delay(Duration.ZERO, CYCLE), new Cycle());
    }

    @Override protected void receive(NodeId from, Msg msg) {
        switch (msg) {
            case Cycle() -> {
                if (hot && losesInterest()) hot = false;
                needed = false;
                unneeded = 0;
                cycle++;
                call();
                // Who only pushes and has lost interest has nothing left to do.
                if (hot || !knows() || how.pulls()) after(CYCLE, new Cycle());
            }
            case Ask() -> {
                if (hot && !isFresh()) tell(from);
            }
            case News() -> {
                boolean news = !knows() || isFresh();
                if (!knows()) learn();
                if (interest.hearsFeedback()) send(from, new Feedback(news));
            }
            case Feedback(boolean news) -> {
                if (news) needed = true;
                else unneeded++;
            }
        }
    }

    private void call() {
        if (!hot && !how.pulls()) return;
        NodeId other = anyPeer();
        if (hot && how.pushes()) tell(other);
        if (how.pulls()) send(other, new Ask());
    }

    private void tell(NodeId other) {
        told++;
        if (!interest.hearsFeedback()) unneeded++;
        send(other, new News());
    }

    private void learn() {
        learned = cycle;
        hot = true;
    }

    /** In lockstep, what came in this cycle counts from the next. */
    private boolean isFresh() {
        return inLockstep && learned == cycle;
    }

    private boolean losesInterest() {
        return switch (interest) {
            case FOR_EVER -> false;
            case COIN, BLIND_COIN -> {
                boolean loses = false;
                for (int i = 0; i < unneeded; i++) loses |= random().nextInt(k) == 0;
                yield loses;
            }
            case COUNTER, COUNTER_NEVER_RESET, BLIND_COUNTER -> {
                if (needed && interest == Interest.COUNTER) wasted = 0;
                if (!needed && unneeded > 0) wasted++;
                yield wasted >= k;
            }
        };
    }

    /** Whether the news has reached it. */
    public boolean knows() {
        return learned >= 0;
    }

    /** s: the share of nodes that never heard the news. */
    public static double residue(List<Rumour> nodes) {
        return nodes.stream().filter(n -> !n.knows()).count() / (double) nodes.size();
    }

    /** m: how many times the news was told, over the number of nodes. */
    public static double traffic(List<Rumour> nodes) {
        return nodes.stream().mapToLong(n -> n.told).sum() / (double) nodes.size();
    }

    /** t_last: the cycle in which the last of those who ever heard the news heard it. */
    public static int lastCycle(List<Rumour> nodes) {
        return nodes.stream().mapToInt(n -> n.learned).max().orElse(-1);
    }

    /** How many knew the news at the end of cycle 0, 1, 2, … up to the last in which somebody heard it. */
    public static double[] spread(List<Rumour> nodes) {
        double[] known = new double[lastCycle(nodes) + 1];
        for (Rumour n : nodes) for (int c = n.learned; c >= 0 && c < known.length; c++) known[c]++;
        return known;
    }
}
