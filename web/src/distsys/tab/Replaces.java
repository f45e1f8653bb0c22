package distsys.tab;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * In the tab, this static method runs instead of others. It receives their arguments, starting with the receiver, and may leave out those
 * at the end. Types and access are not checked. A name that matches no method fails the site's build, so a rename cannot go unnoticed.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface Replaces {

    /** Each is {@code java/lang/Class.method} for all overloads, or that followed by the beginning of a descriptor. */
    String[] value();
}
