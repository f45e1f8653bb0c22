package distsys.exercise.bigtable;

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
@DisplayName("Submissions of lesson 23: right, not synced, a stub, null, endless")
class BigtableSubmissionsTest {

    @TempDir Path place;

    @Test @DisplayName("the tablet, whose power fails in a process of its own, too")
    void tablets() throws Exception {
        String append = "files().append(\"log\", v);", put = " memory.put(v.key(), v);";
        var t = new LinkedHashMap<String, Expected>();
        t.put("right", new Expected(10, "", tablet(append + " files().sync();" + put)));
        t.put("not-synced", new Expected(5, "A value is gone", tablet(append + put)));
        t.put("stub", new Expected(0, "not written yet", tablet(STUB)));
        t.put("null", new Expected(0, "null", tablet("files().append(\"log\", null);")));
        t.put("endless", new Expected(0, "a loop in it does not end", tablet("while (true) { memory.clear(); }")));
        Submissions.sample(place, "23-tablet", "import distsys.algo.bigtable.*;", "MyTablet", t, "not-synced");
    }

    private static String tablet(String write) {
        return """
                class MyTablet extends Tablet {
                    Map<String, Version> memory = new TreeMap<>();
                    protected void recover() { for (Version v : files().<Version>read("log")) if (v != null) memory.put(v.key(), v); }
                    protected void write(Version v) { %s }
                    protected Version read(String key) { return newest().get(key); }
                    Map<String, Version> newest() {
                        var all = new TreeMap<String, Version>();
                        for (String f : files().names()) for (Version v : files().<Version>read(f)) if (v != null) all.put(v.key(), v);
                        all.putAll(memory);
                        return all;
                    }
                    void save(List<String> old, Collection<Version> all) {
                        String name = "table %%015d".formatted(now().toNanos());
                        for (Version v : all) files().append(name, v);
                        files().sync();
                        for (String f : old) files().delete(f);
                        files().delete("log");
                        files().sync();
                        memory.clear();
                    }
                    protected void minor() { save(List.of(), memory.values()); }
                    protected void major() {
                        var old = files().names().stream().filter(f -> !f.equals("log")).toList();
                        save(old, newest().values().stream().filter(v -> !v.deletes()).toList());
                    }
                }
                """.formatted(write);
    }
}
