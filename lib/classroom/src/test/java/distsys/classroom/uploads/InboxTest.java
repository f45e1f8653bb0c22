package distsys.classroom.uploads;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import distsys.classroom.Submissions;
import distsys.classroom.intake.HandIns;
import distsys.classroom.intake.Task;
import distsys.classroom.week.Layout;
import distsys.judge.source.Work;
import java.io.ByteArrayOutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A class's folder")
class InboxTest {

    private static final String CLOCK = "15-lamport-clock", LOCK = "15-lock";

    @TempDir Path place;

    @Test @DisplayName("is read alike whether students, assignments or a folder of its own come first")
    void layouts() throws Exception {
        String both = "ann 15-lamport-clock\nann 15-lock\nbob 15-lamport-clock";
        assertEquals(both, read("nbgrader", "ann/15-lamport-clock/a.ipynb", "ann/15-lock/15-lock.ipynb", "bob/15-lamport-clock/b.ipynb"));
        assertEquals(both, read("assignment-first", "15-lamport-clock/ann/a.ipynb", "15-lock/ann/15-lock.ipynb",
                "15-lamport-clock/bob/b.ipynb"));
        assertEquals(both, read("assignment-flat", "15-lamport-clock/ann.ipynb", "15-lock/ann.ipynb", "15-lamport-clock/bob.ipynb"));
        assertEquals(both, read("unpacked", "class/ann/15-lamport-clock/a.ipynb", "class/ann/15-lock/15-lock.ipynb",
                "class/bob/15-lamport-clock/b.ipynb"));
        assertEquals(both, read("unpacked-first", "class/15-lamport-clock/ann/a.ipynb", "class/15-lock/ann/a.ipynb",
                "class/15-lamport-clock/bob/a.ipynb"));
        assertEquals(both, read("a-week", "ann/week3/15-lamport-clock.ipynb", "ann/week3/15-lock.ipynb",
                "bob/week3/15-lamport-clock.ipynb"));
        assertEquals(both, read("no-assignment", "ann/15-lamport-clock.ipynb", "ann/15-lock (1).ipynb", "bob/15-lamport-clock.ipynb"));
        assertEquals("ann 15-lamport-clock\nbob 15-lamport-clock", read("flat", "ann.ipynb", "bob.ipynb"));
        assertEquals("ann 15-lamport-clock", read("one", "ann/15-lamport-clock/home/ann/15-lamport-clock.ipynb"));
    }

    @Test @DisplayName("is read as Canvas and Moodle write it")
    void platforms() throws Exception {
        assertEquals("doejane_12 15-lamport-clock\nroebob_13 15-lock",
                read("canvas", "doejane_LATE_12_501_15-lamport-clock-1.ipynb", "roebob_13_502_15-lock.ipynb"));
        assertEquals("Jane Doe_12 15-lamport-clock\nJane Doe_14 15-lamport-clock",
                read("moodle", "Jane Doe_12_assignsubmission_file/15-lamport-clock.ipynb", "Jane Doe_14_assignsubmission_file_/a.ipynb"));
        assertEquals("Bob Roe_13 15-lock", read("moodle-flat", "Bob Roe_13_assignsubmission_file_15-lock.ipynb"));
    }

    @Test @DisplayName("knows which of a student's files has a class, even in a zip")
    void placeOfAClass() throws Exception {
        write(place, "bob/15-lock.ipynb", notebook(LOCK));
        try (var zip = new ZipOutputStream(Files.newOutputStream(place.resolve("ann.zip")))) {
            for (String name : List.of("FakeMyLock", "MyLock")) {
                zip.putNextEntry(new ZipEntry(LOCK + "/" + name + ".java"));
                zip.write(("class " + name + " {}").getBytes(StandardCharsets.UTF_8));
            }
        }
        String found = Inbox.read(place, null).code().getFirst().placeOf("MyLock");
        assertTrue(found.endsWith("/MyLock.java"), found);
    }

