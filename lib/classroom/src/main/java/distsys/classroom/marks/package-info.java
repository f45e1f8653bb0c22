/**
 * One student's marks, as a pure function of their results, their times and the week's settings:
 * {@link distsys.classroom.marks.Marks#of}. It is given nothing about any classmate.
 *
 * <p>A result may be unknown, and a time may be known only roughly. A mark is given only if it
 * would be the same in the best case and in the worst.
 */
package distsys.classroom.marks;
