package distsys.classroom;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("One upload past a limit is refused, and the class is graded")
class UploadLimitsTest extends QuickWeek {

    private static byte[] zip(Map<String, byte[]> files, Charset names) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(packed, names)) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (var file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return packed.toByteArray();
    }

    private static byte[] zip(Map<String, byte[]> files) throws IOException {
        return zip(files, StandardCharsets.UTF_8);
    }

    /** Sets the last entry's size in the central directory: PKWARE's APPNOTE, 4.3.12. */
    private static byte[] claiming(int size, byte[] zip) {
        int header = new String(zip, StandardCharsets.ISO_8859_1).lastIndexOf("PK\1\2");
        return ByteBuffer.wrap(zip).order(ByteOrder.LITTLE_ENDIAN).putInt(header + 24, size)
                .array();
    }

    private static byte[] right() throws IOException {
        return answer(CLOCK, 10).getBytes(StandardCharsets.UTF_8);
    }

    /** Bob's upload has a right answer too, so that grading only a part of it would show. */
    private void assertRefused(String why, Map<String, byte[]> more) throws Exception {
        var upload = new LinkedHashMap<>(Map.of("a.ipynb", right()));
        upload.putAll(more);
        in = Files.write(place.resolve("in.zip"), zip(Map.of(
                "Ann_11_assignsubmission_file/a.ipynb", right(),
                "Bob_12_assignsubmission_file/work.zip", zip(upload))));
        assertHas(grade(1), "Bob_12_assignsubmission_file/work.zip: " + why);
        assertEquals(Map.of("Ann_11", "10", "Bob_12", "not graded"), totals());
    }

    @Test void anInnerArchiveOfGigabytes() throws Exception {
        byte[] inner = claiming(1_200_000_000, zip(Map.of("zeros.bin", new byte[10])));
        assertRefused("it unpacks to more than 200 MB", Map.of("inner.zip", inner));
    }

    @Tag("slow")
    @Test void anIndexThatLies() throws Exception {
        byte[] inner = claiming(10, zip(Map.of("zeros.zip", new byte[201_000_000])));
        assertRefused("it unpacks to more than 200 MB", Map.of("inner.zip", inner));
    }

    @Test void tooManyFiles() throws Exception {
        var files = new LinkedHashMap<String, byte[]>();
        for (int i = 0; i < 5_000; i++) files.put(i + ".class", new byte[0]);
        assertRefused("it has more than 5,000 files", files);
    }

    @Test void whileOurOwnDownloadHasNoLimitEvenWithMailedWorkBesideIt() throws Exception {
        var files = new LinkedHashMap<String, byte[]>();
        files.put("Ann_11_assignsubmission_file/a.ipynb", right());
        files.put("Bob_12_assignsubmission_file/a.ipynb", right());
        files.put("Bob_12_assignsubmission_file/data.csv", new byte[0]);
        Files.write(in.resolve("download.zip"), claiming(1_200_000_000, zip(files)));
        Files.write(in.resolve("cyd.ipynb"), right());
        assertHas(grade(64), "download.zip looks like Moodle's download", "--layout moodle");
        grade(0, "--layout", "moodle");
        assertEquals(List.of("Ann_11,10,10", "Bob_12,10,10", "cyd,10,10"), marks());
    }

    @Test void evenIfItsFilesAreNamedLikeAPlatforms() throws Exception {
        write("in/bob/a.ipynb", answer(CLOCK, 10));
        Files.write(Files.createDirectory(in.resolve("ann")).resolve("work.zip"),
                claiming(1_200_000_000,
                        zip(Map.of("run_1_1_a.log", new byte[0], "run_2_1_a.log", new byte[0]))));
        assertHas(grade(1), "work.zip: it unpacks to more than 200 MB");
    }

    @Test void tooMuchCode() throws Exception {
        var files = new LinkedHashMap<String, byte[]>();
        for (int i = 0; i < 5; i++) files.put("A" + i + ".java", " ".repeat(4_500_000).getBytes());
        assertRefused("it has more than 20 MB of code", files);
    }

    @Test void archivesTooDeep() throws Exception {
        byte[] nested = zip(Map.of("b.zip", zip(Map.of("c.zip", zip(Map.of("a.ipynb", right()))))));
        assertRefused("it has archives nested more than 3 deep", Map.of("inner.zip", nested));
    }

    @Test void foldersTooDeep() throws Exception {
        assertRefused("its paths are too long", Map.of("a/".repeat(30_000) + "b", new byte[0]));
    }

    @Test void pathsTooLong() throws Exception {
        var files = new LinkedHashMap<String, byte[]>();
        for (int i = 0; i < 5; i++) {
            files.put(i + ("a".repeat(600) + "/").repeat(99) + "b", new byte[0]);
        }
        assertRefused("its paths are too long", files);
    }

    @Test void tooManyAttempts() throws Exception {
        for (int i = 0; i < 30; i++) write("in/ann/" + i + ".ipynb", answer(CLOCK, 9));
        assertHas(grade(1, "--layout", "student"), "more than 20 files hand in");
        assertEquals(20, examined.size());
    }

    @Test void butNamesFromWindowsAreRead() throws Exception {
        Files.write(in.resolve("ann.zip"),
                zip(Map.of("Lösung.ipynb", right()), Charset.forName("IBM437")));
        grade(0);
        assertEquals(List.of("ann,10,10"), marks());
    }
}
