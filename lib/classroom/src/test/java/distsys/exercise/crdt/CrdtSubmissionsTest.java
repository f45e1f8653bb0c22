package distsys.exercise.crdt;

import static distsys.classroom.Submissions.STUB;

import distsys.classroom.Submissions;
import distsys.classroom.Submissions.Expected;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("grading")
@DisplayName("Submissions of lesson 33, each in a process of its own")
class CrdtSubmissionsTest {

    private static final String IMPORTS = "import distsys.algo.crdt.*;\nimport distsys.algo.crdt.Asked.*;\nimport distsys.algo.swim.*;";

    @TempDir Path place;

    private static String tally(String field, String merge) {
        return "class MyTally implements Tally {\n final NodeId me;\n " + field + "\n MyTally(NodeId me) { this.me = me; }\n"
                + " public void add(int amount) { totals.merge(me, amount, Integer::sum); }\n"
                + " public int value() { return totals.values().stream().mapToInt(Integer::intValue).sum(); }\n"
                + " public Map<NodeId, Integer> totals() { return totals; }\n"
                + " public void merge(Map<NodeId, Integer> theirs) { " + merge + " }\n}";
    }

    @Test @DisplayName("the tally: right, three ways wrong, empty, endless, with a static field, not compiling")
    void tallies() throws Exception {
        String field = "final Map<NodeId, Integer> totals = new TreeMap<>();",
                max = "theirs.forEach((who, n) -> totals.merge(who, n, Math::max));";
        var table = new LinkedHashMap<String, Expected>();
        table.put("right", new Expected(10, "", tally(field, max)));
        table.put("hash-map", new Expected(10, "", tally(field.replace("Tree", "Hash"), max)));
        table.put("sum", new Expected(0, "Something is counted twice", tally(field, max.replace("Math::max", "Integer::sum"))));
        table.put("last-wins", new Expected(5, "Something is not counted", tally(field, "totals.putAll(theirs);")));
        table.put("deaf", new Expected(5, "Something is not counted", tally(field, "")));
        table.put("stub", new Expected(0, "not written yet", tally(field, STUB)));
        table.put("endless", new Expected(0, "took more than", tally(field, "while (true) { }")));
        table.put("static", new Expected(0, "static", tally("static " + field, max)));
        table.put("does-not-compile", new Expected(0, "does not compile", tally(field, "totals.merge(")));
        Submissions.sample(place, "33-tally", IMPORTS, "MyTally", table, "last-wins");
    }

    /** A counter as in the lesson, on the library's PnCounter. */
    private static String counter(String field, String learn, String state) {
        return "class GlobalCounter extends Memberlist<Object, PnCounter> {\n " + field + "\n"
                + " @Override protected void begin() { counter = disk().read(\"counter\", PnCounter.ZERO); }\n"
                + " @Override protected void hear(NodeId from, Object message) {\n  switch (message) {\n"
                + "   case Add(int number, int delta) -> { learn(counter.addDelta(id(), delta)); send(from, new AddOk(number)); }\n"
                + "   case Read(int number) -> send(from, new ReadOk(number, counter.value()));\n"
                + "   case PnCounter news -> learn(news);\n   default -> { }\n  }\n }\n"
                + " void learn(PnCounter news) { " + learn + " }\n"
                + " @Override protected PnCounter localState(boolean join) { " + state + " }\n"
                + " @Override protected void merge(PnCounter theirs, boolean join) { learn(theirs); }\n}";
    }

    @Tag("full")
    @Test @DisplayName("the global counter: two ways wrong, endless, not compiling")
    void counters() throws Exception {
        String field = "PnCounter counter = PnCounter.ZERO;", known = "if (counter.includes(news)) return; ",
                merge = "counter = counter.merge(news); ",
                save = "disk().write(\"counter\", counter); disk().sync(); ", spread = "spread(news);", state = "return counter;";
        var table = new LinkedHashMap<String, Expected>();
        table.put("no-disk", new Expected(8, "Something is not counted", counter(field, known + merge + spread, state)));
        table.put("no-exchange", new Expected(6, "Something is not counted", counter(field, known + merge + save + spread,
                "return null;")));
        table.put("endless", new Expected(0, "took more than", counter(field, "while (true) { }", state)));
        table.put("does-not-compile", new Expected(0, "does not compile", counter(field, "counter.merge(", state)));
        Submissions.sample(place, "33-global-counter", IMPORTS, "GlobalCounter", table, "no-exchange");
    }
}
