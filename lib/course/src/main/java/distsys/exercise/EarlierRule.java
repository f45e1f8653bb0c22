package distsys.exercise;

/** For a stage's check that also tests the rules of earlier stages, so that a report cannot tell from the check which one broke. */
public final class EarlierRule {

    private EarlierRule() {}

    /** A line to end a violation's detail with; empty unless the rule is from before the current stage. Stages count from 1. */
    public static String note(int current, int statedIn, String rule) {
        return statedIn < current ? "\nThis is a harder test of a rule from stage " + statedIn + ": “" + rule + "”." : "";
    }
}
