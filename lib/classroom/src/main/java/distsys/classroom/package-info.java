/**
 * Marks for a class: submissions in, a gradebook, pages and a platform's table out. {@link
 * distsys.classroom.GradeCommand} drives these packages, each of which sees only those before it:
 *
 * <ol>
 *   <li>{@code marks}: results, times and settings to marks, for one student, without any I/O;
 *   <li>{@code files}, {@code week} and {@code results}: the settings, and what a run saves;
 *   <li>{@code uploads} and {@code roster}: what was handed in, and who is in the class;
 *   <li>{@code intake}: all of that, read and checked before any file changes;
 *   <li>{@code sandbox}: runs a student's code where it cannot reach the grader;
 *   <li>{@code reports}: one gradebook, which the terminal, the pages and the exports all repeat.
 * </ol>
 *
 * <p>Nothing here guesses. What is unclear about the whole class stops the run, and what is unclear
 * about one student holds back that student's mark. See docs/instructors.md.
 */
package distsys.classroom;
