package distsys.running;

import distsys.hosting.HostNode;
import distsys.model.Node;
import distsys.trace.Canon;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The nodes of a finished cluster that a user's function was written for. Nodes of another class
 * may be added after the function, and it could not take those.
 *
 * @param type  the function's type of node
 * @param known how many nodes the cluster had then, all of which have that type
 */
public record NodesOfType<N extends Node<?>>(Class<?> type, int known) implements Serializable {

    /** A class with its supertypes, except those that unrelated nodes have in common. */
    private static final ClassValue<Set<Class<?>>> FAMILY = new ClassValue<>() {
        @Override protected Set<Class<?>> computeValue(Class<?> type) {
            var family = new HashSet<Class<?>>();
            if (type.isAssignableFrom(HostNode.class) || type.getName().startsWith("java.")) {
                return family;
            }
            family.add(type);
            if (type.getSuperclass() != null) family.addAll(get(type.getSuperclass()));
            for (Class<?> implemented : type.getInterfaces()) family.addAll(get(implemented));
            return family;
        }
    };

    /**
     * @param all by index, with null for a node that has not started
     * @throws IllegalStateException if the function cannot take a node that is related to its own,
     *                               and so may well be meant
     */
    public List<N> among(List<N> all) {
        if (all.size() == known || type == Node.class) return all;
        var some = new ArrayList<>(all.subList(0, known));
        for (N later : all.subList(known, all.size())) {
            if (type.isInstance(later)) some.add(later);
            else if (later != null) requireUnrelated(later.getClass());
        }
        return Collections.unmodifiableList(some);
    }

    private void requireUnrelated(Class<?> hidden) {
        if (Collections.disjoint(FAMILY.get(hidden), FAMILY.get(type))) return;
        throw new IllegalStateException("a function of the nodes takes only the class "
                + Canon.name(type) + ", so it cannot see the related " + Canon.name(hidden)
                + " that was added after it; move it after with(…)");
    }
}
