package distsys.classroom.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Writes names, marks and secret seeds so that neither other users nor git see them. */
public final class PrivateFiles {

    private static final String IGNORE = ".gitignore";
    private static final Set<PosixFilePermission>
            FILE = PosixFilePermissions.fromString("rw-------"),
            FOLDER = PosixFilePermissions.fromString("rwx------");

    private PrivateFiles() {}

    public static void write(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Whoever opens it meanwhile, or interrupts us, finds the old content or the new. */
    public static void write(Path file, byte[] content) throws IOException {
        Path folder = createFolder(file.toAbsolutePath().getParent());
        Path draft = folder.resolve("." + UUID.randomUUID());
        try {
            Files.createFile(draft, PosixFilePermissions.asFileAttribute(FILE));
            write(draft, content, file);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Adds to a file, whose earlier content even a full disk then leaves alone. */
    public static void append(Path file, String text) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8), file);
    }

    /** The JDK names the file if it cannot be opened, but not if the disk is full. */
    private static void write(Path file, byte[] content, Path name) throws IOException {
        try {
            Files.write(file, content, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failed) {
            throw (IOException) new FileSystemException(name.toString()).initCause(failed);
        }
    }

    public static Path createFolder(Path folder) throws IOException {
        return Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(FOLDER));
    }

    /**
     * Hides a folder that holds only our files. In any other, such as the top of a repository, it
     * hides just those.
     *
     * @param ours patterns for their names, as in a .gitignore
     */
    public static void hide(Path folder, List<String> ours) throws IOException {
        var isOurs = folder.getFileSystem().getPathMatcher("glob:{" + String.join(",", ours) + "}");
        boolean isShared = false;
        try (Stream<Path> entries = Files.list(createFolder(folder))) {
            for (Path entry : entries.toList()) {
                if (isOurs.matches(entry.getFileName())) restrict(entry);
                else isShared |= !entry.endsWith(IGNORE);
            }
        }
        if (!isShared) restrict(folder);
        Path ignore = folder.resolve(IGNORE);
        String old = Files.exists(ignore)
                ? Files.readString(ignore, StandardCharsets.ISO_8859_1) : "";
        List<String> lines = old.lines().toList();
        List<String> missing = (isShared ? ours.stream().map(name -> "/" + name) : Stream.of("*"))
                .filter(line -> !lines.contains(line)).toList();
        if (missing.isEmpty() || lines.contains("*")) return;
        append(ignore, (old.isEmpty() || old.endsWith("\n") ? "" : "\n")
                + String.join("\n", missing) + "\n");
    }

    private static void restrict(Path path) throws IOException {
        try {
            Files.setPosixFilePermissions(path, Files.isDirectory(path) ? FOLDER : FILE);
        } catch (FileSystemException notOurs) {
            // Someone else owns it, or its disk has no modes. What we write there is still private.
        }
    }
}
