package distsys.algo.swim;

import distsys.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Membership with an application on top, as with hashicorp/memberlist: override what you need of its Delegate and EventDelegate, which
 * are {@link #begin}, {@link #hear}, {@link #localState}, {@link #merge}, {@link #meta()}, {@link #joined}, {@link #left} and {@link
 * #updated}. At the start all members hold each other for alive, and nobody joins.
 *
 * @param <M> the application's messages and timers, those that it {@linkplain #spread spreads} included
 * @param <S> the application's state, as members exchange it; immutable
 */
public abstract class Memberlist<M, S> extends Hearsay {

    /** In clusters so small everybody is looked at when some are drawn, so that nobody is missed. */
    private static final int SMALL = 8;

    /** Whose turn it is, how far it is to the next, and how many still come in this round: see {@link Turns}. */
    private int place, stride, toCome;
    /** The ping of this period, and whom it went to; null once there is an answer. */
    private int number;
    private NodeId target;
    /** How many helpers have said nothing at all; 1 if nobody was asked. */
    private int silent;
    /** Somebody has answered with all it knows, since this node started. */
    private boolean isIn;

    /** With memberlist's own settings. */
    protected Memberlist() {
        this(Options.MEMBERLIST);
    }

    protected Memberlist(Options options) {
        super(options);
    }

    // ------------------------------------------------------------------ what an application may override

    /** The node has started. */
    protected void begin() {}

    /**
     * A message that is not membership's own: from a client, another member, a timer of the application, or {@linkplain #spread
     * spread}.
     */
    protected void hear(NodeId from, M message) {}

    /** What another member should know: it gets it every now and then, and when either of the two has just started. Null: nothing. */
    protected S localState(boolean join) {
        return null;
    }

    /** What another member's {@link #localState} was. */
    protected void merge(S remote, boolean join) {}

    /** What all others should know of this node: small, immutable, null if nothing. After a change call {@link #update}. */
    @Override protected Object meta() {
        return null;
    }

    /** {@code who} was dead or had left, and is back. */
    protected void joined(NodeId who) {}

    /** {@code who} is dead or has left, as this node sees it. */
    protected void left(NodeId who) {}

    /** {@code who} says something new of itself. */
    protected void updated(NodeId who, Object meta) {}

    // ------------------------------------------------------------------ what an application may call

    /**
     * Has {@code news} carried along with membership's messages, λ·log n times; then this node forgets it. Whoever hears it in {@link
     * #hear} and wants all to know spreads it on, once (memberlist, TransmitLimitedQueue).
     */
    protected final void spread(M news) {
        if (news == null) throw new IllegalArgumentException("news cannot be null");
        passOn(news);
    }

    /** Tells the others that {@link #meta()} has changed. */
    protected final void update() {
        announceAnew();
    }

    /** Says goodbye. The node goes on until the others have been told, then it falls silent. */
    protected final void leave() {
        if (!hasLeft()) announceLeaving();
    }

    /** Comes back after {@link #leave}. */
    protected final void rejoin() {
        if (!hasLeft()) return;
        announceAnew();
        after(options.period(), new Period());
    }

    // ------------------------------------------------------------------ the protocol

    @Override protected final void start() {
        after(options.together() ? options.period() : random().delay(ms(0), options.period()), new Period());
        if (options.exchange().isPositive()) after(random().delay(ms(0), options.exchange()), new ExchangeTime());
        if (options.reconnect().isPositive()) after(options.reconnect(), new ReconnectTime());
        begin();
        if (meta() != null) announceAnew();
        join();
    }

    /** Asks somebody what this node has missed, as it may have been down; with the next ping again, until there is an answer. */
    private void join() {
        if (options.exchange().isPositive() && !isIn) for (NodeId who : some(1, w -> status(w) == Status.ALIVE)) exchange(who, true, false);
    }

    @SuppressWarnings("unchecked")
    @Override protected void receive(NodeId from, Object message) {
        if (!(message instanceof Msg msg)) hear(from, (M) message);
        else if (!isGone()) handle(from, msg);
    }

    private void handle(NodeId from, Msg msg) {
        switch (msg) {
            case Period() -> period();
            case Ping(int n, NodeId asker, var news) -> {
                read(from, news);
                send(from, new Ack(n, asker, newsFor(from)));
            }
            case Ack(int n, NodeId asker, var news) -> {
                read(from, news);
                if (!asker.equals(id())) relay(asker, n);
                else if (n == number && target != null) answered();
            }
            case Late() -> askOthers();
            case PingReq(int n, NodeId whom, var news) -> {
                read(from, news);
                send(whom, new Ping(n, from, newsFor(whom)));
                if (options.health() > 1) after(options.timeout(), new Unanswered(from, n));
            }
            case Unanswered(NodeId asker, int n) -> send(asker, new Nack(n));
            case Nack(int n) -> {
                if (n == number && target != null) silent--;
            }
            case GiveUp(NodeId suspect) -> giveUp(suspect);
            case Gossip(var news) -> read(from, news);
            case GossipTime() -> gossip();
            case ExchangeTime() -> {
                for (NodeId who : some(1, w -> status(w) == Status.ALIVE)) exchange(who, false, false);
                after(Formulas.exchangeInterval(options.exchange(), count()), new ExchangeTime());
            }
            case Exchange(var all, Object state, boolean join, boolean isAnswer) -> {
                if (isAnswer) isIn = true; else exchange(from, join, true);
                merge(all, state, join);
            }
            case ReconnectTime() -> reconnect();
            case Buried(NodeId who) -> bury(who);
        }
    }

    @SuppressWarnings("unchecked")
    private void read(NodeId from, List<Object> all) {
        for (Object news : all) {
            if (news instanceof News about) learn(about);
            else hear(from, (M) news);
        }
    }

    // ------------------------------------------------------------------ is anybody there? (§3.1)

    private void period() {
        if (target != null) {
            // Helpers that said nothing at all make this node doubt itself, not the target (Lifeguard, §IV-A).
            ail(silent);
            accuse(target);
        }
        join();
        target = next();
        if (target != null) {
            number = (number + 1) % options.numbers();
            silent = 1;
            if (options.helpers() > 0) after(options.timeout(), new Late());
            send(target, new Ping(number, id(), newsFor(target)));
        }
        after(Formulas.scaled(options.period(), health()), new Period());
    }

    /** Whom to ping: one that is not gone, or null. */
    private NodeId next() {
        int others = count() - 1;
        for (int i = 0; i < others; i++) {
            NodeId who = other(options.roundRobin() ? turn(others) : random().nextInt(others));
            if (!status(who).isGone()) return who;
        }
        return null;
    }

    private int turn(int others) {
        if (toCome == 0) {
            toCome = others;
            stride = Turns.stride(others, random());
            place = random().nextInt(others);
        } else {
            place = Turns.after(place, stride, others);
        }
        toCome--;
        return place;
    }

    private void answered() {
        target = null;
        if (options.helpers() > 0) cancel(new Late());
        ail(-1);
    }

    private void askOthers() {
        if (target == null) return;
        List<NodeId> helpers = some(options.helpers(), who -> !who.equals(target) && status(who) == Status.ALIVE);
        for (NodeId helper : helpers) send(helper, new PingReq(number, target, newsFor(helper)));
        if (!helpers.isEmpty()) silent = helpers.size();
    }

    private void relay(NodeId asker, int n) {
        cancel(new Unanswered(asker, n));
        send(asker, new Ack(n, asker, newsFor(asker)));
    }

    /** Up to {@code most} others that fit, drawn at random (memberlist, kRandomNodes). */
    private List<NodeId> some(int most, Predicate<NodeId> fits) {
        var drawn = new ArrayList<NodeId>();
        int others = count() - 1;
        if (others < SMALL) {
            for (int i = 0; i < others; i++) if (fits.test(other(i))) drawn.add(other(i));
            while (drawn.size() > most) drawn.remove(random().nextInt(drawn.size()));
            return drawn;
        }
        for (int tries = 3 * others; tries > 0 && drawn.size() < most; tries--) {
            NodeId who = other(random().nextInt(others));
            if (!drawn.contains(who) && fits.test(who)) drawn.add(who);
        }
        return drawn;
    }

    // ------------------------------------------------------------------ beyond the paper: memberlist and Serf

    private void gossip() {
        for (NodeId who : some(options.gossipNodes(), w -> !status(w).isGone() || isUnburied(w))) {
            if (hasNews()) send(who, new Gossip(newsFor(who)));
        }
        if (hasNews()) after(options.gossip(), new GossipTime());
    }

    private void exchange(NodeId with, boolean join, boolean isAnswer) {
        send(with, new Exchange(everything(), localState(join), join, isAnswer));
    }

    @SuppressWarnings("unchecked")
    private void merge(List<News> all, Object state, boolean join) {
        for (News news : all) {
            Belief theirs = news.belief();
            // Whom they hold for dead this node only suspects, so that it can object (memberlist, mergeState).
            boolean isHarsh = theirs.status() == Status.DEAD && !news.about().equals(id());
            learn(isHarsh ? new News(news.about(), new Belief(Status.SUSPECT, theirs.incarnation(), id()), news.meta()) : news);
        }
        if (state != null) merge((S) state, join);
    }

    /** Each dead member is called once an interval, on average, by somebody (Serf, reconnect in serf.go). */
    private void reconnect() {
        after(options.reconnect(), new ReconnectTime());
        List<NodeId> dead = beliefs.keySet().stream().filter(who -> status(who) == Status.DEAD).toList();
        if (!dead.isEmpty() && random().nextInt(count() - dead.size()) < dead.size()) exchange(random().pick(dead), true, false);
    }

    @Override final void changed(NodeId who, boolean isBack) {
        if (isBack) joined(who); else left(who);
    }

    @Override final void metaChanged(NodeId who, Object meta) {
        updated(who, meta);
    }
}
