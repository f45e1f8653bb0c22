package distsys.wild;

import distsys.trace.records.RecordType;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamException;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;

/** An object whose class is not serializable, on its way: the class and what was in its fields. Read, it is such an object again. */
final class SparkFrozen implements Serializable {

    private static final long serialVersionUID = 1;

    private transient Class<?> type;
    private transient List<Object> values = new ArrayList<>();
    private transient Object thawed;

    SparkFrozen(Class<?> type) {
        this.type = type;
    }

    void add(Object value) {
        values.add(value);
    }

    /** The fields of its objects, in an order that is the same in every JVM with these classes. */
    static List<Field> fields(Class<?> type) {
        var fields = new ArrayList<Field>();
        for (Class<?> c = type; c != null && c != Object.class && c != Record.class; c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) if (!Modifier.isStatic(field.getModifiers())) fields.add(field);
        }
        return fields;
    }

    private void writeObject(ObjectOutputStream out) throws IOException {
        out.writeObject(type);
        for (Object value : values) out.writeObject(value);
    }

    private void readObject(ObjectInputStream in) throws IOException, ClassNotFoundException {
        type = (Class<?>) in.readObject();
        List<Field> fields = fields(type);
        try {
            if (type.isRecord()) {
                var components = new Object[fields.size()];
                for (int i = 0; i < components.length; i++) components[i] = read(in);
                thawed = RecordType.of(type).make(components);
                return;
            }
            // There before its fields are, for they may lead back to it.
            thawed = unmade(type);
            for (Field field : fields) {
                field.setAccessible(true);
                field.set(thawed, read(in));
            }
        } catch (ReflectiveOperationException | IllegalArgumentException refused) {
            var wrong = new InvalidObjectException("a " + type.getName() + " cannot be made again: " + refused);
            wrong.initCause(refused);
            throw wrong;
        }
    }

    private static Object read(ObjectInputStream in) throws IOException, ClassNotFoundException {
        Object value = in.readObject();
        return value instanceof SparkFrozen itself ? itself.thawed : value;
    }

    private Object readResolve() throws ObjectStreamException {
        return thawed;
    }

    /** An object whose constructor has not run: the JDK's own way, which serialization libraries use, too. */
    private static Object unmade(Class<?> type) throws ReflectiveOperationException {
        Class<?> maker = Class.forName("sun.reflect.ReflectionFactory");
        Object factory = maker.getMethod("getReflectionFactory").invoke(null);
        return ((Constructor<?>) maker.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                .invoke(factory, type, Object.class.getDeclaredConstructor())).newInstance();
    }
}
