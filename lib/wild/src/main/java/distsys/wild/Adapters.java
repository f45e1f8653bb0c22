package distsys.wild;

import distsys.algo.replica.Replica;
import distsys.hosting.HostNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/** Compiles the adapters that host a library in a node. They ship as source, because the course is built without the library's jars. */
final class Adapters {

    /** What adapters build on: a class of each of the course's modules. */
    private static final List<Class<?>> BASES = List.of(RaftServer.class, Replica.class, HostNode.class);

    private Adapters() {}

    /**
     * The folder of the compiled classes. It is named after its inputs and appears atomically, so that notebooks can share it.
     *
     * @param folder  the release's folder in the store
     * @param sources names of resources
     * @throws Missing with the compiler's first line if they do not compile
     */
    static Path compiled(Path folder, List<String> sources, List<Path> jars) throws Missing, IOException {
        Path classes = folder.resolve("adapter-" + fingerprint(sources));
        if (Files.isDirectory(classes)) return classes;
        Path draft = Files.createTempDirectory(Files.createDirectories(folder), "draft");
        try {
            compile(sources, jars, draft);
            Files.move(draft, classes, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException failed) {
            if (!Files.isDirectory(classes)) throw failed;                  // otherwise another process was faster
        } finally {
            Store.clear(draft);
        }
        return classes;
    }

    private static String fingerprint(List<String> sources) throws IOException {
        MessageDigest digest = Store.sha256();
        for (String source : sources) digest.update(Store.resource(source).getBytes(StandardCharsets.UTF_8));
        for (Class<?> base : BASES) {
            try (InputStream file = base.getResourceAsStream(base.getSimpleName() + ".class")) {
                digest.update(file.readAllBytes());
            }
        }
        return Runtime.version().feature() + "-" + Store.hex(digest.digest()).substring(0, 16);
    }

    private static void compile(List<String> sources, List<Path> jars, Path into) throws Missing, IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        if (compiler == null) throw new Missing("its adapter needs a JDK with a compiler");
        var classPath = new ArrayList<>(jars);
        for (Class<?> base : BASES) classPath.add(Store.placeOf(base));
        var options = List.of("-g", "-proc:none", "-nowarn", "-d", into.toString(), "-classpath", Store.classPath(classPath));
        var errors = new StringWriter();
        try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            if (!compiler.getTask(errors, files, null, options, null, sources.stream().map(Source::new).toList()).call()) {
                throw new Missing("its adapter does not compile (" + errors.toString().lines().findFirst().orElse("") + ")");
            }
        }
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String resource;

        Source(String resource) {
            super(URI.create("resource:/" + resource), Kind.SOURCE);
            this.resource = resource;
        }

        @Override public CharSequence getCharContent(boolean ignoreEncodingErrors) throws IOException {
            return Store.resource(resource);
        }

        /** A resource is not named after its public class. */
        @Override public boolean isNameCompatible(String simpleName, Kind other) {
            return other == Kind.SOURCE && !simpleName.endsWith("-info");
        }
    }
}
