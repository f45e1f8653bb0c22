package distsys.judge.submissions;

import distsys.trace.Plural;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.text.Normalizer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A folder of submissions. A notebook is a submission; so are all Java files of one student and assignment together, for a class may
 * need others. An archive is a folder. Whose a file is, {@link Layout} tells; what is no submission is kept with the reason.
 */
final class Inbox {

    /** What lies beside an answer and is none: the rest of a project, and what a program has made. */
    private static final Set<String> COMPANIONS = Set.of("xml", "class", "jar", "md", "iml", "properties", "gradle", "csv", "json", "png",
            "log", "lock", "bak");

    /** Below so many folders of archives no more are opened: one may hold itself. */
    private static final int DEEPEST = 8;

    private static final Set<String> DUST = Set.of("__macosx", "target", "desktop.ini", "thumbs.db", "ehthumbs.db", "icon", "@eadir",
            "__pycache__");

    /** nbgrader puts it beside what a student has handed in. */
    private static final String TIME = "timestamp.txt";

    /** So many of one student's files that are refused for the same reason are named. */
    private static final int NAMED = 3;

    /** Something of a student's that is no submission. @param assignment the exercise that its place names; empty if it names none */
    record Refusal(String student, String assignment, String place) {}

    private record Project(String student, String assignment, List<String> places, Instant at, JavaFiles files) {}

    private final Path folder;
    private final List<Found> found = new ArrayList<>();
    private final Map<String, String> refused = new TreeMap<>();
    /** What {@link #refused} holds, with what its place tells. */
    private final List<Found> unread = new ArrayList<>();
    /** What goes without a word beside a submission. */
    private final List<Found> companions = new ArrayList<>();
    private final List<Refusal> refusals = new ArrayList<>();
    private final List<Submission> submissions = new ArrayList<>();
    private Layout layout;

    private Inbox(Path folder) {
        this.folder = folder;
    }

    static List<Submission> of(Path folder) throws IOException {
        return read(folder, null).submissions();
    }

    /** @param layout null if it is to be found out @throws IllegalArgumentException if it cannot be */
    static Inbox read(Path folder, Layout layout) throws IOException {
        var inbox = new Inbox(folder.toRealPath());                 // the instructor's own link is followed
        inbox.take(inbox.folder, List.of());
        inbox.layout = layout == null ? Layout.of(inbox.found) : layout;
        inbox.checkNames();
        inbox.sort();
        inbox.refuseLoneCompanions();
        inbox.attribute();
        return inbox;
    }

    List<Submission> submissions() {
        return submissions;
    }

    /** What is no submission, by its place, and why. */
    Map<String, String> refused() {
        return refused;
    }

    /** Those of {@link #refused()} whose student is known. */
    List<Refusal> refusals() {
        return refusals;
    }

    /** How the folder was read, in one line. */
    String told() {
        long platform = found.stream().filter(f -> !f.student().isEmpty()).count();
        return platform == found.size() && platform > 0 && !layout.single() ? "names as a learning platform writes them" : layout.text();
    }

    boolean isSingle() {
        return layout.single();
    }

    /** Java decodes every byte that its locale lacks as U+FFFD, so two students could become one. A platform's number keeps them apart. */
    private void checkNames() {
        for (Found f : found) {
            if (!f.student().isEmpty() || !layout.student(f).contains("\uFFFD")) continue;
            boolean isUtf8 = "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
            throw new IllegalArgumentException("grade: the student's name in " + f.place()
                    + (isUtf8 ? " is not valid UTF-8; rename it." : " cannot be read in this locale; set LC_ALL=C.UTF-8."));
        }
    }

    private void sort() {
        var projects = new LinkedHashMap<List<String>, Project>();
        for (Found f : found) {
            String student = layout.student(f), assignment = f.assignment();
            if (f.java() == null) {
                submissions.add(new Submission(student, assignment, f.place(), at(f), f.work()));
            } else {
                Project project = projects.computeIfAbsent(List.of(student, assignment),
                        _ -> new Project(student, assignment, new ArrayList<>(), at(f), new JavaFiles()));
                project.places().add(f.place());
                project.files().add(f.java());
            }
        }
        for (Project p : projects.values()) {
            Work work = p.files().read(p.assignment());
            submissions.add(new Submission(p.student(), p.assignment(), p.places().getFirst(), p.at(), work, p.places()));
        }
        submissions.sort(Comparator.comparing(Submission::place));
    }

