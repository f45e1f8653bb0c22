package distsys.classroom.sandbox;

import distsys.run.ProcessTree;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * A process for one submission: its heap is capped, its output goes nowhere, and where the system allows it, it runs inside {@link Walls}.
 * It ends with the grader or before.
 */
final class Apart implements AutoCloseable {

    /**
     * How long an answer may take that does not end and takes no steps either. How much else the machine has to do, or that it stood still
     * for a while, is no fault of the submission: so it is not a clock that counts.
     *
     * @param busy processor time: the JDK's own code, which nothing else bounds
     * @param idle looks, a second apart, at which it had done next to nothing since the last one: it waits
     * @param whole for all calls of a submission together, busy and idle; a submission that exceeds it gets no mark
     */
    record Patience(Duration busy, int idle, Duration whole) {
        static final Patience DEFAULT = new Patience(Duration.ofSeconds(30), 60, Duration.ofMinutes(10));
        /** For the cells of a whole notebook, which bound themselves: see {@link Here}. */
        static final Patience DEFINING = new Patience(Duration.ofSeconds(180), 180, DEFAULT.whole);

        Patience withWhole(Duration all) {
            return new Patience(busy, idle, all);
        }

        /** After a call was ended: the same call will most likely come again for the next property. Our slowest call takes about a second. */
        Patience worn() {
            return new Patience(Duration.ofSeconds(Math.max(2, busy.toSeconds() / 2)), Math.max(2, idle / 10), whole);
        }
    }

    private static final Duration LOOK = Duration.ofSeconds(1), NEXT_TO_NOTHING = Duration.ofMillis(20);

    /**
     * 128 plus SIGHUP, SIGINT, SIGKILL and SIGTERM: a closed terminal, Ctrl-C, a machine that is out of memory, a scheduler. Some versions
     * of unshare(1) exit with 1 after a SIGKILL, so our own processes end with 0 even if they fail.
     */
    private static final Set<Integer> KILLED = Set.of(1, 129, 130, 137, 143);

    private static Path agent;
    private static Walls walls;

    private final Process process;
    private final Wire wire;
    private final Thread watchdog;
    private volatile Patience patience = Patience.DEFINING;
    private volatile boolean waiting;
    /** Which wait this is. */
    private volatile int waits;
    private volatile String cut = "";
    private boolean unreachable;
    /** Of the submission that it works for now; null if none. */
    private volatile Allowance allowance;

    private Apart(Process process) {
        this.process = process;
        var said = new FilterInputStream(process.getInputStream()) {
            @Override public int read(byte[] into, int from, int most) throws IOException {
                waits++;
                waiting = true;
                int count;
                try {
                    count = super.read(into, from, most);
                } finally {
                    waiting = false;
                }
                Allowance charged = allowance;
                if (charged != null) charged.received(Math.max(0, count));
                return isSpent(charged) ? -1 : count;
            }
        };
        var asked = new FilterOutputStream(process.getOutputStream()) {
            @Override public void write(byte[] bytes, int from, int length) throws IOException {
                try {
                    out.write(bytes, from, length);
                    out.flush();
                } catch (IOException closed) {
                    unreachable = true;
                    throw closed;
                }
            }
        };
        wire = Wire.ofGrader(new DataInputStream(new BufferedInputStream(said, 1 << 14)),
                new DataOutputStream(new BufferedOutputStream(asked, 1 << 14)));
        watchdog = Thread.ofVirtual().start(() -> {
            try {
                watch();
            } catch (InterruptedException finished) {
                // in time
            }
        });
    }

    private void watch() throws InterruptedException {
        int wait = -1, idle = 0;
        Duration atFirst = Duration.ZERO, before = Duration.ZERO;
        while (true) {
            Thread.sleep(LOOK);
            Duration now = Activity.processorTime(process), worked = now.minus(before);
            boolean isSameWait = waiting && wait == waits;
            boolean isBlocked = isSameWait && worked.compareTo(NEXT_TO_NOTHING) < 0 && !Activity.wantsToRun(process);
            Allowance charged = allowance;
            // Looks are counted, not the time between them: a laptop may have slept.
            if (charged != null && !worked.isNegative()) charged.used(isBlocked ? LOOK : worked);
            if (isSpent(charged)) return;
            if (!isSameWait) {
                wait = waits;
                idle = 0;
                atFirst = now;
            } else if (isBlocked) {
                idle++;
            }
            before = now;
            boolean busy = now.minus(atFirst).compareTo(patience.busy) >= 0;
            if (!busy && idle < patience.idle) continue;
            cut = busy ? "did not return within " + patience.busy.toSeconds()
                    + " seconds of processor time: does a stream, or another call of the JDK in it, never end?"
                    : "did not return within " + patience.idle + " seconds and did nothing meanwhile: what does it wait for?";
            process.destroyForcibly();
            return;
        }
    }

