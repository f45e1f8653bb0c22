package distsys.classroom.uploads;

import distsys.trace.Plural;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** What one student's archive has used of its limits, together with the archives inside it. */
final class UploadLimits {

    /** The upload is past a limit. The message says which, as a reason for its student. */
    static final class Exceeded extends RuntimeException {
        private static final long serialVersionUID = 1;

        Exceeded(String why) {
            super(why, null, false, false);
        }
    }

    private static final int BYTES = 200_000_000, FILES = 5_000, NESTING = 3;
    private static final int CHARACTERS = 20_000_000;
    /** This counts hidden files as well, because opening an archive indexes every path. */
    private static final int ENTRIES = 100_000;
    /** Characters in that index, which also has every folder on the way to each file. */
    private static final long INDEX = 20_000_000;

    private long declared, read, characters;
    private int files, nesting;

    /** An archive of this size is about to be opened. Call {@link #leave} afterwards. */
    void enter(long bytes) {
        require(++nesting <= NESTING, "it has archives nested more than " + NESTING + " deep");
        requireSize(bytes);
    }

    /** Unpacks nothing. */
    static void checkIndex(Path archive) throws IOException {
        // Any bytes are a name in this encoding, and only the slashes matter here.
        try (var zip = new ZipFile(archive.toFile(), StandardCharsets.ISO_8859_1)) {
            requireFewFiles(zip.size() <= ENTRIES);
            long index = zip.stream().map(ZipEntry::getName).mapToLong(UploadLimits::indexed).sum();
            require(index <= INDEX, "its paths are too long, or its folders nested too deep");
        } catch (OutOfMemoryError giantIndex) {
            requireFewFiles(false);
        }
    }

    void leave() {
        nesting--;
    }

    private static long indexed(String name) {
        return name.length() * (1 + name.chars().filter(c -> c == '/').count());
    }

    /** One more file, of this size according to the index. */
    void listed(long bytes) {
        requireFewFiles(++files <= FILES);
        requireSize(bytes);
        declared += bytes;
        requireSize(declared);
    }

    /** The index can lie, so what is really unpacked counts too. */
    void unpacked(long bytes) {
        read += bytes;
        requireSize(read);
    }

    /** So much code or text stays in memory until the whole class is graded. */
    void kept(long more) {
        characters += more;
        require(characters <= CHARACTERS,
                "it has more than " + CHARACTERS / 1_000_000 + " MB of code and text");
    }

    private static void requireSize(long bytes) {
        require(bytes >= 0 && bytes <= BYTES,
                "it unpacks to more than " + BYTES / 1_000_000 + " MB");
    }

    private static void requireFewFiles(boolean areFew) {
        require(areFew, "it has more than " + Plural.of(FILES, "file"));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) throw new Exceeded(otherwise);
    }
}
