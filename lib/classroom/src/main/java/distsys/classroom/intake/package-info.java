/**
 * Everything that a week's marks are made from, apart from the grader's results: {@link
 * distsys.classroom.intake.Intake}. It is all read and checked before any file changes, so a run
 * that is refused leaves the results folder as it was.
 */
package distsys.classroom.intake;
