package distsys.exercise.store;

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
@DisplayName("Submissions of lesson 34, part A, each in a process of its own")
class StoreSubmissionsTest {

    private static final String IMPORTS = "import distsys.algo.store.OneValue.*;\nimport distsys.algo.swim.*;";

    @TempDir Path place;

    /** As somebody writes it who has just read the lesson. */
    private static String value(String field, String news, String removal) {
        return """
                class MyValue extends Node<Object> {
                    record News(int generation, Integer value) {}
                    FIELD
                    int generation = 0;
                    protected void start() { after(seconds(1), "tell"); }
                    protected void receive(NodeId from, Object message) {
                        if (message instanceof Write w) { value = w.value(); generation++; send(from, new WriteOk(w.number())); }
                        if (message instanceof Remove r) { value = null; REMOVAL; send(from, new WriteOk(r.number())); }
                        if (message instanceof Read r) send(from, new ReadOk(r.number(), value));
                        if (message instanceof News n) { NEWS }
                        if (message.equals("tell")) {
                            List<NodeId> all = new ArrayList<>(group());
                            for (int i = 0; i < 2; i++) {
                                NodeId one = all.get(random().nextInt(all.size()));
                                if (!one.equals(id())) send(one, new News(generation, value));
                            }
                            after(seconds(1), "tell");
                        }
                    }
                }""".replace("FIELD", field).replace("NEWS }", news + " }").replace("REMOVAL", removal);
    }

    /** Another right design: on membership, news spreads at once, and whole states are exchanged every five seconds. */
    private static final String ON_MEMBERSHIP = """
            class MyValue extends Memberlist<Object, Object> {
                record News(int generation, Integer value) {}
                News now = new News(0, null);
                MyValue() { super(Options.MEMBERLIST.withReconnect(seconds(5)).withExchange(seconds(5))); }
                protected void hear(NodeId from, Object message) {
                    switch (message) {
                        case Write(int n, int v) -> { learn(new News(now.generation + 1, v)); send(from, new WriteOk(n)); }
                        case Remove(int n) -> { learn(new News(now.generation + 1, null)); send(from, new WriteOk(n)); }
                        case Read(int n) -> send(from, new ReadOk(n, now.value));
                        case News news -> learn(news);
                        default -> { }
                    }
                }
                void learn(News news) {
                    int order = Integer.compare(news.generation, now.generation);
                    if (order == 0) order = String.valueOf(news.value).compareTo(String.valueOf(now.value));
                    if (order > 0) { now = news; spread(news); }
                }
                protected Object localState(boolean join) { return now; }
                protected void merge(Object theirs, boolean join) { learn((News) theirs); }
            }""";

    @Test @DisplayName("right in two ways, two ways wrong, empty, endless, with a static field, not compiling")
    void values() throws Exception {
        String field = "Integer value = null;", up = "generation++", take = "{ generation = n.generation(); value = n.value(); }";
        String higher = "if (n.generation() > generation) " + take;
        String news = higher + " else if (n.generation() == generation && n.value() != null && (value == null || n.value() > value)) "
                + take;
        var table = new LinkedHashMap<String, Expected>();
        table.put("right", new Expected(10, "", value(field, news, up)));
        table.put("on-membership", new Expected(10, "", ON_MEMBERSHIP));
        table.put("as-in-the-reading", new Expected(6, "Servers keep different values", value(field, higher, up)));
        table.put("forgets", new Expected(8, "A removed value is back", value(field, news, "generation = 0")));
        table.put("stub", new Expected(0, "not written yet", value(field, STUB, up)));
        table.put("endless", new Expected(0, "took more than", value(field, "while (true) { }", up)));
        table.put("static", new Expected(0, "static", value("static " + field, news, up)));
        table.put("does-not-compile", new Expected(0, "does not compile", value(field, "value = ", up)));
        Submissions.sample(place, "34-one-value", IMPORTS, "MyValue", table, "as-in-the-reading");
    }
}
