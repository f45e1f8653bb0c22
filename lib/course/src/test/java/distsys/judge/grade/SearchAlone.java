package distsys.judge.grade;

import distsys.run.Prints;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Runs an exercise's fault search without any of its scripted runs. */
public final class SearchAlone {

    private SearchAlone() {}

    /** On the visible check's seeds, up to the first that fails. */
    public static Map<String, Error> failures(Exercise exercise, Class<?> answer) {
        return failures(exercise, answer, exercise.visible());
    }

    /** By property, what the first failing seed of this scope has thrown; empty if none fails. */
    public static Map<String, Error> failures(Exercise exercise, Class<?> answer, Scope scope) {
        var failures = new TreeMap<String, Error>();
        Subject<?> subject = LocalSubject.of(exercise, answer);
        subject.open(Long.MAX_VALUE / 2);
        try (var _ = Prints.leftOut()) {
            for (int i = 0; i < scope.runs() && failures.isEmpty(); i++) {
                var shared = new HashMap<Object, Object>();
                for (String property : exercise.search().claims.keySet()) {
                    try {
                        run(exercise, property, subject, scope, scope.run(i), shared);
                    } catch (Violation | LearnersFault failure) {
                        failures.put(property, failure);
                    }
                }
            }
        } finally {
            subject.close();
        }
        return failures;
    }

    private static <T> void run(Exercise exercise, String property, Subject<T> subject, Scope scope,
                                Told run, Map<Object, Object> shared) {
        SearchCheck.<T>of(exercise, property, scope).accept(new Trial<>(subject, shared,
                new HashMap<>(), run.seed(), run.size(), run.length(), false));
    }
}
