package distsys.judge.edits;

import com.sun.source.util.JavacTask;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * An answer as one compilation unit. Its changed copies are compiled by the hundred, so this calls
 * javac directly instead of JShell. Not safe for use by several threads.
 *
 * @param head what comes before the answer, such as imports; on one line, so that the line numbers
 *             stay those of the text
 * @param text the part that is edited
 * @param tail what comes after it
 * @param name the binary name of the answer's class
 */
public record AnswerCode(String head, String text, String tail, String name) {

    /** Shared, because a new one opens every jar again. */
    private static final JavaFileManager LIBRARIES =
            ToolProvider.getSystemJavaCompiler().getStandardFileManager(null, null, null);

    /** The same with other characters in the text, from {@code from} up to {@code to}. */
    public AnswerCode replacing(int from, int to, String replacement) {
        return new AnswerCode(head, text.substring(0, from) + replacement + text.substring(to),
                tail, name);
    }

    /**
     * The class, in a loader of its own.
     *
     * @throws IllegalArgumentException with the compiler's first error
     */
    public Class<?> compile() {
        var classFiles = new HashMap<String, byte[]>();
        var errors = new DiagnosticCollector<JavaFileObject>();
        if (!task(classFiles, errors).call()) {
            throw new IllegalArgumentException(errors.getDiagnostics().stream()
                    .filter(one -> one.getKind() == Diagnostic.Kind.ERROR).findFirst()
                    .map(one -> one.getMessage(Locale.ENGLISH).replaceAll("\\s+", " "))
                    .orElse("the compiler gave up"));
        }
        try {
            return new Loader(classFiles).loadClass(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException("there is no such class", e);
        }
    }

    /** A run of the compiler that has not begun. Its positions count the head too. */
    JavacTask task(Map<String, byte[]> classFiles, DiagnosticCollector<JavaFileObject> errors) {
        var unit = new SimpleJavaFileObject(URI.create("string:///Answer.java"),
                JavaFileObject.Kind.SOURCE) {
            @Override public CharSequence getCharContent(boolean ignoreErrors) {
                return head + text + tail;
            }

            /** A cell's public class is in no file of its name. */
            @Override public boolean isNameCompatible(String simpleName, Kind wanted) {
                return !simpleName.endsWith("-info");
            }
        };
        return (JavacTask) ToolProvider.getSystemJavaCompiler().getTask(Writer.nullWriter(),
                new InMemory(classFiles), errors, List.of("-proc:none", "-g"), null, List.of(unit));
    }

    private static String fileOf(String className) {
        return className.replace('.', '/') + ".class";
    }

    private static final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, byte[]> classFiles;

        InMemory(Map<String, byte[]> classFiles) {
            super(LIBRARIES);
            this.classFiles = classFiles;
        }

        @Override public JavaFileObject getJavaFileForOutput(Location location, String name,
                JavaFileObject.Kind kind, FileObject sibling) {
            return new SimpleJavaFileObject(URI.create("memory:///Answer.class"), kind) {
                @Override public OutputStream openOutputStream() {
                    return new ByteArrayOutputStream() {
                        @Override public void close() {
                            classFiles.put(fileOf(name), toByteArray());
                        }
                    };
                }
            };
        }
    }

    private static final class Loader extends ClassLoader {
        private final Map<String, byte[]> classFiles;

        Loader(Map<String, byte[]> classFiles) {
            super(AnswerCode.class.getClassLoader());
            this.classFiles = classFiles;
        }

        @Override protected Class<?> findClass(String name) throws ClassNotFoundException {
            byte[] code = classFiles.get(fileOf(name));
            if (code == null) throw new ClassNotFoundException(name);
            return defineClass(name, code, 0, code.length);
        }

        /** The grader reads the class files. */
        @Override public InputStream getResourceAsStream(String name) {
            return classFiles.containsKey(name) ? new ByteArrayInputStream(classFiles.get(name))
                    : super.getResourceAsStream(name);
        }
    }
}
