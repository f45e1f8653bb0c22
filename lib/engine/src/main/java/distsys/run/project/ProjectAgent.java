package distsys.run.project;

import distsys.run.tape.Probes;
import distsys.run.tape.Source;
import distsys.run.tape.Sources;
import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The Java agent in the engine's jar. It inserts the debugger's probes into each class whose source is in the project. Unlike the kernel's
 * agent, it counts no steps and replaces no calls, so tests behave as they do without it.
 *
 * <p>An agent works whoever loads the tests. A class loader from a JUnit {@code LauncherInterceptor} depends on the build tool
 * (https://github.com/junit-team/junit-framework/issues/3746), and attaching only after a failure is being phased out
 * (https://openjdk.org/jeps/451).
 */
public final class ProjectAgent implements ClassFileTransformer {

    private final Map<String, ProjectSources> byLocation = new ConcurrentHashMap<>();

    private ProjectAgent() {}

    /** Called by the JVM for {@code -javaagent}. There are no options. */
    public static void premain(String options, Instrumentation instrumentation) {
        if (MissingCode.hasAgent()) return;                                     // both an editor and the build may have named it
        MissingCode.agentStarted();
        instrumentation.addTransformer(new ProjectAgent());
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
        // The library's own sources, with its checks and reference answers, are never shown.
        if (name == null || name.startsWith("distsys/") || domain == null || domain.getCodeSource() == null) return null;
        URL location = domain.getCodeSource().getLocation();
        if (location == null || !location.getProtocol().equals("file") || redefined != null || !seesEngine(loader)) return null;
        String className = name.replace('/', '.');
        try {
            Optional<Source> source = sourcesAt(location).of(bytes);
            if (source.isEmpty()) return null;
            byte[] probed = Probes.insert(bytes);
            Sources.register(loader, className, source.get());
            return probed;
        } catch (URISyntaxException _) {
            return null;
        } catch (IOException | RuntimeException | LinkageError e) {
            MissingCode.add(className + " is not shown because it could not be prepared (" + e + ").");
            return null;
        }
    }

    private ProjectSources sourcesAt(URL location) throws URISyntaxException {
        String key = location.toString();
        if (!byLocation.containsKey(key)) byLocation.putIfAbsent(key, new ProjectSources(Path.of(location.toURI()), MissingCode::add));
        return byLocation.get(key);
    }

    /** Probes call the engine, so they would break a class whose loader is isolated from it. */
    private static boolean seesEngine(ClassLoader loader) {
        return loader != null && (loader == ProjectAgent.class.getClassLoader() || seesEngine(loader.getParent()));
    }
}
