package distsys.classroom.intake;

import com.fasterxml.jackson.core.type.TypeReference;
import distsys.classroom.files.Digest;
import distsys.classroom.files.WrongUse;
import distsys.classroom.marks.HandInTime;
import distsys.classroom.results.Store;
import distsys.classroom.roster.ClassList;
import distsys.classroom.roster.Student;
import distsys.classroom.week.Times;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Which answers each time from {@code --handed-in} is about. The option names no file, and stays in
 * the settings. So a time is tied to answers when it is first seen, and an answer that arrives later
 * never gets it. Where it could be about either of two hand-ins, the instructor is asked.
 */
final class GivenTimes {

    private static final String FILE = "given-times.txt";

    /**
     * @param exercise the one that the option names; empty if it names none
     * @param time     as it was typed, so that a corrected {@code --time-zone} does not make it new
     * @param wasAsked whether its answers had no time
     * @param files    the digest of the student's files, or of that exercise's, when it was given
     * @param ofMail   whether it is about mailed work, and so says nothing about the platform's
     * @param answers  the keys of those that it is about
     * @param older    the keys of those that the platform had already, and so are no later
     */
    record Given(String exercise, String time, boolean wasAsked, String files, boolean ofMail,
                 TreeSet<String> answers, TreeSet<String> older) {

        Given {
            exercise = Objects.requireNonNullElse(exercise, "");
        }
    }

    /** What {@link #tie} has done with a time. */
    sealed interface Tie {
        record Unchanged() implements Tie {}

        /** It belongs to other answers than those that it may now be meant for. */
        record Taken() implements Tie {}

        /** @param replaced the time that was given for its answers before; empty if none was */
        record New(Given given, String replaced) implements Tie {}
    }

    /** What is known about the answers without any time from the instructor. */
    interface Evidence {
        HandInTime timeOf(Answer answer);

        /** Whether nothing but the instructor can say when it arrived. */
        boolean lacksTime(Answer answer);

        /** Whether it was in an earlier version of the files. */
        boolean isOlder(Answer answer);
    }

    private final Store store;
    private final ZoneId zone;
    /** The latest last. */
    private final Map<Student, List<Given>> given = new HashMap<>();
    /** By student, and by exercise or else "" for all, the digest of the files in this run. */
    private final Map<Student, Map<String, String>> files = new HashMap<>();
    /** Those whom a time has reached in this run. */
    private final Map<Student, Set<String>> tiedNow = new HashMap<>();

    GivenTimes(Store store, ClassList students, ZoneId zone) {
        this.store = store;
        this.zone = zone;
        store.load(FILE, new TypeReference<Map<String, List<Given>>>() {}).orElse(Map.of())
                .forEach((key, own) -> students.lookUp(key).ifPresent(named -> named.students()
                        .forEach(student -> given.put(student, new ArrayList<>(own)))));
    }

    /**
     * Forgets the times that the instructor has removed.
     *
     * @param exercises those for which the settings have a time; the empty one stands for all
     */
    void see(StudentWork work, Collection<String> exercises) {
        if (exercises.isEmpty()) {
            given.remove(work.student());
            return;
        }
        var digests = new HashMap<String, String>();
        for (String id : exercises) {
            digests.put(id, id.isEmpty() ? work.digest()
                    : Digest.of(keys(work.answers(), one -> one.exercise().equals(id)).toString()));
        }
        files.put(work.student(), digests);
        given.computeIfAbsent(work.student(), _ -> new ArrayList<>())
                .removeIf(one -> !exercises.contains(one.exercise()));
    }

    /**
     * Ties a new time to the answers that need one. If none does, it replaces the time that was
     * given, or else overrules the platform for what is new in the files.
     *
     * @param exercise the one that the option names; empty if it names none
     * @throws IllegalArgumentException if it is unclear which answers are meant
     */
    Tie tie(StudentWork work, String exercise, String time, Evidence evidence) {
        Student student = work.student();
        if (exercise.isEmpty() && work.stamps().findAny().isEmpty()) return new Tie.Unchanged();
        Set<String> taken = tiedNow.computeIfAbsent(student, _ -> new HashSet<>());
        List<Answer> meant = work.answers().stream().filter(one -> !taken.contains(one.key()))
                .filter(one -> exercise.isEmpty() || one.exercise().equals(exercise)).toList();
        List<Answer> needy = meant.stream()
                .filter(one -> !covers(student, one) && evidence.lacksTime(one)).toList();
        List<Answer> asked = !needy.isEmpty() || exercise.isEmpty() ? needy : meant.stream()
                .filter(one -> !applyTo(student, one, evidence.timeOf(one)).isExact()).toList();
        Optional<Tie> repeated = asRepeated(student, exercise, time, meant, asked);
        if (repeated.isPresent()) return repeated.get();
        if (!exercise.isEmpty() && meant.isEmpty()) {
            throw WrongUse.because("--handed-in: " + student.name() + " has no answer to "
                    + exercise + "; give its time once it is among the submissions");
        }
        // Mailed work comes first, since it did not arrive together with the platform's.
        List<Answer> mailed = asked.stream().filter(Answer::isMailed).toList();
        List<Answer> answers = !mailed.isEmpty() ? mailed
                : !asked.isEmpty() ? asked : overruled(student, exercise, meant, evidence);
        String replaced = answers.stream().flatMap(one -> latest(student, one).stream())
                .map(Given::time).findFirst().orElse("");
        boolean ofMail = !answers.isEmpty() && answers.stream().allMatch(Answer::isMailed);
        var tied = new Given(exercise, time, !asked.isEmpty(), files.get(student).get(exercise),
                ofMail, keys(answers, _ -> true),
                keys(meant, one -> !ofMail && one.stamp().source().isPlatform()));
        of(student).add(tied);
        taken.addAll(tied.answers());
        return new Tie.New(tied, replaced);
    }

