package distsys.judge.submissions;

import distsys.judge.submissions.Submission.Timing;
import distsys.judge.submissions.UploadHistory.Sighting;
import distsys.judge.submissions.Week.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the time that counts for each answer. Moodle has one time for all of a student's files, so
 * an old worksheet would hide a late answer, and a new one would penalize an unchanged answer.
 */
final class AnswerTimes {

    /** For the instructor, in sentences. */
    final List<String> notes = new ArrayList<>();

    private final Week week;
    private final ClassList students;
    private final Deadlines deadlines;
    private final UploadHistory history;
    /** By student, from {@code --handed-in}. */
    private final Map<String, Instant> given = new HashMap<>();

    /** @throws IllegalArgumentException if a time is given for someone who is not in the class */
    AnswerTimes(Week week, ClassList students, Deadlines deadlines, Path out) {
        this.week = week;
        this.students = students;
        this.deadlines = deadlines;
        history = new UploadHistory(out);
        week.table(Table.HANDED_IN).forEach((name, time) -> students.find(name, "--handed-in")
                .forEach(student -> given.put(student, SheetTimes.read(time, week.zone()))));
    }

    /**
     * Compares the files and the worksheet with those of earlier runs.
     *
     * @param inMoodle the students whose files Moodle has named
     * @param tasks    and {@code written}: whether they are due or not
     * @throws IllegalArgumentException if the worksheet is older than the files
     */
    void see(Inbox inbox, Set<String> inMoodle, List<Task> tasks, List<WrittenAnswer> written) {
        var answers = new HashMap<String, Set<String>>();
        tasks.forEach(task -> own(answers, task.student()).add(digest(task)));
        written.forEach(answer -> own(answers, answer.student()).add(digest(answer)));
        var files = new HashMap<String, Set<String>>();
        var times = new TreeMap<String, Instant>();
        for (Submission file : inbox.withTexts()) {
            own(files, file.student())
                    .add(Store.digest(file.work() + "|" + new TreeMap<>(file.prose())));
            if (file.timing() == Timing.RECORDED) times.put(file.student(), file.at());
        }
        times.keySet().retainAll(inMoodle);
        Set<String> withUnread = inbox.refusals().stream().map(Inbox.Refusal::student)
                .collect(Collectors.toSet());
        times.forEach((student, time) -> history.see(student,
                new Sighting(Store.digest(files.get(student).toString()), own(answers, student),
                        withUnread.contains(student), local(time).toString())));
        if (deadlines.exist()) check(times);
    }

    private static Set<String> own(Map<String, Set<String>> byStudent, String student) {
        return byStudent.computeIfAbsent(student, _ -> new TreeSet<>());
    }

    private LocalDateTime local(Instant time) {
        return LocalDateTime.ofInstant(time, week.zone());
    }

    private void check(Map<String, Instant> times) {
        List<String> stale = times.keySet().stream()
                .filter(student -> history.isStale(student) && !given.containsKey(student))
                .toList();
        if (!stale.isEmpty()) {
            String first = stale.getFirst();
            throw WrongUse.because("the files of "
                    + RunSummary.some(stale.stream().map(students::name).toList())
                    + " have changed, but the worksheet has the same time for them as before; "
                    + "download it again, and repeat this command with --students and that file. "
                    + "If the time is right, add --handed-in \"" + students.uniqueName(first) + "="
                    + local(times.get(first)) + "\" instead");
        }
        List<String> moved = times.keySet().stream().filter(history::hasMoved)
                .map(students::name).toList();
        if (!moved.isEmpty()) {
            notes.add("the worksheet has new times for " + RunSummary.some(moved) + ", but the "
                    + "files that we can read have not changed. Check that both downloads are the "
                    + "latest ones, and whether a file such as a PDF was replaced late.");
        }
        times.forEach((student, time) -> {
            if (!given.getOrDefault(student, Instant.MAX).isBefore(time)) return;
            notes.add("the worksheet has a later time for " + students.name(student) + " than the "
                    + "one that you gave; to use " + local(time) + ", add --handed-in \""
                    + students.uniqueName(student) + "=none\".");
        });
    }

    private static String digest(Task task) {
        return task.exercise().id() + " " + Store.work(task);
    }

    private static String digest(WrittenAnswer answer) {
        return answer.question() + " " + answer.digest();
    }

    Task timed(Task task) {
        return new Task(timed(task.submission(), task.exercise().id(), digest(task)),
                task.exercise(), task.name(), task.file());
    }

    WrittenAnswer timed(WrittenAnswer answer) {
        String id = answer.question(), digest = digest(answer);
        return new WrittenAnswer(answer.student(), id,
                answer.files().stream().map(file -> timed(file, id, digest)).toList(),
                answer.isGuess());
    }

    private Submission timed(Submission file, String exercise, String answer) {
        String student = file.student();
        if (given.containsKey(student)) return file.recordedAt(given.get(student));
        LocalDateTime before = history.earlierTime(student, answer);
        if (before == null) return file;
        Submission earlier = file.recordedAt(before.atZone(week.zone()).toInstant());
        if (deadlines.late(earlier, exercise) >= deadlines.late(file, exercise)) return file;
        notes.add(students.name(student) + " has handed in again with the same answer to "
                + exercise + ", which keeps its earlier time, " + before + ".");
        return earlier;
    }

    void save() throws IOException {
        history.save();
    }
}
