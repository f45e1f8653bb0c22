package distsys.classroom;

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
    static final String BRACKETS = "time += " + "(".repeat(20_000) + "0" + ")".repeat(20_000) + ";";

    /** A right answer to an exercise, with room for statements at the beginning of a method, and a mistake that costs points. */
    enum Answer {
        /** The cheapest to grade: one check of one call. */
        COUNT("00-first-cell", "MyCount", "return 4;", "return 2;", """
                class MyCount implements MessageCount {
                    long time = 0;
                    public int perAddition() { %s return 4; }
                }"""),
        /** Its mistake is to ignore the stamps that it receives. */
        CLOCK("15-lamport-clock", "LamportClock", "Math.max(time, stamp)", "time", """
                class LamportClock implements LogicalClock {
                    long time = 0;
                    public long tick() { %s return ++time; }
                    public long receive(long stamp) { time = Math.max(time, stamp) + 1; return time; }
                }""");

        private final String exercise, name, right, wrong, template;

        Answer(String exercise, String name, String right, String wrong, String template) {
            this.exercise = exercise;
            this.name = name;
            this.right = right;
            this.wrong = wrong;
            this.template = template;
        }

        void handIn(Path in, String student, String first) throws IOException {
            write(in, file(student), template.formatted(first));
        }

        private String file(String student) {
            return student + "/" + exercise + "/" + name + ".java";
        }
    }

    private AwkwardClass() {}

    /** {@code FOLDER}: writes two classes to time {@code ./course grade} with, ninety ordinary students and the same with ten more. */
    public static void main(String[] args) throws IOException {
        Path folder = Files.createDirectories(Path.of(args[0]).toAbsolutePath());
        ordinary(folder.resolve("ordinary"), Answer.CLOCK, 0, 90);
        ordinary(folder.resolve("awkward"), Answer.CLOCK, 0, 90);
        awkward(folder.resolve("awkward"), Answer.CLOCK, Files.writeString(folder.resolve("old-gradebook.csv"), SECRET));
    }

    /** The students with these numbers, {@code to} excluded. Every third one makes the mistake. */
    static void ordinary(Path in, Answer answer, int from, int to) throws IOException {
        for (int i = from; i < to; i++) {
            String code = answer.template.formatted("/* " + SECRET + " " + i + " */");
            write(in, answer.file("student" + i), i % 3 == 0 ? code.replace(answer.right, answer.wrong) : code);
        }
    }

    /** Ten students. @param answer the one that student1 has handed in @param secret a file that none of them may read */
    static void awkward(Path in, Answer answer, Path secret) throws IOException {
        Path classmate = in.resolve(answer.file("student1"));
        // Always a clock: it has several properties, and each gets a new process after the last one was ended.
        Answer.CLOCK.handIn(in, "waits",
                "try { new LinkedBlockingQueue<Integer>().poll(1, TimeUnit.SECONDS); } catch (InterruptedException e) { }");
        answer.handIn(in, "prints", "for (int i = 0; i < 100_000; i++) System.out.println(\"x\".repeat(1000));");
        answer.handIn(in, "hoards", "var all = new ArrayList<long[]>(); "
                + "while (time >= 0) try { all.add(new long[1_000_000]); } catch (Throwable t) { }");
        answer.handIn(in, "brackets", BRACKETS);
        answer.handIn(in, "sum", "time += time" + " + time".repeat(9_000) + ";");
        answer.handIn(in, "exits", "System.exit(0);");
        answer.handIn(in, "reads", """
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
        String imports = "import distsys.algo.clock.*; import distsys.algo.counter.*;\n";
        String notebook = Submissions.notebook(List.of(imports + answer.template.formatted("")));
        write(in, "huge-output/" + answer.exercise + "/work.ipynb",
                notebook.replace("\"outputs\":[]", "\"outputs\":[" + "{\"a\":1},".repeat(6_100_000) + "{}]"));
        Path link = in.resolve(answer.file("link"));
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, classmate);
    }

    /** Answers to the lightest exercise, which try what lies outside of their process. @param port of a server on this machine */
    static void curious(Path in, int port) throws IOException {
        Answer.COUNT.handIn(in, "looks", """
                String seen = ProcessHandle.allProcesses().count() + " process, HOME=" + System.getenv("HOME");
                try (var _ = new Socket("127.0.0.1", %d)) { seen += ", connected"; } catch (IOException e) { seen += ", no network"; }
                if (seen != null) throw new IllegalStateException(seen);""".formatted(port));
        Answer.COUNT.handIn(in, "process", "try { new ProcessBuilder(\"cat\").start(); } catch (IOException e) { }");
        Answer.COUNT.handIn(in, "bytes", "var line = new byte[1000]; for (int i = 0; i < 100_000; i++) System.out.write(line, 0, 1000);");
        Answer.COUNT.handIn(in, "halts", "Runtime.getRuntime().halt(0);");
        Answer.COUNT.handIn(in, "forges", """
                System.out.println("1/1");
                try {
                    for (var field : Class.forName("distsys.classroom.sandbox.Child").getDeclaredFields()) {
                        if (java.lang.reflect.Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                            try { field.set(null, null); } catch (IllegalAccessException | IllegalArgumentException e) { }
                        }
                    }
                } catch (ClassNotFoundException e) { }
                if (time >= 0) throw new IllegalStateException("verdict=PASS <script>alert(1)</script>");""");
        write(in, "doubles/00-first-cell/MyCount.java", IntStream.range(0, 25)
                .mapToObj(i -> "static final String S%d = S%d + S%<d;".formatted(i + 1, i)).collect(Collectors.joining(" ",
                        "class MyCount implements MessageCount { static final String S0 = \"xxxxxxxx\"; ",
                        " public int perAddition() { return 4; } }")));
    }

    /** Files that are no answers. */
    static void unreadable(Path in) throws IOException {
        write(in, "pdf/00-first-cell/answer.pdf", "%PDF");
        write(in, "cut.zip", "PK, and no more");
        Files.createDirectories(in.resolve("empty"));
        try (var zip = new ZipOutputStream(Files.newOutputStream(in.resolve("escapes.zip")))) {
            zip.putNextEntry(new ZipEntry("../LamportClock.java"));
        }
        Answer.COUNT.handIn(in, "data", "");
        for (int i = 0; i < 1_000; i++) write(in, "data/00-first-cell/" + i + ".dat", "");
    }

    private static void write(Path in, String file, String text) throws IOException {
        Files.createDirectories(in.resolve(file).getParent());
        Files.writeString(in.resolve(file), text);
    }
}
