/**
 * Interviews about a student's own answer: "This line is changed. Describe a run that breaks a
 * guarantee." An exercise that is {@link distsys.judge.interview.Interviewed} has a plan, from
 * which {@link distsys.classroom.interview.InterviewFolder} makes papers and a key for a class. See
 * docs/exams.md.
 */
package distsys.classroom.interview;