    /** A student who has handed in nothing else for an exercise, such as only a .class file, must not look like one who skipped it. */
    private void refuseLoneCompanions() {
        Map<String, Set<String>> assignments = Stream.concat(found.stream(), unread.stream())
                .collect(Collectors.groupingBy(layout::student, Collectors.mapping(Found::assignment, Collectors.toSet())));
        for (Found f : companions) {
            if (!layout.knowsStudent(f) || layout.isLoose(f)) continue;
            Set<String> own = assignments.get(layout.student(f));
            // A file whose place names no exercise may belong to any.
            if (own != null && (own.contains("") || f.assignment().isEmpty() || own.contains(f.assignment()))) continue;
            refused.put(f.place(), "it is not a notebook or a Java file with a class");
            unread.add(f);
        }
    }

    /** Finds out whose each refused file is. Of ten thousand data files a few are named, and the others are counted. */
    private void attribute() {
        var alike = new LinkedHashMap<List<String>, List<Refusal>>();
        for (Found f : unread) {
            if (!layout.knowsStudent(f)) continue;
            var refusal = new Refusal(layout.student(f), f.assignment(), f.place());
            alike.computeIfAbsent(List.of(refusal.student(), f.assignment(), refused.get(f.place())), _ -> new ArrayList<>()).add(refusal);
        }
        for (List<Refusal> all : alike.values()) {
            refusals.addAll(all.subList(0, Math.min(NAMED, all.size())));
            if (all.size() <= NAMED) continue;
            all.subList(NAMED, all.size()).forEach(more -> refused.remove(more.place()));
            refused.merge(all.get(NAMED - 1).place(), "; the same goes for " + Plural.of(all.size() - NAMED, "more file"), String::concat);
        }
    }

    private void refuse(List<String> parts, String place, String why) {
        if (refused.put(place, why) == null) unread.add(Found.at(parts, place, Instant.MIN, null, null));
    }

    /** The folders on the way to it, and its own name. */
    private static List<String> parts(Path file, Path root, List<String> above) {
        var parts = new ArrayList<>(above);
        root.relativize(file).forEach(part -> parts.add(Normalizer.normalize(part.toString().replace("/", ""), Normalizer.Form.NFC)));
        return parts;
    }

    /** Canvas knows better than the file, which is as old as the archive it came in. */
    private static Instant at(Found f) {
        return switch (f.sender()) {
            case CANVAS -> Instant.MIN;
            case LATE -> Instant.MAX;
            default -> f.at();
        };
    }

    /** Who has named all the files; {@code NOBODY} if they come from several, or from none. */
    Found.Sender sender() {
        Set<Found.Sender> all = found.stream().map(f -> f.sender() == Found.Sender.LATE ? Found.Sender.CANVAS : f.sender())
                .collect(Collectors.toSet());
        return all.size() == 1 ? all.iterator().next() : Found.Sender.NOBODY;
    }

