package distsys.model;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an answer that you design yourself, instead of filling in its lesson's class. The check and
 * its points are the same, but it has no stages and no hints, and it reports only what your nodes
 * did. Delete the mark to get the help back. See docs/raft-from-the-paper.md.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface FromThePaper {}
