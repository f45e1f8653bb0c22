package distsys.figures;

import distsys.model.Node;
import distsys.trace.Canon;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a field by its name, as a picture's template does, from nodes that a cell declares. */
final class NodeFields {

    private NodeFields() {}

    /** The field as a trace writes it; empty if the node is down or has no such field. */
    static Optional<String> text(Node<?> node, String field) {
        return Optional.ofNullable(node).map(running -> Canon.fields(running).get(field));
    }

    /** The field of each running node that has it, as a trace writes it. At least one must. */
    static Stream<String> texts(List<? extends Node<?>> nodes, String field) {
        var texts = nodes.stream().flatMap(node -> text(node, field).stream()).toList();
        if (texts.isEmpty()) {
            throw new IllegalArgumentException(
                    "this needs a running node with a field \"" + field + "\"");
        }
        return texts.stream();
    }

    /** The same for a field that holds an int. */
    static Stream<Integer> numbers(List<? extends Node<?>> nodes, String field) {
        return texts(nodes, field).map(text -> parse(text, field));
    }

    /** An int field of one node, which must be running and have it. */
    static int number(Node<?> node, String field) {
        return numbers(Collections.singletonList(node), field).findFirst().orElseThrow();
    }

    private static int parse(String text, String field) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException _) {
            throw new IllegalArgumentException(
                    "this needs an int in the field \"" + field + "\", but it holds " + text);
        }
    }
}
