package distsys.judge.check.txn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

@DisplayName("A bug planted in the fast checker is found by trying every order")
@Tag("slow")
class PlantedBugsTest {

    private static final String PACKAGE = "distsys.judge.check.txn";
    private static final Path SOURCES = Path.of("src/main/java").resolve(PACKAGE.replace('.', '/'));
    private static final String TARJAN = "../../../run/StrongComponents";
    private static final long HISTORIES = 20_000;
    /** Shared, because a new one opens and indexes every jar on the class path again. */
    private static final JavaFileManager FILES = ToolProvider.getSystemJavaCompiler().getStandardFileManager(null, null, null);

    /**
     * @param right what stands in the file, exactly once
     * @param seed  where the search begins, for a bug that only a late seed shows; if it doesn't any more, the earlier ones are tried too
     */
    private record Bug(String mistake, String file, String right, String wrong, long seed) {
        Bug(String mistake, String file, String right, String wrong) {
            this(mistake, file, right, wrong, 1);
        }
    }

    private static final List<Bug> BUGS = List.of(
            new Bug("who wrote over whom is forgotten", "Lists", "if (before >= 0) edges.add(", "if (before >= 1_000) edges.add("),
            new Bug("the version after next is taken for the next", "Lists", "int next = version[s];", "int next = version[s] + 1;"),
            new Bug("what nobody read is forgotten", "Lists", "edges.readBefore(who, unseen[key]", "if (last > 1_000) edges.readBefore(who, unseen[key]", 254),
            new Bug("a transaction need not see its own steps", "Lists", "if (fits) return;", "if (fits || own >= 0) return;", 275),
            new Bug("reads of aborted writes pass", "Lists", "if (failed < 0) readAborted(", "if (failed > 0) readAborted("),
            new Bug("a read of a longer list elsewhere is not compared", "Lists", "if (!prefix) incompatible(", "if (!prefix && key > 0) incompatible("),
            new Bug("a read of what is written later passes", "Lists", "if (seen) report(", "if (seen && t > 1_000) report(", 821),
            new Bug("who reads is not after who wrote", "Lists", "edges.add(by, t, Graph.WR, last, last);", "edges.add(t, by, Graph.WR, last, last);"),
            new Bug("nothing is not before the first write", "Registers", "edges.readBefore(early, blind, log.writer, Log.NOTHING);", ""),
            new Bug("what was read comes after what was written", "Registers", "before(read, write);", "before(write, read);"),
            new Bug("readers do not come before the next writer", "Registers", "for (int reader : readers[b.earlier]) edges", "for (int reader : readers[b.later]) edges"),
            new Bug("a client's own order is forgotten", "Dependencies", "edges.add(before, t, Graph.PROCESS", "edges.add(t, t, Graph.PROCESS"),
            new Bug("a client's own order goes the other way", "Dependencies", "edges.add(before, t, Graph.PROCESS", "edges.add(t, before, Graph.PROCESS"),
            new Bug("after an outdated read no other may ever follow", "Walk", "{0, 0, NO, p, 1}", "{1, 1, NO, p, 1}"),
            new Bug("components end too early", TARJAN, "if (--depth >= 0) low[path[depth]] = Math.min(low[path[depth]], low[at]);", "--depth;", 520),
            new Bug("an edge to a finished component counts", TARJAN, "else if (component[to] < 0)", "else"),
            new Bug("real time is passed on from the earliest call", "RealTime", "if (latest[to] < 0 || called(late) > called(latest[to]))", "if (latest[to] < 0 || called(late) < called(latest[to]))", 559),
            new Bug("real time goes no further than to a neighbour", "RealTime", "for (int i = places.length - 1; i >= 0; i--)", "for (int i = 0; i < places.length; i++)", 559),
            new Bug("a transaction that may have committed had an end", "RealTime", "return one.isOk() ? one.returned() : Operation.NEVER;", "return one.isOk() ? one.returned() : one.called();", 274),
            new Bug("who called first is taken to have returned first", "RealTime", "if (node < log.size() && returned(node) < called(late))", "if (node < log.size() && called(node) < called(late))"),
            new Bug("two outdated reads side by side break a snapshot", "Search", "adjacent |= now == Found.Because.RW && next == Found.Because.RW;", "", 254),
            new Bug("who read a version may come after who wrote over it", "Arrangement", "for (int reader : of.readers(earlier)) to.add(", "for (int reader : of.readers(earlier)) if (to == null) to.add("),
            new Bug("what is wrong in every order is overlooked", "Arrangement", "if (clashes.isEmpty()) return null;", "if (clashes.isEmpty() || !choices.isEmpty()) return null;"),
            new Bug("every reader of a version was called after all had returned", "Clock", "latest = Math.max(latest, last[reader]);", "latest = Operation.NEVER;"),
            new Bug("appends that nobody read suit every snapshot", "Unseen", "for (int kind = 2; kind <= 3; kind++)", "for (int kind = 9; kind <= 3; kind++)", 679),
            new Bug("a transaction may see half of another", "Visible", "if (writers.containsKey(writer)) return writers.get(writer);", "", 1_410),
            new Bug("a prefix may end in the middle", "Walk", "new Walk(new int[][] {{0, 1, NO, NO, 0}, {0, 1, 0, NO, 0}})", "new Walk(new int[][] {{0, 1, NO, NO, 0}, {0, 1, NO, NO, 0}})", 3_580),
            new Bug("one circle hides the others around it", "Search", "if (isImplied(here, wanted)) continue;", "if (here != 0) continue;", 9_810));

