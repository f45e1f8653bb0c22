package distsys.tab;

import distsys.tab.files.Drive;
import java.awt.Font;
import java.awt.geom.Rectangle2D;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.FileSystem;
import java.nio.file.spi.FileSystemProvider;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.logging.LogRecord;
import javax.tools.JavaCompiler;

/** What the JDK would ask its operating system or its module system for. */
final class Jdk {

    private Jdk() {}

    /** Pairs of names and values. Language and time zone are those of the installed kernel (tools/course/install/kernel.py). */
    private static final String[] PROPERTIES = {
        "java.home", Drive.JAVA_HOME, "java.class.path", "", "user.home", Drive.DESK, "user.dir", Drive.DESK, "user.name", "learner",
        "java.io.tmpdir", "/tmp", "os.name", "Browser", "os.arch", "js", "os.version", "1", "java.vm.name", "distsys tab",
        "file.separator", "/", "path.separator", ":", "line.separator", "\n", "java.awt.headless", "true",
        "file.encoding", "UTF-8", "native.encoding", "UTF-8", "sun.jnu.encoding", "UTF-8",
        "stdin.encoding", "UTF-8", "stdout.encoding", "UTF-8", "stderr.encoding", "UTF-8",
        "user.language", "en", "user.country", "US", "user.timezone", "UTC",
        "java.util.concurrent.ForkJoinPool.common.parallelism", "0", "slf4j.internal.verbosity", "ERROR",
    };

    @Replaces("jdk/internal/util/SystemProps.initProperties")
    static Map<String, String> properties() {
        var all = new HashMap<String, String>();
        for (int i = 0; i < PROPERTIES.length; i += 2) all.put(PROPERTIES[i], PROPERTIES[i + 1]);
        return all;
    }

    private static Map<String, String> environment = Map.of();

    /** @param variables names and values in turn */
    static void environment(String[] variables) {
        var all = new HashMap<String, String>();
        for (int i = 0; i < variables.length; i += 2) all.put(variables[i], variables[i + 1]);
        environment = Map.copyOf(all);
    }

    @Replaces("java/lang/System.getenv()")
    static Map<String, String> getenv() {
        return environment;
    }

    @Replaces("java/lang/System.getenv(Ljava/lang/String;)")
    static String getenv(String name) {
        return environment.get(name);
    }

    @Replaces("sun/nio/fs/DefaultFileSystemProvider.theFileSystem")
    static FileSystem fileSystem() {
        return Drive.INSTANCE;
    }

    @Replaces("sun/nio/fs/DefaultFileSystemProvider.instance")
    static FileSystemProvider provider() {
        return Drive.INSTANCE.provider();
    }

    @Replaces({
        "jdk/jshell/SourceCodeAnalysisImpl.refreshIndexes", // indexes every class to suggest imports, which the kernel never asks for
        "javax/crypto/JceSecurity.<clinit>", // reads the limits on key sizes, which by default are none
        "java/awt/font/TextLayout.<init>", // see noText
        // These load native code or open devices.
        "sun/nio/fs/DefaultFileSystemProvider.<clinit>", "sun/security/provider/SeedGenerator.<clinit>", "java/awt/Toolkit.<clinit>",
        "java/awt/Toolkit.loadLibraries"})
    static void skip() {
        // each reason is given above
    }

    /** Null means that the provider may be used. OpenJDK does not require providers to be signed. */
    @Replaces("javax/crypto/JceSecurity.getVerificationResult")
    static Exception verify() {
        return null;
    }

    @Replaces("sun/security/provider/SeedGenerator.generateSeed")
    static void seed(byte[] bytes) {
        Page.random(bytes);
    }

    @Replaces("sun/security/provider/SeedGenerator.getSystemEntropy")
    static byte[] entropy() {
        var bytes = new byte[20];
        Page.random(bytes);
        return bytes;
    }

    /** The kernel draws one for every statement; the JDK's way would first load all security providers. */
    @Replaces("java/util/UUID.randomUUID")
    static UUID randomUuid() {
        ByteBuffer bytes = ByteBuffer.wrap(entropy());
        // Version 4, variant 2: RFC 9562, section 5.4.
        return new UUID(bytes.getLong() & ~0xF000L | 0x4000L, bytes.getLong() >>> 2 | Long.MIN_VALUE);
    }

