package distsys.judge.submissions;

import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Grader;
import distsys.judge.grade.Report;
import distsys.judge.grade.Verdict;
import distsys.judge.submissions.GradeOrder.Share;
import distsys.judge.submissions.Marks.Graded;
import distsys.judge.submissions.Roster.Row;
import distsys.trace.Plural;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * {@code ./course grade FOLDER}: grades every notebook and all Java files in a folder and writes a gradebook. Each exercise of each student
 * runs in a process of its own; the verdict is computed here. What is graded already is not graded again, so an interrupted run goes on
 * where it stopped, and several runs may share the work and its folder.
 */
public final class GradeFolder {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String ENDED = "ended by the grader: it ";
    private static final int NOT_ALL = 1, WRONG_USE = 64, OUR_FAULT = 70;
    /** Writing the pages that follow the run takes one part of the time in so many. */
    private static final int PARTS = 20;
    /** How often the terminal and the class page say who is still running. */
    private static final Duration REMINDER = Duration.ofSeconds(30);

    private final GradeOrder order;
    private final Store store;
    private final HandIns handIns;
    /** The exercises that this run or an earlier one has named, or given a column. */
    private final Set<String> dueExercises;
    private final Deadlines deadlines;
    private final Found.Sender sender;
    /** Who is in the class and has handed in nothing, and who has and is not; both empty if nobody said who is in the class. */
    private final List<String> absent, strangers;
    /** What is known without looking into the folder again. */
    private final Map<Task, Result> results = new ConcurrentHashMap<>();
    /** When each hand-in began that is being graded now, by {@link System#nanoTime()}. */
    private final Map<Task, Long> running = new ConcurrentHashMap<>();
    private final boolean walled = Apart.hasWalls();
    private List<String> notes = List.of();
    private int done;
    private long pagesDue = System.nanoTime();

    private GradeFolder(GradeOrder order) throws IOException {
        this.order = order;
        store = new Store(order.out().resolve("results"));
        Inbox inbox = Inbox.read(order.folder(), order.layout());
        handIns = new HandIns(inbox, order.exercises());
        dueExercises = new TreeSet<>(order.exercises());
        dueExercises.addAll(store.dueExercises());
        // Older releases recorded them only as columns, and results/ may have been deleted.
        dueExercises.addAll(Gradebook.exercisesIn(order.out()));
        sender = inbox.sender();
        Roster roster = order.roster();
        absent = roster == null ? List.of() : roster.absent(handIns.students());
        strangers = roster == null ? List.of() : roster.strangers(handIns.students()).stream()
                .map(student -> roster.isAmbiguous(student) ? student + " (the name fits several students)" : student).toList();
        deadlines = order.deadlines().resolve(handIns.students(), roster);
        say("grade: " + Plural.of(handIns.students().size(), "student") + "; read as " + inbox.told());
        if (roster != null) say("grade: " + roster.description());
        String doubts = roster == null ? "" : roster.doubts(handIns.students());
        if (!doubts.isEmpty()) say("grade: " + doubts);
    }

