package distsys.judge.grade;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** A rule that an exercise's text states. It stands on the {@link Property} or {@link Stage} that checks it. */
@Target({})
@Retention(RetentionPolicy.RUNTIME)
public @interface Rule {

    /** The rule in a sentence, as the text states it. */
    String value();

    /** The class name of the wrong answer that breaks only this rule; without one, the tests of the exercise fail. */
    String mutant();
}
