package distsys.figures;

import distsys.model.Node;
import distsys.trace.Canon;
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

    /** An int field, which the node must have. */
    static int number(Node<?> node, String field) {
        return text(node, field).map(Integer::parseInt).orElseThrow(() ->
                new IllegalArgumentException("This needs a running node with the field " + field));
    }

    /** The field of each running node that has it. */
    static Stream<String> texts(List<? extends Node<?>> nodes, String field) {
        return nodes.stream().flatMap(node -> text(node, field).stream());
    }
}