    @TestFactory
    List<DynamicTest> everyBugIsFound() {
        return BUGS.stream().map(bug -> DynamicTest.dynamicTest(bug.mistake, () -> assertTrue(firstSeed(bug) > 0, "nobody noticed: " + bug.mistake))).toList();
    }

    @Test @DisplayName("The whole search finds what the quick one finds")
    void withoutTheQuickSearch() throws Exception {
        assertEquals(0, firstSeed(new Bug("", "Arrangement", "if (isEasy()) return Verdict.PASS;", ""), HISTORIES / Depth.of(50, 10)));
    }

    private static long firstSeed(Bug bug) throws Exception {
        return firstSeed(bug, HISTORIES);
    }

    private static long firstSeed(Bug bug, long histories) throws Exception {
        String source = Files.readString(SOURCES.resolve(bug.file + ".java"));
        assertEquals(source.indexOf(bug.right), source.lastIndexOf(bug.right), "stands there more than once: " + bug.right);
        assertTrue(source.contains(bug.right), "does not stand in " + bug.file + " any more: " + bug.right);
        var loader = new Planted(compiled(bug.file, source.replace(bug.right, bug.wrong)));
        var method = loader.loadClass(PACKAGE + ".EveryOrderTest").getDeclaredMethod("firstDisagreement", long.class, long.class);
        method.setAccessible(true);
        long found = (Long) method.invoke(null, bug.seed, histories);
        if (found == 0 && bug.seed > 1) found = (Long) method.invoke(null, 1, bug.seed - 1);
        System.out.println(bug.mistake + ": seed " + found);
        return found;
    }

    /** Loads the package anew, with the classes that were compiled in place of the right ones. */
    private static final class Planted extends ClassLoader {
        private final Map<String, byte[]> wrong;

        Planted(Map<String, byte[]> wrong) {
            super(PlantedBugsTest.class.getClassLoader());
            this.wrong = wrong;
            setDefaultAssertionStatus(true);
        }

        @Override protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(PACKAGE + ".") && !wrong.containsKey(name)) return super.loadClass(name, resolve);
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) return loaded;
            try (var in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
                byte[] code = wrong.containsKey(name) ? wrong.get(name) : in.readAllBytes();
                return defineClass(name, code, 0, code.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    private static Map<String, byte[]> compiled(String name, String source) {
        var compiler = ToolProvider.getSystemJavaCompiler();
        var diagnostics = new DiagnosticCollector<JavaFileObject>();
        var classes = new HashMap<String, ByteArrayOutputStream>();
        JavaFileManager inMemory = new ForwardingJavaFileManager<JavaFileManager>(FILES) {
            @Override public JavaFileObject getJavaFileForOutput(Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
                var bytes = new ByteArrayOutputStream();
                classes.put(className, bytes);
                return new SimpleJavaFileObject(URI.create("mem:///" + className + ".class"), kind) {
                    @Override public OutputStream openOutputStream() {
                        return bytes;
                    }
                };
            }
        };
        var file = new SimpleJavaFileObject(URI.create("mem:///" + name + ".java"), JavaFileObject.Kind.SOURCE) {
            @Override public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return source;
            }
        };
        boolean well = compiler.getTask(null, inMemory, diagnostics, List.of("-proc:none"), null, List.of(file)).call();
        assertTrue(well, () -> diagnostics.getDiagnostics().toString());
        var out = new HashMap<String, byte[]>();
        classes.forEach((c, bytes) -> out.put(c, bytes.toByteArray()));
        return out;
    }
}