    /** Ends the process if its submission is past a limit. */
    private boolean isSpent(Allowance charged) {
        if (charged == null || charged.spent().isEmpty()) return false;
        cut = "was ended: the submission " + charged.spent() + ".";
        process.destroyForcibly();
        return true;
    }

    /** @param main what runs in it: {@link Child} or {@link Compiler} */
    static Apart start(Class<?> main) throws IOException {
        var command = new ArrayList<>(walls().prefix());
        command.addAll(java());
        command.add(main.getName());
        var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().removeIf(name -> !name.equals("PATH") && !name.equals("LANG") && !name.startsWith("LC_"));
        var apart = new Apart(builder.start());
        try {
            // Before a submission has a say, everything that goes wrong is ours.
            if (apart.wire.in().readInt() == Child.READY) return apart;
        } catch (IOException ended) {
            // told below
        }
        apart.close();
        throw new IOException("the process for a submission did not start: " + String.join(" ", java()));
    }

    private static List<String> java() throws IOException {
        return List.of(ProcessTree.JAVA.toString(), "-Xmx256m", "-Xss2m", "-XX:+UseSerialGC", "-XX:MaxMetaspaceSize=256m",
                "--illegal-native-access=deny",
                "-XX:ActiveProcessorCount=1", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-Xshare:auto", "-Djava.awt.headless=true",
                "-Duser.language=en", "-Duser.timezone=UTC", "-Dfile.encoding=UTF-8", "-ea:distsys...", "-ea:REPL...",
                "-javaagent:" + agent() + "=no-kernel", "-cp",
                Walls.joinedClassPath());
    }

    /** Whether this system can wall a process in. */
    static boolean hasWalls() throws IOException {
        return walls().isolate();
    }

    private static synchronized Walls walls() throws IOException {
        if (walls == null) walls = Walls.around(ProcessTree.JAVA, agent());
        return walls;
    }

    /** The jar that names the agent which counts steps: the library's own, or a stand-in where the library is a folder of classes. */
    private static synchronized Path agent() throws IOException {
        if (agent == null) {
            var manifest = new Manifest();
            manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
            manifest.getMainAttributes().putValue("Premain-Class", "distsys.kernel.Agent");
            manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
            agent = Files.createTempFile("distsys-agent", ".jar");
            agent.toFile().deleteOnExit();
            new JarOutputStream(Files.newOutputStream(agent), manifest).close();
        }
        return agent;
    }

    Wire wire() {
        return wire;
    }

    /** How patient to be from now on. */
    void be(Patience patience) {
        this.patience = patience;
    }

    /** Whose limits count from now on; null for nobody's. */
    void charge(Allowance submission) {
        allowance = submission;
    }

    /** Whether writing to it has failed, as it does if the process was killed between two calls. */
    boolean isUnreachable() {
        return unreachable;
    }

    /** What the call did that the watchdog ended, and the process with it; empty if it ended none. */
    String cut() {
        return cut;
    }

    /** The same, or why its {@link Sentry} has ended it. To be called when the line was closed. */
    String whyEnded() {
        try {
            if (!cut.isEmpty()) return cut;
            // It may only have closed its output. Then the watchdog ends it, by the same limits as a call that doesn't return.
            waiting = true;
            int code = process.waitFor();
            if (!cut.isEmpty()) return cut;
            if (KILLED.contains(code) && allowance != null) allowance.killed();
            return Sentry.reason(code);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return cut;
        }
    }

    @Override public void close() {
        watchdog.interrupt();
        ProcessTree.killAndWait(process);
    }
}
