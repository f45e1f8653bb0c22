package distsys.running;

import distsys.model.Lifecycle;
import distsys.model.Node;
import java.io.Serializable;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * What a fault asks of its victim, such as {@code n -> n.leads}.
 *
 * @param known how many nodes the cluster had when the fault was added
 */
public record Role(Predicate<?> test, int known) implements Serializable {

    /** The first candidate that has it. A crashed node has none, whatever its fields last said. */
    public OptionalInt firstAmong(IntStream candidates, List<? extends Node<?>> nodes) {
        return candidates.filter(index -> nodes.get(index) instanceof Node<?> node
                && Lifecycle.isActive(node, "a fault") && isOf(node, index)).findFirst();
    }

    @SuppressWarnings("unchecked")
    private boolean isOf(Node<?> node, int index) {
        try {
            return ((Predicate<Node<?>>) test).test(node);
        } catch (ClassCastException writtenForAnotherClass) {
            if (index < known) throw writtenForAnotherClass;
            return false;
        }
    }
}
