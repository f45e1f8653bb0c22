package distsys.run.project;

import distsys.trace.file.Unicode;
import java.io.ByteArrayInputStream;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.reflect.AccessFlag;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Decodes a source file, and checks it against a class file. */
final class SourceText {

    private static final Pattern IDENTIFIER = Pattern.compile("\\p{javaJavaIdentifierPart}+");
    /** Compilers put a dollar sign or a space into the names that they invent. Names beyond ASCII may be written as escapes. */
    private static final Pattern PLAIN_NAME = Pattern.compile("\\w+");
    /** What records, enums and instance methods have without declaring it. */
    private static final Set<String> IMPLICIT = Set.of("toString", "hashCode", "equals", "values", "valueOf", "this");

    private SourceText() {}

    /** The text, with {@code \n} for every line break. Bytes that are neither UTF-8 nor UTF-16 become replacement characters. */
    static String decode(byte[] file) {
        var start = new ByteArrayInputStream(file);
        String text = new String(file, Unicode.charset(start.read(), start.read()));
        return text.replaceFirst("^\uFEFF", "").replace("\r\n", "\n").replace('\r', '\n');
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
