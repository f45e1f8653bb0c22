package distsys;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;

/**
 * A long test whose result depends on the code alone. {@code ./course test --all} treats it as it treats topics and lessons: it runs when
 * something it depends on has changed, and otherwise with one commit in eight.
 */
@Target(ElementType.TYPE)
public @interface InRotation {}
