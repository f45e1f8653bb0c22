package distsys.classroom.intake;

import com.fasterxml.jackson.core.type.TypeReference;
import distsys.classroom.files.Console;
import distsys.classroom.files.Digest;
import distsys.classroom.files.WrongUse;
import distsys.classroom.results.Store;
import distsys.classroom.roster.ClassList;
import distsys.classroom.roster.Student;
import distsys.classroom.uploads.Stamp;
import distsys.classroom.uploads.Stamp.Source;
import distsys.classroom.week.Week;
import distsys.classroom.week.Week.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The order in which a week's downloads were graded. An older one would take back late work, or
 * hide the grades that someone has typed on the platform since.
 */
final class DownloadOrder {

    private static final String FILE = "downloads.txt";
    /** Under this key are the students whose mailed work the last run had. */
    private static final String MAILED = "mailed";
    /** Files that were copied together are this close in time, in any order. */
    private static final long COPYING_MILLIS = 60_000;

    private final Store store;
    private final Week week;
    /** Null on a first run. */
    private final Week saved;
    /** Why each of this run's downloads seems older, if it does. */
    private final List<String> doubts = new ArrayList<>();
    /** For each download, and each student's part of one: its versions, the latest last. */
    private final Map<String, List<String>> seen = new TreeMap<>();

    DownloadOrder(Store store, Week week, Week saved) {
        this.store = store;
        this.week = week;
        this.saved = saved;
        store.load(FILE, new TypeReference<Map<String, List<String>>>() {})
                .ifPresent(seen::putAll);
    }

    /** @param download the setting that names it */
    void see(Setting download, String digest) {
        if (isAsBefore(download.name(), digest)) return;
        Path now = week.path(download), before = saved == null ? null : saved.path(download);
        if (wasReplaced(download.name(), digest)) {
            doubts.add(now + " has the contents of an earlier download, which "
                    + (now.equals(before) || before == null ? "another" : before) + " replaced");
        } else if (before != null && isOlder(now, before)) {
            doubts.add(now + " is older than " + before + ", which the last run used");
        }
    }

    /** A new download has neither the mailed work nor the repairs that were put into the last. */
    void seeSubmissions(List<StudentWork> all, ClassList students) {
        // What the platform has delivered, whatever the list and the settings say.
        var delivered = new TreeSet<String>();
        var reverted = new ArrayList<String>();
        for (StudentWork work : all) {
            StudentWork own = work.fromPlatform();
            if (own.stamps().findAny().isEmpty()) continue;
            String owner = HandInTimes.owner(work.student()), digest = own.digest();
            delivered.add(owner + digest + own.stamps().map(Stamp::source).distinct().toList());
            String files = "files of " + owner;
            if (!isAsBefore(files, digest) && wasReplaced(files, digest)) {
                reverted.add(work.student().name());
            }
        }
        see(Setting.SUBMISSIONS, Digest.of(String.join("", delivered)));
        List<Student> mailed = all.stream().filter(work -> work.has(Source.ADDED))
                .map(StudentWork::student).toList();
        List<String> withoutMail = seen.getOrDefault(MAILED, List.of()).stream()
                .flatMap(key -> students.lookUp(key).stream())
                .filter(named -> named.students().stream().noneMatch(mailed::contains))
                .map(ClassList.Named::name).distinct().toList();
        seen.put(MAILED, mailed.stream().map(Student::key).toList());
        if (!reverted.isEmpty() && doubts.isEmpty()) {
            doubts.add("the files of " + Console.some(reverted) + " are an earlier version than "
                    + "the last run had");
        }
        if (!withoutMail.isEmpty()) {
            doubts.add("these submissions lack the work that you had added for "
                    + Console.some(withoutMail));
        }
    }

    private boolean isAsBefore(String what, String digest) {
        List<String> versions = seen.getOrDefault(what, List.of());
        return !versions.isEmpty() && versions.getLast().equals(digest);
    }

    /** Makes this version the latest, and returns whether it has been seen before. */
    private boolean wasReplaced(String what, String digest) {
        List<String> versions = seen.computeIfAbsent(what, _ -> new ArrayList<>());
        boolean isKnown = versions.remove(digest);
        versions.add(digest);
        return isKnown;
    }

    /** @throws IllegalArgumentException if an earlier run seems to have had a newer download */
    void requireTheLatest() {
        if (doubts.isEmpty()) return;
        throw WrongUse.because(String.join("; ", doubts) + ". Nothing was changed. Name the latest "
                + "downloads; if you had added or replaced files, unpack the zip and do that "
                + "again. Or add --latest to use these as they are");
    }

    private static boolean isOlder(Path now, Path before) {
        return Files.exists(before) && Files.exists(now)
                && before.toFile().lastModified() - now.toFile().lastModified() > COPYING_MILLIS;
    }

    void save() throws IOException {
        if (!seen.isEmpty()) store.save(FILE, seen);
    }
}
