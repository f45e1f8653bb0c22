/** Prepares the classes of a Maven or Gradle project for the debugger. Internal; users only name the engine's jar as a Java agent. */
package distsys.run.project;
