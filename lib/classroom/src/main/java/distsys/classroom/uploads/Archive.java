package distsys.classroom.uploads;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipException;

/** An open zip file, whose entries are read like any other files. */
record Archive(FileSystem files, Path copy) implements Closeable {

    private static final int CHUNK = 200_000;

    /**
     * @param limits null for the instructor's own archive, which may be of any size
     * @throws UploadLimits.Exceeded before much has been unpacked
     */
    static Archive open(Path file, UploadLimits limits) throws IOException {
        boolean isOnDisk = file.getFileSystem() == FileSystems.getDefault();
        Path copy = isOnDisk ? null : Files.createTempFile("distsys-upload", ".zip");
        try {
            if (!isOnDisk) unpack(file, copy, limits);
            if (limits != null) UploadLimits.checkIndex(isOnDisk ? file : copy);
            return new Archive(filesOf(isOnDisk ? file : copy), copy);
        } catch (IOException | RuntimeException refused) {
            if (copy != null) Files.delete(copy);
            throw refused;
        }
    }

    /** The JDK would unpack an inner archive into memory, however large it is. */
    private static void unpack(Path inner, Path copy, UploadLimits limits) throws IOException {
        try (InputStream in = Files.newInputStream(inner); var out = Files.newOutputStream(copy)) {
            for (byte[] part = in.readNBytes(CHUNK); part.length > 0; part = in.readNBytes(CHUNK)) {
                if (limits != null) limits.unpacked(part.length);
                out.write(part);
            }
        }
    }

    /** Names that are not UTF-8 are in code page 437: PKWARE's APPNOTE, appendix D. */
    private static FileSystem filesOf(Path archive) throws IOException {
        try {
            return FileSystems.newFileSystem(archive, Map.of());
        } catch (ZipException | IllegalArgumentException otherEncoding) {
            return FileSystems.newFileSystem(archive, Map.of("encoding", "IBM437"));
        }
    }

    /** Why {@link #open} has failed, as a clause. */
    static String problem(Throwable failure) {
        // The JDK's words for such a name: initCEN in jdk/nio/zipfs/ZipFileSystem.java.
        return String.valueOf(failure.getMessage()).contains("'..' element")
                ? "a name in the archive has “.” or “..” in its path, so it could lead outside of "
                        + "the archive"
                : "the archive cannot be read: was the upload cut off?";
    }

    Path root() {
        return files.getPath("/");
    }

    @Override public void close() throws IOException {
        files.close();
        if (copy != null) Files.delete(copy);
    }
}
