package distsys.exercise.cache;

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
@DisplayName("Submissions of lesson 34, part B, each in a process of its own")
class CacheSubmissionsTest {

    private static final String IMPORTS = "import distsys.algo.cache.*;\nimport distsys.algo.cache.Asked.*;\n"
            + "import distsys.algo.hashing.Ring;\nimport distsys.algo.swim.*;";

    private static final String RING = "Ring.of(alive(), 50, Ring.random(9)).owner(Keyed.mix(key.hashCode()))";
    /** Another right design: no ring; the member wins whose hash together with the key's is the greatest. */
    private static final String HIGHEST =
            "Collections.max(alive(), Comparator.comparingLong(m -> Keyed.mix(m.index() * 31L + key.hashCode())))";

    @TempDir Path place;

    /** As somebody writes it who has just read the lesson: a HashMap, a list of keys by age, the owner found anew each time. */
    private static String cache(String field, String owner, String tidy, String room) {
        return """
                class MyCache extends Memberlist<Object, Object> {
                    record For(NodeId client, Asked what) {}
                    record Take(String key, Integer value) {}
                    FIELD
                    ArrayList<String> ages = new ArrayList<>();
                    MyCache() { super(Options.MEMBERLIST.withReconnect(seconds(5))); }
                    NodeId owner(String key) { return OWNER; }
                    protected void begin() { after(seconds(1), "tidy"); }
                    protected void hear(NodeId from, Object message) {
                        if (message instanceof Asked a) {
                            if (owner(a.key()).equals(id())) serve(from, a); else send(owner(a.key()), new For(from, a));
                        }
                        if (message instanceof For f) serve(f.client(), f.what());
                        if (message instanceof Take t && !map.containsKey(t.key())) keep(t.key(), t.value());
                        if (message.equals("tidy")) {
                            for (String key : new ArrayList<>(ages)) if (!owner(key).equals(id())) { TIDY }
                            after(seconds(1), "tidy");
                        }
                    }
                    void serve(NodeId client, Asked a) {
                        if (a instanceof Put p) { keep(p.key(), p.value()); send(client, new PutOk(p.number())); }
                        if (a instanceof Get g) send(client, new GetOk(g.number(), map.get(g.key())));
                    }
                    void keep(String key, Integer value) {
                        ages.remove(key);
                        ages.add(key);
                        map.put(key, value);
                        if (ages.size() > ROOM) map.remove(ages.remove(0));
                    }
                }""".replace("FIELD", field).replace("OWNER", owner).replace("TIDY", tidy).replace("ROOM", room);
    }

    @Test @DisplayName("right in two ways, two ways wrong, empty, endless, with a static field, not compiling")
    void caches() throws Exception {
        String field = "HashMap<String, Integer> map = new HashMap<>();";
        String tidy = "send(owner(key), new Take(key, map.remove(key))); ages.remove(key);";
        var table = new LinkedHashMap<String, Expected>();
        table.put("right", new Expected(10, "", cache(field, RING, tidy, "20")));
        table.put("highest-hash", new Expected(10, "", cache(field, HIGHEST, tidy, "20")));
        table.put("hands-nothing-over", new Expected(6, "Something is not found", cache(field, RING, "", "20")));
        table.put("unbounded", new Expected(9, "The cache holds too much", cache(field, RING, tidy, "1_000_000")));
        table.put("stub", new Expected(0, "not written yet", cache(field, "Objects.requireNonNull(stub())", tidy, "20")
                .replace("void serve", "NodeId stub() { " + STUB + " }\n void serve")));
        table.put("endless", new Expected(0, "took more than", cache(field, RING, tidy, "20").replace("ages.add(key);",
                "while (ages.size() < 21) { }")));
        table.put("static", new Expected(0, "static", cache("static " + field, RING, tidy, "20")));
        table.put("does-not-compile", new Expected(0, "does not compile", cache(field, "alive(", tidy, "20")));
        Submissions.sample(place, "34-cache", IMPORTS, "MyCache", table, "hands-nothing-over");
    }
}
