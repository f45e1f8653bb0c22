/**
 * Chapter: a log that many read, each at a pace of its own.
 *
 * <p>A queue hands a message out and deletes it when it hears that the work is done. So it must remember of each message who has it.
 * Kafka turns this round. Messages are appended to a log and stay there, whoever has read them. A reader asks for what comes after an
 * <em>offset</em>, and that one number is all there is to know about it. To read something again it asks for a smaller one.
 *
 * <p>A topic has several such logs, the partitions. Consumers of one group share them out, and each partition has one consumer at a
 * time. Offsets are committed now and then. Whoever takes over a partition begins at the last one that was, and does again what came
 * after it.
 *
 * <table><caption>Cast</caption>
 * <tr><td>{@link distsys.algo.log.Log}</td><td>one partition: a list that only grows</td></tr>
 * <tr><td>{@link distsys.algo.log.Broker}</td><td>keeps the partitions and the group's offsets, and shares the partitions out</td></tr>
 * <tr><td>{@link distsys.algo.log.Producer}</td><td>sends messages in batches, as fast as its processor can</td></tr>
 * <tr><td>{@link distsys.algo.log.LogConsumer}</td><td>a member of the group; what it does with a partition is up to its subclass</td></tr>
 * <tr><td>{@link distsys.algo.log.Done}</td><td>a message that a consumer has done</td></tr>
 * </table>
 *
 * <p>Paper: Kreps, Narkhede, Rao, "Kafka: a Distributed Messaging System for Log Processing", NetDB 2011. Notebook: {@code 25-kafka}.
 *
 * <p>Simplified: one topic, one group, one broker, which does not crash and deletes nothing. It looks after the group itself; in the
 * paper the consumers do, by means of ZooKeeper (§3.2), and today a broker does again. A consumer that was taken for crashed and was
 * not is not told so: it goes on beside the new owner, where today's Kafka refuses its commits. Links must keep the order of messages,
 * as TCP does: {@code cluster(…).fifo()}, or a constant latency.
 */
package distsys.algo.log;
