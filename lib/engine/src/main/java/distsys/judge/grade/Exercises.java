package distsys.judge.grade;

import distsys.platform.Platform;
import distsys.run.EditDistance;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Every exercise there is, by id. Classes are loaded only when they are needed, because a browser tab has to download each one. */
public final class Exercises {

    /** Each topic has a folder below this one. */
    private static final String PLACE = "distsys/exercise";
    private static final TreeMap<String, Exercise> LOADED = new TreeMap<>();
    private static final Set<String> LOADED_FILES = new HashSet<>();
    private static List<String> files;

    private Exercises() {}

    /** The ids, sorted. This loads all exercises. */
    public static synchronized List<String> ids() {
        load(PLACE);
        return List.copyOf(LOADED.keySet());
    }

    /** The exercise with this id. Its topic is usually known from the place of its {@link Mistakes}; otherwise all are loaded. */
    public static synchronized Optional<Exercise> find(String id) {
        if (id == null) return Optional.empty();
        if (!LOADED.containsKey(id)) {
            String name = id + ".mistakes";
            for (String file : files()) if (file.endsWith("/" + name)) load(file.substring(0, file.length() - name.length()));
        }
        if (!LOADED.containsKey(id)) load(PLACE);
        return Optional.ofNullable(LOADED.get(id));
    }

    /** @throws IllegalArgumentException if there is none, with the nearest id there is */
    public static Exercise named(String id) {
        return find(id).orElseThrow(() -> unknown(id, ids()));
    }

    /** What to throw for an id that is not among these; it names those that begin like it, or else the nearest one. */
    public static IllegalArgumentException unknown(String id, List<String> ids) {
        List<String> alike = ids.stream().filter(known -> known.startsWith(id + "-")).sorted().toList();
        String meant = alike.isEmpty() ? nearest(id, ids) : String.join("\" or \"", alike);
        return new IllegalArgumentException("There is no exercise \"" + id + "\"; did you mean \"" + meant + "\"?");
    }

    /** The one that takes the fewest corrections to get from what was typed. */
    public static String nearest(String typed, List<String> known) {
        return known.stream().min(Comparator.comparingInt(each -> EditDistance.of(each, String.valueOf(typed)))).orElse("none");
    }

    /** What the build of the assignments asks: a line for each exercise, its id and its points. */
    public static void main(String[] args) {
        for (String id : ids()) System.out.println(id + " " + points(named(id)));
    }

    private static List<String> files() {
        if (files == null) files = List.copyOf(new TreeSet<>(Platform.current().filesBelow(PLACE)));
        return files;
    }

    private static void load(String folder) {
        for (String file : files()) {
            if (!file.startsWith(folder) || !file.endsWith("Exercise.class") || LOADED_FILES.contains(file)) continue;
            Exercise exercise = instantiate(file.substring(0, file.length() - ".class".length()).replace('/', '.'));
            if (exercise != null && LOADED.putIfAbsent(exercise.id(), exercise) != null) {
                throw new IllegalStateException("two exercises are called " + exercise.id());
            }
            LOADED_FILES.add(file);
        }
    }

    /** Null if the class only has the name of an exercise. */
    private static Exercise instantiate(String name) {
        try {
            Class<?> type = Class.forName(name, false, Exercises.class.getClassLoader());
            return Exercise.class.isAssignableFrom(type) ? (Exercise) type.getConstructor().newInstance() : null;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(name + " must be a public class with a public constructor without parameters", e);
        }
    }

    /** The most that can be had. */
    public static int points(Exercise exercise) {
        return Grader.methods(exercise).stream().mapToInt(m -> m.getAnnotation(Property.class).points()).sum();
    }
}
