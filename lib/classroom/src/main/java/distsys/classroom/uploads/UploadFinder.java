package distsys.classroom.uploads;

import distsys.classroom.files.WrongUse;
import distsys.classroom.uploads.Stamp.Source;
import distsys.classroom.week.Catalogue;
import distsys.classroom.week.Layout;
import distsys.classroom.week.WeekFile;
import distsys.judge.grade.Exercises;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipException;

/**
 * Decides the layout of the submissions once, from their outermost names, and divides them into
 * uploads. Where two layouts fit, it throws an {@link IllegalArgumentException} that asks.
 */
final class UploadFinder implements Closeable {

    /** The owner of everything in {@link Layout#SINGLE}. */
    static final String ONLY_STUDENT = "student";

    /** Beside the students' files, these are the instructor's, such as the list of the class. */
    private static final Set<String> PAPERWORK = Set.of("csv", "tsv", "txt", "md", "xls", "xlsx",
            "ods", "json", "toml", "xml", "log", "png", "bak", "html");
    private static final Set<String> HAND_INS = Set.of("zip", "ipynb", "java");

    /** At the top of a desk, of its zip, or of an editor's project. */
    private static final Set<String> OF_ONE_LEARNER = Set.of("progress.json", "pom.xml", "src");
    /** What JupyterLab and browsers add to a name that is taken. */
    private static final Pattern COPY = Pattern.compile("(-Copy\\d+| ?\\(\\d+\\))+$");

    final List<Upload> uploads = new ArrayList<>();
    /** The places of what is nobody's. */
    final List<String> ignored = new ArrayList<>();
    /** The place of the folder around everything; empty if there is none. */
    String wrapper = "";

    private final Layout given;
    private final Predicate<String> isListed;
    private final Path results;
    private final List<Archive> open = new ArrayList<>();
    private final Set<String> answerClasses = Exercises.ids().stream()
            .map(id -> Exercises.named(id).answer() + ".java").collect(Collectors.toSet());

    /**
     * @param given    null if it is to be found out
     * @param isListed whether the list of students has someone of this name
     * @param results  a folder that is left out; may be null
     */
    UploadFinder(Layout given, Predicate<String> isListed, Path results) throws IOException {
        this.given = given;
        this.isListed = isListed;
        this.results = results != null && Files.exists(results) ? results.toRealPath() : null;
    }

    /** @param submissions a folder or an archive; the instructor's own link to it is followed */
    Layout find(Path submissions) throws IOException {
        var root = new Item(submissions.toRealPath(), List.of());
        if (given == Layout.SINGLE) return single(root);
        List<Item> top;
        try {
            top = enter(root);
        } catch (ZipException | ProviderNotFoundException damaged) {
            throw WrongUse.because(submissions + ": " + Archive.problem(damaged));
        }
        if (given == null && isOneLearners(top)) return single(root);
        while (handIns(top).size() == 1 && isWrapper(handIns(top).getFirst())) {
            Item around = handIns(top).getFirst();
            top.stream().filter(item -> item != around).forEach(item -> ignored.add(item.place()));
            wrapper = around.place();
            top = enter(around);
        }
        Layout layout = layoutOf(handIns(top));
        for (Item item : top) divide(item, layout, layout == Layout.ASSIGNMENT);
        return layout;
    }

    private Layout single(Item root) {
        uploads.add(Upload.of(ONLY_STUDENT, root, Source.FILE));
        return Layout.SINGLE;
    }

    private Layout layoutOf(List<Item> top) {
        if (top.isEmpty()) return Layout.STUDENT;
        Optional<Layout> platform = platformOf(top);
        // No one calls a folder as Moodle does by chance, but a student's name may fit Canvas.
        if (given == null && platform.equals(Optional.of(Layout.CANVAS))) requireCanvas(top);
        if (platform.isPresent() && (given == null || platform.get() == Layout.MOODLE)) {
            return platform.get();
        }
        if (given != null) return given;
        for (Item item : top) {
            Optional<Layout> named = PlatformName.of(item.name()).map(PlatformName::platform)
                    .or(() -> downloadIn(item));
            if (named.isEmpty()) continue;
            throw WrongUse.because(item.place() + " looks like " + named.get().description()
                    + ", but not everything beside it does. If you have added work to a download, "
                    + "add --layout " + named.get().option() + "; if each file or folder is "
                    + "named after its student, add --layout student");
        }
        List<Item> exercises = top.stream().filter(UploadFinder::isNamedAfterExercise).toList();
        if (exercises.isEmpty()) return Layout.STUDENT;
        if (exercises.size() == top.size() && top.stream().allMatch(UploadFinder::isContainer)
                && top.stream().allMatch(item -> peek(item).stream().noneMatch(this::isOurs))) {
            return Layout.ASSIGNMENT;
        }
        throw WrongUse.because("it is unclear whose " + exercises.getFirst().place() + " is. Move "
                + "it into its student's folder or out of the submissions, or say what the first "
                + "folders are with --layout student, --layout assignment or --layout single");
    }

