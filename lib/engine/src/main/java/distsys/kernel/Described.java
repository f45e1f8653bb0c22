package distsys.kernel;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A class, a field, a method or a constructor as its source describes it.
 *
 * @param type       the class it belongs to, nested ones with dots: {@code Raft.Put}; a class belongs to itself
 * @param name       of a field or a method; empty for a class and its constructors
 * @param parameters the names of a method's parameters; null for a class or a field
 * @param signature  as written, without annotations and modifiers
 * @param isPrivate  whether it is declared private
 * @param sentence   the first of its documentation; empty if it has none
 * @param comment    all of its documentation but the block tags, on one line
 * @param code       what its documentation shows as code, in order
 */
record Described(String type, String name, List<String> parameters, String signature, boolean isPrivate, String sentence, String comment,
        List<String> code) {

    boolean isClass() {
        return parameters == null && name.isEmpty();
    }

    boolean isField() {
        return parameters == null && !name.isEmpty();
    }

    /** Whether this overrides a supertype's method of the same name. A type with a one-letter name is taken for a type variable. */
    boolean overrides(Described other) {
        if (isField() || other.isField() || type.equals(other.type) || parameters.size() != other.parameters.size()) return false;
        return IntStream.range(0, parameters.size())
                .allMatch(i -> other.parameterType(i).length() == 1 || other.parameterType(i).equals(parameterType(i)));
    }

    private String parameterType(int index) {
        return erased(signature.substring(signature.indexOf('(') + 1)).split(", ")[index].replaceAll(" .*|\\w+\\.(?=\\w)", "");
    }

    /** The text without its type arguments and type parameters. */
    static String erased(String text) {
        String shorter = text.replaceAll("<[^<>]*>", "");
        return shorter.equals(text) ? text : erased(shorter);
    }
}
