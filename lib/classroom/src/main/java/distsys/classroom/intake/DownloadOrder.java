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
    private final boolean isLatest;
    /** For the submissions and for the list: the digest of each version, the latest last. */
    private final Map<Setting, List<String>> seen = new EnumMap<>(Setting.class);

    /** @param isLatest whether the instructor has said that this run's downloads are the latest */
    DownloadOrder(Store store, Week week, Week saved, boolean isLatest) {
        this.store = store;
        this.week = week;
        this.saved = saved;
        this.isLatest = isLatest;
        store.load(FILE, new TypeReference<Map<Setting, List<String>>>() {})
                .ifPresent(seen::putAll);
    }

    /**
     * @param download the setting that names it
     * @throws IllegalArgumentException if an earlier run has had a newer one
     */
    void see(Setting download, String digest) {
        List<String> versions = seen.computeIfAbsent(download, _ -> new ArrayList<>());
        if (!versions.isEmpty() && versions.getLast().equals(digest)) return;
        if ((versions.remove(digest) || isOlderFile(download)) && !isLatest) {
            throw WrongUse.because(week.path(download) + " seems to be older than a download that "
                    + "an earlier run has used, so nothing was changed. Name the latest one, or "
                    + "add --latest if this is it");
        }
        versions.add(digest);
    }

    private boolean isOlderFile(Setting download) {
        Path now = week.path(download), before = saved == null ? null : saved.path(download);
        return before != null && Files.isRegularFile(before) && Files.isRegularFile(now)
                && before.toFile().lastModified() - now.toFile().lastModified() > COPYING_MILLIS;
    }

    void save() throws IOException {
        if (!seen.isEmpty()) store.save(FILE, seen);
    }
}
