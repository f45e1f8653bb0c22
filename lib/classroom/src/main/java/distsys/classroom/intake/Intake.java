package distsys.classroom.intake;

import distsys.classroom.files.Digest;
import distsys.classroom.files.PrivateFiles;
import distsys.classroom.files.WrongUse;
import distsys.classroom.marks.Entry;
import distsys.classroom.marks.HandInTime;
import distsys.classroom.marks.Reason;
import distsys.classroom.marks.Score;
import distsys.classroom.results.LastMark;
import distsys.classroom.results.Result;
import distsys.classroom.results.Store;
import distsys.classroom.roster.ClassList;
import distsys.classroom.roster.Roster;
import distsys.classroom.roster.Student;
import distsys.classroom.roster.Worksheet;
import distsys.classroom.uploads.Inbox;
import distsys.classroom.uploads.Submission;
import distsys.classroom.uploads.UnreadFile;
import distsys.classroom.week.Catalogue;
import distsys.classroom.week.Layout;
import distsys.classroom.week.Target;
import distsys.classroom.week.Week;
import distsys.classroom.week.Week.Setting;
import distsys.trace.Plural;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and checks a week: its settings, its list, its uploads, their times and marks by hand. */
public final class Intake {

    public final Path out;
    public final Store store;
    public final Week week;
    /** The settings as they were; null on a first run. */
    public final Week saved;
    public final Changes changes;
    public final Inbox inbox;
    public final ClassList students;
    public final Extensions extensions;
    public final HandInTimes times;
    /** Null unless this is the first run with settings in its folder. */
    public final EarlierRelease earlier;
    /** What the instructor should know before the run, in sentences. */
    public final List<String> notes = new ArrayList<>();

    private final HandMarks handMarks;
    private final DownloadOrder downloads;
    private final List<StudentWork> work;
    private final List<Task> tasks;
    private byte[] list;

    /**
     * @param week with this run's options, apart from the changes
     * @throws IllegalArgumentException if the settings, the times or the marks are unclear
     */
    public Intake(Path out, Week week, Week saved, Changes changes) throws IOException {
        this.out = out;
        this.week = week.copy();
        this.saved = saved;
        this.changes = changes;
        store = new Store(out.resolve(Store.FOLDER));
        earlier = saved == null ? new EarlierRelease(out) : null;
        settleWhatIsDue();
        Roster roster = readRoster();
        inbox = Inbox.read(week.path(Setting.SUBMISSIONS), week.layout(),
                name -> roster != null && (roster.row(name) != null || roster.isAmbiguous(name)
                        || roster.kind() == Roster.Kind.CANVAS
                                && roster.ownerOf(name, Layout.CANVAS) != null),
                out, week.zone());
        students = new ClassList(inbox.owners(), inbox.layout(),
                inbox.isAnonymous() ? null : roster);
        requireTheSameClass();
        var handIns = new HandIns(inbox, this.week.exercises());
        List<StudentWork> all = byStudent(handIns);
        downloads = new DownloadOrder(store, week, saved);
        if (inbox.layout().isPlatform()) downloads.seeSubmissions(all, students);
        if (roster != null && roster.kind() != Roster.Kind.LIST) {
            downloads.see(Setting.STUDENTS, Digest.of(list));
        }
        if (!changes.isLatest()) downloads.requireTheLatest();
        tasks = handIns.tasks().stream().filter(task -> isOpen() || isDue(task.exercise().id()))
                .toList();
        handMarks = readMarks();
        addMarks(all);
        Set<String> marked = handMarks.all().stream().map(HandMark::exercise)
                .collect(Collectors.toSet());
        work = all.stream()
                .map(own -> own.withAnswers(id -> isOpen() ? marked.contains(id) : isDue(id)))
                .toList();
        keepOneSpelling(Week.Table.EXTENSIONS);
        keepOneSpelling(Week.Table.HANDED_IN);
        extensions = new Extensions(this.week, students);
        times = new HandInTimes(this.week, students, extensions, store);
        times.check(work);
        forgetOldPenalties();
        if (earlier != null) carryOver();
    }

    /** Whether no exercises are named. Whatever is handed in is then graded, but not exported. */
    public boolean isOpen() {
        return week.exercises().isEmpty();
    }

    public boolean isDue(String id) {
        return week.exercises().contains(id);
    }

    /** In the gradebook's order. */
    public List<StudentWork> work() {
        return work;
    }

    /** What there is to grade. */
    public List<Task> tasks() {
        return tasks;
    }

    /** Null if no one has given a mark or a comment. */
    public HandMark byHand(Student student, String exercise) {
        return handMarks.of(student, exercise);
    }

