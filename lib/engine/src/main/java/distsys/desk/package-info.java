/**
 * What a notebook shows a learner about their own work: progress, review questions, predictions, and questions about their own runs.
 *
 * <p>Cells reach all of it through {@code Lab}. {@link distsys.desk.CourseProgress} and {@link distsys.desk.CourseReview} show what the
 * commands of the same name report. {@link distsys.desk.Predictions} locks a guess and reveals the answer later, and
 * {@link distsys.desk.OwnRuns} remembers which run a cell asked about. The data itself is stored by {@code distsys.progress}.
 */
package distsys.desk;
