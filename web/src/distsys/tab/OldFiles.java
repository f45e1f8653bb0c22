package distsys.tab;

import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** The native methods of {@code java.io}, on top of {@code java.nio.file}. */
final class OldFiles {

    /** The bits of {@code java.io.FileSystem.getBooleanAttributes}. */
    private static final int EXISTS = 1, REGULAR = 2, DIRECTORY = 4;

    private static final Map<Object, InputStream> READING = new IdentityHashMap<>();
    private static final Map<Object, OutputStream> WRITING = new IdentityHashMap<>();

    private OldFiles() {}

    @Replaces("java/io/FileInputStream.open0")
    static void openInput(Object stream, String name) throws FileNotFoundException {
        try {
            READING.put(stream, Files.newInputStream(Path.of(name)));
        } catch (IOException e) {
            throw new FileNotFoundException(name + " (No such file or directory)");
        }
    }

    @Replaces("java/io/FileOutputStream.open0")
    static void openOutput(Object stream, String name, boolean appends) throws FileNotFoundException {
        try {
            WRITING.put(stream, Files.newOutputStream(Path.of(name), StandardOpenOption.CREATE,
                    appends ? StandardOpenOption.APPEND : StandardOpenOption.TRUNCATE_EXISTING));
        } catch (IOException e) {
            throw new FileNotFoundException(name + " (No such file or directory)");
        }
    }

    /** Standard input is empty. */
    private static InputStream input(Object stream) {
        return READING.getOrDefault(stream, InputStream.nullInputStream());
    }

    @Replaces("java/io/FileInputStream.read0")
    static int read(Object stream) throws IOException {
        return input(stream).read();
    }

    @Replaces("java/io/FileInputStream.readBytes")
    static int read(Object stream, byte[] bytes, int from, int length) throws IOException {
        return input(stream).read(bytes, from, length);
    }

    @Replaces("java/io/FileInputStream.available0")
    static int available(Object stream) throws IOException {
        return input(stream).available();
    }

    /** Makes the stream read and skip the ordinary way, without asking for lengths and positions. */
    @Replaces("java/io/FileInputStream.isRegularFile0")
    static boolean isRegular() {
        return false;
    }

    @Replaces("java/io/FileOutputStream.write(IZ)")
    static void write(Object stream, int value) throws IOException {
        write(stream, new byte[] {(byte) value}, 0, 1);
    }

    /** What goes to the standard streams past {@code System.out} is lost, as it is to a notebook in an installation. */
    @Replaces("java/io/FileOutputStream.writeBytes")
    static void write(Object stream, byte[] bytes, int from, int length) throws IOException {
        if (WRITING.containsKey(stream)) WRITING.get(stream).write(bytes, from, length);
    }

    @Replaces({"java/io/FileInputStream.close", "java/io/FileOutputStream.close"})
    static void close(Object stream) throws IOException {
        READING.remove(stream);
        if (WRITING.containsKey(stream)) WRITING.remove(stream).close();
    }

    @Replaces("java/io/UnixFileSystem.getBooleanAttributes0")
    static int attributes(Object system, File file) {
        return Files.isDirectory(file.toPath()) ? EXISTS | DIRECTORY : Files.exists(file.toPath()) ? EXISTS | REGULAR : 0;
    }

    /** Files have no permissions. */
    @Replaces("java/io/UnixFileSystem.checkAccess0")
    static boolean isAccessible(Object system, File file) {
        return file.exists();
    }

    @Replaces("java/io/UnixFileSystem.getLength0")
    static long length(Object system, File file) throws IOException {
        return file.isFile() ? Files.size(file.toPath()) : 0;
    }

    @Replaces("java/io/UnixFileSystem.list0")
    static String[] list(Object system, File folder) throws IOException {
        if (!folder.isDirectory()) return null;
        try (Stream<Path> entries = Files.list(folder.toPath())) {
            return entries.map(entry -> entry.getFileName().toString()).toArray(String[]::new);
        }
    }

    /** Nothing needs closing when a stream is forgotten. */
    @Replaces("java/io/FileCleanable.register")
    static void skip() {
        // see above
    }
}
