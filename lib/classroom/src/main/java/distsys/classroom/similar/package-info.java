/** Writes a class's answers as files for JPlag to compare. See docs/similar.md. */
package distsys.classroom.similar;
