package distsys.tab;

import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;

/** Serialization of records, with reflection where the JDK uses method handles. */
final class Records {

    private Records() {}

    /** The JDK only checks that the result is not null, except in the method that {@link #read} replaces. */
    @Replaces("java/io/ObjectStreamClass.canonicalRecordCtr")
    static Constructor<?> canonical(Class<?> type) throws NoSuchMethodException {
        return type.getDeclaredConstructor(Stream.of(type.getRecordComponents()).map(RecordComponent::getType).toArray(Class<?>[]::new));
    }

    /** Java Object Serialization Specification, section 1.13: components that the stream lacks get their default values. */
    @Replaces("java/io/ObjectInputStream.readRecord")
    static Object read(ObjectInputStream in, ObjectStreamClass description) throws IOException, ReflectiveOperationException {
        var fields = (ObjectInputStream.GetField) Class.forName("java.io.ObjectInputStream$FieldValues")
                .getDeclaredConstructor(ObjectInputStream.class, ObjectStreamClass.class, boolean.class).newInstance(in, description, true);
        RecordComponent[] components = description.forClass().getRecordComponents();
        var values = new Object[components.length];
        for (int i = 0; i < values.length; i++) values[i] = value(fields, components[i].getName(), components[i].getType());
        try {
            return canonical(description.forClass()).newInstance(values);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) throw error;
            throw new InvalidObjectException(e.getCause().getMessage(), e.getCause());
        }
    }

    private static Object value(ObjectInputStream.GetField fields, String name, Class<?> type) throws IOException, ClassNotFoundException {
        return switch (type.descriptorString()) {
            case "Z" -> fields.get(name, false);
            case "B" -> fields.get(name, (byte) 0);
            case "C" -> fields.get(name, '\0');
            case "S" -> fields.get(name, (short) 0);
            case "I" -> fields.get(name, 0);
            case "J" -> fields.get(name, 0L);
            case "F" -> fields.get(name, 0f);
            case "D" -> fields.get(name, 0d);
            default -> fields.get(name, null);
        };
    }
}
