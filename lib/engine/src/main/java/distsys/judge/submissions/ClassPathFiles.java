package distsys.judge.submissions;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * The compiler's view of this JVM's class path, kept from one notebook to the next. JShell runs the compiler three times for each import or
 * declaration, and with a {@code -classpath} option each of those runs would open every jar again. {@link javax.tools.JavaCompiler}
 * recommends sharing a file manager for this reason.
 */
final class ClassPathFiles {

    /** A {@link javax.tools.JavaFileManager} need not support access from several threads. */
    private static final ThreadLocal<StandardJavaFileManager> MANAGER = ThreadLocal.withInitial(ClassPathFiles::open);

    private ClassPathFiles() {}

    /** The current thread's file manager. Do not close it. */
    static StandardJavaFileManager manager() {
        return MANAGER.get();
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
        StandardJavaFileManager files = manager();
        InvocationHandler forward = (_, method, arguments) -> {
            try {
                return method.getName().equals("getLocationAsPaths") ? List.of() : method.invoke(files, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (StandardJavaFileManager) Proxy.newProxyInstance(ClassPathFiles.class.getClassLoader(),
                new Class<?>[] {StandardJavaFileManager.class}, forward);
    }
}