    @Replaces("javax/tools/ToolProvider.getSystemJavaCompiler")
    static JavaCompiler compiler() throws ReflectiveOperationException {
        return (JavaCompiler) Class.forName("com.sun.tools.javac.api.JavacTool").getMethod("create").invoke(null);
    }

    @Replaces({"java/lang/ProcessBuilder.start", "java/lang/ProcessBuilder.environment()", "java/lang/ProcessHandleImpl.<clinit>"})
    static Object process() {
        throw new NeedsInstallation("Starting a process");
    }

    @Replaces({"java/net/Socket.<init>", "java/net/ServerSocket.<init>", "java/net/InetAddress.getLoopbackAddress",
        "java/net/InetAddress.getAllByName(Ljava/lang/String;)", "java/net/InetAddress.getLocalHost"})
    static Object network() {
        throw new NeedsInstallation("Using the network");
    }

    @Replaces({"java/lang/invoke/MethodHandles$Lookup.findVirtual", "java/lang/invoke/MethodHandles$Lookup.findStatic",
        "java/lang/invoke/MethodHandles$Lookup.findConstructor", "java/lang/invoke/MethodHandles$Lookup.findGetter",
        "java/lang/invoke/MethodHandles$Lookup.unreflect", "java/lang/invoke/MethodHandles$Lookup.unreflectConstructor"})
    static Object methodHandle() {
        throw new NeedsInstallation("Using a method handle");
    }

    /** It can tell only the current thread's time, which is what {@code %%time} asks for. */
    @Replaces("java/lang/management/ManagementFactory.getThreadMXBean")
    static Object threads() {
        return Proxy.newProxyInstance(Loader.INSTANCE, new Class<?>[] {ThreadMXBean.class}, (_, method, _) -> switch (method.getName()) {
            case "isCurrentThreadCpuTimeSupported", "isThreadCpuTimeEnabled" -> true;
            case "getCurrentThreadCpuTime", "getCurrentThreadUserTime" -> Page.timeWorked();
            default -> throw new NeedsInstallation("Monitoring the JVM");
        });
    }

    /** The JDK looks for the caller of a logger with a StackWalker. */
    @Replaces("java/util/logging/LogRecord.inferCaller")
    static void inferCaller(LogRecord entry) {
        entry.setSourceClassName(null); // so that the record does not ask again
        boolean isLogging = false;
        for (StackTraceElement frame : new Throwable().getStackTrace()) {
            String name = frame.getClassName();
            if (isLogging && !name.matches("(java\\.util\\.logging|sun\\.util\\.logging|jdk\\.internal\\.logger)\\..*")) {
                entry.setSourceClassName(name);
                entry.setSourceMethodName(frame.getMethodName());
                return;
            }
            isLogging |= name.equals("java.util.logging.Logger");
        }
    }

    /** There is no memory outside the heap. */
    @Replaces("java/nio/ByteBuffer.allocateDirect")
    static ByteBuffer directBuffer(int capacity) {
        return ByteBuffer.allocate(capacity);
    }

    /** ZipFile counts its work for monitoring tools. */
    @Replaces("jdk/internal/perf/Perf.createLong")
    static ByteBuffer counter() {
        return ByteBuffer.allocate(Long.BYTES);
    }

    @Replaces({"java/awt/image/BufferedImage.<init>", "java/awt/GraphicsEnvironment.getLocalGraphicsEnvironment"})
    static Object pixels() {
        throw new NeedsInstallation("Painting pixels with AWT");
    }

    /** XChart wants fonts, but draws no text here: the library measures and writes all text itself. */
    @Replaces("java/awt/Font.createFont(ILjava/io/InputStream;)")
    static Font font() {
        return new Font(Font.SANS_SERIF, Font.PLAIN, 1);
    }

    /** XChart measures labels that it will not draw. */
    @Replaces({"java/awt/font/TextLayout.getBounds", "java/awt/font/TextLayout.getOutline"})
    static Rectangle2D noText() {
        return new Rectangle2D.Double();
    }

    /** The body of {@code writeReplace} in a serializable lambda (web/jvm/natives/lambdas.js). */
    static native Object serialForm(Object lambda);

    /** The body of each method of a proxy (web/jvm/natives/reflection.js). */
    static Object invokeHandler(Object proxy, Method method, Object[] arguments) throws Throwable {
        InvocationHandler handler = Proxy.getInvocationHandler(proxy);
        return handler.invoke(proxy, method, arguments.length == 0 ? null : arguments);
    }
}
