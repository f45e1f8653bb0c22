package distsys.trace.copy;

import distsys.model.Node;
import distsys.trace.records.RecordType;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The instance fields of a class, up to its first superclass that belongs to the JDK. */
public final class Layout {

    private static final ClassValue<Layout> KNOWN = new ClassValue<>() {
        @Override protected Layout computeValue(Class<?> type) {
            return new Layout(type);
        }
    };

    private static final Set<String> READERS = Set.of("toString", "equals", "hashCode", "get", "size");

    private record Signature(String name, List<Class<?>> parameters) {}

    private final Class<?> type;
    private final Class<?> jdkBase;
    private final List<Field> fields = new ArrayList<>();
    private final boolean isReadable;
    private final boolean isFinal;
    private volatile Constructor<?> allocator;
    private volatile Set<String> overridden;

    private Layout(Class<?> type) {
        this.type = type;
        Class<?> above = type;
        for (; !JdkValues.isOfJdk(above); above = above.getSuperclass()) {
            for (Field field : above.getDeclaredFields()) if (!Modifier.isStatic(field.getModifiers())) fields.add(field);
        }
        jdkBase = above;
        if (type.isRecord()) {
            List<String> components = RecordType.of(type).names();
            fields.sort(Comparator.comparingInt(field -> components.indexOf(field.getName())));
        }
        isReadable = jdkBase != type && fields.stream().allMatch(Field::trySetAccessible);
        isFinal = fields.stream().allMatch(field -> Modifier.isFinal(field.getModifiers()));
    }

    /** Computed once for each class. */
    public static Layout of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** For a record, in the order of its components. */
    public List<Field> fields() {
        return fields;
    }

    /** The class itself or its nearest superclass that belongs to the JDK, whose fields are closed to us. */
    public Class<?> jdkBase() {
        return jdkBase;
    }

    boolean isReadable() {
        return isReadable;
    }

    /** Whether all fields are final. */
    boolean isFinal() {
        return isFinal;
    }

    /** The names of the methods of {@link #jdkBase} that this class overrides, except some that only read. */
    Set<String> overridden() {
        if (overridden == null) {
            Set<Signature> own = new HashSet<>(), inherited = new HashSet<>();
            for (Class<?> above = type; above != null; above = above.getSuperclass()) {
                for (Method method : above.getDeclaredMethods()) {
                    if (!Modifier.isPublic(method.getModifiers()) && !Modifier.isProtected(method.getModifiers())) continue;
                    (JdkValues.isOfJdk(above) ? inherited : own).add(new Signature(method.getName(), List.of(method.getParameterTypes())));
                }
            }
            overridden = own.stream().filter(inherited::contains).map(Signature::name).filter(name -> !READERS.contains(name))
                    .collect(Collectors.toUnmodifiableSet());
        }
        return overridden;
    }

    /** Whether a field refers to part of its object's value. An inner class's enclosing node is not part of it. */
    static boolean isData(Field field, Object content) {
        return !field.getType().isPrimitive() && !(field.isSynthetic() && content instanceof Node);
    }

    /** A new object with empty fields. No constructor runs; JEP 260 keeps this API available for serialization libraries. */
    public Object blank() {
        try {
            if (allocator == null) {
                // By name, because javac's warning about this class cannot be suppressed.
                Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
                allocator = (Constructor<?>) factory.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
                        .invoke(factory.getMethod("getReflectionFactory").invoke(null), type, Object.class.getDeclaredConstructor());
            }
            return allocator.newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    public static Object get(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    public static void set(Field field, Object owner, Object content) {
        try {
            field.set(owner, content);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
