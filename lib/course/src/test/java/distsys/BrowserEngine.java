package distsys;

import static distsys.Lab.chart;
import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.explore;
import static distsys.Lab.grade;
import static distsys.Lab.knob;
import static distsys.Lab.ms;
import static distsys.Lab.seconds;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.algo.clock.LogicalClock;
import distsys.algo.commit.TwoPhase;
import distsys.algo.memcache.Database;
import distsys.algo.memcache.PlainCache;
import distsys.algo.memcache.Web;
import distsys.incident.Incidents;
import distsys.judge.grade.ReportPages;
import distsys.model.Node;
import distsys.run.explore.State;
import distsys.see.Shown;
import distsys.see.touch.Responders;
import distsys.see.view.DebuggerPages;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Stands in for a kernel in tools/browser/widgets/engine.mjs. It answers each line of its input with one line of JSON: the name of an
 * output with that output's HTML, and a widget's question with the library's answer.
 */
final class BrowserEngine {

    /** Aborts when the decision is late, although it has voted yes. */
    static final class Fearful extends TwoPhase {
        @Override protected void late() {
            if (isPrepared()) finish(false);
            else super.late();
        }
    }

    static final class Reader extends Web {
        @Override protected void start() {
            read(1);
        }
    }

    static final class Writer extends Web {
        @Override protected void start() {
            write(1);
        }
    }

    static final class IgnoresStamps implements LogicalClock {
        long time;

        @Override public long tick() {
            time++;
            return time;
        }

        @Override public long receive(long stamp) {
            return tick();
        }
    }

    private static final ObjectMapper JSON = new ObjectMapper();

    private BrowserEngine() {}

    /** Writes the command that starts this program, so that the test need not find the JDK and the class path. */
    static void writeCommand(Path folder) throws IOException {
        JSON.writeValue(folder.resolve("engine.json").toFile(), List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Djava.awt.headless=true", "-cp", System.getProperty("java.class.path"),
                BrowserEngine.class.getName()));
    }

    public static void main(String[] arguments) throws IOException {
        var in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        var out = new PrintStream(System.out, true, UTF_8);
        System.setOut(System.err); // what the library prints must not be taken for an answer
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            out.println(line.startsWith("{") ? Responders.answer(line) : JSON.writeValueAsString(output(line).html()));
        }
    }

    private static Shown output(String name) {
        if (name.endsWith(".java")) return ReportPages.of(name);
        if (name.startsWith("incident ")) return Incidents.incident(name.substring("incident ".length()));
        return switch (name) {
            case "sale" -> sale(Fearful::new).run(ms(200)).touch().label("Decision", "Decision: {commit?commit:abort}")
                    .title("Can one loss tear the sale?").check("all or nothing",
                    run -> run.nodes().stream().map(TwoPhase::finished).filter(Objects::nonNull).distinct().count() < 2);
            case "view" -> sale(TwoPhase::new).run(seconds(1)).view(Views.TWO_PHASE);
            case "code" -> DebuggerPages.view();
            case "simple" -> sale(TwoPhase::new).run(ms(200)).spaceTime().simple();
            case "cache" -> explore(1, () -> new Database(ms(0))).with(1, PlainCache::new).with(1, Reader::new).with(1, Writer::new)
                    .names("database", "cache", "reader", "writer").always("no stale value", state -> isFresh(state))
                    .touch("no stale value");
            case "grade" -> grade("15-lamport-clock", IgnoresStamps.class);
            case "knob" -> knob("slope", 1, 10,
                    n -> chart("The slope is " + n).x("x").y("y").line("line", new double[] {1, 2}, new double[] {0, n})).at(3);
            default -> throw new IllegalArgumentException("There is no output called " + name + ".");
        };
    }

    private static Cluster<TwoPhase> sale(Supplier<TwoPhase> party) {
        return cluster(3, party).names("shop", "bankA", "bankB").latency(constant(ms(5)));
    }

    private static boolean isFresh(State<Node<?>> state) {
        Long cached = ((PlainCache) state.node(1)).value(1);
        return !state.messages().isEmpty() || cached == null || cached == ((Database) state.node(0)).value(1);
    }
}
