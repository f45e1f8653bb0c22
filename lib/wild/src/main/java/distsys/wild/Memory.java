package distsys.wild;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/**
 * The memory that a real system can have here. A container that exceeds its limit loses a process without a word, often the notebook's
 * kernel, so a system asks before it starts.
 *
 * @param limit in MB (10<sup>6</sup> bytes): the container's, or else all that the machine has
 * @param used  in MB: what notebooks and their server occupy already
 */
record Memory(long limit, long used) {

    private static final long MEGABYTE = 1_000_000;
    /** One kernel and its server, in MB: docs/hub.md, "What it needs". */
    private static final long NOTEBOOK = 500;

    /** As it is now, for a process with these variables. */
    static Memory here(Map<String, String> environment) {
        // It knows a container's limit (see its Javadoc). Its free memory is of no use, because cached files count as used.
        long bytes = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
        // A hub's limit in bytes: https://jupyterhub.readthedocs.io/en/stable/reference/spawners.html#memory-limits-guarantees
        String announced = environment.getOrDefault("MEM_LIMIT", "");
        if (announced.matches("[1-9]\\d{0,17}")) bytes = Math.min(bytes, Long.parseLong(announced));
        return new Memory(bytes / MEGABYTE, Math.max(NOTEBOOK, occupied(Path.of("/"))));
    }

    /**
     * The MB that this process's control group occupies, without cached files; 0 where the system doesn't say. The files are described in
     * <a href="https://docs.kernel.org/admin-guide/cgroup-v2.html">cgroup v2</a> and
     * <a href="https://docs.kernel.org/admin-guide/cgroup-v1/memory.html">v1</a>.
     *
     * @param root the folder that holds {@code proc} and {@code sys}
     */
    static long occupied(Path root) {
        try {
            for (String line : Files.readAllLines(root.resolve("proc/self/cgroup"))) {
                String[] fields = line.split(":", 3);                     // number, controllers (none in v2), group
                if (fields.length < 3 || !fields[1].matches("|memory")) continue;
                Path top = root.resolve("sys/fs/cgroup").resolve(fields[1]), own = Path.of(top.toString(), fields[2]);
                Path file = (Files.isDirectory(own) ? own : top).resolve("memory.stat");    // a container may see its group at the top
                if (!Files.exists(file)) continue;
                for (String entry : Files.readAllLines(file)) {
                    if (entry.matches("(anon|total_rss) \\d{1,18}")) return Long.parseLong(entry.split(" ")[1]) / MEGABYTE;
                }
            }
            return 0;
        } catch (IOException notLinux) {
            return 0;
        }
    }

    /** @throws Missing if that many more MB don't fit */
    void fit(long megabytes) throws Missing {
        if (used + megabytes <= limit) return;
        throw new Missing(String.format(Locale.ROOT, "it needs about %,d MB of memory, but only %,d of the %,d MB here are free",
                megabytes, Math.max(0, limit - used), limit));
    }
}
