/** The course's generated problems. {@link distsys.problems.Problems} deals them; the generators are in {@code kinds}. */
package distsys.problems;
