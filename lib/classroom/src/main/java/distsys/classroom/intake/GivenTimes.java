package distsys.classroom.intake;

import com.fasterxml.jackson.core.type.TypeReference;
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
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which answers each time from {@code --handed-in} is about. The option names no file, and stays in
 * the settings. So a time is tied to answers when it is first seen, and an answer that arrives later
 * never gets it.
 */
final class GivenTimes {

    private static final String FILE = "handed-in.txt";

    /**
     * @param exercise the one that the option names; empty if it names none
     * @param time     as it was typed, so that a corrected {@code --time-zone} does not make it new
     * @param replaced the times that it has corrected, the latest last
     * @param wasAsked whether its answers had no time
     * @param files    the digest of the student's files when it was given
     * @param ofMail   whether it is about mailed work, and so says nothing about the platform's
     * @param answers  the keys of those that it is about
     * @param older    the keys of those that the platform had already, and so are no later
     */
    record Given(String exercise, String time, List<String> replaced, boolean wasAsked,
                 String files, boolean ofMail, TreeSet<String> answers, TreeSet<String> older) {

        Given correctedTo(String other, String now) {
            List<String> before = Stream.concat(replaced.stream(), Stream.of(time)).toList();
            return new Given(exercise, other, before, wasAsked, now, ofMail, answers, older);
        }

        boolean namesExercise() {
            return !exercise.isEmpty();
        }
    }

    private final Store store;
    private final ZoneId zone;
    /** The latest last. */
    private final Map<Student, List<Given>> given = new HashMap<>();
    /** The digest of each student's files in this run. */
    private final Map<Student, String> files = new HashMap<>();

    GivenTimes(Store store, ClassList students, ZoneId zone) {
        this.store = store;
        this.zone = zone;
        store.load(FILE, new TypeReference<Map<String, List<Given>>>() {}).orElse(Map.of())
                .forEach((key, own) -> students.lookUp(key).ifPresent(named -> named.students()
                        .forEach(student -> given.put(student, new ArrayList<>(own)))));
    }

    /** What {@link #tie} has done with a time. */
    sealed interface Tie {
        record Unchanged() implements Tie {}

        /** It belongs to other answers than those that need a time. */
        record Taken() implements Tie {}

        record New(Given given) implements Tie {}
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
        files.put(work.student(), work.digest());
        given.computeIfAbsent(work.student(), _ -> new ArrayList<>())
                .removeIf(one -> !exercises.contains(one.exercise()));
    }

    /**
     * Ties a new time to the answers that need one. If none does, it corrects the time that was
     * given for these files, or else overrules the platform for what is new in them.
     *
     * @param exercise  the one that the option names; empty if it names none
     * @param needsTime whether nothing but the instructor can say when an answer arrived
     * @param isOlder   whether an answer was in an earlier version of the files
     */
    Tie tie(StudentWork work, String exercise, String time, Predicate<Answer> needsTime,
            Predicate<Answer> isOlder) {
        Student student = work.student();
        List<Answer> meant = work.answers().stream()
                .filter(one -> exercise.isEmpty() || one.exercise().equals(exercise)).toList();
        if (exercise.isEmpty() ? work.stamps().findAny().isEmpty() : meant.isEmpty()) {
            return new Tie.Unchanged();
        }
        String now = files.get(student);
        List<Given> earlier = of(student).stream().filter(one -> one.exercise().equals(exercise))
                .toList();
        List<Answer> open = meant.stream().filter(one -> !covers(student, one)).toList();
        List<Answer> needy = open.stream().filter(needsTime).toList();
        for (Given same : earlier.reversed()) {
            if (!instant(same.time()).equals(instant(time))) continue;
            if (same.files().equals(now)) {
                // The same files may answer more exercises once those are due.
                same.answers().addAll(keys(needy, one -> one.isMailed() == same.ofMail()));
            }
            boolean isEnough = needy.stream().allMatch(one -> covers(student, one));
            return same == earlier.getLast() && isEnough ? new Tie.Unchanged() : new Tie.Taken();
        }
        // A plain file that does not seem late is no reason to give another time.
        List<Answer> fresh = open.stream().filter(isOlder.negate())
                .filter(one -> earlier.isEmpty() || one.stamp().source().isPlatform()).toList();
        Given last = earlier.isEmpty() ? null : earlier.getLast(), tied;
        if (!needy.isEmpty()) {
            tied = given(exercise, time, true, now, needy, meant);
        } else if (last != null && (last.files().equals(now) || fresh.isEmpty())) {
            of(student).remove(last);
            tied = last.correctedTo(time, now);
        } else {
            List<Answer> timed = meant.stream().filter(one -> covers(student, one)).toList();
            List<Answer> overruled = !exercise.isEmpty() && !timed.isEmpty() ? timed
                    : fresh.isEmpty() ? open : fresh;
            tied = given(exercise, time, false, now, overruled, meant);
        }
        of(student).add(tied);
        return new Tie.New(tied);
    }

