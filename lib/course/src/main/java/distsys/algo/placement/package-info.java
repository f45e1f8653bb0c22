/**
 * Chapter: where the servers of a replicated log should stand.
 *
 * <p>A leader answers a write when a majority has stored it. So the distance to a majority is paid with every write, and the distance to
 * the servers beyond it never. And whoever writes must first reach the leader. Both together say which of some places are good ones for the
 * servers, and for the one that leads.
 *
 * <p>Cast: {@link distsys.algo.placement.Sites}, the places, how far apart they are and who writes there; {@link
 * distsys.algo.placement.Plan}, who stands where; {@link distsys.algo.placement.Placement}, what a learner of lesson 47 writes.
 *
 * <p>Reading: L. Nolan, "Managing critical state: distributed consensus for reliability", in "Site reliability engineering", O'Reilly 2016,
 * chapter 23: "Deploying distributed consensus-based systems".
 *
 * <p>Simplified: a message takes the same time each time, disks take none, and the leader stays where it is planned to be.
 */
package distsys.algo.placement;
