package distsys.serve.wire;

import distsys.model.Node;
import distsys.trace.copy.Layout;
import distsys.trace.records.RecordType;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;

/** The parts of a record, or the fields of an ordinary class. */
public final class Struct {

    private static final ClassValue<Struct> KNOWN = new ClassValue<>() {
        @Override protected Struct computeValue(Class<?> type) {
            return new Struct(type);
        }
    };

    private final Class<?> owner;
    /** Fields, since a record's accessor may return a copy that hides a live list. */
    private final Field[] fields;

    private Struct(Class<?> owner) {
        this.owner = owner;
        fields = Layout.of(owner).fields().stream().filter(field -> !Modifier.isTransient(field.getModifiers()))
                .toArray(Field[]::new);
    }

    public static Struct of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** Whether this is an ordinary class whose fields are all there is to its instances. */
    public static boolean isPlain(Class<?> type) {
        return !Modifier.isAbstract(type.getModifiers()) && !type.isHidden() && !type.getModule().isNamed()
                && !Node.class.isAssignableFrom(type) && Layout.of(type).jdkBase() == Object.class;
    }

    public int size() {
        return fields.length;
    }

    List<String> names() {
        return Stream.of(fields).map(Field::getName).toList();
    }

    Class<?> type(int part) {
        return fields[part].getType();
    }

    public Object get(Object whole, int part) {
        return Layout.get(fields[part], whole);
    }

    /** @throws IllegalArgumentException if the parts do not fit */
    Object make(Object[] parts) {
        try {
            if (owner.isRecord()) return RecordType.of(owner).make(parts);
        } catch (InvocationTargetException refused) {
            throw new IllegalArgumentException("a record's constructor threw " + refused.getCause(), refused);
        }
        Object whole = Layout.of(owner).blank();
        for (int i = 0; i < parts.length; i++) Layout.set(fields[i], whole, parts[i]);
        return whole;
    }
}
