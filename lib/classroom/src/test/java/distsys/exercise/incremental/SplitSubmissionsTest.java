package distsys.exercise.incremental;

import distsys.classroom.Submissions;
import distsys.classroom.Submissions.Expected;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("grading")
class SplitSubmissionsTest {

    @Test void aJdkInterfaceIsGradedInAnotherProcess(@TempDir Path place) throws Exception {
        var table = new LinkedHashMap<String, Expected>();
        table.put("right", new Expected(2, "", """
                class MySplit implements Function<List<String>, String> {
                    public String apply(List<String> requests) {
                        var all = requests.stream().sorted().toList();
                        return Collections.min(all, Comparator.comparingInt(cut -> Math.abs(2 * all.indexOf(cut) - all.size())));
                    }
                }"""));
        table.put("first", new Expected(0, "busier than it need be", """
                class MySplit implements Function<List<String>, String> {
                    public String apply(List<String> requests) { return requests.getFirst(); }
                }"""));
        Submissions.sample(place, "24-split", "", "MySplit", table, "first");
    }
}
