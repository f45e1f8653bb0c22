package distsys.classroom.intake;

import com.fasterxml.jackson.core.type.TypeReference;
import distsys.classroom.results.Store;
import distsys.classroom.roster.ClassList;
import distsys.classroom.roster.Student;
import distsys.classroom.uploads.Stamp.Source;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Whose work the instructor has added to a platform's download, which the next one will lack. */
final class MailedWork {

    private static final String FILE = "mailed.txt";

    /** @param time the one that was given for the work; empty if none was */
    record Mail(boolean isThere, String time) {}

    private final Store store;
    private final Set<Student> now;
    private final Map<Student, Mail> known = new HashMap<>();

    MailedWork(Store store, ClassList students, Collection<StudentWork> all) {
        this.store = store;
        now = all.stream().filter(work -> work.has(Source.ADDED)).map(StudentWork::student)
                .collect(Collectors.toSet());
        store.load(FILE, new TypeReference<Map<String, Mail>>() {}).orElse(Map.of())
                .forEach((key, mail) -> students.lookUp(key).ifPresent(named ->
                        named.students().forEach(student -> known.put(student, mail))));
    }

    boolean isFrom(Student student) {
        return now.contains(student);
    }

    /** The names of those whose mailed work the last run had, and this one has not. */
    List<String> missing() {
        return known.keySet().stream().filter(one -> known.get(one).isThere() && !isFrom(one))
                .map(Student::name).sorted().toList();
    }

    /** Whether this time was given for mailed work that is gone. */
    boolean hasLeftBehind(Student student, Instant given) {
        return !isFrom(student) && known.containsKey(student)
                && known.get(student).time().equals(given.toString());
    }

    /** @param given the times that the instructor has given */
    void save(Map<Student, Instant> given) throws IOException {
        var all = new TreeMap<String, Mail>();
        known.forEach((student, mail) -> all.put(student.key(), new Mail(false, mail.time())));
        now.forEach(student -> all.put(student.key(),
                new Mail(true, given.containsKey(student) ? given.get(student).toString() : "")));
        if (!all.isEmpty()) store.save(FILE, all);
    }
}
