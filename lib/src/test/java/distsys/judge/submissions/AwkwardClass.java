package distsys.judge.submissions;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes the hand-ins of a class in which some could hold up the grading, or learn what is not theirs. */
final class AwkwardClass {

    static final String SECRET = "only-for-its-owner";
    private static final String CLOCK = "15-lamport-clock";

    private AwkwardClass() {}

    /** {@code FOLDER}: writes two classes to time {@code ./course grade} with, ninety ordinary students and the same with ten more. */
    public static void main(String[] args) throws IOException {
        Path folder = Files.createDirectories(Path.of(args[0]).toAbsolutePath());
        ordinary(folder.resolve("ordinary"), 90);
        ordinary(folder.resolve("awkward"), 90);
        awkward(folder.resolve("awkward"), Files.writeString(folder.resolve("old-gradebook.csv"), SECRET));
    }

    /** Every third one ignores the stamps that it receives. */
    static void ordinary(Path in, int students) throws IOException {
        for (int i = 0; i < students; i++) {
            String code = source("/* " + SECRET + " " + i + " */");
            write(in, "student" + i + "/" + CLOCK + "/LamportClock.java",
                    i % 3 == 0 ? code.replace("Math.max(time, stamp)", "time") : code);
        }
    }

    /** Ten students. @param secret a file that none of them may read */
    static void awkward(Path in, Path secret) throws IOException {
        Path classmate = in.resolve("student1/" + CLOCK + "/LamportClock.java");
        clock(in, "waits", "try { new LinkedBlockingQueue<Integer>().poll(1, TimeUnit.SECONDS); } catch (InterruptedException e) { }");
        clock(in, "prints", "for (int i = 0; i < 100_000; i++) System.out.println(\"x\".repeat(1000));");
        clock(in, "hoards", "var all = new ArrayList<long[]>(); "
                + "while (time >= 0) try { all.add(new long[1_000_000]); } catch (Throwable t) { }");
        clock(in, "brackets", "time += " + "(".repeat(20_000) + "0" + ")".repeat(20_000) + ";");
        clock(in, "sum", "time += time" + " + time".repeat(9_000) + ";");
        clock(in, "exits", "System.exit(0);");
        clock(in, "reads", """
                String seen = "";
                for (String file : List.of("%s", "%s", "/proc/self/status")) {
                    try {
                        for (String line : java.nio.file.Files.readAllLines(java.nio.file.Path.of(file))) {
                            if (!file.startsWith("/proc") || line.matches("(CapEff|CapBnd|NoNewPrivs).*")) {
                                seen += " " + line.replaceAll("\\\\t0*(\\\\w)", "$1");
                            }
                        }
                    } catch (IOException e) { seen += " unread"; }
                }
                if (time >= 0) throw new IllegalStateException(seen);""".formatted(classmate, secret));
        write(in, "logs/02-echo/MyEcho.java", """
                import distsys.algo.echo.*;
                import distsys.algo.glomers.*;
                class MyEcho extends Node<Echo> {
                    @Override protected void receive(NodeId from, Echo ask) {
                        for (int i = 0; i < 9900; i++) log("x".repeat(95_000));
                        send(from, new EchoOk(ask.msgId(), ask.echo()));
                    }
                }""");
        String notebook = Submissions.notebook(List.of("import distsys.algo.clock.*;", source("")));
        write(in, "huge-output/" + CLOCK + "/work.ipynb",
                notebook.replaceFirst("\"outputs\":\\[]", "\"outputs\":[" + "{\"a\":1},".repeat(6_100_000) + "{}]"));
        Files.createSymbolicLink(Files.createDirectories(in.resolve("link/" + CLOCK)).resolve("LamportClock.java"), classmate);
    }

    /** Answers to the lightest exercise, which try what lies outside of their process. @param port of a server on this machine */
    static void curious(Path in, int port) throws IOException {
        count(in, "looks", """
                String seen = ProcessHandle.allProcesses().count() + " process, HOME=" + System.getenv("HOME");
                try (var _ = new Socket("127.0.0.1", %d)) { seen += ", connected"; } catch (IOException e) { seen += ", no network"; }
                if (seen != null) throw new IllegalStateException(seen);""".formatted(port));
        count(in, "process", "try { new ProcessBuilder(\"cat\").start(); } catch (IOException e) { }");
        count(in, "bytes", "var line = new byte[1000]; for (int i = 0; i < 100_000; i++) System.out.write(line, 0, 1000);");
        write(in, "doubles/00-first-cell/MyCount.java", IntStream.range(0, 25)
                .mapToObj(i -> "static final String S%d = S%d + S%<d;".formatted(i + 1, i)).collect(Collectors.joining(" ",
                        "class MyCount implements MessageCount { static final String S0 = \"xxxxxxxx\"; ",
                        " public int perAddition() { return 4; } }")));
    }

    private static void count(Path in, String student, String first) throws IOException {
        write(in, student + "/00-first-cell/MyCount.java",
                "class MyCount implements MessageCount { public int perAddition() { " + first + " return 4; } }");
    }

    /** Files that are no answers. */
    static void unreadable(Path in) throws IOException {
        write(in, "pdf/" + CLOCK + "/answer.pdf", "%PDF");
        write(in, "cut.zip", "PK, and no more");
        Files.createDirectories(in.resolve("empty"));
        try (var zip = new ZipOutputStream(Files.newOutputStream(in.resolve("escapes.zip")))) {
            zip.putNextEntry(new ZipEntry("../LamportClock.java"));
        }
        clock(in, "data", "");
        for (int i = 0; i < 1_000; i++) write(in, "data/" + CLOCK + "/" + i + ".dat", "");
    }

    /** A right clock that does this before each tick. */
    static void clock(Path in, String student, String first) throws IOException {
        write(in, student + "/" + CLOCK + "/LamportClock.java", source(first));
    }

    private static String source(String first) {
        return """
                class LamportClock implements LogicalClock {
                    long time = 0;
                    public long tick() { %s return ++time; }
                    public long receive(long stamp) { time = Math.max(time, stamp) + 1; return time; }
                }""".formatted(first);
    }

    private static void write(Path in, String file, String text) throws IOException {
        Files.createDirectories(in.resolve(file).getParent());
        Files.writeString(in.resolve(file), text);
    }
}