    /** clock_15_2_ann.java and clock_15_1_bob.java could be two files of student 15's. */
    private void requireCanvas(List<Item> top) {
        Set<String> owners = top.stream().flatMap(item -> PlatformName.of(item.name()).stream())
                .map(PlatformName::owner).collect(Collectors.toSet());
        if (top.size() == 1 || owners.size() > 1 || owners.stream().anyMatch(isListed)) return;
        throw WrongUse.because("it is unclear whether these files are all one student's, from "
                + "Canvas, or each is named after its student. Add --layout canvas for the first, "
                + "or --layout student for the second");
    }

    /** Only if it has named all of these, and has one name for each number. */
    private static Optional<Layout> platformOf(List<Item> items) {
        List<PlatformName> named = items.stream()
                .flatMap(item -> PlatformName.of(item.name()).stream()).toList();
        boolean fits = !named.isEmpty() && named.size() == items.size()
                && count(named, PlatformName::platform) == 1
                && count(named, PlatformName::owner) == count(named, PlatformName::number);
        return fits ? Optional.of(named.getFirst().platform()) : Optional.empty();
    }

    private static long count(List<PlatformName> names, Function<PlatformName, ?> part) {
        return names.stream().map(part).distinct().count();
    }

    /** The platform whose download this is. One student's own files could fit Canvas's pattern. */
    private Optional<Layout> downloadIn(Item item) {
        if (isListed.test(item.stem())) return Optional.empty();
        List<Item> named = peek(item).stream().filter(Peeked::isHandIn).map(Peeked::item)
                .filter(child -> PlatformName.of(child.name()).isPresent()).toList();
        long students = named.stream().map(child -> PlatformName.of(child.name()).get().name())
                .distinct().count();
        return platformOf(named).filter(platform -> platform == Layout.MOODLE || students > 1);
    }

    private boolean isOneLearners(List<Item> top) {
        List<Item> handIns = handIns(top);
        if (handIns.stream().anyMatch(item -> PlatformName.of(item.name()).isPresent())) {
            return false;
        }
        if (top.stream().anyMatch(item -> item.name().equals("progress.json"))) return true;
        if (top.stream().anyMatch(item -> OF_ONE_LEARNER.contains(item.name()))) {
            List<Item> others = handIns.stream().filter(item -> !isOurs(item.name())).toList();
            if (others.stream().allMatch(item -> item.isFolder()
                    && peek(item).stream().noneMatch(Peeked::isHandIn))) {
                return true;
            }
            throw WrongUse.because("it is unclear whether " + others.getFirst().place() + " is "
                    + "part of one learner's project, or a student's. Add --layout single for the "
                    + "first, or --layout student for the second");
        }
        // Names such as 15-lock_ann and 15-lock_bob tell students apart; a copy's number does not.
        List<String> names = handIns.stream().map(UploadFinder::withoutCopy)
                .filter(name -> !Catalogue.namedBy(name).isEmpty()).distinct().toList();
        return !handIns.isEmpty()
                && names.stream().map(Catalogue::namedBy).distinct().count() == names.size()
                && handIns.stream().allMatch(item -> isContainer(item)
                        ? isNamedAfterExercise(item) && isOneAnswer(peek(item))
                        : isOurs(item.name()) || names.contains(withoutCopy(item)));
    }

    private static String withoutCopy(Item item) {
        return COPY.matcher(item.stem()).replaceFirst("");
    }

    private boolean isOneAnswer(List<Peeked> inside) {
        return inside.stream().anyMatch(this::isOurs)
                && inside.stream().noneMatch(one -> one.isContainer() && !isOurs(one));
    }

