package distsys.trace;

import distsys.model.NodeId;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Whom a partition separates. Nodes that are on no side are not affected.
 *
 * @param groups   the names on each side
 * @param isOneWay whether it stops only the messages from an earlier side to a later one
 */
public record Sides(List<List<String>> groups, boolean isOneWay) implements Detail {

    public Sides {
        groups = groups.stream().map(List::copyOf).toList();
    }

    public static Sides of(List<String> from, List<String> to, boolean isOneWay) {
        return new Sides(List.of(from, to), isOneWay);
    }

    /** {@code A B / C}, or {@code A /> B} if it works one way. */
    @Override public String text() {
        return joined(" ", isOneWay ? " /> " : " / ").stripLeading();
    }

    public String joined(String betweenNames, String betweenSides) {
        return groups.stream().map(names -> String.join(betweenNames, names))
                .collect(Collectors.joining(betweenSides));
    }

    /** The number of the first side that this node is on, or -1. */
    public int sideOf(NodeId node) {
        for (int i = 0; i < groups.size(); i++) {
            if (groups.get(i).contains(node.name())) return i;
        }
        return -1;
    }

    /** Whether it stops a message on this way. */
    public boolean separates(NodeId from, NodeId to) {
        for (int sender = 0; sender < groups.size(); sender++) {
            if (!groups.get(sender).contains(from.name())) continue;
            for (int receiver = isOneWay ? sender + 1 : 0; receiver < groups.size(); receiver++) {
                if (receiver != sender && groups.get(receiver).contains(to.name())) return true;
            }
        }
        return false;
    }
}
