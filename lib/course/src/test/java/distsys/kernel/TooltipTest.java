package distsys.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.run.Imports;
import java.util.List;
import java.util.stream.Collectors;
import jdk.jshell.JShell;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Shift-Tab and Tab in a cell")
class TooltipTest {

    private static JShell jshell;

    @BeforeAll static void cells() {
        jshell = JShell.builder().executionEngine("local").build();
        jshell.addToClasspath(System.getProperty("java.class.path"));
        Imports.lines().forEach(jshell::eval);
        jshell.eval("""
                /** Talks without end. */
                class Chatter extends Node<String> {
                    /** Twice as {@code much}. And more. */
                    int twice(int much) { return 2 * much; }
                    @Override protected void receive(NodeId from, String msg) { }
                }""");
        jshell.eval("var run = cluster(3, Chatter::new).run();");
    }

    @AfterAll static void close() {
        jshell.close();
    }

    /** What is shown where the bar stands. */
    private static String at(String code) {
        int cursor = code.indexOf('|');
        List<Tooltip.Entry> found = Tooltip.at(jshell, code.replace("|", ""), cursor, false);
        return found.stream().map(Tooltip.Entry::text).collect(Collectors.joining("\n\n"));
    }

    @Test @DisplayName("on a call of the library shows its signature, a sentence and an example")
    void library() {
        String latency = "Cluster<N> latency(Distribution latency)\nOne-way delay of a message.\n"
                + "    cluster(3, Chatter::new).latency(uniform(ms(1), ms(40)))";
        assertEquals(latency, at("cluster(3, Chatter::new).late|ncy(constant(ms(1))).run()"));
        assertEquals(latency, at("cluster(3, Chatter::new).latency(|"), "behind the bracket, at the end of the cell");
        assertEquals(latency, at("cluster(3, Chatter::new).latency|"), "before there is a bracket");
        assertEquals("SpaceTime spaceTime()\nThe space-time diagram, to step through in the page.\n    run.spaceTime()",
                at("run.spaceTime()|"));
        assertTrue(at("clus|ter(3, Chatter::new)")
                .startsWith("Cluster<N> cluster(int n, Supplier<? extends N> factory)\nA cluster of n nodes"));
    }

    @Test @DisplayName("on a function without an example of its own shows one that uses it")
    void borrowedExample() {
        assertTrue(at("unif|orm(ms(1), ms(2))").endsWith("cluster(3, Chatter::new).latency(uniform(ms(1), ms(40)))"));
    }

    @Test @DisplayName("describes the methods of a record, and those that it inherits")
    void records() {
        jshell.eval("import distsys.algo.gossip.*;");
        jshell.eval("import distsys.algo.crdt.*;");
        assertEquals("boolean isNewerThan(Item other)\nWhether this replaces other, which may be null.",
                at("new Item(1, 1, null).isNewer|Than(null)"));
        assertEquals("Item(Object value, int number, NodeId by)", at("new It|em(1, 1, null)").lines().findFirst().orElseThrow()
                .replace("record ", ""));
        assertTrue(at("new PnCounter(null, null).incl|udes(null)").startsWith("boolean includes(S other)\nWhether other has no news"));
    }

    @Test @DisplayName("shows all of the ways in which a method can be called")
    void overloads() {
        assertEquals(2, at("cluster(3, Chatter::new).ru|n()").split("\n\n").length);
    }

    @Test @DisplayName("on what a node inherits says what it does, though its class is still being written")
    void inherited() {
        assertEquals("void send(NodeId to, Object msg)\nSends a message to one node.\n    send(from, new Hello(1))",
                at("class Other extends Node<String> {\n    protected void receive(NodeId from, String msg) { sen|d(from, \"x\"); }\n}"));
        assertTrue(at("class Other extends Node<String> { protected void start() { after(ms(3), |")
                .startsWith("void after(Duration delay, M msg)\nSets a timer"));
    }

    @Test @DisplayName("follows the base classes of the library, of earlier cells and of this cell")
    void ancestors() {
        assertEquals("int twice(int much)\nTwice as much.", at("class A extends Chatter { int f() { return this.twi|ce(1); } }"));
        assertEquals("int votes\nSo far.",
                at("int x; class B extends A { int f() { return vot|es; } } class A { /** So far. */ int votes; }"));
        assertTrue(at("import distsys.algo.commit.*; class A extends Party { void f() { patience(|")
                .matches("(?s)void patience\\(Duration \\w+\\)\n\\w.*"));
        assertEquals("int size()", at("class A extends java.util.ArrayList<String> { int f() { return si|ze(); } }"));
    }

    @Test @DisplayName("on an override without a comment shows that of the overridden method")
    void override() {
        assertEquals("void receive(NodeId from, M msg)\nCalled for each message and each of the node's own timers.",
                at("class A extends Chatter { protected void rece|ive(NodeId sender, String text) { } }"));
    }

