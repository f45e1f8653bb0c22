package distsys.algo.crdt;

import distsys.model.NodeId;
import java.util.Map;

/** One node's copy of a counter that only grows. Copies now and then tell each other their totals. */
public interface Tally {

    /** This node adds {@code amount}, which is at least 1. */
    void add(int amount);

    /** What the counter shows here. */
    int value();

    /** What this copy tells others: for each node that it knows to have added something, a number. */
    Map<NodeId, Integer> totals();

    /** Takes in what another copy told. It may be old, and come twice. */
    void merge(Map<NodeId, Integer> theirs);
}
