package distsys.kernel;

import static distsys.Lab.cluster;
import static distsys.Lab.explore;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static distsys.Lab.workload;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import distsys.classroom.Submissions;
import distsys.classroom.Submissions.Expected;
import distsys.exercise.echo.EchoExercise;
import distsys.judge.grade.Grader;
import distsys.model.Node;
import distsys.run.Thrown;
import distsys.run.world.Blame;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@DisplayName("One mistake is explained by one sentence, whoever finds it")
@Execution(ExecutionMode.SAME_THREAD)
@Tag("slow")
class OneSentenceTest {

    private static final String STATIC = " is static: all nodes and all runs share it";

    /** What a cell's class does when its timer rings, and the sentence. */
    private static final Map<String, String> MISTAKES = new TreeMap<>(Map.of(
            "last++;", "`last`" + STATIC + "; make it a field without static",
            "all.add(1);", "`all`" + STATIC + "; make it a field without static",
            "int[] none = null; none[0] = 1;", "in receive(Go): NullPointerException: Cannot store to int array because \"none\" is null"
                    + " (line 7: int[] none = null; none[0] = 1;)",
            "var list = new java.util.ArrayList<>(java.util.List.of(1)); send(id(), new All(list)); list.add(2);",
            "the message All(all=[1]) from n0 was changed after it was sent: it arrives as All(all=[1, 2]); send records that hold"
                    + " copies, such as List.copyOf(…)"));

    @TempDir Path folder;

    /** Constants are no mistake. */
    private static String cell(String mistake) {
        return """
                class Careless extends distsys.model.Node<Careless.Msg> {
                    sealed interface Msg {} record Go() implements Msg {} record Echo(Object echo) implements Msg {}
                    record All(java.util.List<Integer> all) implements Msg {}
                    static int last; static final java.util.List<Integer> all = new java.util.ArrayList<>(); static final int[] FINE = {1};
                    @Override protected void start() { after(micros(FINE[0]), new Go()); }
                    @Override protected void receive(distsys.model.NodeId from, Msg msg) { if (msg instanceof Go) {
                        %s
                    } }
                }""".formatted(mistake);
    }

    @AfterEach void forget() {
        Blame.lines(frame -> "");
    }

    @Test @DisplayName("run, sweep, first, always, explorer, live run, workload, grade(…) and ./course grade")
    void everywhere() throws Exception {
        var others = new ArrayList<String>();
        var submitted = new TreeMap<String, Expected>();
        for (var mistake : MISTAKES.entrySet()) {
            String cell = cell(mistake.getKey());
            // As the kernel does, which knows its cells.
            Blame.lines(frame -> frame.getClassName().startsWith("REPL.")
                    ? "line " + frame.getLineNumber() + ": "
                    + cell.lines().skip(frame.getLineNumber() - 1L).findFirst().orElse("").strip() : "");
            Class<?> type = CellClasses.wrapper("static " + cell).getDeclaredClasses()[0];
            said(type).forEach((caller, sentence) -> {
                if (!sentence.contains(mistake.getValue())) others.add(caller + " says of " + mistake.getKey() + " " + sentence);
            });
            submitted.put("student" + submitted.size(), new Expected(0, mistake.getValue(), cell));
        }
        assertEquals("", String.join("\n", others));
        Submissions.judge(folder, "02-echo", "import distsys.algo.echo.*;", "Careless", submitted);
    }

    private static Map<String, String> said(Class<?> type) throws ReflectiveOperationException {
        var constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        Supplier<Node<?>> node = () -> (Node<?>) Thrown.make(constructor);
        var cluster = cluster(1, node).until(seconds(1));
        var said = new LinkedHashMap<String, String>();
        said.put("run", cluster.run().failure());
        said.put("sweep", assertThrows(RuntimeException.class, () -> cluster.seeds(1, 3).count("any", run -> true)).getMessage());
        said.put("first", assertThrows(RuntimeException.class, () -> cluster.seeds(1, 3).first(run -> true)).getMessage());
        said.put("always", cluster.always("true", nodes -> true).run().failure());
        said.put("explorer", explore(1, node).always("true", s -> true).failure());
        said.put("live", cluster.live(ms(500)).failure());
        said.put("workload", sentence(() -> workload("echo", node).nodes(1).time(seconds(1)).run().text()));
        said.put("grade", Grader.grade(new EchoExercise(), type, new EchoExercise().visible()).text());
        return said;
    }

    private static String sentence(Supplier<String> run) {
        try {
            return run.get();
        } catch (RuntimeException refused) {
            return refused.getMessage();
        }
    }
}
