package distsys.judge.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.Depth;
import distsys.trace.History;
import distsys.trace.file.HistoryFile;
import distsys.trace.type.Register;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checkers' budgets count steps and states, so a checker that has become much slower fails here by giving up. */
@DisplayName("A long history of a correct store")
class LargeHistoriesTest {

    /** One operation, as it is invoked and as it completes. */
    private record Step(String f, String asked, String answered) {}

    /** An operation in progress. @param line of its invocation @param step null until it has taken effect */
    private record Call(int line, Step step) {}

    /** A store that applies one operation at a time. */
    private static final class Store {
        private final SplittableRandom random = new SplittableRandom(38);
        private final Map<Integer, Integer> values = new HashMap<>();
        private final Map<Integer, List<Integer>> lists = new HashMap<>();
        private int last;

        Step next(String data) {
            int kind = random.nextInt(data.equals("cas-register") ? 3 : 2);
            boolean reads = kind == 0;
            return switch (data) {
                case "register", "cas-register" -> reads ? new Step("read", "nil", value(0))
                        : kind == 1 || last == 0 ? echoed("write", write(0)) : echoed("cas", "[" + value(0) + " " + write(0) + "]");
                case "kv" -> {
                    int key = random.nextInt(20);
                    yield reads ? new Step("read", "[" + key + " nil]", "[" + key + " " + value(key) + "]")
                            : echoed("write", "[" + key + " " + write(key) + "]");
                }
                default -> transaction(data.equals("list-append"));
            };
        }

        /** Keys retire as in Jepsen's workloads, so that no list grows with the history. */
        private Step transaction(boolean appends) {
            int read = last / 50 + random.nextInt(5), written = last / 50 + random.nextInt(5);
            String seen = appends ? lists.getOrDefault(read, List.of()).toString() : value(read);
            String change = (appends ? "[:append " : "[:w ") + written + " " + write(written) + "]";
            lists.computeIfAbsent(written, _ -> new ArrayList<>()).add(last);
            return new Step("txn", "[[:r " + read + " nil] " + change + "]", "[[:r " + read + " " + seen + "] " + change + "]");
        }

        private static Step echoed(String f, String value) {
            return new Step(f, value, value);
        }

        private String value(int key) {
            return values.containsKey(key) ? values.get(key).toString() : "nil";
        }

        private String write(int key) {
            values.put(key, ++last);
            return Integer.toString(last);
        }
    }

    /**
     * All clients are busy at once, and their operations complete in random order. A single operation takes effect when it is invoked, and
     * a transaction when it commits.
     *
     * @param unknown per cent that time out
     */
    static History history(String data, int operations, int clients, int unknown) {
        boolean transactions = data.equals("list-append") || data.equals("rw-register");
        var store = new Store();
        var lines = new ArrayList<String>();
        var pending = new HashMap<Integer, Call>();
        var timeouts = new int[clients];
        for (int begun = 0; begun < operations || !pending.isEmpty(); ) {
            int client = store.random.nextInt(clients), process = client + clients * timeouts[client];
            Call call = pending.remove(client);
            if (call != null) {
                Step step = transactions ? store.next(data) : call.step();
                boolean timesOut = store.random.nextInt(100) < unknown;
                lines.set(call.line(), event(process, "invoke", step.f(), step.asked()));
                lines.add(event(process, timesOut ? "info" : "ok", step.f(), timesOut ? step.asked() : step.answered()));
                if (timesOut) timeouts[client]++;           // Jepsen never uses such a process again
            } else if (begun < operations) {
                begun++;
                pending.put(client, new Call(lines.size(), transactions ? null : store.next(data)));
                lines.add("");
            }
        }
        return HistoryFile.parse("h", String.join("", lines), null);
    }

    private static String event(int process, String type, String f, String value) {
        return "{:process " + process + ", :type :" + type + ", :f :" + f + ", :value " + value + "}\n";
    }

    static Judgement judged(String model, String data, History history) {
        return Models.named(model, data, history).check(history);
    }

    @ParameterizedTest(name = "{0} {1}: {2} operations, {3} clients, {4}% unknown") @DisplayName("passes:")
    @CsvSource(textBlock = """
            linearizable,        register,     100000,  1, 0
            linearizable,        register,     100000,  5, 0
            linearizable,        register,     100000, 50, 0
            linearizable,        cas-register, 100000,  5, 0
            linearizable,        cas-register,  10000, 20, 0
            linearizable,        register,      10000,  5, 1
            linearizable,        cas-register,   3000,  5, 1
            linearizable,        kv,           100000,  5, 0
            linearizable,        kv,           100000, 50, 0
            serializable,        list-append,  100000,  5, 0
            serializable,        list-append,  100000, 50, 0
            serializable,        rw-register,  100000, 50, 0
            strict-serializable, rw-register,  100000, 50, 0
            sequential,          register,       1000,  5, 0
            causal,              register,       1000,  5, 0
            """)
    void passes(String model, String data, int operations, int clients, int unknown) {
        int size = Depth.of(Math.min(operations / 10, 3_000), operations);
        Judgement judgement = judged(model, data, history(data, size, clients, unknown));
        assertEquals(Verdict.PASS, judgement.verdict(), judgement::why);
    }

    @Test @DisplayName("is left undecided by a checker whose budget is too small, which names that budget")
    void smallBudgets() {
        History history = history("cas-register", 2_000, 5, 0), withoutCas = history("register", 200, 5, 0);
        for (Ruling ruling : List.of(Linearizable.of(new Register(true)).budget(100).check(history),
                Sequential.of(new Register(true)).budget(100).check(history),
                Views.causal(new Register(false)).budget(100).searched(withoutCas))) {
            assertEquals(Verdict.UNKNOWN, ruling.verdict(), ruling::why);
            assertTrue(ruling.why().matches("(?s).*gave up after 100 .*a shorter history.*"), ruling::why);
        }
        assertEquals(List.of(4_000_000L, 2_000_000L, 4_000_000_000L), List.of(Linearizable.BUDGET, Sequential.BUDGET, Views.BUDGET));
    }

    /** Using up a default budget takes several seconds, so only full depth does it. */
    @TestFactory @DisplayName("is never called wrong; a checker that gives up names its limit:")
    List<DynamicTest> defaultBudgets() {
        if (!Depth.isFull()) return List.of();
        return List.of(givesUp("sequential", "register", 30_000, 5), givesUp("causal", "register", 5_000, 5),
                givesUp("causal", "register", 100_000, 5), givesUp("linearizable", "cas-register", 10_000, 50));
    }

    private static DynamicTest givesUp(String model, String data, int operations, int clients) {
        return DynamicTest.dynamicTest(model + " " + data + ": " + operations + " operations, " + clients + " clients", () -> {
            Judgement judgement = judged(model, data, history(data, operations, clients, 0));
            assertTrue(judgement.verdict() == Verdict.PASS || judgement.verdict() == Verdict.UNKNOWN
                    && judgement.why().matches("(?s).*\\d,\\d{3}.*a shorter history.*"), judgement::why);
        });
    }
}
