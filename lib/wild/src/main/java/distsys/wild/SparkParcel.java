package distsys.wild;

import distsys.run.ClassFiles;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.NotSerializableException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A value of a notebook as bytes from which another JVM makes the same again: lambdas, objects that are not serializable, and of the cells
 * the classes and variables that their code uses. {@link SparkArrival} unpacks it.
 *
 * <p>Java's own serialization does most of it. Lambdas go with it because the kernel compiles them all as serializable; an object of
 * another class goes as a {@link SparkFrozen}, its class and fields.
 *
 * <p>The compiler's option for that is {@code -XDforceSerializable}. The library declares which of
 * its own lambdas are serializable.
 */
final class SparkParcel extends ObjectOutputStream {

    /**
     * JShell wraps each snippet into a class of this package; a variable is a static field there, and this method gives it its first value.
     */
    static final String CELLS = "REPL.";
    private static final String FIRST_VALUE = "do_it$";
    private static final Pattern CELL_CLASS = Pattern.compile("REPL/[^;<>\\[(]+");

    /** Of classes of cells: their loader by name, in the order in which they were met. */
    private final Map<String, ClassLoader> met = new LinkedHashMap<>();
    private final Deque<String> toRead = new ArrayDeque<>();
    private final Map<Object, SparkFrozen> frozen = new IdentityHashMap<>();
    private String speaking = "this";

    private SparkParcel(ByteArrayOutputStream bytes) throws IOException {
        super(bytes);
        enableReplaceObject(true);
    }

    /**
     * A parcel, and who knows the classes of the cells here, for what comes back.
     *
     * @param cells null if nothing in it is from a cell
     */
    record Sent(byte[] bytes, ClassLoader cells) {}

    /**
     * With all that another JVM needs to use it.
     *
     * @throws IllegalArgumentException naming what cannot be sent
     */
    static Sent of(Object value) {
        return of("what is to be sent", value, true);
    }

    /** For those who have the cells' classes: what comes back. */
    static byte[] result(Object value) {
        return of("what comes of a run", value, false).bytes;
    }

