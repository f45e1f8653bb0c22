/**
 * Small changes to the source of a right answer. {@link distsys.judge.edits.SourceEdits} lists
 * them, and {@link distsys.judge.edits.AnswerCode} compiles each result. Interviews ask about them,
 * and our tests use them to find mistakes that a check would miss.
 */
package distsys.judge.edits;
