package distsys.run.maelstrom;

import static java.nio.charset.StandardCharsets.UTF_8;

import distsys.run.ProcessTree;
import distsys.run.program.Language;
import distsys.run.program.Launch;
import distsys.trace.Times;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** One process that speaks the protocol of docs/lock-step.md. One thread steps it, and another watches that each step ends. */
final class SteppedProcess {

    /**
     * @param wakeAt         the next timer, in nanoseconds since 1970; 0 if there is none
     * @param failure        why the run cannot go on, to follow the node's name; empty if it can
     * @param cannotSimulate whether the failure is a limit of the simulator, and may not happen in real time
     */
    record Step(List<Spoken> messages, List<String> stderr, long wakeAt, String failure, boolean cannotSimulate) {}

    /** Why the watching thread has stopped a step. */
    private enum Stop { BUSY, BLOCKED, FLOODS_STDERR, CLOSED_STDOUT }

    private static final int MOST_LINES = 100_000, MOST_WRITTEN = 64 << 20, MOST_LOGGED = 8 << 20;
    /** Says that the program polls in this step, and so would be put to sleep if it were given enough CPU time. */
    private static final String POLLING = "@polling";
    private static final String LOG_FLOOD = "floods stderr: more than " + (MOST_LOGGED >> 20) + " MB without waiting for anything";

    /** For this many samples, a process is asked for its stack before it is killed. Go answers only while the node's code is running. */
    private static final int DUMP_SAMPLES = 40;

    private final ProcessGroup group;
    private final Process process;
    private final Language language;
    /** A file, unlike a pipe, never blocks the program, and holds all that a step has logged by the time the step ends. */
    private final File log;
    private final InputStream logInput;
    private final Lines stdout, stderr;
    /** Removed from stack traces, because it is a temporary folder and stderr counts in the digest. Empty if there is no launcher. */
    private final String launcherFolder;
    /** Odd while a step is running. */
    private volatile long phase;
    private volatile long logged;
    private volatile boolean stdoutClosed;
    /** Null until a step is stopped. */
    private volatile Stop stop;
    /** The limit that the stopped step has reached, and the size of the log in bytes at that moment. */
    private volatile Duration exceeded;
    private volatile long loggedAtStop;
    private boolean hasPolled;
    private long watchedPhase, samples, cpuAtStart, cpuAtLastCheck;

    SteppedProcess(Launch launch, Path folder, String name, long seed, long time) throws IOException {
        launcherFolder = launch.command().stream().filter(word -> word.matches("/.*/lockstep\\.\\w+"))
                .map(word -> Path.of(word).getParent() + "/").findFirst().orElse("");
        log = folder.resolve("." + name + ".stderr").toFile();
        var builder = new ProcessBuilder(launch.command()).directory(folder.toFile()).redirectError(log);
        builder.environment().clear();                                  // it is an input, and would differ from shell to shell
        // At most 2^32 - 1: https://docs.python.org/3/using/cmdline.html#envvar-PYTHONHASHSEED
        builder.environment().put("PYTHONHASHSEED", Long.toString(seed >>> 32));
        builder.environment().put("TZ", "UTC");
        builder.environment().put(FileDisk.VARIABLE, name + ".disk");
        builder.environment().putAll(launch.environment());
        log.createNewFile();
        logInput = new FileInputStream(log);
        language = launch.language();
        group = ProcessGroup.start(builder);
        process = group.leader();
        stdout = new Lines(process.getInputStream());
        stderr = new Lines(logInput);
        write(seed + " " + time);
    }

    private void write(String line) {
        try {
            process.getOutputStream().write((line + "\n").getBytes(UTF_8));
            process.getOutputStream().flush();
        } catch (IOException exited) {
            // Its output says why.
        }
    }

    /** Runs the program until it waits again. The line is a message, or empty for a timer. */
    Step step(long time, String line) {
        phase++;
        hasPolled = false;
        try {
            write(time + " " + line);
            Step step = read();
            return stop == null ? step : stopped();
        } catch (IOException e) {
            return stop == null ? failed("cannot be read from: " + e.getMessage()) : stopped();
        } finally {
            phase++;
        }
    }

    private Step read() throws IOException {
        var messages = new ArrayList<Spoken>();
        long lines = 0, written = 0;
        for (byte[] bytes = stdout.next(); bytes != null; bytes = stdout.next()) {
            if (!stdout.isEnded() && bytes.length < Lines.LONGEST) break;
            var line = new String(bytes, UTF_8);
            if (line.equals(POLLING) && !hasPolled) {
                hasPolled = true;
                continue;
            }
            if (line.startsWith("@")) return finished(messages, line);
            if (line.startsWith("!") && line.length() > 1) return refused(line.substring(1).replaceAll("\\p{Cntrl}|\\.$", ""));
            written += bytes.length;
            if (++lines > MOST_LINES || written > MOST_WRITTEN) return flooded(messages);
            if (line.isBlank()) continue;
            messages.add(Spoken.of(bytes, line.stripLeading()));
            if (messages.getLast().json() == null) return failed(messages.getLast().wrong());
        }
        stdoutClosed = true;
        int code = ProcessTree.awaitExit(process);
        List<String> last = newLog();
        return last == null ? failed(LOG_FLOOD) : new Step(List.of(), last, 0, KnownErrors.exit(code, last), false);
    }

