package distsys.classroom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import distsys.classroom.files.Console;
import distsys.classroom.intake.Intake;
import distsys.classroom.intake.Task;
import distsys.classroom.marks.Reason;
import distsys.classroom.reports.Reports;
import distsys.classroom.results.Result;
import distsys.classroom.sandbox.Sandbox;
import distsys.classroom.week.Layout;
import distsys.classroom.week.Week.Setting;
import distsys.trace.Plural;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * {@code ./course grade} for a class. What is graded already is not graded again, so an interrupted
 * run goes on where it stopped, and several runs may share the work and its folder.
 */
public final class GradeCommand {

    private static final int NOT_ALL = 1, WRONG_USE = 64, OUR_FAULT = 70;
    /** Writing the pages that follow the run takes one part of the time in so many. */
    private static final int PARTS = 20;
    /** How often the terminal and the class page say who is still running. */
    private static final Duration REMINDER = Duration.ofSeconds(30);

    /** Runs the checks of one attempt. Tests of all the rest put a quick one in its place. */
    interface Examiner {

        /** @param key see {@link Result#key} */
        Result examine(Task task, String key) throws IOException;

        default boolean isolates() {
            return true;
        }
    }

    /** The settings or the marks by hand have changed since this run read them. */
    private static final class Superseded extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private final GradeOrder order;
    private final Intake intake;
    private final Grading grading;
    private final Examiner examiner;
    private final boolean isIsolated;
    private final Reports reports;
    /** By identity, since comparing two tasks compares all of their code. */
    private final Map<Task, Result> results = Collections.synchronizedMap(new IdentityHashMap<>());
    /** When each attempt began that is being graded now, by {@link System#nanoTime()}. */
    private final Map<String, Long> running = new ConcurrentHashMap<>();
    /** What this run has to grade. */
    private final List<Task> pending = new ArrayList<>();
    /** {@link GradeOrder#inputs} as this run has saved them; null until it has. */
    private String saved;
    private int done;
    private long pagesDue = System.nanoTime();

    /** @param examiner null for the real one */
    private GradeCommand(GradeOrder order, Examiner examiner) throws IOException {
        this.order = order;
        intake = new Intake(order.out(), order.week(), order.saved(), order.changes());
        grading = new Grading(order, intake);
        this.examiner = examiner == null ? grading::grade : examiner;
        isIsolated = examiner == null ? Sandbox.isolates() : examiner.isolates();
        reports = new Reports(intake, isIsolated);
    }

    /** Takes the request of {@link GradeOrder#of} as JSON. */
    public static void main(String[] args) throws Exception {
        System.exit(run(new ObjectMapper().readTree(args[0])));
    }

    /** @return the exit code: 1 if something was not graded, 64 if unclear, 70 for our fault */
    public static int run(JsonNode request) throws IOException, InterruptedException {
        return run(request, null, Set.of());
    }

    /** @param marked {@link Intake#newMarks} of the run that this one starts again */
    static int run(JsonNode request, Examiner examiner, Set<List<String>> marked)
            throws IOException, InterruptedException {
        try {
            var grader = new GradeCommand(GradeOrder.of(request), examiner);
            grader.intake.newMarks().addAll(marked);
            try {
                return grader.run();
            } catch (Superseded changed) {
                return run(grader.saved == null ? request : grader.order.again(), examiner,
                        grader.intake.newMarks());
            }
        } catch (IllegalArgumentException undecided) {
            note(undecided.getMessage());
            return WRONG_USE;
        } catch (FileSystemException refused) {
            note("cannot read or write "
                    + Objects.requireNonNullElse(refused.getOtherFile(), refused.getFile())
                    + "; check its permissions and the free space, close it in other programs, and "
                    + "run this again.");
            return NOT_ALL;
        }
    }

    /** The whole results, in the order of the attempts. */
    static List<Result> grade(GradeOrder order) throws IOException, InterruptedException {
        var grader = new GradeCommand(order, null);
        grader.run();
        return grader.intake.tasks().stream().filter(grader.results::containsKey)
                .map(task -> grader.intake.store.read(task.file())).toList();
    }

    private static void note(String sentence) {
        Console.say("grade: " + sentence);
    }

    private int run() throws IOException, InterruptedException {
        try (Reports.Turn turn = reports.turn()) {
            if (!GradeOrder.inputs(order.out()).equals(order.found())) throw new Superseded();
            turn.save();
            saved = GradeOrder.inputs(order.out());
        }
        reports.begin();
        List<Task> tasks = intake.tasks();
        for (int i = 0; i < tasks.size(); i++) {
            Result kept = grading.standing(tasks.get(i));
            if (kept != null) results.put(tasks.get(i), kept.brief());
            else if (order.share().has(i)) pending.add(tasks.get(i));
        }
        if (pending.isEmpty()) return finish();
        if (!mayRun()) return WRONG_USE;
        // If the run is interrupted, nothing outdated is left. And marking can begin at once.
        try (Reports.Turn turn = reports.turn()) {
            if (!isCurrent()) throw new Superseded();
            turn.prepare(results::get, progress());
        }
        if (!results.isEmpty()) {
            note("keeping " + Plural.of(results.size(), "result") + " from earlier runs.");
        }
        if (intake.week.deadlines().exist()) note("the grader's points, before any late penalty:");
        gradePending();
        return finish();
    }

