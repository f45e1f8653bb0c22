package distsys.kernel;

import static distsys.Lab.cluster;
import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.model.Node;
import distsys.run.ClassFiles;
import distsys.run.Thrown;
import example.Nodes;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A node outside the kernel")
class InspectionTest {

    /** Each note up to its first comma or semicolon, whether it is printed at once or kept for the end of a cell. */
    private static List<String> notes(Runnable runs) {
        Notes.flush(new PrintStream(OutputStream.nullOutputStream()));
        var printed = new ByteArrayOutputStream();
        PrintStream before = System.err;
        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            runs.run();
            if (KernelHooks.open) Notes.flush(System.err);
        } finally {
            System.setErr(before);
        }
        return printed.toString(StandardCharsets.UTF_8).lines().map(line -> line.replaceFirst("^note: Nodes\\.([^,;]*).*", "$1")).toList();
    }

    private static List<String> of(Supplier<Node<?>> node) {
        return notes(() -> assertEquals("", cluster(5, node).run().failure()));
    }

    @Test @DisplayName("gets the kernel's note when it iterates over Set.copyOf, once per class")
    void once() {
        assertEquals(List.of("Fan.start iterates a Set.of"), of(Nodes.Fan::new));
        assertEquals(List.of(), of(Nodes.Fan::new));
        assertEquals(List.of("Fan.start iterates a Set.of"), notes(() -> cluster(3, Nodes.Swept::new).seeds(1, 40).orThrow()));
    }

    @Test @DisplayName("even if the collection comes through a lambda, a field, a constant or a message")
    void followed() {
        assertEquals(List.of("Lambda.start iterates a Map.of"), of(Nodes.Lambda::new));
        assertEquals(List.of("Heir.start iterates a Set.of"), of(Nodes.Heir::new));
        assertEquals(List.of("first iterates a Set.of"), of(Nodes.Helped::new));
        assertEquals(List.of("Told.receive iterates a Set.of"), of(Nodes.Told::new));
        assertEquals(List.of("Keyed.start iterates a HashMap keyed by TimeUnit"), of(Nodes.Keyed::new));
    }

    @Test @DisplayName("and when it reads the wall clock or draws without a seed")
    void calls() {
        assertEquals(List.of("Gambler.start reads the wall clock (System.currentTimeMillis)",
                "Gambler.start draws at random without a seed (new Random())"), of(Nodes.Gambler::new));
    }

    @Test @DisplayName("and for a real-time timer or a method reference, but not for an overridden method or its own executor")
    void precise() {
        assertEquals(List.of("Impatient.start draws at random without a seed (Math.random)",
                "Impatient.start sets a timer in real time (CompletableFuture.orTimeout)"), of(Nodes.Impatient::new));
        assertEquals(List.of(), of(Nodes.Seeded::new));
    }

    @Test @DisplayName("is told of a library's Math.random, but is not blamed for its defaults or its static fields")
    void library(@TempDir Path folder) throws Exception {
        Path jar = folder.resolve("backoff.jar");
        ClassLoader parent = Nodes.class.getClassLoader();
        try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
            out.putNextEntry(new ZipEntry("example/Nodes$Backoff.class"));
            out.write(ClassFiles.of(Nodes.Backoff.class.getName(), parent));
        }
        var withoutExamples = new ClassLoader(parent) {
            @Override protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                if (name.startsWith("example.")) throw new ClassNotFoundException(name);
                return super.loadClass(name, resolve);
            }
        };
        URL[] path = {jar.toUri().toURL(), Nodes.class.getProtectionDomain().getCodeSource().getLocation()};
        try (var loader = new URLClassLoader(path, withoutExamples)) {
            var constructor = loader.loadClass(Nodes.Retrying.class.getName()).getConstructor();
            assertEquals(List.of("Retrying.start calls a library whose class Nodes.Backoff can draw at random without a seed"),
                    of(() -> (Node<?>) Thrown.make(constructor)));
        }
    }

    @Test @DisplayName("gets none for looking things up, for stable orders, or for code that it never calls")
    void careful() {
        assertEquals(List.of(), of(Nodes.Careful::new));
    }
}
