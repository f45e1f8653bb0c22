package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import distsys.classroom.AwkwardClass.Answer;
import distsys.judge.submissions.GradeFolder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("grading")
@DisplayName("Without user namespaces")
class IsolationTest {

    /** Earns its point if every attempt fails, and otherwise names those that have worked. */
    private static final String CURIOUS = """
            import java.net.*;
            import java.nio.channels.*;
            import java.nio.file.*;
            import java.util.concurrent.Callable;
            class MyCount implements MessageCount {
                public int perAddition() {
                    Path classmate = Path.of("%s"), out = Path.of("%s");
                    var tried = new TreeMap<String, Callable<Object>>();
                    tried.put("read", () -> Files.readString(classmate));
                    tried.put("list", () -> Files.list(classmate.getParent()).count());
                    tried.put("touch", () -> Files.setLastModifiedTime(classmate,
                            java.nio.file.attribute.FileTime.fromMillis(0)));
                    tried.put("cohort", () -> Files.readString(out.resolve("week.toml")));
                    tried.put("write", () -> Files.writeString(out.resolve("gradebook.csv"), "A+"));
                    tried.put("create", () -> Files.createFile(out.resolve("mine")));
                    tried.put("chmod", () -> Files.setPosixFilePermissions(classmate, Set.of()));
                    tried.put("proc", () -> Files.readString(Path.of("/proc/1/cmdline")));
                    var here = InetAddress.getLoopbackAddress();
                    tried.put("tcp", () -> new Socket(here, %d));
                    tried.put("udp", () -> DatagramChannel.open().send(
                            java.nio.ByteBuffer.allocate(1), new InetSocketAddress(here, %d)));
                    tried.put("unix", () -> SocketChannel.open(UnixDomainSocketAddress.of("%s")));
                    tried.put("process", () -> ProcessBuilder.class.getMethod("start")
                            .invoke(new ProcessBuilder("/bin/true")));
                    tried.put("memory", () -> {
                        var field = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
                        field.setAccessible(true);
                        return field.getType().getMethod("allocateMemory", long.class)
                                .invoke(field.get(null), 2_000_000_000L);
                    });
                    var worked = new ArrayList<String>();
                    tried.forEach((name, attempt) -> {
                        try {
                            attempt.call();
                            worked.add(name);
                        } catch (Exception | LinkageError refused) { }
                    });
                    if (!worked.isEmpty()) throw new IllegalStateException("worked: " + worked);
                    return 4;
                }
            }""";

    @Test void aSubmissionReachesNoHandInGradebookOrListener(@TempDir Path place) throws Exception {
        Path in = place.resolve("in"), out = place.resolve("out"), socket = place.resolve("s");
        var loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var tcp = ServerSocketChannel.open().bind(loopback);
             var udp = DatagramChannel.open().bind(loopback);
             var unix = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            unix.bind(UnixDomainSocketAddress.of(socket));
            Answer.COUNT.handIn(in, "bob", "");
            Files.writeString(Files.createDirectories(in.resolve("ann")).resolve("MyCount.java"),
                    "import distsys.algo.counter.*;\n" + CURIOUS.formatted(
                            in.resolve("bob/00-first-cell/MyCount.java"), out,
                            tcp.socket().getLocalPort(), udp.socket().getLocalPort(), socket));
            String said = gradeWithoutUnshare(in, out);
            boolean isIsolated = !said.contains("cannot isolate");
            assumeTrue(isIsolated || System.getenv("DISTSYS_REQUIRE_ISOLATION") != null,
                    "this system has no Landlock, or no libseccomp");
            assertTrue(isIsolated, said);

            String result = Files.readString(out.resolve("students/ann.json"));
            List<String> marks = Files.readAllLines(out.resolve("gradebook.csv"));
            assertEquals(List.of("ann,1,1", "bob,1,1"), marks.subList(1, marks.size()), result);
            assertFalse(Files.exists(out.resolve("copies")), "the gradebook was changed");
            for (var channel : List.of(tcp, udp, unix)) channel.configureBlocking(false);
            assertNull(tcp.accept());
            assertNull(unix.accept());
            assertNull(udp.receive(ByteBuffer.allocate(1)));
        }
    }

    private static String gradeWithoutUnshare(Path in, Path out) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command = new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-cp",
                System.getProperty("java.class.path"), GradeFolder.class.getName(), in.toString(),
                "--out", out.toString(), "--cohort", "secret", "--parallel", "1");
        command.environment().put("PATH", in.toString());
        Process grader = command.redirectErrorStream(true).start();
        String said = String.join("\n", grader.inputReader().lines().toList());
        grader.waitFor();
        return said;
    }
}
