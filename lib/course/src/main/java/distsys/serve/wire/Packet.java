package distsys.serve.wire;

import distsys.model.NodeId;

/**
 * A message, with what a replay needs to find its sending.
 *
 * @param life   the number of the sender's journal
 * @param serial counts the packets of that life to the receiver's process, from 0
 * @param stamp  of the input that caused it, in nanoseconds since 1970
 */
public record Packet(NodeId from, NodeId to, int life, int serial, long stamp, Object message) {}
