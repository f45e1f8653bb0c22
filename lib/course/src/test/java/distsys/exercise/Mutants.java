package distsys.exercise;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Stands on the class that holds the {@linkplain Mutant wrong answers} to an exercise; it is found by that. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Mutants {

    /** The exercise's id. */
    String value();

    /** Further classes that hold mutants, if one file would be too long. */
    Class<?>[] more() default {};

    /** What must occur in a tenth of the runs at least, or the check would judge nothing. */
    String[] shows() default {};

    /**
     * Whether its reference answer is changed instruction by instruction, too; of a single statement there is nothing to change that is not
     * written here, and of a whole Raft there are hundreds of changes, each of which would take a minute.
     */
    boolean mechanical() default true;

    /** On so many seeds the reference answer is tried. Fewer where a run takes long; then 1,000 are tried by hand when a check changes. */
    int seeds() default 1_000;
}
