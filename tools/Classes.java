import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ConstantPoolSharingOption;
import java.lang.classfile.ClassFile.DebugElementsOption;
import java.lang.classfile.ClassFile.LineNumbersOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AccessFlag;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What depends on what in compiled code, for {@code ./course test}. Comments and line numbers do not count.
 *
 * <p>{@code java tools/Classes.java FOLDER...} prints a line for each top-level class, with tabs between: its name, a digest of what it
 * does, the library classes that it names, the words in it that look like exercise ids, and the names of the methods that it may call.
 * Methods that only a call by name can reach are not part of that digest or of those calls. Each gets a line of its own, which begins with
 * a tab: its name, its digest, and what it may call. Overloads share a line. A method's name is {@code distsys/model/Node#send}, or just
 * {@code send} where the class is unknown.
 */
final class Classes {

    private static final Pattern OURS = Pattern.compile("distsys[/.]([\\w/.]*[/.])?[A-Z]\\w*");
    private static final Pattern EXERCISE = Pattern.compile("\\b\\d\\d-[a-z][a-z-]*[a-z]\\b");
    /** The JVM, serialization and Jackson call these without any code of ours naming them. */
    private static final Pattern IMPLICIT = Pattern.compile("<.*|(pre|agent)?main|values|valueOf|toString|equals|hashCode|clone|finalize"
            + "|(read|write)(Object|Resolve|Replace)|\\$deserializeLambda\\$|(get|set|is)[A-Z].*");
    /** A string may name a method for reflection, or be source code that is compiled later. */
    private static final Pattern CALLED_IN_TEXT = Pattern.compile("\\A\\w+\\z|\\w+(?=\\s*\\()|(?<=::)\\w+");
    /** Messages mention methods, too: {@code now() needs clock(n)}. Outside tests, only strings like these are searched for calls. */
    private static final Pattern CODE = Pattern.compile("\\w+|.*[;}]\\s*", Pattern.DOTALL);

    // With a shared constant pool, methods are copied as they are, line numbers included: see ConstantPoolSharingOption.
    private static final ClassFile READER = ClassFile.of(DebugElementsOption.DROP_DEBUG, LineNumbersOption.DROP_LINE_NUMBERS,
            ConstantPoolSharingOption.NEW_POOL, StackMapsOption.DROP_STACK_MAPS);

    /** The superclass of each of our classes, if that is ours too. */
    private static final Map<String, String> PARENTS = new HashMap<>();

    /** Code that counts or does not count as a whole. */
    private final class Part {
        private final MessageDigest digest = sha256();
        private final TreeSet<String> calls = new TreeSet<>();

        /** @param code a class file that holds nothing else */
        void add(byte[] code) {
            digest.update(code);
            for (PoolEntry entry : READER.parse(code).constantPool()) {
                switch (entry) {
                    case MethodRefEntry call when call.owner().asInternalName().startsWith("distsys/") ->
                            calls.add(key(call.owner().asInternalName(), call.name().stringValue()));
                    case StringEntry text when isTest || CODE.matcher(text.stringValue()).matches() ->
                            CALLED_IN_TEXT.matcher(text.stringValue()).results().forEach(word -> calls.add(word.group()));
                    default -> { }
                }
            }
        }

        String digest() {
            return HexFormat.of().formatHex(digest.digest(), 0, 8);
        }
    }

    private final boolean isTest;
    private final Part always = new Part();
    private final TreeMap<String, Part> methods = new TreeMap<>();
    private final TreeSet<String> names = new TreeSet<>(), exercises = new TreeSet<>();

    private Classes(boolean isTest) {
        this.isTest = isTest;
    }

    public static void main(String[] folders) throws IOException {
        for (String folder : folders) {
            boolean isTest = folder.endsWith("test-classes");
            if (isTest) read(Path.of(folder).resolveSibling("classes"));     // tests extend the library's classes
            var found = new TreeMap<String, Classes>();
            for (ClassModel type : read(Path.of(folder))) {
                found.computeIfAbsent(type.thisClass().asInternalName().replaceFirst("\\$.*", ""), _ -> new Classes(isTest)).add(type);
            }
            found.forEach((name, c) -> System.out.print(c.lines(name)));
        }
    }

