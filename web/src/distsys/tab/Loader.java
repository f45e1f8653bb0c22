package distsys.tab;

import java.io.ByteArrayInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/** The system class loader. The JVM finds classes in the packs by itself; this serves their resources. */
final class Loader extends ClassLoader {

    static final Loader INSTANCE = new Loader();

    private static final String ROOT = "/packs/";

    private Loader() {
        super("app", null);
    }

    @Override public URL getResource(String name) {
        return Page.has(name) ? address(name) : null;
    }

    @Override public Enumeration<URL> getResources(String name) {
        return Collections.enumeration(Page.has(name) ? List.of(address(name)) : List.of());
    }

    @Override public InputStream getResourceAsStream(String name) {
        byte[] content = Page.resource(name);
        return content == null ? null : new ByteArrayInputStream(content);
    }

    @Replaces({"jdk/internal/loader/BootLoader.findResource(Ljava/lang/String;)"})
    static URL bootResource(String name) {
        return INSTANCE.getResource(name);
    }

    /** Everything is found through the system class loader, and must not be found twice. */
    @Replaces("jdk/internal/loader/BootLoader.findResources")
    static Enumeration<URL> bootResources() {
        return Collections.emptyEnumeration();
    }

    @Replaces("jdk/internal/loader/BootLoader.findResourceAsStream")
    static InputStream bootStream(String module, String name) {
        return INSTANCE.getResourceAsStream(name);
    }

    /** The library tells its own classes from a learner's by where they come from. */
    static ProtectionDomain domain(Class<?> type) {
        if (type.getClassLoader() != INSTANCE) return new ProtectionDomain(null, null);
        URL jar = address(type.getName().startsWith("distsys.") ? "distsys.jar" : "others.jar");
        return new ProtectionDomain(new CodeSource(jar, (CodeSigner[]) null), null);
    }

    @SuppressWarnings("deprecation") // URL.of refuses a handler for the protocol "file", which the library expects
    private static URL address(String name) {
        try {
            return new URL("file", "", -1, ROOT + name, new Handler());
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Handler extends URLStreamHandler {

        @Override protected URLConnection openConnection(URL url) {
            return new URLConnection(url) {
                @Override public void connect() {
                    connected = true;
                }

                @Override public InputStream getInputStream() throws IOException {
                    InputStream content = INSTANCE.getResourceAsStream(url.getPath().substring(ROOT.length()));
                    if (content == null) throw new FileNotFoundException(url.toString());
                    return content;
                }
            };
        }

        /** The inherited methods would look up the host's address. */
        @Override protected boolean hostsEqual(URL one, URL other) {
            return true;
        }

        @Override protected int hashCode(URL url) {
            return url.getPath().hashCode();
        }
    }
}
