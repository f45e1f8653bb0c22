package distsys.classroom.uploads;

import distsys.classroom.files.Digest;
import distsys.classroom.uploads.Stamp.Source;
import distsys.classroom.uploads.UnreadFile.Kind;
import distsys.classroom.week.Catalogue;
import distsys.classroom.week.Times;
import distsys.classroom.week.WeekFile;
import distsys.judge.source.JavaFiles;
import distsys.judge.source.Notebook;
import distsys.judge.source.SavedText;
import distsys.judge.source.Work;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads every file of one upload, including those in its archives. */
final class UploadReader {

    /** nbgrader puts it beside what a student has handed in. */
    static final String TIME = "timestamp.txt";

    /** The rest of a project, and what a program has made. */
    private static final Set<String> COMPANIONS = Set.of("xml", "class", "jar", "md", "iml",
            "properties", "gradle", "csv", "json", "png", "log", "lock", "bak");
    private static final Set<String> OTHER_ARCHIVES = Set.of("rar", "7z", "tar", "gz", "tgz", "xz");
    private static final Pattern CODE = Pattern.compile(
            "\\b(class|record) \\w+([^.{\\n]|\\.\\w){0,200}+\\s*\\{|\"cell_type\"");
    /** Bytes of a file of text that are read. */
    private static final int TEXT = 200_000;

    /** Notebooks, and the texts and pictures that may be written answers. */
    final List<Submission> submissions = new ArrayList<>();
    /** By the exercise that their place names. */
    final Map<String, List<JavaFile>> javaFiles = new LinkedHashMap<>();
    final List<UnreadFile> unread = new ArrayList<>();

    private final Upload upload;
    private final ZoneId zone;
    /** Null outside of an archive. */
    private UploadLimits limits;
    private int files;

    /** @param zone of a recorded time that names none */
    UploadReader(Upload upload, ZoneId zone) {
        this.upload = upload;
        this.zone = zone;
    }

    UploadReader read() throws IOException {
        Item item = upload.item();
        // The name on the command line says nothing, not even what kind of file it is.
        if (item.names().isEmpty() && !item.isFolder()) archive(item, stamp(item, null));
        else take(item, null);
        if (files == 0 && unread.isEmpty()) {
            refuse(item, stamp(item, null), Kind.DOCUMENT, "the folder is empty");
        }
        return this;
    }

    /** @param around the time of the archive that it is in, or nbgrader's; null for neither */
    private void take(Item item, Stamp around) throws IOException {
        if (item.isFolder()) {
            folder(item, around);
            return;
        }
        files++;
        Path file = item.path();
        Stamp stamp = stamp(item, around);
        if (limits != null) limits.listed(Files.size(file));
        if (Files.isSymbolicLink(file)) {
            refuse(item, stamp, Kind.CODE, "it is a link, and links are not followed");
        } else if (!Files.isRegularFile(file)) {
            refuse(item, stamp, Kind.CODE, "it is not a regular file");
        } else if (!Files.isReadable(file)) {
            refuse(item, stamp, Kind.CODE, "you don't have permission to read it");
        } else if (item.kind().equals("zip") || item.kind().equals("ipynb") && isArchive(file)) {
            archive(item, stamp);
        } else if (item.kind().equals("ipynb")) {
            notebook(item, stamp);
        } else if (item.kind().equals("java") && JavaFiles.holdsClasses(file)) {
            javaFile(item, stamp);
        } else {
            otherFile(item, stamp);
        }
    }

    private void folder(Item folder, Stamp around) throws IOException {
        List<Item> children;
        try {
            children = folder.children();
        } catch (AccessDeniedException denied) {
            refuse(folder, stamp(folder, around), Kind.CODE,
                    "you don't have permission to read it");
            return;
        }
        // The times in a student's own archive are whatever they like.
        Stamp inside = limits == null && upload.source() == Source.FILE
                ? recorded(folder.path().resolve(TIME), around) : around;
        for (Item child : children) {
            if (!child.isFolder() || !Files.exists(child.path().resolve(WeekFile.NAME))) {
                take(child, inside);
            }
        }
    }