    /** The exercises for which someone has a mark or a comment by hand. */
    public SortedSet<String> markedByHand() {
        return handMarks.all().stream().map(HandMark::exercise)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Each key and exercise that an option of this run has marked. */
    public Set<List<String>> newMarks() {
        return handMarks.added();
    }

    /** @param results of the graded tasks */
    public Entry entry(StudentWork own, String id, Function<Task, Result> results) {
        Student student = own.student();
        HandMark given = byHand(student, id);
        Double points = given == null ? null : given.points();
        var attempts = new ArrayList<Entry.Attempt>();
        WrittenAnswer written = own.written().get(id);
        if (written != null) {
            // Here a person is the grader, so the deadline applies to their points as to ours.
            attempts.add(new Entry.Attempt(
                    points == null ? new Score.Unknown(Reason.UNMARKED) : new Score.Points(points),
                    times.of(student, id, written.digest(), written.stamps())));
        }
        for (Task task : own.attemptsAt(id)) {
            attempts.add(new Entry.Attempt(score(results.apply(task)),
                    times.of(student, id, task.work(), task.submission().stampsOf(task.name()))));
        }
        own.unread().stream().filter(file -> file.mayAnswer(id) && !Catalogue.isWritten(id))
                .map(file -> file.kind() == UnreadFile.Kind.CODE ? new Score.Unknown(Reason.UNREAD)
                        : new Score.NotCode())
                .distinct()
                .forEach(score -> attempts.add(new Entry.Attempt(score, HandInTime.ANY)));
        return new Entry(id, Catalogue.points(id), extensions.due(student, id), attempts,
                points == null || written != null ? OptionalDouble.empty()
                        : OptionalDouble.of(points));
    }

    private static Score score(Result result) {
        if (result == null) return new Score.Unknown(Reason.AWAITED);
        if (result.isMark()) return new Score.Points(result.points());
        return new Score.Unknown(result.isGraderFault() ? Reason.FAULT : Reason.UNREAD);
    }

    /** Why what we have may not be all of this student's work. */
    public Optional<Reason> absence(StudentWork own) {
        Student student = own.student();
        if (state(student) == Worksheet.State.REOPENED) return Optional.of(Reason.REOPENED);
        if (student.uploads().isEmpty()) {
            return Optional.of(times.isListed(student) ? Reason.NOT_DOWNLOADED : Reason.NOTHING);
        }
        boolean isUnclear = isOpen()
                && own.unread().stream().anyMatch(file -> file.assignment().isEmpty());
        return isUnclear ? Optional.of(Reason.UNREAD) : Optional.empty();
    }

    public Worksheet.State state(Student student) {
        return students.worksheet().filter(_ -> student.row() != null)
                .map(sheet -> sheet.state(student.row())).orElse(Worksheet.State.OTHER);
    }

    private void settleWhatIsDue() {
        SortedSet<String> named = week.exercises();
        if (earlier != null) named.addAll(earlier.exercises());
        named.addAll(changes.exercises());
        changes.dropped().forEach(named::remove);
        if (isOpen() && !changes.dropped().isEmpty()) {
            throw WrongUse.because("--drop would leave no exercise named as due; add --exercise "
                    + "for each one that is");
        }
    }

    private List<StudentWork> byStudent(HandIns handIns) {
        var files = inbox.submissions().stream().collect(Collectors.groupingBy(Submission::owner));
        var attempts = handIns.tasks().stream().collect(Collectors.groupingBy(Task::owner));
        var unread = handIns.unread().stream().collect(Collectors.groupingBy(UnreadFile::owner));
        return students.students().stream().map(student -> new StudentWork(student,
                own(student, files), own(student, attempts), own(student, unread), Map.of()))
                .toList();
    }

    private static <T> List<T> own(Student student, Map<String, List<T>> byOwner) {
        return student.uploads().stream()
                .flatMap(owner -> byOwner.getOrDefault(owner, List.of()).stream()).toList();
    }

    private Path copyOf(String name) {
        return out.resolve(Store.FOLDER).resolve(name);
    }

    private Roster readRoster() throws IOException {
        Path file = week.path(Setting.STUDENTS), copy = copyOf("students.csv");
        if (file == null) return null;
        boolean isAsBefore = saved != null && Files.exists(copy)
                && file.equals(saved.path(Setting.STUDENTS));
        if (isAsBefore && !Files.exists(file)) {
            notes.add(file + " is gone, so this run uses the copy of it that the last run made.");
            file = copy;
        }
        Roster roster = Roster.read(file);
        list = Files.readAllBytes(file);
        if (isAsBefore && !Arrays.equals(list, Files.readAllBytes(copy))) {
            notes.add("the list of students has changed since the last run.");
        }
        return roster;
    }

    /** A download of only the late work, or another platform's, would take away most marks. */
    private void requireTheSameClass() {
        Path other = earlierSubmissions();
        if (other == null) return;
        List<String> before = LastMark.load(store).orElse(List.of()).stream()
                .map(LastMark::student).distinct().toList();
        long gone = before.stream().flatMap(name -> students.lookUp(name).stream())
                .map(named -> named.students().getFirst())
                .filter(one -> one.uploads().isEmpty() && state(one) != Worksheet.State.REOPENED)
                .count();
        if (gone * 2 <= before.size()) return;
        throw WrongUse.because("these submissions have nothing from " + gone + " of the "
                + Plural.of(before.size(), "student") + " who have marks in " + out
                + "; name this assignment's download of the whole class, "
                + "or give these another --out");
    }

    /** Null unless this run names other submissions than the last one did. */
    private Path earlierSubmissions() {
        Path before = saved == null ? null : saved.path(Setting.SUBMISSIONS);
        return week.path(Setting.SUBMISSIONS).equals(before) ? null : before;
    }

    private HandMarks readMarks() throws IOException {
        Path file = out.resolve(HandMarks.NAME);
        boolean isLost = !Files.exists(file) && Files.exists(copyOf(HandMarks.NAME));
        if (isLost) {
            notes.add(file + " is gone, so this run restores it as the last run saw it. To remove "
                    + "a mark, delete its row.");
        }
        try {
            return HandMarks.read(isLost ? copyOf(HandMarks.NAME) : file, students);
        } catch (IllegalArgumentException unclear) {
            if (earlierSubmissions() != null) {
                throw with(unclear, "If these submissions are for another assignment, give them "
                        + "another --out.");
            }
            boolean isOtherList = saved != null && unclear.getMessage().contains(" called “")
                    && !Objects.equals(week.get(Setting.STUDENTS), saved.get(Setting.STUDENTS));
            throw isOtherList ? with(unclear, "Is --students the right list?") : unclear;
        }
    }

    private static IllegalArgumentException with(IllegalArgumentException unclear, String hint) {
        return new IllegalArgumentException(unclear.getMessage() + " " + hint);
    }

    private void addMarks(List<StudentWork> all) throws IOException {
        var digests = new HashMap<List<String>, String>();
        for (StudentWork own : changes.markFiles().isEmpty() ? List.<StudentWork>of() : all) {
            own.withAnswers(_ -> true).written().forEach((id, answer) -> Stream
                    .of(own.student().key(), own.student().group())
                    .forEach(key -> digests.put(List.of(key, id), answer.digest())));
        }
        for (Path file : changes.markFiles()) {
            try {
                notes.addAll(handMarks.add(file, digests));
            } catch (IllegalArgumentException unclear) {
                throw saved == null ? with(unclear, Changes.NAME_THE_WEEK) : unclear;
            }
        }
        changes.marks().forEach(handMarks::add);
        for (List<String> marked : newMarks()) {
            String id = marked.getLast();
            boolean isHandedIn = Catalogue.isWritten(id)
                    || all.stream().anyMatch(own -> own.exercises().contains(id));
            if (isOpen() ? isHandedIn : isDue(id)) continue;
            throw WrongUse.because("there is a new mark for " + id + ", which is not due; correct "
                    + "the id, or add --exercise " + id);
        }
    }

    /** A new time replaces the saved one, by whichever of their names the student is called. */
    private void keepOneSpelling(Week.Table table) {
        Map<String, String> times = week.table(table);
        Map<String, String> before = saved == null ? Map.of() : saved.table(table);
        Function<String, List<String>> whom = name -> {
            Target who = Target.of(name);
            return List.of(students.find(who.student(), "--" + table.option).key(), who.exercise());
        };
        for (List<String> names : times.keySet().stream().collect(Collectors.groupingBy(whom))
                .values()) {
            List<String> old = names.stream()
                    .filter(name -> times.get(name).equals(before.get(name))).toList();
            if (old.size() < names.size()) old.forEach(times::remove);
            List<String> left = names.stream().filter(times::containsKey).toList();
            // Of two extensions, the later one counts.
            if (table == Week.Table.HANDED_IN
                    && left.stream().map(times::get).distinct().count() > 1) {
                throw WrongUse.because(String.join(" and ", left) + " are one student with two "
                        + "times; give the right one with --handed-in");
            }
        }
    }

    private void forgetOldPenalties() {
        for (HandMark mark : handMarks.all()) {
            if (!mark.isCarriedOver() || !week.deadlines().has(mark.exercise())) continue;
            handMarks.put(new HandMark(mark.student(), mark.exercise(), null, ""));
        }
    }

    private void carryOver() {
        List<HandMark> kept = earlier.unexplained(tasks, store, students, week.deadlines()).stream()
                .filter(mark -> !handMarks.hasPoints(mark.student(), mark.exercise())).toList();
        kept.forEach(handMarks::put);
        if (!kept.isEmpty()) {
            notes.add("an earlier release wrote this folder and saved no options. Its gradebook "
                    + "has " + Plural.of(kept.size(), "mark") + " with a late penalty or an edit, "
                    + "now kept in " + HandMarks.NAME + ". Give --due again to have the penalties "
                    + "computed.");
        }
        if (earlier.hadList() && students.roster() == null) {
            notes.add("an earlier release wrote this folder and did not save --students; give it "
                    + "once more to get the same names and the platform's table.");
        }
    }

    /** Saves the marks by hand, the list of students, and which files have been seen. */
    public void save() throws IOException {
        Path table = out.resolve(HandMarks.NAME);
        if (handMarks.isChanged() || !Files.exists(table)) {
            PrivateFiles.write(table, handMarks.csv());
        }
        PrivateFiles.write(copyOf(HandMarks.NAME), Files.readAllBytes(table));
        if (list != null) PrivateFiles.write(copyOf("students.csv"), list);
        times.save();
        downloads.save();
    }
}