    /** Whether the only folder or archive is around the class, rather than its only student's. */
    private boolean isWrapper(Item only) {
        if (PlatformName.of(only.name()).isPresent() || isListed.test(only.stem())) return false;
        List<Peeked> all = peek(only), inside = all.stream().filter(Peeked::isHandIn).toList();
        if (downloadIn(only).filter(found -> given == null || found == Layout.MOODLE
                || found == given).isPresent()) {
            return true;
        }
        if (given == Layout.STUDENT || isNamedAfterExercise(only) || inside.isEmpty()) return false;
        if (all.stream().anyMatch(this::isOurs)) return false;
        boolean hasAssignments = inside.stream().allMatch(one -> isNamedAfterExercise(one.item()));
        if (!hasAssignments && inside.stream().anyMatch(one -> isNamedAfterExercise(one.item()))) {
            return false;
        }
        if (given != null) return given != Layout.ASSIGNMENT || hasAssignments;
        List<List<Peeked>> groups = hasAssignments
                ? inside.stream().map(Peeked::inside).toList() : List.of(inside);
        groups = groups.stream().filter(group -> group.stream().noneMatch(this::isOurs))
                .map(group -> group.stream().filter(Peeked::isHandIn).toList()).toList();
        if (groups.stream().flatMap(List::stream).anyMatch(one -> isListed.test(one.stem()))) {
            return true;
        }
        if (groups.stream().allMatch(group -> group.size() < 2)) return false;
        if (groups.stream().flatMap(List::stream).allMatch(Peeked::isContainer)) return true;
        throw WrongUse.because("it is unclear whether " + only.place() + " is one student's, or "
                + "has a file for each. Add --layout student for the first, or --layout assignment "
                + "for the second");
    }

    private void divide(Item item, Layout layout, boolean isAssignment) throws IOException {
        boolean isPlatform = layout.isPlatform();
        Optional<PlatformName> named = PlatformName.of(item.name())
                .filter(name -> name.platform() == layout);
        if (named.isPresent()) {
            uploads.add(Upload.of(named.get(), item));
        } else if (isAssignment && isContainer(item)
                || isPlatform && downloadIn(item).equals(Optional.of(layout))) {
            for (Item child : enter(item)) divide(child, layout, false);
        } else if (isHandIn(item) || isListed.test(item.stem())
                || !PAPERWORK.contains(item.kind()) && (!isPlatform || given == layout)) {
            uploads.add(Upload.of(item.stem(), item, isPlatform ? Source.ADDED : Source.FILE));
        } else {
            ignored.add(item.place());
        }
    }

    private static List<Item> handIns(List<Item> items) {
        return items.stream().filter(item -> isHandIn(item)
                || PlatformName.of(item.name()).isPresent() && !item.kind().equals("csv")).toList();
    }

    private static boolean isHandIn(Item item) {
        return item.isFolder() || HAND_INS.contains(item.kind());
    }

    private static boolean isContainer(Item item) {
        return item.isFolder() || item.kind().equals("zip");
    }

    private static boolean isNamedAfterExercise(Item item) {
        return !Catalogue.namedBy(item.name()).isEmpty();
    }

    /** Whether a file has a name that we gave it, so that it cannot be named after a student. */
    private boolean isOurs(String name) {
        return !Catalogue.namedBy(name).isEmpty() || answerClasses.contains(name)
                || OF_ONE_LEARNER.contains(name) || name.equals(UploadReader.TIME);
    }

    private boolean isOurs(Peeked one) {
        return (!one.isContainer() || one.item().name().equals("src")) && isOurs(one.item().name());
    }

    /** Opens what is the instructor's, and so has no limits. */
    private List<Item> enter(Item item) throws IOException {
        if (item.isFolder()) {
            return item.children().stream().filter(child -> !child.path().equals(results)
                    && !Files.exists(child.path().resolve(WeekFile.NAME))).toList();
        }
        open.add(Archive.open(item.path(), null));
        return enter(item.at(open.getLast().root()));
    }

    /** What {@link #peek} has seen of an item, which stays known after its archive is closed. */
    private record Peeked(Item item, String stem, boolean isHandIn, boolean isContainer,
                          List<Peeked> inside) {}

    /** The names in what may be a student's upload; none if it is too large or damaged. */
    private static List<Peeked> peek(Item item) {
        try {
            if (item.isFolder()) return peek(item, 2);
            if (!item.kind().equals("zip") || !Files.isRegularFile(item.path())) return List.of();
            try (var archive = Archive.open(item.path(), new UploadLimits())) {
                return peek(item.at(archive.root()), 2);
            }
        } catch (IOException | RuntimeException unreadable) {
            return List.of();
        }
    }

    private static List<Peeked> peek(Item folder, int depth) throws IOException {
        var all = new ArrayList<Peeked>();
        for (Item child : depth == 0 || !folder.isFolder() ? List.<Item>of() : folder.children()) {
            all.add(new Peeked(child, child.stem(), isHandIn(child), isContainer(child),
                    peek(child, depth - 1)));
        }
        return all;
    }

    @Override public void close() throws IOException {
        for (Archive archive : open.reversed()) archive.close();
    }
}
