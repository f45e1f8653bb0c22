package distsys.kernel;

import distsys.judge.grade.CellClasses;
import distsys.judge.grade.Drafts;
import distsys.judge.grade.EarlierAnswer;
import distsys.judge.grade.Exercise;
import distsys.judge.grade.Exercises;
import distsys.progress.Progress;
import java.util.List;
import java.util.Optional;
import jdk.jshell.Snippet;
import org.dflib.jjava.jupyter.kernel.BaseKernel;

/** Lets a lesson build on the learner's answer to an earlier one, which is saved in their progress. Public for lessons' helper cells. */
public final class SavedAnswers {

    private SavedAnswers() {}

    /**
     * Compiles a copy of {@code type} that extends the last answer to pass an exercise. The original stays as it is, so it can still be
     * handed in without that answer.
     *
     * @param type     a top-level class of a cell
     * @param standIn  the superclass to replace
     * @param exercise the id of an exercise that has stages
     * @return the copy; or {@code type} itself if no answer is saved, or if it does not directly extend {@code standIn}
     * @throws RuntimeException if the two classes do not compile together, or one overrides a helper method of the other
     */
    public static Class<?> rebase(Class<?> type, Class<?> standIn, String exercise) {
        String name = type.getSimpleName();
        if (!Drafts.why(name).isEmpty()) throw error("Your last version of " + name + " " + Drafts.why(name));
        Exercise earlier = Exercises.named(exercise);
        String saved = EarlierAnswer.source(Progress.here(), exercise);
        if (saved.isEmpty() || type.getSuperclass() != standIn) return type;

        String base = earlier.answer(), copy = name + "On" + base;
        String source = Evaluation.jshell().types().filter(one -> one.name().equals(name)).map(Snippet::source).findFirst()
                .orElseThrow(() -> error(name + " must be a top-level class of a cell."));
        define(base, EarlierAnswer.withoutClashes(saved, base, source),
                "Your saved " + base + " does not compile here. Move the helpers and imports that it needs into its cell, "
                + "and run the check of " + earlier.title() + " again.");
        Class<?> rebased = define(copy, EarlierAnswer.renamed(EarlierAnswer.renamed(source, name, copy), standIn.getSimpleName(), base),
                name + " does not compile on top of " + base + ". If both use the same name for different things, rename one.");
        Optional<String> clash = EarlierAnswer.overriddenHelper(rebased, name);
        if (clash.isPresent()) throw error(clash.get());
        return rebased;
    }

    private static Class<?> define(String name, String source, String advice) {
        try {
            BaseKernel.notebookKernel().evalBuilder(source).resolveMagics().eval();
        } catch (CellError compilerError) {
            System.err.println(advice);
            throw compilerError;
        }
        Class<?> type = CellClasses.type(name);
        if (type == null) throw error(advice);
        // Otherwise grading this class would save the calling cell as the learner's answer.
        CellClasses.defined(name, "", () -> type);
        return type;
    }

    private static CellError error(String sentence) {
        return new CellError(sentence, List.of());
    }
}