    /** Empty unless an earlier run has seen this time, in the settings or in a repeated command. */
    private Optional<Tie> asRepeated(Student student, String exercise, String time,
                                     List<Answer> meant, List<Answer> asked) {
        List<Given> earlier = of(student).stream().filter(one -> one.exercise().equals(exercise))
                .toList();
        for (Given same : earlier.reversed()) {
            if (!instant(same.time()).equals(instant(time))) continue;
            boolean hasSameFiles = isForTheseFiles(same, student);
            if (same != earlier.getLast()) {
                boolean isInForce = meant.stream().anyMatch(one -> isFrom(same, student, one));
                // For the very same files, the instructor may take a correction back.
                return hasSameFiles && !isInForce ? Optional.empty() : Optional.of(new Tie.Taken());
            }
            // The same files may answer more exercises once those are due.
            if (hasSameFiles) {
                same.answers().addAll(keys(asked, one -> one.isMailed() == same.ofMail()));
            }
            boolean isEnough = asked.stream()
                    .allMatch(one -> hasSameFiles && isFrom(same, student, one));
            return Optional.of(isEnough ? new Tie.Unchanged() : new Tie.Taken());
        }
        return Optional.empty();
    }

    /** The answers of the one hand-in that a time which no one has asked for can be about. */
    private List<Answer> overruled(Student student, String exercise, List<Answer> meant,
                                   Evidence evidence) {
        List<Answer> timed = meant.stream().filter(one -> covers(student, one)).toList();
        List<Answer> fresh = meant.stream()
                .filter(one -> !covers(student, one) && !evidence.isOlder(one)).toList();
        if (timed.isEmpty()) {
            return fresh.isEmpty() ? meant : fresh;
        }
        // The settings would keep both times, and the one that names the exercise would not count.
        if (exercise.isEmpty() && timed.stream().flatMap(one -> latest(student, one).stream())
                .anyMatch(one -> !one.exercise().isEmpty())) {
            throw WrongUse.because("--handed-in: " + student.name() + " has a time for a single "
                    + "exercise, so it is unclear which answers you mean; name the exercise: "
                    + "--handed-in \"" + student.name() + "/ID=TIME\"");
        }
        boolean hasNewUpload = !isForTheseFiles(of(student).getLast(), student)
                && fresh.stream().anyMatch(one -> one.stamp().source().isPlatform());
        long times = timed.stream().map(one -> latest(student, one)).distinct().count();
        if (times == 1 && !hasNewUpload) return timed;
        boolean isOneExercise = meant.stream().map(Answer::exercise).distinct().count() == 1;
        throw WrongUse.because("--handed-in: " + student.name() + " has answers from more than "
                + "one time, so it is unclear which you mean; " + (isOneExercise
                        ? "remove their times with =none in a run of its own, or use --mark"
                        : "name the exercise: --handed-in \"" + student.name() + "/ID=TIME\""));
    }

    private static TreeSet<String> keys(List<Answer> answers, Predicate<Answer> which) {
        return new TreeSet<>(answers.stream().filter(which).map(Answer::key).toList());
    }

    private Instant instant(String time) {
        return Times.at(time, zone);
    }

    /** Whether a time has been given for this answer. */
    boolean covers(Student student, Answer answer) {
        return latest(student, answer).isPresent();
    }

    /** Whether this is the time that counts for the answer. */
    boolean isFrom(Given time, Student student, Answer answer) {
        return latest(student, answer).filter(one -> one == time).isPresent();
    }

    /** Whether a time has been given for any version of this exercise but a mailed one. */
    boolean hasAny(Student student, String exercise) {
        return of(student).stream().filter(one -> !one.ofMail())
                .anyMatch(one -> one.exercise().isEmpty() || one.exercise().equals(exercise));
    }

    private boolean isForTheseFiles(Given time, Student student) {
        return time.files().equals(files.getOrDefault(student, Map.of()).get(time.exercise()));
    }

    /** Whether a later time has gone to any of its answers. */
    private boolean isCorrected(Given time, Student student) {
        return of(student).stream().dropWhile(one -> one != time).skip(1)
                .anyMatch(later -> !Collections.disjoint(later.answers(), time.answers()));
    }

    private List<Given> of(Student student) {
        return given.getOrDefault(student, List.of());
    }

    private Optional<Given> latest(Student student, Answer answer) {
        return of(student).reversed().stream().filter(one -> one.answers().contains(answer.key()))
                .findFirst();
    }

    /** @param known the answer's time without any that the instructor has given */
    HandInTime applyTo(Student student, Answer answer, HandInTime known) {
        HandInTime time = known;
        boolean isOnRecord = known.isExact() && answer.stamp().source().isPlatform();
        for (Given one : of(student)) {
            Instant at = instant(one.time());
            if (!one.answers().contains(answer.key())) {
                if (one.older().contains(answer.key()) && !covers(student, answer)
                        && !isCorrected(one, student)) {
                    time = time.noLaterThan(at);
                }
            } else if (isForTheseFiles(one, student)) {
                time = HandInTime.at(at);
            } else if (isOnRecord) {
                time = known.noLaterThan(at);
            } else {
                // A time that no one had asked for may have been typed ahead of the newer files.
                time = HandInTime.between(one.wasAsked() ? at : time.noLaterThan(at).earliest(), at);
            }
        }
        return time;
    }

    void save() throws IOException {
        var all = new TreeMap<String, List<Given>>();
        given.forEach((student, own) -> all.put(student.key(), own));
        store.save(FILE, all);
    }
}