    /** One line, whatever students have called their folders. */
    private static void say(String line) {
        System.err.println(line.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?"));
    }

    /** Takes the words of {@link GradeOrder#of}. Ends with 1 if something was not graded, with 70 if a grader failed. */
    public static void main(String[] args) throws Exception {
        try {
            var grader = new GradeFolder(GradeOrder.of(args));
            List<Graded> graded = grader.run();
            if (graded.stream().anyMatch(g -> g.result() != null && g.result().verdict() == Verdict.FAULT)) System.exit(OUR_FAULT);
            if (grader.handIns.isIncomplete()) System.exit(NOT_ALL);
        } catch (IllegalArgumentException undecided) {
            System.err.println(undecided.getMessage());
            System.exit(WRONG_USE);
        }
    }

    /** Grades everything. */
    public static List<Result> grade(Path folder, Path out, long cohort, int parallel) throws IOException, InterruptedException {
        return grade(GradeOrder.plain(folder, out, cohort, parallel, Apart.Patience.DEFAULT, Integer.MAX_VALUE));
    }

    /** In the order of the hand-ins. */
    static List<Result> grade(GradeOrder order) throws IOException, InterruptedException {
        var grader = new GradeFolder(order);
        return grader.run().stream().filter(g -> g.result() != null).map(g -> grader.store.read(g.task())).toList();
    }

    private List<Graded> run() throws IOException, InterruptedException {
        if (!walled) say("grade: " + Walls.MISSING);
        handIns.ungraded().forEach((place, why) -> say("grade: not graded: " + place + ": " + why));
        for (String student : strangers) say("grade: not in the list of students: " + student);
        dueExercises.addAll(marks(look(false)).exercises());
        store.recordAsDue(dueExercises);
        List<Task> asked = handIns.tasks().stream().filter(handIns::isAsked).toList();
        List<Task> own = IntStream.range(0, asked.size()).filter(order.share()::has).mapToObj(asked::get).toList();
        try (var clock = Executors.newSingleThreadScheduledExecutor(); var pool = Executors.newFixedThreadPool(order.parallel())) {
            clock.scheduleWithFixedDelay(() -> remind(own.size()), REMINDER.toSeconds(), REMINDER.toSeconds(), TimeUnit.SECONDS);
            var waiting = new ArrayList<Future<?>>();
            for (Task task : own) waiting.add(pool.submit(() -> {
                running.put(task, System.nanoTime());
                Result result = once(task);
                running.remove(task);
                tell(task, result, own.size());
                return null;
            }));
            for (Future<?> future : waiting) future.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
        List<Graded> all = finish();
        if (order.json()) {
            for (Graded g : all) {
                if (g.result() != null && handIns.isAsked(g.task())) System.out.println(JSON.writeValueAsString(g.result().row()));
            }
        }
        reportUnmarked(marks(all));
        for (String note : notes) say("grade: " + note);
        if (!ended().isEmpty()) say("grade: " + Plural.of(ended().size(), "submission") + " had to be ended; class.html says which and why");
        long missing = handIns.ungraded().values().stream().filter(why -> !why.equals(HandIns.WRITTEN)).count();
        System.err.println("grade: " + (missing == 0 ? "" : Plural.of(missing, "file") + " could not be graded; ") + "open "
                + order.out().resolve("class.html") + " for the class, " + order.out().resolve("gradebook.csv") + " for the marks");
        return all;
    }

    /** A due exercise without marks either lowers the full marks or holds back totals, and neither should come as a surprise. */
    private void reportUnmarked(Marks marks) {
        for (String id : dueExercises) {
            if (!marks.exercises().contains(id)) {
                say("grade: no answer to " + id + " was found, so it has no column and is not part of any total.");
            } else if (marks.outOf(id) == 0) {
                say("grade: " + id + " has no marks: " + marks.remedy(id)
                        + (handIns.isAsked(id) ? "" : " If it is no longer due, use a new --out folder."));
            }
        }
    }

    private synchronized void tell(Task task, Result result, int all) throws IOException {
        results.put(task, result.brief());
        say(++done + "/" + all + "  " + result.student() + "  " + result.exercise() + "  "
                + (result.verdict() == Verdict.FAULT ? "grader fault" : result.points() + "/" + result.outOf())
                + (result.ended().isEmpty() ? "" : "  " + ENDED + result.ended()));
        follow(all);
    }

    private synchronized void remind(int all) {
        for (String line : slow()) say("grade: still running: " + line);
        try {
            follow(all);
        } catch (IOException unwritable) {
            // the next result writes the same files, and fails in its place
        }
    }

    private List<String> slow() {
        return slow(running, System.nanoTime());
    }

    /** The hand-ins that have been running for longer than most do. @param running when each began, in nanoseconds like {@code now} */
    static List<String> slow(Map<Task, Long> running, long now) {
        var lines = new TreeSet<String>();
        running.forEach((task, began) -> {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(now - began);
            if (seconds >= REMINDER.toSeconds() / 2) lines.add(task.student() + ", " + task.exercise().id() + ", for " + seconds + " s");
        });
        return List.copyOf(lines);
    }

    private List<String> ended() {
        return results.values().stream().filter(result -> !result.ended().isEmpty())
                .map(result -> result.student() + ", " + result.exercise() + ": it " + result.ended()).sorted().toList();
    }

    /** Brings the gradebook and the class page up to date, unless that was done a moment ago. */
    private void follow(int all) throws IOException {
        long now = System.nanoTime();
        // Those who share the work would write each other's pages.
        if (done == all || !order.share().equals(Share.ALL) || now < pagesDue) return;
        book(marks(look(false))).follow(done + " of " + all + " hand-ins are graded."
                + (slow().isEmpty() ? "" : " Still running: " + String.join("; ", slow()) + "."));
        pagesDue = System.nanoTime() + PARTS * (System.nanoTime() - now);
    }

    /** Writes everything; once more if another run has added something meanwhile, so that whoever is last has written all. */
    private List<Graded> finish() throws IOException {
        while (true) {
            Set<String> before = store.names();
            List<Graded> all = look(true);
            Marks marks = marks(all);
            var platforms = new Platforms(marks, order.roster());
            Gradebook book = book(marks);
            book.write(platforms.tables(sender));
            book.writeGradescope(handIns.feedback());
            notes = platforms.notes();
            if (order.share().equals(Share.ALL) || store.names().equals(before)) return all;
        }
    }

    /**
     * The results so far. Those of exercises that are not asked for now stand as they are, whichever library gave them, if they are about
     * what is handed in now. If such an exercise has a column, a hand-in without a result is awaited, so that no total counts it as 0.
     *
     * @param again whether others may have written some
     */
    private List<Graded> look(boolean again) throws IOException {
        var all = new ArrayList<Graded>();
        var listed = new HashSet<>(dueExercises);
        for (Task task : handIns.tasks()) {
            boolean isAsked = handIns.isAsked(task);
            Result result = results.get(task);
            if (result == null && (again || !isAsked)) {
                Result kept = store.read(task);
                boolean stands = kept != null && (isAsked ? isGood(kept, key(task))
                        : kept.work() == null || kept.work().equals(Store.work(task)));
                if (stands) results.put(task, result = kept.brief());
            }
            all.add(new Graded(task, result));
            if (result != null || isAsked) listed.add(task.exercise().id());
        }
        all.removeIf(g -> !listed.contains(g.task().exercise().id()));
        return all;
    }

    private Marks marks(List<Graded> all) {
        return new Marks(all, handIns.missing(all.stream().map(Graded::task).toList(), dueExercises), absent, deadlines);
    }

    private Gradebook book(Marks marks) {
        return new Gradebook(order.out(), store, marks).withProblems(handIns.problems()).withNames(order.roster())
                .withWarning(walled ? "" : Walls.MISSING).with("Ended by the grader", ended())
                .with("Not graded", handIns.ungraded().entrySet().stream().map(e -> e.getKey() + ": " + e.getValue()).toList())
                .with("Extensions", deadlines.extensions().stream().map(Extension::description).toList())
                .with("Nothing handed in", absent).with("Not in the list of students", strangers);
    }

    private Result once(Task task) throws IOException {
        String key = key(task);
        Result kept = store.read(task);
        if (isGood(kept, key)) return kept;
        Result result;
        try {
            result = graded(task, key);
        } catch (IOException | RuntimeException | Error ours) {
            result = Result.fault(key, task, ours);                 // the others are graded all the same
        }
        store.write(task, result);
        return result;
    }

    private boolean isGood(Result kept, String key) {
        return Store.isGood(kept, key) || Store.isGood(kept, withBudget(key));
    }

    /** The key of a submission that had to be ended: with another budget, it is graded again. */
    private String withBudget(String key) {
        return Store.digest(key + "|" + order.patience().whole());
    }

    private String key(Task task) throws IOException {
        return Store.key(task, order.scope(task), names(task));
    }

    /** What the list of students calls this one, if it matters: who was asked about a run of their own says a name. */
    private List<String> names(Task task) {
        boolean isAsked = task.submission().work().cells().stream().anyMatch(cell -> cell.contains("questions(") || cell.contains("record("));
        Row row = isAsked && order.roster() != null ? order.roster().row(task.student()) : null;
        return row == null ? List.of() : order.roster().ownCells(row);
    }

    private Result graded(Task task, String key) throws IOException {
        Exercise exercise = task.exercise();
        RemoteSubject<?> subject = RemoteSubject.start(exercise, task.name(), task.submission().work(), order.patience());
        try {
            Report report = Grader.grade(exercise, order.scope(task), subject::define);
            var notes = new ArrayList<>(subject.notes());
            OwnAnswers own = report.problem().isEmpty() ? OwnAnswers.of(exercise, task.submission().work(), subject, names(task)) : null;
            if (own != null) notes.add(own.note());
            String author = report.problem().isEmpty() ? exercise.author(subject) : null;
            if (author != null) notes.add(OwnAnswers.authorNote(author, names(task)));
            String ended = subject.whyEnded();
            if (!ended.isEmpty()) notes.add(ENDED + ended);
            return Result.of(ended.isEmpty() ? key : withBudget(key), Store.work(task), task.student(), exercise, report, notes, ended);
        } finally {
            subject.end();
        }
    }
}
