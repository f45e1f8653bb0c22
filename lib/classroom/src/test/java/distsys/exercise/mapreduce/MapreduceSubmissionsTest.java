package distsys.exercise.mapreduce;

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
@DisplayName("Submissions of lessons 21 and 22, each in a process of its own")
class MapreduceSubmissionsTest {

    private static final String IMPORTS = "import distsys.algo.mapreduce.*;\nimport distsys.algo.mapreduce.Protocol.*;";

    @TempDir Path place;

    private static String index(String combine, String partition) {
        return "class Index implements Job<String> {\n"
                + " public List<Pair<String>> map(String name, String text) {\n"
                + "  return Arrays.stream(text.split(\" \")).map(word -> new Pair<>(word, name)).toList();\n }\n"
                + " public List<String> reduce(String word, List<String> documents) {\n"
                + "  var each = documents.stream().distinct().sorted().toList();\n  return each.size() > 1 ? each : List.of();\n }\n"
                + " public List<String> combine(String word, List<String> documents) { " + combine + " }\n"
                + " public int partition(String word, int parts) { " + partition + " }\n}";
    }

    @Test @DisplayName("the index: right, two ways wrong, empty, endless, not compiling")
    void indexes() throws Exception {
        String once = "return documents.stream().distinct().toList();", letter = "return word.charAt(0) % parts;";
        var table = new LinkedHashMap<String, Expected>();
        table.put("right", new Expected(8, "", index(once, letter)));
        table.put("reduce-combines", new Expected(6, "The index is wrong", index("return reduce(word, documents);", letter)));
        table.put("own-hash", new Expected(6, "in two parts", index(once, "return Math.floorMod(word.hashCode(), parts);")));
        table.put("stub", new Expected(3, "not written yet", index(STUB, STUB)));
        table.put("endless", new Expected(5, "took more than", index("while (true) { }", letter)));
        table.put("does-not-compile", new Expected(0, "does not compile", index("return documents.", letter)));
        Submissions.sample(place, "21-index", IMPORTS, "Index", table, "reduce-combines");
    }

    /** Right in another way than the lesson's: it has a word for what each worker does. */
    private static String master(String forget, String file, String begin) {
        return "class MyMaster extends Node<Object> {\n record Silent(NodeId worker) {}\n record Old(NodeId worker) {}\n"
                + " NodeId user;\n int maps, parts, files;\n final Map<NodeId, String> does = new TreeMap<>();\n"
                + " final Map<Integer, NodeId> mapped = new TreeMap<>();\n final Set<Integer> reduced = new TreeSet<>();\n"
                + " @Override protected void receive(NodeId from, Object message) {\n  " + begin + "\n"
                + "  if (message instanceof Done || message instanceof Failed) after(seconds(20), new Silent(from));\n"
                + "  switch (message) {\n"
                + "   case Submit(int m, int p) -> { user = from; maps = m; parts = p; }\n"
                + "   case Started() -> { forget(from); does.put(from, \"\"); after(seconds(20), new Silent(from)); }\n"
                + "   case Alive() -> { does.putIfAbsent(from, \"\"); after(seconds(20), new Silent(from)); }\n   case Silent(NodeId "
                        + "w) -> { forget(w); does.remove(w); }\n"
                + "   case Old(NodeId w) -> does.computeIfPresent(w, (_, task) -> task.isEmpty() ? task : \"old \" + task);\n"
                + "   case Failed(Task task) -> does.put(from, \"\");\n"
                + "   case Done(MapTask task) -> { does.put(from, \"\"); mapped.putIfAbsent(task.number(), from); }\n"
                + "   case Done(ReduceTask task) -> {\n    does.put(from, \"\");\n    if (!reduced.add(task.part())) return;\n"
                + "    send(user, new Rename(task.file(), \"out-\" + task.part()));\n"
                + "    if (reduced.size() == parts) send(user, new Finished());\n   }\n   default -> { }\n  }\n"
                + "  if (reduced.size() < parts) for (NodeId w : does.keySet()) if (does.get(w).isEmpty()) give(w);\n }\n"
                + " void forget(NodeId worker) { " + forget + " }\n"
                + " void give(NodeId worker) {\n  for (int m = 0; m < maps; m++) {\n"
                + "   if (mapped.containsKey(m) || does.containsValue(\"map \" + m)) continue;\n"
                + "   give(worker, \"map \" + m, new MapTask(m, parts));\n   return;\n  }\n"
                + "  for (int p = 0; p < parts && mapped.size() == maps; p++) {\n"
                + "   if (reduced.contains(p) || does.containsValue(\"reduce \" + p)) continue;\n"
                + "   give(worker, \"reduce \" + p, new ReduceTask(p, mapped, " + file + "));\n   return;\n  }\n }\n"
                + " void give(NodeId worker, String what, Task task) {\n"
                + "  does.put(worker, what);\n  send(worker, task);\n  after(seconds(60), new Old(worker));\n }\n}";
    }

    @Tag("full")
    @Test @DisplayName("the master: right, two ways wrong, empty, endless, not compiling")
    void masters() throws Exception {
        String forget = "mapped.values().removeIf(worker::equals);", file = "\"run-\" + files++";
        var table = new LinkedHashMap<String, Expected>();
        table.put("right", new Expected(12, "", master(forget, file, "")));
        // The fault search cuts workers off in its runs with stragglers too, so this one also loses the points for those.
        table.put("keeps-maps", new Expected(6, "A reduce task relies on lost output", master("", file, "")));
        table.put("no-rename", new Expected(6, "The result is wrong", master(forget, "\"out-\" + p", "")));
        table.put("stub", new Expected(0, "not written yet", master(forget, file, "if (true) " + STUB)));
        table.put("endless", new Expected(0, "took more than", master(forget, file, "while (maps >= 0) { }")));
        table.put("does-not-compile", new Expected(0, "does not compile", master(forget, "", "")));
        Submissions.sample(place, "22-master", IMPORTS, "MyMaster", table, "keeps-maps");
    }
}