    private static Sent of(String what, Object value, boolean withCode) {
        var objects = new ByteArrayOutputStream();
        var all = new ByteArrayOutputStream();
        try (var parcel = new SparkParcel(objects); var out = new DataOutputStream(all)) {
            parcel.send(what, value);
            if (withCode) parcel.sendVariables();
            parcel.flush();
            Map<String, byte[]> files = withCode ? parcel.files() : Map.of();
            out.writeInt(files.size());
            for (var file : files.entrySet()) {
                out.writeUTF(file.getKey());
                out.writeInt(file.getValue().length);
                out.write(file.getValue());
            }
            objects.writeTo(out);
            return new Sent(all.toByteArray(), parcel.met.values().stream().findFirst().orElse(null));
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Each variable of a cell that some code in the parcel uses. */
    private void sendVariables() throws IOException {
        var sent = new LinkedHashSet<Field>();
        while (!toRead.isEmpty()) {
            for (Field variable : variables(toRead.remove())) {
                if (!sent.add(variable)) continue;
                writeObject(variable.getDeclaringClass());
                writeObject(variable.getName());
                send("the variable " + variable.getName(), read(variable, null));
            }
        }
        writeObject(null);
    }

    private void send(String what, Object value) throws IOException {
        speaking = what;
        try {
            writeObject(value);
        } catch (NotSerializableException refused) {
            throw refusal(refused.getMessage(), null);
        }
    }

    private IllegalArgumentException refusal(String type, Exception cause) {
        String plain = type.replaceFirst("\\$\\$Lambda.*", "'s own lambda").replaceFirst("^REPL\\.\\$JShell\\$\\w+\\$", "");
        return new IllegalArgumentException(speaking + " holds a " + plain + ", which cannot be sent to another process", cause);
    }

    // ------------------------------------------------------------------ objects

    @Override protected Object replaceObject(Object object) throws IOException {
        if (object instanceof Serializable || object instanceof Class) return object;
        SparkFrozen known = frozen.get(object);
        if (known != null) return known;
        Class<?> type = object.getClass();
        // a view, such as the values of a map
        if (type.getName().startsWith("java.util.") && object instanceof Collection<?> some) {
            if (object instanceof SortedSet<?>) throw refusal(type.getName(), null);
            return object instanceof Set<?> ? new LinkedHashSet<>(some) : new ArrayList<>(some);
        }
        if (type.isHidden() || type.getModule().isNamed()) throw refusal(type.getName(), null);
        var ice = new SparkFrozen(type);
        frozen.put(object, ice);                                            // before its fields: they may lead back to it
        for (Field field : SparkFrozen.fields(type)) ice.add(read(field, object));
        return ice;
    }

    private Object read(Field field, Object of) {
        try {
            field.setAccessible(true);
            return field.get(of);
        } catch (ReflectiveOperationException | RuntimeException closed) {
            throw refusal(field.getDeclaringClass().getName(), closed);
        }
    }

    // ------------------------------------------------------------------ classes of cells

    /** Called for each class that the stream names. */
    @Override protected void annotateClass(Class<?> type) {
        Class<?> plain = type;
        while (plain.isArray()) plain = plain.componentType();
        meet(plain.getName(), plain.getClassLoader());
    }

    private void meet(String name, ClassLoader loader) {
        if (name.startsWith(CELLS) && met.putIfAbsent(name, loader) == null) toRead.add(name);
    }

    private static ClassModel parsed(String name, ClassLoader loader) throws IOException {
        byte[] file = ClassFiles.of(name, loader);
        if (file == null) {
            throw new IllegalArgumentException("the class " + name.replaceFirst(".*\\$", "") + " cannot be sent: its code is missing");
        }
        return ClassFile.of().parse(file);
    }

    /** The variables that code of this class uses, and with it what it calls: not what their first values were made of. */
    private List<Field> variables(String name) throws IOException {
        ClassLoader loader = met.get(name);
        var variables = new ArrayList<Field>();
        ClassModel type = parsed(name, loader);
        type.superclass().ifPresent(parent -> meet(parent.asInternalName().replace('/', '.'), loader));
        for (var method : type.methods()) {
            if (method.methodName().equalsString(FIRST_VALUE) || method.code().isEmpty()) continue;
            for (CodeElement element : method.code().get()) {
                switch (element) {
                    case FieldInstruction use -> variable(use, loader).ifPresent(variables::add);
                    case InvokeInstruction call -> meet(name(call.owner().asSymbol()), loader);
                    case NewObjectInstruction made -> meet(name(made.className().asSymbol()), loader);
                    case java.lang.classfile.instruction.InvokeDynamicInstruction lambda -> lambda.bootstrapArgs().forEach(argument -> {
                        if (argument instanceof java.lang.constant.DirectMethodHandleDesc handle) meet(name(handle.owner()), loader);
                    });
                    default -> { }
                }
            }
        }
        return variables;
    }

    private static String name(ClassDesc type) {
        return type.isClassOrInterface() ? type.descriptorString().substring(1, type.descriptorString().length() - 1).replace('/', '.')
                : "";
    }

    private java.util.Optional<Field> variable(FieldInstruction use, ClassLoader loader) {
        String owner = name(use.owner().asSymbol());
        meet(owner, loader);
        if (!owner.startsWith(CELLS)) return java.util.Optional.empty();
        try {
            Field field = Class.forName(owner, true, loader).getDeclaredField(use.name().stringValue());
            boolean varies = Modifier.isStatic(field.getModifiers()) && !Modifier.isFinal(field.getModifiers()) && !field.isSynthetic();
            return varies ? java.util.Optional.of(field) : java.util.Optional.empty();
        } catch (ReflectiveOperationException inherited) {                  // of a superclass, whose own code is read, too
            return java.util.Optional.empty();
        }
    }

    /**
     * The files of the classes that were met, and of all that they name: the other JVM may have to look at those when it checks the code.
     */
    private Map<String, byte[]> files() throws IOException {
        var files = new TreeMap<String, byte[]>();
        var left = new ArrayDeque<>(met.entrySet());
        while (!left.isEmpty()) {
            var next = left.remove();
            if (files.containsKey(next.getKey())) continue;
            byte[] file = ClassFiles.of(next.getKey(), next.getValue());
            if (file == null) continue;
            files.put(next.getKey(), file);
            for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
                if (!(entry instanceof Utf8Entry || entry instanceof ClassEntry)) continue;
                Matcher named = CELL_CLASS.matcher(entry instanceof Utf8Entry text ? text.stringValue() : ((ClassEntry) entry)
                        .asInternalName());
                while (named.find()) left.add(Map.entry(named.group().replace('/', '.'), next.getValue()));
            }
        }
        return files;
    }
}
