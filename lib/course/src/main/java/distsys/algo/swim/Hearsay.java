package distsys.algo.swim;

import distsys.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** What a member has heard of the others, and passes on. */
abstract class Hearsay extends Rules {

    private static final List<Object> NOTHING = List.of();

    /** Accusers of one suspect, the first included; so many of them besides the first suffice by now, more as long as it is fresh. */
    private record Doubt(List<NodeId> accusers, int suffice) {
        boolean isSettled() {
            return accusers.size() - 1 >= suffice;
        }
    }

    /** What a member said of itself, and in which incarnation. */
    private record Meta(Object content, int incarnation) {}

    /** Whoever is not simply alive in incarnation 0 stands here: in a healthy cluster of 100,000 members nobody does. */
    protected final SortedMap<NodeId, Belief> beliefs = new TreeMap<>();
    private int incarnation;
    private final SortedMap<NodeId, Doubt> doubts = new TreeMap<>();
    private final SortedMap<NodeId, Meta> metas = new TreeMap<>();
    /** Who died a short while ago, and still gets gossip. */
    private final SortedSet<NodeId> unburied = new TreeSet<>();
    /** Null while there is nothing to pass on: most members, most of the time. */
    private Outbox outbox;
    /** Bit i: of somebody whose index is i, modulo 64, something stands in {@code beliefs}. Said here, as a million messages ask. */
    private long talkedOf;
    private int health;
    private boolean hasLeft;
    /** The members are so many nodes, from the one with index {@code first} on. */
    private final transient int first, count;

    Hearsay(Options options) {
        super(options);
        List<NodeId> group = options.members() > 0 ? members().subList(0, options.members()) : group();
        first = group.getFirst().index();
        count = group.size();
    }

    // ------------------------------------------------------------------ who is who

    /** How many members there are, dead or alive. */
    final int count() {
        return count;
    }

    /** The other member in this place, counting from 0 and without this one. */
    final NodeId other(int place) {
        int index = first + place;
        return members().get(index < id().index() ? index : index + 1);
    }

    /** What this node believes of {@code who}. */
    public final Belief belief(NodeId who) {
        if (who.equals(id())) return new Belief(hasLeft ? Status.LEFT : Status.ALIVE, incarnation, who);
        Belief known = beliefs.get(who);
        return known != null ? known : new Belief(Status.ALIVE, 0, who);
    }

    /** What this node holds {@code who} for. */
    public final Status status(NodeId who) {
        return hasLeft || isTalkedOf(who) ? belief(who).status() : Status.ALIVE;
    }

    /** Whether anything may stand in {@code beliefs} of {@code who}. The map is in no cache when one node of many thousands wakes up. */
    private boolean isTalkedOf(NodeId who) {
        return (talkedOf >>> who.index() & 1) != 0;
    }

    /** Who is not simply alive in its first incarnation, as this node sees it. */
    public final SortedMap<NodeId, Belief> beliefs() {
        return Collections.unmodifiableSortedMap(beliefs);
    }

    /** The members that this node holds for alive, suspects and itself included, by index. */
    public final List<NodeId> alive() {
        var alive = new ArrayList<NodeId>();
        for (NodeId who : members().subList(first, first + count)) if (!status(who).isGone()) alive.add(who);
        return List.copyOf(alive);
    }

    /** What {@code who} says of itself, or null. */
    public final Object meta(NodeId who) {
        if (who.equals(id())) return meta();
        Meta known = metas.get(who);
        return known == null ? null : known.content();
    }

    /** In which of its lives this node is: it began a new one for each time it heard that it is suspected or dead. */
    public final int incarnation() {
        return incarnation;
    }

    /** How much longer than normal this node's periods are, less one. */
    public final int health() {
        return health;
    }

    final void ail(int more) {
        health = Math.clamp(health + more, 0, options.health() - 1);
    }

    final boolean hasLeft() {
        return hasLeft;
    }

    final boolean isUnburied(NodeId who) {
        return unburied.contains(who);
    }

    // ------------------------------------------------------------------ hearing

    /** What an application says of this node. */
    Object meta() {
        return null;
    }

    abstract void changed(NodeId who, boolean isBack);

    abstract void metaChanged(NodeId who, Object meta);

    /** Takes in what somebody says of a member, and passes it on if it is news. */
    final void learn(News heard) {
        NodeId who = heard.about();
        if (who.equals(id())) {
            hearOfMyself(heard);
            return;
        }
        Belief known = belief(who), now = heard.belief();
        learnMeta(heard);
        if (overrides(now, known)) {
            believe(who, known, now);
            pass(heard);
        } else if (now.status() == Status.SUSPECT && known.status() == Status.SUSPECT && now.incarnation() == known.incarnation()) {
            confirm(heard);
        }
    }

    /** Metadata counts for the incarnation it was said in, whatever has been heard of that since. */
    private void learnMeta(News heard) {
        Meta known = metas.get(heard.about());
        int incarnation = heard.belief().incarnation();
        if (heard.meta() == null || known != null && !renewsMeta(incarnation, known.incarnation())) return;
        metas.put(heard.about(), new Meta(heard.meta(), incarnation));
        if (known == null || !known.content().equals(heard.meta())) metaChanged(heard.about(), heard.meta());
    }

    private void hearOfMyself(News heard) {
        if (hasLeft) return;
        Belief theirs = heard.belief();
        int next = incarnationAfter(theirs, incarnation);
        // After a restart others may know other metadata of the same incarnation (memberlist, aliveNode).
        boolean isAgreed = next == incarnation && theirs.incarnation() == incarnation && theirs.status() == Status.ALIVE;
        if (isAgreed && !Objects.equals(heard.meta(), meta())) next++;
        if (next == incarnation) {
            // Somebody missed the objection, and by now it may no longer be told: news is sent a limited number of times (§4.1).
            if (theirs.incarnation() < incarnation && theirs.status() != Status.ALIVE) pass(mine(Status.ALIVE));
            return;
        }
        ail(1);                                                  // somebody missed an answer: perhaps this node was slow (Lifeguard, §IV-A)
        incarnation = next;
        pass(mine(Status.ALIVE));
    }

