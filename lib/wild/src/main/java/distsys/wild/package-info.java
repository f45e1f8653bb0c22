/**
 * Real systems beside ours: programs that others ship and that run in production, each member a process of its own, killed, paused and
 * cut off from a cell. The lesson's nodes run in virtual time and can be looked into; these cannot, and that is the point: what the
 * simulator says must be seen again in a log that nobody of us wrote.
 *
 * {@snippet :
 * import distsys.wild.*;
 *
 * var real = Wild.start(Serf.of(4));
 * real.kill("n4").run(seconds(6))
 * }
 *
 * <p>{@link distsys.wild.Wild} has the verbs. A {@link distsys.wild.Product} knows one program: where it comes from, how a member is
 * started, what the lines of its log mean; there are {@link distsys.wild.Serf}, {@link distsys.wild.ScaleCube},
 * {@link distsys.wild.Etcd}, {@link distsys.wild.Hdfs}, {@link distsys.wild.Kafka},
 * {@link distsys.wild.Cassandra}, {@link distsys.wild.ZooKeeper} and {@link distsys.wild.Redis}.
 * Where none of them runs, the cell says why in one sentence and all verbs do nothing, so a lesson
 * always runs through.
 *
 * <p>{@link distsys.wild.Database} and {@link distsys.wild.Narayana} run transactions without a
 * cluster.
 *
 * <p>{@link distsys.wild.MicroRaft} is another matter: a real Raft that can run in virtual time, as a node.
 * {@link distsys.wild.Release} runs several releases of it, and of Kafka's KRaft, side by side.
 *
 * <p>{@link distsys.wild.Spark} does the jobs of the lab on MapReduce, and sweeps over seeds.
 *
 * <p>Simplified: all members are on this machine, so nothing but the relay in between can lose a message; and a log says what a member
 * believes, not always when it began to.
 *
 * <h2>Downloads</h2>
 *
 * <p>Jars come from Maven's folder {@code ~/.m2}, or else from Maven Central. Downloads go to
 * {@code .course/wild/} in the course's folder, which only you can enter. If the course is not
 * yours, as on a hub, they go to {@code ~/.cache/distsys/wild/}. A file that fails its checksum is
 * fetched again, but PostgreSQL's programs are unpacked from their checked jar only once. None of
 * these files is on the notebook's class path: a system's official Java client runs in a separate
 * JVM.
 *
 * <p>A system must fit into the memory of the container, of the hub ({@code MEM_LIMIT}) or else of
 * the machine. Open notebooks count against that limit, with at least 500 MB. For Binder and conda,
 * {@code environment.yml} installs etcd and Redis.
 *
 * <h2>Data and leftovers</h2>
 *
 * <p>A system keeps its data in {@code data/} below the same folder: 250 MB for three members of
 * etcd. If the kernel is killed, that data is deleted the next time you start the same system.
 *
 * <p>Servers in Java end even with a killed kernel, because their standard input is closed. Serf's
 * agents end when they next write to their log. The next start ends any other process, which it
 * identifies by the id and start time in {@code processes/}, never by its name.
 */
package distsys.wild;
