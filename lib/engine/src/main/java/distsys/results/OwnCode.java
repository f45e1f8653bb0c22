package distsys.results;

import distsys.model.Node;
import distsys.run.project.MissingCode;
import distsys.run.tape.Sources;
import distsys.see.view.View;
import distsys.trace.Kind;
import distsys.trace.Trace;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;

/** Decides, without recording anything, whether the debugger has code to show. */
public final class OwnCode {

    public static final String NOT_REPEATABLE = "debug() repeats a run to record its lines,"
            + " and a live run or a saved trace cannot be repeated; use cluster(…).run(…) or cluster(…).replay(trace)";
    private static final String NO_SOURCE = "the source of these nodes is not known: debug() shows classes that you define in a cell,"
            + " but not those of the library; for a Maven or Gradle project, see -javaagent in docs/own-protocol.md";

    private OwnCode() {}

    public static String whyNoSource() {
        return MissingCode.hasAgent() ? MissingCode.advice() : NO_SOURCE;
    }

    /** Whether the source of a node is known, or that of an object that it holds, such as a learner's clock. */
    public static boolean isIn(List<? extends Node<?>> nodes) {
        if (!Sources.any()) return false;
        // If the first node failed while it was made, there is nothing to look at.
        return nodes.stream().allMatch(Objects::isNull)
                || nodes.stream().limit(View.MOST_NODES).filter(Objects::nonNull).anyMatch(OwnCode::isIn);
    }

    private static boolean isIn(Node<?> node) {
        if (Sources.isKnown(node.getClass())) return true;
        for (Class<?> type = node.getClass(); type != Node.class; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) if (holdsKnown(node, field)) return true;
        }
        return false;
    }

    private static boolean holdsKnown(Node<?> node, Field field) {
        if (field.getType().isPrimitive() || Modifier.isStatic(field.getModifiers()) || !field.trySetAccessible()) return false;
        try {
            Object value = field.get(node);
            return value != null && Sources.isKnown(value.getClass());
        } catch (IllegalAccessException e) {
            return false;
        }
    }

    /** Whether a view of this trace can open at its failure. A long run does not keep that event. */
    public static boolean showsFailure(Trace trace) {
        return trace != null && trace.nodes().size() <= View.MOST_NODES && !trace.keptOfKind(Kind.FAIL).isEmpty();
    }
}
