package distsys.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.judge.workload.ObjectHistories;
import distsys.trace.History;
import distsys.trace.Operation;
import distsys.trace.file.HistoryFile;
import distsys.trace.file.HistoryFormat;
import distsys.trace.type.DataType;
import distsys.trace.type.DataTypes;
import distsys.trace.type.KeyValue;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * {@code ./course bench porcupine}: our checker and Porcupine on the same histories, in turn, each
 * as a whole process that reads a file. It runs in the repository's root, and needs Go.
 */
final class PeerBench {

    private static final int CLIENTS = 10, RUNS = 3, PATIENCE_SECONDS = 15, GAVE_UP = -1;
    private static final Path FOLDER = Path.of("target", "porcupine").toAbsolutePath();
    private static final Path OURS = FOLDER.resolve("history.jsonl");
    private static final Path THEIRS = FOLDER.resolve("calls.jsonl"), PEER = FOLDER.resolve("peer");

    /** A line of the file that the Go program reads. */
    record Call(String f, Object key, String from, String value, String answer, int called,
            int returned, boolean timedOut) {}

    private record Timed(int exitCode, double seconds) {}

    private PeerBench() {}

    static List<Main.Row> rows() throws IOException, InterruptedException {
        Files.createDirectories(FOLDER);
        var build = new ProcessBuilder("go", "build", "-C", "lib/course/src/test/go/porcupine",
                "-o", PEER.toString());
        if (build.inheritIO().start().waitFor() != 0) throw new IOException("go build failed");
        var rows = new ArrayList<Main.Row>();
        for (String data : List.of("cas-register", "kv")) {
            for (int size : List.of(1_000, 50_000)) {
                for (int percent : List.of(0, 2, 10)) {
                    rows.addAll(compare(DataTypes.named(data), size, percent, false));
                    rows.addAll(compare(DataTypes.named(data), size, percent, true));
                }
            }
        }
        return rows;
    }

    private static List<Main.Row> compare(DataType type, int size, int percent, boolean isStale)
            throws IOException, InterruptedException {
        String name = "%s-%d-%d%%%s".formatted(type.name(), size, percent, isStale ? "-stale" : "");
        System.err.println(name + " …");
        write(ObjectHistories.withTimeouts(type, CLIENTS, size / CLIENTS, 1, percent / 100.0,
                isStale), type);
        var ours = new ArrayList<Timed>();
        var theirs = new ArrayList<Timed>();
        for (int run = 0; run < RUNS; run++) {
            ours.add(time(new ProcessBuilder("./course", "check", OURS.toString(), "--json",
                    "--model", "linearizable", "--data", type.name()), 4 * PATIENCE_SECONDS));
            if (run == 0 || theirs.getFirst().exitCode != GAVE_UP) {
                theirs.add(time(new ProcessBuilder(PEER.toString()).redirectInput(THEIRS.toFile()),
                        PATIENCE_SECONDS));
            }
        }
        int expected = isStale ? 1 : 0, peer = theirs.getFirst().exitCode;
        if (ours.getFirst().exitCode != expected || peer != GAVE_UP && peer != expected) {
            throw new AssertionError(name + ": ours " + ours + ", Porcupine's " + theirs);
        }
        return List.of(new Main.Row("peer", name, "ours", median(ours), "s", 1),
                new Main.Row("peer", name, peer == GAVE_UP ? "porcupine-stopped" : "porcupine",
                        median(theirs), "s", 1));
    }

    private static void write(History history, DataType type) throws IOException {
        Files.writeString(OURS, HistoryFile.text(history, HistoryFormat.JSON));
        try (var lines = new ObjectMapper().writer().withRootValueSeparator("\n")
                .writeValues(THEIRS.toFile())) {
            for (Operation o : history.operations()) lines.write(call(o, type));
        }
    }

    private static Call call(Operation o, DataType type) {
        boolean isKeyed = type instanceof KeyValue;
        Object value = isKeyed ? KeyValue.value(o) : o.input(), from = null;
        if (value instanceof List<?> swap) {
            from = swap.getFirst();
            value = swap.getLast();
        }
        return new Call(o.f(), type.part(o), text(from), text(value),
                text(isKeyed ? value : o.output()), o.called(), o.returned(), o.isPending());
    }

    private static String text(Object value) {
        return Objects.toString(value, "");
    }

    private static Timed time(ProcessBuilder command, int mostSeconds)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        Process process = command.redirectOutput(Redirect.DISCARD).redirectError(Redirect.INHERIT)
                .start();
        boolean isDone = process.waitFor(mostSeconds, TimeUnit.SECONDS);
        double seconds = (System.nanoTime() - start) / 1e9;
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        int exitCode = process.destroyForcibly().waitFor();
        return new Timed(isDone ? exitCode : GAVE_UP, seconds);
    }

    private static double median(List<Timed> runs) {
        return Main.round(runs.stream().map(Timed::seconds).sorted().toList().get(runs.size() / 2));
    }
}
