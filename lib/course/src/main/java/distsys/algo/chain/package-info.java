/**
 * Chapter: chain replication. Writes enter a line of servers at its head; its tail replies to them and answers all reads.
 *
 * <p>Cast: {@link distsys.algo.chain.ChainServer}, with the messages and a server's place in the chain. The protocol is in the lesson.
 *
 * <p>Paper: R. van Renesse and F. B. Schneider, "Chain replication for supporting high throughput and availability", OSDI 2004.
 *
 * <p>Simplified: there is one chain, and a write only stores a number. Notebook: {@code 59b-chain-replication}.
 */
package distsys.algo.chain;
