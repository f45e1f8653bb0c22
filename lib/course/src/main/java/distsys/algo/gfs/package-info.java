/**
 * Chapter: a file system for files of many gigabytes, on hundreds of machines of which some are always broken.
 *
 * <p>A file is cut into chunks of up to 64 MB, and three chunkservers have each of them. One master knows which, and tells clients; the
 * data go between clients and chunkservers alone. When a chunk is changed, one of its three replicas is the <em>primary</em>: it has a
 * lease from the master, and puts all changes in one order. A change that fails on one replica is not undone on the others. So replicas may
 * differ, and readers have to live with it. What that buys is a system without a transaction in it.
 *
 * <table><caption>Cast</caption>
 * <tr><td>{@link distsys.algo.gfs.Master}</td><td>who has which chunk, who is primary, what is copied next</td></tr>
 * <tr><td>{@link distsys.algo.gfs.Primary}</td><td>a chunkserver, but for what it decides as a primary</td></tr>
 * <tr><td>{@link distsys.algo.gfs.Chunkserver}</td><td>one that can do that, too</td></tr>
 * <tr><td>{@link distsys.algo.gfs.FileClient}</td><td>an application: pushes data along a chain, asks again when something fails</td></tr>
 * <tr><td>{@link distsys.algo.gfs.Chunk}, {@link distsys.algo.gfs.Data}</td><td>what is on a replica, and what is written to it</td></tr>
 * <tr><td>{@link distsys.algo.gfs.Replica}, {@link distsys.algo.gfs.Author}</td><td>chunkservers and clients without a master, small enough
 *     for the explorer</td></tr>
 * </table>
 *
 * <p>Paper: Ghemawat, Gobioff and Leung, "The Google File System", SOSP 2003. Notebook: {@code 20-google-file-system}.
 *
 * <p>The paper does not say when a lease starts. Here it starts when the primary asks for it: see {@link
 * distsys.algo.gfs.Primary.LeaseGrant}.
 *
 * <p>Simplified: of a megabyte only its record's name is kept. A request names its data, so no replica can have lost what was pushed to it.
 * Writing to a disk takes no time: disks are three times as fast as the network (§3.4). A lease is not extended, but granted anew when
 * it has run out. There are no directories, snapshots, checksums or stale replicas, and the master does not crash.
 */
package distsys.algo.gfs;
