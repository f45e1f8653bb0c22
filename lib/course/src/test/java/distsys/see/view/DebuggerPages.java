package distsys.see.view;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.ms;
import static org.junit.jupiter.api.Assertions.assertThrows;

import distsys.ClusterView;
import distsys.model.Node;
import distsys.run.tape.ProbedCode;
import distsys.run.tape.Recording;
import distsys.run.tape.Replay;
import distsys.trace.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/** What tools/browser/widgets/debugger.spec.mjs looks at. */
public final class DebuggerPages {

    private static final String SOURCE = """
            import static distsys.Lab.ms;
            public class Adder extends Node<Object> implements IntUnaryOperator {
                record Add(int count) {}
                record Sum(int total) {}
                int total;
                String said = "";
                protected void start() {
                    if (id().index() == 0) after(ms(10), "tick");
                }
                protected void receive(NodeId from, Object message) {
                    if (message instanceof Add add) {
                        send(from, new Sum(applyAsInt(add.count())));
                    } else if (message instanceof String) {
                        broadcast(new Add(3));
                        start();
                    }
                }
                public int applyAsInt(int count) {
                    if (count < 0) {
                        throw new IllegalArgumentException("negative");
                    }
                    for (int i = 1; i <= count; i++) {
                        total += i;
                    }
                    said = "<img src=x onerror=hacked=1></script><script>hacked=2</script>";
                    System.out.println(said);
                    return total;
                }
            }
            """;
    private static final Supplier<Node<?>> ADDER = ProbedCode.of(SOURCE).nodes("Adder");

    /** Its message is longer than the debugger is wide, and its fields need several rows. */
    private static final String WORDY = """
            public class Wordy extends Node<String> {
                int received;
                String first = "a".repeat(30), second = first, third = first, fourth = first;
                String fifth = first, sixth = first, seventh = first, last = first;
                protected void start() {
                    if (id().index() == 0) broadcast("a long message ".repeat(12));
                }
                protected void receive(NodeId from, String message) {
                    received++;
                }
            }
            """;

    private DebuggerPages() {}

    /** A has B add 1, 2 and 3 twice, and B crashes in between. The second answer is lost because A is down, which is the violation. */
    public static ClusterView view() {
        return cluster(2, ADDER).names("A", "B").latency(constant(ms(2))).crash(1, ms(15), ms(17)).crash(0, ms(23)).run(ms(28)).view()
                .violation(e -> e.kind() == Kind.DROP, "The sum is lost.");
    }

    /** Writes the pages into a folder. */
    public static void write(Path folder) throws IOException {
        Files.writeString(folder.resolve("debugger.html"), view().debug().page());
        Files.writeString(folder.resolve("debugger-part.html"), view().between(ms(19), ms(28)).debug().page());
        Files.writeString(folder.resolve("debugger-wordy.html"),
                cluster(2, ProbedCode.of(WORDY).nodes("Wordy")).run().debug().page());
        Replay calls = Replay.ofCalls(() -> {
            var adder = (IntUnaryOperator) ADDER.get();
            adder.applyAsInt(2);
            assertThrows(IllegalArgumentException.class, () -> adder.applyAsInt(-1));
        });
        Files.writeString(folder.resolve("debugger-calls.html"), new Calls("The last calls", "It threw.", calls).page());
        Files.writeString(folder.resolve("debugger-refused.html"),
                new View(ViewPages.sale().trace(), Description.NONE).debugging((_, _) -> Recording.refused("The replay differed.")).page());
    }
}
