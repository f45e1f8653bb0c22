package distsys.figures;

import static distsys.Lab.cluster;
import static distsys.Lab.constant;
import static distsys.Lab.micros;
import static distsys.Lab.ms;
import static distsys.Lab.sketch;

import distsys.Cluster;
import distsys.Run;
import distsys.Sketch;
import distsys.algo.bigtable.Tablet;
import distsys.algo.bigtable.Version;
import distsys.model.Client;
import distsys.model.Node;
import distsys.see.StateTimeline;
import distsys.see.blocks.Copies;
import distsys.see.interactive.LogSteps;
import distsys.see.scene.Caption;
import distsys.trace.Event;
import distsys.trace.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The pictures of "Bigtable". */
public final class BigtableFigures {

    private BigtableFigures() {}

    /** A tablet that has a memtable, never compacts, and can list what it stores. */
    public abstract static class Blank extends Tablet {

        /** The memtable. */
        protected final Map<String, Version> memory = new TreeMap<>();

        @Override protected void minor() {}

        @Override protected void major() {}

        /** What the memory and each file hold, in words. */
        public Map<String, String> contents() {
            var places = new LinkedHashMap<>(Map.of("memory", words(memory.values())));
            for (String file : files().names()) places.put(file, words(files().read(file)));
            return places;
        }

        List<String> fileNames() {
            return files().names();
        }

        List<Version> records(String file) {
            return files().read(file);
        }

        Version lookUp(String key) {
            return read(key);
        }
    }

    private static String words(Collection<Version> versions) {
        return versions.stream().map(BigtableFigures::inWords).collect(Collectors.joining(", "));
    }

    static String inWords(Version version) {
        if (version == null) return "lost record";
        return version.key() + " " + (version.deletes() ? "deleted" : version.value());
    }

    /** Whether every read was right, and what was stored after each step. */
    public record Played(boolean correct, LogSteps picture) {}

    /**
     * This server, and Ann, who takes a step every 10 ms.
     *
     * @param steps such as "set lamp 30", "delete lamp", "read lamp", "flush", "merge" or "crash";
     *     "flush 3" and "merge 3" stop after three disk operations
     */
    public static Cluster<Node<?>> shop(Supplier<Blank> server, String... steps) {
        var shop = cluster(1, server).names("memory").latency(constant(ms(2))).seed(4)
                .client("Ann", ann -> {
                    for (String step : steps) take(ann, step);
                });
        for (int i = 0; i < steps.length; i++) {
            if (!steps[i].equals("crash")) continue;
            shop = shop.crash(0, ms(10 * i), micros(10_000 * i + 9_900));
        }
        return shop;
    }

    private static boolean isCutShort(String step) {
        return step.matches("(flush|merge) .+");
    }

    private static void take(Client ann, String step) {
        if (isCutShort(step)) {
            ann.tell(ann.node(0), new Tablet.PowerFails(Integer.parseInt(step.split(" ")[1])));
        }
        ann.pause(ms(1));
        if (!step.matches("crash|restart")) ann.tell(ann.node(0), requestOf(step));
        ann.pause(ms(9));
    }

    private static Object requestOf(String step) {
        String[] word = step.split(" ");
        return switch (word[0]) {
            case "set" -> new Tablet.Write(word[1], word[2]);
            case "delete" -> new Tablet.Write(word[1], null);
            case "read" -> new Tablet.Read(word[1]);
            case "flush", "merge" -> new Tablet.Compact(word[0].equals("merge"));
            default -> throw new IllegalArgumentException(
                    "use set, delete, read, flush, merge or crash, not " + step);
        };
    }

    /** Takes the steps of {@link #shop}, and draws what is stored after each. */
    public static Played play(Supplier<Blank> server, String... steps) {
        var frames = new ArrayList<Copies>();
        boolean correct = true;
        for (int i = 0; i < steps.length; i++) {
            var now = new TabletRows(server, List.of(steps).subList(0, i + 1));
            String[] word = steps[i].split(" ");
            String clock = "step " + (i + 1) + ": " + steps[i];
            boolean reads = word[0].equals("read");
            if (reads) correct &= now.readsCorrectly(word[1]);
            frames.add(reads ? now.reading(word[1], clock)
                    : new Copies(clock, now.rows(), Caption.plain(now.story())));
        }
        String name = shop(server).run().node(0).getClass().getSimpleName();
        String title = name + (correct ? ": every read is right" : ": Ann gets a wrong answer");
        return new Played(correct,
                new LogSteps(title, String.join(" → ", steps), frames, steps.length - 1));
    }

