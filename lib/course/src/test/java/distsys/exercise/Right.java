package distsys.exercise;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * An answer among the {@link Mutants} that differs from the reference answer but breaks no rule of the text. It must get full points, which
 * shows that the check demands no more than the text does.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Right {

    /** How it differs, in a few words. */
    String value();
}
