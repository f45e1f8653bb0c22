package distsys;

import distsys.model.Node;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The nodes of a finished cluster that a user's function was written for. Nodes of another class
 * may be added after the function, and it could not take those.
 *
 * @param type  the function's type of node
 * @param known how many nodes the cluster had then, all of which have that type
 */
record NodesOfType<N extends Node<?>>(Class<?> type, int known) implements Serializable {

    /** @param all by index, with null for a node that has not started */
    List<N> among(List<N> all) {
        if (all.size() == known || type == Node.class) return all;
        var some = new ArrayList<>(all.subList(0, known));
        for (int i = known; i < all.size(); i++) {
            if (type.isInstance(all.get(i))) some.add(all.get(i));
        }
        return Collections.unmodifiableList(some);
    }
}
