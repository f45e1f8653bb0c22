/** What a lab tells the classroom module about interviewing students on it. See docs/exams.md. */
package distsys.judge.interview;
