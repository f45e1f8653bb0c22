package distsys.run.tape;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.Cluster;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Which lines the debugger marks with "never ran". */
class RunnableLinesTest {

    private static final String IMPORTS = "import java.util.function.*; import distsys.*; "
            + "import distsys.model.*; import static distsys.Lab.*;";
    private static final String ECHO = """
            class Echo extends Node<Object> {
                protected void receive(NodeId from, Object msg) { send(from, msg); }
            }
            """;

    /** Runs the cluster that the class Setup supplies. Lone braces are never marked. */
    private static List<String> markedLines(String source) {
        Supplier<Cluster<?>> setup = ProbedCode.of(IMPORTS, source + ECHO).create("Setup");
        Cluster<?> cluster = setup.get();
        Recording recording = Replay.of(cluster.run().trace(), cluster::run).record(0, 999);
        Set<Integer> visited = recording.handlers().stream()
                .flatMap(handler -> handler.visits().stream()).map(Recording.Visit::line)
                .collect(Collectors.toSet());
        Recording.File file = recording.files().getFirst();
        List<String> lines = file.text().lines().map(String::strip).toList();
        return file.runnable().stream().filter(line -> !visited.contains(line))
                .map(line -> lines.get(line - 1)).filter(text -> !text.equals("}")).toList();
    }

    @Test void theCodeAroundAClientScriptIsNotMarked() {
        assertEquals(List.of("ann.pause(ms(2));"), markedLines("""
                class Setup implements Supplier<Cluster<?>> {
                    public Cluster<?> get() {
                        return cluster(1, Echo::new).seed(1)
                                .client("Ann", ann -> {
                                    if (ann.call(ann.node(0), "hello", ms(500)) == null) {
                                        ann.pause(ms(2));
                                    }
                                }).always("one node", nodes -> {
                                    return nodes.size() == 1;
                                });
                    }
                }
                """));
    }

    @Test void aNodesOwnMethodsAreMarkedButNotOneThatBuildsItsCluster() {
        assertEquals(List.of("send(from, msg);", "return -n;"), markedLines("""
                class Setup implements Supplier<Cluster<?>> {
                    public Cluster<?> get() { return Quiet.make(); }
                }
                class Quiet extends Node<Object> {
                    protected void start() { make(1); }
                    protected void receive(NodeId from, Object msg) {
                        send(from, msg);
                    }
                    static int make(int n) {
                        if (n > 0) return n;
                        return -n;
                    }
                    static Cluster<?> make() {
                        return cluster(2, Quiet::new);
                    }
                }
                """));
    }
}
