package distsys.wild;

import distsys.platform.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;

/** Chooses where downloads go. They are run as programs, so nobody else may write there. */
final class PrivateFolder {

    private static final String STATE = ".course", NAME = "wild";

    private static Path chosen;

    private PrivateFolder() {}

    static synchronized Path ofThisProcess() {
        if (Platform.current().whyNoRealSystems().isPresent()) return Path.of(STATE, NAME);
        if (chosen == null) chosen = choose(System.getenv(), Store.own());
        return chosen;
    }

    /**
     * {@code .course/wild} in the course's folder. If that is not the user's, as on a hub, a folder
     * in their cache: https://specifications.freedesktop.org/basedir/latest/.
     *
     * @param library where our classes are; without the kernel's variables, the course is above it
     */
    static Path choose(Map<String, String> variables, Path library) {
        String named = variables.getOrDefault("DISTSYS_FOLDER", variables.get("DISTSYS_COURSE"));
        Path course = named == null ? library : Path.of(named);
        while (named == null && course != null && !Files.isDirectory(course.resolve(STATE))) {
            course = course.getParent();
        }
        // A hub's container may let the student write into the course, but keeps only their home.
        boolean isOnHub = variables.containsKey("JUPYTERHUB_USER");
        if (course != null && !isOnHub && isOwn(course.resolve(STATE))) {
            return course.resolve(STATE).resolve(NAME);
        }
        Path cache = Path.of(variables.getOrDefault("XDG_CACHE_HOME", ""));
        if (!cache.isAbsolute()) {
            cache = Path.of(variables.getOrDefault("HOME", System.getProperty("user.home")));
            cache = cache.resolve(".cache");
        }
        return cache.resolve("distsys").resolve(NAME);
    }

    /** Creates the folder and closes it to others. Returns false if it is not the user's. */
    static boolean claim(Path folder) {
        try {
            if (!isOwn(Files.createDirectories(folder))) return false;
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** A container's user may have no name, so this compares with the owner of a new file. */
    private static boolean isOwn(Path folder) {
        try {
            Path probe = Files.createTempFile(folder, ".owner", "");
            try {
                return Files.getOwner(probe).equals(Files.getOwner(folder));
            } finally {
                Files.delete(probe);
            }
        } catch (IOException notWritable) {
            return false;
        }
    }
}
