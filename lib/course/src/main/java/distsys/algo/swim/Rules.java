package distsys.algo.swim;

import distsys.model.Node;

/**
 * The rules that decide which of two contradicting beliefs wins, one method each (SWIM, §4.2). They look at nothing but what they are
 * given. Override one in a subclass of {@link Swim} and see what it was for.
 */
public abstract class Rules extends Node<Object> implements Messages {

    final transient Options options;

    Rules(Options options) {
        this.options = options;
    }

    /**
     * Whether what a member hears of another replaces what it believes: a later incarnation does, and within one the worse status. So
     * the order in which news arrives does not matter. In the paper a death overrides every incarnation, and nothing overrides a death:
     * that is {@link Options#finalDeath}.
     */
    protected boolean overrides(Belief heard, Belief known) {
        if (options.finalDeath() && known.status().isGone()) return false;
        if (options.finalDeath() && heard.status().isGone()) return true;
        if (heard.incarnation() != known.incarnation()) return heard.incarnation() > known.incarnation();
        return heard.status().compareTo(known.status()) > 0;
    }

    /**
     * What a member says of another that has not answered: it is suspect in the last incarnation that is known of it. No one but the
     * member itself begins a new one (§4.2).
     */
    protected Belief accusation(Belief known) {
        return new Belief(Status.SUSPECT, known.incarnation(), id());
    }

    /**
     * The incarnation of a member that hears this of itself. If others hold it for anything but alive in the life it leads, it begins a
     * new one, which overrides theirs (§4.2). So it does if they know a later one, as they do after its restart.
     */
    protected int incarnationAfter(Belief heard, int incarnation) {
        boolean isContradicted = heard.incarnation() > incarnation || heard.incarnation() == incarnation && heard.status() != Status.ALIVE;
        return isContradicted ? heard.incarnation() + 1 : incarnation;
    }

    /** Whether metadata that a member gave in the incarnation {@code heard} replaces what it said in {@code known}. */
    protected boolean renewsMeta(int heard, int known) {
        return heard > known;
    }
}