    /** What is offered where the bar stands. */
    private static List<String> offered(String code) {
        int[] anchor = {-1};
        var found = Completion.at(jshell, code.replace("|", ""), code.indexOf('|'), anchor);
        if (!found.isEmpty()) assertEquals(code.replaceFirst("(?s)\\w*\\|.*", "").length(), anchor[0]);
        return found.stream().map(one -> one.continuation()).distinct().toList();
    }

    @Test @DisplayName("completes inherited methods, protected ones included, and those below the cursor")
    void completes() {
        for (String code : List.of("class A extends Chatter { void f() { canc|", "var n = new Node<String>() { void f() { this.canc| } };",
                "class A<T extends Number> extends Node<List<T>> { void f() { log(\"}}\"); // }}.\n if (true) { canc|")) {
            assertEquals(List.of("cancel("), offered(code), code);
        }
        assertEquals(List.of("twice(", "twin()"), offered("class A extends Chatter { void f() { twi| } void twin() { } }"));
        assertEquals(List.of("twice"), offered("class A extends Chatter { void f() { List.of(1).forEach(this::twi|"));
        assertEquals(List.of("sync()"), offered("class A extends Chatter { void f() { disk().sy|"));
    }

    @Test @DisplayName("offers no member where it cannot be called")
    void outOfScope() {
        for (String rest : List.of("} } canc|", "\"\".canc|", "// canc|", "log(\"canc|", "contex|", "} } class B extends B { { canc|")) {
            assertEquals(List.of(), offered("class A extends Chatter { void f() { " + rest), rest);
        }
    }

    @Test @DisplayName("knows the calls of a chain whose node class is not defined yet")
    void unknownClass() {
        assertTrue(at("cluster(3, Nobody::new).seed(7).lo|ss(0.1)").startsWith("Cluster<N> loss(double p)\nProbability"));
        assertTrue(at("cluster(3, Nobody::new).run(seconds(1)).sto|ry()").startsWith("RunStory story()"));
    }

    @Test @DisplayName("on a learner’s own class shows its signature, and what its comment says")
    void own() {
        assertEquals("class Chatter extends Node<String>\nTalks without end.", at("cluster(3, Chat|ter::new)"));
        assertEquals("int twice(int much)\nTwice as much.", at("run.node(0).twi|ce(1)"));
        assertEquals("int half(int n)",
                at("class New { int half(int n) { return n / 2; } int quarter(int n) { return ha|lf(half(n)); } }"));
    }

    @Test @DisplayName("on a variable shows its class")
    void variable() {
        assertTrue(at("ru|n").startsWith("run: class Run<N extends Node<?>> implements Shown\nOne finished run"));
    }

    @Test @DisplayName("on the JDK shows what the JDK says")
    void jdk() {
        assertTrue(at("List.o|f(1)").startsWith("List<E> List<E>.<E>of()"));
    }

    @Test @DisplayName("explains the JDK methods that hints use, even without the JDK’s sources")
    void jdkMethodsOfHints() {
        for (String type : List.of("Map", "HashMap", "TreeMap")) {
            String field = "class A extends Chatter { " + type + "<String, Integer> counts; void f() { counts.";
            assertExplains(field + "computeIf|Absent(null, _ -> 1); } }", "Returns the key's value; if there is none");
            assertExplains(field + "mer|ge(null, 1, Integer::sum); } }", "Stores the given value if the key has none");
            assertExplains(field + "getOrDefault(|", "Returns the key's value, or the second argument");
            assertExplains(field + "keySet().remove|If(", "Removes every element that passes");
        }
        assertExplains("new TreeSet<Integer>().ad|d(1)", "Adds the value and returns whether it was new.");
        assertExplains("new ArrayList<Integer>().ad|d(1)", "Appends the element");
        assertExplains("List.copy|Of(run.nodes())", "Returns an immutable copy");
        assertExplains("ms(2).min|us(ms(1))", "Returns the difference");
        assertFalse(at("new java.util.StringJoiner(null).mer|ge(null)").contains("key"), "the same name in another class");
    }

    private static void assertExplains(String code, String beginning) {
        String shown = at(code);
        assertTrue(shown.contains(")\n" + beginning), code + " shows: " + shown);
    }

    @Test @DisplayName("shows nothing where nothing is known, wherever the cursor is")
    void nothing() {
        for (String code : List.of("|", "nosuch|", "nosuch.thing(|", "1 + 1 |", "\"text|\"", "))) |", "x.y|.z")) {
            assertEquals("", at(code), code);
        }
    }

    @Test @DisplayName("writes learners’ words as text")
    void hostile() {
        String html = new Tooltip.Entry("List<String> x()", "a <b> & c", false, "x < 1").html();
        assertFalse(html.contains("<String>") || html.contains("a <b>") || html.contains("x < 1"), html);
    }
}
