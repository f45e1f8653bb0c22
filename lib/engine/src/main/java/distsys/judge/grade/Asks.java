package distsys.judge.grade;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** What an exercise asks for, as data. It stands on the class that implements {@link Exercise} and holds the properties. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Asks {

    /** {@link Exercise#id()}. */
    String id();

    /** {@link Exercise#title()}. */
    String title();

    /** {@link Exercise#type()}. */
    Class<?> type();

    /** {@link Exercise#constructor()}. */
    Class<?>[] constructor() default {};

    /** {@link Exercise#answer()}. */
    String answer();

    /** {@link Exercise#explanation()}. */
    String explanation();

    /** {@link Exercise#solvedBy()}. */
    Class<?>[] solvedBy() default {};

    /** {@link Exercise#visible()}, to which the runs that the wrong answers need are added. */
    Runs visible() default @Runs(seeds = 20, length = 6, nodes = {2, 3});

    /** {@link Exercise#submission()}. */
    Runs submission() default @Runs(seeds = 400, length = 12, nodes = {2, 3, 5, 7});

    /** The runs of a check. */
    @interface Runs {

        /** How many. */
        int seeds();

        /** The most that each node is asked to do in a run. */
        int length();

        /** The sizes of the clusters, taken in turn. */
        int[] nodes();
    }
}
