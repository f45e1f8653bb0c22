/**
 * Incident 86: a replicated store whose members agree on the log but not on the data. Modelled on the data inconsistency in etcd 3.5.
 */
package distsys.outage.members;
