package distsys.run.tape;

import distsys.run.tape.Recording.Decided;
import distsys.run.tape.Recording.Note;
import distsys.run.tape.Recording.Range;
import distsys.run.tape.Recording.Tested;
import java.util.List;

/**
 * An operand of {@code &&} or {@code ||}, or a condition without them: what javac compiles to one jump. Its truth comes from the
 * compared values and the operator in the source, so it does not matter which way javac has turned the jump.
 *
 * @param text     includes any {@code !} before it
 * @param operator a comparison's, or empty for any other boolean expression
 * @param operands what the source shows of their type, in the letters of {@link ProbeTable}; {@code I} if nothing
 * @param ifTrue   the whole condition's truth if this is true; null if that is still open
 */
record Operand(Range text, String operator, char operands, boolean negated, Condition whole, Boolean ifTrue, Boolean ifFalse) {

    /** The test that javac adds to a for-each loop. */
    static final Operand HIDDEN = new Operand(null, "", 'I', false, null, null, null);

    /** Either branch may be null. */
    record Condition(Range text, Range then, Range otherwise) {}

    boolean fits(ProbeTable.Jump jump) {
        if ((operands == ProbeTable.NULL) != (jump.operands() == ProbeTable.NULL)) return false;
        if ((operands == ProbeTable.INSTANCE) != (jump.operands() == ProbeTable.INSTANCE)) return false;
        return this == HIDDEN || switch (operator) {
            case "<", ">=" -> "LT GE".contains(jump.relation());
            case ">", "<=" -> "GT LE".contains(jump.relation());
            default -> "EQ NE".contains(jump.relation());
        };
    }

    void explain(ProbeTable.Jump jump, Pass.Comparison seen, List<Note> notes) {
        if (this == HIDDEN) return;
        boolean holds = switch (operator) {
            case "<" -> seen.sign() < 0;
            case "<=" -> seen.sign() <= 0;
            case ">" -> seen.sign() > 0;
            case ">=" -> seen.sign() >= 0;
            case "==" -> seen.sign() == 0;
            default -> seen.sign() != 0;
        };
        notes.add(new Tested(text, holds != negated));
        Boolean result = holds != negated ? ifTrue : ifFalse;
        if (result == null) return;
        notes.add(new Decided(whole.text(), result, result == holds ? values(jump, seen) : "", result ? whole.otherwise() : whole.then()));
    }

    private String values(ProbeTable.Jump jump, Pass.Comparison seen) {
        char type = operands == 'I' ? jump.operands() : operands;
        boolean mayBeBoolean = type == ProbeTable.BYTE_OR_BOOLEAN && (operator.equals("==") || operator.equals("!="));
        boolean onlyLookEqual = seen.left() instanceof String && seen.sign() != 0 && seen.left().equals(seen.right());
        if (operator.isEmpty() || mayBeBoolean || onlyLookEqual) return "";
        return value(seen.left(), type) + " " + operator + " " + value(seen.right(), type);
    }

    private static String value(Object value, char type) {
        if (value instanceof Integer n && type == 'Z') return String.valueOf(n != 0);
        if (value instanceof Integer n && type == 'C' && n >= ' ' && n <= '~') {
            return (n == '\'' || n == '\\' ? "'\\" : "'") + (char) n.intValue() + "'";
        }
        return value.toString();
    }
}
