package distsys.run.rules;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/** Compiles one snippet in memory, against the class files of the others. */
final class Recompiler extends ForwardingJavaFileManager<JavaFileManager> {

    /** Shared, because a new one opens and indexes every jar again. */
    private static final JavaFileManager LIBRARIES = ToolProvider.getSystemJavaCompiler().getStandardFileManager(null, null, null);
    /** As for cells: the debugger needs the names, and the explorer copies lambdas. */
    private static final List<String> OPTIONS = List.of("-proc:none", "-g", "-parameters", "-XDforceSerializable");

    private final Map<String, byte[]> files;

    private Recompiler(Map<String, byte[]> files) {
        super(LIBRARIES);
        this.files = files;
    }

    /** Replaces the unit's classes in {@code files}, or returns the first error. */
    static synchronized Optional<String> compile(String unit, Map<String, byte[]> files) {
        var found = new DiagnosticCollector<JavaFileObject>();
        var source = SimpleJavaFileObject.forSource(URI.create("string:///Cell.java"), unit);
        var compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler.getTask(Writer.nullWriter(), new Recompiler(files), found, OPTIONS, null, List.of(source)).call()) {
            return Optional.empty();
        }
        return found.getDiagnostics().stream().filter(one -> one.getKind() == Diagnostic.Kind.ERROR).findFirst()
                .map(one -> one.getMessage(Locale.ENGLISH).replaceFirst("\\s+symbol:\\s+", ": ").split("\n")[0])
                .or(() -> Optional.of("the compiler failed"));
    }

    @Override public Iterable<JavaFileObject> list(Location location, String name, Set<JavaFileObject.Kind> kinds, boolean recurse)
            throws IOException {
        if (location != StandardLocation.CLASS_PATH || !name.equals("REPL")) return super.list(location, name, kinds, recurse);
        return files.keySet().stream().<JavaFileObject>map(InMemory::new).toList();
    }

    @Override public String inferBinaryName(Location location, JavaFileObject file) {
        return file instanceof InMemory own ? own.type : super.inferBinaryName(location, file);
    }

    @Override public JavaFileObject getJavaFileForOutput(Location location, String name, JavaFileObject.Kind kind, FileObject sibling) {
        return new InMemory(name);
    }

    private final class InMemory extends SimpleJavaFileObject {
        private final String type;

        InMemory(String type) {
            super(URI.create("memory:///" + type.replace('.', '/') + ".class"), Kind.CLASS);
            this.type = type;
        }

        @Override public InputStream openInputStream() {
            return new ByteArrayInputStream(files.get(type));
        }

        @Override public OutputStream openOutputStream() {
            return new ByteArrayOutputStream() {
                @Override public void close() {
                    files.put(type, toByteArray());
                }
            };
        }
    }
}
