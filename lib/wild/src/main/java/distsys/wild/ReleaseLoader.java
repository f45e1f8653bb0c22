package distsys.wild;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/**
 * Loads one release of a library and our adapter for it, ahead of any other release on the class path. It also has a private copy of
 * SLF4J, which sends the library's log to the trace and leaves the rest of the JVM's logging alone.
 */
final class ReleaseLoader extends URLClassLoader {

    private static final String PROVIDER = "distsys.hosting.TraceLogging";
    /** How SLF4J 2 finds its provider: https://www.slf4j.org/faq.html#changesInVersion200 */
    private static final String SERVICE = "META-INF/services/org.slf4j.spi.SLF4JServiceProvider";

    private ReleaseLoader(String name) {
        super(name, new URL[0], ReleaseLoader.class.getClassLoader());
    }

    /**
     * @param name    such as {@code microraft-0.5}, whose jars are pinned in the resource {@code microraft-0.5-jars.txt}
     * @param sources the resources that hold the adapter's source
     * @throws Missing if a jar is not available
     */
    static ReleaseLoader of(Store store, String name, List<String> sources) throws Missing, IOException, ClassNotFoundException {
        List<Path> jars = store.jars(name + "-jars.txt");
        Path classes = Adapters.compiled(store.folder().resolve(name), sources, jars);
        var loader = new ReleaseLoader(name);
        loader.setDefaultAssertionStatus(false);                            // as in production, and the same in tests as in notebooks
        loader.addURL(classes.toUri().toURL());
        for (Path jar : jars) loader.addURL(jar.toUri().toURL());
        loader.startLogging();
        return loader;
    }

    /** While one thread sets SLF4J up, it holds back the lines of all others and then replays them, which would mix up parallel runs. */
    private void startLogging() throws ClassNotFoundException {
        Class<?> factory = loadClass("org.slf4j.LoggerFactory");
        try {
            factory.getMethod("getILoggerFactory").invoke(null);
        } catch (ReflectiveOperationException broken) {
            throw new IllegalStateException("SLF4J failed to start", broken);
        }
    }

    @Override protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) return loaded;
        String file = name.replace('.', '/') + ".class";
        if (name.startsWith("org.slf4j.") || name.startsWith(PROVIDER)) return copy(name, file);
        return findResource(file) == null ? getParent().loadClass(name) : findClass(name);
    }

    private Class<?> copy(String name, String file) throws ClassNotFoundException {
        try (InputStream in = getParent().getResourceAsStream(file)) {
            if (in == null) throw new ClassNotFoundException(name);
            byte[] bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException unreadable) {
            throw new ClassNotFoundException(name, unreadable);
        }
    }

    @Override public Enumeration<URL> getResources(String name) throws IOException {
        if (!name.equals(SERVICE)) return super.getResources(name);
        return Collections.enumeration(List.of(ReleaseLoader.class.getResource("slf4j-provider.txt")));
    }
}
