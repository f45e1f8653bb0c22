/**
 * Interviews about a student's own answer: "This line is changed. Describe a run that breaks a
 * guarantee." An exercise that is {@link distsys.judge.interview.Interviewed} has a plan, from
 * which {@link distsys.judge.interview.QuestionFinder} makes questions and
 * {@link distsys.judge.interview.InterviewPapers} prints them. See docs/exams.md.
 */
package distsys.judge.interview;
