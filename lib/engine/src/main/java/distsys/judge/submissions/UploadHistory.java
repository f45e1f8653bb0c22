package distsys.judge.submissions;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Each version of a student's files that a run has seen, with the time that Moodle's worksheet had
 * for it. Downloads may be graded in any order. Times have no zone, as in the worksheet.
 */
final class UploadHistory {

    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * @param files     a digest of all those that we can read
     * @param answers   a digest of each answer in them
     * @param hasUnread whether there are others, such as a PDF
     */
    record Sighting(String files, Set<String> answers, boolean hasUnread, String time) {
        boolean mayHaveReplaced(Sighting old) {
            return at().isAfter(old.at())
                    && (!files.equals(old.files) || hasUnread || old.hasUnread);
        }

        LocalDateTime at() {
            return LocalDateTime.parse(time);
        }
    }

    private final Path file;
    private final Map<String, List<Sighting>> sightings = new TreeMap<>();
    /** By student, this run's. */
    private final Map<String, Sighting> current = new HashMap<>();

    UploadHistory(Path out) {
        file = out.resolve(Store.FOLDER).resolve("uploads.txt");
        try {
            sightings.putAll(JSON.readValue(file.toFile(),
                    new TypeReference<Map<String, List<Sighting>>>() {}));
        } catch (IOException firstRun) {
            sightings.clear();
        }
    }

    void see(String student, Sighting now) {
        current.put(student, now);
        List<Sighting> own = sightings.computeIfAbsent(student, _ -> new ArrayList<>());
        if (!own.contains(now) && !isStale(student)) own.add(now);
    }

    /** Whether these very files are new with this time, and had another one before. */
    boolean hasMoved(String student) {
        Sighting now = current.get(student);
        List<Sighting> own = sightings.get(student);
        return own.getLast() == now && own.stream()
                .anyMatch(old -> old.files.equals(now.files) && !old.time.equals(now.time));
    }

    /** Whether an answer is new, although the time is that of an earlier version. */
    boolean isStale(String student) {
        Sighting now = current.get(student);
        List<Sighting> own = sightings.get(student);
        return !own.contains(now) && own.stream().anyMatch(old -> !old.files.equals(now.files)
                && firstTime(own, old).equals(now.at()) && !old.answers.containsAll(now.answers));
    }

    /** A later time for the same files may come from a worksheet that was newer than the zip. */
    private static LocalDateTime firstTime(List<Sighting> own, Sighting version) {
        return own.stream().filter(one -> one.files.equals(version.files)).map(Sighting::at)
                .min(Comparator.naturalOrder()).orElseThrow();
    }

    /**
     * The first time at which this answer was among files that the student went on to change; null
     * if there is none. So as long as the files stay the same, the latest worksheet decides.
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
        if (!sightings.isEmpty()) Store.whole(file, JSON.writeValueAsBytes(sightings));
    }
}