    @Test @DisplayName("that can be read in two ways is asked about")
    void asked() throws Exception {
        var question = assertThrows(IllegalArgumentException.class, () -> read("unclear", "week1/ann.ipynb", "week1/bob.ipynb"));
        assertTrue(question.getMessage().contains("--layout assignment"), question::getMessage);
    }

    @ParameterizedTest(name = "{0}") @DisplayName("that fits no layout, or two, says what to do:")
    @CsvSource(delimiter = '|', textBlock = """
            ann.ipynb bob_2026_12_final.ipynb                     | --layout student
            ann_2026_12_a.ipynb bob_2026_12_b.ipynb               | --layout student
            Ann_1_assignsubmission_file/a.ipynb mailed.ipynb      | --layout moodle
            a/Ann_1_assignsubmission_file/a.ipynb b/a.ipynb       | --layout moodle
            15-lock.ipynb ann/a.ipynb                             | whose 15-lock.ipynb is
            class/15-lock/ann.ipynb class/15-lock/bob.ipynb       | --layout assignment
            """)
    void unclear(String files, String advice) {
        var question = assertThrows(IllegalArgumentException.class, () -> read("unclear", files.split(" +")));
        assertTrue(question.getMessage().contains(advice), question::getMessage);
    }

    @Test @DisplayName("may be one learner's work, whatever its files are called")
    void oneLearner() throws Exception {
        String both = "student 15-lamport-clock\nstudent 15-lock";
        assertEquals(both, read("desk", "progress.json", "1-problem/time.ipynb", "mine/15-lock.ipynb"));
        assertEquals(both, read("notebooks", "15-lamport-clock.ipynb", "15-lock/15-lock.ipynb"));
    }

    @Test @DisplayName("takes no student from the name of a file inside a student's folder")
    void namesInside() throws Exception {
        assertEquals("ann 15-lamport-clock\nbob 15-lamport-clock",
                read("named", "ann/clock_15_2_final.ipynb", "bob/clock_15_1_draft.ipynb"));
        assertEquals("ann 15-lamport-clock", read("alone", "ann/clock_15_2_final.ipynb"));
    }

    @Test @DisplayName("hides nothing: what is no submission is kept with the reason")
    void refused() throws Exception {
        Path class1 = place.resolve("class1");
        write(class1, "ann/15-lock.pdf", "%PDF");
        write(class1, "bob/15-lock.ipynb.txt", notebook(LOCK));
        write(class1, "cid.zip", "PK cut off");
        write(class1, "dan/15-lock.ipynb", "<!DOCTYPE html><html></html>");
        Files.createDirectories(class1.resolve("eve"));
        Files.createSymbolicLink(class1.resolve("fay.ipynb"), Path.of("nowhere"));
        Inbox inbox = Inbox.read(class1, null);
        assertEquals(List.of("ann/15-lock.pdf", "cid.zip", "eve", "fay.ipynb"), refused(inbox));
        assertEquals(List.of("bob ", "dan The file is a web page, not a notebook: was the page saved instead of the file?"),
                inbox.code().stream().map(s -> s.owner() + " " + s.work().problem()).toList());
    }

    @Test @DisplayName("names whoever has handed in only what would go without a word beside an answer")
    void onlyCompanions() throws Exception {
        write(place, "ann/15-lock.ipynb", notebook(LOCK));
        for (String file : List.of("README.md", "ann/notes.md", "bob/15-lock/Lock.class", "cid/.DS_Store")) write(place, file, "x");
        new ZipOutputStream(Files.newOutputStream(place.resolve("dan.zip"))).close();
        Files.createSymbolicLink(place.resolve("eve"), place.resolve("ann"));
        Inbox inbox = Inbox.read(place, null);
        assertEquals(List.of("bob/15-lock/Lock.class", "cid", "dan.zip", "eve"), refused(inbox));
        assertEquals(List.of("bob", "cid", "dan", "eve"), inbox.unread().stream().map(UnreadFile::owner).sorted().toList());
    }

