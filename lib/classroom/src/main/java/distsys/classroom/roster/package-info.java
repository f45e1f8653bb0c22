/**
 * Who is in the class. A {@link distsys.classroom.roster.Roster} is the instructor's table, and a
 * {@link distsys.classroom.roster.ClassList} gives each upload to at most one of its students, or
 * to a group of them.
 */
package distsys.classroom.roster;
