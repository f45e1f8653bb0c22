package distsys.classroom.intake;

import com.fasterxml.jackson.core.type.TypeReference;
import distsys.classroom.results.Store;
import distsys.classroom.roster.ClassList;
import java.io.IOException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Each version of a student's files that a run has seen, with the time that was known
 * for it. Times have no zone, as in the worksheet.
 */
final class UploadHistory {

    private static final String FILE = "uploads.txt";
    /** The time of what Canvas says was on time. */
    private static final LocalDateTime EARLY = LocalDateTime.of(2000, 1, 1, 0, 0);

    /**
     * @param files     a digest of all of them
     * @param answers   a digest of each answer in them
     * @param hasUnread whether that digest leaves some out, as the saved ones may
     */
    record Sighting(String files, Set<String> answers, boolean hasUnread, String time) {
        /** Of the files that a platform has delivered. */
        static Sighting of(StudentWork all, LocalDateTime time) {
            StudentWork work = all.fromPlatform();
            var answers = new TreeSet<String>();
            work.answers().forEach(answer -> answers.add(answer.content()));
            return new Sighting(work.digest(), answers, false, time.toString());
        }

        boolean mayHaveReplaced(Sighting old) {
            return at().isAfter(old.at())
                    && (!files.equals(old.files) || hasUnread || old.hasUnread);
        }

        LocalDateTime at() {
            return LocalDateTime.parse(time);
        }
    }

    private final Store store;
    private final Map<String, List<Sighting>> sightings = new TreeMap<>();
    /** By student, this run's. */
    private final Map<String, Sighting> current = new HashMap<>();

    UploadHistory(Store store) {
        this.store = store;
        store.load(FILE, new TypeReference<Map<String, List<Sighting>>>() {})
                .ifPresent(sightings::putAll);
    }

    void see(String student, Sighting now) {
        current.put(student, now);
        // The name changes when anonymous marking ends, but the participant's number stays.
        String number = student.substring(ClassList.withoutNumber(student).length());
        if (!sightings.containsKey(student) && !number.isEmpty()) {
            sightings.keySet().stream().filter(known -> known.endsWith(number)).findFirst()
                    .ifPresent(known -> sightings.put(student, sightings.remove(known)));
        }
        List<Sighting> own = sightings.computeIfAbsent(student, _ -> new ArrayList<>());
        if (!own.contains(now) && !isStale(student)) own.add(now);
    }

    /** For files that Canvas says were on time. */
    void seeOnTime(String student, StudentWork work) {
        Sighting now = Sighting.of(work, EARLY);
        current.put(student, now);
        List<Sighting> own = sightings.computeIfAbsent(student, _ -> new ArrayList<>());
        if (!own.contains(now)) own.add(now);
    }

    boolean wasOnTime(String student, String answer) {
        return versionsWith(student, answer).anyMatch(old -> old.at().equals(EARLY));
    }

    /** Whether other files than this run's have had this answer. */
    boolean isInOtherVersion(String student, String answer) {
        Sighting now = current.get(student);
        return versionsWith(student, answer).anyMatch(old -> now == null
                || !old.files.equals(now.files));
    }

    private Stream<Sighting> versionsWith(String student, String answer) {
        return sightings.getOrDefault(student, List.of()).stream()
                .filter(old -> old.answers.contains(answer));
    }

    /** The first time that this run's very files have had. */
    Optional<LocalDateTime> firstTime(String student) {
        return Optional.ofNullable(current.get(student)).filter(_ -> !isStale(student))
                .map(now -> firstTime(sightings.get(student), now));
    }

    /** Whether an answer is new, although the time is that of an earlier version. */
    boolean isStale(String student) {
        Sighting now = current.get(student);
        List<Sighting> own = sightings.getOrDefault(student, List.of());
        return !own.contains(now) && own.stream().anyMatch(old -> !old.hasUnread
                && !old.files.equals(now.files)
                && firstTime(own, old).equals(now.at()) && !old.answers.containsAll(now.answers));
    }

    /** A later time for the same files may come from a worksheet that was newer than the zip. */
    private static LocalDateTime firstTime(List<Sighting> own, Sighting version) {
        return own.stream().filter(one -> one.files.equals(version.files)).map(Sighting::at)
                .min(Comparator.naturalOrder()).orElseThrow();
    }

    /**
     * The first time at which this answer was among files that the student went on to change; null
     * if there is none.
     */
    LocalDateTime earlierTime(String student, String answer) {
        Sighting now = current.get(student);
        if (now == null) return null;
        List<Sighting> upToNow = sightings.get(student).stream()
                .filter(one -> !one.at().isAfter(now.at())).toList();
        return upToNow.stream().filter(old -> old.answers.contains(answer))
                .filter(old -> upToNow.stream().anyMatch(later -> later.mayHaveReplaced(old)))
                .map(Sighting::at).min(Comparator.naturalOrder()).orElse(null);
    }

    void save() throws IOException {
        if (!sightings.isEmpty()) store.save(FILE, sightings);
    }
}
