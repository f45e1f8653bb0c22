package distsys.problems.kinds;

import distsys.see.problem.Ordering;
import distsys.see.problem.Problem;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Makes the problems of one form. A kind has one or more forms.
 *
 * @param <I> an instance: all that the learner is told, and nothing that they must work out
 */
public interface Generator<I> {

    /** After this many rejected instances in a row, the generator is taken to be broken. */
    int MOST_DRAWS = 100_000;

    /** An instance, and the problem that asks about it. */
    record Posed<I>(I instance, Problem problem) {}

    /** A random instance, which may well be a dull one. */
    I draw(Random random);

    /** The problem; empty if the instance is ambiguous, or if a typical misconception would get it right. */
    Optional<Problem> pose(I instance);

    /**
     * The first instance of this seed that is worth asking about.
     *
     * @throws IllegalStateException if there is none
     */
    default Posed<I> generate(long seed) {
        var random = new Random(new SplittableRandom(seed).nextLong());     // Random's first draws are alike for neighbouring seeds
        for (int draws = 0; draws < MOST_DRAWS; draws++) {
            I instance = draw(random);
            Optional<Problem> problem = pose(instance).filter(Generator::needsThought);
            if (problem.isPresent()) return new Posed<>(instance, problem.get());
        }
        throw new IllegalStateException(getClass().getSimpleName() + " has no problem for seed " + seed + ".");
    }

    private static boolean needsThought(Problem problem) {
        return problem.parts().stream().noneMatch(part -> part instanceof Ordering ordering && ordering.isSolvedAsOffered());
    }
}