    /** A learner who checks their own work takes no risk; an autograder names its layout. */
    private boolean mayRun() {
        if (isIsolated) return true;
        note(Sandbox.MISSING);
        boolean isOwn = intake.inbox.layout() == Layout.SINGLE && intake.week.layout() == null;
        if (isOwn || intake.week.is(Setting.WITHOUT_ISOLATION)) return true;
        note("nothing was run, but your options are saved. Grade in a container:");
        Console.say("  " + ContainerCommand.of(intake));
        note("or accept the risk for this week:");
        Console.say("  " + Console.gradeAgain(order.out()) + " --without-isolation");
        return false;
    }

    /** The other shares' results are read in turn, so the last one to finish writes them all. */
    private int finish() throws IOException {
        try (Reports.Turn turn = reports.turn()) {
            if (!isCurrent()) throw new Superseded();
            for (Task task : intake.tasks()) {
                Result others = results.containsKey(task) ? null : grading.latest(task);
                if (others != null) results.put(task, others.brief());
            }
            return switch (turn.finish(results::get, order.json())) {
                case COMPLETE -> 0;
                case INCOMPLETE -> NOT_ALL;
                case FAULT -> OUR_FAULT;
            };
        }
    }

    /** What got no mark is tried once more on its own, so that no neighbour can cost a mark. */
    private void gradePending() throws IOException, InterruptedException {
        List<Task> again = Collections.synchronizedList(new ArrayList<>());
        try (var clock = Executors.newSingleThreadScheduledExecutor();
             var pool = Executors.newFixedThreadPool(order.parallel())) {
            long seconds = REMINDER.toSeconds();
            clock.scheduleWithFixedDelay(this::remind, seconds, seconds, TimeUnit.SECONDS);
            var waiting = new ArrayList<Future<?>>();
            for (Task task : pending) {
                waiting.add(pool.submit(() -> {
                    Result result = attempt(task);
                    if (result.isMark()) record(task, result);
                    else again.add(task);
                    return null;
                }));
            }
            for (Future<?> future : waiting) future.get();
            for (Task task : again) {
                note("trying once more, on its own: " + described(task, ", "));
                record(task, attempt(task));
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
        }
    }

    private String described(Task task, String between) {
        return intake.students.nameOf(task.owner()) + between + task.exercise().id();
    }

    private Result attempt(Task task) throws IOException {
        running.put(described(task, ", "), System.nanoTime());
        try {
            return examiner.examine(task, grading.key(task));
        } finally {
            running.remove(described(task, ", "));
        }
    }

    private synchronized void record(Task task, Result result) throws IOException {
        intake.store.write(task.file(), result);
        results.put(task, result.brief());
        String outcome = result.isMark() ? result.points() + "/" + result.outOf()
                : (result.isGraderFault() ? Reason.FAULT : Reason.UNREAD).words();
        boolean hasOthers = intake.tasks().stream().anyMatch(other -> other != task
                && other.owner().equals(task.owner())
                && other.exercise().id().equals(task.exercise().id()));
        Console.say(++done + "/" + pending.size() + "  " + described(task, "  ") + "  " + outcome
                + (result.ended().isEmpty() ? "" : "  ended by the grader: it " + result.ended())
                + (hasOthers ? "  (" + task.place() + "; the best attempt counts)" : ""));
        follow();
    }

    private synchronized void remind() {
        slow(running, System.nanoTime()).forEach(line -> note("still running: " + line));
        try {
            follow();
        } catch (IOException unwritable) {
            // the next result writes the same files, and fails in its place
        }
    }

    /** The attempts that have run for longer than most do. Times are in nanoseconds. */
    static List<String> slow(Map<String, Long> running, long now) {
        var lines = new TreeSet<String>();
        running.forEach((attempt, began) -> {
            long seconds = TimeUnit.NANOSECONDS.toSeconds(now - began);
            if (seconds >= REMINDER.toSeconds() / 2) lines.add(attempt + ", for " + seconds + " s");
        });
        return List.copyOf(lines);
    }

    /** Brings the pages up to date, unless that was done for a class a moment ago. */
    private void follow() throws IOException {
        long now = System.nanoTime();
        // Those who share the work would write each other's pages.
        if (done == pending.size() || !order.share().equals(GradeOrder.Share.ALL)) return;
        if (now < pagesDue && intake.inbox.layout() != Layout.SINGLE) return;
        try (Reports.Turn turn = reports.turn()) {
            if (isCurrent()) turn.follow(results::get, progress());
        }
        pagesDue = System.nanoTime() + PARTS * (System.nanoTime() - now);
    }

    private boolean isCurrent() {
        return GradeOrder.inputs(order.out()).equals(saved);
    }

    private String progress() {
        List<String> slow = slow(running, System.nanoTime());
        return done + " of " + Plural.of(pending.size(), "hand-in") + " graded."
                + (slow.isEmpty() ? "" : " Still running: " + String.join("; ", slow) + ".");
    }
}
