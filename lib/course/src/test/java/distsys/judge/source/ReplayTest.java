package distsys.judge.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import distsys.Depth;
import distsys.algo.counter.MessageCount;
import distsys.run.Imports;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import jdk.jshell.JShell;
import jdk.jshell.Snippet;
import jdk.jshell.SnippetEvent;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@DisplayName("A notebook that fills state in ordinary ways")
@Execution(ExecutionMode.SAME_THREAD)
class ReplayTest {

    /** {@code -Ddistsys.generated=300} makes more of them. */
    private static final int NOTEBOOKS = Integer.getInteger("distsys.generated", Depth.of(2, 12));

    private static final List<String> STATE = List.of(
            "var list = new ArrayList<Integer>();", "Map<String, Integer> map = new TreeMap<>();", "int n = 2;",
            "int[] array = new int[4];",
            "class Conf { static int level = 1; static List<Integer> seen = new ArrayList<>(); }", "var alias = list;",
            "var queue = new ArrayDeque<Integer>(List.of(3, 1));", "record Pair(int a, List<Integer> b) { }",
            "var pair = new Pair(3, list);",
            "void put(int k) { map.merge(\"put\", k, Integer::sum); n += k; }", "Runnable later = () -> list.add(n);", "long unused = 7;");
    private static final List<String> CHANGES = List.of(
            "list.add(5)", "map.put(\"a\", n)", "n++", "n = n * 3;", "array[1] = list.size();", "Arrays.fill(array, n)", "Conf.level += 2;",
            "Conf.seen.add(n);", "alias.add(7); alias.add(8);", "queue.push(4)", "list.add(queue.pop())", "pair.b().add(pair.a())",
            "put(2)",
            "later.run();", "for (int i = 0; i < 3; i++) { list.add(i); n += i; }", "if (n > 4) map.clear(); else map.put(\"b\", 1);",
            "List.of(1, 2).forEach(list::add);", "Collections.reverse(list)", "map.computeIfAbsent(\"c\", k -> n)",
            "list.add(1); list.get(99); list.add(2);", "try { list.remove(50); } catch (IndexOutOfBoundsException e) { n--; }",
            "int n = 6;",
            "System.out.println(unused)", "unused++;", "new MyCount().perAddition()", "while (n < 20) n += 7;",
            "var list = new ArrayList<Integer>(List.of(9));", "void put(int k) { n -= k; }", "grade(\"00-first-cell\", MyCount.class)",
            "map.values().removeIf(v -> v > 2)", "Integer.parseInt(\"no\"); n = 0;");
    private static final List<String> READS = List.of("list.hashCode()", "map.hashCode()", "n", "Arrays.hashCode(array)", "Conf.level",
            "Conf.seen.size()", "queue.size()", "pair.b().size()");

    @Test @DisplayName("gives its class what the kernel gave it")
    void generated() throws ReflectiveOperationException {
        for (int seed = 0; seed < NOTEBOOKS; seed++) {
            List<String> cells = notebook(new Random(seed));
            assertEquals(value(inOrder(cells)), value(Definitions.of(cells).named("MyCount")), "seed " + seed + ":\n"
                    + String.join("\n", cells));
        }
    }

    private static List<String> notebook(Random random) {
        var cells = new ArrayList<>(List.of("import distsys.algo.counter.*;"));
        cells.addAll(STATE);
        var reads = new ArrayList<String>();
        for (int i = 0; i < 1 + random.nextInt(3); i++) reads.add(READS.get(random.nextInt(READS.size())));
        String answer = "class MyCount implements MessageCount { public int perAddition() { " + (random.nextInt(3) == 0 ? "n++; " : "")
                + "return 31 * ("
                + String.join(") + 7 * (", reads) + "); } }";
        int at = random.nextInt(10);
        for (int i = 0; i < 10; i++) {
            if (i == at) cells.add(answer);
            cells.add(CHANGES.get(random.nextInt(CHANGES.size())));
        }
        cells.removeIf(cell -> cell.startsWith("grade("));
        cells.add("grade(\"00-first-cell\", MyCount.class)");
        if (random.nextBoolean()) cells.add("n = -1; list.clear(); map.clear();");
        return cells;
    }

    /** What it answers; or what it throws, as where a class that was defined anew has emptied a variable. */
    private static String value(Class<?> answer) throws ReflectiveOperationException {
        var constructor = answer.getDeclaredConstructor();
        constructor.setAccessible(true);
        var count = (MessageCount) constructor.newInstance();
        try {
            return Integer.toString(count.perAddition());
        } catch (RuntimeException thrown) {
            return thrown.getClass().getSimpleName();
        }
    }

    /**
     * As the kernel does it: every piece of every cell, one after the other, up to the check; what throws or does not compile ends its
     * cell.
     */
    private static Class<?> inOrder(List<String> cells) {
        JShell shell = JShell.builder().executionEngine(new Here(), Map.of()).fileManager(_ -> ClassPathFiles.manager()).build();
        for (String line : Imports.lines()) shell.eval(line);
        for (String cell : cells) {
            if (cell.startsWith("grade(")) break;
            boolean ended = false;
            for (String rest = cell; !rest.isBlank() && !ended; ) {
                var info = shell.sourceCodeAnalysis().analyzeCompletion(rest);
                for (SnippetEvent event : shell.eval(info.source())) {
                    ended |= event.causeSnippet() == null && (event.exception() != null || event.status() == Snippet.Status.REJECTED);
                }
                rest = info.remaining();
            }
        }
        shell.eval("distsys.judge.source.Arrival.take(MyCount.class)");
        return Arrival.taken();
    }
}
