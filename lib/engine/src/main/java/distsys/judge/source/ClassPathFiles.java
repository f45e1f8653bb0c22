package distsys.judge.source;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * The compiler's view of this JVM's class path, kept from one notebook to the next. JShell runs the compiler three times for each import or
 * declaration, and with a {@code -classpath} option each of those runs would open every jar again. {@link javax.tools.JavaCompiler}
 * recommends sharing a file manager for this reason.
 */
final class ClassPathFiles {

    /** A {@link JavaFileManager} need not support access from several threads. */
    private static final ThreadLocal<ClassPathFiles> CURRENT = ThreadLocal.withInitial(ClassPathFiles::new);

    private final StandardJavaFileManager files = open();
    /** The results of {@link JavaFileManager#list}, by its arguments. */
    private final Map<List<Object>, List<JavaFileObject>> listings = new HashMap<>();
    /** The binary name of each file in them. */
    private final Map<JavaFileObject, String> names = new IdentityHashMap<>();

    private ClassPathFiles() {}

    /** The current thread's file manager. Do not close it. */
    static StandardJavaFileManager manager() {
        return CURRENT.get().files;
    }

    private static StandardJavaFileManager open() {
        StandardJavaFileManager files = ToolProvider.getSystemJavaCompiler().getStandardFileManager(null, null, null);
        files.handleOption("-classpath", List.of(System.getProperty("java.class.path")).iterator());
        try {
            // Without a processor path, each run searches the class path for plug-ins: JavacProcessingEnvironment.initProcessorLoader.
            files.setLocation(StandardLocation.ANNOTATION_PROCESSOR_PATH, List.of());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return files;
    }

    /**
     * Every JShell indexes the JDK and the class path in the background, for completion, which grading never uses. Only that indexer asks
     * for a location's paths ({@code SourceCodeAnalysisImpl.appendPaths}), so we give it none.
     */
    static StandardJavaFileManager forJShell() {
        return (StandardJavaFileManager) Proxy.newProxyInstance(ClassPathFiles.class.getClassLoader(),
                new Class<?>[] {StandardJavaFileManager.class}, CURRENT.get()::invoke);
    }

    private Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        try {
            return switch (method.getName()) {
                case "getLocationAsPaths" -> List.of();
                case "list" -> list(method, arguments);
                case "inferBinaryName" -> names.containsKey(arguments[1]) ? names.get(arguments[1]) : method.invoke(files, arguments);
                default -> method.invoke(files, arguments);
            };
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    /** Every JShell lists the same packages. The classes of its snippets are not among these files: it keeps them itself. */
    private List<JavaFileObject> list(Method method, Object[] arguments) throws ReflectiveOperationException {
        var location = (JavaFileManager.Location) arguments[0];
        List<Object> key = List.of(location, arguments[1], Set.copyOf((Set<?>) arguments[2]), arguments[3]);
        if (listings.containsKey(key)) return listings.get(key);
        var found = new ArrayList<JavaFileObject>();
        for (Object file : (Iterable<?>) method.invoke(files, arguments)) found.add((JavaFileObject) file);
        found.forEach(file -> names.put(file, files.inferBinaryName(location, file)));
        if (!found.isEmpty()) listings.put(key, List.copyOf(found));        // a submission can name any number of missing packages
        return found;
    }
}
