/**
 * The code that learners repair in the incident room (lessons 80 to 87).
 *
 * <p>Each interface holds the decisions of one system, and its default methods are the code that was running during the outage. A repair
 * overrides some of them. The machines, the network and the users belong to {@code distsys.outage}, so no repair can change them.
 *
 * <p><b>Reading these files spoils the incidents.</b> The room shows each one after your diagnosis.
 */
package distsys.algo.oncall;
