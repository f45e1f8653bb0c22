package distsys.run.project;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.reflect.AccessFlag;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decodes a source file, and checks it against a class file. */
final class SourceText {

    private static final Pattern IDENTIFIER = Pattern.compile("\\p{javaJavaIdentifierPart}+");
    /** Compilers put a dollar sign or a space into the names that they invent. Names beyond ASCII may be written as escapes. */
    private static final Pattern PLAIN_NAME = Pattern.compile("\\w+");
    /** What records, enums and instance methods have without declaring it. */
    private static final Set<String> IMPLICIT = Set.of("toString", "hashCode", "equals", "values", "valueOf", "this");
    private static final List<String> LEGACY_ENCODINGS =
            List.of("windows-1252", "windows-1250", "windows-1251", "GB18030", "windows-31j", "EUC-KR", "Big5", "ISO-8859-15");

    private SourceText() {}

    /** The text, with {@code \n} for every line break. The classes' names and strings decide between encodings other than Unicode. */
    static String decode(byte[] file, List<ClassModel> classes) {
        String text = strictly(file, unicode(file)).orElseGet(() -> legacy(file, classes));
        return text.replaceFirst("^\uFEFF", "").replace("\r\n", "\n").replace('\r', '\n');
    }

    /** A source file begins with a byte order mark or an ASCII character. */
    private static Charset unicode(byte[] file) {
        if (file.length < 2) return StandardCharsets.UTF_8;
        if (file[0] == 0 || file[0] == (byte) 0xFE) return StandardCharsets.UTF_16BE;
        return file[1] == 0 || file[0] == (byte) 0xFF ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
    }

    private static String legacy(byte[] file, List<ClassModel> classes) {
        var expected = new HashSet<Integer>();
        for (ClassModel type : classes) {
            for (PoolEntry entry : type.constantPool()) {
                if (entry instanceof Utf8Entry text) text.stringValue().codePoints().filter(c -> c > Byte.MAX_VALUE).forEach(expected::add);
            }
        }
        List<String> readings = Stream.concat(Stream.of(System.getProperty("native.encoding")), LEGACY_ENCODINGS.stream())
                .filter(Charset::isSupported).flatMap(name -> strictly(file, Charset.forName(name)).stream()).toList();
        return readings.stream().filter(text -> expected.stream().allMatch(c -> text.indexOf(c) >= 0)).findFirst()
                .orElseGet(readings::getFirst);                                 // ISO 8859 accepts any bytes
    }

    private static Optional<String> strictly(byte[] file, Charset charset) {
        try {
            return Optional.of(charset.newDecoder().decode(ByteBuffer.wrap(file)).toString());
        } catch (CharacterCodingException _) {
            return Optional.empty();
        }
    }

    /**
     * Whether the text has code on every line that the class refers to, and the names of its fields, methods and variables. A class file
     * has no checksum of its source, so an edit that keeps all of these shows only in the file's modification time.
     */
    static boolean fits(String text, ClassModel type) {
        List<String> lines = text.lines().map(String::strip).toList();
        var names = new HashSet<String>();
        type.fields().stream().filter(field -> !field.flags().has(AccessFlag.SYNTHETIC))
                .forEach(field -> names.add(field.fieldName().stringValue()));
        for (MethodModel method : type.methods()) {
            String name = method.methodName().stringValue();
            if (IMPLICIT.contains(name) || method.flags().has(AccessFlag.SYNTHETIC) && !name.startsWith("lambda$")) continue;
            names.add(name);
            // Constructors of anonymous classes, and lambdas for method references, have parameters that the source does not name.
            boolean hasOwnVariables = PLAIN_NAME.matcher(name).matches();
            for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
                if (element instanceof LineNumber number && !hasCode(lines, number.line())) return false;
                if (hasOwnVariables && element instanceof LocalVariable variable) names.add(variable.name().stringValue());
            }
        }
        names.removeIf(name -> IMPLICIT.contains(name) || !PLAIN_NAME.matcher(name).matches());
        return IDENTIFIER.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet()).containsAll(names);
    }

    private static boolean hasCode(List<String> lines, int number) {
        if (number <= 1) return true;                                           // where compilers may put the code that they generate
        return number <= lines.size() && !lines.get(number - 1).isEmpty() && !lines.get(number - 1).startsWith("//");
    }
}
