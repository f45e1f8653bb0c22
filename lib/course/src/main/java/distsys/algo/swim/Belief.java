package distsys.algo.swim;

import distsys.model.NodeId;

/**
 * What one member believes about another.
 *
 * @param incarnation in which of its lives: only the member itself may begin a new one, to contradict what is said of it (SWIM, §4.2)
 * @param by          who says so: for {@code SUSPECT} and {@code DEAD} the accuser, else the member itself
 */
public record Belief(Status status, int incarnation, NodeId by) {}
