package distsys.classroom.reports;

import distsys.classroom.files.Digest;
import distsys.classroom.files.PrivateFiles;
import distsys.classroom.intake.HandMarks;
import distsys.classroom.results.Store;
import distsys.classroom.week.WeekFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes the files that people get, and never destroys what someone else has put in their place.
 * A journal has the digest of each file that was written. It is noted before the file is replaced,
 * so an interrupted run is never taken for a person. Runs that share the folder take turns.
 */
final class ResultsFolder implements AutoCloseable {

    static final String COPIES = "copies";

    /** Files that the folder has only if the latest run wrote them. */
    private static final String GENERATED = "gradebook\\.csv|class\\.html|(canvas(-\\d[\\w-]*)?|moodle)\\.csv"
            + "|moodle-feedback\\.zip|students/[^/]+\\.(html|json)|written/[^/]+\\.html";

    /** Everything at the top of the folder that a run may write, as in a .gitignore. */
    private static final List<String> OURS = List.of(WeekFile.NAME, HandMarks.NAME, Gradebook.TABLE,
            ClassPage.FILE, "canvas.csv", "canvas-[0-9]*.csv", MoodleExport.TABLE,
            MoodleExport.PAGES, "students", "written", Store.FOLDER, COPIES);

    private final Path out;
    private final Path journal;
    private final FileChannel lock;
    private final Set<String> ours = new HashSet<>();
    private final Set<String> current = new TreeSet<>();
    private final Set<String> written = new HashSet<>();
    private final List<Path> copies;

    /** @param copies gets the copy of each file that someone had changed */
    ResultsFolder(Path out, List<Path> copies) throws IOException {
        this.out = out;
        this.copies = copies;
        PrivateFiles.hide(out, OURS);
        journal = PrivateFiles.createFolder(out.resolve(Store.FOLDER)).resolve("written.txt");
        lock = FileChannel.open(journal.resolveSibling(".lock"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        try {
            lock.lock();
        } catch (IOException unsupported) {
            // Some network file systems have no locks. The worst outcome is a needless copy.
        }
        if (Files.exists(journal)) {
            ours.addAll(Files.readAllLines(journal, StandardCharsets.ISO_8859_1));
        }
    }

    void put(String name, String text) throws IOException {
        put(name, text.getBytes(StandardCharsets.UTF_8));
    }

    void put(String name, byte[] content) throws IOException {
        Path file = out.resolve(name);
        String entry = entry(name, content), old = entry(name);
        written.add(name);
        current.add(entry);
        if (!entry.equals(old) && old != null && !ours.contains(old)) keepCopy(name);
        if (ours.add(entry)) PrivateFiles.append(journal, "\n" + entry);
        if (entry.equals(old)) return;
        PrivateFiles.write(file, content);
    }

    private byte[] read(String name) throws IOException {
        return Files.readAllBytes(out.resolve(name));
    }

    /** Call it once everything has been put: removes the pages and tables that were not. */
    void removeOutdated() throws IOException {
        var files = new ArrayList<Path>();
        for (String folder : List.of("", "students", "written")) {
            if (!Files.isDirectory(out.resolve(folder))) continue;
            try (Stream<Path> all = Files.list(out.resolve(folder))) {
                all.filter(Files::isRegularFile).sorted().forEach(files::add);
            }
        }
        var kept = new HashSet<Path>();
        // The disk may spell a name with other capitals or accents than it was given.
        for (String name : written) kept.add(out.resolve(name).toRealPath());
        for (Path file : files) {
            String name = out.relativize(file).toString();
            if (!name.matches(GENERATED) || kept.contains(file.toRealPath())) continue;
            if (!ours.contains(entry(name))) keepCopy(name);
            Files.delete(file);
        }
        PrivateFiles.write(journal, String.join("\n", current));
    }

    /** Under its own name in {@value #COPIES}, with a number if that is taken. */
    void keepCopy(String name) throws IOException {
        Path file = out.resolve(name), copy = out.resolve(COPIES).resolve(name);
        for (int n = 2; Files.exists(copy) && Files.mismatch(file, copy) >= 0; n++) {
            copy = out.resolve(COPIES).resolve(name.replaceFirst("\\.\\w+$", "-" + n + "$0"));
        }
        PrivateFiles.write(copy, Files.readAllBytes(file));
        copies.add(copy);
    }

    /** Null if there is no such file. */
    private String entry(String name) throws IOException {
        return Files.isRegularFile(out.resolve(name)) ? entry(name, read(name)) : null;
    }

    private static String entry(String name, byte[] content) {
        return Digest.of(name.replaceFirst("/.*", "") + Digest.of(content));
    }

    @Override public void close() throws IOException {
        lock.close();
    }
}