    private Step flooded(List<Spoken> messages) {
        String why = "floods stdout: it keeps writing and never waits";
        if (messages.isEmpty()) return failed(why);
        return failed(why + "; its last message was " + Spoken.shown(messages.getLast().json().toString())
                + (language == Language.GO ? "; if that is a retry, check that each attempt gets a new context" : ""));
    }

    private Step finished(List<Spoken> messages, String end) throws IOException {
        List<String> lines = newLog();
        try {
            return lines == null ? failed(LOG_FLOOD) : new Step(messages, lines, Long.parseLong(end.substring(1).strip()), "", false);
        } catch (NumberFormatException e) {
            return failed("must end a step with @ and a time in nanoseconds, not with " + Spoken.shown(end));
        }
    }

    /** Without stderr: how far a running program has got with that is a matter of timing, and a failure must repeat exactly. */
    private static Step failed(String why) {
        return new Step(List.of(), List.of(), 0, why, false);
    }

    private static Step refused(String why) {
        return new Step(List.of(), List.of(), 0, why, true);
    }

    private Step stopped() {
        return switch (stop) {
            case FLOODS_STDERR -> failed(LOG_FLOOD);
            case CLOSED_STDOUT -> failed("closed its stdout but kept running, so it cannot send messages");
            case BUSY -> {
                StackDump dump = stackDump();
                String why = "is in a busy loop" + dump.where() + ": it computed for " + Times.text(exceeded) + " without waiting; "
                        + (hasPolled ? "look for an endless loop, let it sleep between polls, or run it in real time" : dump.advice());
                yield dump.isOnlyThread() && !hasPolled ? failed(why) : refused(why);
            }
            case BLOCKED -> refused("is blocked" + stackDump().where() + ": it waited for " + Times.text(exceeded)
                    + " on something outside the simulation, such as a socket or another process"
                    + (phase == 1 && language == Language.OTHER ? ", or it does not speak the lock-step protocol" : ""));
        };
    }

    private StackDump stackDump() {
        try (var in = new FileInputStream(log)) {
            in.skipNBytes(loggedAtStop);
            StackDump dump = StackDump.of(language, new String(in.readNBytes(MOST_LOGGED), UTF_8).lines().toList());
            Path chain = log.toPath().resolveSibling("." + process.pid() + ".stack");       // see lockstep-microtasks.cjs
            return dump.places().isEmpty() && Files.exists(chain) ? StackDump.of(language, Files.readAllLines(chain)) : dump;
        } catch (IOException deleted) {
            return StackDump.of(language, List.of());
        }
    }

    /** What was logged since the last step; null if it is a flood. */
    private List<String> newLog() throws IOException {
        var lines = new ArrayList<String>();
        long before = logged;
        for (byte[] line = stderr.next(); line != null; line = stderr.next()) {
            logged += line.length + 1;
            if (logged - before > MOST_LOGGED) return null;
            var text = new String(line, UTF_8);
            lines.add(launcherFolder.isEmpty() ? text : text.replace(launcherFolder, ""));
        }
        return lines;
    }

    /**
     * Stops the process if its step does not end. Samples are counted and work is measured in CPU time, so neither a busy machine nor a
     * suspended one is blamed on the program.
     *
     * @throws IllegalArgumentException if even killing it has not ended the step
     */
    void sample(LockStep.Patience patience) {
        long now = phase;
        samples = now == watchedPhase && now % 2 == 1 ? samples + 1 : 0;
        watchedPhase = now;
        if (samples == 0) return;
        if (stop != null) {
            keepStopping();
            return;
        }
        long cpu = ProcessTree.family(process).stream()
                .mapToLong(each -> each.info().totalCpuDuration().orElse(Duration.ZERO).toMillis()).sum();
        if (samples == 1) {
            cpuAtStart = cpu;
            cpuAtLastCheck = cpu;
        } else if (log.length() - logged > MOST_LOGGED) {
            abort(Stop.FLOODS_STDERR, Duration.ZERO);
        } else if (cpu - cpuAtStart >= patience.cpu().toMillis()) {
            abort(Stop.BUSY, patience.cpu());
        } else if (samples % (patience.idle().toMillis() / LockStep.SAMPLE_MILLIS) == 0) {
            if (cpu - cpuAtLastCheck <= patience.idle().toMillis() / 200) abort(Stop.BLOCKED, patience.idle());
            cpuAtLastCheck = cpu;
        }
    }

    private void abort(Stop why, Duration limit) {
        exceeded = limit;
        loggedAtStop = log.length();
        stop = stdoutClosed ? Stop.CLOSED_STDOUT : why;
        samples = 0;
        keepStopping();
    }

    private void keepStopping() {
        String signal = stop == Stop.BUSY || stop == Stop.BLOCKED ? StackDump.signal(language) : "";
        if (signal.isEmpty() || samples >= DUMP_SAMPLES) kill();
        else if (samples == 0 || language == Language.GO) group.signal(signal);
        if (samples * LockStep.SAMPLE_MILLIS >= LockStep.Patience.DEFAULT.idle().toMillis()) {
            throw new IllegalArgumentException("the node left a background process that holds its stdout, which cannot be simulated");
        }
    }

    /** Kills it and what it has started, and waits until it is gone. Any thread may call this. */
    void kill() {
        group.kill();
        ProcessTree.awaitExit(process);
        try {
            logInput.close();
        } catch (IOException e) {
            // It was only read, so nothing is lost.
        }
    }
}
