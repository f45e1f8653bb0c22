/**
 * Prepares the classes of a Maven or Gradle project for the debugger. Internal; users only name the
 * engine's jar as a Java agent.
 *
 * <p>Sources may be in UTF-8, UTF-16, or a common Windows or East Asian encoding. The last two
 * kinds are told apart by the strings in the classes, so comments may be garbled if all strings are
 * ASCII.
 */
package distsys.run.project;
