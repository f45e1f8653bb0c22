/**
 * What the instructor has said: a {@link distsys.classroom.week.Week}'s settings, and the
 * exercises and written questions that can be due.
 */
package distsys.classroom.week;