    private void believe(NodeId who, Belief before, Belief now) {
        beliefs.put(who, now);
        talkedOf |= 1L << who.index();
        if (before.status() == Status.SUSPECT) {
            doubts.remove(who);
            cancel(new GiveUp(who));
        }
        if (now.status() == Status.SUSPECT) doubt(who, now.by());
        if (before.status().isGone() == now.status().isGone()) return;
        if (now.status() == Status.DEAD && options.gossipToTheDead().isPositive()) {
            unburied.add(who);
            after(options.gossipToTheDead(), new Buried(who));
        } else if (unburied.remove(who)) {
            cancel(new Buried(who));
        }
        changed(who, !now.status().isGone());
    }

    final void bury(NodeId who) {
        unburied.remove(who);
    }

    // ------------------------------------------------------------------ suspicion

    /** This node has no answer from {@code who}. */
    final void accuse(NodeId who) {
        Belief said = accusation(belief(who));
        learn(new News(who, options.suspicion() > 0 ? said : new Belief(Status.DEAD, said.incarnation(), id()), null));
    }

    private void doubt(NodeId who, NodeId accuser) {
        int enough = options.enough(count);
        if (enough > 0) doubts.put(who, new Doubt(List.of(accuser), enough + 1));
        after(options.patience(enough, count), new GiveUp(who));
    }

    /** Another accuser: the suspect's time shrinks, and the news is passed on, for others count, too (Lifeguard, §IV-B). */
    private void confirm(News heard) {
        NodeId who = heard.about(), accuser = heard.belief().by();
        Doubt doubt = doubts.get(who);
        if (doubt == null || doubt.accusers().contains(accuser) || doubt.accusers().size() > options.enough(count)) return;
        var accusers = new ArrayList<>(doubt.accusers());
        accusers.add(accuser);
        doubts.put(who, new Doubt(List.copyOf(accusers), doubt.suffice()));
        pass(heard);
        if (doubts.get(who).isSettled()) bringOut(who);
    }

    /**
     * A suspect's time is over if enough have accused it. If not, fewer will do after a while: so the time left is always the one that
     * the formula gives for the accusers there are, though no clock is read.
     */
    final void giveUp(NodeId who) {
        Doubt doubt = doubts.get(who);
        if (doubt != null) {
            doubt = new Doubt(doubt.accusers(), doubt.suffice() - 1);
            doubts.put(who, doubt);
        }
        if (doubt == null || doubt.isSettled()) {
            bringOut(who);
            return;
        }
        Duration waited = options.patience(doubt.suffice(), count);
        after(options.patience(doubt.suffice() - 1, count).minus(waited), new GiveUp(who));
    }

    private void bringOut(NodeId who) {
        Belief known = belief(who);
        if (known.status() == Status.SUSPECT) learn(new News(who, new Belief(Status.DEAD, known.incarnation(), id()), null));
    }

    // ------------------------------------------------------------------ telling

    /** What this node says of itself. */
    final News mine(Status status) {
        return new News(id(), new Belief(status, incarnation, id()), meta());
    }

    /** Tells all others anew who this node is: a new incarnation, with what {@code meta()} says now. */
    final void announceAnew() {
        incarnation++;
        hasLeft = false;
        pass(mine(Status.ALIVE));
    }

    final void announceLeaving() {
        hasLeft = true;
        pass(mine(Status.LEFT));
    }

    /** Whether all have been told, as often as news is told, that this node leaves. */
    final boolean isGone() {
        return hasLeft && (outbox == null || !outbox.hasNewsOf(id()));
    }

    private void pass(News heard) {
        outbox().add(heard);
    }

    final void passOn(Object word) {
        outbox().add(word);
    }

    private Outbox outbox() {
        if (outbox == null) {
            outbox = new Outbox();
            if (options.gossip().isPositive()) after(options.gossip(), new GossipTime());
        }
        return outbox;
    }

    final boolean hasNews() {
        return outbox != null;
    }

    /**
     * The news that goes with a message to {@code receiver}. Whoever is held for dead, and speaks all the same, is told so first, or it
     * could never object; a suspect is where buddies are kept (Lifeguard, §IV-C).
     */
    final List<Object> newsFor(NodeId receiver) {
        if (outbox == null && !isTalkedOf(receiver)) return NOTHING;
        var told = new ArrayList<Object>();
        Belief known = belief(receiver);
        if (known.status().isGone() || options.buddy() && known.status() == Status.SUSPECT) told.add(new News(receiver, known, null));
        if (outbox != null) {
            outbox.fill(told, options.capacity(), options.transmissions(count));
            if (outbox.isEmpty()) outbox = null;
        }
        return told.isEmpty() ? NOTHING : List.copyOf(new LinkedHashSet<>(told));
    }

    /** All this node knows. */
    final List<News> everything() {
        var all = new ArrayList<News>();
        if (incarnation > 0 || hasLeft || meta() != null) all.add(mine(hasLeft ? Status.LEFT : Status.ALIVE));
        for (NodeId who : beliefs.keySet()) {
            Meta known = metas.get(who);
            boolean isOfNow = known != null && known.incarnation() == beliefs.get(who).incarnation();
            all.add(new News(who, beliefs.get(who), isOfNow ? known.content() : null));
        }
        return List.copyOf(all);
    }
}