    /** Mailed work comes first, since it did not arrive together with the platform's. */
    private static Given given(String exercise, String time, boolean wasAsked, String files,
                               List<Answer> answers, List<Answer> meant) {
        boolean ofMail = answers.stream().anyMatch(Answer::isMailed);
        return new Given(exercise, time, List.of(), wasAsked, files, ofMail,
                keys(answers, one -> one.isMailed() == ofMail),
                keys(meant, one -> !ofMail && one.stamp().source().isPlatform()));
    }

    private static TreeSet<String> keys(List<Answer> answers, Predicate<Answer> which) {
        return new TreeSet<>(answers.stream().filter(which).map(Answer::key).toList());
    }

    private Instant instant(String time) {
        return Times.at(time, zone);
    }

    /** Whether a time has been given for this answer. */
    boolean covers(Student student, Answer answer) {
        return about(student, answer).isPresent();
    }

    /** Whether this is the time that counts for the answer. */
    boolean isFrom(Given time, Student student, Answer answer) {
        return about(student, answer).filter(time::equals).isPresent();
    }

    /** Whether a time has been given for any version of this exercise but a mailed one. */
    boolean hasAny(Student student, String exercise) {
        return of(student).stream().filter(one -> !one.ofMail())
                .anyMatch(one -> !one.namesExercise() || one.exercise().equals(exercise));
    }

    private List<Given> of(Student student) {
        return given.getOrDefault(student, List.of());
    }

    /** A time that names the exercise comes before one that does not. */
    private Optional<Given> about(Student student, Answer answer) {
        return of(student).reversed().stream().filter(one -> one.answers().contains(answer.key()))
                .max(Comparator.comparing(Given::namesExercise));
    }

    /** @param known the answer's time without any that the instructor has given */
    HandInTime applyTo(Student student, Answer answer, HandInTime known) {
        Optional<Given> own = about(student, answer);
        HandInTime time = own.map(one -> timeBy(one, student, answer, known)).orElse(known);
        if (own.filter(Given::namesExercise).isPresent()) return time;
        for (Given later : of(student)) {
            if (later.older().contains(answer.key())) {
                time = time.noLaterThan(instant(later.time()));
            }
        }
        return time;
    }

    /**
     * A time that no one had asked for may have been typed ahead of the files that have come since.
     * The answer may then still have any earlier time that it had before.
     */
    private HandInTime timeBy(Given own, Student student, Answer answer, HandInTime known) {
        Instant at = instant(own.time());
        if (own.files().equals(files.get(student))) return HandInTime.at(at);
        if (known.isExact() && answer.stamp().source().isPlatform()) return known.noLaterThan(at);
        if (own.namesExercise()) return HandInTime.at(at);
        Instant first = own.wasAsked() ? at : known.noLaterThan(at).earliest();
        return HandInTime.between(own.replaced().stream().map(this::instant)
                .reduce(first, BinaryOperator.minBy(Comparator.naturalOrder())), at);
    }

    void save() throws IOException {
        var all = new TreeMap<String, List<Given>>();
        given.forEach((student, own) -> all.put(student.key(), own));
        store.save(FILE, all);
    }
}
