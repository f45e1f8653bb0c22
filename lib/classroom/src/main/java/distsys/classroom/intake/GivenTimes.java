package distsys.classroom.intake;

import com.fasterxml.jackson.core.type.TypeReference;
import distsys.classroom.marks.HandInTime;
import distsys.classroom.results.Store;
import distsys.classroom.roster.ClassList;
import distsys.classroom.roster.Student;
import distsys.classroom.week.Times;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Which answers each time from {@code --handed-in} is about. The option names only a student, and
 * stays in the settings. So a time is tied to answers when it is first seen, and an answer that
 * arrives later never gets it.
 */
final class GivenTimes {

    private static final String FILE = "given-times.txt";

    /** Times that are this close are taken for one hand-in's. */
    private static final Duration SAME_HAND_IN = Duration.ofHours(1);

    /**
     * @param time     as it was typed, so that a corrected {@code --time-zone} does not make it new
     * @param replaced the time that it has corrected; empty if none
     * @param files    the digest of the student's files when it was given
     * @param ofMail   whether it is about mailed work, and so says nothing about the platform's
     * @param answers  the keys of those that it is about
     * @param older    the keys of those that the platform had already, and so are no later
     */
    record Given(String time, String replaced, String files, boolean ofMail,
                 TreeSet<String> answers, TreeSet<String> older) {

        Given at(String other, String before, String now) {
            return new Given(other, before, now, ofMail, answers, older);
        }
    }

    private final Store store;
    private final ZoneId zone;
    /** The latest last. */
    private final Map<Student, List<Given>> given = new HashMap<>();
    /** The digest of each student's files in this run. */
    private final Map<Student, String> files = new HashMap<>();
    private final Set<Student> tiedNow = new HashSet<>();

    GivenTimes(Store store, ClassList students, ZoneId zone) {
        this.store = store;
        this.zone = zone;
        store.load(FILE, new TypeReference<Map<String, List<Given>>>() {}).orElse(Map.of())
                .forEach((key, own) -> students.lookUp(key).ifPresent(named -> named.students()
                        .forEach(student -> given.put(student, new ArrayList<>(own)))));
    }

    /**
     * Ties a new time to the answers that need one. If none does, it corrects the time that was
     * given for these files, or else overrules the platform for what is new in them.
     *
     * @param time      as the settings have it; null if they have none
     * @param needsTime whether nothing but the instructor can say when an answer arrived
     * @param isOlder   whether an answer was in an earlier version of the files
     * @return false if the time is taken, and may have been meant for other answers
     */
    boolean tie(StudentWork work, String time, Predicate<Answer> needsTime,
                Predicate<Answer> isOlder) {
        Student student = work.student();
        if (time == null) given.remove(student);
        if (time == null || work.stamps().findAny().isEmpty()) return true;
        String now = work.digest();
        files.put(student, now);
        List<Given> own = given.computeIfAbsent(student, _ -> new ArrayList<>());
        List<Answer> open = work.answers().stream().filter(one -> !covers(student, one)).toList();
        List<Answer> needy = open.stream().filter(needsTime).toList();
        Optional<Given> known = own.reversed().stream()
                .filter(one -> instant(one.time()).equals(instant(time))).findFirst();
        if (known.isPresent()) {
            Given same = known.get();
            if (same.files().equals(now)) {
                // The same files may answer more exercises once those are due.
                same.answers().addAll(keys(needy, one -> one.isMailed() == same.ofMail()));
            }
            return same == own.getLast() && needy.stream().allMatch(one -> covers(student, one));
        }
        // A plain file that does not seem late is no reason to give another time.
        List<Answer> fresh = open.stream().filter(isOlder.negate())
                .filter(one -> own.isEmpty() || one.stamp().source().isPlatform()).toList();
        if (!needy.isEmpty()) {
            withdrawEarlyCorrection(own, time);
            own.add(given(work, time, needy));
        } else if (!own.isEmpty() && (own.getLast().files().equals(now) || fresh.isEmpty())) {
            Given last = own.removeLast();
            own.add(last.at(time, last.time(), now));
        } else {
            own.add(given(work, time, fresh.isEmpty() ? open : fresh));
        }
        tiedNow.add(student);
        return true;
    }

    /** Mailed work comes first, since it did not arrive together with the platform's. */
    private static Given given(StudentWork work, String time, List<Answer> answers) {
        boolean ofMail = answers.stream().anyMatch(Answer::isMailed);
        return new Given(time, "", work.digest(), ofMail,
                keys(answers, one -> one.isMailed() == ofMail),
                keys(work.answers(), one -> !ofMail && one.stamp().source().isPlatform()));
    }

    /** A time that was given before its download was named has looked like a correction. */
    private void withdrawEarlyCorrection(List<Given> own, String time) {
        if (own.isEmpty() || own.getLast().replaced().isEmpty()) return;
        Given last = own.getLast();
        Duration apart = Duration.between(instant(last.time()), instant(time)).abs();
        if (apart.compareTo(SAME_HAND_IN) > 0) return;
        own.set(own.size() - 1, last.at(last.replaced(), "", last.files()));
    }

    private static TreeSet<String> keys(List<Answer> answers, Predicate<Answer> which) {
        return new TreeSet<>(answers.stream().filter(which).map(Answer::key).toList());
    }

    private Instant instant(String time) {
        return Times.at(time, zone);
    }

    /** The time that this run has seen for the first time, if any. */
    Optional<Given> newFor(Student student) {
        return tiedNow.contains(student) ? Optional.of(of(student).getLast()) : Optional.empty();
    }

    /** Whether a time has been given for this answer. */
    boolean covers(Student student, Answer answer) {
        return about(student, answer).isPresent();
    }

    /** Whether a time has been given for anything of theirs but mailed work. */
    boolean hasAny(Student student) {
        return of(student).stream().anyMatch(one -> !one.ofMail());
    }

    private List<Given> of(Student student) {
        return given.getOrDefault(student, List.of());
    }

    private Optional<Given> about(Student student, Answer answer) {
        return of(student).reversed().stream().filter(one -> one.answers().contains(answer.key()))
                .findFirst();
    }

    /** @param known the answer's time without any that the instructor has given */
    HandInTime applyTo(Student student, Answer answer, HandInTime known) {
        HandInTime time = known;
        Optional<Given> own = about(student, answer);
        if (own.isPresent()) {
            Instant at = instant(own.get().time());
            // If other files have come since, a later time than the platform's was for those.
            boolean stands = own.get().files().equals(files.get(student)) || !known.isExact()
                    || !answer.stamp().source().isPlatform();
            time = stands ? HandInTime.at(at) : known.noLaterThan(at);
        }
        for (Given later : of(student)) {
            if (later.older().contains(answer.key())) {
                time = time.noLaterThan(instant(later.time()));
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
