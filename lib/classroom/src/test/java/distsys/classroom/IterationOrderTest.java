package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import distsys.classroom.results.Result;
import distsys.judge.grade.Verdict;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("grading")
@DisplayName("An answer that iterates over a Set.copyOf or a Map.copyOf, whose order differs between JVMs,")
class IterationOrderTest {

    private static final String BALANCE = """
            class MyBalance implements Balance {
                public List<Integer> assign(List<Integer> owner, Set<Integer> groups) {
                    if (groups.isEmpty()) return Collections.nCopies(owner.size(), 0);
                    var order = new ArrayList<Integer>();
                    %s
                    order.sort(Comparator.comparing(group -> -Collections.frequency(owner, group)));
                    var places = new ArrayList<Integer>();
                    for (int i = 0; i < owner.size(); i++) places.add(order.get(i %% order.size()));
                    var result = new ArrayList<Integer>();
                    for (Integer group : owner) result.add(places.remove(group) ? group : 0);
                    result.replaceAll(group -> group == 0 ? places.removeFirst() : group);
                    return result;
                }
            }""";
    private static final String MAP = "Map.copyOf(groups.stream().collect(java.util.stream.Collectors.toMap(g -> g, g -> g)))";

    @Test @DisplayName("loses the points for determinism if its result depends on that order, and only then")
    void graded(@TempDir Path place) throws Exception {
        Map<String, String> ways = Map.of("set", "for (int g : Set.copyOf(groups)) order.add(g);",
                "values", "order.addAll(" + MAP + ".values());", "for-each", MAP + ".forEach((g, same) -> order.add(g));",
                "sorted", "Set.copyOf(groups).stream().sorted().forEach(order::add);");
        for (var way : ways.entrySet()) {
            Submissions.handIn(place.resolve("in"), way.getKey(), "61-balance",
                    List.of("import distsys.algo.shard.*;", BALANCE.formatted(way.getValue()), "grade(\"61-balance\", MyBalance.class)"));
        }
        var points = new TreeMap<String, Integer>();
        for (Result result : Submissions.graded(place.resolve("in"), place.resolve("out"))) {
            assertNotEquals(Verdict.FAULT, result.verdict(), result::why);
            points.put(result.student(), result.points());
        }
        assertEquals(Map.of("set", 7, "values", 7, "for-each", 7, "sorted", 10), points);
    }
}
