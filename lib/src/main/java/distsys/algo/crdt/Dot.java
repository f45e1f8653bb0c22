package distsys.algo.crdt;

import distsys.model.NodeId;

/** An update's name: the {@code number}-th, counted from 1, that {@code who} has made. */
public record Dot(NodeId who, long number) implements Comparable<Dot> {

    @Override public int compareTo(Dot other) {
        int byNode = who.compareTo(other.who);
        return byNode != 0 ? byNode : Long.compare(number, other.number);
    }
}
