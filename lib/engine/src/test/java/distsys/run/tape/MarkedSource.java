package distsys.run.tape;

import distsys.run.tape.Recording.Range;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Two programs from one text with marks: the plain one, and a twin that logs what happens at each mark. The twin is an oracle that knows
 * nothing of bytecode or of the debugger's parser. A mark is {@code «}, a character for its kind, Java code, and {@code »}:
 *
 * <pre>
 * t  a boolean expression         ?  a statement's or ?:'s condition    =  changes the first variable in it    s  a statement
 * c  a comparison of two v's      +  its branch if true                 :  a variable's initializer            d  a declaration
 * v  an operand                   -  its branch if false                p  a parameter (not in the plain text) r  a returned value
 * b  a use of the Integer that a pattern has bound to the parameter "any"
 * x  an obstacle to showing conditions: see {@link Omissions}
 * </pre>
 *
 * <p>The body of a loop is not marked as a branch, because the debugger must not strike it out when the loop ends.
 */
final class MarkedSource {

    /** {@code range} is in the plain text; {@code name} is that of the variable, if the mark has one. */
    record Mark(char kind, Range range, String name, List<Mark> children) {}

    private static final Pattern NAME = Pattern.compile("\\w+");
    private static final String LOGGING = """
            public static final List<Map.Entry<Integer, Map.Entry<Integer, String>>> LOG = new ArrayList<>();
            static void note(int mark, Object value) {
                LOG.add(Map.entry(STEPS_LEFT.size(), Map.entry(mark, distsys.trace.Canon.text(value))));
            }
            static <T> T changed(int mark, T result, Object value) { note(mark, value); return result; }
            static int value(int mark, Integer value) { note(mark, value); return value; }
            static boolean value(int mark, Boolean value) { note(mark, value); return value; }
            """;

    private final String marked;
    private final StringBuilder plain = new StringBuilder();
    private final List<Mark> marks = new ArrayList<>();
    private final String twin;
    private int position;

    MarkedSource(String marked) {
        this.marked = marked;
        var logging = new StringBuilder(LOGGING);
        for (String type : List.of("boolean", "char", "int", "long", "float", "double", "Object")) {
            logging.append("static %s value(int mark, %s value) { note(mark, value); return value; }\n".formatted(type, type));
        }
        StringBuilder code = read(new ArrayList<>());
        twin = code.insert(code.lastIndexOf("}"), logging).toString();
    }

    String plain() {
        return plain.toString();
    }

    /** Its field {@code LOG} lists the number of the call, the index of the mark, and the value. */
    String twin() {
        return twin;
    }

    List<Mark> marks() {
        return marks;
    }

    /** Reads to the end of the enclosing mark, and returns the twin's code for it. */
    private StringBuilder read(List<Mark> siblings) {
        var code = new StringBuilder();
        while (position < marked.length()) {
            char next = marked.charAt(position++);
            if (next == '»') break;
            if (next == '«') {
                code.append(readMark(siblings));
            } else {
                code.append(next);
                plain.append(next);
            }
        }
        return code;
    }

    private String readMark(List<Mark> siblings) {
        char kind = marked.charAt(position++);
        int from = plain.length();
        var children = new ArrayList<Mark>();
        String code = read(children).toString();
        String name = switch (kind) {
            case '=', 'p' -> NAME.matcher(code).results().findFirst().orElseThrow().group();
            case ':' -> plain.substring(plain.lastIndexOf(" ", from - 4) + 1, from - 3);     // "int name = "
            default -> "";
        };
        if (kind == 'p') plain.setLength(from);
        int index = marks.size();
        marks.add(new Mark(kind, new Range(from, plain.length()), name, children));
        siblings.add(marks.getLast());
        return switch (kind) {
            case '?', '+', '-', 'x' -> code;
            case 'b' -> "(Integer) any";        // a binding's scope ends with the call that logs its test
            case 's' -> "{ note(%d, 0); %s }".formatted(index, code);
            case 'd' -> "note(%d, 0); %s".formatted(index, code);
            case 'p' -> "note(%d, %s);".formatted(index, code);
            case '=' -> "changed(%d, %s, %s)".formatted(index, code, name);
            default -> "value(%d, %s)".formatted(index, code.equals("null") ? "(Object) null" : code);
        };
    }
}
