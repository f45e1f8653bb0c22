/**
 * Values such as {@code java.util.Date} keep their content in {@code transient} fields, which the canonical text leaves out. Unless
 * something is added, any two of them look equal. {@link distsys.trace.hidden.HiddenState} recognizes their classes and reads their
 * content; {@link distsys.trace.hidden.ContentMarks} is how that content appears in a text. Older saved traces have no such
 * marks: {@link distsys.trace.hidden.Unmarked} gives their text.
 */
package distsys.trace.hidden;
