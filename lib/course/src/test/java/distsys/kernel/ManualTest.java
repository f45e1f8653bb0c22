package distsys.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Cluster;
import distsys.Run;
import distsys.Sweep;
import distsys.model.Disk;
import distsys.model.DiskFiles;
import distsys.model.Draws;
import distsys.model.Node;
import distsys.run.Fault;
import distsys.run.Imports;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The reference in Javadoc, docs/cluster.md and docs/node.md")
class ManualTest {

    private static final Path PAGE = Path.of("../../docs/cluster.md"), NODE_PAGE = Path.of("../../docs/node.md");
    private static final Pattern ROW = Pattern.compile("\\| (`.*) \\|");
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    /** A notebook in which the page's calls could stand. */
    private static final String CHATTER = """
            class Chatter extends Node<Chatter.Msg> {
                sealed interface Msg {}
                record Tick() implements Msg {}
                record Hello(int n) implements Msg {}
                record Refused() implements Msg {}
                boolean leads;
                int heard;
                @Override protected void receive(NodeId from, Msg msg) { EXAMPLES }
            }
            class Server extends Node<String> { @Override protected void receive(NodeId from, String msg) { } }
            record Read() {}
            record ClientRequest(int number, Read request) {}
            class Page { void calls(Run<Chatter> run) { EXAMPLES } }
            """;

    /** Whole expressions only: of a name such as {@code start()}, or a file's, no cell is made. */
    private static List<String> calls(Path page) throws IOException {
        var all = new ArrayList<String>();
        for (String line : Files.readAllLines(page)) {
            Matcher row = ROW.matcher(line);
            if (!row.matches()) continue;
            for (Matcher code = CODE.matcher(row.group(1)); code.find(); ) {
                String call = code.group(1);
                if (call.endsWith(")") && !call.contains("…")) all.add(call.startsWith(".") ? "cluster(3, Chatter::new)" + call : call);
            }
        }
        return all;
    }

    /** What Shift-Tab shows for each public method of a cluster, a run and many seeds. */
    private static Map<String, String> examples() {
        var all = new TreeMap<String, String>();
        for (Class<?> type : List.of(Cluster.class, Run.class, Sweep.class)) {
            List<Described> documented = Manual.type(type.getName(), List.of());
            for (Method m : type.getDeclaredMethods()) {
                if (!Modifier.isPublic(m.getModifiers()) || m.isSynthetic() || m.getName().equals("toString")) continue;
                List<String> names = Arrays.stream(m.getParameters()).map(Parameter::getName).toList();
                Described found = documented.stream().filter(d -> d.name().equals(m.getName()) && names.equals(d.parameters()))
                        .findFirst().orElseThrow();
                all.put(type.getSimpleName() + "." + m.getName() + names, Manual.example(found));
            }
        }
        return all;
    }

    @Test @DisplayName("has an example for every method that a learner can call on a cluster, a run and many seeds")
    void complete() {
        assertEquals(List.of(), examples().entrySet().stream().filter(one -> one.getValue().isEmpty()).map(Map.Entry::getKey).toList());
    }

    @Test @DisplayName("names every method of a node, of its disk and of its random numbers")
    void node() throws IOException {
        String page = Files.readString(NODE_PAGE);
        Map.of(Node.class, "", Disk.class, "disk().", DiskFiles.class, "disk().files().", Draws.class, "random().").forEach((type, on) -> {
            for (Method m : type.getDeclaredMethods()) {
                int flags = m.getModifiers();
                boolean open = Modifier.isProtected(flags) || Modifier.isPublic(flags) && !Modifier.isStatic(flags);
                if (open) assertTrue(page.contains("`" + on + m.getName() + "("), "docs/node.md lacks " + on + m.getName());
            }
        });
    }

    @Test @DisplayName("describes every fault")
    void faults() {
        for (Class<?> fault : Fault.class.getPermittedSubclasses()) {
            assertNotEquals("", Manual.type(fault.getCanonicalName(), List.of()).getFirst().sentence(), fault.getSimpleName());
        }
    }

    @Test @DisplayName("shows calls that compile")
    void compiles(@TempDir Path folder) throws IOException {
        String cells = Stream.concat(examples().values().stream(), calls(PAGE).stream()).map(c -> "show(" + c + ");")
                .collect(Collectors.joining("\n"));
        String handler = calls(NODE_PAGE).stream().map(c -> c + ";").collect(Collectors.joining("\n"));
        assertTrue(calls(PAGE).size() > 15 && handler.lines().count() > 15, "the page's rows are not found");
        String source = String.join("\n", Imports.lines()) + "\n" + CHATTER.replaceFirst("EXAMPLES", Matcher.quoteReplacement(handler))
                .replaceFirst("EXAMPLES", Matcher.quoteReplacement(cells)).replace("Refused.class", "Chatter.Refused.class");
        var file = new SimpleJavaFileObject(URI.create("string:///Page.java"), JavaFileObject.Kind.SOURCE) {
            @Override public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return source;
            }
        };
        var problems = new StringWriter();
        List<String> options = List.of("-proc:none", "-nowarn", "-d", folder.toString(), "-cp", System.getProperty("java.class.path"));
        boolean compiled = ToolProvider.getSystemJavaCompiler().getTask(problems, null, null, options, null, List.of(file)).call();
        assertTrue(compiled, problems::toString);
        assertTrue(Arrays.asList(source.split("\n")).contains("show(run.spaceTime());"));
    }
}
