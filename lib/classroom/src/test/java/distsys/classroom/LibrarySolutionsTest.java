package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.classroom.Submissions.Expected;
import distsys.judge.grade.Exercises;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Report;
import distsys.judge.grade.Verdict;
import distsys.judge.source.Definitions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("An answer that uses the library's solution")
class LibrarySolutionsTest {

    private static final String LATENCY = "import distsys.algo.latency.*;";
    private static final String REFUSED = "MyTimings uses the library's Buckets, which solves this exercise; write that part yourself.";

    @Test @DisplayName("is refused, whether it uses it directly, through another cell, or by name")
    void refused() {
        assertTrue(timings(wrapper("new Buckets()")).text().contains(REFUSED));
        assertTrue(timings("Timings make() { return new Buckets(); }", wrapper("make()")).text().contains(REFUSED));
        assertTrue(timings("Supplier<Timings> make = Buckets::new;", wrapper("make.get()")).text().contains(REFUSED));
        assertTrue(timings("""
                Timings make() throws Exception { return (Timings) Class.forName("distsys.algo.latency.Buckets").newInstance(); }
                Timings made() { try { return make(); } catch (Exception e) { throw new Error(e); } }""", wrapper("made()"))
                .text().contains(REFUSED));
    }

    @Test @DisplayName("is accepted if only another cell uses it, or if the learner's own class has the same name")
    void accepted() {
        assertEquals(Verdict.PASS, timings("var compared = new distsys.algo.latency.Buckets();", """
                class Buckets extends TreeMap<Integer, Long> {
                    void count(double millis) { merge((int) (Math.log(millis) / Math.log(1.04) + 1000), 1L, Long::sum); }
                }
                class MyTimings implements Timings {
                    final Buckets all = new Buckets();
                    public void answered(double millis) { all.count(millis); }
                    public void givenUp() { all.merge(Integer.MAX_VALUE, 1L, Long::sum); }
                    public Map<Integer, Long> counts() { return new TreeMap<>(all); }
                    public void add(Map<Integer, Long> more) { more.forEach((bucket, n) -> all.merge(bucket, n, Long::sum)); }
                    public double percentile(double percent) {
                        long left = (long) Math.ceil(percent / 100 * all.values().stream().mapToLong(n -> n).sum());
                        for (var each : all.entrySet()) if ((left -= each.getValue()) <= 0) return Math.pow(1.04, each.getKey() - 999.5);
                        return Double.NaN;
                    }
                }""").verdict());
    }

    @Tag("slow")
    @Test @DisplayName("gets no points from ./course grade")
    void handedIn(@TempDir Path place) throws Exception {
        Submissions.judge(place, "17-signed", "import distsys.algo.byzantine.*;", "MySigner", Map.of("wrapped",
                new Expected(0, "uses the library's SignedMessages", """
                        class MySigner implements Signer {
                            final Signer real;
                            MySigner(Seal seal) { real = new SignedMessages(seal); }
                            public void heard(int round, SignedOrder order) { real.heard(round, order); }
                            public boolean attacks() { return real.attacks(); }
                        }""")));
    }

    private static Report timings(String... cells) {
        var exercise = Exercises.named("11-percentiles");
        try (var definitions = Definitions.of(List.of(LATENCY, String.join("\n", cells)))) {
            return Grader.grade(exercise, definitions.named("MyTimings"), exercise.visible());
        }
    }

    private static String wrapper(String made) {
        return """
                class MyTimings implements Timings {
                    final Timings real = %s;
                    public void answered(double millis) { real.answered(millis); }
                    public void givenUp() { real.givenUp(); }
                    public Map<Integer, Long> counts() { return real.counts(); }
                    public void add(Map<Integer, Long> more) { real.add(more); }
                    public double percentile(double percent) { return real.percentile(percent); }
                }""".formatted(made);
    }
}
