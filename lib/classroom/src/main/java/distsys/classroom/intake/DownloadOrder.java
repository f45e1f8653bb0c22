package distsys.classroom.intake;

import com.fasterxml.jackson.core.type.TypeReference;
import distsys.classroom.files.WrongUse;
import distsys.classroom.results.Store;
import distsys.classroom.week.Week;
import distsys.classroom.week.Week.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The order in which a week's downloads were graded. An older one would take back late work, or
 * hide the grades that someone has typed on the platform since.
 */
final class DownloadOrder {

    private static final String FILE = "downloads.txt";
    /** Files that were copied together are this close in time, in any order. */
    private static final long COPYING_MILLIS = 60_000;

    private final Store store;
    private final Week week;
    /** Null on a first run. */
    private final Week saved;
    /** Why each of this run's downloads seems older, if it does. */
    private final List<String> doubts = new ArrayList<>();
    /** For the submissions and for the list: the digest of each version, the latest last. */
    private final Map<Setting, List<String>> seen = new EnumMap<>(Setting.class);

    DownloadOrder(Store store, Week week, Week saved) {
        this.store = store;
        this.week = week;
        this.saved = saved;
        store.load(FILE, new TypeReference<Map<Setting, List<String>>>() {})
                .ifPresent(seen::putAll);
    }

    /** @param download the setting that names it */
    void see(Setting download, String digest) {
        List<String> versions = seen.computeIfAbsent(download, _ -> new ArrayList<>());
        if (!versions.isEmpty() && versions.getLast().equals(digest)) return;
        Path now = week.path(download), before = saved == null ? null : saved.path(download);
        if (versions.remove(digest)) {
            doubts.add(now + " has the contents of an earlier download, which "
                    + (now.equals(before) || before == null ? "another" : before) + " replaced");
        } else if (before != null && isOlder(now, before)) {
            doubts.add(now + " is older than " + before + ", which the last run used");
        }
        versions.add(digest);
    }

    /** @throws IllegalArgumentException if an earlier run seems to have had a newer download */
    void requireTheLatest() {
        if (doubts.isEmpty()) return;
        throw WrongUse.because(String.join("; ", doubts) + ". Nothing was changed. Name the latest "
                + "downloads, or add --latest if you have");
    }

    private static boolean isOlder(Path now, Path before) {
        return Files.exists(before) && Files.exists(now)
                && before.toFile().lastModified() - now.toFile().lastModified() > COPYING_MILLIS;
    }

    void save() throws IOException {
        if (!seen.isEmpty()) store.save(FILE, seen);
    }
}
