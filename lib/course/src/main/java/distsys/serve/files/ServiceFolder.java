package distsys.serve.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import distsys.run.Folders;
import distsys.serve.wire.Ids;
import distsys.serve.wire.KnownTypes;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Where a service keeps its secrets, its code, and a folder for each server: docs/serve.md. */
public record ServiceFolder(Path path) {

    static final String START_OVER = "erase the whole cluster's data with --reset";
    /** Ends the sentence about a server whose data is lost, and by which the launcher knows to go on without it. */
    public static final String CANNOT_REJOIN = "cannot rejoin; the cluster serves while a majority is intact, or you can " + START_OVER;
    /** Marks the folder as ours. Whoever runs the whole cluster locks this file. */
    private static final String MARK = "distsys-service";
    private static final String LOCAL = ", local";
    private static final String KEY = "peers.key";

    public ServiceFolder {
        path = path.toAbsolutePath().normalize();
    }

    public Path server(int index) {
        return path.resolve("n" + index);
    }

    public Path programs() {
        return path.resolve("programs");
    }

    public Path password() {
        return path.resolve("password");
    }

    public Path key() {
        return path.resolve(KEY);
    }

    public boolean exists() {
        return Files.exists(path.resolve(MARK));
    }

    /** Creates the folder if necessary, for its owner alone. It refuses one that holds other files. */
    public void create() throws IOException {
        if (Files.isRegularFile(path)) throw new IOException(path + " is a file, not a folder");
        if (!Set.of(KEY).containsAll(namesIn(path)) && !exists()) {
            throw new IOException(path + " holds other files; give the service a new folder");
        }
        try {
            Files.createDirectories(path);
            if (!exists()) Files.write(path.resolve(MARK), new byte[0]);
            Files.createDirectories(programs());
        } catch (IOException cause) {
            throw cannotWrite(path, cause);
        }
        restrict(path, "rwx------");
    }

    /** Some file systems, such as a Windows drive under WSL, silently ignore permissions. */
    static void restrict(Path file, String permissions) throws IOException {
        var wanted = PosixFilePermissions.fromString(permissions);
        Files.setPosixFilePermissions(file, wanted);
        if (!Files.getPosixFilePermissions(file).equals(wanted)) {
            throw new IOException(file + " cannot be made private; choose a folder on another file system");
        }
    }

    /** Reserves the folder until the result is closed or the process ends. No server may be running. */
    public Closeable lock() throws IOException {
        boolean isIdle = true;
        for (int index = 0; index < Ids.MAX_SERVERS; index++) isIdle &= !isRunning(index);
        FileChannel lock = isIdle ? tryLock(path.resolve(MARK)) : null;
        if (lock == null) throw new IOException(path + " is in use by a running service; stop that one first");
        return lock;
    }

    /** The same for one server's folder, which must exist. */
    public Closeable lock(int index) throws IOException {
        FileChannel lock = tryLock(server(index).resolve("lock"));
        if (lock == null) throw new IOException(server(index) + " is in use: n" + index + " is already running");
        return lock;
    }

    public boolean isRunning(int index) throws IOException {
        Path file = server(index).resolve("lock");
        if (!Files.isWritable(file)) return false;
        try (FileChannel lock = tryLock(file)) {
            return lock == null;
        }
    }

    private static FileChannel tryLock(Path file) throws IOException {
        var channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (channel.tryLock() != null) return channel;
        } catch (OverlappingFileLockException heldByThisProcess) {
            // It is just as much in use.
        }
        channel.close();
        return null;
    }

    /**
     * Notes which cluster a server belongs to, and refuses to move its data into another. There, different
     * entries could share a term and an index.
     *
     * @param isLocal whether all servers are started together, on this machine
     */
    public void enroll(Config config, boolean isLocal) throws IOException {
        Path home = Files.createDirectories(server(config.index()));
        Path file = home.resolve("cluster");
        String members = config.peers().size() + " servers, key " + Arrays.hashCode(Files.readAllBytes(key()));
        String cluster = isLocal ? members + LOCAL : members;
        if (!Files.exists(joined(config.index())) || !Files.exists(file)) {
            replace(file, cluster.getBytes(UTF_8));
            return;
        }
        String known = Files.readString(file, ISO_8859_1);
        if (known.equals(cluster) || known.equals(members + LOCAL) && Config.load(this, config.index()).equals(Optional.of(config))) return;
        throw new IOException(home + " holds the data of another cluster; choose a new folder with --data, or " + START_OVER);
    }

    /** Refuses to replace a disk that has been deleted, since its server could then vote twice in a term. */
    public DiskLog openDisk(int index, KnownTypes types, DiskLog.Force force) throws IOException {
        Path disk = server(index).resolve("disk");
        if (Files.exists(joined(index)) && !Files.exists(disk)) {
            throw new IOException(disk + " is gone, and a server that has forgotten its votes " + CANNOT_REJOIN);
        }
        return new DiskLog(disk, types, force);
    }

    /** From now on, this server may have voted. A start that fails earlier leaves the folder free for another cluster. */
    public void markJoined(int index) throws IOException {
        replace(joined(index), new byte[0]);
    }

    private Path joined(int index) {
        return path.resolve("n" + index + ".joined");
    }

    /** Deletes the data and the recording. The key goes too, which keeps out servers that were not reset. */
    public void reset() throws IOException {
        try (var _ = lock()) {
            for (String name : namesIn(path)) {
                if (name.matches("n\\d(\\.joined)?|programs") || name.equals(KEY)) Folders.delete(path.resolve(name));
            }
        }
    }

    /** Empty if there is no such folder. */
    public static List<String> namesIn(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) return List.of();
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    /** Writes a file whole or not at all. */
    public static void replace(Path file, byte[] content) throws IOException {
        Path draft = file.resolveSibling(file.getFileName() + "." + ProcessHandle.current().pid());
        try {
            Files.write(draft, content, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.DSYNC);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException cause) {
            Files.deleteIfExists(draft);
            throw cannotWrite(file, cause);
        }
    }

    static IOException cannotWrite(Path file, IOException cause) {
        String said = String.valueOf(cause.getMessage());
        String why = switch (cause) {
            case AccessDeniedException _ -> "permission denied";
            case NoSuchFileException _ -> "its folder does not exist";
            default -> said.contains("No space left") || said.contains("quota exceeded")
                    ? "the disk is full; make room, and start again" : said;
        };
        return new IOException("cannot write " + file + ": " + why, cause);
    }
}
