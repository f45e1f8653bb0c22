/**
 * Incident 80, the tutorial: a replicated log that loses orders it has confirmed. Modelled on Jepsen's analysis of NATS 2.12.1.
 */
package distsys.outage.queue;
