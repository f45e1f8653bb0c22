/**
 * Timelines, as charts of {@link distsys.see.lanes lanes}. {@link distsys.see.timeline.OperationLanes} draws what clients did, from call to
 * return. {@link distsys.see.timeline.StateRows} draws a field of each node, and {@link distsys.see.timeline.IntervalScene} all that an
 * author can ask for beyond that.
 */
package distsys.see.timeline;
