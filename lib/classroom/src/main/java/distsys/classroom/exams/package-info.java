/** Exams and problem sheets to print, each with its key. See docs/exams.md. */
package distsys.classroom.exams;
