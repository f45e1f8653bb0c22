/**
 * Lets a trace put off writing its messages as text, which is a third of the cost of a short run.
 * A check makes thousands of runs and shows one. {@link distsys.trace.lazy.LazyList} is the type.
 */
package distsys.trace.lazy;
