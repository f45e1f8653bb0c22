package distsys.wild;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is known on disk of the processes that this one started, so that the next one can end them if it was killed. A process is known
 * by its id and the time of its start, for ids are used again; never by its name.
 */
final class Leftovers {

    /** Linux counts a process's start from that of the machine, which it knows only to the second, and anew after the clock was set. */
    private static final Duration PRECISION = Duration.ofSeconds(2);

    private final Path folder;

    Leftovers(Path folder) {
        this.folder = folder;
    }

    /** Remembers a process whose owner is this one. */
    void remember(ProcessHandle process) throws IOException {
        remember(process, ProcessHandle.current());
    }

    void remember(ProcessHandle process, ProcessHandle owner) throws IOException {
        Files.createDirectories(folder);
        Files.writeString(folder.resolve(Long.toString(process.pid())), id(process) + "\n" + id(owner) + "\n");
    }

    /** Forgets a process that has ended. */
    void forget(ProcessHandle process) throws IOException {
        Files.deleteIfExists(folder.resolve(Long.toString(process.pid())));
    }

    /** Ends all whose owner is no more; how many there were. Those of another notebook that still runs are left alone. */
    int end() throws IOException {
        if (!Files.isDirectory(folder)) return 0;
        int ended = 0;
        try (Stream<Path> notes = Files.list(folder)) {
            for (Path note : notes.toList()) {
                List<String> ids = Files.readAllLines(note);
                if (ids.size() == 2 && find(ids.get(1)).isPresent()) continue;
                Optional<ProcessHandle> left = ids.isEmpty() ? Optional.empty() : find(ids.getFirst());
                if (left.isPresent() && left.get().destroyForcibly()) ended++;
                Files.deleteIfExists(note);
            }
        }
        return ended;
    }

    private static String id(ProcessHandle process) {
        return process.pid() + " " + process.info().startInstant().orElse(Instant.EPOCH).toEpochMilli();
    }

    /** The process that was noted so, if it still runs. */
    private static Optional<ProcessHandle> find(String id) {
        String[] parts = id.split(" ");
        if (parts.length != 2 || !(parts[0] + parts[1]).matches("\\d+")) return Optional.empty();
        Instant start = Instant.ofEpochMilli(Long.parseLong(parts[1]));
        return ProcessHandle.of(Long.parseLong(parts[0])).filter(ProcessHandle::isAlive).filter(p -> p.info().startInstant()
                .filter(now -> Duration.between(start, now).abs().compareTo(PRECISION) <= 0).isPresent());
    }
}