    /** The architecture, and one write. */
    public static Sketch wholeTable() {
        return sketch("Each server looks after a range of rows, and GFS keeps the files",
                        "Ann master", "s1 s2 s3", "GFS")
                .subtitle("a table of prices, sorted by name and spread over three servers")
                .icon("Ann", "person").icon("GFS", "disk").role("s1 s2 s3", "tablet server")
                .holds("s1", "chair, desk").holds("s2", "lamp, mug, rug").holds("s3", "sofa, vase")
                .holds("GFS", "all the files")
                .arrow("master", "s2", "serve g–r", "The master assigns a range of rows to s2.")
                .arrow("Ann", "s2", "lamp 45", "Ann sends a new price directly to that server.")
                .arrow("s2", "GFS", "append", "The server appends it to a file in GFS.");
    }

    /** The three lookups that lead to a row. */
    public static Sketch lookupTree() {
        return sketch("Three lookups lead to the lamp", "Chubby", "root", "m1 m2", "s1 s2 s3")
                .subtitle("each arrow is a location that the client reads, and then follows")
                .role("root", "root tablet").role("m1 m2", "METADATA tablet")
                .role("s1 s2 s3", "tablet server")
                .holds("Chubby", "where the root is").holds("root", "a–r: m1, s–z: m2")
                .holds("m1", "a–f: s1, g–r: s2").holds("m2", "s–z: s3")
                .holds("s1", "chair, desk").holds("s2", "lamp, mug, rug").holds("s3", "sofa, vase")
                .arrow("Chubby", "root", "root", "Chubby says where the root tablet is.")
                .arrow("root", "m1", "a–r", "The root says which METADATA tablet covers the lamp.")
                .arrow("m1", "s2", "g–r", "That tablet says which server has the lamp.");
    }

    /** How s3 takes over from s2. It reads the servers' fields memtable and leaseEnd. */
    public static StateTimeline drawTakeover(Run<?> run) {
        Duration leaseEnd = ms(NodeFields.number(run.node(3), "leaseEnd"));
        Duration end = Duration.ofNanos(run.trace().end());
        boolean tookOver = run.trace().ofKind(Kind.DELIVER, "LogRecords").stream()
                .anyMatch(e -> e.to().name().equals("s3"));
        boolean stale = run.trace().ofKind(Kind.SEND, "Value").stream()
                .allMatch(reply -> isStale(run, reply));
        var bars = run.timeline().rows("s2", "Ann", "s3").states("lamp {memtable.lamp}")
                .tone("down", "lamp").bar("s2", ms(4), leaseEnd, "holds its lease");
        if (leaseEnd.compareTo(end) < 0) bars = bars.bar("s2", leaseEnd, end, "lease expired");
        return bars
                .message("Write", "set {value}").message("Ok", "ok").message("Read", "read")
                .message("Value", stale ? "stale: {value}" : "value {value}")
                .tone("good", "holds").tone("down", "lease").tone("harm", "stale")
                .title(tookOver ? "s3 takes over from s2" : "s3 does not take over")
                .subtitle("a bar with a price is a server's memtable");
    }

    private static boolean isStale(Run<?> run, Event reply) {
        var logged = run.trace().ofKind(Kind.DELIVER, "Appended").stream()
                .filter(e -> e.seq() < reply.seq())
                .map(e -> e.message().part("write").text("value")).toList();
        return !logged.isEmpty() && !logged.getLast().equals(reply.message().text("value"));
    }

    /** The option of the prediction that is closest to so many reads per second. */
    public static String roughly(double reads) {
        return Guesses.nearest(reads, Map.of(1_200, "about 1,200, as before", 600, "about 600",
                240, "about 240", 24, "about 24"));
    }
}
