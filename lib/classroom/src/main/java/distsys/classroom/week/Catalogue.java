package distsys.classroom.week;

import distsys.judge.grade.Exercises;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Everything that can be due: the library's exercises, and the written questions in the folders
 * that the system property {@value #SOLUTIONS} lists.
 */
public final class Catalogue {

    public static final String SOLUTIONS = "distsys.solutions";

    private static String loadedFrom;
    private static Map<String, WrittenQuestion> written;
    private static List<String> ids;

    private Catalogue() {}

    private static void load() {
        String folders = System.getProperty(SOLUTIONS, "");
        if (folders.equals(loadedFrom)) return;
        List<String> coded = Exercises.ids();
        var found = new TreeMap<String, WrittenQuestion>();
        for (String folder : folders.split(File.pathSeparator)) {
            for (String id : Objects.requireNonNullElse(new File(folder).list(), new String[0])) {
                if (folder.isEmpty() || coded.contains(id) || found.containsKey(id)) continue;
                WrittenQuestion.read(id, Path.of(folder, id, id + ".ipynb"))
                        .ifPresent(question -> found.put(id, question));
            }
        }
        written = found;
        ids = Stream.concat(coded.stream(), found.keySet().stream()).toList();
        loadedFrom = folders;
    }

    /** By id. */
    public static synchronized Map<String, WrittenQuestion> written() {
        load();
        return written;
    }

    public static synchronized List<String> ids() {
        load();
        return ids;
    }

    public static boolean isWritten(String id) {
        return written().containsKey(id);
    }

    /** @throws IllegalArgumentException if there is no such id, with the nearest one */
    public static String known(String id) {
        if (ids().contains(id)) return id;
        List<String> longer = ids().stream().filter(each -> each.startsWith(id)).toList();
        throw Exercises.unknown(id, longer.isEmpty() ? ids() : longer);
    }

    /** The exercise that a name stands for, as in "15-lock (2)"; empty if it stands for none. */
    public static String namedBy(String name) {
        return ids().stream().filter(name::startsWith)
                .filter(id -> !name.substring(id.length()).matches("(?s)[\\p{L}\\p{N}].*|-\\p{L}.*"))
                .findFirst().orElse("");
    }

    public static String title(String id) {
        return isWritten(id) ? written().get(id).title() : Exercises.named(id).title();
    }

    public static int points(String id) {
        return isWritten(id) ? written().get(id).points() : Exercises.points(Exercises.named(id));
    }
}
