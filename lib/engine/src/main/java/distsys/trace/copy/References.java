package distsys.trace.copy;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.Serializable;
import java.lang.invoke.SerializedLambda;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds what a comparator or a wrapper of the JDK refers to. Its fields are closed to reflection,
 * but a stream passes each reference to {@code replaceObject} before it writes it (Java Object
 * Serialization Specification, section 2.1).
 */
final class References extends ObjectOutputStream {

    private final List<Object> found = new ArrayList<>();
    private boolean isAtRoot = true;

    private References() throws IOException {
        super(OutputStream.nullOutputStream());
        enableReplaceObject(true);
    }

    /** The objects in its fields, or those that a lambda has captured; empty if we cannot tell. */
    static Optional<List<Object>> of(Object value) {
        if (!(value instanceof Serializable)) return Optional.empty();
        try (var stream = new References()) {
            stream.writeObject(value);
            return Optional.of(stream.found);
        } catch (IOException refused) {
            return Optional.empty();
        }
    }

    @Override protected Object replaceObject(Object part) {
        boolean isRoot = isAtRoot;
        isAtRoot = false;
        if (part instanceof SerializedLambda lambda) {
            for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
                found.add(lambda.getCapturedArg(i));
            }
            return null;
        }
        if (isRoot) return part;
        found.add(part);
        return null;
    }
}
