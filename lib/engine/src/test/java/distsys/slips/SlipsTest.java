package distsys.slips;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import jdk.jshell.JShell;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A Java slip is explained at its line, with the fix")
class SlipsTest {

    private static final String NODE = """
            class Mine extends Node<Protocol.Msg> implements Protocol {
                int left; Cas attempt; List<Integer> seen; Map<String, Integer> counts; enum Role { LEADER } Role role;
                void patience(Duration time) {}
                @Override protected void receive(NodeId from, Msg msg) {
                    %s
                    left++;
                }
            }""";

    /** Line 5 of the node, and a part of the advice. The first 14 rows have one of each kind, and the rest run at full depth. */
    private static final String SLIPS = """
            cancel(Alarm()); | write new Alarm()
            left = attempt.ticket; | write attempt.ticket()
            switch (msg) { case Cas c -> {} } | add case Alarm()
            Thread.sleep(100); | use after(ms(100), message)
            patience(50); | write ms(50)
            if (left > 0) { | add a }, probably before line 6
            role = LEADER; | write Role.LEADER
            log("" + List.of(LEADER)); | write Role.LEADER
            left = 1 | add ;
            after(100, new Alarm()); | write ms(100)
            log("a); | add a "
            log(("a"); | add a )
            left = 1; } | remove it
            if (left > 0 and left < 3) return; | write &&
            if left > 0 { return; } | write if (left > 0)
            for (p in peers()) {} | for (var p : peers())
            if (left in seen) return; | seen.contains(left)
            if (left > 0) { return; throw new UnsupportedOperationException("not written yet"); } | delete it
            n := 1; | var n =
            log('hello'); | "hello"
            seen = []; | new ArrayList<>()
            # don't | starts with //
            left = left // 2; | divide integers with /
            boolean few = left  // 2 > 1; | divide integers with /
            left = left // 2; // half | divide integers with /
            left = 0 // 0 = off | add ;
            left = 1 // 1 => leader | add ;
            left = 4 // 10% loss | add ;
            left = 4   // 1, 2 or 3 | add ;
            self.seen.add(1); | write this
            attempt = None; | write null
            left = len(seen); | seen.size()
            seen.append(1); | seen.add(1)
            left = attempt.getTicket(); | attempt.ticket()
            left = msg.ticket(); | msg instanceof Cas
            attempt.ticket = 1; | new Cas(…)
            int coordinates, coordinator; coordinater++; | did you mean coordinates or coordinator?
            class Own { void electon() {} void go() { election(); } } | misspelled where it is declared
            lfet--; | did you mean left?
            total = 1; | var total = 1
            for (var p : peers) {} | write peers()
            counts["a"] = 1; | counts.put("a", 1)
            left = seen[0]; | seen.get(0)
            counts.get("a")++; | counts.put("a",
            for (var k : counts) {} | counts.keySet()
            if (seen) return; | !seen.isEmpty()
            if (left = 0) return; | write ==
            if (!left) return; | left == 0
            if (0 < left < 3) return; | 0 < left && left < 3
            left = Math.pow(2, 3); | (int) Math.pow(2, 3)
            long t = now(); | now().toMillis()
            if (now() > ms(5)) return; | now().compareTo(ms(5)) > 0
            List<int> all; | write Integer
            seen = new List<>(); | new ArrayList<>()
            seen = seen.stream().map(n -> n); | toList()
            send(msg, from); | (from, msg)
            send(msg); | send(NodeId
            attempt = new Cas(1); | Cas(int ticket, int value)
            if (left > 0) return 1; | write return;
            switch (msg) { case Cas(int t) -> {} default -> {} } | Cas(int ticket, int value)
            switch (msg) { case Cas(t, v) -> {} default -> {} } | var t
            switch (msg) { case Alarm -> {} default -> {} } | case Alarm it
            seen.sort((a, b) -> a < b); | Comparator.comparing
            int n = 0; seen.forEach(x -> n += x); | write a for loop
            class A implements Runnable { void run() {} } | public void run()
            class A extends Node<Msg> { @Override void recieve() {} } | protected void receive(NodeId
            """;

    @Test @DisplayName("in code that does not compile")
    void compiling() {
        try (JShell shell = JShell.builder().executionEngine("local").compilerOptions("-proc:none").build()) {
            List.of("java.util", "java.time", "distsys.model").forEach(name -> shell.eval("import " + name + ".*;"));
            shell.eval("interface Protocol { sealed interface Msg {} record Alarm() implements Msg {}"
                    + " record Cas(int ticket, int value) implements Msg {} }");
            var wrong = new ArrayList<String>();
            for (String row : SLIPS.lines().limit(Depth.of(14, Integer.MAX_VALUE)).toList()) {
                String[] parts = row.split(" \\| ");
                String cell = NODE.formatted(parts[0]);
                Slip slip = Slips.unbalanced(cell, 1).or(() -> Slips.in(shell, shell.eval(cell).getFirst().snippet()).stream().findFirst())
                        .orElse(new Slip(cell, 0, 0, null, "no error"));
                if (slip.line() != 5 || slip.advice() == null || !slip.advice().contains(parts[1])) {
                    wrong.add(row + " -> line " + slip.line() + ": " + slip.advice() + " " + slip.compiler());
                }
            }
            assertEquals("", String.join("\n", wrong));
        }
    }

    @Test @DisplayName("a missing type is not taken for a misspelled variable")
    void missingType() {
        try (JShell shell = JShell.builder().executionEngine("local").compilerOptions("-proc:none").build()) {
            String cell = "class Shop { Till till; java.util.List<Till> all; Till open(Object o) { return (Till) o; } Strng name; }";
            List<String> advice = Slips.in(shell, shell.eval(cell).getFirst().snippet()).stream().map(Slip::advice)
                    .filter(text -> text != null && text.contains("did you mean")).toList();
            assertEquals(List.of("Strng is not defined: did you mean String?"), advice);
        }
    }

    @Test @DisplayName("in code that throws")
    void running() {
        var list = new ArrayList<>(List.of(1, 2, 3));
        Map.<String, Runnable>of("getOrDefault", () -> new TreeMap<String, Integer>().get("a").intValue(), "getLast()", () -> list.get(-1),
                "new ArrayList<>", () -> List.of().add(1), "removeIf", () -> list.forEach(list::remove)).forEach((fix, slip) -> {
                    var thrown = assertThrows(RuntimeException.class, slip::run);
                    String advice = RunTimeSlips.advice(thrown.getClass().getName(), Objects.toString(thrown.getMessage(), ""));
                    assertTrue(advice.contains(fix), advice);
                });
    }
}