    private Stamp recorded(Path file, Stamp otherwise) throws IOException {
        if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) return otherwise;
        try {
            return new Stamp(Source.RECORDED, Times.at(SavedText.of(bytes(file, 100)), zone));
        } catch (IOException | IllegalArgumentException unreadable) {
            return new Stamp(Source.FILE, Files.getLastModifiedTime(file).toInstant());
        }
    }

    private Stamp stamp(Item item, Stamp around) throws IOException {
        // What Moodle makes for the download has the time of that.
        boolean isMade = item.isFolder() || isTyped(item);
        if (upload.source().isPlatform() && (isMade || upload.source() != Source.MOODLE)) {
            return new Stamp(upload.source(), Instant.MIN);
        }
        return around != null ? around : new Stamp(upload.source(),
                Files.getLastModifiedTime(item.path(), LinkOption.NOFOLLOW_LINKS).toInstant());
    }

    private void notebook(Item item, Stamp stamp) throws IOException {
        Notebook.Contents read = Notebook.of(bytes(item.path(), Work.MOST));
        read.work().cells().forEach(this::keep);
        add(item, stamp, read.work(), Prose.in(read));
    }

    private void javaFile(Item item, Stamp stamp) throws IOException {
        byte[] source = bytes(item.path(), Work.MOST_CODE);
        if (source.length > Work.MOST_CODE) {
            refuse(item, stamp, Kind.CODE, Work.TOO_MUCH_CODE);
            return;
        }
        javaFiles.computeIfAbsent(assignment(item), _ -> new ArrayList<>())
                .add(JavaFile.of(item.place(), stamp, keep(SavedText.of(source))));
    }

    private void otherFile(Item item, Stamp stamp) throws IOException {
        Path file = item.path();
        String kind = item.kind(), name = names(item).getLast();
        boolean isTyped = isTyped(item);
        boolean isOfAProject = name.matches("(?i)readme\\..*")
                && Files.exists(file.resolveSibling("pom.xml"));
        boolean isText = kind.matches("txt|md") && !name.equals(TIME) && !isOfAProject;
        String text = isTyped ? Prose.ofHtml(SavedText.of(bytes(file, TEXT)))
                : isText ? Prose.shortened(SavedText.of(bytes(file, TEXT)))
                : kind.equals("png") ? Prose.ofPicture(item.name(), digest(item)) : null;
        if (text != null) add(item, stamp, null, Map.of(Submission.UNASSIGNED, text));
        if (name.equals(TIME) || isText && Catalogue.isWritten(assignment(item))) return;
        String why = "it is not a notebook, a Java file or a .zip";
        if (OTHER_ARCHIVES.contains(kind)) {
            refuse(item, stamp, Kind.CODE, why);
        } else if (COMPANIONS.contains(kind) || kind.equals("java")) {
            refuse(item, stamp, Kind.COMPANION, "it is not a notebook or a Java file with a class");
        } else if (text != null) {
            Kind prose = isTyped ? Kind.COMPANION : Kind.PROSE;
            refuse(item, stamp, CODE.matcher(text).find() ? Kind.CODE : prose, why);
        } else {
            unread.add(new UnreadFile(upload.owner(), assignment(item), item.place(), stamp,
                    Kind.DOCUMENT, why, digest(item)));
        }
    }

    /** Into a platform's text box. Moodle's is in get_files of its plugin onlinetext. */
    private boolean isTyped(Item item) {
        return upload.source().isPlatform()
                && names(item).getLast().matches("(online)?text\\.html");
    }

    private void archive(Item item, Stamp stamp) throws IOException {
        if (limits != null) {
            open(item, stamp);
            return;
        }
        // Half an upload could get a wrong mark, so nothing counts until all of it has been read.
        var inside = new UploadReader(upload, zone);
        inside.limits = new UploadLimits();
        try {
            inside.open(item, stamp);
        } catch (UploadLimits.Exceeded tooMuch) {
            refuse(item, stamp, Kind.CODE, tooMuch.getMessage());
            return;
        }
        files++;
        submissions.addAll(inside.submissions);
        unread.addAll(inside.unread);
        inside.javaFiles.forEach((id, more) ->
                javaFiles.computeIfAbsent(id, _ -> new ArrayList<>()).addAll(more));
    }

    private void open(Item item, Stamp stamp) throws IOException {
        limits.enter(Files.size(item.path()));
        try (var archive = Archive.open(item.path(), limits)) {
            int before = files;
            take(item.at(archive.root()), stamp);
            if (files == before) refuse(item, stamp, Kind.DOCUMENT, "the archive is empty");
        } catch (UploadLimits.Exceeded tooMuch) {
            throw tooMuch;
        } catch (IOException | RuntimeException | StackOverflowError unreadable) {
            refuse(item, stamp, Kind.CODE, Archive.problem(unreadable));
        } finally {
            limits.leave();
        }
    }

    private void add(Item item, Stamp stamp, Work work, Map<String, String> prose) {
        prose.values().forEach(this::keep);
        String assignment = assignment(item), loose = prose.get(Submission.UNASSIGNED);
        boolean isAssigned = loose != null && Catalogue.isWritten(assignment);
        submissions.add(new Submission(upload.owner(), assignment, item.place(), stamp, work,
                List.of(), isAssigned ? Map.of(assignment, loose) : prose));
    }

    private void refuse(Item item, Stamp stamp, Kind kind, String why) {
        String place = item.names().isEmpty() ? "the upload" : item.place();
        unread.add(new UnreadFile(upload.owner(), assignment(item), place, stamp, kind, why, ""));
    }

    private List<String> names(Item item) {
        return Stream.concat(upload.names().stream(),
                item.names().stream().skip(upload.names().size())).toList();
    }

    /** The exercise that its place names, folders before the file; empty if it names none. */
    private String assignment(Item item) {
        return names(item).stream().map(Catalogue::namedBy).filter(id -> !id.isEmpty()).findFirst()
                .orElse("");
    }

    private String digest(Item item) throws IOException {
        return Digest.of(bytes(item.path(), Work.MOST));
    }

    /** One byte more than {@code most} if the file is longer. */
    private byte[] bytes(Path file, int most) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(most + 1);
            if (limits != null) limits.unpacked(bytes.length);
            return bytes;
        }
    }

    private String keep(String text) {
        if (limits != null) limits.kept(text.length());
        return text;
    }

    private static boolean isArchive(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(4), StandardCharsets.ISO_8859_1).equals("PK\3\4");
        }
    }
}
