package distsys.algo.swim;

import distsys.model.NodeId;

/**
 * Whom to believe when members contradict each other (SWIM, §4.2). Three functions of nothing but their arguments; {@link RuledSwim} is
 * a member that obeys them.
 */
public interface BeliefRule {

    /** What {@code me} tells the others of a member that has not answered, and of which {@code known} is believed so far. */
    Belief accuse(Belief known, NodeId me);

    /** Whether what is {@code heard} of a member replaces what is {@code known} of it. */
    boolean overrides(Belief heard, Belief known);

    /** A member in incarnation {@code mine} hears this of itself: the incarnation in which it says from now on that it is alive. */
    int answer(Belief heard, int mine);
}
