package distsys.run.tape;

import java.util.ArrayList;
import java.util.List;

/** The lines and jumps of a probed class. The class carries them as a string of words, each beginning with a letter for its kind. */
final class ProbeTable {

    static final char METHOD = 'm', STATIC_METHOD = 's', LINE = 'l', UNPROBED = 'u', JUMP = 'j';
    /** What a jump tests, if not a primitive type with a descriptor of its own. */
    static final char NULL = 'n', OBJECTS = 'o', INSTANCE = 'i', BYTE_OR_BOOLEAN = '?';

    /**
     * A conditional jump.
     *
     * @param id       the offset of its word
     * @param relation the end of its opcode's name, such as {@code GE}
     */
    record Jump(int id, char operands, String relation, int line) {}

    record Method(String name, boolean isStatic, List<Integer> lines, List<Jump> jumps) {
        Method(String name, boolean isStatic) {
            this(name, isStatic, new ArrayList<>(), new ArrayList<>());
        }
    }

    final List<Method> methods = new ArrayList<>();
    final List<Integer> unprobed = new ArrayList<>();

    ProbeTable(String text) {
        int offset = 0;
        for (String word : text.split(" ")) {
            String rest = word.substring(1);
            switch (word.charAt(0)) {
                case METHOD -> methods.add(new Method(rest, false));
                case STATIC_METHOD -> methods.add(new Method(rest, true));
                case LINE -> methods.getLast().lines().add(Integer.parseInt(rest));
                case UNPROBED -> unprobed.add(Integer.parseInt(rest));
                default -> methods.getLast().jumps()
                        .add(new Jump(offset, rest.charAt(0), rest.substring(1, 3), Integer.parseInt(rest.substring(3))));
            }
            offset += word.length() + 1;
        }
    }
}
