package distsys.classroom.sandbox;

import distsys.run.ProcessTree;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** What the system says about a process and its descendants. */
final class Activity {

    /** Running or waiting for a core, waiting for the disk, stopped: see proc_pid_stat(5). */
    private static final String NOT_ASLEEP = "RDTt";

    private Activity() {}

    static Duration processorTime(Process process) {
        return ProcessTree.family(process).stream()
                .map(each -> each.info().totalCpuDuration().orElse(Duration.ZERO))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /**
     * Whether some thread would be working if the machine let it. This tells a starved process from
     * a blocked one. It is always false on a system without {@code /proc}.
     */
    static boolean wantsToRun(Process process) {
        return ProcessTree.family(process).stream().anyMatch(each -> {
            try (Stream<Path> threads = Files.list(Path.of("/proc/" + each.pid() + "/task"))) {
                return threads.anyMatch(Activity::isAwake);
            } catch (IOException | UncheckedIOException ended) {
                return false;
            }
        });
    }

    private static boolean isAwake(Path thread) {
        try {
            // The state follows the thread's name, which may itself contain brackets.
            String stat = Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1);
            return NOT_ASLEEP.indexOf(stat.charAt(stat.lastIndexOf(')') + 2)) >= 0;
        } catch (IOException | IndexOutOfBoundsException ended) {
            return false;
        }
    }
}
