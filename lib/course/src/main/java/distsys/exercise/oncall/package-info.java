/**
 * The exercises of the incident room. {@link distsys.exercise.oncall.OnCall} has the three properties that all of them share, and the
 * systems are in {@code distsys.outage}.
 */
package distsys.exercise.oncall;
