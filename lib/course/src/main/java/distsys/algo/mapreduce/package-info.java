/**
 * Chapter: a program for a thousand machines, written as if there were one.
 *
 * <p>Data that are too many for one machine are on the disks of many. Whoever wants to count, sort or index them would have to write a
 * distributed program each time: who does what, what if a machine fails, what if one is slow. MapReduce asks for two functions only.
 * One makes pairs of a key and a value from a piece of the input, the other puts together all values of a key. As they are functions,
 * any machine can call them again, and that is the whole of fault tolerance: what is lost or late is done once more.
 *
 * <table><caption>Cast</caption>
 * <tr><td>{@link distsys.algo.mapreduce.Job}</td><td>the two functions; and how to combine and to partition, if it matters</td></tr>
 * <tr><td>{@link distsys.algo.mapreduce.Sequential}</td><td>a job on one machine: what all others must come to</td></tr>
 * <tr><td>{@link distsys.algo.mapreduce.Master}</td><td>node 0, which hands out tasks</td></tr>
 * <tr><td>{@link distsys.algo.mapreduce.UserProgram}</td><td>node 1: wants the result, and has the files that all machines see</td></tr>
 * <tr><td>{@link distsys.algo.mapreduce.Worker}</td><td>all other nodes; they do the tasks</td></tr>
 * <tr><td>{@link distsys.algo.mapreduce.Protocol}</td><td>what they say</td></tr>
 * <tr><td>{@link distsys.algo.mapreduce.Sort}</td><td>the paper's job, and one of its machines</td></tr>
 * </table>
 *
 * <p>Paper: Dean and Ghemawat, "MapReduce: Simplified Data Processing on Large Clusters", OSDI 2004. Notebooks: {@code 21-mapreduce}
 * and {@code 22-lab-mapreduce}.
 *
 * <p>Simplified: every worker has all the input on its own disk, so where a map task runs makes no difference. Workers say that they
 * are alive, where the paper's master asks them. The master never fails; the paper's gives up the job then. A pair of the text may
 * stand for many, and what passes over the network and the disks is counted in the bytes it stands for.
 */
package distsys.algo.mapreduce;
