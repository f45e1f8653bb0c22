package distsys.exercise;

import distsys.judge.grade.Exercise;
import distsys.judge.source.Reference;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The answers that a grader is proven with: the one that learners are shown, from {@code solutions/}, and the wrong ones. Both are found,
 * not listed.
 */
public final class Answers {

    /** Tests run in {@code lib/course/}. */
    private static final Path SOLUTIONS = Path.of("../..", "solutions");

    private static final Map<String, Class<?>> RIGHT = new ConcurrentHashMap<>();

    private Answers() {}

    /** The reference answer as learners are shown it. @throws IllegalStateException if no lesson has this exercise */
    public static Class<?> right(String exercise) {
        return RIGHT.computeIfAbsent(exercise, id -> {
            if (!Files.exists(notebook(id))) throw new IllegalStateException(missing(id));
            return Reference.in(notebook(id), id);
        });
    }

    /** The assignment with the reference answer. */
    public static Path notebook(String exercise) {
        return SOLUTIONS.resolve(exercise).resolve(exercise + ".ipynb");
    }

    static String missing(String exercise) {
        return "there is no reference answer to " + exercise + ": write grade(\"" + exercise
                + "\", …) below its class in a lesson, and run ./course build";
    }

    /** An object of the reference answer's class, for wrong answers that are right but for one thing. */
    public static <T> T right(String exercise, Class<T> type) {
        try {
            Constructor<?> constructor = right(exercise).getDeclaredConstructor();
            constructor.setAccessible(true);
            return type.cast(constructor.newInstance());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(exercise + " has no constructor without parameters", e);
        }
    }

    /** A wrong answer and the property that must find it out. */
    record Wrong(Class<?> code, String mistake, String fails, List<String> hints) {
        @Override public String toString() {
            return code.getSimpleName();
        }
    }

    /** The class that holds the wrong ones. */
    static Class<?> holder(Exercise exercise) {
        String place = exercise.getClass().getPackageName();
        String name = exercise.getClass().getSimpleName().replace("Exercise", "Mutants");
        return ReflectionSupport.findAllClassesInPackage(place, c -> isFor(exercise, c), _ -> true).stream().findFirst()
                .orElseThrow(() -> new IllegalStateException(exercise.id() + " is proven by nothing: write " + place + "." + name
                        + " with @Mutants(\"" + exercise.id() + "\") beside the tests"));
    }

    /** The mutants and the other classes in their file, and those in {@code …StageMutants} if there is such a file, by simple name. */
    public static Map<String, Class<?>> beside(Exercise exercise) {
        var all = new TreeMap<String, Class<?>>();
        Class<?> holder = holder(exercise);
        var forStages = ReflectionSupport.tryToLoadClass(holder.getName().replaceFirst("Mutants$", "StageMutants")).toOptional();
        Stream.concat(held(exercise), forStages.stream().flatMap(file -> Stream.of(file.getDeclaredClasses())))
                .forEach(type -> all.put(type.getSimpleName(), type));
        return all;
    }

    private static Stream<Class<?>> held(Exercise exercise) {
        Class<?> holder = holder(exercise);
        return Stream.concat(Stream.of(holder), Stream.of(holder.getAnnotation(Mutants.class).more()))
                .flatMap(file -> Stream.of(file.getDeclaredClasses()));
    }

    private static boolean isFor(Exercise exercise, Class<?> c) {
        return c.isAnnotationPresent(Mutants.class) && c.getAnnotation(Mutants.class).value().equals(exercise.id());
    }

    static List<Wrong> wrong(Exercise exercise) {
        return held(exercise).filter(c -> c.isAnnotationPresent(Mutant.class))
                .sorted(Comparator.comparing(Class::getSimpleName))
                .map(c -> wrong(c, c.getAnnotation(Mutant.class))).toList();
    }

    /** The {@link Right} answers besides the reference answer. */
    static List<Class<?>> alternatives(Exercise exercise) {
        return held(exercise).filter(c -> c.isAnnotationPresent(Right.class))
                .sorted(Comparator.comparing(Class::getSimpleName)).toList();
    }

    private static Wrong wrong(Class<?> code, Mutant mutant) {
        return new Wrong(code, mutant.value(), mutant.fails(), List.of(mutant.hints()));
    }
}
