package distsys.classroom.uploads;

import distsys.classroom.files.WrongUse;
import distsys.classroom.week.Catalogue;
import distsys.classroom.week.Layout;
import distsys.judge.source.JavaFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Everything in a folder or an archive of submissions, by its owner.
 *
 * @param description how it was read, for the instructor
 * @param owners      everyone with an upload, even an empty one
 * @param submissions notebooks, Java files and texts
 * @param ignored     the places of the files that are nobody's
 */
public record Inbox(Layout layout, String description, SortedSet<String> owners,
                    List<Submission> submissions, List<UnreadFile> unread, List<String> ignored) {

    /** For a command that has neither a list of students nor deadlines. */
    public static Inbox read(Path place, Layout given) throws IOException {
        return read(place, given, _ -> false, null, ZoneId.systemDefault());
    }

    /**
     * @param given    null if it is to be found out
     * @param isListed whether the list of students has someone of this name
     * @param results  a folder that is left out; may be null
     * @param zone     of a recorded time that names none
     * @throws IllegalArgumentException if the layout is unclear, with what to do
     */
    public static Inbox read(Path place, Layout given, Predicate<String> isListed, Path results,
                             ZoneId zone) throws IOException {
        try (var finder = new UploadFinder(given, isListed, results)) {
            Layout layout = finder.find(place);
            var owners = new TreeSet<String>();
            var submissions = new ArrayList<Submission>();
            var unread = new ArrayList<UnreadFile>();
            var projects = new LinkedHashMap<List<String>, List<JavaFile>>();
            for (Upload upload : finder.uploads) {
                requireReadableName(upload);
                UploadReader reader = new UploadReader(upload, zone).read();
                owners.add(upload.owner());
                submissions.addAll(reader.submissions);
                unread.addAll(reader.unread);
                reader.javaFiles.forEach((id, files) -> projects
                        .computeIfAbsent(List.of(upload.owner(), id), _ -> new ArrayList<>())
                        .addAll(files));
            }
            projects.forEach((key, files) -> JavaFile.projects(files).forEach(project ->
                    submissions.add(submission(key.getFirst(), key.getLast(), project))));
            submissions.sort(Comparator.comparing(Submission::place));
            boolean isCollected = layout == Layout.STUDENT && submissions.stream()
                    .anyMatch(file -> file.stamp().source() == Stamp.Source.RECORDED);
            String description = (isCollected ? "nbgrader's folders" : layout.description())
                    + (finder.wrapper.isEmpty() ? "" : ", inside " + finder.wrapper);
            return new Inbox(layout, description, owners, submissions,
                    worthNaming(unread, submissions), finder.ignored);
        }
    }

    private static Submission submission(String owner, String assignment, List<JavaFile> project) {
        var files = new JavaFiles();
        project.forEach(file -> files.add(file.text()));
        JavaFile first = project.getFirst();
        return new Submission(owner, assignment, first.place(), first.stamp(),
                files.read(Catalogue.isWritten(assignment) ? "" : assignment), project, Map.of());
    }

    /** A student who has handed in only a .class file must not look like one who skipped it. */
    private static List<UnreadFile> worthNaming(List<UnreadFile> unread, List<Submission> read) {
        var answered = new HashMap<String, Set<String>>();
        BiConsumer<String, String> note = (owner, assignment) ->
                answered.computeIfAbsent(owner, _ -> new HashSet<>()).add(assignment);
        read.stream().filter(file -> file.work() != null || Catalogue.isWritten(file.assignment()))
                .forEach(file -> note.accept(file.owner(), file.assignment()));
        unread.stream().filter(file -> file.kind() != UnreadFile.Kind.COMPANION)
                .forEach(file -> note.accept(file.owner(), file.assignment()));
        return unread.stream().filter(file -> file.kind() != UnreadFile.Kind.COMPANION
                || answered.getOrDefault(file.owner(), Set.of()).stream()
                        .noneMatch(id -> id.isEmpty() || file.mayAnswer(id))).toList();
    }

    /** Java decodes each byte that its locale lacks as U+FFFD, so two students could become one. */
    private static void requireReadableName(Upload upload) {
        if (upload.source().isPlatform() || !upload.owner().contains("\uFFFD")) return;
        boolean isUtf8 = "UTF-8".equals(System.getProperty("sun.jnu.encoding"));
        throw WrongUse.because("the student's name in " + upload.item().place()
                + (isUtf8 ? " is not valid UTF-8; rename it"
                        : " cannot be read in this locale; set LC_ALL=C.UTF-8"));
    }

    /** Those that have code. */
    public List<Submission> code() {
        return submissions.stream().filter(file -> file.work() != null).toList();
    }

    /** Whether Canvas has hidden who the students are. */
    public boolean isAnonymous() {
        return layout == Layout.CANVAS
                && owners.stream().allMatch(owner -> owner.matches("anon_\\p{Alnum}{5}"));
    }
}
