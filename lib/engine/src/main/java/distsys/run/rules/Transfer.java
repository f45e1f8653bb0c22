package distsys.run.rules;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.stream.Stream;

/** Copies a lambda or a value to another class loader's classes of the same names. It must consist of records and serializable objects. */
final class Transfer {

    private record Parts(Class<?> type, Object[] values) implements Serializable {}

    private Transfer() {}

    static Object copy(Object value, ClassLoader to) throws IOException, ClassNotFoundException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes) {
            { enableReplaceObject(true); }

            @Override protected Object replaceObject(Object one) throws IOException {
                return one instanceof Record whole && !(one instanceof Serializable) ? split(whole) : one;
            }
        }) {
            out.writeObject(value);
        }
        try (var in = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())) {
            { enableResolveObject(true); }

            @Override protected Class<?> resolveClass(ObjectStreamClass type) throws ClassNotFoundException {
                return Class.forName(type.getName(), false, to);
            }

            @Override protected Object resolveObject(Object one) throws IOException {
                return one instanceof Parts parts ? join(parts) : one;
            }
        }) {
            return in.readObject();
        }
    }

    private static Parts split(Record whole) throws IOException {
        var values = new ArrayList<>();
        try {
            for (RecordComponent component : whole.getClass().getRecordComponents()) {
                var field = whole.getClass().getDeclaredField(component.getName());
                field.setAccessible(true);
                values.add(field.get(whole));
            }
        } catch (ReflectiveOperationException e) {
            throw new IOException(e);
        }
        return new Parts(whole.getClass(), values.toArray());
    }

    private static Object join(Parts parts) throws IOException {
        try {
            var constructor = parts.type.getDeclaredConstructor(
                    Stream.of(parts.type.getRecordComponents()).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(parts.values);
        } catch (ReflectiveOperationException e) {
            throw new IOException(e);
        }
    }
}
