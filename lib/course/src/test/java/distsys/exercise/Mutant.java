package distsys.exercise;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A wrong answer that a learner might well give, and the property that must find it out. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Mutant {

    /** The mistake, in a few words. */
    String value();

    /** The property that must fail; others may fail too. */
    String fails();

    /**
     * For a learner whose answer behaves like this one: from a nudge to nearly the answer, shown one at a time. Mutants between which no run can
     * tell have the same hints.
     */
    String[] hints() default {};
}
