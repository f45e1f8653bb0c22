package distsys.tab;

import distsys.tab.files.Drive;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/** The native methods behind {@link File}, on top of {@code java.nio.file}. */
final class OldFiles {

    /** The bits of {@code java.io.FileSystem.getBooleanAttributes}. */
    private static final int EXISTS = 1, REGULAR = 2, DIRECTORY = 4;

    private OldFiles() {}

    @Replaces("java/io/UnixFileSystem.getBooleanAttributes0")
    static int attributes(Object system, File file) {
        return Files.isDirectory(file.toPath()) ? EXISTS | DIRECTORY : Files.exists(file.toPath()) ? EXISTS | REGULAR : 0;
    }

    /** Files have no permissions. */
    @Replaces("java/io/UnixFileSystem.checkAccess0")
    static boolean isAccessible(Object system, File file) {
        return file.exists();
    }

    /** So granting one succeeds, and withdrawing one fails. */
    @Replaces("java/io/UnixFileSystem.setPermission0")
    static boolean permit(Object system, File file, int access, boolean grants) {
        return grants && file.exists();
    }

    @Replaces("java/io/UnixFileSystem.setReadOnly0")
    static boolean protect() {
        return false;
    }

    @Replaces("java/io/UnixFileSystem.getLength0")
    static long length(Object system, File file) throws IOException {
        return file.isFile() ? Files.size(file.toPath()) : 0;
    }

    @Replaces("java/io/UnixFileSystem.getLastModifiedTime0")
    static long modified(Object system, File file) throws IOException {
        return file.exists() ? Files.getLastModifiedTime(file.toPath()).toMillis() : 0;
    }

    @Replaces("java/io/UnixFileSystem.setLastModifiedTime0")
    static boolean touch(Object system, File file, long millis) {
        return Drive.INSTANCE.touch(file.toPath(), millis);
    }

    /** In bytes, as on Linux. */
    @Replaces("java/io/UnixFileSystem.getNameMax0")
    static long longestName() {
        return 255;
    }

    @Replaces("java/io/UnixFileSystem.canonicalize0")
    static String canonical(Object system, String path) {
        return Path.of(path).toAbsolutePath().normalize().toString();
    }

    @Replaces("java/io/UnixFileSystem.list0")
    static String[] list(Object system, File folder) throws IOException {
        if (!folder.isDirectory()) return null;
        try (Stream<Path> entries = Files.list(folder.toPath())) {
            return entries.map(entry -> entry.getFileName().toString()).toArray(String[]::new);
        }
    }

    @Replaces("java/io/UnixFileSystem.createFileExclusively0")
    static boolean create(Object system, String path) throws IOException {
        try {
            Files.createFile(Path.of(path));
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        } catch (NoSuchFileException e) {
            throw new IOException("No such file or directory");
        }
    }

    @Replaces("java/io/UnixFileSystem.createDirectory0")
    static boolean createFolder(Object system, File folder) {
        return succeeds(() -> Files.createDirectory(folder.toPath()));
    }

    @Replaces("java/io/UnixFileSystem.delete0")
    static boolean delete(Object system, File file) {
        return succeeds(() -> Files.delete(file.toPath()));
    }

    @Replaces("java/io/UnixFileSystem.rename0")
    static boolean rename(Object system, File from, File to) {
        return succeeds(() -> Files.move(from.toPath(), to.toPath(), StandardCopyOption.ATOMIC_MOVE));
    }

    private interface Operation {
        void run() throws IOException;
    }

    /** {@link File} does not say why an operation failed. */
    private static boolean succeeds(Operation operation) {
        try {
            operation.run();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