    /** @param above the folders that this one stands for lying in */
    private void take(Path root, List<String> above) throws IOException {
        var files = new ArrayList<Path>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            /** So many files were found before this student's. */
            private int before;

            @Override public FileVisitResult preVisitDirectory(Path dir, BasicFileAttributes attributes) {
                if (isStudents(dir)) before = files.size();
                return !dir.equals(root) && isOfNobody(name(dir)) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (!isOfNobody(name(file))) files.add(file);
                return FileVisitResult.CONTINUE;
            }

            @Override public FileVisitResult visitFileFailed(Path file, IOException why) {
                refuse(parts(file, root, above), named(file, above),
                        why instanceof AccessDeniedException ? "it may not be read" : "it cannot be read");
                return FileVisitResult.CONTINUE;
            }

            @Override public FileVisitResult postVisitDirectory(Path dir, IOException why) {
                if (isStudents(dir) && files.size() == before) refuse(parts(dir, root, above), named(dir, above), "the folder is empty");
                return FileVisitResult.CONTINUE;
            }

            private boolean isStudents(Path dir) {
                return !dir.equals(root) && dir.getParent().equals(root);
            }
        });
        files.sort(Comparator.comparing(Path::toString));
        for (Path file : files) take(file, root, above);
    }

    private void take(Path file, Path root, List<String> above) throws IOException {
        List<String> parts = parts(file, root, above);
        String last = parts.removeLast(), place = named(file, above);
        boolean isSavedByABrowser = last.matches("(?i).*\\.ipynb\\.(txt|json)");
        if (isSavedByABrowser) last = last.substring(0, last.lastIndexOf('.'));
        String kind = last.contains(".") ? last.substring(last.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT) : "";
        parts.add(kind.isEmpty() ? last : last.substring(0, last.length() - kind.length() - 1));
        if (Files.isSymbolicLink(file)) {
            refuse(parts, place, "it is a link, and links are not followed");
        } else if (!Files.isRegularFile(file)) {
            refuse(parts, place, "it is not a regular file");
        } else if (!Files.isReadable(file)) {
            refuse(parts, place, "it may not be read");
        } else if (kind.equals("zip") || kind.equals("ipynb") && isArchive(file)) {
            archive(file, parts, place, above);
        } else if (kind.equals("ipynb")) {
            found.add(Found.at(parts, place, handedIn(file), Notebook.read(file), null));
        } else if (kind.equals("java")) {
            if (Files.size(file) > Work.MOST_CODE) refuse(parts, place, Work.TOO_MUCH_CODE);
            else if (!JavaFiles.holdsClasses(file)) companions.add(Found.at(parts, place, Instant.MIN, null, null));
            else found.add(Found.at(parts, place, handedIn(file), null, JavaFiles.text(Files.readAllBytes(file))));
        } else if (COMPANIONS.contains(kind) || name(file).equals(TIME)) {
            companions.add(Found.at(parts, place, Instant.MIN, null, null));
        } else {
            refuse(parts, place, "it is not a notebook, a Java file or a .zip");
        }
    }

    /** As nbgrader has noted it, else when the file was last changed. */
    private static Instant handedIn(Path file) throws IOException {
        Path beside = file.resolveSibling(TIME);
        if (Files.isRegularFile(beside, LinkOption.NOFOLLOW_LINKS) && Files.size(beside) < Work.MOST_CODE) {
            try {
                return Deadlines.time(Files.readString(beside));
            } catch (IOException | IllegalArgumentException unreadable) {
                return Files.getLastModifiedTime(beside).toInstant();
            }
        }
        return Files.getLastModifiedTime(file).toInstant();
    }

    private static boolean isArchive(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(4), java.nio.charset.StandardCharsets.ISO_8859_1).equals("PK\3\4");
        }
    }

    /**
     * Whether a system or an editor left it, and no student: what begins with a point, Windows' folder settings and thumbnails, the mark
     * of a download that WSL makes a file of, macOS's icons, backups, and the locks of office programs.
     */
    private static boolean isOfNobody(String part) {
        return part.startsWith(".") || part.startsWith("~$") || part.endsWith("~") || part.endsWith(":Zone.Identifier")
                || DUST.contains(part.toLowerCase(Locale.ROOT).strip());
    }

    private static String name(Path path) {
        return path.getFileName() == null ? "" : path.getFileName().toString().replace("/", "");
    }

    private void archive(Path file, List<String> parts, String place, List<String> above) {
        if (above.size() > DEEPEST) {
            refuse(parts, place, "it lies in archives within archives");
            return;
        }
        try (FileSystem zip = FileSystems.newFileSystem(file, Map.of())) {
            int before = seen();
            take(zip.getPath("/"), parts);
            if (seen() == before) refuse(parts, place, "the archive is empty");
        } catch (IOException | RuntimeException unreadable) {
            // The JDK's words for such a name: initCEN in jdk/nio/zipfs/ZipFileSystem.java.
            boolean escapes = String.valueOf(unreadable.getMessage()).contains("'..' element");
            refuse(parts, place, escapes ? "a name in the archive has “.” or “..” in its path, so it could lead outside of the archive"
                    : "the archive cannot be read: was the upload cut off?");
        }
    }

    private int seen() {
        return found.size() + unread.size() + companions.size();
    }

    /** What an instructor finds it by. */
    private String named(Path file, List<String> above) {
        return file.getFileSystem() == folder.getFileSystem() ? folder.relativize(file).toString() : String.join("/", above) + file;
    }
}