    @Test @DisplayName("names such a file even if it is called like its student, or if the student has answered another exercise")
    void loneCompanions() throws Exception {
        write(place, "ann/15-lock/a.ipynb", notebook(LOCK));
        write(place, "cid/work.ipynb", notebook(LOCK));
        for (String file : List.of("ann/15-lock/a.png", "ann/15-lamport-clock/Clock.class", "bob/bob.md", "cid/15-lock.png")) {
            write(place, file, "x");
        }
        assertEquals(List.of("ann/15-lamport-clock/Clock.class", "bob/bob.md"), refused(Inbox.read(place, null)));
    }

    @Test @DisplayName("does not follow a link in an archive")
    void linkInArchive() throws Exception {
        write(place, "ann/15-lock.ipynb", notebook(LOCK));
        var packed = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(packed)) {
            zip.putNextEntry(new ZipEntry("15-lock.ipynb"));
            zip.write(place.resolve("ann/15-lock.ipynb").toString().getBytes(StandardCharsets.UTF_8));
        }
        // The entry's header in the central directory (PKWARE's APPNOTE, 4.3.12): made on Unix, with the mode of a symbolic link.
        int header = packed.toString(StandardCharsets.ISO_8859_1).indexOf("PK\1\2");
        ByteBuffer bytes = ByteBuffer.wrap(packed.toByteArray()).order(ByteOrder.LITTLE_ENDIAN);
        Files.write(place.resolve("bob.zip"), bytes.put(header + 5, (byte) 3).putInt(header + 38, 0120777 << 16).array());
        var handIns = new HandIns(Inbox.read(place, null), List.of());
        assertEquals(List.of("ann"), handIns.tasks().stream().map(Task::owner).toList());
        assertEquals(List.of("bob"), handIns.unread().stream().map(UnreadFile::owner).toList());
    }

    @Test @DisplayName("gives a reason for files that are too large, too deep or no files, and unpacks nothing")
    void limits() throws Exception {
        Path in = place.resolve("in"), outside = place.resolve("outside.ipynb");
        write(in, "code.ipynb", Submissions.notebook(List.of("x".repeat(6_000_000))));
        write(in, "deep.ipynb", "{\"cells\": " + "[".repeat(100_000));
        write(in, "marks.ipynb", "{\n" + "<<<<<<< HEAD\n=======\n".repeat(2_000));
        try (var large = new RandomAccessFile(in.resolve("large.ipynb").toFile(), "rw")) {
            large.setLength(Work.MOST + 1L);
        }
        try (var zip = new ZipOutputStream(Files.newOutputStream(in.resolve("absolute.zip")))) {
            zip.putNextEntry(new ZipEntry(outside.toString()));
        }
        assertEquals(0, new ProcessBuilder("mkfifo", in.resolve("pipe.ipynb").toString()).start().waitFor());
        Inbox inbox = Inbox.read(in, Layout.STUDENT);
        assertEquals(List.of("pipe.ipynb: it is not a regular file"), HandIns.described(inbox.unread()));
        assertEquals(List.of("absolute", "code", "deep", "large", "marks"),
                inbox.code().stream().filter(s -> !s.work().problem().isEmpty()).map(Submission::owner).sorted().toList());
        assertFalse(Files.exists(outside));
    }

    @Test @DisplayName("ignores what Windows and editors leave behind, reads NaN in an output, and names an unfinished merge")
    void everydayDamage() throws Exception {
        write(place, "ann/15-lock.ipynb", notebook(LOCK).replace("\"outputs\":[]", "\"outputs\":[{\"data\":NaN}]"));
        for (String dust : List.of("desktop.ini", "Thumbs.db", "15-lock.ipynb:Zone.Identifier", "15-lock.ipynb~", "~$notes.docx",
                "ehthumbs.db", "Icon\r", "@eaDir/x", "__pycache__/x.pyc", "15-lock.bak")) {
            write(place, "ann/" + dust, "x");
        }
        write(place, "bob/15-lock.ipynb", "{\n<<<<<<< HEAD\n1\n=======\n2\n>>>>>>> main\n}");
        Inbox inbox = Inbox.read(place, null);
        assertEquals(List.of(), refused(inbox));
        assertEquals("", inbox.code().getFirst().work().problem());
        assertTrue(inbox.code().getLast().work().problem().contains("unfinished merge"));
    }

    @Test @DisplayName("takes a Java file whose class fits several exercises for the one that its folder names, and otherwise asks")
    void oneFileOneExercise() throws Exception {
        write(place, "ann/34-cache/MyCache.java", "class MyCache {}");
        write(place, "bob/MyRaft.java", "class MyRaft {}");
        var handIns = new HandIns(Inbox.read(place, null), List.of());
        assertEquals(List.of("34-cache"), handIns.tasks().stream().map(task -> task.exercise().id()).toList());
        assertTrue(handIns.unread().getFirst().why().endsWith("add --exercise"), handIns.unread()::toString);
    }

    @Test @DisplayName("does not call a folder empty for the folders in it, such as the one that JupyterLab leaves beside a notebook")
    void notEmpty() throws Exception {
        Path class2 = place.resolve("class2");
        for (String student : List.of("ann", "bob", "cid")) {
            write(class2, student + "/15-lock.ipynb", notebook(LOCK));
            write(class2, student + "/.ipynb_checkpoints/15-lock-checkpoint.ipynb", notebook(LOCK));
            Files.createDirectories(class2.resolve(student + "/data"));
            Files.createDirectories(class2.resolve(student + "/zz"));
        }
        assertEquals(List.of(), refused(Inbox.read(class2, null)));
    }

    @Test @DisplayName("opens archives in archives, and names the one at which it gives up")
    void archives() throws Exception {
        byte[] content = notebook(LOCK).getBytes(StandardCharsets.UTF_8);
        String name = "15-lock.ipynb";
        for (int depth = 0; depth < 12; depth++) {
            var packed = new ByteArrayOutputStream();
            try (var zip = new ZipOutputStream(packed)) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write(content);
            }
            content = packed.toByteArray();
            name = "ann.zip";
            Path class3 = Files.createDirectories(place.resolve("class3-" + depth));
            Files.write(class3.resolve(name), content);
            Inbox inbox = Inbox.read(class3, null);
            assertEquals(1, inbox.code().size() + inbox.unread().size(), "in " + (depth + 1) + " archives");
        }
    }

    @Test @DisplayName("has one student for a name in two Unicode forms, and may be an archive")
    void names() throws Exception {
        String name = "J\u00fcrgen";
        assertEquals(name + " 15-lamport-clock\n" + name + " 15-lock", read("forms", name + "/15-lamport-clock.ipynb",
                Normalizer.normalize(name, Normalizer.Form.NFD) + "/15-lock.ipynb"));
        Path folder = Files.createDirectories(place.resolve("archive"));
        try (var zip = new ZipOutputStream(Files.newOutputStream(folder.resolve("submissions.zip")))) {
            for (String file : List.of("doejane_12_501_15-lock.ipynb", "roebob_13_502_15-lock.ipynb")) {
                zip.putNextEntry(new ZipEntry(file));
                zip.write(notebook(LOCK).getBytes(StandardCharsets.UTF_8));
            }
        }
        assertEquals("doejane_12 15-lock\nroebob_13 15-lock", said(folder));
    }

    /** Each file hands in the lock if it is called like it, else the clock. */
    private String read(String name, String... files) throws Exception {
        for (String file : files) write(place.resolve(name), file, notebook(file.contains(LOCK) ? LOCK : CLOCK));
        return said(place.resolve(name));
    }

    private static List<String> refused(Inbox inbox) {
        return inbox.unread().stream().map(UnreadFile::place).sorted().toList();
    }

    private static String said(Path folder) throws Exception {
        return Inbox.read(folder, null).code().stream().map(s -> s.owner() + " " + String.join(",", s.work().answers().keySet()))
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private static String notebook(String exercise) throws Exception {
        return Submissions.notebook(List.of("grade(\"" + exercise + "\", Mine.class)"));
    }

    private static void write(Path folder, String file, String text) throws Exception {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text);
    }
}
