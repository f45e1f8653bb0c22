package distsys.run.world;

import distsys.trace.Canon;
import distsys.trace.Event;

/** The types by which faults pick out messages. */
public final class MessageTypes {

    /** Of strings, numbers and collections, which would otherwise have a type for each value. */
    public static final String PLAIN = "value";

    private static final ClassValue<String> OF_RECORD = new ClassValue<>() {
        @Override protected String computeValue(Class<?> type) {
            return type.isRecord() && !type.getName().startsWith("distsys.model.")
                    ? Canon.name(type) : "";
        }
    };

    private MessageTypes() {}

    /** The name of a record, of another class or of an enum constant; else {@link #PLAIN}. */
    public static String of(Object message) {
        String name = OF_RECORD.get(message.getClass());
        if (!name.isEmpty()) return name;
        if (message instanceof Enum<?> constant) return constant.name();
        String type = message.getClass().getName();
        boolean isPlain = message instanceof Iterable || message instanceof Record
                || type.startsWith("java.") || type.startsWith("[");
        return isPlain ? PLAIN : Canon.name(message.getClass());
    }

    /** The same from a message's canonical text. */
    public static String ofText(String text) {
        boolean isNamed = !text.isEmpty() && Character.isJavaIdentifierStart(text.charAt(0));
        return isNamed ? Event.typeOf(text) : PLAIN;
    }
}
