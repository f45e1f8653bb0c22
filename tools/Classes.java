import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ConstantPoolSharingOption;
import java.lang.classfile.ClassFile.DebugElementsOption;
import java.lang.classfile.ClassFile.LineNumbersOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What depends on what in compiled code, for {@code ./course test}: {@code java tools/Classes.java FOLDER...} prints a line for each top-level class,
 * tab by tab: its name, a digest of what it does, the classes of the library that it names, and the words in it that look like ids of exercises.
 * Comments and line numbers do not count.
 */
final class Classes {

    private static final Pattern OURS = Pattern.compile("distsys[/.]([\\w/.]*[/.])?[A-Z]\\w*");
    private static final Pattern EXERCISE = Pattern.compile("\\b\\d\\d-[a-z][a-z-]*[a-z]\\b");

    private final MessageDigest digest = MessageDigest.getInstance("SHA-256");
    private final TreeSet<String> names = new TreeSet<>(), exercises = new TreeSet<>();

    private Classes() throws NoSuchAlgorithmException {}

    public static void main(String[] folders) throws Exception {
        // With a shared constant pool, methods are copied as they are, line numbers included: see ConstantPoolSharingOption.
        ClassFile reader = ClassFile.of(DebugElementsOption.DROP_DEBUG, LineNumbersOption.DROP_LINE_NUMBERS,
                ConstantPoolSharingOption.NEW_POOL, StackMapsOption.DROP_STACK_MAPS);
        for (String folder : folders) {
            var found = new TreeMap<String, Classes>();
            try (Stream<Path> files = Files.walk(Path.of(folder))) {
                for (Path file : files.filter(f -> f.toString().endsWith(".class")).sorted().toList()) {
                    String name = Path.of(folder).relativize(file).toString().replaceAll("(\\$.*)?\\.class$", "").replace('\\', '/');
                    if (!found.containsKey(name)) found.put(name, new Classes());
                    found.get(name).add(reader, file);
                }
            }
            found.forEach((name, c) -> System.out.println(c.line(name)));
        }
    }

    private String line(String name) {
        String code = HexFormat.of().formatHex(digest.digest(), 0, 8);
        return String.join("\t", List.of(name, code, String.join(" ", names), String.join(" ", exercises)));
    }

    private void add(ClassFile reader, Path file) throws IOException {
        ClassModel model = reader.parse(file);
        digest.update(reader.transformClass(model, ClassTransform.ACCEPT_ALL));
        for (PoolEntry entry : model.constantPool()) {
            if (!(entry instanceof Utf8Entry text)) continue;
            for (Matcher m = OURS.matcher(text.stringValue()); m.find(); ) names.add(m.group().replace('.', '/'));
            for (Matcher m = EXERCISE.matcher(text.stringValue()); m.find(); ) exercises.add(m.group());
        }
    }
}
