package distsys.exercise;

import distsys.judge.edits.SourceEdit;
import distsys.judge.edits.SourceEdits;
import distsys.model.Keyed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * One change to a right answer, made by {@link Mechanical} or {@link SourceEdits}.
 *
 * @param line   of the answer's source
 * @param mutant makes the changed class; empty if it does not compile
 */
public record Mutation(int line, String what, Supplier<Optional<Class<?>>> mutant) {

    /** All of them, shuffled in a fixed order, so that any prefix is a fair sample. */
    public static List<Mutation> of(AnswerSource source) {
        Class<?> right = source.code().compile();
        var all = new ArrayList<Mutation>();
        for (Mechanical.Change change : Mechanical.changes(right)) {
            all.add(new Mutation(change.line(), change.what() + " (" + change.id() + ")",
                    () -> Optional.of(Mechanical.mutant(right, change))));
        }
        // Only the top-level class counts its steps, so an endless loop in a nested one could not be stopped.
        for (SourceEdit edit : SourceEdits.of(source.code(), false)) {
            // Mechanical already leaves out calls and assignments.
            if (edit.kind() != SourceEdit.Kind.DELETED) all.add(new Mutation(edit.line(), edit.what(), () -> mutant(source, edit)));
        }
        return Keyed.stream(1, 0, 0).shuffled(all);
    }

    private static Optional<Class<?>> mutant(AnswerSource source, SourceEdit edit) {
        try {
            return Optional.of(Mechanical.countingSteps(edit.appliedTo(source.code()).compile()));
        } catch (IllegalArgumentException doesNotCompile) {
            return Optional.empty();
        }
    }

    @Override public String toString() {
        return "line " + line + ": " + what;
    }
}