    /** Our classes in this folder. Adds them to {@link #PARENTS}. */
    private static List<ClassModel> read(Path folder) throws IOException {
        var types = new ArrayList<ClassModel>();
        try (Stream<Path> files = Files.walk(folder.resolve("distsys"))) {
            for (Path file : files.filter(f -> f.toString().endsWith(".class")).sorted().toList()) types.add(READER.parse(file));
        }
        for (ClassModel type : types) {
            String parent = type.superclass().orElseThrow().asInternalName();
            if (parent.startsWith("distsys/")) PARENTS.put(type.thisClass().asInternalName(), parent);
        }
        return types;
    }

    /** A call may name a subclass of the class that declares the method (JVMS 5.4.3.3), so both go by their topmost superclass. */
    private static String key(String type, String method) {
        return PARENTS.containsKey(type) ? key(PARENTS.get(type), method) : type + "#" + method;
    }

    private String lines(String name) {
        var lines = new StringBuilder(line(name, always.digest(), words(names), words(exercises), words(always.calls)));
        methods.forEach((method, part) -> lines.append(line("", method, part.digest(), words(part.calls))));
        return lines.toString();
    }

    private static String line(String... fields) {
        return String.join("\t", fields) + "\n";
    }

    private static String words(TreeSet<String> words) {
        return String.join(" ", words);
    }

    private void add(ClassModel type) {
        // InnerClasses lists every nested class that any method uses, even an unused one. Only this class's own modifiers in it count.
        type.findAttribute(Attributes.innerClasses()).stream().flatMap(all -> all.classes().stream())
                .filter(nested -> nested.innerClass().equals(type.thisClass()))
                .forEach(own -> always.digest.update(Integer.toString(own.flagsMask()).getBytes(StandardCharsets.UTF_8)));
        always.add(READER.transformClass(type, ClassTransform.dropping(element -> element instanceof InnerClassesAttribute
                || element instanceof MethodModel method && isCalledByName(type, method))));
        for (MethodModel method : type.methods()) {
            if (!isCalledByName(type, method)) continue;
            methods.computeIfAbsent(key(type.thisClass().asInternalName(), method.methodName().stringValue()), _ -> new Part())
                    .add(READER.build(type.thisClass().asSymbol(), alone -> alone.with(method)));
        }
        for (PoolEntry entry : type.constantPool()) {
            if (!(entry instanceof Utf8Entry text)) continue;
            for (Matcher m = OURS.matcher(text.stringValue()); m.find(); ) names.add(m.group().replace('.', '/'));
            for (Matcher m = EXERCISE.matcher(text.stringValue()); m.find(); ) exercises.add(m.group());
        }
    }

    /**
     * Whether only a call that names this method, on a class, can reach it: it is no interface's, overrides nothing and cannot be
     * overridden (JVMS 5.4.5), and it has no annotation by which it could be found. Tests always count whole.
     */
    private boolean isCalledByName(ClassModel type, MethodModel method) {
        if (isTest || type.flags().has(AccessFlag.INTERFACE) || IMPLICIT.matcher(method.methodName().stringValue()).matches()
                || method.findAttribute(Attributes.runtimeVisibleAnnotations()).isPresent()) {
            return false;
        }
        if (method.flags().has(AccessFlag.STATIC) || method.flags().has(AccessFlag.PRIVATE)) return true;
        boolean overridesNothing = type.superclass().orElseThrow().name().equalsString("java/lang/Object")
                && (type.interfaces().isEmpty() || !method.flags().has(AccessFlag.PUBLIC));
        return overridesNothing && (method.flags().has(AccessFlag.FINAL) || type.flags().has(AccessFlag.FINAL));
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException required) {
            throw new AssertionError(required);
        }
    }
}
