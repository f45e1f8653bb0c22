package distsys.algo.swim;

/**
 * A member that believes by somebody else's {@link BeliefRule}; in all else it is {@link Swim}. The rule may be wrong, and then a
 * healthy member may be dead for all: {@code cluster(5, () -> new RuledSwim(new MyRule()))}.
 */
public class RuledSwim extends Swim {

    private final transient BeliefRule rule;

    public RuledSwim(BeliefRule rule) {
        this(rule, Options.PAPER);
    }

    public RuledSwim(BeliefRule rule, Options options) {
        super(options);
        this.rule = rule;
    }

    @Override protected Belief accusation(Belief known) {
        return rule.accuse(known, id());
    }

    @Override protected boolean overrides(Belief heard, Belief known) {
        return rule.overrides(heard, known);
    }

    @Override protected int incarnationAfter(Belief heard, int incarnation) {
        return rule.answer(heard, incarnation);
    }
}
